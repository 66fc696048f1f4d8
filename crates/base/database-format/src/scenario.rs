//! The format of `content/databases/scenarios/FAMILY.toml`.

use crate::product::Condition;
use crate::question::Question;
use serde::{Deserialize, Serialize};

/// The line after which a scenario's reads show the final state. All faults have ended by then, and
/// the replicas have caught up.
pub const RECOVERY_MARKER: &str = "# After recovery";

/// The line after which the requests of a `cut-off` scenario meet a long-lasting partition.
pub const LATER_MARKER: &str = "# Later";

/// The region that a scenario cuts off.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "CutOffRegion"))]
pub enum Region {
    /// The region of the leader, or the write region.
    Leader,
    /// The region of a follower, or a read region.
    Follower,
    /// Any region of a store whose replicas are equal.
    #[default]
    Any,
    /// A region that has clients, but no replica.
    Other,
}

/// An experiment that serves all products of a family.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Scenario {
    /// The name, which is unique in the family.
    pub id: String,
    /// The questions that the scenario tests.
    pub questions: Vec<Question>,
    /// A sentence about the faults, which is true whatever the outcome.
    pub attempt: String,
    /// The ids of the products that the scenario is limited to, if any.
    #[serde(default)]
    pub products: Vec<String>,
    /// The settings that the scenario is limited to.
    #[serde(default)]
    pub when: Condition,
    /// The settings to which the scenario does not apply.
    pub unless: Option<Condition>,
    /// True if the scenario needs clock skew without a bound.
    #[serde(default)]
    pub skew: bool,
    /// The region that a `cut-off` scenario isolates.
    #[serde(default)]
    pub region: Region,
    /// Further keys for the first line, such as `stored=on`.
    #[serde(default)]
    pub link: String,
    /// The statements, without the first line. `{name}` stands for one of the product's `waits`.
    pub text: String,
}
