//! The WebAssembly module for the diagram `modes`.

fn main() {
    bivalent_web::run(vec![&diagrams::modes::ENTRY]);
}
