//! Narrates the leases, the pauses and the actions that rely on leases.
//!
//! A *cue* is one sentence of the narration, with its time. The *ledger* lists the leases and the
//! actions of their holders. An action is *late* if its lease had already ended, and `shared` if it
//! took place at the storage.

use super::diagram::Store;
use super::finding::lease_in_use;
use super::params::{Params, Validator};
use super::{beats, cause, failure, pause, values};
use consistency::analysis::evidence::{
    ActionKind, ActionRecord, Evidence, EvidenceKind, Ledger, State,
};
use figure::names::node::marked;
use figure::{Cue, CueKind, FactKind};
use i18n::tr;
use machine::{NodeSet, Ratio, Time};
use protocols::store::client::{Op, Outcome};
use protocols::store::reason::Obstacle;
use scene::number::duration;
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{Circumstance, ClientOperation, ClusterReport, Narrator, Run};
use store_kit::request_cues;

/// Returns the sentences that narrate a run.
pub fn narrate(params: &Params, run: &Run<Store>, report: &ClusterReport<'_>) -> Vec<Cue> {
    let narrator = Narrator::new(run, report);
    let ledger = report.evidence();
    let mut cues = fault_cues(params, run, report, &ledger);
    let mut grants = ledger
        .evidence
        .iter()
        .flat_map(|evidence| grant_and_end_cues(params, report, evidence))
        .collect::<Vec<_>>();
    // Leases after the last late or rejected action do not explain it, so their cues are optional.
    let last_late = ledger.late_actions().last().map(|action| action.at);
    let last_incident = last_late.max(ledger.refused.last().map(|(at, _)| *at));
    for cue in grants.iter_mut().filter(|cue| last_incident.is_some_and(|at| at < cue.at)) {
        (cue.is_optional, cue.name) = (true, String::new());
    }
    cues.extend(grants);
    let actions = action_cues(params, report, &ledger);
    let arrivals: Vec<Time> = actions.iter().map(|cue| cue.at).collect();
    cues.extend(actions);
    let requests = request_cues::requested(&narrator, report);
    for operation in &requests {
        let check = check_cue(params, report, &ledger, operation);
        // A prepared write still reaches the storage after its client has given up.
        let is_still_pending = check.is_some() && operation.outcome == Some(Outcome::Unknown);
        // Every holder checks its lease in the same way, so one sentence is enough.
        let is_first_check = cues.iter().all(|cue| cue.kind != CueKind::LeaseCheck);
        cues.extend(check.filter(|_| is_first_check));
        // A correct read adds nothing to the episode, and the storage's rejection has its own cue.
        let is_fenced =
            |cue: &Cue| cue.basis.causes.iter().any(|cause| cause.kind == FactKind::Fenced);
        let response = response_cue(&narrator, report, operation)
            .filter(|cue| cue.kind != CueKind::ReadResult && !is_fenced(cue) && !is_still_pending);
        // The timeline shows a client's request in the lane of its replica.
        let actors = vec![report.actor(report.receiver(operation))];
        cues.extend(response.map(|cue| Cue { name: String::new(), actors, ..cue.optional() }));
    }
    if params.is_raft() {
        cues.extend(beats::raft_cues(report, &ledger, &requests));
    } else {
        beats::show_requests(params, report, &arrivals, &mut cues);
    }
    introduce(params, report, &mut cues);
    // The picture's bars keep growing between events, so each cue lasts half a lease or a lease.
    let extend = |cue: Cue| {
        let until = cue.at + if cue.is_outcome { params.lease / 2 } else { params.lease };
        cue.until(until.min(params.length))
    };
    let mut cues = cues.into_iter().map(extend).collect();
    if params.is_raft() && params.pause == Time::ZERO {
        beats::make_room_for_results(&mut cues, params.length);
    }
    cues
}

