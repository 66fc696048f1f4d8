//! Simulates a run again, to record all that one node can know about it.

use super::{Labels, Replay};
use figure::knowledge::{Incomparable, Input, InputKind, Knowledge, Typed};
use figure::sketch::Actor;
use i18n::tr;
use machine::{ClockReading, Event, Machine, NodeId, NodeSet, Time};
use sim::{Observer, SimEvent, World};

/// The largest number of inputs in a record.
const INPUTS_MAX: usize = 200_000;

impl<M: Machine + 'static> Replay<'_, M> {
    /// Records the inputs of the node with the id `name`, which runs `program`.
    ///
    /// # Errors
    /// Fails if the run has no such node.
    pub fn knowledge(
        &self,
        name: &str,
        program: Typed,
        labels: &mut dyn Labels<M>,
    ) -> Result<Knowledge, Incomparable> {
        let mut nodes = NodeSet::first(self.names.nodes.into()).iter();
        let node = nodes.find(|node| self.names.name(*node).eq_ignore_ascii_case(name));
        let node = node.ok_or_else(|| Incomparable::UnknownNode(name.to_owned()))?;
        let mut recorder = Recorder { labels, node, inputs: Vec::new(), visible: Vec::new() };
        let mut world = World::new(self.setup, &mut recorder);
        let mut full_at = None;
        while full_at.is_none() && world.next(self.setup, self.until, &mut recorder) {
            full_at = (recorder.inputs.len() > INPUTS_MAX).then(|| world.now());
        }
        let Actor { target, name, .. } = self.actor(node);
        Ok(Knowledge { target, name, program, inputs: recorder.inputs, full_at })
    }
}

struct Recorder<'a, M: Machine> {
    labels: &'a mut dyn Labels<M>,
    node: NodeId,
    inputs: Vec<Input>,
    /// The messages on their way to the node that the sketch shows, each with its sender.
    visible: Vec<(NodeId, M::Msg)>,
}

impl<M: Machine> Recorder<'_, M> {
    /// Removes a message from the visible ones. Returns false if it is routine.
    fn take_visible(&mut self, from: NodeId, message: &M::Msg) -> bool {
        let index = self.visible.iter().position(|it| (it.0, &it.1) == (from, message));
        index.map(|index| self.visible.swap_remove(index)).is_some()
    }
}

impl<M: Machine + 'static> Observer<M> for Recorder<'_, M> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, M>) {
        self.labels.on_event(at, event);
        match *event {
            SimEvent::Sent(it) if it.to == self.node && it.from != self.node => {
                self.visible.extend(self.labels.value(it).map(|_| (it.from, it.msg.clone())));
            }
            SimEvent::Lost(it, _) if it.to == self.node => _ = self.take_visible(it.from, &it.msg),
            SimEvent::Crashed(node) if node == self.node => {
                let (kind, value, text) =
                    (InputKind::Crash, Typed::new(()), tr!("its own crash").into());
                self.inputs.push(Input { at, kind, value, clock: None, text, is_listed: true });
            }
            _ => {}
        }
    }

    fn on_boot(&mut self, at: Time, node: NodeId, state: &M::State, clock: Option<ClockReading>) {
        if node != self.node {
            return;
        }
        let is_listed = !self.inputs.is_empty();
        let (kind, text) = if is_listed {
            (InputKind::Restart, tr!("its own restart"))
        } else {
            (InputKind::Start, tr!("initial state"))
        };
        let (value, clock) =
            (Typed::new(state.clone()), clock.filter(|_| self.labels.reads_clock()));
        self.inputs.push(Input { at, kind, value, clock, text: text.into(), is_listed });
    }

    fn on_input(&mut self, at: Time, node: NodeId, event: &Event<M>, clock: Option<ClockReading>) {
        if node != self.node {
            return;
        }
        let (kind, value, text, is_listed) = match event {
            Event::Message { from, msg } => {
                let (value, text) =
                    (Typed::new((*from, msg.clone())), self.labels.inbox_text(*from, msg));
                (InputKind::Message, value, text, self.take_visible(*from, msg))
            }
            Event::Timeout(timer) => {
                (InputKind::Timeout, Typed::new(*timer), tr!("a timeout").into(), false)
            }
            Event::Command(code) => {
                (InputKind::Request, Typed::new(*code), tr!("a request").into(), true)
            }
            Event::Chosen(number) => {
                (InputKind::Choice, Typed::new(*number), tr!("random choice {number}"), false)
            }
        };
        let clock = clock.filter(|_| self.labels.reads_clock());
        self.inputs.push(Input { at, kind, value, clock, text, is_listed });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use figure::knowledge::Observation;
    use figure::sketch::{Look, Value};
    use machine::Effects;
    use sim::{Delay, InFlightMessage, Intervention, Network, NodeNames, Setup};

    /// A node that may read its clock, and does nothing else.
    #[derive(Clone)]
    struct Idle;

    impl Machine for Idle {
        type State = ();
        type Disk = ();
        type Msg = ();
        type Timer = ();
        type Note = ();
        const READS_CLOCK: bool = true;

        fn boot(&self, _: NodeId, (): (), _: &mut Effects<Self>) {}
        fn step(&self, _: NodeId, (): &mut (), _: Event<Self>, _: &mut Effects<Self>) {}
        fn crash(&self, (): ()) {}
    }

    impl Labels<Self> for Idle {
        fn look(&self, _: &World<Self>, _: NodeId) -> Look {
            Look::default()
        }
        fn value(&self, _: &InFlightMessage<()>) -> Option<Value> {
            None
        }
        fn inbox_text(&self, _: NodeId, (): &()) -> String {
            String::new()
        }
    }

    /// Records a request that arrives after `ms`, at a node whose clock has the given speed.
    fn record((ms, percent): (u64, u16)) -> Knowledge {
        let (node, names) = (NodeId(0), NodeNames { servers: 1, nodes: 1 });
        let mut setup = Setup::new(Idle, 1, 0, Network::uniform(Delay::Fixed(Time::ZERO)));
        setup.inputs = vec![
            sim::Input { at: Time::ZERO, intervention: Intervention::ClockRate { node, percent } },
            sim::Input { at: Time::ms(ms), intervention: Intervention::Command { node, code: 0 } },
        ];
        let replay = Replay { setup: &setup, names, until: Time::s(1) };
        replay.knowledge("A", Typed::new(()), &mut Idle).expect("a record")
    }

    #[test]
    fn the_clock_reading_counts_but_the_true_time_does_not() {
        for (other, differs) in [((200, 100), true), ((100, 50), true), ((200, 50), false)] {
            let observation =
                Observation::new([(100, 100), other].map(record)).expect("one program");
            assert_eq!(observation.difference.is_some(), differs, "{other:?}");
        }
    }
}
