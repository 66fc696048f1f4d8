//! What an object is: its states, and what each operation does to them.

pub use crate::history::text::{Answers, Text};
use std::hash::Hash;
use std::rc::Rc;

/// A sequential object.
pub trait Model: Clone {
    /// How often the operations that may come next are gone through: with 2 those that lead to a vain
    /// state ([`Model::is_vain`]) come last.
    const PASSES: usize = 1;
    /// Its state.
    type State: Clone + Eq + Hash;
    /// An operation together with its result.
    type Op: Clone + PartialEq;

    /// Before the first operation.
    fn init(&self) -> Self::State;
    /// After `op`, or `None` if `op` could not have had this result in `state`.
    fn step(&self, state: &Self::State, op: &Self::Op) -> Option<Self::State>;
    /// Whether `op` never changes the state.
    fn is_read(&self, op: &Self::Op) -> bool;
    /// The one value after `op`, if there is only one. A model that says so also says what each
    /// operation expects: those that expect nothing do the same in every state.
    fn leaves(&self, _op: &Self::Op) -> Option<u32> {
        None
    }
    /// The one value that `op` can have found, if there is only one.
    fn expects(&self, _op: &Self::Op) -> Option<u32> {
        None
    }
    /// Whether an operation that need not have happened may as well not have, if it leads to `state`.
    fn is_vain(&self, _state: &Self::State) -> bool {
        false
    }
    /// The one thing that `op` is about, if what is done to others makes no difference to it: an order
    /// is still one without all that is about some thing.
    fn about(&self, _op: &Self::Op) -> Option<u32> {
        None
    }
    /// The same object in each state that it can be in; none if there are too many to try.
    fn starts(&self) -> Vec<Self> {
        Vec::new()
    }
    /// The same object where only these operations return.
    fn narrowed<'a>(&self, _ops: impl Iterator<Item = &'a Self::Op>) -> Self
    where
        Self::Op: 'a,
    {
        self.clone()
    }
    /// Bytes that a state holds beyond its own size.
    fn heap(&self, _state: &Self::State) -> usize {
        0
    }
}

/// A register, with or without compare-and-set.
///
/// Values are numbers; 0 stands for nil, the initial value unless another is set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Register {
    /// The initial value.
    pub init: u32,
}

/// An operation on a [`Register`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RegisterOp {
    /// Read this value.
    Read(u32),
    /// Wrote this value.
    Write(u32),
    /// Found the first value and put the second in its place.
    Cas(u32, u32),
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
        }
    }

    fn is_read(&self, op: &RegisterOp) -> bool {
        matches!(op, RegisterOp::Read(_))
    }

    fn leaves(&self, op: &RegisterOp) -> Option<u32> {
        match *op {
            RegisterOp::Read(value) | RegisterOp::Write(value) | RegisterOp::Cas(_, value) => {
                Some(value)
            }
        }
    }

    fn expects(&self, op: &RegisterOp) -> Option<u32> {
        match *op {
            RegisterOp::Write(_) => None,
            RegisterOp::Read(value) | RegisterOp::Cas(value, _) => Some(value),
        }
    }
}

/// A lock that knows whether it is held, not by whom.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mutex {
    /// Whether it is held at first.
    pub held: bool,
}

/// An operation on a [`Mutex`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MutexOp {
    /// Took the free lock.
    Acquire,
    /// Freed the held lock.
    Release,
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
        }
    }

    fn is_read(&self, _op: &MutexOp) -> bool {
        false
    }

    fn starts(&self) -> Vec<Self> {
        vec![Self { held: false }, Self { held: true }]
    }
}

/// Several registers that one operation reads and writes together; it cannot be split by key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MultiRegister {
    /// The initial values; registers beyond are nil (0).
    pub init: Vec<u32>,
}

/// One step of a transaction over a [`MultiRegister`]; an operation is a list of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Micro {
    /// This register held this value.
    Read(u32, u32),
    /// This register was given this value.
    Write(u32, u32),
}

impl Model for MultiRegister {
    type State = Vec<u32>;
    type Op = Vec<Micro>;

    fn init(&self) -> Vec<u32> {
        let mut init = self.init.clone();
        trim(&mut init);
        init
    }

    fn step(&self, state: &Vec<u32>, op: &Vec<Micro>) -> Option<Vec<u32>> {
        let mut next = state.clone();
        for micro in op {
            match *micro {
                Micro::Read(register, value) => {
                    let held = next.get(register as usize).copied().unwrap_or(0);
                    if held != value {
                        return None;
                    }
                }
                Micro::Write(register, value) => {
                    let len = next.len().max(register as usize + 1);
                    next.resize(len, 0);
                    next[register as usize] = value;
                }
            }
        }
        trim(&mut next);
        Some(next)
    }

