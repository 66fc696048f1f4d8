//! The small chart below a figure's sliders, laid out in pixels for a page to draw as SVG.
//!
//! A vertical *marker* shows the slider's present value. Each band has a label, which gives its
//! present value, as near to the marker as the band has room. A band that is absent at the marker is
//! named where it is widest. A line has its value at the marker and its name apart, because one long
//! label rarely fits between two lines. A label that does not lie inside its own band has a
//! *pointer*, which leads to its band or line.

use super::plot::{Column, outline};
use super::text::TOO_LONG;
use super::{Curves, Progress, SliderCurve, Unit, grid};
use i18n::{tr, translate};
use scene::chart::format_short;
use scene::metrics::text_width;
use scene::{Color, Point, Rect, TextStyle, number, tokens};
use serde::Serialize;

const TEXT: TextStyle = TextStyle::new(13.0);
const LINE_HEIGHT: f32 = 15.0;
/// The height of the slider's values below the plot.
const AXIS_HEIGHT: f32 = 18.0;
/// The width of the values beside the plot, and the length of their ticks.
const AXIS_WIDTH: f32 = 48.0;
const TICK: f32 = 3.0;
/// The distance of a label from the marker and from the plot's sides.
const GAP: f32 = 5.0;
/// The lowest top of a plot of lines, as a multiple of the largest mean.
const HEADROOM: f64 = 1.1;
/// A band that is never thicker than this has no label.
const VISIBLE_THICKNESS: f32 = 1.5;
/// The cost of a label that interrupts the marker or a line. Other costs are distances in pixels.
const CROSSING_COST: f32 = 3_000.0;
/// The cost of a band's label that lies partly on another band. It outweighs any distance from the
/// marker.
const OUTSIDE_COST: f32 = 1_500.0;
/// The cost of a label that is nearer to another line than to its own.
const MISREAD_COST: f32 = 2_000.0;
/// The preferred distance between a label and its line or thin band.
const POINTER_LENGTH: f32 = 4.0;
/// The height of a label's letters, which must lie inside its band.
const LETTER_HEIGHT: f32 = 9.0;
/// The distance between the places that are tried for a label.
const STEP: f32 = 3.0;
/// The axis names every value of a slider that has at most this many.
const NAMED_VALUES_MAX: usize = 9;

/// The chart of one slider.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct ChartView {
    /// The id of the slider's parameter.
    pub slider: &'static str,
    /// The title.
    pub title: String,
    /// The sentence under the chart.
    pub note: &'static str,
    /// The chart as text. It is empty until the curve is final.
    pub gist: String,
    /// The progress of the curve.
    pub progress: Progress,
    /// The SVG path of the plot's frame and its ticks.
    pub frame: String,
    /// The x of the plot's left side.
    pub left: f32,
    /// The width of the plot.
    pub width: f32,
    /// The height of the plot.
    pub height: f32,
    /// The x of the slider's present value.
    pub marker: f32,
    /// The positions of the plot's two sides on the slider's track, from 0 to 1.
    pub span: [f32; 2],
    /// The bands or lines.
    pub series: Vec<Layer>,
    /// The labels of the bands or lines, and of the axes.
    pub labels: Vec<Label>,
}

/// A band or a line.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Layer {
    /// An SVG path. It has gaps where the sample has no value.
    pub path: String,
    /// The name of the colour's CSS custom property.
    pub colour: &'static str,
    /// The opacity of a band's fill. It is 0 for a line.
    pub fill: f32,
    /// True for a dashed line, which differs from the plot's other line without colour.
    pub dashed: bool,
}

