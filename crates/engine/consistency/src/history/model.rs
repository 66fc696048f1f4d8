//! Sequential specifications of objects: their states, and the effect of each operation.

#[cfg(feature = "import")]
mod queue;
#[cfg(feature = "import")]
mod set;

pub use crate::history::fingerprint::{PrefixSet, TextFingerprint};
#[cfg(feature = "import")]
pub use queue::{Queue, QueueOp, UnorderedQueue};
#[cfg(feature = "import")]
pub use set::{Set, SetOp, SetState};
use std::hash::Hash;
use std::rc::Rc;

/// The value of a register that was never written, and the result of dequeuing from an empty queue.
const NIL: u32 = 0;

/// The sequential specification of an object.
///
/// `init`, `step` and `is_read` define the object. The other items are optional hints, which prune
/// the search for a linearization or help to shrink a counterexample.
pub trait Model: Clone {
    /// The number of passes over the operations that may come next. With 2 passes, operations that
    /// lead to an unobservable state ([`Model::is_unobservable`]) are tried last.
    const PASSES: usize = 1;
    /// The state of the object.
    type State: Clone + Eq + Hash;
    /// An operation together with its result.
    type Op: Clone + PartialEq;

    /// Returns the state before the first operation.
    fn init(&self) -> Self::State;
    /// Returns the state after `op`, or `None` if `op` could not have had its result in `state`.
    fn step(&self, state: &Self::State, op: &Self::Op) -> Option<Self::State>;
    /// Returns true if `op` never changes the state.
    fn is_read(&self, op: &Self::Op) -> bool;
    /// Returns the value of the object after `op`, if only one value is possible.
    ///
    /// A model that implements this method must also implement [`Model::expected_value`]. An
    /// operation without an expected value must behave the same in every state, unless
    /// [`Model::rules_out_value`] is true for it.
    fn resulting_value(&self, _op: &Self::Op) -> Option<u32> {
        None
    }
    /// Returns the value that `op` must have found, if only one value is possible.
    fn expected_value(&self, _op: &Self::Op) -> Option<u32> {
        None
    }
    /// Returns true if `op` accepts every value but one, so that any update may explain it.
    fn rules_out_value(&self, _op: &Self::Op) -> bool {
        false
    }
    /// Returns true if no result can depend on `state`. The search skips an operation with an
    /// unknown outcome that leads to such a state.
    fn is_unobservable(&self, _state: &Self::State) -> bool {
        false
    }
    /// Returns the one element that `op` concerns, if operations on other elements do not affect
    /// it. A valid order must stay valid when all operations on one element are removed.
    fn element(&self, _op: &Self::Op) -> Option<u32> {
        None
    }
    /// Returns one copy of the model for each possible state, with that state as the initial one.
    /// The result is empty if there are too many states to try.
    fn possible_starts(&self) -> Vec<Self> {
        Vec::new()
    }
    /// Returns the model specialized to a history in which only these operations return.
    fn restricted_to<'a>(&self, _ops: impl Iterator<Item = &'a Self::Op>) -> Self
    where
        Self::Op: 'a,
    {
        self.clone()
    }
    /// Returns the heap memory that a state owns, in bytes.
    fn heap_bytes(&self, _state: &Self::State) -> usize {
        0
    }
}

/// A register, with or without compare-and-set.
///
/// Values are numbers. The number 0 represents nil, which is the default initial value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Register {
    /// The initial value.
    pub init: u32,
}

/// An operation on a [`Register`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RegisterOp {
    /// A read that returned this value.
    Read(u32),
    /// A write of this value.
    Write(u32),
    /// A compare-and-set that found the first value and replaced it with the second.
    Cas(u32, u32),
    /// A compare-and-set that was refused, because the register did not hold this value.
    RefusedCas(u32),
}

impl Model for Register {
    type State = u32;
    type Op = RegisterOp;

    fn init(&self) -> u32 {
        self.init
    }

    fn step(&self, state: &u32, op: &RegisterOp) -> Option<u32> {
        match *op {
            RegisterOp::Write(value) => Some(value),
            RegisterOp::Read(value) => (value == *state).then_some(value),
            RegisterOp::Cas(old, new) => (old == *state).then_some(new),
            RegisterOp::RefusedCas(old) => (old != *state).then_some(*state),
        }
    }

    fn is_read(&self, op: &RegisterOp) -> bool {
        matches!(op, RegisterOp::Read(_) | RegisterOp::RefusedCas(_))
    }

    fn resulting_value(&self, op: &RegisterOp) -> Option<u32> {
        match *op {
            RegisterOp::Read(value) | RegisterOp::Write(value) | RegisterOp::Cas(_, value) => {
                Some(value)
            }
            RegisterOp::RefusedCas(_) => None,
        }
    }

    fn expected_value(&self, op: &RegisterOp) -> Option<u32> {
        match *op {
            RegisterOp::Write(_) | RegisterOp::RefusedCas(_) => None,
            RegisterOp::Read(value) | RegisterOp::Cas(value, _) => Some(value),
        }
    }

    fn rules_out_value(&self, op: &RegisterOp) -> bool {
        matches!(op, RegisterOp::RefusedCas(_))
    }
}

