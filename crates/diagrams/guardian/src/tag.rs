//! The *tag* beside a replica has its role, and the one fact about it that the mechanism concerns,
//! such as its term, its token or the error of its clock.

use super::ring::Ring;
use diagram_kit::parts::label::{extent, is_free};
use diagram_kit::parts::text::attributes;
use diagram_kit::target::ClusterTarget;
use machine::NodeId;
use scene::metrics::text_width;
use scene::{Anchor, Color, Point, Rect, Scene, TextStyle};

/// A position at which a label may start, end or have its middle.
type Place = (Point, Anchor);

/// The tag of a replica.
pub struct Tag {
    /// The wordings, longest first.
    pub wordings: [String; 6],
    /// True if the replica is faulty, or shows the violation.
    pub is_red: bool,
    /// The id of the replica's legend symbol.
    pub symbol: &'static str,
}

impl Tag {
    /// Draws the replica's name, followed by the tag if that has room. Returns false if it has none.
    pub fn draw_with_name(
        &self,
        ring: &Ring,
        id: NodeId,
        is_actor: bool,
        scene: &mut Scene,
    ) -> bool {
        let (name, at, (x, y)) = (id.to_string(), ring.centers[id.index()], outward(ring, id));
        let reach = ring.radius + 6.0 + ring.text().font.size / 2.0;
        let style = if is_actor { ring.text() } else { ring.text().muted() };
        let places = [
            (at.offset(0.0, y * reach), Anchor::Middle),
            (at.offset(0.0, -y * reach), Anchor::Middle),
            (at.offset(x * (reach + 2.0), 0.0), Anchor::Middle),
        ];
        let tags = self.wordings.iter().filter(|it| !it.is_empty());
        let whole: Vec<_> = tags.map(|it| attributes(&[&name, it])).collect();
        let whole: Vec<_> = whole.iter().map(String::as_str).collect();
        let tinted = if self.is_red { style.color(Color::Red) } else { style };
        let has_room = annotate(ring, &places[..1], &whole, tinted, scene).is_some();
        if !has_room && annotate(ring, &places, &[&name], style, scene).is_none() {
            scene.report_dropped(&[&name]);
        }
        has_room
    }

    /// Draws the tag near a replica that already has its name.
    pub fn draw_apart(&self, ring: &Ring, id: NodeId, scene: &mut Scene) {
        let renamed = scene.names.iter().find(|(own, _)| *own == id.to_string());
        let name_width = renamed.map_or(8.0, |(_, name)| text_width(name, ring.text().font));
        let style = ring.text().color(if self.is_red { Color::Red } else { Color::Ink });
        let (places, wordings) =
            (tag_places(ring, id, name_width), self.wordings.each_ref().map(String::as_str));
        // A short tag beside the name is clearer than a long one among the links.
        if annotate(ring, &places[..2], &wordings, style, scene).is_none() {
            annotate(ring, &places, &wordings, style, scene);
        }
    }
}

/// Returns the horizontal and the vertical direction from the ring's middle to a process, as signs.
pub fn outward(ring: &Ring, id: NodeId) -> (f32, f32) {
    let (at, middle) = (ring.body(id).center(), ring.area.center());
    ((at.x - middle.x - 1.0).signum(), (at.y - middle.y + 1.0).signum())
}

/// Returns the places for a replica's tag, best first: beside its name, or else around its circle.
fn tag_places(ring: &Ring, id: NodeId, name_width: f32) -> [Place; 8] {
    let (at, (x, y), radius) = (ring.centers[id.index()], outward(ring, id), ring.radius);
    let beside =
        |dx: f32, dy: f32| (at.offset(dx, dy), if dx < 0.0 { Anchor::End } else { Anchor::Start });
    let (row, rim) = (y * (radius + 15.0), radius + 6.0);
    let gap = name_width / 2.0 + 6.0;
    [
        beside(x * gap, row),
        beside(-x * gap, row),
        beside(-x * rim, y * 8.0),
        beside(x * rim, y * 8.0),
        beside(x * (rim + 12.0), y * 8.0),
        beside(x * 4.0, -y * (rim + 4.0)),
        beside(-x * rim, -y * 8.0),
        (at.offset(0.0, -y * (rim + 4.0)), Anchor::Middle),
    ]
}

/// Draws the first wording that has room at one of `places`, and returns its rectangle.
pub fn annotate(
    ring: &Ring,
    places: &[Place],
    wordings: &[&str],
    style: TextStyle,
    scene: &mut Scene,
) -> Option<Rect> {
    for text in wordings.iter().filter(|text| !text.is_empty()) {
        for &(at, anchor) in places {
            let rect = extent(at, text, style.anchor(anchor));
            let is_cut = scene.hits.iter().any(|hit| {
                hit.target.decode() == Some(ClusterTarget::Partition) && hit.rect.overlaps(rect)
            });
            if ring.has_room(rect) && !is_cut && is_free(scene, rect) {
                scene.text_middle(at, *text, style.anchor(anchor));
                return Some(rect);
            }
        }
    }
    None
}
