//! Labels that are drawn only where they are legible.

use scene::{Rect, Scene, Style, TextStyle};

pub use scene::label::{extent, first_fit, is_free, try_fit};

/// Draws a rounded box with centred lines of text. Each line lists its wordings, longest first.
/// The last lines are dropped if the box is too low for them.
pub fn labelled_box(scene: &mut Scene, rect: Rect, style: Style, lines: &[(&[&str], TextStyle)]) {
    scene.rect(rect, 6.0_f32.min(rect.h / 2.0).min(rect.w / 2.0), style);
    let line_height = lines.iter().map(|(_, style)| style.font.size).fold(0.0, f32::max) + 3.0;
    let count = lines.len().min((rect.h / line_height) as usize);
    for (index, (texts, style)) in lines.iter().take(count).enumerate() {
        let lines_from_middle = index as f32 - (count - 1) as f32 / 2.0;
        let at = rect.center().offset(0.0, line_height * lines_from_middle);
        let line = Rect::around(at, (rect.w / 2.0 - 3.0).max(0.0), style.font.line_height() / 2.0);
        scene.fit_text(line, texts, style.middle());
    }
    lines.iter().skip(count).for_each(|(texts, _)| scene.report_dropped(texts));
}
