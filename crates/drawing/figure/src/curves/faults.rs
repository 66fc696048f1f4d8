//! Names the *hidden faults* of a chart: those in its sampled runs that no slider shows.
//!
//! They are read from the sampled scenarios, so that a diagram cannot add a fault unnoticed.

use super::{Curves, Measure};
use crate::fault::Fault;
use crate::{Entry, FaultKind};
use i18n::{tr, translate};
use sim::{Input, Intervention};

/// Collects the hidden faults of a chart's scenarios.
pub(crate) struct HiddenFaults {
    entry: &'static Entry,
    /// The link keys whose faults are not named.
    skipped: Vec<&'static str>,
    /// The message key of each fault's name.
    pub names: Vec<&'static str>,
}

impl HiddenFaults {
    /// Starts with the faults that the measure injects itself. `sliders` has the shown sliders.
    pub fn new(entry: &'static Entry, measure: &Measure, mut sliders: Vec<&'static str>) -> Self {
        sliders.extend(measure.unnamed_faults);
        Self { entry, skipped: sliders, names: measure.injected_fault.into_iter().collect() }
    }

    /// Adds the faults of one scenario. `text` returns the value of a setting in link syntax.
    pub fn add(&mut self, text: &dyn Fn(&str) -> Option<String>, inputs: &[Input]) {
        let specs = self.entry.specs.iter().filter(|spec| !self.skipped.contains(&spec.id));
        let settings = specs.filter_map(|spec| {
            let (name, off) = match self.entry.faults.iter().find(|it| it.key == spec.id) {
                Some(setting) => (name(setting.kind), spec.parse(setting.off, spec.min).0),
                None => spec.fault.then_some((spec.label, spec.min))?,
            };
            (spec.applies(text) && text(spec.id)? != spec.text(off)).then_some(name)
        });
        let inputs = if self.skipped.contains(&"ev") { &[] } else { inputs };
        let timed = Fault::among(inputs).into_iter().map(|fault| name(fault.kind));
        let has_delay =
            inputs.iter().any(|it| matches!(it.intervention, Intervention::Delay { .. }));
        let delays = has_delay.then_some(tr!(const "delayed messages"));
        for name in settings.chain(timed).chain(delays) {
            if !self.names.contains(&name) {
                self.names.push(name);
            }
        }
    }
}

/// Returns the message key of a fault's name, as it follows "runs with".
fn name(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::Crash(_) | FaultKind::ScheduledCrashes => tr!(const "scheduled crashes"),
        FaultKind::DiskLoss(_) => tr!(const "disk loss"),
        FaultKind::Pause(_) => tr!(const "pauses"),
        FaultKind::ClockChange(_) | FaultKind::ClockError => tr!(const "clock drift"),
        FaultKind::Partition | FaultKind::Cut(..) | FaultKind::OneWayCut(..) | FaultKind::Cuts => {
            tr!(const "network partitions")
        }
        FaultKind::Drop(_) | FaultKind::Drops => tr!(const "dropped messages"),
        FaultKind::NetworkFault => tr!(const "network faults"),
        FaultKind::Hold(..) => tr!(const "delayed messages"),
        FaultKind::Loss => tr!(const "message loss"),
        FaultKind::RandomCrashes => tr!(const "random crashes"),
    }
}

impl Curves {
    /// Lists the hidden faults in prose, if there are any.
    pub(super) fn fault_list(&self) -> Option<String> {
        let mut names = self.plan.hidden_faults.iter().map(|name| translate(name).to_owned());
        let last = names.next_back()?;
        Some(match names.reduce(|others, next| tr!("list" => "{others}, {next}")) {
            Some(others) => tr!("list" => "{others} and {last}"),
            None => last,
        })
    }

    /// Returns the sentence that names the hidden faults. It is empty if there are none.
    pub(super) fn fault_sentence(&self) -> String {
        self.fault_list().map_or_default(|faults| tr!("The runs include {faults}."))
    }
}
