//! Parses histories whose events are maps, in EDN or JSON.
//!
//! The parser builds no tree. It *packs* an event's key and value, in a compact binary encoding,
//! straight into the log's byte buffer (the *arena*). Other fields last only until the next event.

mod times;

use super::builder::{Builder, Fields};
use super::event::whole_time;
use super::keys::is_candidate;
use super::reader::{Parsed, Reader};
use super::{LoadError, Value};
use i18n::tr;
use times::{TimeSource, UNIT_FIELDS};

/// The fields that an event may have only once.
#[derive(Clone, Copy)]
enum Field {
    Process,
    Type,
    F,
    Key,
    Value,
    Time,
}

/// The name of each [`Field`].
const FIELD_NAMES: [&str; 6] = ["process", "type", "f", "key", "value", "time"];

/// Parses maps that follow each other or are in a list.
pub(super) fn parse(
    text: &str,
    json: bool,
    builder: &mut Builder<'_, '_>,
) -> Result<(), LoadError> {
    let mut parser = MapParser::new(text, json, builder.key_field);
    let mut in_list = false;
    loop {
        let reader = &mut parser.reader;
        builder.reached(reader.offset)?;
        match reader.skip().map_err(|error| *error)? {
            None if in_list => {
                return Err((*reader.error(tr!("expected ']', found the end of the input"))).into());
            }
            None => break,
            Some(b'[' | b'(') if !in_list => {
                in_list = true;
                reader.offset += 1;
            }
            Some(b']' | b')') if in_list => {
                in_list = false;
                reader.offset += 1;
            }
            Some(_) => parser.event(builder).map_err(|error| *error)?,
        }
    }
    if builder.log.indices.len() < builder.log.len() {
        builder.log.indices = Vec::new();
    }
    parser.times.finish(&mut builder.log, json, parser.has_index);
    Ok(())
}

struct MapParser<'a> {
    reader: Reader<'a>,
    /// The packed values of the current event, other than its key and its value.
    scratch: Vec<u8>,
    key_field: &'a str,
    /// The fields of the current event that are named like keys, with their values.
    key_candidates: Vec<(String, String)>,
    has_index: bool,
    times: TimeSource,
}

/// The value of a field, which is packed only if it is not a plain number or name.
#[derive(Clone, Copy, Default)]
enum Slot<'a> {
    #[default]
    Missing,
    Plain(Value<'a>),
    /// A position in the scratch space.
    Packed(usize),
}

impl<'a> Slot<'a> {
    #[inline]
    fn value(self, scratch: &'a [u8]) -> Option<Value<'a>> {
        match self {
            Self::Missing => None,
            Self::Plain(value) => Some(value),
            Self::Packed(position) => Some(Value::at(&scratch[position..])),
        }
    }
}

/// The fields of a map that matter.
#[derive(Default)]
struct Slots<'a> {
    process: Slot<'a>,
    kind: Slot<'a>,
    f: Slot<'a>,
    time: Slot<'a>,
    index: Option<u64>,
    /// A field such as `time_ms`, with its index in [`UNIT_FIELDS`].
    unit_field: Option<(usize, Slot<'a>)>,
    /// The positions of the key and the value in the arena. Nil is at position 0.
    key: u32,
    value: u32,
    is_final: bool,
    /// One bit for each [`Field`] that has appeared, and for each that appeared again.
    seen: u8,
    repeated: u8,
}

impl Slots<'_> {
    #[inline]
    fn mark_seen(&mut self, field: Field) {
        let bit = 1 << field as u8;
        self.repeated |= self.seen & bit;
        self.seen |= bit;
    }
}

impl<'a> MapParser<'a> {
    fn new(text: &'a str, json: bool, key_field: &'a str) -> Self {
        let reader = Reader::new(text, json, 1);
        Self {
            reader,
            scratch: Vec::new(),
            key_field,
            key_candidates: Vec::new(),
            has_index: false,
            times: TimeSource::UnitFields,
        }
    }

