//! The runs of a script within some bounds, as a model for the checker.
//!
//! The checker sees a *configuration* as a list of words, and an *action* as an index into the
//! steps that are possible there. A goal can fail in three ways:
//!
//! - A step violates safety.
//! - The run reaches its bounds or stops, and fails when it is finished in a fair order.
//! - In a consensus challenge, the checker finds a fair cycle in which a node never decides.

use super::bounds::{Bounds, Extent};
use super::reduction::{DeadMessages, Subsumption};
use crate::ending::{Ending, Horizon};
use crate::execution::Execution;
use crate::fair_order::FairOrder;
use crate::protocol::Protocol;
use crate::step::{Origin, Step};
use crate::world::World;
use challenge_format::{Goal, Theorem};
use model_checker::{Actor, Model, Property, PropertyKind, StateInfo, Successors};
use std::cell::RefCell;
use std::rc::Rc;

/// The configuration that follows every violation, and that stands for every one that need not be
/// searched.
const ENDED: [u32; 1] = [u32::MAX];

/// The only property that the checker itself tests: every running node eventually decides.
const DECIDES: [Property; 1] = [Property { name: "decides", kind: PropertyKind::Eventually }];

/// The bounded steps that a run has taken.
#[derive(Clone, Copy, Default)]
pub struct Spent {
    pub timeouts: u8,
    pub faults: u8,
}

/// The bounds that have excluded a step.
#[derive(Clone, Copy, Default)]
pub struct Excluded {
    pub timeouts: bool,
    pub faults: bool,
    pub local_steps: bool,
}

/// The way in which a goal fails.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FailureKind {
    /// A goal is violated. `None` stands for an error of the script.
    Violated(Option<Goal>),
    Stalled,
}

/// The first configuration in which a goal fails, and the action that makes it fail. Without an
/// action, the goal fails when the run is finished in `order`.
pub struct Failure {
    pub encoding: Vec<u32>,
    pub action: Option<u32>,
    pub order: FairOrder,
}

/// The model. The first word of a configuration is its [`Spent`].
pub struct ScriptModel {
    pub protocol: Rc<RefCell<Protocol>>,
    pub start: World,
    pub bounds: Bounds,
    pub horizon: Horizon,
    pub dead_messages: DeadMessages,
    subsumption: Subsumption,
    /// The failures that have not been collected yet.
    pub failures: Vec<Failure>,
    failure_kinds: Vec<FailureKind>,
    pub excluded: Excluded,
    /// True if some run has ended without a verdict, because it has outgrown a limit.
    pub has_abandoned: bool,
    /// The number of runs that were finished in a fair order.
    finished: u32,
}

impl ScriptModel {
    pub fn new(
        protocol: Rc<RefCell<Protocol>>,
        start: World,
        bounds: Bounds,
        dead_messages: DeadMessages,
    ) -> Self {
        Self {
            protocol,
            start,
            bounds,
            horizon: Horizon::Full,
            dead_messages,
            subsumption: Subsumption::default(),
            failures: Vec::new(),
            failure_kinds: Vec::new(),
            excluded: Excluded::default(),
            has_abandoned: false,
            finished: 0,
        }
    }

    fn decode(&self, encoding: &[u32]) -> (World, Spent) {
        let [timeouts, faults, ..] = encoding[0].to_le_bytes();
        (World::decode(self.start.model, &encoding[1..]), Spent { timeouts, faults })
    }

    /// Encodes a configuration, or returns [`ENDED`] if it need not be searched.
    fn encode(&mut self, protocol: &mut Protocol, world: &World, spent: Spent) -> Vec<u32> {
        let bounds = self.bounds;
        if bounds.excludes(world) || (bounds.is_safety_only && bounds.has_no_reads_left(world)) {
            return ENDED.to_vec();
        }
        let mut words = Vec::with_capacity(64);
        words.push(u32::from_le_bytes([spent.timeouts, spent.faults, 0, 0]));
        world.encode_nodes(&mut words);
        let pending = world.encode_pending();
        protocol.count_step(2 * pending.len());
        if self.bounds.is_safety_only && !self.subsumption.insert(protocol, &words, &pending) {
            return ENDED.to_vec();
        }
        words.extend(pending.as_flattened());
        words
    }

