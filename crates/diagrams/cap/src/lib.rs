//! Diagram 3, CAP: a store that stays either consistent or available during a network partition.
//!
//! The shared module `store_kit::cluster` simulates, records, checks and draws the run. This
//! diagram chooses the store (Raft or Dynamo) and configures it.

mod diagram;
mod disruption;
mod far_side;
mod finding;
mod instants;
mod other_run;
mod panes;
mod params;
mod replication;
mod sides;
mod summary;
mod target;
mod vectors;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::panes::SUMMARY;
use figure::{Entry, Offer, Retired, View};
use i18n::tr;
use store_kit::cluster;

/// The diagram's entry in the catalogue.
pub static ENTRY: Entry = Entry {
    title: tr!(const "CAP: what a partition forces"),
    purpose: tr!(
        const "During a partition, a store can answer every request or stay linearizable. It \
               cannot guarantee both."
    ),
    hint: tr!(
        const "Draw a line between replicas to cut the network. Click the zigzag to heal it, or a \
               client to read or write."
    ),
    touch_hint: Some(
        tr!(const "Tap a replica to cut it off, the zigzag to heal, or a client to read or write."),
    ),
    charted: Some("lat"),
    examples: include!("examples.in"),
    controls: &["mode", "lat", "loss", "crash"],
    views: VIEWS,
    panes: panes::PANES,
    labels: summary::LABELS,
    minor_labels: &["partition-note", "cp-rule", "cp-products", "ap-rule", "ap-products"],
    offers: OFFERS,
    faults: store_kit::setups::FAULTS_WITH_SKEW,
    sketcher: Some(diagram_kit::sketch::SKETCHER),
    retired: &[Retired::view("history", "cluster"), Retired::pane("compare", SUMMARY)],
    ..base_entry!(cluster::entry::<diagram::Cap>("cap", 3))
};

views! {
    Cluster => View::new("cluster", tr!(const "Cluster")),
    Messages => View::new("lanes", tr!(const "Messages")).about(tr!(
        const "Time runs to the right. Each arrow is a message, and a cross marks where a message \
               was lost."
    )),
    Logs => View::new("logs", tr!(const "Logs")).about(tr!(
        const "Each row is a replica. The CP store keeps a log of writes, and the AP store keeps \
               only the latest values."
    )),
    Instants => View::new("instants", tr!(const "Linearization")).timeless().about(tr!(
        const "Each bar is one of the first requests, and its dot is an instant at which it can \
               have taken effect."
    )),
}

const OFFERS: &[Offer] = &[
    Offer::SEQUENCE,
    Offer::new("lanes", tr!(const "The latest messages, on a time axis"))
        .when(|figure| !figure.has_short_sequence()),
    Offer::new("instants", tr!(const "The requests, compared with a single copy")),
    Offer::new("logs", tr!(const "The writes that each replica has stored")),
    Offer::new("runs", tr!(const "Stale reads at each value of a slider")),
];
