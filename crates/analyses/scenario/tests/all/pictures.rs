//! The contents of a scenario's picture at each level of detail, and from the time in `since` on.

use crate::{compiled, replay};
use figure::Figure;
use figure::sketch::{Detail, Fill, Look, Sketch};
use machine::Time;
use params::Link;

const DEPOSED: &str = "guardian?guard=read-index&n=3; A times out; Alice writes 1 at A; \
    partition A | B C; B times out; Bob writes 2 at B; Alice reads at A";
const FENCING: &str = "evidence?check=storage&clock=monotonic&buffer=250ms&n=2; \
    Alice writes 1 at A; A pauses; until B acquires the lock; wait 300ms";

fn figure(text: &str, keys: &str) -> Figure {
    let link = Link::parse(&compiled(text).link).0;
    replay(&format!("{}?{}", link.diagram, link.query_with(keys)))
}

fn sketch(figure: &Figure) -> &Sketch {
    &figure.sheet().expect("a sketch").runs[0].1
}

/// Returns the successive remarks and states of an actor.
fn notes(sketch: &Sketch, actor: usize) -> Vec<String> {
    let note = |(_, look): &(Time, Look)| {
        format!("{} {}", look.remark.as_ref().map_or("", |it| &it.0), look.state).trim().to_owned()
    };
    let mut notes = Vec::from_iter(sketch.actors[actor].looks.iter().map(note));
    notes.retain(|it| !it.is_empty());
    notes.dedup();
    notes
}

/// Returns the different contents of the messages between nodes, in order.
fn contents(sketch: &Sketch) -> Vec<&str> {
    let between = sketch.messages.iter().filter(|it| it.from.max(it.to) < sketch.node_count());
    let mut contents = Vec::from_iter(between.map(|it| &*it.contents));
    contents.dedup();
    contents
}

#[test]
fn brief_raft_states_each_term_once_and_logs_only_on_request() {
    let [full, brief, logs, _] =
        Detail::ALL.map(|it| figure(DEPOSED, &format!("detail={}", it.id())));
    assert!(full.fingerprint() == brief.fingerprint() && full.fingerprint() == logs.fingerprint());
    assert!(contents(sketch(&full)).contains(&"write 2, term 2"));
    let expected = ["vote?", "yes", "write 1", "ack", "vote?", "yes", "write 2", "ack"];
    assert_eq!(contents(sketch(&brief)), expected);
    assert_eq!(notes(sketch(&brief), 1), ["times out candidate, term 2", "leader term 2"]);
    let has_log = |it| sketch(it).actors[2].looks.iter().any(|(_, look)| !look.log.is_empty());
    assert!(has_log(&logs) && !has_log(&brief));
}

#[test]
fn a_split_vote_shows_the_candidates_and_each_vote() {
    let text = "cap?mode=cp&n=4; hold messages from A to C; hold messages from D to B; \
        A times out; wait 0ms; D times out; wait 100ms; release; wait 100ms; A times out";
    let figure = figure(text, "detail=brief");
    let notes = [0, 1, 2, 3].map(|node| notes(sketch(&figure), node));
    let lost = ["times out candidate, term 1", "2 votes, needs 3 candidate, term 1"];
    assert_eq!(notes[0], [lost, ["times out again candidate, term 2", "leader term 2"]].concat());
    assert_eq!([&notes[1][..], &notes[2]].concat(), ["votes for A", "votes for D"]);
    let ballots = sketch(&figure).messages.iter().filter(|it| it.contents == "vote?");
    assert_eq!(ballots.count(), 9, "three requests in each of three candidacies");
    assert_eq!(notes[3], [lost[0], lost[1], "follower"]);
}

#[test]
fn a_refused_candidate_learns_why_and_asks_no_crashed_server() {
    let text = "cap?mode=cp&n=3; A times out; cut A and C; Alice writes 1 at A; A crashes; \
        start the picture; heal; C times out";
    let figure = figure(text, "detail=logs");
    let sketch = sketch(&figure);
    assert_eq!(contents(sketch), ["vote?", "no, log is behind"]);
    assert!(sketch.messages.iter().all(|it| it.to != 0));
    assert_eq!(notes(sketch, 2), ["times out, term 2 empty log", "1 vote, needs 2 empty log"]);
}

#[test]
fn a_deposed_leader_gets_only_the_messages_that_change_it() {
    let text = "cap?mode=cp&n=3&checkquorum=off; A times out; partition A | B C; \
        Alice writes 1 at A; B times out; Bob writes 2 at B; wait 200ms; start the picture; heal; \
        wait 500ms; Carol reads at A";
    let figure = figure(text, "detail=brief");
    let contents = contents(sketch(&figure));
    assert!(contents.ends_with(&["leader's log", "read", "value 2"]), "{contents:?}");
    assert!(!contents.contains(&"log differs") && !contents.contains(&"write 2"), "{contents:?}");
}

#[test]
fn a_new_holder_that_refuses_a_write_keeps_its_lock_and_gives_the_reason() {
    let text = FENCING.replace("wait 300ms", "Bob writes 2 at B");
    let figure = figure(&text, "detail=brief");
    let expected = ["has the lock token 2", "writes 2: refused, not caught up token 2"];
    assert_eq!(notes(sketch(&figure), 1)[..2], expected);
}

