//! The replicas and the clients on a map, with their names and the labels of their links.
//!
//! A *pin* is the position of a replica or of a client. Links are straight lines between pins,
//! not the routes of real cables.

mod clients;

use super::Sites;
use crate::cluster::client_box::ClientBox;
use crate::cluster::{ClusterMonitor, ObservableStore, Role, Run, draw_partition_mark};
use diagram_kit::cast::{self, Client, Line};
use diagram_kit::parts::pill::pill;
use diagram_kit::plot::Plot;
use diagram_kit::target::ClusterTarget;
use figure::names::node;
use i18n::tr;
use machine::{NodeId, Time};
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, number};

/// The colour of the messages that a request waits for.
pub const ROUTE: Color = Color::Cyan;
const TEXT: TextStyle = TextStyle::new(13.0).bold().middle();
/// The room around a replica for the ring of a leader.
const RING: f32 = 5.0;

/// The positions of the replicas and of the clients that are drawn.
pub struct Pins<'a> {
    sites: &'a Sites,
    area: Rect,
    radius: f32,
    servers: Vec<Point>,
    /// The room of each client, starting with the reader's.
    clients: Vec<(NodeId, Rect)>,
}

impl<'a> Pins<'a> {
    /// Places replicas with this `radius` in `area`, as near to `position(region)` as they fit.
    pub fn new(
        sites: &'a Sites,
        area: Rect,
        radius: f32,
        position: &dyn Fn(usize) -> Point,
    ) -> Self {
        let mut servers: Vec<Point> = sites.servers.iter().map(|it| position(*it)).collect();
        move_apart(&mut servers, 2.0 * (radius + RING));
        let mut pins = Self { sites, area, radius, servers, clients: Vec::new() };
        pins.add_client(sites.own_client(), position(sites.region_of(sites.own_client())));
        pins
    }

    /// Returns a node's position. A client without a pin has the position of its nearest replica.
    pub fn of(&self, node: NodeId) -> Point {
        match (node.index().checked_sub(self.servers.len()), self.room(node)) {
            (None, _) => self.servers[node.index()],
            (_, Some(room)) => room.center(),
            (Some(client), None) => self.servers[self.sites.home(client).index()],
        }
    }

    /// Returns the area of a replica's circle, or of a client's symbol.
    pub fn body(&self, node: NodeId) -> Rect {
        self.room(node).map_or(Rect::around(self.of(node), self.radius, self.radius), Client::body)
    }

    /// Returns the path of a message between the outlines of two nodes. A message that `stops` on its
    /// way has a shorter path.
    pub fn path(&self, monitor: &ClusterMonitor, ends: (NodeId, NodeId), stops: bool) -> Line {
        let (from, to) = (self.of(ends.0), self.of(ends.1));
        // A steep path ends before the texts above and below a client.
        let is_steep = (to.y - from.y).abs() > (to.x - from.x).abs();
        let outline = |node| self.room(node).filter(|_| is_steep).unwrap_or(self.body(node));
        let reach = |node| (outline(node).h / 2.0).min(from.distance(to) * 0.45);
        let end = if stops { self.stop(monitor, ends) } else { to.toward(from, reach(ends.1)) };
        (from.toward(to, reach(ends.0)), end)
    }

    /// Returns the room of the line that separates the sides of a partition, if one side lies to
    /// the west of the other.
    pub fn boundary(&self, monitor: &ClusterMonitor) -> Option<Rect> {
        let blocked = &monitor.snapshot().blocked_links;
        let is_cut = |(a, b)| blocked.is_blocked(a, b) || blocked.is_blocked(b, a);
        let (mut west, mut east) = (f32::MIN, f32::MAX);
        for (a, b) in self.links().filter(|link| is_cut(*link)) {
            let (a, b) = (self.of(a).x, self.of(b).x);
            (west, east) = (west.max(a.min(b)), east.min(a.max(b)));
        }
        if !self.links().any(is_cut) || east - west < 2.0 * (self.radius + RING) + 12.0 {
            return None;
        }
        let x = west.midpoint(east);
        let crosses = |(a, b)| (self.of(a).x < x) != (self.of(b).x < x);
        let line = Rect::new(x - 4.0, self.area.y + 24.0, 8.0, (self.area.h - 30.0).max(1.0));
        self.links().all(|link| crosses(link) == is_cut(link)).then_some(line)
    }

