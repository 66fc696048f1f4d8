//! Fingerprints of strings that are only compared and concatenated, and never read back.

use crate::history::visited::FingerprintSet;
use std::rc::Rc;

/// The fingerprint of a string. It takes 32 bytes, and an append costs a few multiplications,
/// whatever the length of the string.
///
/// The fingerprint is a polynomial evaluated at two bases modulo the prime 2^61 - 1 (Karp and Rabin
/// 1987). Two strings of n bytes collide with a probability of about (n / 2^61)^2, which is below
/// 10^-24 for a megabyte.
///
/// ```
/// use check::history::model::TextFingerprint;
/// assert_eq!(TextFingerprint::from("ab").concat(&"c".into()), "abc".into());
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TextFingerprint {
    /// The values of the polynomial at the two bases.
    prints: [u64; 2],
    /// Each base raised to the length of the string.
    powers: [u64; 2],
}

const PRIME: u64 = (1 << 61) - 1;
const BASES: [u64; 2] = [0x0b4e_c1d5_61f3_7a29, 0x1473_9d2e_88c4_05b7];

impl Default for TextFingerprint {
    /// Returns the fingerprint of the empty string.
    fn default() -> Self {
        Self { prints: [0; 2], powers: [1; 2] }
    }
}

impl TextFingerprint {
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

    /// Returns the fingerprint of this string followed by `more`.
    #[must_use]
    pub fn concat(&self, more: &Self) -> Self {
        let lane = |lane: usize| times(self.prints[lane], more.powers[lane], more.prints[lane]);
        let power = |lane: usize| times(self.powers[lane], more.powers[lane], 0);
        Self { prints: [lane(0), lane(1)], powers: [power(0), power(1)] }
    }
}

impl From<&str> for TextFingerprint {
    fn from(text: &str) -> Self {
        text.bytes().fold(Self::default(), Self::push)
    }
}

/// A set of strings, with the fingerprints of all their prefixes.
#[derive(Clone, Debug, Default)]
pub struct PrefixSet {
    /// The strings, in ascending order of fingerprint.
    texts: Vec<(u128, Rc<str>)>,
    prefixes: FingerprintSet,
}

impl PrefixSet {
    /// Builds the set from `texts`. Returns `None` if they have more than `most` distinct prefixes.
    pub fn from_texts<'a>(texts: impl Iterator<Item = &'a str>, most: usize) -> Option<Self> {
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

    /// Returns the prefixes of only those strings whose fingerprints are in `texts`.
    pub(crate) fn only<'a>(&self, texts: impl Iterator<Item = &'a TextFingerprint>) -> Self {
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
        let mut read = TextFingerprint::default();
        self.prefixes.insert(read.print());
        for byte in text.bytes() {
            read = read.push(byte);
            self.prefixes.insert(read.print());
        }
        read.print()
    }

    /// Returns true if `text` is a prefix of one of the strings.
    #[must_use]
    pub fn contains_prefix(&self, text: &TextFingerprint) -> bool {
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
            assert_eq!(TextFingerprint::from(first).concat(&rest.into()), whole.into());
        }
        assert_eq!(TextFingerprint::default(), "".into());
    }

    #[test]
    fn answers_begin_with_their_prefixes() {
        let all = PrefixSet::from_texts(["ab", "abc", "b"].into_iter(), 9).expect("they have five");
        let begin = |answers: &PrefixSet, text: &str| answers.contains_prefix(&text.into());
        assert!(["", "a", "ab", "abc", "b"].iter().all(|text| begin(&all, text)));
        assert!(!["c", "ac", "abcd", "bc"].iter().any(|text| begin(&all, text)));
        let one = all.only([TextFingerprint::from("ab")].iter());
        assert!(begin(&one, "a") && begin(&one, "ab") && !begin(&one, "abc"));
        assert!(PrefixSet::from_texts(["abcd"].into_iter(), 3).is_none());
    }

    #[test]
    fn texts_that_differ_are_told_apart() {
        let texts = ["", "\0", "\0\0", "a", "b", "ab", "ba", "aab", "aba"];
        for (at, one) in texts.iter().enumerate() {
            assert!(
                texts[..at].iter().all(|other| TextFingerprint::from(*other) != (*one).into()),
                "{one:?}"
            );
        }
    }
}
