//! Narrates two runs together.
//!
//! The main run and the control run share their faults, but only one has the safety mechanism (the
//! *guard*). A *cue* is one timed sentence. A cue that both runs share appears once, and any other
//! cue names its run. Only the main run has marks on the playback bar.

mod beats;

use super::cause::ViolationCause;
use super::config::Store;
use super::episode::Script;
use super::evidence::Attempt;
use super::finding::invariant_verdict;
use super::params::{Guard, Params};
use super::target::GuardianTarget;
use super::violation;
use figure::names::node::marked;
use figure::{Cause, Cue, CueKind, Fact, FactKind, VerdictStatus};
use i18n::tr;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Op, Outcome};
use protocols::store::reason::Reason::NeedsVotes;
use scene::Target;
use store_kit::cluster::text::{assignment, stale_read};
use store_kit::cluster::{ClientOperation, ClusterReport, EventKind, Narrator, Run, StoreEvent};
use store_kit::request_cues;

/// The largest number of requests in an episode that shows the messages of each between the
/// servers.
const DETAILED_MAX: usize = 2;

/// One of the two runs.
pub struct NarratedRun<'a> {
    /// True if the run has the mechanism.
    on: bool,
    is_main: bool,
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
    /// Prepares the main run or the control run, in which the mechanism is `on` or off.
    pub fn new(
        [on, is_main]: [bool; 2],
        run: &'a Run<Store>,
        report: &'a ClusterReport<'a>,
        cause: Option<ViolationCause>,
        script: Script,
        decisive: Option<&'a Attempt>,
    ) -> Self {
        let timeout = run.setup().machine.workload.timeout;
        Self {
            on,
            is_main,
            report,
            narrator: Narrator::new(run, report),
            cause,
            script,
            timeout,
            decisive,
        }
    }

    /// Makes a cue this run's own, and starts it with the name of this run.
    fn attribute(&self, cue: Cue) -> Cue {
        self.adopt(self.named(cue))
    }

    /// Starts a cue with the name of this run.
    fn named(&self, cue: Cue) -> Cue {
        let text = &cue.text;
        let text = if self.on {
            tr!("With the mechanism: {text}")
        } else {
            tr!("Without the mechanism: {text}")
        };
        Cue { text, ..cue }
    }

    /// Makes a cue this run's own. A cue of the control run has no mark on the playback bar. Its
    /// causes name their run, and rest on no event of the main run's trace.
    fn adopt(&self, mut cue: Cue) -> Cue {
        if !self.is_main {
            let messages = cue.key_messages.iter_mut().map(|it| &mut it.target);
            for target in messages.chain(&mut cue.actors) {
                *target = GuardianTarget::InControlRun(std::mem::take(target)).into();
            }
            cue.name.clear();
            cue.basis.events.clear();
            for cause in &mut cue.basis.causes {
                cause.fields.push(("run", "control".to_owned()));
            }
        }
        cue
    }

    /// Returns the cues for faults, elections and the servers' other events.
    fn events(&self) -> Vec<Cue> {
        let mut cues = self.narrator.faults();
        cues.extend(self.narrator.notes());
        let events = self.report.record.events.iter();
        let mut victories = events
            .filter(|event| matches!(event.kind, EventKind::Noted(StoreEvent::BecameLeader(_))))
            .enumerate();
        // Candidacies are left out, because two runs have too many.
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
        if self.script.starts_split {
            cues.retain(|cue| !cue.is_optional || cue.at < self.script.episode.start);
            cues.extend(self.leader_check());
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
        cues.extend(self.evidence_cues());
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
        } else {
            Cue { text: tr!("{name} is elected leader."), ..cue }
        }
    }

    /// Returns true if both runs have the same events and the same network at the time `at`.
    fn agrees_with(&self, other: &Self, at: Time) -> bool {
        let [own, other] = [self, other].map(|run| {
            let record = run.report.record;
            (record.events_at(at), record.connectivity_at(at), record.blocked_at(at))
        });
        own == other
    }

    /// Returns the cue for the response to a request. The read that violates the invariant has the
    /// cause that concerns the mechanism.
    fn response(&self, operation: &ClientOperation) -> Option<Cue> {
        let cue = self.narrator.response(operation)?;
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

    /// Returns the cause of a failed request in few words, for a cue that has named the mechanism.
    fn brief_cause(&self, request: &ClientOperation) -> Option<Cause> {
        let cause = self.report.cause(request)?;
        let text = match cause.basis.causes.iter().find(|fact| fact.kind == FactKind::NoMajority) {
            Some(fact) => {
                tr!("{name} had no majority to elect a leader.", name = marked(fact.field("node")?))
            }
            None => cause.sentence,
        };
        let sentence = if self.on { tr!("With it: {text}") } else { tr!("Without it: {text}") };
        Some(Cause { sentence, basis: cause.basis })
    }

    /// Returns the cue for this run's violation, unless the cue of a read already describes it.
    fn violation<'c>(&self, guard: Guard, mut reads: impl Iterator<Item = &'c Cue>) -> Option<Cue> {
        let verdict = invariant_verdict(guard, self.report);
        let at = verdict.since.filter(|_| verdict.status == VerdictStatus::Violated)?;
        if reads
            .any(|cue| cue.at == at && matches!(cue.kind, CueKind::StaleRead | CueKind::ForgedRead))
        {
            return None;
        }
        let violation = violation::describe(&verdict, self.report);
        let text = if self.on {
            tr!("With the mechanism, the invariant is violated: {violation}.")
        } else {
            tr!("Without the mechanism, the invariant is violated: {violation}.")
        };
        let cause = self.cause.as_ref().map(|it| it.cause.clone());
        Some(
            self.adopt(
                Cue::new(CueKind::Violation, at, text)
                    .about(self.servers())
                    .because(cause)
                    .named(tr!("violation"))
                    .outcome(),
            ),
        )
    }

    /// Returns this run's copy of a request of the other run. A busy client queues a request, so
    /// the copies of a scripted request can begin at different times.
    fn counterpart(
        &self,
        request: &ClientOperation,
        is_scripted: bool,
    ) -> Option<&ClientOperation> {
        self.report.operations().iter().find(|own| {
            (own.id.client, own.op) == (request.id.client, request.op)
                && if is_scripted { own.id == request.id } else { own.invoked == request.invoked }
        })
    }
}

