//! Draws a replay as the sequence diagram of the other pages. Step n happens at second n.
//!
//! Each node has a horizontal *lane*. Messages are arrows between lanes. A *band* is a labelled box
//! on a lane, for a request, a proposal or a crash, and a *note* is a label above a lane. The
//! picture shows the run up to `shown_step`, and `worlds[n]` is the system after step n.

use crate::explanation::{request_text, short_request_text};
use crate::nodes::node_name;
use crate::recording::Flight;
use crate::replay::Replay;
use crate::world::{Violation, World};
use diagrams::kit::lanes::{MessageStyle, SpaceTime};
use diagrams::kit::sequence::{Band, Message, Sequence, TEXT};
use diagrams::kit::{first_fit, pill};
use i18n::tr;
use machine::{NodeId, Time};
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Shape, Style, Target, Token};
use serde::Serialize;

/// The smallest width of a step, in pixels. A longer run scrolls.
const STEP_WIDTH_MIN: f32 = 62.0;
/// The length of a band before its first step and after its last.
const BAND_OVERHANG: Time = Time::ms(450);
/// The largest number of characters in the label of a message.
const LABEL_MAX: usize = 18;

// Sizes in CSS pixels. The left margin holds the nodes' names, and the bottom margin the axis.
const MARGIN_LEFT: f32 = 58.0;
const MARGIN_RIGHT: f32 = 16.0;
const MARGIN_Y: f32 = 24.0;
const NAME_X: f32 = 4.0;
const NAME_WIDTH: f32 = 48.0;
/// The axis omits labels this close to its right edge, so its area is widened to keep them.
const AXIS_OVERHANG: f32 = 28.0;
/// The distance from the bottom of the lanes to the baseline of the axis title.
const AXIS_TITLE_OFFSET: f32 = 17.0;
/// The height of a note above its lane.
const NOTE_OFFSET: f32 = 24.0;
/// The line above the repeating steps, and the height of its label above that line.
const CYCLE_LINE_Y: f32 = 21.0;
const CYCLE_LABEL_OFFSET: f32 = 11.0;

/// The share of a lane's height that a partition shades on each side of the lane's line.
const PARTITION_HALF_SHARE: f32 = 0.42;
const VISIBLE_STEPS_MIN: usize = 3;

const MESSAGE: MessageStyle = MessageStyle {
    symbol: "message",
    line: Style::stroke(Token::Blue, 1.5),
    head: (Shape::Circle, 3.0, Style::fill(Token::Blue)),
};

fn step_time(step: usize) -> Time {
    Time::s(step as u64)
}

/// Returns a band from the step `first` to the step `last`. `texts` has its labels, longest first.
fn band(node: u8, (first, last): (usize, usize), texts: Vec<String>, outline: Style) -> Band {
    let hit = Hit::pointer_only(
        Target::parse(&format!("band:{node}:{first}")),
        &texts[0],
        Rect::default(),
    );
    let period = (step_time(first).saturating_sub(BAND_OVERHANG), step_time(last) + BAND_OVERHANG);
    Band { node: NodeId(node), period, texts, outline, hit }
}

/// The point of a picture at which a reader can deliver a message or fire a timer.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Handle {
    /// The step, as a link writes it.
    pub step: String,
    /// The distance from the left edge, in CSS pixels.
    pub x: f32,
    /// The distance from the top edge, in CSS pixels.
    pub y: f32,
}

impl Replay {
    /// Returns the handles of the picture of the last step of a played run.
    #[must_use]
    pub fn handles(&self, (width, height): (f32, f32)) -> Vec<Handle> {
        let deliveries = self.moves.iter().filter(|it| it.step.starts_with('d')).zip(0_u8..);
        let rows = (height / 24.0).max(1.0) as u8;
        let handle = |(next, index): (&crate::moves::Move, u8)| Handle {
            step: next.step.clone(),
            x: width - 12.0 - 24.0 * f32::from(index / rows),
            y: 12.0 + 24.0 * f32::from(index % rows),
        };
        deliveries.map(handle).collect()
    }

