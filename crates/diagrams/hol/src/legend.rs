//! The legend symbols of head-of-line blocking.

use diagram_kit::parts::symbols::{self, MIDDLE, horizontal_line, symbol};
use figure::LegendSymbol;
use i18n::tr;
use scene::{Color, Rect, Scene, Style};

/// The symbols, in legend order.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("stream", tr!(const "stream"), |scene| {
        horizontal_line(scene, Style::stroke(Color::Green, 2.0));
    }),
    symbol("packet", tr!(const "packet"), |scene| packet(Style::stroke(Color::Green, 1.25), scene)),
    symbol("lost", tr!(const "lost packet"), symbols::lost),
    symbol("again", tr!(const "retransmitted packet"), |scene| {
        packet(Style::stroke(Color::Ink, 2.0), scene);
    }),
    symbol("missing", tr!(const "missing data"), |scene| {
        band(Style::fill(Color::Red).alpha(60), scene);
    }),
    symbol("waits", tr!(const "data that has arrived but is blocked"), |scene| {
        band(Style::fill(Color::Yellow).alpha(130), scene);
    }),
    symbol("given", tr!(const "frame delivered to the application"), |scene| {
        packet(Style::fill(Color::Green).outlined(Color::Ink, 1.25), scene);
    }),
    symbol("playhead", tr!(const "playhead"), |scene| {
        let style = Style::stroke(Color::Ink, 1.5).dashed();
        scene.line(MIDDLE.offset(0.0, -8.0), MIDDLE.offset(0.0, 8.0), style);
    }),
];

fn packet(style: Style, scene: &mut Scene) {
    scene.rect(Rect::around(MIDDLE, 9.0, 6.0), 3.0, style);
}

fn band(style: Style, scene: &mut Scene) {
    scene.rect(Rect::around(MIDDLE, 11.0, 6.0), 0.0, style);
}
