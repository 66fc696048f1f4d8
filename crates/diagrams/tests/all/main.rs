//! The diagrams, through their public interface.

mod bivalence;
mod cap;
mod every;
mod evidence;
mod explored;
mod flp_triangle;
mod frontier;
mod guarantees;
mod guardian;
mod latency;
mod layers;
mod permalinks;
mod quorums;
mod reader;
mod targets;
mod teach;
