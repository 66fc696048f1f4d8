//! Compares each strategy's latency with its closed form, and verifies the transactions with a
//! second checker.

use super::costs::{self, Cost, Costs, Strategy};
use super::diagram::Latency;
use super::params::{ConsistencyLevel, Params};
use super::transactions::{self, PairHistory};
use crate::kit::cluster::ClusterDiagram;
use check::History;
use check::history::transactions::{IsolationChecker, IsolationLevel, Step};
use figure::VerdictStatus;
use machine::Progress;
use machine::Time;
use params::{Link, Parameters};
use protocols::store::client::{Op, OpId};
use protocols::store::txn::{Note, Ops, Outcome, Reads, Transactions};
use sim::{Observer, SimEvent, World};
use std::collections::BTreeMap;

fn params(query: &str) -> Params {
    let (mut params, mut issues) =
        Params::from_pairs(&Link::parse(&format!("latency?{query}")).0.pairs);
    issues.extend(Latency::normalize(&mut params));
    assert_eq!(issues, [], "{query}");
    params
}

fn measured(query: &str) -> Vec<Cost> {
    let (params, mut costs) = (params(query), Costs::default());
    while costs.update(&params).work(100_000) {}
    Strategy::all().map(|way| costs.of(way).expect("it was measured").clone()).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn half_of_all_operations_take_what_the_round_trips_say_and_promises_are_kept() {
    for query in [
        "",
        "from=lon",
        "scale=250&loss=20%&crash=30",
        "in=tyo.syd.fra&lead=syd&eps=200ms",
        "in=iad.dub.lon.fra.sea&lead=sea&from=iad",
        "net=region&eps=0",
    ] {
        for Cost { way, own, form, kept, .. } in measured(query) {
            let (half, slow) = own.expect("a dull run");
            // Some reads of bounded staleness find an answer under way: the closed form is of the others.
            let took = if way == Strategy::Read(ConsistencyLevel::Bounded) { slow } else { half };
            let off = took.as_us().abs_diff(form.as_us());
            println!("{query}: {way:?} took {half} to {slow}, expected {form}; {kept:?}");
            assert!(off * 50 <= form.as_us(), "{query}: {way:?} took {took}, not {form}");
            let promises = !matches!(
                way,
                Strategy::Read(ConsistencyLevel::Eventual | ConsistencyLevel::Primary)
            );
            let expected = if promises { VerdictStatus::Holds } else { VerdictStatus::Unknown };
            assert_eq!(kept.0, expected, "{query}: {way:?}: {}", kept.1);
        }
    }
}

/// A run of transactions as the checker of transactions sees it, beside what the figure makes of it.
#[derive(Default)]
struct Both {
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

impl Observer<Transactions> for Both {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Transactions>) {
        self.pairs.on_event(at, what);
        match what {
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

/// A client whose clock is further behind than it says misses what was written before it asked.
#[test]
fn a_pair_is_a_linearizable_register_exactly_if_its_transactions_are_strictly_serializable() {
    let mut found = [0; 2];
    for seed in 0..20 {
        let way = Strategy::Transaction { writes: false };
        let params = params(&format!("net=continents&seed={seed}"));
        let trial = transactions::trial(way, &params, 200, Time::ms(10));
        let mut setup = trial.setup;
        let behind = if seed % 2 == 0 { 0 } else { 150_000 };
        setup.clocks.last_mut().expect("a client's").offset_us = -behind;
        let mut both = Both { pairs: trial.record, ..Both::default() };
        World::new(&setup, &mut both).run(&setup, trial.end, &mut both);
        let pairs = costs::check_guarantee(way, &params.set, &both.pairs.heard);
        let mut judge = IsolationChecker::new(both.history).expect("values are written once");
        while judge.advance(100_000) == Progress::Working {}
        let strict = match judge.status(IsolationLevel::StrictSerializable) {
            check::Status::Holds => VerdictStatus::Holds,
            check::Status::Violated => VerdictStatus::Violated,
            check::Status::Unknown(_) => VerdictStatus::Unknown,
        };
        assert_eq!(pairs, strict, "seed {seed}");
        found[usize::from(strict == VerdictStatus::Violated)] += 1;
    }
    assert!(!found.contains(&0), "{found:?} hold and do not");
}
