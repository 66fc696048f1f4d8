//! Ranks the answers to one question.

use crate::configuration::Configuration;
use crate::report::{Answer, Availability, QUESTIONS, Verdict};
use database_format::Question;

/// The rank of an anomaly that a run shows without clock skew.
const SHOWN: u32 = 4;

/// The rank of an answer. A worse answer to the same question has a higher rank.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Severity {
    rank: u32,
    caveats: usize,
}

impl Severity {
    /// Adds up the four anomalies among the answers to [`QUESTIONS`].
    pub(crate) fn of_anomalies(answers: &[Self]) -> Self {
        let anomalies =
            QUESTIONS.iter().zip(answers).filter(|it| Question::ANOMALIES.contains(it.0));
        anomalies.fold(Self::default(), |sum, (_, it)| Self {
            rank: sum.rank + it.rank,
            caveats: sum.caveats + it.caveats,
        })
    }

    /// Returns true if no answer to the question is worse.
    pub(crate) fn is_worst(self, question: Question) -> bool {
        Question::ANOMALIES.contains(&question) && self.rank == SHOWN
    }
}

impl Configuration<'_> {
    pub(crate) fn severity(&self, answer: &Answer) -> Severity {
        let loss = |it| match it {
            Availability::Works => 0,
            Availability::Delayed => 1,
            Availability::Briefly => 2,
            Availability::No => 3,
        };
        let rank = match answer.answer {
            _ if answer.id == Question::CutOff => {
                answer.cut_off.iter().map(|it| loss(it.reads) + loss(it.writes)).sum()
            }
            Verdict::Measured => answer.latencies.iter().map(|it| it.read_ms + it.write_ms).sum(),
            Verdict::Yes if self.needs_skew(answer) => SHOWN - 1,
            Verdict::Yes => SHOWN,
            Verdict::Possible => 2,
            Verdict::NotSeen => 1,
            Verdict::No | Verdict::Partly => 0,
        };
        // A caveat of the latency is about the model's accuracy, and not about the product.
        let caveats = if answer.id == Question::Latency { 0 } else { answer.caveats.len() };
        Severity { rank, caveats }
    }
}
