//! The legend symbols of the undecided run.

use super::draw::{self, glyph};
use super::play::By;
use super::snapshot::Stand;
use crate::kit::parts::signs::MIDDLE;
use explore::valency::Valency;
use figure::{SAMPLE, Sign, words};
use scene::{Point, Scene, Style, Token};

/// The symbols, in legend order.
pub const LEGEND: &[Sign] = &[
    Sign {
        id: "both",
        name: words("0 and 1 can still be decided"),
        draw: |scene| stand(scene, Valency::Bivalent, 0),
    },
    Sign {
        id: "zero",
        name: words("only 0 can be decided"),
        draw: |scene| stand(scene, Valency::Zero, 0),
    },
    Sign {
        id: "one",
        name: words("only 1 can be decided"),
        draw: |scene| stand(scene, Valency::One, 0),
    },
    Sign {
        id: "none",
        name: words("nothing can be decided any more"),
        draw: |scene| stand(scene, Valency::Undecidable, 0),
    },
    Sign {
        id: "decided",
        name: words("somebody has decided"),
        draw: |scene| stand(scene, Valency::Zero, 1),
    },
    Sign {
        id: "split",
        name: words("two decided differently"),
        draw: |scene| stand(scene, Valency::Bivalent, 3),
    },
    Sign {
        id: "pending",
        name: words("can arrive next: click it"),
        draw: |scene| line(scene, draw::PENDING),
    },
    Sign {
        id: "now",
        name: words("where the run stands"),
        draw: |scene| scene.circle(MIDDLE, 7.0, Style::stroke(Token::Ink, 1.75)),
    },
    Sign {
        id: "picked",
        name: words("explained beside it"),
        draw: |scene| scene.circle(MIDDLE, 7.0, Style::stroke(Token::Ink, 1.0).dotted()),
    },
    Sign {
        id: "taken",
        name: words("delivered, as somebody chose"),
        draw: |scene| line(scene, draw::taken(By::Adversary)),
    },
    Sign {
        id: "drawn",
        name: words("delivered, drawn at random"),
        draw: |scene| line(scene, draw::taken(By::Chance)),
    },
    Sign {
        id: "ready",
        name: words("message that can arrive now"),
        draw: |scene| draw::letter(scene, MIDDLE, true),
    },
    Sign {
        id: "later",
        name: words("message that its receiver reads later"),
        draw: |scene| draw::letter(scene, MIDDLE, false),
    },
];

fn stand(scene: &mut Scene, valency: Valency, decided: u8) {
    glyph::draw(
        scene,
        MIDDLE,
        Stand { valency, decided },
        (if decided == 0 { 8.5 } else { 5.0 }, 255),
    );
}

fn line(scene: &mut Scene, style: Style) {
    scene.line(Point::new(3.0, MIDDLE.y), Point::new(SAMPLE.0 - 3.0, MIDDLE.y), style);
}
