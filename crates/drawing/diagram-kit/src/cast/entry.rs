//! The box of a log entry, which every picture of a log shares.

use scene::{Color, Rect, Scene, Style};

const CORNER_RADIUS: f32 = 3.0;

/// Draws the box of an entry, which is filled if the entry is committed and dashed otherwise.
pub fn entry_box(scene: &mut Scene, rect: Rect, color: Color, committed: bool) {
    let outline = Style::stroke(color, 1.25);
    let outline = if committed { outline } else { outline.dashed() };
    scene.rect(rect, CORNER_RADIUS, outline.filled(Color::Surface));
    if committed {
        scene.rect(rect, CORNER_RADIUS, Style::fill(color).alpha(44));
    }
}
