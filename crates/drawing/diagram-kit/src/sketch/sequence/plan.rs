//! Spaces the columns of a part, and breaks them into rows.
//!
//! Each column first gets the room that its symbols and arrows need. The columns near a label that
//! finds no clear place then get more, and the layout is repeated. The best attempt is kept.

use super::arrows::twin_spread;
use super::grid::Grid;
use super::labels::{LINE_HEIGHT, Label};
use super::panel::{Builder, CUT_LEAD, LEAD_PADDING, Panel, shift, symbol_size};
use super::run_lanes::{Change, Place, Symbol};
use super::{HEIGHT_MAX, Layouts};
use figure::sketch::{Message, PRINT_HEIGHT_MAX, Sheet};
use machine::Time;
use std::ops::Range;

/// The smallest distance between two columns, which keeps their order visible.
const STEP: f32 = 4.0;
/// The smallest distance from the sending of a message to its arrival.
const SLANT: f32 = 17.0;
/// The distance that each lane on its way adds. The first two add none to a row of limited length.
const SLANT_PER_LANE: f32 = 9.0;
/// The share of the distance between two lanes by which a lost message may end before its receiver.
const LOSS_SHORTFALL: f32 = 0.65;
/// The room on each side of an arrow's end, and the extra room before a request or a partition.
const TOUCH: f32 = 4.0;
const PAUSE: f32 = 12.0;
/// The room that each attempt adds on both sides of a crowded column.
const WIDENING: f32 = 4.5;
/// The room that each attempt adds after the column of a note that has no clear place.
const NOTE_WIDENING: f32 = 16.0;
/// The room on both sides of an upright column that gives a note a row of its own.
const NOTE_MARGIN: f32 = 22.0;
/// The largest room in a level row for a label that has a place. More would mostly add rows.
const MARGIN_MAX: f32 = 27.0;
/// The number of attempts for a run that is shown whole, and for a part of a longer one.
const ATTEMPTS: usize = 14;
const ATTEMPTS_FOR_PART: usize = 5;
/// The largest factor by which a level row is stretched to fill its width.
const STRETCH_MAX: f32 = 7.0;
/// The number of unclear labels that are as bad as one more row.
const LABELS_PER_ROW: usize = 1;
/// The number of unclear labels that are worth a single row instead of two.
const LABELS_FOR_SINGLE_ROW: usize = 3;
/// The distance that an arrow keeps from an event on a lane that it crosses.
const CLEARANCE: f32 = 7.0;
/// The largest distance by which an arrow's end is moved to keep that clearance.
const DETOUR_MAX: f32 = 70.0;
/// The unused length that is worth one arrow fewer across the end of a row.
const LENGTH_PER_CUT_ARROW: f32 = 70.0;

/// Consecutive columns that are drawn side by side.
pub struct Row {
    columns: Range<usize>,
    /// The length of the lanes.
    pub length: f32,
    /// One panel for each run.
    pub panels: Vec<Panel>,
}

/// The complete layout of a part.
pub struct Plan {
    pub grid: Grid,
    pub part: Range<usize>,
    pub rows: Vec<Row>,
}

impl Plan {
    /// Returns the plan of a part. It prefers one tight row to two, if that is about as legible.
    pub fn new(sheet: &Sheet, layouts: &Layouts, grid: Grid, part: Range<usize>) -> Self {
        let plan = Self::spaced(sheet, layouts, grid, part.clone());
        if plan.rows.len() == 2 && part.start == 0 && !grid.is_upright && !grid.is_tight() {
            let mut tight = grid;
            tight.height_max = grid.row_height(grid.length) + 0.5;
            let single = Self::spaced(sheet, layouts, tight, part);
            let unclear = |plan: &Self| plan.labels().filter(|it| !it.is_clear).count();
            if single.rows.len() == 1
                && single.has_all_labels()
                && single.labels().all(|it| !it.is_astray)
                && unclear(&single) <= unclear(&plan) + LABELS_FOR_SINGLE_ROW
            {
                return Self { grid, ..single };
            }
        }
        plan
    }

    /// Returns true if every label has found a place.
    pub fn has_all_labels(&self) -> bool {
        self.labels().all(|it| it.rect.is_some())
    }

    fn labels(&self) -> impl Iterator<Item = &Label> {
        self.rows.iter().flat_map(|row| &row.panels).flat_map(|panel| &panel.labels)
    }

