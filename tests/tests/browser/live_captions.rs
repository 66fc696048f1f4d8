//! The attributes `live-caption`, `goal` and `no-chart`, and the time strip of a bare figure.

use crate::host_page::{eval_on_figure, open_in_column};
use crate::sketches::{STORE, step};
use suite::browser::{Browser, Screen};

/// Defines the names that the steps use. `slide` moves a control as a reader does.
const HELPERS: &str = "void Object.assign(window, { \
    slide(id, value) { \
      const { el } = figure.figure.controls.rows.find(row => row.spec.id === id); \
      const field = Object.assign(el.querySelector('[type=text]'), { value }); \
      field.dispatchEvent(new Event('change')) }, \
    dimmed: () => inside('.root').matches('.changed'), \
    sentence: () => inside('figcaption>.sentence')?.textContent ?? '', \
    isHidden: () => getComputedStyle(figure.querySelector('[slot=caption]')).visibility === 'hidden' })";

/// Opens a page with a figure, and takes steps: each is an action and the condition that follows.
pub(crate) fn follow(body: &str, steps: &[(&str, &str)]) -> Browser {
    let browser = open_in_column(Screen::DESKTOP, body);
    eval_on_figure(&browser, HELPERS);
    for (action, condition) in steps {
        step(&browser, action, condition);
    }
    browser
}

fn store(attributes: &str) -> String {
    format!(
        "<a id=slow href='fig:?lat=200ms'>Slow</a>\
         <bivalent-figure src='cap?{STORE}&ev=ic1-1@1,ic2-0@1.1&t=1.2' params=lat perform=false {attributes}>\
         <span slot=caption>The read is fresh.</span></bivalent-figure>"
    )
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_figures_sentence_takes_the_captions_space_until_reset() {
    let steps = [
        ("0", "seconds(figure) === 1.2"),
        ("window.height = figure.offsetHeight, slide('lat', '200ms')", "sentence() && isHidden()"),
        ("0", "figure.offsetHeight === height"),
        ("0", "shown('.foot-end [role=status]')[0].textContent === sentence()"),
        ("inside('.reset').click()", "!sentence() && !isHidden()"),
    ];
    for kind in ["bare", "view=cluster"] {
        let browser = follow(&store(&format!("{kind} live-caption")), &steps[..4]);
        assert_eq!(browser.accessibility_violations(), [""; 0]);
        step(&browser, steps[4].0, steps[4].1);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_pair_has_one_live_caption_and_an_older_caption_is_only_labelled() {
    let steps = [("0", "slow.ariaPressed"), ("slow.click()", "sentence() && isHidden()")];
    for kind in ["observer=B", ""] {
        follow(&store(&format!("bare live-caption against='&lat=90ms' {kind}")), &steps);
    }
    let background = "getComputedStyle(figure.firstChild).backgroundColor === 'rgba(0, 0, 0, 0)'";
    let label = "getComputedStyle(figure.firstChild, '::before').content";
    let steps = [
        ("window.height = figure.offsetHeight, slide('lat', '200ms')", "dimmed() && !sentence()"),
        ("0", &format!("{label}.includes('Before your change') && {background}")),
        ("0", "figure.offsetHeight === height"),
    ];
    let browser = follow(&store("bare"), &steps);
    assert_eq!(browser.accessibility_violations(), [""; 0]);
    step(&browser, "inside('.reset').click()", &format!("{label} === 'none'"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_change_affects_only_the_outcome_of_a_caption() {
    let marked = |attributes: &str| {
        let caption =
            "<b>Figure 1.</b> A ring leads. <span id=outcome data-outcome>It is fresh.</span>";
        store(attributes).replace("The read is fresh.", caption)
    };
    let change = "window.height = figure.offsetHeight, slide('lat', '200ms')";
    let keeps_legend = ("0", "!isHidden() && figure.offsetHeight === height");
    let steps = [
        (change, "sentence() && !outcome.checkVisibility()"),
        keeps_legend,
        ("inside('.reset').click()", "!sentence() && outcome.checkVisibility()"),
    ];
    follow(&marked("bare live-caption"), &steps);
    let is_labelled = "getComputedStyle(outcome, '::before').content.includes('Before your change') \
        && getComputedStyle(figure.firstChild, '::before').content === 'none'";
    follow(&marked("bare"), &[(change, is_labelled), keeps_legend]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_exercise_is_solved_only_while_every_condition_is_met() {
    let steps = [
        ("slide('lat', '30ms')", "sentence().includes('Exercise solved')"),
        ("slide('lat', '60ms')", "sentence() && !sentence().includes('solved')"),
        ("0", "sentence().startsWith('Not yet:')"),
        ("figure.goal = 'linearizable', await figure.start(), slide('lat', '400ms')", "sentence()"),
        ("0", "!figure.figure.working && !sentence().includes('solved')"),
        (
            "figure.goal = 'lat>=50ms', await figure.start(), slide('lat', '30ms')",
            "sentence().includes('too low')",
        ),
        ("slide('lat', '60ms')", "sentence().includes('Exercise solved')"),
        ("figure.goal = 'lat<=fast'", "shown('.notice')[0]?.textContent.includes('lat<=fast')"),
    ];
    follow(&store("view=cluster live-caption goal='linearizable,lat<=40ms'"), &steps);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn no_chart_removes_the_chart() {
    let steps = [
        ("0", "shown('.chart-slot').length"),
        ("figure['no-chart'] = true, await figure.start()", "shown('.params').length"),
        ("0", "!shown('.chart-slot').length"),
    ];
    follow(&store("view=cluster"), &steps);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn play_is_beside_the_labelled_time_slider_and_not_beside_the_authors() {
    let bottom = |css: &str| format!("shown('{css}')[0]?.getBoundingClientRect().bottom");
    let is_level = format!("{} === {}", bottom(".play"), bottom(".progress input"));
    follow(&store("bare"), &[("0", &is_level), ("0", "shown('.progress span').length")]);
}
