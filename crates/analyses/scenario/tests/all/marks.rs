//! Every statement that changes a run leaves a mark in its picture.

use crate::labels::{labels, resting_picture};
use crate::{compiled, replay};
use figure::sketch::Detail;

const STORE: &str = "cap?n=3; Alice writes 1 at A";
const RAFT: &str = "cap?mode=cp&n=3; A times out; wait 200ms";
const LOCK: &str = "evidence?n=2; Alice writes 1 at A";

/// Returns the texts of a scenario's sequence, and the description of its sketch.
fn picture(text: &str, detail: Detail) -> [String; 2] {
    let text = text.replacen("; ", &format!("&detail={}; ", detail.id()), 1);
    let mut figure = replay(&compiled(&text).link);
    let view = figure.entry().view_index(Some("sequence")).expect("a view");
    let texts = labels(&resting_picture(&mut figure, view, 700.0));
    let description = figure.sheet().expect("a sketch").description(figure.end());
    [texts.into_iter().map(|it| it.0).collect::<Vec<_>>().join(" "), description]
}

#[test]
fn each_fault_has_a_label_in_the_sequence_at_every_level_of_detail() {
    for (start, statements, marks) in [
        (LOCK, "the clock of A runs at 20%", &["clock at 20 %"][..]),
        (
            STORE,
            "the clock of B runs at 200%; wait 50ms; the clock of B runs at 100%",
            &["clock at 200 %", "normal clock"],
        ),
        ("guardian?guard=dedup&n=3; A times out", "the clock of B runs at 50%", &["clock at 50 %"]),
        (STORE, "B crashes; B restarts empty", &["crashes", "restarts", "empty disk"]),
        (RAFT, "B crashes; B restarts empty", &["empty disk"]),
        (
            "flp-triangle?protocol=paxos; A proposes X",
            "B crashes; B restarts empty",
            &["empty disk"],
        ),
        (STORE, "B pauses; wait 50ms; B resumes", &["paused", "resumes"]),
        (RAFT, "B times out", &["term 2"]),
        (RAFT, "hold messages from A to B; wait 300ms; release", &["heartbeat"]),
        (RAFT, "lose the next message from A to B; wait 300ms", &["heartbeat"]),
        (LOCK, "hold messages from A to C; until B acquires the lock", &["request the lock"]),
        (
            "layers?show=commit; hold messages from A to B",
            "A starts the transaction; B times out",
            &["timed out"],
        ),
    ] {
        for detail in Detail::ALL {
            let [sequence, _] = picture(&format!("{start}; {statements}"), detail);
            for mark in marks {
                assert!(sequence.contains(mark), "{statements}, {detail:?}: {sequence}");
            }
        }
    }
}

#[test]
fn a_sketch_shows_a_clock_only_while_its_speed_is_wrong() {
    let slow = format!("{STORE}; the clock of B runs at 20%");
    assert!(picture(&slow, Detail::Brief)[1].contains("clock at 20 %"));
    let [_, sketch] = picture(&format!("{slow}; the clock of B runs at 100%"), Detail::Brief);
    assert!(!sketch.contains("clock"), "{sketch}");
}

#[test]
fn a_hold_shows_one_routine_message_and_only_if_it_affects_no_other() {
    let heartbeats = |statements: &str| {
        let [sequence, _] =
            picture(&format!("{RAFT}; hold messages from A to B; {statements}"), Detail::Brief);
        sequence.matches("heartbeat").count()
    };
    assert_eq!(heartbeats("wait 500ms"), 1);
    assert_eq!(heartbeats("wait 200ms; Alice writes 1 at A"), 0);
}
