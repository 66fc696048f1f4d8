//! The marks that annotate the bars of a client history.

use scene::{Color, Point, Rect, Scene, Shape, Style};

/// The gap between a bar and a mark or line next to it.
const GAP: f32 = 3.0;
/// The largest horizontal distances of an order line from the facing ends of its two bars.
const START_INSET: f32 = 4.0;
const TIP_INSET: f32 = 12.0;

/// Draws an operation's linearization point under its bar.
pub fn draw_linearization_point(scene: &mut Scene, x: f32, bar: Rect) {
    let at = Point::new(x, bar.bottom() + GAP);
    scene.mark(at, Shape::Tick, 3.5, Style::stroke(Color::Blue, 2.0));
}

/// Draws a line from the end of one bar to the start of another, and returns its corners. The line
/// runs between the lanes, so that it crosses no label, unless the second bar's lane is empty.
pub fn order_line(scene: &mut Scene, from: Rect, to: Rect, is_lane_empty: bool) -> [Point; 4] {
    let down = to.y >= from.y;
    let (edge, clearance) = if down { (from.bottom(), GAP) } else { (from.y, -GAP) };
    let start = Point::new(from.right() - (from.w / 2.0).min(START_INSET), edge);
    let corners = if is_lane_empty {
        let tip = Point::new(to.x, to.center().y);
        let start = if from.overlaps(Rect { x: from.x, ..to }) {
            Point::new(from.right(), tip.y)
        } else {
            start
        };
        [start, Point::new(start.x, tip.y), tip.offset(-4.0, 0.0), tip]
    } else {
        let (x, y) = (to.x + (to.w / 2.0).min(TIP_INSET), edge + clearance);
        let tip = Point::new(x, if to.y <= from.y { to.bottom() } else { to.y });
        [start, Point::new(start.x, y), Point::new(x, y), tip]
    };
    scene.path().polyline(corners).draw(Style::stroke(Color::Red, 1.75));
    corners
}
