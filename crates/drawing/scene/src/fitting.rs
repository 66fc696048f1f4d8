//! Fits a text into a box, by choosing a wording, by wrapping and by shortening.
//!
//! The *wordings* of a text are its alternatives, best first. A scene records each text that it had
//! to cut short or to leave out, so that the legibility tests can count them.

use crate::builder::TextStyle;
use crate::item::{Anchor, Font, Point, Rect, Scene};
use crate::metrics::{ellipsize, text_width, wrap};

/// The distance between two lines, beyond the size of their font, in pixels.
const LEADING: f32 = 3.0;
/// The rounding error that a box may have when its size was computed from its text.
const TOLERANCE: f32 = 0.01;

/// A text that is not in the picture in any of its wordings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unfitted {
    /// The text ends with an ellipsis.
    Truncated(String),
    /// The text is missing.
    Dropped(String),
}

impl Font {
    /// Returns the distance between the baselines of a wrapped text.
    #[must_use]
    pub fn line_height(self) -> f32 {
        self.size + LEADING
    }

    /// Returns the height of the box that `text` needs if it is wrapped to `width` pixels.
    #[must_use]
    pub fn wrapped_height(self, text: &str, width: f32) -> f32 {
        wrap(text, self, width + TOLERANCE).len() as f32 * self.line_height()
    }
}

impl Scene {
    /// Draws the first of `wordings` that fits into `room`, wrapped if necessary, and vertically
    /// centred. The style's anchor aligns the lines with an edge or the middle of `room`. If no
    /// wording fits, the last one is cut short with an ellipsis.
    ///
    /// Returns the rectangle of the drawn lines, which is empty if there are none.
    pub fn fit_text(&mut self, room: Rect, wordings: &[&str], style: TextStyle) -> Rect {
        let lines = self.fitted_lines(room, wordings, style.font);
        let top = room.center().y - lines.len() as f32 * style.font.line_height() / 2.0;
        self.draw_lines(Rect { y: top, ..room }, lines, style)
    }

    /// Like [`Scene::fit_text`], but starts at the top of `room`.
    pub fn fit_text_top(&mut self, room: Rect, wordings: &[&str], style: TextStyle) -> Rect {
        let lines = self.fitted_lines(room, wordings, style.font);
        self.draw_lines(room, lines, style)
    }

    /// Records that a label with these wordings is missing from the picture.
    pub fn report_dropped(&mut self, wordings: &[&str]) {
        let text = wordings.iter().find(|text| !text.is_empty());
        self.unfitted.extend(text.map(|text| Unfitted::Dropped((*text).to_owned())));
    }

    fn fitted_lines(&mut self, room: Rect, wordings: &[&str], font: Font) -> Vec<String> {
        let (width, height) = (room.w + TOLERANCE, room.h + LEADING + TOLERANCE);
        let count_max = (height / font.line_height()) as usize;
        let fits = |line: &str| text_width(line, font) <= width;
        let mut lines = Vec::new();
        for text in wordings.iter().filter(|text| !text.is_empty()) {
            lines = if fits(text) { vec![(*text).to_owned()] } else { wrap(text, font, width) };
            if lines.len() <= count_max && lines.iter().all(|line| fits(line)) {
                return lines;
            }
        }
        let whole = lines.join(" ");
        let last = lines.split_off(count_max.saturating_sub(1).min(lines.len())).join(" ");
        lines.extend((count_max > 0).then_some(last));
        lines.iter_mut().for_each(|line| *line = ellipsize(line, font, width));
        lines.retain(|line| !line.is_empty());
        if lines.is_empty() {
            self.report_dropped(wordings);
        } else {
            self.unfitted.push(Unfitted::Truncated(whole));
        }
        lines
    }

    fn draw_lines(&mut self, room: Rect, lines: Vec<String>, style: TextStyle) -> Rect {
        let share = match style.anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => 0.5,
            Anchor::End => 1.0,
        };
        let (x, line_height) = (room.x + room.w * share, style.font.line_height());
        let (mut w, mut h) = (0.0_f32, 0.0);
        for line in lines {
            w = w.max(text_width(&line, style.font));
            self.text_rooms.push((self.items.len(), room.x, room.right()));
            self.text_middle(Point::new(x, room.y + h + line_height / 2.0), line, style);
            h += line_height;
        }
        Rect::new(x - w * share, room.y, w, h)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Item;

    const WORDINGS: [&str; 2] = ["The leader waits for a majority", "Waiting for votes"];

    fn fitted(w: f32, h: f32) -> (Vec<String>, Vec<Unfitted>) {
        let (mut scene, room) = (Scene::default(), Rect::new(10.0, 10.0, w, h));
        let used = scene.fit_text(room, &WORDINGS, TextStyle::new(13.0).middle());
        assert!(room.inset(0.0, -LEADING).covers(used), "{used:?}");
        let text = |item| if let Item::Text { text, .. } = item { text } else { String::new() };
        (scene.items.into_iter().map(text).collect(), scene.unfitted)
    }

    #[test]
    fn a_text_is_wrapped_before_a_shorter_wording_is_used() {
        assert_eq!(fitted(200.0, 16.0), (vec![WORDINGS[0].to_owned()], vec![]));
        assert_eq!(fitted(110.0, 32.0).0, ["The leader waits", "for a majority"]);
        assert_eq!(fitted(110.0, 16.0), (vec![WORDINGS[1].to_owned()], vec![]));
    }

    #[test]
    fn a_text_that_cannot_fit_is_recorded() {
        let truncated = Unfitted::Truncated(WORDINGS[1].to_owned());
        assert_eq!(fitted(60.0, 16.0), (vec!["Waiting…".to_owned()], vec![truncated]));
        assert_eq!(fitted(200.0, 8.0), (vec![], vec![Unfitted::Dropped(WORDINGS[0].to_owned())]));
    }

    #[test]
    fn a_replaced_text_stays_inside_its_box() {
        let mut scene = Scene { width: 900.0, height: 100.0, ..Scene::default() };
        scene.fit_text(Rect::new(400.0, 10.0, 60.0, 16.0), &["A"], TextStyle::new(13.0).middle());
        scene.reword(&|_| vec!["Frankfurt am Main".to_owned(), "Fra".to_owned()]);
        assert!(matches!(&scene.items[0], Item::Text { text, .. } if text == "Fra"));
    }
}
