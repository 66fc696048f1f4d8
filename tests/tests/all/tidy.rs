//! Rules about the source tree: allowed dependencies, file lengths and ARCHITECTURE.md's paths.

mod source_lines;

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

/// The folders of the libraries, below `crates/`. A library may depend on its own folder and on the
/// earlier ones. The programs, which are all other packages, may also depend on each other.
const FOLDERS: [&str; 6] = ["base", "engine", "drawing", "diagrams", "content", "analyses"];

/// The packages with a stricter rule, and the packages and folders that each may depend on.
const STRICTER: [(&str, &str); 13] = [
    // A protocol cannot inspect its driver, and no driver or checker can favour a protocol.
    ("protocols", "machine"),
    ("sim", "machine"),
    ("consistency", "base/ machine"),
    ("model-checker", "base/ machine"),
    ("figure", "base/ consistency machine scene sim svg"),
    // A scene knows nothing of runs.
    ("scene", "base/"),
    ("svg", "scene"),
    // An edit of a diagram must not recompile these.
    ("content", "base/ machine figure scene svg po-files"),
    ("po-files", "base/ scene"),
    ("history-report", "base/ consistency machine figure scene svg"),
    ("script-adversary", "base/ consistency machine model-checker sim scene"),
    // `cargo xtask` must start before the libraries are compiled.
    ("xtask", "sampling server"),
    ("server", ""),
];

/// Crates whose modules may import each other. In `figure`, a `Diagram` names its `Entry`, and the
/// entry starts a `Figure` of that diagram.
const MAY_HAVE_CYCLES: [&str; 1] = ["figure"];

/// The crates that embed the files in `content/`, and the parser of those files.
const CONTENT: [&str; 3] = ["content", "site", "toml"];

/// Libraries that only `web` may depend on.
const BROWSER: [&str; 5] =
    ["wasm-bindgen", "web-sys", "js-sys", "serde-wasm-bindgen", "console_error_panic_hook"];

/// Libraries that only `scene` may depend on, because all charts are drawn there.
const CHARTS: [&str; 2] = ["plotters", "plotters-backend"];

/// The APIs that no library may use: files, threads, sockets, clocks and the environment.
const IMPURE_APIS: [&str; 7] = [
    "std::fs",
    "std::net",
    "std::thread",
    "std::process",
    "SystemTime",
    "Instant::now",
    "std::env",
];

/// The most lines of a module, not counting its tests and line comments.
const MODULE_LINES_MAX: usize = 500;

/// The folder of each package, by the package's name.
static PACKAGE_FOLDERS: LazyLock<BTreeMap<String, PathBuf>> = LazyLock::new(|| {
    let folder = |package: &Value| Path::new(&text(&package["manifest_path"])).with_file_name("");
    packages().iter().map(|package| (text(&package["name"]), folder(package))).collect()
});

#[test]
fn a_folder_depends_only_on_the_folders_before_it() {
    for (user, used) in workspace_dependencies() {
        assert!(level(&used) <= level(&user), "{user} must not depend on {used}");
    }
}

#[test]
fn some_packages_depend_on_less_than_their_folder_may() {
    let edges = workspace_dependencies();
    for (name, allowed) in STRICTER {
        assert!(PACKAGE_FOLDERS.contains_key(name), "no package is called {name}");
        for (_, used) in edges.iter().filter(|(user, _)| user == name) {
            let folder = FOLDERS.get(level(used)).map(|folder| format!("{folder}/"));
            let is_allowed = |it: &str| it == used || Some(it) == folder.as_deref();
            assert!(allowed.split(' ').any(is_allowed), "{name} must not depend on {used}");
        }
    }
}

/// An edit of a diagram or of a database's model must recompile no other diagram.
#[test]
fn diagrams_do_not_depend_on_each_other() {
    for (user, used) in workspace_dependencies() {
        let lists_diagrams = user == "catalogue" || user == "bivalent_web";
        if diagram_of(&used).is_some() && !lists_diagrams {
            assert_eq!(diagram_of(&user), diagram_of(&used), "{user} must not depend on {used}");
        }
        assert!(used != "database-models" || user == "pacelc-diagram", "{user} depends on {used}");
    }
}

