//! A page whose figures have no posters prints whole, although the reader has never scrolled.

use crate::host_page::{eval_on_figure, open_in_column, wait_until_true};
use serde_json::json;
use suite::browser::{Capability, Screen};

/// A script that records the greatest number of figures that were loading out of view at once.
const COUNT_LOADS: &str = "<script nonce=test>window.most = 0; setInterval(() => {
    const isLoading = el => el.shadowRoot?.querySelector('.loading:not([hidden])');
    most = Math.max(most, [...document.querySelectorAll('#far > *')].filter(isLoading).length);
}, 5)</script>";

/// Returns, for each figure that is out of view, the problems of its printed form.
const PRINTED: &str = "[...far.children].flatMap(el => {
    const shown = css => [...el.shadowRoot.querySelectorAll(css)].filter(it => it.checkVisibility());
    const [canvas] = shown('canvas');
    const pixels = canvas?.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data;
    const isDrawn = pixels && new Set(new Uint32Array(pixels.buffer)).size > 20;
    const extras = shown('.addresses, .unfinished, button, input, select');
    return [...(isDrawn ? [] : ['no picture']), ...extras.map(it => it.outerHTML)].map(it => `${el.src}: ${it}`);
})";

/// Returns the elements that the author's page offers for the fifteen figures.
fn blocks() -> Vec<&'static str> {
    let page = include_str!("../../../docs/fifteen-figures.md");
    let generated = page.split("<!-- ").nth(1).expect("the generated region");
    generated.lines().filter(|line| line.starts_with("<bivalent-figure")).collect()
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_fifteen_figures_print_without_a_scroll() {
    if !Capability::PrintMedia.is_supported() {
        return;
    }
    let blocks = blocks();
    assert_eq!(blocks.len(), catalogue::ENTRIES.len());
    let page = format!(
        "{COUNT_LOADS}<bivalent-figure bare src='modes?panes=summary' names=normal:Target></bivalent-figure>\
         <p style='height:3000px'>Prose</p>\
         <bivalent-figure class=waits bare src=cap reveal=interaction></bivalent-figure>\
         <bivalent-figure class=waits bare src=cap><b slot=poster>Poster</b></bivalent-figure>\
         <details><bivalent-figure class=waits bare src=cap></bivalent-figure></details>\
         <div id=far>{}</div>",
        blocks.concat()
    );
    let browser = open_in_column(Screen::DESKTOP, &page);
    let height = "document.documentElement.scrollHeight";
    let reserved = eval_on_figure(&browser, height);
    for index in 0..blocks.len() {
        wait_until_true(&browser, &format!("far.children[{index}].figure?.working === false"));
    }
    let waiting = "[...document.querySelectorAll('.waits')].map(el => el.figure)";
    assert_eq!(eval_on_figure(&browser, waiting), json!([null, null, null]));
    let state = format!("[most <= 1, scrollY, {height}]");
    assert_eq!(eval_on_figure(&browser, &state), json!([true, 0, reserved]));

    browser.emulate_print();
    assert_eq!(eval_on_figure(&browser, PRINTED), json!([]));
    assert_eq!(browser.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_browser_without_check_visibility_loads_an_unseen_figure_for_print() {
    let page = "<script nonce=test>delete Element.prototype.checkVisibility</script>\
        <p style='height:3000px'>Prose</p>\
        <div hidden><bivalent-figure id=unshown bare src='modes?panes=summary&seed=1'></bivalent-figure></div>\
        <bivalent-figure id=far bare src='modes?panes=summary&seed=2'></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, page);
    browser.wait_for("the unseen figure", "return far.figure?.working === false");
    assert_eq!(browser.run("return unshown.figure", &[]), json!(null));
}
