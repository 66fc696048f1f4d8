//! Tests the eventually consistent sets and counters, and the bank, on imported histories.

use consistency::Status;
use consistency::import::{
    CheckOptions, CheckResult, Format, LoadError, LoadedHistory, ModelName, load,
};
use machine::{Limit, Progress};
use std::ops::ControlFlow;

/// Expands operations such as `0 ok add 3` into one invocation and one completion each. The name
/// `final` stands for a read with `:final? true`.
fn history(ops: &str) -> String {
    let events = |op: &str| {
        let words: Vec<&str> = op.trim().splitn(4, ' ').collect();
        let [process, end, f, value] = words[..] else { panic!("{op}") };
        let f = if f == "final" { "read, :final? true" } else { f };
        let argument = if f.starts_with("read") || f == "generate" { "nil" } else { value };
        format!(
            "{{:process {process}, :type :invoke, :f :{f}, :value {argument}}}\n\
             {{:process {process}, :type :{end}, :f :{f}, :value {value}}}\n"
        )
    };
    ops.split(';').map(events).collect()
}

fn loaded(text: &str, model: &str, init: Option<&str>) -> Result<LoadedHistory, LoadError> {
    let options = CheckOptions { init, ..CheckOptions::new(model.parse().expect("a model")) };
    load(text, Format::Auto, &options, &mut |_| ControlFlow::Continue(()))
}

fn check_text(text: &str, model: &str, init: Option<&str>) -> CheckResult {
    let mut checker = loaded(text, model, init).expect("a history").checker;
    while checker.advance(3) == Progress::Working {}
    checker.report()
}

fn check(ops: &str) -> CheckResult {
    check_text(&history(ops), "auto", None)
}

#[track_caller]
fn holds(result: &CheckResult, note: &str) {
    assert_eq!(result.status, Status::Holds, "{}", result.explanation);
    assert!(result.notes.join("; ").contains(note), "{:?}", result.notes);
}

#[track_caller]
fn violated(result: &CheckResult, lines: &[usize], why: &str) {
    assert_eq!(result.status, Status::Violated, "{}", result.explanation);
    assert_eq!(result.witness.iter().map(|op| op.line).collect::<Vec<_>>(), lines);
    assert!(result.minimal && result.explanation.contains(why), "{}", result.explanation);
}

#[track_caller]
fn unknown(result: &CheckResult, why: &str) {
    assert!(matches!(result.status, Status::Unknown(_)), "{:?}", result.status);
    assert!(result.explanation.contains(why), "{}", result.explanation);
}

#[test]
fn a_set_may_be_stale_until_its_final_read() {
    let stale = "0 ok add 1; 1 ok read []; 0 ok add 2; 1 ok read #{2 1}";
    holds(&check(stale), "missed 1 element ");
    assert_eq!(check_text(&history(stale), "set", None).status, Status::Violated);
    holds(&check("0 ok add 1; 1 ok read []; 0 ok read [1]"), "did not read again");
    holds(&check("0 info add 1; 1 info add 2; 2 ok final [2]"), "");
    let unread = history("0 ok add 1; 0 ok read [1]; 0 ok add 2");
    holds(&check_text(&unread, "g-set", None), "1 element could not be checked");
}

#[test]
fn a_set_must_not_lose_or_invent_elements() {
    violated(&check("0 ok add 1; 0 ok add 2; 1 ok read [1]"), &[3, 5], "element 2 is lost");
    violated(&check("0 ok add 1; 1 ok final []; 0 ok final [1]"), &[1, 3], "element 1 is lost");
    violated(&check("0 info add 1; 1 ok read [1]; 2 ok final []"), &[3, 5], "had returned it");
    violated(&check("1 ok read [1]; 0 ok add 1; 1 ok read [1]"), &[1], "unexpected");
    violated(&check("0 fail add 1; 1 ok read [1]"), &[1, 3], "(line 1) failed");
    violated(&check("0 ok add 1; 1 ok read [1 1]"), &[3], "twice");
    violated(&check("0 ok add 1; 1 ok read [\"1\"]"), &[3], "unexpected");
}

