//! The result reports the coverage of the check and the location of a violation.

use crate::reading::read_with;
use consistency::import::{CheckOptions, ModelName};
use history_report::ImportedHistory;
use machine::Progress;
use serde_json::json;

fn checked(text: &str, init: Option<&str>) -> ImportedHistory {
    let options = CheckOptions { init, ..CheckOptions::new(ModelName::Auto) };
    let mut history = read_with(text, &options).unwrap();
    while history.advance(1_000) == Progress::Working {}
    history
}

fn notes(text: &str) -> String {
    checked(text, None).result().notes().join(" ")
}

/// Returns the log of operations that process 0 completes one after another.
fn sequence(operations: &[&str]) -> String {
    operations.iter().flat_map(|op| ["0 :invoke :", op, "\n0 :ok :", op, "\n"]).collect()
}

#[test]
fn the_result_counts_outcomes_and_everything_that_was_skipped() {
    let text = sequence(&["read nil", "cas [0 1]"])
        + "1 :invoke :write 2\n1 :fail :write 2\n2 :invoke :write 3\nTearing down\n\
           :nemesis :info :kill [:n1]\n:monitor :info :probe nil";
    let history = checked(&text, Some("0"));
    assert_eq!(
        history.result().coverage(),
        [
            "The model is cas-register, because the history has cas operations.",
            "2 operations succeeded, 1 failed and 1 had an unknown outcome.",
            "The check skipped 1 nemesis event, 1 event of a helper process, 1 line that is not an \
             event, 1 read of nil.",
        ]
    );
    let report = serde_json::to_value(history.result().json_report()).unwrap();
    assert_eq!(report["model"], "cas-register");
    assert_eq!(report["outcomes"], json!({"ok": 2, "failed": 1, "indeterminate": 1}));
    assert_eq!(
        report["skipped"],
        json!({"nemesis_events": 1, "helper_events": 1, "lines": 1, "nil_reads": 1})
    );
    assert_eq!(
        report["faults"],
        json!([{"name": "kill", "detail": "[:n1]", "line": 9, "active": false}])
    );
}

#[test]
fn a_violation_names_the_faults_that_were_active() {
    let (start, stop) = (":nemesis :info :start-partition\n", ":nemesis :info :stop-partition\n");
    let (write, stale) = (sequence(&["write 1"]), sequence(&["read nil"]));
    let during = notes(&[&write, start, &stale, stop].concat());
    assert!(during.contains("Faults active at the violation: partition (lines 3 to 6)."));
    let after = notes(&[start, &write, stop, &stale].concat());
    assert!(after.contains("No fault was active at the violation. The last one before it was"));
}

#[test]
fn a_long_contradiction_starts_with_the_operation_that_caused_it() {
    let appends: Vec<String> =
        (b'a'..=b't').map(|byte| format!("append \"{}\"", byte as char)).collect();
    let mut operations: Vec<&str> = appends.iter().map(String::as_str).collect();
    operations.push("get \"x\"");
    // The write is still running at the violation.
    let text = format!("1 :invoke :append \"y\"\n{}1 :ok :append \"y\"", sequence(&operations));
    let options = CheckOptions::new(ModelName::Auto);
    let mut history = read_with(&text, &options).unwrap();
    while history.result().report.witness.is_empty() {
        history.advance(1);
    }
    let heading = history.result().heading().unwrap();
    let expected =
        "The history became contradictory on line 43, when process 0 completed get \"x\". ";
    assert!(heading.starts_with(expected), "{heading}");
}

#[test]
fn times_that_go_back_are_reported() {
    let text = |[first, second]: [u32; 2]| {
        format!(
            "{{:process 0 :type :invoke :f :read :time {first}}}
             {{:process 0 :type :ok :f :read :time {second}}}"
        )
    };
    assert_eq!(notes(&text([3_000, 5_000])), "");
    assert_eq!(
        notes(&text([5_000_000, 3_000_000])),
        "1 line has an earlier time than a preceding line, by up to 0.002 s; the check used the \
         order of the lines."
    );
}

