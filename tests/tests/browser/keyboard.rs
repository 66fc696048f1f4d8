//! Operating a figure with the keyboard alone.

use crate::reader::Reader;
use suite::browser::key;

/// Presses Tab until what has the focus is called so.
fn tabs_to(reader: &Reader, words: &str) {
    for _ in 0..80 {
        reader.press(key::TAB);
        let script = "const el = document.activeElement; \
                      return (el.ariaLabel ?? el.labels?.[0]?.innerText ?? el.innerText).trim()";
        let name = reader.run(script, &[]);
        if name.as_str().is_some_and(|name| name.starts_with(words)) {
            return;
        }
    }
    panic!("Tab does not lead to {words}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn keys_alone_cut_the_network_and_follow_what_it_does() {
    let reader = Reader::at_a_desk("cap/?part=none");
    // A page opens with its sections folded, so their controls are not in the way of Tab.
    reader.run("for (const el of document.querySelectorAll('.section')) el.open = false", &[]);
    reader.wait_for("the picture's buttons", "return document.querySelector('.hits button')");
    reader.press(key::SPACE);
    reader.wait_for("a pause", "return document.querySelector('.play').ariaLabel === 'Play'");
    reader.press(key::HOME);
    reader.sees(".time", "0.000 s");

    // A menu in the picture: Tab, Enter, an arrow, Enter.
    tabs_to(&reader, "Replica E");
    reader.press(key::ENTER);
    reader.sees(".menu", "Crash E");
    reader.press(key::DOWN);
    reader.press(key::ENTER);
    assert_eq!(reader.deeds(), ["pause E"]);
    // The action has started playback.
    reader.goes_to(0.0);

    // The scrubber moves by a fiftieth of the run; keys of the figure part and heal.
    tabs_to(&reader, "Time in the run");
    for _ in 0..7 {
        reader.press(key::RIGHT);
    }
    reader.sees(".time", "0.560 s");
    reader.press('p');
    assert_eq!(reader.deeds(), ["pause E", "partition D and E from the others"]);
    reader.goes_to(0.56);
    reader.press('h');
    assert_eq!(reader.deeds()[2], "heal the partition");

    // Named moments and speed.
    reader.pauses();
    reader.press('.');
    reader.press(key::HOME);
    reader.sees(".time", "0.000 s");
    reader.press('.');
    reader.sees(".say", "0.560 s:");
    reader.press(']');
    reader.sees(".say", "Speed 1/5");

    // Tab leads to the list of what was done, and Enter takes it back.
    tabs_to(&reader, "Undo: heal the partition");
    reader.press(key::ENTER);
    assert_eq!(reader.deeds().len(), 2);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_help_lists_the_keys_and_the_focus_returns() {
    let reader = Reader::at_a_desk("cap/?t=0.5");
    reader.press('?');
    reader.sees("dialog", "Play or pause");
    reader.sees("dialog", "Partition D and E from the others");
    reader.finds_nothing_wrong("with the help open");
    reader.press(key::ESCAPE);
    reader.wait_for("no dialog", "return !document.querySelector('dialog')");

    // Those whose software types single keys can switch them off.
    reader.press('?');
    reader.press_named("Enable single-key shortcuts");
    reader.press(key::ESCAPE);
    reader.press('p');
    assert_eq!(reader.deeds(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_picture_can_be_read_in_words() {
    let reader = Reader::at_a_desk("cap/?t=2.4");
    reader.press_named("The picture as a table");
    reader.sees(".alternative caption", "The cluster at 2.4");
    assert_eq!(reader.count(".alternative tbody tr"), 8);
    assert_eq!(reader.count(".alternative th:empty"), 0, "a head without words");
    reader.finds_nothing_wrong("with the table open");
    reader.goes_to(0.0);
    reader.sees(".alternative caption", "The cluster at 0");
    // A step reports the event that it has reached.
    reader.goes_to(1.5);
    reader.press_named("Step forward one event");
    reader.wait_for("a line", "return document.querySelector('.say').textContent.length > 5");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_matrix_is_one_stop_and_arrows_lead_through_it() {
    let reader = Reader::at_a_desk("partitions/?t=2&view=all");
    let stops = "const cells = [...document.querySelectorAll('.hits button')].filter(el => el.others?.length > 12); \
                 return cells.length > 12 && cells.filter(el => el.tabIndex === 0).length === 1";
    reader.wait_for("one stop of many", stops);
    let name = "return document.activeElement.ariaLabel";
    reader.run("[...document.querySelectorAll('.hits button')].find(el => el.others?.length > 12 && !el.tabIndex).focus()", &[]);
    let first = reader.run(name, &[]);
    reader.press(key::RIGHT);
    let next = reader.run(name, &[]);
    assert_ne!(first, next, "an arrow leads on");
    reader.press(key::LEFT);
    assert_eq!(reader.run(name, &[]), first, "and back");
    reader.wait_for("one stop of many", stops);
}
