//! Shrinking replaces the random message losses of every diagram with explicit drops.

use lab::shrink::Shrinker;
use params::Link;

/// Shrinks a run to the end, and checks that no fault type remains.
fn shrunk(link: &str, verdict: Option<&str>) -> Link {
    let (mut shrinker, _) = Shrinker::new(&Link::stored_text(link), verdict).expect(link);
    while shrinker.work() {}
    let ([_, size], link) = (shrinker.sizes(), shrinker.link());
    assert_eq!(size.faults, 0, "{link}");
    link
}

#[test]
fn the_dropped_packet_is_the_packet_that_was_lost() {
    for packets in [12, 20] {
        let link = shrunk(&format!("hol?n={packets}&loss=5%"), None);
        assert!(link.ev.starts_with("d3@") && !link.ev.contains(','), "{link}");
    }
}

#[test]
fn every_probability_of_loss_is_converted() {
    for (link, verdict) in [
        ("partitions?n=3&on=all&way=both&loss=60%&det=fixed&at=0&for=60s&len=5s", "accurate"),
        ("partitions?n=3&kind=healthy&base=50%&det=fixed&len=60s&seed=4", "accurate"),
        ("layers?show=flood&bad=0&rounds=1&early=off&drop=50%", "agreement"),
    ] {
        let link = shrunk(link, Some(verdict));
        assert!(link.ev.split(',').all(|code| code.starts_with('d')), "{link}");
    }
}
