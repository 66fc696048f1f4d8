//! The places of a sketch's nodes and clients.
//!
//! One or two nodes form a row. More form a ring, clockwise from the top left, so that A and B stay
//! where the row had them. Each client is at the edge that is nearer to its own node.

use super::log_row::BOX_HEIGHT;
use crate::network::Route;
use figure::sketch::Sketch;
use scene::{Point, Rect};

/// The height of a name, and of a remark of up to two lines.
pub const NAME_HEIGHT: f32 = 18.0;
pub const REMARK_HEIGHT: f32 = 32.0;
/// The space around a node, which the ring of an observer fills.
pub const HALO: f32 = 7.0;
/// The height of a row without its circles.
const ROW_EXTRA: f32 = NAME_HEIGHT + REMARK_HEIGHT + 2.0 * HALO;
/// The additional height of each row in a sketch whose link asks for the logs.
const LOG_HEIGHT: f32 = BOX_HEIGHT + 5.0;
/// The additional height of a ring with two rows, which makes its links long enough for messages.
const RING_EXTRA: f32 = 56.0;
const RADIUS_MIN: f32 = 11.0;
/// The width below which everything is smaller.
const NARROW_WIDTH: f32 = 440.0;
/// The smallest width for the texts of a client.
const CLIENT_WIDTH_MIN: f32 = 78.0;
/// The distance between a link and a node that it passes, which has room for a message.
const CLEARANCE: f32 = 11.0;

/// The place of one node or client.
pub struct Place {
    pub center: Point,
    pub radius: f32,
    /// The left and right limits of its texts.
    pub room: (f32, f32),
    /// True if links arrive from above, so that the remark goes below the name.
    pub has_remark_below: bool,
}

impl Place {
    /// Returns the top and the bottom of the actor with its texts.
    fn vertical_span(&self) -> (f32, f32) {
        let above = if self.has_remark_below { 0.0 } else { REMARK_HEIGHT };
        let top = self.center.y - self.radius - HALO - above;
        (top, top + 2.0 * self.radius + ROW_EXTRA)
    }

    /// Lets a node's texts reach its edge of the area, unless a client is in the way.
    fn widen_room(&mut self, clients: &[Self], area: Rect) {
        let ((top, bottom), middle) = (self.vertical_span(), area.center().x);
        let is_left = self.center.x < middle;
        let beside = clients.iter().filter(|it| (it.center.x < middle) == is_left);
        if beside.map(Self::vertical_span).all(|it| it.0 >= bottom || it.1 <= top) {
            self.room = if is_left { (area.x, self.room.1) } else { (self.room.0, area.right()) };
        }
    }
}

/// The places of all actors of a sketch.
pub struct Layout<'a> {
    pub sketch: &'a Sketch,
    pub area: Rect,
    pub places: Vec<Place>,
    /// The room for a log between each node and its remark, which may be zero.
    pub log_height: f32,
}

/// Returns a node's distance from the middle, from -1 to 1, and its row.
fn node_position(index: usize, count: usize) -> (f32, usize) {
    let row_widths: &[f32] = match count {
        0 | 1 => &[0.0],
        2 => &[1.0],
        3 => &[1.0, 0.0],
        4 => &[1.0, 1.0],
        5 => &[0.6, 1.0, 0.0],
        6 => &[0.6, 1.0, 0.6],
        _ => &[0.5, 1.0, 0.85, 0.0],
    };
    if (1..=row_widths.len()).contains(&index) {
        return (row_widths[index - 1], index - 1);
    }
    let row = (count - index) % count;
    (-row_widths[row], row)
}

/// Returns the clients at the left and at the right edge, from the top. Each is the row of its own
/// node and its index.
fn client_columns(sketch: &Sketch) -> [Vec<(usize, usize)>; 2] {
    let mut columns = [Vec::new(), Vec::new()];
    let capacity = figure::sketch::CLIENTS_MAX / 2;
    for (index, actor) in sketch.actors.iter().enumerate() {
        let Some(home) = actor.home else { continue };
        let (x, row) = node_position(home, sketch.node_count());
        let emptier = usize::from(columns[1].len() < columns[0].len());
        let nearer = if x == 0.0 { emptier } else { usize::from(x > 0.0) };
        columns[if columns[nearer].len() < capacity { nearer } else { emptier }].push((row, index));
    }
    columns.iter_mut().for_each(|column| machine::sort(column));
    columns
}

fn row_count(sketch: &Sketch) -> f32 {
    let clients = client_columns(sketch).map(|column| column.len());
    clients.into_iter().fold(sketch.node_count().div_ceil(2), usize::max).max(1) as f32
}

fn full_radius(sketch: &Sketch, width: f32) -> f32 {
    match (width < NARROW_WIDTH, sketch.node_count() > 4) {
        (true, true) => 19.0,
        (true, false) | (false, true) => 23.0,
        (false, false) => 29.0,
    }
}

/// Returns the height that a triangle saves because its lower node fits between the upper two.
fn overlap(sketch: &Sketch) -> f32 {
    if (sketch.node_count(), sketch.actors.len()) == (3, 3) { 36.0 } else { 0.0 }
}

fn log_height(sketch: &Sketch) -> f32 {
    let mut looks = sketch.actors.iter().flat_map(|actor| &actor.looks);
    if looks.any(|(_, look)| look.log.is_requested) { LOG_HEIGHT } else { 0.0 }
}

