//! The view "Many runs": one slider's curve with axes, intervals and a dot for each run.
//!
//! From top to bottom, the view has a title, a note, one or more panels, and the slider's axis. The
//! first panel enlarges the small chart, and the others have the measure's remaining quantities. A
//! *point* is a value of the slider at which runs are sampled. Its dots form a narrow column. A
//! dashed line marks the present value.

use super::plot::outline;
use super::text::TOO_LONG;
use super::{CurvePoint, Curves, Progress, RUNS, Sample, Series, SliderCurve, Unit};
use i18n::{tr, translate};
use scene::chart::{Axis, format_short};
use scene::metrics::{text_width, wrap};
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle, targets};

targets! {
    /// The parts of the view.
    #[derive(Copy)]
    pub enum ChartTarget {
        /// A sampled run. The number is its point's index times [`RUNS`], plus its seed's index.
        Run(usize) = "sample",
    }
}

const TEXT: TextStyle = TextStyle::new(13.0);
const LINE_HEIGHT: f32 = 18.0;
const AXIS: Style = Style::stroke(Color::Muted, 1.25);
/// The symbol of each quantity, which distinguishes the quantities without colour.
const SHAPES: [Shape; 2] = [Shape::Circle, Shape::Diamond];
/// The room for the labels of the vertical axes, and for those of the horizontal axis.
const LEFT_MARGIN: f32 = 52.0;
const BOTTOM_MARGIN: f32 = 44.0;
/// The scene width below which the margins and the title are smaller.
const SMALL_WIDTH: f32 = 560.0;
/// The distance from the left edge of a legend entry to its text, and from that text to the next
/// entry.
const LEGEND_INDENT: f32 = 16.0;
/// The plot height for each tick of a vertical axis.
const TICK_SPACING: f32 = 40.0;
const TICKS_MAX: usize = 5;
/// The space above each panel.
const PANEL_GAP: f32 = 4.0;
/// The space between a plot and the right and bottom edges of its panel.
const PLOT_RIGHT_PADDING: f32 = 8.0;
const PLOT_BOTTOM_PADDING: f32 = 6.0;
/// A curve with fewer points has columns as narrow as one with this number of points.
const COLUMNS_MIN: usize = 8;
/// The smallest distance of an axis label from the sides of the scene.
const LABEL_MARGIN: f32 = 2.0;
/// The share of a point's horizontal space over which its dots are spread.
const COLUMN_SHARE: f32 = 0.55;
const COLUMN_WIDTH_MAX: f32 = 36.0;
/// The opacity of a confidence band, and of the dot of a run, out of 255.
const BAND_ALPHA: u8 = 46;
const DOT_ALPHA: u8 = 150;
/// The distance between the plot, the baseline of the slider's labels and that of its title.
const AXIS_LINE_HEIGHT: f32 = 21.0;

/// Draws the curve of one slider into the whole scene, or the reason why there is no curve.
pub fn draw_chart(shown: Option<(&Curves, &SliderCurve)>, scene: &mut Scene) {
    scene.rect(scene.bounds(), 0.0, Style::fill(Color::Surface));
    let is_small = scene.bounds().w < SMALL_WIDTH;
    let area = scene.bounds().inset(if is_small { 8.0 } else { 20.0 }, 8.0);
    let Some((curves, curve)) = shown else {
        draw_paragraph(scene, area, tr!("These settings have no slider with a curve."), TEXT);
        return;
    };
    if curves.is_too_long() {
        draw_paragraph(scene, area, translate(TOO_LONG), TEXT);
        return;
    }
    let measure = &curves.plan.measure;
    let conditions = translate(measure.conditions);
    let title = match measure.is_random {
        true => tr!("{conditions}, {runs} runs at each value", runs = RUNS),
        false => tr!("{conditions}, for any seed"),
    };
    let title_style = TextStyle::new(if is_small { 14.0 } else { 16.0 }).bold();
    let below_title = draw_paragraph(scene, area, &title, title_style);
    let panels = curves.panels(curve);
    scene.is_provisional = !matches!(curves.progress(curve), Progress::Final);
    let note = match curves.progress(curve) {
        Progress::Final if scene.print || is_small => tr!("Dots are runs."),
        Progress::Final if panels[0].is_stacked => tr!(
            "Each dot is one run: select it to see that run. Areas are shares of all runs together."
        ),
        Progress::Final => {
            tr!("Each dot is one run: select it to see that run. Lines are means, and bands are \
             95\u{a0}% intervals.")
        }
        Progress::Pending | Progress::Coarse => tr!("The runs are still being computed."),
    };
    let remark = curves.remark(curve, &curves.enlarged_series(curve));
    let note = crate::sentences(&curves.fault_sentence(), note);
    let note = crate::sentences(&note, remark.unwrap_or_default());
    let chart = draw_paragraph(scene, below_title, &note, TEXT.muted());
    let height = (chart.h - BOTTOM_MARGIN) / panels.len() as f32;
    for (row, content) in panels.iter().enumerate() {
        let top = chart.y + row as f32 * height + PANEL_GAP;
        let bounds = Rect { y: top, h: height - PANEL_GAP, ..chart };
        let panel = Panel::new((curves, curve), content, bounds, scene);
        panel.draw(scene);
        if row + 1 == panels.len() {
            panel.draw_slider_axis(scene);
        }
    }
}