/// A text in the chart.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Label {
    /// The text, such as "stale: 12 %".
    pub text: String,
    /// The text while the slider moves, which lacks the present value.
    pub name: String,
    /// The x of the text's start.
    pub x: f32,
    /// The y of the text's middle.
    pub y: f32,
    /// The width of the text.
    pub width: f32,
    /// The name of the colour's CSS custom property.
    pub colour: &'static str,
    /// True for bold text.
    pub bold: bool,
    /// True if the text needs an outline in the background's colour, because it lies outside a band.
    pub outlined: bool,
    /// The vertical line from the text to its band or line: its x, and the y of its start and end.
    pub pointer: Option<[f32; 3]>,
}

impl Label {
    fn new(text: String, colour: Color, bold: bool) -> Self {
        let (name, colour) = (text.clone(), tokens::name(colour));
        let width = text_width(&text, if bold { TEXT.bold() } else { TEXT }.font);
        Self { name, text, x: 0.0, y: 0.0, width, colour, bold, outlined: false, pointer: None }
    }

    /// Returns the area that the text covers.
    #[must_use]
    pub fn bounds(&self) -> Rect {
        Rect::new(self.x, self.y - LINE_HEIGHT / 2.0, self.width, LINE_HEIGHT)
    }
}

impl Curves {
    /// Lays out the chart in the given size. Returns `None` if no slider has a curve.
    #[must_use]
    pub fn view(&self, width: f32, height: f32) -> Option<ChartView> {
        let (curve, measure) = (self.plan.curve.as_ref()?, &self.plan.measure);
        let (plot, progress) = (measure.plot(curve.spec.id), self.progress(curve));
        let [quantity, slider, note] = [plot.quantity, curve.spec.label, plot.note].map(translate);
        let shown = measure.indices(plot);
        // A second unit has its axis on the right.
        let symbol = |index: &usize| measure.series[*index].unit.symbol();
        let axes = if shown.iter().all(|it| symbol(it) == symbol(&shown[0])) { 1.0 } else { 2.0 };
        let area = Rect::new(AXIS_WIDTH, 0.0, width - axes * AXIS_WIDTH, height - AXIS_HEIGHT);
        let side = |x| Column { x, lower_y: area.h, upper_y: 0.0 };
        let mut view = ChartView {
            slider: curve.spec.id,
            title: match self.fault_list() {
                Some(faults) => tr!("Other runs with {faults}: {quantity} by {slider}"),
                None => tr!(
                    "{workload}: {quantity} by {slider}",
                    workload = translate(measure.workload)
                ),
            },
            note,
            gist: String::new(),
            progress,
            frame: path(&[vec![side(area.x), side(area.right())]], true) + "Z",
            left: area.x,
            width: area.w,
            height: area.h,
            marker: area.x + area.w * curve.position(curve.present),
            span: curve.ends().map(|value| grid::position(curve.spec, value)),
            series: Vec::new(),
            labels: Vec::new(),
        };
        view.label_axis(curve, area);
        if self.is_too_long() {
            (view.note, view.progress) = (translate(TOO_LONG), Progress::Final);
        } else if let Some(outcome) = self.only_outcome(curve) {
            view.replace_plot(curve, outcome);
        } else if progress != Progress::Pending {
            self.add_parts(&mut view, curve, area);
        }
        if progress == Progress::Final && !self.is_too_long() {
            view.note = self.remark(curve, &shown).unwrap_or(note);
            view.gist = crate::sentences(&self.sentence(&shown), &self.gist(curve, &shown));
        }
        Some(view)
    }

