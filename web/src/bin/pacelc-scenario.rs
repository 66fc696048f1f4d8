//! The WebAssembly module of one diagram with the compiler of scenarios, and with the answers about
//! database products, whose models this diagram runs.

#[path = "../compiler.rs"]
pub mod compiler;
#[path = "../products.rs"]
pub mod products;
#[path = "../scenarios.rs"]
mod scenarios;

fn main() {
    scenarios::run(vec![&pacelc_diagram::ENTRY]);
}
