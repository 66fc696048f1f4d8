//! Orders functions so that those which share code are neighbours.
//!
//! Each diagram's crate inlines its own copy of generic code, so functions with different beginnings
//! can share long passages. They are found by their *fragments*: sequences of eight bytes.

use std::collections::BTreeMap;

/// A fragment that occurs in more functions than this says little about their similarity.
const HOLDERS_MAX: usize = 16;

/// An odd number whose multiples spread a fragment's bits over the highest bits.
const MIXER: u64 = 0x9e37_79b9_7f4a_7c15;

/// Returns the index of each function. A function is followed by the remaining one that shares the
/// most fragments with it, or else by the one whose code sorts first.
pub fn order(bodies: &[&[u8]]) -> Vec<usize> {
    let fragments: Vec<_> = bodies.iter().map(|body| sampled_fragments(body)).collect();
    let mut holders = BTreeMap::<u64, Vec<usize>>::new();
    for (function, fragments) in fragments.iter().enumerate() {
        fragments.iter().for_each(|it| holders.entry(*it).or_default().push(function));
    }
    holders.retain(|_, functions| functions.len() <= HOLDERS_MAX);
    let mut by_code: Vec<usize> = (0..bodies.len()).collect();
    by_code.sort_by_key(|function| bodies[*function]);
    let (mut order, mut is_placed) = (Vec::new(), vec![false; bodies.len()]);
    for first in by_code {
        let mut next = (!is_placed[first]).then_some(first);
        while let Some(function) = next {
            order.push(function);
            is_placed[function] = true;
            let others = fragments[function].iter().filter_map(|it| holders.get(it)).flatten();
            let mut shared = BTreeMap::<usize, usize>::new();
            for other in others.filter(|other| !is_placed[**other]) {
                *shared.entry(*other).or_default() += 1;
            }
            next = shared.into_iter().max_by_key(|(_, count)| *count).map(|(other, _)| other);
        }
    }
    order
}

/// Returns a quarter of a function's distinct fragments. The choice depends only on their bytes.
fn sampled_fragments(body: &[u8]) -> Vec<u64> {
    let all = body.array_windows().map(|bytes| u64::from_le_bytes(*bytes));
    let mut sample: Vec<_> = all.filter(|it| it.wrapping_mul(MIXER) < u64::MAX / 4).collect();
    sample.sort_unstable();
    sample.dedup();
    sample
}
