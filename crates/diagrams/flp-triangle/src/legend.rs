//! The legend symbols of the triangle and of the run.

use super::draw::{self, glyph};
use diagram_kit::agreement;
use diagram_kit::cast::{self, Fill, Status};
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use diagram_kit::voters::glyph::SYMBOLS;
use figure::{LegendSymbol, concat_legends};
use i18n::tr;
use scene::{Color, Rect, Scene, Shape, Style};

/// The symbols, in legend order.
pub static LEGEND: [LegendSymbol; OWN.len() + SHARED.len()] = concat_legends(OWN, &SHARED);

const SHARED: [LegendSymbol; agreement::LEGEND.len() + SYMBOLS.len()] =
    concat_legends(agreement::LEGEND, SYMBOLS);

const OWN: &[LegendSymbol] = &[
    symbol("assumed", tr!(const "property that is kept"), |scene| {
        glyph::property(scene, Rect::around(MIDDLE, 13.0, 8.0), (true, Color::Blue));
    }),
    symbol("dropped", tr!(const "property that is given up"), |scene| {
        glyph::property(scene, Rect::around(MIDDLE, 13.0, 8.0), (false, Color::Blue));
    }),
    symbol("edge", tr!(const "edge: keeps two corners and gives up the third"), |scene| {
        agreement::horizontal_line(scene, draw::EDGE);
    }),
    symbol("impossible", tr!(const "no protocol guarantees all three corners"), |scene| {
        scene.mark(MIDDLE, Shape::Cross, 6.0, Style::stroke(Color::Red, 3.0));
    }),
    symbol("possible", tr!(const "protocol that keeps all three corners"), |scene| {
        scene.rect(Rect::around(MIDDLE, 13.0, 7.0), 4.0, Style::stroke(Color::Ink, 2.0));
    }),
    symbol("message", tr!(const "message"), |scene| {
        draw::MESSAGE.sample(scene);
        scene.circle(MIDDLE, 5.0, Style::stroke(Color::Ink, 1.5).filled(Color::Surface));
    }),
    symbol("late", tr!(const "message that the adversary delays"), |scene| {
        draw::LATE.sample(scene);
        scene.circle(MIDDLE, 5.0, draw::LATE.line.filled(Color::Surface));
    }),
    symbol("value", tr!(const "undecided process, with its value"), |scene| {
        process(scene, Fill::Hollow, Status::Running);
    }),
    symbol(
        "decision",
        tr!(const "process that has decided (green for 0, orange for 1)"),
        |scene| {
            process(scene, Fill::Solid, Status::Running);
        },
    ),
    symbol("more", tr!(const "value from 2 to 5"), |scene| {
        agreement::glyph::held_value(scene, MIDDLE, 2);
    }),
    symbol("band", tr!(const "round"), |scene| {
        scene.rect(Rect::around(MIDDLE, 13.0, 7.0), 0.0, agreement::glyph::BAND);
    }),
    symbol("crash", tr!(const "process that has crashed"), |scene| {
        process(scene, Fill::Hollow, Status::Crashed);
    }),
    symbol("majority", tr!(const "majority in Paxos"), |scene| {
        glyph::bracket(scene, &[MIDDLE.x - 11.0, MIDDLE.x + 11.0], MIDDLE.y - 3.0, Color::Ink);
    }),
];

fn process(scene: &mut Scene, fill: Fill, status: Status) {
    cast::node_body(
        scene,
        Rect::around(MIDDLE, 7.0, 7.0),
        &agreement::notation::circle(1, fill),
        status,
    );
}
