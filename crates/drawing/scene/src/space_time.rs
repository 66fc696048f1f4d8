//! The painter of space-time diagrams. Each process has a horizontal *lane*, on which *bands* show
//! its periods, and each message is an arrow between two lanes.
//!
//! A picture decides where its times lie, and gives the painter positions in pixels. Labels are
//! placed last, when everything that they must avoid is known.

mod arrow;
mod labels;

pub use arrow::{Arrow, LOSS_GAP, draw_arrow_end, draw_loss};
pub use labels::{Label, Rank};

use crate::builder::{HAIRLINE, TEXT};
use crate::item::{Color, Point, Rect, Scene, Shape, Style};
use crate::label::try_fit;
use crate::layout::Lanes;
use crate::metrics::text_width;

/// The outline of a period in which a process is down.
pub const OUTAGE: Style = Style::stroke(Color::Gray, 1.25).dashed();
/// The shading of a partition.
pub const PARTITION: Style = Style::fill(Color::Red).alpha(18);

/// The height that a lane's name needs. If lanes are lower, only some of them are named.
const NAME_HEIGHT: f32 = 15.0;
/// The smallest half height of a name's box that gets an outline.
const OUTLINED_HALF_HEIGHT: f32 = 9.0;

/// Draws a lane's line, and its name in a box of `width` from `left`. Returns the box.
pub fn draw_lane(
    scene: &mut Scene,
    lanes: &Lanes,
    (lane, left, width): (usize, f32, f32),
    name: &str,
    is_client: bool,
) -> Rect {
    let y = lanes.y(lane);
    let half_height = (lanes.height() / 2.0 - 1.0).clamp(0.5, 13.0);
    let line = if is_client { HAIRLINE.dotted() } else { HAIRLINE };
    scene.line(Point::new(lanes.rect.x, y), Point::new(lanes.rect.right(), y), line);
    let name_box = Rect::new(left, y - half_height, width, 2.0 * half_height);
    if half_height >= OUTLINED_HALF_HEIGHT {
        let outline = Style::stroke(Color::Ink, if is_client { 1.0 } else { 1.5 });
        scene.rect(name_box, if is_client { 4.0 } else { half_height }, outline);
    }
    let lanes_per_name = (NAME_HEIGHT / lanes.height()).ceil().max(1.0) as usize;
    if lane.is_multiple_of(lanes_per_name) {
        let style = if is_client { TEXT } else { TEXT.bold() };
        scene.text_middle(name_box.center(), name, style.middle());
    }
    name_box
}

/// The symbol of an event on a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// The process gets its input.
    Input,
    /// The process decides, or answers a request.
    Decision,
    /// The process crashes.
    Crash,
    /// The process restarts.
    Restart,
    /// A timer expires. The symbol has this colour.
    Timeout(Color),
}

impl Event {
    /// Draws the symbol, and returns its box.
    pub fn draw(self, scene: &mut Scene, at: Point) -> Rect {
        let (shape, size, style) = match self {
            Self::Input => (Shape::Square, 4.5, Style::fill(Color::Cyan)),
            Self::Decision => {
                (Shape::Circle, 4.5, Style::stroke(Color::Ink, 1.5).filled(Color::Yellow))
            }
            Self::Crash => (Shape::Cross, 6.0, Style::stroke(Color::Red, 3.0)),
            Self::Restart => (Shape::Triangle, 4.5, Style::fill(Color::Ink)),
            Self::Timeout(color) => (Shape::TriangleDown, 4.0, Style::fill(color)),
        };
        scene.mark(at, shape, size, style);
        Rect::around(at, size, size)
    }
}

/// A period on a lane, such as a role, a request or an outage.
pub struct Band {
    /// The box, from [`Painter::band_rect`].
    pub rect: Rect,
    /// The outline, whose colour also tints the band.
    pub outline: Style,
    /// The wordings of the label, longest first.
    pub texts: Vec<String>,
    /// The label that goes near the band if no wording fits into it.
    pub note: Option<(Rank, String)>,
}

/// The contents of one space-time diagram.
pub struct Painter {
    /// The lanes.
    pub lanes: Lanes,
    /// The bands. Add them before the arrows, which end at their edges.
    pub bands: Vec<Band>,
    /// The arrows, topmost last.
    pub arrows: Vec<Arrow>,
    /// The labels. Among those of one rank, the first get the best places.
    pub labels: Vec<Label>,
    /// The areas that the labels must leave free, besides the scene's texts.
    pub occupied: Vec<Rect>,
}

