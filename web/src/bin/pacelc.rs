//! The WebAssembly module of one diagram.

fn main() {
    bivalent_web::run(vec![&pacelc_diagram::ENTRY]);
}
