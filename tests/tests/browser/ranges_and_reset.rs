//! The attribute `ranges`, the button "Reset", dimmed captions and active phrases.

use crate::host_page::{eval_on_figure, open_in_column};
use crate::sketches::{STORE, step};
use suite::browser::{Browser, Screen};

/// Defines the names that the steps below use.
const HELPERS: &str = "void Object.assign(window, { \
    slider: () => inside('.params [type=range]'), \
    nudge: by => (slider().stepUp(by), slider().dispatchEvent(new Event('input'))), \
    dimmed: () => inside('.root').matches('.changed'), \
    pressed: () => [...document.querySelectorAll('[aria-pressed=true]')].map(it => it.id).join(), \
    parts: () => [...figure.shadowRoot.querySelectorAll('bivalent-figure')] })";

const PROSE: &str = "<p><a id=fast href='fig:?lat=0.02s'>Fast</a> or <a id=slow href='fig:?lat=200ms'>slow</a>.</p>";

const ITEMS: &str = "<li data-t=1>One<li data-t=2 data-src='cap?v=2&n=3'>Two";

/// Opens a figure of the store, and takes steps: each is an action and the condition that follows.
fn follow(attributes: &str, children: &str, steps: &[(&str, &str)]) -> Browser {
    let page = format!(
        "{PROSE}<bivalent-figure src='cap?{STORE}&ev=ic1-1@1,ic2-0@1.1&t=1.2' params=lat {attributes}>\
         <span slot=caption>The read is fresh.</span>{children}</bivalent-figure><ol id=prose>{ITEMS}</ol>"
    );
    let browser = open_in_column(Screen::DESKTOP, &page);
    eval_on_figure(&browser, HELPERS);
    for (action, condition) in steps {
        step(&browser, action, condition);
    }
    browser
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_change_dims_the_caption_until_the_authors_run_is_back() {
    let steps = [
        ("0", "pressed() === 'fast' && seconds(figure) === 1.2"),
        ("window.height = figure.offsetHeight, figure.seek(1)", "seconds(figure) === 1"),
        ("0", "!dimmed() && !shown('.reset').length"),
        ("nudge(1)", "figure.figure.plain.includes('lat=40ms') && dimmed() && !pressed()"),
        ("0", "shown('.reset').length && figure.offsetHeight === height"),
        ("nudge(-1)", "!dimmed() && pressed() === 'fast'"),
        ("slow.click()", "dimmed() && pressed() === 'slow'"),
        ("figure.names = 'A:Oslo', await figure.start()", "dimmed()"),
        ("0", "shown('.foot-end')[0].textContent.includes('The caption describes')"),
        ("inside('.reset').focus(), inside('.reset').click()", "!dimmed() && pressed() === 'fast'"),
        ("0", "seconds(figure) === 1.2 && figure.shadowRoot.activeElement === shown('.reset')[0]"),
        ("slider().focus()", "!shown('.reset').length"),
        ("slow.click()", "dimmed()"),
    ];
    for kind in ["bare", "view=cluster"] {
        let browser = follow(&format!("{kind} ranges=lat:20..200/20"), "", &steps);
        assert_eq!(browser.accessibility_violations(), [""; 0]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_invalid_range_is_reported_and_ignored() {
    let steps = [
        ("0", "shown('.notice')[0]?.textContent.includes('20ms is outside')"),
        ("figure.ranges = 'lat:10..50/10'", "!shown('.notice').length"),
        ("nudge(200)", "figure.link().includes('lat=50ms')"),
        ("figure.ranges = null, nudge(200)", "figure.link().includes('lat=500ms')"),
    ];
    follow("bare ranges=lat:50..200", "", &steps);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn reset_restores_both_runs_of_a_pair() {
    let steps = [
        ("0", "slow.ariaPressed && !pressed()"),
        ("slow.click()", "dimmed() && pressed() === 'slow'"),
        ("(parts()[1] ?? figure).shadowRoot.querySelector('.reset').click()", "!dimmed()"),
        ("0", "(parts()[1]?.link() ?? figure.figure.secondRun.link).includes('lat=90ms')"),
        ("fast.click()", "dimmed() && pressed() === 'fast'"),
    ];
    for kind in ["observer=B", ""] {
        follow(&format!("bare against='&lat=90ms' {kind}"), "", &steps);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_step_is_no_change_and_reset_returns_to_it() {
    let steps = [
        (
            "figure.steps ? prose.lastChild.click() : figure.figure.guide.next()",
            "seconds(figure) === 2",
        ),
        ("0", "figure.link().includes('n=3') && !dimmed()"),
        ("nudge(5)", "dimmed()"),
        ("inside('.reset').click()", "!dimmed() && seconds(figure) === 2"),
        ("0", "figure.link().includes('n=3') && !figure.link().includes('lat=')"),
    ];
    follow("", &format!("<ol slot=steps>{ITEMS}</ol>"), &steps);
    follow("steps=li", "", &steps);
}
