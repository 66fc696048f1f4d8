//! A compact binary encoding of values, which keeps a long parsed history small in memory.
//!
//! A value starts with a tag byte. An integer follows as a varint, and a word as its length and its
//! bytes. A collection has the number and the total size of its items, so it can be skipped at once.
//! A *word* is a string, a keyword or a symbol.

use super::{Datum, Value};

/// The tag byte at the start of a packed value.
pub(super) mod tag {
    pub(in super::super) const NIL: u8 = 0;
    pub(in super::super) const TEXT: u8 = 1;
    pub(in super::super) const KEYWORD: u8 = 2;
    pub(in super::super) const SYMBOL: u8 = 3;
    pub(in super::super) const SEQ: u8 = 4;
    pub(in super::super) const SET: u8 = 5;
    pub(in super::super) const MAP: u8 = 6;
    pub(super) const POSITIVE: u8 = 7;
    pub(super) const NEGATIVE: u8 = 8;
    /// This tag and all above it are the integers from 0, in one byte.
    pub(super) const ZERO: u8 = 9;
}

/// The largest number of decimal digits that always fit in an `i64`.
pub(super) const DIGITS_MAX: usize = 18;

/// The size of a collection's header: its tag, and a little-endian `u64` with the number of items
/// in its low half and their size in bytes in its high half.
const HEADER_BYTES: usize = 9;

/// The items of a collection. It is an iterator, and copying it is cheap.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Items<'a> {
    count: u32,
    bytes: &'a [u8],
}

impl<'a> Items<'a> {
    /// Returns the items if there are exactly `N`.
    #[must_use]
    pub fn exactly<const N: usize>(mut self) -> Option<[Value<'a>; N]> {
        (self.len() == N).then(|| std::array::from_fn(|_| unpack(&mut self.bytes)))
    }

    /// Returns the keys of a map with their values.
    pub fn pairs(mut self) -> impl Iterator<Item = (Value<'a>, Value<'a>)> {
        std::iter::from_fn(move || Some((self.next()?, self.next()?)))
    }
}

#[expect(clippy::copy_iterator, reason = "values are copied freely, and they contain their items")]
impl<'a> Iterator for Items<'a> {
    type Item = Value<'a>;

    #[inline]
    fn next(&mut self) -> Option<Value<'a>> {
        self.count = self.count.checked_sub(1)?;
        Some(unpack(&mut self.bytes))
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.count as usize, Some(self.count as usize))
    }
}

impl ExactSizeIterator for Items<'_> {}

/// Appends the encoding of a value to `into`.
pub(super) fn pack(datum: &Datum, into: &mut Vec<u8>) {
    match datum {
        Datum::Nil => into.push(tag::NIL),
        Datum::Symbol(word) => match plain_integer(word.as_bytes()) {
            Some(number) => pack_integer(number, into),
            None => pack_word(tag::SYMBOL, word.as_bytes(), into),
        },
        Datum::Text(word) => pack_word(tag::TEXT, word.as_bytes(), into),
        Datum::Keyword(word) => pack_word(tag::KEYWORD, word.as_bytes(), into),
        Datum::Seq(items) | Datum::Set(items) => {
            let start =
                open(if matches!(datum, Datum::Set(_)) { tag::SET } else { tag::SEQ }, into);
            for item in items {
                pack(item, into);
            }
            close(start, items.len(), into);
        }
        Datum::Map(pairs) => {
            let start = open(tag::MAP, into);
            for (key, value) in pairs {
                pack(key, into);
                pack(value, into);
            }
            close(start, 2 * pairs.len(), into);
        }
    }
}

/// Starts a collection, and returns its position for [`close`].
#[inline]
pub(super) fn open(tag: u8, into: &mut Vec<u8>) -> usize {
    into.extend_from_slice(&[tag, 0, 0, 0, 0, 0, 0, 0, 0]);
    into.len() - HEADER_BYTES
}

/// Ends the collection at `start`, whose `count` items have been appended.
#[inline]
pub(super) fn close(start: usize, count: usize, into: &mut [u8]) {
    let size = (into.len() - start - HEADER_BYTES) as u64;
    into[start + 1..start + HEADER_BYTES]
        .copy_from_slice(&(count as u64 | size << 32).to_le_bytes());
}

#[inline]
pub(super) fn pack_word(tag: u8, word: &[u8], into: &mut Vec<u8>) {
    into.push(tag);
    pack_varint(word.len() as u64, into);
    into.extend_from_slice(word);
}

