//! Simulates a run again, to record it as a sketch. Runs that are not sketched pay nothing.

use crate::parts::text::shown_name;
use figure::RunTarget;
use figure::sketch::{Actor, CLIENTS_MAX, Ending, Look, Message, NODES_MAX, Sketch, Status, Value};
use i18n::tr;
use machine::{Machine, NodeId, NodeSet, Time};
use sim::{
    InFlightMessage, Input, Intervention, LossReason, MsgId, NodeNames, Observer, Setup, SimEvent,
    World,
};

/// The number of events after which a sketch ends, which keeps its recording short.
pub const EVENTS_MAX: u64 = 50_000;

/// The words and values with which a diagram shows its protocol in a sketch.
pub trait Labels<M: Machine> {
    /// Receives each event of the run, before any question about that event.
    fn on_event(&mut self, _at: Time, _event: &SimEvent<'_, M>) {}
    /// Returns the appearance of a node or a client. Crashes and pauses are added afterwards.
    fn look(&self, world: &World<M>, node: NodeId) -> Look;
    /// Returns the value of a message that was just sent, or `None` if the message is routine.
    fn value(&self, message: &InFlightMessage<M::Msg>) -> Option<Value>;
    /// Returns the label of a visible message, such as "late".
    fn label(&self, _message: &InFlightMessage<M::Msg>) -> String {
        String::new()
    }
    /// Returns the contents of a visible message in words, such as "accept 1, ballot 3".
    fn contents(&self, _message: &InFlightMessage<M::Msg>) -> String {
        String::new()
    }
    /// Returns true if the sketch is brief, and so calls a held message "delayed".
    fn is_brief(&self) -> bool {
        false
    }
    /// Returns the words for any message in an inbox, such as "2, from A".
    fn inbox_text(&self, from: NodeId, message: &M::Msg) -> String;
    /// Returns true if the protocol that runs reads clocks. A type that offers several protocols
    /// has the constant set if any of them does.
    fn reads_clock(&self) -> bool {
        M::READS_CLOCK
    }
}

/// A simulated run to record.
pub struct Replay<'a, M: Machine> {
    /// The run's configuration, with the reader's interventions.
    pub setup: &'a Setup<M>,
    /// The numbers of nodes and of all processes.
    pub names: NodeNames,
    /// The time up to which the run is recorded.
    pub until: Time,
}

impl<M: Machine> Replay<'_, M> {
    /// Returns a process without any appearance.
    pub(super) fn actor(&self, node: NodeId) -> Actor {
        let (id, servers) = (self.names.name(node), self.names.servers);
        let client = node.0.checked_sub(servers);
        let host = self.setup.colocated_with.get(node.index()).filter(|host| host.0 < servers);
        Actor {
            target: RunTarget::Process(&id).into(),
            name: shown_name(self.names, node),
            home: client.map(|index| usize::from(host.map_or(index % servers, |host| host.0))),
            looks: Vec::new(),
        }
    }

    /// Records the run.
    pub fn sketch(&self, labels: &mut dyn Labels<M>) -> Sketch {
        let actors = NodeSet::first(self.names.nodes.into()).iter().map(|node| self.actor(node));
        let sketch = Sketch { actors: actors.collect(), ..Sketch::default() };
        if sketch.actors.len() > NODES_MAX + CLIENTS_MAX {
            return sketch;
        }
        let mut recorder = Recorder { labels, inputs: &self.setup.inputs, sketch, ids: Vec::new() };
        let mut world = World::new(self.setup, &mut recorder);
        recorder.update_looks(&world);
        while world.events() < EVENTS_MAX && world.next(self.setup, self.until, &mut recorder) {
            recorder.update_looks(&world);
        }
        // An intervention may have delayed or held a message since it was sent.
        world.in_flight_messages().for_each(|it| recorder.end(it, it.due, it.loss));
        Sketch { end: world.now(), is_truncated: world.events() >= EVENTS_MAX, ..recorder.sketch }
    }
}

