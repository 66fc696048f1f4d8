//! Validates the fields of each event, whatever its format, and collects the events.
//!
//! The fields are Jepsen's: `f` names the operation, and the *nemesis* is the process that injects
//! faults. Keys and values are already packed into one byte buffer, the log's *arena*.

use super::fault::{self, NemesisEvent};
use super::keys::Candidates;
use super::progress::{PARSING_SHARE, ProgressReporter};
use super::{EventLog, EventType, LoadError, RawEvent, Value};
use i18n::tr;

/// The number of parsed bytes that count as one unit of work in progress reports.
const BYTES_PER_WORK_UNIT: usize = 16;

/// The estimated memory of one fault, in bytes.
const FAULT_BYTES: usize = 4 * size_of::<NemesisEvent>();

/// The number of operation names that are compared directly before the hash table is used.
const SCANNED_NAMES: usize = 4;

/// The fields of an event before validation.
#[derive(Default)]
pub(super) struct Fields<'a> {
    pub(super) process: Option<Value<'a>>,
    pub(super) kind: Option<Value<'a>>,
    pub(super) f: Option<Value<'a>>,
    /// The positions of the key and the value in the arena. Nil is at position 0.
    pub(super) key: u32,
    pub(super) value: u32,
    /// The time in the unit of the file.
    pub(super) time: Option<u64>,
    pub(super) is_final: bool,
}

/// A history that is being parsed.
pub(super) struct Builder<'a, 'w> {
    pub(super) log: EventLog,
    /// The name of the field or the column that holds the key.
    pub(super) key_field: &'a str,
    pub(super) key_candidates: Candidates,
    nemesis: Vec<NemesisEvent>,
    /// The number of faults that the events of the nemesis can start.
    faults_max: usize,
    progress: &'a mut ProgressReporter<'w>,
    /// The length of the text, and the offset up to which it has been parsed.
    text_len: usize,
    offset: usize,
    /// The memory that the loaded history may use, in bytes.
    bytes_max: usize,
}

impl<'a, 'w> Builder<'a, 'w> {
    pub(super) fn new(
        text_len: usize,
        key_field: &'a str,
        bytes_max: usize,
        progress: &'a mut ProgressReporter<'w>,
    ) -> Self {
        let (log, nemesis) = (EventLog::default(), Vec::new());
        Self {
            log,
            key_field,
            key_candidates: Candidates::default(),
            nemesis,
            faults_max: 0,
            progress,
            text_len,
            offset: 0,
            bytes_max,
        }
    }

    /// Reports that the text has been parsed up to `offset`. Fails if the caller asks to stop, or
    /// if the history has become too large.
    #[inline]
    pub(super) fn reached(&mut self, offset: usize) -> Result<(), LoadError> {
        let work = 1 + offset.saturating_sub(self.offset) / BYTES_PER_WORK_UNIT;
        self.offset = offset;
        let bytes = self.text_len + self.log.loaded_bytes() + self.faults_max * FAULT_BYTES;
        if bytes > self.bytes_max {
            return Err(LoadError::Memory);
        }
        self.progress.tick_at(work, || PARSING_SHARE * offset as f32 / self.text_len as f32)
    }

    /// Counts one unit of work after the text has been parsed. Fails if the caller asks to stop.
    pub(super) fn tick(&mut self) -> Result<(), LoadError> {
        self.progress.tick(1)
    }

    /// Validates the fields and records the event.
    #[inline]
    pub(super) fn add(&mut self, fields: &Fields<'_>, line: usize) -> Result<(), String> {
        let process = match fields.process {
            Some(Value::Integer(number)) if let Ok(process) = u32::try_from(number) => {
                if self.log.is_anonymous {
                    return Err(
                        tr!("\"process\" is given here, but is missing in earlier events").into()
                    );
                }
                process
            }
            Some(other) => return self.add_other(other, fields, line),
            None => self.missing_process(fields)?,
        };
        let kind = fields.kind.ok_or(tr!("\"type\" is missing"))?;
        let unknown = || tr!("\"type\" is not one of invoke, ok, fail, info: {kind}");
        let kind = kind.as_str().and_then(EventType::of).ok_or_else(unknown)?;
        let f = fields.f.filter(|f| !matches!(f, Value::Nil));
        let name = match f {
            Some(f) => {
                let name = f.word().ok_or_else(|| tr!("\"f\" is not an operation name: {f}"))?;
                self.name(&name)
            }
            None => self.missing_name(kind, fields.value)?,
        };
        let &Fields { key, value, time: time_us, is_final, .. } = fields;
        let is_named = f.is_some();
        let event = RawEvent { process, kind, time_us, line, name, is_named, is_final, key, value };
        self.log.events.push(event);
        Ok(())
    }

