//! Finds the settings in the option `params` whose controls a reader never sees.

use crate::block::Block;
use crate::error::BlockError;
use figure::Figure;
use params::Spec;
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
    let specs = figure.entry().specs.iter().filter(|spec| option.ids().any(|id| id == spec.id));
    let warning = |spec: &Spec| {
        let conditions = spec.when.iter().chain(spec.or_when).chain(&spec.unless);
        let keys: BTreeSet<_> = conditions.map(|(key, _)| *key).collect();
        if applies(spec) || option.ids().any(|id| keys.contains(id)) {
            return None;
        }
        let setting = |key: &str| Some(format!("{key}={}", figure.param_value(key)?));
        let settings = keys.into_iter().filter_map(setting).collect::<Vec<_>>().join("&");
        let message = format!(
            "params: {} has no control, because it does not apply to a run with {settings}",
            spec.id
        );
        Some(BlockError::new(option.line, message))
    };
    specs.filter_map(warning).collect()
}
