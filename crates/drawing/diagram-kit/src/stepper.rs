//! The [`Stepper`] of any simulated protocol. It is not compiled into a diagram's page.

use crate::agreement::SketchedConsensus;
use figure::stepper::{Layout, Message, MessageClass, Protocol, StepEvent, Stepper};
use machine::{Machine, NodeId, NodeSet, Time};
use protocols::consensus::Note;
use sim::{BlockedLinks, Input, Intervention, MsgId, NodeNames, Observer, Setup, SimEvent, World};

/// The parts of a [`Stepper`] that depend on its protocol `M`. The methods about servers answer
/// those of [`Stepper`] with the same names.
pub trait Adapter<M: Machine>: 'static {
    /// Returns the class of a message, if it has one.
    fn class(&self, msg: &M::Msg, layout: &Layout) -> Option<MessageClass>;
    /// Describes the contents of a message.
    fn describe(msg: &M::Msg) -> String;
    /// Returns the event that a process's note means, if any.
    fn event(node: NodeId, note: &M::Note) -> Option<StepEvent>;
    /// Returns the newest leader.
    fn leader(_machine: &M, _world: &World<M>) -> Option<NodeId> {
        None
    }
    /// Returns a server's term.
    fn term(_machine: &M, _world: &World<M>, _server: NodeId) -> u32 {
        0
    }
    /// Returns the number of votes that a candidate has counted.
    fn votes(_machine: &M, _world: &World<M>, _server: NodeId) -> usize {
        0
    }
    /// Returns a server's values of the first key.
    fn values(_world: &World<M>, _server: NodeId) -> Option<Vec<u32>> {
        None
    }
    /// Returns the values of a key that a picture shows in a server.
    fn stored(&self, machine: &M, world: &World<M>, server: NodeId, key: u8) -> Option<Vec<u32>>;
}

/// Starts a run without the interventions of its `setup`. `layout` receives the run at time zero.
pub fn start<M: Machine + 'static, A: Adapter<M>>(
    mut setup: Setup<M>,
    adapter: A,
    layout: impl FnOnce(&M, &World<M>) -> Layout,
) -> Box<dyn Stepper> {
    setup.inputs.clear();
    let mut log =
        Log { events: Vec::new(), payloads: Vec::new(), has_effect: true, event: A::event };
    let world = World::new(&setup, &mut log);
    let layout = layout(&setup.machine, &world);
    Box::new(SimStepper { setup, world, log, layout, adapter })
}

/// Starts a run of a consensus protocol again, without its interventions. `latency` is the typical
/// one-way delay, `class` returns the class of a message, and `accepted` a node's accepted value.
pub fn consensus<P: SketchedConsensus>(
    setup: &Setup<P>,
    protocol: Protocol,
    latency: Time,
    class: fn(&P::Msg) -> Option<MessageClass>,
    accepted: fn(&P::State) -> Option<u32>,
) -> Box<dyn Stepper> {
    start(setup.clone(), ConsensusAdapter::<P> { class, accepted }, |_, world| Layout {
        protocol,
        names: NodeNames { servers: world.size() as u8, nodes: world.size() as u8 },
        serving: NodeSet::default(),
        replicas: NodeSet::first(world.size()),
        homes: Vec::new(),
        latency,
        begin: Time::ZERO,
        has_initial_write: false,
        has_election_timers: false,
        elects_by_itself: false,
    })
}

struct ConsensusAdapter<P: Machine> {
    class: fn(&P::Msg) -> Option<MessageClass>,
    accepted: fn(&P::State) -> Option<u32>,
}

impl<P: SketchedConsensus> Adapter<P> for ConsensusAdapter<P> {
    fn class(&self, msg: &P::Msg, _: &Layout) -> Option<MessageClass> {
        (self.class)(msg)
    }

    fn stored(&self, _: &P, world: &World<P>, server: NodeId, _: u8) -> Option<Vec<u32>> {
        world.state(server).map(|state| Vec::from_iter((self.accepted)(state)))
    }

    fn describe(msg: &P::Msg) -> String {
        P::brief_contents(msg)
    }

