//! The positions of everything that one run shows in one row.

use super::arrows::Arrow;
use super::barriers::Barrier;
use super::columns::Axis;
use super::grid::{Grid, NAME};
use super::labels::{Label, Placer, Subject};
use super::run_lanes::{Change, Place, RunLanes, Symbol};
use figure::sketch::{Ending, Message, Sketch};
use machine::Time;
use scene::{Color, Point, Rect, TEXT};

/// Half the thickness of a request's bar.
pub const BAR: f32 = 4.5;
/// The length of the lanes that shows the cuts with which a row begins.
pub const CUT_LEAD: f32 = 26.0;
/// The length of the lanes before and after the longest initial state.
pub const LEAD_PADDING: f32 = 4.0;
/// The length of a lane between two symbols of the same time.
const SYMBOL_GAP: f32 = 16.0;
/// The radius of a relay's dot, and the gap between that dot and its arrows.
const RELAY: (f32, f32) = (3.5, 2.0);

/// The layout of one run in one row.
pub struct Panel {
    pub axis: Axis,
    /// The length of the lanes.
    pub length: f32,
    pub changes: Vec<(Change, Rect)>,
    /// The index of each request in its sketch, with its bar.
    pub bars: Vec<(usize, Rect)>,
    pub barriers: Vec<Barrier>,
    /// The time and the gap of each wait.
    pub waits: Vec<(Time, Rect)>,
    pub arrows: Vec<Arrow>,
    pub labels: Vec<Label>,
}

/// The inputs of a panel's layout.
pub struct Builder<'a> {
    pub sketch: &'a Sketch,
    pub run_lanes: &'a RunLanes,
    pub grid: &'a Grid,
    pub axis: Axis,
    /// The length of the lanes that shows the initial states.
    pub lead: f32,
    pub length: f32,
    /// True if the figure rests at the end of the row.
    pub is_last: bool,
}

/// Returns half the size of a symbol.
pub fn symbol_size(grid: &Grid, symbol: &Symbol) -> Point {
    match symbol {
        Symbol::Value(value) => grid.disc(value).0,
        Symbol::Log(log) => {
            let size = grid.log(log).size;
            grid.turn(Point::new(size.x / 2.0, size.y / 2.0))
        }
        Symbol::Crash => Point::new(7.0, 7.0),
        Symbol::Cut => grid.turn(Point::new(11.0, 4.0)),
        Symbol::Dot => Point::new(3.0, 3.0),
    }
}

/// Returns the distance by which the change at an index is drawn after its column.
pub fn shift(grid: &Grid, changes: &[Change], index: usize) -> f32 {
    let (change, half) = (&changes[index], |it: &Change| symbol_size(grid, &it.symbol).x);
    match change.place {
        Place::Column => 0.0,
        Place::Later => {
            let earlier = changes[..index].iter().rposition(|it| it.meets(change));
            let end = earlier.map_or(0.0, |it| shift(grid, changes, it) + half(&changes[it]));
            end + SYMBOL_GAP + half(change)
        }
        Place::WithFault => {
            let fault =
                changes.iter().position(|it| (it.at, it.place) == (change.at, Place::Later));
            fault.map_or(0.0, |it| shift(grid, changes, it))
        }
    }
}

