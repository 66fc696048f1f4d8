//! Finds a place for each label of a panel, beside the thing that it names.
//!
//! A label never overlaps a symbol or another label. It avoids lines as far as it can, and the
//! painter leaves a gap in any line that still crosses it.

mod callouts;
mod outline;
mod ownership;

use super::arrows::Arrow;
use super::barriers::Barrier;
use super::grid::Grid;
use super::panel::Builder;
pub use crate::cast::Line;
use crate::sketch::links::crossing;
use figure::sketch::RequestResult;
use machine::Time;
use scene::metrics::{text_width, wrap};
use scene::{Point, Rect, TextStyle};

/// The height of a line of a label.
pub const LINE_HEIGHT: f32 = 15.0;
/// The space that a label keeps to its left and right.
const PADDING: f32 = 3.0;
/// The largest width of a label.
const WIDTH_MAX: f32 = 210.0;
/// The cost of a place for each line that crosses it, and for a text that is wrapped.
const CROSSING: f32 = 10.0;
const WRAPPING: f32 = 2.5;
/// The cost of a place that interrupts a barrier.
const INTERRUPTION: f32 = 4.0 * CROSSING;
/// The shares of a line at which its label may be.
const SHARES: [f32; 11] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.25, 0.17, 0.8, 0.125, 0.07, 0.9];
/// The cost of a place beside another symbol or arrow, which the label might seem to name.
const AMBIGUITY: f32 = 3.0;
/// The cost of a place below an arrow. Of two arrows above each other, each then has its own label.
const BELOW: f32 = 1.5;
/// The largest share of its arrow that a clear label covers.
const HIDDEN_MAX: f32 = 0.25;
/// The cost from which a place is not clear.
const UNCLEAR: f32 = 6.0;
/// The cost of a place at which a label is [astray](ownership).
const STRAYING: f32 = 2.0 * CROSSING;

/// A text in a panel.
pub struct Label {
    pub text: String,
    pub style: TextStyle,
    /// The result that replaces the text of a request.
    pub result: Option<RequestResult>,
    /// The times of the columns between which the label belongs.
    pub times: [Time; 2],
    /// The label appears when the playhead has reached both this time and `from_x`.
    pub since: Time,
    pub from_x: f32,
    /// The width to which the text is wrapped.
    pub wrap_width: f32,
    /// The label's place, if it has found one.
    pub rect: Option<Rect>,
    /// The box of each line, if the label is a symbol's. An arrow may pass beside a short line.
    pub line_boxes: Vec<Rect>,
    /// True if the label has a place close to its subject, which no other line crosses.
    pub is_clear: bool,
    /// True if the label is [astray](ownership), or is a note that covers something.
    pub is_astray: bool,
    /// True for an author's note.
    pub is_note: bool,
    /// The symbol or the bar that the label names.
    pub owner: Option<Rect>,
}

impl Label {
    pub fn new(text: &str, style: TextStyle, times: [Time; 2]) -> Self {
        Self {
            text: text.to_owned(),
            style,
            result: None,
            times,
            since: times[0],
            from_x: 0.0,
            wrap_width: WIDTH_MAX,
            rect: None,
            line_boxes: Vec::new(),
            is_clear: false,
            is_astray: false,
            is_note: false,
            owner: None,
        }
    }

    /// Returns a label whose place has room for any other duration in this label's texts.
    fn with_widest_durations(&self) -> Self {
        let mut label = Self::new(&self.text, self.style, self.times);
        label.result.clone_from(&self.result);
        for text in label.result.iter_mut().map(|it| &mut it.text).chain([&mut label.text]) {
            *text = super::reserve::with_widest_durations(text);
        }
        label
    }

    /// Returns half the size in the scene that the label's texts need if they are wrapped.
    fn half_size(&self, width: f32) -> Point {
        let mut size = Point::default();
        for text in self.result.iter().map(|result| &result.text).chain([&self.text]) {
            let lines = wrap(text, self.style.font, width);
            size.x = lines.iter().map(|it| text_width(it, self.style.font)).fold(size.x, f32::max);
            size.y = size.y.max(lines.len() as f32 * LINE_HEIGHT);
        }
        Point::new(size.x / 2.0 + PADDING, size.y / 2.0)
    }
}

