//! The tables, each of which is one file in `content/reference/tables/`.

use crate::reference::files::load;
use crate::reference::runs::{self, Run};
use crate::reference::sources::{self, Source};
use serde::Deserialize;
use std::sync::LazyLock;

/// A table of the reference.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Table {
    /// Stable id.
    pub id: String,
    /// The heading.
    pub title: String,
    /// The introduction to the table.
    pub about: String,
    /// The column names.
    pub columns: Vec<String>,
    /// The rows.
    pub rows: Vec<Row>,
}

/// A row of a table.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Row {
    /// Stable id, unique within the table.
    pub id: String,
    /// One cell per column. The first cell names the row.
    pub cells: Vec<String>,
    /// An id for each of the leading cells that the row shares with other rows. The debugging form
    /// offers cells with the same id as one choice.
    #[serde(default)]
    pub shared: Vec<String>,
    /// The related misconception, quoted exactly from an erratum, or an empty string.
    #[serde(default)]
    pub misconception: String,
    /// The sources of the row. A file lists their names from `sources.toml`.
    #[serde(deserialize_with = "sources::by_names")]
    pub sources: Vec<&'static Source>,
    /// The runs that demonstrate the row. The list is empty if the claim cannot be simulated.
    /// A file lists their ids from `runs.toml`.
    #[serde(default, deserialize_with = "runs::by_ids")]
    pub runs: Vec<&'static Run>,
    /// The reason why the runs cannot measure part of the claim, or an empty string.
    #[serde(default)]
    pub unmeasured: String,
}

/// Returns the ten numbered tables, in order.
#[must_use]
pub fn numbered_tables() -> &'static [Table] {
    static TABLES: LazyLock<Vec<Table>> = LazyLock::new(|| {
        vec![
            load!("reference/tables/results.toml"),
            load!("reference/tables/evidence.toml"),
            load!("reference/tables/guarantees.toml"),
            load!("reference/tables/modes.toml"),
            load!("reference/tables/systems.toml"),
            load!("reference/tables/latency.toml"),
            load!("reference/tables/bounds.toml"),
            load!("reference/tables/detectors.toml"),
            load!("reference/tables/coins.toml"),
            load!("reference/tables/dualities-table.toml"),
        ]
    });
    &TABLES
}

/// Returns the table of debugging cases, which has a section of its own and no number.
#[must_use]
pub fn debugging_table() -> &'static Table {
    static TABLE: LazyLock<Table> = LazyLock::new(|| load!("reference/tables/cases.toml"));
    &TABLE
}

/// Returns the numbered tables, followed by the table of debugging cases.
pub fn all_tables() -> impl Iterator<Item = &'static Table> {
    numbered_tables().iter().chain([debugging_table()])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::reference::files::parse;
    use std::collections::BTreeSet;

    #[test]
    fn each_row_fills_its_columns_and_has_a_source() {
        for Table { id, columns, rows, .. } in all_tables() {
            for row in rows {
                let anchor = format!("{id}-{}", row.id);
                assert_eq!(row.cells.len(), columns.len(), "{anchor}");
                assert!(row.cells.iter().all(|cell| !cell.is_empty()), "{anchor}");
                assert!(!row.sources.is_empty(), "{anchor}");
            }
        }
    }

    #[test]
    fn debugging_cases_share_exactly_their_equal_leading_cells() {
        let common =
            |a: &[String], b: &[String]| a.iter().zip(b).take_while(|(a, b)| a == b).count();
        let rows = &debugging_table().rows;
        for (index, row) in rows.iter().enumerate() {
            for other in &rows[..index] {
                let (ids, cells) =
                    (common(&row.shared, &other.shared), common(&row.cells, &other.cells));
                assert_eq!(ids, cells, "{} and {}", row.id, other.id);
            }
        }
    }

    #[test]
    fn every_result_bound_detector_and_coin_has_a_run() {
        for id in ["results", "bounds", "detectors", "coins"] {
            for row in &all_tables().find(|table| table.id == id).expect(id).rows {
                assert!(!row.runs.is_empty(), "{id}-{}", row.id);
            }
        }
    }

    #[test]
    fn the_anchors_of_tables_and_rows_are_unique() {
        let mut anchors = BTreeSet::new();
        for Table { id, rows, .. } in all_tables() {
            assert!(anchors.insert(id.clone()), "{id}");
            for row in rows {
                assert!(anchors.insert(format!("{id}-{}", row.id)), "{id}-{}", row.id);
            }
        }
    }

    #[test]
    fn every_file_is_loaded_and_named_after_its_table() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../content/reference/tables");
        let entries = std::fs::read_dir(folder).expect("the folder of the tables").flatten();
        let names = entries.map(|entry| entry.file_name().to_string_lossy().into_owned());
        let files: BTreeSet<_> = names.filter(|name| name.ends_with(".toml")).collect();
        assert_eq!(files, all_tables().map(|table| format!("{}.toml", table.id)).collect());
    }

    #[test]
    fn an_unknown_key_source_or_run_is_reported_with_its_file_and_line() {
        let row = "id = 'cap'\ncells = ['CAP']\nsources = ['Abadi 2012']\nruns = ['stale']";
        assert!(parse::<Row>("row.toml", row).is_ok());
        for (old, new, line, message) in [
            ("cells", "cels", "line 2", "unknown field `cels`"),
            ("2012", "1912", "line 3", "has no source named \"Abadi 1912\""),
            ("stale", "stail", "line 4", "has no run \"stail\""),
        ] {
            let error = parse::<Row>("row.toml", &row.replace(old, new)).expect_err(new);
            for part in ["content/row.toml", line, message] {
                assert!(error.contains(part), "{error}");
            }
        }
    }
}
