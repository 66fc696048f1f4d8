//! The format of `content/databases/PRODUCT.toml`.

use crate::question::Question;
use crate::reading::{Counted, ReadingRules};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The value of each setting, both in the vendor's words.
pub type Settings = BTreeMap<String, String>;

/// A database product, as its vendor describes it.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Product {
    /// The value of the link key `db`. The loader takes it from the file's name.
    #[serde(default)]
    pub id: String,
    /// The product's name.
    pub name: String,
    /// Other names that the command accepts.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// The name of the program whose versions the record of real servers has, if it differs.
    pub server: Option<String>,
    /// The schemes of the product's connection strings, such as `mongodb`.
    #[serde(default)]
    pub schemes: Vec<String>,
    /// Names of settings without a model, by which a configuration file of the product is recognized.
    #[serde(default)]
    pub markers: Vec<String>,
    /// The further rules for reading a configuration.
    #[serde(default)]
    pub reading: ReadingRules,
    /// A sentence that limits the answers to one architecture. It is shown before them.
    pub scope: Option<String>,
    /// Sentences about the cluster that the model assumes, which a pasted text cannot confirm.
    pub topology: Option<String>,
    /// The version whose documentation the model follows.
    pub version: String,
    /// The name of the file with the product's scenarios.
    pub family: String,
    /// The locations of the replicas A, B and C.
    pub regions: Vec<String>,
    /// True if `regions` names zones of one region. A variant's `regions` never does.
    #[serde(default)]
    pub in_one_region: bool,
    /// The link keys that place the replicas in three zones of one region instead, if the model
    /// also describes that deployment. The zones are 1 ms apart, and a round trip within a zone
    /// takes 0.3 ms.
    pub zones: Option<String>,
    /// Further keys of every link, which select a later revision of the model.
    pub model_keys: Option<String>,
    /// The product's reliance on clocks.
    pub clocks: Clocks,
    /// The vendor's bound on the difference between two clocks, if they are `bounded`.
    #[serde(default)]
    pub clock_bound_ms: u32,
    /// The durations that scenarios refer to by name. `failover` is the time to notice a fault and
    /// react to it, and `recovery` is the time from the last fault until every read is current.
    pub waits: BTreeMap<String, String>,
    /// The exceptions to the preceding fields. The first match counts.
    #[serde(default)]
    pub variants: Vec<Variant>,
    /// The timers that the model assumes, as sentences.
    pub timers: Vec<String>,
    /// The ways in which the model differs from the product, as sentences.
    pub differences: Vec<String>,
    /// The settings that a reader can choose.
    pub settings: Vec<Setting>,
    /// The settings that a reader cannot choose, but that can make the answers wrong.
    #[serde(default)]
    pub fixed: Vec<Fixed>,
    /// The vendor's documents, by the names with which statements cite them.
    pub sources: BTreeMap<String, Source>,
    /// The member that serves a read. The first match counts.
    pub reads: Vec<Statement>,
    /// The combinations of settings that the product refuses, with the reasons.
    #[serde(default)]
    pub refusals: Vec<Statement>,
    /// The promises that an anomaly cannot happen.
    #[serde(default)]
    pub promises: Vec<Statement>,
    /// The anomalies that the vendor documents under the faults of the scenarios.
    #[serde(default)]
    pub documented: Vec<Statement>,
    /// The anomalies that the models omit, although the vendor documents them or real servers have
    /// shown them. The text states their condition, such as a regional failover.
    #[serde(default)]
    pub possible: Vec<Statement>,
    /// The settings that the vendor recommends against an anomaly, without a promise.
    #[serde(default)]
    pub mitigations: Vec<Statement>,
    /// The settings that tolerate fewer faults than others. A remedy avoids them if it can.
    #[serde(default)]
    pub fragile: Vec<Condition>,
    /// The limits of answers, which appear in their labels.
    #[serde(default)]
    pub caveats: Vec<Statement>,
    /// Remarks on answers, such as that concurrent writes are discarded. An anomaly that is ruled
    /// out has none, because only its label may limit a "No".
    #[serde(default)]
    pub notes: Vec<Statement>,
}

