//! The chart of the probability that a run is still undecided, with exact and measured values.

use super::explanation::draw_caption;
use super::{Picture, heading};
use crate::probability::{CurveUnit, RUNS, UndecidedCurves};
use crate::target::BivalenceTarget;
use crate::text;
use consistency::analysis::statistics::wilson_interval;
use i18n::tr;
use scene::chart::{Axis, LineChart, Sample, Series, SeriesStyle};
use scene::{Color, Rect, Scene, Shape};

/// The space below the chart.
const CAPTION_HEIGHT: f32 = 42.0;

/// The looks of the two exact curves.
const RANDOM: (SeriesStyle, Color) = (SeriesStyle::Expected, Color::Ink);
const ADVERSARY: (SeriesStyle, Color) = (SeriesStyle::Curve, Color::Red);

/// Draws the chart, or a note if there are no probabilities.
pub(super) fn draw(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    scene.is_provisional |=
        picture.curves.map_or(picture.params.has_rounds(), |it| it.runs() < RUNS);
    let Some(curves) = picture.curves else {
        heading(scene, area, tr!("Probability of no decision"));
        let note = if picture.params.has_rounds() {
            tr!("Computing the probabilities.")
        } else {
            tr!("This protocol has no rounds, so there is nothing to plot.")
        };
        return draw_caption(scene, area, vec![note.to_owned()]);
    };
    let (chart, _) = area.split_top(area.h - CAPTION_HEIGHT);
    let last = curves.adversary.len() - 1;
    let title = match curves.unit {
        CurveUnit::Rounds => tr!("Undecided runs (%) by round"),
        CurveUnit::SinceStabilization => tr!("Undecided runs (%) by delivery"),
    };
    let x = Axis::linear("", (0.0, last as f64), 8);
    let y = Axis::linear(title, (0.0, 100.0), 4);
    let series = [
        exact(curves, tr!("series" => "chance"), RANDOM, &curves.random),
        measured(curves),
        exact(curves, tr!("series" => "adversary"), ADVERSARY, &curves.adversary),
    ];
    LineChart { x: &x, y: &y, note: "", series: &series, rules: &[], selected: None }
        .draw_beside_a_table(scene, chart.inset(14.0, 6.0));
    draw_caption(scene, area, text::probability_caption(curves));
}

fn exact(
    curves: &UndecidedCurves,
    name: &str,
    (trace, color): (SeriesStyle, Color),
    shares: &[f64],
) -> Series {
    let sample = |(index, share): (usize, &f64)| Sample {
        label: text::joined(curves.row(index)),
        target: BivalenceTarget::Probability(index).into(),
        ..Sample::at(index as f64, 100.0 * share)
    };
    let samples = shares.iter().enumerate().map(sample).collect();
    Series { name: name.to_owned(), trace, shape: Shape::Diamond, color, samples }
}

/// Returns the series measured under the random scheduler, with confidence intervals.
fn measured(curves: &UndecidedCurves) -> Series {
    let runs = curves.runs().max(1);
    let sample = |index: usize| {
        let count = curves.undecided(index);
        let (low, high) = wilson_interval(count, runs);
        Sample {
            band: Some((100.0 * low, 100.0 * high)),
            label: text::joined(curves.row(index)),
            target: BivalenceTarget::Probability(index).into(),
            ..Sample::at(index as f64, 100.0 * count as f64 / runs as f64)
        }
    };
    let samples = (0..curves.adversary.len()).map(sample).collect();
    Series { name: tr!("series" => "measured").to_owned(), ..Series::points(samples) }
}
