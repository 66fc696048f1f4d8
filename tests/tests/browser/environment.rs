//! A figure's response to its environment: reduced motion, visibility, screen size, theme, a lost
//! canvas and exceptions.

use crate::reader::Reader;
use serde_json::json;
use suite::browser::{BrowserConfig, Screen, Theme};
use suite::site;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn reduced_motion_disables_autoplay() {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let reader = Reader::with_config(&BrowserConfig { reduced_motion: true, ..config }, "cap/");
    // A run without a guide opens in the middle, because nothing has happened at its start.
    let later = "return parseFloat(document.querySelector('.time').textContent) > 1";
    reader.wait_for("a time after 1 s", later);
    let shown = reader.playhead();
    reader.wait_for_frames();
    assert!((reader.playhead() - shown).abs() < 1e-9, "playback started automatically");
    // Consecutive events can be closer together than the displayed millisecond.
    for _ in 0..3 {
        reader.press_named("Step forward one event");
    }
    let stepped =
        format!("return parseFloat(document.querySelector('.time').textContent) !== {shown}");
    reader.wait_for("a step", &stepped);
    reader.press_named("Play");
    reader.wait_for("play", "return document.querySelector('.play').ariaLabel === 'Pause'");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_hidden_or_offscreen_figure_pauses() {
    let reader = Reader::on_desktop("cap/?len=60s");
    reader.wait_for("time", "return parseFloat(document.querySelector('.time').textContent) > 0");
    let hide = "Object.defineProperty(document, 'hidden', { value: arguments[0], configurable: true }); \
                document.dispatchEvent(new Event('visibilitychange'))";
    let assert_paused = |situation: &str| {
        reader.wait_for_frames();
        let paused_at = reader.playhead();
        reader.wait_for_frames();
        assert!((reader.playhead() - paused_at).abs() < 1e-9, "playback continues {situation}");
        paused_at
    };
    let wait_for_playback_past = |paused_at: f64| {
        let script =
            format!("return parseFloat(document.querySelector('.time').textContent) > {paused_at}");
        reader.wait_for("playback to resume", &script);
    };
    reader.run(hide, &[json!(true)]);
    let paused_at = assert_paused("in a hidden tab");
    reader.run(hide, &[json!(false)]);
    wait_for_playback_past(paused_at);

    // The figure also pauses when it is scrolled out of view.
    reader
        .run("document.body.style.setProperty('padding-bottom', '3000px'); scrollTo(0, 3000)", &[]);
    let paused_at = assert_paused("out of sight");
    reader.run("scrollTo(0, 0)", &[]);
    wait_for_playback_past(paused_at);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn two_figures_on_a_page_are_independent() {
    let reader = Reader::on_desktop("cap/?t=1");
    reader.run_async(
        "const { Figure, module } = await imported(arguments[0], 'shell.js'); \
         const { Player } = await module(document.body.dataset.live); \
         const second = document.createElement('div'); \
         second.id = 'second'; \
         document.querySelector('main').prepend(second); \
         new Figure(second, 'cap?mode=cp&n=7&t=2', { Player, base: arguments[0] })",
        &[json!(site::url())],
    );
    reader.wait_for("its picture", "return document.querySelector('#second .hits button')");
    assert_eq!(reader.count("#second .hits button[aria-label^='Replica']"), 7);
    assert_eq!(reader.count("#figure .hits button[aria-label^='Replica']"), 5);
    reader.click("#second .play");
    reader.wait_for(
        "the second to play",
        "return parseFloat(document.querySelector('#second .time').textContent) > 2",
    );
    let first = "return document.querySelector('#figure .time').textContent";
    assert_eq!(reader.run(first, &[]), "1.000 s");
    reader.assert_no_errors("with two figures");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_lost_canvas_is_painted_again() {
    let reader = Reader::on_desktop("cap/?t=1");
    // The legend loads last, and shrinks the picture.
    reader.wait_for("the legend", "return document.querySelector('.legend')");
    reader.wait_for_frames();
    let before = reader.picture_hash();
    reader.run(
        "const canvas = document.querySelector('canvas'); \
         canvas.dispatchEvent(new Event('contextlost', { cancelable: true })); \
         canvas.getContext('2d').reset()",
        &[],
    );
    assert_ne!(reader.picture_hash(), before, "the canvas was not cleared");
    reader.run("document.querySelector('canvas').dispatchEvent(new Event('contextrestored'))", &[]);
    reader.wait_for_picture(&before);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn playback_leaves_no_trace_of_earlier_frames() {
    let reader = Reader::on_desktop("cap/?mode=cp&t=0");
    reader.wait_for("the legend", "return document.querySelector('.legend')");
    // The script pauses in its own task, so the last patched frame is still on the canvas.
    reader.run(
        "const canvas = document.querySelector('canvas'); \
         const toggle = () => document.body.dispatchEvent(new KeyboardEvent('keydown', { key: ' ', bubbles: true })); \
         const frames = async (count) => { while (count--) await new Promise(requestAnimationFrame); }; \
         const pixels = () => canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data; \
         const empty = pixels(); \
         toggle(); \
         frames(90).then(async () => { \
           toggle(); \
           const patched = pixels(); \
           await frames(3); \
           const whole = pixels(); \
           const differing = (other) => whole.filter((value, at) => at % 4 === 3 && Math.abs(value - other[at]) > 64).length; \
           window.differing = [differing(empty), differing(patched)]; \
         })",
        &[],
    );
    reader.wait_for("the comparison", "return window.differing");
    assert!(reader.number("return differing[0]") > 0.0, "the picture did not move");
    // Antialiasing may differ in single pixels. The smallest mark that moves has more than twenty.
    assert!(reader.number("return differing[1]") < 12.0, "an earlier frame is still visible");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_figure_fits_every_screen_size() {
    let reader = Reader::on_desktop("cap/?t=2.4&mode=cp");
    for (width, height) in [(1280, 800), (320, 640), (768, 1024), (3840, 2160), (390, 844)] {
        reader.set_screen(Screen { width, height, ..Screen::DESKTOP });
        reader.wait_for(
            "the resized canvas",
            "const canvas = document.querySelector('canvas'); \
             return canvas.width === Math.round(canvas.clientWidth * devicePixelRatio)",
        );
        let painted = reader.run(
            "const canvas = document.querySelector('canvas'); \
             const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height); \
             return data.some(value => value > 0)",
            &[],
        );
        assert_eq!(painted, json!(true), "empty at {width}");
        let overflow = reader.number("return document.documentElement.scrollWidth - innerWidth");
        assert!(overflow <= 0.0, "{overflow} too wide at {width}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_selected_theme_applies_and_persists() {
    let reader = Reader::on_desktop("cap/?t=1");
    let background = "return getComputedStyle(document.body).backgroundColor";
    let (light_background, picture) = (reader.run(background, &[]), reader.picture_hash());
    reader.press_named("Theme: automatic");
    reader.press_named("Theme: light");
    assert_eq!(reader.text("#theme"), "Theme: dark");
    assert_ne!(reader.run(background, &[]), light_background);
    reader.wait_for_picture_change(&picture);
    reader.open_run("cap/?t=1");
    assert_eq!(reader.text("#theme"), "Theme: dark");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_failed_figure_shows_the_error_and_offers_its_link() {
    let reader = Reader::on_desktop("cap/?t=1");
    reader.run_async(
        "const { Player } = await imported(arguments[0], `${document.body.dataset.live}.js`); \
         Player.prototype.report = () => { throw new Error('out of ink') }",
        &[json!(site::url())],
    );
    // The button is gone if the page has already called `report` and failed.
    reader.run("document.querySelector('[aria-label=\"Step forward one event\"]')?.click()", &[]);
    reader.wait_for_text(
        "[role=alert]",
        "This figure stopped: out of ink. You can reload with this link.",
    );
}

#[test]
#[ignore = "needs the built site: cargo xtask test --full"]
fn a_module_contains_the_source_paths_for_panic_messages() {
    let module = std::fs::read(site::modules().join("cap_bg.wasm")).expect("a module");
    assert!(String::from_utf8_lossy(&module).contains("crates/engine/sim/src/world.rs"));
}