#[test]
fn a_brief_read_at_the_stale_replica_shows_its_repair() {
    let text =
        "cap?n=3&r=2&w=2&stored=on; C crashes; Alice writes 2 at A; C restarts; Bob reads at C";
    assert_eq!(notes(sketch(&figure(text, "detail=brief")), 2), ["read repair"]);
}

#[test]
fn brief_fencing_has_four_lanes_and_shows_a_load_only_if_it_explains_the_refusal() {
    let write = "Bob writes 2 at B; until Bob receives an ack from B";
    let written = figure(&format!("{FENCING}; {write}; A resumes"), "detail=brief");
    assert_eq!(sketch(&written).actors.len(), 4);
    let expected = [
        "lock?",
        "granted",
        "lock?",
        "granted",
        "write 2, token 2",
        "ack",
        "write 1, token 1",
        "refused",
    ];
    assert_eq!(contents(sketch(&written)), expected);
    assert!(
        notes(sketch(&written), 0).iter().any(|it| it.starts_with("writes 1: refused, old token"))
    );
    let loaded = figure(&format!("{FENCING}; A resumes"), "detail=brief");
    let expected =
        ["lock?", "granted", "lock?", "granted", "load, token 2", "write 1, token 1", "refused"];
    assert_eq!(contents(sketch(&loaded)), expected);
}

#[test]
fn a_holder_only_checks_its_lease_before_a_pause_and_does_nothing_during_it() {
    let buffered = figure(&format!("{FENCING}; A resumes"), "detail=brief");
    assert_eq!(
        notes(sketch(&buffered), 0)[..2],
        ["has the lock token 1", "checks its lease token 1"]
    );
    let text = "evidence?check=storage&n=2; Alice writes 1 at A; A pauses; Alice writes 2 at A; \
        wait 50ms; A resumes";
    let notes = notes(sketch(&figure(text, "detail=brief")), 0);
    assert_eq!(notes, ["has the lock token 1", "token 1", "request waits token 1", "token 1"]);
}

#[test]
fn a_held_message_is_delayed_in_a_brief_picture_and_has_both_names() {
    for start in [
        "cap?nodes=2&r=1&w=1; hold messages from A to B; Alice writes 1 at A",
        "flp-triangle?protocol=paxos; hold messages from A to B; A proposes X",
        "layers?show=commit; hold messages from A to B; A starts the transaction",
    ] {
        for (keys, label) in [("detail=brief", "delayed"), ("detail=full", "held")] {
            let figure = figure(&format!("{start}; wait 50ms; release"), keys);
            let held = sketch(&figure).messages.iter().find(|it| it.held.is_some()).expect(start);
            assert_eq!(held.label, label, "{start}");
            assert!(["held", "delayed"].iter().all(|word| held.names().any(|it| it == *word)));
        }
    }
}

#[test]
fn paxos_marks_the_choice_and_each_acceptance() {
    let text = "flp-triangle?protocol=paxos; hold messages from A to C; A proposes X; \
        until B receives an accept from A; A crashes; wait 100ms; C proposes Y; \
        expect event: accepted node=B ballot=1 value=X";
    crate::met(text);
    let figure = figure(text, "");
    let sketch = sketch(&figure);
    assert_eq!(notes(sketch, 1), ["X is chosen"]);
    let accepted = sketch.actors[1].looks.iter().filter(|(_, it)| it.value.fill == Fill::Pale);
    assert_eq!(Vec::from_iter(accepted.map(|(_, it)| it.version)), [1, 3]);
}

#[test]
fn an_uncommitted_value_has_a_colour_and_is_overwritten_only_by_a_visible_one() {
    for (write, remark) in [("", "discards X"), ("Bob writes Y at B; ", "X overwritten")] {
        let text = format!(
            "cap?mode=cp&n=3&checkquorum=off; A times out; partition A | B C; Alice writes X at A; \
             B times out; {write}heal; wait 500ms"
        );
        let figure = figure(&text, "detail=brief");
        let sketch = sketch(&figure);
        assert!(notes(sketch, 0).contains(&remark.to_owned()), "{:?}", notes(sketch, 0));
        let copy = sketch.messages.iter().find(|it| it.contents == "write X").expect("a copy");
        assert_eq!(copy.value.fill, Fill::Solid);
    }
}

#[test]
fn an_event_that_is_expected_too_early_is_reported_with_its_time() {
    let compiled =
        compiled("cap?mode=cp&n=3; A times out; expect event: leader node=B; B times out");
    let message = &compiled.lines[1].expectation.as_ref().expect("an expectation").message;
    assert!(message.contains("happens only after this line, at 0."), "{message}");
}

