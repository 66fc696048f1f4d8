//! The areas in which a scene differs from an earlier one, so that a painter can keep the rest.

use crate::item::{Item, Rect, Scene, Segment};
use crate::metrics::text_box;

/// The largest number of changed batches for which a partial painting saves time.
const CHANGES_MAX: usize = 96;
/// The number of consecutive batches that may disappear before the comparison loses its place.
const LOOKAHEAD: usize = 24;
/// The margin for antialiasing and for lines that a painter moves onto the pixel grid, in pixels.
const MARGIN: f32 = 2.0;

impl Scene {
    /// Returns rectangles that cover every difference between the pictures of `earlier` and of this
    /// scene. Returns `None` if the whole picture must be painted.
    #[must_use]
    pub fn changes_since(&self, earlier: &Self) -> Option<Vec<Rect>> {
        if (self.bounds(), self.pointed) != (earlier.bounds(), earlier.pointed) {
            return None;
        }
        let old: Vec<&[Item]> = earlier.batches().collect();
        let mut old = &old[..];
        let mut changes = Vec::new();
        for batch in self.batches() {
            let is_same = |other: &&[Item]| self.looks_like(batch, earlier, other);
            if let Some(removed) = old.iter().take(LOOKAHEAD).position(is_same) {
                for batch in &old[..removed] {
                    changes.push(earlier.area_of(batch)?);
                }
                old = &old[removed + 1..];
            } else {
                changes.push(self.area_of(batch)?);
            }
        }
        for batch in old {
            changes.push(earlier.area_of(batch)?);
        }
        (changes.len() <= CHANGES_MAX).then_some(changes)
    }

    /// Returns a rectangle around all the pixels that a batch paints. Returns `None` for the start
    /// or the end of a clip or a series, which affects other items.
    #[must_use]
    pub fn area_of(&self, batch: &[Item]) -> Option<Rect> {
        batch.iter().filter_map(|item| self.area_of_item(item)).reduce(Rect::union)
    }

    fn area_of_item(&self, item: &Item) -> Option<Rect> {
        let dot = |point| Rect::around(point, 0.0, 0.0);
        let (rect, overhang) = match *item {
            Item::Rect { rect, style, .. } => (rect, style.width),
            Item::Circle { center, radius, style } => (dot(center), radius + style.width),
            Item::Line { from, to, style } => (dot(from).union(dot(to)), style.width),
            // The corners of a rotated mark are farther away than its sides.
            Item::Mark { at, size, style, .. } => (dot(at), 2.0 * size + style.width),
            Item::Text { at, ref text, font, anchor, .. } => {
                (text_box(at, text, font, anchor), font.size / 2.0)
            }
            Item::Path { style, .. } => {
                // A curve stays between its control points.
                let areas = self.segments_of(item).iter().filter_map(|segment| match *segment {
                    Segment::Move(to) | Segment::Line(to) => Some(dot(to)),
                    Segment::Cubic(a, b, to) => Some(dot(a).union(dot(b)).union(dot(to))),
                    Segment::Close => None,
                });
                (areas.reduce(Rect::union)?, style.width)
            }
            Item::Clip(_) | Item::EndClip | Item::Series(_) | Item::EndSeries => return None,
        };
        Some(rect.inset(-overhang - MARGIN, -overhang - MARGIN))
    }

    /// Returns true if `batch` paints the same as `other_batch`, which belongs to `other`.
    fn looks_like(&self, batch: &[Item], other: &Self, other_batch: &[Item]) -> bool {
        match (&batch[0], &other_batch[0]) {
            (a @ Item::Path { style, .. }, b @ Item::Path { style: other_style, .. }) => {
                style == other_style && self.segments_of(a) == other.segments_of(b)
            }
            _ => batch == other_batch,
        }
    }

    fn segments_of(&self, item: &Item) -> &[Segment] {
        match item {
            Item::Path { path, .. } => &self.segments[path.start as usize..path.end as usize],
            _ => &[],
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::{Color, Point, Rect, Scene, Style};

    const INK: Style = Style::stroke(Color::Ink, 1.0);

    /// Returns a scene with a short path at each of these distances from the left edge.
    fn paths(lefts: &[f32]) -> Scene {
        let mut scene = Scene::default();
        scene.clear(400.0, 100.0);
        for left in lefts {
            scene.path().polyline([Point::new(*left, 10.0), Point::new(*left, 20.0)]).draw(INK);
        }
        scene
    }

    fn changed_lefts(before: &[f32], after: &[f32]) -> Vec<f32> {
        let changes = paths(after).changes_since(&paths(before)).unwrap();
        changes.iter().map(|rect| rect.center().x).collect()
    }

    #[test]
    fn only_added_removed_and_reordered_items_are_changes() {
        assert_eq!(changed_lefts(&[10.0, 50.0], &[10.0, 50.0]), [0.0; 0]);
        assert_eq!(changed_lefts(&[10.0, 50.0, 90.0], &[10.0, 60.0, 90.0]), [60.0, 50.0]);
        assert_eq!(changed_lefts(&[10.0, 50.0, 90.0], &[50.0]), [10.0, 90.0]);
        assert_eq!(changed_lefts(&[10.0, 50.0], &[50.0, 10.0]), [10.0, 10.0]);
    }

    #[test]
    fn a_new_clip_or_size_changes_the_whole_picture() {
        let (before, mut clipped, mut wider) = (paths(&[10.0]), paths(&[10.0]), paths(&[10.0]));
        clipped.clip(Rect::new(0.0, 0.0, 5.0, 5.0), |_| {});
        wider.width += 1.0;
        assert_eq!([clipped.changes_since(&before), wider.changes_since(&before)], [None, None]);
    }
}
