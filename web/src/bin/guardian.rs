//! The WebAssembly module of one diagram.

fn main() {
    bivalent_web::run(vec![&guardian_diagram::ENTRY]);
}
