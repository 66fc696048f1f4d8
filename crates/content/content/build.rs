//! Lists the files of the lessons, the incidents and the databases in `content/`, so that a new file
//! needs no entry in the code.

use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    write_list("lessons")?;
    write_list("databases")?;
    write_list("databases/scenarios")?;
    write_list("incidents")
}

/// Writes `NAME.rs`, an array with the id and the text of each file in `content/NAME/`.
fn write_list(name: &str) -> io::Result<()> {
    let manifest = env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default();
    let folder = Path::new(&manifest).join("../../../content").join(name);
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
    let name = name.replace('/', "-");
    fs::write(Path::new(&out).join(format!("{name}.rs")), format!("&[{}]", rows.join(", ")))
}