    fn has_all_inputs(&self, world: &World) -> bool {
        world.requests.len() == self.bounds.requests() && world.proposer().is_none()
    }

    /// Returns the steps within the bounds, each with the count after it. Their order depends only
    /// on the configuration.
    pub fn steps(&mut self, world: &World, spent: Spent) -> Vec<(Step, Spent)> {
        let is_over = match self.bounds.extent {
            Extent::Inputs => true,
            Extent::LastAnswer => world.waiting_node().is_none(),
            Extent::End => false,
        };
        if is_over && self.has_all_inputs(world) {
            return Vec::new();
        }
        let mut candidates = self.candidates(world);
        candidates.retain(|step| world.allows(*step));
        let is_local = |step: &Step| {
            let Step::Deliver(origin) = step else { return false };
            world.find(*origin).is_some_and(|it| it.event.from == Some(it.event.to))
        };
        if self.bounds.has_local_steps && candidates.iter().any(is_local) {
            candidates.retain(is_local);
            self.excluded.local_steps = true;
        }
        let mut steps = Vec::new();
        for step in candidates {
            let is_fault = match step {
                Step::Lose(origin) => {
                    !world.find(origin).is_some_and(|pending| world.has_crashed_sender(pending))
                }
                Step::Duplicate(_) | Step::Crash(_) | Step::Restart(_) | Step::Isolate(_) => true,
                _ => false,
            };
            let is_early = !world.has_clocks() && world.is_timeout(step);
            if is_fault && spent.faults == self.bounds.faults {
                self.excluded.faults = true;
            } else if is_early && spent.timeouts == self.bounds.timeouts {
                self.excluded.timeouts = true;
            } else {
                let timeouts = spent.timeouts + u8::from(is_early);
                steps.push((step, Spent { timeouts, faults: spent.faults + u8::from(is_fault) }));
            }
        }
        steps
    }

    fn candidates(&self, world: &World) -> Vec<Step> {
        let is_safety_only = self.bounds.is_safety_only;
        let mut steps = world.node_faults();
        if world.model.theorem() == Some(Theorem::Cap) {
            // Every run starts with a partition, which lasts.
            let is_start = world.isolated.is_empty();
            steps.retain(|step| is_start && matches!(step, Step::Isolate(_)));
            if is_start {
                return steps;
            }
        } else if is_safety_only {
            // A crash before a proposal is no delay, because it removes a value that is valid.
            let is_proposing = world.proposer().is_some();
            steps.retain(|step| match step {
                Step::Crash(_) => is_proposing,
                other => matches!(other, Step::Restart(_)),
            });
        }
        let requests = world.nodes().flat_map(|node| world.next_requests(node)).flatten();
        if world.requests.len() < self.bounds.requests() {
            steps.extend(requests.filter(|request| self.bounds.admits(world, *request)));
        }
        if let Some(node) = world.proposer() {
            steps.extend([0, 1].map(|value| Step::Propose { node, value }));
        }
        // Identical messages lead to the same configuration, so one of them suffices.
        let mut pending = world.sorted_pending();
        pending.dedup_by_key(|pending| (pending.event, pending.remaining));
        let is_ordered = self.bounds.extent > Extent::Inputs;
        for pending in &pending {
            if is_ordered {
                steps.push(Step::Deliver(pending.origin));
            }
            if !is_safety_only && world.may_lose(pending) {
                steps.push(Step::Lose(pending.origin));
            }
            if is_ordered && world.may_duplicate(pending) {
                steps.push(Step::Duplicate(pending.origin));
            }
        }
        if is_ordered && world.has_clocks() {
            steps.push(Step::Wait(world.longest_wait()));
        }
        steps
    }

    /// Returns the messages that are dead after a step.
    pub fn dead_after(
        &mut self,
        protocol: &mut Protocol,
        step: Step,
        [before, after]: [&World; 2],
    ) -> Vec<Origin> {
        let Some((node, _)) = before.input(step).filter(|_| after.violation.is_none()) else {
            return Vec::new();
        };
        self.dead_messages.after(protocol, node, [before, after])
    }

    fn record(&mut self, kind: FailureKind, failure: (&[u32], Option<u32>, FairOrder)) {
        if !self.failure_kinds.contains(&kind) {
            self.failure_kinds.push(kind);
            let (encoding, action, order) = failure;
            self.failures.push(Failure { encoding: encoding.to_vec(), action, order });
        }
    }