/// Adds the actors and the key messages of the control run's version of a cue.
fn joined(cue: Cue, other: Cue) -> Cue {
    cue.about(other.actors).showing(other.key_messages)
}

/// Returns the cues for the start of the runs, and for an episode that starts with two leaders.
fn introduction(
    params: &Params,
    main: &NarratedRun<'_>,
    control: Option<&NarratedRun<'_>>,
) -> Vec<Cue> {
    let mechanism = params.guard.label();
    // The runs send different messages, so random loss cannot hit the same ones.
    let text = if params.network.loss > Ratio::ZERO {
        tr!("Two runs lose different messages at the same rate. Only one has {mechanism}.")
    } else {
        tr!("Two runs get the same faults. Only one has {mechanism}.")
    };
    let mut cues = vec![Cue::new(CueKind::Introduction, Time::ZERO, text).about(main.servers())];
    let (start, leaders) = (main.script.episode.start, main.leaders(main.script.episode.start));
    if main.script.starts_split
        && let [(old_term, old), (new_term, new)] = leaders[..]
        && old_term < new_term
        && control.is_none_or(|run| run.leaders(start) == leaders)
    {
        let actors = [old, new].map(|id| main.report.actor(id));
        let [old, new] = [old, new].map(|id| main.report.name(id));
        let text = tr!("{old} does not know that the other side has elected {new}.");
        cues.push(Cue::new(CueKind::Introduction, start, text).about(actors));
    }
    cues
}

