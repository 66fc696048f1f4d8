//! The fields of a challenge, which are a stored format.

use crate::model::{Faults, Goal, SystemModel, Timing, Workload};
use serde::{Deserialize, Deserializer, Serialize};

/// The anchor of the chapter's proof of the CAP theorem.
pub const CAP_PROOF: &str = "a-proof-in-two-runs";

/// Reads the field `proof`. Stored files and links may have the former anchor of the proof of CAP.
///
/// # Errors
/// Fails if the value is not a text.
pub fn stored_proof<'de, D: Deserializer<'de>>(input: D) -> Result<Option<String>, D::Error> {
    let anchor = Option::<String>::deserialize(input)?;
    Ok(anchor.map(|it| if it == "a-proof-in-one-run" { CAP_PROOF.to_owned() } else { it }))
}

/// A problem that a reader solves with a script.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "ChallengeText"))]
pub struct Challenge {
    /// The id of the challenge.
    pub id: String,
    /// The text of its tab.
    pub title: String,
    /// The task.
    pub goal: String,
    /// The ids of the diagrams whose pages link to the challenge.
    #[serde(default)]
    pub diagrams: Vec<String>,
    /// The anchor of the chapter's section that proves the challenge impossible.
    #[serde(default, deserialize_with = "stored_proof")]
    pub proof: Option<String>,
    /// The rules of the network, the clients and the faults, as text. A file or a link without
    /// rules is read with [`SystemModel::standard_rules`].
    pub rules: Vec<String>,
    /// The hints, from a small nudge to the idea of the answer.
    pub hints: Vec<String>,
    /// A script that wins.
    pub solution: Option<String>,
    /// The scripts from which a reader can start. There is at least one.
    pub starts: Vec<StartingPoint>,
    /// The inputs of the nodes.
    pub workload: Workload,
    /// The number of nodes.
    pub nodes: u8,
    /// The properties that a protocol must have.
    pub goals: Vec<Goal>,
    /// The faults that the adversary may cause.
    #[serde(default)]
    pub faults: Faults,
    /// The guarantees about time.
    #[serde(default)]
    pub timing: Timing,
    /// True for a challenge of the site. A link names it by its id, and carries any other whole.
    #[serde(skip)]
    pub is_built_in: bool,
}

impl Challenge {
    /// Returns the rules that the adversary enforces.
    #[must_use]
    pub fn model(&self) -> SystemModel {
        let Self { workload, nodes, faults, timing, .. } = *self;
        SystemModel { workload, nodes, goals: self.goals.iter().copied().collect(), faults, timing }
    }
}

/// A script from which a reader can start.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct StartingPoint {
    /// The id, unique within the challenge.
    pub id: String,
    /// The entry in the menu.
    pub title: String,
    /// The script.
    pub script: String,
}
