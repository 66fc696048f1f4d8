//! Playback: its narration, its automatic speed, and the consequence of an action.

use crate::reader::Reader;
use content::lessons;
use serde_json::json;
use suite::browser::{BrowserConfig, Screen, Theme};
use suite::site;

const IS_PAUSED: &str = "return document.querySelector('.play').ariaLabel === 'Play'";
const CAUGHT_UP: &str = "The running replicas have caught up";

fn open_first_example(reduced_motion: bool, page: &str) -> Reader {
    let config =
        BrowserConfig { reduced_motion, ..BrowserConfig::new(Screen::DESKTOP, Theme::Light) };
    let reader = Reader::blank(&config);
    reader.open_page(page);
    reader.wait_for_text(".caption .serif", &lessons::of("cap").first_example().caption);
    reader
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_caption_narrates_the_playhead_and_the_bar_names_its_moments() {
    let reader = open_first_example(false, "cap/");
    reader.wait_for(
        "the moments",
        "return document.querySelector('.marks').textContent.includes('stale read')",
    );
    reader.press_named("Play");
    reader.wait_for_text(".caption .serif", "Client 1 writes x = 2");
    reader.seek(0.9);
    reader.wait_for_text(".caption .serif", "A partition separates C");
    reader.press_named("Go to the next moment");
    reader.wait_for_text(".caption .serif", "could not cross the partition");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_action_plays_to_its_consequence_and_pauses_there() {
    for reduced_motion in [false, true] {
        let reader = open_first_example(reduced_motion, "cap/");
        reader.press_named("Heal the partition");
        reader.wait_for_text(".caption .serif", CAUGHT_UP);
        reader.wait_for("a pause", IS_PAUSED);
        assert!((1.43..2.2).contains(&reader.playhead()), "{}", reader.playhead());
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn why_answers_plainly_and_keeps_the_formal_check_one_click_away() {
    let reader = open_first_example(false, "cap/");
    let before = reader.picture_hash();
    reader.click(".headline .link");
    reader.wait_for_text(".reason", "Client 1 had finished writing");
    reader.wait_for_picture_change(&before);
    reader.assert_no_errors("with the answer");
    reader.press_named("Show the formal check");
    reader.wait_for_text(".chip[open]", "No valid order");
    reader.seek(0.5);
    assert_eq!(reader.count(".reason"), 0, "the answer is about another moment");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_view_has_its_own_caption_and_a_static_view_hides_the_playback_controls() {
    let reader = open_first_example(false, "cap/");
    reader.press_named("Many runs");
    reader.wait_for_text(".caption .serif", "Each dot is one run");
    assert!(!reader.is_shown(".bar"));
    reader.press_named("Cluster");
    reader.wait_for_text(".caption .serif", &lessons::of("cap").first_example().caption);
    assert!(reader.is_shown(".bar"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_guided_step_shows_its_sentence_before_it_plays() {
    let reader = Reader::blank(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
    reader.open_page("hol/");
    let example = lessons::of("hol").first_example();
    reader.wait_for_text(".caption .serif", &example.caption);
    let first = &example.steps()[0];
    let start = "document.querySelector('.guide-me').click(); \
                 for (const frame of [1, 2]) await new Promise(requestAnimationFrame); \
                 return [document.querySelector('.caption .serif').textContent, \
                         Number(document.querySelector('.track input').value)]";
    let shown = reader.run_async(start, &[]);
    assert_eq!(shown[0], first.caption);
    assert!(shown[1].as_u64().is_some_and(|now| now < first.at.as_us()), "{shown}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_retired_view_opens_its_successor() {
    let reader = Reader::on_desktop("quorums/?t=1&view=history");
    reader.wait_for_view("Cluster");
    assert!(!reader.is_shown(".notice"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_glide_after_a_step_is_neither_painted_whole_nor_reported_in_every_frame() {
    // Each frame gets a time 10 ms after the last, so the counts do not depend on the machine.
    let script = "const { Player } = await imported(arguments[0], 'layers.js'); \
                  const calls = { glide: 0, paint: 0, report: 0 }; \
                  for (const name of Object.keys(calls)) { \
                    const method = Player.prototype[name]; \
                    Player.prototype[name] = function (...args) { calls[name]++; return method.apply(this, args) }; \
                  } \
                  let time = performance.now(); \
                  const request = requestAnimationFrame.bind(window); \
                  window.requestAnimationFrame = (callback) => request(() => callback(time += 10)); \
                  document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true })); \
                  while (calls.glide < 35) await new Promise(request); \
                  return [calls.paint, calls.report]";
    let reader = Reader::blank(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
    reader.open(&format!("{}layers/?v=1&t=0", site::url()));
    reader.wait_for_figure();
    reader.wait_for_targets();
    let calls = reader.run_async(script, &[json!(site::url())]);
    let [paintings, reports] = [0, 1].map(|at| calls[at].as_u64().expect("a count"));
    assert!(
        paintings < 5 && reports < 12,
        "35 frames had {paintings} paintings and {reports} reports"
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_track_fits_the_story_and_still_reaches_the_end_of_the_run() {
    let reader = Reader::without_motion("quorums/?example=two-quorums");
    let fits = "const { min, max } = document.querySelector('.track input'); \
                return min > 0 && max < 2.5e6";
    reader.wait_for("the story's track", fits);
    assert!(!reader.is_shown(".time"));
    reader.run("document.querySelector('.track input').focus()", &[]);
    reader.press(suite::browser::key::END);
    let value = "return document.querySelector('.track input').ariaValueText.startsWith('5.000')";
    reader.wait_for("the accessible value", value);
    assert_eq!(reader.run(fits, &[]), true);
    reader.press_named("Stepping and speed");
    reader.wait_for_text(".time", "5.000 s");
    // The track grows when the reader goes beyond the story.
    reader.seek(4.0);
    assert_eq!(reader.run(fits, &[]), false);
}
