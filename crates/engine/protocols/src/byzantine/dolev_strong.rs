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
    /// The sender's value, as an array so that it can serve as the list of inputs.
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
    /// Creates a chain without signatures.
    pub(super) fn unsigned(value: Bit) -> Self {
        Self { value, signers: Vec::new() }
    }

    /// Returns the chain extended by the signature of `me`, or `None` if `me` has already signed.
    /// Only the process `me` may call this.
    pub(super) fn signed_by(&self, me: NodeId) -> Option<Self> {
        let signers = self.signers.iter().copied().chain([me]).collect();
        (!self.signers.contains(&me)).then_some(Self { value: self.value, signers })
    }

    /// Returns true if the chain is valid when it arrives from `from` in `round`.
    fn is_valid(&self, from: NodeId, round: u32) -> bool {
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
pub struct Chains(pub(super) Vec<Chain>);

impl Chains {
    /// Returns the chains.
    #[must_use]
    pub fn as_slice(&self) -> &[Chain] {
        &self.0
    }
}

impl Display for Chains {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        for (index, chain) in self.0.iter().enumerate() {
            write!(f, "{}{chain}", if index == 0 { "" } else { " " })?;
        }
        Ok(())
    }
}

/// The state of one process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    accepted: Values,
    /// The chains to send in the next round: those just accepted, with this process's signature.
    to_relay: Vec<Chain>,
    /// All valid chains of the last round. Only a Byzantine node uses those whose value it has
    /// already accepted.
    received: Vec<Chain>,
}

impl State {
    /// Returns the values that the process has accepted.
    #[must_use]
    pub fn accepted(&self) -> Values {
        self.accepted
    }
}

/// Shows the accepted values.
impl Display for State {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        self.accepted.fmt(f)
    }
}

impl DolevStrong {
    /// Returns every chain for `value` that `route.from` can sign and send to `route.to`.
    pub(super) fn signable(&self, state: &State, route: Route, value: Bit) -> Vec<Chain> {
        let unsigned = (route.from == SENDER && route.round == 1).then(|| Chain::unsigned(value));
        let received = state.received.iter().filter(|chain| chain.value == value).cloned();
        let sendable = received.chain(unsigned).filter(|chain| !chain.signers.contains(&route.to));
        sendable.filter_map(|chain| chain.signed_by(route.from)).collect()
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
            state.to_relay.extend(Chain::unsigned(self.value[0]).signed_by(me));
        }
        state
    }

    fn send(&self, state: &State, route: Route) -> Option<Chains> {
        let sendable = state.to_relay.iter().filter(|chain| !chain.signers.contains(&route.to));
        let sendable: Vec<Chain> = sendable.cloned().collect();
        (!sendable.is_empty()).then_some(Chains(sendable))
    }

    fn receive(&self, me: NodeId, state: &mut State, round: u32, inbox: Inbox<'_, Self>) {
        state.to_relay.clear();
        state.received.clear();
        for (from, Chains(chains)) in inbox.iter() {
            state
                .received
                .extend(chains.iter().filter(|chain| chain.is_valid(from, round)).cloned());
        }
        for chain in &state.received {
            if state.accepted.insert(chain.value) {
                state.to_relay.extend(chain.signed_by(me));
            }
        }
        debug_assert!(state.to_relay.len() <= 2, "each value is relayed once");
    }

    /// Returns the only accepted value, or the default 0.
    fn decide(&self, _: NodeId, state: &State) -> Bit {
        state.accepted.only()
    }

    /// Counts the combinations of sending, for each value, either nothing or one signable chain.
    fn byzantine_choices(&self, state: &State, route: Route) -> u32 {
        let choices = |value| self.signable(state, route, value).len() as u32 + 1;
        choices(0) * choices(1)
    }

    fn byzantine_message(&self, state: &State, route: Route, pick: u32) -> Option<Chains> {
        let (zeros, ones) = (self.signable(state, route, 0), self.signable(state, route, 1));
        // `pick` has one digit for each value. Digit 0 sends nothing, and digit i the i-th chain.
        let base = zeros.len() as u32 + 1;
        let select =
            |chains: Vec<Chain>, digit: u32| chains.into_iter().nth(digit.checked_sub(1)? as usize);
        let chains: Vec<Chain> =
            select(zeros, pick % base).into_iter().chain(select(ones, pick / base)).collect();
        (!chains.is_empty()).then_some(Chains(chains))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chain_is_valid_only_in_its_round_and_from_its_last_signer() {
        let [a, b, c] = [0, 1, 2].map(NodeId);
        let one = Chain::unsigned(1).signed_by(a).expect("the first signature");
        let two = one.signed_by(b).expect("the second");
        assert!(one.is_valid(a, 1) && two.is_valid(b, 2));
        assert!(!one.is_valid(a, 2), "too late for so few signatures");
        assert!(!two.is_valid(c, 2), "relayed without a signature");
        let without_a = Chain::unsigned(1).signed_by(b).expect("a signature");
        assert!(!without_a.is_valid(b, 1), "the sender has not signed");
        assert_eq!(two.signed_by(a), None, "a process signs only once");
        assert_eq!(two.to_string(), "1:AB");
    }
}
