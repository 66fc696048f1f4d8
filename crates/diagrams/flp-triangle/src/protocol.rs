//! Combines the witness protocols into one state machine, and describes their messages and states
//! as text.

use super::competition;
use super::voting::Voting;
use diagram_kit::agreement::ObservableConsensus;
use diagram_kit::agreement::notation::bit;
use diagram_kit::parts::text::series;
use diagram_kit::voters;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::consensus::Note;
use protocols::consensus::ben_or::{self, Payload, Phase};
use protocols::consensus::flood_set::{FloodSet, Values};
use protocols::consensus::naive::{Input, NaiveConsensus};
use protocols::consensus::paxos::{Message, Paxos};
use protocols::consensus::rounds::Rounds;
use protocols::consensus::voters::Voters;
use protocols::one_of;
use sim::World;
use std::hash::{Hash, Hasher};

// Also declares the enums `State`, `Disk`, `Msg` and `Timer`, with the same variants.
one_of! {
    /// The selected witness protocol.
    pub enum Protocol: Consensus {
        Naive(NaiveConsensus),
        Paxos(Paxos),
        FloodSet(Rounds<FloodSet>),
        BenOr(Voting),
        Voters(Voters),
    }
}

impl ObservableConsensus for Protocol {
    const COIN: &'static str = "saw no proposal and falls back to";
    const DROPS_ARE_UNSENT: bool = true;

    fn is_heartbeat(msg: &Msg) -> bool {
        matches!(msg, Msg::Paxos(Message::Alive))
    }

    fn describe_message(msg: &Msg) -> String {
        match msg {
            Msg::Naive(Input(value)) => tr!("its input {value}"),
            Msg::FloodSet(msg) => tr!("the values it knows, {values}", values = msg.payload()),
            Msg::BenOr(ben_or::Msg { round, payload }) => match payload {
                Payload::Report(value) => tr!("report of round {round}: it holds {value}"),
                Payload::Proposal(Some(value)) => {
                    tr!("proposal of round {round}: {value}, which a majority reported")
                }
                // No witness has a dealer, so there are no messages about coins.
                _ => tr!("proposal of round {round}: none"),
            },
            Msg::Paxos(msg) => describe_paxos(msg),
            Msg::Voters(vote) => Voters::describe_message(vote),
        }
    }

    fn message_label(msg: &Msg) -> String {
        match msg {
            Msg::Naive(Input(value)) => tr!("vote {value}"),
            Msg::Voters(vote) => Voters::message_label(vote),
            Msg::FloodSet(msg) => tr!("I know {values}", values = list(*msg.payload())),
            Msg::BenOr(msg) => match msg.payload {
                Payload::Report(value) => tr!("vote {value}"),
                Payload::Proposal(Some(value)) => tr!("report {value}"),
                _ => tr!("report {value}", value = "?"),
            },
            Msg::Paxos(msg) => match msg {
                Message::Prepare(_) => tr!("let me lead").to_owned(),
                Message::Promise(..) => tr!("promised").to_owned(),
                Message::Accept(_, value) => tr!("accept {value}", value = bit(*value)),
                Message::Accepted(_, value) => tr!("accepted {value}", value = bit(*value)),
                Message::Nack(_) => tr!("refused").to_owned(),
                Message::Chosen(value) => tr!("{value} is chosen", value = bit(*value)),
                Message::Query => tr!("any decision?").to_owned(),
                Message::Alive => tr!("heartbeat").to_owned(),
            },
        }
    }

