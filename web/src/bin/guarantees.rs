//! The WebAssembly module for the diagram `guarantees`.

fn main() {
    bivalent_web::run(vec![&diagrams::guarantees::ENTRY]);
}
