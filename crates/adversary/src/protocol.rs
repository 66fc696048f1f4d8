//! A script as a state machine over interned values. Each transition is computed only once.

use crate::script::{Effect, Effects, Meter, Script, ScriptError};
use crate::value::Value;
use explore::Interner;
use rhai::Dynamic;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The cost of a step. The unit of work is the time of one operation of a script.
const STEP_COST: u64 = 8;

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
        }
    }
}

/// The result of a handler.
pub struct Transition {
    pub state: ValueId,
    pub effects: Effects<ValueId>,
}

/// A compiled script with the steps that it has taken so far.
pub struct Protocol {
    pub script: Script,
    values: Interner<Value>,
    /// The cached transitions, by state, node and input.
    transitions: BTreeMap<(ValueId, u8, Input), Rc<Transition>>,
    /// The work outside the interpreter, for steps and values.
    cost: u64,
}

impl Protocol {
    /// The state that a node has before `start`: an empty map.
    pub const EMPTY: ValueId = 0;

    pub fn compile(source: &str, meter: Meter) -> Result<Self, ScriptError> {
        let mut values = Interner::default();
        // The first interned value gets the id `EMPTY`.
        values.number(Value::Map(Vec::new()));
        let script = Script::compile(source, meter)?;
        Ok(Self { script, values, transitions: BTreeMap::new(), cost: 0 })
    }

    pub fn value(&self, id: ValueId) -> &Value {
        self.values.value(id)
    }

    /// Returns the work done so far. It is the same on every machine.
    pub fn work(&self) -> u64 {
        self.cost + self.script.operations()
    }

    /// Counts a step that handles `items` messages, timers and requests.
    pub fn count_step(&mut self, items: usize) {
        self.cost += STEP_COST + items as u64;
    }

    /// Passes an input to a node in the given state.
    pub fn step(
        &mut self,
        node: u8,
        state: ValueId,
        input: Input,
    ) -> Result<Rc<Transition>, ScriptError> {
        if let Some(cached) = self.transitions.get(&(state, node, input)) {
            return Ok(Rc::clone(cached));
        }
        let number = |value: u8| Dynamic::from_int(value.into());
        let arguments = match input {
            Input::Start => Vec::new(),
            Input::Write { request, value } => vec![number(request), number(value)],
            Input::Read { request: argument } | Input::Propose(argument) => vec![number(argument)],
            Input::Message { from, message } => {
                vec![number(from), self.value(message).to_dynamic()]
            }
            Input::Timer(name) => vec![self.value(name).to_dynamic()],
        };
        let (next, effects) =
            self.script.call((node, self.value(state)), input.handler(), arguments)?;
        let effects = effects.into_iter().map(|(effect, line)| (self.intern_effect(effect), line));
        let transition =
            Rc::new(Transition { effects: effects.collect(), state: self.intern(next) });
        self.transitions.insert((state, node, input), Rc::clone(&transition));
        Ok(transition)
    }

    fn intern(&mut self, value: Value) -> ValueId {
        self.cost += ITEM_COST * value.size() as u64;
        let (id, _) = self.values.number(value);
        id
    }

    fn intern_effect(&mut self, effect: Effect<Value>) -> Effect<ValueId> {
        match effect {
            Effect::Send { to, message } => Effect::Send { to, message: self.intern(message) },
            Effect::SetTimer { name, ms } => Effect::SetTimer { name: self.intern(name), ms },
            Effect::Reply { request, value } => Effect::Reply { request, value },
            Effect::Decide(value) => Effect::Decide(value),
        }
    }
}
