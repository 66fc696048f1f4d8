//! A verdict in doubt is withheld. The message names an option that settles the doubt: a flag in the
//! command, and a control in the page.

use crate::reading::read_with;
use crate::sequence::edn;
use consistency::import::{CheckOptions, Interface, ModelName};
use machine::Progress;

/// Returns the verdict with its reason and notes, or else the error.
pub fn outcome(text: &str, settings: &[(&str, &str)], interface: Interface) -> String {
    let mut options = CheckOptions { interface, ..CheckOptions::new(ModelName::Auto) };
    for &(name, value) in settings {
        match name {
            "model" => options.model = value.parse().unwrap(),
            "order" => options.order = value.parse().unwrap(),
            "init" => options.init = Some(value),
            "key" => options.key = Some(value),
            "refusal" => options.refusal = Some(value),
            "nil-reads" => options.nil_reads = value.parse().unwrap(),
            "isolation" => options.isolation = Some(value.parse().unwrap()),
            _ => panic!("{name}"),
        }
    }
    let mut history = match read_with(text, &options) {
        Ok(history) => history,
        Err(error) => return format!("error: {error}"),
    };
    let mut early = None;
    while history.advance(1) == Progress::Working {
        early = early.or(history.known_verdict());
    }
    let result = history.result();
    assert!(early.is_none_or(|early| early.label == result.label()), "{text}");
    let is_empty = result.limit() == Some("empty");
    let reason = if is_empty { result.empty_reason() } else { result.report.explanation.clone() };
    let notes = [result.coverage(), result.notes()].concat().join(" ");
    format!("{}: {reason} {notes}", result.label())
}

#[track_caller]
pub fn assert_verdict(text: &str, settings: &[(&str, &str)], verdict: &str) {
    let found = outcome(text, settings, Interface::Command);
    assert!(found.starts_with(&format!("{verdict}:")), "{settings:?}: {found}\n{text}");
}

/// Asserts the default result, and that each value of the option is offered and gives its verdict.
#[track_caller]
pub fn assert_settled(
    text: &str,
    default: &str,
    [flag, control]: [&str; 2],
    choices: &[[&str; 2]],
) {
    assert_verdict(text, &[], default);
    let [command, page] = [Interface::Command, Interface::Page].map(|it| outcome(text, &[], it));
    assert!(!page.contains("--"), "{page}");
    for [value, verdict] in choices {
        assert!(command.replace('\'', "").contains(&format!("--{flag} {value}")), "{command}");
        assert!(page.contains(&format!("“{control}: {value}”")), "{page}");
        assert_verdict(text, &[(flag, value)], verdict);
    }
}

pub const HOLDS: &str = "linearizable";
pub const VIOLATED: &str = "not linearizable";
const ORDER: [&str; 2] = ["order", "Order of events"];
const KEY: [&str; 2] = ["key", "Key field"];
const INIT: [&str; 2] = ["init", "Initial value"];

/// Returns a table in which the lines have a write and a read of nil in either order.
fn timed([a, b]: [u32; 2], [c, d]: [u32; 2], is_read_first: bool) -> String {
    let write = format!("{a},0,invoke,write,1\n{b},0,ok,write,1\n");
    let read = format!("{c},1,invoke,read,\n{d},1,ok,read,\n");
    let rows = if is_read_first { [read, write] } else { [write, read] };
    format!("time_us,process,type,f,value\n{}", rows.concat())
}

#[test]
fn times_that_reverse_two_operations_are_refused() {
    let stale = timed([1, 2], [3, 4], true);
    assert_settled(&stale, "error", ORDER, &[["times", VIOLATED], ["lines", HOLDS]]);
    let early = timed([3, 4], [1, 2], false);
    assert_settled(&early, "error", ORDER, &[["times", HOLDS], ["lines", VIOLATED]]);
    assert_verdict(&timed([4, 3], [1, 2], false), &[("order", "times")], "error");
    assert_verdict(&edn("ok read nil"), &[("order", "times")], "error");
    let dated = stale.replace("time_us", "timestamp").replace('\n', "\n2026-03-01T12:00:0");
    let dated = dated.trim_end_matches("2026-03-01T12:00:0");
    assert_settled(dated, "error", ORDER, &[["times", VIOLATED], ["lines", HOLDS]]);
}

#[test]
fn times_that_go_backward_matter_only_if_they_change_the_verdict() {
    let overlapping = timed([1, 4], [2, 5], false);
    assert_settled(&overlapping, "unknown", ORDER, &[["times", HOLDS], ["lines", VIOLATED]]);
    assert_verdict(&timed([1, 4], [2, 5], true), &[], HOLDS);
    // Operations that meet at one time are concurrent, unless one process runs both.
    let meeting = timed([1, 2], [2, 2], false);
    assert_verdict(&meeting, &[], VIOLATED);
    assert_verdict(&meeting, &[("order", "times")], HOLDS);
    assert_verdict(&meeting.replace("2,1,", "2,0,"), &[("order", "times")], VIOLATED);
}

