//! The parts of a map that only the main run has: faults, other requests and selectable objects.

use super::Places;
use crate::followed_request::FollowedRequest;
use crate::store::AnyStore;
use diagram_kit::cast::{self, Message, Status};
use diagram_kit::parts::text::{attributes, replica};
use diagram_kit::plot::Plot;
use diagram_kit::target::{ClusterTarget, MapTarget};
use figure::RunTarget;
use figure::run::{FaultEvent, Run as _};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use scene::{Color, Hit, Point, Rect, Scene, Style, Target};
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::{
    ClientOperation, ClusterMonitor, ClusterReport, Outage, Role, Run, draw_partition_mark,
};
use store_kit::geography::Sites;

/// The main run at the playhead.
pub struct Live<'a> {
    run: &'a Run<AnyStore>,
    monitor: &'a ClusterMonitor,
    /// The report up to the playhead.
    pub report: ClusterReport<'a>,
    outages: Vec<Outage>,
}

impl<'a> Live<'a> {
    /// Reads the state at the playhead.
    pub fn new(run: &'a Run<AnyStore>, monitor: &'a ClusterMonitor) -> Self {
        let report = monitor.report(run, monitor.snapshot().at);
        Self { run, monitor, report, outages: report.record.outages(Time::MAX) }
    }

    /// Returns the replicas that act as leader.
    pub fn leaders(&self) -> NodeSet {
        let snapshot = self.monitor.snapshot();
        let is_leader = |id: &NodeId| snapshot.nodes[id.index()].server.role == Role::Leader;
        snapshot.all_servers().iter().filter(is_leader).collect()
    }

    /// Returns the number of messages that were lost at random so far, and the number of crashes.
    pub fn fault_counts(&self) -> (usize, usize) {
        let all = self.run.faults().unwrap_or_default();
        let past = || all.iter().take_while(|(at, _)| *at <= self.report.now).map(|(_, it)| *it);
        let losses = past().filter(|it| matches!(it, FaultEvent::RandomLoss(_))).count();
        (losses, past().filter(|it| *it == FaultEvent::Crash).count())
    }

    pub(super) fn status(&self, node: NodeId) -> Status {
        match self.outages.iter().find(|it| it.covers(node, self.report.now)) {
            Some(outage) if outage.is_crash => Status::Crashed,
            Some(_) => Status::Paused,
            None => Status::Running,
        }
    }

    pub(super) fn was_down(&self, node: NodeId) -> bool {
        self.status(node) != Status::Crashed
            && self
                .outages
                .iter()
                .any(|it| it.node == node && it.is_crash && it.to <= self.report.now)
    }

    /// Makes a replica or a user selectable.
    pub(super) fn add_node(
        &self,
        sites: &Sites,
        id: NodeId,
        is_leader: bool,
        body: Rect,
        scene: &mut Scene,
    ) {
        let is_user = id.index() >= sites.servers.len();
        let (symbol, state) = match self.status(id) {
            Status::Crashed => ("crashed", tr!("crashed")),
            Status::Paused => ("paused", tr!("paused")),
            _ if is_user => ("client", ""),
            _ if is_leader => ("leader", tr!("leader")),
            _ => ("replica", if self.was_down(id) { tr!("was down") } else { "" }),
        };
        if self.monitor.selected().contains(id) {
            scene.circle(
                body.center(),
                body.w / 2.0 + 8.0,
                Style::stroke(Color::Cyan, 2.0).dashed(),
            );
        }
        let name = if is_user { self.report.name(id) } else { replica(id) };
        let label = attributes(&[&name, sites.region_name_of(id), state]);
        scene.add_hit(Hit::new(self.report.actor(id), label, body).symbol(symbol));
    }

    /// Draws the blocked links, and the regions to which a replica can move.
    pub(super) fn draw_network(&self, sites: &Sites, places: &Places, scene: &mut Scene) {
        let snapshot = self.monitor.snapshot();
        let (servers, blocked) = (snapshot.all_servers(), &snapshot.blocked_links);
        for (a, b) in servers.iter().flat_map(|b| (0..b.0).map(move |a| (NodeId(a), b))) {
            if blocked.is_blocked(a, b) || blocked.is_blocked(b, a) {
                let (from, to) = (places.nodes[a.index()], places.nodes[b.index()]);
                let rect = Rect::around(from.lerp(to, 0.5), 6.0, 8.0);
                scene.line(from, to, Style::stroke(Color::Red, 1.0).dashed());
                draw_partition_mark(scene, rect.center());
                let label = tr!("Messages between these regions are lost.");
                scene.add_hit(
                    Hit::pointer_only(ClusterTarget::Partition, label, rect).symbol("cut"),
                );
            }
        }
        for (region, at) in places.regions.iter().enumerate() {
            if !scene.print && !sites.servers.contains(&region) {
                for (dx, dy) in [(5.0, 0.0), (0.0, 5.0)] {
                    scene.line(
                        at.offset(-dx, -dy),
                        at.offset(dx, dy),
                        Style::stroke(Color::Gray, 1.5),
                    );
                }
                let label =
                    tr!("{name}: no replica", name = sites.matrix.regions()[region].label());
                let rect = Rect::around(*at, 9.0, 9.0);
                scene.add_hit(Hit::new(MapTarget::Region(region), label, rect).symbol("region"));
            }
        }
    }

    /// Draws the messages and the user that the caption is about, if they are not the followed
    /// request's.
    pub(super) fn draw_other_requests(
        &self,
        followed_request: Option<&FollowedRequest>,
        places: &Places,
        room: &mut Plot,
        scene: &mut Scene,
    ) {
        let (snapshot, now) = (self.monitor.snapshot(), self.report.now);
        let is_subject = |id: NodeId| scene.beat.actors == [self.report.actor(id)];
        let user = NodeSet::first(places.nodes.len()).iter().find(|id| is_subject(*id));
        let latest = self
            .report
            .operations()
            .iter()
            .rfind(|it| Some(it.id.client) == user && it.ended_by(now).is_some());
        let is_notable = |it: &&ClientOperation| {
            let is_followed = followed_request
                .is_some_and(|followed_request| followed_request.request.id.client == it.id.client);
            !is_followed || !it.answered_by(now)
        };
        if let Some(request) = latest.filter(is_notable) {
            let outcome = ClientBox::new(std::slice::from_ref(request), request.id.client, now);
            let (at, toward) =
                (places.body(request.id.client).center(), Point::new(0.0, places.radius + 3.0));
            room.draw_label(scene, (&outcome.activity[0], outcome.color), &[at], toward);
        }
        for flight in &snapshot.in_flight {
            let target: Target = RunTarget::Message(flight.id).into();
            let is_drawn =
                followed_request.is_some_and(|it| it.messages.iter().any(|it| it.id == flight.id));
            if !is_drawn && scene.beat.key_messages.contains(&target) {
                let message =
                    Message { target, value: self.monitor.message_token(self.run, flight.id) };
                let path = places.path(flight.ends, flight.will_be_lost);
                let rect = message.draw(scene, path, cast::progress(flight.sent, flight.due, now));
                scene.add_hit(Hit::pointer_only(message.target, tr!("message"), rect));
            }
        }
    }
}
