//! The causes that `partitions` states, checked against the heartbeats in the trace.

use crate::cause_claims::{Claim, check_causes};
use crate::helpers::run;
use crate::lessons;
use figure::{TraceEvent, TraceKind};
use machine::Time;
use sim::LossReason;

const SHORT: &str = "partitions?kind=healthy&det=fixed&len=3s";

/// The kinds of cause, and settings under which each occurs.
const CASES: [(&str, &str); 15] = [
    ("heartbeats-lost", "ev=oBA@1"),
    ("heartbeat-arrived", "ev=oBA@1"),
    ("heartbeats-late", "p50=100ms&p99=1s&to=200ms"),
    ("heartbeat-not-due", "to=50ms"),
    ("clock-rate", "ev=gA-1000@2"),
    ("clock-rate", "ev=gB-10@1"),
    ("minority-running", "raft=on&n=3&ev=xA@2,xB@2,xC@2"),
    ("sender-crashed", "ev=xB@1"),
    ("node-down", "ev=xB@1"),
    ("sender-paused", "ev=zB@1"),
    ("monitor-restarted", "ev=xA@0.5,oBA@0.7,rA@1"),
    ("monitor-paused", "p99=5ms&hold=1s&ev=oBA@1,zA@PAUSE,h@1.6,aA@2"),
    ("suspicion-adopted", "hbto=ring&ev=xB@1"),
    ("suspicion-adopted", "hbto=ring&share=all&ev=xB@1"),
    ("leader-not-heard", "raft=on"),
];

/// Returns the link of a case. A pause at `PAUSE` starts just before A would suspect B.
fn link(query: &str) -> String {
    let cues = run(&format!("{SHORT}&p99=5ms&ev=oBA@1")).narration().cues;
    let suspicion =
        cues.iter().find(|cue| cue.kind.id() == "false-suspicion").expect("a suspicion");
    format!("{SHORT}&{}", query.replace("PAUSE", &(suspicion.at - Time::ms(1)).to_string()))
}

fn seconds(text: &str) -> Time {
    Time::us((text.parse::<f64>().expect("seconds") * 1e6).round() as u64)
}

fn setting(claim: &Claim<'_>, id: &str) -> String {
    claim.figure.param_value(id).expect("a parameter")
}

fn duration(claim: &Claim<'_>, id: &str) -> Time {
    let text = setting(claim, id);
    let digits = text.trim_end_matches(char::is_alphabetic);
    seconds(digits) / if text.ends_with("ms") { 1_000 } else { 1 }
}

fn is_at(event: &TraceEvent, kind: TraceKind, node: &str) -> bool {
    event.kind == kind && event.process.as_deref() == Some(node)
}

/// Returns the time of a node's last event of one kind, up to `at`.
fn last(claim: &Claim<'_>, kind: TraceKind, node: &str, at: Time) -> Option<Time> {
    claim.past().iter().rfind(|it| it.at <= at && is_at(it, kind, node)).map(|it| it.at)
}

/// A heartbeat's send time, with the event of its arrival or loss if the trace has one.
type Heartbeat<'a> = (Time, Option<&'a TraceEvent>);

/// Returns the heartbeats from the claim's peer to its node, in the order of sending.
fn heartbeats<'a>(claim: &Claim<'a>) -> Vec<Heartbeat<'a>> {
    let (mut ids, mut all) = (Vec::new(), Vec::<Heartbeat<'_>>::new());
    let (from, to) = (claim.field("peer"), claim.field("node"));
    for event in claim.trace.iter().filter(|event| event.text.ends_with(" hb")) {
        let Some(message) = event.message.as_ref().filter(|it| it.from == from && it.to == to)
        else {
            continue;
        };
        match ids.binary_search(&message.id) {
            Ok(index) => all[index].1 = Some(event),
            Err(_) => {
                ids.push(message.id);
                all.push((event.at, None));
            }
        }
    }
    all
}

/// The heartbeats of a pair before a suspicion.
struct Before<'a> {
    at: Time,
    restart: Option<Time>,
    /// The send time and the arrival time of the last heartbeat that the running node received.
    heard: Option<(Time, Time)>,
    /// The heartbeats that were sent after that one, and would have arrived at its speed.
    expected: Vec<Heartbeat<'a>>,
    /// The time since that heartbeat, or since the start of the node.
    silence: Time,
}

