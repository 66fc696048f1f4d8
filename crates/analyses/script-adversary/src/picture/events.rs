//! Draws the events on the lanes: requests, proposals, decisions, faults and the violation.

use super::Picture;
use super::labels::{self, Label, Rank};
use crate::explanation::set_text;
use crate::replay::Outcome;
use crate::stall::Unmet;
use crate::step::Step;
use crate::world::{Request, Violation, World};
use challenge_format::Workload;
use i18n::tr;
use scene::{Color, Point, Rect, Shape, Style, TEXT};

/// The share of a lane's height that a partition shades on each side of the lane's line.
const PARTITION_HALF_SHARE: f32 = 0.46;
/// The height of a lane, in pixels, below which a label between two lanes could belong to either.
const LOW_LANE: f32 = 50.0;

/// Returns the long and the short label of a request.
fn request_texts(world: &World, request: &Request) -> [String; 2] {
    let value = request.value;
    match (world.model.workload, request.is_write, request.is_answered) {
        (Workload::Set, true, _) => [tr!("add {value}"), format!("+{value}")],
        (Workload::Set, false, true) => {
            let set = set_text(&world.requests, request);
            [tr!("read {value}", value = set), set]
        }
        (Workload::Set, false, false) => {
            [tr!("read the set").into(), tr!("request" => "read").into()]
        }
        (_, true, _) => [tr!("write x = {value}"), tr!("write {value}")],
        (_, false, true) => [tr!("read x = {value}"), tr!("read {value}")],
        (_, false, false) => [tr!("read x").into(), tr!("request" => "read").into()],
    }
}

