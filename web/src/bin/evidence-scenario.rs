//! The WebAssembly module of one diagram with the compiler of scenarios.

#[path = "../compiler.rs"]
pub mod compiler;
#[path = "../scenarios.rs"]
mod scenarios;

fn main() {
    scenarios::run(vec![&evidence_diagram::ENTRY]);
}
