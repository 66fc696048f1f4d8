//! The history strip of a main picture: the latest operations of each client on a time axis. After
//! a violation of linearizability, the strip keeps the violation in view and annotates it.
//!
//! Each client has a lane, and each operation is a bar from its invocation to its response. A bar
//! is a box around its label or, if it is too short for that, a slim line beside its label. The
//! *witness* is the set of operations that proves the violation. An arrow joins two of them: one
//! that had finished, and a later one that contradicts it.

use super::ViewInput;
use crate::cluster::analysis::ClientOperation;
use crate::cluster::client_box::operation_color;
use crate::cluster::record::Connectivity;
use crate::cluster::{NEVER_WRITTEN, text};
use diagram_kit::bars;
use diagram_kit::lanes::playhead;
use diagram_kit::parts::label::try_fit;
use diagram_kit::target::{ClusterTarget, HistoryTarget};
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome};
use scene::history::{self, BOX_PADDING, Bar, LABEL_GAP, Painter};
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::space_time::PARTITION;
use scene::{Color, Dash, Hit, Point, Rect, Scene, TEXT, metrics, number};

/// The heights of the space above the lanes, of the row that replaces it if the lanes are too full
/// for annotations, and of the axis below them.
const MARGIN_HEIGHT: f32 = 6.0;
const NOTE_HEIGHT: f32 = 18.0;
const AXIS_HEIGHT: f32 = 18.0;

/// The width that the default window allows for one operation with its label.
const OPERATION_WIDTH: f32 = 150.0;

/// The height of a box as a share of its lane, and its largest height.
const BOX_HEIGHT_SHARE: f32 = 0.76;
const BOX_HEIGHT_MAX: f32 = 28.0;

/// The height and the smallest width of a slim bar.
const SLIM_SIZE: f32 = 10.0;

/// The smallest height of a lane with labels above its line. Lower lanes have no line, and their
/// labels are beside the bars.
const TALL_LANE: f32 = 28.0;

/// The distance from a lane's line to a label above it.
const LABEL_RISE: f32 = 14.0;

/// The largest number of operations that are drawn.
const BARS_MAX: usize = 300;

/// Returns the height that the strip needs for `clients` clients in a picture `total` pixels high.
pub fn height(clients: usize, total: f32) -> f32 {
    let lane_height = (total * 0.095).clamp(30.0, 40.0);
    let height_max = total * 0.45;
    (MARGIN_HEIGHT + AXIS_HEIGHT + lane_height * clients as f32).min(height_max)
}

struct Strip<'a> {
    input: &'a ViewInput<'a>,
    painter: Painter,
    lanes: Lanes,
    /// True if the run has more operations than the strip can show at once.
    is_full: bool,
    /// The visible operations, in the order of their invocation.
    requests: Vec<Request>,
}

/// An operation, placed in its lane.
struct Request {
    /// The index of the operation.
    index: usize,
    bar: Bar,
    /// The wordings of the label, longest first.
    labels: [String; 3],
    /// The wording that fits into the bar, which is slim if there is none.
    inner_label: Option<usize>,
    is_witness: bool,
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

/// Shades each visible period of partition in `row`. Returns its connectivity and its hit region.
pub fn shade_partitions<'a>(
    input: &ViewInput<'a>,
    lanes: &Lanes,
    row: Rect,
    scene: &mut Scene,
) -> Vec<(&'a Connectivity, Hit)> {
    let (changes, now) = (&input.record.connectivity_changes, input.snapshot.at);
    let partitions = changes.iter().enumerate().filter(|(_, change)| change.is_partitioned);
    let shaded = partitions.filter_map(|(index, change)| {
        let end = changes.get(index + 1).map_or(now, |next| next.at.min(now));
        let shade = bars::span(lanes, row, change.at, end)?;
        scene.rect(shade, 0.0, PARTITION);
        let label = tr!("The network is partitioned during this period.");
        Some((change, Hit::pointer_only(ClusterTarget::Partition, label, shade).symbol("cut")))
    });
    shaded.collect()
}

