//! The serialized forms that a page receives, where they differ from the internal types: a
//! diagram's schema, parameter values and hit regions.
//!
//! Times are integer microseconds. The caller supplies the serializer, and nothing here runs on
//! every frame. The TypeScript declarations in `web/types/wire.d.ts` are generated from these
//! types.

use crate::{Clock, Entry, Figure, Gesture, View};
use i18n::translate;
use params::{Kind, Opt, Scale, Spec};
use serde::{Serialize, Serializer};
use std::collections::BTreeMap;

/// The summary of a diagram in a gallery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Listed"))]
pub struct DiagramSummary {
    /// The diagram's id.
    pub id: &'static str,
    /// The diagram's number.
    pub number: u8,
    /// The title.
    pub title: &'static str,
    /// A one-line summary that appears under the title.
    pub purpose: &'static str,
}

impl DiagramSummary {
    /// Returns the summary of a diagram.
    #[must_use]
    pub fn of(entry: &Entry) -> Self {
        let Entry { id, number, title, purpose, .. } = *entry;
        Self { id, number, title: translate(title), purpose: translate(purpose) }
    }
}

/// The index of a site's contents: `catalogue.json`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Catalogue {
    /// The diagrams, in the order of their numbers.
    pub figures: Vec<DiagramSummary>,
    /// The size of each module and its script in bytes after `gzip -9`, by module name.
    #[cfg_attr(feature = "types", ts(type = "Record<string, number>"))]
    pub weights: BTreeMap<String, usize>,
    /// The static images of the examples, by link.
    #[cfg_attr(feature = "types", ts(type = "Record<string, string>"))]
    #[serde(rename = "stills")]
    pub static_images: BTreeMap<String, String>,
    /// The version of the release.
    pub version: &'static str,
    /// The folder of this release's immutable copy, such as `v/0.2.0/`, if the site has one.
    pub pinned: Option<String>,
}

/// The description of a diagram from which a page builds its controls.
#[derive(Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Schema {
    id: &'static str,
    number: u8,
    title: &'static str,
    /// The ids of the parameters whose controls are always visible, in order.
    controls: &'static [&'static str],
    /// The number of leading `controls` that an embedded figure shows by default.
    choices: usize,
    /// The keys that each slider name, such as `latency`, stands for in `params` and `ranges`.
    #[cfg_attr(feature = "types", ts(type = "Record<string, string[]>"))]
    #[serde(serialize_with = "as_object")]
    slider_names: Vec<(&'static str, Vec<&'static str>)>,
    specs: Vec<Parameter>,
    /// The name of one playhead step. It is absent if the playhead counts virtual time.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    clock: Option<&'static str>,
    /// The parameter and its value with which the playhead counts virtual time instead.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    timed_when: Option<(&'static str, &'static str)>,
    /// Usage instructions for the picture.
    hint: &'static str,
    /// The drag gesture the picture supports.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    gesture: Option<Gesture>,
    views: Vec<View>,
    /// The id and the built-in text of each label that the key `names` can replace.
    labels: Vec<(&'static str, &'static str)>,
    /// The views that the menu "Inspect" can have, in order.
    offers: Vec<crate::Offer>,
    /// True if the sliders have curves. The last view is then "Many runs".
    curves: bool,
    /// The id of the slider that the chart below the controls shows at first, if there is a chart.
    charted: Option<&'static str>,
    /// True if the diagram's page shows that chart unasked, as an embedded figure does.
    page_has_chart: bool,
    /// The ids of the controls that the main picture draws too.
    pictured: &'static [&'static str],
    /// True if runs have a client history.
    history: bool,
    /// Models that can be explored, by name.
    models: &'static [&'static str],
    /// The kind of data that a user can paste, if the diagram has a paste box.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    samples: Option<crate::PasteBox>,
}

impl Schema {
    /// Returns the schema of a diagram.
    #[must_use]
    pub fn of(entry: &Entry) -> Self {
        let clock = match entry.clock {
            Clock::Time => None,
            Clock::Steps(name) => Some(translate(name)),
        };
        Self {
            id: entry.id,
            number: entry.number,
            title: translate(entry.title),
            controls: entry.controls,
            choices: entry.choices,
            slider_names: entry.slider_names(),
            specs: entry.specs.iter().map(Parameter::of).collect(),
            clock,
            timed_when: entry.timed_when,
            hint: entry.shown_hint(),
            gesture: Some(entry.gesture).filter(|gesture| *gesture != Gesture::Idle),
            views: entry.tabs().map(View::translated).collect(),
            labels: entry.labels.iter().map(|label| (label.id, translate(label.text))).collect(),
            offers: entry.offers.iter().map(crate::Offer::translated).collect(),
            curves: entry.sampler.is_some(),
            charted: entry.charted,
            page_has_chart: entry.page_has_chart,
            pictured: entry.pictured,
            history: entry.history,
            models: entry.models,
            samples: entry.samples,
        }
    }
}

