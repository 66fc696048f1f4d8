//! The processes inside the triangle.

use super::{Picture, messages};
use crate::protocol::State;
use crate::text;
use diagram_kit::agreement::glyph;
use diagram_kit::parts::replica::{self, Look, Replica};
use figure::RunTarget;
use figure::names::node::marked;
use i18n::tr;
use machine::NodeSet;
use protocols::consensus::ben_or;
use scene::{Hit, Point, Rect, Scene, sin_cos};
use std::f32::consts::TAU;

/// The positions and the size of the processes.
pub struct Ring {
    /// The centre of each process.
    pub centres: Vec<Point>,
    /// The radius of a process.
    pub radius: f32,
}

impl Ring {
    /// Places the processes anticlockwise from the top. `field` is as wide as the triangle's base.
    fn new(count: usize, field: Rect, scene: &Scene) -> Self {
        let radii = (count as f32 * 0.8 + 3.2).max(if scene.is_narrow() { 7.6 } else { 0.0 });
        let radius_max = (field.h / radii).min(field.w / 12.0);
        let radius = replica::radius(scene, radius_max);
        let room = field.inset(0.0, (radius + 6.0).min(field.h / 2.0));
        let centres = if count == 3 {
            let bottom = Point::new(room.center().x, room.bottom());
            let spread = (field.w * 0.32).min(room.h * 1.2);
            vec![
                bottom.offset(0.0, -room.h),
                bottom.offset(-spread, 0.0),
                bottom.offset(spread, 0.0),
            ]
        } else {
            let on_ellipse = |index: usize| {
                let (sin, cos) = sin_cos(TAU * index as f32 / count as f32);
                // The ellipse widens towards its bottom, as the triangle does.
                room.center().offset(-sin * field.w * (0.24 - 0.1 * cos), -cos * room.h / 2.0)
            };
            (0..count).map(on_ellipse).collect()
        };
        Self { centres, radius }
    }
}

/// Draws the processes and their messages into `field`.
pub fn draw(picture: &Picture<'_>, field: Rect, scene: &mut Scene) {
    let ring = Ring::new(picture.params.processes as usize, field, scene);
    messages::draw_links(picture, &ring, scene);
    let (record, now) = (picture.record(), picture.now());
    let narrator = text::narrator(picture.params, picture.run);
    for (node, &at) in NodeSet::first(ring.centres.len()).iter().zip(&ring.centres) {
        let decision = record.decisions(now).find(|(_, decider, _)| *decider == node);
        let input = record.proposals[node.index()].unwrap_or_default();
        let described = |text: String, value: u8| [text, value.to_string()];
        let (look, symbol, [long, short]) = match (decision, picture.run.playhead().state(node)) {
            (_, None) => (Look::Crashed, "crash", [tr!("crashed"), tr!("down")].map(str::to_owned)),
            (Some((.., value)), _) => {
                (glyph::decided(value), "decision", described(tr!("chose {value}"), value))
            }
            (_, Some(State::BenOr(ben_or::State { value, .. }))) => {
                (Look::Hollow, "value", described(tr!("votes {value}"), *value))
            }
            (_, Some(State::Naive(_))) => {
                (Look::Hollow, "value", described(tr!("votes {value}", value = input), input))
            }
            _ => (Look::Hollow, "value", described(tr!("input {input}"), input)),
        };
        let name = node.to_string();
        let details: &[&str] = if scene.is_narrow() { &[&short] } else { &[&long, &short] };
        let rect = Replica { name: &marked(node), details, look }.draw(scene, at, ring.radius);
        let hit = Hit::new(RunTarget::Process(&name), narrator.describe_process(node), rect);
        scene.add_hit(hit.symbol(symbol));
    }
    messages::draw(picture, &ring, scene);
}
