//! Follows each pending request through the cluster, and records its attempts: why one has failed,
//! which replies it waits for, or where its value came from.

use super::Record;
use super::request::{
    AttemptReport, Circumstance, Failure, Hop, Origin, Reply, Silence, is_chance,
};
use diagram_kit::record::Attempt;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, OpId, Outcome, Value};
use protocols::store::reason::{Obstacle, Reason};
use sim::LossReason;

/// The progress of one pending request.
#[derive(Clone)]
struct Path {
    id: OpId,
    /// The number of the latest attempt.
    attempt: u8,
    holder: Option<NodeId>,
    /// The sender and the receiver of the latest message that forwarded the request.
    forward: Option<(NodeId, NodeId)>,
    /// The circumstance, or `None` while the holder works on the request.
    latest: Option<Failure>,
    /// The latest obstacle that a server has reported.
    obstacle: Option<Failure>,
    /// The latest reported wait of this attempt.
    waiting: Option<(NodeId, Circumstance)>,
    origin: Option<(Value, Origin)>,
    /// The latest loss between each holder and each other server, with true if it was down.
    losses: Vec<(NodeId, NodeId, LossReason, bool)>,
}

impl Path {
    /// Adds the faults of the silent servers to an obstacle. A server that has forwarded the request
    /// knows only that the answer is missing, so a later event on the path replaces its obstacle.
    fn blocked_by(
        &self,
        obstacle: Obstacle,
        (at, node): (Time, NodeId),
        paused: NodeSet,
    ) -> Failure {
        let silent =
            if let Obstacle::TooFewReplies(set, _) = obstacle { set } else { NodeSet::default() };
        let is_forwarded = self
            .forward
            .is_some_and(|(from, to)| from == node && silent == NodeSet::from_iter([to]));
        let later = self.latest.filter(|it| !matches!(it.circumstance, Circumstance::InFlight(_)));
        if let Some(later) = later.filter(|_| is_forwarded) {
            return later;
        }
        let mut silence = Silence { paused: paused.intersection(silent), ..Silence::default() };
        let losses = self.losses.iter().filter(|loss| loss.0 == node && silent.contains(loss.1));
        for &(_, peer, reason, is_down) in losses {
            if is_down {
                silence.down.insert(peer);
            }
            match reason {
                LossReason::Cut => _ = silence.blocked.insert(peer),
                LossReason::Down => {}
                _ => _ = silence.lost.insert(peer),
            }
        }
        Failure {
            is_forwarded,
            ..Failure::new(at, node, Circumstance::Obstacle(obstacle, silence))
        }
    }

    fn report(&self, at: Time, report: AttemptReport, record: &mut Record) {
        record.shared.requests.report(at, self.id, self.attempt, report);
    }

    /// Records the circumstance in which the attempt waits, if that has changed.
    fn wait(&mut self, at: Time, present: Option<Failure>, record: &mut Record) {
        let summary = present.map(|it| (it.node, it.circumstance));
        if std::mem::replace(&mut self.waiting, summary) != summary {
            self.report(at, AttemptReport::Waiting(present.map(Box::new)), record);
        }
    }

    fn fail(&self, at: Time, failure: Failure, record: &mut Record) {
        self.report(at, AttemptReport::Failed(Box::new(failure)), record);
    }
}

/// The paths of the pending requests. Each client has at most one.
#[derive(Clone, Default)]
pub(super) struct Tracker {
    paths: Vec<Path>,
    /// The request that has just timed out at a holder which is running.
    timed_out: Option<Path>,
    /// The latest executed write of each client, with its first log index.
    executed: Vec<(OpId, u32)>,
}

impl Tracker {
    fn path(&mut self, id: OpId) -> Option<&mut Path> {
        self.paths.iter_mut().find(|path| path.id == id)
    }

    pub fn on_client_note(&mut self, at: Time, note: ClientNote, record: &mut Record) {
        let (ClientNote::Invoked(id, _) | ClientNote::Returned(id, _)) = note;
        let index = self.paths.iter().position(|path| path.id.client == id.client);
        let path = index.map(|index| self.paths.swap_remove(index));
        let (ClientNote::Returned(_, outcome), Some(path)) = (note, path) else {
            return self.paths.push(Path {
                id,
                attempt: 0,
                holder: None,
                forward: None,
                latest: None,
                obstacle: None,
                waiting: None,
                origin: None,
                losses: Vec::new(),
            });
        };
        match outcome {
            Outcome::Read(value, _) => {
                // Two attempts of a read may have found different values.
                if let Some((_, origin)) = path.origin.filter(|(chosen, _)| *chosen == value) {
                    path.report(at, AttemptReport::Read(origin), record);
                }
            }
            Outcome::Written => {}
            Outcome::Refused | Outcome::Unknown => self.on_failed_attempt(at, path, record),
        }
    }

    /// Records the circumstance of an attempt that its client has just given up.
    fn on_failed_attempt(&mut self, at: Time, path: Path, record: &mut Record) {
        match (path.latest, path.holder) {
            (None, None) => {}
            (Some(failure), holder) if holder.is_none() || !failure.is_chance() => {
                path.fail(at, failure, record);
            }
            (_, Some(node)) if record.paused_at(at).contains(node) => {
                path.fail(at, Failure::new(at, node, Circumstance::Paused), record);
            }
            _ => self.timed_out = Some(path),
        }
    }

