//! A matrix of the reader's own, from a pasted or dropped table.

use crate::matrix::IN_REGION;
use crate::table::Table;
use crate::{Matrix, Medium, Region, Rtt, Source};

/// The most regions of a pasted matrix.
pub const REGIONS_MAX: usize = 15;

/// More problems are counted, not told.
const TOLD_MAX: usize = 8;
/// Longer round trips are taken for mistakes.
pub const RTT_MAX_MS: u32 = 60_000;

/// Names, and the round trip of each ordered pair that was given.
pub(crate) struct Pairs {
    pub names: Vec<String>,
    pub rtts: Vec<Vec<Option<Rtt>>>,
}

impl Matrix {
    /// Reads a square table of round-trip times in milliseconds, with the names of 2 to 15 regions in
    /// its first row and column; rows are where a round trip begins.
    ///
    /// Cells are parted by tabs, semicolons, commas or spaces. A direction that is missing is taken
    /// from the other one, so a triangle is enough. Beside the matrix stands what could not be taken
    /// as it was, each a sentence that names row and column.
    #[must_use]
    pub fn paste(text: &str) -> (Option<Self>, Vec<String>) {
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

    /// Reads the same, and believes what it says.
    pub(crate) fn read(text: &str) -> (Option<Self>, Vec<String>) {
        let Some(table) = Table::read(text) else {
            let what = "This is no table of round-trip times: the first row and the first column must name the same regions.";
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
        let floor = |from, to| Some(self.floor(from, to, Medium::Vacuum)?.rtt());
        let too_fast = |&(from, to): &(usize, usize)| {
            floor(from, to).is_some_and(|floor| self.rtt(from, to) < floor)
        };
        let (from, to) = pairs.filter(|(from, to)| from != to).find(too_fast)?;
        let (rtt, floor) = (self.rtt(from, to), floor(from, to)?.as_us() / 1_000);
        let [from, to] = [from, to].map(|at| &self.regions()[at].name);
        Some(format!(
            "{from} to {to}: light takes {floor} ms there and back, and {rtt} ms is less. Are these one-way delays?"
        ))
    }
}

/// The regions of a table: its rows, then columns that are no row.
fn pairs(table: &Table, issues: &mut Vec<String>) -> Pairs {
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
        issues.push(format!("Of {count} regions the first {REGIONS_MAX} are kept."));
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
                Ok(_) => issues
                    .push(format!("Row {row}, column {column} is there twice: the first counts.")),
                Err(why) => issues.push(format!("Row {row}, column {column}: \"{cell}\" {why}.")),
            }
        }
    }
    Pairs { names, rtts }
}

impl Pairs {
    /// The matrix, with missing directions taken from the other one, and without the regions that
    /// pairs in neither direction leave incomplete.
    pub fn complete(mut self, issues: &mut Vec<String>) -> Option<Matrix> {
        while let Some((at, other)) = self.least_known() {
            let [out, other] = [at, other].map(|at| self.names[at].clone());
            issues.push(format!("Nothing is known between {other} and {out}: {out} is left out."));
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

/// The round trip that a cell gives in milliseconds, with a point or a comma; none if it is empty, a
/// dash or 0, as in the other half of a triangle.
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
        return Err("is no number of milliseconds");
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
