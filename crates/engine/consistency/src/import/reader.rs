//! A parser for EDN and JSON that works on bytes and packs each value as it reads it.
//!
//! To *pack* a value is to append its binary encoding ([`packed`]) to a buffer. A *word* is an
//! unquoted token, such as a number or a symbol. The `plain_` methods are fast paths for the most
//! common tokens. They consume nothing if they do not apply, and the general code then takes over.

use super::packed::{self, tag};
use super::syntax::{is_character, is_edn, is_json};
use super::{Datum, ParseError, Value};
use i18n::tr;

/// The maximum nesting depth of a value.
pub const DEPTH_MAX: usize = 64;

/// The result of a parsing step. The error is boxed to keep the common case in a register.
pub(super) type Parsed<T = ()> = Result<T, Box<ParseError>>;

/// For each byte, true if it is an ASCII character that continues a word in EDN and in JSON and
/// needs no further check.
const IS_PLAIN: [bool; 256] = {
    let mut table = [false; 256];
    let mut byte = b'!';
    while byte <= b'~' {
        table[byte as usize] = !matches!(
            byte,
            b'{' | b'}' | b'[' | b']' | b'(' | b')' | b'"' | b',' | b';' | b':' | b'/'
        );
        byte += 1;
    }
    table
};

/// A parser that reads one value after another. A copy remembers a position.
#[derive(Clone, Copy)]
pub(super) struct Reader<'a> {
    text: &'a str,
    /// The offset of the next byte.
    pub(super) offset: usize,
    pub(super) json: bool,
    /// True to accept any word, such as the address in the printed form of a Java object.
    pub(super) is_lenient: bool,
    pub(super) line: usize,
    /// The offset at which the line starts.
    line_start: usize,
    pub(super) depth: usize,
}

impl<'a> Reader<'a> {
    pub(super) fn new(text: &'a str, json: bool, line: usize) -> Self {
        Self { text, offset: 0, json, is_lenient: false, line, line_start: 0, depth: 0 }
    }

    /// Creates a reader of EDN that starts on line 1.
    pub(super) fn edn(text: &'a str) -> Self {
        Self::new(text, false, 1)
    }

    /// Returns an error at the current position.
    #[cold]
    pub(super) fn error(&self, message: impl Into<String>) -> Box<ParseError> {
        let column = self.text[self.line_start..self.offset].chars().count() + 1;
        Box::new(ParseError { line: self.line, column, message: message.into() })
    }

