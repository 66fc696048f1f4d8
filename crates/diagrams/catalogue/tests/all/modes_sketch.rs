//! The sketch of `modes`, and the knowledge of a degraded replica.

use crate::helpers::run;

const SCRIPTED: &str = "modes?n=3&clients=1&part=none&pace=manual&jitter=0";

#[test]
fn a_sketch_names_each_mode_of_a_replica_and_leaves_out_elections() {
    let figure = run(&format!("{SCRIPTED}&len=2s&ev=pC@0.6,h@1.2"));
    let (_, sketch) = &figure.sheet().expect("a sketch").runs[0];
    let modes = |node: usize| {
        let remarks = sketch.actors[node].looks.iter().filter_map(|(_, it)| it.remark.as_ref());
        let mut words: Vec<_> = remarks.map(|(text, _)| text.as_str()).collect();
        words.dedup();
        words
    };
    assert_eq!(modes(0), ["normal mode"]);
    assert_eq!(modes(2), ["normal mode", "degraded mode", "recovery mode", "normal mode"]);
    assert!(sketch.messages.iter().all(|it| !it.contents.contains("vote")));
}

#[test]
fn an_isolated_replica_cannot_tell_whether_the_system_is_at_its_floor() {
    // The runs end before C's next random election timeout, which they draw independently.
    let [minority, floor] = ["pC@0.85", "pA.B@0.85"]
        .map(|events| run(&format!("{SCRIPTED}&wait=100ms&len=1s&ev={events}")));
    for (node, differs) in [("C", false), ("A", true)] {
        let observation = minority.observe(&floor, node, None).expect("one program");
        assert_eq!(observation.difference.is_some(), differs, "{node}");
    }
}
