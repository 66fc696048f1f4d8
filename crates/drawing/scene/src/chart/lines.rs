//! Line charts, with confidence bands and theoretical curves.
//!
//! From top to bottom, a chart has a title, a note, a legend, the plot and the x axis. Throughout
//! this file, `rect` is the whole chart and `area` is the plot. A [`Plane`] maps values to
//! positions in the plot. On a *categorical* x axis, the series are side by side within each
//! category.

use super::backend::{draw_text, encode_style, point, units};
use super::legend::{self, LegendEntry};
use super::plane::{AxisCoord, Mesh, MeshLine, Plane};
use super::series::{Emphasis, PlacedSeries, Series, SeriesStyle};
use super::{Axis, NOTE_OFFSET, SMALL, TITLE};
use crate::item::{Color, Point, Rect, Scene, SeriesId, Style};
use crate::metrics::{ellipsize, text_width};
use plotters::style::text_anchor::VPos;
use plotters_backend::DrawingBackend;

/// The minimum gap between labels along an axis.
const GAP: f32 = 4.0;

/// A line chart.
pub struct LineChart<'a> {
    /// The horizontal axis.
    pub x: &'a Axis,
    /// The vertical axis. Its title is the title of the chart.
    pub y: &'a Axis,
    /// A subtitle that explains the points and bands.
    pub note: &'a str,
    /// The series to draw.
    pub series: &'a [Series],
    /// The reference lines.
    pub rules: &'a [Rule],
    /// The index of the series that the reader has selected. Its line is the thickest, and no other
    /// line covers it.
    pub selected: Option<usize>,
}

/// A reference line across a chart.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Rule {
    /// A horizontal line at a y value.
    Level(f64),
    /// A vertical line at an x value.
    Moment(f64),
}

/// The margin between the outermost points and the sides of the plot area.
const INSET: f32 = 14.0;
/// The maximum horizontal distance between the points of adjacent series in one category.
const SERIES_SPACING_MAX: f32 = 12.0;
/// The length of a tick mark.
const TICK_LENGTH: f32 = 5.0;
/// The width below which a category's label is not truncated.
const LABEL_WIDTH_MIN: f32 = 18.0;
/// The gap between the y axis labels and the plot area.
const Y_LABEL_GAP: f32 = 8.0;
/// The gap between the legend and the plot.
const LEGEND_GAP: f32 = 5.0;
/// The space to the right of the plot, and below the baseline of the x axis title.
const RIGHT_MARGIN: f32 = 8.0;
const BOTTOM_MARGIN: f32 = 4.0;

/// The values on each axis at which reference lines are drawn.
#[derive(Default)]
struct RuleValues {
    x: Vec<f64>,
    y: Vec<f64>,
}

