//! The `bivalent` command, called as its users call it.

mod cli;
mod examples;
mod quorum;
mod reference;
mod sweep;
