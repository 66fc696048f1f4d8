//! Finds room for a callout: a short note that points at one object of a finished picture.

use crate::item::{Font, Item, Rect, Scene};
use crate::metrics::text_width;
use crate::validate::text_box;

/// The font, the height and the horizontal padding of a callout. `web/css/guide.css` draws it.
const FONT: Font = Font { size: 13.0, bold: false };
const HEIGHT: f32 = 22.0;
const PADDING: f32 = 8.0;
/// The distance between a callout and its object, which the callout's arrow bridges.
const GAP: f32 = 6.0;

impl Scene {
    /// Returns the rectangle of a callout next to `object`, or `None` if every position covers a
    /// text. Of the free positions, it takes the one that covers the fewest other objects.
    #[must_use]
    pub fn place_callout(&self, object: Rect, text: &str) -> Option<Rect> {
        let width = text_width(text, FONT) + 2.0 * PADDING;
        let center = object.center();
        let (above, below) = (object.y - GAP - HEIGHT, object.bottom() + GAP);
        let (middle, centered) = (center.y - HEIGHT / 2.0, center.x - width / 2.0);
        let (leftward, rightward) = (center.x + 2.0 * PADDING - width, center.x - 2.0 * PADDING);
        let corners = [
            (centered, above),
            (centered, below),
            (object.right() + GAP, middle),
            (object.x - GAP - width, middle),
            (leftward, above),
            (rightward, above),
            (leftward, below),
            (rightward, below),
        ];
        let others = || self.hits.iter().filter(|hit| hit.line.is_none());
        corners
            .into_iter()
            .map(|(x, y)| Rect::new(x, y, width, HEIGHT))
            .filter(|rect| self.bounds().covers(*rect) && !self.has_text_in(rect.inset(-2.0, -3.0)))
            .min_by_key(|rect| others().filter(|hit| hit.rect.overlaps(*rect)).count())
    }

    fn has_text_in(&self, rect: Rect) -> bool {
        self.items.iter().any(|item| match item {
            Item::Text { at, text, font, anchor, .. } => {
                text_box(*at, text, *font, *anchor).overlaps(rect)
            }
            _ => false,
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::{Hit, Point, Rect, Scene, Target, TextStyle};

    #[test]
    fn a_callout_never_covers_a_text_and_avoids_other_objects() {
        let mut scene = Scene::default();
        scene.clear(120.0, 200.0);
        let object = Rect::new(40.0, 80.0, 40.0, 40.0);
        let top = |scene: &Scene| scene.place_callout(object, "Click to read").map(|rect| rect.y);
        assert_eq!(top(&scene), Some(52.0));
        scene.add_hit(Hit::new(Target::parse("n:B"), "B", Rect::new(40.0, 30.0, 40.0, 40.0)));
        assert_eq!(top(&scene), Some(126.0));
        scene.text(Point::new(40.0, 140.0), "leader", TextStyle::new(13.0));
        assert_eq!(top(&scene), Some(52.0));
        scene.text(Point::new(40.0, 65.0), "leader", TextStyle::new(13.0));
        assert_eq!(top(&scene), None);
    }
}
