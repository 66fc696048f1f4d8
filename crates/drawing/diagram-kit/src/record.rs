//! The record of a run: its messages, its faults and its requests.
//!
//! The record knows no protocol. A diagram chooses three plain types for the facts that only its
//! protocol knows: `P` is the purpose of a message, `N` is a note of a process, and `R` is a report
//! about one attempt of a request.
//!
//! The record may reach beyond the playhead, so each query takes the time that is shown. When the
//! run's inputs change, the record is *rewound* to an earlier [`Position`], and written again.

mod events;
mod messages;
mod requests;

pub use events::{Event, EventKind, Outage};
pub use messages::{LoggedMessage, MessageLog};
pub use requests::{Attempt, RequestLog};

use machine::{Machine, NodeId, NodeSet, Time};
use sim::{BlockedLinks, Observer, Recorder, SimEvent};

/// The messages, the faults and the requests of a run, each in time order.
#[derive(Clone, Debug)]
pub struct RunRecord<P, N, R = ()> {
    /// The messages that the diagram has chosen to log.
    pub messages: MessageLog<P>,
    /// The faults and the protocol's notes.
    pub events: Vec<Event<N>>,
    /// The attempts of the clients' requests.
    pub requests: RequestLog<R>,
    /// The blocked links after each change of the network.
    pub blocked_links: Vec<(Time, BlockedLinks)>,
    /// The time of the first lost or held message, crash or pause. Until then, silence means slowness.
    pub first_fault: Option<Time>,
    /// The processes that are down and those that are paused, after each change.
    stopped: Vec<(Time, NodeSet, NodeSet)>,
}

impl<P, N, R> Default for RunRecord<P, N, R> {
    fn default() -> Self {
        Self {
            messages: MessageLog::default(),
            events: Vec::new(),
            requests: RequestLog::default(),
            blocked_links: Vec::new(),
            first_fault: None,
            stopped: Vec::new(),
        }
    }
}

/// A position in a [`RunRecord`], to which it can be rewound.
#[derive(Clone, Copy, Debug)]
pub struct Position {
    messages: (usize, usize),
    events: usize,
    requests: (usize, usize),
    blocked_links: usize,
    first_fault: Option<Time>,
    stopped: usize,
}

impl<P, N, R> RunRecord<P, N, R> {
    /// Records an event if it is a fault, or the end of one.
    pub fn on_fault<M: Machine>(&mut self, at: Time, event: &SimEvent<'_, M>) {
        let (node, kind) = match *event {
            SimEvent::Lost(..) | SimEvent::Held(_) => {
                self.first_fault.get_or_insert(at);
                return;
            }
            SimEvent::Crashed(node) => (node, EventKind::Crashed),
            SimEvent::Restarted(node, wiped) => (node, EventKind::Restarted(wiped)),
            SimEvent::Paused(node) => (node, EventKind::Paused),
            SimEvent::Resumed(node) => (node, EventKind::Resumed),
            SimEvent::HoldChanged { from, to, is_held: true } => (from, EventKind::Held(to)),
            SimEvent::HoldChanged { from, to, is_held: false } => (from, EventKind::Released(to)),
            SimEvent::ConnectivityChanged(blocked) => {
                self.blocked_links.push((at, blocked.clone()));
                (NodeId(0), EventKind::ConnectivityChanged)
            }
            SimEvent::Sent(_)
            | SimEvent::Arrived(_)
            | SimEvent::Released(_)
            | SimEvent::TimedOut(..)
            | SimEvent::Noted(..)
            | SimEvent::Ineffective(_) => return,
        };
        self.add_fault(Event { at, node, kind });
    }

    /// Records a note of the process `node`.
    pub fn note(&mut self, at: Time, node: NodeId, note: N) {
        self.events.push(Event { at, node, kind: EventKind::Noted(note) });
    }

    /// Returns the present end of the record.
    pub fn position(&self) -> Position {
        Position {
            messages: self.messages.position(),
            events: self.events.len(),
            requests: self.requests.position(),
            blocked_links: self.blocked_links.len(),
            first_fault: self.first_fault,
            stopped: self.stopped.len(),
        }
    }

    /// Undoes everything after a position.
    pub fn rewind_to(&mut self, position: &Position) {
        self.messages.rewind_to(position.messages);
        self.events.truncate(position.events);
        self.requests.rewind_to(position.requests);
        self.blocked_links.truncate(position.blocked_links);
        self.first_fault = position.first_fault;
        self.stopped.truncate(position.stopped);
    }
}

/// A short run needs no writer of its own: the record keeps its messages and its notes whole.
impl<M: Machine> Observer<M> for RunRecord<M::Msg, M::Note> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        self.on_fault(at, event);
        self.messages.on_event(at, event, |flight| Some((None, flight.msg.clone())));
        if let SimEvent::Noted(node, note) = *event {
            self.note(at, node, note.clone());
        }
    }

    fn on_step(&mut self, _: &sim::World<M>, _: NodeId) {
        self.messages.after_step();
    }
}

impl<M: Machine> Recorder<M> for RunRecord<M::Msg, M::Note> {
    type Position = Position;

    fn position(&self) -> Position {
        Self::position(self)
    }

    fn rewind_to(&mut self, position: &Position) {
        Self::rewind_to(self, position);
    }
}