impl Builder<'_> {
    pub fn build(self) -> Panel {
        let (mut changes, bars, barriers) = (self.changes(), self.bars(), self.barriers());
        let solids = changes.iter().map(|it| it.1).chain(bars.iter().map(|it| it.1));
        let solids: Vec<Rect> = solids.collect();
        let (mut ends, mut relays) = (solids.clone(), Vec::new());
        // Arrows stop at round outlines, so a log needs a larger one that includes its corners.
        let logs = changes.iter().filter(|(it, _)| matches!(it.symbol, Symbol::Log(_)));
        ends.extend(logs.map(|(_, rect)| rect.inset(-3.0, -3.0)));
        for message in &self.sketch.messages {
            if let Some(at) =
                self.relay(message).filter(|at| !ends.iter().any(|it| it.contains(*at)))
            {
                let rect = Rect::around(at, RELAY.0, RELAY.0);
                ends.push(rect.inset(-RELAY.1, -RELAY.1));
                relays.push((Change::dot(message.ended, message.to, Vec::new()), rect));
            }
        }
        let arrows = self.arrows(&ends, &barriers);
        let mut placer = Placer::new(&self, solids, &arrows, &barriers);
        let (waits, durations) = self.waits();
        placer.add(durations);
        // The most important labels come first, and get the best places.
        for &(index, bar) in &bars {
            placer.place(self.request_label(index), &Subject::Symbol(bar));
        }
        for (change, rect) in &changes {
            let overflow = match &change.symbol {
                Symbol::Value(it) if !it.text.is_empty() && self.grid.disc(it).1.is_empty() => {
                    Some((it.text.clone(), NAME))
                }
                _ => None,
            };
            // An initial state gets more room from the first column.
            let at = self.axis.stops.first().map_or(change.at, |(first, _)| change.at.max(*first));
            let labels = overflow.iter().chain(&change.notes).map(|(text, style)| Label {
                since: change.at,
                ..Label::new(text, *style, [at; 2])
            });
            placer.place_in_order(labels.collect(), *rect);
        }
        // An upright lane has few places for a note, whereas a label can move along its arrow.
        if self.grid.is_upright {
            self.add_notes(&changes, &mut placer);
        }
        self.label_arrows(&arrows, &mut placer);
        Self::label_barriers(&barriers, &mut placer);
        if !self.grid.is_upright {
            self.add_notes(&changes, &mut placer);
        }
        let labels = placer.labels;
        // A label on a relay already separates its two arrows.
        let is_covered =
            |dot: Rect| labels.iter().filter_map(|it| it.rect).any(|it| it.overlaps(dot));
        changes.extend(relays.into_iter().filter(|(_, dot)| !is_covered(*dot)));
        let Self { axis, length, .. } = self;
        Panel { axis, length, changes, bars, barriers, waits, arrows, labels }
    }

    /// Returns the end of a message if it is a *relay*: another message leaves there on the other
    /// side of the lane. Without a symbol between them, the two would look like one.
    fn relay(&self, message: &Message) -> Option<Point> {
        let at = Point::new(self.axis.x(message.ended)?, self.y(message.to));
        let continues = |next: &Message| {
            (next.from, next.sent) == (message.to, message.ended)
                && (self.y(next.to) - at.y) * (at.y - self.y(message.from)) > 0.0
        };
        let arrives = matches!(message.ending, Ending::Delivered | Ending::Ignored);
        (arrives && self.sketch.messages.iter().any(continues)).then_some(at)
    }

    /// Returns the position of an actor's lane.
    pub fn y(&self, actor: usize) -> f32 {
        self.grid.y(self.run_lanes.lane(actor))
    }

    /// Returns the times of the first and the last event of a period that are in the row.
    pub fn times(&self, from: Time, to: Time) -> [Time; 2] {
        [self.axis.stops.first().map_or(from, |it| it.0.max(from)), to.min(self.axis.until())]
    }

    fn changes(&self) -> Vec<(Change, Rect)> {
        let nodes = 0..self.sketch.node_count();
        let initial = nodes.filter_map(|it| Change::initial(self.sketch, it, self.axis.since));
        let all = &self.run_lanes.changes;
        let later = all.iter().enumerate().skip(all.partition_point(|it| it.at < self.axis.since));
        let later = later.take_while(|(_, it)| it.at <= self.axis.until());
        let later = later.filter_map(|(index, it)| {
            Some((self.axis.x(it.at)? + shift(self.grid, all, index), it.clone()))
        });
        let with_rect = |(x, change): (f32, Change)| {
            let half = symbol_size(self.grid, &change.symbol);
            let rect = Rect::around(Point::new(x, self.y(change.actor)), half.x, half.y);
            (change, rect)
        };
        let cuts = self.run_lanes.initial_cuts(self.sketch, self.axis.since);
        let values = self.lead - if cuts.is_empty() { 0.0 } else { CUT_LEAD };
        let cuts = cuts.into_iter().map(|it| (values + CUT_LEAD / 2.0, it));
        // The logs begin at the same place, so that their indices line up.
        let center = |change: &Change| match change.symbol {
            Symbol::Log(_) => LEAD_PADDING + symbol_size(self.grid, &change.symbol).x,
            _ => values / 2.0,
        };
        initial.map(|it| (center(&it), it)).chain(cuts).chain(later).map(with_rect).collect()
    }

    fn bars(&self) -> Vec<(usize, Rect)> {
        let mut bars = Vec::new();
        for (index, request) in self.sketch.requests.iter().enumerate() {
            let ended = request.result.as_ref().map_or(Time::MAX, |result| result.at);
            if self.axis.shows(request.begun, ended) {
                // Two bars stay apart if one request begins as the other ends.
                let own = || self.sketch.requests.iter().filter(|it| it.client == request.client);
                let follows =
                    own().filter_map(|it| it.result.as_ref()).any(|it| it.at == request.begun);
                let precedes = own().any(|it| it.begun == ended);
                let [before, after] =
                    [follows, precedes].map(|touches| if touches { -1.0 } else { BAR });
                let left = self.axis.x(request.begun).map_or(0.0, |x| x - before);
                let right = self.axis.x(ended).map_or(self.length, |x| x + after);
                let top = self.y(request.client) - BAR;
                bars.push((index, Rect::new(left, top, right - left, 2.0 * BAR)));
            }
        }
        bars
    }

    fn request_label(&self, index: usize) -> Label {
        let request = &self.sketch.requests[index];
        let result = request.result.as_ref().filter(|result| result.at <= self.axis.until());
        let times = self.times(request.begun, result.map_or(Time::MAX, |result| result.at));
        let mut label = Label::new(&request.text, TEXT.bold().color(Color::Muted), times);
        label.result = result.cloned();
        label
    }
}
