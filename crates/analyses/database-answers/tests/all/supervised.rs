//! Tests each mechanism of the models of PostgreSQL and Redis. A is the primary at first.

use crate::random_run;
use crate::scripted::{durations, results};
use crate::support::configured;
use consistency::OpStatus;
use database_answers::Question::{self, LostWrite, OwnWrite, StaleRead, UndoneRead};
use database_answers::{Verdict, find_anomaly};

const SYNCHRONOUS: &str = "db=postgres&pg-mode=on";

#[test]
fn a_write_waits_only_for_the_standbys_that_the_settings_name() {
    for (settings, expected) in [
        ("db=postgres", 1),
        ("db=postgres&pg-commit=apply", 1),
        ("db=postgres&pg-strict=on", 1),
        ("db=postgres&pg-names=one", 70),
        (SYNCHRONOUS, 70),
        ("db=postgres&pg-mode=on&pg-commit=local", 1),
        ("db=redis&redis-min=1", 1),
        ("db=redis&redis-wait=1", 70),
        ("db=redis&redis-wait=2", 226),
    ] {
        assert_eq!(durations(settings, "Alice writes 2 at A"), [expected], "{settings}");
    }
}

#[test]
fn postgres_hides_a_waiting_write_and_redis_shows_it() {
    let text = "partition A; Alice writes 2 at A; Bob reads at A";
    assert_eq!(results(SYNCHRONOUS, text), "none 1");
    assert_eq!(results("db=redis&redis-wait=1", text), "none 2");
}

#[test]
fn a_restarted_primary_exposes_a_waiting_commit() {
    let text = "cut A and B; Alice writes 2 at A; Bob reads at A; A crashes; A restarts; wait 5s;
        Bob reads at A; partition A; until another node leads; Carol reads at the leader";
    // Patroni replaces B with C, which has the commit, so the failover keeps it.
    assert_eq!(results("db=postgres&pg-mode=on&pg-strict=on", text), "none 1 2 2");
    assert_eq!(results(SYNCHRONOUS, text), "none 1 2 2");
}

#[test]
fn only_postgres_demotes_an_isolated_primary() {
    let text = "partition A; wait 9s; Alice writes 2 at A; wait 3s; Alice writes 3; wait 8s;
        Alice writes 4; Alice reads";
    assert_eq!(results("db=postgres", text), "ok ok refused refused");
    assert_eq!(results("db=redis", text), "ok ok ok 4");
    assert_eq!(results("db=redis&redis-min=1", text), "ok refused refused 2");
}

#[test]
fn only_a_partition_that_outlasts_the_failure_detection_loses_a_write() {
    let text =
        |time| format!("partition A; Alice writes 2 at A; wait {time}; heal; wait 5s; Alice reads");
    for settings in ["db=postgres", "db=redis"] {
        assert_eq!(results(settings, &text("25s")), "ok 2", "{settings}");
        assert_eq!(results(settings, &text("35s")), "ok 1", "{settings}");
    }
}

#[test]
fn one_cut_link_causes_no_failover() {
    let text = "cut A and B; wait 60s; Alice writes 2 at A; Bob reads at C; Carol reads at B";
    for settings in ["db=postgres", SYNCHRONOUS, "db=redis"] {
        assert_eq!(results(settings, text), "ok 2 none", "{settings}");
    }
}

#[test]
fn a_failover_prefers_the_longest_log_unless_a_standby_is_recorded() {
    let text = "cut A and B; Alice writes 2 at A; A crashes; until another node leads;
        Bob reads at the leader";
    assert_eq!(results("db=postgres", text), "ok 2");
    assert_eq!(results("db=redis", text), "ok 2");
    assert_eq!(results(SYNCHRONOUS, text), "none 1");
}

#[test]
fn patroni_replaces_a_lost_synchronous_standby_but_not_a_named_one() {
    let text = "B crashes; Alice writes 2 at A; until Alice is done";
    let stall = durations("db=postgres&pg-mode=on&timeout=60s", text)[0];
    assert!((29_000..34_000).contains(&stall), "{stall}");
    assert_eq!(results("db=postgres&pg-names=one&timeout=60s", text), "none");
}

#[test]
fn a_standby_that_has_left_the_record_is_never_promoted() {
    let text = "partition B; wait 35s; Alice writes 2 at A; partition A; until another node leads;
        wait 5s; Bob reads at B";
    assert_eq!(results(SYNCHRONOUS, text), "ok 2");
}

