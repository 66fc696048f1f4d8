//! Finds room for a callout: a short note that points at one object of a finished picture.

use crate::geometry::sin_cos;
use crate::item::{Color, Font, Item, Point, Rect, Scene, Segment, Style};
use crate::metrics::{text_box, text_width};

/// The font, the height and the horizontal padding of a callout. `web/css/steps.css` draws it.
const FONT: Font = Font { size: 13.0, bold: false };
const HEIGHT: f32 = 22.0;
const PADDING: f32 = 8.0;
/// The shortest and the longest pointer from a callout to its object.
const GAP: f32 = 6.0;
const REACH: f32 = 96.0;
/// The free space around a callout.
const MARGIN: f32 = 2.0;
/// The distance between the positions that are tried, and between the points that stand for a line.
const STEP: f32 = 3.0;
/// The number of straight pieces that stand for a curve.
const PIECES: u8 = 16;
/// A fill with at most this opacity only tints the background.
const TINT_ALPHA: u8 = 48;

/// The place of a callout.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Callout {
    /// The box with the text.
    pub rect: Rect,
    /// The ends of the pointer: on the box, and at the object.
    pub pointer: [Point; 2],
}

impl Scene {
    /// Returns the nearest place for a callout at which it covers only the background, and from
    /// which its pointer reaches `object` without crossing a text or a solid shape.
    #[must_use]
    pub fn place_callout(&self, object: Rect, text: &str) -> Option<Callout> {
        let width = text_width(text, FONT) + 2.0 * PADDING;
        let region = object.inset(-REACH - width, -REACH - HEIGHT);
        let mut ink = Ink { region, solids: Vec::new(), lines: Vec::new() };
        self.items.iter().for_each(|item| ink.add(item, &self.segments));
        let steps = |length: f32| (0..=(length / STEP) as usize).map(|step| step as f32 * STEP);
        let mut best: Option<(f32, Callout)> = None;
        for y in steps(region.h - HEIGHT) {
            // In a crowded picture, the same obstacle rules out many neighbouring places.
            let mut obstacle: Option<Rect> = None;
            for x in steps(region.w - width) {
                let rect = Rect::new(region.x + x, region.y + y, width, HEIGHT);
                let room = rect.inset(-MARGIN, -MARGIN);
                if obstacle.is_some_and(|it| it.overlaps(room)) || !self.bounds().covers(rect) {
                    continue;
                }
                // The pointer keeps away from the box's rounded corners.
                let aim = rect.inset(PADDING, PADDING).nearest(object.center());
                let tip = object.nearest(aim);
                let start = rect.nearest(tip);
                let length = start.distance(tip);
                let cost = 3.0 * length
                    + tip.distance(object.center()) / 2.0
                    + start.distance(rect.center()) / 10.0;
                if (GAP - 0.5..REACH - MARGIN).contains(&length)
                    && best.is_none_or(|(lowest, _)| cost < lowest)
                {
                    obstacle = ink.obstacle_in(room);
                    if obstacle.is_none() && !ink.blocks_pointer(start, tip) {
                        best = Some((cost, Callout { rect, pointer: [start, tip] }));
                    }
                }
            }
        }
        best.map(|(_, callout)| callout)
    }
}

/// Everything but the background that a picture draws in one region.
struct Ink {
    region: Rect,
    /// The boxes of the texts, the marks and the filled shapes.
    solids: Vec<Rect>,
    /// Small boxes along the lines and the outlines.
    lines: Vec<Rect>,
}

impl Ink {
    /// Returns the box in `room` that reaches furthest to the right.
    fn obstacle_in(&self, room: Rect) -> Option<Rect> {
        let inside = self.solids.iter().chain(&self.lines).filter(|it| it.overlaps(room));
        inside.max_by(|a, b| a.right().total_cmp(&b.right())).copied()
    }

    fn blocks_pointer(&self, start: Point, tip: Point) -> bool {
        let is_solid = |point| self.solids.iter().any(|it| it.contains(point));
        along(start, tip.toward(start, STEP)).any(is_solid)
    }

