//! The causes that `latency` states. The checker finds each read's messages in the trace.

use crate::agreeing_texts::{after_change, picture};
use crate::cause_claims::{Claim, check_causes};
use crate::cluster_causes::confirms;
use crate::cluster_replay::{Past, ends, fact, is_at, says};
use crate::random_runs::bounded_run;
use catalogue::latency::ENTRY;
use figure::TraceKind::{Arrived, Client, Lost, Sent, Timeout};
use figure::{Figure, TraceEvent};
use std::cell::RefCell;

const SCRIPT: &str = "pace=manual&values=ordered&len=3s&ev=ic1-1@0.6,ic1-1@1,ic3-0@1.1";
/// Dublin is down, so the leader in Virginia needs Singapore for its majority.
const WITHOUT_DUBLIN: &str = "latency?pace=manual&len=3s&ev=xB@0.9,ic3-0@1.1";

fn id(event: &TraceEvent) -> Option<u64> {
    event.message.as_ref().map(|message| message.id)
}

/// Calls `check` with the trace of the run at the claim's level, which may be the control run.
fn with_trace<T>(claim: &Claim<'_>, check: impl FnOnce(&[TraceEvent]) -> T) -> T {
    thread_local! {
        static CONTROL: RefCell<(String, Vec<TraceEvent>)> = RefCell::default();
    }
    let level = claim.field("level");
    if claim.figure.param_value("level").as_deref() == Some(level) {
        return check(claim.trace);
    }
    let link =
        crate::paired_runs::control_link(claim.figure, &[("level", level), ("writes", "raft")]);
    CONTROL.with_borrow_mut(|(cached, trace)| {
        if *cached != link {
            (*cached, *trace) = (link, Vec::new());
            bounded_run(&ENTRY, cached).trace(&mut |event| trace.push(event.clone()));
        }
        check(trace)
    })
}

/// Returns the events from the start of the claim's read to its end.
fn period<'a>(claim: &Claim<'_>, trace: &'a [TraceEvent]) -> Option<&'a [TraceEvent]> {
    let suffix = format!("(operation {})", claim.field("operation"));
    let is_own = |it: &TraceEvent| it.kind == Client && is_at(it, claim.field("client"));
    let start = trace.iter().position(|it| {
        is_own(it) && fact(it, "read-start").is_some() && it.text.ends_with(&suffix)
    })?;
    let length = trace[start + 1..].iter().position(is_own)?;
    Some(&trace[start..start + length + 2])
}

/// Returns the sends that lead to the last event. Each was made by the handler of the one before.
fn chain(mut events: &[TraceEvent]) -> Vec<&TraceEvent> {
    let mut sends = Vec::new();
    while let [before @ .., effect] = events
        && let Some(trigger) = before.iter().rfind(|it| matches!(it.kind, Arrived | Timeout))
        && (trigger.kind, trigger.at, &trigger.process) == (Arrived, effect.at, &effect.process)
        && let Some(index) = before.iter().position(|it| it.kind == Sent && id(it) == id(trigger))
    {
        sends.insert(0, &before[index]);
        events = &before[..=index];
    }
    sends
}

fn confirms_messages(claim: &Claim<'_>, trace: &[TraceEvent]) -> Option<bool> {
    let period = period(claim, trace)?;
    let route: Vec<&str> = claim.field("route").split(',').collect();
    let links: Vec<(&str, &str)> = route.windows(2).map(|pair| (pair[0], pair[1])).collect();
    let (mut sends, end) = (chain(period), period.last()?);
    if sends.is_empty() || claim.cause.kind.id() == "message-lost" {
        // A read without a response has no chain, and no chain has a lost message.
        sends = Past(period).of_kind(Sent).collect();
    }
    let is_confirmed = |sends: &[&TraceEvent]| {
        let (sent, (from, to)) = (sends[0], links[0]);
        let leads = |node, at| Past(trace).until(at).leads(node);
        let was_asked = || {
            let mut now = Past(period).until(sent.at).since(sent.at).of_kind(Arrived);
            now.any(|it| is_at(it, from) && says(it, &["r ", "read "])) && leads(from, sent.at)
        };
        sends.iter().map(|it| ends(it)).eq(links.iter().copied())
            && (end.at - sent.at).to_string() == claim.field("span")
            && match claim.cause.kind.id() {
                "message-lost" => Past(trace).of_kind(Lost).any(|it| id(it) == id(sent)),
                "asked-leader" => Past(trace).arrival(sent).is_some_and(|it| leads(to, it.at)),
                "asked-replica" => !says(sent, &["log ", "has ", "stored", "refused"]),
                "leader-check" => was_asked() && says(sent, &["heartbeat"]),
                "read-logged" => was_asked() && says(sent, &["append"]),
                _ => true,
            }
    };
    Some(sends.windows(links.len()).any(is_confirmed))
}

