//! The measure on the sliders, and the reasons for false alarms and unnoticed partitions.
//!
//! In a *false alarm*, a replica enters degraded mode although it can reach a majority.

use super::diagram::duration_text;
use super::fault::{self, Fault};
use super::params::{Params, Policy, System};
use super::periods::{self, ModePeriod};
use figure::curves::{Measure, Plot, Sample, Series, Unit};
use figure::{Cure, Explanation, sentences};
use i18n::tr;
use machine::{Ratio, Time};
use protocols::store::modes::Mode;
use scene::Color;
use store_kit::cluster::ClusterReport;

/// Returns the measure of the chosen system.
pub fn measure(params: &Params) -> Measure {
    if params.system == System::Server {
        let goodput = Series {
            id: "goodput",
            label: tr!(const "goodput"),
            unit: Unit::Named(tr!(const "requests/s")),
            colour: Color::Green,
        };
        let plot = Plot::lines(tr!(const "final goodput"), &[("goodput", tr!(const "goodput"))])
            .note(tr!(const "Goodput counts the useful answers in the last second of each run."));
        return Measure::new(tr!(const "In the last second"), vec![goodput], vec![plot]);
    }
    let time = |id, label, colour| Series { id, label, unit: Unit::Milliseconds, colour };
    let series = vec![
        time("false-alarms", tr!(const "false alarms"), Color::Red),
        time("late", tr!(const "late reactions"), Color::Gray),
    ];
    let parts = [("late", tr!(const "late")), ("false-alarms", tr!(const "false alarms"))];
    let plot = Plot::lines(tr!(const "wrong mode"), &parts).note(tr!(
        const "Averages of other runs, summed over replicas. A false alarm ends as recovery begins."
    ));
    Measure::new(tr!(const "Summed over all replicas"), series, vec![plot])
}

/// Divides the total time in the wrong mode into false alarms and late reactions.
pub fn wrong_times(periods: &[ModePeriod]) -> Sample {
    let us = |period: &ModePeriod| period.length().as_us();
    let wrong: u64 = periods.iter().filter(|period| period.is_wrong()).map(us).sum();
    let alarms: u64 = periods::needless_degradations(periods).map(us).sum();
    [alarms, wrong - alarms].map(|time| Some(time as f64 / 1e3)).to_vec()
}

/// Explains why a replica has not noticed a partition during the period `unaware`.
pub fn explain_unnoticed(
    params: &Params,
    unaware: &ModePeriod,
    whole_run: &ClusterReport<'_>,
) -> Option<Explanation> {
    let all = periods::of_replicas(whole_run);
    let mut own = all.iter().filter(|it| it.server == unaware.server && it.start >= unaware.start);
    let (period, next) = (own.next()?, own.next());
    let (name, timeout) = (whole_run.name(period.server), duration_text(params.detection));
    if period.mode != Mode::Target || fault::is_paused(whole_run, period) {
        return None;
    }
    let fault = Fault::of(whole_run, period);
    if fault == Fault::OneWay && period.length() > params.detection {
        let cause = tr!(
            "The partition blocks only one direction. {name} still hears from a majority, so its \
             timeout does not expire."
        );
        return Some(Explanation { cause, cure: None });
    }
    // A timeout can still expire just after the heal.
    let stays_normal = next.is_some_and(|it| {
        (it.mode, it.majority) == (Mode::Target, Some(true))
            && (it.end == whole_run.now || it.length() >= params.detection)
    });
    if fault != Fault::Partition || !stays_normal || period.length() >= params.detection {
        return None;
    }
    let cause = tr!(
        "The timeout of {timeout} is longer than the partition lasts, so {name} stays in normal \
         mode."
    );
    let remark = match params.policy {
        Policy::Cp => tr!("Without a majority, it cannot finish requests anyway."),
        Policy::Ap => "",
    };
    let cure = (safe_timeout(params) * 2 < period.length())
        .then(|| set_safe_timeout(params, tr!("Shorten the timeout")));
    Some(Explanation { cause: sentences(&cause, remark), cure })
}

/// Returns a timeout that outlasts the first heartbeat's delay and ordinary jitter.
fn safe_timeout(params: &Params) -> Time {
    Time::us((params.network.latency * 4).as_us().next_multiple_of(100_000)).max(Time::ms(200))
}

fn set_safe_timeout(params: &Params, label: &'static str) -> Cure {
    let timeout = format!("{}ms", safe_timeout(params).as_us() / 1_000);
    Cure { label, settings: vec![("wait", timeout)] }
}

/// Explains a false alarm. A majority was audible before it, so its heartbeats were not sent, were
/// lost, or were late. One of these is named as the cause only if the others are ruled out.
pub fn explain_false_alarm(
    params: &Params,
    report: &ClusterReport<'_>,
    alarm: &ModePeriod,
) -> Option<Explanation> {
    let (latency, loss) = (params.network.latency, params.network.loss);
    let since = alarm.start.saturating_sub(params.detection + latency * 2);
    if !fault::paused(report, since, alarm.start).is_empty() {
        return None;
    }
    let (name, timeout) = (report.name(alarm.server), duration_text(params.detection));
    let at = scene::number::seconds(alarm.start.as_us(), 2);
    let has_loss = report.record.first_fault.is_some_and(|first| first <= alarm.start);
    // Each peer sends a heartbeat in the first quarter of a timeout.
    let is_never_late = params.bound().is_some_and(|it| it <= params.detection * 7 / 4);
    let is_too_slow = params.detection < latency * 2;
    let is_first_late = alarm.start <= params.detection && params.detection < latency;
    let cause = if is_too_slow && (!has_loss || is_first_late) {
        tr!(
            "Each heartbeat takes about {delay}, so the first one or a slow one misses the timeout \
             of {timeout} and raises a false alarm.",
            delay = duration_text(latency),
        )
    } else if loss > Ratio::ZERO && has_loss && is_never_late {
        tr!(
            "The network loses {share} of the heartbeats. Several losses in a row look like a \
             partition, so {name} raised a false alarm at {at} s.",
            share = Unit::Percent.format(loss.as_f64() * 100.0),
        )
    } else if is_too_slow || loss > Ratio::ZERO {
        tr!("{name} raised a false alarm at {at} s, after heartbeats were late or lost.")
    } else {
        return None;
    };
    let cure = if is_too_slow && (loss == Ratio::ZERO || !is_never_late) {
        set_safe_timeout(params, tr!("Raise the timeout"))
    } else {
        Cure { label: tr!("Remove the message loss"), settings: vec![("loss", "0%".to_owned())] }
    };
    Some(Explanation { cause, cure: Some(cure) })
}
