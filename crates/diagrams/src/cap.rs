//! Diagram 3, CAP: a store that stays either consistent or available during a network partition.
//!
//! The shared module `crate::kit::cluster` simulates, records, checks and draws the run. This
//! diagram chooses the store (Raft or Dynamo) and configures it.

mod compare;
mod diagram;
mod finding;
mod params;

use crate::kit::{cluster, views::views};
use figure::{Entry, View, page_text};

/// The diagram's entry in the catalogue.
pub static ENTRY: Entry = Entry {
    title: "CAP: what a partition forces",
    purpose: page_text(
        "During a partition, a store can answer every request or stay linearizable. It cannot guarantee both.",
    ),
    hint: "Click a client to read or write, a replica to crash it, or a link to cut it.",
    charted: Some("lat"),
    controls: &["mode", "lat", "loss", "crash"],
    views: VIEWS,
    retired: &[("history", "cluster")],
    ..cluster::entry::<diagram::Cap>("cap", 3)
};

views! {
    Cluster => View::new("cluster", "Cluster"),
    Messages => View::new("lanes", "Messages").about(
        "Time runs to the right. Each arrow is a message, and a cross marks where a message was lost.",
    ),
    Logs => View::new("logs", "Logs").about(
        "Each row is a replica. The CP store keeps a log of writes, and the AP store keeps only the latest values.",
    ),
    Comparison => View::new("compare", "CP vs AP")
        .with_tab()
        .about("Both stores receive the same requests and suffer the same faults."),
}
