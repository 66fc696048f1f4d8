//! Prints the cost of checking histories: `cargo run --release -p consistency --example bench`.
//!
//! The measurements that `cargo xtask bench` compares with its goals are printed as JSON objects,
//! one per line.

use consistency::history::model::{KeyValue, KeyValueOp, PrefixSet};
use consistency::history::zones::ZoneChecker;
use consistency::import::{self, CheckOptions, Format, ModelName};
use consistency::{
    Budget, History, LinearizabilityChecker, Register, RegisterChecker, RegisterOp, Status,
};
use machine::Progress;
use machine::Time;
use std::ops::ControlFlow;
use std::rc::Rc;
use std::time::Instant;

/// The splitmix64 generator (Steele, Lea and Flood 2014).
struct Rng(u64);

impl Rng {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let z = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let z = (z ^ z >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        (z ^ z >> 31) % bound
    }
}

/// The parameters of a generated history.
#[derive(Clone, Copy)]
struct Workload {
    ops: u32,
    clients: u64,
    /// The percentage of operations that are reads.
    reads: u64,
    /// The number of operations per thousand that never get a response.
    lost: u64,
    /// The number of reads per thousand that return a stale value, in the last tenth of the
    /// history.
    stale: u64,
    cas: bool,
}

const STEADY: Workload =
    Workload { ops: 1_000, clients: 10, reads: 50, lost: 0, stale: 0, cas: false };

const MILLION: Workload = Workload { ops: 1_000_000, clients: 50, lost: 20, ..STEADY };

enum HistoryEvent {
    Invoke(Time, u32, RegisterOp),
    Ok(Time, u32, RegisterOp),
    Info(Time, u32),
}

/// Generates a history of one register. Each operation takes effect partway through its interval.
fn run(load: Workload, seed: u64) -> Vec<HistoryEvent> {
    let mut rng = Rng(seed);
    let mut events = Vec::new();
    // Each client's pending operation, with the times at which it takes effect and returns.
    let mut busy: Vec<Option<(u32, RegisterOp, u64, u64)>> =
        (0..load.clients).map(|_| None).collect();
    let (mut register, mut old, mut begun, mut now) = (0, 0, 0, 0);
    while begun < load.ops || busy.iter().any(Option::is_some) {
        now += 1;
        for (client, slot) in busy.iter_mut().enumerate() {
            match slot {
                None if begun < load.ops && rng.below(4) == 0 => {
                    let effect = now + 1 + rng.below(8);
                    let op = match rng.below(100) {
                        share if share < load.reads => RegisterOp::Read(0),
                        _ if load.cas => RegisterOp::Cas(register, begun + 1),
                        _ => RegisterOp::Write(begun + 1),
                    };
                    events.push(HistoryEvent::Invoke(Time(now), client as u32, op));
                    *slot = Some((begun, op, effect, effect + 1 + rng.below(8)));
                    begun += 1;
                }
                Some((_, op, effect, _)) if *effect == now => {
                    let stale = *op == RegisterOp::Read(0)
                        && begun > load.ops / 10 * 9
                        && rng.below(1_000) < load.stale;
                    match op {
                        RegisterOp::Read(value) => *value = if stale { old } else { register },
                        RegisterOp::Write(value) => (old, register) = (register, *value),
                        RegisterOp::Cas(found, value) if *found == register => register = *value,
                        RegisterOp::Cas(..) | RegisterOp::RefusedCas(_) => {
                            *op = RegisterOp::Read(register);
                        }
                    }
                }
                Some((id, op, _, back)) if *back == now => {
                    let lost = rng.below(1_000) < load.lost;
                    let end = if lost {
                        HistoryEvent::Info(Time(now), *id)
                    } else {
                        HistoryEvent::Ok(Time(now), *id, *op)
                    };
                    events.push(end);
                    *slot = None;
                }
                _ => {}
            }
        }
    }
    events
}

fn push(check: &mut LinearizabilityChecker<Register>, push: &HistoryEvent) {
    match *push {
        HistoryEvent::Invoke(at, process, op) => _ = check.invoke(at, process, 0, op),
        HistoryEvent::Ok(at, id, op) => check.ok(id, at, op),
        HistoryEvent::Info(at, id) => check.info(id, at),
    }
}

fn batch(name: &str, load: Workload) {
    let (mut times, mut steps, mut found) = (Vec::new(), 0, [0; 3]);
    let mut witness = 0;
    for seed in 0..20 {
        let events = run(load, seed);
        let start = Instant::now();
        let mut check = RegisterChecker::default();
        events.iter().for_each(|event| push(&mut check, event));
        while check.advance(u64::MAX) == Progress::Working {}
        times.push(start.elapsed().as_secs_f64() * 1e3);
        steps = steps.max(check.steps());
        let status = check.status();
        found[match status {
            Status::Holds => 0,
            Status::Violated => 1,
            _ => 2,
        }] += 1;
        witness = witness.max(check.violations().first().map_or(0, |v| v.witness.ops.len()));
    }
    times.sort_by(f64::total_cmp);
    let (median, worst) = (times[times.len() / 2], times[times.len() - 1]);
    let [holds, violated, unknown] = found;
    println!(
        "{name:34} median {median:8.2} ms  worst {worst:8.2} ms  steps <= {steps:8}  \
         holds {holds} violated {violated} unknown {unknown}  witness <= {witness}"
    );
}

