//! The line below a summary that names the faults under which its outcomes were measured.

use super::record::EventKind;
use super::report::ClusterReport;
use figure::Measurement;
use i18n::tr;
use machine::Ratio;
use scene::{Rect, Scene};

/// Names the run's message loss and crashes at the bottom of `area`, and returns the rest of it.
pub fn draw_fault_note(report: &ClusterReport<'_>, area: Rect, scene: &mut Scene) -> Rect {
    let has_crashes = report.record.events.iter().any(|it| it.kind == EventKind::Crashed);
    draw_faults(report.network.loss, has_crashes, area, scene)
}

/// Like [`draw_fault_note`], for outcomes that come from other runs than the one on screen.
pub fn draw_faults(loss: Ratio, has_crashes: bool, area: Rect, scene: &mut Scene) -> Rect {
    let (has_loss, loss) = (loss > Ratio::ZERO, Measurement::share(loss.as_f64()));
    let note = match (has_loss, has_crashes) {
        (true, true) => tr!("Measured with {loss} message loss and crashes"),
        (true, false) => tr!("Measured with {loss} message loss"),
        (false, true) => tr!("Measured with crashes").to_owned(),
        (false, false) => return area,
    };
    let style = scene.typography().note;
    let (rest, line) = area.split_top(area.h - style.font.line_height());
    scene.fit_text(line, &[&note], style);
    rest
}
