//! The frame of a page's guide, the button in the picture, and the first screen of a short phone.

use crate::reader::Reader;
use content::lessons::{self, Step};
use sampling::cases;
use serde_json::json;
use suite::browser::{BrowserConfig, Capability, Screen, Theme, key};
use suite::runs::native_hash;

/// A phone of 390x844, without the browser's own bars.
const SHORT_PHONE: Screen = Screen { height: 664, ..Screen::PHONE };

/// Lists the selectors whose elements are not completely on the screen, or are covered.
const OUT_OF_VIEW: &str = "return arguments[0].filter(css => { \
      const el = document.querySelector(css), box = el.getBoundingClientRect(); \
      const onTop = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2); \
      return !box.height || box.top < -1 || box.bottom > innerHeight + 1 || !el.contains(onTop); \
    })";

/// Scrolls to the first visible slider, and returns its selector if there is one.
const SCROLL_TO_SLIDER: &str = "\
    const slider = [...document.querySelectorAll('.side > .controls [type=range]')].find(el => el.checkVisibility()); \
    slider?.scrollIntoView({ block: 'start' }); return slider && `#${slider.id}`";

/// Opens a page without a link, and starts its guide.
fn start_guide(reader: &Reader, id: &str) -> Vec<Step> {
    let steps = lessons::of(id).first_example().steps();
    reader.open_page(&format!("{id}/"));
    reader.press_named(&format!("Explain it in {} steps", steps.len()));
    reader.wait_for_step(&steps[0]);
    steps
}

