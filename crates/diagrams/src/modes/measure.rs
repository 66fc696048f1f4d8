//! The measure on the sliders, and the reasons for false alarms and unnoticed partitions.
//!
//! In a *false alarm*, a replica enters degraded mode although it can reach a majority.

use super::diagram::duration_text;
use super::params::{Params, Policy, System};
use super::periods::{self, ModePeriod};
use figure::curves::{Measure, Plot, Sample, Series, Unit};
use figure::{Cure, Explanation};
use machine::{Ratio, Time};
use scene::Token;

/// Returns the measure of the chosen system.
pub fn measure(params: &Params) -> Measure {
    if params.system == System::Server {
        let goodput = Series {
            id: "goodput",
            label: "goodput",
            clause: "goodput is {}",
            unit: Unit::Named("requests/s"),
            colour: Token::Green,
        };
        let plot = Plot::lines("final goodput", &[("goodput", "goodput")])
            .note("Goodput counts the useful answers in the last second of each run.");
        return Measure::new("In the last second", vec![goodput], vec![plot]);
    }
    let time =
        |id, label, clause, colour| Series { id, label, clause, unit: Unit::Milliseconds, colour };
    let series = vec![
        time("false-alarms", "false alarms", "false alarms last {}", Token::Red),
        time("late", "late reactions", "late reactions last {}", Token::Gray),
    ];
    let parts = [("late", "late in total"), ("false-alarms", "false alarms")];
    let plot = Plot::lines("wrong mode", &parts).note(
        "Averages of other runs, summed over replicas. A false alarm ends as recovery begins.",
    );
    Measure::new("Summed over all replicas", series, vec![plot])
}

/// Divides the total time in the wrong mode into false alarms and late reactions.
pub fn wrong_times(periods: &[ModePeriod]) -> Sample {
    let us = |period: &ModePeriod| period.length().as_us();
    let wrong: u64 = periods.iter().filter(|period| period.is_wrong()).map(us).sum();
    let alarms: u64 = periods::false_alarms(periods).map(us).sum();
    [alarms, wrong - alarms].map(|time| Some(time as f64 / 1e3)).to_vec()
}

/// Explains the false alarms of a run, or a partition that no replica noticed.
pub fn explanation(params: &Params, periods: &[ModePeriod]) -> Option<Explanation> {
    let latency = params.network.latency;
    let timeout = duration_text(params.detection);
    // This timeout outlasts the first heartbeat's delay and ordinary jitter.
    let safe_timeout = Time::us((latency * 4).as_us().next_multiple_of(100_000)).max(Time::ms(200));
    let cure = |label| Cure {
        label,
        settings: vec![("wait", format!("{}ms", safe_timeout.as_us() / 1_000))],
    };
    let Some(alarm) = periods::false_alarms(periods).min_by_key(|period| period.start) else {
        let unaware = periods::longest_unaware(periods)?;
        let (server, unaware_time) = (unaware.server, unaware.length());
        if periods::last_detection_period(periods.iter()).is_some()
            || unaware_time >= params.detection
        {
            return None;
        }
        let cause = match params.policy {
            Policy::Cp => format!(
                "The timeout of {timeout} is longer than the partition lasts, so {server} stays in \
                 normal mode. Without a majority, its requests fail anyway."
            ),
            Policy::Ap => format!(
                "The timeout of {timeout} is longer than the partition lasts, so {server} stays in \
                 normal mode."
            ),
        };
        let cure = (safe_timeout * 2 < unaware_time).then(|| cure("Shorten the timeout"));
        return Some(Explanation { cause, cure });
    };
    let loss = params.network.loss;
    let is_too_slow = params.detection < latency * 2;
    if loss > Ratio::ZERO && !is_too_slow {
        let cause = format!(
            "The network loses {share} of the heartbeats. Several losses in a row look like a \
             partition, so {server} raised a false alarm at {at} s.",
            share = Unit::Percent.format(loss.as_f64() * 100.0),
            server = alarm.server,
            at = scene::number::seconds(alarm.start.as_us(), 2),
        );
        let (label, settings) = ("Remove the message loss", vec![("loss", "0%".to_owned())]);
        return Some(Explanation { cause, cure: Some(Cure { label, settings }) });
    }
    let cause = format!(
        "Each heartbeat takes about {}, so the first one or a slow one misses the timeout of \
         {timeout} and raises a false alarm.",
        duration_text(latency)
    );
    is_too_slow.then(|| Explanation { cause, cure: Some(cure("Raise the timeout")) })
}
