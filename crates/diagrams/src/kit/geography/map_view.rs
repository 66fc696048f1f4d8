//! The map view of a run: the replicas in their regions, the messages in flight, and the messages
//! that the last response waited for.
//!
//! One client, labelled "You", belongs to the reader. The *critical path* of its request is the
//! chain of messages that the response waited for.

use super::pins::move_apart;
use super::{Map, Pins, Projection, ROUTE, Sites};
use crate::kit::cluster::{
    ClientOperation, ClusterMonitor, EndedMessage, MessageKind, ObservableStore, Run, message_style,
};
use crate::kit::parts::pill::pill;
use crate::kit::parts::symbols::{MIDDLE, symbol};
use crate::kit::target::MapTarget;
use figure::{LegendSymbol, RunTarget};
use geo::Coordinates;
use machine::{NodeId, Time};
use protocols::store::client::Op;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

/// The legend symbols that the map adds to those of the cluster views.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("region", "region without a replica", |scene| scene.circle(MIDDLE, 3.0, REGION)),
    symbol("waited", "message that your last request waited for", |scene| {
        scene.line(Point::new(2.0, 13.0), Point::new(26.0, 5.0), AWAITED_ROUTE);
    }),
    symbol("spared", "message that it did not wait for", |scene| {
        scene.line(Point::new(2.0, 13.0), Point::new(26.0, 5.0), OTHER_ROUTE);
    }),
];

/// The largest number of messages that have a label at one time.
const LABELS_MAX: usize = 2;
const REGION: Style = Style::fill(Token::Gray);
const AWAITED_ROUTE: Style = Style::stroke(ROUTE, 3.5);
const OTHER_ROUTE: Style = Style::stroke(Token::Muted, 1.0).alpha(110);
const BETTER: &str = "better for the leader";
const NOTE: TextStyle = TextStyle::new(13.0).muted();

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
    /// A region that is marked as a better place for the leader.
    pub better_leader: Option<usize>,
}

