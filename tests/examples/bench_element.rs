//! Benchmarks of the custom element in Chromium for `cargo xtask bench`. Prints one JSON object per
//! line.

use flate2::{Compression, read::GzEncoder};
use serde_json::{Value, json};
use std::fs;
use std::io;
use suite::book::{BuiltBook, OPEN_FOLDS, folder};
use suite::browser::{Browser, Screen, Theme};
use suite::site;
use xtask::server::Server;

/// Records when a figure's static image and its first live drawing appear, and the script time of
/// each animation frame.
const INSTRUMENTATION: &str = "
    const requestFrame = requestAnimationFrame.bind(window);
    const frames = window.frames_ = new Map();
    window.requestAnimationFrame = (callback) => requestFrame((time) => {
        const start = performance.now();
        callback(time);
        frames.set(time, (frames.get(time) ?? 0) + performance.now() - start);
    });
    const pollImage = () => {
        const image = document.querySelector('bivalent-figure')?.shadowRoot?.querySelector('img');
        // A loaded image is painted in the next frame.
        if (image?.naturalWidth) requestFrame(() => (window.imageAt ??= performance.now()));
        else requestFrame(pollImage);
    };
    requestFrame(pollImage);
    const canvas = CanvasRenderingContext2D.prototype;
    for (const name of ['fill', 'stroke', 'fillRect', 'fillText']) {
        const draw = canvas[name];
        canvas[name] = function (...args) {
            window.liveAt ??= performance.now();
            return draw.apply(this, args);
        };
    }";

/// Returns the sizes in bytes of the WebAssembly memory and of the pixels of all canvases.
const MEMORY_USAGE: &str = "
    const { src } = document.querySelector('bivalent-figure');
    const loaded = performance.getEntriesByType('resource').map(({ name }) => name);
    const script = loaded.find((name) => name.endsWith(`/modules/${src.split('?')[0]}.js`));
    const { default: init } = await import(script);
    const memory = Object.values(await init()).find((item) => item instanceof WebAssembly.Memory);
    const canvases = [...document.querySelectorAll('bivalent-figure')]
        .map((figure) => figure.shadowRoot.querySelector('canvas'));
    const pixels = canvases.reduce((sum, el) => sum + (el ? el.width * el.height * 4 : 0), 0);
    return [memory.buffer.byteLength, pixels];";

/// The number of figures on the crowded page.
const FIGURE_COUNT: usize = 20;

/// Watches a page of sketches for ten seconds. Returns the frame rate, the number of figures in view,
/// and the number of calls that the other figures make into their module.
const WATCH_SKETCHES: &str = "
    const wait = (ms) => new Promise((done) => setTimeout(done, ms));
    scrollTo(0, 0);
    await wait(1000);
    const elements = [...document.querySelectorAll('bivalent-figure')];
    const unseen = elements.filter((el) => el.getBoundingClientRect().top > innerHeight);
    let calls = 0;
    for (const { figure } of unseen)
        figure.call = new Proxy(figure.call, { apply: (...args) => (calls++, Reflect.apply(...args)) });
    frames_.clear();
    await wait(10000);
    const times = [...frames_.keys()];
    const rate = (1000 * (times.length - 1)) / (times.at(-1) - times[0]);
    return [Math.round(rate), elements.length - unseen.length, calls];";

fn main() {
    let diagram = catalogue::cap::ENTRY.id;
    let (single, many) = (write_page("one", diagram, 1), write_page("many", diagram, FIGURE_COUNT));
    let browser = Browser::with_curves(Screen::DESKTOP, Theme::Light);
    browser.before_each_page(INSTRUMENTATION);
    page_load(&browser, &single);
    frames(&browser, &many);
    memory(&browser, &single, &many);
    reference_and_tour(&browser);
    comparison(&browser);
    book(&browser);
    sketches(&browser);
}