/// A lock that records whether it is held, but not by which process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mutex {
    /// True if the lock is held initially.
    pub held: bool,
}

/// An operation on a [`Mutex`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MutexOp {
    /// An acquisition of the free lock.
    Acquire,
    /// A release of the held lock.
    Release,
    /// An acquisition that was refused, because the lock was held.
    RefusedAcquire,
}

impl Model for Mutex {
    type State = bool;
    type Op = MutexOp;

    fn init(&self) -> bool {
        self.held
    }

    fn step(&self, held: &bool, op: &MutexOp) -> Option<bool> {
        match op {
            MutexOp::Acquire => (!held).then_some(true),
            MutexOp::Release => held.then_some(false),
            MutexOp::RefusedAcquire => held.then_some(true),
        }
    }

    fn is_read(&self, op: &MutexOp) -> bool {
        *op == MutexOp::RefusedAcquire
    }

    fn possible_starts(&self) -> Vec<Self> {
        vec![Self { held: false }, Self { held: true }]
    }
}

/// Several registers that one operation reads and writes atomically. Its history cannot be split by
/// key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MultiRegister {
    /// The initial values. Registers past the end of the list are nil (0).
    pub init: Vec<u32>,
}

/// One step of a transaction on a [`MultiRegister`]. An operation is a list of such steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MicroOp {
    /// A read of a register (first field) that returned a value (second field).
    Read(u32, u32),
    /// A write to a register (first field) of a value (second field).
    Write(u32, u32),
}

impl Model for MultiRegister {
    type State = Vec<u32>;
    type Op = Vec<MicroOp>;

    fn init(&self) -> Vec<u32> {
        let mut init = self.init.clone();
        trim(&mut init);
        init
    }

    fn step(&self, state: &Vec<u32>, op: &Vec<MicroOp>) -> Option<Vec<u32>> {
        let mut next = state.clone();
        for micro in op {
            match *micro {
                MicroOp::Read(register, value) => {
                    let held = next.get(register as usize).copied().unwrap_or(NIL);
                    if held != value {
                        return None;
                    }
                }
                MicroOp::Write(register, value) => {
                    let len = next.len().max(register as usize + 1);
                    next.resize(len, NIL);
                    next[register as usize] = value;
                }
            }
        }
        trim(&mut next);
        Some(next)
    }

    fn is_read(&self, op: &Vec<MicroOp>) -> bool {
        op.iter().all(|micro| matches!(micro, MicroOp::Read(..)))
    }

    fn heap_bytes(&self, state: &Vec<u32>) -> usize {
        state.len() * size_of::<u32>()
    }
}

/// Removes trailing nils, so that equal states have equal representations.
fn trim(values: &mut Vec<u32>) {
    while values.last() == Some(&NIL) {
        values.pop();
    }
}

/// One key of a key-value store whose values are strings.
#[derive(Clone, Debug, Default)]
pub struct KeyValue {
    /// The initial value of every key.
    pub init: TextFingerprint,
    /// The prefixes of all results of gets, if the history is complete and they are known. Values
    /// that are not such a prefix are merged into one state, because no result can distinguish
    /// them.
    pub answers: Option<Rc<PrefixSet>>,
}

/// An operation on one key of a [`KeyValue`] store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyValueOp {
    /// A get that returned this value.
    Get(TextFingerprint),
    /// A put that replaced the value.
    Put(TextFingerprint),
    /// An append to the end of the value.
    Append(TextFingerprint),
}

impl KeyValue {
    /// Returns the state for a value, or `None` if the value is not a prefix of any get's result.
    fn state(&self, value: TextFingerprint) -> Option<TextFingerprint> {
        let is_seen = self.answers.as_ref().is_none_or(|answers| answers.contains_prefix(&value));
        is_seen.then_some(value)
    }
}

impl Model for KeyValue {
    const PASSES: usize = 2;
    /// The value, or `None` for any value that no get can observe, even after more appends.
    type State = Option<TextFingerprint>;
    type Op = KeyValueOp;

    fn init(&self) -> Option<TextFingerprint> {
        self.state(self.init)
    }

    fn step(
        &self,
        state: &Option<TextFingerprint>,
        op: &KeyValueOp,
    ) -> Option<Option<TextFingerprint>> {
        match op {
            KeyValueOp::Get(value) => (Some(*value) == *state).then_some(*state),
            KeyValueOp::Put(value) => Some(self.state(*value)),
            KeyValueOp::Append(suffix) => {
                Some(state.and_then(|state| self.state(state.concat(suffix))))
            }
        }
    }

    fn is_read(&self, op: &KeyValueOp) -> bool {
        matches!(op, KeyValueOp::Get(_))
    }

    fn is_unobservable(&self, state: &Option<TextFingerprint>) -> bool {
        state.is_none()
    }

    fn restricted_to<'a>(&self, ops: impl Iterator<Item = &'a KeyValueOp>) -> Self {
        let results =
            ops.filter_map(|op| if let KeyValueOp::Get(text) = op { Some(text) } else { None });
        let answers = self.answers.as_ref().map(|answers| Rc::new(answers.restricted_to(results)));
        Self { answers, ..*self }
    }
}
