//! The report on a cluster's run, with the queries that tasks and timeline marks need. The
//! submodules derive the verdicts and the metrics from it.

mod metrics;
mod verdicts;

use super::analysis::{ClientOperation, HistoryAnalysis, PropertyViolation, Tally};
use super::record::{EventKind, Record, StoreEvent};
use super::store::InvariantInfo;
use super::text;
use consistency::analysis::evidence::Ledger;
use consistency::history::session::Guarantee;
use figure::{Claim, Mark, MarkKind};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, OpId, Outcome, Value};
use sim::NodeNames;

/// The convergence property: replicas agree again after a partition heals.
pub const CONVERGED: Claim = ("converged", tr!(const "converged after the partition"));

/// The explanation of a verdict that waits for the first write.
pub(super) const NO_WRITE: &str = tr!(const "No write has been acknowledged yet.");

/// The results of a run as of one time, from which a diagram derives its verdicts and metrics.
#[derive(Clone, Copy)]
pub struct ClusterReport<'a> {
    /// The names of the processes.
    pub names: NodeNames,
    /// False if the picture's clients have no numbers, so that a cause must not use any.
    pub numbers_clients: bool,
    /// The home replica of each process.
    pub(super) homes: &'a [NodeId],
    /// The store's invariants.
    pub(super) invariants: &'static [InvariantInfo],
    /// True if the store elects leaders.
    pub(super) has_leaders: bool,
    /// The servers that act as leader at the playhead. Empty in a report on any other time.
    pub(super) leaders: NodeSet,
    /// True if the store discards one of two concurrent writes by design.
    pub(super) discards_concurrent_writes: bool,
    /// True if a Byzantine server answers reads with forged values.
    pub(super) has_forger: bool,
    /// True if each key belongs to only some of the servers.
    pub(super) has_key_owners: bool,
    /// The time that a client waits for a response before it retries or gives up.
    pub(super) timeout: Time,
    /// The longest election timeout, if the store has one that expires by itself.
    pub(super) election_timeout: Option<Time>,
    /// The delays of the links.
    pub(super) network: &'a sim::Network,
    /// The end of the run.
    pub(super) end: Time,
    /// The record of the run.
    pub record: &'a Record,
    /// The results of checking the history.
    pub(super) analysis: &'a HistoryAnalysis,
    /// The time that the report describes.
    pub now: Time,
}

impl<'a> ClusterReport<'a> {
    /// Returns the server to which a request was sent. It is usually the client's home.
    pub fn receiver(&self, request: &ClientOperation) -> NodeId {
        let first = self.record.request(request, request.invoked).attempts().next();
        first.map_or_else(|| self.home(request.id.client), |attempt| attempt.server)
    }

    /// Returns a client's home replica, whose side of a partition it shares.
    pub fn home(&self, client: NodeId) -> NodeId {
        self.homes[client.index()]
    }

    /// Returns true if a read had returned a value by `now`.
    pub fn has_answered_read(&self) -> bool {
        let mut operations = self.operations().iter();
        operations.any(|operation| matches!(operation.ended_by(self.now), Some(Outcome::Read(..))))
    }

    /// Returns true if a write had been acknowledged by the time `by`.
    pub(super) fn has_acknowledged_write(&self, by: Time) -> bool {
        // The record is complete up to the playhead, whereas the checker may still lag behind.
        let mut notes = self.record.history.iter().take_while(|(at, _)| *at <= by);
        notes.any(|(_, note)| matches!(note, ClientNote::Returned(_, Outcome::Written)))
    }

    /// Counts all operations by their outcome at `now`.
    pub fn total(&self) -> Tally {
        let mut total = Tally::default();
        self.analysis.operations().iter().for_each(|operation| total.count(operation, self.now));
        total
    }

    /// Like [`Self::total`], but without the write that prepares a script, which pictures omit.
    pub fn shown_total(&self) -> Tally {
        let mut total = Tally::default();
        let shown = self.operations().iter().filter(|it| !it.is_preparation());
        shown.for_each(|operation| total.count(operation, self.now));
        total
    }

    /// Returns true if a process had crashed or been paused by `now`.
    pub fn has_crash_or_pause(&self) -> bool {
        let mut events = self.record.events_until(self.now).iter();
        events.any(|event| matches!(event.kind, EventKind::Paused | EventKind::Crashed))
    }

    /// Returns the ledger of the lease and vote events up to `now`.
    pub fn evidence(&self) -> Ledger {
        self.record.evidence_at(self.now)
    }

    /// Returns the acknowledged writes that had been lost by `now`, in time order.
    fn lost_writes(&self) -> &[(Time, OpId, Value)] {
        &self.record.lost_writes
            [..self.record.lost_writes.partition_point(|(at, ..)| *at <= self.now)]
    }

    /// Returns a violation of a session guarantee, if one had occurred by `now`.
    pub fn guarantee_violation(&self, guarantee: Guarantee) -> Option<PropertyViolation> {
        self.analysis
            .guarantee_violation(guarantee)
            .filter(|violation| violation.violated_at <= self.now)
    }

