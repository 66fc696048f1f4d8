//! The version and the example of a first line.

use crate::sliders::{live, moved};
use crate::{error, link, met, replay};
use params::{ScenarioText, Version};
use scenario::stored_text;

const WRITE: &str = "Alice writes 2 at A";

#[test]
fn a_stored_text_gains_the_first_version_in_its_first_line() {
    for (line, stored) in [
        ("cap", "cap?v=1"),
        ("cap?", "cap?v=1"),
        ("cap?n=5", "cap?v=1&n=5"),
        ("cap # why v=2?", "cap?v=1 # why v=2?"),
        ("1. cap.", "1. cap?v=1."),
        ("\u{feff}# Why?\r\n\r\n- cap？n=5\r", "\u{feff}# Why?\r\n\r\n- cap？v=1&n=5\r"),
        ("https://example.org/cap/?n=5", "https://example.org/cap/?v=1&n=5"),
        ("cap?n=5&v=1", "cap?n=5&v=1"),
        ("cap?n=5＆v＝1", "cap?n=5＆v＝1"),
    ] {
        let text = stored_text(&format!("{line}\n{WRITE}\n"));
        assert_eq!(text, format!("{stored}\n{WRITE}\n"));
        assert_eq!(link(&text).version, Version::First, "{line}");
    }
    for text in ["", "# A comment\n", "cap?v=2\nAl reads"] {
        assert_eq!(stored_text(text), text);
    }
}

#[test]
fn a_first_line_has_no_example_unless_it_names_one() {
    let plain = link(&format!("cap; {WRITE}"));
    assert_eq!((plain.version, &plain.example), (Version::Second, &None));
    assert_eq!(plain, link(&format!("cap?example=none; {WRITE}")));
    assert_eq!(replay(&plain.to_string()).param_value("n").as_deref(), Some("5"));

    let named = link(&format!("cap?example=three-replicas&w=2; {WRITE}"));
    let figure = replay(&named.to_string());
    let values = ["n", "r", "w"].map(|id| figure.param_value(id).expect(id));
    assert_eq!(values, ["3", "1", "2"]);
    assert!(named.example.is_none() && !named.ev.contains('p'), "{named}");
    assert!(error(&format!("cap?example=nothing; {WRITE}")).message.contains("unknown example"));
}

#[test]
fn the_text_of_a_released_link_keeps_its_defaults_when_it_is_shared_again() {
    let text = format!("cap?n=5\n{WRITE}");
    let released = scenario::with_text(&met(&stored_text(&text)).link, &text).expect("a link");
    assert!(released.starts_with("cap?v=1&"), "{released}");
    let opened = replay(&released).opened().to_string();
    for address in [released, opened] {
        let mut figure = live(&address);
        for latency in ["30ms", "40ms"] {
            assert_eq!(moved(&mut figure, "lat", latency), None);
            assert_eq!(figure.param_value("copies").as_deref(), Some("3"));
            let shared = figure.permalink(false);
            assert_eq!(shared.version, Version::Second);
            assert_eq!(
                shared.scenario.as_ref().map(ScenarioText::as_str),
                Some(&*stored_text(&text))
            );
            figure = live(&shared.to_string());
        }
    }
}

#[test]
fn a_short_interval_of_the_first_version_survives_a_change() {
    let text = format!("cap?v=1&n=3&sync=2ms\n{WRITE}");
    let mut figure = live(&scenario::with_text(&met(&text).link, &text).expect("a link"));
    assert_eq!(moved(&mut figure, "lat", "30ms"), None);
    assert_eq!(figure.param_value("sync").as_deref(), Some("2ms"));
    assert_eq!(figure.link(false).version, Version::First);
}