#[test]
fn two_keys_are_drawn_alike() {
    let text = "pacelc?store=timeline&n=3; hold messages from A to B C; Alice writes 1 to x at A; \
        Bob writes 2 to y at B; Carol reads x at C; release";
    let figure = figure(text, "");
    let sketch = sketch(&figure);
    let badges = sketch.actors[2].looks.iter().map(|(_, look)| &*look.value.text);
    assert_eq!(Vec::from_iter(badges), ["\u{2013}", "y=2", "x=1"]);
    assert_eq!(sketch.actors[2].look(sketch.end).expect("a look").details(), "y=2");
    assert_eq!(
        [0, 1, 2].map(|it| notes(sketch, it).concat()),
        ["leader for x", "leader for y", ""]
    );
    assert_eq!(
        sketch.requests[2].result.as_ref().expect("a result").text,
        "reads x (empty): stale"
    );
}

#[test]
fn a_read_repair_of_the_coordinator_has_its_reply_and_a_label() {
    let text = "cap?n=3&r=1&w=1; Alice writes 1 at A; hold messages from A to B; \
        Alice writes 2 at A; Bob reads at B; Bob reads at B";
    let figure = figure(text, "");
    let sketch = sketch(&figure);
    assert_eq!(notes(sketch, 1), ["read repair"]);
    assert!(sketch.messages.iter().any(|it| (it.from, it.to, &*it.contents) == (2, 1, "value 2")));
}

#[test]
fn the_time_before_since_appears_only_as_the_starting_state() {
    let whole = figure(DEPOSED, "detail=brief");
    let write = &sketch(&whole).requests[1];
    let since = write.begun + Time::ms(10);
    let mut figure = figure(DEPOSED, &format!("detail=brief&since={since}"));
    let sketch = sketch(&figure);
    assert_eq!((sketch.start, figure.now()), (since, since));
    assert_eq!(sketch.requests[0], *write);
    assert_eq!(contents(sketch), ["write 2", "ack"]);
    assert_eq!(notes(sketch, 1), ["leader term 2"]);
    assert!(sketch.cuts_at(since).contains(&(0, 1)));
    assert_eq!(sketch.actors[3].look(since).expect("a look").remark, None);
    let view = figure.entry().view_index(Some("sequence")).expect("a view");
    assert_eq!(figure.cycle(view).time_after(0), since);
    assert_eq!(figure.narration().time_after(1), since);
    assert_eq!(figure.visible_step(view, since, false), Some(since));
    figure.seek(Time::ZERO);
    let shared = replay(&figure.link(true).to_string()).link(false);
    assert_eq!((shared.detail, shared.since), (Some(Detail::Brief), Some(since.as_us())));
}

#[test]
fn since_stays_between_the_same_steps_of_a_stretched_script() {
    let link = "cap?n=3&pace=manual&part=none&jitter=0&len=1s&ev=ic1-1@0.1,ic1-1@0.3&since=0.25";
    let mut figure = replay(link);
    figure.adjust("lat", "300ms");
    while figure.work(4_096) {}
    assert!(figure.picture_start() > Time::ms(300));
    assert!(matches!(&sketch(&figure).requests[..], [it] if it.begun > figure.picture_start()));
    figure.adjust("lat", "20ms");
    assert_eq!(figure.picture_start(), Time::ms(250));
}

#[test]
fn a_late_since_is_ignored_with_a_warning() {
    for keys in ["since=2&t=1", "since=3", "since=9"] {
        let link = Link::parse(&format!("cap?v=2&len=3s&part=none&{keys}")).0;
        let entry = catalogue::ENTRIES.iter().find(|it| it.id == "cap").expect("a diagram");
        let mut figure = entry.open(&link);
        while figure.work(4_096) {}
        assert_eq!(
            Vec::from_iter(figure.warnings().iter().map(|it| &*it.key)),
            ["since"],
            "{keys}"
        );
        assert_eq!((figure.picture_start(), sketch(&figure).start), (Time::ZERO, Time::ZERO));
    }
}

#[test]
fn an_acceptance_after_a_decision_has_its_own_circle() {
    let text = "flp-triangle?protocol=paxos&n=3&without=promise; cut A and C; \
        hold accepts from A to B; A proposes X; hold accepts from C to B; C proposes Y; \
        release A to B; release C to B";
    let figure = figure(text, "detail=brief");
    let looks = &sketch(&figure).actors[1].looks;
    let mut circles = Vec::from_iter(looks.iter().map(|(_, it)| (&*it.value.text, it.value.fill)));
    circles.dedup();
    assert_eq!(circles[1..], [("X", Fill::Pale), ("X", Fill::Solid), ("Y", Fill::Pale)]);
    assert_eq!(notes(sketch(&figure), 1).last().unwrap(), "Y is chosen has decided X");
}

#[test]
fn a_drawn_confirmation_of_a_leader_has_its_reply() {
    let text = "cap?mode=cp&n=3&timeout=500ms; A times out; start the picture; cut A to C; \
        Alice writes 1 at A; until B receives an update from A; A crashes; B times out; \
        Bob reads at B";
    let figure = figure(text, "detail=brief");
    let between = sketch(&figure).messages.iter().filter(|it| it.from.max(it.to) < 3);
    let arrows = Vec::from_iter(between.map(|it| (it.from, it.to, &*it.contents)));
    assert_eq!(arrows[arrows.len() - 2..], [(1, 2, "leader?"), (2, 1, "ack")], "{arrows:?}");
}
