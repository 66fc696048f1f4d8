//! A node: a circle with its value inside and its name outside.

use super::{Fill, Status, Value, name_style};
use i18n::tr;
use scene::label::{extent, is_free};
use scene::metrics::{text_width, wrap};
use scene::{Beat, Color, Point, Rect, Scene, Shape, Style, Target, TextStyle};

/// The radius of a node in a picture that fills a page, in a column of text, and on a phone.
const PAGE_RADIUS: f32 = 33.0;
const RADIUS: f32 = 28.0;
const NARROW_RADIUS: f32 = 22.0;
/// The smallest width and height of a picture that fills a page.
const PAGE_SIZE_MIN: (f32, f32) = (800.0, 420.0);
/// The smallest radius that has room for a value.
const VALUE_RADIUS_MIN: f32 = 8.0;
/// The distance between a node and its name, which has room for a timer.
const NAME_GAP: f32 = 7.0;
/// The opacity of the fill of an unconfirmed value.
const PALE_ALPHA: u8 = 72;
const SMALL: TextStyle = TextStyle::new(13.0).middle();

/// The outline of a crashed node or client.
pub const CRASHED: Style = Style::stroke(Color::Gray, 1.5).filled(Color::Surface).dashed();

/// Returns true if a picture is as large as on a diagram's own page, or if a pane is roomy.
pub fn fills_page(scene: &Scene) -> bool {
    if scene.pane_area.is_some() {
        return scene.is_roomy();
    }
    scene.width >= PAGE_SIZE_MIN.0 && scene.height >= PAGE_SIZE_MIN.1
}

/// Returns the radius of a node. It is smaller than usual only if `radius_max` leaves no room.
pub fn node_radius(scene: &Scene, radius_max: f32) -> f32 {
    let wide_radius = if fills_page(scene) { PAGE_RADIUS } else { RADIUS };
    radius_max.min(if scene.is_narrow() { NARROW_RADIUS } else { wide_radius })
}

/// A side of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// Below the node.
    Below,
    /// Above the node.
    Above,
    /// To the left of the node.
    Left,
    /// To the right of the node.
    Right,
}

/// A node to draw.
pub struct Node<'a> {
    /// The target by which a cue names the node as its actor.
    pub target: Target,
    /// The name, such as `A`.
    pub name: &'a str,
    /// The stored value. Its text may be empty.
    pub value: Value,
    /// The node's condition.
    pub status: Status,
    /// True if the node runs again after a crash that touched the episode.
    pub was_down: bool,
}

impl Node<'_> {
    /// Draws the node with its name on one side, and returns the rectangle for its hit region.
    pub fn draw(&self, scene: &mut Scene, at: Point, radius: f32, side: Side, beat: &Beat) -> Rect {
        let body = Rect::around(at, radius, radius);
        node_body(scene, body, &self.value, self.status);
        let sides = [side, Side::Below, Side::Above, Side::Left, Side::Right];
        if !self.draw_name(scene, body, &sides, beat, &|_| true) {
            scene.report_dropped(&[self.name]);
        }
        body
    }

    /// Returns the record of the node with this id, for a picture without the painter of networks.
    #[must_use]
    pub fn record(&self, id: machine::NodeId) -> scene::DrawnNode {
        let (target, value) = (self.target.clone(), self.value.text.clone());
        scene::DrawnNode {
            index: id.index(),
            target,
            value,
            is_crashed: self.status == Status::Crashed,
        }
    }

    /// Writes the name, and the note "was down", each on the first of `sides` that has no text and
    /// that `has_room` accepts. Returns false if the name has no room.
    pub fn draw_name(
        &self,
        scene: &mut Scene,
        body: Rect,
        sides: &[Side],
        beat: &Beat,
        has_room: &dyn Fn(Rect) -> bool,
    ) -> bool {
        let place = |scene: &Scene, text: &str, style: TextStyle, lines: u8| {
            let rows = (0..lines).flat_map(|row| sides.iter().map(move |side| (row, *side)));
            rows.map(|(row, side)| beside(body, side, row, style)).find(|(at, style)| {
                let rect = extent(*at, text, *style);
                scene.bounds().covers(rect) && has_room(rect) && is_free(scene, rect)
            })
        };
        let write = |scene: &mut Scene, text: &str, style: TextStyle, lines: u8| {
            let found = place(scene, text, style, lines);
            found.map(|(at, style)| scene.text_middle(at, text, style)).is_some()
        };
        let style = name_style(scene, beat, &self.target);
        // An author's name replaces the id later. It gets its room now, so that no token shortens it.
        let renamed = scene.names.iter().find(|(id, _)| id == self.name).and_then(|(_, name)| {
            place(scene, name, style, 1).map(|(at, style)| (at, style, extent(at, name, style)))
        });
        if let Some((at, style, area)) = renamed {
            scene.text_middle(at, self.name, style);
            scene.reserved.push(area.inset(-4.0, -2.0));
        }
        let is_named =
            renamed.is_some() || self.name.is_empty() || write(scene, self.name, style, 1);
        if self.was_down && self.status != Status::Crashed {
            let corner = body.center().offset(0.36 * body.w, -0.36 * body.h);
            scene.circle(corner, 0.14 * body.w, CRASHED);
            scene.mark(corner, Shape::Cross, 0.07 * body.w, Style::stroke(Color::Red, 2.0));
            write(scene, tr!("was down"), SMALL.color(Color::Red), 2);
        }
        is_named
    }
}

