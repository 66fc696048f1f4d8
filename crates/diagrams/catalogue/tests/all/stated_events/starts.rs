//! Draws runs as a reader makes them: a page's start, after some of its controls have moved.

use crate::helpers::visible_controls;
use crate::lessons;
use figure::{Entry, Figure};
use machine::Time;
use params::{Kind, Link, Spec};
use sim::Rng;

/// The limit on a run's events, which keeps unlucky settings cheap.
const EVENTS: u64 = 30_000;
/// The limit on the slices of auxiliary work. It suffices for the runs that a main picture draws,
/// but not for the hundreds behind a chart.
const AUXILIARY_SLICES: usize = 12;
/// The ids of the sliders for the latency, the loss and the crashes, in the various diagrams.
const SLIDERS: [&[&str]; 3] =
    [&["lat", "scale", "rtt", "p50"], &["loss", "base"], &["crash", "crashes"]];

/// Opens a link, computes its run, and moves the playhead to the link's moment.
pub fn opened(entry: &Entry, link: &str) -> Figure {
    let link = Link::parse_stored(link).0;
    let mut figure = entry.open_with_limit(EVENTS, &link);
    while figure.work(10_000) {}
    figure.seek(link.moment.map_or(figure.end(), Time::us));
    figure
}

/// Computes the other runs that the main picture draws.
pub fn compute_other_runs(figure: &mut Figure) {
    for _ in 0..AUXILIARY_SLICES {
        if !figure.work_auxiliary(100_000) {
            break;
        }
    }
}

/// Returns a diagram's start after one to three random choices, and after moves of the sliders.
///
/// A slider stays in a third of the runs, because a loss is easily blamed for a crash's effect, and
/// only a run without one of them shows that.
pub fn drawn(entry: &Entry, seed: u64) -> Figure {
    let mut random = Rng::new(seed << 8 | u64::from(entry.number));
    let mut below = |end: u64| random.bits() % end.max(1);
    let start = lessons::of(entry.id).first_example();
    let mut figure = opened(entry, &start.link);
    figure.seek(start.at);
    for _ in 0..=below(3) {
        let mut choices = visible_controls(&figure);
        choices.retain(|spec| !SLIDERS.concat().contains(&spec.id));
        let Some(spec) = choices.get(below(choices.len() as u64) as usize) else { break };
        let largest = match spec.kind {
            Kind::Choice(_) | Kind::Switch => spec.max,
            _ => spec.max.min(3 * spec.default + 10 * spec.step),
        };
        adjust(&mut figure, spec, below((largest - spec.min) / spec.step + 1));
    }
    for (index, ids) in SLIDERS.into_iter().enumerate() {
        let slider = visible_controls(&figure).into_iter().find(|spec| ids.contains(&spec.id));
        let Some(spec) = slider.filter(|_| below(3) > 0) else { continue };
        let stops = (spec.max - spec.min) / spec.step;
        // The slider of a latency is logarithmic, so its small values are the most frequent.
        let stops = if index == 0 { stops >> below(6) } else { stops };
        adjust(&mut figure, spec, below(stops + 1));
    }
    figure
}

/// Moves a control to one of its stops.
fn adjust(figure: &mut Figure, spec: &Spec, stop: u64) {
    figure.adjust(spec.id, &spec.text(spec.min + stop * spec.step));
    while figure.work(10_000) {}
}
