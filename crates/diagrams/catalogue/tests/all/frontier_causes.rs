//! The causes that `frontier` states.

use crate::agreeing_texts::picture;
use crate::cause_claims::{Claim, check_causes};
use crate::cluster_causes::confirms;
use crate::helpers::{finish, measured, open};
use crate::random_runs::bounded_run;
use figure::{Action, Figure, TraceEvent, TraceKind};
use machine::Time;

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let extra = [
        "frontier?part=minority",
        "frontier?store=log&ev=xA@3",
        "frontier?store=quorums&w=2&r=3",
        "frontier?store=quorums&seed=9&loss=10%",
        "frontier?store=quorums&seed=9&crash=60",
    ];
    let kinds = ["no-leader", "better-design", "quorums-disjoint", "message-lost"];
    check_causes("frontier", &extra, &kinds, &[confirms_quorums, confirms]);
}

/// Confirms the causes that the 25 quorum sizes state.
fn confirms_quorums(claim: &Claim<'_>) -> Option<bool> {
    claim.figure.param_value("store").filter(|store| store == "quorums")?;
    let count = |kind, from: &str, to: &str| {
        let is_link =
            |it: &&TraceEvent| it.message.as_ref().is_some_and(|it| it.from == from && it.to == to);
        claim
            .past()
            .iter()
            .filter(|it| it.kind == kind && it.at >= Time::s(1))
            .filter(is_link)
            .count()
    };
    Some(match claim.cause.kind.id() {
        "better-design" => {
            let scale = claim.figure.param_value("scale")?;
            let link = format!("frontier?store=quorums&scale={scale}&{}", claim.field("design"));
            let better = crate::helpers::run(&link);
            let [[read, write], own] = [&better, claim.figure].map(latencies);
            better.report().headline.title == "On the frontier"
                && (read <= own[0] && write <= own[1] && read + write < own[0] + own[1])
        }
        "quorums-disjoint" => {
            let [readers, writers] = ["peers", "write-quorum"].map(|it| claim.field(it));
            let have_replied = |members: &str, to| {
                members.split(',').all(|it| it == to || count(TraceKind::Arrived, it, to) > 0)
            };
            have_replied(readers, "E")
                && have_replied(writers, "A")
                && readers.split(',').all(|it| !writers.contains(it))
        }
        "message-lost" => {
            let is_loss = |it: &TraceEvent| {
                it.kind == TraceKind::Lost && it.at.to_string() == claim.field("at")
            };
            let requests = [("c1", "A"), ("c2", "E")].map(|it| count(TraceKind::Sent, it.0, it.1));
            claim.past().iter().any(is_loss) && requests.iter().any(|it| *it > 1)
        }
        _ => return None,
    })
}

/// Returns the slowest read and the slowest write of the figure's own design.
fn latencies(figure: &Figure) -> [f64; 2] {
    let metrics = figure.report().metrics;
    [0, 1].map(|index| metrics[index].amount.expect("a latency").get())
}

/// Returns the longest round trip from a user to the leader, which is the time of a lease read.
fn farthest_user(figure: &Figure) -> f64 {
    let mut lease = open(&figure.link(false).to_string());
    lease.apply_action(&Action::Set("store=lease&jitter=0%".to_owned())).expect("valid settings");
    while lease.report().metrics[0].amount.is_none() && lease.work_auxiliary(100_000) {}
    latencies(&lease)[0]
}

/// The rank rests on auxiliary runs, which have no trace. The test runs the named design instead.
#[test]
#[ignore = "slow: cargo xtask test"]
fn the_design_that_the_answer_to_why_names_is_better() {
    const NEAR: &str = "frontier?net=continents&runs=1&in=iad.dub.lon&users=iad.dub.lon";
    let mut kinds = Vec::new();
    for settings in ["", "&store=log", "&store=follower", "&in=sea.dub.lon&lead=sea"] {
        let mut figure = open(NEAR);
        figure.apply_action(&Action::Set(settings.to_owned())).expect("valid settings");
        finish(&mut figure);
        let cause = figure.reason().expect(settings).basis.causes.remove(0);
        let (before, old_trip) = (latencies(&figure), farthest_user(&figure));
        let design = cause.field("design").expect("a design").to_owned();
        figure.apply_action(&Action::Set(design)).expect("valid settings");
        finish(&mut figure);
        let after = latencies(&figure);
        let ratios = [0, 1].map(|axis| after[axis] / before[axis]);
        assert!(ratios.iter().all(|it| *it <= 1.1) && ratios.iter().any(|it| *it < 0.9), "{cause}");
        let is_nearer = farthest_user(&figure) < old_trip;
        assert!(cause.kind.id() == "better-design" || is_nearer, "{cause}");
        kinds.push(cause.kind.id());
    }
    assert!(kinds.contains(&"nearer-leader") && kinds.contains(&"better-design"), "{kinds:?}");
}

#[test]
fn the_default_run_has_this_narration() {
    let cues = bounded_run(&catalogue::frontier::ENTRY, "frontier").narration().cues;
    let texts: Vec<_> = cues.into_iter().map(|cue| cue.text.replace('\u{a0}', " ")).collect();
    assert_eq!(texts, ["Your design has 3 replicas. It serves users in 3 regions."]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_leader_alone_is_credited_only_if_no_replica_moves() {
    const LINK: &str = "frontier?x=write&y=lost&net=continents&in=iad.sea.dub&lead=sea\
                        &users=iad.dub.lon";
    let why = |link: &str| {
        let reason = measured(link).reason().expect(link);
        reason.text.replace('\u{a0}', " ")
    };
    // The two savings add up to nearly all of the gain, which is from 216 ms to 88 ms.
    assert_eq!(
        why(LINK),
        "The better design has its replicas in Dublin (leader), London and Virginia. The longest \
         round trip from a user to the leader falls from 139 ms to 69 ms. The leader's round trip \
         to a write quorum falls from 67 ms to 13 ms."
    );
    let text = why("frontier?net=continents&runs=1&in=dub.lon.fra&lead=fra&users=dub.lon.iad");
    assert!(
        text.starts_with("The better design has its leader in Dublin instead of Frankfurt"),
        "{text}"
    );
}

const CONTINENTS: &str =
    "frontier?v=1&y=write&net=continents&users=iad.dub.lon&in=iad.sea.dub&lead=sea";

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_summary_of_a_noisy_result_claims_only_these_runs() {
    let mut figure = measured(&format!("{CONTINENTS}&loss=0.4%&crash=3&panes=summary"));
    assert_eq!(figure.report().headline.title, "Too noisy to rank");
    let texts = picture(&mut figure, "designs").replace('\n', " ");
    assert!(texts.contains("Frontier in these runs"), "{texts}");
    assert!(texts.contains("message loss and crashes"), "{texts}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_design_with_a_higher_load_is_only_tied() {
    let figure = measured(&format!("{CONTINENTS}&x=load&store=flexible"));
    let reason = figure.reason().expect("a reason").text.replace('\u{a0}', " ");
    assert!(reason.contains("within 10 % on the other"), "{reason}");
}
