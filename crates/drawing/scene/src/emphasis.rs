//! Directs the reader to parts of a finished scene, by framing them or by dimming the rest.
//!
//! The parts are *hit regions*: the rectangles and lines that the reader can point at.

use crate::item::{Color, Hit, Item, Point, Rect, Scene, Style};
use crate::metrics::text_box;

/// The opacity of a frame that crosses text.
const FAINT_ALPHA: u8 = 90;
/// The opacity of any other frame, and of a stripe.
const HIGHLIGHT_ALPHA: u8 = 190;
/// The opacity of the overlay that dims a scene.
const OVERLAY_ALPHA: u8 = 175;
/// The width of a stripe, and the distance from its middle to the highlighted line.
const STRIPE_WIDTH: f32 = 3.5;
/// The distance by which a hole in the overlay, and a frame, extend beyond their region.
const HOLE_PADDING: f32 = 1.0;
const FRAME_PADDING: f32 = 3.0;
/// The largest area of a merged rectangle, as a multiple of the summed areas of its two parts.
const MERGED_AREA_MAX: f32 = 1.2;

impl Scene {
    /// Dims everything except the selected hit regions. A translucent overlay has a hole for each
    /// selected rectangle, and each selected line is redrawn on top.
    pub fn dim_except(&mut self, is_selected: impl Fn(&Hit) -> bool) {
        let (mut holes, mut lines) = (Vec::new(), Vec::new());
        for hit in self.hits.iter().filter(|hit| is_selected(hit)) {
            let style = Style::stroke(Color::Ink, 1.25);
            match hit.line {
                Some((from, to)) => lines.push(Item::Line { from, to, style }),
                None => merge_into(&mut holes, hit.rect.inset(-HOLE_PADDING, -HOLE_PADDING)),
            }
        }
        self.draw_overlay(holes, OVERLAY_ALPHA);
        self.items.append(&mut lines);
    }

    /// Covers the scene, except for `holes`, with the background colour at this opacity.
    fn draw_overlay(&mut self, holes: Vec<Rect>, alpha: u8) {
        // A negative width makes this outline wind in the opposite direction from the holes, so the
        // non-zero fill rule leaves them unfilled.
        let whole_scene = Rect::new(self.width, 0.0, -self.width, self.height);
        let mut overlay = self.path();
        for Rect { x, y, w, h } in holes.into_iter().chain([whole_scene]) {
            overlay = overlay.move_to(Point::new(x, y)).line_to(Point::new(x + w, y));
            overlay = overlay.line_to(Point::new(x + w, y + h)).line_to(Point::new(x, y + h));
        }
        overlay.draw(Style::fill(Color::Surface).alpha(alpha));
    }

    /// Highlights the hit regions that `is_selected` selects.
    ///
    /// A line gets a stripe on each side, so that its own colour and dashes stay visible. Any other
    /// region gets a frame, and adjacent regions share one frame. A frame that crosses text is
    /// faint, so that the text stays readable.
    pub fn highlight(&mut self, is_selected: impl Fn(&Hit) -> bool) {
        let mut frames: Vec<Rect> = Vec::new();
        let mut items = Vec::new();
        for hit in self.hits.iter().filter(|hit| is_selected(hit)) {
            let Some((from, to)) = hit.line else {
                merge_into(&mut frames, hit.rect.inset(-FRAME_PADDING, -FRAME_PADDING));
                continue;
            };
            // The offset is perpendicular to the line, and one stripe wide.
            let scale = STRIPE_WIDTH / from.distance(to).max(1.0);
            let (dx, dy) = ((from.y - to.y) * scale, (to.x - from.x) * scale);
            let style = Style::stroke(Color::Yellow, STRIPE_WIDTH).alpha(HIGHLIGHT_ALPHA);
            for (dx, dy) in [(dx, dy), (-dx, -dy)] {
                items.push(Item::Line { from: from.offset(dx, dy), to: to.offset(dx, dy), style });
            }
        }
        let (across_text, clear_of_text): (Vec<Rect>, Vec<Rect>) =
            frames.into_iter().partition(|frame| self.has_text_across(*frame));
        let halo = Style::stroke(Color::Yellow, 5.0);
        let outline = Style::stroke(Color::Ink, 1.25);
        for (frames, style) in [
            (&across_text, halo.alpha(FAINT_ALPHA)),
            (&clear_of_text, halo.alpha(HIGHLIGHT_ALPHA)),
            (&clear_of_text, outline),
        ] {
            items.extend(frames.iter().map(|&rect| Item::Rect { rect, radius: 6.0, style }));
        }
        self.items.append(&mut items);
    }

