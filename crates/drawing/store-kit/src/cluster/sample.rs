//! The sampled runs of a store, from which the sliders' curves are drawn.
//!
//! A sampled run records only its clients' history. It has no event log, no checkpoints and no
//! checks of invariants, but it has the same events as the run that a figure shows for its link.

use super::config::ClusterConfig;
use super::store::{Cluster, ObservableStore};
use super::trial::HistoryRecorder;
use crate::client_median::client_median;
use consistency::{History, OpStatus, RegisterOp};
use figure::curves::{Measure, Plot, Remark, Sample, Series, Unit, percent};
use i18n::tr;
use machine::Time;
use params::Parameters;
use protocols::store::client::{ClientNote, Note, OpId, Outcome, Value};
use scene::Color;
use sim::{Input, Intervention, Observer, SimEvent, World};

/// The conditions of a sample in which clients keep sending requests.
pub const STEADY_TRAFFIC: &str = tr!(const "With steady traffic");

/// The requests per second of each client that had a script. A client skips requests while it waits
/// for an answer, so a higher rate would count quick refusals more often than slow answers.
const STEADY_RATE: &str = "4";

/// The share of the finished requests that were refused or timed out.
const FAILED: Series = Series {
    id: "failed",
    label: tr!(const "failed requests"),
    unit: Unit::Percent,
    colour: Color::Gray,
};

/// The share of the finished requests that were reads of an outdated value.
const STALE: Series = Series {
    id: "stale",
    label: tr!(const "stale reads"),
    unit: Unit::Percent,
    colour: Color::Red,
};

/// The share of the finished requests that neither failed nor were stale reads.
const CORRECT: Series = Series {
    id: "correct",
    label: tr!(const "correct requests"),
    unit: Unit::Percent,
    colour: Color::Blue,
};

/// Returns the measure whose values [`request_shares`] gives.
#[must_use]
pub fn request_measure() -> Measure {
    let parts = [
        ("failed", tr!(const "failed")),
        ("stale", tr!(const "stale")),
        ("correct", tr!(const "correct")),
    ];
    let plot = Plot::bands(tr!(const "requests"), &parts)
        .note(tr!(const "In these runs, the clients keep sending reads and writes."));
    let remark = |sliders, text| Remark { series: STALE.id, sliders, text };
    let remarks = vec![
        remark(
            &["lat", "scale"],
            tr!(
                const "A read can miss only a finished write, and slow writes finish later or fail."
            ),
        ),
        remark(
            &["loss", "crash"],
            tr!(
                const "Faults are no cure: where the stale band narrows, requests fail or wait \
                       for a retry."
            ),
        ),
    ];
    let workload = tr!(const "Other runs with steady traffic");
    Measure {
        workload,
        remarks,
        ..Measure::new(STEADY_TRAFFIC, vec![FAILED, STALE, CORRECT], vec![plot])
    }
}

/// Returns the measure whose values [`shares_with_retries`] gives.
#[must_use]
pub fn measure_with_retries() -> Measure {
    let mut measure = request_measure();
    measure.series[2].label = tr!(const "correct at the first attempt");
    let label = tr!(const "correct after a retry");
    measure.series.push(Series { id: "retried", label, colour: Color::Yellow, ..CORRECT });
    measure.plots[0].parts.insert(2, ("retried", tr!(const "retried")));
    measure
}

/// Returns the [`request_shares`], but separates the correct requests that outlasted a `timeout`.
/// Where an old value expires during that wait, message loss would otherwise look like a cure.
#[must_use]
pub fn shares_with_retries(recorder: &HistoryRecorder, timeout: Time) -> Sample {
    let (ops, mut sample) = (recorder.history.ops(), request_shares(recorder));
    let is_retried = |op: &consistency::Op<RegisterOp>| {
        op.end == OpStatus::Ok && op.ended.is_some_and(|ended| ended - op.invoked > timeout)
    };
    let stale = recorder.stale_reads().into_iter().filter(|it| is_retried(&ops[it.read]));
    let count = ops.iter().filter(|op| is_retried(op)).count() - stale.count();
    let retried = percent(count as u64, finished(&recorder.history));
    sample[2] = sample[2].zip(retried).map(|(correct, retried)| correct - retried);
    sample.push(retried);
    sample
}

/// Replaces a script of requests with steady traffic, and keeps the faults.
pub fn make_steady(servers: u64, params: &mut impl Parameters, inputs: &mut Vec<Input>) {
    add_steady_traffic(params, inputs);
    inputs.retain(|input| match input.intervention {
        // A command to a client is a scripted request. Clients have the ids after the servers.
        Intervention::Command { node, .. } => u64::from(node.0) < servers,
        _ => true,
    });
}

