//! The result of a run that has no read to wait for.

use super::report::ClusterReport;
use figure::{Headline, Tone};
use i18n::tr;
use protocols::store::client::Op;
use scene::number;

/// Returns the state of the latest write, unless the run has a read.
pub fn headline(report: &ClusterReport<'_>) -> Option<Headline> {
    let mut all = report.operations().iter();
    let has_reads = all.clone().any(|it| matches!(it.op, Op::Read(_)));
    let write = all.rfind(|it| !has_reads && !it.is_initial && it.invoked <= report.now)?;
    let caveat = tr!("No read has tested the store's consistency.");
    Some(match write.ended.filter(|at| *at <= report.now) {
        None => Headline::new(Tone::Waiting, tr!("A write is still waiting"), caveat),
        Some(ended) if write.answered_by(ended) => {
            let time = number::duration((ended - write.invoked).as_us());
            Headline::new(Tone::Waiting, tr!("The write took {time}"), caveat)
        }
        Some(_) => Headline::new(Tone::Waiting, tr!("The write got no answer"), caveat),
    })
}
