//! Places one scene inside another, and scales a scene.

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

/// Multiplies every length of a finished scene by `factor`, including the size of its text.
pub fn scale_scene(scene: &mut Scene, factor: f32) {
    let scaled = |point: Point| Point::new(point.x * factor, point.y * factor);
    let scaled_rect =
        |rect: Rect| Rect::new(rect.x * factor, rect.y * factor, rect.w * factor, rect.h * factor);
    for segment in &mut scene.segments {
        match segment {
            Segment::Move(to) | Segment::Line(to) => *to = scaled(*to),
            Segment::Cubic(a, b, to) => [*a, *b, *to] = [*a, *b, *to].map(scaled),
            Segment::Close => {}
        }
    }
    for item in &mut scene.items {
        match item {
            Item::Rect { rect, radius, style } => {
                (*rect, *radius, style.width) =
                    (scaled_rect(*rect), *radius * factor, style.width * factor);
            }
            Item::Circle { center: at, radius: size, style }
            | Item::Mark { at, size, style, .. } => {
                (*at, *size, style.width) = (scaled(*at), *size * factor, style.width * factor);
            }
            Item::Line { from, to, style } => {
                (*from, *to, style.width) = (scaled(*from), scaled(*to), style.width * factor);
            }
            Item::Text { at, font, .. } => (*at, font.size) = (scaled(*at), font.size * factor),
            Item::Path { style, .. } => style.width *= factor,
            Item::Clip(rect) => *rect = scaled_rect(*rect),
            Item::EndClip | Item::Series(_) | Item::EndSeries => {}
        }
    }
    for hit in &mut scene.hits {
        hit.rect = scaled_rect(hit.rect);
        hit.line = hit.line.map(|(from, to)| (scaled(from), scaled(to)));
    }
    scene.panes.iter_mut().for_each(|pane| pane.area = scaled_rect(pane.area));
    (scene.width, scene.height) = (scene.width * factor, scene.height * factor);
    scene.spare_height *= factor;
}
