//! The cluster view: replicas on a ring, clients outside it, the messages in flight, and the
//! boundary of a partition.

use super::border::Border;
use super::server::draw_server;
use super::{ViewInput, glyph, target};
use crate::kit::cluster::analysis::{PartitionSide, cut_since};
use crate::kit::cluster::snapshot::{InFlightView, ProcessStatus, ProcessView};
use crate::kit::cluster::store::{MessageKind, Role};
use crate::kit::cluster::text;
use crate::kit::lanes::HAIR;
use crate::kit::parts::label::first_fit;
use crate::kit::parts::text::nodes;
use crate::kit::target::ClusterTarget;
use figure::{RunTarget, ServerPair};
use machine::{NodeId, NodeSet, Time};
use scene::layout::{Ring, RingSlot, ring};
use scene::{Anchor, Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics, number};

/// The positions of the processes in the most recently drawn cluster view.
#[derive(Clone, Debug, Default)]
pub struct Layout {
    pub(super) places: Vec<Point>,
    pub(super) radius: f32,
}

impl Layout {
    /// Returns the positions of the servers and the radius of a server's circle.
    pub fn ring(&self, servers: usize) -> (&[Point], f32) {
        (&self.places[..servers.min(self.places.len())], self.radius)
    }

    /// Returns the servers inside a closed curve, by the even-odd rule.
    pub fn inside(&self, servers: usize, curve: &[Point]) -> NodeSet {
        let crosses = |at: Point, a: Point, b: Point| {
            (a.y > at.y) != (b.y > at.y) && at.x < (b.x - a.x) * (at.y - a.y) / (b.y - a.y) + a.x
        };
        let within = |at: Point| {
            let edges = curve.iter().zip(curve.iter().cycle().skip(1));
            edges.filter(|(a, b)| crosses(at, **a, **b)).count() % 2 == 1
        };
        let servers = self.places.iter().take(servers).enumerate();
        servers.filter(|(_, at)| within(**at)).map(|(node, _)| NodeId(node as u8)).collect()
    }
}

/// Of more messages none can be told from others.
const HITS_MAX: usize = 400;

/// The input and layout for one drawing of the cluster view.
struct ClusterView<'a> {
    picture: &'a ViewInput<'a>,
    area: Rect,
    ring: Ring,
    /// The positions of the servers, followed by those of the clients.
    places: Vec<Point>,
}

/// Draws the cluster view into `area` and returns its layout.
pub fn draw(picture: &ViewInput<'_>, area: Rect, scene: &mut Scene) -> Layout {
    let field = Rect { y: area.y + 40.0, h: area.h - 86.0, ..area };
    let servers = picture.snapshot.servers;
    // What is said of a replica stands outside the ring.
    let margin = if servers > 24 { (30.0, 30.0) } else { (72.0, (field.h * 0.25).min(58.0)) };
    let ring = ring(field.inset(margin.0, margin.1), servers);
    let mut board = ClusterView { picture, area, places: Vec::new(), ring };
    board.places = board.ring.places.iter().map(|place| place.at).collect();
    for client in servers..picture.snapshot.nodes.len() {
        let place = board.client_place(client, field);
        board.places.push(place);
    }
    scene.clip(field, |scene| board.draw_zones(scene, field));
    super::heading(scene, area, "CLUSTER");
    board.draw_links(scene);
    board.draw_homes(scene);
    board.draw_messages(scene);
    board.draw_servers(scene);
    board.draw_clients(scene);
    board.add_message_hits(scene);
    board.add_link_hits(scene);
    board.draw_captions(scene, field);
    board.draw_faces(scene, field);
    Layout { places: board.places, radius: board.ring.radius }
}

/// Turns a direction by so many degrees.
fn turned(out: Point, degrees: f32) -> Point {
    let (sin, cos) = scene::sin_cos(degrees.to_radians());
    Point::new(out.x * cos - out.y * sin, out.x * sin + out.y * cos)
}

