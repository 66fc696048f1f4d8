//! Finds text that a reader could not read.

use scene::metrics::text_box;
use scene::{Item, Point, Rect, Scene};

/// The checks that the texts of a scene can be read.
pub trait Legibility {
    /// Returns a message for each text that is smaller than `min_size` pixels, is cut off by an
    /// edge or a clip, or overlaps another text. Text that a clip hides entirely is ignored.
    #[must_use]
    fn illegible_texts(&self, min_size: f32) -> Vec<String>;

    /// Returns a message for each text that collides with a solid object, such as a node or a
    /// message. Either the object is painted over the text, or the text runs into a disc.
    #[must_use]
    fn covered_texts(&self) -> Vec<String>;
}

impl Legibility for Scene {
    fn illegible_texts(&self, min_size: f32) -> Vec<String> {
        let mut problems = Vec::new();
        let mut clips: Vec<Rect> = Vec::new();
        let mut earlier: Vec<(&str, Rect)> = Vec::new();
        for item in &self.items {
            match item {
                Item::Clip(rect) => clips.push(*rect),
                Item::EndClip => _ = clips.pop(),
                Item::Text { at, text, font, anchor, .. } => {
                    let text_rect = text_box(*at, text, *font, *anchor);
                    if clips.iter().any(|clip| !clip.overlaps(text_rect)) {
                        continue;
                    }
                    let name = format!("{text:?} at ({:.0}, {:.0})", at.x, at.y);
                    if font.size < min_size {
                        problems.push(format!("{name} has only {} pixels", font.size));
                    }
                    let mut edges = clips.iter().copied().chain([self.bounds()]);
                    if edges.any(|edge| !edge.inset(-0.5, -0.5).covers(text_rect)) {
                        problems.push(format!("{name} is cut off"));
                    }
                    // Descenders reach about a fifth of the size below the baseline.
                    let text_rect =
                        Rect { h: text_rect.h + 0.2 * font.size, ..text_rect }.inset(0.25, 0.25);
                    for (other, _) in earlier.iter().filter(|(_, other)| other.overlaps(text_rect))
                    {
                        problems.push(format!("{name} overlaps {other:?}"));
                    }
                    earlier.push((text, text_rect));
                }
                _ => {}
            }
        }
        problems
    }

    fn covered_texts(&self) -> Vec<String> {
        let mut clips: Vec<Rect> = Vec::new();
        let (mut texts, mut solids) = (Vec::new(), Vec::new());
        for (order, item) in self.items.iter().enumerate() {
            match item {
                Item::Clip(rect) => clips.push(*rect),
                Item::EndClip => _ = clips.pop(),
                Item::Text { at, text, font, anchor, .. } => {
                    let rect = text_box(*at, text, *font, *anchor).inset(1.0, 1.0);
                    if clips.iter().all(|clip| clip.overlaps(rect)) {
                        texts.push((order, text, rect));
                    }
                }
                _ => solids.extend(Solid::of(item, order, clips.last().copied())),
            }
        }
        let problem = |(order, text, rect): (usize, &String, Rect)| {
            let topmost = solids.iter().rfind(|solid| solid.touches(rect))?;
            let runs_into_disc = topmost.is_disc && !topmost.bounds.contains(rect.center());
            let Point { x, y } = topmost.bounds.center();
            (topmost.order > order || runs_into_disc)
                .then(|| format!("{text:?} collides with the object at ({x:.0}, {y:.0})"))
        };
        texts.into_iter().filter_map(problem).collect()
    }
}

/// A filled shape that is more opaque than transparent.
struct Solid {
    /// The position in the painting order.
    order: usize,
    bounds: Rect,
    is_disc: bool,
    clip: Option<Rect>,
}

impl Solid {
    fn of(item: &Item, order: usize, clip: Option<Rect>) -> Option<Self> {
        let (bounds, is_disc, style) = match *item {
            Item::Rect { rect, style, .. } => (rect, false, style),
            Item::Circle { center: at, radius: size, style }
            | Item::Mark { at, size, style, .. } => {
                (Rect::new(at.x - size, at.y - size, 2.0 * size, 2.0 * size), true, style)
            }
            _ => return None,
        };
        (style.fill.is_some() && style.alpha > u8::MAX / 2).then_some(Self {
            order,
            bounds,
            is_disc,
            clip,
        })
    }

    fn touches(&self, rect: Rect) -> bool {
        let center = self.bounds.center();
        let dx = (rect.x - center.x).max(center.x - rect.right()).max(0.0);
        let dy = (rect.y - center.y).max(center.y - rect.bottom()).max(0.0);
        let is_in_reach = !self.is_disc || libm::hypotf(dx, dy) < self.bounds.w / 2.0;
        self.bounds.overlaps(rect)
            && is_in_reach
            && self.clip.is_none_or(|clip| clip.overlaps(rect))
    }
}

#[cfg(test)]
mod tests {
    use super::Legibility;
    use scene::{Color, Point, Rect, Scene, Style, TextStyle};

    fn problems(draw: impl FnOnce(&mut Scene)) -> String {
        let mut scene = Scene::default();
        scene.clear(200.0, 100.0);
        scene.text(Point::new(10.0, 20.0), "Leader", TextStyle::new(13.0));
        draw(&mut scene);
        scene.illegible_texts(13.0).join("; ")
    }

    fn write(x: f32, y: f32, size: f32) -> impl FnOnce(&mut Scene) {
        move |scene| scene.text(Point::new(x, y), "Follower", TextStyle::new(size))
    }

    #[test]
    fn separate_lines_and_hidden_text_are_accepted() {
        assert_eq!(problems(write(10.0, 35.0, 13.0)), "");
        let clip = Rect::new(100.0, 0.0, 100.0, 100.0);
        assert_eq!(problems(|scene| scene.clip(clip, write(10.0, 20.0, 11.0))), "");
    }

    #[test]
    fn a_text_may_be_inside_a_node_but_not_under_or_partly_on_one() {
        let collisions = |x, is_node_on_top| {
            let mut scene = Scene::default();
            scene.circle(Point::new(x, 46.0), 30.0, Style::fill(Color::Blue));
            write(30.0, 50.0, 13.0)(&mut scene);
            if is_node_on_top {
                scene.items.reverse();
            }
            scene.covered_texts().len()
        };
        assert_eq!([55.0, 100.0, 150.0].map(|x| collisions(x, false)), [0, 1, 0]);
        assert_eq!([55.0, 100.0, 150.0].map(|x| collisions(x, true)), [1, 1, 0]);
    }

    #[test]
    fn each_problem_is_reported() {
        assert!(problems(write(30.0, 28.0, 13.0)).ends_with("overlaps \"Leader\""));
        assert!(problems(write(10.0, 60.0, 12.0)).ends_with("has only 12 pixels"));
        assert!(problems(write(180.0, 60.0, 13.0)).ends_with("is cut off"));
        let clip = Rect::new(30.0, 0.0, 100.0, 100.0);
        assert!(problems(|it| it.clip(clip, write(10.0, 60.0, 13.0))).ends_with("is cut off"));
    }
}
