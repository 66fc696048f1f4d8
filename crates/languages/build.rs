//! Lists the languages in `content/translations/`, and the messages of the scripts in `web/js/`.

#[path = "../translations/src/extract/script.rs"]
mod script;

use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let root = Path::new(&env::var_os("CARGO_MANIFEST_DIR").unwrap_or_default()).join("../..");
    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default());
    let (translations, scripts) = (root.join("content/translations"), root.join("web/js"));
    println!("cargo::rerun-if-changed={}", translations.display());
    println!("cargo::rerun-if-changed={}", scripts.display());
    let folders = children(&translations)?.into_iter().filter(|path| path.is_dir());
    let languages: String = folders.map(|folder| language(&folder)).collect::<io::Result<_>>()?;
    fs::write(out.join("languages.rs"), format!("&[{languages}]"))?;
    fs::write(out.join("scripts.rs"), format!("&[{}]", script_messages(&scripts, "web/js")?))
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

/// Returns a pair of a key and a path for each message of the scripts in a folder.
fn script_messages(folder: &Path, reference: &str) -> io::Result<String> {
    let mut rows = String::new();
    for path in children(folder)? {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let reference = format!("{reference}/{name}");
        if path.is_dir() {
            rows += &script_messages(&path, &reference)?;
        } else if name.ends_with(".js") {
            for (key, _) in script::script(&fs::read_to_string(&path)?) {
                rows += &format!("({key:?}, {reference:?}),");
            }
        }
    }
    Ok(rows)
}
