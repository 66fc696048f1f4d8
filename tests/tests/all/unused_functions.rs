//! Finds the public functions that have no caller, which the compiler cannot see across crates.
//!
//! The search compares names in the source text. It therefore misses an unused function if
//! another function of the same name has a caller. A test counts as a caller, and a comment does not.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The methods of `Spec` that a declaration of parameters calls through a macro, by their bare names.
const CALLED_BY_MACRO: [&str; 7] =
    ["advanced", "auto", "fixed_by", "link_from", "or_when", "unless", "unlisted"];

#[test]
fn every_public_function_has_a_caller() {
    let root = xtask::root();
    let rust = ["crates", "tests", "web"].map(|it| sources(&root.join(it), "rs")).concat();
    let scripts = sources(&root.join("web/js"), "js");
    let unused = unused_functions(&rust, &scripts);
    assert_eq!(unused, [""; 0], "delete these functions");
}

#[test]
fn only_calls_count_as_callers() {
    let library = "
        pub fn passed() {}
        pub fn mentioned() {} // See mentioned().
        impl Type {
            pub fn called(&self) {}
            pub fn named(&self) {}
            pub const fn field(&self) -> u8 { self.field }
            pub fn native(&self) {}
        }
        fn main() { it.called(); list.map(Type::named).map(passed); }";
    let module = "#[wasm_bindgen] impl Player { pub fn played() {} pub fn forgotten() {} }";
    let rust = [("library.rs".into(), library.into()), ("module.rs".into(), module.into())];
    let scripts = [("page.js".into(), "player.played(); other.native(); // forgotten".into())];
    assert_eq!(
        unused_functions(&rust, &scripts),
        [
            "library.rs: mentioned",
            "library.rs: field",
            "library.rs: native",
            "module.rs: forgotten"
        ]
    );
}

/// The path and the text of a file.
type Source = (PathBuf, String);

/// A name in the code, with the text of its line on both sides.
struct Word<'a> {
    before: &'a str,
    name: &'a str,
    after: &'a str,
}

impl Word<'_> {
    fn is_definition(&self) -> bool {
        self.before.ends_with("fn ")
    }

    fn is_public_definition(&self) -> bool {
        ["pub fn ", "pub const fn ", "pub async fn "].iter().any(|it| self.before.ends_with(it))
    }

    /// Returns true for a call or a path, and false for a field or a variable.
    fn is_call(&self) -> bool {
        self.after.starts_with('(') || self.after.starts_with("::<") || self.before.ends_with("::")
    }
}

/// Returns the file and the name of each public function without a caller.
fn unused_functions(rust: &[Source], scripts: &[Source]) -> Vec<String> {
    let (mut mentioned, mut called) = (BTreeSet::new(), BTreeSet::from(CALLED_BY_MACRO));
    let mut definitions = Vec::new();
    for (path, text) in rust {
        let has_exports = text.contains("#[wasm_bindgen");
        for word in words(text) {
            if word.is_public_definition() {
                definitions.push((path, has_exports, word));
            } else if !word.is_definition() {
                if word.is_call() { &mut called } else { &mut mentioned }.insert(word.name);
            }
        }
    }
    // A script can call a worker's method by a name in a string, so any mention counts.
    let in_scripts: BTreeSet<_> =
        scripts.iter().flat_map(|it| words(&it.1)).map(|it| it.name).collect();
    definitions.retain(|(_, has_exports, Word { name, after, .. })| {
        // A function without `self` can also be passed by its bare name.
        let is_method = after.split(',').next().is_some_and(|it| it.contains("self"));
        let has_caller = called.contains(name)
            || (!is_method && mentioned.contains(name))
            || (*has_exports && in_scripts.contains(name));
        !has_caller
    });
    definitions.iter().map(|(path, _, word)| format!("{}: {}", path.display(), word.name)).collect()
}

/// Returns the words of a text, except those in line comments.
fn words(text: &str) -> impl Iterator<Item = Word<'_>> {
    text.lines().flat_map(|line| {
        let code = line.trim_start();
        let code = if code.starts_with("//") { "" } else { code };
        let code = code.split_once(" // ").map_or(code, |(code, _)| code);
        let mut start = 0;
        let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '_';
        code.split_inclusive(is_separator).filter_map(move |piece| {
            let (before, rest) = code.split_at(start);
            start += piece.len();
            let (name, after) = rest.split_at(piece.trim_end_matches(is_separator).len());
            (!name.is_empty()).then_some(Word { before, name, after })
        })
    })
}

/// Returns the files below `folder` with this extension, except this file and its examples.
fn sources(folder: &Path, extension: &str) -> Vec<Source> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            found.extend(sources(&path, extension));
        } else if path.extension().is_some_and(|it| it == extension) && !path.ends_with(file!()) {
            let text = fs::read_to_string(&path).expect("a text");
            found.push((path, text));
        }
    }
    found
}
