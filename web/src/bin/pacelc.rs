//! The WebAssembly module for the diagram `pacelc`.

fn main() {
    bivalent_web::run(vec![&diagrams::pacelc::ENTRY]);
}
