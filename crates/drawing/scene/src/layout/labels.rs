//! Label placement that keeps labels inside the picture and prevents overlaps.

use crate::geometry::sin_cos;
use crate::item::{Point, Rect};

/// A request to place a label near an object.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LabelRequest {
    /// The centre of the object.
    pub at: Point,
    /// The minimum distance between the label and that centre.
    pub gap: f32,
    /// The preferred direction from the object, as a unit vector.
    pub toward: Point,
    /// Width of the label.
    pub width: f32,
    /// Height of the label.
    pub height: f32,
}

impl LabelRequest {
    /// Places the label inside `bounds` and clear of `taken`, or returns `None` if it fits nowhere.
    ///
    /// The search tries the preferred direction, then the other directions, and then all of them
    /// farther out. Draw the label with `text_middle` at the centre of its rectangle.
    #[must_use]
    pub fn place(&self, bounds: Rect, taken: &[Rect]) -> Option<Rect> {
        if self.width > bounds.w || self.height > bounds.h {
            return None;
        }
        for gap in [self.gap, self.gap + self.height] {
            for turn in TURNS {
                let rect = moved_inside(self.candidate(turn, gap), bounds);
                // Moving the label inside may have pushed it towards its object.
                let keeps_gap = rect.distance(self.at) >= self.gap - TOLERANCE;
                if keeps_gap && !taken.iter().any(|other| other.overlaps(rect)) {
                    return Some(rect);
                }
            }
        }
        None
    }

    /// Returns the label's rectangle in the direction `turn` eighths of a circle from the preferred
    /// one.
    fn candidate(&self, turn: i32, gap: f32) -> Rect {
        let (sin, cos) = sin_cos(turn as f32 * core::f32::consts::FRAC_PI_4);
        let (dx, dy) =
            (self.toward.x * cos - self.toward.y * sin, self.toward.x * sin + self.toward.y * cos);
        // Take the shortest distance at which the label clears the gap horizontally or vertically.
        // The `max` avoids a division by zero for a direction along an axis.
        let clearance =
            |component: f32, half_size: f32| (gap + half_size) / component.abs().max(1e-3);
        let distance = clearance(dx, self.width / 2.0).min(clearance(dy, self.height / 2.0));
        Rect::around(
            self.at.offset(dx * distance, dy * distance),
            self.width / 2.0,
            self.height / 2.0,
        )
    }
}

/// The rotations to try, in eighths of a circle from the preferred direction, smallest first.
const TURNS: [i32; 8] = [0, 1, -1, 2, -2, 3, -3, 4];
/// The rounding error that is ignored in a distance, in pixels.
const TOLERANCE: f32 = 0.01;

fn moved_inside(rect: Rect, bounds: Rect) -> Rect {
    let x = rect.x.min(bounds.right() - rect.w).max(bounds.x);
    let y = rect.y.min(bounds.bottom() - rect.h).max(bounds.y);
    Rect { x, y, ..rect }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const BOUNDS: Rect = Rect::new(0.0, 0.0, 300.0, 200.0);
    const UP: Point = Point::new(0.0, -1.0);

    #[test]
    fn a_label_takes_its_preferred_direction_if_it_is_free() {
        let request = LabelRequest {
            at: Point::new(150.0, 100.0),
            gap: 10.0,
            toward: UP,
            width: 40.0,
            height: 14.0,
        };
        let first = request.place(BOUNDS, &[]).unwrap();
        assert_eq!(first, Rect::new(130.0, 76.0, 40.0, 14.0));
        let second = request.place(BOUNDS, &[first]).unwrap();
        assert!(!first.overlaps(second), "the second label moves aside");
    }

    #[test]
    fn a_label_that_has_no_room_gets_none() {
        let request = LabelRequest {
            at: Point::new(150.0, 100.0),
            gap: 10.0,
            toward: UP,
            width: 40.0,
            height: 14.0,
        };
        assert_eq!(request.place(BOUNDS, &[BOUNDS]), None);
        assert_eq!(LabelRequest { width: 400.0, ..request }.place(BOUNDS, &[]), None);
    }

    proptest! {
        #[test]
        fn labels_are_inside_and_apart(objects in proptest::collection::vec((0.0_f32..300.0, 0.0_f32..200.0, 0.0_f32..6.0, 10.0_f32..80.0), 1..30)) {
            let requests: Vec<LabelRequest> = objects
                .into_iter()
                .map(|(x, y, angle, width)| {
                    let (sin, cos) = sin_cos(angle);
                    LabelRequest { at: Point::new(x, y), gap: 6.0, toward: Point::new(cos, sin), width, height: 14.0 }
                })
                .collect();
            let obstacle = Rect::new(100.0, 80.0, 50.0, 50.0);
            let mut taken = vec![obstacle];
            prop_assert!(requests[0].place(BOUNDS, &taken).is_some() || requests[0].at.distance(obstacle.center()) < 80.0);
            for request in &requests {
                taken.extend(request.place(BOUNDS, &taken));
            }
            let placed = &taken[1..];
            for (i, label) in placed.iter().enumerate() {
                prop_assert!(BOUNDS.inset(-0.01, -0.01).covers(*label));
                prop_assert!(!label.overlaps(obstacle));
                prop_assert!(placed[i + 1..].iter().all(|other| !other.overlaps(*label)));
            }
        }
    }
}
