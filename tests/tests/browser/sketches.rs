//! The attributes `bare`, `repeat`, `observer` and `titles`, in the element and in an iframe.

use crate::host_page::{eval_on_figure, open_host_page, show_in_column, wait_until_true};
use suite::browser::{Browser, BrowserConfig, Screen, Theme};
use suite::site;

/// The settings of a store with two replicas, a writer and a reader.
pub const STORE: &str =
    "v=1&nodes=2&stored=on&clients=2&pace=manual&part=none&jitter=0&r=1&sync=0&w=1";

/// Defines the names that the steps below use.
const HELPERS: &str = "void Object.assign(window, { \
    alt: () => inside('canvas').ariaLabel, \
    live: () => figure.figure?.player && !figure.figure.playback.awaitsCycle && figure.figure, \
    second: () => live() ? live().call('partner_link') : '', \
    errors: () => told.filter(({ type }) => type === 'error').map(({ detail }) => detail.message), \
    enter: value => Object.assign(inside('.params [type=text]'), { value }).dispatchEvent(new Event('change')) })";

/// Opens a figure of the store. `rest` continues its link, closes the quote, and adds attributes.
pub fn open(screen: Screen, reduced_motion: bool, rest: &str) -> Browser {
    let config = BrowserConfig { reduced_motion, ..BrowserConfig::new(screen, Theme::Light) };
    let browser = Browser::start_with(&config);
    let page = format!(
        "<bivalent-figure src='cap?{STORE}{rest}></bivalent-figure><p style='height:4000px'>Prose</p>"
    );
    show_in_column(&browser, &page);
    eval_on_figure(&browser, HELPERS);
    browser
}

