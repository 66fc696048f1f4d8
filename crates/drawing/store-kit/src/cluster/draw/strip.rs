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
use crate::cluster::{NEVER_WRITTEN, text};
use crate::history::{draw_linearization_point, order_line};
use diagram_kit::lanes::{HAIRLINE, playhead};
use diagram_kit::parts::label::{extent, is_free, try_fit};
use diagram_kit::target::{ClusterTarget, HistoryTarget};
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome};
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, metrics, number};

/// The heights of the space above the lanes, of the row that replaces it if the lanes are too full
/// for annotations, and of the axis below them.
const MARGIN_HEIGHT: f32 = 6.0;
const NOTE_HEIGHT: f32 = 18.0;
const AXIS_HEIGHT: f32 = 18.0;

/// The width that the default window allows for one operation with its label.
const OPERATION_WIDTH: f32 = 150.0;

/// The height of a box as a share of its lane, its largest height, and its label's padding.
const BOX_HEIGHT_SHARE: f32 = 0.76;
const BOX_HEIGHT_MAX: f32 = 28.0;
const BOX_PADDING: f32 = 8.0;

/// The height and the smallest width of a slim bar.
const SLIM_SIZE: f32 = 10.0;

/// The smallest height of a lane with labels above its line. Lower lanes have no line, and their
/// labels are beside the bars.
const TALL_LANE: f32 = 28.0;

/// The distance from a bar to a label beside it, and from a lane's line to a label above it.
const LABEL_GAP: f32 = 5.0;
const LABEL_RISE: f32 = 14.0;

/// The largest number of operations that are drawn.
const BARS_MAX: usize = 300;

const SMALL: TextStyle = TextStyle::new(13.0);

/// Returns the height that the strip needs for `clients` clients in a picture `total` pixels high.
pub fn height(clients: usize, total: f32) -> f32 {
    let lane_height = (total * 0.095).clamp(30.0, 40.0);
    let height_max = total * 0.45;
    (MARGIN_HEIGHT + AXIS_HEIGHT + lane_height * clients as f32).min(height_max)
}

struct Strip<'a> {
    input: &'a ViewInput<'a>,
    area: Rect,
    lanes: Lanes,
    /// True if the run has more operations than the strip can show at once.
    is_full: bool,
    /// The visible operations, in the order of their invocation.
    bars: Vec<Bar>,
    /// The bars and the arrow, which no label may cover.
    obstacles: Vec<Rect>,
}

