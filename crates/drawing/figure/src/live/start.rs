//! Resolves a link, for every program that opens one.
//!
//! A typed link starts from an example, and its keys are one change by a reader at that example's
//! moment. A permalink's keys replace those of its example. The keys for the display apply last.

mod example_script;

use self::example_script::ExampleScript;
use super::adjust::ChangeSource;
use super::any_params::Params;
use super::{Figure, migration, settings};
use crate::{Entry, Example, MAIN_VIEW, NO_EXAMPLE};
use i18n::tr;
use machine::Time;
use params::{InvalidValue, Link, Version, Warning};

/// The outcome of resolving a figure's link.
#[derive(Default)]
pub(super) struct Start {
    /// The link without an example, and with all that it has inherited.
    link: Link,
    example: Option<&'static Example>,
    /// The keys whose values come from the example.
    inherited: Vec<&'static str>,
}

impl Start {
    /// Returns true if a warning concerns a key that nobody has typed. `ev` returns the present
    /// interventions, which stop being inherited when the reader changes them.
    pub(super) fn has_inherited(&self, warning: &Warning, ev: impl Fn() -> String) -> bool {
        self.inherited.contains(&warning.key.as_str())
            && (warning.key != "ev" || ev() == self.link.ev)
    }
}

/// Returns the id of the parameter that a key names, however it is spelled.
fn id_of(entry: &Entry, key: &str) -> Option<&'static str> {
    let text = entry.texts.iter().map(|text| text.id).find(|id| *id == key);
    text.or_else(|| Some(entry.specs[params::find(entry.specs, key).ok()?].id))
}

/// Returns the pairs of an example, in which `own` replace those of the same parameters.
pub(super) fn overlaid(entry: &Entry, example: &Link, own: &[(String, String)]) -> Link {
    let is_kept = |(id, _): &&(String, String)| {
        own.iter().all(|(key, _)| id_of(entry, key) != Some(id.as_str()))
    };
    let pairs = example.pairs.iter().filter(is_kept).chain(own).cloned().collect();
    Link { pairs, ..example.clone() }
}

/// Returns the values of the subjects' keys after `pairs` have changed `params`. A key whose value
/// is unreadable picks no subject.
fn typed_subjects(
    entry: &Entry,
    params: &Params,
    pairs: &[(String, String)],
) -> Vec<(&'static str, Option<String>)> {
    let subject = |id: &&'static str| {
        let (_, text) = pairs.iter().rfind(|(key, _)| id_of(entry, key) == Some(id))?;
        let mut probe = params.clone();
        probe.set_text(id, text).ok()?;
        Some((*id, probe.text(id)))
    };
    entry.subjects.iter().filter_map(subject).collect()
}

/// Returns the example from which a link starts.
fn example_of(
    entry: &Entry,
    defaults: &Params,
    link: &Link,
    warnings: &mut Vec<Warning>,
) -> Option<&'static Example> {
    let is_typed = link.version == Version::Typed;
    let unnamed = entry.examples.first().filter(|_| is_typed && !link.has_own_script());
    let example = match link.example.as_deref() {
        None => unnamed,
        Some(id) if id.trim().eq_ignore_ascii_case(NO_EXAMPLE) => None,
        Some(id) => entry.example(id).or_else(|| {
            let ids = entry.examples.iter().map(|it| it.id).chain([NO_EXAMPLE]);
            let ids = ids.collect::<Vec<_>>().join(", ");
            let message = tr!("The link names an unknown example. The examples are: {ids}.");
            warnings.push(Warning::adjustment("example", message));
            unnamed
        }),
    }?;
    let subjects = typed_subjects(entry, defaults, &link.pairs);
    if !is_typed || subjects.is_empty() {
        return Some(example);
    }
    std::iter::once(example).chain(entry.examples).find(|it| {
        let (params, _) = migration::read(entry, defaults, &it.run());
        subjects.iter().all(|(id, value)| params.text(id) == *value)
    })
}

/// Returns the keys that a link leaves to its example.
fn inherited_keys(entry: &Entry, link: &Link) -> Vec<&'static str> {
    let is_absent = |id: &&str| link.pairs.iter().all(|(key, _)| id_of(entry, key) != Some(id));
    let reserved = [
        ("ev", link.has_own_script()),
        ("panes", link.has_own_panes()),
        ("t", link.moment.is_some()),
    ];
    let reserved = reserved.into_iter().filter(|(_, is_own)| !is_own).map(|(key, _)| key);
    entry.parameter_ids().filter(is_absent).chain(reserved).collect()
}

