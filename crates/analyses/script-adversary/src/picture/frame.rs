//! Draws the lanes, the axes below them, and the phases and the valency above them.

use super::Picture;
use super::layout::ROW;
use crate::nodes::node_name;
use crate::recording::Valency;
use crate::replay::Outcome;
use crate::step::Step;
use i18n::tr;
use scene::label::first_fit;
use scene::{Color, Point, Rect, Shape, Style, TEXT, TextStyle, metrics, space_time};

/// The smallest distance between two numbers of the step axis, in pixels.
const TICK_DISTANCE: f32 = 30.0;
/// The heights of the key, of the run's configurations, and of those that the adversary avoids.
const KEY_Y: f32 = 10.0;
const STRIP_Y: f32 = 28.0;
const AVOIDED_Y: f32 = 42.0;

/// Returns the mark of a configuration, as in the diagram `bivalence`.
fn glyph(valency: Valency) -> (Shape, Style, f32) {
    match valency {
        Valency::Both => (Shape::Diamond, Style::fill(Color::Purple), 1.0),
        Valency::Zero => (Shape::Circle, Style::fill(Color::Green), 0.8),
        Valency::One => (Shape::Square, Style::fill(Color::Orange), 0.8),
    }
}

impl Picture<'_> {
    pub(super) fn draw_frame(&mut self) {
        let lanes = self.layout.lanes.rect;
        let width = self.layout.step_width.clamp(3.0, 60.0);
        let column = Rect { x: self.layout.x(self.shown) - width / 2.0, w: width, ..lanes };
        self.scene.rect(column, 0.0, Style::fill(Color::Gray).alpha(30));
        for node in self.replay.recording.run.world.nodes() {
            let letter = node_name(node);
            let name =
                if self.layout.is_wide { format!("{letter} ({node})") } else { letter.into() };
            let name_box = (node.into(), 3.0, lanes.x - 8.0);
            space_time::draw_lane(&mut self.scene, &self.layout.lanes, name_box, &name, false);
        }
        self.draw_axes();
        self.draw_phases();
        self.draw_valency();
    }

    /// Writes the first text that stays clear of the other texts, shifted into the picture.
    fn write(&mut self, center: Point, texts: &[&str], style: TextStyle) {
        let bounds = self.scene.bounds();
        _ = texts.iter().find_map(|text| {
            let half_width = metrics::text_width(text, style.font) / 2.0 + 2.0;
            let at = Point::new(center.x.min(bounds.w - half_width).max(half_width), center.y);
            first_fit(&mut self.scene, bounds, at, &[text], style.middle())
        });
    }

    /// Numbers the steps, and gives the time after each wait that has room.
    fn draw_axes(&mut self) {
        let (steps, style) = (&self.replay.recording.run.steps, TEXT.muted());
        let y = self.layout.lanes.rect.bottom() + ROW / 2.0 + 1.0;
        self.write(Point::new(0.0, y), &[tr!("Step")], style);
        let is_apart =
            |interval: &usize| *interval as f32 * self.layout.step_width >= TICK_DISTANCE;
        let interval = [1, 2, 5, 10, 20, 50, 100, 200].into_iter().find(is_apart).unwrap_or(500);
        for step in (interval..=steps.len()).step_by(interval) {
            self.write(Point::new(self.layout.x(step), y), &[&step.to_string()], style);
        }
        if !self.layout.has_clock {
            return;
        }
        self.write(Point::new(0.0, y + ROW), &[tr!("Time")], style);
        let (mut times, mut now) = (vec![(0, 0)], 0);
        for (index, step) in steps.iter().enumerate() {
            if let Step::Wait(ms) = step {
                now += u64::from(*ms);
                times.push((index + 1, now));
            }
        }
        // The latest times matter most.
        for (step, ms) in times.into_iter().rev() {
            self.write(Point::new(self.layout.x(step), y + ROW), &[&tr!("{ms} ms")], style);
        }
    }

    /// Marks the repeating part, the moment of calm and the start of the final reads.
    fn draw_phases(&mut self) {
        let (recording, lanes) = (&self.replay.recording, self.layout.lanes.rect);
        if let Some(first) = self.replay.repeats_from() {
            let (long, short) = match &self.replay.outcome {
                Outcome::Stalled { evidence, .. } => (
                    tr!("repeated {count} more times", count = evidence.repetitions),
                    tr!("repeated"),
                ),
                _ => (tr!("repeats forever").to_owned(), tr!("repeats")),
            };
            self.draw_bracket((first, recording.end()), &[&long, short], Color::Red);
        }
        for step in 1..=self.shown {
            let (texts, color) = match recording.step(step) {
                Step::Calm => ([tr!("the network is calm"), tr!("calm")], Color::Green),
                Step::Settle => ([tr!("final reads"), tr!("reads")], Color::Muted),
                _ => continue,
            };
            let top = Point::new(self.layout.x(step), lanes.y);
            self.scene.line(top, top.offset(0.0, lanes.h), Style::stroke(color, 1.5).dashed());
            self.write(top.offset(0.0, -ROW / 2.0 - 2.0), &texts, TEXT.bold().color(color));
            if recording.step(step) == Step::Settle && recording.settling_cycle > 0 {
                let steps = (step - recording.settling_cycle, step - 1);
                let texts = [tr!("can repeat forever"), tr!("repeats")];
                self.draw_bracket(steps, &texts[usize::from(!self.layout.is_wide)..], color);
            }
        }
    }

    fn draw_bracket(&mut self, (first, last): (usize, usize), texts: &[&str], color: Color) {
        let y = self.layout.lanes.rect.y - 1.0;
        let [from, to] = [first, last + 1].map(|step| Point::new(self.layout.left(step), y));
        let corners = [from.offset(0.0, 5.0), from, to, to.offset(0.0, 5.0)];
        self.scene.path().polyline(corners).draw(Style::stroke(color, 2.0));
        let center = from.lerp(to, 0.5).offset(0.0, -ROW / 2.0 - 1.0);
        self.write(center, texts, TEXT.bold().color(color));
    }

    fn draw_glyph(&mut self, at: Point, valency: Valency, size: f32) {
        let (shape, style, scale) = glyph(valency);
        self.scene.mark(at, shape, size * scale, style);
    }

    /// Draws the run's configurations as a strip. A branch leads to each one that the adversary has
    /// avoided. Where marks would overlap, only the first is drawn.
    fn draw_valency(&mut self) {
        let Outcome::Stalled { delays, .. } = &self.replay.outcome else { return };
        let moments = self.replay.moments.iter().enumerate();
        let taken: Vec<_> = moments.filter_map(|(step, it)| Some((step, it.valency?))).collect();
        let only = |value: u8| if value == 0 { Valency::Zero } else { Valency::One };
        let avoided: Vec<_> = delays.iter().map(|it| (it.step, only(it.value))).collect();
        let size = (self.layout.step_width / 2.4).clamp(3.5, 6.0);
        for (marks, y) in [(&avoided, AVOIDED_Y), (&taken, STRIP_Y)] {
            let mut previous: Option<(f32, Valency)> = None;
            let shown = self.shown;
            for &(step, valency) in marks.iter().filter(|(step, _)| *step <= shown) {
                let at = Point::new(self.layout.x(step), y);
                if previous.is_some_and(|(x, last)| last == valency && at.x - x < 2.3 * size) {
                    continue;
                }
                if y > STRIP_Y {
                    let fork = Point::new(self.layout.x(step - 1), STRIP_Y);
                    self.scene.line(fork, at, Style::stroke(Color::Gray, 1.25));
                }
                self.draw_glyph(at, valency, size);
                previous = Some((at.x, valency));
            }
        }
        self.draw_key(|valency| taken.iter().chain(&avoided).any(|(_, it)| *it == valency));
    }

    fn draw_key(&mut self, occurs: impl Fn(Valency) -> bool) {
        let entries = [
            (Valency::Both, [tr!("Bivalent: 0 and 1 are both possible"), tr!("0 or 1 possible")]),
            (Valency::Zero, [tr!("Look-ahead finds only 0"), tr!("only 0 found")]),
            (Valency::One, [tr!("Look-ahead finds only 1"), tr!("only 1 found")]),
        ];
        let (mut x, bounds) = (10.0, self.scene.bounds());
        let wording = usize::from(bounds.w < 600.0);
        for (valency, texts) in entries.into_iter().filter(|(valency, _)| occurs(*valency)) {
            let at = Point::new(x, KEY_Y);
            let texts = &texts[wording..];
            let text =
                first_fit(&mut self.scene, bounds, at.offset(10.0, 0.0), texts, TEXT.muted());
            if let Some(text) = text {
                self.draw_glyph(at, valency, 5.5);
                x = text.right() + 16.0;
            }
        }
    }
}
