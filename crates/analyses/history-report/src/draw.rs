//! Draws one window of a timeline. The work depends on the size of the picture, and hardly on the
//! length of the history: operations that are too narrow to see are merged.
//!
//! From top to bottom, the picture has rows of faults ([`Band`]), lanes with a bar for each
//! operation ([`Span`]), and the axis. A horizontal *position* counts events, not time. The
//! *witness*, the set of operations that prove a violation, is drawn in red on top.

use crate::timeline::{Band, Outcome, Span, Timeline};
use i18n::tr;
use machine::Time;
use scene::history::{self, BOX_PADDING, Bar, Painter};
use scene::{Color, Dash, Point, Rect, Scene, Style, TEXT, TextStyle, metrics};
use serde::{Deserialize, Serialize};

// All sizes are in CSS pixels.
const PICTURE_SIZE_MIN: f32 = 240.0;
const MARGIN_TOP: f32 = 8.0;
const MARGIN_RIGHT: f32 = 12.0;
const FAULT_ROW_HEIGHT: f32 = 26.0;
const AXIS_HEIGHT: f32 = 44.0;
const LANE_HEIGHT_MIN: f32 = 22.0;
const LANE_HEIGHT_MAX: f32 = 96.0;
const BAR_HEIGHT_MAX: f32 = 30.0;
/// The vertical gap between the bars of adjacent lanes or fault rows.
const ROW_GAP: f32 = 4.0;

/// A narrower picture abbreviates the lanes' names.
const NARROW_BREAKPOINT: f32 = 500.0;
const NAME_COLUMN_WIDTH: f32 = 104.0;
const NAME_COLUMN_WIDTH_NARROW: f32 = 48.0;
const NAME_X: f32 = 4.0;

/// The largest distance by which a bar extends outside the plot, where it is clipped.
const OVERDRAW: f32 = 40.0;

// Horizontal positions within an event's slot, from 0 to 1.
const BAR_START: f64 = 0.2;
const BAR_END: f64 = 0.8;

/// Narrower operations are merged into grey bars, if they are at most [`MERGE_GAP_MAX`] apart.
const BAR_WIDTH_MIN: f32 = 6.0;
const MERGE_GAP_MAX: f32 = 1.5;

/// Narrower operations have no label.
const LABELLED_WIDTH_MIN: f32 = 20.0;

/// The smallest distance between two labels of the axis.
const TICK_DISTANCE: f32 = 90.0;

/// A longer witness gets no arrows, which would hide it.
pub(crate) const ARROWS_MAX: usize = 12;

const SMALL: TextStyle = TextStyle::new(12.0).muted();

/// The part of a timeline that a page shows.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimelineWindow {
    /// The position at the left edge. The event with index `n` lies between `n` and `n + 1`.
    pub from: f64,
    /// The number of events between the left edge and the right edge.
    pub span: f64,
    /// The lane at the top edge, if not all lanes fit.
    pub lane: f32,
    /// The width of the picture, in CSS pixels.
    pub width: f32,
    /// The height of the picture, in CSS pixels.
    pub height: f32,
    /// True for the timeline of the witness alone, and false for the whole history.
    pub is_counterexample: bool,
}

/// The picture of one window, with the measures that a page needs to pan and zoom.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimelinePicture {
    /// The picture as SVG.
    pub svg: String,
    /// The operations and faults that a reader can select.
    pub items: Vec<TimelineItem>,
    /// The x coordinate at which the lanes begin.
    pub plot_left: f32,
    /// The width of the lanes.
    pub plot_width: f32,
    /// The height of one lane.
    pub lane_height: f32,
    /// The number of lanes that do not fit into the picture.
    pub hidden_lanes: f32,
}

/// An operation or a fault in a picture.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct TimelineItem {
    /// The x, y, width and height of the item.
    pub area: [f32; 4],
    /// A sentence about the item.
    pub description: String,
}

/// The texts of one operation.
pub(crate) struct Labels {
    /// The operation and its result, such as `read 3`.
    pub(crate) text: String,
    /// The state after the operation in the order that the checker found, or an empty string.
    pub(crate) state: String,
    pub(crate) description: String,
}

/// A picture in progress.
pub(crate) struct Drawing<'a> {
    timeline: &'a Timeline,
    window: TimelineWindow,
    labels: &'a dyn Fn(&Span) -> Labels,
    /// The area of the lanes.
    plot: Rect,
    painter: Painter,
    picture: TimelinePicture,
}

