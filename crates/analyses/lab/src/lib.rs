//! Analyses of whole runs: sweeps, comparison, shrinking, causal pasts and exports. It also draws
//! counterexamples and the frames of animations.
//!
//! The command line and a page's workers share this code. A live figure computes one slice per
//! frame, whereas these functions take a link and compute its whole run. This crate never uses
//! files, threads or clocks. Those belong to the caller.

pub mod compare;
pub mod open;
pub mod qr;
pub mod shown;
pub mod shrink;
pub mod slides;
pub mod sweep;
pub mod why;

pub mod history;
pub mod narration;
pub mod trace;

pub mod counterexample;

pub use open::LinkError;

use figure::{Verdict, VerdictStatus};
use serde::Serialize;

/// Returns the symbol that the page's verdict chips show for a status.
#[must_use]
pub fn glyph(status: VerdictStatus) -> char {
    match status {
        VerdictStatus::Holds => '✓',
        VerdictStatus::Violated => '✗',
        VerdictStatus::Unknown => '?',
    }
}

/// Returns the symbol for a verdict. A property that the run has not tested gets no tick.
#[must_use]
pub fn verdict_glyph(verdict: &Verdict) -> char {
    if verdict.waiting { '…' } else { glyph(verdict.status) }
}

/// Collects the lines that `write` emits into one string, each followed by a newline.
pub fn collect_lines(write: impl FnOnce(&mut dyn FnMut(&str))) -> String {
    let mut text = String::new();
    write(&mut |line| {
        text.push_str(line);
        text.push('\n');
    });
    text
}

/// Serializes a value as compact JSON.
#[must_use]
pub fn json(value: &impl Serialize) -> String {
    // Serialization fails only on map keys that are not strings, and this crate has none.
    serde_json::to_string(value).unwrap_or_default()
}

/// Formats one CSV row, without a line terminator.
#[must_use]
pub fn csv(cells: impl IntoIterator<Item = impl AsRef<[u8]>>) -> String {
    let mut out =
        csv::WriterBuilder::new().terminator(csv::Terminator::Any(b'\n')).from_writer(Vec::new());
    // Writing to memory does not fail.
    let _ = out.write_record(cells);
    let mut line = String::from_utf8(out.into_inner().unwrap_or_default()).unwrap_or_default();
    line.pop();
    line
}
