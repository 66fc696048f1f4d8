//! The texts that depend on a protocol's terms for its rounds and its decisions.

use super::notation::bit;
use super::{EventKind, Narrator, ObservableConsensus};
use figure::names::node::marked;
use i18n::tr;
use machine::NodeId;
use protocols::consensus::{Bit, Note};

/// A protocol's term for the numbered stages that its processes begin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundTerm {
    /// A round of messages.
    Round,
    /// A ballot of Paxos.
    Ballot,
    /// The period of one leader.
    View,
    /// An update of a CRDT.
    Update,
    /// A withdrawal from a branch of the bank.
    Withdrawal,
}

/// A protocol's term for the event with which a process finishes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecisionTerm {
    /// The process decides a value.
    Decides,
    /// The process has executed the last request of its log.
    EndsLog,
    /// The process delivers a broadcast value.
    Delivers,
    /// Gossip reaches the process.
    ReceivesRumour,
    /// The process finishes approximate agreement.
    ReachesFinalValue,
    /// A replica of a CRDT has received every update.
    HasAllUpdates,
    /// A branch of the bank has answered every withdrawal.
    HasAnsweredAll,
}

impl<P: ObservableConsensus> Narrator<'_, P> {
    /// Returns the name of a round, such as `ballot 3`.
    pub fn round_name(self, number: u32) -> String {
        match self.round_term {
            RoundTerm::Ballot => tr!("ballot {number}"),
            RoundTerm::View => tr!("view {number}"),
            RoundTerm::Update => tr!("update {number}"),
            RoundTerm::Withdrawal => tr!("withdrawal {number}"),
            RoundTerm::Round => tr!("round {number}"),
        }
    }

    /// Describes an event at `node`, as a line of the event log.
    pub fn describe_event(self, node: NodeId, kind: &EventKind) -> String {
        if let EventKind::Noted(note) = kind
            && let Some(text) = self.run.setup().machine.describe_note(node, *note)
        {
            return text;
        }
        let name = marked(node);
        let note = match *kind {
            EventKind::Noted(note) => note,
            EventKind::Crashed => return tr!("{name} crashes"),
            EventKind::Restarted(_) => return tr!("{name} restarts"),
            EventKind::Paused => return tr!("{name} is paused"),
            EventKind::Resumed => return tr!("{name} resumes"),
            EventKind::Held(to) => {
                return tr!("messages from {name} to {to} are held", to = marked(to));
            }
            EventKind::Released(to) => {
                return tr!("messages from {name} to {to} are released", to = marked(to));
            }
            EventKind::ConnectivityChanged => return tr!("links changed manually").to_owned(),
        };
        match note {
            Note::EnteredRound(it) => tr!("{name} begins {round}", round = self.round_name(it)),
            Note::Adopted(value) => tr!("{name} adopts {value}", value = bit(value)),
            Note::Flipped(value) => tr!("{name} sees the coin value {value}"),
            Note::Suspects(peer) => tr!("{name} suspects {peer}", peer = marked(peer)),
            Note::Trusts(peer) => tr!("{name} trusts {peer}", peer = marked(peer)),
            Note::Stable(number) => tr!("{name} has stable checkpoint #{number}"),
            Note::Ignored(peer, _) => tr!("{name} ignores {peer}'s vote", peer = marked(peer)),
            Note::Decided(value) => match self.decision_term {
                DecisionTerm::EndsLog => tr!("{name} ends its log with {value}"),
                DecisionTerm::Delivers => tr!("{name} delivers {value}"),
                DecisionTerm::ReceivesRumour => tr!("{name} receives the rumour"),
                DecisionTerm::ReachesFinalValue => tr!("{name} reaches its final value"),
                DecisionTerm::HasAllUpdates => tr!("{name} has all updates"),
                DecisionTerm::HasAnsweredAll => tr!("{name} has answered all customers"),
                DecisionTerm::Decides => tr!("{name} decides {value}", value = bit(value)),
            },
        }
    }

    /// Describes a decision in a sentence.
    pub(super) fn decision_sentence(self, node: NodeId, value: Bit) -> String {
        let name = marked(node);
        match self.decision_term {
            DecisionTerm::EndsLog => tr!("{name} ends its log with {value}."),
            DecisionTerm::Delivers => tr!("{name} delivers {value}."),
            DecisionTerm::ReceivesRumour => tr!("{name} receives the rumour."),
            DecisionTerm::ReachesFinalValue => tr!("{name} reaches its final value."),
            DecisionTerm::HasAllUpdates => tr!("{name} has all updates."),
            DecisionTerm::HasAnsweredAll => tr!("{name} has answered all customers."),
            DecisionTerm::Decides => tr!("{name} decides {value}.", value = bit(value)),
        }
    }
}