    fn spaced(sheet: &Sheet, layouts: &Layouts, grid: Grid, part: Range<usize>) -> Self {
        let mut spacing = Spacing::new(sheet, layouts, &grid, part.clone());
        let mut best = ([usize::MAX; 3], Vec::new());
        for _ in 0..if part.start == 0 { ATTEMPTS } else { ATTEMPTS_FOR_PART } {
            let rows = spacing.rows();
            let (mut dropped, mut crossed, mut strays) = (Vec::new(), Vec::new(), Vec::new());
            let mut notes = Vec::new();
            for (run, panel) in rows.iter().flat_map(|row| row.panels.iter().enumerate()) {
                for label in panel.labels.iter().filter(|label| !label.is_clear) {
                    let columns = label.times.map(|at| spacing.index(run, at));
                    strays.extend(label.is_astray.then_some(columns));
                    notes.extend(columns[0].filter(|_| label.is_note));
                    if label.rect.is_some() { &mut crossed } else { &mut dropped }.push(columns);
                }
            }
            let faults = [dropped.len(), strays.len(), rows.len() * LABELS_PER_ROW + crossed.len()];
            let height = height(&grid, &rows);
            if height > grid.height_max && !best.1.is_empty() {
                break;
            }
            let cannot_improve = best.0[1] == 0 && rows.len() * LABELS_PER_ROW >= best.0[2];
            if best.0[0] == 0 && (height > HEIGHT_MAX || cannot_improve) {
                break;
            }
            if faults < best.0 {
                best = (faults, rows);
            }
            let limit = if dropped.is_empty() && !grid.is_upright { MARGIN_MAX } else { f32::MAX };
            // A tall plan spends its remaining height on the worse faults.
            let others =
                if strays.is_empty() || height < HEIGHT_MAX / 2.0 { crossed } else { strays };
            let crowded = if dropped.is_empty() { others } else { dropped };
            if !spacing.widen(crowded.as_flattened(), limit, &notes) || height > PRINT_HEIGHT_MAX {
                break;
            }
        }
        if let ([row], 0) = (&mut best.1[..], part.start)
            && let [panel] = &mut row.panels[..]
        {
            let builder = Builder {
                sketch: &sheet.runs[0].1,
                run_lanes: &layouts.lanes_of_runs[0],
                grid: &grid,
                axis: panel.axis.clone(),
                lead: spacing.lead(0),
                length: row.length,
                is_last: true,
            };
            if let Some(scaled) = builder.build_to_scale(panel) {
                *panel = scaled;
            }
        }
        Self { grid, part, rows: best.1 }
    }

    /// Returns the height of all rows.
    pub fn height(&self) -> f32 {
        height(&self.grid, &self.rows)
    }

    /// Returns the rows that are shown with a column. The last page of a part is full.
    pub fn page(&self, column: usize, height: f32) -> &[Row] {
        let count = ((height + 0.5) / self.grid.row_height(self.grid.length)) as usize;
        let mut pages = self.rows.rchunks(count.max(1));
        pages.find(|page| page[0].columns.start <= column).unwrap_or_default()
    }
}

/// Returns the height of some rows.
pub fn height(grid: &Grid, rows: &[Row]) -> f32 {
    rows.iter().map(|row| grid.row_height(row.length) + grid.row_gap).sum::<f32>() - grid.row_gap
}

/// An event on a lane that an arrow crosses while it is in flight.
#[derive(Clone)]
struct Obstacle {
    /// The columns of the arrow's start and of the event.
    columns: [usize; 2],
    /// The share of the arrow that is before the lane, and the distance from its start to the lane.
    share: f32,
    depth: f32,
    /// The distance that the arrow keeps from the event's centre.
    radius: f32,
}

impl Obstacle {
    /// Returns the x of the arrow's end, which is later than `end` if the arrow would hit the event.
    fn avoid(&self, [start, event]: [f32; 2], end: f32) -> f32 {
        let slope = (event - start) / self.depth;
        let room = self.radius * (1.0 + slope * slope).sqrt();
        let [early, late] = [-room, room].map(|it| start + (event + it - start) / self.share);
        if (early..late).contains(&end) && late - end < DETOUR_MAX { late } else { end }
    }
}

