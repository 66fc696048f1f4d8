//! The WebAssembly module of one diagram with the compiler of scenarios.

#[path = "../compiler.rs"]
pub mod compiler;

fn main() {
    bivalent_web::run(vec![&catalogue::layers::ENTRY]);
}
