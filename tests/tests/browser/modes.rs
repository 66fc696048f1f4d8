//! The `modes` diagram: when replicas detect a partition, and which responses the clients receive.

use crate::reader::{Reader, strings};
use suite::browser::{Screen, Theme};

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn partitioned_replicas_enter_degraded_mode_after_their_timeout() {
    let reader = Reader::on_desktop("modes/?wait=1s&part=minority&at=1s&for=2s&len=6s");
    reader.pause();
    reader.seek(2.9);
    reader.wait_for_metric("changes to degraded mode", "Number(value) === 2");
    reader.press_named("Answer (AP)");
    reader.seek(6.0);
    reader.assert_no_errors("after a partition");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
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
