//! The view `lanes` of a consensus run. Each process has a lane with its proposal, its
//! messages and its decision.
//!
//! `lanes_view` draws the lanes and the arrows. This file adds the rounds behind them, and the
//! symbols of the events on them. A *hit* is a region that the reader can point at.

use super::record::{EventKind, RecordedEvent};
use super::{Narrator, ObservableConsensus, actor, glyph};
use crate::bars;
use crate::lanes::{self, MessageStyle};
use crate::lanes_view::{Band, LanesView, Message};
use crate::parts::label::{first_fit, is_free, try_fit};
use crate::record::Outage;
use crate::target::AgreementTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{Machine, NodeId, Time};
use protocols::consensus::Note;
use scene::space_time::{self, OUTAGE, Rank};
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TEXT, layout, metrics};

/// The shading of the period in which message delays are unbounded.
pub const UNBOUNDED: Style = Style::fill(Color::Red).alpha(16);
/// The line at the global stabilization time (GST), which ends that period.
pub const GST: Style = Style::stroke(Color::Red, 1.5);

/// The space left of the lanes, for the names and proposals of the processes.
const NAMES_WIDTH: f32 = 68.0;
/// The space left and right of the lanes together.
const SIDE_MARGINS: f32 = NAMES_WIDTH + 14.0;
/// The space above the lanes, for the names of the protocol and the rounds.
const HEADER_HEIGHT: f32 = 40.0;

/// The smallest distance between the ticks of an axis of steps.
const STEP_TICK_SPACING: f32 = 36.0;
/// The lane height above which a caption appears below a process's name, and the caption's width.
const CAPTIONED_HEIGHT: f32 = 34.0;
const CAPTION_WIDTH: f32 = 63.0;
/// The radius that a decision occupies on its lane.
const DECISION_RADIUS: f32 = 12.0;

/// The line of a message without a label.
const FAINT: Style = Style::stroke(Color::Gray, 1.0).alpha(70);

/// A function that returns the label of a message, given its content and its arrow.
type Labeller<'a, P> = &'a dyn Fn(&<P as Machine>::Msg, &Message) -> Option<String>;

/// The input for drawing the view `lanes` of a consensus run.
pub struct Lanes<'a, P: ObservableConsensus> {
    /// The run and the descriptions of its objects.
    pub narrator: Narrator<'a, P>,
    /// The length of the visible time window.
    pub window: Time,
    /// True if the time axis counts steps. A step lasts one second of virtual time.
    pub steps: bool,
    /// The number of the first round, if rounds are drawn as bands.
    pub first_round: Option<u32>,
    /// The name of the protocol.
    pub title: &'a str,
    /// The style of a message, given its content and its delay.
    pub message_style: &'a dyn Fn(&P::Msg, Time) -> MessageStyle,
    /// The global stabilization time, if message delays were unbounded at first.
    pub gst: Option<Time>,
    /// The decided value that means an abort, if the protocol has one.
    pub abort: Option<protocols::consensus::Bit>,
    /// The text for a value that a process holds, if that value is not a bit.
    pub value_caption: &'a dyn Fn(NodeId) -> Option<String>,
}

impl<P: ObservableConsensus> Lanes<'_, P> {
    /// Draws the lanes into `area`. A message for which `label` returns `None` is faint.
    pub fn draw_with_labels(&self, area: Rect, scene: &mut Scene, label: Labeller<'_, P>) {
        self.draw(area, scene, Vec::new(), label);
    }

    /// Draws the lanes into `area`, with both bands and a choice of labels.
    pub fn draw(&self, area: Rect, scene: &mut Scene, phases: Vec<Band>, label: Labeller<'_, P>) {
        let axis_height = if self.steps { 42.0 } else { 26.0 };
        let margins = HEADER_HEIGHT + axis_height;
        let rect = Rect::new(
            area.x + NAMES_WIDTH,
            area.y + HEADER_HEIGHT,
            area.w - SIDE_MARGINS,
            (area.h - margins).max(1.0),
        );
        let mut view = View::new(self, rect);
        view.drawing.bands.extend(phases);
        for (message, (_, content)) in view.drawing.messages.iter_mut().zip(&view.contents) {
            if label(content, message).is_none() {
                message.style.line = FAINT;
            }
        }
        let (drawing, lanes) = (&view.drawing, &view.drawing.lanes);
        let (margin, baseline) = (8.0, area.y + 16.0);
        let title = metrics::ellipsize(self.title, TEXT.font, area.w - 2.0 * margin);
        scene.text(Point::new(area.x + margin, baseline), title, TEXT.muted());
        // The width of slightly less than one step (a second), so that each step can get a tick.
        let step = rect.w * 0.99e6 / (lanes.to_us - lanes.from_us).max(1) as f32;
        lanes::draw_axis(scene, lanes, area, self.steps.then_some(step.max(STEP_TICK_SPACING)));
        if self.steps {
            let axis_title_at = Point::new(rect.center().x, rect.bottom() + 35.0);
            scene.text(axis_title_at, tr!("Time in steps (message delays)"), TEXT.middle().muted());
        }
        lanes::limit_axis(scene, drawing.now.saturating_sub(self.narrator.run.trail().span()));
        view.draw_gst(scene);
        view.draw_rounds(scene);
        view.draw_names(scene);
        let arrows = drawing.draw_arrows_and_bands(scene);
        // The hits that the events add are the areas that the messages' labels must avoid.
        let first_event_hit = scene.hits.len();
        view.draw_events(scene);
        let occupied = scene.hits[first_event_hit..].iter().map(|hit| hit.rect).collect();
        drawing.draw_omissions(scene, view.heartbeats);
        arrows.draw_labels(scene, occupied, &|message| {
            let found = view.contents.iter().rfind(|(id, _)| *id == message.id);
            let text = found.and_then(|(_, content)| label(content, message));
            (Rank::Minor, text.unwrap_or_default())
        });
    }
}