    fn event(node: NodeId, note: &Note) -> Option<StepEvent> {
        let Note::Decided(value) = *note else { return None };
        Some(StepEvent::Decided(node, value.into()))
    }
}

struct SimStepper<M: Machine, A> {
    setup: Setup<M>,
    world: World<M>,
    log: Log<M>,
    layout: Layout,
    adapter: A,
}

impl<M: Machine, A: Adapter<M>> Stepper for SimStepper<M, A> {
    fn layout(&self) -> Layout {
        self.layout.clone()
    }

    fn now(&self) -> Time {
        self.world.now()
    }

    fn step(&mut self, until: Time) -> bool {
        self.world.next(&self.setup, until, &mut self.log)
    }

    fn intervene(&mut self, intervention: Intervention) -> bool {
        let at = self.now();
        self.setup.inputs.push(Input { at, intervention });
        self.log.has_effect = true;
        self.step(at) && self.log.has_effect
    }

    fn take_events(&mut self) -> Vec<StepEvent> {
        let mut events = std::mem::take(&mut self.log.events);
        for event in &mut events {
            if let StepEvent::Sent(message) = event {
                let payload = self.log.payload(message.id);
                message.class = payload.and_then(|it| self.adapter.class(it, &self.layout));
            }
        }
        events
    }

    fn leader(&self) -> Option<NodeId> {
        A::leader(&self.setup.machine, &self.world)
    }

    fn is_paused(&self, server: NodeId) -> bool {
        self.world.paused(server)
    }

    fn is_up(&self, server: NodeId) -> bool {
        self.world.state(server).is_some()
    }

    fn term(&self, server: NodeId) -> u32 {
        A::term(&self.setup.machine, &self.world, server)
    }

    fn votes(&self, server: NodeId) -> usize {
        A::votes(&self.setup.machine, &self.world, server)
    }

    fn values(&self, server: NodeId) -> Option<Vec<u32>> {
        A::values(&self.world, server)
    }

    fn stored_values(&self, server: NodeId, key: u8) -> Option<Vec<u32>> {
        self.adapter.stored(&self.setup.machine, &self.world, server, key)
    }

    fn set_loss_start(&mut self, at: Time) {
        self.setup.network.loss_start = at;
    }

    fn blocked_links(&self) -> &BlockedLinks {
        self.world.blocked_links()
    }

    fn describe(&self, id: MsgId) -> String {
        self.log.payload(id).map_or_default(A::describe)
    }
}

struct Log<M: Machine> {
    events: Vec<StepEvent>,
    /// The contents of all messages, in the order of their ids.
    payloads: Vec<(MsgId, M::Msg)>,
    /// False if the latest intervention had no effect.
    has_effect: bool,
    event: fn(NodeId, &M::Note) -> Option<StepEvent>,
}

impl<M: Machine> Log<M> {
    fn payload(&self, id: MsgId) -> Option<&M::Msg> {
        let index = self.payloads.binary_search_by_key(&id, |(id, _)| *id).ok()?;
        Some(&self.payloads[index].1)
    }
}

impl<M: Machine> Observer<M> for Log<M> {
    fn on_event(&mut self, _at: Time, event: &SimEvent<'_, M>) {
        self.has_effect &= !matches!(event, SimEvent::Ineffective(_));
        let event = match *event {
            SimEvent::Sent(flight) => {
                self.payloads.push((flight.id, flight.msg.clone()));
                Some(StepEvent::Sent(Message {
                    id: flight.id,
                    from: flight.from,
                    to: flight.to,
                    // `take_events` sets the class, which can depend on the layout.
                    class: None,
                    sent: flight.sent,
                    due: flight.due,
                    is_doomed: flight.loss.is_some(),
                }))
            }
            SimEvent::Arrived(flight) => Some(StepEvent::Arrived(flight.id)),
            SimEvent::Lost(flight, _) => Some(StepEvent::Lost(flight.id)),
            SimEvent::Held(flight) => Some(StepEvent::Held(flight.id)),
            SimEvent::Noted(node, note) => (self.event)(node, note),
            _ => None,
        };
        self.events.extend(event);
    }
}
