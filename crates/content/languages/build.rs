//! Lists the languages in `content/translations/`.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let root = Path::new(&env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default()).join("../../..");
    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default());
    let translations = root.join("content/translations");
    println!("cargo::rerun-if-changed={}", translations.display());
    let folders = children(&translations)?.into_iter().filter(|path| path.is_dir());
    let languages: String = folders.map(|folder| language(&folder)).collect::<io::Result<_>>()?;
    fs::write(out.join("languages.rs"), format!("&[{languages}]"))
}

fn children(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = paths.collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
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
    Ok(format!("Language {{ tag: {tag:?}, name: {name:?}, files: &[{files}] }},"))
}
