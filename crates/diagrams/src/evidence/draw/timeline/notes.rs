//! Places notes beside their objects, after all shapes have been drawn, so that no line crosses them.

use crate::kit::parts::label::is_free;
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, TextStyle};

/// The distance between a note and its object.
const GAP: f32 = 5.0;

/// The side of its object on which a note goes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    /// Either side. Only early objects prefer the right.
    Any,
    PreferablyRight,
    Right,
}

/// A text for the left or the right of an object.
pub struct Note {
    object: Rect,
    /// The wordings, best first. A wording may have several lines.
    wordings: Vec<String>,
    style: TextStyle,
    /// True if the picture can do without the note, as for one of many similar events.
    is_optional: bool,
    side: Side,
    hit: Option<Hit>,
}

impl Note {
    /// Creates a note for the middle of `object`.
    pub fn new(object: Rect, wordings: impl Into<Vec<String>>, style: TextStyle) -> Self {
        Self {
            object,
            wordings: wordings.into(),
            style,
            is_optional: false,
            side: Side::Any,
            hit: None,
        }
    }

    /// Lets the picture omit the note if there is no room.
    pub fn optional(self) -> Self {
        Self { is_optional: true, ..self }
    }

    /// Puts the note on the right of its object if there is room.
    pub fn preferably_right(self) -> Self {
        Self { side: Side::PreferablyRight, ..self }
    }

    /// Creates an optional note that starts at a point.
    pub fn starting_at(at: Point, wordings: impl Into<Vec<String>>, style: TextStyle) -> Self {
        let object = Rect::around(at.offset(-GAP, 0.0), 0.0, 0.0);
        Self { side: Side::Right, ..Self::new(object, wordings, style).optional() }
    }

    /// Sets the object's hit region, which grows to include the note.
    pub fn with_hit(self, hit: Hit) -> Self {
        Self { hit: Some(hit), ..self }
    }
}

/// The notes of a picture in order of importance, and the shapes that they must not cover.
#[derive(Default)]
pub struct Notes {
    pending: Vec<Note>,
    obstacles: Vec<Rect>,
}

impl Notes {
    /// Adds a note.
    pub fn add(&mut self, note: Note) {
        self.pending.push(note);
    }

    /// Keeps all notes clear of `rect`.
    pub fn avoid(&mut self, rect: Rect) {
        self.obstacles.push(rect);
    }

    /// Draws the notes, the optional ones last.
    pub fn draw(&self, scene: &mut Scene) {
        let notes =
            |is_optional| self.pending.iter().filter(move |it| it.is_optional == is_optional);
        for note in notes(false).chain(notes(true)) {
            let drawn = note.wordings.iter().find_map(|text| self.try_wording(scene, note, text));
            if drawn.is_none() && !note.is_optional {
                scene.report_dropped(&[&note.wordings[0]]);
            }
            if let Some(hit) = note.hit.clone() {
                scene.add_hit(Hit { rect: drawn.map_or(hit.rect, |it| it.union(hit.rect)), ..hit });
            }
        }
    }

    /// Draws a wording beside its object, and returns its area.
    fn try_wording(&self, scene: &mut Scene, note: &Note, text: &str) -> Option<Rect> {
        let Note { object, style, .. } = *note;
        let count = text.lines().count();
        let w = text.lines().map(|line| text_width(line, style.font)).fold(0.0, f32::max);
        let h = count as f32 * style.font.line_height();
        let mut sides = [(object.right() + GAP, style), (object.x - GAP - w, style.end())];
        if note.side == Side::Any && object.x > scene.width / 3.0 {
            sides.reverse();
        }
        let (rect, style) = sides
            .map(|(x, style)| (Rect::new(x, object.center().y - h / 2.0, w, h), style))
            .into_iter()
            .take(if note.side == Side::Right { 1 } else { 2 })
            .find(|&(rect, _)| {
                let is_clear = !self.obstacles.iter().any(|it| it.overlaps(rect.inset(-2.0, 0.0)));
                scene.bounds().covers(rect) && is_clear && is_free(scene, rect)
            })?;
        for (index, line) in text.lines().enumerate() {
            let row = rect.row(index, count, 0.0);
            let x = if style == note.style { row.x } else { row.right() };
            scene.text_middle(Point::new(x, row.center().y), line, style);
        }
        Some(rect)
    }
}
