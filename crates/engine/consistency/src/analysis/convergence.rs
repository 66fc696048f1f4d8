//! Strong convergence: replicas that have applied the same updates hold the same data (Shapiro et
//! al. 2011).

/// Returns the indices of the first two replicas that have applied the same updates but hold
/// different data. Each replica is given as its updates and its data.
pub fn find_divergence<U: PartialEq, D: PartialEq>(replicas: &[(U, D)]) -> Option<(usize, usize)> {
    let pairs = (0..replicas.len()).flat_map(|b| (0..b).map(move |a| (a, b)));
    pairs.into_iter().find(|(a, b)| {
        let (updates_a, data_a) = &replicas[*a];
        let (updates_b, data_b) = &replicas[*b];
        updates_a == updates_b && data_a != data_b
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_replicas_with_the_same_updates_must_agree() {
        assert_eq!(find_divergence(&[("ab", 3), ("a", 1), ("ab", 3)]), None);
        assert_eq!(find_divergence(&[("ab", 3), ("a", 1), ("ab", 4)]), Some((0, 2)));
    }
}
