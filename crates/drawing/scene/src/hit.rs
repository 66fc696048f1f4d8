//! Hit testing: finding the object under the pointer.

use crate::item::{Hit, Point, Scene};

/// The hit tolerance for a mouse, in CSS pixels.
pub const REACH_MOUSE: f32 = 4.0;
/// The hit tolerance for touch, in CSS pixels: half of a 44 px target (WCAG 2.5.5).
pub const REACH_TOUCH: f32 = 22.0;

/// The nearest hit region so far, and the distance that a nearer one must stay below.
struct Nearest<'a> {
    hit: Option<&'a Hit>,
    distance: f32,
}

impl Scene {
    /// Returns the topmost rectangular hit region that contains `at`. Otherwise returns the nearest
    /// rectangle within `reach` pixels, or else the nearest line within that distance.
    #[must_use]
    pub fn hit_test(&self, at: Point, reach: f32) -> Option<&Hit> {
        let mut nearest_rect = Nearest { hit: None, distance: reach };
        let mut nearest_line = Nearest { hit: None, distance: reach };
        for hit in self.hits.iter().rev() {
            let (distance, best) = match hit.line {
                Some((from, to)) => (at.distance_to_line(from, to), &mut nearest_line),
                None => (hit.rect.distance(at), &mut nearest_rect),
            };
            if distance <= 0.0 && hit.line.is_none() {
                return Some(hit);
            }
            if distance < best.distance {
                *best = Nearest { hit: Some(hit), distance };
            }
        }
        nearest_rect.hit.or(nearest_line.hit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Rect, Target};

    fn target(scene: &Scene, x: f32, y: f32, reach: f32) -> &str {
        scene.hit_test(Point::new(x, y), reach).map_or("", |hit| hit.target.as_str())
    }

    #[test]
    fn a_line_is_hit_wherever_no_rectangle_covers_it() {
        let mut scene = Scene::default();
        scene.clear(300.0, 300.0);
        let ends = |y: f32| (Point::new(0.0, y), Point::new(300.0, 300.0 - y));
        for (target, y) in [("l:AC", 0.0), ("l:BD", 300.0)] {
            let mut hit = Hit::pointer_only(
                Target::parse(target),
                "A link",
                Rect::new(140.0, 140.0, 20.0, 20.0),
            );
            hit.line = Some(ends(y));
            scene.add_hit(hit);
        }
        scene.add_hit(Hit::pointer_only(
            Target::parse("m:1"),
            "A message",
            Rect::new(195.0, 195.0, 10.0, 10.0),
        ));
        for x in [10.0, 75.0, 120.0, 250.0] {
            assert_eq!(target(&scene, x, x + 2.0, REACH_MOUSE), "l:AC", "at {x}");
            assert_eq!(target(&scene, x, 302.0 - x, REACH_MOUSE), "l:BD", "at {x}");
        }
        assert_eq!(target(&scene, 200.0, 200.0, REACH_MOUSE), "m:1");
        assert_eq!(target(&scene, 150.0, 100.0, REACH_TOUCH), "", "far from both");
    }

    #[test]
    fn the_topmost_region_wins_and_touch_finds_the_nearest() {
        let mut scene = Scene::default();
        scene.clear(300.0, 100.0);
        scene.add_hit(Hit::new(
            Target::parse("n:A"),
            "Replica A",
            Rect::new(20.0, 20.0, 40.0, 40.0),
        ));
        scene.add_hit(Hit::pointer_only(
            Target::parse("m:1"),
            "A vote request",
            Rect::new(50.0, 50.0, 20.0, 20.0),
        ));
        scene.add_hit(Hit::new(
            Target::parse("n:B"),
            "Replica B",
            Rect::new(100.0, 20.0, 40.0, 40.0),
        ));
        assert_eq!(target(&scene, 55.0, 55.0, REACH_MOUSE), "m:1", "on both, the later one");
        assert_eq!(target(&scene, 30.0, 30.0, REACH_TOUCH), "n:A");
        assert_eq!(
            target(&scene, 88.0, 40.0, REACH_TOUCH),
            "n:B",
            "12 px from B, 20 from the message"
        );
        assert_eq!(target(&scene, 88.0, 40.0, REACH_MOUSE), "");
        assert_eq!(target(&scene, 200.0, 40.0, REACH_TOUCH), "");
    }
}
