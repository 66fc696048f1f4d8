//! Finds the settings in the option `params` whose controls a reader never sees, or that change nothing.

use crate::block::Block;
use crate::error::BlockError;
use figure::{Entry, Figure, image};
use params::{Link, Spec};
use std::collections::BTreeSet;

/// Returns a warning for each setting in `params` that does not apply to the block's runs, unless
/// another control or a step can make it apply. `second` is the second run of a pair.
pub fn hidden(block: &Block, figure: &Figure, second: Option<&Figure>) -> Vec<BlockError> {
    let has_other_runs = block.steps.iter().any(|it| !it.step.link.is_empty());
    let Some(option) = block.option("params").filter(|_| !has_other_runs) else {
        return Vec::new();
    };
    let applies = |spec: &Spec| {
        let mut all = [figure].into_iter().chain(second);
        all.any(|run| spec.applies(|id| run.param_value(id)))
    };
    let entry = figure.entry();
    let shown = block.param_keys(entry).unwrap_or_default();
    let warning = |word: &str| {
        // A slider name can stand for several settings, of which one is enough.
        let specs = entry.controls_named(word);
        let conditions =
            specs.iter().flat_map(|spec| spec.when.iter().chain(spec.or_when).chain(&spec.unless));
        let keys: BTreeSet<_> = conditions.map(|(key, _)| *key).collect();
        let can_apply = shown.iter().any(|id| keys.contains(id));
        if specs.is_empty() || can_apply || specs.iter().copied().any(applies) {
            return None;
        }
        let setting = |key: &str| Some(format!("{key}={}", figure.param_value(key)?));
        let settings = keys.into_iter().filter_map(setting).collect::<Vec<_>>().join("&");
        let message = format!(
            "params: {word} has no control, because it does not apply to a run with {settings}"
        );
        Some(option.error(message))
    };
    option.ids().filter_map(warning).collect()
}

/// Returns a warning for each control in `params` that changes the chosen panes in none of the block's `links`.
pub fn idle(block: &Block, entry: &Entry, links: &[Link]) -> Vec<BlockError> {
    let Some(option) = block.option("params") else { return Vec::new() };
    let warnings = image::idle_controls(entry, links, &option.ids().collect::<Vec<_>>());
    warnings.iter().map(|it| option.error(format!("params: {it}"))).collect()
}
