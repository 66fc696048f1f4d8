//! The steps that the system model of a challenge allows.

use super::{INITIAL_VALUE, Pending, World};
use crate::limits;
use crate::nodes::NodeSet;
use crate::step::Step;
use challenge_format::{Goal, Partitions};

impl World {
    /// Returns true if messages have deadlines and timers are exact.
    pub fn has_clocks(&self) -> bool {
        self.model.timing.max_delay_ms.is_some() && !self.awaits_calm()
    }

    /// Returns true if the network will become calm, but is not calm yet.
    pub fn awaits_calm(&self) -> bool {
        self.model.timing.calm && !self.is_calm
    }

    /// Returns the longest time that may pass before the next event. Without clocks, it is the time
    /// until all timers are due.
    pub fn longest_wait(&self) -> u32 {
        let pending = self.pending.iter();
        let longest = match self.has_clocks() {
            true => pending.map(|pending| pending.remaining).min(),
            false => pending.filter(|it| it.event.is_timer()).map(|it| it.remaining).max(),
        };
        longest.unwrap_or(0)
    }

    /// Returns true if a message or a timer may be delivered now. A message may arrive before its
    /// deadline, but an exact timer never expires early.
    pub fn is_ready(&self, pending: &Pending) -> bool {
        let is_early = pending.event.is_timer() && pending.remaining > 0 && self.has_clocks();
        !is_early && self.proposer().is_none()
    }

    /// Returns true if faults other than a crash are still possible.
    fn is_unreliable(&self) -> bool {
        !self.is_calm && self.settled.is_none()
    }

    /// Returns true if the sender of a message has crashed, so that it may never have been sent.
    pub fn has_crashed_sender(&self, pending: &Pending) -> bool {
        pending.event.from.is_some_and(|from| self.crashed.contains(from))
    }

    pub fn may_lose(&self, pending: &Pending) -> bool {
        let is_lossy = self.model.faults.loss && self.is_unreliable();
        self.has_crashed_sender(pending) || (is_lossy && !pending.event.is_timer())
    }

    pub fn may_duplicate(&self, pending: &Pending) -> bool {
        self.model.faults.duplication
            && self.is_unreliable()
            && !pending.event.is_timer()
            && self.is_ready(pending)
    }

    /// Returns the crashes, restarts, partitions and heals that may come next.
    pub fn node_faults(&self) -> Vec<Step> {
        let nodes = self.nodes().rev();
        let mut steps: Vec<Step> =
            nodes.flat_map(|node| [Step::Crash(node), Step::Restart(node)]).collect();
        if self.model.faults.partitions != Partitions::None {
            let sets = (1..NodeSet::all(self.model.nodes).0).rev();
            steps.extend(sets.map(|bits| Step::Isolate(NodeSet(bits))).chain([Step::Heal]));
        }
        steps.retain(|step| self.allows(*step));
        steps
    }

    /// Returns a client's write and read with the smallest unused id and value, if they may come
    /// next.
    pub fn next_requests(&self, node: u8) -> [Option<Step>; 2] {
        let unused = |is_used: &dyn Fn(u8) -> bool| (1..u8::MAX).find(|it| !is_used(*it));
        let request = unused(&|id| self.requests.iter().any(|it| it.id == id)).unwrap_or(0);
        let value = unused(&|value| self.requests.iter().any(|it| it.value == value)).unwrap_or(0);
        [Step::Write { node, request, value }, Step::Read { node, request }]
            .map(|step| self.allows(step).then_some(step))
    }

    fn is_running(&self, node: u8) -> bool {
        node < self.model.nodes && !self.crashed.contains(node)
    }

    fn may_request(&self, node: u8, id: u8) -> bool {
        !self.model.is_consensus()
            && self.is_running(node)
            && self.open_request(node).is_none()
            && self.requests.len() < limits::REQUESTS
            && self.requests.iter().all(|request| request.id != id)
    }

    /// Returns true if the rules of the challenge allow a step.
    pub fn allows(&self, step: Step) -> bool {
        let (faults, nodes) = (self.model.faults, self.model.nodes);
        let is_before_settling = self.settled.is_none();
        let pending = || step.origin().and_then(|origin| self.find(origin));
        self.violation.is_none()
            && match step {
                Step::Write { node, request, value } => {
                    // Written values are unique, so a read's value identifies its write.
                    let is_new = self.requests.iter().all(|earlier| earlier.value != value);
                    self.may_request(node, request)
                        && is_before_settling
                        && is_new
                        && value != INITIAL_VALUE
                }
                Step::Read { node, request } => self.may_request(node, request),
                Step::Propose { node, .. } => self.proposer() == Some(node),
                Step::Deliver(_) => pending().is_some_and(|it| self.is_ready(it)),
                Step::Lose(_) => pending().is_some_and(|it| self.may_lose(it)),
                Step::Duplicate(_) => pending().is_some_and(|it| self.may_duplicate(it)),
                Step::Crash(node) => {
                    self.is_running(node)
                        && self.crashed.len() < faults.crashes
                        && is_before_settling
                }
                Step::Restart(node) => {
                    // A node that has missed its proposal stays down.
                    let has_input = || self.proposals[usize::from(node)].is_some();
                    faults.restarts
                        && node < nodes
                        && self.is_unreliable()
                        && (!self.model.is_consensus() || has_input())
                }
                Step::Isolate(set) => {
                    faults.partitions != Partitions::None
                        && self.isolated.is_empty()
                        && self.is_unreliable()
                        && (1..=nodes / 2).contains(&set.len())
                        && set.iter().all(|node| node < nodes)
                }
                Step::Heal => {
                    faults.partitions == Partitions::Temporary && !self.isolated.is_empty()
                }
                Step::Calm => self.awaits_calm() && self.proposer().is_none(),
                Step::Wait(ms) => {
                    self.proposer().is_none() && (1..=self.longest_wait()).contains(&ms)
                }
                Step::Settle => {
                    self.model.goals.contains(Goal::Converges)
                        && is_before_settling
                        && !self.awaits_calm()
                        && self.isolated.is_empty()
                        && self.waiting_node().is_none()
                }
            }
    }
}