#[expect(clippy::inline_always, reason = "a call per token slows parsing measurably")]
#[inline(always)]
pub(super) fn pack_integer(number: i64, into: &mut Vec<u8>) {
    if (0..=i64::from(u8::MAX - tag::ZERO)).contains(&number) {
        return into.push(tag::ZERO + number as u8);
    }
    into.push(if number < 0 { tag::NEGATIVE } else { tag::POSITIVE });
    pack_varint(number.unsigned_abs(), into);
}

/// Decodes the value at the start of `from`, and advances `from` past it.
#[inline]
pub(super) fn unpack<'a>(from: &mut &'a [u8]) -> Value<'a> {
    let Some((&first, rest)) = from.split_first() else { return Value::Nil };
    *from = rest;
    match first {
        tag::NIL => Value::Nil,
        tag::TEXT => Value::Text(unpack_word(from)),
        tag::KEYWORD => Value::Keyword(unpack_word(from)),
        tag::SYMBOL => Value::Symbol(unpack_word(from)),
        tag::SEQ => Value::Seq(unpack_items(from)),
        tag::SET => Value::Set(unpack_items(from)),
        tag::MAP => Value::Map(unpack_items(from)),
        tag::POSITIVE => Value::Integer(unpack_varint(from).cast_signed()),
        tag::NEGATIVE => Value::Integer(-unpack_varint(from).cast_signed()),
        small => Value::Integer(i64::from(small - tag::ZERO)),
    }
}

/// Returns the size in bytes of the word or collection at the start of `from`, or else 0.
#[inline]
pub(super) fn size(from: &[u8]) -> usize {
    match from {
        [tag::SEQ | tag::SET | tag::MAP, rest @ ..] => unpack_items(&mut &*rest).bytes.len(),
        [tag::TEXT | tag::KEYWORD | tag::SYMBOL, rest @ ..] => unpack_varint(&mut &*rest) as usize,
        _ => 0,
    }
}

#[inline]
fn unpack_items<'a>(from: &mut &'a [u8]) -> Items<'a> {
    let Some((header, rest)) = from.split_first_chunk() else { return Items::default() };
    let header = u64::from_le_bytes(*header);
    let (bytes, rest) = rest.split_at((header >> 32) as usize);
    *from = rest;
    Items { count: header as u32, bytes }
}

#[inline]
fn unpack_word<'a>(from: &mut &'a [u8]) -> &'a str {
    let len = unpack_varint(from) as usize;
    let (word, rest) = from.split_at(len);
    *from = rest;
    std::str::from_utf8(word).unwrap_or_default()
}

/// Writes seven bits per byte, the lowest first. The highest bit is set if more bytes follow.
#[inline]
fn pack_varint(mut number: u64, into: &mut Vec<u8>) {
    while number >= 0x80 {
        into.push(number as u8 | 0x80);
        number >>= 7;
    }
    into.push(number as u8);
}

#[inline]
fn unpack_varint(from: &mut &[u8]) -> u64 {
    let (mut number, mut shift) = (0, 0);
    while let Some((&byte, rest)) = from.split_first() {
        *from = rest;
        number |= u64::from(byte & 0x7f) << shift;
        shift += 7;
        if byte < 0x80 {
            break;
        }
    }
    number
}

/// Parses an integer of at most [`DIGITS_MAX`] digits. It must print the same way again, so `+7`,
/// `07` and `-0` are refused.
pub(super) fn plain_integer(word: &[u8]) -> Option<i64> {
    let (sign, digits) = word.strip_prefix(b"-").map_or((1, word), |digits| (-1, digits));
    let is_canonical = matches!(digits, [b'1'..=b'9', ..]) || word == b"0";
    if !is_canonical || digits.len() > DIGITS_MAX {
        return None;
    }
    let add =
        |sum: i64, digit: &u8| digit.is_ascii_digit().then(|| sum * 10 + i64::from(digit - b'0'));
    digits.iter().try_fold(0, add).map(|number| sign * number)
}

#[cfg(test)]
mod tests {
    use super::super::reader::Reader;
    use super::*;

    #[test]
    fn a_value_comes_back_as_it_was_packed() {
        let text = "[nil \"a\\\"\u{e9}\" :k sym 0 -0 7 +7 -7 246 247 4294967296 9223372036854775808 \
                    1.5 #{2 1} #{a} [] [7 300] {:a [1 2], \"b\" {}}]";
        let value = Reader::edn(text).read().expect("EDN");
        let mut bytes = Vec::new();
        pack(&value, &mut bytes);
        pack(&Datum::Nil, &mut bytes);
        let mut rest = &bytes[..];
        assert_eq!(unpack(&mut rest).to_datum(), value);
        assert_eq!((unpack(&mut rest), rest.len()), (Value::Nil, 0));
    }
}
