//! Formats the result of a sweep as a text table, CSV or JSON.
//!
//! A *setting* is one combination of the varied parameters. A [`Row`] summarizes its runs.

use super::option_error;
use crate::text::{Align, table};
use anyhow::Result;
use lab::sweep::{Outcomes, Plan, ResultOptions, Row, WorstCriterion, format_rounded};

/// The output options that `sweep` and `merge` share.
#[derive(clap::Args, Default, PartialEq, Eq)]
pub struct OutputArgs {
    /// Print only these metrics
    #[arg(long, value_name = "ID,ID...", value_delimiter = ',')]
    readout: Option<Vec<String>>,
    /// The verdict or metric that selects the worst run. For a metric, the
    /// largest value is the worst; write ID:min to select the smallest
    /// [default: the diagram's main verdict]
    #[arg(long, value_name = "ID", verbatim_doc_comment)]
    worst: Option<String>,
    /// Print CSV with one row per setting
    #[arg(long, conflicts_with = "json")]
    pub csv: bool,
    /// Print JSON with one object per setting
    #[arg(long)]
    pub json: bool,
}

impl OutputArgs {
    fn result_options(&self) -> ResultOptions {
        let ids = |ids: &Vec<String>| ids.iter().map(|id| id.trim().to_owned()).collect();
        ResultOptions {
            metrics: self.readout.as_ref().map(ids),
            worst: self.worst.as_deref().map(WorstCriterion::parse),
        }
    }

    /// Checks that the sweep has the requested metrics and verdicts.
    ///
    /// # Errors
    /// An option names a metric or verdict that the sweep does not have.
    pub fn check(&self, plan: &Plan) -> Result<()> {
        self.result_options().check(plan).map_err(option_error)
    }

    /// Formats the result.
    ///
    /// # Errors
    /// A link in the plan names an unknown diagram.
    pub fn format(&self, plan: &Plan, outcomes: &Outcomes) -> Result<String> {
        let options = self.result_options();
        let rows = options.rows(plan, outcomes)?;
        Ok(if self.json {
            serde_json::to_string(&options.result(plan, &rows))? + "\n"
        } else if self.csv {
            options.csv(plan, &rows)
        } else {
            format_text(plan, &options.worst_criterion(plan, 0), &rows)
        })
    }
}

/// Formats the result as text.
fn format_text(plan: &Plan, worst: &WorstCriterion, rows: &[Row<'_>]) -> String {
    let mut out = format!("{}, seeds {} to {}\n", plan.link, plan.seeds.start, plan.seeds.end - 1);
    for row in rows {
        let values = plan.vary.iter().zip(row.values);
        let setting: String = values.map(|((key, _), value)| format!("{key}={value}, ")).collect();
        out.push_str(&format!("\n{setting}n = {}\n", row.n));
        row.summary().iter().for_each(|sentence| out.push_str(&format!("  {sentence}\n")));
        out.push_str(&metric_table(row));
        out.push_str(&verdict_table(row));
        if let Some(run) = &row.worst {
            out += &format!("  worst run ({} {}):\n    {}\n", worst.id, run.description, run.link);
        }
    }
    out
}

fn metric_table(row: &Row<'_>) -> String {
    let header = ["  metric", "mean", "± 95 %", "p50", "p99", "", "runs"];
    let mut rows = vec![header.map(str::to_owned).to_vec()];
    for (column, summary) in &row.metrics {
        let mut cells = vec![format!("  {}", column.label)];
        let dash = |cell: String| if cell.is_empty() { "\u{2013}".to_owned() } else { cell };
        cells.extend(format_rounded(summary.statistics).map(dash));
        // A metric without a value has no unit.
        cells.push(summary.statistics.map_or_default(|_| column.unit.clone()));
        cells.push(summary.n.to_string());
        rows.push(cells);
    }
    let numbers = [Align::Right; 4];
    table(&[&[Align::Left][..], &numbers, &[Align::Left, Align::Right]].concat(), &rows)
}

fn verdict_table(row: &Row<'_>) -> String {
    let header = ["  verdict", "holds", "violated", "unknown"];
    let mut rows = vec![header.map(str::to_owned).to_vec()];
    for (column, counts) in &row.verdicts {
        let mut cells = vec![format!("  {}", column.label)];
        cells.extend(counts.map(|count| count.to_string()));
        rows.push(cells);
    }
    table(&[Align::Left, Align::Right, Align::Right, Align::Right], &rows)
}
