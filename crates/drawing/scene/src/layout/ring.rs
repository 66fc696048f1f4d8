//! The layout of nodes on a ring.

use core::f32::consts::{PI, TAU};

use crate::geometry::sin_cos;
use crate::item::{Point, Rect};

/// Nodes spaced evenly around an ellipse, clockwise from the top.
#[derive(Clone, Debug, PartialEq)]
pub struct Ring {
    /// The centre of each node.
    pub centers: Vec<Point>,
    /// The radius of a node in pixels. It shrinks as the number of nodes grows.
    pub radius: f32,
}

/// Places `count` nodes on a ring, entirely inside `rect`. To leave room for labels, inset `rect`
/// first.
#[must_use]
pub fn ring(rect: Rect, count: usize) -> Ring {
    let center = rect.center();
    let half_size = rect.w.min(rect.h) / 2.0;
    if count <= 1 {
        return Ring { centers: vec![center; count], radius: NODE_RADIUS_MAX.min(half_size) };
    }
    // The chord between neighbours is at least `2 * (half_size - radius) * half_chord` long, where
    // `half_chord` is measured on the unit circle. Solve for the radius that is `NODE_SHARE` of it.
    let (half_chord, _) = sin_cos(PI / count as f32);
    let radius = (2.0 * NODE_SHARE * half_size * half_chord
        / (1.0 + 2.0 * NODE_SHARE * half_chord))
        .min(NODE_RADIUS_MAX);
    let minor_radius = half_size - radius;
    let (rx, ry) = (
        (rect.w / 2.0 - radius).min(minor_radius * ASPECT_MAX),
        (rect.h / 2.0 - radius).min(minor_radius * ASPECT_MAX),
    );
    let centers = (0..count).map(|i| {
        let (sin, cos) = sin_cos(i as f32 * TAU / count as f32);
        center.offset(rx * sin, -ry * cos)
    });
    Ring { centers: centers.collect(), radius }
}

const NODE_RADIUS_MAX: f32 = 23.0;
/// A node's radius as a share of the distance to its neighbour. Below 0.5, nodes do not overlap.
const NODE_SHARE: f32 = 0.33;
/// The maximum aspect ratio of the ellipse. A longer one would crowd the nodes at its ends.
const ASPECT_MAX: f32 = 1.4;

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn five_nodes_are_placed_clockwise_from_the_top() {
        let ring = ring(Rect::new(0.0, 0.0, 270.0, 270.0), 5);
        assert!((ring.radius - 23.0).abs() < 0.01);
        let [a, b, _, _, e] = ring.centers[..] else { panic!("five places") };
        assert!((a.x - 135.0).abs() < 0.01 && (a.y - 23.0).abs() < 0.01, "the first is at the top");
        assert!(b.x > 135.0 && e.x < 135.0, "clockwise");
    }

    #[test]
    fn many_nodes_shrink() {
        let ring = ring(Rect::new(0.0, 0.0, 320.0, 320.0), 101);
        assert!(ring.radius > 2.5 && ring.radius < 5.0, "{}", ring.radius);
    }

    proptest! {
        #[test]
        fn nodes_are_inside_and_apart(count in 1_usize..=101, w in 60.0_f32..2000.0, h in 60.0_f32..2000.0) {
            let rect = Rect::new(10.0, 20.0, w, h);
            let ring = ring(rect, count);
            prop_assert_eq!(ring.centers.len(), count);
            prop_assert!(ring.radius > 0.0);
            let grown = rect.inset(-0.01, -0.01);
            for (i, center) in ring.centers.iter().enumerate() {
                prop_assert!(grown.covers(Rect::around(*center, ring.radius, ring.radius)));
                for other in &ring.centers[i + 1..] {
                    prop_assert!(center.distance(*other) > 2.0 * ring.radius);
                }
            }
        }
    }
}