/// The thing that a label names.
pub enum Subject<'a> {
    /// A symbol or a bar on a lane.
    Symbol(Rect),
    /// Equal arrows or barriers.
    Lines(&'a [Line]),
}

/// A possible place for a label.
struct Spot {
    center: Point,
    /// The cost of the place if no line crosses it.
    cost: f32,
    from_x: f32,
}

/// The obstacles of a panel, and the labels so far.
pub struct Placer<'a> {
    grid: &'a Grid,
    bounds: Rect,
    lanes: usize,
    solids: Vec<Rect>,
    /// The number of symbols and bars, which are the first of the solids.
    symbols: usize,
    /// Each arrow and barrier, with the distance that a label keeps from it.
    lines: Vec<(Line, f32)>,
    /// The arrows that end in a cross.
    lost: Vec<Line>,
    pub labels: Vec<Label>,
}

impl<'a> Placer<'a> {
    pub fn new(
        builder: &Builder<'a>,
        mut solids: Vec<Rect>,
        arrows: &[Arrow],
        barriers: &[Barrier],
    ) -> Self {
        let symbols = solids.len();
        let heads = arrows.iter().filter(|it| it.ends).map(|it| it.line.1.toward(it.line.0, 2.0));
        solids.extend(heads.map(|at| Rect::around(at, 5.0, 5.0)));
        let lines = arrows.iter().map(|it| (it.line, 0.0));
        let lines = lines.chain(barriers.iter().map(|it| (it.line, 3.0))).collect();
        let (grid, lanes) = (builder.grid, builder.run_lanes.lanes.len());
        // Labels keep off the edge if two lines of text still fit outside the lanes.
        let edge = (grid.y(0) - 2.0 * LINE_HEIGHT - 5.0).clamp(0.0, 3.0);
        let bounds = Rect::new(0.0, edge, builder.length, grid.breadth() - 2.0 * edge);
        let is_lost =
            |it: &&Arrow| it.ends && builder.sketch.messages[it.message].ending.loss().is_some();
        let lost = arrows.iter().filter(is_lost).map(|it| it.line).collect();
        Self { grid, bounds, lanes, solids, symbols, lines, lost, labels: Vec::new() }
    }

    /// Gives a label the cheapest free place, if there is one.
    pub fn place(&mut self, label: Label, subject: &Subject<'_>) {
        let mut stack = [label];
        self.find_place(&mut stack, subject);
        self.add(stack);
    }

    /// Places the labels of one symbol. If time runs downwards, they form one stack, in their order.
    pub fn place_in_order(&mut self, mut labels: Vec<Label>, symbol: Rect) {
        let subject = Subject::Symbol(symbol);
        let needs_stack = self.grid.is_upright && labels.len() > 1;
        if needs_stack && self.find_place(&mut labels, &subject) {
            return self.add(labels);
        }
        for label in labels {
            self.place(Label { is_astray: needs_stack, ..label }, &subject);
        }
    }

    /// Adds labels whose places are settled.
    pub fn add(&mut self, labels: impl IntoIterator<Item = Label>) {
        for mut label in labels {
            label.is_clear &= !label.is_astray;
            self.solids.extend(label.rect);
            self.labels.push(label);
        }
    }

    /// Returns the width to which a label is wrapped so that it has about this share of its full width.
    fn wrap_width(&self, label: &Label, share: f32) -> f32 {
        if share >= 1.0 {
            return WIDTH_MAX;
        }
        let words = label.text.split(' ').map(|it| text_width(it, label.style.font) + 1.0);
        let least = if self.grid.is_upright && label.result.is_none() { 44.0 } else { 62.0 };
        let mut narrow =
            words.fold(2.0 * share * label.half_size(WIDTH_MAX).x, f32::max).max(least);
        // A digit or a one-letter name stays on the line of the word before it.
        let is_orphan = |line: &String| {
            line.len() < 3 || matches!(line.as_bytes(), [b'0'..=b'9', b' ' | b',' | b':', ..])
        };
        while narrow < WIDTH_MAX
            && wrap(&label.text, label.style.font, narrow).iter().skip(1).any(is_orphan)
        {
            narrow += LINE_HEIGHT;
        }
        narrow
    }

