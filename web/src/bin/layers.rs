//! The WebAssembly module for the diagram `layers`.

fn main() {
    bivalent_web::run(vec![&diagrams::layers::ENTRY]);
}
