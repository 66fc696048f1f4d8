//! The element in difficult host pages, such as those with transforms, strict policies or other
//! encodings.

use crate::host_page::{
    eval_on_figure, open_host_page, open_share_dialog, serve_host_page, wait_for_live_figures,
};
use crate::share::CAPTURE_DOWNLOADS;
use serde_json::json;
use suite::browser::{Browser, Screen, Theme};
use suite::site;

/// Waits until an expression is true. Exceptions are ignored, because an element that the
/// expression looks up with `inside(css)` may not exist yet.
fn wait_for_expression(browser: &Browser, description: &str, expression: &str) {
    let script = format!(
        "const figure = document.querySelector('bivalent-figure'); \
         const inside = css => figure.shadowRoot.querySelector(css); \
         try {{ return {expression} }} catch {{ return false }}"
    );
    browser.wait_for(description, &script);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_removed_figure_releases_its_workers_and_observers() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let figure = "<bivalent-figure src='cap?v=2&len=2s&t=1'></bivalent-figure>";
    browser.open(&serve_host_page(&format!("worker-src blob: {}", site::url()), figure));
    wait_for_live_figures(&browser, 1);
    browser.run(CAPTURE_DOWNLOADS, &[]);
    // Track the active observers and workers in `window.left`.
    browser.run(
        "window.left = new Set(); \
         for (const [kind, begins, ends] of [[MutationObserver, 'observe', 'disconnect'], [Worker, 'postMessage', 'terminate']]) { \
           const { [begins]: begin, [ends]: end } = kind.prototype; \
           kind.prototype[begins] = function (...args) { left.add(this); return begin.apply(this, args); }; \
           kind.prototype[ends] = function () { left.delete(this); return end.call(this); }; \
         }",
        &[],
    );
    eval_on_figure(&browser, "(figure.remove(), document.querySelector('main').append(figure))");
    // A move within one task keeps the figure. Reattaching it later restarts it, like a new `src`.
    eval_on_figure(
        &browser,
        "(figure.remove(), await null, await null, document.querySelector('main').append(figure))",
    );
    wait_for_live_figures(&browser, 2);
    eval_on_figure(&browser, "figure.setAttribute('src', 'cap?v=2&len=2s&n=3')");
    wait_for_live_figures(&browser, 3);
    open_share_dialog(&browser);
    eval_on_figure(
        &browser,
        "[...inside('.keep').querySelectorAll('button')].find(el => el.textContent === 'SVG').click()",
    );
    browser.wait_for("a worker", "return [...left].some(one => one instanceof Worker)");
    eval_on_figure(&browser, "figure.remove()");
    browser.wait_for(
        "all workers to terminate",
        "return ![...left].some(one => one instanceof Worker)",
    );
    // Two observers may remain. All figures share them, to follow the page's theme and its linked words.
    assert_eq!(browser.run("return left.size <= 2", &[]), json!(true));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_figure_keeps_its_styles_in_another_document() {
    let browser =
        open_host_page("<bivalent-figure src='cap?v=2&t=1'></bivalent-figure><iframe></iframe>");
    wait_for_live_figures(&browser, 1);
    browser.run(
        "window.figure = document.querySelector('bivalent-figure'); \
         document.querySelector('iframe').contentDocument.body.append(figure)",
        &[],
    );
    let is_styled = "return figure.shadowRoot.adoptedStyleSheets.length === 2 \
         && getComputedStyle(figure.shadowRoot.querySelector('.plate')).borderRadius === '8px'";
    browser.wait_for("its styles in the frame", is_styled);
    browser.run("document.body.append(figure)", &[]);
    browser.wait_for("its styles back in the page", is_styled);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn figures_and_exports_work_under_trusted_types() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let policy = format!("worker-src blob: {}; require-trusted-types-for 'script'", site::url());
    let figure = "<bivalent-figure src='cap?v=2&len=2s&t=1'></bivalent-figure>";
    browser.open(&serve_host_page(&policy, figure));
    open_share_dialog(&browser);
    eval_on_figure(
        &browser,
        "[...inside('.keep').querySelectorAll('button')].find(el => el.textContent === 'SVG').click()",
    );
    wait_for_expression(
        &browser,
        "the file",
        "/^Saved cap.svg/.test(inside('.progress [role=status]').textContent)",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_invalid_source_causes_no_request() {
    for src in ["https:evil.example", "/", "..", "cap%2f..?n=3"] {
        let browser = open_host_page(&format!("<bivalent-figure src='{src}'></bivalent-figure>"));
        browser.wait_for(
            &format!("the rejection of {src}"),
            "return told.some(({ type }) => type === 'error') || \
             !document.querySelector('bivalent-figure').shadowRoot.querySelector('img').src",
        );
        let requests = browser.run(
            "return performance.getEntriesByType('resource').map(({ name }) => name)\
             .filter(name => /evil|poster/.test(name))",
            &[],
        );
        assert_eq!(requests, json!([]), "{src}");
    }
    // A fragment is ignored, because it refers to the page that the link was copied from.
    let browser = open_host_page("<bivalent-figure src='cap?v=2&n=3&t=1#notes'></bivalent-figure>");
    wait_for_live_figures(&browser, 1);
    assert_eq!(eval_on_figure(&browser, "figure.link()"), json!("cap?v=2&n=3"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_figure_follows_the_theme_of_its_host_page() {
    let browser =
        open_host_page("<bivalent-figure src='cap?v=2&t=1' reveal=interaction></bivalent-figure>");
    let background = "getComputedStyle(inside('.plate')).backgroundColor";
    let (light, dark) = (json!("rgb(255, 255, 255)"), json!("rgb(28, 32, 39)"));
    browser.run("document.body.style.setProperty('background', '#161923')", &[]);
    // The static image inherits the colour scheme too.
    wait_for_expression(
        &browser,
        "a dark static image",
        "getComputedStyle(inside('img')).colorScheme === 'dark'",
    );
    eval_on_figure(&browser, "inside('.start').click()");
    wait_for_live_figures(&browser, 1);
    assert_eq!(eval_on_figure(&browser, background), dark);
    browser.run("document.body.style.setProperty('background', 'oklch(0.95 0.02 90)')", &[]);
    wait_for_expression(&browser, "the light theme", "inside('.root').dataset.theme === 'light'");
    assert_eq!(eval_on_figure(&browser, background), light);
    // If the page has no background, its text colour determines the theme.
    let text =
        "document.body.removeAttribute('style'); document.body.style.setProperty('color', '#dde')";
    browser.run(text, &[]);
    wait_for_expression(&browser, "the dark theme", "inside('.root').dataset.theme === 'dark'");
    // The attribute overrides the page's theme.
    eval_on_figure(&browser, "figure.setAttribute('theme', 'light')");
    assert_eq!(eval_on_figure(&browser, background), light);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn only_the_caption_follows_a_right_to_left_page() {
    let browser = open_host_page(
        "<div dir=rtl><bivalent-figure src='cap?v=2&t=1'><span slot=caption>x</span></bivalent-figure></div>",
    );
    wait_for_live_figures(&browser, 1);
    for (css, direction) in [("canvas", "ltr"), (".track", "ltr"), ("figcaption", "rtl")] {
        let shown =
            eval_on_figure(&browser, &format!("getComputedStyle(inside('{css}')).direction"));
        assert_eq!(shown, json!(direction), "{css}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn hit_testing_works_in_a_scaled_figure() {
    let browser = open_host_page("<bivalent-figure src='cap?v=2&t=1'></bivalent-figure>");
    wait_for_expression(&browser, "the picture", "inside('.hits button')");
    for scale in [0.6, 1.5] {
        let hover_over_replicas = format!(
            "(figure.style.setProperty('transform', 'scale({scale})'), \
              ['A', 'D', 'E'].map(name => {{ \
               const replica = inside(`.hits button[aria-label^='Replica ${{name}}']`).getBoundingClientRect(); \
               inside('canvas').dispatchEvent(new PointerEvent('pointermove', {{ bubbles: true, pointerType: 'mouse', \
                 pointerId: 7, clientX: replica.x + replica.width / 2, clientY: replica.y + replica.height / 2 }})); \
               return inside('.tip').textContent.slice(0, 9); \
             }}))"
        );
        let tooltips = eval_on_figure(&browser, &hover_over_replicas);
        assert_eq!(tooltips, json!(["Replica A", "Replica D", "Replica E"]), "at {scale}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_pending_play_call_survives_a_change_of_the_source() {
    let browser = open_host_page("<p>Later.</p>");
    browser.run(
        "const figure = document.createElement('bivalent-figure'); \
         figure.setAttribute('src', 'cap?v=2&len=60s'); \
         figure.setAttribute('reveal', 'interaction'); \
         document.querySelector('main').append(figure); \
         figure.play(); \
         figure.setAttribute('src', 'cap?v=2&len=60s&n=3')",
        &[],
    );
    wait_for_live_figures(&browser, 1);
    wait_for_expression(&browser, "time", "parseFloat(inside('.time').textContent) > 0");
    assert_eq!(eval_on_figure(&browser, "figure.link()"), json!("cap?v=2&n=3&len=60s"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn boolean_attributes_accept_false_and_controls_are_expanded_in_a_column() {
    let browser = open_host_page(
        "<div id=column><bivalent-figure src='cap?v=2&len=60s' autoplay=false controls></bivalent-figure></div>",
    );
    browser.run("document.getElementById('column').style.setProperty('width', '700px')", &[]);
    wait_for_expression(&browser, "the picture", "inside('.hits button')");
    assert_eq!(eval_on_figure(&browser, "parseFloat(inside('.time').textContent)"), json!(0));
    wait_for_expression(
        &browser,
        "the controls",
        "inside('.row input[type=range]').checkVisibility()",
    );
    eval_on_figure(&browser, "figure.setAttribute('controls', 'false')");
    wait_for_expression(
        &browser,
        "no controls",
        "!inside('.row input[type=range]').checkVisibility()",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_extended_object_prototype_is_harmless() {
    let browser = open_host_page(
        "<script nonce=test>Object.prototype.extra = () => {}</script>\
         <bivalent-figure src='cap?v=2&t=1'></bivalent-figure>",
    );
    wait_for_expression(&browser, "the verdicts", "inside('.chip')");
    assert_eq!(
        eval_on_figure(&browser, "inside('[role=alert]:not([hidden])')?.textContent ?? ''"),
        json!("")
    );
    assert_eq!(browser.console_errors(), Vec::<String>::new());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_missing_canvas_context_is_reported() {
    let browser = open_host_page(
        "<script nonce=test>HTMLCanvasElement.prototype.getContext = () => null</script>\
         <bivalent-figure src='cap?v=2&t=1'></bivalent-figure>",
    );
    wait_for_expression(
        &browser,
        "the reason",
        "/no canvas/.test(inside('[role=alert]').textContent)",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_full_page_runs_in_a_sandboxed_frame_without_storage() {
    let frame = format!("<iframe sandbox=allow-scripts src='{}cap/?t=1'></iframe>", site::url());
    let browser = open_host_page(&frame);
    let shown = || {
        let script = "return document.querySelector(':not([hidden]) > .failed')?.textContent ?? \
                      (document.querySelector('.chip') ? 'live' : '')";
        browser.in_frame("iframe", script)
    };
    // The legend is the last part of a page to load.
    let loaded = "return document.querySelector(':not([hidden]) > .failed, .legend') !== null";
    browser.wait_until("a figure in the frame", || browser.in_frame("iframe", loaded) == true);
    assert_eq!(shown(), json!("live"));
}
