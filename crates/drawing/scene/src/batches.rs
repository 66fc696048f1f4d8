//! Batches of items that a painter can draw together.

use crate::item::{Item, Scene};

impl Scene {
    /// Returns the items in painting order, grouped into non-empty batches. Consecutive lines of
    /// one style form a batch, and so do marks of one shape, size and style. Every other item is
    /// alone.
    pub fn batches(&self) -> impl Iterator<Item = &[Item]> {
        self.items.chunk_by(can_batch)
    }
}

/// Returns true if two consecutive items can be painted as one path.
fn can_batch(item: &Item, next: &Item) -> bool {
    match (item, next) {
        (Item::Line { style, .. }, Item::Line { style: next, .. }) => style == next,
        (
            Item::Mark { shape, size, style, .. },
            Item::Mark { shape: next_shape, size: next_size, style: next_style, .. },
        ) => shape == next_shape && size.to_bits() == next_size.to_bits() && style == next_style,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use crate::{Color, Point, Scene, Shape, Style};

    #[test]
    fn only_consecutive_items_of_one_style_form_a_batch() {
        let mut scene = Scene::default();
        let (at, ink, red) = (Point::default(), Style::fill(Color::Ink), Style::fill(Color::Red));
        scene.mark(at, Shape::Circle, 3.0, ink);
        scene.mark(Point::new(9.0, 9.0), Shape::Circle, 3.0, ink);
        scene.mark(at, Shape::Circle, 4.0, ink);
        scene.mark(at, Shape::Square, 4.0, ink);
        scene.mark(at, Shape::Square, 4.0, red);
        scene.line(at, at, red);
        scene.line(at, at, red);
        scene.circle(at, 3.0, red);
        scene.circle(at, 3.0, red);
        let lengths: Vec<usize> = scene.batches().map(<[_]>::len).collect();
        assert_eq!(lengths, [2, 1, 1, 1, 2, 1, 1]);
    }
}
