//! Draws the main picture: the leases and faults of the latest holders, around the stored value.
//!
//! Time runs to the right. The storage's lane lies between those of the first two replicas. With
//! Raft, a majority takes the place of the storage. A replica's faults are on the *outer* side of
//! its lane, which faces away from the storage. The future shows the run's schedule, dashed, but no
//! outcome.

mod actions;
mod heads;
mod leases;
mod messages;
mod notes;

use super::Picture;
use crate::pause;
use crate::target::EvidenceTarget;
use diagram_kit::bars::{self, AXIS_HEIGHT};
use diagram_kit::cast::progress;
use diagram_kit::lanes::HAIRLINE;
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::{NodeId, Time};
use notes::Note;
use scene::layout::Lanes;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, DrawnNetwork, DrawnNode, Hit, Point, Rect, Scene, Style, TextStyle, number};
use sim::{Input, Intervention};
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::{ClientOperation, Outage};
use store_kit::crash_lane;

/// The largest number of replicas that have a lane.
const REPLICAS_MAX: usize = 3;
/// The time in which the lanes make room for one more.
const LANE_GROWTH: Time = Time::ms(150);

struct Timeline<'a> {
    picture: &'a Picture<'a>,
    lanes: Lanes,
    /// The replicas that have a lane, from the top.
    replicas: Vec<NodeId>,
    /// The bar area of the first lane, and the distance to the next.
    first_row: Rect,
    pitch: f32,
    /// The height of the outer side of a lane.
    outer_height: f32,
    /// The pauses and crashes up to the end of the window.
    outages: Vec<Outage>,
    text: TextStyle,
    notes: Vec<Note>,
    /// The shapes that notes must not cover.
    taken: Vec<Rect>,
    /// The nodes that have been drawn.
    nodes: Vec<DrawnNode>,
}

/// Draws the timeline into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, zoom: f32, scene: &mut Scene) {
    let (params, now) = (picture.context.params, picture.now);
    let usual = (params.lease * 7 / 2).max(Time::ms(3_500));
    // A script that has been stretched keeps its pause in view.
    let needed = if params.clients.pace == Pace::Manual { now.min(usual * 3) } else { Time::ZERO };
    let zoomed = Time::us((usual.max(needed).as_us() as f32 * zoom) as u64);
    let window = zoomed.min(params.length).max(Time::ms(1));
    let (from, to) = (now.saturating_sub(window), now.max(window));

    let text = bars::label_style(scene);
    let (margin, heads) = if area.is_narrow() { (4.0, 58.0) } else { (12.0, 4.9 * text.font.size) };
    let [_, plot, _] =
        area.inset(margin, margin * 0.75).columns([Fixed(heads), Share(1.0), Fixed(10.0)], 0.0);
    let (replicas, growth) = holders(picture, from);
    let report = picture.context.monitor.report(picture.context.run, now);
    // Random crashes also hit the servers that have no lane.
    let crash_height = if params.faults.crashes > 0 { crash_lane::HEIGHT } else { 0.0 };
    let [rect, crash_row, _] =
        plot.rows([Share(1.0), Fixed(crash_height), Fixed(AXIS_HEIGHT)], 0.0);
    let (bar_height, outer_height) = ((area.h * 0.125).min(50.0), (area.h * 0.085).min(34.0));
    let gaps = replicas.len().max(2) as f32 + growth;
    let mut timeline = Timeline {
        picture,
        lanes: Lanes { rect, count: 1, from_us: from.as_us(), to_us: to.as_us() },
        replicas,
        first_row: Rect { y: rect.y + outer_height, h: bar_height, ..rect },
        pitch: (rect.h - 2.0 * outer_height - bar_height).max(0.0) / gaps,
        outer_height,
        outages: picture.context.run.record().record.outages(to + Time::us(1)),
        text,
        notes: Vec::new(),
        taken: Vec::new(),
        nodes: Vec::new(),
    };
    bars::draw_axis(scene, &Lanes { rect: rect.union(crash_row), ..timeline.lanes });
    if crash_height > 0.0 {
        let head = Rect { x: rect.x - heads, w: heads, ..crash_row };
        crash_lane::draw(&report, &Lanes { rect: crash_row, ..timeline.lanes }, head, scene);
        timeline.taken.push(head.union(crash_row));
    }
    for replica in timeline.replicas.clone() {
        timeline.draw_replica(scene, replica, heads);
    }
    timeline.draw_actions(scene, heads);
    for (index, input) in picture.context.run.setup().inputs.iter().enumerate() {
        timeline.draw_fault(scene, index, input);
    }
    notes::draw(scene, &timeline.notes, &mut timeline.taken);
    timeline.draw_messages(scene, &report);
    for lease in 0..picture.ledger.evidence.len() {
        timeline.draw_renewals(scene, lease);
    }
    timeline.draw_losses(scene, &report);
    picture.context.play.record(|all| all.push(DrawnNetwork::new(now.as_us(), timeline.nodes)));
}

