//! The sentences that narrate a store's run: its faults, its elections and its requests.
//!
//! A *cue* is one sentence with its time. A request comes either from an *intervention*, which a
//! reader or a script has made, or from the clients' steady traffic.

mod elections;
mod faults;
mod repairs;

use super::analysis::ClientOperation;
use super::config::Run;
use super::episode::Episode;
use super::record::{EventKind, LoggedMessage, RecordedEvent, StoreEvent};
use super::report::ClusterReport;
use super::store::{ObservableStore, SHOWN_KEY};
use super::{ids, text};
use diagram_kit::parts::text::list;
use figure::run::Run as _;
use figure::{Cue, CueKind, Fact, FactKind, KeyMessage, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, Outcome, Pace};
use protocols::store::reason::Reason;
use scene::Target;
use sim::{Input, Intervention, LossReason};

/// The number of the slowest link's delays above which a write counts as blocked. A write that is
/// forwarded to a leader and replicated takes six.
const BLOCKED_DELAYS: u64 = 10;

/// The narrator of a store's run. A diagram uses [`Narrator::all`], or combines some of the parts
/// with cues of its own.
pub struct Narrator<'a> {
    report: &'a ClusterReport<'a>,
    inputs: &'a [Input],
    /// True if every request is an intervention.
    is_scripted: bool,
    /// The servers that store the first key, if there are others that never do.
    owners: Option<NodeSet>,
    /// The number of servers, without a controller.
    replicas: usize,
}

impl<'a> Narrator<'a> {
    /// Creates the narrator of a run, given the report on its computed part.
    pub fn new<S: ObservableStore>(run: &'a Run<S>, report: &'a ClusterReport<'a>) -> Self {
        let is_scripted = run.setup().machine.workload.pace == Pace::Manual;
        let design = run.setup().machine.server.design();
        let owners = design.exclusive_owners;
        let replicas = report.servers() - design.controller.iter().len();
        Self { report, inputs: run.inputs(), is_scripted, owners, replicas }
    }

    /// Returns the complete narration.
    pub fn all(&self) -> Vec<Cue> {
        // Without leaders, the notes are only the failure detector's suspicions.
        let notes = if self.report.has_leaders { self.notes() } else { Vec::new() };
        let votes = if self.is_scripted { self.refused_votes() } else { Vec::new() };
        let start = self.episode_start();
        // An episode does without the events that do not lead to its point.
        let keeps_optional_cues = start.is_none();
        let parts = [
            Vec::from_iter(start),
            self.faults(),
            self.elections(),
            votes,
            notes,
            self.request_cues(true),
            self.read_repairs(),
        ];
        let cues = [self.introduction()].into_iter().chain(parts.into_iter().flatten());
        cues.filter(|cue| keeps_optional_cues || !cue.is_optional).collect()
    }

    /// Returns the cue for the start of the run.
    pub fn introduction(&self) -> Cue {
        let count = self.replicas;
        let cue =
            |text| Cue::new(CueKind::Introduction, Time::ZERO, text).about(self.all_servers());
        let first = |is_wanted: fn(&StoreEvent) -> bool| {
            self.report.record.notes_until(Time::MAX).find(|it| is_wanted(it.2)).map(|it| it.0)
        };
        let elected = first(|it| matches!(it, StoreEvent::BecameLeader(_)));
        match elected.or_else(|| first(|it| matches!(it, StoreEvent::StartedElection(_)))) {
            Some(at) => cue(tr!("One replica starts without a leader."
                | "{count} replicas start without a leader." % count))
            .until(at),
            None if self.is_scripted => cue(self
                .with_owners(tr!("One replica waits for requests."
                    | "{count} replicas wait for requests." % count))),
            None => cue(tr!("One replica serves steady requests."
                | "{count} replicas serve steady requests." % count)),
        }
    }

    /// Returns a script's episode, if its initial write has succeeded before the first intervention.
    pub fn episode(&self) -> Option<Episode> {
        self.report.operations().first().filter(|it| it.is_initial)?;
        Episode::after_first_write(self.report, self.inputs.first()?.at)
    }

    /// Returns the cue with which that episode starts. Playback skips the time before it.
    pub fn episode_start(&self) -> Option<Cue> {
        let Episode { start, initial } = self.episode()?;
        let (key, value) = initial?;
        let text = tr!("The store holds {value}.", value = text::assignment(key, value));
        let cue = Cue::new(CueKind::Introduction, start, self.with_owners(text));
        Some(cue.about(self.all_servers()).starting_episode())
    }

