//! The layout of the cluster. Each group of replicas is a ring with its clients, and the
//! neighbouring groups on one side of a partition form a zone.
//!
//! A *group* is a set of replicas that the run's partitions do not split. The layout has four
//! steps:
//!
//! 1. Give each group a column, whose width grows with the group's size.
//! 2. Divide each column into the ring's area and up to two *strips* for clients.
//! 3. Choose the largest replica radius that fits in every ring.
//! 4. Place each client in its strip, near its home replica.

use super::ViewInput;
use super::groups::groups;
use crate::cluster::record::{EventKind, StoreEvent};
use machine::{NodeId, NodeSet};
use scene::{Point, Rect};
use std::f32::consts::{FRAC_PI_2, FRAC_PI_4, PI, TAU};

/// The height below which a layout is compact, and leaves out the details of the protocol.
/// A script has fewer clients and messages, and so needs less.
const COMPACT_HEIGHT: f32 = 180.0;
const SCRIPT_COMPACT_HEIGHT: f32 = 160.0;

/// The smallest radius of a replica.
const RADIUS_MIN: u8 = 3;

/// The largest radius of a replica that has its log beside it.
const RADIUS_WITH_LOG_MAX: u8 = 31;

/// The height of the row beside a replica that holds its log.
pub const LOG_HEIGHT: f32 = 30.0;

/// The limits within which logs are drawn: the height of the area, the number of servers and the
/// size of a group.
const LOGS_HEIGHT_MIN: f32 = 250.0;
const LOGS_SERVERS_MAX: usize = 7;
const LOGS_GROUP_MAX: usize = 5;

/// A group's width is proportional to its number of replicas plus this number.
const GROUP_BASE_UNITS: f32 = 3.0;

/// The largest size of the slot that holds a client's box.
const SLOT_WIDTH_MAX: f32 = 116.0;
const SLOT_HEIGHT_MAX: f32 = 94.0;

/// The width of a slot in which a client has its name instead of its id. To reach that width, a strip
/// may extend a little into the margins of its group.
const NAMED_SLOT_WIDTH: f32 = 55.0;
const OVERHANG_MAX: f32 = 9.0;

/// The largest share of a group's length that its clients may take.
const CLIENTS_SHARE_MAX: f32 = 0.56;

/// The ratio of width to height above which a group's clients are beside its ring.
const WIDE_ASPECT: f32 = 1.05;

/// The smallest distance between the centres of neighbouring replicas, in radii.
const SPACING_MIN: f32 = 2.4;

/// The distance from an axis of the unit circle within which a replica counts as on that axis.
const AXIS_TOLERANCE: f32 = 0.01;

/// The positions of the processes in the most recently drawn cluster view.
#[derive(Clone, Debug, Default)]
pub struct Layout {
    pub(super) positions: Vec<Point>,
    pub(super) radius: f32,
    /// The free row under the zones.
    pub footer: Rect,
}

impl Layout {
    /// Returns the positions of the servers and the radius of a server's circle.
    pub fn ring(&self, servers: usize) -> (&[Point], f32) {
        (&self.positions[..servers.min(self.positions.len())], self.radius)
    }

    /// Returns the servers inside a closed curve, by the even-odd rule.
    pub fn inside(&self, servers: usize, curve: &[Point]) -> NodeSet {
        crate::cutting::enclosed(self.ring(servers).0, curve)
    }
}

/// The positions of the zones and processes.
pub struct ZoneLayout {
    /// The zones from left to right, with their replicas.
    pub zones: Vec<(Rect, NodeSet)>,
    /// The groups from left to right. Unlike the zones, they do not change with the connectivity.
    pub groups: Vec<(Rect, NodeSet)>,
    /// The centre of each process.
    pub positions: Vec<Point>,
    /// The box of each client.
    pub clients: Vec<Rect>,
    /// The radius of a replica.
    pub radius: f32,
    /// True if each replica has its log beside it.
    pub has_logs: bool,
    /// True if the picture is too low for the details of the protocol.
    pub is_compact: bool,
    /// True if the processes have the places of the module `triangle`.
    pub is_triangle: bool,
}

