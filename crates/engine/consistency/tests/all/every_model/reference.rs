//! Decides every model by brute force. This file uses none of the checker's code.

use consistency::import::ModelName;

/// A request. A step of a transaction is a key with the value to write, or with `None` for a read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Call {
    Read,
    Write(i64),
    Cas(i64, i64),
    Append(i64),
    Acquire,
    Release,
    Enqueue(i64),
    Dequeue,
    Drain,
    Add(i64),
    Generate,
    Transfer(i64),
    Txn(Vec<(i64, Option<i64>)>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Ok,
    Fail,
    /// A `cas` or an `acquire` that returned a refusal.
    Refused,
    Info,
    Never,
}

/// States and results are lists of numbers, and nil is the empty list.
pub type Values = Vec<i64>;

/// An operation. `start` and `stop` are the lines of its two events.
#[derive(Clone, Debug)]
pub struct Op {
    pub call: Call,
    pub result: Values,
    pub end: End,
    pub key: u32,
    pub start: usize,
    pub stop: usize,
}

/// In the state and the result of a transaction, a value `v` of the key `k` is `k * SCALE + v`. In
/// a result, `k` is the position of the step.
pub const SCALE: i64 = 100;

/// The total of a bank with two accounts. Its state is the balance of the second.
pub const TOTAL: i64 = 4;

/// Returns each state and result that a call can have on a sequential object.
pub fn outcomes(model: ModelName, state: &Values, call: &Call) -> Vec<(Values, Values)> {
    let with = |value: i64| [state, &[value][..]].concat();
    let sum = state.iter().sum::<i64>();
    let only = |state: Values, result: Values| vec![(state, result)];
    match *call {
        Call::Read if is_counter(model) => only(state.clone(), vec![sum]),
        Call::Read if is_bank(model) => only(state.clone(), vec![TOTAL - sum, sum]),
        Call::Read => only(state.clone(), state.clone()),
        Call::Write(value) => only(vec![value], vec![]),
        Call::Cas(old, new) if *state == [old] => only(vec![new], vec![]),
        Call::Acquire if state.is_empty() => only(vec![1], vec![]),
        Call::Release if !state.is_empty() => only(vec![], vec![]),
        Call::Cas(..) | Call::Acquire | Call::Release => vec![],
        Call::Add(element) if !is_counter(model) => {
            let mut set = with(element);
            set.sort_unstable();
            set.dedup();
            only(set, vec![])
        }
        Call::Append(value) | Call::Enqueue(value) | Call::Add(value) | Call::Transfer(value) => {
            only(with(value), vec![])
        }
        Call::Generate => only(with(1), vec![sum + 1]),
        Call::Dequeue if state.is_empty() => only(vec![], vec![]),
        Call::Dequeue => {
            let choices = if model == ModelName::FifoQueue { 1 } else { state.len() };
            let take = |at: usize| ([&state[..at], &state[at + 1..]].concat(), vec![state[at]]);
            (0..choices).map(take).collect()
        }
        Call::Drain => only(vec![], state.clone()),
        Call::Txn(ref steps) => vec![transaction(model, state.clone(), steps)],
    }
}

fn transaction(
    model: ModelName,
    mut state: Values,
    steps: &[(i64, Option<i64>)],
) -> (Values, Values) {
    let mut result = Vec::new();
    for (position, &(key, written)) in (0..).zip(steps) {
        if let Some(value) = written {
            state.retain(|entry| model == ModelName::ListAppend || entry / SCALE != key);
            state.push(key * SCALE + value);
        } else {
            let found = state.iter().filter(|&entry| entry / SCALE == key);
            result.extend(found.map(|entry| position * SCALE + entry % SCALE));
        }
    }
    (state, result)
}

pub fn is_counter(model: ModelName) -> bool {
    matches!(model, ModelName::Counter | ModelName::GCounter | ModelName::PnCounter)
}

pub fn is_bank(model: ModelName) -> bool {
    matches!(model, ModelName::Bank | ModelName::BankOverdraft)
}

