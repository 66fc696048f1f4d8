//! The answers for values that have no model of their own.

use crate::support::{ask, changes, configured, select};
use content::databases::catalogue;
use database_answers::Question::{CutOff, Latency, LostWrite, OwnWrite};
use database_answers::{ErrorKind, Placement, Question, Verdict};

#[test]
fn a_preferred_member_gets_the_worse_answer_of_both() {
    let answer = |preference: &str, question| {
        configured(&format!("mongodb readPreference={preference}")).answer(question).unwrap()
    };
    assert_eq!(answer("primary", OwnWrite).answer, Verdict::No);
    for (preference, usual) in
        [("primaryPreferred", "primary"), ("secondaryPreferred", "secondary")]
    {
        assert_eq!(answer(preference, OwnWrite).answer, Verdict::Yes, "{preference}");
        assert_eq!(answer(preference, Latency).latencies, answer(usual, Latency).latencies);
    }
    let refused = "mongodb readConcern=linearizable readPreference=secondaryPreferred";
    assert_eq!(select(catalogue(), refused).err().map(|it| it.kind), Some(ErrorKind::Refused));
}

#[test]
fn the_cut_off_answer_of_a_fallback_names_the_value_of_its_runs() {
    let [own, primary] = ["secondaryPreferred", "primary"]
        .map(|it| configured(&format!("mongodb readPreference={it}")).answer(CutOff).unwrap());
    assert_eq!(own.label, format!("{} (worst case: readPreference=primary)", primary.label));
    assert!(own.link == primary.link && own.caveats[0].text.contains("fall back"));
}

#[test]
fn a_remedy_keeps_an_approximated_value_that_is_not_the_cause() {
    let remedy = |arguments, question| changes(ask(catalogue(), arguments, question));
    assert_eq!(remedy("mongodb w=1 readPreference=primaryPreferred", LostWrite), "w=majority");
    assert_eq!(
        remedy("mongodb readPreference=primaryPreferred", OwnWrite),
        "readPreference=primary"
    );
}

#[test]
fn two_members_do_not_get_the_promise_of_a_majority() {
    let answer = ask(catalogue(), "mongodb w=2", LostWrite);
    assert_eq!(answer.label, "Not seen in these runs (possible with w: 2)");
    assert_eq!(changes(answer), "w=majority");
    assert_eq!(configured("mongodb w=2").overview().settings["w"], "2");
}

#[test]
fn local_quorum_is_a_quorum_in_one_region() {
    let [local, quorum] =
        ["local_quorum", "QUORUM"].map(|it| configured(&format!("cassandra consistency={it}")));
    assert_eq!([&quorum.settings["read"], &quorum.settings["write"]], ["QUORUM"; 2]);
    for question in Question::ANOMALIES {
        assert_eq!(local.answer(question).unwrap().label, quorum.answer(question).unwrap().label);
    }
    let overview = local.overview();
    assert_eq!(overview.regions, ["Zone 1", "Zone 2", "Zone 3"]);
    assert!(matches!(&overview.remarks[..], [it] if it.contains("several data centres")));
    assert_eq!(local.answer(CutOff).unwrap().caveats.len(), 1);
    let deployments = local.answer(Latency).unwrap().deployments;
    assert_eq!(deployments.iter().map(|it| it.placement).collect::<Vec<_>>(), [Placement::Zones]);
}
