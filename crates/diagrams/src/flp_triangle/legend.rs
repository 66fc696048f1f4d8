//! The legend symbols of the triangle and of the run.

use super::draw::{self, glyph};
use crate::kit::agreement;
use crate::kit::parts::symbols::MIDDLE;
use figure::{LegendSymbol, concat_legends, words};
use scene::{Scene, Token};

/// The symbols, in legend order.
pub static LEGEND: [LegendSymbol; OWN.len() + agreement::SIGNS.len()] =
    concat_legends(OWN, agreement::SIGNS);

const OWN: &[LegendSymbol] = &[
    LegendSymbol {
        id: "assumed",
        name: words("demand made; colours only tell them apart"),
        draw: |scene| glyph::toggle(scene, (MIDDLE, 8.0), (true, Token::Blue)),
    },
    LegendSymbol {
        id: "dropped",
        name: words("demand dropped"),
        draw: |scene| glyph::toggle(scene, (MIDDLE, 8.0), (false, Token::Blue)),
    },
    LegendSymbol {
        id: "knob",
        name: words("what is kept: drag it; ✗: no protocol keeps all of that"),
        draw: |scene| glyph::knob(scene, MIDDLE, (7.0, true)),
    },
    LegendSymbol {
        id: "spot",
        name: words("where it can be put"),
        draw: |scene| glyph::spot(scene, MIDDLE),
    },
    LegendSymbol {
        id: "edge",
        name: words("two corners kept"),
        draw: |scene| agreement::across(scene, draw::EDGE),
    },
    LegendSymbol {
        id: "impossible",
        name: words("no protocol can"),
        draw: |scene| inside(scene, true),
    },
    LegendSymbol {
        id: "possible",
        name: words("a protocol can"),
        draw: |scene| inside(scene, false),
    },
    LegendSymbol {
        id: "message",
        name: words("message; R: report, P: proposal, ⊥: none"),
        draw: |scene| draw::MESSAGE.sample(scene),
    },
    LegendSymbol {
        id: "late",
        name: words("made late by the adversary"),
        draw: |scene| draw::LATE.sample(scene),
    },
    LegendSymbol {
        id: "heartbeat",
        name: words("heartbeat"),
        draw: |scene| draw::HEARTBEAT.sample(scene),
    },
];

fn inside(scene: &mut Scene, impossible: bool) {
    let corners = [(0.0, -8.0), (-11.0, 7.0), (11.0, 7.0)].map(|(x, y)| MIDDLE.offset(x, y));
    scene.path().polyline(corners).close().draw(draw::inside(impossible).outlined(Token::Ink, 1.0));
}
