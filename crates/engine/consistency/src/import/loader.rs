//! The interface through which a model loads the operations of a history.
//!
//! A model's loader has the form `fn(&mut Loader<'_, '_>) -> Result<impl HistoryChecker, LoadError>`.
//! It converts the operations with [`Loader::history`] or [`Loader::each`], which report progress
//! and obey a stop. Its checker keeps a clone of [`Loader::operations`] to build descriptions on
//! demand.

use super::progress::{PARSING_SHARE, ProgressReporter};
use super::{CheckOptions, LoadError, Operation, Operations, Value};
use crate::{History, OpStatus};
use i18n::tr;
use machine::Time;
use std::rc::Rc;

/// The key and the model's operation, or an error message.
pub(super) type ConvertedOp<I> = Result<(u32, I), OpError>;

/// The reason why a model does not accept an operation. Each variant holds a message.
pub(super) enum OpError {
    /// The model has no operation of this name.
    Unknown(String),
    /// The operation's argument or result is invalid.
    Invalid(String),
}

impl From<String> for OpError {
    fn from(message: String) -> Self {
        Self::Invalid(message)
    }
}

impl From<&str> for OpError {
    fn from(message: &str) -> Self {
        Self::Invalid(message.to_owned())
    }
}

/// The input of a model's loader.
pub(super) struct Loader<'a, 'w> {
    /// The operations of the history.
    pub(super) operations: &'a Rc<Operations>,
    pub(super) options: &'a CheckOptions<'a>,
    /// The initial state, or nil if none is given.
    pub(super) init: Value<'a>,
    /// A loader calls [`ProgressReporter::tick`] in every long loop of its own.
    pub(super) progress: &'a mut ProgressReporter<'w>,
    /// The reason for the choice of the model, if it was detected.
    pub(super) detection: Option<String>,
}

impl<'a> Loader<'a, '_> {
    /// Visits the operations in order of invocation. An error gets the line of its operation.
    pub(super) fn each(
        &mut self,
        mut visit: impl FnMut(Operation<'a>) -> Result<(), String>,
    ) -> Result<(), LoadError> {
        for op in self.operations.iter() {
            self.progress.tick(work(op))?;
            visit(op).map_err(|message| op.error(message))?;
        }
        Ok(())
    }

    /// Builds the history. `convert` is called once per operation, in order of invocation, and
    /// returns the operation with its result.
    pub(super) fn history<I: Clone>(
        &mut self,
        mut convert: impl FnMut(Operation<'a>) -> ConvertedOp<I>,
    ) -> Result<History<I>, LoadError> {
        let mut history = History::default();
        self.replay(|op, time, is_end| {
            let id = op.index as u32;
            match op.checked_status() {
                _ if !is_end => {
                    let (key, data) = convert(op)?;
                    history.invoke(time, op.invoke_event().process, key, data);
                }
                OpStatus::Ok => history.returned(id, time),
                OpStatus::Failed => history.fail(id, time),
                OpStatus::Unknown | OpStatus::Pending => history.info(id, time),
            }
            Ok(())
        })?;
        Ok(history)
    }

    /// Visits the events in order. `visit` gets the event's operation, the event's index as its time,
    /// and true for a completion. An error gets the line of its operation.
    pub(super) fn replay(
        &mut self,
        mut visit: impl FnMut(Operation<'a>, Time, bool) -> Result<(), OpError>,
    ) -> Result<(), LoadError> {
        let events = self.operations.events();
        for index in 0..events.len() {
            let op = self.operations.of_event(index);
            let done =
                || PARSING_SHARE + (1.0 - PARSING_SHARE) * index as f32 / events.len() as f32;
            self.progress.tick_at(if index == op.start() { work(op) } else { 1 }, done)?;
            let time = Time(index as u64);
            visit(op, time, index != op.start()).map_err(|error| {
                match (error, &self.detection) {
                    (OpError::Unknown(message), Some(detection)) => {
                        op.error(format!("{message}; {detection}"))
                    }
                    (OpError::Unknown(message) | OpError::Invalid(message), _) => op.error(message),
                }
            })?;
        }
        Ok(())
    }

    /// Fails if an initial state is given, for a model that accepts none.
    pub(super) fn refuse_init(&self) -> Result<(), LoadError> {
        match self.init {
            Value::Nil => Ok(()),
            _ => Err(invalid_init(tr!("this model always starts empty"))),
        }
    }
}

/// Estimates the units of work that an operation takes.
fn work(op: Operation<'_>) -> usize {
    2 + op.result_size() / 4
}

/// Returns the error for an initial state that the model does not accept.
pub(super) fn invalid_init(message: &str) -> LoadError {
    LoadError::Init(tr!("invalid initial value: {message}"))
}