/// The layout of one drawing.
struct View<'a, P: ObservableConsensus> {
    input: &'a Lanes<'a, P>,
    drawing: LanesView,
    /// The id and the content of each message in `drawing`.
    contents: Vec<(u32, &'a P::Msg)>,
    /// The number of heartbeats in the window, which are not drawn.
    heartbeats: usize,
    /// The start of the visible window.
    from: Time,
}

impl<'a, P: ObservableConsensus> View<'a, P> {
    fn new(input: &'a Lanes<'a, P>, rect: Rect) -> Self {
        let (run, world) = (input.narrator.run, input.narrator.run.playhead());
        let (from, to) = lanes::span(world.now(), input.window);
        let ended = run.trail().messages().filter(|it| it.ended >= from).map(|it| {
            // A message to a crashed process is drawn all the way to that process's lane.
            let lost = it.lost.is_some_and(|loss| loss != sim::LossReason::Down);
            (it.id.0, (it.from, it.to), it.sent, it.ended, lost, &it.msg)
        });
        let in_flight = world.in_flight_messages().map(|it| {
            let until = it.apparent_due(world.now());
            (it.id.0, (it.from, it.to), it.sent, until, it.loss.is_some(), &it.msg)
        });
        let (mut messages, mut contents, mut heartbeats) = (Vec::new(), Vec::new(), 0);
        for (id, ends, sent, until, lost, content) in ended.chain(in_flight) {
            if P::is_heartbeat(content) {
                heartbeats += 1;
            } else {
                let style = (input.message_style)(content, until - sent);
                messages.push(Message { id, ends, sent, until, lost, style });
                contents.push((id, content));
            }
        }
        let count = world.size();
        let lanes = layout::Lanes { rect, count, from_us: from.as_us(), to_us: to.as_us() };
        let lane_of = (0..count).map(Some).collect();
        let bands = crash_bands(&input.narrator.record().outages(world.now()));
        let drawing = LanesView { lanes, lane_of, now: world.now(), messages, bands };
        Self { input, drawing, contents, heartbeats, from }
    }

