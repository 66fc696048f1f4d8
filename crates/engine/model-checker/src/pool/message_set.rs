//! Bit sets of interned messages.

/// The number of words that a set stores inline. They are combined without branching, and most
/// models need no more.
const INLINE_WORDS: usize = 6;

/// A bit set of messages, indexed by their interned numbers.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct MessageSet {
    inline: [u64; INLINE_WORDS],
    overflow: Vec<u64>,
}

impl MessageSet {
    #[inline]
    pub fn contains(&self, message_id: u32) -> bool {
        self.word(message_id as usize / 64) >> (message_id % 64) & 1 == 1
    }

    #[inline]
    pub fn is_superset(&self, other: &Self) -> bool {
        let missing_bits = |all: u64, index| all | other.word(index) & !self.word(index);
        let missing_inline = (0..INLINE_WORDS).fold(0, missing_bits);
        let missing_overflow =
            (INLINE_WORDS..INLINE_WORDS + other.overflow.len()).fold(0, missing_bits);
        missing_inline | missing_overflow == 0
    }

    pub fn insert(&mut self, message_id: u32) {
        *self.word_mut(message_id as usize / 64) |= 1 << (message_id % 64);
        debug_assert_ne!(
            self.overflow.last(),
            Some(&0),
            "no trailing zero word, so equal sets compare equal"
        );
    }

    #[inline]
    pub fn union<'a>(sets: impl Iterator<Item = &'a Self> + Clone) -> Self {
        let (inline, overflow_len) =
            sets.clone().fold(([0; INLINE_WORDS], 0), |(inline, overflow_len), set| {
                (
                    std::array::from_fn(|index| inline[index] | set.inline[index]),
                    set.overflow.len().max(overflow_len),
                )
            });
        let word =
            move |index| sets.clone().fold(0, |all, set| all | set.word(INLINE_WORDS + index));
        Self {
            inline,
            overflow: if overflow_len == 0 {
                Vec::new()
            } else {
                (0..overflow_len).map(word).collect()
            },
        }
    }

    /// Returns the first message of this set that is not in `other`.
    pub fn first_not_in(&self, other: &Self) -> Option<u32> {
        (0..INLINE_WORDS + self.overflow.len()).find_map(|index| {
            let new = self.word(index) & !other.word(index);
            (new != 0).then(|| index as u32 * 64 + new.trailing_zeros())
        })
    }

    #[inline]
    fn word(&self, index: usize) -> u64 {
        *self.inline.get(index).or_else(|| self.overflow.get(index - INLINE_WORDS)).unwrap_or(&0)
    }

    fn word_mut(&mut self, index: usize) -> &mut u64 {
        let Some(overflow_index) = index.checked_sub(INLINE_WORDS) else {
            return &mut self.inline[index];
        };
        self.overflow.resize(self.overflow.len().max(overflow_index + 1), 0);
        &mut self.overflow[overflow_index]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn inline_and_overflow_messages_behave_the_same() {
        let mut all = MessageSet::default();
        for message_id in [0, 383, 384, 5_000, 700] {
            let mut singleton = MessageSet::default();
            singleton.insert(message_id);
            assert!(!all.is_superset(&singleton) && !all.contains(message_id));
            assert_eq!(singleton.first_not_in(&all), Some(message_id));
            all = MessageSet::union([&all, &singleton].into_iter());
            assert!(all.is_superset(&singleton) && all.contains(message_id));
        }
    }
}
