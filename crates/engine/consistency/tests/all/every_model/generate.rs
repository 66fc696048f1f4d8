//! Generates small histories of any model, and writes them as Jepsen's EDN.

use super::reference::{Call, End, Op, SCALE, Values, is_bank, is_counter, outcomes};
use consistency::import::ModelName;
use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;

/// A simulated object that sometimes forgets or repeats an update, or returns a wrong number.
struct Generator {
    rng: Pcg32,
    model: ModelName,
    /// True if no value is written twice.
    is_distinct: bool,
    /// The states that each key has had.
    states: [Vec<Values>; 2],
    written: i64,
}

impl Generator {
    fn below(&mut self, bound: usize) -> usize {
        self.rng.next_u32() as usize % bound
    }

    fn value(&mut self) -> i64 {
        self.written += 1;
        if self.is_distinct { self.written } else { 1 + self.below(2) as i64 }
    }

    fn call(&mut self) -> Call {
        use ModelName as M;
        let (choice, value) = (self.below(10), self.value());
        match self.model {
            M::Auto => unreachable!("auto is not a model"),
            M::Mutex => {
                if choice < 5 {
                    Call::Acquire
                } else {
                    Call::Release
                }
            }
            M::FifoQueue | M::UnorderedQueue => match choice {
                0..5 => Call::Enqueue(value),
                5 if self.is_distinct => Call::Drain,
                _ => Call::Dequeue,
            },
            M::UniqueIds => Call::Generate,
            M::MultiRegister | M::ListAppend | M::RwRegister => {
                let step = |_| (self.below(2) as i64, (self.below(2) == 0).then(|| self.value()));
                Call::Txn((0..=choice % 2).map(step).collect())
            }
            _ if choice < 4 => Call::Read,
            M::CasRegister if choice < 7 => Call::Cas(1 + self.below(2) as i64, value),
            M::Kv if choice < 8 => Call::Append(value % 10),
            M::Register | M::CasRegister | M::Kv => Call::Write(value % 10),
            M::Counter | M::PnCounter if choice < 6 => Call::Add(-value),
            M::Set | M::GSet | M::Broadcast | M::Counter | M::GCounter | M::PnCounter => {
                Call::Add(value)
            }
            M::Bank | M::BankOverdraft => Call::Transfer(value % 3),
        }
    }

    /// Lets an operation take effect, and returns false if the object refuses it.
    fn execute(&mut self, op: &mut Op) -> bool {
        let age = if self.below(4) == 0 { 1 + self.below(2) } else { 0 };
        let states = &self.states[op.key as usize];
        let state = &states[states.len().saturating_sub(1 + age)];
        // A queue that should be first-in, first-out sometimes is not.
        let is_lax = self.model == ModelName::FifoQueue && self.rng.next_u32().is_multiple_of(4);
        let model = if is_lax { ModelName::UnorderedQueue } else { self.model };
        let mut possible = outcomes(model, state, &op.call);
        if possible.is_empty() {
            return false;
        }
        let (state, result) = possible.swap_remove(self.below(possible.len()));
        self.states[op.key as usize].push(state);
        op.result = result;
        if self.below(12) == 0
            && let Some(number) = op.result.first_mut()
        {
            *number = if self.model == ModelName::Kv { *number % 9 + 1 } else { *number + 1 };
        }
        true
    }
}

/// Returns a history of at most `size` operations in order of invocation. Some of them fail, time
/// out or never end. The history of a set, a counter or a bank ends with one more, final read.
pub fn history(model: ModelName, seed: u64, size: usize) -> Vec<Op> {
    let is_distinct = model.has_levels() || !seed.is_multiple_of(3);
    let states = [vec![Vec::new()], vec![Vec::new()]];
    let mut source =
        Generator { rng: Pcg32::seed_from_u64(seed), model, is_distinct, states, written: 0 };
    let has_keys = model.is_linearizability() && model != ModelName::MultiRegister;
    let keys = if has_keys && seed.is_multiple_of(5) { 2 } else { 1 };
    let (size, clients) = (size - source.below(3), 1 + source.below(4));
    // Each running operation, and whether its moment of taking effect has passed.
    let (mut ops, mut running, mut line) = (Vec::<Op>::new(), Vec::<(usize, bool)>::new(), 1);
    while ops.len() < size || !running.is_empty() {
        if ops.len() < size && running.len() < clients && source.below(3) == 0 {
            let end = [End::Fail, End::Info, End::Info, End::Never].get(source.below(14));
            let (call, end) = (source.call(), end.copied().unwrap_or(End::Ok));
            let key = source.below(keys) as u32;
            running.push((ops.len(), false));
            ops.push(Op { call, result: Vec::new(), end, key, start: line, stop: usize::MAX });
            line += 1;
        } else if !running.is_empty() {
            let (index, has_acted) = running.swap_remove(source.below(running.len()));
            let op = &mut ops[index];
            if !has_acted {
                let acts =
                    op.end == End::Ok || source.below(4) < if op.end == End::Fail { 1 } else { 3 };
                if acts && !source.execute(op) && op.end == End::Ok {
                    let is_refusal = op.call != Call::Release && index % 2 == 0;
                    op.end = if is_refusal { End::Refused } else { End::Fail };
                }
                running.push((index, true));
            } else if op.end != End::Never {
                (op.stop, line) = (line, line + 1);
            }
        }
    }
    if model.is_workload() && model != ModelName::UniqueIds {
        let (call, result) = (Call::Read, Vec::new());
        let mut read = Op { call, result, end: End::Ok, key: 0, start: line, stop: line + 1 };
        source.execute(&mut read);
        ops.push(read);
    }
    ops
}

