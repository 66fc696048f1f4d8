//! Tests imported histories whose verdicts are known.

use consistency::Status;
use consistency::history::transactions::IsolationLevel as Isolation;
use consistency::import::{CheckOptions, CheckResult, Format, ModelName, parse, start_check};
use machine::Progress;
use proptest::prelude::*;

fn check_text(text: &str, model: &str, init: Option<&str>) -> Result<CheckResult, String> {
    let events = parse(text, Format::Auto).map_err(|error| error.to_string())?;
    let checker = start_check(&events, &CheckOptions { init, ..CheckOptions::new(model.parse()?) });
    let mut checker = checker.map_err(|error| error.to_string())?;
    while checker.advance(50) == Progress::Working {}
    let found = checker.report();
    if found.status == Status::Holds {
        assert!(checker.linearization().len() <= found.operations);
    }
    Ok(found)
}

fn file(name: &str, model: &str) -> CheckResult {
    let path = format!("{}/../../../tests/histories/{name}", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(&path).expect(&path);
    check_text(&text, model, None).expect(name)
}

#[test]
fn a_stale_read() {
    let found = file("register-stale.edn", "register");
    assert_eq!((found.status, found.operations), (Status::Violated, 5));
    assert_eq!(found.violation_line, Some(11));
    assert_eq!(
        found.explanation,
        "process 2: read 4 (line 10) began after process 0: write 7 (line 5) had returned; \
         process 0: write 7 (line 5) began after process 0: write 4 (line 2) had returned"
    );
}

#[test]
fn a_new_old_inversion_on_one_of_two_keys() {
    let found = file("register-inversion.edn", "register");
    let texts: Vec<&str> = found.witness.iter().map(|op| op.text.as_str()).collect();
    assert_eq!(texts, ["write x 1", "read x 2", "read x 1"]);
    assert_eq!((found.minimal, found.violation_line), (true, Some(9)));
}

#[test]
fn a_write_that_timed_out_may_have_happened() {
    assert_eq!(file("cas-timeout.log", "cas-register").status, Status::Holds);
}

#[test]
fn a_refused_write_was_read() {
    let found = file("register-refused-then-read.log", "register");
    assert_eq!(
        found.explanation,
        "no earlier or concurrent operation explains process 1: read 1 (line 2)"
    );
}

#[test]
fn two_cas_from_one_value() {
    let found = file("cas-twice.log", "cas-register");
    let why =
        "no valid order exists for process 1: cas [1 2] (line 3), process 2: cas [1 3] (line 4)";
    assert_eq!((found.explanation.as_str(), found.violation_line), (why, Some(7)));
}

#[test]
fn appends_are_found_in_the_order_that_explains_the_reads() {
    assert_eq!(file("kv-appends.edn", "kv").status, Status::Holds);
    let lost = file("kv-lost-append.json", "kv");
    assert_eq!((lost.status, lost.witness.len()), (Status::Violated, 2));
}

#[test]
fn two_holders_of_a_lock() {
    let found = file("mutex-two-holders.json", "mutex");
    assert_eq!((found.status, found.violation_line), (Status::Violated, Some(8)));
}

#[test]
fn a_transaction_misses_the_earlier_of_two_writes() {
    let found = file("transactions-causal-reverse.edn", "multi-register");
    assert_eq!((found.status, found.witness.len()), (Status::Violated, 3));
}

#[test]
fn a_violation_occurs_at_a_return_and_not_at_a_timeout() {
    let found = check_text(
        "0 :invoke :write 1
         1 :invoke :read nil
         0 :ok :write 1
         2 :invoke :write 2
         1 :ok :read 2
         3 :invoke :read nil
         3 :ok :read 1
         2 :info :write 2",
        "register",
        None,
    );
    let found = found.unwrap();
    assert_eq!(found.witness.len(), 4, "{:?}", found.witness);
    assert_eq!(found.violation_line, Some(7));
}

#[test]
fn a_large_witness_is_summarized() {
    // Thirteen appends succeed but the get returns twelve letters, so every append is needed in the
    // witness.
    let append = "0 :invoke :append \"a\"\n0 :ok :append \"a\"\n";
    let get = format!("0 :invoke :get nil\n0 :ok :get \"{}\"", "a".repeat(12));
    let found = check_text(&(append.repeat(13) + &get), "kv", None).unwrap();
    assert_eq!((found.witness.len(), found.minimal), (14, true));
    assert_eq!(found.explanation, "the contradiction is among these 14 operations");
}

#[test]
fn the_nemesis_is_left_out_and_other_processes_are_numbers() {
    let of = |process: &str| {
        let op = |kind| format!("{{:process {process}, :type {kind}, :f :read, :value nil}}");
        let found = check_text(&(op(":invoke") + &op(":ok")), "register", None)?;
        Ok::<_, String>(found.operations)
    };
    assert_eq!(of("3"), Ok(1));
    assert_eq!([of(":nemesis"), of("\"nemesis\"")], [Ok(0), Ok(0)]);
    for (process, shown) in
        [("p1", "p1"), (":setup", ":setup"), ("\"1\"", "\"1\""), ("nil", "nil"), ("-1", "-1")]
    {
        let error = of(process).unwrap_err();
        let expected = "line 1, column 1: \"process\" is not a number below 2^32: ";
        assert_eq!(error, expected.to_string() + shown);
    }
}

#[test]
fn a_queue_keeps_the_order_and_a_set_what_was_added() {
    let queue = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :enqueue 2\n0 :ok :enqueue 2\n\
                 1 :invoke :dequeue nil\n1 :ok :dequeue 2";
    let found = check_text(queue, "fifo-queue", None).unwrap();
    assert_eq!((found.status, found.witness.len()), (Status::Violated, 3));
    let set = |read: &str| {
        let text =
            format!("0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :read nil\n1 :ok :read {read}");
        check_text(&text, "set", None).map(|found| found.status)
    };
    assert_eq!([set("#{1}"), set("#{}")], [Ok(Status::Holds), Ok(Status::Violated)]);
    assert!(
        set("3").unwrap_err().ends_with("expected the elements that the read returned, found 3")
    );
}

/// Returns three list transactions. The third reads `read` from x and appends `appended` to y.
fn lists(read: &str, appended: u32) -> String {
    format!(
        "0 :invoke :txn [[:append x 1]]\n0 :ok :txn [[:append x 1]]\n\
         1 :invoke :txn [[:append x 2]]\n1 :ok :txn [[:append x 2]]\n\
         2 :invoke :txn [[:r x nil] [:append y {appended}]]\n\
         2 :ok :txn [[:r x {read}] [:append y {appended}]]"
    )
}

#[test]
fn transactions_are_checked_at_every_level() {
    let fresh = check_text(&lists("[1 2]", 1), "list-append", None).unwrap();
    assert!(fresh.models.iter().all(|(_, status)| *status == Status::Holds));
    let stale = check_text(&lists("[1]", 1), "list-append", None).unwrap();
    assert_eq!(
        stale.explanation,
        "G-single-realtime: line 5 read x before line 3 wrote 2 to it; line 3 had returned before line 5 began"
    );
    let level_status =
        |model| stale.models.iter().find(|(other, _)| *other == model).map(|(_, status)| *status);
    assert_eq!(level_status(Isolation::Serializable), Some(Status::Holds));
    assert_eq!((stale.status, stale.witness.len()), (Status::Violated, 2));
    let errors = [
        (
            lists("3", 1),
            "line 6, column 1: expected [:append key element] or [:r key list], found [:r x 3]",
        ),
        (
            lists("[1]", 1).replace("y 1", "x 1"),
            "line 5, column 1: 1 was already written to x on line 1; each write to a key must use \
             a unique value",
        ),
    ];
    for (text, error) in errors {
        assert_eq!(check_text(&text, "list-append", None).unwrap_err(), error);
    }
}

#[test]
fn register_versions_determine_the_write_order() {
    // Only the versions reveal whether 1 or 2 is newer.
    let status_of = |one: &str, two: &str| {
        let write = |process, value: &str| {
            format!(
                "{process} :invoke :txn [[:w x {value}]]\n{process} :ok :txn [[:w x {value}]]\n"
            )
        };
        let read = |process, value: &str| {
            format!("{process} :invoke :txn [[:r x nil]]\n{process} :ok :txn [[:r x {value}]]\n")
        };
        let text = write(0, one) + &write(1, two) + &read(2, "1") + &read(2, "2");
        let found = check_text(&text, "rw-register", None).unwrap();
        found.models.iter().filter(|(_, status)| *status == Status::Holds).count()
    };
    assert_eq!(
        (status_of("1", "2"), status_of("1 1", "2 2"), status_of("1 2", "2 1")),
        (16, 16, 11)
    );
}

#[test]
fn the_initial_value_can_be_set() {
    let read = "0 :invoke :read nil\n0 :ok :read 5";
    let status_of = |model, init| check_text(read, model, init).map(|found| found.status);
    assert_eq!(status_of("register", None), Ok(Status::Violated));
    assert_eq!(status_of("register", Some("5")), Ok(Status::Holds));
    let release = "0 :invoke :release\n0 :ok :release";
    let status_of = |init| check_text(release, "mutex", init).map(|found| found.status);
    assert_eq!(status_of(None), Ok(Status::Violated));
    assert_eq!(status_of(Some("held")), Ok(Status::Holds));
    let get = r#"{"process":0,"type":"invoke","f":"get"} {"process":0,"type":"ok","f":"get","value":"a\u00e9"}"#;
    let status_of = |init| check_text(get, "kv", init).map(|found| found.status);
    assert_eq!(status_of(Some("\"aé\"")), Ok(Status::Holds));
    let txn = "{:process 0 :type :invoke :f :txn :value [[:r :y nil]]}
               {:process 0 :type :ok :f :txn :value [[:r :y 2]]}";
    let status_of = |init| check_text(txn, "multi-register", init).map(|found| found.status);
    assert_eq!(status_of(Some("{x 1, y 2}")), Ok(Status::Holds));
    assert_eq!(status_of(Some("{\"y\": 3}")), Ok(Status::Violated));
}

#[test]
fn a_nil_read_is_unknown_if_there_is_an_initial_value() {
    let nothing = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read nil";
    let status_of = |init| check_text(nothing, "register", init).map(|found| found.status);
    assert_eq!([status_of(None), status_of(Some("0"))], [Ok(Status::Violated), Ok(Status::Holds)]);
    let txn = "0 :invoke :txn [[:w x 1]]\n0 :ok :txn [[:w x 1]]
               1 :invoke :txn [[:r x nil]]\n1 :ok :txn [[:r x nil]]";
    let status_of = |init| check_text(txn, "multi-register", init).map(|found| found.status);
    assert_eq!(
        [status_of(None), status_of(Some("{x 5}"))],
        [Ok(Status::Violated), Ok(Status::Holds)]
    );
}

#[test]
fn a_read_of_a_write_that_failed_is_explained() {
    let found = check_text(
        "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :write 638\n1 :fail :write 638
         0 :invoke :read nil\n0 :ok :read 638",
        "register",
        None,
    );
    let notes = found.unwrap().notes;
    assert!(
        notes[0]
            .starts_with("process 0: read 638 (line 5) returned the value of process 1: write 638")
    );
}

#[test]
fn errors_name_the_line_and_what_was_expected() {
    let error = |text: &str, model: &str| check_text(text, model, None).unwrap_err();
    assert_eq!(
        error("0 :ok :read 1", "register"),
        "line 1, column 1: process 0 completes read without having invoked it"
    );
    assert_eq!(
        error("0 :invoke :write 1\n0 :invoke :read nil", "register"),
        "line 2, column 1: process 0 invokes read while its write from line 1 is still pending"
    );
    assert_eq!(
        error("0 :invoke :write 1\n0 :ok :read nil", "register"),
        "line 2, column 1: process 0 completes read, but it invoked write on line 1"
    );
    assert_eq!(
        error("\n0 :invoke :cas [1 2]", "register"),
        "line 2, column 1: unknown operation \"cas\"; this model supports read, write"
    );
    assert_eq!(
        error("0 :invoke :cas 3", "cas-register"),
        "line 1, column 1: a cas needs the value [old new], found 3"
    );
    assert_eq!(
        error("0 :invoke :write {:a 1}", "register"),
        "line 1, column 1: expected a number, a string, a keyword or nil, found {:a 1}"
    );
    assert_eq!(
        error("{:process 0, :type :invoke\n :f :read", "register"),
        "line 2, column 10: expected '}', found the end of the input"
    );
    assert_eq!(
        error("{\"process\": 0,\n \"type\" \"ok\"}", "register"),
        "line 2, column 9: expected ':' after \"type\""
    );
    assert_eq!(
        error("{:process 0, :f :read}", "register"),
        "line 1, column 1: \"type\" is missing"
    );
    assert_eq!(
        error("dear diary", "register"),
        "line 1, column 1: expected operation maps, JSON, CSV with the header \
         process,type,f,key,value, or lines such as \"0 :invoke :read nil\""
    );
    assert_eq!(
        error("0 :invoke :write \"a", "register"),
        "line 1, column 20: expected '\"', found the end of the input"
    );
    assert_eq!(
        error("4294967296 :invoke :read nil", "register"),
        "line 1, column 1: the process is not a number below 2^32: 4294967296"
    );
    assert_eq!(
        error(
            "{\"process\": 0, \"type\": \"ok\", \"f\": \"read\", \"value\": 1, \"value\": 2}",
            "register"
        ),
        "line 1, column 1: \"value\" is given twice"
    );
    assert!(error("", "queue").starts_with("unknown model \"queue\""));
}

#[test]
fn deep_nesting_is_an_error_and_not_a_crash() {
    for open in ["[", "{", "(", "#{", "#a ", "#_ ", "{:a ", "{\"a\":", "[{\"a\":["] {
        for format in [Format::Auto, Format::JepsenEdn, Format::JepsenLog, Format::Json] {
            assert!(parse(&open.repeat(100_000), format).is_err(), "{open} {format:?}");
        }
        assert!(
            parse(&("0 :ok :read ".to_string() + &open.repeat(100_000)), Format::Auto).is_err()
        );
    }
}

proptest! {
    /// Any mix of format fragments and arbitrary text is either checked or rejected.
    #[test]
    fn no_input_causes_a_panic(
        pieces in prop::collection::vec(prop_oneof![
            Just("{:process 0, :type :invoke, :f :read, :value nil}".to_string()),
            Just("{:process 0, :type :ok, :f :read, :value [1 2]}".to_string()),
            Just("{\"process\":1,\"type\":\"invoke\",\"f\":\"cas\",\"value\":[1,[2]]}".to_string()),
            Just("1 :invoke :txn [[:r x 1] [:w y]]\n".to_string()),
            Just("2 :invoke :txn [[:r x nil] [:append x 1]]\n".to_string()),
            Just("2 :ok :txn [[:r x [1]] [:append x 1]]\n".to_string()),
            Just("3 :invoke :txn [[:w x 1 7] [:r x 1]]\n3 :ok :txn [[:w x 1 7] [:r x 1]]\n".to_string()),
            Just("1 :info :txn".to_string()),
            "[\\[\\]{}()\"#\\\\:;, \n]{1,3}",
            ".{0,4}",
        ], 0..8),
    ) {
        let text = pieces.concat();
        for (model, _) in ModelName::ALL {
            for format in [Format::Auto, Format::JepsenEdn, Format::JepsenLog, Format::Json] {
                if let Ok(events) = parse(&text, format) {
                    let options = CheckOptions::new(model.parse().unwrap());
                    let checker = start_check(&events, &CheckOptions { init: Some(&text), ..options });
                    if let Ok(mut checker) = checker.or_else(|_| start_check(&events, &options)) {
                        prop_assert_eq!(checker.advance(100_000), Progress::Done);
                        checker.report();
                    }
                }
            }
        }
    }
}
