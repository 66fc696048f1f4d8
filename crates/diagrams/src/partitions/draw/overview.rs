//! The main picture: the five kinds of fault, the messages between two nodes, and a timeline that
//! compares one node's view of the other with the truth.
//!
//! `by` is the monitoring node, and `of` is the monitored node. From the top, the timeline's rows
//! show the link from `of` to `by`, the suspicion level (if there is room), `by`'s opinion of `of`,
//! the true state of `of`, and `of`'s opinion of `by`.

use super::{Picture, cards, wire};
use crate::partitions::ground_truth::{FaultKind, LinkState};
use crate::partitions::params::HeartbeatChoice;
use crate::partitions::target::DetectorTarget;
use figure::{RunTarget, ServerPair};
use machine::{NodeId, Time};
use protocols::detector::estimate::Method;
use scene::layout::Lanes;
use scene::metrics::text_width;
use scene::number::duration;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The highest suspicion level that the curve shows, in thousandths of the threshold.
const LEVEL_MAX: f32 = 1_600.0;
/// The level at which a detector starts to suspect, on the same scale.
const THRESHOLD: f32 = 1_000.0;
/// The width of the row labels in the wide layout.
const GUTTER: f32 = 144.0;
/// The number of times at which the state of the link is sampled across the timeline.
const LINK_SAMPLES: u64 = 800;

/// The width from which the row labels are beside the rows.
const WIDE_WIDTH: f32 = 600.0;
/// The height from which a wide picture also shows the suspicion level.
const TALL_HEIGHT: f32 = 410.0;
/// The space below the timeline.
const AXIS_HEIGHT: f32 = 40.0;
/// The corner radius of a row and of a period in it.
const CORNER_RADIUS: f32 = 3.0;
/// The smallest width of a false suspicion that is marked with a cross.
const CROSS_WIDTH: f32 = 12.0;

/// The start and end of a period.
type Period = (Time, Time);

struct Timeline<'a> {
    picture: &'a Picture<'a>,
    scale: Lanes,
    /// True if the row labels are beside the rows, and false if they are above them.
    wide: bool,
    text: TextStyle,
}

/// Draws the main picture into `canvas`.
pub fn draw(picture: &Picture<'_>, canvas: Rect, zoom: f32, scene: &mut Scene) {
    let (params, now) = (picture.params, picture.now());
    let wide = canvas.w >= WIDE_WIDTH;
    let tall = wide && canvas.h >= TALL_HEIGHT;
    let (margin, gutter) = if wide { (20.0, GUTTER) } else { (8.0, 0.0) };
    let cards_height = if tall { 88.0 } else { 56.0 };
    let cards_area = Rect::new(margin, 8.0, (canvas.w - 2.0 * margin).max(1.0), cards_height);
    cards::draw(FaultKind::of(params), cards_area, scene);

    let default_span = Time::s(20).max(params.timeout * 6).min(params.length);
    let span_us = ((default_span.as_us() as f32 * zoom) as u64).clamp(1, params.length.as_us());
    let (gap, wire_height) = if tall { (10.0, 58.0) } else { (3.0, 48.0) };
    let wire_area = Rect { y: cards_area.bottom() + gap, h: wire_height, ..cards_area };
    wire::draw(picture, wire_area, scene);
    let y = wire_area.bottom() + if wide { gap } else { 0.0 };
    let rect = Rect::new(
        margin + gutter,
        y,
        (cards_area.w - gutter).max(1.0),
        (canvas.h - y - AXIS_HEIGHT).max(1.0),
    );
    let to_us = now.as_us().max(span_us);
    let scale = Lanes { rect, count: 1, from_us: to_us - span_us, to_us };
    let text = TextStyle::new(if wide { 15.0 } else { 13.0 });
    let timeline = Timeline { picture, scale, wide, text };

    let (by, of) = params.pair();
    // The timeline has four rows of unit height, and may have a taller row for the suspicion level.
    let (level_units, total_units) = (1.9, if tall { 5.9 } else { 4.0 });
    let pitch = rect.h / total_units;
    let mut y = rect.y;
    let mut next_row = |units: f32, label: String, scene: &mut Scene| {
        let slot = Rect { y, h: pitch * units, ..rect };
        y = slot.bottom();
        timeline.label_row(slot, label, scene)
    };
    timeline.draw_link(next_row(1.0, format!("Link from {of} to {by}"), scene), scene);
    if tall {
        let fixed = params.method() == Method::Fixed && params.topology == HeartbeatChoice::All;
        let label = if fixed {
            format!("Time since {of}'s last heartbeat")
        } else {
            format!("{by}'s suspicion of {of}")
        };
        timeline.draw_level(next_row(level_units, label, scene), scene);
    }
    timeline.draw_opinion((by, of), next_row(1.0, format!("{by}'s view of {of}"), scene), scene);
    timeline.draw_truth(of, next_row(1.0, format!("The truth about {of}"), scene), scene);
    timeline.draw_opinion((of, by), next_row(1.0, format!("{of}'s view of {by}"), scene), scene);
    timeline.draw_axis(scene);
}

