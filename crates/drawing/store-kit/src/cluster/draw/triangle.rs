//! The layout of the smallest partition with a majority: two replicas and a client on the left, and
//! one replica and a client on the right. A run without that partition has the same places.

use super::ViewInput;
use super::zones::ZoneLayout;
use diagram_kit::cast::{Client, Side};
use machine::{NodeId, NodeSet};
use scene::{Point, Rect};

/// The limits of the picture's size. A larger area has the picture in its middle.
const SIZE_MIN: (f32, f32) = (270.0, 84.0);
const SIZE_MAX: (f32, f32) = (760.0, 370.0);

/// The room for the name above or below a replica.
const NAME_HEIGHT: f32 = 22.0;

/// The side on which each replica has its name.
pub const NAME_SIDES: [Side; 3] = [Side::Above, Side::Left, Side::Below];

/// Rearranges a layout if it has these five processes and enough room.
pub fn arrange(layout: &mut ZoneLayout, input: &ViewInput<'_>, area: Rect, radius_max: f32) {
    let (pair, single) = (NodeSet::first(2), NodeId(2));
    let [_, _, _, first, second] = &input.snapshot.nodes[..] else { return };
    let has_places =
        input.snapshot.servers == 3 && (first.home, second.home) == (NodeId(0), single);
    let keeps_pair =
        layout.groups.len() == 1 || matches!(layout.groups[..], [(_, left), _] if left == pair);
    if !has_places || !keeps_pair || layout.has_logs || area.w < SIZE_MIN.0 || area.h < SIZE_MIN.1 {
        return;
    }
    let width = area.w.min(SIZE_MAX.0);
    let room =
        Rect::around(area.center(), width / 2.0, area.h.min(SIZE_MAX.1).min(0.7 * width) / 2.0);
    let radius = radius_max.min(room.h / 5.6).min(room.w / 18.0).floor();
    let client_width = (room.w * 0.215).min(120.0);
    let client_height = (room.h * 0.42).clamp(62.0, Client::HEIGHT);
    let inner = room.w * if room.is_narrow() { 0.17 } else { 0.185 };
    let (left, right) = (room.x + client_width / 2.0, room.right() - client_width / 2.0);
    let margin = (radius + NAME_HEIGHT).max(room.h * 0.2).min(room.h * 0.27);
    let (top, bottom) = (room.y + margin, room.bottom() - (room.h * 0.17).max(radius + 3.0));
    let middle = top.midpoint(bottom);
    // The client of a low picture stands lower than its replica, so that its outcome has room.
    let first_y = top.max(room.y + client_height / 2.0);
    layout.positions = vec![
        Point::new(left + inner, top),
        Point::new(left + inner, bottom),
        Point::new(right - inner, middle),
        Point::new(left, first_y),
        Point::new(right, middle),
    ];
    let client = |at: &Point| Rect::around(*at, client_width / 2.0, client_height / 2.0);
    layout.clients = layout.positions[3..].iter().map(client).collect();
    (layout.radius, layout.is_triangle) = (radius, true);
    let whole = Rect { y: area.y, h: area.h, ..room };
    for parts in [&mut layout.groups, &mut layout.zones] {
        let count = parts.len();
        for (index, (rect, _)) in parts.iter_mut().enumerate() {
            *rect = whole.column(index, count, 16.0);
        }
    }
}
