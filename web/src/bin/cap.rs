//! The WebAssembly module for the diagram `cap`.

fn main() {
    bivalent_web::run(vec![&diagrams::cap::ENTRY]);
}
