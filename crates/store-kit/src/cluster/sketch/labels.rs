//! The values, fills and words of a store's sketch.

use super::stores::{Payload, SketchedStore};
use crate::cluster::store::{self, Cluster, Msg, NEVER_WRITTEN, Role, SHOWN_KEY, World};
use crate::cluster::{ClientOperation, ClusterReport, newest_value, text};
use diagram_kit::parts::text::name;
use diagram_kit::sketch::Labels;
use figure::sketch::{self, Fill, Look, Status};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{ClientNote, Note, Op, OpId, Outcome, Value, WireMessage};
use scene::Token;
use sim::{InFlightMessage, MsgId, SimEvent};

/// The number of received values that are remembered for each process.
const RECEIVED_MAX: usize = 32;

/// The labels of one run, with the progress of its replay.
pub struct StoreLabels<'a, S> {
    store: &'a S,
    report: ClusterReport<'a>,
    /// The write of the value with which the scene starts.
    initial: Option<Op>,
    now: Time,
    /// The number of operations that have begun.
    invoked: usize,
    processes: Vec<Progress<'a>>,
    /// The values whose writes a server has confirmed, oldest first.
    confirmed: Vec<Value>,
}

/// The past of one process, as far as it affects the picture.
#[derive(Clone, Default)]
struct Progress<'a> {
    /// A client's latest operation, and the time from which it waits for its server.
    operation: Option<&'a ClientOperation>,
    waits_since: Option<Time>,
    /// The latest values that have reached the process, newest first.
    received: Vec<Value>,
    /// The values that other servers have sent to the process, until they arrive.
    expected: Vec<(MsgId, Value)>,
    is_down: bool,
    /// The arrival time of the last message, if it was a read.
    queried_at: Option<Time>,
    /// The heartbeats by which a leader checks for a read that it still leads, until they arrive.
    leader_checks: Vec<MsgId>,
    /// True if the last message that arrived had a value, or was a leader's check.
    owes_ack: bool,
    /// The sender, the contents and the operation of each sender's last message, if it was lost.
    missed: Vec<(NodeId, Payload, Option<OpId>)>,
}

fn value_text(value: Value) -> String {
    text::value_or(value, "\u{2013}")
}

impl<'a, S: SketchedStore> StoreLabels<'a, S> {
    pub fn new(store: &'a S, report: ClusterReport<'a>, initial: Option<Op>) -> Self {
        let processes = vec![Progress::default(); report.names.nodes.into()];
        Self {
            store,
            report,
            initial,
            now: Time::ZERO,
            invoked: 0,
            processes,
            confirmed: Vec::new(),
        }
    }

    fn payload(&self, from: NodeId, to: NodeId, message: &Msg<S>) -> Payload {
        let payload = match message {
            WireMessage::Request(_, op, _) => (*op).into(),
            WireMessage::Response(id, outcome, _) => Payload::Response(*id, *outcome),
            WireMessage::Peer(message) => self.store.payload(from, to, message),
        };
        let Payload::Response(id, outcome) = payload else { return payload };
        Payload::Response(id, self.report.analysis.checked_outcome(id, outcome))
    }

    fn identity(&self, it: &InFlightMessage<Msg<S>>) -> (NodeId, Payload, Option<OpId>) {
        (it.from, self.payload(it.from, it.to, &it.msg), text::operation::<S>(&it.msg))
    }

    /// Returns true if a message that is being sent is a heartbeat that a read has caused.
    fn is_leader_check(&self, it: &InFlightMessage<Msg<S>>) -> bool {
        self.store.has_logs()
            && self.processes[it.from.index()].queried_at == Some(it.sent)
            && self.payload(it.from, it.to, &it.msg) == Payload::Routine
    }

    fn is_newest(&self, value: Value) -> bool {
        self.initial != Some(Op::Write(SHOWN_KEY, value))
            && newest_value(self.report.operations(), self.now) == Some(value)
    }