/// The indices of a panel's quantities, and true if they are bands.
struct PanelContent {
    series: Vec<usize>,
    is_stacked: bool,
}

impl Curves {
    /// Divides the measure's plots into panels, starting with the slider's own plot. No quantity
    /// appears twice, and lines with different units get a panel each.
    fn panels(&self, curve: &SliderCurve) -> Vec<PanelContent> {
        let measure = &self.plan.measure;
        let unit = |index: &usize| measure.series[*index].unit.symbol();
        let mut panels: Vec<PanelContent> = Vec::new();
        for plot in [measure.plot(curve.spec.id)].into_iter().chain(&measure.plots) {
            let (mut series, is_stacked) = (measure.indices(plot), plot.is_stacked);
            series.retain(|index| panels.iter().all(|panel| !panel.series.contains(index)));
            if !is_stacked || series.len() == plot.parts.len() {
                let groups = series.chunk_by(|a, b| unit(a) == unit(b));
                panels.extend(groups.map(|it| PanelContent { series: it.to_vec(), is_stacked }));
            }
        }
        panels
    }

    /// Returns the quantities that the view "Many runs" shows.
    pub(crate) fn enlarged_series(&self, curve: &SliderCurve) -> Vec<usize> {
        self.panels(curve).into_iter().flat_map(|panel| panel.series).collect()
    }
}

/// Writes a paragraph at the top of `area`, and returns the rest of the area.
fn draw_paragraph(scene: &mut Scene, mut area: Rect, text: &str, style: TextStyle) -> Rect {
    for line in wrap(text, style.font, area.w) {
        scene.text(Point::new(area.x, area.y + style.font.size), line, style);
        let line_height = style.font.size + 6.0;
        (_, area) = area.split_top(line_height);
    }
    area
}

/// The plot of the quantities that share a unit.
struct Panel<'a> {
    curves: &'a Curves,
    curve: &'a SliderCurve,
    /// The indices of the quantities.
    series: &'a [usize],
    is_stacked: bool,
    scale: Axis,
    plot: Rect,
}

impl<'a> Panel<'a> {
    /// Draws the legend at the top of `bounds`, and lays out the plot below it.
    fn new(
        (curves, curve): (&'a Curves, &'a SliderCurve),
        content: &'a PanelContent,
        bounds: Rect,
        scene: &mut Scene,
    ) -> Self {
        let (series, is_stacked) = (&content.series[..], content.is_stacked);
        let all_series = &curves.plan.measure.series;
        let values = series.iter().flat_map(|index| {
            curve.points.iter().flat_map(|point| curves.values(&point.link, *index)).flatten()
        });
        let values: Vec<f64> = values.collect();
        let scale_for = |ticks_max| match all_series[series[0]].unit.is_percent() {
            true => Axis::linear("", (0.0, 100.0), ticks_max),
            false => Axis::fitting(&values, ticks_max),
        };
        let mut cursor = Point::new(bounds.x, bounds.y + LINE_HEIGHT / 2.0);
        for &index in series {
            let Series { label, unit, colour, .. } = all_series[index];
            let (quantity, unit) = (translate(label), unit.label());
            let text = match scale_for(1).is_logarithmic() {
                true => tr!("{quantity} ({unit}, log scale)"),
                false => format!("{quantity} ({unit})"),
            };
            let width = text_width(&text, TEXT.font) + 2.0 * LEGEND_INDENT;
            let overflows_line = cursor.x + width - LEGEND_INDENT > bounds.right();
            if overflows_line && cursor.x > bounds.x {
                cursor = Point::new(bounds.x, cursor.y + LINE_HEIGHT);
            }
            let symbol = cursor.offset(5.0, 0.0);
            if is_stacked {
                let square = Rect::around(symbol, 6.0, 6.0);
                scene.rect(square, 0.0, band_style(&all_series[index]));
                scene.rect(square, 0.0, Style::stroke(Color::Muted, 0.75));
            } else {
                scene.mark(symbol, SHAPES[index % 2], 5.0, Style::fill(colour));
            }
            scene.text_middle(cursor.offset(LEGEND_INDENT, 0.0), text, TEXT);
            cursor.x += width;
        }
        let top = cursor.y + LINE_HEIGHT + 2.0;
        let plot = Rect::new(
            bounds.x + LEFT_MARGIN,
            top,
            bounds.w - LEFT_MARGIN - PLOT_RIGHT_PADDING,
            (bounds.bottom() - top - PLOT_BOTTOM_PADDING).max(1.0),
        );
        let scale = scale_for(((plot.h / TICK_SPACING) as usize).clamp(1, TICKS_MAX));
        Self { curves, curve, series, is_stacked, scale, plot }
    }

