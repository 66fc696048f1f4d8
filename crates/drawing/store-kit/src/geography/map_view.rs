//! The map view of a run: the replicas in their regions, and the route of the latest request of
//! the client that is labelled "You". Below the map, the time of that request is split into terms.

use super::pins::move_apart;
use super::trip::{BADGE_RADIUS, LEGS_MAX, Leg, Term, Trip, draw_badge, draw_terms};
use super::{Map, Pins, Projection, ROUTE, Sites, Traffic};
use crate::cluster::client_box::ClientBox;
use crate::cluster::{
    ClusterMonitor, MessageKind, ObservableStore, Role, Run, SHOWN_KEY, newest_value, text,
};
use diagram_kit::cast::{self, Fill, Value};
use diagram_kit::network::{Network, Transit};
use diagram_kit::parts::label::{extent, is_free, try_fit};
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use diagram_kit::plot::Plot;
use diagram_kit::target::MapTarget;
use figure::LegendSymbol;
use geo::Coordinates;
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::layout::Span::{Fixed, Share};
use scene::{Beat, Color, Hit, Playback, Point, Rect, Scene, Style, TextStyle};

/// The legend symbols that the map adds to those of the cluster views.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("region", tr!(const "region without a replica"), |scene| draw_plus(MIDDLE, scene)),
    symbol("waited", tr!(const "message that your last request waited for"), |scene| {
        draw_arrow(Point::new(2.0, 13.0), Point::new(26.0, 5.0), scene);
    }),
    symbol("spared", tr!(const "link that your last request did not wait for"), |scene| {
        scene.line(Point::new(2.0, 13.0), Point::new(26.0, 5.0), LINK);
    }),
];

/// The largest number of messages that have a label at one time.
const LABELS_MAX: usize = 2;
/// The least height of a view that has the terms and the key below its map.
const FULL_HEIGHT: f32 = 290.0;
/// The distance between a link and the arrow for each of its directions.
const LANE_OFFSET: f32 = 5.0;
const LINK: Style = Style::stroke(Color::Gray, 1.0);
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
    /// True if the clients send no steady traffic, so that the few messages can have labels.
    pub is_scripted: bool,
    /// A region that is marked as a better place for the leader.
    pub better_leader: Option<usize>,
}

