//! The sets of runs that the model checker searches completely.

use crate::step::Step;
use crate::world::{Request, World};
use challenge_format::{Faults, Goal, SystemModel, Theorem};
use i18n::tr;

/// The value of a bound that no run has reached.
pub const UNBOUNDED: u8 = u8::MAX;

/// The part of a run in which every order of events is searched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Extent {
    /// Only the inputs and the faults before the first message. One fair order follows.
    Inputs,
    /// Everything up to the last answer or decision. One fair order follows.
    LastAnswer,
    /// Everything, including the steps after the last decision.
    End,
}

/// The requests of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clients {
    /// This many requests of any kind, at any nodes and times.
    Any(u8),
    /// A write that is never answered, and then two reads, of which the second begins after the
    /// first has been answered.
    WriteAndTwoReads,
}

/// The runs that one search covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    pub extent: Extent,
    pub clients: Clients,
    /// The timers that may expire early. Later ones expire in a fair order.
    pub timeouts: u8,
    /// The crashes, restarts, partitions, losses and duplicates together.
    pub faults: u8,
    /// True if only the goals are checked that a reply or a decision violates at once. A crash, a
    /// partition or a loss then has no effect that a long delay does not have too.
    pub is_safety_only: bool,
    /// True if a node handles its messages to itself before anything else happens.
    pub has_local_steps: bool,
}

impl Bounds {
    /// Returns the searches of a challenge, the most valuable first. A larger budget adds some.
    pub fn of(start: &World, budget: u32) -> Vec<Self> {
        let model = start.model;
        let all = |requests, timeouts, faults| Self {
            extent: Extent::LastAnswer,
            clients: Clients::Any(requests),
            timeouts,
            faults,
            is_safety_only: false,
            has_local_steps: false,
        };
        let safety =
            |requests, timeouts| Self { is_safety_only: true, ..all(requests, timeouts, 1) };
        let inputs = |requests| Self { extent: Extent::Inputs, ..all(requests, 0, 1) };
        let local = |bounds| Self { has_local_steps: true, ..bounds };
        let three = Self { clients: Clients::WriteAndTwoReads, ..safety(3, 0) };
        let faults = model.faults.crashes.max(1);
        let whole = Self { extent: Extent::End, ..all(0, 2, faults) };
        let (mut usual, larger) = match model.is_consensus() {
            true if start.has_clocks() => (vec![inputs(0), whole, all(0, 2, faults)], vec![]),
            true if !model.timing.timers => (vec![inputs(0), whole, local(safety(0, 0))], vec![]),
            true => (
                [inputs(0)].into_iter().chain((0..=3).map(|it| local(safety(0, it)))).collect(),
                vec![safety(0, 2), local(all(0, 2, 1)), local(safety(0, 4))],
            ),
            false if model.goals.contains(Goal::Linearizable) => (
                vec![
                    inputs(1),
                    all(1, 2, 1),
                    local(three),
                    local(safety(2, 1)),
                    local(all(2, 0, 1)),
                ],
                vec![three, safety(2, 1), all(2, 0, 1), local(safety(3, 0)), all(2, 2, 1)],
            ),
            false => {
                (vec![inputs(2), all(1, 2, 2), all(2, 1, 1)], vec![all(2, 2, 2), all(3, 1, 1)])
            }
        };
        if budget > 1 {
            usual.extend(larger);
        }
        // With clocks a message cannot be delayed at will, and CAP is about runs with a partition.
        let needs_all_steps = start.has_clocks() || model.theorem() == Some(Theorem::Cap);
        usual.retain(|bounds| !(bounds.is_safety_only && needs_all_steps));
        usual
    }

    pub fn requests(self) -> usize {
        match self.clients {
            Clients::Any(count) => count.into(),
            Clients::WriteAndTwoReads => 3,
        }
    }

    /// Returns true if a run has left the bounds, because the write that must stay open has ended.
    pub fn excludes(self, world: &World) -> bool {
        let is_write_answered = || world.requests.first().is_some_and(|write| write.is_answered);
        self.clients == Clients::WriteAndTwoReads && is_write_answered()
    }

    /// Returns true if no further step can lead to a wrong answer.
    pub fn has_no_reads_left(self, world: &World) -> bool {
        let is_settled = |request: &Request| request.is_write || request.is_answered;
        !world.model.is_consensus()
            && world.requests.len() == self.requests()
            && world.requests.iter().all(is_settled)
    }