impl<'a> Drawing<'a> {
    pub(crate) fn new(
        timeline: &'a Timeline,
        mut window: TimelineWindow,
        labels: &'a dyn Fn(&Span) -> Labels,
    ) -> Self {
        window.width = window.width.max(PICTURE_SIZE_MIN);
        window.height = window.height.max(PICTURE_SIZE_MIN);
        window.span = window.span.max(1.0);
        let left = if window.width < NARROW_BREAKPOINT {
            NAME_COLUMN_WIDTH_NARROW
        } else {
            NAME_COLUMN_WIDTH
        };
        let top = MARGIN_TOP + FAULT_ROW_HEIGHT * timeline.fault_rows.len() as f32;
        let plot = Rect::new(
            left,
            top,
            window.width - left - MARGIN_RIGHT,
            window.height - top - AXIS_HEIGHT,
        );
        let lanes = timeline.lanes.len().max(1) as f32;
        let lane_height = (plot.h / lanes).clamp(LANE_HEIGHT_MIN, LANE_HEIGHT_MAX);
        let rounding_tolerance = 0.01;
        let hidden_lanes = (lanes - (plot.h + rounding_tolerance) / lane_height).max(0.0);
        window.lane = window.lane.max(0.0).min(hidden_lanes);
        let picture = TimelinePicture {
            plot_left: plot.x,
            plot_width: plot.w,
            lane_height,
            hidden_lanes,
            ..TimelinePicture::default()
        };
        let area = Rect::new(NAME_X, 0.0, window.width - NAME_X, window.height);
        let painter = Painter { area, obstacles: Vec::new() };
        Self { timeline, window, labels, plot, painter, picture }
    }

    /// Draws the window. `has_arrows` shows the real-time order within the witness.
    pub(crate) fn finish(mut self, has_arrows: bool) -> (Scene, TimelinePicture) {
        let mut scene = Scene::default();
        scene.clear(self.window.width, self.window.height);
        self.draw_axis(&mut scene);
        for (row, bands) in self.timeline.fault_rows.iter().enumerate() {
            self.draw_faults(&mut scene, row, bands);
        }
        let first = self.window.lane as usize;
        // One more lane can be partly visible at each edge.
        let visible = (self.plot.h / self.picture.lane_height) as usize + 2;
        let lanes = first..(first + visible).min(self.timeline.lanes.len());
        lanes.clone().for_each(|lane| self.draw_lane_name(&mut scene, lane));
        scene.clip(self.plot, |scene| {
            lanes.clone().for_each(|lane| self.draw_lane(scene, lane));
            if has_arrows && self.timeline.witness.len() <= ARROWS_MAX {
                self.draw_arrows(scene);
            }
            self.draw_witness(scene, &lanes);
        });
        (scene, self.picture)
    }

    /// Returns the x coordinate of a position, clamped to just outside the plot.
    fn x(&self, position: f64) -> f32 {
        let share = (position - self.window.from) / self.window.span;
        self.plot.x + (share as f32 * self.plot.w).clamp(-OVERDRAW, self.plot.w + OVERDRAW)
    }

    /// Returns the position at an x coordinate.
    fn position(&self, x: f32) -> f64 {
        self.window.from + f64::from((x - self.plot.x) / self.plot.w) * self.window.span
    }

    /// Returns the y coordinate of a lane's line. Lanes that do not fill the plot are centred.
    fn y(&self, lane: usize) -> f32 {
        let height = self.picture.lane_height;
        let spare = (self.plot.h - height * self.timeline.lanes.len() as f32).max(0.0);
        self.plot.y + spare / 2.0 + (lane as f32 - self.window.lane + 0.5) * height
    }

    fn bar(&self, lane: usize, span: &Span) -> Rect {
        let (left, right) =
            (self.x(span.start as f64 + BAR_START), self.x(span.end as f64 + BAR_END));
        let height = (self.picture.lane_height - ROW_GAP).min(BAR_HEIGHT_MAX);
        Rect::new(left, self.y(lane) - height / 2.0, right - left, height)
    }

    /// Returns the index of the first operation of `spans` that ends to the right of `x`.
    fn first_after(&self, spans: &[Span], x: f32) -> usize {
        let position = self.position(x);
        spans.partition_point(|span| span.end as f64 + BAR_END <= position)
    }

    fn is_narrow(&self) -> bool {
        self.window.width < NARROW_BREAKPOINT
    }

    fn add_item(&mut self, area: Rect, description: String) {
        let area = [area.x, area.y, area.w, area.h];
        self.picture.items.push(TimelineItem { area, description });
    }

