//! Replaces texts in a finished scene, and fits each new text into the room that it has.
//!
//! The *wordings* of a text are its possible replacements, best first: "Singapore", then "Sin". A
//! *pill* is a box with round ends behind a text. It is the item just before that text.

use crate::item::{Anchor, Item, Rect, Scene};
use crate::metrics::text_box;

/// The smallest font size to which a replaced text shrinks, in pixels.
const SIZE_MIN: f32 = 11.0;

/// The space that a replaced text keeps to its neighbours, in pixels.
const MARGIN: f32 = 2.0;

/// The growth in pixels above which a pill prefers a shorter wording.
const PILL_GROWTH: f32 = 24.0;

/// The largest height of a pill. A higher shape is a node, which keeps its size.
const PILL_HEIGHT_MAX: f32 = 26.0;

impl Scene {
    /// Replaces each text with the first of its `wordings` that fits, if necessary in a smaller
    /// font. The last wording is used even if it does not fit. A text has the room up to the edge of
    /// the picture or of the box that it was fitted into, and up to any text, circle or box on its
    /// line. A pill grows with its text, up to the next text. The best wording of a text's
    /// [abbreviation](Scene::abbreviations) is its second choice.
    ///
    /// A pill or a node stays plain if its wording is only an ellipsis.
    ///
    /// The values of all nodes are read together. They therefore get the same form:
    /// the same choice among their wordings, and the same size.
    pub fn reword(&mut self, wordings: &dyn Fn(&str) -> Vec<String>) {
        let wordings_at = |scene: &Self, index: usize| match &scene.items[index] {
            Item::Text { text, .. } => {
                let mut all = wordings(text);
                let abbreviation = scene.abbreviations.iter().find(|(item, _)| *item == index);
                if let Some((_, short)) = abbreviation.filter(|_| !all.is_empty()) {
                    all.splice(1..1, wordings(short).into_iter().take(1));
                }
                all
            }
            _ => Vec::new(),
        };
        let all: Vec<Vec<String>> = (0..self.items.len()).map(|it| wordings_at(self, it)).collect();
        let reworded = || (0..all.len()).filter(|index| !all[*index].is_empty());
        let peers: Vec<usize> = reworded().filter(|index| self.is_in_node(*index)).collect();
        let choices = |first| peers.iter().map(move |index| (*index, first));
        let choose = |(index, first): (usize, usize)| self.choose(index, &all[index], first);
        let common = choices(0).filter_map(choose).map(|(choice, _)| choice).max().unwrap_or(0);
        let common_size = choices(common).filter_map(choose).map(|(_, size)| size).reduce(f32::min);
        let mut plain = Vec::new();
        for index in reworded() {
            let (first, size_max) =
                if peers.contains(&index) { (common, common_size) } else { (0, None) };
            let Some((choice, size)) = self.choose(index, &all[index], first) else { continue };
            let wording = &all[index][choice];
            if is_ellipsis(wording) && self.is_in_round_shape(index) {
                plain.push(index);
            } else {
                self.replace(index, wording, size.min(size_max.unwrap_or(size)));
            }
        }
        // These texts go last, because until then they keep other pills from growing over theirs.
        for index in plain.into_iter().rev() {
            self.items.remove(index);
        }
        self.text_rooms.clear();
        self.abbreviations.clear();
    }

    /// Returns true if the text at `index` follows a shape with round ends, and lies in it.
    fn is_in_round_shape(&self, index: usize) -> bool {
        matches!(
            self.items[index.saturating_sub(1)..=index],
            [Item::Rect { rect, radius, .. }, Item::Text { at, .. }]
                if 2.0 * radius >= rect.h && rect.contains(at)
        )
    }

    /// Returns true if the text at `index` follows the round body of a node, and lies in it.
    fn is_in_node(&self, index: usize) -> bool {
        matches!(
            self.items[index.saturating_sub(1)..=index],
            [Item::Rect { rect, radius, .. }, Item::Text { at, .. }]
                if rect.h > PILL_HEIGHT_MAX && 2.0 * radius >= rect.w && rect.contains(at)
        )
    }

    /// Returns the first wording from number `first` on that can replace the text at `index`, with
    /// the font size at which it fits. If none fits, returns the last in the smallest font.
    fn choose(&self, index: usize, wordings: &[String], first: usize) -> Option<(usize, f32)> {
        let Item::Text { at, ref text, font, anchor, .. } = self.items[index] else { return None };
        let text_rect = text_box(at, text, font, anchor);
        let pill = self.pill_around(text_rect, index);
        let (left, right) = match pill {
            Some(pill) => {
                let (left, right) = self.room_around(pill, index, true);
                let padding = (pill.w - text_rect.w) / 2.0;
                (left + padding, right - padding)
            }
            None => self.room_around(text_rect, index, false),
        };
        let room = match anchor {
            Anchor::Start => right - at.x,
            Anchor::Middle => 2.0 * (at.x - left).min(right - at.x),
            Anchor::End => at.x - left,
        };
        let width = |wording: &str| text_box(at, wording, font, anchor).w;
        // A wide pill would cover shapes, so it takes the second wording if the first is long.
        let skips_first =
            pill.is_some() && wordings.len() > 1 && width(&wordings[0]) > text_rect.w + PILL_GROWTH;
        // The width of the old text is always available, and the font never grows.
        let size = |it: &String| font.size * (room.max(text_rect.w) / width(it)).min(1.0);
        let mut sizes = wordings.iter().map(size).enumerate().skip(first.max(skips_first.into()));
        let last = (wordings.len() - 1, SIZE_MIN.min(font.size));
        Some(sizes.find(|(_, size)| *size >= SIZE_MIN).unwrap_or(last))
    }

