//! The WebAssembly module with all diagrams and the compiler of scenarios, for pages that show
//! several diagrams.

fn main() {
    bivalent_web::run(catalogue::ENTRIES.to_vec());
}
