//! An author's steps: in the element's slot, in a link, and in the host page's prose.

use crate::element::in_column;
use crate::embedding::{of_figure, reads, sees_live};
use crate::interface::holds;
use serde_json::json;
use suite::browser::{Browser, Screen, Theme, key};
use suite::site;

/// Returns a figure with a story of two steps. The first step has an image.
fn story(attributes: &str) -> String {
    format!(
        "<bivalent-figure src='cap?mode=cp&n=3' {attributes}><ol slot=steps>\
         <li data-t=0.7s>First.<img src='{}cap/default.svg' alt='The first step'></li>\
         <li data-t=1.1s data-src='cap?mode=ap'>Second.</li></ol></bivalent-figure>",
        site::url()
    )
}

const LIST_IS_SHOWN: &str = "document.querySelector('ol').checkVisibility()";

fn sees_caption(browser: &Browser, words: &str) {
    holds(browser, &format!("shown('.caption')[0]?.innerText.includes('{words}')"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_guide_leads_through_the_steps_in_the_slot() {
    for attributes in ["", "view=lanes transport=none"] {
        let browser = reads(&story(attributes));
        sees_caption(&browser, "First.");
        holds(&browser, &format!("seconds(figure) === 0.7 && !{LIST_IS_SHOWN}"));
        of_figure(&browser, "inside('.caption .go').click()");
        sees_caption(&browser, "Second.");
        holds(&browser, "seconds(figure) === 1.1 && figure.link() === 'cap'");
        holds(&browser, "Boolean(figure.figure.stage.view) === Boolean(figure.view)");
        assert_eq!(browser.accessibility_violations(), Vec::<String>::new());
        assert_eq!(browser.console_errors(), Vec::<String>::new());
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn steps_can_be_added_broken_and_removed() {
    let browser = reads("<bivalent-figure src=cap></bivalent-figure>");
    sees_live(&browser, 1);
    let loaded =
        "performance.getEntriesByType('resource').some(({ name }) => /story|narration/.test(name))";
    assert_eq!(of_figure(&browser, loaded), json!(false));
    of_figure(&browser, "figure.innerHTML = '<ol slot=steps><li data-t=1>Late.</li></ol>'");
    sees_caption(&browser, "Late.");
    of_figure(&browser, "figure.querySelector('li').dataset.t = 'soon'");
    holds(&browser, "/step 1.*soon/.test(shown('[role=alert]')[0]?.innerText) && event('error')");
    holds(&browser, &format!("{LIST_IS_SHOWN} && !shown('.caption').length"));
    of_figure(&browser, "figure.querySelector('li').dataset.t = '2'");
    holds(
        &browser,
        &format!("seconds(figure) === 2 && !{LIST_IS_SHOWN} && !shown('[role=alert]').length"),
    );
    of_figure(&browser, "figure.replaceChildren()");
    holds(&browser, "shown('canvas').length && !shown('.caption').length");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_list_of_steps_replaces_a_figure_that_is_not_live_or_is_printed() {
    let browser = reads(&story("reveal=interaction"));
    let image = "document.querySelector('li img').checkVisibility()";
    holds(
        &browser,
        &format!("shown('img')[0]?.alt === 'The first step' && {LIST_IS_SHOWN} && !{image}"),
    );
    of_figure(&browser, "inside('.start').click()");
    holds(&browser, &format!("shown('canvas').length && !{LIST_IS_SHOWN}"));
    browser.show_on_paper();
    holds(&browser, &format!("{image} && !shown('canvas').length"));

    let browser =
        reads("<bivalent-figure src=nowhere><ol slot=steps><li>Text.</li></ol></bivalent-figure>");
    holds(&browser, &format!("event('error') && {LIST_IS_SHOWN} && !shown('img').length"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_story_in_a_link_opens_in_the_element_and_in_a_frame() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}docs/", site::url()));
    let encode = "const { encodeStory } = await imported(arguments[0], 'story-link.js'); \
                  return encodeStory({ title: 'Mine', steps: [{ link: 'cap', at: 1e6, highlight: [], caption: 'Linked.' }] })";
    let data = browser.run_async(encode, &[site::url().into()]);
    let fragment = format!("#story={}", data.as_str().expect("a story"));
    browser.open(&format!("{}cap/?embed{fragment}", site::url()));
    sees_caption(&browser, "Linked.");
    let browser = reads(&format!("<bivalent-figure src='cap{fragment}'></bivalent-figure>"));
    sees_caption(&browser, "Linked.");
    sees_caption(&browser, "author of this link");
}

/// Waits until a paragraph is the only marked one, and the figure shows its time.
fn is_at(browser: &Browser, index: usize) {
    let step = format!("document.querySelectorAll('p[data-t]')[{index}]");
    let marked = "[...document.querySelectorAll('[aria-current=step]')]";
    let is_marked = format!("{marked}.length === 1 && {marked}[0] === {step}");
    holds(browser, &format!("{is_marked} && seconds(figure) === parseFloat({step}.dataset.t)"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn ordinary_paragraphs_are_steps() {
    for against in ["", "against='cap?mode=cp'"] {
        let browser = in_column(
            Screen::DESKTOP,
            &format!(
                "<p data-t=1>One.</p><p data-t=2 id=two>Two.</p>\
                 <bivalent-figure src=cap view=cluster steps=p {against}></bivalent-figure>\
                 <p data-t=3>Three.</p><div style='height: 100vh'></div>"
            ),
        );
        is_at(&browser, 0);
        browser.run("scrollTo(0, 600)", &[]);
        is_at(&browser, 2);
        browser.run("scrollTo(0, 0)", &[]);
        is_at(&browser, 0);
        browser.click("#two");
        is_at(&browser, 1);
        browser.run("document.querySelector('p').focus()", &[]);
        browser.press(key::ENTER);
        is_at(&browser, 0);
        browser.press(key::TAB);
        is_at(&browser, 1);
        holds(&browser, "shown('bivalent-figure').every(run => seconds(run) === 2)");
        of_figure(&browser, "figure.steps = 'p['");
        holds(&browser, "/not a CSS selector/.test(shown('[role=alert]')[0]?.innerText)");
        holds(&browser, "!document.querySelector('[aria-current],p[tabindex]')");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn distant_paragraphs_leave_autoplay_and_the_time_of_the_link_alone() {
    let unmarked = "!document.querySelector('[aria-current]')";
    for (attributes, start) in [
        ("src=cap autoplay", format!("{unmarked} && figure.figure.playing")),
        ("src='cap?play'", format!("{unmarked} && figure.figure.playing")),
        ("src='cap?t=1'", format!("{unmarked} && seconds(figure) === 1")),
        ("src=cap", "seconds(figure) === 2".to_owned()),
    ] {
        let page = format!(
            "<bivalent-figure {attributes} steps=p></bivalent-figure>\
             <style>p {{ margin: 2000px 0 }}</style><p data-t=2>Two.</p><p data-t=3>Three.</p>"
        );
        let browser = in_column(Screen::DESKTOP, &page);
        holds(&browser, &start);
        browser.run_async("scrollTo(0, 50); await new Promise(requestAnimationFrame)", &[]);
        holds(&browser, &start);
        browser.run("document.querySelector('p').scrollIntoView()", &[]);
        is_at(&browser, 0);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn any_text_may_follow_the_time_of_a_paragraph() {
    let browser = in_column(
        Screen::DESKTOP,
        "<p data-t='1.5 sec'>One.</p><p data-t=soon>Two.</p><p data-t=2e3ms id=last>Three.</p>\
         <bivalent-figure src=cap steps=p></bivalent-figure>",
    );
    is_at(&browser, 0);
    browser.click("#last");
    holds(&browser, "seconds(figure) === 2 && /soon/.test(shown('[role=alert]')[0]?.innerText)");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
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
        let browser = in_column(screen, &format!("{viewport}{page}"));
        is_at(&browser, 0);
        assert_eq!(browser.run_async(scroll, &[]), json!([0, 1, 2, 1, 0].map(|step| (step, true))));
        holds(&browser, "!shown('.notice').length");
    }
}
