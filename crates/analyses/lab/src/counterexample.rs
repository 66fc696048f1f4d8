//! Draws a run that the model checker found as a space-time diagram, with one lane per process.
//!
//! The run is a [`Witness`]. Each of its `lines` describes one column: first the initial state, and
//! then one step, or one whole round of a synchronous protocol. Each of its `events` comes with the
//! index of its column.

use checked_models::Witness;
use i18n::tr;
use machine::NodeId;
use model_checker::{EventKind, MessageInfo};
use scene::layout::Lanes;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle, metrics, targets};
use svg::Coloring;

targets! {
    /// The parts of the picture of a schedule.
    enum ScheduleTarget {
        /// A step of the schedule, by index.
        Step(usize) = "step",
    }
}

/// The position of the first lane's upper left corner, in CSS pixels.
const LEFT: f32 = 64.0;
const TOP: f32 = 40.0;
const LANE_HEIGHT: f32 = 68.0;
/// The limits of a column's width. Within them, a column is as wide as the longest message label.
const COLUMN_WIDTH_MIN: f32 = 64.0;
const COLUMN_WIDTH_MAX: f32 = 132.0;
/// The width of a column that shows a whole round, in which many messages cross.
const ROUND_WIDTH: f32 = 180.0;
/// The baseline of the column headings.
const HEADING_Y: f32 = 16.0;
/// The vertical offsets from a lane to the baselines of its labels.
const LABEL_ABOVE: f32 = -11.0;
const LABEL_BELOW: f32 = 19.0;
/// The smallest gap between neighbouring labels that are not shortened.
const LABEL_GAP: f32 = 10.0;
const LABEL: TextStyle = TextStyle::new(11.0).middle();

/// Renders the run as inline SVG. Each step is a hit region with a target such as `step:3`.
#[must_use]
pub fn render_svg(run: &Witness) -> String {
    let options = svg::Options { theme: Coloring::Auto, ..svg::Options::default() };
    svg::to_svg(&scene(run), &options)
}

/// Draws the run as a scene.
#[must_use]
pub fn scene(run: &Witness) -> Scene {
    let columns = run.lines.len();
    // Only a round puts several events into one column.
    let in_rounds = run.events.windows(2).any(|pair| matches!(pair, [(a, _), (b, _)] if a == b));
    let messages = run.events.iter().filter_map(|(_, event)| message(&event.kind));
    let label_widths = messages.map(|message| metrics::text_width(&message.payload, LABEL.font));
    let step_width =
        (label_widths.fold(0.0, f32::max) + LABEL_GAP).clamp(COLUMN_WIDTH_MIN, COLUMN_WIDTH_MAX);
    let column_width = if in_rounds { ROUND_WIDTH } else { step_width };
    let count = run.names.len();
    let rect = Rect::new(LEFT, TOP, column_width * columns as f32, LANE_HEIGHT * count as f32);
    // The lanes' time axis counts columns here, not microseconds.
    let lanes = Lanes { rect, count, from_us: 0, to_us: columns as u64 };
    let mut scene = Scene::default();
    scene.clear(rect.right(), rect.bottom());
    let mut drawing = Drawing { run, lanes, column_width, in_rounds, used_slots: Vec::new() };
    drawing.draw_background(&mut scene);
    drawing.draw_messages(&mut scene);
    drawing.draw_events(&mut scene);
    for (index, line) in run.lines.iter().enumerate() {
        let column = Rect {
            x: rect.x + column_width * index as f32,
            w: column_width,
            y: 0.0,
            h: scene.height,
        };
        scene.add_hit(Hit::new(ScheduleTarget::Step(index), line, column));
    }
    scene
}

/// Returns the message of an arrival or a loss.
fn message(kind: &EventKind) -> Option<&MessageInfo> {
    match kind {
        EventKind::Arrival(message, _) | EventKind::Loss(message) => Some(message),
        _ => None,
    }
}

/// The space for one label, above or below a lane in one column.
#[derive(Clone, Copy, PartialEq, Eq)]
struct LabelSlot {
    column: usize,
    node: NodeId,
    is_below: bool,
}

struct Drawing<'a> {
    run: &'a Witness,
    lanes: Lanes,
    column_width: f32,
    /// True if a column is a round with many events, and false if it is a single step.
    in_rounds: bool,
    used_slots: Vec<LabelSlot>,
}

