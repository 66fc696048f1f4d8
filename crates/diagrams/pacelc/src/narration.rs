//! The sentences that narrate the faults and the followed requests.
//!
//! The picture *follows* a few example requests. A read gets two *cues* (timed sentences): one for
//! its start and one for its outcome. The tree narrates only the chosen leaves.

use super::causes::{Causes, ReadPath};
use super::diagram::{Pacelc, discards_writes};
use super::followed::{self, has_failed, is_read, latency};
use super::leaf_runs::LeafRuns;
use super::moment::Moment;
use super::requests::{PARTITIONED, Phase, Phases};
use super::{healthy_branch, short_run};
use figure::{Cue, CueKind, Fact, FactKind, sentences};
use i18n::tr;
use machine::{NodeId, NodeSet, Ratio, Time};
use protocols::store::client::{Op, Outcome};
use sim::LossReason;
use store_kit::cluster::{ClientOperation, ClusterAt, ClusterReport, Narrator, ids, text};
use store_kit::geography::Sites;

/// Returns the cues of a run. With the tree's `leaf_runs`, they have its key messages.
pub fn narrate(at: ClusterAt<'_, Pacelc>, leaf_runs: Option<&LeafRuns>) -> Vec<Cue> {
    let (params, report) = (at.params, &at.report);
    let narrator = &Narrator::new(at.run, report);
    if params.values.is_scenario() {
        return narrate_scenario(narrator, report);
    }
    let (phases, mut cues) = (Phases::of(report.record), Vec::new());
    let servers = || NodeSet::first(report.servers()).iter().map(|node| report.actor(node));
    if phases.at(Time::ZERO) == Phase::Healthy {
        let text = match params.values.network.loss {
            Ratio::ZERO => tr!("At first, the network is healthy."),
            _ => tr!("At first, the network has no partition."),
        };
        cues.push(Cue::new(CueKind::Introduction, Time::ZERO, text).about(servers()));
    }
    cues.extend(narrator.faults().into_iter().filter_map(|cue| fault_cue(at, leaf_runs, cue)));
    // The first election is part of the configuration.
    let elections = narrator.elections().into_iter().skip(1);
    let elections = elections.filter(|cue| cue.kind != CueKind::Candidacy);
    // A product's failover takes long enough to be a main event.
    cues.extend(
        elections.map(|cue| if params.values.has_product() { cue } else { cue.optional() }),
    );
    if params.values.has_product() {
        // A controller or an agent outside the replicas reports a failover in notes.
        let is_failover = |cue: &Cue| {
            let is_election = matches!(cue.kind, CueKind::CleanElection | CueKind::UncleanElection);
            is_change_of_role(cue) || (is_election && cue.at > Time::ZERO)
        };
        let failovers = narrator.notes().into_iter().filter(is_failover);
        cues.extend(failovers.map(|cue| Cue { is_optional: false, ..cue }));
    }
    cues.extend(narrator.read_repairs());
    let causes = Causes { params, report };
    if let Some(runs) = leaf_runs.filter(|_| params.values.is_forked()) {
        cues.extend(healthy_branch::narrate(at, runs));
    }
    for request in followed::select(narrator, report, &phases, params) {
        let is_example = match params.values.is_short() {
            true => short_run::is_example(at.run, request),
            false => !narrator.is_requested(request),
        };
        let mut own = request_cues(causes, request, is_example);
        if let Some(leaf_runs) = leaf_runs {
            let exchange = leaf_runs.main.exchange(request.invoked, request.id.client);
            own[0] = own[0].clone().showing(exchange.map_or_default(|it| it.emphasis(None)));
            if let [_, result] = &mut own[..] {
                shorten_stale_read(result, causes, leaf_runs, request);
            }
            let is_later =
                |cue: &Cue| cue.kind == CueKind::Introduction || cue.at > request.invoked;
            own[0].starts_episode = is_example && cues.iter().all(is_later);
        }
        // An example's write leads straight into its read.
        if let Some(write) =
            cues.last_mut().filter(|it| is_example && it.kind == CueKind::Write && is_read(request))
        {
            write.until = write.until.max(request.invoked);
        }
        cues.extend(own);
    }
    cues.extend(lost_write(causes).map(|cue| cue.about(servers())));
    for heal in narrator.faults().into_iter().filter(|cue| cue.kind == CueKind::Heal) {
        keep_heal(&mut cues, heal_cue(report, &heal));
    }
    cues
}

