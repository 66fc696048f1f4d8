//! The history of a performed scenario, the end of a request, and the rate of a clock.

use crate::{error, met, performed};
use machine::Time;
use scenario::Reply;

#[test]
fn the_history_has_each_request_with_its_line_and_its_result() {
    let run = performed(
        "pacelc?db=etcd&stored=on; partition C; Al writes tea at A; Al reads y at B; Bo reads at C",
    );
    let rows = run
        .history
        .iter()
        .map(|it| (it.line, it.client_name.as_str(), it.server.0, it.key, it.value, it.reply));
    let expected = [
        (None, "Al", 0, 0, Some(1), Some(Reply::Written)),
        (Some(3), "Al", 0, 0, Some(2), Some(Reply::Written)),
        (Some(4), "Al", 1, 1, None, Some(Reply::Read(0))),
        (Some(5), "Bo", 2, 0, None, None),
    ];
    assert_eq!(rows.collect::<Vec<_>>(), expected);
    assert_eq!(run.final_values, [[2], [2], [1]]);
}

#[test]
fn the_history_lists_the_siblings_of_a_read() {
    let run = performed(
        "pacelc?db=riak; Al writes 1 at A; wait 0ms; Bo writes 2 at C; wait 2s; Al reads",
    );
    assert_eq!(run.history[2].reply, Some(Reply::Siblings));
    assert_eq!(run.history[2].siblings, [1, 2]);
}

#[test]
fn a_client_is_done_after_any_outcome() {
    for (settings, reply, seconds) in [
        ("db=etcd&etcd-read=serializable", Reply::Read(0), 0),
        ("store=log&n=3", Reply::Refused, 0),
        ("db=etcd", Reply::Unknown, 7),
        ("db=spanner", Reply::Unknown, 60),
    ] {
        let run = performed(&format!(
            "pacelc?{settings}; partition C; wait 5s; Al reads at C; until Al is done; until Al is done"
        ));
        let (read, end) = (&run.history[0], Time::us(run.compiled.lines[4].end_us));
        assert_eq!((read.reply, read.ended), (Some(reply), Some(end)), "{settings}");
        assert_eq!((end - read.invoked).as_us() / 1_000_000, seconds, "{settings}");
    }
    assert!(error("pacelc; until Al is done; Al reads").message.contains("not made a request"));
}

#[test]
fn a_fast_clock_lets_an_earlier_write_win() {
    for (rate, value) in [(100, 2), (110, 1)] {
        met(&format!(
            "pacelc?db=cassandra; the clock of A runs at {rate}%; wait 90s; Al writes 1 at A; \
             Bo writes 2 at B; Bo reads; expect Bo reads {value}"
        ));
    }
}
