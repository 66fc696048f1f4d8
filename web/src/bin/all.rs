//! The WebAssembly module with all diagrams, for pages that show several of them.

fn main() {
    bivalent_web::run(catalogue::ENTRIES.to_vec());
}
