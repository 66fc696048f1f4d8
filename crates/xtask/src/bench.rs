//! Runs the benchmarks and compares each result with its goal.
//!
//! The benchmarks are Cargo examples in the packages `suite` (the folder `tests/`) and `consistency`.
//! A missed goal appears in the table, but does not fail the command.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::fs;
use std::process::Stdio;
use std::time::Instant;
use xtask::engine::Engine;
use xtask::site::{self, BuildMode};
use xtask::tools::{self, Requirement, command};

/// The benchmarks that have a goal: the name, the better direction, and the goal. The name must
/// equal the one that the benchmark prints, and the goal is in the unit that it prints.
const GOALS: &[(&str, GoalDirection, f64)] = &[
    ("browser: deliveries", GoalDirection::AtLeast, 3_000_000.0),
    ("browser: deliveries with rewind", GoalDirection::AtLeast, 1_500_000.0),
    ("four times the run, worst diagram", GoalDirection::AtMost, 5.0),
    ("history", GoalDirection::AtMost, 4.0),
    ("seek p95, native", GoalDirection::AtMost, 4.0),
    ("judge 1000 operations", GoalDirection::AtMost, 50.0),
    ("judge 2000 operations of sessions", GoalDirection::AtMost, 5.0),
    ("judge 10,000 transactions", GoalDirection::AtMost, 1.0),
    ("judge 100,000 transactions", GoalDirection::AtMost, 15.0),
    ("judge 100,000 transactions, memory", GoalDirection::AtMost, 1.0),
    ("import 1,000,000 register operations", GoalDirection::AtMost, 2.0),
    ("judge 1,000,000 register operations", GoalDirection::AtMost, 300.0),
    ("refute 1,000,000 register operations", GoalDirection::AtMost, 300.0),
    ("judge 100,000 queue operations", GoalDirection::AtMost, 1.0),
    ("judge 100,000 unordered queue operations", GoalDirection::AtMost, 1.0),
    ("transactions, slowest shape", GoalDirection::AtMost, 0.6),
    ("ten times the transactions, worst shape", GoalDirection::AtMost, 15.0),
    ("judge a store, 10 clients", GoalDirection::AtMost, 5.0),
    ("judge a store, 50 clients", GoalDirection::AtMost, 300.0),
    ("browser: events, judged, with rewind", GoalDirection::AtLeast, 1_500_000.0),
    ("browser: seek p95", GoalDirection::AtMost, 4.0),
    ("browser: frame p95", GoalDirection::AtMost, 8.0),
    ("browser: first picture", GoalDirection::AtMost, 150.0),
    ("browser: first live frame", GoalDirection::AtMost, 400.0),
    ("page: first picture, worst page", GoalDirection::AtMost, 1_000.0),
    ("page: live, worst page", GoalDirection::AtMost, 2_000.0),
    ("page: frame p95, worst page", GoalDirection::AtMost, 4.0),
    ("page: slider p95, worst page", GoalDirection::AtMost, 16.0),
    ("page: coarse curves, worst page", GoalDirection::AtMost, 300.0),
    ("page: final curves, worst page", GoalDirection::AtMost, 1_500.0),
    ("page: keystroke to picture, worst example", GoalDirection::AtMost, 200.0),
    ("page: change to all answers, worst product", GoalDirection::AtMost, 1_000.0),
    ("element: still", GoalDirection::AtMost, 150.0),
    ("element: live", GoalDirection::AtMost, 400.0),
    ("element: script in a frame p95, computing", GoalDirection::AtMost, 4.0),
    ("element: script in a frame p95, playing", GoalDirection::AtMost, 4.0),
    ("element: script out of sight", GoalDirection::AtMost, 0.0),
    ("40 sketches: frame rate", GoalDirection::AtLeast, 60.0),
    ("40 sketches: work out of view", GoalDirection::AtMost, 0.0),
    ("chapter: first paint", GoalDirection::AtMost, 200.0),
    ("chapter: a stop is live", GoalDirection::AtMost, 400.0),
    ("compare: frame p95", GoalDirection::AtMost, 12.0),
    ("chapter: over the wire", GoalDirection::AtMost, 3_500_000.0 / 1_024.0),
    ("chapter: script in a frame p95", GoalDirection::AtMost, 4.0),
    ("social previews of all pages", GoalDirection::AtMost, 5.0),
    ("load of 16 nodes", GoalDirection::AtMost, 20.0),
    ("staleness, 100,000 trials", GoalDirection::AtMost, 200.0),
    ("explored, native", GoalDirection::AtLeast, 1_000_000.0),
    ("explored, bytes", GoalDirection::AtMost, 100.0),
    ("explored with symmetry, two cores", GoalDirection::AtLeast, 2_400_000.0),
    ("explored with symmetry, bytes", GoalDirection::AtMost, 40.0),
    ("browser: explored", GoalDirection::AtLeast, 500_000.0),
    ("browser: explored, bytes", GoalDirection::AtMost, 100.0),
    ("browser: the theorem's graph, coloured", GoalDirection::AtMost, 50.0),
    ("browser: script in a frame p95, exploring", GoalDirection::AtMost, 16.7),
    ("browser: first live frame, bivalence", GoalDirection::AtMost, 400.0),
    ("browser: 4 MB over TCP and QUIC, p95", GoalDirection::AtMost, 100.0),
    ("browser: frame of packets p95", GoalDirection::AtMost, 8.0),
    ("browser: sweep of 10,000", GoalDirection::AtMost, 5.0),
    ("browser: frame of PBFT among 100 p95", GoalDirection::AtMost, 8.0),
    ("browser: frame of HotStuff among 100 p95", GoalDirection::AtMost, 8.0),
    ("browser: 10,000 attacks in a worker", GoalDirection::AtMost, 1.0),
    ("browser: first live frame, layers", GoalDirection::AtMost, 400.0),
    ("browser: runs beside latency", GoalDirection::AtMost, 300.0),
    ("browser: runs beside pacelc", GoalDirection::AtMost, 150.0),
    ("browser: frame of latency p95", GoalDirection::AtMost, 8.0),
    ("browser: frame of pacelc p95", GoalDirection::AtMost, 8.0),
    ("browser: frame of quorums p95", GoalDirection::AtMost, 8.0),
    ("browser: frame of frontier p95", GoalDirection::AtMost, 8.0),
    ("browser: first live frame, latency", GoalDirection::AtMost, 400.0),
    ("browser: first live frame, pacelc", GoalDirection::AtMost, 400.0),
    ("browser: first live frame, quorums", GoalDirection::AtMost, 400.0),
    ("browser: first live frame, frontier", GoalDirection::AtMost, 400.0),
    ("browser: seek in evidence p95", GoalDirection::AtMost, 4.0),
    ("browser: frame of evidence p95", GoalDirection::AtMost, 8.0),
    ("browser: evidence remeasured", GoalDirection::AtMost, 300.0),
    ("browser: violation found, slowest", GoalDirection::AtMost, 2.0),
    ("browser: violation shrunk, slowest", GoalDirection::AtMost, 3.0),
    ("browser: first frontier", GoalDirection::AtMost, 1.0),
    ("browser: 2,000 designs", GoalDirection::AtMost, 10.0),
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum GoalDirection {
    AtLeast,
    AtMost,
}

/// Runs the benchmarks natively and in Chromium, prints a table, and writes target/bench.json.
pub(crate) fn run() -> Result<()> {
    site::build(BuildMode::Production)?;
    tools::install(&[Requirement::Browser(Engine::Chromium)])?;
    println!("measuring natively ...");
    let mut results = run_benchmark("suite", &["--release", "--example", "bench_native"])?;
    results.extend(run_benchmark("consistency", &["--release", "--example", "bench"])?);
    results
        .extend(run_benchmark("consistency", &["--release", "--example", "bench_transactions"])?);
    results.extend(run_benchmark("consistency", &["--release", "--example", "bench_queues"])?);
    results.extend(run_benchmark("suite", &["--release", "--example", "bench_scaling"])?);
    results.push(measure_previews()?);
    site::build_bench()?;
    println!("measuring in Chromium ...");
    results.extend(run_benchmark("suite", &["--example", "bench_browser"])?);
    results.extend(run_benchmark("suite", &["--example", "bench_pages"])?);
    results.extend(run_benchmark("suite", &["--example", "bench_element"])?);
    // The benchmark's module is not part of the site.
    fs::remove_dir_all(site::dist().join("bench"))?;
    println!("\n{:<40} {:>14} {:<14} goal", "figure", "measured", "unit");
    for result in &results {
        println!("{}", format_row(result));
    }
    let file = xtask::root().join("target/bench.json");
    fs::write(&file, serde_json::to_string_pretty(&json!({ "figures": results }))?)?;
    println!("\nwritten to {}", file.display());
    Ok(())
}

/// Runs an example of a package, and returns its results. Each result is one line of JSON, with
/// `name`, `value` and `unit`. Other lines of output are printed.
fn run_benchmark(package: &str, args: &[&str]) -> Result<Vec<Value>> {
    let mut cargo = command("cargo");
    cargo.args(["run", "--quiet", "--package", package]).args(args).stderr(Stdio::inherit());
    let output = cargo.output()?;
    ensure!(output.status.success(), "{} failed: {}", args.join(" "), output.status);
    let mut results = Vec::new();
    for line in String::from_utf8(output.stdout)?.lines() {
        if line.starts_with('{') {
            results.push(serde_json::from_str(line).with_context(|| line.to_owned())?);
        } else {
            println!("{line}");
        }
    }
    Ok(results)
}

/// Measures the time to write every page with its poster and its link preview image.
fn measure_previews() -> Result<Value> {
    let target = xtask::root().join("target");
    let build = ["build", "--quiet", "--release", "--package", "bivalent", "--target-dir"];
    tools::run(command("cargo").args(build).arg(&target))?;
    let dir = target.join("bench-site");
    // `bivalent site` expects a built site, so give it an empty one whose build is named "bench".
    fs::create_dir_all(dir.join("assets/bench"))?;
    fs::write(dir.join("build.json"), json!({ "build": "bench" }).to_string())?;
    let program = target.join("release/bivalent").display().to_string();
    let start = Instant::now();
    tools::run(command(&program).arg("site").arg(&dir))?;
    let seconds = start.elapsed().as_secs_f64();
    Ok(json!({ "name": "social previews of all pages", "value": seconds, "unit": "s" }))
}

fn format_row(result: &Value) -> String {
    let text = |key: &str| result[key].as_str().unwrap_or("?").to_owned();
    let name = text("name");
    let value = result["value"].as_f64().unwrap_or(f64::NAN);
    let goal = GOALS.iter().find(|(benchmark, ..)| *benchmark == name);
    let comparison = goal.map_or(String::new(), |&(_, direction, target)| {
        let (operator, met) = match direction {
            GoalDirection::AtLeast => (">=", value >= target),
            GoalDirection::AtMost => ("<=", value <= target),
        };
        let verdict = if met { "met" } else { "missed" };
        format!("{operator} {} {verdict}", format_number(target))
    });
    format!("{name:<40} {:>14} {:<14} {comparison}", format_number(value), text("unit"))
}

/// Formats a value with two decimals, or with none if it is at least 100.
fn format_number(value: f64) -> String {
    if value.abs() >= 100.0 { format!("{value:.0}") } else { format!("{value:.2}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_compares_its_result_with_the_goal() {
        let result = |value| json!({ "name": "seek p95, native", "value": value, "unit": "ms" });
        assert!(format_row(&result(3.5)).ends_with("3.50 ms             <= 4.00 met"));
        assert!(format_row(&result(4.5)).ends_with("missed"));
        assert!(
            format_row(&json!({ "name": "other", "value": 1e6, "unit": "/s" }))
                .trim_end()
                .ends_with("/s")
        );
    }
}
