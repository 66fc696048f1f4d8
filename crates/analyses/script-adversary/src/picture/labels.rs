//! Places the labels on the lanes so that none overlap. Minor labels are dropped first.

use scene::{Color, Point, Rect, Scene, Style, TEXT, metrics};

const HALF_HEIGHT: f32 = 8.5;
const PADDING: f32 = 4.0;
/// The largest width of a label's text, in pixels.
const WIDTH_MAX: f32 = 150.0;
/// The distance between the points that are tried for a label that must not be dropped.
const GRID: f32 = 9.0;
/// The area of the lanes, in square pixels, that each label needs for the arrows to stay visible.
const AREA_PER_LABEL: f32 = 6_500.0;
/// The distance within which equal minor labels are drawn once.
const REPEAT_DISTANCE: f32 = 60.0;

/// The importance of a label, highest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// The violation.
    Verdict,
    /// The message or the timer of the step that is shown.
    Current,
    /// A message that the explanation names.
    Decisive,
    /// A request, a proposal, a decision or a fault.
    Event,
    /// A message or a timer that the reader can deliver.
    Pending,
    /// Any other message or timer.
    Minor,
}

/// A text that should appear near a point.
pub struct Label {
    pub rank: Rank,
    pub text: String,
    pub color: Color,
    /// The point that the text describes.
    pub subject: Point,
    /// The centres that suit the label, best first.
    pub spots: Vec<Point>,
}

/// Returns the width of a label's box.
pub fn width(text: &str) -> f32 {
    metrics::text_width(text, TEXT.bold().font).min(WIDTH_MAX) + 2.0 * PADDING
}

impl Label {
    /// Returns a label above, below or beside a point. `gap` is its vertical distance.
    pub fn near(subject: Point, gap: f32, rank: Rank, text: String, color: Color) -> Self {
        let (dx, dy) = (width(&text) / 2.0, gap + HALF_HEIGHT + 1.0);
        let offsets = [0.0, dx, -dx].into_iter().flat_map(|dx| [(dx, -dy), (dx, dy)]);
        let offsets = offsets.chain([(dx + 8.0, 0.0), (-dx - 8.0, 0.0)]);
        let spots = offsets.map(|(dx, dy)| subject.offset(dx, dy)).collect();
        Self { rank, text, color, subject, spots }
    }
}

/// The labels that a picture has asked for, and the areas that they must leave free.
#[derive(Default)]
pub struct Labels {
    wanted: Vec<Label>,
    occupied: Vec<Rect>,
}

impl Labels {
    pub fn add(&mut self, label: Label) {
        self.wanted.push(label);
    }

    pub fn keep_free(&mut self, rect: Rect) {
        self.occupied.push(rect);
    }

    /// Draws the labels that fit into `area`.
    pub fn draw(mut self, scene: &mut Scene, area: Rect) {
        let mut wanted = std::mem::take(&mut self.wanted);
        machine::sort_by_key(&mut wanted, |label| label.rank);
        let mut drawn: Vec<(&Label, Rect)> = Vec::new();
        for label in wanted.iter().filter(|label| !label.text.trim().is_empty()) {
            let is_repeat = |(other, _): &(&Label, Rect)| {
                other.text == label.text && other.subject.distance(label.subject) < REPEAT_DISTANCE
            };
            let is_crowded = drawn.len() as f32 * AREA_PER_LABEL > area.w * area.h;
            if label.rank == Rank::Minor && (is_crowded || drawn.iter().any(is_repeat)) {
                continue;
            }
            let Some(rect) = self.place(label, area) else { continue };
            self.occupied.push(rect.inset(-2.0, -0.5));
            drawn.push((label, rect));
        }
        // The leader lines lie below all labels.
        for (label, rect) in drawn.iter().filter(|(label, _)| label.rank <= Rank::Event) {
            let is_on_spot = label.spots.iter().any(|spot| rect.contains(*spot));
            if !is_on_spot {
                let line = Style::stroke(label.color, 1.0).dotted();
                scene.line(rect.nearest(label.subject), label.subject, line);
            }
        }
        drawn.into_iter().for_each(|(label, rect)| draw_label(scene, label, rect));
    }

    /// Returns a free box at one of a label's spots. An important label may lie further away.
    fn place(&self, label: &Label, area: Rect) -> Option<Rect> {
        let half_width = width(&label.text) / 2.0;
        let free_box = |at: Point| {
            let x = at.x.min(area.right() - half_width - 0.1).max(area.x + half_width + 0.1);
            let rect = Rect::around(Point::new(x, at.y), half_width, HALF_HEIGHT);
            let is_free = area.covers(rect) && !self.occupied.iter().any(|it| it.overlaps(rect));
            is_free.then_some(rect)
        };
        let reach: i16 = match label.rank {
            Rank::Verdict | Rank::Current | Rank::Decisive => 20,
            Rank::Event => 4,
            Rank::Pending | Rank::Minor => return label.spots.iter().copied().find_map(free_box),
        };
        label.spots.iter().copied().find_map(free_box).or_else(|| {
            let offsets = || (-reach..=reach).map(|index| f32::from(index) * GRID);
            let grid = offsets().flat_map(|dx| offsets().map(move |dy| (dx, dy)));
            let boxes = grid.filter_map(|(dx, dy)| free_box(label.subject.offset(dx, dy)));
            boxes.min_by_key(|rect| rect.center().distance(label.subject) as u32)
        })
    }
}

fn draw_label(scene: &mut Scene, label: &Label, rect: Rect) {
    let (plain, color) = (TEXT.middle(), label.color);
    let (background, style) = match label.rank {
        Rank::Verdict | Rank::Current => (Style::fill(color), plain.bold().color(Color::Surface)),
        Rank::Decisive => {
            (Style::stroke(color, 1.5).filled(Color::Surface), plain.bold().color(color))
        }
        Rank::Event => (Style::fill(Color::Surface).alpha(230), plain.bold().color(color)),
        Rank::Pending | Rank::Minor => (Style::fill(Color::Surface).alpha(230), plain.color(color)),
    };
    scene.rect(rect, HALF_HEIGHT, background);
    scene.text_middle(rect.center(), metrics::ellipsize(&label.text, style.font, WIDTH_MAX), style);
}
