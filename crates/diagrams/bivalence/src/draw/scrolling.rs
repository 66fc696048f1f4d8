//! Scrolls the tree of schedules through the deliveries when the reader drags it.

use scene::{Point, Rect};

/// The position of the tree, as last drawn.
#[derive(Clone, Copy, Debug)]
pub struct TreeRegion {
    /// The area of the tree.
    pub area: Rect,
    /// The height of a row, which is one delivery.
    pub row_height: f32,
}

impl TreeRegion {
    /// Returns the view command for the last move of a drag. `trail` holds the pointer's positions
    /// since the drag began, and `step` is the playhead, in deliveries.
    ///
    /// The tree scrolls by whole rows. Distances are measured from the start, so that rounding
    /// loses no movement.
    #[must_use]
    pub fn dragged(&self, step: u32, trail: &[Point]) -> Option<String> {
        let [from, .., to] = *trail else { return None };
        let rows_until = |at: Point| ((at.y - from.y) / self.row_height) as i32;
        let rows = rows_until(to) - rows_until(trail[trail.len() - 2]);
        // Dragging down reveals earlier deliveries.
        let target_step = (i64::from(step) - i64::from(rows)).max(0);
        (rows != 0 && self.area.contains(from)).then(|| format!("at:{target_step}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TREE: TreeRegion =
        TreeRegion { area: Rect::new(0.0, 0.0, 90.0, 500.0), row_height: 40.0 };
    const FROM: Point = Point::new(10.0, 100.0);

    #[test]
    fn the_path_moves_by_rows_and_not_before_its_beginning() {
        let dragged = |by| TREE.dragged(5, &[FROM, FROM.offset(0.0, by)]);
        assert_eq!(dragged(39.0), None);
        assert_eq!(dragged(85.0).as_deref(), Some("at:3"));
        assert_eq!(dragged(-45.0).as_deref(), Some("at:6"));
        assert_eq!(dragged(400.0).as_deref(), Some("at:0"));
    }

    #[test]
    fn small_moves_add_up() {
        let at = |part: u8| FROM.offset(f32::from(part) * 0.7, f32::from(part) * 0.7);
        let moves = (1..=200).filter_map(|part| TREE.dragged(99, &[FROM, at(part - 1), at(part)]));
        assert_eq!(moves.collect::<Vec<_>>(), ["at:98"; 3], "140 pixels are three whole rows");
    }
}