/// A product's reliance on clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Clocks {
    /// No guarantee depends on clocks.
    Unused,
    /// The vendor states a bound on the clocks' error.
    Bounded,
    /// The vendor runs the clocks, and states no bound. They count as accurate.
    Managed,
    /// The user runs the clocks, and the vendor states no bound. Skew counts as a fault.
    Unbounded,
}

/// The fields of a [`Product`] that differ under some settings.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Variant {
    /// The settings.
    pub when: Condition,
    /// Another family.
    pub family: Option<String>,
    /// Other locations.
    pub regions: Option<Vec<String>>,
    /// Another reliance on clocks.
    pub clocks: Option<Clocks>,
    /// The durations that differ.
    #[serde(default)]
    pub waits: BTreeMap<String, String>,
}

/// The fields of a [`Product`] after its [`Variant`] has been applied.
#[derive(Clone, Debug)]
pub struct Deployment<'a> {
    /// The family of scenarios.
    pub family: &'a str,
    /// The locations of the replicas.
    pub regions: &'a [String],
    /// True if the locations are zones of one region.
    pub in_one_region: bool,
    /// The reliance on clocks.
    pub clocks: Clocks,
    /// The durations that scenarios refer to.
    pub waits: BTreeMap<String, String>,
}

/// One setting of a product.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Setting {
    /// The vendor's name for the setting.
    pub name: String,
    /// Other names that the command accepts. A name that several settings share sets all of them.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// The link key of `pacelc`.
    pub key: String,
    /// A short explanation.
    pub help: String,
    /// The values. The first is the product's default.
    pub values: Vec<Value>,
    /// The values that are answered with the runs of other values.
    #[serde(default)]
    pub approximated: Vec<Approximation>,
    /// The values that the vendor documents and the model lacks.
    #[serde(default)]
    pub unmodelled: Vec<Unmodelled>,
    /// The values of preceding settings with which the product ignores this one.
    pub overridden: Option<Condition>,
}

/// A value that is answered with the runs of other values.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Approximation {
    /// The vendor's name for the value.
    pub name: String,
    /// Other names that the command accepts.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// See [`Value::contains`].
    #[serde(default)]
    pub contains: Vec<String>,
    /// The modelled values whose worst answer counts. The first applies on a healthy network.
    pub like: Vec<String>,
    /// True if the vendor's promises about those values do not cover this one.
    #[serde(default)]
    pub lacks_promises: bool,
    /// True if the runs fit only with all replicas in one region.
    #[serde(default)]
    pub in_one_region: bool,
    /// Sentences that name the modelled values, and the cases in which this one differs.
    pub remark: String,
    /// Further limits of the answers.
    #[serde(default)]
    pub caveats: Vec<Statement>,
}

/// A setting that the model does not vary.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Fixed {
    /// The vendor's names for the setting.
    pub names: Vec<String>,
    /// The values for which the answers hold. Without any, they hold for all values.
    #[serde(default)]
    pub values: Vec<String>,
    /// Sentences about the model's assumption, which also explain why other values get no answers.
    pub remark: String,
    /// The values of the modelled settings with which the product ignores this one.
    pub overridden: Option<Condition>,
    /// For a number of replicas, the form in which a text implies it without naming the setting.
    pub counted: Option<Counted>,
}

/// Values of a setting that have no model.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Unmodelled {
    /// The vendor's names for the values.
    pub names: Vec<String>,
    /// See [`Value::contains`].
    #[serde(default)]
    pub contains: Vec<String>,
    /// Sentences that name the nearest modelled value, and the cases in which it differs.
    pub advice: String,
}

