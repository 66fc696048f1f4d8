//! The messages around a row of replicas. A message between replicas follows an arc beside the row,
//! and a client's message follows a straight line. A lost message ends in a cross.

use crate::cluster::{ClusterMonitor, LoggedMessage, MessageKind, ObservableStore, Record, Run};
use crate::replica_row::ReplicaRow;
use diagram_kit::cast::{Client, Line, Message, Value, cross, faint_dot, half_width};
use diagram_kit::parts::label::is_free;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use scene::{Color, Hit, Point, Rect, Scene, Style};
use sim::{BlockedLinks, LossReason};

/// The largest numbers of messages that are drawn, and of those that get a token.
const MESSAGES_MAX: usize = 40;
const TOKENS_MAX: usize = 8;
/// The number of straight segments in a route.
const SEGMENTS: u8 = 24;
/// The length of the chord that replaces an arc behind a token.
const CHORD: f32 = 44.0;
/// The distance by which a cross makes way for a later message on its route.
const CROSS_SHIFT: f32 = 16.0;

/// The layout of the messages on one side of a row of replicas.
#[derive(Clone, Copy)]
pub struct RowTraffic<'a> {
    /// The monitor, which has the messages at the playhead.
    pub monitor: &'a ClusterMonitor,
    /// The replicas.
    pub row: ReplicaRow,
    /// The clients with their boxes. The messages of other clients are not drawn.
    pub clients: &'a [(NodeId, Rect)],
    /// The vertical position that the longest arcs reach, above or below the row.
    pub lane: f32,
    /// The height of the names below the replicas, at which the line of a client ends.
    pub name_height: f32,
}

/// The path of a message.
#[derive(Clone, Copy)]
pub struct Route {
    /// The ends at the sender and at the receiver.
    pub ends: Line,
    /// The vertical distance from the ends of an arc to its middle.
    depth: f32,
    /// True for a long arc, which is a quartic curve so that it clears the replicas on its way.
    is_flat: bool,
}

impl Route {
    fn point(self, share: f32) -> Point {
        let square = (2.0 * share - 1.0) * (2.0 * share - 1.0);
        let bulge = 1.0 - if self.is_flat { square * square } else { square };
        self.ends.0.lerp(self.ends.1, share).offset(0.0, self.depth * bulge)
    }

    /// Returns the share of the route that is about `length` pixels long.
    fn share_of(self, length: f32) -> f32 {
        length / (self.ends.0.distance(self.ends.1) + self.depth.abs()).max(1.0)
    }

    /// Returns a route that has left this one by the time it reaches `share`.
    fn diverted(self, share: f32) -> Self {
        if self.depth == 0.0 {
            return Self {
                ends: (self.ends.0, self.ends.1.offset(-CROSS_SHIFT / share, 0.0)),
                ..self
            };
        }
        Self { depth: self.depth * 0.8, ..self }
    }

    /// Returns a short straight line along the route that ends at `share`.
    fn chord(self, share: f32) -> Line {
        (self.point((share - self.share_of(CHORD)).max(0.0)), self.point(share))
    }

    /// Draws the route up to a share of its length, with a gap wherever it meets text.
    fn draw(self, scene: &mut Scene, until: f32, style: Style) {
        let point = |step: &u8| self.point(until * f32::from(*step) / f32::from(SEGMENTS));
        let is_clear = |step: &u8| is_free(scene, Rect::around(point(step), 1.0, 1.0));
        let clear: Vec<u8> = (0..=SEGMENTS).filter(is_clear).collect();
        for part in clear.chunk_by(|a, b| a + 1 == *b).filter(|part| part.len() > 1) {
            scene.path().polyline(part.iter().map(point)).draw(style);
        }
    }

    /// Draws a share of the route as an arrow, which gets its head when it is complete.
    pub fn draw_arrow(self, scene: &mut Scene, share: f32, color: Color, width: f32) {
        let size = 4.0 + width;
        let neck = (1.0 - self.share_of(size)).max(0.0);
        self.draw(scene, share * neck, Style::stroke(color, width));
        if share >= 1.0 && is_free(scene, Rect::around(self.point(neck), size - 2.5, size - 3.0)) {
            scene.arrow_head(self.point(neck), self.ends.1, size, Style::fill(color));
        }
    }

