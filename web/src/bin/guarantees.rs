//! The WebAssembly module of one diagram.

fn main() {
    bivalent_web::run(vec![&guarantees_diagram::ENTRY]);
}
