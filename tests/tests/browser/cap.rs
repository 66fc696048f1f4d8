//! The `cap` diagram: partitioning the network, and watching the store's reaction.

use crate::reader::Reader;
use sampling::cases;
use suite::browser::{Screen, Theme};

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_partitioned_available_store_returns_stale_values() {
    let reader = Reader::on_desktop("");
    reader.press_named("CAP: what a partition forces");
    reader.wait_for_figure();
    assert!(reader.address().contains("/cap/"), "{}", reader.address());
    reader.open_run("cap/?t=0.3&play");

    // Five replicas are serving three clients.
    reader.wait_for_targets();
    assert_eq!(reader.count(".hits button[aria-label^='Replica']"), 5);
    assert_eq!(reader.count(".hits button[aria-label^='Client']"), 3);
    reader.wait_for_metric("reads answered", "value > 0");
    reader.pause();

    // Without the default partition, the whole history is linearizable.
    reader.run(
        "const select = document.querySelector('[data-see=\"control:part\"] select'); \
         select.value = 'none'; select.dispatchEvent(new Event('change'))",
        &[],
    );
    reader.seek(4.0);
    reader.wait_for_verdict("linearizable");

    // A partition at 0.5 s changes the outcome.
    reader.seek(0.5);
    reader.press_named("Partition D and E from the others");
    assert_eq!(reader.interventions(), ["partition D and E from the others"]);
    reader.seek(4.0);
    reader.wait_for_verdict("not linearizable");
    reader.wait_for_metric("availability, smaller side", "value === '100'");
    reader.wait_for_metric("stale reads", "value > 0");

    // The verdict gives its reason, and has a button that seeks to the violation.
    reader.click(".chip summary");
    reader
        .wait_for_text(".chip[open] p", "No valid order of these 2 operations respects real time");
    reader.click(".chip[open] div > button");
    reader.wait_for(
        "the moment after the violation",
        "const shown = parseFloat(document.querySelector('.chip[open] button').innerText.match(/\\d.*/)); \
         const now = parseFloat(document.querySelector('.time').textContent); \
         return now > shown && now < shown + 0.1",
    );
    reader.wait_for_verdict("not linearizable");

    // The history is linearizable before the partition, and also once the partition is undone.
    reader.seek(0.4);
    reader.wait_for_verdict("linearizable");
    reader.seek(4.0);
    reader.press_named("Undo: partition D and E from the others");
    reader.wait_for_verdict("linearizable");
    assert_eq!(reader.interventions(), [""; 0]);
    reader.assert_no_errors("after undoing the partition");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_partitioned_consistent_store_refuses_requests_on_the_minority_side() {
    let reader = Reader::new(Screen::DESKTOP, Theme::Dark, "cap/?part=none");
    reader.pause();
    reader.press_named("consistent (CP)");
    reader.wait_for_verdict("one leader per term");
    reader.seek(1.0);
    reader.press_named("Partition D and E from the others");
    reader.seek(2.4);
    reader.wait_for_metric("availability, larger side", "value === '100'");
    reader.wait_for_metric("availability, smaller side", "value === '0'");
    reader.wait_for_metric("stale reads", "value === '0'");
    reader.wait_for_verdict("linearizable");
    reader.wait_for_verdict("not every request answered");

    // The replicas converge after the partition heals.
    reader.press_named("Heal the partition");
    reader.seek(4.0);
    reader.wait_for_verdict("converged after the partition");
    reader.assert_no_errors("after healing the partition");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn taps_partition_the_network_on_a_phone() {
    for theme in cases(Theme::ALL, 1) {
        let reader = Reader::new(Screen::PHONE, theme, "cap/?part=none&t=0.5");
        reader.wait_for_targets();
        reader.tap(".hits button[aria-label^='Replica E']");
        reader.wait_for_text(".menu", "Crash E");
        reader.assert_no_errors("with a menu open");
        reader.tap(".menu button:nth-of-type(3)");
        assert_eq!(reader.interventions(), ["partition E from the others"]);

        // An item of the menu "Inspect" switches the view.
        let before = reader.picture_hash();
        reader.tap(".inspect > button");
        reader.tap(".inspect > div > :nth-child(4)");
        reader.wait_for_view("Logs");
        reader.wait_for_picture_change(&before);

        // The main controls stay visible when the sections are closed.
        reader.run("document.querySelectorAll('.section').forEach(el => el.open = false)", &[]);
        assert!(reader.is_shown(".controls") && !reader.is_shown(".section .controls"));
        reader.tap(".section summary");
        assert!(reader.is_shown(".section .controls"));
        reader.tap(".folds > .section > summary");
        assert!(reader.is_shown(".section table"));
        reader.assert_no_errors("with all sections open");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_event_log_lists_events_and_seeks_to_them() {
    let reader = Reader::on_desktop("cap/?part=none&ev=pDE@0.5&t=3.9");
    reader.seek(0.4);
    reader.seek(0.7);
    reader.wait_for_text(".feed", "a partition separates D and E from A, B and C");
    reader.press_named("0.500 s");
    reader.wait_for_time("0.500 s");
    reader.press_named("Legend");
    reader.wait_for(
        "the legend symbols",
        "return document.querySelectorAll('.legend li canvas').length > 5",
    );
    reader.assert_no_errors("with the event log and the legend");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn playback_moves_nothing_below_the_figure() {
    let reader = Reader::on_desktop("cap/?len=2s");
    reader.wait_for("all texts", "return document.querySelector('.legend')");
    // Wait until the first metrics have added their rows.
    reader.wait_for(
        "the run",
        "return parseFloat(document.querySelector('.time').textContent) > 0.1",
    );
    let positions = reader.run_async(
        "const places = new Set(), el = document.querySelector('.alternative'); \
         while (parseFloat(document.querySelector('.time').textContent) < 0.4 || !places.size) { \
           places.add(Math.round(el.getBoundingClientRect().top + scrollY)); \
           await new Promise(requestAnimationFrame); \
         } \
         return [...places]",
        &[],
    );
    assert_eq!(positions.as_array().map(Vec::len), Some(1), "{positions}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_caption_repeats_the_colours_of_the_values() {
    let reader = Reader::on_desktop("cap/");
    reader.open_page("cap/");
    for (role, value) in [("newest", "x = 2"), ("stale", "x = 1")] {
        let chip = format!("document.querySelector('.caption [data-value={role}]')");
        let is_round = format!("parseFloat(getComputedStyle({chip}).borderRadius) > 4");
        reader.wait_for(role, &format!("return {chip}?.textContent === '{value}' && {is_round}"));
    }
}
