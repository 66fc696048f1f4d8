//! Diagram 7, modes of operation: when each replica notices a partition, which mode it enters, and
//! what each mode guarantees to clients.
//!
//! The replicas run Raft or a leaderless store, and each picks its mode from the heartbeats that it
//! has recently received (`protocols::store::modes`). A lane per replica compares its mode with its
//! actual connectivity. A table compares each mode's guarantee with the responses that clients got.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the run and computes the verdicts and metrics.
//! - `params` declares the parameters.
//! - `periods` divides the run into periods per mode and counts the responses in each mode.
//! - `draw` draws the lanes, the table, the state diagram and the operator's dashboard.
//! - `target` lists the objects that a user can point at.

mod diagram;
mod draw;
mod params;
mod periods;
mod target;

use crate::kit::cluster::{self, LEGEND};
use figure::{Chart, Curve, Entry, LegendSymbol, View, concat_legends, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "Modes of operation",
    purpose: words(
        "A replica knows only whom it has heard lately, and changes its ways by that: too late, or without need. See what each believes, and what clients are told.",
    ),
    hint: "Click a link to cut it, or draw a loop round replicas; then see how long they take to notice.",
    controls: &["mode", "wait", "hold"],
    charts: CHARTS,
    claims: &[diagram::KEPT],
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::OperatingModes>("modes", 7)
};

const CHARTS: &[Chart] = &[Chart {
    id: "noticed",
    label: "Time in the wrong mode against its bound",
    over: ("wait", "100ms, 200ms, 400ms, 800ms"),
    log: true,
    curves: &[
        Curve { of: "longest", name: "in the wrong mode, at most", closed: false },
        Curve { of: "bound", name: "patience + delay", closed: true },
    ],
}];

const VIEWS: &[View] = &[
    View { id: "modes", label: "Modes" },
    View { id: "promises", label: "Promises" },
    View { id: "cluster", label: "Cluster" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
    View { id: "states", label: "States" },
    View { id: "board", label: "Board" },
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);
