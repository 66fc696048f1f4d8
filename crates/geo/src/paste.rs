//! Conversion of a table that the user pasted or dropped into a matrix of round-trip times.

use crate::matrix::IN_REGION;
use crate::table::Table;
use crate::{Matrix, Medium, Region, Rtt, Source};

/// The maximum number of regions in a matrix that the user provides.
pub const REGIONS_MAX: usize = 15;

/// More problems are counted, not told.
const TOLD_MAX: usize = 8;
/// Longer round trips are taken for mistakes.
pub const RTT_MAX_MS: u32 = 60_000;

/// An incomplete matrix: the region names, and the round-trip times that the input provided.
pub(crate) struct PartialMatrix {
    pub names: Vec<String>,
    pub rtts: Vec<Vec<Option<Rtt>>>,
}

impl Matrix {
    /// Parses a square table of round-trip times in milliseconds. The first row and the first
    /// column name 2 to 15 regions. Each row holds the round trips that start in its region.
    ///
    /// Cells are separated by tabs, semicolons, commas or spaces. A missing direction is copied
    /// from the opposite direction, so a triangular table is enough. Returns the matrix, if the
    /// table is usable, and a list of warnings. A warning about a cell names its row and column.
    #[must_use]
    pub fn from_table(text: &str) -> (Option<Self>, Vec<String>) {
        let (matrix, mut issues) = Self::read(text);
        if let Some(matrix) = &matrix {
            issues.extend(matrix.faster_than_light());
        }
        if issues.len() > TOLD_MAX {
            let more = issues.len() - TOLD_MAX;
            issues.truncate(TOLD_MAX);
            issues.push(format!("There are {more} more problems of this kind."));
        }
        (matrix, issues)
    }

    /// Parses a table like [`Matrix::from_table`], without the speed-of-light check and without a
    /// limit on the number of warnings.
    pub(crate) fn read(text: &str) -> (Option<Self>, Vec<String>) {
        let Some(table) = Table::read(text) else {
            let what = "This is not a table of round-trip times: the first row and the first \
                        column must name the same regions.";
            return (None, vec![what.to_owned()]);
        };
        let mut issues = Vec::new();
        let pairs = pairs(&table, &mut issues);
        (pairs.complete(&mut issues), issues)
    }

    /// What is said of a round trip that no signal could make.
    fn faster_than_light(&self) -> Option<String> {
        let count = self.regions().len();
        let pairs = (0..count * count).map(|at| (at / count, at % count));
        let floor = |from, to| Some(self.min_delay(from, to, Medium::Vacuum)?.rtt());
        let too_fast = |&(from, to): &(usize, usize)| {
            floor(from, to).is_some_and(|floor| self.rtt(from, to) < floor)
        };
        let (from, to) = pairs.filter(|(from, to)| from != to).find(too_fast)?;
        let (rtt, floor) = (self.rtt(from, to), floor(from, to)?.as_us() / 1_000);
        let [from, to] = [from, to].map(|at| &self.regions()[at].name);
        Some(format!(
            "{from} to {to}: {rtt} ms is less than the {floor} ms that light needs for the round \
             trip. Are these one-way delays?"
        ))
    }
}

