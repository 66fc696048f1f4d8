//! The sampled runs of a store, from which the sliders' curves are drawn.
//!
//! A sampled run records only its clients' history. It has no event log, no checkpoints and no
//! checks of invariants, but it has the same events as the run that a figure shows for its link.

use super::config::ClusterConfig;
use super::report::ClusterReport;
use super::store::{Cluster, ObservableStore};
use super::trial::HistoryRecorder;
use check::history::staleness::staleness;
use check::{History, OpStatus, RegisterOp};
use figure::curves::{Measure, Sample, Series, Unit, percent};
use machine::Time;
use params::Parameters;
use protocols::store::client::{ClientNote, Note, OpId, Outcome, Value};
use scene::Token;
use sim::{Input, Intervention, Observer, SimEvent, World};

/// The conditions of a sample in which clients keep sending requests.
pub const STEADY_TRAFFIC: &str = "With steady traffic";

/// The requests per second of each client that had a script. A client skips requests while it waits
/// for an answer, so a higher rate would count quick refusals more often than slow answers.
const STEADY_RATE: &str = "4";

/// The share of the finished requests that were refused or timed out.
pub const FAILED: Series = Series {
    id: "failed",
    label: "failed requests",
    clause: "{} of requests fail",
    unit: Unit::Percent,
    colour: Token::Gray,
};

/// The share of the finished requests that were reads of an outdated value.
const STALE: Series = Series {
    id: "stale",
    label: "stale reads",
    clause: "{} are stale reads",
    unit: Unit::Percent,
    colour: Token::Red,
};

/// Returns the measure whose values [`request_shares`] gives.
#[must_use]
pub fn request_measure() -> Measure {
    Measure::new(STEADY_TRAFFIC, vec![FAILED, STALE]).stacked()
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
    use Intervention::{Delay, Deliver, Drop};
    if params.text("pace").is_some_and(|pace| pace == "manual") {
        let set = params.set_text("pace", "rate").and(params.set_text("rate", STEADY_RATE));
        figure::debug_assert_ok(&set);
    }
    inputs.retain(|input| !matches!(input.intervention, Drop(_) | Delay { .. } | Deliver(_)));
}

/// Simulates a run and returns its clients' history, or `None` if the run exceeds `events` events.
#[must_use]
pub fn history<S: ObservableStore>(
    config: &ClusterConfig<'_, S>,
    inputs: Vec<Input>,
    events: u64,
) -> Option<History<RegisterOp>> {
    let mut setup = config.setup();
    (setup.inputs, setup.limits.events) = (inputs, events);
    let mut recorder = RequestRecorder::default();
    let mut world = World::new(&setup, &mut recorder);
    world.run(&setup, config.length, &mut recorder);
    (!world.exhausted(&setup)).then_some(recorder.requests.history)
}

/// Returns the share of the finished requests that failed.
#[must_use]
pub fn failed_share(history: &History<RegisterOp>) -> Option<f64> {
    let failed = |status| matches!(status, OpStatus::Failed | OpStatus::Unknown);
    percent(history.ops().iter().filter(|op| failed(op.end)).count() as u64, finished(history))
}

/// Returns the shares of the finished requests that failed and that were stale reads.
#[must_use]
pub fn request_shares(history: &History<RegisterOp>) -> Sample {
    let stale = staleness(history.ops()).into_iter().filter(|read| read.versions > 0).count();
    vec![failed_share(history), percent(stale as u64, finished(history))]
}

fn finished(history: &History<RegisterOp>) -> u64 {
    history.ops().iter().filter(|op| op.end != OpStatus::Pending).count() as u64
}

/// Encodes the result of each finished request as a number, so that runs can be compared.
pub(super) fn request_results(report: &ClusterReport<'_>) -> Vec<u64> {
    let results = report.operations().iter().filter_map(|op| op.ended_by(report.now));
    let number = |outcome| match outcome {
        Outcome::Written => 0,
        Outcome::Refused | Outcome::Unknown => 1,
        Outcome::Read(value, _) => 2 + u64::from(value),
    };
    results.map(number).collect()
}

/// Records the history as a figure checks it: a read that returns several conflicting values counts
/// as a read of the value whose write began last.
#[derive(Default)]
struct RequestRecorder {
    requests: HistoryRecorder,
    /// The conflicting values that a server has found for each read.
    siblings: Vec<(OpId, [Value; 4])>,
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
        let SimEvent::Noted(_, note) = *event else { return };
        match note {
            Note::Server(note) => self.siblings.extend(S::siblings(note)),
            &Note::Client(ClientNote::Returned(id, Outcome::Read(value, count))) if count > 1 => {
                let newest = Outcome::Read(self.newest_sibling(id).unwrap_or(value), count);
                self.requests.record_note(at, ClientNote::Returned(id, newest));
            }
            Note::Client(note) => self.requests.record_note(at, *note),
        }
    }
}
