//! Draws the events on the lanes: requests, proposals, decisions, faults and the violation.

use super::Picture;
use super::messages::shortened;
use crate::explanation::set_text;
use crate::replay::Outcome;
use crate::stall::Unmet;
use crate::step::Step;
use crate::world::{Request, Violation, World};
use challenge_format::Workload;
use i18n::tr;
use scene::space_time::{Band, Event, Label, OUTAGE, PARTITION, Rank};
use scene::{Color, Point, Rect, Style};

/// The share of a lane's height that a partition shades on each side of the lane's line.
const PARTITION_HALF_SHARE: f32 = 0.46;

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
    fn band(&self, node: u8, (first, last): (usize, usize)) -> Rect {
        let margin = (self.layout.step_width * 0.05).min(2.0);
        let (left, right) = (self.layout.left(first) + margin, self.layout.left(last + 1) - margin);
        self.painter.band_rect(self.layout.y(node), left, right)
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

    /// Shades the partitions, and adds the bands of the outages and the requests.
    pub(super) fn draw_periods(&mut self) {
        let world = &self.replay.recording.worlds[self.shown];
        for node in world.nodes() {
            for steps in self.periods(|world| world.isolated.contains(node)) {
                let (band, height) = (self.band(node, steps), self.layout.lanes.height());
                let rect = Rect::around(band.center(), band.w / 2.0, height * PARTITION_HALF_SHARE);
                self.scene.rect(rect, 4.0_f32.min(rect.w / 2.0), PARTITION);
                let long = tr!("cut off by a partition");
                let text = if Label::width(long) <= rect.w / 2.0 { long } else { tr!("cut off") };
                let at = Point::new(rect.x + Label::width(text) / 2.0, rect.center().y);
                self.note(at, Rank::Event, text.to_owned());
            }
            for steps in self.periods(|world| world.crashed.contains(node)) {
                let (rect, texts) = (self.band(node, steps), Vec::new());
                self.painter.bands.push(Band { rect, outline: OUTAGE, texts, note: None });
            }
        }
        for (index, request) in world.requests.iter().enumerate() {
            let rect = self.band(request.node, self.request_steps(index));
            let is_wrong = self.shown == self.replay.recording.end() && self.is_violating(index);
            let (color, rank) =
                if is_wrong { (Color::Red, Rank::Decisive) } else { (Color::Cyan, Rank::Event) };
            let outline = Style::stroke(color, 1.5);
            let outline = if request.is_answered { outline } else { outline.dashed() };
            let texts = request_texts(world, request);
            let note = shortened(&texts[usize::from(world.model.workload != Workload::Set)]);
            let (texts, note) = (texts.into(), Some((rank, note)));
            self.painter.bands.push(Band { rect, outline, texts, note });
            self.painter.occupied.push(rect);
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

    /// Asks for a red label near a point of a lane.
    fn note(&mut self, at: Point, rank: Rank, text: String) {
        self.painter.labels.push(self.painter.label_near(at, rank, text, Color::Red));
    }

    /// Marks the decisions, the proposals, the crashes, the restarts and the end of the run.
    pub(super) fn draw_events(&mut self) {
        let recording = &self.replay.recording;
        for node in recording.run.world.nodes() {
            let Some(step) = recording.decision_step(node) else { continue };
            let value = recording.worlds[step].decisions[usize::from(node)];
            if let Some(value) = value.filter(|_| step <= self.shown) {
                let (at, text) = (self.layout.point(node, step), tr!("decides {value}"));
                self.painter.draw_event(&mut self.scene, at, Event::Decision, text);
            }
        }
        for step in 1..=self.shown {
            let (node, event, text) = match recording.step(step) {
                Step::Propose { node, value } => (node, Event::Input, tr!("input {value}")),
                Step::Crash(node) => (node, Event::Crash, tr!("crashes").to_owned()),
                Step::Restart(node) => (node, Event::Restart, tr!("restarts").to_owned()),
                _ => continue,
            };
            self.painter.draw_event(&mut self.scene, self.layout.point(node, step), event, text);
        }
        if let Some(step) = self.replay.turning_point.filter(|step| *step <= self.shown)
            && let Some((node, _)) = recording.input(step)
        {
            let at = self.layout.point(node, step);
            self.scene.circle(at, 7.0, Style::stroke(Color::Red, 2.0));
            self.note(at, Rank::Verdict, tr!("turning point").to_owned());
        }
        if let Some((node, text)) = self.verdict().filter(|_| self.shown == recording.end()) {
            let at = self.layout.point(node, self.shown);
            if !self.painter.bands.iter().any(|band| band.rect.contains(at)) {
                self.scene.circle(at, 4.0, Style::fill(Color::Red));
            }
            self.note(at, Rank::Verdict, shortened(&text));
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