impl ClusterView<'_> {
    fn now(&self) -> Time {
        self.picture.snapshot.at
    }

    /// A client stands outside its home replica, beside the replica's label, and where nobody else does.
    fn client_place(&self, client: usize, field: Rect) -> Point {
        let nodes = &self.picture.snapshot.nodes;
        let home = nodes[client].home;
        let place = &self.ring.places[home.index()];
        let before = nodes[self.picture.snapshot.servers..client].iter();
        let nth = before.filter(|node| node.home == home).count();
        let (first, gap) =
            if self.picture.snapshot.servers < 7 { (74.0, 38.0) } else { (58.0, 48.0) };
        let sides = [first, -96.0, 100.0, -62.0, 30.0, 130.0, -130.0];
        let reach = self.ring.radius + gap;
        let at = |turn: usize| {
            let out = turned(place.out, sides[turn % sides.len()]);
            field.inset(20.0, 16.0).nearest(place.at.offset(out.x * reach, out.y * reach))
        };
        let (servers, clients) = self.places.split_at(self.ring.places.len());
        let is_free = |at: &Point| {
            servers.iter().all(|other| other.distance(*at) > self.ring.radius + 18.0)
                && clients.iter().all(|other| !Rect::around(*other, 31.0, 25.0).contains(*at))
                && !self.ring.places.iter().any(|place| self.face(place).contains(*at))
        };
        (nth..nth + sides.len()).map(at).find(is_free).unwrap_or_else(|| at(nth))
    }

    /// Where a client would stand on what is said of a replica.
    fn face(&self, place: &RingSlot) -> Rect {
        const WIDTH: f32 = 60.0;
        let reach = self.ring.radius + 12.0;
        let at = place.at.offset(place.out.x * reach, place.out.y * reach);
        let before = match place.anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => WIDTH / 2.0,
            Anchor::End => WIDTH,
        };
        // As high as its two lines, which grow away from the replica, and a client's half around.
        let top = at.y - 14.0 + 14.0 * place.out.y;
        Rect::new(at.x - before - 15.0, top - 12.0, WIDTH + 30.0, 28.0 + 24.0)
    }

    /// The two sides of a cut, tinted by what was measured on each, and the boundary between.
    fn draw_zones(&self, scene: &mut Scene, field: Rect) {
        let zones = self.picture.zones;
        let tint = |zone: &PartitionSide| zone.token.map(|token| Style::fill(token).alpha(26));
        let Some((largest, others)) = zones.split_first() else { return };
        if let Some(style) = tint(largest) {
            scene.rect(field, 0.0, style);
        }
        for zone in others {
            for (first, last) in self.arcs(zone.side) {
                let border = Border::new(&self.ring, field, first, last);
                border.area(scene, Style::fill(Token::Surface));
                if let Some(style) = tint(zone) {
                    border.area(scene, style);
                }
            }
        }
        for zone in others {
            for (first, last) in self.arcs(zone.side) {
                Border::new(&self.ring, field, first, last).line(scene);
            }
        }
    }

    /// The runs of neighbours on the ring that `side` consists of.
    fn arcs(&self, side: NodeSet) -> Vec<(usize, usize)> {
        let count = self.picture.snapshot.servers;
        let inside = |at: usize| side.contains(NodeId((at % count) as u8));
        let starts = (0..count).filter(|&at| inside(at) && !inside(at + count - 1));
        let end = |start: usize| {
            (start..start + count).take_while(|&at| inside(at)).last().unwrap_or(start)
        };
        starts.map(|start| (start, end(start))).collect()
    }

    fn draw_links(&self, scene: &mut Scene) {
        let snapshot = self.picture.snapshot;
        let many = snapshot.servers > 15;
        let sides = self.picture.zones.len();
        for a in 0..snapshot.servers {
            for b in a + 1..snapshot.servers {
                let (from, to) = (NodeId(a as u8), NodeId(b as u8));
                let cut = (snapshot.cuts.is_blocked(from, to), snapshot.cuts.is_blocked(to, from));
                if many && cut == (false, false) {
                    continue;
                }
                self.draw_link(scene, (from, to), cut, sides < 2);
            }
        }
    }

    /// A whole link is a hairline; a cut one is dotted, with a gap where no boundary shows it; one
    /// that is cut one way lets through only what its purple arrow says.
    fn draw_link(&self, scene: &mut Scene, (a, b): (NodeId, NodeId), cut: (bool, bool), gap: bool) {
        let (from, to) = (self.places[a.index()], self.places[b.index()]);
        match cut {
            (false, false) => scene.line(from, to, HAIR),
            (true, true) => {
                let middle = from.lerp(to, 0.5);
                scene.line(from, middle.toward(from, 6.0), HAIR.dotted());
                scene.line(middle.toward(to, 6.0), to, HAIR.dotted());
                if gap {
                    scene.line(
                        middle.toward(from, 6.0),
                        middle.toward(from, 12.0),
                        Style::stroke(Token::Red, 2.0),
                    );
                    scene.line(
                        middle.toward(to, 6.0),
                        middle.toward(to, 12.0),
                        Style::stroke(Token::Red, 2.0),
                    );
                }
            }
            (forth_cut, _) => {
                let (start, end) = if forth_cut { (to, from) } else { (from, to) };
                scene.line(start, end, Style::stroke(Token::Purple, 1.25).dashed());
                let tip = end.toward(start, self.ring.radius + 10.0);
                scene.arrow_head(start, tip, 5.0, Style::fill(Token::Purple));
            }
        }
    }

    /// Links can be pointed at all along; those of picked replicas are in keyboard order too.
    fn add_link_hits(&self, scene: &mut Scene) {
        let (servers, names) = (self.picture.snapshot.servers, self.picture.names);
        if servers > 9 {
            return;
        }
        for (a, b) in (0..servers).flat_map(|b| (0..b).map(move |a| (a, b))) {
            let ends = (NodeId(a as u8), NodeId(b as u8));
            let (from, to) = (self.places[a], self.places[b]);
            let link = RunTarget::Link(ServerPair(ends.0, ends.1));
            let label = format!("Link {} to {}", names.name(ends.0), names.name(ends.1));
            // Off the middle, where many links meet.
            let rect = Rect::around(from.lerp(to, 0.42), 10.0, 10.0);
            let cuts = &self.picture.snapshot.cuts;
            let sign = match (cuts.is_blocked(ends.0, ends.1), cuts.is_blocked(ends.1, ends.0)) {
                (false, false) => "link",
                (true, true) => "cut",
                _ => "one-way",
            };
            let hit = Hit::pointer_only(link, label, rect).symbol(sign);
            let reach = self.ring.radius + 2.0;
            let mut hit = hit.along(from.toward(to, reach), to.toward(from, reach));
            hit.focusable = self.is_picked(ends);
            scene.add_hit(hit);
        }
    }

    /// Whether one of the two is picked, and the other not.
    fn is_picked(&self, (a, b): (NodeId, NodeId)) -> bool {
        self.picture.picked.contains(a) != self.picture.picked.contains(b)
    }

    fn draw_homes(&self, scene: &mut Scene) {
        let snapshot = self.picture.snapshot;
        for client in snapshot.servers..snapshot.nodes.len() {
            let home = self.places[snapshot.nodes[client].home.index()];
            scene.line(self.places[client], home, Style::stroke(Token::Gray, 1.0).dotted());
        }
    }

    fn draw_messages(&self, scene: &mut Scene) {
        let flights = &self.picture.snapshot.flights;
        // Kind by kind, since a painter draws a run of equal marks in one go.
        for kind in MessageKind::ALL {
            let (shape, size, style) = glyph(kind);
            let size = if flights.len() > 600 { size * 0.5 } else { size };
            for flight in flights.iter().filter(|flight| flight.kind == kind) {
                scene.mark(self.flight_place(flight), shape, size, style);
            }
        }
        self.draw_deaths(scene);
    }

    /// As with links.
    fn add_message_hits(&self, scene: &mut Scene) {
        let (flights, names) = (&self.picture.snapshot.flights, self.picture.names);
        if flights.len() > HITS_MAX {
            return;
        }
        for flight in flights {
            let rect = Rect::around(self.flight_place(flight), 9.0, 9.0);
            let (from, to) = (names.name(flight.ends.0), names.name(flight.ends.1));
            let label = format!("Message from {from} to {to}");
            let hit = Hit::pointer_only(RunTarget::Message(flight.id), label, rect);
            let mut hit = hit.symbol(super::sign(flight.kind));
            hit.focusable = self.is_picked(flight.ends);
            scene.add_hit(hit);
        }
    }

    fn flight_place(&self, flight: &InFlightView) -> Point {
        let (from, to) = (self.places[flight.ends.0.index()], self.places[flight.ends.1.index()]);
        let start = from.toward(to, self.ring.radius.min(from.distance(to) / 3.0));
        let end = to.toward(from, self.ring.radius.min(from.distance(to) / 3.0));
        start.lerp(end, flight.progress(self.now()))
    }

    /// Where messages died lately.
    fn draw_deaths(&self, scene: &mut Scene) {
        let snapshot = self.picture.snapshot;
        let since = snapshot.at.saturating_sub(Time::us(self.picture.window.as_us() / 8));
        for crossing in snapshot.crossings.iter().filter(|c| c.lost && c.ended >= since) {
            let (from, to) =
                (self.places[crossing.ends.0.index()], self.places[crossing.ends.1.index()]);
            let at = from.lerp(to, 0.5);
            scene.mark(at, Shape::Cross, 4.0, Style::stroke(Token::Red, 2.0));
            let place = Rect::around(at, 7.0, 7.0);
            let hit = Hit::pointer_only(RunTarget::Message(crossing.id), "message lost", place);
            scene.add_hit(hit.symbol(crate::kit::lanes::LOST));
        }
    }

    fn draw_servers(&self, scene: &mut Scene) {
        for (index, place) in self.ring.places.iter().enumerate() {
            let (id, node) = (NodeId(index as u8), &self.picture.snapshot.nodes[index]);
            draw_server(self.picture, scene, (place.at, self.ring.radius), id);
            if let Some(left) =
                node.alarm.filter(|_| node.up == ProcessStatus::Running && self.ring.radius >= 9.0)
            {
                let reach =
                    self.ring.radius + if node.face.role == Role::Candidate { 8.0 } else { 4.0 };
                super::countdown(scene, place.at, reach, left);
                let label =
                    "Election timer: the replica starts an election unless a leader resets it.";
                let top = Rect::around(place.at.offset(0.0, -reach), 4.0, 3.0);
                scene.add_hit(Hit::pointer_only(ClusterTarget::Timer, label, top).symbol("timer"));
            }
        }
    }

    fn draw_faces(&self, scene: &mut Scene, field: Rect) {
        for (index, place) in self.ring.places.iter().enumerate() {
            let node = &self.picture.snapshot.nodes[index];
            let labelled = self.ring.radius >= 9.0 || index.is_multiple_of(self.ring.label_every);
            if labelled && self.picture.snapshot.servers <= 24 {
                self.draw_face(scene, field, place, node);
            }
        }
    }

    /// The replica's value and version, outside the ring; a value that is behind has a red mark.
    fn draw_face(&self, scene: &mut Scene, field: Rect, place: &RingSlot, node: &ProcessView) {
        let face = &node.face;
        if node.up == ProcessStatus::Crashed || !face.holds && face.version.is_empty() {
            return;
        }
        let reach = self.ring.radius + if face.role == Role::Leader { 14.0 } else { 10.0 };
        let at = place.at.offset(place.out.x * reach, place.out.y * reach);
        // Two lines, which grow away from the replica.
        let lean = (place.out.y - 1.0) / 2.0;
        let first = at.offset(0.0, 11.0 + lean * if node.log.is_some() { 40.0 } else { 28.0 });
        let mut value = if face.holds { text::register(0, face.value) } else { String::new() };
        if face.siblings > 1 {
            value.push_str(&format!(" +{}", face.siblings - 1));
        }
        let bounds = field.inset(6.0, 0.0);
        // How much of something so wide stands to the left of its point.
        let before = |width: f32| match place.anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => width / 2.0,
            Anchor::End => width,
        };
        // So that a text stays within the view, however long.
        let nudge = |point: Point, width: f32| {
            let left = before(width);
            let x = point.x.min(bounds.right() - width + left).max(bounds.x + left);
            Point::new(x, point.y)
        };
        let lettering = TextStyle::new(12.5).bold().anchor(place.anchor);
        let behind = face.holds && self.picture.judgement.behind(face.value, self.now());
        if behind {
            let width = metrics::text_width(&value, lettering.font);
            let mark = match place.anchor {
                Anchor::End => first.offset(7.0, -4.5),
                _ => nudge(first, width).offset(-before(width) - 7.0, -4.5),
            };
            scene.mark(mark, Shape::TriangleDown, 3.5, Style::fill(Token::Red));
            let label = "A newer value has been acknowledged to a client.";
            let hit = Hit::pointer_only(ClusterTarget::Behind, label, Rect::around(mark, 6.0, 6.0));
            scene.add_hit(hit.symbol("behind"));
        }
        let width = metrics::text_width(&value, lettering.font);
        if !value.is_empty() {
            let at = nudge(first, width);
            let rect = Rect::new(at.x - before(width), at.y - 11.0, width, 13.0);
            let label = if face.value == 0 { "nothing stored" } else { "stored" };
            let hit = Hit::pointer_only(ClusterTarget::Value, format!("{value}: {label}"), rect);
            scene.add_hit(hit.symbol("version"));
            first_fit(scene, self.area, at.offset(0.0, -4.5), &[&value], lettering);
        }
        let small = TextStyle::new(11.0).muted().anchor(place.anchor);
        let width = metrics::text_width(&face.version, small.font);
        if !face.version.is_empty() && width <= VERSION_MAX {
            let at = nudge(first.offset(0.0, 14.0), width);
            first_fit(scene, self.area, at.offset(0.0, -4.0), &[&face.version], small);
            let rect = Rect::new(at.x - before(width), at.y - 10.0, width, 12.0);
            let label = format!("{}: {}", face.version, face.about);
            scene.add_hit(Hit::pointer_only(ClusterTarget::Version, label, rect).symbol("version"));
        }
        if let Some(log) = node.log {
            let width = super::LOG.0;
            let at = nudge(first.offset(0.0, 19.0), width).offset(-before(width), 0.0);
            let rect = Rect::new(at.x, at.y, width, super::LOG.1);
            super::log(scene, rect, log);
            let label = format!("Log: {} entries, {} committed", log.0, log.1);
            scene.add_hit(Hit::pointer_only(ClusterTarget::Log, label, rect).symbol("log"));
        }
    }

    fn draw_clients(&self, scene: &mut Scene) {
        let snapshot = self.picture.snapshot;
        for (index, node) in snapshot.nodes.iter().enumerate().skip(snapshot.servers) {
            let (at, id) = (self.places[index], NodeId(index as u8));
            let busy = node.asks.is_some();
            let style =
                Style::stroke(Token::Cyan, if busy { 2.0 } else { 1.5 }).filled(Token::Surface);
            let rect = Rect::around(at, 15.0, 12.0);
            scene.rect(rect, 4.0, style);
            let name = self.picture.names.name(id);
            first_fit(scene, self.area, at, &[&name], TextStyle::new(12.5).bold().middle());
            let doing = node
                .asks
                .map_or_else(|| "idle".to_owned(), |op| format!("waits for {}", text::request(op)));
            let label = format!(
                "Client {name}, connected to {}, {doing}",
                self.picture.names.name(node.home)
            );
            let hit = Hit::new(target(self.picture.names, id), label, rect);
            scene.add_hit(hit.symbol("client"));
        }
    }

    /// How long the cut has lasted, and what each side does, as measured.
    fn draw_captions(&self, scene: &mut Scene, field: Rect) {
        let now = self.now();
        if let Some(since) = cut_since(self.picture.record, now) {
            let text = format!("partitioned for {}", number::duration((now - since).as_us()));
            let at = Point::new(self.area.right() - 16.0, self.area.y + 25.0);
            let width = metrics::text_width(&text, scene::Font { size: 12.0, bold: true });
            let mark = at.offset(-width - 9.0, -4.0);
            super::draw_partition_mark(scene, mark);
            let place = Rect::new(mark.x - 6.0, at.y - 12.0, width + 15.0, 16.0);
            let label = "Messages between the sides of the partition are lost.";
            scene.add_hit(Hit::pointer_only(ClusterTarget::Partition, label, place).symbol("cut"));
            scene.text(at, text, TextStyle::new(12.0).bold().end());
        }
        let mut columns: Vec<(i32, &PartitionSide)> = self
            .picture
            .zones
            .iter()
            .map(|zone| (self.middle_of(zone.side) as i32, zone))
            .collect();
        machine::sort_by_key(&mut columns, |(x, _)| *x);
        let count = columns.len();
        for (index, (_, zone)) in columns.into_iter().enumerate() {
            self.draw_caption(scene, field, (index, count), zone);
        }
    }

    fn draw_caption(
        &self,
        scene: &mut Scene,
        field: Rect,
        (index, count): (usize, usize),
        zone: &PartitionSide,
    ) {
        let width = (self.area.w - 32.0) / count as f32;
        let at = Point::new(self.area.x + 16.0 + width * index as f32, field.bottom() + 17.0);
        let swatch = Rect::new(at.x, at.y - 10.0, 11.0, 11.0);
        scene.rect(swatch, 2.0, Style::fill(zone.token.unwrap_or(Token::Line)));
        let place = Rect::new(at.x, at.y - 12.0, (width - 8.0).max(12.0), 30.0);
        let [detail, short] = &zone.details;
        let label = format!("{}: {detail}", zone.title);
        scene.add_hit(Hit::pointer_only(ClusterTarget::Side(index), label, place).symbol("side"));
        let font = scene::Font { size: 12.5, bold: true };
        let fits = metrics::text_width(&zone.title, font) <= width - 22.0;
        // "AP: stale reads" or, where many sides share the width, "AP".
        let title =
            if fits { &zone.title } else { zone.title.split(':').next().unwrap_or_default() };
        let title = metrics::ellipsize(title, font, width - 22.0);
        scene.text(at.offset(17.0, 0.0), title, TextStyle::new(12.5).bold());
        let members = nodes(self.picture.names, zone.side);
        let font = scene::Font { size: 11.0, bold: false };
        // In a narrow column what was measured comes before who is on that side.
        let ways = [format!("{members}: {detail}"), format!("{members}: {short}"), detail.clone()];
        let fits = |text: &String| metrics::text_width(text, font) <= width - 8.0;
        let detail = ways.into_iter().find(fits).unwrap_or_else(|| short.clone());
        let detail = metrics::ellipsize(&detail, font, width - 8.0);
        scene.text(at.offset(0.0, 16.0), detail, TextStyle::new(11.0).muted());
    }

    /// Where a side's replicas are, from left to right.
    fn middle_of(&self, side: NodeSet) -> f32 {
        side.iter().map(|node| self.places[node.index()].x).sum::<f32>() / side.len().max(1) as f32
    }
}

/// A wider version is left to the picture in words.
const VERSION_MAX: f32 = 84.0;
