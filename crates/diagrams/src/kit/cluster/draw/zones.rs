//! The layout of the large cluster. Each side of a partition is a zone, which holds a ring of
//! replicas and their clients.

use super::ViewInput;
use crate::kit::cluster::analysis::connectivity_at;
use machine::{NodeId, NodeSet};
use scene::{Point, Rect};
use std::f32::consts::{FRAC_PI_2, PI, TAU};

/// The height of the row that holds a zone's title.
pub const TITLE_HEIGHT: f32 = 28.0;

/// The largest radius of a replica.
const RADIUS_MAX: u8 = 36;

/// The positions of the zones and processes.
pub struct ZoneLayout {
    /// The zones from left to right, with their replicas.
    pub zones: Vec<(Rect, NodeSet)>,
    /// The centre of each process.
    pub places: Vec<Point>,
    /// The box of each client.
    pub clients: Vec<Rect>,
    /// The radius of a replica.
    pub radius: f32,
}

/// The replicas of one zone, before their radius is known.
struct Ring {
    /// The area that the replicas may fill.
    area: Rect,
    /// Each replica, with its position on the unit circle.
    members: Vec<(NodeId, Point)>,
    /// The strips before and after `area`, with the clients that each one holds.
    margins: [(Rect, Vec<usize>); 2],
    /// True if the clients are left and right of the ring, and false if they are above and below.
    wide: bool,
}

impl ZoneLayout {
    /// Lays out the cluster in `area`.
    pub fn new(picture: &ViewInput<'_>, area: Rect) -> Self {
        let snapshot = picture.snapshot;
        let sides = &connectivity_at(picture.record, snapshot.at).components;
        let count = sides.len() as f32;
        let gap = (area.w * 0.06).min(30.0).min(area.w / (3.0 * count));
        let unit = (area.w - gap * (count - 1.0)) / (snapshot.servers as f32 + 3.0 * count);
        let (mut zones, mut rings, mut x) = (Vec::new(), Vec::new(), area.x);
        for side in sides {
            let rect = Rect { x, w: unit * (side.len() as f32 + 3.0), ..area };
            rings.push(Ring::new(picture, rect, *side, zones.is_empty()));
            zones.push((rect, *side));
            x += rect.w + gap;
        }
        let fits = |radius: &f32| rings.iter().all(|ring| ring.has_room(*radius));
        let radius = (3..=RADIUS_MAX).rev().map(f32::from).find(fits).unwrap_or(3.0);
        let places = vec![area.center(); snapshot.nodes.len()];
        let clients = vec![area; snapshot.nodes.len() - snapshot.servers];
        let mut layout = Self { zones, places, clients, radius };
        for ring in &rings {
            for (node, at) in ring.places(radius) {
                layout.places[node.index()] = at;
            }
            for (strip, clients) in &ring.margins {
                layout.place_clients(picture, *strip, clients, ring.wide);
            }
        }
        layout
    }

    /// Places clients along a strip, each as near to its home replica as the others allow.
    fn place_clients(&mut self, picture: &ViewInput<'_>, strip: Rect, all: &[usize], wide: bool) {
        let snapshot = picture.snapshot;
        let home = |client: &usize| {
            let at = self.places[snapshot.nodes[*client].home.index()];
            ((if wide { at.y } else { at.x }) as i32, *client)
        };
        let mut homes: Vec<(i32, usize)> = all.iter().map(home).collect();
        machine::sort(&mut homes);
        let (mut start, end, most) =
            if wide { (strip.y, strip.bottom(), 52.0) } else { (strip.x, strip.right(), 132.0) };
        let slot = ((end - start) / all.len().max(1) as f32).min(most);
        for (index, (home, client)) in homes.into_iter().enumerate() {
            let latest = end - slot * (all.len() - index) as f32;
            start = (home as f32 - slot / 2.0).max(start).min(latest);
            let rect = if wide {
                Rect { y: start, h: slot, ..strip }.inset(0.0, slot * 0.06)
            } else {
                Rect { x: start, w: slot, ..strip }.inset(2.0, 0.0)
            };
            self.places[client] = rect.center();
            self.clients[client - snapshot.servers] = rect;
            start += slot;
        }
    }
}

