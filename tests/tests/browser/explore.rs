//! The model checker's panel, whose worker finds the same results as the command.

use crate::reader::{Reader, strings};
use sampling::cases;

use machine::Progress;
use serde_json::{Value, json};
use suite::browser::{Screen, Theme};
use suite::site;

/// Opens the panel below a page's figure, for a figure that offers these models.
fn open_panel(reader: &Reader, offered: &[&str]) {
    let script = "const [base, models] = arguments; \
                  const { explore } = await imported(base, 'explore.js'); \
                  const opener = document.createElement('button'); \
                  opener.textContent = 'Explore'; \
                  const section = document.createElement('section'); \
                  section.append(opener); \
                  document.querySelector('.notes').children[1].append(section); \
                  const figure = { base: new URL(base), uid: 'f1', entry: { id: 'cap', models }, \
                                   address: link => new URL(link, base).href }; \
                  await explore(figure, opener)";
    reader.run_async(script, &[json!(site::url()), json!(offered)]);
    reader.wait_for_text(".explore .command", "bivalent explore");
}

/// Returns the output of `bivalent explore SPEC --json`, with the elapsed time set to zero.
fn native_report(spec: &str, budget: u32) -> Value {
    let mut exploration = checked_models::start(spec, budget).expect("a model");
    while exploration.work(10_000) == Progress::Working {}
    let report = exploration.report().with_links(catalogue::counterexample_link);
    let mut report = serde_json::to_value(report.as_json(0.0)).expect("JSON");
    report["seconds"] = json!(0);
    report
}