/// Returns the replicas that have a lane, in the order of their first leases, and the share of a
/// lane that is already set aside for the next holder. These replicas have held or used a lease
/// since `from`, or have failed a scripted request. If they are fewer than two, later holders fill the lanes, and then the replicas
/// that a script uses. The replica of the scheduled pause always has the first lane.
fn holders(picture: &Picture<'_>, from: Time) -> (Vec<NodeId>, f32) {
    let (ledger, all) = (picture.ledger, &picture.whole_run.evidence);
    let late = ledger.late_actions().last().filter(|it| it.at >= from).map(|it| it.evidence);
    let relied = ledger.reliances.iter().rev().filter(|it| it.until >= from).map(|it| it.evidence);
    let past = late.into_iter().chain(ledger.evidence.len().checked_sub(1)).chain(relied);
    let future = || all.iter().skip(ledger.evidence.len());
    let paused = (picture.context.params.pause > Time::ZERO).then_some(pause::REPLICA);
    let candidates = paused.into_iter().chain(past.map(|lease| ledger.evidence[lease].holder));
    let report = picture.context.monitor.report(picture.context.run, picture.now);
    let is_scripted = picture.context.params.clients.pace == Pace::Manual;
    let has_failed = |it: &&ClientOperation| {
        it.invoked >= from && it.ended_by(picture.now).is_some() && !it.answered_by(picture.now)
    };
    let failed = report.operations().iter().take_while(|_| is_scripted).filter(has_failed);
    let candidates = candidates.chain(failed.map(|it| report.receiver(it)));
    let candidates = candidates.map(|replica| (replica, REPLICAS_MAX));
    let homes =
        report.operations().iter().take_while(|_| is_scripted).map(|it| report.receiver(it));
    let fillers =
        future().map(|evidence| evidence.holder).chain(homes).chain([NodeId(0), NodeId(1)]);
    let rank = |replica: NodeId| {
        (
            Some(replica) != paused,
            all.iter().position(|it| it.holder == replica).unwrap_or(all.len()),
        )
    };
    let mut replicas = Vec::new();
    for (replica, limit) in candidates.chain(fillers.map(|replica| (replica, 2))) {
        if replicas.len() < limit && !replicas.contains(&replica) {
            replicas.insert(replicas.partition_point(|it| rank(*it) <= rank(replica)), replica);
        }
    }
    let next = future().find(|it| !replicas.contains(&it.holder)).map(|it| it.granted_at);
    let growth = next.map(|at| progress(at.saturating_sub(LANE_GROWTH), at, picture.now));
    let growth = growth.filter(|_| replicas.len() < REPLICAS_MAX).unwrap_or(0.0);
    (replicas, growth)
}

