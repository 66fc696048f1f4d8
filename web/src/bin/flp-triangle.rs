//! The WebAssembly module of one diagram.

fn main() {
    bivalent_web::run(vec![&flp_triangle_diagram::ENTRY]);
}
