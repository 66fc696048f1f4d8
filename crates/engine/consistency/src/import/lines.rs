//! Parses Jepsen's log and its `history.txt`, whose events are lines such as `0 :ok :read 3`.
//!
//! An event has a process, a type, an operation name (`f`) and a value. A logger may put any text
//! before it, so the parser looks for the type and takes the preceding word as the process.

use super::builder::{Builder, Fields};
use super::log::NIL_POSITION;
use super::ops::is_query;
use super::reader::{Parsed, Reader};
use super::{EventType, LoadError, ParseError, Value};
use i18n::tr;

/// Parses the lines that are events, and counts the others.
pub(super) fn parse(text: &str, builder: &mut Builder<'_, '_>) -> Result<(), LoadError> {
    let (mut offset, mut scratch) = (0, Vec::new());
    for (index, text) in text.split('\n').enumerate() {
        builder.reached(offset)?;
        offset += text.len() + 1;
        Line { text, number: index + 1 }.parse(&mut scratch, builder).map_err(|error| *error)?;
    }
    if builder.log.is_empty() && !text.trim().is_empty() {
        let message =
            tr!("expected operation maps, JSON, CSV with the header process,type,f,key,value, or \
                 lines such as \"0 :invoke :read nil\"");
        return Err(ParseError { line: 1, column: 1, message: message.into() }.into());
    }
    Ok(())
}

/// The type of an event in a line, with the word before it and the offset after it.
struct Marker<'a> {
    process: &'a str,
    kind: EventType,
    name: &'a str,
    end: usize,
}

/// Finds the first type, such as `:ok`, that has whitespace on both sides.
fn marker(text: &str) -> Option<Marker<'_>> {
    let mut colons = text.bytes().enumerate().filter(|&(_, byte)| byte == b':');
    colons.find_map(|(colon, _)| {
        let (before, rest) = (&text[..colon], &text[colon + 1..]);
        let (name, after) = rest.split_at(rest.bytes().take_while(u8::is_ascii_lowercase).count());
        let kind = EventType::of(name)?;
        let is_whole =
            before.ends_with(char::is_whitespace) && after.starts_with(char::is_whitespace);
        let process = is_whole.then(|| before.split_whitespace().next_back())??;
        Some(Marker { process, kind, name, end: colon + 1 + name.len() })
    })
}

fn is_number(word: &str) -> bool {
    let digits = word.trim_start_matches('-');
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns true if a line that is not an event starts like one. A logger's prefix is left out.
fn is_damaged(text: &str) -> bool {
    let message = ["jepsen.util", "jepsen.print"].iter().find_map(|logger| text.split_once(logger));
    let message = message.map_or(text, |(_, rest)| rest.trim_start_matches([':', '-', ' ']));
    let mut words = message.split_whitespace();
    let [first, second, third] = [(); 3].map(|()| words.next().unwrap_or_default());
    let is_type = |word: &str| EventType::of(word.trim_start_matches(':')).is_some();
    let is_keyword = |word: &str| word.starts_with(':');
    // A number is followed by a misspelled or truncated type, or by a type and nothing else.
    let is_truncated =
        [":invoke", ":ok", ":fail", ":info"].iter().any(|kind| kind.starts_with(second));
    let is_misspelled = (is_keyword(second) || is_type(second)) && is_keyword(third);
    let bad_type = is_number(first) && ((is_keyword(second) && is_truncated) || is_misspelled);
    // For example, `:ok :read 3`.
    let no_process = is_type(first) && is_keyword(first) && is_keyword(second);
    // For example, `x7 :ok :read 3`.
    let bad_process =
        !first.contains(':') && is_keyword(second) && is_type(second) && is_keyword(third);
    // For example, `0:ok :read 3`.
    let mut parts = first.split(':');
    let no_space = parts.next().is_some_and(is_number) && parts.next().is_some_and(is_type);
    bad_type || no_process || bad_process || no_space
}

struct Line<'a> {
    text: &'a str,
    number: usize,
}

