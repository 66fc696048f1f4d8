//! The states of a heartbeat, of a timeout and of stabilization follow their runs.

use crate::helpers::{finish, intervene, metric_text, run};
use figure::Figure;
use machine::Time;

const PAIR: &str = "partitions?nodes=2&det=fixed&hb=500ms&at=2s&for=2s&len=6s";
const PAXOS: &str = "flp-triangle?async=off&seed=2";

fn current(figure: &Figure) -> Option<String> {
    let rows = figure.text_alternative().rows;
    rows.iter().find(|row| row[2].starts_with("now")).map(|row| row[0].clone())
}

/// Returns the successive states that playback shows.
fn path(link: &str) -> Vec<String> {
    let mut figure = run(link);
    let state = |step| {
        figure.seek(figure.end() * step / 200);
        current(&figure)
    };
    let mut states: Vec<_> = (0..=200_u64).filter_map(state).collect();
    states.dedup();
    states
}

#[test]
fn a_suspicion_is_reversed_only_if_heartbeats_resume() {
    let path = |query| path(&format!("{PAIR}&topic=heartbeat&{query}"));
    assert_eq!(path("to=1200ms"), ["Active", "Expiring", "Expired", "Renewed", "Active"]);
    assert_eq!(path("to=1200ms&ev=xB@3"), ["Active", "Expiring", "Expired"]);
    assert_eq!(path("to=4s"), ["Active", "Expiring", "Active"]);
    assert_eq!(path("to=1200ms&loss=0%"), ["Active"]);
}

#[test]
fn a_timeout_expires_unless_a_heartbeat_cancels_it() {
    let link = |timeout| format!("{PAIR}&topic=timeout&to={timeout}");
    assert_eq!(path(&link("1200ms")), ["Started", "Expiring", "Expired", "Started"]);
    assert_eq!(path(&link("3s")), ["Started", "Expiring", "Started"]);
    // The partition drops four of twelve heartbeats. An expired timeout cannot be cancelled.
    for (timeout, expected) in [("1200ms", ["7", "1", "1"]), ("3s", ["8", "0", "0"])] {
        let report = run(&link(timeout)).report();
        assert_eq!(
            ["cancelled", "expired", "mistakes"].map(|id| metric_text(&report, id)),
            expected
        );
    }
}

#[test]
fn a_crashed_monitor_has_no_state_and_a_paused_one_keeps_its_state() {
    let state = |event| current(&run(&format!("{PAIR}&topic=timeout&to=1200ms&ev={event}")));
    assert_eq!(state("xA@1"), None);
    assert_eq!(state("zA@1,xB@1").as_deref(), Some("Started"));
}

#[test]
fn only_a_loss_violates_the_bound_after_stabilization() {
    let link = format!("{PAXOS}&states=on");
    assert_eq!(path(&link), ["Unstable", "Stable"]);
    assert_ne!(metric_text(&run(&link).report(), "missed-before"), "0");
    assert_eq!(metric_text(&run(&format!("{link}&gst=0ms")).report(), "missed-before"), "0");
    let lossy = path(&format!("{link}&loss=10%"));
    assert_eq!(lossy[..4], ["Unstable", "Stable", "Bound violated", "Recovering"]);
}

#[test]
fn no_process_observes_the_stabilization_time() {
    // At 105 ms, only one network is stable, but each process has had the same inputs in both.
    let [stable, unstable] = ["100ms", "2s"].map(|gst| run(&format!("{PAXOS}&gst={gst}")));
    for node in ["B", "C"] {
        let observation = stable.observe(&unstable, node, None).expect("two records");
        assert!(observation.difference.expect("a later difference").at > Time::ms(105), "{node}");
    }
}

#[test]
fn an_intervention_gives_the_same_states_as_its_link() {
    for link in [format!("{PAIR}&topic=heartbeat"), format!("{PAXOS}&states=on&loss=10%&who=none")]
    {
        let mut figure = run(&link);
        figure.seek(figure.end() / 2);
        figure.apply_action(&intervene("xB")).expect("a crash");
        finish(&mut figure);
        let reopened = run(&figure.link(false).to_string());
        assert_eq!(figure.text_alternative().rows, reopened.text_alternative().rows, "{link}");
    }
}
