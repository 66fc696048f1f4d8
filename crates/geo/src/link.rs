//! The encoding of a matrix in a link: `Virginia,Dublin,74,Singapore,229,166`.
//!
//! Each region's name is followed by the round-trip times from all earlier regions, in
//! milliseconds. `74/76` gives different times for the two directions. `Oslo:0.4` gives the
//! round-trip time within the region. Spaces are written as `_`, so that they need no escaping.

use crate::Matrix;
use crate::matrix::IN_REGION;
use crate::paste::{PartialMatrix, REGIONS_MAX, milliseconds};
use crate::table::name;
use std::fmt::Write;

impl Matrix {
    /// Encodes the matrix for a link.
    #[must_use]
    pub fn to_link(&self) -> String {
        let mut out = String::new();
        for (at, region) in self.regions().iter().enumerate() {
            out.push_str(if at == 0 { "" } else { "," });
            out.push_str(&region.name.replace(' ', "_"));
            let own = self.rtt(at, at);
            if own != IN_REGION {
                // Writing to a string does not fail.
                let _ = write!(out, ":{own}");
            }
            for before in 0..at {
                let (there, back) = (self.rtt(before, at), self.rtt(at, before));
                let _ = write!(out, ",{there}");
                if there != back {
                    let _ = write!(out, "/{back}");
                }
            }
        }
        out
    }

    /// Parses the output of [`Matrix::to_link`], or text written manually in the same form. Returns
    /// the matrix, if the text is usable, and warnings about the parts that were ignored.
    #[must_use]
    pub fn from_link(text: &str) -> (Option<Self>, Vec<String>) {
        let mut issues = Vec::new();
        let mut pairs =
            PartialMatrix { names: Vec::new(), rtts: vec![vec![None; REGIONS_MAX]; REGIONS_MAX] };
        let mut parts = text.split(',');
        let mut read = |part: &str, of: &str| {
            milliseconds(part).unwrap_or_else(|why| {
                issues.push(format!("{of}: \"{part}\" {why}."));
                None
            })
        };
        while pairs.names.len() < REGIONS_MAX
            && let Some(part) = parts.next()
        {
            let at = pairs.names.len();
            let (part, own) = part.split_once(':').unwrap_or((part, ""));
            let named = name(part);
            pairs.rtts[at][at] = read(own, &named);
            for before in 0..at {
                let given = parts.next().unwrap_or_default();
                let (there, back) = given.split_once('/').unwrap_or((given, ""));
                let of = format!("{} to {named}", pairs.names[before]);
                pairs.rtts[before][at] = read(there, &of);
                pairs.rtts[at][before] = read(back, &of);
            }
            pairs.names.push(named);
        }
        if parts.next().is_some() {
            issues.push(format!("A link holds at most {REGIONS_MAX} regions."));
        }
        (pairs.complete(&mut issues), issues)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Rtt;
    use proptest::prelude::*;

    #[test]
    fn a_link_can_be_read_and_written_by_hand() {
        let text = "Virginia,Dublin,74,South_Africa:0.4,226,178/179.5";
        let (matrix, issues) = Matrix::from_link(text);
        let matrix = matrix.expect("a matrix");
        assert_eq!((issues.len(), matrix.to_link().as_str()), (0, text));
        assert_eq!(matrix.rtt(1, 2), Rtt::us(178_000));
        assert_eq!(matrix.rtt(2, 1), Rtt::us(179_500));
        assert_eq!(matrix.rtt(2, 2), Rtt::us(400));
        assert!(matrix.regions()[1].place.is_some() && matrix.regions()[2].place.is_none());
    }

    #[test]
    fn a_bad_link_keeps_what_it_can() {
        let (matrix, issues) = Matrix::from_link("A,B,fast,C,10,20");
        assert_eq!(matrix.map(|matrix| matrix.regions().len()), Some(2));
        assert_eq!(issues.len(), 2, "{issues:?}");
        assert_eq!(Matrix::from_link("").0, None);
    }

    proptest! {
        #[test]
        fn any_text_is_read(text in ".{0,200}") {
            let _ = Matrix::from_link(&text);
            let _ = Matrix::from_table(&text);
        }

        #[test]
        fn what_is_written_is_read(
            us in prop::collection::vec(1u32..60_000_000, REGIONS_MAX * REGIONS_MAX),
            count in 2..=REGIONS_MAX,
            alike in any::<bool>(),
        ) {
            let names = (0..count).map(|at| format!("Region {at}")).collect();
            let rtt = |from: usize, to: usize| {
                let (low, high) = if alike { (from.min(to), from.max(to)) } else { (from, to) };
                Some(Rtt::us(us[low * REGIONS_MAX + high]))
            };
            let rtts = (0..count).map(|from| (0..count).map(|to| rtt(from, to)).collect()).collect();
            let matrix = PartialMatrix { names, rtts }.complete(&mut Vec::new()).expect("complete");
            let text = matrix.to_link();
            prop_assert_eq!(Matrix::from_link(&text), (Some(matrix), Vec::new()));
        }
    }
}