impl<S: ObservableStore> MapView<'_, S> {
    /// Draws the map into `area`. Returns false, and draws nothing, if a region has no coordinates.
    pub fn draw(&self, area: Rect, play: Playback<'_>, scene: &mut Scene) -> bool {
        let (sites, narrow, is_full) = (self.sites, area.is_narrow(), area.h >= FULL_HEIGHT);
        let regions = sites.matrix.regions();
        let locations: Vec<Coordinates> = regions.iter().filter_map(|it| it.coordinates).collect();
        if locations.len() < regions.len() {
            return false;
        }
        let below = |height: f32| Fixed(if is_full { height } else { 0.0 });
        let spans = [Fixed(28.0), Share(1.0), below(if narrow { 76.0 } else { 58.0 }), below(26.0)];
        let [label, land, footer, key] = area.rows(spans, 0.0);
        let radius = if narrow { 12.0 } else { 16.0 };
        let points = self.draw_land(&locations, land, radius, scene);
        let pins = Pins::new(sites, land, radius, &|region| points[region]);
        let trip = Trip::latest(sites, self.run, self.monitor);
        scene.fit_text(
            label.inset(12.0, 0.0),
            &[&trip.label(self.shows_latency)],
            TextStyle::new(13.0).bold(),
        );
        self.draw_links(&trip, &pins, scene);
        let mut marks = self.draw_route(&trip, &pins, scene);
        marks.extend(self.better_leader.map(|region| points[region]));
        let mut terms = trip.terms(self.shows_latency);
        terms.extend(self.draw_better_route(&points, &pins, scene));
        // Under steady traffic, the client is already busy with a later request than the heading's.
        let blank = ClientBox { activity: Default::default(), color: Color::Muted };
        let traffic = Traffic {
            messages: self.transits(play.beat),
            token: &|id| self.monitor.message_token(self.run, id),
            restarted: NodeSet::default(),
            own_outcome: (!self.is_scripted).then_some(&blank),
        };
        let is_unused = |region: &usize| !scene.print && !sites.servers.contains(region);
        let unused: Vec<usize> = (0..regions.len()).filter(is_unused).collect();
        marks.extend(unused.iter().map(|region| points[*region]));
        let mut boundaries = Vec::new();
        pins.draw((self.run, self.monitor, play), traffic, scene, &mut |network, scene| {
            boundaries = network.boundaries();
            marks.extend(self.draw_blocked_request(&trip, network, scene));
            let mut room =
                pins.draw_names(self.monitor, &boundaries, &marks, &|it| self.note(it), scene);
            draw_badges(&trip, &pins, scene);
            self.draw_better_leader(&points, &pins, &mut room, scene);
            for region in &unused {
                self.draw_unused_region(*region, points[*region], &room, scene);
            }
        });
        if is_full {
            let footer = footer.inset(12.0, 4.0).split_top(5.0).1;
            match boundaries[..] {
                [line] if terms.is_empty() && line.h > line.w => {
                    self.draw_sides(&pins, line.center().x, footer, scene);
                }
                _ => draw_terms(&terms, footer, scene),
            }
            self.draw_key(!unused.is_empty(), key.inset(12.0, 2.0), scene);
        }
        true
    }

    /// Marks the region that is a better place for the leader, if there is one.
    fn draw_better_leader(
        &self,
        points: &[Point],
        pins: &Pins<'_>,
        room: &mut Plot,
        scene: &mut Scene,
    ) {
        let Some(region) = self.better_leader else { return };
        let (sites, at) = (self.sites, points[region]);
        if !sites.servers.contains(&region) {
            let text =
                format!("{}\n{}", sites.matrix.regions()[region].label(), tr!("better leader"));
            room.draw_callout(scene, (&text, Color::Ink), at, Point::new(12.0, -8.0));
            scene.circle(at, 7.0, Style::fill(Color::Yellow).outlined(Color::Ink, 1.75));
        }
        room.keep_clear(pins.of(sites.home(sites.own_client_index)), at);
    }

    /// Draws the land around the regions in use, and returns the position of every region. Close
    /// regions are moved apart, and a region beyond the edge of the map is placed on that edge.
    fn draw_land(
        &self,
        locations: &[Coordinates],
        area: Rect,
        radius: f32,
        scene: &mut Scene,
    ) -> Vec<Point> {
        let own = self.sites.region_of(self.sites.own_client());
        let is_used = |region: &usize| {
            self.sites.servers.contains(region)
                || [Some(own), self.better_leader].contains(&Some(*region))
        };
        let used: Vec<usize> = (0..locations.len()).filter(is_used).collect();
        // The margins are for the names, and for the client.
        let inner = area.inset(area.w * 0.085, area.h * 0.17);
        let shown: Vec<Coordinates> = used.iter().map(|region| locations[*region]).collect();
        let projection = Projection::of(&shown, inner);
        scene.clip(area, |scene| projection.draw(self.map, scene));
        let mut pins: Vec<Point> = shown.iter().map(|it| projection.point(*it)).collect();
        let replicas = |index: &usize| self.sites.servers.contains(&used[*index]);
        let replicas: Vec<usize> = (0..used.len()).filter(replicas).collect();
        // The highest replica needs room for two lines above it.
        let bounds = area.inset(radius + 22.0, radius + 8.0).split_top(area.h.min(220.0) / 6.0).1;
        spread(&mut pins, &replicas, radius, bounds);
        let mut points: Vec<Point> = locations.iter().map(|it| projection.point(*it)).collect();
        for _ in 0..3 {
            used.iter().zip(&pins).for_each(|(region, at)| points[*region] = *at);
            move_apart(&mut points, radius + 14.0);
            points.iter_mut().for_each(|at| *at = area.inset(10.0, 10.0).nearest(*at));
        }
        replicas.iter().for_each(|index| points[used[*index]] = pins[*index]);
        points
    }

    /// Returns the replicas that `server` can reach, including itself.
    fn reachable(&self, server: NodeId) -> impl Iterator<Item = NodeId> {
        let snapshot = self.monitor.snapshot();
        let servers = snapshot.all_servers().iter();
        servers.filter(move |it| !snapshot.blocked_links.is_blocked(server, *it))
    }

    /// Returns the line below a replica's name.
    fn note(&self, server: usize) -> Option<String> {
        if 2 * self.reachable(NodeId(server as u8)).count() <= self.sites.servers.len() {
            return Some(tr!("cut off").to_owned());
        }
        (self.better_leader == Some(self.sites.servers[server]))
            .then(|| tr!("better leader").to_owned())
    }

    /// Joins each replica to the leader that it can reach, or else to another replica.
    fn draw_links(&self, trip: &Trip<'_>, pins: &Pins<'_>, scene: &mut Scene) {
        let snapshot = self.monitor.snapshot();
        let home = self.sites.home(self.sites.own_client_index);
        let rank =
            |it: &NodeId| (snapshot.nodes[it.index()].server.role == Role::Leader, *it == home);
        for server in snapshot.all_servers().iter() {
            let hub = self.reachable(server).max_by_key(rank).filter(|hub| *hub != server);
            let Some(hub) = hub else { continue };
            let (from, to) = (pins.of(hub), pins.of(server));
            if !trip.legs.iter().any(|leg| leg.joins((hub, server))) {
                scene.line(from, to, LINK);
            }
            let label = tr!("Messages that your last request did not wait for");
            scene.add_hit(link_hit(MapTarget::OtherRoute, label, from, to).symbol("spared"));
        }
    }

    /// Draws the arrows of the request, and returns the points that names must keep clear of.
    fn draw_route(&self, trip: &Trip<'_>, pins: &Pins<'_>, scene: &mut Scene) -> Vec<Point> {
        let home = self.sites.home(self.sites.own_client_index);
        let add_hit = |from: NodeId, to: NodeId, scene: &mut Scene| {
            let label = tr!("Your last request waited for this message");
            let hit = link_hit(MapTarget::AwaitedRoute, label, pins.of(from), pins.of(to));
            scene.add_hit(hit.symbol("waited"));
        };
        let mut marks = Vec::new();
        for leg in &trip.legs {
            let (sender, receiver) = leg.first.ends;
            let (from, to) = pins.path(leg.first.ends);
            let [start, end] = [from.toward(to, 5.0), to.toward(from, 5.0)];
            for (from, to) in [(start, end), (end, start)].into_iter().take(leg.messages as usize) {
                let (dx, dy) = sideways(from, to, LANE_OFFSET);
                draw_arrow(from.offset(dx, dy), to.offset(dx, dy), scene);
            }
            let at = badge_position(leg, pins);
            marks.extend([at.offset(-5.0, -5.0), at.offset(5.0, -5.0), at.offset(0.0, 5.0)]);
            add_hit(sender, receiver, scene);
        }
        if trip.legs.is_empty() {
            add_hit(self.sites.own_client(), home, scene);
        }
        marks
    }

    /// Draws a request that cannot reach the leader, and returns the points that names must avoid.
    fn draw_blocked_request(
        &self,
        trip: &Trip<'_>,
        network: &Network<'_>,
        scene: &mut Scene,
    ) -> Vec<Point> {
        let home = self.sites.home(self.sites.own_client_index);
        let Some(leader) = trip.unreachable_leader() else { return Vec::new() };
        let (Some((from, _)), Some(cross)) =
            (network.line(home, leader), network.loss_point((home, leader)))
        else {
            return Vec::new();
        };
        scene.line(from, cross.toward(from, 18.0), Style::stroke(Color::Red, 2.5));
        scene.arrow_head(from, cross.toward(from, 11.0), 6.5, Style::fill(Color::Red));
        cast::cross(scene, cross);
        let label = tr!("The request cannot reach the leader.");
        scene.add_hit(link_hit(MapTarget::AwaitedRoute, label, from, cross));
        (1..=8_u8).map(|step| from.lerp(cross, f32::from(step) / 8.0)).collect()
    }

    /// Draws the way from the client to the better place for the leader, and returns its term.
    fn draw_better_route(&self, at: &[Point], pins: &Pins<'_>, scene: &mut Scene) -> Option<Term> {
        let (sites, region) = (self.sites, self.better_leader?);
        let home = sites.home(sites.own_client_index);
        scene.line(pins.of(home), at[region], Style::stroke(Color::Ink, 1.5).dashed());
        let name = sites.matrix.regions()[region].label();
        Some(Term {
            number: None,
            time: sites.region_round_trip(sites.region_of(sites.own_client()), region),
            wordings: [tr!("Dashed: with the leader in {name}"), tr!("To {name}")],
        })
    }

    /// Draws a region without a replica. It has its name if that covers nothing in a wide `room`.
    fn draw_unused_region(&self, region: usize, at: Point, room: &Plot, scene: &mut Scene) {
        let name = self.sites.matrix.regions()[region].label();
        if self.better_leader != Some(region) {
            draw_plus(at, scene);
            let is_clear = |(at, style): &(Point, TextStyle)| {
                let rect = extent(*at, name, *style);
                room.rect.covers(rect) && !room.occupied.iter().any(|other| other.overlaps(rect))
            };
            let places = [(at.offset(8.0, 0.0), NOTE), (at.offset(-8.0, 0.0), NOTE.end())];
            if let Some((at, style)) = places.into_iter().find(is_clear)
                && !room.rect.is_narrow()
            {
                try_fit(scene, room.rect, at, &[name], style);
            }
        }
        let (label, rect) = (tr!("{name}: no replica"), Rect::around(at, 7.0, 7.0));
        scene.add_hit(Hit::new(MapTarget::Region(region), label, rect).symbol("region"));
    }

    /// Counts the replicas on each side of the partition's boundary, which is at `x`.
    fn draw_sides(&self, pins: &Pins<'_>, x: f32, area: Rect, scene: &mut Scene) {
        let voters = self.monitor.snapshot().voters();
        let total = voters.iter().count();
        let west = voters.iter().filter(|it| pins.of(*it).x < x).count();
        let (left, right) = area.split_left((x - area.x).max(area.w * 0.4).min(area.w * 0.6));
        for (part, side) in [(west, left), (total - west, right)] {
            let [upper, lower] = side.centered(side.w, 40.0).rows([Fixed(22.0), Fixed(18.0)], 0.0);
            let style = TextStyle::new(15.0).bold().middle();
            let text = tr!("{part} of {count} replica" | "{part} of {count} replicas" % total);
            scene.fit_text(upper, &[&text], style);
            let verdict = if 2 * part > total { tr!("a majority") } else { tr!("not a majority") };
            scene.fit_text(lower, &[verdict], TextStyle::new(13.0).middle());
        }
    }

    /// Explains as many marks as fit into one line. The legend has them all.
    fn draw_key(&self, has_unused_regions: bool, area: Rect, scene: &mut Scene) {
        let mut at = Point::new(area.x + 6.0, area.center().y);
        let mut item = |text: &str, mark: &dyn Fn(Point, &mut Scene)| {
            if let Some(rect) = try_fit(scene, area, at.offset(10.0, 0.0), &[text], NOTE) {
                mark(at, scene);
                at.x = rect.right() + if area.is_narrow() { 14.0 } else { 28.0 };
            }
        };
        let report = self.monitor.report(self.run, self.monitor.snapshot().at);
        let newest = newest_value(report.operations(), report.now).map_or_else(
            || tr!("new value").to_owned(),
            |value| tr!("new value: {value}", value = text::assignment(SHOWN_KEY, value)),
        );
        for (text, fill) in [(&*newest, Fill::Solid), (tr!("old value"), Fill::Hollow)] {
            item(text, &|at, scene| {
                _ = cast::disc(scene, Rect::around(at, 5.5, 5.5), &Value::new("", fill));
            });
        }
        if has_unused_regions {
            item(tr!("add a replica"), &draw_plus);
        }
        if !self.is_scripted {
            item(tr!("message"), &|at, scene| {
                let dot = cast::faint_dot(scene, at);
                scene.add_hit(Hit::pointer_only(
                    scene::LegendTarget::Symbol("append"),
                    tr!("message"),
                    dot,
                ));
            });
        }
    }

    /// Returns the messages between regions, except routine ones. The reader's get tokens first.
    fn transits(&self, beat: &Beat) -> Vec<Transit> {
        let (snapshot, home) =
            (self.monitor.snapshot(), self.sites.home(self.sites.own_client_index));
        let mut tokens: Vec<_> = snapshot.in_flight.iter().collect();
        tokens.retain(|it| {
            self.is_scripted
                && it.kind != MessageKind::Ack
                && self.sites.is_between_regions(it.ends)
                && !snapshot.is_routine(it.kind, it.ends, it.sent)
        });
        machine::sort_by_key(&mut tokens, |it| (it.ends.0 != home && it.ends.1 != home, it.id));
        tokens.truncate(LABELS_MAX);
        let has_token = |message: &Transit, _| tokens.iter().any(|it| it.id == message.id);
        let mut transits = snapshot.notable_transits(beat, &has_token);
        transits.retain(|it| self.sites.is_between_regions(it.ends));
        transits
    }
}