impl Timeline<'_> {
    fn row(&self, lane: usize) -> Rect {
        Rect { y: self.first_row.y + self.pitch * lane as f32, ..self.first_row }
    }

    fn storage_row(&self) -> Rect {
        self.row(1)
    }

    /// Returns the bar area of a replica's lane, or `None` if the replica has no lane.
    fn replica_row(&self, replica: NodeId) -> Option<Rect> {
        let index = self.replicas.iter().position(|other| *other == replica)?;
        Some(self.row(if index == 0 { 0 } else { index + 1 }))
    }

    /// Returns the position of a moment on a replica's lane, if it is in view.
    fn point(&self, replica: NodeId, at: Time) -> Option<Point> {
        let y = self.replica_row(replica)?.center().y;
        let is_visible = (self.lanes.from_us..=self.lanes.to_us).contains(&at.as_us());
        is_visible.then(|| Point::new(self.lanes.x(at.as_us()), y))
    }

    /// Returns `distance` with the sign that leads from a lane at `y` away from the storage.
    fn outward(&self, y: f32, distance: f32) -> f32 {
        distance.copysign(y - self.storage_row().center().y)
    }

    /// Draws the line of an empty lane.
    fn draw_lane(&mut self, scene: &mut Scene, row: Rect) {
        let y = row.center().y;
        scene.line(Point::new(row.x, y), Point::new(row.right(), y), HAIRLINE.dotted());
        self.taken.push(row.inset(0.0, row.h / 2.0 - 1.0));
    }

    /// Draws a replica with its leases, pauses and crashes.
    fn draw_replica(&mut self, scene: &mut Scene, replica: NodeId, head_width: f32) {
        let Some(row) = self.replica_row(replica) else { return };
        let picture = self.picture;
        self.draw_replica_head(scene, replica, row, head_width);
        self.draw_lane(scene, row);
        for (lease, evidence) in picture.ledger.evidence.iter().enumerate() {
            if evidence.holder == replica {
                self.draw_lease(scene, row, lease);
                self.draw_overrun(scene, row, lease);
            }
        }
        let outages = self.outages.clone();
        for outage in outages.iter().filter(|outage| outage.node == replica) {
            self.draw_outage(scene, row, outage);
        }
    }

    /// Draws a pause or a crash on the outer side of a lane. A short one has its label beside it.
    fn draw_outage(&mut self, scene: &mut Scene, row: Rect, outage: &Outage) {
        let h = (self.outer_height - 5.0).max(1.0);
        let y = row.center().y + self.outward(row.center().y, (row.h + h) / 2.0 + 3.0) - h / 2.0;
        let side = Rect { y, h, ..row };
        let Some(bar) = bars::span(&self.lanes, side, outage.from, outage.to) else { return };
        bars::draw_scheduled_box(scene, bar, Color::Gray, self.lanes.x(self.picture.now.as_us()));
        self.taken.push(bar);
        let (node, name) = (outage.node, marked(outage.node));
        let (symbol, status) =
            if outage.is_crash { ("crashed", tr!("crashed")) } else { ("paused", tr!("paused")) };
        let length = number::duration((outage.to - outage.from).as_us());
        let label = match (outage.from > self.picture.now, outage.to.as_us() > self.lanes.to_us) {
            (true, _) if outage.is_crash => tr!("{name} will crash"),
            (true, _) => tr!("{name} will be paused"),
            (false, true) => status.to_owned(),
            (false, false) if outage.is_crash => tr!("crashed for {length}"),
            (false, false) => tr!("paused for {length}"),
        };
        let hit = Hit::pointer_only(RunTarget::Process(&node.to_string()), &*label, bar);
        if bars::label(scene, bar, &[&label, status], self.text) {
            scene.add_hit(hit.symbol(symbol));
        } else {
            let note =
                Note::new(bar, [label, status.to_owned()], self.text, Some(hit.symbol(symbol)));
            self.notes.push(Note { is_optional: true, ..note });
        }
    }

    /// Marks an intervention on a clock or on the network, at the lane that it concerns.
    fn draw_fault(&mut self, scene: &mut Scene, index: usize, input: &Input) {
        let service = NodeId(self.picture.context.params.replicas as u8);
        let context = &self.picture.context;
        let name = |node| context.monitor.report(context.run, self.picture.now).name(node);
        let (node, long, short) = match &input.intervention {
            Intervention::ClockRate { percent: 100, .. } => return,
            Intervention::ClockRate { node, percent } => {
                let name = name(*node);
                let text = match *percent > 100 {
                    true => tr!("{name}'s clock runs fast"),
                    false => tr!("{name}'s clock runs slow"),
                };
                (*node, text, tr!("clock fault"))
            }
            Intervention::CutLink(a, b) if *a.max(b) == service && !self.picture.is_raft() => {
                (*a.min(b), tr!("cannot renew").to_owned(), tr!("link fails"))
            }
            Intervention::CutLink(a, b) | Intervention::CutOneWay(a, b) => {
                let (from, to) = (name(*a), name(*b));
                (*a, tr!("{from} cannot reach {to}"), tr!("link fails"))
            }
            Intervention::Hold(a, b) => (
                *a,
                tr!("messages from {name} to {to} are held", name = name(*a), to = name(*b)),
                tr!("held"),
            ),
            Intervention::Partition(groups) => {
                let node = groups.first().and_then(|group| group.iter().next()).unwrap_or(service);
                (node, tr!("{name} is partitioned", name = name(node)), tr!("partition"))
            }
            _ => return,
        };
        let lane = if self.replicas.contains(&node) { node } else { self.replicas[0] };
        let Some(foot) = self.point(lane, input.at) else { return };
        let color = if input.at > self.picture.now { Color::Muted } else { Color::Red };
        let (pin, head) =
            self.draw_pin(scene, foot, self.outward(foot.y, self.outer_height / 2.0), color);
        scene.add_hit(Hit::pointer_only(EvidenceTarget::Fault(index), &*long, pin));
        self.notes.push(Note::new(head, [long, short.to_owned()], self.text.color(color), None));
    }

    /// Draws a pin that reaches `length` beyond the bar at `middle`, downwards if that is positive.
    /// Returns the area of the pin and that of its head.
    fn draw_pin(
        &mut self,
        scene: &mut Scene,
        middle: Point,
        length: f32,
        color: Color,
    ) -> (Rect, Rect) {
        let foot = middle.offset(0.0, (self.first_row.h / 2.0).copysign(length));
        let head = Rect::around(foot.offset(0.0, length), 4.0, 4.0);
        // Without a bar, the pin starts on the line of the lane.
        let has_bar = scene.hits.iter().any(|hit| hit.rect.contains(middle));
        let foot = if has_bar { foot } else { middle };
        scene.line(foot, head.center(), Style::stroke(color, 1.5));
        scene.circle(head.center(), 4.0, Style::fill(color));
        let pin = head.union(Rect::around(foot, 1.0, 0.0));
        self.taken.push(pin);
        (pin, head)
    }
}
