//! Runs a transport and a competing TCP connection between the same two hosts, so that their
//! packets share one link and its queue.

use super::Note;
use super::tcp::{self, Tcp};
use machine::{Effects, Event, Machine, NodeId};

/// A transport and its competitor, if any. Only the main transport reports deliveries.
#[derive(Clone, Debug)]
pub struct SharedLink<M>(pub M, pub Option<Tcp>);

/// A message or a timer of one of the two connections.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Flow<M, C> {
    /// It belongs to the main transport.
    Main(M),
    /// It belongs to the competing connection.
    Competing(C),
}

/// One host's endpoints of both connections.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Endpoints<S>(S, Option<tcp::State>);

impl<M: Machine<Disk = (), Note = Note>> Machine for SharedLink<M> {
    type State = Endpoints<M::State>;
    type Disk = ();
    type Msg = Flow<M::Msg, tcp::Msg>;
    type Timer = Flow<M::Timer, tcp::Timer>;
    type Note = Note;

    fn boot(&self, me: NodeId, (): (), out: &mut Effects<Self>) -> Self::State {
        let (mut main, mut competing) = (Effects::default(), Effects::default());
        let state = self.0.boot(me, (), &mut main);
        let competitor = self.1.as_ref().map(|tcp| tcp.boot(me, (), &mut competing));
        main.forward(out, Flow::Main, Flow::Main, Some);
        competing.forward(out, Flow::Competing, Flow::Competing, |_| None);
        Endpoints(state, competitor)
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut Self::State,
        event: Event<Self>,
        out: &mut Effects<Self>,
    ) {
        let event = match event {
            Event::Message { from, msg: Flow::Main(msg) } => {
                Flow::Main(Event::Message { from, msg })
            }
            Event::Message { from, msg: Flow::Competing(msg) } => {
                Flow::Competing(Event::Message { from, msg })
            }
            Event::Timeout(Flow::Main(timer)) => Flow::Main(Event::Timeout(timer)),
            Event::Timeout(Flow::Competing(timer)) => Flow::Competing(Event::Timeout(timer)),
            Event::Command(_) | Event::Chosen(_) => return,
        };
        match (event, self.1.as_ref().zip(state.1.as_mut())) {
            (Flow::Main(event), _) => {
                let mut effects = Effects::default();
                self.0.step(me, &mut state.0, event, &mut effects);
                effects.forward(out, Flow::Main, Flow::Main, Some);
            }
            (Flow::Competing(event), Some((tcp, state))) => {
                let mut effects = Effects::default();
                tcp.step(me, state, event, &mut effects);
                effects.forward(out, Flow::Competing, Flow::Competing, |_| None);
            }
            (Flow::Competing(_), None) => {}
        }
    }

    fn crash(&self, _state: Self::State) {}
}
