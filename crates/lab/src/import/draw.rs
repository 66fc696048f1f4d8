//! Draws a window of an imported history in the style of a figure's history view.
//!
//! Events are evenly spaced in history order. The checker uses only that order, and even spacing
//! keeps both bursts and pauses readable. Labels above the lanes give the real times.

use super::CheckedHistory;
use check::import::{EventType, OpDescription};
use diagrams::kit::history::{self, Bar, OperationStatus};
use figure::{TextAlternative, VerdictStatus};
use machine::Time;
use scene::layout::Lanes;
use scene::{Font, Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics, targets};
use serde::Serialize;
use std::collections::BTreeSet;
use svg::Coloring;

targets! {
    /// The parts of the picture of an imported history.
    enum ImportedTarget {
        /// An operation, by the number of its event in the history.
        Operation(usize) = "op",
    }
}

/// How many events are drawn at a time where bars have room for words, and at most.
const WINDOW: usize = 200;
/// The largest number of events that are drawn at a time.
pub const WINDOW_MAX: usize = 4_000;

/// Between two events, in CSS pixels: at least, and at most, to have room for what bars say.
const STEP: (f32, f32) = (44.0, 96.0);

/// And as close and as far as a reader may put them.
const ZOOMED: (f32, f32) = (2.0, 400.0);

/// Between two events that have a time written over them, in CSS pixels.
const LABELLED: f32 = 200.0;

/// Beside the text of a bar, in CSS pixels.
const MARGIN: f32 = 10.0;

/// Where the lanes begin, and how high one is.
const LEFT: f32 = 64.0;
const TOP: f32 = LANE;
const LANE: f32 = 60.0;

/// The letters of bars, at their widest.
const BOLD: Font = Font { size: 11.5, bold: true };

/// Positions between two events, so that what lies between them can be drawn.
const GRAIN: u64 = 10;

/// The picture of one window of a history, and its layout.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Drawing"))]
pub struct HistoryDrawing {
    /// The picture as inline SVG, which takes its colours from the page.
    pub svg: String,
    /// The same content as a table.
    pub alternative: TextAlternative,
    /// The names of the lanes, from top to bottom.
    pub lanes: Vec<String>,
    /// The height of a lane and of the axis above the lanes, in CSS pixels.
    pub height: u32,
    /// The x coordinate of the first event, in CSS pixels.
    pub left: f32,
    /// The distance between consecutive events, in CSS pixels.
    pub step: f32,
    /// The first and last event of the witness, or of the whole history if there is no witness.
    pub matter: [usize; 2],
    /// The index of the first event in the window.
    pub first: usize,
    /// The index after the last event in the window.
    pub last: usize,
    /// The number of events in the history.
    pub events: usize,
    /// The x coordinate at which the witness begins, in CSS pixels.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub focus: Option<u32>,
}

impl CheckedHistory<'_> {
    /// Returns the number of events in the history.
    #[must_use]
    pub fn event_count(&self) -> usize {
        self.outside.events.len()
    }

    /// Returns the event at which the first window should start. That is just before the witness,
    /// or later if the end of the witness would otherwise be out of view.
    #[must_use]
    pub fn first_shown_event(&self) -> usize {
        let witness = &self.judged.witness;
        let begin = witness.iter().map(|op| op.event).min().unwrap_or(0);
        let end = witness.iter().filter_map(|op| self.outside.ends[op.event]).max().unwrap_or(0);
        let start = begin.saturating_sub(4).max((end + 5).saturating_sub(WINDOW));
        start.min(self.event_count().saturating_sub(WINDOW))
    }

    /// The first and the last event of what matters: of the contradiction, or of the whole history.
    fn matter(&self) -> [usize; 2] {
        let witness = &self.judged.witness;
        let ends = witness.iter().map(|op| self.outside.ends[op.event].unwrap_or(op.event));
        match (witness.iter().map(|op| op.event).min(), ends.max()) {
            (Some(begin), Some(end)) => [begin, end],
            _ => [0, self.event_count().saturating_sub(1)],
        }
    }

    /// Draws the window that starts at event `first`, with events `step` CSS pixels apart. A `step`
    /// of 0 fits the spacing to the labels.
    #[must_use]
    pub fn draw(&self, first: usize, step: f32) -> HistoryDrawing {
        let window = Window::new(self, first, step);
        let (first, last, step) = (window.first, window.last, window.step);
        let (scene, focus) = window.scene();
        let caption = window.caption();
        let (theme, title, description) = (Coloring::Auto, TITLE, &*caption);
        let options = svg::Options { theme, title, description, standalone: false };
        let svg = svg::to_svg(&scene, &options);
        let (alternative, events) =
            (self.text_alternative(caption, &window.ops), self.event_count());
        let lanes = (0..window.processes.len()).map(|lane| window.name(lane)).collect();
        let (height, left, matter) = (LANE as u32, LEFT, self.matter());
        HistoryDrawing {
            svg,
            alternative,
            lanes,
            height,
            left,
            step,
            matter,
            first,
            last,
            events,
            focus,
        }
    }

    /// Renders the same window as [`Self::draw`] as a standalone SVG file.
    #[must_use]
    pub fn render_svg(&self, first: usize, step: f32, theme: Coloring) -> String {
        let window = Window::new(self, first, step);
        let caption = window.caption();
        let (title, description) = (TITLE, &*caption);
        let options = svg::Options { theme, title, description, standalone: true };
        svg::to_svg(&window.scene().0, &options)
    }
}

