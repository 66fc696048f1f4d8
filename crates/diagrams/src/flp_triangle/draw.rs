//! Draws the two views: the triangle, and the space-time diagram of the run.

pub mod glyph;
mod triangle;

use super::claim::Witness;
use super::params::{Params, Timing};
use super::protocol::{Msg, Protocol};
use super::run::Run;
use super::text;
use crate::kit::agreement::{Lanes, ObservableConsensus as _};
use crate::kit::lanes::MessageStyle;
use figure::Frame;
use machine::Time;
use scene::{Point, Rect, Scene, Shape, Style, Token};

pub use triangle::{KnobPosition, TriangleLayout};

/// The style of an ordinary message.
pub const MESSAGE: MessageStyle = MessageStyle {
    sign: "message",
    line: Style { alpha: 150, ..Style::stroke(Token::Ink, 1.0) },
    head: (Shape::Circle, 1.8, Style::fill(Token::Ink)),
};

/// The style of a message that the adversary delays.
pub const LATE: MessageStyle =
    MessageStyle { sign: "late", line: Style::stroke(Token::Red, 1.5), ..MESSAGE };

/// The style of a heartbeat.
pub const HEARTBEAT: MessageStyle = MessageStyle {
    sign: "heartbeat",
    line: Style { alpha: 110, ..Style::stroke(Token::Muted, 1.0).dotted() },
    head: (Shape::Circle, 1.2, Style::fill(Token::Muted)),
};

/// The style of a triangle edge when both of its corners are kept.
pub const EDGE: Style = Style::stroke(Token::Ink, 1.25);

/// The triangle's inside, where no protocol can do what is asked for, or where one can.
pub fn inside(impossible: bool) -> Style {
    let (token, alpha) = if impossible { (Token::Red, 26) } else { (Token::Green, 22) };
    Style::fill(token).alpha(alpha)
}

/// The data that the views draw.
pub struct Picture<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The run and its playhead.
    pub run: &'a Run,
    /// The length of time that the space-time diagram shows.
    pub window: Time,
    /// The position of the knob while it is being dragged.
    pub held: Option<Point>,
}

impl Picture<'_> {
    /// Draws the views that `frame` asks for; where things are on the plate, if that is drawn.
    pub fn draw(&self, frame: Frame, scene: &mut Scene) -> Option<TriangleLayout> {
        let all = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(all, 0.0, Style::fill(Token::Surface));
        match frame.view {
            Some(1) => {
                self.draw_run(all, scene);
                None
            }
            Some(_) => Some(triangle::draw(self, all, scene)),
            None => {
                let (left, right) = all.split_left((all.w * 0.46).round());
                let plate = triangle::draw(self, left, scene);
                self.draw_run(right, scene);
                let (top, bottom) = (Point::new(right.x, 0.0), Point::new(right.x, all.h));
                scene.line(top, bottom, Style::stroke(Token::Line, 1.25));
                Some(plate)
            }
        }
    }
    /// The run in space and time.
    fn draw_run(&self, area: Rect, scene: &mut Scene) {
        let (params, witness) = (self.params, Witness::of(self.params));
        let adversary = witness.is_adversarys();
        let title = if adversary { "RUN; RED: MADE LATE BY AN ADVERSARY" } else { "RUN" };
        let look = |msg: &Msg, takes: Time| match msg {
            msg if Protocol::is_heartbeat(msg) => HEARTBEAT,
            _ if adversary && takes > params.latency => LATE,
            _ => MESSAGE,
        };
        let partial = witness == Witness::AfterGst && params.timing == Timing::Partial;
        let gst = partial.then_some(params.gst);
        let story = text::story(params, self.run);
        Lanes {
            story,
            window: self.window,
            steps: false,
            bands: None,
            title,
            look: &look,
            gst,
            holds: &|_| None,
        }
        .draw(area, scene);
    }
}