/// Waits until the address has the panes of a link.
fn wait_for_panes_of(reader: &Reader, link: &str) {
    let panes = |link: &str| suite::runs::open(link).link(false).panes;
    let wanted = panes(link);
    reader.wait_until(&format!("the panes of {link}"), || panes(&reader.address()) == wanted);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_steps_replace_the_tabs_and_the_side_panel_until_the_reader_leaves() {
    let reader = Reader::without_motion("modes/");
    let opening = lessons::of("modes").first_example().opening();
    let steps = start_guide(&reader, "modes");
    assert!(!reader.is_shown(".side") && !reader.is_shown(".views"));
    for step in &steps {
        reader.wait_for_text(".step-row li", step.title.as_deref().expect("a title"));
    }
    assert_eq!(reader.accessibility_violations_in("#figure"), [""; 0]);
    wait_for_panes_of(&reader, &steps[0].link);

    // The address leads to the step.
    reader.reload();
    reader.wait_for_mark(1);
    reader.wait_for_step(&steps[0]);
    reader.press_named("Whole diagram");
    reader.wait_for_step(&opening);
    wait_for_panes_of(&reader, &opening.link);
    assert!(reader.is_shown(".side > .headline") && reader.is_shown(".side > .controls"));
    assert_eq!(reader.count(".step-row"), 0);

    reader.press(key::ENTER);
    reader.wait_for_step(&steps[0]);
    reader.press(key::ESCAPE);
    reader.wait_for_step(&opening);

    // The causes of a result interrupt the guide.
    reader.press(key::ENTER);
    wait_for_panes_of(&reader, &steps[0].link);
    reader.run(
        "document.body.dispatchEvent(new KeyboardEvent('keydown', \
           { key: 'W', code: 'KeyW', shiftKey: true, bubbles: true }))",
        &[],
    );
    reader.wait_for_text(".guide-me", "Resume the guide");
    wait_for_panes_of(&reader, &opening.link);
    reader.assert_no_errors("after the guide");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_step_with_another_link_plays_its_event_and_can_be_replayed() {
    let reader = Reader::on_desktop("quorums/");
    let steps = start_guide(&reader, "quorums");
    assert_ne!(steps[2].link, steps[1].link);
    let plays = format!(
        "return document.querySelector('.play').ariaLabel === 'Pause' \
           && document.querySelector('.track input').value < {}",
        steps[2].at.as_us()
    );
    for button in ["Step 3 of", "Replay"] {
        reader.press_named(button);
        reader.wait_for("the step's playback", &plays);
        reader.wait_for_step(&steps[2]);
        reader.wait_for_text(".play", "Replay");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_steps_control_keeps_the_reader_in_the_step_and_the_caption_gives_way() {
    let reader = Reader::without_motion("modes/");
    let steps = start_guide(&reader, "modes");
    assert_eq!(reader.count(".playback .row"), 0);
    let index = steps.iter().position(|it| it.control.as_deref() == Some("mode")).expect("a step");
    let step = &steps[index];
    reader.press_named(&format!("Step {} of", index + 1));
    reader.wait_for_step(step);
    assert_eq!(reader.count(".playback .row"), 1);
    let width = reader.number("return document.querySelector('.area').clientWidth");

    reader.click(".playback .row input:not(:checked)");
    reader.wait_for_text(".step-result", "Reset the step");
    assert!(!reader.text(".caption").contains(&step.caption));
    assert!(reader.is_shown(".headline"));
    assert_ne!(reader.run_hash(), native_hash(&step.link));
    reader.wait_for_mark(index + 1);
    assert!(
        (reader.number("return document.querySelector('.area').clientWidth") - width).abs() < 1.0
    );

    // The address and Share lead to the changed run in its step.
    let (hash, caption) = (reader.run_hash(), reader.text(".caption .words"));
    reader.wait_until("the changed run's address", || {
        reader.address().contains("guide=") && native_hash(&reader.address()) == hash
    });
    for address in [reader.address(), reader.shared_link()] {
        reader.open_anew(&address);
        reader.wait_for_mark(index + 1);
        reader.wait_for_text(".caption", &caption);
        assert_eq!((reader.run_hash(), reader.count(".playback .row")), (hash.clone(), 1));
    }

    reader.press_named("Reset the step");
    reader.wait_for_step(step);
    assert_eq!(reader.run_hash(), native_hash(&step.link));
    reader.assert_no_errors("after the reset");

    reader.run("document.querySelector('.playback .row input').focus()", &[]);
    reader.press(key::ESCAPE);
    reader.wait_for_step(&lessons::of("modes").first_example().opening());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_double_click_on_next_does_not_skip_a_question() {
    let reader = Reader::without_motion("modes/");
    let steps = start_guide(&reader, "modes");
    assert!(steps[1].question.is_some());
    let double_click = "for (const detail of [1, 2]) \
        document.querySelector('.guide-me').dispatchEvent(new MouseEvent('click', { detail }))";
    reader.run(double_click, &[]);
    reader.wait_for_frames();
    reader.wait_for_mark(2);
    assert!(reader.is_shown(".caption .answers"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_short_phone_shows_the_essentials_at_once_and_keeps_the_picture_in_view() {
    if !Capability::Touch.is_supported() {
        return;
    }
    let reader = Reader::blank(&BrowserConfig::new(SHORT_PHONE, Theme::Light));
    let assert_in_view = |id: &str, selectors: &[&str]| {
        assert_eq!(reader.run(OUT_OF_VIEW, &[json!(selectors)]), json!([]), "{id}");
    };
    for entry in cases(suite::runs::selected(), 1) {
        let example = lessons::of(entry.id).first_example();
        reader.open_page(&format!("{}/", entry.id));
        reader.wait_for_step(&example.opening());
        assert_in_view(
            entry.id,
            &[".purpose", ".area", ".caption", ".play", ".guide-me", ".headline"],
        );
        assert!(reader.number("return document.querySelector('.area').clientHeight") >= 330.0);

        if let Some(slider) = reader.run(SCROLL_TO_SLIDER, &[]).as_str() {
            reader.wait_for_frames();
            assert_in_view(entry.id, &[".area", ".headline", slider]);
        }

        reader.run("scrollTo(0, 0)", &[]);
        reader.press_named("Explain it in");
        reader.wait_for_step(&example.steps()[0]);
        assert_in_view(entry.id, &[".step-row", ".area", ".caption", ".guide-me"]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_step_opens_the_tab_of_the_pane_that_it_adds() {
    let reader = Reader::blank(&BrowserConfig::new(SHORT_PHONE, Theme::Light));
    let steps = start_guide(&reader, "bivalence");
    let index = steps.iter().position(|it| it.link.contains("summary")).expect("the tree's step");
    reader.press_named(&format!("Step {} of", index + 1));
    reader.wait_for_step(&steps[index]);
    reader.wait_for_text(".pane-tabs [aria-selected=true]", "Tree");
}