struct Recorder<'a, M: Machine> {
    labels: &'a mut dyn Labels<M>,
    inputs: &'a [Input],
    sketch: Sketch,
    /// The id of each of the sketch's messages, in increasing order.
    ids: Vec<MsgId>,
}

impl<M: Machine> Recorder<'_, M> {
    /// Asks for the look of every actor, because a step of one can change the look of another.
    fn update_looks(&mut self, world: &World<M>) {
        for (actor, node) in self.sketch.actors.iter_mut().zip((0..).map(NodeId)) {
            let mut look = self.labels.look(world, node);
            if world.state(node).is_none() {
                look.status = Status::Crashed;
            } else if world.paused(node) {
                look.status = Status::Paused;
            }
            actor.show(world.now(), look);
        }
    }

    fn end(&mut self, flight: &InFlightMessage<M::Msg>, at: Time, loss: Option<LossReason>) {
        let Ok(index) = self.ids.binary_search(&flight.id) else { return };
        let message = &mut self.sketch.messages[index];
        // Until now, `ended` is the time at which the message was due when it was sent.
        if at > message.ended && flight.loss.is_none() {
            // The last leg is short, so that the message does not seem to move before its release.
            let last_leg = (message.ended - message.sent) / 4;
            message.held = Some((message.ended - last_leg, at - last_leg));
            // A diagram labels the delays of its own scheduler itself.
            let holds_it = |input: &Input| match input.intervention {
                Intervention::Delay { id, .. } => id == flight.id,
                Intervention::Hold(from, to) => (from, to) == (flight.from, flight.to),
                _ => false,
            };
            if message.label.is_empty() && self.inputs.iter().any(holds_it) {
                let label = if self.labels.is_brief() { tr!("delayed") } else { tr!("held") };
                label.clone_into(&mut message.label);
            }
        }
        message.ended = at;
        message.ending = match loss {
            None => Ending::Delivered,
            Some(LossReason::Down) => Ending::Undeliverable,
            Some(reason) => Ending::Lost(reason),
        };
    }
}

impl<M: Machine> Observer<M> for Recorder<'_, M> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        self.labels.on_event(at, event);
        match *event {
            SimEvent::Sent(flight) => {
                let (from, to) = (flight.from.index(), flight.to.index());
                let has_link = from != to && from.max(to) < self.sketch.actors.len();
                let Some(value) = self.labels.value(flight).filter(|_| has_link) else { return };
                self.ids.push(flight.id);
                self.sketch.messages.push(Message {
                    target: RunTarget::Message(flight.id.0).into(),
                    from,
                    to,
                    sent: at,
                    ended: flight.due,
                    held: None,
                    ending: Ending::Delivered,
                    value,
                    label: self.labels.label(flight),
                    contents: self.labels.contents(flight),
                });
            }
            SimEvent::Arrived(flight) => self.end(flight, at, None),
            SimEvent::Lost(flight, reason) => self.end(flight, at, Some(reason)),
            SimEvent::ConnectivityChanged(blocked) => {
                let actors = &self.sketch.actors;
                let nodes = NodeSet::first(actors.len());
                let links = nodes.iter().flat_map(|from| nodes.iter().map(move |to| (from, to)));
                let home = |id: NodeId| actors[id.index()].home.map_or(id, |it| NodeId(it as u8));
                // A client shares its node's side of a partition, which needs no links of its own.
                let cuts = links.filter(|&(from, to)| {
                    let homes = (home(from), home(to));
                    blocked.is_blocked(from, to)
                        && (homes == (from, to) || !blocked.is_blocked(homes.0, homes.1))
                        && (homes.0 == from || homes.1 == to)
                });
                self.sketch
                    .cuts
                    .push((at, cuts.map(|(from, to)| (from.index(), to.index())).collect()));
            }
            _ => {}
        }
    }
}
