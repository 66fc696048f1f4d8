//! The output and exit status of each command.

use crate::call::{bivalent, call, folder, root};
use expect_test::{Expect, expect, expect_file};
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

const PROOF_AP: &str = "cap?mode=ap&pace=manual&clients=2&part=none&sync=0&len=2s\
                        &ev=ic1-1@0.05,pCD@0.4,ic1-1@0.6,ic2-0@1,h@1.6";
const CALM: &str = "cap?part=none";

#[test]
fn a_link_is_one_run_however_it_is_written() {
    let hash = |link: &str| bivalent(&format!("run {link} --json")).json()["hash"].clone();
    let run = hash("cap?n=7&seed=3");
    assert_eq!(run.as_str().map(str::len), Some(16));
    assert_eq!(run, hash("cap?n=7&seed=3"));
    assert_eq!(run, hash("https://example.org/atlas/cap/?seed=3&n=7&t=1.5#part"));
    assert_ne!(run, hash("cap?n=7&seed=4"));
}

#[test]
fn the_link_of_a_run_makes_it_again() {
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
    assert_eq!(fields(verdict), ["asked", "id", "label", "since", "verdict", "why", "witness"]);
    assert_eq!(run["until"], 2_000_000);
    assert_eq!((&verdict["id"], &verdict["verdict"]), (&"linearizable".into(), &"violated".into()));
    assert!(verdict["witness"].as_str().expect("text").contains("had returned"), "{verdict}");
    let verdicts = run["verdicts"].as_array().expect("verdicts");
    let holds = verdicts.iter().find(|verdict| verdict["verdict"] == "holds");
    assert_eq!(holds.expect("one that holds")["witness"], "");
}

#[test]
fn the_status_is_the_verdicts() {
    assert_eq!(bivalent(&format!("run {CALM}")).status, 0);
    assert_eq!(bivalent(&format!("run {PROOF_AP}")).status, 1);
    assert_eq!(bivalent(&format!("run {PROOF_AP} --verdict available")).status, 0);
    assert_eq!(bivalent(&format!("run {PROOF_AP} --verdict linearizable")).status, 1);
    assert_eq!(bivalent(&format!("run {CALM} --verdict converged")).status, 2);
    assert_eq!(bivalent("run flp-triangle?safe=off").status, 0, "what is given up is no fault");
}

