//! The rules that turn runs and a vendor's statements into answers. Some tests falsify the data.

use crate::support::{ask, changes, configured, edited, select};
use content::databases::{catalogue, parse};
use database_answers::Question::{CutOff, Latency, LostWrite, StaleRead, UndoneRead};
use database_answers::{Availability, Condition, ErrorKind, RealOutcome, Region, Verdict};

#[test]
fn no_cites_a_promise_and_shows_the_same_attempt_failing() {
    let [weak, safe] = ["mongodb w=1", "mongodb"].map(|it| ask(catalogue(), it, LostWrite));
    assert_eq!((weak.answer, safe.answer), (Verdict::Yes, Verdict::No));
    assert_eq!(weak.runs[0].id, safe.runs[0].id);
    assert!(weak.runs[0].sentence.contains("gone after recovery"), "{weak:?}");
    assert!(safe.runs[0].sentence.contains("never confirmed"), "{safe:?}");
    assert_eq!(
        scenario::compile(&weak.runs[0].scenario, catalogue::ENTRIES).unwrap().link,
        weak.link
    );
    assert!(safe.basis.unwrap().source.unwrap().url.contains("mongodb"));
    assert_eq!((changes(weak).as_str(), safe.remedy), ("w=majority", None));
}

#[test]
fn without_a_promise_an_anomaly_is_only_not_seen() {
    let answer = ask(&edited("etcd", |it| it.promises.clear()), "etcd", LostWrite);
    assert_eq!((answer.answer, answer.basis), (Verdict::NotSeen, None));
}

#[test]
fn a_documented_condition_overrides_a_promise() {
    let data = edited("etcd", |it| it.possible = it.promises.clone());
    assert_eq!(ask(&data, "etcd", LostWrite).answer, Verdict::Possible);
}

#[test]
fn a_run_overrides_a_false_promise_also_in_a_remedy() {
    let data = edited("mongodb", |it| {
        it.promises.iter_mut().for_each(|it| it.when = Condition::default());
    });
    let answer = ask(&data, "mongodb w=1", UndoneRead);
    assert_eq!(answer.answer, Verdict::Yes);
    assert_eq!(changes(answer), "readConcern=majority");
}

#[test]
fn skew_is_a_fault_only_where_the_clocks_have_no_bound() {
    let arguments = "cassandra read=QUORUM write=QUORUM";
    let answer = ask(catalogue(), arguments, StaleRead);
    assert_eq!((answer.answer, answer.label.as_str()), (Verdict::Yes, "Yes, with clock skew"));
    assert_eq!(answer.remedy.unwrap().text, "No setting here rules this out.");
    let managed = edited("cassandra", |it| it.clocks = database_answers::Clocks::Managed);
    assert_eq!(ask(&managed, arguments, StaleRead).answer, Verdict::No);
    let partial = ask(catalogue(), "cassandra write=QUORUM", StaleRead).remedy.unwrap();
    assert!(
        partial.text.contains("read=QUORUM") && partial.text.contains("clocks are accurate"),
        "{partial:?}"
    );
}

#[test]
fn a_scenario_that_tests_nothing_is_an_error() {
    let cases = [
        (LostWrite, "Alice sings", "line 2"),
        (LostWrite, "Alice writes 2 at A\nBob reads at B", "no read succeeds"),
        (
            LostWrite,
            "partition C\nAlice writes 2 at A\n# After recovery\nBob reads at C",
            "still has",
        ),
        (StaleRead, "Alice writes 2 at A", "no request"),
        (CutOff, "partition A\nAlice reads at A\n# Later\nBob reads at A", "a read and a write"),
        (Latency, "Alice writes 2 at A\nAlice reads at A", "each region"),
    ];
    for (question, text, problem) in cases {
        let mut data = catalogue().clone();
        data.families.values_mut().flatten().for_each(|it| text.clone_into(&mut it.text));
        let error =
            select(&data, "etcd consistency=serializable").unwrap().answer(question).unwrap_err();
        assert!(
            error.kind == ErrorKind::Scenario && error.message.contains(problem),
            "{text}: {error}"
        );
    }
    let mut data = catalogue().clone();
    data.families.clear();
    assert!(select(&data, "etcd").unwrap().answer(LostWrite).is_err());
}

