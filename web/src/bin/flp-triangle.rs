//! The WebAssembly module of one diagram.

fn main() {
    bivalent_web::run(vec![&diagrams::flp_triangle::ENTRY]);
}
