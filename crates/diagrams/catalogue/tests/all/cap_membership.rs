//! Raft's membership changes, leadership transfer and CheckQuorum in the CAP diagram.

use crate::helpers::{amount, labels, run, violated};
use figure::{Action, Figure, MenuItem, RunTarget};
use machine::Time;

/// Returns the labels of the requests to the leader in a replica's menu.
fn requests(figure: &Figure, replica: &str) -> Vec<String> {
    // A command has the code `i`, followed by its receiver. Only clients have lower-case names.
    let is_request = |item: &MenuItem| matches!(&item.action, Action::Intervene(code) if code.starts_with('i') && !code.starts_with("ic"));
    let items = figure.menu(&RunTarget::Process(replica).into()).into_iter();
    items.filter(is_request).map(|item| item.label).collect()
}

#[test]
fn the_menu_takes_a_spare_replica_to_leadership() {
    let mut figure =
        run("cap?mode=cp&n=4&spare=1&part=none&seed=1&clients=2&pace=manual&jitter=0%");
    let steps: [&[&str]; 3] = [
        &["Add D as a learner"],
        &["Promote D to voter", "Remove D from the cluster"],
        &["Make D the leader", "Remove D from the cluster"],
    ];
    for (second, expected) in (1..).zip(steps) {
        figure.seek(Time::s(second));
        assert_eq!(requests(&figure, "D"), expected);
        let menu = figure.menu(&RunTarget::Process("D").into());
        let item = menu.iter().find(|item| item.label == expected[0]).expect("the menu item");
        figure.apply_action(&item.action).expect("a valid request");
        while figure.work(10_000) {}
    }
    figure.seek(Time::ms(3_500));
    assert_eq!(requests(&figure, "D"), ["Remove D from the cluster"]);
    assert_eq!(requests(&figure, "c1"), [""; 0]);
}

#[test]
fn stores_with_fixed_membership_offer_no_requests() {
    for link in ["cap?mode=ap", "guardian?guard=vote"] {
        assert_eq!(requests(&run(link), "A"), [""; 0], "{link}");
    }
}

#[test]
fn a_cluster_converges_without_its_non_members() {
    let figure = run("cap?mode=cp&spare=2&part=leader");
    let converged = figure.report().verdicts.into_iter().find(|verdict| verdict.id == "converged");
    assert_eq!(converged.expect("a verdict").status, figure::VerdictStatus::Holds);
}

/// The leader D reaches only B, whose pre-vote the others need (Howard and Abraham 2020).
#[test]
fn pre_vote_without_check_quorum_keeps_a_leader_that_cannot_commit() {
    let link = "cap?mode=cp&prevote=on&part=none&seed=1&len=6s&clients=2&ev=xE@1,kAD@1,kCD@1";
    let (with, without) = (run(link), run(&format!("{link}&checkquorum=off")));
    assert!(amount(&with, "leaders") > 1.0 && amount(&with, "writes") > 20.0);
    assert!(amount(&without, "leaders") < 2.0 && amount(&without, "writes") < 5.0);
    assert_eq!(violated(&without), ["available"]);
}

#[test]
fn the_sides_of_a_partition_count_only_voters() {
    let mut figure = run("cap?mode=cp&spare=2&part=none&ev=pAB@1");
    figure.seek(Time::s(3));
    let sides = labels(&mut figure, "cluster", "side");
    for title in ["Majority: 2 of 3 voters", "Minority: 1 of 3"] {
        assert!(sides.iter().any(|side| side.starts_with(title)), "{sides:?}");
    }
}

#[test]
fn a_request_for_an_unknown_replica_is_reported() {
    let figure = run("cap?mode=cp&ev=iA-306@1");
    assert!(figure.warnings()[0].message.contains("A does not accept request 306"));
}
