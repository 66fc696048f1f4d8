//! The chapter's reference: ten tables, 25 insights, seven dualities, and their sources.
//!
//! Each claim that can be simulated links to a run with an expected result, and a test checks that
//! result.

mod agreement;
mod debugging;
mod dualities;
mod evidence;
mod further_sources;
mod insights;
mod results;
mod runs;
mod sources;
mod systems;

pub use debugging::DEBUGGING;
pub use dualities::DUALITIES;
pub use insights::INSIGHTS;
pub use runs::BOARD;

use std::collections::BTreeSet;

/// A cited paper or piece of documentation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Source {
    /// The authors and year, as cited.
    pub name: &'static str,
    /// The title.
    pub title: &'static str,
    /// The venue of publication.
    pub place: &'static str,
    /// The URL of a paper. This is its DOI if it has one.
    pub page: Option<&'static str>,
}

impl Source {
    const fn at(self, page: &'static str) -> Self {
        Self { page: Some(page), ..self }
    }

    /// Returns the URL of the paper, RFC or vendor documentation, or else the URL of a search for
    /// the title.
    #[must_use]
    pub fn url(&self) -> String {
        if let Some(page) = self.page {
            return page.to_owned();
        }
        if let Some(number) = self.name.strip_prefix("RFC ") {
            return format!("https://www.rfc-editor.org/rfc/rfc{number}");
        }
        let words = self.title.split(|letter: char| !letter.is_ascii_alphanumeric());
        let words: Vec<_> = words.filter(|word| !word.is_empty()).collect();
        format!("https://scholar.google.com/scholar?q={}", words.join("+"))
    }
}

/// A run of a diagram that demonstrates a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Run {
    /// A description of the run.
    pub words: &'static str,
    /// The link that opens the run.
    pub link: &'static str,
    /// The main result that the description names. Pages display this verdict or metric.
    pub shows: Expectation,
    /// The other results that the run must have for the description to be true.
    pub also: &'static [Expectation],
    /// Text that the main verdict's explanation must contain, or an empty string. It identifies the
    /// cause if the verdict can be violated in several ways.
    pub reason: &'static str,
    /// The id of the view to open, if it is not the diagram's first view.
    pub view: Option<&'static str>,
}

impl Run {
    const fn and(self, also: &'static [Expectation]) -> Self {
        Self { also, ..self }
    }

    const fn because(self, reason: &'static str) -> Self {
        Self { reason, ..self }
    }

    const fn seen_in(self, view: &'static str) -> Self {
        Self { view: Some(view), ..self }
    }

    /// Returns the description, followed by the expected label or measurement if there is one.
    #[must_use]
    pub fn sentence(&self) -> String {
        match self.shows {
            Expectation::Says(_, text) | Expectation::Reads(_, text) => {
                format!("{}: {text}", self.words)
            }
            Expectation::Holds(_) | Expectation::Violated(_) => self.words.to_owned(),
        }
    }

    /// Returns the URL of the run's page, relative to the site.
    #[must_use]
    pub fn page(&self) -> String {
        let (id, query) = self.link.split_once('?').unwrap_or((self.link, ""));
        format!("{id}/?{}", query.replace('%', "%25"))
    }
}

/// The expected result of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Expectation {
    /// The verdict with this id holds.
    Holds(&'static str),
    /// The verdict with this id is violated.
    Violated(&'static str),
    /// The verdict with this id has this label.
    Says(&'static str, &'static str),
    /// The metric with this id has this text, including its unit.
    Reads(&'static str, &'static str),
}

/// A row of a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// Stable id, unique within the table.
    pub id: &'static str,
    /// One cell per column. The first cell names the row.
    pub cells: &'static [&'static str],
    /// The related misconception, quoted exactly from an erratum, or an empty string.
    pub said: &'static str,
    /// The sources of the row.
    pub sources: &'static [Source],
    /// The runs that demonstrate the row. The list is empty if the claim cannot be simulated.
    pub runs: &'static [Run],
    /// The reason why the runs cannot measure part of the claim, or an empty string.
    pub unmeasured: &'static str,
}

const fn row(
    id: &'static str,
    cells: &'static [&'static str],
    said: &'static str,
    sources: &'static [Source],
    runs: &'static [Run],
) -> Row {
    Row { id, cells, said, sources, runs, unmeasured: "" }
}

