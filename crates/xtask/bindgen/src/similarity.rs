//! Orders functions so that those which share code are close to each other.
//!
//! Each diagram's crate inlines its own copy of generic code, so functions with different beginnings
//! can share long passages. They are found by their *fragments*: sequences of six bytes.

/// A fragment that occurs in more functions than this says little about their similarity.
const HOLDERS_MAX: usize = 1024;

/// The distance in bytes over which a function's influence fades. It is three quarters of gzip's window.
const FADING_DISTANCE: f64 = 24_576.0;

/// A fragment, and the index of a function that contains it.
type Occurrence = (u64, usize);

/// Returns the index of each function. The next function is always the one with the greatest share
/// of fragments that occurred recently. A rare fragment counts more than a common one.
pub fn order(bodies: &[&[u8]]) -> Vec<usize> {
    let occurrences = sorted_occurrences(bodies);
    let mut shared_fragments = vec![Vec::new(); bodies.len()];
    for holders in occurrences.chunk_by(|a, b| a.0 == b.0) {
        if (2..=HOLDERS_MAX).contains(&holders.len()) {
            holders.iter().for_each(|(_, function)| shared_fragments[*function].push(holders));
        }
    }
    let mut scores = vec![0.0; bodies.len()];
    let (mut order, mut remaining) = (Vec::new(), Vec::from_iter(0..bodies.len()));
    while let Some(function) = take_best(&mut remaining, &scores) {
        order.push(function);
        let fading = FADING_DISTANCE / (FADING_DISTANCE + bodies[function].len() as f64);
        scores.iter_mut().for_each(|score| *score *= fading);
        for holders in &shared_fragments[function] {
            for &(_, other) in *holders {
                scores[other] += 1.0 / (holders.len() * bodies[other].len()) as f64;
            }
        }
    }
    order
}

/// Removes and returns the function with the highest score.
fn take_best(functions: &mut Vec<usize>, scores: &[f64]) -> Option<usize> {
    let candidates = functions.iter().map(|function| scores[*function]).enumerate();
    let (position, _) = candidates.max_by(|a, b| a.1.total_cmp(&b.1))?;
    Some(functions.swap_remove(position))
}

/// Returns the distinct fragments of each function, with equal fragments next to each other.
fn sorted_occurrences(bodies: &[&[u8]]) -> Vec<Occurrence> {
    let fragment = |&[a, b, c, d, e, f]: &[u8; 6]| u64::from_le_bytes([a, b, c, d, e, f, 0, 0]);
    let mut occurrences = Vec::new();
    for (function, body) in bodies.iter().enumerate() {
        occurrences.extend(body.array_windows().map(|bytes| (fragment(bytes), function)));
    }
    occurrences.sort_unstable();
    occurrences.dedup();
    occurrences
}
