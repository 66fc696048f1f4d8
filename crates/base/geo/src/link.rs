//! The encoding of a matrix in a link: `Virginia,Dublin,74,Singapore,229,166`.
//!
//! Each region's name is followed by the round-trip times from all earlier regions, in
//! milliseconds. `74/76` gives different times for the two directions. `Oslo:0.4` gives the
//! round-trip time within the region. Spaces are written as `_`, so that they need no escaping.

use crate::matrix::IN_REGION;
use crate::partial::{InvalidTime, PartialMatrix, REGIONS_MAX, RTT_MAX_MS};
use crate::{Matrix, Rtt};
use i18n::tr;
use std::fmt::Write;

/// The maximum length of a region's name in a link, in characters.
pub const NAME_MAX: usize = 24;

impl Matrix {
    /// Encodes the matrix for a link.
    #[must_use]
    pub fn to_link(&self) -> String {
        let mut out = String::new();
        for (index, region) in self.regions().iter().enumerate() {
            out.push_str(if index == 0 { "" } else { "," });
            out.push_str(&region.name.replace(' ', "_"));
            let local_rtt = self.rtt(index, index);
            if local_rtt != IN_REGION {
                // Writing to a string does not fail.
                let _ = write!(out, ":{local_rtt}");
            }
            for earlier in 0..index {
                let (forward, reverse) = (self.rtt(earlier, index), self.rtt(index, earlier));
                let _ = write!(out, ",{forward}");
                if forward != reverse {
                    let _ = write!(out, "/{reverse}");
                }
            }
        }
        out
    }

    /// Parses the output of [`Matrix::to_link`], or text written manually in the same form. Returns
    /// the matrix, if the text is usable, and warnings about the parts that were ignored.
    #[must_use]
    pub fn from_link(text: &str) -> (Option<Self>, Vec<String>) {
        let mut warnings = Vec::new();
        let mut matrix =
            PartialMatrix { names: Vec::new(), rtts: vec![vec![None; REGIONS_MAX]; REGIONS_MAX] };
        let mut parts = text.split(',');
        let mut read = |part: &str, location: &str| {
            parse_rtt(part).unwrap_or_else(|problem| {
                warnings.push(problem.warning(location, part));
                None
            })
        };
        while matrix.names.len() < REGIONS_MAX
            && let Some(part) = parts.next()
        {
            let index = matrix.names.len();
            let (name, local_rtt) = part.split_once(':').unwrap_or((part, ""));
            let region = normalize_name(name);
            matrix.rtts[index][index] = read(local_rtt, &region);
            for earlier in 0..index {
                let times = parts.next().unwrap_or_default();
                // An empty `reverse` reads as missing, and `complete` then copies `forward`.
                let (forward, reverse) = times.split_once('/').unwrap_or((times, ""));
                let location = tr!("{origin} to {region}", origin = matrix.names[earlier]);
                matrix.rtts[earlier][index] = read(forward, &location);
                matrix.rtts[index][earlier] = read(reverse, &location);
            }
            matrix.names.push(region);
        }
        if parts.next().is_some() {
            warnings.push(tr!("A link holds at most {limit} regions.", limit = REGIONS_MAX));
        }
        (matrix.complete(&mut warnings), warnings)
    }
}

/// Returns true for a character that becomes a space in a region's name.
pub(crate) fn is_name_separator(c: char) -> bool {
    c.is_whitespace() || c.is_control() || matches!(c, '_' | ',' | ':' | '/')
}

/// Normalizes a region name: replaces the separators that links use with spaces, and truncates the
/// result.
pub(crate) fn normalize_name(text: &str) -> String {
    let parts = text.split(is_name_separator);
    let parts = parts.filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ");
    parts.chars().take(NAME_MAX).collect::<String>().trim_end().to_owned()
}

/// Parses a part of a link as a round-trip time in milliseconds, with a decimal point or comma.
/// Returns `None` for an empty part, a dash, `n/a` or 0.
fn parse_rtt(cell: &str) -> Result<Option<Rtt>, InvalidTime> {
    let number = cell.trim();
    let number = number.strip_suffix("ms").unwrap_or(number).trim_end();
    if number.chars().all(|c| matches!(c, '-' | '–' | '—')) || number.eq_ignore_ascii_case("n/a")
    {
        return Ok(None);
    }
    let (whole, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
    let is_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let is_empty = whole.is_empty() && fraction.is_empty();
    if is_empty || !is_digits(whole) || !is_digits(fraction) {
        return Err(InvalidTime::NotANumber);
    }
    // Digits fail to parse only if they overflow.
    let whole_ms: u32 = if whole.is_empty() { 0 } else { whole.parse().unwrap_or(u32::MAX) };
    if whole_ms >= RTT_MAX_MS {
        return Err(InvalidTime::TooLong);
    }
    // Read four decimals, and round them to whole microseconds.
    let tenths_of_us = fraction
        .bytes()
        .chain(*b"0000")
        .take(4)
        .fold(0, |sum, digit| sum * 10 + u32::from(digit - b'0'));
    let us = whole_ms * 1_000 + (tenths_of_us + 5) / 10;
    Ok((us > 0).then_some(Rtt::us(us)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_manually_written_link_round_trips() {
        let text = "Virginia,Dublin,74,South_Africa:0.4,226,178/179.5";
        let (matrix, warnings) = Matrix::from_link(text);
        let matrix = matrix.expect("a matrix");
        assert_eq!((warnings.len(), matrix.to_link().as_str()), (0, text));
        assert_eq!(matrix.rtt(1, 2), Rtt::us(178_000));
        assert_eq!(matrix.rtt(2, 1), Rtt::us(179_500));
        assert_eq!(matrix.rtt(2, 2), Rtt::us(400));
        assert!(
            matrix.regions()[1].coordinates.is_some() && matrix.regions()[2].coordinates.is_none()
        );
    }

    #[test]
    fn an_invalid_link_keeps_its_valid_regions() {
        let (matrix, warnings) = Matrix::from_link("A,B,fast,C,10,20");
        assert_eq!(matrix.map(|matrix| matrix.regions().len()), Some(2));
        assert_eq!(warnings.len(), 2, "{warnings:?}");
        assert_eq!(Matrix::from_link("").0, None);
    }

    proptest! {
        #[test]
        fn parsing_never_panics(text in ".{0,200}") {
            let _ = Matrix::from_link(&text);
            let _ = crate::RttTable::read(&text);
        }

        #[test]
        fn any_matrix_round_trips_through_a_link(
            us in prop::collection::vec(1u32..60_000_000, REGIONS_MAX * REGIONS_MAX),
            count in 2..=REGIONS_MAX,
            is_symmetric in any::<bool>(),
        ) {
            let names = (0..count).map(|index| format!("Region {index}")).collect();
            let rtt = |from: usize, to: usize| {
                let (low, high) = if is_symmetric { (from.min(to), from.max(to)) } else { (from, to) };
                Some(Rtt::us(us[low * REGIONS_MAX + high]))
            };
            let rtts = (0..count).map(|from| (0..count).map(|to| rtt(from, to)).collect()).collect();
            let matrix = PartialMatrix { names, rtts }.complete(&mut Vec::new()).expect("complete");
            let text = matrix.to_link();
            prop_assert_eq!(Matrix::from_link(&text), (Some(matrix), Vec::new()));
        }
    }
}
