//! The WebAssembly module with all diagrams and the compiler of scenarios, for pages that show
//! several diagrams.

#[path = "../scenarios.rs"]
mod scenarios;

fn main() {
    scenarios::run(catalogue::ENTRIES.to_vec());
}