/// An operation, placed in its lane.
struct Bar {
    /// The index of the operation.
    index: usize,
    rect: Rect,
    /// The wordings of the label, longest first.
    labels: [String; 3],
    /// The wording that fits into the bar, which is slim if there is none.
    inner_label: Option<usize>,
    color: Color,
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

fn draw_strip<'a>(input: &'a ViewInput<'a>, area: Rect, scene: &mut Scene) -> Strip<'a> {
    let snapshot = input.snapshot;
    let count = snapshot.nodes.len() - snapshot.servers;
    let names_width = metrics::text_width(&tr!("Client {number}", number = 10), SMALL.font) + 4.0;
    let (_, right) = area.split_left(names_width);
    let capacity = (right.w / OPERATION_WIDTH).max(2.0) as usize * count.min(3);
    let is_full = input.analysis.operations().len() > capacity;
    let top_height = if is_full { NOTE_HEIGHT } else { MARGIN_HEIGHT };
    let [_, rect, _] = right.rows([Fixed(top_height), Share(1.0), Fixed(AXIS_HEIGHT)], 0.0);
    let (from, to) = window(input, capacity, area.is_narrow());
    let lanes = Lanes { rect, count, from_us: from.as_us(), to_us: to.as_us() };
    let mut strip = Strip { input, area, lanes, is_full, bars: Vec::new(), obstacles: Vec::new() };
    let band = strip.draw_partitions(scene);
    strip.draw_lanes(scene);
    if (from..=to).contains(&snapshot.at) {
        playhead(scene, &lanes, snapshot.at);
        let top = rect.y - MARGIN_HEIGHT;
        strip.obstacles.push(Rect::new(strip.x(snapshot.at), top, 1.0, rect.bottom() - top));
    }
    let violation = input.analysis.violation_at(snapshot.at);
    let pair = violation.and_then(|violation| violation.ordered_pair(input.analysis.operations()));
    strip.bars = strip.place_bars(violation.map_or(&[], |violation| &violation.ops), pair);
    strip.obstacles.extend(strip.bars.iter().map(|bar| bar.rect));
    let arrow = pair.and_then(|pair| Some((pair, strip.draw_arrow(scene, pair)?)));
    strip.bars.iter().for_each(|bar| strip.draw_body(scene, bar));
    // The ends of the arrow get their labels first, then the arrow, and then the other operations.
    let is_joined =
        |bar: &&Bar| pair.is_some_and(|pair| <[usize; 2]>::from(pair).contains(&bar.index));
    let (joined, others): (Vec<&Bar>, Vec<&Bar>) = strip.bars.iter().partition(is_joined);
    joined.into_iter().for_each(|bar| strip.label_bar(scene, bar, true));
    if let Some((pair, corners)) = arrow {
        strip.annotate_arrow(scene, pair, corners);
    }
    others.into_iter().for_each(|bar| strip.label_bar(scene, bar, false));
    if let Some(band) = band {
        let above_last_lane = lanes.y(count.saturating_sub(1)) - LABEL_RISE + 3.0;
        let y = if is_full { area.y + NOTE_HEIGHT / 2.0 } else { above_last_lane };
        let position = (Point::new(band.x + LABEL_GAP, y), SMALL.muted());
        strip.draw_label(
            scene,
            &[tr!("during the partition"), tr!("partition")],
            &[position],
            &strip.obstacles,
        );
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
    fn place_bars(&self, witness: &[u32], pair: Option<(usize, usize)>) -> Vec<Bar> {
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
                || metrics::text_width(&label, SMALL.font) + BOX_PADDING <= width
        };
        let has_boxes = self.is_full || operations.iter().all(has_long_box);
        let place = |(count, (index, op)): (usize, (usize, &ClientOperation))| {
            let is_witness = witness.contains(&(index as u32));
            if count >= BARS_MAX && !is_witness {
                return None;
            }
            let is_violating = pair.map_or(is_witness, |(_, later)| later == index);
            let color =
                if is_violating { Color::Red } else { operation_color(op, self.input.newest, now) };
            let [long, _, word] = text::operation_labels(op, now);
            let [plain, short, _] = plain_labels(op, now);
            let is_empty = matches!(op.outcome, Some(Outcome::Read(NEVER_WRITTEN, _)));
            let labels = [long, plain, if is_empty && op.answered_by(now) { word } else { short }];
            let left = self.x(op.invoked);
            let width = self.x(op.ended.map_or(now, |at| at.min(now))) - left;
            let font = label_style(color).font;
            let fits = |text: &String| metrics::text_width(text, font) + BOX_PADDING <= width;
            let wordings = &labels[..if self.is_full { 3 } else { 2 }];
            let inner_label =
                wordings.iter().position(fits).filter(|_| has_boxes && box_height > font.size);
            let height = if inner_label.is_some() { box_height } else { SLIM_SIZE.min(box_height) };
            let y = self.lanes.y(op.id.client.index() - self.input.snapshot.servers);
            // A short request is widened to a dot around its time, which must stay in the picture.
            let growth = (height.min(SLIM_SIZE) - width).max(0.0);
            let (left, width) = (left - growth / 2.0, width + growth);
            let rect =
                Rect::new(left.min(self.area.right() - width), y - height / 2.0, width, height);
            Some(Bar { index, rect, labels, inner_label, color, is_witness })
        };
        visible.enumerate().filter_map(place).collect()
    }

    fn draw_lanes(&self, scene: &mut Scene) {
        let (rect, servers) = (self.lanes.rect, self.input.snapshot.servers);
        for lane in 0..self.lanes.count {
            let y = self.lanes.y(lane);
            let name = text::client(self.input.names, NodeId((servers + lane) as u8));
            // Among very many clients, only some lanes have room for a name.
            try_fit(scene, self.area, Point::new(self.area.x, y), &[&name], SMALL.muted());
            let y = if self.is_tall() { y } else { y + self.lanes.height() / 2.0 };
            scene.line(Point::new(rect.x, y), Point::new(rect.right(), y), HAIRLINE.alpha(70));
        }
        scene.time_axis = Some((self.lanes.from_us, self.lanes.to_us));
        for tick in self.lanes.ticks(60.0_f32.max(rect.w / 6.0)) {
            let at = Point::new(tick.x, rect.bottom() + AXIS_HEIGHT / 2.0 + 1.0);
            try_fit(scene, self.area, at, &[&tick.label], SMALL.muted().middle());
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
                let Rect { y, h, .. } = self.lanes.rect;
                let band = Rect::new(left, y - MARGIN_HEIGHT, right - left, h + MARGIN_HEIGHT);
                scene.rect(band, 0.0, Style::fill(Color::Red).alpha(18));
                let label = tr!("The network is partitioned during this period.");
                scene.add_hit(
                    Hit::pointer_only(ClusterTarget::Partition, label, band).symbol("cut"),
                );
                last = Some(band);
            }
        }
        last
    }