/// Measures a page of 40 repeating sketches that are all loaded. Every fourth is a pair.
fn sketches(browser: &Browser) {
    let figure = |index: usize| {
        let pair = if index % 4 == 1 { "against='&ev=ic2-0@1.1' observer=B" } else { "" };
        format!(
            "<p>Prose.</p><bivalent-figure bare repeat params=lat {pair} src='cap?nodes=2&stored=on&clients=2\
             &pace=manual&part=none&jitter=0&r=1&w=1&sync=0&lat={}ms&ev=ic1-1@1,ic2-0@1.1'></bivalent-figure>",
            20 + 5 * index
        )
    };
    browser.open(&write_html("sketches", &(0..40).map(figure).collect::<String>()));
    browser.load_all_figures();
    let watched = numbers(&browser.run_async(WATCH_SKETCHES, &[]));
    print("40 sketches: frame rate", watched[0], "frames/s");
    print("40 sketches: in view", watched[1], "figures");
    print("40 sketches: work out of view", watched[2], "calls in 10 s");
    let mut costs = numbers(&browser.run("return [...frames_.values()]", &[]));
    print("40 sketches: script in a frame p95", quantile(&mut costs, 0.95), "ms");
}

/// Measures the mdBook's download from the site, and the cost of a frame as its figures play in
/// turn.
fn book(browser: &Browser) {
    let server = Server::start(&xtask::site::dist(), 0).expect("a free port");
    browser.open(&BuiltBook::chapter(folder("bench"), &server.url()).single_page_url());
    browser.run(OPEN_FOLDS, &[]);
    browser.load_all_figures();
    let gzipped_size = |file| {
        io::copy(&mut GzEncoder::new(fs::File::open(file)?, Compression::best()), &mut io::sink())
    };
    let bytes: io::Result<u64> = server.served().into_iter().map(gzipped_size).sum();
    print(
        "chapter: over the wire",
        bytes.expect("the served files are readable") as f64 / 1024.0,
        "KB",
    );
    let play = "frames_.clear();
        for (const element of document.querySelectorAll('bivalent-figure:not([reveal=interaction])')) {
            element.scrollIntoView();
            // The middle of a run may lie after its cycle, where the figure only rests.
            const { cycle, playback: { pace } } = element.figure;
            await element.seek((cycle ? pace.timeAfter(pace.duration / 2) : element.figure.call('end') / 2) / 1e6);
            await element.play();
            await new Promise((done) => setTimeout(done, 1000));
            await element.pause();
        }
        return [...frames_.values()]";
    let mut costs = numbers(&browser.run_async(play, &[]));
    print("chapter: script in a frame", quantile(&mut costs, 0.5), "ms");
    print("chapter: script in a frame p95", quantile(&mut costs, 0.95), "ms");
}

/// Measures the first paint of the reference page, and the time from submitting a tour's
/// prediction until its first step is live.
fn reference_and_tour(browser: &Browser) {
    let (mut paint_times, mut live_times) = (Vec::new(), Vec::new());
    for _ in 0..5 {
        browser.open(&format!("{}chapter/", site::url()));
        let painted = "return performance.getEntriesByName('first-contentful-paint')[0]?.startTime";
        paint_times.push(number(&browser.wait_for("a first paint", painted)));
        browser.open(&format!("{}tours/#hang", site::url()));
        let predict = "const [form] = document.forms, now = performance.now(); \
                       form.choice.value = 0; form.requestSubmit(); return now";
        let submitted = number(&browser.run(predict, &[]));
        live_times
            .push(number(&browser.wait_for("a live figure", "return window.liveAt")) - submitted);
    }
    print("chapter: first paint", quantile(&mut paint_times, 0.5), "ms");
    print("chapter: a stop is live", quantile(&mut live_times, 0.5), "ms");
}

/// Measures the script time per frame of two synchronized runs of 51 replicas.
fn comparison(browser: &Browser) {
    let run = "cap?mode=cp%26n=51%26t=0.5";
    browser.open(&format!("{}compare/?a={run}&b={run}%26seed=8", site::url()));
    browser.wait_for(
        "the table of differences",
        "return document.querySelector('.differs tr') != null",
    );
    let play = "document.querySelector('bivalent-figure').play(); frames_.clear(); \
                await new Promise((done) => setTimeout(done, 4000)); return [...frames_.values()]";
    let mut costs = numbers(&browser.run_async(play, &[]));
    print("compare: frame p95", quantile(&mut costs, 0.95), "ms");
}

/// Writes a page with `figures` figures into the built site, and returns its URL.
fn write_page(name: &str, diagram: &str, figures: usize) -> String {
    let figures = (0..figures)
        .map(|seed| {
            format!("<p>Prose.</p><bivalent-figure autoplay src=\"{diagram}?seed={seed}&len=60s\"></bivalent-figure>")
        })
        .collect::<String>();
    write_html(name, &figures)
}

