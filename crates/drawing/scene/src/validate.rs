//! Scene validation, for the tests of figures.

use crate::item::{Anchor, Font, Item, Point, Rect, Scene, Segment, Style};
use crate::metrics::text_width;

/// The distance in pixels by which a text or a hit region may extend beyond the scene.
const OVERHANG_MAX: f32 = 1.0;

impl Scene {
    /// Checks that the scene is well formed.
    ///
    /// Numbers must be finite. Text must be non-empty, at least 11 pixels high and not cut off at
    /// an edge. Paths must start with a move, and clips and series must be closed. Hit regions must
    /// be named and lie inside the scene.
    ///
    /// # Errors
    /// Returns all problems, one per line.
    pub fn validate(&self) -> Result<(), String> {
        let mut problems = Vec::new();
        let (mut open_clips, mut open_series) = (0_i32, 0_i32);
        for (index, item) in self.items.iter().enumerate() {
            match item {
                Item::Clip(_) => open_clips += 1,
                Item::EndClip => open_clips -= 1,
                Item::Series(_) => open_series += 1,
                Item::EndSeries => open_series -= 1,
                _ => {}
            }
            if open_clips < 0 {
                problems.push(format!("item {index} ends a clip that never started"));
                open_clips = 0;
            }
            // Clips may be nested, but series may not.
            if !(0..=1).contains(&open_series) {
                problems.push(format!("item {index} is a series in none or in another"));
                open_series = 0;
            }
            if let Some(problem) = self.check_item(item, open_clips > 0) {
                problems.push(format!("item {index} {problem}: {item:?}"));
            }
        }
        if open_clips + open_series > 0 {
            problems.push(format!("{open_clips} clips and {open_series} series never end"));
        }
        for hit in &self.hits {
            if hit.target.is_empty() || hit.label.is_empty() {
                problems.push(format!("a hit has no name: {hit:?}"));
            }
            if !self.is_inside(hit.rect) {
                problems.push(format!("a hit is not inside the scene: {hit:?}"));
            }
        }
        if problems.is_empty() { Ok(()) } else { Err(problems.join("\n")) }
    }

    fn is_inside(&self, rect: Rect) -> bool {
        self.bounds().inset(-OVERHANG_MAX, -OVERHANG_MAX).covers(rect)
    }

    /// Returns the problem with one item, if it has one. Text within a clip may be cut off.
    fn check_item(&self, item: &Item, clipped: bool) -> Option<&'static str> {
        match item {
            Item::Rect { rect, radius, style } => {
                check_numbers(&[rect.x, rect.y, rect.w, rect.h, *radius], Some(style))
            }
            Item::Circle { center, radius, style } => {
                check_numbers(&[center.x, center.y, *radius], Some(style))
            }
            Item::Line { from, to, style } => {
                check_numbers(&[from.x, from.y, to.x, to.y], Some(style))
            }
            Item::Mark { at, size, turn, style, .. } => {
                check_numbers(&[at.x, at.y, *size, *turn], Some(style))
            }
            Item::Path { path, style } => {
                let segments = self.segments.get(path.start as usize..path.end as usize);
                match segments {
                    Some(segments @ [Segment::Move(_), ..]) => {
                        let points: Vec<f32> = segments.iter().flat_map(coordinates).collect();
                        check_numbers(&points, Some(style))
                    }
                    _ => Some("is a path that does not start with a move"),
                }
            }
            Item::Text { at, text, font, anchor, .. } => {
                check_numbers(&[at.x, at.y, font.size], None)
                    .or_else(|| (font.size < 11.0).then_some("is under 11 pixels"))
                    .or_else(|| text.trim().is_empty().then_some("says nothing"))
                    .or_else(|| {
                        let inside = self.is_inside(text_box(*at, text, *font, *anchor));
                        (!clipped && !inside).then_some("is cut off at a side")
                    })
            }
            Item::Clip(rect) => check_numbers(&[rect.x, rect.y, rect.w, rect.h], None),
            Item::EndClip | Item::Series(_) | Item::EndSeries => None,
        }
    }
}

