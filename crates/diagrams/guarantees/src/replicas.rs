//! The replicas behind the stores in the main picture, where requests wait and faults strike.
//!
//! They form a small ring. On a phone, they form a row without links.

use super::lanes::Lanes;
use super::layout::Layout;
use diagram_kit::cast::{self, Fill, Side, Status};
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::network::{Actor, Body, Network, NodeBody, Role, Transit};
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::label::try_fit;
use scene::metrics::text_width;
use scene::{Color, Playback, Point, Rect, Scene, Style, TextStyle};
use sim::LossReason;
use store_kit::cluster::{self, ClusterMonitor, LoggedMessage, text};

const SMALL: TextStyle = TextStyle::new(13.0).middle();
const LINE_HEIGHT: f32 = 17.0;
const RADIUS: f32 = 10.0;
/// The largest number of replicas that have room for all their links.
const LINKED_MAX: usize = 7;
/// The smallest distance between two replicas that leaves room for a name.
const NAMED_SPACING_MIN: f32 = 36.0;
/// The number of messages through which a loss is traced back to a request.
const CAUSES_MAX: usize = 6;

impl Lanes<'_> {
    /// Returns the losses between replicas that belong to a recent request, or have occurred during
    /// a request that failed.
    fn replica_losses(&self) -> Vec<Transit> {
        let (log, now) = (&self.report.record.messages, self.report.now);
        let mut losses = Vec::new();
        for trip in self.recent_trips() {
            let is_own = |lost: &LoggedMessage| {
                let causes = std::iter::successors(Some(lost), |it| log.cause_of(it));
                causes.take(CAUSES_MAX).any(|it| it.operation == Some(trip.request.id))
            };
            for it in log.sent_during(trip.request.invoked, trip.answered).iter().rev() {
                if matches!(it.loss, Some(LossReason::Random | LossReason::Dropped))
                    && it.from.max(it.to).0 < self.report.names.servers
                    && it.ended.is_some_and(|at| at <= now.min(trip.answered))
                    && (!trip.request.answered_by(trip.ended) || is_own(it))
                {
                    losses.push(it.followed(""));
                }
            }
        }
        losses
    }

    /// Returns two wordings of the most serious present fault, which are empty if there is none.
    fn fault_wordings(&self, crashed: NodeSet, has_loss: bool) -> [String; 2] {
        let network = self.report.record.connectivity_at(self.report.now);
        match Some(network).filter(|it| it.is_partitioned) {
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
        play: Playback<'_>,
        scene: &mut Scene,
    ) {
        let (area, count) = (layout.replicas, usize::from(self.report.names.servers));
        if area.h < LINE_HEIGHT {
            return;
        }
        let losses = self.replica_losses();
        let crashed = self.report.crashed_servers(self.report.now);
        let is_down = |id: &NodeId| self.canvas.run.playhead().state(*id).is_none();
        let faults =
            self.fault_wordings(crashed.iter().filter(is_down).collect(), !losses.is_empty());
        let (title, nodes, note) = if scene.is_narrow() {
            let (title, rest) = area.split_left(70.0);
            let (nodes, note) = rest.split_left(rest.w * 0.65);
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
        let wordings = faults.each_ref().map(String::as_str);
        try_fit(scene, note, note.center(), &wordings, SMALL.bold().color(Color::Red));
        let reach = (nodes.w.min(nodes.h) / 2.0 - 2.0 * RADIUS - 4.0).max(1.0);
        let position = |index: usize| {
            if scene.is_narrow() {
                let cell = nodes.column(index, count, 0.0);
                return Point::new(cell.x + (cell.w / 2.0).min(22.0), cell.center().y);
            }
            let (sin, cos) = scene::sin_cos(std::f32::consts::TAU * index as f32 / count as f32);
            nodes.center().offset(-sin * reach, -cos * reach)
        };
        let positions: Vec<_> = (0..count).map(position).collect();
        let (snapshot, report) = (monitor.snapshot(), self.report);
        let is_waiting = self
            .recent_trips()
            .any(|it| (it.request.invoked + it.delay..it.answered).contains(&report.now));
        let is_steady = !super::trips::is_scripted(report);
        let mut messages = snapshot.transits(&|_, _| Role::Routine);
        messages.retain(|it| {
            it.ends.0.max(it.ends.1).index() < count
                && if it.ended > report.now { is_waiting } else { is_steady }
        });
        messages.extend(losses);
        let pairs =
            snapshot.all_servers().iter().flat_map(|b| (0..b.0).map(move |a| (NodeId(a), b)));
        let network = Network {
            now: report.now,
            area: nodes,
            actors: self.replica_actors(&positions, crashed, nodes, scene),
            links: pairs.filter(|_| !scene.is_narrow() && count <= LINKED_MAX).collect(),
            is_blocked: &|from, to| snapshot.blocked_links.is_blocked(from, to),
            changed_at: report.record.connectivity_at(report.now).at,
            messages,
            token: &|_| cast::Value::default(),
            names_partition: false,
            is_main_run: true,
            play,
        };
        network.draw(scene, &mut |_| {});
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

    /// Returns the replicas at these positions. Only a few have room for their names.
    fn replica_actors(
        &self,
        positions: &[Point],
        crashed: NodeSet,
        area: Rect,
        scene: &Scene,
    ) -> Vec<Actor> {
        let (report, world) = (self.report, self.canvas.run.playhead());
        let spacing = positions.get(1).map_or(area.w, |it| it.distance(positions[0]));
        let radius = RADIUS.min(0.4 * spacing).min(area.h / 2.0);
        let actor = |(id, at): (NodeId, &Point)| {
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
            let is_right = !scene.is_narrow() && at.x > area.center().x + 1.0;
            let body = Body::Node(NodeBody {
                at: *at,
                radius,
                captions: Vec::from_iter((spacing >= NAMED_SPACING_MIN).then(|| id.to_string())),
                side: if is_right { Side::Right } else { Side::Left },
                value,
                status,
                was_down: crashed.contains(id),
                is_leader: false,
            });
            let (target, name) = (report.actor(id), report.name(id));
            Actor { id, target, label: name.clone(), name, symbol, body }
        };
        (0..).map(NodeId).zip(positions).map(actor).collect()
    }
}
