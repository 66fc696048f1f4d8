//! Native benchmarks for `cargo xtask bench`. Prints one JSON object per line.

use catalogue::bench::{PlainBenchmark, RewindableBenchmark};
use consistency::analysis::pbs::{DelaySampler, LatencyFit, QuorumSizes, Trials};
use consistency::analysis::quorum::{Capacity, optimal_strategy};
use consistency::history::session::{Guarantee, SessionChecker};
use consistency::import::{CheckOptions, Format, ModelName};
use consistency::{Budget, History, LinearizabilityChecker, Register, RegisterOp};
use figure::Frame;
use figure::curves::SampledRun;

use lab::sweep::{Plan, SweepRequest, run};
use machine::Progress;
use machine::Time;
use protocols::quorum::QuorumSystem;
use scene::{Item, Scene};
use sim::Rng;
use std::time::Instant;

/// The opacity that distinguishes packets from the other lines of the `hol` diagram.
const PACKET_ALPHA: u8 = 130;

const EVENTS: u32 = 2_000_000;

fn main() {
    let mut plain = PlainBenchmark::default();
    plain.run(EVENTS / 10);
    let (arrived, seconds) = timed(|| plain.run(EVENTS));
    print("deliveries, native", arrived as f64 / seconds, "messages/s");

    let before = resident_bytes();
    let mut rewindable = RewindableBenchmark::default();
    let ((), seconds) = timed(|| rewindable.run(EVENTS));
    let deliveries_per_event = arrived as f64 / f64::from(EVENTS);
    print(
        "deliveries with rewind, native",
        f64::from(EVENTS) * deliveries_per_event / seconds,
        "messages/s",
    );
    let growth_kb = resident_bytes().saturating_sub(before) as f64 / 1024.0;
    print("history", growth_kb / rewindable.computed().as_s_f64(), "KB/simulated s");
    print("seek p95, native", seek_p95(&mut rewindable), "ms");
    print("judge 1000 operations", linearizability_ms(), "ms");
    sessions();
    for (txns, name) in
        [(10_000, "judge 10,000 transactions"), (100_000, "judge 100,000 transactions")]
    {
        transactions(txns, name);
    }
    model_checker();
    parallel_model_checker();
    transports();
    quorums();
    auxiliary_runs();
    designs();
    curve_samples();
}

/// The speed of the runs behind a curve, and of the same runs in a sweep.
fn curve_samples() {
    const LINK: &str = "cap?v=1&mode=cp";
    const SEEDS: u32 = 1_000;
    let open = |link: &str| lab::open::link(link).expect("a link").0;
    let events_of = |seed| {
        let mut figure = open(&format!("{LINK}&seed={seed}"));
        figure.hash();
        figure.event_count()
    };
    let events = (0..SEEDS).map(events_of).sum::<u64>() as f64;
    let figure = open(LINK);
    let sample = |seed| {
        figure.entry().sample(&mut SampledRun { link: LINK.to_owned(), seed, values: Vec::new() });
    };
    let sampling = timed(|| (0..SEEDS).for_each(sample)).1;
    let (seeds, runs_max) = (0..SEEDS.into(), SweepRequest::RUNS_MAX);
    let request = SweepRequest { seeds, vary: Vec::new(), runs_max };
    let plan = Plan::new(&figure.link(false), request).expect("a plan");
    let sweeping =
        timed(|| (0..plan.run_count()).filter_map(|index| run(&plan, index).ok()).count()).1;
    print("sampled runs, native, a core", events / sampling, "events/s");
    print("sampled runs relative to a sweep", sweeping / sampling, "times");
}

/// Measures the auxiliary runs that figures compute in addition to the run that they show.
fn auxiliary_runs() {
    for link in ["latency", "pacelc"] {
        let mut figure = lab::open::link(link).expect("a link").0;
        let ((), seconds) = timed(|| while figure.work_auxiliary(50_000) {});
        print(&format!("runs beside {link}, native, a core"), seconds * 1e3, "ms");
    }
}

/// Estimates the time on two cores for 2,000 frontier designs with five runs each, from a sample
/// of every tenth design.
fn designs() {
    let (mut figure, _) = lab::open::link("frontier?v=1&runs=5").expect("a link");
    let items = figure.work_items().expect("work items");
    let sample: Vec<usize> = items.next_pending(usize::MAX).into_iter().step_by(10).collect();
    let seconds = timed(|| items.run(&sample)).1;
    print("2,000 designs, native", seconds / sample.len() as f64 * 2_000.0 / 2.0, "s");
}

/// The load of a 4 x 4 grid, and trials of probabilistically bounded staleness.
fn quorums() {
    let grid = QuorumSystem::grid(4, 4).minimal_quorums().expect("few quorums");
    let optimize = || optimal_strategy(&grid, &grid, 0.5, |_| Capacity::default());
    print("load of 16 nodes", timed(optimize).1 * 1e3, "ms");
    let mut rng = Rng::new(1);
    let trials = || {
        let delays = DelaySampler::new(LatencyFit::Ymmr);
        Trials::run(QuorumSizes { n: 3, r: 1, w: 1 }, 100_000, &mut |legs| {
            delays.draw(legs, &mut || rng.bits() as u32);
        })
    };
    print("staleness, 100,000 trials", timed(trials).1 * 1e3, "ms");
}

