//! A store's "Why?" gives the recorded mechanism, and its cure is for a fault that "Why?" names.

use crate::agreeing_texts::picture;
use crate::helpers::{assert_none, opening, run};
use figure::{FactKind as F, Figure};

/// Opens a diagram's start, or its example with five replicas if the start has only three.
fn with_five_replicas(id: &str) -> Figure {
    let name = match id {
        "cap" => "minority-read",
        "guardian" => "two-leaders",
        "modes" => "unaware",
        _ => return opening(id),
    };
    let example = crate::lessons::of(id).example(name).expect(name);
    let mut figure = run(&example.link);
    figure.seek(example.at);
    figure
}

fn why(figure: &Figure) -> String {
    figure.reason().expect("a reason").text.replace('\u{a0}', " ")
}

#[test]
fn why_ends_with_the_recorded_mechanism() {
    for (link, mechanism) in [
        ("pacelc?scale=390&loss=43%", "needed a leader, but none had been elected yet."),
        (
            "cap?copies=5&r=5&w=5&sloppy=off&pace=manual&part=none&ev=ic1-1@0.1,pE@0.5,ic1-0@1",
            "R = 5 needs E.",
        ),
        (
            "quorums?thrifty=on&clients=2&pace=manual&ev=ic2-1@0.4,xC@0.8,wC@0.9,ic1-0@1",
            "C had lost its disk.",
        ),
        (
            "cap?r=1&sync=0&part=none&pace=manual&ev=ic1-1@0.4,xA@0.8,wA@0.9,ic1-0@1",
            "A had lost its disk.",
        ),
        (
            "latency?level=eventual&writes=local&pace=manual&len=4s&ev=zC@1,ic3-0@1.1,aC@2",
            "C was paused for 900 ms of this read.",
        ),
        (
            "latency?writes=local&loss=42%&pace=manual&timeout=600ms&tries=5&values=ordered\
             &len=6.582s&ev=ic1-1@0.6,ic1-1@1.366,ic3-0@3.182",
            "none had been elected yet. The network was losing messages at random.",
        ),
        ("pacelc?db=cockroachdb", "Requests also fail at A, which the partition cuts off."),
    ] {
        let text = why(&run(link));
        assert!(text.ends_with(mechanism), "{link}: {text}");
    }
}

/// The start of each explanation of a failed request, with the causes that name its fault.
const EXPLANATIONS: [(&str, &[F]); 5] = [
    ("The network loses", &[F::MessagesLost, F::RequestLost]),
    ("Replicas now crash", &[F::PeersDown, F::ReceiverDown, F::ServerCrashed, F::NoMajority]),
    ("A round trip now", &[F::PeersSlow, F::InFlight]),
    ("The slowest requests", &[F::PeersSlow, F::InFlight]),
    ("A vote takes", &[F::NoLeader, F::NotLeader, F::LostLeadership]),
];

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_fault_of_a_cure_is_among_those_of_why() {
    let mut problems = Vec::new();
    for (id, settings, latency) in [
        ("cap", "r=2&w=2", ("lat", "300ms")),
        ("cap", "mode=cp&et=150ms", ("lat", "300ms")),
        ("quorums", "tries=1&timeout=400ms", ("lat", "300ms")),
        ("pacelc", "short=off", ("scale", "400%")),
        ("latency", "tries=1", ("scale", "400%")),
        ("guardian", "tries=1&et=150ms", ("lat", "300ms")),
        ("modes", "mode=ap&local=off", ("lat", "300ms")),
    ] {
        let mut compared = 0;
        let losses = ["5%", "10%", "20%", "50%"].map(|it| ("loss", it));
        for (key, value) in losses.into_iter().chain([("crash", "30"), ("crash", "60"), latency]) {
            let mut figure = with_five_replicas(id);
            for (key, value) in
                settings.split('&').filter_map(|it| it.split_once('=')).chain([(key, value)])
            {
                figure.adjust(key, value);
                while figure.work(10_000) {}
            }
            // A false alarm of `modes` is about heartbeats, and not about a request.
            let explanation =
                figure.report().explanation.filter(|it| !it.cause.contains("false alarm"));
            let cause = explanation.map_or_default(|it| it.cause);
            let Some((_, kinds)) = EXPLANATIONS.iter().find(|it| cause.starts_with(it.0)) else {
                continue;
            };
            compared += 1;
            let stated = figure.reason().map_or_default(|it| it.basis.causes);
            if !stated.iter().any(|it| kinds.contains(&it.kind)) {
                problems.push(format!("{}: {cause} {stated:?}", figure.link(true)));
            }
        }
        problems.extend((compared == 0).then(|| format!("{id}?{settings} explains no failure")));
    }
    assert_none(&problems);
}

#[test]
fn loss_during_a_partition_has_both_causes() {
    let text = why(&crate::pacelc_results::steady_after("loss", "5%"));
    assert!(text.contains("lost") && text.contains("which the partition cuts off"), "{text}");
}

#[test]
fn a_heal_ends_the_unavailability_that_its_partition_caused() {
    let link = "cap?mode=cp&part=none&pace=manual&tries=1&len=3s&ev=pDE@1,ic3-0@2";
    assert_eq!(run(link).report().headline.title, "Not available");
    assert_eq!(
        run(&format!("{link},h@2.5")).report().headline.title,
        "Not available until the heal"
    );
}

#[test]
fn the_run_without_majorities_is_not_blocked_for_lacking_one() {
    let mut figure = crate::helpers::former_start("guardian");
    crate::controls::apply(&mut figure, &("et", "150ms".to_owned()));
    figure.adjust("lat", "200ms");
    while figure.work(10_000) {}
    let texts = picture(&mut figure, "comparison");
    assert!(texts.contains("A knows no leader") && !texts.contains("needs 3 of"), "{texts}");
}

#[test]
fn elections_that_cannot_succeed_are_explained_by_the_round_trip() {
    let slow = "A round trip of 620 ms exceeds the election timeout of at most 300 ms.";
    for (latency, loss, is_slow) in [("310ms", "9%", true), ("20ms", "50%", false)] {
        let mut figure = crate::helpers::former_start("guardian");
        for (key, value) in [("et", "150ms"), ("lat", latency), ("loss", loss)] {
            figure.set_param(key, value).expect(key);
        }
        let text = why(&run(&figure.link(false).to_string()));
        assert_eq!(text.contains("election timeout"), is_slow, "{text}");
        assert_eq!(text.ends_with(slow), is_slow, "{text}");
    }
}

#[test]
fn a_cut_off_replica_does_not_blame_a_round_trip_that_fits_the_timeout() {
    let figure = run("pacelc?db=kafka&jitter=0%&scale=400&rate=8&reads=85%&keys=1&pace=rate");
    let texts = figure.narration().cues.iter().map(|it| it.text.clone()).collect::<Vec<_>>();
    let blames_latency = |it: &&String| it.contains("waiting for B and C. A round trip");
    assert_eq!(texts.iter().find(blames_latency), None);
}

#[test]
fn a_partition_is_named_if_it_denies_the_quorum_together_with_a_slow_server() {
    let figure =
        run("modes?mode=ap&hold=100ms&catch-up=on&lat=180ms&jitter=0%&part=none&pace=manual\
         &values=ordered&len=4.274s&ev=pDE@1,ic1-1@1.3,ic3-0@1.774,h@2.774&t=2.170001");
    let cues = figure.narration().cues;
    let slow = cues.iter().find(|it| it.text.contains("A round trip of 360 ms was too slow."));
    let text = &slow.expect("a failed read").text;
    assert!(text.contains("The partition blocked messages to or from A, B and C."), "{text}");
}