    /// Returns the name of the band that fills the whole finished plot, if there is one.
    fn only_outcome(&self, curve: &SliderCurve) -> Option<&'static str> {
        let measure = &self.plan.measure;
        let plot = measure.plot(curve.spec.id);
        let is_everywhere = |series: usize| {
            let mut estimates = curve.points.iter().map(|point| self.estimate(&point.link, series));
            estimates.all(|estimate| estimate.is_some_and(|it| it.mean >= 100.0))
        };
        let part = plot.parts.iter().find(|(id, _)| measure.index(id).is_some_and(is_everywhere));
        let is_final = self.progress(curve) == Progress::Final;
        part.filter(|_| plot.is_stacked && is_final).map(|(_, name)| translate(name))
    }

    /// Returns the largest mean of those `shown` quantities that have the unit of `series`.
    fn largest_mean(&self, curve: &SliderCurve, series: usize, shown: &[usize]) -> f64 {
        let unit = |index: usize| self.plan.measure.series[index].unit;
        let mut largest = f64::MIN_POSITIVE;
        for &index in shown.iter().filter(|index| unit(**index) == unit(series)) {
            let points = self.known_points(curve).into_iter();
            let estimates = points.filter_map(|point| self.estimate(&point.link, index));
            largest = estimates.fold(largest, |largest, estimate| largest.max(estimate.mean));
        }
        largest
    }

    /// Returns a quantity at the present settings, once their sample is complete. A band that lies
    /// on the bands `below` is rounded at its edges, so that all bands add up to 100 %.
    fn present_value(&self, series: usize, below: Option<&[usize]>) -> Option<f64> {
        let link = Some(&self.plan.present).filter(|link| self.is_complete(link))?;
        let mean = |series: &usize| self.estimate(link, *series).map(|it| it.mean);
        let value = mean(&series)?;
        let Some(below) = below.filter(|_| (1.0..=99.0).contains(&value)) else {
            return Some(value);
        };
        let base: f64 = below.iter().filter_map(mean).sum();
        Some((base + value).round() - base.round())
    }

    fn add_parts(&self, view: &mut ChartView, curve: &SliderCurve, area: Rect) {
        let measure = &self.plan.measure;
        let plot = measure.plot(curve.spec.id);
        let shown = measure.indices(plot);
        let (mut requests, mut lines) = (Vec::new(), Vec::new());
        for (rank, (&index, (_, name))) in shown.iter().zip(&plot.parts).enumerate() {
            let (series, is_band) = (&measure.series[index], plot.is_stacked);
            let top = if is_band {
                100.0
            } else {
                round_top(self.largest_mean(curve, index, &shown), series.unit)
            };
            let below = is_band.then(|| &shown[..rank]);
            let stretches = self.stretches(curve, (index, below), (area, top));
            view.series.push(Layer {
                path: path(&stretches, is_band),
                colour: tokens::name(series.colour),
                fill: if is_band { f32::from(series.band_alpha()) / 255.0 } else { 0.0 },
                dashed: !is_band && rank > 0,
            });
            // Text in these colours would have too little contrast.
            let is_pale = matches!(series.colour, Color::Gray | Color::Yellow | Color::Green);
            let colour = if is_pale { Color::Ink } else { series.colour };
            if rank == 0 || series.unit.symbol() != measure.series[shown[0]].unit.symbol() {
                view.add_scale(
                    (series.unit, top),
                    if rank == 0 { Color::Muted } else { colour },
                    rank == 0,
                );
            }
            let columns = stretches.concat();
            if columns.is_empty() {
                continue;
            }
            let here = column_at(&columns, view.marker);
            let mut request = |label, near, order| {
                requests
                    .push((order, LabelRequest { label, columns: columns.clone(), near, is_band }));
            };
            let name = translate(name);
            let mut label = Label::new(name.to_owned(), colour, true);
            // Labels with values choose their places first, from the bottom up.
            if !is_band {
                if let Some(value) = self.present_value(index, None) {
                    let value = Label::new(series.unit.format(value), colour, true);
                    request(Label { name: String::new(), ..value }, Some(view.marker), 0);
                }
                request(label, Some(view.marker), 1);
            } else if here.thickness() > 0.0 {
                if let Some(value) = self.present_value(index, below) {
                    let text =
                        tr!("{label}: {value}", label = name, value = series.unit.format(value));
                    label = Label { name: label.name, ..Label::new(text, colour, true) };
                }
                request(label, Some(view.marker), -here.lower_y as i32);
            } else if columns.iter().any(|it| it.thickness() > VISIBLE_THICKNESS) {
                request(label, None, 1);
            }
            if !is_band {
                lines.extend(stretches);
            }
        }
        while let Some(next) = (0..requests.len()).min_by_key(|index| requests[*index].0) {
            view.place(requests.remove(next).1, area, &lines);
        }
    }
}

