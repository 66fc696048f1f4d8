//! The comparison of two runs, opened from a figure and from a link.

use crate::reader::Reader;
use suite::site;

/// An expression for the playhead times of both figures, joined by a comma.
const PLAYHEADS: &str = "[...document.querySelectorAll('bivalent-figure')]\
                       .map(one => /&t=([^&]*)/.exec(one.link?.(true))?.[1]).join()";

/// The checkbox that marks the differences in the pictures.
const MARKS: &str = ".parting .check input";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_page_opens_on_the_example_of_cap_and_compares_it_on_request() {
    let reader = Reader::without_motion("cap/");
    reader.open(&format!("{}compare/", site::url()));
    let roots = "[...document.querySelectorAll('bivalent-figure')].map(it => it.shadowRoot)";
    let results =
        format!("{roots}.map(it => it.querySelector('.headline .technical')?.textContent).join()");
    reader.wait_for(
        "both results",
        &format!("return /^not available,not linearizable$/i.test({results})"),
    );
    assert_eq!(
        reader.run(&format!("return {roots}.some(it => it.querySelector('.lit'))"), &[]),
        false
    );
    assert!(reader.is_shown("#example") && !reader.is_shown("form input"));
    assert_eq!(reader.run("return document.querySelector('.parting').textContent", &[]), "");
    reader.click(".pair summary");
    reader.wait_for_text(".differs", "consistent (CP)");
    assert_eq!(reader.count(".between input"), 0, "a choice of two has no slider");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_run_can_be_compared_with_the_run_without_interventions() {
    let reader = Reader::without_motion("cap/?part=none&len=1s&t=0.5");
    reader.choose_from_menu("Replica A", "Crash A");
    reader.press_named("Compare with the run without interventions");
    reader.wait_for_text(".parting", "The runs have different events");
    reader.wait_for_text(".differs", "crash A");
    reader.wait_for("both pictures", "return [...document.querySelectorAll('bivalent-figure')].every(one => one.shadowRoot.querySelector('canvas')?.width)");
    reader.press_named("Go to the first difference");
    reader.wait_for("equal playheads", &format!("return {PLAYHEADS} === '0.5,0.5'"));
    assert_eq!(reader.accessibility_violations(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn runs_of_different_diagrams_are_not_compared() {
    let reader = Reader::without_motion("cap/");
    reader.open(&format!("{}compare/?a=cap&b=hol", site::url()));
    reader.wait_for_text(".parting", "cap and hol are different diagrams");
    reader.open(&format!("{}compare/?a=cpa&b=cap", site::url()));
    reader.press_named("Open the second run twice");
    reader.wait_for_text(".parting", "Both runs have the same events");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_slider_moves_one_run_to_the_other_until_no_difference_is_highlighted() {
    let reader = Reader::without_motion("cap/");
    reader.open(&format!("{}compare/?a=cap?v=1%26w=3%26t=2&b=cap?v=1%26w=1%26t=2", site::url()));
    let marked = "document.querySelector('bivalent-figure').shadowRoot.querySelector('.lit')";
    reader.wait_for_text(".parting", "The runs have different events");
    reader.click(MARKS);
    reader.wait_for("a difference", &format!("return {marked} != null"));
    reader.type_into(".between input", &suite::browser::key::HOME.to_string());
    reader.wait_for_text(".parting", "Both runs have the same events");
    reader.wait_for("no difference", &format!("return {marked} == null"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_widget_shows_a_run_against_another() {
    let reader = Reader::without_motion("cap/");
    let render = "const { render } = (await imported(arguments[0], 'widget.js')).default; \
                  const model = new Map([['src', arguments[0] + 'cap/?mode=cp'], ['against', 'cap?mode=ap']]); \
                  render({ model: Object.assign(model, { on() {} }), el: document.querySelector('.purpose') })";
    reader.run_async(render, &[site::url().into()]);
    let table = "document.querySelector('bivalent-figure').shadowRoot.querySelector('.differs')";
    reader.wait_for(
        "the table of differences",
        &format!("return {table}.textContent.includes('not linearizable')"),
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn playback_highlights_only_differences() {
    let reader = Reader::without_motion("cap/");
    let highlights_during_playback = "const [one, other] = document.querySelectorAll('bivalent-figure'); await other.pause(); await one.play(); let marks = 0; \
                 while (one.figure.moment < 2.1e6) { await new Promise(requestAnimationFrame); \
                   if (one.figure.moment > 2.05e6) marks += one.figure.highlights.of('pair').length } \
                 return marks > 0";
    reader.open(&format!("{}compare/?a=cap?v=1%26w=3%26t=2&b=cap?v=1%26w=1%26t=2", site::url()));
    reader.wait_for_text(".parting", "different events");
    reader.click(MARKS);
    assert_eq!(reader.run_async(highlights_during_playback, &[]), true);
    reader.type_into(".between input", &suite::browser::key::HOME.to_string());
    reader.wait_for_text(".parting", "the same events");
    reader.run_async("const [one] = document.querySelectorAll('bivalent-figure'); await one.pause(); await one.seek(2)", &[]);
    assert_eq!(reader.run_async(highlights_during_playback, &[]), false);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn both_figures_share_a_view_and_the_slider_follows_a_manual_change() {
    let reader = Reader::without_motion("cap/");
    reader.open(&format!("{}compare/?a=cap?v=1%26lat=10ms&b=cap?v=1%26lat=80ms", site::url()));
    reader.wait_for_text(".between", ": 10 ms");
    let change = "const [one, other] = await Promise.all([...document.querySelectorAll('bivalent-figure')].map(el => el.start())); \
                  one.stage.tabs.items.find(el => el.view === 2).click(); one.set('lat', '20ms'); return other.stage.view";
    assert_eq!(reader.run_async(change, &[]), 2);
    reader.wait_for_text(".between", ": 20 ms");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_link_inside_a_redirect_is_compared() {
    let reader = Reader::without_motion("cap/");
    let inner = "https://example.org/cap/%253Fmode%253Dcp";
    reader.open(&format!("{}compare/?a=cap&b=https://example.com/url%3Fq={inner}", site::url()));
    reader.wait_for_text(".differs", "consistent (CP)");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_links_of_the_editor_and_of_an_answer_about_a_database_show_their_runs() {
    let reader = Reader::without_motion("cap/");
    let open = |a: &str, b: &str| {
        let [a, b] = [a, b].map(|it| it.replace('#', "%23").replace('&', "%26"));
        reader.open(&format!("{site}compare/?a={site}{a}&b={site}{b}", site = site::url()));
    };
    open("write/#example=clock-skew", "write/#example=clock-skew");
    reader.wait_for_text(".parting", "Both runs have the same events");
    open("databases/?db=mongodb", "databases/?db=mongodb&w=1");
    reader.wait_for_text(".parting", "The runs have different events");
    open("write/", "databases/?db=nothing");
    reader.wait_for_text("#link-problem", "The link has no valid scenario");
    assert_eq!(reader.count("#link-problem, bivalent-figure"), 1);
}
