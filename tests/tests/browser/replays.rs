//! The replay after a change of a control, Undo, and the gestures that cut and heal the network.

use crate::host_page::{eval_on_figure, open_in_column, show_in_column, wait_until_true};
use crate::reader::Reader;
use content::lessons;
use serde_json::json;
use suite::browser::{BrowserConfig, Screen, Theme};

/// Defines `watch(action)`, which performs an action and follows the playback that it starts. It
/// returns the first and the last time of that playback.
const WATCH: &str = "const find = css => document.querySelector(css);
    const isPlaying = () => find('.play').ariaLabel === 'Pause';
    const now = () => parseFloat(find('.time').textContent);
    const watch = async action => {
      action();
      while (!isPlaying()) await new Promise(requestAnimationFrame);
      const first = now();
      while (isPlaying()) await new Promise(requestAnimationFrame);
      return [first, now()];
    };";

/// Drags the latency slider over three positions, and releases it.
const DRAG: &str =
    "const range = document.querySelector('[data-see=\"control:lat\"] [type=range]');
    for (const move of [1, 2, 3]) {
      range.stepUp(3);
      range.dispatchEvent(new Event('input'));
      await new Promise(requestAnimationFrame);
    }
    range.dispatchEvent(new Event('change'))";

fn open(page: &str, reduced_motion: bool) -> Reader {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { reduced_motion, ..config });
    reader.open_page(page);
    wait_for_opening(&reader);
    reader
}

fn wait_for_opening(reader: &Reader) {
    reader.wait_for_text(".caption .serif", &lessons::of("cap").first_example().caption);
}

