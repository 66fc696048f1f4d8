//! Draws the timeline of the main picture: the leases and pauses of the latest holders, and the
//! writes that reach the storage.
//!
//! Time runs to the right. The storage's lane lies between those of the first two replicas, and
//! each write is an arrow to it. Raft has no storage lane. The last *late* action, which took
//! effect after its lease had ended, and the last rejected request are annotated.
//!
//! A `lease` is an index into the ledger's evidence, and its epoch is its fencing token. An action
//! is `shared` if it took place at the storage. A list of texts has alternatives, longest first.

use super::{ACTIONS_MAX, LARGE_WIDTH, Picture, State, WINDOW_LEASES, draw_tinted_box, text};
use crate::evidence::target::EvidenceTarget;
use crate::kit::cluster::Outage;
use crate::kit::cluster::param_groups::Pace;
use crate::kit::cluster::text::assignment;
use crate::kit::parts::label::first_fit;
use check::analysis::evidence::{ActionKind, ActionRecord};
use figure::RunTarget;
use machine::{NodeId, Time};
use protocols::store::any::Either;
use protocols::store::client::{Op, OpId, WireMessage};
use protocols::store::lock::PeerMessage;
use scene::layout::Lanes;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, number};

/// The largest number of writes that get an arrow. With more in view, only the last one does.
const ARROWS_MAX: usize = 4;
/// The smallest height at which the timeline has larger text and a third replica.
const LARGE_HEIGHT: f32 = 320.0;
/// The width below which the lanes' names get less room.
const NARROW_WIDTH: f32 = 560.0;
const RIGHT_MARGIN: f32 = 18.0;
const AXIS_HEIGHT: f32 = 28.0;
/// The smallest distance between two ticks.
const TICK_SPACING: f32 = 64.0;
/// The distance between an annotation and the point that it describes.
const ANNOTATION_GAP: f32 = 10.0;
/// The width above which the bar of a stored value gets a label.
const VALUE_LABEL_WIDTH: f32 = 30.0;
/// The width from which the bar of a crash or a pause has room for its symbol.
const SYMBOL_WIDTH: f32 = 12.0;
/// The storage's lane, which lies between those of the first two replicas.
const STORAGE_LANE: usize = 1;

struct Timeline<'a> {
    picture: &'a Picture<'a>,
    lanes: Lanes,
    /// The replicas that have a lane, from the top.
    replicas: Vec<NodeId>,
    bar_height: f32,
    text_style: TextStyle,
}

/// Draws the timeline into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, zoom: f32, scene: &mut Scene) {
    let params = picture.context.params;
    let default_window = (params.lease * WINDOW_LEASES).max(Time::s(4));
    // A script that has been stretched keeps its pause in view.
    let is_scripted = params.clients.pace == Pace::Manual;
    let needed = if is_scripted { picture.now.min(default_window * 3) } else { Time::ZERO };
    let default_window = default_window.max(needed);
    let zoomed_us = default_window.as_us() as f32 * zoom;
    let window = Time::us(zoomed_us as u64).min(params.length).max(Time::ms(1));
    let from = picture.now.saturating_sub(window);
    let is_large = area.h >= LARGE_HEIGHT && area.w >= LARGE_WIDTH;
    let replicas_max = if is_large || picture.is_raft() { 3 } else { 2 };
    let replicas = latest_holders(picture, from, replicas_max);
    let names_width = if area.w < NARROW_WIDTH { 76.0 } else { 96.0 };
    let width = (area.w - names_width - RIGHT_MARGIN).max(1.0);
    let height = (area.h - AXIS_HEIGHT).max(1.0);
    let storage_lanes = usize::from(!picture.is_raft());
    let lanes = Lanes {
        rect: Rect::new(area.x + names_width, area.y, width, height),
        count: replicas.len().max(2) + storage_lanes,
        from_us: from.as_us(),
        to_us: (from + window).as_us(),
    };
    let bar_height = (lanes.height() * 0.38).min(44.0);
    let text_style = TextStyle::new(if is_large { 15.0 } else { 13.0 });
    let timeline = Timeline { picture, lanes, replicas, bar_height, text_style };
    timeline.draw_axis(scene);
    for &replica in &timeline.replicas {
        timeline.draw_replica(scene, replica);
    }
    if !picture.is_raft() {
        timeline.draw_storage(scene);
    }
    timeline.draw_interrupted_check(scene);
    timeline.draw_late_action(scene);
    timeline.draw_rejection(scene);
    timeline.draw_writes(scene);
}