    /// Adds a sentence that names the servers of the first key, unless any server may store it.
    fn with_owners(&self, introduction: String) -> String {
        let Some(owners) = self.owners else { return introduction };
        let limit = tr!(
            "Only {replicas} stores {key}." | "Only {replicas} store {key}." % owners.len(),
            replicas = list(self.report.names, owners),
            key = text::key(SHOWN_KEY)
        );
        sentences(&introduction, &limit)
    }

    fn actors(&self, nodes: impl IntoIterator<Item = NodeId>) -> Vec<Target> {
        nodes.into_iter().map(|node| self.report.actor(node)).collect()
    }

    fn all_servers(&self) -> Vec<Target> {
        self.actors(NodeSet::first(self.report.servers()).iter())
    }

    /// Returns the messages that `is_key` selects among those sent in a period.
    fn key_messages(
        &self,
        (from, to): (Time, Time),
        is_key: &dyn Fn(&LoggedMessage) -> bool,
    ) -> Vec<KeyMessage> {
        let sent = self.report.record.messages.sent_during(from, to).iter();
        sent.filter(|it| is_key(it)).filter_map(LoggedMessage::key_message).collect()
    }

    /// Returns cues for the servers' other notable events, of which only the first snapshot and a
    /// server's exit from its group are required. A repeated event has one cue.
    pub fn notes(&self) -> Vec<Cue> {
        const NOTES_MAX: usize = 12;
        let (mut cues, mut narrated) = (Vec::new(), Vec::<&RecordedEvent>::new());
        for event in &self.report.record.events {
            let Some(kind) = event
                .kind
                .note()
                .and_then(StoreEvent::notable_kind)
                .filter(|_| cues.len() < NOTES_MAX)
            else {
                continue;
            };
            let is_repeated_by = |earlier: &&RecordedEvent| match (&earlier.kind, &event.kind) {
                (
                    EventKind::Noted(StoreEvent::Fenced(earlier, _)),
                    EventKind::Noted(StoreEvent::Fenced(token, _)),
                ) => earlier == token,
                (kind, _) => earlier.node == event.node && *kind == event.kind,
            };
            if !narrated.iter().any(is_repeated_by) {
                narrated.push(event);
                let line = text::describe_event(self.report.names, event.node, &event.kind);
                let cue = Cue::new(kind, event.at, tr!("log line as a sentence" => "{line}."))
                    .about(self.actors([event.node]));
                let is_first_snapshot =
                    kind == CueKind::Snapshot && cues.iter().all(|it: &Cue| it.kind != kind);
                let is_required = is_first_snapshot || kind == CueKind::Degraded;
                cues.push(if is_required { cue } else { cue.optional() });
            }
        }
        cues
    }

    /// Returns the cues for the requests that are interventions. Of the steady traffic, only the
    /// first failure and the first stale read after each change of the network have a cue.
    pub fn requests(&self) -> Vec<Cue> {
        self.request_cues(false)
    }

    /// Returns the cues of [`Self::requests`]. `is_detailed` adds those of retries, and of the
    /// commits and the late confirmations of scripted writes.
    fn request_cues(&self, is_detailed: bool) -> Vec<Cue> {
        let violation = self.report.linearizability_violation();
        let pair = violation.and_then(|found| found.ordered_pair(self.report.operations()));
        let (mut cues, mut reported) = (Vec::new(), Vec::new());
        for (index, operation) in self.report.operations().iter().enumerate() {
            let completes_violation = pair.is_some_and(|(_, later)| later == index);
            if self.is_requested(operation) {
                cues.extend(self.request(operation));
                if is_detailed
                    && self.is_scripted
                    && let Some(outcome) =
                        self.commit(operation).or_else(|| self.report.late_confirmation(operation))
                    && let Some(invocation) = cues.last_mut()
                {
                    invocation.is_outcome = false;
                    cues.push(outcome);
                }
                cues.extend(self.retries(operation).into_iter().filter(|_| is_detailed));
            } else if completes_violation || operation.stale.is_some() || has_failed(operation) {
                let last_network_change = self.report.record.connectivity_at(operation.invoked).at;
                let kind = (last_network_change, has_failed(operation));
                if completes_violation || !reported.contains(&kind) {
                    reported.push(kind);
                    cues.extend(self.response(operation));
                }
            }
        }
        cues
    }

