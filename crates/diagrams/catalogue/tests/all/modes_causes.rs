//! The causes that `modes` states about its replicas and about its busy server.

use crate::cause_claims::{Claim, check_causes};
use crate::cluster_causes::confirms;
use crate::cluster_replay::{Past, ends, fact, is_at, says};
use crate::first_screen::{SIZES, draw};
use crate::helpers::{amount, run};
use figure::TraceKind::{Arrived, Crash, Lost, Pause, Restart, Resume, Sent};
use figure::{Fact, TraceEvent};
use machine::Time;
use sim::LossReason;
use std::collections::{BTreeMap, BTreeSet};

const SERVERS: &str = "ABCDEFGHIJKLMNOPQRST";
const ONE_WAY: &str = "modes?part=oneway";

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_trace_confirms_every_cause() {
    let extra = [
        ONE_WAY,
        "modes?wait=5s",
        "modes?part=none&pace=manual&n=3&wait=1s&ev=pC@1,xC@1.7",
        "modes?callers=1&trips=1&part=none&n=3&clients=1&timeout=50ms&len=2s",
        "modes?callers=1&trips=1&part=none&n=3&clients=1&pace=manual&ev=ic1-0@0.01,ic1-0@1",
        "modes?lat=500ms",
        "modes?loss=50%",
        "modes?pace=manual&ev=zD@0.9,aD@2",
        "modes?part=none&ev=xA@1,xB@1,xC@1.1,rA@2",
        "modes?part=none&pace=manual&crash=120&n=3&ev=ic1-0@2,ic2-0@3,ic3-0@3.5",
        "modes?system=server&load=400&duration=20s&outage=0",
        "modes?system=server&load=400&duration=20s&outage=0&queue=50",
        "modes?system=server&queue-order=lifo&duration=28s",
        "modes?system=server&client-breaker=hystrix&duration=32s",
        "modes?system=server&capacity=600&load=400&queue=150&outage=0&contention=5%&duration=20s",
    ];
    let kinds = [
        "heard",
        "heard-majority",
        "one-way",
        "paused",
        "calls-failed",
        "trials-succeeded",
        "minority-mode",
        "breaker-open",
        "unreachable",
        "held-past-timeout",
        "attempts-failed",
        "breaker-stops",
        "short-queue",
        "long-queue",
        "queue-full",
        "newest-first",
        "overloaded",
        "contention",
        "retries",
    ];
    check_causes("modes", &extra, &kinds, &[replicas, busy_server, confirms]);
}

#[test]
fn a_replica_that_still_hears_a_majority_is_not_called_cut_off() {
    let mut figure = run(ONE_WAY);
    let reason = figure.reason().expect("a reason");
    assert_eq!((reason.kind, kinds(&reason.basis.causes)), ("one-way-partition", vec!["one-way"]));
    let cues = figure.narration().cues;
    assert!(cues.iter().any(|cue| cue.kind.id() == "unnoticed-one-way"), "{cues:?}");
    for at in [Time::s(2), figure.end()] {
        figure.seek(at);
        let headline = figure.report().headline;
        assert!(headline.title.starts_with("One-way partition"), "{}", headline.title);
        let mut texts = vec![headline.sentence, figure.reason().expect("a reason").text];
        for item in draw(&mut figure, 0, SIZES[0]).items {
            if let scene::Item::Text { text, .. } = item {
                texts.push(text.to_string());
            }
        }
        for phrase in ["cut off", "cuts off", "missing heartbeats"] {
            assert!(texts.iter().all(|text| !text.contains(phrase)), "{texts:?}");
        }
    }
}

#[test]
fn the_result_and_its_reason_concern_the_same_event() {
    // D's partition was longer, but E's has not ended.
    let figure = run("modes?part=none&pace=manual&wait=2s&ev=pD@0.5,h@1.5,pE@3.5");
    assert!(figure.report().headline.sentence.starts_with("E has been cut off"));
    assert_eq!(figure.reason().expect("a reason").basis.causes[0].field("node"), Some("E"));
    let figure = run("modes?part=none&pace=manual&ev=xA@1,xB@1,xC@1");
    assert_eq!(figure.report().headline.title, "No side has a majority");
    let reason = figure.reason().expect("a reason");
    assert_eq!((reason.kind, reason.basis.causes[0].field("peers")), ("floor", Some("D,E")));
}

#[test]
fn crashes_are_not_called_a_partition_and_a_restart_is_not_a_timeout() {
    let figure = run("modes?part=none&pace=manual&ev=xA@1,xB@1,xC@1,rA@2");
    assert_eq!(figure.report().headline.title, "Fault detected late");
    let cues = figure.narration().cues;
    let restart = cues.iter().find(|cue| cue.at == Time::s(2)).expect("a cue");
    assert_eq!(
        (restart.kind.id(), restart.basis.causes[0].field("peers")),
        ("degraded-start", Some("A"))
    );
}

