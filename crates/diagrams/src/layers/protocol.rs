//! Combines the workbench's protocols into one state machine, and describes their messages as text.

use super::atomic_commit::{self, ABORT, AtomicCommit, NO, YES};
use crate::kit::agreement::ObservableConsensus;
use crate::kit::one_of::one_of;
use machine::{NodeId, NodeSet};
use protocols::byzantine::approximate::ApproximateAgreement;
use protocols::byzantine::common_coin::{self, CommonCoin};
use protocols::byzantine::hotstuff::{self, Certificate, HotStuff, Phase};
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::longest_chain::{Chain, LongestChain};
use protocols::byzantine::pbft::log::Log;
use protocols::byzantine::pbft::{self, Pbft};
use protocols::byzantine::rabin::Rabin;
use protocols::byzantine::reliable_broadcast::{self, ReliableBroadcast};
use protocols::byzantine::{ByzantineProtocol, ByzantineSystem, MessageClaim};
use protocols::consensus::flood_min::FloodMin;
use protocols::consensus::gossip::{self, Gossip};
use protocols::consensus::rounds::Rounds;
use protocols::consensus::{Note, bit_symbol};
use protocols::crdt::StateBasedCrdt;
use protocols::crdt::escrow::{self, Bank};
use protocols::crdt::operations::OperationBasedCrdt;

// Defines the enums `Protocol`, `Msg`, `State` and `Disk`, each with one variant per protocol.
one_of!(
    Pbft(ByzantineSystem<Pbft>),
    Log(ByzantineSystem<Log>),
    HotStuff(ByzantineSystem<HotStuff>),
    Broadcast(ByzantineSystem<ReliableBroadcast>),
    Coin(ByzantineSystem<CommonCoin>),
    Local(ByzantineSystem<LocalCoin>),
    Flood(Rounds<FloodMin>),
    Gossip(Gossip),
    Chain(LongestChain),
    Data(StateBasedCrdt),
    Close(ByzantineSystem<ApproximateAgreement>),
    Rabin(ByzantineSystem<Rabin>),
    Operations(OperationBasedCrdt),
    Bank(Bank),
    Commit(AtomicCommit)
);

impl Protocol {
    /// Returns the Byzantine processes.
    pub fn byzantine(&self) -> NodeSet {
        match self {
            Self::Pbft(ByzantineSystem { byzantine: nodes, .. })
            | Self::Log(ByzantineSystem { byzantine: nodes, .. })
            | Self::HotStuff(ByzantineSystem { byzantine: nodes, .. })
            | Self::Broadcast(ByzantineSystem { byzantine: nodes, .. })
            | Self::Coin(ByzantineSystem { byzantine: nodes, .. })
            | Self::Local(ByzantineSystem { byzantine: nodes, .. })
            | Self::Close(ByzantineSystem { byzantine: nodes, .. })
            | Self::Rabin(ByzantineSystem { byzantine: nodes, .. })
            | Self::Chain(LongestChain { attackers: nodes, .. }) => *nodes,
            _ => NodeSet::default(),
        }
    }
}

impl Msg {
    /// Classifies the message as a proposal, a vote or a proof of a value, or as none of these. The
    /// class selects the message's style in the picture, and guides the adversarial scheduler.
    pub fn claim(&self) -> MessageClaim {
        match self {
            Self::Pbft(msg) => Pbft::claim(msg),
            Self::Log(msg) => Log::claim(msg),
            Self::HotStuff(msg) => HotStuff::claim(msg),
            Self::Broadcast(msg) => ReliableBroadcast::claim(msg),
            Self::Coin(msg) | Self::Rabin(msg) => CommonCoin::claim(msg),
            Self::Local(msg) => LocalCoin::claim(msg),
            Self::Close(msg) => ApproximateAgreement::claim(msg),
            Self::Chain(chain) => MessageClaim::Proposal(chain.value),
            Self::Commit(atomic_commit::Message::VoteYes) => MessageClaim::Vote(YES),
            Self::Commit(atomic_commit::Message::VoteNo) => MessageClaim::Vote(NO),
            Self::Commit(atomic_commit::Message::Abort) => MessageClaim::Proposal(ABORT),
            Self::Gossip(gossip::Message::Pull)
            | Self::Bank(escrow::Message::Request(_))
            | Self::Commit(atomic_commit::Message::Prepare) => MessageClaim::None,
            // These are drawn as proposals. Except for a commit, the value 1 is a placeholder.
            Self::Gossip(_)
            | Self::Bank(_)
            | Self::Commit(atomic_commit::Message::Commit)
            | Self::Operations(_)
            | Self::Data(_)
            | Self::Flood(_) => MessageClaim::Proposal(1),
        }
    }
}

impl ObservableConsensus for Protocol {
    const COIN: &'static str = "sees the coin value";
    const DROPPED: &'static str = "lost";