    /// Returns the width of the column in which the dots of one point are spread.
    fn column_width(&self) -> f32 {
        let columns = self.curve.points.len().max(COLUMNS_MIN);
        (COLUMN_SHARE * self.plot.w / columns as f32).min(COLUMN_WIDTH_MAX)
    }

    /// Returns the area between the first and the last point, whose columns stay inside the plot.
    fn track(&self) -> Rect {
        self.plot.inset(self.column_width() / 2.0 + 6.0, 0.0)
    }

    fn x(&self, value: u64) -> f32 {
        self.track().x + self.track().w * self.curve.position(value)
    }

    fn y(&self, value: f64) -> f32 {
        self.plot.bottom() - self.plot.h * self.scale.share(value) as f32
    }

    fn draw(&self, scene: &mut Scene) {
        let plot = self.plot;
        if self.scale.is_logarithmic() {
            let corner = Point::new(plot.x, plot.bottom());
            scene.line(corner, corner.offset(plot.w, 0.0), AXIS);
        }
        for tick in self.scale.ticks() {
            let at = Point::new(plot.x, self.y(tick.value));
            let style = if tick.value > 0.0 { Style::stroke(Color::Line, 0.75) } else { AXIS };
            scene.line(at, at.offset(plot.w, 0.0), style);
            let label = match tick.value {
                1e6.. => format_short(tick.value / 1e6) + "M",
                _ => tick.label.clone(),
            };
            scene.text_middle(at.offset(-6.0, 0.0), label, TEXT.muted().end());
        }
        for (rank, &series) in self.series.iter().enumerate() {
            if self.is_stacked {
                self.draw_band(scene, rank);
            } else {
                self.draw_means(scene, series);
            }
        }
        let present = Point::new(self.x(self.curve.present), plot.y);
        scene.line(present, present.offset(0.0, plot.h), Style::stroke(Color::Ink, 1.25).dashed());
        for point in self.curve.points.iter().enumerate() {
            if self.is_stacked {
                self.draw_stacked_runs(scene, point);
            } else {
                self.series.iter().for_each(|series| self.draw_runs(scene, *series, point));
            }
        }
    }

    /// Draws the band that has `rank` others below it.
    fn draw_band(&self, scene: &mut Scene, rank: usize) {
        let (series, below) = (self.series[rank], Some(&self.series[..rank]));
        let style = band_style(&self.curves.plan.measure.series[series]);
        for columns in self.curves.stretches(self.curve, (series, below), (self.track(), 100.0)) {
            scene.path().polyline(outline(&columns)).close().draw(style);
        }
    }

    /// Draws the line of a quantity's means over the band of their intervals.
    fn draw_means(&self, scene: &mut Scene, series: usize) {
        let colour = self.curves.plan.measure.series[series].colour;
        let points = self.curves.known_points(self.curve).into_iter();
        let estimates: Vec<_> = points
            .map(|point| Some((self.x(point.value), self.curves.estimate(&point.link, series)?)))
            .collect();
        // A point without an estimate breaks the line.
        for stretch in estimates.split(Option::is_none).filter(|it| it.len() > 1) {
            let known = || stretch.iter().flatten();
            let upper = known().map(|(x, estimate)| Point::new(*x, self.y(estimate.high)));
            let lower = known().rev().map(|(x, estimate)| Point::new(*x, self.y(estimate.low)));
            scene
                .path()
                .polyline(upper.chain(lower))
                .close()
                .draw(Style::fill(colour).alpha(BAND_ALPHA));
            let means = known().map(|(x, estimate)| Point::new(*x, self.y(estimate.mean)));
            scene.path().polyline(means).draw(Style::stroke(colour, 2.5));
        }
    }

    /// Draws a dot for each run of a point, at its value of one quantity.
    fn draw_runs(&self, scene: &mut Scene, series: usize, point: (usize, &CurvePoint)) {
        let quantity = &self.curves.plan.measure.series[series];
        for (seed, values) in self.curves.runs(&point.1.link) {
            let Some(Some(value)) = values.get(series) else { continue };
            let dot = Dot { seed, height: *value, is_spread: true };
            let symbol = (SHAPES[series % 2], quantity.colour);
            self.draw_dot(scene, point, dot, (symbol, &quantity.describe_run(*value)));
        }
    }

