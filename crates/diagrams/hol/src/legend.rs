//! The legend symbols of head-of-line blocking.

use super::draw::{MISSING, PACKET_LINE, PLAYHEAD, RETRANSMISSION, WAITING, fill_of_stream};
use diagram_kit::parts::symbols::{self, MIDDLE, symbol};
use figure::LegendSymbol;
use i18n::tr;
use scene::{Point, Rect, Scene, Style};

/// The symbols, in legend order.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("stream", tr!(const "stream"), streams),
    symbol("packet", tr!(const "packet"), |scene| packet(MIDDLE, scene)),
    symbol("way", tr!(const "packet on the wire"), |scene| wire_line(PACKET_LINE, scene)),
    symbol("lost", tr!(const "lost packet"), symbols::lost),
    symbol("again", tr!(const "retransmitted packet"), retransmission),
    symbol("missing", tr!(const "missing data"), |scene| bar(3.5, MISSING, scene)),
    symbol("waits", tr!(const "data that has arrived but is blocked"), |scene| {
        bar(7.0, WAITING, scene);
    }),
    symbol("given", tr!(const "frame delivered to the application"), |scene| packet(MIDDLE, scene)),
    symbol("playhead", tr!(const "playhead"), playhead),
];

fn streams(scene: &mut Scene) {
    for stream in 0..3 {
        let at = MIDDLE.offset(9.0 * (stream as f32 - 1.0), 0.0);
        fill_of_stream(Rect::around(at, 4.0, 4.5), stream, false, scene);
    }
}

fn packet(at: Point, scene: &mut Scene) {
    fill_of_stream(Rect::around(at, 5.0, 7.0), 0, false, scene);
}

fn wire_line(style: Style, scene: &mut Scene) {
    scene.line(Point::new(6.0, 2.0), Point::new(24.0, 16.0), style);
}

fn retransmission(scene: &mut Scene) {
    let rect = Rect::around(MIDDLE, 5.0, 5.0);
    fill_of_stream(rect, 0, false, scene);
    scene.rect(rect, 0.0, RETRANSMISSION);
}

fn bar(height: f32, style: Style, scene: &mut Scene) {
    scene.rect(Rect::new(4.0, 9.0 - height / 2.0, 22.0, height), 0.0, style);
}

fn playhead(scene: &mut Scene) {
    scene.line(MIDDLE.offset(0.0, -8.0), MIDDLE.offset(0.0, 8.0), PLAYHEAD);
}
