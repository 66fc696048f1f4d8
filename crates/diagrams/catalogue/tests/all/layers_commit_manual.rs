//! Two-phase commit with a manual start, in the diagram `layers`.

use crate::helpers::{amount, finish, open, run, violated};
use figure::sketch::{Fill, Sketch};
use figure::{Clock, Figure, RunTarget, TraceKind};
use machine::Time;
use sim::Rng;
use std::collections::BTreeSet;

fn manual(query: &str) -> Figure {
    run(&format!("layers?show=commit&start=manual&{query}"))
}

/// Returns the state of each process, from the picture's text alternative.
fn states(figure: &Figure) -> Vec<String> {
    figure.text_alternative().rows.into_iter().map(|row| row[3].clone()).collect()
}

/// Returns each message that was sent, as its receiver and its contents.
fn sent(figure: &Figure) -> Vec<String> {
    let mut sent = Vec::new();
    figure.trace(&mut |event| {
        if let (TraceKind::Sent, Some(message)) = (event.kind, &event.message) {
            sent.push(format!("{} {}", message.to, event.body().unwrap()));
        }
    });
    sent
}

fn causes(figure: &Figure) -> Vec<&'static str> {
    figure.reason().unwrap().basis.causes.iter().map(|it| it.kind.id()).collect()
}

fn sketch(figure: &Figure) -> &Sketch {
    &figure.sheet().unwrap().runs[0].1
}

#[test]
fn nothing_happens_until_a_reader_starts_the_transaction_at_the_coordinator() {
    let mut figure = manual("participants=3");
    assert_eq!((sent(&figure).len(), &*figure.report().headline.title), (0, "Not started"));
    let start = figure.menu(&RunTarget::Process("A").into()).remove(0);
    assert_eq!(start.label, "Start the transaction");
    figure.apply_action(&start.action).unwrap();
    finish(&mut figure);
    figure.seek(figure.end());
    assert_eq!(states(&figure), ["committed"; 4]);
}

#[test]
fn a_commit_takes_three_latencies_and_three_messages_per_participant() {
    for (participants, latency) in [(2, 1), (3, 20), (5, 300)] {
        let figure = manual(&format!("participants={participants}&lat={latency}ms&ev=iA-1@7"));
        assert_eq!(states(&figure), vec!["committed"; participants + 1]);
        let found = ["duration", "messages", "usual"].map(|id| amount(&figure, id) as usize);
        assert_eq!(found, [3 * latency, 3 * participants, 3 * participants]);
        let sentence = figure.report().headline.sentence;
        assert!(sentence.ends_with(&format!("within {} ms.", 3 * latency)), "{sentence}");
        assert_eq!(figure.clock(), Clock::Time);
        assert!(figure.end() <= Time::s(7) + Time::ms(5 * latency as u64));
    }
}

#[test]
fn a_no_vote_aborts_even_after_a_restart_of_its_participant() {
    let figure = manual("ev=iC-0@0,xC@0.01,rC@0.02,iA-1@0.03");
    let messages = ["B prepare", "C prepare", "A vote yes", "A vote no", "B abort", "C abort"];
    assert_eq!(sent(&figure), messages);
    assert_eq!(states(&figure), ["aborted"; 3]);
    assert_eq!(causes(&figure), ["voted-no"]);
}

#[test]
fn no_timer_expires_during_a_long_hold() {
    let figure = manual("ev=qAC@0,iA-1@0,uAC@300");
    assert_eq!((states(&figure), sent(&figure).len()), (vec!["committed".to_owned(); 3], 6));
}

#[test]
fn a_timeout_aborts_only_a_process_that_has_promised_nothing() {
    let coordinator = manual("ev=qCA@0,iA-1@0,tA@0.1");
    assert_eq!(states(&coordinator), ["aborted"; 3]);
    assert_eq!(causes(&coordinator), ["timed-out"]);

    let unvoted = manual("ev=qAC@0,iA-1@0,tC@0.1,uAC@0.2");
    assert_eq!(states(&unvoted), ["aborted"; 3]);
    assert_eq!(causes(&unvoted), ["timed-out"]);

    let prepared = manual("ev=iA-1@0,xA@0.03,tB@0.1");
    assert_eq!(states(&prepared), ["crashed", "prepared", "prepared"]);
    assert_eq!(violated(&prepared), ["termination"]);
    assert_eq!(prepared.report().headline.title, "Blocked");
}

