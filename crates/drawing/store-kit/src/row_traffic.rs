//! The messages around a row of replicas. A message between replicas follows an arc beside the row,
//! and a client's message follows a straight line. A lost message ends in a cross.

use crate::cluster::{ClusterMonitor, MessageKind, ObservableStore, Run, pill_style};
use crate::replica_row::ReplicaRow;
use diagram_kit::parts::label::is_free;
use diagram_kit::parts::pill::pill;
use diagram_kit::parts::symbols::lost_at;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics};

/// The largest numbers of messages that are drawn, and of those that get a label.
const MESSAGES_MAX: usize = 40;
const LABELS_MAX: usize = 8;
/// The number of messages in flight above which only one from each sender is drawn.
const TRAILS_MAX: usize = 20;
/// The number of straight segments in an arc.
const SEGMENTS: u8 = 20;

/// The layout of the messages around a row of replicas.
pub struct RowTraffic<'a> {
    /// The monitor, which has the messages at the playhead.
    pub monitor: &'a ClusterMonitor,
    /// The replicas.
    pub row: ReplicaRow,
    /// The clients with their boxes. The messages of other clients are not drawn.
    pub clients: &'a [(NodeId, Rect)],
    /// The vertical position of the arcs' flat part, above or below the row.
    pub lane: f32,
}

/// The path of a message.
#[derive(Clone, Copy)]
struct Route {
    ends: (Point, Point),
    /// The vertical position of the flat part, if the path is an arc.
    lane: Option<f32>,
}

impl Route {
    /// Returns the point at `share` of the route. An arc is a quartic curve, so its middle is flat.
    fn point(self, share: f32) -> Point {
        let (start, end) = self.ends;
        let at = start.lerp(end, share);
        let from_middle = 2.0 * share - 1.0;
        let square = from_middle * from_middle;
        self.lane.map_or(at, |lane| Point::new(at.x, lane + (at.y - lane) * square * square))
    }

    fn draw(self, scene: &mut Scene, until: f32, style: Style) {
        let point = |step| self.point(until * f32::from(step) / f32::from(SEGMENTS));
        scene.path().polyline((0..=SEGMENTS).map(point)).draw(style);
    }
}

/// A message in flight, placed in the picture.
pub struct Flight {
    id: u32,
    kind: MessageKind,
    route: Route,
    /// The share of the route that the message has covered.
    share: f32,
    /// True for a held write, whose label matters more than those of the messages that wait with it.
    is_held_write: bool,
}

