//! The symbols for valencies, as in the chapter. Each valency has a shape, a colour and a label.

use crate::bivalence::snapshot::ConfigStatus;
use crate::bivalence::target::BivalenceTarget;
use crate::bivalence::text;
use explore::valency::Valency;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, tokens};

/// The shape, colour and sign of a valency.
#[must_use]
pub fn of(valency: Valency) -> (Shape, Token, &'static str) {
    match valency {
        Valency::Bivalent => (Shape::Diamond, Token::Purple, "0|1"),
        Valency::Zero => (Shape::Circle, Token::Green, "0"),
        Valency::One => (Shape::Square, Token::Orange, "1"),
        Valency::Undecidable => (Shape::Circle, Token::Gray, "\u{2013}"),
        Valency::Unknown => (Shape::Circle, Token::Gray, "?"),
    }
}

/// Draws a configuration; where something is decided, a ring in the colour of decisions stands
/// round it, and a cross over it where two decided differently.
pub fn draw(scene: &mut Scene, at: Point, stand: ConfigStatus, (size, alpha): (f32, u8)) {
    let (shape, token, sign) = of(stand.valency);
    let reach = if stand.decided == 0 { size } else { size + 4.5 };
    let sign_id = sign_of(stand);
    let hit = Hit::pointer_only(
        BivalenceTarget::Valency(sign_id),
        text::stand(stand),
        Rect::around(at, reach, reach),
    );
    scene.add_hit(hit.symbol(sign_id));
    if stand.decided != 0 {
        let ring = Style::fill(Token::Yellow).outlined(Token::Ink, 1.25).alpha(alpha);
        scene.circle(at, size + 4.5, ring);
    }
    if stand.decided == 3 {
        scene.mark(at, Shape::Cross, size, Style::stroke(Token::Red, 2.5));
        return;
    }
    let reach = if shape == Shape::Diamond { size } else { size * 0.82 };
    let style = match stand.valency {
        Valency::Undecidable | Valency::Unknown => {
            Style::stroke(token, 1.5).filled(Token::Surface).alpha(alpha)
        }
        _ => Style::fill(token).alpha(alpha),
    };
    scene.mark(at, shape, reach, style);
    if size >= 9.0 {
        let on = match stand.valency {
            Valency::Undecidable | Valency::Unknown => Token::Ink,
            // What is faded is nearly the ground.
            _ if alpha < 255 && stand.valency != Valency::Bivalent => Token::Ink,
            _ => tokens::text_on(token),
        };
        scene.text_middle(at, sign, TextStyle::new(11.0).bold().middle().token(on));
    }
}

/// Its sign in the legend.
pub fn sign_of(stand: ConfigStatus) -> &'static str {
    match (stand.decided, stand.valency) {
        (3, _) => "split",
        (1 | 2, _) => "decided",
        (_, Valency::Bivalent) => "both",
        (_, Valency::Zero) => "zero",
        (_, Valency::One) => "one",
        _ => "none",
    }
}

/// A small mark of a valency, without its sign.
pub fn dot(scene: &mut Scene, at: Point, valency: Valency, size: f32) {
    let (shape, token, _) = of(valency);
    let style = match valency {
        Valency::Undecidable | Valency::Unknown => Style::stroke(token, 1.0),
        _ => Style::fill(token),
    };
    scene.mark(at, shape, size, style);
}