#[test]
fn the_coordinator_blames_its_timeout_and_not_a_no_vote_that_was_lost() {
    let cues = manual("ev=oCA@0,iC-0@0,iA-1@0,tA@0.1").narration().cues;
    let decision = cues.iter().find(|cue| cue.at == Time::ms(100)).unwrap();
    assert!(decision.text.contains("timeout of the coordinator"), "{cues:?}");
}

#[test]
fn a_restarted_coordinator_announces_its_stored_decision_or_aborts() {
    let before = manual("ev=iA-1@0,xA@0.03,rA@1");
    assert_eq!(states(&before), ["aborted"; 3]);
    assert_eq!(causes(&before), ["coordinator-restarted"]);

    let after = manual("ev=iA-1@0,oAB@0.03,xA@0.07,h@0.5,rA@1");
    assert_eq!(states(&after), ["committed"; 3]);
    assert_eq!(sent(&after)[6..], ["B commit", "C commit"]);
}

#[test]
fn a_prepared_participant_that_times_out_learns_a_lost_decision() {
    let lost = "ev=iA-1@0,oAB@0.03,h@0.1";
    assert_eq!(states(&manual(lost)), ["committed", "prepared", "committed"]);
    assert_eq!(states(&manual(&format!("{lost},tB@0.2"))), ["committed"; 3]);
}

#[test]
fn commands_and_timeouts_need_the_manual_start() {
    let (plain, ignored) = (run("layers?show=commit"), run("layers?show=commit&ev=iB-0@0,tA@0.5"));
    assert_eq!((ignored.warnings().len(), ignored.fingerprint()), (2, plain.fingerprint()));
    for link in ["show=pbft&start=manual", "show=commit&start=manual&ev=iB-1@0"] {
        assert_eq!(open(&format!("layers?{link}")).warnings().len(), 1, "{link}");
    }
}

#[test]
fn the_settings_that_count_steps_do_not_apply() {
    let (plain, other) = (manual("ev=iA-1@0"), manual("n=9&down=1&wait=2&gst=9&len=10&ev=iA-1@0"));
    assert_eq!(plain.fingerprint(), other.fingerprint());
    for spec in plain.entry().specs {
        if ["n", "down", "when", "wait", "gst", "len"].contains(&spec.id) {
            assert!(!spec.applies(|id| plain.param_value(id)), "{}", spec.id);
        }
    }
}

#[test]
fn the_brief_sketch_has_the_words_of_a_textbook() {
    let figure = manual("detail=brief&ev=iC-0@0,iA-1@0.02");
    let contents: Vec<_> = sketch(&figure).messages.iter().map(|it| &*it.contents).collect();
    assert_eq!(contents, ["prepare", "prepare", "yes", "no", "abort", "abort"]);
    let looks = sketch(&figure).actors[1].looks.iter();
    let values: Vec<_> = looks.map(|(_, it)| (&*it.value.text, it.value.fill)).collect();
    assert_eq!(values, [("", Fill::Hollow), ("in doubt", Fill::Pale), ("abort", Fill::Hollow)]);
}

#[test]
fn the_brief_sketch_says_blocked_only_when_the_decision_is_missed() {
    for (faults, since) in [("", 40), (",xA@0.07", 70), (",tC@0.035,xA@0.07", 35)] {
        let figure = manual(&format!("detail=brief&ev=iA-1@0,oAC@0.025{faults}"));
        let blocked = sketch(&figure).actors[2].looks.iter().find(|it| it.1.remark.is_some());
        assert_eq!(blocked.map(|it| it.0), Some(Time::ms(since)), "{faults}");
    }
}

#[test]
fn the_brief_sketch_has_a_question_for_the_decision_and_no_interrupted_send() {
    for (crash, commits) in [("0.040001", 2), ("0.04", 1)] {
        let figure = manual(&format!("detail=brief&ev=iA-1@0,oAC@0.025,xA@{crash},tC@0.1"));
        let contents: Vec<_> = sketch(&figure).messages.iter().map(|it| &*it.contents).collect();
        let first = ["prepare", "prepare", "yes", "yes"];
        assert_eq!(
            contents,
            [&first, &["commit"; 2][..commits], &["yes again: decision?"]].concat()
        );
    }
}

