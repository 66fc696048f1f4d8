//! Decides which part of the project a changed file belongs to.

use super::git::Versions;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::Path;
use xtask::site::{SCENARIO_SUFFIX, is_diagram};
use xtask::stamp::before_unit_tests;

/// A part of the project, whose changes all need the same tests.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Area {
    /// The diagram with this id.
    Diagram(String),
    /// The code or the content of the package in this folder, which several diagrams may use.
    Package(String),
    /// The scripts and styles of the site.
    Scripts,
    /// A Rust file in which only tests have changed, and which offers nothing to other tests.
    Tests(String),
    /// A file that any test of the package in this folder may use.
    TestSupport(String),
    /// Data that only the tests which contain this word read.
    Data(&'static str),
    /// A file that no test reads.
    Untested,
    /// Any other file.
    Unknown,
}

/// The beginnings of the paths of data, each with the word by which its tests are recognised.
const DATA: &[(&str, &str)] = &[
    ("content/former-wordings.json", "zh-Hans"),
    ("content/translations/", "zh-Hans"),
    ("crates/cli/tests/all/bad_input.txt", "expect_file"),
    ("crates/cli/tests/all/sweep", "expect_file"),
    ("docs/scenario.svg", "expect_file"),
    ("tests/golden/", "golden"),
    ("tests/sketch-heights.tsv", "sketch-heights"),
    ("web/js/element/sketch-sizes.js", "sketch-sizes"),
];

/// The word by which the tests of the manual are recognised.
const MANUAL: &str = "docs";

const UNTESTED: [&str; 3] = ["docs/cap.gif", "docs/diagrams.png", "tests/page-sizes.tsv"];

/// The table of stops, which has a section for each diagram.
const STOPS: &str = "tests/stops.txt";

impl Area {
    /// Returns the areas of a changed file. Only the table of stops can have several.
    pub(super) fn of_change(file: &str, versions: &Versions) -> Vec<Self> {
        if file != STOPS {
            return vec![Self::of_file(file, versions)];
        }
        let [old, new] = [&versions.old, &versions.new].map(|table| sections(table));
        let ids: BTreeSet<_> = old.keys().chain(new.keys()).copied().collect();
        let area =
            |id: &str| if is_diagram(id) { Self::Diagram(id.into()) } else { Self::Data("stops") };
        ids.into_iter().filter(|id| old.get(id) != new.get(id)).map(area).collect()
    }

    fn of_file(file: &str, versions: &Versions) -> Self {
        let is_rust = file.ends_with(".rs");
        let data = DATA.iter().find(|(start, _)| file.starts_with(start) && !is_rust);
        if file.ends_with("Cargo.toml")
            || file.starts_with("crates/xtask/") && !is_test(file, versions)
        {
            Self::Unknown
        } else if UNTESTED.contains(&file) || file.starts_with("web/tests/") || is_example(file) {
            Self::Untested
        } else if is_rust && is_test(file, versions) {
            let offers_items = |code: &str| code.contains("\npub") || code.contains("macro_rules");
            let is_shared = file.ends_with("/main.rs") || file.starts_with("tests/src/");
            let is_helper = in_test_folder(file) && offers_items(&versions.new);
            match package_of(file) {
                Some(package) if is_shared || is_helper => Self::TestSupport(package),
                _ => Self::Tests(file.to_owned()),
            }
        } else if let Some(id) = diagram_of(file) {
            Self::Diagram(id.to_owned())
        } else if let Some((_, word)) = data {
            Self::Data(word)
        } else if file.ends_with(".md") && !file.starts_with("content/") {
            Self::Data(MANUAL)
        } else if file.starts_with("web/") && !is_rust {
            Self::Scripts
        } else if file.starts_with("content/") {
            Self::Package("crates/content/content".to_owned())
        } else if in_test_folder(file) {
            // The tests of several packages read the data in the top-level folder.
            Self::Unknown
        } else {
            package_of(file).map_or(Self::Unknown, Self::Package)
        }
    }
}

/// Returns true if the script checks read a file.
pub(super) fn is_script(file: &str) -> bool {
    let is_web = file.starts_with("web/") && !file.ends_with(".rs");
    is_web || file.ends_with(".js") || file.ends_with(".mjs")
}

fn is_example(file: &str) -> bool {
    file.contains("/examples/")
}

fn in_test_folder(file: &str) -> bool {
    file.split('/').any(|name| name == "tests" || name == "tests.rs")
}

fn is_test(file: &str, Versions { old, new }: &Versions) -> bool {
    in_test_folder(file) || before_unit_tests(old) == before_unit_tests(new) && old != new
}

