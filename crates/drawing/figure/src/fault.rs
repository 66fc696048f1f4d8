//! Lists the faults of a run, so that each can be removed together with its recovery.
//!
//! A fault is either a setting, such as the message loss, or an intervention, such as a crash.

use crate::names::node::marked;
use i18n::tr;
use machine::{NodeId, Time};
use sim::{Input, Intervention, NodeNames};

/// The kind of a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// The crash of one process.
    Crash(NodeId),
    /// A restart from an empty disk.
    DiskLoss(NodeId),
    /// The pause of one process.
    Pause(NodeId),
    /// A change in the speed of one clock.
    ClockChange(NodeId),
    /// A division of the network into sides.
    Partition,
    /// One link that is blocked in both directions.
    Cut(NodeId, NodeId),
    /// The blocked messages from one process to another.
    OneWayCut(NodeId, NodeId),
    /// Several links that are cut at the same time.
    Cuts,
    /// The drop of one packet, whose number counts from 0.
    Drop(u32),
    /// Several drops that are ordered at the same time.
    Drops,
    /// The held messages from one process to another.
    Hold(NodeId, NodeId),
    /// A scheduled period in which links lose or delay messages.
    NetworkFault,
    /// A rate of message loss.
    Loss,
    /// A rate of crashes.
    RandomCrashes,
    /// The crashes that a setting schedules.
    ScheduledCrashes,
    /// An error in the rates or the offsets of all clocks.
    ClockError,
}

impl FaultKind {
    /// Returns the stable id of the kind.
    pub(crate) fn id(self) -> &'static str {
        match self {
            Self::Crash(_) => "crash",
            Self::DiskLoss(_) => "disk-loss",
            Self::Pause(_) => "pause",
            Self::ClockChange(_) => "clock-change",
            Self::Partition | Self::Cut(..) | Self::OneWayCut(..) | Self::Cuts => "partition",
            Self::Drop(_) | Self::Drops => "drop",
            Self::Hold(..) => "hold",
            Self::NetworkFault => "network-fault",
            Self::Loss => "loss",
            Self::RandomCrashes => "random-crashes",
            Self::ScheduledCrashes => "scheduled-crashes",
            Self::ClockError => "clock-error",
        }
    }

    /// Returns the label of a run without this fault.
    pub(crate) fn removal_label(self, names: Option<NodeNames>) -> String {
        let name = |id| node_name(names, id);
        match self {
            Self::Crash(id) => tr!("Without {node}'s crash", node = name(id)),
            Self::DiskLoss(id) => tr!("Without {node}'s disk loss", node = name(id)),
            Self::Pause(id) => tr!("Without {node}'s pause", node = name(id)),
            Self::ClockChange(id) => tr!("Without {node}'s clock change", node = name(id)),
            Self::Partition => tr!("Without the partition").to_owned(),
            Self::Cut(a, b) => tr!("Without the cut between {a} and {b}", a = name(a), b = name(b)),
            Self::OneWayCut(from, to) => {
                tr!("Without the one-way cut from {from} to {to}", from = name(from), to = name(to))
            }
            Self::Cuts => tr!("Without the link cuts").to_owned(),
            Self::Drop(index) => tr!("Without the drop of packet {number}", number = index + 1),
            Self::Drops => tr!("Without the packet drops").to_owned(),
            Self::Hold(from, to) => {
                tr!("Without the hold from {from} to {to}", from = name(from), to = name(to))
            }
            Self::NetworkFault => tr!("Without the network fault").to_owned(),
            Self::Loss => tr!("Without message loss").to_owned(),
            Self::RandomCrashes => tr!("Without random crashes").to_owned(),
            Self::ScheduledCrashes => tr!("Without scheduled crashes").to_owned(),
            Self::ClockError => tr!("Without the clock error").to_owned(),
        }
    }

    /// Returns the name of the fault, as it appears at the start of a sentence.
    pub(crate) fn name(self, names: Option<NodeNames>) -> String {
        let name = |id| node_name(names, id);
        match self {
            Self::Crash(id) => tr!("{node}'s crash", node = name(id)),
            Self::DiskLoss(id) => tr!("{node}'s disk loss", node = name(id)),
            Self::Pause(id) => tr!("{node}'s pause", node = name(id)),
            Self::ClockChange(id) => tr!("{node}'s clock change", node = name(id)),
            Self::Partition => tr!("The partition").to_owned(),
            Self::Cut(a, b) => tr!("The cut between {a} and {b}", a = name(a), b = name(b)),
            Self::OneWayCut(from, to) => {
                tr!("The one-way cut from {from} to {to}", from = name(from), to = name(to))
            }
            Self::Cuts => tr!("The link cuts").to_owned(),
            Self::Drop(index) => tr!("The drop of packet {number}", number = index + 1),
            Self::Drops => tr!("The packet drops").to_owned(),
            Self::Hold(from, to) => {
                tr!("The hold from {from} to {to}", from = name(from), to = name(to))
            }
            Self::NetworkFault => tr!("The network fault").to_owned(),
            Self::Loss => tr!("The message loss").to_owned(),
            Self::RandomCrashes => tr!("The random crashes").to_owned(),
            Self::ScheduledCrashes => tr!("The scheduled crashes").to_owned(),
            Self::ClockError => tr!("The clock error").to_owned(),
        }
    }

    /// Returns true if the fault's name is a plural.
    pub(crate) fn is_plural(self) -> bool {
        matches!(self, Self::Cuts | Self::Drops | Self::RandomCrashes | Self::ScheduledCrashes)
    }

    /// Returns true if the fault consists of packets that interventions drop.
    pub(crate) fn is_drop(self) -> bool {
        matches!(self, Self::Drop(_) | Self::Drops)
    }

    fn blocks_links(self) -> bool {
        matches!(self, Self::Partition | Self::Cut(..) | Self::OneWayCut(..) | Self::Cuts)
    }

    /// Returns true if a reader could take this fault's name for that of `other`. A network fault
    /// may be a partition too.
    pub(crate) fn is_mistakable_for(self, other: Self) -> bool {
        self == other || (self, other) == (Self::Partition, Self::NetworkFault)
    }

    /// Returns true if a setting of this kind injects faults like one that a script has.
    pub(crate) fn injects(self, scripted: Self) -> bool {
        match self {
            Self::Partition | Self::NetworkFault => scripted.blocks_links(),
            Self::ScheduledCrashes | Self::RandomCrashes => {
                matches!(scripted, Self::Crash(_) | Self::DiskLoss(_))
            }
            Self::Loss => scripted.is_drop(),
            _ => self == scripted,
        }
    }

    /// Returns the one fault that two simultaneous faults form, if they do.
    fn joined(self, other: Self) -> Option<Self> {
        if self == other {
            Some(self)
        } else if self.blocks_links() && other.blocks_links() {
            Some(if [self, other].contains(&Self::Partition) {
                Self::Partition
            } else {
                Self::Cuts
            })
        } else {
            (self.is_drop() && other.is_drop()).then_some(Self::Drops)
        }
    }

    /// Returns the fault that an intervention starts, if any.
    fn started_by(intervention: &Intervention) -> Option<Self> {
        Some(match *intervention {
            Intervention::Crash(node) => Self::Crash(node),
            Intervention::Restart { node, wiped: true } => Self::DiskLoss(node),
            Intervention::Pause(node) => Self::Pause(node),
            Intervention::ClockRate { node, percent } if percent != 100 => Self::ClockChange(node),
            Intervention::Partition(_) => Self::Partition,
            Intervention::CutLink(a, b) => Self::Cut(a, b),
            Intervention::CutOneWay(from, to) => Self::OneWayCut(from, to),
            Intervention::Drop(id) => Self::Drop(id.0),
            Intervention::Hold(from, to) => Self::Hold(from, to),
            _ => return None,
        })
    }

    /// Returns true if an intervention ends this fault or a part of it.
    fn is_repaired_by(self, intervention: &Intervention) -> bool {
        match *intervention {
            Intervention::Restart { node, .. } => self == Self::Crash(node),
            Intervention::Resume(node) => self == Self::Pause(node),
            Intervention::ClockRate { node, percent: 100 } => self == Self::ClockChange(node),
            Intervention::Heal | Intervention::HealLink(..) => {
                self.blocks_links() || self == Self::NetworkFault
            }
            Intervention::Release(from, to) => self == Self::Hold(from, to),
            _ => false,
        }
    }
}

