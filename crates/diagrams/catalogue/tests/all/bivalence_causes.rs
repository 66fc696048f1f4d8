//! The causes that `bivalence` states.
//!
//! A claim about another order of messages is checked by playing that order in a second figure.

use crate::cause_claims::{Claim, check_causes};
use crate::helpers::{intervene, open};
use figure::{Figure, TraceEvent, TraceKind};
use machine::Time;

fn step(claim: &Claim<'_>, field: &str) -> Time {
    Time::s(claim.field(field).parse().unwrap())
}

/// Returns the decisions in a trace, each as its time, its process and its value.
fn decisions(trace: &[TraceEvent]) -> Vec<(Time, &str, &str)> {
    let facts = trace.iter().flat_map(|event| event.details.iter().map(|fact| (event.at, fact)));
    let decisions = facts.filter(|(_, fact)| fact.kind.id() == "decide");
    decisions.filter_map(|(at, it)| Some((at, it.field("node")?, it.field("value")?))).collect()
}

/// Returns the payload of a sent message: `R(2, 1)`.
fn payload(event: &TraceEvent) -> &str {
    event.text.splitn(4, ' ').last().unwrap()
}

/// Returns the values that the state machines can be made to decide after the time `at`.
fn decidable(figure: &mut Figure, at: Time) -> Vec<&'static str> {
    let decides = |value: &&str| {
        figure.seek(at);
        let mut trace = Vec::new();
        if figure.apply_action(&intervene(&format!("d{value}"))).is_ok() {
            figure.trace(&mut |event| trace.push(event.clone()));
        }
        decisions(&trace).iter().any(|(.., decided)| decided == value)
    };
    ["0", "1"].into_iter().filter(decides).collect()
}

/// The move was possible, the adversary made another one, and the move would have left one value.
fn threat_was_avoided(claim: &Claim<'_>) -> bool {
    let (at, node) = (step(claim, "step"), claim.field("node"));
    let next = claim.trace.iter().find(|event| event.at > at).unwrap();
    let number = |id: &str| id[1..].parse::<u8>().unwrap();
    let (sender, is_next) = match claim.cause.field("from") {
        Some(from) => (number(from), next.message.as_ref().is_some_and(|it| it.from == from)),
        // The senders 5 to 7 stand for suspicions.
        None => (number(claim.field("suspect")) + 4, next.kind == TraceKind::Suspected),
    };
    if !next.text.starts_with("the adversary") || is_next && next.process.as_deref() == Some(node) {
        return false;
    }
    let mut figure = open(&claim.figure.link(false).to_string());
    while figure.work(10_000) {}
    figure.seek(at);
    if figure.apply_action(&intervene(&format!("{}{sender}", number(node)))).is_err() {
        return false;
    }
    let (after, value) = (at + Time::s(1), claim.field("value"));
    let values = decidable(&mut figure, after);
    if !values.is_empty() {
        return values == [value];
    }
    // The shortest path is refused if it needs a stabilization, so a random order finishes the run.
    drop(figure.set_param("len", "200"));
    figure.seek(after);
    figure.apply_action(&intervene("c")).unwrap();
    let mut trace = Vec::new();
    figure.trace(&mut |event| trace.push(event.clone()));
    decisions(&trace).first().is_some_and(|(.., decided)| *decided == value)
}

/// Each process last sent the same message at both steps, the same number of rounds later.
fn state_repeats(claim: &Claim<'_>) -> bool {
    let last_sent = |process: &str, at: Time| {
        let is_own = |event: &&TraceEvent| {
            event.at <= at
                && event.kind == TraceKind::Sent
                && event.process.as_deref() == Some(process)
        };
        let (kind, rest) = payload(claim.trace.iter().rfind(is_own)?).split_once('(')?;
        let (round, value) = rest.split_once(',')?;
        Some((round.parse::<u32>().ok()?, (kind, value)))
    };
    let advance = |process: &str| {
        let before = last_sent(process, step(claim, "first"))?;
        let after = last_sent(process, step(claim, "last"))?;
        (before.1 == after.1).then_some(after.0 - before.0)
    };
    let [first, second, third] = ["p1", "p2", "p3"].map(advance);
    first > Some(0) && [second, third] == [first; 2] && decisions(claim.past()).is_empty()
}

/// Both values could be decided before the delivery, and only one after it.
fn delivery_settled(claim: &Claim<'_>) -> bool {
    let mut figure = open(&claim.figure.link(false).to_string());
    while figure.work(10_000) {}
    let at = step(claim, "step");
    decidable(&mut figure, at) == [claim.field("value")]
        && decidable(&mut figure, at - Time::s(1)) == ["0", "1"]
}

