//! Keeps an example's script from overriding the keys of a typed link.
//!
//! A key that schedules a fault replaces the script's faults of that kind, so `part=none` removes
//! a scripted partition. A key whose job the script does, such as `rate`, is refused.

use crate::fault::{Fault, inputs_without};
use crate::live::any_params::Params;
use crate::{Entry, FaultKind, FaultSetting};
use i18n::tr;
use params::{Kind, Spec, Warning};

/// The condition under which the script makes all requests.
const SCRIPTED_REQUESTS: (&str, &str) = ("pace", "manual");

/// The script that a link inherits, with the link's own keys.
pub(super) struct ExampleScript<'a> {
    pub entry: &'a Entry,
    /// The example's settings, with the link's changes.
    pub params: &'a Params,
    /// The script, in the syntax of the link key `ev`.
    pub ev: &'a str,
    /// The parameters to which the link gives a valid value.
    pub typed: Vec<&'static Spec>,
}

impl ExampleScript<'_> {
    fn is_typed(&self, id: &str) -> bool {
        self.typed.iter().any(|spec| spec.id == id && spec.applies(|id| self.params.text(id)))
    }

    /// Returns the script without the faults that the link's keys replace. `opened` are the
    /// example's own settings, which give the script's nodes their names.
    pub fn remaining(&self, opened: &Params) -> Option<String> {
        let names = opened.node_names()?;
        let (inputs, _) = names.read_inputs(self.ev);
        let faults = Fault::among(&inputs);
        // Random faults come on top of a script, as they do with their slider.
        let schedules = |it: &&FaultSetting| {
            !matches!(it.kind, FaultKind::Loss | FaultKind::RandomCrashes) && self.is_typed(it.key)
        };
        let is_replaced = |index: &usize| {
            self.entry
                .faults
                .iter()
                .filter(schedules)
                .any(|it| it.kind.injects(faults[*index].kind))
        };
        let replaced: Vec<_> = (0..faults.len()).filter(is_replaced).collect();
        (!replaced.is_empty())
            .then(|| names.write_inputs(&inputs_without(&inputs, &faults, &replaced)))
    }

    /// Returns a warning for each key that has no effect, because the script does its job.
    pub fn warnings(&self) -> Vec<Warning> {
        let inputs = self.params.node_names().map_or_default(|names| names.read_inputs(self.ev).0);
        let faults = Fault::among(&inputs);
        let is_scripted = |condition: &&(&str, &str)| {
            let has_fault = |it: &FaultSetting| {
                it.key == condition.0 && faults.iter().any(|fault| it.kind.injects(fault.kind))
            };
            !self.is_typed(condition.0)
                && (**condition == SCRIPTED_REQUESTS || self.entry.faults.iter().any(has_fault))
        };
        let warning = |spec: &&Spec| {
            let is_idle = self.is_typed(spec.id) && spec.is_idle(|id| self.params.text(id));
            let (setting, _) = spec.idle.iter().find(is_scripted).filter(|_| is_idle)?;
            let message = tr!(
                "The example's script overrides {key}. Set {setting} too, or add example=none.",
                key = spec.id
            );
            Some(Warning::adjustment(spec.id, message))
        };
        // A sweep gives every run a seed.
        self.typed.iter().filter(|spec| spec.kind != Kind::Seed).filter_map(warning).collect()
    }
}