/// Returns up to `count` replicas that have held or used a lease since `from`, in order of their
/// names. The last replica that acted too late is always included.
fn latest_holders(picture: &Picture<'_>, from: Time, count: usize) -> Vec<NodeId> {
    let ledger = picture.ledger;
    let late = ledger
        .late_actions()
        .last()
        .filter(|action| action.at >= from)
        .map(|action| action.evidence);
    let relied = ledger
        .reliances
        .iter()
        .rev()
        .filter(|reliance| reliance.until >= from)
        .map(|reliance| reliance.evidence);
    let newest = ledger.evidence.len().checked_sub(1);
    let by_priority = late.into_iter().chain(newest).chain(relied);
    let mut replicas = Vec::new();
    for replica in by_priority.map(|lease| ledger.evidence[lease].holder) {
        if replicas.len() < count && !replicas.contains(&replica) {
            replicas.insert(replicas.partition_point(|other| *other < replica), replica);
        }
    }
    if replicas.is_empty() { vec![NodeId(0)] } else { replicas }
}

impl Timeline<'_> {
    /// Returns the middle of a lane's bars, which is lowered to leave room for pauses above them.
    fn y(&self, lane: usize) -> f32 {
        self.lanes.y(lane) + self.lanes.height() * 0.12
    }

    /// Returns the middle of a replica's lane, or `None` if the replica has no lane.
    fn replica_y(&self, replica: NodeId) -> Option<f32> {
        let index = self.replicas.iter().position(|other| *other == replica)?;
        let is_below_storage = index >= STORAGE_LANE && !self.picture.is_raft();
        Some(self.y(if is_below_storage { index + 1 } else { index }))
    }

    /// Returns the position of a moment on the lane of a lease's holder, if it is in view.
    fn point(&self, lease: usize, at: Time) -> Option<Point> {
        let y = self.replica_y(self.picture.ledger.evidence[lease].holder)?;
        (at.as_us() >= self.lanes.from_us).then(|| Point::new(self.lanes.x(at.as_us()), y))
    }

    /// Returns the visible part of a bar.
    fn bar_rect(&self, y: f32, from: Time, to: Time) -> Option<Rect> {
        let left = self.lanes.x(from.as_us()).max(self.lanes.rect.x);
        let width = self.lanes.x(to.as_us()) - left;
        (width > 0.0).then(|| Rect::new(left, y - self.bar_height / 2.0, width, self.bar_height))
    }

    fn label(&self, scene: &mut Scene, rect: Rect, texts: &[&str]) {
        first_fit(scene, rect.inset(3.0, 0.0), rect.center(), texts, self.text_style.middle());
    }

    /// Labels a crash or a pause. A short one gets smaller text, or else its symbol.
    fn label_outage(&self, scene: &mut Scene, rect: Rect, texts: [&str; 2], is_crash: bool) {
        let is_labelled = [self.text_style, TextStyle::new(13.0)].into_iter().any(|style| {
            first_fit(scene, rect.inset(3.0, 0.0), rect.center(), &texts, style.middle()).is_some()
        });
        if !is_labelled && rect.w >= SYMBOL_WIDTH {
            let shape = if is_crash { Shape::Cross } else { Shape::Bars };
            scene.mark(rect.center(), shape, 4.0, Style::stroke(Token::Ink, 1.5));
        }
    }

    fn draw_axis(&self, scene: &mut Scene) {
        let (rect, style) = (self.lanes.rect, Style::stroke(Token::Line, 1.25));
        let (y, text_style) = (rect.bottom() + 2.0, TextStyle::new(13.0).muted());
        scene.line(Point::new(rect.x, y), Point::new(rect.right(), y), style);
        first_fit(
            scene,
            scene.bounds(),
            Point::new(rect.x - 28.0, y + 14.0),
            &["Time"],
            text_style.end(),
        );
        scene.time_axis = Some((self.lanes.from_us, self.lanes.to_us));
        for tick in self.lanes.ticks(TICK_SPACING) {
            let at = Point::new(tick.x, y);
            scene.line(at, at.offset(0.0, 4.0), style);
            first_fit(
                scene,
                scene.bounds(),
                at.offset(0.0, 14.0),
                &[&tick.label],
                text_style.middle(),
            );
        }
    }

    /// Draws the name of a lane, which opens the menu of its process.
    fn draw_name(&self, scene: &mut Scene, y: f32, name: &str, node: NodeId) {
        let x = self.lanes.rect.x;
        first_fit(
            scene,
            scene.bounds(),
            Point::new(x - 8.0, y),
            &[name],
            self.text_style.bold().end(),
        );
        let hit_area = Rect::new(2.0, y - 12.0, x - 6.0, 24.0);
        scene.add_hit(Hit::new(RunTarget::Process(&node.to_string()), name, hit_area));
    }

    /// Returns true if the holder has relied on a lease, or if its grant may still be on the way.
    fn is_usable(&self, lease: usize) -> bool {
        let (picture, ledger) = (self.picture, &self.picture.ledger);
        let evidence = &ledger.evidence[lease];
        let age = evidence.end_time().unwrap_or(picture.now).saturating_sub(evidence.granted_at);
        age < picture.context.params.network.latency * 2
            || ledger.reliances.iter().any(|reliance| reliance.evidence == lease)
    }

    /// Draws a replica's leases, the periods in which it relied on a lease that had ended, and its
    /// pauses and crashes.
    fn draw_replica(&self, scene: &mut Scene, replica: NodeId) {
        let Some(y) = self.replica_y(replica) else { return };
        let picture = self.picture;
        self.draw_name(scene, y, &format!("Replica {replica}"), replica);
        let leases = picture.ledger.evidence.iter().enumerate();
        for (index, evidence) in leases.filter(|(_, evidence)| evidence.holder == replica) {
            let target = EvidenceTarget::Lease(index);
            if let Some(rect) =
                self.bar_rect(y, evidence.granted_at, evidence.end_time().unwrap_or(picture.now))
            {
                let is_usable = self.is_usable(index);
                draw_tinted_box(
                    scene,
                    rect,
                    if is_usable { Token::Green } else { Token::Gray },
                    1.5,
                );
                let name = text::short_name(evidence);
                let renewals = picture.ledger.renewals.iter().filter(|(_, lease)| *lease == index);
                let long = match renewals.count() {
                    0 | 1 => String::new(),
                    count => format!("{name}, renewed {count} times"),
                };
                if is_usable {
                    self.label(scene, rect, &[&long, &name]);
                } else {
                    let long = format!("{name}: granted, but {replica} cannot rely on it");
                    self.label(scene, rect, &[&long, &format!("{name}: unusable"), &name]);
                }
                scene.add_hit(
                    Hit::pointer_only(target, text::name(evidence), rect).symbol("active"),
                );
            }
            let Some((ended, state)) = evidence.ends.filter(|(_, state)| *state != State::Revoked)
            else {
                continue;
            };
            // The lifecycle ends in that state if the holder still relied on the lease afterwards.
            let overrun = picture.lifecycle(index).pop().filter(|(last, ..)| *last == state);
            if let Some(rect) = overrun.and_then(|(.., until)| self.bar_rect(y, ended, until)) {
                let name = text::state_name(state);
                draw_tinted_box(scene, rect, Token::Red, 1.5);
                let unnoticed = format!("{name}, and {replica} has not noticed");
                let unaware = format!("{name}, but {replica} is unaware");
                self.label(scene, rect.inset(4.0, 0.0), &[&unnoticed, &unaware, name]);
                let label = format!("{}, {name}", text::name(evidence));
                scene.add_hit(
                    Hit::pointer_only(target, label, rect).symbol(text::state_symbol(state)),
                );
            }
        }
        let outages = picture.context.run.record().record.outages(picture.now);
        for &Outage { from, to, is_crash, .. } in outages.iter().filter(|it| it.node == replica) {
            let Some(lane_bar) = self.bar_rect(y, from, to) else { continue };
            let h = (self.bar_height * 0.6).max(18.0);
            let rect = Rect { y: lane_bar.y - h - 3.0, h, ..lane_bar };
            let status = if is_crash { "crashed" } else { "paused" };
            let label = format!("{status} for {}", number::duration((to - from).as_us()));
            draw_tinted_box(scene, rect, Token::Gray, 1.25);
            self.label_outage(scene, rect, [&label, status], is_crash);
            let name = replica.to_string();
            scene.add_hit(Hit::pointer_only(RunTarget::Process(&name), label, rect).symbol(status));
        }
    }

    /// Returns the latest writes with their indices in the ledger, the most recent first.
    fn writes(&self) -> impl Iterator<Item = (usize, &ActionRecord)> {
        let actions = self.picture.ledger.actions.iter().enumerate().rev().take(ACTIONS_MAX);
        actions.filter(|(_, action)| action.act.kind == ActionKind::Write && action.act.shared)
    }

    /// Returns the assignment that a write stored, such as `x = 3`.
    fn value(&self, action: &ActionRecord) -> String {
        let context = &self.picture.context;
        let report = context.monitor.report(context.run, self.picture.now);
        let mut operations = report.operations().iter().rev();
        let found = operations.find(|operation| {
            Some((operation.id.client, operation.id.number)) == action.act.operation
        });
        match found.map(|operation| operation.op) {
            Some(Op::Write(key, value)) => assignment(key, value),
            _ => String::new(),
        }
    }

    /// Draws the stored values, each until the next write.
    fn draw_storage(&self, scene: &mut Scene) {
        let (y, rect) = (self.y(STORAGE_LANE), self.lanes.rect);
        // The ids after the replicas belong to the lock service and the storage, in that order.
        let storage = NodeId(self.picture.context.params.replicas as u8 + 1);
        self.draw_name(scene, y, "Storage", storage);
        let mut until = self.picture.now;
        for (index, action) in self.writes() {
            if let Some(bar) = self.bar_rect(y, action.at, until) {
                let late = action.late.is_some();
                draw_tinted_box(scene, bar, if late { Token::Red } else { Token::Blue }, 1.25);
                if bar.w > VALUE_LABEL_WIDTH {
                    self.label(scene, bar, &[&self.value(action)]);
                }
                let label = text::describe_action(self.picture.ledger, action);
                let hit = Hit::pointer_only(EvidenceTarget::Act(index), label, bar);
                scene.add_hit(hit.symbol(if late { "late" } else { "acted" }));
            }
            until = action.at;
        }
        let empty_until = Point::new(self.lanes.x(until.as_us()).max(rect.x), y);
        scene.line(Point::new(rect.x, y), empty_until, Style::stroke(Token::Line, 1.25));
    }

    /// Draws an arrow from a replica's lane to the storage. Returns the position for its label.
    fn draw_arrow(&self, scene: &mut Scene, from: Point, colour: Token) -> Point {
        // The offset from the middle of the storage's bar to the edge that faces the replica.
        let edge = (self.bar_height / 2.0).copysign(from.y - self.y(STORAGE_LANE));
        let (tail, tip) =
            (from.offset(0.0, -edge), Point::new(from.x, self.y(STORAGE_LANE) + edge));
        scene.line(tail, tip.toward(tail, 4.0), Style::stroke(colour, 2.0));
        let head_length = 8.0_f32.copysign(edge);
        let head = [tip, tip.offset(-5.0, head_length), tip.offset(5.0, head_length)];
        scene.path().polyline(head).close().draw(Style::fill(colour));
        tip.offset(0.0, ((self.lanes.height() - self.bar_height) / 2.0).copysign(edge))
    }

    /// Draws the first of `texts` that fits to the right of `at`, or else to its left.
    fn annotate(&self, scene: &mut Scene, at: Point, texts: &[&str], style: TextStyle) {
        if first_fit(scene, scene.bounds(), at.offset(ANNOTATION_GAP, 0.0), texts, style).is_none()
        {
            self.annotate_left(scene, at, texts, style);
        }
    }

    /// Draws the first of `texts` that fits to the left of `at`.
    fn annotate_left(&self, scene: &mut Scene, at: Point, texts: &[&str], style: TextStyle) {
        let bounds = Rect { x: self.lanes.rect.x - 4.0, ..scene.bounds() };
        first_fit(scene, bounds, at.offset(-ANNOTATION_GAP, 0.0), texts, style.end());
    }

    /// Returns the positions of two lines of text around `at`.
    fn two_lines(&self, at: Point) -> [Point; 2] {
        let half_spacing = 0.62 * self.text_style.font.size;
        [at.offset(0.0, -half_spacing), at.offset(0.0, half_spacing)]
    }

    /// Returns the fencing token of an action, such as `token 2`.
    fn token(&self, action: &ActionRecord) -> String {
        text::epoch(&self.picture.ledger.evidence[action.evidence])
    }

    /// Returns the highest token that the storage had seen before `time`, if it is newer than that
    /// of `lease`.
    fn newer_token(&self, lease: usize, time: Time) -> Option<String> {
        let ledger = self.picture.ledger;
        let stored = ledger.actions.iter().filter(|action| action.act.shared && action.at <= time);
        let newest = stored
            .map(|action| &ledger.evidence[action.evidence])
            .max_by_key(|evidence| evidence.epoch)?;
        (newest.epoch > ledger.evidence[lease].epoch).then(|| text::epoch(newest))
    }

    /// Marks the lease check for the write that reached the storage at `time`. The holder checks
    /// its lease when it receives the request, so a request that waited in a pause gets no mark.
    /// Returns `None` if nothing is drawn.
    fn draw_check(&self, scene: &mut Scene, lease: usize, time: Time) -> Option<()> {
        let (run, holder) = (self.picture.context.run, self.picture.ledger.evidence[lease].holder);
        let arrived = || run.trail().messages().filter(|message| message.lost.is_none());
        // Trace the write back from the storage to the request that caused it.
        let mut stored =
            arrived().filter(|message| message.from == holder && message.ended == time);
        let (write, sent): (OpId, Time) = stored.find_map(|message| match message.msg {
            WireMessage::Peer(Either::Left(PeerMessage::Act(_, id, Some(_)))) => {
                Some((id, message.sent))
            }
            _ => None,
        })?;
        let request = arrived()
            .filter(|message| message.to == holder && message.ended <= sent)
            .find(|message| {
                matches!(message.msg, WireMessage::Request(id, ..)
                | WireMessage::Peer(Either::Left(PeerMessage::Forward(id, _))) if id == write)
            })?;
        let outages = run.record().record.outages(self.picture.now);
        let waited = outages.iter().any(|outage| {
            outage.node == holder && (outage.from..=outage.to).contains(&request.ended)
        });
        self.mark_check(scene, self.point(lease, request.ended).filter(|_| !waited)?);
        Some(())
    }

    /// Marks the lease check for the last write that a pause catches in the holder's buffer. The
    /// mark therefore appears before that write reaches the storage.
    /// Returns `None` if nothing is drawn.
    fn draw_interrupted_check(&self, scene: &mut Scene) -> Option<()> {
        let (context, now) = (&self.picture.context, self.picture.now);
        let buffer_delay = Some(context.params.buffer)
            .filter(|delay| *delay > Time::ZERO && !self.picture.is_raft())?;
        // Look ahead, so that the mark appears at the time of the check, before the pause begins.
        let outages = context.run.record().record.outages(now + buffer_delay);
        let Outage { node: holder, from: paused_at, .. } =
            outages.into_iter().rfind(|outage| !outage.is_crash)?;
        let requests = context.run.trail().messages().filter(|message| {
            let is_write = matches!(
                message.msg,
                WireMessage::Request(_, Op::Write(..), _)
                    | WireMessage::Peer(Either::Left(PeerMessage::Forward(_, Op::Write(..))))
            );
            is_write
                && message.to == holder
                && message.lost.is_none()
                && message.ended < paused_at
                && paused_at < message.ended + buffer_delay
        });
        let checked_at = requests.last()?.ended;
        let ledger = self.picture.ledger;
        let mut relied = ledger
            .reliances
            .iter()
            .filter(|reliance| reliance.from <= checked_at && checked_at < reliance.until);
        let lease =
            relied.rfind(|reliance| ledger.evidence[reliance.evidence].holder == holder)?.evidence;
        self.mark_check(scene, self.point(lease, checked_at)?);
        Some(())
    }

    /// Draws the mark of a lease check above the point `foot` of a lane.
    fn mark_check(&self, scene: &mut Scene, foot: Point) {
        let foot = foot.offset(0.0, -self.bar_height / 2.0);
        let head = foot.offset(0.0, -3.0 - (self.bar_height * 0.3).max(9.0));
        scene.line(foot, head, Style::stroke(Token::Ink, 1.5));
        scene.circle(head, 4.0, Style::fill(Token::Ink));
        let texts = ["checks its lease", "checks lease", "checks"];
        first_fit(scene, scene.bounds(), head.offset(-9.0, 0.0), &texts, self.text_style.end());
    }

    /// Draws an arrow for the visible writes that were made under a valid lease.
    fn draw_writes(&self, scene: &mut Scene) {
        let visible = self
            .writes()
            .filter_map(|(_, action)| Some((action, self.point(action.evidence, action.at)?)));
        let writes: Vec<_> = visible.filter(|(action, _)| action.late.is_none()).collect();
        let count = if writes.len() > ARROWS_MAX { 1 } else { ARROWS_MAX };
        for (action, from) in writes.into_iter().take(count) {
            let at = self.draw_arrow(scene, from, Token::Blue);
            let short = format!("{}, {}", self.value(action), self.token(action));
            let long = format!("writes {} with {}", self.value(action), self.token(action));
            self.annotate(scene, at, &[&long, &short], self.text_style);
        }
    }

    /// Marks the last action on an expired lease.
    fn draw_late_action(&self, scene: &mut Scene) {
        let (ledger, bold) = (self.picture.ledger, self.text_style.bold());
        let late = ledger.actions.iter().enumerate().rfind(|(_, action)| action.late.is_some());
        if let Some((index, action)) = late
            && let Some(from) = self.point(action.evidence, action.at)
        {
            let at = match action.act.shared {
                true => self.draw_arrow(scene, from, Token::Red),
                false => from.offset(0.0, self.bar_height / 2.0 + 12.0),
            };
            scene.circle(from, 6.0, Style::fill(Token::Red).outlined(Token::Surface, 1.5));
            let description = match action.act.kind {
                ActionKind::Write => {
                    format!("writes {} with {}", self.value(action), self.token(action))
                }
                ActionKind::Read => "answers a read".to_owned(),
                ActionKind::Load => "loads the data".to_owned(),
            };
            let delay = number::duration(action.late.unwrap_or(Time::ZERO).as_us());
            let short_delay = format!("{delay} late");
            let red = bold.token(Token::Red);
            let token = self.token(action);
            let [upper, lower] = self.two_lines(at);
            if action.act.shared {
                let short = format!("{}, {token}", self.value(action));
                let short = if action.act.kind == ActionKind::Write { &short } else { &token };
                self.annotate(scene, upper, &[&description, short, &token], red);
                let long_delay = format!("accepted {delay} after expiry");
                self.annotate(scene, lower, &[&long_delay, &short_delay], red);
                if let Some(newer) = self.newer_token(action.evidence, action.at) {
                    self.suggest_fencing(scene, [upper, lower], &newer);
                }
                self.draw_check(scene, action.evidence, action.at);
            } else {
                let long = format!("{description} {delay} after expiry");
                let has_room_on_left = from.x - self.lanes.rect.x > 200.0;
                if has_room_on_left {
                    self.annotate_left(scene, at.offset(16.0, 0.0), &[&long, &short_delay], red);
                } else {
                    self.annotate(scene, at, &[&long, &short_delay], red);
                }
            }
            let hit_area = Rect::around(from, 8.0, 8.0).union(Rect::around(at, 8.0, 8.0));
            let hit = Hit::pointer_only(
                EvidenceTarget::Act(index),
                text::describe_action(ledger, action),
                hit_area,
            );
            scene.add_hit(hit.symbol("late"));
        }
    }

    /// Notes on two lines that the storage could have rejected a late action by its token.
    fn suggest_fencing(&self, scene: &mut Scene, [upper, lower]: [Point; 2], newer_token: &str) {
        let long_text_width = 26.0 * self.text_style.font.size;
        let reason = format!("because it has already seen {newer_token}");
        let (first_line, second_line) = if upper.x - self.lanes.rect.x > long_text_width {
            ("If the storage checked tokens, it would reject this,", reason.as_str())
        } else {
            ("A token check", "would reject it")
        };
        self.annotate_left(scene, upper, &[first_line], self.text_style);
        self.annotate_left(scene, lower, &[second_line], self.text_style);
    }

    /// Marks the last request that the storage rejected.
    fn draw_rejection(&self, scene: &mut Scene) {
        let (ledger, bold) = (self.picture.ledger, self.text_style.bold());
        if let Some(&(time, epoch)) = ledger.refused.last()
            && let Some(lease) =
                ledger.evidence.iter().rposition(|evidence| evidence.epoch == epoch)
            && let Some(from) = self.point(lease, time)
        {
            // The cross stops just short of the storage's bar, on the side of the replica.
            let edge = (self.bar_height / 2.0).copysign(from.y - self.y(STORAGE_LANE));
            let at = Point::new(from.x, self.y(STORAGE_LANE) + edge + 12.0_f32.copysign(edge));
            scene.line(from, at, Style::stroke(Token::Ink, 2.0).dashed());
            scene.mark(at, Shape::Cross, 6.0, Style::stroke(Token::Ink, 2.5));
            let label = format!("Rejected: token {epoch} is too old");
            let [upper, lower] = self.two_lines(at.offset(4.0, 10.0_f32.copysign(edge)));
            let newer = self.newer_token(lease, time).unwrap_or_else(|| "a newer one".to_owned());
            let long_text_width = 14.5 * self.text_style.font.size;
            let is_wide = scene.width - upper.x > long_text_width;
            let (first_line, second_line) = if is_wide {
                (format!("token {epoch} is rejected:"), format!("the storage has seen {newer}"))
            } else {
                (format!("token {epoch}"), "is rejected".to_owned())
            };
            self.annotate(scene, upper, &[&first_line], bold);
            self.annotate(scene, lower, &[&second_line], bold);
            self.draw_check(scene, lease, time);
            let hit = Hit::pointer_only(EvidenceTarget::Refused, label, Rect::around(at, 8.0, 8.0));
            scene.add_hit(hit.symbol("fenced"));
        }
    }
}