    fn draw_message(self, scene: &mut Scene, message: &Message, share: f32) -> Rect {
        if self.depth == 0.0 {
            return message.draw(scene, self.ends, share);
        }
        let margin = self.share_of(half_width(&message.value)).min(0.25);
        let (behind, at) = self.chord(margin + (1.0 - 2.0 * margin) * share);
        // A token avoids texts at right angles to its path, which on a short arc could set it back.
        let behind = if self.share_of(CHORD) > 0.5 { Point::new(behind.x, at.y) } else { behind };
        message.draw(scene, (behind, behind.lerp(at, 2.0)), 0.5)
    }
}

impl RowTraffic<'_> {
    fn centre(&self, replica: NodeId) -> Point {
        self.row.column(replica.index()).center()
    }

    /// Returns the route between two processes, or `None` for a message to the sender itself or
    /// for a client without a box.
    pub fn route(&self, (from, to): (NodeId, NodeId)) -> Option<Route> {
        // Clients have higher ids than replicas.
        let client = from.max(to);
        if client.index() < self.row.count {
            return (from != to).then(|| self.arc(from, to));
        }
        let replica = self.centre(from.min(to));
        let (_, rect) = self.clients.iter().find(|(id, _)| *id == client)?;
        let at_client = Client::body(*rect)
            .union(rect.centered(0.0, rect.h))
            .inset((rect.w / 2.0).min(4.0), 0.0)
            .nearest(replica);
        let name_height = if at_client.y > replica.y { self.name_height } else { 0.0 };
        let at_replica = replica.toward(at_client, self.row.radius + name_height);
        let ends = if from == client { (at_client, at_replica) } else { (at_replica, at_client) };
        Some(Route { ends, depth: 0.0, is_flat: false })
    }

    /// Returns the arc between two replicas. A longer arc is steeper and deeper, so that the arcs
    /// of one replica stay apart.
    fn arc(&self, from: NodeId, to: NodeId) -> Route {
        let (distance, reach) = (from.0.abs_diff(to.0), self.lane - self.row.area.center().y);
        let (angle, depth) = match distance {
            1 => (0.38, 0.4),
            2 => (0.78, 0.8),
            _ => (1.1, 1.3 - 1.25 / f32::from(distance)),
        };
        let (sin, cos) = scene::sin_cos(angle);
        let dx = self.row.radius * if from < to { cos } else { -cos };
        let dy = (self.row.radius * sin).copysign(reach);
        let ends = (self.centre(from).offset(dx, dy), self.centre(to).offset(-dx, dy));
        Route { ends, depth: (reach - dy) * depth, is_flat: distance > 2 }
    }

    /// Returns the share of its route after which a message is lost: half a column before the first
    /// replica that the sender cannot reach, or else halfway.
    fn loss_share(&self, (from, to): (NodeId, NodeId), blocked: &BlockedLinks) -> f32 {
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

    /// Draws the line from each client to its replica.
    pub fn draw_client_links(&self, scene: &mut Scene) {
        for &(client, _) in self.clients {
            let server = self.monitor.snapshot().nodes[client.index()].receiver;
            if let Some(route) = self.route((client, server)) {
                route.draw(scene, 1.0, Style::stroke(Color::Line, 1.5));
            }
        }
    }

    /// Draws a lost message at its cross. Without a `token` or room for it, it has only the cross.
    /// If the link `is_reused`, the cross is beside it, so that the later message does not seem lost.
    pub fn draw_lost(
        &self,
        record: &Record,
        message: &LoggedMessage,
        token: Option<Value>,
        is_reused: bool,
        scene: &mut Scene,
    ) {
        let ends = (message.from, message.to);
        let Some(route) = self.route(ends) else { return };
        // The cross stays where the partition was, even after a heal.
        let network = record.connectivity_changes.iter().rfind(|it| Some(it.at) <= message.ended);
        let share = match message.loss {
            Some(LossReason::Down) => (1.0 - route.share_of(10.0)).max(0.5),
            _ => network
                .and_then(|it| it.blocked.as_ref())
                .map_or(0.5, |it| self.loss_share(ends, it)),
        };
        let route = if is_reused { route.diverted(share) } else { route };
        draw_loss(scene, message.id, (route, share), token);
    }

    /// Draws a cross for each message that was just lost, and whose id `is_selected` accepts.
    pub fn draw_recent_losses(&self, is_selected: &dyn Fn(u32) -> bool, scene: &mut Scene) {
        let snapshot = self.monitor.snapshot();
        for it in snapshot.ended_messages.iter().rev().take(MESSAGES_MAX) {
            // A loss stays visible for twice as long as the message travelled.
            if it.lost
                && snapshot.at < it.ended + (it.ended - it.sent) * 2
                && self.is_shown(it.kind, it.ends, it.sent)
                && is_selected(it.id)
                && let Some(route) = self.route(it.ends)
            {
                draw_loss(
                    scene,
                    it.id,
                    (route, self.loss_share(it.ends, &snapshot.blocked_links)),
                    None,
                );
            }
        }
    }

    /// Draws the messages in flight whose ids `is_selected` accepts. Only the first few of those
    /// that `has_token` accepts get a token, and the others are faint dots.
    pub fn draw_messages<S: ObservableStore>(
        &self,
        run: &Run<S>,
        is_selected: &dyn Fn(u32) -> bool,
        has_token: &dyn Fn(u32) -> bool,
        scene: &mut Scene,
    ) {
        let snapshot = self.monitor.snapshot();
        let shown = snapshot
            .in_flight
            .iter()
            .filter(|it| self.is_shown(it.kind, it.ends, it.sent) && is_selected(it.id));
        let mut shown: Vec<_> = shown.take(MESSAGES_MAX).collect();
        // A held write matters more than the messages that wait with it.
        machine::sort_by_key(&mut shown, |it| {
            (!(it.is_held && it.kind == MessageKind::Append), it.id)
        });
        let tokens_max = if scene.is_narrow() { TOKENS_MAX / 2 } else { TOKENS_MAX };
        for (index, it) in shown.into_iter().enumerate() {
            let Some(route) = self.route(it.ends) else { continue };
            // The progress of a message that will be lost ends at 0.5. Scale it to its cross.
            let scale = if it.will_be_lost {
                2.0 * self.loss_share(it.ends, &snapshot.blocked_links)
            } else {
                1.0
            };
            let (target, share) =
                (RunTarget::Message(it.id), (it.progress(snapshot.at) * scale).min(1.0));
            let rect = if index < tokens_max && has_token(it.id) {
                let value = self.monitor.message_token(run, it.id);
                route.draw_message(scene, &Message { target: target.into(), value }, share)
            } else {
                faint_dot(scene, route.point(share))
            };
            scene.add_hit(Hit::pointer_only(
                target,
                ClusterMonitor::message_label(run, it.id),
                rect,
            ));
        }
    }
}

/// Draws the route of a lost message up to its cross, which is at a share of that route.
fn draw_loss(scene: &mut Scene, id: u32, (route, share): (Route, f32), token: Option<Value>) {
    route.draw(scene, share, Style::stroke(Color::Muted, 1.0).dashed());
    let target = RunTarget::Message(id);
    let (behind, at) = route.chord(share);
    let rect = match token.filter(|_| share >= route.share_of(CHORD)) {
        // On a shorter path, the token would overlap its cross.
        Some(value) => {
            Message { target: target.into(), value }.draw_lost(scene, (at.lerp(behind, 4.0), at))
        }
        None => cross(scene, at),
    };
    scene.add_hit(Hit::pointer_only(target, tr!("message lost"), rect).symbol("lost"));
}
