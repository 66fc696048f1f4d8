//! Checks each reply and each decision when it is made.

use super::{INITIAL_VALUE, Request, World};
use crate::protocol::{Protocol, ValueId};
use crate::script::ScriptError;
use crate::value::Value;
use challenge_format::{Goal, NODES_MAX, SystemModel, Workload};
use consistency::{RegisterChecker, RegisterOp, Status};
use i18n::tr;
use machine::{Progress, Time};

/// The end of a run that a protocol loses. A `read`, a `write` and the `other` read are indices
/// into the requests, and a `line` is the line of the script that has replied or decided.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Violation {
    /// A read has returned a value that nobody wrote.
    Unwritten { read: usize, value: i64, line: u32 },
    /// The read of a set has returned a value twice.
    Repeated { read: usize, value: i64, line: u32 },
    /// No order of the requests explains a read's value.
    NotLinearizable { read: usize, line: u32 },
    /// Two reads differ after the network has settled.
    Diverged { read: usize, other: usize, line: u32 },
    /// After the network has settled, all nodes have returned the last write of no client.
    Overwritten { read: usize, line: u32 },
    /// After the network has settled, the read of a set lacks an acknowledged value.
    Missing { read: usize, write: usize, line: u32 },
    /// A node has decided differently from the node `other`, which can be the node itself.
    Disagreement { node: u8, value: u8, other: u8, line: u32 },
    /// A node has decided a value that no node proposed.
    Unproposed { node: u8, value: i64, line: u32 },
    /// The node waits forever. If the run never ends, its last `cycle` steps repeat.
    Stuck { node: u8, cycle: usize },
    /// The script has a mistake, or exceeds a limit.
    Error(ScriptError),
}

impl Violation {
    /// Returns the goal that is violated, or `None` for an error.
    pub fn goal(&self, model: SystemModel) -> Option<Goal> {
        match self {
            Self::Error(_) => None,
            // A challenge with clients lists a safety goal first.
            Self::Unwritten { .. } | Self::Repeated { .. } => model.goals.iter().next(),
            Self::NotLinearizable { .. } => Some(Goal::Linearizable),
            Self::Diverged { .. } | Self::Overwritten { .. } | Self::Missing { .. } => {
                Some(Goal::Converges)
            }
            Self::Disagreement { .. } => Some(Goal::Agreement),
            Self::Unproposed { .. } => Some(Goal::Validity),
            Self::Stuck { .. } => model.liveness_goal(),
        }
    }
}

fn error(line: u32, message: impl Into<String>) -> Violation {
    Violation::Error(ScriptError::new(line, message))
}

impl World {
    /// Records a node's reply to the request `id`, and checks the value of a read.
    pub(super) fn reply(
        &mut self,
        protocol: &mut Protocol,
        node: u8,
        (id, value): (i64, Option<ValueId>),
        line: u32,
    ) -> Result<(), Violation> {
        let is_own = |request: &Request| request.node == node && i64::from(request.id) == id;
        let Some(read) = self.requests.iter().position(is_own) else {
            let message = tr!("Node {node} replies to request {id}, which it did not receive.");
            return Err(error(line, message));
        };
        let request = self.requests[read];
        // A repeated or late reply is ignored, and the reply to a write has no value to check.
        if request.is_answered || request.is_abandoned || request.is_write {
            self.requests[read].is_answered = !request.is_abandoned;
            return Ok(());
        }
        let value = value.map(|value| protocol.value(value));
        self.requests[read] = match self.model.workload {
            Workload::Set => Request { seen: self.read_set(read, value, line)?, ..request },
            _ => Request { value: self.read_register(read, value, line)?, ..request },
        };
        self.requests[read].is_answered = true;
        if self.model.goals.contains(Goal::Linearizable)
            && !protocol.check_history(self.encode_requests(), || is_linearizable(&self.requests))
        {
            return Err(Violation::NotLinearizable { read, line });
        }
        self.check_convergence(read, line)
    }

    /// Returns the index of the write of a value.
    fn write_of(&self, value: i64) -> Option<usize> {
        self.requests.iter().position(|it| it.is_write && i64::from(it.value) == value)
    }

    fn read_register(
        &self,
        read: usize,
        value: Option<&Value>,
        line: u32,
    ) -> Result<u8, Violation> {
        let Some(&Value::Int(value)) = value else {
            let message = tr!("The reply to a read needs an integer: reply(request, value).");
            return Err(error(line, message));
        };
        let is_known = value == i64::from(INITIAL_VALUE) || self.write_of(value).is_some();
        if is_known { Ok(value as u8) } else { Err(Violation::Unwritten { read, value, line }) }
    }

