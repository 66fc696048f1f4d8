//! The placement of replicas in regions, the delays between those regions, and the world map that
//! shows them.

mod map;
mod panes;
mod sites;
mod world;

pub use map::Map;
pub use panes::{Side, draw_views, paste};
pub use sites::{Regions, SERVERS_MAX, Sites, Spread, Users};
pub use world::{SIGNS, World};

use map::Chart;
