//! A link gives the same run twice, however the run is computed.

use catalogue::ENTRIES;
use machine::Time;
use suite::runs::{links, native_hash, open};

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_link_gives_the_same_run_twice() {
    for link in links() {
        assert_eq!(native_hash(&link), native_hash(&link), "{link}");
    }
}

#[test]
fn different_seeds_give_different_runs() {
    for entry in ENTRIES.iter().filter(|entry| entry.seed().is_some()) {
        // The default view of `layers` is a map that ignores the seed, so select a protocol.
        let prefix = if entry.id == "layers" { "show=coin&" } else { "" };
        let hash = |seed: u32| native_hash(&format!("{}?{prefix}seed={seed}", entry.id));
        assert_ne!(hash(1), hash(2), "{}", entry.id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_figures_own_link_gives_its_run() {
    for link in links() {
        let permalink = open(&link).link(true).to_string();
        assert_eq!(native_hash(&link), native_hash(&permalink), "{link}, as {permalink}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn slices_and_seeks_do_not_change_the_run() {
    for link in links() {
        let mut figure = open(&link);
        for slice in [1, 7, 1000].into_iter().cycle() {
            if !figure.work(slice) {
                break;
            }
            figure.seek(Time::us(figure.computed_until().as_us() / 2));
        }
        assert_eq!(format!("{:016x}", figure.hash()), native_hash(&link), "{link}");
    }
}
