//! A script as a state machine over interned values. Each transition is computed only once.

use crate::script::{Effect, Effects, Meter, Script, ScriptError};
use crate::value::Value;
use challenge_format::SystemModel;
use machine::hash_words;
use model_checker::Interner;
use rhai::Dynamic;
use std::rc::Rc;

/// The cost of a step. The unit of work is the time of one operation of a script.
const STEP_COST: u64 = 5;

/// The number of messages, timers and requests that add one unit to the cost of a step.
const ITEMS_PER_UNIT: u64 = 2;

/// The cost of entering and leaving the interpreter.
const CALL_COST: u64 = 20;

/// The field of a state that survives a restart.
const DISK_FIELD: &str = "disk";

/// The cost of each item of a value that a handler produces. It is high, so that the budget also
/// bounds the memory.
const ITEM_COST: u64 = 4;

/// The id of an interned [`Value`].
pub type ValueId = u32;

/// The event that a handler receives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Input {
    Start,
    Write { request: u8, value: u8 },
    Read { request: u8 },
    Propose(u8),
    Message { from: u8, message: ValueId },
    Timer(ValueId),
    Restart,
}

impl Input {
    /// Returns the name of the handler.
    pub fn handler(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Write { .. } => "on_write",
            Self::Read { .. } => "on_read",
            Self::Propose(_) => "on_propose",
            Self::Message { .. } => "on_message",
            Self::Timer(_) => "on_timer",
            Self::Restart => "on_restart",
        }
    }

    /// Returns a different number for each input, below 2^40.
    fn code(self) -> u64 {
        let (kind, node, payload) = match self {
            Self::Start => (0, 0, 0),
            Self::Write { request, value } => (1, 0, u32::from(request) << 8 | u32::from(value)),
            Self::Read { request } => (2, 0, request.into()),
            Self::Propose(value) => (3, 0, value.into()),
            Self::Message { from, message } => (4, from, message),
            Self::Timer(name) => (5, 0, name),
            Self::Restart => (6, 0, 0),
        };
        kind << 36 | u64::from(node) << 32 | u64::from(payload)
    }
}

/// The result of a handler.
pub struct Transition {
    pub state: ValueId,
    pub effects: Effects<ValueId>,
    /// A hash of the path that the handler has taken through the script. Rhai reports no branches,
    /// so paths are told apart by their numbers of operations and by the lines of their effects.
    pub branch: u32,
}

impl Transition {
    /// Returns false if a node in the state `before` has ignored its input.
    pub fn has_effect(&self, before: ValueId) -> bool {
        self.state != before || !self.effects.is_empty()
    }
}

/// A compiled script with the steps that it has taken so far.
pub struct Protocol {
    pub script: Script,
    pub model: SystemModel,
    values: Interner<Value>,
    /// The shape of each value, once it has been needed.
    shapes: Vec<Option<u32>>,
    /// The pattern of each value, once it has been needed.
    patterns: Vec<Option<u32>>,
    /// The state, the node and the input of each entry of `transitions`, packed into one number.
    calls: Interner<u128>,
    transitions: Vec<Result<Rc<Transition>, ScriptError>>,
    /// The encoded history of each entry of `verdicts`.
    histories: Interner<Vec<u32>>,
    verdicts: Vec<bool>,
    /// The work outside the interpreter, for steps and values.
    cost: u64,
}

impl Protocol {
    /// The state that a node has before `start`: an empty map.
    pub const EMPTY: ValueId = 0;

    pub fn compile(source: &str, model: SystemModel, meter: Meter) -> Result<Self, ScriptError> {
        let mut values = Interner::default();
        // The first interned value gets the id `EMPTY`.
        values.number(Value::Map(Vec::new()));
        Ok(Self {
            script: Script::compile(source, model, meter)?,
            model,
            values,
            shapes: vec![None],
            patterns: vec![None],
            calls: Interner::default(),
            transitions: Vec::new(),
            histories: Interner::default(),
            verdicts: Vec::new(),
            cost: 0,
        })
    }

    pub fn value(&self, id: ValueId) -> &Value {
        self.values.value(id)
    }

    /// Returns [`Value::shape`].
    pub fn shape(&mut self, id: ValueId) -> u32 {
        *self.shapes[id as usize].get_or_insert_with(|| self.values.value(id).shape())
    }

    /// Returns [`Value::pattern`].
    pub fn pattern(&mut self, id: ValueId) -> u32 {
        *self.patterns[id as usize].get_or_insert_with(|| self.values.value(id).pattern())
    }

    /// Returns the work done so far. It is the same on every machine.
    pub fn work(&self) -> u64 {
        self.cost + self.script.operations()
    }

