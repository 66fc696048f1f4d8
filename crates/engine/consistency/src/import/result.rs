//! The interface of a check in progress, and its result.

use crate::Status;
use crate::history::transactions::IsolationLevel;
use i18n::tr;
use machine::Progress;

/// A check in progress on an imported history.
pub trait HistoryChecker {
    /// Continues the check for about `steps` steps. A step is a bounded amount of work. A
    /// linearizability check stops at the first violation.
    fn advance(&mut self, steps: u64) -> Progress;
    /// Returns the number of steps taken so far.
    fn steps(&self) -> u64;
    /// Returns the verdict so far, without the cost of a report. A known verdict is final, although
    /// the check may continue in order to minimise its witness or to decide other isolation levels.
    fn status(&self) -> Status;
    /// Returns the name of the checked property as an adjective, such as `linearizable`.
    fn criterion(&self) -> &'static str;
    /// Returns the result so far. It takes linear time at worst.
    fn report(&self) -> CheckResult;
    /// Describes the operation with the given index, in order of invocation.
    fn operation(&self, index: usize) -> OpDescription;
    /// Returns the number of reads within transactions that were skipped, because they returned nil
    /// from a register with an initial value.
    fn nil_reads(&self) -> usize {
        0
    }
    /// Returns the indices of the operations in a linearization, if the history is linearizable.
    ///
    /// After a violation, it returns a partial linearization of the witness, followed by the
    /// operation that fits nowhere in it. Other kinds of check return an empty list.
    fn linearization(&self) -> Vec<u32> {
        Vec::new()
    }
}

/// The result of checking an imported history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckResult {
    /// The verdict.
    pub status: Status,
    /// The number of operations in the history.
    pub operations: usize,
    /// The number of steps that the check took.
    pub steps: u64,
    /// The operations that contradict each other, if there is a violation.
    pub witness: Vec<OpDescription>,
    /// True if every operation of the witness is necessary.
    pub minimal: bool,
    /// The line of the return at which the history stopped being linearizable.
    pub violation_line: Option<usize>,
    /// The explanation of the violation, or the reason why a finished check has no verdict. It is
    /// empty otherwise.
    pub explanation: String,
    /// Further remarks about the history, as sentences for the user.
    pub notes: Vec<String>,
    /// The name and status of each key, in order of appearance. All operations without a key share
    /// one entry.
    pub keys: Vec<(String, Status)>,
    /// For transactions, the status for each isolation level, from weak to strong.
    pub models: Vec<(IsolationLevel, Status)>,
    /// For transactions, the anomalies. The most severe anomaly that violates the requested level
    /// comes first.
    pub anomalies: Vec<AnomalyDescription>,
}

impl CheckResult {
    /// Returns a result without a witness, notes, keys or isolation levels.
    #[must_use]
    pub fn new(status: Status, operations: usize, steps: u64) -> Self {
        Self {
            status,
            operations,
            steps,
            witness: Vec::new(),
            minimal: false,
            violation_line: None,
            explanation: String::new(),
            notes: Vec::new(),
            keys: Vec::new(),
            models: Vec::new(),
            anomalies: Vec::new(),
        }
    }
}

/// An anomaly described as text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnomalyDescription {
    /// The name of the anomaly.
    pub name: &'static str,
    /// The transactions. In a cycle, each precedes the next, and the last precedes the first.
    pub ops: Vec<OpDescription>,
    /// For each transaction, the reason that it precedes the next. An anomaly that is not a cycle
    /// has a single entry that describes it.
    pub reasons: Vec<String>,
}

/// An operation described as text, with its position in the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpDescription {
    /// The process that ran the operation.
    pub process: u32,
    /// The operation and its result, such as `read x 3`.
    pub text: String,
    /// The index of the invocation among the events.
    pub event: usize,
    /// The line of the invocation.
    pub line: usize,
    /// The line of the completion, if there is one.
    pub end_line: Option<usize>,
}

impl std::fmt::Display for OpDescription {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { process, text, line, .. } = self;
        f.write_str(&tr!("process {process}: {text} (line {line})"))
    }
}

/// Prepares a text from a history for display. Control characters are escaped, and the middle of a
/// text with more than `chars_max` characters is left out.
pub(super) fn displayed(text: &str, chars_max: usize) -> String {
    let head = text.char_indices().nth(chars_max / 2).map_or(text.len(), |(offset, _)| offset);
    let tail = text.char_indices().nth_back(chars_max / 2).map_or(0, |(offset, _)| offset);
    let parts =
        if head < tail { [&text[..head], "\u{2026}", &text[tail..]] } else { [text, "", ""] };
    let mut escaped = String::new();
    for letter in parts.into_iter().flat_map(str::chars) {
        if letter.is_control() {
            escaped.extend(letter.escape_default());
        } else {
            escaped.push(letter);
        }
    }
    escaped
}
