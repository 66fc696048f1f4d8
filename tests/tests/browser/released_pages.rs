//! Pages and story links that were made for earlier releases keep their point.

use crate::host_page::{
    open_host_page, open_in_column, serve_host_page, wait_for_live_figures, wait_until_true,
};
use crate::reader::Reader;
use serde_json::{Value, json};
use suite::browser::{Browser, Screen, Theme};

/// Steps with two highlights that version 0.2.0 drew, and one control that is not shown.
const REDRAWN_STEPS: &str = "<ol slot=steps>\
    <li data-t=2s data-view=history data-highlight='o:54 control:seed'>An operation.</li>\
    <li data-t=2s data-view=lanes data-highlight='m:551'>A message.</li></ol>";

/// Collects the console's warnings in `window.warnings`.
const RECORD_WARNINGS: &str = "window.warnings = []; console.warn = text => warnings.push(text)";

fn recorded_link(name: &str) -> String {
    let records = [
        include_str!("../../compatibility/browser-0.3.0.json"),
        include_str!("../../compatibility/browser-0.4.0.json"),
    ];
    let records = records.map(|text| serde_json::from_str::<Value>(text).expect("JSON"));
    records.iter().find_map(|record| record[name].as_str()).expect(name).to_owned()
}

/// Waits until an expression is true. In it, `figure` is the element with this id, and `shown(css)`
/// returns the visible matches in its shadow tree.
fn wait_on(browser: &Browser, id: &str, expression: &str) {
    let script = format!(
        "const figure = document.getElementById('{id}'); \
         const shown = css => [...figure.shadowRoot.querySelectorAll(css)].filter(el => el.checkVisibility()); \
         return Boolean({expression})"
    );
    browser.wait_for(&format!("{id}: {expression}"), &script);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn embedded_figures_keep_their_buttons_and_their_stories() {
    let figure = |id: &str, attributes: &str, content: &str| {
        format!(
            "<bivalent-figure id={id} reveal=interaction {attributes}>{content}</bivalent-figure>"
        )
    };
    let one_step = "<ol slot=steps><li data-t=0.5>One.</li></ol>";
    let figures = [
        figure("buttons", "src='cap?v=1&mode=cp' verdicts=linearizable", one_step),
        figure("named", "src='cap?v=1&part=none&t=1' actions=partition,switch-off", ""),
        figure("redrawn", "src='cap?v=1&mode=ap'", REDRAWN_STEPS),
        figure("linked", &format!("src='{}'", recorded_link("story link")), ""),
        figure("every", &format!("src='{}'", recorded_link("story link with every item")), ""),
    ];
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let policy = format!("worker-src blob: {}", suite::site::url());
    browser.open(&serve_host_page(&policy, &figures.concat()));
    browser.run(RECORD_WARNINGS, &[]);
    browser.run("document.querySelectorAll('bivalent-figure').forEach(el => el.start())", &[]);
    wait_for_live_figures(&browser, figures.len());
    let look_at = |id: &str| {
        browser.run("document.getElementById(arguments[0]).scrollIntoView()", &[json!(id)])
    };

    look_at("buttons");
    let (actions, step_buttons) =
        ("shown('.acts button').length", "shown('.bar .buttons>:not(.play)').length");
    for (change, expected) in [
        ("compact = false", format!("{actions} && {step_buttons}")),
        ("compact = true", format!("!{actions} && !{step_buttons}")),
        ("actions = 'partition'", format!("{actions} === 1 && !{step_buttons}")),
    ] {
        browser.run(&format!("document.getElementById('buttons').{change}"), &[]);
        wait_on(&browser, "buttons", &expected);
    }
    look_at("named");
    wait_on(
        &browser,
        "named",
        &format!("{actions} === 1 && /Partition/.test(shown('.acts button')[0].innerText)"),
    );

    look_at("linked");
    wait_on(
        &browser,
        "linked",
        "figure.figure.guide.storyStep === 2 && shown('.caption em').length && shown('.chip').length === 1",
    );
    // The warnings appear when the check of the steps has ended, and a notice would appear with them.
    for item in ["o:54", "control:seed", "m:551"] {
        browser
            .wait_for(item, &format!("return warnings.some(text => text.includes('\"{item}\"'))"));
    }
    browser.wait_for_frames();
    for id in ["buttons", "named", "redrawn", "linked", "every"] {
        wait_on(&browser, id, "!shown('.notice,.problem').length");
    }
    assert_eq!(browser.run("return told.filter(({ type }) => type === 'error')", &[]), json!([]));
    assert_eq!(browser.console_errors(), Vec::<String>::new());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn only_the_editor_shows_a_highlight_that_is_not_drawn() {
    let reader = Reader::on_desktop("cap/");
    reader.run(RECORD_WARNINGS, &[]);
    let open_story = "const step = { link: 'cap?v=1', at: 1e6, highlight: ['n:Z'], caption: 'Linked.' }; \
        const { encodeStory } = await imported(arguments[0], 'story-link.js'); \
        location.hash = 'story=' + await encodeStory({ title: 'Mine', steps: [step] })";
    reader.run_async(open_story, &[suite::site::url().into()]);
    reader.wait_for_text(".caption .serif", "Linked.");
    reader.wait_for("the warning", "return warnings.some(text => text.includes('\"n:Z\"'))");
    assert!(!reader.is_shown(".notice"));

    reader.press_named("Share");
    reader.wait_for_text("dialog", "Your own story");
    reader.press_named("Make a story");
    reader.press_named("Start from a copy of “Mine”");
    reader.press_named("Preview the story");
    reader.wait_for_text(".notice", "It cannot highlight \"n:Z\"");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_story_link_keeps_its_language() {
    for (name, css, text) in [
        ("German story link", ".steps small", "Schritt 1 von 2"),
        ("Russian story link", ".caption", "скрывает новую цену"),
        ("Chinese story link", ".caption", "与其他副本隔开"),
    ] {
        let src = recorded_link(name).replace("/#", "#");
        let browser =
            open_host_page(&format!("<bivalent-figure id=story src='{src}'></bivalent-figure>"));
        let is_shown = format!("shown('{css}').some(el => el.textContent.includes('{text}'))");
        wait_on(&browser, "story", &format!("figure.shadowRoot && {is_shown}"));
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_sketches_pairs_and_linked_words_of_0_5_0_work() {
    let page = include_str!("../../compatibility/files-0.5.0/sketches.html");
    let browser = open_in_column(
        Screen::DESKTOP,
        &format!("<script nonce=test>{RECORD_WARNINGS}</script>{page}"),
    );
    browser.load_all_figures();
    wait_for_live_figures(&browser, 6);
    let pair = "document.querySelector('[observer]').shadowRoot.querySelector('canvas')";
    wait_until_true(
        &browser,
        &format!("/A has crashed.*The network is slow/.test({pair}.ariaLabel)"),
    );
    wait_until_true(&browser, "document.querySelectorAll('[data-bivalent-word]').length === 11");
    browser.run("document.querySelectorAll('p [role=button]').forEach(it => it.click())", &[]);
    let slowed = "[...document.querySelectorAll('bivalent-figure')].map(it => +it.link().includes('lat=200ms'))";
    wait_until_true(&browser, &format!("{slowed}.join('') === '010001'"));
    let problems = "return [...warnings, ...told.filter(it => it.type === 'error')]";
    assert_eq!(browser.run(problems, &[]), json!([]));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_word_of_0_5_0_has_the_colour_of_its_decision() {
    let word = |value, look| format!("<a href='fig:value:{value}' title='{look}'>{value}</a>");
    let words =
        [word(1, "new"), word(1, "decided-1"), word(0, "new"), word(0, "decided-0")].concat();
    let figure =
        "<bivalent-figure bare src='flp-triangle?give=safe&amp;same=on'></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, &format!("<p>{words}</p>{figure}"));
    wait_for_live_figures(&browser, 1);
    let colors = "[...document.querySelectorAll('[data-bivalent-word]')].map(it => getComputedStyle(it))\
                  .map(it => it.color + it.backgroundColor)";
    wait_until_true(
        &browser,
        &format!("(([a, b, c, d]) => a === b && c === d && a !== c)({colors})"),
    );
}
