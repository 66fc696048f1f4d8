//! After a change of settings, the picture shows the events that the result speaks of.

use crate::first_screen::{SIZES, draw, main_texts, picture_problems};
use crate::helpers::{assert_none, opening};
use crate::resting::label_problems;
use figure::Figure;

/// Moves controls on a diagram's page, and returns the figure with the text of its legible picture.
fn changed(diagram: &str, changes: &[(&'static str, &str)]) -> (Figure, String) {
    let mut figure = opening(diagram);
    for &(id, value) in changes {
        crate::controls::apply(&mut figure, &(id, value.to_owned()));
    }
    assert_none(&[picture_problems(&mut figure, 0), label_problems(&mut figure)].concat());
    let text = main_texts(&mut figure).join(" ").replace('\u{a0}', " ");
    (figure, text)
}

#[test]
fn an_eventual_store_shows_the_value_that_it_has_returned() {
    let (figure, text) =
        changed("guarantees", &[("cache", "0ms"), ("store", "eventual"), ("lat", "200ms")]);
    let caption = figure.report().caption.expect("a caption").replace('\u{a0}', " ");
    assert!(caption.ends_with("x = 2, from the store."), "{caption}");
    assert!(text.contains("Store eventual 2"), "{text}");
}

#[test]
fn the_higher_token_reaches_the_storage_before_a_rejection() {
    for pause in ["1200ms", "1400ms", "2s"] {
        let (mut figure, text) = changed("evidence", &[("check", "storage"), ("pause", pause)]);
        // After the longest pause, the arrow of a write has brought the token.
        assert_eq!(text.contains("loads the data with token 2"), pause != "2s", "{text}");
        assert!(draw(&mut figure, 0, SIZES[2]).hits.iter().any(|hit| hit.symbol == "fenced"));
    }
}

#[test]
fn a_run_that_has_all_three_corners_is_not_called_impossible() {
    let (_, text) = changed("flp-triangle", &[("crashes", "1")]);
    assert!(text.contains("not guaranteed") && !text.contains("impossible"), "{text}");
    assert!(changed("flp-triangle", &[]).1.contains("all three: impossible"));

    let mut figure = crate::helpers::former_start("flp-triangle");
    assert!(main_texts(&mut figure).join(" ").contains("all three: impossible"));
    crate::controls::apply(&mut figure, &("crashes", "1".to_owned()));
    let text = main_texts(&mut figure).join(" ");
    assert!(text.contains("not guaranteed") && !text.contains("impossible"), "{text}");
}

#[test]
fn a_link_that_loses_some_messages_in_one_direction_is_degraded() {
    for (loss, kind) in [("34%", "degraded"), ("100%", "asymmetric")] {
        let (figure, _) = changed("partitions", &[("loss", loss)]);
        let caption = figure.text_alternative().caption;
        assert!(caption.contains(kind), "{caption}");
    }
}

#[test]
fn a_limit_that_does_not_apply_forces_no_choice() {
    for (loss, is_forced) in [("on", true), ("off", false)] {
        let (mut figure, text) = changed("layers", &[("async", "on"), ("loss", loss)]);
        assert_eq!(main_texts(&mut figure).iter().any(|it| it == "or"), is_forced);
        assert_eq!(text.contains("Not forced here"), !is_forced, "{text}");
    }
}

#[test]
fn the_search_of_the_frontier_stays_legible_with_all_designs_measured() {
    for changes in [[("store", "lease")], [("store", "one")], [("y", "lost")]] {
        let (mut figure, _) = changed("frontier", &changes);
        crate::helpers::finish(&mut figure);
        assert_none(&[picture_problems(&mut figure, 0), label_problems(&mut figure)].concat());
    }
}