/// The room that one column needs.
#[derive(Clone, Default)]
struct Column {
    /// Each lane with an event, numbered across the runs, and half the length of that event.
    touches: Vec<(usize, f32)>,
    /// Each earlier column from which a message arrives, with the distance that it needs.
    senders: Vec<(usize, f32)>,
    /// The obstacles of the arrows that end in the column.
    obstacles: Vec<Obstacle>,
    /// The number of messages and requests that continue after the column.
    open: u16,
    /// The smallest distance from the previous column.
    step: f32,
    /// The extra room for labels on each side.
    margin: f32,
    /// The distance to the last symbol that is drawn after the column.
    trail: f32,
}

impl Column {
    fn half_length(&self) -> f32 {
        self.touches.iter().map(|(_, half)| *half).fold(TOUCH, f32::max) + self.margin
    }
}

struct Spacing<'a> {
    sheet: &'a Sheet,
    layouts: &'a Layouts,
    grid: &'a Grid,
    part: Range<usize>,
    columns: Vec<Column>,
}

impl<'a> Spacing<'a> {
    fn new(sheet: &'a Sheet, layouts: &'a Layouts, grid: &'a Grid, part: Range<usize>) -> Self {
        let columns = vec![Column { step: STEP, ..Column::default() }; part.len()];
        let mut spacing = Self { sheet, layouts, grid, part, columns };
        (0..sheet.runs.len()).for_each(|run| spacing.add_run(run));
        let mut xs: Vec<f32> = Vec::new();
        let mut lane_ends: Vec<(usize, f32)> = Vec::new();
        let mut trail = 0.0;
        for column in &mut spacing.columns {
            let previous = xs.last().copied().unwrap_or(0.0);
            let arrivals = column.senders.iter().map(|(sender, slant)| xs[*sender] + slant);
            let mut x = arrivals.fold(previous + trail + column.step, f32::max);
            for (lane, half) in &column.touches {
                let ends = lane_ends.iter().filter(|(other, _)| other == lane);
                x = ends.map(|(_, end)| end + half).fold(x, f32::max);
            }
            let end = x + column.trail;
            lane_ends.extend(column.touches.iter().map(|(lane, half)| (*lane, end + half)));
            column.step = x - previous;
            xs.push(x);
            trail = column.trail;
        }
        spacing
    }

    /// Returns the index of an event's column, if it is in the part.
    fn index(&self, run: usize, at: Time) -> Option<usize> {
        let column = self.layouts.columns.of(run, at).filter(|it| self.part.contains(it))?;
        Some(column - self.part.start)
    }

    fn add_run(&mut self, run: usize) {
        let (sketch, run_lanes) = (&self.sheet.runs[run].1, &self.layouts.lanes_of_runs[run]);
        for (index, change) in run_lanes.changes.iter().enumerate() {
            let half = symbol_size(self.grid, &change.symbol).x + 2.0;
            // Beside an upright lane, each note takes a line of its length.
            let has_room = self.grid.is_upright && !self.grid.is_tight();
            let notes = if has_room { change.notes.len() as f32 } else { 0.0 };
            let half = half.max(notes * (LINE_HEIGHT / 2.0 + 4.0));
            if let Some(column) = self.touch(run, (change.actor, change.at), half) {
                let trail = &mut self.columns[column].trail;
                *trail = trail.max(shift(self.grid, &run_lanes.changes, index));
                // A dot without a label is the subject of an author's note.
                if has_room && change.symbol == Symbol::Dot && change.notes.is_empty() {
                    self.columns[column].margin = NOTE_MARGIN;
                }
            }
        }
        let ends = |it: &Message| [(it.from, it.sent), (it.to, it.ended)];
        for simultaneous in sketch.messages.chunk_by(|a, b| a.sent == b.sent) {
            for message in simultaneous {
                let shortfall = if message.ending.is_lost() { LOSS_SHORTFALL } else { 0.0 };
                let twins = simultaneous.iter().filter(|it| ends(it) == ends(message)).count();
                self.connect(run, ends(message), shortfall, twin_spread(twins));
                if message.held.is_some() && message.ended > sketch.end {
                    // A message that never arrives still needs room for its slant.
                    self.touch(run, (message.from, message.sent), SLANT);
                }
            }
        }
        for request in &sketch.requests {
            let ended = request.result.as_ref().map_or(Time::MAX, |result| result.at);
            self.connect(run, [request.begun, ended].map(|at| (request.client, at)), 0.0, 0.0);
        }
        for message in &sketch.messages {
            if message.ending.loss().is_none() && !self.grid.is_tight() {
                self.add_obstacles(run, message);
            }
        }
        let requests = sketch.requests.iter().map(|request| request.begun);
        for at in requests.chain(sketch.cuts.iter().map(|(at, _)| *at)) {
            if let Some(index) = self.index(run, at) {
                self.columns[index].step = STEP + PAUSE;
            }
        }
        for wait in &run_lanes.waits {
            for &actor in &run_lanes.lanes {
                if let Some(index) = self.touch(run, (actor, wait.at), PAUSE) {
                    self.columns[index].margin = wait.half_length(self.grid);
                }
            }
        }
    }