    fn signatures(&self, msg: &Msg) -> u32 {
        match (self, msg) {
            (Self::Pbft(system), Msg::Pbft(msg)) => system.machine.signatures(msg),
            (Self::Log(system), Msg::Log(msg)) => system.machine.signatures(msg),
            (Self::HotStuff(system), Msg::HotStuff(msg)) => system.machine.signatures(msg),
            (Self::Broadcast(system), Msg::Broadcast(msg)) => system.machine.signatures(msg),
            (Self::Coin(system), Msg::Coin(msg)) => system.machine.signatures(msg),
            (Self::Rabin(system), Msg::Rabin(msg)) => system.machine.signatures(msg),
            _ => 0,
        }
    }

    fn message_label(msg: &Msg) -> String {
        super::labels::message_label(msg)
    }

    fn message_purpose(msg: &Msg) -> &'static str {
        super::labels::message_purpose(msg)
    }

    fn describe_note(&self, node: NodeId, note: Note) -> Option<String> {
        match self {
            Self::Commit(_) => atomic_commit::describe_note(node, note),
            _ => None,
        }
    }

    fn describe_message(msg: &Msg) -> String {
        match msg {
            Msg::Pbft(msg) => describe_pbft(msg),
            Msg::Log(msg) => msg.to_string(),
            Msg::HotStuff(msg) => describe_hotstuff(msg),
            Msg::Broadcast(msg) => describe_broadcast(msg),
            Msg::Local(msg) => {
                // `msg.step` counts from 0 across all rounds, and each round has three steps.
                let (round, step) = (msg.step / 3 + 1, msg.step % 3 + 1);
                let payload = describe_broadcast(&msg.payload);
                format!("for {}'s broadcast in step {step} of round {round}: {payload}", msg.origin)
            }
            Msg::Flood(msg) => format!("smallest known value: {msg}"),
            Msg::Chain(Chain { length, value: payload, .. }) => {
                format!("a chain of {length} blocks whose first block holds {payload}")
            }
            Msg::Close(msg) => format!("value in round {}: {msg}", msg.round),
            Msg::Operations(log) => format!("a log of {log} operations"),
            Msg::Bank(_) | Msg::Rabin(_) | Msg::Commit(_) => msg.to_string(),
            Msg::Data(state) => format!("full state: {state}"),
            Msg::Gossip(gossip::Message::Push) => "the rumour".to_owned(),
            Msg::Gossip(gossip::Message::Pull) => "a request for updates".to_owned(),
            Msg::Coin(common_coin::Message { round, payload }) => match payload {
                common_coin::Payload::Estimate(value) => {
                    format!("estimate {value} in round {round}")
                }
                common_coin::Payload::Candidate(value) => {
                    format!("candidate {value} in round {round}")
                }
                common_coin::Payload::Confirm(_) => format!("confirmation in round {round}: {msg}"),
                common_coin::Payload::Share => format!("a share of the coin of round {round}"),
            },
        }
    }
}

fn describe_broadcast(msg: &reliable_broadcast::Message) -> String {
    use reliable_broadcast::Message::{Echo, Initial, Ready};
    let (Initial(value) | Echo(value) | Ready(value)) = *msg;
    // In agreement with local coins, 2 encodes "no value".
    let value = bit_symbol(Some(value).filter(|value| *value < 2));
    match msg {
        Initial(_) => format!("initial value {value}"),
        Echo(_) => format!("echo of {value}"),
        Ready(_) => format!("ready to deliver {value}"),
    }
}

fn describe_pbft(msg: &pbft::Message) -> String {
    use pbft::Message;
    match msg {
        Message::PrePrepare(value) => format!("pre-prepare: the leader proposes {value}"),
        Message::Prepare(view, value) => {
            format!("prepare: the sender accepts {value} in view {view}")
        }
        Message::Commit(view, value) => {
            format!("commit: a quorum has accepted {value} in view {view}")
        }
        Message::ViewChange(view, None) => {
            format!("view change to view {view}, with no prepared value")
        }
        Message::ViewChange(view, Some((prepared_view, value))) => {
            format!("view change to view {view}, with {value} prepared in view {prepared_view}")
        }
        Message::NewView(view, value, changes) => {
            format!("new view {view}, requested by {} replicas, proposes {value}", changes.len())
        }
        Message::Decided(value) => format!("the sender has decided {value}"),
    }
}

fn describe_hotstuff(msg: &hotstuff::Message) -> String {
    use hotstuff::Message;
    match msg {
        Message::NewView(view, prepared) => {
            let prepared =
                prepared.map_or("nothing".to_owned(), |prepared| prepared.value.to_string());
            format!("request for view {view}, with {prepared} prepared")
        }
        Message::Propose(view, value, _) => format!("the leader of view {view} proposes {value}"),
        Message::Vote(view, phase, value) => {
            let phase_number = *phase as u8 + 1;
            format!("vote for {value} in phase {phase_number} of 3 in view {view}")
        }
        Message::Certified(Certificate { view, phase, value }) => {
            let consequence = match phase {
                Phase::Prepare => "vote again",
                Phase::PreCommit => "lock the value and vote once more",
                Phase::Commit => "the value is decided",
            };
            format!("a certificate: a quorum voted for {value} in view {view}; {consequence}")
        }
    }
}
