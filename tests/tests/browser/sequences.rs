//! The view `sequence` in pages and embeds, and the time controls of sketches and sequences.

use crate::host_page::{eval_on_figure, open_host_page, wait_until_true};
use crate::sketches::{STORE, open, step};
use suite::browser::{Browser, Capability, Screen, Theme};
use suite::site;

const SCRIPT: &str = "&ev=ic1-1@1,ic2-0@1.1";
const ARROW_LEFT: char = '\u{e012}';

const IS_COMPLETE: &str = "live()?.stage?.showsSequence && !live().playing \
    && live().moment > 1.1e6 && live().moment === live().call('sequence_end') \
    && live().stage.height >= live().call('needed_height', live().stage.view, live().stage.width)";

fn number(browser: &Browser, expression: &str) -> f64 {
    eval_on_figure(browser, expression).as_f64().expect(expression)
}

/// Returns the points of a straight movement from the middle of a part of the figure.
fn movement(browser: &Browser, css: &str, (right, down): (f64, f64)) -> Vec<(f64, f64)> {
    let rect = format!("inside('{css}').getBoundingClientRect()");
    let [x, y] = [("x", "width"), ("y", "height")]
        .map(|(start, size)| number(browser, &format!("{rect}.{start} + {rect}.{size} / 2")));
    [0.0, 0.25, 0.5, 0.75, 1.0].map(|share| (x + share * right, y + share * down)).to_vec()
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_element_rests_on_the_complete_sequence() {
    for rest in [
        "&view=sequence' bare",
        "&view=sequence'",
        "' view=sequence moment=poster",
        "&view=sequence' bare against='&lat=200ms' observer=B",
    ] {
        let browser = open(Screen::PHONE, false, &format!("{SCRIPT}{rest}"));
        wait_until_true(&browser, IS_COMPLETE);
        wait_until_true(
            &browser,
            "/writes 2.*reads 2/.test(alt()) && live().call('time_bands').length",
        );
        wait_until_true(
            &browser,
            "shown('.foot a')[0].href.includes('view=sequence') && !errors().length",
        );
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_and_an_iframe_open_the_sequence_of_their_link() {
    let address = format!("{}cap/?{STORE}{SCRIPT}&view=sequence", site::url());
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&address);
    browser.wait_for(
        "the sequence",
        "return /writes 2.*reads 2/.test(document.querySelector('.area canvas')?.ariaLabel)",
    );
    browser.press_named("Share");
    browser.wait_for(
        "the embed code",
        "return document.querySelector('textarea[aria-label=\"Embed as a sequence\"]')?.value.includes('view=\"sequence\"')",
    );
    drop(browser);
    let browser = open_host_page(&format!(
        "<iframe title=Run sandbox=allow-scripts width=700 height=600 src='{address}&embed&bare'></iframe>"
    ));
    let script = format!(
        "const live = () => document.querySelector('bivalent-figure')?.figure; return Boolean({IS_COMPLETE})"
    );
    browser.wait_until("the sequence", || browser.in_frame("iframe", &script) == true);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_reader_steps_and_drags_in_both_directions() {
    for attributes in ["params=lat", "view=sequence"] {
        let browser = open(Screen::DESKTOP, true, &format!("{SCRIPT}' bare repeat {attributes}"));
        wait_until_true(&browser, "live() && /(reads|got) 2/.test(alt())");
        let is_at_end = "live().moment === live().cycle.outcome";
        let press = |child| {
            browser.drag(&movement(&browser, &format!(".stepper>:{child}-child"), (0.0, 0.0)));
        };
        press("first");
        wait_until_true(&browser, "!/(reads|got) 2/.test(alt())");
        press("last");
        press("last");
        wait_until_true(&browser, is_at_end);
        step(&browser, "inside('.progress input').focus()", is_at_end);
        browser.press(ARROW_LEFT);
        wait_until_true(&browser, "live().moment < live().cycle.outcome");
        browser.drag(&movement(&browser, ".pin", (200.0, 0.0)));
        wait_until_true(&browser, is_at_end);
        browser.drag(&movement(&browser, ".progress input", (-100.0, 0.0)));
        wait_until_true(&browser, "seconds(figure) < 1.1");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_finger_drags_the_time_sideways_and_scrolls_the_page_vertically() {
    let browser = open(Screen::NARROW, true, &format!("{SCRIPT}' bare repeat params=lat"));
    wait_until_true(&browser, "live() && alt().includes('got 2')");
    browser.swipe(&movement(&browser, ".pin", (-80.0, 0.0)));
    wait_until_true(&browser, "!alt().includes('got 2')");
    if !Capability::TouchScrolling.is_supported() {
        return;
    }
    let moment = eval_on_figure(&browser, "live().moment");
    browser.swipe(&movement(&browser, ".progress input", (0.0, -80.0)));
    wait_until_true(&browser, &format!("scrollY > 0 && live().moment === {moment}"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_author_chooses_the_time_controls_and_they_keep_clear_of_the_picture() {
    let browser =
        open(Screen::NARROW, true, &format!("{SCRIPT}' bare repeat params=lat transport=none"));
    let count = "shown('.stepper :is(button,input)').length";
    wait_until_true(&browser, &format!("live() && alt().includes('got 2') && !{count}"));
    wait_until_true(&browser, "shown('.play')[0].tabIndex === 0");
    let height = number(&browser, "figure.offsetHeight");
    step(&browser, "figure.transport = 'play'", &format!("{count} === 1"));
    let has_height = format!("{count} === 3 && figure.offsetHeight === {height}");
    step(&browser, "figure.transport = null", &has_height);
    // Neither the time controls nor Reset touch the picture, whose labels reach its lower edge.
    let clears = |css: &str, gap: u8| {
        let rect = |css: &str| format!("shown('{css}')[0]?.getBoundingClientRect()");
        format!("{}?.top >= {}.bottom + {gap}", rect(css), rect(".area"))
    };
    step(&browser, "enter('30ms')", &clears(".progress span", 8));
    wait_until_true(&browser, &clears(".reset", 0));
    step(
        &browser,
        "figure.params = null",
        &format!("{count} === 3 && figure.offsetHeight < {height}"),
    );
}
