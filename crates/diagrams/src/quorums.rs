//! Diagram 10, quorums: how the choice of read and write quorums affects the consistency, fault
//! tolerance and load of a replicated register.
//!
//! The register of Attiya, Bar-Noy and Dolev runs over the quorums that the user selects, types or
//! draws. The cluster view outlines a read quorum and a write quorum to show where they overlap.
//!
//! - This file holds the diagram's entry, its examples and their tours.
//! - `diagram` configures the register and computes the verdicts and metrics.
//! - `params` declares the parameters.
//! - `system` builds the quorums and computes their overlap, resilience, availability and load.
//! - `inversions` counts new-old inversions, and searches for them in runs without write-back.
//! - `staleness` estimates how soon a read sees a write when quorums need not overlap.
//! - `draw` draws the views, and `target` lists the objects that a user can point at.

mod diagram;
mod draw;
mod inversions;
mod params;
mod staleness;
mod system;
mod target;

pub use system::REPLICAS_MAX;

use crate::kit::cluster::{self, LEGEND};
use figure::{Chart, Curve, Entry, LegendSymbol, View, concat_legends, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "Quorums",
    purpose: words(
        "A read is sure to see the last write only if the replicas it asks include one that stored it. Pick who is enough, and see what it costs.",
    ),
    hint: "Click a replica or a link to break it. With quorums of your own, draw a loop round replicas that are one.",
    controls: &["system", "n", "r"],
    samples: Some(("Your own quorums", "reads: A*B + C*D\nwrites: 2 of (A, B, C)")),
    charts: CHARTS,
    models: &["register"],
    claims: &[diagram::MEET],
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::Register>("quorums", 10)
};

const CHARTS: &[Chart] = &[Chart {
    id: "waits",
    label: "What larger read quorums cost",
    over: ("r", "1, 2, 3, 4, 5"),
    log: false,
    curves: &[
        Curve { of: "read", name: "reads, p50", closed: false },
        Curve { of: "write", name: "writes, p50", closed: false },
        Curve { of: "read-form", name: "reads, closed form", closed: true },
        Curve { of: "write-form", name: "writes, closed form", closed: true },
    ],
}];

const VIEWS: &[View] = &[
    View { id: "cluster", label: "Quorums" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
    View { id: "staleness", label: "Fresh reads" },
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);