    /// Returns the history of the whole run, for other checkers.
    pub fn history(&self) -> consistency::History<consistency::RegisterOp> {
        self.analysis.history()
    }

    /// Adds an explanation to a witness that another checker found in that history.
    pub fn explain(&self, witness: consistency::Witness) -> PropertyViolation {
        self.analysis.explain(witness)
    }

    /// Returns the linearizability violation, if one had occurred by `now`.
    pub fn linearizability_violation(&self) -> Option<&PropertyViolation> {
        self.analysis.violation_at(self.now)
    }

    /// Returns the first violation of the invariant `id` in the whole run.
    pub fn invariant_violation(&self, id: &str) -> Option<PropertyViolation> {
        let (at, _, violation) =
            self.record.violations.iter().find(|(.., violation)| violation.id == id)?;
        Some(PropertyViolation { violated_at: *at, ops: Vec::new(), why: violation.why.clone() })
    }

    /// Returns true if a link is cut at any time in the run.
    pub fn was_partitioned(&self) -> bool {
        self.record.connectivity_changes.iter().any(|connectivity| connectivity.is_partitioned)
    }

    /// Counts the operations invoked after each change of connectivity: first those on the side
    /// with the most replicas, then those on all other sides. Without a partition, both are empty.
    fn side_tallies(&self) -> Vec<(Tally, Tally)> {
        let changes = &self.record.connectivity_changes;
        let mut tallies = vec![<(Tally, Tally)>::default(); changes.len()];
        for operation in self.analysis.operations() {
            let past_count = changes.partition_point(|change| change.at <= operation.invoked);
            let index = past_count.saturating_sub(1);
            if changes[index].is_partitioned {
                let home = self.home(operation.id.client);
                let is_on_larger_side =
                    changes[index].components.first().is_some_and(|side| side.contains(home));
                let (in_larger, in_others) = &mut tallies[index];
                let tally = if is_on_larger_side { in_larger } else { in_others };
                tally.count(operation, self.now);
            }
        }
        tallies
    }

    /// Returns true if, by `now`, a read had returned a value older than an acknowledged write.
    pub fn has_stale_read(&self) -> bool {
        self.operations().iter().any(|op| op.answered_by(self.now) && op.stale.is_some())
    }

    /// Returns all client operations of the run, in order of invocation.
    pub fn operations(&self) -> &'a [ClientOperation] {
        self.analysis.operations()
    }

    /// Returns true if the history had violated linearizability by `now`.
    pub fn violates_linearizability(&self) -> bool {
        self.analysis.violation_at(self.now).is_some()
    }

    /// Returns true if, during one partition, the largest side answered a request while another
    /// side refused one or left one unanswered.
    pub fn smaller_side_refused(&self) -> bool {
        let refused = |tally: &Tally| tally.refused + tally.unanswered > 0;
        self.side_tallies().iter().any(|(larger, others)| larger.answered > 0 && refused(others))
    }

    /// Returns true if a leader crashed after a write was acknowledged, a new leader was elected,
    /// and no acknowledged write was lost.
    pub fn survived_leader_crash(&self) -> bool {
        let (mut leader, mut crashed_at) = (None, None);
        let written = |by: Time| self.has_acknowledged_write(by);
        let mut was_replaced = false;
        for event in self.record.events_until(self.now) {
            match event.kind {
                EventKind::Noted(StoreEvent::BecameLeader(_))
                    if crashed_at.is_some_and(|at| at < event.at) =>
                {
                    was_replaced = true;
                }
                EventKind::Noted(StoreEvent::BecameLeader(_)) => leader = Some(event.node),
                EventKind::Crashed if leader == Some(event.node) && written(event.at) => {
                    crashed_at = Some(event.at);
                }
                _ => {}
            }
        }
        was_replaced && self.lost_writes().is_empty()
    }

    /// Returns the timeline marks for the run's partitions, heals, crashes, restarts and elections.
    pub fn marks(&self) -> Vec<Mark> {
        let mut marks = Vec::new();
        for pair in self.record.connectivity_changes.windows(2) {
            let (kind, label) = match (pair[0].is_partitioned, pair[1].is_partitioned) {
                (false, true) => (MarkKind::Cut, tr!("partition starts")),
                (true, true) if pair[0].components != pair[1].components => {
                    (MarkKind::Cut, tr!("partition changes"))
                }
                (true, false) => (MarkKind::Heal, tr!("partition heals")),
                _ => continue,
            };
            marks.push(Mark { at: pair[1].at, kind, label: label.to_owned() });
        }
        for event in &self.record.events {
            let kind = match event.kind {
                EventKind::Crashed => MarkKind::Crash,
                EventKind::Restarted(_) => MarkKind::Restart,
                EventKind::Noted(StoreEvent::BecameLeader(_)) => MarkKind::Election,
                _ => continue,
            };
            let label = text::describe_event(self.names, event.node, &event.kind);
            marks.push(Mark { at: event.at, kind, label });
        }
        marks
    }
}
