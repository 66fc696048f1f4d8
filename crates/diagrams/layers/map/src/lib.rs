//! The *map* of the diagram `layers`: a graph of limits, design patterns and implementations. The
//! user changes the assumptions and sees which nodes still apply.
//!
//! - `map` lists the nodes, the edges, and the rows of the reference that mention each node.
//! - `route` determines which nodes apply, and the route from a limit to its implementations.
//! - `path` finds the chosen limit. `branch` selects the nodes of the main picture, `overview`
//!   those of the full map, and `summary` has their short texts.
//! - `focus` holds the selected node and the search text. `navigation` handles clicks and tasks.
//! - `preview` runs one protocol, and `demonstration` arranges the runs that the main picture
//!   plays.
//! - `draw` draws the map and lists the legend symbols.
//! - `narration` narrates the map, `finding` decides its result, and `report` has its verdicts and
//!   metrics.

mod branch;
mod demonstration;
mod draw;
mod finding;
mod focus;
mod latency_choice;
pub mod map;
mod narration;
mod navigation;
mod overview;
mod path;
mod preview;
mod report;
mod route;
mod summary;

pub use draw::{LABELS, MapView, PANES, RETIRED_PANES, SYMBOLS};
pub use finding::MapOutcome;
pub use focus::Settings;
pub use narration::route_cues;
pub use navigation::{Navigation, search_results};
pub use report::{
    AGREEMENT_POSSIBLE, NO_CAP, NO_FLP, describe_node, map_metrics, map_table, map_verdicts,
    target_node,
};
pub use route::Route;