    /// Returns the process of an event that has none, as in some of Elle's histories. Each
    /// transaction gets its own process, so that no order within a process is assumed.
    fn missing_process(&mut self, fields: &Fields<'_>) -> Result<u32, String> {
        let is_transaction = fields.f.is_none_or(|f| f == Value::Nil || f.as_str() == Some("txn"));
        if !is_transaction || !(self.log.is_anonymous || self.log.is_empty()) {
            return Err(tr!("\"process\" is missing").into());
        }
        self.log.is_anonymous = true;
        match self.log.last() {
            None => Ok(0),
            Some(last) if last.kind != EventType::Invoke => Ok(last.process + 1),
            Some(last) if fields.kind.and_then(Value::as_str) == Some("invoke") => Err(tr!(
                "\"process\" is missing, and is needed because this transaction overlaps the one \
                 on line {line}",
                line = last.line
            )),
            // This event completes the preceding invocation.
            Some(last) => Ok(last.process),
        }
    }

    /// Returns the id of an operation's name. A history has few names, so a scan beats hashing.
    #[inline]
    fn name(&mut self, name: &str) -> u32 {
        let known = self.log.names.names().take(SCANNED_NAMES).position(|other| other == name);
        known.map_or_else(|| self.log.names.id(name), |id| id as u32)
    }

    /// Returns the name of an event without `f`. Elle's histories leave out the name of a
    /// transaction, and a `fail` or `info` has the name of its invocation.
    fn missing_name(&mut self, kind: EventType, value: u32) -> Result<u32, String> {
        let is_transaction = match self.log.value(value) {
            Value::Seq(mut steps) => steps.all(|step| matches!(step, Value::Seq(_))),
            _ => false,
        };
        match kind {
            // Any existing id will do, because pairing ignores the name of such an event.
            EventType::Fail | EventType::Info if self.log.names.len() > 0 => Ok(0),
            EventType::Invoke | EventType::Ok if !is_transaction => {
                Err(tr!("\"f\" is missing").into())
            }
            _ => Ok(self.name("txn")),
        }
    }

    /// Records an event whose process is not a plain number. Skipping a client would hide its
    /// operations from the check, so that is an error.
    fn add_other(
        &mut self,
        process: Value<'_>,
        fields: &Fields<'_>,
        line: usize,
    ) -> Result<(), String> {
        let kind = fields.kind.and_then(Value::as_str).and_then(EventType::of);
        match process {
            _ if process.as_str() == Some("nemesis") => {
                let value = Some(self.log.value(fields.value)).filter(|value| *value != Value::Nil);
                let detail = value.map_or_default(|value| value.key_name().into_owned());
                let f = fields.f.map_or_default(Value::key_name);
                self.add_nemesis(kind, &f, &detail, line);
            }
            // Jepsen's other helpers also have keywords as names, and log only `info` events.
            Value::Keyword(_) if kind == Some(EventType::Info) => {
                self.log.skipped.helper_events += 1;
            }
            // A number in another notation, such as `3.0`, is retried as a plain integer.
            Value::Symbol(_) if let Some(Ok(number)) = process.integer().map(u32::try_from) => {
                let process = Some(Value::Integer(number.into()));
                return self.add(&Fields { process, ..*fields }, line);
            }
            _ => return Err(tr!("\"process\" is not a number below 2^32: {process}")),
        }
        Ok(())
    }

    /// Records an event of the nemesis.
    pub(super) fn add_nemesis(
        &mut self,
        kind: Option<EventType>,
        f: &str,
        detail: &str,
        line: usize,
    ) {
        self.log.skipped.nemesis_events += 1;
        let event = NemesisEvent::new(kind, f, detail, (self.log.len(), line));
        self.faults_max += event.nodes.len().max(1);
        self.nemesis.push(event);
    }

    /// Returns the parsed history.
    pub(super) fn finish(mut self) -> Result<EventLog, LoadError> {
        self.log.faults = fault::faults(&self.nemesis, self.progress)?;
        if self.log.is_anonymous {
            let note =
                tr!("the history names no processes, so each transaction counts as its own \
                     process, and no order within a process was assumed");
            self.log.notes.push(note.to_owned());
        }
        self.log.add_missing_invocations();
        self.reached(self.text_len)?;
        Ok(self.log)
    }
}
