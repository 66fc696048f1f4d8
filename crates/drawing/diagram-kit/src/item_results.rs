//! The lossless encoding of work item results, which travel between workers as 32-bit floats.
//!
//! A result is a list of integers. Each integer is split into digits that a float holds exactly,
//! and a negative float means that more digits follow.

const DIGIT_BITS: u32 = 23;
const BASE: u64 = 1 << DIGIT_BITS;

/// The result of one work item.
#[derive(Debug, PartialEq, Eq)]
pub struct ItemResult {
    /// The number of the item.
    pub item: usize,
    /// A hash of the item's conditions. A result with another hash belongs to other parameters.
    pub stamp: u64,
    /// The measured values.
    pub values: Vec<u64>,
}

impl ItemResult {
    /// Appends the result to `out`.
    pub fn encode(&self, out: &mut Vec<f32>) {
        let header = [self.item as u64, self.stamp, self.values.len() as u64];
        for mut value in header.into_iter().chain(self.values.iter().copied()) {
            while value >= BASE {
                // Adding 1 makes the float negative even if the digit is 0.
                out.push(-((value % BASE + 1) as f32));
                value /= BASE;
            }
            out.push(value as f32);
        }
    }

    /// Decodes the first result and removes it from `floats`. Returns `None` if it is incomplete.
    pub fn decode(floats: &mut &[f32]) -> Option<Self> {
        let [item, stamp, count] = [integer(floats)?, integer(floats)?, integer(floats)?];
        let mut values = Vec::new();
        for _ in 0..count {
            values.push(integer(floats)?);
        }
        Some(Self { item: item as usize, stamp, values })
    }
}

/// Decodes one integer, least significant digit first. Three digits cover 64 bits.
fn integer(floats: &mut &[f32]) -> Option<u64> {
    let mut value = 0;
    for shift in [0, DIGIT_BITS, 2 * DIGIT_BITS] {
        let digit = *floats.split_off_first()?;
        if digit >= 0.0 {
            return Some(value | ((digit as u64) << shift));
        }
        value |= ((-digit - 1.0) as u64) << shift;
    }
    None
}

/// Returns up to `count` of the `pending` items, starting at item `cursor` and wrapping around.
/// Advances `cursor` past the returned items.
pub fn take_round_robin(mut pending: Vec<usize>, cursor: &mut usize, count: usize) -> Vec<usize> {
    let first = pending.iter().position(|item| item >= cursor).unwrap_or(0);
    pending.rotate_left(first);
    pending.truncate(count);
    *cursor = pending.last().map_or(*cursor, |last| last + 1);
    pending
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_survive_exactly_and_truncated_ones_are_rejected() {
        let values = vec![0, BASE - 1, BASE, BASE * BASE, 0.1_f64.to_bits(), u64::MAX];
        let result = ItemResult { item: 3, stamp: u64::MAX - 1, values };
        let mut floats = Vec::new();
        result.encode(&mut floats);
        assert_eq!(ItemResult::decode(&mut &floats[..floats.len() - 1]), None);
        assert_eq!(ItemResult::decode(&mut &floats[..]), Some(result));
    }

    #[test]
    fn pending_items_are_taken_in_round_robin_order() {
        let mut cursor = 0;
        let batches = [(); 2].map(|()| take_round_robin(vec![1, 4, 6], &mut cursor, 2));
        assert_eq!(batches, [[1, 4], [6, 1]]);
    }
}
