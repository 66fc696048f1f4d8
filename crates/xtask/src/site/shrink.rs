//! Shrinks the largest modules with Binaryen's `wasm-opt`.

use crate::tools;
use anyhow::Result;
use std::path::Path;

/// The modules whose pages are nearest to their download budgets. `wasm-opt` saves about 2.5 % after
/// gzip, but needs ten seconds for each megabyte, so the other modules do without it.
pub(super) const MODULES: [&str; 3] = ["all", "pacelc-scenario", "pacelc"];

/// The features that Rust's target uses. Any other could exclude a supported browser.
const FEATURES: [&str; 6] = [
    "bulk-memory",
    "multivalue",
    "mutable-globals",
    "nontrapping-float-to-int",
    "reference-types",
    "sign-ext",
];

/// These passes remove or separate repetitions that gzip would store in fewer bytes.
const SKIPPED_PASSES: [&str; 5] = [
    "inlining-optimizing",
    "local-cse",
    "memory-packing",
    "merge-similar-functions",
    "reorder-functions",
];

/// Replaces a module with a smaller one.
pub(super) fn shrink(module: &Path) -> Result<()> {
    let mut wasm_opt = tools::command("node");
    wasm_opt.arg(tools::wasm_opt()).arg(module).arg("--output").arg(module);
    wasm_opt.args(FEATURES.map(|feature| format!("--enable-{feature}")));
    wasm_opt.args(SKIPPED_PASSES.map(|pass| format!("--skip-pass={pass}")));
    // Rebuilding the control flow doubles the time and saves another 0.5 %, which only this module needs.
    if module.ends_with("pacelc_bg.wasm") {
        wasm_opt.args(["--flatten", "--rereloop", "-Oz"]);
    }
    // The first kilobyte of the memory is the far end of the stack.
    tools::run(wasm_opt.args(["-Oz", "--low-memory-unused"]))
}