/// Measures states per second and peak memory per state, on a model of over a million states.
fn model_checker() {
    let start = || checked_models::start("two-phase-commit rms=8", 5_000_000).expect("a model");
    let (exploration, seconds) = timed(|| {
        let mut exploration = start();
        while exploration.work(1 << 16) == Progress::Working {}
        exploration
    });
    let stats = exploration.stats();
    print("explored, native", f64::from(stats.states) / seconds, "states/s");
    print("explored, bytes", stats.bytes as f64 / f64::from(stats.states), "bytes/state");
}

/// Like [`model_checker`], for five million states of HotStuff with symmetry reduction on two
/// threads.
fn parallel_model_checker() {
    let (stats, seconds) = timed(|| {
        let mut exploration = checked_models::start("hotstuff n=5", 5_000_000).expect("a model");
        suite::threads::finish(&mut exploration, 2);
        exploration.stats()
    });
    print("explored with symmetry, two cores", f64::from(stats.states) / seconds, "states/s");
    print(
        "explored with symmetry, bytes",
        stats.bytes as f64 / f64::from(stats.states),
        "bytes/state",
    );
}

/// Measures TCP and QUIC: a 4 MB download with a 100 ms round trip and 2% loss, the small runs of
/// a sweep, and a frame with 2,000 packets in flight on each transport.
fn transports() {
    let open = |link: &str| lab::open::link(link).expect("a link").0;
    let page = "hol?v=1&mode=window&loss=2%&rtt=100ms&n=3334&pt=1ms&queue=500";
    let run_ms = |index: u32| timed(|| open(&format!("{page}&seed={index}"))).1 * 1e3;
    print(
        "4 MB over TCP and QUIC, native p95",
        p95(&mut (0..40).map(run_ms).collect::<Vec<_>>()),
        "ms",
    );

    let request = SweepRequest {
        seeds: 0..1_000,
        vary: SweepRequest::parse_vary("loss=0.5%,1%,2%,4%,8%").into_iter().collect(),
        runs_max: SweepRequest::RUNS_MAX,
    };
    let plan = Plan::new(&open("hol").link(false), request).expect("a plan");
    let (completed, seconds) =
        timed(|| (0..plan.run_count()).filter_map(|index| run(&plan, index).ok()).count());
    print("small runs of a sweep, native, a core", completed as f64 / seconds, "runs/s");

    let mut crowded = open("hol?v=1&mode=window&loss=0%&rtt=990ms&n=4000&pt=1ms&queue=500");
    let (mut scene, mut packets) = (Scene::default(), 0);
    let frame = |index: u64| {
        crowded.seek(Time::ms(9_000 + 10 * index));
        let frame = Frame { width: 968.0, height: 640.0, view: 0, zoom: 1.0 };
        let elapsed_ms = timed(|| (crowded.draw(frame, &mut scene), crowded.report())).1 * 1e3;
        let is_packet =
            |item: &&Item| matches!(item, Item::Line { style, .. } if style.alpha == PACKET_ALPHA);
        packets = packets.max(scene.items.iter().filter(is_packet).count());
        elapsed_ms
    };
    print("frame of packets, native p95", p95(&mut (0..200).map(frame).collect::<Vec<_>>()), "ms");
    print("packets in that frame", packets as f64, "packets");
}

fn p95(elapsed_ms: &mut [f64]) -> f64 {
    elapsed_ms.sort_by(f64::total_cmp);
    elapsed_ms[elapsed_ms.len() * 95 / 100]
}

fn print(name: &str, value: f64, unit: &str) {
    println!("{}", serde_json::json!({ "name": name, "value": value, "unit": unit }));
}

fn timed<T>(work: impl FnOnce() -> T) -> (T, f64) {
    let start = Instant::now();
    let result = work();
    (result, start.elapsed().as_secs_f64())
}

/// Memory in use, in bytes, as Linux counts it; 0 elsewhere.
fn resident_bytes() -> u64 {
    let pages = std::fs::read_to_string("/proc/self/statm").unwrap_or_default();
    pages.split(' ').nth(1).and_then(|pages| pages.parse::<u64>().ok()).unwrap_or(0) * 4096
}

/// The 95th percentile of 200 seeks to random moments, in milliseconds.
fn seek_p95(rewindable: &mut RewindableBenchmark) -> f64 {
    let mut rng = Rng::new(1);
    let mut elapsed_ms: Vec<f64> =
        (0..200).map(|_| timed(|| rewindable.seek(rng.below(1_000_000))).1 * 1e3).collect();
    assert!(rewindable.running_processes() > 0);
    p95(&mut elapsed_ms)
}