impl Ring {
    /// Arranges one zone. The ring is turned so that the first client's home replica faces that
    /// client, which is at the bottom of a narrow zone and at the outer edge of a wide one.
    fn new(picture: &ViewInput<'_>, zone: Rect, side: NodeSet, leftmost: bool) -> Self {
        let nodes = &picture.snapshot.nodes;
        let clients = (picture.snapshot.servers..nodes.len())
            .filter(|client| side.contains(nodes[*client].home));
        let inner = zone.split_top(TITLE_HEIGHT).1.inset((zone.w * 0.04).min(22.0), 7.0);
        let wide = zone.w > 1.15 * zone.h;
        let first_home = clients.clone().next().map(|client| nodes[client].home);
        let first = side.iter().position(|node| Some(node) == first_home).unwrap_or(0);
        let facing = match (wide, side.len()) {
            (_, 2) if inner.h < if wide { 70.0 } else { 150.0 } => PI * f32::from(leftmost),
            (false, _) | (true, 2) => FRAC_PI_2,
            (true, _) => PI * f32::from(leftmost),
        };
        let member = |(index, node): (usize, NodeId)| {
            let turn = (index as f32 - first as f32) / side.len() as f32;
            let (sin, cos) = scene::sin_cos(facing + TAU * turn);
            (node, Point::new(cos, sin))
        };
        let members: Vec<(NodeId, Point)> = side.iter().enumerate().map(member).collect();
        let mut groups = [Vec::new(), Vec::new()];
        for client in clients {
            let home = members.iter().find(|(node, _)| *node == nodes[client].home);
            let out = home.map_or(Point::new(0.0, 0.0), |(_, out)| *out);
            let bias = if leftmost { 0.01 } else { -0.01 };
            groups[usize::from(if wide { out.x > bias } else { out.y > -0.01 })].push(client);
        }
        let (length, size, gap) = if wide {
            (inner.w, (inner.w * 0.36).clamp(76.0, 128.0), (inner.w * 0.06).min(36.0))
        } else {
            (inner.h, 38.0_f32, (inner.h * 0.07).min(20.0))
        };
        let used = groups.iter().filter(|group| !group.is_empty()).count() as f32;
        let size = size.min(length * 0.45 / used.max(1.0));
        let [before, after] =
            groups.each_ref().map(|group| if group.is_empty() { 0.0 } else { size + gap });
        // A ring that is much wider than high is hard to read, so the spare width stays outside.
        let aspect = if side.len() > 3 { 1.7 } else { 1.15 };
        let spare = if wide { (length - before - after - inner.h * aspect).max(0.0) } else { 0.0 };
        let inner = inner.inset(spare / 2.0, 0.0);
        let part = |start: f32, size: f32| {
            if wide {
                Rect { x: inner.x + start, w: size, ..inner }
            } else {
                Rect { y: inner.y + start, h: size, ..inner }
            }
        };
        let ([first, second], length) = (groups, length - spare);
        let margins = [(part(0.0, size), first), (part(length - size, size), second)];
        Self { area: part(before, length - before - after), members, margins, wide }
    }

    /// Returns the centres of the replicas, stretched to fill the ring's area.
    fn places(&self, radius: f32) -> Vec<(NodeId, Point)> {
        let area = self.area.inset(radius + 2.0, radius + 4.0);
        let dots = self.members.iter().map(|(_, at)| Rect::around(*at, 0.01, 0.01));
        let hull = dots.reduce(Rect::union).unwrap_or(area);
        let place = |(node, at): &(NodeId, Point)| {
            let (x, y) = ((at.x - hull.x) / hull.w, (at.y - hull.y) / hull.h);
            (*node, Point::new(area.x + x * area.w, area.y + y * area.h))
        };
        self.members.iter().map(place).collect()
    }

    /// Returns true if replicas of this radius fit into the area with a gap between neighbours.
    fn has_room(&self, radius: f32) -> bool {
        let places = self.places(radius);
        let mut pairs = places.iter().zip(places.iter().cycle().skip(1));
        2.0 * radius <= self.area.w.min(self.area.h)
            && pairs.all(|(a, b)| a.0 == b.0 || a.1.distance(b.1) >= 2.4 * radius)
    }
}
