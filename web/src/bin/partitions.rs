//! The WebAssembly module of one diagram.

fn main() {
    bivalent_web::run(vec![&partitions_diagram::ENTRY]);
}
