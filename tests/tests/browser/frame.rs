//! The frame around every picture: its views, its one sentence, its one action, and its sizes.

use crate::host_page::{eval_on_figure, show_in_column, wait_until_true};
use crate::reader::{Reader, strings};
use content::lessons;
use sampling::cases;
use suite::browser::{BrowserConfig, Screen, Theme, key};

fn still_reader(screen: Screen) -> Reader {
    Reader::blank(&BrowserConfig {
        reduced_motion: true,
        ..BrowserConfig::new(screen, Theme::Light)
    })
}

impl Reader {
    /// Opens a diagram's page with its sections folded, as a reader finds it.
    fn open_folded(&self, id: &str) {
        self.open_page(&format!("{id}/"));
        self.wait_for_text(".caption .serif", &lessons::of(id).first_example().caption);
        self.run("for (const el of document.querySelectorAll('.section')) el.open = false", &[]);
    }

    /// Waits until the texts of the visible elements that match `css` are exactly `expected`.
    fn wait_for_labels(&self, css: &str, expected: &[&str]) {
        let script = format!(
            "return [...document.querySelectorAll('{css}')] \
               .filter(el => el.checkVisibility({{ visibilityProperty: true }})).map(el => el.textContent)"
        );
        let description = format!("{expected:?} in {css}");
        self.wait_until(&description, || strings(&self.run(&script, &[])) == expected);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_shows_little_and_keeps_the_rest_one_click_away() {
    let reader = still_reader(Screen::DESKTOP);
    reader.open_folded("cap");
    reader.wait_for_labels(".views button", &["Cluster", "Summary", "Inspect"]);
    reader.wait_for_labels(".side > .deeds button", &[]);
    reader.wait_for_labels(".summary, .sentence, .speed", &[]);

    // The menu works by keyboard, and its button names the open view.
    reader.run("document.querySelector('.inspect > button').focus()", &[]);
    reader.press(key::ENTER);
    reader.wait_for_labels(
        ".inspect > div button span",
        &["Sequence", "Linearization", "Logs", "Many runs"],
    );
    reader.wait_for_text(".inspect small", "The writes that each replica has stored");
    reader.assert_no_errors("with the menu of views");
    [key::DOWN, key::DOWN, key::DOWN, key::ENTER].into_iter().for_each(|key| reader.press(key));
    reader.wait_for_view("Logs");
    reader.wait_for_labels(".inspect > div button, [role=tab][aria-selected=true]", &[]);
    assert_eq!(reader.count(".inspect > button:focus"), 1);
    reader.press_named("Cluster");

    // The result's sentence appears unless the caption describes an outcome.
    let is_told = "document.querySelector('.summary').matches('.told')";
    reader.seek(0.0);
    reader.wait_for("the result's sentence", &format!("return !{is_told}"));
    for _ in ["partition", "stale read"] {
        reader.press_named("Go to the next moment");
        reader.wait_for_frames();
    }
    reader.wait_for_text(".caption .serif", "could not cross the partition");
    reader.wait_for("only the caption", &format!("return {is_told}"));
    reader.assert_no_errors("with the step buttons");
    reader.press(key::ESCAPE);
    assert!(!reader.is_shown(".speed"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phone_keeps_the_picture_caption_and_result_above_a_full_width_slider() {
    let reader = still_reader(Screen::PHONE);
    reader.open_folded("modes");
    let covered = "const slider = [...document.querySelectorAll('.side > .controls [type=range]')] \
                     .findLast(el => el.checkVisibility()); \
                   slider.scrollIntoView(); \
                   const problems = slider.offsetWidth < 320 ? ['a narrow slider'] : []; \
                   const parts = ['.area', '.caption .serif', '.headline b'].map(css => document.querySelector(css)); \
                   for (const el of [...parts, slider]) { \
                     const { x, width, top, bottom } = el.getBoundingClientRect(); \
                     const isOnTop = y => el.contains(document.elementFromPoint(x + width / 2, y)); \
                     if (![top + 2, bottom - 2].every(isOnTop)) problems.push(el.outerHTML.slice(0, 40)); \
                   } \
                   return problems";
    assert_eq!(strings(&reader.run(covered, &[])), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_embedded_figure_gives_most_of_its_height_to_the_picture() {
    let reader = still_reader(Screen::DESKTOP);
    for id in cases(suite::runs::selected().into_iter().map(|entry| entry.id), 2) {
        let caption = "<span slot=caption>A caption.</span>";
        show_in_column(
            &reader,
            &format!("<bivalent-figure src={id} opening>{caption}</bivalent-figure>"),
        );
        wait_until_true(&reader, "shown('.headline b')[0]?.textContent");
        let sizes = eval_on_figure(&reader, "[figure.offsetHeight, inside('.area').offsetHeight]");
        let [whole, picture] = [0, 1].map(|index| sizes[index].as_u64().expect("a height"));
        assert!(whole <= 520 && picture >= 360, "{id}: {picture} of {whole} pixels");
        let extras = ".views, .dropdown, .guide-me, .deeds, .chart-slot, .sections";
        wait_until_true(&reader, &format!("!shown('{extras}').length"));
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phones_first_screen_has_the_introduction_the_picture_the_result_and_play() {
    let reader = still_reader(Screen::PHONE);
    for id in cases(suite::runs::selected().into_iter().map(|entry| entry.id), 1) {
        reader.open_folded(id);
        let missing = "return ['.purpose', '.area', '.caption', '.playback', '.headline'].filter(css => { \
                         const { height, bottom } = document.querySelector(css).getBoundingClientRect(); \
                         return !height || bottom + scrollY > innerHeight; \
                       })";
        assert_eq!(strings(&reader.run(missing, &[])), [""; 0], "{id}");
    }
}