#[test]
fn a_set_without_a_final_read_is_unknown() {
    unknown(&check("0 ok add 1"), "no final read");
    unknown(&check("0 ok add 1; 1 ok read []; 0 ok add 2"), "late rather than lost");
    unknown(&check("0 ok add 1; 1 ok read []; 1 info final nil"), "no final read succeeded");
    holds(&check("0 ok add 1; 1 ok read [1]; 1 info final nil"), "");
}

#[test]
fn keys_are_separate_objects() {
    let keyed = |ops| history(ops).replace(":read, :value nil", ":read, :value [:x nil]");
    let sets = keyed("0 ok add [:x 1]; 0 ok add [:y 2]; 1 ok read [:x [1 2]]");
    violated(&check_text(&sets, "auto", None), &[5], "element 2 is unexpected");
    assert!(loaded(&keyed("0 ok add [:x 1]; 1 ok read [1 2]"), "auto", None).is_err());
    holds(&check_text(&keyed("0 ok add [:x 3]; 1 ok read [:x 3]"), "auto", None), "");
}

#[test]
fn a_final_count_includes_any_subset_of_the_unknown_adds() {
    let adds = "0 ok add 10; 0 fail add 100; 1 info add 5; 2 info add -1; 3 info add -1";
    for value in 0..20 {
        let result = check(&format!("{adds}; 4 ok read 0; 4 ok final {value}"));
        match value {
            8..=10 | 13..=15 => holds(&result, ""),
            _ => violated(&result, &[13], "bring the counter to 10, and no subset of the 3 adds"),
        }
    }
    violated(&check("0 ok add 2; 0 ok final 1; 1 ok final 2"), &[3], "bring the counter to 2");
    violated(&check("0 ok add 2; 0 ok read 3; 1 ok final 2"), &[3], "from 0 to 2");
    holds(&check_text(&history("0 ok add 2; 0 ok final 7"), "g-counter", Some("5")), "");
}

#[test]
fn possible_counts_agree_with_trying_every_subset() {
    for seed in 0..300_i64 {
        let amount =
            |index: i64| ((seed * 7 + index * index * (seed / 9)) % 9 - 4) * (1 + seed % 3);
        let adds: String = (0..6).map(|add| format!("{add} info add {};", amount(add))).collect();
        let sum =
            |subset: i64| (0..6).filter(|add| subset >> add & 1 == 1).map(amount).sum::<i64>();
        for value in -12..12 {
            let result = check(&format!("{adds} 9 ok final {value}"));
            let is_possible = (0..64).any(|subset| sum(subset) == value);
            assert_eq!(result.status == Status::Holds, is_possible, "{adds} {value}");
        }
    }
}

#[test]
fn a_counter_without_a_final_read_is_not_refuted() {
    unknown(&check("0 ok add 2; 0 ok read 2; 0 ok add 1"), "no final read");
    unknown(&check("0 ok add 2; 0 ok read 2; 1 info final nil"), "no final read");
    unknown(&check("0 ok add 2; 1 ok read 0; 0 ok read 2"), "may only be stale");
    holds(&check("0 ok add 2; 1 ok read 0; 1 ok read 2"), "counted as final");
}

#[test]
fn too_many_possible_counts_give_unknown() {
    let adds: String = (0..36).map(|add| format!("{add} info add {};", 3_i64.pow(add))).collect();
    let result = check(&format!("{adds} 99 ok final {}", 3_i64.pow(34) + 2));
    assert_eq!(result.status, Status::Unknown(Limit::Memory));
}

