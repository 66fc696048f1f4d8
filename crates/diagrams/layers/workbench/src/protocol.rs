//! Combines the workbench's protocols into one state machine.

use super::subjects::commit::atomic_commit::{self, ABORT, AtomicCommit, NO, YES};
use super::subjects::generals::sole_order;
use super::subjects::vote::quorum_vote::QuorumVote;
use diagram_kit::agreement::ObservableConsensus;
use machine::{NodeId, NodeSet};
use protocols::byzantine::approximate::ApproximateAgreement;
use protocols::byzantine::cachin::Cachin;
use protocols::byzantine::common_coin::CommonCoin;
use protocols::byzantine::dolev_strong::{Chain, DolevStrong};
use protocols::byzantine::hotstuff::HotStuff;
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::longest_chain::LongestChain;
use protocols::byzantine::oral_messages::OralMessages;
use protocols::byzantine::pbft::Pbft;
use protocols::byzantine::pbft::log::Log;
use protocols::byzantine::rabin::Rabin;
use protocols::byzantine::reliable_broadcast::ReliableBroadcast;
use protocols::byzantine::traitors::Attacked;
use protocols::byzantine::{ByzantineProtocol, ByzantineSystem, MessageClaim};
use protocols::consensus::Note;
use protocols::consensus::flood_min::FloodMin;
use protocols::consensus::gossip::{self, Gossip};
use protocols::consensus::rounds::Rounds;
use protocols::crdt::StateBasedCrdt;
use protocols::crdt::escrow::{self, Bank};
use protocols::crdt::operations::OperationBasedCrdt;
use protocols::one_of;

// Also declares the enums `State`, `Disk`, `Msg` and `Timer`, with the same variants.
one_of! {
    /// The selected protocol.
    pub enum Protocol: Consensus {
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
        Commit(AtomicCommit),
        Vote(QuorumVote),
        Oral(Rounds<Attacked<OralMessages>>),
        Signed(Rounds<Attacked<DolevStrong>>),
        Cachin(ByzantineSystem<Cachin>),
    }
}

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
            | Self::Cachin(ByzantineSystem { byzantine: nodes, .. })
            | Self::Vote(QuorumVote { byzantine: nodes, .. })
            | Self::Chain(LongestChain { attackers: nodes, .. }) => *nodes,
            Self::Oral(Rounds { faults, .. }) | Self::Signed(Rounds { faults, .. }) => {
                faults.faulty_nodes()
            }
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
            Self::Cachin(msg) => Cachin::claim(msg),
            Self::Oral(msg) => sole_order(msg.payload().values())
                .map_or(MessageClaim::None, MessageClaim::Proposal),
            Self::Signed(msg) => sole_order(msg.payload().as_slice().iter().map(Chain::value))
                .map_or(MessageClaim::None, MessageClaim::Proposal),
            Self::Vote(value) => MessageClaim::Vote(*value),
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

    fn signatures(&self, msg: &Msg) -> u32 {
        match (self, msg) {
            (Self::Pbft(system), Msg::Pbft(msg)) => system.machine.signatures(msg),
            (Self::Log(system), Msg::Log(msg)) => system.machine.signatures(msg),
            (Self::HotStuff(system), Msg::HotStuff(msg)) => system.machine.signatures(msg),
            (Self::Broadcast(system), Msg::Broadcast(msg)) => system.machine.signatures(msg),
            (Self::Coin(system), Msg::Coin(msg)) => system.machine.signatures(msg),
            (Self::Rabin(system), Msg::Rabin(msg)) => system.machine.signatures(msg),
            (Self::Cachin(system), Msg::Cachin(msg)) => system.machine.signatures(msg),
            (_, Msg::Signed(msg)) => {
                msg.payload().as_slice().iter().map(|chain| chain.signers().len() as u32).sum()
            }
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

    fn trace_note(&self, node: NodeId, note: Note) -> Option<String> {
        match self {
            Self::Commit(_) => atomic_commit::trace_note(node, note),
            _ => None,
        }
    }

    fn describe_message(msg: &Msg) -> String {
        super::labels::describe_message(msg)
    }

    fn describe_state(state: &State) -> String {
        super::states::describe(state)
    }
}
