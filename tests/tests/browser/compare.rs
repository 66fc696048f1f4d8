//! The comparison of two runs, opened from a figure and from a link.

use crate::reader::Reader;
use suite::site;

/// The moments that both figures show.
const MOMENTS: &str = "[...document.querySelectorAll('bivalent-figure')]\
                       .map(one => /&t=([^&]*)/.exec(one.link?.(true))?.[1]).join()";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_run_stands_beside_the_one_before_an_intervention() {
    let reader = Reader::at_a_desk("cap/?part=none&len=1s&t=0.5");
    reader.does_to("Replica A", "Crash A");
    reader.press_named("Compare with the run without interventions");
    reader.sees(".parting", "Second run: 0.5 s: crash A");
    reader.sees(".differs", "interventions");
    reader.wait_for("both", "return [...document.querySelectorAll('bivalent-figure')].every(one => one.shadowRoot.querySelector('canvas')?.width)");
    reader.press_named("Go to the event");
    reader.wait_for("one moment", &format!("return {MOMENTS} === '0.5,0.5'"));
    assert_eq!(reader.accessibility_violations(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn runs_of_two_figures_are_not_compared() {
    let reader = Reader::at_a_desk("cap/");
    reader.open(&format!("{}compare/?a=cap&b=hol", site::url()));
    reader.sees(".parting", "cap and hol are different diagrams");
    reader.open(&format!("{}compare/?a=cpa&b=cap", site::url()));
    reader.press_named("Open the second run twice");
    reader.sees(".parting", "Both runs have the same events");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_slider_takes_one_run_to_the_other_until_nothing_is_marked() {
    let reader = Reader::at_a_desk("cap/");
    reader.open(&format!("{}compare/?a=cap?w=3%26t=2&b=cap?w=1%26t=2", site::url()));
    let marked = "document.querySelector('bivalent-figure').shadowRoot.querySelector('.lit')";
    reader.sees(".parting", "The first event that differs");
    reader.wait_for("a difference", &format!("return {marked} != null"));
    reader.type_into(".between input", &suite::browser::key::HOME.to_string());
    reader.sees(".parting", "Both runs have the same events");
    reader.wait_for("no difference", &format!("return {marked} == null"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_widget_shows_a_run_against_another() {
    let reader = Reader::at_a_desk("cap/");
    let render = "const { render } = (await imported(arguments[0], 'widget.js')).default; \
                  const model = new Map([['src', arguments[0] + 'cap/?mode=cp'], ['against', 'cap?mode=ap']]); \
                  render({ model: Object.assign(model, { on() {} }), el: document.querySelector('.purpose') })";
    reader.run_async(render, &[site::url().into()]);
    let table = "document.querySelector('bivalent-figure').shadowRoot.querySelector('.differs')";
    reader.wait_for(
        "what differs",
        &format!("return {table}.textContent.includes('not linearizable')"),
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn while_they_play_what_differs_is_marked_and_nothing_else() {
    let reader = Reader::at_a_desk("cap/");
    let watch = "const [one, other] = document.querySelectorAll('bivalent-figure'); await other.pause(); await one.play(); let marks = 0; \
                 while (one.figure.moment < 2.1e6) { await new Promise(requestAnimationFrame); \
                   if (one.figure.moment > 2.05e6) marks += one.figure.highlights.of('pair').length } \
                 return marks > 0";
    for (other, differs) in [(1, true), (3, false)] {
        reader.open(&format!("{}compare/?a=cap?w=3%26t=2&b=cap?w={other}%26t=2", site::url()));
        reader.sees(".parting", "event");
        assert_eq!(reader.run_async(watch, &[]), differs);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn both_show_one_view_and_the_slider_follows_a_change_by_hand() {
    let reader = Reader::at_a_desk("cap/");
    reader.open(&format!("{}compare/?a=cap?w=3&b=cap?w=1", site::url()));
    reader.sees(".between", ": 3");
    let change = "const [one, other] = await Promise.all([...document.querySelectorAll('bivalent-figure')].map(el => el.start())); \
                  one.stage.tabs.tabs[2].click(); one.set('w', '2'); return other.stage.view";
    assert_eq!(reader.run_async(change, &[]), 2);
    reader.sees(".between", ": 2");
}