impl Painter {
    /// Creates an empty diagram.
    #[must_use]
    pub fn new(lanes: Lanes) -> Self {
        let (bands, arrows, labels, occupied) = Default::default();
        Self { lanes, bands, arrows, labels, occupied }
    }

    /// Returns half the height of a band.
    #[must_use]
    pub fn half_band(&self) -> f32 {
        (self.lanes.height() * 0.25).clamp(1.0, 11.0)
    }

    /// Returns the box of a band between two x coordinates, on the lane at `y`.
    #[must_use]
    pub fn band_rect(&self, y: f32, left: f32, right: f32) -> Rect {
        Rect::new(left, y - self.half_band(), (right - left).max(2.0), 2.0 * self.half_band())
    }

    /// Moves a point of a lane to the edge of its band, if it has one there. `side` is -1 for the
    /// top edge and 1 for the bottom edge.
    #[must_use]
    pub fn edge(&self, at: Point, side: f32) -> Point {
        let is_in_band = self.bands.iter().any(|band| band.rect.inset(-1.0, 0.0).contains(at));
        if is_in_band { at.offset(0.0, side * self.half_band()) } else { at }
    }

    /// Returns a complete arrow between two points on lanes. It starts and ends at the edge of a
    /// band, which would otherwise hide its tip. Unless it `arrives`, it ends between two lanes, so
    /// that a cross there is not taken for a crash.
    #[must_use]
    pub fn arrow(&self, from: Point, to: Point, arrives: bool, line: Style) -> Arrow {
        // A message to its own sender stays above the lane.
        let leaving = if to.y > from.y { 1.0 } else { -1.0 };
        let arriving = if to.y < from.y { 1.0 } else { -1.0 };
        let short_of_lane = to.offset(0.0, arriving * self.lanes.height() * LOSS_GAP);
        let to = if arrives { self.edge(to, arriving) } else { short_of_lane };
        Arrow { from: self.edge(from, leaving), to, rise: 0.0, share: 1.0, line, is_lost: false }
    }

    /// Draws the arrows, and the bands over them.
    pub fn draw_arrows_and_bands(&mut self, scene: &mut Scene) {
        scene.clip(self.lanes.rect.inset(-3.0, 0.0), |scene| {
            self.arrows.iter().for_each(|arrow| arrow.draw_line(scene));
            self.arrows.iter().for_each(|arrow| arrow.draw_end(scene));
        });
        let crosses = self.arrows.iter().filter(|arrow| arrow.is_lost);
        self.occupied.extend(crosses.map(|arrow| Rect::around(arrow.to, 4.0, 3.0)));
        for &Band { rect, outline, .. } in &self.bands {
            let tint = Style::fill(outline.stroke.unwrap_or(Color::Gray)).alpha(28);
            for style in [Style::fill(Color::Surface), tint, outline] {
                scene.rect(rect, 4.0_f32.min(rect.w / 2.0), style);
            }
        }
        for band in &self.bands {
            if !self.label_band(scene, band)
                && let Some((rank, text)) = band.note.clone()
            {
                self.labels.push(self.label_near(band.rect.center(), rank, text, Color::Ink));
            }
        }
    }

    /// Draws an event's symbol, and asks for its label.
    pub fn draw_event(&mut self, scene: &mut Scene, at: Point, event: Event, text: String) {
        self.occupied.push(event.draw(scene, at));
        self.labels.push(self.label_near(at, Rank::Event, text, Color::Ink));
    }

    /// Writes the longest wording that fits into a band, and returns true if there is one. The full
    /// wording goes before a short band without a note, if the lane is empty there.
    fn label_band(&self, scene: &mut Scene, band: &Band) -> bool {
        let rect = band.rect;
        let Some(full_text) = band.texts.first().filter(|_| rect.h >= TEXT.font.size) else {
            return false;
        };
        let fits = |text: &&String| text_width(text, TEXT.font) + 4.0 <= rect.w;
        let width = text_width(full_text, TEXT.font) + 8.0;
        let before = Rect { x: rect.x - width - 1.0, w: width, ..rect };
        let has_room_before = band.note.is_none()
            && self.lanes.rect.covers(before)
            && self.bands.iter().all(|other| !other.rect.overlaps(before));
        let (text, at) = match band.texts.iter().find(fits) {
            Some(text) if text == full_text || !has_room_before => (text, rect.center()),
            None if !has_room_before => return false,
            _ => {
                scene.rect(before, 0.0, Style::fill(Color::Surface).alpha(230));
                (full_text, before.center())
            }
        };
        try_fit(scene, scene.bounds(), at, &[text], TEXT.middle()).is_some()
    }
}
