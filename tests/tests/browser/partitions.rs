//! The `partitions` diagram: breaking network links, pasting latencies and running a sweep.

use crate::reader::{Reader, strings};
use serde_json::json;
use suite::browser::{Screen, Theme};

/// Selects the option `id` in the drop-down list with this label.
fn select_option(reader: &Reader, label: &str, id: &str) {
    let script = "const label = [...document.querySelectorAll('label')]\
                    .find(el => el.textContent === arguments[0] && el.checkVisibility()); \
                  const select = document.getElementById(label.htmlFor); \
                  select.value = arguments[1]; \
                  select.dispatchEvent(new Event('change')); \
                  return select.value";
    assert_eq!(reader.run(script, &[json!(label), json!(id)]), json!(id), "{label}");
}

/// Returns the rows of the picture's text alternative, with ` | ` between the cells.
fn text_alternative_rows(reader: &Reader) -> Vec<String> {
    reader.run("document.querySelector('.alternative').open = true", &[]);
    reader
        .wait_for("the text alternative", "return document.querySelector('.alternative tbody tr')");
    let script = "return [...document.querySelectorAll('.alternative tbody tr')]\
                    .map(row => [...row.children].map(el => el.textContent).join(' | '))";
    strings(&reader.run(script, &[]))
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_timeout_below_the_gap_between_heartbeats_causes_false_suspicions() {
    let reader = Reader::on_desktop("partitions/?loss=0%&t=8");
    reader.wait_for_verdict("no live node is suspected now");
    select_option(&reader, "failure detector", "fixed");
    assert_eq!(reader.type_param("timeout", "100 ms"), "100 ms");
    reader.wait_for_metric("false suspicions", "Number(value) > 10");
    reader.wait_for("the link", "return location.search.includes('to=100ms')");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn ring_heartbeats_miss_a_blocked_link_outside_the_ring() {
    let reader = Reader::on_desktop("partitions/?loss=0%&t=5&view=cluster");
    let block_a_to_c = |reader: &Reader| {
        reader.run("scrollTo(0, 0)", &[]);
        let link = reader.hover_over("The link from A to C").expect("the link of A and C");
        reader.drag(&[link]);
        reader.wait_for_text(".menu", "Block messages from A to C");
        reader.press_named("Block messages from A to C");
        assert_eq!(reader.interventions(), ["block messages from A to C"]);
        reader.seek(16.0);
    };
    // With all-to-all heartbeats, C suspects A.
    block_a_to_c(&reader);
    reader.wait_for_verdict("a live node is suspected now");
    reader.press_named("Undo");
    reader.press_named("around a ring");
    reader.seek(5.0);
    block_a_to_c(&reader);
    reader.wait_for_verdict("no live node is suspected now");
    reader.assert_no_errors("with a blocked link");

    reader.reload();
    reader.wait_for_figure();
    assert_eq!(reader.interventions(), ["block messages from A to C"]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn custom_latencies_are_applied_and_invalid_lines_are_reported() {
    let reader = Reader::on_desktop("partitions/?loss=0%&t=8");
    assert_eq!(reader.type_param("heartbeat interval", "often"), "100 ms");
    reader.wait_for_text(".error", "it stays 100 ms");
    assert_eq!(reader.type_param("heartbeat interval", "1s"), "1 s");
    assert_eq!(reader.type_param("timeout", "3"), "3 s");
    assert_eq!(reader.type_param("timeout", "1ms"), "20 ms");
    reader.wait_for_text(".error", "it was set to 20 ms");
    assert_eq!(reader.type_param("message loss", "-3%"), "0 %");
    assert_eq!(reader.type_param("99th percentile latency", "3 ms"), "3 ms");
    reader.wait_for_text("main", "p99 is taken to be p50");

    reader.fill_paste_box("4 ms\nabc\n\n-3\n0.0061 s\n250");
    for message in ["Read 3 samples", "line 2: \"abc\"", "a negative number (line 4", "6.1 ms"] {
        reader.wait_for_text(".samples", message);
    }
    reader.wait_for("an unchanged link", "return !location.search.includes('p99=250ms')");
    reader.apply_paste_box();
    reader.wait_for("the link", "return /p50=6[.]1ms&p99=250ms/.test(location.search)");
    reader.assert_no_errors("with skipped lines");
    reader.fill_paste_box("nothing\nof use");
    reader.wait_for_text(".samples .error", "The text has no latency samples.");
    reader.wait_for("no button", "return document.querySelector('.preview > button').disabled");

    // A dropped file is decoded: this one is UTF-16, as PowerShell saves the output of ping.
    let drop = "const units = Uint16Array.from('\\ufeff' + arguments[0], (it) => it.charCodeAt(0)); \
                const dataTransfer = { files: [new File([units], 'ping.txt')] }; \
                const event = new Event('drop', { bubbles: true, cancelable: true }); \
                document.querySelector('.samples').dispatchEvent(Object.assign(event, { dataTransfer }))";
    let ping = [10, 20, 30].map(|ms| format!("Reply from b: bytes=32 time={ms}ms TTL=61\r\n"));
    reader.run(drop, &[json!(ping.concat())]);
    reader.wait_for_text(".samples", "Read 3 round-trip times from ping replies.");
    reader.wait_for("no error", "return !document.querySelector('.samples .error')");
    reader.apply_paste_box();
    reader.wait_for("the link", "return /p50=10ms&p99=15ms/.test(location.search)");

    reader.open_run("partitions/?n=40&len=9000s&hb=90s");
    for message in ["it was set to 9", "it was set to 600 s", "it was set to 60 s"] {
        reader.wait_for_text("main", message);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_detectors_view_shows_the_fault_table_and_the_meaning_of_silence() {
    let reader = Reader::on_desktop("partitions/?t=1&view=detectors");
    reader.run("document.querySelector('.alternative').open = true", &[]);
    reader.press_named("table of faults");
    let is_complete = "return document.querySelectorAll('.alternative tbody tr').length === 42";
    reader.wait_for("seven kinds for six detectors", is_complete);
    let rows = text_alternative_rows(&reader);
    // The receiver cannot distinguish a crash from a link that fails in one direction.
    let last_cell = |kind: &str| {
        let row = rows.iter().find(|row| row.starts_with(&format!("{kind} | fixed timeout")));
        row.expect("a row").rsplit(" | ").next().expect("a cell").to_owned()
    };
    assert_ne!(last_cell("A crashed"), "yes", "{rows:?}");
    reader.assert_no_errors("with the table");
    // The picture already shows the complete table, so a seek does not change it.
    let table = reader.picture_hash();
    reader.seek(2.0);
    reader.seek(1.0);
    assert_eq!(reader.picture_hash(), table);
    reader.press_named("meaning of silence");
    reader.wait_for_picture_change(&table);
    let rows = text_alternative_rows(&reader);
    assert!(rows[0].starts_with("0 | 99.9") && rows[2].ends_with(" | 6.25 %"), "{rows:?}");
    reader.assert_no_errors("with the meaning of silence");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_sweep_summarizes_false_suspicions_and_detection_time() {
    let reader = Reader::without_motion("partitions/?loss=0%&base=20%&crash=8s&det=fixed&len=12s");
    reader.press_named("Sweep over many runs");
    reader.wait_for_text(".sweep .count", "runs");
    reader.set_field("Vary", "to");
    reader.set_field("Values", "250ms, 600ms");
    reader.set_field("Seeds per setting", "6");
    reader.press_named("Start the sweep");
    reader.wait_for_text(".sweep .count", "12 runs completed.");
    reader.wait_for_text(".sweep .says", "timeout 250ms: With these settings");
    reader.wait_for_text(".sweep .says", "falsely suspects a given other node every");
    reader.wait_for_text(".sweep .says", "within");
    reader.wait_for_text(".sweep caption", "detection");
    reader.assert_no_errors("with the sweep's summary");

    reader.set_field("Seeds per setting", "20000");
    reader.press_named("Start the sweep");
    let has_progress = "const bar = document.querySelector('.sweep progress'); \
               return bar.checkVisibility() && bar.max === 40000 && bar.value >= 4";
    reader.wait_for("progress", has_progress);
    reader.press_named("Cancel");
    reader.wait_for_text(".sweep .count", "of 40000 runs.");
    reader.wait_for("its rows", "return document.querySelectorAll('.sweep tbody tr').length === 2");
    assert_eq!(reader.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phone_shows_one_view_at_a_time() {
    let reader = Reader::new(Screen::PHONE, Theme::Dark, "partitions/?t=7");
    let offered = "return [...document.querySelectorAll('.inspect > div > :not([hidden]) span')] \
                   .map(el => el.textContent).join()";
    assert_eq!(reader.run(offered, &[]), "Many runs", "the dense views are not offered");
    for (id, view) in [("matrix", "Suspicions"), ("detectors", "Detectors"), ("cluster", "Cluster")]
    {
        let before = reader.picture_hash();
        reader.run(&format!("location.hash = '{id}'"), &[]);
        reader.wait_for_view(view);
        reader.wait_for_picture_change(&before);
        let overflow = "return document.documentElement.scrollWidth - innerWidth";
        assert!(reader.number(overflow) <= 0.0, "the page scrolls sideways");
        reader.assert_no_errors(view);
    }
    reader.choose_from_menu("C, up", "Crash C");
    assert_eq!(reader.interventions(), ["crash C"]);
    // A click in the matrix of suspicions selects the observer and the observed node.
    reader.press_named("Suspicions");
    assert_eq!(reader.run(offered, &[]), "Cluster,Detectors,Many runs", "opened views stay");
    reader.press_named("B of C");
    reader.wait_for("the link", "return /by=2&of=3/.test(location.search)");
}
