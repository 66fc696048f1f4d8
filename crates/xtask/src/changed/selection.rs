//! Chooses the tests that the changed areas need.

use super::area::Area;
use super::packages::Packages;
use super::test_source::TestSource;
use crate::test_programs::{Kind, Program};
use anyhow::Result;
use std::path::Path;

/// The extent to which a test must run. Each includes the previous one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Need {
    None,
    /// Its loops over the diagrams need only the changed ones.
    ForDiagrams,
    Whole,
}

/// The code by which a native test visits every diagram, or takes its links from the content or from a record.
const LOOPS: &[&str] = &[
    "includes_diagram",
    "compatibility/",
    "content/",
    "selected()",
    "in ENTRIES",
    "in catalogue::ENTRIES",
    "ENTRIES.iter().map",
    "ENTRIES.iter().f",
    "runs::",
];

/// The package whose native tests mostly run protocols without any diagram.
const SUITE: &str = "tests";

/// The crates through which a test of [`SUITE`] reaches a diagram.
const DIAGRAM_CRATES: [&str; 4] = ["catalogue", "content", "figure", "mdbook_bivalent"];

/// A package whose content opens only one diagram, and that diagram.
const DATABASES: (&str, &str) = ("crates/analyses/database-answers", "pacelc");

pub(super) struct Selection {
    areas: Vec<Area>,
    packages: Packages,
    all_diagrams: Vec<String>,
}

/// A test, with the folder of its package.
struct Test<'a> {
    package: &'a str,
    kind: Kind,
    source: TestSource,
}

impl Selection {
    pub(super) fn new(areas: Vec<Area>) -> Result<Self> {
        Ok(Self { areas, packages: Packages::read()?, all_diagrams: xtask::site::diagrams()? })
    }

    /// Returns the ids of the changed diagrams.
    pub(super) fn diagrams(&self) -> impl Iterator<Item = &str> {
        self.areas.iter().filter_map(|area| match area {
            Area::Diagram(id) => Some(id.as_str()),
            _ => None,
        })
    }

    /// Returns the id of the changed diagram, if the tests need the static images of no other.
    pub(super) fn only_diagram(&self) -> Option<&str> {
        match &self.areas[..] {
            [Area::Diagram(id)] | [Area::Diagram(id), Area::Untested] => Some(id),
            _ => None,
        }
    }

    /// Returns the programs once for each need, limited to the tests that have this need.
    pub(super) fn batches(&self, programs: &[Program]) -> Result<Vec<(Need, Vec<Program>)>> {
        let batch = |need| {
            let mut programs = programs.to_vec();
            for program in &mut programs {
                let (package, kind, folder) =
                    (program.package.clone(), program.kind, program.modules.clone());
                program.retain_tests(|name| {
                    let test =
                        Test { package: &package, kind, source: TestSource::read(&folder, name) };
                    self.need(&test) == need
                })?;
            }
            Ok((need, programs))
        };
        [Need::ForDiagrams, Need::Whole].into_iter().map(batch).collect()
    }

    fn need(&self, test: &Test<'_>) -> Need {
        self.areas.iter().map(|area| self.need_of(area, test)).max().unwrap_or(Need::None)
    }

    fn need_of(&self, area: &Area, test: &Test<'_>) -> Need {
        let uses = |folder: &str| self.packages.affected_by(folder).contains(test.package);
        let is_needed = match area {
            Area::Diagram(id) => {
                let is_needed = uses(&format!("crates/diagrams/{id}")) && self.belongs_to(test, id);
                return if is_needed { Need::ForDiagrams } else { Need::None };
            }
            Area::Package(folder) => test.kind == Kind::Browser || uses(folder),
            Area::Scripts => test.kind == Kind::Browser || test.source.mentions("web"),
            Area::Tests(file) if test.kind == Kind::Unit => {
                Path::new(file).starts_with(Path::new(test.package).join("src"))
            }
            Area::Tests(file) => test.source.files.iter().any(|it| it == Path::new(file)),
            Area::TestSupport(package) => test.package == package,
            Area::Data(word) => {
                test.kind == Kind::Unit && uses("crates/content") || test.source.mentions(word)
            }
            Area::Untested => false,
            Area::Unknown => true,
        };
        // The tests of the layout and the conventions read every file.
        let reads_all_files = test.source.files.first().is_some_and(|it| it.ends_with("tidy.rs"));
        if is_needed || reads_all_files { Need::Whole } else { Need::None }
    }

