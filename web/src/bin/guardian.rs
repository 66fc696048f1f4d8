//! The WebAssembly module for the diagram `guardian`.

fn main() {
    bivalent_web::run(vec![&diagrams::guardian::ENTRY]);
}
