//! The legend symbols of the undecided run.

use super::draw::{self, glyph};
use super::play::Chooser;
use super::snapshot::ConfigStatus;
use crate::kit::parts::symbols::MIDDLE;
use explore::valency::Valency;
use figure::{LegendSymbol, SAMPLE, words};
use scene::{Point, Scene, Style, Token};

/// The symbols, in legend order.
pub const LEGEND: &[LegendSymbol] = &[
    LegendSymbol {
        id: "both",
        name: words("0 and 1 can still be decided"),
        draw: |scene| stand(scene, Valency::Bivalent, 0),
    },
    LegendSymbol {
        id: "zero",
        name: words("only 0 can be decided"),
        draw: |scene| stand(scene, Valency::Zero, 0),
    },
    LegendSymbol {
        id: "one",
        name: words("only 1 can be decided"),
        draw: |scene| stand(scene, Valency::One, 0),
    },
    LegendSymbol {
        id: "none",
        name: words("nothing can be decided any more"),
        draw: |scene| stand(scene, Valency::Undecidable, 0),
    },
    LegendSymbol {
        id: "decided",
        name: words("somebody has decided"),
        draw: |scene| stand(scene, Valency::Zero, 1),
    },
    LegendSymbol {
        id: "split",
        name: words("two decided differently"),
        draw: |scene| stand(scene, Valency::Bivalent, 3),
    },
    LegendSymbol {
        id: "pending",
        name: words("can arrive next: click it"),
        draw: |scene| line(scene, draw::PENDING),
    },
    LegendSymbol {
        id: "now",
        name: words("where the run stands"),
        draw: |scene| scene.circle(MIDDLE, 7.0, Style::stroke(Token::Ink, 1.75)),
    },
    LegendSymbol {
        id: "picked",
        name: words("explained beside it"),
        draw: |scene| scene.circle(MIDDLE, 7.0, Style::stroke(Token::Ink, 1.0).dotted()),
    },
    LegendSymbol {
        id: "taken",
        name: words("delivered, as somebody chose"),
        draw: |scene| line(scene, draw::taken(Chooser::Adversary)),
    },
    LegendSymbol {
        id: "drawn",
        name: words("delivered, drawn at random"),
        draw: |scene| line(scene, draw::taken(Chooser::Chance)),
    },
    LegendSymbol {
        id: "ready",
        name: words("message that can arrive now"),
        draw: |scene| draw::letter(scene, MIDDLE, true),
    },
    LegendSymbol {
        id: "later",
        name: words("message that its receiver reads later"),
        draw: |scene| draw::letter(scene, MIDDLE, false),
    },
];

fn stand(scene: &mut Scene, valency: Valency, decided: u8) {
    glyph::draw(
        scene,
        MIDDLE,
        ConfigStatus { valency, decided },
        (if decided == 0 { 8.5 } else { 5.0 }, 255),
    );
}

fn line(scene: &mut Scene, style: Style) {
    scene.line(Point::new(3.0, MIDDLE.y), Point::new(SAMPLE.0 - 3.0, MIDDLE.y), style);
}
