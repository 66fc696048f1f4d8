//! No control moves by itself while a page loads, a run plays or the mouse button is down, so a
//! click lands where it is aimed.

use crate::reader::{Reader, strings};
use sampling::cases;
use suite::browser::{Browser, Capability, Screen, Theme};
use suite::site;

/// Moves the time slider to seven moments from the start of the run to its end, and waits until
/// each is shown.
const SCRUB: &str = "const [range] = findAll('.track input'); \
    for (let part = 0; part <= 6; part++) { \
      range.value = (range.min * (6 - part) + range.max * part) / 6; \
      range.dispatchEvent(new Event('input')); \
      for (const frame of [1, 2, 3]) await new Promise(requestAnimationFrame); \
    }";

/// The pages without a diagram's notes, each with a selector for its last part to load.
const OTHER_PAGES: [(&str, &str); 4] = [
    ("check/", ".findings section"),
    ("compare/", ".alternative"),
    ("cap/?embed", ".alternative"),
    ("incidents/github-2018/", ".caption.authored"),
];

fn assert_no_control_moves(screen: Screen, offset: usize) {
    if !Capability::EarlyScripts.is_supported() {
        return;
    }
    let browser = Browser::start(screen, Theme::Light);
    browser.before_each_page(include_str!("layout.js"));
    // The glossary marks its terms last. The front page's notes have none.
    let last_to_load = |page: &str| if page.is_empty() { ".term" } else { "main:has(.try) .term" };
    let diagrams = site::pages().into_iter().map(|page| (page.clone(), last_to_load(&page)));
    let others = OTHER_PAGES.map(|(page, last_to_load)| (page.to_owned(), last_to_load));
    let mut shifts = Vec::new();
    for (page, last_to_load) in cases(diagrams.chain(others), offset) {
        browser.open(&format!("{}{page}", site::url()));
        browser.wait_for(
            &format!("{last_to_load} in /{page}"),
            &format!("return findAll('{last_to_load}').length > 0"),
        );
        browser.run_async(SCRUB, &[]);
        let moved = strings(&browser.run("return shifts", &[]));
        shifts.extend(moved.iter().take(3).map(|shift| format!("/{page}: {shift}")));
    }
    assert_eq!(shifts, [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn no_control_moves_on_a_desktop() {
    assert_no_control_moves(Screen::DESKTOP, 3);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn no_control_moves_on_a_phone() {
    assert_no_control_moves(Screen::PHONE, 0);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn one_click_toggles_a_switch_after_typing_in_the_field_above_it() {
    let reader = Reader::on_desktop("partitions/?t=1");
    reader.wait_for("the help texts", "return document.querySelector('[id$=-help]')?.textContent");
    let script = "const row = [...document.querySelectorAll('.row.switch')].find(el => el.checkVisibility()); \
                  row.querySelector('input').id = 'aimed-at'; \
                  const field = [...document.querySelectorAll('.row input[type=text]')] \
                    .findLast(el => el.checkVisibility() && el.compareDocumentPosition(row) & 4); \
                  field.id = 'typed'; return row.querySelector('input').checked";
    let mut is_checked = reader.run(script, &[]) == true;
    // An invalid value inserts an error message between the field and the switch.
    for typed in ["", "soon"] {
        reader.click("#typed");
        reader.type_into("#typed", typed);
        reader.click("#aimed-at");
        is_checked = !is_checked;
        let script = format!("return document.querySelector('#aimed-at').checked === {is_checked}");
        reader.wait_for(&format!("the switch after {typed:?}"), &script);
    }
    reader.wait_for_text(".error", "it stays");
}
