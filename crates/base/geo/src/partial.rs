//! A matrix that a user provides, in which times may be missing.

use crate::matrix::IN_REGION;
use crate::{Matrix, Region, Rtt, Source};
use i18n::tr;

/// The maximum number of regions in a link, and therefore in a page.
pub const REGIONS_MAX: usize = 15;

/// The limit of a round-trip time, in milliseconds. Longer times are reported as mistakes.
pub const RTT_MAX_MS: u32 = 60_000;

/// The reason why a cell is not used as a round-trip time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum InvalidTime {
    NotANumber,
    TooLong,
}

impl InvalidTime {
    /// Returns the warning about a cell. `location` names its position.
    pub fn warning(self, location: &str, cell: &str) -> String {
        match self {
            Self::NotANumber => tr!("{location}: \"{cell}\" is not a number of milliseconds."),
            Self::TooLong => tr!("{location}: \"{cell}\" is more than a minute."),
        }
    }
}

/// An incomplete matrix: the region names, and the round-trip times that the input provided.
pub(crate) struct PartialMatrix {
    pub names: Vec<String>,
    pub rtts: Vec<Vec<Option<Rtt>>>,
}

impl PartialMatrix {
    /// Builds the matrix, copying each missing direction from the opposite direction. Regions are
    /// dropped until every pair has a time. Returns `None` if fewer than two regions remain.
    pub fn complete(mut self, warnings: &mut Vec<String>) -> Option<Matrix> {
        while let Some((index, other)) = self.least_complete_region() {
            let [dropped, other] = [index, other].map(|index| self.names[index].clone());
            warnings.push(tr!(
                "There is no round-trip time between {other} and {dropped}, so {dropped} is left \
                 out."
            ));
            self.names.remove(index);
            self.rtts.remove(index);
            for row in &mut self.rtts {
                row.remove(index);
            }
        }
        if self.names.len() < 2 {
            warnings.push(tr!("A matrix needs at least 2 regions.").to_owned());
            return None;
        }
        let regions = self.names.iter().map(|name| Region::named(name)).collect();
        let rtt = |from: usize, to: usize| self.rtts[from][to].or(self.rtts[to][from]);
        // Only times on the diagonal can still be missing.
        Some(Matrix::new(regions, Source::Pasted, |from, to| rtt(from, to).unwrap_or(IN_REGION)))
    }

    /// Returns the last of the regions with the most missing times, and a region to which it has
    /// none.
    fn least_complete_region(&self) -> Option<(usize, usize)> {
        let is_missing = |index: usize, other: usize| {
            index != other && self.rtts[index][other].or(self.rtts[other][index]).is_none()
        };
        let regions = 0..self.names.len();
        let missing_peers =
            |index: usize| regions.clone().filter(move |&other| is_missing(index, other));
        let worst = regions.clone().max_by_key(|&index| missing_peers(index).count())?;
        Some((worst, missing_peers(worst).next()?))
    }
}
