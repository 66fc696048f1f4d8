//! Drags and swipes: a scroll changes nothing, and a drag that a figure handles stays inside it.

use crate::host_page::{eval_on_figure, open_in_column, show_in_column, wait_until_true};
use crate::reader::{Reader, strings};
use serde_json::{Value, json};
use suite::browser::{Browser, BrowserConfig, Capability, Screen, Theme};
use suite::site;

const VIEWPORT: &str = "<meta name=viewport content='width=device-width'>";

const UP: (f64, f64) = (2.0, -90.0);
const RIGHT: (f64, f64) = (70.0, 4.0);

/// A script expression for a part of the page's first element.
fn inside(css: &str) -> String {
    format!("document.querySelector('bivalent-figure').shadowRoot.querySelector({css:?})")
}

/// Scrolls an element into view, and returns a straight path from a share of its width.
fn path(
    browser: &Browser,
    element: &str,
    share: f64,
    (right, down): (f64, f64),
) -> Vec<(f64, f64)> {
    let script = format!(
        "const el = {element}; if (!el?.checkVisibility()) return null; \
         el.scrollIntoView({{ block: 'end', behavior: 'instant' }}); \
         const {{ x, y, width, height }} = el.getBoundingClientRect(); \
         return [x + {share} * width, y + height / 2]"
    );
    let (x, y): (f64, f64) =
        serde_json::from_value(browser.wait_for(element, &script)).expect("a point");
    browser.wait_for_frames();
    [0.0, 0.25, 0.5, 0.75, 1.0].map(|part| (x + part * right, y + part * down)).to_vec()
}

/// Asserts that a slider ignores a scroll, but follows a tap and a sideways drag.
fn check_slider(browser: &Browser, slider: &str) {
    let swipe = path(browser, slider, 0.8, UP);
    let record = format!(
        "document.body.style.paddingBottom = '200px'; window.slider = {slider}; window.heard = []; \
         for (const type of ['input', 'change']) \
           slider.addEventListener(type, () => heard.push(Number(slider.value))); \
         return [slider.value, scrollY]"
    );
    let before = browser.run(&record, &[]);
    browser.swipe(&swipe);
    browser.wait_for_frames();
    let after =
        browser.run("return [slider.value, heard, scrollY > arguments[0]]", &[before[1].clone()]);
    assert_eq!(after, json!([before[0], [], true]), "a scroll from {slider}");

    let reaches = |share: &str| {
        let script = format!(
            "const share = (heard.at(-1) - slider.min) / (slider.max - slider.min); return {share}"
        );
        browser.wait_for(&format!("{slider}: {share}"), &script);
    };
    browser.swipe(&path(browser, slider, 0.02, (0.0, 0.0))[..1]);
    reaches("share < 0.1");
    browser.swipe(&path(browser, slider, 0.6, RIGHT));
    reaches("share > 0.66");
}

