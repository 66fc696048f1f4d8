//! Bit sets of interned messages.

/// The number of words that a set stores inline. They are combined without branching, and most
/// models need no more.
const NEAR: usize = 6;

/// A bit set of messages, indexed by their interned numbers.
#[derive(Clone, Default, PartialEq, Eq, Hash)]
pub struct MessageSet {
    near: [u64; NEAR],
    far: Vec<u64>,
}

impl MessageSet {
    #[inline]
    pub fn contains(&self, letter: u32) -> bool {
        self.word(letter as usize / 64) >> (letter % 64) & 1 == 1
    }

    #[inline]
    pub fn covers(&self, other: &Self) -> bool {
        let lacks = |all: u64, at| all | other.word(at) & !self.word(at);
        (0..NEAR).fold(0, lacks) | (NEAR..NEAR + other.far.len()).fold(0, lacks) == 0
    }

    pub fn insert(&mut self, letter: u32) {
        *self.word_mut(letter as usize / 64) |= 1 << (letter % 64);
        debug_assert_ne!(self.far.last(), Some(&0), "equal sets, equal bits");
    }

    #[inline]
    pub fn union<'a>(sets: impl Iterator<Item = &'a Self> + Clone) -> Self {
        let (near, far) = sets.clone().fold(([0; NEAR], 0), |(near, far), set| {
            (std::array::from_fn(|at| near[at] | set.near[at]), set.far.len().max(far))
        });
        let word = move |at| sets.clone().fold(0, |all, set| all | set.word(NEAR + at));
        Self { near, far: if far == 0 { Vec::new() } else { (0..far).map(word).collect() } }
    }

    /// Returns the first message of this set that is not in `other`.
    pub fn first_beyond(&self, other: &Self) -> Option<u32> {
        (0..NEAR + self.far.len()).find_map(|at| {
            let new = self.word(at) & !other.word(at);
            (new != 0).then(|| at as u32 * 64 + new.trailing_zeros())
        })
    }

    #[inline]
    fn word(&self, at: usize) -> u64 {
        *self.near.get(at).or_else(|| self.far.get(at - NEAR)).unwrap_or(&0)
    }

    fn word_mut(&mut self, at: usize) -> &mut u64 {
        let Some(far) = at.checked_sub(NEAR) else { return &mut self.near[at] };
        self.far.resize(self.far.len().max(far + 1), 0);
        &mut self.far[far]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn low_and_high_letters_count_alike() {
        let mut all = MessageSet::default();
        for letter in [0, 383, 384, 5_000, 700] {
            let mut one = MessageSet::default();
            one.insert(letter);
            assert!(!all.covers(&one) && !all.contains(letter));
            assert_eq!(one.first_beyond(&all), Some(letter));
            all = MessageSet::union([&all, &one].into_iter());
            assert!(all.covers(&one) && all.contains(letter));
        }
    }
}
