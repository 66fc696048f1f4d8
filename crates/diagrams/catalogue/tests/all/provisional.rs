//! A picture says whether it lacks a result, so that a page shows progress only where it applies.

use crate::helpers::{assert_none, opening, selected};
use figure::{Figure, Frame};
use scene::Scene;

fn draw(figure: &mut Figure, view: usize) -> Scene {
    let mut scene = Scene::default();
    figure.draw(Frame { width: 816.0, height: 459.0, view, zoom: 1.0 }, &mut scene);
    scene
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn auxiliary_runs_change_only_provisional_pictures() {
    let mut problems = Vec::new();
    for entry in selected() {
        let mut figure = opening(entry.id);
        let early: Vec<_> = (0..entry.views.len()).map(|view| draw(&mut figure, view)).collect();
        while figure.work_auxiliary(100_000) {}
        for (view, early) in early.iter().enumerate() {
            let (late, id) = (draw(&mut figure, view), entry.views[view].id);
            if late.is_provisional {
                problems.push(format!("{}: {id} stays provisional", entry.id));
            }
            if !early.is_provisional && early.items != late.items {
                problems.push(format!("{}: {id} changes without a sign of progress", entry.id));
            }
        }
    }
    assert_none(&problems);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_main_picture_does_not_wait_for_the_results_of_other_views() {
    for id in ["bivalence", "evidence-cost", "guardian", "quorums"] {
        assert!(!draw(&mut opening(id), 0).is_provisional, "{id}");
    }
    for id in ["latency", "pacelc"] {
        let mut figure = opening(id);
        while draw(&mut figure, 0).is_provisional {
            assert!(figure.work_auxiliary(10_000), "{id} waits for all of its auxiliary runs");
        }
        assert!(draw(&mut figure, 1).is_provisional, "{id} waits for its table");
    }
}