#[test]
fn a_failed_read_is_blamed_only_on_the_faults_that_took_the_majority() {
    let script = "ev=pDE@1,ic1-1@1.3,ic3-0@1.5,h@2.5";
    for (faults, cause) in [
        (format!("crash=51&{script}"), "The partition"),
        (format!("crash=49&loss=23%&{script}"), "The partition"),
        // E restarts long before the majority is lost.
        (
            "crash=1&ev=xE@0.1,rE@0.2,xA@1,xB@1,xC@1,ic3-0@1.5".to_owned(),
            "A, B and C were down, which",
        ),
    ] {
        let settings = "catch-up=on&hold=100ms&part=none&pace=manual&values=ordered&jitter=0%";
        let cues = run(&format!("modes?{settings}&{faults}")).narration().cues;
        let text = &cues.iter().rfind(|cue| cue.text.contains("3's read")).expect("a failure").text;
        // With message loss, the first attempt never reaches D.
        let refusal =
            if faults.contains("loss") { "degraded mode (1)" } else { "D was in degraded mode" };
        let end = format!("{refusal}. {cause} had left D without a majority.");
        assert!(text.ends_with(&end), "{text}");
    }
}

#[test]
fn blocked_links_and_paused_peers_are_not_a_false_alarm() {
    for link in [
        // D can reach the others through E, but it hears only from E.
        "modes?part=none&pace=manual&ev=kAD@1,kBD@1,kCD@1",
        // B and C need the paused A for their majority.
        "modes?seed=505&ev=zA@0.36,oCA@1.54,zA@2.17,h@2.92",
    ] {
        let kinds: Vec<_> = run(link).narration().cues.iter().map(|cue| cue.kind.id()).collect();
        assert!(kinds.contains(&"degraded") && !kinds.contains(&"false-alarm"), "{kinds:?}");
    }
}

#[test]
fn an_outage_shorter_than_the_timeout_is_not_blamed_for_timeouts() {
    let cues = run("modes?system=server&outage=500ms&duration=12s").narration().cues;
    assert_eq!(cues.iter().find(|cue| cue.kind.id() == "outage").expect("a cue").basis.causes, []);
}

#[test]
fn a_detected_partition_has_this_narration() {
    let cues =
        run("modes?part=none&pace=manual&jitter=0%&ev=pDE@1,ic3-0@1.5,h@2.5").narration().cues;
    let expected = [
        "Replicas in normal mode exchange heartbeats.",
        "A partition separates D and E from A, B and C.",
        "D has not noticed yet.",
        "D and E time out, and enter degraded mode.",
        "Client 3 asks D for x.",
        "Client 3's read is refused. D was in degraded mode.",
        "The partition heals.",
        "D and E hear a majority, and start recovery.",
        "After 300 ms, D and E return to normal mode.",
    ];
    let texts: Vec<_> = cues.iter().map(|cue| cue.text.replace('\u{a0}', " ")).collect();
    assert_eq!(texts, expected);
}

#[test]
fn the_checker_rejects_causes_that_did_not_occur() {
    let confirmed = |link: &str, cause: Fact| {
        let (figure, mut trace) = (run(link), Vec::new());
        figure.trace(&mut |event| trace.push(event.clone()));
        let cause = cause.with("node", "D").with("since", 1).with("at", 2);
        replicas(&Claim { figure: &figure, trace: &trace, at: figure.end(), cause: &cause })
    };
    assert_eq!(confirmed(ONE_WAY, Fact::new(figure::FactKind::OneWay)), Some(true));
    assert_eq!(confirmed("modes", Fact::new(figure::FactKind::OneWay)), Some(false));
    assert_eq!(
        confirmed(ONE_WAY, Fact::new(figure::FactKind::Heard).with("peers", "D,E")),
        Some(false)
    );
}

fn kinds(causes: &[Fact]) -> Vec<&'static str> {
    causes.iter().map(|cause| cause.kind.id()).collect()
}

fn seconds(text: &str) -> Time {
    Time::us((text.parse::<f64>().expect(text) * 1e6).round() as u64)
}

/// Returns a setting as a plain number: a duration in seconds, or a percentage as a fraction.
fn setting(claim: &Claim<'_>, id: &str) -> f64 {
    let text = claim.figure.param_value(id).expect(id);
    let (number, unit) = text.split_at(text.rfind(|c: char| c.is_ascii_digit()).expect(id) + 1);
    let scale = match unit {
        "us" => 1e-6,
        "ms" => 1e-3,
        "%" => 1e-2,
        _ => 1.0,
    };
    scale * number.parse::<f64>().expect(id)
}