#[test]
fn cut_off_and_latency_distinguish_regions_reads_and_writes() {
    use Availability::{Briefly, No, Works};
    let configuration = configured("mongodb w=1 readPreference=nearest");
    let regions = configuration.answer(CutOff).unwrap().cut_off;
    let regions: Vec<_> = regions.iter().map(|it| (it.region, it.reads, it.writes)).collect();
    assert_eq!(regions, [(Region::Leader, Works, Briefly), (Region::Follower, Works, No)]);
    let answer = configuration.answer(Latency).unwrap();
    let times: Vec<_> =
        answer.latencies.iter().map(|it| (&*it.region, it.read_ms, it.write_ms)).collect();
    assert_eq!(times, [("Virginia", 1, 1), ("Dublin", 1, 70), ("Singapore", 1, 226)]);
    assert_eq!(answer.label, "1 to 226 ms in three regions; 1 ms in one region");
}

#[test]
fn a_run_is_marked_only_if_real_servers_had_exactly_its_outcome() {
    let configuration = configured("mongodb w=1");
    let run = configuration.answer(LostWrite).unwrap().runs.remove(0);
    let seen = RealOutcome {
        product: "mongodb".into(),
        version: "1.2".into(),
        settings: configuration.settings,
        scenario: run.id,
        question: LostWrite,
        outcome: run.outcome,
    };
    let mark = |edit: fn(&mut RealOutcome)| {
        let mut data = catalogue().clone();
        data.real.versions.insert("mongodb".into(), "1.2".into());
        data.real.outcomes = vec![seen.clone()];
        edit(&mut data.real.outcomes[0]);
        ask(&data, "mongodb w=1", LostWrite).runs.remove(0).real_version
    };
    assert_eq!(mark(|_| {}).as_deref(), Some("1.2"));
    assert_eq!(mark(|it| it.outcome = "no-anomaly".into()), None);
    assert_eq!(mark(|it| it.scenario = "other".into()), None);
    assert_eq!(mark(|it| it.question = UndoneRead), None);
    assert_eq!(mark(|it| it.settings = configured("mongodb").settings), None);
}

#[test]
fn a_broken_file_is_reported_and_leaves_the_others_usable() {
    let etcd = include_str!("../../../../../content/databases/etcd.toml");
    let wrong = format!("{etcd}\n[[promises]]\ntext = 'x'\nsource = 'rumour'\nwhen.w = ['9']");
    let (data, problems) = parse(&[("a", "\nname ="), ("b", &wrong), ("etcd", etcd)], &[("c", "")]);
    assert_eq!(data.products.len(), 1);
    for part in
        ["a.toml", "line 2", "b.toml", "needs questions", "rumour", "w=9", "scenarios/c.toml"]
    {
        assert!(problems.concat().contains(part), "{part}: {problems:?}");
    }
}

#[test]
fn a_remedy_avoids_settings_that_tolerate_fewer_faults() {
    let remedy = |data, arguments, question| changes(ask(data, arguments, question));
    assert_eq!(remedy(catalogue(), "cassandra", StaleRead), "read=QUORUM write=QUORUM");
    assert_eq!(remedy(catalogue(), "dynamodb table=MREC", LostWrite), "table=global-strong");
    assert_eq!(remedy(catalogue(), "dynamodb", StaleRead), "ConsistentRead=true");
    let unmarked = edited("cassandra", |it| it.fragile.clear());
    assert_eq!(remedy(&unmarked, "cassandra", StaleRead), "read=ALL");
}

#[test]
fn a_write_that_waits_for_the_heal_is_not_credited_to_the_isolated_leader() {
    let run = &ask(catalogue(), "spanner", LostWrite).runs[0];
    assert!(run.sentence.contains("only after the partition heals"), "{run:?}");
}
