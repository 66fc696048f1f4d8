//! Diagram 4, PACELC: during a partition a store chooses between availability and consistency, and
//! otherwise between latency and consistency.
//!
//! Store configurations (`crate::kit::setups`) run real protocols under the same workload and the
//! same partition. The checked history of each decides its leaf in a decision tree.
//!
//! - This file holds the diagram's entry and its tasks, and `presets` holds its examples.
//! - `diagram` configures the main run and computes the verdicts and metrics.
//! - `params` declares the parameters, and `class` relates the two switches to the stores.
//! - `experiment` defines one test run. `measurements` repeats it for every store and classifies
//!   the store, and `cost` prices the results.
//! - `draw` draws the decision tree, and `text_alternative` presents it as a table.
//! - `target` lists the objects that a user can point at.

mod class;
mod cost;
mod diagram;
mod draw;
mod experiment;
mod measurements;
mod params;
mod target;
mod text_alternative;

use crate::kit::cluster::{self, LEGEND};
use crate::kit::geography;
use figure::{Entry, LegendSymbol, View, concat_legends, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "PACELC, measured",
    purpose: words(
        "During a partition, a store chooses consistency or availability. Otherwise, it chooses consistency or low latency. Make both choices, and see what they cost.",
    ),
    hint: "Click a store to run it, or a region on the map to move a replica.",
    controls: &["p", "e", "store"],
    samples: Some(("Your own round-trip times", "a table of regions, in ms")),
    views: VIEWS,
    legend: &SIGNS,
    claims: &[("class", "class measured"), cluster::CONVERGED],
    ..cluster::entry::<diagram::Pacelc>("pacelc", 4)
};

const VIEWS: &[View] = &[
    View { id: "tree", label: "Tree" },
    View { id: "map", label: "Map" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

const OWN: [LegendSymbol; draw::SIGNS.len() + geography::SIGNS.len()] =
    concat_legends(draw::SIGNS, geography::SIGNS);
static SIGNS: [LegendSymbol; LEGEND.len() + OWN.len()] = concat_legends(LEGEND, &OWN);