    /// Replaces the text at `index`, and adapts its pill if it has one.
    fn replace(&mut self, index: usize, wording: &str, size: f32) {
        let Item::Text { at, text, font, anchor, .. } = &mut self.items[index] else { return };
        let old = text_box(*at, text, *font, *anchor);
        (*text, font.size) = (wording.to_owned(), size);
        let growth = text_box(*at, text, *font, *anchor).w - old.w;
        if let Some(pill) = self.pill_around(old, index) {
            self.widen(index - 1, pill, growth);
        }
    }

    /// Returns the box with round ends that was drawn just for the text at `index`, if there is one.
    fn pill_around(&self, text_rect: Rect, index: usize) -> Option<Rect> {
        let Item::Rect { rect, radius, .. } = self.items[index.checked_sub(1)?] else {
            return None;
        };
        let is_centred = (rect.center().x - text_rect.center().x).abs() < 0.5;
        let is_tight = rect.w - text_rect.w <= rect.h && rect.h <= PILL_HEIGHT_MAX;
        (2.0 * radius >= rect.h && is_centred && is_tight && rect.covers(text_rect)).then_some(rect)
    }

    /// Widens the pill at `index`, which occupies `pill`, together with its hit region.
    fn widen(&mut self, index: usize, pill: Rect, growth: f32) {
        let wider = Rect { x: pill.x - growth / 2.0, w: pill.w + growth, ..pill };
        if let Item::Rect { rect, .. } = &mut self.items[index] {
            *rect = wider;
        }
        self.hits.iter_mut().filter(|hit| hit.rect == pill).for_each(|hit| hit.rect = wider);
    }

    /// Returns the left and the right x up to which the text at `index` may extend from
    /// `text_rect`. Circles and boxes do not limit a pill, which may cover them.
    fn room_around(&self, text_rect: Rect, index: usize, is_pill: bool) -> (f32, f32) {
        let (mut left, mut right) = (0.0_f32, self.width);
        for (other, item) in self.items.iter().enumerate() {
            let rect = match *item {
                Item::Text { at, ref text, font, anchor, .. } if other != index => {
                    let rect = text_box(at, text, font, anchor);
                    // The margin above and below includes the descenders.
                    let text = rect.inset(-MARGIN, -MARGIN.max(0.2 * font.size));
                    self.pill_around(rect, other).map_or(text, |pill| pill.inset(-MARGIN, -MARGIN))
                }
                Item::Circle { center, radius, .. } if !is_pill => {
                    // Half of the circle's chord at the text's farther edge.
                    let dy = (center.y - text_rect.center().y).abs() + text_rect.h / 2.0;
                    let half_chord = libm::sqrtf((radius * radius - dy * dy).max(0.0));
                    Rect::around(center, half_chord, radius)
                }
                Item::Rect { rect, .. } if !is_pill => rect,
                Item::Clip(rect) if rect.covers(text_rect) => rect,
                _ => continue,
            };
            if rect.y >= text_rect.bottom() || rect.bottom() <= text_rect.y {
                continue;
            }
            // A shape limits the text with both of its sides, because it may enclose the text. A
            // text beside it counts only with its near side, clamped because its margin may
            // already reach into `text_rect`.
            let edges = match item {
                Item::Text { .. } if rect.center().x < text_rect.x => {
                    [rect.right().min(text_rect.x); 2]
                }
                Item::Text { .. } if rect.center().x > text_rect.right() => {
                    [rect.x.max(text_rect.right()); 2]
                }
                _ => [rect.x, rect.right()],
            };
            for edge in edges {
                if edge <= text_rect.x {
                    left = left.max(edge);
                } else if edge >= text_rect.right() {
                    right = right.min(edge);
                }
            }
        }
        let (left, right) = (left + MARGIN, right - MARGIN);
        let own_box = self.text_rooms.iter().find(|(text, ..)| *text == index && !is_pill);
        own_box.map_or((left, right), |&(_, from, to)| (left.max(from), right.min(to)))
    }
}

/// Returns true if a wording has only ellipses, and the bars that separate concurrent values.
fn is_ellipsis(wording: &str) -> bool {
    wording.chars().all(|it| matches!(it, '…' | '|' | ' '))
}

#[cfg(test)]
mod tests {
    use crate::{Color, Item, Point, Scene, Style, TextStyle};

    /// Returns the text and the font size that a node of this radius gets.
    fn label(radius: f32) -> (String, f32) {
        let (mut scene, center) = (Scene::default(), Point::new(100.0, 50.0));
        scene.clear(200.0, 100.0);
        scene.circle(center, radius, Style::stroke(Color::Ink, 1.0));
        scene.text_middle(center, "A", TextStyle::new(15.0).middle());
        scene.reword(&|_| ["Singapore", "Sin", "A"].map(str::to_owned).to_vec());
        let Some(Item::Text { text, font, .. }) = scene.items.pop() else { panic!("no text") };
        (text, font.size.round())
    }

    #[test]
    fn a_text_shrinks_before_it_takes_a_shorter_wording() {
        let expected = [("Singapore", 15.0), ("Singapore", 12.0), ("Sin", 15.0), ("A", 15.0)];
        assert_eq!([40.0, 30.0, 20.0, 8.0].map(label), expected.map(|(a, b)| (a.to_owned(), b)));
    }
}
