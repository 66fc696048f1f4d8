//! Exports are faithful: an exported history gets the same verdict as its run, and vector clocks
//! agree with the messages.

use consistency::import::{CheckOptions, Format, ModelName};
use figure::{Figure, image};
use history_report::{HistoryDisplay, ImportedHistory, TimelineWindow};
use lab::{history, open, trace};
use machine::Progress;
use std::collections::BTreeMap;

/// A run in which both sides of a partition respond, and one side returns stale values.
const STALE: &str = "cap?mode=ap&len=4s&seed=7";

/// A run in which one side of a partition refuses requests.
const REFUSES: &str = "cap?mode=cp&len=4s&seed=7";

fn read(text: &str, model: ModelName) -> Result<ImportedHistory, history_report::ImportError> {
    ImportedHistory::read(text, Format::Auto, &CheckOptions::new(model), &mut |_| {
        std::ops::ControlFlow::Continue(())
    })
}

fn window(events: usize) -> TimelineWindow {
    let span = events as f64;
    TimelineWindow {
        from: 0.0,
        span,
        lane: 0.0,
        width: 900.0,
        height: 400.0,
        is_counterexample: false,
    }
}

fn completed_run(link: &str) -> Figure {
    let (mut figure, warnings) = open::link(&params::Link::stored_text(link)).expect("a link");
    assert_eq!(warnings, []);
    image::run_to_end(&mut figure);
    figure.seek(figure.end());
    figure
}

fn import_and_check(text: &str) -> ImportedHistory {
    let mut imported = read(text, ModelName::Register).expect("a history");
    while imported.advance(100_000) == Progress::Working {}
    imported
}

#[test]
fn an_exported_history_gets_the_verdict_of_its_run_in_every_format() {
    for link in [STALE, REFUSES] {
        let figure = completed_run(link);
        let verdicts = figure.report().verdicts;
        let run_verdict =
            verdicts.iter().find(|verdict| verdict.id == "linearizable").expect("a verdict");
        let events = figure.history();
        for (name, file_format) in history::FORMATS {
            let imported = import_and_check(&lab::collect_lines(|line| {
                history::write(&events, file_format, line);
            }));
            let result = imported.result();
            assert_eq!(result.status(), run_verdict.status, "{link} as {name}");
            let invocations =
                events.iter().filter(|event| event.kind == figure::HistoryEventKind::Invoke);
            assert_eq!(result.report.operations, invocations.count(), "{link} as {name}");
        }
    }
}

/// Parses a line such as `A {"A":2,"B":1}` into its host and vector clock.
fn clock(line: &str) -> (String, BTreeMap<String, u64>) {
    let (host, clock) = line.split_once(' ').expect(line);
    (host.to_owned(), serde_json::from_str(clock).expect(line))
}

#[test]
fn the_clocks_for_shiviz_agree_with_the_messages() {
    let figure = completed_run(STALE);
    let log = lab::collect_lines(|line| trace::write(&figure, trace::TraceFormat::Shiviz, line));
    let mut log = log.lines();
    assert_eq!(log.next(), Some(trace::SHIVIZ_PARSER));
    assert_eq!(log.next(), Some(""));

    let (mut event_counts, mut sent) = (BTreeMap::<String, u64>::new(), BTreeMap::new());
    let mut arrived = 0;
    figure.trace(&mut |event| {
        let Some(process) = &event.process else { return };
        let (host, clock) = clock(log.next().expect("a clock for each event of a process"));
        let description = log.next().expect("a description after each clock");
        assert_eq!((&host, description), (process, &*format!("{} {}", event.at, event.text)));
        // ShiViz refuses a log in which a process leaves one of its events out.
        let count = event_counts.entry(host.clone()).or_default();
        *count += 1;
        assert_eq!(clock[&host], *count, "{description}");
        let Some(message) = &event.message else { return };
        if event.kind == figure::TraceKind::Sent {
            sent.insert(message.id, clock);
        } else {
            let before = &sent[&message.id];
            assert!(before.iter().all(|(name, known)| clock[name] >= *known), "{description}");
            assert!(clock[&host] > *before.get(&host).unwrap_or(&0), "{description}");
            arrived += 1;
        }
    });
    assert_eq!(log.next(), None);
    assert!(arrived > 100, "only {arrived} messages arrived");
}

