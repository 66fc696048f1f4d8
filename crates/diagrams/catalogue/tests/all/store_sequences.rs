//! The requests, the messages' contents and the nodes' states in the sketches of all stores.

use crate::helpers::run;
use figure::sketch::{Ending, Fill, Sketch, Status};
use machine::Time;
use scene::Color;

const CAP: &str = "cap?stored=on&clients=2&pace=manual&part=none&jitter=0&sync=0";
const MANUAL: &str = "pace=manual&values=ordered&jitter=0";

fn sketch(link: &str) -> Sketch {
    run(link).sheet().expect(link).runs[0].1.clone()
}

fn requests(sketch: &Sketch) -> Vec<&str> {
    let shown = sketch.requests.iter().filter(|it| it.begun >= sketch.start);
    shown.map(|it| it.result.as_ref().map_or(&*it.text, |result| &result.text)).collect()
}

/// Lists the scene's messages between nodes, as in `AB write 2`.
fn contents(sketch: &Sketch) -> Vec<String> {
    let letter = |index| char::from(b'A' + index as u8);
    let shown = sketch.messages.iter().filter(|it| it.sent >= sketch.start);
    let shown = shown.filter(|it| it.from.max(it.to) < sketch.node_count());
    shown.map(|it| format!("{}{} {}", letter(it.from), letter(it.to), it.contents)).collect()
}

fn state(sketch: &Sketch, node: usize, ms: u64) -> &str {
    &sketch.actors[node].look(Time::ms(ms)).expect("a look").state
}

fn has_remark(sketch: &Sketch, node: usize, text: &str) -> bool {
    let mut remarks = sketch.actors[node].looks.iter().filter_map(|(_, look)| look.remark.as_ref());
    remarks.any(|(remark, _)| remark == text)
}

fn assert_values_change_only_on_arrivals(sketch: &Sketch, link: &str) {
    for (node, actor) in sketch.actors.iter().enumerate() {
        for [(_, old), (at, new)] in actor.looks.array_windows() {
            let mut arrivals = sketch.messages.iter().filter(|it| it.ending == Ending::Delivered);
            let has_arrival = arrivals.any(|it| (it.to, it.ended) == (node, *at));
            assert!(old.value == new.value || has_arrival, "{link}: {} at {at}", actor.name);
        }
    }
}

#[test]
fn every_store_shows_its_requests_and_then_falls_silent() {
    let stores = "log follower session leader timeline strict sloppy one lease cassandra-quorum \
                  cassandra-one dynamo cosmos bounded downgrade kafka spanner wall-clock";
    let guards = "majority own-term fencing write-back masking";
    let links = stores.split(' ').map(|store| format!("pacelc?part=none&store={store}"));
    let links = links.chain(guards.split(' ').map(|guard| format!("guardian?on=on&guard={guard}")));
    for link in links.chain(["evidence?check=storage".into(), "evidence?check=leader".into()]) {
        let sketch = sketch(&format!("{link}&{MANUAL}&len=6s&ev=ic1-1@2,ic2-0@3"));
        let [write, read] = requests(&sketch)[..] else { panic!("{link}") };
        assert!(write.starts_with("writes 1") && read.starts_with("reads 1"), "{link}: {read}");
        assert!(contents(&sketch).iter().all(|text| !text.ends_with(' ')), "{link}");
        assert!(sketch.messages.iter().all(|it| it.sent < Time::s(4)), "{link}");
        assert_values_change_only_on_arrivals(&sketch, &link);
    }
}

#[test]
fn a_node_does_not_change_through_the_events_of_another() {
    for keys in ["w=2&ev=ic1-1@1", "w=1&merge=lww&ev=pB@0.9,ic1-1@1,ic2-1@1.1,h@1.2"] {
        assert_values_change_only_on_arrivals(&sketch(&format!("{CAP}&nodes=2&r=1&{keys}")), keys);
    }
}

#[test]
fn siblings_are_separated() {
    let sketch =
        sketch(&format!("{CAP}&nodes=2&r=1&w=1&ev=pB@0.9,ic1-1@1,ic2-1@1.1,h@1.2,ic1-0@3"));
    assert_eq!(sketch.actors[0].look(sketch.end).expect("a look").value.text, "2 | 3");
    assert_eq!(requests(&sketch), ["writes 2", "writes 3", "reads 2 | 3"]);
}

#[test]
fn a_sketch_marks_a_new_old_inversion_and_rests_on_it() {
    let sketch = sketch(
        "quorums?n=3&r=2&w=3&wb=never&stored=on&pace=manual&jitter=0&len=2s&timeout=2s\
         &ev=ic1-1@1,l18-400@1.05,l19-400@1.05,ic2-0@1.1,ic3-0@1.2,l31-100@1.23",
    );
    assert_eq!(requests(&sketch), ["writes 2", "reads 2", "reads 1: older"]);
    let result = sketch.requests[3].result.as_ref().expect("a result");
    assert_eq!((sketch.outcome, result.color), (Some(result.at), Color::Red));
}

#[test]
fn a_read_repair_has_a_label() {
    let sketch = sketch(&format!("{CAP}&n=3&sloppy=off&ev=xC@0.9,ic1-1@1,rC@1.2,ic2-0@1.3"));
    assert_eq!(
        contents(&sketch).join("; "),
        "AB write 2; AC write 2; BA ack; BA read; BC read; AB value 2; CB value 1; BC repair: 2"
    );
}

