//! `bivalent sweep` and `bivalent merge`.

use crate::call::{Output, bivalent, folder};
use expect_test::{expect, expect_file};
use serde_json::Value;
use std::fs;
use std::path::Path;

/// Returns the output of a call, which must succeed without warnings.
fn stdout_of(line: &str) -> String {
    let Output { status, out, err } = bivalent(line);
    assert_eq!((status, err.as_str()), (0, ""), "{line}");
    out
}

/// Runs a sweep as `count` shards, and returns the paths of their files.
fn write_shards(sweep: &str, count: usize, folder: &Path) -> Vec<String> {
    let write_shard = |index| {
        let file = folder.join(format!("{index}.json"));
        fs::write(&file, stdout_of(&format!("{sweep} --shard {index}/{count}"))).expect("written");
        file.to_str().expect("text").to_owned()
    };
    (0..count).map(write_shard).collect()
}

const GRID: &str = "sweep cap?v=2&len=2s --seeds 0..6 --vary mode=cp,ap --vary n=3,5";

#[test]
fn a_sweep_prints_one_table_per_setting() {
    let table = stdout_of(&format!("{GRID} --readout reads,p99,terms"));
    expect_file!["sweep.txt"].assert_eq(&table);
}

#[test]
fn the_statistics_match_the_individual_runs() {
    let sweep: Value = serde_json::from_str(&stdout_of(&format!("{GRID} --json"))).expect("JSON");
    let rows = sweep["rows"].as_array().expect("rows");
    let settings = rows.iter().map(|row| row["setting"].to_string()).collect::<Vec<_>>();
    let (cp3, cp5) = (r#"{"mode":"cp","n":"3"}"#, r#"{"mode":"cp","n":"5"}"#);
    let (ap3, ap5) = (r#"{"mode":"ap","n":"3"}"#, r#"{"mode":"ap","n":"5"}"#);
    assert_eq!(settings, [cp3, cp5, ap3, ap5]);

    let mut reads: Vec<f64> = Vec::new();
    let mut violated = 0;
    for seed in 0..6 {
        let out =
            bivalent(&format!("run cap?example=none&len=2s&mode=ap&n=5&seed={seed} --json")).out;
        let run: Value = serde_json::from_str(&out).expect("JSON");
        let metrics = run["readout"].as_array().expect("metrics");
        let value = metrics.iter().find(|metric| metric["id"] == "reads").expect("reads");
        reads.push(value["value"].as_f64().expect("a number"));
        violated += u64::from(run["verdicts"][0]["verdict"] == "violated");
    }
    let row = &rows[3];
    let summary = row["readout"].as_array().expect("metrics");
    let summary = summary.iter().find(|metric| metric["id"] == "reads").expect("reads");
    let mean = reads.iter().sum::<f64>() / 6.0;
    assert!((summary["mean"].as_f64().expect("a number") - mean).abs() < 0.001, "{summary}");
    reads.sort_by(f64::total_cmp);
    assert_eq!((&summary["n"], &summary["p50"].as_f64()), (&6.into(), &Some(reads[2])));
    assert_eq!(summary["p99"].as_f64(), Some(reads[5]));
    assert_eq!((&row["verdicts"][0]["violated"], &row["n"]), (&violated.into(), &6.into()));
}

#[test]
fn the_worst_run_has_a_link_that_replays_it() {
    let worst = |options: &str| {
        let sweep = stdout_of(&format!("sweep cap?v=2&len=2s --seeds 0..6 {options} --json"));
        let sweep: Value = serde_json::from_str(&sweep).expect("JSON");
        sweep["rows"][0]["worst"].clone()
    };
    let (by_verdict, largest, smallest) =
        (worst(""), worst("--worst reads"), worst("--worst reads:min"));
    assert_eq!(by_verdict["found"], "violated");
    let status = bivalent(&format!(
        "run {} --verdict linearizable",
        by_verdict["link"].as_str().expect("a link")
    ))
    .status;
    assert_eq!(status, 1);
    let number = |worst: &Value| worst["value"].as_f64();
    assert!(number(&smallest).expect("a number") < number(&largest).expect("a number"));
    for worst in [&by_verdict, &largest, &smallest] {
        let link = worst["link"].as_str().expect("a link");
        assert!(link.ends_with(&format!("seed={}", worst["seed"])), "{link}");
    }
}

#[test]
fn each_setting_and_seed_is_the_run_that_the_command_run_gives() {
    for (link, key, values) in [
        ("evidence?example=none", "lat", "20ms,30ms"),
        ("evidence?jitter=20%", "lat", "20ms,30ms"),
        ("cap?mode=cp", "lat", "40ms,300ms"),
        ("cap?v=2&example=three-replicas&mode=cp", "lat", "40ms,300ms"),
        ("guardian?on=off", "guard", "vote,fencing"),
    ] {
        for seed in 0..3 {
            let line = format!("sweep {link} --seeds {seed}..{} --vary {key}={values}", seed + 1);
            let sweep = bivalent(&format!("{line} --json")).json();
            for (index, value) in values.split(',').enumerate() {
                let run = bivalent(&format!("run {link}&{key}={value}&seed={seed} --json")).json();
                let (row, verdict) = (&sweep["rows"][index], &run["verdicts"][0]);
                let counts = row["verdicts"].as_array().expect(&line).iter();
                let mut counts = counts.filter(|it| it["id"] == verdict["id"]);
                let status = verdict["verdict"].as_str().expect("a status");
                assert_eq!(counts.next().expect(&line)[status], 1, "{line}");
                if let Some(worst) = row.get("worst") {
                    assert_eq!(worst["link"], run["link"], "{line}");
                }
            }
        }
    }
}

#[test]
fn a_bare_id_sweeps_its_start_and_a_version_sweeps_the_defaults() {
    let violated = |link: &str| {
        let sweep = bivalent(&format!("sweep {link} --seeds 0..20 --json")).json();
        sweep["rows"][0]["verdicts"][0]["violated"].as_u64().expect("a count")
    };
    assert_eq!((violated("evidence"), violated("evidence?v=2")), (20, 0));
    let reads = bivalent("sweep cap --seeds 0..4 --readout reads --json").json();
    assert_eq!(reads["rows"][0]["readout"][0]["mean"], 1.0);
}

#[test]
fn a_setting_is_refused_where_its_run_would_be() {
    for (line, part) in [
        ("sweep cap?t=soon --seeds 0..1", "soon"),
        ("sweep cap?example=none&homes=A.B --seeds 0..1 --vary clients=2,3", "replace clients=3"),
        ("sweep evidence-cost?kind=ring --seeds 0..1", "view=lanes"),
    ] {
        let output = bivalent(line);
        assert!(output.status == 3 && output.err.contains(part), "{line}: {}", output.err);
    }
}

#[test]
fn a_shard_has_the_permalink_of_a_run_whose_seed_has_stretched_its_script() {
    let sweep = "sweep cap?mode=cp&lat=300ms&jitter=50% --seeds 0..6";
    let files = write_shards(sweep, 2, &folder("stretched"));
    let shard: Value =
        serde_json::from_str(&fs::read_to_string(&files[0]).expect("a shard")).expect("JSON");
    assert!(shard["runs"][0][3].as_str().is_some_and(|it| it.starts_with("cap?v=2")), "{shard}");
    let merged = stdout_of(&format!("merge {} --worst p99 --json", files.join(" ")));
    assert_eq!(merged, stdout_of(&format!("{sweep} --worst p99 --json")));
}

#[test]
fn copies_follows_a_varied_cluster_size_unless_the_link_sets_it() {
    for (link, copies) in
        [("cap?v=2&n=3", "7"), ("cap?v=2&n=3&copies=3", "3"), ("cap?v=1&n=3", "3")]
    {
        let sweep = bivalent(&format!("sweep {link}&len=1s --seeds 0..1 --vary n=7 --json")).json();
        let (figure, _) =
            lab::open::link(sweep["rows"][0]["link"].as_str().expect(link)).expect(link);
        assert_eq!(figure.param_value("copies").as_deref(), Some(copies), "{link}");
    }
}

#[test]
fn merged_shards_equal_the_unsharded_sweep() {
    let files =
        write_shards(GRID, 5, &folder("parts")).into_iter().rev().collect::<Vec<_>>().join(" ");
    for options in ["", "--json", "--csv", "--csv --readout terms,p50 --worst p99"] {
        let whole = stdout_of(&format!("{GRID} {options}"));
        assert!(whole == stdout_of(&format!("merge {files} {options}")), "{options}");
    }
    let more_shards_than_runs =
        write_shards("sweep cap?v=2&len=1s --seeds 3..5", 3, &folder("few")).join(" ");
    let whole = stdout_of("sweep cap?v=2&len=1s --seeds 3..5");
    assert_eq!(whole, stdout_of(&format!("merge {more_shards_than_runs}")));
}

#[test]
fn missing_duplicate_mismatched_or_damaged_shards_are_rejected() {
    let folder = folder("refused");
    let files = write_shards("sweep cap?v=2&len=1s --seeds 0..4", 2, &folder);
    let other = folder.join("other");
    fs::create_dir(&other).expect("a folder");
    let others = write_shards("sweep cap?v=2&len=1s&n=7 --seeds 0..4", 2, &other);
    let garbled = folder.join("garbled.json");
    let text = fs::read_to_string(&files[1]).expect("a shard");
    fs::write(&garbled, text.replace("\"runs\":[[1,", "\"runs\":[[99,")).expect("written");
    let truncated = folder.join("cut.json");
    fs::write(&truncated, &text[..text.len() / 2]).expect("written");
    let folder_name = folder.to_str().expect("text");
    let refused = |line: &str| {
        let Output { status, out, err } = bivalent(line);
        assert_eq!((status, out.as_str()), (3, ""), "{line}");
        format!("$ {line}\n{err}").replace(folder_name, "DIR")
    };
    let (first, second) = (&files[0], &files[1]);
    let transcript = [
        refused(&format!("merge {first}")),
        refused(&format!("merge {first} {second} {second}")),
        refused(&format!("merge {first} {}", others[1])),
        refused(&format!("merge {first} {}", garbled.display())),
        refused(&format!("merge {}", truncated.display())),
        refused(&format!("merge {first} {second} --readout terms")),
    ];
    expect_file!["sweep_refused.txt"].assert_eq(&transcript.concat());
}

#[test]
fn invalid_arguments_give_status_3_and_a_message() {
    let lines = [
        "sweep",
        "sweep cap",
        "sweep cpa --seeds 0..5",
        "sweep cap --seeds 5",
        "sweep cap --seeds -3..5",
        "sweep cap --seeds 5..5",
        "sweep cap --seeds 9..5",
        "sweep cap --seeds 0..99999999999999999999",
        "sweep cap --seeds 0..9007199254740991",
        "sweep cap --seeds 0..1000 --vary n=3,5,7 --vary et=20ms,30ms,40ms,50ms --vary lat=1ms,2ms,3ms,4ms,5ms,6ms,7ms,8ms,9ms --vary clients=1,2,3,4,5,6,7,8 --vary keys=1,2",
        "sweep cap --seeds 0..5 --vary n",
        "sweep cap --seeds 0..5 --vary n=",
        "sweep cap --seeds 0..5 --vary n=3,,5",
        "sweep cap --seeds 0..5 --vary n=3,many",
        "sweep cap --seeds 0..5 --vary n=3,400",
        "sweep cap --seeds 0..5 --vary n=3,3",
        "sweep cap --seeds 0..5 --vary n=3 --vary n=5",
        "sweep cap --seeds 0..5 --vary colour=red,blue",
        "sweep cap --seeds 0..5 --vary lst=1ms",
        "sweep cap --seeds 0..5 --vary seed=1,2",
        "sweep cap --seeds 0..5 --readout",
        "sweep cap --seeds 0..5 --readout latency",
        "sweep cap --seeds 0..5 --readout terms",
        "sweep cap --seeds 0..5 --worst linearisable",
        "sweep cap --seeds 0..5 --worst linearizable:min",
        "sweep cap --seeds 0..5 --csv --json",
        "sweep cap --seeds 0..5 --shard 8/8",
        "sweep cap --seeds 0..5 --shard 1",
        "sweep cap --seeds 0..5 --shard 0/2 --csv",
        "sweep cap --seeds 0..5 --until 2000min",
        "merge",
        "merge no-such-file",
    ];
    let transcript = |line: &&str| {
        let Output { status, out, err } = bivalent(line);
        assert_eq!((status, out.as_str()), (3, ""), "{line}");
        format!("$ {line}\n{err}")
    };
    expect_file!["sweep_bad_input.txt"]
        .assert_eq(&lines.iter().map(transcript).collect::<String>());
}

#[test]
fn a_run_without_a_metric_value_still_counts_towards_the_verdicts() {
    let sweep =
        "sweep cap?v=2&mode=cp&part=none --seeds 0..3 --until 1s --readout leaderless --csv";
    expect![[r#"
        n,leaderless.n,leaderless.mean,leaderless.ci95,leaderless.p50,leaderless.p99,linearizable.holds,linearizable.violated,linearizable.unknown,available.holds,available.violated,available.unknown,election-safety.holds,election-safety.violated,election-safety.unknown,log-safety.holds,log-safety.violated,log-safety.unknown,no-lost-write.holds,no-lost-write.violated,no-lost-write.unknown,converged.holds,converged.violated,converged.unknown,worst
        3,0,,,,,3,0,0,3,0,0,3,0,0,3,0,0,3,0,0,0,0,3,cap?v=2&mode=cp&part=none&len=1s&seed=0
    "#]]
    .assert_eq(&stdout_of(sweep));
}

#[test]
fn both_commands_have_help_with_an_example() {
    for command in ["sweep", "merge"] {
        let help = stdout_of(&format!("{command} --help"));
        assert!(help.contains(&format!("Usage: bivalent {command}")), "{help}");
        assert!(help.contains("\nExample"), "{help}");
        assert!(help.lines().all(|line| line.chars().count() <= 100), "{help}");
    }
}

/// A sweep may run for hours, so a termination signal must not discard its results.
#[cfg(unix)]
#[test]
#[ignore = "slow: cargo xtask test"]
fn an_interrupted_sweep_prints_its_completed_runs() {
    use std::io::{BufRead, BufReader, Read};
    use std::process::{Command, Stdio};

    let mut sweep = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let sweep = sweep.args(["sweep", "cap?v=2&len=2s", "--seeds", "0..100000", "--csv"]);
    sweep.env("BIVALENT_PROGRESS_MS", "0").stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut sweep = sweep.spawn().expect("the sweep starts");
    // The first progress report shows that the sweep handles signals and has completed a run.
    let mut stderr = BufReader::new(sweep.stderr.take().expect("a pipe"));
    let mut err = String::new();
    stderr.read_line(&mut err).expect("a progress report");
    // The signal is sent twice, because `timeout` signals both the program and its process group.
    let sweep_id = sweep.id().to_string();
    let killed = Command::new("kill").args([&sweep_id, &sweep_id]).status().expect("kill runs");
    assert!(killed.success());
    // The two lines on stdout fit in their pipe, so reading stderr first cannot block the sweep.
    stderr.read_to_string(&mut err).expect("text");
    let output = sweep.wait_with_output().expect("the sweep ends");
    let out = String::from_utf8_lossy(&output.stdout);
    assert!(err.starts_with("Simulating the runs: 1 of 100000\n"), "{err}");
    assert_eq!((output.status.code(), out.lines().count()), (Some(2), 2), "{out}{err}");
    assert!(err.contains("interrupted after "), "{err}");
}