/// Narrates a heal whenever a later cue is narrated, which would otherwise seem to describe the
/// partition.
fn keep_heal(cues: &mut Vec<Cue>, heal: Cue) {
    let later = cues.iter().filter(|cue| cue.at > heal.at).map(|cue| cue.is_optional);
    let Some(is_optional) = later.reduce(|all, next| all && next) else { return };
    match cues.iter_mut().find(|cue| cue.kind == CueKind::Heal && cue.at == heal.at) {
        Some(cue) => cue.is_optional &= is_optional,
        None => cues.push(Cue { is_optional, ..heal }),
    }
}

/// Words a heal without the messages that follow it, which the leaves do not draw.
fn heal_cue(report: &ClusterReport<'_>, cue: &Cue) -> Cue {
    let servers = NodeSet::first(report.servers()).iter().map(|node| report.actor(node));
    Cue::new(cue.kind, cue.at, tr!("The partition heals.")).about(servers).named(&cue.name)
}

/// Adapts the cue of a fault to the picture, or drops it if the picture does not show that fault.
fn fault_cue(at: ClusterAt<'_, Pacelc>, leaf_runs: Option<&LeafRuns>, cue: Cue) -> Option<Cue> {
    let (report, is_forked) = (&at.report, at.params.values.is_forked());
    // Under steady traffic, the replicas are never all equal for long enough to see them converge.
    let Some(runs) = leaf_runs else {
        let is_heal = cue.kind == CueKind::Heal;
        return (cue.kind != CueKind::Converged).then(|| if is_heal { cue.outcome() } else { cue });
    };
    // A forked run has its heal on the branch of the partition.
    let branch = runs.phases.branch(cue.at);
    let branch = if is_forked && cue.kind == CueKind::Heal { PARTITIONED } else { branch };
    let is_drawn = Moment::new(runs, runs.choice(branch), cue.at).time == cue.at;
    match cue.kind {
        CueKind::Converged => None,
        CueKind::Crash | CueKind::Restart => is_drawn.then_some(cue),
        CueKind::Heal if is_forked && !is_drawn => None,
        CueKind::Heal => {
            let is_optional = at.run.setup().inputs.is_empty()
                && report.record.lost_writes.is_empty()
                && !report.has_crash_or_pause();
            Some(Cue { is_optional, ..heal_cue(report, &cue).outcome() })
        }
        _ => Some(cue),
    }
}

/// Returns the cue for the first acknowledged write that the store loses.
fn lost_write(Causes { params, report }: Causes<'_>) -> Option<Cue> {
    let &(at, id, _) = report.record.lost_writes.first()?;
    let region = params.texts.sites().region_name_of(id.client);
    let text = match params.values.has_product() && discards_writes(params) {
        true => tr!("The store discards an acknowledged write from {region}."),
        false => tr!("The store loses an acknowledged write from {region}."),
    };
    Some(Cue::new(CueKind::WriteLost, at, text).named(tr!("write lost")))
}

/// Returns the place of a request from `origin` to the replica `home`. For an example, that is the
/// continent, which the picture names.
pub fn region(sites: &Sites, [origin, home]: [NodeId; 2], is_example: bool) -> &str {
    let continent = sites.continent(home.index());
    let continent =
        continent.filter(|_| is_example && sites.region_of(origin) == sites.region_of(home));
    continent.unwrap_or_else(|| sites.region_name_of(origin))
}

