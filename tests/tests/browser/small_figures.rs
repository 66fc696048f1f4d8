//! Small figures within an author's text: their choice of parts, their size and their playheads.

use crate::host_page::{eval_on_figure, open_host_page, wait_for_live_figures, wait_until_true};
use serde_json::json;

/// A script that narrows the page to the width of a book's column.
const COLUMN: &str = "document.querySelector('main').style.setProperty('width', '560px')";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_small_figure_shows_only_the_requested_parts() {
    let browser = open_host_page(
        "<bivalent-figure src='cap?v=2&mode=cp&t=2' view=cluster verdicts=linearizable params='mode,lat' \
         transport=play actions=partition></bivalent-figure><p id=after>After it.</p>",
    );
    browser.run(COLUMN, &[]);
    wait_for_live_figures(&browser, 1);
    browser.wait_for(
        "its verdict",
        "return document.querySelector('bivalent-figure').shadowRoot.querySelector('.chip')",
    );
    let shown = "[...figure.shadowRoot.querySelectorAll('.chip,.bar button,.row,.tab,.caption,.notes')]\
                 .filter(el => el.checkVisibility()).map(el => el.dataset.see ?? el.className)";
    let expected = json!(["play", "verdict:linearizable", "control:mode", "control:lat"]);
    assert_eq!(eval_on_figure(&browser, shown), expected);
    let offers_only_partitions = "[...figure.shadowRoot.querySelectorAll('.deeds button')].filter(el => el.checkVisibility())\
                .every(el => /^part/i.test(el.textContent))";
    assert_eq!(eval_on_figure(&browser, offers_only_partitions), json!(true));
    let height = eval_on_figure(&browser, "figure.offsetHeight").as_u64().expect("a height");
    assert!(height <= 480, "the small figure is {height} pixels high");

    // Before the partition begins, the action that the page names is offered.
    eval_on_figure(&browser, "figure.seek(0).then(() => true)");
    browser.wait_for(
        "the button that partitions the network",
        "return [...document.querySelector('bivalent-figure').shadowRoot.querySelectorAll('.acts button')]\
         .some(el => el.checkVisibility() && el.textContent === 'Partition D and E from the others')",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn text_below_a_figure_does_not_move_when_the_figure_loads() {
    let browser = open_host_page("<div id=place></div><p>After it.</p>");
    let insert_figure = "told.length = 0; const place = document.querySelector('#place'); \
               place.style.setProperty('width', `${arguments[0]}px`); \
               place.innerHTML = `<bivalent-figure src=${arguments[1]}></bivalent-figure>`; \
               return document.querySelector('p').offsetTop";
    let small = "cap view=cluster verdicts=linearizable params=lat transport=play";
    for link in ["cap", "flp-triangle", "guardian", "pacelc", small] {
        for width in [340, 700, 1000] {
            let before = browser.run(insert_figure, &[json!(width), json!(link)]);
            wait_for_live_figures(&browser, 1);
            let now = browser.run("return document.querySelector('p').offsetTop", &[]);
            assert_eq!(now, before, "{link}, {width} pixels wide");
            let height =
                eval_on_figure(&browser, "figure.offsetHeight").as_u64().expect("a height");
            assert!(width != 700 || height <= 520, "{link} is {height} pixels high");
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn controls_leave_the_picture_its_minimum_height() {
    let browser = open_host_page("<div id=place></div>");
    let insert_figure = "told.length = 0; const place = document.querySelector('#place'); \
               place.style.setProperty('width', `${arguments[0]}px`); \
               place.innerHTML = `<bivalent-figure src=${arguments[1]}></bivalent-figure>`";
    for (link, width, least) in [
        ("guarantees params=store,cache", 358, 330),
        ("guarantees params=store,cache", 700, 330),
        ("quorums params=r,w", 358, 330),
        ("cap view=cluster params=mode,lat,loss,r,w", 358, 260),
    ] {
        browser.run(insert_figure, &[json!(width), json!(link)]);
        wait_for_live_figures(&browser, 1);
        wait_until_true(&browser, "shown('.acts button').length && !shown('.poster').length");
        let height = eval_on_figure(&browser, "inside('.area').offsetHeight");
        assert!(height.as_u64() >= Some(least), "{link} in {width} px has {height} px");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn scrolling_to_a_paragraph_seeks_to_its_time() {
    let browser = open_host_page(
        "<bivalent-figure src='cap?v=2&len=4s' transport=none steps='.step'></bivalent-figure>\
         <p class=step data-t=1.5>One.</p><p class=step data-t=3>Another.</p>",
    );
    browser.run(
        "document.querySelector('bivalent-figure').style.setProperty('position', 'sticky'); \
         document.querySelector('bivalent-figure').style.setProperty('top', '0'); \
         for (const step of document.querySelectorAll('.step')) step.style.setProperty('margin', '90vh 0')",
        &[],
    );
    wait_for_live_figures(&browser, 1);
    for (index, time) in [(0, "1.5"), (1, "3"), (0, "1.5")] {
        let scroll = format!(
            "document.querySelectorAll('.step')[{index}].scrollIntoView({{ block: 'center' }})"
        );
        browser.run(&scroll, &[]);
        let is_at_time = format!(
            "return document.querySelector('bivalent-figure').link(true).endsWith('&t={time}')"
        );
        browser.wait_for(&format!("the moment {time}"), &is_at_time);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_static_image_never_shows_a_different_run() {
    let browser = open_host_page(
        "<bivalent-figure src='cap?t=3' reveal=interaction></bivalent-figure>\
         <bivalent-figure src='flp-triangle?det=off' reveal=interaction></bivalent-figure>\
         <bivalent-figure src='hol?ev=d20%400&loss=0%&k=1&v=2&t=2' reveal=interaction></bivalent-figure>",
    );
    browser.wait_for(
        "the static images",
        "return [...document.querySelectorAll('bivalent-figure')]\
         .every(({ shadowRoot }) => shadowRoot.querySelector('img').naturalWidth > 0)",
    );
    let image_paths = "[...document.querySelectorAll('bivalent-figure')]\
                  .map(({ shadowRoot }) => shadowRoot.querySelector('img').src.split('?')[0].split('/').slice(-2).join('/'))";
    // The third link is recognized as an example's run, although it is written differently.
    assert_eq!(
        eval_on_figure(&browser, image_paths),
        json!(["cap/default.svg", "flp-triangle/cover.svg", "stills/single.svg"])
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn figures_with_the_same_clock_share_a_playhead() {
    let browser = open_host_page(
        "<bivalent-figure src='cap?v=2&mode=ap' view=cluster clock=cut></bivalent-figure>\
         <bivalent-figure src='cap?v=2&mode=cp' view=cluster clock=cut></bivalent-figure>\
         <bivalent-figure src='cap?v=2&mode=cp' view=cluster></bivalent-figure>",
    );
    wait_for_live_figures(&browser, 3);
    let wait_for_playheads = |moments: [&str; 3]| {
        let script = format!(
            "return [...document.querySelectorAll('bivalent-figure')].map(one => \
               /t=(.*)/.exec(one.link(true))?.[1] ?? '0').join() === '{}'",
            moments.join(",")
        );
        browser.wait_for(&format!("the moments {moments:?}"), &script);
    };
    let seek = |figure: usize, to: f64| {
        let script = format!(
            "const one = document.querySelectorAll('bivalent-figure')[{figure}]; \
             one.scrollIntoView(); one.dispatchEvent(new PointerEvent('pointerdown')); one.seek({to})"
        );
        browser.run(&script, &[]);
    };
    seek(0, 1.5);
    wait_for_playheads(["1.5", "1.5", "0"]);
    seek(1, 0.7);
    browser.wait_for(
        "the first out of sight",
        "return !document.querySelector('bivalent-figure').figure.seen",
    );
    seek(1, 0.5);
    wait_for_playheads(["0.5", "0.5", "0"]);
    seek(2, 1.0);
    wait_for_playheads(["0.5", "0.5", "1"]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn playback_controls_fit_below_the_picture_at_any_width() {
    let browser = open_host_page("<div id=place></div>");
    let insert_figure = "told.length = 0; const place = document.querySelector('#place'); \
               place.style.setProperty('width', `${arguments[0]}px`); \
               place.innerHTML = `<bivalent-figure src=cap transport=${arguments[1]}></bivalent-figure>`";
    let fits = "(([area, bar]) => area.getBoundingClientRect().bottom <= bar.getBoundingClientRect().top \
                && bar.scrollWidth <= bar.clientWidth)(figure.shadowRoot.querySelectorAll('.area,.bar'))";
    for transport in ["full", "play"] {
        for width in [340, 560, 1000] {
            browser.run(insert_figure, &[json!(width), json!(transport)]);
            wait_for_live_figures(&browser, 1);
            assert_eq!(eval_on_figure(&browser, fits), json!(true), "{transport} in {width} px");
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_untouched_small_figure_downloads_the_runs_that_its_picture_needs() {
    let browser = open_host_page(
        "<bivalent-figure src='latency?panes=summary' transport=none></bivalent-figure>",
    );
    wait_for_live_figures(&browser, 1);
    browser.wait_for(
        "the precomputed results",
        "return performance.getEntriesByType('resource').some(({ name }) => /results-\\d+\\.bin$/.test(name))",
    );
}
