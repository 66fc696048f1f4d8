//! The runs of `flp-triangle` in which a process of Paxos proposes only on command.

use crate::consensus_sketches::sketch;
use crate::first_screen::{SIZES, draw, main_texts};
use crate::flp_triangle_causes::messages;
use crate::helpers::{finish, metric_text, run, status};
use figure::sketch::{Fill, Sketch};
use figure::{Figure, RunTarget, TraceEvent, TraceKind, VerdictStatus};
use machine::Time;
use scene::id_marks::unmark;
use scene_checks::Legibility;
use sim::Rng;
use std::collections::BTreeSet;

/// A's value is accepted only by B before A crashes. C then proposes another value.
const PARTIAL_ACCEPT: &str = "ev=kAC@0,iA-1@0.02,xA@0.07,iC-2@0.12";
/// Five processes. The majorities of A and E overlap only in C.
const OVERLAP: &str = "n=5&ev=pABC@0,iA-4@0.02,h@0.2,pCDE@0.2,iE-5@0.22";

fn manual(query: &str) -> Figure {
    run(&format!("flp-triangle?protocol=paxos&{query}"))
}

fn brief(query: &str) -> Sketch {
    sketch(&format!("flp-triangle?protocol=paxos&detail=brief&{query}"))
}

fn plain(text: &str) -> String {
    let mut text = text.to_owned();
    unmark(&mut text);
    text
}

fn trace(figure: &Figure) -> Vec<TraceEvent> {
    let mut events = Vec::new();
    figure.trace(&mut |event| events.push(event.clone()));
    events
}

/// Returns each decision as its process and its value, such as `B1`.
fn decisions(figure: &Figure) -> Vec<String> {
    let facts = trace(figure).into_iter().flat_map(|event| event.facts());
    let decisions = facts.filter(|fact| fact.kind.id() == "decide");
    decisions.map(|it| ["node", "value"].map(|id| it.field(id).expect(id)).concat()).collect()
}

#[test]
fn without_a_proposal_nothing_is_sent_shown_or_violated() {
    let mut figure = manual("crashes=2&same=on&async=off&paxos=duel");
    assert!(trace(&figure).is_empty());
    let report = figure.report();
    assert!(report.verdicts.iter().all(|it| it.status != VerdictStatus::Violated));
    assert_eq!(report.headline.sentence, "No process has proposed a value.");
    assert!(main_texts(&mut figure).iter().all(|it| !it.contains(['0', '1'])));
    assert!(brief("").actors.iter().flat_map(|it| &it.looks).all(|it| it.1.value.text.is_empty()));
}

#[test]
fn another_size_value_or_timer_is_corrected_with_a_warning() {
    for (query, size, warnings) in
        [("n=5", "5", 0), ("n=4", "5", 1), ("n=7", "5", 1), ("ev=iA-0@0,iA-6@0,tA@0", "3", 3)]
    {
        let figure = manual(query);
        assert_eq!(figure.param_value("n").as_deref(), Some(size), "{query}");
        assert_eq!(figure.warnings().len(), warnings, "{query}");
    }
    assert_eq!(run("flp-triangle?paxos=adopt&ev=iA-1@0,pA@0,wA@0").warnings().len(), 3);
}

#[test]
fn a_later_proposer_adopts_the_chosen_value_or_that_of_a_minority() {
    assert_eq!(decisions(&manual(OVERLAP)), ["A4", "B4", "C4", "E4", "D4"]);
    assert_eq!(decisions(&manual(PARTIAL_ACCEPT)), ["C1", "B1"]);
    let minority = "n=5&ev=iA-1@0,pAB@0.05,xA@0.1,xD@0.1,h@0.1,iE-2@0.12";
    let mut figure = manual(minority);
    assert_eq!(decisions(&figure), ["E1", "B1", "C1"]);
    figure.seek(Time::ms(120));
    assert_eq!(figure.report().headline.title, "No consensus yet");
}

#[test]
fn a_proposer_does_not_retry_and_a_second_proposal_has_a_higher_ballot() {
    let stalled = manual("ev=pA@0,iA-1@0.02,h@0.1");
    assert_eq!(stalled.report().headline.title, "No value is chosen");
    assert_eq!(status(&stalled.report(), "termination"), VerdictStatus::Unknown);
    let again = manual("ev=pA@0,iA-1@0.02,h@0.1,iA-3@0.2");
    assert_eq!(metric_text(&again.report(), "rounds"), "4");
    assert_eq!(decisions(&again), ["A3", "B3", "C3"]);
    assert_eq!(status(&again.report(), "validity"), VerdictStatus::Holds);
}