    /// Draws the run up to a step.
    #[must_use]
    pub fn draw(&self, shown_step: usize, (width, height): (f32, f32)) -> Scene {
        let mut scene = Scene::default();
        let end = self.recording.run.steps.len();
        let shown_step = shown_step.min(end);
        scene.clear(width, height);
        let plot_width = (width - (MARGIN_LEFT + MARGIN_RIGHT)).max(STEP_WIDTH_MIN);
        let rect = Rect::new(MARGIN_LEFT, MARGIN_Y, plot_width, height - 2.0 * MARGIN_Y);
        let fitting_steps = (rect.w / STEP_WIDTH_MIN) as usize;
        let visible_steps = fitting_steps.min(end + 1).max(VISIBLE_STEPS_MIN);
        let from = step_time((shown_step + 1).saturating_sub(visible_steps));
        let (from_us, to_us) = (from.as_us(), (from + step_time(visible_steps)).as_us());
        let lanes = Lanes { rect, count: self.link.challenge.nodes.into(), from_us, to_us };
        let lane_of = (0..usize::from(self.link.challenge.nodes)).map(Some).collect();
        // The playhead is a little past the step, so that the step's messages are in flight.
        let plot = SpaceTime {
            steps: true,
            ..SpaceTime::new(lanes, lane_of, step_time(shown_step) + BAND_OVERHANG, 0)
        };
        let arrows =
            self.recording.flights.iter().zip(0..).map(|(arrow, id)| self.message(arrow, id));
        let is_visible = |message: &Message| {
            let (sender, receiver) = message.ends;
            message.sent <= step_time(shown_step) && message.until > from && sender != receiver
        };
        let messages = arrows.filter(is_visible).collect();
        let sequence = Sequence { plot, messages, bands: self.bands(shown_step) };

        self.draw_partitions(&mut scene, &sequence.plot.lanes, shown_step);
        sequence.plot.draw_axis(&mut scene, Rect { w: width + AXIS_OVERHANG, x: 0.0, ..rect });
        scene.text(
            Point::new(NAME_X, rect.bottom() + AXIS_TITLE_OFFSET),
            tr!("Step"),
            TEXT.muted(),
        );
        for node in 0..self.link.challenge.nodes {
            let name = format!("{} ({node})", node_name(node));
            sequence.draw_lane(&mut scene, (node.into(), NAME_X, NAME_WIDTH), &name, false);
        }
        sequence.draw_arrows_and_bands(&mut scene);
        self.draw_notes(&mut scene, &sequence.plot.lanes, shown_step);
        sequence.draw_labels(&mut scene, Vec::new(), &|message| {
            let label = &self.recording.flights[message.id as usize].label;
            match label.char_indices().nth(LABEL_MAX) {
                Some((offset, _)) => format!("{}\u{2026}", &label[..offset]),
                None => label.clone(),
            }
        });
        scene
    }

    /// Returns the arrow of a message. The arrow of an undelivered message ends after the run.
    fn message(&self, arrow: &Flight, id: u32) -> Message {
        let sent = step_time(arrow.origin.step.into());
        let ends = (NodeId(arrow.event.from.unwrap_or(arrow.event.to)), NodeId(arrow.event.to));
        let (until, lost, style) = match (arrow.arrival, arrow.loss) {
            (Some(step), _) => (step_time(step.into()), false, MESSAGE),
            (_, Some(step)) => (step_time(step.into()) + BAND_OVERHANG, true, MESSAGE),
            _ => {
                let line = Style::stroke(Token::Gray, 1.25).dashed();
                let head = (Shape::Circle, 3.0, Style::fill(Token::Gray));
                // The message is only halfway when the picture ends.
                let end = step_time(self.recording.run.steps.len() + 1);
                (end + (end - sent), false, MessageStyle { line, head, ..MESSAGE })
            }
        };
        Message { id, ends, sent, until, lost, style }
    }

    /// Returns the first step up to `shown_step` after which the system has a property.
    fn first_step_where(
        &self,
        shown_step: usize,
        property: impl Fn(&World) -> bool,
    ) -> Option<usize> {
        self.recording.worlds[..=shown_step].iter().position(property)
    }

    /// Returns the bands of the requests, the proposals and the crash. An unanswered request is
    /// dashed, and at the end of the run the request that violates a goal is red.
    fn bands(&self, shown_step: usize) -> Vec<Band> {
        let world = &self.recording.worlds[shown_step];
        let mut bands = Vec::new();
        let violating_request =
            match self.violation().cloned().unwrap_or(Violation::Stuck { node: u8::MAX, cycle: 0 })
            {
                _ if shown_step < self.recording.run.steps.len() => None,
                Violation::Stuck { node, .. } => world.open_request(node),
                Violation::Unwritten { read, .. }
                | Violation::NotLinearizable { read, .. }
                | Violation::Diverged { read, .. }
                | Violation::Repeated { read, .. }
                | Violation::Missing { read, .. }
                | Violation::Overwritten { read, .. } => Some(read),
                _ => None,
            };
        let crash_step = self.first_step_where(shown_step, |world| !world.crashed.is_empty());
        for (index, request) in world.requests.iter().enumerate() {
            let start = self
                .first_step_where(shown_step, |world| world.requests.len() > index)
                .unwrap_or(shown_step);
            let answer_step = self.first_step_where(shown_step, |world| {
                world.requests.get(index).is_some_and(|request| request.is_answered)
            });
            let step_before_crash =
                crash_step.filter(|_| world.crashed.contains(request.node)).map(|step| step - 1);
            let end = answer_step.or(step_before_crash).unwrap_or(shown_step);
            let token = if violating_request == Some(index) { Token::Red } else { Token::Cyan };
            let outline = Style::stroke(token, 1.5);
            let outline = if answer_step.is_some() { outline } else { outline.dashed() };
            let texts = vec![request_text(request), short_request_text(request)];
            bands.push(band(request.node, (start, end), texts, outline));
        }
        for (node, value) in (0..self.link.challenge.nodes).zip(world.proposals) {
            let step = self
                .first_step_where(shown_step, |world| world.proposals[usize::from(node)].is_some());
            let Some((step, value)) = step.zip(value) else { continue };
            let texts = vec![tr!("proposes {value}"), tr!("input {value}")];
            bands.push(band(node, (step, step), texts, Style::stroke(Token::Cyan, 1.5)));
        }
        let outline = Style::stroke(Token::Gray, 1.5).dashed();
        let crashed =
            |(node, step)| band(node, (step, shown_step), vec![tr!("crashed").to_owned()], outline);
        bands.extend(world.crashed.iter().next().zip(crash_step).map(crashed));
        bands
    }

