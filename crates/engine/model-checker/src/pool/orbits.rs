//! Computes the canonical form of a configuration under permutations of interchangeable processes.
//!
//! A configuration has one *word* per process, which is the number of its local state. A *renaming*
//! permutes the process names, and so maps each word to another word, its *image*. All images of a
//! word form its *orbit*. The first word of the orbit serves as the process's sort *key*, because
//! no renaming changes it. Only the renamings that sort the processes by key need to be compared,
//! and a table lists them for every possible ranking of the keys.

use super::NODES_MAX;
use machine::{NodeId, NodeSet};

/// The index of the renaming that changes no name.
const IDENTITY: usize = 0;

/// The permutations, and the orbit of each word (its images under all permutations).
pub struct Orbits {
    /// The number of leading processes that are never renamed.
    fixed: usize,
    /// The permutations, each listing the new name of every process. The identity comes first.
    pub renamings: Vec<Vec<NodeId>>,
    /// For each word, its image under each renaming.
    images: Vec<u32>,
    /// For each word, the first word of its orbit, which is invariant under renaming.
    representatives: Vec<u32>,
    /// For each result of [`Orbits::ranking`], the indices of the renamings that sort the keys.
    sorting_renamings: Vec<Vec<usize>>,
}

impl Orbits {
    pub fn new(fixed: usize, nodes: usize) -> Self {
        let (images, representatives, sorting_renamings) = Default::default();
        let mut orbits = Self {
            fixed,
            renamings: renamings(fixed, nodes),
            images,
            representatives,
            sorting_renamings,
        };
        // Cover every ranking, ties included, by using the digits of `code` in base `nodes` as
        // keys.
        for code in 0..nodes.pow((nodes - fixed) as u32) {
            let keys: Vec<u32> = (0..nodes as u32)
                .rev()
                .map(|digit| (code / nodes.pow(digit) % nodes) as u32)
                .collect();
            let sorts = |renaming: &usize| {
                let names = &orbits.renamings[*renaming];
                (fixed..nodes)
                    .all(|a| (fixed..nodes).all(|b| keys[a] >= keys[b] || names[a] < names[b]))
            };
            let ranking = orbits.ranking(&keys);
            let matching = (0..orbits.renamings.len()).filter(sorts).collect();
            orbits
                .sorting_renamings
                .resize(orbits.sorting_renamings.len().max(ranking + 1), Vec::new());
            orbits.sorting_renamings[ranking] = matching;
        }
        orbits
    }

    /// Records the images of a new word, in the order of the renamings. The images of those images
    /// follow by composition.
    pub fn add(&mut self, orbit: &[u32]) {
        debug_assert_eq!(
            orbit[0] as usize,
            self.representatives.len(),
            "words are added one orbit at a time"
        );
        for (word, first) in orbit.iter().zip(&self.renamings) {
            // Several renamings can give the same word. Record only its first occurrence.
            if *word as usize == self.representatives.len() {
                self.representatives.push(orbit[0]);
                self.images.extend(self.renamings.iter().map(|second| {
                    let is_composition = |candidate: &Vec<NodeId>| {
                        first.iter().map(|name| &second[name.index()]).eq(candidate)
                    };
                    let composition = self.renamings.iter().position(is_composition);
                    orbit[composition.expect("permutations form a group")]
                }));
            }
        }
    }

    /// Replaces `words` by the least of their renamings that sort the processes by orbit. Usually
    /// there is only one such renaming.
    pub fn canonical(&self, words: &mut [u32]) {
        let keys: [u32; NODES_MAX] = std::array::from_fn(|index| {
            words.get(index).map_or(0, |word| self.representatives[*word as usize])
        });
        let sorting_renamings = &self.sorting_renamings[self.ranking(&keys[..words.len()])];
        debug_assert!(!sorting_renamings.is_empty(), "some renaming sorts the processes");
        if sorting_renamings == &[IDENTITY] {
            return;
        }
        // Pack a configuration into one number, with the first process in the lowest bits.
        const BITS: usize = 128 / NODES_MAX;
        debug_assert_eq!(self.representatives.len() >> BITS, 0);
        let renamed = |&renaming: &usize| {
            words.iter().zip(&self.renamings[renaming]).fold(0, |packed, (word, name)| {
                let image = self.images[*word as usize * self.renamings.len() + renaming];
                packed | u128::from(image) << (BITS * name.index())
            })
        };
        let mut least = sorting_renamings.iter().map(renamed).min().unwrap_or_default();
        for word in words {
            *word = least as u32 & ((1 << BITS) - 1);
            least >>= BITS;
        }
    }

    /// Encodes the ranks of the interchangeable processes' keys as one number.
    fn ranking(&self, keys: &[u32]) -> usize {
        let movable_keys: [u32; NODES_MAX] =
            std::array::from_fn(|index| *keys.get(self.fixed + index).unwrap_or(&u32::MAX));
        let rank = |key: &u32| movable_keys.iter().filter(|other| *other < key).count();
        movable_keys.iter().fold(0, |code, key| code * NODES_MAX + rank(key))
    }
}

/// Returns all permutations of `nodes` names that leave the first `fixed` unchanged.
fn renamings(fixed: usize, nodes: usize) -> Vec<Vec<NodeId>> {
    let mut all: Vec<Vec<NodeId>> = vec![NodeSet::first(nodes).iter().collect()];
    for last in fixed..nodes {
        for existing in 0..all.len() {
            for other in fixed..last {
                let mut names = all[existing].clone();
                names.swap(other, last);
                all.push(names);
            }
        }
    }
    debug_assert_eq!(all.len(), (1..=nodes - fixed).product::<usize>());
    all
}
