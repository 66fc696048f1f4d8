//! The WebAssembly module for the diagram `frontier`.

fn main() {
    bivalent_web::run(vec![&diagrams::frontier::ENTRY]);
}
