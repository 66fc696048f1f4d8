//! The curves on the sliders, the view "Many runs", and the picture after a slider has moved.

use crate::element::in_column;
use crate::embedding::of_figure;
use crate::interface::holds;
use crate::reader::Reader;
use suite::browser::{BrowserConfig, Screen, Theme};

const ARE_FINAL: &str =
    "const all = [...document.querySelectorAll('.side > .controls .row:not([hidden]) .curve')];
    return all.length && all.every((it) => it.dataset.progress === 'final' && it.firstChild)";

/// Counts the workers that a page starts in `window.workers`.
const COUNT_WORKERS: &str = "window.workers = 0;
    window.Worker = class extends Worker { constructor(...args) { super(...args); window.workers++; } };";

fn reader_with(script: &str, link: &str) -> Reader {
    let reader = Reader::without_a_page(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
    reader.before_each_page(script);
    reader.visits(link);
    reader
}

/// Returns the sentence about the present settings and the gist of one curve, computed natively.
fn native_texts(link: &str, id: &str) -> [String; 2] {
    let (mut figure, _) = lab::open::link(link).expect("a link");
    let entry = figure.entry();
    figure.choose_curves(vec![id.to_owned()]);
    let curves = figure.curves().expect("curves");
    curves.complete(entry);
    [curves.sentence(), curves.gist(&curves.plan().curves[0])]
}

fn sees_native_texts(reader: &Reader, link: &str, id: &str) {
    let [sentence, gist] = native_texts(link, id);
    let script = format!(
        "const range = document.querySelector('[data-see=\"control:{id}\"] [type=range]');
         const gist = document.getElementById(range.getAttribute('aria-describedby').split(' ').at(-1));
         return document.querySelector('.estimate').textContent === {} && gist.textContent === {}",
        serde_json::json!(sentence),
        serde_json::json!(gist),
    );
    reader.wait_for(&format!("{sentence} {gist}"), &script);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_opening_s_curves_are_precomputed_and_workers_compute_the_same_as_the_command() {
    let reader = reader_with(COUNT_WORKERS, "cap/");
    let link = &lessons::of("cap").first_example().link;
    reader.wait_for("final curves", ARE_FINAL);
    sees_native_texts(&reader, link, "loss");
    assert_eq!(reader.run("return workers", &[]), 0);

    reader.press_named("consistent (CP)");
    sees_native_texts(&reader, &link.replace("mode=ap", "mode=cp"), "lat");
    assert_ne!(reader.run("return workers", &[]), 0);
    reader.finds_nothing_wrong("with curves");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn curves_are_computed_without_workers_too() {
    let reader = reader_with("window.Worker = undefined", "cap/?len=1s&t=1");
    sees_native_texts(&reader, "cap?len=1s", "crash");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_curve_looks_out_of_date_until_its_runs_arrive() {
    let silent = "Worker.prototype.postMessage = () => {}";
    let reader = reader_with(silent, "cap/");
    reader.wait_for("final curves", ARE_FINAL);
    reader.types("message loss", "25%");
    let progress = "return [...document.querySelectorAll('.side > .controls .curve, .estimate')]
        .map((it) => it.dataset.progress).join() === 'final,pending,final,pending'";
    reader.wait_for("only the results that do not depend on the loss", progress);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_slider_that_derails_the_example_names_the_cause_and_offers_the_cure() {
    let reader = reader_with("", "cap/");
    reader.press_named("consistent (CP)");
    reader.types("latency", "200ms");
    reader.sees(".caption", "this is a typical run. A vote takes 400 ms to come back");
    reader.sees(".estimate", "of requests fail");
    reader.wait_for("the shown run's link", "return /lat=200ms.*seed=/.test(location.search)");
    reader.press_named("Raise the election timeout");
    reader.wait_for("the cure", "return location.search.includes('et=1.2s')");
    reader.wait_for("no cure on offer", "return document.querySelector('.cure').hidden");
    assert!(!reader.is_shown(".notice"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn many_runs_enlarges_the_last_slider_and_a_dot_opens_its_run() {
    let reader = reader_with("", "cap/");
    reader.types("message loss", "4%");
    reader.press_named("Many runs");
    reader.wait_for("the curve's link", "return location.search.endsWith('view=runs&curve=loss')");
    reader.wait_for("final curves", ARE_FINAL);
    let dot = ".hits [aria-label^='Run 5, with message loss 4 %']";
    reader.wait_for("a dot", &format!("return document.querySelector({dot:?})"));
    reader.run(&format!("document.querySelector({dot:?}).focus()"), &[]);
    reader.press(suite::browser::key::ENTER);
    reader.sees(".caption", "one of the runs that were sampled");
    reader.wait_for("the run's link", "return /seed=5(?!.*view=)/.test(location.search)");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_mechanism_opens_its_own_example() {
    let reader = reader_with("", "guardian/");
    let choose = "const menu = document.querySelector('[data-see=\"control:guard\"] select');
                  menu.value = 'flush';
                  menu.dispatchEvent(new Event('change'))";
    reader.run(choose, &[]);
    reader.sees(".caption", "a power failure erases");
    reader.sees(".headline", "Invariant violated");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn an_embed_draws_the_curves_of_its_own_sliders_and_keeps_its_script() {
    let link = &lessons::of("cap").first_example().link;
    let element =
        format!("<bivalent-figure src='{link}&t=1.42' params='timeout,loss'></bivalent-figure>");
    let browser = in_column(Screen::DESKTOP, &element);
    holds(&browser, "shown('.curve[data-progress=final]').length === 2");
    of_figure(&browser, "inside('[data-see=\"control:loss\"] [type=text]').value = '30%'");
    let change =
        "inside('[data-see=\"control:loss\"] [type=text]').dispatchEvent(new Event('change'))";
    of_figure(&browser, change);
    holds(&browser, "/loss=30.*pace=manual/.test(figure.figure.plain)");
}