/// Confirms that a majority had stored a write, which starts at the claim's time, before it ended.
fn confirms_majority(claim: &Claim<'_>) -> Option<bool> {
    let (later, leader) = (Past(claim.trace).since(claim.at), claim.field("node"));
    let commit = later.0.iter().find(|it| it.at.to_string() == claim.field("at"))?.at;
    let has_stored = |peer: &str| {
        let mut replies = later.until(commit).of_kind(Arrived);
        replies.any(|it| ends(it) == (peer, leader) && says(it, &["log matches"]))
    };
    let mut peers = claim.field("peers").split(',');
    Some(
        2 * peers.clone().count() > Past(claim.trace).servers().len()
            && Past(claim.trace).until(commit).leads(leader)
            && peers.all(|peer| peer == leader || has_stored(peer)),
    )
}

fn confirms_own(claim: &Claim<'_>) -> Option<bool> {
    let is_confirmed = match claim.cause.kind.id() {
        "majority-wait" => confirms_majority(claim),
        "waited-for" | "asked-replica" | "asked-leader" | "leader-check" | "read-logged"
        | "message-lost" => with_trace(claim, |trace| confirms_messages(claim, trace)),
        _ => return None,
    };
    Some(is_confirmed == Some(true))
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let levels = [
        "log",
        "bounded",
        "abd",
        "epaxos",
        "index&from=lon",
        "lease&move=on",
        "causal&writes=local",
    ];
    let mut extra = levels.map(|level| format!("latency?level={level}&{SCRIPT}")).to_vec();
    for settings in [
        "loss=15%",
        "writes=local&loss=50%&pace=manual&timeout=600ms&tries=5&len=8.259s&seed=20\
         &ev=ic1-1@0.6,ic1-1@2.06,ic3-0@3.754",
        "level=log&crash=30",
        "level=abd&part=minority&move=on",
        "level=causal&writes=local&part=minority&move=on",
    ] {
        extra.push(format!("latency?{settings}"));
    }
    let extra: Vec<&str> = extra.iter().map(String::as_str).chain([WITHOUT_DUBLIN]).collect();
    let kinds = [
        "waited-for",
        "asked-replica",
        "asked-leader",
        "leader-check",
        "read-logged",
        "message-lost",
        "majority-wait",
    ];
    check_causes("latency", &extra, &kinds, &[confirms_own, confirms]);
}

#[test]
fn the_answer_to_why_follows_the_messages_of_the_read() {
    let route = |figure: Figure| {
        let reason = figure.reason().expect("a reason");
        reason.basis.causes[0].field("route").expect("a route").to_owned()
    };
    assert_eq!(route(bounded_run(&ENTRY, &format!("latency?{SCRIPT}"))), "c3,C,A,B,A,C,c3");
    assert_eq!(route(bounded_run(&ENTRY, WITHOUT_DUBLIN)), "c3,C,A,C,A,C,c3");
}

#[test]
fn the_first_race_has_this_narration() {
    let cues = bounded_run(&ENTRY, &format!("latency?{SCRIPT}")).narration().cues;
    let expected = [
        "3 replicas store the data. You are in Singapore. A client in Virginia writes x = 2. The \
         write waits for a majority.",
        "You start a linearizable read.",
        "A local read would return the stale x = 1 after 1 ms. Your read must ask the leader.",
        "The leader checks with Dublin that it still leads.",
        "The reply travels back to Singapore.",
        "The linearizable read returns x = 2 after 295 ms.",
    ];
    assert_eq!(cues.into_iter().map(|cue| cue.text).collect::<Vec<_>>(), expected);
}

