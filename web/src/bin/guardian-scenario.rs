//! The WebAssembly module of one diagram with the compiler of scenarios.

fn main() {
    bivalent_web::run(vec![&diagrams::guardian::ENTRY]);
}
