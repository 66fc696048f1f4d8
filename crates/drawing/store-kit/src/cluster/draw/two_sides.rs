//! The layout of the textbook partition: three replicas and a client on the left, and two replicas
//! and a client on the right. The links from the left client's replica pass no other process, so
//! every message of a write has room to travel.

use super::ViewInput;
use super::zones::ZoneLayout;
use diagram_kit::cast::Client;
use scene::{Point, Rect};

/// The positions of a group's replicas and then of its client, as shares of the group's area.
type Positions = [&'static [(f32, f32)]; 2];

const WIDE: Positions = [
    &[(0.45, 0.5), (0.72, 0.0), (0.72, 1.0), (0.0, 0.5)],
    &[(0.16, 0.14), (0.16, 0.86), (1.0, 0.86)],
];
const NARROW: Positions = [
    &[(0.72, 0.5), (0.36, 0.0), (0.36, 1.0), (0.0, 0.5)],
    &[(0.14, 0.0), (0.14, 1.0), (1.0, 0.55)],
];

/// The width and the height of a client with its texts.
const WIDE_CLIENT: (f32, f32) = (116.0, Client::HEIGHT);
const NARROW_CLIENT: (f32, f32) = (76.0, 68.0);

/// The smallest width of the left group, and the smallest for the wide arrangement.
const WIDTH_MIN: f32 = 150.0;
const WIDE_WIDTH_MIN: f32 = 270.0;

/// Rearranges a layout if it has the textbook's groups and enough room.
pub fn arrange(layout: &mut ZoneLayout, input: &ViewInput<'_>, radius_max: f32) {
    let (servers, nodes) = (input.snapshot.servers, &input.snapshot.nodes);
    let ([(area, left), (_, right)], [first, second]) = (&layout.groups[..], &nodes[servers..])
    else {
        return;
    };
    let is_textbook = (left.len(), right.len()) == (3, 2)
        && left.iter().next() == Some(first.home)
        && right.iter().last() == Some(second.home);
    if !is_textbook || layout.is_compact || layout.has_logs || area.w < WIDTH_MIN {
        return;
    }
    let (positions, (width, height)) =
        if area.w >= WIDE_WIDTH_MIN { (WIDE, WIDE_CLIENT) } else { (NARROW, NARROW_CLIENT) };
    layout.radius = radius_max.min(area.h / 9.5).min(area.w / 9.0).floor();
    let margin = layout.radius + 6.0;
    for (index, ((area, group), shares)) in layout.groups.iter().zip(positions).enumerate() {
        let room = area.inset(margin, margin);
        let at = |&(x, y): &(f32, f32)| Point::new(room.x + x * room.w, room.y + y * room.h);
        for (node, share) in group.iter().zip(shares) {
            layout.positions[node.index()] = at(share);
        }
        let client = area.inset(width / 2.0, height / 2.0).nearest(at(&shares[group.len()]));
        layout.positions[servers + index] = client;
        layout.clients[index] = Rect::around(client, width / 2.0, height / 2.0);
    }
}
