//! Lists the Markdown files in `content/chapter/`, so that the code need not name each section.

use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let manifest = env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default();
    let folder = Path::new(&manifest).join("../../content/chapter");
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut rows = Vec::new();
    for entry in fs::read_dir(&folder)? {
        let file = entry?.path();
        if file.extension().is_some_and(|extension| extension == "md") {
            let name = file.file_name().unwrap_or_default().to_string_lossy();
            rows.push(format!("({name:?}, include_str!({file:?}))"));
        }
    }
    rows.sort();
    let out = env::var_os("OUT_DIR").unwrap_or_default();
    fs::write(Path::new(&out).join("chapter_files.rs"), format!("&[{}]", rows.join(", ")))
}
