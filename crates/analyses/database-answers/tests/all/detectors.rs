//! The definitions of the anomalies and of availability, on small histories.

use database_answers::{Question, client_history, cut_off_outcome, find_anomaly};
use machine::{NodeId, Time};
use scenario::{Operation, Reply};

/// The time from which reads are final, and requests are "later".
const LATE: Time = Time::s(20);

/// Reads `CLIENT REQUEST START END`, with times in seconds. A request is `w1`, `r1`, or `r1+2` for
/// siblings. The suffix `?` makes its outcome unknown, and `!` refuses it. `y` selects another key.
fn operation(text: &str) -> Operation {
    let words: Vec<_> = text.split_whitespace().collect();
    let (request, time) = (words[1], |index: usize| Time::s(words[index].parse().unwrap()));
    let values: Vec<_> = request.chars().filter_map(|it| it.to_digit(10)).collect();
    let value = request.starts_with('w').then(|| values[0]);
    let reply = match values[..] {
        _ if request.ends_with('?') => Reply::Unknown,
        _ if request.ends_with('!') => Reply::Refused,
        _ if value.is_some() => Reply::Written,
        [only] => Reply::Read(only),
        _ => Reply::Siblings,
    };
    Operation {
        client: NodeId(words[0].as_bytes()[0] - b'a'),
        client_name: words[0].to_owned(),
        server: NodeId(0),
        key: request.contains('y').into(),
        value,
        invoked: time(2),
        ended: Some(time(3)),
        reply: Some(reply),
        siblings: values,
        line: None,
    }
}

fn history(text: &str) -> consistency::History<consistency::RegisterOp> {
    client_history(&text.split(',').map(operation).collect::<Vec<_>>())
}

fn anomalies(text: &str) -> String {
    let found = Question::ANOMALIES
        .into_iter()
        .filter(|it| find_anomaly(*it, &history(text), Some(LATE)).is_some());
    found.map(Question::id).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_write_is_lost_only_if_every_final_read_is_older() {
    assert_eq!(anomalies("a w1 0 1, a w2 2 3, b r1 20 21"), "lost-write stale-read");
    assert_eq!(anomalies("a w1 0 1, b r0 20 21"), "lost-write stale-read");
    assert_eq!(anomalies("a w1 0 1, b r0 20 21, b r1 22 23"), "stale-read");
    assert_eq!(anomalies("a w1 0 1, b r0 5 6"), "stale-read");
    assert_eq!(anomalies("a w1 0 1, b r? 20 21, b r0y 22 23"), "");
}

#[test]
fn a_concurrent_or_later_write_may_replace_a_write() {
    assert_eq!(anomalies("a w1 0 3, b w2 2 4, c r2 5 6, c r1 20 21"), "");
    assert_eq!(anomalies("a w1 0 1, c r1 2 3, b w2 4 5, c r2 20 21"), "");
}

#[test]
fn a_write_with_an_unknown_outcome_may_take_effect_late_or_never() {
    assert_eq!(anomalies("a w1 0 1, a w2? 2 3, a r1 20 21"), "");
    assert_eq!(anomalies("a w1? 0 1, a w2 2 3, a r1 20 21"), "");
    assert_eq!(anomalies("a w1? 0 1, b r1 2 3, a w2 4 5, b r1 20 21"), "lost-write stale-read");
}

#[test]
fn a_read_is_undone_whether_or_not_its_write_was_confirmed() {
    assert_eq!(anomalies("a w1 0 1, a w2? 2 9, b r2 3 4, b r1 20 21"), "undone-read");
    assert_eq!(anomalies("a w1! 0 1, b r1 3 4, b r0 20 21"), "undone-read");
    assert_eq!(anomalies("a w1 0 1, b r1 3 4, b r0 20 21"), "lost-write stale-read undone-read");
    assert_eq!(anomalies("a w1? 0 1, b r1 3 4, b r0 5 6, b r1 20 21"), "");
}

#[test]
fn a_read_must_follow_the_confirmation_to_miss_a_write() {
    assert_eq!(anomalies("a w1 0 2, b r0 1 3"), "");
    assert_eq!(anomalies("a w1 0 2, a r0 2 3"), "stale-read own-write");
    assert_eq!(anomalies("a w1 0 1, b w2 2 3, a r1 4 5"), "stale-read");
}

#[test]
fn a_read_has_seen_all_its_siblings() {
    assert_eq!(anomalies("a w1 0 1, b w2 2 3, b r2+1 20 21"), "");
    assert_eq!(anomalies("a w1 0 1, b w2 2 3, a w3 4 5, b r1+2 20 21"), "lost-write stale-read");
}

#[test]
fn reads_and_writes_have_their_own_availability() {
    let outcome = |text| cut_off_outcome(history(text).ops(), LATE);
    assert_eq!(outcome("a r0 0 1, b w1? 1 5, a r0 20 21, b w2! 21 22"), "reads=works writes=no");
    assert_eq!(
        outcome("a r? 0 1, b w1 1 2, a r1 20 21, b w2? 21 22"),
        "reads=delayed writes=briefly"
    );
    assert_eq!(outcome("a r0 0 9, b w1 1 2, a r1 20 21, b w2 21 22"), "reads=delayed writes=works");
}