/// Editing a text must not recompile the diagrams, and no page should download a TOML parser.
#[test]
fn the_diagrams_and_the_webassembly_modules_do_not_depend_on_content() {
    let graph: BTreeMap<_, _> =
        packages().iter().map(|package| (text(&package["name"]), dependencies(package))).collect();
    let (mut pending, mut visited) = (vec!["catalogue", "bivalent_web"], BTreeSet::new());
    while let Some(name) = pending.pop() {
        for dependency in graph[name].iter().map(String::as_str) {
            assert!(!CONTENT.contains(&dependency), "{name} must not depend on {dependency}");
            if graph.contains_key(dependency) && visited.insert(dependency) {
                pending.push(dependency);
            }
        }
    }
}

#[test]
fn top_level_modules_form_no_cycles() {
    let mut cycles = Vec::new();
    // The modules of one diagram may import each other, like the parts of any top-level module.
    for package in packages().iter().filter(|package| !is_diagram(&text(&package["name"]))) {
        let name = text(&package["name"]);
        let source = PathBuf::from(text(&package["manifest_path"])).with_file_name("src");
        let mut imports = module_imports(&source);
        // Removing the modules that import no remaining module leaves those on or above a cycle.
        while let Some(leaf) = imports
            .iter()
            .find(|(_, imported)| imported.iter().all(|it| !imports.contains_key(it)))
            .map(|(module, _)| module.clone())
        {
            imports.remove(&leaf);
        }
        if !imports.is_empty() && !MAY_HAVE_CYCLES.contains(&name.as_str()) {
            cycles.push(format!("{name}: {imports:?}"));
        }
    }
    assert_eq!(cycles, [""; 0]);
}

#[test]
fn only_web_depends_on_browser_libraries() {
    for package in packages().iter().filter(|package| package["name"] != "bivalent_web") {
        for dependency in dependencies(package) {
            assert!(
                !BROWSER.contains(&dependency.as_str()),
                "{} must not depend on {dependency}",
                package["name"]
            );
        }
    }
}

#[test]
fn only_scene_depends_on_plotters() {
    for package in packages() {
        let dependencies = dependencies(&package);
        let count = CHARTS.iter().filter(|name| dependencies.iter().any(|it| it == **name)).count();
        let expected = if package["name"] == "scene" { CHARTS.len() } else { 0 };
        assert_eq!(count, expected, "the number of chart libraries in {}", package["name"]);
    }
}

#[test]
fn the_libraries_use_no_impure_api() {
    for folder in folders(|name| level(name) < FOLDERS.len()) {
        for file in files(&folder.join("src"), &["rs"]) {
            let text = without_tests(&read(&file));
            for api in IMPURE_APIS {
                assert!(!text.contains(api), "{} mentions {api}", file.display());
            }
        }
    }
}

#[test]
fn a_package_has_debug_assertions_exactly_if_its_profile_checks_them() {
    let workspace = read(&root().join("Cargo.toml"));
    for package in packages() {
        let name = text(&package["name"]);
        let folder = PathBuf::from(text(&package["manifest_path"])).with_file_name("src");
        let has_assertion =
            |file: &PathBuf| read(file).replace("debug_assert_ok", "").contains("debug_assert");
        let is_checked = workspace.lines().any(|line| {
            line.starts_with(&format!("{name} = ")) && line.contains("debug-assertions = true")
        });
        assert_eq!(files(&folder, &["rs"]).iter().any(has_assertion), is_checked, "{name}");
    }
}

/// Cargo would skip such tests silently, or compile a whole library again for no test.
#[test]
fn a_library_has_a_test_program_exactly_if_it_has_unit_tests() {
    for package in packages() {
        let targets = package["targets"].as_array().expect("targets");
        let Some(library) = targets.iter().find(|it| it["kind"][0] == "lib") else { continue };
        let folder = PathBuf::from(text(&library["src_path"])).with_file_name("");
        let has_tests = files(&folder, &["rs"]).iter().any(|it| read(it).contains("#[test]"));
        assert_eq!(library["test"], has_tests, "`[lib] test` of {}", package["name"]);
    }
}