/// Returns the sentences that narrate the main run and, once it exists, the control run.
pub fn narrate<'a>(
    params: &Params,
    main: &NarratedRun<'a>,
    control: Option<&NarratedRun<'a>>,
) -> Vec<Cue> {
    let guard = params.guard;
    let mut cues = introduction(params, main, control);
    let mut control_cues = control.map_or_else(Vec::new, NarratedRun::events);
    for cue in main.events() {
        let is_same = |other: &Cue| {
            (other.at, other.kind, &other.basis, &other.actors)
                == (cue.at, cue.kind, &cue.basis, &cue.actors)
                && control.is_some_and(|control| main.agrees_with(control, cue.at))
        };
        let duplicate = control_cues.iter().position(is_same);
        cues.push(match control.zip(duplicate) {
            Some((run, index)) => joined(cue, run.adopt(control_cues.remove(index))),
            None => main.attribute(cue),
        });
    }
    if let Some(control) = control {
        // Playback after a heal must not pause before the main run has recovered.
        control_cues.retain(|cue| cue.kind != CueKind::Converged);
        cues.extend(control_cues.into_iter().map(|cue| control.attribute(cue)));
    }
    // Each request that the user made is narrated. The steady traffic has its own cues.
    let requested = request_cues::requested(&main.narrator, main.report);
    let steady = request_cues::steady_traffic(&main.narrator, &requested);
    let mut main_responses = steady.clone();
    cues.extend(steady.into_iter().map(|cue| main.attribute(cue)));
    let mut control_responses = Vec::new();
    let start = main.script.episode.start;
    let is_short = requested.iter().filter(|it| it.invoked >= start).count() <= DETAILED_MAX;
    for operation in requested {
        let other =
            control.and_then(|run| Some((run, run.counterpart(operation, params.is_manual())?)));
        main_responses.extend(main.response(operation));
        control_responses.extend(other.and_then(|(run, copy)| run.response(copy)));
        let is_detailed =
            is_short || main.decisive.is_some_and(|it| it.request == Some(operation.id));
        let plain = request_cues::request(main.report, operation);
        let mut request = main.perform(plain.clone(), operation, is_detailed);
        match other {
            Some((run, copy)) if copy.invoked == operation.invoked => {
                request = joined(request, run.perform(plain, copy, is_detailed));
            }
            Some((run, copy)) => {
                let plain = request_cues::request(run.report, copy);
                cues.push(run.named(run.perform(plain, copy, is_detailed)));
                request = main.named(request);
            }
            None => {}
        }
        let responses = responses((main, operation), other);
        cues.push(if responses.is_empty() { request.outcome() } else { request });
        cues.extend(responses);
    }
    cues.extend(main.violation(guard, main_responses.iter()));
    cues.extend(control.and_then(|run| run.violation(guard, control_responses.iter())));
    for run in [main].into_iter().chain(control) {
        cues.extend(run.action_cue(guard, invariant_verdict(guard, run.report).since));
    }
    // A violation is never preparation.
    let is_in_episode = |cue: &&mut Cue| cue.at >= start || cue.kind == CueKind::Violation;
    if let Some(first) = cues.iter_mut().filter(is_in_episode).min_by_key(|cue| cue.at) {
        first.starts_episode = start > Time::ZERO;
    }
    cues
}

/// A request in one of the runs.
type Request<'a> = (&'a NarratedRun<'a>, &'a ClientOperation);

/// Returns true if two causes differ at most in their times.
fn is_same_cause(a: &Fact, b: &Fact) -> bool {
    let is_shared = |(name, value): &(&str, String)| *name == "at" || b.field(name) == Some(value);
    a.kind == b.kind && a.fields.iter().all(is_shared)
}

