//! The dualities: trade-offs, each with a pair of runs.

use crate::reference::files::load;
use crate::reference::runs::{self, Run};
use serde::{Deserialize, Deserializer, de};
use std::sync::LazyLock;

/// One side of a duality.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pole {
    /// The name of this side.
    pub name: String,
    /// The consequences of choosing this side.
    pub description: String,
    /// A run that chooses this side. A file gives its id from `runs.toml`.
    #[serde(deserialize_with = "runs::by_id")]
    pub run: &'static Run,
}

/// A trade-off between two properties. The row with the same id in the last table states when the
/// trade-off applies.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Duality {
    /// Stable id.
    pub id: String,
    /// The two sides. Their links differ in one parameter, so that a slider leads from one to the
    /// other.
    #[serde(deserialize_with = "two_poles")]
    pub poles: [Pole; 2],
}

impl Duality {
    /// Returns the runs of both poles.
    #[must_use]
    pub fn runs(&self) -> [&'static Run; 2] {
        self.poles.each_ref().map(|pole| pole.run)
    }

    /// Returns the names of both poles as a title.
    #[must_use]
    pub fn title(&self) -> String {
        self.poles.each_ref().map(|pole| pole.name.as_str()).join(" \u{2194} ")
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    dualities: Vec<Duality>,
}

/// Returns all dualities, in the order of their table.
#[must_use]
pub fn dualities() -> &'static [Duality] {
    static FILE: LazyLock<File> = LazyLock::new(|| load!("reference/dualities.toml"));
    &FILE.dualities
}

/// Reads exactly two poles. Deserializing an array directly would ignore a third.
fn two_poles<'de, D: Deserializer<'de>>(deserializer: D) -> Result<[Pole; 2], D::Error> {
    let poles = Vec::deserialize(deserializer)?;
    poles.try_into().map_err(|_| de::Error::custom("a duality needs exactly two poles"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duality_needs_exactly_two_poles() {
        let pole = "[[poles]]\nname = ''\ndescription = ''\nrun = 'stale'\n";
        for count in 1..=3 {
            let parsed = toml::from_str::<Duality>(&format!("id = ''\n{}", pole.repeat(count)));
            assert_eq!(parsed.is_ok(), count == 2, "{count} poles");
        }
    }
}
