//! The end of a node's replicated log, which a sketch draws as a row of boxes.

use super::Value;
use i18n::tr;

/// One box of a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogEntry {
    /// The written value with its colour, or a word such as "no-op".
    pub value: Value,
    /// The term of the leader that created the entry.
    pub term: u32,
    /// True if the node knows that the entry is committed.
    pub is_committed: bool,
}

/// The visible entries of a log. A log without entries is not drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Log {
    /// The latest entries, oldest first.
    pub entries: Vec<LogEntry>,
    /// True if earlier entries are left out for lack of room.
    pub has_earlier: bool,
    /// True if the boxes abbreviate "term 2" as "t2", as they do in a run with long logs.
    pub has_short_terms: bool,
    /// True if the link asks for the logs. Only then does the view `sketch` grow to fit the boxes.
    pub is_requested: bool,
}

impl Log {
    /// Returns true if the log has no visible entry.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Returns the log that a sequence draws after `earlier`. If the log is too long to be drawn
    /// whole, only its end from the first changed entry on remains.
    #[must_use]
    pub fn after(&self, earlier: &Self) -> Self {
        let known =
            self.entries.iter().take_while(|it| self.has_earlier && earlier.entries.contains(it));
        let first = known.count().min(self.entries.len().saturating_sub(1));
        Self { entries: self.entries[first..].to_vec(), ..*self }
    }

    /// Describes the log for assistive technology. The text is empty if the log is.
    #[must_use]
    pub fn description(&self) -> String {
        let describe = |entry: &LogEntry| {
            let (value, term) = (&entry.value.text, entry.term);
            if entry.is_committed {
                tr!("{value} (term {term}, committed)")
            } else {
                tr!("{value} (term {term}, not known to be committed)")
            }
        };
        let join = |node: String, details: String| tr!("{node}, {details}");
        match self.entries.iter().map(describe).reduce(join) {
            None => String::new(),
            Some(entries) if self.has_earlier => tr!("log ends with {entries}"),
            Some(entries) => tr!("log {entries}"),
        }
    }
}
