//! Marks the highlighted targets in a finished scene.
//!
//! A plain target is highlighted together with its related targets, and `focus:TARGET` without
//! them. If there are targets of the form `past:TARGET`, everything else is dimmed.

use crate::target::{CausalTarget, FocusTarget};
use scene::{Scene, Target};

/// Draws the highlights. See [`Figure::set_highlights`](crate::Figure::set_highlights).
pub fn highlight(
    scene: &mut Scene,
    targets: &[Target],
    related_to: &dyn Fn(&Target) -> Vec<Target>,
) {
    // A diagram may draw an object whose own target has one of these prefixes. Such a target is
    // plain, and must not be decoded.
    let is_drawn = |target: &&Target| scene.hits.iter().any(|hit| hit.target == **target);
    let undrawn: Vec<&Target> = targets.iter().filter(|target| !is_drawn(target)).collect();
    let past = undrawn.iter().filter_map(|target| target.decode());
    let past: Vec<Target> = past.map(|CausalTarget::Past(target)| target).collect();
    if !past.is_empty() {
        scene.dim_except(|hit| past.contains(&hit.target));
    }
    let focus = undrawn.iter().filter_map(|target| target.decode());
    let focus: Vec<Target> = focus.map(|FocusTarget::Focus(target)| target).collect();
    let related: Vec<Target> = targets.iter().flat_map(related_to).collect();
    scene.highlight(|hit| {
        targets.iter().chain(&related).chain(&focus).any(|target| hit.matches(target))
    });
}
