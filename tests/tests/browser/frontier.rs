//! The `frontier` diagram: measuring thousands of designs, and selecting one.

use crate::reader::Reader;
use serde_json::json;
use suite::browser::{BrowserConfig, Screen, Theme};
use suite::site;

/// Waits until the number of measured designs satisfies a comparison, such as `> 5`.
fn wait_for_design_count(reader: &Reader, comparison: &str) {
    let count = format!("Number(value?.replace(/\\D/g, '')) {comparison}");
    reader.wait_for_metric("designs measured", &count);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn designs_appear_incrementally_and_a_click_selects_one() {
    let server = site::serve(&site::folder());
    let reader = Reader::blank(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
    // The site has precomputed results for the default run, so that run would need no workers.
    reader.open(&format!("{}frontier/?v=1&runs=1&t=1&view=products", server.url()));
    reader.wait_for_figure();
    // The first designs appear long before the last, and the page already shows the total.
    wait_for_design_count(&reader, "> 5");
    let has_total = "/^of \\d+$/.test(row?.querySelector('small').textContent.trim())";
    reader.wait_for_metric("designs measured", has_total);
    let has_own_design = "return [...document.querySelectorAll('.hits button')]\
               .some(el => el.ariaLabel.startsWith('Your design'))";
    reader.wait_for("the reader's design", has_own_design);

    reader.press_named("A design like Dynamo");
    reader.wait_for("that design in the link", "return location.search.includes('store=sloppy')");
    wait_for_design_count(&reader, "> 1900");
    reader.assert_no_errors("with all designs");
    let has_loaded_lab = server.served().iter().any(|file| file.ends_with("lab.js"));
    assert!(!has_loaded_lab, "the workers load only the diagram's module");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn workers_match_the_native_measurements() {
    let reader = Reader::without_motion("frontier/?v=1&net=continents&runs=2");
    let link = "frontier?v=1&net=continents&runs=2";
    let script = "const [base, link, units] = arguments; \
                  const { Job } = await imported(base, 'job.js'); \
                  const job = new Job(['Player', 'frontier'], 'frontier'); job.open(link); \
                  const results = await job.ask('run_units', units); \
                  job.end(); \
                  return [...new Uint32Array(results.buffer)]";
    let work_items = [0, 7, 50];
    let worker_results =
        reader.run_async(script, &[json!(site::url()), json!(link), json!(work_items)]);
    let (mut figure, _) = lab::open::link(link).expect("a link");
    let native_results = figure.work_items().expect("work items").run(&work_items);
    // Compare bit patterns, because some drivers round the last digit of a float.
    assert_eq!(
        worker_results,
        json!(native_results.into_iter().map(f32::to_bits).collect::<Vec<_>>())
    );
    // This configuration has few designs, so the final verdict arrives quickly.
    reader.wait_for_metric("designs measured", "row?.textContent.includes(`of ${value}`)");
    reader.wait_for(
        "a verdict on all designs",
        "return [...document.querySelectorAll('.chip summary span:first-of-type')]\
         .some(el => ['on the frontier', 'behind the frontier'].includes(el.textContent))",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_sources_of_the_modelled_systems_are_below_the_figure() {
    let reader = Reader::without_motion("frontier/");
    for system in ["Spanner", "CockroachDB", "Flexible Paxos", "Dynamo", "FoundationDB"] {
        reader.wait_for_text("#figure ~ .cited", system);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn playback_rebuilds_the_map_but_not_the_chart() {
    let script = "const { Player } = await imported(arguments[0], 'frontier.js'); \
                  const calls = { seek: 0, paint_changes: 0 }; \
                  for (const name of Object.keys(calls)) { \
                    const method = Player.prototype[name]; \
                    Player.prototype[name] = function (...args) { calls[name]++; return method.apply(this, args) }; \
                  } \
                  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: ' ', bubbles: true })); \
                  while (calls.seek < 20) await new Promise(requestAnimationFrame); \
                  return calls.paint_changes";
    let [chart, map] = ["products", "map"].map(|view| {
        let reader = Reader::blank(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
        reader.open(&format!("{}frontier/?v=1&t=0&view={view}", site::url()));
        reader.wait_for_figure();
        reader.wait_for_metric("designs measured", "row?.textContent.includes(`of ${value}`)");
        reader.run_async(script, &[json!(site::url())]).as_u64().expect("a count")
    });
    assert!(chart < 10 && map > 15, "20 frames built {chart} charts and {map} maps");
}
