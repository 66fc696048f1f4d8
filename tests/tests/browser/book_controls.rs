//! The controls of a figure in a book: their row, their labels and "Copy link".

use crate::host_page::{eval_on_figure, open_in_column, wait_until_true};
use crate::reader::Reader;
use crate::sketches::step;
use std::fs;
use suite::book::{BuiltBook, folder};
use suite::browser::{Browser, Capability, Screen, Theme, key};
use suite::site;
use xtask::server::Server;

/// Defines the names that the steps below use.
const HELPERS: &str = "void Object.assign(window, { \
    boxes: css => [...figure.shadowRoot.querySelectorAll(css)].map(it => it.getBoundingClientRect()), \
    distinct: (css, side) => new Set(boxes(css).map(it => Math.round(it[side]))).size, \
    labels: () => [...figure.shadowRoot.querySelectorAll('.params .row > :first-child')].map(it => it.textContent).join('|'), \
    copy: () => inside('.copy-link button'), \
    enter: value => Object.assign(inside('.params [type=text]'), { value }).dispatchEvent(new Event('change')) })";

const INPUTS: &str = "'.params :is([type=range],.segments,select)'";

fn open(screen: Screen, attributes: &str) -> Browser {
    let viewport = "<meta name=viewport content='width=device-width'>";
    let page = format!("{viewport}<bivalent-figure {attributes}></bivalent-figure>");
    let browser = open_in_column(screen, &page);
    eval_on_figure(&browser, HELPERS);
    browser
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn controls_form_one_row_under_their_labels_and_stack_on_a_phone() {
    let figure = "bare src='cap?panes=summary' params=mode,latency,loss";
    let is_below_label = format!(
        "boxes({INPUTS}).every((it, at) => it.top >= boxes('.params .row > :first-child')[at].bottom)"
    );
    let wide = open(Screen::DESKTOP, figure);
    let level = format!("boxes({INPUTS}).length === 3 && distinct({INPUTS}, 'bottom') === 1");
    wait_until_true(&wide, &format!("{level} && {is_below_label}"));
    let narrow = open(Screen::NARROW, figure);
    let stacked = format!("distinct({INPUTS}, 'top') === 3 && distinct({INPUTS}, 'width') === 1");
    wait_until_true(&narrow, &format!("{stacked} && {is_below_label}"));
    for browser in [wide, narrow] {
        step(
            &browser,
            "figure.after(Object.assign(figure.cloneNode(), { reveal: 'interaction' }))",
            "figure.nextSibling.offsetHeight === figure.offsetHeight",
        );
        assert_eq!(browser.accessibility_violations(), [""; 0]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_menu_shows_its_whole_text_and_a_slider_ends_where_the_run_does() {
    let is_whole = "(menu => { const { offsetWidth } = menu; menu.style.width = 'max-content'; \
                    return menu.offsetWidth <= offsetWidth })(inside('.params select'))";
    for kind in ["bare", "no-chart"] {
        let figure = format!("{kind} src='flp-triangle?panes=summary' params=give,latency,loss");
        assert_eq!(eval_on_figure(&open(Screen::DESKTOP, &figure), is_whole), true, "{kind}");
    }
    let browser = open(Screen::DESKTOP, "bare src='quorums?n=5&panes=summary' params=n,r");
    let end = "inside('[data-see=\"control:r\"] [type=range]').max";
    assert_eq!(eval_on_figure(&browser, end), "5");
    eval_on_figure(&browser, "enter('7')");
    assert_eq!(eval_on_figure(&browser, end), "7");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn an_author_renames_controls_with_plain_text() {
    let figure = "bare src=cap params='mode:<i>Our</i> choice, latency:Distance to the replica'";
    let browser = open(Screen::DESKTOP, figure);
    wait_until_true(&browser, "labels() === '<i>Our</i> choice|Distance to the replica'");
    wait_until_true(&browser, "shown('[aria-label^=Distance]').length && !shown('.notice').length");
    step(&browser, "figure.params = 'lat'", "/^latency$/i.test(labels())");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn copy_link_copies_the_permalink_or_else_offers_it_in_a_field() {
    let browser = open(Screen::DESKTOP, "bare src='cap?panes=summary' params=latency");
    // Reading the clipboard once grants the page the permission to use it.
    drop(browser.clipboard());
    step(&browser, "enter('120ms'), copy().focus()", "figure.link().includes('lat=120ms')");
    browser.press(key::ENTER);
    wait_until_true(&browser, "copy().textContent === 'Link copied'");
    let link = browser.clipboard();
    assert!(link.starts_with(&format!("{}cap/?v=2&", site::url())), "{link}");
    assert!(link.contains("lat=120ms") && link.contains("panes=summary"), "{link}");

    let refuse =
        "navigator.clipboard.writeText = () => Promise.reject(new Error()), copy().click()";
    let is_selected = "shown('.copy-link input:focus')[0]?.selectionEnd > 40";
    step(&browser, refuse, is_selected);
    browser.press(key::ESCAPE);
    wait_until_true(&browser, "!shown('.copy-link input').length && copy().matches(':focus')");
    step(&browser, "figure.params = null", "!shown('.copy-link').length");
    step(&browser, "figure.params = 'lat', figure.bare = false", "figure.figure?.player");
    wait_until_true(&browser, "shown('.copy-link').length");
    if Capability::PrintMedia.is_supported() {
        browser.emulate_print();
        wait_until_true(&browser, "!shown('.copy-link').length");
    }
}

/// Builds a book with a small copy of the site. Its one figure is far down the page.
fn serve_small_copy() -> Server {
    let root = folder("copy-link-source");
    let write = |name: &str, text: &str| fs::write(root.join(name), text).expect("a file");
    let copy_from = format!("copy-from = '{}'", site::folder().display());
    write("book.toml", &format!("[preprocessor.bivalent]\n{copy_from}\n"));
    write("src/SUMMARY.md", "- [One](one.md)\n");
    let gap = "<p style='height:300vh'></p>";
    let block = "```bivalent\ncap?panes=summary\nbare\nparams = latency\nlabel = fig-cap\n```";
    write("src/one.md", &format!("# One\n\n{gap}\n\n{block}\n\n{gap}\n\n## End\n"));
    let book = BuiltBook::build(folder("copy-link-built"), &root, "bivalent");
    assert!(book.succeeded, "{}", book.preprocessor_log());
    Server::start_preview(&book.dir.join("html"), 0, "").expect("a free port")
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn in_a_small_copy_the_books_own_address_restores_the_settings() {
    let host = serve_small_copy();
    let page = format!("{}one.html", host.url());
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{page}#one"));
    browser.load_all_figures();
    eval_on_figure(&browser, HELPERS);
    drop(browser.clipboard());
    step(&browser, "enter('120ms'), copy().focus()", "figure.link().includes('lat=120ms')");
    browser.press(key::ENTER);
    wait_until_true(&browser, "copy().textContent === 'Link copied'");
    let (address, run) = (browser.clipboard(), eval_on_figure(&browser, "figure.link()"));
    assert!(address.starts_with(&format!("{page}?bivalent=fig-cap&")), "{address}");

    let is_in_view = "Math.abs(figure.getBoundingClientRect().top) < innerHeight / 2";
    browser.open(&address);
    wait_until_true(&browser, &format!("figure.link() === {run} && {is_in_view}"));
    wait_until_true(&browser, "shown('.reset').length && !shown('.notice').length");

    // The page's own anchor wins, and text from the address stays out of the figure.
    browser.open(&format!("{page}?bivalent=fig-cap&bivalent.lat=<b>x&bivalent.names=A:Evil#end"));
    wait_until_true(
        &browser,
        "shown('.notice li').length === 2 && !shown('.notice li b b').length",
    );
    wait_until_true(&browser, &format!("!figure.link().includes('Evil') && !({is_in_view})"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_shared_scenario_has_its_own_heading_and_result() {
    let text = "cap?mode=cp&n=3&checkquorum=off&detail=brief
A times out
hold messages from A to B C
App writes 2 at A
wait 7s
release
until App is done";
    let plain = scenario::compile(text, catalogue::ENTRIES).expect("a scenario").link;
    let link = scenario::with_text(&plain, text).expect("a short text");
    let reader = Reader::on_desktop(&link.replacen('?', "/?", 1));
    reader.wait_for_text(".headline", "The write took 7");
    assert_eq!(reader.text("h1"), "A scenario by this link's author");
    assert_eq!(reader.run("return document.title.includes('CAP')", &[]), false);
}