    /// Gives a stack of labels the cheapest free place, and returns true if there is one. Only an
    /// upright panel has stacks of several labels.
    fn find_place(&self, stack: &mut [Label], subject: &Subject<'_>) -> bool {
        let own = if let Subject::Lines(lines) = subject { *lines } else { &[] };
        let owner = if let Subject::Symbol(rect) = subject { Some(*rect) } else { None };
        stack.iter_mut().for_each(|label| label.owner = owner);
        let (mut best, was_astray) = (f32::MAX, stack[0].is_astray);
        let widest = Vec::from_iter(stack.iter().map(Label::with_widest_durations));
        let wrappings = [(1.0, 0.0), (0.65, WRAPPING), (0.4, 2.0 * WRAPPING)];
        for &(share, base) in &wrappings[..if self.grid.is_upright { 3 } else { 2 }] {
            let widths = Vec::from_iter(widest.iter().map(|it| self.wrap_width(it, share)));
            // A shorter duration may fit on the previous line, which is then wider.
            let half_of = |index: usize| {
                let [a, b] = [&stack[index], &widest[index]].map(|it| it.half_size(widths[index]));
                self.grid.turn(Point::new(a.x.max(b.x), a.y.max(b.y)))
            };
            let halves = Vec::from_iter((0..stack.len()).map(half_of));
            let joined = |all: Point, it: &Point| Point::new(all.x + it.x, all.y.max(it.y));
            let half = halves.iter().fold(Point::default(), joined);
            let spots = match subject {
                Subject::Symbol(rect) => self.beside_symbol(*rect, half),
                Subject::Lines(lines) => self.beside_lines(lines, half),
            };
            let centers = self.bounds.inset(half.x, half.y);
            let shape = Self::line_halves(stack, widths[0]);
            for spot in spots {
                let center = centers.nearest(spot.center);
                let rect = Rect::around(center, half.x, half.y);
                let cost = base + spot.cost + center.distance(spot.center) / 40.0;
                if cost >= best || !self.is_free(rect) {
                    continue;
                }
                let boxes = self.line_boxes(&shape, center);
                let (lines, is_uncrossed) = self.crossings(rect, &boxes, own);
                let lines = lines + owner.map_or(0.0, |it| self.intrusion(rect, it));
                let is_astray = self.is_astray(&stack[0], rect, subject);
                let straying = if is_astray { STRAYING } else { 0.0 };
                let extra = lines + self.ambiguity(rect, subject) + straying;
                if cost + extra >= best {
                    continue;
                }
                best = cost + extra;
                // Upright labels always cross some lanes.
                let doubt = best - base - if self.grid.is_upright { lines } else { 0.0 };
                let mut at = center.offset(-half.x, 0.0);
                for ((label, width), part) in stack.iter_mut().zip(&widths).zip(&halves) {
                    label.rect = Some(Rect::new(at.x, at.y - part.y, 2.0 * part.x, 2.0 * part.y));
                    label.line_boxes.clone_from(&boxes);
                    label.is_clear = is_uncrossed && doubt < UNCLEAR;
                    label.is_astray = was_astray || is_astray;
                    (label.wrap_width, label.from_x) = (*width, spot.from_x);
                    at.x += 2.0 * part.x;
                }
            }
        }
        best < f32::MAX
    }

