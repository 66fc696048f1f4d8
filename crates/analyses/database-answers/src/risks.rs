//! Finds the risks that a change of settings adds, so that a remedy can name them.

use crate::configuration::Configuration;
use crate::error::Error;
use crate::report::{Answer, Verdict};
use database_format::Question;
use figure::stepper::Reply;
use i18n::tr;

/// A write after the product has reacted to the crash of a server that does not lead.
const WRITE_AFTER_CRASH: &str =
    "wait 1s\nC crashes\nwait {failover}\nAlice writes 1 at A\nwait {failover}";

/// The extent to which an answer admits its anomaly, mildest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Exposure {
    None,
    Possible,
    WithSkew,
    Shown,
}

impl Configuration<'_> {
    /// Returns the risks that `changed` has and these settings lack, as noun phrases. The anomaly
    /// of the question `remedied` is left out.
    pub(crate) fn added_risks<'b>(
        &self,
        changed: &'b Self,
        remedied: Question,
    ) -> Result<Vec<&'b str>, Error> {
        let mut risks = Vec::new();
        for question in Question::ANOMALIES.into_iter().filter(|it| *it != remedied) {
            let before = self.exposure(&self.answer(question)?);
            if before == Exposure::Shown {
                continue;
            }
            let after = changed.exposure(&changed.answer(question)?);
            let present = self.caveats(question);
            let named = changed.caveats(question).into_iter().filter_map(|it| it.risk.as_deref());
            // A caveat names a possible anomaly more precisely.
            if after > before && (after > Exposure::Possible || named.clone().next().is_none()) {
                risks.extend(anomaly_name(question));
                continue;
            }
            risks.extend(
                named.filter(|risk| present.iter().all(|it| it.risk.as_deref() != Some(risk))),
            );
        }
        if !changed.writes_after_a_crash()? && self.writes_after_a_crash()? {
            risks.push(tr!("no writes while one server is down"));
        }
        Ok(risks)
    }

    /// Returns true if only a scenario with clock skew has shown an answer's anomaly.
    pub(crate) fn needs_skew(&self, answer: &Answer) -> bool {
        answer.answer == Verdict::Yes
            && self.scenarios().any(|it| it.skew && answer.runs.iter().any(|run| run.id == it.id))
    }

    fn exposure(&self, answer: &Answer) -> Exposure {
        match answer.answer {
            Verdict::Yes if self.needs_skew(answer) => Exposure::WithSkew,
            Verdict::Yes => Exposure::Shown,
            Verdict::Possible => Exposure::Possible,
            Verdict::No | Verdict::NotSeen | Verdict::Partly | Verdict::Measured => Exposure::None,
        }
    }

    fn writes_after_a_crash(&self) -> Result<bool, Error> {
        let text = self.with_waits(format!("{}\n{WRITE_AFTER_CRASH}\n", self.link()));
        let performance = self.perform("write-after-crash", text)?;
        Ok(performance.history.last().is_some_and(|it| it.reply == Some(Reply::Written)))
    }
}

fn anomaly_name(question: Question) -> Option<&'static str> {
    match question {
        Question::LostWrite => Some(tr!("lost writes")),
        Question::StaleRead => Some(tr!("stale reads")),
        Question::UndoneRead => Some(tr!("reads of writes that are later undone")),
        Question::OwnWrite => Some(tr!("reads that miss your own write")),
        Question::CutOff | Question::Latency => None,
    }
}
