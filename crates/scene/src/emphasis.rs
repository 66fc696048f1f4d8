//! Directs the reader to parts of a finished scene, by framing them or by dimming the rest.

use crate::item::{Hit, Item, Point, Rect, Scene, Style, Token};
use crate::validate::text_box;

/// The opacity of a frame that crosses text.
const FAINT: u8 = 90;

impl Scene {
    /// Dims everything except the hit regions that `kept` selects. A translucent overlay has a hole
    /// for each selected rectangle, and each selected line is redrawn on top.
    pub fn dim_except(&mut self, kept: impl Fn(&Hit) -> bool) {
        let (mut holes, mut lines) = (Vec::new(), Vec::new());
        for hit in self.hits.iter().filter(|hit| kept(hit)) {
            let style = Style::stroke(Token::Ink, 1.25);
            match hit.line {
                Some((from, to)) => lines.push(Item::Line { from, to, style }),
                None => join(&mut holes, hit.rect.inset(-1.0, -1.0)),
            }
        }
        self.veil(holes, 175);
        self.items.append(&mut lines);
    }

    /// Covers the scene, except for `holes`, with the background colour at this opacity.
    fn veil(&mut self, mut holes: Vec<Rect>, alpha: u8) {
        // The veil's own outline winds the other way round.
        holes.push(Rect::new(self.width, 0.0, -self.width, self.height));
        let mut veil = self.path();
        for Rect { x, y, w, h } in holes {
            veil = veil.move_to(Point::new(x, y)).line_to(Point::new(x + w, y));
            veil = veil.line_to(Point::new(x + w, y + h)).line_to(Point::new(x, y + h));
        }
        veil.draw(Style::fill(Token::Surface).alpha(alpha));
    }

    /// Highlights the hit regions that `lit` selects.
    ///
    /// A line gets a stripe on each side, so that its own colour and dashes stay visible. Any other
    /// region gets a frame, and adjacent regions share one frame. A frame that crosses text is
    /// faint, so that the text stays readable.
    pub fn highlight(&mut self, lit: impl Fn(&Hit) -> bool) {
        let mut frames: Vec<Rect> = Vec::new();
        let mut items = Vec::new();
        for hit in self.hits.iter().filter(|hit| lit(hit)) {
            let Some((from, to)) = hit.line else {
                join(&mut frames, hit.rect.inset(-3.0, -3.0));
                continue;
            };
            let reach = 3.5 / from.distance(to).max(1.0);
            let (x, y) = ((from.y - to.y) * reach, (to.x - from.x) * reach);
            let style = Style::stroke(Token::Yellow, 3.5).alpha(190);
            for (x, y) in [(x, y), (-x, -y)] {
                items.push(Item::Line { from: from.offset(x, y), to: to.offset(x, y), style });
            }
        }
        let (faint, clear): (Vec<Rect>, Vec<Rect>) =
            frames.into_iter().partition(|frame| self.has_text_across(*frame));
        let halo = Style::stroke(Token::Yellow, 5.0);
        let outline = Style::stroke(Token::Ink, 1.25);
        for (frames, style) in
            [(&faint, halo.alpha(FAINT)), (&clear, halo.alpha(190)), (&clear, outline)]
        {
            items.extend(frames.iter().map(|&rect| Item::Rect { rect, radius: 6.0, style }));
        }
        self.items.append(&mut items);
    }

    /// Returns true if a text lies partly inside and partly outside `frame`.
    fn has_text_across(&self, frame: Rect) -> bool {
        self.items.iter().any(|item| {
            let Item::Text { at, text, font, anchor, .. } = item else { return false };
            let place = text_box(*at, text, *font, *anchor);
            frame.overlaps(place) && !frame.covers(place)
        })
    }
}

/// Adds a rectangle to others; those that overlap and make up one together become it.
fn join(rects: &mut Vec<Rect>, mut rect: Rect) {
    let area = |rect: Rect| rect.w * rect.h;
    let mut at = 0;
    while at < rects.len() {
        let both = rect.union(rects[at]);
        if rect.overlaps(rects[at]) && area(both) < 1.2 * (area(rect) + area(rects[at])) {
            rects.swap_remove(at);
            rect = both;
            at = 0;
        } else {
            at += 1;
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
        assert_eq!(*style, Style::stroke(Token::Yellow, 5.0).alpha(FAINT));
    }

    #[test]
    fn what_lies_side_by_side_is_lit_as_one() {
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
    fn a_line_is_lit_beside_itself() {
        let mut scene = Scene::default();
        let hit = Hit::pointer_only(Target::parse("link"), "A link", Rect::default());
        scene.add_hit(hit.along(Point::new(0.0, 50.0), Point::new(100.0, 50.0)));
        scene.highlight(|_| true);
        let heights = scene.items.iter().filter_map(|item| match item {
            Item::Line { from, style, .. } => Some((from.y, style.width)),
            _ => None,
        });
        let clear = heights.map(|(y, width)| (y - 50.0).abs() - width / 2.0);
        assert!(clear.into_iter().all(|clear| clear > 1.0), "its own colour and dashes are seen");
        assert_eq!(scene.items.len(), 2);
    }
}