    /// Returns true if a request comes from an intervention, and not from the steady traffic.
    pub fn is_requested(&self, operation: &ClientOperation) -> bool {
        let invokes_operation = |input: &Input| {
            let Intervention::Command { node, .. } = input.intervention else { return false };
            (input.at, node) == (operation.invoked, operation.id.client)
        };
        self.is_scripted || self.inputs.iter().any(invokes_operation)
    }

    /// Returns the cues for one request: its invocation and, unless it is a successful write, its
    /// response.
    pub fn request(&self, operation: &ClientOperation) -> Vec<Cue> {
        let (client, at) = (self.name(operation.id.client), operation.invoked);
        let receiver = self.report.receiver(operation);
        let home = self.name(receiver);
        let invocation = match operation.op {
            Op::Read(key) => Cue::new(
                CueKind::Read,
                at,
                tr!("{client} asks {home} for {key}.", key = text::key(key)),
            ),
            Op::Write(key, value) => {
                let value = text::assignment(key, value);
                let side = self.report.side_of(self.report.home(operation.id.client), at);
                let reachable = self.report.reachable_servers(receiver, at);
                // Under a one-way fault, a write can reach servers that are not on its side.
                let is_confined = side.len() < self.report.servers()
                    && side.contains(receiver)
                    && !reachable.is_empty()
                    && self.report.record.connectivity_at(at).one_way.is_none();
                let text = match self.majority_commit(operation) {
                    _ if is_confined => {
                        let side = self.report.group(reachable);
                        tr!("{client} writes {value}, which can reach only {side}.")
                    }
                    Some((_, leader, _)) if self.report.leader_before(at) == Some(leader) => {
                        let leader = self.name(leader);
                        tr!("{client} writes {value}. Leader {leader} needs copies on a majority.")
                    }
                    _ => tr!("{client} writes {value} through replica {home}."),
                };
                Cue::new(CueKind::Write, at, text)
            }
        };
        let invocation = invocation
            .until(operation.ended.unwrap_or(at))
            .about(self.actors([operation.id.client, receiver]))
            .showing(self.report.key_messages(operation));
        match self.response(operation) {
            Some(response) => vec![invocation, response],
            None => vec![invocation.outcome()],
        }
    }

    /// Returns a cue for the retry that follows each random loss of a scripted request or its answer.
    pub fn retries(&self, request: &ClientOperation) -> Vec<Cue> {
        let (client, messages) = (request.id.client, self.report.request_messages(request));
        let retry = |lost: &&LoggedMessage| {
            let name = self.name(client);
            let text = match lost.loss? {
                LossReason::Random if lost.from == client => {
                    tr!("The request is lost. {name} waits, and retries.")
                }
                LossReason::Random if lost.to == client => {
                    tr!("The answer is lost. {name} waits, and retries.")
                }
                _ => return None,
            };
            let at = lost.ended?;
            let is_retried = messages.iter().any(|it| it.from == client && it.sent >= at);
            is_retried
                .then(|| Cue::new(CueKind::ClientsRetrying, at, text).about(self.actors([client])))
        };
        messages.iter().filter_map(retry).collect()
    }

    /// Returns the time, the leader and the holders of a write's commit, if a majority stored the
    /// write before it was acknowledged.
    pub fn majority_commit(&self, write: &ClientOperation) -> Option<(Time, NodeId, NodeSet)> {
        let ended = write.ended.filter(|_| write.outcome == Some(Outcome::Written))?;
        let mut reasons = self.report.record.reasons_during(write.invoked, ended).iter();
        let commit = reasons.find_map(|&(at, leader, reason)| match reason {
            Reason::Committed(id, holders) if id == write.id => Some((at, leader, holders)),
            _ => None,
        });
        commit.filter(|(.., holders)| 2 * holders.len() > self.report.servers())
    }

    /// Returns the cue for the commit of an acknowledged write, which lasts until the response.
    fn commit(&self, write: &ClientOperation) -> Option<Cue> {
        let Op::Write(key, value) = write.op else { return None };
        let (at, leader, holders) = self.majority_commit(write)?;
        let text = tr!(
            "Leader {leader} commits {value}, because a majority has stored it: {holders}.",
            leader = self.name(leader),
            value = text::assignment(key, value),
            holders = self.report.group(holders),
        );
        let fact =
            Fact::new(FactKind::MajorityStored).with("node", leader).with("peers", ids(holders));
        let cue = Cue::new(CueKind::Commit, at, text).stating(fact.with("value", value));
        Some(cue.about(self.actors(holders.iter())).until(write.ended?).outcome())
    }