    fn add_obstacles(&mut self, run: usize, message: &Message) {
        let [Some(from), Some(to)] = [message.sent, message.ended].map(|at| self.index(run, at))
        else {
            return;
        };
        let (run_lanes, runs) = (&self.layouts.lanes_of_runs[run], self.sheet.runs.len());
        let depth =
            |actor| self.grid.y(run_lanes.lane(actor)) - self.grid.y(run_lanes.lane(message.from));
        let mut obstacles = Vec::new();
        for (index, column) in self.columns.iter().enumerate().take(to).skip(from + 1) {
            for &(lane, half) in column.touches.iter().filter(|it| it.0 % runs == run) {
                let [before, whole] = [lane / runs, message.to].map(depth);
                let share = before / whole;
                if 0.0 < share && share < 1.0 {
                    let (columns, radius) = ([from, index], half + CLEARANCE);
                    obstacles.push(Obstacle { columns, share, depth: before, radius });
                }
            }
        }
        self.columns[to].obstacles.append(&mut obstacles);
    }

    fn touch(&mut self, run: usize, (actor, at): (usize, Time), half: f32) -> Option<usize> {
        let index = self.index(run, at)?;
        self.columns[index].touches.push((actor * self.sheet.runs.len() + run, half));
        Some(index)
    }

    /// Makes room for an arrow or a bar, and for the `spread` of its twins.
    fn connect(&mut self, run: usize, ends: [(usize, Time); 2], shortfall: f32, spread: f32) {
        if let [Some(from), Some(to)] = ends.map(|end| self.touch(run, end, TOUCH + spread))
            && from < to
        {
            let slant = self.slant(run, ends, shortfall) + spread;
            self.columns[to].senders.push((from, slant));
            self.columns[from..to].iter_mut().for_each(|column| column.open += 1);
        }
    }

    /// Returns the distance between the ends of an arrow at which it passes the symbols that other
    /// lanes have at the same times, as in a broadcast. The arrow ends `shortfall` lanes early.
    fn slant(&self, run: usize, ends: [(usize, Time); 2], shortfall: f32) -> f32 {
        if self.grid.is_tight() {
            return SLANT;
        }
        let run_lanes = &self.layouts.lanes_of_runs[run];
        let lanes = ends.map(|(actor, _)| run_lanes.lane(actor));
        let span = lanes[0].abs_diff(lanes[1]);
        let mut slant = if self.grid.is_upright {
            // Wide lanes need more, or else a request and its reply leave no room for two labels.
            SLANT + (self.grid.pitch / 4.0 - 9.0).clamp(SLANT_PER_LANE, 20.0) * span as f32
        } else {
            SLANT + SLANT_PER_LANE * span.saturating_sub(2) as f32
        };
        for ((_, at), end) in ends.into_iter().zip(lanes) {
            let first = run_lanes.changes.partition_point(|it| it.at < at);
            let later = run_lanes.changes.iter().enumerate().skip(first);
            for (index, change) in later.take_while(|(_, it)| it.at == at) {
                let lane = run_lanes.lane(change.actor);
                if lanes[0].min(lanes[1]) < lane && lane < lanes[0].max(lanes[1]) {
                    let half = symbol_size(self.grid, &change.symbol);
                    // An arrow needs more room to pass the corner of a box than to pass a circle.
                    let corner = if matches!(change.symbol, Symbol::Log(_)) { half.y } else { 0.0 };
                    let mut room = half.x + corner / 2.0 + 4.0;
                    if end == lanes[0] && change.place != Place::Column {
                        room += shift(self.grid, &run_lanes.changes, index) + TOUCH;
                    }
                    let distance =
                        lane.abs_diff(end) as f32 - if end == lanes[1] { shortfall } else { 0.0 };
                    slant = slant.max(room * (span as f32 - shortfall) / distance);
                }
            }
        }
        slant
    }

