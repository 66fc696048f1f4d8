//! Shades and labels the regions of the chart that theorems rule out.
//!
//! A region is a triangle at the origin, or an L shape with an arm along each axis. Its *edge* is
//! the side that faces the possible designs. Only the first, *main* region has a label.

use super::{Canvas, IMPOSSIBLE, REGION_LABEL_HEIGHT, REGION_LABEL_WIDTH};
use crate::frontier::bounds::impossible_regions;
use crate::frontier::diagram::latency_bound_ms;
use scene::metrics::text_width;
use scene::{Point, Rect, Style, Token};

/// The room that a triangle's name needs between the origin and the middle of the edge.
const TRIANGLE_LABEL_WIDTH: f32 = 70.0;
const TRIANGLE_LABEL_HEIGHT: f32 = 24.0;
/// The distance below which the user's design covers a triangle's name.
const USER_MARK_CLEARANCE: f32 = 24.0;
/// The height of the strip above the x axis that holds the latency rule and its reason.
const RULE_HEIGHT: f32 = 46.0;

/// The geometry of a region, in pixels.
struct Outline {
    /// A triangle's hypotenuse, or the inner side of one arm of an L shape.
    edge: [Point; 2],
    /// The top right corner of the hit rectangle, which starts at the origin.
    hit_corner: Point,
}

impl Outline {
    /// Reads a region's corners, which run counterclockwise from the origin.
    fn new(corners: &[Point]) -> Self {
        if let [origin, _on_x_axis, right_end, elbow, top_end, _on_y_axis] = *corners {
            let has_vertical_arm = elbow.x > origin.x;
            if has_vertical_arm {
                Self { edge: [elbow, top_end], hit_corner: top_end }
            } else {
                Self { edge: [right_end, elbow], hit_corner: right_end }
            }
        } else {
            let (on_x_axis, on_y_axis) = (corners[1], corners[2]);
            Self { edge: [on_x_axis, on_y_axis], hit_corner: on_x_axis.lerp(on_y_axis, 0.5) }
        }
    }
}

impl Canvas<'_> {
    /// Shades the impossible regions. Returns the label of the main region and the middle of its
    /// edge.
    pub(super) fn draw_impossible(&mut self) -> Option<(&'static str, Point)> {
        if !self.axes.iter().all(|axis| self.has_values(*axis)) {
            return None;
        }
        let bounds = impossible_regions(self.chart.params, self.ends);
        for bound in bounds.iter().take(if self.chart.is_detailed { bounds.len() } else { 1 }) {
            let corners: Vec<Point> =
                bound.corners.iter().map(|corner| self.point(*corner)).collect();
            self.scene.path().polyline(corners.iter().copied()).close().draw(IMPOSSIBLE);
            let origin = corners[0];
            let far = Outline::new(&corners).hit_corner;
            let rect = Rect::new(origin.x, far.y, far.x - origin.x, origin.y - far.y);
            self.add_hit(bound.target, bound.statement, rect, "proved");
        }
        let main = bounds.first()?;
        let corners: Vec<Point> = main.corners.iter().map(|corner| self.point(*corner)).collect();
        let edge = Outline::new(&corners).edge;
        self.plot.draw_line(self.scene, &edge, Style::stroke(Token::Red, 2.0));
        Some((main.label, edge[0].lerp(edge[1], 0.5)))
    }

    /// Keeps later labels out of the main region, or out of the largest rectangle in a triangle.
    pub(super) fn reserve_impossible(&mut self) {
        if let Some(main) = impossible_regions(self.chart.params, self.ends).first() {
            let corners: Vec<Point> = main.corners.iter().map(|at| self.point(*at)).collect();
            let (origin, far) = (corners[0], Outline::new(&corners).hit_corner);
            self.plot.occupied.push(Rect::new(origin.x, far.y, far.x - origin.x, origin.y - far.y));
        }
    }

    /// Labels the impossible region inside if it is large, and at the middle of its edge otherwise.
    /// `has_exceptions` is true if the chart shows designs that are not linearizable.
    pub(super) fn label_impossible(
        &mut self,
        text: &str,
        edge_middle: Point,
        has_exceptions: bool,
    ) {
        let origin = self.plot.point(0.0, 0.0);
        let mut text = text.to_owned();
        if self.axes.iter().all(|axis| axis.is_time()) {
            let rule = format!("read + write ≥ {} ms", latency_bound_ms(self.chart.params) as u64);
            if self.label_triangle(&rule, edge_middle, has_exceptions) {
                return;
            }
            text = format!("Impossible if linearizable\nLimit: {rule}");
        } else if edge_middle.x - origin.x > REGION_LABEL_WIDTH
            && origin.y - edge_middle.y > REGION_LABEL_HEIGHT
        {
            let middle = [origin.lerp(edge_middle, 0.6)];
            self.plot.draw_label(self.scene, (&text, Token::Red), &middle, Point::new(0.0, 1.0));
            return;
        }
        self.plot.draw_callout(
            self.scene,
            (&text, Token::Red),
            edge_middle,
            Point::new(30.0, -6.0),
        );
    }

    /// Names the latency bound's triangle inside it, and states the `rule` at the lower end of its
    /// edge, whose middle is `edge_middle`. Returns false if there is no room.
    fn label_triangle(&mut self, rule: &str, edge_middle: Point, has_exceptions: bool) -> bool {
        let (origin, style) = (self.plot.point(0.0, 0.0), self.plot.text);
        let edge_foot = Point::new(2.0 * edge_middle.x - origin.x, origin.y);
        let rule = format!("Limit for linearizable stores: {rule}");
        let title = style.bold().token(Token::Red);
        let width = text_width(&rule, title.font);
        let is_small = edge_middle.x - origin.x < TRIANGLE_LABEL_WIDTH
            || origin.y - edge_middle.y < TRIANGLE_LABEL_HEIGHT;
        if is_small || edge_foot.x + width > self.plot.rect.right() {
            return false;
        }
        let name = if has_exceptions { "Impossible if linearizable" } else { "Impossible" };
        let name_width = text_width(name, title.font);
        let mut at = origin.offset(8.0, -13.0);
        if has_exceptions {
            // The longer name ends at the edge, which leaves the origin to the fastest designs.
            let height = 2.0 * (origin.y - edge_middle.y);
            let room = (edge_foot.x - origin.x) * (1.0 - TRIANGLE_LABEL_HEIGHT / height);
            if room < name_width + 16.0 {
                return false;
            }
            at.x = origin.x + room - name_width;
        }
        // The label moves if the user's design would cover it.
        let is_covered = match self.chart.user_values {
            [Some(x), Some(y)] => self.point([x, y]).distance(at) < USER_MARK_CLEARANCE,
            _ => false,
        };
        self.scene.text_middle(if is_covered { at.offset(8.0, -3.0) } else { at }, name, title);
        self.plot.occupied.push(Rect::new(at.x, at.y - 14.0, name_width + 12.0, 24.0));
        self.scene.text_middle(edge_foot.offset(0.0, -35.0), rule, title);
        let reason = "the fastest route between the farthest users";
        self.scene.text_middle(edge_foot.offset(0.0, -16.0), reason, style);
        self.plot.occupied.push(Rect::new(
            origin.x,
            edge_foot.y - RULE_HEIGHT,
            edge_foot.x - origin.x + width,
            RULE_HEIGHT,
        ));
        true
    }
}
