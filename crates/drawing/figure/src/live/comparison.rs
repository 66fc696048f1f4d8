//! Keeps the outcome from before a reader's change, which the figure shows as a *ghost*.
//!
//! Consecutive moves of one slider are one change. Any change of the run that does not come from a
//! control or a menu ends the comparison.

use super::Figure;
use super::experiment::resting_time;
use crate::curves::grid;
use crate::{Frame, Headline, Tone};
use i18n::tr;
use machine::Time;
use scene::{Ghosts, Scene};

/// The outcome before the reader's last change.
#[derive(Default)]
pub struct Comparison {
    /// The id of the slider that made the change, if a slider did.
    slider: Option<&'static str>,
    /// The title of the earlier result.
    title: Option<String>,
    /// The time of the new result.
    result_at: Time,
    /// The earlier values and scales of the picture.
    pub ghosts: Ghosts,
}

impl Figure {
    /// Returns the comparison for a change of the parameters `ids`, which is about to happen.
    pub(super) fn comparison_before(&mut self, ids: &[String]) -> Comparison {
        let mut sliders = self.entry.specs.iter().filter(|spec| grid::is_slider(spec));
        let slider = sliders.find(|spec| ids == [spec.id]).map(|spec| spec.id);
        let mut comparison = std::mem::take(&mut self.comparison);
        if slider.is_none() || slider != comparison.slider {
            // A replay of the last change may not have reached its result yet.
            let at = self.now().max(comparison.result_at);
            comparison.title = self.is_judged.then(|| self.result_title(at)).flatten();
            comparison.ghosts.start_comparison();
        }
        Comparison { slider, ..comparison }
    }

    /// Shows a comparison, after its change has moved the playhead to the new result.
    pub(super) fn show_comparison(&mut self, comparison: Comparison) {
        self.comparison = Comparison { result_at: self.requested_time(), ..comparison };
    }

    /// Returns the title of the result at the time `at`, or else of the result that is still to come.
    fn result_title(&self, at: Time) -> Option<String> {
        let title = |at: Time| {
            let metrics = self.instance.account(at).metrics();
            let headline = self.with_chosen_metric(self.instance.outcome(at).headline(), &metrics);
            (headline.tone != Tone::Waiting).then_some(headline.title)
        };
        let at = at.min(self.computed_until());
        title(at).or_else(|| title(resting_time(&*self.instance, at)?))
    }

    /// Returns the label of the earlier result, once the playhead has reached a different one.
    pub(super) fn earlier_result(&self, present: &Headline) -> Option<String> {
        let result = self.comparison.title.as_ref().filter(|title| **title != present.title)?;
        let is_reached = present.tone != Tone::Waiting && self.now() >= self.comparison.result_at;
        is_reached.then(|| self.names.applied(tr!("Before your change: {result}")))
    }

    /// Like [`Figure::draw`], but without ghosts, so that the picture depends only on its link.
    pub fn draw_for_export(&mut self, frame: Frame, into: &mut Scene) {
        let comparison = std::mem::take(&mut self.comparison);
        self.draw(frame, into);
        self.comparison = comparison;
    }
}
