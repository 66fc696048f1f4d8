//! Configures the replicated service, and provides its menus, verdicts, metrics and tasks.
//!
//! *Evidence* is a replica's permission to act: a lease, or the votes that made it leader. The
//! *ledger* lists each piece of evidence, the periods in which its holder relied on it, and the
//! holder's actions. An action is *late* if its evidence had already ended in real time.

use super::draw::Picture;
use super::outcome::LeaseOutcome;
use super::params::{HolderClock, Params, Validator};
use super::target::EvidenceTarget;
use super::{ENTRY, measure, narration, pause, text};
use consistency::analysis::evidence::{ActionKind, Ledger};
use consistency::analysis::statistics::percentile;
use diagram_kit::parts::menu::{intervention_item, process_named};
use figure::curves::{Measure, Sample};
use figure::diagram::TimeJump;
use figure::knowledge::{Incomparable, Knowledge};
use figure::metric::us;
use figure::names::node::marked;
use figure::sketch::{Detail, Sketch};
use figure::{
    Claim, Cue, Entry, Frame, MenuItem, Metric, Outcome, RunTarget, TextAlternative, Verdict,
    VerdictStatus,
};
use i18n::{tr, translate};
use machine::{NodeId, Ratio, Time};
use params::Warning;
use protocols::one_of;
use protocols::store::client::Op;
use protocols::store::levels::{Level, Levels};
use protocols::store::lock::Lock;
use scene::{Scene, Target};
use sim::{Clock, Input, Intervention};
use store_kit::cluster::sample::add_steady_traffic;
use store_kit::cluster::{
    ClusterAt, ClusterConfig, ClusterDiagram, ClusterReport, DrawContext, Run, StoredValues,
    stored_values,
};

/// The claim that no action took effect on an expired lease.
pub const IN_TIME: Claim = ("in-time", tr!(const "no action on expired evidence"));

one_of! {
    /// The simulated store: replicas under a lock, or replicas that elect a leader by majority.
    pub enum Store: Server {
        Lock(Lock),
        Levels(Levels),
    }
    with store_kit::forward_observable_store, store_kit::forward_sketched_store
}

/// The evidence diagram.
#[derive(Default)]
pub struct Evidence {
    /// The evidence and actions recorded up to the playhead.
    ledger: Ledger,
    /// The same for all computed events, with the number of rewinds and of events that it reflects.
    whole_run: (Ledger, (u32, usize)),
    now: Time,
}

/// The largest excess of actual over assumed drift that completes the task about drift.
const DRIFT_EXCESS_MAX_PPM: u32 = 1_000;

/// The clock rates that a server's menu offers, in percent: slow, fast and normal.
const CLOCK_RATES: [u16; 3] = [50, 200, 100];

/// The command that makes the lock service revoke the lock.
const REVOKE_COMMAND: u32 = 0;

/// Returns the configuration of the lock.
pub fn lock(params: &Params) -> Lock {
    Lock {
        replicas: params.replicas as u8,
        lease: params.lease,
        renewal: params.renewal,
        drift: params.assumed,
        fencing: params.checks == Validator::Storage,
        monotonic_clock: params.clock == HolderClock::Monotonic,
        write_delay: params.buffer,
        resends: params.resends,
        reports_evidence: false,
    }
}

fn store(params: &Params) -> Store {
    let lock = lock(params);
    if !params.is_raft() {
        return Store::Lock(lock);
    }
    let mut levels = Levels::new(lock.replicas, params.network.latency * 2, Level::ReadIndex);
    levels.raft.heartbeat = params.renewal;
    let Params { lease, detector: election_timeout, .. } = *params;
    if params.checks == Validator::Leader {
        levels.level = Level::Lease;
        levels.drift = params.assumed;
        // A leader counts its lease in heartbeats, as the holder of a lock does.
        levels.raft.heartbeat = lock.tick_interval();
        // A follower must not start an election while its promise to the leader lasts.
        levels.raft.election = lease..=election_timeout.max(lease * 5 / 4);
    } else {
        let is_unset = election_timeout == Time::ZERO;
        let longest = if is_unset { lease } else { election_timeout.max(params.renewal) };
        levels.raft.election = longest / 2..=longest;
    }
    Store::Levels(levels)
}

impl ClusterDiagram for Evidence {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Store;
    const TAKES_SCENARIOS: bool = true;
    const STORED_VALUES: StoredValues<Self::Store> = stored_values;
    /// The main picture shows only some of the servers.
    const HAS_PARTITION_BUTTON: bool = false;

    fn sketch(at: ClusterAt<'_, Self>, detail: Detail) -> Option<Sketch> {
        let mut sketch = at.sketch(detail);
        if detail.is_brief() && !detail.has_all_messages() && at.params.checks != Validator::Leader
        {
            super::holders::merge_clients(&mut sketch, !at.params.is_raft());
        }
        super::violations::mark(&mut sketch, at.params, &at.report);
        Some(sketch)
    }

