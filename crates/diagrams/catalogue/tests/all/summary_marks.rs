//! A summary marks a place only if the run meets that place's condition.
//!
//! Each test draws runs with random choices and faults, and compares the picture with the verdicts, the
//! metrics and the trace.

mod chains;
mod limits;
mod links;
mod stores;

use crate::helpers::{assert_none, entry};
use crate::stated_events::starts;
use figure::panes::SUMMARY;
use figure::{Figure, Frame, MAIN_VIEW};
use scene::Scene;

/// The number of drawn runs of each diagram, with all seeds.
const RUNS: u32 = 380;

/// Draws the summary of seeded runs beside its controls, and fails with every problem that `check` returns.
fn check_marks(id: &str, mut check: impl FnMut(&mut Figure, &Scene) -> Vec<String>) {
    let (entry, mut problems) = (entry(id), Vec::new());
    for seed in (0..sampling::scaled(RUNS)).filter(|_| sampling::includes_diagram(id)) {
        let (mut figure, mut scene) = (starts::drawn(entry, seed), Scene::default());
        figure.set_panes(SUMMARY).expect("a summary");
        figure.set_controls(entry.controls);
        starts::compute_other_runs(&mut figure);
        figure.draw(Frame { width: 700.0, height: 400.0, view: MAIN_VIEW, zoom: 1.0 }, &mut scene);
        if scene.pane(SUMMARY).is_some() {
            let (link, found) = (figure.link(true), check(&mut figure, &scene));
            problems.extend(found.iter().map(|problem| format!("{link}: {problem}")));
        }
    }
    assert_none(&problems);
}