    /// Draws an arrow from the operation that finished first to the one that contradicts it, and
    /// returns its corners.
    fn draw_arrow(
        &mut self,
        scene: &mut Scene,
        (earlier, later): (usize, usize),
    ) -> Option<[Point; 4]> {
        let rect_of = |index| self.bars.iter().find(|bar| bar.index == index).map(|bar| bar.rect);
        let (first, second) = (rect_of(earlier)?, rect_of(later)?);
        // The arrow may follow the lane if no bar is in its way.
        let length = second.x - first.right();
        let way = Rect::new(first.right() + 1.0, second.center().y, length - 2.0, 1.0);
        let follows_lane = length > 16.0 && self.bars.iter().all(|bar| !bar.rect.overlaps(way));
        let corners @ [start, turn, bend, tip] = order_line(scene, first, second, follows_lane);
        scene.arrow_head(bend, tip, 5.0, Style::fill(Color::Red));
        let dot = |at| Rect::around(at, 1.0, 1.0);
        self.obstacles.extend([
            dot(start).union(dot(turn)),
            dot(turn).union(dot(bend)),
            dot(bend).union(dot(tip)).inset(-3.0, 0.0),
        ]);
        Some(corners)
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
        let ([_, turn, bend, _], style) = (corners, SMALL.color(Color::Red));
        let above = |at: Point| at.offset(0.0, 3.0 - LABEL_RISE);
        let positions = [
            (above(turn.lerp(bend, 0.5)), style.middle()),
            (turn.lerp(bend, 0.5).offset(0.0, LABEL_RISE - 4.0), style.middle()),
            (above(bend), style),
            (Point::new(bend.x, self.area.y + NOTE_HEIGHT / 2.0), style.middle()),
            (Point::new(bend.x, self.area.y + NOTE_HEIGHT / 2.0), style.end()),
        ];
        // Among many operations, only the row above the lanes is free.
        let positions = &positions[if self.is_full { 3 } else { 0 }..];
        // The few operations of a script leave their order plain to see.
        let positions = if self.input.is_scripted { &[] } else { positions };
        let bounds = self.draw_label(scene, &[&text], positions, &self.obstacles);
        let bounds = bounds.unwrap_or(Rect::around(bend, 3.0, 3.0));
        scene.add_hit(
            Hit::pointer_only(HistoryTarget::Explanation, label, bounds).symbol("witness"),
        );
    }

    /// Draws the longest of `texts` that covers no obstacle at one of `positions`, and returns its
    /// rectangle.
    fn draw_label(
        &self,
        scene: &mut Scene,
        texts: &[&str],
        positions: &[(Point, TextStyle)],
        obstacles: &[Rect],
    ) -> Option<Rect> {
        let mut choices =
            texts.iter().flat_map(|text| positions.iter().map(move |it| (*text, *it)));
        let (text, (at, style)) = choices.find(|(text, (at, style))| {
            let rect = extent(*at, text, *style);
            self.area.covers(rect)
                && obstacles.iter().all(|obstacle| !obstacle.overlaps(rect.inset(-2.0, 0.0)))
                && is_free(scene, rect.inset(-LABEL_GAP, -1.0))
        })?;
        if obstacles.is_empty() {
            scene.rect(extent(at, text, style).inset(-3.0, -1.0), 3.0, Style::fill(Color::Surface));
        }
        try_fit(scene, self.area, at, &[text], style)
    }

