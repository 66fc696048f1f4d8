//! In `evidence` and `modes`, a sentence about a request follows from the trace.

use crate::cluster_replay::{Past, ends, is_at, says};
use crate::helpers::run;
use crate::lessons;
use figure::TraceKind::{Arrived, Lost, Sent};
use figure::{Figure, TraceEvent};
use machine::Time;
use sim::LossReason;
use std::collections::BTreeSet;

/// Returns the link of a diagram's first example with further settings.
fn link(diagram: &str, settings: &str) -> String {
    format!("{}&{settings}", lessons::of(diagram).first_example().link)
}

/// Returns settings with a range of losses and of crashes.
fn faults() -> impl Iterator<Item = String> {
    let losses = (0..=48).step_by(3).map(|share| format!("loss={share}%"));
    losses.chain((15..=60).step_by(15).map(|rate| format!("crash={rate}")))
}

fn trace(figure: &mut Figure) -> Vec<TraceEvent> {
    let mut events = Vec::new();
    figure.trace(&mut |event| events.push(event.clone()));
    events
}

/// Returns the result, the caption, the answer to "Why?" and the cues.
fn texts(figure: &Figure) -> Vec<String> {
    let report = figure.report();
    let cues = figure.narration().cues.into_iter().map(|cue| cue.text);
    let result = [report.headline.title, report.headline.sentence].into_iter();
    let all = result.chain(report.caption).chain(figure.reason().map(|it| it.text)).chain(cues);
    all.map(|text| text.replace('\u{a0}', " ")).collect()
}

fn is_random_loss(event: &TraceEvent) -> bool {
    event.kind == Lost && event.loss_reason == Some(LossReason::Random)
}

