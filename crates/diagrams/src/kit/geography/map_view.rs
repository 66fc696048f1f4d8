//! The map view of a run: the replicas in their regions, the messages in flight, and the messages
//! that the last response waited for.
//!
//! One client, labelled "You", belongs to the reader. The *critical path* of its request is the
//! chain of messages that the response waited for. `locations` is indexed by region.

use super::{Map, Projection, Sites};
use crate::kit::cluster::{
    ClientOperation, ClusterMonitor, EndedMessage, InFlightView, MessageKind, ObservableStore, Run,
    draw_partition_mark, message_style, process_name,
};
use crate::kit::parts::label::first_fit;
use crate::kit::parts::pill::pill;
use crate::kit::parts::symbols::{MIDDLE, symbol};
use crate::kit::target::{ClusterTarget, MapTarget};
use figure::{LegendSymbol, RunTarget};
use geo::Coordinates;
use machine::{NodeId, Time};
use protocols::store::client::Op;
use scene::layout::{LabelRequest, place_labels};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, number};

/// The legend symbols that the map adds to those of the cluster views.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("region", "region without a replica", |scene| {
        let (shape, size, style) = REGION;
        scene.mark(MIDDLE, shape, size, style);
    }),
    symbol("waited", "message that your last request waited for", |scene| {
        scene.line(Point::new(2.0, 13.0), Point::new(26.0, 5.0), AWAITED_ROUTE);
    }),
    symbol("spared", "message that it did not wait for", |scene| {
        scene.line(Point::new(2.0, 13.0), Point::new(26.0, 5.0), OTHER_ROUTE);
    }),
];

/// The height of the heading, and the offset from the top at which the map's contents begin.
const HEADING_HEIGHT: f32 = 30.0;
const CONTENT_TOP: f32 = 34.0;
/// The smallest distance between the centres of two replicas.
const REPLICA_SPACING: f32 = 22.0;
/// The horizontal offset of the reader's client from its region.
const CLIENT_OFFSET: f32 = 36.0;
/// The shape, size and style of a region without a replica.
const REGION: (Shape, f32, Style) =
    (Shape::Circle, 3.0, Style::stroke(Token::Muted, 1.5).filled(Token::Surface));
/// The largest number of messages that have a label at one time.
const LABELS_MAX: usize = 4;
const AWAITED_ROUTE: Style = Style::stroke(Token::Ink, 2.25);
const OTHER_ROUTE: Style = Style::stroke(Token::Muted, 1.0).alpha(110);

/// The input for drawing the map view.
pub struct MapView<'a, S: ObservableStore> {
    /// The placement of replicas and clients.
    pub sites: &'a Sites,
    /// The run.
    pub run: &'a Run<S>,
    /// The monitor, which holds the state at the playhead.
    pub monitor: &'a ClusterMonitor,
    /// The coastlines.
    pub map: &'a Map,
    /// True if the heading has the latency of the reader's last request.
    pub shows_latency: bool,
}

