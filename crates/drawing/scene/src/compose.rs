//! Places one scene inside another.

use crate::item::{Item, Path, Point, Rect, Scene, Segment};

/// Draws `part` on top of `scene`, with its top left corner at `corner`.
pub fn append_scene(scene: &mut Scene, part: Scene, corner: Point) {
    let moved = |point: Point| point.offset(corner.x, corner.y);
    let moved_rect = |rect: Rect| Rect { x: rect.x + corner.x, y: rect.y + corner.y, ..rect };
    // A path is a range of its scene's segments, so the copied paths must be shifted.
    let index_shift = scene.segments.len() as u32;
    scene.segments.extend(part.segments.into_iter().map(|segment| match segment {
        Segment::Move(to) => Segment::Move(moved(to)),
        Segment::Line(to) => Segment::Line(moved(to)),
        Segment::Cubic(a, b, to) => Segment::Cubic(moved(a), moved(b), moved(to)),
        Segment::Close => Segment::Close,
    }));
    for mut item in part.items {
        match &mut item {
            Item::Rect { rect, .. } | Item::Clip(rect) => *rect = moved_rect(*rect),
            Item::Circle { center: at, .. } | Item::Text { at, .. } | Item::Mark { at, .. } => {
                *at = moved(*at);
            }
            Item::Line { from, to, .. } => (*from, *to) = (moved(*from), moved(*to)),
            Item::Path { path, .. } => {
                *path = Path { start: path.start + index_shift, end: path.end + index_shift };
            }
            Item::EndClip | Item::Series(_) | Item::EndSeries => {}
        }
        scene.items.push(item);
    }
    for mut hit in part.hits {
        hit.rect = moved_rect(hit.rect);
        hit.line = hit.line.map(|(from, to)| (moved(from), moved(to)));
        scene.hits.push(hit);
    }
}
