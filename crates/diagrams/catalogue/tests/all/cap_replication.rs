//! Batching, snapshots and comparisons of Merkle trees in the CAP diagram.

use crate::agreeing_texts::picture;
use crate::helpers::{amount, metric_text, run, status, violated};
use crate::lessons;
use figure::{Figure, TraceKind, VerdictStatus};
use machine::Time;

fn example(id: &str) -> &'static str {
    &lessons::of("cap").example(id).expect(id).link
}

/// Lists the contents of the sketch's messages between replicas, from a time on.
fn messages(figure: &Figure, from: Time) -> Vec<String> {
    let sketch = &figure.sheet().expect("a sketch").runs[0].1;
    let shown = sketch
        .messages
        .iter()
        .filter(|it| it.sent >= from && it.from.max(it.to) < sketch.node_count());
    shown.map(|it| it.contents.clone()).collect()
}

#[test]
fn one_batch_of_eight_writes_needs_four_appends_and_four_replies() {
    let writes = (1..=8).map(|client| format!("ic{client}-1@1")).collect::<Vec<_>>().join(",");
    let link = format!("cap?mode=cp&clients=8&part=none&pace=manual&jitter=0&len=2s&ev={writes}");
    let (plain, batched) = (run(&link), run(&format!("{link}&flush=30ms")));
    assert_eq!(metric_text(&plain.report(), "appends-per-write"), "4.00");
    assert_eq!(metric_text(&batched.report(), "appends-per-write"), "0.50");
    let mut sent = Vec::new();
    batched.trace(&mut |it| sent.extend((it.kind == TraceKind::Sent).then(|| it.clone())));
    // Later replies answer heartbeats.
    let reply = sent.iter().find(|it| it.text.ends_with("up to entry 9")).expect("a reply").at;
    let early = sent.iter().filter(|it| it.at <= reply);
    let count = |text| early.clone().filter(|it| it.text.contains(text)).count();
    assert_eq!([count("append from entry 2"), count("up to entry 9")], [4, 4]);
}

/// The writes are 10 ms apart. Heartbeats and their replies must not release a batch early.
#[test]
fn the_first_write_waits_for_the_whole_delay_even_if_no_other_joins_it() {
    for (flush, expected) in [
        ("0", ["2.00", "44"]),
        ("5ms", ["2.00", "49"]),
        ("15ms", ["1.33", "59"]),
        ("200ms", ["0.67", "244"]),
    ] {
        let report = run(&example("batching").replace("30ms", flush)).report();
        assert_eq!(
            ["appends-per-write", "first-write"].map(|id| metric_text(&report, id)),
            expected
        );
    }
}

#[test]
fn the_reply_to_one_batch_does_not_release_the_next() {
    let link = example("batching").replace("@0.61", "@0.66").replace("@0.62", "@0.68");
    assert_eq!(metric_text(&run(&link).report(), "appends-per-write"), "1.33");
}

#[test]
fn a_crash_loses_only_unacknowledged_writes_of_an_open_batch() {
    let figure = run(&format!("{},xA@0.625", example("batching")));
    assert!(amount(&figure, "writes") < 1.0);
    assert_eq!(violated(&figure), [""; 0]);
}

#[test]
fn a_timeout_in_an_open_batch_is_not_blamed_on_the_followers() {
    let figure = run(&example("batching").replace("30ms", "200ms&timeout=100ms&tries=1"));
    let reason = figure.reason().expect("a reason").text;
    assert!(reason.ends_with("A was still holding the write in a batch."), "{reason}");
}

#[test]
fn only_a_follower_behind_the_compacted_log_installs_a_snapshot() {
    for (crash, installs) in [("xC@0.5", true), ("xC@1.45", false)] {
        let mut figure = run(&example("snapshot").replace("xC@0.5", crash));
        assert_eq!(picture(&mut figure, "logs").contains("snapshot"), installs);
        assert_eq!(figure.narration().cues.iter().any(|it| it.text.contains("snapshot")), installs);
    }
}

