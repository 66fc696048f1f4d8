//! Shrinks the largest modules with Binaryen's `wasm-opt`.

use crate::tools;
use anyhow::Result;
use std::path::Path;

/// The modules of the largest pages, of which the chapter loads `cap` first. `wasm-opt` saves about 3 %
/// of such a page, but needs ten seconds for each megabyte, so the other modules do without it.
pub(super) const MODULES: [&str; 3] = ["pacelc-scenario", "pacelc", "cap"];

/// The features that Rust's target uses. Any other could exclude a supported browser.
const FEATURES: [&str; 6] = [
    "bulk-memory",
    "multivalue",
    "mutable-globals",
    "nontrapping-float-to-int",
    "reference-types",
    "sign-ext",
];

/// These passes remove or separate repetitions that gzip would store in fewer bytes. Skipping them
/// is 7 KB of the saving on the page of `pacelc`, or 1 % of that page.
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
    // A second round removes what the first has exposed.
    // Rust puts the stack at the start of the memory, so only a full stack reaches the first 1 KB.
    tools::run(wasm_opt.args(["--low-memory-unused", "--strip-producers", "-Oz", "-Oz"]))
}
