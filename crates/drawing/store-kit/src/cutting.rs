//! The geometry of the two gestures that partition a network: a loop around some nodes, and a line
//! between them.
//!
//! A *trail* is the path of the pointer, and its *chord* is the straight line between its ends.
//! The nodes are given by their centres, in the order of their ids.

use machine::{NodeId, NodeSet};
use scene::Point;

/// The shortest chord of a line. A shorter trail is probably a click that slipped.
const CHORD_MIN: f32 = 40.0;
/// The ratio of chord to length from which a trail is a line, even if it bends around a node.
const STRAIGHT: f32 = 0.85;
/// The ratio of chord to length below which a trail is a loop, even if it encloses no node.
const CLOSED: f32 = 0.5;
/// A distance beyond the edge of any picture.
const FAR: f32 = 10_000.0;

/// Returns the nodes that a loop or a line cuts off, if it leaves nodes on both sides.
pub fn cut_off(nodes: &[Point], trail: &[Point]) -> Option<NodeSet> {
    let chord = trail.first()?.distance(*trail.last()?);
    let length: f32 = trail.windows(2).map(|step| step[0].distance(step[1])).sum();
    let inside = enclosed(nodes, trail);
    let ratio_min = if inside.is_empty() { CLOSED } else { STRAIGHT };
    let is_line = chord >= CHORD_MIN.max(length * ratio_min);
    let side = is_line.then(|| smaller_side(nodes, trail)).flatten().unwrap_or(inside);
    (1..nodes.len()).contains(&side.len()).then_some(side)
}

/// Returns the nodes inside a closed curve, by the even-odd rule.
pub fn enclosed(nodes: &[Point], curve: &[Point]) -> NodeSet {
    let is_inside = |node: &NodeId| {
        let at = nodes[node.index()];
        // True if a ray from `at` to the right crosses the edge from `a` to `b`.
        let crosses = |(a, b): &(&Point, &Point)| {
            (a.y > at.y) != (b.y > at.y) && at.x < a.lerp(**b, (at.y - a.y) / (b.y - a.y)).x
        };
        curve.iter().zip(curve.iter().cycle().skip(1)).filter(crosses).count() % 2 == 1
    };
    NodeSet::first(nodes.len()).iter().filter(is_inside).collect()
}

/// Returns the smaller side of a line, or of two equal sides the one without the first node. The
/// line continues beyond its ends, but the trail itself must pass between the sides.
fn smaller_side(nodes: &[Point], trail: &[Point]) -> Option<NodeSet> {
    let (first, last) = (*trail.first()?, *trail.last()?);
    let scale = FAR / first.distance(last);
    let (dx, dy) = ((last.x - first.x) * scale, (last.y - first.y) * scale);
    // A large triangle closes the line around one of its sides.
    let corners = [last.offset(dx, dy), first.offset(-dy, dx), first.offset(-dx, -dy)];
    let one = enclosed(nodes, &[trail, &corners].concat());
    let other = NodeSet::first(nodes.len()).minus(one);
    let is_crossed = |a: NodeId, b: NodeId| {
        let link = [nodes[a.index()], nodes[b.index()]];
        trail.windows(2).any(|step| separates(step, &link) && separates(&link, step))
    };
    let passes_between = one.iter().any(|a| other.iter().any(|b| is_crossed(a, b)));
    let size = |side: &NodeSet| (side.len(), side.contains(NodeId(0)));
    passes_between.then(|| std::cmp::min_by_key(one, other, size))
}

/// Returns true if two points are on different sides of the line through two other points.
fn separates(line: &[Point], points: &[Point]) -> bool {
    let (a, b) = (line[0], line[1]);
    let is_left = |at: Point| (b.x - a.x) * (at.y - a.y) < (b.y - a.y) * (at.x - a.x);
    is_left(points[0]) != is_left(points[1])
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the indices of the nodes that a trail cuts off from a row of four.
    fn cut(trail: &[(i16, i16)]) -> Vec<u8> {
        let nodes = [100.0, 200.0, 300.0, 400.0].map(|x| Point::new(x, 100.0));
        let trail: Vec<_> = trail.iter().map(|&(x, y)| Point::new(x.into(), y.into())).collect();
        cut_off(&nodes, &trail).map_or_else(Vec::new, |it| it.iter().map(|id| id.0).collect())
    }

    #[test]
    fn a_line_cuts_off_its_smaller_side_in_either_direction() {
        assert_eq!(cut(&[(150, 50), (150, 150)]), [0]);
        assert_eq!(cut(&[(250, 50), (250, 100), (250, 150)]), [2, 3]);
        assert_eq!(cut(&[(250, 150), (250, 50)]), [2, 3]);
        assert_eq!(cut(&[(340, 50), (370, 80), (340, 110), (370, 140)]), [3]);
    }

    #[test]
    fn a_line_may_bend_around_a_node_but_an_open_loop_encloses_it() {
        assert_eq!(cut(&[(190, 0), (230, 100), (190, 200)]), [2, 3]);
        assert_eq!(cut(&[(170, 70), (230, 70), (230, 130), (170, 130)]), [1]);
    }

    #[test]
    fn a_short_trail_or_one_beside_the_nodes_cuts_nothing() {
        for trail in [[(150, 90), (150, 110)], [(150, 0), (150, 80)], [(50, 0), (50, 200)]] {
            assert!(cut(&trail).is_empty(), "{trail:?}");
        }
        assert!(cut(&[]).is_empty() && cut(&[(100, 100)]).is_empty());
    }
}
