//! The recorded causes of a store's failed requests and old reads, and the answers to "Why?".
//!
//! A client's *home* is the replica that it talks to. A [`Reason`] is a sentence with *targets*,
//! the objects of the picture that the sentence refers to. The fact of a cause has the field `at`,
//! which is the time of the event that it rests on.

mod attempts;
mod failure;
mod holds;
mod read;
mod silence;

use super::analysis::ClientOperation;
use super::record::{EventKind, StoreEvent};
use super::report::ClusterReport;
use super::{NEVER_WRITTEN, text};
use diagram_kit::parts::text::{ids, list, shown_name};
use figure::{Cause, Fact, FactKind, Reason, RunTarget, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, Outcome, Value};
use scene::Target;

/// The largest number of servers that a cause lists by name.
const LISTED_MAX: usize = 5;

/// Creates a cause that rests on an event at the time `at`.
fn recorded(fact: Fact, at: Time, sentence: String) -> Cause {
    Cause::new(fact.with("at", at), sentence).rests_on(at)
}

impl ClusterReport<'_> {
    /// Returns the name of a process as pictures show it: `B` or `Client 2`.
    pub fn name(&self, node: NodeId) -> String {
        shown_name(self.names, node)
    }

    /// Returns the name of the sender or the receiver of a request's message, within a sentence.
    pub fn endpoint_name(&self, node: NodeId) -> String {
        if self.numbers_clients || node.index() < self.servers() {
            self.name(node)
        } else {
            tr!("the client").to_owned()
        }
    }

    /// Lists servers by name, or counts them if there are many.
    pub fn group(&self, servers: NodeSet) -> String {
        match servers.len() {
            count if count > LISTED_MAX => tr!("{count} replica" | "{count} replicas" % count),
            _ => list(self.names, servers),
        }
    }

    /// Starts the fact of a cause about a request at the process `node`.
    fn request_fact(&self, kind: FactKind, request: &ClientOperation, node: NodeId) -> Fact {
        let fact = Fact::new(kind).with("client", self.names.name(request.id.client));
        fact.with("operation", request.id.number).with("node", self.names.name(node))
    }

    /// Returns the servers on the same side of any partition as `server`, at the time `at`.
    pub fn side_of(&self, server: NodeId, at: Time) -> NodeSet {
        let mut sides = self.record.connectivity_at(at).components.iter().copied();
        sides.find(|side| side.contains(server)).unwrap_or_default()
    }

    /// Returns the typical delay of a message between two processes.
    fn delay(&self, from: NodeId, to: NodeId) -> Time {
        if from == to {
            Time::ZERO
        } else {
            self.network.delay(from, to, self.homes.len()).typical()
        }
    }

    /// Returns the most recently elected leader, unless it had crashed or stepped down before `at`.
    pub fn leader_before(&self, at: Time) -> Option<NodeId> {
        let mut leader = None;
        for event in self.record.events.iter().take_while(|event| event.at < at) {
            match event.kind {
                EventKind::Noted(StoreEvent::BecameLeader(_)) => leader = Some(event.node),
                EventKind::Crashed
                | EventKind::Noted(StoreEvent::SteppedDown | StoreEvent::Deposed(..)) => {
                    leader = leader.filter(|leader| *leader != event.node);
                }
                _ => {}
            }
        }
        leader
    }

    /// Returns the index and the value of an operation that had finished with a newer value before
    /// `read` began, if the read returned an old value.
    pub fn newer_value(&self, read: &ClientOperation) -> Option<(usize, Value)> {
        let (Op::Read(key), Outcome::Read(old, _)) = (read.op, read.outcome?) else { return None };
        if self.is_forged(read) {
            return None;
        }
        let operations = self.operations();
        let pair = self
            .linearizability_violation()
            .and_then(|violation| violation.ordered_pair(operations));
        let earlier_in_violation =
            pair.filter(|(_, later)| operations[*later].id == read.id).map(|(earlier, _)| earlier);
        let is_newer = |other: &ClientOperation| {
            other.answered_by(read.invoked)
                && matches!(other.op, Op::Write(name, value) if name == key && value != old)
        };
        // A stale read missed a finished write. Another read may still contradict an earlier
        // operation, which the violation of linearizability then names.
        let missed_write = read.stale.and_then(|_| operations.iter().rposition(is_newer));
        let index = missed_write.or(earlier_in_violation).or(read.inversion)?;
        // An empty register is the correct answer once the newer value has expired.
        let expiry = || self.record.expiry(key, operations[index].invoked, read.ended?);
        if old == NEVER_WRITTEN && expiry().is_some() {
            return None;
        }
        match (operations[index].op, operations[index].outcome?) {
            (Op::Write(_, value), _) | (_, Outcome::Read(value, _)) => {
                (value != old).then_some((index, value))
            }
            _ => None,
        }
    }

    /// Returns the recorded cause of a failed request, or of a read's old or forged value.
    /// A request without a recorded cause has none.
    pub fn cause(&self, operation: &ClientOperation) -> Option<Cause> {
        self.causes(operation).into_iter().reduce(|mut cause, background| {
            cause.sentence = sentences(&cause.sentence, &background.sentence);
            cause.basis.extend(background.basis);
            cause
        })
    }

    /// Returns the parts of [`Self::cause`]: the direct cause, and then the faults behind it.
    pub(super) fn causes(&self, operation: &ClientOperation) -> Vec<Cause> {
        let causes = match operation.outcome {
            Some(Outcome::Written) => None,
            Some(Outcome::Read(..)) => self.read_causes(operation),
            None | Some(Outcome::Refused | Outcome::Unknown) => self.failure_causes(operation),
        };
        causes.unwrap_or_default()
    }

    /// Returns the reason why the read with this index returned an old or forged value.
    pub fn stale_read_reason(&self, index: usize) -> Option<Reason> {
        let read = &self.operations()[index];
        let (Op::Read(key), Outcome::Read(..)) = (read.op, read.outcome?) else { return None };
        let (reader, old) = (self.name(read.id.client), text::read_result(read));
        let mut targets = self.operation_targets(index);
        if self.is_forged(read) {
            let text = tr!("{reader} read {old}, which no client had written.");
            return Some(Reason::new("forged-read", text, targets).because(self.cause(read)));
        }
        let (earlier, new) = self.newer_value(read)?;
        let other = &self.operations()[earlier];
        let (client, new) = (self.name(other.id.client), text::assignment(key, new));
        let is_own = other.id.client == read.id.client;
        let order = match other.op {
            Op::Read(_) if is_own => {
                tr!(
                    "{client} had already read {new}, and then read again.",
                    new = text::read_result(other)
                )
            }
            Op::Write(..) if is_own => {
                tr!("{client} had finished writing {new}, and then began to read.")
            }
            Op::Read(_) => {
                let new = text::read_result(other);
                tr!("{client} had finished reading {new} before {reader} began to read.")
            }
            Op::Write(..) => {
                tr!("{client} had finished writing {new} before {reader} began to read.")
            }
        };
        let home = self.receiver(read);
        let source = self.origin(read).map(|origin| origin.node);
        let key = text::key(key);
        let empty = text::empty();
        let result = match source.filter(|node| *node != home && node.index() < self.servers()) {
            Some(source) => {
                targets.retain(|target| *target != self.actor(home));
                targets.push(self.actor(source));
                let name = self.name(home);
                match text::found_empty(read) {
                    true => tr!("{name} forwarded the read, which still found {key} {empty}."),
                    false => tr!("{name} forwarded the read, which still returned {old}."),
                }
            }
            None if text::found_empty(read) => tr!("The read still found {key} {empty}."),
            None => tr!("The read still returned {old}."),
        };
        let text = sentences(&order, &result);
        targets.push(RunTarget::Operation(earlier).into());
        Some(Reason::new("stale-read", text, targets).because(self.cause(read)))
    }

    /// Returns the reason why the request with this index failed.
    pub fn failure_reason(&self, index: usize) -> Option<Reason> {
        let operation = &self.operations()[index];
        let (client, key) = (self.name(operation.id.client), text::key(operation.op.key()));
        let is_refused = operation.outcome? == Outcome::Refused;
        let result = match operation.op {
            Op::Read(_) if is_refused => tr!("{client}'s request to read {key} was refused."),
            Op::Read(_) => tr!("{client}'s request to read {key} got no answer in time."),
            Op::Write(key, value) => {
                let value = text::assignment(key, value);
                if is_refused {
                    tr!("{client}'s request to write {value} was refused.")
                } else {
                    tr!("{client}'s request to write {value} was not confirmed in time.")
                }
            }
        };
        let text = sentences(tr!("An available store answers every request."), &result);
        let kind = if is_refused { "request-refused" } else { "request-timed-out" };
        Some(Reason::new(kind, text, self.operation_targets(index)).because(self.cause(operation)))
    }

    /// Returns the targets of the operation with this index, of its client and of the replica
    /// to which it was sent.
    pub fn operation_targets(&self, index: usize) -> Vec<Target> {
        let client = self.operations()[index].id.client;
        vec![
            RunTarget::Operation(index).into(),
            self.actor(client),
            self.actor(self.receiver(&self.operations()[index])),
        ]
    }
}