/// Returns the cues of a followed request. An example's write only prepares its read.
fn request_cues(causes: Causes<'_>, request: &ClientOperation, is_example: bool) -> Vec<Cue> {
    let (report, home) = (causes.report, causes.report.receiver(request));
    let region = region(causes.params.texts.sites(), [causes.origin(request), home], is_example);
    let cues = match (request.op, request.ended) {
        (Op::Write(key, value), Some(ended)) if is_example && !has_failed(request) => {
            let value = text::assignment(key, value);
            let text = tr!("A client in {region} writes {value}.");
            vec![Cue::new(CueKind::Write, request.invoked, text).until(ended)]
        }
        _ => narrate_request(causes, request, region),
    };
    cues.into_iter()
        .map(|cue| cue.about([request.id.client, home].map(|it| report.actor(it))))
        .collect()
}

/// Gives the stale read of a short run only the cause that its stage shows, if that is the partition.
fn shorten_stale_read(cue: &mut Cue, causes: Causes<'_>, runs: &LeafRuns, read: &ClientOperation) {
    let moment = Moment::new(runs, runs.choice(PARTITIONED), cue.at);
    if let Some((value, copy)) = moment.missed_copy()
        && causes.params.values.is_short()
        && copy.loss == Some(LossReason::Cut)
        && moment.read().is_some_and(|it| it.request.id == read.id)
    {
        let ends = [causes.origin(read), causes.report.receiver(read)];
        let region = region(causes.params.texts.sites(), ends, true);
        let new = text::assignment(read.op.key(), value);
        cue.text = sentences(
            &tr!("The read from {region} is stale."),
            &tr!("The write {new} could not cross the partition."),
        );
    }
}

/// Returns true if a note reports that a server has gained or lost its role without an election.
fn is_change_of_role(cue: &Cue) -> bool {
    matches!(cue.kind, CueKind::NewMaster | CueKind::StepDown)
}

/// Returns the cues of a run that has only its author's requests and partitions. They name clients
/// and values instead of regions and latencies.
fn narrate_scenario(narrator: &Narrator<'_>, report: &ClusterReport<'_>) -> Vec<Cue> {
    let mut cues = narrator.all();
    // A smaller in-sync set is what ends a blocked write's wait.
    let blocked = report.operations().iter().filter(|it| report.blocked_duration(it).is_some());
    let is_blocked_at = |at| blocked.clone().any(|it| it.invoked < at && Some(at) <= it.ended);
    cues.extend(narrator.notes().into_iter().filter_map(|cue| match cue.kind {
        CueKind::InSyncSet if is_blocked_at(cue.at) => Some(Cue { is_optional: false, ..cue }),
        _ => is_change_of_role(&cue).then_some(cue),
    }));
    for &(at, id, value) in &report.record.lost_writes {
        let Some(write) = report.operations().iter().find(|it| it.id == id) else { continue };
        let value = text::assignment(write.op.key(), value);
        let text = tr!("The store has lost the acknowledged write {value}.");
        cues.push(Cue::new(CueKind::WriteLost, at, text).named(tr!("write lost")));
    }
    cues
}

/// Returns the running servers that a request can reach, if a partition confines it to them for as
/// long as it lasts.
fn confinement(report: &ClusterReport<'_>, request: &ClientOperation) -> Option<NodeSet> {
    let (home, start) = (report.receiver(request), request.invoked);
    let end = request.ended.unwrap_or(start);
    let network = report.record.connectivity_at(end);
    let reachable = report.reachable_servers(home, start);
    // Under a one-way fault, a request can reach servers that are not on its side.
    let is_split = network.at <= start && network.components.len() > 1 && network.one_way.is_none();
    let is_steady = !reachable.is_empty() && reachable == report.reachable_servers(home, end);
    (is_split && is_steady).then_some(reachable)
}

