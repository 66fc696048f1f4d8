//! The cues that narrate any consensus run: its message kinds, rounds, faults and decisions.

use super::{EventKind, Narrator, ObservableConsensus};
use crate::kit::parts::text::list;
use figure::Cue;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::{Bit, Note};
use sim::NodeNames;

/// The number of new rounds that are narrated.
const ROUNDS_MAX: usize = 3;
/// The number of faults of each kind that are narrated.
const FAULTS_MAX: usize = 6;
/// The size of the largest side of a partition whose members are named.
const LISTED_MAX: usize = 6;

impl<P: ObservableConsensus> Narrator<'_, P> {
    /// Returns a cue for the first message of each kind up to `now`, with the message's purpose.
    pub fn message_cues(self, now: Time) -> Vec<Cue> {
        let first_messages = self.record().first_messages.iter().filter(|first| first.sent <= now);
        let cues = first_messages.map(|first| {
            let text = format!("{} sends “{}” {}.", first.sender, first.label, first.purpose);
            Cue::new(first.sent, text).until(first.due)
        });
        cues.collect()
    }

    /// Returns the cues for the changes of the network and for the pauses up to `now`.
    pub fn disruption_cues(self, now: Time) -> Vec<Cue> {
        let record = self.record();
        let count = record.proposals.len();
        let names = NodeNames { servers: count as u8, nodes: count as u8 };
        let links = record.blocked_links.iter().map(|(at, blocked)| {
            let groups = blocked.components(NodeSet::first(count));
            let (text, name) = match groups.iter().min_by_key(|group| group.len()) {
                _ if !blocked.any() => ("The network heals.".to_owned(), "healed"),
                Some(&side) if groups.len() > 1 && side.len() <= LISTED_MAX => {
                    let side = list(names, side);
                    (format!("A partition separates {side} from the others."), "partition")
                }
                _ => ("Some links are cut, and lose every message.".to_owned(), "links cut"),
            };
            Cue::new(*at, text).named(name)
        });
        let pauses = record.pauses.iter().map(|&(at, node, is_paused)| match is_paused {
            true => Cue::new(at, format!("{node} is paused, and falls silent.")).named("pause"),
            false => Cue::new(at, format!("{node} resumes.")),
        });
        let cues = links.take(FAULTS_MAX).chain(pauses.take(FAULTS_MAX));
        cues.filter(|cue| cue.at <= now).collect()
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
                    let text = format!("{node} crashes, and sends nothing more.");
                    faults.push(Cue::new(at, text).named("crash"));
                }
                EventKind::Restarted if faults.len() < FAULTS_MAX => {
                    faults.push(Cue::new(at, format!("{node} restarts.")));
                }
                EventKind::Noted(Note::EnteredRound(round)) if round > highest_round => {
                    highest_round = round;
                    let is_undecided = record.decisions(at).next().is_none();
                    if at > Time::ZERO && rounds.len() < ROUNDS_MAX && is_undecided {
                        let name = format!("{} {round}", self.round_noun);
                        let text = format!("No process has finished, and {node} begins {name}.");
                        rounds.push(Cue::new(at, text).named(name).optional());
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
        let describe = |node: NodeId, value: Bit| {
            self.describe_event(node, &EventKind::Noted(Note::Decided(value)))
        };
        let Some((at, first, value)) = record.decisions(now).next() else { return Vec::new() };
        let mut cues =
            vec![Cue::new(at, format!("{}.", describe(first, value))).named("first done")];
        let other = record.decisions(now).find(|(.., other)| self.shows_values && *other != value);
        if let Some((at, node, other)) = other {
            let text = format!("{}, which differs from {first}'s {value}.", describe(node, other));
            cues.push(Cue::new(at, text).named("different values").outcome());
        } else if let Some(at) = record.last_decision_time(now) {
            let adjective = if record.byzantine.is_empty() { "running" } else { "honest" };
            let value_text =
                if self.shows_values { format!(" with the value {value}") } else { String::new() };
            let text = format!("Every {adjective} process has now finished{value_text}.");
            cues.push(Cue::new(at, text).named("all done").outcome());
        }
        cues
    }
}
