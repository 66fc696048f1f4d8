//! The oral messages algorithm OM(m): a commander's order is relayed by every receiver, m levels
//! deep.
//!
//! Follows Lamport, Shostak and Pease, "The Byzantine Generals Problem" (TOPLAS 4(3), 1982),
//! section 3. Process A is the commander, and the others are lieutenants. OM(m) calls OM(m - 1) for
//! the value that each lieutenant received. Here all calls of one depth share a round, and each
//! call is a path in a tree. This is the exponential information gathering of N. Lynch,
//! "Distributed Algorithms" (1996), section 6.3.
//!
//! OM(f) tolerates f Byzantine nodes among more than 3f processes, in f + 1 rounds (Theorem 1). No
//! algorithm works with fewer processes, or in fewer rounds (Fischer and Lynch 1982). Extra rounds
//! do not help: OM(m) guarantees that a loyal commander is obeyed only among more than 2f + m
//! processes (Lemma 1). With four generals and one traitor, OM(1) succeeds and OM(2) fails.
//!
//! A missing message counts as 0 ("retreat"), so silence is equivalent to sending 0.

use crate::consensus::Bit;
use crate::consensus::rounds::{Inbox, Route, SynchronousProtocol};
use machine::{NodeId, NodeSet};
use std::collections::BTreeMap;
use std::fmt::{Display, Formatter, Result};

/// The commander.
pub const COMMANDER: NodeId = NodeId(0);

/// The default order, which replaces a missing message.
const RETREAT: Bit = 0;

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OralMessages {
    /// The commander's order, as an array so that it can serve as the list of inputs.
    pub order: [Bit; 1],
    /// The number of processes, including the commander.
    pub processes: usize,
    /// The number of rounds, at least 1. OM(m) takes m + 1.
    pub rounds: u32,
}

/// The processes that relayed an order, from the commander to the most recent sender.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Path(Vec<NodeId>);

impl Path {
    /// Returns the path after `node` has relayed the order.
    fn via(&self, node: NodeId) -> Self {
        Self(self.0.iter().copied().chain([node]).collect())
    }

    fn contains(&self, node: NodeId) -> bool {
        self.0.contains(&node)
    }
}

/// `AB`: the order that B reports having received from A.
impl Display for Path {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.0.iter().try_for_each(|node| write!(f, "{node}"))
    }
}

/// The values that the sender has received, each with its path. The commander's own path is empty.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Claims(Vec<(Path, Bit)>);

impl Claims {
    /// Returns the claimed values.
    pub fn values(&self) -> impl Iterator<Item = Bit> {
        self.0.iter().map(|(_, value)| *value)
    }
}

/// `1` from the commander, `A:1` and `AB:1 AC:0` from lieutenants.
impl Display for Claims {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        for (index, (path, value)) in self.0.iter().enumerate() {
            let gap = if index == 0 { "" } else { " " };
            let colon = if path.0.is_empty() { "" } else { ":" };
            write!(f, "{gap}{path}{colon}{value}")?;
        }
        Ok(())
    }
}

/// The information-gathering tree of a process: the value received along each path.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tree(BTreeMap<Path, Bit>);

/// `A:1 AB:1 AC:0`.
impl Display for Tree {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        Claims(self.0.iter().map(|(path, value)| (path.clone(), *value)).collect()).fmt(f)
    }
}

impl OralMessages {
    /// Returns the number of 1s among the orders that lieutenant `me` compares for its decision, and
    /// the number of those orders.
    #[must_use]
    pub fn final_tally(&self, me: NodeId, tree: &Tree) -> (u32, u32) {
        self.tally(me, tree, &Path::default().via(COMMANDER))
    }

    /// Returns the value that lieutenant `me` uses for the order relayed along `path`. In OM(0),
    /// that is the value received. In OM(m), it is the majority of that value and of the results of
    /// OM(m - 1) for every other lieutenant.
    fn resolve(&self, me: NodeId, tree: &Tree, path: &Path) -> Bit {
        let (ones, total) = self.tally(me, tree, path);
        Bit::from(2 * ones > total)
    }

