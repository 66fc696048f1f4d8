//! Chooses the actors and the key messages of the cues.
//!
//! In a pair of nodes, `by` monitors `of`, so the pair's messages travel from `of` to `by`. The main
//! picture draws only the messages between the selected nodes.

use super::ground_truth::LinkState;
use super::heartbeats::{Logged, is_lost};
use super::params::Topic;
use super::record::SuspicionChange;
use super::report::ReportInput;
use figure::{Cue, CueKind, KeyMessage, RunTarget};
use machine::{NodeId, Time};
use scene::Target;

/// The largest number of key messages in one cue.
const KEY_MESSAGES_MAX: usize = 3;

/// Returns the targets of nodes.
pub fn actors<const N: usize>(nodes: [NodeId; N]) -> [Target; N] {
    nodes.map(|node| RunTarget::Process(&node.to_string()).into())
}

impl ReportInput<'_> {
    /// Returns a pair's messages that end in a period, if the main picture draws them.
    fn drawn_messages(
        &self,
        (by, of): (NodeId, NodeId),
        period: (Time, Time),
    ) -> impl Iterator<Item = &Logged> {
        let params = self.params;
        let is_drawn =
            params.topic == Topic::Faults && [(by, of), (of, by)].contains(&params.pair());
        self.record.transits((by, of), params.method(), period).take_while(move |_| is_drawn)
    }

    /// Returns a pair's first messages that travel within a period, one after the other.
    pub fn key_messages(&self, pair: (NodeId, NodeId), period: (Time, Time)) -> Vec<KeyMessage> {
        let (mut free_from, _) = period;
        let successive = self.drawn_messages(pair, period).filter(|message| {
            let is_next = message.sent >= free_from;
            if is_next {
                free_from = message.due;
            }
            is_next
        });
        successive.take(KEY_MESSAGES_MAX).filter_map(Logged::key_message).collect()
    }

    /// Returns the messages up to `end` that show the start of the run, or a change to a link or a
    /// node. On a faulty link, they begin with the first loss.
    pub fn affected_messages(&self, trigger: &Cue, end: Time) -> Vec<KeyMessage> {
        let ((by, of), at) = (self.params.pair(), trigger.at);
        let is_faulty = |(by, of)| self.truth.link_state((of, by), at) != LinkState::Good;
        match trigger.kind {
            CueKind::Introduction | CueKind::FaultEnds => self.key_messages((by, of), (at, end)),
            CueKind::Restart | CueKind::Resume if trigger.actors == actors([of]) => {
                self.key_messages((by, of), (at, end))
            }
            CueKind::FaultBegins | CueKind::LinksChange => {
                let faulty = [(by, of), (of, by)].into_iter().find(|pair| is_faulty(*pair));
                let loss = faulty.and_then(|pair| {
                    self.drawn_messages(pair, (at, end)).find(|it| is_lost(it) && it.sent >= at)
                });
                self.key_messages(faulty.unwrap_or((by, of)), (loss.map_or(at, |it| it.sent), end))
            }
            _ => Vec::new(),
        }
    }

    /// Returns the message whose arrival ends a suspicion.
    pub fn reassuring_message(&self, change: &SuspicionChange) -> Option<KeyMessage> {
        let mut ended = self.drawn_messages(change.pair(), (change.at, change.at));
        ended.find(|it| it.loss.is_none() && !change.note.suspects)?.key_message()
    }
}
