//! The element among a book's other features: navigation, formulas, links to headings and print.

use crate::host_page::{
    SAVE_DATA, eval_on_figure, open_host_page, open_in_column, serve_host_page, show_in_column,
    wait_for_live_figures, wait_until_true,
};
use serde_json::json;
use suite::browser::{Browser, Capability, Screen, Theme};
use suite::site;

const PROSE: &str = "<p style='height: 2500px'>Prose.</p>";

const FORMULAS: &str = "<ol slot=steps><li data-t=0.2s>Over \
    <em><math><mfrac><mi>n</mi><mn>2</mn></mfrac></math></em> of 2<sup>5</sup>.\
    <p data-question>How large is Q<sub>1</sub>?</p>\
    <ul><li>2n</li><li data-correct>2<sup>n</sup></li></ul></li></ol>";

/// Waits until the visible formulas in the first figure have these elements and texts.
fn wait_for_formulas(browser: &Browser, expected: &str) {
    let shown = "[...figure.querySelectorAll('mfrac, sup, sub')].filter(el => el.checkVisibility())\
                 .map(el => `${el.localName} ${el.textContent}`).join(', ')";
    wait_until_true(browser, &format!("{shown} === '{expected}'"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_figure_survives_a_host_that_reassigns_replaces_or_moves_it() {
    let reassign = "for (const key of ['src', 'opening', 'view']) figure[key] = figure[key];";
    let browser = open_host_page(&format!(
        "<bivalent-figure src=cap?v=2&n=3 view=cluster>{FORMULAS}</bivalent-figure><script nonce=test>\
         {{ const figure = document.querySelector('bivalent-figure'); {reassign} }}</script>"
    ));
    let parse =
        "figure = new DOMParser().parseFromString(figure.outerHTML, 'text/html').body.firstChild;";
    for change in [
        "",
        reassign,
        &format!("{parse} {reassign} main.replaceChildren(figure)"),
        "main.innerHTML = main.innerHTML",
        "figure.replaceWith(figure.cloneNode(true))",
        "figure.remove(); await null; main.append(figure); figure.start(); main.prepend(figure)",
        "figure.innerHTML = figure.firstElementChild.outerHTML",
    ] {
        let names = "let [main, figure] = document.querySelectorAll('main, bivalent-figure');";
        browser.run_async(&format!("{names} {change}"), &[]);
        wait_until_true(&browser, "shown('.small .hits [aria-label^=Replica]').length === 3");
        wait_until_true(&browser, "shown('.answers button').length === 2");
        wait_for_formulas(&browser, "mfrac n2, sup 5, sub 1, sup n");
    }
    assert_eq!(browser.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_formula_is_shown_in_the_page_and_is_text_in_events_and_links() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    for against in ["against=cap?v=2&mode=cp", ""] {
        let figure = format!("<bivalent-figure src=cap {against}>{FORMULAS}</bivalent-figure>");
        show_in_column(&browser, &figure);
        wait_for_formulas(&browser, "mfrac n2, sup 5, sub 1, sup n");
        let answer = "await new Promise(async (done) => { \
            figure.addEventListener('answer', ({ detail }) => done(detail)); \
            (await figure.start()).guide.caption.answers.firstChild.click() })";
        let expected =
            json!({ "step": 1, "question": "How large is Q_1?", "answer": "2n", "correct": false });
        assert_eq!(eval_on_figure(&browser, answer), expected);
        // The correct answer is now a part of the outcome.
        wait_for_formulas(&browser, "mfrac n2, sup 5, sup n");
        assert_eq!(eval_on_figure(&browser, "inside('.key').textContent"), "Answer to step 1: 2^n");
    }
    wait_until_true(&browser, "shown('.foot a')[0].hash");
    browser.open(eval_on_figure(&browser, "inside('.foot a').href").as_str().expect("an address"));
    let caption = "document.querySelector('.caption .serif')?.innerHTML";
    browser.wait_for("the text", &format!("return {caption} === 'Over <em>n/2</em> of 2^5.'"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_smooth_scroll_past_loading_figures_arrives_at_its_heading() {
    // No placeholder can know the height of these figures.
    let tall = "<bivalent-figure class=tall src=cap></bivalent-figure>";
    let controls = "<bivalent-figure src=cap controls></bivalent-figure>";
    let page = format!(
        "<style>html {{ scroll-behavior: smooth; overflow-anchor: none }} \
         .tall::part(stage) {{ min-height: 900px }}</style><a href=#end>To the end</a>\
         <bivalent-figure src=cap></bivalent-figure>\
         {PROSE}{controls}{PROSE}{controls}{tall}<h2 id=end>End</h2>{PROSE}"
    );
    let browser = open_in_column(Screen::DESKTOP, &page);
    browser.click("a");
    let last = "document.querySelector('.tall')";
    browser.wait_for("the last figure to start", &format!("return Boolean({last}.figure)"));
    let has_arrived = "return Math.abs(end.getBoundingClientRect().top) < 2";
    browser.wait_for("the scroll to arrive at its heading", has_arrived);
    browser.run(&format!("{last}.scrollIntoView()"), &[]);
    wait_until_true(&browser, &format!("{last}.offsetHeight > 900"));

    // The figure must not scroll the page when it loads across the window's top edge.
    show_in_column(&browser, &page);
    let jump =
        format!("scrollTo({{ top: {last}.offsetTop + 170, behavior: 'instant' }}); return scrollY");
    let position = browser.run(&jump, &[]);
    wait_until_true(&browser, &format!("{last}.figure"));
    browser.wait_for_frames();
    assert_eq!(browser.run("return scrollY", &[]), position);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_placeholder_is_as_high_as_its_figure() {
    let browser = open_in_column(Screen::DESKTOP, "<bivalent-figure src=cap></bivalent-figure>");
    let heights = "[358, 540, 700, 1000].map(width => \
                   (figure.style.width = `${width}px`, figure.offsetHeight))";
    for attributes in [
        "",
        "controls",
        "against=cap?v=2&mode=cp",
        "against=cap?v=2&mode=cp controls",
        "against=cap?v=2&mode=cp compact params=none",
        "view=cluster",
        "view=cluster params=mode,lat transport=play",
    ] {
        let markup = format!("<bivalent-figure src=cap {attributes}></bivalent-figure>");
        let show = "const main = document.querySelector('main'); main.innerHTML = arguments[0]; \
                    const figure = main.firstChild; told.length = 0; figure.start();";
        let reserved = browser.run(&format!("{show} return {heights}"), &[markup.into()]);
        wait_for_live_figures(&browser, 1);
        let is_complete = "figure.shadowRoot.querySelector('.differs td, .figure:has(.alternative) .hits button')";
        wait_until_true(&browser, is_complete);
        assert_eq!(eval_on_figure(&browser, heights), reserved, "{attributes}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_unseen_figure_prints_its_link_or_its_run_in_light_colours() {
    if !Capability::PrintMedia.is_supported() {
        return;
    }
    let browser = Browser::start(Screen::DESKTOP, Theme::Dark);
    let figure =
        "<bivalent-figure src='cap?v=2&loss=1%&t=2' view=lanes theme=dark></bivalent-figure>";
    browser.open(&serve_host_page(
        "style-src 'unsafe-inline'",
        &format!("{SAVE_DATA}{PROSE}{figure}"),
    ));
    wait_until_true(&browser, "shown('img')[0].naturalWidth && !shown('a').length");
    browser.emulate_print();
    let address = format!("{}cap/?v=2&loss=1%25&t=2&view=lanes", site::url());
    wait_until_true(&browser, &format!("shown('a')[0].textContent === '{address}'"));
    assert_eq!(eval_on_figure(&browser, "getComputedStyle(inside('img')).colorScheme"), "light");

    // A figure that has loaded outside the window computes its run for print.
    let print = "(await figure.start(), dispatchEvent(new Event('beforeprint')), \
                 [figure.figure.working, figure.figure.call('now')])";
    assert_eq!(eval_on_figure(&browser, print), json!([false, 2_000_000]));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_paused_figure_follows_each_zoom() {
    if xtask::engine::Engine::selected() == xtask::engine::Engine::WebKit {
        // Its driver cannot change the pixel ratio.
        return;
    }
    let figure = "<bivalent-figure src=cap></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, figure);
    wait_until_true(&browser, "figure.figure.examples.length && !figure.figure.working");
    for scale in [2, 3, 1] {
        browser.wait_for_frames();
        browser.set_screen(Screen { scale, width: 2400 / scale, ..Screen::DESKTOP });
        wait_until_true(&browser, &format!("shown('canvas')[0].width === 698 * {scale}"));
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn two_runs_are_legible_in_a_low_frame() {
    let browser = open_host_page(&format!(
        "<iframe sandbox=allow-scripts width=700 height=560 \
         src='{}cap/?embed&v=2&mode=cp&against=cap%3Fv%3D2%26mode%3Dap'></iframe>",
        site::url()
    ));
    let in_frame = |expression: &str| {
        let root = "const root = document.querySelector('bivalent-figure')?.shadowRoot;";
        browser.in_frame("iframe", &format!("{root} return {expression}"))
    };
    browser
        .wait_until("the differences", || in_frame("!!root?.querySelector('.differs td')") == true);
    let legible = "[...root.querySelectorAll('.runs > *')].map(el => el.figure.stage.area.offsetHeight >= 260)";
    assert_eq!(in_frame(legible), json!([true, true]));
    assert_eq!(in_frame("document.documentElement.scrollHeight"), 560);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_prose_step_keeps_its_highlight_when_it_changes_the_time() {
    let page = "<p data-t=0.7s>One.</p><p id=two data-t=1.5s data-highlight='n:D n:E'>Two.</p>\
                <bivalent-figure src=cap?v=2&mode=cp view=cluster steps=p></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, page);
    wait_until_true(&browser, "seconds(figure) === 0.7 && !figure.figure.working");
    browser.click("#two");
    wait_until_true(&browser, "seconds(figure) === 1.5");
    browser.wait_for_frames();
    let highlights = "figure.figure.highlights.of('guide')";
    assert_eq!(eval_on_figure(&browser, highlights), json!(["focus:n:D", "focus:n:E"]));
    assert_eq!(
        eval_on_figure(&browser, &format!("(await figure.seek(3), {highlights})")),
        json!([])
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_regional_tag_finds_the_translation_with_its_script() {
    let browser = open_in_column(Screen::DESKTOP, "<bivalent-figure src=cap></bivalent-figure>");
    for (tags, label) in
        [(["zh", "zh-CN", "zh-Hans-CN"], "分享"), (["zh-TW", "zh-Hant", "en-US"], "Share")]
    {
        for tag in tags {
            let share = format!(
                "(figure.language = '{tag}', await figure.start(), inside('.foot').children[1].textContent)"
            );
            assert_eq!(eval_on_figure(&browser, &share), label, "{tag}");
        }
    }
}