/// The arrangement of a group's replicas.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    Ring,
    /// One row, above the clients.
    Row,
}

/// The replicas of one group, before their radius is known.
struct Ring {
    /// The area that the replicas may fill.
    area: Rect,
    /// Each replica, with its position on the unit circle.
    members: Vec<(NodeId, Point)>,
    /// The strips before and after `area`, with the clients that each one holds.
    strips: [(Rect, Vec<usize>); 2],
    /// True if the clients are left and right of the ring, and false if they are above and below.
    is_wide: bool,
}

impl ZoneLayout {
    /// Lays out the cluster in `area`, with replicas of at most the radius `radius_max`.
    pub fn new(input: &ViewInput<'_>, area: Rect, radius_max: f32) -> Self {
        let snapshot = input.snapshot;
        let groups = groups(&input.record.connectivity_changes, snapshot.at);
        let count = groups.len() as f32;
        let preferred_gap = (area.w * 0.06).min(30.0);
        // All gaps together take less than a third of the width.
        let gap = preferred_gap.min(area.w / (3.0 * count));
        let units = snapshot.servers as f32 + GROUP_BASE_UNITS * count;
        let unit = (area.w - gap * (count - 1.0)) / units;
        let has_logs = snapshot.has_logs
            && area.h >= LOGS_HEIGHT_MIN
            && !area.is_narrow()
            && snapshot.servers <= LOGS_SERVERS_MAX
            && groups.iter().all(|group| group.len() <= LOGS_GROUP_MAX)
            && logs_diverge(input);
        let is_compact =
            area.h < if input.is_scripted { SCRIPT_COMPACT_HEIGHT } else { COMPACT_HEIGHT };
        let connectivity = input.record.connectivity_at(snapshot.at);
        let mut zones: Vec<(Rect, NodeSet)> = Vec::new();
        let mut rings = Vec::new();
        let mut x = area.x;
        let mut columns = Vec::new();
        for group in groups {
            let rect = Rect { x, w: unit * (group.len() as f32 + GROUP_BASE_UNITS), ..area };
            let margin = if has_logs { LOG_HEIGHT - 4.0 } else { 0.0 };
            let shape = match group.len() {
                ..=3 if is_compact && area.is_narrow() && count > 1.0 => Shape::Row,
                _ => Shape::Ring,
            };
            rings.push(Ring::new(input, (rect, margin), group, (zones.is_empty(), shape)));
            match zones.last_mut() {
                Some((zone, members)) if connectivity.joins(*members, group) => {
                    (*zone, *members) = (zone.union(rect), members.union(group));
                }
                _ => zones.push((rect, group)),
            }
            columns.push((rect, group));
            x += rect.w + gap;
        }
        let fits = |radius: &f32| rings.iter().all(|ring| ring.has_room(*radius));
        let largest = (radius_max as u8).min(if has_logs { RADIUS_WITH_LOG_MAX } else { u8::MAX });
        let mut radii = (RADIUS_MIN..=largest).rev().map(f32::from);
        let radius = radii.find(fits).unwrap_or(f32::from(RADIUS_MIN));
        let positions = vec![area.center(); snapshot.nodes.len()];
        let clients = vec![area; snapshot.nodes.len() - snapshot.servers];
        let mut layout = Self {
            zones,
            groups: columns,
            positions,
            clients,
            radius,
            has_logs,
            is_compact,
            is_triangle: false,
        };
        for ring in &rings {
            for (node, at) in ring.positions(radius) {
                layout.positions[node.index()] = at;
            }
            for (strip, clients) in &ring.strips {
                layout.place_clients(input, *strip, clients, ring.is_wide);
            }
        }
        super::two_sides::arrange(&mut layout, input, radius_max);
        super::triangle::arrange(&mut layout, input, area, radius_max);
        layout
    }

