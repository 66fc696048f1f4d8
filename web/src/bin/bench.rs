//! The WebAssembly module that `cargo xtask bench` measures. It is never part of the site.

fn main() {
    bivalent_web::run(vec![]);
}
