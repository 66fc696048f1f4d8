//! Keeps the outcome from before a reader's change, which the figure shows as a *ghost*.
//!
//! Consecutive moves of one slider are one change. Any change of the run that does not come from a
//! control or a menu ends the comparison.

use super::Figure;
use super::experiment::resting_time;
use super::network_effect::{self, NetworkRun};
use super::unchanged::{Baseline, Unchanged};
use crate::curves::grid;
use crate::slider_names::Condition;
use crate::{Frame, Headline, OutcomeKind, Tone};
use i18n::tr;
use machine::Time;
use scene::{Ghosts, Playback, Scene};
use std::cell::{OnceCell, RefCell};

/// The outcome before the reader's last change.
#[derive(Default)]
pub struct Comparison {
    /// The id of the slider that made the change, if a slider did.
    slider: Option<&'static str>,
    /// The plain title of the earlier result.
    title: Option<String>,
    /// The earlier run, if it was completely computed.
    baseline: Option<Baseline>,
    /// The part of that run that has stayed as it was, from the first report about the new run.
    unchanged: OnceCell<Option<Unchanged>>,
    /// The earlier run, if that slider sets a condition of the network.
    network: Option<NetworkRun>,
    /// The sentences about the move of that slider, once the new run is checked.
    network_effect: OnceCell<Option<String>>,
    /// The time of the new result.
    result_at: Time,
    /// The earlier values and scales of the picture.
    pub ghosts: RefCell<Ghosts>,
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
            let result = self.status.is_judged.then(|| self.result_from(at)).flatten();
            comparison.title = result.map(|(_, headline)| headline.lines().0.to_owned());
            comparison.network = slider.and_then(|id| self.network_run(id, at));
            comparison.baseline = self.baseline(at);
            comparison.ghosts.get_mut().start_comparison();
        }
        Comparison {
            slider,
            unchanged: OnceCell::new(),
            network_effect: OnceCell::new(),
            ..comparison
        }
    }

    /// Shows a comparison, after its change has moved the playhead to the new result.
    pub(super) fn show_comparison(&mut self, comparison: Comparison) {
        self.comparison = Comparison { result_at: self.requested_time(), ..comparison };
    }

    /// Returns the result at the time `at`, or else the result that is still to come.
    pub(super) fn result_from(&self, at: Time) -> Option<(OutcomeKind, Headline)> {
        let result = |at: Time| {
            let outcome = self.instance.outcome(at);
            let metrics = self.instance.account(at).metrics();
            let headline = self.with_chosen_metric(outcome.headline(), &metrics);
            (headline.tone != Tone::Waiting).then(|| (outcome.kind(), headline))
        };
        let at = at.min(self.computed_until());
        result(at).or_else(|| result(resting_time(&*self.instance, at)?))
    }

    /// Returns the sentence about a change that has left the run or its result as it was.
    pub(super) fn unchanged_remark(&self) -> Option<&'static str> {
        let Comparison { baseline, unchanged, result_at, .. } = &self.comparison;
        let baseline = baseline.as_ref().filter(|_| self.status.is_checked)?;
        match (*unchanged.get_or_init(|| self.unchanged_since(baseline, *result_at)))? {
            Unchanged::Run => Some(tr!("Your change has no effect on this run.")),
            // Any other moment may have another result.
            Unchanged::Result if self.now() != *result_at => None,
            Unchanged::Result => Some(tr!("Your change alters the run, but not this result.")),
        }
    }

    /// Returns the sentences about the move of a network slider, once the playhead has reached the
    /// result. `are_faults_explained` is true if the report has another sentence about random faults.
    pub(super) fn network_effect(&self, are_faults_explained: bool) -> Option<String> {
        let Comparison { slider, network, network_effect: cache, result_at, .. } = &self.comparison;
        let before = network.as_ref().filter(|_| self.now() >= *result_at)?;
        let spec = self.entry.specs.iter().find(|spec| Some(spec.id) == *slider)?;
        if are_faults_explained && Condition::of(spec) != Some(Condition::Latency) {
            return None;
        }
        let describe =
            || network_effect::describe(spec, before, &self.network_run(spec.id, *result_at)?);
        if self.status.is_checked { cache.get_or_init(describe).clone() } else { describe() }
    }

    /// Returns the label of the earlier result, once the playhead has reached a different one.
    pub(super) fn earlier_result(&self, present: &Headline) -> Option<String> {
        let result = self.comparison.title.as_ref().filter(|title| *title != present.lines().0)?;
        let is_reached = present.tone != Tone::Waiting && self.now() >= self.comparison.result_at;
        is_reached.then(|| self.names.applied(tr!("Before your change: {result}")))
    }

    /// Like [`Figure::draw`], but without ghosts and tabs, so that the picture depends only on its link.
    pub fn draw_for_export(&mut self, frame: Frame, into: &mut Scene) {
        self.export_with(frame, Playback::PAUSED, into);
    }

    /// Like [`Figure::draw_for_export`], for any state of the playback.
    pub(crate) fn export_with(&mut self, frame: Frame, play: Playback<'_>, into: &mut Scene) {
        let comparison = std::mem::take(&mut self.comparison);
        let has_tabs = std::mem::replace(&mut self.pane_state.has_tabs, false);
        self.draw_with(frame, play, into);
        (self.comparison, self.pane_state.has_tabs) = (comparison, has_tabs);
    }
}
