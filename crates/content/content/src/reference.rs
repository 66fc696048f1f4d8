//! Reads the glossary, `content/glossary.toml`, and the reference in `content/reference/`: ten
//! tables, 25 insights, seven dualities, and their sources. The site shows both at `chapter/`.
//!
//! Each claim that can be simulated links to a [`Run`] with an expected result, and
//! `crates/cli/tests/all/reference.rs` checks that result. This module never runs a simulation.
//!
//! The files are embedded at build time, and parsed on first use. A malformed file causes a panic
//! that names the file and the line.

mod dualities;
pub(crate) mod files;
mod glossary;
mod insights;
mod runs;
mod sources;
mod tables;

pub use dualities::{Duality, Pole, dualities};
pub use glossary::{Term, terms};
pub use insights::{Insight, insights};
pub use runs::{Expectation, Run, dashboard_run, runs};
pub use sources::{Source, source_named, sources};
pub use tables::{Row, Table, all_tables, debugging_table, numbered_tables};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_counts_match_the_headings_of_the_page() {
        assert_eq!((numbered_tables().len(), insights().len(), dualities().len()), (10, 25, 7));
    }

    #[test]
    fn the_last_table_has_a_row_for_each_duality() {
        let rows = numbered_tables().last().expect("tables").rows.iter().map(|row| &row.id);
        assert!(rows.eq(dualities().iter().map(|duality| &duality.id)));
    }

    #[test]
    fn every_run_is_used() {
        let mut used = vec![dashboard_run()];
        used.extend(all_tables().flat_map(|table| &table.rows).flat_map(|row| &row.runs));
        used.extend(insights().iter().flat_map(|insight| &insight.runs));
        used.extend(dualities().iter().flat_map(Duality::runs));
        for run in runs() {
            assert!(used.iter().any(|other| std::ptr::eq(*other, run)), "unused: {run:?}");
        }
    }
}