impl Figure {
    /// Opens a link. `defaults` are the default parameters of its diagram.
    pub(super) fn resolve(
        entry: &'static Entry,
        defaults: &Params,
        link: &Link,
        events: u64,
    ) -> Self {
        let (mut shown, mut warnings) = (link.clone(), Vec::new());
        let example = example_of(entry, defaults, link, &mut warnings);
        let is_change = example.is_some() && link.version == Version::Typed;
        let mut run = example.map_or_else(|| link.clone(), Example::run);
        if example.is_some() && !is_change {
            run = overlaid(entry, &run, &link.pairs);
        }
        let (mut params, setting_warnings) = migration::read(entry, defaults, &run);
        warnings.extend(setting_warnings);
        warnings.extend(settings::normalize(&mut params, entry));
        let changes = if is_change { &link.pairs[..] } else { &[] };
        warnings.extend(change_warnings(entry, &params, changes));
        let mut figure = if link.has_own_script() {
            let params = with_typed_values(&Self::params_after_control(&params, changes), changes);
            Self::with_run(entry, params, &link.ev, events, &mut warnings)
        } else {
            let ev = inherited_script(entry, &params, &run.ev, changes, &mut warnings);
            Self::with_run(entry, params, &ev, events, &mut warnings)
        };
        if let Some(example) = example {
            figure.start.inherited = inherited_keys(entry, link);
            if !link.has_own_panes() {
                shown.panes = run.panes;
            }
            if is_change {
                let changes = if link.has_own_script() { &[] } else { changes };
                let moment = figure.change_at(example.at, changes);
                // Playback starts at the beginning, and only the main picture has panes.
                let has_moment = link.play != Some(true) && link.since <= Some(moment.as_us());
                let view = example.view.filter(|_| link.panes.is_empty());
                shown.moment = link.moment.or(has_moment.then_some(moment.as_us()));
                shown.view = shown.view.or(view.map(str::to_owned));
            }
        }
        if let Some(retired) = entry.retired_view(shown.view.as_deref()) {
            shown.view = Some(retired.view.unwrap_or(entry.views[MAIN_VIEW].id).to_owned());
            let applies = |pane: &&str| !link.has_own_panes() && figure.has_pane(pane);
            shown.panes = retired.pane.filter(applies).map_or(shown.panes, str::to_owned);
        }
        figure.start.link.ev = figure.instance.ev();
        figure.show(&shown, warnings);
        let Link { moment, play, view, curve, scenario, .. } = shown;
        figure.start.link = Link { moment, play, view, curve, scenario, ..figure.link(false) };
        // Only the link's version shows that its scenario is `v=1`, until a compiler reads the text.
        if link.version == Version::First && link.scenario.is_some() {
            let opened = std::mem::take(&mut figure.start.link);
            figure.start.link = migration::as_first_version(entry, &figure.params, opened);
        }
        figure.start.example = example;
        figure
    }

    /// Changes settings as a reader does who is looking at the time `at`. Returns the time of the
    /// new result.
    fn change_at(&mut self, at: Time, pairs: &[(String, String)]) -> Time {
        let known = |(key, text): &(String, String)| {
            Some((id_of(self.entry, key)?.to_owned(), text.clone()))
        };
        let pairs: Vec<_> = pairs.iter().filter_map(known).collect();
        self.request_seek(at);
        if !pairs.is_empty() {
            self.adjust_settings(&pairs, ChangeSource::Control);
            // Stretching derives values too, such as the length of the run.
            let typed = with_typed_values(&self.params, &pairs);
            if *typed != *self.params {
                self.rerun(typed, None);
            }
            self.is_adjusted = false;
        }
        self.requested_time()
    }

    /// Returns the opened link after it was resolved. It names no example, and has the moment, the
    /// view and the panes with which the figure opens.
    pub fn opened(&self) -> &Link {
        &self.start.link
    }

    /// Returns the example from which the opened link has started.
    pub fn example(&self) -> Option<&'static Example> {
        self.start.example
    }

    /// Returns the link to open in place of a change that picks another subject, such as
    /// `guard=vote`. It keeps the author's choices about the display.
    pub fn subject_link(&self, query: &str) -> Option<Link> {
        let (change, _) = Link::parse(query);
        let subjects = typed_subjects(self.entry, &self.params, &change.pairs);
        let is_same = subjects.iter().all(|(id, value)| self.params.text(id) == *value);
        if is_same || change.has_own_script() || self.timing.pair.is_some() {
            return None;
        }
        let Link { diagram, names, detail, metric, panes, .. } = self.link(false);
        let is_inherited = self.entry.examples.iter().any(|example| example.has_panes(&panes));
        let panes = if change.has_own_panes() || is_inherited { change.panes } else { panes };
        Some(Link { diagram, names, detail, metric, panes, ..change })
    }
}

/// Returns the settings in which the values of `pairs` beat those that were derived from them.
fn with_typed_values(params: &Params, pairs: &[(String, String)]) -> Params {
    let mut params = params.clone();
    if !pairs.is_empty() {
        pairs.iter().for_each(|(id, text)| _ = params.set_text(id, text));
        params.normalize();
    }
    params
}

/// Returns the part of an example's script `ev` that a typed link's `pairs` leave, and warns about the
/// keys that the script overrides.
fn inherited_script(
    entry: &Entry,
    opened: &Params,
    ev: &str,
    pairs: &[(String, String)],
    warnings: &mut Vec<Warning>,
) -> String {
    if pairs.is_empty() || ev.is_empty() {
        return ev.to_owned();
    }
    let valid_spec = |(key, text): &(String, String)| {
        let spec = &entry.specs[params::find(entry.specs, key).ok()?];
        (spec.parse_strict(text) != Err(InvalidValue::Malformed)).then_some(spec)
    };
    let params = &with_typed_values(&Figure::params_after_control(opened, pairs), pairs);
    let typed = pairs.iter().filter_map(valid_spec).collect();
    let script = ExampleScript { entry, params, ev, typed };
    warnings.extend(script.warnings());
    script.remaining(opened).unwrap_or_else(|| ev.to_owned())
}

/// Returns the warnings about the keys with which a typed link changes its example's `params`.
fn change_warnings(entry: &Entry, params: &Params, pairs: &[(String, String)]) -> Vec<Warning> {
    if pairs.is_empty() {
        return Vec::new();
    }
    let (mut changed, mut warnings) = Figure::params_before_normalizing(params, pairs);
    let ids: Vec<_> = pairs.iter().filter_map(|(key, _)| id_of(entry, key)).collect();
    let repeated = ids.iter().enumerate().filter(|(index, id)| ids[..*index].contains(id));
    warnings.extend(repeated.map(|(_, id)| Warning::twice(id)));
    warnings.extend(settings::normalize(&mut changed, entry));
    warnings
}
