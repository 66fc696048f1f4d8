//! Draws a run that the model checker found as a space-time diagram, with one lane per process.

use explore::{EventKind, MessageInfo};
use machine::NodeId;
use models::Witness;
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics, targets};
use svg::Coloring;

targets! {
    /// The parts of the picture of a schedule.
    enum ScheduleTarget {
        /// A step of the schedule, by index.
        Step(usize) = "step",
    }
}

/// Where the lanes begin, and how high one is, in CSS pixels.
const LEFT: f32 = 64.0;
const TOP: f32 = 40.0;
const LANE: f32 = 68.0;
/// Between two moments: at least, and at most, to have room for what messages say.
const STEP: (f32, f32) = (64.0, 132.0);
/// Between two rounds, in which many messages cross.
const ROUND: f32 = 180.0;
/// What messages say.
const SMALL: TextStyle = TextStyle::new(11.0).middle();

/// Renders the run as inline SVG. Each step is a hit region with a target such as `step:3`.
#[must_use]
pub fn render_svg(run: &Witness) -> String {
    let options = svg::Options { theme: Coloring::Auto, ..svg::Options::default() };
    svg::to_svg(&scene(run), &options)
}

/// Draws the run as a scene.
#[must_use]
pub fn scene(run: &Witness) -> Scene {
    let moments = run.lines.len();
    let in_rounds = run.events.windows(2).any(|two| two[0].0 == two[1].0);
    let letters = run.events.iter().filter_map(|(_, event)| letter(&event.what));
    let widest = letters.map(|letter| metrics::text_width(&letter.says, SMALL.font));
    let step = (widest.fold(0.0, f32::max) + 10.0).clamp(STEP.0, STEP.1);
    let step = if in_rounds { ROUND } else { step };
    let count = run.names.len();
    let rect = Rect::new(LEFT, TOP, step * moments as f32, LANE * count as f32);
    let lanes = Lanes { rect, count, from_us: 0, to_us: moments as u64 };
    let mut scene = Scene::default();
    scene.clear(rect.right(), rect.bottom());
    let mut drawing = Drawing { run, lanes, step, in_rounds, written: Vec::new() };
    drawing.draw_ground(&mut scene);
    drawing.draw_letters(&mut scene);
    drawing.draw_events(&mut scene);
    for (at, line) in run.lines.iter().enumerate() {
        let column = Rect { x: rect.x + step * at as f32, w: step, y: 0.0, h: scene.height };
        scene.add_hit(Hit::new(ScheduleTarget::Step(at), line, column));
    }
    scene
}

/// What of an event is a message, arrived or lost.
fn letter(what: &EventKind) -> Option<&MessageInfo> {
    match what {
        EventKind::Arrival(letter, _) | EventKind::Loss(letter) => Some(letter),
        _ => None,
    }
}

struct Drawing<'a> {
    run: &'a Witness,
    lanes: Lanes,
    step: f32,
    /// Whether many things happen at a moment.
    in_rounds: bool,
    /// At which moment and lane something is written already, and whether under the lane.
    written: Vec<(usize, NodeId, bool)>,
}