impl Line<'_> {
    fn error(&self, message: String) -> Box<ParseError> {
        Box::new(ParseError { line: self.number, column: 1, message })
    }

    fn parse(&self, scratch: &mut Vec<u8>, builder: &mut Builder<'_, '_>) -> Parsed {
        let Some(marker) = marker(self.text) else { return self.skip(builder) };
        let word = marker.process;
        let mut reader = Reader::new(self.text, false, self.number);
        reader.offset = marker.end;
        if let Ok(process) = word.parse::<u32>() {
            return self.event((process, &marker), reader, scratch, builder);
        }
        if matches!(word, ":nemesis" | "nemesis") {
            // The nemesis's value is free text.
            let f = reader.read().map(|f| f.as_str().map_or_else(|| f.to_string(), String::from));
            let detail = Some(reader.rest().trim()).filter(|detail| *detail != "nil");
            let detail = detail.unwrap_or_default().trim_matches('"');
            builder.add_nemesis(Some(marker.kind), &f.unwrap_or_default(), detail, self.number);
        } else if is_number(word) || (word.starts_with(':') && marker.kind != EventType::Info) {
            return Err(self.error(tr!("the process is not a number below 2^32: {word}")));
        } else if word.starts_with(':') && word != ":type" {
            // A helper process has a keyword as its name, and logs only `:info` events. In
            // contrast, `:type :info` is part of a printed map.
            builder.log.skipped.helper_events += 1;
        } else {
            self.skip(builder)?;
        }
        Ok(())
    }

    /// Counts a line that is not an event. Skipping a damaged event could change the verdict, so
    /// that is an error.
    fn skip(&self, builder: &mut Builder<'_, '_>) -> Parsed {
        if is_damaged(self.text) {
            return Err(self.error(tr!(
                "this line looks like a damaged event; expected a line such as \"0 :ok :read 3\", \
                 found {text}",
                text = format!("{:?}", self.text.trim())
            )));
        }
        builder.log.skipped.lines += usize::from(!self.text.trim().is_empty());
        Ok(())
    }

    /// Reads the name and the value of a client's event.
    fn event(
        &self,
        (process, marker): (u32, &Marker<'_>),
        mut reader: Reader<'_>,
        scratch: &mut Vec<u8>,
        builder: &mut Builder<'_, '_>,
    ) -> Parsed {
        let start = reader;
        let did_not_return = matches!(marker.kind, EventType::Fail | EventType::Info);
        scratch.clear();
        reader.pack(scratch)?;
        let f = Value::at(scratch);
        if f.word().is_none() && !(did_not_return && f == Value::Nil) {
            return Err(start.error(tr!("expected the operation's name, found {f}")));
        }
        let name = f.as_str().unwrap_or_default();
        let arena = &mut builder.log.arena;
        let position = arena.len() as u32;
        let value = match reader.skip()? {
            None if marker.kind == EventType::Ok && is_query(name) => {
                return Err(reader
                    .error(tr!("expected the result of the {name}, found the end of the line")));
            }
            None => NIL_POSITION,
            // If the operation did not return, the log may give the reason in place of a value.
            Some(first) if did_not_return => {
                let is_value = first == b'[' && reader.pack(arena).is_ok();
                if is_value { position } else { NIL_POSITION }
            }
            Some(_) => {
                reader.pack(arena)?;
                position
            }
        };
        // The rest of the line is the operation's error, unless a line break was lost.
        let second = self::marker(reader.rest()).filter(|second| is_number(second.process));
        if second.is_some() && !did_not_return {
            return Err(reader.error(tr!("expected the end of the line, found another event")));
        }
        let process = Some(Value::Integer(process.into()));
        let kind = Some(Value::Keyword(marker.name));
        let fields = Fields { process, kind, f: Some(f), value, ..Fields::default() };
        builder.add(&fields, self.number).map_err(|message| self.error(message))
    }
}