#[test]
fn commit_wait_shows_clocks_timestamps_and_durations() {
    let sketch = sketch(&format!(
        "guardian?guard=commit-wait&on=on&n=3&{MANUAL}&len=1s&ev=kAB@0.05,ic1-1@0.1,ic2-1@0.19"
    ));
    assert_eq!([0, 1].map(|it| state(&sketch, it, 0)), ["clock 40 ms fast", "clock 40 ms slow"]);
    assert_eq!(
        [0, 1].map(|it| state(&sketch, it, 195)),
        ["timestamp 182\u{a0}ms", "timestamp 192\u{a0}ms"]
    );
    assert_eq!(requests(&sketch), ["writes 1 in 84\u{a0}ms", "writes 2 in 84\u{a0}ms"]);
}

#[test]
fn fencing_shows_tokens_but_no_renewals() {
    let sketch = sketch(&format!(
        "evidence?check=storage&clock=monotonic&buffer=250ms&n=2&homes=A.B&pause=2s&{MANUAL}\
         &timeout=5s&len=4s&ev=ic1-1@0.7,ic2-1@2.3"
    ));
    assert_eq!([2, 3].map(|node| &*sketch.actors[node].name), ["Lock service", "Storage"]);
    assert_eq!(
        contents(&sketch).join("; "),
        "AC lock?; CA granted, token 1; AD read, token 1; DA empty; \
         CB granted, token 2; BD read, token 2; DB empty; \
         BD write 2, token 2; DB ack; AD write 1, token 1; DA refused"
    );
    assert!(
        has_remark(&sketch, 2, "old lease expired")
            && has_remark(&sketch, 3, "refuses token 1, keeps 2")
    );
    assert_eq!(requests(&sketch), ["writes 1: refused", "writes 2"]);
}

#[test]
fn figure_8_shows_the_log_of_a_crashed_server_and_the_overwritten_entry() {
    let sketch = sketch(&format!(
        "guardian?guard=own-term&{MANUAL}&len=2s&seed=19&ev=pAB@0.59,ic1-1@0.6,xA@0.63,h@0.802,\
         pE@0.802,xE@0.812,rA@0.812,h@1.122,pAB@1.122,rE@1.122"
    ));
    assert_eq!(sketch.actors[4].look(Time::s(1)).expect("a look").status, Status::Crashed);
    let log = &sketch.actors[4].look(Time::s(1)).expect("a look").log;
    assert_eq!(log.description(), "log no-op (term 2, not known to be committed)");
    assert!(has_remark(&sketch, 2, "1 overwritten"));
}

#[test]
fn different_decisions_have_different_colours() {
    let sketch = sketch("guardian?guard=pbft&n=4&q=2&jitter=0&len=1s");
    let values = sketch.actors.iter().filter_map(|it| it.look(sketch.end)).map(|it| &it.value);
    let decisions: Vec<_> = values.filter(|it| !it.text.is_empty()).collect();
    assert!(decisions.iter().any(|it| it.text != decisions[0].text));
    assert!(decisions.iter().all(|it| (it.color() == Color::Green) == (it.text == "0")));
}

#[test]
fn the_election_of_a_configured_leader_is_skipped() {
    let sketch = sketch(&format!("pacelc?store=log&part=none&{MANUAL}&len=3s&ev=ic1-1@2"));
    assert_eq!(sketch.start, Time::ms(1_999));
}

#[test]
fn only_a_connected_observer_notices_a_write() {
    for store in
        ["pacelc?store=timeline&part=none", "guardian?guard=commit-wait", "evidence?check=leader"]
    {
        let link = format!("{store}&n=3&{MANUAL}&len=3s&ev=pC@1.9");
        let [idle, busy] = [&link, &format!("{link},ic1-1@2")].map(|link| run(link));
        let differs = |node| idle.observe(&busy, node, None).expect(store).difference.is_some();
        assert!(differs("B") && !differs("C"), "{store}");
    }
}

#[test]
fn a_hint_names_its_owner_and_is_handed_off() {
    let text = "cap?n=4&w=3&sloppy=on\nB crashes\nAl writes 1 at A\nwait 1s\nB restarts\nwait 2s";
    let messages =
        contents(&sketch(&scenario::compile(text, catalogue::ENTRIES).expect(text).link));
    for expected in ["AD write 1, hint for B", "DB hand off 1"] {
        assert!(messages.iter().any(|it| it == expected), "{messages:?}");
    }
}

#[test]
fn a_value_in_etcd_is_pale_until_it_commits() {
    let text = "pacelc?db=etcd&stored=on\nwait 1s\npartition C\nAlice writes 2 at A\nwait 1s";
    let sketch = sketch(&scenario::compile(text, catalogue::ENTRIES).expect(text).link);
    for actor in &sketch.actors[..2] {
        let values = actor.looks.iter().map(|(_, look)| &look.value);
        let mut fills: Vec<_> = values.filter(|it| it.text == "2").map(|it| it.fill).collect();
        fills.dedup();
        assert_eq!(fills, [Fill::Pale, Fill::Solid], "{}", actor.name);
    }
}

#[test]
fn a_node_that_asks_for_pre_votes_is_no_candidate() {
    let sketch = sketch(&format!("{CAP}&mode=cp&n=3&prevote=on&ev=pC@0.9,ic1-1@1.5"));
    assert!(has_remark(&sketch, 2, "pre-candidate") && !has_remark(&sketch, 2, "candidate"));
}