#[test]
fn a_forced_suspicion_is_not_traced_as_a_message() {
    let figure = completed_run("bivalence?protocol=chandra-toueg&inputs=101");
    let mut suspicions = 0;
    figure.trace(&mut |event| {
        let is_suspicion = event.kind == figure::TraceKind::Suspected;
        assert_eq!(is_suspicion, event.text.contains("suspects p"), "{}", event.text);
        assert_eq!(is_suspicion, event.message.is_none(), "{}", event.text);
        suspicions += usize::from(is_suspicion);
    });
    let lines = lab::collect_lines(|line| trace::write(&figure, trace::TraceFormat::Json, line));
    let exported = lines.lines().filter(|line| line.contains(r#""kind":"suspected""#));
    assert_eq!((suspicions, exported.count()), (6, 6), "{lines}");
}

#[test]
fn a_change_of_suspicion_is_traced_at_the_monitoring_process() {
    let figure = completed_run("partitions?loss=100%&raft=on");
    let kinds =
        [(figure::TraceKind::Suspected, "suspects"), (figure::TraceKind::Trusted, "trusts")];
    let mut counts = [0; 2];
    figure.trace(&mut |event| {
        for ((kind, verb), count) in kinds.into_iter().zip(&mut counts) {
            let process = event.process.as_deref().unwrap_or_default();
            let has_verb = event.text.starts_with(&format!("{process} {verb} "));
            assert_eq!(event.kind == kind, has_verb, "{}", event.text);
            *count += usize::from(has_verb);
        }
    });
    assert_eq!(counts, [4, 4], "one detector of the isolated node monitors the four others");
    let lines = lab::collect_lines(|line| trace::write(&figure, trace::TraceFormat::Json, line));
    let exported = ["suspected", "trusted"].map(|kind| {
        lines.lines().filter(|line| line.contains(&format!(r#""kind":"{kind}""#))).count()
    });
    assert_eq!(exported, counts);
}

#[test]
fn a_counterexample_appears_in_the_picture_and_its_table() {
    let events = completed_run(STALE).history();
    let imported = import_and_check(&lab::collect_lines(|line| {
        history::write(&events, history::HistoryFormat::Edn, line);
    }));
    let (display, summary) = HistoryDisplay::new(imported);
    let focus = summary.history.focus.expect("a violation");
    let window = window(focus.end + 1);
    let (drawn, table) = (display.draw(window), display.table(window));
    let marked = table.rows.iter().filter(|row| row[2].ends_with("in the counterexample")).count();
    assert_eq!(marked, summary.witness.rows.len());
    assert!(marked > 1);
    assert!(drawn.svg.starts_with("<svg") && !drawn.svg.contains("xmlns"), "for a page's HTML");
}

#[test]
fn bars_name_their_operations_and_the_model_is_detected() {
    for (text, label) in [
        ("0 :invoke :cas [2 3]\n0 :ok :cas [2 3]", ">cas [2 3]<"),
        ("0 :invoke :acquire nil\n0 :ok :acquire nil", ">acquire"),
        ("0 :invoke :append \"some words\"\n0 :ok :append \"some words\"", ">append"),
        ("0 :invoke :txn [[:r x nil]]\n0 :ok :txn [[:r x nil]]", ">r x nil<"),
        ("0 :invoke :write 14\n0 :ok :write 14", ">write 14<"),
    ] {
        let imported = read(text, ModelName::Auto).expect(text);
        let svg = HistoryDisplay::new(imported).0.draw(window(2)).svg;
        assert!(svg.contains(label), "{text}: {svg}");
    }
}

#[test]
fn the_cycle_of_transactions_is_drawn() {
    let text = "0 :invoke :txn [[:r x nil] [:append y 1]]\n1 :invoke :txn [[:r y nil] [:append x 2]]\n\
                0 :ok :txn [[:r x []] [:append y 1]]\n1 :ok :txn [[:r y []] [:append x 2]]";
    let mut imported = read(text, ModelName::Auto).expect("a history");
    while imported.advance(100_000) == Progress::Working {}
    let result = imported.result();
    assert_eq!(result.label(), "not strict-serializable");
    let report = serde_json::to_value(result.json_report()).expect("JSON");
    assert_eq!(report["models"]["snapshot-isolation"], "holds");
    assert_eq!(report["anomalies"][0]["name"], "G2-item");
    assert_eq!(report["anomalies"][0]["cycle"].as_array().map(Vec::len), Some(2));
    let cycle = HistoryDisplay::new(imported).1.cycle;
    assert!(cycle.contains("line 2 read y before line 1 wrote 1 to it"), "{cycle}");
}

#[test]
fn the_table_shows_the_linearization_order() {
    let text = "process,type,f,key,value\n0,invoke,write,x,1\n1,invoke,read,x,\n1,ok,read,x,1\n\
                0,ok,write,x,1\n2,invoke,read,y,\n2,ok,read,y,\n";
    let imported = import_and_check(text);
    let result = imported.result();
    let keys: Vec<_> = result.report.keys.iter().map(|(key, _)| key.as_str()).collect();
    assert_eq!((result.label().as_str(), &keys[..]), ("linearizable", &["x", "y"][..]));
    let alternative = HistoryDisplay::new(imported).0.table(window(6));
    let positions: Vec<_> =
        alternative.rows.iter().map(|row| (row[1].as_str(), row[6].as_str())).collect();
    assert_eq!(positions, [("write x 1", "1"), ("read x 1", "2"), ("read y nil", "3")]);
}

#[test]
fn import_errors_name_their_line_and_column() {
    let error_of = |text: &str| match read(text, ModelName::Register) {
        Ok(_) => panic!("{text} was read"),
        Err(error) => error.to_string(),
    };
    let header = "time_us,process,type,f,key,value\n";
    assert_eq!(
        error_of(&format!("{header}1,0,invoke,write,x\n")),
        "line 2, column 1: expected 6 cells, found 5"
    );
    assert_eq!(
        error_of(&format!("{header}1,0,invoke,write,x,1\nsoon,0,ok,write,x,1\n")),
        "line 3, column 1: \"time_us\" is not a number of microseconds: soon"
    );
    assert_eq!(
        error_of(&format!("{header}1,0,began,write,x,1\n")),
        "line 2, column 1: \"type\" is not one of invoke, ok, fail, info: began"
    );
    assert_eq!(
        error_of(
            "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write"
        ),
        "line 2, column 34: expected '}', found the end of the input"
    );
    assert_eq!(
        error_of("{\"process\": 0, \"type\": \"invoke\", \"f\": \"cas\", \"value\": 1}"),
        "line 1, column 1: unknown operation \"cas\"; this model supports read, write"
    );
}