fn still_phone() -> Reader {
    let config = BrowserConfig::new(Screen::PHONE, Theme::Light);
    Reader::blank(&BrowserConfig { reduced_motion: true, ..config })
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_scroll_changes_no_slider_of_a_page() {
    if !Capability::TouchScrolling.is_supported() {
        return;
    }
    let reader = still_phone();
    for (page, ready, sliders) in [
        ("cap/", ".alternative", &[".track input", "[data-see='control:lat'] [type=range]"][..]),
        ("write/", "#picture[aria-busy=false]", &["#time"]),
    ] {
        reader.open(&format!("{}{page}", site::url()));
        reader.wait_for(page, &format!("return !!document.querySelector({ready:?})"));
        for css in sliders {
            check_slider(&reader, &format!("document.querySelector({css:?})"));
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_scroll_does_not_pan_a_checked_history() {
    if !Capability::TouchScrolling.is_supported() {
        return;
    }
    let reader = still_phone();
    reader.open(&format!("{}check/", site::url()));
    reader.wait_for_text("#headline", "Not linearizable");
    reader.run("for (const _ of [1, 2]) document.getElementById('zoom-in').click()", &[]);
    let position = || reader.run("return document.getElementById('position').value", &[]);
    let before = position();
    reader.swipe(&path(&reader, "document.getElementById('timeline')", 0.5, (30.0, -120.0)));
    assert_eq!(position(), before);
    reader.swipe(&path(&reader, "document.getElementById('timeline')", 0.5, RIGHT));
    assert_ne!(position(), before);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_scroll_changes_no_slider_of_an_element() {
    if !Capability::TouchScrolling.is_supported() {
        return;
    }
    let reader = still_phone();
    let figure = "<bivalent-figure src=cap opening params=lat no-chart></bivalent-figure>";
    show_in_column(&reader, &format!("{VIEWPORT}{figure}<p style='height:2000px'>Text</p>"));
    for css in [".track input", ".params [type=range]"] {
        check_slider(&reader, &inside(css));
    }
    let bare = figure.replace("no-chart", "bare");
    show_in_column(&reader, &format!("{VIEWPORT}{bare}<p style='height:2000px'>Text</p>"));
    wait_until_true(&reader, "!figure.figure.playback.awaitsCycle");
    check_slider(&reader, &inside(".progress input"));
}

/// Returns the types of the events that the host page hears during a gesture, apart from hovering.
fn heard_by_host(browser: &Browser, gesture: impl Fn()) -> Vec<String> {
    let listen = "window.heard = new Set();
        for (const type of ['pointerdown', 'pointermove', 'pointerup', 'touchstart', 'touchmove', \
                            'touchend', 'mousedown', 'mousemove', 'mouseup'])
          document.addEventListener(type, ({ buttons }) => (buttons !== 0 || !/move/.test(type)) && heard.add(type))";
    browser.run(listen, &[]);
    gesture();
    strings(&browser.run("return [...heard]", &[]))
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_drag_that_a_figure_handles_does_not_reach_the_host() {
    let page = |attributes: &str| {
        format!(
            "{VIEWPORT}<style>html {{ touch-action: pan-y }}</style><bivalent-figure src=cap opening \
             {attributes}><span slot=caption>A caption</span></bivalent-figure>"
        )
    };
    for screen in [Screen::DESKTOP, Screen::PHONE] {
        if screen.touch && !Capability::Touch.is_supported() {
            continue;
        }
        let browser = open_in_column(screen, &page("params=lat no-chart"));
        let drag = |css: &str| {
            let points = path(&browser, &inside(css), 0.02, RIGHT);
            heard_by_host(&browser, || {
                if screen.touch { browser.swipe(&points) } else { browser.drag(&points) }
            })
        };
        let assert_kept = |css: &str| {
            eval_on_figure(&browser, "window.link = figure.link(true)");
            assert_eq!(drag(css), [""; 0], "{css} at {} px", screen.width);
            wait_until_true(&browser, "figure.link(true) !== link");
        };
        assert_kept(".track input");
        assert_kept(".params [type=range]");
        // A mouse draws a partition, but a finger does so only on request.
        assert_eq!(drag("canvas").is_empty(), !screen.touch);
        assert!(drag("figcaption").iter().any(|it| it == "pointermove"));
        show_in_column(&browser, &page("bare"));
        wait_until_true(&browser, "!figure.figure.playback.awaitsCycle");
        eval_on_figure(&browser, "figure.seek(0)");
        assert_kept(".pin");
        assert_eq!(browser.run("return told.find(it => it.type === 'error')", &[]), Value::Null);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_sideways_drag_prevents_scrolling_and_survives_a_cancelled_pointer() {
    if !Capability::TouchScrolling.is_supported() {
        return;
    }
    let reader = still_phone();
    // Returns true if the element has prevented the last move of a swipe. Its pointer ends as iOS ends a straying one.
    let is_claimed = |element: &str, direction| {
        let points = path(&reader, element, 0.3, direction);
        let record = format!(
            "const el = {element}; window.claimed = false; \
             el.addEventListener('touchmove', event => claimed = event.defaultPrevented); \
             addEventListener('pointerup', ({{ pointerId }}) => el.dispatchEvent( \
               new PointerEvent('pointercancel', {{ pointerId }})), {{ capture: true, once: true }})"
        );
        reader.run(&record, &[]);
        reader.swipe(&points);
        reader.run("return claimed", &[]) == true
    };
    let figure = "<bivalent-figure src=cap opening bare></bivalent-figure>";
    show_in_column(&reader, &format!("{VIEWPORT}{figure}<p style='height:2000px'>Text</p>"));
    wait_until_true(&reader, "!figure.figure.playback.awaitsCycle");
    eval_on_figure(&reader, "figure.seek(0)");
    assert!(is_claimed(&inside(".pin"), RIGHT));
    reader.wait_for_frames();
    wait_until_true(&reader, "seconds(figure) > 0");
    assert!(!is_claimed(&inside(".pin"), UP));

    reader.open(&format!("{}check/", site::url()));
    reader.wait_for_text("#headline", "Not linearizable");
    assert!(is_claimed("document.getElementById('timeline')", RIGHT));
    assert!(!is_claimed("document.getElementById('timeline')", UP));
}
