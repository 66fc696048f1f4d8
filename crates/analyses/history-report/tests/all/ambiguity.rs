//! Keys, values and times that could be misread are either understood or reported.

use consistency::Status;
use consistency::import::{CheckOptions, CheckResult, Format, parse, start_check};
use machine::Progress;

/// Checks operations that run one after another. Each has its name and the remaining fields of its
/// two events.
fn check(model: &str, init: Option<&str>, ops: &[[&str; 3]]) -> Result<CheckResult, String> {
    let event = |kind, f, rest| format!("{{:process 0 :type :{kind} :f :{f} :value {rest}}}\n");
    let text: String =
        ops.iter().flat_map(|[f, a, b]| [event("invoke", f, a), event("ok", f, b)]).collect();
    let events = parse(&text, Format::Auto).map_err(|error| error.to_string())?;
    let options = CheckOptions { init, ..CheckOptions::new(model.parse().unwrap()) };
    let mut checker = start_check(&events, &options).map_err(|error| error.to_string())?;
    while checker.advance(1_000) == Progress::Working {}
    Ok(checker.report())
}

fn status(model: &str, ops: &[[&str; 3]]) -> Status {
    check(model, None, ops).unwrap().status
}

#[test]
fn nil_is_an_unknown_result_only_for_registers() {
    let read = ["read", "nil", "nil"];
    let transfer = ["transfer", "{:from 0 :to 1 :amount 5}", "nil"];
    for model in ["auto", "bank"] {
        assert!(check(model, Some("0"), &[transfer, read]).unwrap_err().contains("found nil"));
    }
    let counter = check("counter", Some("0"), &[["add", "1", "1"], read]);
    assert_eq!(counter.unwrap().status, Status::Violated);
    let result = check("auto", Some("0"), &[["write", "1", "1"], read]);
    assert_eq!(result.unwrap().status, Status::Holds);
}

#[test]
fn a_completion_must_not_contradict_its_invocation() {
    for op in [
        ["read", "[1 nil]", "[2 5]"],
        ["read", "nil", "nil :key 1"],
        ["write", "1", "2"],
        ["cas", "[1 2]", "[1 3]"],
        ["acquire", "[1 nil]", "[2 nil]"],
        ["txn", "[[:append 1 1] [:append 2 1]]", "[[:append 1 1]]"],
        ["txn", "[[:append 1 1]]", "[]"],
    ] {
        let error = check("auto", None, &[op]).unwrap_err();
        assert!(error.starts_with("line 2") && error.contains("on line 1"), "{error}");
    }
    for result in ["nil", "true", "\"OK\"", ":ok", "1.0"] {
        let ops = [["write", "1 :key :x", result], ["read", "nil :key :x", "1"]];
        assert_eq!(status("auto", &ops), Status::Holds);
    }
    for invoked in ["nil", "[[:append 2 1]]", "[[:append 2 1] [:append 1 1]]"] {
        let op = ["txn", invoked, "[[:append 1 1] [:append 2 1]]"];
        assert_eq!(status("list-append", &[op]), Status::Holds);
    }
}

#[test]
fn independent_keys_are_separate_objects() {
    let acquire = ["acquire", "[1 nil]", "[1 nil]"];
    assert_eq!(status("mutex", &[acquire, ["acquire", "[2 nil]", "nil"]]), Status::Holds);
    assert_eq!(status("mutex", &[acquire, ["release", "[2 nil]", "nil"]]), Status::Violated);
    let add = ["add", "[1 7]", "[1 7]"];
    assert_eq!(status("set", &[add, ["read", "[2 nil]", "[2 #{}]"]]), Status::Holds);
    assert_eq!(status("set", &[add, ["read", "[1 nil]", "[1 #{}]"]]), Status::Violated);
    assert_eq!(status("auto", &[add, ["read", "[1 nil]", "[7]"]]), Status::Holds);
    let append = ["txn", "[[:append 1 1]] :key 1", "[[:append 1 1]]"];
    let read = ["txn", "[[:r 1 nil]] :key 2", "[[:r 1 nil]]"];
    assert!(check("auto", None, &[append, read]).unwrap_err().contains("fields differ"));
}

#[test]
fn symbolic_numbers_are_values() {
    let write = ["write", "##Inf", "##Inf :latency ##NaN"];
    assert_eq!(status("auto", &[write, ["read", "nil", "##Inf"]]), Status::Holds);
    assert_eq!(status("auto", &[write, ["read", "nil", "##-Inf"]]), Status::Violated);
}

#[test]
fn a_numeric_key_is_called_a_key() {
    for (key, name) in [("1", "read key 1 before"), (":x", "read x before")] {
        let (append, read) = (format!("[[:append {key} 1]]"), format!("[[:r {key} nil]]"));
        let result = check("auto", None, &[["txn", &append, &append], ["txn", &read, &read]]);
        assert!(result.unwrap().explanation.contains(name));
    }
}
