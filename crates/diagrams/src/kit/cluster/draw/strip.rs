//! The history strip of a main picture: the latest operations of each client on a time axis. After
//! a violation of linearizability, the strip keeps the violation in view and annotates it.
//!
//! Each client has a lane, and each operation is a bar from its invocation to its response. The
//! *witness* is the set of operations that proves the violation. An arrow joins two of them: one
//! that had finished, and a later one that contradicts it.

use super::ViewInput;
use crate::kit::cluster::analysis::ClientOperation;
use crate::kit::cluster::text;
use crate::kit::history::{draw_linearization_point, order_line};
use crate::kit::lanes::{HAIRLINE, playhead};
use crate::kit::parts::label::first_fit;
use crate::kit::target::{ClusterTarget, HistoryTarget};
use figure::RunTarget;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome};
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics, number};

/// The heights of the annotation above the lanes and of the axis below them.
const NOTE_HEIGHT: f32 = 20.0;
const AXIS_HEIGHT: f32 = 22.0;

/// The width of the clients' names, left of the lanes.
const NAMES_WIDTH: f32 = 58.0;

/// The width that the default window allows for one operation with its label.
const OPERATION_WIDTH: f32 = 150.0;

/// The height of a bar as a share of its lane, and the limits of a bar's size.
const BAR_HEIGHT_SHARE: f32 = 0.76;
const BAR_HEIGHT_MAX: f32 = 28.0;
const BAR_WIDTH_MIN: f32 = 4.0;

/// The distances from a label outside its bar to that bar, and to the neighbouring bar.
const LABEL_GAP: f32 = 5.0;
const NEIGHBOUR_GAP: f32 = 8.0;

/// The bar height and the strip width below which labels use the smaller font.
const LOW_BAR_HEIGHT: f32 = 26.0;
const NARROW_STRIP_WIDTH: f32 = 500.0;

/// The smallest height of a lane in which the annotation fits above its arrow.
const ANNOTATED_LANE_MIN: f32 = 36.0;

/// The largest number of operations that are drawn.
const BARS_MAX: usize = 300;

const LABEL: TextStyle = TextStyle::new(14.0);
const SMALL: TextStyle = TextStyle::new(13.0);

/// Returns the height that the strip needs for `clients` clients in a picture `total` pixels high.
pub fn height(clients: usize, total: f32) -> f32 {
    let lane_height = (total * 0.088).clamp(26.0, 42.0);
    let height_max = total * 0.45;
    (NOTE_HEIGHT + AXIS_HEIGHT + lane_height * clients as f32).min(height_max)
}

struct Strip<'a> {
    input: &'a ViewInput<'a>,
    area: Rect,
    lanes: Lanes,
    /// The two operations of the violation whose order is annotated, by index.
    annotated_pair: Option<(usize, usize)>,
}

/// Draws the strip into `area`.
pub fn draw(input: &ViewInput<'_>, area: Rect, scene: &mut Scene) {
    draw_strip(input, area, scene);
}

/// Draws the strip as a view of its own, which also marks the linearization points.
pub fn draw_alone(input: &ViewInput<'_>, area: Rect, scene: &mut Scene) {
    draw_strip(input, area, scene).draw_points(scene);
}

/// Returns the legend symbol of an operation's bar.
pub fn bar_symbol(op: Op, outcome: Option<Outcome>, witness: bool) -> &'static str {
    match (op, outcome) {
        _ if witness => "witness",
        (_, None) => "open",
        (_, Some(Outcome::Unknown)) => "unknown",
        (_, Some(Outcome::Refused)) => "refused",
        (Op::Write(..), _) => "wrote",
        (Op::Read(_), _) => "got",
    }
}

