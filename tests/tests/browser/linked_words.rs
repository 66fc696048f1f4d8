//! Words in the host page's prose that highlight a figure's objects or change its settings.

use crate::host_page::{
    eval_on_figure, open_host_page, open_in_column, wait_for_live_figures, wait_until_true,
};
use suite::browser::{Browser, Screen, Theme, key};
use suite::site;

const PROSE: &str = "<p><a id=node href=fig:n:B title=observer>B</a> gets \
    <span id=value data-figure=one data-highlight=value:2 data-look=new>2</span> \
    <span data-figure=one data-highlight=n:A tabindex=-1>from A</span>. \
    <a id=slow href='fig:?lat=200ms#one'>Slow it down</a> or <a id=crash href='fig:?ev=xA@1'>crash A</a>.</p>\
    <div id=one><bivalent-figure bare repeat src=cap?mode=cp></bivalent-figure></div>";

fn wait_for_highlight(browser: &Browser, targets: &str) {
    let shown = format!("String(figure.figure.highlights.of('words')) === '{targets}'");
    wait_until_true(browser, &format!("{shown} && figure.figure.playing"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn words_highlight_and_phrases_change_settings_during_playback() {
    let browser = open_host_page(PROSE);
    wait_for_live_figures(&browser, 1);
    eval_on_figure(&browser, "window.script = figure.figure.plain.match(/ev=[^&]+/)[0]");
    // Every word is a tab stop, unless its author says otherwise.
    browser.press(key::TAB);
    wait_for_highlight(&browser, "focus:n:B");
    browser.press(key::TAB);
    wait_for_highlight(&browser, "focus:value:2");
    browser.press(key::TAB);
    browser.press(key::ENTER);
    wait_until_true(&browser, "figure.link().includes('lat=200ms')");
    // Like a slider, a phrase stretches the script.
    wait_until_true(&browser, "!figure.figure.plain.includes(script)");
    wait_until_true(&browser, "shown('[role=status]').some(el => /200.ms/.test(el.textContent))");
    browser.click("#crash");
    wait_until_true(&browser, "/ev=xA@1(&|$)/.test(figure.link()) && seconds(figure) > 0");
    wait_for_highlight(&browser, "");
    // Escape ends the highlight of the focus, so only the pointer remains.
    browser.click("#node");
    browser.press(key::ESCAPE);
    wait_for_highlight(&browser, "focus:n:B");
    wait_until_true(&browser, "node.getAttribute('aria-description').includes('B')");
    browser.click("h1");
    wait_for_highlight(&browser, "");
    wait_until_true(&browser, "!event('error') && slow.role === 'button' && !slow.href");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_tap_highlights_until_the_next_tap() {
    let browser = open_in_column(Screen::PHONE, PROSE);
    browser.tap("#node");
    wait_for_highlight(&browser, "focus:n:B");
    browser.tap("h1");
    wait_for_highlight(&browser, "");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn words_have_their_looks_and_the_theme_before_the_figure_loads() {
    let browser = open_host_page(&PROSE.replace("bare", "reveal=interaction bare"));
    wait_until_true(&browser, "getComputedStyle(value).backgroundColor === 'rgb(21, 44, 142)'");
    eval_on_figure(&browser, "document.body.style.background = '#111'");
    wait_until_true(&browser, "getComputedStyle(value).backgroundColor === 'rgb(106, 145, 216)'");
    wait_until_true(&browser, "!figure.figure && (window.left = slow.offsetLeft)");
    let delay_module = "const { fetch } = window, gate = new Promise(open => window.arrive = open);
        window.fetch = async (...args) => (/wasm$/.test(args[0]) && await gate, fetch(...args))";
    browser.run(delay_module, &[]);
    browser.click("#slow");
    let is_marked = "getComputedStyle(slow).backgroundColor !== 'rgba(0, 0, 0, 0)'";
    wait_until_true(
        &browser,
        &format!("{is_marked} && shown('.loading').length && !figure.figure"),
    );
    browser.run("arrive()", &[]);
    wait_until_true(&browser, "figure.link().includes('lat=200ms') && slow.offsetLeft === left");
    wait_until_true(&browser, "!slow.hasAttribute('aria-busy') && !shown('.loading').length");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn mistakes_in_words_are_reported() {
    let page = "<script nonce=test>window.warned = ''; console.warn = text => warned += text</script>\
        <a href=fig:n:A title=blue>Look</a> <a href='fig:?delay=1s'>Key</a> <a href='fig:?lat=soon'>Value</a> \
        <a href=fig:n:Z>Target</a> <a href=fig:cut,value:2>Later</a> <a href='fig:n:A#other'>Id</a>\
        <bivalent-figure bare repeat src=cap></bivalent-figure><a href=fig:n:A>Last</a>";
    let browser = open_host_page(page);
    wait_until_true(&browser, "/blue.*delay.*Value:/.test(event('error')?.detail.message)");
    wait_until_true(&browser, "shown('.notice li').length === 3");
    wait_until_true(&browser, "/Id.*other.*Last/.test(warned) && /Target.*n:Z/.test(warned)");
    wait_until_true(&browser, "!warned.includes('Later')");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_example_of_the_tutorial_goes_live() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    let visit = "const problems = []; console.warn = text => problems.push(text); \
        await customElements.whenDefined('bivalent-figure'); \
        const figures = [...document.querySelectorAll('.live-example bivalent-figure')]; \
        for (const el of figures) { \
          el.scrollIntoView(); const live = await el.start(); \
          do await new Promise(requestAnimationFrame); while (live?.player && live.working); \
          if (!live?.player) problems.push(el.outerHTML); \
        } \
        const notices = figures.flatMap(el => [...el.shadowRoot.querySelectorAll('.problem,.notice:not([hidden])')]); \
        return figures.length ? [...problems, ...notices.map(el => el.textContent)].join() : 'no figures'";
    let guide = ["getting-started", "sharing", "using-a-diagram", "making-figures"];
    for page in ["scenarios", "fifteen-figures"].into_iter().chain(guide) {
        browser.open(&format!("{}docs/{page}/", site::url()));
        assert_eq!(browser.run_async(visit, &[]), "", "{page}");
    }
    wait_until_true(&browser, "document.querySelector('[data-bivalent-word]')");
    assert_eq!(browser.console_errors(), [""; 0]);
}
