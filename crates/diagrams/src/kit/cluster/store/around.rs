//! `ObservableStore` for the wrapper that adds operating modes to another store.

use super::{Broken, Face, Kept, Kind, Rule, Servers, Watched, What, Write};
use check::analysis::evidence::Event;
use machine::{NodeId, Time};
use protocols::store::client::OpId;
use protocols::store::modes::{self, Modes};

impl<S: Watched> Watched for Modes<S> {
    type Ghost = S::Ghost;
    type Goal = S::Goal;

    fn rules(&self) -> &'static [Rule] {
        self.store.rules()
    }

    fn ghost(&self) -> S::Ghost {
        self.store.ghost()
    }

    fn observe(
        &self,
        ghost: &mut S::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<Broken> {
        self.store.observe(ghost, &|at| servers(at).map(modes::State::store), node)
    }

    fn goal(&self, servers: &Servers<'_, Self>) -> S::Goal {
        self.store.goal(&|at| servers(at).map(modes::State::store))
    }

    fn reached(&self, goal: &S::Goal, servers: &Servers<'_, Self>) -> bool {
        self.store.reached(goal, &|at| servers(at).map(modes::State::store))
    }

    fn holds(ghost: &S::Ghost, kept: Kept<'_, Self>, write: Write) -> bool {
        match kept {
            Kept::Up(state) => S::holds(ghost, Kept::Up(state.store()), write),
            Kept::Down(disk) => S::holds(ghost, Kept::Down(disk.store()), write),
        }
    }

    fn has_leaders(&self) -> bool {
        self.store.has_leaders()
    }

    fn leader(&self, servers: &Servers<'_, Self>) -> Option<NodeId> {
        self.store.leader(&|at| servers(at).map(modes::State::store))
    }

    fn discards(&self) -> bool {
        self.store.discards()
    }

    fn alarm(&self) -> Option<(Self::Timer, Time)> {
        self.store.alarm().map(|(timer, most)| (modes::Timer::Store(timer), most))
    }

    fn log(state: &Self::State) -> Option<(u32, u32)> {
        S::log(state.store())
    }

    fn face(state: &Self::State) -> Face {
        S::face(state.store())
    }

    fn evidence(node: NodeId, note: &Self::Note) -> Option<Event> {
        match note {
            modes::Note::Store(note) => S::evidence(node, note),
            _ => None,
        }
    }

    fn detail(state: &Self::State) -> String {
        let (mode, heard) = (state.mode().name(), state.heard());
        let mode = format!("Its mode is {mode}: it hears {heard}.");
        [mode, S::detail(state.store())].join(" ")
    }

    fn tell(note: &Self::Note) -> Option<What> {
        match note {
            modes::Note::Store(note) => S::tell(note),
            modes::Note::Entered(mode, heard) => Some(What::Entered(*mode, *heard)),
            modes::Note::Gated(fate) => Some(What::Tended(fate.words().to_owned())),
            modes::Note::Called(at, mode) => Some(What::Called(*at, *mode)),
        }
    }

    fn kind(peer: &Self::Peer) -> Kind {
        match peer {
            modes::Peer::Here => Kind::Heartbeat,
            modes::Peer::Store(peer) => S::kind(peer),
        }
    }

    fn operation(peer: &Self::Peer) -> Option<OpId> {
        match peer {
            modes::Peer::Here => None,
            modes::Peer::Store(peer) => S::operation(peer),
        }
    }

    fn describe(peer: &Self::Peer) -> String {
        match peer {
            modes::Peer::Here => "I am here".to_owned(),
            modes::Peer::Store(peer) => S::describe(peer),
        }
    }
}
