//! Narrates the leases, the pauses and the actions that rely on leases, and answers "Why?".
//!
//! A *cue* is one sentence of the narration, with its time. The *ledger* lists the leases and the
//! actions of their holders. An action is *late* if its lease had already ended, and `shared` if it
//! took place at the storage.

use super::diagram::Store;
use super::params::{Params, Validator};
use super::target::EvidenceTarget;
use super::{cause, values};
use crate::kit::cluster::{ClientOperation, ClusterReport, Narrator, Run};
use crate::kit::request_cues;
use check::analysis::evidence::{ActionKind, ActionRecord, Evidence, EvidenceKind, Ledger, State};
use figure::names::node::marked;
use figure::{Cause, Cue, CueKind, FactKind, Reason};
use i18n::tr;
use machine::{NodeId, Ratio, Time};
use protocols::store::client::Op;
use protocols::store::reason::{self, Obstacle};
use scene::number::duration;

/// Returns the sentences that narrate a run.
pub fn narrate(params: &Params, run: &Run<Store>, report: &ClusterReport<'_>) -> Vec<Cue> {
    let narrator = Narrator::new(run, report);
    let ledger = report.evidence();
    let introduction = match params.is_raft() {
        true => tr!("Only the elected leader may serve clients."),
        false => tr!("Only the holder of a lease may write."),
    };
    let mut cues = vec![Cue::new(CueKind::Introduction, Time::ZERO, introduction)];
    cues.extend(narrator.faults().into_iter().filter(|cue| !cue.is_outcome));
    // The pause of a lease holder gets a more specific sentence than the shared one. The cues and
    // the outages list the pauses in the same order.
    let pauses = report.record.outages(report.now).into_iter().filter(|outage| !outage.is_crash);
    for (cue, pause) in cues.iter_mut().filter(|cue| cue.kind == CueKind::Pause).zip(pauses) {
        if let Some((lease, _)) = lease_in_use(&ledger, pause.node, pause.from) {
            let holder = marked(pause.node);
            cue.text = tr!("{holder} pauses, so it cannot renew its lease.");
            cue.basis.causes.push(cause::paused(lease));
        }
    }
    let mut grants = ledger
        .evidence
        .iter()
        .flat_map(|evidence| grant_and_end_cues(params, evidence))
        .collect::<Vec<_>>();
    // Leases after the last late or rejected action do not explain it, so their cues are optional.
    let last_late = ledger.late_actions().last().map(|action| action.at);
    let last_incident = last_late.max(ledger.refused.last().map(|(at, _)| *at));
    for cue in grants.iter_mut().filter(|cue| last_incident.is_some_and(|at| at < cue.at)) {
        (cue.is_optional, cue.name) = (true, String::new());
    }
    cues.extend(grants);
    cues.extend(action_cues(params, report, &ledger));
    for operation in request_cues::requested(&narrator, report) {
        cues.extend(check_cue(params, report, &ledger, operation));
        // A correct read adds nothing to the story, and the storage's rejection has its own cue.
        let is_fenced =
            |cue: &Cue| cue.basis.causes.iter().any(|cause| cause.kind == FactKind::Fenced);
        let response = narrator
            .response(operation)
            .filter(|cue| cue.kind != CueKind::ReadResult && !is_fenced(cue));
        cues.extend(response.map(|cue| Cue { name: String::new(), ..cue.optional() }));
    }
    // The picture's bars keep growing between events, so each cue lasts half a lease or a lease.
    let extend = |cue: Cue| {
        let until = cue.at + if cue.is_outcome { params.lease / 2 } else { params.lease };
        cue.until(until.min(params.length))
    };
    cues.into_iter().map(extend).collect()
}

/// Returns the valid lease on which a replica relies at the time `at`, and the time of its first use.
fn lease_in_use(ledger: &Ledger, replica: NodeId, at: Time) -> Option<(&Evidence, Time)> {
    let reliances = ledger.reliances.iter().filter(|it| it.from <= at && at < it.until);
    reliances.map(|it| (&ledger.evidence[it.evidence], it.used)).find(|(lease, _)| {
        let is_valid = lease.end_time().is_none_or(|end| at < end);
        lease.holder == replica && lease.kind != EvidenceKind::Votes && is_valid
    })
}