/// One value of a setting.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Value {
    /// The vendor's name for the value.
    pub name: String,
    /// Other names that the command accepts.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// For a setting that takes free text: a text that is no value's name has this value if it
    /// contains one of these strings. Unmodelled values are tried first, and then approximations.
    #[serde(default)]
    pub contains: Vec<String>,
    /// For a setting that takes free text: the forms of this value, in which `NAME` is one
    /// identifier, and a space is optional.
    #[serde(default)]
    pub patterns: Vec<String>,
    /// The value in a link, if it differs from the name.
    pub link: Option<String>,
}

/// A vendor's document.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "VendorSource"))]
pub struct Source {
    /// The title, which is not translated.
    pub title: String,
    /// The address.
    pub url: String,
}

/// A sentence about a product, which applies under some settings.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Statement {
    /// The questions that the sentence is about.
    #[serde(default)]
    pub questions: Vec<Question>,
    /// The settings.
    #[serde(default)]
    pub when: Condition,
    /// The sentence, in our own words.
    pub text: String,
    /// The name of one of the product's sources.
    pub source: Option<String>,
    /// True for a promise that clock skew can break.
    #[serde(default)]
    pub needs_accurate_clocks: bool,
    /// The faults of which the sentence's anomaly needs one, if the random trials make none of them.
    #[serde(default)]
    pub needs: Vec<UntriedFault>,
    /// A caveat in a few words, which follow the answer in parentheses.
    pub label: Option<String>,
    /// The anomaly that a caveat admits, as a noun phrase. A remedy that adds the caveat names it.
    pub risk: Option<String>,
    /// The other version in which a caveat's anomaly is known or possible, such as `8.0`.
    pub version: Option<String>,
    /// The versions that have removed a caveat's anomaly, as in [`Sign::before`](crate::Sign::before).
    /// For a pasted text with an earlier version, the anomaly is possible.
    #[serde(default)]
    pub fixed_in: Vec<String>,
}

/// A fault that the random trials never make. They say nothing about an anomaly that needs one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum UntriedFault {
    /// A client cancels a commit that is waiting for a replica.
    CancelledCommit,
    /// The database fails or restarts, while the other processes of its machine keep running.
    DatabaseFailure,
    /// A machine loses the data that its operating system has not yet written to the disk.
    PowerFailure,
    /// A new leader crashes directly after its promotion, while the old leader's database still runs.
    DoubleFailover,
}

/// The permitted values of some settings. An empty condition always holds.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub struct Condition(pub BTreeMap<String, Vec<String>>);

impl Condition {
    /// Returns true if each named setting has one of its permitted values.
    #[must_use]
    pub fn holds(&self, settings: &Settings) -> bool {
        self.0.iter().all(|(name, values)| settings.get(name).is_some_and(|it| values.contains(it)))
    }
}