/// What the picture is called.
const TITLE: &str = "Client history";

struct Window<'a> {
    found: &'a CheckedHistory<'a>,
    first: usize,
    last: usize,
    /// The distance between consecutive events, in CSS pixels.
    step: f32,
    /// The operations that lie at least partly in the window.
    ops: Vec<&'a OpDescription>,
    /// The process of each lane, from top to bottom.
    processes: Vec<u32>,
    lanes: Lanes,
}

impl<'a> Window<'a> {
    fn new(found: &'a CheckedHistory<'a>, first: usize, step: f32) -> Self {
        let first = first.min(found.event_count().saturating_sub(1));
        // The closer they stand, the more of them there are, so that the picture stays as wide.
        let zoomed = (step > 0.0).then(|| step.clamp(ZOOMED.0, ZOOMED.1));
        let many = zoomed.map_or(0, |step| (WINDOW as f32 * STEP.0 / step) as usize);
        let last = (first + many.clamp(WINDOW, WINDOW_MAX)).min(found.event_count());
        let ends = &found.outside.ends;
        // What never ended lies in every later window: it is shown where it began.
        let inside = |op: &&OpDescription| {
            op.event < last && (op.event >= first || ends[op.event].is_some_and(|end| end >= first))
        };
        let ops = found.outside.judging.operations().iter().filter(inside).collect::<Vec<_>>();
        let processes: BTreeSet<u32> = ops.iter().map(|op| op.process).collect();
        let processes: Vec<u32> = processes.into_iter().collect();
        let words = ops.iter().map(|op| metrics::text_width(&short(op), BOLD));
        let roomy = (words.fold(0.0, f32::max) + MARGIN).clamp(STEP.0, STEP.1);
        let step = zoomed.unwrap_or(roomy);
        let wide = step * (last - first) as f32;
        let rect = Rect::new(LEFT, TOP, wide, LANE * processes.len() as f32);
        let (from_us, to_us) = (first as u64 * GRAIN, last as u64 * GRAIN);
        let lanes = Lanes { rect, count: processes.len(), from_us, to_us };
        Self { found, first, last, step, ops, processes, lanes }
    }

    fn caption(&self) -> String {
        format!(
            "The history, events {} to {} of {}: {} operations, {}.",
            self.first + 1,
            self.last,
            self.found.event_count(),
            self.ops.len(),
            self.found.label()
        )
    }

    fn scene(&self) -> (Scene, Option<u32>) {
        let mut scene = Scene::default();
        let rect = self.lanes.rect;
        scene.clear((rect.right() + 20.0).max(360.0), rect.bottom() + 16.0);
        scene.rect(scene.bounds(), 0.0, Style::fill(Token::Surface));
        history::draw_lanes(&mut scene, &self.lanes, &|lane| self.name(lane));
        self.draw_axis(&mut scene);
        let mut focus = None;
        scene.clip(Rect { x: rect.x - 2.0, w: rect.w + 4.0, ..rect }, |scene| {
            focus = self.draw_ops(scene);
        });
        (scene, focus)
    }

    /// Whose a lane is.
    fn name(&self, lane: usize) -> String {
        format!("p{}", self.processes[lane])
    }

    /// When some of the events were, or in which lines they stand.
    fn draw_axis(&self, scene: &mut Scene) {
        let at = |index: usize| self.found.outside.events[index].time_us.unwrap_or_default();
        // Microseconds say nothing where events are farther from each other.
        let grain = if at(self.last - 1).abs_diff(at(self.first)) > 100_000 { 1_000 } else { 1 };
        let every = 5 * (LABELLED / 5.0 / self.step).ceil().max(1.0) as usize;
        for index in (self.first..self.last).filter(|index| index % every == 0) {
            let event = &self.found.outside.events[index];
            let words = match event.time_us {
                Some(at) => format!("{} s", Time::us(at / grain * grain)),
                None => format!("line {}", event.line),
            };
            let x = self.lanes.x(index as u64 * GRAIN);
            let (top, bottom) = (Point::new(x, TOP - 6.0), Point::new(x, self.lanes.rect.bottom()));
            scene.line(top, bottom, Style::stroke(Token::Line, 1.0));
            scene.text(Point::new(x, TOP - 14.0), words, TextStyle::new(11.0).muted());
        }
    }

