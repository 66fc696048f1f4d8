//! The interface between a model and the search.

use crate::event::{Event, EventKind};
use machine::{NodeId, NodeSet};

/// A transition system: initial configurations, and the actions that are enabled in each.
///
/// A configuration is encoded as a few 32-bit words, so that a search can store millions of them
/// and one compiled search serves every model. Two configurations must have the same words if and
/// only if they are equal. A model with symmetries, or with data that is never read again, encodes
/// the canonical form.
///
/// The methods take `&mut self` so that a model can cache results. Their output must not depend on
/// the cache.
pub trait Model {
    /// Pushes every initial configuration.
    fn initial(&mut self, out: &mut Successors);

    /// Pushes the successor of `state` for each action. The order must be deterministic, because an
    /// action is identified by its index.
    fn expand(&mut self, state: &[u32], out: &mut Successors);

    /// Evaluates a configuration. The search calls this once for each configuration.
    fn inspect(&mut self, state: &[u32]) -> StateInfo;

    /// Returns the number of processes, at most [`Actor::PROCESSES_MAX`].
    fn processes(&self) -> u8;

    /// Returns the properties to check, at most seven. See [`StateInfo::holds`].
    fn properties(&self) -> &[Property] {
        &[]
    }

    /// Describes an action of `state` as text.
    fn describe(&mut self, state: &[u32], action: u32) -> String;

    /// Returns the events of the run that takes `actions` from `state`. The list may begin with
    /// results that hold before the first action.
    fn trace(&mut self, state: &[u32], actions: &[u32]) -> Vec<Event> {
        let (mut state, mut out) = (state.to_vec(), Successors::default());
        let take_action = |&action: &u32| {
            let kind = EventKind::Other(self.describe(&state, action));
            out.clear();
            self.expand(&state, &mut out);
            let node = NodeId(out.actor(action as usize).acting_process().unwrap_or_default());
            state = out.state(action as usize).to_vec();
            Event { node, kind, result: None }
        };
        actions.iter().map(take_action).collect()
    }

    /// Returns the status of the action `pending` if the action `taken` happens first. Both are
    /// indices among the actions of `state`.
    fn action_status(&mut self, _state: &[u32], _taken: u32, _pending: u32) -> ActionStatus {
        ActionStatus::Unknown
    }
}

/// A model that several threads can expand at once from its cache.
///
/// The parallel search inspects a configuration only after it has expanded several others. To get
/// the results of the sequential search, [`Model::inspect`] must therefore not change how later
/// configurations are encoded, for example by interning a value.
pub trait SharedModel: Model + Send + Sync {
    /// Pushes exactly the successors that [`Model::expand`] would push. Returns `None` if a step is
    /// not cached yet, and the caller then ignores everything that was pushed.
    fn expand_cached(&self, state: &[u32], out: &mut Successors) -> Option<()>;

    /// Returns the Byzantine processes of a configuration.
    fn byzantine_nodes(&self, _state: &[u32]) -> NodeSet {
        NodeSet::default()
    }
}

impl<M: SharedModel + ?Sized> SharedModel for Box<M> {
    fn expand_cached(&self, state: &[u32], out: &mut Successors) -> Option<()> {
        (**self).expand_cached(state, out)
    }

    fn byzantine_nodes(&self, state: &[u32]) -> NodeSet {
        (**self).byzantine_nodes(state)
    }
}

/// The status of an action after another action has happened first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActionStatus {
    /// The action is still enabled, and now has this index.
    Pending(u32),
    /// The action can still happen but has no effect, because its message is too late to be read.
    Void,
    /// The model does not track the action.
    Unknown,
}

impl<M: Model + ?Sized> Model for Box<M> {
    fn initial(&mut self, out: &mut Successors) {
        (**self).initial(out);
    }

    fn expand(&mut self, state: &[u32], out: &mut Successors) {
        (**self).expand(state, out);
    }

    fn inspect(&mut self, state: &[u32]) -> StateInfo {
        (**self).inspect(state)
    }

    fn processes(&self) -> u8 {
        (**self).processes()
    }

    fn properties(&self) -> &[Property] {
        (**self).properties()
    }

    fn describe(&mut self, state: &[u32], action: u32) -> String {
        (**self).describe(state, action)
    }

    fn trace(&mut self, state: &[u32], actions: &[u32]) -> Vec<Event> {
        (**self).trace(state, actions)
    }

    fn action_status(&mut self, state: &[u32], taken: u32, pending: u32) -> ActionStatus {
        (**self).action_status(state, taken, pending)
    }
}

/// The facts that the search records about a single configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StateInfo {
    /// The bit set of the values (0 to 7) that some process has decided.
    pub decided: u8,
    /// The bit set of the properties that hold, in the order of [`Model::properties`].
    pub holds: u8,
    /// True if this is a valid end state, where having no enabled action is not a deadlock.
    pub end: bool,
}

/// A property to check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Property {
    /// The name of the property.
    pub name: &'static str,
    /// The kind of the property.
    pub kind: PropertyKind,
}

