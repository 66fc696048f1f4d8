//! `bivalent run`.

use crate::call::{bivalent, call};
use expect_test::expect;
use serde_json::Value;

/// The run in the proof of the CAP theorem: a write on one side of a partition, and then a stale
/// read on the other side.
const PROOF_AP: &str = "cap?v=1&mode=ap&pace=manual&clients=2&part=none&sync=0&len=2s\
                        &ev=ic1-1@0.05,pCD@0.4,ic1-1@0.6,ic2-0@1,h@1.6";
const NO_PARTITION: &str = "cap?example=none&part=none";

#[test]
fn equivalent_links_give_the_same_run() {
    let hash = |link: &str| bivalent(&format!("run {link} --json")).json()["hash"].clone();
    let run = hash("cap?n=7&seed=3");
    assert_eq!(run.as_str().map(str::len), Some(16));
    assert_eq!(run, hash("cap?n=7&seed=3"));
    assert_eq!(run, hash("https://example.org/atlas/cap/?seed=3&n=7&t=1.5#part"));
    assert_ne!(run, hash("cap?n=7&seed=4"));
}

#[test]
fn the_printed_link_reproduces_the_run() {
    let first = bivalent("run cap?mode=cp&ev=xA@0.5 --until 5s --json").json();
    let link = first["link"].as_str().expect("a link");
    assert_eq!(bivalent(&format!("run {link} --json")).json(), first);
}

#[test]
fn a_run_has_stable_fields() {
    let run = bivalent(&format!("run {PROOF_AP} --json")).json();
    let fields = |value: &Value| -> Vec<String> {
        value.as_object().expect("an object").keys().cloned().collect()
    };
    assert_eq!(
        fields(&run),
        [
            "complete",
            "events",
            "fingerprint",
            "hash",
            "issues",
            "link",
            "permalink",
            "readout",
            "result",
            "table",
            "until",
            "verdicts"
        ]
    );
    assert_eq!(fields(&run["readout"][0]), ["id", "label", "note", "text", "unit", "value"]);
    let verdict = &run["verdicts"][0];
    assert_eq!(
        fields(verdict),
        ["asked", "id", "label", "since", "verdict", "waiting", "why", "witness"]
    );
    assert_eq!(run["until"], 2_000_000);
    assert_eq!((&verdict["id"], &verdict["verdict"]), (&"linearizable".into(), &"violated".into()));
    assert!(verdict["witness"].as_str().expect("text").contains("had returned"), "{verdict}");
    let verdicts = run["verdicts"].as_array().expect("verdicts");
    let holds = verdicts.iter().find(|verdict| verdict["verdict"] == "holds");
    assert_eq!(holds.expect("a verdict that holds")["witness"], "");
}

#[test]
fn the_exit_status_follows_the_verdicts() {
    assert_eq!(bivalent(&format!("run {NO_PARTITION}")).status, 0);
    assert_eq!(bivalent(&format!("run {PROOF_AP}")).status, 1);
    assert_eq!(bivalent(&format!("run {PROOF_AP} --verdict available")).status, 0);
    assert_eq!(bivalent(&format!("run {PROOF_AP} --verdict linearizable")).status, 1);
    assert_eq!(bivalent(&format!("run {NO_PARTITION} --verdict converged")).status, 2);
    assert_eq!(
        bivalent("run flp-triangle?example=none&safe=off").status,
        0,
        "a waived property is ignored"
    );
}

#[test]
fn the_text_output_has_verdicts_and_a_table_of_metrics() {
    let run = bivalent(&format!("run {PROOF_AP}"));
    let has = |line: &str| assert!(run.out.contains(line), "{line:?} is not in\n{}", run.out);
    has("\n✗ not linearizable, since 1.1");
    has("\n✓ no request failed at a live replica\n");
    let is_row = |line: &str| line.split_whitespace().eq(["writes", "acknowledged", "2"]);
    assert!(run.out.lines().any(is_row), "{}", run.out);
    has(", hash ");
    assert!(run.out.lines().skip(1).all(|line| line.chars().count() <= 80), "{}", run.out);
    assert_eq!(run.err, "");
}

#[test]
fn run_prints_the_result() {
    let result = bivalent("run cap --json").json()["result"].take();
    assert_eq!(
        (&result["tone"], &result["title"]),
        (&"violated".into(), &"Not linearizable".into())
    );
    let sentence = result["sentence"].as_str().expect("a sentence");
    let text = bivalent("run cap").out.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        text.contains(&format!("Result: A read was stale (Not linearizable). {sentence}")),
        "{text}"
    );
}

#[test]
fn a_metric_without_a_value_has_no_unit() {
    let run = bivalent(&format!("run {NO_PARTITION}")).out;
    let row = run.lines().find(|line| line.starts_with("time to converge"));
    assert_eq!(row.map(|row| row.split_whitespace().last()), Some(Some("–")), "{run}");
}

