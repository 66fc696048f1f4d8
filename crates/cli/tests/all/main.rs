//! The `bivalent` command, called as its users call it.

mod call;
mod cli;
mod earlier_versions;
mod examples;
mod interface;
mod permalinks;
mod quorum;
mod reference;
mod sweep;
