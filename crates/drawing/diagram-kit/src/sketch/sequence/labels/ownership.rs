//! Finds the places at which a label of an upright panel is *astray*: it seems to name something
//! else, or it is out of order in time. A plan grows until no label is astray, if it can.

use super::{Label, Line, PADDING, Placer, Subject, inside};
use crate::sketch::links::crossing;
use scene::Rect;

/// The distance that a symbol's text keeps from other lanes, unless it is on its own lane.
const LANE_CLEARANCE: f32 = 14.0;
/// The largest distance between a symbol and its label.
const SYMBOL_REACH: f32 = 20.0;
/// The distance that an arrow's label keeps from other arrows.
const ARROW_CLEARANCE: f32 = 2.0;
/// The distance below which two labels of the same kind read as one.
const STACK_GAP: f32 = 10.0;
/// The same distance for the labels of two arrows, if no arrow is between them.
const WEDGE_GAP: f32 = 28.0;

impl Placer<'_> {
    /// Returns true if a label would be astray in `rect`.
    pub(super) fn is_astray(&self, label: &Label, rect: Rect, subject: &Subject<'_>) -> bool {
        let has_left = || match subject {
            Subject::Symbol(own) => {
                rect.distance(own.nearest(rect.center())) > SYMBOL_REACH
                    || self.leaves_lane(rect, *own)
                    || self.passes_symbol(rect, *own)
            }
            Subject::Lines(own) => self.leaves_arrow(rect, own) || self.shares_wedge(rect),
        };
        self.grid.is_upright
            && (has_left() || self.labels.iter().any(|other| conflicts(label, rect, other)))
    }

    fn leaves_lane(&self, rect: Rect, own: Rect) -> bool {
        let (text, lane) = (rect.inset(0.0, PADDING - LANE_CLEARANCE), own.center().y);
        let mut others =
            (0..self.lanes).map(|it| self.grid.y(it)).filter(|y| (y - lane).abs() > 1.0);
        (rect.center().y - lane).abs() > self.grid.pitch / 4.0
            && others.any(|y| (text.y..text.bottom()).contains(&y))
    }

    /// Returns true if another symbol of the same lane is between a label and its own symbol.
    fn passes_symbol(&self, rect: Rect, own: Rect) -> bool {
        let (label, symbol) = (rect.center(), own.center());
        let others = self.solids[..self.symbols].iter().filter(|it| !it.overlaps(own));
        others.map(|it| it.center()).any(|other| {
            (other.y - symbol.y).abs() < 1.0 && (label.x - other.x) * (symbol.x - other.x) <= 0.0
        })
    }

    /// Returns true if another arrow's label is close, and between the same two arrows.
    fn shares_wedge(&self, rect: Rect) -> bool {
        let others = self.labels.iter().filter(|it| it.owner.is_none()).filter_map(|it| it.rect);
        others.filter(|it| it.overlaps(rect.inset(-WEDGE_GAP, 0.0))).any(|other| {
            let way = (rect.center(), other.center());
            self.lines.iter().all(|(line, _)| crossing(way, *line).is_none())
        })
    }

    fn leaves_arrow(&self, rect: Rect, own: &[Line]) -> bool {
        let distance = |(from, to): &Line| rect.center().distance_to_line(*from, *to);
        let nearest = own.iter().map(distance).fold(f32::MAX, f32::min);
        let room = rect.inset(-ARROW_CLEARANCE, -ARROW_CLEARANCE);
        // Only a barrier keeps labels at a distance.
        let mut arrows = self.lines.iter().filter(|(line, gap)| *gap == 0.0 && !own.contains(line));
        arrows.any(|(line, _)| distance(line) < nearest || inside(*line, room).is_some())
    }
}

/// Returns true if a label is above or below another, and either too close or on the wrong side.
fn conflicts(label: &Label, rect: Rect, other: &Label) -> bool {
    let is_aligned = |it: &Rect| it.y < rect.bottom() && rect.y < it.bottom();
    let Some(place) = other.rect.filter(is_aligned) else { return false };
    let (upper, lower) = if rect.x < place.x { (label, other) } else { (other, label) };
    let are_arrows = label.owner.is_none() && other.owner.is_none();
    let is_reply = are_arrows && lower.times[1] == upper.times[0] && lower.times != upper.times;
    let are_symbols = label.owner.zip(other.owner).is_some_and(|(own, it)| own != it);
    let is_close = place.overlaps(rect.inset(-STACK_GAP, 0.0));
    lower.times[1] < upper.times[0] || is_reply || (is_close && (are_arrows || are_symbols))
}
