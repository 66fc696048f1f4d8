//! The symbols for votes. A vote is pale, and only a decision is solid, as in every picture.

use crate::agreement::notation::{circle, tint};
use crate::cast::{self, Fill, Status};
use crate::parts::symbols::{MIDDLE, symbol};
use figure::LegendSymbol;
use i18n::tr;
use protocols::consensus::Bit;
use scene::{Color, Point, Rect, Scene, Shape, Style, TextStyle};

/// The smallest radius of a vote that has room for its digit.
pub const DIGIT_RADIUS_MIN: f32 = 8.5;
/// The distance between a row's votes and its outline.
const PADDING: f32 = 3.0;

/// The legend symbols.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("vote", tr!(const "vote of an undecided voter"), |scene| {
        vote(scene, MIDDLE, 7.0, (1, Fill::Pale));
    }),
    symbol("voter-decided", tr!(const "voter that has decided"), |scene| {
        vote(scene, MIDDLE, 7.0, (1, Fill::Solid));
    }),
    symbol("voter-crashed", tr!(const "voter that has crashed"), |scene| {
        cast::node_body(
            scene,
            Rect::around(MIDDLE, 7.0, 7.0),
            &circle(0, Fill::Pale),
            Status::Crashed,
        );
    }),
    symbol("late-vote", tr!(const "late vote"), |scene| {
        late_vote(scene, MIDDLE, 7.0, (1, Color::Red));
    }),
    symbol("lost-vote", tr!(const "vote that does not arrive"), |scene| {
        _ = cast::cross(scene, MIDDLE);
    }),
    symbol("inbox", tr!(const "the votes that one voter counts"), |scene| {
        Row::new(MIDDLE, 3, 3.5).draw_slots(scene);
    }),
];

fn digit(scene: &mut Scene, at: Point, radius: f32, (value, color): (Bit, Color)) {
    if radius >= DIGIT_RADIUS_MIN {
        let style = TextStyle::new(radius.round().max(13.0)).bold().middle().color(color);
        scene.text_middle(at, value.to_string(), style);
    }
}

/// Draws a vote or a decision.
pub fn vote(scene: &mut Scene, at: Point, radius: f32, (value, fill): (Bit, Fill)) {
    let ink = cast::disc(scene, Rect::around(at, radius, radius), &circle(value, fill));
    digit(scene, at, radius, (value, ink));
}

/// Draws a vote that is late, in the colour of whoever has made it late.
pub fn late_vote(scene: &mut Scene, at: Point, radius: f32, (value, color): (Bit, Color)) {
    scene.circle(at, radius, Style::stroke(color, 1.5).filled(Color::Surface).dashed());
    digit(scene, at, radius, (value, Color::Ink));
}

/// Draws a vote on its way among many others, whose digits would cover each other.
pub fn dot(scene: &mut Scene, at: Point, value: Bit) {
    scene.circle(at, 5.0, Style::fill(tint(value).unwrap_or(Color::Ink)));
}

/// Draws the place of a voter that has crashed in a row of votes.
pub fn gap(scene: &mut Scene, at: Point, radius: f32) {
    scene.mark(at, Shape::Cross, radius * 0.45, Style::stroke(Color::Red, 2.0));
}

/// A row of votes within one outline: an inbox, or the state of all voters.
#[derive(Clone, Copy)]
pub struct Row {
    /// The outline.
    pub rect: Rect,
    /// The radius of a vote.
    pub radius: f32,
    count: usize,
}

impl Row {
    /// Creates a row of `count` votes.
    pub fn new(center: Point, count: usize, radius: f32) -> Self {
        let rect = Rect::around(center, count as f32 * (radius + 0.5) + PADDING, radius + PADDING);
        Self { rect, radius, count }
    }

    /// Returns the largest radius with which `count` votes fit a width.
    pub fn radius_max(width: f32, count: usize) -> f32 {
        (width / 2.0 - PADDING) / count as f32 - 0.5
    }

    /// Returns the centre of the vote with an index.
    pub fn slot(&self, index: usize) -> Point {
        self.rect.inset(PADDING, 0.0).column(index, self.count, 0.0).center()
    }

    /// Draws the outline in a colour.
    pub fn draw_outline(&self, scene: &mut Scene, color: Color, width: f32) {
        scene.rect(
            self.rect,
            self.rect.h / 2.0,
            Style::stroke(color, width).filled(Color::Surface),
        );
    }

    /// Draws an empty inbox.
    pub fn draw_slots(&self, scene: &mut Scene) {
        self.draw_outline(scene, Color::Gray, 1.0);
        for index in 0..self.count {
            scene.circle(self.slot(index), self.radius - 0.5, Style::stroke(Color::Line, 1.0));
        }
    }
}