    /// Returns the cue for the response to a request, with its cause. A successful write has none.
    pub fn response(&self, operation: &ClientOperation) -> Option<Cue> {
        Some(self.report.response(operation)?.because(self.report.cause(operation)))
    }

    /// Returns the name of a process as pictures show it: `B` or `Client 2`.
    pub fn name(&self, node: NodeId) -> String {
        self.report.name(node)
    }
}

impl ClusterReport<'_> {
    /// Returns the duration of a confirmed write that was *blocked*: it took far longer than its
    /// messages need.
    pub fn blocked_duration(&self, write: &ClientOperation) -> Option<Time> {
        let ended = write.ended.filter(|_| write.outcome == Some(Outcome::Written))?;
        let delay = self.network.delays.iter().map(sim::Delay::typical).max()?;
        Some(ended - write.invoked).filter(|it| *it > delay * BLOCKED_DELAYS && !write.is_initial)
    }

    /// Returns the cue for the confirmation of a blocked write.
    pub fn late_confirmation(&self, write: &ClientOperation) -> Option<Cue> {
        let Op::Write(key, value) = write.op else { return None };
        let text = tr!(
            "{client}'s write of {value} is confirmed after {duration}.",
            client = self.name(write.id.client),
            value = text::assignment(key, value),
            duration = scene::number::duration(self.blocked_duration(write)?.as_us()),
        );
        let cue = Cue::new(CueKind::WriteResult, write.ended?, text);
        Some(cue.about([self.actor(write.id.client)]).outcome())
    }

    /// Returns the cue for the response to a request, without its cause.
    pub(super) fn response(&self, operation: &ClientOperation) -> Option<Cue> {
        let (client, at) = (self.name(operation.id.client), operation.ended?);
        let (kind, text, name) = match (operation.op, operation.outcome?) {
            (Op::Read(_), Outcome::Read(_, count @ 2..)) => {
                let values = text::read_result(operation);
                if self.newer_value(operation).is_some() {
                    let text = tr!("{client} gets {count} old, conflicting value: {values}."
                        | "{client} gets {count} old, conflicting values: {values}." % count);
                    (CueKind::StaleRead, text, tr!("stale read"))
                } else {
                    let text = tr!("{client} gets {count} conflicting value: {values}."
                        | "{client} gets {count} conflicting values: {values}." % count);
                    (CueKind::ReadResult, text, "")
                }
            }
            (Op::Read(key), Outcome::Read(returned, _)) => {
                let value = text::read_result(operation);
                if self.newer_value(operation).is_some() {
                    (
                        CueKind::StaleRead,
                        text::stale_read(&client, key, returned),
                        tr!("stale read"),
                    )
                } else if self.is_forged(operation) {
                    (CueKind::ForgedRead, tr!("{client} gets {value}."), tr!("forged read"))
                } else if text::found_empty(operation) {
                    let text = tr!(
                        "{client} finds {key} {empty}.",
                        key = text::key(key),
                        empty = text::empty()
                    );
                    (CueKind::ReadResult, text, "")
                } else {
                    (CueKind::ReadResult, tr!("{client} gets {value}."), "")
                }
            }
            (Op::Read(_), Outcome::Refused) => {
                (CueKind::RequestRefused, tr!("{client}'s read is refused."), tr!("read refused"))
            }
            (Op::Write(..), Outcome::Refused) => {
                (CueKind::RequestRefused, tr!("{client}'s write is refused."), tr!("write refused"))
            }
            (Op::Read(_), Outcome::Unknown) => {
                (CueKind::RequestTimedOut, tr!("{client}'s read times out."), tr!("read timed out"))
            }
            (Op::Write(..), Outcome::Unknown) => (
                CueKind::RequestTimedOut,
                tr!("{client}'s write times out."),
                tr!("write timed out"),
            ),
            _ => return None,
        };
        Some(
            Cue::new(kind, at, text).about([self.actor(operation.id.client)]).named(name).outcome(),
        )
    }
}

fn has_failed(operation: &ClientOperation) -> bool {
    matches!(operation.outcome, Some(Outcome::Refused | Outcome::Unknown))
}