    /// Counts a step that handles `items` messages, timers and requests.
    pub fn count_step(&mut self, items: usize) {
        self.cost += STEP_COST + items as u64 / ITEMS_PER_UNIT;
    }

    /// Counts the use of a transition outside a step.
    pub fn count_lookup(&mut self) {
        self.cost += 1;
    }

    /// Returns true if some handler has sent a message to its own node.
    pub fn has_sent_to_itself(&self) -> bool {
        self.transitions.iter().zip(0..).any(|(transition, index)| {
            let node = (self.calls.value(index) >> 40) as u8;
            let mut effects = transition.iter().flat_map(|transition| &transition.effects);
            effects.any(|(effect, _)| matches!(effect, Effect::Send { to, .. } if *to == node))
        })
    }

    /// Returns the verdict of `check` on a history, which is computed only once.
    pub fn check_history(&mut self, history: Vec<u32>, check: impl FnOnce() -> bool) -> bool {
        let length = history.len() as u64;
        let (index, is_new) = self.histories.number(history);
        if is_new {
            self.cost += ITEM_COST * length;
            self.verdicts.push(check());
        }
        self.verdicts[index as usize]
    }

    /// Passes an input to a node in the given state.
    pub fn step(
        &mut self,
        node: u8,
        state: ValueId,
        input: Input,
    ) -> Result<Rc<Transition>, ScriptError> {
        let call = u128::from(state) << 64 | u128::from(node) << 40 | u128::from(input.code());
        let (index, is_new) = self.calls.number(call);
        if is_new {
            self.cost += CALL_COST;
            let operations_before = self.script.operations();
            let result = self.call(node, state, input, &mut Vec::new());
            let operations = self.script.operations() - operations_before;
            let transition = result.map(|(next, effects)| {
                let lines = effects.iter().map(|(_, line)| *line);
                let branch = lines.fold(operations as u32, |sum, it| hash_words(&[sum, it]) as u32);
                let intern = |(effect, line)| (self.intern_effect(effect), line);
                let effects = effects.into_iter().map(intern).collect();
                Rc::new(Transition { effects, state: self.intern(next), branch })
            });
            self.transitions.push(transition);
        }
        self.transitions[index as usize].clone()
    }

    /// Returns the lines that a node prints when it handles an input, up to any error.
    pub fn prints(&self, node: u8, state: ValueId, input: Input) -> Vec<String> {
        let mut prints = Vec::new();
        _ = self.call(node, state, input, &mut prints);
        prints
    }

    fn call(
        &self,
        node: u8,
        state: ValueId,
        input: Input,
        prints: &mut Vec<String>,
    ) -> Result<(Value, Effects<Value>), ScriptError> {
        let number = |value: u8| Dynamic::from_int(value.into());
        let arguments = |input| match input {
            Input::Start | Input::Restart => Vec::new(),
            Input::Write { request, value } => vec![number(request), number(value)],
            Input::Read { request: argument } | Input::Propose(argument) => vec![number(argument)],
            Input::Message { from, message } => {
                vec![number(from), self.value(message).to_dynamic()]
            }
            Input::Timer(name) => vec![self.value(name).to_dynamic()],
        };
        let mut call = |state: &Value, input: Input| {
            let result = self.script.call((node, state), input.handler(), || arguments(input));
            prints.append(&mut self.script.take_prints());
            result
        };
        if !matches!(input, Input::Restart) {
            return call(self.value(state), input);
        }
        let (mut fresh, mut effects) = call(self.value(Self::EMPTY), Input::Start)?;
        if let Some(disk) = self.value(state).field(DISK_FIELD) {
            fresh.set_field(DISK_FIELD, disk.clone());
        }
        let (next, later_effects) = call(&fresh, input)?;
        effects.extend(later_effects);
        Ok((next, effects))
    }

    fn intern(&mut self, value: Value) -> ValueId {
        self.cost += ITEM_COST * value.size() as u64;
        let (id, is_new) = self.values.number(value);
        if is_new {
            self.shapes.push(None);
            self.patterns.push(None);
        }
        id
    }

    fn intern_effect(&mut self, effect: Effect<Value>) -> Effect<ValueId> {
        match effect {
            Effect::Send { to, message } => Effect::Send { to, message: self.intern(message) },
            Effect::SetTimer { name, ms } => Effect::SetTimer { name: self.intern(name), ms },
            Effect::CancelTimer { name } => Effect::CancelTimer { name: self.intern(name) },
            Effect::Reply { request, value } => {
                Effect::Reply { request, value: value.map(|value| self.intern(value)) }
            }
            Effect::Decide(value) => Effect::Decide(value),
        }
    }
}
