//! The link key `metric`, which makes one of the run's metrics the title of its result.

use super::Figure;
use crate::{Headline, Metric, Tone};
use i18n::tr;
use params::Warning;

impl Figure {
    /// Replaces the title of a result with the chosen metric, once that has a value. The sentence
    /// still reports the run's finding, which "Why?" explains.
    pub(super) fn with_chosen_metric(&self, headline: Headline, metrics: &[Metric]) -> Headline {
        let chosen = metrics.iter().find(|it| Some(it.id) == self.chosen_metric.as_deref());
        let Some(metric) = chosen.filter(|it| it.amount.is_some()) else { return headline };
        // A title has no room for the note.
        let value = [metric.text(), metric.clone().note("").unit_text()].join(" ");
        let mut title = tr!("{label}: {value}", label = metric.label, value = value.trim_end());
        if let Some(initial) = title.get_mut(..1) {
            initial.make_ascii_uppercase();
        }
        Headline { tone: Tone::Measured, ..headline }.retitled(title)
    }

    /// Drops the chosen metric with a warning if the run lacks it. The list of metrics is complete
    /// only after the auxiliary runs.
    pub(super) fn check_chosen_metric(&mut self) {
        let Some(chosen) = &self.chosen_metric else { return };
        let metrics = self.instance.account(self.computed_until()).metrics();
        let ids: Vec<_> = metrics.iter().map(|it| it.id).collect();
        if !ids.contains(&chosen.as_str()) {
            let ids = ids.join(", ");
            let message = tr!("This run does not have the link's metric. Its metrics are: {ids}.");
            self.warnings.push(Warning::adjustment("metric", message));
            self.chosen_metric = None;
        }
    }
}