/// Returns the height that a sketch needs at a width.
pub fn height(sketch: &Sketch, width: f32) -> f32 {
    let extra = match sketch.node_count() {
        0..=2 => 0.0,
        3 | 4 => RING_EXTRA,
        5 => REMARK_HEIGHT,
        // The rows are evenly spaced, so each gap needs room for a log.
        _ => REMARK_HEIGHT + log_height(sketch),
    };
    let row = 2.0 * full_radius(sketch, width) + ROW_EXTRA + log_height(sketch);
    row_count(sketch) * row + extra - overlap(sketch)
}

impl<'a> Layout<'a> {
    /// Places the actors in `area`. They shrink if it is lower than the sketch needs.
    pub fn new(sketch: &'a Sketch, area: Rect) -> Self {
        let (nodes, columns) = (sketch.node_count(), client_columns(sketch));
        let (last_row, has_clients) = (nodes.saturating_sub(1) / 2, sketch.actors.len() > nodes);
        let height = area.h + overlap(sketch);
        let free = height / row_count(sketch) - ROW_EXTRA;
        let log_height =
            if free >= 2.0 * RADIUS_MIN + LOG_HEIGHT { log_height(sketch) } else { 0.0 };
        let fitting_radius = (free - log_height) / 2.0;
        let radius = fitting_radius.max(RADIUS_MIN).min(full_radius(sketch, area.w));
        let spare = height - row_count(sketch) * (2.0 * radius + ROW_EXTRA + log_height);
        let has_room_below = nodes > 2 && spare >= REMARK_HEIGHT - 0.5;
        let top = area.y + REMARK_HEIGHT + log_height + HALO + radius;
        let below = if has_room_below { REMARK_HEIGHT + log_height } else { 0.0 };
        let bottom = (area.bottom() - below - NAME_HEIGHT - HALO - radius).max(top);
        let y = |row: usize, last: usize| {
            top + (bottom - top) * if last == 0 { 0.5 } else { row as f32 / last as f32 }
        };
        let (middle, half) = (area.center().x, area.w / 2.0);
        let client_reach = half - if area.w < NARROW_WIDTH { 30.0 } else { 56.0 };
        let node_reach = match (has_clients, nodes) {
            (false, _) => (half - 44.0).clamp(0.0, 180.0),
            (true, 0..=4) => client_reach * 0.48,
            (true, _) => client_reach * 0.56,
        };
        let border = client_reach.midpoint(node_reach).min(half - CLIENT_WIDTH_MIN);
        let border = if has_clients { border } else { half };
        let place = |index: usize| {
            if index < nodes {
                let (x, row) = node_position(index, nodes);
                let limit = |side: f32| middle + if x * side < 0.0 { 0.0 } else { side * border };
                let center = Point::new(middle + x * node_reach, y(row, last_row));
                let has_remark_below =
                    has_room_below && (row == last_row || (nodes, row) == (5, 1));
                return Place { center, radius, room: (limit(-1.0), limit(1.0)), has_remark_below };
            }
            let (column, x, room) = if columns[0].iter().any(|(_, client)| *client == index) {
                (&columns[0], middle - client_reach, (area.x, middle - border))
            } else {
                (&columns[1], middle + client_reach, (middle + border, area.right()))
            };
            let rank = column.iter().take_while(|(_, client)| *client != index).count();
            let shares_row = column.array_windows().any(|[(a, _), (b, _)]| a == b);
            let y =
                if shares_row { y(rank, column.len() - 1) } else { y(column[rank].0, last_row) };
            Place { center: Point::new(x, y), radius, room, has_remark_below: false }
        };
        let mut places: Vec<Place> = (0..sketch.actors.len()).map(place).collect();
        let (servers, clients) = places.split_at_mut(nodes);
        servers.iter_mut().for_each(|it| it.widen_room(clients, area));
        Self { sketch, area, places, log_height }
    }

    /// Returns the route between two actors. It is straight, unless a client's link has to bend
    /// around another node. Both directions take the same path.
    pub fn route(&self, from: usize, to: usize) -> Route {
        let (line, nodes) = (self.link(from, to), &self.places[..self.sketch.node_count()]);
        if from.max(to) < nodes.len() {
            return Route::straight(line);
        }
        let is_clear = |at: Point| {
            let mut others = nodes.iter().enumerate().filter(|(index, _)| *index != from.min(to));
            self.area.contains(at)
                && others.all(|(_, it)| it.center.distance(at) >= it.radius + CLEARANCE)
        };
        let downwards = 8.0_f32.copysign(line.1.x - line.0.x);
        let bends = (0..10_u8).map(|step| f32::from(step) * downwards).flat_map(|by| [by, -by]);
        let mut routes = bends.map(|bend| Route::bent(line, bend));
        routes.find(|route| route.points(12.0).all(is_clear)).unwrap_or(Route::straight(line))
    }

    /// Returns the ends of the link between two actors, on their outlines.
    pub fn link(&self, from: usize, to: usize) -> (Point, Point) {
        let end = |own: usize, other: usize| {
            let (Place { center, radius, .. }, far) =
                (&self.places[own], self.places[other].center);
            // A person is narrower than a circle.
            let outline =
                if self.sketch.actors[own].home.is_some() { 0.75 * radius } else { *radius };
            center.toward(far, outline.min(center.distance(far) / 2.0 - 0.5))
        };
        (end(from, to), end(to, from))
    }
}