#[test]
fn modules_are_short() {
    let modules = sources().into_iter().filter(|file| !file.ends_with("tests.rs"));
    let modules = modules.chain(files(&root().join("web"), &["js"]));
    let long = modules.filter_map(|file| {
        let lines = without_comments(&without_tests(&read(&file))).lines().count();
        (lines > MODULE_LINES_MAX).then(|| format!("{} has {lines} lines", file.display()))
    });
    assert_eq!(long.collect::<Vec<_>>(), [""; 0], "longer than {MODULE_LINES_MAX} lines");
}

#[test]
fn no_source_has_a_marker_of_unfinished_work() {
    // Written in two parts, so that this file does not find itself.
    let markers = [concat!("to", "do!("), concat!("unimple", "mented!("), concat!("FIX", "ME")];
    let markers = markers.into_iter().chain([concat!("TO", "DO")]);
    let markers = markers.collect::<Vec<_>>();
    for file in sources().into_iter().chain(files(&root().join("web"), &["js", "css", "html"])) {
        let text = read(&file);
        for marker in &markers {
            assert!(!text.contains(marker), "{} has {marker}", file.display());
        }
    }
}

#[test]
fn the_web_code_names_no_diagram() {
    let mentions = |text: &str, id: &str| {
        let is_id_char = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
        text.match_indices(id).any(|(at, _)| {
            let before = text[..at].chars().next_back();
            let after = text[at + id.len()..].chars().next();
            before.is_some_and(|c| "\"'`/.#".contains(c)) && !after.is_some_and(is_id_char)
        })
    };
    let sources = files(&root().join("web"), &["js", "css", "html", "rs"]);
    // This table is generated from the list of diagrams.
    for file in sources.into_iter().filter(|file| !file.ends_with("sketch-sizes.js")) {
        let text = without_tests(&read(&file));
        for entry in catalogue::ENTRIES {
            assert!(!mentions(&text, entry.id), "{} names `{}`", file.display(), entry.id);
        }
    }
}

#[test]
fn style_sheets_avoid_the_forms_that_webkit_ignores() {
    for file in files(&root().join("web/css"), &["css"]) {
        let (css, name) = (read(&file), file.display());
        for rest in css.split("text-decoration:").skip(1) {
            let value = rest.split([';', '}']).next().unwrap_or_default().trim();
            assert!(!value.contains(' '), "{name}: write text-decoration:{value} as longhands");
        }
        let [all, prefixed] = ["user-select:", "-webkit-user-select:"].map(|it| css.matches(it));
        assert_eq!(all.count(), 2 * prefixed.count(), "{name}: add -webkit-user-select");
    }
}

#[test]
fn the_architecture_page_names_every_package_and_only_existing_paths() {
    let page = read(&root().join("ARCHITECTURE.md"));
    let quoted = page.split('`').skip(1).step_by(2).collect::<Vec<_>>();
    let is_path = |word: &&str| {
        let top = word.split_once('/').map_or("", |(top, _)| top);
        ["content", "crates", "docs", "static", "tests", "web"].contains(&top)
            && !word.contains("ID")
    };
    for file in ["ARCHITECTURE.md", "docs/recipes.md", "docs/design.md"] {
        for path in read(&root().join(file)).split('`').skip(1).step_by(2).filter(is_path) {
            assert!(root().join(path).exists(), "{file} names {path}, which is not there");
        }
    }
    // The table of folders names each library without its path.
    for (name, folder) in PACKAGE_FOLDERS.iter().filter(|(name, _)| !is_diagram(name)) {
        let path = folder.strip_prefix(root()).expect("a folder of the workspace");
        let is_named = |word: &&str| match level(name) < FOLDERS.len() {
            true => word == name,
            false => Path::new(word) == path,
        };
        assert!(quoted.iter().any(is_named), "ARCHITECTURE.md does not name {name}");
    }
}

/// Returns the index of a package's folder in [`FOLDERS`]. A program comes after all of them.
fn level(package: &str) -> usize {
    let is_inside = |it| PACKAGE_FOLDERS[package].starts_with(root().join("crates").join(it));
    FOLDERS.iter().position(is_inside).unwrap_or(FOLDERS.len())
}

/// Returns the id of the diagram whose folder contains a package.
fn diagram_of(package: &str) -> Option<&'static str> {
    let mut ids = catalogue::ENTRIES.iter().map(|entry| entry.id);
    ids.find(|id| PACKAGE_FOLDERS[package].starts_with(root().join("crates/diagrams").join(id)))
}

