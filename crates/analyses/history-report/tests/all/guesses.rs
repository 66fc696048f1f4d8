//! A pass that rests on a guess is unknown, and its message names the option that settles it.

use crate::doubts::{HOLDS, VIOLATED, assert_settled, assert_verdict, outcome};
use crate::sequence::{checked, edn};
use consistency::import::Interface;

const MODEL: [&str; 2] = ["model", "Model"];

/// Returns operations such as `read 1`, which one process completes in turn, in every format.
fn in_every_format(ops: &[[&str; 2]]) -> [String; 4] {
    let events = |line: &dyn Fn(&str, &str, &str) -> String| -> String {
        ops.iter()
            .flat_map(|[f, value]| ["invoke", "ok"].map(|it| line(it, f, value) + "\n"))
            .collect()
    };
    [
        events(&|kind, f, value| format!("{{:process 0 :type :{kind} :f :{f} :value {value}}}")),
        events(&|kind, f, value| format!("0 :{kind} :{f} {value}")),
        events(&|kind, f, value| {
            let value = value.replace("nil", "null");
            format!(r#"{{"process": 0, "type": "{kind}", "f": "{f}", "value": {value}}}"#)
        }),
        "process,type,f,value\n".to_owned()
            + &events(&|kind, f, value| format!("0,{kind},{f},{}", value.replace("nil", ""))),
    ]
}

#[test]
fn a_pass_that_needs_a_read_of_nil_to_be_skipped_is_unknown() {
    let lost = in_every_format(&[["write", "1"], ["read", "nil"], ["read", "1"]]);
    let txn = edn("ok txn [[:w :x 1]]; ok txn [[:r :x nil]]; ok txn [[:r :x 1]]");
    let counter = edn("ok read nil; ok add 2; ok final nil -> 7");
    let others = [
        (&txn, "{:x 0}", "strictly serializable"),
        (&counter, "5", "eventually consistent (g-counter)"),
    ];
    for (text, init, holds) in lost.iter().map(|text| (text, "0", HOLDS)).chain(others) {
        let init = ("init", init);
        for (interface, names) in [
            (Interface::Command, ["--nil-reads check", "--nil-reads skip"]),
            (Interface::Page, ["“Reads of nil: check”", "“Reads of nil: skip”"]),
        ] {
            let found = outcome(text, &[init], interface);
            assert!(
                found.starts_with("unknown") && names.iter().all(|it| found.contains(it)),
                "{found}"
            );
        }
        assert_verdict(text, &[init, ("nil-reads", "skip")], holds);
        assert_verdict(text, &[init, ("nil-reads", "check")], &format!("not {holds}"));
    }
    assert_verdict(&lost[0], &[], VIOLATED);
    assert_verdict(&lost[0], &[("nil-reads", "skip")], HOLDS);
}

#[test]
fn a_verdict_that_does_not_depend_on_nil_is_known() {
    for (ops, verdict) in [
        ("ok cas [0 nil]; ok read nil", HOLDS),
        ("ok read nil; ok write 1; ok read nil -> 0", VIOLATED),
        ("ok read nil; ok add 1; ok final nil -> 1", "eventually consistent (g-counter)"),
    ] {
        assert_verdict(&edn(ops), &[("init", "0")], verdict);
    }
}

#[test]
fn a_stale_read_passes_only_if_the_eventual_model_was_selected() {
    let (set, counter) = (["set", VIOLATED], ["counter", "not within bounds (counter)"]);
    for (amount, stale, fresh, eventual, strict) in [
        ("1", "[]", "[1]", "g-set", set),
        ("1", "0", "1", "g-counter", counter),
        ("-1", "0", "-1", "pn-counter", counter),
    ] {
        let holds = format!("eventually consistent ({eventual})");
        for text in in_every_format(&[["add", amount], ["read", stale], ["read", fresh]]) {
            assert_settled(&text, "unknown", MODEL, &[[eventual, &holds], strict]);
        }
        let marked = format!("ok add {amount}; ok read nil -> {stale}; ok final nil -> {fresh}");
        assert_verdict(&edn(&marked), &[], &holds);
        let table = format!(
            "process,type,f,value,final?\n0,invoke,add,{amount},\n0,ok,add,{amount},\n\
             0,invoke,read,,\n0,ok,read,{stale},\n0,invoke,read,,TRUE\n0,ok,read,{fresh},TRUE\n"
        );
        assert_verdict(&table, &[], &holds);
    }
    assert_verdict(&edn("ok add 1; ok read nil -> 1"), &[], "eventually consistent (g-counter)");
    assert_verdict(&edn("ok add 1; ok read nil -> []"), &[], "not eventually consistent (g-set)");
}

#[test]
fn a_long_linearizable_set_needs_no_option() {
    let adds = "ok add 1; ".repeat(10_001);
    let text = edn(&format!("{adds}ok read nil -> [1]"));
    assert_verdict(&text, &[], "eventually consistent (g-set)");
}

#[test]
fn a_broadcast_that_may_have_missed_a_node_is_unknown() {
    let holds = "eventually consistent (broadcast)";
    let missed = "ok broadcast 1; ok read nil -> []; ok read nil -> [1]";
    assert_settled(&edn(missed), "unknown", MODEL, &[["broadcast", holds]]);
    let [late, ..] = in_every_format(&[["broadcast", "1"], ["read", "[]"], ["read", "[1]"]]);
    assert_verdict(&late, &[], holds);
}

#[test]
fn a_total_that_only_later_reads_show_is_unknown() {
    let (transfer, read) = ("ok transfer {:from 0 :to 1 :amount 1}", "ok read nil -> [4 5]");
    let text = edn(&format!("{transfer}; {read}; {read}"));
    let found = outcome(&text, &[], Interface::Command);
    assert!(found.starts_with("unknown") && found.contains("--init"), "{found}");
    assert_verdict(&text, &[("init", "9")], "balanced");
    assert_verdict(&text, &[("init", "10")], "not balanced");
    assert_verdict(&edn(&format!("{read}; {transfer}; {read}")), &[], "balanced");
}

#[test]
fn the_level_of_the_page_applies_only_to_transactions() {
    let (stale, level) = (edn("ok write 1; ok read nil"), [("isolation", "serializable")]);
    assert!(outcome(&stale, &level, Interface::Page).starts_with(VIOLATED));
    assert_verdict(&stale, &level, "error");
}

#[test]
fn a_guess_does_not_delay_a_violation() {
    let ops = "info add 1; info add 2; ok add 3; ok read nil -> [1]";
    assert_eq!(checked("auto", ops).steps(), checked("g-set", ops).steps());
}
