//! Draws the first round of Ben-Or's protocol up to the playhead, with one lane for each process.
//! If each process has a coin, the second round follows, which shows the effect of the tosses.
//!
//! The columns are the *stages*: the vote, the report, and then the decision or the next vote.
//! A message that counts is an arrow to the next column. One that may still count is a
//! dotted line. An overtaken message stops on its way, and appears only if its receiver misses it.

use super::Picture;
use crate::execution::{Execution, PendingMessage};
use crate::game::{name, nodes};
use crate::params::{CoinRule, Protocol};
use crate::protocol::Msg;
use crate::sketch;
use diagram_kit::agreement::notation::{self, circle};
use diagram_kit::sketch::draw_disc;
use figure::sketch::{Fill, Value};
use i18n::tr;
use machine::NodeId;
use protocols::consensus::Note;
use protocols::consensus::ben_or::Payload;
use scene::{Color, Hit, Point, Rect, Scene, Style, TEXT, TextStyle};

/// The number of stages from one vote to the next.
const STAGES: u32 = 2;

/// The radii of a process and of a message.
const RADIUS: f32 = 17.0;
const MESSAGE_RADIUS: f32 = 10.0;
const HEARD: Style = Style::stroke(Color::Ink, 2.0);
const DELAYED: Style = Style::stroke(Color::Red, 1.5).dashed();

fn is_report(stage: u32) -> bool {
    stage % STAGES == 1
}

/// Returns the value of a message, if it belongs to this stage.
fn carried(message: &PendingMessage, stage: u32) -> Option<Value> {
    let Msg::BenOr(message) = message.payload else { return None };
    let is_vote = matches!(message.payload, Payload::Report(_));
    let belongs = message.round == stage / STAGES + 1 && is_vote != is_report(stage);
    Some(notation::ben_or(message).filter(|_| belongs)?.0)
}

/// The round's data and the rectangle through the centres of its outer circles.
struct Round<'a> {
    picture: &'a Picture<'a>,
    /// The messages that have arrived in time.
    heard: Vec<PendingMessage>,
    grid: Rect,
    /// The last stage.
    last: u32,
}

pub fn draw(picture: &Picture<'_>, scene: &mut Scene, area: Rect) {
    if picture.params.protocol != Protocol::BenOr {
        let notice = tr!("This picture needs the protocol that votes in rounds.");
        scene.fit_text(area, &[notice], TEXT.muted().middle());
        return;
    }
    let area = area.centered(area.w.min(580.0), area.h.min(380.0));
    let arrived = (0..picture.snapshot.step).filter_map(|step| picture.run.message(step));
    let grid = Rect::new(area.x + 46.0, area.y + 78.0, area.w - 88.0, area.h - 148.0);
    let last = if picture.params.toss == CoinRule::Local { 2 * STAGES } else { STAGES };
    let round = Round { picture, heard: arrived.filter(|it| it.is_ready).collect(), grid, last };
    let half_width = (grid.w / last as f32 / 2.0).min(40.0);
    for stage in 0..=last {
        let at = Point::new(round.at(NodeId(0), stage).x, area.y + 22.0);
        let room = Rect::around(at, half_width, 17.0);
        scene.fit_text(room, &[round.title(stage)], TEXT.bold().middle());
    }
    nodes().for_each(|node| round.draw_lane(scene, node));
    let mut delayed = Vec::new();
    for stage in 0..last {
        nodes().for_each(|node| delayed.extend(round.draw_broadcast(scene, node, stage)));
    }
    if delayed.is_empty() {
        return;
    }
    for (at, text) in delayed {
        scene.circle(at, MESSAGE_RADIUS, Style::stroke(Color::Red, 1.5).filled(Color::Surface));
        scene.text_middle(at, text, TEXT.bold().middle().color(Color::Red));
    }
    for (dx, style, label) in [(-125.0, HEARD, tr!("in time")), (15.0, DELAYED, tr!("delayed"))] {
        let at = Point::new(grid.center().x + dx, area.bottom() - 10.0);
        scene.line(at, at.offset(28.0, 0.0), style);
        scene.text_middle(at.offset(36.0, 0.0), label, TEXT.muted());
    }
}

