//! The placement of replicas in regions, the delays between those regions, and the world map that
//! shows them.

mod map;
mod map_view;
mod panes;
mod sites;

pub use map::Map;
pub use map_view::{MapView, SIGNS};
pub use panes::{ChartPosition, draw_views, paste};
pub use sites::{ClientPlacement, Regions, SERVERS_MAX, Sites, Spread};

use map::Projection;