/// A label that still needs a place at its band or line.
struct LabelRequest {
    label: Label,
    columns: Vec<Column>,
    /// The x to which the label should be close.
    near: Option<f32>,
    is_band: bool,
}

impl ChartView {
    fn is_free(&self, bounds: Rect) -> bool {
        self.labels.iter().all(|other| !other.bounds().inset(-GAP, 0.0).overlaps(bounds))
    }

    /// States the only `outcome` of all runs in words, because its band would be a blank rectangle.
    fn replace_plot(&mut self, curve: &SliderCurve, outcome: &str) {
        let [from, to] = curve.ends().map(|end| curve.spec.display(end));
        let share = tr!("{label}: {value}", label = outcome, value = Unit::Percent.format(100.0));
        let share = Label { name: String::new(), ..Label::new(share, Color::Ink, true) };
        let range = Label::new(tr!("at every value from {from} to {to}"), Color::Ink, false);
        self.labels = vec![
            Label { y: 0.5 * LINE_HEIGHT, ..share },
            Label { y: 1.5 * LINE_HEIGHT + 1.0, name: String::new(), ..range },
        ];
        self.frame.clear();
        self.height = 0.0;
    }

    /// Adds a vertical axis from 0 to `top`, on the left or else on the right.
    fn add_scale(&mut self, (unit, top): (Unit, f64), colour: Color, is_left: bool) {
        let edge = if is_left { self.left - TICK } else { self.left + self.width };
        for share in [1.0, 0.0, 0.5] {
            let (value, y) = (top * f64::from(share), self.height * (1.0 - share));
            // A named unit is too long for the axis. The line's label gives it.
            let is_bare = matches!(unit, Unit::Named(_)) || value <= 0.0;
            let text = if is_bare { format_short(value) } else { unit.format(value) };
            let mut label = Label::new(text, colour, false);
            label.x = if is_left { edge - 1.0 - label.width } else { edge + TICK + 1.0 };
            label.y = y.min(self.height - GAP);
            if self.is_free(label.bounds()) {
                let end = |x| Column { x, lower_y: y, upper_y: y };
                self.frame += &path(&[vec![end(edge), end(edge + TICK)]], false);
                self.labels.push(label);
            }
        }
    }

    /// Names the slider's ends, its present value and some values between, as far as they fit.
    fn label_axis(&mut self, curve: &SliderCurve, area: Rect) {
        let values = grid::values(curve.spec);
        let [first, last] = curve.ends();
        let is_short = curve.points.len() <= NAMED_VALUES_MAX;
        let between = if is_short { &values[..] } else { &values[values.len() / 2..][..1] };
        for &value in [first, last, curve.present].iter().chain(between) {
            let is_present = value == curve.present;
            let colour = if is_present { Color::Ink } else { Color::Muted };
            // The title already names the things that a whole number counts.
            let is_count = matches!(curve.spec.kind, params::Kind::Count { .. });
            let text = if is_count { value.to_string() } else { curve.spec.display(value) };
            let mut label = Label::new(text, colour, is_present);
            let width = label.width;
            label.x = area.x
                + (area.w * curve.position(value) - width / 2.0).min(area.w - width).max(0.0);
            label.y = area.bottom() + AXIS_HEIGHT / 2.0 + 2.0;
            if (first..=last).contains(&value) && self.is_free(label.bounds()) {
                self.labels.push(label);
            }
        }
    }

