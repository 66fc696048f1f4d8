//! The cues that narrate any consensus run: its rounds, faults and decisions.

use super::notation::bit;
use super::{EventKind, Narrator, ObservableConsensus};
use crate::parts::text::list;
use figure::names::node::marked;
use figure::sentences;
use figure::{Cue, CueKind, RunTarget};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Note;
use scene::Target;
use sim::{InFlightMessage, NodeNames};

/// The number of new rounds that are narrated.
const ROUNDS_MAX: usize = 3;
/// The number of faults of each kind that are narrated.
const FAULTS_MAX: usize = 6;
/// The size of the largest side of a partition whose members are named.
const LISTED_MAX: usize = 6;

/// Returns the target by which a cue names a process as its actor.
pub fn actor(node: NodeId) -> Target {
    RunTarget::Process(&node.to_string()).into()
}

impl<'a, P: ObservableConsensus> Narrator<'a, P> {
    /// Returns the first message with each purpose up to `now`.
    pub fn first_messages(self, now: Time) -> impl Iterator<Item = &'a InFlightMessage<P::Msg>> {
        let all = self.record().first_messages.iter().map(|(_, first)| first);
        all.filter(move |first| first.sent <= now)
    }

    /// Returns the cues for the changes of the network and for the pauses up to `now`.
    pub fn disruption_cues(self, now: Time) -> Vec<Cue> {
        let record = self.record();
        let count = record.proposals.len();
        let names = NodeNames { servers: count as u8, nodes: count as u8 };
        let links = record.blocked_links.iter().map(|(at, blocked)| {
            let groups = blocked.components(NodeSet::first(count));
            match groups.iter().min_by_key(|group| group.len()) {
                _ if !blocked.any() => {
                    Cue::new(CueKind::Heal, *at, tr!("The network heals.")).named(tr!("healed"))
                }
                Some(&side) if groups.len() > 1 && side.len() <= LISTED_MAX => {
                    let (actors, side) = (side.iter().map(actor), list(names, side));
                    let text = tr!("A partition separates {side} from the others.");
                    Cue::new(CueKind::Partition, *at, text).named(tr!("partition")).about(actors)
                }
                _ => Cue::new(
                    CueKind::LinksCut,
                    *at,
                    tr!("Some links are cut, and lose every message."),
                )
                .named(tr!("links cut")),
            }
        });
        let faults = record.events.iter().filter(|event| event.kind.note().is_none());
        let pauses = faults.filter_map(|event| {
            let (at, name) = (event.at, marked(event.node));
            let cue = match event.kind {
                EventKind::Paused => {
                    Cue::new(CueKind::Pause, at, tr!("{name} is paused, and falls silent."))
                        .named(tr!("pause"))
                }
                EventKind::Resumed => Cue::new(CueKind::Resume, at, tr!("{name} resumes.")),
                _ => return None,
            };
            Some(cue.about([actor(event.node)]))
        });
        let cues = links.take(FAULTS_MAX).chain(pauses.take(FAULTS_MAX));
        let holds = crate::holds::cues(names, &self.run.setup().inputs, now);
        cues.filter(|cue| cue.at <= now).chain(holds).collect()
    }

    /// Returns the cues for the faults, first rounds and decisions up to `now`.
    pub fn event_cues(self, now: Time) -> Vec<Cue> {
        let record = self.record();
        let events = record.events_until(record.end_time().map_or(now, |end| end.min(now)));
        let (mut faults, mut rounds, mut highest_round) = (Vec::new(), Vec::new(), 0);
        for event in events.iter().filter(|event| !record.byzantine.contains(event.node)) {
            let (at, node) = (event.at, event.node);
            match event.kind {
                EventKind::Crashed if faults.len() < FAULTS_MAX => {
                    let name = marked(node);
                    let mut later =
                        record.events.iter().filter(|it| it.node == node && it.at >= at);
                    let text = match later.any(|it| matches!(it.kind, EventKind::Restarted(_))) {
                        true => tr!("{name} crashes."),
                        false => tr!("{name} crashes, and sends nothing more."),
                    };
                    faults.push(
                        Cue::new(CueKind::Crash, at, text).named(tr!("crash")).about([actor(node)]),
                    );
                }
                EventKind::Restarted(_) if faults.len() < FAULTS_MAX => {
                    faults.push(
                        Cue::new(
                            CueKind::Restart,
                            at,
                            tr!("{name} restarts.", name = marked(node)),
                        )
                        .about([actor(node)]),
                    );
                }
                EventKind::Noted(Note::EnteredRound(round)) if round > highest_round => {
                    highest_round = round;
                    let is_undecided = record.decisions(at).next().is_none();
                    if at > Time::ZERO && rounds.len() < ROUNDS_MAX && is_undecided {
                        let (name, round) = (marked(node), self.round_name(round));
                        let text = tr!("No process has finished, and {name} begins {round}.");
                        rounds.push(
                            Cue::new(CueKind::NewRound, at, text)
                                .named(round)
                                .about([actor(node)])
                                .optional(),
                        );
                    }
                }
                _ => {}
            }
        }
        [faults, self.disruption_cues(now), rounds, self.decision_cues(now)].concat()
    }

    /// Narrates the first decision, the first that contradicts it, and the last decision.
    fn decision_cues(self, now: Time) -> Vec<Cue> {
        let record = self.record();
        let Some((at, first, value)) = record.decisions(now).next() else { return Vec::new() };
        let text = self.decision_sentence(first, value);
        let mut cues = vec![
            Cue::new(CueKind::FirstDecision, at, text)
                .named(tr!("first done"))
                .about([actor(first)]),
        ];
        let other = record.decisions(now).find(|(.., other)| self.shows_values && *other != value);
        let value = bit(value);
        if let Some((at, node, other)) = other {
            let contrast = tr!("That differs from {name}'s {value}.", name = marked(first));
            let text = sentences(&self.decision_sentence(node, other), &contrast);
            cues.push(
                Cue::new(CueKind::Disagreement, at, text)
                    .named(tr!("different values"))
                    .about([actor(node)])
                    .outcome(),
            );
        } else if let Some(last) = record.last_decision_time(now) {
            // A process that never decides may keep running until a later crash.
            let mut later =
                record.events_until(now).iter().map(|it| it.at).filter(|at| *at >= last);
            let at = later.find(|at| record.undecided(*at).is_empty()).unwrap_or(last);
            let text = match (record.byzantine.is_empty(), self.shows_values) {
                (true, true) => {
                    tr!("Every running process has now finished with the value {value}.")
                }
                (true, false) => tr!("Every running process has now finished.").to_owned(),
                (false, true) => {
                    tr!("Every running honest process has now finished with the value {value}.")
                }
                (false, false) => tr!("Every running honest process has now finished.").to_owned(),
            };
            let cue = Cue::new(CueKind::AllDecided, at, text).named(tr!("all done")).outcome();
            cues.push(cue.about(record.running(at).iter().map(actor)));
        }
        cues
    }
}