impl LineChart<'_> {
    /// Draws the chart into `rect`.
    pub fn draw(&self, scene: &mut Scene, rect: Rect) {
        let area = self.area(rect);
        let title_at = Point::new(rect.x, rect.y + TITLE.font.size);
        let title = ellipsize(&self.y.title, TITLE.font, rect.w);
        if !title.is_empty() {
            scene.text(title_at, title, TITLE);
        }
        let note = ellipsize(self.note, SMALL.font, rect.w);
        if !note.is_empty() {
            scene.text(title_at.offset(0.0, NOTE_OFFSET), note, SMALL.muted());
        }
        let chart = scene.next_chart();
        let legend_at = Point::new(rect.x, rect.y + self.header_height());
        legend::draw(scene, legend_at, rect.w, &self.legend_entries(chart));
        let rule_values = self.rule_values();
        let plane = self.plane(area, &rule_values);
        self.draw_axes(scene, rect, (area, &plane));
        let dashed = encode_style(Style::stroke(Color::Ink, 1.25).dashed(), None);
        plane.mesh(scene, Mesh::ReferenceLines, &mut |backend, line| line.draw(backend, &dashed));
        let placed: Vec<_> =
            (0..self.series.len()).map(|index| self.place_series(area, &plane, index)).collect();
        let hit_points: Vec<_> = placed.iter().flat_map(PlacedSeries::targets).collect();
        let mut order: Vec<_> = (0..).zip(&placed).collect();
        if let Some(selected) = self.selected.filter(|index| *index < order.len()) {
            // A cloud has no line, and its glyphs would vanish under a thick one.
            let is_line = |series: &Series| series.trace != SeriesStyle::Cloud;
            let last_line = self.series.iter().rposition(is_line).unwrap_or(0);
            order[selected..=last_line.max(selected)].rotate_left(1);
        }
        for (series, placed) in order {
            let draw = |scene: &mut Scene| placed.draw(scene, &hit_points);
            let id = SeriesId { chart, series };
            // Only a series with a legend entry is grouped, so that the other entries can dim it.
            if placed.series.name.is_empty() { draw(scene) } else { scene.series(id, draw) }
        }
    }

    /// Draws the chart without keyboard focus on its points. Use this when a table next to the
    /// chart gives keyboard access to the same data.
    pub fn draw_beside_a_table(&self, scene: &mut Scene, rect: Rect) {
        let earlier_hits = scene.hits.len();
        self.draw(scene, rect);
        let points = scene.hits[earlier_hits..].iter_mut();
        // The legend's entries stay focusable.
        let points = points.filter(|hit| SeriesId::from_target(&hit.target).is_none());
        points.for_each(|hit| hit.focusable = false);
    }

    /// Returns the position of a data point when the chart is drawn into `rect`, for annotations.
    #[must_use]
    pub fn point(&self, rect: Rect, x: f64, y: f64) -> Point {
        self.plane(self.area(rect), &RuleValues::default()).point(x, y)
    }

    fn legend_entries(&self, chart: u8) -> Vec<LegendEntry<'_>> {
        let named = (0..).zip(self.series).filter(|(_, series)| !series.name.is_empty());
        let entry = |(index, series): (u8, _)| LegendEntry {
            id: SeriesId { chart, series: index },
            series,
            unit: &self.y.title,
            emphasis: self.emphasis(usize::from(index)),
        };
        named.map(entry).collect()
    }

    /// Returns the height of the title and the note.
    fn header_height(&self) -> f32 {
        if self.note.is_empty() { 24.0 } else { 41.0 }
    }

    /// Returns the plot area, which excludes the header, the legend and the axis labels.
    fn area(&self, rect: Rect) -> Rect {
        let widths = self.y.ticks().iter().map(|tick| text_width(&tick.label, SMALL.font));
        let left = widths.fold(0.0, f32::max) + Y_LABEL_GAP;
        // The chart's index does not affect the legend's height.
        let legend_height = legend::height(rect.w, &self.legend_entries(0));
        let top = self.header_height() + legend_height + LEGEND_GAP;
        let footer_height = if self.x.title.is_empty() { 22.0 } else { 40.0 };
        let width = rect.w - left - RIGHT_MARGIN;
        Rect::new(rect.x + left, rect.y + top, width, rect.h - top - footer_height)
    }

    fn plane<'a>(&'a self, area: Rect, rules: &'a RuleValues) -> Plane<'a> {
        let x = AxisCoord::new(self.x, INSET, &rules.x);
        Plane::upwards(area, x, AxisCoord::new(self.y, 0.0, &rules.y))
    }

    /// Positions the series at `index` in the plot area.
    fn place_series<'a>(
        &'a self,
        area: Rect,
        plane: &'a Plane<'a>,
        index: usize,
    ) -> PlacedSeries<'a> {
        let is_categorical = self.x.is_named();
        let from_middle = index as f32 - (self.series.len() as f32 - 1.0) / 2.0;
        let category_width = self.category_width(area);
        let spacing = (category_width / self.series.len() as f32).min(SERIES_SPACING_MAX);
        // The offset is a value on the x axis, where one category has the width 1.
        let x_offset =
            if is_categorical { f64::from(from_middle * spacing / category_width) } else { 0.0 };
        let starts_at_zero = self.y.range().start.abs() < 1e-9;
        PlacedSeries {
            series: &self.series[index],
            plane,
            x_offset,
            is_categorical,
            starts_at_zero,
            emphasis: self.emphasis(index),
        }
    }

    fn emphasis(&self, index: usize) -> Emphasis {
        match self.selected {
            None => Emphasis::Equal,
            Some(selected) if selected == index => Emphasis::Selected,
            Some(_) => Emphasis::Unselected,
        }
    }

    /// Returns the width of one category.
    fn category_width(&self, area: Rect) -> f32 {
        area.inset(INSET, 0.0).w / self.x.ticks().len().max(1) as f32
    }

    /// Returns the values of the reference lines that lie within the axes.
    fn rule_values(&self) -> RuleValues {
        let mut values = RuleValues::default();
        for rule in self.rules {
            let (range, within, value) = match *rule {
                Rule::Moment(x) => (self.x.range(), &mut values.x, x),
                Rule::Level(y) => (self.y.range(), &mut values.y, y),
            };
            within.extend((range.start..=range.end).contains(&value).then_some(value));
        }
        values
    }

    /// Draws the grid lines, the ticks, their labels and the title of the x axis.
    fn draw_axes(&self, scene: &mut Scene, rect: Rect, (area, plane): (Rect, &Plane<'_>)) {
        let hairline = encode_style(Style::stroke(Color::Line, 1.25), None);
        let tick_style = encode_style(Style::stroke(Color::Muted, 1.25), None);
        let is_categorical = self.x.is_named();
        // Plotters reports a grid line for each tick, which also gives the position of its label.
        let (mut tick_xs, mut tick_ys) = (Vec::new(), Vec::new());
        plane.mesh(scene, Mesh::Ticks, &mut |backend, line| match line {
            MeshLine::XMesh(foot, ..) => {
                tick_xs.push(point(foot).x);
                let end = (foot.0, foot.1 + units(TICK_LENGTH));
                if is_categorical { Ok(()) } else { backend.draw_line(foot, end, &tick_style) }
            }
            MeshLine::YMesh(left, ..) => {
                tick_ys.push(point(left).y);
                line.draw(backend, &hairline)
            }
        });
        let y_label_style = (SMALL.end().muted(), VPos::Center);
        for (tick, y) in self.y.ticks().iter().zip(&tick_ys) {
            draw_text(scene, Point::new(area.x - Y_LABEL_GAP, *y), &tick.label, y_label_style);
        }
        let x_label_style = (SMALL.middle().muted(), VPos::Top);
        for (label, x) in self.x_labels(rect, area, &tick_xs) {
            draw_text(
                scene,
                Point::new(x, area.bottom() + 2.0 * TICK_LENGTH),
                &label,
                x_label_style,
            );
        }
        let title = ellipsize(&self.x.title, SMALL.font, area.w);
        let at = Point::new(area.center().x, rect.bottom() - BOTTOM_MARGIN);
        draw_text(scene, at, &title, (SMALL.middle(), VPos::Bottom));
    }

    /// Returns the x axis labels that fit, each with its x coordinate. `positions` has the
    /// coordinate of every tick.
    fn x_labels(&self, rect: Rect, area: Rect, positions: &[f32]) -> Vec<(String, f32)> {
        let is_categorical = self.x.is_named();
        let category_width = self.category_width(area);
        // Short labels cannot be truncated further. If they do not fit, only every n-th is drawn.
        let width_max =
            if is_categorical { (category_width - GAP).max(LABEL_WIDTH_MIN) } else { rect.w };
        let widths =
            self.x.ticks().iter().map(|tick| text_width(&tick.label, SMALL.font).min(width_max));
        let stride =
            if is_categorical { (widths.fold(0.0, f32::max) + GAP) / category_width } else { 1.0 };
        let mut free_from = rect.x;
        let mut out = Vec::new();
        let ticks = self.x.ticks().iter().zip(positions);
        for (tick, x) in ticks.step_by(stride.ceil().max(1.0) as usize) {
            let label = ellipsize(&tick.label, SMALL.font, width_max);
            let half = text_width(&label, SMALL.font) / 2.0;
            if x - half >= free_from && x + half <= rect.right() && !label.is_empty() {
                out.push((label, *x));
                free_from = x + half + GAP;
            }
        }
        out
    }
}
