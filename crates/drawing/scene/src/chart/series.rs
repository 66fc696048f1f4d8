//! Chart series: their lines, bands, glyphs and hit regions.
//!
//! A *band* shades the confidence intervals along a line. A *glyph* is the shape that marks a
//! point, and a *hit region* is the area in which the reader can point at it. Missing values break
//! a series into *stretches*, which are drawn separately.

use super::backend::{encode_style, units};
use super::plane::Plane;
use crate::item::{Color, Hit, Point, Rect, Scene, Shape, Style};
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
    pub color: Color,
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

/// The weight of a series among the others in its chart.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Emphasis {
    /// The chart has no selected series.
    Equal,
    Selected,
    Unselected,
}

impl SeriesStyle {
    /// Returns the style of the line that joins the points, if there is one.
    pub(super) fn line(self, color: Color, emphasis: Emphasis) -> Option<Style> {
        let width = match emphasis {
            Emphasis::Selected => 3.5,
            Emphasis::Equal if self != Self::Thin => 2.0,
            Emphasis::Equal | Emphasis::Unselected => 1.25,
        };
        match self {
            Self::Cloud => None,
            Self::Points | Self::Curve | Self::Thin => Some(Style::stroke(color, width)),
            Self::Expected => Some(Style::stroke(color, width).dashed()),
        }
    }

    /// Returns true if any points are drawn with glyphs.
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
        let (shape, color) = (Shape::Circle, Color::Blue);
        Self { name: String::new(), trace: SeriesStyle::Points, shape, color, samples }
    }
}

/// The radius of a glyph in pixels, which is also half the width of an error bar's caps.
const GLYPH_RADIUS: f32 = 5.5;
/// The maximum distance from a point to the edges of its hit region.
const HIT_RADIUS_MAX: f32 = 22.0;
/// The minimum of that distance.
const HIT_RADIUS_MIN: f32 = 4.0;
/// The distance in pixels up to which two coordinates count as equal.
const SAME_POSITION: f32 = 0.5;
/// The opacity of a confidence band, out of 255.
const BAND_ALPHA: u8 = 46;

impl Sample {
    /// Returns the y value if it is present and finite.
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
    pub x_offset: f64,
    /// True if no line joins the points, as on a categorical axis.
    pub is_categorical: bool,
    /// True if the y axis starts at zero.
    pub starts_at_zero: bool,
    /// The weight of the series.
    pub emphasis: Emphasis,
}

