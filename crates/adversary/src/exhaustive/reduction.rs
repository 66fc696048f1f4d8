//! Two reductions that spare the model checker equivalent orders. Both are sound: they hide no
//! violation of the goals that are searched.
//!
//! - A *dead* message is one that its receiver ignores now and in every later state, such as a late
//!   reply. Its time of arrival does not matter, so it arrives at once.
//! - A configuration is *subsumed* by one that differs only by further messages in flight. The
//!   adversary can hold those back forever, so only the larger one is searched for safety.

use crate::protocol::{Protocol, ValueId};
use crate::step::Origin;
use crate::world::{Event, World};
use explore::Interner;

/// A node's state, and the id of its latest request. The id tells equal states apart that come
/// before and after a request.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct LocalState(u64);

impl LocalState {
    fn of(world: &World, node: u8) -> Self {
        let latest = world.requests.iter().rfind(|request| request.node == node);
        let id = latest.map_or(0, |request| request.id);
        let state = world.states[usize::from(node)];
        Self(u64::from(node) << 40 | u64::from(id) << 32 | u64::from(state))
    }

    fn node(self) -> u8 {
        (self.0 >> 40) as u8
    }

    fn state(self) -> ValueId {
        self.0 as ValueId
    }
}

/// Finds dead messages.
///
/// The search assumes that a message is dead if its receiver ignores it now, and records how the
/// nodes' states follow each other. Afterwards, [`DeadMessages::verify_next`] offers each such
/// message to all those later states. If one reacts, the search must be repeated without that
/// assumption.
#[derive(Default)]
pub struct DeadMessages {
    states: Interner<LocalState>,
    /// The states that have followed each state, by their numbers.
    successors: Vec<Vec<u32>>,
    /// The messages that are assumed to be dead, each with the states that have ignored it.
    assumptions: Vec<(Event, Vec<u32>)>,
    /// The number of each assumed message, and the pairs of such a number and a state.
    assumed: (Interner<[u32; 3]>, Interner<u64>),
    /// The messages whose assumption has failed.
    live: Vec<Event>,
    has_failed: bool,
}

fn is_ignored(protocol: &mut Protocol, state: ValueId, event: Event) -> bool {
    protocol.count_step(0);
    let transition = protocol.step(event.to, state, event.input());
    transition.is_ok_and(|transition| transition.state == state && transition.effects.is_empty())
}

impl DeadMessages {
    fn number(&mut self, state: LocalState) -> u32 {
        let (number, is_new) = self.states.number(state);
        if is_new {
            self.successors.push(Vec::new());
        }
        number
    }

    /// Records the step in which a node has run a handler, and returns the messages that are dead
    /// after it.
    pub fn after(
        &mut self,
        protocol: &mut Protocol,
        node: u8,
        [before, after]: [&World; 2],
    ) -> Vec<Origin> {
        let [old, new] = [before, after].map(|world| LocalState::of(world, node));
        if old != new {
            let [old, new] = [old, new].map(|state| self.number(state));
            let successors = &mut self.successors[old as usize];
            if !successors.contains(&new) {
                successors.push(new);
            }
        }
        let mut dead = Vec::new();
        for pending in after.pending.iter().filter(|it| !it.event.is_timer() && after.is_ready(it))
        {
            let event = pending.event;
            let is_affected =
                pending.origin.step == after.next.step || (event.to == node && old != new);
            if is_affected
                && is_ignored(protocol, after.states[usize::from(event.to)], event)
                && self.live.binary_search(&event).is_err()
            {
                self.assume(event, LocalState::of(after, event.to));
                dead.push(pending.origin);
            }
        }
        dead
    }

    fn assume(&mut self, event: Event, state: LocalState) {
        let state = self.number(state);
        let key = [event.to.into(), event.from.map_or(0, u32::from), event.content];
        let (index, is_new) = self.assumed.0.number(key);
        if is_new {
            self.assumptions.push((event, Vec::new()));
        }
        if self.assumed.1.number(u64::from(index) << 32 | u64::from(state)).1 {
            self.assumptions[index as usize].1.push(state);
        }
    }

    /// Tests one assumption of a finished search. Returns false if none is left.
    pub fn verify_next(&mut self, protocol: &mut Protocol) -> bool {
        let Some((event, mut unvisited)) = self.assumptions.pop() else { return false };
        let mut is_visited = vec![false; self.successors.len()];
        while let Some(number) = unvisited.pop() {
            if std::mem::replace(&mut is_visited[number as usize], true) {
                continue;
            }
            if !is_ignored(protocol, self.states.value(number).state(), event) {
                self.live.insert(self.live.partition_point(|other| *other < event), event);
                self.has_failed = true;
                break;
            }
            unvisited.extend(&self.successors[number as usize]);
        }
        true
    }

    /// Returns the knowledge for a repeated search, if an assumption has failed.
    pub fn for_repetition(&self) -> Option<Self> {
        self.has_failed.then(|| Self { live: self.live.clone(), ..Self::default() })
    }

    /// Returns the states in which a node has been seen.
    pub fn states_of(&self, node: u8) -> impl Iterator<Item = ValueId> {
        let states = (0..self.successors.len() as u32).map(|number| *self.states.value(number));
        states.filter(move |state| state.node() == node).map(LocalState::state)
    }
}

/// The configurations of a search for safety, grouped by everything but their pending events.
#[derive(Default)]
pub struct Subsumption {
    groups: Interner<Vec<u32>>,
    /// The sorted pending events of each group's configurations.
    members: Vec<Vec<Vec<[u32; 3]>>>,
}

impl Subsumption {
    /// Adds a configuration, unless an earlier one subsumes it. Returns true if it was added.
    pub fn insert(&mut self, protocol: &mut Protocol, nodes: &[u32], pending: &[[u32; 3]]) -> bool {
        let (group, is_new) = self.groups.number(nodes.to_vec());
        if is_new {
            self.members.push(Vec::new());
        }
        let members = &mut self.members[group as usize];
        protocol.count_step(members.len());
        let includes = |larger: &Vec<[u32; 3]>| {
            let mut larger = larger.iter();
            pending.iter().all(|event| larger.find(|other| *other >= event) == Some(event))
        };
        let is_subsumed = members.iter().rev().any(includes);
        if !is_subsumed {
            members.push(pending.to_vec());
        }
        !is_subsumed
    }
}
