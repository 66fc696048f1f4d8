//! Diagram 4, PACELC: during a partition a store chooses between availability and consistency, and
//! otherwise between latency and consistency.
//!
//! Store configurations (`store_kit::setups`) run real protocols under the same workload and the
//! same partition. The checked history of each decides its class.
//!
//! - This file holds the diagram's entry.
//! - `diagram` configures the main run and computes the verdicts and metrics.
//! - `finding` decides the main result, and `headline` words it.
//! - `params` declares the parameters, and `class` relates the two switches to the stores.
//! - `defaults` derives the defaults under a product (the crate `database-models`).
//! - `short_run` builds the run with which the page starts.
//! - `requests` counts the requests of a run on each branch of the tree.
//! - `experiment` defines one test run, `measurements` classifies a store from its test runs, and
//!   `cost` prices the results.
//! - `auxiliary` schedules all auxiliary runs, and `encoding` packs their results for transfer.
//! - `followed` picks the requests that the picture follows, and `narration` describes them.
//! - `leaf_runs` gives those requests to the store of each leaf, and `replay` records one such run.
//! - `healthy_branch` narrates the run without a partition that precedes the start's own.
//! - `causes` words the recorded causes of requests, and `reason` answers "Why?".
//! - `random_faults` finds the message loss and the crashes behind failed requests.
//! - `tree` arranges the picture from `questions`, a `stage` and a `small_card` on each branch.
//! - `summary` draws the figure for books. `leaf`, `meter` and `products` have the parts of a card.
//! - `moment` picks a leaf's time, and `network`, `layout` and `annotations` draw its run then.
//! - `table` lists all stores, and `text_alternative` the stores or the leaves.
//! - `cluster_view` draws the servers and the in-sync replica set.
//! - `target` lists the objects that a user can point at.

mod annotations;
mod auxiliary;
mod causes;
mod class;
mod cluster_view;
mod cost;
mod defaults;
mod diagram;
mod encoding;
mod experiment;
mod finding;
mod followed;
mod headline;
mod healthy_branch;
mod layout;
mod leaf;
mod leaf_runs;
mod measurements;
mod meter;
mod moment;
mod narration;
mod network;
mod params;
mod products;
mod questions;
mod random_faults;
mod reason;
mod replay;
mod requests;
mod short_run;
mod small_card;
mod stage;
mod summary;
mod table;
mod target;
mod text_alternative;
mod tree;

use diagram_kit::base_entry;
use diagram_kit::views;
use figure::{Entry, LegendSymbol, Offer, PasteBox, View, concat_legends};
use i18n::tr;
use store_kit::cluster::{self, LEGEND};
use store_kit::geography;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: tr!(const "PACELC: two choices, not one"),
    purpose: tr!(
        const "The name is the rule: in a Partition, choose Availability or Consistency; \
               Else, choose Latency or Consistency."
    ),
    hint: tr!(const "Click a leaf to make that choice, or a product name to run its model."),
    touch_hint: Some(
        tr!(const "Tap a leaf to make that choice, or a product name to run its model."),
    ),
    charted: Some("scale"),
    examples: include!("examples.in"),
    subjects: &["db"],
    controls: &[
        "p",
        "e",
        "db",
        "mongo-w",
        "mongo-read",
        "mongo-from",
        "mongo-causal",
        "etcd-read",
        "cosmos-level",
        "dynamo-consistent",
        "dynamo-table",
        "cassandra-read",
        "cassandra-write",
        "read-at",
        "mysql-consistency",
        "pg-mode",
        "pg-strict",
        "pg-commit",
        "pg-names",
        "pg-from",
        "redis-min",
        "redis-wait",
        "redis-aof",
        "redis-from",
        "min-isr",
        "acks",
        "riak-r",
        "riak-w",
        "riak-pr",
        "riak-pw",
        "riak-mult",
        "scale",
        "loss",
        "crash",
    ],
    choices: 2,
    samples: Some(PasteBox::RoundTrips),
    views: VIEWS,
    panes: leaf::PANES,
    labels: summary::LABELS,
    minor_labels: &["pa-products", "pc-products", "el-products", "ec-products"],
    offers: OFFERS,
    sketcher: Some(diagram_kit::sketch::SKETCHER),
    bare_shows_sketch: false,
    retired: &[figure::Retired::view("history", "cluster")],
    legend: &SYMBOLS,
    claims: &[("class", tr!(const "class measured")), cluster::CONVERGED],
    faults: store_kit::setups::FAULTS_WITH_SKEW,
    ..base_entry!(cluster::entry::<diagram::Pacelc>("pacelc", 4))
};

views! {
    Tree => View::new("tree", tr!(const "Your store")),
    Stores => View::new("costs", tr!(const "Mechanisms")).timeless().about(
        tr!(
            const "Each row comes from separate tests with the leader cut off, so its numbers differ \
                   from the tree's. Select a row to run it."
        ),
    ),
    Map => geography::MAP_VIEW,
    Messages => geography::MESSAGES_VIEW,
    Cluster => View::new("cluster", tr!(const "Cluster"))
        .about(tr!(
            const "Each circle is a replica with its value. The clients' requests appear below \
                   them."
        )),
}

const OFFERS: &[Offer] = &[
    Offer::new("costs", tr!(const "The class and the yearly cost of each store")),
    Offer::new("runs", tr!(const "Read latency at each value of a slider")),
];

const REPLICA_SYMBOLS: [LegendSymbol; geography::LEGEND.len() + cluster_view::SYMBOLS.len()] =
    concat_legends(geography::LEGEND, cluster_view::SYMBOLS);
const EXTRA_SYMBOLS: [LegendSymbol; tree::SYMBOLS.len() + REPLICA_SYMBOLS.len()] =
    concat_legends(tree::SYMBOLS, &REPLICA_SYMBOLS);
static SYMBOLS: [LegendSymbol; LEGEND.len() + EXTRA_SYMBOLS.len()] =
    concat_legends(LEGEND, &EXTRA_SYMBOLS);
