//! Parses the events of a history from any supported format.

use super::datum::{Datum, Reader};
use super::{ParseError, csv, packed};

/// The file format of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// The format is detected from the start of the text.
    Auto,
    /// Jepsen's operation maps, such as `{:type :invoke, :f :read, :value nil, :process 0}`, one
    /// after another or in a vector.
    JepsenEdn,
    /// Jepsen's log lines, such as `... jepsen.util: 0 :invoke :read nil`. Other lines are skipped.
    JepsenLog,
    /// The JSON format.
    Json,
    /// CSV with a header that names the columns.
    Csv,
}

/// The `type` field of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventType {
    /// The operation begins.
    Invoke,
    /// The operation took effect.
    Ok,
    /// The operation certainly did not take effect.
    Fail,
    /// The outcome of the operation is unknown.
    Info,
}

impl EventType {
    fn of(word: &str) -> Option<Self> {
        Some(match word {
            "invoke" => Self::Invoke,
            "ok" => Self::Ok,
            "fail" => Self::Fail,
            "info" => Self::Info,
            _ => return None,
        })
    }
}

/// One parsed event. Its operation is stored in a compact encoding.
#[derive(Clone, Debug, PartialEq)]
pub struct RawEvent {
    /// The process that ran the operation.
    pub process: u32,
    /// The type of the event.
    pub kind: EventType,
    /// The time in microseconds, if the file gives one.
    pub time_us: Option<u64>,
    /// The line of the event in the file, counted from 1.
    pub line: usize,
    /// The operation's name, key and value, packed.
    what: Box<[u8]>,
}

/// An operation as it appears in an event, before a model interprets it.
#[derive(Clone, Debug, PartialEq)]
pub struct RawOp {
    /// The operation's name.
    pub f: String,
    /// The key, if it is given separately from the value.
    pub key: Option<Datum>,
    /// The operation's value.
    pub value: Datum,
}

impl RawEvent {
    fn new(
        (process, kind): (u32, EventType),
        said: &RawOp,
        time_us: Option<u64>,
        line: usize,
    ) -> Self {
        let mut what = Vec::new();
        packed::pack_word(&said.f, &mut what);
        packed::pack(said.key.as_ref().unwrap_or(&Datum::Nil), &mut what);
        packed::pack(&said.value, &mut what);
        Self { process, kind, time_us, line, what: what.into() }
    }

    /// Returns a copy of the event with another type.
    #[must_use]
    pub fn with_kind(&self, kind: EventType) -> Self {
        Self { kind, ..self.clone() }
    }

    /// Returns the operation's name.
    #[must_use]
    pub fn f(&self) -> &str {
        packed::unpack_word(&mut &*self.what)
    }

    /// Decodes and returns the operation.
    #[must_use]
    pub fn op(&self) -> RawOp {
        let mut rest = &*self.what;
        let f = packed::unpack_word(&mut rest).to_owned();
        let key = Some(packed::unpack(&mut rest)).filter(|key| *key != Datum::Nil);
        RawOp { f, key, value: packed::unpack(&mut rest) }
    }
}

/// Parses the events of a history. Events of Jepsen's nemesis are skipped.
///
/// # Errors
/// Returns the position at which the text does not match the format, and the input that was
/// expected there.
pub fn parse(text: &str, format: Format) -> Result<Vec<RawEvent>, ParseError> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    match format {
        Format::Auto => parse(text, detect(text)),
        Format::JepsenLog => parse_log(text),
        Format::JepsenEdn => parse_maps(text, false),
        Format::Json => parse_maps(text, true),
        Format::Csv => csv::parse(text),
    }
}

