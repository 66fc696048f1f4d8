//! The traces and the results of `layers` and `flp-triangle` account for every fault.

use crate::helpers::run;
use figure::{Tone, VerdictStatus};

#[test]
fn traces_include_partitions_and_pauses() {
    let mut kinds = Vec::new();
    let figure = run("layers?show=pbft&ev=pAB@1,zC@2,aC@5,h@6");
    figure.trace(&mut |event| kinds.extend(event.facts().iter().map(|fact| fact.kind.id())));
    kinds.retain(|kind| ["partition", "pause", "resume", "heal"].contains(kind));
    assert_eq!(kinds, ["partition", "pause", "resume", "heal"]);
}

#[test]
fn a_run_in_which_all_crash_says_so() {
    for link in [
        "layers?show=flood&down=3",
        "layers?show=gossip&ev=xA@0.1,xB@0.1,xC@0.1,xD@0.1",
        "layers?show=commit&down=3&when=1&ev=xD@0.6",
        "flp-triangle?ev=xA@0.001,xB@0.001,xC@0.001",
    ] {
        let report = run(link).report();
        let result = (report.headline.tone, report.headline.title.as_str());
        assert_eq!(result, (Tone::Measured, "All have crashed"), "{link}");
        let termination = report.verdicts.iter().find(|verdict| verdict.id == "termination");
        let state = termination.map(|verdict| (verdict.status, verdict.waiting));
        assert_eq!(state, Some((VerdictStatus::Unknown, true)), "{link}");
    }
}

#[test]
fn crashed_processes_do_not_count_as_done() {
    let mut figure = run("layers?show=pbft&down=1");
    figure.seek(machine::Time::s(1));
    let sentence = figure.report().headline.sentence;
    assert!(sentence.contains("2 of 2 running"), "{sentence}");
}
