//! The WebAssembly module for the diagram `partitions`.

fn main() {
    bivalent_web::run(vec![&diagrams::partitions::ENTRY]);
}