#[test]
fn a_vote_survives_a_crash_but_not_the_loss_of_a_disk() {
    let script = |restart| format!("ev=pC@0,iA-1@0,xA@0.2,xB@0.2,{restart}B@0.22,h@0.22,iC-2@0.3");
    assert_eq!(decisions(&manual(&script("r"))), ["A1", "B1", "C1"]);
    let figure = manual(&script("w"));
    assert_eq!(status(&figure.report(), "agreement"), VerdictStatus::Violated);
    assert!(figure.reason().expect("a reason").text.contains("B has lost its disk"));
    let forgetful = manual("ev=iA-1@0,xB@0.2,wB@0.22").report();
    assert_eq!(forgetful.headline.sentence, "B has not decided yet.");
}

#[test]
fn a_reader_lets_a_process_propose_from_its_menu() {
    let mut figure = manual("");
    for (name, label) in [("B", "Let B propose 1"), ("C", "Let C propose 2")] {
        let item = figure.menu(&RunTarget::Process(name).into()).remove(0);
        assert_eq!(item.label, label);
        figure.apply_action(&item.action).expect("a proposal");
        finish(&mut figure);
        figure.seek(figure.end());
    }
    assert_eq!(decisions(&figure), ["B1", "A1", "C1"]);
    assert_eq!(metric_text(&figure.report(), "rounds"), "3");
}

#[test]
fn a_paused_process_is_not_narrated_as_answering_another_request() {
    let figure = manual("ev=zB@0,iC-2@0,iA-1@0.001,aB@0.2");
    let cues = figure.narration().cues;
    assert!(cues.iter().any(|it| it.text.starts_with("C rejects ballot 1")), "{cues:?}");
    assert!(cues.iter().all(|it| !it.text.contains("rejects ballot 3")), "{cues:?}");
    assert!(cues.iter().all(|it| !it.text.contains("adversary")), "{cues:?}");
}

#[test]
fn a_brief_sketch_has_textbook_labels_and_one_colour_for_each_value() {
    let sketch = brief(PARTIAL_ACCEPT);
    let mut labels: Vec<_> = sketch.messages.iter().map(|it| plain(&it.contents)).collect();
    labels.dedup();
    let first = ["prepare 1", "promise 1", "accept 1: 1", "accepted"];
    let second = ["prepare 3", "promise 3: 1 from 1", "accept 3: 1", "accepted", "decision"];
    assert_eq!(labels, [&first[..], &second[..]].concat());
    let looks = sketch.actors[2]
        .looks
        .iter()
        .map(|(_, look)| (look.value.fill, look.remark.as_ref().map_or_default(|it| plain(&it.0))));
    let expected = [
        (Fill::Hollow, ""),
        (Fill::Hollow, "proposes 2"),
        (Fill::Pale, "adopts 1"),
        (Fill::Solid, "decides 1"),
    ];
    assert_eq!(looks.collect::<Vec<_>>(), expected.map(|(fill, text)| (fill, text.to_owned())));
    let mut colours: Vec<_> = (1..=5)
        .map(|value| brief(&format!("ev=iA-{value}@0")).messages.pop().expect("a decision"))
        .map(|message| format!("{:?}", message.value.color()))
        .collect();
    colours.sort();
    colours.dedup();
    assert_eq!(colours.len(), 5);
}

#[test]
fn a_brief_sketch_marks_a_retry_and_names_competing_ballots() {
    let sketch = brief("ev=kAC@0,iA-1@0.02,qAB@0.05,iC-2@0.08,qCB@0.11,iA-1@0.15,uAB@0.16");
    let requests = sketch.messages.iter().filter(|it| (it.from, it.to) == (0, 1));
    let labels: Vec<_> = requests.map(|it| plain(&it.contents)).collect();
    assert_eq!(labels[..4], ["prepare 1", "accept 1: 1", "prepare 4", "accept 4: 1"]);
    assert!(sketch.messages.iter().any(|it| plain(&it.contents) == "reject: promised 3"));
    let remarks = sketch.actors[0].looks.iter().filter_map(|it| it.1.remark.as_ref());
    let remarks: Vec<_> = remarks.map(|(text, _)| plain(text)).collect();
    assert_eq!(remarks[..3], ["proposes 1", "accepts 1", "proposes 1 again"]);
    let alone = brief("ev=iA-1@0").messages;
    assert!(
        ["promise", "accept 1"].iter().all(|it| alone.iter().any(|m| plain(&m.contents) == *it))
    );
}

