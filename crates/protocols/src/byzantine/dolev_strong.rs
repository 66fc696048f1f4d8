//! Dolev and Strong's authenticated broadcast: in round r, a value is accepted only with r
//! signatures.
//!
//! Follows D. Dolev and H. R. Strong, "Authenticated Algorithms for Byzantine Agreement" (SIAM J.
//! Comput. 12(4), 1983). The protocol tolerates any number f < n of Byzantine nodes in f + 1
//! synchronous rounds. Process A is the sender. A value that a correct process accepts in the last
//! round has f + 1 signatures. One of the signers is correct, and has sent the value to all
//! processes no later than that round. With one round fewer, the f Byzantine nodes can supply all
//! the signatures and reveal the value to only some processes.
//!
//! Signatures are modelled by restricting the messages that can be built: a process can extend a
//! [`Chain`] only with its own id. A Byzantine node may withhold messages or sign both values, but
//! it holds only those signatures of others that it has received. Sharing keys would not help the
//! Byzantine nodes, because they can pass signed chains to each other instead.

use crate::consensus::Bit;
use crate::consensus::flood_set::Values;
use crate::consensus::rounds::{Inbox, Route, SynchronousProtocol};
use machine::NodeId;
use std::fmt::{Display, Formatter, Result};

/// The sender.
pub const SENDER: NodeId = NodeId(0);

/// The configuration, the same at every process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DolevStrong {
    /// The sender's value.
    pub value: [Bit; 1],
    /// The number of processes, including the sender.
    pub processes: usize,
    /// The number of rounds, at least 1. Tolerating f Byzantine nodes takes f + 1.
    pub rounds: u32,
}

/// A value with a chain of nested signatures.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Chain {
    value: Bit,
    signers: Vec<NodeId>,
}

impl Chain {
    /// Nobody has signed it yet.
    fn bare(value: Bit) -> Self {
        Self { value, signers: Vec::new() }
    }

    /// With the signature of `me`, whose step this must be; none if it has signed already.
    fn signed(&self, me: NodeId) -> Option<Self> {
        let signers = self.signers.iter().copied().chain([me]).collect();
        (!self.signers.contains(&me)).then_some(Self { value: self.value, signers })
    }

    /// Whether it counts when it comes from `from` in `round`.
    fn counts(&self, from: NodeId, round: u32) -> bool {
        let (first, last) = (self.signers.first(), self.signers.last());
        first == Some(&SENDER) && last == Some(&from) && self.signers.len() == round as usize
    }

    /// Returns the value.
    #[must_use]
    pub fn value(&self) -> Bit {
        self.value
    }

    /// Returns the signers in order, starting with the sender.
    #[must_use]
    pub fn signers(&self) -> &[NodeId] {
        &self.signers
    }
}

/// `1:AC`: the value 1, signed by A and then by C.
impl Display for Chain {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        write!(f, "{}:", self.value)?;
        self.signers.iter().try_for_each(|node| write!(f, "{node}"))
    }
}

/// A message: at most one chain for each value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Chains(Vec<Chain>);

impl Chains {
    /// Returns the chains.
    #[must_use]
    pub fn as_slice(&self) -> &[Chain] {
        &self.0
    }
}

impl Display for Chains {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        for (at, chain) in self.0.iter().enumerate() {
            write!(f, "{}{chain}", if at == 0 { "" } else { " " })?;
        }
        Ok(())
    }
}

/// The state of one process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    accepted: Values,
    /// The chains to send in the next round: those just accepted, with this process's signature.
    fresh: Vec<Chain>,
    /// All valid chains of the last round. Only a Byzantine node uses those whose value it has
    /// already accepted.
    heard: Vec<Chain>,
}

impl State {
    /// Returns the values that the process has accepted.
    #[must_use]
    pub fn accepted(&self) -> Values {
        self.accepted
    }
}

/// The values it has accepted.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.accepted.fmt(f)
    }
}

