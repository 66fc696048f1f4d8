//! The WebAssembly module for the diagram `quorums`.

fn main() {
    bivalent_web::run(vec![&diagrams::quorums::ENTRY]);
}
