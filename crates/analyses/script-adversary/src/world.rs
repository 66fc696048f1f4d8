//! The state of the nodes, their network and their clients, and how a step changes it.
//!
//! The adversary picks each [`Step`]. [`World::allows`] holds the rules of the challenge, and
//! [`World::apply`] takes the step, calls the protocol's handler and performs its effects. Without
//! clocks, any pending event can happen at any time.

mod encoding;
mod rules;
mod safety;

pub use safety::Violation;

use crate::limits;
use crate::nodes::NodeSet;
use crate::protocol::{Input, Protocol, Transition, ValueId};
use crate::script::{Effect, ErrorKind, ScriptError};
use crate::step::{Origin, Step};
use challenge_format::{NODES_MAX, SystemModel};
use i18n::tr;
use std::rc::Rc;

/// The register's value before the first write. No client writes it.
const INITIAL_VALUE: u8 = 0;

/// The content of a message in flight or of a running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Event {
    pub to: u8,
    /// The sender, or `None` for a timer.
    pub from: Option<u8>,
    /// The message, or the name of the timer.
    pub content: ValueId,
}

impl Event {
    pub fn is_timer(self) -> bool {
        self.from.is_none()
    }

    /// Returns the input of the receiver's handler.
    pub fn input(self) -> Input {
        let message = |from| Input::Message { from, message: self.content };
        self.from.map_or(Input::Timer(self.content), message)
    }
}

/// A message in flight or a running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Pending {
    pub event: Event,
    /// The milliseconds until the event must happen. It is 0 in a challenge without a bound on
    /// delays, and binds only while [`World::has_clocks`].
    pub remaining: u32,
    pub origin: Origin,
}

/// A client's request. Each node has one client, which waits for its answer before it asks again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    pub node: u8,
    pub id: u8,
    pub is_write: bool,
    /// The value that is written, or that the read of a register has returned. Any other read has
    /// [`INITIAL_VALUE`].
    pub value: u8,
    /// The bit set of the writes whose values the read of a set has returned.
    pub seen: u32,
    pub is_answered: bool,
    /// True if the node has restarted before it answered. The client has then given up.
    pub is_abandoned: bool,
    /// The bit set of the requests that had been answered when this one began.
    pub predecessors: u32,
}

impl Request {
    /// Returns true if the request with this index had been answered when this one began.
    pub fn began_after(self, index: usize) -> bool {
        self.predecessors & (1 << index) != 0
    }
}

/// One configuration of the whole system. The arrays have unused entries for absent nodes.
#[derive(Clone, Debug)]
pub struct World {
    pub model: SystemModel,
    pub states: [ValueId; NODES_MAX],
    /// The messages and timers, oldest first.
    pub pending: Vec<Pending>,
    pub requests: Vec<Request>,
    pub proposals: [Option<u8>; NODES_MAX],
    pub decisions: [Option<u8>; NODES_MAX],
    /// The nodes that are down.
    pub crashed: NodeSet,
    /// The nodes that a partition separates from the others.
    pub isolated: NodeSet,
    /// True after [`Step::Calm`].
    pub is_calm: bool,
    /// The number of requests before [`Step::Settle`], once that step has ended the writes.
    pub settled: Option<u8>,
    /// The origin of the next message or timer. Its `step` is the number of the latest step.
    pub next: Origin,
    /// A violation of safety, or an error. It ends the run.
    pub violation: Option<Violation>,
}

impl World {
    /// Starts the nodes.
    pub fn new(protocol: &mut Protocol) -> Self {
        let mut world = Self::blank(protocol.model);
        for node in world.nodes() {
            world.handle(protocol, node, Input::Start);
        }
        world
    }

    fn blank(model: SystemModel) -> Self {
        Self {
            model,
            states: [Protocol::EMPTY; NODES_MAX],
            pending: Vec::new(),
            requests: Vec::new(),
            proposals: [None; NODES_MAX],
            decisions: [None; NODES_MAX],
            crashed: NodeSet::default(),
            isolated: NodeSet::default(),
            is_calm: false,
            settled: None,
            next: Origin::default(),
            violation: None,
        }
    }