    /// Shades the lane of a node while a partition isolates it.
    fn draw_partitions(&self, scene: &mut Scene, lanes: &Lanes, shown_step: usize) {
        let mut start = 0;
        for period in self.recording.worlds[..=shown_step].chunk_by(|a, b| a.isolated == b.isolated)
        {
            let end = start + period.len();
            let [left, right] =
                [start, end].map(|step| lanes.x(step_time(step).as_us()).max(lanes.rect.x));
            if let Some(node) = period[0].isolated.iter().next().filter(|_| left < right) {
                let half_height = lanes.height() * PARTITION_HALF_SHARE;
                let rect = Rect::new(
                    left,
                    lanes.y(node.into()) - half_height,
                    right - left,
                    2.0 * half_height,
                );
                scene.rect(rect, 4.0, Style::fill(Token::Red).alpha(22));
                let (inset_x, inset_y) = (6.0, 10.0);
                let position = Point::new(left + inset_x, rect.bottom() - inset_y);
                first_fit(
                    scene,
                    rect,
                    position,
                    &[tr!("cut off by a partition"), tr!("cut off")],
                    TEXT.token(Token::Red),
                );
            }
            start = end;
        }
    }

    /// Labels the decisions, the timeouts, the repeating steps and the script's responsible line.
    fn draw_notes(&self, scene: &mut Scene, lanes: &Lanes, shown_step: usize) {
        let above = |step: usize, node: u8| {
            Point::new(lanes.x(step_time(step).as_us()), lanes.y(node.into()) - NOTE_OFFSET)
        };
        let mut note = |step: usize, node: u8, text: &str, token: Token| {
            if step <= shown_step && step_time(step).as_us() >= lanes.from_us {
                pill(scene, above(step, node), text, token, true);
            }
        };
        let (end, line) = (self.recording.run.steps.len(), self.line);
        let requests = &self.recording.worlds[end].requests;
        if let Some(violation) = self.violation() {
            match *violation {
                // The first two arms cannot be merged, because their values have different types.
                Violation::Disagreement { node, value, .. } => {
                    note(end, node, &tr!("line {line}: decides {value}"), Token::Red);
                }
                Violation::Unproposed { node, value, .. } => {
                    note(end, node, &tr!("line {line}: decides {value}"), Token::Red);
                }
                Violation::Stuck { node, .. } => note(end, node, tr!("waits forever"), Token::Red),
                Violation::Unwritten { read, .. }
                | Violation::NotLinearizable { read, .. }
                | Violation::Diverged { read, .. }
                | Violation::Repeated { read, .. }
                | Violation::Missing { read, .. }
                | Violation::Overwritten { read, .. } => {
                    note(end, requests[read].node, &tr!("line {line}"), Token::Red);
                }
                Violation::Error(_) => {}
            }
        }
        for (node, value) in
            (0..self.link.challenge.nodes).zip(self.recording.worlds[shown_step].decisions)
        {
            let step = self
                .first_step_where(shown_step, |world| world.decisions[usize::from(node)].is_some());
            if let Some((step, value)) = step.zip(value) {
                note(step, node, &tr!("decides {value}"), Token::Ink);
            }
        }
        for timer in self.recording.flights.iter().filter(|it| it.event.is_timer()) {
            let Some(step) = timer.arrival else { continue };
            note(step, timer.event.to, tr!("timer"), Token::Gray);
        }
        if let Some(&Violation::Stuck { cycle: cycle @ 1.., .. }) = self.violation()
            && shown_step == end
        {
            let x =
                |step: usize| lanes.x((step_time(step) + BAND_OVERHANG).as_us()).max(lanes.rect.x);
            let [from, to] = [end - cycle, end].map(|step| Point::new(x(step), CYCLE_LINE_Y));
            scene.line(from, to, Style::stroke(Token::Red, 2.5));
            let position = to.offset(0.0, -CYCLE_LABEL_OFFSET);
            let style = TEXT.bold().token(Token::Red).end();
            first_fit(scene, scene.bounds(), position, &[tr!("repeats forever")], style);
        }
    }
}
