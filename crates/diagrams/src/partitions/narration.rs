//! Narrates a run: each fault, and the suspicions that follow from it.
//!
//! A *cue* is one sentence with the period that it describes. A *cause* is the start of the run, or
//! a change to a link or a process. Its *reactions* are the changes in the detector's output up to
//! the next cause. In a pair of nodes, `by` monitors `of`.

use super::ground_truth::{FaultKind, LinkState};
use super::params::HeartbeatChoice;
use super::record::{ProcessEventKind, SuspicionChange};
use super::report::ReportInput;
use crate::kit::parts::text::intervention;
use figure::Cue;
use machine::{Ratio, Time};
use protocols::detector::estimate::Method;
use scene::number::duration;
use sim::Input;

/// The number of heartbeats that travel while a sentence about them is read.
const BEATS_SHOWN: u64 = 4;
/// The number of Raft leaders whose sentences are not optional.
const LEADERS_REQUIRED: usize = 2;
/// The number of Raft leaders that get a sentence each.
const LEADERS_MAX: usize = 4;

impl ReportInput<'_> {
    /// Returns the narration of the run up to `self.now`, given the reader's interventions.
    pub fn narration(&self, inputs: &[Input]) -> Vec<Cue> {
        let mut causes = vec![self.introduction()];
        causes.extend(self.link_changes(inputs));
        causes.extend(self.process_changes());
        causes.retain(|cue| cue.at <= self.now);
        machine::sort_by_key(&mut causes, |cue| cue.at);
        let mut cues = self.leaders();
        for (index, cause) in causes.iter().enumerate() {
            let end = causes.get(index + 1).map_or(self.now, |next| next.at);
            let reactions = self.reactions(cause.at, end);
            let is_introduction = index == 0;
            let until = match reactions.first() {
                Some(reaction) if !is_introduction => reaction.at,
                _ => cause.at + self.params.heartbeat * BEATS_SHOWN,
            };
            cues.push(cause.clone().until(until));
            cues.extend(reactions);
        }
        cues
    }

    /// Returns true if the selected detector watches each node's own heartbeats.
    fn has_direct_heartbeats(&self) -> bool {
        self.params.topology == HeartbeatChoice::All && self.params.method() != Method::Swim
    }

    fn introduction(&self) -> Cue {
        let params = self.params;
        let ((by, of), beat) = (params.pair(), duration(params.heartbeat.as_us()));
        let sending = match params.method() {
            Method::Swim => {
                format!("Each node probes another every {}.", duration(params.swim_period.as_us()))
            }
            _ if self.has_direct_heartbeats() => {
                format!("Node {of} sends {by} a heartbeat every {beat} to show that it is up.")
            }
            _ => format!("Each node sends a heartbeat to the next node in a ring every {beat}."),
        };
        let rule = match params.method() {
            Method::Fixed => format!("The timeout is {}.", duration(params.timeout.as_us())),
            _ => "An unusually long silence counts as a crash.".to_owned(),
        };
        Cue::new(Time::ZERO, format!("{sending} {rule}"))
    }

    /// Returns the cues for the scheduled fault and for the links that the reader changes.
    fn link_changes(&self, inputs: &[Input]) -> Vec<Cue> {
        let params = self.params;
        let mut cues = Vec::new();
        if params.has_fault() {
            let (fault, (by, of)) = (params.fault_span(), params.pair());
            let text = match self.link_change(fault.start) {
                Some(_) if params.flap => format!(
                    "The link between {by} and {of} starts to flap: it fails for {} in every {}.",
                    duration(params.duty.of(params.period).as_us()),
                    duration(params.period.as_us())
                ),
                Some(text) => text,
                None => format!("The fault begins: {}.", FaultKind::describe(params)),
            };
            let name = if params.loss == Ratio::ONE { "link fails" } else { "link degrades" };
            cues.push(Cue::new(fault.start, text).named(name));
            cues.push(Cue::new(fault.end, "The network fault ends.").named("fault ends"));
        }
        for (at, blocked) in &self.record.blocked_links {
            let input = inputs.iter().rfind(|input| input.at == *at);
            let action = input
                .map(|input| format!("You {}.", intervention(params.names(), &input.intervention)));
            let name = if blocked.any() { "links change" } else { "healed" };
            cues.extend(
                self.link_change(*at).or(action).map(|text| Cue::new(*at, text).named(name)),
            );
        }
        cues
    }

    /// Describes the link between the selected nodes, if its state changes at `at`.
    fn link_change(&self, at: Time) -> Option<String> {
        let (by, of) = self.params.pair();
        let states = |at| [(of, by), (by, of)].map(|link| self.truth.link_state(link, at));
        let before = if at == Time::ZERO { [LinkState::Good; 2] } else { states(at - Time::us(1)) };
        let one_way = |from, to| {
            format!("The link fails in one direction: every message from {from} to {to} is lost.")
        };
        let link = format!("The link between {by} and {of}");
        Some(match states(at) {
            after if after == before => return None,
            [LinkState::Dead, LinkState::Dead] => {
                format!("{link} fails in both directions, so every message on it is lost.")
            }
            [LinkState::Dead, _] => one_way(of, by),
            [_, LinkState::Dead] => one_way(by, of),
            [LinkState::Poor, _] | [_, LinkState::Poor] => {
                format!(
                    "{link} is degraded. This fault adds its own loss or delay to what the sliders set."
                )
            }
            _ => format!("{link} works again."),
        })
    }

    fn process_changes(&self) -> impl Iterator<Item = Cue> {
        self.record.events.iter().filter_map(|event| {
            let (verb, effect) = match event.kind {
                ProcessEventKind::Crashed => ("crashes", "it falls silent"),
                ProcessEventKind::Paused => ("pauses", "it falls silent"),
                ProcessEventKind::Restarted => ("restarts", "it sends messages again"),
                ProcessEventKind::Resumed => ("resumes", "it sends messages again"),
                _ => return None,
            };
            let name = format!("{} {verb}", event.node);
            Some(Cue::new(event.at, format!("Node {name}, so {effect}.")).named(name))
        })
    }

    /// Returns the cues for the detector's output between two faults. They follow the selected pair
    /// of nodes, or else the first pair whose output changes.
    fn reactions(&self, from: Time, to: Time) -> Vec<Cue> {
        let pair = |change: &SuspicionChange| (change.by, change.note.node);
        let all_changes = self.record.changes_between(from + Time::us(1), to).iter();
        let all_changes = all_changes
            .filter(|change| change.note.method == self.params.method() && !change.reset_by_crash);
        let selected = all_changes.clone().find(|change| pair(change) == self.params.pair());
        let Some(first) = selected.or_else(|| all_changes.clone().next()) else {
            return Vec::new();
        };
        let changes: Vec<_> = all_changes.filter(|change| pair(change) == pair(first)).collect();
        // The first two changes get a cue each, and one more cue covers all the others.
        let mut cues: Vec<_> = changes.iter().take(2).map(|change| self.reaction(change)).collect();
        match changes[..] {
            [only] => cues.extend(self.disagreement(only).filter(|cue| cue.until <= to)),
            [_, _, third, ..] => {
                let ((by, of), last) = (pair(first), changes[changes.len() - 1].at);
                let text = format!("This repeats: {by} keeps changing its mind about {of}.");
                cues.push(Cue::new(third.at, text).until(last));
            }
            _ => {}
        }
        cues
    }

    fn reaction(&self, change: &SuspicionChange) -> Cue {
        let (at, by, of) = (change.at, change.by, change.note.node);
        let until = at + self.params.heartbeat * 2;
        if !change.note.suspects {
            let text = format!("Node {by} hears of {of} again, and stops suspecting it.");
            return Cue::new(at, text).until(until).outcome();
        }
        let silence = match self.params.method() {
            Method::Fixed if self.has_direct_heartbeats() => {
                format!("After {} of silence", duration(self.params.timeout.as_us()))
            }
            Method::Swim => "After unanswered probes".to_owned(),
            _ => "After a long silence".to_owned(),
        };
        let truth = if self.truth.down(at).contains(of) {
            format!("Node {of} is really down, so this suspicion is correct.")
        } else if self.truth.link_state((of, by), at) == LinkState::Dead {
            format!("But {of} is up: a broken link looks exactly like a crash.")
        } else {
            format!("But {of} is up, so the suspicion is false.")
        };
        let text = format!("{silence}, {by} suspects that {of} has crashed. {truth}");
        Cue::new(at, text).until(until).named(format!("{by} suspects {of}")).outcome()
    }

    /// Returns a cue if the suspected node still hears the node that suspects it, and trusts it
    /// throughout the run.
    fn disagreement(&self, change: &SuspicionChange) -> Option<Cue> {
        let (params, by, of) = (self.params, change.by, change.note.node);
        // The cue follows that of the suspicion itself, which lasts for two heartbeats.
        let at = change.at + params.heartbeat * 3;
        let is_one_way = self.truth.link_state((of, by), at) == LinkState::Dead
            && self.truth.link_state((by, of), at) == LinkState::Good;
        let is_trusted = self.record.outputs((of, by), params.method(), params.length).is_empty()
            && !self.truth.down(at).contains(of);
        (change.note.suspects && is_one_way && is_trusted && self.has_direct_heartbeats()).then(|| {
            let text = format!(
                "The heartbeats from {by} still arrive, so {of} trusts {by} and notices nothing."
            );
            Cue::new(at, text).until(at + params.heartbeat * BEATS_SHOWN)
        })
    }

    /// Returns the cues for Raft's leaders, each with the election that ended the previous term.
    fn leaders(&self) -> Vec<Cue> {
        let mut cues = Vec::new();
        // The first node that has started an election since the last leader was elected.
        let mut first_candidate = None;
        for event in &self.record.events {
            let (at, node) = (event.at, event.node);
            match event.kind {
                ProcessEventKind::StartedElection(_) => {
                    first_candidate = first_candidate.or(Some(node));
                }
                ProcessEventKind::BecameLeader(_) if cues.len() == LEADERS_MAX => {
                    let text = "Raft keeps changing its leader, because the elections continue.";
                    cues.push(Cue::new(at, text).until(self.now));
                    break;
                }
                ProcessEventKind::BecameLeader(term) => {
                    let first = first_candidate.take().unwrap_or(node);
                    let text = format!(
                        "Node {first} heard no Raft leader and started an election. Now {node} \
                         leads term {term}."
                    );
                    let cue = Cue::new(at, text).named(format!("{node} leads"));
                    cues.push(if cues.len() < LEADERS_REQUIRED { cue } else { cue.optional() });
                }
                _ => {}
            }
        }
        cues
    }
}
