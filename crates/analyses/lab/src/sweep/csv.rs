//! The result of a sweep as CSV.
//!
//! Programs may read columns by position, so a released column never moves. Up to version 0.3.0,
//! the columns were the metrics, the verdicts and `worst`, in this order. The columns of every
//! later metric or verdict therefore follow `worst`. `csv-columns.tsv` lists the ids of both groups.

use super::{Plan, ResultOptions, Row, STATUSES, format_exact};
use params::Link;

const RELEASED_IDS: &str = include_str!("csv-columns.tsv");

/// The statistics of a metric, in the order of their columns.
const STATISTICS: [&str; 5] = ["n", "mean", "ci95", "p50", "p99"];

/// A group of adjacent columns. A metric or a verdict has its id.
#[derive(Clone, Copy)]
enum Group<'a> {
    Metric(&'a str),
    Verdict(&'a str),
    Worst,
}

impl Group<'_> {
    fn header(self) -> Vec<String> {
        match self {
            Self::Metric(id) => STATISTICS.map(|statistic| format!("{id}.{statistic}")).into(),
            Self::Verdict(id) => STATUSES.map(|status| format!("{id}.{}", status.as_str())).into(),
            Self::Worst => vec!["worst".to_owned()],
        }
    }

    /// Returns the group's cells, which are empty if the row lacks its metric or verdict.
    fn cells(self, row: &Row<'_>) -> Vec<String> {
        match self {
            Self::Metric(id) => {
                let found = row.metrics.iter().find(|(column, _)| column.id == id);
                let n = found.map_or_default(|(_, summary)| summary.n.to_string());
                let statistics = format_exact(found.and_then(|(_, summary)| summary.statistics));
                [n].into_iter().chain(statistics).collect()
            }
            Self::Verdict(id) => {
                let found = row.verdicts.iter().find(|(column, _)| column.id == id);
                let counts = found.map(|(_, counts)| counts.map(|count| count.to_string()));
                counts.unwrap_or_default().into()
            }
            Self::Worst => vec![row.worst.as_ref().map_or_default(|run| run.link.clone())],
        }
    }
}

/// Returns the rank of a metric's or a verdict's columns, or `None` if no release had them. Rank 0
/// precedes `worst`, and the other ranks follow it in ascending order.
#[must_use]
pub fn released_column_rank(diagram: &str, id: &str) -> Option<usize> {
    let line =
        RELEASED_IDS.lines().find_map(|line| line.strip_prefix(diagram)?.strip_prefix('\t'))?;
    let (before_worst, after_worst) = line.split_once('\t').unwrap_or((line, ""));
    if before_worst.split(' ').any(|released| released == id) {
        return Some(0);
    }
    after_worst.split(' ').position(|released| released == id).map(|index| index + 1)
}

impl ResultOptions {
    /// Returns the result as CSV, with a header line and one line per setting.
    #[must_use]
    pub fn csv(&self, plan: &Plan, rows: &[Row<'_>]) -> String {
        let groups = self.column_groups(plan);
        let mut header: Vec<String> = plan.vary.iter().map(|(key, _)| key.clone()).collect();
        header.push("n".to_owned());
        header.extend(groups.iter().flat_map(|group| group.header()));
        let cells = |row: &Row<'_>| {
            let mut cells = row.values.to_vec();
            cells.push(row.n.to_string());
            cells.extend(groups.iter().flat_map(|group| group.cells(row)));
            cells
        };
        let lines = [header].into_iter().chain(rows.iter().map(cells));
        lines.map(|cells| crate::csv(cells) + "\n").collect()
    }

    fn column_groups<'a>(&self, plan: &'a Plan) -> Vec<Group<'a>> {
        let metrics = plan.columns().into_iter().filter(|column| self.includes_metric(&column.id));
        let metrics = metrics.map(|column| Group::Metric(&column.id));
        let verdicts = plan.verdicts().into_iter().map(|column| Group::Verdict(&column.id));
        let mut groups: Vec<_> = metrics.chain(verdicts).chain([Group::Worst]).collect();
        let diagram = Link::parse(&plan.link).0.diagram;
        // The sort is stable, so the groups of rank 0 stay in their order, with `worst` last.
        machine::sort_by_key(&mut groups, |group| match group {
            Group::Metric(id) | Group::Verdict(id) => {
                released_column_rank(&diagram, id).unwrap_or(usize::MAX)
            }
            Group::Worst => 0,
        });
        groups
    }
}
