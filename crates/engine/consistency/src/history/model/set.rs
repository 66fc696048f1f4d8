//! The sequential specification of a grow-only set.

use super::Model;
use crate::history::visited::op_fingerprint;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A grow-only set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Set;

/// An operation on a [`Set`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SetOp {
    /// An insertion of this element.
    Add(u32),
    /// A read that returned these elements, in ascending order.
    Read(Vec<u32>),
}

/// The elements of a [`Set`]. A search keeps one state for each operation, so the states share
/// their nodes. Like the search's configurations, they are compared by a 128-bit fingerprint.
#[derive(Clone, Default)]
pub struct SetState {
    root: Option<Rc<Node>>,
    len: usize,
    fingerprint: u128,
}

/// A node of a digital search tree. At depth `n`, bit `n` of an element selects the child.
#[derive(Clone)]
struct Node {
    element: u32,
    children: [Option<Rc<Node>>; 2],
}

impl SetState {
    fn contains(&self, element: u32) -> bool {
        let (mut link, mut bits) = (&self.root, element);
        while let Some(node) = link {
            if node.element == element {
                return true;
            }
            (link, bits) = (&node.children[bits as usize & 1], bits >> 1);
        }
        false
    }

    /// Adds an element, and copies the shared nodes on the path to it.
    fn insert(&mut self, element: u32) {
        if self.contains(element) {
            return;
        }
        let (mut link, mut bits) = (&mut self.root, element);
        while let Some(node) = link {
            link = &mut Rc::make_mut(node).children[bits as usize & 1];
            bits >>= 1;
        }
        *link = Some(Rc::new(Node { element, children: [None, None] }));
        self.len += 1;
        self.fingerprint = self.fingerprint.wrapping_add(op_fingerprint(element));
    }
}

impl PartialEq for SetState {
    fn eq(&self, other: &Self) -> bool {
        self.fingerprint == other.fingerprint
    }
}

impl Eq for SetState {}

impl Hash for SetState {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.fingerprint.hash(hasher);
    }
}

impl Model for Set {
    type State = SetState;
    type Op = SetOp;

    fn init(&self) -> SetState {
        SetState::default()
    }

    fn step(&self, set: &SetState, op: &SetOp) -> Option<SetState> {
        match op {
            SetOp::Add(element) => {
                let mut next = set.clone();
                next.insert(*element);
                Some(next)
            }
            SetOp::Read(elements) => {
                let fingerprints = elements.iter().map(|&element| op_fingerprint(element));
                let is_equal = elements.len() == set.len
                    && fingerprints.fold(0, u128::wrapping_add) == set.fingerprint;
                is_equal.then(|| set.clone())
            }
        }
    }

    fn is_read(&self, op: &SetOp) -> bool {
        matches!(op, SetOp::Read(_))
    }

    /// Returns the size of one path in a balanced tree, because the other nodes are shared.
    fn heap_bytes(&self, set: &SetState) -> usize {
        const NODE_BYTES: usize = size_of::<Node>() + 3 * size_of::<usize>();
        set.len.checked_ilog2().map_or(0, |depth| (depth as usize + 1) * NODE_BYTES)
    }
}
