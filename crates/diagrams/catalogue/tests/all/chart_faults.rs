//! A chart names the faults that its sliders do not show, and they do not distort its lesson.

use crate::helpers::{open, opening, selected};
use crate::slider_helpers::means;
use figure::Figure;

const PARTITIONS: &str = "network partitions";

fn hidden_faults(figure: &mut Figure) -> Vec<&'static str> {
    figure.curves().expect("a chart").plan().hidden_faults.clone()
}

#[test]
fn the_chart_of_every_opening_names_its_hidden_faults() {
    for entry in selected().into_iter().filter(|entry| entry.sampler.is_some()) {
        let expected: &[&str] = match entry.id {
            "cap" | "guardian" | "modes" | "pacelc" | "quorums" => &[PARTITIONS],
            "hol" => &["dropped messages"],
            "partitions" => &["scheduled crashes", "network faults"],
            _ => &[],
        };
        let mut figure = opening(entry.id);
        assert_eq!(hidden_faults(&mut figure), expected, "{}", entry.id);
        let curves = figure.curves().expect("a chart");
        for text in [curves.view(276.0, 96.0).expect("a chart").title, curves.sentence(&[0])] {
            assert!(text.contains(&expected.join(" and ")), "{}: {text}", entry.id);
        }
    }
}

#[test]
fn a_fault_is_named_only_if_the_sample_has_it_and_no_slider_shows_it() {
    for (link, expected) in [
        ("cap?part=none&loss=5%&crash=10", &[][..]),
        ("cap?part=none&dup=5%&ev=xA@1,wA@2", &["duplication", "scheduled crashes", "disk loss"]),
        ("cap?part=none&ev=d5@0.1", &[]),
        ("quorums?pace=manual&n=3&w=3", &[PARTITIONS]),
        ("frontier?part=minority&ev=xA@1", &[]),
        ("frontier?y=lost", &["the loss of one region"]),
        ("modes?system=server", &["network faults"]),
        ("partitions?kind=healthy", &["scheduled crashes"]),
    ] {
        assert_eq!(hidden_faults(&mut open(link)), expected, "{link}");
    }
    let mut embedded = open("cap?part=none&loss=5%");
    embedded.choose_curves(vec!["lat".to_owned()]);
    assert_eq!(hidden_faults(&mut embedded), ["message loss"]);
}

#[test]
fn overlapping_quorums_answer_every_request_correctly() {
    let opening = opening("quorums").link(false).to_string();
    for link in [&opening, "quorums?wb=never&pace=manual&thrifty=on&tries=1&jitter=0%"] {
        for (r, w) in (1..=5).flat_map(|r| (1..=5).map(move |w| (r, w))) {
            let stale = if r + w > 5 { 0.0 } else { 50.0 };
            let link = format!("{link}&r={r}&w={w}");
            assert_eq!(means(&link), [0.0, stale, 100.0 - stale], "{link}");
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn late_actions_despite_fencing_are_explained() {
    let mut figure = opening("evidence");
    let entry = figure.entry();
    figure.adjust("check", "storage");
    figure.enlarge_curve("pause");
    let curves = figure.curves().expect("a chart");
    curves.complete(entry);
    assert!(curves.view(276.0, 96.0).expect("a chart").note.starts_with("Fencing admits"));
    let (curve, late) = (curves.plan().curve.as_ref(), curves.plan().measure.index("violating"));
    assert!(curves.remark(curve.expect("a curve"), late.as_slice()).is_some());
}
