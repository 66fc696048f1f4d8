//! The replicas and the clients on a map, with their names and the labels of their links.
//!
//! A *pin* is the position of a replica or of a client. Links are straight lines between pins,
//! not the routes of real cables.

mod clients;

use super::Sites;
use crate::cluster::client_box::ClientBox;
use crate::cluster::{ClusterMonitor, ObservableStore, Role, Run};
use diagram_kit::cast::{Client, Line, Value};
use diagram_kit::network::{Body, Network, Role::Followed, Transit};
use diagram_kit::parts::pill::pill;
use diagram_kit::plot::Plot;
use figure::names::node;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use scene::label::extent;
use scene::metrics::text_width;
use scene::{Color, Item, Playback, Point, Rect, Scene, Style, TextStyle, number};

/// The colour of the messages that a request waits for.
pub const ROUTE: Color = Color::Cyan;
const TEXT: TextStyle = TextStyle::new(13.0).bold().middle();
/// The room around a replica for the ring of a leader.
const RING: f32 = 5.0;

/// The part of a run that a map shows besides its replicas and its clients.
pub struct Traffic<'a> {
    /// The messages, each with its importance.
    pub messages: Vec<Transit>,
    /// The function that returns the token of a message.
    pub token: &'a dyn Fn(u32) -> Value,
    /// The replicas that run again after a crash that has lost one of those messages.
    pub restarted: NodeSet,
    /// The outcome of the reader's client, in place of its last one.
    pub own_outcome: Option<&'a ClientBox>,
}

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

    /// Returns the line between the outlines of two nodes.
    pub fn path(&self, ends: (NodeId, NodeId)) -> Line {
        let (from, to) = (self.of(ends.0), self.of(ends.1));
        // A steep path ends before the texts above and below a client.
        let is_steep = (to.y - from.y).abs() > (to.x - from.x).abs();
        let outline = |node| self.room(node).filter(|_| is_steep).unwrap_or(self.body(node));
        let reach = |node| (outline(node).h / 2.0).min(from.distance(to) * 0.45);
        (from.toward(to, reach(ends.0)), to.toward(from, reach(ends.1)))
    }

    /// Returns a node, or the nearest replica of a client that has no pin.
    fn pinned(&self, node: NodeId) -> NodeId {
        let client = node.index().checked_sub(self.servers.len());
        client.filter(|_| self.room(node).is_none()).map_or(node, |it| self.sites.home(it))
    }

    /// Draws the replicas, the clients, the faults and the `traffic` with the painter of networks.
    /// `annotate` adds the names and the marks of a picture.
    pub fn draw<S: ObservableStore>(
        &self,
        (run, monitor, play): (&Run<S>, &ClusterMonitor, Playback<'_>),
        mut traffic: Traffic<'_>,
        scene: &mut Scene,
        annotate: &mut dyn FnMut(&Network<'_>, &mut Scene),
    ) {
        let (snapshot, circles) = (monitor.snapshot(), (&self.servers[..], self.radius));
        let report = monitor.report(run, snapshot.at);
        let mut actors = monitor.server_actors(run, circles, scene);
        for actor in &mut actors {
            if let Body::Node(node) = &mut actor.body {
                node.was_down = traffic.restarted.contains(actor.id);
            }
        }
        actors.extend(self.client_actors(&report, traffic.own_outcome));
        let home = |client: NodeId| self.sites.home(client.index() - self.servers.len());
        let mut links: Vec<_> = self.clients.iter().map(|(id, _)| (*id, home(*id))).collect();
        for message in &mut traffic.messages {
            let (from, to) = (self.pinned(message.ends.0), self.pinned(message.ends.1));
            message.ends = (from, to);
            // A lost token needs a line, which shows where it was going.
            let is_new = from != to && !links.contains(&(from, to)) && !links.contains(&(to, from));
            if message.loss.is_some()
                && message.role == Followed
                && message.sent <= report.now
                && is_new
            {
                links.push((from, to));
            }
        }
        traffic.messages.retain(|it| it.ends.0 != it.ends.1);
        let network = Network {
            now: report.now,
            area: self.area.inset(0.0, 3.0),
            actors,
            links,
            is_blocked: &|from, to| snapshot.blocked_links.is_blocked(from, to),
            changed_at: report.record.connectivity_at(report.now).at,
            messages: traffic.messages,
            token: traffic.token,
            names_partition: true,
            is_main_run: true,
            play,
        };
        network.draw(scene, &mut |scene| {
            monitor.mark_servers(run, circles, scene);
            annotate(&network, scene);
        });
    }

    /// Names each replica's region, clear of the `dots` and of the links that requests may take, so
    /// that no name moves during playback. A replica's `note` is a further line. Returns the room
    /// that is left for further labels.
    pub fn draw_names(
        &self,
        monitor: &ClusterMonitor,
        boundaries: &[Rect],
        dots: &[Point],
        note: &dyn Fn(usize) -> Option<String>,
        scene: &mut Scene,
    ) -> Plot {
        let reach = self.radius + RING;
        let mut room = Plot::over(self.area);
        room.occupied.extend(self.servers.iter().map(|at| Rect::around(*at, reach, reach)));
        room.occupied.extend(self.clients.iter().map(|(_, room)| *room));
        // The painter has named each boundary at its start.
        let name_width = text_width(tr!("partition"), scene.typography().label.bold().font) + 8.0;
        room.occupied.extend(boundaries.iter().map(|line| {
            let x = if line.h > line.w { line.center().x - name_width / 2.0 } else { line.x };
            Rect::new(x, line.y - 3.0, name_width + 8.0, 30.0)
        }));
        // It has also written a note beside each replica that has restarted.
        room.occupied.extend(scene.items.iter().filter_map(|item| {
            let Item::Text { at, ref text, font, anchor, color } = *item else { return None };
            let middle = at.offset(0.0, -font.baseline_offset());
            (text == tr!("was down"))
                .then(|| extent(middle, text, TextStyle { font, anchor, color }))
        }));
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
        room.occupied.extend(boundaries);
        if let Some(line) = boundaries.first().filter(|it| it.h > it.w) {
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
                room.occupied.extend(boundaries);
                let count = room.occupied.len();
                room.draw_callout(scene, (place, Color::Ink), *at, toward);
                if room.occupied.len() == count && !draw(&mut room, &id, scene) {
                    scene.report_dropped(&[region]);
                }
            }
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