impl Drawing<'_> {
    /// Where a process is at a moment: in the middle of its column.
    fn place(&self, node: NodeId, moment: usize) -> Point {
        let x = self.lanes.x(moment as u64) + self.step / 2.0;
        Point::new(x, self.lanes.y(node.index()))
    }

    /// The numbers of the moments, the lanes, and what is repeated for ever.
    fn draw_ground(&self, scene: &mut Scene) {
        let rect = self.lanes.rect;
        if let Some(cycle) = self.run.cycle {
            let left = self.lanes.x(cycle as u64);
            let top = TOP - 16.0;
            let again = Rect::new(left, top, rect.right() - left, rect.bottom() - top);
            scene.rect(again, 4.0, Style::fill(Token::Line).alpha(110));
            let words = metrics::ellipsize("repeats forever", SMALL.font, again.w - 8.0);
            scene.text(Point::new(again.x + 6.0, TOP - 4.0), words, TextStyle::new(11.0));
        }
        for moment in 1..self.run.lines.len() {
            let name = if self.in_rounds { format!("round {moment}") } else { moment.to_string() };
            scene.text(Point::new(self.place(NodeId(0), moment).x, 16.0), name, SMALL.muted());
        }
        for (node, name) in (0..).map(NodeId).zip(&self.run.names) {
            let y = self.lanes.y(node.index());
            let at = Point::new(6.0, y);
            scene.text_middle(at, name, TextStyle::new(13.0).bold());
            if let Some(input) = self.run.inputs.get(node.index()..=node.index()) {
                let beside =
                    at.offset(metrics::text_width(name, TextStyle::new(13.0).bold().font), 0.0);
                scene.text_middle(beside, format!(": {input}"), TextStyle::new(13.0));
            }
            self.draw_lane(scene, node);
        }
    }

    /// A process's lane, dotted while it is down.
    fn draw_lane(&self, scene: &mut Scene, node: NodeId) {
        let (rect, y) = (self.lanes.rect, self.lanes.y(node.index()));
        let (mut from, mut up) = (rect.x, true);
        let mut draw = |to: f32, up: bool| {
            let style = Style::stroke(if up { Token::Line } else { Token::Gray }, 1.5);
            let style = if up { style } else { style.dotted() };
            scene.line(Point::new(from, y), Point::new(to, y), style);
            from = to;
        };
        for (moment, event) in self.run.events.iter().filter(|(_, event)| event.node == node) {
            let x = self.place(node, *moment).x;
            match event.what {
                EventKind::Absence => draw(rect.x, up),
                EventKind::Crash | EventKind::Recovery => draw(x, up),
                _ => continue,
            }
            up = matches!(event.what, EventKind::Recovery);
        }
        draw(rect.right(), up);
    }

    /// Whether a message stands out among those of its moment.
    fn is_told(&self, letter: &MessageInfo) -> bool {
        !self.in_rounds || self.run.faulty.contains(letter.from)
    }

    /// The colour of a message's way.
    fn token(&self, letter: &MessageInfo) -> Token {
        match self.run.faulty.contains(letter.from) {
            true => Token::Red,
            false if self.in_rounds => Token::Gray,
            false => Token::Ink,
        }
    }

    /// The ways of messages, those that stand out last.
    fn draw_letters(&self, scene: &mut Scene) {
        let letters = self.run.events.iter().filter_map(|(moment, event)| {
            let lost = matches!(event.what, EventKind::Loss(_));
            Some((letter(&event.what)?, self.place(event.node, *moment), lost))
        });
        let (told, others): (Vec<_>, Vec<_>) = letters.partition(|(one, ..)| self.is_told(one));
        for (letter, to, lost) in others.into_iter().chain(told) {
            let (from, token) = (self.place(letter.from, letter.sent), self.token(letter));
            let end = if lost { from.lerp(to, 0.5) } else { to };
            let width = if self.is_told(letter) { 1.5 } else { 1.0 };
            scene.line(from, end, Style::stroke(token, width));
            if lost {
                scene.mark(end, Shape::Cross, 4.0, Style::stroke(Token::Red, 1.75));
            } else {
                scene.arrow_head(from, end, 4.0, Style::fill(token));
            }
        }
    }

    /// What messages say, what else happens to processes, and what they come to.
    fn draw_events(&mut self, scene: &mut Scene) {
        let run = self.run;
        for (moment, event) in &run.events {
            let (node, at) = (event.node, self.place(event.node, *moment));
            match &event.what {
                EventKind::Arrival(letter, _) | EventKind::Loss(letter) if self.is_told(letter) => {
                    let under = letter.from < node;
                    let lettering = SMALL.token(self.token(letter));
                    self.write(scene, (*moment, node, under), &letter.says, lettering);
                }
                EventKind::Timeout(_, does) => {
                    scene.mark(at, Shape::Diamond, 5.0, Style::fill(Token::Ink));
                    self.write(scene, (*moment, node, false), does, SMALL);
                }
                EventKind::Crash => {
                    scene.mark(at, Shape::Cross, 6.0, Style::stroke(Token::Red, 2.25));
                }
                EventKind::Absence => {
                    let start = self.place(node, 0);
                    scene.mark(start, Shape::Cross, 6.0, Style::stroke(Token::Red, 2.25));
                }
                _ => {}
            }
            if let Some(result) = &event.result {
                let style = Style::fill(Token::Yellow).outlined(Token::Ink, 1.25);
                scene.mark(at, Shape::Circle, 5.0, style);
                self.write(scene, (*moment, node, true), result, SMALL.bold());
            }
        }
    }

    /// Writes beside a lane, on the other side where something stands on this one.
    fn write(
        &mut self,
        scene: &mut Scene,
        (moment, node, under): (usize, NodeId, bool),
        text: &str,
        lettering: TextStyle,
    ) {
        let free = |under: &bool| !self.written.contains(&(moment, node, *under));
        let Some(under) = [under, !under].into_iter().find(free) else { return };
        self.written.push((moment, node, under));
        let at = self.place(node, moment).offset(0.0, if under { 19.0 } else { -11.0 });
        let text = metrics::ellipsize(text, lettering.font, self.step - 4.0);
        if text.is_empty() {
            return;
        }
        // Lines that cross it leave it readable.
        let half = metrics::text_width(&text, lettering.font) / 2.0 + 2.0;
        let ground = Rect::around(at.offset(0.0, -4.0), half, 6.0);
        scene.rect(ground, 2.0, Style::fill(Token::Surface).alpha(200));
        scene.text(at, text, lettering);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    use machine::Progress;
    use scene::Item;

    /// What is written in the picture of the first violation of a model.
    fn texts(spec: &str) -> Vec<String> {
        let mut exploration = models::start(spec, 100_000).expect("a model");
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
    fn a_run_shows_what_is_sent_and_what_comes_of_it() {
        let has = |texts: &[String], wanted: &[&str]| {
            wanted
                .iter()
                .for_each(|text| assert!(texts.iter().any(|t| t == text), "{text}: {texts:?}"));
        };
        has(&texts("wait-one"), &["A", ": 0", "x=1", "decides 0", "decides 1"]);
        has(&texts("always-zero"), &["decides 0"]);
        has(&texts("ben-or"), &["repeats forever", "R(1, 0)"]);
        has(&texts("register write-back=never"), &["writes 1", "reads", "answers 0", "answers 1"]);
        has(&texts("flood-set n=3 f=1 rounds=1"), &["round 1", "decides 0", "decides 1"]);
    }
}