/// Numbers the legs of the request. On a crowded map, a name may have taken a number's place.
fn draw_badges(trip: &Trip<'_>, pins: &Pins<'_>, scene: &mut Scene) {
    for (index, leg) in trip.legs.iter().take(LEGS_MAX).enumerate() {
        let at = badge_position(leg, pins);
        if is_free(scene, Rect::around(at, BADGE_RADIUS - 2.0, BADGE_RADIUS - 1.0)) {
            draw_badge(index + 1, at, scene);
        }
    }
}

/// Moves the points with the indices `replicas` within `bounds`, until an arrow fits between any
/// two, and no replica lies on the short link between two others.
fn spread(points: &mut [Point], replicas: &[usize], radius: f32, bounds: Rect) {
    let distance = 2.0 * radius + 28.0;
    let mut pins: Vec<Point> = replicas.iter().map(|index| points[*index]).collect();
    for _ in 0..6 {
        move_apart(&mut pins, distance);
        for (a, b) in (0..pins.len()).flat_map(|b| (0..b).map(move |a| (a, b))) {
            for other in (0..pins.len()).filter(|it| ![a, b].contains(it)) {
                let (from, to, at) = (pins[a], pins[b], pins[other]);
                let shift = (2.0 * radius + 6.0 - at.distance_to_line(from, to)) / 2.0;
                if shift > 0.0 && from.distance(to) < 3.0 * distance {
                    let side =
                        (to.x - from.x) * (at.y - from.y) - (to.y - from.y) * (at.x - from.x);
                    let (dx, dy) = sideways(from, to, shift.copysign(side));
                    pins[other] = at.offset(dx, dy);
                    (pins[a], pins[b]) = (from.offset(-dx, -dy), to.offset(-dx, -dy));
                }
            }
        }
        pins.iter_mut().for_each(|at| *at = bounds.nearest(*at));
    }
    replicas.iter().zip(pins).for_each(|(index, at)| points[*index] = at);
}