/// Maps with string keys are JSON, other maps and tagged values EDN, what has a head a table, all
/// else log lines.
fn detect(text: &str) -> Format {
    if csv::is_head(text) {
        return Format::Csv;
    }
    let mut reader = Reader::new(text, false, 1);
    // What is wrong with the text is said when it is read.
    let next = |reader: &mut Reader<'_>| {
        _ = reader.skip();
        reader.peek()
    };
    let mut in_list = false;
    let mut first = next(&mut reader);
    if first == Some('#') {
        return Format::JepsenEdn;
    }
    if let Some('[' | '(') = first {
        in_list = true;
        reader.next();
        first = next(&mut reader);
    }
    match first {
        Some('{') => {
            reader.next();
            if next(&mut reader) == Some('"') { Format::Json } else { Format::JepsenEdn }
        }
        Some('#' | ']' | ')') if in_list => Format::JepsenEdn,
        _ => Format::JepsenLog,
    }
}

fn parse_maps(text: &str, json: bool) -> Result<Vec<RawEvent>, ParseError> {
    let mut reader = Reader::new(text, json, 1);
    let mut events = Vec::new();
    let mut in_list = false;
    loop {
        reader.skip()?;
        match reader.peek() {
            None if in_list => return Err(reader.error("expected ']', found the end of the input")),
            None => return Ok(events),
            Some('[' | '(') if !in_list => {
                in_list = true;
                reader.next();
            }
            Some(']' | ')') if in_list => {
                in_list = false;
                reader.next();
            }
            Some(_) => {
                let at = reader.error("");
                let datum = reader.read()?;
                let event = of_map(&datum, json, at.line);
                events.extend(event.map_err(|message| ParseError { message, ..at })?);
            }
        }
    }
}

/// The event that a map says; none if it is not a process's.
fn of_map(map: &Datum, json: bool, line: usize) -> Result<Option<RawEvent>, String> {
    if !matches!(map, Datum::Map(_)) {
        return Err(format!("expected an operation map, found {map}"));
    }
    let time_us = match map.get("time").unwrap_or(&Datum::Nil) {
        Datum::Nil => None,
        Datum::Symbol(digits) if let Some(time) = whole_time(digits) => {
            Some(time / if json { 1 } else { 1_000 })
        }
        other => return Err(format!("\"time\" is not a number: {other}")),
    };
    for name in ["process", "type", "f", "key", "value", "time"] {
        let Datum::Map(pairs) = map else { break };
        if pairs.iter().filter(|(key, _)| key.as_str() == Some(name)).count() > 1 {
            return Err(format!("{name:?} is given twice"));
        }
    }
    let field = |name: &str| map.get(name).cloned();
    let fields = EventFields {
        process: field("process"),
        kind: field("type"),
        f: field("f"),
        key: field("key"),
        value: field("value").unwrap_or(Datum::Nil),
        time_us,
    };
    of_fields(fields, line)
}

/// Parses a time, and rounds a fraction, as Python and pandas write it. A negative time becomes 0.
pub(super) fn whole_time(digits: &str) -> Option<u64> {
    let rounded = || digits.parse::<f64>().ok().filter(|time| time.abs() < i64::MAX as f64);
    digits.parse().ok().or_else(|| rounded().map(|time| (time + 0.5) as u64))
}

/// The fields of an event before validation.
pub(super) struct EventFields {
    pub(super) process: Option<Datum>,
    pub(super) kind: Option<Datum>,
    pub(super) f: Option<Datum>,
    pub(super) key: Option<Datum>,
    pub(super) value: Datum,
    pub(super) time_us: Option<u64>,
}

