//! Byzantine replicas in `quorums` and `guardian`: a forgery is either tested, or reported as not
//! tested.

use crate::helpers::{run, violated};
use crate::slider_helpers::{adjusted, apply_cure};
use figure::{Figure, Tone, Verdict};
use sampling::seeds;

fn nothing_forged(figure: &Figure) -> Verdict {
    let mut verdicts = figure.report().verdicts.into_iter();
    verdicts.find(|verdict| verdict.id == "nothing-forged").expect("the verdict")
}

#[test]
fn an_outranked_forgery_is_not_tested_until_it_is_adaptive() {
    for (link, change) in [
        ("quorums", "liars=1&adaptive=off"),
        ("quorums?system=masking", "liars=2&adaptive=off"),
        ("guardian", "guard=masking&adaptive=off"),
    ] {
        let mut figure = adjusted(link, change);
        let result = figure.report().headline;
        assert_eq!(
            (result.tone, result.verdict),
            (Tone::Measured, Some("nothing-forged")),
            "{link}"
        );
        assert!(nothing_forged(&figure).waiting, "{link}");
        apply_cure(&mut figure, "forged version is fixed");
        assert!(violated(&figure).contains(&"nothing-forged"), "{link}");
    }
}

#[test]
fn a_forgery_that_no_read_hears_is_not_tested() {
    // Without jitter, the Byzantine replica E always answers last.
    let figure = run("quorums?liars=1&adaptive=on&jitter=0%&len=1s");
    assert!(nothing_forged(&figure).waiting);
    assert_eq!(figure.report().headline.tone, Tone::Measured);
}

#[test]
fn only_masking_quorums_outvote_an_adaptive_forgery() {
    for seed in seeds(100) {
        let with =
            |system| run(&format!("quorums?system={system}&liars=1&adaptive=on&seed={seed}"));
        assert!(violated(&with("counts")).contains(&"nothing-forged"), "seed {seed}");
        let masking = with("masking");
        assert!(!violated(&masking).contains(&"nothing-forged"), "seed {seed}");
        assert!(!nothing_forged(&masking).waiting, "seed {seed}");
    }
}

#[test]
fn the_runs_that_the_map_offers_test_their_forgery() {
    let nodes = catalogue::layers::map::NODES.iter();
    for link in nodes.map(|node| node.run).filter(|link| link.contains("=masking")) {
        assert!(!nothing_forged(&run(link)).waiting, "{link}");
    }
}
