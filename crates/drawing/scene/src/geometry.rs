//! Arithmetic on points and rectangles.

use crate::item::{Point, Rect};

/// Returns the sine and cosine of an angle in radians, identically in native code and WebAssembly.
#[must_use]
pub fn sin_cos(angle: f32) -> (f32, f32) {
    let (sin, cos) = libm::sincos(f64::from(angle));
    (sin as f32, cos as f32)
}

impl Point {
    /// Creates the point at `x`, `y`.
    #[must_use]
    pub const fn new(x: f32, y: f32) -> Self {
        Self { x, y }
    }

    /// Returns the point moved by `dx`, `dy`.
    #[must_use]
    pub fn offset(self, dx: f32, dy: f32) -> Self {
        Self::new(self.x + dx, self.y + dy)
    }

    /// Returns the point at fraction `t` of the way to `to`.
    #[must_use]
    pub fn lerp(self, to: Self, t: f32) -> Self {
        Self::new(self.x + (to.x - self.x) * t, self.y + (to.y - self.y) * t)
    }

    /// Returns the distance to `to`.
    #[must_use]
    pub fn distance(self, to: Self) -> f32 {
        let (dx, dy) = (to.x - self.x, to.y - self.y);
        (dx * dx + dy * dy).sqrt()
    }

    /// Returns the point `by` pixels toward `to`, or this point if the two coincide.
    #[must_use]
    pub fn toward(self, to: Self, by: f32) -> Self {
        let distance = self.distance(to);
        if distance > 0.0 { self.lerp(to, by / distance) } else { self }
    }

    /// Returns the distance to the line segment between two points.
    #[must_use]
    pub fn distance_to_line(self, from: Self, to: Self) -> f32 {
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        // Project the point onto the segment. The `max` keeps an empty segment from dividing by 0.
        let dot_product = (self.x - from.x) * dx + (self.y - from.y) * dy;
        let share = dot_product / (dx * dx + dy * dy).max(f32::MIN_POSITIVE);
        self.distance(from.lerp(to, share.clamp(0.0, 1.0)))
    }
}

impl Rect {
    /// Creates a rectangle with its top left corner at `x`, `y`.
    #[must_use]
    pub const fn new(x: f32, y: f32, w: f32, h: f32) -> Self {
        Self { x, y, w, h }
    }

    /// Creates a rectangle that extends `dx` and `dy` to each side of `center`.
    #[must_use]
    pub fn around(center: Point, dx: f32, dy: f32) -> Self {
        Self::new(center.x - dx, center.y - dy, 2.0 * dx, 2.0 * dy)
    }

    /// Returns the x coordinate of the right edge.
    #[must_use]
    pub fn right(self) -> f32 {
        self.x + self.w
    }

    /// Returns the y coordinate of the bottom edge.
    #[must_use]
    pub fn bottom(self) -> f32 {
        self.y + self.h
    }

    /// Returns the centre.
    #[must_use]
    pub fn center(self) -> Point {
        Point::new(self.x + self.w / 2.0, self.y + self.h / 2.0)
    }

    /// Shrinks the rectangle by `dx` on the left and right, and by `dy` at the top and bottom. The
    /// size never becomes negative. Negative arguments enlarge the rectangle.
    #[must_use]
    pub fn inset(self, dx: f32, dy: f32) -> Self {
        let (dx, dy) = (dx.min(self.w / 2.0), dy.min(self.h / 2.0));
        Self::new(self.x + dx, self.y + dy, self.w - 2.0 * dx, self.h - 2.0 * dy)
    }

    /// Splits the rectangle into its top `h` pixels and the rest.
    #[must_use]
    pub fn split_top(self, h: f32) -> (Self, Self) {
        let h = h.min(self.h);
        (Self { h, ..self }, Self { y: self.y + h, h: self.h - h, ..self })
    }

    /// Splits the rectangle into its left `w` pixels and the rest.
    #[must_use]
    pub fn split_left(self, w: f32) -> (Self, Self) {
        let w = w.min(self.w);
        (Self { w, ..self }, Self { x: self.x + w, w: self.w - w, ..self })
    }

    /// Returns true if `point` is inside or on an edge.
    #[must_use]
    pub fn contains(self, point: Point) -> bool {
        self.distance(point) <= 0.0
    }

    /// Returns true if `other` is entirely inside.
    #[must_use]
    pub fn covers(self, other: Self) -> bool {
        other.x >= self.x
            && other.y >= self.y
            && other.right() <= self.right()
            && other.bottom() <= self.bottom()
    }

    /// Returns true if the rectangles share more than an edge.
    #[must_use]
    pub fn overlaps(self, other: Self) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }

    /// Returns the smallest rectangle that contains both.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        let (x, y) = (self.x.min(other.x), self.y.min(other.y));
        let (right, bottom) = (self.right().max(other.right()), self.bottom().max(other.bottom()));
        Self::new(x, y, right - x, bottom - y)
    }

    /// Returns the point in the rectangle that is nearest to `point`.
    #[must_use]
    pub fn nearest(self, point: Point) -> Point {
        Point::new(point.x.max(self.x).min(self.right()), point.y.max(self.y).min(self.bottom()))
    }

    /// Returns the distance to `point`, which is 0 for a point inside.
    #[must_use]
    pub fn distance(self, point: Point) -> f32 {
        point.distance(self.nearest(point))
    }
}