fn as_object<S: Serializer>(pairs: &[(&str, Vec<&str>)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(pairs.iter().map(|(name, keys)| (name, keys)))
}

/// The id of the link text that holds a search query. A diagram with this text has a search field.
pub const SEARCH: &str = "find";

/// The description of a parameter from which a page builds its control.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Parameter {
    id: &'static str,
    label: &'static str,
    kind: KindName,
    unit: String,
    /// True if the control adds the unit to its label. Other controls show it with their value, or
    /// have a label that names it.
    shows_unit: bool,
    /// True if the value is displayed as a factor, such as "4×", while a link has the percentage.
    factor: bool,
    /// The default value in link syntax.
    default: String,
    min: u64,
    max: u64,
    step: u64,
    scale: Scale,
    /// The largest value of an author's range for the slider, if it is above `max`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    range_max: Option<u64>,
    /// The heading of the parameter's group.
    group: &'static str,
    /// The condition for showing the control: a parameter's id and its value in link syntax.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    when: Option<(&'static str, &'static str)>,
    /// The alternatives to that condition.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    or_when: Option<Vec<(&'static str, &'static str)>>,
    /// The condition that hides the control in any case.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    unless: Option<(&'static str, &'static str)>,
    /// True if the control belongs under "Advanced settings".
    advanced: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    options: Option<Vec<Opt>>,
    /// The values of each button, if the diagram's page offers only some options.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    buttons: Option<&'static [&'static str]>,
}

impl Parameter {
    fn of(spec: &Spec) -> Self {
        let options = match spec.kind {
            Kind::Choice(options) => Some(options.iter().map(Opt::translated).collect()),
            _ => None,
        };
        let Spec { id, label, min, max, step, scale, when, group, factor, .. } = spec.translated();
        let (kind, unit, default) = (KindName::of(spec.kind), spec.unit(), spec.text(spec.default));
        // The untranslated declaration decides, so that every language has the same controls.
        let shows_unit = match spec.kind {
            Kind::Count { unit: noun } => {
                !noun.is_empty() && spec.label.split(' ').all(|word| word != noun)
            }
            _ => false,
        };
        Self {
            id,
            label,
            kind,
            unit,
            shows_unit,
            factor,
            default,
            min,
            max,
            step,
            scale,
            range_max: Some(spec.range_max()).filter(|limit| *limit > max),
            group,
            when,
            or_when: (!spec.or_when.is_empty()).then(|| spec.or_when.to_vec()),
            unless: spec.unless,
            advanced: spec.advanced,
            options,
            buttons: (!spec.buttons.is_empty()).then_some(spec.buttons),
        }
    }
}

/// The name of a parameter's [`Kind`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[expect(missing_docs, reason = "they are params::Kind's")]
pub enum KindName {
    Count,
    Duration,
    Share,
    Rate,
    Switch,
    Choice,
    Seed,
}

impl KindName {
    fn of(kind: Kind) -> Self {
        match kind {
            Kind::Count { .. } => Self::Count,
            Kind::Duration => Self::Duration,
            Kind::Share => Self::Share,
            Kind::Rate { .. } => Self::Rate,
            Kind::Switch => Self::Switch,
            Kind::Choice(_) => Self::Choice,
            Kind::Seed => Self::Seed,
        }
    }
}

/// The value of a parameter in three forms (raw, in link syntax and for display), and its state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Value {
    raw: u64,
    text: String,
    display: String,
    /// The default in link syntax, which can depend on other parameters.
    default: String,
    /// The raw value at which the slider ends under the other settings.
    max: u64,
    /// True if the other settings leave this one without an effect on the run, or if it is unlisted.
    idle: bool,
    /// A remark on the setting's part in this run, or an empty string.
    note: &'static str,
}

/// Returns the values of all parameters, in the schema's order.
#[must_use]
pub fn values(figure: &Figure) -> Vec<Value> {
    let value = |(index, spec): (usize, &Spec)| {
        let text = figure.param_value(spec.id).unwrap_or_else(|| spec.text(spec.default));
        let (raw, _) = spec.parse(&text, spec.default);
        let (display, default) = (spec.display(raw), spec.text(spec.default));
        let idle = spec.unlisted || spec.is_idle(|id| figure.param_value(id));
        let (max, note) = (figure.slider_end(index), figure.setting_note(spec).unwrap_or(""));
        Value { raw, text, display, default, max, idle, note }
    };
    figure.current_specs().iter().enumerate().map(value).collect()
}

/// The plain answer to "Why?" about a figure's result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Reason<'a> {
    text: &'a str,
    /// The targets to highlight.
    targets: Vec<&'a str>,
}

impl<'a> Reason<'a> {
    /// Converts a diagram's answer.
    #[must_use]
    pub fn of(reason: &'a crate::Reason) -> Self {
        Self {
            text: &reason.text,
            targets: reason.targets.iter().map(scene::Target::as_str).collect(),
        }
    }
}

/// A hit region, with its rectangle in whole CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Hit<'a> {
    target: &'a str,
    label: &'a str,
    x: u32,
    y: u32,
    w: u32,
    h: u32,
}

impl<'a> Hit<'a> {
    /// Converts a hit region of a scene.
    #[must_use]
    pub fn of(hit: &'a scene::Hit) -> Self {
        let scene::Hit { target, label, rect, .. } = hit;
        let [x, y, w, h] =
            [rect.x, rect.y, rect.w, rect.h].map(|pixels| pixels.max(0.0).round() as u32);
        Self { target: target.as_str(), label, x, y, w, h }
    }
}