/// Returns the position of a leg's number, which is above the middle of its link.
fn badge_position(leg: &Leg, pins: &Pins<'_>) -> Point {
    let (from, to) = (pins.of(leg.first.ends.0), pins.of(leg.first.ends.1));
    let (dx, dy) = sideways(from, to, (LANE_OFFSET + BADGE_RADIUS + 5.0).copysign(from.x - to.x));
    from.lerp(to, 0.5).offset(dx, dy)
}

/// Returns the offset of this length to the right of the direction from one point to another.
fn sideways(from: Point, to: Point, length: f32) -> (f32, f32) {
    let scale = length / from.distance(to).max(1.0);
    ((from.y - to.y) * scale, (to.x - from.x) * scale)
}

fn link_hit(target: MapTarget, label: &str, from: Point, to: Point) -> Hit {
    Hit::pointer_only(target, label, Rect::around(from.lerp(to, 0.5), 4.0, 4.0)).along(from, to)
}

fn draw_arrow(from: Point, tip: Point, scene: &mut Scene) {
    scene.line(from, tip.toward(from, 7.0), Style::stroke(ROUTE, 2.25));
    scene.arrow_head(from, tip, 6.0, Style::fill(ROUTE));
}

fn draw_plus(at: Point, scene: &mut Scene) {
    for (dx, dy) in [(4.0, 0.0), (0.0, 4.0)] {
        scene.line(at.offset(-dx, -dy), at.offset(dx, dy), Style::stroke(Color::Gray, 1.5));
    }
}