/// Returns the replicas that `node` has certainly heard within its timeout at the time `at`, and
/// those that it may have heard. They differ by the order of the events at one time.
fn heard<'a>(claim: &Claim<'a>, node: &'a str, at: Time) -> [BTreeSet<&'a str>; 2] {
    let (whole, timeout) =
        (Past(claim.trace), Time::us((setting(claim, "wait") * 1e6).round() as u64));
    // At the start, every peer is presumed to have been heard.
    let servers = (0..setting(claim, "n") as usize).map(|index| &SERVERS[index..=index]);
    let mut latest: BTreeMap<_, _> = servers.map(|it| (it, Time::ZERO)).collect();
    let (mut earlier, mut backlog, mut is_paused, mut resumed) =
        (latest.clone(), vec![], false, None);
    for event in whole.until(at).0.iter().filter(|it| is_at(it, node)) {
        match event.kind {
            // A claim about the moment of a crash concerns what the replica had heard until then.
            Crash if event.at == at => earlier.clear(),
            Crash => (latest, earlier, backlog, is_paused) = Default::default(),
            Pause => is_paused = true,
            Resume => (is_paused, resumed) = (false, Some(event.at)),
            Arrived if !ends(event).0.starts_with('c') => backlog.push(ends(event).0),
            _ => {}
        }
        for peer in if is_paused { vec![] } else { std::mem::take(&mut backlog) } {
            latest.insert(peer, event.at);
            if event.at < at {
                earlier.insert(peer, event.at);
            }
        }
    }
    // A replica that resumes still has the timers of its pause to handle.
    let possible = latest.into_iter().filter(|it| it.1 + timeout >= at || resumed == Some(at));
    let certain = earlier.into_iter().filter(|it| it.1 + timeout > at);
    [certain.collect::<Vec<_>>(), possible.collect()]
        .map(|peers| peers.into_iter().map(|(peer, _)| peer).chain([node]).collect())
}

/// Checks the causes of the replicas' modes and of their breakers' states.
fn replicas(claim: &Claim<'_>) -> Option<bool> {
    let (whole, node) = (Past(claim.trace), claim.cause.field("node")?);
    let time = |name| seconds(claim.field(name));
    let is_majority = |count: usize| 2.0 * count as f64 > setting(claim, "n");
    let still_hears = || is_majority(heard(claim, node, time("at"))[1].len());
    Some(match claim.cause.kind.id() {
        "heard" => {
            let peers: BTreeSet<_> = claim.field("peers").split(',').collect();
            let [certain, possible] = heard(claim, node, time("at"));
            let now = whole.until(time("at")).since(time("at")).0.iter();
            let mut modes = now.filter(|it| is_at(it, node)).filter_map(|it| fact(it, "mode"));
            certain.is_subset(&peers)
                && peers.is_subset(&possible)
                && modes
                    .any(|it| (it.field("mode") != Some("minority")) == is_majority(peers.len()))
        }
        "heard-majority" => still_hears(),
        "one-way" => {
            let during = whole.until(time("at").saturating_sub(Time::us(1))).since(time("since"));
            let blocked = during.of_kind(Lost).filter(|it| it.loss_reason == Some(LossReason::Cut));
            let inbound = blocked.clone().filter(|it| ends(it).1 == node && it.at > time("since"));
            let silenced: BTreeSet<_> = inbound.map(|it| ends(it).0).collect();
            let arrivals = during.of_kind(Arrived).filter(|it| ends(it).0 == node);
            let mut reached: BTreeSet<_> = arrivals.map(|it| ends(it).1).collect();
            reached.retain(|peer| {
                !peer.starts_with('c') && !blocked.clone().any(|it| ends(it) == (node, peer))
            });
            still_hears()
                && is_majority(setting(claim, "n") as usize - silenced.len())
                && !is_majority(reached.len() + 1)
        }
        "paused" => {
            let mut pauses = whole.until(time("at")).since(time("since")).0.iter();
            whole.until(time("since")).is_in_state(node, Pause)
                || pauses.any(|it| matches!(it.kind, Pause | Resume) && is_at(it, node))
        }
        "calls-failed" | "trials-succeeded" => breaker(claim, node),
        _ => return None,
    })
}

