//! Derived defaults, and the lower limits of links.

use crate::sample::Time;
use params::{InvalidValue, Link, Parameters, ms, params, secs};

params! {
    /// A store.
    struct Store {
        /// Servers.
        "n" servers: Count("servers") = 5, in 3..=9, link_from 1;
        /// Copies.
        "copies" copies: Count("copies") = 5, in 1..=9, fixed_by ("sloppy", "on", 3);
        /// Substitutes.
        "sloppy" sloppy: Switch = true, unlisted;
        /// Anti-entropy.
        "sync" sync: Duration = ms(200), in 0..=secs(1), interval ms(10), step ms(10);
    }
    defaults = Store::derive_default;
}

impl Store {
    fn derive_default(&self, id: &str) -> Option<u64> {
        (id == "copies").then_some(self.servers)
    }
}

fn store(query: &str) -> Store {
    Store::from_pairs(&Link::parse(query).0.pairs).0
}

#[test]
fn a_derived_default_is_read_and_written() {
    for (query, copies, written) in [
        ("n=7", 7, "n=7"),
        ("n=7&copies=5", 5, "n=7&copies=5"),
        ("n=7&copies=many", 7, "n=7"),
        ("n=7&Sloppy=yes", 3, "n=7&copies=3"),
        ("n=7&sloppy=on&sloppy=off", 7, "n=7&sloppy=off"),
    ] {
        let store = store(query);
        assert_eq!((store.copies, &*Link::query_of(store.to_pairs())), (copies, written));
    }
}

#[test]
fn only_an_unchanged_default_follows_a_change() {
    for (before, after, copies) in
        [("n=5", "n=7&copies=5", 7), ("copies=3", "n=7&copies=3", 3), ("n=5", "n=7&copies=4", 4)]
    {
        let mut after = store(after);
        after.follow_defaults(&store(before));
        assert_eq!(after.copies, copies);
    }
}

#[test]
fn a_link_has_its_own_lower_limits() {
    let [servers, _, _, sync] = Store::SPECS else { panic!("four lines") };
    let too_small = |value| Err(InvalidValue::TooSmall(value));
    assert_eq!(["0", "1"].map(|it| servers.parse_strict(it)), [too_small(1), Ok(1)]);
    let intervals = ["0", "1us", "10ms", "-5ms"].map(|it| sync.parse_strict(it));
    assert_eq!(intervals, [Ok(0), too_small(ms(10)), Ok(ms(10)), too_small(0)]);
    let table = params::reference(Store::SPECS);
    for text in ["| 3 to 9, by link 1 to 9 |", "| 0ms, or 10ms to 1s |", "has no control"] {
        assert!(table.contains(text), "{table}");
    }
}