    /// Draws each lane with its name, its caption, and its proposal or the Byzantine mark.
    fn draw_names(&self, scene: &mut Scene) {
        let (lanes, record) = (&self.drawing.lanes, self.input.narrator.record());
        let (rect, height) = (lanes.rect, lanes.height());
        let (name_x, name_width, proposal_x) = (rect.x - 62.0, 26.0, rect.x - 22.0);
        let (hit_width, hit_height) = (54.0, height.min(44.0));
        if record.proposals.iter().any(Option::is_some) {
            let at = Point::new(proposal_x, (lanes.y(0) - 24.0).max(rect.y - 9.0));
            first_fit(scene, scene.bounds(), at, &[tr!("input")], TEXT.middle().muted());
        }
        for (lane, &proposal) in record.proposals.iter().enumerate() {
            let (y, node) = (lanes.y(lane), NodeId(lane as u8));
            let (from, to) = (Point::new(rect.x, y), Point::new(rect.right(), y));
            let name_box = (lane, name_x, name_width);
            let name_area = space_time::draw_lane(scene, lanes, name_box, &marked(node), false);
            let target = actor(node);
            let description = self.input.narrator.describe_process(node);
            let lane_hit = Hit::pointer_only(
                target.clone(),
                description.clone(),
                Rect::around(from, 3.0, 3.0),
            );
            scene.add_hit(lane_hit.along(from, to).symbol("process"));
            let name_area = Rect::new(name_area.x, y - hit_height / 2.0, hit_width, hit_height);
            scene.add_hit(
                Hit::new(target.clone(), description.clone(), name_area).symbol("process"),
            );
            if let Some(caption) =
                (self.input.value_caption)(node).filter(|_| height > CAPTIONED_HEIGHT)
            {
                let under =
                    Point::new(rect.x - NAMES_WIDTH / 2.0, y + (height / 2.0 - 1.0).min(22.0));
                scene.text_middle(
                    under,
                    metrics::ellipsize(&caption, TEXT.font, CAPTION_WIDTH),
                    TEXT.middle(),
                );
            }
            let at = Point::new(proposal_x, y);
            let symbol = if record.byzantine.contains(node) {
                glyph::byzantine(scene, at, (height / 2.0).min(5.0));
                "liar"
            } else if let Some(value) = proposal {
                glyph::value(scene, at, (value, value_size(height)));
                glyph::symbol_id(value)
            } else {
                continue;
            };
            scene.add_hit(
                Hit::pointer_only(target, description, Rect::around(at, 9.0, 9.0)).symbol(symbol),
            );
        }
    }

    /// Draws a band for each round, starting when the first honest process begins that round.
    fn draw_rounds(&self, scene: &mut Scene) {
        let Some(mut current_round) = self.input.first_round else { return };
        let mut round_start = Time::ZERO;
        let record = self.input.narrator.record();
        for event in record.events_until(self.drawing.now) {
            if let EventKind::Noted(Note::EnteredRound(round)) = event.kind
                && round > current_round
                && !record.byzantine.contains(event.node)
            {
                self.draw_round(scene, current_round, round_start, event.at);
                (current_round, round_start) = (round, event.at);
            }
        }
        self.draw_round(scene, current_round, round_start, self.drawing.now);
    }

    fn draw_round(&self, scene: &mut Scene, round: u32, start: Time, end: Time) {
        let lanes = &self.drawing.lanes;
        let band = bars::span(lanes, lanes.rect, start, end);
        let Some(band) = band.filter(|band| band.w >= 1.0) else { return };
        if round % 2 == 1 {
            scene.rect(band, 0.0, glyph::BAND);
        }
        let name = self.input.narrator.round_name(round);
        let (label_height, hit_height) = (20.0, 14.0);
        let above = Rect { y: band.y - label_height, h: label_height, ..band };
        let at = Point::new(band.x + 4.0, band.y - 9.0);
        // The last or first round in the window may have no room for its name.
        try_fit(
            scene,
            Rect { w: above.w - 8.0, ..above },
            at,
            &[&name, &round.to_string()],
            TEXT.muted(),
        );
        scene.add_hit(
            Hit::pointer_only(AgreementTarget::Round(round), name, Rect { h: hit_height, ..band })
                .symbol("band"),
        );
    }

    /// Draws the global stabilization time, after which message delays are bounded.
    fn draw_gst(&self, scene: &mut Scene) {
        let Some(gst) = self.input.gst else { return };
        let lanes = &self.drawing.lanes;
        let rect = lanes.rect;
        let x = lanes.x(gst.as_us()).min(rect.right());
        if x > rect.x {
            let before = Rect::new(rect.x, rect.y, x - rect.x, rect.h);
            scene.rect(before, 0.0, UNBOUNDED);
            scene.add_hit(
                Hit::pointer_only(
                    AgreementTarget::BeforeGst,
                    tr!("before the stabilization time"),
                    before,
                )
                .symbol("gst"),
            );
        }
        if x > rect.x && x < rect.right() {
            scene.line(Point::new(x, rect.y), Point::new(x, rect.bottom()), GST);
        }
        let before = Rect { w: x - rect.x, ..rect };
        let texts = [tr!("no limit on delays yet"), tr!("long delays")];
        let style = TEXT.color(Color::Red).end();
        // The label leaves the window together with its period.
        try_fit(scene, before, Point::new(x - 4.0, rect.y + 9.0), &texts, style);
    }