impl RowTraffic<'_> {
    fn centre(&self, replica: NodeId) -> Point {
        self.row.column(replica.index()).center()
    }

    /// Returns the route between two processes, or `None` for a message to the sender itself or
    /// for a client without a box.
    fn route(&self, (from, to): (NodeId, NodeId)) -> Option<Route> {
        let is_replica = |node: NodeId| node.index() < self.row.count;
        if is_replica(from) && is_replica(to) {
            let rise = self.row.radius.copysign(self.lane - self.row.area.center().y);
            let ends = (self.centre(from).offset(0.0, rise), self.centre(to).offset(0.0, rise));
            return (from != to).then_some(Route { ends, lane: Some(self.lane) });
        }
        // Clients have higher ids than replicas.
        let client = from.max(to);
        let replica = self.centre(from.min(to));
        let (_, rect) = self.clients.iter().find(|(id, _)| *id == client)?;
        let at_client = rect.inset((rect.w / 2.0).min(16.0), 0.0).nearest(replica);
        let at_replica = replica.toward(at_client, self.row.radius);
        let ends = if from == client { (at_client, at_replica) } else { (at_replica, at_client) };
        Some(Route { ends, lane: None })
    }

    /// Returns the share of its route after which a message is lost: half a column before the first
    /// replica that the sender cannot reach, or else halfway.
    fn loss_share(&self, (from, to): (NodeId, NodeId)) -> f32 {
        let blocked = &self.monitor.snapshot().blocked_links;
        let distance = from.0.abs_diff(to.0);
        let replica_at = |step: u8| NodeId(if from < to { from.0 + step } else { from.0 - step });
        let is_blocked = from.max(to).index() < self.row.count && blocked.is_blocked(from, to);
        let first_blocked =
            (1..=distance).find(|step| is_blocked && blocked.is_blocked(from, replica_at(*step)));
        first_blocked.map_or(0.5, |step| (f32::from(step) - 0.5) / f32::from(distance))
    }

    fn is_shown(&self, kind: MessageKind, ends: (NodeId, NodeId), sent: Time) -> bool {
        !self.monitor.snapshot().is_routine(kind, ends, sent)
    }

    /// Draws the line from each client to its replica, with a gap wherever it meets text.
    pub fn draw_client_links(&self, scene: &mut Scene) {
        for &(client, _) in self.clients {
            let server = self.monitor.snapshot().nodes[client.index()].receiver;
            let Some(route) = self.route((client, server)) else { continue };
            let point = |step: u8| route.point(f32::from(step) / f32::from(SEGMENTS));
            let is_clear = |step: &u8| is_free(scene, Rect::around(point(*step), 2.0, 4.0));
            let clear: Vec<u8> = (0..=SEGMENTS).filter(is_clear).collect();
            for part in clear.chunk_by(|a, b| a + 1 == *b).filter(|part| part.len() > 1) {
                let style = Style::stroke(Token::Gray, 1.25);
                scene.line(point(part[0]), point(part[part.len() - 1]), style);
            }
        }
    }

    /// Draws the paths of the messages in flight and of those that were just lost. Returns the
    /// messages in flight, for [`Self::draw_labels`]. No dot or cross covers an earlier text.
    pub fn draw_paths(&self, scene: &mut Scene) -> Vec<Flight> {
        let snapshot = self.monitor.snapshot();
        let latest = snapshot.ended_messages.iter().rev().take(MESSAGES_MAX);
        // A loss stays visible for twice as long as the message travelled.
        let lost = latest.filter(|message| {
            message.lost && snapshot.at < message.ended + (message.ended - message.sent) * 2
        });
        for message in
            lost.filter(|message| self.is_shown(message.kind, message.ends, message.sent))
        {
            let Some(route) = self.route(message.ends) else { continue };
            let share = self.loss_share(message.ends);
            route.draw(scene, share, Style::stroke(Token::Muted, 1.0).dashed());
            let at = route.point(share);
            let (target, rect) = (RunTarget::Message(message.id), Rect::around(at, 7.0, 7.0));
            if is_free(scene, rect) {
                scene.circle(at, 7.0, Style::fill(Token::Surface));
                lost_at(at, scene);
            }
            scene.add_hit(Hit::pointer_only(target, tr!("message lost"), rect).symbol("lost"));
        }
        let mut flights = Vec::new();
        let shown = snapshot
            .in_flight
            .iter()
            .filter(|message| self.is_shown(message.kind, message.ends, message.sent));
        let is_crowded = shown.clone().count() > TRAILS_MAX;
        for message in shown.take(MESSAGES_MAX) {
            let Some(route) = self.route(message.ends) else { continue };
            // The progress of a message that will be lost ends at 0.5. Scale it to its cross.
            let scale =
                if message.will_be_lost { 2.0 * self.loss_share(message.ends) } else { 1.0 };
            let share = (message.progress(snapshot.at) * scale).min(1.0);
            if is_crowded && flights.iter().any(|it: &Flight| it.route.ends.0 == route.ends.0) {
                continue;
            }
            let (token, _) = pill_style(message.kind);
            let style = Style::stroke(token, 1.25);
            route.draw(scene, share, if message.is_held { style.dashed() } else { style });
            if is_free(scene, Rect::around(route.point(share), 3.5, 3.5)) {
                scene.circle(route.point(share), 3.5, Style::fill(token));
            }
            let is_held_write = message.is_held && message.kind == MessageKind::Append;
            flights.push(Flight {
                id: message.id,
                kind: message.kind,
                route,
                share,
                is_held_write,
            });
        }
        // Only the first flights get labels.
        machine::sort_by_key(&mut flights, |flight| (!flight.is_held_write, flight.id));
        flights
    }

    /// Labels the messages in flight, wherever a label covers no text and no other label.
    pub fn draw_labels<S: ObservableStore>(
        &self,
        run: &Run<S>,
        flights: &[Flight],
        scene: &mut Scene,
    ) {
        let mut occupied: Vec<Rect> = Vec::new();
        for flight in flights.iter().take(LABELS_MAX) {
            let text = ClusterMonitor::message_label(run, flight.id);
            let half_width =
                metrics::text_width(&text, TextStyle::new(13.0).bold().font) / 2.0 + 10.0;
            let at = flight.route.point(flight.share);
            let (token, filled) = pill_style(flight.kind);
            let middle = flight.route.point(0.5);
            let positions = match flight.route.lane {
                Some(lane) => vec![Point::new(at.x, lane)],
                None => vec![
                    at,
                    middle.offset(half_width + 4.0, 0.0),
                    middle.offset(-half_width - 4.0, 0.0),
                ],
            };
            let has_room = |at: &Point| {
                let rect = Rect::around(*at, half_width, 10.0);
                let covers =
                    |index| rect.distance(self.row.column(index).center()) < self.row.radius - 3.0;
                !occupied.iter().any(|other| other.overlaps(rect))
                    && !(0..self.row.count).any(covers)
            };
            let mut positions = positions.into_iter().filter(has_room);
            if let Some(rect) = positions.find_map(|at| pill(scene, at, &text, token, filled)) {
                scene.add_hit(Hit::pointer_only(RunTarget::Message(flight.id), text, rect));
                occupied.push(rect);
            }
        }
    }
}
