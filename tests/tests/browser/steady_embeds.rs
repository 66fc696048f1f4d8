//! The embed code of a scenario, from the editor and from mdBook: its figure must not move the page.

use crate::host_page::{eval_on_figure, serve_host_page, wait_for_live_figures, wait_until_true};
use crate::reader::strings;
use crate::scenario_editor::open_text;
use mdbook_bivalent::{OutputTarget, Site};
use serde_json::{Value, json};
use suite::browser::{Browser, Screen, Theme};
use suite::site;

const COMMIT: &str = "layers?show=commit&participants=2&names=A:Coordinator,B:Bank 1,C:Bank 2
lose the next decision from A to C
A starts the transaction
until A decides
A crashes
wait 100ms
C times out
expect B decides commit
expect C decides nothing";

const RAFT: &str = "cap?mode=cp&n=5&checkquorum=off&detail=brief
A times out
start the picture
partition A B | C D E
Alice writes 1 at A
C times out
expect event: leader node=C term=2
Bob writes 2 at C
expect event: written node=Bob";

const CAPTION: &str = r#"A <b>"waits"</b> & \ *stays*"#;

const PHONE: Screen = Screen { width: 360, height: 740, ..Screen::PHONE };

/// The position of the text after the figure, in the window.
const TEXT_TOP: &str = "Math.round(after.getBoundingClientRect().top)";

const SLIDER: &str = "inside('.params [type=range]')";

/// Returns the editor's HTML element and the HTML of its mdBook block, with a latency slider.
fn embeds(text: &str) -> [String; 2] {
    let reader = open_text(text);
    reader.press_named("Share or embed");
    let ids = "return [...document.querySelector('dialog select[aria-busy=false]').options].map(it => it.value)";
    let ids = strings(&reader.wait_for("the sliders", ids));
    let offers = |id: &str| ids.iter().any(|it| it == id);
    assert!(offers("lat") && !offers("len") && !offers("r"), "{ids:?}");
    assert_eq!(offers("et"), text == RAFT, "{ids:?}");
    let choose = "Object.assign(document.querySelector('dialog select'), { value: 'lat' })\
        .dispatchEvent(new Event('change'))";
    reader.run(choose, &[]);
    reader.type_into("dialog .choose input", CAPTION);
    let [element, block] = ["HTML element", "mdBook block"].map(|label| {
        let field = format!("return document.querySelector('[aria-label={label:?}]').value");
        reader.wait_for(label, &field).as_str().expect("a text").to_owned()
    });
    reader.assert_no_errors("with the dialog open");
    let url = site::url();
    let book = OutputTarget {
        html: true,
        site: Some(Site { from_root: url, depth: 0 }),
        site_has_pages: true,
        folder: None,
        chapter_number: 1,
        definition_lists: false,
        site_links: false,
        switches: &[],
        figure_count: None,
        page: None,
        warnings: None,
        highlight_warnings: None,
        hints: None,
    };
    [element, mdbook_bivalent::expand(&block, book).expect("a valid block")]
}

/// Opens a page of another origin, which records its layout before the element's script runs.
fn open(browser: &Browser, embed: &str) {
    let body = format!(
        "<meta name=viewport content='width=device-width'>\
         <style>main {{ max-width: 700px; padding: 0 7px 2000px }}</style>{embed}<p id=after>Text</p>\
         <script nonce=test>window.first = {TEXT_TOP}</script>"
    );
    let policy =
        format!("style-src 'unsafe-inline'; img-src data:; worker-src blob: {}", site::url());
    browser.open(&serve_host_page(&policy, &body));
}

fn wait_until_settled(browser: &Browser) {
    wait_until_true(browser, "figure.figure.cycle.outcome && !figure.figure.loop.isRunPending");
    browser.wait_for_frames();
}

/// Drags the slider to a share of its track. Returns its position and that of the text below.
fn drag_slider(browser: &Browser, share: f64) -> Value {
    let rect = eval_on_figure(browser, &format!("{SLIDER}.getBoundingClientRect().toJSON()"));
    let [x, y, width, height] =
        ["x", "y", "width", "height"].map(|key| rect[key].as_f64().expect("a length"));
    eval_on_figure(browser, "window.link = figure.link()");
    browser.drag(&[0.5, share].map(|it| (x + it * width, y + height / 2.0)));
    wait_until_true(browser, "figure.link() !== link");
    wait_until_settled(browser);
    positions(browser)
}

fn positions(browser: &Browser) -> Value {
    eval_on_figure(
        browser,
        &format!("[Math.round({SLIDER}.getBoundingClientRect().y), {TEXT_TOP}]"),
    )
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn neither_loading_nor_a_slider_moves_the_page() {
    let embeds = [COMMIT, RAFT].map(embeds);
    for screen in [Screen::DESKTOP, PHONE] {
        let browser = Browser::start(screen, Theme::Light);
        for (index, embed) in embeds.as_flattened().iter().enumerate() {
            let case = format!("embed {index} at {} px", screen.width);
            open(&browser, embed);
            wait_for_live_figures(&browser, 1);
            // A click ends the hold that would hide a change of height.
            eval_on_figure(&browser, "inside('figcaption').click()");
            wait_until_settled(&browser);
            assert_eq!(eval_on_figure(&browser, &format!("{TEXT_TOP} - first")), 0, "{case}");
            assert_eq!(browser.text("[slot=caption]"), CAPTION, "{case}");
            wait_until_true(&browser, "figure.querySelector('img').naturalWidth");

            eval_on_figure(&browser, &format!("{SLIDER}.scrollIntoView({{ block: 'center' }})"));
            let before = positions(&browser);
            for share in [0.99, 0.01] {
                assert_eq!(drag_slider(&browser, share), before, "{case}, slider at {share}");
            }
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_slider_stays_under_the_pointer_if_its_figure_has_to_grow() {
    let browser = Browser::start(PHONE, Theme::Light);
    let link = "partitions?n=3&len=1s";
    open(
        &browser,
        &format!("<bivalent-figure bare params=n ranges=n:3..7 src='{link}'></bivalent-figure>"),
    );
    wait_for_live_figures(&browser, 1);
    wait_until_settled(&browser);
    let (before, height) = (positions(&browser), eval_on_figure(&browser, "figure.offsetHeight"));
    assert_eq!(drag_slider(&browser, 0.99), before);
    assert_eq!(eval_on_figure(&browser, &format!("figure.offsetHeight > {height}")), json!(true));
}
