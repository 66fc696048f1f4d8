//! The histories of `pacelc`: increasing values, and Spanner's commit wait.

use crate::helpers::{amount, intervene, run, status};
use figure::{Access, Figure, HistoryEvent, HistoryEventKind, VerdictStatus};
use machine::Time;

fn events(figure: &Figure, access: Access, kind: HistoryEventKind) -> Vec<HistoryEvent> {
    figure.history().into_iter().filter(|event| event.f == access && event.kind == kind).collect()
}

/// Returns the shortest time from the start of a write until an operation of this kind returned
/// its value.
fn earliest_return(figure: &Figure, access: Access) -> Time {
    let writes = events(figure, Access::Write, HistoryEventKind::Invoke);
    let delay = |returned: &HistoryEvent| {
        Some(returned.at - writes.iter().find(|write| write.value == returned.value)?.at)
    };
    events(figure, access, HistoryEventKind::Ok).iter().filter_map(delay).min().expect("a value")
}

#[test]
fn steady_traffic_writes_increasing_values_also_after_a_rewind() {
    let mut figure = run("pacelc?p=available&values=increasing&rate=40");
    figure.seek(Time::s(9));
    figure.apply_action(&intervene("xB")).expect("a crash");
    while figure.work(10_000) {}
    let writes = events(&figure, Access::Write, HistoryEventKind::Invoke);
    assert!(writes.len() > 300);
    assert!(writes.iter().zip(1..).all(|(write, rank)| write.value == Some(rank)));
}

#[test]
fn increasing_values_change_no_request_and_no_time() {
    for store in ["log", "dynamo", "cassandra-one", "cosmos", "kafka"] {
        let [by_client, increasing] = ["client", "increasing"].map(|values| {
            let history = run(&format!("pacelc?store={store}&values={values}")).history();
            Vec::from_iter(history.into_iter().map(|event| HistoryEvent { value: None, ..event }))
        });
        assert_eq!(by_client, increasing, "{store}");
    }
}

#[test]
fn spanner_reveals_a_write_only_after_twice_the_clock_uncertainty() {
    let spanner = run("pacelc?store=spanner&eps=50ms&rate=20&keys=1");
    let without_wait = run("pacelc?store=lease&rate=20&keys=1");
    for access in [Access::Write, Access::Read] {
        assert!(earliest_return(&spanner, access) > Time::ms(100), "{access:?}");
        assert!(earliest_return(&without_wait, access) < Time::ms(50), "{access:?}");
    }
    // The wait overlaps with replication, which takes more than 10 ms.
    assert!(earliest_return(&spanner, Access::Write) < Time::ms(102));
}

#[test]
fn spanner_stays_linearizable_and_waits_when_its_leader_changes() {
    for seed in 1..=4 {
        for faults in ["lead=iad", "crash=30&loss=5%&tries=3&timeout=300ms"] {
            let link = format!("pacelc?store=spanner&eps=100ms&rate=20&{faults}&seed={seed}");
            let figure = run(&link);
            assert!(amount(&figure, "writes") > 20.0, "{link}");
            for verdict in ["linearizable", "no-lost-write"] {
                assert_eq!(status(&figure.report(), verdict), VerdictStatus::Holds, "{link}");
            }
            for access in [Access::Write, Access::Read] {
                assert!(earliest_return(&figure, access) > Time::ms(200), "{link}");
            }
        }
    }
}