/// Returns the cue for the response to a request. It names the request's replica, because the
/// timeline has no clients.
fn response_cue(
    narrator: &Narrator<'_>,
    report: &ClusterReport<'_>,
    request: &ClientOperation,
) -> Option<Cue> {
    let cue = narrator.response(request)?;
    let text = match cue.kind {
        CueKind::RequestRefused | CueKind::RequestTimedOut => failure::describe(report, request),
        CueKind::StaleRead => {
            let replica = report.name(report.receiver(request));
            tr!("The read at {replica} returns a stale value.")
        }
        _ => return Some(cue),
    };
    Some(Cue::new(cue.kind, cue.at, text).because(report.cause(request)).outcome())
}

/// Returns the cues for the faults. The pause of a holder gets more specific sentences than the
/// shared ones.
fn fault_cues(
    params: &Params,
    run: &Run<Store>,
    report: &ClusterReport<'_>,
    ledger: &Ledger,
) -> Vec<Cue> {
    // The timeline does not draw the messages that the shared cues show.
    let faults = Narrator::new(run, report).faults().into_iter().filter(|cue| !cue.is_outcome);
    let mut cues: Vec<_> = faults.map(|cue| Cue { key_messages: Vec::new(), ..cue }).collect();
    // The cues and the outages list the pauses in the same order.
    let pauses = report.record.outages(report.now).into_iter().filter(|outage| !outage.is_crash);
    for (cue, pause) in cues.iter_mut().filter(|cue| cue.kind == CueKind::Pause).zip(pauses) {
        if let Some((lease, _)) = lease_in_use(ledger, pause.node, pause.from) {
            let holder = marked(pause.node);
            cue.text = tr!("{holder} pauses, so it cannot renew its lease.");
            cue.basis.causes.push(cause::paused(lease));
        }
    }
    for cue in cues.iter_mut().filter(|cue| cue.kind == CueKind::Resume && params.is_raft()) {
        let given_up = ledger.reliances.iter().filter(|it| it.until == cue.at);
        let deposed = given_up.map(|it| &ledger.evidence[it.evidence]).find(|old| {
            cue.actors == [report.actor(old.holder)]
                && ledger
                    .evidence
                    .iter()
                    .any(|new| new.epoch > old.epoch && new.granted_at < cue.at)
        });
        if let Some(holder) = deposed.map(|it| marked(it.holder)) {
            cue.text = tr!("{holder} resumes, and stops acting as the leader.");
        }
    }
    // A replica that never holds the lock has no part in the episode, unless the reader crashes it.
    let replicas = NodeSet::first(params.replicas as usize).without(pause::REPLICA);
    let bystanders = replicas.minus(ledger.evidence.iter().map(|it| it.holder).collect());
    cues.retain(|cue| {
        params.is_raft()
            || !matches!(cue.kind, CueKind::Crash | CueKind::Restart)
            || bystanders.iter().all(|node| cue.actors != [report.actor(node)])
            || run.setup().inputs.iter().any(|input| input.at == cue.at)
    });
    // Of the many servers that a network fault concerns, only the holders have a lane.
    let holders = NodeSet::first(params.replicas as usize).minus(bystanders);
    for cue in cues.iter_mut().filter(|cue| cue.actors.len() > 1) {
        cue.actors.retain(|actor| holders.iter().any(|node| *actor == report.actor(node)));
    }
    cues
}

