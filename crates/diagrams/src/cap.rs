//! Diagram 3, CAP: a store that stays either consistent or available during a network partition.
//!
//! The shared module `crate::kit::cluster` simulates, records, checks and draws the run. This
//! diagram chooses the store (Raft or Dynamo) and configures it.

mod diagram;
mod params;

use crate::kit::cluster;
use figure::{Entry, words};

/// The diagram's entry in the catalogue.
pub static ENTRY: Entry = Entry {
    title: "CAP, corrected",
    purpose: words(
        "While the network is cut, a store can answer every request or stay linearizable, not both. Choose, then see what your choice did.",
    ),
    hint: "Click a replica, a link or a message to break it.",
    controls: &["mode", "n", "copies"],
    ..cluster::entry::<diagram::Cap>("cap", 3)
};
