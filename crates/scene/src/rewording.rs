//! Replaces texts in a finished scene, and fits each new text into the room that it has.

use crate::item::{Anchor, Item, Rect, Scene};
use crate::validate::text_box;

/// The smallest font size to which a replaced text shrinks, in pixels.
const SIZE_MIN: f32 = 11.0;

/// The space that a replaced text keeps to its neighbours, in pixels.
const MARGIN: f32 = 2.0;

impl Scene {
    /// Replaces each text with the first of its `wordings` that fits, if necessary in a smaller
    /// font. If none fits, the text stays as it is. A text has the room up to the edge of the
    /// picture, and up to any text, circle or box on its line.
    pub fn reword(&mut self, wordings: &dyn Fn(&str) -> Vec<String>) {
        for index in 0..self.items.len() {
            let Item::Text { at, ref text, font, anchor, .. } = self.items[index] else { continue };
            let wordings = wordings(text);
            if wordings.is_empty() {
                continue;
            }
            let place = text_box(at, text, font, anchor);
            let (left, right) = self.room_around(place, index);
            let room = match anchor {
                Anchor::Start => right - at.x,
                Anchor::Middle => 2.0 * (at.x - left).min(right - at.x),
                Anchor::End => at.x - left,
            };
            for wording in wordings {
                let width = text_box(at, &wording, font, anchor).w;
                let size = font.size * (room.max(place.w) / width).min(1.0);
                if size >= SIZE_MIN
                    && let Item::Text { text, font, .. } = &mut self.items[index]
                {
                    (*text, font.size) = (wording, size);
                    break;
                }
            }
        }
    }

    /// Returns how far the text at `index`, which occupies `place`, may extend left and right.
    fn room_around(&self, place: Rect, index: usize) -> (f32, f32) {
        let (mut left, mut right) = (0.0_f32, self.width);
        for (other, item) in self.items.iter().enumerate() {
            let rect = match *item {
                Item::Text { at, ref text, font, anchor, .. } if other != index => {
                    text_box(at, text, font, anchor).inset(-MARGIN, -MARGIN)
                }
                Item::Circle { center, radius, .. } => {
                    // Half of the circle's chord at the text's farther edge.
                    let rise = (center.y - place.center().y).abs() + place.h / 2.0;
                    let half = libm::sqrtf((radius * radius - rise * rise).max(0.0));
                    Rect::around(center, half, radius)
                }
                Item::Rect { rect, .. } => rect,
                Item::Clip(rect) if rect.covers(place) => rect,
                _ => continue,
            };
            if rect.y >= place.bottom() || rect.bottom() <= place.y {
                continue;
            }
            for edge in [rect.x, rect.right()] {
                if edge <= place.x {
                    left = left.max(edge);
                } else if edge >= place.right() {
                    right = right.min(edge);
                }
            }
        }
        (left + MARGIN, right - MARGIN)
    }
}

#[cfg(test)]
mod tests {
    use crate::{Item, Point, Scene, Style, TextStyle, Token};

    /// Returns the text and the font size that a node of this radius gets.
    fn label(radius: f32) -> (String, f32) {
        let (mut scene, center) = (Scene::default(), Point::new(100.0, 50.0));
        scene.clear(200.0, 100.0);
        scene.circle(center, radius, Style::stroke(Token::Ink, 1.0));
        scene.text_middle(center, "A", TextStyle::new(15.0).middle());
        scene.reword(&|_| vec!["Singapore".to_owned(), "Sin".to_owned()]);
        let Some(Item::Text { text, font, .. }) = scene.items.pop() else { panic!("no text") };
        (text, font.size.round())
    }

    #[test]
    fn a_text_shrinks_before_it_takes_a_shorter_wording() {
        let expected = [("Singapore", 15.0), ("Singapore", 12.0), ("Sin", 15.0), ("A", 15.0)];
        assert_eq!([40.0, 30.0, 20.0, 8.0].map(label), expected.map(|(a, b)| (a.to_owned(), b)));
    }
}
