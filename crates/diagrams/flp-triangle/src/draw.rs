//! Draws the two views: the panes with the processes and the triangle, and the space-time diagram.

mod ballots;
mod card;
mod flights;
pub mod glyph;
mod heading;
mod labels;
mod messages;
mod panes;
mod processes;
mod round;
mod summary;

use super::claim::Witness;
use super::edges::OtherEdges;
use super::params::{Params, Timing};
use super::protocol::{Msg, Protocol};
use super::report::ReportInput;
use super::run::{self, Run};
use super::{ViewId, competition, text, voters};
use diagram_kit::agreement::{EventKind, Lanes, ObservableConsensus as _, Record};
use diagram_kit::lanes::{self, MessageStyle};
use diagram_kit::lanes_view::Message;
use figure::Frame;
use i18n::tr;
use machine::{NodeId, Time};
use scene::{Color, Playback, Rect, Scene, Shape, Style};

pub use labels::LABELS;
pub use panes::PANES;

/// The style of an ordinary message.
pub const MESSAGE: MessageStyle = MessageStyle {
    symbol: "message",
    line: Style::stroke(Color::Ink, 1.25).alpha(190),
    head: (Shape::Circle, 1.8, Style::fill(Color::Ink)),
};

/// The style of a message that the adversary delays.
pub const LATE: MessageStyle =
    MessageStyle { symbol: "late", line: Style::stroke(Color::Red, 2.5), ..MESSAGE };

/// The styles of an edge of the triangle, and of the chosen one.
pub const EDGE: Style = Style::stroke(Color::Muted, 1.5);
const CHOSEN_EDGE: Style = Style::stroke(Color::Ink, 4.0);

/// The data that the views draw.
pub struct Picture<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The run and its playhead.
    pub run: &'a Run,
    /// The runs on the triangle's other edges.
    pub other_edges: &'a OtherEdges,
    /// The length of time that the space-time diagram shows, relative to its default.
    pub zoom: f32,
    /// The state of the playback.
    pub play: Playback<'a>,
}

impl Picture<'_> {
    /// Draws the view that `frame` asks for.
    pub fn draw(&self, frame: Frame, scene: &mut Scene) {
        let canvas = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(canvas, 0.0, Style::fill(Color::Surface));
        match ViewId::of(frame) {
            ViewId::Triangle => panes::draw(self, scene),
            ViewId::Messages => self.draw_run(canvas, scene),
        }
    }

    fn now(&self) -> Time {
        self.run.playhead().now()
    }

    fn record(&self) -> &Record<Msg> {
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