    fn server_look(&self, node: NodeId, state: &S::State) -> Look {
        let (view, uncommitted) = (S::server_view(state), S::uncommitted(state));
        let mut values = S::sibling_values(state);
        if values.is_empty() {
            values.push(uncommitted.unwrap_or(view.value));
        }
        let newest = values.iter().copied().find(|value| self.is_newest(*value));
        let is_confirmed =
            |value| self.store.has_logs() || self.confirmed.iter().rev().any(|it| *it == value);
        let fill = match newest {
            _ if uncommitted.is_some() => Fill::Pale,
            Some(value) if is_confirmed(value) => Fill::Solid,
            Some(_) => Fill::Pale,
            None => Fill::Hollow,
        };
        let mut operations = self.processes.iter().filter_map(|it| it.operation);
        let is_coordinator = operations.any(|it| {
            self.report.homes[it.id.client.index()] == node
                && newest.is_some_and(|value| it.op == Op::Write(SHOWN_KEY, value))
        });
        let remark = match view.role {
            Role::Leader => Some((tr!("leader"), Token::Ink)),
            Role::Candidate => Some((tr!("candidate"), Token::Muted)),
            Role::Peer if fill == Fill::Pale && is_coordinator => {
                Some((tr!("not confirmed"), Token::Muted))
            }
            _ => Some((view.special_role, Token::Muted)).filter(|(role, _)| !role.is_empty()),
        };
        let text = values.into_iter().map(value_text).collect::<Vec<_>>().join(" ");
        Look {
            value: sketch::Value::new(text, fill),
            status: if self.store.is_byzantine(node) { Status::Byzantine } else { Status::Running },
            remark: remark.map(|(text, token)| (text.to_owned(), token)),
        }
    }

    fn client_remark(&self, client: &Progress<'_>) -> Option<(String, Token)> {
        let operation = client.operation?;
        let named = |value| match operation.op.key() {
            SHOWN_KEY => text::value_or(value, tr!("value" => "empty")),
            key => text::register(key, value),
        };
        Some(match (operation.op, operation.ended_by(self.now)) {
            (_, Some(Outcome::Refused)) => (tr!("refused").into(), Token::Red),
            (_, Some(Outcome::Unknown)) => (tr!("timed out").into(), Token::Red),
            (op, Some(_)) if Some(op) == self.initial => return None,
            (_, Some(Outcome::Read(value, _))) if operation.stale.is_some() => {
                (tr!("read {value}: stale", value = named(value)), Token::Red)
            }
            (_, Some(Outcome::Read(value, _))) => {
                (tr!("result" => "read {value}", value = named(value)), Token::Ink)
            }
            (Op::Write(_, value), Some(_)) => {
                (tr!("wrote {value}", value = named(value)), Token::Blue)
            }
            _ => client.waits_since.map(|_| (tr!("still waiting…").into(), Token::Muted))?,
        })
    }

    /// Returns the client of an operation, unless that client has begun a later one.
    fn client_of(&mut self, id: OpId) -> Option<&mut Progress<'a>> {
        let client = &mut self.processes[id.client.index()];
        client.operation.is_some_and(|it| it.id == id).then_some(client)
    }

    fn on_response(&mut self, id: OpId, outcome: Outcome) {
        let now = self.now;
        let Some(client) = self.client_of(id) else { return };
        // A client does not wait for a server that answers at once.
        client.waits_since.take_if(|since| *since == now);
        if let (Some(Op::Write(_, value)), Outcome::Written) =
            (client.operation.map(|it| it.op), outcome)
        {
            self.confirmed.push(value);
        }
    }

    fn on_message_end(&mut self, flight: &InFlightMessage<Msg<S>>, is_lost: bool) {
        let (now, identity @ (from, payload, _)) = (self.now, self.identity(flight));
        if let WireMessage::Request(id, ..) | WireMessage::Response(id, ..) = flight.msg
            && let Some(client) = self.client_of(id)
        {
            client.waits_since.get_or_insert(now);
        }
        let receiver = &mut self.processes[flight.to.index()];
        receiver.expected.retain(|(id, _)| *id != flight.id);
        let is_check = receiver.leader_checks.contains(&flight.id);
        receiver.leader_checks.retain(|id| *id != flight.id);
        if is_lost && matches!(payload, Payload::Routine | Payload::Repair(_)) {
            return;
        }
        receiver.missed.retain(|it| it.0 != from);
        if is_lost {
            return receiver.missed.push(identity);
        }
        receiver.owes_ack = is_check || matches!(payload, Payload::Copy(_));
        receiver.queried_at = (payload == Payload::Query).then_some(now);
        if let Payload::Write(value) | Payload::Copy(value) | Payload::Repair(value) = payload {
            receiver.received.retain(|it| *it != value);
            receiver.received.insert(0, value);
            receiver.received.truncate(RECEIVED_MAX);
        }
    }
}