impl PlacedSeries<'_> {
    /// Returns the positions of the points that have hit regions.
    pub fn targets(&self) -> impl Iterator<Item = Point> {
        let known = self.series.samples.iter().filter(|sample| sample.value().is_some());
        known.filter(|sample| !sample.target.is_empty()).map(|sample| self.position(sample))
    }

    /// Draws the series. `hit_points` has the positions of all the chart's points with hit regions.
    pub fn draw(&self, scene: &mut Scene, hit_points: &[Point]) {
        let samples = &self.series.samples;
        let is_connected = !self.is_categorical && samples.len() > 1;
        let line =
            self.series.trace.line(self.series.color, self.emphasis).filter(|_| is_connected);
        for stretch in
            samples.split(|sample| sample.value().is_none()).filter(|stretch| !stretch.is_empty())
        {
            match line {
                Some(line) => self.draw_line(scene, stretch, line),
                None => stretch.iter().for_each(|sample| self.draw_unconnected(scene, sample)),
            }
            self.draw_glyphs(scene, stretch);
            for sample in stretch.iter().filter(|sample| !sample.target.is_empty()) {
                let at = self.position(sample);
                let (half_width, half_height) = hit_extent(at, hit_points);
                let rect = intersection(Rect::around(at, half_width, half_height), scene.bounds());
                scene.add_hit(Hit::new(sample.target.clone(), &*sample.label, rect));
            }
        }
    }

    /// Draws the band and the line of consecutive points that all have values.
    fn draw_line(&self, scene: &mut Scene, stretch: &[Sample], line: Style) {
        let color = self.series.color;
        if stretch.iter().any(|sample| sample.band.is_some()) {
            let intervals = || stretch.iter().map(|sample| (sample.x, interval(sample)));
            let upper = intervals().map(|(x, (_, high))| (x, high));
            let lower = intervals().rev().map(|(x, (low, _))| (x, low));
            let outline: Vec<_> = upper.chain(lower).collect();
            let fill = encode_style(Style::fill(color).alpha(BAND_ALPHA), None);
            self.plane.draw(scene, [Polygon::new(outline, fill)]);
        }
        let points = stretch.iter().map(|sample| self.coordinates(sample));
        self.plane.draw(scene, LineSeries::new(points, encode_style(line, None)));
    }

    /// Draws the error bar of an unconnected point. A point without an interval gets a stem from
    /// zero instead, if the y axis starts there.
    fn draw_unconnected(&self, scene: &mut Scene, sample: &Sample) {
        let (x, y) = self.coordinates(sample);
        let color = self.series.color;
        if sample.band.is_some() {
            let (low, high) = interval(sample);
            let style = encode_style(Style::stroke(color, 1.25), None);
            let width = 2 * units(GLYPH_RADIUS).unsigned_abs();
            self.plane.draw(scene, [ErrorBar::new_vertical(x, low, y, high, style, width)]);
        } else if self.starts_at_zero {
            let style = encode_style(Style::stroke(color, 2.0), None);
            self.plane.draw(scene, [PathElement::new([(x, 0.0), (x, y)], style)]);
        }
    }

    fn draw_glyphs(&self, scene: &mut Scene, stretch: &[Sample]) {
        let Series { trace, shape, color, .. } = *self.series;
        let marked = match trace {
            SeriesStyle::Points | SeriesStyle::Cloud => stretch,
            SeriesStyle::Curve => &stretch[stretch.len() - 1..],
            SeriesStyle::Thin | SeriesStyle::Expected => &[],
        };
        let points = marked.iter().map(|sample| self.coordinates(sample));
        let style: ShapeStyle = encode_style(Style::fill(color), Some(shape));
        // The backend replaces each circle with the shape that the style encodes.
        let circles = PointSeries::<_, _, Circle<_, _>, _>::new(points, units(GLYPH_RADIUS), style);
        self.plane.draw(scene, circles);
    }

    fn coordinates(&self, sample: &Sample) -> (f64, f64) {
        (sample.x + self.x_offset, sample.value().unwrap_or_default())
    }

    fn position(&self, sample: &Sample) -> Point {
        let (x, y) = self.coordinates(sample);
        self.plane.point(x, y)
    }
}

/// Returns the bounds of a point's interval, or its value twice if it has no finite interval.
fn interval(sample: &Sample) -> (f64, f64) {
    let y = sample.value().unwrap_or_default();
    sample.band.filter(|(low, high)| low.is_finite() && high.is_finite()).unwrap_or((y, y))
}

/// Returns half the width and half the height of a point's hit region, which extends halfway to the
/// nearest other point. Points with the same x limit its height, and all others limit its width.
fn hit_extent(at: Point, hit_points: &[Point]) -> (f32, f32) {
    let (mut half_width, mut half_height) = (HIT_RADIUS_MAX, HIT_RADIUS_MAX);
    for other in hit_points {
        let (dx, dy) = ((other.x - at.x).abs(), (other.y - at.y).abs());
        if dx > SAME_POSITION {
            half_width = half_width.min(dx / 2.0);
        } else if dy > SAME_POSITION {
            half_height = half_height.min(dy / 2.0);
        }
    }
    (half_width.max(HIT_RADIUS_MIN), half_height.max(HIT_RADIUS_MIN))
}

/// Returns the part of `rect` that lies within `bounds`.
fn intersection(rect: Rect, bounds: Rect) -> Rect {
    let (left, top) = (rect.x.max(bounds.x), rect.y.max(bounds.y));
    let (right, bottom) = (rect.right().min(bounds.right()), rect.bottom().min(bounds.bottom()));
    Rect::new(left, top, (right - left).max(0.0), (bottom - top).max(0.0))
}
