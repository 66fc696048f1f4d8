//! Compares each strategy's latency with its closed form, and verifies the transactions with a
//! second checker.

use super::costs::{self, Cost, Costs, Strategy};
use super::diagram::Latency;
use super::params::{ConsistencyLevel, Params};
use super::transactions::{self, PairHistory};
use consistency::history::transactions::{IsolationChecker, IsolationLevel, Step};
use consistency::{History, OpStatus, RegisterOp};
use figure::VerdictStatus;
use machine::Progress;
use machine::Time;
use params::{Link, Parameters};
use protocols::store::client::{Op, OpId};
use protocols::store::txn::{Note, Ops, Outcome, Reads, Transactions};
use sim::{Observer, SimEvent, World};
use std::collections::BTreeMap;
use store_kit::cluster::{ClusterDiagram, sample};

fn params(query: &str) -> Params {
    let (mut params, mut warnings) =
        Params::from_pairs(&Link::parse(&format!("latency?{query}")).0.pairs);
    warnings.extend(Latency::normalize(&mut params));
    assert_eq!(warnings, [], "{query}");
    params
}

fn measured(query: &str) -> Vec<Cost> {
    let (params, mut costs) = (params(query), Costs::default());
    while costs.update(&params).work(100_000) {}
    Strategy::all()
        .map(|strategy| costs.of(strategy).expect("every strategy is measured").clone())
        .collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn median_latencies_match_the_closed_forms_and_guarantees_hold() {
    for query in [
        "",
        "from=lon",
        "writes=local",
        "scale=250&loss=20%&crash=30",
        "in=tyo.syd.fra&lead=syd&eps=200ms",
        "in=iad.dub.lon.fra.sea&lead=sea&from=iad",
        "net=region&eps=0",
    ] {
        for Cost { strategy, own, predicted, check, .. } in measured(query) {
            let (p50, p99) = own.expect("the reader's client completes an operation");
            // Some reads with bounded staleness share a reply that is already in flight. The closed
            // form describes the other reads, which are slower.
            let latency =
                if strategy == Strategy::Read(ConsistencyLevel::Bounded) { p99 } else { p50 };
            let error = latency.as_us().abs_diff(predicted.as_us());
            println!("{query}: {strategy:?} took {p50} to {p99}, expected {predicted}; {check:?}");
            assert!(
                error * 50 <= predicted.as_us(),
                "{query}: {strategy:?} took {latency}, not {predicted}"
            );
            let has_guarantee = !matches!(
                strategy,
                Strategy::Read(ConsistencyLevel::Eventual | ConsistencyLevel::Primary)
            );
            let expected =
                if has_guarantee { VerdictStatus::Holds } else { VerdictStatus::Unknown };
            assert_eq!(check.0, expected, "{query}: {strategy:?}: {}", check.1);
        }
    }
}

/// Checks a run with the complete checker. If each transaction is one operation, strong session
/// serializability is sequential consistency.
fn sequential_consistency(query: &str) -> consistency::Status {
    let params = params(query);
    let run = sample::history(&Latency::config(&params), Vec::new(), u64::MAX)
        .expect("a history")
        .history;
    assert!(run.ops().len() > 30, "{query}: {} operations", run.ops().len());
    let mut history = History::default();
    // The order between clients does not matter, so the operations can follow each other.
    for (at, op) in (0..).step_by(2).map(Time::us).zip(run.ops()) {
        let steps = match op.data {
            RegisterOp::Write(value) => vec![Step::Write(op.key, value)],
            RegisterOp::Read(value) if op.end == OpStatus::Ok => vec![Step::Read(op.key, value)],
            _ => continue,
        };
        let index = history.invoke(at, op.process, 0, steps.clone());
        match op.end {
            OpStatus::Ok => history.ok(index, at + Time::us(1), steps),
            OpStatus::Failed => history.fail(index, at + Time::us(1)),
            _ => history.info(index, at + Time::us(1)),
        }
    }
    let mut checker = IsolationChecker::new(history).expect("values are written once");
    while checker.advance(100_000) == Progress::Working {}
    checker.status(IsolationLevel::StrongSessionSerializable)
}

#[test]
fn the_sequential_level_is_sequentially_consistent_and_the_eventual_level_is_not() {
    let mut eventual_violations = 0;
    for seed in 0..3 {
        // A replica that loses messages lags behind, which a client notices when it moves there.
        for faults in ["loss=10%&jitter=50%", "part=minority&at=2s&for=2s", "crash=20&loss=2%"] {
            let traffic = "net=continent&keys=2&move=on&rate=30&reads=70%&timeout=100ms&len=6s";
            let query = format!("seed={seed}&{faults}&{traffic}");
            let sequential = sequential_consistency(&format!("level=sequential&{query}"));
            assert_eq!(sequential, consistency::Status::Holds, "{query}");
            let eventual = sequential_consistency(&format!("level=eventual&{query}"));
            eventual_violations += usize::from(eventual == consistency::Status::Violated);
        }
    }
    assert!(eventual_violations > 0, "the workload must be able to show a violation");
}

/// Records a run twice: as the diagram's register history, and for the isolation checker.
#[derive(Default)]
struct BothHistories {
    pairs: PairHistory,
    history: History<Vec<Step>>,
    open: BTreeMap<OpId, (u32, Ops)>,
}

fn steps(ops: &Ops, reads: &Reads) -> Vec<Step> {
    let mut reads = reads.iter().map(|read| read.last().copied().unwrap_or(0));
    let step = |op: &Op| match *op {
        Op::Write(key, value) => Step::Write(key.into(), value),
        Op::Read(key) => Step::Read(key.into(), reads.next().unwrap_or(0)),
    };
    ops.iter().map(step).collect()
}

impl Observer<Transactions> for BothHistories {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Transactions>) {
        self.pairs.on_event(at, event);
        match event {
            SimEvent::Noted(node, Note::Invoked { id, ops, .. }) => {
                let op = self.history.invoke(at, node.0.into(), 0, steps(ops, &Reads::new()));
                self.open.insert(*id, (op, *ops));
            }
            SimEvent::Noted(_, Note::Returned(id, outcome)) => {
                let (op, ops) = self.open[id];
                match outcome {
                    Outcome::Committed(_, reads) => self.history.ok(op, at, steps(&ops, reads)),
                    Outcome::Aborted => self.history.fail(op, at),
                    Outcome::Unknown => self.history.info(op, at),
                }
            }
            _ => {}
        }
    }
}

