//! A second run on the figure's clock, and the comparison of two runs for an observer.

use super::{Figure, SLICE};
use crate::knowledge::{Incomparable, Observation};
use crate::sketch::split_titles;
use machine::Time;
use params::Link;

/// The second run of a figure. It receives every change that the reader makes to the first.
pub struct Pair {
    pub figure: Figure,
    pub observers: Vec<String>,
    pub titles: [String; 2],
}

/// Returns the link of a pair's second run. If `against` starts with `&` or with a key, it lists
/// only the keys that differ from the link `first`.
#[must_use]
pub fn second_link(first: &str, against: &str) -> String {
    let text = against.trim();
    let has_only_keys = text.contains('=') && !text.contains(['?', '#']);
    let Some(changes) = text.strip_prefix('&').or(has_only_keys.then_some(text)) else {
        return against.to_owned();
    };
    let link = Link { fingerprint: None, ..Link::parse(first).0 };
    let key = |pair: &str| {
        pair.trim_start_matches("amp;").split('=').next().unwrap_or_default().to_ascii_lowercase()
    };
    let query = link.query();
    let kept = query.split('&').filter(|pair| changes.split('&').all(|new| key(new) != key(pair)));
    format!("{}?{}", link.diagram, kept.chain([changes]).collect::<Vec<_>>().join("&"))
}

impl Figure {
    /// Returns the end of the computed part that a reader can see. A run that ends with its last
    /// decision is computed beyond that end.
    pub fn recorded_until(&self) -> Time {
        self.computed_until().min(self.instance.known_end().unwrap_or(Time::MAX))
    }

    /// Compares all that `node` can know in two computed runs, up to `until` or else to the end of
    /// the shorter run.
    ///
    /// # Errors
    /// Fails if a run has no record of the node, or if the runs have different programs.
    pub fn observe(
        &self,
        other: &Self,
        node: &str,
        until: Option<Time>,
    ) -> Result<Observation, Incomparable> {
        if self.entry.id != other.entry.id {
            return Err(Incomparable::DifferentPrograms);
        }
        let end = self.recorded_until().min(other.recorded_until());
        let until = until.map_or(end, |until| until.min(end));
        let node = self.names.id_of(node);
        let [first, second] = [self, other].map(|run| run.instance.account(until).knowledge(node));
        let mut observation = Observation::new([first?, second?])?;
        for record in &mut observation.records {
            self.names.apply(&mut record.name);
            record.inputs.iter_mut().for_each(|input| self.names.apply(&mut input.text));
        }
        Ok(observation)
    }

    /// Adds a second run to the sketch. Commas separate the observers, and [`split_titles`] reads
    /// the titles.
    pub fn pair_with(&mut self, other: Self, observers: &str, titles: &str) {
        let mut names: Vec<String> = Vec::new();
        for name in observers.split(',').map(str::trim) {
            if !names.iter().any(|known| known == name) {
                names.push(name.to_owned());
            }
        }
        let (titles, _) = split_titles(titles);
        self.pair = Some(Box::new(Pair { figure: other, observers: names, titles }));
        self.is_judged = false;
        self.sheet.take();
    }

    /// Returns the second run of a pair.
    pub fn partner(&self) -> Option<&Self> {
        self.pair.as_ref().map(|pair| &pair.figure)
    }

    /// Returns the second run of a pair, in order to change it.
    pub(super) fn partner_to_change(&mut self) -> Option<&mut Self> {
        let pair = self.pair.as_mut()?;
        self.is_judged = false;
        self.sheet.take();
        Some(&mut pair.figure)
    }

    /// Applies an intervention at the playhead to each run in which it is possible.
    pub(super) fn intervene_in_both(&mut self, code: &str) -> Result<(), String> {
        let now = self.now();
        let result = self.intervene(code);
        let Some(partner) = self.partner_to_change() else { return result };
        while partner.computed_until() < now && partner.work(SLICE) {}
        partner.seek(now);
        partner.intervene(code).or(result)
    }

    /// Removes the first run's intervention at `index` from the second run, if that has it too.
    pub(super) fn remove_from_partner(&mut self, index: usize) {
        let Some(removed) = self.instance.inputs().into_iter().nth(index) else { return };
        let Some(partner) = self.partner_to_change() else { return };
        let inputs = partner.instance.inputs();
        if let Some(index) =
            inputs.iter().position(|it| (it.at, &it.code) == (removed.at, &removed.code))
        {
            partner.remove_intervention(index);
        }
    }
}
