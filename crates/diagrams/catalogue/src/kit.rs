//! The parts of `diagram_kit` and `store_kit` that other crates use.

pub use diagram_kit::parts::pill::pill;
pub use diagram_kit::{lanes, sequence};
pub use store_kit::cluster::HISTORY_MAX;
pub use store_kit::geography::SERVERS_MAX;
pub use store_kit::history;
