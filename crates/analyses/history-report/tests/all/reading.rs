//! Reading a history: its formats, its faults, its times, and the limits on reading.

use consistency::Budget;
use consistency::import::{CheckOptions, Format, ModelName};
use history_report::{ImportError, ImportedHistory};
use std::ops::ControlFlow;

pub fn read_with(text: &str, options: &CheckOptions<'_>) -> Result<ImportedHistory, ImportError> {
    ImportedHistory::read(text, Format::Auto, options, &mut |_| ControlFlow::Continue(()))
}

fn read(text: &str) -> Result<ImportedHistory, ImportError> {
    read_with(text, &CheckOptions::new(ModelName::Auto))
}

const READ: &str = "0 :invoke :read nil\n0 :ok :read nil\n";

/// Returns the faults of a history in which a read follows each operation of the nemesis.
fn faults(names: &[&str], events: usize) -> Vec<String> {
    let logged = |f: &&str| format!(":nemesis\t:info\t:{f}\n").repeat(events) + READ;
    let history = read(&names.iter().map(logged).collect::<String>()).unwrap();
    let span = |fault: &consistency::import::Fault| {
        let end = fault.end.map_or_default(|end| (end / 2).to_string());
        format!("{} {}..{end}", fault.name, fault.start / 2)
    };
    history.faults().iter().map(span).collect()
}

#[test]
fn a_fault_lasts_until_the_operation_that_heals_it() {
    let cases: [(&[&str], &[&str]); 8] = [
        (&["stop", "start nil", "stop", "start"], &["fault 1..2", "fault 3.."]),
        (&["start \"Cut off {:n1 #{:n2}}\"", "stop"], &["partition 0..1"]),
        (&["start-partition", "kill", "stop-partition", "start"], &["partition 0..2", "kill 1..3"]),
        (&["start", "kill", "pause", "resume"], &["kill 1..", "pause 2..3"]),
        (&["partition-ring", "pause", "heal"], &["partition 0..2", "pause 1.."]),
        (&["kill-pd", "kill-kv", "start-kv", "start-pd"], &["kill 0..3", "kill 1..2"]),
        (&["bump-clock", "check-clock-offsets", "reset-clock"], &["clock 0..2"]),
        (&["start-packet", "grow", "stop-packet"], &["packet 0..2", "grow 1..1"]),
    ];
    for (names, expected) in cases {
        assert_eq!(faults(names, 2), expected, "{names:?}");
        assert_eq!(faults(names, 1), expected, "{names:?}, logged once");
    }
}

