//! The WebAssembly module of one diagram.

fn main() {
    bivalent_web::run(vec![&evidence_cost_diagram::ENTRY]);
}
