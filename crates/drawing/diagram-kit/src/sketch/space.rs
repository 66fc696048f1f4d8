//! Keeps track of the free space in a sketch, and puts labels into it.

use super::layout::Layout;
use super::links::crossing;
use crate::cast::Line;
use scene::metrics::{text_width, wrap};
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

/// The distances from its object at which a label may be. Only an essential one goes far.
pub const NEAR: &[f32] = &[8.0, 17.0, 28.0];
pub const FAR: &[f32] = &[4.0, 8.0, 17.0, 28.0, 42.0, 58.0, 76.0, 96.0];

/// The costs of a label's faults, as pixels of distance from its object.
const LINK_COST: f32 = 14.0;
const WRAP_COST: f32 = 12.0;
const CROSSING_COST: f32 = 40.0;

/// The occupied parts of one run's picture.
pub struct Space<'a> {
    pub layout: &'a Layout<'a>,
    pub texts: Vec<Rect>,
    /// The messages, their crosses, and the arrows of one-way cuts.
    pub objects: Vec<Rect>,
    pub barriers: Vec<Line>,
    pub links: Vec<Line>,
}

fn crosses(line: Line, Rect { x, y, w, h }: Rect) -> bool {
    let diagonal = |left, right| (Point::new(x, left), Point::new(x + w, right));
    [diagonal(y, y + h), diagonal(y + h, y)].iter().any(|it| crossing(line, *it).is_some())
}

impl Space<'_> {
    /// Returns true if a rectangle covers nothing. It may reach `slack` pixels into an actor's
    /// circle, because the corners of a round object are empty.
    pub fn is_free(&self, rect: Rect, slack: f32) -> bool {
        self.layout.area.covers(rect)
            && !self.objects.iter().chain(&self.texts).any(|it| it.overlaps(rect))
            && self.layout.places.iter().all(|it| rect.distance(it.center) >= it.radius - slack)
    }

    /// Draws a label at one of the distances `gaps` from an object, with a line between them.
    /// Returns false if there is no room.
    pub fn label(
        &mut self,
        scene: &mut Scene,
        object: Rect,
        (text, style): (&str, TextStyle),
        gaps: &[f32],
    ) -> bool {
        let (area, center) = (self.layout.area.inset(3.5, 0.5), object.center());
        // The outside of a ring has fewer links.
        let out = 1.0_f32.copysign(center.x - area.center().x);
        let mut best = (f32::MAX, None);
        for (share, wrap_cost) in [(1.01, 0.0), (0.66, WRAP_COST)] {
            let lines = wrap(text, style.font, share * text_width(text, style.font));
            let w = lines.iter().map(|it| text_width(it, style.font)).fold(0.0, f32::max) + 0.5;
            let h = lines.len() as f32 * style.font.line_height();
            let sides = [0.0, out, -out].into_iter().flat_map(|x| [-1.0, 0.0, 1.0].map(|y| (x, y)));
            for (gap, (x, y)) in gaps.iter().flat_map(|gap| sides.clone().map(move |it| (gap, it)))
            {
                let corner = if x * y == 0.0 { 1.0 } else { 0.8 };
                let reach = |own: f32, other: f32| own / 2.0 + corner * (other / 2.0 + gap);
                let at = center.offset(x * reach(w, object.w), y * reach(h, object.h));
                let at = area.inset(w / 2.0, h / 2.0).nearest(at);
                let room = Rect::around(at, w / 2.0, h / 2.0);
                let cost = gap + wrap_cost + 10.0 * (1.0 - corner);
                if cost < best.0 && self.is_free(room.inset(-3.0, 0.0), -1.0) {
                    let cost = cost + self.crossing_cost(object, room);
                    if cost < best.0 {
                        best = (cost, Some(room));
                    }
                }
            }
        }
        let Some(room) = best.1 else { return false };
        let end = room.inset(-3.0, 0.0).nearest(center);
        let hub = object.inset(object.h / 2.0, object.h / 2.0).nearest(end);
        scene.line(hub.toward(end, object.h / 2.0), end, Style::stroke(Color::Muted, 1.0));
        self.texts.push(scene.fit_text(room, &[text], style));
        true
    }

    /// Returns the cost of everything that a label, or the line to its object, would cross.
    fn crossing_cost(&self, object: Rect, room: Rect) -> f32 {
        let pointer = (object.center(), room.nearest(object.center()));
        let others = self.objects.iter().chain(&self.texts);
        let passed = others.filter(|it| !it.contains(pointer.0) && crosses(pointer, **it));
        let barriers = self.barriers.iter().filter(|it| crosses(**it, room.inset(-6.0, -4.0)));
        let links = self.links.iter().filter(|it| crosses(**it, room));
        (passed.count() + 2 * barriers.count()) as f32 * CROSSING_COST
            + links.count() as f32 * LINK_COST
    }
}
