//! Follows each pending request through the cluster, and records why it failed or where its value
//! came from.
//!
//! A request travels from server to server as one message at a time, and so does its answer. Its
//! *circumstance* is the latest event on that path: a reason that a server reported, a lost message
//! or a crash. The server at which the path last arrived is its *holder*.

use super::Record;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{ClientNote, OpId, Outcome, Value};
use protocols::store::reason::{Obstacle, Reason, Source};
use sim::LossReason;

/// The latest recorded event on the path of a request that failed.
#[derive(Clone, Copy, Debug)]
pub struct Failure {
    /// The time of the event.
    pub at: Time,
    /// The holder of the request, or the sender of the message.
    pub node: NodeId,
    /// The event.
    pub circumstance: Circumstance,
    /// True if the client had retried the request before this event.
    pub is_retried: bool,
    /// True if the server has forwarded the request, and lacks only the answer to that message.
    pub is_forwarded: bool,
    /// True if a working link has lost the refusal that followed the event.
    pub is_refusal_lost: bool,
}

impl Failure {
    pub(super) fn new(at: Time, node: NodeId, circumstance: Circumstance) -> Self {
        Self {
            at,
            node,
            circumstance,
            is_retried: false,
            is_forwarded: false,
            is_refusal_lost: false,
        }
    }

    /// Returns true if the request has found no leader, or has lost it.
    #[must_use]
    pub fn is_leaderless(&self) -> bool {
        use Obstacle::{NoLeader, NotLeader, SteppedDown};
        matches!(
            self.circumstance,
            Circumstance::Obstacle(NoLeader(_) | NotLeader | SteppedDown, _)
        )
    }

    /// Returns true if a working link has lost a message on the path.
    fn is_chance(&self) -> bool {
        matches!(self.circumstance, Circumstance::Lost(_, reason) if is_chance(reason))
    }
}

/// Returns true if a message was lost although its link and its receiver were working.
fn is_chance(reason: LossReason) -> bool {
    !matches!(reason, LossReason::Cut | LossReason::Down)
}

/// An event that kept a request from succeeding.
#[derive(Clone, Copy, Debug)]
pub enum Circumstance {
    /// The server reported an obstacle. If it lacked replies, faults may explain some of them.
    Obstacle(Obstacle, Silence),
    /// A message on the path was lost.
    Lost(Hop, LossReason),
    /// A message on the path was still in flight when the client gave up.
    InFlight(Hop),
    /// The holder crashed.
    Crashed,
    /// The holder was paused when the client gave up.
    Paused,
}

/// The servers whose replies a request lacks, by their fault. A server may have several.
#[derive(Clone, Copy, Debug, Default)]
pub struct Silence {
    /// A blocked link stopped a message to or from these servers.
    pub blocked: NodeSet,
    /// These servers were down when a message should have reached them.
    pub down: NodeSet,
    /// These servers were paused.
    pub paused: NodeSet,
    /// A working link lost a message to or from these servers.
    pub lost: NodeSet,
}

impl Silence {
    /// Returns the servers that have any fault.
    pub fn servers(self) -> NodeSet {
        self.blocked.union(self.down).union(self.paused).union(self.lost)
    }
}

/// The receiver and the direction of a message on the path of a request.
#[derive(Clone, Copy, Debug)]
pub struct Hop {
    /// The receiver.
    pub to: NodeId,
    /// True if the message carries the answer, and false if it carries the request.
    pub is_answer: bool,
}

/// The origin of the value that a read returned.
#[derive(Clone, Copy, Debug)]
pub struct Origin {
    /// The time at which the server chose the value.
    pub at: Time,
    /// The server that chose the value.
    pub node: NodeId,
    /// The data from which it chose.
    pub source: Source,
}

/// The progress of one pending request.
#[derive(Clone)]
struct Path {
    id: OpId,
    invoked: Time,
    is_retried: bool,
    holder: Option<NodeId>,
    /// The sender and the receiver of the latest message that forwarded the request.
    forward: Option<(NodeId, NodeId)>,
    /// The circumstance, or `None` while the holder works on the request.
    latest: Option<Failure>,
    /// The latest obstacle that a server has reported.
    obstacle: Option<Failure>,
    /// The latest circumstance other than chance in which an earlier attempt has ended.
    setback: Option<Failure>,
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
        Failure { is_forwarded, ..self.event(at, node, Circumstance::Obstacle(obstacle, silence)) }
    }

    fn event(&self, at: Time, node: NodeId, circumstance: Circumstance) -> Failure {
        Failure { is_retried: self.is_retried, ..Failure::new(at, node, circumstance) }
    }

    /// Records the failure. A lost retry is not to blame if an earlier attempt failed anyway.
    fn fail(&self, ended: Time, failure: Failure, record: &mut Record) {
        let setback = self.setback.filter(|_| failure.is_chance());
        record.failures.push((ended, self.id, setback.unwrap_or(failure)));
    }
}

