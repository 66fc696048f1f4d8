//! A control does not move between the press and the release of the pointer.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn one_click_is_enough_after_typing() {
    let reader = Reader::at_a_desk("partitions/?t=1&view=all");
    reader.wait_for("the helps", "return document.querySelector('[id$=-help]')?.textContent");
    let script = "const row = [...document.querySelectorAll('.row.switch')].find(el => el.checkVisibility()); \
                  row.querySelector('input').id = 'aimed-at'; \
                  const field = [...document.querySelectorAll('.row input[type=text]')] \
                    .findLast(el => el.checkVisibility() && el.compareDocumentPosition(row) & 4); \
                  field.id = 'typed'; return row.querySelector('input').checked";
    let mut on = reader.run(script, &[]) == true;
    // What is refused adds a line between the two.
    for typed in ["", "soon"] {
        reader.click("#typed");
        reader.type_into("#typed", typed);
        reader.click("#aimed-at");
        on = !on;
        let script = format!("return document.querySelector('#aimed-at').checked === {on}");
        reader.wait_for(&format!("the switch after {typed:?}"), &script);
    }
    reader.sees(".error", "it stays");
}
