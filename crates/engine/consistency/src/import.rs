//! Imports histories from Jepsen's operation maps and log lines, from JSON and from CSV.
//!
//! The JSON format is an array of events, or one event per line, in the order in which the events
//! happened:
//!
//! ```json
//! {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 3, "time": 12}
//! {"process": 1, "type": "invoke", "f": "read",  "key": "x", "time": 13}
//! {"process": 0, "type": "ok",     "f": "write", "key": "x", "value": 3, "time": 20}
//! {"process": 1, "type": "ok",     "f": "read",  "key": "x", "value": 3, "time": 25}
//! ```
//!
//! - `process` is a number. Events of Jepsen's nemesis become [`Fault`]s. Transactions that
//!   do not overlap may all leave it out.
//! - `type` is `invoke`, followed by `ok` (the operation took effect), `fail` (it certainly did
//!   not) or `info` (the outcome is unknown). After `info`, a process may continue with its next
//!   operation.
//! - `f` is the name of the operation. The names for each model are listed below.
//! - `key` names the register or key. If it is omitted, there is a single object. A `txn` names its
//!   objects in its value.
//! - `value` is the value written or, in the `ok` event, the value read. `null` means that nothing
//!   has been written yet. [`NilReads`] has its other meaning.
//!   Numbers are compared by value, and `:a`, `a` and `"a"` are equal. `"1"` differs from `1`.
//! - `time` is in microseconds. [`EventOrder`] says when the times decide the order of the events.
//!   Times that look like Jepsen's are read as nanoseconds. In place of `time`, the fields
//!   `time_ns`, `time_us`, `time_ms` and `time_s` state the unit.
//!
//! The models have these operations:
//!
//! - register: `read` and `write`.
//! - cas-register: also `cas`, with the value `[old, new]` or `[key, old, new]`.
//! - multi-register and rw-register: `txn`, with a value such as `[["r", "x", 1], ["w", "y", 2]]`.
//! - list-append: `txn`, with a value such as `[["r", "x", [1, 2]], ["append", "y", 3]]`.
//! - kv: `get`, `put` and `append`, on strings.
//! - mutex: `acquire` and `release`.
//! - fifo-queue and unordered-queue: `enqueue`, `dequeue` and `drain`.
//! - set, g-set, counter, g-counter and pn-counter: `add` and `read`.
//! - broadcast: `broadcast` and `read`.
//! - unique-ids: `generate`.
//! - bank and bank-overdraft: `transfer` and `read`.
//!
//! In Jepsen's formats, times are in nanoseconds, and a key may also be given as `[key value]` in
//! `:value`.
//!
//! A CSV file starts with a header that names its columns, such as
//! `time_us,process,type,f,key,value`. The columns `process` and `type` are required, and so is
//! `f` except for transactions. An empty cell is nil. `input::table` finds the separator.
//!
//! ```
//! use consistency::import::{start_check, parse, Format, ModelName, CheckOptions};
//! let events = parse("0 :invoke :write 3\n0 :ok :write 3\n1 :invoke :read nil\n1 :ok :read nil", Format::Auto)?;
//! let mut checker = start_check(&events, &CheckOptions::new(ModelName::Register))?;
//! while checker.advance(10_000) == machine::Progress::Working {}
//! assert_eq!(checker.report().explanation, "process 1: read nil (line 3) began after process 0: write 3 (line 1) had returned");
//! # Ok::<(), consistency::import::LoadError>(())
//! ```

use i18n::tr;

mod builder;
mod completion;
mod csv;
mod datum;
mod event;
mod fault;
mod guess;
mod initial;
mod interface;
mod interner;
mod isolation;
mod keys;
mod linearizability;
mod linearizer;
mod lines;
mod load;
mod loader;
mod log;
mod maps;
mod model_name;
mod ops;
mod order;
mod outcome;
mod packed;
mod pairing;
mod progress;
mod queue;
mod reader;
mod result;
mod state;
mod syntax;
mod value;
mod workload;

pub use datum::Datum;
pub use event::Format;
pub use fault::Fault;
pub use guess::{Guess, NilReads};
pub use interface::{Interface, Setting};
pub use load::{CheckOptions, LoadedHistory, load, parse, start_check};
pub use log::{EventLog, EventType, RawEvent, RawOp, Skipped};
pub use model_name::ModelName;
pub use order::EventOrder;
pub use packed::Items;
pub use pairing::{Operation, Operations};
pub use reader::DEPTH_MAX;
pub use result::{AnomalyDescription, CheckResult, HistoryChecker, OpDescription};
pub use state::describe_states;
pub use value::Value;

/// The reason why a history cannot be checked.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LoadError {
    /// The initial value is invalid for the model.
    #[error("{0}")]
    Init(String),
    /// The isolation level cannot be checked in this history.
    #[error("{0}")]
    Isolation(&'static str),
    /// The history is malformed or does not match the model.
    #[error("{0}")]
    At(#[from] ParseError),
    /// The caller stopped the work before the history was loaded.
    #[error("{}", tr!("reading the history was stopped"))]
    Stopped,
    /// The history does not fit in the memory budget.
    #[error("{}", tr!("the history does not fit in the memory limit"))]
    Memory,
}

/// An error in an imported history, with its position.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", tr!(
    "line {line}, column {column}: {message}",
    line = .line,
    column = .column,
    message = .message
))]
pub struct ParseError {
    /// The line, counted from 1.
    pub line: usize,
    /// The column in characters, counted from 1.
    pub column: usize,
    /// A description of the expected input and the actual input.
    pub message: String,
}
