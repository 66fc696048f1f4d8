//! The view "Many runs": one slider's curve with axes, intervals and a dot for each run.
//!
//! From top to bottom, the view has a title, a note, one panel for each unit of the measured
//! quantities, and the slider's axis. A *point* is a value of the slider at which runs are sampled.
//! Its dots are spread over a narrow column by seed. A dashed line marks the present value.

use super::{CurvePoint, Curves, Progress, RUNS, Series, SliderCurve, grid};
use scene::chart::Axis;
use scene::metrics::{text_width, wrap};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, targets};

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
const AXIS: Style = Style::stroke(Token::Muted, 1.25);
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
    scene.rect(scene.bounds(), 0.0, Style::fill(Token::Surface));
    let is_small = scene.bounds().w < SMALL_WIDTH;
    let area = scene.bounds().inset(if is_small { 8.0 } else { 20.0 }, 8.0);
    let Some((curves, curve)) = shown else {
        draw_paragraph(scene, area, "These settings have no slider with a curve.", TEXT);
        return;
    };
    if curves.is_too_long() {
        draw_paragraph(scene, area, &curves.lead(), TEXT);
        return;
    }
    let measure = &curves.plan.measure;
    let title = match measure.is_random {
        true => format!("{}, {RUNS} runs at each value", measure.conditions),
        false => format!("{}, for any seed", measure.conditions),
    };
    let title_style = TextStyle::new(if is_small { 14.0 } else { 16.0 }).bold();
    let below_title = draw_paragraph(scene, area, &title, title_style);
    let note = match curves.progress(curve) {
        Progress::Final if scene.print || is_small => {
            "Dots are runs. Bands are 95\u{a0}% intervals."
        }
        Progress::Final => {
            "Each dot is one run: click it to see that run. Lines are means, and bands are 95\u{a0}% intervals."
        }
        Progress::Pending | Progress::Coarse => "The runs are still being computed.",
    };
    let chart = draw_paragraph(scene, below_title, note, TEXT.muted());
    // Quantities with different units get a panel each.
    let indices: Vec<usize> = (0..measure.series.len()).collect();
    let unit = |index: &usize| measure.series[*index].unit.symbol();
    let panels: Vec<&[usize]> = indices.chunk_by(|a, b| unit(a) == unit(b)).collect();
    let height = (chart.h - BOTTOM_MARGIN) / panels.len() as f32;
    for (row, series) in panels.iter().enumerate() {
        let top = chart.y + row as f32 * height + PANEL_GAP;
        let bounds = Rect { y: top, h: height - PANEL_GAP, ..chart };
        let panel = Panel::new((curves, curve), series, bounds, scene);
        panel.draw(scene);
        if row + 1 == panels.len() {
            panel.draw_slider_axis(scene);
        }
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
    /// The vertical axis.
    axis: Axis,
    plot: Rect,
}

impl<'a> Panel<'a> {
    /// Draws the legend at the top of `bounds`, and lays out the plot below it.
    fn new(
        (curves, curve): (&'a Curves, &'a SliderCurve),
        series: &'a [usize],
        bounds: Rect,
        scene: &mut Scene,
    ) -> Self {
        let all_series = &curves.plan.measure.series;
        let mut cursor = Point::new(bounds.x, bounds.y + LINE_HEIGHT / 2.0);
        for &index in series {
            let Series { label, unit, colour, .. } = all_series[index];
            let text = format!("{} ({})", capitalized(label), unit.symbol());
            let width = text_width(&text, TEXT.font) + 2.0 * LEGEND_INDENT;
            let overflows_line = cursor.x + width - LEGEND_INDENT > bounds.right();
            if overflows_line && cursor.x > bounds.x {
                cursor = Point::new(bounds.x, cursor.y + LINE_HEIGHT);
            }
            scene.mark(cursor.offset(5.0, 0.0), SHAPES[index % 2], 5.0, Style::fill(colour));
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
        let values = series.iter().flat_map(|index| {
            curve.points.iter().flat_map(|point| curves.values(&point.link, *index)).flatten()
        });
        let is_share = all_series[series[0]].unit.is_percent();
        let y_max = if is_share { 100.0 } else { values.fold(0.0, f64::max) };
        let ticks = ((plot.h / TICK_SPACING) as usize).clamp(1, TICKS_MAX);
        Self { curves, curve, series, axis: Axis::linear("", (0.0, y_max), ticks), plot }
    }

    /// Returns the width of the column in which the dots of one point are spread.
    fn column_width(&self) -> f32 {
        let columns = self.curve.points.len().max(COLUMNS_MIN);
        (COLUMN_SHARE * self.plot.w / columns as f32).min(COLUMN_WIDTH_MAX)
    }

    /// Returns the x of a slider's value. The first and the last column stay inside the plot.
    fn x(&self, value: u64) -> f32 {
        let track = self.plot.inset(self.column_width() / 2.0 + 6.0, 0.0);
        track.x + track.w * grid::position(self.curve.spec, value)
    }

    fn y(&self, value: f64) -> f32 {
        self.plot.bottom() - self.plot.h * (value / self.axis.range().end).min(1.0) as f32
    }

    fn draw(&self, scene: &mut Scene) {
        let plot = self.plot;
        for tick in self.axis.ticks() {
            let at = Point::new(plot.x, self.y(tick.value));
            let style = if tick.value > 0.0 { Style::stroke(Token::Line, 0.75) } else { AXIS };
            scene.line(at, at.offset(plot.w, 0.0), style);
            let label = match tick.value {
                1e6.. => scene::chart::format_short(tick.value / 1e6) + "M",
                _ => tick.label.clone(),
            };
            scene.text_middle(at.offset(-6.0, 0.0), label, TEXT.muted().end());
        }
        let present = Point::new(self.x(self.curve.present), plot.y);
        scene.line(present, present.offset(0.0, plot.h), Style::stroke(Token::Ink, 1.25).dashed());
        for &series in self.series {
            self.draw_means(scene, series);
        }
        for &series in self.series {
            for (index, point) in self.curve.points.iter().enumerate() {
                self.draw_runs(scene, series, (index, point));
            }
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

    /// Draws a dot for each run of a point. The keyboard reaches the runs at the present value.
    fn draw_runs(&self, scene: &mut Scene, series: usize, (index, point): (usize, &CurvePoint)) {
        let all_series = &self.curves.plan.measure.series;
        let spec = self.curve.spec;
        let column_width = self.column_width();
        let radius = (column_width / 11.0).clamp(1.75, 3.0);
        for (seed, values) in self.curves.runs(&point.link) {
            let Some(Some(value)) = values.get(series) else { continue };
            let run = seed as usize - 1;
            let offset = column_width * (run as f32 / (RUNS - 1) as f32 - 0.5);
            let at = Point::new(self.x(point.value) + offset, self.y(*value));
            scene.mark(
                at,
                SHAPES[series % 2],
                radius,
                Style::fill(all_series[series].colour).alpha(DOT_ALPHA),
            );
            let label = format!(
                "Run {seed}, with {} {}: {}",
                spec.label,
                spec.display(point.value),
                all_series[series].describe_run(*value)
            );
            let hit =
                Hit::new(ChartTarget::Run(index * RUNS + run), label, Rect::around(at, 3.0, 3.0));
            scene.add_hit(Hit { focusable: point.value == self.curve.present, ..hit });
        }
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
        scene.text(title, capitalized(spec.label), TEXT.bold().middle());
    }
}

fn capitalized(text: &str) -> String {
    let mut text = text.to_owned();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}
