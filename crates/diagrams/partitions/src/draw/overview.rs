//! The panes of the main picture: the five kinds of fault, the messages between two nodes, and a timeline that
//! shows how a silence turns into a belief.
//!
//! `by` is the monitoring node, and `of` is the monitored node. From the top, the timeline's rows
//! show the true state of `of` and its link, the suspicion level, and `by`'s belief about `of`.

use super::{CRASHED, Picture, UP, WRONG, cards, kinds, wire};
use crate::ground_truth::{FaultKind, LinkState};
use crate::params::HeartbeatChoice;
use crate::target::DetectorTarget;
use crate::text;
use diagram_kit::cast::cross;
use diagram_kit::lanes::draw_axis;
use diagram_kit::parts::label::try_fit;
use figure::panes::{Place, SUMMARY};
use figure::{Pane, RunTarget, ServerPair};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::detector::estimate::Method;
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::number::duration;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};

/// The highest suspicion level that the curve shows, in thousandths of the threshold.
const LEVEL_MAX: f32 = 1_600.0;
/// The level at which a detector starts to suspect, on the same scale.
const THRESHOLD: f32 = 1_000.0;
/// The number of times at which the state of the link is sampled across the timeline.
const LINK_SAMPLES: u64 = 800;

/// The corner radius of a row and of a period in it.
const CORNER_RADIUS: f32 = 3.0;
/// The smallest width of a false suspicion that is marked with a cross.
const CROSS_WIDTH: f32 = 12.0;

/// The start and end of a period.
type Period = (Time, Time);

struct Timeline<'a> {
    picture: &'a Picture<'a>,
    scale: Lanes,
    text: TextStyle,
}

/// Declares a pane. The other topics replace the whole picture.
const fn pane(id: &'static str, label: &'static str, size_min: (f32, f32)) -> Pane {
    Pane { when: Some(("topic", "faults")), ..Pane::new(id, label, size_min) }
}

const KINDS: Pane = Pane {
    place: Place::Above(24.0),
    ..pane("kinds", tr!(const "Kinds of fault"), (290.0, 24.0))
        .about(tr!(const "Five buttons choose the kind of network fault."))
};

const STAGE: Pane = Pane {
    place: Place::Above(106.0),
    ..pane("stage", tr!(const "Two nodes"), (290.0, 106.0))
        .about(tr!(const "Two nodes exchange heartbeats, and each trusts or suspects the other."))
};

const TIMELINE: Pane = pane("timeline", tr!(const "Timeline"), (290.0, 140.0))
    .about(tr!(const "A timeline compares the true state of a node with another node's belief."));

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    KINDS,
    STAGE,
    TIMELINE,
    Pane {
        is_default: false,
        controls: &["base", "to"],
        moves: false,
        ..pane(SUMMARY, tr!(const "Summary"), (330.0, 290.0))
            .about(tr!(const "A healthy link and four kinds of fault are seen from both ends."))
    },
];

/// Draws the chosen panes.
pub fn draw(picture: &Picture<'_>, zoom: f32, scene: &mut Scene) {
    let kind = FaultKind::of(picture.params);
    scene.draw_panes(&mut |pane, scene| {
        let area = pane.area.inset(if scene.is_narrow() { 2.0 } else { 10.0 }, 0.0);
        if pane.id == KINDS.id {
            cards::draw(kind, area.centered(area.w, area.h.min(30.0)), scene);
        } else if pane.id == STAGE.id {
            wire::draw(picture, area.centered(area.w, area.h.min(150.0)), scene);
        } else if pane.id == TIMELINE.id {
            draw_timeline(picture, area, zoom, scene);
        } else {
            kinds::draw(picture, scene);
        }
    });
}