    /// Adds a label at the best place that is free, away from the plot's `lines`.
    fn place(&mut self, request: LabelRequest, area: Rect, lines: &[Vec<Column>]) {
        let LabelRequest { mut label, columns, near, is_band } = request;
        let width = label.width;
        let marker = Rect::new(self.marker - GAP + 1.0, area.y, 2.0 * GAP - 2.0, area.h);
        let steps = |length: f32| (0..=(length / STEP) as usize).map(|step| step as f32 * STEP);
        let mut taken: Vec<Rect> =
            self.labels.iter().map(|it| it.bounds().inset(-GAP, 0.0)).collect();
        taken.extend(self.labels.iter().filter_map(|it| it.pointer.map(pointer_bounds)));
        let name_width = text_width(&label.name, TEXT.bold().font);
        let mut best: Option<(f32, Rect, Option<[f32; 3]>)> = None;
        for x in steps(area.w - width - 2.0 * GAP).map(|x| area.x + x + GAP) {
            let below = |line: &[Column]| {
                [0.0, 0.25, 0.5, 0.75, 1.0].map(|share| column_at(line, x + width * share))
            };
            let under = below(&columns);
            let all_lines: Vec<Column> = lines.iter().flat_map(|line| below(line)).collect();
            // A pointer starts at the name, because a value is left out while the slider moves. A
            // value without a name points as near to the marker as it can.
            let starts = match label.name.is_empty() {
                true => [self.marker.max(x + 1.0).min(x + width - 1.0); 3],
                false => [0.1, 0.5, 0.9].map(|share| x + name_width * share),
            };
            let anchors = starts.map(|x| column_at(&columns, x));
            let distance = near.map_or(0.0, |near| (near - x - width).max(x - near).max(0.0));
            let mut obstacles: Vec<Rect> =
                lines.iter().map(|it| extent(it, x, x + width)).collect();
            obstacles.push(marker);
            for top in steps(area.h - LINE_HEIGHT) {
                let bounds = Rect::new(x, top, width, LINE_HEIGHT);
                let is_inside = is_band && under.iter().all(|it| it.holds(bounds));
                let pointer = if is_inside { None } else { pointer(bounds, &anchors, is_band) };
                let misfit: f32 = under.iter().map(|it| it.misfit(bounds, is_band)).sum();
                let shaft = pointer.map(pointer_bounds);
                let crossings = obstacles.iter().filter(|it| it.overlaps(bounds)).count()
                    + taken.iter().filter(|it| shaft.is_some_and(|at| it.overlaps(at))).count()
                    + usize::from(!is_inside && pointer.is_none());
                let outside = if is_band && !is_inside { OUTSIDE_COST } else { 0.0 };
                let is_misread = gap(&all_lines, bounds) + 1.0 < gap(&under, bounds);
                let misread = if is_misread { MISREAD_COST } else { 0.0 };
                let cost =
                    misfit + 3.0 * distance + crossings as f32 * CROSSING_COST + outside + misread;
                let is_better = best.is_none_or(|(lowest, ..)| cost < lowest);
                if is_better && taken.iter().all(|other| !other.overlaps(bounds)) {
                    best = Some((cost, bounds, pointer));
                }
            }
        }
        if let Some((_, bounds, pointer)) = best {
            label.x = bounds.x;
            label.y = bounds.center().y;
            label.pointer = pointer;
            label.outlined = !is_band || pointer.is_some();
            if !label.outlined {
                label.colour = tokens::name(Color::Ink);
            }
            self.labels.push(label);
        }
    }
}

/// Returns the shortest pointer from a label at `bounds` to the middle of one of the `anchors`. It
/// cannot end behind the label, or where a band is absent.
fn pointer(bounds: Rect, anchors: &[Column], is_band: bool) -> Option<[f32; 3]> {
    let present = anchors.iter().filter(|it| !is_band || it.thickness() > 0.0);
    let pointers = present.filter_map(|it| {
        let end = it.lower_y.midpoint(it.upper_y);
        let start = bounds.nearest(Point::new(it.x, end)).y;
        ((end - start).abs() >= 1.0).then_some([it.x, start, end])
    });
    pointers.min_by_key(|[_, start, end]| (end - start).abs() as u32)
}

