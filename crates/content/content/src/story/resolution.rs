//! Completes a story with the parts of its links that only the diagram knows.
//!
//! A link without `v` starts from one of its diagram's examples, and inherits that example's moment
//! and view. A later release may change the example, so a story is published with permalinks.

use super::Story;
use figure::{Entry, Figure};
use machine::Time;
use params::Link;

/// Opens a link, unless it is invalid. Playing the story then reports the mistake with its line.
fn open(entries: &[&Entry], link: &str) -> Option<Figure> {
    let (link, warnings) = Link::parse(link);
    let figure = entries.iter().find(|entry| entry.id == link.diagram)?.open(&link);
    (warnings.is_empty() && figure.warnings().is_empty()).then_some(figure)
}

impl Story {
    /// Gives each step that has no `at` or no `view` the moment or the view of its link. Call this
    /// after parsing a file that an author has written.
    pub fn resolve(&mut self, entries: &[&Entry]) {
        let mut inherits_moment = std::mem::take(&mut self.inherits_moment).into_iter();
        if inherits_moment.len() == 0 {
            return;
        }
        for steps in self.steps.chunk_by_mut(|a, b| a.link == b.link) {
            let opened = open(entries, &steps[0].link).map_or_default(|it| it.opened().clone());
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
        for steps in self.steps.chunk_by_mut(|a, b| a.link == b.link) {
            let typed = Some(&steps[0].link).filter(|link| !Link::is_versioned(link));
            let Some(figure) = typed.and_then(|link| open(entries, link)) else { continue };
            let curve = figure.opened().curve.clone();
            let permalink = Link { curve, ..figure.short_link(false) }.to_string();
            for step in steps {
                step.link.clone_from(&permalink);
            }
        }
    }
}
