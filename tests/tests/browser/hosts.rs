//! The element in difficult host pages, such as those with transforms, strict policies or other
//! encodings.

use crate::embedding::{chapter_with, of_figure, reads, sees_live, shares};
use crate::share::KEEPS_FILES;
use serde_json::json;
use suite::browser::{Browser, Screen, Theme};
use suite::site;

/// Waits until an expression is true; what it asks for by `inside` may not be there yet.
fn waits_for(browser: &Browser, what: &str, expression: &str) {
    let script = format!(
        "const figure = document.querySelector('bivalent-figure'); \
         const inside = css => figure.shadowRoot.querySelector(css); \
         try {{ return {expression} }} catch {{ return false }}"
    );
    browser.wait_for(what, &script);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_figure_that_is_gone_leaves_nothing_behind() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let figure = "<bivalent-figure src='cap?len=2s&t=1'></bivalent-figure>";
    browser.open(&chapter_with(&format!("worker-src blob: {}", site::url()), figure));
    sees_live(&browser, 1);
    browser.run(KEEPS_FILES, &[]);
    // What observes and works, as long as it does.
    browser.run(
        "window.left = new Set(); \
         for (const [kind, begins, ends] of [[MutationObserver, 'observe', 'disconnect'], [Worker, 'postMessage', 'terminate']]) { \
           const { [begins]: begin, [ends]: end } = kind.prototype; \
           kind.prototype[begins] = function (...args) { left.add(this); return begin.apply(this, args); }; \
           kind.prototype[ends] = function () { left.delete(this); return end.call(this); }; \
         }",
        &[],
    );
    of_figure(&browser, "(figure.remove(), document.querySelector('main').append(figure))");
    // Moved in one task it goes on; removed and put back it begins anew, as with another source.
    of_figure(
        &browser,
        "(figure.remove(), await null, await null, document.querySelector('main').append(figure))",
    );
    sees_live(&browser, 2);
    of_figure(&browser, "figure.setAttribute('src', 'cap?len=2s&n=3')");
    sees_live(&browser, 3);
    shares(&browser);
    of_figure(
        &browser,
        "[...inside('.keep').querySelectorAll('button')].find(el => el.textContent === 'SVG').click()",
    );
    browser.wait_for("a worker", "return [...left].some(one => one instanceof Worker)");
    of_figure(&browser, "figure.remove()");
    browser.wait_for("the end of all", "return ![...left].some(one => one instanceof Worker)");
    // The element itself looks at its page's theme, once for all figures.
    assert_eq!(browser.run("return left.size <= 1", &[]), json!(true));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_figure_keeps_its_looks_in_another_document() {
    let browser = reads("<bivalent-figure src='cap?t=1'></bivalent-figure><iframe></iframe>");
    sees_live(&browser, 1);
    browser.run(
        "window.figure = document.querySelector('bivalent-figure'); \
         document.querySelector('iframe').contentDocument.body.append(figure)",
        &[],
    );
    let dressed = "return figure.shadowRoot.adoptedStyleSheets.length === 2 \
         && getComputedStyle(figure.shadowRoot.querySelector('.plate')).borderRadius === '8px'";
    browser.wait_for("its styles in the frame", dressed);
    browser.run("document.body.append(figure)", &[]);
    browser.wait_for("its styles back in the page", dressed);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_page_that_trusts_no_string_has_figures_and_files() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let policy = format!("worker-src blob: {}; require-trusted-types-for 'script'", site::url());
    let figure = "<bivalent-figure src='cap?len=2s&t=1'></bivalent-figure>";
    browser.open(&chapter_with(&policy, figure));
    shares(&browser);
    of_figure(
        &browser,
        "[...inside('.keep').querySelectorAll('button')].find(el => el.textContent === 'SVG').click()",
    );
    waits_for(
        &browser,
        "the file",
        "/^Saved cap.svg/.test(inside('.progress [role=status]').textContent)",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn nothing_is_fetched_for_what_can_be_no_figure() {
    for src in ["https:evil.example", "/", "..", "cap%2f..?n=3"] {
        let browser = reads(&format!("<bivalent-figure src='{src}'></bivalent-figure>"));
        browser.wait_for(
            &format!("what is wrong with {src}"),
            "return told.some(({ type }) => type === 'error') || \
             !document.querySelector('bivalent-figure').shadowRoot.querySelector('img').src",
        );
        let asked = browser.run(
            "return performance.getEntriesByType('resource').map(({ name }) => name)\
             .filter(name => /evil|poster/.test(name))",
            &[],
        );
        assert_eq!(asked, json!([]), "{src}");
    }
    // What follows a hash belongs to the page it was copied from.
    let browser = reads("<bivalent-figure src='cap?n=3&t=1#notes'></bivalent-figure>");
    sees_live(&browser, 1);
    assert_eq!(of_figure(&browser, "figure.link()"), json!("cap?v=1&n=3"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_figure_is_as_dark_as_the_page_around_it() {
    let browser = reads("<bivalent-figure src='cap?t=1' reveal=interaction></bivalent-figure>");
    let plate = "getComputedStyle(inside('.plate')).backgroundColor";
    let (light, dark) = (json!("rgb(255, 255, 255)"), json!("rgb(28, 32, 39)"));
    browser.run("document.body.style.setProperty('background', '#161923')", &[]);
    // The still as well: it goes by the scheme of what it stands in.
    waits_for(&browser, "a dark still", "getComputedStyle(inside('img')).colorScheme === 'dark'");
    of_figure(&browser, "inside('.start').click()");
    sees_live(&browser, 1);
    assert_eq!(of_figure(&browser, plate), dark);
    browser.run("document.body.style.setProperty('background', 'oklch(0.95 0.02 90)')", &[]);
    waits_for(&browser, "a light plate", "inside('.root').dataset.theme === 'light'");
    assert_eq!(of_figure(&browser, plate), light);
    // Without a ground of its own the page's text tells.
    let text =
        "document.body.removeAttribute('style'); document.body.style.setProperty('color', '#dde')";
    browser.run(text, &[]);
    waits_for(&browser, "a dark plate", "inside('.root').dataset.theme === 'dark'");
    // What is asked for holds everywhere.
    of_figure(&browser, "figure.setAttribute('theme', 'light')");
    assert_eq!(of_figure(&browser, plate), light);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn where_text_runs_to_the_left_a_figure_does_not() {
    let browser = reads(
        "<div dir=rtl><bivalent-figure src='cap?t=1'><span slot=caption>x</span></bivalent-figure></div>",
    );
    sees_live(&browser, 1);
    for (css, direction) in [("canvas", "ltr"), (".track", "ltr"), ("figcaption", "rtl")] {
        let shown = of_figure(&browser, &format!("getComputedStyle(inside('{css}')).direction"));
        assert_eq!(shown, json!(direction), "{css}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_figure_that_is_shown_larger_knows_where_it_is_pointed_at() {
    let browser = reads("<bivalent-figure src='cap?t=1'></bivalent-figure>");
    waits_for(&browser, "the picture", "inside('.hits button')");
    for scale in [0.6, 1.5] {
        let points = format!(
            "(figure.style.setProperty('transform', 'scale({scale})'), \
              ['A', 'D', 'E'].map(name => {{ \
               const replica = inside(`.hits button[aria-label^='Replica ${{name}}']`).getBoundingClientRect(); \
               inside('canvas').dispatchEvent(new PointerEvent('pointermove', {{ bubbles: true, pointerType: 'mouse', \
                 pointerId: 7, clientX: replica.x + replica.width / 2, clientY: replica.y + replica.height / 2 }})); \
               return inside('.tip').textContent.slice(0, 9); \
             }}))"
        );
        let named = of_figure(&browser, &points);
        assert_eq!(named, json!(["Replica A", "Replica D", "Replica E"]), "at {scale}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_wish_outlives_a_change_of_the_source() {
    let browser = reads("<p>Later.</p>");
    browser.run(
        "const figure = document.createElement('bivalent-figure'); \
         figure.setAttribute('src', 'cap?len=60s'); \
         figure.setAttribute('reveal', 'interaction'); \
         document.querySelector('main').append(figure); \
         figure.play(); \
         figure.setAttribute('src', 'cap?len=60s&n=3')",
        &[],
    );
    sees_live(&browser, 1);
    waits_for(&browser, "time", "parseFloat(inside('.time').textContent) > 0");
    assert_eq!(of_figure(&browser, "figure.link()"), json!("cap?v=1&n=3&len=60s"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn switches_may_be_spelt_out_and_controls_stand_open_in_a_column() {
    let browser = reads(
        "<div id=column><bivalent-figure src='cap?len=60s' autoplay=false controls></bivalent-figure></div>",
    );
    browser.run("document.getElementById('column').style.setProperty('width', '700px')", &[]);
    waits_for(&browser, "the picture", "inside('.hits button')");
    assert_eq!(of_figure(&browser, "parseFloat(inside('.time').textContent)"), json!(0));
    waits_for(&browser, "the controls", "inside('.row input[type=range]').checkVisibility()");
    of_figure(&browser, "figure.setAttribute('controls', 'false')");
    waits_for(&browser, "no controls", "!inside('.row input[type=range]').checkVisibility()");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn what_a_page_puts_into_every_object_does_no_harm() {
    let browser = reads(
        "<script nonce=test>Object.prototype.extra = () => {}</script>\
         <bivalent-figure src='cap?t=1'></bivalent-figure>",
    );
    waits_for(&browser, "the verdicts", "inside('.chip')");
    assert_eq!(
        of_figure(&browser, "inside('[role=alert]:not([hidden])')?.textContent ?? ''"),
        json!("")
    );
    assert_eq!(browser.console_errors(), Vec::<String>::new());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_page_without_canvases_says_so() {
    let browser = reads(
        "<script nonce=test>HTMLCanvasElement.prototype.getContext = () => null</script>\
         <bivalent-figure src='cap?t=1'></bivalent-figure>",
    );
    waits_for(&browser, "the reason", "/no canvas/.test(inside('[role=alert]').textContent)");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_whole_page_runs_in_a_frame_that_may_keep_nothing() {
    let frame = format!("<iframe sandbox=allow-scripts src='{}cap/?t=1'></iframe>", site::url());
    let browser = reads(&frame);
    let shown = || {
        let script = "return document.querySelector('.failed')?.textContent ?? \
                      (document.querySelector('.chip') ? 'live' : '')";
        browser.in_frame("iframe", script)
    };
    // The legend is the last part of a page to load.
    let loaded = "return document.querySelector('.failed, .legend') !== null";
    browser.wait_until("a figure in the frame", || browser.in_frame("iframe", loaded) == true);
    assert_eq!(shown(), json!("live"));
}
