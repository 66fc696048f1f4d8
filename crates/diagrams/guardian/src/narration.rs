//! Narrates the main run. A *cue* is one timed sentence.

mod beats;

use super::cause::ViolationCause;
use super::config::Store;
use super::episode::Script;
use super::evidence::Attempt;
use super::finding::invariant_verdict;
use super::params::Params;
use super::violation;
use figure::{Cue, CueKind, Fact, FactKind, VerdictStatus};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Outcome;
use protocols::store::reason::Reason::NeedsVotes;
use scene::Target;
use store_kit::cluster::text::stale_read;
use store_kit::cluster::{ClientOperation, ClusterReport, EventKind, Narrator, Run, StoreEvent};
use store_kit::request_cues;

/// The largest number of requests in an episode that shows the messages of each between the
/// servers.
const DETAILED_MAX: usize = 2;

/// The main run, with the facts that its narration needs.
pub struct NarratedRun<'a> {
    params: &'a Params,
    report: &'a ClusterReport<'a>,
    narrator: Narrator<'a>,
    /// The recorded cause of the run's violation.
    cause: Option<ViolationCause>,
    script: Script,
    /// The time after which a client retries.
    timeout: Time,
    /// The attempt that the picture shows at the end of the run.
    decisive: Option<&'a Attempt>,
}

impl<'a> NarratedRun<'a> {
    /// Prepares the narration of a run.
    pub fn new(
        params: &'a Params,
        run: &'a Run<Store>,
        report: &'a ClusterReport<'a>,
        cause: Option<ViolationCause>,
        script: Script,
        decisive: Option<&'a Attempt>,
    ) -> Self {
        let (timeout, narrator) =
            (run.setup().machine.workload.timeout, Narrator::new(run, report));
        Self { params, report, narrator, cause, script, timeout, decisive }
    }

    /// Returns the sentences that narrate the run.
    pub fn cues(&self) -> Vec<Cue> {
        let (mechanism, start) = (self.params.guard.label(), self.script.episode.start);
        let text = if self.params.on {
            tr!("The servers run with {mechanism}.")
        } else {
            tr!("The servers run without {mechanism}.")
        };
        let mut cues =
            vec![Cue::new(CueKind::Introduction, Time::ZERO, text).about(self.servers())];
        cues.extend(self.events());
        // Each request that the user made is narrated. The steady traffic has its own cues.
        let requested = request_cues::requested(&self.narrator, self.report);
        cues.extend(request_cues::steady_traffic(&self.narrator, &requested));
        let is_short = requested.iter().filter(|it| it.invoked >= start).count() <= DETAILED_MAX;
        for operation in requested {
            let is_detailed =
                is_short || self.decisive.is_some_and(|it| it.request == Some(operation.id));
            let (request, response) =
                (self.request(operation, is_detailed), self.response(operation));
            cues.push(if response.is_none() { request.outcome() } else { request });
            cues.extend(response);
        }
        cues.extend(self.violation(&cues));
        cues.extend(self.action_cue().or_else(|| self.wait_cue()));
        // A violation is never preparation.
        let is_in_episode = |cue: &&mut Cue| cue.at >= start || cue.kind == CueKind::Violation;
        if let Some(first) = cues.iter_mut().filter(is_in_episode).min_by_key(|cue| cue.at) {
            first.starts_episode = start > Time::ZERO;
        }
        cues
    }

    /// Returns the cues for faults, elections and the servers' other events.
    fn events(&self) -> Vec<Cue> {
        let mut cues = self.narrator.faults();
        cues.extend(self.narrator.notes());
        let events = self.report.record.events.iter();
        let mut victories = events
            .filter(|event| matches!(event.kind, EventKind::Noted(StoreEvent::BecameLeader(_))))
            .enumerate();
        // A candidacy that matters has the cue of its evidence.
        for cue in
            self.narrator.elections().into_iter().filter(|cue| cue.kind != CueKind::Candidacy)
        {
            let victory = if cue.kind == CueKind::Elected { victories.next() } else { None };
            cues.push(match victory {
                // The first election is routine, so its cue is optional.
                Some((0, victory)) => self.elected(cue, victory.node).optional(),
                Some((_, victory)) => self.elected(cue, victory.node),
                None => cue.optional(),
            });
        }
        // A deletion or a membership change is the subject of its script.
        let is_subject =
            |cue: &&mut Cue| matches!(cue.kind, CueKind::Expiry | CueKind::Administration);
        if let Some(cue) = cues.iter_mut().find(is_subject).filter(|_| self.decisive.is_some()) {
            cue.is_optional = false;
        }
        // Random crashes can go on after an episode's last request, and only lengthen its playback.
        let ended = self.report.operations().last().and_then(|it| it.ended).unwrap_or(Time::MAX);
        for cue in cues.iter_mut().filter(|_| self.script.has_random_crashes) {
            cue.is_optional |= cue.kind == CueKind::Restart
                || cue.at > ended && matches!(cue.kind, CueKind::Crash | CueKind::Elected);
        }
        cues.extend(self.decisive.and_then(|it| self.collection(it)));
        cues
    }

