//! The front page: its length, its grid, and the figure that plays once.

use crate::header::shown;
use crate::reader::Reader;
use content::lessons;
use suite::browser::{BrowserConfig, Screen, Theme};

/// The button that replays the figure.
const BUTTON: &str = ".front p > button:first-child";

/// Counts the words and numbers on the screen, without the texts for screen readers and the keyboard.
const COUNT_WORDS: &str = r"const count = el => el.innerText.match(/\S*[\p{L}\d]\S*/gu)?.length ?? 0;
    const unseen = [...document.querySelectorAll('.hide, .skip-link, .objects')];
    return unseen.filter(el => el.checkVisibility()).reduce((sum, el) => sum - count(el), count(document.body))";

fn open(screen: Screen, reduced_motion: bool) -> Reader {
    let config = BrowserConfig { reduced_motion, ..BrowserConfig::new(screen, Theme::Light) };
    let reader = Reader::blank(&config);
    reader.open_page("");
    reader
}

fn wait_for_opening(reader: &Reader) {
    reader.wait_for_text(".front .caption", &lessons::of("cap").first_example().caption);
    reader.wait_for_text(BUTTON, "Replay");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_page_is_short_and_offers_the_chapter_on_its_first_screen() {
    for (screen, screens_max) in [(Screen::DESKTOP, 3.2), (Screen::PHONE, 3.0)] {
        let reader = open(screen, true);
        wait_for_opening(&reader);
        let links = reader.count("a[href]");
        assert!(links <= 35, "{links} links");
        let words = reader.number(COUNT_WORDS);
        assert!(words <= 200.0, "{words} words");
        let screens = reader.number("return document.body.scrollHeight / innerHeight");
        assert!(screens <= screens_max, "{screens} screens");
        let room =
            "return innerHeight - document.querySelector('.head a').getBoundingClientRect().bottom";
        assert!(reader.number(room) >= 0.0, "the button is below the first screen");
        reader.press_named("Start the chapter");
        reader.wait_for("the chapter", "return location.pathname.endsWith('/read/')");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_row_of_the_grid_is_full_at_every_width() {
    let reader = open(Screen::DESKTOP, true);
    assert_eq!(reader.count("#diagrams h3 + .gallery"), 5);
    assert_eq!(reader.count("#diagrams .gallery a"), catalogue::ENTRIES.len());
    let difference = "const tops = [...document.querySelectorAll('.gallery li')].map(el => el.offsetTop); \
                      const count = top => tops.filter(other => other === top).length; \
                      return Math.max(...tops.map(count)) - Math.min(...tops.map(count))";
    for width in [320, 640, 700, 1000, 1280, 1920, 3840] {
        reader.set_screen(Screen { width, ..Screen::DESKTOP });
        assert_eq!(reader.run(difference, &[]), 0, "at {width} px");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_figure_plays_once_and_again_on_request() {
    let reader = open(Screen::DESKTOP, false);
    let is_silent = || reader.count(".front .words [aria-live=off]") == 1;
    reader.wait_for_text(BUTTON, "Pause");
    assert!(is_silent(), "a playback that nobody has started is announced");
    wait_for_opening(&reader);
    assert!(is_silent(), "the end of that playback is announced");
    reader.press_named("Replay");
    reader.press_named("Pause");
    reader.wait_for_text(BUTTON, "Play");
    assert!(!is_silent(), "the reader's own playback is not announced");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn with_reduced_motion_the_figure_rests_and_its_sentence_follows_the_controls() {
    let reader = open(Screen::DESKTOP, true);
    wait_for_opening(&reader);
    reader.wait_for_frames();
    assert_eq!(
        shown(&reader, "#figure :is(a,button,.segments label,[for$=-lat]):not(.area *,.term)"),
        ["consistent (CP)", "available (AP)", "latency", "Replay", "Open this diagram"]
    );
    for (choice, sentences) in [
        ("Consistent (CP)", ["read is refused", "read times out"]),
        ("Available (AP)", ["gets the old value", "would also have come too late"]),
    ] {
        reader.press_named(choice);
        for (end, sentence) in ["min", "max"].into_iter().zip(sentences) {
            let slide = format!(
                "const range = document.querySelector('.front [type=range]'); \
                 range.value = range.{end}; range.dispatchEvent(new Event('input'))"
            );
            reader.run(&slide, &[]);
            reader.wait_for_text(".front .caption", sentence);
        }
    }
    let has_run = "return /lat=500ms/.test(document.querySelector('.begin').href)";
    reader.wait_for("a link to this run", has_run);
    reader.press_named("Open this diagram");
    reader.wait_for_text("h1", "CAP");
}