    /// Returns the cost of a place at which a label might seem to name something else.
    fn ambiguity(&self, rect: Rect, subject: &Subject<'_>) -> f32 {
        let (center, symbols) = (rect.center(), &self.solids[..self.symbols]);
        let mut lines = self.lines.iter().map(|(line, _)| line);
        let is_misleading = match subject {
            Subject::Symbol(own) => {
                let way = (own.nearest(center), center);
                let is_near =
                    |it: &&Rect| *it != own && it.distance(center) < own.distance(center) + 8.0;
                // A note that seems to be another actor's is worse than an interrupted arrow.
                if symbols
                    .iter()
                    .filter(is_near)
                    .any(|it| (it.center().y - own.center().y).abs() > 1.0)
                {
                    return UNCLEAR + CROSSING;
                }
                symbols.iter().any(|it| is_near(&it))
                    || lines.any(|it| crossing(way, *it).is_some_and(|share| share > 0.1))
            }
            Subject::Lines(own) => {
                let distance = |(from, to): &Line| center.distance_to_line(*from, *to);
                let nearest = own.iter().map(distance).fold(f32::MAX, f32::min);
                let is_end =
                    |it: &Rect| own.iter().any(|(a, b)| it.distance(*a).min(it.distance(*b)) < 2.0);
                lines.any(|it| !own.contains(it) && distance(it) < 1.5 * nearest + 2.0)
                    || symbols.iter().any(|it| it.distance(center) < nearest && !is_end(it))
            }
        };
        let is_own = |it: &Rect| matches!(subject, Subject::Symbol(own) if own == it);
        // The labels of two things would read as one phrase if they were close.
        let reach = self.grid.turn(Point::new(-14.0, -3.0));
        let others = self.labels.iter().filter(|it| !it.owner.as_ref().is_some_and(is_own));
        let joins_label =
            others.filter_map(|it| it.rect).any(|it| it.overlaps(rect.inset(reach.x, reach.y)));
        let names_cross = self.lost.iter().any(|it| {
            rect.distance(it.1) < 14.0
                && !matches!(subject, Subject::Lines(own) if own.contains(it))
        });
        if is_misleading || joins_label || names_cross {
            return UNCLEAR;
        }
        let touches_symbol =
            symbols.iter().any(|it| !is_own(it) && it.overlaps(rect.inset(0.0, -8.0)));
        if touches_symbol { AMBIGUITY } else { 0.0 }
    }

    /// Returns the cost of a place at which a symbol's label nears or crosses another upright lane.
    fn intrusion(&self, rect: Rect, owner: Rect) -> f32 {
        let lanes = (0..self.lanes).map(|lane| Point::new(rect.x, self.grid.y(lane)));
        let others =
            lanes.filter(|it| self.grid.is_upright && (it.y - owner.center().y).abs() > 1.0);
        match others.map(|it| rect.inset(0.0, PADDING).distance(it)).fold(f32::MAX, f32::min) {
            ..1.0 => UNCLEAR,
            1.0..11.0 => WRAPPING - 0.5,
            _ => 0.0,
        }
    }

    fn is_free(&self, rect: Rect) -> bool {
        let rect = rect.inset(0.1, 0.1);
        self.bounds.covers(rect) && !self.solids.iter().any(|solid| solid.overlaps(rect))
    }

    /// Returns the cost of the lines through a rectangle, and true if it interrupts no arrow but
    /// the only one that it names.
    fn crossings(&self, rect: Rect, boxes: &[Rect], own: &[Line]) -> (f32, bool) {
        let lanes = (0..self.lanes).map(|lane| self.grid.y(lane));
        let lanes = lanes.filter(|y| (rect.y - 1.0..rect.bottom() + 1.0).contains(y)).count();
        // Most labels are wider than the space between two upright lanes.
        let mut cost = lanes as f32 * if self.grid.is_upright { 2.0 } else { 1.3 * CROSSING };
        let mut is_clear = true;
        for (line, distance) in &self.lines {
            let through = |it: &Rect| inside(*line, it.inset(-distance, -distance));
            let meets_text =
                |_: &_| boxes.is_empty() || boxes.iter().any(|it| through(it).is_some());
            if let Some((enter, exit)) = through(&rect).filter(meets_text) {
                let is_own = own.contains(line);
                let is_barrier = *distance > 0.0;
                cost += match (is_barrier, is_own) {
                    (true, _) => INTERRUPTION,
                    // A label on its only arrow is unmistakable, but must leave most of it visible.
                    (false, true) if own.len() == 1 => AMBIGUITY + 0.8 * CROSSING * (exit - enter),
                    (false, true) => 0.8 * CROSSING,
                    (false, false) => CROSSING,
                };
                // Upright lanes can always grow until a label fits beside its arrow.
                let is_slight = !self.grid.is_upright && exit - enter < HIDDEN_MAX;
                is_clear &= is_own && own.len() == 1 && is_slight;
            } else if !own.is_empty() && !own.contains(line) {
                // The label could be mistaken for that of an arrow close by.
                cost += inside(*line, rect.inset(-9.0, -9.0)).map_or(0.0, |_| AMBIGUITY);
            }
        }
        (cost, is_clear)
    }

