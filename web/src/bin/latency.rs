//! The WebAssembly module for the diagram `latency`.

fn main() {
    bivalent_web::run(vec![&diagrams::latency::ENTRY]);
}