/// Returns the position and the style of a line of text on one side of a node.
fn beside(body: Rect, side: Side, row: u8, style: TextStyle) -> (Point, TextStyle) {
    let (center, down) = (body.center(), f32::from(row) * (style.font.line_height() + 2.0));
    let reach = body.w / 2.0 + NAME_GAP.min(body.w / 6.0);
    let vertical = reach + style.font.size / 2.0 + down;
    match side {
        Side::Below => (center.offset(0.0, vertical), style),
        Side::Above => (center.offset(0.0, -vertical), style),
        Side::Left => (center.offset(-reach - 1.0, down), style.end()),
        Side::Right => (center.offset(reach + 1.0, down), style.anchor(scene::Anchor::Start)),
    }
}

/// Draws a node without its name. Returns its outline, which a long word widens, and the rectangle
/// of its value. A crashed node has neither.
pub fn node_body(
    scene: &mut Scene,
    body: Rect,
    value: &Value,
    status: Status,
) -> Option<(Rect, Rect)> {
    let (center, radius) = (body.center(), body.w / 2.0);
    if status == Status::Crashed {
        scene.circle(center, radius, CRASHED);
        scene.mark(center, Shape::Cross, radius * 0.36, Style::stroke(Color::Red, 3.0));
        return None;
    }
    // A long value has no room for its key.
    let is_narrow = |name: &&str| text_width(name, SMALL.font) <= 1.8 * radius;
    let text = value.names().find(is_narrow).or(value.names().last());
    let text = text.filter(|_| radius >= VALUE_RADIUS_MIN).unwrap_or_default();
    let large = TextStyle::new((radius * 0.78).round().max(13.0)).middle().bold();
    let style = if text_width(text, large.font) <= 1.35 * radius { large } else { SMALL };
    // A small node widens for a word that its circle cannot hold.
    let lines =
        if radius >= 19.0 { wrap(text, style.font, 1.8 * radius) } else { vec![text.to_owned()] };
    let width = lines.iter().map(|line| text_width(line, style.font)).fold(0.0, f32::max);
    let body = Rect::around(center, (width / 2.0 + 2.5).min(36.0).max(radius), radius);
    let ink = disc(scene, body, value);
    let height = (body.h - 4.0).max(style.font.line_height());
    // A single line keeps the whole width, for an author's name of the value.
    let width = if lines.len() > 1 { width + 0.5 } else { body.w };
    let room = Rect::around(center, width.min(body.w - 4.0) / 2.0, height / 2.0);
    let text = scene.fit_text(room, &[text], style.color(ink));
    if status == Status::Byzantine {
        scene.rect(body, radius, Style::stroke(Color::Red, 3.0));
        for side in [-1.0, 1.0] {
            let at = |x: f32, y: f32| center.offset(side * x * radius, -y * radius);
            let horn = [at(0.45, 0.89), at(0.98, 1.15), at(0.85, 0.53)];
            scene.path().polyline(horn).close().draw(Style::fill(Color::Red));
        }
    } else if status == Status::Paused {
        let corner = Point::new(body.right() + 2.0, body.y + 2.0);
        scene.mark(corner, Shape::Bars, 5.0, Style::stroke(Color::Red, 3.0));
    }
    Some((body, text))
}

/// Draws the shape of a node or a message, and returns the colour for the text in it.
pub fn disc(scene: &mut Scene, body: Rect, value: &Value) -> Color {
    let (color, radius) = (value.color(), body.h / 2.0);
    let (outline, fill) = match value.fill {
        Fill::Hollow => (Color::Ink, Color::Surface),
        Fill::Pale => (color, Color::Day),
        Fill::Solid => (color, color),
    };
    scene.rect(body, radius, Style::stroke(outline, 1.5).filled(fill));
    if value.fill == Fill::Pale {
        scene.rect(body, radius, Style::fill(color).alpha(PALE_ALPHA));
    } else if fill == Color::Orange {
        // Orange and green are the same grey in print, so orange also has a ring.
        let inset = radius / 8.0;
        let ring = Style::stroke(Color::Surface, inset / 2.0);
        scene.rect(body.inset(inset, inset), radius - inset, ring);
    }
    scene::tokens::text_on(fill)
}