/// A client whose clock lags by more than its stated uncertainty misses earlier writes. Odd seeds
/// use such a clock to provoke violations.
#[test]
fn a_pair_is_a_linearizable_register_exactly_if_its_transactions_are_strictly_serializable() {
    let mut counts = [0; 2];
    for seed in 0..20 {
        let strategy = Strategy::Transaction { writes: false };
        let params = params(&format!("net=continents&seed={seed}"));
        let trial = transactions::trial(strategy, &params, 200, Time::ms(10));
        let mut setup = trial.setup;
        let lag_us = if seed % 2 == 0 { 0 } else { 150_000 };
        setup.clocks.last_mut().expect("the last client has a clock").offset_us = -lag_us;
        let mut histories = BothHistories { pairs: trial.record, ..BothHistories::default() };
        World::new(&setup, &mut histories).run(&setup, trial.end, &mut histories);
        let pairs = costs::check_guarantee(strategy, &params.values, &histories.pairs.recorder);
        let mut checker =
            IsolationChecker::new(histories.history).expect("values are written once");
        while checker.advance(100_000) == Progress::Working {}
        let strict = match checker.status(IsolationLevel::StrictSerializable) {
            consistency::Status::Holds => VerdictStatus::Holds,
            consistency::Status::Violated => VerdictStatus::Violated,
            consistency::Status::Unknown(_) => VerdictStatus::Unknown,
        };
        assert_eq!(pairs, strict, "seed {seed}");
        counts[usize::from(strict == VerdictStatus::Violated)] += 1;
    }
    assert!(!counts.contains(&0), "both verdicts must occur, but [holds, violated] is {counts:?}");
}