    /// Marks the time at which each visible operation may have taken effect.
    fn draw_points(&self, scene: &mut Scene) {
        let end = Time::us(self.lanes.to_us).min(self.input.snapshot.at);
        let is_visible = |at: &Time| (Time::us(self.lanes.from_us)..=end).contains(at);
        for bar in &self.bars {
            let point = self.input.analysis.points().get(bar.index).copied().flatten();
            let Some(x) = point.filter(is_visible).map(|at| self.x(at)) else { continue };
            draw_linearization_point(scene, x, bar.rect);
            let label = tr!("The operation may have taken effect at this time.");
            let bounds = Rect::new(x - 3.0, bar.rect.bottom(), 6.0, 7.0);
            let hit = Hit::pointer_only(HistoryTarget::LinearizationPoint, label, bounds);
            scene.add_hit(hit.symbol("point"));
        }
    }

    /// Draws a bar, with its label if it is a box.
    fn draw_body(&self, scene: &mut Scene, bar: &Bar) {
        let Bar { rect, color, .. } = *bar;
        let outcome = self.input.analysis.operations()[bar.index].ended_by(self.input.snapshot.at);
        let shade = if color == Color::Ink { Color::Gray } else { color };
        let Some(wording) = bar.inner_label else {
            let alpha = if outcome.is_some() && color != Color::Ink { 255 } else { 140 };
            return scene.rect(rect, rect.h / 2.0, Style::fill(shade).alpha(alpha));
        };
        let outline = Style::stroke(shade, if color == Color::Red { 2.5 } else { 1.5 });
        let style = label_style(color).middle();
        let (body, style) = match outcome {
            None => (outline.dashed().filled(Color::Surface), style),
            Some(Outcome::Written) if color == Color::Blue => {
                (outline.filled(color), style.color(Color::Surface))
            }
            Some(_) => (outline.filled(Color::Surface), style),
        };
        scene.rect(rect, 5.0, body);
        let item = scene.items.len();
        scene.fit_text(rect, &[&bar.labels[wording]], style);
        // If an author's name for the value does not fit, the verb is shortened first.
        let operation = &self.input.analysis.operations()[bar.index];
        let short = text::abbreviated_operation(operation, self.input.snapshot.at);
        let is_shortest = wording + 1 == bar.labels.len();
        scene.abbreviations.extend(short.filter(|_| is_shortest).map(|short| (item, short)));
    }

    /// Labels a slim bar, and adds the hit region of any bar. A required label may cover other bars.
    fn label_bar(&self, scene: &mut Scene, bar: &Bar, is_required: bool) {
        let (texts, style) = (bar.labels.each_ref().map(String::as_str), label_style(bar.color));
        let (rect, mut label) = (bar.rect, None);
        if bar.inner_label.is_none() {
            let y = rect.center().y - if self.is_tall() { LABEL_RISE } else { 0.0 };
            let positions = [
                (rect.center().x, style.middle()),
                (rect.x, style),
                ((rect.right() + 24.0).min(self.area.right() - 3.0), style.end()),
                (rect.right() - 3.0, style.end()),
                (rect.x - LABEL_GAP, style.end()),
                (rect.right() + LABEL_GAP, style),
            ];
            let positions = positions.map(|(x, style)| (Point::new(x, y), style));
            label = self.draw_label(scene, &texts, &positions, &self.obstacles);
            if label.is_none() && is_required {
                label = self.draw_label(scene, &texts[1..], &positions[4..], &[]);
                if label.is_none() {
                    scene.report_dropped(&texts);
                }
            }
        }
        let op = &self.input.analysis.operations()[bar.index];
        let symbol = bar_symbol(op.op, op.ended_by(self.input.snapshot.at), bar.is_witness);
        let bounds = label.map_or(rect, |label| label.union(rect));
        let hit = Hit::pointer_only(RunTarget::Operation(bar.index), texts[0], bounds);
        scene.add_hit(hit.symbol(symbol));
    }
}

/// Returns the labels of an operation without the word "stale".
fn plain_labels(op: &ClientOperation, now: Time) -> [String; 3] {
    text::operation_labels(&ClientOperation { stale: None, inversion: None, ..op.clone() }, now)
}

/// Returns the style of the label of an operation with this colour.
fn label_style(color: Color) -> TextStyle {
    match color {
        Color::Red => SMALL.bold().color(color),
        Color::Ink => SMALL.muted(),
        _ => SMALL.color(color),
    }
}
