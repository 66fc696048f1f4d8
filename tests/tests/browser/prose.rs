//! Small figures in somebody's prose: one view, some verdicts and controls, moments tied to paragraphs.

use crate::embedding::{of_figure, reads, sees_live};
use serde_json::json;

/// A column as wide as a book's.
const COLUMN: &str = "document.querySelector('main').style.setProperty('width', '560px')";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_small_figure_shows_what_its_page_asks_for_and_no_more() {
    let browser = reads(
        "<bivalent-figure src='cap?mode=cp&t=2' view=cluster verdicts=linearizable params='mode,lat' \
         transport=play actions=part></bivalent-figure><p id=after>After it.</p>",
    );
    browser.run(COLUMN, &[]);
    sees_live(&browser, 1);
    browser.wait_for(
        "its verdict",
        "return document.querySelector('bivalent-figure').shadowRoot.querySelector('.chip')",
    );
    let shown = "[...figure.shadowRoot.querySelectorAll('.chip,.bar button,.row,.tab,.caption,.notes')]\
                 .filter(el => el.checkVisibility()).map(el => el.dataset.see ?? el.className)";
    let mine = json!(["verdict:linearizable", "control:mode", "control:lat", "play"]);
    assert_eq!(of_figure(&browser, shown), mine);
    let acts = "[...figure.shadowRoot.querySelectorAll('.deeds button')].filter(el => el.checkVisibility())\
                .every(el => /^part/i.test(el.textContent))";
    assert_eq!(of_figure(&browser, acts), json!(true));
    let high = of_figure(&browser, "figure.offsetHeight").as_u64().expect("a height");
    assert!(high <= 480, "{high} pixels are no small figure");

    // Before the partition begins, the action that the page names is offered.
    of_figure(&browser, "figure.seek(0).then(() => true)");
    browser.wait_for(
        "the button that partitions the network",
        "return [...document.querySelector('bivalent-figure').shadowRoot.querySelectorAll('.acts button')]\
         .some(el => el.checkVisibility() && el.textContent === 'Partition D and E from the others')",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn text_after_a_figure_stays_where_it_is_when_that_becomes_live() {
    let browser = reads("<div id=place></div><p>After it.</p>");
    let put = "told.length = 0; const place = document.querySelector('#place'); \
               place.style.setProperty('width', `${arguments[0]}px`); \
               place.innerHTML = `<bivalent-figure src=${arguments[1]}></bivalent-figure>`; \
               return document.querySelector('p').offsetTop";
    let small = "cap view=cluster verdicts=linearizable params=lat transport=play";
    for link in ["cap", "flp-triangle", "guardian", "pacelc", small] {
        for width in [340, 700, 1000] {
            let before = browser.run(put, &[json!(width), json!(link)]);
            sees_live(&browser, 1);
            let now = browser.run("return document.querySelector('p').offsetTop", &[]);
            assert_eq!(now, before, "{link}, {width} pixels wide");
            let height = of_figure(&browser, "figure.offsetHeight").as_u64().expect("a height");
            assert!(width != 700 || height <= 520, "{link} is {height} pixels high");
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn paragraphs_take_the_figure_to_their_moments() {
    let browser = reads(
        "<bivalent-figure src='cap?len=4s' transport=none steps='.step'></bivalent-figure>\
         <p class=step data-t=1.5>One.</p><p class=step data-t=3>Another.</p>",
    );
    browser.run(
        "document.querySelector('bivalent-figure').style.setProperty('position', 'sticky'); \
         document.querySelector('bivalent-figure').style.setProperty('top', '0'); \
         for (const step of document.querySelectorAll('.step')) step.style.setProperty('margin', '90vh 0')",
        &[],
    );
    sees_live(&browser, 1);
    for (at, shows) in [(0, "1.5"), (1, "3"), (0, "1.5")] {
        let look = format!(
            "document.querySelectorAll('.step')[{at}].scrollIntoView({{ block: 'center' }})"
        );
        browser.run(&look, &[]);
        let there = format!(
            "return document.querySelector('bivalent-figure').link(true).endsWith('&t={shows}')"
        );
        browser.wait_for(&format!("the moment {shows}"), &there);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn until_it_is_live_a_figure_claims_nothing_of_another_run() {
    let browser = reads(
        "<bivalent-figure src='cap?t=3' reveal=interaction></bivalent-figure>\
         <bivalent-figure src='flp-triangle?det=off' reveal=interaction></bivalent-figure>\
         <bivalent-figure src='hol?ev=d20%400&loss=0%&v=1&t=2' reveal=interaction></bivalent-figure>",
    );
    browser.wait_for(
        "the stills",
        "return [...document.querySelectorAll('bivalent-figure')]\
         .every(({ shadowRoot }) => shadowRoot.querySelector('img').naturalWidth > 0)",
    );
    let stills = "[...document.querySelectorAll('bivalent-figure')]\
                  .map(({ shadowRoot }) => shadowRoot.querySelector('img').src.split('?')[0].split('/').slice(-2).join('/'))";
    // The last is an example's run, however its link is written.
    assert_eq!(
        of_figure(&browser, stills),
        json!(["cap/default.svg", "flp-triangle/cover.svg", "stills/one.svg"])
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn figures_on_one_clock_show_one_moment() {
    let browser = reads(
        "<bivalent-figure src='cap?mode=ap' view=cluster clock=cut></bivalent-figure>\
         <bivalent-figure src='cap?mode=cp' view=cluster clock=cut></bivalent-figure>\
         <bivalent-figure src='cap?mode=cp' view=cluster></bivalent-figure>",
    );
    sees_live(&browser, 3);
    let at = |moments: [&str; 3]| {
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
    at(["1.5", "1.5", "0"]);
    seek(1, 0.7);
    browser.wait_for(
        "the first out of sight",
        "return !document.querySelector('bivalent-figure').figure.seen",
    );
    seek(1, 0.5);
    at(["0.5", "0.5", "0"]);
    seek(2, 1.0);
    at(["0.5", "0.5", "1"]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_small_figure_has_its_transport_under_its_picture_at_any_width() {
    let browser = reads("<div id=place></div>");
    let put = "told.length = 0; const place = document.querySelector('#place'); \
               place.style.setProperty('width', `${arguments[0]}px`); \
               place.innerHTML = `<bivalent-figure src=cap transport=${arguments[1]}></bivalent-figure>`";
    let fits = "(([area, bar]) => area.getBoundingClientRect().bottom <= bar.getBoundingClientRect().top \
                && bar.scrollWidth <= bar.clientWidth)(figure.shadowRoot.querySelectorAll('.area,.bar'))";
    for transport in ["full", "play"] {
        for width in [340, 560, 1000] {
            browser.run(put, &[json!(width), json!(transport)]);
            sees_live(&browser, 1);
            assert_eq!(of_figure(&browser, fits), json!(true), "{transport} in {width} px");
        }
    }
}
