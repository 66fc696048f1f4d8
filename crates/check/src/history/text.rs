//! Texts that are compared and put together, and never read again.

use crate::history::seen::Seen;
use std::rc::Rc;

/// A text by its fingerprint: however long it is, an append costs a few multiplications and a state 32
/// bytes.
///
/// The fingerprint is a polynomial in two bases modulo the prime 2^61 - 1 (Karp and Rabin 1987). Two
/// texts of n bytes share one with a chance of about (n / 2^61)^2, below 10^-24 for a megabyte.
///
/// ```
/// use check::history::model::Text;
/// assert_eq!(Text::from("ab").with(&"c".into()), "abc".into());
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Text {
    /// The polynomial's values.
    prints: [u64; 2],
    /// Each base to the power of the length.
    powers: [u64; 2],
}

const PRIME: u64 = (1 << 61) - 1;
const BASES: [u64; 2] = [0x0b4e_c1d5_61f3_7a29, 0x1473_9d2e_88c4_05b7];

impl Default for Text {
    /// The empty text.
    fn default() -> Self {
        Self { prints: [0; 2], powers: [1; 2] }
    }
}

impl Text {
    fn push(mut self, byte: u8) -> Self {
        for (lane, base) in BASES.into_iter().enumerate() {
            // No byte counts as nothing.
            self.prints[lane] = times(self.prints[lane], base, u64::from(byte) + 1);
            self.powers[lane] = times(self.powers[lane], base, 0);
        }
        self
    }

    fn print(&self) -> u128 {
        u128::from(self.prints[0]) << 64 | u128::from(self.prints[1])
    }

    /// This text with another one at its end.
    #[must_use]
    pub fn with(&self, more: &Self) -> Self {
        let lane = |lane: usize| times(self.prints[lane], more.powers[lane], more.prints[lane]);
        let power = |lane: usize| times(self.powers[lane], more.powers[lane], 0);
        Self { prints: [lane(0), lane(1)], powers: [power(0), power(1)] }
    }
}

impl From<&str> for Text {
    fn from(text: &str) -> Self {
        text.bytes().fold(Self::default(), Self::push)
    }
}

/// Texts, and all that they begin with.
#[derive(Clone, Debug, Default)]
pub struct Answers {
    /// Ascending by fingerprint.
    texts: Vec<(u128, Rc<str>)>,
    prefixes: Seen,
}

impl Answers {
    /// Of these texts, which may have at most so many different prefixes.
    pub fn of<'a>(texts: impl Iterator<Item = &'a str>, most: usize) -> Option<Self> {
        let mut answers = Self::default();
        for text in texts {
            let whole = answers.begin(text);
            answers.texts.push((whole, text.into()));
            if answers.prefixes.len() > most {
                return None;
            }
        }
        answers.texts.sort_unstable_by_key(|(print, _)| *print);
        answers.texts.dedup_by_key(|(print, _)| *print);
        Some(answers)
    }

    /// Those of the texts that are named.
    pub(crate) fn only<'a>(&self, texts: impl Iterator<Item = &'a Text>) -> Self {
        let mut answers = Self::default();
        for text in texts {
            if let Ok(at) = self.texts.binary_search_by_key(&text.print(), |(print, _)| *print) {
                answers.begin(&self.texts[at].1);
            }
        }
        answers
    }

    /// Takes in all that a text begins with; its own fingerprint.
    fn begin(&mut self, text: &str) -> u128 {
        let mut read = Text::default();
        self.prefixes.insert(read.print());
        for byte in text.bytes() {
            read = read.push(byte);
            self.prefixes.insert(read.print());
        }
        read.print()
    }

    /// Whether one of the texts begins with this one.
    #[must_use]
    pub fn begin_with(&self, text: &Text) -> bool {
        self.prefixes.contains(text.print())
    }
}

/// `a * b + c` modulo the prime; `a` and `b` are below it.
fn times(a: u64, b: u64, c: u64) -> u64 {
    debug_assert!(a < PRIME && b < PRIME, "factors are reduced");
    let product = u128::from(a) * u128::from(b) + u128::from(c);
    let sum = (product as u64 & PRIME) + (product >> 61) as u64;
    if sum >= PRIME { sum - PRIME } else { sum }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_the_same_however_it_was_put_together() {
        let whole = "x 0 12 yx 3 4 y\0\u{e9}";
        for at in (0..=whole.len()).filter(|at| whole.is_char_boundary(*at)) {
            let (first, rest) = whole.split_at(at);
            assert_eq!(Text::from(first).with(&rest.into()), whole.into());
        }
        assert_eq!(Text::default(), "".into());
    }

    #[test]
    fn answers_begin_with_their_prefixes() {
        let all = Answers::of(["ab", "abc", "b"].into_iter(), 9).expect("they have five");
        let begin = |answers: &Answers, text: &str| answers.begin_with(&text.into());
        assert!(["", "a", "ab", "abc", "b"].iter().all(|text| begin(&all, text)));
        assert!(!["c", "ac", "abcd", "bc"].iter().any(|text| begin(&all, text)));
        let one = all.only([Text::from("ab")].iter());
        assert!(begin(&one, "a") && begin(&one, "ab") && !begin(&one, "abc"));
        assert!(Answers::of(["abcd"].into_iter(), 3).is_none());
    }

    #[test]
    fn texts_that_differ_are_told_apart() {
        let texts = ["", "\0", "\0\0", "a", "b", "ab", "ba", "aab", "aba"];
        for (at, one) in texts.iter().enumerate() {
            assert!(texts[..at].iter().all(|other| Text::from(*other) != (*one).into()), "{one:?}");
        }
    }
}