fn pointer_bounds([x, start, end]: [f32; 3]) -> Rect {
    Rect::new(x - 0.5, start.min(end), 1.0, (end - start).abs())
}

/// Returns the distance between `bounds` and the nearest of the points of some lines.
fn gap(points: &[Column], bounds: Rect) -> f32 {
    let distances = points.iter().map(|it| bounds.distance(Point::new(it.x, it.upper_y)));
    distances.fold(f32::INFINITY, f32::min)
}

impl Column {
    fn thickness(self) -> f32 {
        self.lower_y - self.upper_y
    }

    /// Returns true if the letters of a label at `bounds` lie between the band's edges.
    fn holds(self, bounds: Rect) -> bool {
        let (y, half) = (bounds.center().y, LETTER_HEIGHT / 2.0);
        self.upper_y <= y - half && y + half <= self.lower_y
    }

    /// Returns the cost of a label at `bounds`. A label belongs inside a band, and beside a line or
    /// a band that is too thin for it.
    fn misfit(self, bounds: Rect, is_band: bool) -> f32 {
        let middle = self.lower_y.midpoint(self.upper_y);
        let offset = (bounds.center().y - middle).abs();
        let missing = (LINE_HEIGHT - self.thickness()).max(0.0);
        if is_band && missing < 1.0 {
            let outside = (self.upper_y - bounds.y).max(bounds.bottom() - self.lower_y).max(0.0);
            return outside + offset / 20.0;
        }
        let gap = offset - self.thickness().midpoint(LINE_HEIGHT) - POINTER_LENGTH;
        // Covering the band or line costs more than keeping a distance from it.
        missing + gap.max(-6.0 * gap)
    }
}

/// Returns a round number above the largest value of a line. Half of it is round too.
fn round_top(largest: f64, unit: Unit) -> f64 {
    let mut power = if unit.is_percent() || largest < 1e-9 { 1.0 } else { 0.001 };
    let limit = if unit.is_percent() { 100.0 } else { 1e30 };
    let least = (largest * HEADROOM).min(limit);
    while power * 10.0 < least {
        power *= 10.0;
    }
    power * 2.0 * (least / power / 2.0).ceil()
}

/// Returns the box around the part of a line between two values of x.
fn extent(line: &[Column], from: f32, to: f32) -> Rect {
    let dot = |it: &Column| Rect::around(Point::new(it.x, it.upper_y), 1.0, 1.0);
    let ends = dot(&column_at(line, from)).union(dot(&column_at(line, to)));
    line.iter().filter(|it| (from..to).contains(&it.x)).map(dot).fold(ends, Rect::union)
}

/// Interpolates the edges of a band or line at `x`.
fn column_at(columns: &[Column], x: f32) -> Column {
    let next = columns.partition_point(|column| column.x < x);
    match (columns[..next].last(), columns.get(next)) {
        (Some(a), Some(b)) if b.x > x => {
            let between = |from: f32, to: f32| from + (to - from) * (x - a.x) / (b.x - a.x);
            Column {
                x,
                lower_y: between(a.lower_y, b.lower_y),
                upper_y: between(a.upper_y, b.upper_y),
            }
        }
        (before, after) => *after.or(before).unwrap_or(&Column { x, lower_y: 0.0, upper_y: 0.0 }),
    }
}

fn path(stretches: &[Vec<Column>], is_band: bool) -> String {
    let mut path = String::new();
    for columns in stretches {
        let count = if is_band { 2 * columns.len() } else { columns.len() };
        for (index, Point { x, y }) in outline(columns).take(count).enumerate() {
            path.push(if index == 0 { 'M' } else { 'L' });
            number::push_pixels(&mut path, x);
            path.push(' ');
            number::push_pixels(&mut path, y);
        }
    }
    path
}