/// Returns true if some order of the operations of one object explains every result. An operation
/// that is not `Ok` may be left out, and may have any result.
fn has_order(model: ModelName, state: &Values, left: &[Op]) -> bool {
    let has_returned = |op: &Op| matches!(op.end, End::Ok | End::Refused);
    let must_precede = |first: &Op, second: &Op| has_returned(first) && first.stop < second.start;
    let can_start_with = |next: usize| {
        let op = &left[next];
        if op.end == End::Refused {
            let rest = [&left[..next], &left[next + 1..]].concat();
            return outcomes(model, state, &op.call).is_empty() && has_order(model, state, &rest);
        }
        let is_drain = op.call == Call::Drain;
        let call = if is_drain { &Call::Dequeue } else { &op.call };
        outcomes(model, state, call).into_iter().any(|(state, result)| {
            let mut rest = left.to_vec();
            if is_drain && let [element] = result[..] {
                // The drain takes one element, and continues.
                let wanted = &mut rest[next].result;
                match wanted.iter().position(|&other| other == element) {
                    _ if op.end != End::Ok => {}
                    Some(at) if at == 0 || model != ModelName::FifoQueue => _ = wanted.remove(at),
                    _ => return false,
                }
            } else if rest.remove(next).result != result && op.end == End::Ok {
                return false;
            }
            has_order(model, &state, &rest)
        })
    };
    let is_first = |next: &usize| !left.iter().any(|other| must_precede(other, &left[*next]));
    !left.iter().any(has_returned) || (0..left.len()).filter(is_first).any(can_start_with)
}

/// Returns the sum of each set of adds that includes all the `required` ones.
fn sums(adds: &[&Op], required: impl Fn(&Op) -> bool) -> Values {
    adds.iter().fold(vec![0], |sums, add| {
        let Call::Add(amount) = add.call else { unreachable!() };
        let kept = sums.iter().copied().filter(|_| !required(add));
        kept.chain(sums.iter().map(|sum| sum + amount)).collect()
    })
}

/// Returns true if a successful read is valid. The last operation is a final read.
fn is_valid_read(model: ModelName, ops: &[Op], read: &Op) -> bool {
    let is_final = ops.last().is_some_and(|last| last.start == read.start);
    let begun = ops.iter().filter(|op| matches!(op.call, Call::Add(_)) && op.start < read.stop);
    let adds: Vec<&Op> = begun.collect();
    let is_earlier = |op: &Op| op.end == End::Ok && op.stop < read.start;
    let is_within = |sums: Values| {
        sums.iter().any(|&sum| sum <= read.result[0])
            && sums.iter().any(|&sum| sum >= read.result[0])
    };
    match model {
        ModelName::Counter => is_within(sums(&adds, is_earlier)),
        _ if is_counter(model) && is_final => sums(&adds, is_earlier).contains(&read.result[0]),
        _ if is_counter(model) => is_within(sums(&adds, |_| false)),
        _ if is_bank(model) => {
            let is_covered = read.result.iter().all(|&balance| balance >= 0);
            read.result.iter().sum::<i64>() == TOTAL
                && (is_covered || model == ModelName::BankOverdraft)
        }
        _ => {
            let is_added = |&element: &i64| adds.iter().any(|add| add.call == Call::Add(element));
            let is_included = |op: &Op| match op.call {
                Call::Add(element) => read.result.contains(&element),
                _ => op.result.iter().all(|element| read.result.contains(element)),
            };
            read.result.iter().all(is_added)
                && read.result.is_sorted_by(|a, b| a < b)
                && (!is_final || ops.iter().filter(|op| is_earlier(op)).all(is_included))
        }
    }
}

/// Returns true if the history satisfies the model. Transactions must be strictly serializable.
pub fn holds(model: ModelName, ops: &[Op]) -> bool {
    let ops: Vec<Op> = ops.iter().filter(|op| op.end != End::Fail).cloned().collect();
    let successes = || ops.iter().filter(|op| op.end == End::Ok);
    if model == ModelName::UniqueIds {
        return successes().all(|op| successes().filter(|it| it.result == op.result).count() == 1);
    }
    if model.is_workload() {
        let mut reads = successes().filter(|op| op.call == Call::Read);
        return reads.all(|read| is_valid_read(model, &ops, read));
    }
    (0..2).all(|key| {
        let of_key: Vec<Op> = ops.iter().filter(|op| op.key == key).cloned().collect();
        has_order(model, &Vec::new(), &of_key)
    })
}
