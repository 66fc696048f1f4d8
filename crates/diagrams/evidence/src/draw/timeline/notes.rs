//! Collects the timeline's notes, and draws them after all shapes, so that no line crosses them.

use scene::label::is_free;
use scene::layout::LabelRequest;
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, TextStyle};

/// The distance between a note and its object.
const GAP: f32 = 5.0;

/// A text for the left or the right of an object.
pub struct Note {
    pub object: Rect,
    /// The wordings, best first. A wording may have several lines.
    pub wordings: Vec<String>,
    pub style: TextStyle,
    /// True if the picture can do without the note, as for one of many similar events.
    pub is_optional: bool,
    /// The sides to try: -1 for the left, and 1 for the right.
    pub sides: &'static [f32],
    /// The object's hit region, which grows to include the note.
    pub hit: Option<Hit>,
}

impl Note {
    /// Creates a note for the middle of `object`.
    pub fn new(
        object: Rect,
        wordings: impl Into<Vec<String>>,
        style: TextStyle,
        hit: Option<Hit>,
    ) -> Self {
        Self {
            object,
            wordings: wordings.into(),
            style,
            is_optional: false,
            sides: &[-1.0, 1.0],
            hit,
        }
    }

    /// Creates an optional note that starts at a point.
    pub fn starting_at(at: Point, wordings: impl Into<Vec<String>>, style: TextStyle) -> Self {
        let object = Rect::around(at.offset(-GAP, 0.0), 0.0, 0.0);
        Self { is_optional: true, sides: &[1.0], ..Self::new(object, wordings, style, None) }
    }

    /// Draws the best wording that has room, and returns its area. Only a required note may go
    /// elsewhere than directly beside its object.
    fn draw(&self, scene: &mut Scene, taken: &[Rect]) -> Option<Rect> {
        let (at, font) = (self.object.center(), self.style.font);
        let choices =
            self.wordings.iter().flat_map(|text| self.sides.iter().map(move |side| (text, *side)));
        let mut places = choices.filter_map(|(text, side)| {
            let width = text.lines().map(|line| text_width(line, font)).fold(0.0, f32::max);
            let height = text.lines().count() as f32 * font.line_height();
            let (gap, toward) = (self.object.w / 2.0 + GAP, Point::new(side, 0.0));
            let rect =
                LabelRequest { at, gap, toward, width, height }.place(scene.bounds(), taken)?;
            let is_beside =
                rect.center().distance(at.offset(side * (gap + width / 2.0), 0.0)) < 1.0;
            is_free(scene, rect).then_some((text, rect, is_beside))
        });
        let beside = places.clone().find(|(.., is_beside)| *is_beside);
        let (text, rect, _) =
            beside.or_else(|| places.next_back().filter(|_| !self.is_optional))?;
        let (x, style) =
            if rect.x < at.x { (rect.right(), self.style.end()) } else { (rect.x, self.style) };
        for (index, line) in text.lines().enumerate() {
            let y = rect.row(index, text.lines().count(), 0.0).center().y;
            scene.text_middle(Point::new(x, y), line, style);
        }
        Some(rect)
    }
}

/// Draws notes in order of importance, the optional ones last, and clear of the shapes in `taken`.
pub fn draw(scene: &mut Scene, notes: &[Note], taken: &mut Vec<Rect>) {
    let select = |is_optional| notes.iter().filter(move |it| it.is_optional == is_optional);
    for note in select(false).chain(select(true)) {
        let drawn = note.draw(scene, taken);
        taken.extend(drawn);
        if drawn.is_none() && !note.is_optional {
            scene.report_dropped(&[&note.wordings[0]]);
        }
        if let Some(hit) = note.hit.clone() {
            scene.add_hit(Hit { rect: drawn.map_or(hit.rect, |it| it.union(hit.rect)), ..hit });
        }
    }
}
