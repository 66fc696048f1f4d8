//! An author's steps: in the element's slot, in a link, and in the host page's prose.

use crate::host_page::{
    eval_on_figure, open_host_page, open_in_column, wait_for_live_figures, wait_until_true,
};
use serde_json::json;
use suite::browser::{Browser, Capability, Screen, Theme, key};
use suite::site;

/// Returns a figure with a story of two steps. The first step has an image.
fn story(attributes: &str) -> String {
    format!(
        "<bivalent-figure src='cap?v=2&mode=cp&n=3' {attributes}><ol slot=steps>\
         <li data-t=0.7s>First.<img src='{}cap/default.svg' alt='The first step'></li>\
         <li data-t=1.1s data-src='cap?v=2&mode=ap'>Second.</li></ol></bivalent-figure>",
        site::url()
    )
}

const LIST_IS_SHOWN: &str = "document.querySelector('ol').checkVisibility()";

fn wait_for_caption(browser: &Browser, text: &str) {
    wait_until_true(browser, &format!("shown('.caption')[0]?.innerText.includes('{text}')"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_guide_leads_through_the_steps_in_the_slot() {
    for attributes in ["", "view=lanes transport=none"] {
        let browser = open_host_page(&story(attributes));
        wait_for_caption(&browser, "First.");
        wait_until_true(&browser, &format!("seconds(figure) === 0.7 && !{LIST_IS_SHOWN}"));
        eval_on_figure(&browser, "inside('.caption .go').click()");
        wait_for_caption(&browser, "Second.");
        wait_until_true(&browser, "seconds(figure) === 1.1 && figure.link() === 'cap?v=2'");
        wait_until_true(&browser, "Boolean(figure.figure.stage.view) === Boolean(figure.view)");
        assert_eq!(browser.accessibility_violations(), Vec::<String>::new());
        assert_eq!(browser.console_errors(), Vec::<String>::new());
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn steps_can_be_added_broken_and_removed() {
    let browser = open_host_page("<bivalent-figure src=cap?v=2></bivalent-figure>");
    wait_for_live_figures(&browser, 1);
    let loaded =
        "performance.getEntriesByType('resource').some(({ name }) => /story|narration/.test(name))";
    assert_eq!(eval_on_figure(&browser, loaded), json!(false));
    eval_on_figure(&browser, "figure.innerHTML = '<ol slot=steps><li data-t=1>Late.</li></ol>'");
    wait_for_caption(&browser, "Late.");
    eval_on_figure(&browser, "figure.querySelector('li').dataset.t = 'soon'");
    wait_until_true(
        &browser,
        "/step 1.*soon/.test(shown('[role=alert]')[0]?.innerText) && event('error')",
    );
    wait_until_true(&browser, &format!("{LIST_IS_SHOWN} && !shown('.caption').length"));
    eval_on_figure(&browser, "figure.querySelector('li').dataset.t = '2'");
    wait_until_true(
        &browser,
        &format!("seconds(figure) === 2 && !{LIST_IS_SHOWN} && !shown('[role=alert]').length"),
    );
    eval_on_figure(&browser, "figure.replaceChildren()");
    wait_until_true(&browser, "shown('canvas').length && !shown('.caption').length");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_list_of_steps_replaces_a_figure_that_is_not_live_or_is_printed() {
    let browser = open_host_page(&story("reveal=interaction"));
    let image = "document.querySelector('li img').checkVisibility()";
    wait_until_true(
        &browser,
        &format!("shown('img')[0]?.alt === 'The first step' && {LIST_IS_SHOWN} && !{image}"),
    );
    eval_on_figure(&browser, "inside('.start').click()");
    wait_until_true(&browser, &format!("shown('canvas').length && !{LIST_IS_SHOWN}"));
    if Capability::PrintMedia.is_supported() {
        browser.emulate_print();
        wait_until_true(&browser, &format!("{image} && !shown('canvas').length"));
    }

    let browser = open_host_page(
        "<bivalent-figure src=nowhere><ol slot=steps><li>Text.</li></ol></bivalent-figure>",
    );
    wait_until_true(
        &browser,
        &format!("event('error') && {LIST_IS_SHOWN} && !shown('img').length"),
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_story_in_a_link_opens_in_the_element_and_in_a_frame() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}docs/", site::url()));
    let encode = "const { encodeStory } = await imported(arguments[0], 'story-link.js'); \
                  return encodeStory({ title: 'Mine', steps: [{ link: 'cap', at: 1e6, highlight: [], caption: 'Linked.' }] })";
    let data = browser.run_async(encode, &[site::url().into()]);
    let fragment = format!("#story={}", data.as_str().expect("a story"));
    browser.open(&format!("{}cap/?embed{fragment}", site::url()));
    wait_for_caption(&browser, "Linked.");
    let browser =
        open_host_page(&format!("<bivalent-figure src='cap{fragment}'></bivalent-figure>"));
    wait_for_caption(&browser, "Linked.");
    wait_for_caption(&browser, "author of this link");
}

/// Waits until a paragraph is the only marked one, and the figure shows its time.
fn wait_for_step(browser: &Browser, index: usize) {
    let step = format!("document.querySelectorAll('p[data-t]')[{index}]");
    let marked = "[...document.querySelectorAll('[aria-current=step]')]";
    let is_marked = format!("{marked}.length === 1 && {marked}[0] === {step}");
    wait_until_true(
        browser,
        &format!("{is_marked} && seconds(figure) === parseFloat({step}.dataset.t)"),
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn ordinary_paragraphs_are_steps() {
    for against in ["", "against='cap?v=2&mode=cp'"] {
        let browser = open_in_column(
            Screen::DESKTOP,
            &format!(
                "<p data-t=1>One.</p><p data-t=2 id=two>Two.</p>\
                 <bivalent-figure src=cap?v=2 view=cluster steps=p {against}></bivalent-figure>\
                 <p data-t=3>Three.</p><div style='height: 100vh'></div>"
            ),
        );
        wait_for_step(&browser, 0);
        browser.run("scrollTo(0, 600)", &[]);
        wait_for_step(&browser, 2);
        browser.run("scrollTo(0, 0)", &[]);
        wait_for_step(&browser, 0);
        browser.click("#two");
        wait_for_step(&browser, 1);
        browser.run("document.querySelector('p').focus()", &[]);
        browser.press(key::ENTER);
        wait_for_step(&browser, 0);
        browser.press(key::TAB);
        wait_for_step(&browser, 1);
        wait_until_true(&browser, "shown('bivalent-figure').every(run => seconds(run) === 2)");
        eval_on_figure(&browser, "figure.steps = 'p['");
        wait_until_true(&browser, "/not a CSS selector/.test(shown('[role=alert]')[0]?.innerText)");
        wait_until_true(&browser, "!document.querySelector('[aria-current],p[tabindex]')");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn offscreen_paragraphs_do_not_override_autoplay_or_the_time_of_the_link() {
    let unmarked = "!document.querySelector('[aria-current]')";
    for (attributes, start) in [
        ("src=cap?v=2 autoplay", format!("{unmarked} && figure.figure.playing")),
        ("src='cap?v=2&play'", format!("{unmarked} && figure.figure.playing")),
        ("src='cap?v=2&t=1'", format!("{unmarked} && seconds(figure) === 1")),
        ("src=cap?v=2", "seconds(figure) === 2".to_owned()),
    ] {
        let page = format!(
            "<bivalent-figure {attributes} steps=p></bivalent-figure>\
             <style>p {{ margin: 2000px 0 }}</style><p data-t=2>Two.</p><p data-t=3>Three.</p>"
        );
        let browser = open_in_column(Screen::DESKTOP, &page);
        wait_until_true(&browser, &start);
        browser.run_async("scrollTo(0, 50); await new Promise(requestAnimationFrame)", &[]);
        wait_until_true(&browser, &start);
        browser.run("document.querySelector('p').scrollIntoView()", &[]);
        wait_for_step(&browser, 0);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_paragraph_with_an_invalid_time_is_reported_until_it_is_corrected() {
    let browser = open_in_column(
        Screen::DESKTOP,
        "<p data-t=1.5s>One.</p><p data-t='2 sec' id=last>Two.</p>\
         <bivalent-figure src=cap?v=2 steps=p></bivalent-figure>",
    );
    wait_for_live_figures(&browser, 1);
    let is_reported =
        "/step 2: data-t=.2 sec. is not a time/i.test(shown('[role=alert]')[0]?.innerText)";
    wait_until_true(&browser, is_reported);
    browser.run("document.getElementById('last').dataset.t = '2s'", &[]);
    wait_until_true(&browser, &format!("!{is_reported}"));
    browser.click("#last");
    wait_until_true(&browser, "seconds(figure) === 2");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn in_the_documented_layout_every_step_is_visible_when_it_fires() {
    let manual = include_str!("../../../docs/embedding.md");
    let block = |language: &str| {
        let mut blocks = manual.split("```").filter_map(|block| block.strip_prefix(language));
        blocks.find(|block| block.contains("scrolly")).expect(language)
    };
    let page = format!("<style>{}</style>{}", block("css"), block("html"));
    let scroll = "const steps = [...document.querySelectorAll('p[data-t]')], fired = []; \
        const end = document.documentElement.scrollHeight - innerHeight; \
        const down = Array.from({ length: 41 }, (_, at) => end * at / 40); \
        for (const y of [...down, ...down.toReversed()]) { \
          scrollTo(0, y); await new Promise(requestAnimationFrame); await new Promise(requestAnimationFrame); \
          const step = document.querySelector('[aria-current]'), { left, top, bottom } = step.getBoundingClientRect(); \
          const visible = [top + 1, bottom - 1].some(y => document.elementFromPoint(left + 5, y) === step); \
          if (fired.at(-1)?.[0] !== steps.indexOf(step)) fired.push([steps.indexOf(step), visible]); \
        } return fired";
    for screen in [Screen::DESKTOP, Screen::PHONE] {
        let viewport = "<meta name=viewport content='width=device-width'>";
        let browser = open_in_column(screen, &format!("{viewport}{page}"));
        wait_for_step(&browser, 0);
        assert_eq!(browser.run_async(scroll, &[]), json!([0, 1, 2, 1, 0].map(|step| (step, true))));
        wait_until_true(&browser, "!shown('.notice').length");
    }
}
