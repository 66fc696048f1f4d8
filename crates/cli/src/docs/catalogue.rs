//! The regions of the manual that list the diagrams, the models and the terms of the glossary.

use super::verdicts;
use chapter::glossary::{TERMS, Term};
use diagrams::ENTRIES;
use figure::Entry;
use models::MODELS;
use params::{Kind, Opt};
use std::fmt::Write;

/// Returns one section for each diagram.
pub fn diagrams() -> String {
    ENTRIES.iter().map(|entry| diagram(entry)).collect()
}

fn diagram(entry: &Entry) -> String {
    let Entry { id, title, purpose, specs, texts, .. } = entry;
    let presets = &lessons::of(id).examples;
    let mut out = format!("\n## `{id}`\n\n**{title}.** {purpose}\n");
    let views: Vec<_> =
        entry.tabs().map(|view| format!("`{}` ({})", view.id, view.label)).collect();
    let _ = writeln!(out, "\n**Views:** {}.", views.join(", "));
    for (old, new) in entry.retired {
        let _ = writeln!(out, "The former view `{old}` opens `{new}`.");
    }
    let verdicts: Vec<_> = verdicts::ids(entry).iter().map(|id| format!("`{id}`")).collect();
    let _ = writeln!(out, "\n**Verdicts:** {}.", verdicts.join(", "));
    let _ = write!(out, "\n**Parameters:**\n\n{}", params::reference(specs));
    for spec in *specs {
        let Kind::Choice(options) = spec.kind else { continue };
        let _ = writeln!(out, "\nValues of `{}`:\n", spec.id);
        for Opt { id, help, .. } in options {
            let _ = writeln!(out, "- `{id}`: {}", help.trim());
        }
    }
    if !texts.is_empty() {
        out.push_str("\n**Text parameters:**\n\n");
    }
    for text in *texts {
        let _ = writeln!(out, "- `{}`: {}", text.id, text.help);
    }
    if !presets.is_empty() {
        out.push_str("\n**Examples:**\n");
    }
    for preset in presets {
        let _ = writeln!(out, "\n{}:\n\n```text\n{id}?{}\n```", preset.title, preset.query());
    }
    out
}

/// Returns one section for each model of the model checker.
pub fn models() -> String {
    let mut out = String::new();
    for model in MODELS {
        let _ = writeln!(out, "\n### `{}`\n\n{}\n", model.name, model.about);
        out.push_str("| Key | Default | Values | Meaning |\n|---|---|---|---|\n");
        for spec in model.specs {
            let (key, help, default) = (spec.id, spec.help, spec.text(spec.default));
            let values = models::allowed_values(spec).replace('|', "`, `");
            let _ = writeln!(out, "| `{key}` | `{default}` | `{values}` | {help} |");
        }
    }
    out
}

/// Returns one paragraph for each term.
pub fn glossary() -> String {
    let mut out = String::new();
    for Term { name, meaning, source, .. } in TERMS {
        let _ = writeln!(out, "\n**{name}**: {meaning} ({source})");
    }
    out
}
