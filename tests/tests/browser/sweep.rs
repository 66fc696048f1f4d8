//! The sweep panel, whose workers produce the same results as the command.

use crate::reader::{Reader, strings};
use lab::sweep::{Plan, ResultOptions, SweepRequest, WorstCriterion, run};
use serde_json::{Value, json};
use suite::browser::{Capability, Screen, Theme};
use suite::site;

/// Opens the sweep panel, and waits until it has loaded the diagram's parameters.
fn open_panel(reader: &Reader) {
    // A playing run adds rows to "All checks", which is above the panel on a phone.
    reader.pause();
    reader.press_named("Sweep over many runs");
    reader.wait_for_text(".sweep .count", "runs");
}

/// Returns the rows of the result table, with ` | ` between the cells.
fn table(reader: &Reader) -> Vec<String> {
    let script = "return [...document.querySelectorAll('.sweep table tr')]\
                  .map(row => [...row.children].map(el => el.textContent).join(' | '))";
    strings(&reader.run(script, &[]))
}

/// Returns the output of `bivalent sweep LINK --seeds 0..SEEDS --vary ... --worst ... --json`.
fn native_result(link: &str, seeds: u64, vary: &[&str], worst: &str) -> Value {
    let vary = vary.iter().map(|typed| SweepRequest::parse_vary(typed).expect("values")).collect();
    let request = SweepRequest { seeds: 0..seeds, vary, runs_max: SweepRequest::RUNS_MAX };
    let plan = Plan::new(&params::Link::parse(link).0, request).expect("a plan");
    let outcomes = (0..plan.run_count()).map(|index| run(&plan, index).ok()).collect();
    let options =
        ResultOptions { worst: Some(WorstCriterion::parse(worst)), ..ResultOptions::default() };
    let rows = options.rows(&plan, &outcomes).expect("rows");
    serde_json::to_value(options.result(&plan, &rows)).expect("JSON")
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn workers_match_the_native_sweep() {
    let reader = Reader::without_motion("cap/");
    let script = "const [base, link, vary] = arguments; \
                  const { Job } = await imported(base, 'job.js'); \
                  const jobs = [new Job('Sweep'), new Job('Sweep')]; \
                  const plans = await Promise.all(jobs.map(job => job.ask('plan', link, '3', vary))); \
                  const [{ runs }] = plans; \
                  for (let from = runs - 1; from >= 0; from--) \
                    await jobs[0].ask('take', await jobs[from % 2].ask('run', from, 1)); \
                  const rows = await jobs[0].ask('rows', 'p99'); \
                  jobs.forEach(job => job.end()); \
                  return JSON.stringify(rows)";
    let (link, vary) = ("cap?len=2s&loss=1%", ["mode=cp,ap", "lat=5ms,50ms"]);
    // The result travels as text, because Firefox's driver can change a number's last digit.
    let text = reader.run_async(script, &[json!(site::url()), json!(link), json!(vary)]);
    let rows: Value = serde_json::from_str(text.as_str().expect("text")).expect("JSON");
    assert_eq!(rows, native_result(link, 3, &vary, "p99"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_sweep_over_one_parameter_shows_a_plot_a_table_and_links() {
    let reader = Reader::without_motion("cap/?example=none&len=2s");
    open_panel(&reader);
    reader.set_field("Vary", "n");
    reader.set_field("Values", "3, 5");
    reader.set_field("Seeds per setting", "4");
    reader.wait_for_text(".sweep .count", "8 runs: 2 settings, 4 seeds each.");
    reader.set_field("Show", "p99");
    reader.press_named("Start the sweep");
    reader.wait_for_text(".sweep .count", "8 runs completed.");
    reader.wait_for("a plot", "return document.querySelectorAll('.sweep svg a').length === 2");

    let sweep = native_result("cap?v=2&len=2s", 4, &["n=3,5"], "p99");
    let rows = sweep["rows"].as_array().expect("rows").iter().map(|row| {
        let metrics = row["readout"].as_array().expect("metrics");
        let p99 = metrics.iter().find(|metric| metric["id"] == "p99").expect("p99");
        // The page rounds to four significant digits, or to an integer from 1,000 upwards.
        let rounded = |name: &str| match p99[name].as_f64().expect(name) {
            amount if amount.abs() >= 1e3 => amount.round(),
            amount => format!("{amount:.3e}").parse().expect("a number"),
        };
        let [n, mean, ci95, p50, top] = ["n", "mean", "ci95", "p50", "p99"].map(rounded);
        let (seed, found) = (&row["worst"]["seed"], row["worst"]["found"].as_str().expect("text"));
        let nodes = row["setting"]["n"].as_str().expect("text");
        format!("{nodes} | {n} | {mean} | {ci95} | {p50} | {top} | seed {seed}: {found}")
    });
    assert_eq!(table(&reader)[1..], rows.collect::<Vec<_>>());
    reader.wait_for_text(".sweep .command", "--seeds 0..4 --vary n=3,5 --worst p99");
    reader.assert_no_errors("with a plot");

    // Showing another result needs no new sweep, and the CSV has all results.
    reader.set_field("Show", "linearizable");
    reader.wait_for_text(".sweep table", "violated");
    // Reading the clipboard once grants the page the permission to use it.
    drop(reader.clipboard());
    reader.press_named("Copy as CSV");
    reader.wait_for_text(".sweep .note", "copied");
    let csv = reader.clipboard();
    assert!(csv.starts_with("n,n,") && csv.lines().count() == 3, "{csv}");

    // A point opens its worst run in the figure.
    reader.set_field("Show", "p99");
    reader.wait_for_text(".sweep table", "p50");
    let link = sweep["rows"][1]["worst"]["link"].as_str().expect("a link");
    reader.run("document.querySelectorAll('.sweep td a')[1].click()", &[]);
    let query = link.split_once('?').expect("a query").1.replace("v=2&", "");
    reader.wait_for(
        "the worst run's address",
        &format!("return decodeURIComponent(location.search).includes({})", json!(query)),
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn verdicts_use_the_labels_of_the_figure_and_the_plot_shows_percentiles() {
    let reader = Reader::without_motion("hol/?example=none&n=10");
    open_panel(&reader);
    let options =
        "return [...document.querySelectorAll('.sweep select option')].map(el => el.text)";
    let offered = strings(&reader.run(options, &[]));
    let order = "TCP delivers each frame once, in order";
    assert!(
        offered.contains(&format!("{order}, % of runs")),
        "before there are results: {offered:?}"
    );
    reader.set_field("Vary", "loss");
    reader.set_field("Values", "1%, 4%");
    reader.set_field("Seeds per setting", "100");
    reader.set_field("Show", "tcp-done");
    reader.press_named("Start the sweep");
    reader.wait_for_text(".sweep .count", "200 runs completed.");
    let series_names = "return [...document.querySelectorAll('.sweep svg [data-target^=\"key:\"]')]\
                 .map(el => el.getAttribute('aria-label').split(':')[0])";
    let names = ["mean", "median", "99th percentile"];
    reader.wait_for("three lines", &format!("return (() => {{ {series_names} }})().length === 3"));
    assert_eq!(strings(&reader.run(series_names, &[])), names);
    reader.set_field("Show", "tcp-order");
    reader.wait_for_text(".sweep caption", &format!("{order}, number of runs"));
    reader.assert_no_errors("with a verdict");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_sweep_over_two_parameters_shows_a_heat_map_that_suits_a_phone() {
    let reader = Reader::new(Screen::PHONE, Theme::Dark, "cap/?example=none&len=1s&t=0");
    open_panel(&reader);
    reader.set_field("Vary", "mode");
    reader.set_field("Also vary", "lat");
    reader.set_field("Seeds per setting", "2");
    reader.wait_for_text(".sweep .count", "20 runs");
    reader.press_named("Start the sweep");
    reader.wait_for_text(".sweep .count", "20 runs completed.");
    // Some metrics have no value in such a short run, so show a verdict.
    reader.set_field("Show", "linearizable");
    reader.wait_for("a map", "return document.querySelectorAll('.sweep svg a').length === 10");
    let count_small_targets = "return [...document.querySelectorAll('.sweep :is(button,input,select,svg a,td a)')]\
                 .filter(el => el.checkVisibility()).map(el => el.getBoundingClientRect())\
                 .filter(({ width, height }) => Math.min(width, height) < 43.5).length";
    if Capability::Touch.is_supported() {
        assert_eq!(reader.run(count_small_targets, &[]), json!(0), "touch targets are too small");
    }
    let overflow = "return document.documentElement.scrollWidth - innerWidth";
    assert!(reader.number(overflow) <= 0.0, "the page scrolls sideways");
    reader.assert_no_errors("with a map");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_cancelled_sweep_keeps_its_partial_results() {
    let reader = Reader::without_motion("cap/");
    open_panel(&reader);
    reader.set_field("Vary", "n");
    reader.set_field("Values", "3, 5");
    reader.set_field("Seeds per setting", "20000");
    reader.press_named("Start the sweep");
    let has_progress = "return Number(document.querySelector('.sweep progress').value) >= 4";
    reader.wait_for("progress", has_progress);
    reader.wait_for_text(".sweep .progress", "of 40000 runs, about");
    reader.press_named("Cancel");
    reader.wait_for_text(".sweep .count", "of 40000 runs.");
    reader.wait_for("its rows", "return document.querySelectorAll('.sweep tbody tr').length === 2");
    let status = reader.text(".sweep .count");
    let completed_runs = status.split(' ').nth(2).and_then(|word| word.parse::<u64>().ok());
    reader.set_field("Show", "linearizable");
    reader.wait_for_text(".sweep caption", "linearizable");
    let table = table(&reader);
    let counted = table[1..].iter().map(|row| {
        let runs = row.split(" | ").nth(1).expect("a count");
        runs.parse::<u64>().expect("a number")
    });
    assert_eq!(Some(counted.sum()), completed_runs, "{status}");
    assert_eq!(reader.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn invalid_input_is_reported_beside_its_field() {
    let reader = Reader::without_motion("cap/");
    open_panel(&reader);
    reader.set_field("Vary", "n");
    reader.set_field("Values", "3, many");
    reader.wait_for_text(".sweep .field .error", "replicas: \"many\" is not a whole number");
    assert_eq!(
        reader.run("return document.querySelector('.sweep fieldset button').disabled", &[]),
        json!(true)
    );
    reader.assert_no_errors("with an error in the panel");
    reader.set_field("Values", "3, 5");
    reader.set_field("Seeds per setting", "4o");
    reader.wait_for_text(".sweep .field.small .error", "\"4o\" is not a number of seeds, like 40");
    reader.set_field("Seeds per setting", "90000");
    reader.wait_for_text(
        ".sweep > .error",
        "this sweep has 180000 runs; the allowed range is 1 to 100000",
    );
    reader.set_field("Seeds per setting", "3");
    reader.wait_for_text(".sweep .count", "6 runs");
    reader.set_field("Also vary", "n");
    reader.set_field("Seeds per setting", "3");
    reader.wait_for_text(".sweep > .error", "n is given twice");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_address_stores_the_sweep_settings() {
    let reader = Reader::without_motion(
        "cap/?example=none&len=1s#sweep?seeds=3&colour=red&loss=1%25%2C4%25",
    );
    reader.wait_for_text(".sweep", "The link also varies colour, which this figure does not have.");
    reader.wait_for_text(".sweep", "6 runs: 2 settings, 3 seeds each.");
    reader.set_field("Seeds per setting", "5");
    reader.wait_for(
        "the new sweep in the address",
        "return location.hash.includes('seeds=5&loss=1')",
    );
}
