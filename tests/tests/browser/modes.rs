//! The `modes` diagram: the controls of the busy server.

use crate::reader::{Reader, strings};
use suite::browser::{Screen, Theme};

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_value_with_a_long_unit_is_not_clipped() {
    for screen in [Screen::DESKTOP, Screen::PHONE] {
        let reader = Reader::new(screen, Theme::Light, "modes/?system=server&capacity=5000");
        let unclipped_values = "return [...document.querySelectorAll('.row.rate input[type=text]')]
            .filter((it) => it.checkVisibility() && it.scrollWidth <= it.clientWidth)
            .map((it) => it.value)";
        assert_eq!(
            strings(&reader.run(unclipped_values, &[])),
            ["280 requests/s", "5000 requests/s"]
        );
    }
}
