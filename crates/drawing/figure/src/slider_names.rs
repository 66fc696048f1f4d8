//! The names by which an author chooses a slider, whatever its key is in the diagram.
//!
//! The slider "Latency" has the key `lat`, `scale`, `d` or `p50`. The options `params` and `ranges`
//! of an embedded figure call each of them `latency`.

use crate::Entry;
use params::Spec;

/// Each name in alphabetical order, with the English label of the parameters that it stands for.
const NAMES: [(&str, &str); 5] = [
    ("crashes", "node crashes"),
    ("latency", "latency"),
    ("latency", "latency in packets per round trip"),
    // The key of this parameter is `loss`, which the name below hides.
    ("link-loss", "loss on faulty links"),
    ("loss", "message loss"),
];

/// A condition of the network that a named slider sets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Condition {
    Latency,
    Loss,
    Crashes,
}

impl Condition {
    /// Returns the condition that a parameter sets, if it has a slider name.
    pub(crate) fn of(spec: &Spec) -> Option<Self> {
        let (name, _) = NAMES.iter().find(|(_, label)| *label == spec.label)?;
        Some(match *name {
            "latency" => Self::Latency,
            "crashes" => Self::Crashes,
            _ => Self::Loss,
        })
    }
}

impl Entry {
    /// Returns the slider names of this diagram, each with the keys that it stands for. A name has
    /// several keys if the slider's key depends on another setting.
    ///
    /// A `BTreeMap` with string keys would add 1 % to a page, with its own copy of the standard sort.
    #[must_use]
    pub fn slider_names(&self) -> Vec<(&'static str, Vec<&'static str>)> {
        let keys = |name| self.named_sliders(name).map(|spec| spec.id).collect::<Vec<_>>();
        let all = NAMES.chunk_by(|a, b| a.0 == b.0).map(|rows| (rows[0].0, keys(rows[0].0)));
        all.filter(|(_, keys)| !keys.is_empty()).collect()
    }

    /// Returns the parameters that a word of the option `params` or `ranges` stands for: those with
    /// that slider name, or else the one with that key. An unknown word has none.
    #[must_use]
    pub fn controls_named(&self, word: &str) -> Vec<&'static Spec> {
        let named: Vec<_> = self.named_sliders(word).collect();
        let with_key = || self.specs.iter().filter(|spec| spec.id == word).collect();
        if named.is_empty() { with_key() } else { named }
    }

    /// Returns the word of the option `params` that stands for the parameter with this key. It is
    /// the key itself, unless a slider name hides that key.
    #[must_use]
    pub fn word_for_key<'a>(&self, key: &'a str) -> &'a str {
        let mut words = [key].into_iter().chain(NAMES.map(|(name, _)| name));
        words.find(|word| self.controls_named(word).iter().any(|it| it.id == key)).unwrap_or(key)
    }

    /// Returns the words by which an author names the controls of some keys. A slider name comes
    /// before a key.
    #[must_use]
    pub fn control_names(&self, keys: &[&'static str]) -> Vec<&'static str> {
        let names = self.slider_names();
        let word = |key: &&'static str| {
            names.iter().find(|(_, keys)| keys.contains(key)).map_or(*key, |(name, _)| *name)
        };
        let mut words: Vec<_> = keys.iter().map(word).collect();
        words.dedup();
        words
    }

    fn named_sliders(&self, name: &str) -> impl Iterator<Item = &'static Spec> + use<> {
        let labels = NAMES.map(|(known, label)| (known == name).then_some(label));
        self.specs.iter().filter(move |spec| labels.contains(&Some(spec.label)))
    }
}