impl Picture<'_> {
    /// Returns the first and the last step of each period, up to the shown step, in which the
    /// system has a property.
    fn periods(&self, property: impl Fn(&World) -> bool) -> Vec<(usize, usize)> {
        let worlds = &self.replay.recording.worlds[..=self.shown];
        let periods = worlds.chunk_by(|a, b| property(a) == property(b));
        let steps = |period: &[World]| {
            let first = usize::from(period[0].next.step);
            (first, first + period.len() - 1)
        };
        periods.filter(|period| property(&period[0])).map(steps).collect()
    }

    /// Returns the box on a lane that covers some steps.
    fn band(&self, node: u8, (first, last): (usize, usize), half_height: f32) -> Rect {
        let margin = (self.layout.step_width * 0.05).min(2.0);
        let (left, right) = (self.layout.left(first) + margin, self.layout.left(last + 1) - margin);
        Rect::new(left, self.layout.y(node) - half_height, right - left, 2.0 * half_height)
    }

    /// Returns the first and the last step that are shown of the request with this index.
    fn request_steps(&self, index: usize) -> (usize, usize) {
        let recording = &self.replay.recording;
        let first = recording.request_step(index).unwrap_or(0);
        let last = (first..self.shown).find(|step| {
            let next = &recording.worlds[step + 1];
            let Request { node, is_abandoned, .. } = next.requests[index];
            recording.worlds[*step].requests[index].is_answered
                || is_abandoned
                || next.crashed.contains(node)
        });
        (first, last.unwrap_or(self.shown))
    }

    /// Returns true if a request's box covers a node's step.
    pub(super) fn is_in_band(&self, node: u8, step: usize) -> bool {
        let worlds = &self.replay.recording.worlds;
        let is_open = |step: usize| worlds[step].open_request(node).is_some();
        let begins =
            || matches!(self.replay.recording.step(step), Step::Write { .. } | Step::Read { .. });
        step > 0 && (is_open(step - 1) || is_open(step) || begins())
    }

    /// Draws the partitions, the times when nodes are down, and the requests.
    pub(super) fn draw_periods(&mut self) {
        let world = &self.replay.recording.worlds[self.shown];
        for node in world.nodes() {
            for steps in self.periods(|world| world.isolated.contains(node)) {
                let rect = self.band(node, steps, self.layout.lane_height * PARTITION_HALF_SHARE);
                self.scene.rect(rect, 4.0_f32.min(rect.w / 2.0), Style::fill(Color::Red).alpha(22));
                let long = tr!("cut off by a partition");
                let fits = labels::width(long) <= rect.w / 2.0;
                let text = if fits { long } else { tr!("cut off") };
                let at = Point::new(rect.x + labels::width(text) / 2.0, rect.center().y);
                self.note(at, Rank::Event, text.to_owned(), Color::Red);
            }
            for steps in self.periods(|world| world.crashed.contains(node)) {
                let rect = self.band(node, steps, self.layout.half_band() / 2.0);
                self.scene.rect(rect, 0.0, Style::fill(Color::Gray).alpha(70));
            }
        }
        for (index, request) in world.requests.iter().enumerate() {
            let rect = self.band(request.node, self.request_steps(index), self.layout.half_band());
            let is_wrong = self.shown == self.replay.recording.end() && self.is_violating(index);
            let (color, radius) =
                (if is_wrong { Color::Red } else { Color::Cyan }, rect.w.min(8.0));
            let outline = Style::stroke(color, 1.5);
            let outline = if request.is_answered { outline } else { outline.dashed() };
            for style in [Style::fill(Color::Surface), Style::fill(color).alpha(28), outline] {
                self.scene.rect(rect, radius / 2.0, style);
            }
            self.labels.keep_free(rect);
            let [long, short] = request_texts(world, request);
            let fits = |text: &&String| labels::width(text) - 6.0 <= rect.w && rect.h >= 14.0;
            let inside = [&long, &short].into_iter().find(fits).cloned();
            match inside {
                Some(text) => self.scene.text_middle(rect.center(), text, TEXT.middle()),
                None => {
                    let rank = if is_wrong { Rank::Decisive } else { Rank::Event };
                    let text = if world.model.workload == Workload::Set { long } else { short };
                    self.note(rect.center(), rank, text, Color::Ink);
                }
            }
        }
    }

    /// Returns true if the request with this index violates a goal.
    fn is_violating(&self, index: usize) -> bool {
        match self.replay.violation() {
            Some(Violation::Stuck { node, .. }) => {
                self.replay.recording.run.world.open_request(*node) == Some(index)
            }
            Some(
                Violation::Unwritten { read, .. }
                | Violation::NotLinearizable { read, .. }
                | Violation::Diverged { read, .. }
                | Violation::Repeated { read, .. }
                | Violation::Missing { read, .. }
                | Violation::Overwritten { read, .. },
            ) => *read == index,
            _ => false,
        }
    }

    /// Asks for a label near a point of a lane.
    fn note(&mut self, at: Point, rank: Rank, text: String, color: Color) {
        self.labels.add(Label::near(at, self.layout.half_band(), rank, text, color));
    }

    /// Draws a mark on a lane, with a label.
    fn mark(&mut self, at: Point, (shape, style): (Shape, Style), text: String, color: Color) {
        self.scene.mark(at, shape, 4.5, style);
        self.labels.keep_free(Rect::around(at, 4.0, 4.0));
        let mut label = Label::near(at, self.layout.half_band(), Rank::Event, text, color);
        if self.layout.lane_height < LOW_LANE {
            let beside = at.offset(-labels::width(&label.text) / 2.0 - 6.0, 0.0);
            label.spots.splice(0..0, [beside, beside.lerp(at, 2.0)]);
        }
        self.labels.add(label);
    }

    /// Marks the decisions, the proposals, the crashes, the restarts and the end of the run.
    pub(super) fn draw_events(&mut self) {
        let recording = &self.replay.recording;
        for node in recording.run.world.nodes() {
            let Some(step) = recording.decision_step(node) else { continue };
            let value = recording.worlds[step].decisions[usize::from(node)];
            if let Some(value) = value.filter(|_| step <= self.shown) {
                let mark = (Shape::Circle, Style::stroke(Color::Ink, 1.5).filled(Color::Yellow));
                self.mark(self.layout.point(node, step), mark, tr!("decides {value}"), Color::Ink);
            }
        }
        for step in 1..=self.shown {
            let (node, mark, text, color) = match recording.step(step) {
                Step::Propose { node, value } => {
                    let mark = (Shape::Square, Style::fill(Color::Cyan));
                    (node, mark, tr!("input {value}"), Color::Ink)
                }
                Step::Crash(node) => {
                    let mark = (Shape::Cross, Style::stroke(Color::Ink, 2.5));
                    (node, mark, tr!("crashes").to_owned(), Color::Ink)
                }
                Step::Restart(node) => {
                    let mark = (Shape::Triangle, Style::fill(Color::Ink));
                    (node, mark, tr!("restarts").to_owned(), Color::Ink)
                }
                _ => continue,
            };
            self.mark(self.layout.point(node, step), mark, text, color);
        }
        if let Some(step) = self.replay.turning_point.filter(|step| *step <= self.shown)
            && let Some((node, _)) = recording.input(step)
        {
            let at = self.layout.point(node, step);
            self.scene.circle(at, 7.0, Style::stroke(Color::Red, 2.0));
            self.note(at, Rank::Verdict, tr!("turning point").to_owned(), Color::Red);
        }
        if let Some((node, text)) = self.verdict().filter(|_| self.shown == recording.end()) {
            let at = self.layout.point(node, self.shown);
            if !self.is_in_band(node, self.shown) {
                self.scene.circle(at, 4.0, Style::fill(Color::Red));
            }
            self.note(at, Rank::Verdict, text, Color::Red);
        }
    }

    /// Returns the node at which the run fails, and a label for that failure.
    fn verdict(&self) -> Option<(u8, String)> {
        let (recording, line) = (&self.replay.recording, self.replay.line);
        let violation = match &self.replay.outcome {
            Outcome::Violated(violation) => violation,
            Outcome::Stalled { evidence, .. } => {
                let Unmet::Waiting(node) = evidence.unmet else { return None };
                return Some((node, tr!("still waits").to_owned()));
            }
            Outcome::Played => return None,
        };
        let text = match *violation {
            Violation::Stuck { node, .. } => return Some((node, tr!("waits forever").to_owned())),
            Violation::Disagreement { value, .. } if self.replay.turning_point.is_some() => {
                tr!("decides {value}")
            }
            // The two arms cannot be merged, because their values have different types.
            Violation::Disagreement { value, .. } => tr!("line {line}: decides {value}"),
            Violation::Unproposed { value, .. } => tr!("line {line}: decides {value}"),
            Violation::Error(_) => tr!("error in line {line}"),
            _ => tr!("line {line}"),
        };
        Some((recording.input(recording.end())?.0, text))
    }
}