impl DolevStrong {
    /// What `way.from` can sign for `value` and send, each chain by itself.
    fn signable(&self, state: &State, way: Route, value: Bit) -> Vec<Chain> {
        let bare = (way.from == SENDER && way.round == 1).then(|| Chain::bare(value));
        let heard = state.heard.iter().filter(|chain| chain.value == value).cloned();
        let open = heard.chain(bare).filter(|chain| !chain.signers.contains(&way.to));
        open.filter_map(|chain| chain.signed(way.from)).collect()
    }
}

impl SynchronousProtocol for DolevStrong {
    type State = State;
    type Msg = Chains;

    fn processes(&self) -> usize {
        self.processes
    }

    fn rounds(&self) -> u32 {
        self.rounds
    }

    fn inputs(&self) -> &[Bit] {
        &self.value
    }

    fn sender(&self) -> Option<NodeId> {
        Some(SENDER)
    }

    /// Returns true, because a Byzantine node can use another one's signature.
    fn byzantine_nodes_collude(&self) -> bool {
        true
    }

    fn start(&self, me: NodeId) -> State {
        let mut state = State::default();
        if me == SENDER {
            state.accepted.insert(self.value[0]);
            state.fresh.extend(Chain::bare(self.value[0]).signed(me));
        }
        state
    }

    fn send(&self, state: &State, way: Route) -> Option<Chains> {
        let open = state.fresh.iter().filter(|chain| !chain.signers.contains(&way.to));
        let open: Vec<Chain> = open.cloned().collect();
        (!open.is_empty()).then_some(Chains(open))
    }

    fn receive(&self, me: NodeId, state: &mut State, round: u32, inbox: Inbox<'_, Self>) {
        state.fresh.clear();
        state.heard.clear();
        for (from, Chains(chains)) in inbox.iter() {
            state.heard.extend(chains.iter().filter(|chain| chain.counts(from, round)).cloned());
        }
        for chain in &state.heard {
            if state.accepted.insert(chain.value) {
                state.fresh.extend(chain.signed(me));
            }
        }
        debug_assert!(state.fresh.len() <= 2, "a value is passed on once");
    }

    /// The only value accepted, or the default 0.
    fn decide(&self, _: NodeId, state: &State) -> Bit {
        state.accepted.only()
    }

    /// Counts the combinations of sending, for each value, either nothing or one signable chain.
    fn byzantine_choices(&self, state: &State, way: Route) -> u32 {
        let ways = |value| self.signable(state, way, value).len() as u32 + 1;
        ways(0) * ways(1)
    }

    fn byzantine_message(&self, state: &State, way: Route, pick: u32) -> Option<Chains> {
        let (zeros, ones) = (self.signable(state, way, 0), self.signable(state, way, 1));
        let (zero, one) = (pick % (zeros.len() as u32 + 1), pick / (zeros.len() as u32 + 1));
        // Way 0 is to send nothing.
        let nth =
            |chains: Vec<Chain>, pick: u32| chains.into_iter().nth((pick as usize).wrapping_sub(1));
        let chains: Vec<Chain> = nth(zeros, zero).into_iter().chain(nth(ones, one)).collect();
        (!chains.is_empty()).then_some(Chains(chains))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chain_counts_in_its_round_from_its_last_signer() {
        let [a, b, c] = [0, 1, 2].map(NodeId);
        let one = Chain::bare(1).signed(a).expect("the first signature");
        let two = one.signed(b).expect("the second");
        assert!(one.counts(a, 1) && two.counts(b, 2));
        assert!(!one.counts(a, 2), "too late for so few signatures");
        assert!(!two.counts(c, 2), "passed on without a signature");
        let without_a = Chain::bare(1).signed(b).expect("a signature");
        assert!(!without_a.counts(b, 1), "not the sender's");
        assert_eq!(two.signed(a), None, "nobody counts twice");
        assert_eq!(two.to_string(), "1:AB");
    }
}
