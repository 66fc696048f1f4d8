//! The parts that several diagrams share. Nothing here imports a diagram.

pub mod history;

pub(crate) mod agreement;
pub(crate) mod batch;
pub(crate) mod cluster;
pub(crate) mod geography;
pub(crate) mod lanes;
pub(crate) mod one_of;
pub(crate) mod parts;
pub(crate) mod setups;

pub use cluster::HISTORY_MAX;
pub use geography::SERVERS_MAX;
