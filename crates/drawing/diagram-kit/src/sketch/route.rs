//! The path of a link. It is straight, unless a client's link has to bend around another node.

use super::layout::Layout;
use crate::cast::{Line, aside};
use scene::Point;

/// The distance between a link and a node that it passes, which has room for a message.
const CLEARANCE: f32 = 11.0;

/// A parabola between the outlines of two actors.
#[derive(Clone, Copy)]
pub struct Route {
    pub line: Line,
    /// The distance of the route's middle from its line, to the right.
    pub bend: f32,
}

impl Route {
    /// Returns the route between two actors. Both directions take the same path.
    pub fn new(layout: &Layout, from: usize, to: usize) -> Self {
        let straight @ Self { line, .. } = Self { line: layout.link(from, to), bend: 0.0 };
        let nodes = &layout.places[..layout.sketch.node_count()];
        if from.max(to) < nodes.len() {
            return straight;
        }
        let is_clear = |at: Point| {
            let mut others = nodes.iter().enumerate().filter(|(index, _)| *index != from.min(to));
            layout.area.contains(at)
                && others.all(|(_, it)| it.center.distance(at) >= it.radius + CLEARANCE)
        };
        let downwards = 8.0_f32.copysign(line.1.x - line.0.x);
        let bends = (0..10_u8).map(|step| f32::from(step) * downwards).flat_map(|by| [by, -by]);
        let mut routes = bends.map(|bend| Self { line, bend });
        routes.find(|route| route.points(12.0).all(is_clear)).unwrap_or(straight)
    }

    /// Returns the distance between the ends.
    pub fn length(self) -> f32 {
        self.line.0.distance(self.line.1).max(0.01)
    }

    /// Returns the point that is `along` pixels from the start, and `right` pixels to the side.
    pub fn at(self, along: f32, right: f32) -> Point {
        let share = along / self.length();
        let bend = 4.0 * self.bend * share * (1.0 - share);
        aside(self.line.0.lerp(self.line.1, share), self.line, bend + right)
    }

    /// Returns points from one end to the other, about `spacing` pixels apart.
    pub fn points(self, spacing: f32) -> impl Iterator<Item = Point> {
        let steps = (self.length() / spacing).max(1.0) as u16;
        (0..=steps).map(move |it| self.at(self.length() * f32::from(it) / f32::from(steps), 0.0))
    }
}