fn before<'a>(claim: &Claim<'a>) -> Before<'a> {
    let (at, all) = (seconds(claim.field("at")), heartbeats(claim));
    let restart = last(claim, TraceKind::Restart, claim.field("node"), at);
    let start = restart.unwrap_or_default();
    let arrival = |&(sent, end): &Heartbeat<'_>| {
        let end = end.filter(|it| it.kind == TraceKind::Arrived && (start..at).contains(&it.at))?;
        Some((sent, end.at))
    };
    let heard = all.iter().filter_map(arrival).max_by_key(|(_, arrived)| *arrived);
    let (sent, arrived) = heard.unwrap_or((start, start));
    let expected = all.into_iter().filter(|(it, _)| *it > sent && *it + (arrived - sent) <= at);
    Before { at, restart, heard, expected: expected.collect(), silence: at - arrived }
}

/// Returns true if a heartbeat that was sent at `sent` was lost for the claim's reason.
fn has_reason(claim: &Claim<'_>, sent: Time, loss: Option<LossReason>) -> bool {
    let start = duration(claim, "at");
    let is_during_fault = (start..start + duration(claim, "for")).contains(&sent);
    let is_total = [setting(claim, "loss"), setting(claim, "base")].contains(&"100%".to_owned());
    match (claim.field("reason"), loss) {
        ("failed-link", Some(LossReason::Random)) => is_during_fault && is_total,
        ("degraded-link", Some(LossReason::Random)) => is_during_fault && !is_total,
        ("random", Some(LossReason::Random)) => setting(claim, "base") != "0%",
        ("failed-link", Some(LossReason::Cut))
        | ("dropped", Some(LossReason::Dropped))
        | ("overflow", Some(LossReason::Full)) => true,
        _ => false,
    }
}

/// Returns true if the sender left out a heartbeat, and was stopped during the silence.
fn was_stopped(claim: &Claim<'_>, before: &Before<'_>, [stop, start]: [TraceKind; 2]) -> bool {
    let peer = claim.field("peer");
    let Some(stopped) = last(claim, stop, peer, before.at) else { return false };
    let since = before.heard.map_or(before.restart.unwrap_or_default(), |(sent, _)| sent);
    let has_ended_earlier = last(claim, start, peer, since).is_some_and(|ended| ended > stopped);
    let needed = before.silence.as_us() / duration(claim, "hb").as_us();
    !has_ended_earlier && (before.expected.len() as u64) < needed
}

fn suspicion(claim: &Claim<'_>) -> Option<bool> {
    let (node, peer) = (claim.cause.field("node")?, claim.cause.field("peer")?);
    let before = before(claim);
    let at = before.at;
    let position = claim.past().iter().position(|event| {
        event.at == at
            && is_at(event, TraceKind::Suspected, node)
            && event.details.iter().any(|fact| fact.field("peer") == Some(peer))
    });
    let Some(position) = position else { return Some(false) };
    let count = || claim.field("count").parse::<usize>().expect("a count");
    let expected = before.expected.iter();
    Some(match claim.cause.kind.id() {
        "heartbeats-lost" => {
            let lost = expected.filter(|(sent, end)| {
                end.is_some_and(|end| end.at <= at && has_reason(claim, *sent, end.loss_reason))
            });
            // The trace does not tell a fault's random losses from those of other links.
            let lost = lost.count();
            count() == lost || (setting(claim, "base") != "0%" && (1..lost).contains(&count()))
        }
        "heartbeats-late" => {
            let pending = expected.filter(|(_, end)| end.is_none_or(|end| end.at > at));
            // A heartbeat that is lost later may or may not have been doomed by then.
            let arriving = pending
                .clone()
                .filter(|(_, end)| end.is_some_and(|end| end.kind == TraceKind::Arrived));
            (arriving.count().max(1)..=pending.count()).contains(&count())
        }
        "heartbeat-not-due" => before.silence < duration(claim, "hb"),
        "clock-rate" => {
            // The trace has no event for a change of a clock, but it shows the effect.
            let (clock, percent) = (claim.field("clock"), claim.field("percent"));
            let is_fast = percent.parse::<u16>().expect("a percentage") > 100;
            let has_effect = if is_fast {
                clock == node
                    && (setting(claim, "det") != "fixed" || before.silence < duration(claim, "to"))
            } else {
                clock == peer
                    && duration(claim, "hb") * (expected.len() as u64 + 1) <= before.silence
            };
            has_effect
                && claim.figure.link(false).to_string().contains(&format!("g{clock}-{percent}@"))
        }
        "sender-crashed" => was_stopped(claim, &before, [TraceKind::Crash, TraceKind::Restart]),
        "sender-paused" => was_stopped(claim, &before, [TraceKind::Pause, TraceKind::Resume]),
        "monitor-restarted" => before.restart.is_some() && before.heard.is_none(),
        "monitor-paused" => {
            let paused = last(claim, TraceKind::Pause, node, at).unwrap_or(Time::MAX);
            last(claim, TraceKind::Resume, node, at) == Some(at)
                && before.heard.is_some_and(|(_, arrived)| arrived >= paused)
        }
        "suspicion-adopted" => {
            let mut earlier = claim.trace[..position].iter();
            let arrival = earlier.rfind(|event| is_at(event, TraceKind::Arrived, node));
            let message = arrival.filter(|it| it.at == at).and_then(|it| it.message.as_ref());
            // Only SWIM and the ring pass suspicions on.
            message.is_some_and(|message| message.from == claim.field("from"))
                && (setting(claim, "det") == "swim" || setting(claim, "hbto") == "ring")
        }
        _ => return None,
    })
}