    /// Finishes the run of a configuration. The configurations take turns with the orders.
    fn finish(&mut self, protocol: &mut Protocol, encoding: &[u32], world: World) {
        let is_plain = self.bounds.extent == Extent::Inputs || self.finished.is_multiple_of(2);
        let order = if is_plain { FairOrder::PLAIN } else { FairOrder(self.finished) };
        self.finished += 1;
        let kind = match Execution::new(world).finish(protocol, order, self.horizon) {
            Ending::Correct => return,
            Ending::Abandoned => {
                self.has_abandoned |= self.bounds.extent == Extent::Inputs;
                return;
            }
            Ending::Stalled(_) => {
                self.horizon = Horizon::Short;
                FailureKind::Stalled
            }
            Ending::Violated(run) => FailureKind::Violated(run.violation.goal(self.start.model)),
        };
        self.record(kind, (encoding, None, order));
    }
}

impl Model for ScriptModel {
    fn initial(&mut self, out: &mut Successors) {
        let (protocol, start) = (Rc::clone(&self.protocol), self.start.clone());
        let encoding = self.encode(&mut protocol.borrow_mut(), &start, Spent::default());
        out.push(&encoding, Actor::ENVIRONMENT);
    }

    fn expand(&mut self, encoding: &[u32], out: &mut Successors) {
        if encoding == ENDED {
            return;
        }
        let (world, spent) = self.decode(encoding);
        let steps = self.steps(&world, spent);
        // Borrowing through a second handle leaves `self` free to record failures.
        let shared = Rc::clone(&self.protocol);
        let protocol = &mut *shared.borrow_mut();
        protocol.count_step(encoding.len());
        for (&(step, spent), action) in steps.iter().zip(0..) {
            let mut next = world.clone();
            next.apply(protocol, step);
            if let Some(violation) = &next.violation {
                let kind = FailureKind::Violated(violation.goal(world.model));
                self.record(kind, (encoding, Some(action), FairOrder::PLAIN));
                out.push(&ENDED, Actor::ENVIRONMENT);
                continue;
            }
            let dead = self.dead_after(protocol, step, [&world, &next]);
            next.pending.retain(|pending| !dead.contains(&pending.origin));
            // Each link is an actor, so that a fair cycle starves no link.
            let delivered = match step {
                Step::Deliver(origin) => world.find(origin).map(|pending| pending.event),
                _ => None,
            };
            let link = delivered.and_then(|event| Some(event.from? * world.model.nodes + event.to));
            let successor = self.encode(protocol, &next, spent);
            out.push(&successor, link.map_or(Actor::ENVIRONMENT, Actor::process));
        }
        // Only further inputs and faults could continue the run within the bounds.
        let has_stopped = world.proposer().is_none()
            && !steps.iter().any(|(step, _)| matches!(step, Step::Deliver(_) | Step::Wait(_)));
        let is_complete = self.has_all_inputs(&world) || world.waiting_node().is_some();
        if has_stopped && is_complete && !self.bounds.is_safety_only {
            self.finish(protocol, encoding, world);
        }
    }

    fn inspect(&mut self, encoding: &[u32]) -> StateInfo {
        let is_checked = !self.properties().is_empty() && encoding != ENDED;
        let is_waiting = is_checked && self.decode(encoding).0.waiting_node().is_some();
        // `holds` has one bit for each property, and `DECIDES` has only one property.
        StateInfo { holds: u8::from(!is_waiting), ..StateInfo::default() }
    }

    /// Returns the number of actors, which are the directed links.
    fn processes(&self) -> u8 {
        self.start.model.nodes * self.start.model.nodes
    }

    fn properties(&self) -> &[Property] {
        let has_cycles = self.start.model.goals.contains(Goal::Termination)
            && !self.start.awaits_calm()
            && !self.bounds.is_safety_only
            && self.bounds.extent > Extent::Inputs;
        if has_cycles { &DECIDES } else { &[] }
    }

    fn describe(&mut self, encoding: &[u32], action: u32) -> String {
        let (world, spent) = self.decode(encoding);
        self.steps(&world, spent)[action as usize].0.to_string()
    }
}
