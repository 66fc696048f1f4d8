//! An operation whose result denies success never counts as a success, and the state must justify a
//! refusal.

use crate::sequence::{checked, error, notes};
use consistency::Status::{Holds, Violated};

#[test]
fn a_refused_cas_has_no_effect() {
    for result in ["false", ":fail", "\"False\"", "[2 3 false]"] {
        let ops = |read| format!("ok write 1; ok cas [2 3] -> {result}; ok read nil -> {read}");
        notes("auto", &ops(3), Violated);
        assert_eq!(notes("auto", &ops(1), Holds), "");
    }
    let keyed = |held, result, read| {
        format!(
            "ok write [:x {held}]; ok cas [:x [1 3]] -> {result}; ok read [:x nil] -> [:x {read}]"
        )
    };
    for result in ["false", "[:x false]", "[:x [1 3 false]]"] {
        notes("auto", &keyed(2, result, 2), Holds);
        notes("auto", &keyed(1, result, 1), Violated);
    }
    for result in ["true", "[:x true]", "[:x [1 3]]", "nil"] {
        assert_eq!(notes("auto", &keyed(1, result, 3), Holds), "");
    }
    assert_eq!(
        notes("auto", "ok write true; ok cas [true false]; ok read nil -> false", Holds),
        ""
    );
}

#[test]
fn the_value_must_justify_a_refused_cas_but_not_a_failed_one() {
    for rounds in [0, 30] {
        let ops = |cas| format!("{}ok write 1; {cas}", "ok write 1; ok write 2; ".repeat(rounds));
        let history = checked("auto", &ops("ok cas [1 2] -> false"));
        let result = history.result();
        let witness: Vec<_> = result.report.witness.iter().map(|op| &*op.text).collect();
        assert_eq!(witness, ["write 1", "refused cas [1 2]"]);
        assert_eq!(result.states(), ["1"]);
        assert!(result.report.notes[0].ends_with("give that operation the type fail"));
        notes("auto", &ops("fail cas [1 2]; ok read nil -> 1"), Holds);
        // No operation reads the value of the write that timed out, but it explains the refusal.
        notes("auto", &ops("info write 7; ok cas [1 2] -> false"), Holds);
    }
}

#[test]
fn a_refused_acquire_or_release_has_no_effect() {
    notes("auto", "ok acquire nil -> true; ok acquire nil -> false", Holds);
    notes("auto", "ok acquire nil; ok release nil; ok acquire nil -> false", Violated);
    notes("auto", "ok acquire [1 nil] -> [1 true]; ok acquire [1 nil] -> [1 false]", Holds);
    notes("auto", "ok acquire nil; ok release nil -> false; ok acquire nil", Violated);
}

#[test]
fn an_ambiguous_failure_is_an_error_in_every_model() {
    let conditional = [("auto", "cas [1 3]"), ("auto", "acquire nil"), ("auto", "release nil")];
    let unconditional = [
        ("register", "write \"a\""),
        ("register", "write [:x \"a\"]"),
        ("kv", "put \"a\""),
        ("kv", "append \"a\""),
        ("fifo-queue", "enqueue \"a\""),
        ("unordered-queue", "enqueue :a"),
        ("set", "add \"a\""),
        ("g-set", "add 1"),
        ("broadcast", "broadcast \"a\""),
        ("counter", "add 1"),
        ("g-counter", "add 1"),
        ("pn-counter", "add -1"),
        ("unique-ids", "generate nil"),
        ("bank", "transfer {:from 0 :to 1 :amount 1}"),
        ("multi-register", "txn [[:w :x 1]]"),
        ("rw-register", "txn [[:w :x 1]]"),
        ("list-append", "txn [[:append :x 1]]"),
    ];
    for (cases, results) in [
        (&conditional[..], &[":timeout", "\"error\""][..]),
        (&unconditional, &["false", ":fail", ":timeout", "\"error\""]),
    ] {
        for ((model, op), result) in
            cases.iter().flat_map(|case| results.iter().map(move |it| (case, it)))
        {
            let message = error(model, &format!("ok {op} -> {result}"));
            assert!(message.starts_with("line 2") && message.contains(result), "{op}: {message}");
        }
    }
    notes("register", "ok write :error -> \"error\"; ok read nil -> :error", Holds);
    notes("kv", "ok put \"err\"; ok append \"or\" -> \"error\"; ok get nil -> \"error\"", Holds);
}
