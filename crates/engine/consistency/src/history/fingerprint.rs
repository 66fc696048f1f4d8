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
/// use consistency::history::model::TextFingerprint;
/// assert_eq!(TextFingerprint::from("ab").concat(&"c".into()), "abc".into());
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TextFingerprint {
    /// The values of the polynomial at the two bases.
    hashes: [u64; 2],
    /// Each base raised to the length of the string.
    powers: [u64; 2],
}

const PRIME: u64 = (1 << 61) - 1;
const BASES: [u64; 2] = [0x0b4e_c1d5_61f3_7a29, 0x1473_9d2e_88c4_05b7];

impl Default for TextFingerprint {
    /// Returns the fingerprint of the empty string.
    fn default() -> Self {
        Self { hashes: [0; 2], powers: [1; 2] }
    }
}

impl TextFingerprint {
    fn push(mut self, byte: u8) -> Self {
        for (lane, base) in BASES.into_iter().enumerate() {
            // Add 1, so that a zero byte also changes the fingerprint.
            self.hashes[lane] = mul_add_mod(self.hashes[lane], base, u64::from(byte) + 1);
            self.powers[lane] = mul_add_mod(self.powers[lane], base, 0);
        }
        self
    }

    fn packed(&self) -> u128 {
        u128::from(self.hashes[0]) << 64 | u128::from(self.hashes[1])
    }

    /// Returns the fingerprint of this string followed by `suffix`.
    #[must_use]
    pub fn concat(&self, suffix: &Self) -> Self {
        let hash =
            |lane: usize| mul_add_mod(self.hashes[lane], suffix.powers[lane], suffix.hashes[lane]);
        let power = |lane: usize| mul_add_mod(self.powers[lane], suffix.powers[lane], 0);
        Self { hashes: [hash(0), hash(1)], powers: [power(0), power(1)] }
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
    /// Builds the set. Returns `None` if `texts` have more than `prefixes_max` distinct prefixes.
    pub fn from_texts<'a>(
        texts: impl Iterator<Item = &'a str>,
        prefixes_max: usize,
    ) -> Option<Self> {
        let mut set = Self::default();
        for text in texts {
            let whole = set.insert_prefixes(text);
            set.texts.push((whole, text.into()));
            if set.prefixes.len() > prefixes_max {
                return None;
            }
        }
        set.texts.sort_unstable_by_key(|(hash, _)| *hash);
        set.texts.dedup_by_key(|(hash, _)| *hash);
        Some(set)
    }

    /// Returns the prefixes of only those strings whose fingerprints are in `texts`.
    pub(crate) fn restricted_to<'a>(
        &self,
        texts: impl Iterator<Item = &'a TextFingerprint>,
    ) -> Self {
        let mut set = Self::default();
        for text in texts {
            if let Ok(index) = self.texts.binary_search_by_key(&text.packed(), |(hash, _)| *hash) {
                set.insert_prefixes(&self.texts[index].1);
            }
        }
        set
    }

    /// Inserts all prefixes of `text`, and returns the fingerprint of the whole string.
    fn insert_prefixes(&mut self, text: &str) -> u128 {
        let mut prefix = TextFingerprint::default();
        self.prefixes.insert(prefix.packed());
        for byte in text.bytes() {
            prefix = prefix.push(byte);
            self.prefixes.insert(prefix.packed());
        }
        prefix.packed()
    }

    /// Returns true if `text` is a prefix of one of the strings.
    #[must_use]
    pub fn contains_prefix(&self, text: &TextFingerprint) -> bool {
        self.prefixes.contains(text.packed())
    }
}

/// Returns `a * b + c` modulo [`PRIME`]. `a` and `b` must be less than the prime.
fn mul_add_mod(a: u64, b: u64, c: u64) -> u64 {
    debug_assert!(a < PRIME && b < PRIME, "factors are reduced");
    let product = u128::from(a) * u128::from(b) + u128::from(c);
    // 2^61 is 1 modulo the prime, so the bits above the lowest 61 are simply added to them.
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
    fn a_prefix_set_contains_exactly_the_prefixes() {
        let all = PrefixSet::from_texts(["ab", "abc", "b"].into_iter(), 9).expect("they have five");
        let has_prefix = |set: &PrefixSet, text: &str| set.contains_prefix(&text.into());
        assert!(["", "a", "ab", "abc", "b"].iter().all(|text| has_prefix(&all, text)));
        assert!(!["c", "ac", "abcd", "bc"].iter().any(|text| has_prefix(&all, text)));
        let one = all.restricted_to([TextFingerprint::from("ab")].iter());
        assert!(has_prefix(&one, "a") && has_prefix(&one, "ab") && !has_prefix(&one, "abc"));
        assert!(PrefixSet::from_texts(["abcd"].into_iter(), 3).is_none());
    }

    #[test]
    fn different_texts_have_different_fingerprints() {
        let texts = ["", "\0", "\0\0", "a", "b", "ab", "ba", "aab", "aba"];
        for (at, one) in texts.iter().enumerate() {
            assert!(
                texts[..at].iter().all(|other| TextFingerprint::from(*other) != (*one).into()),
                "{one:?}"
            );
        }
    }
}
