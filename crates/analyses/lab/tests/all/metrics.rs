//! Exported metrics are exact numbers, not the rounded text that readers see.

use catalogue::ENTRIES;
use content::lessons;
use figure::metric::Amount;
use figure::{Metric, Report};
use lab::sweep::{self, Outcomes, Plan, ResultOptions, Shard, ShardMerger, SweepRequest};
use serde_json::Value;

/// Returns the default link and the first two examples of every diagram that has a seed.
fn links() -> Vec<String> {
    let links_of = |entry: &&figure::Entry| {
        let queries = lessons::of(entry.id).examples.iter().map(lessons::Example::query).take(2);
        queries.chain([""]).map(|query| format!("{}?{query}", entry.id)).collect::<Vec<_>>()
    };
    ENTRIES.iter().filter(|entry| entry.seed().is_some()).flat_map(links_of).collect()
}

fn run_sweep(link: &str, seeds: std::ops::Range<u64>) -> (Plan, Outcomes) {
    let request = SweepRequest { seeds, vary: Vec::new(), runs_max: SweepRequest::RUNS_MAX };
    let plan = Plan::new(&params::Link::parse(link).0.literal(), request).expect("a plan");
    let outcomes = (0..plan.run_count()).map(|index| sweep::run(&plan, index).ok()).collect();
    (plan, outcomes)
}

/// Returns the final report of a plan's first run.
fn report(plan: &Plan) -> Report {
    let (setting, seed) = plan.setting_and_seed(0);
    let mut figure = setting.open(seed).expect("a figure");
    while figure.work(100_000) {}
    figure.seek(figure.end());
    figure.report()
}

fn assert_amount(value: &Value, metric: &Metric, link: &str) {
    let amount = value.as_f64().and_then(Amount::new);
    assert_eq!(amount, metric.amount, "{} of {link}", metric.id);
}

#[test]
fn every_metric_is_exact_in_json_csv_and_sweeps() {
    let mut rounded = 0;
    for link in links() {
        let (plan, outcomes) = run_sweep(&link, 5..6);
        let rows = ResultOptions::default().rows(&plan, &outcomes).expect("rows");
        let sweep: Value =
            serde_json::to_value(ResultOptions::default().result(&plan, &rows)).expect("JSON");
        let csv = ResultOptions::default().csv(&plan, &rows);
        // The only quoted cell is the link of the worst run, which may contain commas.
        let csv: String = csv.split('"').step_by(2).collect();
        let mut lines = csv.lines().map(|line| line.split(',').collect::<Vec<_>>());
        let (header, cells) = (lines.next().expect("a header"), lines.next().expect("a row"));
        let metrics = report(&plan).metrics;
        for (index, metric) in metrics.iter().filter(|metric| !metric.is_auxiliary).enumerate() {
            let run: Value = serde_json::from_str(&lab::json(metric)).expect("JSON");
            assert_amount(&run["value"], metric, &link);
            assert_eq!(run["text"], metric.text(), "{link}");
            let row = &sweep["rows"][0]["readout"][index];
            assert_eq!((&row["id"], &row["unit"]), (&run["id"], &run["unit"]), "{link}");
            for statistic in ["mean", "p50", "p99"] {
                assert_amount(&row[statistic], metric, &link);
                let column = format!("{}.{statistic}", metric.id);
                let column = header.iter().position(|header| *header == column).expect("a column");
                assert_amount(
                    &serde_json::from_str(cells[column]).unwrap_or_default(),
                    metric,
                    &link,
                );
            }
            let text = metric.text().replace('\u{202f}', "").replace('\u{2212}', "-");
            rounded += u32::from(text.parse().ok().and_then(Amount::new) != metric.amount);
        }
    }
    assert!(rounded >= 10, "only {rounded} metrics have a rounded text");
}

#[test]
fn merging_shards_preserves_exact_values() {
    for entry in ENTRIES.iter().filter(|entry| entry.seed().is_some()) {
        let (plan, outcomes) = run_sweep(entry.id, 0..5);
        let mut merger = ShardMerger::default();
        for index in 0..3 {
            let shard = Shard { index, count: 3 };
            let indices = plan.shard_runs(shard);
            let runs = outcomes.iter().enumerate();
            let runs =
                runs.map(|(run, outcome)| outcome.clone().filter(|_| indices.contains(&run)));
            let text = sweep::format_shard(&plan, shard, &runs.collect());
            merger.add(&index.to_string(), &text).expect("a valid shard");
        }
        let (_, merged) = merger.finish().expect("a complete sweep");
        assert_eq!(merged, outcomes, "{}", entry.id);
    }
}