/// Measures the time to check 2,000 operations of ten sessions for causal consistency.
fn sessions() {
    let mut history: History<RegisterOp> = History::default();
    for seed in 0..2 {
        for op in self::history(seed).ops() {
            let (at, process) = (op.invoked, history.ops().len() as u32 % 10);
            let action = match op.data {
                RegisterOp::Read(value) => RegisterOp::Read(value),
                _ => RegisterOp::Write(history.ops().len() as u32 + 1),
            };
            let number = history.invoke(at, process, seed as u32, action);
            history.ok(number, at, action);
        }
    }
    let (_, seconds) = timed(|| SessionChecker::new(history.ops()).check(Guarantee::Causal));
    print("judge 2000 operations of sessions", seconds * 1e3, "ms");
}

/// Measures the time to parse and check a list-append history of 20 clients, and the memory per
/// transaction.
fn transactions(txns: u32, name: &str) {
    let text = list_append_history(txns);
    let before = resident_bytes();
    let options = CheckOptions::new(ModelName::ListAppend);
    let (imported, seconds) = timed(|| {
        let mut imported =
            history_report::ImportedHistory::read(&text, Format::Auto, &options, &mut |_| {
                std::ops::ControlFlow::Continue(())
            })
            .expect("a history");
        while imported.advance(1_000_000) == Progress::Working {}
        imported
    });
    print(name, seconds, "s");
    let growth_kb = resident_bytes().saturating_sub(before) as f64 / 1024.0;
    assert_eq!(imported.result().label(), "strict-serializable");
    print(&format!("{name}, memory"), growth_kb / f64::from(txns), "KB each");
}

/// The steps of a transaction: a key, and the value that is appended to it, or a read.
type Steps = Vec<(u32, Option<u32>)>;

/// Generates an EDN history of transactions with one to four steps. Ten lists are in use at a
/// time, and each receives about a hundred steps.
fn list_append_history(txns: u32) -> String {
    let (mut rng, mut value, mut text) = (Rng::new(1), 0, String::new());
    let mut pending: Vec<Option<Steps>> = vec![None; 20];
    let mut lists: Vec<Vec<String>> = Vec::new();
    let mut begun = 0;
    while begun < txns {
        let process = rng.below(20) as usize;
        let (kind, steps) = if let Some(steps) = pending[process].take() {
            (":ok", steps)
        } else {
            begun += 1;
            let steps = (0..=rng.below(4)).map(|_| {
                value += 1;
                (value / 1_000 * 10 + rng.below(10), (rng.below(2) == 0).then_some(value))
            });
            let steps: Vec<_> = steps.collect();
            pending[process] = Some(steps.clone());
            (":invoke", steps)
        };
        let steps = steps.into_iter().map(|(key, append)| {
            lists.resize(lists.len().max(key as usize + 1), Vec::new());
            let list = &mut lists[key as usize];
            match append {
                Some(value) => {
                    if kind == ":ok" {
                        list.push(value.to_string());
                    }
                    format!("[:append {key} {value}]")
                }
                None if kind == ":ok" => format!("[:r {key} [{}]]", list.join(" ")),
                None => format!("[:r {key} nil]"),
            }
        });
        let steps = steps.collect::<Vec<_>>().join(" ");
        text.push_str(&format!(
            "{{:process {process}, :type {kind}, :f :txn, :value [{steps}]}}\n"
        ));
    }
    text
}

/// The median time to check a linearizable history of 1,000 operations by 10 clients, in ms.
fn linearizability_ms() -> f64 {
    let mut elapsed_ms: Vec<f64> = (0..21)
        .map(|seed| {
            let history = history(seed);
            timed(|| {
                let mut checker =
                    LinearizabilityChecker::from_history(Register::default(), history)
                        .with_budget(Budget::default());
                while checker.advance(1_000_000) == Progress::Working {}
                assert_eq!(checker.status(), consistency::Status::Holds);
            })
            .1 * 1e3
        })
        .collect();
    elapsed_ms.sort_by(f64::total_cmp);
    elapsed_ms[10]
}

/// Ten clients on one register, each operation taking effect at a moment within its interval.
fn history(seed: u64) -> History<RegisterOp> {
    let mut rng = Rng::new(seed);
    // (time, phase, operation), where the phases are invocation, linearization point and response.
    let mut events: Vec<(u64, u32, usize)> = Vec::new();
    for op in 0..1_000 {
        let start = (op / 10) as u64 * 100 + u64::from(rng.below(60));
        let effect = start + 1 + u64::from(rng.below(40));
        let end = effect + 1 + u64::from(rng.below(40));
        events.extend([(start, 0, op), (effect, 1, op), (end, 2, op)]);
    }
    events.sort_unstable();
    let (mut history, mut value) = (History::default(), 0);
    // Each operation's number in the history, and its result.
    let mut operations = vec![(0, RegisterOp::Read(0)); 1_000];
    for (at, phase, op) in events {
        let write = op % 2 == 0;
        let action = if write { RegisterOp::Write(op as u32 + 1) } else { RegisterOp::Read(value) };
        match phase {
            0 => operations[op].0 = history.invoke(Time(at), (op % 10) as u32, 0, action),
            1 => {
                operations[op].1 = action;
                value = if write { op as u32 + 1 } else { value };
            }
            _ => history.ok(operations[op].0, Time(at), operations[op].1),
        }
    }
    history
}
