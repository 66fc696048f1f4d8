//! A second run on the figure's clock, and the comparison of two runs for an observer.

use super::any_params::Params;
use super::settings::repaired;
use super::{Figure, SLICE};
use crate::Clock;
use crate::diagram::Preserved;
use crate::knowledge::{Incomparable, Observation};
use crate::sketch::split_titles;
use i18n::tr;
use machine::Time;
use params::{InvalidValue, Link, Warning};

/// The second run of a figure. It receives every change that the reader makes to the first, but
/// keeps the settings in which it differs.
pub struct Pair {
    pub figure: Figure,
    pub observers: Vec<String>,
    pub titles: [String; 2],
    /// The second run's own settings, which are applied again after each change.
    overrides: Vec<(String, String)>,
    /// Each run's settings and interventions before a series of changes to the settings.
    origins: Option<[(Params, String); 2]>,
}

impl Pair {
    /// Returns the author's titles of the runs, or else the default ones.
    pub fn shown_titles(&self) -> [&str; 2] {
        let defaults = [tr!("First run"), tr!("Second run")];
        [0, 1]
            .map(|run| if self.titles[run].is_empty() { defaults[run] } else { &self.titles[run] })
    }
}

/// Returns the link of a pair's second run. If `against` starts with `&` or with a key, it lists
/// only the keys that differ from the link `first`, which must be [resolved](Figure::opened). Those
/// keys count as an edit, after which a scenario is performed again.
#[must_use]
pub fn second_link(first: &str, against: &str) -> String {
    let text = against.trim();
    let has_only_keys = text.contains('=') && !text.contains(['?', '#']);
    let Some(changes) = text.strip_prefix('&').or(has_only_keys.then_some(text)) else {
        return against.to_owned();
    };
    let link = Link::parse(first).0.before_edit();
    format!("{}?{}", link.diagram, link.query_with(changes))
}

impl Figure {
    /// Returns the end of the computed part that a reader can see. A run that ends with its last
    /// decision is computed beyond that end.
    pub fn recorded_until(&self) -> Time {
        self.computed_until().min(self.instance.known_end().unwrap_or(Time::MAX))
    }

    /// Compares all that `node` can know in two computed runs, up to `until` or else to the end of
    /// the shorter run. A node cannot count the steps of other nodes, so in a diagram with steps
    /// the longer run may use its remaining steps to deliver the inputs of the shorter one.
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
        let until = until.unwrap_or(Time::MAX);
        let node = self.names.id_of(node);
        let counts_steps = matches!(self.clock(), Clock::Steps(_));
        let [first, second] = [self, other].map(|run| {
            let end = if counts_steps { run.recorded_until() } else { end };
            run.instance.account(until.min(end)).knowledge(node)
        });
        let mut records = [first?, second?];
        let count = records[0].received_by(end).len().max(records[1].received_by(end).len());
        for record in &mut records {
            record.inputs.truncate(count);
        }
        let mut observation = Observation::new(records)?;
        for record in &mut observation.records {
            self.names.apply(&mut record.name);
            record.inputs.iter_mut().for_each(|input| self.names.apply(&mut input.text));
        }
        Ok(observation)
    }

    /// Returns the keys under which this figure's `link` has an unreadable setting or intervention
    /// that the link `other` does not have. A value that is only out of range is readable.
    pub fn unreadable_differences(&self, link: &Link, other: &Link) -> Vec<String> {
        let [link, other] =
            [link, other].map(|it| repaired(it, self.entry, &self.params, self.events));
        let is_unreadable = |(key, value): &&(String, String)| {
            if self.entry.texts.iter().any(|text| text.id == key) {
                return self.warnings[..self.link_warning_count].iter().any(|it| it.key == *key);
            }
            params::find(self.entry.specs, key).ok().is_none_or(|index| {
                self.entry.specs[index].parse_strict(value) == Err(InvalidValue::Malformed)
            })
        };
        let pairs = link.pairs.iter().filter(|pair| !other.pairs.contains(pair));
        let keys = pairs.filter(is_unreadable).map(|(key, _)| key.clone());
        let is_own = |code: &&str| other.ev.split(',').all(|it| it.trim() != code.trim());
        let codes: Vec<&str> = link.ev.split(',').filter(is_own).collect();
        let mut warnings = Vec::new();
        self.params.start(&codes.join(","), self.events, &mut warnings);
        keys.chain(warnings.pop().map(|warning| warning.key)).collect()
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
        let overrides = (self.entry.parameter_ids())
            .filter(|id| self.param_value(id) != other.param_value(id))
            .map(|id| (id.to_owned(), other.param_value(id).unwrap_or_default()))
            .collect();
        let pair = Pair { figure: other, observers: names, titles, overrides, origins: None };
        self.timing.stop_stretching();
        self.timing.pair = Some(Box::new(pair));
        self.status.is_judged = false;
        self.status.sheet.take();
    }

    /// Returns the second run of a pair.
    pub fn partner(&self) -> Option<&Self> {
        self.timing.pair.as_ref().map(|pair| &pair.figure)
    }

    /// Returns the settings that the second run of a pair keeps. At first, they are those in which
    /// it differs from the first run.
    pub fn partner_overrides(&mut self) -> Option<&mut Vec<(String, String)>> {
        self.timing.pair.as_mut().map(|pair| &mut pair.overrides)
    }

    /// Sets several parameters at once, and the interventions if they are given, in this run and in
    /// the second run of a pair.
    pub(super) fn change(
        &mut self,
        pairs: &[(String, String)],
        ev: Option<String>,
    ) -> Result<(), Warning> {
        let Some(mut pair) = self.timing.pair.take() else { return self.change_run(pairs, ev) };
        let scenario = |run: &Self| (run.params.clone(), run.instance.ev());
        let origins = pair.origins.take().unwrap_or_else(|| [&*self, &pair.figure].map(scenario));
        let shared = pairs.iter().filter(|(id, _)| pair.overrides.iter().all(|it| it.0 != *id));
        let second: Vec<_> = shared.chain(&pair.overrides).cloned().collect();
        pair.origins = ev.is_none().then_some(origins);
        let result = self.change_run(pairs, ev.clone()).and(pair.figure.change_run(&second, ev));
        if let Some([first, second]) = &pair.origins {
            self.restore_interventions(first);
            pair.figure.restore_interventions(second);
        }
        self.timing.pair = Some(pair);
        self.status.is_judged = false;
        self.status.sheet.take();
        result
    }

    /// Brings back the interventions that an earlier position of a control has ruled out.
    fn restore_interventions(&mut self, (params, ev): &(Params, String)) {
        if self.timing.scenario.is_none()
            && self.instance.ev() != *ev
            && self.params.preserved_since(&**params) != Preserved::Nothing
        {
            let now = self.requested_time();
            self.rerun(self.params.clone(), Some(ev.clone()));
            self.request_seek(now);
        }
    }

    /// Returns the second run of a pair, in order to change its interventions.
    fn partner_to_change(&mut self) -> Option<&mut Self> {
        let pair = self.timing.pair.as_mut()?;
        pair.origins = None;
        self.status.is_judged = false;
        self.status.sheet.take();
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
