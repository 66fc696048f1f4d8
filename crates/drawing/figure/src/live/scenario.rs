//! Performs a link's scenario again if the link was edited, and whenever the reader changes a setting.
//!
//! The reader's settings are kept apart from those of the shown run, which also has derived ones,
//! such as a longer election timeout. Each change therefore derives those settings again.

use super::any_params::Params;
use super::experiment::resting_time;
use super::pending_seek::EAGER_SLICES;
use super::{Figure, SLICE, migration};
use crate::names::node;
use crate::performer::{COMPILER, Compiler, Performed, Performer};
use crate::{Entry, RunTarget, ScenarioStatus, sentences};
use i18n::tr;
use machine::Time;
use params::{Link, ScenarioText, Version, Warning};
use scene::Target;

/// The scenario of a figure, until the reader intervenes in its run.
pub struct Scenario {
    pub text: ScenarioText,
    performer: Box<dyn Performer>,
    /// The settings of the opened link, and that link.
    opened: (Params, Link),
    /// The opened settings with the reader's changes.
    wanted: Params,
    /// The ids that the present control sets, and the settings before its first move.
    origin: Option<(Vec<String>, Params)>,
    /// The ids of the settings that the reader has set directly.
    own: Vec<String>,
    /// The comparison of the shown run with the author's outcome, once there is one.
    status: Option<ScenarioStatus>,
}

impl Scenario {
    /// Applies a change to the reader's settings, and returns the warning about it.
    fn change(&mut self, pairs: &[(String, String)]) -> Option<Warning> {
        let ids: Vec<_> = pairs.iter().map(|(id, _)| id.clone()).collect();
        let origin = self.origin.take().filter(|(moved, _)| *moved == ids);
        let (ids, before) = origin.unwrap_or_else(|| (ids, self.wanted.clone()));
        let warning;
        (self.wanted, warning) = Figure::params_after_further_change(&before, &self.wanted, pairs);
        // The second run of a pair receives its unchanged settings along with each change.
        let is_own =
            |id: &&String| ids.len() == 1 || self.wanted.text(id) != self.opened.0.text(id);
        let new = ids.iter().filter(is_own).filter(|id| !self.own.contains(id));
        self.own.extend(Vec::from_iter(new.cloned()));
        self.origin = Some((ids, before));
        warning
    }

    fn status_with(&self, deviation: Option<String>) -> ScenarioStatus {
        ScenarioStatus { deviation, fails_as_written: self.performer.fails_as_written() }
    }

    fn perform(&self, entry: &Entry) -> Option<Performed> {
        let Link { version, pairs, .. } = migration::write(entry, &self.wanted);
        let wanted = Link { version, pairs, ..self.opened.1.clone() };
        self.performer.perform(&wanted, &self.own)
    }
}

impl Figure {
    /// Returns the figure of the performed scenario if the opened `link` was edited, and else this one.
    pub(super) fn performed_if_edited(self, link: &Link, defaults: &Params) -> Self {
        let Some(compiler) = COMPILER.get().filter(|_| link.is_edited()) else { return self };
        crate::linking::SCENARIOS.require();
        let opened = self.link_with_text(link);
        let performed = compiler(self.entry, &opened).and_then(|it| it.perform_edited(link));
        let Some(Performed { link: run, deviation }) = performed else { return self };
        let link = Link {
            version: run.version,
            example: None,
            pairs: run.pairs,
            ev: run.ev,
            notes: if deviation.is_none() { run.notes } else { String::new() },
            since: run.since.or(link.since),
            moment: run.moment.or(link.moment),
            scenario: opened.scenario,
            edited_from: None,
            ..link.clone()
        };
        let mut figure = Self::resolve(self.entry, defaults, &link, self.events);
        // The new link no longer has the mistakes in the edited settings.
        let mut mistakes = self.warnings;
        mistakes.retain(|it| !Link::is_common_key(&it.key) && !figure.warnings.contains(it));
        figure.link_warning_count += mistakes.len();
        figure.warnings.splice(..0, mistakes);
        figure.timing.edit_deviation = deviation;
        figure
    }

    /// Returns sentences about the run of an edited link, if it lacks the outcome of its scenario.
    pub fn edit_deviation(&self) -> Option<String> {
        self.timing.edit_deviation.clone().map(|text| self.names.applied(text))
    }

    /// Returns the link to the run that `link` has just opened, with that link's scenario.
    fn link_with_text(&self, link: &Link) -> Link {
        // The figure writes its links as `v=2`, so the text must name its own version.
        let scenario = link.scenario.clone().map(|text| match link.version {
            Version::First => ScenarioText::new(ScenarioText::stored(text.as_str())),
            _ => text,
        });
        Link { moment: self.opened().moment, scenario, ..self.link(false) }
    }

