//! Simulates a run again, to record it as a sketch. Runs that are not sketched pay nothing.
//!
//! Every intervention that changes the run leaves a mark, even if the diagram's labels ignore it.

use crate::parts::text::shown_name;
use figure::RunTarget;
use figure::sketch::{Actor, CLIENTS_MAX, Ending, Look, Message, NODES_MAX, Sketch, Status, Value};
use i18n::tr;
use machine::{Machine, NodeId, NodeSet, Time};
use scene::Color;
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
    /// Returns the contents of a message in words, such as "accept 1, ballot 3". A routine message
    /// needs them if an intervention drops or holds it.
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
        let is_clock_change =
            |it: &&Input| matches!(it.intervention, Intervention::ClockRate { .. });
        let mut recorder = Recorder {
            labels,
            inputs: &self.setup.inputs,
            clock_changes: self.setup.inputs.iter().filter(is_clock_change).collect(),
            empty_disks: vec![None; sketch.actors.len()],
            sketch,
            ids: Vec::new(),
            routine: Vec::new(),
        };
        let mut world = World::new(self.setup, &mut recorder);
        recorder.update_looks(&world);
        while world.events() < EVENTS_MAX && world.next(self.setup, self.until, &mut recorder) {
            recorder.update_looks(&world);
        }
        // An intervention may have delayed or held a message since it was sent.
        world.in_flight_messages().for_each(|it| recorder.end(it, it.due, it.loss));
        recorder.hide_routine_messages();
        Sketch { end: world.now(), is_truncated: world.events() >= EVENTS_MAX, ..recorder.sketch }
    }
}

struct Recorder<'a, M: Machine> {
    labels: &'a mut dyn Labels<M>,
    inputs: &'a [Input],
    sketch: Sketch,
    /// The id of each of the sketch's messages, in increasing order.
    ids: Vec<MsgId>,
    /// The indices of the sketch's routine messages, which an intervention may drop or hold.
    routine: Vec<usize>,
    clock_changes: Vec<&'a Input>,
    /// For each actor that is unchanged since it has lost its disk, the time of that restart and
    /// the look after it.
    empty_disks: Vec<Option<(Time, Look)>>,
}

/// Returns true if an intervention can hold a message back.
fn holds<Msg>(input: &Input, flight: &InFlightMessage<Msg>) -> bool {
    match input.intervention {
        Intervention::Delay { id, .. } => id == flight.id,
        Intervention::Hold(from, to) => (from, to) == (flight.from, flight.to),
        _ => false,
    }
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
            let mut begun = self.clock_changes.iter().filter(|it| it.at <= world.now()).rev();
            let percent = begun.find_map(|it| match it.intervention {
                Intervention::ClockRate { node: owner, percent } if owner == node => Some(percent),
                _ => None,
            });
            let empty_disk = &mut self.empty_disks[node.index()];
            empty_disk.take_if(|(at, first)| *at < world.now() && *first != look);
            if let Some((_, first)) = empty_disk {
                first.clone_from(&look);
                look.remark = Some((tr!("empty disk").to_owned(), Color::Red));
            }
            look.clock_percent = percent.filter(|it| *it != 100);
            actor.show(world.now(), look);
        }
    }

    /// Removes the routine messages, except a dropped one, and one for each hold that affects no other.
    fn hide_routine_messages(&mut self) {
        let messages = &mut self.sketch.messages;
        let mut is_shown = vec![true; messages.len()];
        self.routine.iter().for_each(|&index| is_shown[index] = false);
        let mut held: Vec<_> =
            (0..messages.len()).filter(|&it| is_shown[it] && messages[it].held.is_some()).collect();
        for &index in &self.routine {
            let message = &messages[index];
            let shares_hold = |&other: &usize| {
                let other = &messages[other];
                // One statement can hold the links from several senders, or to several receivers.
                (other.from == message.from || other.to == message.to)
                    && other.sent <= message.ended
                    && message.sent <= other.ended
            };
            let marks_hold = message.held.is_some() && !held.iter().any(shares_hold);
            held.extend(marks_hold.then_some(index));
            is_shown[index] = marks_hold || message.ending == Ending::Lost(LossReason::Dropped);
        }
        let mut is_shown = is_shown.into_iter();
        messages.retain(|_| is_shown.next() == Some(true));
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
            if message.label.is_empty() && self.inputs.iter().any(|it| holds(it, flight)) {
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
                let value = self.labels.value(flight);
                let affects_it = |it: &Input| {
                    holds(it, flight) || it.intervention == Intervention::Drop(flight.id)
                };
                if !has_link || (value.is_none() && !self.inputs.iter().any(affects_it)) {
                    return;
                }
                self.routine.extend(value.is_none().then_some(self.ids.len()));
                self.ids.push(flight.id);
                self.sketch.messages.push(Message {
                    target: RunTarget::Message(flight.id.0).into(),
                    from,
                    to,
                    sent: at,
                    ended: flight.due,
                    held: None,
                    ending: Ending::Delivered,
                    value: value.unwrap_or_default(),
                    label: self.labels.label(flight),
                    contents: self.labels.contents(flight),
                });
            }
            SimEvent::Arrived(flight) => self.end(flight, at, None),
            SimEvent::Lost(flight, reason) => self.end(flight, at, Some(reason)),
            SimEvent::Restarted(node, true) => {
                if let Some(empty_disk) = self.empty_disks.get_mut(node.index()) {
                    *empty_disk = Some((at, Look::default()));
                }
            }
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
