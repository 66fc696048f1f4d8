//! The WebAssembly module for the diagram `bivalence`.

fn main() {
    bivalent_web::run(vec![&diagrams::bivalence::ENTRY]);
}