    /// Makes the reader's changes perform the scenario that the figure's `link` carries, if any.
    /// Call it directly after opening that link.
    pub fn follow_scenario(&mut self, link: &Link, compiler: Compiler) {
        let opened = self.link_with_text(link);
        let Some(text) = opened.scenario.clone() else { return };
        let Some(performer) = compiler(self.entry, &opened) else {
            self.warnings.insert(self.link_warning_count, ScenarioText::damage_warning());
            self.link_warning_count += 1;
            return;
        };
        let (wanted, opened) = (self.params.clone(), (self.params.clone(), opened));
        let (origin, own, status) = (None, Vec::new(), None);
        let needs_check = link.is_edited() || performer.fails_as_written();
        let scenario = Scenario { text, performer, opened, wanted, origin, own, status };
        self.timing.stop_stretching();
        self.timing.scenario = Some(Box::new(scenario));
        if needs_check {
            self.check_scenario();
        }
    }

    /// Changes settings, and shows the scenario's run under them. Gives up the scenario, and fails,
    /// if its text is invalid. Otherwise, it returns the warning about the change.
    pub(super) fn change_scenario(
        &mut self,
        mut scenario: Box<Scenario>,
        pairs: &[(String, String)],
    ) -> Result<Option<Warning>, Warning> {
        let warning = scenario.change(pairs);
        let Performed { link, deviation } =
            scenario.perform(self.entry).ok_or_else(ScenarioText::damage_warning)?;
        // The opened run returns exactly, even if another release or an attribute has timed it.
        let is_as_opened = *scenario.wanted == *scenario.opened.0;
        let shown = if is_as_opened { &scenario.opened.1 } else { &link };
        // A note is withdrawn together with the caption, because it may no longer be true.
        let notes = if is_as_opened || deviation.is_none() { &*shown.notes } else { "" };
        scenario.status = (shown.ev == link.ev).then(|| scenario.status_with(deviation));
        let (mut params, _) = migration::read(self.entry, &self.params, shown);
        params.normalize();
        // A warning about a setting is void if the scenario has derived that setting again.
        let warning = warning.filter(|it| params.text(&it.key) == scenario.wanted.text(&it.key));
        self.rerun(params, Some(shown.ev.clone()));
        self.since = shown.since.or(scenario.opened.1.since).map(Time::us);
        self.set_notes(crate::notes::parse(notes, &mut Vec::new()));
        self.status.link_time = shown.moment.map(Time::us);
        self.timing.scenario = Some(scenario);
        let is_computed = (0..EAGER_SLICES).any(|_| !self.work(SLICE));
        let rests_at_finding = is_computed && !self.shows_sketch;
        let finding = rests_at_finding.then(|| resting_time(&*self.instance, self.end())).flatten();
        self.request_seek(self.status.link_time.or(finding).unwrap_or(self.end()));
        Ok(warning)
    }

    /// Compares the run of a link that a reader has changed earlier with its author's outcome, as
    /// after Undo. The [report](Figure::report) then has the result, unless the link has other times
    /// than its scenario.
    pub fn check_scenario(&mut self) {
        if let Some(scenario) = self.timing.scenario.as_mut().filter(|it| it.status.is_none()) {
            let performed =
                scenario.perform(self.entry).filter(|it| it.link.ev == self.instance.ev());
            scenario.status = performed.map(|it| scenario.status_with(it.deviation));
        }
        if let Some(pair) = &mut self.timing.pair {
            pair.figure.check_scenario();
        }
    }

    /// Returns the status of the figure's scenario, or of both scenarios of a pair.
    pub(super) fn scenario_status(&self) -> Option<ScenarioStatus> {
        let of = |run: &Self, index| {
            let status = run.timing.scenario.as_ref()?.status.clone()?;
            let deviation = status.deviation.map(|it| self.with_actors(it, index));
            Some(ScenarioStatus { deviation, ..status })
        };
        let Some(pair) = &self.timing.pair else { return of(self, 0) };
        let statuses = [of(self, 0), of(&pair.figure, 1)];
        let titled = statuses.iter().zip(pair.shown_titles()).filter_map(|(status, name)| {
            let meaning = status.as_ref()?.deviation.as_ref()?;
            Some(tr!("{name}: {meaning}"))
        });
        let deviation = titled.reduce(|first, second| sentences(&first, &second));
        let fails_as_written = statuses.iter().flatten().any(|it| it.fails_as_written);
        (deviation.is_some() || statuses.iter().all(Option::is_some))
            .then_some(ScenarioStatus { deviation, fails_as_written })
    }

    /// Returns a text in which the marked ids are those of the shown sketch of a run. A sketch may
    /// draw a client as a part of its node, and gives a service a name such as "Storage".
    fn with_actors(&self, text: String, run: usize) -> String {
        let sheet = self.shows_sketch.then(|| self.sheet().ok()).flatten();
        let Some((_, sketch)) = sheet.and_then(|it| it.runs.get(run)) else { return text };
        node::replaced(&text, |id| {
            let target = Target::from(RunTarget::Process(id));
            let host = sketch.merged_clients.iter().find(|(client, _)| *client == target);
            let own = || sketch.actors.iter().find(|it| it.target == target);
            let actor = host.map(|(_, node)| &sketch.actors[*node]).or_else(own)?;
            let Some(RunTarget::Process(id)) = actor.target.decode() else { return None };
            // The report applies the author's names, and would replace any id within such a name.
            let is_id = actor.name == id || self.names.name_of(id).is_some();
            Some(if is_id { node::marked(id) } else { actor.name.clone() })
        })
    }
}
