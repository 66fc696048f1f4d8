//! The error of a script, and its kind.

use rhai::{Dynamic, EvalAltResult, Position};
use serde::Serialize;

/// A mistake in a script, or a limit that it has exceeded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, thiserror::Error)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
#[error("line {line}: {message}")]
pub struct ScriptError {
    /// The line, counted from 1.
    pub line: u32,
    /// The reason, and any advice.
    pub message: String,
    #[serde(skip)]
    pub(crate) kind: ErrorKind,
}

/// The kind of an error. It decides whether the length of a run can be to blame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ErrorKind {
    /// A mistake, which does not depend on the length of the run.
    Mistake,
    /// A number, a timer's duration or a state has grown beyond its limit.
    Growth,
    /// Too many messages are in flight.
    Flood,
}

/// The number of items from which a state is large enough to exhaust a handler's operations.
const LARGE_STATE: usize = 100;

impl ErrorKind {
    /// Classifies the error of a handler whose state has `state_size` items.
    pub(super) fn of(error: &EvalAltResult, state_size: usize) -> Self {
        let is_growth = match error.unwrap_inner() {
            EvalAltResult::ErrorTooManyOperations(_) | EvalAltResult::ErrorTerminated(..) => {
                state_size >= LARGE_STATE
            }
            EvalAltResult::ErrorDataTooLarge(..) => true,
            // The interpreter has no separate error for an overflow.
            EvalAltResult::ErrorArithmetic(text, _) => text.contains("overflow"),
            EvalAltResult::ErrorRuntime(value, _) => {
                InvalidDuration::thrown(value).is_some_and(|duration| duration.0 > 0)
            }
            _ => false,
        };
        if is_growth { Self::Growth } else { Self::Mistake }
    }
}

/// The error of `set_timer`, with the milliseconds that it has refused.
#[derive(Clone, Copy)]
pub struct InvalidDuration(pub i64);

impl InvalidDuration {
    /// Returns the duration if it is the value that a handler has thrown.
    pub fn thrown(value: &Dynamic) -> Option<Self> {
        value.clone().try_cast()
    }
}

impl From<InvalidDuration> for Box<EvalAltResult> {
    fn from(duration: InvalidDuration) -> Self {
        EvalAltResult::ErrorRuntime(Dynamic::from(duration), Position::NONE).into()
    }
}

impl ScriptError {
    pub(crate) fn new(line: u32, message: impl Into<String>) -> Self {
        Self { line, message: message.into(), kind: ErrorKind::Mistake }
    }

    pub(crate) fn of(self, kind: ErrorKind) -> Self {
        Self { kind, ..self }
    }
}
