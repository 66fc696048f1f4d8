//! A request's server, held messages, fired election timers, and the keys `homes` and `elections`.

use crate::helpers::{finish, intervene, open, run, violated};
use figure::{Figure, RunTarget, TraceEvent, TraceKind};
use machine::Time;

const PAIR: &str = "cap?nodes=2&r=1&w=1&homes=A&pace=manual&part=none&sync=0&repair=off&len=1s";
const RAFT: &str = "cap?mode=cp&n=3&elections=manual&pace=manual&part=none&len=2s";
const MISSED_WRITE: &str = "ev=qAB@0.1,ic1-1@0.2,ic1B-0@0.4";

fn events(figure: &Figure, kind: TraceKind) -> Vec<TraceEvent> {
    let mut events = Vec::new();
    figure.trace(&mut |event| events.extend((event.kind == kind).then(|| event.clone())));
    events
}

/// Returns the time and the id of each message that is sent, arrives or is lost on a link.
fn on_link(figure: &Figure, kind: TraceKind, [from, to]: [&str; 2]) -> Vec<(Time, u64)> {
    let messages = events(figure, kind).into_iter().filter_map(|it| Some((it.at, it.message?)));
    messages.filter(|(_, it)| it.from == from && it.to == to).map(|(at, it)| (at, it.id)).collect()
}

fn leaders(figure: &Figure) -> String {
    let notes = events(figure, TraceKind::Server).into_iter();
    let won = notes.filter(|it| it.facts().iter().any(|fact| fact.kind.id() == "leader"));
    won.filter_map(|it| it.process).collect()
}

fn narration(figure: &Figure) -> String {
    let mut text: String = figure.narration().cues.iter().map(|cue| cue.text.as_str()).collect();
    scene::id_marks::unmark(&mut text);
    text
}

fn offers(figure: &Figure, target: RunTarget<'_>, code: &str) -> bool {
    figure.menu(&target.into()).iter().any(|item| item.action == intervene(code))
}

#[test]
fn a_client_misses_its_own_write_at_any_latency() {
    for latency in [5, 20, 100] {
        let figure = run(&format!("{PAIR}&lat={latency}&seed={latency}&{MISSED_WRITE},uAB@0.8"));
        assert_eq!(figure.warnings(), []);
        assert!(violated(&figure).contains(&"linearizable"));
        let text = narration(&figure);
        for part in ["holds back the messages from A to B", "asks B for", "releases the messages"] {
            assert!(text.contains(part), "{text}");
        }
        assert!(figure.link(false).query().contains(MISSED_WRITE));
    }
}

#[test]
fn why_names_the_hold_behind_a_stale_read_or_a_timeout() {
    let timeout = format!("{RAFT}&checkquorum=off&ev=tA@0.1,qAB@0.3,qAC@0.3,ic1-1@0.4");
    for (link, ends) in [(format!("{PAIR}&{MISSED_WRITE}"), "A to B"), (timeout, "A to B and C")] {
        let mut text = run(&link).reason().expect("a reason").text;
        scene::id_marks::unmark(&mut text);
        assert!(text.contains(&format!("Messages from {ends} were held back.")), "{text}");
    }
}

#[test]
fn a_named_server_is_near_unless_a_partition_separates_it() {
    let delay = |server| {
        let link = format!("pacelc?homes=A&pace=manual&jitter=0&len=2s&ev=ic1{server}-0@0.5");
        on_link(&run(&link), TraceKind::Arrived, ["c1", server])[0].0
    };
    assert_eq!(delay("C"), delay("A"));
    let figure = run(&format!("{PAIR}&timeout=100&ev=pB@0.1,ic1B-0@0.2,ic1-0@0.2"));
    assert_eq!(on_link(&figure, TraceKind::Lost, ["c1", "B"]).len(), 2, "the retry goes to B too");
    assert_eq!(on_link(&figure, TraceKind::Arrived, ["c1", "A"]).len(), 1);
}

#[test]
fn held_messages_arrive_after_the_release_in_order() {
    let figure = run(&format!("{RAFT}&jitter=100&hb=5&ev=tA@0.1,qAB@0.5,h@0.6,xA@0.7,uAB@1"));
    let [sent, arrived] =
        [TraceKind::Sent, TraceKind::Arrived].map(|it| on_link(&figure, it, ["A", "B"]));
    let late: Vec<_> = arrived.iter().filter(|(at, _)| *at > Time::ms(500)).collect();
    assert_eq!(sent.len(), arrived.len());
    assert!(late.len() > 30 && late[0].0 >= Time::s(1) && late.is_sorted_by_key(|it| it.1));
    assert_eq!(events(&figure, TraceKind::Hold)[0].text, "hold A->B");
}

#[test]
fn a_hold_without_messages_changes_nothing() {
    let fingerprint = |ev| run(&format!("{PAIR}&ev={ev}ic1-1@0.2")).fingerprint();
    assert_eq!(fingerprint("qAB@0.1,uAB@0.15,"), fingerprint(""));
}

#[test]
fn a_held_message_can_be_inspected_and_released_after_going_back() {
    let mut figure = run(&format!("{PAIR}&{MISSED_WRITE}"));
    let id = on_link(&figure, TraceKind::Sent, ["A", "B"])[0].1 as u32;
    figure.seek(Time::ms(300));
    assert!(figure.describe(&RunTarget::Message(id).into()).expect("a message").contains("held"));
    for target in [RunTarget::Message(id), RunTarget::Process("A"), RunTarget::Process("B")] {
        assert!(offers(&figure, target, "uAB"));
    }
    figure.apply_action(&intervene("uAB")).expect("a release");
    finish(&mut figure);
    let linked = run(&format!("{PAIR}&{MISSED_WRITE},uAB@0.3"));
    assert_eq!(figure.fingerprint(), linked.fingerprint());
    assert!(!violated(&linked).contains(&"linearizable"));
}

