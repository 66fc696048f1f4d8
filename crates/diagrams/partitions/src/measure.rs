//! The measure on the sliders, and the reasons why a slider changes the detector's behaviour.
//!
//! A *cure* is a setting that an explanation offers to the reader: here, always a fixed timeout.

use super::cause::{Diagnosis, Origin};
use super::ground_truth::{GroundTruth, LinkState};
use super::heartbeats::Loss;
use super::params::{HeartbeatChoice, Params};
use super::record::{Record, SuspicionChange};
use super::run;
use consistency::analysis::statistics::mean;
use figure::curves::{Measure, Plot, Remark, Sample, Series, Unit, percent};
use figure::{Cure, Explanation};
use i18n::tr;
use machine::{NodeSet, Ratio, Time};
use protocols::detector::estimate::Method;
use scene::Color;
use scene::number::duration;
use sim::{Input, Intervention, World};

/// The longest run and the longest timeout that the parameters allow.
const LONGEST: Time = Time::s(600);
/// The accepted probability that every heartbeat within a cure's timeout is lost.
const RARE: f64 = 1e-5;
/// A cure's timeout is rounded up to a multiple of this many microseconds.
const TIMEOUT_STEP_US: u64 = 50_000;

/// Returns the measure whose values [`sample`] gives.
pub fn measure(params: &Params) -> Measure {
    let suspected = Series {
        id: "suspected",
        label: tr!(const "time under false suspicion"),
        unit: Unit::Percent,
        colour: Color::Red,
    };
    let detection = Series {
        id: "detects",
        label: tr!(const "time to detect a crash"),
        unit: Unit::Milliseconds,
        colour: Color::Blue,
    };
    let trusted = Series {
        id: "trusted",
        label: tr!(const "time without false suspicion"),
        colour: Color::Blue,
        ..suspected
    };
    let shares = [("suspected", tr!(const "falsely suspected")), ("trusted", tr!(const "trusted"))];
    let both = [("suspected", tr!(const "suspected")), ("detects", tr!(const "detection"))];
    let plots = vec![
        Plot::bands(tr!(const "suspicion"), &shares).note(
            tr!(const "These shares of time cover all pairs of live nodes, not only one pair."),
        ),
        Plot::lines(tr!(const "suspicion"), &both)
            .note(timeout_note(params.method()))
            .for_sliders(&["to"]),
    ];
    let remarks = vec![
        Remark {
            series: "suspected",
            sliders: &["crashes"],
            text: tr!(const "Once a node behind the partition crashes, suspecting it is correct."),
        },
        Remark {
            series: "suspected",
            sliders: &["p50"],
            text: tr!(
                const "Slow messages make these runs longer, so the fault fills a smaller share \
                       of them."
            ),
        },
        Remark {
            series: "detects",
            sliders: &["base"],
            text: tr!(
                const "If the last heartbeats before a crash are lost, the timeout starts early."
            ),
        },
    ];
    let series = vec![suspected, detection, trusted];
    // `kind` stands for the settings of the network fault.
    let unnamed_faults: &[_] = if params.has_fault() {
        &["loss", "slow", "jit"]
    } else {
        &["kind", "loss", "slow", "jit"]
    };
    Measure {
        unnamed_faults,
        remarks,
        ..Measure::new(tr!(const "With one real crash"), series, plots)
    }
}

/// Returns the sentence under the timeout's chart, which depends on the detector's use of it.
fn timeout_note(method: Method) -> &'static str {
    match method {
        Method::Fixed => {
            tr!(
                const "Detection is timed from a crash. The timeout can start earlier, at the \
                       last heartbeat."
            )
        }
        Method::Adaptive | Method::Additive => {
            tr!(
                const "This detector starts with the timeout, and then adapts it. All pairs of \
                       nodes count."
            )
        }
        Method::Swim => {
            tr!(const "SWIM ignores this timeout. Its own timers are under More settings.")
        }
        Method::Normal | Method::Exponential => {
            tr!(const "This detector ignores the timeout, which only makes these runs longer.")
        }
    }
}

/// Adds a crash at the end of the scenario unless it has one, and leaves time to detect the crash.
pub fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
    diagram_kit::message_interventions::remove(inputs);
    let manual = inputs.iter().rfind(|input| matches!(input.intervention, Intervention::Crash(_)));
    let has_scheduled_crash = params.crash_at > Time::ZERO;
    if manual.is_none() && !has_scheduled_crash {
        params.crash_at = params.length;
    }
    let crash = manual.map_or(Time::ZERO, |input| input.at).max(params.crash_at);
    params.length = params.length.max(crash + detection_allowance(params)).min(LONGEST);
}

/// Returns the time in which the selected detector usually detects a crash.
fn detection_allowance(params: &Params) -> Time {
    let wait = match params.method() {
        Method::Fixed => params.timeout + params.heartbeat,
        Method::Swim => params.swim_period * (params.nodes() * 3) + params.suspicion_timeout,
        // These detectors lengthen their timeouts under message loss.
        _ => params.timeout + params.heartbeat * 50,
    };
    let is_ring = params.topology != HeartbeatChoice::All;
    let ring_delay = if is_ring { params.heartbeat * params.nodes() } else { Time::ZERO };
    // The remaining terms allow for slow messages.
    wait + ring_delay + params.p99 * 2 + params.extra_delay + params.jitter * 5
}

/// Returns the last time at which a node is up. Only the detectors of live nodes are measured.
fn last_live_time(record: &Record, params: &Params) -> Time {
    let last_up = |node| {
        let (_, crash) = record.up_periods(node).pop()?;
        Some(crash.map_or(params.length, |at| at.saturating_sub(Time::us(1))))
    };
    NodeSet::first(params.nodes() as usize).iter().filter_map(last_up).max().unwrap_or_default()
}