fn live(name: &str, load: Workload) {
    let events = run(load, 1);
    let mut check = RegisterChecker::default();
    let (start, mut longest) = (Instant::now(), 0.0_f64);
    for event in &events {
        push(&mut check, event);
        let slice = Instant::now();
        check.advance(2_000);
        longest = longest.max(slice.elapsed().as_secs_f64() * 1e6);
    }
    let each = start.elapsed().as_secs_f64() * 1e6 / f64::from(load.ops);
    println!(
        "{name:34} {each:8.3} us an operation, longest slice {longest:.0} us, {:?}",
        check.status()
    );
}

/// A client's pending operation: its id, key and request, the time at which it takes effect, and
/// the time at which it returns.
type PendingOp = (u32, usize, KeyValueOp, u64, u64);

/// Generates a history of a key-value store with ten keys, modelled on a well-known exercise. Each
/// client issues its next get, put or append as soon as it has a response, and some responses are
/// slow. Unless `is_correct` is set, one get late in the run returns a stale value.
fn store(clients: u64, ops: u32, seed: u64, is_correct: bool) -> (KeyValue, History<KeyValueOp>) {
    let mut rng = Rng(seed);
    let mut history = History::default();
    let mut values: Vec<Vec<String>> = vec![vec![String::new()]; 10];
    let mut busy: Vec<Option<PendingOp>> = vec![None; clients as usize];
    let (mut begun, mut now, mut is_right) = (0, 0, is_correct);
    let (mut writes, mut answers) = (vec![String::new(); clients as usize], Vec::new());
    while begun < ops || busy.iter().any(Option::is_some) {
        now += 1;
        for (client, slot) in busy.iter_mut().enumerate() {
            match slot {
                None if begun < ops => {
                    let key = rng.below(10) as usize;
                    writes[client] = format!("x {client} {begun} y");
                    let text = writes[client].as_str().into();
                    let data = match rng.below(10) {
                        0 => KeyValueOp::Put(text),
                        1..5 => KeyValueOp::Append(text),
                        _ => KeyValueOp::Get("".into()),
                    };
                    let mut delay = || {
                        let most = if rng.below(20) == 0 { 400 } else { 20 };
                        1 + rng.below(most)
                    };
                    let (there, back) = (delay(), delay());
                    let id = history.invoke(Time(now), client as u32, key as u32, data);
                    *slot = Some((id, key, data, now + there, now + there + back));
                    begun += 1;
                }
                Some((_, key, data, effect, _)) if *effect == now => {
                    let past = &mut values[*key];
                    let value = past[past.len() - 1].clone();
                    match data {
                        KeyValueOp::Put(_) => past.push(writes[client].clone()),
                        KeyValueOp::Append(_) => past.push(value + &writes[client]),
                        KeyValueOp::Get(found) => {
                            let stale = !is_right && begun > ops / 10 * 9 && past.len() > 9;
                            let back = if stale { 9 } else { 1 };
                            is_right |= stale;
                            answers.push(past[past.len() - back].clone());
                            *found = answers[answers.len() - 1].as_str().into();
                        }
                    }
                }
                Some((id, _, data, _, back)) if *back == now => {
                    history.ok(*id, Time(now), *data);
                    *slot = None;
                }
                _ => {}
            }
        }
    }
    let answers =
        PrefixSet::from_texts(answers.iter().map(String::as_str), usize::MAX).map(Rc::new);
    (KeyValue { answers, ..KeyValue::default() }, history)
}

