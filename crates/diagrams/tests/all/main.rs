//! The diagrams, through their public interface.

mod all_diagrams;
mod bivalence;
mod cap;
mod cap_membership;
mod cap_picture;
mod controls;
mod counterexample_links;
mod curves;
mod custom_names;
mod evidence;
mod evidence_cost;
mod examples;
mod first_screen;
mod flp_triangle;
mod frontier;
mod guarantees;
mod guardian;
mod helpers;
mod hol;
mod latency;
mod layers;
mod layers_commit;
mod layers_map;
mod legend_and_definitions;
mod modes;
mod modes_overload;
mod pacelc;
mod partitions;
mod permalinks;
mod playback;
mod quorums;
mod random_use;
mod slider_helpers;
mod targets;
mod tasks;
mod untested_verdicts;

// The `layers` tests import the helpers under this name.
use helpers as reader;