    /// Returns the text that has not been read.
    pub(super) fn rest(&self) -> &'a str {
        &self.text[self.offset..]
    }

    #[inline]
    pub(super) fn byte(&self) -> Option<u8> {
        self.text.as_bytes().get(self.offset).copied()
    }

    pub(super) fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    fn next(&mut self) -> Option<char> {
        let next = self.peek()?;
        self.offset += next.len_utf8();
        if next == '\n' {
            self.line += 1;
            self.line_start = self.offset;
        }
        Some(next)
    }

    /// Skips whitespace, commas, comments and values discarded by `#_`. Returns the next byte.
    #[inline]
    pub(super) fn skip(&mut self) -> Parsed<Option<u8>> {
        loop {
            match self.byte() {
                Some(b' ' | b',') => self.offset += 1,
                // A control character, a comment, a possible `#_` or a non-ASCII character.
                Some(..b' ' | b';' | b'#' | 0x80..) => return self.skip_unusual(),
                next => return Ok(next),
            }
        }
    }

    fn skip_unusual(&mut self) -> Parsed<Option<u8>> {
        loop {
            match self.byte() {
                Some(b' ' | b',' | b'\t'..=b'\r') => _ = self.next(),
                Some(b';') if !self.json => {
                    self.offset += self.rest().find('\n').unwrap_or(self.rest().len());
                }
                Some(b'#') if !self.json && self.rest().starts_with("#_") => {
                    self.offset += 2;
                    // Counting a level bounds the recursion in `#_ #_ #_ ...`.
                    self.descend()?;
                    self.pack(&mut Vec::new())?;
                    self.depth -= 1;
                }
                Some(0x80..) if self.peek().is_some_and(char::is_whitespace) => _ = self.next(),
                next => return Ok(next),
            }
        }
    }

    /// Reads the next value.
    pub(super) fn read(&mut self) -> Result<Datum, ParseError> {
        let mut bytes = Vec::new();
        self.pack(&mut bytes).map_err(|error| *error)?;
        Ok(Value::at(&bytes).to_datum())
    }

    /// Reads the next value, and appends its encoding to `into`.
    #[inline]
    pub(super) fn pack(&mut self, into: &mut Vec<u8>) -> Parsed {
        let first = self.skip()?;
        self.check_depth()?;
        if let Some(b'0'..=b'9') = first
            && let Some(number) = self.plain_number()
        {
            packed::pack_integer(number, into);
            return Ok(());
        }
        self.pack_other(first, into)
    }

    fn pack_other(&mut self, first: Option<u8>, into: &mut Vec<u8>) -> Parsed {
        match first {
            Some(b'{') => return self.map(into),
            Some(b'[') => return self.collection(tag::SEQ, b']', into),
            Some(b'(') => return self.collection(tag::SEQ, b')', into),
            Some(b'#') if !self.json => return self.tagged(into),
            Some(b'"') => match self.plain_name() {
                Some(text) => packed::pack_word(tag::TEXT, text.as_bytes(), into),
                None => packed::pack_word(tag::TEXT, self.string()?.as_bytes(), into),
            },
            Some(b':') if !self.json => {
                packed::pack_word(tag::KEYWORD, self.keyword()?.as_bytes(), into);
            }
            Some(b'\\') if !self.json => {
                packed::pack_word(tag::SYMBOL, self.character()?.as_bytes(), into);
            }
            _ => match self.word()? {
                "nil" | "null" => into.push(tag::NIL),
                word => match packed::plain_integer(word.as_bytes()) {
                    Some(number) => packed::pack_integer(number, into),
                    None => packed::pack_word(tag::SYMBOL, word.as_bytes(), into),
                },
            },
        }
        Ok(())
    }

    #[inline]
    fn check_depth(&self) -> Parsed {
        if self.depth == DEPTH_MAX {
            return Err(
                self.error(tr!("values are nested more than {limit} deep", limit = DEPTH_MAX))
            );
        }
        Ok(())
    }

    fn descend(&mut self) -> Parsed {
        self.check_depth()?;
        self.depth += 1;
        Ok(())
    }

    /// Returns true if a word certainly ends before the byte at `offset`.
    #[inline]
    fn ends_word(&self, offset: usize) -> bool {
        let next = self.text.as_bytes().get(offset);
        matches!(next, None | Some(b' ' | b',' | b'\n' | b'\t' | b']' | b'}' | b')'))
    }

    /// Reads an unsigned integer in its usual notation, or else reads nothing.
    #[inline]
    pub(super) fn plain_number(&mut self) -> Option<i64> {
        let bytes = &self.text.as_bytes()[self.offset..];
        let (mut number, mut len) = (0_i64, 0);
        while let Some(digit @ b'0'..=b'9') = bytes.get(len) {
            number = number.wrapping_mul(10).wrapping_add(i64::from(digit - b'0'));
            len += 1;
        }
        // The limit on the length also rejects every number that has wrapped.
        let is_usual = len == 1 || ((2..=packed::DIGITS_MAX).contains(&len) && bytes[0] != b'0');
        (is_usual && self.ends_word(self.offset + len)).then(|| {
            self.offset += len;
            number
        })
    }

    /// Reads a simple keyword or a string without escapes, or else reads nothing.
    #[expect(clippy::inline_always, reason = "a call per token slows parsing measurably")]
    #[inline(always)]
    pub(super) fn plain_name(&mut self) -> Option<&'a str> {
        let (&first, bytes) = self.text.as_bytes()[self.offset..].split_first()?;
        let start = self.offset + 1;
        let end = if first == b'"' {
            let len = bytes.iter().position(|byte| matches!(byte, b'"' | b'\\' | b'\n'))?;
            (bytes[len] == b'"').then_some(start + len)?
        } else if first == b':' && !self.json && bytes.first()?.is_ascii_alphabetic() {
            let len = bytes.iter().position(|&byte| !IS_PLAIN[byte as usize])?;
            self.ends_word(start + len).then_some(start + len)?
        } else {
            return None;
        };
        self.offset = end + usize::from(first == b'"');
        Some(&self.text[start..end])
    }

    fn keyword(&mut self) -> Parsed<&'a str> {
        if let Some(name) = self.plain_name() {
            return Ok(name);
        }
        self.offset += 1;
        let word = self.word()?;
        match word.strip_prefix(':') {
            Some(name) if !self.is_lenient => {
                Err(self.error(tr!("a keyword must start with exactly one colon, found ::{name}")))
            }
            _ => Ok(word),
        }
    }

    /// Reads a character literal, with its backslash.
    fn character(&mut self) -> Parsed<&'a str> {
        let start = self.offset;
        self.offset += 1;
        // The first character may be a delimiter, as in `\(`.
        self.next();
        self.raw_word();
        let literal = &self.text[start..self.offset];
        if is_character(&literal[1..]) {
            return Ok(literal);
        }
        Err(self.error(tr!("unknown character literal {literal}")))
    }

    /// Reads up to the next whitespace or delimiter.
    fn raw_word(&mut self) -> &'a str {
        let start = self.offset;
        while let Some(byte) = self.byte() {
            if IS_PLAIN[byte as usize] {
                self.offset += 1;
                continue;
            }
            let ends = |next: char| next.is_whitespace() || "{}[]()\",;".contains(next);
            let is_json_colon = self.json && byte == b':';
            if self.ends_word(self.offset) || is_json_colon || self.peek().is_some_and(ends) {
                break;
            }
            self.next();
        }
        &self.text[start..self.offset]
    }

    fn word(&mut self) -> Parsed<&'a str> {
        let word = self.raw_word();
        let is_valid = if self.json { is_json(word) } else { word == "nil" || is_edn(word) };
        if is_valid || (self.is_lenient && !word.is_empty()) {
            return Ok(word);
        }
        Err(self.error(match self.peek() {
            _ if !word.is_empty() => tr!("{word} is not a valid value"),
            Some(next) => tr!("expected a value, found {next}", next = format!("{next:?}")),
            None => tr!("expected a value, found the end of the input").to_owned(),
        }))
    }

    /// Reads a set, a symbolic number such as `##NaN`, or the value after a tag.
    fn tagged(&mut self, into: &mut Vec<u8>) -> Parsed {
        if self.rest().starts_with("#{") {
            self.offset += 1;
            return self.collection(tag::SET, b'}', into);
        }
        let mut after = *self;
        if let word @ ("##NaN" | "##Inf" | "##-Inf") = after.raw_word() {
            *self = after;
            packed::pack_word(tag::SYMBOL, word.as_bytes(), into);
            return Ok(());
        }
        self.skip_tag()?;
        self.depth += 1;
        self.pack(into)?;
        self.depth -= 1;
        Ok(())
    }

    /// Skips a tag, such as `#jepsen.history.Op`.
    pub(super) fn skip_tag(&mut self) -> Parsed {
        self.offset += 1;
        self.word().map(drop)
    }

    /// Reads the items of a collection, from its opening bracket up to `close`.
    fn collection(&mut self, tag: u8, close: u8, into: &mut Vec<u8>) -> Parsed {
        let start = packed::open(tag, into);
        let mut count = 0;
        self.offset += 1;
        self.depth += 1;
        while !self.closes(close)? {
            self.pack(into)?;
            count += 1;
            // Long lists of numbers make up most of a history of transactions.
            while let Some(b' ' | b',') = self.byte() {
                self.offset += 1;
                let Some(number) = self.plain_number() else { break };
                packed::pack_integer(number, into);
                count += 1;
            }
        }
        self.depth -= 1;
        packed::close(start, count, into);
        Ok(())
    }

    /// Reads the bracket `close` if it is next. Fails at the end of the input.
    #[inline]
    pub(super) fn closes(&mut self, close: u8) -> Parsed<bool> {
        let Some(next) = self.skip()? else {
            let close = char::from(close);
            return Err(self.error(tr!(
                "expected {close}, found the end of the input",
                close = format!("{close:?}")
            )));
        };
        self.offset += usize::from(next == close);
        Ok(next == close)
    }

    fn map(&mut self, into: &mut Vec<u8>) -> Parsed {
        let start = packed::open(tag::MAP, into);
        let mut count = 0;
        self.offset += 1;
        self.depth += 1;
        while !self.closes(b'}')? {
            let key = into.len();
            self.pack(into)?;
            self.colon(|| Value::at(&into[key..]))?;
            self.pack(into)?;
            count += 2;
        }
        self.depth -= 1;
        packed::close(start, count, into);
        Ok(())
    }

    /// Reads the colon that follows a key in JSON. `key` returns the key for an error message.
    #[inline]
    pub(super) fn colon<'k>(&mut self, key: impl FnOnce() -> Value<'k>) -> Parsed {
        if self.json {
            if self.skip()? != Some(b':') {
                return Err(self.error(tr!("expected ':' after {key}", key = key())));
            }
            self.offset += 1;
        }
        Ok(())
    }

    /// Reads a string that may have escapes and line breaks.
    fn string(&mut self) -> Parsed<String> {
        self.offset += 1;
        let mut text = String::new();
        loop {
            match self.next() {
                None => return Err(self.error(tr!("expected '\"', found the end of the input"))),
                Some('"') => return Ok(text),
                Some('\\') => text.push(self.escape()?),
                Some(other) => text.push(other),
            }
        }
    }

    fn escape(&mut self) -> Parsed<char> {
        Ok(match self.next() {
            Some('n') => '\n',
            Some('t') => '\t',
            Some('r') => '\r',
            Some('b') => '\u{8}',
            Some('f') => '\u{c}',
            Some('u') => {
                let mut code = self.hex4()?;
                // A UTF-16 surrogate pair: each half has ten bits of the code point.
                if (0xd800..0xdc00).contains(&code) && self.rest().starts_with("\\u") {
                    self.offset += 2;
                    code = 0x1_0000 + ((code - 0xd800) << 10) + (self.hex4()? & 0x3ff);
                }
                char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER)
            }
            Some(other @ ('"' | '\\' | '/')) => other,
            _ => {
                return Err(
                    self.error(tr!("expected one of \\n \\t \\r \\b \\f \\\" \\\\ \\/ \\uXXXX"))
                );
            }
        })
    }

    fn hex4(&mut self) -> Parsed<u32> {
        let mut code = 0;
        for _ in 0..4 {
            let digit = self.next().and_then(|digit| digit.to_digit(16));
            code = code * 16 + digit.ok_or_else(|| self.error(tr!("expected four hex digits")))?;
        }
        Ok(code)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<String, String> {
        let mut reader = Reader::edn(text);
        let read = reader.read().map_err(|error| error.message)?;
        reader.skip().map_err(|error| error.message)?;
        assert_eq!(reader.peek(), None, "{text}");
        Ok(read.to_string())
    }

    #[test]
    fn edn_is_read_form_by_form() {
        for (text, expected) in [
            ("[1 #_2]", "[1]"),
            ("{:a 1 #_ #_ :b 2}", "{:a 1}"),
            ("#_ 1 #_ [2] 3 #_ 4", "3"),
            ("#{a b}", "[a b]"),
            ("#inst \"2024\"", "\"2024\""),
            ("(1, 2 ; two\n 3)", "[1 2 3]"),
            ("[\\a \\newline \\( 1/2 -1.5e3 2N]", "[\\a \\newline \\( 1/2 -1.5e3 2N]"),
        ] {
            assert_eq!(read(text).as_deref(), Ok(expected), "{text}");
        }
        for text in ["{:a}", "[1}", "::a", ":", "#_", "[#_]", "#", "\"a"] {
            assert!(read(text).is_err(), "{text}");
        }
        for text in ["[/ a/b a// \\u00e9 +1 -0.5E+3]", "[x'y a.b/c->d]"] {
            assert_eq!(read(text).as_deref(), Ok(text));
        }
        for text in ["01", "1.", "1e", "1x", "1/0x", "a/b/c", "/a", "a/", ":a/", "\\abc", "\\"] {
            assert!(read(text).is_err(), "{text}");
        }
    }

    #[test]
    fn json_accepts_only_its_own_literals() {
        let read = |text: &str| Reader::new(text, true, 1).read().map(|datum| datum.to_string());
        for (text, expected) in [("null", "nil"), ("[true, -0.5e3]", "[true -0.5e3]")] {
            assert_eq!(read(text).as_deref(), Ok(expected));
        }
        for text in ["yes", "+1", "01", ".5", "NaN"] {
            assert!(read(text).is_err(), "{text}");
        }
    }
}
