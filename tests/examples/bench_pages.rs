//! Measures how quickly each diagram's page loads and responds, in Chromium, for
//! `cargo xtask bench`. Prints one JSON object per line. Arguments select diagrams by id, and the
//! arguments `write`, `databases` and `try` select those pages.
//!
//! `--baseline=DIR` also measures the built site in `DIR`, page by page, and prints each ratio to
//! it. `--language=TAG` instead measures only the loading of the translated pages, and prints each
//! ratio to the English page. `--responses` measures only the frames and the sliders, at full speed.

use figure::{Entry, image};
use flate2::{Compression, read::GzEncoder};
use params::Link;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;
use std::{env, fs, io};
use suite::browser::{Browser, Screen, Theme};
use xtask::server::Server;

/// The speed of the slow network: 9 Mbit/s.
const BYTES_PER_SECOND: u32 = 9_000_000 / 8;

/// The round-trip time of the slow network, in milliseconds.
const ROUND_TRIP: u32 = 60;

/// The factor by which the CPU is slowed down while a page loads, and for the slowed responses.
const SLOWDOWN: u32 = 4;

/// The number of loads for a time, and for the ratio of two languages, which needs more precision.
const LOADS: usize = 5;
const LOADS_FOR_A_LANGUAGE: usize = 11;

/// The number of playbacks for a frame's time. Some have so few frames that their 95th percentile
/// is the slowest frame, which one interruption of the browser can double.
const PLAYBACKS: usize = 3;

/// The number of measurements for the time of a chart or of a search.
const ROUNDS: usize = 3;

fn main() -> io::Result<()> {
    let (mut options, wanted): (Vec<_>, Vec<_>) =
        env::args().skip(1).partition(|arg| arg.starts_with('-'));
    let is_brief = options.extract_if(.., |it| it == "--responses").count() > 0;
    let is_wanted = |entry: &&&Entry| wanted.is_empty() || wanted.iter().any(|id| id == entry.id);
    let copies = xtask::root().join("target/compressed-sites");
    let site = serve(&xtask::site::dist(), &copies.join("current"))?;
    if let Some(tag) = options.first().and_then(|option| option.strip_prefix("--language=")) {
        let sites = [format!("{site}{tag}/"), site];
        for entry in catalogue::ENTRIES.iter().filter(is_wanted) {
            let times = load_times(&sites, entry, LOADS_FOR_A_LANGUAGE);
            for ((name, translated), (_, english)) in times[0].into_iter().zip(times[1]) {
                let name = format!("{name} relative to English, {}", entry.id);
                print(&name, translated / english, "times");
            }
        }
        return fs::remove_dir_all(copies);
    }
    let baseline = options.first().map(|option| {
        let folder = option.strip_prefix("--baseline=").expect("--baseline=DIR or --language=TAG");
        serve(Path::new(folder), &copies.join("baseline"))
    });
    let sites: Vec<String> = [site].into_iter().chain(baseline.transpose()?).collect();
    let mut worst = BTreeMap::new();
    for entry in catalogue::ENTRIES.iter().filter(is_wanted) {
        let mut per_site =
            response_times(&sites, entry, 1).into_iter().map(Vec::from).collect::<Vec<_>>();
        if !is_brief {
            let loads = load_times(&sites, entry, LOADS);
            let (slowed, charts) =
                (response_times(&sites, entry, SLOWDOWN), chart_times(&sites, entry));
            for (at, times) in per_site.iter_mut().enumerate() {
                *times = [&loads[at][..], times, &slowed[at], &charts[at]].concat();
            }
        }
        let mut per_site = per_site.into_iter();
        let (times, before) =
            (per_site.next().expect("the site"), per_site.next().unwrap_or_default());
        // A page without sliders has no time for them.
        let pairs = times.iter().zip(before).filter(|(_, (_, before))| *before > 0.0);
        let ratios = pairs.map(|((name, now), (_, before))| {
            (format!("{name} relative to the baseline"), now / before, "times")
        });
        let times = times.iter().map(|&(name, time)| (name.to_owned(), time, "ms"));
        for (name, value, unit) in times.chain(ratios) {
            print(&format!("{name}, {}", entry.id), value, unit);
            let largest = worst.entry((name, unit)).or_insert(value);
            *largest = value.max(*largest);
        }
    }
    let measures = |page| wanted.is_empty() && !is_brief || wanted.iter().any(|id| id == page);
    if measures("write") {
        measure_typing(&sites[0]);
    }
    if measures("databases") {
        measure_answers(&sites[0]);
    }
    if measures("try") {
        measure_searches(&sites);
    }
    for ((name, unit), value) in worst {
        print(&format!("{name}, worst page"), value, unit);
    }
    fs::remove_dir_all(copies)
}

