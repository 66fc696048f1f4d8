//! Completes a story with the parts of its links that only the diagram knows.
//!
//! A link without `v` starts from one of its diagram's examples, and inherits that example's moment
//! and view. A later release may change the example, so a story is published with permalinks.

use super::{Step, Story};
use figure::{Entry, Figure};
use machine::Time;
use params::Link;

/// Opens a step's link, unless it is invalid. Playing the story then reports the mistake with its line.
fn open(entries: &[&Entry], step: &Step) -> Option<Figure> {
    let (link, warnings) = Link::parse(&step.link);
    let entry = entries.iter().find(|entry| entry.id == link.diagram)?;
    let figure = entry.open(&entry.link_for_view(link, step.view.as_deref()));
    (warnings.is_empty() && figure.warnings().is_empty()).then_some(figure)
}

impl Step {
    /// Returns true if one figure can show both steps. A retired view needs its own figure, because
    /// its successor may be a pane.
    pub(super) fn shares_figure_with(&self, other: &Self, entries: &[&Entry]) -> bool {
        let has_retired_view = |step: &Self| {
            let (link, _) = Link::parse(&step.link);
            let entry = entries.iter().find(|entry| entry.id == link.diagram);
            entry.is_some_and(|entry| entry.retired_view(step.view.as_deref()).is_some())
        };
        self.link == other.link
            && (self.view == other.view || !(has_retired_view(self) || has_retired_view(other)))
    }
}

impl Story {
    /// Gives each step that has no `at` or no `view` the moment or the view of its link, and sets
    /// [`Story::params`]. Notes if the file needs a `version`. Call this after parsing a
    /// file that an author has written.
    pub fn resolve(&mut self, entries: &[&Entry]) {
        if let Some(mut newest) = self.newest_reading.take() {
            newest.resolve(entries);
            self.version_warning = self.compare_readings(&newest, entries);
        }
        let diagram = Link::parse(&self.steps[0].link).0.diagram;
        if let Some(entry) = entries.iter().find(|entry| entry.id == diagram)
            && let Some(keys) = &self.controls
        {
            let words: Vec<_> = keys.split(',').map(|key| entry.word_for_key(key)).collect();
            self.params = Some(words.join(","));
        }
        let mut inherits_moment = std::mem::take(&mut self.inherits_moment).into_iter();
        if inherits_moment.len() == 0 {
            return;
        }
        for steps in self.steps.chunk_by_mut(|a, b| a.shares_figure_with(b, entries)) {
            let opened = open(entries, &steps[0]).map_or_default(|it| it.opened().clone());
            for step in steps {
                if inherits_moment.next() == Some(true) {
                    step.at = opened.moment.map_or(Time::ZERO, Time::us);
                }
                step.view = step.view.take().or_else(|| opened.view.clone());
            }
        }
    }

    /// Replaces each link without `v` with a permalink, which keeps its run in every release.
    pub fn pin_links(&mut self, entries: &[&Entry]) {
        for steps in self.steps.chunk_by_mut(|a, b| a.shares_figure_with(b, entries)) {
            let typed = Some(&steps[0]).filter(|step| !Link::is_versioned(&step.link));
            let Some(figure) = typed.and_then(|step| open(entries, step)) else { continue };
            let curve = figure.opened().curve.clone();
            let permalink = Link { curve, ..figure.short_link(false) }.to_string();
            for step in steps {
                step.link.clone_from(&permalink);
            }
        }
    }
}
