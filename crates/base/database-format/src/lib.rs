//! The format of `content/databases/`: each product's settings, its vendor's statements, and the
//! scenarios that test them.
//!
//! The data holds no answers. `content` reads the files, and `database-answers` computes the
//! answers. This crate is separate from it, so that `content` does not depend on the diagrams.

mod product;
mod question;
mod reading;
mod record;
mod scenario;

pub use product::{
    Approximation, Clocks, Condition, Deployment, Fixed, Product, Setting, Settings, Source,
    Statement, Unmodelled, UntriedFault, Value, Variant,
};
pub use question::Question;
pub use reading::{Counted, Place, ReadingRules, Sign};
pub use record::*;
pub use scenario::{LATER_MARKER, RECOVERY_MARKER, Region, Scenario};

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The contents of `content/databases/`.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub struct Catalogue {
    /// The products, in the order of their ids.
    pub products: Vec<Product>,
    /// The scenarios of each family.
    pub families: BTreeMap<String, Vec<Scenario>>,
    /// The observations of real servers.
    pub real: Record,
}