/// Evaluates an action, and waits for a condition.
pub fn step(browser: &Browser, action: &str, condition: &str) {
    eval_on_figure(browser, &format!("void ({action})"));
    wait_until_true(browser, condition);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_sketch_repeats_while_it_is_in_view_and_not_paused() {
    let browser = open(
        Screen::DESKTOP,
        false,
        "&ev=ic1-1@1,ic2-0@1.1&t=1.2' bare repeat params=lat perform=false",
    );
    wait_until_true(&browser, "live() && seconds(figure) < 1.1 && alt().includes('got 2')");
    wait_until_true(
        &browser,
        "shown('button,a,input').length === 8 && !shown('.chart-slot,.subtitle,.headline').length",
    );
    wait_until_true(&browser, "seconds(figure) === 1.2 && live().playing");
    wait_until_true(&browser, "seconds(figure) < 1.1");
    step(&browser, "enter('200ms')", "alt().includes('stale') && live().playing");
    step(&browser, "scrollTo(0, 3000)", "!live().seen");
    eval_on_figure(
        &browser,
        "void (window.calls = [], live().call = new Proxy(live().call, { apply: (...args) => (calls.push(args[2][0]), Reflect.apply(...args)) }))",
    );
    browser.wait_for_frames();
    // A timer selects the slider's curve once after the change, which computes nothing.
    assert_eq!(eval_on_figure(&browser, "calls.filter(it => it !== 'enlarge_curve').join()"), "");
    step(&browser, "scrollTo(0, 0)", "calls.length > 1 && live().playing");
    step(
        &browser,
        "inside('.play').click(), enter('5ms')",
        "alt().includes('got 2') && !live().playing && seconds(figure) > 1.1",
    );
    step(
        &browser,
        "figure.bare = false, await figure.play()",
        "shown('.headline').length && live() && seconds(figure) < 1.1",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn with_reduced_motion_a_sketch_shows_each_outcome_in_its_reserved_height() {
    let browser =
        open(Screen::NARROW, true, "&ev=ic1-1@1,ic2-0@1.1' bare repeat params=lat perform=false");
    wait_until_true(&browser, "alt().includes('got 2') && !live().playing");
    step(&browser, "enter('200ms')", "alt().includes('stale') && !live().playing");
    wait_until_true(
        &browser,
        "live().stage.height === live().call('needed_height', live().stage.view, figure.offsetWidth)",
    );
    wait_until_true(&browser, "document.documentElement.scrollWidth <= innerWidth");
    assert_eq!(browser.accessibility_violations(), [""; 0]);
    step(
        &browser,
        "figure.after(Object.assign(figure.cloneNode(), { reveal: 'interaction' }))",
        "figure.nextSibling.offsetHeight === figure.offsetHeight",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_pair_applies_changes_to_both_runs_and_survives_new_attributes() {
    let browser = open(
        Screen::DESKTOP,
        true,
        "&ev=pB@0.9,ic2-0@1.1' against='&ev=pB@0.9,ic1-1@1,ic2-0@1.1' observer=B titles='Idle|Busy' bare repeat params=lat actions=heal",
    );
    wait_until_true(&browser, "shown('canvas').length === 1 && /Idle.*Busy.*stale/.test(alt())");
    step(
        &browser,
        "enter('30ms')",
        "[live().plain, second()].every(link => link.includes('lat=30ms'))",
    );
    step(
        &browser,
        "await live().texts, inside('.deeds .acts button').click()",
        "[live().plain, second()].every(link => link.includes('h@'))",
    );
    step(
        &browser,
        "live().notes.edits.undo()",
        "second().includes('lat=30ms') && !second().includes('h@')",
    );
    step(&browser, "inside('.deeds .acts button').click()", "second().includes('h@')");
    step(
        &browser,
        "figure.titles = 'Calm|Busy', figure.names = 'A:Oslo'",
        "/ic1-1.*h@/.test(second()) && /Calm.*Oslo/.test(alt()) && !errors().length",
    );
    step(&browser, "figure.observer = 'Z'", "errors()[0]?.includes('Z') && alt().includes('Z')");
    step(
        &browser,
        "figure.observer = null, figure.against = figure.src",
        "shown('bivalent-figure').length === 2",
    );
    step(
        &browser,
        "figure.observer = 'B', figure.against = null",
        "errors().at(-1).includes('against')",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_pair_keeps_its_difference_with_and_without_an_observer() {
    let browser = open(
        Screen::DESKTOP,
        true,
        "&ev=pB@0.9,ic1-1@1' against='&lat=200ms' observer=B bare params=lat actions=heal",
    );
    wait_until_true(&browser, "second().includes('lat=200ms')");
    // While the runs are equal, "Undo" and a new attribute open them again.
    step(&browser, "enter('200ms')", "live().plain === second()");
    let heal = "await live().texts, inside('.deeds .acts button').click()";
    step(&browser, heal, "second().includes('h@')");
    step(&browser, "live().notes.edits.undo()", "live() && !second().includes('h@')");
    let warns = "live() && live().notice.el.textContent.includes('more than two parts')";
    step(&browser, "figure.titles = 'a|b|c'", warns);
    step(&browser, "enter('30ms')", "/lat=30ms/.test(figure.link()) && /lat=200ms/.test(second())");
    step(
        &browser,
        "figure.observer = null",
        "/lat=200ms.*ic1-1/.test(shown('bivalent-figure')[1]?.figure?.plain)",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_iframe_takes_the_keys_of_a_pair_and_reports_its_height() {
    let browser = open_host_page(&format!(
        "<iframe title=Pair sandbox=allow-scripts width=700 height=600 \
         src='{}cap/?embed&{STORE}&ev=ic2-0@1&against=%26ev=ic1-1@1&observer=B&titles=Idle|Busy&bare&repeat'></iframe>",
        site::url()
    ));
    let shows_pair = "const live = document.querySelector('bivalent-figure')?.figure; \
        return Boolean(live?.playing && live.notice.el.hidden && live.stage.canvas.ariaLabel.includes('Busy'))";
    browser.wait_until("the pair", || browser.in_frame("iframe", shows_pair) == true);
    wait_until_true(&browser, "told.findLast(({ data }) => data?.height).data.height < 400");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_sketch_is_not_mistaken_for_the_chart_of_many_runs() {
    let browser = open(Screen::DESKTOP, true, "' view=sketch");
    wait_until_true(&browser, "live().stage.viewKeys().view === 'sketch'");
    step(&browser, "figure.view = 'runs'", "live().stage.showsManyRuns");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn single_steps_take_a_logarithmic_slider_to_its_end() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let figure =
        "<bivalent-figure bare src='modes?system=server&queue=200' params=queue></bivalent-figure>";
    show_in_column(&browser, figure);
    wait_until_true(&browser, "shown('.params [type=range]').length");
    let steps = "const range = document.querySelector('bivalent-figure').shadowRoot.querySelector('.params [type=range]'); \
        for (let left = range.value / range.step; left > 0; left--) { \
            range.stepDown(); range.dispatchEvent(new Event('input')); await new Promise(requestAnimationFrame); } \
        return range.value";
    assert_eq!(browser.run_async(steps, &[]), "0");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_narration_does_not_cover_a_repeating_picture() {
    let open_with = |attribute| {
        let rest = format!("&ev=ic1-1@1,ic2-0@1.1' params=none transport=play {attribute}");
        open(Screen::PHONE, false, &rest)
    };
    let narrates = "live()?.playing && live().narrator.subtitle.textContent";
    wait_until_true(&open_with("autoplay"), &format!("{narrates} && shown('.subtitle').length"));
    let browser = open_with("repeat");
    wait_until_true(&browser, narrates);
    browser.wait_for_frames();
    assert_eq!(eval_on_figure(&browser, "inside('.subtitle').hidden"), true);
}
