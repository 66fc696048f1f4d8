//! Tests of histories in tables.

use crate::import::{Format, RawEvent, parse};

/// Returns the process, name, key, value and time of each event, or the error.
fn read(text: &str) -> Result<Vec<String>, String> {
    let events = parse(text, Format::Auto).map_err(|error| error.to_string())?;
    let describe = |event: &RawEvent| {
        let (op, time) = (events.op(event), event.time_us.unwrap_or_default());
        let key = op.key.map_or_default(|key| key.to_string());
        format!("{} {} {key} {} {time}", event.process, op.f, op.value)
    };
    Ok(events.iter().map(describe).collect())
}

#[test]
fn columns_are_found_by_their_names() {
    let text = "type, process,f,value\n\ninvoke,3,cas,\"[1, 2]\"\n\
                info,nemesis,start,\nok,3,cas,\"[1, 2]\"\n";
    let events = parse(text, Format::Auto).expect("a table");
    let of = |event: &RawEvent| (event.process, events.op(event).value.to_string(), event.line);
    let read: Vec<_> = events.iter().map(of).collect();
    assert_eq!(read, [(3, "[1 2]".to_owned(), 3), (3, "[1 2]".to_owned(), 5)]);
}

#[test]
fn a_header_must_name_the_required_columns() {
    let error_of = |text| parse(text, Format::Csv).expect_err("no table").to_string();
    assert!(
        error_of("process,f\n").ends_with(
            "the header has no column \"type\": expected process,type,f,key,value,time_us"
        )
    );
    assert!(error_of("process,type,f,value,value\n").contains("\"value\" twice"));
}

#[test]
fn a_quoted_header_and_extra_columns_are_accepted() {
    let text = "\"process\",\"type\",\"f\",\"colour\",\"value\"\n0,\"invoke\",\"write\",red,3\n";
    let events = parse(text, Format::Auto).expect("a table");
    assert_eq!(
        (events.f(&events[0]), events.op(&events[0]).value.to_string()),
        ("write", "3".to_owned())
    );
}

#[test]
fn every_form_of_a_table_gives_the_same_events() {
    for text in [
        "time_us,process,type,f,key,value\n900,0,invoke,read,x,\n\"1,250\",0,ok,read,x,7",
        "sep=;\nRun 3;;;;;\n;;;;;\nTime (ms);Process;Type;F;Key;Value\n0,9;0;Invoke;READ;x;\n1,25;0.0;OK;read;x;7\nBy Ann;;;;;",
        "time_ns\tprocess\ttype\tf\tkey\tvalue\n900.000\t0\tinvoke\tread\tx\t\n1.250.000\t0\tok\tread\tx\t7",
        "time_us;process;type;f;key;value\n900;0;invoke;read;x;\n1.250;0;ok;read;x;7",
        "# Run\n\n| time | process | type | f | key | value |\n|-|-|-|-|-|-|\n| 900 us | 0 | invoke | read | x | |\n| 1.25 ms | 0 | ok | read | x | `7` |",
        "process  type    f     value  key  time\n0        invoke  read         x    900\n0        ok      read  7      x    1 250\n(2 rows)",
        "time process type f key value\n0.0009 0 invoke read x\n# a comment\n0.00125 0 ok read x 7",
    ] {
        assert_eq!(
            read(text),
            Ok(vec!["0 read x nil 900".into(), "0 read x 7 1250".into()]),
            "{text}"
        );
    }
}

#[test]
fn cells_hold_edn_or_text() {
    let text = "process,type,f,value\n0,invoke,write,two words\n1,invoke,write,\"\"\"25\"\"\"";
    assert_eq!(read(text).expect("a table"), ["0 write  \"two words\" 0", "1 write  \"25\" 0"]);
    let text = "process  type    value\n0        invoke  [[:w 1 \"25\"]]";
    assert_eq!(read(text).expect("a table"), ["0 txn  [[:w 1 \"25\"]] 0"]);
}

#[test]
fn no_event_is_taken_for_a_title_or_a_note() {
    for (text, line, message) in [
        ("0,invoke,read\nprocess,type,f\n0,ok,read", 1, "above the header"),
        ("process,type,f\n0,invoke,read\ngarbage\n0,ok,read", 3, "expected an event"),
        ("process,type,f\n0,invoke,read\n0,o", 3, "expected 3 cells, found 2"),
        ("process,type,f\n0,invoke,read\nann,done,read", 3, "is not a number"),
        ("process,type,f\r\n\r\n \r\n0,invoke,\"read\n0,ok,read", 4, "no closing quote"),
        ("process type f key value\n0 invoke write 5", 2, "could be the key or the value"),
    ] {
        let error = read(text).expect_err(text);
        assert!(error.starts_with(&format!("line {line},")) && error.contains(message), "{error}");
    }
}

#[test]
fn skipped_lines_columns_and_times_are_reported() {
    let text = "Run\ntime,process,type,f,node\nnoon,0,invoke,read,n1\nEnd";
    let events = parse(text, Format::Auto).expect("a table");
    assert_eq!((events.len(), events.skipped.lines), (1, 2));
    assert_eq!(events.notes[0], "this column was ignored: node");
    assert!(events.notes[1].starts_with("the times were ignored, because \"noon\" on line 3"));
}

#[test]
fn timestamps_count_from_the_earliest() {
    for (first, second, gap_us) in [
        ("12:00:01", "12:00:01.25", 250_000),
        ("2024-02-28 23:59:59,5", "2024-03-01 00:00:00,123456789", 86_400_623_456),
        ("2025-12-31T23:59:59Z", "2026-01-01T05:30:00+05:30", 1_000_000),
        ("2026-03-01 12:00:00 -0130", "2026-03-01 14:30:02+01", 2_000_000),
    ] {
        let text = format!("time;process;type;f\n{first};0;invoke;read\n{second};0;ok;read");
        let events = parse(&text, Format::Auto).expect("a table");
        assert_eq!([events[0].time_us, events[1].time_us], [Some(0), Some(gap_us)], "{text}");
    }
}

#[test]
fn a_log_is_not_taken_for_a_table() {
    for first in ["Each process has a type and a value", "process type f value"] {
        let text = format!("{first}\n0 :invoke :read nil\n0 :info :read nil timed out");
        assert_eq!(read(&text).map(|events| events.len()), Ok(2), "{first}");
    }
}