#[test]
fn a_bank_keeps_its_total() {
    let bank = |reads: &str, init| {
        let text = history(&format!("0 ok transfer {{:from 0, :to 1, :amount 7}}; {reads}"));
        check_text(&text, "auto", init)
    };
    let (right, wrong) = ("1 ok read {0 3, 1 7}", "1 ok read {0 3, 1 0}");
    unknown(&bank(&format!("{right}; 1 ok read [10 0]"), None), "has the total 10, but no read");
    holds(&check(&format!("{right}; 1 ok read [10 0]")), "total of 10 was inferred");
    let overdrawn = history("1 ok read {0 -2, 1 12}; 1 ok read {0 5, 1 5}");
    violated(&check_text(&overdrawn, "auto", None), &[1], "negative balance -2 for account 0");
    holds(&check_text(&overdrawn, "bank-overdraft", None), "negative in 1 read");
    violated(&bank(&format!("{wrong}; {right}; {right}"), None), &[3, 5], "(line 3) sum to 3");
    violated(&bank(right, Some("100")), &[3], "the total is 100");
    violated(&bank("1 ok read {0 10, 1 nil}", None), &[3], "nil as the balance of account 1");
    violated(&bank("1 ok read {0 10, 9 0}", Some("{0 10, 1 0}")), &[3], "unknown account 9");
    violated(&bank(&format!("1 ok read {{0 9, 9 1}}; {right}; {right}"), None), &[3], "account 9");
    unknown(&bank(right, None), "--init");
    unknown(&bank("1 info read nil", Some("10")), "no read succeeded");
}

#[test]
fn the_results_of_reads_decide_the_model() {
    for (ops, model, reason) in [
        ("0 ok add 1; 0 ok read []; 0 ok read [1]", ModelName::GSet, "--model set"),
        ("0 ok add 1; 0 ok read [1]", ModelName::Set, "--model g-set"),
        ("0 ok read []; 0 ok add 1", ModelName::Set, "--model g-set"),
        ("0 ok add 1; 0 ok read 1", ModelName::GCounter, "numbers"),
        ("0 ok read {0 1}", ModelName::Bank, "balances"),
        ("0 ok read 0; 0 fail add -1", ModelName::PnCounter, "negative"),
    ] {
        let loaded = loaded(&history(ops), "auto", None).expect("a history");
        assert!(loaded.model == model && loaded.reason.is_some_and(|why| why.contains(reason)));
    }
}

#[test]
fn a_set_that_reads_nil_is_empty() {
    holds(&check("0 ok read nil; 0 ok add 1; 1 ok read nil; 1 ok final [1]"), "stale reads");
    violated(&check("0 ok add 1; 1 ok final nil"), &[1, 3], "element 1 is lost");
    holds(&check_text(&history("0 ok read nil; 0 ok add 1; 0 ok read [1]"), "set", None), "");
}

#[test]
fn a_counter_that_reads_nil_has_its_initial_value() {
    for model in ["auto", "counter", "g-counter", "pn-counter"] {
        for (init, sum) in [(None, 2), (Some("0"), 2), (Some("5"), 7)] {
            let verdict = |ops: &str| check_text(&history(ops), model, init).status;
            let untouched = format!("0 ok read nil; 1 ok add 2; 0 ok final {sum}");
            assert_eq!(verdict(&untouched), Status::Holds, "{model} {init:?}");
            let lost = format!("1 ok add 2; 1 ok read {sum}; 0 ok final nil");
            assert_eq!(verdict(&lost), Status::Violated, "{model} {init:?}");
        }
    }
}

#[test]
fn a_broadcast_must_reach_every_final_read() {
    let sent = "0 ok read nil; 0 ok broadcast 0; 1 ok broadcast 1; 1 ok read [1]";
    let converged = history(&format!("{sent}; 0 ok final [0 1]; 1 ok final [1 0]"));
    assert_eq!(loaded(&converged, "auto", None).expect("a history").model, ModelName::Broadcast);
    for model in ["auto", "g-set"] {
        holds(&check_text(&converged, model, None), "stale reads missed 1 element");
    }
    assert_eq!(check_text(&converged, "set", None).status, Status::Violated);
    violated(&check(&format!("{sent}; 0 ok final [0]")), &[5, 9], "element 1 is lost");
    violated(&check(&format!("{sent}; 0 ok read [7]")), &[9], "element 7 is unexpected");
}