impl Row {
    const fn but(self, unmeasured: &'static str) -> Self {
        Self { unmeasured, ..self }
    }
}

/// A table of the reference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Table {
    /// Stable id.
    pub id: &'static str,
    /// The heading.
    pub title: &'static str,
    /// The introduction to the table.
    pub about: &'static str,
    /// The column names.
    pub head: &'static [&'static str],
    /// The rows.
    pub rows: &'static [Row],
}

/// An insight, with a question that tests the reader's understanding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Insight {
    /// The insight.
    pub thesis: &'static str,
    /// The reason why the insight is true or important.
    pub why: &'static str,
    /// An accurate mental model.
    pub model: &'static str,
    /// A question that applies the insight to another case.
    pub question: &'static str,
    /// The answer to the question.
    pub answer: &'static str,
    /// The sources of the insight.
    pub sources: &'static [Source],
    /// The runs that demonstrate the insight.
    pub runs: &'static [Run],
}

/// One side of a duality.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pole {
    /// The name of this side.
    pub name: &'static str,
    /// The consequences of choosing this side.
    pub words: &'static str,
    /// A run that chooses this side.
    pub run: Run,
}

/// A trade-off between two properties. The row with the same id in the last table states when the
/// trade-off applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Duality {
    /// Stable id.
    pub id: &'static str,
    /// The two sides. Their links differ in one parameter, so that a slider leads from one to the
    /// other.
    pub poles: [Pole; 2],
}

impl Duality {
    /// Returns the names of both poles as a title.
    #[must_use]
    pub fn title(&self) -> String {
        self.poles.map(|pole| pole.name).join(" \u{2194} ")
    }
}

/// The ten tables.
pub const TABLES: &[Table] = &[
    results::RESULTS,
    evidence::EVIDENCE,
    evidence::GUARANTEES,
    evidence::MODES,
    systems::SYSTEMS,
    systems::LATENCY,
    results::BOUNDS,
    agreement::DETECTORS,
    agreement::COINS,
    dualities::TABLE,
];

/// Returns every source that the tables, insights, tours, errata and glossary cite, sorted by name.
#[must_use]
pub fn cited() -> BTreeSet<&'static Source> {
    let rows = TABLES.iter().chain([&DEBUGGING]).flat_map(|table| table.rows);
    let all = rows.flat_map(|row| row.sources).chain(INSIGHTS.iter().flat_map(|it| it.sources));
    all.chain(further_sources::SOURCES).collect()
}

/// Returns the cited source with exactly this name, such as `Gilbert & Lynch 2002`.
#[must_use]
pub fn source_named(name: &str) -> Option<&'static Source> {
    cited().into_iter().find(|source| source.name == name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_are_as_many_as_the_page_says() {
        assert_eq!((TABLES.len(), INSIGHTS.len(), DUALITIES.len()), (10, 25, 7));
    }

    #[test]
    fn each_row_fills_its_columns_and_has_a_source() {
        for Table { id, head, rows, .. } in TABLES.iter().chain([&DEBUGGING]) {
            for row in *rows {
                let at = format!("{id}-{}", row.id);
                assert_eq!(row.cells.len(), head.len(), "{at}");
                assert!(row.cells.iter().all(|cell| !cell.is_empty()), "{at}");
                assert!(!row.sources.is_empty(), "{at}");
            }
        }
        assert!(INSIGHTS.iter().all(|it| !it.sources.is_empty() && !it.runs.is_empty()));
    }

    #[test]
    fn every_result_bound_detector_and_coin_has_a_run() {
        for row in [1, 7, 8, 9].iter().flat_map(|number| TABLES[number - 1].rows) {
            assert!(!row.runs.is_empty(), "{}", row.cells[0]);
        }
    }

    #[test]
    fn an_id_means_one_thing() {
        let mut ids = BTreeSet::new();
        for table in TABLES {
            assert!(ids.insert(table.id.to_owned()), "{}", table.id);
            for row in table.rows {
                assert!(ids.insert(format!("{}-{}", table.id, row.id)), "{}-{}", table.id, row.id);
            }
        }
    }

    #[test]
    fn the_last_table_has_a_row_for_each_duality() {
        let rows = TABLES.last().expect("tables").rows.iter().map(|row| row.id);
        assert!(rows.eq(DUALITIES.iter().map(|duality| duality.id)));
    }
}