/// Adds the first cue. The episode of the scheduled pause skips the empty timeline before the
/// first grant or election.
fn introduce(params: &Params, report: &ClusterReport<'_>, cues: &mut Vec<Cue>) {
    let text = match params.is_raft() {
        true => tr!("Only the elected leader may serve clients."),
        false => tr!("Only the holder of a lease may write."),
    };
    let cue = |at| Cue::new(CueKind::Introduction, at, text).about([report.actor(pause::REPLICA)]);
    let first = cues.iter_mut().min_by_key(|cue| cue.at).filter(|_| params.pause > Time::ZERO);
    let introduction = match first {
        Some(first) if first.kind == CueKind::Candidacy => cue(first.at).starting_episode(),
        Some(first) if first.kind == CueKind::LeaseGranted => {
            first.starts_episode = true;
            cue(Time::ZERO)
        }
        _ => cue(Time::ZERO),
    };
    cues.insert(0, introduction);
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
    let (home, arrival) = (report.receiver(write), write.invoked + params.network.latency / 10);
    lease_in_use(ledger, home, arrival).filter(|(_, used)| *used <= arrival)?;
    let outages = report.record.outages(report.now);
    let is_stopped = outages.iter().any(|outage| outage.covers(home, arrival));
    let retry = write.invoked + params.clients.timeout;
    let failure = report.request(write).failures().find(|(attempt, _)| attempt.number == 1);
    let (is_refused, mut has_reached_storage) = match failure.map(|(_, it)| it.circumstance) {
        Some(Circumstance::Obstacle(Obstacle::NoLease | Obstacle::Behind, _)) => (true, false),
        Some(Circumstance::Obstacle(Obstacle::Fenced(_), _)) => (false, true),
        _ => (false, false),
    };
    // With message loss, only the storage or a script's log shows that the first attempt arrived.
    has_reached_storage |= stored
        .any(|it| it.act.operation == Some((write.id.client, write.id.number)) && it.at < retry);
    let mut attempts = report.record.messages.sent_during(write.invoked, write.invoked).iter();
    let is_logged = attempts.any(|it| it.operation == Some(write.id) && it.loss.is_none());
    let has_arrived = has_reached_storage || is_logged || params.network.loss == Ratio::ZERO;
    (has_arrived && !is_stopped && !is_refused).then(|| {
        let (holder, value) = (marked(home), values::value(write));
        let text = tr!("{holder} checks its lease, and prepares to write {value}.");
        Cue::new(CueKind::LeaseCheck, write.invoked, text).about([report.actor(home)])
    })
}

/// Returns the cues for the start and the end of a lease or a term.
fn grant_and_end_cues(
    params: &Params,
    report: &ClusterReport<'_>,
    evidence: &Evidence,
) -> Vec<Cue> {
    let (holder, epoch) = (marked(evidence.holder), evidence.epoch);
    let lease = duration(params.lease.as_us());
    let text = match evidence.kind {
        // The episode of the scheduled pause starts here, so this sentence also states the rule.
        EvidenceKind::Lock if epoch == 1 && params.pause > Time::ZERO => {
            tr!("{holder} is granted a lease of {lease}. Only {holder} may write.")
        }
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
        EvidenceKind::Lock | EvidenceKind::LeaderLease => {
            (CueKind::LeaseGranted, tr!("lease for {holder}"))
        }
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
    [grant].into_iter().chain(end).map(|cue| cue.about([report.actor(evidence.holder)])).collect()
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
            let holder = report.actor(ledger.evidence[action.evidence].holder);
            let storage = action.act.shared.then(|| report.actor(params.storage()));
            cues.push(
                action_cue(params, report, ledger, action).about([holder]).about(storage).outcome(),
            );
        }
    }
    for rejections in ledger.refused.chunk_by(|(_, token), (_, next)| token == next) {
        let (at, token) = rejections[0];
        let text = tr!(
            "The storage rejects a request with token {token}, because it has seen a higher token."
        );
        let cue =
            Cue::new(CueKind::TokenRejected, at, text).stating(cause::rejected(rejections[0]));
        cues.push(
            cue.about([report.actor(params.storage())])
                .named(tr!("request" => "rejected"))
                .outcome(),
        );
    }
    cues
}

/// Returns the cue for a stored write or a late action.
pub fn action_cue(
    params: &Params,
    report: &ClusterReport<'_>,
    ledger: &Ledger,
    action: &ActionRecord,
) -> Cue {
    let (lease, at) = (&ledger.evidence[action.evidence], action.at);
    let holder = marked(lease.holder);
    let value = values::operation_of(report, action).map_or_default(values::value);
    let accepted = cause::accepted(lease, at, params.checks == Validator::Storage);
    match action.act.kind {
        _ if action.late.is_none() => {
            // Under steady traffic, later writes replace the value while the sentence is shown.
            let text = match params.clients.pace {
                Pace::Manual => tr!("The storage accepts {value} from {holder}."),
                Pace::Rate | Pace::Closed => tr!(
                    "The storage accepts {value} from {holder}, as the first write with this lease."
                ),
            };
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
