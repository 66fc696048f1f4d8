//! The replicas behind the stores in the main picture, where requests wait and faults strike.
//!
//! They form a small ring. On a phone, they form a row without links.

use super::lanes::Lanes;
use super::layout::Layout;
use diagram_kit::cast::{self, Fill, Node, Side, Status};
use diagram_kit::lanes::{HAIRLINE, LOST};
use diagram_kit::parts::text::name;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::label::try_fit;
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};
use sim::LossReason;
use store_kit::cluster::{self, ClusterMonitor, LoggedMessage, text};

const SMALL: TextStyle = TextStyle::new(13.0).middle();
const LINE_HEIGHT: f32 = 17.0;
const RADIUS: f32 = 10.0;
/// The largest number of replicas that have room for all their links, and for zigzags on them.
const LINKED_MAX: usize = 7;
const ZIGZAGS_MAX: usize = 3;
/// The largest numbers of drawn messages, and of drawn losses.
const MESSAGES_MAX: usize = 24;
const LOSSES_MAX: usize = 6;
/// The number of messages through which a loss is traced back to a request.
const CAUSES_MAX: usize = 6;

/// The id, the sender and the receiver of a lost message.
type Loss = (u32, NodeId, NodeId);

impl Lanes<'_> {
    /// Returns the latest loss on each link between replicas. In a script, it belongs to a request,
    /// or has occurred during a request that failed.
    fn replica_losses(&self, monitor: &ClusterMonitor) -> Vec<Loss> {
        let (log, now) = (&self.report.record.messages, self.report.now);
        let mut losses: Vec<Loss> = Vec::new();
        let mut add = |id, from: NodeId, to: NodeId| {
            let is_new = losses.iter().all(|it| ![(from, to), (to, from)].contains(&(it.1, it.2)));
            if is_new && from.max(to).0 < self.report.names.servers && losses.len() < LOSSES_MAX {
                losses.push((id, from, to));
            }
        };
        for trip in self.recent_trips() {
            let is_own = |lost: &LoggedMessage| {
                let causes = std::iter::successors(Some(lost), |it| log.cause_of(it));
                causes.take(CAUSES_MAX).any(|it| it.operation == Some(trip.request.id))
            };
            for it in log.sent_during(trip.request.invoked, trip.answered).iter().rev() {
                if matches!(it.loss, Some(LossReason::Random | LossReason::Dropped))
                    && it.ended.is_some_and(|at| at <= now.min(trip.answered))
                    && (!trip.request.answered_by(trip.ended) || is_own(it))
                {
                    add(it.id, it.from, it.to);
                }
            }
        }
        if !super::trips::is_scripted(self.report) {
            let snapshot = monitor.snapshot();
            for it in snapshot.ended_messages.iter().rev().take(MESSAGES_MAX) {
                if it.lost && !snapshot.blocked_links.is_blocked(it.ends.0, it.ends.1) {
                    add(it.id, it.ends.0, it.ends.1);
                }
            }
        }
        losses
    }

    /// Returns the replicas that crashed before the latest request ended.
    fn crashed_replicas(&self) -> NodeSet {
        let (report, mut crashed) = (self.report, NodeSet::default());
        let until = self.request().and_then(|it| it.ended).unwrap_or(report.now);
        for outage in report.record.outages(until.min(report.now)) {
            if outage.is_crash && outage.node.0 < report.names.servers {
                crashed.insert(outage.node);
            }
        }
        crashed
    }

    /// Returns two wordings of the most serious fault, which are empty if there is none.
    fn fault_wordings(&self, crashed: NodeSet, has_loss: bool) -> [String; 2] {
        let mut changes = self.report.record.connectivity_changes.iter();
        let network = changes.rfind(|it| it.at <= self.report.now).filter(|it| it.is_partitioned);
        match network {
            Some(it) if it.components.len() > 1 => [tr!("partition"), ""].map(str::to_owned),
            Some(_) => [tr!("link down"), ""].map(str::to_owned),
            None if !crashed.is_empty() => {
                let names = text::list(self.report.names, crashed);
                [tr!("{names} crashed"), tr!("crashed").to_owned()]
            }
            None if has_loss => [tr!("message lost"), tr!("message" => "lost")].map(str::to_owned),
            None => Default::default(),
        }
    }

    /// Draws the replicas with their faults, and the messages for which a request waits.
    pub(super) fn draw_replicas(
        &self,
        layout: &Layout,
        monitor: &ClusterMonitor,
        scene: &mut Scene,
    ) {
        let (area, count) = (layout.replicas, usize::from(self.report.names.servers));
        if area.h < LINE_HEIGHT {
            return;
        }
        let losses = self.replica_losses(monitor);
        let crashed = self.crashed_replicas();
        let faults = self.fault_wordings(crashed, !losses.is_empty());
        let (title, nodes, note) = if scene.is_narrow() {
            let (title, rest) = area.split_left(70.0);
            let (nodes, note) =
                rest.split_left(rest.w * if faults[0].is_empty() { 1.0 } else { 0.65 });
            (title, nodes, note)
        } else {
            let panel = area.centered(area.w, area.w + 2.0 * LINE_HEIGHT);
            for store in &layout.stages[0].services {
                let place = layout.place(*store);
                let (from, to) =
                    (panel.nearest(place.center), place.center.offset(-place.radius, 0.0));
                scene.line(from, to, HAIRLINE.dashed());
            }
            scene.rect(panel, 8.0, Style::fill(Color::Gray).alpha(18));
            let (title, rest) = panel.inset(0.0, 2.0).split_top(LINE_HEIGHT);
            let (nodes, note) = rest.split_top((rest.h - LINE_HEIGHT).max(0.0));
            (title, nodes, note)
        };
        try_fit(scene, title, title.center(), &[tr!("Replicas")], SMALL.muted());
        try_fit(
            scene,
            note,
            note.center(),
            &faults.each_ref().map(String::as_str),
            SMALL.bold().color(Color::Red),
        );
        let reach = (nodes.w.min(nodes.h) / 2.0 - 2.0 * RADIUS).max(1.0);
        let position = |index: usize| {
            if scene.is_narrow() {
                let cell = nodes.column(index, count, 0.0);
                return Point::new(cell.x + (cell.w / 2.0).min(22.0), cell.center().y);
            }
            let (sin, cos) = scene::sin_cos(std::f32::consts::TAU * index as f32 / count as f32);
            nodes.center().offset(-sin * reach, -cos * reach)
        };
        let positions: Vec<_> = (0..count).map(position).collect();
        if !scene.is_narrow() {
            self.draw_network(&positions, &losses, monitor, scene);
        }
        self.draw_nodes(&positions, crashed, area, scene);
    }

    fn draw_network(
        &self,
        positions: &[Point],
        losses: &[Loss],
        monitor: &ClusterMonitor,
        scene: &mut Scene,
    ) {
        let (snapshot, now, names) = (monitor.snapshot(), self.report.now, self.report.names);
        let at = |from: NodeId, to: NodeId, share| {
            positions[from.index()].lerp(positions[to.index()], share)
        };
        for (a, b) in (0..names.servers).flat_map(|a| (0..a).map(move |b| (NodeId(a), NodeId(b)))) {
            let (link, blocked) = ((at(a, b, 0.0), at(a, b, 1.0)), &snapshot.blocked_links);
            if !blocked.is_blocked(a, b) && !blocked.is_blocked(b, a) {
                if positions.len() <= LINKED_MAX {
                    scene.line(link.0, link.1, HAIRLINE);
                }
            } else if positions.len() <= ZIGZAGS_MAX {
                let [from, to] = [-12.0, 12.0].map(|by| cast::aside(at(a, b, 0.5), link, by));
                scene.line(link.0, link.1, HAIRLINE.dashed());
                cast::zigzag(scene, (from, to), 1.0, &[]);
            } else {
                scene.line(link.0, link.1, Style::stroke(Color::Red, 1.0).dashed());
            }
        }
        for &(id, from, to) in losses {
            let area = cast::cross(scene, at(from, to, 0.5));
            let hit = Hit::pointer_only(RunTarget::Message(id), tr!("message lost"), area);
            scene.add_hit(hit.symbol(LOST));
        }
        if !self
            .recent_trips()
            .any(|it| (it.request.invoked + it.delay..it.answered).contains(&now))
        {
            return;
        }
        let internal =
            snapshot.in_flight.iter().filter(|it| it.ends.0.max(it.ends.1).0 < names.servers);
        for message in internal.take(MESSAGES_MAX) {
            let (from, to) = message.ends;
            let area = cast::faint_dot(scene, at(from, to, message.progress(now)));
            let label =
                tr!("Message from {from} to {to}", from = name(names, from), to = name(names, to));
            scene.add_hit(Hit::pointer_only(RunTarget::Message(message.id), label, area));
        }
    }

    /// Returns a replica's value, if the chain has only one store and one key. A write that it has
    /// logged, but cannot return yet, is pale.
    fn replica_value(&self, replica: NodeId) -> Option<cast::Value> {
        let graph = self.canvas.graph;
        if graph.services.stores.len() > 1 || graph.keys > 1 {
            return None;
        }
        let store = graph.standalone.iter().position(|(kind, _)| kind.is_store())? as u8;
        let state = cluster::server(self.canvas.run.playhead(), replica)?;
        let (key, raft) = (self.canvas.key(store), state.store(0).raft());
        let readable = self.canvas.value(store, state)?;
        let mut uncommitted = (raft.commit_index() + 1..=raft.last_index()).rev();
        let write = uncommitted.find_map(|index| raft.log().entry(index)?.command);
        Some(match write.filter(|it| it.key == key && it.value != readable) {
            Some(write) => cast::Value { fill: Fill::Pale, ..self.value(key, write.value) },
            None => self.value(key, readable),
        })
    }

    /// Draws each replica, with its name if that fits into `area`.
    fn draw_nodes(&self, positions: &[Point], crashed: NodeSet, area: Rect, scene: &mut Scene) {
        let (report, world) = (self.report, self.canvas.run.playhead());
        let spacing = positions.get(1).map_or(area.w, |it| it.distance(positions[0]));
        let radius = RADIUS.min(0.4 * spacing).min(area.h / 2.0);
        let has_room = |text: Rect| {
            area.covers(text) && positions.iter().all(|it| text.distance(*it) >= radius)
        };
        for (id, at) in (0..).map(NodeId).zip(positions) {
            let (status, symbol) = match world.state(id) {
                None => (Status::Crashed, "crashed"),
                Some(_) if world.paused(id) => (Status::Paused, "paused"),
                Some(_) => (Status::Running, "replica"),
            };
            let blank = cast::Value { tint: Some(Color::Gray), ..cast::Value::new("", Fill::Pale) };
            let mut value = self.replica_value(id).unwrap_or(blank);
            // An author's name for a value has no room, so only the fill shows such a value.
            let is_named = scene.names.iter().any(|(id, _)| id.parse::<u32>().is_ok());
            if is_named || text_width(&value.text, SMALL.font) > 2.0 * radius - 5.0 {
                value.text.clear();
            }
            if crashed.contains(id) {
                (value.tint, value.fill) = (Some(Color::Red), Fill::Pale);
            }
            let body = Rect::around(*at, radius, radius);
            cast::node_body(scene, body, &value, status);
            let is_right = !scene.is_narrow() && at.x > area.center().x + 1.0;
            let is_low = at.y > area.center().y + 1.0;
            let sides = [
                if is_right { Side::Right } else { Side::Left },
                if is_low { Side::Below } else { Side::Above },
                Side::Right,
            ];
            Node {
                target: report.actor(id),
                name: &report.names.name(id),
                value,
                status,
                // The circle is too small for the tag, so the line of faults names a crash.
                was_down: false,
            }
            .draw_name(scene, body, &sides, &has_room);
            scene.add_hit(Hit::new(report.actor(id), report.name(id), body).symbol(symbol));
        }
    }
}