    fn tally(&self, me: NodeId, tree: &Tree, path: &Path) -> (u32, u32) {
        let received = tree.0.get(path).copied().unwrap_or(RETREAT);
        if path.0.len() == self.rounds as usize {
            return (received.into(), 1);
        }
        let others = NodeSet::first(self.processes).iter();
        let others = others.filter(|&node| node != me && !path.contains(node));
        let (mut ones, mut total) = (u32::from(received), 1);
        for node in others {
            ones += u32::from(self.resolve(me, tree, &path.via(node)));
            total += 1;
        }
        (ones, total)
    }
}

impl SynchronousProtocol for OralMessages {
    type State = Tree;
    type Msg = Claims;

    fn processes(&self) -> usize {
        self.processes
    }

    fn rounds(&self) -> u32 {
        self.rounds
    }

    fn inputs(&self) -> &[Bit] {
        &self.order
    }

    fn sender(&self) -> Option<NodeId> {
        Some(COMMANDER)
    }

    /// Stores the commander's order at the root of its tree. A lieutenant's tree starts empty.
    fn start(&self, me: NodeId) -> Tree {
        let mut tree = BTreeMap::new();
        if me == COMMANDER {
            tree.insert(Path::default(), self.order[0]);
        }
        Tree(tree)
    }

    /// Relays the values of the previous round, except those that passed through the receiver.
    fn send(&self, state: &Tree, route: Route) -> Option<Claims> {
        let claims = state.0.iter().filter(|(path, _)| {
            path.0.len() + 1 == route.round as usize && !path.contains(route.to)
        });
        let claims: Vec<_> = claims.map(|(path, value)| (path.clone(), *value)).collect();
        (!claims.is_empty()).then_some(Claims(claims))
    }

    /// Adds one level to the tree, with a value for every claim that should have arrived.
    fn receive(&self, me: NodeId, state: &mut Tree, round: u32, inbox: Inbox<'_, Self>) {
        if me == COMMANDER {
            return;
        }
        let mut received = Vec::new();
        let mut record = |path: &Path, from| {
            let claims = inbox.from(from).map_or(&[][..], |claims| &claims.0);
            let claim = claims.iter().find(|(claimed, _)| claimed == path);
            received.push((path.via(from), claim.map_or(RETREAT, |(_, value)| *value)));
        };
        if round == 1 {
            record(&Path::default(), COMMANDER);
        }
        for path in state.0.keys().filter(|path| path.0.len() + 1 == round as usize) {
            let others = NodeSet::first(self.processes).iter();
            others
                .filter(|&from| from != me && !path.contains(from))
                .for_each(|from| record(path, from));
        }
        state.0.extend(received);
        debug_assert!(
            state.0.keys().all(|path| path.0.len() <= round as usize),
            "a path grows by one process per round"
        );
    }

    fn decide(&self, me: NodeId, state: &Tree) -> Bit {
        if me == COMMANDER {
            self.order[0]
        } else {
            self.resolve(me, state, &Path::default().via(COMMANDER))
        }
    }

    /// Counts the assignments of values to the claims. Claims after the 24th of a message repeat
    /// the values of the first ones.
    fn byzantine_choices(&self, state: &Tree, route: Route) -> u32 {
        self.send(state, route).map_or(1, |claims| 1 << claims.0.len().min(INDEPENDENT_CLAIMS_MAX))
    }

    fn byzantine_message(&self, state: &Tree, route: Route, pick: u32) -> Option<Claims> {
        let mut claims = self.send(state, route)?;
        // Each bit of `pick` is the value of one claim.
        for (index, (_, value)) in claims.0.iter_mut().enumerate() {
            *value = (pick >> (index % INDEPENDENT_CLAIMS_MAX) & 1) as Bit;
        }
        Some(claims)
    }
}

/// The maximum number of claims in one message that a Byzantine node chooses independently.
const INDEPENDENT_CLAIMS_MAX: usize = 24;
