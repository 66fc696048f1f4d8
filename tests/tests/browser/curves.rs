//! The chart below the sliders, the view "Many runs", and the picture after a slider has moved.

use crate::host_page::{eval_on_figure, show_in_column, wait_until_true};
use crate::reader::Reader;
use content::lessons;
use suite::browser::{Browser, BrowserConfig, Capability, Screen, Theme};

const ARE_FINAL: &str =
    "return document.querySelector('.runs-chart[data-progress=final] .series path')";

/// Counts the workers that a page starts in `window.workers`.
const COUNT_WORKERS: &str = "window.workers = 0;
    window.Worker = class extends Worker { constructor(...args) { super(...args); window.workers++; } };";

/// Opens a page that computes its curves. A script requires [`Capability::EarlyScripts`].
fn open_with_curves(early_script: Option<&str>, link: &str) -> Reader {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { curves: true, ..config });
    if let Some(script) = early_script {
        reader.before_each_page(script);
    }
    reader.open_page(link);
    reader
}

/// Starts to type a latency, which offers the chart and changes no setting yet, and opens the chart.
fn show_chart(reader: &Reader) {
    let script = "document.querySelector('[data-see=\"control:lat\"] [type=text]')
            ?.dispatchEvent(new Event('input', { bubbles: true }));
        document.querySelector('.chart-opener[aria-expanded=false]')?.click();
        return document.querySelector('.runs-chart')";
    reader.wait_for("the chart", script);
}

