//! The parts of `store_kit` that other crates use.

pub use store_kit::cluster::HISTORY_MAX;
pub use store_kit::geography::SERVERS_MAX;