    /// Returns the places around a symbol, and on its lane before and after it.
    fn beside_symbol(&self, rect: Rect, half: Point) -> Vec<Spot> {
        let (center, mut spots) = (rect.center(), Vec::new());
        let outward = if center.y > self.bounds.center().y + 1.0 { 1.0 } else { -1.0 };
        let (along, across) = (rect.w / 2.0 + half.x + 1.0, rect.h / 2.0 + half.y + 1.5);
        let mut add = |dx: f32, dy: f32, cost: f32| {
            let at = center.offset(dx, dy);
            // A label must be nearer to its own lane than to any other.
            let is_outside = !(self.grid.y(0)..=self.grid.y(self.lanes - 1)).contains(&at.y);
            if is_outside || dy.abs() <= self.grid.pitch / 2.0 + 2.5 {
                spots.push(Spot { center: at, cost, from_x: 0.0 });
            }
        };
        for (side, base) in [(outward, 0.0), (-outward, 1.0)] {
            for share in [0.0_f32, 0.4, -0.4, 0.75, -0.75, 1.0, -1.0] {
                let cost = base + 2.0 * share.abs() + (share * along).abs() / 20.0;
                add(share * along, side * across, cost);
                add(share * along, side * (across + LINE_HEIGHT), cost + 5.0);
            }
            for (direction, cost) in [(1.0, base + 1.5), (-1.0, base + 2.5)] {
                for step in [0.0, 0.4, 1.0, 1.4, 2.0, 3.0] {
                    let dx = direction * (along + step * LINE_HEIGHT);
                    add(dx, side * (half.y + 2.0), cost + 4.0 * step);
                    add(dx, side * half.y / 2.0, cost + 4.0 * step + 0.5);
                    add(dx, 0.0, cost + 4.0 * step);
                }
            }
        }
        spots
    }

    /// Returns the places that touch one of some lines with a side or a corner, and those on the lines.
    /// The best are between an arrow's sender and the next lane, where no other actor seems to send it.
    fn beside_lines(&self, lines: &[Line], half: Point) -> Vec<Spot> {
        let (mut spots, pitch) = (Vec::new(), self.grid.pitch);
        let has_arrival = lines.iter().any(|it| !self.lost.contains(it));
        for share in SHARES {
            for &(from, to) in lines {
                let at = from.lerp(to, share);
                // A shared label belongs at a message that arrives.
                let base =
                    if has_arrival && self.lost.contains(&(from, to)) { AMBIGUITY } else { 0.0 };
                let best = 0.5 * (pitch / (from.y - to.y).abs().max(1.0)).min(1.0);
                for dy in [-1.0, 1.0, 0.0] {
                    for dx in [0.0, 1.0, -1.0] {
                        let gap = if (from.y - to.y).abs() < 1.0 { 4.0 } else { 0.5 };
                        let center = at.offset(dx * (half.x + 0.5), dy * (half.y + gap));
                        // Beyond the ends of an arrow, a label seems to belong to a lane.
                        let overhang =
                            (center.y - from.y.max(to.y)).max(from.y.min(to.y) - center.y);
                        let cost =
                            4.0 * (share - best).abs() + if overhang > 0.0 { 2.0 } else { 0.0 };
                        let is_below = self.grid.is_upright && is_after((from, to), center);
                        let cost = base + cost + if is_below { BELOW } else { 0.0 };
                        spots.push(Spot { center, cost, from_x: at.x });
                    }
                }
            }
        }
        spots
    }
}

/// Returns true if a point is on the later side of a line.
fn is_after((from, to): Line, at: Point) -> bool {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    ((at.x - from.x) * dy - (at.y - from.y) * dx) * dy > 0.0
}

/// Returns the shares of a line between which it is inside a rectangle.
pub fn inside((from, to): Line, rect: Rect) -> Option<(f32, f32)> {
    let (mut enter, mut exit) = (0.0_f32, 1.0_f32);
    let axes = [(from.x, to.x, rect.x, rect.right()), (from.y, to.y, rect.y, rect.bottom())];
    for (start, end, low, high) in axes {
        if (start < low && end < low) || (start > high && end > high) {
            return None;
        }
        if (end - start).abs() > f32::EPSILON {
            let (a, b) = ((low - start) / (end - start), (high - start) / (end - start));
            (enter, exit) = (enter.max(a.min(b)), exit.min(a.max(b)));
        }
    }
    (enter < exit).then_some((enter, exit))
}