    /// Returns true if a text lies partly inside and partly outside `frame`.
    fn has_text_across(&self, frame: Rect) -> bool {
        self.items.iter().any(|item| {
            let Item::Text { at, text, font, anchor, .. } = item else { return false };
            let text_rect = text_box(*at, text, *font, *anchor);
            frame.overlaps(text_rect) && !frame.covers(text_rect)
        })
    }
}

/// Adds `rect` to `rects`, merging it with each overlapping rectangle if their bounding box is not
/// much larger than the two together.
fn merge_into(rects: &mut Vec<Rect>, mut rect: Rect) {
    let area = |rect: Rect| rect.w * rect.h;
    let mut index = 0;
    while index < rects.len() {
        let merged = rect.union(rects[index]);
        if rect.overlaps(rects[index])
            && area(merged) < MERGED_AREA_MAX * (area(rect) + area(rects[index]))
        {
            rects.swap_remove(index);
            rect = merged;
            // The larger rectangle may now overlap one that was already passed.
            index = 0;
        } else {
            index += 1;
        }
    }
    rects.push(rect);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Target;

    #[test]
    fn a_frame_that_crosses_text_is_faint_and_has_no_outline() {
        let mut scene = Scene::default();
        scene.add_hit(Hit::new(Target::parse("node"), "A node", Rect::new(10.0, 10.0, 40.0, 40.0)));
        scene.text(Point::new(40.0, 30.0), "Minority", crate::TextStyle::new(13.0));
        scene.highlight(|_| true);
        let [Item::Text { .. }, Item::Rect { style, .. }] = &scene.items[..] else {
            panic!("{:?}", scene.items)
        };
        assert_eq!(*style, Style::stroke(Color::Yellow, 5.0).alpha(FAINT_ALPHA));
    }

    #[test]
    fn adjacent_regions_share_one_frame() {
        let mut scene = Scene::default();
        let packet = |x| {
            Hit::pointer_only(Target::parse("packet"), "A packet", Rect::new(x, 10.0, 8.0, 10.0))
        };
        for x in [10.0, 18.0, 26.0, 200.0] {
            scene.add_hit(packet(x));
        }
        scene.highlight(|_| true);
        let framed = scene.items.iter().filter_map(|item| match item {
            Item::Rect { rect, .. } => Some(*rect),
            _ => None,
        });
        let near = Rect::new(7.0, 7.0, 30.0, 16.0);
        let far = Rect::new(197.0, 7.0, 14.0, 16.0);
        assert_eq!(framed.collect::<Vec<_>>(), [near, far, near, far], "a halo each, and an edge");
    }

    #[test]
    fn a_line_gets_a_stripe_on_each_side() {
        let mut scene = Scene::default();
        let hit = Hit::pointer_only(Target::parse("link"), "A link", Rect::default());
        scene.add_hit(hit.along(Point::new(0.0, 50.0), Point::new(100.0, 50.0)));
        scene.highlight(|_| true);
        let heights = scene.items.iter().filter_map(|item| match item {
            Item::Line { from, style, .. } => Some((from.y, style.width)),
            _ => None,
        });
        let clear = heights.map(|(y, width)| (y - 50.0).abs() - width / 2.0);
        assert!(clear.into_iter().all(|clear| clear > 1.0), "the line stays visible");
        assert_eq!(scene.items.len(), 2);
    }
}
