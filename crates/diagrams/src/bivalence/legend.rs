//! The legend symbols of the undecided run.

use super::draw::{self, glyph};
use super::play::Chooser;
use super::snapshot::{BOTH_DECIDED, ConfigStatus, ZERO_DECIDED};
use crate::kit::parts::symbols::{MIDDLE, horizontal_line, symbol};
use explore::valency::Valency;
use figure::LegendSymbol;
use scene::{Scene, Style, Token};

/// The symbols, in legend order.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("both", "bivalent: 0 and 1 are both still possible", |scene| {
        draw_configuration(scene, Valency::Bivalent, 0);
    }),
    symbol("zero", "0-valent: only 0 can be decided", |scene| {
        draw_configuration(scene, Valency::Zero, 0);
    }),
    symbol("one", "1-valent: only 1 can be decided", |scene| {
        draw_configuration(scene, Valency::One, 0);
    }),
    symbol("none", "blocked: no decision is possible", |scene| {
        draw_configuration(scene, Valency::Undecidable, 0);
    }),
    symbol("decided", "a process has decided", |scene| {
        draw_configuration(scene, Valency::Zero, ZERO_DECIDED);
    }),
    symbol("split", "two processes decided differently", |scene| {
        draw_configuration(scene, Valency::Bivalent, BOTH_DECIDED);
    }),
    symbol("pending", "message that can be delivered next", |scene| {
        horizontal_line(scene, draw::PENDING);
    }),
    symbol("now", "current configuration", |scene| {
        scene.circle(MIDDLE, 7.0, Style::stroke(Token::Ink, 1.75));
    }),
    symbol("picked", "delivery that Proof steps explains", |scene| {
        scene.circle(MIDDLE, 7.0, Style::stroke(Token::Ink, 1.0).dotted());
    }),
    symbol("taken", "delivery chosen by the adversary or by you", |scene| {
        horizontal_line(scene, draw::taken_style(Chooser::Adversary));
    }),
    symbol("drawn", "delivery chosen at random", |scene| {
        horizontal_line(scene, draw::taken_style(Chooser::Random));
    }),
    symbol("avoided", "another order of messages, which would settle the outcome", |scene| {
        horizontal_line(scene, draw::EXIT);
    }),
    symbol("ready", "message that can arrive now", |scene| {
        draw::draw_message_mark(scene, MIDDLE, true);
    }),
    symbol("later", "message that its receiver processes later", |scene| {
        draw::draw_message_mark(scene, MIDDLE, false);
    }),
];

/// Draws a configuration. `decided` is the bit set of decided values, so 0 means no decision.
fn draw_configuration(scene: &mut Scene, valency: Valency, decided: u8) {
    glyph::draw(
        scene,
        MIDDLE,
        ConfigStatus { valency, decided },
        (if decided == 0 { 8.5 } else { 5.0 }, glyph::OPAQUE),
    );
}