/// Returns the single cue of a write that only one of the runs confirms. A confirmed write has no
/// response cue, so a cue in the other run means that the write failed there.
fn confirmed_in_one_run(main: Request<'_>, control: Request<'_>) -> Option<Cue> {
    for ((winner, success), (loser, failure)) in [(main, control), (control, main)] {
        let is_confirmed_write =
            matches!(success.op, Op::Write(..)) && success.answered_by(Time::MAX);
        if let Some(failed) = loser.response(failure).filter(|_| is_confirmed_write) {
            if main.0.script.starts_split && loser.on {
                let text = tr!("With the mechanism, the write is not confirmed.");
                let cue =
                    Cue::new(CueKind::ConfirmedInOneRun, failed.at, text).about(failed.actors);
                return Some(loser.adopt(cue.named(failed.name).outcome()));
            }
            let text = if winner.on {
                tr!("The write is confirmed only with the mechanism.")
            } else {
                tr!("The write is confirmed only without the mechanism.")
            };
            let cause = loser.brief_cause(failure);
            let cue = Cue::new(
                CueKind::ConfirmedInOneRun,
                failed.at.max(success.ended.unwrap_or_default()),
                text,
            )
            .because(cause);
            let cue = cue.named(failed.name).about(failed.actors);
            return Some(loser.adopt(cue.outcome()));
        }
    }
    None
}

/// Returns the cues for the responses to one request in both runs.
fn responses(main: Request<'_>, control: Option<Request<'_>>) -> Vec<Cue> {
    let response = |(run, operation): Request<'_>| run.response(operation);
    let (main_run, request) = main;
    let Some(control @ (control_run, copy)) = control else {
        return response(main).map(|cue| main_run.attribute(cue)).into_iter().collect();
    };
    let (own, other) = (response(main), response(control));
    if let (Some(cue), Some(other)) = (&own, &other) {
        let (causes, others) = (&cue.basis.causes, &other.basis.causes);
        if (request.outcome, cue.kind, causes.len()) == (copy.outcome, other.kind, others.len())
            && causes.iter().zip(others).all(|(a, b)| is_same_cause(a, b))
        {
            return own.into_iter().collect();
        }
        let (without, with) = if main_run.on { (other, cue) } else { (cue, other) };
        let (unguarded, guarded) = if main_run.on { (copy, request) } else { (request, copy) };
        if let Some(Outcome::Read(value, _)) = unguarded.outcome
            && main_run.script.starts_split
            && (without.kind, guarded.outcome) == (CueKind::ReadResult, Some(Outcome::Refused))
        {
            let text = tr!(
                "Without the mechanism, {client} gets {value}. With it, the read is refused.",
                client = main_run.report.name(request.id.client),
                value = assignment(request.op.key(), value),
            );
            let both = Cue::new(CueKind::ConfirmedInOneRun, cue.at.max(other.at), text);
            return vec![both.about(cue.actors.clone()).named(&cue.name).outcome()];
        }
        if let Some(Outcome::Read(value, _)) = request.outcome
            && main_run.script.starts_split
            && (request.outcome, request.ended) == (copy.outcome, copy.ended)
            && (without.kind, with.kind) == (CueKind::StaleRead, CueKind::ReadResult)
        {
            let (value, client) = (assignment(request.op.key(), value), request.id.client);
            let mut operations = main_run.report.operations().iter();
            let text = if operations.any(|it| it.id != request.id && matches!(it.op, Op::Read(_))) {
                tr!(
                    "{client} gets {value} in both runs. Without the mechanism, it is stale.",
                    client = main_run.report.name(client)
                )
            } else {
                tr!("Both reads return {value}. Without the mechanism, it is stale.")
            };
            let both = Cue::new(cue.kind, cue.at, text).about(cue.actors.clone());
            return vec![both.named(&cue.name).outcome()];
        }
    }
    if let Some(cue) = confirmed_in_one_run(main, control) {
        return vec![cue];
    }
    // A correct read yields to the other run's wrong or failed one, if there is one.
    let is_minor = [&own, &other].into_iter().flatten().any(|cue| cue.kind != CueKind::ReadResult);
    let ranked =
        |cue: Cue| if is_minor && cue.kind == CueKind::ReadResult { cue.optional() } else { cue };
    let own = own.map(|cue| main_run.attribute(ranked(cue)));
    own.into_iter().chain(other.map(|cue| control_run.attribute(ranked(cue)))).collect()
}
