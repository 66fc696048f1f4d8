//! Draws the suspicion that the monitoring process (`by`) has of the monitored one (`of`) over
//! time.
//!
//! A chart shows the suspicion level of each detector. The rows below it show the state of the link
//! and the periods in which each detector suspected the other process.

use super::{Picture, marker};
use crate::ground_truth::LinkState;
use crate::record::SuspicionLevels;
use crate::run;
use crate::target::DetectorTarget;
use crate::text;
use consistency::analysis::quality;
use figure::ServerPair;
use i18n::tr;
use machine::Time;
use protocols::detector::estimate::Method;
use scene::chart::{Axis, LineChart, Rule, Sample, Series, SeriesStyle};
use scene::number::decimal;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};
use std::ops::Range;

/// The highest level that is drawn, in percent of the threshold.
const LEVEL_MAX: f64 = 150.0;
/// The number of columns for downsampling. A curve keeps its minimum and maximum in each column.
const COLUMNS: u64 = 200;
/// The maximum number of peaks on a curve that have a tooltip.
const PEAKS: u64 = 60;
/// Height of a row under the chart.
const ROW_HEIGHT: f32 = 19.0;
/// The chart's left indent, which leaves room for the row labels.
const INDENT: f32 = 62.0;

/// The chart's width below which it has no legend.
const LEGEND_WIDTH_MIN: f32 = 330.0;
/// The distance from a row's bar to its label or marker.
const LABEL_GAP: f32 = 10.0;

/// Draws the chart and the rows into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, zoom: f32, scene: &mut Scene) {
    let ((by, of), now) = (text::ids(picture.params.pair()), picture.now());
    let (from, to) = run::window(picture.params, now, zoom);
    scene.time_axis = Some((from.as_us(), to.as_us()));
    let (top_margin, right_margin, vertical_margins) = (10.0, 8.0, 24.0);
    let rows_height = (Method::ALL.len() + 1) as f32 * ROW_HEIGHT;
    let rect = Rect::new(
        area.x + INDENT,
        area.y + top_margin,
        area.w - INDENT - right_margin,
        area.h - vertical_margins - rows_height,
    );
    let x = Axis::window(tr!("Time (s)"), (from.as_s_f64(), to.as_s_f64()), 6);
    let title = tr!("{by}'s suspicion of {of} (% of threshold)");
    let y = Axis::linear(&title, (0.0, LEVEL_MAX), 3);
    let mut series = Method::ALL.map(|method| curve(picture, method, &(from..to)));
    // On a phone a legend would leave no room for the curves; the rows below name them too.
    if rect.w < LEGEND_WIDTH_MIN {
        series.iter_mut().for_each(|line| line.name.clear());
    }
    let rules = [Rule::Level(100.0), Rule::Moment(now.as_s_f64())];
    let selected = Method::ALL.iter().position(|it| *it == picture.params.method());
    let chart = LineChart { x: &x, y: &y, note: "", series: &series, rules: &rules, selected };
    chart.draw_beside_a_table(scene, rect);
    let rows = Rows { picture, chart: &chart, rect, from };
    rows.draw_link_row(scene);
    for (row, method) in Method::ALL.into_iter().enumerate() {
        rows.draw_suspicions(row + 1, method, scene);
    }
}

