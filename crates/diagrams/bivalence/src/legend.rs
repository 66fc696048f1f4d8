//! The legend symbols of the undecided run.

use super::draw::{self, glyph};
use super::play::Chooser;
use super::snapshot::{BOTH_DECIDED, ConfigStatus, ZERO_DECIDED};
use diagram_kit::parts::symbols::{MIDDLE, horizontal_line, symbol};
use diagram_kit::voters::glyph::SYMBOLS;
use figure::{LegendSymbol, concat_legends};
use i18n::tr;
use model_checker::valency::Valency;
use scene::{Color, Rect, Scene, Style};

/// The symbols, in legend order.
pub static LEGEND: [LegendSymbol; OWN.len() + VOTERS.len()] = concat_legends(OWN, &VOTERS);

const VOTERS: [LegendSymbol; SYMBOLS.len() + crate::voters::SYMBOLS.len()] =
    concat_legends(SYMBOLS, crate::voters::SYMBOLS);

const OWN: &[LegendSymbol] = &[
    symbol("both", tr!(const "bivalent: 0 and 1 are both still possible"), |scene| {
        draw_configuration(scene, Valency::Bivalent, 0);
    }),
    symbol("zero", tr!(const "0-valent: only 0 can be decided"), |scene| {
        draw_configuration(scene, Valency::Zero, 0);
    }),
    symbol("one", tr!(const "1-valent: only 1 can be decided"), |scene| {
        draw_configuration(scene, Valency::One, 0);
    }),
    symbol("none", tr!(const "blocked: no decision is possible"), |scene| {
        draw_configuration(scene, Valency::Undecidable, 0);
    }),
    symbol("decided", tr!(const "a process has decided"), |scene| {
        draw_configuration(scene, Valency::Zero, ZERO_DECIDED);
    }),
    symbol("split", tr!(const "two processes decided differently"), |scene| {
        draw_configuration(scene, Valency::Bivalent, BOTH_DECIDED);
    }),
    symbol("pending", tr!(const "message that can be delivered next"), |scene| {
        horizontal_line(scene, draw::PENDING);
    }),
    symbol("forcing", tr!(const "message that would leave only one decision possible"), |scene| {
        draw::ring(scene, Rect::around(MIDDLE, 2.5, 2.5), Valency::Zero);
    }),
    symbol("now", tr!(const "current configuration"), |scene| {
        scene.circle(MIDDLE, 7.0, Style::stroke(Color::Ink, 1.75));
    }),
    symbol("picked", tr!(const "delivery that Proof steps explains"), |scene| {
        scene.circle(MIDDLE, 7.0, Style::stroke(Color::Ink, 1.0).dotted());
    }),
    symbol("taken", tr!(const "delivery chosen by the adversary or by you"), |scene| {
        horizontal_line(scene, draw::taken_style(Chooser::Adversary));
    }),
    symbol("drawn", tr!(const "delivery chosen at random"), |scene| {
        horizontal_line(scene, draw::taken_style(Chooser::Random));
    }),
    symbol(
        "avoided",
        tr!(const "another order of messages, which would settle the outcome"),
        |scene| {
            horizontal_line(scene, draw::EXIT);
        },
    ),
];

/// Draws a configuration. `decided` is the bit set of decided values, so 0 means no decision.
fn draw_configuration(scene: &mut Scene, valency: Valency, decided: u8) {
    let size = if decided == 0 { 8.5 } else { 5.0 };
    glyph::draw(scene, MIDDLE, ConfigStatus { valency, decided }, size);
}
