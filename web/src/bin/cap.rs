//! The WebAssembly module of one diagram.

fn main() {
    bivalent_web::run(vec![&cap_diagram::ENTRY]);
}