    /// Returns the bit set of the writes whose values a reply lists.
    fn read_set(&self, read: usize, value: Option<&Value>, line: u32) -> Result<u32, Violation> {
        let malformed = || {
            error(
                line,
                tr!("The reply to a read needs an array of integers: reply(request, [1, 2])."),
            )
        };
        let Some(Value::List(items)) = value else { return Err(malformed()) };
        items.iter().try_fold(0, |seen: u32, item| {
            let &Value::Int(value) = item else { return Err(malformed()) };
            let write = self.write_of(value).ok_or(Violation::Unwritten { read, value, line })?;
            match seen & 1 << write {
                0 => Ok(seen | 1 << write),
                _ => Err(Violation::Repeated { read, value, line }),
            }
        })
    }

    /// Checks a *final* read, which is one after the network has settled.
    fn check_convergence(&self, read: usize, line: u32) -> Result<(), Violation> {
        let Some(first_final_read) = self.settled.map(usize::from) else { return Ok(()) };
        let (requests, answer) = (&self.requests, self.requests[read]);
        let is_missing = |write: &usize| {
            let Request { is_write, is_answered, .. } = requests[*write];
            is_write && is_answered && answer.seen & 1 << write == 0
        };
        let is_set = self.model.workload == Workload::Set;
        if let Some(write) = (0..first_final_read).find(is_missing).filter(|_| is_set) {
            return Err(Violation::Missing { read, write, line });
        }
        let differs = |other: &usize| {
            let other = requests[*other];
            other.is_answered && (other.value, other.seen) != (answer.value, answer.seen)
        };
        if let Some(other) = (first_final_read..requests.len()).find(differs) {
            return Err(Violation::Diverged { read, other, line });
        }
        // Wait for all replicas, so that a wrong value at only one is reported as divergence.
        let has_answered =
            |node| requests[first_final_read..].iter().any(|it| it.node == node && it.is_answered);
        if !is_set && self.running_nodes().all(has_answered) && self.is_overwritten(answer.value) {
            return Err(Violation::Overwritten { read, line });
        }
        Ok(())
    }

    /// Returns true if the client that wrote a value has finished another write since. Every
    /// finished write overwrites the initial value.
    pub fn is_overwritten(&self, value: u8) -> bool {
        let write = self.write_of(value.into());
        let overwrites = |(index, later): (usize, &Request)| {
            let follows = |write: usize| {
                let write_request = self.requests[write];
                write < index && write_request.node == later.node && !write_request.is_abandoned
            };
            later.is_write && later.is_answered && write.is_none_or(follows)
        };
        self.requests.iter().enumerate().any(overwrites)
    }

    pub(super) fn decide(&mut self, node: u8, value: i64, line: u32) -> Result<(), Violation> {
        if !self.model.is_consensus() {
            return Err(error(line, tr!("This challenge has no decisions. Answer with reply().")));
        }
        let is_proposed = self.proposals.iter().flatten().any(|it| i64::from(*it) == value);
        if !is_proposed && self.model.goals.contains(Goal::Validity) {
            return Err(Violation::Unproposed { node, value, line });
        }
        let value = u8::try_from(value).ok().filter(|value| *value <= 1);
        let value = value.ok_or_else(|| error(line, tr!("A decision must be 0 or 1.")))?;
        let differs = |other: &u8| self.decisions[usize::from(*other)] == Some(1 - value);
        let other = self.nodes().find(differs);
        if let Some(other) = other.filter(|_| self.model.goals.contains(Goal::Agreement)) {
            return Err(Violation::Disagreement { node, value, other, line });
        }
        self.decisions[usize::from(node)] = Some(value);
        Ok(())
    }
}

/// Checks the requests with the checker of the diagrams.
///
/// Requests have no times, so the order of events is rebuilt: before each invocation come the
/// completions of its `predecessors`, the requests that had been answered by then.
fn is_linearizable(requests: &[Request]) -> bool {
    let operation = |request: &Request| match request.is_write {
        true => RegisterOp::Write(request.value.into()),
        false => RegisterOp::Read(request.value.into()),
    };
    let mut checker = RegisterChecker::default();
    let mut completed = 0;
    // Reports the completion of each request in the bit set that has not been reported yet.
    let mut complete = |checker: &mut RegisterChecker, set: u32| {
        let unreported = set & !completed;
        for (index, request) in requests.iter().enumerate() {
            if request.is_answered && unreported & (1 << index) != 0 {
                checker.ok(index as u32, Time::ZERO, operation(request));
            }
        }
        completed = set;
    };
    for (request, index) in requests.iter().zip(0..) {
        complete(&mut checker, request.predecessors);
        // An abandoned request stays open, so it needs a client of its own.
        let client = if request.is_abandoned { NODES_MAX as u8 + index } else { request.node };
        let key = 0;
        checker.invoke(Time::ZERO, client.into(), key, operation(request));
    }
    let all_requests = u32::MAX;
    complete(&mut checker, all_requests);
    while checker.advance(10_000) == Progress::Working {}
    // With so few clients, the check needs only a small part of its budget.
    debug_assert!(!matches!(checker.status(), Status::Unknown(_)));
    checker.status() != Status::Violated
}
