//! Draws the cells of a puzzle.
//!
//! Apart from its colour, a paint has its label and its corners: round for 0, square for 1 and
//! pointed for bivalent. A free cell has a thick outline, which is dashed until the cell is painted.

use crate::painting::{Paint, Paintings, PuzzleTarget};
use i18n::tr;
use scene::{Color, Hit, Point, Rect, Scene, Style, TEXT, TextStyle, metrics, tokens};

/// The height of the hint, and the room that it leaves for the labels of its cell.
const HINT_HEIGHT: f32 = 22.0;
const LABEL_WIDTH_MIN: f32 = 23.0;

/// One cell of a puzzle.
pub struct Cell<'a> {
    /// The cell's identity, which also says whether it is free.
    pub target: PuzzleTarget,
    /// The paint, unless the cell is unpainted.
    pub paint: Option<Paint>,
    /// The accessible name: whole sentences that name the cell and its paint.
    pub name: String,
    /// The wording of the paint, such as "decide 0". Where it does not fit, a symbol replaces it.
    pub title: &'a str,
    /// The wordings of a second line, best first. There may be none.
    pub detail: &'a [&'a str],
}

/// Returns the colour and the symbol of a paint.
#[must_use]
pub fn look(paint: Option<Paint>) -> (Color, &'static str) {
    match paint {
        Some(Paint::Zero) => (Color::Green, "0"),
        Some(Paint::One) => (Color::Orange, "1"),
        Some(Paint::Bivalent) => (Color::Purple, "0|1"),
        None => (Color::Surface, "?"),
    }
}

/// Draws the shape of a cell, without its labels. An `outline` of 0 means none.
pub fn shape(scene: &mut Scene, rect: Rect, paint: Option<Paint>, outline: f32) {
    let fill = Style::fill(look(paint).0);
    let style = if outline > 0.0 { fill.outlined(Color::Ink, outline) } else { fill };
    let corner = (rect.h / 2.0).min(rect.w / 2.0).min(13.0);
    match paint {
        Some(Paint::Zero) => scene.rect(rect, corner, style),
        Some(Paint::One) => scene.rect(rect, 0.0, style),
        Some(Paint::Bivalent) => {
            let (inner, middle) = (rect.inset(corner, 0.0), rect.center().y);
            let points = [
                (rect.x, middle),
                (inner.x, rect.y),
                (inner.right(), rect.y),
                (rect.right(), middle),
                (inner.right(), rect.bottom()),
                (inner.x, rect.bottom()),
            ];
            scene.path().polyline(points.map(|(x, y)| Point::new(x, y))).close().draw(style);
        }
        None => scene.rect(rect, 4.0, fill.outlined(Color::Ink, outline.min(1.5)).dashed()),
    }
}

/// Draws a cell with its labels and its hit region. Two lines need a height of 36 pixels.
///
/// Until the reader's first click, the first free cell has a hint, except in print. The hint is
/// inside the cell if it has room there, and otherwise below.
pub fn draw(scene: &mut Scene, rect: Rect, cell: &Cell<'_>, paintings: &Paintings) {
    let is_free = matches!(cell.target, PuzzleTarget::Free(_));
    shape(scene, rect, cell.paint, if is_free { 2.5 } else { 0.0 });
    let mut room = rect.inset(3.0, 0.0);
    if cell.target == PuzzleTarget::Free(0) && paintings.is_untouched() && !scene.print {
        room = hint(scene, room);
    }
    let (color, symbol) = look(cell.paint);
    let style = TEXT.middle().color(tokens::text_on(color));
    let bold = TextStyle::new(14.0).bold().middle().color(style.color);
    let line = |offset: f32| Rect::around(room.center().offset(0.0, offset), room.w / 2.0, 8.0);
    scene.fit_text(
        line(if cell.detail.is_empty() { 0.0 } else { -8.0 }),
        &[cell.title, symbol],
        bold,
    );
    scene.fit_text(line(9.0), cell.detail, style);
    let hit = Hit::new(cell.target, cell.name.clone(), rect);
    scene.add_hit(Hit { focusable: is_free, ..hit });
}

/// Draws the hint of a cell, and returns the room that remains for the cell's labels.
fn hint(scene: &mut Scene, room: Rect) -> Rect {
    let text = i18n::by_pointer(tr!("Click"), tr!("Tap"));
    let width = metrics::text_width(text, TEXT.font) + 12.0;
    let (left, rest) = room.split_left(width + 4.0);
    let is_inside = rest.w >= LABEL_WIDTH_MIN;
    let below = Point::new(room.center().x, room.bottom() + HINT_HEIGHT / 2.0 + 4.0);
    let center = if is_inside { left.center().offset(2.0, 0.0) } else { below };
    let style = Style::fill(Color::Surface).outlined(Color::Ink, 1.0);
    scene.rect(Rect::around(center, width / 2.0, HINT_HEIGHT / 2.0), HINT_HEIGHT / 2.0, style);
    scene.text_middle(center, text, TEXT.middle());
    if is_inside { rest } else { room }
}
