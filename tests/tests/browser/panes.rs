//! The panes of a main picture: their tabs on a phone, their stack in a bare figure, and their choice in Share.

use crate::header::shown;
use crate::host_page::{eval_on_figure, open_in_column, wait_until_true};
use crate::reader::{Reader, strings};
use serde_json::json;
use suite::browser::{Screen, Theme, key};

const RUN: &str = "modes/?v=1&panes=stage,summary&t=1";

const OPEN_TAB: &str = ".pane-tabs [aria-selected=true]";

/// An object that only the stage has.
const REPLICA: &str = "n:A";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phone_offers_the_other_panes_as_tabs_and_keeps_the_open_one() {
    let reader = Reader::new(Screen::PHONE, Theme::Light, RUN);
    reader.wait_for_text(OPEN_TAB, "Replicas");
    assert_eq!(shown(&reader, ".views .pane-tabs button"), ["Replicas", "State machine"]);
    let place = "return JSON.stringify(document.querySelector('.area').getBoundingClientRect())";
    let (before, picture) = (reader.run(place, &[]), reader.picture_hash());
    reader.tap(".pane-tabs button:last-child");
    reader.wait_for_text(OPEN_TAB, "State machine");
    reader.wait_for_picture_change(&picture);
    assert_eq!(reader.run(place, &[]), before);
    assert_eq!(reader.accessibility_violations_in(".views"), [""; 0]);
    let slider = "const slider = document.querySelector('.controls [id$=-lat]'); slider.stepUp(9); \
        for (const type of ['input', 'change']) slider.dispatchEvent(new Event(type, { bubbles: true }))";
    reader.run(slider, &[]);
    reader.wait_until("the changed run", || reader.address().contains("&lat="));
    assert!(reader.address().contains("panes=stage,summary"), "{}", reader.address());
    assert_eq!(reader.text(OPEN_TAB), "State machine");
    reader.run("document.querySelector(arguments[0]).focus()", &[json!(OPEN_TAB)]);
    reader.press(key::LEFT);
    reader.wait_for_text(OPEN_TAB, "Replicas");
    reader.assert_no_errors("with tabs");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_tabs_of_panes_and_views_are_one_list_that_labels_the_picture() {
    let reader = Reader::new(Screen::PHONE, Theme::Light, RUN);
    reader.wait_for_text(OPEN_TAB, "Replicas");
    assert_eq!(reader.count("[role=tablist]"), 1);
    let tabs = shown(&reader, "[role=tab]");
    assert_eq!(tabs, ["Replicas", "State machine", "Timeline"]);
    reader.run("document.querySelector(arguments[0]).focus()", &[json!(OPEN_TAB)]);
    for label in tabs.iter().cycle().skip(1).take(tabs.len()) {
        reader.press(key::RIGHT);
        let is_selected = format!(
            "const tab = document.activeElement, panel = document.querySelector('.area[role=tabpanel]'); \
             return tab.textContent === '{label}' && panel?.getAttribute('aria-labelledby') === tab.id \
               && tab.getAttribute('aria-controls') === panel.id"
        );
        reader.wait_for(label, &is_selected);
        assert_eq!(shown(&reader, "[role=tab][tabindex=\"0\"]"), [label.as_str()]);
    }
    let back = "return document.activeElement.dispatchEvent(new KeyboardEvent('keydown', \
        { key: 'ArrowLeft', altKey: true, bubbles: true, cancelable: true }))";
    assert_eq!(reader.run(back, &[]), true);
    assert_eq!(reader.text(OPEN_TAB), "Replicas");
    reader.assert_no_errors("with one list");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_highlight_opens_its_tab() {
    let body = format!(
        "<bivalent-figure src='{RUN}' style='width: 360px; --bivalent-height: 480px'><ol slot=steps><li data-t=1>One</li>\
         <li data-t=1.1 data-highlight='{REPLICA}'>Two</li></ol></bivalent-figure>"
    );
    let browser = open_in_column(Screen::PHONE, &body);
    let is_open = |label: &str| format!("shown('{OPEN_TAB}')[0]?.textContent === '{label}'");
    wait_until_true(&browser, &is_open("Replicas"));
    eval_on_figure(&browser, "inside('.pane-tabs').lastChild.click()");
    wait_until_true(&browser, &is_open("State machine"));
    eval_on_figure(&browser, "inside('.caption .go').click()");
    wait_until_true(&browser, &is_open("Replicas"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_bare_figure_stacks_its_panes_unless_its_height_is_fixed() {
    let body = format!("<bivalent-figure bare src='{RUN}' style='width: 360px'></bivalent-figure>");
    let browser = open_in_column(Screen::PHONE, &body);
    let needed = "figure.figure.call('stacked_height', figure.figure.stage.width)";
    let height = "shown('.area')[0].offsetHeight";
    wait_until_true(&browser, &format!("{needed} > 400 && {height} === {needed}"));
    eval_on_figure(&browser, "figure.style.setProperty('--bivalent-height', '300px')");
    wait_until_true(&browser, &format!("{height} < 300 && !shown('.pane-tabs').length"));
    assert_eq!(browser.console_errors(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn share_chooses_the_panes_of_its_links_and_pictures() {
    let reader = Reader::on_desktop(RUN);
    reader.run(crate::share::CAPTURE_DOWNLOADS, &[]);
    reader.press_named("Share");
    reader.wait_for_text("dialog", "Parts of the picture");
    reader.click("dialog .panes [value=stage]");
    let fields = "const values = [...document.querySelectorAll('.copy :is(input,textarea)')].map(it => it.value); \
        return values[0].includes('panes=summary') && values";
    let fields = strings(&reader.wait_for("the new link", fields));
    assert!(fields.iter().all(|it| it.contains("panes=summary")), "{fields:?}");
    assert_eq!(reader.count("dialog .panes [value=summary]:checked:disabled"), 1);
    reader.run("document.querySelectorAll('dialog details').forEach(it => it.open = true)", &[]);
    reader.press_named("SVG");
    assert!(reader.wait_for_download("modes.svg").contains("panes=summary"));
    reader.assert_no_errors("after the choice");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_has_its_summary_as_a_tab_which_its_link_and_its_embed_code_keep() {
    let reader = Reader::without_motion("cap/");
    reader.wait_for_text(OPEN_TAB, "Cluster");
    let picture = reader.picture_hash();
    reader.click(".pane-tabs button:last-child");
    reader.wait_for_picture_change(&picture);
    reader.wait_until("the tab's key", || reader.address().contains("tab=summary"));
    reader.reload();
    reader.wait_for_text(OPEN_TAB, "Summary");

    reader.press_named("Share");
    let fields = "const values = [...document.querySelectorAll('.copy :is(input,textarea)')].map(it => it.value); \
        return values[0]?.includes('tab=summary') && values";
    let fields = strings(&reader.wait_for("the links", fields));
    assert!(!fields[0].contains("panes="), "{}", fields[0]);
    let element = fields.iter().find(|it| it.contains("<bivalent-figure live-caption"));
    assert!(element.is_some_and(|it| it.contains("panes=summary")), "{fields:?}");

    // Neither chosen panes nor an embedded figure gain tabs.
    reader.open_page("cap/?panes=stage");
    reader.wait_for_targets();
    assert_eq!(reader.count(".pane-tabs button"), 0);
    let host = open_in_column(Screen::DESKTOP, "<bivalent-figure src='cap'></bivalent-figure>");
    wait_until_true(&host, "shown('.hits button').length && !shown('.pane-tabs').length");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_tabs_the_picture_and_the_caption_share_one_margin() {
    let margins = "const box = css => document.querySelector(css).getBoundingClientRect(); \
        const [row, area] = [box('.playback'), box('.area')], paneMargin = 5; \
        const label = new Range(); label.selectNodeContents(document.querySelector('.pane-tabs button')); \
        const lefts = [label.getBoundingClientRect().left, area.left + paneMargin, box('.caption .words').left, box('.play').left]; \
        return new Set([...lefts.map(left => left - row.left), row.right - area.right + paneMargin].map(Math.round)).size";
    for screen in [Screen::DESKTOP, Screen::PHONE] {
        let reader = Reader::new(screen, Theme::Light, "cap/");
        reader.wait_for_text(OPEN_TAB, "Cluster");
        assert_eq!(reader.run(margins, &[]), 1, "at {} pixels", screen.width);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_figure_in_which_nothing_travels_has_no_playback_unless_it_is_a_page() {
    let is_ready = "figure.figure?.stage.width && !figure.figure.working";
    let has_playback = "shown('.bar .play, .bar input[type=range]').length > 0";
    for attributes in ["transport=full autoplay", "bare repeat transport=full"] {
        let open = |panes: &str| {
            let element = format!("src='quorums?panes={panes}' params=r {attributes}");
            open_in_column(
                Screen::DESKTOP,
                &format!("<bivalent-figure {element}></bivalent-figure>"),
            )
        };
        wait_until_true(&open("stage,summary"), &format!("{is_ready} && {has_playback}"));
        let browser = open("summary");
        let rests = format!("{is_ready} && figure.figure.moment > 0 && !figure.figure.playing");
        wait_until_true(&browser, &format!("{rests} && !({has_playback})"));
        eval_on_figure(&browser, "await figure.play()");
        assert_eq!(eval_on_figure(&browser, "figure.figure.playing"), false);
    }
    let reader = Reader::on_desktop("quorums/?tab=summary");
    reader.wait_for("the summary's tab", "return document.querySelector('[role=tab][aria-selected=true]')?.textContent === 'Summary'");
    assert_eq!(reader.count(".bar:not([hidden]) .play"), 1);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_console_reports_a_cut_label_a_retired_label_and_a_doubtful_control() {
    let body = "<bivalent-figure bare src='modes?panes=summary' params=seed></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, body);
    wait_until_true(&browser, "figure.figure?.stage.width && !figure.figure.working");
    let rename = "(window.hints = '', console.warn = text => window.hints += text, \
        figure.setAttribute('names', `this-run:ours,normal:${'W'.repeat(200)}`))";
    eval_on_figure(&browser, rename);
    for hint in ["is 350 pixels wide", "no longer has the label this-run", "seed may not change"] {
        wait_until_true(&browser, &format!("window.hints.includes('{hint}')"));
    }
    wait_until_true(&browser, "!shown('.notice').length");
}
