//! Diagram 13, the cost of evidence: how the lifetime of heartbeats, probes, leases and
//! certificates trades message traffic against the time to detect a crash.
//!
//! The main run shows replicas under a lock with a lease. Auxiliary runs measure each kind of
//! evidence: its message rate while the monitored process is up, and how long it is still trusted
//! after that process crashes.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the main run and computes the metrics.
//! - `runs` configures and observes the auxiliary runs.
//! - `costs` collects their results and converts them into yearly costs.
//! - `params` declares the parameters.
//! - `draw` draws the two charts.
//! - `target` lists the objects that a user can point at.

mod costs;
mod diagram;
mod draw;
mod params;
mod runs;
mod target;

use crate::kit::cluster::{self, LEGEND};
use figure::{Entry, LegendSymbol, View, concat_legends, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "What evidence costs",
    purpose: words(
        "Evidence that lasts long costs little, and is believed for long after it has ceased to be true. Find the lifetime that costs you least.",
    ),
    hint: "Drag the yellow point to have your evidence last longer or shorter.",
    controls: &["kind", "life", "renewals"],
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::EvidenceCost>("evidence-cost", 13)
};

const VIEWS: &[View] = &[
    View { id: "cost", label: "Cost" },
    View { id: "dead", label: "After a crash" },
    View { id: "cluster", label: "Cluster" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);
