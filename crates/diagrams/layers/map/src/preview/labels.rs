//! The values and the remarks in the sketches that `cluster` records.

use super::cluster::{AnyServer, StoreMsg, StoreNote, StoreState};
use diagram_kit::agreement::notation::{ben_or, circle};
use diagram_kit::sketch::Labels;
use figure::sketch::{Fill, Look, Value};
use i18n::tr;
use machine::{Machine, NodeId, Time};
use protocols::consensus::{self, paxos};
use protocols::store::client::{ClientNote, Note, Op, Outcome, Process, System, WireMessage};
use protocols::store::{dynamo, raft, register};
use scene::Token;
use sim::{InFlightMessage, SimEvent, World};

type Cluster = System<AnyServer>;
type Msg = <Cluster as Machine>::Msg;

/// Follows a run with one key, whose requests do not overlap.
pub struct ClusterLabels {
    /// The look of each process according to its notes. A replica shows its state instead.
    looks: Vec<Look>,
    /// The value of the latest write.
    newest: u32,
    /// True if the last message to arrive was visible, so that a reply to it is visible too.
    is_reply_visible: bool,
}

impl ClusterLabels {
    /// Starts with the proposals of a consensus protocol. A store has none.
    pub fn new(nodes: usize, proposals: &[u8]) -> Self {
        let mut looks = vec![Look::default(); nodes];
        for (look, proposal) in looks.iter_mut().zip(proposals) {
            look.value = circle(*proposal, Fill::Hollow);
        }
        Self { looks, newest: 0, is_reply_visible: false }
    }

    fn data(&self, value: u32) -> Value {
        Value::new(value.to_string(), if value == self.newest { Fill::Solid } else { Fill::Hollow })
    }

    fn remark(&self, outcome: Outcome) -> (String, Token) {
        match outcome {
            Outcome::Written => (tr!("wrote {value}", value = self.newest), Token::Blue),
            Outcome::Read(value, _) if value == self.newest => (tr!("got {value}"), Token::Blue),
            Outcome::Read(value, _) => (tr!("got {value}: stale"), Token::Red),
            Outcome::Refused => (tr!("refused").to_owned(), Token::Red),
            Outcome::Unknown => (tr!("timed out").to_owned(), Token::Red),
        }
    }

    fn peer_value(&self, message: &StoreMsg) -> Option<Value> {
        use paxos::Message::{Accept, Accepted, Chosen, Prepare, Promise};
        use register::PeerMessage::{Answer, Store};
        Some(match message {
            StoreMsg::Raft(raft::Message::Append(it)) if !it.entries.as_slice().is_empty() => {
                self.data(self.newest)
            }
            StoreMsg::Raft(raft::Message::Appended { .. }) if self.is_reply_visible => {
                Value::default()
            }
            StoreMsg::Raft(raft::Message::Relay(_, Outcome::Read(value, _))) => self.data(*value),
            StoreMsg::Dynamo(dynamo::PeerMessage::Put { versions, .. }) => {
                self.data(versions.read().0)
            }
            StoreMsg::Abd(Answer { copy, .. } | Store { copy, .. }) => self.data(copy.value),
            StoreMsg::Paxos(Accept(_, value) | Accepted(_, value)) => circle(*value, Fill::Hollow),
            StoreMsg::Paxos(Chosen(value)) => circle(*value, Fill::Solid),
            StoreMsg::BenOr(message) => ben_or(*message)?.0,
            StoreMsg::Raft(raft::Message::Forward(..))
            | StoreMsg::Abd(_)
            | StoreMsg::Paxos(Prepare(_) | Promise(..))
            | StoreMsg::FloodSet(_) => Value::default(),
            _ => return None,
        })
    }
}

impl Labels<Cluster> for ClusterLabels {
    fn on_event(&mut self, _: Time, event: &SimEvent<'_, Cluster>) {
        if let SimEvent::Arrived(message) = *event {
            self.is_reply_visible = self.value(message).is_some();
        }
        let SimEvent::Noted(node, note) = *event else { return };
        let index = node.index();
        match *note {
            Note::Client(ClientNote::Invoked(_, Op::Write(_, value))) => {
                (self.newest, self.looks[index].remark) = (value, None);
            }
            Note::Client(ClientNote::Returned(_, outcome)) => {
                self.looks[index].remark = Some(self.remark(outcome));
            }
            Note::Server(
                StoreNote::Paxos(note) | StoreNote::BenOr(note) | StoreNote::FloodSet(note),
            ) => match note {
                consensus::Note::Adopted(value) if self.looks[index].remark.is_none() => {
                    self.looks[index].value = circle(value, Fill::Hollow);
                }
                consensus::Note::Decided(value) => {
                    self.looks[index].value = circle(value, Fill::Solid);
                    self.looks[index].remark = Some((tr!("decides {value}"), Token::Ink));
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn look(&self, world: &World<Cluster>, node: NodeId) -> Look {
        let (value, is_leader) = match world.state(node) {
            Some(Process::Server(StoreState::Raft(it))) => {
                (it.value(0), it.role() == raft::Role::Leader)
            }
            Some(Process::Server(StoreState::Dynamo(it))) => {
                (it.versions(0).map_or(0, |it| it.read().0), false)
            }
            Some(Process::Server(StoreState::Abd(it))) => (it.versioned_value(0).value, false),
            _ => return self.looks[node.index()].clone(),
        };
        let state = if is_leader { tr!("leader") } else { "" }.to_owned();
        Look { value: self.data(value), state, ..Look::default() }
    }

    fn value(&self, message: &InFlightMessage<Msg>) -> Option<Value> {
        match &message.msg {
            WireMessage::Request(_, Op::Write(_, value), _)
            | WireMessage::Response(_, Outcome::Read(value, _), _) => Some(self.data(*value)),
            WireMessage::Peer(message) => self.peer_value(message),
            _ => Some(Value::default()),
        }
    }

    /// A preview has no inboxes.
    fn inbox_text(&self, _: NodeId, _: &Msg) -> String {
        String::new()
    }
}
