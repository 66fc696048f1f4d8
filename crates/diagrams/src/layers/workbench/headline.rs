//! The main result of a workbench run.

use super::{Workbench, steps};
use crate::kit::agreement::DECIDED;
use crate::layers::params::{MiningAttack, Subject};
use crate::layers::summary::capitalized;
use figure::{Headline, Metric, Tone, Verdict, VerdictStatus};

impl Workbench<'_> {
    /// Returns the first violated property, or else the progress of the run and its cost.
    pub fn headline(self, verdicts: &[Verdict], metrics: &[Metric]) -> Headline {
        if self.params.show == Subject::Commit {
            return self.commit_headline(verdicts);
        }
        let metric_text = |id: &str| {
            metrics.iter().find(|metric| metric.id == id).map_or_else(String::new, Metric::text)
        };
        let (record, show) = (self.narrator().record(), self.params.show);
        let elapsed = steps(self.now);
        if show == Subject::Chain && self.params.mining == MiningAttack::Selfish {
            let share = metrics
                .iter()
                .find(|metric| metric.id == "theirs")
                .and_then(|metric| metric.amount);
            if share.is_some() {
                let (attackers, miners) = (self.params.byzantine, self.params.processes);
                let sentence = format!(
                    "{attackers} of {miners} miners are selfish, and they mined {} % of the chain.",
                    metric_text("theirs")
                );
                return Headline::new(Tone::Measured, "Share of the blocks", sentence);
            }
        }
        if let Some(verdict) =
            verdicts.iter().find(|verdict| verdict.status == VerdictStatus::Violated)
        {
            let sentence = match verdict.id {
                "agreement" if !self.params.has_log() => format!(
                    "Honest processes decided {} different values within {elapsed}.",
                    self.decided_values()
                ),
                "convergence" => {
                    format!("After {elapsed}, replicas with the same updates hold different data.")
                }
                "close" => "The final values differ by more than 1, or lie outside the honest \
                            inputs."
                    .to_owned(),
                "totality" => format!("After {elapsed}, some honest processes can never deliver."),
                _ => verdict.explanation.clone(),
            };
            return Headline::of(verdict, capitalized(&verdict.label), sentence);
        }
        if let Some(headline) = record.headline_without_survivors(self.now) {
            return headline;
        }
        let (title, done) = match show {
            Subject::Gossip => ("All informed", "had the rumour"),
            Subject::Data => ("Replicas converged", "had all updates"),
            Subject::Bank => ("Not overdrawn", "had served their customers"),
            Subject::Broadcast => ("All delivered", "had delivered"),
            Subject::Close => ("Values within 1", "had finished"),
            Subject::Chain => ("Decided, but not final", "had decided"),
            _ => ("Agreement reached", "had decided"),
        };
        let processes = if record.byzantine.is_empty() { "processes" } else { "honest processes" };
        let Some(end) = record.last_decision_time(self.now) else {
            let waiting = record.undecided(self.now).iter().count();
            let all = record.running(self.now).len();
            let sentence = if record.down_at(self.now).is_empty() {
                format!("After {elapsed}, {waiting} of {all} {processes} are not done yet.")
            } else {
                format!("After {elapsed}, {waiting} of {all} running {processes} are not done yet.")
            };
            return Headline::new(Tone::Waiting, "Not finished", sentence).explained_by(DECIDED.0);
        };
        let (time, messages) = (steps(end), metric_text("messages"));
        let sentence =
            format!("All running {processes} {done} after {time} and {messages} messages.");
        verdicts.first().map(|verdict| Headline::of(verdict, title, sentence)).unwrap_or_default()
    }
}