fn draw_strip<'a>(input: &'a ViewInput<'a>, area: Rect, scene: &mut Scene) -> Strip<'a> {
    let snapshot = input.snapshot;
    let count = snapshot.nodes.len() - snapshot.servers;
    let (_, below_note) = area.split_top(NOTE_HEIGHT);
    let (above_axis, _) = below_note.split_top((below_note.h - AXIS_HEIGHT).max(0.0));
    let (_, rect) = above_axis.split_left(NAMES_WIDTH);
    let operations_per_lane = (rect.w / OPERATION_WIDTH).max(2.0) as usize;
    let capacity = operations_per_lane * count.min(3);
    let (from, to) = window(input, capacity);
    let lanes = Lanes { rect, count, from_us: from.as_us(), to_us: to.as_us() };
    let violation = input.analysis.violation_at(snapshot.at);
    let annotated_pair =
        violation.and_then(|violation| violation.ordered_pair(input.analysis.operations()));
    let strip = Strip { input, area, lanes, annotated_pair };
    strip.draw_lanes(scene);
    let band = strip.draw_partitions(scene);
    if (from..=to).contains(&snapshot.at) {
        playhead(scene, &lanes, snapshot.at);
    }
    strip.draw_order(scene);
    strip.draw_bars(scene);
    if let Some(band) = band {
        let at = Point::new(band.x + 2.0, area.y + NOTE_HEIGHT / 2.0);
        first_fit(scene, area, at, &["during the partition"], SMALL.muted());
    }
    strip
}

/// Returns the visible period, whose length is the same throughout the run.
///
/// If the run has at most `capacity` operations, the period holds them all and never moves.
/// Otherwise it holds about `capacity` operations and follows the playhead, but stops before it
/// would lose the violation. A span that the reader has chosen takes precedence.
fn window(input: &ViewInput<'_>, capacity: usize) -> (Time, Time) {
    if input.zoomed {
        return input.span();
    }
    let (operations, now) = (input.analysis.operations(), input.snapshot.at);
    let (Some(first), Some(last)) = (operations.first(), operations.last()) else {
        return input.span();
    };
    let latest = operations.iter().rev().take(capacity.max(1));
    let end = latest.filter_map(|op| op.ended).fold(last.invoked, Time::max);
    let history_length = end.saturating_sub(first.invoked);
    let span_min = input.window / 2;
    let mut from = first.invoked;
    let mut span = history_length.max(span_min);
    if operations.len() > capacity {
        // A violation after the playhead counts too, so that the span never changes.
        let witness_period = input.analysis.violation_at(Time::MAX).and_then(|violation| {
            let earliest = operations.get(*violation.ops.iter().min()? as usize)?;
            Some((earliest.invoked, violation.violated_at))
        });
        let witness_span =
            witness_period.map_or(Time::ZERO, |(start, end)| end.saturating_sub(start));
        let capacity_span = history_length * capacity as u64 / operations.len() as u64;
        span = capacity_span.max(witness_span).max(span_min);
        from = now.saturating_sub(span).max(from);
        from = witness_period.map_or(from, |(start, _)| from.min(start));
    }
    // Leave a margin at both ends.
    let from = from.saturating_sub(span / 25);
    (from, from + span + span / 8)
}

