//! Diagram 6, composed guarantees: which of a store's guarantees still reach the clients through
//! caches, gateways and routers.
//!
//! The user connects services into a graph, which runs as `protocols::store::services`. Each
//! service has a vector of guarantees. The diagram computes an upper bound for the whole graph and
//! the vector that the graph really provides, and checks both against the run.
//!
//! - `diagram` configures the run and computes the verdicts and metrics.
//! - `params` declares the parameters, and `chain` parses and prints the graph.
//! - `edit` changes the graph in response to menus and drags.
//! - [`lattice`] defines guarantee vectors, and `compose` combines them over a graph.
//! - `violations` checks a run against a vector.
//! - `draw` lays out the views and draws the table of guarantees. `canvas` draws the graph.
//! - `target` lists the objects that a user can point at, and `text` writes their tooltips.
//! - `presets` holds the examples and their tours.

pub mod lattice;

mod chain;
mod compose;
mod params;
mod violations;

mod canvas;
mod diagram;
mod draw;
mod edit;
mod presets;
mod target;
mod text;

pub use self::params::Params;
pub use chain::PATHS_MAX;
pub use compose::{Composition, Graph};

use crate::kit::cluster::{self, LEGEND};
use figure::{Entry, LegendSymbol, Task, View, concat_legends, told, words};

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "Guarantees composed",
    purpose: words(
        "A chain promises at most what its weakest link does, and often less. Connect caches, gateways and stores, and see which guarantees reach the clients.",
    ),
    hint: "Drag a tool onto a service, or one service onto another. Click either for a menu.",
    prompt: words(
        "What do your users get, after the cache, the gateway and the replica have each kept their promise?",
    ),
    choice: Some("store"),
    tasks: told(&[
        Task {
            id: "lose",
            words: "Have a client miss her own write, though the store never lets that happen.",
            hints: [
                "Somebody else may answer her.",
                "A cache of 500 ms, and writes that go around it.",
            ],
        },
        Task {
            id: "regain",
            words: "Give clients their own writes back with a token, and keep the cache.",
            hints: [
                "The cache must know how much the client has seen.",
                "Click the cache, and upgrade it with session tokens.",
            ],
        },
        Task {
            id: "sum",
            words: "Read something that is older than either cache allows.",
            hints: [
                "A cache counts from when it took something in, not from when that was new.",
                "Two caches, the one behind with the longer time.",
            ],
        },
        Task {
            id: "serializable",
            words: "Build a whole that is not serializable from two stores that are.",
            hints: [
                "Remove the cache, make the store serializable, and add a shard beside it.",
                "Two clients must each read both keys while both are being written. Open the red badge, or set the workload to a rate, with 8 clients at 100 op/s.",
            ],
        },
        Task {
            id: "nines",
            words: "Reach 99.999% availability from services of 99.9%. Only a first gateway may be perfect.",
            hints: [
                "In sequence availabilities multiply. In parallel the chances of failure do.",
                "Remove the cache, make the store 99.9% available, and add a parallel copy. Then look at what it cost.",
            ],
        },
    ]),
    presets: presets::PRESETS,
    claims: &[diagram::CEILING, diagram::COMPOSED, diagram::OWN_WRITES],
    views: VIEWS,
    legend: &SIGNS,
    ..cluster::entry::<diagram::Guarantees>("guarantees", 6)
};

const VIEWS: &[View] = &[
    View { id: "chain", label: "Services" },
    View { id: "vector", label: "Vector" },
    View { id: "cluster", label: "Cluster" },
    View { id: "lanes", label: "Space-time" },
    View { id: "history", label: "History" },
];

static SIGNS: [LegendSymbol; LEGEND.len() + draw::SIGNS.len()] =
    concat_legends(LEGEND, draw::SIGNS);