impl Drawing<'_> {
    /// Returns the point on a process's lane in the middle of a column.
    fn position(&self, node: NodeId, column: usize) -> Point {
        let x = self.lanes.x(column as u64) + self.column_width / 2.0;
        Point::new(x, self.lanes.y(node.index()))
    }

    /// Draws the shading of a cycle that repeats forever, the column headings and the lanes.
    fn draw_background(&self, scene: &mut Scene) {
        let rect = self.lanes.rect;
        if let Some(cycle_start) = self.run.cycle {
            let left = self.lanes.x(cycle_start as u64);
            let top = TOP - 16.0;
            let cycle_area = Rect::new(left, top, rect.right() - left, rect.bottom() - top);
            scene.rect(cycle_area, 4.0, Style::fill(Color::Line).alpha(110));
            let label = metrics::ellipsize(tr!("repeats forever"), LABEL.font, cycle_area.w - 8.0);
            scene.text(Point::new(cycle_area.x + 6.0, TOP - 4.0), label, TextStyle::new(11.0));
        }
        for column in 1..self.run.lines.len() {
            let name = if self.in_rounds { tr!("round {column}") } else { column.to_string() };
            scene.text(
                Point::new(self.position(NodeId(0), column).x, HEADING_Y),
                name,
                LABEL.muted(),
            );
        }
        for (node, name) in (0..).map(NodeId).zip(&self.run.names) {
            let y = self.lanes.y(node.index());
            let at = Point::new(6.0, y);
            scene.text_middle(at, name, TextStyle::new(13.0).bold());
            // `inputs` is a string with one character for each process.
            if let Some(input) = self.run.inputs.get(node.index()..=node.index()) {
                let after_name =
                    at.offset(metrics::text_width(name, TextStyle::new(13.0).bold().font), 0.0);
                scene.text_middle(after_name, format!(": {input}"), TextStyle::new(13.0));
            }
            self.draw_lane(scene, node);
        }
    }

    /// Draws a process's lane, which is dotted while the process is down.
    fn draw_lane(&self, scene: &mut Scene, node: NodeId) {
        let (rect, y) = (self.lanes.rect, self.lanes.y(node.index()));
        let (mut from, mut up) = (rect.x, true);
        // Draws the lane from the end of the previous segment.
        let mut draw_until = |to: f32, up: bool| {
            let style = Style::stroke(if up { Color::Line } else { Color::Gray }, 1.5);
            let style = if up { style } else { style.dotted() };
            scene.line(Point::new(from, y), Point::new(to, y), style);
            from = to;
        };
        for (column, event) in self.run.events.iter().filter(|(_, event)| event.node == node) {
            let x = self.position(node, *column).x;
            match event.kind {
                // An absent process is down from the start.
                EventKind::Absence => draw_until(rect.x, up),
                EventKind::Crash | EventKind::Recovery => draw_until(x, up),
                _ => continue,
            }
            up = matches!(event.kind, EventKind::Recovery);
        }
        draw_until(rect.right(), up);
    }

    /// Returns true if a message gets a label and a thick line. A round has too many messages, so
    /// only those from faulty processes do.
    fn is_prominent(&self, message: &MessageInfo) -> bool {
        !self.in_rounds || self.run.faulty.contains(message.from)
    }

    /// Returns the colour of a message's arrow.
    fn arrow_colour(&self, message: &MessageInfo) -> Color {
        match self.run.faulty.contains(message.from) {
            true => Color::Red,
            false if self.in_rounds => Color::Gray,
            false => Color::Ink,
        }
    }

    /// Draws the arrows of the messages, with the prominent ones on top.
    fn draw_messages(&self, scene: &mut Scene) {
        let messages = self.run.events.iter().filter_map(|(column, event)| {
            let lost = matches!(event.kind, EventKind::Loss(_));
            Some((message(&event.kind)?, self.position(event.node, *column), lost))
        });
        let (prominent, others): (Vec<_>, Vec<_>) =
            messages.partition(|(message, ..)| self.is_prominent(message));
        for (message, to, lost) in others.into_iter().chain(prominent) {
            let from = self.position(message.from, message.sent);
            let color = self.arrow_colour(message);
            let end = if lost { from.lerp(to, 0.5) } else { to };
            let width = if self.is_prominent(message) { 1.5 } else { 1.0 };
            scene.line(from, end, Style::stroke(color, width));
            if lost {
                scene.mark(end, Shape::Cross, 4.0, Style::stroke(Color::Red, 1.75));
            } else {
                scene.arrow_head(from, end, 4.0, Style::fill(color));
            }
        }
    }

    /// Draws the labels of messages, and the timeouts, crashes and results of processes.
    fn draw_events(&mut self, scene: &mut Scene) {
        let run = self.run;
        for (column, event) in &run.events {
            let (node, at) = (event.node, self.position(event.node, *column));
            let above = LabelSlot { column: *column, node, is_below: false };
            let below = LabelSlot { is_below: true, ..above };
            match &event.kind {
                EventKind::Arrival(message, _) | EventKind::Loss(message)
                    if self.is_prominent(message) =>
                {
                    // The label goes on the side of the lane that the arrow does not come from.
                    let slot = if message.from < node { below } else { above };
                    let style = LABEL.color(self.arrow_colour(message));
                    self.draw_label(scene, slot, &message.payload, style);
                }
                EventKind::Timeout(kind) => {
                    scene.mark(at, Shape::Diamond, 5.0, Style::fill(Color::Ink));
                    self.draw_label(scene, above, &kind.label(), LABEL);
                }
                EventKind::Crash => {
                    scene.mark(at, Shape::Cross, 6.0, Style::stroke(Color::Red, 2.25));
                }
                EventKind::Absence => {
                    let start = self.position(node, 0);
                    scene.mark(start, Shape::Cross, 6.0, Style::stroke(Color::Red, 2.25));
                }
                _ => {}
            }
            if let Some(result) = &event.result {
                let style = Style::fill(Color::Yellow).outlined(Color::Ink, 1.25);
                scene.mark(at, Shape::Circle, 5.0, style);
                self.draw_label(scene, below, &result.label(), LABEL.bold());
            }
        }
    }

    /// Draws a label on the preferred side of a lane, or on the other side if that slot is used. If
    /// both are used, the label is left out.
    fn draw_label(
        &mut self,
        scene: &mut Scene,
        preferred: LabelSlot,
        text: &str,
        style: TextStyle,
    ) {
        let opposite = LabelSlot { is_below: !preferred.is_below, ..preferred };
        let is_free = |slot: &LabelSlot| !self.used_slots.contains(slot);
        let Some(slot) = [preferred, opposite].into_iter().find(is_free) else { return };
        self.used_slots.push(slot);
        let offset_y = if slot.is_below { LABEL_BELOW } else { LABEL_ABOVE };
        let at = self.position(slot.node, slot.column).offset(0.0, offset_y);
        let text = metrics::ellipsize(text, style.font, self.column_width - 4.0);
        if text.is_empty() {
            return;
        }
        // The backdrop keeps the label readable where arrows cross it.
        let half_width = metrics::text_width(&text, style.font) / 2.0 + 2.0;
        let backdrop = Rect::around(at.offset(0.0, -4.0), half_width, 6.0);
        scene.rect(backdrop, 2.0, Style::fill(Color::Surface).alpha(200));
        scene.text(at, text, style);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    use machine::Progress;
    use scene::Item;

    /// Returns the texts in the picture of a model's first violation.
    fn texts(spec: &str) -> Vec<String> {
        let mut exploration = checked_models::start(spec, 100_000).expect("a model");
        while exploration.work(10_000) == Progress::Working {}
        let report = exploration.report();
        let run = &report.violations.first().expect(spec).run;
        let scene = scene(run);
        assert_eq!(scene.validate(), Ok(()), "{spec}");
        let labels: Vec<&String> = scene.hits.iter().map(|hit| &hit.label).collect();
        assert_eq!(labels, run.lines.iter().collect::<Vec<_>>(), "{spec}");
        let text = |item: &Item| match item {
            Item::Text { text, .. } => Some(text.clone()),
            _ => None,
        };
        scene.items.iter().filter_map(text).collect()
    }

    #[test]
    fn a_picture_labels_messages_and_results() {
        let assert_contains = |texts: &[String], wanted: &[&str]| {
            wanted
                .iter()
                .for_each(|text| assert!(texts.iter().any(|t| t == text), "{text}: {texts:?}"));
        };
        assert_contains(&texts("wait-one"), &["A", ": 0", "x=1", "decides 0", "decides 1"]);
        assert_contains(&texts("always-zero"), &["decides 0"]);
        assert_contains(&texts("ben-or"), &["repeats forever", "R(1, 0)"]);
        assert_contains(
            &texts("register write-back=never"),
            &["writes 1", "reads", "answers 0", "answers 1"],
        );
        assert_contains(
            &texts("flood-set n=3 f=1 rounds=1"),
            &["round 1", "decides 0", "decides 1"],
        );
    }
}
