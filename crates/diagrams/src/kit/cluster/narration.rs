//! The sentences that narrate a store's run: its faults, its elections and its requests.
//!
//! A *cue* is one sentence with its time. A request comes either from an *intervention*, which a
//! reader or a script has made, or from the clients' steady traffic.

use super::analysis::{ClientOperation, connectivity_at};
use super::config::Run;
use super::record::{EventKind, RecordedEvent};
use super::report::ClusterReport;
use super::store::ObservableStore;
use super::text;
use crate::kit::parts::text::{capitalize, key, list};
use figure::Cue;
use figure::run::Run as _;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome, Pace};
use sim::{Input, Intervention};

/// The narrator of a store's run. A diagram uses [`Narrator::all`], or combines some of the parts
/// with cues of its own.
pub struct Narrator<'a> {
    report: &'a ClusterReport<'a>,
    inputs: &'a [Input],
    /// True if every request is an intervention.
    is_scripted: bool,
}

impl<'a> Narrator<'a> {
    /// Creates the narrator of a run, given the report on its computed part.
    pub fn new<S: ObservableStore>(run: &'a Run<S>, report: &'a ClusterReport<'a>) -> Self {
        let is_scripted = run.setup().machine.workload.pace == Pace::Manual;
        Self { report, inputs: run.inputs(), is_scripted }
    }

    /// Returns the complete narration.
    pub fn all(&self) -> Vec<Cue> {
        // Without leaders, the notes are only the failure detector's suspicions.
        let notes = if self.report.has_leaders { self.notes() } else { Vec::new() };
        let parts = [self.faults(), self.elections(), notes, self.requests()];
        [self.introduction()].into_iter().chain(parts.into_iter().flatten()).collect()
    }

    /// Returns the cue for the start of the run.
    pub fn introduction(&self) -> Cue {
        let count = self.report.names.servers;
        let servers =
            if count == 1 { "One replica".to_owned() } else { format!("{count} replicas") };
        let conjugate = |verb: &str| format!("{verb}{}", if count == 1 { "s" } else { "" });
        let mut events = self.report.record.events.iter();
        match events.find(|event| matches!(event.kind, EventKind::BecameLeader(_))) {
            Some(first) => {
                let text = format!("{servers} {} without a leader.", conjugate("start"));
                Cue::new(Time::ZERO, text).until(first.at)
            }
            None if self.is_scripted => {
                Cue::new(Time::ZERO, format!("{servers} {} for requests.", conjugate("wait")))
            }
            None => {
                Cue::new(Time::ZERO, format!("{servers} {} steady requests.", conjugate("serve")))
            }
        }
    }

    /// Returns the cues for partitions, heals, crashes, restarts and pauses.
    pub fn faults(&self) -> Vec<Cue> {
        let (record, mut cues) = (self.report.record, Vec::new());
        for pair in record.connectivity_changes.windows(2) {
            let (before, after) = (&pair[0], &pair[1]);
            if (before.is_partitioned, &before.components)
                == (after.is_partitioned, &after.components)
            {
                continue;
            }
            let text = capitalize(&text::describe_connectivity(self.report.names, after)) + ".";
            let name = match (after.is_partitioned, after.components.len()) {
                (false, _) => "healed",
                (true, 1) => "link down",
                (true, _) => "partition",
            };
            cues.push(Cue::new(after.at, text).named(name));
        }
        for &(healed, converged) in &record.heals {
            let next = record.connectivity_changes.iter().find(|next| next.at > healed);
            let end = next.map_or(self.report.now, |next| next.at);
            cues.push(after_heal(healed, converged, end).outcome());
        }
        for event in &record.events {
            let name = self.name(event.node);
            let (text, label) = match event.kind {
                EventKind::Crashed if self.report.leader_before(event.at) == Some(event.node) => {
                    (format!("Leader {name} crashes, so its heartbeats stop."), "crashes")
                }
                EventKind::Crashed => (format!("{name} crashes."), "crashes"),
                EventKind::Restarted(false) => {
                    (format!("{name} restarts from its disk."), "restarts")
                }
                EventKind::Restarted(true) => {
                    (format!("{name} restarts with an empty disk."), "restarts")
                }
                EventKind::Paused => (format!("{name} pauses, and its messages wait."), "pauses"),
                EventKind::Resumed => (format!("{name} resumes."), "resumes"),
                _ => continue,
            };
            cues.push(Cue::new(event.at, text).named(format!("{name} {label}")));
        }
        cues
    }

