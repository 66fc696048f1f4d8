//! Rules about the source tree: allowed dependencies, file lengths and ARCHITECTURE.md's paths.

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The pure crates, each with the workspace crates that it may depend on. For example, a protocol
/// cannot inspect the simulator, and the simulator cannot favour a protocol.
const CORE: [(&str, &str); 26] = [
    ("i18n", "i18n-macro"),
    ("machine", ""),
    ("input", "i18n"),
    ("geo", "i18n input"),
    ("params", "i18n"),
    ("scene", "i18n"),
    ("svg", "scene"),
    ("protocols", "machine"),
    ("sim", "machine"),
    ("consistency", "i18n input machine"),
    ("model-checker", "i18n machine"),
    ("checked-models", "consistency model-checker i18n machine params protocols"),
    ("figure", "consistency i18n machine params scene sim svg"),
    ("diagram-kit", "figure i18n machine protocols scene sim"),
    ("store-kit", "consistency diagram-kit figure geo i18n machine params protocols scene sim"),
    ("database-models", "i18n machine params protocols store-kit"),
    ("catalogue", "diagram-kit figure machine protocols sim store-kit"),
    ("po-files", "i18n scene"),
    ("content", "challenge-format figure i18n machine params scene svg po-files database-format"),
    ("database-format", ""),
    (
        "database-answers",
        "consistency catalogue figure i18n input machine scenario database-format",
    ),
    ("challenge-format", "i18n"),
    ("script-adversary", "challenge-format consistency model-checker i18n machine scene sim"),
    ("scenario", "catalogue figure i18n machine params scene sim"),
    ("history-report", "consistency figure i18n input machine scene svg"),
    (
        "lab",
        "consistency catalogue model-checker figure history-report i18n input machine checked-models params scene svg",
    ),
];

/// The workspace crates that a diagram may depend on. No other diagram is among them.
const DIAGRAM: &str = "consistency diagram-kit model-checker figure geo i18n machine checked-models params protocols \
                       scene sim store-kit";

/// The crates of the diagram that has several. Each may depend on the listed ones, and on the
/// crates in [`DIAGRAM`].
const DIAGRAM_PARTS: [(&str, &str); 5] = [
    ("layers-diagram", "layers-map layers-scripted layers-shared layers-workbench"),
    ("layers-map", "layers-shared layers-workbench"),
    ("layers-scripted", "layers-shared"),
    ("layers-shared", ""),
    ("layers-workbench", "layers-shared"),
];

/// The other packages, which may use files, threads or a browser, with their allowed dependencies.
const PROGRAMS: [(&str, &str); 11] = [
    (
        "site",
        "consistency database-answers catalogue figure i18n lab content content machine mdbook-bivalent params \
         content scenario scene svg po-files",
    ),
    (
        "bivalent",
        "script-adversary challenge-format consistency catalogue model-checker figure geo history-report i18n input lab content \
         content machine checked-models params protocols content scenario scene server sim site svg \
         po-files database-answers mdbook-bivalent",
    ),
    (
        "mdbook-bivalent",
        "catalogue figure i18n input content content machine params content scenario scene svg \
         po-files",
    ),
    (
        "bivalent_web",
        "script-adversary challenge-format consistency catalogue figure geo history-report i18n input lab machine checked-models \
         params scenario scene svg database-answers",
    ),
    ("i18n-macro", ""),
    ("quick-pages", "content scenario site"),
    ("server", ""),
    ("sampling", ""),
    ("xtask", "sampling server"),
    ("bindgen-command", ""),
    (
        "suite",
        "script-adversary challenge-format consistency catalogue model-checker figure history-report i18n lab content content \
         machine checked-models params protocols content scenario scene sampling sim site svg po-files \
         xtask database-answers mdbook-bivalent",
    ),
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

/// The APIs that no crate in [`CORE`] may use: files, threads, sockets, clocks and the environment.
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

#[test]
fn packages_have_only_their_allowed_dependencies() {
    let packages = packages();
    let names = packages.iter().map(|package| text(&package["name"])).collect::<Vec<_>>();
    let diagrams = names.iter().filter(|name| is_diagram(name)).map(|it| (it.as_str(), DIAGRAM));
    let rules: BTreeMap<_, _> = CORE.into_iter().chain(PROGRAMS).chain(diagrams).collect();
    assert_eq!(rules.len(), packages.len(), "each package has one rule");
    for (name, package) in names.iter().zip(&packages) {
        let allowed = rules.get(name.as_str()).unwrap_or_else(|| panic!("no rule for {name}"));
        for dependency in
            dependencies(package).iter().filter(|dependency| names.contains(dependency))
        {
            let is_listed_diagram =
                name == "catalogue" && is_diagram(dependency) && dependency.ends_with("-diagram");
            let is_own_part = DIAGRAM_PARTS
                .iter()
                .any(|(user, parts)| user == name && parts.split(' ').any(|it| it == dependency));
            // An edit of a product must recompile only this diagram.
            let runs_products = name == "pacelc-diagram" && dependency == "database-models";
            assert!(
                is_listed_diagram
                    || is_own_part
                    || runs_products
                    || allowed.split(' ').any(|it| it == dependency),
                "{name} must not depend on {dependency}"
            );
        }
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
fn the_core_uses_no_impure_api() {
    for folder in folders(|name| is_diagram(name) || CORE.iter().any(|(core, _)| *core == name)) {
        for file in files(&folder.join("src"), &["rs"]) {
            let text = without_tests(&read(&file));
            for api in IMPURE_APIS {
                assert!(!text.contains(api), "{} mentions {api}", file.display());
            }
        }
    }
}

#[test]
fn the_diagrams_have_no_debug_assertion_that_their_profile_would_skip() {
    let folders = folders(|name| {
        ["diagram-kit", "catalogue", "database-models", "store-kit"].contains(&name)
    });
    for file in folders.iter().flat_map(|folder| files(folder, &["rs"])) {
        let text = read(&file).replace("figure::debug_assert_ok", "");
        assert!(!text.contains("debug_assert"), "{}", file.display());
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
    for folder in folders(|name| !is_diagram(name)) {
        let folder = folder.strip_prefix(root());
        let folder = format!("{}/", folder.expect("a folder of the workspace").display());
        assert!(quoted.contains(&folder.as_str()), "ARCHITECTURE.md does not name {folder}");
    }
}

/// Returns true for a diagram's crate, and for each of its parts.
fn is_diagram(package: &str) -> bool {
    DIAGRAM_PARTS.iter().any(|(part, _)| *part == package)
        || catalogue::ENTRIES.iter().any(|entry| package.strip_suffix("-diagram") == Some(entry.id))
}

/// Returns the folders of the packages whose names are selected.
fn folders(is_selected: impl Fn(&str) -> bool) -> Vec<PathBuf> {
    let selected = packages().into_iter().filter(|package| is_selected(&text(&package["name"])));
    selected
        .filter_map(|it| Some(Path::new(&text(&it["manifest_path"])).parent()?.into()))
        .collect()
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
