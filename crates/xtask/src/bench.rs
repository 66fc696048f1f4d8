//! Runs the benchmarks and compares each result with its goal.

use crate::built;
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::fs;
use std::process::Stdio;
use std::time::Instant;
use xtask::engine::Engine;
use xtask::tools::{self, Requirement, command};

/// The benchmarks that have a goal: the name, the better direction, and the goal in the benchmark's
/// unit.
const GOALS: &[(&str, GoalDirection, f64)] = &[
    ("browser: deliveries", GoalDirection::More, 3_000_000.0),
    ("browser: deliveries with rewind", GoalDirection::More, 1_500_000.0),
    ("four times the run, worst diagram", GoalDirection::Less, 5.0),
    ("history", GoalDirection::Less, 4.0),
    ("seek p95, native", GoalDirection::Less, 4.0),
    ("judge 1000 operations", GoalDirection::Less, 50.0),
    ("judge 2000 operations of sessions", GoalDirection::Less, 5.0),
    ("judge 10,000 transactions", GoalDirection::Less, 1.0),
    ("judge 100,000 transactions", GoalDirection::Less, 15.0),
    ("judge 100,000 transactions, memory", GoalDirection::Less, 1.0),
    ("import 1,000,000 register operations", GoalDirection::Less, 2.0),
    ("judge 1,000,000 register operations", GoalDirection::Less, 300.0),
    ("refute 1,000,000 register operations", GoalDirection::Less, 300.0),
    ("transactions, slowest shape", GoalDirection::Less, 0.6),
    ("ten times the transactions, worst shape", GoalDirection::Less, 15.0),
    ("judge a store, 10 clients", GoalDirection::Less, 5.0),
    ("judge a store, 50 clients", GoalDirection::Less, 300.0),
    ("browser: events, judged, with rewind", GoalDirection::More, 1_500_000.0),
    ("browser: seek p95", GoalDirection::Less, 4.0),
    ("browser: frame p95", GoalDirection::Less, 8.0),
    ("browser: first picture", GoalDirection::Less, 150.0),
    ("browser: first live frame", GoalDirection::Less, 400.0),
    ("page: first picture, worst page", GoalDirection::Less, 1_000.0),
    ("page: live, worst page", GoalDirection::Less, 2_000.0),
    ("page: frame p95, worst page", GoalDirection::Less, 8.0),
    ("page: slider p95, worst page", GoalDirection::Less, 50.0),
    ("page: coarse curves, worst page", GoalDirection::Less, 500.0),
    ("page: final curves, worst page", GoalDirection::Less, 3_000.0),
    ("element: still", GoalDirection::Less, 150.0),
    ("element: live", GoalDirection::Less, 400.0),
    ("element: script in a frame p95, computing", GoalDirection::Less, 4.0),
    ("element: script in a frame p95, playing", GoalDirection::Less, 4.0),
    ("element: script out of sight", GoalDirection::Less, 0.0),
    ("chapter: first paint", GoalDirection::Less, 200.0),
    ("chapter: a stop is live", GoalDirection::Less, 400.0),
    ("compare: frame p95", GoalDirection::Less, 12.0),
    ("chapter: over the wire", GoalDirection::Less, 1_200.0),
    ("chapter: script in a frame p95", GoalDirection::Less, 4.0),
    ("social previews of all pages", GoalDirection::Less, 5.0),
    ("load of 16 nodes", GoalDirection::Less, 20.0),
    ("staleness, 100,000 trials", GoalDirection::Less, 200.0),
    ("explored, native", GoalDirection::More, 1_000_000.0),
    ("explored, bytes", GoalDirection::Less, 100.0),
    ("explored with symmetry, two cores", GoalDirection::More, 2_400_000.0),
    ("explored with symmetry, bytes", GoalDirection::Less, 40.0),
    ("browser: explored", GoalDirection::More, 500_000.0),
    ("browser: explored, bytes", GoalDirection::Less, 100.0),
    ("browser: the theorem's graph, coloured", GoalDirection::Less, 50.0),
    ("browser: script in a frame p95, exploring", GoalDirection::Less, 16.7),
    ("browser: first live frame, bivalence", GoalDirection::Less, 400.0),
    ("browser: 4 MB over TCP and QUIC, p95", GoalDirection::Less, 100.0),
    ("browser: frame of packets p95", GoalDirection::Less, 8.0),
    ("browser: sweep of 10,000", GoalDirection::Less, 5.0),
    ("browser: frame of PBFT among 100 p95", GoalDirection::Less, 8.0),
    ("browser: frame of HotStuff among 100 p95", GoalDirection::Less, 8.0),
    ("browser: 10,000 attacks in a worker", GoalDirection::Less, 1.0),
    ("browser: first live frame, layers", GoalDirection::Less, 400.0),
    ("browser: runs beside latency", GoalDirection::Less, 300.0),
    ("browser: runs beside pacelc", GoalDirection::Less, 150.0),
    ("browser: frame of latency p95", GoalDirection::Less, 8.0),
    ("browser: frame of pacelc p95", GoalDirection::Less, 8.0),
    ("browser: frame of quorums p95", GoalDirection::Less, 8.0),
    ("browser: frame of frontier p95", GoalDirection::Less, 8.0),
    ("browser: first live frame, latency", GoalDirection::Less, 400.0),
    ("browser: first live frame, pacelc", GoalDirection::Less, 400.0),
    ("browser: first live frame, quorums", GoalDirection::Less, 400.0),
    ("browser: first live frame, frontier", GoalDirection::Less, 400.0),
    ("browser: seek in evidence p95", GoalDirection::Less, 4.0),
    ("browser: frame of evidence p95", GoalDirection::Less, 8.0),
    ("browser: evidence remeasured", GoalDirection::Less, 300.0),
    ("browser: violation found, slowest", GoalDirection::Less, 2.0),
    ("browser: violation shrunk, slowest", GoalDirection::Less, 3.0),
    ("browser: first frontier", GoalDirection::Less, 1.0),
    ("browser: 2,000 designs", GoalDirection::Less, 10.0),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum GoalDirection {
    More,
    Less,
}

/// Runs the benchmarks natively and in Chromium, prints a table, and writes target/bench.json.
pub(crate) fn run() -> Result<()> {
    built()?;
    tools::install(&[Requirement::Browser(Engine::Chromium)])?;
    println!("measuring natively ...");
    let mut figures = measured("suite", &["--release", "--example", "bench_native"])?;
    figures.extend(measured("check", &["--release", "--example", "bench"])?);
    figures.extend(measured("check", &["--release", "--example", "bench_transactions"])?);
    figures.extend(measured("suite", &["--release", "--example", "bench_scaling"])?);
    figures.push(previews()?);
    xtask::site::build_bench()?;
    println!("measuring in Chromium ...");
    figures.extend(measured("suite", &["--example", "bench_browser"])?);
    figures.extend(measured("suite", &["--example", "bench_pages"])?);
    figures.extend(measured("suite", &["--example", "bench_element"])?);
    // The site is again what its sources make.
    fs::remove_dir_all(xtask::site::dist().join("bench"))?;
    println!("\n{:<40} {:>14} {:<14} goal", "figure", "measured", "unit");
    for figure in &figures {
        println!("{}", row(figure));
    }
    let file = xtask::root().join("target/bench.json");
    fs::write(&file, serde_json::to_string_pretty(&json!({ "figures": figures }))?)?;
    println!("\nwritten to {}", file.display());
    Ok(())
}

/// What an example of a package prints: a JSON object a line, with `name`, `value` and
/// `unit`; other lines are shown.
fn measured(package: &str, args: &[&str]) -> Result<Vec<Value>> {
    let mut cargo = command("cargo");
    cargo.args(["run", "--quiet", "--package", package]).args(args).stderr(Stdio::inherit());
    let output = cargo.output()?;
    ensure!(output.status.success(), "{} failed: {}", args.join(" "), output.status);
    let mut figures = Vec::new();
    for line in String::from_utf8(output.stdout)?.lines() {
        if line.starts_with('{') {
            figures.push(serde_json::from_str(line).with_context(|| line.to_owned())?);
        } else {
            println!("{line}");
        }
    }
    Ok(figures)
}

/// How long it takes to write every page with its poster and its card.
fn previews() -> Result<Value> {
    let target = xtask::root().join("target");
    let build = ["build", "--quiet", "--release", "--package", "bivalent", "--target-dir"];
    tools::run(command("cargo").args(build).arg(&target))?;
    let dir = target.join("bench-site");
    fs::create_dir_all(dir.join("assets/bench"))?;
    fs::write(dir.join("build.json"), json!({ "build": "bench" }).to_string())?;
    let program = target.join("release/bivalent").display().to_string();
    let start = Instant::now();
    tools::run(command(&program).arg("site").arg(&dir))?;
    let seconds = start.elapsed().as_secs_f64();
    Ok(json!({ "name": "social previews of all pages", "value": seconds, "unit": "s" }))
}

fn row(figure: &Value) -> String {
    let text = |key: &str| figure[key].as_str().unwrap_or("?").to_owned();
    let (name, value) = (text("name"), figure["value"].as_f64().unwrap_or(f64::NAN));
    let goal = GOALS.iter().find(|goal| goal.0 == name).map_or(String::new(), |goal| {
        let (sign, met) = match goal.1 {
            GoalDirection::More => (">=", value >= goal.2),
            GoalDirection::Less => ("<=", value <= goal.2),
        };
        let verdict = if met { "met" } else { "missed" };
        format!("{sign} {} {verdict}", number(goal.2))
    });
    format!("{name:<40} {:>14} {:<14} {goal}", number(value), text("unit"))
}

/// Whole from a hundred up, with two decimals below.
fn number(value: f64) -> String {
    if value.abs() >= 100.0 { format!("{value:.0}") } else { format!("{value:.2}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_goal_stands_beside_its_figure() {
        let figure = |value| json!({ "name": "seek p95, native", "value": value, "unit": "ms" });
        assert!(row(&figure(3.5)).ends_with("3.50 ms             <= 4.00 met"));
        assert!(row(&figure(4.5)).ends_with("missed"));
        assert!(
            row(&json!({ "name": "other", "value": 1e6, "unit": "/s" })).trim_end().ends_with("/s")
        );
    }
}
