//! Diagram 10, quorums: how the choice of read and write quorums affects the consistency, fault
//! tolerance and load of a replicated register.
//!
//! The register of Attiya, Bar-Noy and Dolev runs over the quorums that the user selects, types or
//! draws. The main picture shows where a read quorum and a write quorum overlap.
//!
//! - This file holds the diagram's entry.
//! - `diagram` configures the register and computes the verdicts and metrics.
//! - `finding` decides the result, and `narration` narrates the run. `replies` finds the quorums
//!   that requests really used, `gathering` follows their growth, and `phases` narrates it.
//! - `params` declares the parameters.
//! - `system` builds the quorums and computes their overlap, resilience, availability and load.
//! - `inversions` counts new-old inversions, and searches for them in runs without write-back.
//! - `staleness` estimates how soon a read sees a write when quorums need not overlap, and
//!   `staleness_chart` draws that estimate.
//! - `selection` picks the two quorums to show, `region` draws one, `arrows` draws the
//!   routes of its values, and `overlap` draws the main picture. `network` chooses its messages.
//! - `summary` draws the two quorums alone.
//! - `draw` draws the other views, and `target` lists the objects that a user can point at.

mod arrows;
mod diagram;
mod draw;
mod finding;
mod gathering;
mod inversions;
mod measure;
mod narration;
mod network;
mod overlap;
mod params;
mod phases;
mod region;
mod replies;
mod selection;
mod staleness;
mod staleness_chart;
mod summary;
mod system;
mod target;
mod timing;

pub use system::{REPLICAS_MAX, TypedQuorums};

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Chart, Curve, Entry, LegendSymbol, Offer, PasteBox, View, concat_legends};
use i18n::tr;
use store_kit::cluster::{self, LEGEND};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "Quorums: why reads see writes"),
    purpose: tr!(
        const "A read is sure to see the last completed write only if every read quorum overlaps \
               every write quorum."
    ),
    hint: tr!(
        const "Lower R or W until the two quorums separate. Click a replica to crash it, or a \
               client to send a request."
    ),
    touch_hint: Some(tr!(
        const "Lower R or W until the two quorums separate. Tap a replica to crash it, or a \
               client to send a request."
    )),
    charted: Some("r"),
    examples: include!("examples.in"),
    subjects: &["system"],
    controls: &["n", "r", "w", "lat", "loss", "crash"],
    choices: 3,
    samples: Some(PasteBox::Quorums),
    charts: CHARTS,
    models: &["register"],
    claims: &[diagram::OVERLAP],
    views: VIEWS,
    panes: draw::PANES,
    labels: summary::LABELS,
    offers: OFFERS,
    sketcher: Some(diagram_kit::sketch::SKETCHER),
    retired: &[figure::Retired::view("history", "cluster")],
    legend: &FULL_LEGEND,
    ..base_entry!(cluster::entry::<diagram::Register>("quorums", 10))
};

const CHARTS: &[Chart] = &[Chart {
    id: "waits",
    label: tr!(const "Latency by read quorum size"),
    over: ("r", "1, 2, 3, 4, 5"),
    log: false,
    curves: &[
        Curve { metric: "read", name: tr!(const "median read"), is_closed_form: false },
        Curve { metric: "write", name: tr!(const "median write"), is_closed_form: false },
        Curve { metric: "read-form", name: tr!(const "read, by formula"), is_closed_form: true },
        Curve { metric: "write-form", name: tr!(const "write, by formula"), is_closed_form: true },
    ],
}];

views! {
    Overlap => View::new("overlap", tr!(const "Quorums")),
    Cluster => cluster::VIEWS[0],
    Messages => cluster::VIEWS[1],
    Staleness => View::new("staleness", tr!(const "Staleness")).with_tab()
        .about(tr!(
            const "Without overlapping quorums, a read can miss a recent write. The risk falls as \
                   the write reaches more replicas."
        ))
        .timeless(),
}

const OFFERS: &[Offer] = &[Offer::SEQUENCE];

static FULL_LEGEND: [LegendSymbol; LEGEND.len() + draw::SYMBOLS.len()] =
    concat_legends(LEGEND, draw::SYMBOLS);