/// Checks the calls that a breaker has seen since its previous change.
fn breaker(claim: &Claim<'_>, node: &str) -> bool {
    let is_change = |it: &&TraceEvent| {
        let is_own = |it: &Fact| it.field("service") == Some(claim.field("service"));
        it.at < claim.at && is_at(it, node) && fact(it, "breaker").is_some_and(is_own)
    };
    let previous = claim.past().iter().rfind(is_change).map_or(Time::ZERO, |it| it.at);
    let since = Past(claim.past()).since(previous);
    let mut responses =
        since.of_kind(Sent).filter(|it| is_at(it, node) && ends(it).1.starts_with('c'));
    if claim.cause.kind.id() == "trials-succeeded" {
        let has_restarted = since.since(claim.at).of_kind(Restart).any(|it| is_at(it, node));
        return !has_restarted && responses.any(|it| says(it, &["written", "read "]));
    }
    // A call has also failed if its client sends the next one before it has an answer.
    let is_request = |it: &&TraceEvent| is_at(it, node) && ends(it).0.starts_with('c');
    let whole = Past(claim.past());
    let answers = whole.of_kind(Sent).filter(|it| is_at(it, node) && ends(it).1.starts_with('c'));
    responses.any(|it| says(it, &["refused", "unknown"]))
        || since.of_kind(Arrived).any(|it| is_request(&it))
            && whole.of_kind(Arrived).filter(is_request).count() > answers.count() + 1
}

/// Returns the totals of the last whole second up to `at`: sent, succeeded, failed and queued.
fn totals(claim: &Claim<'_>, at: Time) -> [f64; 4] {
    let line = Past(claim.trace).until(at).0.iter().rfind(|it| it.text.ends_with(" queued"));
    let numbers = line.expect("totals").text.split(' ').filter_map(|word| word.parse().ok());
    numbers.collect::<Vec<_>>().try_into().expect("four totals")
}

/// Checks the busy server's causes. Its trace has totals only for whole seconds, so the queue and
/// the rates at other times come from the metrics.
fn busy_server(claim: &Claim<'_>) -> Option<bool> {
    claim.figure.param_value("system").filter(|system| system == "server")?;
    let at = seconds(claim.field("at"));
    let past = Past(claim.trace).until(at).0;
    let last = |prefix: &str| past.iter().rev().find_map(|it| it.text.strip_prefix(prefix));
    let rate = |prefix, id| {
        let changed = last(prefix).and_then(|rest| rest.split(' ').next()?.parse().ok());
        changed.unwrap_or_else(|| setting(claim, id))
    };
    let (capacity, load) =
        (rate("the capacity changes to ", "capacity"), rate("the load changes to ", "load"));
    let (timeout, metric) = (setting(claim, "deadline"), |id| amount(claim.figure, id));
    let service = |queued: f64| (1.0 + setting(claim, "contention") * (queued - 1.0)) / capacity;
    let queued = metric("queued");
    let is_long = queued * service(queued) > timeout;
    let (before, after) =
        (totals(claim, at.saturating_sub(Time::s(1))), totals(claim, at + Time::s(1)));
    let longest = [before[3], totals(claim, at)[3], queued].into_iter().fold(1.0, f64::max);
    let is_newest_first = claim.figure.param_value("queue-order")? == "lifo";
    Some(match claim.cause.kind.id() {
        "unreachable" => {
            last("the outage ") == Some("starts")
                || last("the server ").is_some_and(|it| it.starts_with("crashes"))
        }
        "held-past-timeout" => {
            let later = Past(claim.trace).since(at).0.iter();
            let end = later.clone().find(|it| it.text.starts_with("the outage ends"));
            let end = end.map_or(claim.figure.end(), |it| it.at);
            last("the outage ") == Some("starts")
                && (end - at).as_s_f64() > timeout
                && totals(claim, end + Time::s(1))[0] > totals(claim, at)[0]
        }
        "attempts-failed" => {
            last("the circuit breaker ") == Some("opens") && after[0] - before[1] >= 10.0
        }
        "breaker-stops" => last("the circuit breaker ").is_some_and(|state| state != "closes"),
        "short-queue" => !is_long && metric("goodput") > 0.0,
        "newest-first" => is_long && is_newest_first && metric("goodput") > 0.0,
        "long-queue" => is_long && !is_newest_first && metric("wasted") > 0.0,
        "late-answers" => metric("wasted") > 0.0 && after[0] - before[1] > 0.0,
        "queue-full" => metric("rejected") > 0.0 && after[0] - before[1] > 0.0,
        "contention" => service(longest) > 2.0 / capacity,
        // A fixed population's rate is random around its mean, which is at most the load.
        "overloaded" if setting(claim, "population") > 0.0 => {
            metric("sent") * service(longest) >= 1.0
        }
        "overloaded" => load * service(longest) >= 1.0 - 1e-9,
        "retries" => {
            // Each attempt beyond the number of requests is a retry.
            let [sent, succeeded, failed, _] = after;
            setting(claim, "retries") > 0.0
                && metric("sent") > 0.0
                && (sent > succeeded + failed || metric("stopped") > 0.0)
        }
        _ => return None,
    })
}