/// Prints the longest checking time among twenty store histories, half of them linearizable. Each
/// time is the best of three.
fn stores(clients: u64, ops: u32) {
    let once = |seed: u64| {
        let is_correct = seed.is_multiple_of(2);
        let (model, history) = store(clients, ops, seed, is_correct);
        let start = Instant::now();
        let mut check = LinearizabilityChecker::from_history(model, history);
        while check.advance_until_violation(u64::MAX) == Progress::Working {}
        let took = start.elapsed().as_secs_f64() * 1e3;
        let expected = if is_correct { Status::Holds } else { Status::Violated };
        assert_eq!(check.status(), expected, "seed {seed}");
        took
    };
    let took = |seed| (0..3).map(|_| once(seed)).fold(f64::INFINITY, f64::min);
    let longest = (0..20).map(took).fold(0.0, f64::max);
    let name = format!("judge a store, {clients} clients");
    println!(r#"{{"name": "{name}", "value": {longest:.3}, "unit": "ms"}}"#);
}

/// Checks a million operations with distinct written values by their zones, at the best of three.
/// A violation is a last read of the initial value.
fn zones(name: &str, expected: Status) {
    let mut history = History::default();
    for event in run(MILLION, 1) {
        match event {
            HistoryEvent::Invoke(at, process, op) => _ = history.invoke(at, process, 0, op),
            HistoryEvent::Ok(at, id, op) => history.ok(id, at, op),
            HistoryEvent::Info(at, id) => history.info(id, at),
        }
    }
    if expected == Status::Violated {
        let read = history.invoke(history.last(), 0, 0, RegisterOp::Read(0));
        history.ok(read, history.last(), RegisterOp::Read(0));
    }
    let once = |history| {
        let start = Instant::now();
        let mut check = ZoneChecker::new(Register::default(), history, Budget::default());
        while check.advance(10_000) == Progress::Working {}
        std::hint::black_box(check.verdict());
        assert_eq!(check.status(), expected, "{name}");
        start.elapsed().as_secs_f64() * 1e3
    };
    let best = (0..3).map(|_| once(history.clone())).fold(f64::INFINITY, f64::min);
    println!(r#"{{"name": "{name}", "value": {best:.1}, "unit": "ms"}}"#);
}

/// Reads the same million operations as Jepsen's EDN, and checks them, at the best of three.
fn imported(name: &str) {
    let (mut text, mut invoked) = (String::new(), Vec::new());
    for event in run(MILLION, 1) {
        let (at, kind, process, op) = match event {
            HistoryEvent::Invoke(at, process, op) => {
                invoked.push((process, op));
                (at, "invoke", process, op)
            }
            HistoryEvent::Ok(at, id, op) => (at, "ok", invoked[id as usize].0, op),
            HistoryEvent::Info(at, id) => {
                (at, "info", invoked[id as usize].0, invoked[id as usize].1)
            }
        };
        let (f, value) = match op {
            RegisterOp::Read(0) => ("read", "nil".to_owned()),
            RegisterOp::Read(value) => ("read", value.to_string()),
            RegisterOp::Write(value) | RegisterOp::Cas(_, value) => ("write", value.to_string()),
            RegisterOp::RefusedCas(_) => unreachable!("the generator turns a refusal into a read"),
        };
        let time = at.0 * 1_000;
        text += &format!(
            "{{:type :{kind}, :f :{f}, :value {value}, :process {process}, :time {time}}}\n"
        );
    }
    let once = |_| {
        // The command has this memory limit.
        let budget = Budget { bytes: 1 << 30, ..Budget::default() };
        let (start, options) =
            (Instant::now(), CheckOptions { budget, ..CheckOptions::new(ModelName::Auto) });
        let loaded =
            import::load(&text, Format::Auto, &options, &mut |_| ControlFlow::Continue(()));
        let mut check = loaded.expect("a history").checker;
        while check.advance(10_000) == Progress::Working {}
        assert_eq!(check.report().status, Status::Holds);
        start.elapsed().as_secs_f64()
    };
    let best = (0..3).map(once).fold(f64::INFINITY, f64::min);
    println!(r#"{{"name": "{name}", "value": {best:.2}, "unit": "s"}}"#);
}

fn main() {
    imported("import 1,000,000 register operations");
    zones("judge 1,000,000 register operations", Status::Holds);
    zones("refute 1,000,000 register operations", Status::Violated);
    stores(10, 1_000);
    stores(50, 5_000);
    batch("1,000 ops, 10 clients", STEADY);
    batch("1,000 ops, 10 clients, a stale read", Workload { stale: 100, ..STEADY });
    batch("1,000 ops, 10 clients, writes", Workload { reads: 10, ..STEADY });
    batch("1,000 ops, 10 clients, writes, stale", Workload { reads: 10, stale: 500, ..STEADY });
    batch("1,000 ops, 10 clients, 2 % lost", Workload { lost: 20, ..STEADY });
    batch("1,000 ops, 10 clients, lost, stale", Workload { lost: 20, stale: 100, ..STEADY });
    batch("1,000 ops, 10 clients, 20 % lost", Workload { lost: 200, stale: 0, ..STEADY });
    batch("1,000 ops, 10 clients, 20 % l, st", Workload { lost: 200, stale: 100, ..STEADY });
    batch("1,000 ops, 30 clients", Workload { clients: 30, ..STEADY });
    batch("1,000 ops, 30 clients, stale", Workload { clients: 30, stale: 100, ..STEADY });
    batch("1,000 ops, cas", Workload { cas: true, ..STEADY });
    batch("1,000 ops, cas, stale", Workload { cas: true, stale: 100, ..STEADY });
    batch("20,000 ops, 10 clients", Workload { ops: 20_000, ..STEADY });
    batch("20,000 ops, 10 clients, stale", Workload { ops: 20_000, stale: 100, ..STEADY });
    live("live, 20,000 ops", Workload { ops: 20_000, ..STEADY });
    live("live, 20,000 ops, 1 % lost", Workload { ops: 20_000, lost: 10, ..STEADY });
    live("live, 20,000 ops, stale", Workload { ops: 20_000, stale: 100, ..STEADY });
}