    fn add(&mut self, item: &Item, segments: &[Segment]) {
        match *item {
            Item::Text { at, ref text, font, anchor, .. } => {
                let rect = text_box(at, text, font, anchor);
                // The box lacks the descenders.
                self.add_solid(Rect { h: rect.h + 0.2 * font.size, ..rect });
            }
            Item::Mark { at, size, .. } => self.add_solid(Rect::around(at, size, size)),
            Item::Circle { center, radius, style } if style.fill.is_some() => {
                self.add_solid(Rect::around(center, radius, radius));
            }
            Item::Circle { center, radius, style } => self.add_curve(style, &|share| {
                let (sin, cos) = sin_cos(share * std::f32::consts::TAU);
                center.offset(radius * cos, radius * sin)
            }),
            Item::Line { from, to, style } => self.add_line(from, to, style),
            Item::Rect { rect, style, .. } if is_coloured(style) => self.add_solid(rect),
            Item::Rect { rect, style, .. } if style.stroke.is_some() => {
                let (right, bottom) = (rect.right(), rect.bottom());
                for corner in [Point::new(rect.x, rect.y), Point::new(right, bottom)] {
                    self.add_line(corner, Point::new(right, rect.y), style);
                    self.add_line(corner, Point::new(rect.x, bottom), style);
                }
            }
            Item::Path { path, style } if style.stroke.is_some() || is_coloured(style) => {
                self.add_path(&segments[path.start as usize..path.end as usize], style);
            }
            _ => {}
        }
    }

    fn add_path(&mut self, segments: &[Segment], style: Style) {
        let [mut first, mut pen] = [Point::default(); 2];
        for segment in segments {
            match *segment {
                Segment::Move(to) => [first, pen] = [to; 2],
                Segment::Line(to) => self.add_line(std::mem::replace(&mut pen, to), to, style),
                Segment::Close => self.add_line(pen, first, style),
                Segment::Cubic(a, b, to) => {
                    self.add_curve(style, &|t| {
                        let middle = a.lerp(b, t);
                        pen.lerp(a, t).lerp(middle, t).lerp(middle.lerp(b.lerp(to, t), t), t)
                    });
                    pen = to;
                }
            }
        }
    }

    /// Adds a curve, given its point at each share of the way from 0 to 1.
    fn add_curve(&mut self, style: Style, point_at: &dyn Fn(f32) -> Point) {
        let point = |index: u8| point_at(f32::from(index) / f32::from(PIECES));
        (0..PIECES).for_each(|index| self.add_line(point(index), point(index + 1), style));
    }

    fn add_line(&mut self, from: Point, to: Point, style: Style) {
        let boxes =
            along(from, to).map(|at| Rect::around(at, style.width / 2.0, style.width / 2.0));
        self.lines.extend(boxes.filter(|it| it.overlaps(self.region)));
    }

    fn add_solid(&mut self, rect: Rect) {
        self.solids.extend(rect.overlaps(self.region).then_some(rect));
    }
}

/// Returns true if a style's fill stands out from the background.
fn is_coloured(style: Style) -> bool {
    style.alpha > TINT_ALPHA
        && !matches!(style.fill, None | Some(Color::Ground | Color::Surface | Color::Line))
}

/// Returns closely spaced points of a line, with both ends.
fn along(from: Point, to: Point) -> impl Iterator<Item = Point> {
    let count = ((from.distance(to) / STEP) as u16).max(1);
    (0..=count).map(move |index| from.lerp(to, f32::from(index) / f32::from(count)))
}

#[cfg(test)]
mod tests {
    use crate::{Color, Point, Rect, Scene, Style, TextStyle};

    #[test]
    fn a_callout_covers_only_the_background_and_never_points_across_a_text() {
        let mut scene = Scene::default();
        scene.clear(120.0, 120.0);
        let object = Rect::new(40.0, 80.0, 40.0, 40.0);
        let top = |scene: &Scene| scene.place_callout(object, "Click to read").map(|it| it.rect.y);
        scene.rect(scene.bounds(), 0.0, Style::fill(Color::Blue).alpha(20));
        assert_eq!(top(&scene), Some(52.0));
        scene.line(Point::new(0.0, 60.0), Point::new(120.0, 60.0), Style::stroke(Color::Ink, 1.0));
        assert_eq!(top(&scene), Some(34.0));
        scene.text(Point::new(20.0, 74.0), "the old leader", TextStyle::new(13.0));
        assert_eq!(top(&scene), None);
    }
}
