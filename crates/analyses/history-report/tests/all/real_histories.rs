//! Histories as real tools write them are read correctly, or refused with the reason.

use consistency::history::transactions::IsolationLevel::{
    self, ReadCommitted, Serializable, StrictSerializable,
};
use consistency::import::{CheckOptions, Format, ModelName};
use history_report::ImportedHistory;
use machine::Progress;

/// Returns the verdict, the limit, the witness and the notes, or else the error.
fn checked_at(isolation: IsolationLevel, text: &str) -> String {
    let options = CheckOptions { isolation: Some(isolation), ..CheckOptions::new(ModelName::Auto) };
    let mut history = match ImportedHistory::read(text, Format::Auto, &options, &mut |_| {
        std::ops::ControlFlow::Continue(())
    }) {
        Ok(history) => history,
        Err(error) => return format!("error: {error}"),
    };
    while history.advance(1_000) == Progress::Working {}
    let result = history.result();
    let (limit, notes) = (result.limit().unwrap_or_default(), result.notes().join(" "));
    format!("{}; {limit}; {}; {notes}", result.label(), result.report.explanation)
}

fn checked(text: &str) -> String {
    checked_at(StrictSerializable, text)
}

/// Returns a history in EDN in which process 0 runs each operation, with the given outcome.
fn sequence(outcome: &str, operations: &[(&str, &str)]) -> String {
    let events = operations.iter().flat_map(|(f, value)| {
        ["invoke", outcome]
            .map(|kind| format!("{{:process 0 :type :{kind} :f :{f} :value {value}}}\n"))
    });
    events.collect()
}

#[track_caller]
fn assert_starts(found: &str, expected: &str) {
    assert!(found.starts_with(expected), "{found}");
}

#[test]
fn a_string_differs_from_the_number_or_boolean_that_it_spells() {
    for (written, read) in [("25", "\"25\""), ("\"-1.5\"", "-1.5"), ("true", "\"true\"")] {
        let register = sequence("ok", &[("write", written), ("read", read)]);
        assert_starts(&checked(&register), "not linearizable");
        let steps = [format!("[[:w :x {written}]]"), format!("[[:r :x {read}]]")];
        let transactions = sequence("ok", &[("txn", &steps[0]), ("txn", &steps[1])]);
        assert_starts(&checked(&transactions), "not strict-serializable");
    }
    for (written, read) in [("25", "25.0"), (":a", "\"a\""), ("\"25\"", "\"25\"")] {
        assert_starts(&checked(&sequence("ok", &[("write", written), ("read", read)])), "linear");
    }
}

#[test]
fn a_history_without_a_successful_operation_is_unknown() {
    for outcome in ["fail", "info"] {
        for operation in [("txn", "[[:append 1 1]]"), ("write", "1")] {
            assert_starts(&checked(&sequence(outcome, &[operation])), "unknown; empty");
        }
    }
}

#[test]
fn no_client_is_skipped() {
    let read = "0 :invoke :read nil\n0 :ok :read nil\n";
    assert_starts(&checked(&format!("{read}:nemesis :info :start nil")), "linearizable");
    assert_starts(&checked("{:process :setup :type :info :f :start}"), "unknown; empty");
    assert_starts(&checked(&format!("{read}:bob :invoke :read nil")), "error: line 3");
    assert_starts(&checked("{:process :bob :type :invoke :f :read}"), "error: line 1");
}

#[test]
fn an_isolation_level_that_cannot_be_checked_is_an_error() {
    let repeated = sequence("ok", &[("txn", "[[:w :x 1]]"), ("txn", "[[:r :x 1] [:w :x 1]]")]);
    assert_starts(&checked(&repeated), "strictly serializable");
    assert!(checked_at(ReadCommitted, &repeated).contains("1 was already written to x on line 1"));
    let register = sequence("ok", &[("write", "1")]);
    assert_starts(&checked_at(ReadCommitted, &register), "error: isolation levels apply only");
}

#[test]
fn a_set_is_not_a_list() {
    let appends = ("txn", "[[:append :x 1] [:append :x 2]]");
    let found = checked(&sequence("ok", &[appends, ("txn", "[[:r :x #{2 1}]]")]));
    assert_starts(&found, "error: line 4, column 1: this read returns a set");
    let set = sequence("ok", &[("add", "1"), ("add", "2"), ("read", "#{2 1}")]);
    assert_starts(&checked(&set), "linearizable");
}