/// Prints the time from a keystroke to the new picture, for each example of the page `write/`.
fn measure_typing(site: &str) {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let mut worst = 0.0;
    for id in content::scenarios::all().map(|example| example.id) {
        // The query makes the browser load the page again.
        browser.open(&format!("{site}write/?{id}#example={id}"));
        browser.wait_for("the picture", "return !!document.querySelector('[aria-busy=false]')");
        let time = browser.run_async(include_str!("../keystrokes.js"), &[]);
        let time = time.as_f64().expect("a time");
        print(&format!("keystroke to picture, {id}"), time, "ms");
        worst = time.max(worst);
    }
    print("keystroke to picture, worst example", worst, "ms");
}

/// Prints the time from a change of a setting to all answers, for each product of `databases/`.
fn measure_answers(site: &str) {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let mut worst = 0.0;
    for id in content::databases::catalogue().products.iter().map(|product| &product.id) {
        browser.open(&format!("{site}databases/?db={id}"));
        browser.wait_for("the answers", "return !!document.querySelector('#actions button')");
        let time = browser.run_async(include_str!("../setting-changes.js"), &[]);
        let time = time.as_f64().expect("a time");
        print(&format!("change to all answers, {id}"), time, "ms");
        worst = time.max(worst);
    }
    print("change to all answers, worst product", worst, "ms");
}

/// Prints the time from the click to the win, for the solution of each challenge of `try/`.
fn measure_searches(sites: &[String]) {
    const SEARCH: &str = "const menu = document.getElementById('starts'); \
        [...menu.options].find((it) => it.text === 'A solution').selected = true; \
        menu.dispatchEvent(new Event('change')); \
        const start = performance.now(); \
        document.getElementById('search').click(); \
        const hasWon = () => document.getElementById('headline').textContent.includes('You win'); \
        return new Promise((done) => setInterval(() => hasWon() && done(performance.now() - start), 5))";
    for challenge in content::challenges::CHALLENGES.iter().filter(|it| it.solution.is_some()) {
        let search = |site: &String| {
            let browser = Browser::start(Screen::DESKTOP, Theme::Light);
            browser.open(&format!("{site}try/#{}", challenge.id));
            let editor =
                "return document.getElementById('editor').shadowRoot?.querySelector('.cm-line')";
            browser.wait_for("the editor", editor);
            browser.run_async(SEARCH, &[]).as_f64().expect("a time")
        };
        let rounds: Vec<Vec<f64>> =
            (0..ROUNDS).map(|_| sites.iter().map(search).collect()).collect();
        let median = |at: usize| percentile(rounds.iter().map(|round| round[at]).collect(), 50);
        print(&format!("search, {}", challenge.id), median(0), "ms");
        if sites.len() > 1 {
            let name = format!("search relative to the baseline, {}", challenge.id);
            print(&name, median(0) / median(1), "times");
        }
    }
}

fn print(name: &str, value: f64, unit: &str) {
    println!("{}", json!({ "name": format!("page: {name}"), "value": value, "unit": unit }));
}

/// Serves a compressed copy of a site without its service worker, and returns its address.
fn serve(site: &Path, copy: &Path) -> io::Result<String> {
    copy_compressed(site, copy)?;
    Ok(Server::start_with(copy, 0, &[("/sw.js", Some(""))]).expect("a free port").url())
}

/// Copies a folder, and adds a compressed copy of each file, which the server then sends instead.
fn copy_compressed(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (source, copy) = (entry.path(), to.join(entry.file_name()));
        if source.is_dir() {
            copy_compressed(&source, &copy)?;
        } else {
            fs::copy(&source, &copy)?;
            let mut compressed = GzEncoder::new(fs::File::open(source)?, Compression::default());
            io::copy(&mut compressed, &mut fs::File::create(copy.with_added_extension("gz"))?)?;
        }
    }
    Ok(())
}

fn instrumented_browser() -> Browser {
    let browser = Browser::with_curves(Screen::DESKTOP, Theme::Light);
    browser.before_each_page(include_str!("../pages.js"));
    browser
}