/// The paths of the pending requests. Each client has at most one.
#[derive(Clone, Default)]
pub(super) struct Tracker {
    paths: Vec<Path>,
    /// The request that has just timed out at a holder which is running.
    timed_out: Option<Path>,
    paused: NodeSet,
    down: NodeSet,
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
                invoked: at,
                is_retried: false,
                holder: None,
                forward: None,
                latest: None,
                obstacle: None,
                setback: None,
                origin: None,
                losses: Vec::new(),
            });
        };
        match outcome {
            Outcome::Read(value, _) => {
                // Two attempts of a read may have found different values.
                let origin = path.origin.filter(|(chosen, _)| *chosen == value);
                record.origins.extend(origin.map(|(_, origin)| (at, id, origin)));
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
            (_, Some(node)) if self.paused.contains(node) => {
                path.fail(at, path.event(at, node, Circumstance::Paused), record);
            }
            _ => self.timed_out = Some(path),
        }
    }

    /// Records the condition for which the holder of a request that has just timed out is waiting.
    pub fn after_step(
        &mut self,
        at: Time,
        obstacle: &dyn Fn(NodeId, OpId) -> Option<Obstacle>,
        record: &mut Record,
    ) {
        let Some(path) = self.timed_out.take() else { return };
        let waiting = path.holder.and_then(|node| {
            Some(path.blocked_by(obstacle(node, path.id)?, (at, node), self.paused))
        });
        if let Some(failure) = waiting.or(path.latest) {
            path.fail(at, failure, record);
        }
    }

    pub fn on_reason(&mut self, at: Time, node: NodeId, reason: Reason, record: &mut Record) {
        let paused = self.paused;
        match reason {
            Reason::Failed(id, obstacle) => {
                let Some(path) = self.path(id) else { return };
                path.obstacle = Some(path.blocked_by(obstacle, (at, node), paused));
                path.latest = path.obstacle;
            }
            Reason::Read(id, value, source) => {
                let Some(path) = self.path(id) else { return };
                path.origin = Some((value, Origin { at, node, source }));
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

    /// Notes that a client has sent its request, for the first time or again.
    pub fn on_attempt(&mut self, at: Time, id: OpId, record: &mut Record) {
        if let Some(previous) = self.path(id).filter(|path| at > path.invoked).cloned() {
            self.on_failed_attempt(at, previous, record);
        }
        if let Some(path) = self.path(id) {
            path.is_retried = at > path.invoked;
            let has_ended = |it: &Failure| {
                !it.is_chance() && !matches!(it.circumstance, Circumstance::InFlight(_))
            };
            path.setback = path.latest.filter(has_ended).or(path.setback);
        }
    }

    /// Returns the reason to blame for a lost message. Chance is not to blame if the receiver is
    /// down anyway.
    pub fn blame(&self, receiver: NodeId, reason: LossReason) -> LossReason {
        let is_down = reason != LossReason::Cut && self.down.contains(receiver);
        if is_down { LossReason::Down } else { reason }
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
            path.latest = Some(Failure { is_retried: path.is_retried, ..event });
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
    pub fn on_loss(&mut self, ends: [NodeId; 2], served: Option<OpId>, reason: LossReason) {
        for path in self.paths.iter_mut().filter(|path| served.is_none_or(|id| id == path.id)) {
            for [holder, peer] in [ends, [ends[1], ends[0]]] {
                // A peer is not to blame for a message that found the holder down.
                if path.holder == Some(holder) && (reason != LossReason::Down || peer == ends[1]) {
                    path.losses.retain(|loss| (loss.0, loss.1) != (holder, peer));
                    path.losses.push((
                        holder,
                        peer,
                        reason,
                        peer == ends[1] && self.down.contains(peer),
                    ));
                }
            }
        }
    }

    pub fn on_crash(&mut self, at: Time, node: NodeId) {
        self.paused.remove(node);
        self.down.insert(node);
        for path in self.paths.iter_mut().filter(|path| path.holder == Some(node)) {
            path.latest = path.latest.or(Some(path.event(at, node, Circumstance::Crashed)));
        }
    }

    pub fn on_restart(&mut self, node: NodeId) {
        self.down.remove(node);
    }

    pub fn set_paused(&mut self, node: NodeId, is_paused: bool) {
        if is_paused {
            self.paused.insert(node);
        } else {
            self.paused.remove(node);
        }
    }
}

/// Returns the entry for the request `id`, which ended at `ended`, from a list in time order.
pub(super) fn find<T: Copy>(entries: &[(Time, OpId, T)], id: OpId, ended: Time) -> Option<T> {
    let later = &entries[entries.partition_point(|entry| entry.0 < ended)..];
    later.iter().take_while(|entry| entry.0 == ended).find(|entry| entry.1 == id).map(|it| it.2)
}