impl Round<'_> {
    fn at(&self, node: NodeId, stage: u32) -> Point {
        let Rect { x, y, w, h } = self.grid;
        Point::new(x + w * stage as f32 / self.last as f32, y + h * f32::from(node.0) / 2.0)
    }

    fn title(&self, stage: u32) -> &'static str {
        let reached = || nodes().filter_map(|node| self.value(node, stage));
        let all_decided = reached().next().is_some() && reached().all(|it| it.fill == Fill::Solid);
        let repeats =
            |node| self.value(node, stage).is_some_and(|it| Some(it) == self.value(node, 0));
        match stage {
            0 => tr!("Vote"),
            _ if is_report(stage) => tr!("Report"),
            _ if all_decided => tr!("Decision"),
            _ if nodes().all(repeats) => tr!("Same votes again"),
            _ => tr!("Next vote"),
        }
    }

    /// Returns the execution after each delivery up to the playhead.
    fn past(&self) -> impl Iterator<Item = &Execution> {
        self.picture.run.executions[..=self.picture.snapshot.step as usize].iter()
    }

    /// Returns the value of a process at a stage, if it has come that far.
    fn value(&self, node: NodeId, stage: u32) -> Option<Value> {
        self.past().find_map(|execution| {
            if stage == 0 || is_report(stage) {
                let sent = execution.messages();
                return sent.iter().filter(|it| it.from == node).find_map(|it| carried(it, stage));
            }
            let summary = execution.summaries().swap_remove(node.index());
            let vote = summary.value.filter(|_| summary.round > Some(stage / STAGES));
            let decision = summary.decided.map(|value| circle(value, Fill::Solid));
            decision.or_else(|| Some(circle(vote?, Fill::Hollow)))
        })
    }

    /// Names the source of a process's vote at a stage, if that is a coin or the default 0.
    fn source(&self, node: NodeId, stage: u32) -> Option<String> {
        let has_voted = |it: &&Execution| it.summaries()[node.index()].round > Some(stage / STAGES);
        let notes = self.past().find(has_voted).filter(|_| !is_report(stage))?.notes();
        let value = notes.iter().find_map(|(by, note)| match note {
            Note::Flipped(value) if *by == node => Some(notation::bit(*value)),
            _ => None,
        })?;
        match self.picture.params.toss {
            CoinRule::Local => Some(tr!("coin: {value}")),
            CoinRule::Zero => Some(tr!("default: {value}")),
            _ => None,
        }
    }

    fn draw_lane(&self, scene: &mut Scene, node: NodeId) {
        let start = self.at(node, 0);
        scene.line(start, self.at(node, self.last), Style::stroke(Color::Line, 1.25));
        let room = Rect::around(start.offset(-RADIUS - 15.0, 0.0), 13.0, 12.0);
        scene.fit_text(room, &[&name(node)], TextStyle::new(15.0).bold().middle());
        scene.add_hit(Hit::new(sketch::target(node), name(node), room));
        for stage in 0..=self.last {
            let at = self.at(node, stage);
            if let Some(value) = self.value(node, stage) {
                let ink = draw_disc(scene, Rect::around(at, RADIUS, RADIUS), &value);
                scene.text_middle(at, value.text, TextStyle::new(16.0).bold().middle().color(ink));
            }
            if let Some(label) = self.source(node, stage) {
                let side = if node.0 == 0 { -1.0 } else { 1.0 };
                let at = at.offset(0.0, side * (RADIUS + 11.0));
                scene.text_middle(at, label, TEXT.bold().middle());
            }
        }
    }

    /// Returns true if a process has not heard a value that would bring it closer to a decision:
    /// a vote that equals its own, or a report of a majority.
    fn misses(&self, node: NodeId, stage: u32, value: &Value) -> bool {
        let helps = if is_report(stage) {
            value.fill == Fill::Pale
        } else {
            self.value(node, stage).as_ref() == Some(value)
        };
        let mut inbox = self.heard.iter().filter(|it| it.to == node);
        helps && inbox.all(|it| carried(it, stage).as_ref() != Some(value))
    }

    /// Returns the place and the text of each delayed message, which belongs on top of all arrows.
    fn draw_broadcast(&self, scene: &mut Scene, from: NodeId, stage: u32) -> Vec<(Point, String)> {
        let mut delayed = Vec::new();
        let Some(value) = self.value(from, stage) else { return delayed };
        for to in nodes().filter(|to| *to != from) {
            let is_it = |it: &PendingMessage| {
                (it.from, it.to) == (from, to) && carried(it, stage).is_some()
            };
            let start = self.at(from, stage).offset(RADIUS + 1.0, 0.0);
            let goal = self.at(to, stage + 1).offset(-RADIUS - 2.0, 0.0);
            if self.heard.iter().any(is_it) {
                scene.line(start, goal.toward(start, 4.0), HEARD);
                scene.arrow_head(start, goal, 6.0, Style::fill(Color::Ink));
                continue;
            }
            if self.picture.snapshot.messages.iter().any(is_it) {
                scene.line(start, goal, Style::stroke(Color::Gray, 1.5).dotted());
                continue;
            }
            if !self.misses(to, stage, &value) {
                continue;
            }
            // Each share keeps a message away from the points where other arrows cross its way.
            let share = match (from.0, to.0) {
                (1, _) | (_, 1) => 0.75,
                _ => 0.8,
            };
            let stop = start.lerp(goal, share);
            scene.line(start, stop, DELAYED);
            delayed.push((stop, value.text.clone()));
        }
        delayed
    }
}
