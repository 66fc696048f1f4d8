//! The WebAssembly module for the diagram `flp-triangle`.

fn main() {
    bivalent_web::run(vec![&diagrams::flp_triangle::ENTRY]);
}
