//! Chart series: their lines, bands, glyphs and hit regions.

use super::backend::{pen, units};
use super::plane::Plane;
use crate::item::{Hit, Point, Rect, Scene, Shape, Style, Token};
use crate::target::Target;
use plotters::element::{Circle, ErrorBar, PathElement, Polygon};
use plotters::series::{LineSeries, PointSeries};
use plotters::style::ShapeStyle;

/// A series of data points.
#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    /// The name in the legend. A series with an empty name has no legend entry.
    pub name: String,
    /// The drawing style.
    pub trace: SeriesStyle,
    /// The glyph for the points.
    pub shape: Shape,
    /// The colour.
    pub token: Token,
    /// The points, from left to right.
    pub samples: Vec<Sample>,
}

/// The drawing style of a series.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeriesStyle {
    /// Measurements: a glyph for each point, with bands, joined by a line on a numeric axis.
    Points,
    /// Unordered measurements: a glyph for each point and no line.
    Cloud,
    /// A continuous function: a line with one glyph at its end.
    Curve,
    /// A secondary statistic, such as the median: a thin line.
    Thin,
    /// A theoretical value, such as a closed-form result or a bound: a dashed line.
    Expected,
}

impl SeriesStyle {
    /// The line that joins its points, if any does.
    pub(super) fn line(self, token: Token) -> Option<Style> {
        match self {
            Self::Cloud => None,
            Self::Points | Self::Curve => Some(Style::stroke(token, 2.0)),
            Self::Thin => Some(Style::stroke(token, 1.25)),
            Self::Expected => Some(Style::stroke(token, 2.0).dashed()),
        }
    }

    /// Whether some of its points have glyphs.
    pub(super) fn has_glyphs(self) -> bool {
        matches!(self, Self::Points | Self::Cloud | Self::Curve)
    }
}

/// A point of a series.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sample {
    /// The x value.
    pub x: f64,
    /// The y value. A missing value breaks the line.
    pub y: Option<f64>,
    /// The bounds of the point's interval, if it has one.
    pub band: Option<(f64, f64)>,
    /// The accessible name.
    pub label: String,
    /// The target of the point's hit region. A point with an empty target has no hit region.
    pub target: Target,
}

impl Sample {
    /// Creates a point without a hit region.
    #[must_use]
    pub fn at(x: f64, y: f64) -> Self {
        Self { x, y: Some(y), ..Self::default() }
    }
}

impl Series {
    /// Creates an unnamed series of measurements.
    #[must_use]
    pub fn points(samples: Vec<Sample>) -> Self {
        let (shape, token) = (Shape::Circle, Token::Blue);
        Self { name: String::new(), trace: SeriesStyle::Points, shape, token, samples }
    }
}

/// How far a glyph reaches to each side, in pixels; and the ends of an interval.
const GLYPH: f32 = 5.5;
/// How far a point can be pointed at, to each side.
const REACH: f32 = 22.0;

impl Sample {
    /// Its value, if it has one that is a number.
    pub(super) fn value(&self) -> Option<f64> {
        self.y.filter(|y| y.is_finite())
    }
}

/// A series that is positioned in a plot area and ready to draw.
pub struct PlacedSeries<'a> {
    /// The series.
    pub series: &'a Series,
    /// The plot area.
    pub plane: &'a Plane<'a>,
    /// The x offset, which puts series side by side on a categorical axis.
    pub beside: f64,
    /// True if no line joins the points, as on a categorical axis.
    pub apart: bool,
    /// True if the y axis starts at zero.
    pub grounded: bool,
}