fn narrate_request(causes: Causes<'_>, request: &ClientOperation, region: &str) -> Vec<Cue> {
    let opening = opening(causes, request, region, confinement(causes.report, request));
    let Some(ended) = request.ended else { return vec![opening] };
    let opening = opening.until(ended);
    let took = scene::number::duration(latency(request).as_us());
    let (kind, text, name) = match (request.op, request.outcome) {
        (Op::Read(_), Some(Outcome::Refused)) => (
            CueKind::RequestRefused,
            tr!("The read from {region} is refused."),
            tr!("read refused"),
        ),
        (Op::Write(..), Some(Outcome::Refused)) => (
            CueKind::RequestRefused,
            tr!("The write from {region} is refused."),
            tr!("write refused"),
        ),
        (Op::Read(_), Some(Outcome::Unknown)) => (
            CueKind::RequestTimedOut,
            tr!("The read from {region} times out."),
            tr!("read timed out"),
        ),
        (Op::Write(..), Some(Outcome::Unknown)) => (
            CueKind::RequestTimedOut,
            tr!("The write from {region} times out."),
            tr!("write timed out"),
        ),
        (Op::Write(..), _) => {
            let text = tr!("The write from {region} is acknowledged after {took}.");
            (CueKind::WriteResult, text, tr!("request" => "write"))
        }
        (Op::Read(_), _) if request.stale.is_some() => {
            (CueKind::StaleRead, tr!("The read from {region} is stale."), tr!("stale read"))
        }
        (Op::Read(_), outcome) => {
            let text = if causes.report.newer_value(request).is_some() {
                tr!("The read from {region} returns an old value after {took}.")
            } else if matches!(outcome, Some(Outcome::Read(_, 2..))) {
                tr!("The read from {region} returns conflicting values after {took}.")
            } else if text::found_empty(request) {
                tr!("The read from {region} finds no value after {took}.")
            } else {
                tr!("The read from {region} returns a fresh value after {took}.")
            };
            (CueKind::ReadResult, text, tr!("request" => "read"))
        }
    };
    let result = Cue::new(kind, ended, text).because(causes.of_outcome(request));
    vec![opening, result.named(name).outcome()]
}

/// Returns the cue for the start of a request, which names the replicas that it uses or can reach.
fn opening(
    causes: Causes<'_>,
    request: &ClientOperation,
    region: &str,
    confinement: Option<NodeSet>,
) -> Cue {
    let (report, is_read) = (causes.report, is_read(request));
    let node = report.receiver(request);
    let (home, path) = (report.name(node), causes.path(request));
    let mut cue =
        Cue::new(if is_read { CueKind::Read } else { CueKind::Write }, request.invoked, "");
    if let Some(reachable) = confinement.filter(|_| path != Some(ReadPath::Local)) {
        let (part, total, names) = (reachable.len(), report.servers(), report.group(reachable));
        // Kafka's controller is no replica, so a count of servers would mislead.
        cue.text = match (causes.params.values.has_controller(), is_read) {
            (true, true) => tr!("The read from {region} ({home}) can reach only {names}."),
            (true, false) => tr!("The write from {region} ({home}) can reach only {names}."),
            (false, true) => {
                tr!("The read from {region} ({home}) can reach {part} of {count} replica."
                    | "The read from {region} ({home}) can reach {part} of {count} replicas."
                        % total)
            }
            (false, false) => {
                tr!("The write from {region} ({home}) can reach {part} of {count} replica."
                    | "The write from {region} ({home}) can reach {part} of {count} replicas."
                        % total)
            }
        };
        return cue.stating(
            Fact::new(FactKind::Confined).with("node", node).with("peers", ids(reachable)),
        );
    }
    cue.text = match path {
        Some(ReadPath::Local) => {
            tr!("The read from {region} is served by its own replica, {home}.")
        }
        Some(ReadPath::CommitWait(_)) => {
            tr!("The read from {region} ({home}) is held back by a write's commit wait.")
        }
        Some(_) => tr!("The read from {region} ({home}) waits for other replicas."),
        None if is_read => tr!("The read from {region} is sent to {home}."),
        None => tr!("The write from {region} is sent to {home}."),
    };
    cue.basis = causes.of_latency(request).map_or_default(|cause| cause.basis);
    cue
}
