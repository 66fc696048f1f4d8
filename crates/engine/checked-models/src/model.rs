//! A model to search: a transition system and the inputs of its initial states.

use crate::keys::{CrashMode, Symmetry};
use machine::NodeSet;
use model_checker::{Faults, SharedModel, Symmetric, SymmetryReduced};
use protocols::consensus::Bit;

/// The bit set that contains the decision values 0 and 1.
pub(super) const BOTH_VALUES: u8 = 0b11;

/// A transition system to search, with the details that its report needs.
pub struct Model {
    /// The transition system.
    pub search: Box<dyn SharedModel>,
    /// The inputs of the initial states, in the order of those states.
    pub inputs: Inputs,
    /// True if the protocol decides between 0 and 1, so that its states have a valency.
    pub valency: bool,
    /// A note for the report on behaviour that the model does not cover. Empty if there is none.
    pub omissions: String,
}

/// Boxes the model, with symmetry reduction if `symmetry` is on.
pub(super) fn reduced(model: impl Symmetric + 'static, symmetry: Symmetry) -> Box<dyn SharedModel> {
    match symmetry {
        Symmetry::On => Box::new(SymmetryReduced(model)),
        Symmetry::Off => Box::new(model),
    }
}

/// The inputs of a model's initial states.
#[derive(Clone, Debug, Default)]
pub struct Inputs {
    /// The label of each initial state, such as `110`.
    pub labels: Vec<String>,
    /// The valid decisions for each initial state, as a mask. Bit `v` is set if `v` is valid.
    pub allowed: Vec<u8>,
}

impl Inputs {
    /// Labels each input vector, and allows a decision only if it is the input of some process.
    #[must_use]
    pub fn of(inputs: &[Vec<Bit>]) -> Self {
        let label = |inputs: &Vec<Bit>| inputs.iter().map(|bit| char::from(b'0' + bit)).collect();
        let allowed = |inputs: &Vec<Bit>| inputs.iter().fold(0, |all, bit| all | 1 << bit);
        Self {
            labels: inputs.iter().map(label).collect(),
            allowed: inputs.iter().map(allowed).collect(),
        }
    }
}

/// Lets up to `f` of `n` processes crash, if `crash` allows crashes.
pub(super) fn faults(n: u64, f: u64, crash: CrashMode) -> Faults {
    let crashes = if crash == CrashMode::Yes { f as u8 } else { 0 };
    Faults { among: NodeSet::first(n as usize), crashes, ..Faults::default() }
}