impl PlacedSeries<'_> {
    /// Returns the positions of the points that have hit regions.
    pub fn targets(&self) -> impl Iterator<Item = Point> {
        let known = self.series.samples.iter().filter(|sample| sample.value().is_some());
        known.filter(|sample| !sample.target.is_empty()).map(|sample| self.place(sample))
    }

    /// Draws the series. `targets` holds the positions of all the chart's points with hit regions.
    pub fn draw(&self, scene: &mut Scene, targets: &[Point]) {
        let samples = &self.series.samples;
        let line = self.series.trace.line(self.series.token).filter(|_| !self.apart);
        let line = line.filter(|_| samples.len() > 1);
        for run in samples.split(|sample| sample.value().is_none()).filter(|run| !run.is_empty()) {
            match line {
                Some(line) => self.line(scene, run, line),
                None => run.iter().for_each(|sample| self.upright(scene, sample)),
            }
            self.glyphs(scene, run);
            for sample in run.iter().filter(|sample| !sample.target.is_empty()) {
                let at = self.place(sample);
                let (across, along) = reach(at, targets);
                let rect = inside(Rect::around(at, across, along), scene.bounds());
                scene.add_hit(Hit::new(sample.target.clone(), &*sample.label, rect));
            }
        }
    }

    /// What runs on: its band, and its line.
    fn line(&self, scene: &mut Scene, run: &[Sample], line: Style) {
        let token = self.series.token;
        if run.iter().any(|sample| sample.band.is_some()) {
            let over = run.iter().map(|sample| (sample.x, ends(sample).1));
            let under = run.iter().rev().map(|sample| (sample.x, ends(sample).0));
            let outline: Vec<_> = over.chain(under).collect();
            let fill = pen(Style::fill(token).alpha(46), None);
            self.plane.draw(scene, [Polygon::new(outline, fill)]);
        }
        let points = run.iter().map(|sample| self.coordinates(sample));
        self.plane.draw(scene, LineSeries::new(points, pen(line, None)));
    }

    /// A point by itself: its interval; or how far above nothing it is, where the axis begins there.
    fn upright(&self, scene: &mut Scene, sample: &Sample) {
        let ((x, y), token) = (self.coordinates(sample), self.series.token);
        if sample.band.is_some() {
            let ((low, high), style) = (ends(sample), pen(Style::stroke(token, 1.25), None));
            let width = 2 * units(GLYPH).unsigned_abs();
            self.plane.draw(scene, [ErrorBar::new_vertical(x, low, y, high, style, width)]);
        } else if self.grounded {
            let style = pen(Style::stroke(token, 2.0), None);
            self.plane.draw(scene, [PathElement::new([(x, 0.0), (x, y)], style)]);
        }
    }

    fn glyphs(&self, scene: &mut Scene, run: &[Sample]) {
        let Series { trace, shape, token, .. } = *self.series;
        let marked = match trace {
            SeriesStyle::Points | SeriesStyle::Cloud => run,
            SeriesStyle::Curve => &run[run.len() - 1..],
            SeriesStyle::Thin | SeriesStyle::Expected => &[],
        };
        let points = marked.iter().map(|sample| self.coordinates(sample));
        let style: ShapeStyle = pen(Style::fill(token), Some(shape));
        let circles = PointSeries::<_, _, Circle<_, _>, _>::new(points, units(GLYPH), style);
        self.plane.draw(scene, circles);
    }

    fn coordinates(&self, sample: &Sample) -> (f64, f64) {
        (sample.x + self.beside, sample.value().unwrap_or_default())
    }

    fn place(&self, sample: &Sample) -> Point {
        let (x, y) = self.coordinates(sample);
        self.plane.point(x, y)
    }
}

/// The ends of a point's interval; without one, the point itself.
fn ends(sample: &Sample) -> (f64, f64) {
    let y = sample.value().unwrap_or_default();
    sample.band.filter(|(low, high)| low.is_finite() && high.is_finite()).unwrap_or((y, y))
}

/// How far a point can be pointed at to its sides, and upwards and downwards: half-way to the
/// nearest other.
fn reach(at: Point, targets: &[Point]) -> (f32, f32) {
    let (mut across, mut along) = (REACH, REACH);
    for place in targets {
        let (x, y) = ((place.x - at.x).abs(), (place.y - at.y).abs());
        if x > 0.5 {
            across = across.min(x / 2.0);
        } else if y > 0.5 {
            along = along.min(y / 2.0);
        }
    }
    (across.max(4.0), along.max(4.0))
}

/// As much of a rectangle as is within another.
fn inside(rect: Rect, bounds: Rect) -> Rect {
    let (left, top) = (rect.x.max(bounds.x), rect.y.max(bounds.y));
    let (right, bottom) = (rect.right().min(bounds.right()), rect.bottom().min(bounds.bottom()));
    Rect::new(left, top, (right - left).max(0.0), (bottom - top).max(0.0))
}
