//! The format of a product's table `reading`, which says how to read its configurations.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The rules by which a pasted text is read. Names are compared without letter case and separators.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct ReadingRules {
    /// The schemes of other products' connection strings that this product accepts too.
    pub shared_schemes: Vec<String>,
    /// The settings of a server's own file, in which the last line of a setting counts.
    pub server_file: Vec<String>,
    /// True if a name alone turns a setting on, and `skip-` before it turns the setting off.
    pub has_flags: bool,
    /// The names of other settings that contain the name of a modelled or fixed setting.
    pub unrelated: Vec<String>,
    /// The places in which the product reads or ignores settings. The first match counts. Without
    /// a match, it reads the top level, and any other place is in doubt.
    pub places: Vec<Place>,
    /// The words that precede a version, apart from the product's id and aliases. They are written
    /// as in [`Sign::any`].
    pub programs: Vec<String>,
    /// The texts that get other defaults, a remark, or no answers. Of two defaults, the later counts.
    pub signs: Vec<Sign>,
}

/// A place in a configuration.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Place {
    /// The parents, sections or prefixes that directly precede a setting's name. The empty string
    /// is the top level of YAML or JSON.
    pub within: Vec<String>,
    /// The settings that the rule is about. Without any, it is about all settings.
    pub settings: Vec<String>,
    /// Strings of which the text must have one, as in [`Sign::any`]. Without any, the rule always applies.
    pub beside: Vec<String>,
    /// If the product ignores this place, a sentence that says why.
    pub ignored: Option<String>,
    /// True if a value in this ignored place is ordinary, and says nothing about the setting.
    pub is_harmless: bool,
}

/// The form of a text's list of replicas, with a word that is written as in [`Sign::any`].
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Counted {
    /// The square brackets after this word have one object for each replica.
    List(String),
    /// The numbers in the braces around this word add up to the number of replicas.
    Sum(String),
}

/// A kind of text that has other defaults, needs a remark, or describes another architecture.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Sign {
    /// Strings of which the text has one outside its comments. They are in lower case, without
    /// quotes, and with `_` in place of `-`.
    #[serde(default)]
    pub any: Vec<String>,
    /// The sign also applies to a text that names a version before the last of these. Each other
    /// entry exempts the rest of its minor version, as `3.4.42` does for a backported fix.
    #[serde(default)]
    pub before: Vec<String>,
    /// The values of the settings that such a text omits.
    #[serde(default)]
    pub defaults: BTreeMap<String, String>,
    /// Strings of which the text and the command's arguments have none.
    #[serde(default)]
    pub unless: Vec<String>,
    /// True if the text gets no answers.
    #[serde(default)]
    pub is_refused: bool,
    /// The remark, or the reason for the refusal.
    pub text: String,
}