#[test]
fn only_the_strict_mode_keeps_a_primary_without_standbys_from_committing() {
    assert_eq!(results("db=postgres&pg-mode=on&n=1", "Alice writes 2"), "ok");
    let text = "A crashes; until another node leads; Alice writes 2 at B; until Alice is done";
    let [lenient, strict] = [SYNCHRONOUS, "db=postgres&pg-mode=on&pg-strict=on&timeout=9s"]
        .map(|settings| durations(settings, text)[0]);
    assert!(lenient < 10 && strict > 100, "{lenient} and {strict}");
}

#[test]
fn a_named_standby_cannot_commit_after_its_promotion() {
    let text = "A crashes; until B leads; A restarts; wait 5s; Alice writes 2 at B; wait 5s";
    assert_eq!(results("db=postgres&pg-names=one", text), "none");
}

#[test]
fn a_crash_keeps_only_the_stored_writes_and_the_standbys_follow() {
    let text = |wait| {
        format!(
            "Alice writes 2 at A; until Alice is done; Alice writes 3; until Alice is done;
            wait {wait}; A crashes; A restarts; wait 8s; Bob reads at B; Carol reads at C"
        )
    };
    for (settings, at_once, later) in [
        ("db=postgres&pg-from=standby", "3 3", "3 3"),
        ("db=postgres&pg-from=standby&pg-commit=off", "2 2", "3 3"),
        ("db=redis&redis-from=replica&redis-wait=2", "0 0", "0 0"),
        ("db=redis&redis-from=replica&redis-wait=2&redis-aof=on", "2 2", "3 3"),
    ] {
        let run = |wait| results(settings, &format!("wait 2s; {}", text(wait)));
        assert_eq!(
            [run("1ms"), run("2s")],
            [at_once, later].map(|it| format!("ok ok {it}")),
            "{settings}"
        );
    }
}

#[test]
fn a_server_that_restarts_while_isolated_serves_only_in_redis() {
    let text = "wait 2s; partition A; A crashes; A restarts; wait 5s; Alice reads at A";
    assert_eq!(results("db=postgres", text), "refused");
    assert_eq!(results("db=postgres&pg-from=standby", text), "refused");
    assert_eq!(results("db=redis&redis-aof=on", text), "1");
}

#[test]
fn the_answers_present_the_traps() {
    let strict = "postgres synchronous_mode=on synchronous_mode_strict=true";
    let cases: [(&str, Question, &str); 7] = [
        ("postgres", LostWrite, "isolated-primary"),
        ("postgres", StaleRead, "paused-primary"),
        ("postgres target_session_attrs=standby", OwnWrite, "cut-replication-link"),
        (
            "postgres synchronous_mode=on target_session_attrs=standby",
            UndoneRead,
            "demoted-primary",
        ),
        ("postgres synchronous_standby_names=one", StaleRead, "paused-primary-and-lagging-standby"),
        ("valkey WAIT=2", LostWrite, "quick-restart"),
        ("redis WAIT=2 appendonly=yes", LostWrite, "crash-after-write"),
    ];
    for (arguments, question, scenario) in cases {
        let answer = configured(arguments).answer(question).unwrap();
        assert_eq!((answer.answer, &*answer.runs[0].id), (Verdict::Yes, scenario), "{arguments}");
    }
    // Real servers have lost a write in two failovers that followed each other closely.
    assert_eq!(configured(strict).answer(LostWrite).unwrap().answer, Verdict::Possible);
}

#[test]
fn an_answer_names_the_scenarios_write_although_the_initial_value_is_lost_too() {
    let answer = configured("redis WAIT=2").answer(LostWrite).unwrap();
    assert!(answer.runs[0].sentence.contains("write of 2"), "{}", answer.runs[0].sentence);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_primary_returns_after_random_faults_and_synchronous_mode_loses_nothing() {
    for (arguments, may_lose) in [
        ("postgres synchronous_mode=on", false),
        ("postgres synchronous_mode=on synchronous_mode_strict=true", false),
        ("postgres synchronous_commit=off", true),
        ("redis appendonly=yes", true),
    ] {
        let configuration = configured(arguments);
        for seed in sampling::seeds(300) {
            let run = random_run::run(&configuration, seed);
            let mut last = run.history.ops().iter().filter(|it| it.invoked >= run.recovered);
            assert!(last.any(|it| it.end == OpStatus::Ok), "{}", run.link);
            let lost = find_anomaly(LostWrite, &run.history, Some(run.recovered));
            assert!(may_lose || lost.is_none(), "{lost:?} in {}", run.link);
        }
    }
}
