//! The line below a summary that names the faults under which its outcomes were measured.

use super::record::EventKind;
use super::report::ClusterReport;
pub use diagram_kit::summary::draw_faults;
use scene::{Rect, Scene};

/// Names the run's message loss and crashes at the bottom of `area`, and returns the rest of it.
pub fn draw_fault_note(report: &ClusterReport<'_>, area: Rect, scene: &mut Scene) -> Rect {
    let has_crashes = report.record.events.iter().any(|it| it.kind == EventKind::Crashed);
    draw_faults(report.network.loss, has_crashes, area, scene)
}