/// Returns the cue for the lease check of a write that enters the buffer, where a pause can delay
/// it. Only writes from before the first stored write have one.
fn check_cue(
    params: &Params,
    report: &ClusterReport<'_>,
    ledger: &Ledger,
    write: &ClientOperation,
) -> Option<Cue> {
    let mut stored = ledger.actions.iter().filter(|it| it.act.kind == ActionKind::Write);
    let is_buffered = matches!(write.op, Op::Write(..)) && params.buffer > Time::ZERO;
    if !is_buffered || params.is_raft() || stored.clone().any(|it| it.at <= write.invoked) {
        return None;
    }
    // A client's link to its replica has a tenth of the latency.
    let (home, arrival) =
        (report.home(write.id.client), write.invoked + params.network.latency / 10);
    lease_in_use(ledger, home, arrival).filter(|(_, used)| *used <= arrival)?;
    let outages = report.record.outages(report.now);
    let is_stopped = outages.iter().any(|outage| outage.covers(home, arrival));
    let retry = write.invoked + params.clients.timeout;
    // A replica notes the obstacle at which it, or the storage, refuses a request.
    let obstacles = report.record.reasons_during(write.invoked, retry);
    let (mut is_refused, mut has_reached_storage) = (false, false);
    for (_, _, reason) in obstacles {
        if let reason::Reason::Failed(id, obstacle) = *reason
            && id == write.id
        {
            let is_fenced = matches!(obstacle, Obstacle::Fenced(_));
            has_reached_storage |= is_fenced;
            is_refused |= !is_fenced;
        }
    }
    // With message loss, only the storage shows that the client's first attempt arrived.
    has_reached_storage |= stored
        .any(|it| it.act.operation == Some((write.id.client, write.id.number)) && it.at < retry);
    let has_arrived = has_reached_storage || params.network.loss == Ratio::ZERO;
    (has_arrived && !is_stopped && !is_refused).then(|| {
        let (holder, value) = (marked(home), values::value(write));
        let text = tr!("{holder} checks its lease, and prepares to write {value}.");
        Cue::new(CueKind::LeaseCheck, write.invoked, text)
    })
}

/// Returns the cues for the start and the end of a lease or a term.
fn grant_and_end_cues(params: &Params, evidence: &Evidence) -> Vec<Cue> {
    let (holder, epoch) = (marked(evidence.holder), evidence.epoch);
    let lease = duration(params.lease.as_us());
    let text = match evidence.kind {
        EvidenceKind::Lock => {
            tr!("{holder} is granted a lease of {lease} (token {epoch}).")
        }
        EvidenceKind::LeaderLease => {
            tr!("A majority grants leader {holder} a lease in term {epoch}.")
        }
        EvidenceKind::Votes => tr!("A majority elects {holder} for term {epoch}."),
    };
    let (kind, name) = match evidence.kind {
        EvidenceKind::Votes => (CueKind::Elected, tr!("{holder} elected")),
        _ => (CueKind::LeaseGranted, tr!("lease for {holder}")),
    };
    let grant = Cue::new(kind, evidence.granted_at, text);
    let is_takeover = epoch > 1;
    let grant = if is_takeover { grant.named(name).outcome() } else { grant };
    let end = match evidence.ends {
        Some((at, State::Expired)) => {
            Some(Cue::new(CueKind::LeaseExpired, at, tr!("{holder}'s lease expires.")))
        }
        Some((at, State::Revoked)) => Some(Cue::new(
            CueKind::LeaseReturned,
            at,
            tr!("{holder} returns its lease on request."),
        )),
        _ => None,
    };
    [grant].into_iter().chain(end).collect()
}

/// Returns the cues for each lease's first stored write, first late action and first rejection.
fn action_cues(params: &Params, report: &ClusterReport<'_>, ledger: &Ledger) -> Vec<Cue> {
    let mut cues = Vec::new();
    // The pairs of a lease and `is_late` that already have a cue.
    let mut seen = Vec::new();
    for action in &ledger.actions {
        let is_late = action.late.is_some();
        let is_stored = action.act.kind == ActionKind::Write && action.act.shared;
        if (is_late || is_stored) && !seen.contains(&(action.evidence, is_late)) {
            seen.push((action.evidence, is_late));
            cues.push(action_cue(params, report, ledger, action).outcome());
        }
    }
    for rejections in ledger.refused.chunk_by(|(_, token), (_, next)| token == next) {
        let (at, token) = rejections[0];
        let text = tr!(
            "The storage rejects a request with token {token}, because it has seen a higher token."
        );
        let cue =
            Cue::new(CueKind::TokenRejected, at, text).stating(cause::rejected(rejections[0]));
        cues.push(cue.named(tr!("request" => "rejected")).outcome());
    }
    cues
}

