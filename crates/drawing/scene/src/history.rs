//! The painter of client histories. Each client has a lane, and each request is a bar from its
//! invocation to its response. A bar is a box, or a slim line beside its label.
//!
//! A picture decides where its times lie, and gives the painter positions in pixels.

use crate::builder::{HAIRLINE, TEXT, TextStyle};
use crate::item::{Color, Dash, Point, Rect, Scene, Shape, Style};
use crate::label::{extent, is_free, try_fit};
use crate::metrics::text_width;

/// The distance from a bar to a label beside it.
pub const LABEL_GAP: f32 = 5.0;
/// The space that a box needs beside its label, on both sides together.
pub const BOX_PADDING: f32 = 8.0;
/// The gap between a bar and a mark or line next to it.
const GAP: f32 = 3.0;
/// The largest horizontal distances of an order's arrow from the facing ends of its two bars.
const START_INSET: f32 = 4.0;
const TIP_INSET: f32 = 12.0;
/// The smallest length of an order's arrow that runs along a lane.
const LEVEL_LENGTH_MIN: f32 = 16.0;

/// Draws the line of a lane at `y`, between the sides of `plot`.
pub fn draw_lane(scene: &mut Scene, plot: Rect, y: f32) {
    scene.line(Point::new(plot.x, y), Point::new(plot.right(), y), HAIRLINE.alpha(70));
}

/// Draws a request's linearization point under its bar.
pub fn draw_linearization_point(scene: &mut Scene, x: f32, bar: Rect) {
    let at = Point::new(x, bar.bottom() + GAP);
    scene.mark(at, Shape::Tick, 3.5, Style::stroke(Color::Blue, 2.0));
}

/// One request.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bar {
    /// The position.
    pub rect: Rect,
    /// The colour, which is red for a violation and grey for a request of little interest.
    pub color: Color,
    /// The pattern of the outline, which is solid only if the outcome is known.
    pub dash: Dash,
}

impl Bar {
    /// Returns the style of the bar's label.
    #[must_use]
    pub fn label_style(self) -> TextStyle {
        match self.color {
            Color::Red => TEXT.bold().color(Color::Red),
            Color::Gray => TEXT.muted(),
            color => TEXT.color(color),
        }
    }

    /// Returns true if a label is narrow enough for the box.
    #[must_use]
    pub fn fits(self, text: &str) -> bool {
        text_width(text, self.label_style().font) + BOX_PADDING <= self.rect.w
    }

    /// Draws the bar as a slim line.
    pub fn draw_slim(self, scene: &mut Scene) {
        let alpha = if self.dash == Dash::Solid && self.color != Color::Gray { 255 } else { 140 };
        scene.rect(self.rect, self.rect.h / 2.0, Style::fill(self.color).alpha(alpha));
    }

    /// Draws the bar as a box, and returns the style of a label in it.
    pub fn draw_box(self, scene: &mut Scene, is_filled: bool) -> TextStyle {
        let outline = Style::stroke(self.color, if self.color == Color::Red { 2.5 } else { 1.5 });
        let (fill, style) = match is_filled {
            true => (self.color, TEXT.color(Color::Surface)),
            false => (Color::Surface, self.label_style()),
        };
        let radius = 5.0_f32.min(self.rect.w / 2.0);
        scene.rect(self.rect, radius, Style { dash: self.dash, ..outline.filled(fill) });
        style.middle()
    }
}

/// The area of a history, and the things in it that labels and arrows avoid.
pub struct Painter {
    /// The area, including the lanes' names.
    pub area: Rect,
    /// The bars, and the lines that no label may cover.
    pub obstacles: Vec<Rect>,
}

impl Painter {
    /// Names the lane at `y`. Among very many clients, only some lanes have room for a name.
    pub fn draw_name(&self, scene: &mut Scene, y: f32, name: &str) {
        try_fit(scene, self.area, Point::new(self.area.x, y), &[name], TEXT.muted());
    }