    fn numbers_clients(_params: &Params) -> bool {
        false
    }

    fn knowledge(at: ClusterAt<'_, Self>, node: &str) -> Result<Knowledge, Incomparable> {
        at.knowledge(node)
    }

    fn config(params: &Params) -> ClusterConfig<'_, Store> {
        let drift = params.drift.as_ppm().cast_signed();
        // The worst case: a holder's clock runs slow, and the clock that grants its lease runs fast.
        let holders = if params.checks == Validator::Leader { 1 } else { params.replicas };
        let clock = |node| Clock {
            rate_ppm: if node < holders { -drift } else { drift },
            ..Clock::default()
        };
        // The process after the replicas is the lock service, if there is one.
        let clocks = (0..=params.replicas).map(clock).collect();
        ClusterConfig {
            server: store(params),
            servers: params.servers(),
            network: params,
            faults: &params.faults,
            clients: &params.clients,
            clocks,
            begin: params.network.latency * 8,
            has_initial_write: false,
            length: params.length,
            seed: params.seed,
        }
    }

    fn build_run(params: &Params, inputs: Vec<Input>, events: u64) -> Run<Store> {
        pause::build_run(&Self::config(params), params.pause, inputs, events)
    }

    fn measure(params: &Params) -> Measure {
        measure::measure(params)
    }

    /// Keeps the script's requests, because a write just before the pause is part of the fault.
    /// Removes revocations, which would make the next request late and hide the pause's effect.
    fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
        add_steady_traffic(params, inputs);
        let servers = params.servers();
        inputs.retain(|input| match input.intervention {
            // Clients have the ids after the servers. A command to a server is a revocation.
            Intervention::Command { node, .. } => u64::from(node.0) >= servers,
            _ => true,
        });
    }

    fn sample(params: &Params, inputs: Vec<Input>, events: u64) -> Sample {
        measure::sample(params, &inputs, events)
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        params.normalize()
    }

    fn sync_to_playhead(&mut self, run: &Run<Store>) {
        self.now = run.playhead().now();
        self.ledger = run.record().record.evidence_at(self.now);
    }

    fn draw(&mut self, context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        let record = &context.run.record().record;
        let version = (record.rewinds, record.evidence.len());
        if self.whole_run.1 != version {
            self.whole_run = (record.evidence_at(Time::MAX), version);
        }
        let (ledger, whole_run) = (&self.ledger, &self.whole_run.0);
        Picture { context, ledger, whole_run, now: self.now }.draw(frame, scene);
    }

    fn describe(
        &self,
        _params: &Params,
        _run: &Run<Self::Store>,
        target: &Target,
    ) -> Option<String> {
        match target.decode()? {
            EvidenceTarget::Lease(id) => (id < self.ledger.evidence.len())
                .then(|| text::describe_evidence(&self.ledger, id, self.now)),
            EvidenceTarget::Act(id) => self
                .ledger
                .actions
                .get(id)
                .map(|action| text::describe_action_in_detail(&self.ledger, action)),
            _ => None,
        }
    }

    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        match target.decode() {
            Some(EvidenceTarget::Act(id)) => {
                let act = self.ledger.actions.get(id);
                act.map(|action| (action.at, tr!("Go to this action"))).into_iter().collect()
            }
            Some(EvidenceTarget::Lease(id)) => {
                self.ledger.evidence.get(id).map_or_default(|lease| {
                    let ended = lease.end_time().map(|ended| (ended, tr!("Go to its end")));
                    [(lease.granted_at, tr!("Go to its grant"))].into_iter().chain(ended).collect()
                })
            }
            _ => Vec::new(),
        }
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<MenuItem> {
        let names = Self::config(params).names();
        let lock_service = NodeId(params.replicas as u8);
        let Some(RunTarget::Process(name)) = target.decode() else { return Vec::new() };
        let Some(node) = process_named(names, name) else { return Vec::new() };
        let set_rate = |percent| Intervention::ClockRate { node, percent };
        let clock_changes = CLOCK_RATES.into_iter().filter(|_| node <= lock_service).map(set_rate);
        let revoke = Intervention::Command { node, code: REVOKE_COMMAND };
        let can_revoke = node == lock_service && !params.is_raft();
        let all = clock_changes.chain(can_revoke.then_some(revoke));
        all.map(|intervention| intervention_item(names, &intervention)).collect()
    }

    fn related_targets(&self, report: &ClusterReport<'_>, target: &Target) -> Vec<Target> {
        let operation_index = |request| {
            report.operations().iter().position(|op| (op.id.client, op.id.number) == request)
        };
        let actions = self.ledger.actions.iter().enumerate();
        match (target.decode::<EvidenceTarget<'_>>(), target.decode::<RunTarget<'_>>()) {
            (Some(EvidenceTarget::Act(id)), _) => {
                let Some(action) = self.ledger.actions.get(id) else { return Vec::new() };
                let request = action
                    .act
                    .operation
                    .and_then(operation_index)
                    .map(|index| RunTarget::Operation(index).into());
                request.into_iter().chain([EvidenceTarget::Lease(action.evidence).into()]).collect()
            }
            (Some(EvidenceTarget::Lease(id)), _) => actions
                .filter(|(_, action)| action.evidence == id)
                .map(|(index, _)| EvidenceTarget::Act(index).into())
                .collect(),
            (_, Some(RunTarget::Operation(id))) => actions
                .filter(|(_, action)| action.act.operation.and_then(operation_index) == Some(id))
                .map(|(index, _)| EvidenceTarget::Act(index).into())
                .collect(),
            _ => Vec::new(),
        }
    }

    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        narration::narrate(at.params, at.run, &at.report)
    }

    /// No lease keeps a paused holder from relying on it for too long.
    fn promises(_params: &Params, id: &str) -> bool {
        id != "one-holder"
    }

    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        let (params, report) = (at.params, &at.report);
        let ledger = report.evidence();
        let mut verdicts = vec![expiry_verdict(&ledger), report.linearizability()];
        if params.checks == Validator::Majority {
            verdicts.extend(report.invariants().find(|verdict| verdict.id == "election-safety"));
        } else {
            verdicts.push(single_holder_verdict(&ledger));
            verdicts.extend((!params.is_raft()).then(|| token_order_verdict(&ledger)));
        }
        verdicts.push(report.availability());
        verdicts
    }

    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        let (params, report) = (at.params, &at.report);
        let ledger = report.evidence();
        if params.checks == Validator::Majority {
            return majority_metrics(&ledger, report);
        }
        let mut metrics = lease_metrics(&ledger, report);
        metrics.extend(median_latencies(report));
        metrics
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        Box::new(LeaseOutcome::of(at))
    }

    fn recolor_values(&self, report: &ClusterReport<'_>, values: &mut Vec<figure::ColoredValue>) {
        super::values::recolor(&report.evidence(), report, values);
    }

    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let (params, report) = (at.params, &at.report);
        let ledger = report.evidence();
        let excess = params.drift.as_ppm().saturating_sub(params.assumed.as_ppm());
        let is_small_excess = (1..=DRIFT_EXCESS_MAX_PPM).contains(&excess);
        let first_write = ledger.actions.iter().find(|action| action.act.kind == ActionKind::Write);
        let mut reads = ledger.actions.iter().filter(|action| action.act.kind == ActionKind::Read);
        // The ledger lists evidence in order of its grant, so a higher index is a later lease.
        let write_outlived_lease =
            first_write.is_some_and(|write| reads.any(|read| read.evidence > write.evidence));
        // A deposed leader keeps leading until it learns of the later term.
        let (_, time_after_end) = ledger.reliance_time(None, report.now);
        let had_deposed_leader = report.has_crash_or_pause()
            && time_after_end > Time::ZERO
            && params.checks == Validator::Majority;
        let old_holder_was_stopped = !ledger.refused.is_empty() || had_deposed_leader;
        let had_two_holders = ledger.first_overlap.is_some();
        vec![
            ("two", had_two_holders),
            ("harmless", old_holder_was_stopped && !report.violates_linearizability()),
            ("drift", is_small_excess && had_two_holders && !report.has_crash_or_pause()),
            ("lasting", write_outlived_lease),
        ]
    }

    fn text_alternative(&self, params: &Params) -> Option<TextAlternative> {
        Some(text::text_alternative(params, &self.ledger, self.now))
    }
}

