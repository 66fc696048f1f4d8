//! The small charts on the sliders' tracks, in the form that a page draws.
//!
//! A *track* is the bar along which a slider moves. Its chart shows how one or two measured
//! quantities vary over the slider's range, with one *layer* (an area or a line) for each quantity.

use super::{Curves, SliderCurve, grid};
use scene::{number, tokens};
use serde::Serialize;

/// The width and the height of the square in which a track's paths are given.
const SIZE: f32 = 100.0;
/// The top of a track as a multiple of the largest mean. The margin keeps a constant quantity from
/// looking like one at its limit.
const HEADROOM: f64 = 1.2;

/// The curves of a figure, as a page shows them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct CurvesView {
    /// The start of the sentence that gives the measure at the present settings.
    pub lead: String,
    /// The rest of that sentence, which is also the legend. It is empty until the sample is complete.
    pub clauses: Vec<Clause>,
    /// True if the runs are too long to sample, so that no curves will come.
    pub unavailable: bool,
    /// The chart of each slider.
    pub tracks: Vec<Track>,
}

/// The value of one quantity in words, with the quantity's legend symbol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Clause {
    /// The text, such as "35 % of requests fail".
    pub text: String,
    /// The part of the text that is the value, such as "35 %". It is empty if there is no value.
    pub value: String,
    /// The name of the colour's CSS custom property.
    pub colour: &'static str,
    /// True if the quantity is drawn as an area. Otherwise it is a line.
    pub filled: bool,
}

/// The chart of one slider.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Track {
    /// The id of the slider's parameter.
    pub id: &'static str,
    /// The progress of the curve.
    pub progress: Progress,
    /// The curve in one sentence. It is empty until the curve is final.
    pub gist: String,
    /// One layer for each quantity.
    pub shapes: Vec<Layer>,
}

/// The progress of a curve.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Progress {
    /// Too few runs are computed to draw the curve.
    Pending,
    /// Every second point has a few runs.
    Coarse,
    /// Every point has all its runs.
    Final,
}

/// One quantity on a track.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Layer {
    /// An SVG path in a square of 100 by 100. It has gaps where the sample has no value.
    pub path: String,
    /// The name of the colour's CSS custom property.
    pub colour: &'static str,
    /// True for an area, and false for a line.
    pub filled: bool,
}

/// The edges of a layer at one point of its curve.
struct Column {
    x: f32,
    lower_y: f32,
    upper_y: f32,
}

impl Curves {
    /// Returns the curves as a page shows them.
    #[must_use]
    pub fn view(&self) -> CurvesView {
        let clause = |(index, text)| {
            let (colour, filled) = self.appearance(index);
            let unit = self.plan.measure.series[index].unit;
            let value = self.estimate(&self.plan.present, index).map(|it| unit.format(it.mean));
            Clause { text, value: value.unwrap_or_default(), colour, filled }
        };
        CurvesView {
            lead: self.lead(),
            clauses: self.clauses().into_iter().enumerate().map(clause).collect(),
            unavailable: self.is_too_long(),
            tracks: self.plan.curves.iter().map(|curve| self.track(curve)).collect(),
        }
    }

    /// Returns a quantity's colour, and true if it is an area. Only the first quantity is an area,
    /// unless the quantities are stacked.
    fn appearance(&self, series: usize) -> (&'static str, bool) {
        let measure = &self.plan.measure;
        (tokens::name(measure.series[series].colour), measure.stacked || series == 0)
    }

    fn track(&self, curve: &SliderCurve) -> Track {
        let (id, progress) = (curve.spec.id, self.progress(curve));
        if progress == Progress::Pending {
            return Track { id, progress, gist: String::new(), shapes: Vec::new() };
        }
        let gist = if progress == Progress::Final { self.gist(curve) } else { String::new() };
        let count = self.plan.measure.series.len();
        let shapes = (0..count).map(|series| self.layer(curve, series)).collect();
        Track { id, progress, gist, shapes }
    }

    /// Returns the value at the top of a track. Quantities with the same unit share it.
    fn top(&self, curve: &SliderCurve, series: usize) -> f64 {
        let all = &self.plan.measure.series;
        let unit = all[series].unit;
        if unit.is_percent() {
            return 100.0;
        }
        let mut top = f64::MIN_POSITIVE;
        for index in (0..all.len()).filter(|index| all[*index].unit == unit) {
            let estimates = curve.points.iter().filter_map(|it| self.estimate(&it.link, index));
            top = estimates.fold(top, |top, estimate| top.max(estimate.mean));
        }
        top * HEADROOM
    }

    fn layer(&self, curve: &SliderCurve, series: usize) -> Layer {
        let (colour, filled) = self.appearance(series);
        let top = self.top(curve, series);
        let series_below = if self.plan.measure.stacked { 0..series } else { 0..0 };
        let y_of = |value: f64| SIZE * (1.0 - (value / top).min(1.0) as f32);
        let column = |point: &super::CurvePoint| {
            let mean = |series| self.estimate(&point.link, series).map(|it| it.mean);
            let base: f64 = series_below.clone().filter_map(mean).sum();
            let x = SIZE * grid::position(curve.spec, point.value);
            Some(Column { x, lower_y: y_of(base), upper_y: y_of(base + mean(series)?) })
        };
        let columns: Vec<_> = self.known_points(curve).into_iter().map(column).collect();
        let mut path = String::new();
        // A point without a value breaks the path. A line follows the upper edge, and an area also
        // returns along the lower edge.
        for stretch in columns.split(Option::is_none) {
            let upper = stretch.iter().flatten().map(|column| (column.x, column.upper_y));
            let lower = stretch.iter().flatten().rev().map(|column| (column.x, column.lower_y));
            for (index, (x, y)) in upper.chain(lower.filter(|_| filled)).enumerate() {
                path.push(if index == 0 { 'M' } else { 'L' });
                number::push_pixels(&mut path, x);
                path.push(' ');
                number::push_pixels(&mut path, y);
            }
        }
        Layer { path, colour, filled }
    }
}
