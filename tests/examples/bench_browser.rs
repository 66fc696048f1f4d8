//! Benchmarks in Chromium for `cargo xtask bench`. Prints one JSON object per line.

use serde_json::{Value, json};
use suite::browser::{Browser, Screen, Theme};
use suite::site;

/// Records the time of the first canvas drawing, in milliseconds since navigation began.
const FIRST_DRAWN: &str = "
    const canvas = CanvasRenderingContext2D.prototype;
    for (const name of ['fill', 'stroke', 'fillRect', 'fillText']) {
        const draw = canvas[name];
        canvas[name] = function (...args) {
            window.firstDrawn ??= performance.now();
            return draw.apply(this, args);
        };
    }";

fn main() {
    // `cap` is a typical run of messages between servers and their clients.
    let diagram = catalogue::cap::ENTRY.id;
    let browser = Browser::with_curves(Screen::DESKTOP, Theme::Light);
    // This page does not exist, so no script but the benchmark runs in it.
    browser.open(&format!("{}empty", site::url()));
    let script = concat!(include_str!("../bench.js"), "return measure(...arguments);");
    let modules = [site::url(), &site::modules_path()].concat();
    let measurements =
        browser.run_async(script, &[json!(site::url()), json!(diagram), json!(modules)]);
    for measurement in measurements.as_array().expect("a list of measurements") {
        println!("{measurement}");
    }
    drop(browser);
    page_load(diagram, "");
    for diagram in ["bivalence", "layers", "latency", "pacelc", "quorums", "frontier"] {
        page_load(diagram, &format!(", {diagram}"));
    }
    model_checker(diagram);
    sweep();
    frontier();
}

/// Measures the time until the reader's design gets its first verdict, and until the workers have
/// evaluated about 2,000 designs with five runs each.
fn frontier() {
    let browser = Browser::with_curves(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}frontier/?v=1&runs=5", site::url()));
    browser.wait_for("a figure", "return document.querySelector('.chip') !== null");
    let start = std::time::Instant::now();
    let verdict = "const { textContent } = document.querySelector('.chip summary span'); return";
    for (name, condition) in [
        ("browser: first frontier", "!textContent.includes('measured')"),
        (
            "browser: 2,000 designs",
            "/^(on|behind) the frontier$/.test(textContent) && \
          [...document.querySelectorAll('tr')].some(row => /(\\d+) ?of \\1$/.test(row.textContent))",
        ),
    ] {
        browser.wait_for(name, &format!("{verdict} {condition}"));
        let seconds = start.elapsed().as_secs_f64();
        println!("{}", json!({ "name": name, "value": seconds, "unit": "s" }));
    }
}

/// Measures how long a page's workers take to complete a sweep of 10,000 small runs.
fn sweep() {
    let browser = Browser::with_curves(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}hol/", site::url()));
    browser.wait_for("a figure", "return document.querySelector('.chip') !== null");
    browser.press_named("Tools");
    browser.press_named("Sweep over many runs");
    let wait_for_count = |text: &str| {
        let script = "return document.querySelector('.sweep .count')?.textContent.includes";
        browser.wait_for(text, &format!("{script}({})", json!(text)));
    };
    wait_for_count("200 runs");
    let set_seeds = "const input = document.querySelector('.sweep .small input'); \
                 input.value = '2000'; \
                 input.dispatchEvent(new Event('change', { bubbles: true }))";
    browser.run(set_seeds, &[]);
    wait_for_count("10000 runs");
    browser.press_named("Start the sweep");
    let start = std::time::Instant::now();
    wait_for_count("10000 runs completed.");
    let seconds = start.elapsed().as_secs_f64();
    println!("{}", json!({ "name": "browser: sweep of 10,000", "value": seconds, "unit": "s" }));
}

/// Measures the model checker in a worker while a figure plays: states per second on a model of
/// over a million states, the page's script time per frame meanwhile, and the time to build the
/// FLP graph and compute its valencies.
fn model_checker(diagram: &str) {
    let browser = Browser::with_curves(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}{diagram}/?play", site::url()));
    browser.wait_for("a figure", "return document.querySelector('.chip') !== null");
    let script =
        concat!(include_str!("../explore.js"), "return exploring(imported, ...arguments);");
    let measurements = browser.run_async(script, &[json!(site::url())]);
    for measurement in measurements.as_array().expect("a list of measurements") {
        println!("{measurement}");
    }
}

/// Measures the times to the first paint and to the first live frame, as medians of five loads.
fn page_load(diagram: &str, suffix: &str) {
    let browser = Browser::with_curves(Screen::DESKTOP, Theme::Light);
    browser.before_each_page(FIRST_DRAWN);
    let (mut pictures, mut frames) = (Vec::new(), Vec::new());
    for _ in 0..5 {
        browser.open(&format!("{}{diagram}/", site::url()));
        frames.push(browser.wait_for("a first frame", "return window.firstDrawn"));
        let painted = "return performance.getEntriesByName('first-contentful-paint')[0]?.startTime";
        pictures.push(browser.wait_for("a first picture", painted));
    }
    for (name, values) in [("first picture", pictures), ("first live frame", frames)] {
        let name = format!("browser: {name}{suffix}");
        println!("{}", json!({ "name": name, "value": median(&values), "unit": "ms" }));
    }
}

fn median(values: &[Value]) -> f64 {
    let mut values = values.iter().filter_map(Value::as_f64).collect::<Vec<_>>();
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}
