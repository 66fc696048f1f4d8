//! Searches random runs for a counterexample to each vendor's promise, and so to every "No".

use crate::random_run::{self, RandomRun};
use crate::support::{configured, open};
use consistency::history::session::{self, Guarantee, SessionChecker};
use consistency::{Budget, Op, OpStatus, Register, RegisterOp, Verdict, check_linearizability};
use content::databases::catalogue;
use database_answers::Question::{self, LostWrite, OwnWrite, StaleRead, UndoneRead};
use database_answers::{Anomaly, Configuration, find_anomaly};
use figure::HistoryEventKind;

/// The number of runs that a product's configurations share, with all seeds.
const RUNS_PER_PRODUCT: u64 = 1_200;

/// Returns the indices of the operations that show an anomaly.
fn witness(run: &RandomRun, question: Question) -> Option<Vec<usize>> {
    match find_anomaly(question, &run.history, Some(run.recovered)) {
        Some(Anomaly::Lost { write, final_read: read } | Anomaly::Missed { write, read }) => {
            Some(vec![write, read])
        }
        Some(Anomaly::Undone { write, read, final_read }) => Some(vec![write, read, final_read]),
        // The checker of session guarantees gives a second opinion.
        None if question == OwnWrite => match SessionChecker::new(run.history.ops())
            .check(Guarantee::ReadYourWrites)
        {
            session::Verdict::Violated(it) => Some(it.ops.iter().map(|it| *it as usize).collect()),
            _ => None,
        },
        None => None,
    }
}

/// Returns the anomalies that the vendor rules out. A remedy relies on these promises too.
fn ruled_out(configuration: &Configuration<'static>, has_skew: bool) -> Vec<Question> {
    let is_promised = |question: &Question| {
        let mut promises = configuration.applicable(&configuration.product.promises, *question);
        promises.any(|it| !(has_skew && it.needs_accurate_clocks))
    };
    Question::ANOMALIES.into_iter().filter(is_promised).collect()
}

/// Describes a broken promise, with the history of its key and a link that replays the run.
fn counterexample(configuration: &Configuration<'static>, run: &RandomRun) -> Option<String> {
    let questions = ruled_out(configuration, run.has_skew);
    let anomaly = questions.iter().find_map(|it| Some((it.id(), witness(run, *it)?)));
    let is_strong = Question::ANOMALIES.iter().all(|it| configuration.promise(*it).is_some());
    let (name, witness) = anomaly.or_else(|| {
        let check =
            || check_linearizability(Register { init: 0 }, run.history.clone(), Budget::default());
        let Verdict::NotLinearizable { witness: it } = is_strong.then(check)? else { return None };
        Some(("non-linearizable history", it.ops.iter().map(|it| *it as usize).collect()))
    })?;
    let ops = run.history.ops();
    let key = ops[witness[0]].key;
    let mut lines = vec![format!("{name} of key {key} in {}", run.link)];
    for (index, Op { process, data, end, invoked, ended, .. }) in
        ops.iter().enumerate().filter(|it| it.1.key == key)
    {
        let (mark, ended) =
            (if witness.contains(&index) { '*' } else { ' ' }, ended.unwrap_or(*invoked));
        lines.push(format!("  {mark} {invoked} to {ended} s, process {process}: {data:?} {end:?}"));
    }
    Some(lines.join("\n"))
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn no_random_run_breaks_a_promise() {
    let mut failures = Vec::new();
    for product in &catalogue().products {
        let promising: Vec<_> = configured(&product.id)
            .alternatives()
            .filter(|it| !ruled_out(it, false).is_empty())
            .collect();
        let count = RUNS_PER_PRODUCT.div_ceil(promising.len().max(1) as u64);
        for (configuration, index) in promising.iter().zip(0..) {
            let mut has_final_value = false;
            let found = sampling::seeds(count).find_map(|seed| {
                let run = random_run::run(configuration, index * count + seed);
                let mut final_reads =
                    run.history.ops().iter().filter(|it| it.invoked >= run.recovered);
                has_final_value |= final_reads.any(|it| matches!(it.data, RegisterOp::Read(1..)));
                counterexample(configuration, &run)
            });
            failures.extend(found);
            if !has_final_value {
                failures
                    .push(format!("{} never returns a value after recovery", configuration.link()));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn the_search_finds_the_anomalies_of_weak_settings() {
    let all = &Question::ANOMALIES[..];
    let cases = [
        ("mongodb w=1", all),
        ("mongodb", &[UndoneRead]),
        ("etcd consistency=serializable", &[StaleRead, OwnWrite]),
        ("mysql consistency=AFTER", &[StaleRead, OwnWrite]),
        ("mysql consistency=BEFORE", &[StaleRead, OwnWrite]),
        ("cosmos level=Eventual", &[StaleRead, OwnWrite]),
        ("kafka acks=1", &[LostWrite]),
        ("kafka", &[StaleRead]),
        ("cassandra read=QUORUM write=QUORUM", &[LostWrite]),
        ("riak", &[StaleRead]),
        ("postgres", &[LostWrite, UndoneRead]),
        ("postgres synchronous_mode=on synchronous_commit=local", &[LostWrite]),
        ("postgres synchronous_mode=on target_session_attrs=standby", &[StaleRead, OwnWrite]),
        ("redis", all),
    ];
    for (arguments, questions) in cases {
        let (configuration, mut missing) = (configured(arguments), questions.to_vec());
        let finds_all = (0..60).any(|seed| {
            let run = random_run::run(&configuration, seed);
            missing.retain(|question| witness(&run, *question).is_none());
            missing.is_empty()
        });
        assert!(finds_all, "{arguments}: the search misses {missing:?}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn mysql_with_before_is_linearizable_while_no_member_restarts() {
    let configuration = configured("mysql consistency=BEFORE");
    for seed in sampling::seeds(RUNS_PER_PRODUCT / 4) {
        let run = random_run::run_with(&configuration, seed, &random_run::WITHOUT_CRASHES);
        let verdict = check_linearizability(Register { init: 0 }, run.history, Budget::default());
        assert!(matches!(verdict, Verdict::Linearizable { .. }), "{}", run.link);
    }
}

#[test]
fn the_link_of_a_random_run_replays_it() {
    let run = random_run::run(&configured("mongodb w=1"), 1);
    let mut figure = open(&run.link);
    while figure.work(u32::MAX) {}
    let successes = figure
        .history()
        .into_iter()
        .filter(|it| it.kind == HistoryEventKind::Ok && it.at <= run.history.last());
    let replayed: Vec<_> = successes.map(|it| (Some(it.at), it.value.unwrap_or(0))).collect();
    let ends = run.history.log().iter().filter(|it| it.end).map(|it| run.history.op(it.op));
    let result = |op: &Op<RegisterOp>| match op.data {
        RegisterOp::Read(value) | RegisterOp::Write(value) => (op.ended, value),
        other => panic!("a simulated client has issued {other:?}"),
    };
    assert!(replayed.len() > 20, "{}", run.link);
    assert_eq!(replayed, ends.filter(|it| it.end == OpStatus::Ok).map(result).collect::<Vec<_>>());
}