/// Returns the times to the first picture and to the live figure, without a cache, on a slow
/// network and a slow CPU, for each site. Each is the median of `count` loads. The sites take turns,
/// so that a busy moment of the machine affects them alike.
fn load_times(sites: &[String], entry: &Entry, count: usize) -> Vec<[(&'static str, f64); 2]> {
    let browser = instrumented_browser();
    let network = json!({
        "offline": false,
        "latency": ROUND_TRIP,
        "downloadThroughput": BYTES_PER_SECOND,
        "uploadThroughput": BYTES_PER_SECOND,
    });
    browser.devtools("Network.enable", &json!({}));
    browser.devtools("Network.setCacheDisabled", &json!({ "cacheDisabled": true }));
    browser.devtools("Network.emulateNetworkConditions", &network);
    browser.devtools("Emulation.setCPUThrottlingRate", &json!({ "rate": SLOWDOWN }));
    let load = |site: &String| {
        // The previous page would otherwise compete with the load.
        browser.open("about:blank");
        browser.open(&format!("{site}{}/", entry.id));
        browser.run_async("return bench.loadTimes()", &[])
    };
    let rounds: Vec<Vec<Value>> = (0..count).map(|_| sites.iter().map(load).collect()).collect();
    let median = |site: usize, name| {
        let time = |loads: &Vec<Value>| loads[site][name].as_f64().expect("a time");
        (name, percentile(rounds.iter().map(time).collect(), 50))
    };
    (0..sites.len()).map(|site| ["first picture", "live"].map(|name| median(site, name))).collect()
}

/// Returns, for each site, the 95th percentiles of a frame's script time and of the time from a
/// slider's move to the new picture. Frames are measured in the default run, from the moment that a
/// static image shows, and the sites take turns. Sliders are measured in the page's opening. The CPU
/// is slower by the factor `slowdown`.
fn response_times(sites: &[String], entry: &Entry, slowdown: u32) -> Vec<[(&'static str, f64); 2]> {
    let mut figure = entry.open(&Link::default());
    while figure.work(image::SLICE) {}
    let default = format!("?v=1&t={}", figure.representative_time());
    let [frame, slider] = match slowdown {
        1 => ["frame p95", "slider p95"],
        _ => ["frame p95 on a slowed CPU", "slider p95 on a slowed CPU"],
    };
    let p95 = |site: &String, query: &str, function: &str| {
        // A browser that has seen the page would reuse its compiled code and the reader's place.
        let browser = instrumented_browser();
        browser.devtools("Emulation.setCPUThrottlingRate", &json!({ "rate": slowdown }));
        browser.open(&format!("{site}{}/{query}", entry.id));
        let times = browser.run_async(&format!("return bench.{function}()"), &[]);
        let times = times.as_array().expect("a list of times").iter();
        percentile(times.filter_map(Value::as_f64).collect(), 95)
    };
    let play = |site| p95(site, &default, "frameTimes");
    let rounds: Vec<Vec<f64>> = (0..PLAYBACKS).map(|_| sites.iter().map(play).collect()).collect();
    let times = |(at, site)| {
        let frames = percentile(rounds.iter().map(|round: &Vec<f64>| round[at]).collect(), 50);
        [(frame, frames), (slider, p95(site, "", "sliderTimes"))]
    };
    sites.iter().enumerate().map(times).collect()
}

/// Returns a percentile of some times, or 0 if there are none.
fn percentile(mut times: Vec<f64>, percent: usize) -> f64 {
    times.sort_by(f64::total_cmp);
    times.get(times.len() * percent / 100).copied().unwrap_or(0.0)
}

/// Returns, for each site, the median times from the first change of an opening to its coarse and to
/// its final curves, if the page has a chart. They include the start of the workers.
fn chart_times(sites: &[String], entry: &Entry) -> Vec<Vec<(&'static str, f64)>> {
    if entry.charted.is_none() || !entry.page_has_chart {
        return vec![Vec::new(); sites.len()];
    }
    let chart = |site: &String| {
        let browser = instrumented_browser();
        browser.open(&format!("{site}{}/", entry.id));
        browser.run_async("return bench.curveTimes()", &[])
    };
    let rounds: Vec<Vec<Value>> = (0..ROUNDS).map(|_| sites.iter().map(chart).collect()).collect();
    let median = |site: usize, name| {
        let time = |charts: &Vec<Value>| charts[site][name].as_f64().expect("a time");
        (name, percentile(rounds.iter().map(time).collect(), 50))
    };
    (0..sites.len())
        .map(|site| ["coarse curves", "final curves"].map(|name| median(site, name)).into())
        .collect()
}