#[test]
fn only_a_failed_write_that_began_before_a_read_ended_is_blamed() {
    let (read, write) = (sequence("ok", &[("read", "0")]), sequence("fail", &[("write", "0")]));
    assert!(checked(&format!("{write}{read}")).contains("ended in :fail"));
    assert!(!checked(&format!("{read}{write}")).contains("ended in :fail"));
}

#[test]
fn transactions_need_neither_a_name_nor_invocations() {
    let cycle = "{:process 0 :type :ok :value [[:append :p 7] [:r :q [8]]]}
                 {:process 1 :type :ok :value [[:append :q 8] [:r :p [7]]]}";
    assert_starts(&checked_at(Serializable, cycle), "not serializable; ; G1c");
    assert_starts(&checked(cycle), "error: the history has no invocations");
    let backwards = "{:process 0 :type :ok :value [[:r :x [1]]]}
                     {:process 1 :type :ok :value [[:append :x 1]]}";
    let found = checked_at(Serializable, backwards);
    assert!(found.starts_with("serializable") && found.contains("no real-time order"), "{found}");
}

#[test]
fn a_table_may_have_any_separator_letter_case_and_fractional_times() {
    let table = "Time_us,Process,TYPE,f,value\n10.0,0,invoke,read,\n2.25e1,0,ok,read,1\n";
    for separator in [",", ";", "\t"] {
        assert_starts(
            &checked(&table.replace(',', separator)),
            "unknown; inconclusive; line 3 found 1,",
        );
    }
    let json = r#"{"process": 0, "type": "invoke", "f": "read", "time": 10.0}
                  {"process": 0, "type": "ok", "f": "read", "time": 22.5}"#;
    assert_starts(&checked(json), "linearizable");
}

#[test]
fn a_history_cannot_forge_a_line_or_flood_an_error() {
    for operation in [("read", "[\"k\\n✓ fake\" 1]"), ("txn", "[[:r \"k\\n✓ fake\" \"a\\nb\"]]")]
    {
        let found = checked(&sequence("ok", &[operation]));
        assert!(!found.starts_with("error") && !found.contains('\n'), "{found}");
    }
    assert!(checked(&sequence("ok", &[(&"f".repeat(100_000), "1")])).len() < 400);
}

#[test]
fn transactions_that_do_not_overlap_need_no_process() {
    let stale = [("txn", "[[:append :x 1]]"), ("txn", "[[:r :x []]]"), ("txn", "[[:r :x [1]]]")];
    let text = sequence("ok", &stale).replace(":process 0", "").replace(":f :txn", "");
    let found = checked(&text);
    assert_starts(&found, "not strict-serializable; ; G-single-realtime");
    assert!(found.contains("The history names no processes"), "{found}");
    let found = checked_at(IsolationLevel::Causal, &text);
    assert!(found.starts_with("unknown; inconclusive") && found.contains("--isolation"), "{found}");
    assert_starts(&checked_at(IsolationLevel::CausalWithoutSessions, &text), "causal");
    assert_starts(&checked_at(IsolationLevel::Causal, &text.replace("[]", "[1]")), "causal");
    let completions: String = text.lines().skip(1).step_by(2).collect();
    assert_starts(&checked_at(Serializable, &completions), "serializable");

    let (anonymous, named) =
        ("{:type :invoke :value []}\n", "{:process 1 :type :invoke :value []}\n");
    for (text, error) in [
        ([anonymous, anonymous], "is missing, and is needed because this transaction overlaps"),
        ([anonymous, named], "is given here"),
        ([named, anonymous], "is missing"),
        (["\n", "{:type :invoke :f :read}"], "is missing"),
    ] {
        let expected = format!("error: line 2, column 1: \"process\" {error}");
        assert_starts(&checked(&text.concat()), &expected);
    }
}

#[test]
fn an_unknown_workload_is_named_as_the_cause() {
    let kafka = sequence("ok", &[("read", "1"), ("send", "[[:send 9 1]]"), ("txn", "[[:poll]]")]);
    assert_starts(&checked(&kafka), "error: line 3, column 1: no model has the operation \"send\"");
    let mixed = checked(&sequence("ok", &[("enqueue", "1"), ("write", "1")]));
    assert!(
        mixed.ends_with("is fifo-queue, because the history has enqueue operations"),
        "{mixed}"
    );
}