#[test]
fn until_is_the_length_of_the_run() {
    let long = bivalent("run cap?example=none&mode=cp --until 6.5s --json").json();
    assert_eq!(long["until"], 6_500_000);
    assert_eq!(long["link"], "cap?v=2&mode=cp&len=6.5s");

    let short = bivalent("run cap?example=none --until 200ms --json");
    assert_eq!(short.json()["until"], 200_000);
    assert_eq!(short.json()["issues"][0]["key"], "len");
    expect![[r#"
        note: run length: "200ms" is below the minimum; it was set to 1 s.
    "#]]
    .assert_eq(&short.err);
}

#[test]
fn until_counts_steps_in_a_diagram_without_time() {
    let run = bivalent("run bivalence?example=none&player=chance --until 24");
    assert_eq!(run.status, 0, "{}{}", run.out, run.err);
    assert!(run.out.contains("decided "), "{}", run.out);
}

#[test]
fn a_trace_has_one_line_per_event_in_time_order() {
    let trace = bivalent(&format!("run {PROOF_AP} --trace"));
    let parse_time = |line: &str| line.split(' ').next().and_then(|at| at.parse::<f64>().ok());
    let times = trace.out.lines().map(|line| parse_time(line).expect(line)).collect::<Vec<_>>();
    assert!(times.len() > 40 && times.is_sorted(), "{}", trace.out);
    assert!(trace.out.contains("\n0.4 network cut\n"), "{}", trace.out);
}

#[test]
fn a_trace_is_available_as_json_and_for_shiviz() {
    let trace = |format: &str| bivalent(&format!("run {PROOF_AP} --trace{format}")).out;
    let (text, json) = (trace(""), trace("=json"));
    assert_eq!(text, trace("=text"));
    for (plain, line) in text.lines().zip(json.lines()) {
        let event: Value = serde_json::from_str(line).expect(line);
        let (at, description) = plain.split_once(' ').expect(plain);
        let seconds = event["at"].as_u64().expect(line) as f64 / 1e6;
        assert_eq!(
            (format!("{seconds}"), &event["text"]),
            (at.to_owned(), &Value::from(description))
        );
    }
    assert_eq!(text.lines().count(), json.lines().count());
    let header = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";
    assert!(trace("=shiviz").starts_with(header), "{}", trace("=shiviz"));
}

#[test]
fn an_exported_history_gets_the_same_verdict_as_its_run() {
    for (link, status) in
        [("cap?example=none&mode=ap&len=6s", 1), ("cap?example=none&mode=cp&len=6s", 0)]
    {
        let run = ["run", link, "--verdict", "linearizable"];
        assert_eq!(call(&run, b"").status, status, "{link}");
        for format in ["edn", "json", "csv"] {
            let written = call(&[&run[..], &["--history", format]].concat(), b"");
            let judge = ["judge", "-", "--model", "register"];
            let checked = call(&judge, written.out.as_bytes());
            assert_eq!(
                checked.status, status,
                "{link} as {format}: {}{}",
                checked.out, checked.err
            );
        }
        let csv = call(&[&run[..], &["--history", "csv"]].concat(), b"").out;
        assert!(csv.starts_with("time_us,process,type,f,key,value\n"), "{csv}");
        assert!(csv.contains(",ok,write,x,"), "{csv}");
    }
}

#[test]
fn invalid_values_of_a_versioned_link_are_corrected_with_a_warning() {
    let run = bivalent("run cap?v=1&n=400&mode=both&colour=red&ev=xZ9@1,h@0.5&seed=7");
    assert!(run.status < 3);
    expect![[r#"
        note: replicas: "400" is above the maximum; it was set to 101 replicas.
        note: during a partition: "both" is not one of cp, ap; it stays available (AP).
        note: There is no parameter "colour". The page's controls, with their keys, are: during a partition (mode), latency (lat), message loss (loss), node crashes (crash).
        note: "xZ9" names a process that is not there: left out.
    "#]]
    .assert_eq(&run.err);
}

#[test]
fn the_narration_has_its_causes_and_the_events_of_the_trace() {
    let run = bivalent(&format!("run {PROOF_AP} --narration --json")).json();
    let trace = bivalent(&format!("run {PROOF_AP} --trace=json")).out;
    let trace: Vec<Value> = trace.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let cues = run["narration"].as_array().expect("cues");
    let stale = cues.iter().find(|cue| cue["kind"] == "stale-read").expect("a stale read");
    for statement in [stale, &run["why"]] {
        let events = statement["events"].as_array().expect("events");
        assert!(statement["causes"][0]["kind"].is_string(), "{statement}");
        assert!(events.iter().any(|event| event["kind"] == "network"), "{statement}");
        assert!(events.iter().all(|event| trace.contains(event)), "{statement}");
    }
    let text = bivalent(&format!("run {PROOF_AP} --narration")).out;
    assert!(cues.iter().all(|cue| text.contains(cue["text"].as_str().expect("a text"))), "{text}");
    let removal = &run["faults"]["removals"][0];
    assert_eq!((&removal["fault"], &run["faults"]["untested"]), (&"partition".into(), &0.into()));
    let [why, without, link] =
        [&run["why"]["text"], &removal["text"], &removal["link"]].map(|it| it.as_str().unwrap());
    assert!(text.ends_with(&format!("Why? {why}\n{without}\n  {link}\n")), "{text}");
    assert_eq!(bivalent("run cap --narration --trace").status, 3);
}

#[test]
fn the_narration_describes_the_run_of_the_links_view() {
    let link = "evidence-cost?v=1&life=10s&harm=200&least=16s&ev=xA@6&panes=stage,chart&kind=swim";
    let text = bivalent(&format!("run {link} --narration")).out;
    assert!(text.contains("Each node pings one other node") && !text.contains("lock"), "{text}");
    let run = bivalent(&format!("run {link} --narration --json")).json();
    let cues = run["narration"].as_array().expect("cues");
    assert!(cues.iter().all(|cue| cue["events"].as_array().is_some_and(Vec::is_empty)), "{run}");

    let run = bivalent("run evidence-cost?ev=xB@1&view=lanes --narration --json").json();
    let cues = run["narration"].as_array().expect("cues");
    let crash = cues.iter().find(|cue| cue["kind"] == "crash").expect("a crash");
    assert!(crash["text"].as_str().expect("a text").starts_with("B crashes"), "{crash}");
}

#[test]
fn a_puzzle_exports_no_run_that_it_has_replaced() {
    for keys in ["proof=starts", "proof=column", "proof=orders", "protocol=voters&proof=moments"] {
        let trace = bivalent(&format!("run bivalence?{keys} --trace"));
        assert!(trace.status < 3 && trace.out.is_empty(), "{keys}: {}", trace.out);
        let run = bivalent(&format!("run bivalence?{keys} --narration --json")).json();
        assert_eq!(run["narration"], serde_json::json!([]), "{keys}");
    }
}

#[test]
fn the_report_and_the_exports_of_evidence_cost_describe_the_run_in_the_picture() {
    for (kind, word, last) in [
        ("all", "heartbeat", "suspects A"),
        ("ring", "heartbeat", "suspects A"),
        ("swim", "ping", "suspects A"),
        ("lease", "renew", "relies on the lease"),
        ("reads", "read", "suspects A"),
        ("certificate", "signature", "suspects A"),
    ] {
        let link = format!("evidence-cost?kind={kind}");
        let trace = bivalent(&format!("run {link} --trace")).out;
        assert!(trace.contains(word) && !trace.contains("c1"), "{kind}");
        assert_eq!(trace.contains("lease"), kind == "lease");
        let time = |line: &str| line.split(' ').next().and_then(|it| it.parse::<f64>().ok());
        let last_time = |text| trace.lines().rfind(|it| it.contains(text)).and_then(time);
        let downtime = last_time(last).expect(kind) - last_time("A crashes").expect(kind);

        let run = bivalent(&format!("run {link} --json")).json();
        let metrics = run["readout"].as_array().expect("metrics");
        let metric = |id: &str| metrics.iter().find(|it| it["id"] == id);
        let measured = metric("dead").and_then(|it| it["value"].as_f64()).expect(kind);
        assert!((measured - downtime * 1e3).abs() < 0.01, "{kind}: {measured}, {downtime}");
        assert!(metric("reads").is_none() && run["verdicts"] == serde_json::json!([]), "{run}");
        assert_eq!(run["events"], trace.lines().count());
        assert_eq!(bivalent(&format!("run {link} --history edn")).status, 3);
    }
    let compared = bivalent("compare evidence-cost?kind=ring evidence-cost?kind=all").out;
    assert!(compared.starts_with("The first event that differs"), "{compared}");

    let lock = bivalent("run evidence-cost?view=lanes --json").json();
    assert_eq!(lock["verdicts"][0]["id"], "linearizable");
    let link = lock["permalink"].as_str().expect("a link");
    assert!(bivalent(&format!("run {link} --history edn")).out.contains(":type :ok"), "{link}");
}

#[test]
fn a_history_is_still_linearizable_only_after_a_read_has_returned_a_value() {
    let link =
        "cap?v=1&mode=cp&pace=manual&clients=2&part=none&len=2s&homes=ends&ev=ic1-1@0.6,pDE@0.85";
    for (reads, is_tested) in [("ic2-0@1.25", false), ("ic1-0@1,ic2-0@1.25", true)] {
        let out = call(&["run", &format!("{link},{reads}"), "--json"], b"").out;
        assert!(out.contains("requests was refused"), "{out}");
        assert_eq!(out.contains("still linearizable"), is_tested, "{out}");
    }
}