/// Returns one detector's suspicion level up to the playhead. The last point has a tooltip, as do
/// peaks that are far enough apart.
fn curve(picture: &Picture<'_>, method: Method, window: &Range<Time>) -> Series {
    let levels = &picture.run.record().record.levels;
    let first = levels.partition_point(|level| level.at < window.start);
    let last = levels.partition_point(|level| level.at <= picture.now());
    let window_divided_by = |parts: u64| Time::us((window.end - window.start).as_us() / parts);
    let shown = downsample(&levels[first..last], method as usize, window_divided_by(COLUMNS));
    // Levels are stored in thousandths. An index outside the curve counts as 0.
    let percent = |index: usize| {
        let levels: Option<&&SuspicionLevels> = shown.get(index);
        levels.map_or(0.0, |levels| f64::from(levels.by_method[method as usize]) / 10.0)
    };
    let mut samples: Vec<Sample> = Vec::new();
    let (mut next_peak_from, name) = (Time::ZERO, text::method(method));
    // Downsampling can leave two columns between points, and samples are under half a heartbeat
    // apart.
    let sample_gap_max = window_divided_by(COLUMNS / 2) + picture.params.heartbeat / 2;
    for (index, current) in shown.iter().enumerate() {
        // At the first point, this wraps to an index outside the curve.
        let before = index.wrapping_sub(1);
        if shown.get(before).is_some_and(|before| current.at - before.at > sample_gap_max) {
            // The monitoring node was down, so leave a gap in the curve.
            samples.push(Sample { x: current.at.as_s_f64(), ..Sample::default() });
        }
        let level = percent(index);
        let mut sample = Sample::at(current.at.as_s_f64(), level.min(LEVEL_MAX));
        let is_peak =
            current.at >= next_peak_from && percent(before) < level && percent(index + 1) < level;
        if is_peak || index + 1 == shown.len() {
            next_peak_from = current.at + window_divided_by(PEAKS);
            sample.label = tr!(
                "{name}: {percent} % of its threshold at {time} s",
                percent = decimal(level, 0),
                time = current.at
            );
            sample.target = DetectorTarget::Detector(method as usize).into();
        }
        samples.push(sample);
    }
    let (shape, color) = marker(method);
    Series {
        name: text::short(method).to_owned(),
        trace: SeriesStyle::Curve,
        shape,
        color,
        samples,
    }
}

/// Keeps the lowest and the highest level in each interval of length `column`, in chronological
/// order.
fn downsample(levels: &[SuspicionLevels], method: usize, column: Time) -> Vec<&SuspicionLevels> {
    let mut out: Vec<&SuspicionLevels> = Vec::new();
    for part in
        levels.chunk_by(|a, b| a.at.as_us() / column.as_us() == b.at.as_us() / column.as_us())
    {
        let low = part.iter().min_by_key(|levels| levels.by_method[method]);
        let high = part.iter().max_by_key(|levels| levels.by_method[method]);
        let (Some(low), Some(high)) = (low, high) else { continue };
        let (first, second) = if low.at < high.at { (low, high) } else { (high, low) };
        out.push(first);
        out.extend(Some(second).filter(|second| second.at > first.at));
    }
    out
}

/// Returns the style of a link state in the row that shows the link over time.
pub fn link_state_style(state: LinkState) -> Style {
    match state {
        LinkState::Good => Style::fill(Color::Green).alpha(90),
        LinkState::Poor => Style::fill(Color::Yellow).outlined(Color::Ink, 1.0),
        LinkState::FlappingUp => Style::fill(Color::Orange).alpha(60),
        LinkState::Dead => Style::fill(Color::Red),
    }
}

/// Draws a period of suspicion. `token` is red for a false suspicion, and gray for a correct one.
pub fn suspicion(scene: &mut Scene, rect: Rect, color: Color) {
    scene.rect(rect, 0.0, Style::fill(color).alpha(70));
    scene.rect(Rect { h: 3.0, ..rect }, 0.0, Style::fill(color));
}

/// The rows below the chart, which share its time axis.
struct Rows<'a> {
    picture: &'a Picture<'a>,
    chart: &'a LineChart<'a>,
    rect: Rect,
    from: Time,
}

