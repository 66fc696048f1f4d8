//! The WebAssembly module for the diagram `hol`.

fn main() {
    bivalent_web::run(vec![&diagrams::hol::ENTRY]);
}
