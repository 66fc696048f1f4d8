//! Draws the two views: the triangle with an example run, and the full space-time diagram.

mod example_run;
pub mod glyph;
mod inboxes;
mod round;
mod triangle;

use super::claim::Witness;
use super::params::{Params, Timing};
use super::protocol::Msg;
use super::run::Run;
use super::text;
use crate::kit::agreement::Lanes;
use crate::kit::lanes::MessageStyle;
use figure::Frame;
use machine::Time;
use scene::{Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics};

pub use example_run::draw_tag;
pub use triangle::{KnobPosition, TriangleLayout};

/// The index of the space-time diagram among the views.
const RUN_VIEW: usize = 1;

/// The smallest canvas on which the example run appears beside the triangle.
const SIDE_BY_SIDE_WIDTH: f32 = 640.0;
const SIDE_BY_SIDE_HEIGHT: f32 = 280.0;

/// The height from which a narrow canvas shows the messages in motion below the triangle.
const INBOXES_HEIGHT: f32 = 310.0;

/// The style of an ordinary message.
pub const MESSAGE: MessageStyle = MessageStyle {
    symbol: "message",
    line: Style { alpha: 150, ..Style::stroke(Token::Ink, 1.0) },
    head: (Shape::Circle, 1.8, Style::fill(Token::Ink)),
};

/// The style of a message that the adversary delays.
pub const LATE: MessageStyle =
    MessageStyle { symbol: "late", line: Style::stroke(Token::Red, 2.0), ..MESSAGE };

/// The style of a triangle edge that is not chosen.
pub const EDGE: Style = Style::stroke(Token::Ink, 1.5);

/// The gap between lines of wrapped text, and the smallest width to which text is wrapped.
const LINE_GAP: f32 = 4.0;
const WRAP_WIDTH_MIN: f32 = 40.0;
/// The width from which the triangle takes a slightly smaller share of the canvas.
const WIDE_WIDTH: f32 = 800.0;
/// The width below which the space-time diagram shows a shorter period.
const FULL_WINDOW_WIDTH: f32 = 500.0;

/// Returns the fill of the triangle.
pub fn inside() -> Style {
    Style::fill(Token::Gray).alpha(22)
}

/// Writes text wrapped to `width`, starting at `at`. Returns the middle of the next line.
fn write_lines(scene: &mut Scene, mut at: Point, text: &str, style: TextStyle, width: f32) -> f32 {
    for line in metrics::wrap(text, style.font, width.max(WRAP_WIDTH_MIN)) {
        scene.text_middle(at, line, style);
        at.y += style.font.size + LINE_GAP;
    }
    at.y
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
    pub dragged_knob: Option<Point>,
}

impl Picture<'_> {
    /// Draws the views that `frame` asks for. Returns the triangle's layout if it is drawn.
    pub fn draw(&self, frame: Frame, scene: &mut Scene) -> Option<TriangleLayout> {
        let canvas = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(canvas, 0.0, Style::fill(Token::Surface));
        match frame.view {
            Some(RUN_VIEW) => {
                self.draw_run(canvas, scene);
                None
            }
            Some(_) => Some(self.draw_main(canvas, scene)),
            None => {
                let triangle_share = 0.46;
                let (left, right) = canvas.split_left((canvas.w * triangle_share).round());
                let layout = triangle::draw(self, left.inset(8.0, 12.0), scene);
                self.draw_run(right, scene);
                let (top, bottom) = (Point::new(right.x, 0.0), Point::new(right.x, canvas.h));
                scene.line(top, bottom, Style::stroke(Token::Line, 1.25));
                Some(layout)
            }
        }
    }

    /// Draws the triangle with the example run beside it, or with a summary of the run below it.
    fn draw_main(&self, canvas: Rect, scene: &mut Scene) -> TriangleLayout {
        let divider = Style::stroke(Token::Line, 1.0);
        if canvas.w >= SIDE_BY_SIDE_WIDTH && canvas.h >= SIDE_BY_SIDE_HEIGHT {
            let triangle_share = if canvas.w < WIDE_WIDTH { 0.55 } else { 0.54 };
            let (left, right) =
                canvas.inset(14.0, 12.0).split_left((canvas.w * triangle_share).round());
            let (gap_before_divider, gap_after_divider) = (12.0, 14.0);
            let layout =
                triangle::draw(self, Rect { w: left.w - gap_before_divider, ..left }, scene);
            scene.line(Point::new(right.x, right.y), Point::new(right.x, right.bottom()), divider);
            example_run::draw(self, right.split_left(gap_after_divider).1, scene);
            return layout;
        }
        let has_inboxes =
            self.params.processes as usize == inboxes::PROCESSES && canvas.h >= INBOXES_HEIGHT;
        let example_height = if has_inboxes { 116.0 } else { 62.0 };
        let (triangle_height_min, gap_before_divider) = (60.0, 5.0);
        let (top, bottom) =
            canvas.inset(4.0, 2.0).split_top((canvas.h - example_height).max(triangle_height_min));
        let layout = triangle::draw(self, Rect { h: top.h - gap_before_divider, ..top }, scene);
        scene.line(Point::new(bottom.x, bottom.y), Point::new(bottom.right(), bottom.y), divider);
        if has_inboxes {
            example_run::draw_compact(self, bottom, scene);
        } else {
            example_run::draw_summary(self, bottom, scene);
        }
        layout
    }

    /// Draws the full space-time diagram.
    fn draw_run(&self, area: Rect, scene: &mut Scene) {
        let (params, witness) = (self.params, Witness::of(self.params));
        let has_adversary = witness.has_adversary();
        let title =
            if has_adversary { "Red arrows: held back by the adversary" } else { "Messages" };
        let message_style = |_: &Msg, delay: Time| {
            if has_adversary && delay > params.latency { LATE } else { MESSAGE }
        };
        let partial = witness == Witness::AfterGst && params.timing == Timing::Partial;
        let gst = partial.then_some(params.gst);
        let narrator = text::narrator(params, self.run);
        Lanes {
            narrator,
            window: if area.w < FULL_WINDOW_WIDTH { self.window * 2 / 3 } else { self.window },
            steps: false,
            first_round: witness.is_ben_or().then_some(1),
            title,
            message_style: &message_style,
            gst,
            value_caption: &|_| None,
        }
        .draw(area, scene);
    }
}
