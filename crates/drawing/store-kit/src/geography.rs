//! The placement of replicas in regions, the delays between those regions, and the world map that
//! shows them.

mod conditions;
mod map;
mod map_view;
mod panes;
mod pins;
mod regions;
mod sites;
mod trip;

pub use conditions::{Conditions, UNSCALED};
pub use map::{Map, Projection};
pub use map_view::{LEGEND, MapView};
pub use panes::{MAP_VIEW, MESSAGES_VIEW, draw_map};
pub use pins::{Pins, ROUTE, Traffic, move_apart};
pub use regions::{ClientPlacement, Regions, Spread};
pub use sites::{SERVERS_MAX, Sites};
