//! The measure on the sliders: the mean delay of a frame over each transport.

use super::measure::measure as measure_lane;
use super::paired_run::{PairedRun, dropped};
use super::params::{Mode, Params};
use figure::curves::{Measure, Plot, Sample, Series, Unit};
use i18n::tr;
use scene::Color;
use sim::Input;

/// The largest number of packets in a sampled transfer.
const PACKETS_MAX: u32 = 400;

/// Returns the measure whose values [`sample`] gives.
pub fn measure(params: &Params) -> Measure {
    let delay = |id, label, colour| Series { id, label, unit: Unit::Milliseconds, colour };
    let series = vec![
        delay("tcp-mean", tr!(const "delay over TCP"), Color::Red),
        delay("quic-mean", tr!(const "delay over QUIC"), Color::Blue),
    ];
    let is_shortened = params.packets > PACKETS_MAX.into();
    let conditions = if is_shortened {
        tr!(const "On average over 400 packets")
    } else {
        tr!(const "On average")
    };
    let plot = Plot::lines(
        tr!(const "average delay"),
        &[("tcp-mean", tr!(const "TCP")), ("quic-mean", tr!(const "QUIC"))],
    )
    .note(tr!(const "The average includes the data that was on time."));
    let mut plots = vec![plot.clone()];
    if params.mode == Mode::Window {
        let note = tr!(
            const "At one stream, QUIC has no advantage, and may recover more slowly from a loss."
        );
        plots.push(plot.note(note).for_sliders(&["k"]));
    }
    Measure::new(conditions, series, plots)
}

/// Shortens a long transfer. The dropped packets stay, because their numbers are the same in every
/// run.
pub fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
    if params.packets > PACKETS_MAX.into() {
        params.packets = PACKETS_MAX.into();
        inputs.retain(|input| dropped(input).is_some_and(|number| number < PACKETS_MAX));
    }
}

/// Measures both transports at the end of a run.
pub fn sample(run: &PairedRun) -> Sample {
    let mean = |lane| measure_lane(&run.workload, lane, run.end()).mean().map(|us| us / 1e3);
    run.lanes.iter().map(mean).collect()
}
