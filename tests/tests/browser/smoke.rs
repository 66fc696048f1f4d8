//! Every diagram works in a page, also in the first draft of `cargo xtask serve`.

use crate::reader::Reader;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use suite::browser::{BrowserConfig, Capability, Screen, Theme};
use suite::site;
use xtask::served_site::publish;
use xtask::server::Server;
use xtask::site::{Stage, tested_draft, write_draft};

/// Moves a slider to the end that is further from its value, and returns its parameter. The run's
/// length is the fallback on a page that shows no slider until "More settings" is opened.
const MOVE_A_SLIDER: &str = "\
    const sliders = [...document.querySelectorAll('[data-see^=\"control:\"] [type=range]:enabled')] \
      .filter(it => it.checkVisibility()); \
    const range = sliders.find(it => !it.closest('.section')) \
      ?? sliders.find(it => it.closest('[data-see=\"control:len\"]')) ?? sliders[0]; \
    range.value = range.value - range.min > range.max - range.value ? range.min : range.max; \
    for (const type of ['input', 'change']) range.dispatchEvent(new Event(type)); \
    return range.closest('[data-see]').dataset.see.slice('control:'.length)";

fn new_reader() -> Reader {
    Reader::blank(&BrowserConfig::new(Screen::DESKTOP, Theme::Light))
}

/// Moves the playhead to the `min` or the `max` of its slider, and returns the picture's hash there.
fn picture_at(reader: &Reader, end: &str) -> Value {
    let seek = "const range = document.querySelector('.track input'); \
                range.value = range[arguments[0]]; range.dispatchEvent(new Event('input'))";
    reader.pause();
    reader.run(seek, &[json!(end)]);
    reader.wait_for_frames();
    reader.picture_hash()
}

/// Plays the open page's run from its start, and then moves a slider.
fn play_and_move_a_slider(reader: &Reader, id: &str) {
    let position = "(range => range.value - range.min)(document.querySelector('.track input'))";
    let picture = picture_at(reader, "min");
    reader.run("document.querySelector('.play').click()", &[]);
    reader.wait_for(&format!("{id} to play"), &format!("return {position} > 0"));
    assert!(reader.is_shown(".play"), "{id} hides its playback controls");
    reader.wait_until(&format!("{id} to move"), || reader.picture_hash() != picture);

    // Two runs can begin alike, so their ends are compared.
    let (picture, query) = (picture_at(reader, "max"), reader.run("return location.search", &[]));
    let key = reader.run(MOVE_A_SLIDER, &[]);
    reader.wait_for(
        &format!("{id}: a new link for {key}"),
        &format!("return location.search !== {query}"),
    );
    reader.wait_until(&format!("{id}: a new picture for {key}"), || {
        picture_at(reader, "max") != picture
    });
    assert_eq!(reader.console_errors(), [""; 0], "{id}");
}

/// A script that records in `window.look` what a reader sees in the first frame that has a picture.
const WATCH_FIRST_PICTURE: &str = "(function watch() {
      const canvas = document.querySelector('.area canvas');
      const pixels = canvas?.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data;
      if (!pixels || new Set(new Uint32Array(pixels.buffer)).size < 3) return requestAnimationFrame(watch);
      const shown = css => [...document.querySelectorAll(css)].some(el => el.checkVisibility({ opacityProperty: true }));
      window.look = { picture: shown('.area canvas') && !shown('.poster, #figure img'), progress: shown('.computing') };
    })()";

/// Asserts that nothing covers the first picture of any page of a draft without precomputed results.
fn look_at_every_opening(url: &str) {
    if !Capability::EarlyScripts.is_supported() {
        return;
    }
    let reader = new_reader();
    reader.before_each_page(WATCH_FIRST_PICTURE);
    for entry in suite::runs::selected() {
        // The search of `frontier` has thousands of designs, whereas its page's start has 25.
        let query = if entry.id == "frontier" { "?v=1&t=3" } else { "" };
        reader.open(&format!("{url}{}/{query}", entry.id));
        let look = reader.wait_for(&format!("the picture of {}", entry.id), "return window.look");
        assert_eq!(look["picture"], true, "{} hides its picture", entry.id);
        if entry.id == "frontier" {
            assert_eq!(look["progress"], true, "the designs are still being measured");
        } else {
            let is_complete = "return document.querySelector('.computing').hidden";
            reader.wait_for(&format!("the complete picture of {}", entry.id), is_complete);
        }
    }
}

fn use_diagrams(reader: &Reader, url: &str, entries: &[&figure::Entry]) {
    for entry in entries {
        // The map with which `layers` opens has no slider, but its protocol runs have.
        let query = if entry.id == "layers" { "?show=pbft" } else { "" };
        reader.open(&format!("{url}{}/{query}", entry.id));
        reader.wait_for_figure();
        play_and_move_a_slider(reader, entry.id);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn each_diagram_plays_and_answers_a_slider() {
    use_diagrams(&new_reader(), site::url(), &suite::runs::selected());
}

#[test]
#[ignore = "builds a draft: cargo xtask test --full"]
fn the_second_stage_gives_every_card_a_picture_in_each_language() {
    let draft = Path::new(env!("CARGO_TARGET_TMPDIR")).join("second-draft");
    write_draft(Stage::Posters, None, &draft).expect("a draft");
    for entry in suite::runs::selected() {
        for language in ["", "zh-Hans/"] {
            let file = draft.join(format!("{language}{}/thumbnail.svg", entry.id));
            let poster = fs::read_to_string(&file).expect("a poster");
            // The placeholder has only the title.
            assert!(poster.matches("<text").count() > 3, "{}", file.display());
        }
    }
}

#[test]
#[ignore = "needs the production site and a browser: cargo xtask test --full"]
fn the_first_draft_plays_and_its_pages_outlast_the_next_draft() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("first-draft");
    xtask::files::recreate(&folder).expect("a folder");
    let [first, later, root] = ["first", "later", "root"].map(|name| folder.join(name));
    write_draft(Stage::Diagrams, None, &first).expect("the first draft");
    xtask::files::copy_into(&tested_draft(), &later).expect("a later draft");
    // On a clean clone, this module does not exist yet.
    drop(fs::remove_file(first.join(site::assets_path(&first)).join("modules/challenge_bg.wasm")));
    for draft in [&first, &later] {
        // The real service worker would download the whole site.
        fs::write(draft.join("sw.js"), "").expect("an idle worker");
    }
    publish(&first, &root, None).expect("the first draft");
    let server = Server::start(&root, 0).expect("a free port");
    look_at_every_opening(&server.url());
    let (player, waiting) = (new_reader(), new_reader());
    use_diagrams(&player, &server.url(), &suite::runs::selected());
    player.open(&format!("{}cap/", server.url()));
    player.wait_for_figure();
    waiting.open(&format!("{}try/#kept", server.url()));
    waiting.wait_for_text("h1", "not built yet");

    publish(&later, &root, Some(&server)).expect("a later draft");
    waiting.wait_for("the real page", "return document.querySelector('#starts option')");
    let opened = "return performance.getEntriesByType('navigation')[0].name.endsWith('/try/#kept')";
    assert_eq!(waiting.run(opened, &[]), json!(true));
    play_and_move_a_slider(&player, "cap");
    // The dialog's script loads only now.
    player.press_named("Share");
    player.wait_for_text("dialog", "Your own story");
    assert_eq!(player.console_errors(), [""; 0]);
}
