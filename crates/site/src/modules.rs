//! The WebAssembly modules of a built site and their download sizes.

use crate::assets::Assets;
use crate::files;
use anyhow::Result;
use flate2::Compression;
use std::fs;

/// The suffix of a compiled module's file name.
const WASM: &str = "_bg.wasm";

/// The folder of the modules among the assets.
pub const FOLDER: &str = "modules/";

/// The module that workers load. In a draft, all diagrams run in it.
pub const LAB: &str = "lab";

/// The module that runs every diagram in a page. It has the compiler of scenarios.
pub const ALL: &str = "all";

/// The module that runs a reader's scripts.
pub const CHALLENGE: &str = "challenge";

/// The module that reads the text of paste boxes.
pub const READER: &str = "reader";

/// Returns the name of a diagram's second module, which has the compiler of scenarios.
pub fn with_compiler(diagram: &str) -> String {
    format!("{diagram}-scenario")
}

/// Returns the name of the module that performs a diagram's scenarios, if the diagram takes any.
pub fn for_scenarios(diagram: &str) -> Option<String> {
    scenario::DIAGRAMS.contains(&diagram).then(|| with_compiler(diagram))
}

/// Returns the names of the modules that pages load for their diagrams.
pub fn of_diagrams() -> impl Iterator<Item = String> {
    let plain = catalogue::ENTRIES.iter().map(|entry| entry.id).chain([ALL]);
    plain.map(str::to_owned).chain(scenario::DIAGRAMS.map(with_compiler))
}

/// Returns true for a draft: a development build in which no diagram has its own module.
pub fn is_draft(assets: &Assets) -> bool {
    let dir = assets.dir.join(FOLDER);
    let has = |module: &str| dir.join(format!("{module}{WASM}")).is_file();
    assets.is_placeholder() || (has(LAB) && !catalogue::ENTRIES.iter().any(|entry| has(entry.id)))
}

/// Returns the sorted names of the modules.
pub fn names(assets: &Assets) -> Vec<String> {
    let files = fs::read_dir(assets.dir.join(FOLDER)).into_iter().flatten();
    let names = files.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned());
    let mut modules: Vec<String> =
        names.filter_map(|name| Some(name.strip_suffix(WASM)?.to_owned())).collect();
    modules.sort();
    modules
}

/// Returns a module's WebAssembly code, or `None` if the site does not have that module.
pub fn code(assets: &Assets, module: &str) -> Result<Option<Vec<u8>>> {
    let path = assets.dir.join(FOLDER).join(format!("{module}{WASM}"));
    path.is_file().then(|| files::read(&path)).transpose()
}

/// Returns the total size in bytes of a module's loader and WebAssembly code after `gzip -9`.
pub fn gzipped_size(assets: &Assets, module: &str) -> Result<usize> {
    [".js", WASM].iter().try_fold(0, |sum, suffix| {
        let bytes = files::read(&assets.dir.join(FOLDER).join(format!("{module}{suffix}")))?;
        Ok(sum + files::gzip(&bytes, Compression::best())?.len())
    })
}