#[test]
fn the_brief_sketch_omits_a_cut_that_lasts_only_while_the_coordinator_is_down() {
    for (rest, has_cut) in [("", false), (",h@0.1,rA@0.2", false), (",rA@0.2", true)] {
        let figure = manual(&format!("detail=brief&ev=iA-1@0,oAC@0.04,xA@0.04{rest}"));
        assert_eq!(!sketch(&figure).cuts.is_empty(), has_cut, "{rest}");
    }
}

#[test]
fn the_brief_sketch_of_an_automatic_start_omits_futile_retries() {
    let link = "layers?show=commit&down=1&when=2&ev=rA@40";
    let (full, brief) = (run(link), run(&format!("{link}&detail=brief")));
    assert!(sketch(&brief).messages.len() * 2 < sketch(&full).messages.len());
    // Every participant still decides on the arrival of an arrow.
    for (index, actor) in sketch(&brief).actors.iter().enumerate().skip(1) {
        let decided = actor.looks.last().unwrap().0;
        assert!(sketch(&brief).messages.iter().any(|it| (it.to, it.ended) == (index, decided)));
    }
}

/// Returns up to twelve random interventions in the first 200 ms, among them the start.
fn random_faults(random: &mut Rng, nodes: &[char]) -> Vec<String> {
    let mut faults = vec![format!("iA-1@0.0{}", random.below(4))];
    for _ in 0..random.below(12) {
        let [a, b] = [(); 2].map(|()| nodes[random.below(nodes.len() as u32) as usize]);
        let code = match random.below(14) as usize {
            kind @ 0..6 => format!("{}{a}", ['x', 'r', 'z', 'a', 't', 'p'][kind]),
            kind @ 6..10 if a != b => format!("{}{a}{b}", ['o', 'k', 'q', 'u'][kind - 6]),
            10 if a != 'A' => format!("i{a}-0"),
            11 => format!("d{}", random.below(12)),
            12 => format!("l{}-50", random.below(12)),
            _ => "h".to_owned(),
        };
        faults.push(format!("{code}@0.{:03}", random.below(200)));
    }
    faults
}

#[test]
fn random_faults_never_break_atomicity_and_all_decide_after_recovery() {
    let mut outcomes = BTreeSet::new();
    for seed in 0..200 {
        let participants = 2 + seed as usize % 4;
        let nodes = &['A', 'B', 'C', 'D', 'E', 'F'][..=participants];
        let mut ev = random_faults(&mut Rng::new(seed), nodes);
        ev.extend(["h@1", "iA-1@2", "xA@3", "rA@4"].map(str::to_owned));
        for a in nodes {
            ev.extend([format!("a{a}@1"), format!("r{a}@1")]);
            ev.extend(nodes.iter().filter(|b| *b != a).map(|b| format!("u{a}{b}@1")));
        }
        let query =
            format!("participants={participants}&sched=random&seed={seed}&ev={}", ev.join(","));
        let figure = manual(&query);
        let states = states(&figure);
        assert!(states.iter().all(|state| *state == states[0]), "{query}: {states:?}");
        assert!(violated(&figure).is_empty(), "{query}");
        let has_no_vote = sent(&figure).iter().any(|it| it == "A vote no");
        assert!(!has_no_vote || states[0] == "aborted", "{query}");
        let cues = figure.narration().cues;
        assert!(cues.iter().all(|cue| !cue.text.contains("step")), "{query}");
        outcomes.insert(states[0].clone());
    }
    assert_eq!(Vec::from_iter(outcomes), ["aborted", "committed"]);
}

#[test]
fn the_narration_keeps_every_event_of_one_instant_in_order() {
    let cues = manual("ev=iA-1@0,pC@0.04").narration().cues;
    let starts = ["The coordinator stores", "A partition", "C is blocked", "B commits"];
    let found = starts.map(|start| cues.iter().position(|cue| cue.text.starts_with(start)));
    assert!(found[0].is_some() && found.is_sorted_by(|a, b| a < b), "{cues:?}");
}
