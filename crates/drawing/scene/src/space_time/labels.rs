//! Places the labels of a space-time diagram so that none overlap. Minor labels are dropped first.

use super::{Arrow, Painter};
use crate::builder::TEXT;
use crate::item::{Color, Point, Rect, Scene, Style};
use crate::label::taken_areas;
use crate::metrics::text_width;

const HALF_HEIGHT: f32 = 9.5;
const PADDING: f32 = 6.0;
/// The distance between the points that are tried for a label that must not be dropped.
const GRID: f32 = 9.0;
/// The area of the lanes, in square pixels, that each label needs for the arrows to stay visible.
const AREA_PER_LABEL: f32 = 11_000.0;
/// The distance within which equal messages share one label.
const REPEAT_DISTANCE: f32 = 45.0;
/// The largest number of lanes at which different senders never share a label.
const FEW_LANES: usize = 3;
/// The distance within which a label could be mistaken for that of another arrow.
const AMBIGUOUS_DISTANCE: f32 = 12.0;
/// The smallest lane height that has room for three rows of labels.
const TALL_LANE: f32 = 80.0;
/// The lane height below which a label between two lanes could belong to either.
const LOW_LANE: f32 = 50.0;

/// The importance of a label, highest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// A violation.
    Verdict,
    /// The message or the timer of the step that is shown.
    Current,
    /// Something that an explanation names.
    Decisive,
    /// An event or a period on a lane.
    Event,
    /// A message or a timer that the reader can deliver.
    Pending,
    /// An ordinary message that gets its place before the others.
    Preferred,
    /// Any other message or timer.
    Minor,
}

impl Rank {
    const ALL: [Self; 7] = {
        use Rank::{Current, Decisive, Event, Minor, Pending, Preferred, Verdict};
        [Verdict, Current, Decisive, Event, Pending, Preferred, Minor]
    };

    /// Returns the number of grid steps by which a label may leave its subject.
    fn reach(self) -> i16 {
        match self {
            Self::Verdict | Self::Current | Self::Decisive => 20,
            Self::Event => 4,
            Self::Pending | Self::Preferred | Self::Minor => 0,
        }
    }
}

/// A text that should appear near a point.
pub struct Label {
    /// The importance, which also determines the look.
    pub rank: Rank,
    /// The text.
    pub text: String,
    /// The colour.
    pub color: Color,
    /// The point that the text describes.
    pub subject: Point,
    /// The centres that suit the label, best first.
    pub spots: Vec<Point>,
    /// The index of the arrow that the label names. The points on it follow the `spots`.
    pub arrow: Option<usize>,
}

impl Label {
    /// Returns the width of the box around a text.
    #[must_use]
    pub fn width(text: &str) -> f32 {
        text_width(text, TEXT.bold().font) + 2.0 * PADDING
    }

    fn draw(&self, scene: &mut Scene, rect: Rect) {
        let (background, color) = match self.rank {
            Rank::Verdict | Rank::Current => (Style::fill(self.color), Color::Surface),
            Rank::Event => (Style::fill(Color::Surface).alpha(230), self.color),
            Rank::Decisive | Rank::Pending | Rank::Preferred | Rank::Minor => {
                (Style::stroke(self.color, 1.5).filled(Color::Surface), self.color)
            }
        };
        scene.rect(rect, HALF_HEIGHT, background);
        scene.text_middle(rect.center(), &self.text, TEXT.bold().middle().color(color));
    }
}

impl Painter {
    /// Returns a label above or below a point of a lane. On a low lane, it prefers the lane itself.
    #[must_use]
    pub fn label_near(&self, subject: Point, rank: Rank, text: String, color: Color) -> Label {
        let (dx, dy) = (Label::width(&text) / 2.0 + 7.0, self.half_band() + HALF_HEIGHT + 1.0);
        let mut offsets = [(0.0, -dy), (0.0, dy), (-dx, 0.0), (dx, 0.0)];
        if self.lanes.height() < LOW_LANE {
            offsets.rotate_left(2);
        }
        let spots = offsets.map(|(dx, dy)| subject.offset(dx, dy)).into();
        Label { rank, text, color, subject, spots, arrow: None }
    }

