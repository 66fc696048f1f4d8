//! Reports a run in which a Byzantine replica's forgery is not put to the test.
//!
//! A read takes the newest version that it believes, so only a forgery with the newest version
//! tests it. By default, the forged version is fixed. A write that believes this version picks a
//! higher one, and the forgery is then *outranked* for the rest of the run.

use super::report::ClusterReport;
use figure::{Cure, Explanation, Headline, Tone};
use i18n::tr;
use protocols::store::register::Forgery;
use protocols::store::register::invariants::NOTHING_FORGED;

impl ClusterReport<'_> {
    /// Returns the forgery that the latest read with a forged reply faced.
    fn last_forgery(&self) -> Option<Forgery> {
        let mut forgeries = self.record.forgeries.iter();
        forgeries.rfind(|(at, _)| *at <= self.now).map(|&(_, forgery)| forgery)
    }

    /// Returns the reason why the run's forgery is not tested, or `None` if it is or there is none.
    pub fn untested_forgery(&self) -> Option<&'static str> {
        match self.last_forgery() {
            None => self.has_forger.then(|| {
                tr!("No read has had to choose between a forged value and a real one so far.")
            }),
            Some(Forgery::Outranked) => Some(tr!(
                "A write picked a version above the forged one, so later reads never had to \
                 outvote a forgery."
            )),
            Some(Forgery::Newest) => None,
        }
    }

    /// Returns true if a write has outranked the forgery before any replica accepted it.
    fn has_outranked_forgery(&self) -> bool {
        self.last_forgery() == Some(Forgery::Outranked)
            && self
                .invariants()
                .all(|verdict| verdict.id != NOTHING_FORGED.id || verdict.holds_or_waits())
    }

    /// Replaces a result that holds only because the forgery is not tested.
    pub fn unless_forgery_untested(&self, result: Headline) -> Headline {
        match self.untested_forgery() {
            Some(reason) if result.tone == Tone::Holds => {
                Headline::new(Tone::Measured, tr!("Forgery not tested"), reason)
                    .explained_by(NOTHING_FORGED.id)
            }
            _ => result,
        }
    }

    /// Explains an outranked forgery, and offers the parameter `adaptive`.
    pub fn explain_outranked_forgery(&self) -> Option<Explanation> {
        self.has_outranked_forgery().then(|| Explanation {
            cause: tr!(
                "The forged version is fixed in this run. A real Byzantine replica could keep \
                    its version above every write."
            )
            .to_owned(),
            cure: Some(Cure {
                label: tr!("Make the forgery adaptive"),
                settings: vec![("adaptive", "on".to_owned())],
            }),
        })
    }
}