#[test]
fn no_two_requests_may_return_the_same_id() {
    let ids = |[a, b]: [&str; 2]| check(&format!("0 ok generate {a}; 1 ok generate {b}"));
    let large =
        ["300000000000000000000000000000000000001", "300000000000000000000000000000000000002"];
    for distinct in [["1", "\"1\""], ["[1 2]", "[2 1]"], ["[\"a b\"]", "[:a :b]"], large] {
        holds(&ids(distinct), "");
    }
    for equal in [["7", "7"], ["[\"n1\" 2]", "[\"n1\" 2]"], ["{:a 1 :b 2}", "{:b 2 :a 1}"]] {
        violated(&ids(equal), &[1, 3], "both returned the ID");
    }
    holds(&check("0 info generate 1; 1 fail generate 1; 2 ok generate 1"), "");
    let thrice = check("0 ok generate 1; 0 ok generate 2; 1 ok generate 2; 2 ok generate 1");
    violated(&thrice, &[3, 5], "both returned the ID 2");
    assert_eq!(thrice.notes, ["1 later request also returned a duplicate ID"]);
}

#[test]
fn values_of_the_wrong_kind_are_refused() {
    for (ops, model, message) in [
        ("0 ok add -1", "g-counter", "pn-counter"),
        ("0 ok add 1; 0 ok read 1.5", "auto", "line 4"),
        ("0 ok add 1; 0 ok read 1", "g-set", "expected the elements"),
        ("0 ok read {0 1, 0 2}", "bank", "twice"),
        ("0 ok read {0 \"1\"}", "bank", "expected an integer"),
    ] {
        let error = loaded(&history(ops), model, None).err().expect("an error").to_string();
        assert!(error.contains(message), "{error}");
    }
}

#[test]
fn the_example_histories_show_what_they_are_meant_to() {
    let example = |name: &str| {
        let path = format!("{}/../../../static/histories/{name}", env!("CARGO_MANIFEST_DIR"));
        check_text(&std::fs::read_to_string(path).expect("an example"), "auto", None)
    };
    violated(&example("g-set-lost-element.edn"), &[10, 18], "element 3 is lost");
    holds(&example("pn-counter-converges.edn"), "");
    violated(&example("broadcast-lost-message.edn"), &[6, 15], "element 1 is lost");
    violated(&example("unique-ids-duplicate.edn"), &[3, 12], "n1-1");
    violated(&example("bank-read-skew.edn"), &[2, 6], "sum to 110");
    let stale = example("register-partition.edn");
    assert!(stale.minimal && stale.violation_line == Some(108), "{}", stale.explanation);
}

#[test]
fn empty_reads_of_a_large_set_take_linear_time() {
    let ops: String =
        (0..20_000).map(|element| format!("0 ok add {element}; 1 ok read [];")).collect();
    let result = check(&format!("{ops} 1 ok read [0]"));
    violated(&result, &[5, 80_001], "element 1 is lost");
    assert_eq!(result.notes[0], "that read lacks 19999 elements in all");
}

#[test]
fn an_imported_register_with_distinct_values_needs_no_search() {
    let event = |kind, process| format!("{process} :{kind} :write {process}\n");
    let mut text: String = (1..=200).map(|process| event("invoke", process)).collect();
    text.extend((1..=200).map(|process| event("ok", process)));
    text.push_str("0 :invoke :read nil\n0 :ok :read 7\n");
    assert_eq!(check_text(&text, "auto", None).steps, 402);
    text.push_str("0 :invoke :read nil\n0 :ok :read 8\n");
    let result = check_text(&text, "auto", None);
    assert!(
        result.minimal && result.witness.len() <= 4 && result.explanation.contains("began after")
    );
    assert_eq!((result.status, result.violation_line), (Status::Violated, Some(404)));
}
