//! Divides a rectangle into rows or columns.

use crate::item::{Rect, Scene};

/// The width below which a picture uses its layout for phones, in pixels.
const NARROW_WIDTH: f32 = 600.0;

/// The height of a row, or the width of a column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Span {
    /// A number of pixels. Fixed spans shrink together if they do not all fit.
    Fixed(f32),
    /// A weight. The spans with weights divide the room that the fixed spans leave.
    Share(f32),
}

impl Scene {
    /// Returns true if the picture needs its layout for phones.
    #[must_use]
    pub fn is_narrow(&self) -> bool {
        self.bounds().is_narrow()
    }
}

impl Rect {
    /// Returns true if a picture in this rectangle needs its layout for phones.
    #[must_use]
    pub fn is_narrow(self) -> bool {
        self.w < NARROW_WIDTH
    }

    /// Divides the rectangle into rows from top to bottom, `gap` pixels apart.
    ///
    /// ```
    /// # use scene::{Rect, layout::Span::{Fixed, Share}};
    /// let [title, body] = Rect::new(0.0, 0.0, 300.0, 100.0).rows([Fixed(20.0), Share(1.0)], 8.0);
    /// assert_eq!((title.h, body.y, body.h), (20.0, 28.0, 72.0));
    /// ```
    #[must_use]
    pub fn rows<const N: usize>(self, spans: [Span; N], gap: f32) -> [Self; N] {
        let mut parts = [self; N];
        self.transposed().divide(&spans, gap, &mut parts);
        parts.map(Self::transposed)
    }

    /// Divides the rectangle into columns from left to right, `gap` pixels apart.
    #[must_use]
    pub fn columns<const N: usize>(self, spans: [Span; N], gap: f32) -> [Self; N] {
        let mut parts = [self; N];
        self.divide(&spans, gap, &mut parts);
        parts
    }

    /// Returns row `index` of `count` equal rows, which are `gap` pixels apart.
    #[must_use]
    pub fn row(self, index: usize, count: usize, gap: f32) -> Self {
        self.transposed().column(index, count, gap).transposed()
    }

    /// Returns column `index` of `count` equal columns, which are `gap` pixels apart.
    #[must_use]
    pub fn column(self, index: usize, count: usize, gap: f32) -> Self {
        let gap = fitted_gap(self.w, count, gap);
        let pitch = (self.w + gap) / count.max(1) as f32;
        Self { x: self.x + pitch * index as f32, w: (pitch - gap).max(0.0), ..self }
    }

    /// Returns the middle of the rectangle, at most `w` pixels wide and `h` pixels high.
    #[must_use]
    pub fn centered(self, w: f32, h: f32) -> Self {
        Self::around(self.center(), w.min(self.w) / 2.0, h.min(self.h) / 2.0)
    }

    fn transposed(self) -> Self {
        Self::new(self.y, self.x, self.h, self.w)
    }

    /// Sets `columns` to the parts of the rectangle that have these widths.
    fn divide(self, spans: &[Span], gap: f32, columns: &mut [Self]) {
        let gap = fitted_gap(self.w, spans.len(), gap);
        let room = (self.w - gap * spans.len().saturating_sub(1) as f32).max(0.0);
        let (mut fixed, mut weights) = (0.0, 0.0);
        for span in spans {
            match span {
                Span::Fixed(pixels) => fixed += pixels,
                Span::Share(weight) => weights += weight,
            }
        }
        let mut x = self.x;
        for (span, column) in spans.iter().zip(columns) {
            let w = match span {
                Span::Fixed(pixels) if fixed > room => pixels * room / fixed,
                Span::Fixed(pixels) => *pixels,
                Span::Share(_) if weights <= 0.0 => 0.0,
                Span::Share(weight) => (room - fixed).max(0.0) * weight / weights,
            };
            *column = Self { x, w, ..self };
            x += w + gap;
        }
    }
}

/// Reduces a gap, so that the gaps between `count` parts take at most half of `length`.
fn fitted_gap(length: f32, count: usize, gap: f32) -> f32 {
    gap.min(length / 2.0 / count.saturating_sub(1).max(1) as f32)
}

#[cfg(test)]
mod tests {
    use super::Span::{Fixed, Share};
    use super::*;

    const AREA: Rect = Rect::new(10.0, 20.0, 320.0, 100.0);

    #[test]
    fn shares_divide_the_room_that_fixed_spans_and_gaps_leave() {
        let columns = AREA.columns([Fixed(60.0), Share(1.0), Share(3.0)], 10.0);
        assert_eq!(columns.map(|it| (it.x, it.w)), [(10.0, 60.0), (80.0, 60.0), (150.0, 180.0)]);
        assert_eq!(AREA.row(1, 2, 10.0), Rect::new(10.0, 75.0, 320.0, 45.0));
    }

    #[test]
    fn parts_stay_inside_a_rectangle_that_is_too_small() {
        let rows = AREA.rows([Fixed(300.0), Share(1.0), Fixed(100.0)], 200.0);
        assert_eq!(rows.map(|it| (it.y, it.h)), [(20.0, 37.5), (82.5, 0.0), (107.5, 12.5)]);
    }
}