fn draw_timeline(picture: &Picture<'_>, timeline: Rect, zoom: f32, scene: &mut Scene) {
    let (params, canvas) = (picture.params, scene.bounds());
    let (margin, names_width, size) =
        if canvas.is_narrow() { (8.0, 70.0, 13.0) } else { (16.0, 106.0, 14.0) };
    let (bar_height, (by, of)) = ((canvas.h * 0.14).clamp(22.0, 40.0), text::ids(params.pair()));
    let rows = [Fixed(bar_height), Share(1.0), Fixed(bar_height), Fixed(14.0)];
    let [truth, level, belief, _] = timeline.rows(rows, (canvas.h * 0.04).min(8.0));
    let is_timeout = params.method() == Method::Fixed && params.topology == HeartbeatChoice::All;
    let level_names: &[&str] = match is_timeout {
        true => &[&tr!("Time since {of}'s last heartbeat"), &tr!("{of}'s silence")],
        false => &[&tr!("{by}'s suspicion of {of}"), tr!("Suspicion")],
    };
    let text = TextStyle::new(size);
    let named: [(Rect, &[&str]); 3] = [
        (truth, &[tr!("In fact")]),
        (level, level_names),
        (belief, &[&tr!("{node} believes", node = by)]),
    ];
    let [truth, level, belief] = named.map(|(row, names)| {
        let [label, bar] = row.columns([Fixed(names_width), Share(1.0)], margin / 2.0);
        scene.fit_text(label, names, text.bold());
        bar
    });
    let default_span = Time::s(20).max(params.timeout * 6).min(params.length);
    let span_us = ((default_span.as_us() as f32 * zoom) as u64).clamp(1, params.length.as_us());
    let to_us = picture.now().as_us().max(span_us);
    let scale = Lanes {
        rect: Rect { h: belief.bottom() - truth.y, ..truth },
        count: 1,
        from_us: to_us - span_us,
        to_us,
    };
    let timeline = Timeline { picture, scale, text };
    timeline.draw_truth(truth, scene);
    timeline.draw_level(level, belief.y, scene);
    timeline.draw_losses(level.bottom(), scene);
    timeline.draw_belief(belief, scene);
    draw_axis(scene, &timeline.scale, canvas, None);
}