fn other(claim: &Claim<'_>) -> Option<bool> {
    if claim.cause.kind.id() == "minority-running" {
        let count = |kind| claim.past().iter().filter(|it| it.kind == kind).count();
        let nodes: usize = setting(claim, "n").parse().expect("a count");
        let running = nodes + count(TraceKind::Restart) - count(TraceKind::Crash);
        return Some(2 * running <= nodes && running.to_string() == claim.field("count"));
    }
    let node = claim.cause.field("node")?;
    Some(match claim.cause.kind.id() {
        "node-down" => {
            let [crash, restart] = [TraceKind::Crash, TraceKind::Restart]
                .map(|kind| last(claim, kind, node, claim.at));
            crash.is_some() && crash >= restart
        }
        "heartbeat-arrived" => {
            let at = seconds(claim.field("at"));
            let mut ends = heartbeats(claim).into_iter().filter_map(|(_, end)| end);
            at <= claim.at && ends.any(|end| end.kind == TraceKind::Arrived && end.at == at)
        }
        "leader-not-heard" => {
            let at = seconds(claim.field("at"));
            let period = at.saturating_sub(duration(claim, "et"))..=at;
            let mut own = claim
                .past()
                .iter()
                .filter(|it| period.contains(&it.at) && it.process.as_deref() == Some(node));
            !own.clone().any(|it| it.kind == TraceKind::Arrived && it.text.contains(" Append "))
                && own.any(|it| {
                    it.at == at && it.details.iter().any(|it| it.kind.id() == "candidate")
                })
        }
        _ => return None,
    })
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn the_trace_confirms_every_cause() {
    let links = CASES.map(|(_, query)| link(query));
    let links = links.each_ref().map(String::as_str);
    check_causes("partitions", &links, &CASES.map(|(kind, _)| kind), &[other, suspicion]);
}

#[test]
fn a_paused_node_is_not_blamed_on_the_link_or_on_the_loss_rate() {
    // The link fails only after B's pause has caused the suspicion.
    let figure = run(&format!("{SHORT}&base=0.1%&ev=zB@1,oBA@2"));
    let causes = figure.reason().expect("a reason").basis.causes;
    assert_eq!(causes.iter().map(|cause| cause.kind.id()).collect::<Vec<_>>(), ["sender-paused"]);
    assert_eq!(figure.report().explanation, None);
}

#[test]
fn the_first_example_has_its_narration() {
    let cues = run(&lessons::of("partitions").first_example().link).narration().cues;
    let texts: Vec<_> = cues.iter().map(|cue| cue.text.as_str()).collect();
    let expected = [
        "Node B sends A a heartbeat every 250 ms to show that it is up. The timeout is 750 ms.",
        "The link fails in one direction: every message from B to A is lost.",
        "After 750 ms of silence, A suspects that B has crashed. But B is up. The link had \
         lost 3 heartbeats by then.",
        "The heartbeats from A still arrive, so B trusts A.",
    ];
    assert_eq!(texts, expected);
}

#[test]
fn a_wrong_clock_is_named_instead_of_the_heartbeat_interval() {
    for (event, expected) in
        [("gA-1000@2", "A's clock ran at 10 times"), ("gB-10@1", "B's clock ran at 0.1 times")]
    {
        let figure = run(&format!("{SHORT}&ev={event}"));
        for text in [figure.reason().expect(event).text, figure.report().caption.expect(event)] {
            assert!(text.contains(expected) && !text.contains("only every"), "{text}");
        }
    }
}

#[test]
fn every_text_reports_the_loss_of_a_second_leader() {
    let figure = run("partitions?raft=on&kind=healthy&n=3&ev=xC@2,xA@6");
    assert_eq!(figure.report().headline.title, "Raft has lost its leader");
    for text in
        [figure.reason().expect("a reason").text, figure.report().caption.expect("a caption")]
    {
        assert!(
            text.starts_with("The leader A crashed at 6") && text.contains("needs 2 votes"),
            "{text}"
        );
    }
    let narration = figure.narration();
    assert!(narration.cue_at(Time::s(6)).expect("a cue").text.contains("lost its leader"));
}
