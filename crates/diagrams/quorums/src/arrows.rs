//! The arrows between a client and the members of the quorum that its latest request used.
//!
//! They show where the value went or came from, and leave out the replica that relayed it.

use machine::NodeSet;
use scene::{Point, Rect, Scene, Style, Token};
use store_kit::replica_row::ReplicaRow;

/// The smallest horizontal distance from a client's box at which an arrow uses the box's side.
const SIDE_DISTANCE_MIN: f32 = 24.0;
const HEAD_SIZE: f32 = 5.5;

/// The arrows of one request.
pub struct Arrows {
    pub row: ReplicaRow,
    pub members: NodeSet,
    /// The members from which a read got the newest value. Their arrows are bold.
    pub sources: NodeSet,
    pub is_write: bool,
    /// The client's box, and true if no other box is beside it.
    pub client: (Rect, bool),
    /// The vertical position of the region's edge that faces the client.
    pub edge: f32,
}

impl Arrows {
    /// Returns the horizontal positions of the members.
    pub fn positions(&self) -> Vec<f32> {
        self.members.iter().map(|id| self.row.column(id.index()).center().x).collect()
    }

    /// Draws the arrows: from the client for a write, and to the client for a read.
    pub fn draw(&self, scene: &mut Scene) {
        let ((client, is_alone), all) = (self.client, self.positions());
        let (near, outward) = if self.is_write { (client.bottom(), -1.0) } else { (client.y, 1.0) };
        let is_beside =
            |x: f32| is_alone && (x - client.center().x).abs() > client.w / 2.0 + SIDE_DISTANCE_MIN;
        for (index, (id, &x)) in self.members.iter().zip(&all).enumerate() {
            let start = Point::new(x, self.edge);
            // The curve's end at the client, and its two control points.
            let (end, controls) = if is_beside(x) {
                // Farther replicas get the outer curves, so that no two cross.
                let side = (x - client.center().x).signum();
                let peers = || {
                    all.iter()
                        .filter(|it| is_beside(**it) && (**it - client.center().x) * side > 0.0)
                };
                let rank = peers().filter(|it| (x - **it) * side >= 0.0).count() as f32;
                let y = near + outward * client.h * rank / (peers().count() + 1) as f32;
                let end = Point::new(client.center().x + side * client.w / 2.0, y);
                (end, [Point::new(x, y); 2])
            } else {
                let after = (all.len() - 1 - index) as f32;
                let step = (client.w / (all.len() + 1) as f32).min(14.0);
                let inner = x
                    .max(client.x + step * (index + 1) as f32)
                    .min(client.right() - step * (after + 1.0));
                let middle = f32::midpoint(near, self.edge);
                (Point::new(inner, near), [Point::new(x, middle), Point::new(inner, middle)])
            };
            let is_source = self.sources.contains(id);
            let token = if self.is_write || is_source { Token::Blue } else { Token::Gray };
            let line = Style::stroke(token, if is_source { 3.5 } else { 1.5 });
            let (from, tip) = if self.is_write { (controls[0], start) } else { (controls[1], end) };
            let neck = tip.toward(from, HEAD_SIZE);
            let (first, last) = if self.is_write { (neck, end) } else { (start, neck) };
            scene.path().move_to(first).cubic_to(controls[0], controls[1], last).draw(line);
            scene.arrow_head(
                from,
                tip,
                HEAD_SIZE + if is_source { 2.0 } else { 0.0 },
                Style::fill(token),
            );
            if is_source {
                scene.line(Point::new(x, self.row.area.center().y + self.row.radius), start, line);
            }
        }
    }
}
