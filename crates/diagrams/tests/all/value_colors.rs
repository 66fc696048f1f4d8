//! The values whose colours a caption repeats.

use crate::helpers::open;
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