    fn draw_axis(&self, scene: &mut Scene) {
        const TICK_LENGTH: f32 = 4.0;
        const LABEL_OFFSET: f32 = 14.0;
        const NOTE_INSET: f32 = 9.0;
        let TimelineWindow { from, span, .. } = self.window;
        let min_stride = (span * f64::from(TICK_DISTANCE / self.plot.w)).ceil() as usize;
        // A power of two keeps the labels on the same events while the reader zooms.
        let stride = min_stride.next_power_of_two();
        let ticks = &self.timeline.ticks;
        let (first, last) = (from as usize, ((from + span).ceil() as usize).min(ticks.len()));
        // If `last` is 0, the index wraps out of range and there are no times.
        let times = ticks.get(first).zip(ticks.get(last.wrapping_sub(1)));
        let duration_us = times.and_then(|(from, to)| Some(from.time_us?.abs_diff(to.time_us?)));
        // A window of more than 20 ms is labelled in whole milliseconds.
        let resolution_us = if duration_us > Some(20_000) { 1_000 } else { 1 };
        for index in (first.next_multiple_of(stride)..last).step_by(stride) {
            let label = match ticks[index].time_us {
                Some(time) => format!("{} s", Time::us(time / resolution_us * resolution_us)),
                None => tr!("line {line}", line = ticks[index].line),
            };
            let anchor = Point::new(self.x(index as f64 + 0.5), self.plot.bottom());
            let half_width = metrics::text_width(&label, SMALL.font) / 2.0;
            if anchor.x >= self.plot.x && anchor.x + half_width <= self.window.width {
                scene.line(
                    anchor,
                    anchor.offset(0.0, TICK_LENGTH),
                    Style::stroke(Color::Gray, 1.0),
                );
                scene.text_middle(anchor.offset(0.0, LABEL_OFFSET), label, SMALL.middle());
            }
        }
        let corner = Point::new(self.plot.right(), self.window.height - NOTE_INSET);
        scene.text_middle(corner, tr!("Time is not to scale."), SMALL.end());
    }

    fn draw_faults(&mut self, scene: &mut Scene, row: usize, bands: &[Band]) {
        const FIRST_ROW_TOP: f32 = 6.0;
        const HEIGHT: f32 = FAULT_ROW_HEIGHT - ROW_GAP;
        const WIDTH_MIN: f32 = 3.0;
        const LABEL_PADDING: f32 = 4.0;
        const HIT_MARGIN: f32 = 4.0;
        let top = FIRST_ROW_TOP + FAULT_ROW_HEIGHT * row as f32;
        if row == 0 {
            self.painter.draw_name(scene, top + HEIGHT / 2.0, tr!("Faults"));
        }
        let mut drawn_to = f32::MIN;
        for band in bands {
            let (left, right) = (self.x(band.start as f64), self.x(band.end as f64));
            let (left, right) = (left.max(self.plot.x), right.min(self.plot.right()));
            // Skip a fault that is outside the window, or that would add less than one pixel.
            if right < left || right.max(left + WIDTH_MIN) < drawn_to + 1.0 {
                continue;
            }
            let rect = Rect::new(left, top, (right - left).max(WIDTH_MIN), HEIGHT);
            drawn_to = rect.right();
            let shade = Rect { y: self.plot.y, h: self.plot.h, ..rect };
            scene.rect(shade, 0.0, Style::fill(Color::Orange).alpha(18));
            scene.rect(rect, 3.0, Style::fill(Color::Orange).alpha(70));
            if metrics::text_width(&band.name, TEXT.font) + 2.0 * LABEL_PADDING <= rect.w {
                scene.text_middle(rect.center(), band.name.clone(), TEXT.middle());
            }
            self.add_item(rect.inset(-HIT_MARGIN, 0.0), band.description.clone());
        }
    }

    /// Names a lane after the processes of its visible operations.
    fn draw_lane_name(&self, scene: &mut Scene, lane: usize) {
        const EDGE_CLEARANCE: f32 = 5.0;
        const GAP_TO_PLOT: f32 = 2.0;
        let (spans, y) = (&self.timeline.lanes[lane], self.y(lane));
        if y < self.plot.y + EDGE_CLEARANCE || y > self.plot.bottom() - EDGE_CLEARANCE {
            return;
        }
        let first_index = self.first_after(spans, self.plot.x).min(spans.len() - 1);
        let rest = &spans[first_index..];
        let end = self.window.from + self.window.span;
        let last_index = rest.partition_point(|span| (span.start as f64) < end).saturating_sub(1);
        let (first, last) = (rest[0].process, rest[last_index].process);
        let name = match (first == last, self.is_narrow()) {
            (true, false) => tr!("Process {first}"),
            (true, true) => tr!("process" => "P{first}"),
            (false, _) => tr!("P{first} to P{last}"),
        };
        let name = metrics::ellipsize(&name, TEXT.font, self.plot.x - (NAME_X + GAP_TO_PLOT));
        self.painter.draw_name(scene, y, &name);
    }

