//! The WebAssembly module for the diagram `evidence`.

fn main() {
    bivalent_web::run(vec![&diagrams::evidence::ENTRY]);
}