/// Returns the median latencies of reads and writes.
fn median_latencies(report: &ClusterReport<'_>) -> [Metric; 2] {
    [("read", tr!("median read latency"), true), ("write", tr!("median write latency"), false)].map(
        |(id, label, is_read)| {
            let latencies = report.latencies(|_, op| matches!(op, Op::Read(_)) == is_read);
            Metric::ms(id, label, percentile(&latencies, Ratio::percent(50)).map(us)).decimals(1)
        },
    )
}

/// Returns the metrics of a run with a majority check.
fn majority_metrics(ledger: &Ledger, report: &ClusterReport<'_>) -> Vec<Metric> {
    let count = |id, label, count: usize| Metric::count(id, label, count as u64);
    let detection_time = report.longest_detection_time(&ledger.suspicions);
    let (_, time_deposed) = ledger.reliance_time(None, report.now);
    let leader_metrics = [
        Metric::ms("trusted", tr!("longest detection time"), detection_time.map(us)),
        Metric::ms("nobody", tr!("longest time without a leader"), Some(us(ledger.longest_gap))),
        Metric::ms("deposed", tr!("time as a deposed leader"), Some(us(time_deposed))),
        count("terms", tr!("leaders elected"), ledger.evidence.len()),
        count("certified", tr!("entries stored by a majority"), ledger.count(ActionKind::Write)),
    ];
    leader_metrics.into_iter().chain(median_latencies(report)).collect()
}