/// Returns the cue for a stored write or a late action.
fn action_cue(
    params: &Params,
    report: &ClusterReport<'_>,
    ledger: &Ledger,
    action: &ActionRecord,
) -> Cue {
    let (lease, at) = (&ledger.evidence[action.evidence], action.at);
    let holder = marked(lease.holder);
    let value = values::operation_of(report, action).map(values::value).unwrap_or_default();
    let accepted = cause::accepted(lease, at, params.checks == Validator::Storage);
    match action.act.kind {
        _ if action.late.is_none() => {
            let text = tr!(
                "The storage accepts {value} from {holder}, as the first write with this lease."
            );
            Cue::new(CueKind::FirstWrite, at, text)
        }
        ActionKind::Write => {
            let text = if values::overwrites_later_holder(report, ledger, action) {
                tr!("The storage cannot know that {holder}'s lease has ended, so it accepts \
                     {value}, and overwrites newer data.")
            } else {
                tr!("The storage cannot know that {holder}'s lease has ended, so it accepts \
                     {value}.")
            };
            Cue::new(CueKind::LateWrite, at, text).stating(accepted).named(tr!("late write"))
        }
        ActionKind::Read => {
            let (text, fact) = if action.act.shared {
                let text = tr!(
                    "The storage cannot know that {holder}'s lease has ended, so it allows a read."
                );
                (text, accepted)
            } else {
                let text = tr!(
                    "{holder} answers a read, because it has not noticed that its lease has ended."
                );
                (text, cause::unaware(lease, at))
            };
            Cue::new(CueKind::LateRead, at, text).stating(fact).named(tr!("late read"))
        }
        ActionKind::Load => {
            let text = tr!("{holder} loads the data, although its lease has ended.");
            Cue::new(CueKind::LateLoad, at, text).named(tr!("late load"))
        }
    }
}

/// Returns the plain answer to "Why?". Its cases are those of `headline`, in the same order.
pub fn reason(params: &Params, report: &ClusterReport<'_>) -> Option<Reason> {
    let ledger = report.evidence();
    if let Some(index) = ledger.actions.iter().rposition(|action| action.late.is_some()) {
        return late_action_reason(params, &ledger, index);
    }
    if let Some(&(at, token)) = ledger.refused.last() {
        let text = tr!(
            "Each new lease has a higher token, and every request carries its token. The storage \
             had already seen a higher token than {token}, so it knew that this lease had ended."
        );
        let reason = Reason::new("token-rejected", text, vec![EvidenceTarget::Refused.into()]);
        return Some(reason.stating(cause::rejected((at, token))).rests_on(at));
    }
    let latest = vec![EvidenceTarget::Lease(ledger.evidence.len().checked_sub(1)?).into()];
    // A delayed grant can make the older lease the second of the two to be relied on.
    let overlap = ledger.first_overlap.as_ref().filter(|_| !report.has_crash_or_pause());
    let overlap = overlap.map(|(at, [a, b])| (if a.epoch < b.epoch { a } else { b }, *at, *at));
    let unnoticed = || cause::unnoticed_end(&ledger).map(|(old, end)| (old, report.now, end));
    if let Some((old, at, event)) = overlap.or_else(unnoticed) {
        let text = tr!(
            "Each replica decides by its own clock and messages whether it may still act. The old \
             holder had not noticed that its turn had ended."
        );
        let reason = Reason::new("unnoticed-end", text, latest);
        return Some(reason.stating(cause::unaware(old, at)).rests_on(event));
    }
    let text = tr!(
        "No read or write took effect after its replica had lost the right to act. No pause or \
         delay has carried an action past the end of a lease."
    );
    let has_request = ledger.actions.iter().any(|action| action.act.kind != ActionKind::Load);
    let is_tested = has_request && super::headline::untested(params, &ledger, report).is_none();
    is_tested.then(|| Reason::new("in-time", text, latest))
}

/// Returns the reason why the late action with this index took effect.
fn late_action_reason(params: &Params, ledger: &Ledger, index: usize) -> Option<Reason> {
    let action = &ledger.actions[index];
    let (lease, at) = (&ledger.evidence[action.evidence], action.at);
    let (holder, late) = (marked(lease.holder), duration(action.late?.as_us()));
    let has_fencing = params.checks == Validator::Storage;
    let (text, cause) = if action.act.shared {
        let text = tr!("The storage handled {holder}'s request {late} after its lease had ended.");
        let sentence = if has_fencing {
            tr!("The storage had no reason to reject it, because it had not seen a higher token \
                 yet.")
        } else {
            tr!("The storage had no reason to reject it, because it knows nothing about leases.")
        };
        (text, Cause::new(cause::accepted(lease, at, has_fencing), sentence))
    } else {
        let text = tr!("{holder} answered from its memory {late} after its lease had ended.");
        let sentence = tr!("By its own clock, the lease was still valid.");
        (text, Cause::new(cause::unaware(lease, at), sentence))
    };
    let targets = [EvidenceTarget::Act(index), EvidenceTarget::Lease(action.evidence)];
    let reason = Reason::new("late-action", text, targets.map(Into::into).into());
    Some(reason.because(Some(cause.rests_on(at))))
}