/// Formats a count below a million with a thousands separator, as the page does.
fn format_count(count: &Value) -> String {
    match count.as_u64().expect("a count") {
        count @ 1_000.. => format!("{},{:03}", count / 1000, count % 1000),
        count => count.to_string(),
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_offers_the_models_that_its_diagram_names() {
    for entry in
        cases(suite::runs::selected().into_iter().filter(|entry| !entry.models.is_empty()), 0)
    {
        let reader = Reader::without_motion(&format!("{}/", entry.id));
        reader.press_named("Explore every schedule");
        reader.wait_for_text(".explore .command", "bivalent explore");
        let options = "return [...document.querySelector('.explore select').options]\
                       .map(option => option.value)";
        assert_eq!(strings(&reader.run(options, &[])), entry.models);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_worker_matches_the_native_report() {
    let reader = Reader::without_motion("cap/");
    let script = "const [base, spec, budget] = arguments; \
                  const { Job } = await imported(base, 'job.js'); \
                  const job = new Job('Exploring'); \
                  await job.ask('begin', spec, budget, 'cap'); \
                  while (!(await job.ask('work', 100)).done); \
                  const report = await job.ask('report', 0); \
                  job.end(); \
                  return report";
    for (spec, budget) in [
        ("ben-or", 10_000),
        ("ben-or coin=parity crash=yes", 100_000),
        ("wait-one", 10_000),
        ("pbft n=3", 10_000),
        ("bracha f=2", 10_000),
        ("paxos ballots=2", 5_000),
        ("flood-set n=3 f=1 rounds=1", 10_000),
    ] {
        let args = [json!(site::url()), json!(spec), json!(budget.to_string())];
        assert_eq!(reader.run_async(script, &args), native_report(spec, budget), "{spec}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_complete_search_of_ben_or_reports_states_valency_and_verdicts() {
    let reader = Reader::new(Screen::PHONE, Theme::Dark, "cap/?t=0");
    open_panel(&reader, &["ben-or", "wait-one"]);
    let options = "return [...document.querySelector('.explore select').options].map(o => o.value)";
    assert_eq!(strings(&reader.run(options, &[])), ["ben-or", "wait-one"]);
    let about =
        checked_models::MODELS.iter().find(|model| model.name == "ben-or").expect("a model").about;
    assert_eq!(reader.text(".explore .about"), about);
    reader.set_field("coin", "parity");
    reader.wait_for_text(".explore code", "bivalent explore ben-or coin=parity --budget 2000000");
    reader.press_named("Start the search");
    let report = native_report("ben-or coin=parity", 1_000_000);
    let states = format_count(&report["states"]);
    reader.wait_for_text(".explore .count", &format!("All {states} states were found"));
    let bivalent = format_count(&report["valency"]["bivalent"]);
    reader.wait_for_text(".explore .result", &format!("Bivalent\t{bivalent}"));
    reader.wait_for_text(".explore .result", "001\tbivalent");
    reader.wait_for_text(".explore .result", "agreement: holds");
    reader.assert_no_errors("with a report");
    let fits_screen = "return document.documentElement.scrollWidth <= innerWidth";
    assert_eq!(reader.run(fits_screen, &[]), json!(true), "nothing is wider than the screen");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_violation_is_shown_with_a_shortest_counterexample() {
    let reader = Reader::without_motion("cap/");
    open_panel(&reader, &[]);
    reader.set_field("Model", "wait-one");
    reader.press_named("Start the search");
    let report = native_report("wait-one", 1_000_000);
    let witness = strings(&report["violations"][0]["witness"]);
    let name = report["violations"][0]["property"].as_str().expect("a name");
    reader.wait_for_text(".explore .violation", &format!("{name}: violated"));
    let lines = "return [...document.querySelector('.explore .violation').querySelectorAll('li')]\
                 .map(el => el.textContent)";
    assert_eq!(strings(&reader.run(lines, &[])), witness);
    reader.assert_no_errors("with a violation");
}

/// The panel uses the same process names as the figure above it.
#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_counterexample_is_drawn_step_by_step_and_opens_in_the_figure() {
    let reader = Reader::without_motion("bivalence/");
    reader.press_named("Explore every schedule");
    reader.wait_for_text(".explore .command", "bivalent explore");
    reader.set_field("Model", "wait-one");
    reader.press_named("Start the search");
    reader.wait_for_text(".explore .now", "p3 receives x=1 from p2, and decides 1");
    // A rectangle covers the steps after the selected step.
    let visible_fraction = "const cover = document.querySelector('.explore .cover'); \
                   return Math.round(100 * cover.x.baseVal.value / cover.ownerSVGElement.width.baseVal.value) / 100";
    assert_eq!(
        reader.run(visible_fraction, &[]).as_f64(),
        Some(1.0),
        "all steps are visible at first"
    );
    let rewind = "const slider = document.querySelector('.explore .violation [type=range]'); \
                slider.value = 0; slider.dispatchEvent(new Event('input', { bubbles: true }))";
    reader.run(rewind, &[]);
    reader.wait_for_text(".explore .now", "The inputs are 011.");
    assert_eq!(reader.run(visible_fraction, &[]).as_f64(), Some(0.45), "later steps are covered");
    reader.assert_no_errors("with a counterexample");
    reader.press_named("Open the run in this diagram");
    reader.wait_for_verdict("two decided differently");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_search_can_be_cancelled_and_an_exhausted_budget_gives_a_partial_result() {
    let reader = Reader::without_motion("cap/");
    open_panel(&reader, &["ben-or"]);
    reader.set_field("n", "5");
    reader.set_field("Budget", "4000000");
    reader.press_named("Start the search");
    reader.wait_for_text(".explore .progress", "of at most 4,000,000");
    reader.wait_for_text(".explore .progress", " per second, depth ");
    reader.press_named("Cancel");
    reader.wait_for_text(".explore .count", "Cancelled after");
    reader.wait_for_text(".explore .count", "The search has no result.");
    assert!(!reader.is_shown(".explore .result"));

    reader.set_field("Budget", "2000");
    reader.press_named("Start the search");
    reader.wait_for_text(".explore .count", "reached its budget and is incomplete");
    reader.wait_for_text(".explore .conclusion", "The search ended at its budget of 2000 states.");
    reader.wait_for_text(".explore .finding", "agreement: unknown");
    reader.assert_no_errors("with an incomplete search");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn invalid_input_is_reported_beside_its_field() {
    let reader = Reader::without_motion("cap/");
    open_panel(&reader, &["ben-or"]);
    reader.set_field("n", "many");
    reader.wait_for_text(".explore .field .error", "\"many\" is not one of 3..7");
    let is_start_disabled = "document.querySelector('.explore fieldset button').disabled";
    reader.wait_for("a disabled start button", &format!("return {is_start_disabled}"));
    reader.assert_no_errors("with an error in the panel");
    reader.set_field("n", "3");
    reader.set_field("f", "2");
    reader.wait_for_text(".explore > .error", "f must be less than half of n");
    reader.set_field("f", "1");
    reader.set_field("Budget", "9000000");
    reader.wait_for_text(".explore .field .error", "is not a whole number from 1 to 5000000");
    reader.set_field("Budget", "1000");
    reader.wait_for("an enabled start button", &format!("return !{is_start_disabled}"));
}
