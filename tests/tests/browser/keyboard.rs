//! Operating a figure with the keyboard alone.

use crate::reader::Reader;
use suite::browser::key;

/// Presses Tab until the name of the focused element starts with `prefix`.
fn tab_to(reader: &Reader, prefix: &str) {
    for _ in 0..80 {
        reader.press(key::TAB);
        let script = "const el = document.activeElement; \
                      return (el.ariaLabel ?? el.labels?.[0]?.innerText ?? el.innerText).trim()";
        let name = reader.run(script, &[]);
        if name.as_str().is_some_and(|name| name.starts_with(prefix)) {
            return;
        }
    }
    panic!("Tab does not lead to {prefix}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_keyboard_controls_interventions_and_playback() {
    let reader = Reader::on_desktop("cap/?part=none");
    // A page opens with its sections folded, so their controls are not in the way of Tab.
    reader.run("for (const el of document.querySelectorAll('.section')) el.open = false", &[]);
    reader.wait_for_targets();
    reader.press(key::SPACE);
    reader.wait_for("a pause", "return document.querySelector('.play').ariaLabel === 'Play'");
    reader.press(key::HOME);
    reader.wait_for_time("0.000 s");

    // Choose the second item of a replica's menu.
    tab_to(&reader, "Replica E");
    reader.press(key::ENTER);
    reader.wait_for_text(".menu", "Crash E");
    reader.press(key::DOWN);
    reader.press(key::ENTER);
    assert_eq!(reader.interventions(), ["pause E"]);
    // The action has started playback.
    reader.seek(0.0);

    // An arrow key moves the playhead by 1/50 of the track. P partitions the network and H heals it.
    tab_to(&reader, "Time in the run");
    for _ in 0..7 {
        reader.press(key::RIGHT);
    }
    let is_moved = "const { value, min, max } = document.querySelector('.track input'); \
                    return Math.abs((value - min) / (max - min) - 7 / 50) < 0.005";
    reader.wait_for("seven steps", is_moved);
    reader.seek(0.56);
    reader.press('p');
    assert_eq!(reader.interventions(), ["pause E", "partition D and E from the others"]);
    reader.seek(0.8);
    reader.press('h');
    assert_eq!(reader.interventions()[2], "heal the partition");

    // A full stop jumps to the next named moment, and a bracket changes the speed.
    reader.pause();
    reader.press('.');
    reader.press(key::HOME);
    reader.wait_for_time("0.000 s");
    reader.press('.');
    reader.wait_for_text(".say", "0.560 s:");
    reader.press(']');
    reader.wait_for_text(".say", "Speed 1/5");

    // The list of interventions is reachable with Tab, and Enter undoes an intervention.
    tab_to(&reader, "Undo: heal the partition");
    reader.press(key::ENTER);
    assert_eq!(reader.interventions().len(), 2);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_help_lists_the_keys_and_the_focus_returns() {
    let reader = Reader::on_desktop("cap/?t=0.5");
    reader.press('?');
    reader.wait_for_text("dialog", "Play or pause");
    reader.wait_for_text("dialog", "Partition D and E from the others");
    reader.assert_no_errors("with the help open");
    reader.press(key::ESCAPE);
    reader.wait_for("no dialog", "return !document.querySelector('dialog')");

    // Shortcuts can be disabled, because assistive software may type single keys.
    reader.press('?');
    reader.press_named("Enable single-key shortcuts");
    reader.press(key::ESCAPE);
    reader.press('p');
    assert_eq!(reader.interventions(), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_picture_has_a_text_alternative() {
    let reader = Reader::on_desktop("cap/?t=2.4");
    reader.press_named("The picture as a table");
    reader.wait_for_text(".alternative caption", "The cluster at 2.4");
    assert_eq!(reader.count(".alternative tbody tr"), 8);
    assert_eq!(reader.count(".alternative th:empty"), 0, "a header cell is empty");
    reader.assert_no_errors("with the table open");
    reader.seek(0.0);
    reader.wait_for_text(".alternative caption", "The cluster at 0");
    // A step reports the event that it has reached.
    reader.seek(1.5);
    reader.press_named("Step forward one event");
    reader.wait_for("a line", "return document.querySelector('.say').textContent.length > 5");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_matrix_is_one_tab_stop_with_arrow_key_navigation() {
    let reader = Reader::on_desktop("partitions/?t=2&view=matrix");
    let has_one_tab_stop = "const cells = [...document.querySelectorAll('.hits button')].filter(el => el.others?.length > 12); \
                 return cells.length > 12 && cells.filter(el => el.tabIndex === 0).length === 1";
    reader.wait_for("a single tab stop", has_one_tab_stop);
    let name = "return document.activeElement.ariaLabel";
    reader.run("[...document.querySelectorAll('.hits button')].find(el => el.others?.length > 12 && !el.tabIndex).focus()", &[]);
    let first = reader.run(name, &[]);
    reader.press(key::RIGHT);
    let next = reader.run(name, &[]);
    assert_ne!(first, next, "the right arrow moves the focus");
    reader.press(key::LEFT);
    assert_eq!(reader.run(name, &[]), first, "the left arrow moves the focus back");
    reader.wait_for("a single tab stop", has_one_tab_stop);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_first_tab_stop_skips_to_the_controls() {
    let reader = Reader::without_motion("cap/");
    reader.wait_for_targets();
    reader.press(key::TAB);
    assert_eq!(reader.text(":focus"), "Skip to the figure's controls");
    reader.press(key::ENTER);
    assert_eq!(reader.count(".play:focus"), 1);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_replicas_name_labels_its_version() {
    let reader = Reader::without_motion("cap/");
    reader.open_page("cap/");
    let name = "document.querySelector('.hits [aria-label^=\"Replica A\"]')?.ariaLabel";
    reader.wait_for("the version", &format!("return {name}?.includes('x=2, version A2')"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn shortcuts_work_with_other_keyboard_layouts() {
    let reader = Reader::without_motion("cap/?mode=cp&part=none&t=1");
    let press = |event: &str| {
        let event = format!("new KeyboardEvent('keydown', {{ {event}, bubbles: true }})");
        reader.run(&format!("document.body.dispatchEvent({event})"), &[]);
    };
    // The first key is Russian, and the second has Caps Lock.
    for undo in ["я", "Z"] {
        press("key: 'з', code: 'KeyP'");
        assert_eq!(reader.interventions().len(), 1);
        press(&format!("key: '{undo}', code: 'KeyZ', ctrlKey: true"));
        assert_eq!(reader.count(".deeds li"), 0);
    }
    press("key: ']', code: 'Digit9', ctrlKey: true, altKey: true");
    reader.wait_for(
        "another speed",
        "return /Speed \\S*\\d/.test(document.querySelector('.figure').textContent)",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_legend_dialog_has_only_the_symbols_of_the_picture() {
    for (page, has_leader) in [("cap/", false), ("cap/?mode=cp&t=0.9", true)] {
        let reader = Reader::without_motion(page);
        reader.press_named("Legend and keyboard shortcuts");
        reader.wait_for_text("dialog .legend", "replica");
        assert_eq!(reader.text("dialog .legend").contains("leader"), has_leader, "{page}");
    }
}
