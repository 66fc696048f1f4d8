//! The `bivalence` diagram: playing the adversary against deterministic and randomized protocols.

use crate::reader::Reader;
use suite::browser::{Capability, Screen, Theme};

/// Delivers the first pending message that keeps both decisions possible, by its button in the
/// picture.
fn deliver_keeping_bivalence(reader: &Reader) {
    let script = "const button = [...document.querySelectorAll('.hits button')]\
                    .find(el => el.ariaLabel.endsWith(': both decisions stay possible')); \
                  button?.click(); return button !== undefined";
    reader.wait_for("a delivery that keeps both possible", script);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn manual_deliveries_prevent_a_decision() {
    let reader = Reader::on_desktop("bivalence/?player=hand");
    reader.wait_for_targets();
    for count in 1..=12 {
        deliver_keeping_bivalence(&reader);
        reader.wait_for_time(&format!("delivery {count}"));
    }
    reader.wait_for_verdict("undecided");
    reader.wait_for_verdict("fair so far");
    reader.wait_for_metric("delivered by you", "value === '12'");
    reader.assert_no_errors("after twelve deliveries");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_reader_can_make_a_process_suspect_the_coordinator() {
    let link = "bivalence/?protocol=chandra-toueg&inputs=101&accurate=12&len=60&player=hand";
    let reader = Reader::new(Screen::PHONE, Theme::Light, link);
    reader.wait_for_targets();
    reader.wait_for(
        "a suspicion that can be made",
        "const button = [...document.querySelectorAll('.hits button')]\
           .find(el => /^p[23] suspects p1: /.test(el.ariaLabel)); \
         button?.click(); return button !== undefined",
    );
    reader.wait_for_time("delivery 1");
    reader.assert_no_errors("after a suspicion");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn measured_probabilities_appear_beside_the_computed_ones() {
    // With a common coin, the adversary keeps a quarter of all runs undecided for four rounds.
    // Only a small picture shows one step of the proof at a time.
    let reader = Reader::new(Screen::PHONE, Theme::Light, "bivalence/?coin=common&view=why");
    reader.wait_for_metric("undecided after 4 rounds, adversary", "value === '25.0'");
    reader.wait_for_metric("undecided after 4 rounds, measured", "Number(value) < 3");
    let has_probability_step =
        "return document.querySelector('.hits button[aria-label=\"Proof step: probability\"]')";
    reader.wait_for("the proof steps", has_probability_step);
    reader.press_named("Proof step: delay");
    reader.press_named("Proof step: probability");
    reader.wait_for_metric("undecided after 4 rounds, random order", "value === '0.1'");
    reader.open_run("bivalence/?protocol=wait-one&view=why");
    reader.wait_for("the proof steps", has_probability_step);
    reader.press_named("Proof step: probability");
    reader.assert_no_errors("with a protocol that has no probabilities");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_digit_key_delivers_a_message_and_the_adversary_can_take_over() {
    let reader = Reader::new(Screen::PHONE, Theme::Dark, "bivalence/?player=hand");
    reader.wait_for_targets();
    reader.press('1');
    reader.wait_for_time("delivery 1");
    reader.press_named("Let the adversary play");
    reader.wait_for_metric("deliveries without a decision", "value > 1");
    reader.pause();
    assert_eq!(reader.interventions().len(), 2, "{:?}", reader.interventions());
    reader.assert_no_errors("on a phone");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_tap_delivers_a_message_but_a_swipe_does_not() {
    if !Capability::Touch.is_supported() {
        return;
    }
    let reader = Reader::new(Screen::PHONE, Theme::Light, "bivalence/?player=hand&t=0");
    reader.wait_for_targets();
    let middle = || {
        let script = "document.querySelector('.area').scrollIntoView({ block: 'center' }); \
                      const { left, top, width, height } = document.querySelector('.area').getBoundingClientRect(); \
                      return [left + width / 2, top + height / 2]";
        let point = reader.run(script, &[]);
        (point[0].as_f64().expect("x"), point[1].as_f64().expect("y"))
    };
    let stays_at_top = "window.stillPolls = scrollY ? 0 : (window.stillPolls ?? 0) + 1; \
                        scrollTo(0, 0); return stillPolls > 3 && delete window.stillPolls";
    for panes in ["summary", ""] {
        reader.open_run(&format!("bivalence/?player=hand&t=0&panes={panes}"));
        reader.wait_for_targets();
        let (x, y) = middle();
        reader.swipe(&[(x, y), (x + 30.0, y), (x + 120.0, y + 10.0)]);
        let (x, y) = middle();
        reader.swipe(&[(x, y), (x, y - 30.0), (x, y - 120.0)]);
        reader.wait_for_time("delivery 0");
        assert_eq!(reader.count(".menu"), 0, "panes={panes}: a swipe opened a menu");
        // The swipe has scrolled the page, and its momentum may still do so.
        reader.wait_for("the top of the page", stays_at_top);
    }
    let delivery = ".hits button[aria-label$=': both decisions stay possible']";
    let has_delivery = format!("return document.querySelector(\"{delivery}\")");
    reader.wait_for("the picture's buttons", &has_delivery);
    reader.tap(delivery);
    reader.wait_for_time("delivery 1");
    reader.assert_no_errors("after touch input");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn dragging_scrolls_the_tree() {
    let reader = Reader::without_motion("bivalence/?t=12&panes=summary");
    reader.wait_for_targets();
    reader.wait_for_time("delivery 12");
    let point_in_picture = |x_fraction: f64, y_fraction: f64| {
        let script = "const { left, top, width, height } = document.querySelector('.area').getBoundingClientRect(); \
                      return [left + width * arguments[0], top + height * arguments[1]]";
        let point = reader.run(script, &[x_fraction.into(), y_fraction.into()]);
        (point[0].as_f64().expect("x"), point[1].as_f64().expect("y"))
    };
    // Dragging the path down by two rows goes back two deliveries. Dragging it up goes forward.
    let rows = "const at = n => document.querySelector(`.hits button[aria-label^=\"After ${n} deliveries\"]`)\
                  .getBoundingClientRect().top; return at(12) - at(10)";
    let two_rows = reader.run(rows, &[]).as_f64().expect("rows") + 4.0;
    let (x, y) = point_in_picture(0.03, 0.4);
    reader.drag(&[(x, y), (x, y + two_rows / 2.0), (x, y + two_rows)]);
    reader.wait_for_time("delivery 10");
    reader.drag(&[(x, y + two_rows), (x, y)]);
    reader.wait_for_time("delivery 12");
    reader.assert_no_errors("after dragging");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_click_on_an_earlier_state_replaces_the_caption_of_the_opening() {
    let reader = Reader::without_motion("bivalence/?len=36&t=34");
    reader.wait_for_targets();
    reader.wait_for_text(".caption", "would leave only 0");
    reader.wait_for(
        "the state after 31 deliveries",
        "const button = [...document.querySelectorAll('.hits button')]\
           .find(el => el.ariaLabel.includes('31 deliveries')); \
         button?.click(); return button !== undefined",
    );
    reader.wait_for_time("delivery 31");
    reader.wait_for_text(".caption", "The adversary can repeat them forever");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_click_on_a_counted_vote_makes_it_late_and_breaks_the_tie() {
    let reader = Reader::without_motion("bivalence/?protocol=voters&t=1.3");
    reader.wait_for_targets();
    reader.wait_for_verdict("undecided");
    reader.click(".hits button[aria-label^=\"A counts B's vote 0\"]");
    reader.wait_for("the choice in the address", "return location.search.includes('ev=lBA')");
    assert_eq!(reader.interventions(), ["make B's vote late for A"]);
    reader.seek(3.3);
    reader.wait_for_verdict("decided 1");
    reader.assert_no_errors("after a late vote");
}
