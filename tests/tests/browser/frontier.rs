//! The `frontier` diagram: measuring thousands of designs, and selecting one.

use crate::reader::Reader;
use serde_json::json;
use suite::site;

/// Waits until so many designs are measured, as the page says it.
fn sees_designs(reader: &Reader, expected: &str) {
    let count = format!("Number(value?.replace(/\\D/g, '')) {expected}");
    reader.sees_measured("designs measured", &count);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_first_frontier_comes_soon_and_a_click_makes_a_design_ones_own() {
    let reader = Reader::at_a_desk("frontier/?runs=1&view=products");
    reader.pauses();
    // The first designs stand there long before the last, and the page says how many there are.
    sees_designs(&reader, "> 5");
    let has_total = "/^of \\d+$/.test(row?.querySelector('small').textContent.trim())";
    reader.sees_measured("designs measured", has_total);
    let own = "return [...document.querySelectorAll('.hits button')]\
               .some(el => el.ariaLabel.startsWith('Your design'))";
    reader.wait_for("her design", own);

    reader.press_named("A design like Dynamo");
    reader.wait_for("that design in the link", "return location.search.includes('store=sloppy')");
    sees_designs(&reader, "> 1900");
    reader.finds_nothing_wrong("with all designs");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn workers_measure_what_the_command_line_does() {
    let reader = Reader::at_a_desk("frontier/?net=continents&runs=2");
    let link = "frontier?net=continents&runs=2";
    let script = "const [base, link, units] = arguments; \
                  const { Job } = await imported(base, 'job.js'); \
                  const job = new Job(['Player', 'frontier'], 'frontier'); job.open(link); \
                  const results = await job.ask('run_units', units); \
                  job.end(); \
                  return [...new Uint32Array(results.buffer)]";
    let units = [0, 7, 50];
    let made = reader.run_async(script, &[json!(site::url()), json!(link), json!(units)]);
    let (mut figure, _) = lab::open::link(link).expect("a link");
    let natively = figure.work_items().expect("units").run(&units);
    // As bits: not every driver hands on the last digit of a number.
    assert_eq!(made, json!(natively.into_iter().map(f32::to_bits).collect::<Vec<_>>()));
    // With few designs the verdict is soon about all of them.
    reader.sees_measured("designs measured", "row?.textContent.includes(`of ${value}`)");
    reader.wait_for(
        "a verdict on all designs",
        "return [...document.querySelectorAll('.chip summary span:first-of-type')]\
         .some(el => ['on the frontier', 'behind the frontier'].includes(el.textContent))",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn workers_need_no_module_but_the_figures_own() {
    let server = site::serve(&xtask::site::dist());
    let reader = Reader::at_a_desk("cap/");
    // The site has precomputed results for the default run, so that run needs no workers.
    reader.open(&format!("{}frontier/?runs=1&t=1", server.url()));
    sees_designs(&reader, "> 1900");
    assert!(!server.served().iter().any(|file| file.ends_with("lab.js")));
}
