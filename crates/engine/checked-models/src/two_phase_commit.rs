//! A model of two-phase commit that follows Gray and Lamport's specification. The sent messages
//! form a set that only grows.

use crate::keys::Symmetry;
use crate::model::{BOTH_VALUES, Inputs, Model, reduced};
use i18n::tr;
use model_checker::{Actor, Property, PropertyKind, SharedModel, StateInfo, Successors, Symmetric};
use protocols::consensus::two_phase_commit::Phase;
use protocols::consensus::two_phase_commit::spec::{Action, State};

/// The property `TCConsistent`.
static PROPERTIES: [Property; 1] =
    [Property { name: tr!(const "agreement"), kind: PropertyKind::Always }];

/// The specification with `N` resource managers.
#[derive(Clone, Copy, Debug, Default)]
pub struct Spec<const N: usize>;

/// Builds the model with `managers` resource managers, from 1 to
/// [`MANAGERS_MAX`](crate::keys::MANAGERS_MAX).
#[must_use]
pub(super) fn model(managers: u32, symmetry: Symmetry) -> Model {
    let search = match managers {
        1 => reduced(Spec::<1>, symmetry),
        2 => reduced(Spec::<2>, symmetry),
        3 => reduced(Spec::<3>, symmetry),
        4 => reduced(Spec::<4>, symmetry),
        5 => reduced(Spec::<5>, symmetry),
        6 => reduced(Spec::<6>, symmetry),
        7 => reduced(Spec::<7>, symmetry),
        8 => reduced(Spec::<8>, symmetry),
        _ => reduced(Spec::<9>, symmetry),
    };
    let inputs = Inputs { labels: vec!["working".to_owned()], allowed: vec![BOTH_VALUES] };
    Model { search, inputs, valency: true, omissions: String::new() }
}

const PHASE_BITS: usize = 2;
const PHASE_MASK: u32 = (1 << PHASE_BITS) - 1;

/// Encodes a state in two words. The first has two bits for the phase of each resource manager,
/// then two for the transaction manager. The second has one bit for each manager known to be
/// prepared, one for each `Prepared` message sent, and one each for `Commit` and `Abort`.
fn encode<const N: usize>(state: &State<N>) -> [u32; 2] {
    let bits =
        |list: &[bool; N]| (0..N).fold(0, |all, index| all | u32::from(list[index]) << index);
    let phases = state.resources.iter().chain([&state.manager]).zip(0..);
    let phases = phases
        .fold(0, |all, (phase, index): (_, usize)| all | (*phase as u32) << (PHASE_BITS * index));
    let messages = u32::from(state.commit) | u32::from(state.abort) << 1;
    [phases, bits(&state.known) | bits(&state.prepared) << N | messages << (2 * N)]
}

fn decode<const N: usize>(words: &[u32]) -> State<N> {
    let phase = |index: usize| match words[0] >> (PHASE_BITS * index) & PHASE_MASK {
        0 => Phase::Working,
        1 => Phase::Prepared,
        2 => Phase::Committed,
        _ => Phase::Aborted,
    };
    let bit = |index: usize| words[1] >> index & 1 == 1;
    State {
        resources: std::array::from_fn(phase),
        manager: phase(N),
        known: std::array::from_fn(bit),
        prepared: std::array::from_fn(|index| bit(N + index)),
        commit: bit(2 * N),
        abort: bit(2 * N + 1),
    }
}

impl<const N: usize> model_checker::Model for Spec<N> {
    fn initial(&mut self, out: &mut Successors) {
        out.push(&encode(&State::<N>::initial()), Actor::ENVIRONMENT);
    }

    fn expand(&mut self, words: &[u32], out: &mut Successors) {
        // This model has no cache, so the call always succeeds.
        self.expand_cached(words, out);
    }

    fn inspect(&mut self, words: &[u32]) -> StateInfo {
        let state = decode::<N>(words);
        let has = |phase| state.resources.contains(&phase);
        // Abort counts as the decision 0, and commit as 1.
        let decided = u8::from(has(Phase::Aborted)) | u8::from(has(Phase::Committed)) << 1;
        StateInfo { decided, holds: u8::from(state.consistent()), end: true }
    }

    fn processes(&self) -> u8 {
        N as u8 + 1
    }

    fn properties(&self) -> &[Property] {
        &PROPERTIES
    }

    fn describe(&mut self, words: &[u32], action: u32) -> String {
        let action = decode::<N>(words).actions().nth(action as usize);
        action.map_or_else(String::new, |action| action.to_string())
    }
}

/// Resource managers are interchangeable, so the canonical form sorts them.
impl<const N: usize> Symmetric for Spec<N> {
    fn canonical(&self, words: &mut [u32]) {
        let mut state = decode::<N>(words);
        let mut managers: [_; N] = std::array::from_fn(|index| {
            (state.resources[index], state.known[index], state.prepared[index])
        });
        managers.sort_by_key(|&(phase, known, prepared)| (phase as u8, known, prepared));
        for (index, manager) in managers.into_iter().enumerate() {
            (state.resources[index], state.known[index], state.prepared[index]) = manager;
        }
        words.copy_from_slice(&encode(&state));
    }
}

impl<const N: usize> SharedModel for Spec<N> {
    fn expand_cached(&self, words: &[u32], out: &mut Successors) -> Option<()> {
        let state = decode::<N>(words);
        for action in state.actions() {
            // Process 0 is the transaction manager, and the resource managers follow.
            let process = match action {
                Action::TmCommit | Action::TmAbort | Action::TmRcvPrepared(_) => 0,
                Action::RmPrepare(index)
                | Action::RmChooseToAbort(index)
                | Action::RmRcvCommitMsg(index)
                | Action::RmRcvAbortMsg(index) => index as u8 + 1,
            };
            out.push(&encode(&state.after(action)), Actor::process(process));
        }
        Some(())
    }
}