impl<S: SketchedStore> Labels<Cluster<S>> for StoreLabels<'_, S> {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<S>>) {
        self.now = at;
        match *event {
            SimEvent::Noted(node, Note::Client(ClientNote::Invoked(..))) => {
                let operation = self.report.analysis.operations().get(self.invoked);
                self.processes[node.index()] = Progress { operation, ..Progress::default() };
                self.invoked += 1;
            }
            SimEvent::Sent(&InFlightMessage {
                msg: WireMessage::Response(id, outcome, _), ..
            }) => {
                self.on_response(id, outcome);
            }
            SimEvent::Sent(it) if self.is_leader_check(it) => {
                self.processes[it.to.index()].leader_checks.push(it.id);
            }
            SimEvent::TimedOut(node, ..) => self.processes[node.index()].queried_at = None,
            SimEvent::Sent(it) if it.loss.is_none() => {
                if let Payload::Copy(value) | Payload::Repair(value) =
                    self.payload(it.from, it.to, &it.msg)
                {
                    self.processes[it.to.index()].expected.push((it.id, value));
                }
            }
            SimEvent::Arrived(flight) => self.on_message_end(flight, false),
            SimEvent::Lost(flight, _) => self.on_message_end(flight, true),
            SimEvent::Crashed(node) => {
                let process = &mut self.processes[node.index()];
                (process.operation, process.is_down) = (None, true);
            }
            SimEvent::Restarted(node, is_wiped) => {
                let process = &mut self.processes[node.index()];
                process.is_down = false;
                process.received.retain(|_| !is_wiped);
            }
            _ => {}
        }
    }

    fn look(&self, world: &World<S>, node: NodeId) -> Look {
        match store::server(world, node) {
            Some(state) => self.server_look(node, state),
            None => Look {
                remark: self.client_remark(&self.processes[node.index()]),
                ..Look::default()
            },
        }
    }

    fn value(&self, message: &InFlightMessage<Msg<S>>) -> Option<sketch::Value> {
        let [sender, receiver] = [message.from, message.to].map(|it| &self.processes[it.index()]);
        let (identity @ (_, payload, _), is_lost) =
            (self.identity(message), message.loss.is_some() || receiver.is_down);
        let is_news = |value| {
            value != NEVER_WRITTEN
                && !receiver.received.contains(&value)
                && !receiver.expected.iter().any(|it| it.1 == value && it.0 != message.id)
        };
        let word = match payload {
            // One lost message represents all its lost repetitions.
            _ if is_lost && receiver.missed.contains(&identity) => return None,
            Payload::Repair(value) if is_lost || !is_news(value) => return None,
            Payload::Ack if !sender.owes_ack => return None,
            Payload::Routine if self.is_leader_check(message) => "?",
            Payload::Routine => return None,
            Payload::Write(value)
            | Payload::Copy(value)
            | Payload::Repair(value)
            | Payload::Response(_, Outcome::Read(value, _)) => {
                let fill = if self.is_newest(value) { Fill::Solid } else { Fill::Hollow };
                return Some(sketch::Value::new(value_text(value), fill));
            }
            Payload::Query => "?",
            Payload::Ack | Payload::Response(_, Outcome::Written) => tr!("message" => "ok"),
            Payload::Response(..) => tr!("message" => "error"),
            Payload::Ballot => tr!("vote?"),
            Payload::Vote(true) => tr!("vote" => "yes"),
            Payload::Vote(false) => tr!("vote" => "no"),
        };
        Some(sketch::Value::new(word, Fill::Hollow))
    }

    fn inbox_text(&self, from: NodeId, message: &Msg<S>) -> String {
        // The receiver decides only whether a message is visible, so any will do.
        let contents = match (self.payload(from, from, message), message) {
            (_, WireMessage::Request(_, Op::Read(_), _)) => return tr!("read request").into(),
            (_, WireMessage::Request(_, Op::Write(_, value), _)) => {
                return tr!("write {value}", value = value_text(*value));
            }
            (
                Payload::Copy(value)
                | Payload::Repair(value)
                | Payload::Response(_, Outcome::Read(value, _)),
                _,
            ) => value_text(value),
            (_, WireMessage::Response(_, outcome, _)) => text::outcome_label(*outcome),
            (_, WireMessage::Peer(message)) => S::message_label(message),
        };
        tr!("{contents}, from {sender}", sender = name(self.report.names, from))
    }

    fn reads_clock(&self) -> bool {
        self.store.reads_clock()
    }
}
