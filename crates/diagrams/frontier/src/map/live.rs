//! The parts of a map that only the main run has: faults, other requests and selectable objects.

use super::Places;
use crate::followed_request::FollowedRequest;
use crate::store::AnyStore;
use diagram_kit::cast::Status;
use diagram_kit::parts::text::{attributes, replica};
use diagram_kit::plot::Plot;
use diagram_kit::target::MapTarget;
use figure::run::{FaultEvent, Run as _};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use scene::{Beat, Color, Hit, Point, Rect, Scene, Style};
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::{ClientOperation, ClusterMonitor, ClusterReport, Outage, Role, Run};
use store_kit::geography::Sites;

/// The main run at the playhead.
pub struct Live<'a> {
    pub(super) run: &'a Run<AnyStore>,
    pub(super) monitor: &'a ClusterMonitor,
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

    /// Returns the accessible name and the legend symbol of a replica or a user.
    pub(super) fn describe(
        &self,
        sites: &Sites,
        id: NodeId,
        is_leader: bool,
    ) -> (String, &'static str) {
        let is_user = id.index() >= sites.servers.len();
        let (symbol, state) = match self.status(id) {
            Status::Crashed => ("crashed", tr!("crashed")),
            Status::Paused => ("paused", tr!("paused")),
            _ if is_user => ("client", ""),
            _ if is_leader => ("leader", tr!("leader")),
            _ => ("replica", if self.was_down(id) { tr!("was down") } else { "" }),
        };
        let name = if is_user { self.report.name(id) } else { replica(id) };
        (attributes(&[&name, sites.region_name_of(id), state]), symbol)
    }

    /// Marks the processes that the reader has selected.
    pub(super) fn draw_selection(&self, places: &Places, scene: &mut Scene) {
        for at in self.monitor.selected().iter().filter_map(|id| places.nodes.get(id.index())) {
            scene.circle(*at, places.radius + 8.0, Style::stroke(Color::Cyan, 2.0).dashed());
        }
    }

    /// Draws the regions to which a replica can move.
    pub(super) fn draw_free_regions(&self, sites: &Sites, places: &Places, scene: &mut Scene) {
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

    /// Draws the outcome of the user that the caption is about, unless the map follows that request.
    pub(super) fn draw_other_request(
        &self,
        followed_request: Option<&FollowedRequest>,
        places: &Places,
        room: &mut Plot,
        beat: &Beat,
        scene: &mut Scene,
    ) {
        let now = self.report.now;
        let is_subject = |id: NodeId| beat.actors == [self.report.actor(id)];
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
    }
}
