//! Diagram 5, evidence: the leases and votes that allow a server to act, and what goes wrong when
//! it acts after they expire.
//!
//! Replicas serve clients either under a lock with leases (`protocols::store::lock`) or under a
//! leader elected by a majority (`protocols::store::levels`). A lane per server shows each lease as
//! granted, the period in which its holder relied on it, and the holder's actions.
//! `check::analysis::evidence` checks those actions against real time.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the run and computes the verdicts and metrics.
//! - `params` declares the parameters.
//! - `draw` draws the lanes and the life cycle of evidence.
//! - `text` describes leases and actions in sentences.
//! - `target` lists the objects that a user can point at.

mod diagram;
mod draw;
mod params;
mod target;
mod text;

use crate::kit::cluster::{self, LEGEND};
use figure::{Chart, Curve, Entry, LegendSymbol, View, concat_legends, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "The life of evidence",
    purpose: words(
        "A server acts on evidence, such as a lease on a lock. The lease can expire between the server's check and its action. Pause the lock holder, resume it, and see which actions are still safe.",
    ),
    hint: "Click a replica to pause or crash it, or a link to cut it. A is the first to get the lock.",
    controls: &["check", "clock", "lease"],
    charts: CHARTS,
    claims: &[diagram::IN_TIME],
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::Evidence>("evidence", 5)
};

const CHARTS: &[Chart] = &[Chart {
    id: "price",
    label: "What a longer lease costs when its holder is gone",
    over: ("lease", "500ms, 1s, 2s, 4s"),
    log: true,
    curves: &[Curve { of: "nobody", name: "longest without a holder", closed: false }],
}];

const VIEWS: &[View] = &[
    View { id: "evidence", label: "Leases" },
    View { id: "life", label: "Life" },
    View { id: "cluster", label: "Cluster" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);