    fn message_purpose(msg: &Msg) -> &'static str {
        match msg {
            Msg::Naive(_) | Msg::FloodSet(_) | Msg::Voters(_) => "vote",
            Msg::BenOr(msg) => match msg.payload {
                Payload::Proposal(Some(_)) => "majority",
                Payload::Proposal(None) => "no-majority",
                _ => "vote",
            },
            Msg::Paxos(msg) => match msg {
                Message::Prepare(_) => "prepare",
                Message::Promise(..) => "promise",
                Message::Accept(..) => "accept",
                Message::Accepted(..) => "accepted",
                Message::Nack(_) => "rejected",
                Message::Chosen(_) => "chosen",
                Message::Query | Message::Alive => "query",
            },
        }
    }

    fn sent_fact(msg: &Msg) -> Option<figure::Fact> {
        use figure::{Fact, FactKind};
        Some(match *msg {
            Msg::Paxos(Message::Promise(ballot, _)) => {
                Fact::new(FactKind::Promise).with("ballot", ballot)
            }
            Msg::Paxos(Message::Accepted(ballot, value)) => {
                Fact::new(FactKind::Accepted).with("ballot", ballot).with("value", value)
            }
            Msg::Paxos(Message::Nack(ballot)) => {
                Fact::new(FactKind::Reject).with("promised", ballot)
            }
            _ => return None,
        })
    }

    fn describe_note(&self, node: NodeId, note: Note) -> Option<String> {
        let Note::Flipped(value) = note else { return None };
        Some(tr!("{name} saw no proposal and falls back to {value}", name = marked(node)))
    }

    fn describe_state(state: &State) -> String {
        match state {
            State::Naive(state) if state.heard().is_empty() => tr!("stopped").to_owned(),
            State::Naive(state) => {
                let names = series(state.heard().iter().map(marked).collect());
                tr!(
                    "it has heard {names}, and the smallest input is {value}",
                    value = state.minimum()
                )
            }
            State::FloodSet(state) if state.crashed() => tr!("stopped").to_owned(),
            State::FloodSet(state) => tr!("it knows {values}", values = list(*state.inner())),
            State::Paxos(state) => match (state.promised(), state.vote()) {
                (0, _) => tr!("it has made no promise").to_owned(),
                (ballot, None) => tr!("it has promised ballot {ballot}, and accepted no value"),
                (ballot, Some((voted, value))) => {
                    tr!(
                        "it has promised ballot {ballot}, and accepted {value} in ballot {voted}",
                        value = bit(value)
                    )
                }
            },
            State::BenOr(state) => describe_ben_or(state),
            State::Voters(state) => Voters::describe_state(state),
        }
    }

    /// Returns the round and a hash of the states, if all Ben-Or processes are undecided and at the
    /// start of the same round. The hash omits the round, so equal hashes show that a run repeats.
    /// The messages in flight need no comparison: they are those that the processes have just sent,
    /// and one late message that its receiver ignores. Paxos and the voters have their own hashes.
    fn round_state_hash(world: &World<Self>) -> Option<(u32, u64)> {
        match world.state(NodeId(0))? {
            State::Paxos(_) => return competition::ballot_state_hash(world),
            State::Voters(_) => {
                let state = |voter| match world.state(voter)? {
                    State::Voters(state) => Some(state),
                    _ => None,
                };
                return voters::round_state_hash(voters::all().map(state));
            }
            _ => {}
        }
        let mut hasher = machine::StableHasher::default();
        let mut common_round = None;
        for node in NodeSet::first(world.size()).iter() {
            let Some(State::BenOr(state)) = world.state(node) else { return None };
            let is_at_round_start = state.phase == Phase::Report && state.buffered.is_empty();
            let round = *common_round.get_or_insert(state.round);
            if !is_at_round_start || state.decided.is_some() || round != state.round {
                return None;
            }
            (state.value, state.counts).hash(&mut hasher);
        }
        Some((common_round?, hasher.finish()))
    }
}

/// Lists the values that a process of FloodSet knows.
fn list(values: Values) -> String {
    series([0, 1].into_iter().filter(|it| values.contains(*it)).map(|it| it.to_string()).collect())
}

fn describe_ben_or(&ben_or::State { round, phase, value, counts, .. }: &ben_or::State) -> String {
    let [zeros, ones, none] = counts;
    match phase {
        Phase::Report => {
            tr!("round {round}, it reported {value}; reports of 0: {zeros}, reports of 1: {ones}")
        }
        Phase::Propose | Phase::Flip => {
            tr!("round {round}; proposals of 0: {zeros}, of 1: {ones}, without a value: {none}")
        }
        Phase::Stop => tr!("stopped").to_owned(),
    }
}

/// Describes a Paxos message.
fn describe_paxos(msg: &Message) -> String {
    match msg {
        Message::Prepare(ballot) => tr!("asks for a promise in ballot {ballot}"),
        Message::Promise(ballot, None) => tr!("promises ballot {ballot}, with no earlier vote"),
        Message::Promise(ballot, Some((before, value))) => {
            tr!(
                "promises ballot {ballot}; it voted for {value} in ballot {before}",
                value = bit(*value)
            )
        }
        Message::Accept(ballot, value) => {
            tr!("asks for votes for {value} in ballot {ballot}", value = bit(*value))
        }
        Message::Accepted(ballot, value) => {
            tr!("votes for {value} in ballot {ballot}", value = bit(*value))
        }
        Message::Nack(ballot) => tr!("refuses: it has promised ballot {ballot}"),
        Message::Chosen(value) => tr!("{value} is chosen", value = bit(*value)),
        Message::Query => tr!("asks for the chosen value").to_owned(),
        Message::Alive => tr!("heartbeat").to_owned(),
    }
}