fn node_name(names: Option<NodeNames>, id: NodeId) -> String {
    marked(names.map_or_else(|| id.to_string(), |it| it.name(id)))
}

/// A parameter that injects a fault.
#[derive(Clone, Copy, Debug)]
pub struct FaultSetting {
    /// The kind of the fault.
    pub kind: FaultKind,
    /// The parameter's link key.
    pub key: &'static str,
    /// The value that removes the fault, in link syntax.
    pub off: &'static str,
    /// The link key of the time at which the fault starts, unless it lasts for the whole run.
    pub start: Option<&'static str>,
}

impl FaultSetting {
    /// The usual setting for message loss.
    pub const LOSS: Self = Self::new(FaultKind::Loss, "loss", "0%");
    /// The usual setting for random crashes.
    pub const CRASHES: Self = Self::new(FaultKind::RandomCrashes, "crash", "0");
    /// The usual setting for a scheduled partition.
    pub const PARTITION: Self = Self::new(FaultKind::Partition, "part", "none").starting("at");
    /// The three usual settings of a replicated store.
    pub const OF_STORE: &[Self] = &[Self::PARTITION, Self::LOSS, Self::CRASHES];

    /// Declares that `key=off` removes a fault.
    #[must_use]
    pub const fn new(kind: FaultKind, key: &'static str, off: &'static str) -> Self {
        Self { kind, key, off, start: None }
    }

    /// Names the parameter that holds the fault's start time.
    #[must_use]
    pub const fn starting(self, key: &'static str) -> Self {
        Self { start: Some(key), ..self }
    }
}