#[test]
fn the_answer_to_why_starts_with_the_timeout_that_took_most_of_the_time() {
    let link = "latency?level=bounded&writes=local&loss=35%&pace=manual&timeout=600ms&tries=5&values=ordered&len=6.582s&ev=ic1-1@0.6,ic1-1@1.366,ic3-0@3.182";
    let reason = bounded_run(&ENTRY, link).reason().expect("a reason").text.replace('\u{a0}', " ");
    let expected = "took 769 ms. Its client timed out, and sent the read again after 600 ms. A message within Singapore had been lost. For the last 169 ms,";
    assert!(reason.contains(expected), "{reason}");
}

#[test]
fn the_map_shows_only_the_read_at_the_selected_level() {
    let mut strong = crate::helpers::opening("latency");
    strong.seek(machine::Time::ms(1_200));
    let texts = picture(&mut strong, "curve");
    assert!(texts.contains("reading…") && !texts.contains("got 1"), "{texts}");
    let texts = picture(&mut after_change("latency", "level", "eventual"), "curve");
    assert!(texts.contains("Your local read") && !texts.contains("round trip"), "{texts}");
}

#[test]
fn a_slower_control_read_is_narrated_as_a_comparison() {
    let cues = bounded_run(&ENTRY, &format!("latency?level=eventual&{SCRIPT}")).narration().cues;
    assert_eq!(cues.iter().filter(|cue| cue.kind.id() == "read-message").count(), 1);
    assert_eq!(
        cues[cues.len() - 1].text.replace('\u{a0}', " "),
        "A linearizable read would return x = 2 after 295 ms. Your read took 1 ms."
    );
}

#[test]
fn the_captions_name_the_losses_that_delay_the_opening() {
    let cues = after_change("latency", "loss", "25%").narration().cues;
    for part in [
        "The request is lost.",
        "Dublin to Virginia is lost, but another gets through.",
        "check with Dublin is lost",
    ] {
        assert!(cues.iter().any(|cue| cue.text.contains(part)), "{part}: {cues:?}");
    }
}

/// Runs a race in which a crash makes the client retry its write of x = 2.
fn retried_write(crashes: u32) -> Figure {
    crate::helpers::run(&format!(
        "latency?v=2&example=race&level=causal&crash={crashes}&len=5.051s\
         &ev=ic1-1@0.6,ic1-1@1,ic3-0@1.651"
    ))
}

fn narrates(figure: &Figure, text: &str) -> bool {
    figure.narration().cues.iter().any(|cue| cue.text.replace('\u{a0}', " ").contains(text))
}

#[test]
fn a_value_travels_only_from_the_attempt_that_reached_a_server() {
    let figure = retried_write(48);
    assert!(narrates(&figure, "x = 2 had 65"), "{:?}", figure.narration().cues);
}

#[test]
fn a_control_read_states_no_value_from_before_a_confirmed_write() {
    let figure = retried_write(49);
    assert!(narrates(&figure, "read would take 932 ms"), "{:?}", figure.narration().cues);
}

#[test]
fn the_name_of_a_replica_avoids_its_note() {
    let mut figure = retried_write(48);
    figure.seek(machine::Time::ms(3_194));
    let scene = crate::agreeing_texts::scene(&mut figure, "curve", 640.0);
    let areas = |part: &str| -> Vec<_> {
        let texts = scene.items.iter().filter_map(|item| {
            let scene::Item::Text { at, ref text, font, anchor, color } = *item else {
                return None;
            };
            let style = scene::TextStyle { font, anchor, color };
            text.contains(part).then(|| scene::label::extent(at, text, style))
        });
        texts.collect()
    };
    let (notes, names) = (areas("was down"), [areas("Virginia"), areas("Singapore")].concat());
    assert!(!notes.is_empty() && !names.is_empty());
    assert!(notes.iter().all(|note| names.iter().all(|name| !name.overlaps(*note))));
}
