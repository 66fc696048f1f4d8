//! Words the result of an attempt at an anomaly. A sentence states only facts of the client history
//! and of its scenario.

use crate::anomaly::{Anomaly, value_read};
use database_format::Question;
use figure::stepper::Reply;
use i18n::tr;
use machine::Time;
use scenario::{Line, Operation};

/// The requests of a run, and the statements that name their values.
pub struct Narrator<'a> {
    pub operations: &'a [Operation],
    pub lines: &'a [Line],
    /// The time of the first `heal`, if there is one.
    pub healed: Option<Time>,
    /// True in a scenario with clock skew. No server crashes there, so only a newer timestamp can
    /// remove a write.
    pub has_skew: bool,
}

impl Narrator<'_> {
    /// Describes an anomaly.
    pub fn anomaly(&self, anomaly: Anomaly) -> String {
        let (Anomaly::Lost { write, .. }
        | Anomaly::Missed { write, .. }
        | Anomaly::Undone { write, .. }) = anomaly;
        let write = &self.operations[write];
        let (writer, value) = (&write.client_name, self.word(write));
        match anomaly {
            Anomaly::Lost { .. } if self.has_skew => tr!(
                "{writer}'s write of {value} is confirmed, but it is discarded because its timestamp is older."
            ),
            Anomaly::Undone { read, .. } if self.has_skew => tr!(
                "{reader} reads {value}, but that write is later discarded because its timestamp is older.",
                reader = self.operations[read].client_name
            ),
            Anomaly::Lost { .. } => {
                tr!("{writer}'s write of {value} is confirmed, but it is gone after recovery.")
            }
            Anomaly::Undone { read, .. } => tr!(
                "{reader} reads {value}, but that write is gone after recovery.",
                reader = self.operations[read].client_name
            ),
            Anomaly::Missed { read, .. } => {
                let read = &self.operations[read];
                let reader = &read.client_name;
                match self.source(read).map(|it| self.word(it)) {
                    Some(old) => tr!(
                        "{writer}'s write of {value} is confirmed, but {reader} then reads the older value {old}."
                    ),
                    None => tr!(
                        "{writer}'s write of {value} is confirmed, but {reader} then finds no value."
                    ),
                }
            }
        }
    }

    /// Describes a run without the anomaly, by the request that would have shown it.
    pub fn failed_attempt(&self, question: Question, index: usize) -> String {
        let request = &self.operations[index];
        if request.value.is_some() {
            return self.write_that_is_not_lost(request);
        }
        let reader = &request.client_name;
        let Some(source) = self.source(request) else {
            return match request.reply {
                None => tr!("{reader}'s read keeps waiting, so it returns no wrong value."),
                Some(Reply::Read(_)) => tr!("{reader} finds no value."),
                Some(_) => tr!("{reader}'s read fails, so it returns no wrong value."),
            };
        };
        let value = self.word(source);
        let mut writes = self.operations[..index]
            .iter()
            .filter(|it| it.key == request.key && it.value.is_some());
        let latest =
            writes.rfind(|it| question != Question::OwnWrite || it.client == request.client);
        let is_confirmed =
            |it: &Operation| it.reply == Some(Reply::Written) && it.ended <= Some(request.invoked);
        if question == Question::UndoneRead {
            return match latest.filter(|it| it.value > source.value && !is_confirmed(it)) {
                Some(newer) => tr!(
                    "{reader} reads {value}, and not the unconfirmed write of {new}.",
                    new = self.word(newer)
                ),
                None if self.survives(source) => {
                    tr!("{reader} reads {value}, and that value is still there after recovery.")
                }
                None => {
                    tr!("{reader} reads {value}, which only a concurrent or later write replaces.")
                }
            };
        }
        match latest {
            Some(latest) if latest.value == source.value => {
                tr!("{reader}'s read returns {value}, so it does not miss the write.")
            }
            Some(latest) if !is_confirmed(latest) => tr!(
                "The write of {new} is not confirmed, so {reader}'s read of {value} is not stale.",
                new = self.word(latest)
            ),
            _ => tr!("{reader} reads {value}, which comes from a concurrent or later write."),
        }
    }

    fn write_that_is_not_lost(&self, write: &Operation) -> String {
        let (writer, value) = (&write.client_name, self.word(write));
        let spans = |time| write.invoked < time && write.ended > Some(time);
        if write.reply != Some(Reply::Written) {
            tr!("{writer}'s write of {value} is never confirmed, so no confirmed write is lost.")
        } else if self.survives(write) && self.healed.is_some_and(spans) {
            tr!(
                "{writer}'s write of {value} is confirmed only after the partition heals, and it survives."
            )
        } else if self.survives(write) {
            tr!("{writer}'s write of {value} is confirmed, and it is still there after recovery.")
        } else {
            tr!(
                "{writer}'s write of {value} is confirmed, and the last read returns a concurrent or later write."
            )
        }
    }

    /// Returns true if the last successful read of a write's key returns its value.
    fn survives(&self, write: &Operation) -> bool {
        let last =
            self.operations.iter().rfind(|it| it.key == write.key && value_read(it).is_some());
        last.zip(write.value).is_some_and(|(read, value)| {
            value_read(read) == Some(value) || read.siblings.contains(&value)
        })
    }

    fn source(&self, read: &Operation) -> Option<&Operation> {
        let value = value_read(read)?;
        self.operations.iter().find(|it| it.value == Some(value))
    }

    /// Returns a write's value as the picture shows it.
    fn word(&self, write: &Operation) -> String {
        let line = self.lines.iter().find(|it| Some(it.number) == write.line);
        let word = line.and_then(|it| it.request()?.value.clone());
        word.unwrap_or_else(|| write.value.unwrap_or_default().to_string())
    }
}