    /// Reads one event.
    fn event(&mut self, builder: &mut Builder<'_, '_>) -> Parsed {
        let start = self.reader;
        self.scratch.clear();
        self.key_candidates.clear();
        self.open_map()?;
        let mut slots = Slots::default();
        while !self.reader.closes(b'}')? {
            self.field(&mut slots, &mut builder.log.arena)?;
        }
        self.reader.depth = 0;
        let time = match slots.time.value(&self.scratch) {
            None | Some(Value::Nil) => None,
            Some(Value::Integer(time)) => Some(time.max(0).cast_unsigned()),
            Some(Value::Symbol(digits)) if let Some(time) = whole_time(digits) => Some(time),
            Some(other) => return Err(start.error(tr!("\"time\" is not a number: {other}"))),
        };
        if slots.repeated != 0 {
            let name = FIELD_NAMES[slots.repeated.trailing_zeros() as usize];
            return Err(start.error(tr!("{name} is given twice", name = format!("{name:?}"))));
        }
        let Slots { key, value, is_final, .. } = slots;
        let fields = Fields {
            process: slots.process.value(&self.scratch),
            kind: slots.kind.value(&self.scratch),
            f: slots.f.value(&self.scratch),
            key,
            value,
            time,
            is_final,
        };
        let count = builder.log.len();
        builder.add(&fields, start.line).map_err(|message| start.error(message))?;
        // The nemesis and helper processes add no event, so they need no time.
        if builder.log.len() > count {
            let unit_field = slots
                .unit_field
                .and_then(|(index, slot)| Some((index, slot.value(&self.scratch)?)));
            self.times.record(&mut builder.log, unit_field);
            builder.log.indices.extend(slots.index);
            for (name, value) in &self.key_candidates {
                builder.key_candidates.record(&mut builder.log, name, value);
            }
        }
        Ok(())
    }

    /// Reads the opening brace of a map and the tags before it.
    fn open_map(&mut self) -> Parsed {
        let start = self.reader;
        while self.reader.skip()? != Some(b'{') {
            let rest = self.reader.rest();
            let is_tag = !self.reader.json && rest.starts_with('#') && !rest.starts_with("#{");
            if !is_tag {
                // Read the value from its start, to quote it in the error.
                let mut reader = start;
                reader.pack(&mut self.scratch)?;
                let found = Value::at(&self.scratch);
                return Err(start.error(tr!("expected an operation map, found {found}")));
            }
            self.reader.skip_tag()?;
        }
        self.reader.offset += 1;
        self.reader.depth = 1;
        Ok(())
    }

    /// Reads a field's name and its value.
    #[inline]
    fn field(&mut self, slots: &mut Slots<'a>, arena: &mut Vec<u8>) -> Parsed {
        let unusual;
        let name = if let Some(name) = self.reader.plain_name() {
            self.reader.colon(|| Value::Text(name))?;
            name
        } else {
            unusual = self.unusual_name()?;
            &unusual
        };
        let (field, slot) = match name {
            "process" => (Field::Process, &mut slots.process),
            "type" => (Field::Type, &mut slots.kind),
            "f" => (Field::F, &mut slots.f),
            "time" => (Field::Time, &mut slots.time),
            "value" => {
                slots.mark_seen(Field::Value);
                slots.value = arena.len() as u32;
                return self.reader.pack(arena);
            }
            _ if name == self.key_field => {
                slots.mark_seen(Field::Key);
                slots.key = arena.len() as u32;
                return self.reader.pack(arena);
            }
            _ => return self.other_field(name, slots),
        };
        *slot = self.slot()?;
        slots.mark_seen(field);
        Ok(())
    }

    /// Reads a field's name in any notation. A key that is not a name gives an empty string.
    fn unusual_name(&mut self) -> Parsed<String> {
        let position = self.scratch.len();
        self.reader.pack(&mut self.scratch)?;
        let key = Value::at(&self.scratch[position..]);
        self.reader.colon(|| key)?;
        Ok(key.as_str().unwrap_or_default().to_owned())
    }

    fn other_field(&mut self, name: &str, slots: &mut Slots<'a>) -> Parsed {
        // Jepsen prints Java objects in these fields, and their printed form is not EDN.
        self.reader.is_lenient = !self.reader.json && matches!(name, "error" | "exception");
        let value = self.slot()?;
        self.reader.is_lenient = false;
        match (name, value.value(&self.scratch)) {
            ("index", Some(Value::Integer(index))) => {
                slots.index = index.try_into().ok();
                self.has_index = true;
            }
            ("final?", Some(value)) => slots.is_final = value.as_str() == Some("true"),
            (_, None | Some(Value::Nil)) => {}
            (_, Some(value)) if is_candidate(name) => {
                self.key_candidates.push((name.to_owned(), value.to_string()));
            }
            _ => {
                if let Some(index) = UNIT_FIELDS.iter().position(|(field, _)| *field == name)
                    && slots.unit_field.is_none_or(|(other, _)| index < other)
                {
                    slots.unit_field = Some((index, value));
                }
            }
        }
        Ok(())
    }

    #[expect(clippy::inline_always, reason = "a call per token slows parsing measurably")]
    #[inline(always)]
    fn slot(&mut self) -> Parsed<Slot<'a>> {
        let plain = match self.reader.skip()? {
            Some(b'"') => self.reader.plain_name().map(Value::Text),
            Some(b':') => self.reader.plain_name().map(Value::Keyword),
            _ => self.reader.plain_number().map(Value::Integer),
        };
        if let Some(value) = plain {
            return Ok(Slot::Plain(value));
        }
        let position = self.scratch.len();
        self.reader.pack(&mut self.scratch)?;
        Ok(Slot::Packed(position))
    }
}