    /// Returns a label on the arrow with this index, in its colour.
    #[must_use]
    pub fn label_on(&self, index: usize, rank: Rank, text: String) -> Label {
        let arrow = &self.arrows[index];
        // Grey is too pale for text.
        let color = arrow.line.stroke.filter(|it| *it != Color::Gray).unwrap_or(Color::Muted);
        Label {
            rank,
            text,
            color,
            subject: arrow.point(0.5),
            spots: Vec::new(),
            arrow: Some(index),
        }
    }

    /// Returns true if the lanes have room for the labels of only a small part of the arrows.
    #[must_use]
    pub fn is_crowded(&self) -> bool {
        self.arrows.len() > 2 * self.ordinary_labels_max()
    }

    /// Draws the labels that fit into `area`, and returns them with their boxes.
    pub fn draw_labels(&self, scene: &mut Scene, area: Rect) -> Vec<(&Label, Rect)> {
        let mut occupied = self.occupied.clone();
        occupied.extend(taken_areas(scene));
        let mut placed: Vec<(&Label, Rect)> = Vec::new();
        for rank in Rank::ALL {
            let (first, is_ordinary) = (placed.len(), rank >= Rank::Preferred);
            let labels = self.labels.iter().filter(|it| it.rank == rank);
            let mut waiting: Vec<&Label> = labels.filter(|it| !it.text.trim().is_empty()).collect();
            // A label that cannot be centred on a spot may start or end there, or else lie nearby.
            let sides = [Some(0.0), Some(1.0), Some(-1.0), None];
            for &side in &sides[..if is_ordinary && self.is_crowded() { 1 } else { 4 }] {
                waiting.retain(|label| {
                    let is_full = placed.len() - first >= self.ordinary_labels_max();
                    let is_repeat = placed.iter().any(|(other, _)| self.repeats(label, other));
                    if is_ordinary && (is_full || is_repeat) {
                        return false;
                    }
                    let Some(rect) = self.place(label, side, area, &occupied) else { return true };
                    occupied.push(rect.inset(-3.0, -1.0));
                    placed.push((label, rect));
                    false
                });
            }
        }
        // The leader lines lie below all labels.
        for (label, rect) in placed.iter().filter(|(label, _)| label.rank.reach() > 0) {
            if !self.spots(label).into_iter().any(|spot| rect.contains(spot)) {
                let line = Style::stroke(label.color, 1.0).dotted();
                scene.line(rect.nearest(label.subject), label.subject, line);
            }
        }
        placed.iter().for_each(|(label, rect)| label.draw(scene, *rect));
        placed
    }

    fn ordinary_labels_max(&self) -> usize {
        (self.lanes.rect.w * self.lanes.rect.h / AREA_PER_LABEL) as usize + 2
    }

    /// Returns true if one label serves two equal messages, because they leave at about the same
    /// time. Among few processes, each sender has its own label.
    fn repeats(&self, label: &Label, other: &Label) -> bool {
        let start = |it: &Label| it.arrow.map_or(it.subject, |index| self.arrows[index].from);
        let (a, b) = (start(label), start(other));
        let is_same_lane = || self.lanes.lane_at(a.y) == self.lanes.lane_at(b.y);
        (a.x - b.x).abs() < REPEAT_DISTANCE
            && label.text == other.text
            && (self.lanes.count > FEW_LANES || is_same_lane())
    }

    /// Returns a free box at one of a label's spots, moved to a `side` of it. Without a side, it
    /// returns the nearest free box within the label's reach.
    fn place(&self, label: &Label, side: Option<f32>, area: Rect, taken: &[Rect]) -> Option<Rect> {
        let half_width = Label::width(&label.text) / 2.0;
        let free_box = |at: Point| {
            let x = at.x.min(area.right() - half_width - 0.1).max(area.x + half_width + 0.1);
            let rect = Rect::around(Point::new(x, at.y), half_width, HALF_HEIGHT);
            (area.covers(rect) && !taken.iter().any(|it| it.overlaps(rect))).then_some(rect)
        };
        if let Some(side) = side {
            let shift = side * (half_width - PADDING);
            return self.spots(label).into_iter().find_map(|at| free_box(at.offset(shift, 0.0)));
        }
        let reach = Some(label.rank.reach()).filter(|reach| *reach > 0)?;
        let offsets = || (-reach..=reach).map(|index| f32::from(index) * GRID);
        let grid = offsets().flat_map(|dx| offsets().map(move |dy| (dx, dy)));
        let boxes = grid.filter_map(|(dx, dy)| free_box(label.subject.offset(dx, dy)));
        boxes.min_by_key(|rect| rect.center().distance(label.subject) as u32)
    }

