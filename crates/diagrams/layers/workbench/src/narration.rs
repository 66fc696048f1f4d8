//! Narrates a workbench run, and finds the causes for the answer to "Why?".
//!
//! An answer names a setting only if the protocol guarantees the violated property without that
//! setting. For an unfinished run, it names the unfinished processes and their present state.

use crate::labels::{message_label, message_purpose};
use crate::subjects::{node_count, subject};
use crate::{Workbench, ids, list};
use diagram_kit::agreement::EventKind;
use figure::names::node::marked;
use figure::{Cause, Cue, CueKind, Fact, FactKind, sentences};
use i18n::{tr, translate};
use layers_shared::STEP;
use layers_shared::params::{ByzantineBehaviour, QuorumSize};
use machine::{NodeSet, Ratio, Time};

/// Returns the cause that blames the setting with this key.
pub(super) fn unsafe_setting(key: &str, sentence: &str) -> Cause {
    Cause::new(Fact::new(FactKind::UnsafeSetting).with("key", key), sentence)
}

impl Workbench<'_> {
    /// Returns the cues of the run up to `self.now`.
    pub fn narrate(self) -> Vec<Cue> {
        (self.subject().narrate)(self)
    }

    /// Returns the cues for the first message of each kind, and for the events of the run.
    pub(super) fn message_cues(self) -> Vec<Cue> {
        let narrator = self.narrator();
        let opening = tr!("{count} process takes part."
            | "{count} processes take part." % node_count(self.params));
        let mut cues =
            vec![Cue::new(CueKind::Start, Time::ZERO, opening).because(self.byzantine_cause())];
        for first in narrator.first_messages(self.now) {
            let (name, label) = (marked(first.from), message_label(&first.msg));
            let (at, text) = if first.sent == Time::ZERO {
                // The opening sentence is read while the first messages start on their way. However
                // slow they are, their own sentence precedes the next event.
                let events = narrator.record().state_changes(Time::MAX).filter(|it| {
                    it.at > Time::ZERO || (it.node == first.from && it.kind == EventKind::Crashed)
                });
                let limit = events.map(|it| it.at).fold(first.due.min(STEP), Time::min);
                (limit / 3, tr!("{name} has sent “{label}”."))
            } else {
                (first.sent, tr!("{name} sends “{label}”."))
            };
            let text = sentences(&text, translate(message_purpose(&first.msg)));
            cues.push(
                Cue::new(CueKind::FirstMessage, at, text).rests_on(first.sent).until(first.due),
            );
        }
        cues.append(&mut narrator.event_cues(self.now));
        cues.append(&mut narrator.undelivered_cues(self.now, message_label));
        let deadlock = self.deadlock().map(|it| (it.since, it.cause()));
        let end = deadlock.or_else(|| self.stall().map(|it| (it.since, it.cause())));
        let blocked = |(at, cause)| Cue::new(CueKind::Blocked, at, "").because(Some(cause));
        cues.extend(end.map(blocked).map(Cue::outcome));
        cues
    }

    /// Returns the settings that break the thresholds on which the protocol's safety rests.
    pub(super) fn unsafe_thresholds(self) -> Vec<Cause> {
        let (params, mut causes) = (self.params, Vec::new());
        let Some(ratio) = self.subject().processes_per_byzantine else { return causes };
        if params.quorum == QuorumSize::Small && ratio == 3 {
            let sentence = tr!("A quorum has one vote fewer than safety requires.");
            causes.push(unsafe_setting("quorum", sentence));
        }
        if self.counts_false_votes() {
            let sentence = tr!("Votes count without a justification.");
            causes.push(unsafe_setting("justify", sentence));
        }
        causes.extend(self.exceeded_tolerance().filter(|_| self.has_false_messages()));
        causes
    }

    /// Returns true if the run has an intervention, a crash or message loss.
    pub(super) fn has_other_faults(self) -> bool {
        let params = self.params;
        !self.run.setup().inputs.is_empty() || params.down > 0 || params.loss != Ratio::ZERO
    }

    fn has_false_messages(self) -> bool {
        self.params.byzantine > 0
            && !matches!(self.params.how, ByzantineBehaviour::Silent | ByzantineBehaviour::Late)
    }

    /// Returns true if Byzantine nodes cast false votes, and the others count them unchecked.
    pub(super) fn counts_false_votes(self) -> bool {
        (self.subject().skips_justification)(self.params) && self.has_false_messages()
    }

    /// Returns a cause if the run has more Byzantine nodes than its protocol tolerates.
    pub(super) fn exceeded_tolerance(self) -> Option<Cause> {
        let params = self.params;
        let tolerated = (params.processes - 1) / subject(params).processes_per_byzantine?;
        let sentence = tr!("{count} process is Byzantine, but the protocol tolerates {tolerated}."
            | "{count} processes are Byzantine, but the protocol tolerates {tolerated}."
                % params.byzantine);
        (params.byzantine > tolerated).then(|| unsafe_setting("f", &sentence))
    }

    fn byzantine_cause(self) -> Option<Cause> {
        let nodes = self.record().byzantine;
        let sentence = tr!(
            "{names} is Byzantine: it may break the rules."
                | "{names} are Byzantine: they may break the rules." % nodes.len(),
            names = list(nodes)
        );
        (!nodes.is_empty())
            .then(|| Cause::new(Fact::new(FactKind::Byzantine).with("nodes", ids(nodes)), sentence))
    }

    /// Returns the losses, holds and cuts that have kept messages from the unfinished processes.
    pub(super) fn undelivered_causes(self) -> Vec<Cause> {
        self.narrator().undelivered_causes(self.now, message_label)
    }

    /// Names those of `nodes` that are paused at `self.now`.
    pub(super) fn pause_cause(self, nodes: NodeSet) -> Option<Cause> {
        let nodes = nodes.intersection(self.record().paused_at(self.now));
        let names = list(nodes);
        let sentence = tr!("{names} is still paused." | "{names} are still paused." % nodes.len());
        (!nodes.is_empty())
            .then(|| Cause::new(Fact::new(FactKind::Paused).with("nodes", ids(nodes)), sentence))
    }
}