#[test]
fn indices_decide_only_if_they_number_the_events() {
    let with = |fields: [&str; 4]| {
        let lines = edn("ok write 1; ok read nil");
        let lines = lines.lines().zip(fields);
        lines.flat_map(|(line, fields)| ["{:index ", fields, " ", &line[1..]]).collect::<String>()
    };
    let reversed = with(["2", "3", "0", "1"]);
    assert_settled(&reversed, "error", ORDER, &[["index", HOLDS], ["lines", VIOLATED]]);
    assert_verdict(&with(["1", "1", "0", "0"]), &[], VIOLATED);
    // Jepsen's indices confirm the lines, although its threads may log their times late.
    let jepsen = with(["0 :time 1000", "1 :time 4000", "2 :time 2000", "3 :time 5000"]);
    assert_verdict(&jepsen, &[], VIOLATED);
}

#[test]
fn a_history_that_observes_nothing_is_unknown() {
    for ops in [
        "ok write 1",
        "ok write 1; info read nil; fail cas [1 2]",
        "ok put 1",
        "ok enqueue 1",
        "ok txn [[:append :x 1]]",
    ] {
        assert_verdict(&edn(ops), &[], "unknown");
    }
    assert_verdict(&edn("ok add 1"), &[("model", "set")], "unknown");
    for (ops, init, other, holds) in [
        ("ok write 1; ok read nil", "0", "ok read nil -> 1", HOLDS),
        (
            "ok txn [[:w :x 1]]; ok txn [[:r :x nil]]",
            "{:x 0}",
            "ok txn [[:r :x 1]]",
            "strictly serializable",
        ),
    ] {
        let found = outcome(&edn(ops), &[("init", init)], Interface::Command);
        assert!(found.starts_with("unknown") && found.contains("--nil-reads check"), "{found}");
        let settings = [("init", init), ("nil-reads", "skip")];
        assert_verdict(&edn(ops), &settings, "unknown");
        assert_verdict(&edn(&format!("{ops}; {other}")), &settings, holds);
    }
}

#[test]
fn a_field_that_looks_like_the_missing_key_is_refused() {
    let table = |name: &str, [x, y]: [&str; 2]| {
        format!(
            "process,type,f,{name},value\n0,invoke,write,{x},1\n0,ok,write,{x},1\n\
             0,invoke,read,{y},\n0,ok,read,{y},\n0,invoke,read,{x},\n0,ok,read,{x},1\n"
        )
    };
    for name in ["register", "Object ID", "row_key", "id"] {
        assert_settled(
            &table(name, ["x", "y"]),
            "error",
            KEY,
            &[[name, HOLDS], ["none", VIOLATED]],
        );
    }
    for text in [table("node", ["n1", "n2"]), table("register", ["x", "x"])] {
        assert_verdict(&text, &[], VIOLATED);
    }
    assert_verdict(&table("key,register", ["x,1", "y,2"]), &[], HOLDS);
    assert_verdict(&table("register", ["x", "y"]), &[("key", "regsiter")], "error");
    let maps = edn("ok write 1 :register :x; ok read nil :register :y");
    assert_settled(&maps, "error", KEY, &[["register", HOLDS], ["none", VIOLATED]]);
    assert_verdict(&edn("ok write 1 :id 1; ok read 1 :id 2"), &[], HOLDS);
    assert_verdict(&edn("ok write [:x 1] :object 1; ok read [:x 1] :object 2"), &[], HOLDS);
}

#[test]
fn values_that_may_name_locks_are_refused() {
    let locks = edn("ok acquire :a; ok acquire :b -> true; ok release :a");
    assert_settled(&locks, "error", KEY, &[["value", HOLDS], ["none", VIOLATED]]);
    assert_verdict(&edn("ok acquire 1; ok release 2; ok acquire 3"), &[], HOLDS);
}

#[test]
fn an_unfamiliar_result_is_refused() {
    for result in ["0", "{:applied false}", "\"no\""] {
        let text = edn(&format!("ok write 1; ok cas [2 3] -> {result}; ok read nil -> 1"));
        assert_settled(&text, "error", ["refusal", "Result of a refusal"], &[["false", VIOLATED]]);
        assert_verdict(&text, &[("refusal", result)], HOLDS);
    }
    let counts = edn("ok acquire nil -> 1; ok acquire nil -> 0; ok release nil -> 1");
    assert_verdict(&counts, &[], "error");
    assert_verdict(&counts, &[("refusal", "0")], HOLDS);
}

