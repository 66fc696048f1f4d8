//! `ObservableStore` for PBFT with Byzantine replicas.

mod sketch;
mod trace;

use super::{
    InvariantInfo, InvariantViolation, MessageKind, Notice, ObservableStore, ServerData,
    ServerView, Servers, StoreEvent, Write,
};
use crate::cluster::text;
use figure::CueKind;
use i18n::tr;
use machine::NodeId;
use protocols::byzantine::pbft::{Message, Pbft, State};
use protocols::byzantine::{ByzantineProtocol, ByzantineSystem, MessageClaim};
use protocols::consensus::{Bit, Consensus, Note};
use protocols::store::consensus_server::ConsensusServer;

static INVARIANTS: [InvariantInfo; 1] = [InvariantInfo {
    id: "agreement",
    name: tr!(const "Agreement"),
    sentence: tr!(const "No two honest replicas decide differently."),
}];

impl ObservableStore for ConsensusServer<ByzantineSystem<Pbft>> {
    /// The first decision of an honest replica.
    type Ghost = Option<(NodeId, Bit)>;
    type Goal = ();

    fn invariants(&self) -> &'static [InvariantInfo] {
        &INVARIANTS
    }

    fn ghost(&self) -> Self::Ghost {
        None
    }

    fn check_invariants(
        &self,
        first_decision: &mut Self::Ghost,
        servers: &Servers<'_, Self>,
        node: NodeId,
    ) -> Vec<InvariantViolation> {
        let honest = servers(node).filter(|_| !self.0.byzantine.contains(node));
        let Some(value) = honest.and_then(Pbft::decision) else { return Vec::new() };
        let (first_node, first_value) = *first_decision.get_or_insert((node, value));
        if first_value == value {
            return Vec::new();
        }
        let (first_node, node) = (text::server(first_node.0), text::server(node.0));
        vec![InvariantViolation {
            id: INVARIANTS[0].id,
            why: tr!("{first_node} decided {first_value}, {node} decided {value}"),
        }]
    }

    fn convergence_goal(&self, _: &Servers<'_, Self>) {}

    fn has_converged(&self, (): &(), _: &Servers<'_, Self>) -> bool {
        true
    }

    /// Always returns true, because this system acknowledges no writes.
    fn holds_write(_: &Self::Ghost, _: ServerData<'_, Self>, _: Write) -> bool {
        true
    }

    fn server_view(state: &State) -> ServerView {
        let (version, short_version) = match Pbft::decision(state) {
            Some(value) => (tr!("decided {value}"), value.to_string()),
            None => (tr!("undecided").to_owned(), String::new()),
        };
        ServerView {
            version,
            short_version,
            version_help: tr!("its decision"),
            ..ServerView::default()
        }
    }

    fn event_kind(note: &Note) -> Option<StoreEvent> {
        match note {
            Note::EnteredRound(view) => Some(StoreEvent::Notable(Notice::new(
                CueKind::ViewChange,
                [*view, 0],
                |name, [view, _]| tr!("{name} changes to view {view}"),
            ))),
            Note::Decided(value) => Some(StoreEvent::Decided(*value)),
            _ => None,
        }
    }

    fn fact(note: &Note) -> Option<figure::Fact> {
        diagram_kit::facts::consensus(*note)
    }

    fn message_kind(message: &Message) -> MessageKind {
        match Pbft::claim(message) {
            MessageClaim::Proposal(_) => MessageKind::Append,
            MessageClaim::Vote(_) => MessageKind::Vote,
            _ => MessageKind::Query,
        }
    }

    fn message_label(message: &Message) -> String {
        match message {
            Message::PrePrepare(value) => tr!("propose {value}"),
            Message::ViewChange(view, _) => tr!("change to view {view}"),
            Message::NewView(view, value, _) => tr!("propose {value} (view {view})"),
            Message::Prepare(_, value) => tr!("prepare {value}"),
            Message::Commit(_, value) => tr!("commit {value}"),
            Message::Decided(value) => tr!("decided {value}"),
        }
    }

    fn describe_message(message: &Message) -> String {
        match message {
            Message::PrePrepare(value) => tr!("pre-prepare {value}"),
            Message::ViewChange(view, Some((_, value))) => {
                tr!("change to view {view}, with {value} prepared")
            }
            _ => Self::message_label(message),
        }
    }
}
