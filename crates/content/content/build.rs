//! Lists the lessons, the incidents, the databases and the languages in `content/`, so that a new
//! file needs no entry in the code.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    for name in ["lessons", "databases", "databases/scenarios", "incidents"] {
        write_array(name, &texts(name)?)?;
    }
    let folders = watched_children("translations")?.into_iter().filter(|path| path.is_dir());
    let languages = folders.map(|folder| language(&folder)).collect::<io::Result<Vec<_>>>()?;
    write_array("languages", &languages)
}

/// Writes `NAME.rs`, an array of these expressions.
fn write_array(name: &str, items: &[String]) -> io::Result<()> {
    let out = env::var_os("OUT_DIR").unwrap_or_default();
    let name = name.replace('/', "-");
    fs::write(Path::new(&out).join(format!("{name}.rs")), format!("&[{}]", items.join(", ")))
}

/// Returns an expression with the id and the text of each TOML file in `content/NAME/`.
fn texts(name: &str) -> io::Result<Vec<String>> {
    let mut rows = Vec::new();
    for file in watched_children(name)? {
        if file.extension().is_some_and(|extension| extension == "toml") {
            let id = file.file_stem().unwrap_or_default().to_string_lossy();
            rows.push(format!("({id:?}, include_str!({file:?}))"));
        }
    }
    rows.sort();
    Ok(rows)
}

/// Returns the expression for the language in a folder.
fn language(folder: &Path) -> io::Result<String> {
    let tag = folder.file_name().unwrap_or_default().to_string_lossy();
    let name = fs::read_to_string(folder.join("name.txt")).unwrap_or_else(|_| tag.to_string());
    let name = name.trim_start_matches('\u{feff}').trim();
    let mut files = String::new();
    for file in children(folder)? {
        if file.extension().is_some_and(|extension| extension == "po") {
            let domain = file.file_stem().unwrap_or_default().to_string_lossy();
            files += &format!("({domain:?}, include_bytes!({file:?})),");
        }
    }
    Ok(format!("Language {{ tag: {tag:?}, name: {name:?}, files: &[{files}] }}"))
}

/// Returns the entries of `content/NAME/`, and has Cargo run this script again when one changes.
fn watched_children(name: &str) -> io::Result<Vec<PathBuf>> {
    let manifest = env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default();
    let folder = Path::new(&manifest).join("../../../content").join(name);
    println!("cargo::rerun-if-changed={}", folder.display());
    children(&folder)
}

fn children(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = paths.collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}