fn list(values: impl Iterator<Item = i64>) -> String {
    format!("[{}]", values.map(|value| value.to_string()).collect::<Vec<_>>().join(" "))
}

fn scalar(mut values: impl Iterator<Item = i64>) -> String {
    values.next().map_or("nil".to_owned(), |value| value.to_string())
}

/// Returns the name and the value of an event. Only an `ok` event has a `result`.
fn fields(model: ModelName, call: &Call, result: Option<&Values>) -> (&'static str, String) {
    use ModelName as M;
    let values = || result.into_iter().flatten().copied();
    let is_scalar = is_counter(model) || matches!(model, M::Register | M::CasRegister);
    match *call {
        Call::Read if model == M::Kv => {
            ("get", format!("{:?}", values().map(|digit| digit.to_string()).collect::<String>()))
        }
        Call::Write(value) if model == M::Kv => ("put", format!("\"{value}\"")),
        Call::Append(value) => ("append", format!("\"{value}\"")),
        Call::Read if is_scalar || result.is_none() => ("read", scalar(values())),
        Call::Read => ("read", list(values())),
        Call::Write(value) => ("write", value.to_string()),
        Call::Cas(old, new) => ("cas", format!("[{old} {new}]")),
        Call::Acquire => ("acquire", "nil".to_owned()),
        Call::Release => ("release", "nil".to_owned()),
        Call::Enqueue(value) => ("enqueue", value.to_string()),
        Call::Dequeue => ("dequeue", scalar(values())),
        Call::Drain => ("drain", result.map_or("nil".to_owned(), |_| list(values()))),
        Call::Add(value) => {
            (if model == M::Broadcast { "broadcast" } else { "add" }, value.to_string())
        }
        Call::Generate => ("generate", scalar(values())),
        Call::Transfer(amount) => ("transfer", format!("{{:from 0 :to 1 :amount {amount}}}")),
        Call::Txn(ref steps) => {
            let step = |(position, &(key, written)): (i64, _)| {
                let read =
                    values().filter(|value| value / SCALE == position).map(|value| value % SCALE);
                match (written, model == M::ListAppend) {
                    (Some(value), true) => format!("[:append {key} {value}]"),
                    (Some(value), false) => format!("[:w {key} {value}]"),
                    (None, true) if result.is_some() => format!("[:r {key} {}]", list(read)),
                    (None, _) => format!("[:r {key} {}]", scalar(read)),
                }
            };
            ("txn", format!("[{}]", (0..).zip(steps).map(step).collect::<String>()))
        }
    }
}

/// Writes a history. Each operation has its own process, whose number is the operation's index.
pub fn edn(model: ModelName, ops: &[Op]) -> String {
    let mut lines = Vec::new();
    for (process, op) in ops.iter().enumerate() {
        let is_final = model.is_workload() && process + 1 == ops.len();
        let key = if is_bank(model) { String::new() } else { format!(":key {}", op.key) };
        let event = |kind: &str, (f, value): (&str, String)| {
            format!(
                "{{:process {process} :type :{kind} :f :{f} :value {value} {key} :final? {is_final}}}\n"
            )
        };
        let request = fields(model, &op.call, None);
        lines.push((op.start, event("invoke", request.clone())));
        let completion = match op.end {
            End::Ok => event("ok", fields(model, &op.call, Some(&op.result))),
            End::Refused => event("ok", (request.0, "false".into())),
            End::Fail if op.call == Call::Release && process % 2 == 0 => {
                event("ok", (request.0, "false".into()))
            }
            End::Fail => event("fail", request),
            End::Info => event("info", request),
            End::Never => continue,
        };
        lines.push((op.stop, completion));
    }
    lines.sort();
    lines.into_iter().map(|(_, line)| line).collect()
}
