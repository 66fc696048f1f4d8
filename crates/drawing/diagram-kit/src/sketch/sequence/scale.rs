//! Draws a panel to scale if its bars state durations, so that their lengths agree with the numbers.

use super::panel::{Builder, Panel};
use figure::sketch::{Request, duration_text};

impl Builder<'_> {
    /// Returns the panel to scale, if it compares durations and is about as legible as `ordered`.
    /// The first and the last event keep their places.
    pub fn build_to_scale(mut self, ordered: &Panel) -> Option<Panel> {
        let (&(from, left), &(to, right)) = (self.axis.stops.first()?, self.axis.stops.last()?);
        let span = (to - from).as_us();
        let mut waited = 0;
        for (index, _) in &ordered.bars {
            waited += stated_duration(&self.sketch.requests[*index])?;
        }
        let is_mostly_busy = (1..=2 * waited).contains(&span);
        let is_unbroken = ordered.barriers.is_empty() && ordered.waits.is_empty();
        if ordered.bars.len() < 2 || !is_unbroken || !is_mostly_busy {
            return None;
        }
        for (at, x) in &mut self.axis.stops {
            *x = left + (right - left) * (*at - from).as_us() as f32 / span as f32;
        }
        let panel = self.build();
        let unclear = |panel: &Panel| panel.labels.iter().filter(|it| !it.is_clear).count();
        let has_all_labels = panel.labels.iter().all(|it| it.rect.is_some() && !it.is_astray);
        (has_all_labels && unclear(&panel) <= unclear(ordered) + 1 && !has_overlap(&panel))
            .then_some(panel)
    }
}

/// Returns the duration of a request in microseconds, if its label states it.
fn stated_duration(request: &Request) -> Option<u64> {
    let result = request.result.as_ref()?;
    let duration = result.at - request.begun;
    result.text.contains(&duration_text(duration)).then_some(duration.as_us())
}

/// Returns true if two symbols or bars overlap.
fn has_overlap(panel: &Panel) -> bool {
    let solids = || panel.changes.iter().map(|it| it.1).chain(panel.bars.iter().map(|it| it.1));
    // Each one overlaps itself.
    solids().any(|solid| solids().filter(|other| other.overlaps(solid)).count() > 1)
}
