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
use scene::space_time::{self, Arrow, Band, Event, Label, OUTAGE, Painter, Rank};
use scene::{Color, Hit, Point, Rect, Scene, Style, TEXT, metrics, targets};
use svg::Coloring;

targets! {
    /// The parts of the picture of a schedule.
    enum ScheduleTarget {
        /// A step of the schedule, by index.
        Step(usize) = "step",
    }
}

/// The height of the headings above the lanes, in CSS pixels.
const TOP: f32 = 40.0;
const LANE_HEIGHT: f32 = 68.0;
/// The space on each side of a lane's name, and on each side of its box.
const NAME_PADDING: f32 = 8.0;
/// The limits of a column's width. Within them, a column is as wide as the longest message label.
const COLUMN_WIDTH_MIN: f32 = 72.0;
const COLUMN_WIDTH_MAX: f32 = 160.0;
/// The width of a column that shows a whole round, in which many messages cross.
const ROUND_WIDTH: f32 = 180.0;
/// The baseline of the column headings.
const HEADING_Y: f32 = 16.0;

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
    let label_widths = messages.map(|message| Label::width(&message.payload));
    let step_width = label_widths.fold(0.0, f32::max).clamp(COLUMN_WIDTH_MIN, COLUMN_WIDTH_MAX);
    let column_width = if in_rounds { ROUND_WIDTH } else { step_width };
    let name_widths = run.names.iter().map(|name| metrics::text_width(name, TEXT.bold().font));
    let (left, count) = (name_widths.fold(0.0, f32::max) + 4.0 * NAME_PADDING, run.names.len());
    let rect = Rect::new(left, TOP, column_width * columns as f32, LANE_HEIGHT * count as f32);
    // The lanes' time axis counts columns here, not microseconds.
    let lanes = Lanes { rect, count, from_us: 0, to_us: columns as u64 };
    let mut scene = Scene::default();
    scene.clear(rect.right(), rect.bottom());
    let mut drawing = Drawing { run, painter: Painter::new(lanes), column_width, in_rounds };
    drawing.draw_background(&mut scene);
    drawing.add_outages();
    drawing.add_messages();
    drawing.painter.draw_arrows_and_bands(&mut scene);
    drawing.draw_events(&mut scene);
    drawing.painter.draw_labels(&mut scene, rect.inset(1.0, 0.0));
    for (index, line) in run.lines.iter().enumerate() {
        let column = Rect::new(lanes.x(index as u64), 0.0, column_width, scene.height);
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

struct Drawing<'a> {
    run: &'a Witness,
    painter: Painter,
    column_width: f32,
    /// True if a column is a round with many events, and false if it is a single step.
    in_rounds: bool,
}