    /// Draws an arrow from the end of one bar to the start of a later one, and returns its corners.
    /// It follows the later bar's lane if none of `bars` is in its way. Otherwise it runs between
    /// the lanes, where it crosses no label.
    pub fn draw_order(
        &mut self,
        scene: &mut Scene,
        (from, to): (Rect, Rect),
        bars: &[Rect],
    ) -> [Point; 4] {
        let length = to.x - from.right();
        let way = Rect::new(from.right() + 1.0, to.center().y, length - 2.0, 1.0);
        let follows_lane = length > LEVEL_LENGTH_MIN && bars.iter().all(|bar| !bar.overlaps(way));
        let (edge, clearance) = if to.y >= from.y { (from.bottom(), GAP) } else { (from.y, -GAP) };
        let start = Point::new(from.right() - (from.w / 2.0).min(START_INSET), edge);
        let corners @ [start, turn, bend, tip] = if follows_lane {
            let tip = Point::new(to.x, to.center().y);
            let is_same_lane = from.overlaps(Rect { x: from.x, ..to });
            let start = if is_same_lane { Point::new(from.right(), tip.y) } else { start };
            [start, Point::new(start.x, tip.y), tip.offset(-4.0, 0.0), tip]
        } else {
            let (x, y) = (to.x + (to.w / 2.0).min(TIP_INSET), edge + clearance);
            let tip = Point::new(x, if to.y <= from.y { to.bottom() } else { to.y });
            [start, Point::new(start.x, y), Point::new(x, y), tip]
        };
        scene.path().polyline(corners).draw(Style::stroke(Color::Red, 1.75));
        scene.arrow_head(bend, tip, 5.0, Style::fill(Color::Red));
        let dot = |at| Rect::around(at, 1.0, 1.0);
        self.obstacles.extend([
            dot(start).union(dot(turn)),
            dot(turn).union(dot(bend)),
            dot(bend).union(dot(tip)).inset(-3.0, 0.0),
        ]);
        corners
    }

    /// Writes the longest of `texts` that has room near a bar, at the height `y`, and returns its
    /// rectangle. A required label may cover other bars.
    pub fn label_bar(
        &self,
        scene: &mut Scene,
        (bar, y): (Bar, f32),
        texts: &[&str],
        is_required: bool,
    ) -> Option<Rect> {
        let (rect, style) = (bar.rect, bar.label_style());
        let positions = [
            (rect.center().x, style.middle()),
            (rect.x, style),
            ((rect.right() + 24.0).min(self.area.right() - 3.0), style.end()),
            (rect.right() - 3.0, style.end()),
            (rect.x - LABEL_GAP, style.end()),
            (rect.right() + LABEL_GAP, style),
        ];
        let positions = positions.map(|(x, style)| (Point::new(x, y), style));
        let mut label = self.draw_label(scene, texts, &positions);
        if label.is_none() && is_required {
            let unobstructed = Self { area: self.area, obstacles: Vec::new() };
            label = unobstructed.draw_label(scene, &texts[1..], &positions[4..]);
            if label.is_none() {
                scene.report_dropped(texts);
            }
        }
        label
    }

    /// Draws the longest of `texts` that covers no obstacle at one of `positions`, and returns its
    /// rectangle. If there are no obstacles, the label hides what lies behind it.
    pub fn draw_label(
        &self,
        scene: &mut Scene,
        texts: &[&str],
        positions: &[(Point, TextStyle)],
    ) -> Option<Rect> {
        let mut choices =
            texts.iter().flat_map(|text| positions.iter().map(move |it| (*text, *it)));
        let (text, (at, style)) = choices.find(|(text, (at, style))| {
            let rect = extent(*at, text, *style);
            self.area.covers(rect)
                && self.obstacles.iter().all(|obstacle| !obstacle.overlaps(rect.inset(-2.0, 0.0)))
                && is_free(scene, rect.inset(-LABEL_GAP, -1.0))
        })?;
        if self.obstacles.is_empty() {
            scene.rect(extent(at, text, style).inset(-3.0, -1.0), 3.0, Style::fill(Color::Surface));
        }
        try_fit(scene, self.area, at, &[text], style)
    }
}