    /// Draws the operations; where the leftmost of the contradiction begins.
    fn draw_ops(&self, scene: &mut Scene) -> Option<u32> {
        let (points, states) = (self.points(), self.found.state_after());
        let bars: Vec<Bar> = self.ops.iter().map(|op| self.bar(op)).collect();
        let accused = bars.iter().filter(|bar| bar.witness);
        let mut accused: Vec<Rect> = accused.map(|bar| bar.rect).collect();
        accused.sort_by_key(|rect| rect.x.max(0.0) as u32);
        // Under the bars, whose words stay readable.
        history::connect_witness(scene, &accused);
        for (op, bar) in self.ops.iter().zip(bars) {
            let rect = bar.rect;
            history::draw_bar(scene, self.lanes.rect, bar);
            if let Some(at) = points[op.event] {
                history::draw_linearization_point(scene, self.lanes.x(at), rect);
            }
            if let Some(state) = states[op.event] {
                draw_state(scene, state, rect);
            }
            scene.add_hit(Hit {
                target: ImportedTarget::Operation(op.event).into(),
                label: self.found.row(op).join(", ").trim_end_matches(", ").to_owned(),
                rect,
                line: None,
                focusable: true,
                sign: "",
            });
        }
        accused.first().map(|rect| rect.x.max(0.0) as u32)
    }

    fn bar(&self, op: &OpDescription) -> Bar {
        let (_, end) = self.found.events_of(op);
        let to = self.found.outside.ends[op.event].unwrap_or(self.last);
        let lane = self.processes.partition_point(|process| *process < op.process);
        let mut rect =
            history::bar_rect(&self.lanes, lane, (op.event as u64 * GRAIN, to as u64 * GRAIN));
        // One bar does not touch the next in its lane.
        rect.w = (rect.w - 3.0).max(3.0);
        let fate = match end.map(|end| end.kind) {
            None => OperationStatus::Open,
            Some(EventType::Ok) => OperationStatus::Done,
            Some(EventType::Fail) => OperationStatus::Refused,
            Some(EventType::Info | EventType::Invoke) => OperationStatus::Unknown,
        };
        let short = short(op);
        let text = match fate {
            OperationStatus::Refused => format!("{short} \u{d7}"),
            OperationStatus::Unknown => format!("{short} ?"),
            OperationStatus::Open | OperationStatus::Done => short,
        };
        let brief = metrics::ellipsize(&text, BOLD, rect.w - MARGIN);
        let f = self.found.outside.events[op.event].f();
        let witness = self.found.judged.witness.iter().any(|other| other.event == op.event);
        Bar {
            rect,
            text,
            brief,
            beside: [(0.0, 0.0); 2],
            write: !matches!(f, "read" | "get"),
            fate,
            witness,
        }
    }

    /// For each event that begins an operation, where that can have taken effect: as early as the
    /// order that explains all lets it, after the last event that it had to wait for.
    fn points(&self) -> Vec<Option<u64>> {
        let mut points = vec![None; self.found.event_count()];
        if self.found.status() != VerdictStatus::Holds {
            return points;
        }
        let mut at = 0;
        for op in self.found.outside.judging.linearization() {
            at = at.max(op.event as u64 * GRAIN);
            points[op.event] = Some(at + GRAIN / 2);
        }
        points
    }
}

/// Writes what was there after an operation under its bar, as far as there is room.
fn draw_state(scene: &mut Scene, state: &str, bar: Rect) {
    let lettering = TextStyle::new(10.5).muted().middle();
    let text = metrics::ellipsize(state, lettering.font, bar.w);
    if !text.is_empty() {
        scene.text_middle(bar.center().offset(0.0, bar.h / 2.0 + 11.0), text, lettering);
    }
}

/// What the bar says: `w x=7`, as figures have it, or the operation's own words.
fn short(op: &OpDescription) -> String {
    let words: Vec<&str> = op.text.splitn(3, ' ').collect();
    let f = |f: &str| match f {
        "read" => "r".to_owned(),
        "write" => "w".to_owned(),
        other => other.to_owned(),
    };
    match words[..] {
        ["read" | "write" | "get" | "put", key, value] => {
            format!("{} {key}={value}", f(words[0]))
        }
        [word, value] => format!("{} {value}", f(word)),
        _ => op.text.clone(),
    }
}
