//! Describes the state of an object after each operation of a linearization.

use super::initial;
use super::interner::NameTable;
use super::ops::is_add;
use super::workload::key_and_value;
use super::{ModelName, Operation, Operations, Value};
use i18n::tr;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// The maximum number of elements printed for a list or a set.
const ELEMENTS_MAX: usize = 6;

/// The maximum number of characters printed for a string.
const TEXT_MAX: usize = 24;

/// Applies the operations with the indices in `order` one after another, and describes the state of
/// the accessed object after each, such as `x = 3`.
///
/// `init` is the initial state, as in [`super::CheckOptions::init`].
pub fn describe_states<'a>(
    operations: &'a Operations,
    model: ModelName,
    init: Option<&str>,
    order: &'a [u32],
) -> impl Iterator<Item = String> + use<'a> {
    let init = init.and_then(|init| initial::parse(init).ok()).unwrap_or_default();
    let mut objects = Objects { model, init, keys: NameTable::default(), states: Vec::new() };
    // A map gives the initial state of each key that it names, and all other keys start as nil.
    if let Value::Map(items) = Value::at(&objects.init) {
        for (key, value) in items.pairs() {
            if objects.keys.intern_key(key) as usize == objects.states.len() {
                objects.states.push(State::of(value));
            }
        }
        objects.init.clear();
    }
    order.iter().map(move |&op| objects.apply(operations.get(op as usize)))
}

/// The states of all objects that have been accessed.
struct Objects {
    model: ModelName,
    /// The packed initial state of any other object.
    init: Vec<u8>,
    keys: NameTable,
    /// The state of each key, by id. Ids count up from 0, so a key is new if its id is the length.
    states: Vec<State>,
}

impl Objects {
    /// Applies an operation, and describes the objects that it accessed.
    fn apply(&mut self, op: Operation<'_>) -> String {
        let invoke = op.invoke();
        let mut touched = BTreeMap::new();
        for (f, key, value) in steps(invoke.value) {
            touched.insert(key.key_name(), self.step(Some(key), f, value));
        }
        let is_transaction = !touched.is_empty();
        if is_transaction {
            return touched.into_values().collect::<Vec<_>>().join(", ");
        }
        let (key, value) = invoke.keyed();
        if matches!(invoke.f, "enqueue" | "dequeue" | "drain") {
            let is_fifo = self.model == ModelName::FifoQueue;
            return self.update(key, |state| state.apply_to_queue(op, is_fifo));
        }
        // The order of a counterexample may start in the middle of a history, where only a read
        // reveals the value. A first read of a scalar therefore sets the state.
        let is_first_access =
            self.keys.intern_key(key.unwrap_or(Value::Text(""))) as usize == self.states.len();
        if is_first_access
            && invoke.f == "read"
            && let (_, Some(result)) = key_and_value(op)
            && result.word().is_some()
        {
            return self.step(key, "write", result);
        }
        self.step(key, if op.is_refused() { "read" } else { invoke.f }, value)
    }

    /// Applies the operation named `f` to one key, and describes that key's new state.
    fn step(&mut self, key: Option<Value<'_>>, f: &str, value: Value<'_>) -> String {
        self.update(key, |state| state.apply(f, value))
    }

    fn update(&mut self, key: Option<Value<'_>>, change: impl FnOnce(&mut State)) -> String {
        let id = self.keys.intern_key(key.unwrap_or(Value::Text("")));
        if id as usize == self.states.len() {
            self.states.push(State::of(Value::at(&self.init)));
        }
        let state = &mut self.states[id as usize];
        change(state);
        let mut text = self.keys.name(id).to_owned();
        _ = write!(text, "{}{state}", if text.is_empty() { "" } else { " = " });
        text
    }
}

/// Returns the steps of a transaction, each with its register and value. Any other operation has
/// none.
fn steps(value: Value<'_>) -> impl Iterator<Item = (&str, Value<'_>, Value<'_>)> {
    let steps = if let Value::Seq(steps) = value { steps } else { super::Items::default() };
    steps.filter_map(|step| {
        let Value::Seq(parts) = step else { return None };
        let [f, key, value] = parts.exactly()?;
        Some((f.as_str()?, key, value))
    })
}

/// The state of one object. Only the parts that are printed are kept of a long string.
enum State {
    /// The printed form of a value other than a string.
    Other(String),
    /// The end of a string, and whether something precedes it.
    Text {
        end: String,
        is_truncated: bool,
    },
    Queue(QueueState),
    Set(NameTable),
}

