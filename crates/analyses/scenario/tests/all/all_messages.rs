//! `detail=all` against the trace: a sketch lacks only the routine heartbeats of its run.

use crate::{compiled, replay};
use figure::sketch::Sketch;
use figure::{Figure, RunTarget, TraceEvent, TraceKind};

/// The first words of a heartbeat in a trace. A lock's renewal and a controller's metadata count.
const HEARTBEATS: [&str; 5] = ["heartbeat", "hb", "request the lock", "leader ", "no leader"];
/// The first words of a shipment of log entries, which is a heartbeat if it has nothing new.
const SHIPMENT: &str = "log up to ";
/// The first words of the answers that accept a heartbeat.
const ACKNOWLEDGEMENTS: [&str; 5] =
    ["log matches", "lock granted", "fetch from", "stored up to", "received up to"];

fn figure(text: &str, detail: &str) -> Figure {
    let link = params::Link::parse(&compiled(text).link).0;
    replay(&format!("{}?{}", link.diagram, link.query_with(&format!("detail={detail}"))))
}

fn sketch(figure: &Figure) -> &Sketch {
    &figure.sheet().expect("a sketch").runs[0].1
}

/// Returns the sent messages that the sketch lacks, although they are no routine heartbeats.
fn omissions(figure: &Figure) -> Vec<String> {
    let (sketch, mut missing) = (sketch(figure), Vec::new());
    let (mut heartbeats, mut arrivals, mut shipments) = (Vec::new(), Vec::new(), Vec::new());
    figure.trace(&mut |event: &TraceEvent| {
        let (Some(message), Some(body)) = (&event.message, event.body()) else { return };
        let (from, to) = (message.from.clone(), message.to.clone());
        if event.kind == TraceKind::Arrived && heartbeats.contains(&message.id) {
            arrivals.push((event.at, from, to));
            return;
        }
        if event.kind != TraceKind::Sent || from == to || event.at > sketch.end {
            return;
        }
        let starts = |words: &[&str]| words.iter().any(|it| body.starts_with(it));
        let shipment = body.strip_prefix(SHIPMENT).and_then(|it| it.split(',').next());
        let is_old = shipment.is_some_and(|end| {
            let shipment = (from.clone(), to.clone(), end.to_owned());
            let is_old = end.ends_with(" 0") || shipments.contains(&shipment);
            shipments.push(shipment);
            is_old
        });
        let is_heartbeat = starts(&HEARTBEATS) || is_old;
        let is_answer = starts(&ACKNOWLEDGEMENTS) && arrivals.contains(&(event.at, to, from));
        let target = RunTarget::Message(message.id.try_into().expect("a small id")).into();
        if sketch.messages.iter().any(|it| it.target == target) {
            return;
        }
        if is_heartbeat {
            heartbeats.push(message.id);
        } else if !is_answer && event.at > sketch.start {
            missing.push(format!("{} {}", event.at, event.text));
        }
    });
    missing
}

#[track_caller]
fn assert_complete(text: &str) {
    let figure = figure(text, "all");
    assert_eq!(omissions(&figure), [""; 0], "{text}");
    let sketch = sketch(&figure);
    let mut between = sketch.messages.iter().filter(|it| it.from.max(it.to) < sketch.node_count());
    assert_eq!(between.find(|it| it.contents.is_empty()), None, "{text}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_store_draws_each_message_that_is_no_routine_heartbeat() {
    let stores = "cap?n=3&r=2&w=2&sync=200ms cap?n=5&sloppy=on cap?n=3&merge=clock quorums?n=3 \
        cap?mode=cp&n=3&elections=auto&prevote=on evidence?check=storage&n=2 \
        evidence?check=leader&n=3 pacelc?n=3&store=timeline pacelc?n=3&store=leader \
        pacelc?n=3&store=session";
    let products = "cassandra cockroachdb cosmos dynamodb etcd kafka mongodb mysql postgres redis \
        riak spanner";
    let products = products.split(' ').map(|it| format!("pacelc?db={it}"));
    for store in stores.split(' ').map(str::to_owned).chain(products) {
        assert_complete(&format!(
            "{store}&tries=2&timeout=300ms; wait 1s; Alice writes 5 at A; cut A and B; \
             Alice writes 6 at A; Bob reads at B; wait 1s; heal; wait 500ms; Carol reads at B"
        ));
    }
}

#[test]
fn paxos_and_two_phase_commit_draw_each_message() {
    for text in [
        "flp-triangle?protocol=paxos&n=3; cut A and C; hold accepts from A to B; A proposes X; \
         C proposes Y; release; A proposes X",
        "layers?show=commit; A starts the transaction; until A receives a vote from C; A crashes; \
         wait 5s; A restarts; wait 5s",
    ] {
        assert_complete(text);
    }
    for link in ["flp-triangle?paxos=duel&len=400ms", "layers?show=commit&down=1&when=1"] {
        assert_eq!(omissions(&replay(&format!("{link}&detail=all"))), [""; 0], "{link}");
        assert!(!omissions(&replay(&format!("{link}&detail=brief"))).is_empty(), "{link}");
    }
}

#[test]
fn a_rejected_heartbeat_is_drawn_and_a_routine_one_is_not() {
    let text = "cap?mode=cp&n=3&checkquorum=off; A times out; partition A | B C; \
        Alice writes X at A; B times out; Bob writes Y at B; heal; wait 1s";
    assert_complete(text);
    let [all, full] = ["all", "full"].map(|detail| figure(text, detail));
    assert!(all.fingerprint() == full.fingerprint() && !omissions(&full).is_empty());
    let sketch = sketch(&all);
    for contents in ["heartbeat, term 1", "refused, term 2", "log differs", "no-op, term 2"] {
        assert!(sketch.messages.iter().any(|it| it.contents == contents), "{contents}");
    }
    assert!(sketch.messages.iter().all(|it| it.sent + machine::Time::ms(500) < sketch.end));
}
