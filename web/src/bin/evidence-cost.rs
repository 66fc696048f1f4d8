//! The WebAssembly module for the diagram `evidence-cost`.

fn main() {
    bivalent_web::run(vec![&diagrams::evidence_cost::ENTRY]);
}