fn check_numbers(values: &[f32], style: Option<&Style>) -> Option<&'static str> {
    let are_finite = values.iter().all(|value| value.is_finite());
    let is_stroke_valid = style.is_none_or(|style| {
        style.stroke.is_none() || (style.width.is_finite() && style.width > 0.0)
    });
    match (are_finite, is_stroke_valid) {
        (false, _) => Some("has a number that is not finite"),
        (_, false) => Some("has a stroke without a width"),
        _ => None,
    }
}

fn coordinates(segment: &Segment) -> Vec<f32> {
    match *segment {
        Segment::Move(to) | Segment::Line(to) => vec![to.x, to.y],
        Segment::Cubic(a, b, to) => vec![a.x, a.y, b.x, b.y, to.x, to.y],
        Segment::Close => vec![],
    }
}

/// Returns the bounding box of a text, from the baseline to the height of capitals. It excludes
/// descenders.
pub(crate) fn text_box(at: Point, text: &str, font: Font, anchor: Anchor) -> Rect {
    let width = text_width(text, font);
    let x = match anchor {
        Anchor::Start => at.x,
        Anchor::Middle => at.x - width / 2.0,
        Anchor::End => at.x - width,
    };
    let height = 2.0 * font.baseline_offset();
    Rect::new(x, at.y - height, width, height)
}

#[cfg(test)]
mod tests {
    use crate::Target;
    use crate::{Color, Hit, Item, Point, Rect, Scene, Shape, Style, TextStyle};

    fn validation_errors(draw: impl FnOnce(&mut Scene)) -> String {
        let mut scene = Scene::default();
        scene.clear(100.0, 50.0);
        draw(&mut scene);
        scene.validate().err().unwrap_or_default()
    }

    #[test]
    fn a_valid_scene_has_no_problems() {
        let at = Point::new(50.0, 25.0);
        let errors = validation_errors(|scene| {
            scene.clip(Rect::new(0.0, 0.0, 100.0, 50.0), |scene| {
                scene.mark(at, Shape::Check, 5.0, Style::stroke(Color::Blue, 2.0));
                scene.text(Point::new(90.0, 25.0), "cut at the clip", TextStyle::new(12.0));
            });
            scene
                .path()
                .move_to(at)
                .line_to(Point::default())
                .draw(Style::stroke(Color::Ink, 1.25));
            scene.text_middle(at, "x=7", TextStyle::new(12.0).middle());
            scene.add_hit(Hit::new(
                Target::parse("n:A"),
                "Replica A",
                Rect::around(at, 23.0, 23.0),
            ));
        });
        assert_eq!(errors, "");
    }

    #[test]
    fn each_problem_is_reported() {
        let at = Point::new(50.0, 25.0);
        let ink = Style::stroke(Color::Ink, 1.25);
        assert!(validation_errors(|s| s.circle(at, f32::NAN, ink)).contains("not finite"));
        assert!(
            validation_errors(|s| s.line(at, at, Style::stroke(Color::Ink, 0.0)))
                .contains("without a width")
        );
        assert!(
            validation_errors(|s| s.path().line_to(at).draw(ink)).contains("start with a move")
        );
        assert!(validation_errors(|s| s.text(at, "x", TextStyle::new(10.0))).contains("under 11"));
        assert!(
            validation_errors(|s| s.text(at, " ", TextStyle::new(11.0))).contains("says nothing")
        );
        assert!(
            validation_errors(|s| s.text(at, "leader of term 9", TextStyle::new(11.0)))
                .contains("cut off")
        );
        assert!(validation_errors(|s| s.items.push(Item::EndClip)).contains("never started"));
        assert!(
            validation_errors(|s| s.items.push(Item::Clip(Rect::default()))).contains("never end")
        );
        assert!(
            validation_errors(|s| s.add_hit(Hit::new(Target::parse("n:A"), "", Rect::default())))
                .contains("no name")
        );
        assert!(
            validation_errors(|s| s.add_hit(Hit::new(
                Target::parse("n:A"),
                "A",
                Rect::around(at, 60.0, 9.0)
            )))
            .contains("not inside")
        );
    }
}