    /// Adds room around each crowded column whose margin is below `limit`, and after the column of
    /// each of some notes. Returns false if nothing has changed.
    fn widen(&mut self, crowded: &[Option<usize>], limit: f32, notes: &[usize]) -> bool {
        let mut has_widened = !notes.is_empty();
        for (index, column) in self.columns.iter_mut().enumerate() {
            if column.margin < limit && crowded.contains(&Some(index)) {
                column.margin += WIDENING;
                has_widened = true;
            }
            for note in notes {
                column.trail += if index == *note { NOTE_WIDENING } else { 0.0 };
                column.step += if index == note + 1 { NOTE_WIDENING } else { 0.0 };
            }
        }
        has_widened
    }

    fn rows(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        let mut first = 0;
        while first < self.columns.len() {
            let row = self.row(first);
            first += row.columns.len();
            rows.push(row);
        }
        rows
    }

    /// Returns the length that the initial states need in a row that begins with `column`.
    fn lead(&self, column: usize) -> f32 {
        let (mut lead, mut cuts) = (0.0_f32, 0.0);
        for (run, (_, sketch)) in self.sheet.runs.iter().enumerate() {
            let since = self.layouts.columns.axis(run, sketch, column, &[]).since;
            if !self.layouts.lanes_of_runs[run].initial_cuts(sketch, since).is_empty() {
                cuts = CUT_LEAD;
            }
            for change in
                (0..sketch.node_count()).filter_map(|it| Change::initial(sketch, it, since))
            {
                lead = lead.max(2.0 * (symbol_size(self.grid, &change.symbol).x + LEAD_PADDING));
            }
        }
        lead + cuts
    }

    /// Lays out the row that begins with the column at index `first`.
    fn row(&self, first: usize) -> Row {
        let (columns, start) = (&self.columns[first..], self.part.start + first);
        let lead = self.lead(start);
        let mut xs = vec![columns[0].half_length() + TOUCH];
        let mut ends = vec![2.0 * xs[0] + columns[0].trail + PAUSE];
        for (index, [previous, column]) in columns.array_windows().enumerate() {
            let mut x = xs[index] + previous.margin + column.step + column.margin;
            for obstacle in column.obstacles.iter().filter(|it| it.columns[0] >= first) {
                x = obstacle.avoid(obstacle.columns.map(|it| xs[it - first]), x);
            }
            xs.push(x.max(column.half_length()));
            ends.push(ends[index].max(xs[index + 1] + column.trail + column.half_length() + PAUSE));
        }
        let room = (self.grid.length - lead).max(1.0);
        let count = break_after(columns, &ends, room) + 1;
        let (stretch, length) = if self.grid.is_upright {
            (1.0, (lead + ends[count - 1]).min(self.grid.length))
        } else {
            ((room / ends[count - 1]).min(STRETCH_MAX), self.grid.length)
        };
        let xs: Vec<f32> = xs[..count].iter().map(|x| (lead + x * stretch).min(length)).collect();
        let panel = |run: usize| {
            let (sketch, run_lanes) = (&self.sheet.runs[run].1, &self.layouts.lanes_of_runs[run]);
            let axis = self.layouts.columns.axis(run, sketch, start, &xs);
            let is_last = start + count == self.layouts.columns.resting;
            Builder { sketch, run_lanes, grid: self.grid, axis, lead, length, is_last }.build()
        };
        let panels = (0..self.sheet.runs.len()).map(panel).collect();
        Row { columns: start..start + count, length, panels }
    }
}

/// Returns the index of a row's last column, given the length up to each column. The rows get
/// similar lengths, and end where few messages are in flight.
fn break_after(columns: &[Column], ends: &[f32], room: f32) -> usize {
    let total = ends[ends.len() - 1];
    if total <= room {
        return ends.len() - 1;
    }
    let rows = (total / (0.94 * room)).ceil();
    let cost = |index: &usize| {
        let needs_another_row = total - ends[*index] > (rows - 1.0) * 0.94 * room;
        let cut = f32::from(columns[*index].open) * LENGTH_PER_CUT_ARROW;
        (needs_another_row, ((ends[*index] - total / rows).abs() + cut) as u32)
    };
    (0..ends.partition_point(|end| *end <= room)).min_by_key(cost).unwrap_or(0)
}