#[test]
fn a_clock_is_wrong_until_its_own_node_is_reset() {
    let bump = r#"bump-clock {"n1" 800, "n2" -16}"#;
    let cases: [(&[&str], &[&str]); 9] = [
        (&[bump, r#"reset-clock ["n2" "n3"]"#], &["clock 0..", "clock 0..1"]),
        (&[bump, r#"reset-clock ("n1")"#, "reset-clock :n2"], &["clock 0..1", "clock 0..2"]),
        (&[bump, "reset-clock nil"], &["clock 0..1", "clock 0..1"]),
        (&["bump {:n1 8}", "reset [:n2]", "reset #{:n1}"], &["clock 0..2"]),
        (&["bump-clock {:offset 8}", r#"reset-clocks ["n1"]"#], &["clock 0..1"]),
        (&[bump, "reset-clock [:all]"], &["clock 0..1", "clock 0..1"]),
        (&["skew-clock", "start-partition", "stop-partition"], &["clock 0..", "partition 1..2"]),
        (&[r#"strobe-clock {"n1" {:delta 8}}"#, "reset-clock"], &["clock 0..0"]),
        (&["start-clock-skew", "stop-clock-skew"], &["clock-skew 0..1"]),
    ];
    for (names, expected) in cases {
        assert_eq!(faults(names, 2), expected, "{names:?}");
        assert_eq!(faults(names, 1), expected, "{names:?}, logged once");
    }
    let strobe = ":nemesis :info :strobe-clock nil\n";
    let history = read(&[strobe, READ, strobe, READ].concat()).unwrap();
    assert_eq!((history.faults()[0].start, history.faults()[0].end), (0, Some(2)));
}

#[test]
fn every_format_has_faults() {
    let rows = [("nemesis", "info", "kill"), ("0", "invoke", "read"), ("0", "ok", "read")];
    let rows = rows.into_iter().chain([("nemesis", "info", "start")]);
    let (mut edn, mut json, mut csv) =
        ("\n".to_owned(), "[\n".to_owned(), "process,type,f\n".to_owned());
    for (process, kind, f) in rows {
        let (keyword, string) =
            if process == "0" { ("0", "0") } else { (":nemesis", "\"nemesis\"") };
        edn.extend([format!("#jepsen.history.Op{{:process {keyword} :type :{kind} :f :{f}}}\r\n")]);
        json.extend([format!("{{\"process\":{string},\"type\":\"{kind}\",\"f\":\"{f}\"}},\n")]);
        csv.extend([format!("{process},{kind},{f}\n")]);
    }
    for text in [edn, json + "]", csv] {
        let history = read(&text).unwrap();
        let [fault] = history.faults() else { panic!("{text}") };
        assert_eq!((&*fault.name, fault.start, fault.end), ("kill", 0, Some(2)), "{text}");
        assert_eq!((fault.line, fault.end_line), (2, Some(5)), "{text}");
    }
}

#[test]
fn a_damaged_event_in_a_log_is_an_error() {
    for line in [
        "1 :invoke",
        "1 :invok :write 1",
        "1 invoke :write 1",
        "1:invoke :write 1",
        ":invoke :write 1",
        "l :invoke :write 1",
        "INFO [10:00:00,004] jepsen worker 1 - jepsen.util: 1\t:o",
        "1 :invoke :write 1 2 :invoke :write 2",
        "1 :invoke :read nil\n1 :ok :read",
    ] {
        let error = read(&format!("{READ}{line}\n{READ}")).err().map(|error| error.to_string());
        let line_number = 2 + line.lines().count();
        assert!(error.unwrap_or_default().starts_with(&format!("line {line_number},")), "{line}");
    }
    for line in [
        "INFO jepsen.core - Run complete",
        " :type :ok,",
        " 3 :timeout,",
        "12:00:01 ok",
        "3 nodes are ok",
    ] {
        let history = read(&format!("{READ}{line}\n\n")).unwrap();
        assert_eq!(history.operations().events().skipped.lines, 1, "{line}");
    }
}

#[test]
fn a_failure_needs_no_name_and_an_exception_need_not_be_edn() {
    let text = "{:process 0 :type :invoke :f :write :value 1}
                {:process 0 :type :info :exception {:at #object[Socket 0x5f3a \"n1\"]}}
                {:process 1 :type :invoke :f :write :value 2}
                {:process 1 :type :fail :value 2}";
    let history = read(text).unwrap();
    assert_eq!((history.model(), history.operation_count()), (ModelName::Register, 2));
    assert_eq!(history.operation(1).to_string(), "process 1: write 2 (line 3)");
}

#[test]
fn json_times_are_microseconds_unless_they_look_like_jepsens() {
    let time = |fields: &str| {
        let text = format!("{{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",{fields}}}");
        let history = read(&text).unwrap();
        let events = history.operations().events();
        (events[0].time_us.unwrap(), events.notes.concat())
    };
    assert_eq!(time("\"time\":5000000"), (5_000_000, String::new()));
    assert_eq!(time("\"time\":1700000000123456"), (1_700_000_000_123_456, String::new()));
    for (fields, expected, unit) in [
        ("\"time\":5000000,\"index\":0", 5_000, "nanoseconds"),
        ("\"time\":1700000000123456789", 1_700_000_000_123_456, "nanoseconds"),
        ("\"time\":5000000000", 5_000_000_000, "microseconds"),
    ] {
        let (time, note) = time(fields);
        assert!(time == expected && note.contains(unit), "{fields}: {time}, {note}");
    }
}

/// Returns the times and the notes of a read whose two events have these fields, around a fault.
fn times_around_a_fault(invoke: &str, ok: &str) -> ([Option<u64>; 2], String) {
    let text = format!(
        r#"{{"process":0,"type":"invoke","f":"read",{invoke}}}
           {{"process":"nemesis","type":"info","f":"start-partition","time":7}}
           {{"process":0,"type":"ok","f":"read",{ok}}}"#
    );
    let history = read(&text).unwrap();
    let events = history.operations().events();
    ([events[0].time_us, events[1].time_us], events.notes.concat())
}

#[test]
fn a_json_field_can_name_the_unit_of_its_time() {
    for field in [
        r#""time_us":58000250"#,
        r#""time_ns":58000250000"#,
        r#""time_ns":"58000250000""#,
        r#""time_ms":58000.25"#,
        r#""time_s":5.800025e1"#,
        r#""time_ms":58000,"time_us":58000250,"time_s":58"#,
        r#""time":null,"time_us":null,"time_ms":58000.25"#,
    ] {
        let found = times_around_a_fault(r#""time_ms":1000"#, field);
        assert_eq!(found, ([Some(1_000_000), Some(58_000_250)], String::new()), "{field}");
    }
    let (_, note) = times_around_a_fault(r#""time":1000000"#, r#""time":58000250"#);
    assert!(note.contains("time_ns, time_us, time_ms"), "{note}");
}

#[test]
fn a_field_with_a_unit_neither_replaces_time_nor_makes_a_file_invalid() {
    for other in [r#""time_ms":3"#, r#""time_ms":"slow""#, r#""time_ms":3,"time_ms":4"#] {
        let both = format!(r#""time":5,{other}"#);
        assert_eq!(times_around_a_fault(&both, other), ([Some(5), None], String::new()));
        assert_eq!(times_around_a_fault(other, &both), ([None, Some(5)], String::new()));
    }
    for value in [r#""12:00:01""#, r#""1,250""#, "[1]", "true", "-1", "1e30"] {
        let bad = format!(r#""time_ms":{value}"#);
        let (times, note) = times_around_a_fault(r#""time_ms":1"#, &bad);
        assert!(times == [None; 2] && note.contains(r#""time_ms" on line 3"#), "{value}: {note}");
    }
}

#[test]
fn reading_reports_progress_and_stops_in_any_phase() {
    let (text, options) = (READ.repeat(20_000), CheckOptions::new(ModelName::Auto));
    let mut fractions = Vec::new();
    let mut record = |fraction| {
        fractions.push(fraction);
        ControlFlow::Continue(())
    };
    assert!(ImportedHistory::read(&text, Format::Auto, &options, &mut record).is_ok());
    assert!(fractions.is_sorted() && fractions[0] < 0.3, "{fractions:?}");
    assert!((0.9..=1.0).contains(&fractions[fractions.len() - 1]), "{fractions:?}");
    for stop in 0..fractions.len() {
        let mut calls = 0..;
        let mut on_progress = |_| match calls.next() == Some(stop) {
            true => ControlFlow::Break(()),
            false => ControlFlow::Continue(()),
        };
        let result = ImportedHistory::read(&text, Format::Auto, &options, &mut on_progress);
        assert_eq!(result.err(), Some(ImportError::Stopped), "call {stop}");
    }
}

#[test]
fn the_history_counts_against_the_memory_budget() {
    let budget = Budget { bytes: 1 << 20, ..Budget::default() };
    let options = CheckOptions { budget, ..CheckOptions::new(ModelName::Auto) };
    assert_eq!(read_with(&READ.repeat(100_000), &options).err(), Some(ImportError::Memory));
}
