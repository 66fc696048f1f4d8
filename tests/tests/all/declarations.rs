//! Checks the TypeScript declarations of the Rust types that are passed to a page.

use std::fs;
use suite::declarations::declarations;

/// The file of the declarations. wasm-bindgen generates the declarations of the classes separately.
const FILE: &str = "web/types/wire.d.ts";

#[test]
fn the_typescript_declarations_match_the_rust_types() {
    let file = xtask::root().join(FILE);
    let generated = declarations();
    if std::env::var_os("UPDATE").is_some() {
        fs::write(&file, &generated).expect("the declarations are written");
    }
    let committed = fs::read_to_string(&file).unwrap_or_default();
    assert!(committed == generated, "{FILE} is out of date; run `cargo xtask regenerate records`");
}