    /// Returns the point at which a lost message stops: at the boundary, or else halfway.
    pub fn stop(&self, monitor: &ClusterMonitor, (from, to): (NodeId, NodeId)) -> Point {
        let (from, to) = (self.of(from), self.of(to));
        let share = self.boundary(monitor).map(|line| (line.center().x - from.x) / (to.x - from.x));
        from.lerp(to, share.filter(|share| (0.0..1.0).contains(share)).unwrap_or(0.5))
    }

    /// Draws the boundary of a partition, or else a mark on each blocked link. A new boundary
    /// has only the `share` of its length.
    fn draw_partition(&self, monitor: &ClusterMonitor, share: f32, scene: &mut Scene) {
        let label = tr!("Messages between these regions are lost.");
        let hit = |rect| Hit::pointer_only(ClusterTarget::Partition, label, rect).symbol("cut");
        if let Some(line) = self.boundary(monitor) {
            let ends = [line.y, line.bottom()].map(|y| Point { y, ..line.center() });
            cast::zigzag(scene, ends.into(), share, &[]);
            scene.add_hit(hit(line));
            return;
        }
        let blocked = &monitor.snapshot().blocked_links;
        for (a, b) in self.links() {
            if blocked.is_blocked(a, b) || blocked.is_blocked(b, a) {
                let (from, to) = (self.of(a), self.of(b));
                let rect = Rect::around(from.lerp(to, 0.5), 6.0, 8.0);
                scene.line(from, to, Style::stroke(Color::Red, 1.0).dashed());
                draw_partition_mark(scene, rect.center());
                scene.add_hit(hit(rect));
            }
        }
    }

    /// Draws the partition, the replicas and the clients. `own_outcome` replaces the last outcome of
    /// the reader's client.
    pub fn draw<S: ObservableStore>(
        &self,
        run: &Run<S>,
        monitor: &ClusterMonitor,
        own_outcome: Option<&ClientBox>,
        scene: &mut Scene,
    ) {
        let report = monitor.report(run, monitor.snapshot().at);
        let change = report.record.connectivity_changes.iter().rfind(|it| it.at <= report.now);
        let share = change.map_or(1.0, |it| scene.beat.grown_share(it.at.as_us()));
        self.draw_partition(monitor, share, scene);
        for (client, _) in &self.clients {
            let home = self.sites.home(client.index() - self.servers.len());
            let (from, to) = self.path(monitor, (*client, home), false);
            scene.line(from, to, scene::HAIRLINE);
        }
        monitor.draw_servers(run, &self.servers, self.radius, scene);
        self.draw_clients(&report, own_outcome, scene);
    }