/// The elements of a queue. Positions increase from the front to the back.
#[derive(Default)]
struct QueueState {
    /// The canonical and the printed form of the element at each position.
    elements: BTreeMap<usize, (String, String)>,
    /// The canonical form of each element, with its position.
    positions: BTreeSet<(String, usize)>,
}

impl QueueState {
    fn push(&mut self, value: Value<'_>) {
        let position = self.elements.last_key_value().map_or(0, |(last, _)| last + 1);
        self.elements.insert(position, (value.canonical().into_owned(), value.to_string()));
        self.positions.insert((value.canonical().into_owned(), position));
    }

    fn front(&self) -> Option<usize> {
        self.elements.first_key_value().map(|(position, _)| *position)
    }

    fn remove(&mut self, position: usize) {
        if let Some((canonical, _)) = self.elements.remove(&position) {
            self.positions.remove(&(canonical, position));
        }
    }

    /// Removes the first element that equals `value`. In a FIFO queue, the elements before it go
    /// too: a drain has taken them, and the order lists that drain only at its last step.
    fn take(&mut self, value: Value<'_>, is_fifo: bool) {
        let canonical = value.canonical().into_owned();
        let mut equal = self.positions.range((canonical.clone(), 0)..=(canonical, usize::MAX));
        let Some(&(_, position)) = equal.next() else { return };
        self.remove(position);
        while let Some(front) = self.front().filter(|&front| is_fifo && front < position) {
            self.remove(front);
        }
    }
}

impl State {
    fn of(value: Value<'_>) -> Self {
        match value {
            Value::Text(text) => Self::text(text, false),
            other => Self::Other(other.to_string()),
        }
    }

    fn text(text: &str, is_truncated: bool) -> Self {
        let start = text.char_indices().nth_back(TEXT_MAX - 1).map_or(0, |(offset, _)| offset);
        Self::Text { end: text[start..].to_owned(), is_truncated: is_truncated || start > 0 }
    }

    fn apply_to_queue(&mut self, op: Operation<'_>, is_fifo: bool) {
        let Self::Queue(queue) = self else {
            *self = Self::Queue(QueueState::default());
            return self.apply_to_queue(op, is_fifo);
        };
        match (op.f(), op.ok().map(|ok| ok.keyed().1)) {
            ("enqueue", _) => queue.push(op.invoke().keyed().1),
            // The elements that this drain took are unknown, and stay until the queue is empty.
            ("drain", None) if !is_fifo => {}
            (_, None) => queue.front().into_iter().for_each(|front| queue.remove(front)),
            ("drain", _) | (_, Some(Value::Nil)) => *queue = QueueState::default(),
            (_, Some(value)) => queue.take(value, is_fifo),
        }
    }

    fn apply(&mut self, f: &str, value: Value<'_>) {
        let f = if is_add(f) { "add" } else { f };
        match (f, &mut *self, value) {
            ("w" | "write" | "put", ..) => *self = Self::of(value),
            ("cas", _, Value::Seq(pair)) => *self = Self::of(pair.last().unwrap_or(Value::Nil)),
            ("append", state, _) => {
                let (start, is_truncated) = match state {
                    Self::Text { end, is_truncated } => (&**end, *is_truncated),
                    Self::Other(printed) if printed != "nil" => {
                        (printed.trim_start_matches(':'), false)
                    }
                    _ => ("", false),
                };
                *self =
                    Self::text(&[start, &value.word().unwrap_or_default()].concat(), is_truncated);
            }
            ("acquire", ..) => *self = Self::of(Value::Symbol("held")),
            ("release", ..) => *self = Self::of(Value::Symbol("free")),
            ("add", Self::Set(items), _) => _ = items.id(&value.to_string()),
            // The first use creates the set. The call then matches the arm above.
            ("add", ..) => {
                *self = Self::Set(NameTable::default());
                self.apply(f, value);
            }
            // Reads change nothing.
            _ => {}
        }
    }
}

impl std::fmt::Display for State {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let (first, count): (Vec<&str>, _) = match self {
            Self::Other(printed) => return f.write_str(printed),
            Self::Text { end, is_truncated } => {
                return write!(f, "{}{end:?}", if *is_truncated { "\u{2026}" } else { "" });
            }
            Self::Queue(QueueState { elements, .. }) => {
                let printed = elements.values().map(|(_, printed)| printed.as_str());
                (printed.take(ELEMENTS_MAX).collect(), elements.len())
            }
            Self::Set(items) => (items.names().take(ELEMENTS_MAX).collect(), items.len()),
        };
        match count - first.len() {
            0 => write!(f, "[{}]", first.join(" ")),
            more => write!(f, "[{}]", tr!("{shown} and {more} more", shown = first.join(" "))),
        }
    }
}
