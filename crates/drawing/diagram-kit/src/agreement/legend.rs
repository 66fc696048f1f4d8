//! The legend symbols of the space-time diagram of a consensus run.

use super::glyph;
use super::lanes::{GST, UNBOUNDED};
use crate::lanes::HAIRLINE;
use crate::parts::symbols::{self, MIDDLE, horizontal_line, symbol, vertical_line};
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use i18n::tr;
use scene::{Color, Rect, Scene, Shape, Style};

/// The symbols in legend order. Each diagram adds symbols for its own kinds of message.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("process", tr!(const "process"), |scene| horizontal_line(scene, HAIRLINE)),
    symbol("zero", tr!(const "value 0 (at the left edge: the input)"), |scene| {
        glyph::held_value(scene, MIDDLE, 0);
    }),
    symbol("one", tr!(const "value 1 (at the left edge: the input)"), |scene| {
        glyph::held_value(scene, MIDDLE, 1);
    }),
    symbol("decided", tr!(const "decision"), |scene| {
        glyph::decision(scene, MIDDLE, (Some(1), 6.0));
    }),
    symbols::LOST_MESSAGE,
    symbol("round", tr!(const "start of a round, ballot or view"), |scene| {
        glyph::round(scene, MIDDLE);
    }),
    symbol("crashed", tr!(const "crashed process"), crashed),
    symbol("gst", tr!(const "unbounded delays, before the global stabilization time (GST)"), gst),
    symbols::CURRENT_TIME,
];

fn crashed(scene: &mut Scene) {
    scene.rect(Rect::around(MIDDLE, 12.0, 7.0), 4.0, Style::stroke(Color::Gray, 1.25).dashed());
    scene.mark(MIDDLE.offset(-8.0, 0.0), Shape::Cross, 5.0, glyph::CRASHED);
}

fn gst(scene: &mut Scene) {
    scene.rect(Rect::new(3.0, 1.0, MIDDLE.x - 3.0, LEGEND_SAMPLE_SIZE.1 - 2.0), 0.0, UNBOUNDED);
    vertical_line(scene, GST);
}