impl Rows<'_> {
    fn x(&self, at: Time) -> f32 {
        self.chart.point(self.rect, at.max(self.from).as_s_f64(), 0.0).x
    }

    /// Returns the bar of a row, from the left end of the window to the playhead.
    fn bar(&self, row: usize) -> Rect {
        let (left, right) = (self.x(self.from), self.x(self.picture.now()));
        let (chart_gap, row_gap) = (6.0, 5.0);
        let y = self.rect.bottom() + chart_gap + row as f32 * ROW_HEIGHT;
        Rect::new(left, y, right - left, ROW_HEIGHT - row_gap)
    }

    /// Draws the state of the link to the monitoring node, sampled every two pixels. The bar is
    /// gray while the monitored node is down.
    fn draw_link_row(&self, scene: &mut Scene) {
        let ((by, of), now) = (self.picture.params.pair(), self.picture.now());
        let (bar, truth) = (self.bar(0), self.picture.truth);
        let name = TextStyle::new(13.0).end().muted();
        let name_at = Point::new(bar.x - LABEL_GAP, bar.center().y);
        let (from, to) = text::ids((of, by));
        scene.text_middle(name_at, tr!("link {from} to {to}"), name);
        let state = |at| (truth.link_state((of, by), at), truth.down(at).contains(of));
        let span = (now.saturating_sub(self.from)).as_us();
        let sample_count = (bar.w / 2.0).max(1.0) as u32;
        let sample_interval = Time::us((span / u64::from(sample_count)).max(1));
        let mut at = self.from;
        while at < now {
            // Draw one rectangle for each stretch of equal samples.
            let (begun, current) = (at, state(at));
            while at < now && state(at) == current {
                at += sample_interval;
            }
            let (left, right) = (self.x(begun), self.x(at.min(now)));
            let rect = Rect::new(left, bar.y, right - left, bar.h);
            let (link_state, is_down) = current;
            let style =
                if is_down { Style::fill(Color::Gray) } else { link_state_style(link_state) };
            scene.rect(rect, 0.0, style);
        }
        let label = tr!("The link from {from} to {to}, over time");
        scene.add_hit(
            Hit::pointer_only(DetectorTarget::Connectivity(ServerPair(by, of)), label, bar)
                .symbol("state"),
        );
    }

    /// Draws a detector's periods of suspicion: red if false, and gray if correct.
    fn draw_suspicions(&self, row: usize, method: Method, scene: &mut Scene) {
        let (bar, now) = (self.bar(row), self.picture.now());
        self.draw_row_header(bar, method, scene);
        let ((by, of), record) = (self.picture.params.pair(), &self.picture.run.record().record);
        let outputs = record.outputs((by, of), method, now);
        let (detector, (monitor, peer)) = (text::method(method), text::ids((by, of)));
        for (index, &(at, suspects)) in outputs.iter().enumerate() {
            let until = outputs.get(index + 1).map_or(now, |(at, _)| *at);
            if !suspects || until < self.from {
                continue;
            }
            // A period counts as correct if the node is down at its end.
            let is_correct = self.picture.truth.down(until).contains(of);
            let (color, symbol_id) =
                if is_correct { (Color::Gray, "rightly") } else { (Color::Red, "wrongly") };
            let rect = Rect::new(self.x(at), bar.y, self.x(until) - self.x(at), bar.h);
            suspicion(scene, rect, color);
            let label = tr!("{detector}: {monitor} suspects {peer} from {at} s on");
            scene.add_hit(
                Hit::pointer_only(DetectorTarget::Detector(method as usize), label, rect)
                    .symbol(symbol_id),
            );
        }
        let label = match quality::is_suspected_at(&outputs, now) {
            true => tr!("{detector}: {monitor} suspects {peer}"),
            false => tr!("{detector}: {monitor} trusts {peer}"),
        };
        let y_axis_width = 36.0;
        let x = bar.x - INDENT - y_axis_width;
        let whole = Rect::new(x, bar.y - 2.0, self.rect.right() - x, ROW_HEIGHT - 1.0);
        scene.add_hit(Hit::new(DetectorTarget::Detector(method as usize), label, whole));
    }

    /// Draws a row's name and marker, with a box around those of the selected detector.
    fn draw_row_header(&self, bar: Rect, method: Method, scene: &mut Scene) {
        let is_selected = method == self.picture.params.method();
        let (shape, color) = marker(method);
        let text_style = TextStyle::new(13.0).end();
        let text_style = if is_selected { text_style.bold() } else { text_style };
        let middle = Point::new(bar.x - LABEL_GAP, bar.center().y);
        let marker_width = 12.0;
        scene.text_middle(middle.offset(-marker_width, 0.0), text::short(method), text_style);
        let style = match shape {
            scene::Shape::Check => Style::stroke(color, 2.0),
            _ => Style::fill(color),
        };
        scene.mark(middle, shape, 4.0, style);
        if is_selected {
            let (box_left, box_width) = (bar.x - 96.0, 94.0);
            let rect = Rect::new(box_left, bar.y - 2.0, box_width, ROW_HEIGHT - 1.0);
            scene.rect(rect, 6.0, Style::stroke(Color::Ink, 1.25));
        }
        let y = bar.bottom() + 2.0;
        let plot_right = self.rect.right() - 22.0;
        let ends = (Point::new(bar.x, y), Point::new(plot_right, y));
        scene.line(ends.0, ends.1, Style::stroke(Color::Line, 1.25));
    }
}