fn is_diagram(package: &str) -> bool {
    diagram_of(package).is_some()
}

/// Returns the folders of the packages whose names are selected.
fn folders(is_selected: impl Fn(&str) -> bool) -> Vec<PathBuf> {
    PACKAGE_FOLDERS.iter().filter(|(name, _)| is_selected(name)).map(|it| it.1.clone()).collect()
}

/// Returns the names of each package and of each of its dependencies within the workspace.
fn workspace_dependencies() -> Vec<(String, String)> {
    let pairs = |package: &Value| {
        let user = text(&package["name"]);
        dependencies(package).into_iter().map(move |used| (user.clone(), used))
    };
    packages().iter().flat_map(pairs).filter(|it| PACKAGE_FOLDERS.contains_key(&it.1)).collect()
}

fn packages() -> Vec<Value> {
    let cargo = std::env::var("CARGO").unwrap_or_else(|_| "cargo".into());
    let args = ["metadata", "--no-deps", "--format-version", "1", "--offline"];
    let output = Command::new(cargo).args(args).current_dir(root()).output();
    let output = output.expect("cargo metadata runs");
    let metadata = serde_json::from_slice::<Value>(&output.stdout).expect("JSON");
    metadata["packages"].as_array().expect("packages").clone()
}

/// Returns the names of a package's dependencies, without its dev- and build-dependencies.
fn dependencies(package: &Value) -> Vec<String> {
    let all = package["dependencies"].as_array().expect("dependencies");
    let built = all.iter().filter(|dependency| dependency["kind"].is_null());
    built.map(|dependency| text(&dependency["name"])).collect()
}

/// Returns every Rust file of a library or program.
fn sources() -> Vec<PathBuf> {
    let manifests = packages();
    let manifests = manifests.iter().map(|package| PathBuf::from(text(&package["manifest_path"])));
    manifests.flat_map(|manifest| files(&manifest.with_file_name("src"), &["rs"])).collect()
}

/// Returns the files below `folder` with one of these extensions, sorted by name.
fn files(folder: &Path, extensions: &[&str]) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let entries =
        fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    for path in entries.map(|entry| entry.expect("an entry").path()) {
        if path.is_dir() {
            found.extend(files(&path, extensions));
        } else if path.extension().is_some_and(|e| extensions.iter().any(|known| e == *known)) {
            found.push(path);
        }
    }
    found.sort();
    found
}

/// Returns, for each top-level module below `source`, the other names that it reaches by `crate::`.
fn module_imports(source: &Path) -> BTreeMap<String, BTreeSet<String>> {
    let mut imports = BTreeMap::<_, BTreeSet<_>>::new();
    for file in files(source, &["rs"]).iter().filter(|file| !file.ends_with("tests.rs")) {
        let top = file.strip_prefix(source).ok().and_then(|path| path.iter().next());
        let module = top.unwrap_or_default().to_string_lossy().trim_end_matches(".rs").to_owned();
        if ["lib", "main", "bin"].contains(&module.as_str()) {
            continue;
        }
        let code = without_comments(&without_tests(&read(file)));
        let names = code.split("crate::").skip(1).flat_map(first_segments);
        let names: Vec<_> = names.filter(|name| *name != module).map(str::to_owned).collect();
        imports.entry(module).or_default().extend(names);
    }
    imports
}

/// Returns the first segment of the path that starts `code`, or of each path in a `{...}` group.
fn first_segments(code: &str) -> Vec<&str> {
    let paths = match code.strip_prefix('{') {
        Some(group) => group.split(';').next().unwrap_or_default().split(',').collect(),
        None => vec![code],
    };
    let ends_name = |c: char| !c.is_alphanumeric() && c != '_';
    paths.into_iter().filter_map(|path| path.trim_start().split(ends_name).next()).collect()
}

fn without_comments(text: &str) -> String {
    text.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

/// Returns a module's text up to its unit tests, which come last.
fn without_tests(text: &str) -> String {
    text.split("\n#[cfg(test)]\nmod ").next().unwrap_or_default().to_owned()
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

fn root() -> PathBuf {
    xtask::root()
}