    /// Draws a dot for each run of a point. If the bands are shares of runs, a run lies in its band.
    /// Otherwise, it lies where its own good outcomes would begin.
    fn draw_stacked_runs(&self, scene: &mut Scene, point: (usize, &CurvePoint)) {
        let all_series = &self.curves.plan.measure.series;
        let runs = self.curves.runs(&point.1.link);
        let value = |values: &Sample, series: usize| values.get(series).copied().flatten();
        let symbol = (Shape::Circle, Color::Ink);
        if all_series[self.series[0]].unit == Unit::PercentOfRuns {
            let share = 100.0 / runs.clone().count() as f64;
            let mut height = share / 2.0;
            for &series in self.series {
                for (seed, _) in runs.clone().filter(|(_, it)| value(it, series) > Some(0.0)) {
                    let text = all_series[series].describe_run(100.0);
                    let dot = Dot { seed, height, is_spread: false };
                    self.draw_dot(scene, point, dot, (symbol, &text));
                    height += share;
                }
            }
            return;
        }
        let good = self.series[self.series.len() - 1];
        for (seed, values) in runs {
            let Some(good) = value(values, good) else { continue };
            let part = |it: &usize| Some(all_series[*it].describe_run(value(values, *it)?));
            let text = self.series.iter().filter_map(part).collect::<Vec<_>>().join("; ");
            let dot = Dot { seed, height: 100.0 - good, is_spread: true };
            self.draw_dot(scene, point, dot, (symbol, &text));
        }
    }

    /// Draws the dot of one run. The keyboard reaches the runs at the present value.
    fn draw_dot(
        &self,
        scene: &mut Scene,
        (index, point): (usize, &CurvePoint),
        Dot { seed, height, is_spread }: Dot,
        ((shape, colour), text): ((Shape, Color), &str),
    ) {
        let (spec, width, run) = (self.curve.spec, self.column_width(), seed as usize - 1);
        let offset = if is_spread { width * (run as f32 / (RUNS - 1) as f32 - 0.5) } else { 0.0 };
        let at = Point::new(self.x(point.value) + offset, self.y(height));
        scene.mark(
            at,
            shape,
            (width / 11.0).clamp(1.75, 3.0),
            Style::fill(colour).alpha(DOT_ALPHA),
        );
        let (slider, value) = (translate(spec.label), spec.display(point.value));
        let label = tr!("Run {seed}, with {slider} {value}: {results}", results = text);
        let hit = Hit::new(ChartTarget::Run(index * RUNS + run), label, Rect::around(at, 3.0, 3.0));
        scene.add_hit(Hit { focusable: point.value == self.curve.present, ..hit });
    }

    /// Labels the horizontal axis. The present value comes first, then both ends, and then the
    /// other values. A label that would overlap an earlier one is left out.
    fn draw_slider_axis(&self, scene: &mut Scene) {
        let SliderCurve { spec, present, points } = self.curve;
        let baseline = self.plot.bottom() + AXIS_LINE_HEIGHT;
        let ends = points.first().into_iter().chain(points.last());
        let others = ends.chain(points).map(|point| point.value);
        let mut taken: Vec<Rect> = Vec::new();
        for value in [*present].into_iter().chain(others) {
            let style = if value == *present { TEXT.bold() } else { TEXT.muted() };
            let (label, x) = (spec.display(value), self.x(value));
            let half_width = text_width(&label, style.font) / 2.0;
            let centre_min = half_width + LABEL_MARGIN;
            let centre_max = scene.bounds().right() - half_width - LABEL_MARGIN;
            let centre = x.min(centre_max).max(centre_min);
            let bounds = Rect::around(Point::new(centre, baseline), half_width + 6.0, 8.0);
            if taken.iter().all(|other| !other.overlaps(bounds)) {
                let foot = Point::new(x, self.plot.bottom());
                scene.line(foot, foot.offset(0.0, 6.0), AXIS);
                scene.text(bounds.center(), label, style.middle());
                taken.push(bounds);
            }
        }
        let title = Point::new(self.plot.center().x, baseline + AXIS_LINE_HEIGHT);
        scene.text(title, translate(spec.label), TEXT.bold().middle());
    }
}

/// The place of a run in its point's column.
#[derive(Clone, Copy)]
struct Dot {
    seed: u32,
    /// The value on the vertical axis.
    height: f64,
    /// True if the seed determines a horizontal offset, so that equal runs do not hide each other.
    is_spread: bool,
}

fn band_style(series: &Series) -> Style {
    Style::fill(series.colour).alpha(series.band_alpha())
}
