//! The WebAssembly module that workers load to analyse whole runs of any diagram. A draft site has
//! only this module, and uses it for live figures too.

#[path = "../compiler.rs"]
pub mod compiler;
#[path = "../products.rs"]
pub mod products;

fn main() {
    bivalent_web::run(catalogue::ENTRIES.to_vec());
}