#[test]
fn a_violation_names_the_nodes_whose_clocks_were_wrong() {
    let text = r#"{"process": "nemesis", "type": "info", "f": "bump-clock", "value": {"n1": 8, "n2": 4}}
        {"process": "nemesis", "type": "info", "f": "reset-clock", "value": ["n1"]}
        {"process": 0, "type": "invoke", "f": "release"}
        {"process": 0, "type": "ok", "f": "release"}"#;
    assert!(notes(text).contains("Faults active at the violation: clock on n2 (from line 1)."));
    let report = serde_json::to_value(checked(text, None).result().json_report()).unwrap();
    let fault =
        |index: usize| ["name", "node", "active"].map(|field| &report["faults"][index][field]);
    assert_eq!(json!([fault(0), fault(1)]), json!([["clock", "n1", false], ["clock", "n2", true]]));
}

#[test]
fn a_violation_at_a_read_of_nil_explains_the_difference_from_knossos() {
    let nil = sequence(&["write 3", "cas [3 4]", "read nil", "read 4"]);
    let note = notes(&nil);
    assert!(note.contains("Line 6 read nil") && note.contains("Knossos"), "{note}");
    // Skipping reads of nil would hide this stale read.
    assert!(!note.contains("--"), "{note}");
    assert_eq!(checked(&nil, Some("0")).result().label(), "unknown");
    for other in [&["write 3", "read 4"][..], &["write 3", "cas [nil 4]"], &["put 1", "get nil"]] {
        let note = notes(&sequence(other));
        assert!(note.contains("valid order") && !note.contains("Knossos"), "{note}");
    }
}

/// Returns a history in which three processes write and read five values, and a stale read ends it.
fn repeated_values(rounds: u32) -> String {
    let round = |round: u32| {
        let [a, b, c] = [round, round + 1, round + 2].map(|value| value % 5);
        format!(
            "0 :invoke :write {a}\n1 :invoke :write {b}\n2 :invoke :read nil\n0 :ok :write {a}\n\
             2 :ok :read {a}\n1 :ok :write {b}\n1 :invoke :cas [{b} {c}]\n1 :ok :cas [{b} {c}]\n"
        )
    };
    let timeout = "3 :invoke :cas [0 1]\n3 :info :cas [0 1]\n".to_owned();
    timeout + &(0..rounds).map(round).collect::<String>() + &sequence(&["write 1", "read 0"])
}

#[test]
fn the_verdict_precedes_a_witness_that_is_short_although_values_repeat() {
    let options = CheckOptions::new(ModelName::Auto);
    let mut history = read_with(&repeated_values(150), &options).unwrap();
    while history.known_verdict().is_none() {
        assert_eq!(history.advance(100), Progress::Working);
    }
    let (verdict, known_at) = (history.known_verdict().unwrap(), history.steps());
    assert!(verdict.is_minimising && verdict.label == "not linearizable");
    while history.advance(1_000) == Progress::Working {
        assert!(history.steps() < known_at + 300_000);
    }
    let result = history.result();
    let witness: Vec<_> = result.report.witness.iter().map(|op| (&*op.text, op.line)).collect();
    assert_eq!(witness, [("write 1", 1203), ("read 0", 1205)]);
    assert!(result.report.minimal && result.report.violation_line == Some(1206));
    assert_eq!(result.states(), ["1"]);
}

#[test]
fn a_witness_that_begins_with_a_read_shows_the_value_of_that_read() {
    let writes = ["write 1", "write 2"].repeat(20);
    let history = checked(&sequence(&[&writes[..], &["read 2", "read 1"]].concat()), None);
    let result = history.result();
    let witness: Vec<_> = result.report.witness.iter().map(|op| &*op.text).collect();
    assert_eq!(witness, ["read 2", "read 1"]);
    assert_eq!(result.states(), ["2"]);
}

#[test]
fn the_steps_cite_the_write_that_real_time_allows() {
    let note = notes(&sequence(&["write 7", "write 5", "write 7", "read 7", "read 5"]));
    assert!(note.contains("write 5 (line 3) gives the state 5, write 7 (line 5) gives"), "{note}");
}