impl Product {
    /// Returns the fields that can depend on the settings.
    #[must_use]
    pub fn deployment(&self, settings: &Settings) -> Deployment<'_> {
        let variant = self.variants.iter().find(|it| it.when.holds(settings));
        let mut waits = self.waits.clone();
        waits.extend(variant.into_iter().flat_map(|it| it.waits.clone()));
        Deployment {
            family: variant.and_then(|it| it.family.as_ref()).unwrap_or(&self.family),
            regions: variant.and_then(|it| it.regions.as_ref()).unwrap_or(&self.regions),
            in_one_region: self.in_one_region && variant.is_none_or(|it| it.regions.is_none()),
            clocks: variant.and_then(|it| it.clocks).unwrap_or(self.clocks),
            waits,
        }
    }

    /// Returns the default of each setting.
    #[must_use]
    pub fn defaults(&self) -> Settings {
        let default = |it: &Setting| Some((it.name.clone(), it.values.first()?.name.clone()));
        self.settings.iter().filter_map(default).collect()
    }

    /// Returns every combination of values, including the refused ones. The defaults come first.
    #[must_use]
    pub fn combinations(&self) -> Vec<Settings> {
        let mut all = vec![Settings::new()];
        for setting in &self.settings {
            for mut settings in std::mem::take(&mut all) {
                for value in &setting.values {
                    settings.insert(setting.name.clone(), value.name.clone());
                    all.push(settings.clone());
                }
            }
        }
        all
    }

    /// Returns the reason why the product refuses these settings, if it does.
    #[must_use]
    pub fn refusal(&self, settings: &Settings) -> Option<&Statement> {
        self.refusals.iter().find(|it| it.when.holds(settings))
    }

    /// Returns the link of the product's model, without the settings that have their defaults.
    #[must_use]
    pub fn link(&self, settings: &Settings) -> String {
        let mut link = format!("pacelc?db={}", self.id);
        link.extend(self.model_keys.iter().flat_map(|keys| ["&", keys]));
        for Setting { name, key, values, .. } in &self.settings {
            if let Some(value) =
                values.iter().skip(1).find(|it| settings.get(name) == Some(&it.name))
            {
                link.extend(["&", key, "=", value.link.as_ref().unwrap_or(&value.name)]);
            }
        }
        link
    }

    /// Returns the mistakes that parsing cannot find, such as a reference to an unknown setting.
    #[must_use]
    pub fn mistakes(&self) -> Vec<String> {
        let claims = || {
            self.promises
                .iter()
                .chain(&self.documented)
                .chain(&self.possible)
                .chain(&self.mitigations)
        };
        let approximations = || self.settings.iter().flat_map(|it| &it.approximated);
        let caveats = || self.caveats.iter().chain(approximations().flat_map(|it| &it.caveats));
        let remarks = || self.notes.iter().chain(caveats());
        let statements = || claims().chain(remarks()).chain(&self.reads).chain(&self.refusals);
        let mut mistakes = Vec::new();
        for setting in self.settings.iter().filter(|it| it.values.is_empty()) {
            mistakes.push(format!("the setting {} has no values", setting.name));
        }
        for Setting { values, approximated, .. } in &self.settings {
            let is_modelled = |name: &String| values.iter().any(|it| it.name == *name);
            for it in approximated {
                if it.like.is_empty() || !it.like.iter().all(is_modelled) {
                    mistakes.push(format!("{} must be like modelled values", it.name));
                }
                if it.in_one_region && self.zones.is_none() {
                    mistakes.push(format!("{} needs the product's zones", it.name));
                }
            }
        }
        for claim in claims().filter(|it| it.source.is_none()) {
            mistakes.push(format!("\"{}\" needs a source", claim.text));
        }
        for claim in claims().chain(remarks()).filter(|it| it.questions.is_empty()) {
            mistakes.push(format!("\"{}\" needs questions", claim.text));
        }
        for caveat in caveats().filter(|it| it.label.is_none()) {
            mistakes.push(format!("\"{}\" needs a label", caveat.text));
        }
        for (name, value) in self.reading.signs.iter().flat_map(|it| &it.defaults) {
            let mut settings = self.settings.iter().filter(|it| it.name == *name);
            if !settings.any(|it| {
                it.values.iter().any(|it| it.name == *value)
                    || it.approximated.iter().any(|it| it.name == *value)
            }) {
                mistakes.push(format!("a sign has the unknown setting {name}={value}"));
            }
        }
        let cited = statements().filter_map(|it| it.source.as_ref());
        for source in cited.filter(|it| !self.sources.contains_key(*it)) {
            mistakes.push(format!("there is no source {source}"));
        }
        let conditions =
            statements().map(|it| &it.when).chain(self.variants.iter().map(|it| &it.when));
        let overrides = self.settings.iter().map(|it| &it.overridden);
        let overrides = overrides.chain(self.fixed.iter().map(|it| &it.overridden)).flatten();
        for (name, values) in conditions.chain(overrides).flat_map(|it| &it.0) {
            let known =
                self.settings.iter().filter(|it| it.name == *name).flat_map(|it| &it.values);
            for value in values.iter().filter(|value| known.clone().all(|it| it.name != **value)) {
                mistakes.push(format!("a condition has the unknown setting {name}={value}"));
            }
        }
        mistakes
    }
}