impl<S: ObservableStore> MapView<'_, S> {
    /// Draws the map into `area`. Returns false, and draws nothing, if a region has no coordinates.
    pub fn draw(&self, area: Rect, scene: &mut Scene) -> bool {
        let regions = self.sites.matrix.regions();
        let locations: Vec<Coordinates> =
            regions.iter().filter_map(|region| region.coordinates).collect();
        if locations.len() < regions.len() {
            return false;
        }
        let (heading, brief_heading) = self.heading();
        let inner = Rect::new(area.x, area.y + CONTENT_TOP, area.w, area.h - (CONTENT_TOP + 6.0));
        let projection = Projection::of(&locations, inner.inset(10.0, 6.0));
        scene.clip(area.split_top(HEADING_HEIGHT).1.inset(1.0, 1.0), |scene| {
            projection.draw(self.map, scene);
            self.draw_request_routes(&projection, &locations, scene);
            self.draw_partitions(&projection, &locations, scene);
        });
        let style = TextStyle::new(13.0).bold();
        let heading_position = Point::new(area.x + 14.0, area.y + 16.0);
        first_fit(scene, area, heading_position, &[&heading, &brief_heading], style);
        self.draw_regions(&projection, &locations, area, scene);
        self.draw_flights(&projection, &locations, scene);
        true
    }

    /// Returns the heading, which describes the reader's last successful request, in full and in
    /// brief.
    fn heading(&self) -> (String, String) {
        let Some((operation, critical_path)) = self.last_request() else {
            return ("Replicas and their regions".to_owned(), String::new());
        };
        let took = operation.ended.map_or(Time::ZERO, |ended| ended - operation.invoked);
        let verb = if matches!(operation.op, Op::Read(_)) { "read" } else { "write" };
        let hops = critical_path.iter().filter(|message| {
            let (sender, receiver) = message.ends;
            self.sites.region_of(sender) != self.sites.region_of(receiver)
        });
        let (took, hops) = (number::duration(took.as_us()), hops.count());
        let plural = if hops == 1 { "" } else { "s" };
        let blocked = &self.monitor.snapshot().blocked_links;
        let is_cut = |message: &EndedMessage| blocked.is_blocked(message.ends.0, message.ends.1);
        if critical_path.iter().any(is_cut) {
            let brief = format!("Your last successful {verb} was before the partition");
            let full = match self.shows_latency {
                true => format!("{brief}, and took {took}"),
                false => brief.clone(),
            };
            return (full, brief);
        }
        if !self.shows_latency {
            let brief = format!("Your last {verb} waited for {hops} message{plural}");
            return (format!("{brief} between regions"), brief);
        }
        let brief = format!("Your last {verb} took {took}");
        (format!("{brief}, and waited for {hops} message{plural} between regions"), brief)
    }

    /// Returns the reader's last successful request and the messages that it waited for.
    fn last_request(&self) -> Option<(&ClientOperation, Vec<EndedMessage>)> {
        let sites = self.sites;
        let client = sites.own_client();
        let operation = self.monitor.last_answered(client)?;
        Some((operation, self.monitor.critical_path(self.run, operation)))
    }

    /// Draws the routes of the messages that were sent during the reader's last request. The routes
    /// on its critical path are bold.
    fn draw_request_routes(
        &self,
        projection: &Projection,
        locations: &[Coordinates],
        scene: &mut Scene,
    ) {
        let Some((operation, critical_path)) = self.last_request() else { return };
        // The regions of a message's sender and receiver, if they differ.
        let route = |message: &EndedMessage| {
            let (sender, receiver) = message.ends;
            let (from, to) = (self.sites.region_of(sender), self.sites.region_of(receiver));
            (from != to).then_some((from, to))
        };
        let other_messages = self.monitor.snapshot().ended_messages.iter().filter(|message| {
            message.sent >= operation.invoked
                && operation.ended.is_some_and(|ended| message.sent <= ended)
                && critical_path.iter().all(|awaited| awaited.id != message.id)
        });
        let mut drawn = Vec::new();
        for (from, to) in other_messages.filter_map(route) {
            if !drawn.contains(&(from, to)) && !drawn.contains(&(to, from)) {
                drawn.push((from, to));
                let ends = (locations[from], locations[to]);
                self.draw_route(projection, ends, MapTarget::OtherRoute, scene);
            }
        }
        for (from, to) in critical_path.iter().filter_map(route) {
            let ends = (locations[from], locations[to]);
            self.draw_route(projection, ends, MapTarget::AwaitedRoute, scene);
        }
    }

    /// Draws the messages between regions. Those that carry a request or its answer have a label,
    /// the reader's own first.
    fn draw_flights(&self, projection: &Projection, locations: &[Coordinates], scene: &mut Scene) {
        let (snapshot, mut labelled) = (self.monitor.snapshot(), Vec::new());
        for flight in &snapshot.in_flight {
            let [from, to] = [flight.ends.0, flight.ends.1].map(|node| self.sites.region_of(node));
            if from != to && !matches!(flight.kind, MessageKind::Heartbeat | MessageKind::Gossip) {
                let at = projection
                    .along((locations[from], locations[to]), flight.progress(snapshot.at));
                draw_flight(at, flight, scene);
                if flight.kind != MessageKind::Ack {
                    labelled.push((at, flight));
                }
            }
        }
        let home = self.sites.home(self.sites.own_client_index);
        machine::sort_by_key(&mut labelled, |(_, flight)| {
            let (sender, receiver) = flight.ends;
            let involves_home = sender == home || receiver == home;
            (!involves_home, flight.id)
        });
        for (at, flight) in labelled.into_iter().take(LABELS_MAX) {
            let label = ClusterMonitor::message_label(self.run, flight.id);
            let is_answer = matches!(flight.kind, MessageKind::Response | MessageKind::Vote);
            pill(scene, at, &label, Token::Cyan, !is_answer);
        }
    }

    /// Marks the middle of each blocked link between replicas.
    fn draw_partitions(
        &self,
        projection: &Projection,
        locations: &[Coordinates],
        scene: &mut Scene,
    ) {
        let (servers, blocked) = (&self.sites.servers, &self.monitor.snapshot().blocked_links);
        for b in 0..servers.len() {
            for a in 0..b {
                let (first, second) = (NodeId(a as u8), NodeId(b as u8));
                if !blocked.is_blocked(first, second) && !blocked.is_blocked(second, first) {
                    continue;
                }
                let ends = (locations[servers[a]], locations[servers[b]]);
                let at = projection.along(ends, 0.5);
                draw_partition_mark(scene, at);
                let label = "Messages between these regions are lost.";
                scene.add_hit(
                    Hit::pointer_only(ClusterTarget::Partition, label, Rect::around(at, 6.0, 8.0))
                        .symbol("cut"),
                );
            }
        }
    }

    fn draw_route(
        &self,
        projection: &Projection,
        ends: (Coordinates, Coordinates),
        target: MapTarget,
        scene: &mut Scene,
    ) {
        let (symbol, style, label) = if target == MapTarget::AwaitedRoute {
            ("waited", AWAITED_ROUTE, "Your last request waited for this message")
        } else {
            ("spared", OTHER_ROUTE, "Your last request did not wait for this message")
        };
        for part in projection.draw_route(scene, ends, style) {
            let Some((first, last)) = part.first().zip(part.last()) else { continue };
            let middle = part[part.len() / 2];
            let bounds = scene.bounds();
            if [first, last, &middle].iter().all(|at| bounds.contains(**at)) {
                let hit = Hit::pointer_only(target, label, Rect::around(middle, 4.0, 4.0));
                scene.add_hit(hit.symbol(symbol));
            }
        }
    }

    /// Draws the regions without a replica, the replicas, the reader's client and the names.
    fn draw_regions(
        &self,
        projection: &Projection,
        locations: &[Coordinates],
        area: Rect,
        scene: &mut Scene,
    ) {
        let sites = self.sites;
        let at = |region: usize| projection.point(locations[region]);
        let (shape, size, style) = REGION;
        for (region, details) in sites.matrix.regions().iter().enumerate() {
            if !scene.print && !sites.servers.contains(&region) {
                scene.mark(at(region), shape, size, style);
                let label = format!("{}: no replica", details.name);
                let hit =
                    Hit::new(MapTarget::Region(region), label, Rect::around(at(region), 7.0, 7.0));
                scene.add_hit(hit.symbol("region"));
            }
        }
        let mut servers: Vec<Point> = sites.servers.iter().map(|region| at(*region)).collect();
        move_apart(&mut servers, REPLICA_SPACING);
        self.monitor.draw_servers(self.run, &servers, scene);
        let client_position = at(sites.clients[sites.own_client_index]).offset(CLIENT_OFFSET, 0.0);
        let style = Style::stroke(Token::Cyan, 1.75).filled(Token::Surface);
        scene.rect(Rect::around(client_position, 17.0, 10.0), 4.0, style);
        first_fit(scene, area, client_position, &["You"], TextStyle::new(13.0).middle());
        let client = sites.own_client();
        let name = process_name(self.run, client);
        let hit = Hit::new(
            RunTarget::Process(&name),
            format!("You: client {name}"),
            Rect::around(client_position, 14.0, 8.0),
        );
        scene.add_hit(hit.symbol("client"));
        self.draw_names(&servers, area, scene);
    }

    fn draw_names(&self, servers: &[Point], area: Rect, scene: &mut Scene) {
        let style = TextStyle::new(13.0).bold().middle();
        let request = |(server, at): (usize, &Point)| {
            let name = self.sites.region_name(server);
            LabelRequest::of_text(name, style.font, *at).with_gap(17.0, Point::new(0.0, 1.0))
        };
        let requests: Vec<LabelRequest> = servers.iter().enumerate().map(request).collect();
        let occupied: Vec<Rect> = servers.iter().map(|at| Rect::around(*at, 14.0, 14.0)).collect();
        let bounds = Rect::new(
            area.x + 4.0,
            area.y + CONTENT_TOP,
            area.w - 8.0,
            area.h - (CONTENT_TOP + 4.0),
        );
        for (server, rect) in place_labels(bounds, &requests, &occupied).into_iter().enumerate() {
            if let Some(rect) = rect {
                first_fit(scene, area, rect.center(), &[self.sites.region_name(server)], style);
            }
        }
    }
}

fn draw_flight(at: Point, flight: &InFlightView, scene: &mut Scene) {
    let appearance = message_style(flight.kind);
    if scene.bounds().inset(6.0, 6.0).contains(at) {
        let (shape, size, style) = appearance.head;
        scene.mark(at, shape, size * 1.4, style);
        let rect = Rect::around(at, 6.0, 6.0);
        let hit = Hit::pointer_only(RunTarget::Message(flight.id), "message", rect);
        scene.add_hit(hit.symbol(appearance.symbol));
    }
}

/// Separates points that are closer than `min_distance`, so that every name is visible.
pub fn move_apart(points: &mut [Point], min_distance: f32) {
    // Separating one pair can bring another pair together, so several passes are needed.
    const PASSES: usize = 8;
    for _ in 0..PASSES {
        for b in 1..points.len() {
            for a in 0..b {
                let (first, second) = (points[a], points[b]);
                let shift = (min_distance - first.distance(second)) / 2.0;
                if shift > 0.0 {
                    points[a] = first.toward(second, -shift);
                    points[b] = second.toward(first, -shift);
                }
            }
        }
    }
}
