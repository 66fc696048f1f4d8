//! Prints the cost of checking queues: `cargo run --release -p consistency --example bench_queues`.
//!
//! Each measurement is a JSON object on its own line. It covers parsing the history as Jepsen's EDN,
//! the check, and the linearization or the minimal witness.

use consistency::Status;
use consistency::import::{self, CheckOptions, Format, ModelName};
use machine::Progress;
use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;
use std::collections::VecDeque;
use std::ops::ControlFlow;
use std::time::Instant;

const OPERATIONS: u32 = 100_000;
const CLIENTS: usize = 50;

/// A fault of the simulated queue.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fault {
    None,
    /// One element is delivered twice, late in the run.
    Duplicate,
    /// One element is lost, late in the run. Every timed-out dequeue has taken an element, so the
    /// witness must include all of those.
    Loss,
}

#[derive(Clone, Copy)]
enum Client {
    Idle,
    /// The client has invoked an enqueue of this value, or a dequeue.
    Waiting(Option<u32>),
    /// The operation has taken effect or failed. The fields are those of its completion.
    Served(&'static str, &'static str, Option<u32>),
}

fn event(process: usize, kind: &str, f: &str, value: Option<u32>) -> String {
    let value = value.map_or("nil".to_owned(), |value| value.to_string());
    format!("{{:type :{kind}, :f :{f}, :value {value}, :process {process}}}\n")
}

/// Generates a history that ends with a drain. Of the operations, 2% fail and 2% time out.
fn history(mut fault: Fault) -> String {
    let mut rng = Pcg32::seed_from_u64(1);
    let (mut text, mut queue, mut begun) = (String::new(), VecDeque::new(), 0);
    let mut clients = [Client::Idle; CLIENTS];
    while begun < OPERATIONS || clients.iter().any(|client| !matches!(client, Client::Idle)) {
        let (process, percent) = (rng.next_u32() as usize % CLIENTS, rng.next_u32() % 100);
        let kind = ["fail", "info"].get(percent as usize / 2).copied().unwrap_or("ok");
        let is_faulty = kind == "ok" && begun > OPERATIONS / 10 * 9;
        clients[process] = match clients[process] {
            Client::Idle if begun == OPERATIONS => Client::Idle,
            Client::Idle => {
                begun += 1;
                let value = (percent < 55).then_some(begun);
                text += &event(process, "invoke", value.map_or("dequeue", |_| "enqueue"), value);
                Client::Waiting(value)
            }
            Client::Waiting(Some(value)) => {
                let copies = match is_faulty.then(|| std::mem::replace(&mut fault, Fault::None)) {
                    Some(Fault::Duplicate) => 2,
                    Some(Fault::Loss) => 0,
                    _ => usize::from(kind == "ok"),
                };
                queue.extend(std::iter::repeat_n(value, copies));
                Client::Served(kind, "enqueue", Some(value))
            }
            Client::Waiting(None) => {
                let kind = if kind == "info" && queue.is_empty() { "fail" } else { kind };
                let value = if kind == "fail" { None } else { queue.pop_front() };
                Client::Served(kind, "dequeue", value.filter(|_| kind == "ok"))
            }
            Client::Served(kind, f, value) => {
                text += &event(process, kind, f, value);
                Client::Idle
            }
        };
    }
    let rest = format!("{{:type :ok, :f :drain, :value {queue:?}, :process 0}}\n");
    text + &event(0, "invoke", "drain", None) + &rest
}

/// Prints the best of three times.
fn measure(name: &str, model: ModelName, fault: Fault) {
    let text = history(fault);
    let once = |_| {
        let (start, options) = (Instant::now(), CheckOptions::new(model));
        let loaded =
            import::load(&text, Format::Auto, &options, &mut |_| ControlFlow::Continue(()));
        let mut check = loaded.expect("a history").checker;
        while check.advance(10_000) == Progress::Working {}
        let report = check.report();
        std::hint::black_box(check.linearization());
        let expected = if fault == Fault::None { Status::Holds } else { Status::Violated };
        assert_eq!((report.status, report.minimal), (expected, fault != Fault::None), "{name}");
        start.elapsed().as_secs_f64()
    };
    let best = (0..3).map(once).fold(f64::INFINITY, f64::min);
    println!(r#"{{"name": "{name}", "value": {best:.3}, "unit": "s"}}"#);
}

fn main() {
    measure("judge 100,000 queue operations", ModelName::FifoQueue, Fault::None);
    measure("judge 100,000 unordered queue operations", ModelName::UnorderedQueue, Fault::None);
    measure("refute 100,000 queue operations, a duplicate", ModelName::FifoQueue, Fault::Duplicate);
    measure("refute 100,000 queue operations, a loss", ModelName::FifoQueue, Fault::Loss);
}
