//! The regions of the manual that list the models and the terms of the glossary.

use checked_models::MODELS;
use content::reference::{self, Term};
use std::fmt::Write;

/// Returns one section for each model of the model checker.
pub fn models() -> String {
    let mut out = String::new();
    for model in MODELS {
        let _ = writeln!(out, "\n### `{}`\n\n{}\n", model.name, model.about);
        out.push_str("| Key | Default | Values | Meaning |\n|---|---|---|---|\n");
        for spec in model.specs {
            let (key, help, default) = (spec.id, spec.help, spec.text(spec.default));
            let values = checked_models::allowed_values(spec).replace('|', "`, `");
            let _ = writeln!(out, "| `{key}` | `{default}` | `{values}` | {help} |");
        }
    }
    out
}

/// Returns one paragraph for each term.
pub fn glossary() -> String {
    let mut out = String::new();
    for Term { name, meaning, source, .. } in reference::terms() {
        let _ = writeln!(out, "\n**{name}**: {meaning} ({source})");
    }
    out
}