fn draw_strip<'a>(input: &'a ViewInput<'a>, area: Rect, scene: &mut Scene) -> Strip<'a> {
    let snapshot = input.snapshot;
    let count = snapshot.nodes.len() - snapshot.servers;
    let names_width = metrics::text_width(&tr!("Client {number}", number = 10), TEXT.font) + 4.0;
    let (_, right) = area.split_left(names_width);
    let capacity = (right.w / OPERATION_WIDTH).max(2.0) as usize * count.min(3);
    let is_full = input.analysis.operations().len() > capacity;
    let top_height = if is_full { NOTE_HEIGHT } else { MARGIN_HEIGHT };
    let [_, rect, _] = right.rows([Fixed(top_height), Share(1.0), Fixed(AXIS_HEIGHT)], 0.0);
    let (from, to) = window(input, capacity, area.is_narrow());
    let lanes = Lanes { rect, count, from_us: from.as_us(), to_us: to.as_us() };
    let painter = Painter { area, obstacles: Vec::new() };
    let mut strip = Strip { input, painter, lanes, is_full, requests: Vec::new() };
    let shaded = Rect { y: rect.y - MARGIN_HEIGHT, h: rect.h + MARGIN_HEIGHT, ..rect };
    let partitions = shade_partitions(input, &lanes, shaded, scene);
    let band = partitions.last().map(|(_, hit)| hit.rect);
    scene.hits.extend(partitions.into_iter().map(|(_, hit)| hit));
    strip.draw_lanes(scene);
    if (from..=to).contains(&snapshot.at) {
        playhead(scene, &lanes, snapshot.at);
        strip.painter.obstacles.push(Rect { x: strip.x(snapshot.at), w: 1.0, ..shaded });
    }
    let violation = input.analysis.violation_at(snapshot.at);
    let pair = violation.and_then(|violation| violation.ordered_pair(input.analysis.operations()));
    strip.requests = strip.place_bars(violation.map_or(&[], |violation| &violation.ops), pair);
    let bars: Vec<Rect> = strip.requests.iter().map(|it| it.bar.rect).collect();
    strip.painter.obstacles.extend(&bars);
    let arrow = pair.and_then(|pair @ (earlier, later)| {
        let rect_of = |index| Some(strip.requests.iter().find(|it| it.index == index)?.bar.rect);
        let ends = (rect_of(earlier)?, rect_of(later)?);
        Some((pair, strip.painter.draw_order(scene, ends, &bars)))
    });
    strip.requests.iter().for_each(|request| strip.draw_body(scene, request));
    // The ends of the arrow get their labels first, then the arrow, and then the other operations.
    let is_joined =
        |it: &&Request| pair.is_some_and(|pair| <[usize; 2]>::from(pair).contains(&it.index));
    let (joined, others): (Vec<_>, Vec<_>) = strip.requests.iter().partition(is_joined);
    joined.into_iter().for_each(|request| strip.label_bar(scene, request, true));
    if let Some((pair, corners)) = arrow {
        strip.annotate_arrow(scene, pair, corners);
    }
    others.into_iter().for_each(|request| strip.label_bar(scene, request, false));
    if let Some(band) = band {
        let above_last_lane = lanes.y(count.saturating_sub(1)) - LABEL_RISE + 3.0;
        let y = if is_full { area.y + NOTE_HEIGHT / 2.0 } else { above_last_lane };
        let position = (Point::new(band.x + LABEL_GAP, y), TEXT.muted());
        let texts = [tr!("during the partition"), tr!("partition")];
        strip.painter.draw_label(scene, &texts, &[position]);
    }
    strip
}

