//! The ways in which a measure is charted, and the outlines that both sizes of chart draw.
//!
//! A *plot* shows some of a measure's quantities, either as *bands* that are stacked to 100 %, or
//! as lines. Each band or line is a *part* of the plot.

use super::{Curves, Measure, Series, SliderCurve};
use scene::{Color, Point, Rect};

/// One chart of a measure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plot {
    /// The name of the vertical axis, such as "Share of requests".
    pub quantity: &'static str,
    /// A sentence that describes the runs.
    pub note: &'static str,
    /// The ids of the sliders that prefer this plot. Other sliders have the measure's first plot.
    pub sliders: &'static [&'static str],
    /// True for bands, which are listed from the bottom. The last band is the good outcome.
    pub is_stacked: bool,
    /// The id of each part's quantity, and its short name in the chart.
    pub parts: Vec<(&'static str, &'static str)>,
}

impl Plot {
    /// Creates a plot of outcomes that add up to 100 %.
    #[must_use]
    pub fn bands(quantity: &'static str, parts: &[(&'static str, &'static str)]) -> Self {
        Self { is_stacked: true, ..Self::lines(quantity, parts) }
    }

    /// Creates a plot of times or costs.
    #[must_use]
    pub fn lines(quantity: &'static str, parts: &[(&'static str, &'static str)]) -> Self {
        Self { quantity, note: "", sliders: &[], is_stacked: false, parts: parts.to_vec() }
    }

    /// Sets the sentence that describes the runs.
    #[must_use]
    pub fn note(self, note: &'static str) -> Self {
        Self { note, ..self }
    }

    /// Sets the sliders that prefer this plot.
    #[must_use]
    pub fn for_sliders(self, sliders: &'static [&'static str]) -> Self {
        Self { sliders, ..self }
    }
}

/// The reason why a bad quantity falls along a slider that should make things worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Remark {
    /// The id of the quantity.
    pub series: &'static str,
    /// The ids of the sliders.
    pub sliders: &'static [&'static str],
    /// The sentence, which replaces the plot's note if the quantity does fall.
    pub text: &'static str,
}

impl Measure {
    /// Returns the plot of a slider's chart.
    #[must_use]
    pub fn plot(&self, slider: &str) -> &Plot {
        self.plots.iter().find(|plot| plot.sliders.contains(&slider)).unwrap_or(&self.plots[0])
    }

    /// Returns the index of the quantity with an id.
    #[must_use]
    pub fn index(&self, id: &str) -> Option<usize> {
        self.series.iter().position(|series| series.id == id)
    }

    /// Returns the index of the quantity of each part of a plot.
    #[must_use]
    pub fn indices(&self, plot: &Plot) -> Vec<usize> {
        plot.parts.iter().filter_map(|(id, _)| self.index(id)).collect()
    }
}

impl Series {
    /// Returns the opacity of the quantity's band, out of 255. A fault stands out most.
    pub(super) const fn band_alpha(&self) -> u8 {
        match self.colour {
            Color::Red | Color::Gray => 140,
            Color::Yellow => 80,
            _ => 32,
        }
    }
}

/// The edges of a band at one point of its curve. Those of a line are equal.
#[derive(Clone, Copy)]
pub(super) struct Column {
    pub x: f32,
    pub lower_y: f32,
    pub upper_y: f32,
}

/// Returns the corners of a band: its upper edge, and back along its lower edge.
pub(super) fn outline(columns: &[Column]) -> impl Iterator<Item = Point> {
    let upper = columns.iter().map(|it| Point::new(it.x, it.upper_y));
    upper.chain(columns.iter().rev().map(|it| Point::new(it.x, it.lower_y)))
}

impl Curves {
    /// Lays out a quantity in `area`, whose upper edge stands for the value `top`. A band lies on
    /// the quantities `below`. A point without a value starts a new stretch of columns.
    pub(super) fn stretches(
        &self,
        curve: &SliderCurve,
        (series, below): (usize, Option<&[usize]>),
        (area, top): (Rect, f64),
    ) -> Vec<Vec<Column>> {
        let y = |value: f64| area.bottom() - area.h * (value / top).min(1.0) as f32;
        let mut stretches = vec![Vec::new()];
        for point in self.known_points(curve) {
            let mean = |series: &usize| self.estimate(&point.link, *series).map(|it| it.mean);
            let (Some(value), Some(stretch)) = (mean(&series), stretches.last_mut()) else {
                stretches.push(Vec::new());
                continue;
            };
            let base = below.map(|below| below.iter().filter_map(mean).sum::<f64>());
            stretch.push(Column {
                x: area.x + area.w * curve.position(point.value),
                lower_y: y(base.unwrap_or(value)),
                upper_y: y(base.unwrap_or(0.0) + value),
            });
        }
        stretches.retain(|stretch| !stretch.is_empty());
        stretches
    }

    /// Finds two values of a slider such that a quantity changes between them by more than both
    /// confidence intervals. It looks for a rise if `rises` is true, and otherwise for a fall.
    #[must_use]
    pub fn change(&self, curve: &SliderCurve, series: usize, rises: bool) -> Option<[u64; 2]> {
        /// Sampled values are rounded to this precision.
        const ROUNDING: f64 = 0.001;
        let points = curve.points.iter().filter(|point| self.is_complete(&point.link));
        let known: Vec<_> =
            points.filter_map(|it| Some((it.value, self.estimate(&it.link, series)?))).collect();
        known.iter().enumerate().find_map(|(index, (to, later))| {
            let (from, _) = known[..index].iter().find(|(_, earlier)| {
                let (lower, higher) = if rises { (earlier, later) } else { (later, earlier) };
                higher.low > lower.high + ROUNDING
            })?;
            Some([*from, *to])
        })
    }

    /// Returns the sentence that explains a surprising fall of one of the `shown` quantities.
    #[must_use]
    pub fn remark(&self, curve: &SliderCurve, shown: &[usize]) -> Option<&'static str> {
        let measure = &self.plan.measure;
        let applies = |remark: &&Remark| {
            let series = measure.index(remark.series).filter(|index| shown.contains(index));
            remark.sliders.contains(&curve.spec.id)
                && series.is_some_and(|series| self.change(curve, series, false).is_some())
        };
        measure.remarks.iter().find(applies).map(|remark| i18n::translate(remark.text))
    }
}
