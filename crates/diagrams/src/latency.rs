//! Diagram 8, latency and consistency: how long reads and writes take at each consistency level
//! when the replicas are in real cloud regions.
//!
//! The main run is a store at the selected level (`protocols::store::levels`), on a network built
//! from measured round-trip times (`crate::kit::geography`). Auxiliary runs measure every level,
//! and each result appears next to its closed-form prediction.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the main run and computes the verdicts and metrics.
//! - `params` declares the parameters.
//! - `costs` measures every way of reading and writing, and checks its guarantee.
//! - `transactions` sets up the run for transactions over two shards, and `request_order` sorts
//!   its requests.
//! - `draw` draws the chart, and `text_alternative` presents it as a table.
//! - `target` lists the objects that a user can point at.

mod costs;
mod diagram;
mod draw;
mod params;
mod request_order;
mod target;
#[cfg(test)]
mod tests;
mod text_alternative;
mod transactions;

use crate::kit::cluster::{self, LEGEND};
use crate::kit::geography;
use figure::{Entry, LegendSymbol, View, concat_legends, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "What consistency costs",
    purpose: words(
        "Every answer waits for somebody. Pick what a read promises, and see for whom it waits, and how long.",
    ),
    hint: "Click a promise to run it, or a region on the map to put a replica there.",
    controls: &["level", "net", "ack"],
    samples: Some(("Your own round-trip times", "a table of regions, in ms")),
    views: VIEWS,
    legend: &SIGNS,
    claims: &[("promise", "what the level promises")],
    ..cluster::entry::<diagram::Latency>("latency", 8)
};

const VIEWS: &[View] = &[
    View { id: "costs", label: "Levels" },
    View { id: "map", label: "Map" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

const OWN: [LegendSymbol; draw::SIGNS.len() + geography::SIGNS.len()] =
    concat_legends(draw::SIGNS, geography::SIGNS);
static SIGNS: [LegendSymbol; LEGEND.len() + OWN.len()] = concat_legends(LEGEND, &OWN);