    /// Returns the cues for elections and for leaders that step down. A series of failed elections
    /// has one cue.
    pub fn elections(&self) -> Vec<Cue> {
        let events = &self.report.record.events;
        let mut cues = Vec::new();
        // The introduction already covers the time before the first leader.
        let mut had_leader = false;
        let mut in_election_series = false;
        for (index, event) in events.iter().enumerate() {
            let (at, name) = (event.at, self.name(event.node));
            match event.kind {
                EventKind::StartedElection(term) if had_leader && !in_election_series => {
                    in_election_series = true;
                    cues.push(self.candidacy(event, term, &events[index + 1..]));
                }
                EventKind::BecameLeader(term) => {
                    (in_election_series, had_leader) = (false, true);
                    let text =
                        format!("{name} wins a majority of the votes, and leads term {term}.");
                    let cue = Cue::new(at, text).named(format!("{name} elected"));
                    // After a heal, the outcome is that the replicas catch up.
                    let is_healing = self.report.record.heals.iter().any(|&(healed, converged)| {
                        healed <= at && converged.is_some_and(|converged| at < converged)
                    });
                    cues.push(if is_healing { cue } else { cue.outcome() });
                }
                EventKind::Deposed(by, _) => {
                    let text =
                        format!("{name} steps down, because {} has a higher term.", self.name(by));
                    cues.push(Cue::new(at, text).named(format!("{name} steps down")));
                }
                EventKind::SteppedDown => {
                    let is_cut_off = !self.has_majority(event.node, at);
                    let cause =
                        if is_cut_off { ", because it cannot reach a majority" } else { "" };
                    let cue = Cue::new(at, format!("{name} steps down{cause}."));
                    cues.push(cue.named(format!("{name} steps down")));
                }
                // After a crash or a change of the network, the next election gets its own cue.
                EventKind::ConnectivityChanged | EventKind::Crashed => in_election_series = false,
                _ => {}
            }
        }
        cues
    }

    fn candidacy(&self, event: &RecordedEvent, term: u32, later: &[RecordedEvent]) -> Cue {
        let name = self.name(event.node);
        if !self.has_majority(event.node, event.at) {
            let text =
                format!("{name} hears no leader and asks for votes, but cannot reach a majority.");
            return Cue::new(event.at, text).optional();
        }
        let won = later.iter().find(|it| it.kind == EventKind::BecameLeader(term));
        let cue = Cue::new(event.at, format!("{name} asks for votes to lead term {term}."));
        cue.until(won.map_or(event.at, |won| won.at)).optional()
    }

    /// Returns optional cues for the servers' other notable events. A repeated event has one cue.
    pub fn notes(&self) -> Vec<Cue> {
        const NOTES_MAX: usize = 12;
        let mut cues: Vec<Cue> = Vec::new();
        for event in &self.report.record.events {
            if cues.len() < NOTES_MAX && event.kind.is_notable() {
                let text = text::describe_event(self.report.names, event.node, &event.kind) + ".";
                if cues.iter().all(|cue| cue.text != text) {
                    cues.push(Cue::new(event.at, text).optional());
                }
            }
        }
        cues
    }

