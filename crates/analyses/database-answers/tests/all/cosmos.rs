//! Tests each mechanism of the model of Cosmos DB. A is the write region.

use crate::scripted::{durations, results};

const STRONG: &str = "db=cosmos&cosmos-level=strong";
const BOUNDED: &str = "db=cosmos&cosmos-level=bounded";
const SESSION: &str = "db=cosmos";
const PREFIX: &str = "db=cosmos&cosmos-level=prefix";
const EVENTUAL: &str = "db=cosmos&cosmos-level=eventual";

#[test]
fn reads_are_local_at_every_level() {
    for level in [STRONG, BOUNDED, SESSION, PREFIX, EVENTUAL] {
        let reads = "Alice reads at A; Bob reads at B; Carol reads at C";
        assert_eq!(durations(level, reads), [1, 1, 1], "{level}");
    }
}

#[test]
fn a_strong_write_takes_two_round_trips_to_the_farthest_region() {
    let writes = "Alice writes 2 at A; Bob writes 3 at B; Carol writes 4 at C";
    let (weak, strong) = (durations(SESSION, writes), durations(STRONG, writes));
    assert_eq!(weak[0], 1);
    let longest_round_trip = weak[2] - weak[0];
    assert!((2 * longest_round_trip..2 * longest_round_trip + 10).contains(&strong[0]));
    assert!(strong[1] >= 134, "{strong:?}");
    // Dublin and Frankfurt would be a majority, but the write also waits for Virginia.
    let in_dublin = durations(&format!("{STRONG}&lead=dub"), "Bob writes 2 at B");
    assert!((134..150).contains(&in_dublin[0]), "{in_dublin:?}");
}

#[test]
fn a_strong_read_waits_only_for_an_uncommitted_write_of_its_key() {
    let text = "hold messages from C to A; Alice writes 2 at A; Bob reads at B; Carol reads y at B";
    assert_eq!(results(STRONG, text), "none none 0");
    assert_eq!(results(STRONG, &format!("{text}; release")), "ok 2 0");
}

#[test]
fn a_silent_region_leaves_the_quorum_and_stops_serving_reads() {
    let shrink = "partition C; Alice writes 2 at A; until Alice is done";
    let took = durations(STRONG, &format!("{shrink}; Alice writes 3 at A"));
    assert!((2_500..4_000).contains(&took[0]) && took[1] < 150, "{took:?}");
    assert_eq!(
        results(STRONG, &format!("{shrink}; Bob reads at B; Carol reads at C")),
        "ok 2 none"
    );
    let rejoin = format!("{shrink}; heal; wait 2s; Carol reads at C; Alice writes 3 at A");
    let took = durations(STRONG, &rejoin);
    assert!(took[1] == 1 && took[2] > 150, "{took:?}");
}

#[test]
fn the_quorum_never_shrinks_below_a_majority() {
    let text = "partition A; Alice writes 2 at A; wait 20s; Bob reads at A";
    assert_eq!(results(STRONG, text), "none 1");
    assert_eq!(results(&format!("{STRONG}&n=2"), text), "none 1");
    assert_eq!(results(SESSION, text), "ok 2");
}

#[test]
fn a_restarted_write_region_honours_earlier_leases() {
    let text = "partition C; A crashes; A restarts; Alice writes 2 at A; until Alice is done;
        Bob reads at C";
    assert_eq!(results(STRONG, text), "ok none");
}

#[test]
fn bounded_staleness_throttles_writes_and_keeps_serving_reads() {
    let end = "Alice writes 4; Bob reads at C; heal; wait 2s; Alice writes 5";
    let by_age = format!(
        "partition C; Alice writes 2 at A; wait 150s; wait 149s; Alice writes 3; wait 2s; {end}"
    );
    assert_eq!(results(BOUNDED, &by_age), "ok ok refused 1 ok");
    let by_count = format!("partition C; Alice writes 2 at A; Alice writes 3; {end}");
    assert_eq!(results(&format!("{BOUNDED}&cosmos-versions=2"), &by_count), "ok ok refused 1 ok");
    assert_eq!(results(BOUNDED, &by_count), "ok ok ok 1 ok");
}

#[test]
fn a_session_read_behind_its_token_is_retried_in_the_write_region() {
    let text = "hold updates from A to C; Alice writes 2 at A; Alice reads at C; Bob reads at C";
    assert_eq!(results(SESSION, text), "ok 2 1");
    let took = durations(SESSION, text);
    assert!(took[1] > 80 && took[2] == 1, "{took:?}");
    assert_eq!(results(EVENTUAL, text), "ok 1 1");
}

#[test]
fn reads_go_backwards_without_a_session() {
    let text = "hold updates from A to C; Alice writes 2 at A; Bob reads at B; Bob reads at C";
    assert_eq!(results(SESSION, text), "ok 2 2");
    assert_eq!(results(PREFIX, text), "ok 2 1");
    assert_eq!(results(EVENTUAL, text), "ok 2 1");
}

#[test]
fn a_region_never_has_a_later_write_without_an_earlier_one_to_another_key() {
    let text = "lose the next update from A to C; Alice writes 2 at A; until Alice is done;
        Alice writes 3 to y; until C receives an update from A;
        Bob reads y at C; until Bob is done; Bob reads x at C";
    for level in [BOUNDED, SESSION, PREFIX, EVENTUAL] {
        assert_eq!(results(level, text), "ok ok 3 2", "{level}");
    }
}

#[test]
fn one_session_token_covers_all_keys() {
    let text = "hold updates from A to C; Alice writes 2 at A; Alice writes 3 to y;
        Bob reads y at B; Bob reads x at C";
    assert_eq!(results(SESSION, text), "ok ok 3 2");
}

#[test]
fn an_emptied_read_region_catches_up_and_an_emptied_write_region_stops() {
    assert_eq!(results(STRONG, "C crashes; C restarts empty; wait 2s; Bob reads at C"), "1");
    let text = "A crashes; A restarts empty; wait 2s; Alice writes 2 at A; Bob reads at C";
    assert_eq!(results(SESSION, text), "none 1");
}

#[test]
fn strong_is_refused_for_distant_regions() {
    let run = |level| {
        scenario::perform(
            &format!("pacelc?{level}&in=iad.dub.sin\nBob reads at C"),
            catalogue::ENTRIES,
        )
    };
    assert!(format!("{:?}", run(STRONG).unwrap_err()).contains("8,000 km"));
    assert!(run(SESSION).is_ok());
}
