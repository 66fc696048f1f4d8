//! Measures the messages and the latency of a protocol in a seeded simulation.
//!
//! A measurement is a series of *trials*, each with newly started nodes that do not crash. A trial
//! of a store has three requests, one in each of its first three seconds, at three different
//! nodes. Half of all requests are writes. A trial of consensus is one instance with mixed
//! proposals, and counts as one request. The requests do not depend on the script.

mod trial;

use crate::protocol::Protocol;
use crate::script::{ErrorKind, Meter, ScriptError};
use crate::world::Violation;
use challenge_format::SystemModel;
use i18n::tr;
use serde::{Deserialize, Serialize};
use trial::{MICROS_PER_MS, TIMEOUT_S, Trial};

/// The number of trials of a store.
const STORE_TRIALS: u32 = 12;

/// The number of instances of consensus.
const CONSENSUS_TRIALS: u32 = 24;

/// The network of a measurement. A node's message to itself is neither delayed nor lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Network {
    /// The mean one-way delay. Delays vary uniformly by up to a fifth in either direction, but by
    /// less where that keeps them within the challenge's bound.
    pub latency_ms: u32,
    /// The probability that a message is lost. Each message is lost independently.
    pub loss_percent: u32,
}

/// The result of a measurement.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Costs {
    /// The number of requests, or of instances of consensus. It is smaller than usual if the
    /// measurement has stopped early.
    pub requests: u32,
    /// The requests that were answered within 10 s, and before any violation in their trial. An
    /// instance of consensus is answered once every node has decided.
    pub answered: u32,
    /// All messages between different nodes, divided by `requests`. Lost messages, retries and
    /// periodic messages such as gossip count too.
    ///
    /// Timers run until each request of a trial is answered or has timed out, and in a store for
    /// at least one second per request. The messages in flight are then still delivered, and the
    /// messages that they cause count, up to the time at which the last request would time out.
    pub messages_per_request: Option<f64>,
    /// The median latency of the answered requests, to a tenth of a millisecond.
    pub median_ms: Option<f64>,
    /// The 95th percentile of the same latencies, by nearest rank.
    pub p95_ms: Option<f64>,
    /// The caveats: settings beyond the challenge's rules, a violation, timeouts, an early stop.
    pub sentence: Option<String>,
}

/// The sums over the finished trials.
#[derive(Default)]
struct Totals {
    requests: u32,
    messages: u32,
    timeouts: u32,
    /// The latency of each answered request, in microseconds.
    latencies: Vec<u64>,
}

/// Runs a script in a network, with exact timers. The result is the same on every machine.
///
/// # Errors
///
/// Fails if the script does not compile, or if it has a mistake that shows in a network which the
/// challenge allows.
pub fn measure_costs(
    model: SystemModel,
    source: &str,
    network: Network,
) -> Result<Costs, ScriptError> {
    let mut protocol = Protocol::compile(source, model, Meter::default())?;
    let mut sentences = broken_rules(model, network);
    let mut totals = Totals::default();
    let (mut violated, mut stop) = (None, None);
    for number in 0..if model.is_consensus() { CONSENSUS_TRIALS } else { STORE_TRIALS } {
        let Some(outcome) = Trial::run(&mut protocol, network, number) else {
            let sentence = tr!("The measurement stopped early, at its limit of computation.");
            stop = Some(sentence.to_owned());
            break;
        };
        match outcome.violation {
            Some(Violation::Error(error)) => {
                if sentences.is_empty() && error.kind == ErrorKind::Mistake {
                    return Err(error);
                }
                let ScriptError { line, message, .. } = error;
                stop = Some(tr!("The measurement stopped at an error in line {line}. {message}"));
                break;
            }
            Some(violation) => violated = violated.or(violation.goal(model)),
            None => totals.timeouts += outcome.requests - outcome.latencies.len() as u32,
        }
        totals.requests += outcome.requests;
        totals.messages += outcome.messages;
        totals.latencies.extend(outcome.latencies);
    }
    let violation = |goal| tr!("A simulated run violated the goal “{goal}”.");
    sentences.extend(violated.map(|goal| violation(goal.label())));
    sentences.extend((totals.timeouts > 0).then(|| timeouts(model, totals.timeouts)));
    sentences.extend(stop);
    Ok(totals.into_costs(&sentences))
}

/// Returns a sentence for each setting that exceeds what the challenge allows.
fn broken_rules(model: SystemModel, network: Network) -> Vec<String> {
    let is_lossy = network.loss_percent > 0;
    let loss = match (model.faults.loss, model.timing.calm) {
        (false, _) => Some(tr!(
            "This challenge has no random loss of messages, so a protocol that wins it can fail \
             here."
        )),
        (true, true) => Some(tr!(
            "This challenge requires progress only once the loss of messages has ended, and here \
             it never ends."
        )),
        (true, false) => None,
    };
    let bound = model.timing.max_delay_ms.filter(|bound| network.latency_ms > *bound);
    let delay = bound.map(|bound| match model.timing.calm {
        true => {
            tr!("This challenge requires progress only once messages take at most {bound} ms, and \
             this latency is higher.")
        }
        false => tr!(
            "This challenge promises that a message takes at most {bound} ms, so a protocol that \
             wins it can fail at this latency."
        ),
    });
    loss.filter(|_| is_lossy).map(str::to_owned).into_iter().chain(delay).collect()
}

fn timeouts(model: SystemModel, count: u32) -> String {
    let seconds = TIMEOUT_S;
    match model.is_consensus() {
        true => tr!("In one instance, some node had not decided after {seconds} s."
            | "In {count} instances, some node had not decided after {seconds} s." % count),
        false => tr!("One request had no answer after {seconds} s."
            | "{count} requests had no answer after {seconds} s." % count),
    }
}

impl Totals {
    fn into_costs(mut self, sentences: &[String]) -> Costs {
        machine::sort(&mut self.latencies);
        let percentile = |percent: usize| {
            let rank = (self.latencies.len() * percent).div_ceil(100);
            let micros = self.latencies[rank.checked_sub(1)?];
            Some((micros as f64 * 10.0 / MICROS_PER_MS as f64).round() / 10.0)
        };
        Costs {
            requests: self.requests,
            answered: self.latencies.len() as u32,
            messages_per_request: (self.requests > 0)
                .then(|| f64::from(self.messages) / f64::from(self.requests)),
            median_ms: percentile(50),
            p95_ms: percentile(95),
            sentence: (!sentences.is_empty()).then(|| sentences.join(" ")),
        }
    }
}
