//! Combines the witness protocols into one state machine, and describes their messages and states
//! as text.

use crate::kit::agreement::ObservableConsensus;
use crate::kit::one_of::one_of;
use machine::NodeSet;
use protocols::consensus::ben_or::{BenOr, Payload, Phase};
use protocols::consensus::flood_set::FloodSet;
use protocols::consensus::naive::{Input, NaiveConsensus};
use protocols::consensus::paxos::{Message, Paxos};
use protocols::consensus::rounds::Rounds;
use sim::World;
use std::hash::{Hash, Hasher};

// Defines the enums `Protocol`, `State` and `Msg`, each with one variant for each protocol.
one_of!(Naive(NaiveConsensus), Paxos(Paxos), FloodSet(Rounds<FloodSet>), BenOr(BenOr));

impl ObservableConsensus for Protocol {
    const COIN: &'static str = "saw no proposal and falls back to";

    fn is_heartbeat(msg: &Msg) -> bool {
        matches!(msg, Msg::Paxos(Message::Alive))
    }

    fn describe_message(msg: &Msg) -> String {
        match msg {
            Msg::Naive(Input(value)) => format!("its input {value}"),
            Msg::FloodSet(_) => format!("the values it knows, {msg}"),
            Msg::BenOr(msg) => match msg.payload {
                Payload::Report(value) => {
                    format!("report of round {}: it holds {value}", msg.round)
                }
                Payload::Proposal(Some(value)) => {
                    format!("proposal of round {}: {value}, which a majority reported", msg.round)
                }
                Payload::Proposal(None) => format!("proposal of round {}: none", msg.round),
                Payload::CoinRequest | Payload::Coin(_) => msg.to_string(),
            },
            Msg::Paxos(msg) => describe_paxos(msg),
        }
    }

    fn message_label(msg: &Msg) -> String {
        match msg {
            Msg::Naive(Input(value)) => format!("vote {value}"),
            Msg::FloodSet(_) => {
                let values = msg.to_string().replace(['{', '}'], "").replace(',', " and ");
                format!("I know {values}")
            }
            Msg::BenOr(msg) => match msg.payload {
                Payload::Report(value) => format!("vote {value}"),
                Payload::Proposal(Some(value)) => format!("majority: {value}"),
                Payload::Proposal(None) => "no majority".to_owned(),
                Payload::CoinRequest => "coin?".to_owned(),
                Payload::Coin(value) => format!("coin {value}"),
            },
            Msg::Paxos(msg) => match msg {
                Message::Prepare(_) => "let me lead".to_owned(),
                Message::Promise(..) => "promised".to_owned(),
                Message::Accept(_, value) => format!("accept {value}"),
                Message::Accepted(_, value) => format!("accepted {value}"),
                Message::Nack(_) => "refused".to_owned(),
                Message::Chosen(value) => format!("{value} is chosen"),
                Message::Query => "any decision?".to_owned(),
                Message::Alive => "heartbeat".to_owned(),
            },
        }
    }

    fn message_purpose(msg: &Msg) -> &'static str {
        match msg {
            Msg::Naive(_) | Msg::FloodSet(_) => "to all the others",
            Msg::BenOr(msg) => match msg.payload {
                Payload::Proposal(Some(_)) => "because more than half of the votes were equal",
                Payload::Proposal(None) => "because the votes that it heard were split",
                _ => "to all the others",
            },
            Msg::Paxos(msg) => match msg {
                Message::Prepare(_) => "because it believes that it is the leader",
                Message::Promise(..) => "and will ignore all earlier leaders",
                Message::Accept(..) => "because a majority has promised to follow it",
                Message::Accepted(..) => "because it has promised no later leader",
                Message::Nack(_) => "because it has promised a later leader",
                Message::Chosen(_) => "because a majority has accepted that value",
                Message::Query | Message::Alive => "to stay up to date",
            },
        }
    }

    fn describe_state(state: &State) -> String {
        let State::BenOr(ben_or) = state else { return state.to_string() };
        let [zeros, ones, none] = ben_or.counts;
        match ben_or.phase {
            Phase::Report => format!(
                "round {}, it reported {} and has {zeros} reports of 0 and {ones} of 1",
                ben_or.round, ben_or.value
            ),
            Phase::Propose => format!(
                "round {}, it has {zeros} proposals of 0, {ones} of 1 and {none} without a value",
                ben_or.round
            ),
            Phase::Flip | Phase::Stop => state.to_string(),
        }
    }

    /// Returns the round and a hash of the states, if all Ben-Or processes are undecided and at the
    /// start of the same round. The hash omits the round, so equal hashes show that a run repeats.
    fn round_state_hash(world: &World<Self>) -> Option<(u32, u64)> {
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

/// Describes a Paxos message.
fn describe_paxos(msg: &Message) -> String {
    match msg {
        Message::Prepare(ballot) => format!("asks for a promise in ballot {ballot}"),
        Message::Promise(ballot, None) => format!("promises ballot {ballot}, with no earlier vote"),
        Message::Promise(ballot, Some((before, value))) => {
            format!("promises ballot {ballot}; it voted for {value} in ballot {before}")
        }
        Message::Accept(ballot, value) => {
            format!("asks for votes for {value} in ballot {ballot}")
        }
        Message::Accepted(ballot, value) => format!("votes for {value} in ballot {ballot}"),
        Message::Nack(ballot) => format!("refuses: it has promised ballot {ballot}"),
        Message::Chosen(value) => format!("{value} is chosen"),
        Message::Query => "asks for the chosen value".to_owned(),
        Message::Alive => "heartbeat".to_owned(),
    }
}