impl Strip<'_> {
    fn x(&self, at: Time) -> f32 {
        self.lanes.x(at.as_us()).max(self.lanes.rect.x).min(self.lanes.rect.right())
    }

    fn lane(&self, op: &ClientOperation) -> usize {
        op.id.client.index() - self.input.snapshot.servers
    }

    fn bar(&self, op: &ClientOperation) -> Rect {
        let now = self.input.snapshot.at;
        let (left, right) = (self.x(op.invoked), self.x(op.ended.map_or(now, |at| at.min(now))));
        let height = (self.lanes.height() * BAR_HEIGHT_SHARE).min(BAR_HEIGHT_MAX);
        let width = (right - left).max(BAR_WIDTH_MIN);
        Rect::new(left, self.lanes.y(self.lane(op)) - height / 2.0, width, height)
    }

    fn draw_lanes(&self, scene: &mut Scene) {
        let (rect, servers) = (self.lanes.rect, self.input.snapshot.servers);
        for lane in 0..self.lanes.count {
            let y = self.lanes.y(lane);
            let name = text::client(self.input.names, NodeId((servers + lane) as u8));
            first_fit(scene, self.area, Point::new(self.area.x, y), &[&name], SMALL.muted());
            let y = y + self.lanes.height() / 2.0;
            let style = if lane + 1 == self.lanes.count { HAIRLINE } else { HAIRLINE.alpha(45) };
            scene.line(Point::new(rect.x, y), Point::new(rect.right(), y), style);
        }
        let label_y = rect.bottom() + 13.0;
        first_fit(scene, self.area, Point::new(self.area.x, label_y), &["Time"], SMALL.muted());
        scene.time_axis = Some((self.lanes.from_us, self.lanes.to_us));
        let (tick_spacing, tick_length) = (48.0_f32.max(rect.w / 11.0), 4.0);
        for tick in self.lanes.ticks(tick_spacing) {
            let at = Point::new(tick.x, rect.bottom());
            scene.line(at, at.offset(0.0, tick_length), HAIRLINE);
            let style = SMALL.muted().middle();
            first_fit(scene, self.area, Point::new(tick.x, label_y), &[&tick.label], style);
        }
    }

    /// Shades the periods of partition, and returns the last shaded rectangle.
    fn draw_partitions(&self, scene: &mut Scene) -> Option<Rect> {
        let (changes, now) = (&self.input.record.connectivity_changes, self.input.snapshot.at);
        let mut last = None;
        for (index, change) in
            changes.iter().enumerate().filter(|(_, change)| change.is_partitioned)
        {
            let end = changes.get(index + 1).map_or(now, |next| next.at.min(now));
            let (left, right) = (self.x(change.at), self.x(end));
            if left < right {
                let band = Rect { x: left, w: right - left, ..self.lanes.rect };
                scene.rect(band, 0.0, Style::fill(Token::Red).alpha(18));
                let label = "The network is partitioned during this period.";
                scene.add_hit(
                    Hit::pointer_only(ClusterTarget::Partition, label, band).symbol("cut"),
                );
                last = Some(band);
            }
        }
        last
    }

    /// Draws an arrow from the operation that finished first to the one that contradicts it.
    fn draw_order(&self, scene: &mut Scene) {
        let Some((earlier, later)) = self.annotated_pair else { return };
        let operations = self.input.analysis.operations();
        let (first, second) = (&operations[earlier], &operations[later]);
        let end = Time::us(self.lanes.to_us).min(self.input.snapshot.at);
        let mut after = operations[earlier + 1..].iter().take_while(|op| op.invoked <= end);
        let lane_is_empty = after.all(|op| op.id.client != first.id.client);
        // The arrow may follow the lane if no bar and no label is in its way.
        let bar = self.bar(first);
        let [_, label, _] = text::operation_labels(first, end);
        let follows_lane = lane_is_empty && metrics::text_width(&label, LABEL.font) + 7.0 <= bar.w;
        let [.., bend, tip] = order_line(scene, bar, self.bar(second), follows_lane);
        scene.arrow_head(bend, tip, 5.0, Style::fill(Token::Red));
        let gap = second.invoked.saturating_sub(first.ended.unwrap_or(second.invoked));
        let gap = if gap == Time::ZERO { "just".to_owned() } else { number::duration(gap.as_us()) };
        let noun = |op: &ClientOperation| if let Op::Read(_) = op.op { "read" } else { "write" };
        let (first_noun, second_noun) = (noun(first), noun(second));
        let second_noun = if first_noun == second_noun {
            format!("next {second_noun}")
        } else {
            second_noun.to_owned()
        };
        let long = format!("the {first_noun} finished {gap} before the {second_noun} began");
        let short = format!("finished before the {second_noun} began");
        let style = if self.area.w < NARROW_STRIP_WIDTH { SMALL } else { LABEL }.token(Token::Red);
        let width = metrics::text_width(&long, style.font);
        // The annotation goes on the arrow if there is room, and otherwise above the lanes.
        let on_arrow = Point::new(bar.right() + 12.0, bend.y - 11.0);
        let x = (bar.right() + width).min(self.area.right() - 1.0);
        let above = Point::new(x, self.area.y + NOTE_HEIGHT / 2.0);
        let has_room = follows_lane && tip.y > bend.y && self.lanes.height() >= ANNOTATED_LANE_MIN;
        let bounds = has_room.then(|| first_fit(scene, self.area, on_arrow, &[&long], style));
        let bounds = bounds.flatten();
        if let Some(bounds) =
            bounds.or_else(|| first_fit(scene, self.area, above, &[&long, &short], style.end()))
        {
            let hit = Hit::pointer_only(HistoryTarget::Explanation, long, bounds);
            scene.add_hit(hit.symbol("witness"));
        }
    }

    /// Marks the time at which each visible operation may have taken effect.
    fn draw_points(&self, scene: &mut Scene) {
        let analysis = self.input.analysis;
        let end = Time::us(self.lanes.to_us).min(self.input.snapshot.at);
        let points = analysis.operations().iter().zip(analysis.points());
        let visible = points.filter_map(|(op, at)| {
            Some((op, at.filter(|at| (Time::us(self.lanes.from_us)..=end).contains(at))?))
        });
        for (op, at) in visible.take(BARS_MAX) {
            let (x, bar) = (self.x(at), self.bar(op));
            draw_linearization_point(scene, x, bar);
            let label = "The operation may have taken effect at this time.";
            let bounds = Rect::new(x - 3.0, bar.bottom(), 6.0, 7.0);
            let hit = Hit::pointer_only(HistoryTarget::LinearizationPoint, label, bounds);
            scene.add_hit(hit.symbol("point"));
        }
    }

    fn draw_bars(&self, scene: &mut Scene) {
        let (operations, now) = (self.input.analysis.operations(), self.input.snapshot.at);
        let (from, to) = (Time::us(self.lanes.from_us), Time::us(self.lanes.to_us).min(now));
        let begun =
            operations[..operations.partition_point(|op| op.invoked <= to)].iter().enumerate();
        let visible = begun.filter(|(_, op)| op.ended.is_none_or(|ended| ended > from));
        let witness =
            self.input.analysis.violation_at(now).map_or(&[][..], |violation| &violation.ops);
        // For each lane, the x at which the free space after its latest bar begins.
        let mut free_from = vec![self.lanes.rect.x; self.lanes.count];
        for (count, (index, op)) in visible.enumerate() {
            let in_witness = witness.contains(&(index as u32));
            if count >= BARS_MAX && !in_witness {
                continue;
            }
            let (rect, outcome) = (self.bar(op), op.ended_by(now));
            let is_stale = outcome.is_some() && op.stale.is_some();
            let is_violating = self.annotated_pair.map_or(in_witness, |(_, later)| later == index);
            let failed = matches!(outcome, Some(Outcome::Refused | Outcome::Unknown))
                || is_stale
                || is_violating;
            let token = if failed { Token::Red } else { Token::Ink };
            let is_emphasized =
                failed || self.annotated_pair.is_some_and(|(earlier, _)| earlier == index);
            let outline = Style::stroke(token, if is_emphasized { 2.0 } else { 1.0 });
            let outline = if outcome.is_none() { outline.dashed() } else { outline };
            scene.rect(rect, 5.0_f32.min(rect.w / 2.0), outline.filled(Token::Surface));
            let labels = text::operation_labels(op, now);
            let texts = labels.each_ref().map(String::as_str);
            let style = if rect.h < LOW_BAR_HEIGHT { SMALL } else { LABEL }.token(token);
            let style = if failed { style.bold() } else { style };
            // A label that is too wide for its bar goes before the bar, or else after it.
            let left =
                std::mem::replace(&mut free_from[self.lane(op)], rect.right() + NEIGHBOUR_GAP);
            let next = operations[index + 1..].iter().find(|next| next.id.client == op.id.client);
            let right = self.x(next.map_or(to, |next| next.invoked.min(to)));
            let middle = rect.center();
            let before = Rect { x: left, w: rect.x - left, ..rect };
            let after = Rect { x: rect.right(), w: right - rect.right() - NEIGHBOUR_GAP, ..rect };
            let inside = rect.inset(3.0, 0.0);
            let (full_texts, last_resort) = texts.split_at(2);
            let candidates = [
                (inside, middle, full_texts, style.middle()),
                (before, Point::new(rect.x - LABEL_GAP, middle.y), full_texts, style.end()),
                (after, Point::new(rect.right() + LABEL_GAP, middle.y), full_texts, style),
                (inside, middle, last_resort, style.middle()),
            ];
            let label = candidates
                .into_iter()
                .find_map(|(bounds, at, texts, style)| first_fit(scene, bounds, at, texts, style));
            let bounds = label.map_or(rect, |label| label.union(rect));
            let hit = Hit::pointer_only(RunTarget::Operation(index), texts[0], bounds);
            scene.add_hit(hit.symbol(bar_symbol(op.op, outcome, in_witness)));
        }
    }
}