    fn spots(&self, label: &Label) -> Vec<Point> {
        let on_arrow = label.arrow.map_or_default(|index| self.spots_on(&self.arrows[index]));
        [label.spots.clone(), on_arrow].concat()
    }

    /// Returns the points between two lanes that an arrow has passed, from its start on. Points that
    /// lie on the arrow of another broadcast come last, because a label there could belong to either.
    fn spots_on(&self, arrow: &Arrow) -> Vec<Point> {
        let (lanes, Arrow { from, to, .. }, tip) = (&self.lanes, *arrow, arrow.point(1.0));
        let offsets: &[f32] = if lanes.height() >= TALL_LANE { &[0.25, 0.5, 0.75] } else { &[0.5] };
        let heights = (0..lanes.count).flat_map(|lane| {
            offsets.iter().map(move |offset| lanes.y(lane) + lanes.height() * offset)
        });
        // The product is positive if `y` lies between the start and the tip, in either direction.
        let passed = heights.filter(|y| arrow.rise <= 0.0 && (y - from.y) * (tip.y - y) > 0.0);
        let points = passed.map(|y| from.lerp(to, (y - from.y) / (to.y - from.y)));
        let mut points: Vec<Point> = points.filter(|at| at.x >= lanes.rect.x).collect();
        if to.y < from.y {
            points.reverse();
        }
        let rivals = self.labels.iter().filter_map(|label| Some(&self.arrows[label.arrow?]));
        let rivals = rivals.filter(|other| other.from.distance(from) > 1.0);
        let (ambiguous, clear): (Vec<_>, Vec<_>) = points.into_iter().partition(|at| {
            rivals.clone().any(|it| at.distance_to_line(it.from, it.to) < AMBIGUOUS_DISTANCE)
        });
        [clear, ambiguous].concat()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::Lanes;

    const AREA: Rect = Rect::new(0.0, 0.0, 400.0, 180.0);

    fn empty() -> (Painter, Scene) {
        let lanes = Lanes { rect: AREA, count: 3, from_us: 0, to_us: 1 };
        (Painter::new(lanes), Scene { width: AREA.w, height: AREA.h, ..Scene::default() })
    }

    #[test]
    fn a_broadcast_has_one_label_and_each_sender_has_its_own() {
        let (mut painter, mut scene) = empty();
        for (index, (sender, receiver)) in [(0, 1), (0, 2), (2, 1)].into_iter().enumerate() {
            let [from, to] = [(100.0, sender), (300.0, receiver)]
                .map(|(x, lane)| Point::new(x, painter.lanes.y(lane)));
            painter.arrows.push(painter.arrow(from, to, true, Style::stroke(Color::Ink, 1.0)));
            painter.labels.push(painter.label_on(index, Rank::Minor, "vote".to_owned()));
        }
        let placed = painter.draw_labels(&mut scene, AREA);
        let centers = Vec::from_iter(placed.iter().map(|(it, rect)| (it.arrow, rect.center())));
        assert_eq!(
            centers,
            [(Some(0), Point::new(200.0, 60.0)), (Some(2), Point::new(200.0, 120.0))]
        );
    }

    #[test]
    fn an_important_label_moves_away_where_a_minor_one_is_dropped() {
        let (mut painter, mut scene) = empty();
        painter.occupied.push(Rect::around(AREA.center(), 150.0, 40.0));
        for (rank, text) in [(Rank::Minor, "timer"), (Rank::Verdict, "waits forever")] {
            painter.labels.push(painter.label_near(AREA.center(), rank, text.into(), Color::Red));
        }
        let [(label, rect)] = painter.draw_labels(&mut scene, AREA)[..] else {
            panic!("one label")
        };
        assert_eq!((label.rank, rect.overlaps(painter.occupied[0])), (Rank::Verdict, false));
    }
}
