//! Checks that a scene is well formed. The unit tests of `scene` include this file by its path.

use scene::metrics::text_box;
use scene::{Item, Rect, Scene, Segment, Style};

/// The distance in pixels by which a text or a hit region may extend beyond the scene.
const OVERHANG_MAX: f32 = 1.0;

/// The check that a scene is well formed.
pub trait Validate {
    /// Checks that the scene is well formed.
    ///
    /// Numbers must be finite. Text must be non-empty, at least 11 pixels high and not cut off at
    /// an edge. Paths must start with a move, and clips and series must be closed. Hit regions must
    /// be named and lie inside the scene.
    ///
    /// # Errors
    /// Returns all problems, one per line.
    fn validate(&self) -> Result<(), String>;
}

impl Validate for Scene {
    fn validate(&self) -> Result<(), String> {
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
            if let Some(problem) = check_item(self, item, open_clips > 0) {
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
            if !is_inside(self, hit.rect) {
                problems.push(format!("a hit is not inside the scene: {hit:?}"));
            }
        }
        if problems.is_empty() { Ok(()) } else { Err(problems.join("\n")) }
    }
}

fn is_inside(scene: &Scene, rect: Rect) -> bool {
    scene.bounds().inset(-OVERHANG_MAX, -OVERHANG_MAX).covers(rect)
}

/// Returns the problem with one item, if it has one. Text within a clip may be cut off.
fn check_item(scene: &Scene, item: &Item, clipped: bool) -> Option<&'static str> {
    match item {
        Item::Rect { rect, radius, style } => {
            check_numbers(&[rect.x, rect.y, rect.w, rect.h, *radius], Some(style))
        }
        Item::Circle { center, radius, style } => {
            check_numbers(&[center.x, center.y, *radius], Some(style))
        }
        Item::Line { from, to, style } => check_numbers(&[from.x, from.y, to.x, to.y], Some(style)),
        Item::Mark { at, size, turn, style, .. } => {
            check_numbers(&[at.x, at.y, *size, *turn], Some(style))
        }
        Item::Path { path, style } => {
            let segments = scene.segments.get(path.start as usize..path.end as usize);
            match segments {
                Some(segments @ [Segment::Move(_), ..]) => {
                    let points: Vec<f32> = segments.iter().flat_map(coordinates).collect();
                    check_numbers(&points, Some(style))
                }
                _ => Some("is a path that does not start with a move"),
            }
        }
        Item::Text { at, text, font, anchor, .. } => check_numbers(&[at.x, at.y, font.size], None)
            .or_else(|| (font.size < 11.0).then_some("is under 11 pixels"))
            .or_else(|| text.trim().is_empty().then_some("says nothing"))
            .or_else(|| {
                let inside = is_inside(scene, text_box(*at, text, *font, *anchor));
                (!clipped && !inside).then_some("is cut off at a side")
            }),
        Item::Clip(rect) => check_numbers(&[rect.x, rect.y, rect.w, rect.h], None),
        Item::EndClip | Item::Series(_) | Item::EndSeries => None,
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