#[test]
fn the_sequence_shows_only_the_comparison_that_repairs_a_replica() {
    let sent = messages(&run(example("merkle")), Time::s(1));
    assert_eq!(sent, ["root hash", "branch hashes", "leaf hashes", "repair: 1"]);
    let without = run(&format!("{}&sync=0", example("merkle")));
    assert_ne!(status(&without.report(), "converged"), VerdictStatus::Holds);
    assert_eq!(messages(&without, Time::s(1)), [""; 0]);
}

#[test]
fn a_single_write_has_a_result_in_every_store() {
    for (store, title) in [
        ("mode=cp&n=3", "2.00 appends per write"),
        ("mode=cp&nodes=1", "1 write acknowledged"),
        ("n=3", "1 write acknowledged"),
    ] {
        let result =
            run(&format!("cap?{store}&part=none&pace=manual&ev=ic1-1@1")).report().headline;
        assert_eq!(result.title, title, "{store}");
        assert!(result.sentence.contains("The first write took"), "{}", result.sentence);
    }
}

#[test]
fn a_run_without_reads_reports_its_latest_write_before_its_end() {
    let title_at = |link: &str, ms| {
        let mut figure = run(link);
        figure.seek(Time::ms(ms));
        figure.report().headline.title
    };
    let hang = "cap?mode=cp&n=3&pace=manual&part=none&jitter=0&tries=1&timeout=60s&checkquorum=off\
                &elections=manual&homes=A&len=9s&ev=tA@0.47,qAB@0.6,qAC@0.6,ic1-1@0.6,uAB@7.6,uAC@7.6";
    assert_eq!(title_at(hang, 4000), "A write is still waiting");
    let title = title_at(hang, 8000);
    assert!(title.starts_with("The write took 7"), "{title}");
    assert_eq!(title_at(&format!("{hang},ic1-0@8.5"), 8000), "Waiting for a read");
}

const RAFT: &str = "cap?mode=cp&n=3&pace=manual&part=none&jitter=0&values=ordered&tries=1&timeout=60s&elections=manual&homes=A.B&len=1s";

#[test]
fn a_deposed_leader_is_the_result_of_its_run() {
    for (events, title, sentence) in [
        (
            "pA@0.57,ic1-1@0.59,tB@0.622,ic2-1@0.722",
            "Write stuck at an old leader",
            "Client 1's write is still waiting after 410 ms. It went to A, but B has become the leader.",
        ),
        (
            "pA@0.87,ic1-1@0.89,tB@0.9,ic2-1@0.95",
            "Two leaders",
            "A still leads term 1, but B leads term 2. Client 1's write is still waiting after 110 ms.",
        ),
    ] {
        let figure = run(&format!("{RAFT}&ev=tA@0.47,{events}"));
        let result = figure.report().headline;
        assert_eq!((&*result.title, &*result.sentence.replace('\u{a0}', " ")), (title, sentence));
        let reason = figure.reason().expect("a reason").text;
        assert!(reason.contains("A majority has elected B for term 2."), "{reason}");
        assert!(reason.ends_with("Its side of the partition (A) is not a majority."), "{reason}");
    }
}

#[test]
fn the_cost_of_writes_is_the_result_only_without_faults_and_open_requests() {
    for (events, words) in [
        ("ic1-1@0.6", "Appends to followers: 2 for 1 write."),
        ("ic1-1@0.6,ic2-1@0.99", "Client 2's write is still waiting after 10 ms."),
        ("ic1-1@0.6,pA@0.7,ic1-1@0.8", "The store answered 1 of 2 requests."),
        ("ic1-1@0.6,xA@0.7,tB@0.72", "B took over from A"),
        ("pC@0.57,ic1-1@0.6", "The network was partitioned"),
        ("xC@0.57,ic1-1@0.6", "The run had a crash"),
    ] {
        for flush in ["0", "30ms"] {
            let result =
                run(&format!("{RAFT}&flush={flush}&ev=tA@0.47,{events}")).report().headline;
            let sentence = result.sentence.replace('\u{a0}', " ");
            assert!(sentence.contains(words), "{events}: {sentence}");
        }
    }
}
