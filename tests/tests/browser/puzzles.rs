//! The four puzzles of `bivalence`, which the reader paints by mouse, by keyboard and by touch.

use crate::reader::Reader;
use suite::browser::{BrowserConfig, Screen, Theme, key};

/// Each puzzle, with a painting and the painting after a click on its first free cell.
const PUZZLES: [(&str, &str, &str); 4] = [
    ("exchange", "00", "10"),
    ("one-round", "00000", "10000"),
    ("starts", "01", "11"),
    ("column", "011", "111"),
];

/// The button of the first free cell.
const CELL: &str = ".hits button";

/// Waits until the link's present painting is `cells`.
fn wait_for_painting(reader: &Reader, cells: &str) {
    let script = format!(
        "return new URLSearchParams(location.search).get('paint')?.split(',').at(-1) === {cells:?}"
    );
    reader.wait_for(&format!("the painting {cells}"), &script);
    assert_eq!(reader.count(".menu:popover-open"), 0, "a menu has opened");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_click_a_tap_and_a_key_each_paint_a_cell_at_once() {
    for screen in [Screen::DESKTOP, Screen::PHONE] {
        let reader = Reader::blank(&BrowserConfig::new(screen, Theme::Light));
        for (proof, before, after) in PUZZLES {
            let link = format!("bivalence/?proof={proof}&paint={before}&view=why");
            reader.open_run(&link);
            reader.wait_for_targets();
            let has_no_menus = "return document.querySelector('.area .objects').hidden";
            reader.wait_for("the list of objects to disappear", has_no_menus);
            assert_eq!(reader.count(".hits [aria-haspopup]"), 0, "{proof}");
            let picture = reader.picture_hash();
            if screen.touch {
                reader.tap(CELL);
            } else {
                reader.click(CELL);
            }
            wait_for_painting(&reader, after);
            reader.wait_for_picture_change(&picture);
            reader.assert_no_errors(proof);
            if screen.touch {
                continue;
            }
            for key in [key::ENTER, key::SPACE] {
                reader.open_run(&link);
                reader.wait_for_targets();
                reader.run(&format!("document.querySelector({CELL:?}).focus()"), &[]);
                reader.press(key);
                wait_for_painting(&reader, after);
                assert_eq!(reader.count(".hits button:first-child:focus"), 1, "{proof}");
            }
        }
    }
}