impl Timeline<'_> {
    /// Returns the visible part of a period in a row, at least two pixels wide.
    fn period_rect(&self, row: Rect, (from, to): Period) -> Option<Rect> {
        let (from, to) = (from.as_us().max(self.scale.from_us), to.min(self.picture.now()).as_us());
        let x = self.scale.x(from);
        (from < to).then(|| Rect { x, w: (self.scale.x(to) - x).max(2.0), ..row })
    }

    /// Draws a period with the first of `labels` that fits. A short period needs no label, so the
    /// result is false if none fits.
    fn draw_period(&self, rect: Rect, style: Style, labels: &[&str], scene: &mut Scene) -> bool {
        scene.rect(rect, CORNER_RADIUS, style);
        let is_solid = style == WRONG || style == CRASHED;
        let text = if is_solid { self.text.bold().color(Color::Surface) } else { self.text };
        let room = rect.inset((rect.w / 20.0).min(5.0), 0.0);
        rect.w >= CROSS_WIDTH
            && try_fit(scene, room, rect.center(), labels, text.middle()).is_some()
    }

    /// Classifies the link that carries the selected pair's heartbeats at one moment.
    fn fault_at(&self, at: Time) -> FaultKind {
        let Picture { params, truth, .. } = self.picture;
        let (by, of) = params.pair();
        match truth.link_state((of, by), at) {
            LinkState::Good | LinkState::FlappingUp => FaultKind::Healthy,
            LinkState::Poor => FaultKind::Degraded,
            _ if params.flap && truth.network.fault((of, by), at).is_some() => FaultKind::Flapping,
            LinkState::Dead if truth.link_state((by, of), at) == LinkState::Dead => FaultKind::Full,
            LinkState::Dead => FaultKind::Asymmetric,
        }
    }

    /// Draws the true state of the monitored node and of its link, sampled about once per pixel.
    fn draw_truth(&self, row: Rect, scene: &mut Scene) {
        scene.rect(row, CORNER_RADIUS, Style::fill(Color::Gray).alpha(14));
        let (by, of) = self.picture.params.pair();
        let up_periods = self.picture.truth.record.up_periods(of);
        let Lanes { from_us, to_us, .. } = self.scale;
        // The state is `None` while the node is down.
        let mut periods: Vec<(Option<FaultKind>, Period)> = Vec::new();
        for step in 0..LINK_SAMPLES {
            let [from, to] = [step, step + 1]
                .map(|step| Time::us(from_us + (to_us - from_us) * step / LINK_SAMPLES));
            if from >= self.picture.now() {
                break;
            }
            let mut up = up_periods.iter().map(|(start, crash)| *start..crash.unwrap_or(Time::MAX));
            let state = up.any(|period| period.contains(&from)).then(|| self.fault_at(from));
            match periods.last_mut() {
                Some((last_state, (_, end))) if *last_state == state => *end = to,
                _ => periods.push((state, (from, to))),
            }
        }
        for (state, period) in periods {
            let Some(rect) = self.period_rect(row, period) else { continue };
            let (style, long, words) = describe_truth(state, of);
            self.draw_period(rect, style, &[&long, words[0], words[1]], scene);
        }
        let target = RunTarget::Link(ServerPair(by.min(of), by.max(of)));
        let (from, to) = text::ids((of, by));
        scene.add_hit(Hit::new(target, tr!("Link from {from} to {to}"), row).symbol("state"));
    }

    /// Draws the selected detector's suspicion level and its threshold. The last crossing of the
    /// threshold is joined to the row of beliefs, which starts at `beliefs_y`.
    fn draw_level(&self, row: Rect, beliefs_y: f32, scene: &mut Scene) {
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
            Method::Fixed => tr!("timeout: {timeout}", timeout = duration(params.timeout.as_us())),
            Method::Adaptive
            | Method::Additive
            | Method::Normal
            | Method::Exponential
            | Method::Swim => tr!("threshold").to_owned(),
        };
        let (style, threshold_y) = (self.text, y(THRESHOLD));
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
            scene.path().polyline(piece.iter().copied()).draw(Style::stroke(Color::Ink, 1.5));
            let tip = piece[piece.len() - 1];
            // A point some way back gives the arrowhead a steady direction.
            let tail = piece.iter().rfind(|point| point.distance(tip) > 12.0);
            if let Some(tail) = tail.filter(|_| is_clipped(&tip)) {
                scene.arrow_head(*tail, tip, 5.5, Style::fill(Color::Ink));
            }
        }
        // The label of the threshold hides the part of the curve behind it.
        let width = text_width(&label, style.font) + 4.0;
        let room = Rect::new(row.x, threshold_y - 18.0, width.min(row.w), 17.0);
        scene.rect(room, 0.0, Style::fill(Color::Surface));
        scene.fit_text(room, &[&label], style.muted());
        let rise = points.windows(2).rfind(|it| it[0].y > threshold_y && it[1].y <= threshold_y);
        if let Some(crossing) = rise.map(|it| Point::new(it[1].x, threshold_y)) {
            scene.line(
                crossing,
                Point::new(crossing.x, beliefs_y),
                Style::stroke(Color::Ink, 1.25).dotted(),
            );
            scene.circle(crossing, 4.0, Style::fill(Color::Ink));
        }
        if method == Method::Fixed {
            let y = (y(0.43 * THRESHOLD) - 18.0).max(threshold_y + 4.0);
            self.draw_heartbeats(row.bottom(), &points, Rect { y, h: 16.0, ..row }, scene);
        }
        let ends = [row.x, row.right()].map(|x| Point::new(x, threshold_y));
        scene.line(ends[0], ends[1], Style::stroke(Color::Muted, 1.25).dashed());
        let target = DetectorTarget::Detector(method as usize);
        scene.add_hit(Hit::pointer_only(target, tr!("Suspicion level"), row));
    }

    /// Marks the lost messages at the height `y`. A loss has no mark if it changes nothing, because
    /// the monitoring node is down or already suspects the sender.
    fn draw_losses(&self, y: f32, scene: &mut Scene) {
        let (params, record) = (self.picture.params, self.picture.truth.record);
        let (pair, method) = (params.pair(), params.method());
        let period = (Time::us(self.scale.from_us), self.picture.now());
        let is_trusted = |at| {
            !record.down_at(at).contains(pair.0)
                && record.last_change(pair, method, at).is_none_or(|it| !it.note.suspects)
        };
        let lost = record
            .transits(pair, method, period)
            .filter(|it| crate::heartbeats::is_lost(it) && is_trusted(it.due));
        let mut xs: Vec<f32> = lost.map(|it| self.scale.x(it.due.as_us())).collect();
        xs.dedup_by(|next, kept| *next - *kept < CROSS_WIDTH / 2.0);
        for x in xs {
            cross(scene, Point::new(x, y));
        }
    }

    /// Marks the heartbeats that arrived at the height `y`, and names them in `line` if the `curve`
    /// leaves it free.
    fn draw_heartbeats(&self, y: f32, curve: &[Point], line: Rect, scene: &mut Scene) {
        let (picture, from) = (self.picture, Time::us(self.scale.from_us));
        let arrivals =
            picture.truth.record.arrived_heartbeats(picture.params.pair(), from, picture.now());
        let is_sparse = self.scale.x((from + picture.params.heartbeat).as_us()) - line.x > 5.0;
        let mut marks = arrivals.map(|it| Point::new(self.scale.x(it.due.as_us()), y)).peekable();
        let has_heartbeats = marks.peek().is_some();
        for at in marks.take_while(|_| is_sparse) {
            scene.circle(at, (line.w / 200.0).clamp(2.0, 3.0), Style::fill(Color::Green));
        }
        let (_, line) = line.split_left(line.w * 0.07);
        let obstacle = curve.iter().find(|at| at.x >= line.x && at.y < line.bottom());
        let room = Rect { w: obstacle.map_or(line.w, |at| at.x - line.x - 2.0), ..line };
        // A curve that keeps rising leaves no room for this remark.
        if has_heartbeats {
            try_fit(
                scene,
                room,
                Point::new(line.x, line.center().y),
                &[tr!("heartbeats")],
                self.text.muted(),
            );
        }
    }

    /// Draws a suspicion, which is wrong during the suspect's `up_periods` and correct between them.
    fn draw_suspicion(
        &self,
        row: Rect,
        (from, to): Period,
        up_periods: &[(Time, Option<Time>)],
        scene: &mut Scene,
    ) {
        let node = text::id(self.picture.params.pair().1);
        let part = |start: Time, end: Time| self.period_rect(row, (start.max(from), end.min(to)));
        for (index, &(start, crash)) in up_periods.iter().enumerate() {
            let (crash, restart) =
                (crash.unwrap_or(to), up_periods.get(index + 1).map_or(to, |it| it.0));
            if let Some(rect) = part(start, crash) {
                let labels =
                    [&*tr!("{node} has crashed (wrong)"), tr!("crashed (wrong)"), tr!("crashed")];
                if !self.draw_period(rect, WRONG, &labels, scene) && rect.w >= CROSS_WIDTH {
                    let cross = Style::stroke(Color::Surface, 2.0);
                    scene.mark(rect.center(), Shape::Cross, 4.0, cross);
                }
            }
            if let Some(rect) = part(crash, restart) {
                let [long, short] =
                    [tr!("{node} has crashed (correct)"), tr!("{node} has crashed")];
                self.draw_period(rect, CRASHED, &[&long, &short, tr!("crashed")], scene);
            }
        }
    }

    /// Draws the periods in which `by` trusts and suspects `of`, and those in which `by` is down.
    fn draw_belief(&self, row: Rect, scene: &mut Scene) {
        let (by, of) = self.picture.params.pair();
        scene.rect(row, CORNER_RADIUS, Style::fill(Color::Gray).alpha(14));
        let (record, now) = (self.picture.truth.record, self.picture.now());
        let outputs = record.outputs((by, of), self.picture.params.method(), now);
        let up_periods = record.up_periods(of);
        let (monitor, node) = text::ids((by, of));
        let up = tr!("{node} is up");
        let own_periods = record.up_periods(by);
        for (index, &(start, crash)) in own_periods.iter().enumerate() {
            let end = crash.unwrap_or(now).min(now);
            let restart = own_periods.get(index + 1).map_or(now, |(restart, _)| *restart);
            if let Some(rect) = self.period_rect(row, (end, restart)) {
                let labels =
                    [&*tr!("nothing: {monitor} itself is down"), &tr!("{monitor} is down")];
                self.draw_period(rect, Style::stroke(Color::Gray, 1.0).dashed(), &labels, scene);
            }
            let changes = outputs.iter().copied().filter(|(at, _)| (start..end).contains(at));
            // A node starts out trusting. Each change ends one period, and `end` ends the last.
            let mut previous = (start, false);
            for (to, suspects_next) in changes.chain([(end, false)]) {
                let (from, suspects) = previous;
                previous = (to, suspects_next);
                let Some(rect) = self.period_rect(row, (from, to)) else { continue };
                if !suspects {
                    self.draw_period(rect, UP, &[&up, tr!("node" => "up")], scene);
                    continue;
                }
                self.draw_suspicion(row, (from, to), &up_periods, scene);
            }
        }
        let target = DetectorTarget::Suspicion(ServerPair(by, of));
        scene.add_hit(Hit::pointer_only(target, tr!("{monitor}'s view of {node}"), row));
    }
}

/// Returns the style of a period in which `of` is up with this state of its link, or is down. The
/// period's wordings follow, longest first.
fn describe_truth(state: Option<FaultKind>, of: NodeId) -> (Style, String, [&'static str; 2]) {
    let node = text::id(of);
    match state {
        None => (CRASHED, tr!("{node} has crashed"), [tr!("crashed"), tr!("node" => "down")]),
        Some(FaultKind::Healthy) => {
            (UP, String::new(), [tr!("link works"), tr!("link" => "works")])
        }
        Some(FaultKind::Degraded) => (
            Style::fill(Color::Yellow).alpha(110),
            tr!("{node} is up, link is poor"),
            [tr!("poor link"), tr!("link" => "poor")],
        ),
        Some(kind) => (
            Style::fill(kind.colour()).alpha(45),
            tr!("{node} is up, link fails"),
            [tr!("link fails"), tr!("link" => "fails")],
        ),
    }
}
