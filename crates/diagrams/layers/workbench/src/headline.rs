//! The titles and sentences for the result of a workbench run.

use super::Workbench;
use i18n::tr;
use layers_shared::params::Subject;
use layers_shared::steps;

use figure::{Headline, Verdict, sentences};
use machine::Time;
use scene::number;

impl Workbench<'_> {
    /// Returns the title of a run in which every running honest process has finished.
    pub(super) fn completion_title(self) -> &'static str {
        match self.params.show {
            Subject::Gossip => tr!("All informed"),
            Subject::Data => tr!("Replicas converged"),
            Subject::Bank => tr!("Not overdrawn"),
            Subject::Broadcast => tr!("All delivered"),
            Subject::Close => tr!("Values within 1"),
            Subject::Chain => tr!("Decided, but not final"),
            _ => tr!("Agreement reached"),
        }
    }

    /// Returns the result for a violated property.
    pub(super) fn violation_headline(self, verdict: &Verdict) -> Headline {
        let elapsed = steps(self.now);
        let (title, sentence) = match verdict.id {
            _ if self.params.show == Subject::Commit => {
                (tr!("Not atomic"), verdict.explanation.clone())
            }
            "agreement" if self.params.has_log() => {
                (tr!("No agreement"), verdict.explanation.clone())
            }
            "agreement" => (
                if self.is_decision_undone() {
                    tr!("A decision is undone")
                } else {
                    tr!("No agreement")
                },
                tr!("Honest processes decided {count} value within {elapsed}."
                    | "Honest processes decided {count} different values within {elapsed}."
                        % self.decided_values()),
            ),
            "convergence" => (
                tr!("No convergence"),
                tr!("After {elapsed}, replicas with the same updates hold different data."),
            ),
            "close" => (
                tr!("Values not close"),
                tr!("The final values differ by more than 1, or lie outside the honest inputs.")
                    .to_owned(),
            ),
            "totality" => (
                tr!("No totality"),
                tr!("After {elapsed}, some honest processes can never deliver."),
            ),
            "covered" => (tr!("Overdrawn"), verdict.explanation.clone()),
            _ => (tr!("Not valid"), verdict.explanation.clone()),
        };
        Headline::of(verdict, title, sentence)
    }

    /// Returns true if the first conflicting decision reverses one of the same process.
    fn is_decision_undone(self) -> bool {
        let record = self.narrator().record();
        let first = record.decisions(self.now).next().map(|(.., value)| value);
        let conflict = record.decisions(self.now).find(|(.., value)| Some(*value) != first);
        conflict.is_some_and(|(at, node, value)| {
            record.decisions(at).any(|(_, decider, other)| decider == node && other != value)
        })
    }

    /// Counts the processes that are not done.
    pub(super) fn progress(self) -> String {
        let (record, elapsed) = (self.narrator().record(), steps(self.now));
        let (count, all) = (record.undecided(self.now).len(), record.running(self.now).len());
        match (record.byzantine.is_empty(), record.down_at(self.now).is_empty()) {
            (true, true) => tr!("After {elapsed}, {count} of {all} processes is not done yet."
                | "After {elapsed}, {count} of {all} processes are not done yet." % count),
            (true, false) => {
                tr!("After {elapsed}, {count} of {all} running processes is not done yet."
                    | "After {elapsed}, {count} of {all} running processes are not done yet."
                        % count)
            }
            (false, true) => {
                tr!("After {elapsed}, {count} of {all} honest processes is not done yet."
                    | "After {elapsed}, {count} of {all} honest processes are not done yet."
                        % count)
            }
            (false, false) => {
                tr!("After {elapsed}, {count} of {all} running honest processes is not done yet."
                    | "After {elapsed}, {count} of {all} running honest processes are not done yet."
                        % count)
            }
        }
    }

    /// States the rounds that this run needed, and the mean of other runs.
    pub(super) fn rounds_needed(self, mean: Option<f64>) -> String {
        let (round, count) = (self.decision_round(), self.params.processes);
        let here = tr!("The last decision came in round {round}.");
        let Some(mean) = mean.map(|it| number::decimal(it, 1)) else { return here };
        sentences(
            &here,
            &tr!("In 100 other runs, {count} processes need {mean} rounds on average."),
        )
    }

    /// States the time and the messages that all processes needed to finish.
    pub(super) fn completion(self, end: Time) -> String {
        let (record, time) = (self.narrator().record(), steps(end));
        let (count, _) = record.cost(end);
        let number = number::integer(count as i64);
        let messages = tr!("{number} message" | "{number} messages" % count);
        match (self.params.show, record.byzantine.is_empty()) {
            (Subject::Gossip, _) => {
                tr!("All running processes had the rumour after {time} and {messages}.")
            }
            (Subject::Data, _) => {
                tr!("All running processes had all updates after {time} and {messages}.")
            }
            (Subject::Bank, _) => {
                tr!("All running processes had served their customers after {time} and {messages}.")
            }
            (Subject::Broadcast, true) => {
                tr!("All running processes had delivered after {time} and {messages}.")
            }
            (Subject::Broadcast, false) => {
                tr!("All running honest processes had delivered after {time} and {messages}.")
            }
            (Subject::Close, true) => {
                tr!("All running processes had finished after {time} and {messages}.")
            }
            (Subject::Close, false) => {
                tr!("All running honest processes had finished after {time} and {messages}.")
            }
            (_, true) => tr!("All running processes had decided after {time} and {messages}."),
            (_, false) => {
                tr!("All running honest processes had decided after {time} and {messages}.")
            }
        }
    }
}
