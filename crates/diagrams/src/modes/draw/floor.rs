//! Draws the floor, the state in which no side has a majority. It is a bar under all modes, because
//! it is a state of the whole system. A replica cannot distinguish the floor from being on the
//! minority side of a partition.

use super::{COLOURS, FLOOR, MODE_IDS, Picture, draw_inactive_box, draw_tinted_box};
use crate::kit::parts::label::first_fit;
use crate::modes::params::Policy;
use crate::modes::periods::Floor;
use crate::modes::target::ModesTarget;
use scene::{Hit, Point, Rect, Scene, TextStyle};

/// Draws the bar, which is highlighted while the system is at the floor. A tall bar has two lines.
pub fn draw(picture: &Picture<'_>, rect: Rect, text: TextStyle, scene: &mut Scene) {
    let state = Floor::of(&picture.periods);
    // Each list has alternative wordings, longest first. `first_fit` draws the first that fits.
    let titles = match state {
        Floor::Above => ["Floor, if no side has a majority:", "Floor (not reached):"],
        Floor::Unnoticed => ["Floor, once all replicas notice:", "Floor (not yet noticed):"],
        Floor::Reached => ["At the floor, no side has a majority:", "At the floor:"],
    };
    let promises = match picture.context.params.policy {
        Policy::Cp => [
            "the whole system refuses requests, but loses no acknowledged write",
            "all replicas refuse, but no acknowledged write is lost",
            "all refuse, but lose no acknowledged write",
        ],
        Policy::Ap => [
            "a CP system refuses everything, but this AP store still accepts requests",
            "CP refuses everything, but AP still accepts requests",
            "AP still accepts requests",
        ],
    };
    let label = format!("{} {}", titles[0], promises[0]);
    let hit = Hit::pointer_only(ModesTarget::State(MODE_IDS[FLOOR]), label, rect);
    let text = if state == Floor::Reached {
        draw_tinted_box(scene, rect, COLOURS[FLOOR], 2.5);
        scene.add_hit(hit.symbol(MODE_IDS[FLOOR]));
        text
    } else {
        draw_inactive_box(scene, rect);
        scene.add_hit(hit);
        text.muted()
    };
    let (inside, middle) = (rect.inset(4.0, 0.0), rect.center());
    if rect.h >= 2.0 * text.font.size + 6.0 {
        first_fit(scene, inside, middle.offset(0.0, -8.0), &titles, text.bold().middle());
        first_fit(scene, inside, middle.offset(0.0, 7.0), &promises, text.middle());
        return;
    }
    let start = Point::new(rect.x + 10.0, middle.y);
    if let Some(title) = first_fit(scene, inside, start, &titles, text.bold()) {
        first_fit(scene, inside, Point::new(title.right() + 6.0, middle.y), &promises, text);
    }
}