    /// Names each replica's region, clear of the `dots` and of the links that requests may take, so
    /// that no name moves during playback. A replica's `note` is a further line. Returns the room
    /// that is left for further labels.
    pub fn draw_names(
        &self,
        monitor: &ClusterMonitor,
        dots: &[Point],
        note: &dyn Fn(usize) -> Option<String>,
        scene: &mut Scene,
    ) -> Plot {
        let reach = self.radius + RING;
        let mut room = Plot::over(self.area);
        room.occupied.extend(self.servers.iter().map(|at| Rect::around(*at, reach, reach)));
        room.occupied.extend(self.clients.iter().map(|(_, room)| *room));
        let pin_count = room.occupied.len();
        room.occupied.extend(dots.iter().map(|at| Rect::around(*at, 5.0, 5.0)));
        let is_leader = |index: usize| monitor.snapshot().nodes[index].server.role == Role::Leader;
        let leader = (0..self.servers.len()).find(|index| is_leader(*index));
        let hub =
            self.servers[leader.unwrap_or(self.sites.home(self.sites.own_client_index).index())];
        self.servers.iter().for_each(|at| room.keep_clear(hub, *at));
        for (client, rect) in &self.clients {
            let home = self.of(self.sites.home(client.index() - self.servers.len()));
            room.keep_clear(home, rect.center());
        }
        let boundary = self.boundary(monitor);
        room.occupied.extend(boundary);
        if let Some(line) = boundary {
            let home = self.of(self.sites.home(self.sites.own_client_index));
            let same_side = self.servers.iter().filter(|at| (at.x < line.x) == (home.x < line.x));
            same_side.for_each(|at| room.keep_clear(home, *at));
        }
        let links = pin_count..room.occupied.len();
        for (index, at) in self.servers.iter().enumerate() {
            let (place, id) = (self.sites.region_name(index), node::marked(NodeId(index as u8)));
            let region = &*tr!("{place} ({id})");
            let name = if is_leader(index) { tr!("{region}\nleader") } else { region.to_owned() };
            let full = note(index).map_or_else(|| name.clone(), |note| format!("{name}\n{note}"));
            let is_highest = self.servers.iter().all(|other| other.y >= at.y - self.radius);
            let toward = Point::new(0.0, if is_highest { -reach } else { reach });
            let draw = |room: &mut Plot, text: &str, scene: &mut Scene| {
                let rect = room.draw_label(scene, (text, Color::Ink), &[*at], toward);
                // A name that is far from its replica gets a pointer.
                if let Some(end) =
                    rect.map(|it| it.nearest(*at)).filter(|it| it.distance(*at) > 1.5 * reach)
                {
                    scene.line(at.toward(end, self.radius), end, Style::stroke(Color::Muted, 1.0));
                }
                rect.is_some()
            };
            if ![&full, &name, region, place].into_iter().any(|text| draw(&mut room, text, scene)) {
                // On a crowded map, a name may cross a link or need a pointer, but is not left out.
                room.occupied[links.clone()].fill(Rect::new(0.0, 0.0, 0.0, 0.0));
                room.occupied.extend(boundary);
                let count = room.occupied.len();
                room.draw_callout(scene, (place, Color::Ink), *at, toward);
                if room.occupied.len() == count && !draw(&mut room, &id, scene) {
                    scene.report_dropped(&[region]);
                }
            }
        }
        if let Some(line) = boundary {
            let anchors =
                [0.0, 0.3, 1.0].map(|it| Point::new(line.center().x, line.y + it * line.h));
            room.draw_label(scene, (tr!("partition"), Color::Red), &anchors, Point::new(0.0, -3.0));
        }
        room
    }

    /// Labels a link with the `count` round trips on it, each of which takes `time`.
    pub fn label_round_trips(&self, ends: [NodeId; 2], count: u64, time: Time, scene: &mut Scene) {
        let [from, to] = ends.map(|node| self.of(node));
        let time = number::duration(time.as_us());
        let short = if count == 1 { time.clone() } else { format!("{count} × {time}") };
        let wordings = [tr!("{time} round trip" | "{count} round trips of {time}" % count), short];
        let room = from.distance(to) / 2.0 - self.radius / 2.0;
        let fitting = wordings.iter().find(|text| text_width(text, TEXT.font) <= room);
        // The label of a short link goes beside it. A crowded map can do without that label.
        let beside = self.radius + 10.0;
        let places =
            [(0.5, 0.0), (0.62, 0.0), (0.38, 0.0), (0.5, -beside), (0.5, beside), (0.25, -beside)];
        places[if fitting.is_some() { 0 } else { 3 }..].iter().find_map(|(share, dy)| {
            let at = from.lerp(to, *share).offset(0.0, *dy);
            pill(scene, at, fitting.unwrap_or(&wordings[1]), ROUTE, false)
        });
    }

    fn links(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        (0..self.servers.len() as u8).flat_map(|b| (0..b).map(move |a| (NodeId(a), NodeId(b))))
    }
}

/// Separates points that are closer than `min_distance`.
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