impl<S: ObservableStore> MapView<'_, S> {
    /// Draws the map into `area`. Returns false, and draws nothing, if a region has no coordinates.
    pub fn draw(&self, area: Rect, scene: &mut Scene) -> bool {
        let (sites, narrow) = (self.sites, area.is_narrow());
        let regions = sites.matrix.regions();
        let locations: Vec<Coordinates> = regions.iter().filter_map(|it| it.coordinates).collect();
        if locations.len() < regions.len() {
            return false;
        }
        let spans = [Fixed(if narrow { 62.0 } else { 50.0 }), Share(1.0), Fixed(24.0)];
        let [heading, land, key] = area.rows(spans, 0.0);
        // Print shows only the regions in use. The margins are for names, and for the client.
        let is_shown = |region: &usize| {
            !scene.print
                || [&sites.servers, &sites.clients].iter().any(|it| it.contains(region))
                || self.better_leader == Some(*region)
        };
        let shown: Vec<usize> = (0..regions.len()).filter(is_shown).collect();
        let inner = land.split_top(30.0).1.inset(if scene.print { 64.0 } else { 4.0 }, 4.0);
        let projection =
            Projection::of(&shown.iter().map(|it| locations[*it]).collect::<Vec<_>>(), inner);
        scene.clip(land, |scene| projection.draw(self.map, scene));
        let radius = if narrow { 12.0 } else { 16.0 };
        let mut points: Vec<Point> = locations.iter().map(|it| projection.point(*it)).collect();
        move_apart(&mut points, radius + 8.0);
        let pins = Pins::new(sites, land, radius, &|region| points[region]);
        let operation = self.monitor.last_answered(sites.own_client());
        let path = operation.map(|it| self.monitor.critical_path(self.run, it)).unwrap_or_default();
        let awaited = self.routes(&mut path.iter());
        let others =
            self.routes(&mut self.monitor.snapshot().ended_messages.iter().filter(|message| {
                operation
                    .is_some_and(|it| it.invoked <= message.sent && Some(message.sent) <= it.ended)
                    && path.iter().all(|awaited| awaited.id != message.id)
            }));
        let has_thin_link =
            others.iter().any(|(ends, _)| awaited.iter().all(|(bold, _)| bold != ends));
        self.draw_heading(operation, (&path, has_thin_link), heading.inset(12.0, 6.0), scene);
        draw_routes(&others, MapTarget::OtherRoute, &pins, scene);
        draw_routes(&awaited, MapTarget::AwaitedRoute, &pins, scene);
        self.draw_free_regions(&points, key.inset(12.0, 0.0), scene);
        pins.draw(self.run, self.monitor, scene);
        let dots: Vec<Point> = shown.iter().map(|region| points[*region]).collect();
        let note =
            |server| (self.better_leader == Some(sites.servers[server])).then(|| BETTER.to_owned());
        let mut room = pins.draw_names(self.monitor, &dots, &note, scene);
        if let Some(region) = self.better_leader.filter(|region| !sites.servers.contains(region)) {
            let (text, at) = (format!("{}\n{BETTER}", regions[region].name), points[region]);
            room.draw_callout(scene, (&text, Token::Ink), at, Point::new(radius + 8.0, 0.0));
            scene.circle(at, 6.5, Style::fill(Token::Yellow).outlined(Token::Ink, 1.75));
        }
        for (ends, messages) in awaited.into_iter().filter(|(_, messages)| messages % 2 == 0) {
            let [from, to] = ends.map(|node| sites.region_of(node));
            pins.label_round_trips(ends, messages / 2, sites.region_round_trip(from, to), scene);
        }
        self.draw_flights(&pins, scene);
        true
    }

    /// Describes the reader's last successful request, which waited for the messages in `path`.
    fn draw_heading(
        &self,
        operation: Option<&ClientOperation>,
        (path, has_thin_link): (&[EndedMessage], bool),
        area: Rect,
        scene: &mut Scene,
    ) {
        let region = self.sites.own_region_name();
        let blocked = &self.monitor.snapshot().blocked_links;
        let is_cut = |message: &EndedMessage| blocked.is_blocked(message.ends.0, message.ends.1);
        let (title, note) = match operation {
            None => (format!("You are in {region}"), "No request from there has succeeded yet."),
            Some(operation) => {
                let kind = if matches!(operation.op, Op::Read(_)) { "read" } else { "write" };
                let took = operation.ended.map_or(Time::ZERO, |ended| ended - operation.invoked);
                let took = number::duration(took.as_us());
                let title = match self.shows_latency && !path.iter().any(is_cut) {
                    true => format!("The last {kind} from {region} took {took}"),
                    false => format!("The route of the last {kind} from {region}"),
                };
                let note = if path.iter().any(is_cut) {
                    "It succeeded before the partition."
                } else if !path.iter().any(|message| self.leaves_region(message.ends)) {
                    "It did not wait for any other region."
                } else if has_thin_link {
                    "It waited for messages on the bold links, but not on the thin ones."
                } else {
                    "It waited for messages on these links between regions."
                };
                (title, note)
            }
        };
        let [title_area, note_area] = area.rows([Fixed(18.0), Share(1.0)], 2.0);
        let size = if area.is_narrow() { 14.0 } else { 16.0 };
        scene.fit_text(title_area, &[&title], TextStyle::new(size).bold());
        scene.fit_text_top(note_area, &[note], NOTE);
    }

    fn leaves_region(&self, (sender, receiver): (NodeId, NodeId)) -> bool {
        self.sites.region_of(sender) != self.sites.region_of(receiver)
    }

    /// Returns each link between regions that `messages` use, with the number of messages on it.
    fn routes(&self, messages: &mut dyn Iterator<Item = &EndedMessage>) -> Vec<([NodeId; 2], u64)> {
        let mut routes: Vec<([NodeId; 2], u64)> = Vec::new();
        for (from, to) in messages.map(|it| it.ends).filter(|ends| self.leaves_region(*ends)) {
            let ends = [from.min(to), from.max(to)];
            match routes.iter_mut().find(|(other, _)| *other == ends) {
                Some((_, count)) => *count += 1,
                None => routes.push((ends, 1)),
            }
        }
        routes
    }

    /// Draws the regions without a replica, and explains them in `key`. Print has no use for them.
    fn draw_free_regions(&self, points: &[Point], key: Rect, scene: &mut Scene) {
        if scene.print || points.len() == self.sites.servers.len() {
            return;
        }
        for (region, details) in self.sites.matrix.regions().iter().enumerate() {
            if !self.sites.servers.contains(&region) {
                scene.circle(points[region], 3.0, REGION);
                let label = format!("{}: no replica", details.name);
                let rect = Rect::around(points[region], 7.0, 7.0);
                scene.add_hit(Hit::new(MapTarget::Region(region), label, rect).symbol("region"));
            }
        }
        let [dot, text] = key.columns([Fixed(8.0), Share(1.0)], 4.0);
        scene.circle(dot.center(), 3.0, REGION);
        scene.fit_text(text, &["Other regions, in which you can add a replica"], NOTE);
    }

    /// Draws the messages between regions, except routine ones. The reader's own have a label first.
    fn draw_flights(&self, pins: &Pins<'_>, scene: &mut Scene) {
        let snapshot = self.monitor.snapshot();
        let home = self.sites.home(self.sites.own_client_index);
        let mut flights: Vec<_> = snapshot.in_flight.iter().collect();
        flights.retain(|it| {
            self.leaves_region(it.ends) && !snapshot.is_routine(it.kind, it.ends, it.sent)
        });
        // Acknowledgements have no label, and go beneath the other messages.
        machine::sort_by_key(&mut flights, |it| {
            (it.kind != MessageKind::Ack, it.ends.0 != home && it.ends.1 != home, it.id)
        });
        let mut labels = 0;
        for flight in flights {
            let (from, to) = flight.ends;
            let at = pins.of(from).lerp(pins.of(to), flight.progress(snapshot.at));
            let mut rect = None;
            if labels < LABELS_MAX && flight.kind != MessageKind::Ack {
                let label = ClusterMonitor::message_label(self.run, flight.id);
                rect = pill(scene, at, &label, Token::Ink, false);
                labels += 1;
            }
            let rect = rect.unwrap_or_else(|| {
                scene.arrow_head(pins.of(from), at, 5.0, Style::fill(Token::Muted));
                Rect::around(at, 7.0, 7.0)
            });
            let hit = Hit::pointer_only(RunTarget::Message(flight.id), "message", rect);
            scene.add_hit(hit.symbol(message_style(flight.kind).symbol));
        }
    }
}

fn draw_routes(
    routes: &[([NodeId; 2], u64)],
    target: MapTarget,
    pins: &Pins<'_>,
    scene: &mut Scene,
) {
    let (symbol, style, label) = if target == MapTarget::AwaitedRoute {
        ("waited", AWAITED_ROUTE, "Your last request waited for this message")
    } else {
        ("spared", OTHER_ROUTE, "Your last request did not wait for this message")
    };
    for (ends, _) in routes {
        let [from, to] = ends.map(|node| pins.of(node));
        scene.line(from, to, style);
        let hit = Hit::pointer_only(target, label, Rect::around(from.lerp(to, 0.5), 4.0, 4.0));
        scene.add_hit(hit.along(from, to).symbol(symbol));
    }
}