    /// Returns the cues for the requests that are interventions. Of the steady traffic, only the
    /// first failure and the first stale read after each change of the network have a cue.
    pub fn requests(&self) -> Vec<Cue> {
        let violation = self.report.linearizability_violation();
        let pair = violation.and_then(|found| found.ordered_pair(self.report.operations()));
        let (mut cues, mut reported) = (Vec::new(), Vec::new());
        for (index, operation) in self.report.operations().iter().enumerate() {
            let completes_violation = pair.is_some_and(|(_, later)| later == index);
            if self.is_requested(operation) {
                cues.extend(self.request(operation));
            } else if completes_violation || operation.stale.is_some() || has_failed(operation) {
                let last_network_change = connectivity_at(self.report.record, operation.invoked).at;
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
            input.at == operation.invoked
                && matches!(input.intervention, Intervention::Command { node, .. } if node == operation.id.client)
        };
        self.is_scripted || self.inputs.iter().any(invokes_operation)
    }

    /// Returns the cues for one request: its invocation and, unless it is a successful write, its
    /// response.
    pub fn request(&self, operation: &ClientOperation) -> Vec<Cue> {
        let (client, at) = (self.name(operation.id.client), operation.invoked);
        let home = self.report.home(operation.id.client);
        let until = operation.ended.unwrap_or(at);
        let invocation = match operation.op {
            Op::Read(register) => {
                Cue::new(at, format!("{client} asks {} for {}.", self.name(home), key(register)))
            }
            Op::Write(register, value) => {
                let sides = &connectivity_at(self.report.record, at).components;
                // This is `None` unless the network is partitioned.
                let home_side =
                    sides.iter().find(|side| side.contains(home)).filter(|_| sides.len() > 1);
                let leader = self.report.leader_before(at);
                let detail = match (leader, home_side) {
                    (_, Some(home_side)) => {
                        format!(", which can reach only {}", list(self.report.names, *home_side))
                    }
                    (Some(leader), None) => {
                        format!(". Leader {} needs copies on a majority", self.name(leader))
                    }
                    (None, None) => format!(" through replica {}", self.name(home)),
                };
                Cue::new(
                    at,
                    format!("{client} writes {}{detail}.", text::assignment(register, value)),
                )
            }
        };
        match self.response(operation) {
            Some(response) => vec![invocation.until(until), response],
            None => vec![invocation.until(until).outcome()],
        }
    }

    /// Returns the cue for the response to a request, with its cause. A successful write has none.
    pub fn response(&self, operation: &ClientOperation) -> Option<Cue> {
        let (client, at) = (self.name(operation.id.client), operation.ended?);
        let verb = if let Op::Read(_) = operation.op { "read" } else { "write" };
        let cause = self.report.cause(operation).map(|it| format!(", because {it}"));
        let cause = cause.unwrap_or_default();
        let (text, name) = match (operation.op, operation.outcome?) {
            (Op::Read(register), Outcome::Read(value, _)) => {
                let value = text::assignment(register, value);
                if self.report.newer_value(operation).is_some() {
                    (
                        format!("{client} gets the old value {value}{cause}."),
                        "stale read".to_owned(),
                    )
                } else {
                    (format!("{client} gets {value}."), String::new())
                }
            }
            (_, Outcome::Refused) => {
                (format!("{client}'s {verb} is refused{cause}."), format!("{verb} refused"))
            }
            (_, Outcome::Unknown) => {
                (format!("{client}'s {verb} times out{cause}."), format!("{verb} timed out"))
            }
            _ => return None,
        };
        Some(Cue::new(at, text).named(name).outcome())
    }

    /// Returns the name of a process as pictures show it: `B` or `Client 2`.
    pub fn name(&self, node: NodeId) -> String {
        self.report.name(node)
    }

    fn has_majority(&self, node: NodeId, at: Time) -> bool {
        2 * self.report.side_of(node, at).len() > usize::from(self.report.names.servers)
    }
}

fn has_failed(operation: &ClientOperation) -> bool {
    matches!(operation.outcome, Some(Outcome::Refused | Outcome::Unknown))
}

/// Returns the cue for the result of a heal: the replicas' convergence, or the lack of it.
fn after_heal(healed: Time, converged: Option<Time>, end: Time) -> Cue {
    match converged {
        Some(at) => Cue::new(at.max(healed), "The replicas have caught up, and agree again."),
        None => {
            let halfway = healed + Time::us(end.saturating_sub(healed).as_us() / 2);
            Cue::new(halfway, "The replicas have not caught up since the heal.")
        }
    }
}
