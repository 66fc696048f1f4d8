//! The faults and the notes of a run, and the state of its processes and links at any time.

use super::RunRecord;
use machine::{NodeId, NodeSet, Time};
use sim::BlockedLinks;

/// A fault or a note at one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event<N> {
    /// The time of the event.
    pub at: Time,
    /// The process. A change of the connectivity belongs to none, and has a placeholder.
    pub node: NodeId,
    /// The kind of event.
    pub kind: EventKind<N>,
}

/// The kinds of recorded event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind<N> {
    /// The process crashed, which also ends its pause.
    Crashed,
    /// The process restarted. The flag is true if its disk was lost.
    Restarted(bool),
    /// The process was paused.
    Paused,
    /// The process resumed.
    Resumed,
    /// The network began to hold the process's messages to this receiver.
    Held(NodeId),
    /// The network released the process's messages to this receiver.
    Released(NodeId),
    /// A link was cut or healed.
    ConnectivityChanged,
    /// The protocol reported an event that only the process itself knows.
    Noted(N),
}

impl<N> EventKind<N> {
    /// Returns the protocol's note, if the event is one.
    pub fn note(&self) -> Option<&N> {
        if let Self::Noted(note) = self { Some(note) } else { None }
    }
}

/// A period in which a process was paused or down.
#[derive(Clone, Copy, Debug)]
pub struct Outage {
    /// The process.
    pub node: NodeId,
    /// The start of the period.
    pub from: Time,
    /// The end of the period.
    pub to: Time,
    /// True for a crash, and false for a pause.
    pub is_crash: bool,
}

impl Outage {
    /// Returns true if this outage kept `node` from running at the time `at`.
    pub fn covers(&self, node: NodeId, at: Time) -> bool {
        self.node == node && (self.from..self.to).contains(&at)
    }
}

impl<P, N, R> RunRecord<P, N, R> {
    pub(super) fn add_fault(&mut self, event: Event<N>) {
        let (Event { at, node, .. }, (mut down, mut paused)) = (&event, self.stopped_at(event.at));
        match event.kind {
            EventKind::Crashed => {
                down.insert(*node);
                paused.remove(*node);
            }
            EventKind::Restarted(_) => down.remove(*node),
            EventKind::Paused => _ = paused.insert(*node),
            EventKind::Resumed => paused.remove(*node),
            _ => {}
        }
        if !down.union(paused).is_empty() {
            self.first_fault.get_or_insert(*at);
        }
        self.stopped.push((*at, down, paused));
        self.events.push(event);
    }

    fn stopped_at(&self, now: Time) -> (NodeSet, NodeSet) {
        let past = &self.stopped[..self.stopped.partition_point(|it| it.0 <= now)];
        past.last().map_or_default(|&(_, down, paused)| (down, paused))
    }

    /// Returns the events up to and including `now`.
    pub fn events_until(&self, now: Time) -> &[Event<N>] {
        &self.events[..self.events.partition_point(|event| event.at <= now)]
    }

    /// Returns the events at exactly the time `at`.
    pub fn events_at(&self, at: Time) -> &[Event<N>] {
        let past = self.events_until(at);
        &past[past.partition_point(|event| event.at < at)..]
    }

    /// Returns the time, the process and the content of each note up to `now`.
    pub fn notes_until(&self, now: Time) -> impl DoubleEndedIterator<Item = (Time, NodeId, &N)> {
        self.events_until(now).iter().filter_map(|it| Some((it.at, it.node, it.kind.note()?)))
    }

    /// Returns the processes that are down at `now`.
    pub fn down_at(&self, now: Time) -> NodeSet {
        self.stopped_at(now).0
    }

    /// Returns the processes that are paused at `now`.
    pub fn paused_at(&self, now: Time) -> NodeSet {
        self.stopped_at(now).1
    }

    /// Returns the blocked links at `now`, or `None` before the first change of the network.
    pub fn blocked_at(&self, now: Time) -> Option<&BlockedLinks> {
        let past = &self.blocked_links[..self.blocked_links.partition_point(|it| it.0 <= now)];
        past.last().map(|(_, blocked)| blocked)
    }

    /// Returns the start, the sender and the receiver of each hold that applies just before `at`.
    pub fn holds_before(&self, at: Time) -> Vec<(Time, NodeId, NodeId)> {
        let mut holds = Vec::new();
        for event in self.events.iter().take_while(|event| event.at < at) {
            match event.kind {
                EventKind::Held(to) => holds.push((event.at, event.node, to)),
                EventKind::Released(to) => holds.retain(|it| (it.1, it.2) != (event.node, to)),
                _ => {}
            }
        }
        holds
    }

    /// Returns the periods in which a process was paused or down, truncated at `now`.
    pub fn outages(&self, now: Time) -> Vec<Outage> {
        let mut outages: Vec<Outage> = Vec::new();
        for event in self.events_until(now) {
            let stops = matches!(event.kind, EventKind::Crashed | EventKind::Paused);
            let continues = matches!(event.kind, EventKind::Restarted(_) | EventKind::Resumed);
            // An outage lasts until `now`, unless an event ends it. A crash ends a pause.
            let is_open = |outage: &&mut Outage| outage.node == event.node && outage.to == now;
            if (stops || continues)
                && let Some(open) = outages.iter_mut().rfind(is_open)
            {
                open.to = event.at;
            }
            if stops {
                let is_crash = matches!(event.kind, EventKind::Crashed);
                outages.push(Outage { node: event.node, from: event.at, to: now, is_crash });
            }
        }
        outages
    }
}