/// Lets clients that had only a script also send requests at a steady rate. It removes the
/// interventions on single messages, because a message's id differs from run to run.
pub fn add_steady_traffic(params: &mut impl Parameters, inputs: &mut Vec<Input>) {
    if params.text("pace").is_some_and(|pace| pace == "manual") {
        let set = params.set_text("pace", "rate").and(params.set_text("rate", STEADY_RATE));
        figure::debug_assert_ok(&set);
    }
    diagram_kit::message_interventions::remove(inputs);
}

/// Simulates a run and returns its clients' history, or `None` if the run exceeds `events` events.
#[must_use]
pub fn history<S: ObservableStore>(
    config: &ClusterConfig<'_, S>,
    inputs: Vec<Input>,
    events: u64,
) -> Option<HistoryRecorder> {
    simulate(config, inputs, events).map(|recorder| recorder.requests)
}

/// Simulates a run, and returns its [`request_shares`] followed by the [`client_median`] of the reads
/// that started without a partition. A failed read counts as its timeout.
#[must_use]
pub fn shares_and_read_latency<S: ObservableStore>(
    config: &ClusterConfig<'_, S>,
    inputs: Vec<Input>,
    events: u64,
) -> Sample {
    let Some(recorder) = simulate(config, inputs, events) else { return Sample::new() };
    let (history, timeout) = (&recorder.requests.history, config.clients.timeout);
    let is_healthy = |at| recorder.partitioned.iter().rfind(|it| it.0 <= at).is_none_or(|it| !it.1);
    let reads = history.ops().iter().filter(|op| matches!(op.data, RegisterOp::Read(_)));
    let latency = |op: &consistency::Op<RegisterOp>| {
        let latency = op.ended? - op.invoked;
        Some((
            if op.end == OpStatus::Ok { latency } else { latency.max(timeout) },
            op.process as usize,
        ))
    };
    let latencies = reads.filter(|op| is_healthy(op.invoked)).filter_map(latency).collect();
    let mut sample = request_shares(&recorder.requests);
    sample.push(client_median(latencies).map(Time::as_ms_f64));
    sample
}

fn simulate<S: ObservableStore>(
    config: &ClusterConfig<'_, S>,
    inputs: Vec<Input>,
    events: u64,
) -> Option<RequestRecorder> {
    let mut setup = config.setup();
    (setup.inputs, setup.limits.events) = (inputs, events);
    let mut recorder = RequestRecorder::default();
    let mut world = World::new(&setup, &mut recorder);
    world.run(&setup, config.length, &mut recorder);
    (!world.exhausted(&setup)).then_some(recorder)
}

/// Returns the shares of the finished requests that failed, were stale reads, and were correct.
#[must_use]
pub fn request_shares(recorder: &HistoryRecorder) -> Sample {
    let history = &recorder.history;
    let has_failed = |status| matches!(status, OpStatus::Failed | OpStatus::Unknown);
    let failed = history.ops().iter().filter(|op| has_failed(op.end)).count() as u64;
    let stale = recorder.stale_reads().len() as u64;
    let all = finished(history);
    [failed, stale, all - failed - stale].map(|count| percent(count, all)).to_vec()
}

fn finished(history: &History<RegisterOp>) -> u64 {
    history.ops().iter().filter(|op| op.end != OpStatus::Pending).count() as u64
}

/// Records the history as a figure checks it: a read that returns several conflicting values counts
/// as a read of the value whose write began last.
#[derive(Default)]
struct RequestRecorder {
    requests: HistoryRecorder,
    /// The conflicting values that a server has found for each read.
    siblings: Vec<(OpId, [Value; 4])>,
    /// The time of each change of connectivity, with true if some link is then cut.
    partitioned: Vec<(Time, bool)>,
}

impl RequestRecorder {
    fn newest_sibling(&self, id: OpId) -> Option<Value> {
        let (_, values) = self.siblings.iter().rfind(|(read, _)| *read == id)?;
        self.requests.history.ops().iter().rev().find_map(|op| match op.data {
            RegisterOp::Write(value) if values.contains(&value) => Some(value),
            _ => None,
        })
    }
}

impl<S: ObservableStore> Observer<Cluster<S>> for RequestRecorder {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<S>>) {
        if let SimEvent::ConnectivityChanged(blocked) = event {
            self.partitioned.push((at, blocked.any()));
        }
        if let SimEvent::Noted(_, Note::Server(note)) = *event {
            self.siblings.extend(S::siblings(note));
        }
        match *event {
            SimEvent::Noted(
                _,
                &Note::Client(ClientNote::Returned(id, Outcome::Read(value, count))),
            ) if count > 1 => {
                let newest = Outcome::Read(self.newest_sibling(id).unwrap_or(value), count);
                self.requests.record_note(at, ClientNote::Returned(id, newest));
            }
            _ => self.requests.on_event(at, event),
        }
    }
}
