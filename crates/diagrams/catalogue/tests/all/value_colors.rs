//! The values whose colours a caption repeats.

use crate::helpers::open;
use crate::lessons;
use figure::ValueRole::{Newest, Stale};
use machine::Time;

#[test]
fn the_newest_value_and_a_stale_read_are_reported_by_their_own_names() {
    let example = lessons::of("cap").first_example();
    let mut figure = open(&format!("{}&names=x:price", example.link));
    while figure.work(10_000) {}
    let mut values_at = |at| {
        figure.seek(at);
        figure.report().values.into_iter().map(|it| (it.text, it.role)).collect::<Vec<_>>()
    };
    assert_eq!(values_at(Time::ZERO), []);
    let expected = [("price = 2".to_owned(), Newest), ("price = 1".to_owned(), Stale)];
    assert_eq!(values_at(example.at), expected);
}

/// Returns the coloured values of a diagram's first example at a time.
fn values(id: &str, ms: u64) -> Vec<(String, figure::ValueRole)> {
    let mut figure = open(&lessons::of(id).first_example().link);
    while figure.work(10_000) {}
    figure.seek(Time::ms(ms));
    figure.report().values.into_iter().map(|it| (it.text, it.role)).collect()
}

#[test]
fn a_late_write_is_red_and_a_write_that_is_not_stored_has_no_colour() {
    assert_eq!(values("evidence", 1_650), []);
    assert_eq!(values("evidence", 2_700), [("x = 2".to_owned(), Newest)]);
    let expected = [("x = 2".to_owned(), Newest), ("x = 1".to_owned(), Stale)];
    assert_eq!(values("evidence", 3_400), expected);
}

#[test]
fn the_replicas_of_the_operating_modes_report_their_newest_value() {
    assert_eq!(values("modes", 1_790), [("x = 2".to_owned(), Newest)]);
}
