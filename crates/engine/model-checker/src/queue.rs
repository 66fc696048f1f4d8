//! The queue of configurations that wait to be expanded.

use std::collections::VecDeque;

/// A FIFO queue of word lists. Most words are small, so they are stored as prefix varints: one byte
/// below 128, two bytes below 16,384, and so on.
#[derive(Clone, Default)]
pub struct Queue {
    chunks: VecDeque<Vec<u8>>,
    /// The read position in the first chunk.
    read: usize,
    /// A consumed chunk that is kept for reuse.
    spare: Option<Vec<u8>>,
}

/// The size of a chunk in bytes. A chunk is larger only if a single list needs more.
const CHUNK: usize = 1 << 16;

/// The number of a word's bits that each byte of its varint carries.
const PAYLOAD_BITS: u32 = 7;
const VARINT_BYTES_MAX: usize = 5;

impl Queue {
    /// Appends a list.
    pub fn push(&mut self, words: &[u32]) {
        // The extra bytes cover the list's length, and the whole `u64` that `write` appends before
        // it truncates.
        let max_bytes = VARINT_BYTES_MAX * words.len() + size_of::<u64>();
        let fits = |chunk: &Vec<u8>| chunk.capacity() - chunk.len() >= max_bytes;
        if !self.chunks.back().is_some_and(fits) {
            let chunk = self.spare.take().filter(fits);
            self.chunks
                .push_back(chunk.unwrap_or_else(|| Vec::with_capacity(CHUNK.max(max_bytes))));
        }
        let Some(chunk) = self.chunks.back_mut() else { return };
        write(chunk, words.len() as u32);
        debug_assert!(chunk.len() < chunk.capacity(), "a chunk is never moved");
        words.iter().for_each(|word| write(chunk, *word));
    }

    /// Moves the first list into `words`. Returns false if the queue is empty.
    pub fn pop(&mut self, words: &mut Vec<u32>) -> bool {
        words.clear();
        if self.chunks.front().is_some_and(|chunk| self.read == chunk.len()) {
            self.spare = self.chunks.pop_front();
            self.spare.iter_mut().for_each(Vec::clear);
            self.read = 0;
        }
        let Some(chunk) = self.chunks.front() else { return false };
        let len = read(chunk, &mut self.read);
        words.extend((0..len).map(|_| read(chunk, &mut self.read)));
        debug_assert!(self.read <= chunk.len(), "no more is read than was written");
        true
    }

    /// Returns the memory used, in bytes.
    pub fn bytes(&self) -> usize {
        self.chunks.iter().chain(&self.spare).map(Vec::capacity).sum()
    }
}

/// Appends a word as a prefix varint. From the lowest bit, a varint of N bytes has N - 1 zeros, a
/// one, and then the word. Neither the writer nor the reader branches on the length.
fn write(chunk: &mut Vec<u8>, word: u32) {
    let bytes = ((word | 1).ilog2() / PAYLOAD_BITS) as usize + 1;
    let end = chunk.len() + bytes;
    let varint = (u64::from(word) << 1 | 1) << (bytes - 1);
    chunk.extend_from_slice(&varint.to_le_bytes());
    chunk.truncate(end);
}

/// Reads the varint at `position`, and advances past it.
fn read(chunk: &[u8], position: &mut usize) -> u32 {
    let rest = &chunk[*position..];
    let read_short_tail = || rest.iter().rfold(0, |all, byte| all << 8 | u64::from(*byte));
    let bits = rest.first_chunk().map_or_else(read_short_tail, |bytes| u64::from_le_bytes(*bytes));
    let bytes = bits.trailing_zeros() + 1;
    *position += bytes as usize;
    let word_mask = (1 << (PAYLOAD_BITS * bytes)) - 1;
    (bits >> bytes & word_mask) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn queue_preserves_order_and_releases_memory() {
        let lists = |index: u32| -> Vec<u32> {
            (0..index % 40).map(|word| word.wrapping_pow(index % 6).wrapping_mul(index)).collect()
        };
        let (mut queue, mut words, mut next) = (Queue::default(), Vec::new(), 0);
        for index in 0..20_000 {
            queue.push(&lists(index));
            if index % 7 > 2 {
                assert!(queue.pop(&mut words));
                assert_eq!(words, lists(next));
                next += 1;
            }
        }
        while queue.pop(&mut words) {
            assert_eq!(words, lists(next));
            next += 1;
        }
        assert_eq!(next, 20_000);
        assert!(queue.bytes() <= 2 * CHUNK, "{} bytes in an empty queue", queue.bytes());
        queue.push(&vec![u32::MAX; CHUNK]);
        assert!(queue.pop(&mut words) && words == vec![u32::MAX; CHUNK]);
    }
}
