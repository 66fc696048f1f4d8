//! Draws the *head* of each lane: its node, in the state that it has at the playhead.

use super::Timeline;
use crate::diagram::Store;
use crate::lifetime;
use crate::target::EvidenceTarget;
use consistency::analysis::evidence::EvidenceKind;
use diagram_kit::cast::{Fill, Node, Side, Status, Value, node_body, node_radius, progress, timer};
use diagram_kit::parts::text::{replica as replica_label, value as value_text};
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::NodeId;
use scene::{Color, Hit, Point, Rect, Scene};
use store_kit::cluster::{NEVER_WRITTEN, ObservableStore, newest_value, server};

/// The space around a node for its timer and for the mark of a pause.
const MARGIN: f32 = 9.0;
/// The space between two nodes for a name.
const NAME_HEIGHT: f32 = 28.0;

impl Timeline<'_> {
    /// Returns the centre and the radius of the node to the left of `row`.
    fn circle(&self, scene: &Scene, row: Rect, head_width: f32) -> (Point, f32) {
        let at = Point::new(row.x - head_width / 2.0 - 2.0, row.center().y);
        let height = row.h.min(self.pitch - NAME_HEIGHT).max(MARGIN);
        (at, node_radius(scene, (height / 2.0).min(head_width / 2.0 - MARGIN)))
    }

    /// Returns true if a text of the node at `body` is clear of the lanes and of the next node.
    fn has_room(&self, body: Rect, text: Rect) -> bool {
        text.right() <= self.first_row.x && text.bottom() <= body.y + self.pitch
    }

    /// Returns a server with its condition.
    fn node<'n>(&self, node: NodeId, name: &'n str, value: Value) -> Node<'n> {
        let (world, now) = (self.picture.context.run.playhead(), self.picture.now);
        let status = match world.state(node) {
            None => Status::Crashed,
            Some(_) if world.paused(node) => Status::Paused,
            Some(_) => Status::Running,
        };
        let mut crashes = self.outages.iter().filter(|it| it.is_crash && it.node == node);
        let was_down = crashes.any(|it| it.to <= now && it.to.as_us() >= self.lanes.from_us);
        Node { target: RunTarget::Process(&node.to_string()).into(), name, value, status, was_down }
    }

    /// Draws a replica with the value in its memory, and a ring for the time left on its lease.
    pub(super) fn draw_replica_head(
        &mut self,
        scene: &mut Scene,
        replica: NodeId,
        row: Rect,
        head_width: f32,
    ) {
        let (context, now) = (&self.picture.context, self.picture.now);
        let newest = newest_value(context.monitor.report(context.run, now).operations(), now);
        let view = server(context.run.playhead(), replica).map(Store::server_view);
        let value = view.filter(|it| it.has_value && it.value != NEVER_WRITTEN).map(|it| {
            let fill = if Some(it.value) == newest { Fill::Solid } else { Fill::Hollow };
            Value::new(value_text(it.value), fill)
        });
        let (name, (at, radius)) = (marked(replica), self.circle(scene, row, head_width));
        let (node, body) = (
            self.node(replica, &name, value.unwrap_or_default()),
            Rect::around(at, radius, radius),
        );
        node_body(scene, body, &node.value, node.status);
        self.nodes.push(node.record(replica));
        // The name is outside the ring.
        let ring = body.inset(-3.0, -3.0);
        // A narrow picture needs the space above its first lane for notes.
        let is_above = replica == self.replicas[0] && !scene.is_narrow();
        let sides: &[Side] = if is_above { &[Side::Above, Side::Below] } else { &[Side::Below] };
        let beat = self.picture.context.play.beat;
        if !node.draw_name(scene, ring, sides, beat, &|text| self.has_room(body, text)) {
            scene.report_dropped(&[&name]);
        }
        scene.add_hit(Hit::new(node.target, replica_label(replica), body));
        self.taken.push(ring);
        let lease = self.picture.ledger.evidence.iter().rfind(|it| it.holder == replica);
        if let Some(lease) = lease.filter(|it| it.kind == EvidenceKind::Lock && it.ends.is_none()) {
            let expiry = lease.renewed + lifetime::real_duration(context.params);
            timer(scene, (at, radius), 1.0 - progress(lease.renewed, expiry, now), Color::Green);
        }
    }

    /// Draws the storage, or Raft's majority, with the value that it stored last.
    pub(super) fn draw_storage_head(&mut self, scene: &mut Scene, value: Value, head_width: f32) {
        let row = self.storage_row();
        let (at, radius) = self.circle(scene, row, head_width);
        let body = Rect::around(at, radius, radius);
        // Menus, causes and the other views call the storage by its id.
        let storage = self.picture.context.params.storage();
        let label = tr!("Storage {name}", name = marked(storage));
        let node = if self.picture.is_raft() {
            let (target, name) = (EvidenceTarget::Majority, tr!("Majority"));
            scene.add_hit(Hit::pointer_only(target, name, body));
            Node { target: target.into(), name, value, status: Status::Running, was_down: false }
        } else {
            let node = self.node(storage, &label, value);
            self.nodes.push(node.record(storage));
            scene.add_hit(Hit::new(node.target.clone(), node.name, body));
            node
        };
        node_body(scene, body, &node.value, node.status);
        let beat = self.picture.context.play.beat;
        if !node.draw_name(scene, body, &[Side::Below], beat, &|text| self.has_room(body, text)) {
            // A long name is wrapped or shortened.
            let below =
                Rect::new(row.x - head_width, body.bottom(), head_width, self.pitch - row.h);
            scene.fit_text(below, &[node.name], self.text.muted().middle());
        }
        self.taken.push(body);
    }
}
