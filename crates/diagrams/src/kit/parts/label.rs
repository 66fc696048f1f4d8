//! Labels that are drawn only where they are legible.

use scene::{Anchor, Item, Point, Rect, Scene, Style, TextStyle, metrics};

/// Returns the rectangle that a line of text occupies when it is vertically centred on `at`.
fn extent(at: Point, text: &str, style: TextStyle) -> Rect {
    let (width, size) = (metrics::text_width(text, style.font), style.font.size);
    let before = match style.anchor {
        Anchor::Start => 0.0,
        Anchor::Middle => width / 2.0,
        Anchor::End => width,
    };
    Rect::new(at.x - before, at.y - 0.45 * size, width, 1.02 * size)
}

/// Returns true if `place` overlaps none of the text in the scene.
pub fn is_free(scene: &Scene, place: Rect) -> bool {
    !scene.items.iter().any(|item| match item {
        Item::Text { at, text, font, anchor, token } if (at.y - place.y).abs() < 60.0 => {
            let style = TextStyle { font: *font, anchor: *anchor, token: *token };
            let middle = at.offset(0.0, -font.baseline_offset());
            extent(middle, text, style).inset(-2.0, 0.0).overlaps(place)
        }
        _ => false,
    })
}

/// Draws the first of `texts` that lies within `bounds` and overlaps no earlier text, vertically
/// centred on `at`. Returns its rectangle, or `None` if no text fits.
pub fn first_fit(
    scene: &mut Scene,
    bounds: Rect,
    at: Point,
    texts: &[&str],
    style: TextStyle,
) -> Option<Rect> {
    let (text, place) = texts.iter().find_map(|text| {
        let place = extent(at, text, style);
        let inside = bounds.covers(place) && scene.bounds().covers(place);
        (inside && !text.is_empty() && is_free(scene, place)).then_some((*text, place))
    })?;
    scene.text_middle(at, text, style);
    Some(place)
}

/// Draws a rounded box with centred lines of text. Each line lists its wordings, longest first.
/// The last lines are left out if the box is too low for them.
pub fn labelled_box(scene: &mut Scene, rect: Rect, style: Style, lines: &[(&[&str], TextStyle)]) {
    scene.rect(rect, 6.0_f32.min(rect.h / 2.0).min(rect.w / 2.0), style);
    let step = lines.iter().map(|(_, style)| style.font.size).fold(0.0, f32::max) + 3.0;
    let count = lines.len().min((rect.h / step) as usize);
    for (index, (texts, style)) in lines.iter().take(count).enumerate() {
        let at = rect.center().offset(0.0, step * (index as f32 - (count - 1) as f32 / 2.0));
        first_fit(scene, rect.inset(3.0, -1.0), at, texts, style.middle());
    }
}
