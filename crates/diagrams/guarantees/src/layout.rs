//! The positions in the main picture.
//!
//! From left to right, the pane `stage` has the replicas, the *stages* of services and the clients.
//! A stage is a column with the services at one distance from the stores.

use super::lanes::Lanes;
use super::stages::{Stage, stages};
use diagram_kit::cast::{self, Client, Line};
use machine::{NodeId, NodeSet};
use protocols::store::services::SERVICES_MAX;
use scene::layout::Span::{Fixed, Share};
use scene::{Point, Rect, Scene, TextStyle};

/// The width that a stage needs. If there is less, similar services share a stage.
const STAGE_WIDTH_MIN: f32 = 84.0;
/// The smallest width of a picture with large text.
const LARGE_WIDTH_MIN: f32 = 800.0;
/// The largest height of the services and the clients.
const HEIGHT_MAX: f32 = 280.0;
/// The height of the row of replicas on a phone.
const STRIP_HEIGHT: f32 = 22.0;
/// The room around a service for its timer.
pub const RING_GAP: f32 = 7.0;
const CLIENTS_MAX: usize = 3;
/// The height that a client needs with its outcome above and its name below.
const CLIENT_HEIGHT_MIN: f32 = 62.0;
/// The height of a client that has those texts beside it.
const LOW_CLIENT_HEIGHT: f32 = 44.0;

/// The position of a service. A room for text has no height if that text is left out.
#[derive(Clone, Copy, Default)]
pub struct Place {
    pub center: Point,
    pub radius: f32,
    /// The room above the service, for the state of a cache.
    pub note: Rect,
    /// The room below the service, for its name and its settings.
    pub label: Rect,
}

impl Place {
    fn within(cell: Rect, line: f32, scene: &Scene) -> Self {
        let (above, below) = match cell.h / line {
            6.4.. => (line, 2.0 * line),
            4.2.. => (0.0, 2.0 * line),
            2.2.. => (0.0, line),
            _ => (0.0, 0.0),
        };
        let reach = ((cell.h - above - below) / 2.0).min(cell.w / 4.0 + RING_GAP);
        let gap = RING_GAP.min(reach / 4.0);
        let radius = cast::node_radius(scene, reach - gap);
        let center = cell.center().offset(0.0, (above - below) / 2.0);
        let room = |y, h| Rect { y, h, ..cell.inset(1.0, 0.0) };
        let note = room(center.y - radius - gap - above, above);
        Self { center, radius, note, label: room(center.y + radius + gap, below) }
    }

    pub fn body(&self) -> Rect {
        Rect::around(self.center, self.radius, self.radius)
    }

    /// Returns the point at which a link towards `other` ends.
    fn port(&self, other: Point) -> Point {
        self.center.toward(other, self.radius)
    }
}

/// The positions of everything in the main picture.
pub struct Layout {
    pub stages: Vec<Stage>,
    pub text: TextStyle,
    /// The area of all stages together.
    pub services: Rect,
    /// The position of each service. Merged services share one.
    pub places: [Place; SERVICES_MAX],
    pub clients: Vec<(NodeId, Rect)>,
    /// The area of the replicas. On a phone, it is a row that appears only if the run has a fault.
    pub replicas: Rect,
    /// The right edge of the clients.
    pub right: f32,
    /// True if the left has no room for the replicas and for the names of the lanes.
    pub is_narrow: bool,
}