impl Timeline<'_> {
    /// Labels a row, and returns the part of `slot` that is left for its bar.
    fn label_row(&self, slot: Rect, label: String, scene: &mut Scene) -> Rect {
        let style = self.text.bold();
        if !self.wide {
            let (baseline, label_height, label_and_gap) = (14.0, 20.0, 23.0);
            scene.text(Point::new(slot.x, slot.y + baseline), label, style);
            return Rect { y: slot.y + label_height, h: (slot.h - label_and_gap).max(1.0), ..slot };
        }
        let bar = slot.inset(0.0, (slot.h / 4.0).min(5.0));
        let (label_width, line_height) = (132.0, 18.0);
        let lines = scene::metrics::wrap(&label, style.font, label_width);
        let top = bar.center().y - line_height / 2.0 * (lines.len() as f32 - 1.0);
        for (index, line) in lines.into_iter().enumerate() {
            scene.text_middle(
                Point::new(slot.x - GUTTER, top + line_height * index as f32),
                line,
                style,
            );
        }
        bar
    }

    /// Returns the visible part of a period in a row, at least two pixels wide.
    fn period_rect(&self, row: Rect, (from, to): Period) -> Option<Rect> {
        let (from, to) = (from.as_us().max(self.scale.from_us), to.min(self.picture.now()).as_us());
        let x = self.scale.x(from);
        (from < to).then(|| Rect { x, w: (self.scale.x(to) - x).max(2.0), ..row })
    }

    /// Writes the first of `labels` that fits into `rect`. Returns false if none fits.
    fn draw_caption(rect: Rect, labels: &[&str], style: TextStyle, scene: &mut Scene) -> bool {
        let padding = 6.0;
        let fitting = labels.iter().find(|label| text_width(label, style.font) + padding <= rect.w);
        fitting.map(|label| scene.text_middle(rect.center(), *label, style.middle())).is_some()
    }

    fn draw_tinted(&self, rect: Rect, token: Token, labels: &[&str], scene: &mut Scene) {
        let alpha = if token == Token::Yellow { 90 } else { 40 };
        scene.rect(rect, CORNER_RADIUS, Style::fill(token).alpha(alpha));
        scene.rect(rect, CORNER_RADIUS, Style::stroke(token, 1.25));
        Self::draw_caption(rect, labels, self.text, scene);
    }

    /// Draws a period in which a node has crashed, or is believed to have crashed. Returns false if
    /// none of the labels fits.
    fn draw_dark(&self, rect: Rect, labels: &[&str], scene: &mut Scene) -> bool {
        scene.rect(rect, CORNER_RADIUS, Style::fill(Token::Ink));
        Self::draw_caption(rect, labels, self.text.bold().token(Token::Surface), scene)
    }

    /// Classifies the link that carries the selected pair's heartbeats at one moment.
    fn fault_at(&self, at: Time) -> FaultKind {
        let Picture { params, truth, .. } = self.picture;
        let (by, of) = params.pair();
        match truth.link_state((of, by), at) {
            LinkState::Good | LinkState::FlappingUp => FaultKind::Healthy,
            _ if params.flap && truth.network.fault((of, by), at).is_some() => FaultKind::Flapping,
            LinkState::Poor => FaultKind::Degraded,
            LinkState::Dead if truth.link_state((by, of), at) == LinkState::Dead => FaultKind::Full,
            LinkState::Dead => FaultKind::Asymmetric,
        }
    }

    /// Draws the state of the link, sampled about once per pixel.
    fn draw_link(&self, row: Rect, scene: &mut Scene) {
        scene.rect(row, CORNER_RADIUS, Style::fill(Token::Gray).alpha(14));
        let Lanes { from_us, to_us, .. } = self.scale;
        let mut periods: Vec<(FaultKind, Period)> = Vec::new();
        for step in 0..LINK_SAMPLES {
            let [from, to] = [step, step + 1]
                .map(|step| Time::us(from_us + (to_us - from_us) * step / LINK_SAMPLES));
            if from >= self.picture.now() {
                break;
            }
            let kind = self.fault_at(from);
            match periods.last_mut() {
                Some((last_kind, (_, end))) if *last_kind == kind => *end = to,
                _ => periods.push((kind, (from, to))),
            }
        }
        for (kind, period) in periods {
            let labels: &[&str] = match kind {
                FaultKind::Healthy => &["the link works", "works"],
                FaultKind::Degraded => &["this fault adds its own loss or delay", "degraded"],
                FaultKind::Flapping => &["fails"],
                FaultKind::Asymmetric => {
                    &["one-way partition: every message is lost", "one-way partition", "fails"]
                }
                FaultKind::Full => {
                    &["full partition: every message is lost", "full partition", "fails"]
                }
            };
            if let Some(rect) = self.period_rect(row, period) {
                self.draw_tinted(rect, kind.colour(), labels, scene);
            }
        }
        let (by, of) = self.picture.params.pair();
        let target = RunTarget::Link(ServerPair(by.min(of), by.max(of)));
        scene.add_hit(Hit::new(target, format!("Link from {of} to {by}"), row).symbol("state"));
    }

    /// Draws the selected detector's suspicion level and its threshold.
    fn draw_level(&self, row: Rect, scene: &mut Scene) {
        let Picture { params, truth, .. } = self.picture;
        let (method, levels) = (params.method(), &truth.record.levels);
        let y = |level: f32| row.bottom() - row.h * level.min(LEVEL_MAX) / LEVEL_MAX;
        let first = levels.partition_point(|sample| sample.at.as_us() < self.scale.from_us);
        let shown = levels[first..].iter().take_while(|sample| sample.at <= self.picture.now());
        let mut points: Vec<Point> = shown
            .map(|sample| {
                Point::new(
                    self.scale.x(sample.at.as_us()),
                    y(sample.by_method[method as usize].into()),
                )
            })
            .collect();
        let point_distance_min = 1.5;
        points.dedup_by(|next, last| next.distance(*last) < point_distance_min);
        let label = match method {
            Method::Fixed => format!("timeout: {}", duration(params.timeout.as_us())),
            _ => "threshold of the detector".to_owned(),
        };
        let (style, threshold_y) = (TextStyle::new(14.0), y(THRESHOLD));
        // The curve leaves the row at its top, and does not run along that edge.
        let is_clipped = |point: &Point| point.y <= row.y + 0.01;
        // The monitoring node measures nothing while it is down, so a crash interrupts the curve.
        let (by, _) = params.pair();
        let crashes = truth.record.up_periods(by).into_iter().filter_map(|(_, crash)| crash);
        let crashes = crashes.map(Time::as_us).filter(|at| *at >= self.scale.from_us);
        let crash_xs: Vec<f32> = crashes.map(|at| self.scale.x(at)).collect();
        let spans_crash = |a: &Point, b: &Point| crash_xs.iter().any(|x| (a.x..b.x).contains(x));
        let pieces = points.chunk_by(|a, b| !(spans_crash(a, b) || is_clipped(a) && is_clipped(b)));
        for piece in pieces.filter(|piece| piece.len() > 1) {
            scene.path().polyline(piece.iter().copied()).draw(Style::stroke(Token::Ink, 1.5));
            let tip = piece[piece.len() - 1];
            // A point some way back gives the arrowhead a steady direction.
            let tail = piece.iter().rfind(|point| point.distance(tip) > 12.0);
            if let Some(tail) = tail.filter(|_| is_clipped(&tip)) {
                scene.arrow_head(*tail, tip, 5.5, Style::fill(Token::Ink));
            }
        }
        // If the level is above the threshold now, mark where it crossed. Higher means a smaller y.
        let above = points.iter().rev().take_while(|point| point.y <= threshold_y).last();
        if let Some(crossing) = above.map(|point| Point::new(point.x, threshold_y)) {
            scene.circle(crossing, 4.0, Style::fill(Token::Ink));
            let note = "the silence is too long, and looks like a crash";
            let (note_dx, note_dy) = (10.0, 20.0);
            if crossing.x + note_dx + text_width(note, style.font) < row.right() {
                scene.text(crossing.offset(note_dx, note_dy), note, style);
            }
        }
        // The label of the threshold hides the part of the curve behind it.
        let label_background =
            Rect::new(row.x, threshold_y - 20.0, text_width(&label, style.font) + 6.0, 18.0);
        scene.rect(label_background, 0.0, Style::fill(Token::Surface));
        scene.text(Point::new(row.x, threshold_y - 6.0), label, style);
        let ends = [row.x, row.right()].map(|x| Point::new(x, threshold_y));
        scene.line(ends[0], ends[1], Style::stroke(Token::Muted, 1.25).dashed());
        let target = DetectorTarget::Detector(method as usize);
        scene.add_hit(Hit::pointer_only(target, "Suspicion level", row));
    }

    /// Draws the periods in which `by` trusts and suspects `of`, and those in which `by` is down.
    fn draw_opinion(&self, (by, of): (NodeId, NodeId), row: Rect, scene: &mut Scene) {
        scene.rect(row, CORNER_RADIUS, Style::fill(Token::Gray).alpha(14));
        let (record, now) = (self.picture.truth.record, self.picture.now());
        let outputs = record.outputs((by, of), self.picture.params.method(), now);
        let up_periods = record.up_periods(of);
        let (up, crashed) = (format!("believes {of} is up"), format!("believes {of} has crashed"));
        let wrongly = format!("wrongly suspects {of}");
        let (rightly, down) = (format!("rightly suspects {of}"), format!("{by} itself is down"));
        let own_periods = record.up_periods(by);
        for (index, &(start, crash)) in own_periods.iter().enumerate() {
            let end = crash.unwrap_or(now).min(now);
            let restart = own_periods.get(index + 1).map_or(now, |(restart, _)| *restart);
            if let Some(rect) = self.period_rect(row, (end, restart)) {
                let labels = [&*down, &format!("{by} is down")];
                Self::draw_caption(rect, &labels, self.text.muted(), scene);
            }
            let changes = outputs.iter().copied().filter(|(at, _)| (start..end).contains(at));
            // A node starts out trusting. Each change ends one period, and `end` ends the last.
            let mut previous = (start, false);
            for (to, suspects_next) in changes.chain([(end, false)]) {
                let (from, suspects) = previous;
                previous = (to, suspects_next);
                let Some(rect) = self.period_rect(row, (from, to)) else { continue };
                if !suspects {
                    self.draw_tinted(rect, Token::Blue, &[&up, "up"], scene);
                    continue;
                }
                // The suspicion is wrong for as long as it overlaps an up period of the suspect.
                let overlaps = up_periods.iter().map(|(started, crashed_at)| {
                    crashed_at.unwrap_or(to).min(to).saturating_sub(from.max(*started)).as_us()
                });
                let wrong_us: u64 = overlaps.sum();
                let is_mostly_correct = 2 * wrong_us < (to - from).as_us();
                if is_mostly_correct {
                    self.draw_dark(rect, &[&crashed, &rightly, "crashed"], scene);
                    continue;
                }
                let time = duration(wrong_us.next_multiple_of(1_000));
                let long = format!("{crashed}: wrong for {time}");
                let labels = [&*long, &wrongly, "wrong"];
                if !self.draw_dark(rect, &labels, scene) && rect.w >= CROSS_WIDTH {
                    scene.mark(
                        rect.center(),
                        Shape::Cross,
                        4.0,
                        Style::stroke(Token::Surface, 2.0),
                    );
                }
            }
        }
        let target = DetectorTarget::Suspicion(ServerPair(by, of));
        scene.add_hit(Hit::pointer_only(target, format!("{by}'s view of {of}"), row));
    }

    /// Draws the periods in which a node was really up or down.
    fn draw_truth(&self, node: NodeId, row: Rect, scene: &mut Scene) {
        scene.rect(row, CORNER_RADIUS, Style::fill(Token::Gray).alpha(14));
        let (up_periods, now) = (self.picture.truth.record.up_periods(node), self.picture.now());
        for (index, (start, crash)) in up_periods.iter().enumerate() {
            let end = crash.unwrap_or(now);
            if let Some(rect) = self.period_rect(row, (*start, end)) {
                let never_crashed = index == 0 && crash.is_none_or(|at| at > now);
                let plain = format!("{node} is up");
                let labels = [&format!("{plain} the whole time"), &*plain, "up"];
                let labels = if never_crashed { &labels[..] } else { &labels[1..] };
                self.draw_tinted(rect, Token::Blue, labels, scene);
            }
            let restart = up_periods.get(index + 1).map_or(now, |(restart, _)| *restart);
            if let Some(rect) = self.period_rect(row, (end, restart)) {
                self.draw_dark(rect, &[&format!("{node} has crashed"), "crashed"], scene);
            }
        }
        let name = node.to_string();
        let hit = Hit::new(RunTarget::Process(&name), format!("Node {node}"), row);
        scene.add_hit(hit.symbol("process"));
    }

    fn draw_axis(&self, scene: &mut Scene) {
        let rect = self.scale.rect;
        let (y, line) = (rect.bottom() + 1.0, Style::stroke(Token::Muted, 1.0));
        let style = TextStyle::new(13.0).middle().muted();
        scene.line(Point::new(rect.x, y), Point::new(rect.right(), y), line);
        scene.time_axis = Some((self.scale.from_us, self.scale.to_us));
        let (tick_spacing, tick_length, label_drop, title_drop) = (64.0, 4.0, 17.0, 33.0);
        for tick in self.scale.ticks(tick_spacing) {
            scene.line(Point::new(tick.x, y), Point::new(tick.x, y + tick_length), line);
            let half = text_width(&tick.label, style.font) / 2.0 + 2.0;
            let x = tick.x.max(half).min(scene.width - half);
            scene.text(Point::new(x, y + label_drop), tick.label, style);
        }
        scene.text(Point::new(rect.center().x, y + title_drop), "Time", style);
    }
}