    /// Draws the operations of a lane that are not in the witness.
    fn draw_lane(&mut self, scene: &mut Scene, lane: usize) {
        let (spans, y) = (&self.timeline.lanes[lane], self.y(lane));
        history::draw_lane(scene, self.plot, y);
        let mut merged_bars: Vec<Rect> = Vec::new();
        let mut index = self.first_after(spans, self.plot.x);
        while let Some(span) = spans.get(index) {
            let rect = self.bar(lane, span);
            if rect.x > self.plot.right() {
                break;
            }
            index += 1;
            if rect.w >= BAR_WIDTH_MIN {
                if !span.is_in_witness {
                    self.draw_bar(scene, span, rect);
                }
                continue;
            }
            let rect = Rect { w: rect.w.max(1.0), ..rect.inset(0.0, rect.h / 4.0) };
            match merged_bars.last_mut() {
                Some(last) if rect.x <= last.right() + MERGE_GAP_MAX => *last = last.union(rect),
                _ => merged_bars.push(rect),
            }
            // Skip the operations that end within this bar, which bounds the work for each pixel.
            index = index.max(self.first_after(spans, rect.right()));
        }
        for bar in merged_bars {
            scene.rect(bar, 0.0, Style::fill(Color::Gray).alpha(150));
        }
    }

    /// Draws the witness over everything else, wide enough to be seen at any zoom.
    fn draw_witness(&mut self, scene: &mut Scene, lanes: &std::ops::Range<usize>) {
        let mut drawn_to = vec![f32::MIN; lanes.len()];
        for (lane, span) in self.timeline.witness.iter().filter(|(lane, _)| lanes.contains(lane)) {
            let rect = self.bar(*lane, span);
            let rect = Rect { w: rect.w.max(BAR_WIDTH_MIN), ..rect };
            let drawn_to = &mut drawn_to[lane - lanes.start];
            let adds_visible_part = rect.right() >= *drawn_to + BAR_WIDTH_MIN / 2.0;
            if rect.overlaps(self.plot) && adds_visible_part {
                *drawn_to = rect.right();
                self.draw_bar(scene, span, rect);
            }
        }
    }

    fn draw_bar(&mut self, scene: &mut Scene, span: &Span, rect: Rect) {
        const STATE_LANE_HEIGHT_MIN: f32 = 68.0;
        const STATE_OFFSET: f32 = 12.0;
        let (color, dash, suffix) = match span.outcome {
            Outcome::Succeeded | Outcome::Refused => (Color::Ink, Dash::Solid, ""),
            Outcome::Failed => (Color::Gray, Dash::Solid, tr!("(failed)")),
            Outcome::Unknown => (Color::Gray, Dash::Dashed, tr!("(unknown)")),
            Outcome::Pending => (Color::Gray, Dash::Dotted, tr!("(pending)")),
        };
        let color = if span.is_in_witness { Color::Red } else { color };
        let text_style = Bar { rect, color, dash }.draw_box(scene, false);
        self.painter.obstacles.push(rect);
        let (left, right) = (rect.x.max(self.plot.x), rect.right().min(self.plot.right()));
        let visible = Rect { x: left, w: right - left, ..rect };
        if visible.w < LABELLED_WIDTH_MIN && !span.is_in_witness {
            return;
        }
        let Labels { text, state, description } = (self.labels)(span);
        let label = fit_label(&text, suffix, text_style, visible.w - BOX_PADDING);
        scene.text_middle(visible.center(), label, text_style);
        if let Some(point) = span.linearization_point {
            let x = self.x(point + BAR_START);
            history::draw_linearization_point(scene, x, rect);
        }
        let has_room = metrics::text_width(&state, SMALL.font) <= visible.w;
        if has_room && self.picture.lane_height >= STATE_LANE_HEIGHT_MIN && !state.is_empty() {
            let below = Point::new(visible.center().x, rect.bottom() + STATE_OFFSET);
            scene.text_middle(below, state, SMALL.middle());
        }
        self.add_item(visible, description);
    }

    /// Draws an arrow for each pair of the witness that real time orders.
    fn draw_arrows(&mut self, scene: &mut Scene) {
        let timeline = self.timeline;
        let mut bars = self.painter.obstacles.clone();
        bars.extend(timeline.witness.iter().map(|(lane, span)| self.bar(*lane, span)));
        for pair in timeline.precedences() {
            let [before, after] = pair.map(|(lane, span)| self.bar(*lane, span));
            self.painter.draw_order(scene, (before, after), &bars);
        }
    }
}

/// Returns the longest form of a label that fits into `width`.
fn fit_label(text: &str, suffix: &str, text_style: TextStyle, width: f32) -> String {
    let brief = match text.split_once(' ') {
        Some(("read", rest)) => format!("r {rest}"),
        Some(("write", rest)) => format!("w {rest}"),
        _ => text.to_owned(),
    };
    [format!("{text} {suffix}").trim_end().to_owned(), text.to_owned()]
        .into_iter()
        .find(|label| metrics::text_width(label, text_style.font) <= width)
        .unwrap_or_else(|| metrics::ellipsize(&brief, text_style.font, width))
}
