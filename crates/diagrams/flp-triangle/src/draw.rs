//! Draws the two views: the processes with the triangle of properties, and the space-time diagram.
//! If Paxos runs without a leader, its ballots replace the triangle. The states of
//! stabilization can also replace it. The four voters have panes.

mod ballots;
mod corners;
pub mod glyph;
mod heading;
mod messages;
mod panes;
mod processes;
mod round;
mod summary;
mod triangle;

use super::claim::Witness;
use super::params::{Params, Timing};
use super::protocol::{Msg, Protocol};
use super::report::ReportInput;
use super::run::{self, Run};
use super::stabilization::Stabilization;
use super::{ViewId, competition, text, voters};
use diagram_kit::agreement::{EventKind, Lanes, ObservableConsensus as _, Record};
use diagram_kit::lanes::{self, MessageStyle};
use diagram_kit::lanes_view::Message;
use figure::Frame;
use i18n::tr;
use machine::{NodeId, Time};
use scene::layout::Span::Share;
use scene::{Color, Point, Rect, Scene, Shape, Style, TextStyle};

pub use panes::PANES;
pub use summary::LABELS;
pub use triangle::{KnobPosition, TriangleLayout};

/// The style of an ordinary message.
pub const MESSAGE: MessageStyle = MessageStyle {
    symbol: "message",
    line: Style::stroke(Color::Ink, 1.25).alpha(190),
    head: (Shape::Circle, 1.8, Style::fill(Color::Ink)),
};

/// The style of a message that the adversary delays.
pub const LATE: MessageStyle =
    MessageStyle { symbol: "late", line: Style::stroke(Color::Red, 2.5), ..MESSAGE };

/// The style of a triangle edge that is not chosen.
pub const EDGE: Style = Style::stroke(Color::Line, 2.0);

/// The data that the views draw.
pub struct Picture<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The run and its playhead.
    pub run: &'a Run,
    /// The length of time that the space-time diagram shows, relative to its default.
    pub zoom: f32,
    /// The position of the knob while it is being dragged.
    pub dragged_knob: Option<Point>,
}

impl Picture<'_> {
    /// Draws the view that `frame` asks for. Returns the triangle's layout if it is drawn.
    pub fn draw(&self, frame: Frame, scene: &mut Scene) -> Option<TriangleLayout> {
        let canvas = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(canvas, 0.0, Style::fill(Color::Surface));
        match ViewId::of(frame) {
            ViewId::Triangle => Some(self.draw_main(canvas, scene)),
            ViewId::Messages => {
                self.draw_run(canvas, scene);
                None
            }
        }
    }

    fn draw_main(&self, area: Rect, scene: &mut Scene) -> TriangleLayout {
        if !scene.panes.is_empty() {
            panes::draw(self, scene);
            return TriangleLayout::default();
        }
        if Witness::of(self.params).is_leaderless() {
            ballots::draw(self, area, scene);
            return TriangleLayout::default();
        }
        if let Some(states) = Stabilization::of(self.params, self.run, self.now()) {
            states.diagram().draw(area, scene);
            return TriangleLayout::default();
        }
        // Inside the triangle, three processes would be mistaken for its corners.
        let is_compact = area.is_narrow();
        let area = area.centered(area.h * 2.3, area.h).inset(6.0, 4.0);
        let (title, field, properties) = if is_compact {
            let (above, below) = area.split_top((area.h - 126.0).min(area.h * 0.65).max(0.0));
            // A ring of many processes would reach the heading.
            let (_, field) = above.split_left(if self.params.processes > 4 { 64.0 } else { 0.0 });
            (Rect { w: 96.0, h: 34.0, ..above }, field.inset(0.0, 3.0), below)
        } else {
            let [left, right] = area.columns([Share(1.0); 2], 8.0);
            let (title, field) = left.inset(4.0, 2.0).split_top(triangle::TITLE_HEIGHT);
            (title, field.inset(0.0, 8.0).split_top(16.0).1, right)
        };
        let style = TextStyle::new(if is_compact { 13.0 } else { 16.0 }).bold();
        let layout = triangle::draw(self, properties, is_compact, scene);
        heading::draw(self, title, style, scene);
        processes::draw(self, field, scene);
        triangle::draw_knob(self, &layout, scene);
        layout
    }

    fn now(&self) -> Time {
        self.run.playhead().now()
    }

    fn record(&self) -> &Record {
        &self.run.record().record
    }

    fn report(&self) -> ReportInput<'_> {
        ReportInput { params: self.params, run: self.run, now: self.now() }
    }

    /// Returns true if the adversary has delayed a message that takes this long.
    fn is_held(&self, delay: Time) -> bool {
        self.report().is_held(delay)
    }

    /// Returns the adversary's [victim](ReportInput::victim) for a kind of message, while it is up.
    fn victim(&self, msg: &Msg) -> Option<NodeId> {
        let victim = self.report().victim(msg);
        let is_up = self.run.playhead().state(victim).is_some();
        (self.params.has_adversary() && is_up).then_some(victim)
    }

    /// Returns true if a process has crashed at some time up to the playhead.
    fn has_crashed(&self, node: NodeId) -> bool {
        let mut events = self.record().events_until(self.now()).iter();
        events.any(|it| it.node == node && it.kind == EventKind::Crashed)
    }

    /// Draws the space-time diagram. Unless the reader zooms, a round that repeats is drawn once.
    fn draw_run(&self, area: Rect, scene: &mut Scene) {
        let (params, witness, report) = (self.params, Witness::of(self.params), self.report());
        let is_plain = params.processes as usize == round::PROCESSES && report.is_undisturbed();
        if witness.is_tied() && is_plain && (self.zoom - 1.0).abs() < 1e-4 {
            return round::draw(self, area, scene);
        }
        let window = run::window(params, (self.run, self.zoom));
        let (window_start, _) = lanes::span(self.now(), window);
        // All messages of Ben-Or's protocol would be a thicket, so the picture follows one process.
        let followed =
            |msg: &Msg| self.victim(msg).or((witness == Witness::Coin).then_some(NodeId(1)));
        let label = |msg: &Msg, message: &Message| {
            let (sender, receiver) = message.ends;
            let (label, is_followed) = match witness.is_leaderless() {
                true => {
                    let is_slow = self.is_held(message.until - message.sent)
                        && !competition::touches_middle(sender, receiver);
                    (competition::label(msg), !is_slow)
                }
                false => {
                    (Protocol::message_label(msg), followed(msg).is_none_or(|it| it == receiver))
                }
            };
            let label = match (message.style == LATE, area.is_narrow()) {
                _ if message.sent < window_start => String::new(),
                (true, true) => tr!("delayed").to_owned(),
                (true, false) => tr!("{label}, delayed"),
                (false, _) => label,
            };
            is_followed.then_some(label)
        };
        let partial = witness == Witness::AfterGst && params.timing == Timing::Partial;
        Lanes {
            narrator: text::narrator(params, self.run),
            window,
            steps: false,
            first_round: witness.is_ben_or().then_some(1),
            title: voters::protocol_name(params),
            message_style: &|_, delay| if self.is_held(delay) { LATE } else { MESSAGE },
            gst: partial.then_some(params.gst),
            abort: None,
            value_caption: &|_| None,
        }
        .draw_with_labels(area, scene, &label);
    }
}