    /// Draws the rounds, values, crashes and decisions on their lanes.
    fn draw_events(&self, scene: &mut Scene) {
        let record = self.input.narrator.record();
        let events = record.events_until(self.drawing.now);
        let first_visible = events.partition_point(|event| event.at < self.from);
        // An adopted value has no symbol in a protocol whose values are not shown.
        let is_shown = |(_, event): &(usize, &RecordedEvent)| {
            self.input.narrator.shows_values
                || !matches!(event.kind, EventKind::Noted(Note::Adopted(_)))
        };
        let visible = || events.iter().enumerate().skip(first_visible).filter(is_shown);
        visible().for_each(|(_, event)| self.draw_event(scene, event));
        visible().for_each(|(index, event)| self.add_hit(scene, (index, event)));
        self.draw_decisions(scene);
        visible().for_each(|(_, event)| self.draw_adopted_value(scene, event));
    }

    /// Draws the start of a round, a crash or a checkpoint.
    fn draw_event(&self, scene: &mut Scene, event: &RecordedEvent) {
        let Some(at) = self.drawing.position(event.node, event.at) else { return };
        match event.kind {
            EventKind::Noted(Note::EnteredRound(_)) => glyph::round(scene, at),
            EventKind::Crashed => scene.mark(at, Shape::Cross, 5.0, glyph::CRASHED),
            EventKind::Noted(Note::Stable(number)) => glyph::checkpoint(scene, at, number),
            _ => {}
        }
    }

    /// Draws a newly adopted value, unless it would cover a decision or another text.
    fn draw_adopted_value(&self, scene: &mut Scene, event: &RecordedEvent) {
        let size = value_size(self.drawing.lanes.height());
        if let EventKind::Noted(Note::Adopted(value)) = event.kind
            && let Some(at) = self.drawing.position(event.node, event.at)
            && is_free(scene, Rect::around(at, size, size))
        {
            glyph::value(scene, at, (value, size));
        }
    }

    /// Adds a hit region for an event, identified by its index in the record.
    fn add_hit(&self, scene: &mut Scene, (index, event): (usize, &RecordedEvent)) {
        let Some(at) = self.drawing.position(event.node, event.at) else { return };
        let symbol = match event.kind {
            EventKind::Noted(Note::EnteredRound(_)) => "round",
            EventKind::Noted(Note::Adopted(value)) => glyph::symbol_id(value),
            EventKind::Noted(Note::Stable(_)) => "checkpoint",
            EventKind::Crashed => "crashed",
            _ => return,
        };
        let label = self.input.narrator.describe_event(event.node, &event.kind);
        let hit =
            Hit::pointer_only(AgreementTarget::Event(index), label, Rect::around(at, 9.0, 9.0));
        scene.add_hit(hit.symbol(symbol));
    }

    /// Draws the decisions. A decision made before the visible window appears at its left edge.
    fn draw_decisions(&self, scene: &mut Scene) {
        let events = self.input.narrator.record().events_until(self.drawing.now);
        let mut drawn: Vec<(NodeId, f32)> = Vec::new();
        // A later decision of a process hides an earlier one at the same position.
        for (index, event) in events.iter().enumerate().rev() {
            let EventKind::Noted(Note::Decided(value)) = event.kind else { continue };
            let offset = if event.at < self.from { DECISION_RADIUS + 1.0 } else { 0.0 };
            let Some(at) = self.drawing.position(event.node, event.at.max(self.from)) else {
                continue;
            };
            let at = at.offset(offset, 0.0);
            if drawn
                .iter()
                .any(|(node, x)| *node == event.node && (x - at.x).abs() < DECISION_RADIUS)
            {
                continue;
            }
            drawn.push((event.node, at.x));
            let size = (self.drawing.lanes.height() * 0.35).min(9.0);
            if self.input.abort == Some(value) {
                glyph::abort(scene, at, size);
            } else {
                let shown = self.input.narrator.shows_values.then_some(value);
                glyph::decision(scene, at, (shown, size));
            }
            let label = self.input.narrator.describe_event(event.node, &event.kind);
            let hit = Hit::pointer_only(
                AgreementTarget::Event(index),
                label,
                Rect::around(at, DECISION_RADIUS, DECISION_RADIUS),
            );
            scene.add_hit(hit.symbol("decided"));
        }
    }
}

/// Returns the size of a value's symbol on a lane of this height.
fn value_size(lane_height: f32) -> f32 {
    (lane_height / 2.0).min(9.0)
}

/// Returns a band for each period in which a process is down.
fn crash_bands(outages: &[Outage]) -> Vec<Band> {
    let band = |&Outage { node, from, to, .. }: &Outage| {
        let label = tr!("{name} has crashed", name = marked(node));
        let hit = Hit::pointer_only(actor(node), label, Rect::default()).symbol("crashed");
        let texts = vec![tr!("crashed").to_owned()];
        Band { node, period: (from, to), texts, outline: OUTAGE, hit }
    };
    outages.iter().filter(|it| it.is_crash).map(band).collect()
}
