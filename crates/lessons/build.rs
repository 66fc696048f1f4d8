//! Lists the files in `content/lessons/`, so that a new lesson needs no entry in the code.

use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let manifest = env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default();
    let folder = Path::new(&manifest).join("../../content/lessons");
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut rows = Vec::new();
    for entry in fs::read_dir(&folder)? {
        let file = entry?.path();
        if file.extension().is_some_and(|extension| extension == "toml") {
            let id = file.file_stem().unwrap_or_default().to_string_lossy();
            rows.push(format!("({id:?}, include_str!({file:?}))"));
        }
    }
    rows.sort();
    let out = env::var_os("OUT_DIR").unwrap_or_default();
    fs::write(Path::new(&out).join("files.rs"), format!("&[{}]", rows.join(", ")))
}
