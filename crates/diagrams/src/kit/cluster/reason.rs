//! The causes of a store's stale reads and failed requests, in plain words.
//!
//! A client's *home* is the replica that it talks to. A [`Reason`] is a sentence with *targets*,
//! the objects of the picture that the sentence refers to.

use super::analysis::{ClientOperation, connectivity_at};
use super::record::EventKind;
use super::report::ClusterReport;
use super::{NEVER_WRITTEN, text};
use crate::kit::parts::text::list;
use figure::{Headline, Reason, RunTarget, Tone};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, Outcome, Value};
use scene::Target;

impl ClusterReport<'_> {
    /// Returns the name of a process as pictures show it: `B` or `Client 2`.
    pub fn name(&self, node: NodeId) -> String {
        if node.0 < self.names.servers {
            self.names.name(node)
        } else {
            text::client(self.names, node)
        }
    }

    /// Returns the target of a process.
    pub fn target(&self, node: NodeId) -> Target {
        RunTarget::Process(&self.names.name(node)).into()
    }

    /// Returns the servers on the same side of any partition as `server`, at the time `at`.
    pub fn side_of(&self, server: NodeId, at: Time) -> NodeSet {
        let mut sides = connectivity_at(self.record, at).components.iter().copied();
        sides.find(|side| side.contains(server)).unwrap_or_default()
    }

    /// Returns the most recently elected leader, unless it had crashed or stepped down before `at`.
    pub fn leader_before(&self, at: Time) -> Option<NodeId> {
        let mut leader = None;
        for event in self.record.events.iter().take_while(|event| event.at < at) {
            match event.kind {
                EventKind::BecameLeader(_) => leader = Some(event.node),
                EventKind::Crashed | EventKind::SteppedDown | EventKind::Deposed(..) => {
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
        let index = missed_write.or(earlier_in_violation)?;
        // An empty register is the correct answer once the newer value has expired.
        let period = operations[index].invoked..=read.ended?;
        let mut events = self.record.events.iter().filter(|event| period.contains(&event.at));
        if old == NEVER_WRITTEN && events.any(|event| event.kind == EventKind::Expired(key)) {
            return None;
        }
        match (operations[index].op, operations[index].outcome?) {
            (Op::Write(_, value), _) | (_, Outcome::Read(value, _)) => {
                (value != old).then_some((index, value))
            }
            _ => None,
        }
    }

    /// Returns the cause of a stale read or a failed request as a clause, if the record shows one.
    pub fn cause(&self, operation: &ClientOperation) -> Option<String> {
        let home = self.home(operation.id.client);
        let ended = operation.ended?;
        let side = self.side_of(home, operation.invoked);
        if let (Op::Read(key), Some((index, value))) = (operation.op, self.newer_value(operation)) {
            let newer = &self.operations()[index];
            let value = text::assignment(key, value);
            let source = self.home(newer.id.client);
            let is_separated = |at| !self.side_of(home, at).contains(source);
            return Some(if is_separated(newer.invoked) && is_separated(ended) {
                format!("{value} could not cross the partition")
            } else {
                format!("its answer came from a copy without {value}")
            });
        }
        if operation.answered_by(ended) {
            return None;
        }
        let is_refused = operation.outcome == Some(Outcome::Refused);
        let fenced = self.record.events.iter().find_map(|event| match event.kind {
            EventKind::Fenced(token, id) if is_refused && id == operation.id => Some(token),
            _ => None,
        });
        if let Some(token) = fenced {
            return Some(format!("the storage has rejected the old token {token}"));
        }
        let outages = self.record.outages(ended);
        // An outage that has ended does not explain a refusal.
        let is_down = outages.iter().any(|outage| {
            outage.covers(home, operation.invoked) && !(is_refused && outage.to < ended)
        });
        let stopped_neighbour = outages.iter().find(|outage| {
            outage.to > operation.invoked && side.contains(outage.node) && !self.has_leaders
        });
        if is_down {
            Some(format!("its replica {} is not running", self.name(home)))
        } else if operation.lost_in_network {
            Some("the request or its answer was lost".to_owned())
        } else if side.len() < self.names.servers.into() {
            let is_minority = 2 * side.len() <= self.names.servers.into();
            let names = list(self.names, side);
            let verb = if side.len() == 1 { "is" } else { "are" };
            let lacks_leader =
                self.leader_before(ended).is_none_or(|leader| !side.contains(leader));
            match (self.has_leaders, is_minority) {
                (true, true) => Some(format!("{names} {verb} not a majority")),
                (true, false) => lacks_leader.then(|| "its side has no leader yet".to_owned()),
                (false, _) => Some(match stopped_neighbour.map(|outage| self.name(outage.node)) {
                    Some(stopped) => format!("its side has only {names}, and {stopped} was down"),
                    None => format!("its side of the partition has only {names}"),
                }),
            }
        } else {
            let is_leaderless = self.has_leaders && self.leader_before(ended).is_none();
            is_leaderless.then(|| "there is no leader".to_owned())
        }
    }

    /// Returns the plain answer to "Why?" about a result on linearizability or availability.
    pub fn reason(&self, headline: &Headline) -> Option<Reason> {
        let operations = self.operations();
        match (headline.verdict?, headline.tone) {
            ("linearizable", Tone::Violated) => {
                let (_, later) = self.linearizability_violation()?.ordered_pair(operations)?;
                self.stale_read_reason(later)
            }
            ("available", Tone::Violated) => {
                let has_failed = |op: &ClientOperation| {
                    !op.lost_in_network
                        && op.ended_by(self.now).is_some()
                        && !op.answered_by(self.now)
                };
                self.failure_reason(operations.iter().rposition(has_failed)?)
            }
            ("linearizable", Tone::Holds) => {
                let is_read =
                    |op: &ClientOperation| matches!(op.ended_by(self.now), Some(Outcome::Read(..)));
                let text = "Every read so far returned the value of the latest finished write, or of \
                            a write in progress. One copy of the data could have given the same answers.";
                Some(Reason::new(
                    text,
                    self.operation_targets(operations.iter().rposition(is_read)?),
                ))
            }
            _ => None,
        }
    }

    /// Returns the reason why the read with this index returned an old value.
    pub fn stale_read_reason(&self, index: usize) -> Option<Reason> {
        let read = &self.operations()[index];
        let (Op::Read(key), Outcome::Read(old, _)) = (read.op, read.outcome?) else { return None };
        let (earlier, new) = self.newer_value(read)?;
        let other = &self.operations()[earlier];
        let verb = if let Op::Read(_) = other.op { "reading" } else { "writing" };
        let text = format!(
            "{} had finished {verb} {} before {} began to read. The read still returned {}, because {}.",
            self.name(other.id.client),
            text::assignment(key, new),
            self.name(read.id.client),
            text::assignment(key, old),
            self.cause(read)?
        );
        let mut targets = self.operation_targets(index);
        targets.push(RunTarget::Operation(earlier).into());
        Some(Reason::new(text, targets))
    }

    /// Returns the reason why the request with this index failed.
    pub fn failure_reason(&self, index: usize) -> Option<Reason> {
        let operation = &self.operations()[index];
        let result = match operation.outcome? {
            Outcome::Refused => "was refused",
            _ => "got no answer in time",
        };
        let cause =
            self.cause(operation).unwrap_or_else(|| "too few replicas answered in time".to_owned());
        let text = format!(
            "An available store answers every request. {}'s request to {} {result}, because {cause}.",
            self.name(operation.id.client),
            text::request_label(operation.op)
        );
        Some(Reason::new(text, self.operation_targets(index)))
    }

    /// Returns the targets of the operation with this index, of its client and of that client's
    /// replica.
    pub fn operation_targets(&self, index: usize) -> Vec<Target> {
        let client = self.operations()[index].id.client;
        vec![
            RunTarget::Operation(index).into(),
            self.target(client),
            self.target(self.home(client)),
        ]
    }
}