#[test]
fn a_sketch_shows_held_and_delayed_messages() {
    let id = on_link(&run(&format!("{PAIR}&ev=ic1-1@0.2")), TraceKind::Sent, ["A", "B"])[0].1;
    let delayed = format!("l{id}-300@0.205");
    for (ev, arrives) in [("qAB@0.1", false), ("qAB@0.205,uAB@0.5", true), (&delayed, true)] {
        let figure = run(&format!("{PAIR}&ev=ic1-1@0.2,{ev}"));
        let sketch = &figure.sheet().expect("a sketch").runs[0].1;
        let message =
            sketch.messages.iter().find(|it| (it.from, it.to) == (0, 1)).expect("a write");
        let (since, until) = message.held.expect("a hold");
        assert!(since < Time::ms(220) && until >= Time::ms(500), "{ev}");
        assert_eq!((message.ended <= sketch.end, &*message.label), (arrives, "held"), "{ev}");
    }
}

#[test]
fn only_the_chosen_replicas_lead() {
    assert_eq!(leaders(&run(RAFT)), "");
    for seed in 1..4 {
        for link in [RAFT, "guardian?on=on&elections=manual&pace=manual&len=2s"] {
            let figure = run(&format!("{link}&seed={seed}&ev=tC@0.5,pC@0.8,tB@1.5"));
            assert_eq!(leaders(&figure), "CB");
            let first = &events(&figure, TraceKind::Timeout)[0];
            assert_eq!((first.at, &*first.text), (Time::ms(500), "timeout C"));
        }
    }
    assert_eq!(leaders(&run(&format!("{RAFT}&ev=zB@0.1,tB@0.2,aB@0.3"))), "B");
}

#[test]
fn manual_elections_keep_check_quorum_and_pre_vote() {
    assert!(narration(&run(&format!("{RAFT}&ev=tA@0.1,pA@0.5"))).contains("A steps down"));
    let with_pre_vote = |ev| leaders(&run(&format!("{RAFT}&prevote=on&ev=tA@0.1,{ev}")));
    assert_eq!(with_pre_vote("tB@0.8"), "A");
    assert_eq!(with_pre_vote("xA@0.5,tB@0.8"), "AB");
}

#[test]
fn a_fired_timer_does_not_break_a_lease() {
    let link = "evidence?check=leader&lease=1s&elections=manual&pace=manual&len=3s&ev=pA@0.5";
    let early = run(&format!("{link},tB@0.6,tC@0.7"));
    assert_eq!((&*leaders(&early), early.warnings().len()), ("A", 2));
    assert_eq!(leaders(&run(&format!("{link},tC@1.7"))), "AC");
}

#[test]
fn useless_and_invalid_codes_get_a_warning() {
    for ev in [
        "uAB@1",
        "qAB@1,qAB@1",
        "qAA@1",
        "tA@0.1,tA@1",
        "xA@0.1,tA@1",
        "tc1@1",
        "iAB-0@1",
        "ic1c2-0@1",
        "ic1Z-0@1",
    ] {
        assert_eq!(run(&format!("{RAFT}&ev={ev}")).warnings().len(), 1, "{ev}");
    }
    assert_eq!(run(&format!("{PAIR}&ev=tA@0.5")).warnings().len(), 1);
    assert_eq!(open("evidence?check=storage&ev=ic1D-0@1").warnings().len(), 1);
}

#[test]
fn menus_offer_the_three_controls() {
    let figure = run(&format!("{RAFT}&ev=tA@0.1"));
    for (name, code) in [("B", "tB"), ("A", "qAC"), ("c1", "ic1B-0"), ("c1", "ic1C-1")] {
        assert!(offers(&figure, RunTarget::Process(name), code), "{code}");
    }
    assert!(!offers(&figure, RunTarget::Process("A"), "tA"));
}

#[test]
fn a_list_of_homes_places_and_counts_the_clients() {
    for id in ["cap", "quorums", "guardian", "evidence"] {
        let mut figure = run(&format!("{id}?homes=c.A.C.B&pace=manual&len=1s&ev=ic4-0@0.5"));
        assert_eq!(figure.warnings(), [], "{id}");
        assert_eq!(figure.param_value("homes").as_deref(), Some("C.A.C.B"));
        assert!(!on_link(&figure, TraceKind::Arrived, ["c4", "B"]).is_empty(), "{id}");
        figure.adjust("clients", "5");
        assert_eq!(figure.param_value("clients").as_deref(), Some("5"), "{id}");
        for homes in ["A.Z", "A..B", "A.A.A.A.A.A.A"] {
            assert_eq!(open(&format!("{id}?homes={homes}")).warnings().len(), 1, "{id}: {homes}");
        }
    }
}

#[test]
fn a_slower_network_stretches_a_script_and_keeps_its_story() {
    let ev = "tA@0.1,qAC@0.2,ic1B-1@0.2,xA@0.35,tB@0.4,uAC@0.5,ic1C-0@0.6";
    let mut figure = run(&format!("{RAFT}&checkquorum=off&timeout=5s&ev={ev}"));
    figure.adjust("lat", "100ms");
    finish(&mut figure);
    assert_eq!(leaders(&figure), "AB");
    assert!(narration(&figure).contains("Client 1 gets x = 1"), "{}", narration(&figure));
}
