//! The messages about an unknown diagram and an unknown key, which name the nearest match.

use crate::{Entry, sentences};
use i18n::{tr, translate};
use params::{Link, Spec, Warning};

/// Returns the message about an id that none of `entries` has. It suggests the diagram with that
/// number or with a similar id, or else lists all ids.
#[must_use]
pub fn unknown_diagram(entries: &[&Entry], id: &str) -> String {
    let ids = || entries.iter().map(|entry| entry.id);
    let numbered = entries.iter().find(|entry| id.trim().parse() == Ok(entry.number));
    let nearest = numbered.map(|entry| entry.id).or_else(|| params::nearest(id, ids()));
    let id = format!("{id:?}");
    match nearest {
        Some(nearest) => tr!("unknown diagram {id}: did you mean \"{nearest}\"?"),
        None => tr!(
            "unknown diagram {id}; expected one of {ids}",
            ids = ids().collect::<Vec<_>>().join(", ")
        ),
    }
}

impl Entry {
    /// Extends the warning about an unknown key with the nearest key, and with the labels and keys
    /// of the page's visible controls. Returns any other warning unchanged.
    #[must_use]
    pub fn explain_unknown_key(&self, warning: Warning) -> Warning {
        if params::find(self.specs, &warning.key).err().as_ref() != Some(&warning) {
            return warning;
        }
        let problem = Warning::unknown_key(&warning.key, self.nearest_key(&warning.key).as_deref());
        Warning { message: sentences(&problem.message, &self.describe_controls()), ..warning }
    }

    /// Returns a sentence with the label and the key of each control that the page shows at its start.
    #[must_use]
    pub fn describe_controls(&self) -> String {
        let start = self.examples.first().map_or_default(|it| Link::parse(it.link).0.pairs);
        let spec = |id: &str| self.specs.iter().find(|spec| spec.id == id);
        let value = |id: &str| {
            let own = start.iter().find(|(key, _)| key == id).map(|(_, value)| value.clone());
            own.or_else(|| spec(id).map(|spec| spec.text(spec.default)))
        };
        let visible = self.controls.iter().filter_map(|id| spec(id)).filter(|it| it.applies(value));
        let item = |spec: &Spec| format!("{} ({})", translate(spec.label), spec.id);
        let controls = visible.map(item).collect::<Vec<_>>().join(", ");
        tr!("The page's controls, with their keys, are: {controls}.")
    }

    /// Returns the keys of the slider with this name, or else the nearest of all keys of a link.
    fn nearest_key(&self, key: &str) -> Option<String> {
        let names = self.slider_names();
        let keys_of = |name: &str| {
            names.iter().find(|(known, _)| *known == name).map(|(_, keys)| keys.join(" / "))
        };
        keys_of(&key.to_ascii_lowercase()).or_else(|| {
            // A link with `v=1` lacks the key `example`, which must not be its own suggestion.
            let common = params::common_keys().filter(|common| *common != key);
            let others = self.texts.iter().map(|text| text.id).chain(common);
            let nearest =
                params::nearest_key(self.specs, others.chain(names.iter().map(|it| it.0)), key)?;
            let is_key = self.specs.iter().any(|spec| spec.id == nearest);
            keys_of(nearest).filter(|_| !is_key).or_else(|| Some(nearest.to_owned()))
        })
    }
}
