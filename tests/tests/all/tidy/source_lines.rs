//! Caps the total of source lines, so that growth is a decision.
//!
//! Comments and blank lines count too. Tests, examples, generated files and third-party code do not.

use super::{files, read, root};
use std::path::Path;

/// The most source lines.
const CAP: usize = 333_200;

/// The most lines by which the cap may exceed the count.
const SLACK_MAX: usize = 4_000;

const FOLDERS: [&str; 3] = ["crates", "static", "web"];

const EXTENSIONS: [&str; 6] = ["css", "html", "js", "mjs", "rs", "sh"];

/// The folders that are left out at any depth.
const EXCLUDED_FOLDERS: [&str; 3] = ["examples", "node_modules", "tests"];

#[test]
fn the_source_lines_are_just_below_their_cap() {
    let attributes = read(&root().join(".gitattributes"));
    let count: usize = FOLDERS
        .iter()
        .flat_map(|folder| files(&root().join(folder), &EXTENSIONS))
        .filter(|file| is_source(file.strip_prefix(root()).expect("a path inside"), &attributes))
        .map(|file| lines_without_tests(&read(&file)))
        .sum();
    assert!(
        count <= CAP,
        "The source has {count} lines, and its cap is {CAP}. Delete code, or raise `CAP` in a \
         commit that says what the lines buy. Never compress code to meet the cap."
    );
    assert!(
        CAP - count <= SLACK_MAX,
        "The source has {count} lines, and its cap of {CAP} is more than {SLACK_MAX} lines above \
         that. Lower `CAP`."
    );
}

#[test]
fn only_the_files_of_the_product_count() {
    let attributes = "/web/js/table.js linguist-generated\n/web/js/page.js !linguist-generated\n";
    for (path, expected) in [
        ("crates/a/src/lib.rs", true),
        ("crates/a/src/examples.rs", true),
        ("crates/a/src/fault_test.rs", true),
        ("web/js/page.js", true),
        ("crates/a/src/tests.rs", false),
        ("crates/a/src/option_tests.rs", false),
        ("crates/a/tests/all/main.rs", false),
        ("crates/a/examples/bench.rs", false),
        ("web/js/table.js", false),
        ("web/js/.#page.js", false),
        ("web/npm/node_modules/a/index.js", false),
    ] {
        assert_eq!(is_source(Path::new(path), attributes), expected, "{path}");
    }
}

#[test]
fn test_modules_do_not_count() {
    let product = "// A comment.\nfn a() {}\n\n";
    let declaration = "#[cfg(test)]\nmod tests;\n";
    let module = "#[cfg(test)]\nmod tests {\n    fn b() {}\n}\n";
    assert_eq!(lines_without_tests(product), 3);
    assert_eq!(lines_without_tests(&[product, module].concat()), 3);
    assert_eq!(lines_without_tests(&[product, declaration, product, module].concat()), 6);
}

/// Returns true if a file counts. `path` is relative to the repository, and `attributes` is the text
/// of `.gitattributes`, which names the generated files. Hidden files belong to editors and tools.
fn is_source(path: &Path, attributes: &str) -> bool {
    let is_excluded = |name: &str| {
        EXCLUDED_FOLDERS.contains(&name)
            || name.starts_with('.')
            || name == "tests.rs"
            || name.ends_with("_tests.rs")
    };
    let generated = format!("/{} linguist-generated", path.display());
    !path.iter().any(|name| is_excluded(&name.to_string_lossy()))
        && !attributes.lines().any(|line| line == generated)
}

/// Counts the lines of a file, except those of its test modules. Clippy ensures that an inline test
/// module comes last, but the declaration of a test file can be anywhere.
fn lines_without_tests(text: &str) -> usize {
    let (mut lines, mut count) = (text.lines().peekable(), 0);
    while let Some(line) = lines.next() {
        match lines.next_if(|next| line == "#[cfg(test)]" && next.starts_with("mod ")) {
            None => count += 1,
            Some(module) if module.ends_with(';') => {}
            Some(_) => break,
        }
    }
    count
}