impl Layout {
    /// Lays out the present pane.
    pub fn new(picture: &Lanes<'_>, scene: &Scene) -> Self {
        let is_large = scene.bounds().w >= LARGE_WIDTH_MIN;
        let (names, clients) = match (scene.is_narrow(), is_large) {
            (true, _) => (0.0, (scene.bounds().w * 0.245).min(84.0)),
            (_, true) => (130.0, 140.0),
            _ => (120.0, 116.0),
        };
        let area = scene.bounds().centered(scene.bounds().w, scene.bounds().h.min(HEIGHT_MAX));
        let has_strip = scene.is_narrow() && picture.report.record.first_fault.is_some();
        let (strip, top) = area.split_top(if has_strip { STRIP_HEIGHT } else { 0.0 });
        let [gutter, services, column] =
            top.columns([Fixed(names), Share(1.0), Fixed(clients)], 0.0);
        let stages_max = (services.w / STAGE_WIDTH_MIN) as usize;
        let stages = stages(picture.canvas.graph, picture.canvas.composed, stages_max);
        let text = TextStyle::new(if is_large { 15.0 } else { 13.0 });
        let mut places = [Place::default(); SERVICES_MAX];
        for (index, stage) in stages.iter().enumerate() {
            let column = services.column(index, stages.len(), 0.0);
            for (rank, service) in stage.services.iter().enumerate() {
                let cell = column.row(rank, stage.services.len(), 0.0);
                for member in stage.merged.iter().chain([service]) {
                    places[usize::from(*member)] =
                        Place::within(cell, text.font.line_height(), scene);
                }
            }
        }
        let ids = shown_clients(picture);
        // The gap keeps a client's outcome apart from the name of the client above it.
        let gap = if ids.len() == 2 {
            (column.h - 2.0 * CLIENT_HEIGHT_MIN).clamp(0.0, column.h / 7.0)
        } else {
            0.0
        };
        // The replicas and a single client are level with the first service.
        let level = 2.0 * (places[0].center.y - top.y).max(0.0);
        let column = Rect { h: if ids.len() == 1 { level } else { column.h }, ..column };
        let height = if ids.len() > 2 { LOW_CLIENT_HEIGHT } else { Client::HEIGHT };
        let room = |index| column.row(index, ids.len(), gap).centered(column.w, height);
        let clients = ids.iter().enumerate().map(|(index, id)| (*id, room(index))).collect();
        let replicas = if scene.is_narrow() { strip } else { Rect { h: level, ..gutter } };
        let (right, is_narrow) = (area.right(), scene.is_narrow());
        Self { stages, text, services, places, clients, replicas, right, is_narrow }
    }

    /// Returns the area of a stage.
    pub fn column(&self, index: usize) -> Rect {
        self.services.column(index, self.stages.len(), 0.0)
    }

    pub fn place(&self, service: u8) -> &Place {
        &self.places[usize::from(service)]
    }

    /// Returns the link from a client's room to the first service.
    pub fn client_link(&self, room: Rect) -> Line {
        let body = Client::body(room);
        let start = Point::new(body.x, body.center().y);
        (start, self.place(0).port(start))
    }

    /// Returns the straight pieces of the link from a caller to its callee. Merged services have
    /// none, and a link that would cross a service bends over it.
    pub fn link(&self, caller: u8, callee: u8) -> Vec<Line> {
        let (from, to) = (self.place(caller), self.place(callee));
        if from.center.x <= to.center.x {
            return Vec::new();
        }
        let is_crossed = |it: &Place| {
            to.center.x < it.center.x
                && it.center.x < from.center.x
                && it.center.distance_to_line(from.center, to.center) < it.radius + RING_GAP
        };
        if !self.places.iter().any(is_crossed) {
            return vec![(from.port(to.center), to.port(from.center))];
        }
        let half = self.column(0).w / 2.0;
        let [first, second] = [from.center.x - half, to.center.x + half]
            .map(|x| Point::new(x, self.services.y + 8.0));
        vec![(from.port(first), first), (first, second), (second, to.port(second))]
    }
}

/// Returns the first clients that make requests. The client of the latest request is among them.
pub fn shown_clients(picture: &Lanes<'_>) -> Vec<NodeId> {
    let first = NodeId(picture.report.names.servers);
    let latest = picture.request().map(|it| it.id.client);
    let mut active = NodeSet::default();
    picture.report.operations().iter().for_each(|it| _ = active.insert(it.id.client));
    let mut clients: Vec<_> = active.iter().take(CLIENTS_MAX).collect();
    if clients.is_empty() || latest.is_some_and(|it| !clients.contains(&it)) {
        clients.pop();
        clients.push(latest.unwrap_or(first));
    }
    clients
}