/// Asserts that the figure rests, and that Play goes back. Returns the time at which it rested.
fn assert_play_rewinds(reader: &Reader) -> f64 {
    reader.wait_for_frames();
    assert_eq!(reader.text(".play"), "Play");
    let result = reader.playhead();
    reader.press_named("Play");
    reader.wait_until("an earlier time", || reader.playhead() < result);
    result
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_choice_replays_to_the_result_unless_motion_is_reduced() {
    let (caption, result) = {
        let reader = open("cap/", true);
        reader.press_named("consistent (CP)");
        reader.wait_for_text(".caption .serif", "refused");
        (reader.text(".caption .serif"), assert_play_rewinds(&reader))
    };
    let reader = open("cap/", false);
    let script = format!("{WATCH} return watch(() => find('[value=cp]').click())");
    let times = reader.run_async(&script, &[]);
    assert!(times[0].as_f64() < Some(result) && times[1].as_f64() == Some(result), "{times}");
    reader.wait_for_text(".caption .serif", &caption);
    assert_play_rewinds(&reader);
    reader.press_named("available (AP)");
    wait_for_opening(&reader);
    reader.assert_no_errors("after two replays");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_address_and_the_share_dialog_name_the_result_of_a_replay() {
    let reader = open("cap/", false);
    let script = format!(
        "{WATCH} document.head.appendChild(document.createElement('link')).rel = 'canonical';
         find('[value=cp]').click();
         while (!location.search.includes('mode=cp')) await new Promise(requestAnimationFrame);
         const during = [isPlaying(), now(), new URLSearchParams(location.search).get('t')];
         find('#share').click();
         while (!find('.copy input')) await new Promise(requestAnimationFrame);
         return [...during, new URL(find('.copy input').value).searchParams.get('t')];"
    );
    let seen = reader.run_async(&script, &[]);
    let result: f64 = seen[2].as_str().and_then(|it| it.parse().ok()).expect("a time");
    assert!(seen[0] == true && seen[1].as_f64() < Some(result) && seen[3] == seen[2], "{seen}");
    reader.wait_for_text(".caption .serif", "refused");
    assert_eq!(reader.count("link[rel=canonical]"), 0);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_slider_rests_on_the_result_and_undo_takes_back_one_gesture_at_a_time() {
    let reader = open("cap/", false);
    let (opened, entries) = (reader.run_hash(), reader.run("return history.length", &[]));
    reader.run_async(DRAG, &[]);
    assert_play_rewinds(&reader);
    let dragged = reader.run_hash();
    reader.run_async(DRAG, &[]);
    let dragged_twice = reader.run_hash();
    reader.press_named("consistent (CP)");
    for hash in [dragged_twice, dragged, opened] {
        assert_ne!(reader.run_hash(), hash);
        reader.click(".undo-change");
        assert_eq!(reader.run_hash(), hash);
    }
    wait_for_opening(&reader);
    assert!(!reader.is_shown(".undo-change"));
    assert_eq!(reader.run("return history.length", &[]), entries);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_menu_of_subjects_replays_its_example_and_is_undone() {
    let reader = open("cap/", false);
    reader.open_page("guardian/");
    let caption = &lessons::of("guardian").first_example().caption;
    reader.wait_for_text(".caption .serif", caption);
    let entries = reader.run("return history.length", &[]);
    let choose = "Object.assign(find('[id$=-guard]'), { value: 'flush' }).dispatchEvent(new Event('change'))";
    let times = reader.run_async(&format!("{WATCH} return watch(() => {choose})"), &[]);
    assert!(times[0].as_f64() < times[1].as_f64(), "{times}");
    reader.wait_for_text(".caption", "a power failure erases");
    reader.click(".undo-change");
    reader.wait_for_text(".caption .serif", caption);
    assert_eq!(reader.run("return history.length", &[]), entries);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_front_page_replays_a_choice_and_undoes_it() {
    let reader = open("", false);
    reader.press_named("consistent (CP)");
    reader.wait_for_text(".front button", "Pause");
    reader.wait_for_text(".front button", "Replay");
    reader.wait_for_text(".front .caption", "refused");
    reader.click(".front .undo-change");
    reader.wait_for("the first store", "return document.querySelector('[value=ap]').checked");
}

fn element(attributes: &str) -> String {
    format!(
        "<bivalent-figure src=cap params=mode {attributes}></bivalent-figure><ol><li data-t=1.42>One</ol>"
    )
}

const IS_READY: &str = "figure.figure?.notes && !figure.figure.working && event('verdict')";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_embedded_replay_fires_no_verdict_and_leaves_the_methods_alone() {
    let browser = open_in_column(Screen::DESKTOP, &element(""));
    wait_until_true(&browser, IS_READY);
    let choose = "(told.length = 0, window.height = figure.offsetHeight, inside('[value=cp]').click(), figure.link(true))";
    let result = eval_on_figure(&browser, choose);
    wait_until_true(&browser, "figure.figure.playing && event('verdict')");
    browser.run("told.length = 0", &[]);
    wait_until_true(&browser, &format!("!figure.figure.playing && figure.link(true) === {result}"));
    browser.wait_for_frames();
    assert_eq!(browser.run("return told", &[]), json!([]));
    wait_until_true(&browser, "shown('.undo-change').length && figure.offsetHeight === height");
    assert_eq!(
        eval_on_figure(&browser, "(await figure.play(), figure.figure.replay.isDue)"),
        false
    );
    eval_on_figure(&browser, "await figure.pause()");

    let result = eval_on_figure(&browser, "(inside('[value=ap]').click(), figure.link(true))");
    wait_until_true(&browser, "figure.figure.playing");
    assert_eq!(eval_on_figure(&browser, "figure.link(true)"), result);
    assert_eq!(eval_on_figure(&browser, "(await figure.pause(), figure.link(true))"), result);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_figure_whose_author_directs_the_playhead_has_no_replay() {
    let browser = open_in_column(Screen::DESKTOP, &element(""));
    for attributes in ["bare", "steps=li", "clock=one", "transport=none", "against='&lat=90ms'"] {
        show_in_column(&browser, &element(attributes));
        let first = "(figure.shadowRoot.querySelector('bivalent-figure') ?? figure)";
        wait_until_true(&browser, &format!("{first}.figure?.notes"));
        eval_on_figure(
            &browser,
            &format!("{first}.shadowRoot.querySelector('[value=cp]').click()"),
        );
        wait_until_true(
            &browser,
            &format!("/mode=cp/.test(figure.link()) && !{first}.figure.loop.isRunPending"),
        );
        browser.wait_for_frames();
        let state = format!("[{first}.figure.playing, {first}.figure.notes.edits.button.hidden]");
        assert_eq!(eval_on_figure(&browser, &state), json!([false, true]), "{attributes}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_line_cuts_the_network_and_a_click_on_the_zigzag_heals_it() {
    let reader = Reader::without_motion("cap/?nodes=2&r=1&w=1&part=none&t=0.5");
    reader.wait_for("the legend", "return document.querySelector('.legend')");
    let hint =
        "return getComputedStyle(document.querySelector('.say'), '::before').content !== 'none'";
    reader.wait_for("the hint", hint);
    reader.wait_for_targets();
    let ((ax, ay), (bx, by)) = (reader.centre_of("Replica A"), reader.centre_of("Replica B"));
    let (x, y) = (ax.midpoint(bx), ay.midpoint(by));
    // The line crosses the link between A and B at a right angle.
    let (dx, dy) = ((ay - by) / 4.0, (bx - ax) / 4.0);
    reader.drag(&[(x - dx, y - dy), (x, y), (x + dx, y + dy)]);
    assert_eq!(reader.interventions(), ["partition B from the others"]);
    reader.seek(1.0);
    reader.drag(&[reader.hover_over("Network partition").expect("the zigzag")]);
    reader.wait_for_text(".say", "heal the partition");
}
