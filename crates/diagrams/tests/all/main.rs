//! The diagrams, through their public interface.

mod bivalence;
mod cap;
mod cap_picture;
mod every;
mod evidence;
mod evidence_cost;
mod examples;
mod explored;
mod first_screen;
mod flp_triangle;
mod frontier;
mod guarantees;
mod guardian;
mod latency;
mod layers;
mod layers_map;
mod names;
mod pacelc;
mod permalinks;
mod quorums;
mod random_use;
mod reader;
mod targets;
mod teach;
mod waiting;