/// Returns the folder of the package that contains a file.
fn package_of(file: &str) -> Option<String> {
    let mut folders =
        Path::new(file).ancestors().filter_map(Path::to_str).filter(|it| !it.is_empty());
    folders.find(|it| xtask::root().join(it).join("Cargo.toml").is_file()).map(str::to_owned)
}

/// Returns the id of the diagram to which a file belongs, if it belongs to one.
fn diagram_of(file: &str) -> Option<&str> {
    let id = match file.split('/').collect::<Vec<_>>()[..] {
        ["crates", "diagrams", id, _, ..] => id,
        ["web", "src", "bin", name] => name.strip_suffix(".rs")?.trim_end_matches(SCENARIO_SUFFIX),
        ["content", "lessons", name] => name.strip_suffix(".toml")?,
        ["content", "translations", _, name] => name.strip_suffix(".po")?,
        ["docs", name] => name.strip_prefix("diagram-")?.strip_suffix(".md")?,
        _ => return None,
    };
    is_diagram(id).then_some(id)
}

/// Returns the sections of the table of stops by their first line, which is a diagram's id.
fn sections(table: &str) -> BTreeMap<&str, &str> {
    table.split("\n# ").map(|section| section.split_once('\n').unwrap_or((section, ""))).collect()
}

/// Says which checks the area needs.
impl fmt::Display for Area {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Diagram(id) => write!(out, "the tests of the diagram {id} run"),
            Self::Package(folder) => write!(
                out,
                "any diagram may use {folder}, so the tests of all its users and all browser tests run"
            ),
            Self::Scripts => write!(out, "any page may use the scripts, so all browser tests run"),
            Self::Tests(_) => write!(out, "the tests in this file run"),
            Self::TestSupport(folder) => {
                write!(out, "other tests may use this file, so all tests of {folder} run")
            }
            Self::Data(word) => write!(out, "the tests that mention {word:?} run"),
            Self::Untested => write!(out, "no native test and no browser test reads this file"),
            Self::Unknown => write!(out, "the effect is unknown, so the full tier runs"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn areas(file: &str, old: &str, new: &str) -> Vec<Area> {
        Area::of_change(file, &Versions { old: old.into(), new: new.into() })
    }

    #[test]
    fn a_diagram_owns_its_code_its_texts_and_its_generated_files() {
        for file in [
            "crates/diagrams/evidence-cost/src/strip.rs",
            "web/src/bin/evidence-cost.rs",
            "content/lessons/evidence-cost.toml",
            "content/translations/zh-Hans/evidence-cost.po",
            "docs/diagram-evidence-cost.md",
        ] {
            assert_eq!(areas(file, "a", "b"), [Area::Diagram("evidence-cost".into())], "{file}");
        }
        let table = |line| format!("Header\n\n# cap\nA\n\n# hol\n{line}\n\n# modes\nC\n");
        assert_eq!(areas(STOPS, &table("B"), &table("b")), [Area::Diagram("hol".into())]);
    }

    #[test]
    fn shared_and_unknown_files_need_more() {
        let package = |folder: &str| Area::Package(folder.into());
        for (file, expected) in [
            ("crates/diagrams/catalogue/src/lib.rs", package("crates/diagrams/catalogue")),
            ("crates/drawing/store-kit/src/cluster.rs", package("crates/drawing/store-kit")),
            ("content/glossary.toml", package("crates/content/content")),
            ("web/src/bin/lab/main.rs", package("web")),
            ("web/js/figure/figure.js", Area::Scripts),
            ("content/translations/zh-Hans/figures.po", Area::Data("zh-Hans")),
            ("README.md", Area::Data(MANUAL)),
            ("crates/diagrams/cap/Cargo.toml", Area::Unknown),
            ("crates/xtask/src/site.rs", Area::Unknown),
            ("tests/steps.json", Area::Unknown),
            ("static/myst.mjs", Area::Unknown),
            ("a new file", Area::Unknown),
        ] {
            assert_eq!(areas(file, "a", "b"), [expected], "{file}");
        }
    }

    #[test]
    fn a_changed_test_needs_only_itself_unless_others_can_use_it() {
        let (unit, browser) = ("crates/drawing/scene/src/label.rs", "tests/tests/browser/hol.rs");
        let code = |test| format!("pub fn a() {{}}\n\n#[cfg(test)]\nmod tests {{ {test} }}\n");
        assert_eq!(areas(unit, &code("b"), &code("c")), [Area::Tests(unit.into())]);
        assert_eq!(areas(browser, "", "\nfn a() {}"), [Area::Tests(browser.into())]);
        assert_eq!(areas(browser, "", "\npub fn a() {}"), [Area::TestSupport("tests".into())]);
    }
}