#[test]
fn a_run_for_people_has_its_verdicts_and_a_table() {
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
fn what_was_not_measured_has_no_unit() {
    let run = bivalent(&format!("run {CALM}")).out;
    let row = run.lines().find(|line| line.starts_with("time to converge"));
    assert_eq!(row.map(|row| row.split_whitespace().last()), Some(Some("–")), "{run}");
}

#[test]
fn until_is_the_length_of_the_run() {
    let long = bivalent("run cap?mode=cp --until 6.5s --json").json();
    assert_eq!(long["until"], 6_500_000);
    assert_eq!(long["link"], "cap?v=1&mode=cp&len=6.5s");

    let short = bivalent("run cap --until 200ms --json");
    assert_eq!(short.json()["until"], 200_000);
    assert_eq!(short.json()["issues"][0]["key"], "len");
    expect![[r#"
        note: run length: "200ms" is below the minimum; it was set to 1 s.
    "#]]
    .assert_eq(&short.err);
}

#[test]
fn a_trace_has_a_line_an_event_in_order_of_time() {
    let trace = bivalent(&format!("run {PROOF_AP} --trace"));
    let second = |line: &str| line.split(' ').next().and_then(|at| at.parse::<f64>().ok());
    let times = trace.out.lines().map(|line| second(line).expect(line)).collect::<Vec<_>>();
    assert!(times.len() > 40 && times.is_sorted(), "{}", trace.out);
    assert!(trace.out.contains("\n0.4 network cut\n"), "{}", trace.out);
}

#[test]
fn histories_that_hold_in_each_form() {
    let holds = |words: &str| {
        let found = bivalent(&format!("judge tests/histories/{words} --json"));
        assert_eq!(
            (found.status, &found.json()["verdict"]),
            (0, &"linearizable".into()),
            "{words}"
        );
        found.json()
    };
    let edn = holds("kv-appends.edn --model kv --format jepsen-edn");
    assert_eq!(edn["order"][0]["text"], "append 0 \"b\"");
    holds("cas-timeout.log --model cas-register --format jepsen-log");
    let json = holds("register-concurrent.json --model register --format json");
    assert_eq!((&json["operations"], &json["witness"]), (&3.into(), &Value::Array(Vec::new())));
    let order = json["order"].as_array().expect("an order").iter().map(|op| &op["text"]);
    assert_eq!(order.collect::<Vec<_>>(), ["read nil", "write 1", "read 1"]);
}

#[test]
fn histories_that_do_not_hold_in_each_form() {
    let judged = |words: &str, want: &Expect| {
        let judged = bivalent(&format!("judge tests/histories/{words}"));
        assert_eq!((judged.status, judged.err.as_str()), (1, ""), "{words}");
        // How many steps a search takes is its own affair.
        let lines = judged.out.lines().filter(|line| !line.ends_with(" steps"));
        want.assert_eq(&lines.map(|line| format!("{line}\n")).collect::<String>());
    };
    judged(
        "register-stale.edn --model register",
        &expect![[r#"
            ✗ not linearizable
              The model is register.
              5 operations succeeded, 0 failed and 0 had an unknown outcome.
              The check skipped 1 nemesis event.

            These 3 operations contradict each other:
              process 0  write 4  lines 2 to 3    from 0.001 s to 0.009 s
              process 0  write 7  lines 5 to 8    from 0.012 s to 0.02 s
              process 2  read 4   lines 10 to 11  from 0.022 s to 0.023 s

            Why: process 2: read 4 (line 10) began after process 0: write 7 (line 5) had
            returned; process 0: write 7 (line 5) began after process 0: write 4 (line 2)
            had returned.

            Step by step: write 4 (line 2) gives the state 4, write 7 (line 5) gives the
            state 7; read 4 (line 10) cannot be placed anywhere in that order. Before line
            11, the history has a valid order. Faults active at the violation: partition
            (from line 4).
        "#]],
    );
    judged(
        "cas-twice.log --model cas-register",
        &expect![[r#"
            ✗ not linearizable
              The model is cas-register.
              4 operations succeeded, 0 failed and 0 had an unknown outcome.

            These 2 operations contradict each other:
              process 1  cas [1 2]  lines 3 to 5
              process 2  cas [1 3]  lines 4 to 7

            Why: no valid order exists for process 1: cas [1 2] (line 3), process 2: cas [1
            3] (line 4).

            Step by step: write 1 (line 1) gives the state 1, cas [1 2] (line 3) gives the
            state 2; cas [1 3] (line 4) cannot be placed anywhere in that order. Before line
            7, the history has a valid order.
        "#]],
    );
    judged(
        "kv-lost-append.json --model kv",
        &expect![[r#"
            ✗ not linearizable
              The model is kv.
              3 operations succeeded, 0 failed and 0 had an unknown outcome.

            These 2 operations contradict each other:
              process 0  append k "a"  lines 2 to 4  from 0.00001 s to 0.00002 s
              process 0  get k "b"     lines 6 to 7  from 0.00003 s to 0.000035 s

            Why: process 0: get k "b" (line 6) began after process 0: append k "a" (line 2)
            had returned.

            Step by step: append k "a" (line 2) gives the state k = "a"; get k "b" (line 6)
            cannot be placed anywhere in that order. Before line 7, the history has a valid
            order.
        "#]],
    );
}

#[test]
fn the_isolation_of_transactions_is_told() {
    let skew = "judge static/histories/list-append-write-skew.edn --model list-append";
    let found = bivalent(skew);
    let lines = found.out.lines().filter(|line| !line.ends_with(" steps"));
    expect![[r#"
        ✗ not strict-serializable
          The model is list-append.
          4 operations succeeded, 0 failed and 0 had an unknown outcome.

        Isolation:
          ✓ read-uncommitted
          ✓ strong-session-read-uncommitted
          ✓ strong-read-uncommitted
          ✓ read-committed
          ✓ strong-session-read-committed
          ✓ strong-read-committed
          ✓ read-atomic
          ✓ causal-without-sessions
          ✓ causal
          ✓ prefix
          ✓ parallel-snapshot-isolation
          ✓ snapshot-isolation
          ✓ strong-session-snapshot-isolation
          ✓ strong-snapshot-isolation
          ✗ repeatable-read
          ✗ serializable
          ✗ strong-session-serializable
          ✗ strict-serializable
          Anomalies: G2-item

        These 2 operations contradict each other:
          process 1  r shifts [1], r left-bob [], append left-alice 1  lines 4 to 6  from 0.009 s to 0.015 s
          process 2  r shifts [1], r left-alice [], append left-bob 1  lines 5 to 7  from 0.01 s to 0.017 s

        Why: G2-item: line 4 read left-bob before line 5 wrote 1 to it; line 5 read
        left-alice before line 4 wrote 1 to it.
    "#]].assert_eq(&lines.map(|line| format!("{line}\n")).collect::<String>());
    let status = |isolation: &str| bivalent(&format!("{skew} --isolation {isolation}")).status;
    assert_eq!((status("snapshot-isolation"), status("serializable")), (0, 1));
    let json = bivalent(&format!("{skew} --json")).json();
    assert_eq!(json["models"]["snapshot-isolation"], "holds");
    assert_eq!(json["anomalies"][0]["name"], "G2-item");
    assert_eq!(json["anomalies"][0]["cycle"][0]["line"], 4);
}

#[test]
fn a_witness_says_who_did_what_and_when() {
    let found = bivalent("judge tests/histories/register-stale.edn --model register --json").json();
    let read = &found["witness"][2];
    expect![[r#"
        {
          "end": "ok",
          "end_line": 11,
          "ended": 23000,
          "f": "read",
          "invoked": 22000,
          "line": 10,
          "process": 2,
          "text": "read 4",
          "value": "4"
        }"#]]
    .assert_eq(&serde_json::to_string_pretty(read).expect("JSON"));
    assert_eq!((&found["minimal"], &found["turned_line"]), (&true.into(), &11.into()));
}

#[test]
fn an_initial_value_can_explain_a_history() {
    let read = b"0 :invoke :read nil\n0 :ok :read 5\n";
    let refuted = call(&["judge", "-", "--model", "register"], read);
    assert_eq!(refuted.status, 1);
    assert!(refuted.out.contains("\n  1 operation, "), "{}", refuted.out);
    assert_eq!(call(&["judge", "-", "--model", "register", "--init", "5"], read).status, 0);
}

#[test]
fn a_history_without_operations_holds() {
    let empty = call(&["judge", "-", "--model", "register"], b"");
    assert_eq!(empty.status, 2);
    assert!(empty.out.contains("there was nothing to check"), "{}", empty.out);
}

#[test]
fn a_run_that_counts_deliveries_ends_after_so_many() {
    let run = bivalent("run bivalence?player=chance --until 24");
    assert_eq!(run.status, 0, "{}{}", run.out, run.err);
    assert!(run.out.contains("decided "), "{}", run.out);
}

#[test]
fn the_smallest_run_is_a_link_that_can_be_run() {
    let shrunk = bivalent("shrink cap?mode=ap&loss=5%&len=20s --verdict linearizable");
    assert_eq!(shrunk.status, 0, "{}", shrunk.err);
    assert!(shrunk.err.contains("Fault types: 1 (was 2)."), "{}", shrunk.err);
    assert_eq!(bivalent(&format!("run {} --verdict linearizable", shrunk.out.trim())).status, 1);
    let sound = bivalent("shrink cap?part=none");
    assert_eq!((sound.status, &*sound.out), (3, ""));
    assert!(sound.err.contains("no verdict is violated in this run"), "{}", sound.err);
}

/// What a link or a history says is others' text: it sets no terminal's title and clears no screen.
#[test]
fn control_characters_are_not_passed_on() {
    let run = bivalent("run cap?%1b]0;owned%07x=1&len=1s");
    let history = "{:process 0 :type :invoke :f :write :key \"\u{1b}[2J\" :value 1}";
    let judged = call(&["judge", "-", "--model", "register"], history.as_bytes());
    for text in [run.out, run.err, judged.out] {
        assert!(!text.contains(['\u{1b}', '\u{7}']), "{text:?}");
    }
}

/// Hours of a sweep are not lost when the machine wants its cores back.
#[cfg(unix)]
#[test]
#[ignore = "slow: cargo xtask test"]
fn a_sweep_that_is_interrupted_tells_what_is_done() {
    let mut sweep = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let sweep = sweep.args(["sweep", "cap?len=2s", "--seeds", "0..100000", "--csv"]);
    let sweep = sweep.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it starts");
    std::thread::sleep(std::time::Duration::from_secs(3));
    // Twice, as `timeout` does: it signals the program and its group.
    let sweep_id = sweep.id().to_string();
    let killed = Command::new("kill").args([&sweep_id, &sweep_id]).status().expect("kill is there");
    assert!(killed.success());
    let done = sweep.wait_with_output().expect("it ends");
    let (out, err) = (String::from_utf8_lossy(&done.stdout), String::from_utf8_lossy(&done.stderr));
    assert_eq!((done.status.code(), out.lines().count()), (Some(2), 2), "{out}{err}");
    assert!(err.contains("interrupted after "), "{err}");
}

#[test]
fn no_help_shows_an_escape() {
    for page in ["docs/command-line.md", "docs/diagrams.md", "docs/model-checking.md"] {
        let text = fs::read_to_string(root().join(page)).expect(page);
        assert!(!text.contains("\\u{"), "{page}: an escape in a doc comment is not interpreted");
    }
}

#[test]
fn a_spent_budget_is_no_verdict() {
    let spent = bivalent("judge tests/histories/cas-twice.log --model cas-register --budget 0s");
    assert_eq!(spent.status, 2);
    expect![[r#"
        ? unknown
          4 operations, 0 steps
          The search reached its time limit of 0 s.
          The model is cas-register.
          4 operations succeeded, 0 failed and 0 had an unknown outcome.
    "#]]
    .assert_eq(&spent.out);
}

#[test]
fn a_moment_is_drawn_in_either_theme() {
    let cluster =
        |words: &str| bivalent(&format!("render {words} --size 640x360 --view cluster")).out;
    let light = cluster("cap --at 2.2s --theme light");
    assert!(light.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"640\""));
    assert!(!light.contains("var(--"), "it has colours of its own");
    let dark = cluster("cap --at 2.2s --theme dark");
    assert_ne!(light, dark);
    assert_eq!(dark, cluster("cap?t=2.2 --theme dark"));
    assert_ne!(dark, cluster("cap --at 0.5s --theme dark"));
    // The moment of a link is met however many events come before it.
    let many = "partitions?n=9&hb=10ms&len=9s";
    assert_eq!(cluster(&format!("{many}&t=8")), cluster(&format!("{many} --at 8s")));

    let file = folder("render").join("x.svg");
    let name = file.to_str().expect("text");
    assert_eq!(call(&["render", "cap", "-o", name], b"").status, 0);
    let auto = fs::read_to_string(file).expect("a picture");
    assert!(auto.contains("@media (prefers-color-scheme:dark)") && auto.contains("width=\"640\""));
}

#[test]
fn a_picture_says_which_link_replays_it() {
    let draw = |link: &str| bivalent(&format!("render {link} --view cluster")).out;
    let permalink = bivalent("run cap --json").json()["permalink"].clone();
    let fp = permalink.as_str().and_then(|link| link.strip_prefix("cap?v=1&fp=")).expect("fp");
    let own = draw("cap?n=5&t=1");
    assert!(
        own.contains(&format!(">cap?v=1&amp;t=1&amp;fp={fp}</text>")) && !own.contains("<a "),
        "{own}"
    );
    let site = draw("https://example.org/atlas/cap/index.html?t=1#part");
    let address = format!("https://example.org/atlas/cap/?v=1&amp;t=1&amp;fp={fp}");
    for place in [format!("<a href=\"{address}\">"), format!(">{address}</text>")] {
        assert!(site.contains(&place), "{place} is not in {site}");
    }
    // Of one that is too long three lines are printed, and the file has all of it.
    let crashes = (0..200).map(|at| format!("xA@0.{at:03},rA@0.{at:03}5"));
    let long = draw(&format!("cap?t=1&ev={}", crashes.collect::<Vec<_>>().join(",")));
    assert!(long.contains("…</text>") && long.contains("rA@0.1995&amp;t=1&amp;fp="), "{long}");

    let file = folder("signed").join("x.png");
    assert_eq!(bivalent(&format!("render cap?t=1 -o {}", file.display())).status, 0);
    let text = "Description\0\0\0\0\0cap?v=1&t=1";
    let png = fs::read(file).expect("a picture");
    assert!(png.windows(text.len()).any(|part| part == text.as_bytes()), "nothing in the file");
}

#[test]
fn a_moment_is_drawn_in_pixels() {
    let file = folder("pixels").join("x.png");
    let name = file.to_str().expect("text");
    let draw = |words: &str| {
        let line = format!("render cap --view cluster --size 320x240 {words} -o {name}");
        assert_eq!(bivalent(&line).status, 0, "{line}");
        pixels(&file)
    };
    let plain = draw("");
    assert_eq!((plain.width(), plain.height()), (320, 240));
    assert!(
        plain.data() == draw("--theme light").data(),
        "a file has no reader's system to follow"
    );
    assert!(plain.data() != draw("--theme dark").data());
    let double = draw("--scale 2.5");
    assert_eq!((double.width(), double.height()), (800, 600));
}

#[test]
fn a_trace_is_written_for_programs_too() {
    let trace = |form: &str| bivalent(&format!("run {PROOF_AP} --trace{form}")).out;
    let (text, json) = (trace(""), trace("=json"));
    assert_eq!(text, trace("=text"));
    for (plain, line) in text.lines().zip(json.lines()) {
        let event: Value = serde_json::from_str(line).expect(line);
        let (at, words) = plain.split_once(' ').expect(plain);
        let seconds = event["at"].as_u64().expect(line) as f64 / 1e6;
        assert_eq!((format!("{seconds}"), &event["text"]), (at.to_owned(), &Value::from(words)));
    }
    assert_eq!(text.lines().count(), json.lines().count());
    let head = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";
    assert!(trace("=shiviz").starts_with(head), "{}", trace("=shiviz"));
}

#[test]
fn a_history_is_judged_outside_as_it_was_in_the_run() {
    for (link, status) in [("cap?mode=ap&len=6s", 1), ("cap?mode=cp&len=6s", 0)] {
        let run = ["run", link, "--verdict", "linearizable"];
        assert_eq!(call(&run, b"").status, status, "{link}");
        for format in ["edn", "json", "csv"] {
            let written = call(&[&run[..], &["--history", format]].concat(), b"");
            let judge = ["judge", "-", "--model", "register"];
            let judged = call(&judge, written.out.as_bytes());
            assert_eq!(judged.status, status, "{link} as {format}: {}{}", judged.out, judged.err);
        }
        let csv = call(&[&run[..], &["--history", "csv"]].concat(), b"").out;
        assert!(csv.starts_with("time_us,process,type,f,key,value\n"), "{csv}");
        assert!(csv.contains(",ok,write,x,"), "{csv}");
    }
}

/// A PNG's pixels.
fn pixels(file: &Path) -> resvg::tiny_skia::Pixmap {
    resvg::tiny_skia::Pixmap::load_png(file).expect("a PNG")
}

#[test]
fn the_diagrams_are_listed() {
    let list = bivalent("list --json").json();
    let ids = list.as_array().expect("an array").iter().map(|entry| entry["id"].as_str());
    let known = diagrams::ENTRIES.iter().map(|entry| Some(entry.id));
    assert!(ids.eq(known), "{list}");
    let list = bivalent("list").out;
    for entry in diagrams::ENTRIES {
        let line = format!("{:>2}  {}  {}\n", entry.number, entry.id, entry.title);
        assert!(list.contains(&line), "{list}");
    }
}

#[test]
fn every_command_has_help_with_an_example() {
    let overview = bivalent("--help");
    assert_eq!(overview.status, 0);
    for command in ["list", "run", "judge", "explore", "quorum", "render", "site", "docs"] {
        assert!(overview.out.contains(&format!("\n  {command} ")), "{}", overview.out);
        let help = bivalent(&format!("{command} --help"));
        assert_eq!((help.status, help.err.as_str()), (0, ""));
        assert!(help.out.contains(&format!("Usage: bivalent {command}")), "{}", help.out);
        assert!(help.out.contains("\nExample"), "{}", help.out);
        assert!(help.out.lines().all(|line| line.chars().count() <= 100), "{}", help.out);
        assert_eq!(bivalent(&format!("help {command}")).out, help.out);
    }
}

#[test]
fn a_garbled_link_gives_the_nearest_run_and_says_so() {
    let run = bivalent("run cap?n=400&mode=both&colour=red&ev=xZ9@1,h@0.5&seed=7");
    assert!(run.status < 3);
    expect![[r#"
        note: replicas: "400" is above the maximum; it was set to 101 replicas.
        note: during a partition: "both" is not one of cp, ap; it stays available (AP).
        note: There is no parameter "colour", so it was ignored.
        note: "xZ9" names a process that is not there: left out.
    "#]]
    .assert_eq(&run.err);
}

/// Calls that cannot be carried out; what is said to each stands in bad_input.txt.
const BAD_LINES: [&str; 42] = [
    "",
    "rnu cap",
    "run",
    "run cpa?n=5",
    "run paxos",
    "run n=5",
    "run cap cap",
    "run cap --until",
    "run cap --until -5s",
    "run cap --until soon",
    "run cap --utnil 20s",
    "run cap --until 2000min",
    "run cap --json --trace",
    "run cap --history xml",
    "run cap --trace=xml",
    "run cap --verdict linearisable",
    "run cap --colour",
    "render cap --at 99s",
    "render cap --size 10x10",
    "render cap --size 99999999999x1",
    "render cap --theme sepia",
    "render cap --view clutser",
    "render cap -o x.jpg",
    "render cap --scale 2",
    "render cap --scale 0 -o x.png",
    "render cap --scale NaN -o x.png",
    "render cap --scale 9 --size 8192x200 -o x.png",
    "render cap -o no/such/folder/x.svg",
    "judge",
    "judge tests/histories/register-stale.edn --model queue",
    "judge tests/histories/register-stale.edn --model mutex",
    "judge tests/histories/register-stale.edn --model register --init {",
    "judge tests/histories/register-stale.edn --model register --budget -1s",
    "judge tests/histories/register-stale.edn --model register --format xml",
    "judge tests/histories/register-stale.edn --model register --format json",
    "judge no-such-file --model register",
    "judge tests --model register",
    "run bivalence --until 20s",
    "render cap -o x.png --size 8192x8192 --scale 2",
    "site no-such-folder",
    "site dist --base example.org",
    "site",
];

#[test]
fn bad_input_is_said_plainly() {
    let said = |line: &str| {
        let bad = bivalent(line);
        assert_eq!((bad.status, bad.out.as_str()), (3, ""), "{line}");
        format!("$ {line}\n{}", bad.err)
    };
    let all = BAD_LINES.map(said).concat();
    expect_file!["bad_input.txt"].assert_eq(&all);
}

#[test]
fn a_bad_line_is_named() {
    let named = |input: &[u8]| {
        let bad = call(&["judge", "-", "--model", "register"], input);
        assert_eq!((bad.status, bad.out.as_str()), (3, ""));
        bad.err
    };
    expect![[r#"
        bivalent: standard input:3:1: process 1 completes read without having invoked it
    "#]]
    .assert_eq(&named(b"0 :invoke :write 1\n0 :ok :write 1\n1 :ok :read 1\n"));
    expect![[r#"
        bivalent: standard input:2:9: expected ':' after "type"
    "#]]
    .assert_eq(&named(b"{\"process\": 0,\n \"type\" \"ok\"}"));
    expect![[r#"
        bivalent: standard input: line 2 has an invalid or incomplete UTF-16 or UTF-32 character
    "#]]
    .assert_eq(&named(b"\xff\xfe0\0\n\0\0\xd8"));
}

#[test]
fn the_theorem_is_explored() {
    let found = bivalent("explore ben-or --json");
    assert_eq!(found.status, 1, "a fair run never decides");
    let found = found.json();
    let numbers = ["states", "edges", "depth", "decided", "deadlocks"].map(|key| &found[key]);
    assert_eq!(numbers.map(|number| number.as_u64().expect("a number")), [980, 2514, 12, 282, 0]);
    let valency = serde_json::json!({
        "zero": 570, "one": 194, "bivalent": 216, "undecidable": 0, "unknown": 0
    });
    assert_eq!(found["valency"], valency);
    assert_eq!(found["initial"]["110"], "bivalent");
    assert_eq!(
        found["holds"],
        serde_json::json!(["agreement", "a decision stays possible", "validity"])
    );
    assert_eq!(found["violations"][0]["property"], "every fair run decides");
    assert_eq!(found["violations"][0]["cycle"], 1);
    assert!(found["seconds"].as_f64().expect("a number") >= 0.0);
}

#[test]
fn a_search_that_is_cut_says_what_it_cannot_say() {
    let cut = bivalent("explore paxos ballots=2 --budget 1000");
    assert_eq!(cut.status, 2);
    assert!(
        cut.out.contains("? agreement") && cut.out.contains("ended at its budget of 1000 states")
    );
    assert!(cut.err.is_empty(), "progress is for terminals: {}", cut.err);
    assert_eq!(bivalent("explore two-phase-commit rms=3").status, 0);
    assert_eq!(bivalent("explore flood-set n=3 f=1 rounds=1 --json").json()["violating"], 6);
}

#[test]
fn a_model_that_cannot_be_explored_is_explained() {
    let cases = [
        ("explore", "the following required arguments were not provided:\n  <MODEL>"),
        ("explore benor", "unknown model \"benor\": did you mean \"ben-or\"?"),
        (
            "explore ben-or coins=zero",
            "ben-or has no key \"coins\"; expected one of n, f, coin, crash, until",
        ),
        (
            "explore two-phase-commit rms=0",
            "two-phase-commit: invalid value \"0\" for rms; expected 1..9",
        ),
        ("explore ben-or --budget many", "invalid value 'many' for '--budget <N>'"),
    ];
    for (line, message) in cases {
        let called = bivalent(line);
        assert_eq!((called.status, called.out.as_str()), (3, ""), "{line}");
        assert!(called.err.contains(message), "{line}: {}", called.err);
    }
    let listed = bivalent("explore --list").out;
    let models = ["ben-or", "wait-all", "paxos", "two-phase-commit", "flood-set", "dolev-strong"];
    assert!(models.iter().all(|name| listed.lines().any(|line| line == *name)), "{listed}");
}