impl Drawing<'_> {
    /// Returns the point on a process's lane in the middle of a column.
    fn position(&self, node: NodeId, column: usize) -> Point {
        let lanes = &self.painter.lanes;
        Point::new(lanes.x(column as u64) + self.column_width / 2.0, lanes.y(node.index()))
    }

    /// Draws the shading of a cycle that repeats forever, the column headings and the lanes.
    fn draw_background(&self, scene: &mut Scene) {
        let (lanes, rect) = (&self.painter.lanes, self.painter.lanes.rect);
        if let Some(cycle_start) = self.run.cycle {
            let (left, top) = (lanes.x(cycle_start as u64), TOP - 18.0);
            let cycle_area = Rect::new(left, top, rect.right() - left, rect.bottom() - top);
            scene.rect(cycle_area, 4.0, Style::fill(Color::Line).alpha(110));
            let label = metrics::ellipsize(tr!("repeats forever"), TEXT.font, cycle_area.w - 8.0);
            scene.text(Point::new(cycle_area.x + 6.0, TOP - 4.0), label, TEXT);
        }
        for column in 1..self.run.lines.len() {
            let name = if self.in_rounds { tr!("round {column}") } else { column.to_string() };
            let at = Point::new(self.position(NodeId(0), column).x, HEADING_Y);
            scene.text(at, name, TEXT.middle().muted());
        }
        for (lane, name) in self.run.names.iter().enumerate() {
            let name_box = (lane, NAME_PADDING, rect.x - 2.0 * NAME_PADDING);
            space_time::draw_lane(scene, lanes, name_box, name, false);
        }
    }

    /// Adds a band from each crash to the process's recovery, or else to the end of the run.
    fn add_outages(&mut self) {
        for (index, (column, event)) in self.run.events.iter().enumerate() {
            let Some(start) = self.crash_position(*column, event) else { continue };
            let recovery = self.run.events[index..].iter().find(|(_, later)| {
                later.node == event.node && matches!(later.kind, EventKind::Recovery)
            });
            let end = recovery.map(|(column, _)| self.position(event.node, *column).x);
            let end = end.unwrap_or(self.painter.lanes.rect.right() - 1.0);
            let (rect, texts) =
                (self.painter.band_rect(start.y, start.x, end), vec![tr!("crashed").to_owned()]);
            self.painter.bands.push(Band { rect, outline: OUTAGE, texts, note: None });
        }
    }

    /// Returns the point at which an event takes its process down, if it does.
    fn crash_position(&self, column: usize, event: &model_checker::Event) -> Option<Point> {
        match event.kind {
            EventKind::Crash => Some(self.position(event.node, column)),
            // An absent process is down from the start.
            EventKind::Absence => Some(self.position(event.node, 0)),
            _ => None,
        }
    }

    /// Adds the arrows of the messages. A round has too many messages, so only those from faulty
    /// processes are *prominent*: they get a label and a thick line, and lie on top.
    fn add_messages(&mut self) {
        let run = self.run;
        let messages = run.events.iter().filter_map(|(column, event)| {
            let is_lost = matches!(event.kind, EventKind::Loss(_));
            Some((message(&event.kind)?, self.position(event.node, *column), is_lost))
        });
        let (faulty, others): (Vec<_>, Vec<_>) =
            messages.partition(|(message, ..)| run.faulty.contains(message.from));
        for (message, to, is_lost) in others.into_iter().chain(faulty) {
            let (color, is_prominent) = match run.faulty.contains(message.from) {
                true => (Color::Red, true),
                false if self.in_rounds => (Color::Gray, false),
                false => (Color::Ink, true),
            };
            let (from, line) = (
                self.position(message.from, message.sent),
                Style::stroke(color, if is_prominent { 1.5 } else { 1.0 }),
            );
            let arrow = Arrow { is_lost, ..self.painter.arrow(from, to, !is_lost, line) };
            self.painter.arrows.push(arrow);
            if is_prominent {
                let text = self.shortened(&message.payload);
                let mut label = self.painter.label_near(arrow.to, Rank::Event, text, color);
                // The label goes on the side of the lane that the arrow does not come from.
                if from.y < to.y {
                    label.spots.swap(0, 1);
                }
                self.painter.labels.push(label);
            }
        }
    }

    /// Draws the inputs, the timeouts, the crashes and the results of the processes.
    fn draw_events(&mut self, scene: &mut Scene) {
        // `inputs` is a string with one character for each process.
        for (node, value) in (0..).map(NodeId).zip(self.run.inputs.chars()) {
            let (at, text) = (self.position(node, 0), tr!("input {value}"));
            self.painter.labels.push(self.painter.label_near(at, Rank::Event, text, Color::Ink));
        }
        for (column, event) in &self.run.events {
            let at = self.position(event.node, *column);
            if let EventKind::Timeout(kind) = &event.kind {
                let text = self.shortened(&kind.label());
                self.painter.draw_event(scene, at, Event::Timeout(Color::Ink), text);
            }
            if let Some(at) = self.crash_position(*column, event) {
                self.painter.occupied.push(Event::Crash.draw(scene, at));
            }
            if let Some(result) = &event.result {
                self.painter.occupied.push(Event::Decision.draw(scene, at));
                let text = result.label();
                let label = self.painter.label_near(at, Rank::Decisive, text, Color::Ink);
                self.painter.labels.push(label);
            }
        }
    }

    fn shortened(&self, text: &str) -> String {
        metrics::ellipsize(text, TEXT.bold().font, self.column_width - Label::width("") + 0.5)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    use machine::Progress;
    use scene::Item;
    use scene_checks::Validate;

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
        assert_contains(&texts("wait-one"), &["A", "input 0", "x=1", "decides 0", "decides 1"]);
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
