//! Symmetry reduction: one configuration represents all that differ from it only in process names.
//!
//! The method follows C. N. Ip and D. L. Dill, "Better verification through symmetry" (FMSD 9,
//! 1996). It preserves reachability and the lengths of shortest paths. It does not preserve
//! fairness, which depends on the identity of processes.

use crate::event::Event;
use crate::model::{Model, Property, PropertyKind, SharedModel, StateInfo, Successors};
use machine::NodeSet;

/// A model whose initial configurations, actions and properties are invariant under renaming some
/// of its processes.
pub trait Symmetric: SharedModel {
    /// Renames the processes so that all renamings of one configuration give the same words.
    fn canonical(&self, state: &mut [u32]);
}

/// A wrapper that replaces every configuration of a model by its canonical form.
pub struct SymmetryReduced<M>(pub M);

impl<M: Symmetric> SymmetryReduced<M> {
    /// Makes the configurations from index `first` on canonical.
    fn reduce(&self, out: &mut Successors, first: usize) {
        (first..out.len()).for_each(|index| self.0.canonical(out.state_mut(index)));
    }

    fn successors(&mut self, state: &[u32]) -> Successors {
        let mut out = Successors::default();
        self.0.expand(state, &mut out);
        out
    }
}

impl<M: Symmetric> Model for SymmetryReduced<M> {
    fn initial(&mut self, out: &mut Successors) {
        let needs_fairness = |property: &Property| property.kind == PropertyKind::Eventually;
        debug_assert!(
            !self.properties().iter().any(needs_fairness),
            "fairness depends on process identities"
        );
        let first = out.len();
        self.0.initial(out);
        self.reduce(out, first);
    }

    fn expand(&mut self, state: &[u32], out: &mut Successors) {
        let first = out.len();
        self.0.expand(state, out);
        self.reduce(out, first);
    }

    fn inspect(&mut self, state: &[u32]) -> StateInfo {
        self.0.inspect(state)
    }

    fn processes(&self) -> u8 {
        self.0.processes()
    }

    fn properties(&self) -> &[Property] {
        self.0.properties()
    }

    fn describe(&mut self, state: &[u32], action: u32) -> String {
        self.0.describe(state, action)
    }

    /// Returns the corresponding run of the full model, in which every process keeps its name.
    fn trace(&mut self, start: &[u32], actions: &[u32]) -> Vec<Event> {
        let (mut canonical, mut real, mut real_actions) =
            (start.to_vec(), start.to_vec(), Vec::new());
        // Follow both runs in step. Renaming reorders the actions, so look for the real action
        // whose successor has the same canonical form.
        for &action in actions {
            canonical = self.successors(&canonical).state(action as usize).to_vec();
            self.0.canonical(&mut canonical);
            let next = self.successors(&real);
            let mut reduced = next.clone();
            self.reduce(&mut reduced, 0);
            let real_action = (0..next.len()).find(|index| reduced.state(*index) == canonical);
            let real_action = real_action.expect("a renamed configuration has the renamed actions");
            real = next.state(real_action).to_vec();
            debug_assert_eq!(
                self.inspect(&real),
                self.inspect(&canonical),
                "no property reads names"
            );
            real_actions.push(real_action as u32);
        }
        self.0.trace(start, &real_actions)
    }
}

impl<M: Symmetric> SharedModel for SymmetryReduced<M> {
    fn expand_cached(&self, state: &[u32], out: &mut Successors) -> Option<()> {
        let first = out.len();
        self.0.expand_cached(state, out)?;
        self.reduce(out, first);
        Some(())
    }

    fn byzantine_nodes(&self, state: &[u32]) -> NodeSet {
        self.0.byzantine_nodes(state)
    }
}