/// Waits until the chart has the title and the text alternative that are computed natively.
fn wait_for_native_texts(reader: &Reader, link: &str, id: &str) {
    let (mut figure, _) = lab::open::link(link).expect("a link");
    let entry = figure.entry();
    figure.enlarge_curve(id);
    let curves = figure.curves().expect("curves");
    curves.complete(entry);
    let view = curves.view(280.0, 120.0).expect("a chart");
    let script = format!(
        "const chart = document.querySelector('.runs-chart button');
         const gist = document.getElementById(chart?.getAttribute('aria-describedby'));
         return chart?.firstChild.textContent === {} && gist.textContent === {}",
        serde_json::json!(view.title),
        serde_json::json!(view.gist),
    );
    reader.wait_for(&view.gist, &script);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn initial_curves_are_precomputed_and_workers_match_the_native_results() {
    if !Capability::EarlyScripts.is_supported() {
        return;
    }
    let reader = open_with_curves(Some(COUNT_WORKERS), "cap/");
    let link = &lessons::of("cap").first_example().link;
    show_chart(&reader);
    reader.wait_for("final curves", ARE_FINAL);
    wait_for_native_texts(&reader, link, "lat");
    assert_eq!(reader.run("return workers", &[]), 0);

    reader.press_named("consistent (CP)");
    wait_for_native_texts(&reader, &link.replace("mode=ap", "mode=cp"), "lat");
    assert_ne!(reader.run("return workers", &[]), 0);
    reader.assert_no_errors("with curves");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_has_no_chart_until_it_is_asked_for_and_then_no_control_moves() {
    let reader = open_with_curves(None, "cap/");
    reader.press_named("consistent (CP)");
    reader.wait_for("the new link", "return location.search.includes('mode=cp')");
    reader.wait_for_frames();
    assert_eq!(reader.run("return document.querySelectorAll('.runs-chart').length", &[]), 0);
    reader.run("document.querySelector('.sections > .section').open = false", &[]);
    let tops = "return [...document.querySelectorAll('.side > .controls .row, .side .sections')]
        .map(el => el.getBoundingClientRect().top)";
    let before = reader.run(tops, &[]);
    show_chart(&reader);
    reader.wait_for("final curves", ARE_FINAL);
    assert_eq!(reader.run(tops, &[]), before);
    reader.press_named("Chart of many runs");
    assert!(!reader.is_shown(".chart-slot"));

    reader.open_page("hol/");
    reader.type_param("message loss", "4%");
    reader.wait_for_text(".runs-chart", "by message loss");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn curves_are_computed_without_workers_too() {
    if !Capability::EarlyScripts.is_supported() {
        return;
    }
    let reader = open_with_curves(Some("window.Worker = undefined"), "cap/?v=1&len=1s&t=1");
    show_chart(&reader);
    wait_for_native_texts(&reader, "cap?v=1&len=1s", "lat");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_curve_looks_out_of_date_until_its_runs_arrive() {
    if !Capability::EarlyScripts.is_supported() {
        return;
    }
    let drop_worker_messages = "Worker.prototype.postMessage = () => {}";
    let reader = open_with_curves(Some(drop_worker_messages), "cap/");
    show_chart(&reader);
    reader.wait_for("final curves", ARE_FINAL);
    let chart = "document.querySelector('.runs-chart')";
    reader.wait_for_text(".runs-chart", "correct: 84");
    reader.press_named("consistent (CP)");
    let is_outdated = format!(
        "return {chart}.dataset.progress === 'pending' && {chart}.querySelector('.band')
             && !{chart}.textContent.includes('correct:')"
    );
    reader.wait_for("the old bands without their numbers", &is_outdated);
    reader.wait_for_text(".runs-chart .note", "Computing the runs");
    // A second row of buttons takes its room from the chart in the same way.
    let stays_above_the_note = "document.querySelector('.chart-slot').style.maxHeight = '150px';
        const { top } = document.querySelector('.runs-chart .note').getBoundingClientRect();
        return [...document.querySelectorAll('.runs-chart text')]
            .every(el => el.getBoundingClientRect().bottom <= top)";
    assert_eq!(reader.run(stays_above_the_note, &[]), true);
    reader.type_param("message loss", "25%");
    reader.wait_for_text(".runs-chart", "by message loss");
    reader.wait_for(
        "no band of the other slider",
        &format!("return !{chart}.querySelector('.band')"),
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_slider_that_breaks_the_example_names_the_cause_and_offers_a_fix() {
    // The start's own election timeout follows the latency.
    let reader = open_with_curves(None, "cap/?et=150ms");
    reader.press_named("consistent (CP)");
    reader.type_param("latency", "200ms");
    reader.wait_for_text(".caption", "A vote takes 400 ms to come back");
    show_chart(&reader);
    reader.wait_for_text(".runs-chart", "failed: 100");
    reader.wait_for("the shown run's link", "return /lat=200ms/.test(location.search)");
    reader.press_named("Raise the election timeout");
    reader.wait_for("the fix in the link", "return location.search.includes('et=1.2s')");
    let is_done = "return !document.querySelector('.invitation').textContent.includes('timeout')";
    reader.wait_for("the next offer", is_done);
    assert!(!reader.is_shown(".notice"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn many_runs_enlarges_the_last_slider_and_a_dot_opens_its_run() {
    let reader = open_with_curves(None, "cap/");
    show_chart(&reader);
    reader.type_param("message loss", "4%");
    reader.wait_for_text(".runs-chart", "by message loss");
    reader.run("document.querySelector('.runs-chart button').focus()", &[]);
    reader.press(suite::browser::key::ENTER);
    reader.wait_for("the curve's link", "return location.search.includes('view=runs&curve=loss')");
    reader.wait_for("final curves", ARE_FINAL);
    let dot = ".hits [aria-label^='Run 5, with message loss 4 %']";
    reader.wait_for("a dot", &format!("return document.querySelector({dot:?})"));
    reader.run(&format!("document.querySelector({dot:?}).focus()"), &[]);
    reader.press(suite::browser::key::ENTER);
    reader.wait_for_text(".caption", "one of the runs that were sampled");
    reader.wait_for("the run's link", "return /seed=5(?!.*view=)/.test(location.search)");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_mechanism_opens_its_own_example() {
    let reader = open_with_curves(None, "guardian/");
    let choose = "const menu = document.querySelector('[data-see=\"control:guard\"] select');
                  menu.value = 'flush';
                  menu.dispatchEvent(new Event('change'))";
    reader.run(choose, &[]);
    reader.wait_for_text(".caption", "a power failure erases");
    reader.wait_for_text(".headline", "Invariant violated");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_embed_charts_its_own_sliders_and_keeps_its_script() {
    let link = &lessons::of("cap").first_example().link;
    let element =
        format!("<bivalent-figure src='{link}&t=1.42' params='timeout,loss'></bivalent-figure>");
    let browser = Browser::with_curves(Screen::DESKTOP, Theme::Light);
    show_in_column(&browser, &element);
    wait_until_true(
        &browser,
        "shown('.runs-chart[data-progress=final]')[0]?.textContent.includes('request timeout')",
    );
    eval_on_figure(&browser, "inside('[data-see=\"control:loss\"] [type=text]').value = '30%'");
    let change =
        "inside('[data-see=\"control:loss\"] [type=text]').dispatchEvent(new Event('change'))";
    eval_on_figure(&browser, change);
    wait_until_true(&browser, "/loss=30.*pace=manual/.test(figure.figure.plain)");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_without_the_chart_samples_only_for_many_runs_and_its_embed_keeps_the_chart() {
    if !Capability::EarlyScripts.is_supported() {
        return;
    }
    let reader = open_with_curves(Some(COUNT_WORKERS), "pacelc/");
    for id in ["pacelc", "latency", "partitions", "cap"] {
        reader.open_page(&format!("{id}/"));
        assert!(!reader.is_shown(".chart-slot"), "{id}");
    }
    reader.type_param("message loss", "4%");
    reader.wait_for("the new link", "return location.search.includes('loss=4')");
    assert_eq!(reader.run("return workers", &[]), 0);
    reader.press_named("Inspect");
    reader.press_named("Many runs");
    reader.wait_for("the curve", "return workers > 0 && location.search.includes('curve=loss')");
    show_in_column(&reader, "<bivalent-figure src=modes opening controls></bivalent-figure>");
    wait_until_true(&reader, "shown('.runs-chart').length");
}
