//! A compact binary encoding of values, which keeps a long parsed history small in memory.

use super::Datum;

/// The tag byte at the start of a packed value.
mod tag {
    pub(super) const NIL: u8 = 0;
    pub(super) const TEXT: u8 = 1;
    pub(super) const KEYWORD: u8 = 2;
    pub(super) const SYMBOL: u8 = 3;
    pub(super) const SEQ: u8 = 4;
    pub(super) const MAP: u8 = 5;
    /// A symbol that is an unsigned integer in its usual notation.
    pub(super) const NUMBER: u8 = 6;
    /// A sequence of such integers, each stored as the difference from the previous one.
    pub(super) const NUMBERS: u8 = 7;
    /// A set, which is followed by its elements as a sequence.
    pub(super) const SET: u8 = 8;
}

/// Appends the encoding of a value to `into`.
pub(super) fn pack(datum: &Datum, into: &mut Vec<u8>) {
    let mut tagged = |tag: u8, number: u32| {
        into.push(tag);
        pack_number(number, into);
    };
    match datum {
        Datum::Nil => into.push(tag::NIL),
        Datum::Symbol(word) if let Some(number) = plain_number(word) => tagged(tag::NUMBER, number),
        Datum::Text(word) | Datum::Keyword(word) | Datum::Symbol(word) => {
            into.push(match datum {
                Datum::Text(_) => tag::TEXT,
                Datum::Keyword(_) => tag::KEYWORD,
                _ => tag::SYMBOL,
            });
            pack_word(word, into);
        }
        Datum::Seq(items) | Datum::Set(items) => {
            into.extend(matches!(datum, Datum::Set(_)).then_some(tag::SET));
            let numbers = numbers(items);
            into.push(if numbers.is_some() { tag::NUMBERS } else { tag::SEQ });
            pack_number(items.len() as u32, into);
            let Some(numbers) = numbers else {
                return items.iter().for_each(|item| pack(item, into));
            };
            numbers.iter().fold(0, |last, &number| {
                // The sign goes to the lowest bit: small steps back are small numbers too.
                let step = number.wrapping_sub(last).cast_signed();
                pack_number((step << 1 ^ step >> 31).cast_unsigned(), into);
                number
            });
        }
        Datum::Map(pairs) => {
            tagged(tag::MAP, pairs.len() as u32);
            for (key, value) in pairs {
                pack(key, into);
                pack(value, into);
            }
        }
    }
}

/// Decodes the value that [`pack`] wrote at the start of `from`, and advances `from` past it.
pub(super) fn unpack(from: &mut &[u8]) -> Datum {
    let Some((&first, rest)) = from.split_first() else { return Datum::Nil };
    *from = rest;
    match first {
        tag::TEXT => Datum::Text(unpack_word(from).to_owned()),
        tag::KEYWORD => Datum::Keyword(unpack_word(from).to_owned()),
        tag::SYMBOL => Datum::Symbol(unpack_word(from).to_owned()),
        tag::NUMBER => Datum::Symbol(unpack_number(from).to_string()),
        tag::SEQ => Datum::Seq((0..unpack_number(from)).map(|_| unpack(from)).collect()),
        tag::NUMBERS => {
            let (count, mut last) = (unpack_number(from), 0_u32);
            let next = |_| {
                let step = unpack_number(from);
                last = last.wrapping_add(step >> 1 ^ (step & 1).wrapping_neg());
                Datum::Symbol(last.to_string())
            };
            Datum::Seq((0..count).map(next).collect())
        }
        tag::SET => match unpack(from) {
            Datum::Seq(items) => Datum::Set(items),
            other => other,
        },
        tag::MAP => {
            Datum::Map((0..unpack_number(from)).map(|_| (unpack(from), unpack(from))).collect())
        }
        _ => Datum::Nil,
    }
}

pub(super) fn pack_word(word: &str, into: &mut Vec<u8>) {
    pack_number(word.len() as u32, into);
    into.extend(word.as_bytes());
}

pub(super) fn unpack_word<'a>(from: &mut &'a [u8]) -> &'a str {
    let len = unpack_number(from) as usize;
    let (word, rest) = from.split_at(len);
    *from = rest;
    std::str::from_utf8(word).unwrap_or_default()
}

/// Seven bits a byte, the lowest first; the highest bit says that there are more.
fn pack_number(mut number: u32, into: &mut Vec<u8>) {
    while number >= 0x80 {
        into.push(number as u8 | 0x80);
        number >>= 7;
    }
    into.push(number as u8);
}

fn unpack_number(from: &mut &[u8]) -> u32 {
    let (mut number, mut shift) = (0, 0);
    while let Some((&byte, rest)) = from.split_first() {
        *from = rest;
        number |= u32::from(byte & 0x7f) << shift;
        shift += 7;
        if byte < 0x80 {
            break;
        }
    }
    number
}

/// A list of numbers alone.
fn numbers(items: &[Datum]) -> Option<Vec<u32>> {
    let number = |item: &Datum| match item {
        Datum::Symbol(word) => plain_number(word),
        _ => None,
    };
    items.iter().map(number).collect()
}

/// The number of which a word is the shortest form.
fn plain_number(word: &str) -> Option<u32> {
    word.parse().ok().filter(|_| !word.starts_with('+'))
}

#[cfg(test)]
mod tests {
    use super::super::datum::Reader;
    use super::*;

    #[test]
    fn a_value_comes_back_as_it_was_packed() {
        let text = "[nil \"a\\\"\u{e9}\" :k sym 0 7 +7 -7 4294967295 4294967296 1.5 #{2 1} #{a} [] [7 300 300 4294967295 0 9] {:a [1 2], \"b\" {}}]";
        let value = Reader::new(text, false, 1).read().expect("EDN");
        let mut bytes = Vec::new();
        pack(&value, &mut bytes);
        pack(&Datum::Nil, &mut bytes);
        let mut rest = &bytes[..];
        assert_eq!((unpack(&mut rest), unpack(&mut rest), rest.len()), (value, Datum::Nil, 0));
    }

    #[test]
    fn a_list_of_numbers_near_each_other_takes_a_byte_each() {
        let numbers = (100_000..100_100).map(|number| Datum::Symbol(number.to_string()));
        let mut bytes = Vec::new();
        pack(&Datum::Seq(numbers.collect()), &mut bytes);
        assert_eq!(bytes.len(), 2 + 3 + 99);
    }
}