    /// Records the condition for which the holder of an attempt that has just timed out is waiting,
    /// and each change of the replies that a retry lacks.
    pub fn after_step(
        &mut self,
        at: Time,
        obstacle: &dyn Fn(NodeId, OpId) -> Option<Obstacle>,
        record: &mut Record,
    ) {
        let paused = record.paused_at(at);
        let waiting = |path: &Path| {
            let node = path.holder?;
            Some(path.blocked_by(obstacle(node, path.id)?, (at, node), paused))
        };
        if let Some(path) = self.timed_out.take()
            && let Some(failure) = waiting(&path).or(path.latest)
        {
            path.fail(at, failure, record);
        }
        let lacks_replies = |it: &Failure| {
            matches!(it.circumstance, Circumstance::Obstacle(Obstacle::TooFewReplies(..), _))
                && !it.is_forwarded
                && !paused.contains(it.node)
        };
        for path in self.paths.iter_mut().filter(|path| path.attempt > 1) {
            path.wait(at, waiting(path).filter(lacks_replies), record);
        }
    }

    pub fn on_reason(&mut self, at: Time, node: NodeId, reason: Reason, record: &mut Record) {
        match reason {
            Reason::Failed(id, obstacle) => {
                let Some(path) = self.path(id) else { return };
                path.obstacle = Some(path.blocked_by(obstacle, (at, node), record.paused_at(at)));
                path.latest = path.obstacle;
            }
            Reason::Read(id, value, source) => {
                let Some(path) = self.path(id) else { return };
                path.origin = Some((value, Origin { at, node, source }));
            }
            Reason::Counted(id, from, value) => {
                let Some(path) = self.path(id) else { return };
                path.report(at, AttemptReport::Reply(Reply { at, from, value }), record);
            }
            Reason::Executed(id, index) if !self.is_first_or_repeated(id, index) => {}
            _ => record.reasons.push((at, node, reason)),
        }
    }

    /// Returns false if a replica only executes a write that another has executed at that index.
    fn is_first_or_repeated(&mut self, id: OpId, index: u32) -> bool {
        match self.executed.iter_mut().find(|(last, _)| last.client == id.client) {
            Some((last, last_index)) if id <= *last => return index > *last_index,
            Some(last) => *last = (id, index),
            None => self.executed.push((id, index)),
        }
        true
    }

    /// Notes that a client has sent its request to `server`, for the first time or again.
    pub fn on_attempt(&mut self, at: Time, id: OpId, server: NodeId, record: &mut Record) {
        if let Some(previous) = self.path(id).filter(|path| path.attempt > 0).cloned() {
            self.on_failed_attempt(at, previous, record);
        }
        let Some(path) = self.path(id) else { return };
        (path.attempt, path.waiting) = (path.attempt + 1, None);
        let attempt = Attempt { request: id, number: path.attempt, server, sent: at };
        record.shared.requests.add_attempt(attempt);
    }

    /// Notes that a message on the path of a request was sent or lost.
    pub fn on_hop(&mut self, id: OpId, event: Failure) {
        let Some(path) = self.path(id) else { return };
        if let Circumstance::InFlight(Hop { to, is_answer: false }) = event.circumstance
            && event.node != id.client
        {
            path.forward = Some((event.node, to));
        }
        // The answer of a server that has reported an obstacle is a refusal, whatever happens to it.
        let is_refusal = matches!(event.circumstance, Circumstance::InFlight(hop) | Circumstance::Lost(hop, _) if hop.is_answer)
            && path.latest.is_some_and(|it| {
                it.node == event.node && matches!(it.circumstance, Circumstance::Obstacle(..))
            });
        if !is_refusal {
            path.latest = Some(event);
        }
    }

    /// Notes that a message on the path of a request has arrived. A client is no `holder`.
    pub fn on_arrival(&mut self, id: OpId, holder: Option<NodeId>) {
        if let Some(path) = self.path(id) {
            (path.holder, path.latest) = (holder, None);
        }
    }

    /// Notes that a response without success is under way or lost. It passes on the latest obstacle.
    pub fn on_failure_response(&mut self, id: OpId, outcome: Outcome, loss: Option<LossReason>) {
        if let Some(path) = self.path(id) {
            let is_refusal_lost = outcome == Outcome::Refused && loss.is_some_and(is_chance);
            path.holder = None;
            path.latest = path.obstacle.map(|it| Failure { is_refusal_lost, ..it });
        }
    }

    /// Notes a lost message between two servers, and the request that it serves, if any.
    pub fn on_loss(
        &mut self,
        (at, ends): (Time, [NodeId; 2]),
        served: Option<OpId>,
        reason: LossReason,
        record: &mut Record,
    ) {
        let (down, paused) = (record.down_at(at), record.paused_at(at));
        for path in self.paths.iter_mut().filter(|path| served.is_none_or(|id| id == path.id)) {
            for [holder, peer] in [ends, [ends[1], ends[0]]] {
                // A peer is not to blame for a message that found the holder down.
                if path.holder == Some(holder) && (reason != LossReason::Down || peer == ends[1]) {
                    path.losses.retain(|loss| (loss.0, loss.1) != (holder, peer));
                    path.losses.push((
                        holder,
                        peer,
                        reason,
                        peer == ends[1] && down.contains(peer),
                    ));
                }
            }
            // No step follows a loss, although it may explain a wait.
            if let Some((node, Circumstance::Obstacle(obstacle, _))) = path.waiting {
                path.wait(at, Some(path.blocked_by(obstacle, (at, node), paused)), record);
            }
        }
    }

    pub fn on_crash(&mut self, at: Time, node: NodeId) {
        for path in self.paths.iter_mut().filter(|path| path.holder == Some(node)) {
            path.latest = path.latest.or(Some(Failure::new(at, node, Circumstance::Crashed)));
        }
    }
}