/// The temporal meaning of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PropertyKind {
    /// The property must hold in every configuration.
    Always,
    /// A configuration where the property holds must be reachable from every configuration.
    Possible,
    /// Every fair run must reach a configuration where the property holds. A run is fair if every
    /// process that is always enabled moves infinitely often.
    Eventually,
}

/// The label of an action, packed into one byte because the graph stores one per edge.
///
/// | Bits | Content |
/// |---|---|
/// | 0 to 4 | The acting process, or 31 for the environment |
/// | 5 and 6 | The number of rounds that [`Actor::shifted`] records |
/// | 7 | The flag that [`Actor::alternative`] sets |
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Actor(pub(super) u8);

impl Actor {
    /// The environment, which causes crashes, message loss and the adversary's moves.
    pub const ENVIRONMENT: Self = Self(Self::PROCESSES_MAX);
    /// The maximum number of processes that this type can distinguish.
    pub const PROCESSES_MAX: u8 = 31;
    /// The greatest number of rounds that [`Actor::shifted`] can record.
    pub(crate) const ROUNDS_MAX: u32 = 0b11;

    const PROCESS_MASK: u8 = 0b1_1111;
    const ROUNDS_OFFSET: u8 = 5;
    const ALTERNATIVE_FLAG: u8 = 1 << 7;

    /// Returns the actor for a process.
    #[must_use]
    pub fn process(process: u8) -> Self {
        debug_assert!(process < Self::PROCESSES_MAX);
        Self(process)
    }

    /// Marks the action as another outcome of the preceding action. A random choice selects among
    /// such outcomes, and the scheduler has no influence on it.
    #[must_use]
    pub fn alternative(self) -> Self {
        Self(self.0 | Self::ALTERNATIVE_FLAG)
    }

    /// Records that `rounds`, at most three, was subtracted from every round number in the
    /// successor. This *shift* keeps the graph finite for a protocol with unbounded rounds.
    #[must_use]
    pub fn shifted(self, rounds: u32) -> Self {
        debug_assert!(rounds <= Self::ROUNDS_MAX);
        Self(self.0 | (rounds as u8) << Self::ROUNDS_OFFSET)
    }

    /// Returns the acting process, or `None` for the environment.
    #[must_use]
    pub fn acting_process(self) -> Option<u8> {
        Some(self.0 & Self::PROCESS_MASK).filter(|process| *process < Self::PROCESSES_MAX)
    }

    /// Returns true if the action is another outcome of the preceding action.
    #[must_use]
    pub fn is_outcome(self) -> bool {
        self.0 & Self::ALTERNATIVE_FLAG != 0
    }

    /// Returns the number of rounds by which the successor was shifted back.
    #[must_use]
    pub fn rounds(self) -> u32 {
        u32::from(self.0 >> Self::ROUNDS_OFFSET) & Self::ROUNDS_MAX
    }
}

/// A list of configurations with their actors, stored in one flat buffer.
#[derive(Clone, Debug, Default)]
pub struct Successors {
    words: Vec<u32>,
    /// The offset in `words` at which each configuration ends.
    ends: Vec<u32>,
    actors: Vec<Actor>,
}

impl Successors {
    /// Adds a configuration.
    pub fn push(&mut self, state: &[u32], actor: Actor) {
        self.words.extend_from_slice(state);
        self.ends.push(self.words.len() as u32);
        self.actors.push(actor);
        debug_assert_eq!(self.actors.len(), self.ends.len(), "one actor per successor");
    }

    /// Returns the number of configurations.
    #[must_use]
    pub fn len(&self) -> usize {
        self.ends.len()
    }

    /// Returns true if the list is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.ends.is_empty()
    }

    /// Returns the configuration at `index`.
    #[must_use]
    pub fn state(&self, index: usize) -> &[u32] {
        let start = if index == 0 { 0 } else { self.ends[index - 1] as usize };
        &self.words[start..self.ends[index] as usize]
    }

    /// Returns the configuration at `index` for editing in place.
    pub(super) fn state_mut(&mut self, index: usize) -> &mut [u32] {
        let start = if index == 0 { 0 } else { self.ends[index - 1] as usize };
        &mut self.words[start..self.ends[index] as usize]
    }

    /// Returns the actor that produced the configuration at `index`.
    #[must_use]
    pub fn actor(&self, index: usize) -> Actor {
        self.actors[index]
    }

    /// Returns the memory used, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        (self.words.capacity() + self.ends.capacity()) * size_of::<u32>() + self.actors.capacity()
    }

    /// Keeps the first `len` configurations.
    pub(super) fn truncate(&mut self, len: usize) {
        debug_assert!(len <= self.len());
        self.ends.truncate(len);
        self.actors.truncate(len);
        self.words.truncate(self.ends.last().map_or(0, |end| *end as usize));
    }

    /// Removes all configurations, keeping the allocation.
    pub fn clear(&mut self) {
        self.words.clear();
        self.ends.clear();
        self.actors.clear();
    }
}
