//! The static site generator.

mod card;
pub mod files;
mod frame;
mod machines;
mod offline;
pub mod raster;
mod reference;
mod search;
mod site;
mod tours;
mod weigh;

pub use site::{build, update_lists};