    fn is_read(&self, op: &Vec<Micro>) -> bool {
        op.iter().all(|micro| matches!(micro, Micro::Read(..)))
    }

    fn heap(&self, state: &Vec<u32>) -> usize {
        state.len() * size_of::<u32>()
    }
}

/// Leaves nils at the end away, so that equal states are equal lists.
fn trim(values: &mut Vec<u32>) {
    while values.last() == Some(&0) {
        values.pop();
    }
}

/// One key of a key-value store of texts.
#[derive(Clone, Debug, Default)]
pub struct KeyValue {
    /// The initial value of every key.
    pub init: Text,
    /// All answers, if they are known: of a whole history. Values that none begins with are as good as
    /// one, since no answer can tell them apart.
    pub answers: Option<Rc<Answers>>,
}

/// An operation on one key of a [`KeyValue`] store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyValueOp {
    /// Found this value.
    Get(Text),
    /// Replaced the value.
    Put(Text),
    /// Added to the end of the value.
    Append(Text),
}

impl KeyValue {
    /// The state of a value: none if no answer can come of it, whatever is appended.
    fn state(&self, value: Text) -> Option<Text> {
        let is_seen = self.answers.as_ref().is_none_or(|answers| answers.begin_with(&value));
        is_seen.then_some(value)
    }
}

impl Model for KeyValue {
    const PASSES: usize = 2;
    type State = Option<Text>;
    type Op = KeyValueOp;

    fn init(&self) -> Option<Text> {
        self.state(self.init)
    }

    fn step(&self, state: &Option<Text>, op: &KeyValueOp) -> Option<Option<Text>> {
        match op {
            KeyValueOp::Get(value) => (Some(*value) == *state).then_some(*state),
            KeyValueOp::Put(value) => Some(self.state(*value)),
            KeyValueOp::Append(more) => Some(state.and_then(|state| self.state(state.with(more)))),
        }
    }

    fn is_read(&self, op: &KeyValueOp) -> bool {
        matches!(op, KeyValueOp::Get(_))
    }

    fn is_vain(&self, state: &Option<Text>) -> bool {
        state.is_none()
    }

    fn narrowed<'a>(&self, ops: impl Iterator<Item = &'a KeyValueOp>) -> Self {
        let found =
            ops.filter_map(|op| if let KeyValueOp::Get(text) = op { Some(text) } else { None });
        let answers = self.answers.as_ref().map(|answers| Rc::new(answers.only(found)));
        Self { answers, ..*self }
    }
}

/// A queue: first in, first out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Queue;

/// An operation on a [`Queue`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueOp {
    /// Put this value at the end.
    Enqueue(u32),
    /// Took this value from the front; 0 if the queue was empty.
    Dequeue(u32),
}

impl Model for Queue {
    type State = Vec<u32>;
    type Op = QueueOp;

    fn init(&self) -> Vec<u32> {
        Vec::new()
    }

    fn step(&self, queue: &Vec<u32>, op: &QueueOp) -> Option<Vec<u32>> {
        match *op {
            QueueOp::Enqueue(value) => Some([queue, &[value][..]].concat()),
            QueueOp::Dequeue(0) => queue.is_empty().then(Vec::new),
            QueueOp::Dequeue(value) => queue.strip_prefix(&[value]).map(<[u32]>::to_vec),
        }
    }

    fn is_read(&self, op: &QueueOp) -> bool {
        matches!(op, QueueOp::Dequeue(0))
    }

    /// The value: what is left of a queue without one is a queue.
    fn about(&self, op: &QueueOp) -> Option<u32> {
        match *op {
            QueueOp::Enqueue(value) | QueueOp::Dequeue(value) => (value != 0).then_some(value),
        }
    }
}

/// A set that grows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Set;

/// An operation on a [`Set`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SetOp {
    /// Put this element in.
    Add(u32),
    /// Found these elements, in ascending order.
    Read(Vec<u32>),
}

impl Model for Set {
    type State = Vec<u32>;
    type Op = SetOp;

    fn init(&self) -> Vec<u32> {
        Vec::new()
    }

    fn step(&self, set: &Vec<u32>, op: &SetOp) -> Option<Vec<u32>> {
        match op {
            SetOp::Add(element) => {
                let mut next = set.clone();
                if let Err(at) = next.binary_search(element) {
                    next.insert(at, *element);
                }
                Some(next)
            }
            SetOp::Read(elements) => (elements == set).then(|| set.clone()),
        }
    }

    fn is_read(&self, op: &SetOp) -> bool {
        matches!(op, SetOp::Read(_))
    }
}