    /// Places clients along a strip, each as near to its home replica as the others allow.
    fn place_clients(
        &mut self,
        input: &ViewInput<'_>,
        strip: Rect,
        clients: &[usize],
        is_wide: bool,
    ) {
        let snapshot = input.snapshot;
        // Sort the clients by the coordinate of their home replica along the strip.
        let home = |client: &usize| {
            let at = self.positions[snapshot.nodes[*client].home.index()];
            ((if is_wide { at.y } else { at.x }) as i32, *client)
        };
        let mut homes: Vec<(i32, usize)> = clients.iter().map(home).collect();
        machine::sort(&mut homes);
        let (mut start, end, slot_max) = if is_wide {
            (strip.y, strip.bottom(), SLOT_HEIGHT_MAX)
        } else {
            let missing = (NAMED_SLOT_WIDTH * clients.len() as f32 - strip.w) / 2.0;
            let overhang = if missing <= OVERHANG_MAX { missing.max(0.0) } else { 0.0 };
            (strip.x - overhang, strip.right() + overhang, SLOT_WIDTH_MAX)
        };
        let slot = ((end - start) / clients.len().max(1) as f32).min(slot_max);
        for (index, (home, client)) in homes.into_iter().enumerate() {
            // Leave a slot for each client that follows.
            let start_max = end - slot * (clients.len() - index) as f32;
            start = (home as f32 - slot / 2.0).max(start).min(start_max);
            let rect = if is_wide {
                Rect { y: start, h: slot, ..strip }.inset(0.0, slot * 0.06)
            } else {
                Rect { x: start, w: slot, ..strip }.inset(2.0, 0.0)
            };
            self.positions[client] = rect.center();
            self.clients[client - snapshot.servers] = rect;
            start += slot;
        }
    }
}

/// Returns true if the replicas' logs conflict at some time in the run. Otherwise a replica's value
/// says enough about its log.
fn logs_diverge(input: &ViewInput<'_>) -> bool {
    let mut events = input.record.events.iter();
    !input.record.violations.is_empty()
        || events.any(|it| matches!(it.kind, EventKind::Noted(StoreEvent::Truncated(_))))
}

impl Ring {
    /// Arranges one group, with a free `margin` above and below its replicas.
    ///
    /// The ring is turned so that the first client's home replica faces that client, which is at
    /// the outer edge of a wide column, and at the bottom of a narrow one.
    fn new(
        input: &ViewInput<'_>,
        (column, margin): (Rect, f32),
        group: NodeSet,
        (is_leftmost, shape): (bool, Shape),
    ) -> Self {
        let is_wide = column.w > WIDE_ASPECT * column.h && shape != Shape::Row;
        let nodes = &input.snapshot.nodes;
        let clients = (input.snapshot.servers..nodes.len())
            .filter(|client| group.contains(nodes[*client].home));
        let (padding_x, padding_y) = ((column.w * 0.04).min(22.0), (column.h * 0.05).min(14.0));
        let inner = column.inset(padding_x, padding_y);
        let first_home = clients.clone().next().map(|client| nodes[client].home);
        let first_home_index = match group.iter().position(|node| Some(node) == first_home) {
            // A pair beside its clients is in alphabetical order, wherever they connect.
            _ if is_wide && group.len() == 2 => 1,
            index => index.unwrap_or(0),
        };
        let stacked_pair_height = if is_wide { 70.0 } else { 150.0 };
        let outward = if is_leftmost { PI } else { 0.0 };
        let downward = FRAC_PI_2;
        // The angle of the first home replica, clockwise from the right. Four replicas form an
        // upright square, and two are side by side only if there is no room to stack them.
        let facing = match (is_wide, group.len()) {
            (_, 2) if inner.h < stacked_pair_height => outward,
            (false, 4) => downward + FRAC_PI_4,
            (true, 4) => outward + FRAC_PI_4,
            (false, _) | (true, 2) => downward,
            (true, _) => outward,
        };
        let member = |(index, node): (usize, NodeId)| {
            let turn = (index as f32 - first_home_index as f32) / group.len() as f32;
            let (sin, cos) = scene::sin_cos(facing + TAU * turn);
            let (x, y) = match shape {
                Shape::Ring => (cos, sin),
                Shape::Row => (index as f32, 0.0),
            };
            (node, Point::new(x, y))
        };
        let members: Vec<(NodeId, Point)> = group.iter().enumerate().map(member).collect();
        // Each client joins the strip nearer to its home. Ties go to the outer or the lower strip.
        let (mut clients_before, mut clients_after) = (Vec::new(), Vec::new());
        for client in clients {
            let home = members.iter().find(|(node, _)| *node == nodes[client].home);
            let direction = home.map_or(Point::new(0.0, 0.0), |(_, direction)| *direction);
            let bias = if is_leftmost { AXIS_TOLERANCE } else { -AXIS_TOLERANCE };
            let is_after = if is_wide { direction.x > bias } else { direction.y > -AXIS_TOLERANCE };
            let strip = if is_after { &mut clients_after } else { &mut clients_before };
            strip.push(client);
        }
        Self::with_strips(members, [clients_before, clients_after], (inner, margin), is_wide)
    }

