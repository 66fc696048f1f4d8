//! Finds a place for each of an author's notes.
//!
//! A note's tail points to its subject, so the note can be further away than a label. In an
//! upright panel, the lanes grow until each note is at its own lane, with a short and free tail.

use super::{Label, Placer, inside};
use crate::sketch::links::crossing;
use crate::sketch::notes::{self, WIDTH_MIN};
use crate::sketch::sequence::panel::Builder;
use crate::sketch::sequence::run_lanes::Change;
use scene::metrics::{LINE_BREAK, text_width};
use scene::{Point, Rect, TEXT};

/// The widths to which a note may be wrapped, each with its cost.
const WIDTHS: [(f32, f32); 4] = [(170.0, 0.0), (WIDTH_MIN, 1.0), (240.0, 1.0), (340.0, 3.0)];
/// The width to which a note is wrapped so that it stays on one upright lane, and its cost.
const NARROW: (f32, f32) = (68.0, 2.0);
/// The longest tail of a note that is at its upright lane.
const TAIL_SHORT: f32 = 26.0;
/// The cost of a longer tail in an upright panel, and of a tail that crosses an arrow there.
const DETACHMENT: f32 = 30.0;
/// The shortest tail, and the longest in each direction.
const TAIL_MIN: f32 = 8.0;
const TAIL_MAX: f32 = 110.0;
/// The length of a tail that costs 1.
const TAIL_PER_COST: f32 = 6.0;
/// The distance between two places that are tried.
const STEP: f32 = 6.0;
/// The space that a note keeps around itself.
const CLEARANCE: f32 = 3.0;
/// The cost of each line that a tail crosses in a level panel. The costs of lanes derive from it.
const CROSSING: f32 = 4.0;
/// The cost of each other thing that a note or its tail covers.
const OVERLAP: f32 = 100.0;

impl Builder<'_> {
    /// Places the notes of the row.
    pub fn add_notes(&self, changes: &[(Change, Rect)], placer: &mut Placer<'_>) {
        for note in self.sketch.notes.iter().filter(|it| self.axis.x(it.at).is_some()) {
            let mut symbols = changes.iter().rev().filter_map(|(change, rect)| {
                let is_initial = rect.center().x < self.lead;
                ((change.actor, change.at) == (note.actor, note.at) && !is_initial).then_some(*rect)
            });
            let Some(last) = symbols.next() else { continue };
            // The note may be before or after a fault of the same time, so it points between the two.
            let subject = symbols.next().map_or(last, |earlier| {
                let x = earlier.right().midpoint(last.x);
                Rect::around(Point::new(x, last.center().y), 0.5, 0.5)
            });
            let label = Label::new(&notes::breakable(&note.text), TEXT, [note.at; 2]);
            placer.place_note(label, subject);
        }
    }
}

impl Placer<'_> {
    fn place_note(&mut self, mut label: Label, subject: Rect) {
        let (mut best, mut is_attached) = (f32::MAX, false);
        let words = label.text.split([' ', LINE_BREAK]).map(|it| text_width(it, TEXT.font) + 1.0);
        let narrow = self.grid.is_upright.then(|| (words.fold(NARROW.0, f32::max), NARROW.1));
        for (width, base) in WIDTHS.into_iter().chain(narrow) {
            let half = self.grid.turn(notes::half_size(&label.text, width));
            let centers = self.bounds.inset(half.x + 1.0, half.y + 1.0);
            for dx in offsets(half.x) {
                for dy in offsets(half.y) {
                    let center = centers.nearest(subject.center().offset(dx, dy));
                    let rect = Rect::around(center, half.x, half.y);
                    let tail = rect.distance(subject.center()) - subject.w.min(subject.h) / 2.0;
                    // A note reads best level with its moment, or just after it.
                    let delay = center.x - subject.center().x;
                    let cost = base + tail / TAIL_PER_COST + delay.max(-2.0 * delay) / 40.0;
                    if tail < TAIL_MIN || cost >= best || !self.has_room(rect) {
                        continue;
                    }
                    let detachment = self.detachment(rect, subject.center(), tail);
                    let cost = cost + detachment + self.note_cost(rect, subject);
                    if cost < best {
                        (best, is_attached) = (cost, detachment == 0.0);
                        (label.rect, label.wrap_width) = (Some(rect), width);
                    }
                }
            }
        }
        if let Some(rect) = label.rect {
            self.solids.push(rect);
            self.lines.push(((subject.center(), notes::tail_start(rect, subject.center())), 0.0));
        }
        let (is_astray, owner) = (best >= OVERLAP, Some(subject));
        let is_clear = is_attached && !is_astray;
        self.labels.push(Label { is_note: true, is_clear, is_astray, owner, ..label });
    }

    /// Returns the cost of a tail in an upright panel, which is zero if it is short and crosses nothing.
    fn detachment(&self, rect: Rect, tip: Point, length: f32) -> f32 {
        if !self.grid.is_upright {
            return 0.0;
        }
        let tail = (tip, notes::tail_start(rect, tip));
        let mut shares = self.lines.iter().filter_map(|(line, _)| crossing(tail, *line));
        let crosses = shares.any(|share| share > 0.1);
        DETACHMENT * f32::from(u8::from(crosses) + u8::from(length > TAIL_SHORT))
    }

    fn has_room(&self, rect: Rect) -> bool {
        let room = rect.inset(-CLEARANCE, -CLEARANCE);
        self.bounds.covers(rect) && !self.solids.iter().any(|it| it.overlaps(room))
    }

    /// Returns the cost of everything that a note and its tail cover or cross.
    fn note_cost(&self, rect: Rect, subject: Rect) -> f32 {
        let tip = subject.center();
        let tail = (tip, notes::tail_start(rect, tip));
        let mut cost = 0.0;
        for (line, distance) in &self.lines {
            let room = rect.inset(-distance - CLEARANCE, -distance - CLEARANCE);
            if inside(*line, room).is_some() {
                cost += OVERLAP;
            } else if crossing(tail, *line).is_some_and(|share| share > 0.1) {
                cost += CROSSING;
            }
        }
        let symbols = self.solids[..self.symbols].iter().copied().filter(|it| !it.contains(tip));
        let passed = symbols.chain(self.labels.iter().filter_map(|it| it.rect));
        cost += OVERLAP
            * passed.filter(|it| inside(tail, it.inset(-1.0, -1.0)).is_some()).count() as f32;
        for y in (0..self.lanes).map(|lane| self.grid.y(lane)) {
            let is_own = (y - tip.y).abs() < 1.0;
            if (rect.y - 2.0..rect.bottom() + 2.0).contains(&y) {
                // Most notes are wider than the space between two upright lanes.
                cost += match (self.grid.is_upright, is_own) {
                    (true, true) => 0.0,
                    (true, false) => 2.0 * CROSSING,
                    (false, _) => OVERLAP,
                };
            } else if !is_own && (y - tip.y) * (y - tail.1.y) < 0.0 {
                cost += 2.0 * CROSSING;
            }
        }
        cost
    }
}

/// Returns the distances along one axis from a subject to the centres of a note's possible places.
fn offsets(half: f32) -> impl Iterator<Item = f32> {
    let count = ((half + TAIL_MAX) / STEP) as i16;
    (-count..=count).map(|index| f32::from(index) * STEP)
}