/// Returns the metrics of a run with leases.
fn lease_metrics(ledger: &Ledger, report: &ClusterReport<'_>) -> Vec<Metric> {
    let count = |id, label, count: usize| Metric::count(id, label, count as u64);
    let (valid, expired) = ledger.reliance_time(None, report.now);
    let rate = ledger.renewals.len() as f64 / report.now.as_s_f64();
    vec![
        count("late", tr!("actions on an expired lease"), ledger.late_actions().count())
            .note(tr!("of {total}", total = ledger.actions.len())),
        Metric::ms("dead", tr!("time on expired leases"), Some(us(expired))),
        Metric::s("good", tr!("time on valid leases"), Some(valid)).decimals(2),
        Metric::ms("nobody", tr!("longest time without a holder"), Some(us(ledger.longest_gap))),
        count("leases", tr!("leases granted"), ledger.evidence.len()),
        Metric::new("renewals", tr!("renewals"), Some(rate)).decimals(1).unit("/s"),
        count("fenced", tr!("requests rejected by fencing"), ledger.refused.len()),
        count("served", tr!("reads under a lease"), ledger.count(ActionKind::Read)),
        count("decided", tr!("writes stored"), ledger.count(ActionKind::Write)),
    ]
}

/// Returns a verdict that holds unless there is a `violation`, given as its time and explanation.
fn safety_verdict(
    (id, holds_label, violated_label): (&'static str, &str, &str),
    holds_explanation: &str,
    violation: Option<(Time, String)>,
) -> Verdict {
    let (label, status, explanation, since) = match violation {
        Some((at, explanation)) => (violated_label, VerdictStatus::Violated, explanation, Some(at)),
        None => (holds_label, VerdictStatus::Holds, holds_explanation.to_owned(), None),
    };
    Verdict::new(id, label, status, explanation).since(since)
}

fn expiry_verdict(ledger: &Ledger) -> Verdict {
    let violation = ledger
        .late_actions()
        .next()
        .map(|action| (action.at, text::describe_action_in_detail(ledger, action)));
    let holds_explanation = tr!(
        "Every action took effect while its evidence was valid in real time, which no process can \
         observe. Leases expire, but the votes and acknowledgements of a majority do not."
    );
    let (id, holds_label) = (IN_TIME.0, translate(IN_TIME.1));
    safety_verdict(
        (id, holds_label, tr!("action on an expired lease")),
        holds_explanation,
        violation,
    )
    .waiting_unless(
        !ledger.actions.is_empty(),
        tr!("No replica has acted on a lease or a vote yet."),
    )
}

fn single_holder_verdict(ledger: &Ledger) -> Verdict {
    let violation = ledger.first_overlap.map(|(at, [old, new])| {
        let explanation = tr!(
            "{first} and {second} both relied on a lease, with {first_token} and {second_token}. A \
             paused replica counts as relying on its lease until it resumes and notices the \
             expiry.",
            first = marked(old.holder),
            second = marked(new.holder),
            first_token = text::epoch(&old),
            second_token = text::epoch(&new),
        );
        (at, explanation)
    });
    let holds_explanation = tr!("Two replicas never relied on a lease at the same real time.");
    safety_verdict(
        ("one-holder", tr!("one holder at a time"), tr!("two holders at once")),
        holds_explanation,
        violation,
    )
    .waiting_unless(!ledger.reliances.is_empty(), tr!("No replica has relied on a lease yet."))
}

fn token_order_verdict(ledger: &Ledger) -> Verdict {
    let violation = ledger.first_epoch_inversion.map(|(at, [high, low])| {
        (at, tr!("The storage accepted token {low} after it had accepted token {high}."))
    });
    let holds_explanation = tr!("The storage never accepted a lower token after a higher one.");
    // A `shared` action took place at the storage, and not in its holder's memory.
    let mut leases_at_storage =
        ledger.actions.iter().filter(|action| action.act.shared).map(|action| action.evidence);
    let saw_two_leases =
        leases_at_storage.next().is_some_and(|first| leases_at_storage.any(|lease| lease != first));
    safety_verdict(
        ("ascending", tr!("tokens never decrease"), tr!("an old token was accepted")),
        holds_explanation,
        violation,
    )
    .waiting_unless(
        saw_two_leases || !ledger.refused.is_empty(),
        tr!("The storage has not seen two tokens yet."),
    )
}
