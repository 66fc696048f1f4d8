//! Diagram 13, the cost of evidence: how the lifetime of heartbeats, probes, leases and
//! certificates trades message traffic against the time to detect a crash.
//!
//! The main run shows replicas under a lock with a lease. Auxiliary runs measure each kind of
//! evidence: its message rate while the monitored process is up, and how long it is still trusted
//! after that process crashes.
//!
//! - This file holds the diagram's entry.
//! - `diagram` configures the main run and computes the metrics.
//! - `runs` configures and observes the auxiliary runs.
//! - `suspicions` calculates the false suspicions that message loss causes.
//! - `costs` collects these results and converts them into yearly costs.
//! - `measure` defines the sliders' curves, and explains how latency and loss change the cost.
//! - `params` declares the parameters.
//! - `trade_off` draws the main picture, and `draw` the other views.
//! - `target` lists the objects that a user can point at.

mod costs;
mod diagram;
mod draw;
mod measure;
mod params;
mod runs;
mod suspicions;
mod target;
mod trade_off;

use crate::kit::cluster::{self, LEGEND};
use figure::{Entry, LegendSymbol, View, concat_legends, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "The cost of leases and heartbeats",
    purpose: words(
        "A short lease or timeout needs many renewals, and a long one prolongs each outage. The cheapest lies in between.",
    ),
    hint: "Drag the yellow diamond to change the lifetime.",
    controls: &["kind", "life", "harm", "lat", "loss", "crashes"],
    choices: 2,
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::EvidenceCost>("evidence-cost", 13)
};

const VIEWS: &[View] = &[
    View::new("trade-off", "Yearly cost"),
    View::new("cost", "Message rate"),
    View::new("dead", "Downtime"),
    View::new("systems", "Real systems"),
    View::new("cluster", "Cluster"),
    View::new("lanes", "Messages"),
    View::new("history", "Client history"),
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);