    /// Returns true if a request may begin.
    pub fn admits(self, world: &World, request: Step) -> bool {
        let is_write = matches!(request, Step::Write { .. });
        match (self.clients, &world.requests[..]) {
            (Clients::Any(count), requests) => requests.len() < count.into(),
            (Clients::WriteAndTwoReads, []) => is_write,
            (Clients::WriteAndTwoReads, [_]) => !is_write,
            (Clients::WriteAndTwoReads, [_, read]) => !is_write && read.is_answered,
            (Clients::WriteAndTwoReads, _) => false,
        }
    }

    /// Returns true if these bounds include every run and every goal of `other`.
    pub fn covers(self, other: Self) -> bool {
        let has_clients = match self.clients {
            Clients::Any(count) => other.requests() <= count.into(),
            clients => other.clients == clients,
        };
        has_clients
            && self.extent >= other.extent
            && self.timeouts >= other.timeouts
            && self.faults >= other.faults
            && (other.is_safety_only || !self.is_safety_only)
            && (other.has_local_steps || !self.has_local_steps)
    }

    /// Says in one plain sentence how far the largest of the completed searches has gone.
    pub fn reach(covered: &[Self], start: &World) -> String {
        let ordered = covered.iter().filter(|bounds| bounds.extent > Extent::Inputs);
        match ordered.map(|bounds| (bounds.requests(), bounds.timeouts)).max() {
            None => tr!("The exhaustive search reached only the first message.").to_owned(),
            Some((count @ 1.., _)) => {
                tr!("The exhaustive search reached runs with {count} request."
                    | "The exhaustive search reached runs with {count} requests." % count)
            }
            Some((_, timeouts)) if timeouts == UNBOUNDED || start.has_clocks() => {
                tr!("The exhaustive search reached the last decision.").to_owned()
            }
            Some((_, 0)) => {
                tr!("The exhaustive search covered only the runs in which no timer expires early.")
                    .to_owned()
            }
            Some((_, count)) => {
                tr!(
                    "The exhaustive search covered the runs in which at most {count} timer expires early."
                        | "The exhaustive search covered the runs in which at most {count} timers expire early."
                            % count
                )
            }
        }
    }

    /// Describes the runs as a noun phrase, with the bounds in parentheses.
    pub fn describe(self, model: SystemModel) -> String {
        let runs = match (self.extent, model.is_consensus(), self.is_safety_only) {
            (Extent::Inputs, true, _) => {
                tr!("all proposals and faults before the first message, each in one fair order")
            }
            (Extent::Inputs, false, _) => {
                tr!("all requests and faults before the first message, each in one fair order")
            }
            (_, true, true) => {
                tr!("all inputs and orders of events up to the last decision, for wrong decisions")
            }
            (_, false, true) => {
                tr!("all orders of events up to the last answer, for wrong answers")
            }
            (Extent::End, ..) => tr!("all inputs and orders of events"),
            (_, true, _) => tr!("all inputs and orders of events up to the last decision"),
            (_, false, _) => tr!("all orders of events up to the last answer"),
        };
        let is_cap = model.theorem() == Some(Theorem::Cap);
        let has_clocks = model.timing.max_delay_ms.is_some() && !model.timing.calm;
        let is_ordered = self.extent > Extent::Inputs;
        let faults = model.faults;
        let has_only_crashes = faults == Faults { crashes: faults.crashes, ..Faults::default() };
        let limits = [
            match self.clients {
                Clients::Any(0) => None,
                Clients::Any(count) => Some(tr!("{count} request" | "{count} requests" % count)),
                Clients::WriteAndTwoReads => {
                    Some(tr!("an open write and two consecutive reads").into())
                }
            },
            match self.faults {
                _ if is_cap => Some(tr!("a partition from the start").to_owned()),
                count if count == UNBOUNDED || (has_only_crashes && count >= faults.crashes) => {
                    Some(tr!("any faults").to_owned())
                }
                count => Some(tr!("at most {count} fault" | "at most {count} faults" % count)),
            },
            match self.timeouts {
                _ if !is_ordered => None,
                UNBOUNDED => None,
                0 => Some(tr!("no early timeout").to_owned()),
                count => Some(tr!(
                    "at most {count} early timeout" | "at most {count} early timeouts" % count
                )),
            },
            // The deadline of a dead message would be one more time at which others can arrive.
            (has_clocks && is_ordered).then(|| {
                tr!(
                    "messages without an effect arriving at once, and time advancing until a timer \
                     expires or another message must arrive"
                )
                .to_owned()
            }),
            self.has_local_steps
                .then(|| tr!("a node's messages to itself arriving at once").to_owned()),
            (model.timing.calm && is_ordered).then(|| tr!("before the network is calm").to_owned()),
        ];
        let limits = limits.into_iter().flatten().collect::<Vec<_>>().join("; ");
        tr!("bounds of a search" => "{runs} ({limits})")
    }
}
