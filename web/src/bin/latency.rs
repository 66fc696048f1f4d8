//! The WebAssembly module of one diagram.

fn main() {
    bivalent_web::run(vec![&latency_diagram::ENTRY]);
}