#[test]
fn a_brief_sketch_draws_doomed_copies_only_if_they_cost_the_majority() {
    for (faults, count) in
        [("kAC@0", 0), ("qAC@0", 0), ("kAC@0,kAB@0", 1), ("qAC@0,qAB@0", 1), ("qAC@0.03", 3)]
    {
        let sketch = brief(&format!("ev={faults},iA-1@0.001"));
        let copies = sketch.messages.iter().filter(|it| (it.from, it.to) == (0, 2));
        assert_eq!(copies.count(), count, "{faults}");
    }
}

#[test]
fn a_picture_that_starts_late_shows_the_ballots_as_its_starting_state() {
    let sketch = brief(&format!("{PARTIAL_ACCEPT}&since=0.11"));
    let states = sketch.actors.iter().map(|it| plain(&it.looks[0].1.state));
    assert_eq!(states.collect::<Vec<_>>(), ["ballot 1", "ballot 1", ""]);
}

#[test]
fn the_main_picture_is_legible_with_five_processes() {
    for query in [OVERLAP, "n=5&ev=iA-1@0,iC-2@0.01,iE-3@0.03,qBE@0.03,xD@0.05,zB@0.08"] {
        let mut figure = manual(query);
        for (ms, size) in (3..340).step_by(17).flat_map(|ms| SIZES.map(|it| (ms, it))) {
            figure.seek(Time::ms(ms));
            let scene = draw(&mut figure, 0, size);
            let problems = (scene.illegible_texts(13.0), scene.unfitted);
            assert_eq!(problems, (vec![], vec![]), "{query}, {ms} ms, {size:?}");
        }
    }
}

/// Returns a size and random interventions. `restart` is the code of a restart.
fn random_query(seed: u64, restart: char) -> String {
    let mut random = Rng::new(seed);
    let (size, mut ms) = (3 + 2 * (seed % 2), 0);
    let mut below = |end: u64| random.bits() % end;
    let mut inputs = Vec::new();
    for _ in 0..24 {
        let first = below(size);
        let [a, b] =
            [first, (first + 1 + below(size - 1)) % size].map(|it| (b'A' + it as u8) as char);
        ms += below(25);
        let (begin, end) = match below(12) {
            0..4 => (format!("i{a}-{}", 1 + below(5)), None),
            4 => (format!("x{a}"), Some(format!("{restart}{a}"))),
            // A majority must forget a value before another one can be chosen.
            _ if restart == 'w' => (format!("x{a}"), Some(format!("w{a}"))),
            5 => (format!("z{a}"), Some(format!("a{a}"))),
            6 => (format!("p{a}{b}"), Some("h".to_owned())),
            7 => (format!("o{a}{b}"), Some(format!("m{a}{b}"))),
            8 => (format!("d{}", below(40)), None),
            9 => (format!("l{}-{}", below(40), below(90)), None),
            _ => (format!("q{a}{b}"), Some(format!("u{a}{b}"))),
        };
        inputs.push(format!("{begin}@{}", Time::ms(ms)));
        inputs.extend(end.map(|code| format!("{code}@{}", Time::ms(ms + 1 + below(120)))));
    }
    format!("n={size}&seed={seed}&loss={}%&ev={}", seed % 3 * 5, inputs.join(","))
}

/// Counts the random runs that violate agreement, and checks each verdict against the trace.
fn violations(keys: &str, restart: char) -> usize {
    let is_violated = |seed: &u64| {
        let query = format!("{keys}&{}", random_query(*seed, restart));
        let figure = manual(&query);
        let (report, events) = (figure.report(), trace(&figure));
        let is_violated = status(&report, "agreement") == VerdictStatus::Violated;
        let announced = messages(&events, TraceKind::Sent, "D");
        let values: BTreeSet<_> = announced.iter().map(|it| it.numbers[0]).collect();
        assert!(is_violated || values.len() < 2, "{query}");
        for id in ["validity", "termination"] {
            assert_ne!(status(&report, id), VerdictStatus::Violated, "{query}");
        }
        let reason = figure.reason().expect("a reason").text;
        let has_cause = reason.contains("although") || reason.contains("lost its disk");
        assert_eq!(has_cause, is_violated, "{query}: {reason}");
        assert_eq!(brief(&query).actors.len(), 3 + 2 * (*seed as usize % 2));
        is_violated
    };
    (0..120).filter(is_violated).count()
}

#[test]
fn agreement_survives_random_interventions_only_with_every_rule_and_disk() {
    assert_eq!(violations("without=none", 'r'), 0);
    for (keys, restart) in [("without=promise", 'r'), ("without=adoption", 'r'), ("", 'w')] {
        assert!(violations(keys, restart) > 0, "{keys} {restart}");
    }
}