/// Returns the visible period, whose length is the same throughout the run.
///
/// If the run has at most `capacity` operations, the period holds them all and never moves.
/// Otherwise it holds about `capacity` operations and follows the playhead, but stops before it
/// would lose the violation. A span that the reader has chosen takes precedence.
fn window(input: &ViewInput<'_>, capacity: usize, is_narrow: bool) -> (Time, Time) {
    if input.zoomed {
        return input.span();
    }
    let (operations, now) = (input.analysis.operations(), input.snapshot.at);
    let (Some(first), Some(last)) =
        (operations.iter().find(|it| !it.is_preparation()), operations.last())
    else {
        return input.span();
    };
    let latest = operations.iter().rev().take(capacity.max(1));
    let end = latest.filter_map(|op| op.ended).fold(last.invoked, Time::max);
    let history_length = end.saturating_sub(first.invoked);
    let span_min = input.window / 2;
    let mut from = first.invoked;
    let mut span = history_length.max(span_min);
    if operations.len() <= capacity && operations[0].is_preparation() {
        // An episode also includes its partition, from the first cut until the replicas agree.
        let changes = input.record.connectivity_changes.iter().skip(1).map(|it| it.at);
        let times =
            changes.chain(input.record.heals.iter().filter_map(|(_, converged)| *converged));
        from = times.clone().fold(from, Time::min);
        span = (times.fold(end, Time::max) - from).max(span_min);
        if is_narrow {
            // The requests need half of the width for their labels.
            span = span.min((end - from) * 2).max(span_min);
        }
    } else if operations.len() > capacity {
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

    fn is_tall(&self) -> bool {
        self.lanes.height() >= TALL_LANE
    }

    /// Places the visible operations. `pair` has the two that the arrow joins.
    fn place_bars(&self, witness: &[u32], pair: Option<(usize, usize)>) -> Vec<Request> {
        let (operations, now) = (self.input.analysis.operations(), self.input.snapshot.at);
        let (from, to) = (Time::us(self.lanes.from_us), Time::us(self.lanes.to_us).min(now));
        let begun = &operations[..operations.partition_point(|op| op.invoked <= to)];
        let visible = begun
            .iter()
            .enumerate()
            .filter(|(_, op)| !op.is_preparation() && op.ended.is_none_or(|at| at > from));
        let box_height = (self.lanes.height() * BOX_HEIGHT_SHARE).min(BOX_HEIGHT_MAX);
        // A few operations all have the same form, and their labels are complete.
        let has_long_box = |op: &ClientOperation| {
            let [label, ..] = plain_labels(op, Time::MAX);
            let width = self.x(op.ended.unwrap_or(op.invoked)) - self.x(op.invoked);
            !op.answered_by(Time::MAX)
                || metrics::text_width(&label, TEXT.font) + BOX_PADDING <= width
        };
        let has_boxes = self.is_full || operations.iter().all(has_long_box);
        let place = |(count, (index, op)): (usize, (usize, &ClientOperation))| {
            let is_witness = witness.contains(&(index as u32));
            if count >= BARS_MAX && !is_witness {
                return None;
            }
            let is_violating = pair.map_or(is_witness, |(_, later)| later == index);
            let color = match operation_color(op, self.input.newest, now) {
                _ if is_violating => Color::Red,
                Color::Ink => Color::Gray,
                color => color,
            };
            let dash = if op.ended_by(now).is_some() { Dash::Solid } else { Dash::Dashed };
            let [long, _, word] = text::operation_labels(op, now);
            let [plain, short, _] = plain_labels(op, now);
            let is_empty = matches!(op.outcome, Some(Outcome::Read(NEVER_WRITTEN, _)));
            let labels = [long, plain, if is_empty && op.answered_by(now) { word } else { short }];
            let left = self.x(op.invoked);
            let width = self.x(op.ended.map_or(now, |at| at.min(now))) - left;
            let y = self.lanes.y(op.id.client.index() - self.input.snapshot.servers);
            let mut bar = Bar { rect: Rect::new(left, y, width, 0.0), color, dash };
            let wordings = &labels[..if self.is_full { 3 } else { 2 }];
            let inner_label = wordings.iter().position(|text| bar.fits(text));
            let inner_label = inner_label.filter(|_| has_boxes && box_height > TEXT.font.size);
            let height = if inner_label.is_some() { box_height } else { SLIM_SIZE.min(box_height) };
            // A short request is widened to a dot around its time, which must stay in the picture.
            let growth = (height.min(SLIM_SIZE) - width).max(0.0);
            bar.rect = bar.rect.inset(-growth / 2.0, -height / 2.0);
            bar.rect.x = bar.rect.x.min(self.painter.area.right() - bar.rect.w);
            Some(Request { index, bar, labels, inner_label, is_witness })
        };
        visible.enumerate().filter_map(place).collect()
    }

    fn draw_lanes(&self, scene: &mut Scene) {
        let (rect, servers) = (self.lanes.rect, self.input.snapshot.servers);
        for lane in 0..self.lanes.count {
            let y = self.lanes.y(lane);
            let name = text::client(self.input.names, NodeId((servers + lane) as u8));
            self.painter.draw_name(scene, y, &name);
            let y = if self.is_tall() { y } else { y + self.lanes.height() / 2.0 };
            history::draw_lane(scene, rect, y);
        }
        scene.time_axis = Some((self.lanes.from_us, self.lanes.to_us));
        for tick in self.lanes.ticks(60.0_f32.max(rect.w / 6.0)) {
            let at = Point::new(tick.x, rect.bottom() + AXIS_HEIGHT / 2.0 + 1.0);
            try_fit(scene, self.painter.area, at, &[&tick.label], TEXT.muted().middle());
        }
    }

    /// Writes the time between the two operations that the arrow joins.
    fn annotate_arrow(
        &self,
        scene: &mut Scene,
        (earlier, later): (usize, usize),
        corners: [Point; 4],
    ) {
        let operations = self.input.analysis.operations();
        let (first, second) = (&operations[earlier], &operations[later]);
        let gap = second.invoked.saturating_sub(first.ended.unwrap_or(second.invoked));
        let duration = number::duration(gap.as_us());
        let (text, label) = if gap == Time::ZERO {
            let label =
                tr!("One operation finished, and the one that contradicts it began just after.");
            (tr!("just after").to_owned(), label.to_owned())
        } else {
            let label = tr!(
                "One operation finished, and the one that contradicts it began {duration} later."
            );
            (tr!("{duration} later"), label)
        };
        let ([_, turn, bend, _], style) = (corners, TEXT.color(Color::Red));
        let above = |at: Point| at.offset(0.0, 3.0 - LABEL_RISE);
        let positions = [
            (above(turn.lerp(bend, 0.5)), style.middle()),
            (turn.lerp(bend, 0.5).offset(0.0, LABEL_RISE - 4.0), style.middle()),
            (above(bend), style),
            (Point::new(bend.x, self.painter.area.y + NOTE_HEIGHT / 2.0), style.middle()),
            (Point::new(bend.x, self.painter.area.y + NOTE_HEIGHT / 2.0), style.end()),
        ];
        // Among many operations, only the row above the lanes is free.
        let positions = &positions[if self.is_full { 3 } else { 0 }..];
        // The few operations of a script leave their order plain to see.
        let positions = if self.input.is_scripted { &[] } else { positions };
        let bounds = self.painter.draw_label(scene, &[&text], positions);
        let bounds = bounds.unwrap_or(Rect::around(bend, 3.0, 3.0));
        scene.add_hit(
            Hit::pointer_only(HistoryTarget::Explanation, label, bounds).symbol("witness"),
        );
    }

    /// Marks the time at which each visible operation may have taken effect.
    fn draw_points(&self, scene: &mut Scene) {
        let end = Time::us(self.lanes.to_us).min(self.input.snapshot.at);
        let is_visible = |at: &Time| (Time::us(self.lanes.from_us)..=end).contains(at);
        for Request { index, bar, .. } in &self.requests {
            let point = self.input.analysis.points().get(*index).copied().flatten();
            let Some(x) = point.filter(is_visible).map(|at| self.x(at)) else { continue };
            history::draw_linearization_point(scene, x, bar.rect);
            let label = tr!("The operation may have taken effect at this time.");
            let bounds = Rect::new(x - 3.0, bar.rect.bottom(), 6.0, 7.0);
            let hit = Hit::pointer_only(HistoryTarget::LinearizationPoint, label, bounds);
            scene.add_hit(hit.symbol("point"));
        }
    }

    /// Draws a bar, with its label if it is a box.
    fn draw_body(&self, scene: &mut Scene, request: &Request) {
        let (bar, now) = (request.bar, self.input.snapshot.at);
        let Some(wording) = request.inner_label else { return bar.draw_slim(scene) };
        let operation = &self.input.analysis.operations()[request.index];
        let is_written = operation.ended_by(now) == Some(Outcome::Written);
        let style = bar.draw_box(scene, is_written && bar.color == Color::Blue);
        let item = scene.items.len();
        scene.fit_text(bar.rect, &[&request.labels[wording]], style);
        // If an author's name for the value does not fit, the verb is shortened first.
        let short = text::abbreviated_operation(operation, now);
        let is_shortest = wording + 1 == request.labels.len();
        scene.abbreviations.extend(short.filter(|_| is_shortest).map(|short| (item, short)));
    }

    /// Labels a slim bar, and adds the hit region of any bar. A required label may cover other bars.
    fn label_bar(&self, scene: &mut Scene, request: &Request, is_required: bool) {
        let (bar, texts) = (request.bar, request.labels.each_ref().map(String::as_str));
        let y = bar.rect.center().y - if self.is_tall() { LABEL_RISE } else { 0.0 };
        let label = match request.inner_label {
            Some(_) => None,
            None => self.painter.label_bar(scene, (bar, y), &texts, is_required),
        };
        let op = &self.input.analysis.operations()[request.index];
        let symbol = bar_symbol(op.op, op.ended_by(self.input.snapshot.at), request.is_witness);
        let bounds = label.map_or(bar.rect, |label| label.union(bar.rect));
        let hit = Hit::pointer_only(RunTarget::Operation(request.index), texts[0], bounds);
        scene.add_hit(hit.symbol(symbol));
    }
}

/// Returns the labels of an operation without the word "stale".
fn plain_labels(op: &ClientOperation, now: Time) -> [String; 3] {
    text::operation_labels(&ClientOperation { stale: None, inversion: None, ..op.clone() }, now)
}