#[test]
fn a_value_that_nobody_wrote_may_be_the_initial_value() {
    let long = format!("ok read 0; {}ok read 1", "ok write 1; ".repeat(20));
    for ops in [
        "ok read 0; fail write 0",
        "ok cas [0 0]",
        "fail cas [3 0]; ok read 0",
        "info cas [3 0]; ok read 0",
        &long,
    ] {
        assert_settled(&edn(ops), "unknown", INIT, &[["0", HOLDS], ["nil", VIOLATED]]);
    }
    for ops in
        ["ok write 1; ok read 0", "ok write 0; ok write 1; ok read 0", "fail write 0; ok read 0"]
    {
        assert_verdict(&edn(ops), &[], VIOLATED);
    }
    let keyed = edn("ok read [:x 5]");
    assert_settled(&keyed, "unknown", INIT, &[["5", HOLDS], ["{:x 5}", HOLDS], ["nil", VIOLATED]]);
}

#[test]
fn each_key_may_have_its_own_initial_value() {
    for (read, write) in [("read", "write"), ("get", "put")] {
        for padding in [0, 20] {
            let check = |ops: &str, init, verdict| {
                let padding = (0..padding).map(|value| format!("ok write [:pad {value}]; "));
                let ops = padding.collect::<String>() + ops;
                let text = edn(&ops.replace("read", read).replace("write", write));
                assert_verdict(&text, &[("init", init)], verdict);
            };
            for init in [r#"{"door": "shut", "lamp": "dim"}"#, r#"{"door" "shut" "lamp" "dim"}"#] {
                check(
                    "ok read [:door :shut]; ok read [:lamp :dim]; ok read [:new nil]",
                    init,
                    HOLDS,
                );
                check("ok write [:door :dim]; ok read [:door :dim]", init, HOLDS);
                check("ok read [:door :dim]", init, VIOLATED);
                check("ok write [:door :open]; ok read [:door :shut]", init, VIOLATED);
                check(
                    "ok read [:door :shut]; ok write [:new 1]; ok read [:new nil]",
                    init,
                    VIOLATED,
                );
                check("ok read [:window :shut]", init, "error");
            }
        }
    }
    let appended = edn("ok append [:x \"b\"]; ok get [:x \"ab\"]");
    assert_verdict(&appended, &[("init", "{:x \"a\"}")], HOLDS);
}

#[test]
fn a_cas_may_be_flat_but_must_have_a_key_if_the_other_operations_do() {
    let history = |cas, read| edn(&format!("ok write [:x 1]; ok cas {cas}; ok read [:x {read}]"));
    for (cas, right, wrong) in [
        ("[:x 1 2]", "2", "1"),
        ("[:x 1 false]", "false", "1"),
        ("[:x 1 2] -> true", "2", "1"),
        ("[:x 1 2] -> [:x 1 2 true]", "2", "1"),
        ("[:x 3 2] -> [:x 3 2 false]", "1", "2"),
        ("[:x 3 2] -> [:x false]", "1", "2"),
    ] {
        assert_verdict(&history(cas, right), &[], HOLDS);
        assert_verdict(&history(cas, wrong), &[], VIOLATED);
    }
    for cas in ["[:x 1 2] -> [:x 1 3]", "[:x 1 2] -> [:y 1 2]"] {
        assert_verdict(&history(cas, "2"), &[], "error");
    }
    assert!(outcome(&history("[1 2]", "2"), &[], Interface::Command).contains("[key [old new]]"));
    assert_verdict(&edn("ok write 1; ok cas [1 2 nil]"), &[], "error");
}

#[test]
fn the_notes_of_the_page_name_its_controls() {
    let transfer = "ok transfer {:from 0 :to 1 :amount 1}";
    for (ops, control) in [
        ("ok add 1; ok read nil -> []; ok read nil -> [1]", "“Model: set”"),
        ("ok add 1; ok read nil -> [1]", "“Model: g-set”"),
        ("ok add 1", "“Model: pn-counter”"),
        ("ok add 1; ok read nil -> 0; ok final nil -> 1", "“Model: counter”"),
        ("ok enqueue 1; ok enqueue 2; ok dequeue nil -> 2", "“Model: unordered-queue”"),
        ("ok read {0 -1, 1 2}; ok read {0 -1, 1 2}", "“Model: bank-overdraft”"),
        (&format!("{transfer}; ok read {{0 1, 1 2}}"), "“Initial value”"),
    ] {
        let found = outcome(&edn(ops), &[], Interface::Page);
        assert!(found.contains(control) && !found.contains("--"), "{found}");
    }
}