/// One fault of a run. Its indices refer to the run's interventions.
pub(crate) struct Fault {
    pub kind: FaultKind,
    pub start: Time,
    /// The parameter that injects the fault, unless interventions do.
    pub setting: Option<FaultSetting>,
    /// The interventions that inject the fault, and those that repair it.
    inputs: Vec<usize>,
}

impl Fault {
    /// Returns the fault that a setting injects from the time `start`.
    pub fn of_setting(setting: FaultSetting, start: Time, inputs: &[Input]) -> Self {
        let first = inputs.partition_point(|input| input.at < start);
        let inputs = recoveries(setting.kind, inputs, first);
        Self { kind: setting.kind, start, setting: Some(setting), inputs }
    }

    /// Returns the faults among a run's interventions. Simultaneous cuts or drops form one fault.
    pub fn among(inputs: &[Input]) -> Vec<Self> {
        let mut faults: Vec<Self> = Vec::new();
        for (index, Input { at, intervention }) in inputs.iter().enumerate() {
            let Some(kind) = FaultKind::started_by(intervention) else { continue };
            let mut own = recoveries(kind, inputs, index + 1);
            own.push(index);
            let mut simultaneous = faults.iter_mut().filter(|it| it.start == *at);
            match simultaneous.find_map(|it| Some((it.kind.joined(kind)?, it))) {
                Some((joined, fault)) => {
                    fault.kind = joined;
                    fault.inputs.extend(own);
                }
                None => faults.push(Self { kind, start: *at, setting: None, inputs: own }),
            }
        }
        faults
    }

    /// Returns true if `other` is the disk loss with which this crash ends.
    pub fn includes(&self, other: &Self) -> bool {
        matches!((self.kind, other.kind), (FaultKind::Crash(_), FaultKind::DiskLoss(_)))
            && other.inputs.iter().any(|index| self.inputs.contains(index))
    }
}

/// Returns the indices of the interventions from `first` on that repair a fault.
fn recoveries(kind: FaultKind, inputs: &[Input], first: usize) -> Vec<usize> {
    let mut found = Vec::new();
    for (index, Input { intervention, .. }) in inputs.iter().enumerate().skip(first) {
        if kind.is_repaired_by(intervention) {
            found.push(index);
            // Other links of the partition may still be blocked.
            if !matches!(intervention, Intervention::HealLink(..)) {
                break;
            }
        }
    }
    found
}

/// Returns the interventions without the faults at the indices `removed`. A recovery stays if a
/// remaining fault needs it. Without its disk loss, a process restarts from its disk.
pub(crate) fn inputs_without(inputs: &[Input], faults: &[Fault], removed: &[usize]) -> Vec<Input> {
    let remaining = |(index, input): (usize, &Input)| {
        let (mut input, mut is_removed, mut is_needed) = (input.clone(), false, false);
        for (number, fault) in faults.iter().enumerate() {
            match (fault.kind, removed.contains(&number)) {
                _ if !fault.inputs.contains(&index) => {}
                (FaultKind::DiskLoss(node), is_gone) => {
                    input.intervention = Intervention::Restart { node, wiped: !is_gone };
                }
                (_, true) => is_removed = true,
                (_, false) => is_needed = true,
            }
        }
        (is_needed || !is_removed).then_some(input)
    };
    inputs.iter().enumerate().filter_map(remaining).collect()
}

/// Returns true if an intervention names a message by its number.
pub(crate) fn names_message(input: &Input) -> bool {
    use Intervention::{Delay, Deliver, Drop};
    matches!(input.intervention, Drop(_) | Delay { .. } | Deliver(_))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the interventions without each fault in turn, and then without all faults.
    fn removals(ev: &str) -> Vec<String> {
        let names = NodeNames { servers: 3, nodes: 4 };
        let inputs = names.read_inputs(ev).0;
        let faults = Fault::among(&inputs);
        let all: Vec<usize> = (0..faults.len()).collect();
        let write = |removed| names.write_inputs(&inputs_without(&inputs, &faults, removed));
        all.chunks(1).chain([&all[..]]).map(write).collect()
    }

    #[test]
    fn a_fault_is_removed_with_its_own_recovery() {
        assert_eq!(removals("xA@1,rA@2,xA@3,rA@4"), ["xA@3,rA@4", "xA@1,rA@2", ""]);
        assert_eq!(removals("zA@1,gB-50@2,aA@3,gB-100@4"), ["gB-50@2,gB-100@4", "zA@1,aA@3", ""]);
        assert_eq!(removals("kAB@1,kAC@1,ic1-0@2,mAB@3,h@4"), ["ic1-0@2", "ic1-0@2"]);
    }

    #[test]
    fn a_heal_stays_for_the_remaining_partition() {
        assert_eq!(removals("pA@1,kBC@2,h@3"), ["kBC@2,h@3", "pA@1,h@3", ""]);
    }

    #[test]
    fn without_its_disk_loss_a_process_still_crashes_and_restarts() {
        assert_eq!(removals("xC@1,wC@2"), ["", "xC@1,rC@2", ""]);
    }
}
