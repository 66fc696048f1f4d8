//! The WebAssembly module of one diagram.

fn main() {
    bivalent_web::run(vec![&catalogue::layers::ENTRY]);
}