/// The regions of a table: its rows, then columns that are no row.
fn pairs(table: &Table, issues: &mut Vec<String>) -> PartialMatrix {
    let mut names: Vec<String> = Vec::new();
    let place = |names: &[String], name: &str| {
        names.iter().position(|known| known.eq_ignore_ascii_case(name))
    };
    let is_column = |name: &str| place(&table.columns, name).is_some();
    let has_cells = |cells: &[String]| cells.iter().any(|cell| !cell.is_empty());
    let rows = table.rows.iter().filter(|(name, cells)| is_column(name) || has_cells(cells));
    let rows = rows.map(|(name, _)| name);
    for name in rows.chain(&table.columns).filter(|name| !name.is_empty()) {
        if place(&names, name).is_none() {
            names.push(name.clone());
        }
    }
    if names.len() > REGIONS_MAX {
        let count = names.len();
        issues
            .push(format!("The table has {count} regions; only the first {REGIONS_MAX} are used."));
        names.truncate(REGIONS_MAX);
    }
    let mut rtts = vec![vec![None; names.len()]; names.len()];
    for (row, cells) in &table.rows {
        for (column, cell) in table.columns.iter().zip(cells) {
            let (Some(from), Some(to)) = (place(&names, row), place(&names, column)) else {
                continue;
            };
            match milliseconds(cell) {
                Ok(rtt) if rtts[from][to].is_none() => rtts[from][to] = rtt,
                Ok(_) => issues.push(format!(
                    "Row {row}, column {column} appears twice; the first value is used."
                )),
                Err(why) => issues.push(format!("Row {row}, column {column}: \"{cell}\" {why}.")),
            }
        }
    }
    PartialMatrix { names, rtts }
}

impl PartialMatrix {
    /// Builds the matrix, copying each missing direction from the opposite direction. Regions are
    /// dropped until every pair has a time. Returns `None` if fewer than two regions remain.
    pub fn complete(mut self, issues: &mut Vec<String>) -> Option<Matrix> {
        while let Some((at, other)) = self.least_known() {
            let [out, other] = [at, other].map(|at| self.names[at].clone());
            issues.push(format!(
                "There is no round-trip time between {other} and {out}, so {out} is left out."
            ));
            self.names.remove(at);
            self.rtts.remove(at);
            for row in &mut self.rtts {
                row.remove(at);
            }
        }
        if self.names.len() < 2 {
            issues.push("A matrix needs at least 2 regions.".to_owned());
            return None;
        }
        let regions = self.names.iter().map(|name| Region::named(name)).collect();
        let rtt = |from: usize, to: usize| self.rtts[from][to].or(self.rtts[to][from]);
        Some(Matrix::new(regions, Source::Pasted, |from, to| rtt(from, to).unwrap_or(IN_REGION)))
    }

    /// The region that lacks the most others, the last of equals, with one that it lacks.
    fn least_known(&self) -> Option<(usize, usize)> {
        let lacks = |at: usize, other: usize| {
            at != other && self.rtts[at][other].or(self.rtts[other][at]).is_none()
        };
        let all = 0..self.names.len();
        let lacking = |at: usize| all.clone().filter(move |&other| lacks(at, other));
        let worst = all.clone().max_by_key(|&at| lacking(at).count())?;
        Some((worst, lacking(worst).next()?))
    }
}

/// Parses a cell as a round-trip time in milliseconds, with a decimal point or comma. Returns
/// `None` for an empty cell, a dash, `n/a` or 0, which fill the unused half of a triangular table.
pub(crate) fn milliseconds(cell: &str) -> Result<Option<Rtt>, &'static str> {
    let number = cell.trim();
    let number = number.strip_suffix("ms").unwrap_or(number).trim_end();
    if number.chars().all(|c| matches!(c, '-' | '–' | '—')) || number.eq_ignore_ascii_case("n/a")
    {
        return Ok(None);
    }
    let (whole, part) = number.split_once(['.', ',']).unwrap_or((number, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() && part.is_empty() || !digits(whole) || !digits(part) {
        return Err("is not a number of milliseconds");
    }
    let whole: u32 = if whole.is_empty() { Ok(0) } else { whole.parse() }.unwrap_or(u32::MAX);
    if whole >= RTT_MAX_MS {
        return Err("is more than a minute");
    }
    // Thousandths are kept, the rest is rounded.
    let part = part
        .bytes()
        .chain(*b"0000")
        .take(4)
        .fold(0, |sum, digit| sum * 10 + u32::from(digit - b'0'));
    let us = whole * 1_000 + (part + 5) / 10;
    Ok((us > 0).then_some(Rtt::us(us)))
}
