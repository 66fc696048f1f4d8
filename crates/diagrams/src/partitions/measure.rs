//! The measure on the sliders, and the reasons why a slider changes the detector's behaviour.

use super::params::{HeartbeatChoice, Params};
use super::record::Record;
use super::run;
use check::analysis::statistics::mean;
use figure::curves::{Measure, Sample, Series, Unit, percent};
use figure::{Cure, Explanation};
use machine::{Ratio, Time};
use protocols::detector::estimate::Method;
use scene::Token;
use scene::number::duration;
use sim::{Input, Intervention, World};

/// The longest run and the longest timeout that a link allows.
const LONGEST: Time = Time::s(600);
/// The probability of losing every heartbeat within the timeout that a cure offers.
const RARE: f64 = 1e-5;

/// Returns the measure whose values [`sample`] gives.
pub fn measure(_params: &Params) -> Measure {
    let suspected = Series {
        id: "suspected",
        label: "time under false suspicion",
        clause: "live nodes are suspected {} of the time",
        unit: Unit::Percent,
        colour: Token::Red,
    };
    let detection = Series {
        id: "detects",
        label: "time to detect a crash",
        clause: "detection takes {}",
        unit: Unit::Milliseconds,
        colour: Token::Blue,
    };
    Measure::new("With one real crash", vec![suspected, detection])
}

/// Adds a crash at the end of the scenario unless it has one, and leaves time to detect the crash.
pub fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
    // A message's id differs from run to run.
    inputs.retain(|input| {
        !matches!(
            input.intervention,
            Intervention::Drop(_) | Intervention::Delay { .. } | Intervention::Deliver(_)
        )
    });
    let manual = inputs.iter().rfind(|input| matches!(input.intervention, Intervention::Crash(_)));
    if manual.is_none() && params.crash == Time::ZERO {
        params.crash = params.length;
    }
    let crash = manual.map_or(Time::ZERO, |input| input.at).max(params.crash);
    params.length = params.length.max(crash + detection_allowance(params)).min(LONGEST);
}

/// Returns the time in which the selected detector usually detects a crash.
fn detection_allowance(params: &Params) -> Time {
    let wait = match params.method() {
        Method::Fixed => params.timeout + params.beat,
        Method::Swim => params.swim_period * (params.nodes * 3) + params.suspicion_timeout,
        // These detectors lengthen their timeouts under message loss.
        _ => params.timeout + params.beat * 50,
    };
    let is_ring = params.beats != HeartbeatChoice::All;
    let spread = if is_ring { params.beat * params.nodes } else { Time::ZERO };
    wait + spread + params.p99 * 2 + params.slow + params.jitter * 5
}

/// Computes a run without a playhead or checkpoints, and measures the selected detector.
pub fn sample(params: &Params, inputs: Vec<Input>, events: u64) -> Sample {
    let (setup, mut writer) = run::setup(params, inputs, events);
    let mut world = World::new(&setup, &mut writer);
    world.run(&setup, params.length, &mut writer);
    if world.exhausted(&setup) {
        return Sample::new();
    }
    let quality = writer.record.quality(params.nodes as usize, params.method(), params.length);
    let times: Vec<f64> = quality.detections.iter().map(|time| time.as_ms_f64()).collect();
    // A randomly crashed node may restart before it is suspected. Other misses leave the mean open.
    let is_known = quality.missed == 0 || params.crashes > 0;
    vec![
        percent(quality.falsely_suspected.as_us(), quality.uptime.as_us()),
        mean(&times).filter(|_| is_known),
    ]
}

/// Explains false suspicions over healthy links, or a partition that no node notices.
pub fn explanation(params: &Params, record: &Record, now: Time) -> Option<Explanation> {
    let (method, beat) = (params.method(), duration(params.beat.as_us()));
    let [timeout, slowest] = [params.timeout, params.p99].map(|it| duration(it.as_us()));
    let is_fixed = method == Method::Fixed;
    if record.wrong[method as usize].is_none() {
        return unnoticed(params, record, now).filter(|_| is_fixed);
    }
    let cause = if is_fixed && params.timeout <= params.beat {
        format!(
            "Heartbeats come every {beat}, but the timeout is only {timeout}. Nodes are \
             suspected even over healthy links."
        )
    } else if params.base > Ratio::ZERO {
        format!(
            "The network loses {} of all messages. Consecutive losses look like a crash, even on \
             a link without a fault.",
            Unit::Percent.format(params.base.as_f64() * 100.0)
        )
    } else if is_fixed && params.timeout < params.beat + params.p99 {
        format!(
            "Heartbeats leave every {beat}, and a rare slow one can take {slowest}. Some gaps \
             exceed the timeout of {timeout} even on healthy links."
        )
    } else {
        return None;
    };
    let label = if is_fixed { "Raise the timeout" } else { "Use a long fixed timeout" };
    Some(Explanation { cause, cure: cure(label, safe_timeout(params)) })
}

/// Explains a partition that ends before the timeout expires.
fn unnoticed(params: &Params, record: &Record, now: Time) -> Option<Explanation> {
    let observed = params.fault_duration.min(now.saturating_sub(params.at));
    let is_partitioned = params.has_fault() && params.loss == Ratio::ONE && observed > Time::ZERO;
    let silence = if params.flap { params.duty.of(params.period).min(observed) } else { observed };
    let is_quiet = record.quality(params.nodes as usize, Method::Fixed, now).mistakes == 0;
    if !is_partitioned || !is_quiet || params.timeout <= silence {
        return None;
    }
    let cause = format!(
        "The links fail for {}, but the timeout is {}, so no node notices. Real crashes also go \
         unnoticed for that long.",
        duration(silence.as_us()),
        duration(params.timeout.as_us()),
    );
    let shorter = safe_timeout(params).filter(|timeout| *timeout < silence);
    Some(Explanation { cause, cure: cure("Shorten the timeout", shorter) })
}

/// Returns a timeout that heartbeats on a healthy link rarely miss, if a link can hold one.
fn safe_timeout(params: &Params) -> Option<Time> {
    let all_lost = |beats: &u32| libm::pow(params.base.as_f64(), f64::from(*beats)) < RARE;
    let beats = (2..100).find(all_lost)?;
    let timeout = params.beat * u64::from(beats) + params.p99 * 2;
    Some(Time::us(timeout.as_us().next_multiple_of(50_000))).filter(|it| *it <= LONGEST)
}

fn cure(label: &'static str, timeout: Option<Time>) -> Option<Cure> {
    let timeout = format!("{}ms", timeout?.as_us() / 1_000);
    Some(Cure { label, settings: vec![("det", "fixed".to_owned()), ("to", timeout)] })
}