/// Computes a run without a playhead or checkpoints, and measures the selected detector.
pub fn sample(params: &Params, inputs: Vec<Input>, events: u64) -> Sample {
    let (setup, mut writer) = run::setup(params, inputs, events);
    let mut world = World::new(&setup, &mut writer);
    world.run(&setup, params.length, &mut writer);
    if world.exhausted(&setup) {
        return Sample::new();
    }
    let (record, nodes) = (&writer.record, params.nodes() as usize);
    let quality = record.quality(nodes, params.method(), last_live_time(record, params));
    // Behind a dead link, the timeout starts before the crash, and detects the link's failure.
    let truth = GroundTruth { network: &setup.network, record };
    let is_connected = |(by, of)| {
        let mut crashes = record.up_periods(of).into_iter().filter_map(|(_, crash)| crash);
        crashes.all(|at| truth.link_state((of, by), at) != LinkState::Dead)
    };
    let connected = record.quality_of_pairs(nodes, params.method(), params.length, &is_connected);
    let times: Vec<f64> = connected.detections.iter().map(|time| time.as_ms_f64()).collect();
    // A randomly crashed node may restart before it is suspected. Without random crashes, a missed
    // crash has an unknown detection time, so there is no mean.
    let is_known = quality.missed == 0 || params.crashes > 0;
    let suspected = percent(quality.falsely_suspected.as_us(), quality.uptime.as_us());
    vec![suspected, mean(&times).filter(|_| is_known), suspected.map(|share| 100.0 - share)]
}

/// Explains a false suspicion by a setting, unless a fault of its link has a part in it.
pub fn explain_mistake(
    params: &Params,
    truth: GroundTruth<'_>,
    change: &SuspicionChange,
) -> Option<Explanation> {
    let Diagnosis { origins, silence, .. } = Diagnosis::of(params, truth.record, change);
    // Without loss, a silence has no origin only if a late heartbeat was overtaken by the next ones.
    let is_reordered = silence.is_some() && params.background_loss == Ratio::ZERO;
    let (origin, at) =
        origins.first().copied().or(is_reordered.then_some((Origin::Late(1), change.at)))?;
    let (by, of) = change.pair();
    let is_healthy = |at| truth.link_state((of, by), at) == LinkState::Good;
    let cause =
        setting_behind(params, origin).filter(|_| is_healthy(at) && is_healthy(change.at))?;
    let is_fixed = params.method() == Method::Fixed;
    let label = if is_fixed { tr!("Raise the timeout") } else { tr!("Use a long fixed timeout") };
    Some(Explanation { cause, cure: cure(label, safe_timeout(params)) })
}

/// Names the setting behind the recorded cause of a false suspicion over a healthy link.
fn setting_behind(params: &Params, origin: Origin) -> Option<String> {
    let [beat, timeout, slowest] = [params.heartbeat, params.timeout, params.p99.max(params.p50)]
        .map(|time| duration(time.as_us()));
    let is_fixed = params.method() == Method::Fixed;
    Some(match origin {
        Origin::Early | Origin::Late(_) if is_fixed && params.timeout <= params.heartbeat => {
            tr!("Heartbeats come every {beat}, but the timeout is only {timeout}. Nodes are \
             suspected even over healthy links.")
        }
        Origin::Lost(Loss::Random, _) => tr!(
            "Every link loses {share} of its messages at random. Lost heartbeats look like a crash.",
            share = Unit::Percent.format(params.background_loss.as_f64() * 100.0)
        ),
        Origin::Late(_) if is_fixed && params.timeout < params.heartbeat + params.p99 => {
            tr!("The latency is a median: a rare slow heartbeat can take {slowest}. Some gaps \
             exceed the timeout of {timeout} even on healthy links.")
        }
        _ => return None,
    })
}

/// Explains a partition that ends before the timeout expires.
pub fn explain_unnoticed(params: &Params, record: &Record, now: Time) -> Option<Explanation> {
    let observed = params.fault_duration.min(now.saturating_sub(params.fault_start));
    let is_partitioned = params.has_fault()
        && params.loss == Ratio::ONE
        && record.has_failed_link(params.fault_start, params.fault_start + observed);
    let silence = if params.flap { params.duty.of(params.period).min(observed) } else { observed };
    if !is_partitioned || params.method() != Method::Fixed || params.timeout <= silence {
        return None;
    }
    let cause = tr!(
        "The links have failed for {silence}, but the timeout is {timeout}, so no node has \
         noticed. A long timeout also delays detecting real crashes.",
        silence = duration(silence.as_us()),
        timeout = duration(params.timeout.as_us()),
    );
    let shorter = safe_timeout(params).filter(|timeout| *timeout < silence);
    Some(Explanation { cause, cure: cure(tr!("Shorten the timeout"), shorter) })
}

/// Returns a timeout that heartbeats on a healthy link rarely miss, unless it exceeds [`LONGEST`].
fn safe_timeout(params: &Params) -> Option<Time> {
    let is_rare_to_lose =
        |beats: &u32| libm::pow(params.background_loss.as_f64(), f64::from(*beats)) < RARE;
    let beats = (2..100).find(is_rare_to_lose)?;
    let timeout = params.heartbeat * u64::from(beats) + params.p99 * 2;
    let rounded = Time::us(timeout.as_us().next_multiple_of(TIMEOUT_STEP_US));
    (rounded <= LONGEST).then_some(rounded)
}

fn cure(label: &'static str, timeout: Option<Time>) -> Option<Cure> {
    let timeout = format!("{}ms", timeout?.as_us() / 1_000);
    Some(Cure { label, settings: vec![("det", "fixed".to_owned()), ("to", timeout)] })
}