    /// Divides `inner` into a strip of clients, the ring's area and another strip. A strip without
    /// clients takes no room.
    fn with_strips(
        members: Vec<(NodeId, Point)>,
        strip_clients: [Vec<usize>; 2],
        (inner, margin): (Rect, f32),
        is_wide: bool,
    ) -> Self {
        let used_strips = strip_clients.iter().filter(|clients| !clients.is_empty()).count() as f32;
        let gap_share = 0.14 / used_strips.max(1.0);
        // The length that the ring and the strips share, a strip's size, and its gap to the ring.
        let (length, size, gap) = if is_wide {
            (inner.w, (inner.w * 0.47).clamp(76.0, SLOT_WIDTH_MAX), (inner.w * gap_share).min(60.0))
        } else {
            (
                inner.h,
                if inner.h >= 170.0 * used_strips { 60.0_f32 } else { 38.0 },
                (inner.h * gap_share).min(22.0),
            )
        };
        // A ring of several columns needs more of the length than a pair does.
        let share_max = match members.len() {
            3 if is_wide && used_strips < 2.0 => CLIENTS_SHARE_MAX * 0.66,
            3.. => CLIENTS_SHARE_MAX * 0.8,
            _ => CLIENTS_SHARE_MAX,
        };
        let size = size.min(length * share_max / used_strips.max(1.0));
        let [before, after] = strip_clients
            .each_ref()
            .map(|clients| if clients.is_empty() { 0.0 } else { size + gap });
        // A ring that is much wider than high is hard to read, so the spare width stays outside.
        let aspect = if members.len() > 3 { 1.9 } else { 1.3 };
        let spare =
            if is_wide { (length - before - after - inner.h * aspect).max(0.0) } else { 0.0 };
        let inner = inner.inset(spare / 2.0, 0.0);
        let part = |start: f32, size: f32| {
            if is_wide {
                Rect { x: inner.x + start, w: size, ..inner }
            } else {
                Rect { y: inner.y + start, h: size, ..inner }
            }
        };
        let length = length - spare;
        let [first, second] = strip_clients;
        let strips = [(part(0.0, size), first), (part(length - size, size), second)];
        let area = part(before, length - before - after).inset(0.0, margin);
        Self { area, members, strips, is_wide }
    }

    /// Returns the centres of the replicas, stretched to fill the ring's area.
    fn positions(&self, radius: f32) -> Vec<(NodeId, Point)> {
        let area = self.area.inset(radius + 2.0, radius + 4.0);
        // The dots have a small size, so that the hull's width and height are never zero.
        let dots = self.members.iter().map(|(_, at)| Rect::around(*at, 0.01, 0.01));
        let hull = dots.reduce(Rect::union).unwrap_or(area);
        let stretch = |(node, at): &(NodeId, Point)| {
            let (x, y) = ((at.x - hull.x) / hull.w, (at.y - hull.y) / hull.h);
            (*node, Point::new(area.x + x * area.w, area.y + y * area.h))
        };
        self.members.iter().map(stretch).collect()
    }

    /// Returns true if replicas of this radius fit into the area with a gap between neighbours.
    fn has_room(&self, radius: f32) -> bool {
        let positions = self.positions(radius);
        let mut pairs = positions.iter().zip(positions.iter().cycle().skip(1));
        // A single replica is its own neighbour, and needs no gap.
        2.0 * radius <= self.area.w.min(self.area.h)
            && pairs
                .all(|((a, at), (b, next))| a == b || at.distance(*next) >= SPACING_MIN * radius)
    }
}
