//! The limits of a script. Exceeding one is an error that names the limit and the line.

/// The length of a script, in bytes.
pub const SOURCE_BYTES: usize = 20_000;
/// The operations of one call of a handler, including those of its callbacks.
pub const OPERATIONS: u64 = 10_000;
/// The depth of nested function calls.
pub const CALL_DEPTH: usize = 12;
/// The depth of nested blocks and expressions, in the parser's levels. A pair of parentheses
/// takes two levels.
pub const EXPRESSION_DEPTH: usize = 48;
/// The items of one array or map with everything inside it, and the bytes of all its texts.
pub const ITEMS: usize = 1_000;
/// The number of bytes of a text or a key that count as one more item.
pub const BYTES_PER_ITEM: usize = 16;
/// The bytes of all keys inside one array or map. The keys of a valid state have fewer.
pub const KEY_BYTES: usize = ITEMS * BYTES_PER_ITEM;
/// The items in all variables of a handler and of the functions that it is calling.
pub const MEMORY_ITEMS: usize = 100_000;
/// The values that the unfinished expressions of one function hold, such as a call's arguments.
pub const OPERANDS: usize = 24;
/// The depth of nested arrays and maps in a state or a message.
pub const VALUE_DEPTH: usize = 16;
/// The depth of nested arrays and maps in a variable.
pub const VARIABLE_DEPTH: usize = 100;
/// The calls of `send`, `reply`, `decide`, `set_timer` and `cancel_timer` in one call of a handler.
pub const EFFECTS: usize = 50;
/// The lines that one call of a handler prints. Further lines are dropped without an error.
pub const PRINTS: usize = 20;
/// The messages in flight and the running timers together.
pub const PENDING: usize = 200;
/// The duration of a timer, in milliseconds.
pub const TIMER_MS: i64 = 1_000_000;
/// The steps of one run.
pub const STEPS: usize = 3_000;
/// The requests of one run.
pub const REQUESTS: usize = 30;
