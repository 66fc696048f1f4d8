//! The verdict on durability gives the cause of a loss that the run has recorded.

use crate::helpers::run;
use figure::VerdictStatus;

#[test]
fn a_write_on_a_wiped_disk_is_not_blamed_on_last_writer_wins() {
    let mut figure =
        run("cap?mode=ap&w=1&sloppy=off&pace=manual&clients=1&part=none&sync=0&len=3s\
         &ev=pA@0.1,ic1-1@0.3,xA@1.2,wA@1.5");
    figure.seek(figure.end());
    let verdicts = figure.report().verdicts;
    let durability = verdicts.iter().find(|it| it.id == "no-lost-write").unwrap();
    assert_eq!(durability.status, VerdictStatus::Violated);
    assert_eq!(durability.label, "1 acknowledged write lost");
    let explanation = &durability.explanation;
    assert!(explanation.ends_with("when A restarted without its disk."), "{explanation}");
}

#[test]
fn a_snapshot_without_sessions_still_holds_its_writes() {
    let mut figure = run("guardian?guard=dedup-atomic&n=3&et=auto&lat=2.8ms&jitter=0%&pace=manual\
         &values=ordered&len=2s&ev=ic1-1@0.6,ic2-1@0.81,xA@1,xB@1,xC@1,rA@1.05,rB@1.05,rC@1.05,ic3-0@1.8");
    figure.seek(figure.end());
    assert_eq!(figure.report().headline.title, "Invariant holds so far");
}
