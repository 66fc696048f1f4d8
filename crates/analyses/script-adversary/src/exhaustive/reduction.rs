//! Two reductions that spare the model checker equivalent orders. Both are sound: they hide no
//! violation of the goals that are searched.
//!
//! - A *dead* message has no effect, now or later: its receiver ignores it, or only sends replies
//!   that its sender ignores. A late reply is an example, and so is a late query. The time of its
//!   arrival does not matter, so it arrives at once.
//! - A configuration is *subsumed* by one that differs only by further messages in flight. The
//!   adversary can hold those back forever, so only the larger one is searched for safety.

use crate::protocol::{Protocol, ValueId};
use crate::script::Effect;
use crate::step::Origin;
use crate::world::{Event, World};
use model_checker::Interner;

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

/// A message that is assumed to be dead.
struct Assumption {
    event: Event,
    /// The states of its receiver in which it has been dead.
    receivers: Vec<u32>,
    /// The states of its sender in which the replies to it have been ignored.
    senders: Vec<u32>,
}

/// Finds dead messages.
///
/// The search assumes that a message is dead if it has no effect now, and records how the nodes'
/// states follow each other. Afterwards, [`DeadMessages::verify_next`] offers each such message to
/// all those later states. If it has an effect in one, the search must be repeated without that
/// assumption.
#[derive(Default)]
pub struct DeadMessages {
    states: Interner<LocalState>,
    /// The states that have followed each state, by their numbers.
    successors: Vec<Vec<u32>>,
    /// The assumptions, in the order of their messages.
    assumptions: Vec<Assumption>,
    /// The messages whose assumption has failed, in order.
    live: Vec<Event>,
    has_failed: bool,
}

/// Returns the replies to a message, unless its receiver changes its state or does anything else.
fn replies(protocol: &mut Protocol, state: ValueId, event: Event) -> Option<Vec<Event>> {
    protocol.count_lookup();
    let transition = protocol.step(event.to, state, event.input()).ok()?;
    let reply = |(effect, _): &(Effect<ValueId>, u32)| match *effect {
        Effect::Send { to, message } if Some(to) == event.from => {
            Some(Event { to, from: Some(event.to), content: message })
        }
        _ => None,
    };
    (transition.state == state).then(|| transition.effects.iter().map(reply).collect())?
}

fn is_ignored(protocol: &mut Protocol, state: ValueId, event: Event) -> bool {
    replies(protocol, state, event).is_some_and(|replies| replies.is_empty())
}

fn insert_sorted<T: Ord>(items: &mut Vec<T>, item: T) {
    if let Err(index) = items.binary_search(&item) {
        items.insert(index, item);
    }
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
            insert_sorted(&mut self.successors[old as usize], new);
        }
        let mut dead = Vec::new();
        for pending in after.pending.iter().filter(|pending| after.is_ready(pending)) {
            let event @ Event { to, from: Some(from), .. } = pending.event else { continue };
            let is_new = pending.origin.step == after.next.step;
            if !(is_new || (old != new && (to == node || from == node))) {
                continue;
            }
            let [receiver, sender] = [to, from].map(|node| LocalState::of(after, node));
            let Some(replies) = replies(protocol, receiver.state(), event) else { continue };
            if replies.iter().all(|reply| is_ignored(protocol, sender.state(), *reply))
                && self.live.binary_search(&event).is_err()
            {
                self.assume(event, [receiver, sender]);
                dead.push(pending.origin);
            }
        }
        dead
    }

    fn assume(&mut self, event: Event, states: [LocalState; 2]) {
        let [receiver, sender] = states.map(|state| self.number(state));
        let index = self.assumptions.binary_search_by_key(&event, |assumption| assumption.event);
        let index = index.unwrap_or_else(|index| {
            let (receivers, senders) = (Vec::new(), Vec::new());
            self.assumptions.insert(index, Assumption { event, receivers, senders });
            index
        });
        insert_sorted(&mut self.assumptions[index].receivers, receiver);
        insert_sorted(&mut self.assumptions[index].senders, sender);
    }

    /// Returns the given states, and all that have followed them.
    fn later_states(&self, mut unvisited: Vec<u32>) -> Vec<ValueId> {
        let (mut is_visited, mut states) = (vec![false; self.successors.len()], Vec::new());
        while let Some(number) = unvisited.pop() {
            if !std::mem::replace(&mut is_visited[number as usize], true) {
                states.push(self.states.value(number).state());
                unvisited.extend(&self.successors[number as usize]);
            }
        }
        states
    }

    /// Tests one assumption of a finished search. Returns false if none is left.
    pub fn verify_next(&mut self, protocol: &mut Protocol) -> bool {
        let Some(Assumption { event, receivers, senders }) = self.assumptions.pop() else {
            return false;
        };
        let mut all_replies = Vec::new();
        let only_replies = self.later_states(receivers).into_iter().all(|state| {
            let replies = replies(protocol, state, event);
            replies.iter().flatten().for_each(|reply| insert_sorted(&mut all_replies, *reply));
            replies.is_some()
        });
        let senders = self.later_states(senders);
        let is_dead = only_replies
            && all_replies
                .iter()
                .all(|reply| senders.iter().all(|it| is_ignored(protocol, *it, *reply)));
        if !is_dead {
            insert_sorted(&mut self.live, event);
            self.has_failed = true;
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
        protocol.count_step(members.len() / 2);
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