/// Validates the fields and builds the event. Returns `None` if the event does not belong to a
/// client process.
pub(super) fn of_fields(fields: EventFields, line: usize) -> Result<Option<RawEvent>, String> {
    let given = |field: Option<Datum>, name| field.ok_or_else(|| format!("{name:?} is missing"));
    let process = given(fields.process, "process")?;
    // Like the nemesis, Jepsen's other helpers have keywords as names and log only `info` events.
    let is_info = fields.kind.as_ref().and_then(Datum::as_str) == Some("info");
    if is_info && matches!(process, Datum::Keyword(_)) {
        return Ok(None);
    }
    let Some(process) = process_of(&process)? else { return Ok(None) };
    let kind = given(fields.kind, "type")?;
    let known = || format!("\"type\" is not one of invoke, ok, fail, info: {kind}");
    let kind = kind.as_str().and_then(EventType::of).ok_or_else(known)?;
    // Elle's histories leave out the name of a transaction.
    let is_transaction = match &fields.value {
        Datum::Seq(steps) => steps.iter().all(|step| matches!(step, Datum::Seq(_))),
        other => *other == Datum::Nil && matches!(kind, EventType::Fail | EventType::Info),
    };
    let f = given(fields.f.or_else(|| is_transaction.then(|| Datum::Text("txn".into()))), "f")?;
    let f = f.as_str().ok_or_else(|| format!("\"f\" is not an operation name: {f}"))?.to_owned();
    let key = fields.key.filter(|key| *key != Datum::Nil);
    let said = RawOp { f, key, value: fields.value };
    Ok(Some(RawEvent::new((process, kind), &said, fields.time_us, line)))
}

/// Returns a process's number, or `None` for Jepsen's nemesis. Skipping any other process would
/// hide its operations from the check, so that is an error.
fn process_of(datum: &Datum) -> Result<Option<u32>, String> {
    let number = match datum {
        other if other.as_str() == Some("nemesis") => return Ok(None),
        Datum::Symbol(digits) => digits.parse().ok(),
        _ => None,
    };
    let number =
        number.ok_or_else(|| format!("\"process\" is not a number below 2^32: {datum}"))?;
    Ok(Some(number))
}

fn parse_log(text: &str) -> Result<Vec<RawEvent>, ParseError> {
    let mut events = Vec::new();
    for (index, line) in text.lines().enumerate() {
        events.extend(of_line(line, index + 1)?);
    }
    if events.is_empty() && !text.trim().is_empty() {
        let message = "expected operation maps, JSON, CSV with the header \
                       process,type,f,key,value, or lines such as \"0 :invoke :read nil\"";
        return Err(ParseError { line: 1, column: 1, message: message.into() });
    }
    Ok(events)
}

/// The event of a log line; none if it is about something else, or not about a process.
fn of_line(text: &str, line: usize) -> Result<Option<RawEvent>, ParseError> {
    let found = [":invoke", ":ok", ":fail", ":info"]
        .iter()
        .filter_map(|word| {
            let at = text.find(word)?;
            let after = &text[at + word.len()..];
            let whole =
                after.starts_with(char::is_whitespace) && text[..at].ends_with(char::is_whitespace);
            whole.then_some((at, EventType::of(&word[1..])?, after))
        })
        .min_by_key(|&(at, ..)| at);
    let Some((at, kind, after)) = found else { return Ok(None) };
    let word = text[..at].split_whitespace().last().unwrap_or_default();
    let Ok(process) = word.parse() else {
        let digits = word.trim_start_matches('-');
        let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        let is_client = word.starts_with(':') && word != ":nemesis" && kind != EventType::Info;
        if !is_number && !is_client {
            return Ok(None);
        }
        let message = format!("the process is not a number below 2^32: {word}");
        return Err(ParseError { line, column: 1, message });
    };
    let mut reader = Reader::new(after, false, line);
    let at_column = |error: ParseError| ParseError {
        column: error.column + text.chars().count() - after.chars().count(),
        ..error
    };
    let f = reader.read().map_err(at_column)?;
    let Some(f) = f.as_str().map(String::from) else {
        let message = format!("expected the operation's name, found {f}");
        return Err(at_column(ParseError { line, column: 1, message }));
    };
    reader.skip().map_err(at_column)?;
    // Of an operation that did not happen the log may give the reason in place of a value.
    let bare = reader.peek().is_none() || matches!(kind, EventType::Fail | EventType::Info);
    let value = if bare { Datum::Nil } else { reader.read().map_err(at_column)? };
    Ok(Some(RawEvent::new((process, kind), &RawOp { f, key: None, value }, None, line)))
}
