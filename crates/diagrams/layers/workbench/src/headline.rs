//! The titles and sentences for the result of a workbench run.

use crate::Workbench;
use figure::{Headline, Verdict};
use i18n::{tr, translate};
use machine::Time;
use scene::number;

impl Workbench<'_> {
    /// Returns the title of a run in which every running honest process has finished.
    pub(super) fn completion_title(self) -> &'static str {
        translate(self.subject().completion_title)
    }

    /// Returns the result for a violation of agreement or validity.
    pub(super) fn violation_headline(self, verdict: &Verdict) -> Headline {
        let elapsed = (self.subject().decision_time)(self, self.now);
        let (title, sentence) = match verdict.id {
            "agreement" => (
                if self.is_decision_undone() {
                    tr!("A decision is undone")
                } else {
                    tr!("No agreement")
                },
                if self.record().byzantine.is_empty() {
                    tr!("The processes decided {count} value within {elapsed}."
                        | "The processes decided {count} different values within {elapsed}."
                            % self.decided_values())
                } else {
                    tr!("Honest processes decided {count} value within {elapsed}."
                        | "Honest processes decided {count} different values within {elapsed}."
                            % self.decided_values())
                },
            ),
            _ => (tr!("Not valid"), verdict.explanation.clone()),
        };
        Headline::of(verdict, title, sentence)
    }

    /// Returns true if the first conflicting decision reverses one of the same process.
    fn is_decision_undone(self) -> bool {
        let record = self.record();
        let first = record.decisions(self.now).next().map(|(.., value)| value);
        let conflict = record.decisions(self.now).find(|(.., value)| Some(*value) != first);
        conflict.is_some_and(|(at, node, value)| {
            record.decisions(at).any(|(_, decider, other)| decider == node && other != value)
        })
    }

    /// Counts the processes that are not done.
    pub(super) fn progress(self) -> String {
        let (record, elapsed) = (self.record(), self.params.time_format()(self.now));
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

    /// States the time and the messages that all processes needed to finish.
    pub(super) fn completion(self, end: Time) -> String {
        let (record, time) = (self.record(), (self.subject().decision_time)(self, end));
        let (count, _) = record.cost(end);
        let number = number::integer(count as i64);
        let messages = tr!("{number} message" | "{number} messages" % count);
        (self.subject().completion)(&time, &messages, record.byzantine.is_empty())
    }
}

/// States the time and the messages that all processes needed to decide.
pub fn all_decided(time: &str, messages: &str, are_all_honest: bool) -> String {
    if are_all_honest {
        tr!("All running processes had decided after {time} and {messages}.")
    } else {
        tr!("All running honest processes had decided after {time} and {messages}.")
    }
}