#[test]
fn a_write_that_fails_before_the_pause_is_blamed_on_the_lost_messages() {
    for pause in ["2s", "0ms"] {
        let figure = run(&link("evidence", &format!("loss=36%&pause={pause}&len=1500ms")));
        let why = figure.reason().expect("an answer").text;
        assert!(why.contains("lost 6 messages between A and the lock service"), "{why}");
    }
    let result = run(&link("evidence", "loss=36%")).report().headline;
    assert_eq!(result.title, "The first write failed");
    assert!(result.sentence.contains("had lost 6 messages"), "{}", result.sentence);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn evidence_counts_real_losses_and_names_no_client() {
    let mut counted = 0;
    let leases = ["lease=4800ms", "lease=4800ms&check=leader", "lat=250ms"].map(str::to_owned);
    for settings in faults().chain(leases) {
        for seed in [5, 6, 7] {
            let mut figure = run(&link("evidence", &format!("{settings}&seed={seed}")));
            for text in texts(&figure) {
                assert!(!text.contains("Client"), "{settings}, seed {seed}: {text}");
            }
            let (events, causes) = (trace(&mut figure), figure.reason().map(|it| it.basis.causes));
            for cause in causes.iter().flatten().filter(|it| it.field("count").is_some()) {
                assert!(confirms_lost_preparation(cause, &events), "{settings}, {seed}: {cause}");
                counted += 1;
            }
        }
    }
    assert!(counted >= 3, "{counted}");
}

/// Returns true if a replica has refused a request at the cause's time, and the network had lost
/// the stated number of messages between it and a service since that service's last answer.
pub fn confirms_lost_preparation(cause: &figure::Fact, trace: &[TraceEvent]) -> bool {
    let [node, peer, count, at] =
        ["node", "peers", "count", "at"].map(|name| cause.field(name).expect(name));
    let is_refusal = |it: &TraceEvent| {
        it.kind == Sent && is_at(it, node) && it.at.to_string() == at && it.text.contains("refused")
    };
    let Some(end) = trace.iter().rposition(is_refusal) else { return false };
    let id = |event: &TraceEvent| event.message.as_ref().map(|it| it.id);
    let answers = Past(&trace[..end]).of_kind(Arrived).filter(|it| ends(it) == (peer, node));
    let answered = answers.filter_map(id).max();
    let losses = trace[..end].iter().filter(|it| is_random_loss(it) && id(it) > answered);
    losses.filter(|it| [(node, peer), (peer, node)].contains(&ends(it))).count().to_string()
        == count
}

#[test]
fn a_long_lease_outlasts_the_pause() {
    let figure = run(&link("evidence", "lease=4800ms"));
    let result = figure.report().headline;
    assert_eq!(result.title, "The lease outlasts the pause");
    assert!(result.sentence.ends_with("at C was not confirmed."), "{}", result.sentence);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_result_of_modes_says_what_the_replica_did_with_its_requests() {
    let mut seen = BTreeSet::new();
    let timeouts = ["wait=100ms", "wait=400ms", "wait=600ms"].map(str::to_owned);
    for settings in faults().chain(timeouts).flat_map(|it| [format!("{it}&mode=ap"), it]) {
        let mut figure = run(&format!("{}&{settings}", crate::modes::five_replicas()));
        let (result, events) = (figure.report().headline, trace(&mut figure));
        if !result.title.ends_with("detected late") {
            continue;
        }
        let (replica, why) = (&result.sentence[..1], figure.reason().expect("an answer"));
        let degraded = why.basis.causes[0].field("at").expect("the time of the change");
        let degraded = Time::us((degraded.parse::<f64>().expect("a time") * 1e6).round() as u64);
        let responses = Past(&events).of_kind(Sent);
        let responses = responses.filter(|it| is_at(it, replica) && ends(it).1.starts_with('c'));
        let has = |is_early: bool, is_refusal: bool| {
            let mut own = responses.clone();
            own.any(|it| (it.at < degraded, says(it, &["refused"])) == (is_early, is_refusal))
        };
        let (_, effect) = result.sentence.split_once(". ").expect("two sentences");
        let is_true = match effect {
            "It had already refused a request before then." => has(true, true),
            "In degraded mode, it then refused a request." => has(false, true),
            "It then refused a request, but the refusal was lost." => {
                let mut losses = Past(&events).of_kind(Lost);
                has(false, true) && losses.any(|it| says(it, &["refused"]))
            }
            "It kept answering, and returned a stale value." => {
                let is_stale = |it: &figure::Cue| it.kind.id() == "stale-read";
                figure.narration().cues.iter().any(is_stale)
                    && responses.clone().any(|it| says(it, &["read "]))
            }
            "It kept accepting requests in degraded mode." => has(false, false),
            _ => effect == "Only then did it enter degraded mode.",
        };
        assert!(is_true, "{settings}: {effect}");
        if ["wait=600ms", "crash=45"].contains(&&*settings) {
            assert!(effect.contains("already refused"), "{settings}: {effect}");
        }
        seen.insert(effect.to_owned());
    }
    assert_eq!(seen.len(), 6, "{seen:?}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_timeout_at_a_degraded_replica_names_the_lost_refusal() {
    let mut timeouts = 0;
    for settings in faults().flat_map(|it| [15, 16, 17].map(|seed| format!("{it}&seed={seed}"))) {
        let mut figure = run(&format!("{}&{settings}", crate::modes::five_replicas()));
        let events = trace(&mut figure);
        for cue in figure.narration().cues.iter().filter(|it| it.text.contains("times out")) {
            let names_loss = cue.text.contains("The refusal");
            let is_lost = events
                .iter()
                .any(|it| is_random_loss(it) && says(it, &["refused"]) && it.at < cue.at);
            assert!(is_lost || !names_loss, "{settings}: {}", cue.text);
            assert!(names_loss || !cue.text.contains("degraded mode"), "{settings}: {}", cue.text);
            timeouts += usize::from(names_loss);
        }
    }
    assert!(timeouts > 0);
}

#[test]
fn a_lost_answer_of_unknown_outcome_is_no_refusal() {
    let mut figure = run(
        "cap?mode=ap&copies=5&w=5&sloppy=off&pace=manual&part=none&tries=1&timeout=2s&loss=25%\
         &len=4s&seed=5&ev=pDE@0.5,ic1-1@0.8",
    );
    assert!(trace(&mut figure).iter().any(|it| is_random_loss(it) && says(it, &["unknown"])));
    let cues = figure.narration().cues;
    assert!(cues.iter().any(|it| it.text.contains("too few replies")));
    assert!(cues.iter().all(|it| !it.text.contains("refusal")));
}
