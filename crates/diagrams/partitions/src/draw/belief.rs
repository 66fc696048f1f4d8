//! Draws the probability that a process is up against the number of missed heartbeats.

use super::Picture;
use crate::belief::{half_life, probability_up};
use crate::target::DetectorTarget;
use i18n::tr;
use scene::chart::{Axis, LineChart, Sample, Series, SeriesStyle, format_short};
use scene::{Color, Rect, Scene, Shape, number};

/// The largest number of missed heartbeats on the x axis.
const MISSED_MAX: u32 = 10;

/// Draws the curves into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let params = picture.params;
    let (up, loss) = params.belief_inputs();
    let curve = |name: String, (trace, shape, color), value: &dyn Fn(u32) -> f64| Series {
        name,
        trace,
        shape,
        color,
        samples: (0..=MISSED_MAX)
            .map(|missed| Sample {
                label: tr!(
                    "{percent} % likely to be up after {count} missed heartbeat"
                        | "{percent} % likely to be up after {count} missed heartbeats" % missed,
                    percent = format_short(100.0 * value(missed))
                ),
                target: DetectorTarget::Belief(missed).into(),
                ..Sample::at(f64::from(missed), 100.0 * value(missed))
            })
            .collect(),
    };
    // `fixed` takes thousandths, and a thousandth of a percent is 10 ppm.
    let percent = |ppm: u64| number::fixed((ppm / 10) as i64, 1);
    let series = [
        curve(
            tr!("Bayes, {share} % lost", share = percent((loss * 1e6) as u64)),
            (SeriesStyle::Points, Shape::Circle, Color::Blue),
            &|missed| probability_up(up, loss, missed),
        ),
        curve(
            tr!("half-life rule of thumb").to_owned(),
            (SeriesStyle::Expected, Shape::Diamond, Color::Gray),
            &half_life,
        ),
    ];
    let x = Axis::linear(tr!("missed heartbeats in a row"), (0.0, f64::from(MISSED_MAX)), 10);
    let y = Axis::linear(tr!("probability that the node is up, %"), (0.0, 100.0), 5);
    let note = tr!("prior probability: {share} %", share = percent(params.prior.into()));
    let chart =
        LineChart { x: &x, y: &y, note: &note, series: &series, rules: &[], selected: None };
    let inside_margins = Rect::new(area.x + 14.0, area.y + 12.0, area.w - 28.0, area.h - 22.0);
    chart.draw_beside_a_table(scene, inside_margins);
}