/// Writes a page with the markup of some figures into the built site, and returns its URL.
fn write_html(name: &str, figures: &str) -> String {
    let html = format!(
        "<!DOCTYPE html><html lang=en><meta charset=utf-8><title>{name}</title>\
         <script type=module src=../bivalent.js></script>{figures}<div id=end></div>"
    );
    let folder = xtask::site::dist().join("bench");
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join(format!("{name}.html")), html).expect("a page");
    format!("{}bench/{name}.html", site::url())
}

/// Measures the times to the static image and to the live figure, as medians of nine loads.
fn page_load(browser: &Browser, page: &str) {
    let (mut image_times, mut live_times) = (Vec::new(), Vec::new());
    for _ in 0..9 {
        browser.open(page);
        live_times.push(number(&browser.wait_for("a live figure", "return window.liveAt")));
        image_times.push(number(&browser.run("return window.imageAt", &[])));
    }
    print("element: still", quantile(&mut image_times, 0.5), "ms");
    print("element: live", quantile(&mut live_times, 0.5), "ms");
}

/// Measures the script time per frame on the crowded page: while the visible figures compute their
/// runs, while they only play, and while no figure is visible.
fn frames(browser: &Browser, page: &str) {
    browser.open(page);
    let costs = |script: &str| {
        let script = format!(
            "const frame = () => new Promise(requestAnimationFrame); {script} \
             const first = performance.now(); \
             while (performance.now() < first + 3000) await new Promise((done) => setTimeout(done, 100)); \
             return [...frames_].filter(([time]) => time > first).map(([, cost]) => cost)"
        );
        numbers(&browser.run_async(&script, &[]))
    };
    let scroll_to_top = "scrollTo(0, 0);";
    let mut computing = costs(scroll_to_top);
    print("element: script in a frame p95, computing", quantile(&mut computing, 0.95), "ms");
    browser.load_all_figures();
    let mut playing = costs(scroll_to_top);
    print("element: script in a frame, playing", quantile(&mut playing, 0.5), "ms");
    print("element: script in a frame p95, playing", quantile(&mut playing, 0.95), "ms");
    let scroll_away = "document.getElementById('end').style.setProperty('height', '9000px'); \
                scrollTo(0, 1e6); await new Promise((done) => setTimeout(done, 500));";
    let off_screen = costs(scroll_away);
    print(
        "element: script out of sight",
        off_screen.iter().fold(0.0, |sum, cost| sum + cost),
        "ms in 3 s",
    );
}

/// Measures the memory that each additional figure on a page uses.
fn memory(browser: &Browser, single: &str, many: &str) {
    let usage = |page: &str| {
        browser.open(page);
        browser.load_all_figures();
        browser.devtools("HeapProfiler.collectGarbage", &json!({}));
        browser.devtools("Performance.enable", &json!({}));
        let metrics = browser.devtools("Performance.getMetrics", &json!({}));
        let metrics = metrics["metrics"].as_array().expect("metrics");
        let heap = metrics.iter().find(|metric| metric["name"] == "JSHeapUsedSize");
        let usage = browser.run_async(MEMORY_USAGE, &[]);
        [number(&heap.expect("the heap")["value"]), number(&usage[0]), number(&usage[1])]
    };
    let (with_one, with_many) = (usage(single), usage(many));
    let names = ["scripts", "the module", "pixels"];
    let mut sum = 0.0;
    for ((name, with_one), with_many) in names.into_iter().zip(with_one).zip(with_many) {
        let per_figure = (with_many - with_one) / (FIGURE_COUNT - 1) as f64 / 1024.0;
        sum += per_figure;
        print(&format!("element: memory a figure, {name}"), per_figure, "KB");
    }
    print("element: memory a figure", sum, "KB");
}

fn print(name: &str, value: f64, unit: &str) {
    println!("{}", json!({ "name": name, "value": value, "unit": unit }));
}

fn numbers(list: &Value) -> Vec<f64> {
    list.as_array().expect("a list").iter().map(number).collect()
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or(f64::NAN)
}

/// Returns the value that `fraction` of the values do not exceed.
fn quantile(values: &mut [f64], fraction: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    values[((values.len() - 1) as f64 * fraction) as usize]
}
