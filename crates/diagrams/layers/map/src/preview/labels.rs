//! The values and the remarks in the sketches that `cluster` records.

use super::cluster::{AnyServer, StoreMsg, StoreNote, StoreState};
use diagram_kit::agreement::notation::{ben_or, circle};
use diagram_kit::sketch::Labels;
use figure::sketch::{Fill, Look, Value};
use i18n::tr;
use machine::{Machine, NodeId, NodeSet, Time};
use protocols::consensus::{self, paxos};
use protocols::store::client::{ClientNote, Note, Op, Outcome, Process, System, WireMessage};
use protocols::store::{dynamo, raft, register};
use scene::Color;
use sim::{InFlightMessage, SimEvent, World};

type Cluster = System<AnyServer>;
type Msg = <Cluster as Machine>::Msg;

/// The value of the write that a store's run shows. The write before it is preparation.
pub const NEW_VALUE: u32 = 2;

fn data(value: u32) -> Value {
    Value::new(value.to_string(), if value == NEW_VALUE { Fill::Solid } else { Fill::Hollow })
}

fn word(text: &str) -> Value {
    Value::new(text, Fill::Hollow)
}

/// Follows a run with one key, whose requests do not overlap.
pub struct ClusterLabels {
    /// The look of each process according to its notes. A replica shows its state instead.
    looks: Vec<Look>,
    /// The value of the latest write.
    newest: u32,
    /// True if the last message to arrive was visible, so that a reply to it is visible too.
    is_reply_visible: bool,
    /// The processes that the new value has reached.
    reached: NodeSet,
    /// The outcome of the latest request.
    pub last_outcome: Option<Outcome>,
}

impl ClusterLabels {
    /// Starts with the proposals of a consensus protocol. A store has none.
    pub fn new(nodes: usize, proposals: &[u8]) -> Self {
        let mut looks = vec![Look::default(); nodes];
        for (look, proposal) in looks.iter_mut().zip(proposals) {
            look.value = circle(*proposal, Fill::Hollow);
        }
        Self {
            looks,
            newest: 0,
            is_reply_visible: false,
            reached: NodeSet::default(),
            last_outcome: None,
        }
    }

    fn remark(&self, outcome: Outcome) -> (String, Color) {
        match outcome {
            Outcome::Written => (tr!("wrote {value}", value = self.newest), Color::Blue),
            Outcome::Read(value, _) if value == self.newest => (tr!("got {value}"), Color::Blue),
            Outcome::Read(value, _) => (tr!("got {value}: stale"), Color::Red),
            Outcome::Refused => (tr!("refused").to_owned(), Color::Red),
            Outcome::Unknown => (tr!("no answer").to_owned(), Color::Red),
        }
    }

    fn peer_value(&self, message: &StoreMsg) -> Option<Value> {
        use paxos::Message::{Accept, Accepted, Chosen, Prepare, Promise};
        use register::PeerMessage::{Answer, Store};
        Some(match message {
            StoreMsg::Raft(raft::Message::Append(it)) if !it.entries.as_slice().is_empty() => {
                data(self.newest)
            }
            StoreMsg::Raft(raft::Message::Appended { .. }) if self.is_reply_visible => {
                word(tr!("ok"))
            }
            StoreMsg::Raft(raft::Message::RequestVote(_)) => word(tr!("elect me")),
            StoreMsg::Raft(raft::Message::Forward(..)) => word(tr!("read")),
            StoreMsg::Raft(raft::Message::Relay(_, Outcome::Read(value, _))) => data(*value),
            StoreMsg::Dynamo(dynamo::PeerMessage::Put { versions, .. }) => data(versions.read().0),
            StoreMsg::Abd(Answer { copy, .. } | Store { copy, .. }) => data(copy.value),
            StoreMsg::Paxos(Accept(_, value) | Accepted(_, value)) => circle(*value, Fill::Hollow),
            StoreMsg::Paxos(Chosen(value)) => circle(*value, Fill::Solid),
            StoreMsg::BenOr(message) => ben_or(*message)?.0,
            StoreMsg::Abd(_)
            | StoreMsg::Paxos(Prepare(_) | Promise(..))
            | StoreMsg::FloodSet(_) => Value::default(),
            _ => return None,
        })
    }
}

impl Labels<Cluster> for ClusterLabels {
    fn on_event(&mut self, _: Time, event: &SimEvent<'_, Cluster>) {
        if let SimEvent::Arrived(message) = *event {
            let value = self.value(message);
            self.is_reply_visible = value.is_some();
            if value == Some(data(NEW_VALUE)) {
                self.reached.insert(message.to);
            }
        }
        let SimEvent::Noted(node, note) = *event else {
            return;
        };
        let index = node.index();
        match *note {
            Note::Client(ClientNote::Invoked(_, Op::Write(_, value))) => {
                self.newest = value;
                self.looks[index].remark = Some((tr!("writing {value}…"), Color::Blue));
            }
            Note::Client(ClientNote::Invoked(..)) => {
                self.looks[index].remark = Some((tr!("reading…").to_owned(), Color::Ink));
            }
            Note::Client(ClientNote::Returned(_, outcome)) => {
                self.looks[index].remark = Some(self.remark(outcome));
                self.last_outcome = Some(outcome);
            }
            Note::Server(
                StoreNote::Paxos(note) | StoreNote::BenOr(note) | StoreNote::FloodSet(note),
            ) => match note {
                consensus::Note::Adopted(value) if self.looks[index].remark.is_none() => {
                    self.looks[index].value = circle(value, Fill::Hollow);
                }
                consensus::Note::Decided(value) => {
                    self.looks[index].value = circle(value, Fill::Solid);
                    self.looks[index].remark = Some((tr!("decides {value}"), Color::Ink));
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn look(&self, world: &World<Cluster>, node: NodeId) -> Look {
        let value = match world.state(node) {
            Some(Process::Server(StoreState::Raft(it))) => match it.value(0) {
                // The entry is in the log, but this replica does not know that it is committed.
                ..NEW_VALUE if self.reached.contains(node) => {
                    Value { fill: Fill::Pale, ..data(NEW_VALUE) }
                }
                value => data(value),
            },
            Some(Process::Server(StoreState::Dynamo(it))) => {
                data(it.versions(0).map_or(0, |it| it.read().0))
            }
            Some(Process::Server(StoreState::Abd(it))) => data(it.versioned_value(0).value),
            _ => return self.looks[node.index()].clone(),
        };
        Look { value, ..Look::default() }
    }

    fn value(&self, message: &InFlightMessage<Msg>) -> Option<Value> {
        match &message.msg {
            WireMessage::Request(_, Op::Write(_, value), _)
            | WireMessage::Response(_, Outcome::Read(value, _), _) => Some(data(*value)),
            WireMessage::Peer(message) => self.peer_value(message),
            WireMessage::Request(..) => Some(word(tr!("read"))),
            WireMessage::Response(_, Outcome::Written, _) => Some(word(tr!("ok"))),
            WireMessage::Response(_, Outcome::Refused, _) => Some(word(tr!("no"))),
            _ => Some(Value::default()),
        }
    }

    /// A preview has no inboxes.
    fn inbox_text(&self, _: NodeId, _: &Msg) -> String {
        String::new()
    }
}
