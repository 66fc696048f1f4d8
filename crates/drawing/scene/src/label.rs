//! Labels at a point, which are drawn only where they overlap no earlier text.

use crate::builder::TextStyle;
use crate::item::{Anchor, Item, Point, Rect, Scene};
use crate::metrics;

/// The extent of a line of text above its middle, and its full height, in font sizes.
const ASCENT: f32 = 0.45;
const HEIGHT: f32 = 1.02;
/// The vertical distance beyond which a text is not measured for overlap.
const OVERLAP_RANGE: f32 = 60.0;

/// Returns the rectangle that a line of text occupies when it is vertically centred on `at`.
pub fn extent(at: Point, text: &str, style: TextStyle) -> Rect {
    let (width, size) = (metrics::text_width(text, style.font), style.font.size);
    let before = match style.anchor {
        Anchor::Start => 0.0,
        Anchor::Middle => width / 2.0,
        Anchor::End => width,
    };
    Rect::new(at.x - before, at.y - ASCENT * size, width, HEIGHT * size)
}

/// Returns true if `rect` overlaps none of the text in the scene, and no reserved area.
pub fn is_free(scene: &Scene, rect: Rect) -> bool {
    let is_near = |item: &&Item| matches!(item, Item::Text { at, .. } if (at.y - rect.y).abs() < OVERLAP_RANGE);
    let texts = scene.items.iter().filter(is_near).filter_map(text_area);
    !scene.reserved.iter().copied().chain(texts).any(|area| area.overlaps(rect))
}

/// Returns all areas that [`is_free`] avoids, for a search that tries many positions.
pub(crate) fn taken_areas(scene: &Scene) -> impl Iterator<Item = Rect> {
    scene.reserved.iter().copied().chain(scene.items.iter().filter_map(text_area))
}

fn text_area(item: &Item) -> Option<Rect> {
    let Item::Text { at, ref text, font, anchor, color } = *item else { return None };
    let middle = at.offset(0.0, -font.baseline_offset());
    Some(extent(middle, text, TextStyle { font, anchor, color }).inset(-2.0, 0.0))
}

/// Draws a label that belongs at a point, as `try_fit` does. If no text fits, the scene records
/// the label as dropped. A label that has a box needs [`Scene::fit_text`] instead.
pub fn first_fit(
    scene: &mut Scene,
    bounds: Rect,
    at: Point,
    texts: &[&str],
    style: TextStyle,
) -> Option<Rect> {
    let drawn = try_fit(scene, bounds, at, texts, style);
    if drawn.is_none() {
        scene.report_dropped(texts);
    }
    drawn
}

/// Draws the first of `texts` that lies within `bounds` and overlaps no earlier text, vertically
/// centred on `at`. Returns its rectangle, or `None` if no text fits.
///
/// It is for one of several positions that a label may take, and for a label that the picture can
/// do without, such as one tick of an axis.
pub fn try_fit(
    scene: &mut Scene,
    bounds: Rect,
    at: Point,
    texts: &[&str],
    style: TextStyle,
) -> Option<Rect> {
    let (text, rect) = texts.iter().find_map(|text| {
        let rect = extent(at, text, style);
        let inside = bounds.covers(rect) && scene.bounds().covers(rect);
        (inside && !text.is_empty() && is_free(scene, rect)).then_some((*text, rect))
    })?;
    scene.text_middle(at, text, style);
    Some(rect)
}