/// The process decided 1, another decided 0, and no input 0 reached the first before its decision.
fn input_was_missed(claim: &Claim<'_>) -> bool {
    let (node, decisions) = (claim.field("node"), decisions(claim.past()));
    let Some(&(at, ..)) = decisions.iter().find(|it| (it.1, it.2) == (node, "1")) else {
        return false;
    };
    let has_arrived = |sent: &TraceEvent| {
        let mut arrivals =
            claim.trace.iter().filter(|it| it.kind == TraceKind::Arrived && it.at <= at);
        arrivals.any(|it| it.message == sent.message && it.process.as_deref() == Some(node))
    };
    let mut zeros =
        claim.trace.iter().filter(|it| it.kind == TraceKind::Sent && payload(it) == "x=0");
    decisions.iter().any(|it| it.2 == "0") && !zeros.any(has_arrived)
}

fn voters_survive_a_crash(claim: &Claim<'_>) -> bool {
    let value = |key| claim.figure.param_value(key).unwrap();
    let link = format!("bivalence?protocol={}&votes={}&ev=xD@0", value("protocol"), value("votes"));
    crate::helpers::run(&link).report().headline.title.starts_with("Decided")
}

fn three_voters_start_alike(claim: &Claim<'_>) -> bool {
    let sent = claim.trace.iter().filter(|event| event.kind == TraceKind::Sent);
    let count = |vote| sent.clone().filter(|event| event.text.ends_with(vote)).count();
    count("vote 0 in round 1").max(count("vote 1 in round 1")) >= 9
}

fn confirms(claim: &Claim<'_>) -> Option<bool> {
    Some(match claim.cause.kind.id() {
        "threat-avoided" => threat_was_avoided(claim),
        "state-repeats" => state_repeats(claim),
        "settling-delivery" => delivery_settled(claim),
        "input-missed" => input_was_missed(claim),
        "crash-allowed" => voters_survive_a_crash(claim),
        "votes-equal" => three_voters_start_alike(claim),
        _ => return None,
    })
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn the_trace_confirms_every_cause() {
    let extra = [
        "bivalence?coin=parity&inputs=100&len=60",
        "bivalence?protocol=wait-one&inputs=011&player=hand&ev=23@0,13@1",
        "bivalence?protocol=voters&votes=0111",
    ];
    let kinds = [
        "threat-avoided",
        "state-repeats",
        "settling-delivery",
        "input-missed",
        "crash-allowed",
        "votes-equal",
    ];
    check_causes("bivalence", &extra, &kinds, &[confirms]);
}

#[test]
fn a_cue_claims_neither_an_open_outcome_after_decisions_nor_a_rule_that_clocks_end() {
    for (link, claim) in [
        ("bivalence?protocol=wait-one&inputs=011&player=hand&ev=32@0,13@1,21@2", "either value"),
        ("bivalence?clocks=on&seed=677", "only the first vote"),
    ] {
        let cues = crate::helpers::run(link).narration().cues;
        assert!(cues.len() > 3 && cues.iter().all(|cue| !cue.text.contains(claim)), "{cues:?}");
    }
}

#[test]
fn an_outcome_that_a_crash_fixed_is_not_blamed_on_the_inputs() {
    let mut figure = open("bivalence?len=30&crashed=p1");
    while figure.work(10_000) {}
    figure.seek(figure.end());
    let (result, reason) = (figure.report().headline.sentence, figure.reason().unwrap());
    assert!(result.contains("With p1 crashed"), "{result}");
    assert_eq!((reason.kind, reason.basis.causes.len()), ("fixed-start", 0));
}

#[test]
fn the_adversary_is_named_as_the_cause_only_after_it_has_avoided_a_threat() {
    for (link, at, kind) in [
        ("bivalence?len=30", 1, "still-open"),
        ("bivalence?len=30", 24, "adversary-avoids"),
        ("bivalence?coin=common", 24, "still-open"),
    ] {
        let mut figure = open(link);
        while figure.work(10_000) {}
        figure.seek(Time::s(at));
        assert_eq!(figure.reason().unwrap().kind, kind, "{link} at {at}");
    }
}

#[test]
fn the_opening_offers_a_message_that_would_settle_the_outcome() {
    let mut figure = crate::helpers::former_start("bivalence");
    let caption = figure.report().caption.expect("the opening rests on its finding");
    assert!(caption.contains("“p1 to p2” would leave only 0"), "{caption}");
    figure.apply_action(&intervene("21")).expect("a pending message");
    assert!(figure.report().headline.sentence.contains("only 0 can be decided"));
}

#[test]
fn a_reader_who_has_taken_over_keeps_their_place_after_a_change() {
    let mut figure = crate::helpers::run("bivalence?ev=23@22");
    figure.adjust("len", "60");
    assert_eq!(figure.now(), Time::s(23));
    assert!(figure.report().caption.expect("a caption").starts_with("You deliver"));
}
