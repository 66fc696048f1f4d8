//! The legend symbols of the triangle and of the run.

use super::draw::{self, glyph};
use crate::kit::agreement;
use crate::kit::parts::symbols::MIDDLE;
use figure::{LegendSymbol, concat_legends, words};
use scene::{Rect, Scene, Token};

/// The symbols, in legend order.
pub static LEGEND: [LegendSymbol; OWN.len() + agreement::SIGNS.len()] =
    concat_legends(OWN, agreement::SIGNS);

const OWN: &[LegendSymbol] = &[
    LegendSymbol {
        id: "assumed",
        name: words("property that is kept"),
        draw: |scene| glyph::property(scene, Rect::around(MIDDLE, 13.0, 8.0), (true, Token::Blue)),
    },
    LegendSymbol {
        id: "dropped",
        name: words("property that is given up"),
        draw: |scene| glyph::property(scene, Rect::around(MIDDLE, 13.0, 8.0), (false, Token::Blue)),
    },
    LegendSymbol {
        id: "knob",
        name: words("the chosen combination of properties"),
        draw: |scene| glyph::knob(scene, MIDDLE, (7.0, true)),
    },
    LegendSymbol {
        id: "spot",
        name: words("another choice"),
        draw: |scene| glyph::spot(scene, MIDDLE),
    },
    LegendSymbol {
        id: "edge",
        name: words("edge: keeps two corners and gives up the third"),
        draw: |scene| agreement::across(scene, draw::EDGE),
    },
    LegendSymbol {
        id: "impossible",
        name: words("no protocol guarantees all three corners"),
        draw: |scene| inside(scene, true),
    },
    LegendSymbol {
        id: "possible",
        name: words("a protocol guarantees all three corners"),
        draw: |scene| inside(scene, false),
    },
    LegendSymbol {
        id: "message",
        name: words("message"),
        draw: |scene| draw::MESSAGE.sample(scene),
    },
    LegendSymbol {
        id: "late",
        name: words("message that the adversary delays"),
        draw: |scene| draw::LATE.sample(scene),
    },
    LegendSymbol {
        id: "value",
        name: words("value of a process"),
        draw: |scene| tag(scene, "value"),
    },
    LegendSymbol {
        id: "decision",
        name: words("final decision of a process"),
        draw: |scene| tag(scene, "decision"),
    },
    LegendSymbol {
        id: "band",
        name: words("round"),
        draw: |scene| scene.rect(Rect::around(MIDDLE, 13.0, 7.0), 0.0, agreement::glyph::BAND),
    },
    LegendSymbol { id: "crash", name: words("crash"), draw: |scene| tag(scene, "crash") },
];

fn inside(scene: &mut Scene, impossible: bool) {
    glyph::knob(scene, MIDDLE, (8.0, impossible));
}

fn tag(scene: &mut Scene, symbol: &str) {
    draw::draw_tag(scene, Rect::around(MIDDLE, 13.0, 7.0), symbol);
}