    /// Returns true if a test is one of a diagram's tests.
    fn belongs_to(&self, test: &Test<'_>, id: &str) -> bool {
        let source = &test.source;
        match test.kind {
            // A browser test costs seconds, and most of them only use a diagram to test a page.
            Kind::Browser => {
                let own = source.without_helpers();
                // The chapter's page loads every diagram, and needs the images of all.
                let opens_chapter = source.code.contains("read/");
                (own.names_diagram(id) || own.code.contains("selected()")) && !opens_chapter
            }
            _ if test.package == DATABASES.0 => id == DATABASES.1,
            Kind::Unit => true,
            Kind::Native => {
                let code = source.code.replace("ENTRIES.iter().find", "");
                let reaches_diagrams =
                    test.package != SUITE || DIAGRAM_CRATES.iter().any(|it| source.mentions(it));
                // A test that names no diagram is in doubt, because it may take its links from a file.
                let is_in_doubt = reaches_diagrams
                    && !self.all_diagrams.iter().any(|it| source.names_diagram(it));
                source.names_diagram(id) || LOOPS.iter().any(|it| code.contains(it)) || is_in_doubt
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CATALOGUE: &str = "crates/diagrams/catalogue";

    fn need(areas: &[Area], package: &str, kind: Kind, code: &str) -> Need {
        let source = TestSource {
            files: vec!["tests/all/a.rs".into()],
            code: code.to_owned(),
            function: code.to_owned(),
        };
        Selection::new(areas.to_vec()).expect("the packages").need(&Test { package, kind, source })
    }

    #[test]
    fn a_diagram_needs_its_own_tests_and_those_in_doubt() {
        let areas = [Area::Diagram("quorums".into())];
        for (package, kind, code, expected) in [
            ("crates/diagrams/quorums", Kind::Unit, "", Need::ForDiagrams),
            ("crates/diagrams/hol", Kind::Unit, "", Need::None),
            ("crates/engine/sim", Kind::Native, "\"quorums\"", Need::None),
            (CATALOGUE, Kind::Native, "run(\"quorums?n=3\")", Need::ForDiagrams),
            (CATALOGUE, Kind::Native, "run(\"hol?cc=bbr\")", Need::None),
            (CATALOGUE, Kind::Native, "for it in selected() { \"hol\" }", Need::ForDiagrams),
            (CATALOGUE, Kind::Native, "run(include_str!(LINKS))", Need::ForDiagrams),
            (SUITE, Kind::Native, "use protocols::raft;", Need::None),
            (SUITE, Kind::Browser, "open(\"quorums/\")", Need::ForDiagrams),
            (SUITE, Kind::Browser, "open(\"check/\")", Need::None),
        ] {
            assert_eq!(need(&areas, package, kind, code), expected, "{package}: {code}");
        }
    }

    #[test]
    fn a_kit_needs_the_whole_tests_of_its_users() {
        let areas = [Area::Diagram("hol".into()), Area::Package("crates/drawing/store-kit".into())];
        assert_eq!(need(&areas, CATALOGUE, Kind::Native, "selected()"), Need::Whole);
        assert_eq!(need(&areas, "crates/diagrams/cap", Kind::Unit, ""), Need::Whole);
        assert_eq!(need(&areas, SUITE, Kind::Browser, ""), Need::Whole);
        assert_eq!(need(&areas, "crates/engine/sim", Kind::Unit, ""), Need::None);
    }

    #[test]
    fn a_script_needs_the_browser_tests_and_the_tests_that_read_it() {
        let need = |kind, code| need(&[Area::Scripts], SUITE, kind, code);
        assert_eq!(need(Kind::Browser, ""), Need::Whole);
        assert_eq!(need(Kind::Native, "read(\"web/js/a.js\")"), Need::Whole);
        assert_eq!(need(Kind::Native, "selected()"), Need::None);
    }
}