    pub fn nodes(&self) -> std::ops::Range<u8> {
        0..self.model.nodes
    }

    pub fn running_nodes(&self) -> impl Iterator<Item = u8> + '_ {
        self.nodes().filter(|node| !self.crashed.contains(*node))
    }

    /// Scales a number of steps or messages that suits three nodes to the number of links.
    pub fn scaled(&self, count: usize) -> usize {
        let nodes = usize::from(self.model.nodes);
        count * nodes * nodes / 9
    }

    /// Returns the node that proposes next. All nodes propose before the first message arrives.
    pub fn proposer(&self) -> Option<u8> {
        let lacks_input = |node: &u8| self.proposals[usize::from(*node)].is_none();
        self.model.is_consensus().then(|| self.running_nodes().find(lacks_input))?
    }

    /// Returns the decision of any node.
    pub fn decision(&self) -> Option<u8> {
        self.decisions.into_iter().flatten().next()
    }

    /// Returns the index of the request for which a node's client waits.
    pub fn open_request(&self, node: u8) -> Option<usize> {
        let latest = self.requests.iter().rposition(|request| request.node == node)?;
        let Request { is_answered, is_abandoned, .. } = self.requests[latest];
        (!is_answered && !is_abandoned).then_some(latest)
    }

    /// Returns a running node that still owes an answer or a decision.
    pub fn waiting_node(&self) -> Option<u8> {
        self.running_nodes().find(|node| match self.model.is_consensus() {
            true => self.decisions[usize::from(*node)].is_none(),
            false => self.open_request(*node).is_some(),
        })
    }

    pub fn find(&self, origin: Origin) -> Option<&Pending> {
        self.pending.iter().find(|pending| pending.origin == origin)
    }

    /// Returns true if a step lets a timer expire.
    pub fn is_timeout(&self, step: Step) -> bool {
        let pending = step.origin().and_then(|origin| self.find(origin));
        pending.is_some_and(|pending| pending.event.is_timer())
    }

    /// Returns the node whose handler a step calls, and the handler's input.
    pub fn input(&self, step: Step) -> Option<(u8, Input)> {
        Some(match step {
            Step::Write { node, request, value } => (node, Input::Write { request, value }),
            Step::Read { node, request } => (node, Input::Read { request }),
            Step::Propose { node, value } => (node, Input::Propose(value)),
            Step::Restart(node) => (node, Input::Restart),
            Step::Deliver(origin) | Step::Duplicate(origin) => {
                let event = self.find(origin)?.event;
                (event.to, event.input())
            }
            _ => return None,
        })
    }

    /// Takes a step that the rules allow. Returns the result of the handler that it has called.
    pub fn apply(&mut self, protocol: &mut Protocol, step: Step) -> Option<Rc<Transition>> {
        debug_assert!(self.allows(step), "{step} is not allowed");
        protocol.count_step(self.pending.len() + self.requests.len());
        self.next = Origin { step: self.next.step + 1, index: 0 };
        // The input is looked up first, because a delivery removes its event.
        let input = self.input(step);
        match step {
            Step::Write { node, request, value } => self.begin_request(node, request, Some(value)),
            Step::Read { node, request } => self.begin_request(node, request, None),
            Step::Propose { node, value } => self.proposals[usize::from(node)] = Some(value),
            Step::Deliver(origin) | Step::Lose(origin) => {
                self.pending.retain(|pending| pending.origin != origin);
            }
            Step::Duplicate(_) => {}
            Step::Crash(node) => self.crashed = self.crashed.with(node),
            Step::Restart(node) => self.reset(node),
            Step::Isolate(nodes) => self.isolated = nodes,
            Step::Heal => self.isolated = NodeSet::default(),
            Step::Calm => (self.is_calm, self.isolated) = (true, NodeSet::default()),
            Step::Wait(ms) => self.advance_time(ms),
            Step::Settle => self.settled = Some(self.requests.len() as u8),
        }
        if let Step::Crash(_) | Step::Isolate(_) = step {
            let mut pending = std::mem::take(&mut self.pending);
            pending.retain(|pending| self.can_arrive(pending.event));
            self.pending = pending;
        }
        input.and_then(|(node, input)| self.handle(protocol, node, input))
    }

    /// Before the network is calm, time only shortens the timers, and no message has a deadline.
    fn advance_time(&mut self, ms: u32) {
        let has_clocks = self.has_clocks();
        for pending in self.pending.iter_mut().filter(|it| has_clocks || it.event.is_timer()) {
            pending.remaining = pending.remaining.saturating_sub(ms);
        }
    }

    /// Prepares a node's restart, which ends its timers and its client's request.
    fn reset(&mut self, node: u8) {
        self.crashed = self.crashed.without(node);
        self.pending.retain(|pending| !pending.event.is_timer() || pending.event.to != node);
        if let Some(index) = self.open_request(node) {
            self.requests[index].is_abandoned = true;
        }
    }

    /// Records a request, which is a read unless it has a `written` value.
    fn begin_request(&mut self, node: u8, id: u8, written: Option<u8>) {
        let answered = self.requests.iter().enumerate().filter(|(_, request)| request.is_answered);
        self.requests.push(Request {
            node,
            id,
            is_write: written.is_some(),
            value: written.unwrap_or(INITIAL_VALUE),
            seen: 0,
            is_answered: false,
            is_abandoned: false,
            predecessors: answered.map(|(index, _)| 1 << index).sum(),
        });
    }

    /// Returns false for an event at a crashed node, and for a message across the partition.
    pub fn can_arrive(&self, Event { to, from, .. }: Event) -> bool {
        let is_isolated = |node| self.isolated.contains(node);
        !self.crashed.contains(to) && from.is_none_or(|from| is_isolated(from) == is_isolated(to))
    }

    /// Calls a node's handler, and performs its effects. The first violation is kept.
    fn handle(
        &mut self,
        protocol: &mut Protocol,
        node: u8,
        input: Input,
    ) -> Option<Rc<Transition>> {
        let transition = match protocol.step(node, self.states[usize::from(node)], input) {
            Ok(transition) => transition,
            Err(error) => {
                self.violation.get_or_insert(Violation::Error(error));
                return None;
            }
        };
        self.states[usize::from(node)] = transition.state;
        for &(effect, line) in &transition.effects {
            if let Err(violation) = self.perform(protocol, node, (effect, line)) {
                self.violation.get_or_insert(violation);
            }
        }
        Some(transition)
    }

    fn perform(
        &mut self,
        protocol: &mut Protocol,
        node: u8,
        (effect, line): (Effect<ValueId>, u32),
    ) -> Result<(), Violation> {
        let timing = self.model.timing;
        let timer = |name| Event { to: node, from: None, content: name };
        let (event, ms) = match effect {
            Effect::Reply { .. } | Effect::Decide(_) if self.violation.is_some() => return Ok(()),
            Effect::Reply { request, value } => {
                return self.reply(protocol, node, (request, value), line);
            }
            Effect::Decide(value) => return self.decide(node, value, line),
            Effect::SetTimer { .. } | Effect::CancelTimer { .. } if !timing.timers => {
                let error = ScriptError::new(line, tr!("This challenge has no timers."));
                return Err(Violation::Error(error));
            }
            Effect::CancelTimer { name } => {
                self.pending.retain(|pending| pending.event != timer(name));
                return Ok(());
            }
            Effect::SetTimer { name, ms } => {
                // Setting a running timer again restarts it.
                self.pending.retain(|pending| pending.event != timer(name));
                (timer(name), timing.max_delay_ms.map(|_| ms))
            }
            Effect::Send { to, message } => {
                (Event { to, from: Some(node), content: message }, timing.max_delay_ms)
            }
        };
        if self.pending.len() == limits::PENDING {
            let message = tr!(
                "The messages in flight and the timers exceed the limit of {limit}. Does each \
                 message cause several more?",
                limit = limits::PENDING
            );
            return Err(Violation::Error(ScriptError::new(line, message).of(ErrorKind::Flood)));
        }
        if self.can_arrive(event) {
            self.pending.push(Pending { event, remaining: ms.unwrap_or(0), origin: self.next });
        }
        // A lost message also uses up an index, so an origin does not depend on the faults.
        self.next.index += 1;
        Ok(())
    }
}