    fn servers(&self) -> Vec<Target> {
        NodeSet::first(self.report.servers()).iter().map(|id| self.report.actor(id)).collect()
    }

    /// Rewords the cue of an election, whose winner may not have a majority.
    fn elected(&self, cue: Cue, winner: NodeId) -> Cue {
        let (report, name) = (self.report, self.report.name(winner));
        let mut reasons = report.record.reasons_during(Time::ZERO, cue.at).iter().rev();
        let votes = reasons.find_map(|&(_, node, reason)| match reason {
            NeedsVotes(votes) if node == winner => Some(usize::from(votes)),
            _ => None,
        });
        let is_minority = |count: usize| 2 * count <= report.servers();
        let has_changed_members = || {
            let mut events = report.record.events.iter();
            events.any(|event| matches!(event.kind, EventKind::Noted(StoreEvent::Admin(_))))
        };
        if votes.is_some_and(is_minority)
            && is_minority(report.side_of(winner, cue.at).len())
            && !has_changed_members()
        {
            let fact =
                Fact::new(FactKind::MinorityElection).with("node", winner).with("at", cue.at);
            Cue { text: tr!("{name} is elected by a minority."), ..cue }.stating(fact)
        } else if let Some(old) = self
            .leaders(cue.at)
            .into_iter()
            .find(|id| *id != winner && !report.side_of(winner, cue.at).contains(*id))
        {
            let text = tr!(
                "{name} is elected leader, but {old} does not know that.",
                old = report.name(old)
            );
            Cue { text, ..cue }
        } else {
            Cue { text: tr!("{name} is elected leader."), ..cue }
        }
    }

    /// Returns the cue for the response to a request. The read that violates the invariant has the
    /// cause that concerns the mechanism.
    fn response(&self, operation: &ClientOperation) -> Option<Cue> {
        let cue = self.narrator.response(operation)?;
        let is_withheld = self.withheld_write().is_some_and(|it| it.request == Some(operation.id));
        if is_withheld && operation.outcome == Some(Outcome::Unknown) {
            let client = self.report.name(operation.id.client);
            let text = tr!("{client} gets no answer. The outcome of its write is unknown.");
            return Some(
                Cue::new(cue.kind, cue.at, text).about(cue.actors).named(cue.name).outcome(),
            );
        }
        let cause = self.cause.as_ref().filter(|cause| cause.read == Some(operation.id));
        let (Some(ViolationCause { cause, .. }), Some(Outcome::Read(value, _))) =
            (cause, operation.outcome)
        else {
            return Some(cue);
        };
        let text = stale_read(&self.report.name(operation.id.client), operation.op.key(), value);
        Some(
            Cue::new(cue.kind, cue.at, text)
                .about(cue.actors)
                .because(Some(cause.clone()))
                .named(cue.name)
                .outcome(),
        )
    }

    /// Returns the cue for the violation, unless one of `cues` describes it as a read.
    fn violation(&self, cues: &[Cue]) -> Option<Cue> {
        let verdict = invariant_verdict(self.params.guard, self.report);
        let at = verdict.since.filter(|_| verdict.status == VerdictStatus::Violated)?;
        let is_read = |cue: &Cue| matches!(cue.kind, CueKind::StaleRead | CueKind::ForgedRead);
        if cues.iter().any(|cue| cue.at == at && is_read(cue)) {
            return None;
        }
        let violation = violation::describe(&verdict, self.report);
        let text = if self.params.on {
            tr!("With the mechanism, the invariant is violated: {violation}.")
        } else {
            tr!("Without the mechanism, the invariant is violated: {violation}.")
        };
        let cause = self.cause.as_ref().map(|it| it.cause.clone());
        let cue = Cue::new(CueKind::Violation, at, text).about(self.servers()).because(cause);
        Some(cue.named(tr!("violation")).outcome())
    }
}
