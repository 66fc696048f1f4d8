//! The runs of `flp-triangle` in which two proposers of Paxos compete.

use crate::first_screen::{SIZES, draw, main_texts};
use crate::flp_triangle_causes::messages;
use crate::helpers::{run, status};
use figure::{Figure, TraceEvent, TraceKind, VerdictStatus};
use machine::Time;
use scene_checks::Legibility;

fn trace(figure: &Figure) -> Vec<TraceEvent> {
    let mut events = Vec::new();
    figure.trace(&mut |event| events.push(event.clone()));
    events
}

#[test]
fn the_duel_loses_no_message_and_chooses_no_value_at_any_latency() {
    for query in ["lat=2ms&len=200ms", "lat=7.001ms", "lat=200ms&len=10s"] {
        let figure = run(&format!("flp-triangle?paxos=duel&{query}"));
        assert_eq!(status(&figure.report(), "termination"), VerdictStatus::Violated, "{query}");
        let events = trace(&figure);
        assert!(events.iter().all(|it| ![TraceKind::Lost, TraceKind::Crash].contains(&it.kind)));
        assert!(messages(&events, TraceKind::Sent, "2b").is_empty(), "{query}");
        assert!(messages(&events, TraceKind::Arrived, "2a").len() > 20, "{query}");
    }
}

#[test]
fn a_crash_of_any_process_ends_the_duel() {
    for node in ["A", "B", "C"] {
        let report = run(&format!("flp-triangle?paxos=duel&ev=x{node}@0.405")).report();
        let statuses = ["agreement", "termination"].map(|id| status(&report, id));
        assert_eq!(statuses, [VerdictStatus::Holds; 2], "{node}");
    }
}

#[test]
fn the_later_proposer_replaces_its_own_vote_with_the_chosen_value() {
    let figure = run("flp-triangle?paxos=adopt");
    let events = trace(&figure);
    let requests = messages(&events, TraceKind::Sent, "2a").into_iter().filter(|it| it.to == "B");
    let requests: Vec<_> = requests.map(|it| (it.from, it.numbers)).collect();
    assert_eq!(requests, [("A", vec![1, 1]), ("C", vec![3, 0]), ("A", vec![4, 0])]);
    let causes = figure.narration().cues.into_iter().flat_map(|cue| cue.basis.causes);
    let expected = [
        "no-vote-reported node=A ballot=1",
        "higher-promise node=B ballot=3",
        "no-vote-reported node=C ballot=3",
        "majority-accepted value=0 ballot=3",
        "highest-vote node=A ballot=4 voted=3 value=0",
    ];
    assert_eq!(causes.map(|it| it.to_string()).collect::<Vec<_>>(), expected);
}

#[test]
fn the_picture_shows_both_votes_and_both_majorities() {
    let mut figure = run("flp-triangle?paxos=adopt");
    figure.seek(Time::ms(192));
    let texts = main_texts(&mut figure);
    let majorities =
        ["a majority has promised ballot 4", "a majority accepted 0 in ballot 3, so 0 is chosen"];
    for text in ["1 in ballot 1", "0 in ballot 3", "promise 4"].into_iter().chain(majorities) {
        assert!(texts.iter().any(|it| it == text), "{text}: {texts:?}");
    }
}

#[test]
fn the_picture_is_legible_throughout_a_run() {
    for query in ["adopt", "duel", "duel&loss=20%", "duel&ev=xB@0.05,rB@0.2"] {
        let mut figure = run(&format!("flp-triangle?len=300ms&paxos={query}"));
        for (ms, size) in (3..280).step_by(7).flat_map(|ms| SIZES.map(|it| (ms, it))) {
            figure.seek(Time::ms(ms));
            let scene = draw(&mut figure, 0, size);
            let problems = (scene.illegible_texts(13.0), scene.unfitted);
            assert_eq!(problems, (vec![], vec![]), "{query}, {ms} ms, {size:?}");
        }
    }
}

#[test]
fn the_competition_gives_up_liveness_and_ends_with_another_choice() {
    let mut figure = run("flp-triangle?async=off&n=5");
    figure.set_param("paxos", "duel").expect("a schedule");
    let values =
        |figure: &Figure| ["give", "n", "paxos"].map(|id| figure.param_value(id).expect(id));
    assert_eq!(values(&figure), ["live", "3", "duel"]);
    figure.set_param("give", "none").expect("a property");
    assert_eq!(values(&figure), ["none", "3", "off"]);
    assert_eq!(run("flp-triangle?paxos=duel&n=5").warnings().len(), 1);
}

#[test]
fn message_loss_is_blamed_only_if_paxos_has_time_to_decide_without_it() {
    for (latency, is_blamed) in [("20ms", true), ("200ms", false)] {
        let link = format!("flp-triangle?give=async&len=800ms&lat={latency}");
        let caption = run(&format!("{link}&loss=50%")).report().caption.expect("a caption");
        assert_eq!(caption.contains("The network loses"), is_blamed, "{caption}");
        assert_eq!(status(&run(&link).report(), "termination") == VerdictStatus::Holds, is_blamed);
    }
}

#[test]
fn each_disabled_rule_lets_two_values_be_chosen() {
    for (query, breach) in [
        ("adopt&without=promise", "accepts 1 in ballot 1, although it has promised ballot 3"),
        ("adopt&without=adoption", "proposes 1, although it knows that 0 was accepted in ballot 3"),
        ("turns&without=adoption", "proposes 0, although it knows that 1 was accepted in ballot 1"),
    ] {
        let figure = run(&format!("flp-triangle?paxos={query}"));
        assert_eq!(status(&figure.report(), "agreement"), VerdictStatus::Violated, "{query}");
        assert!(figure.reason().expect("a reason").text.contains(breach), "{query}");
        let cues = figure.narration().cues;
        assert!(cues.iter().any(|it| it.text.contains(breach)), "{query}: {cues:?}");
        assert!(cues.iter().all(|it| !it.text.contains("must propose")), "{query}");
    }
}

#[test]
fn a_schedule_that_does_not_need_the_disabled_rule_keeps_agreement() {
    for query in ["turns", "turns&without=promise", "duel&without=promise"] {
        let report = run(&format!("flp-triangle?paxos={query}")).report();
        let statuses = ["agreement", "termination"].map(|id| status(&report, id));
        assert_eq!(statuses, [VerdictStatus::Holds; 2], "{query}");
    }
}

#[test]
fn giving_up_a_property_adds_no_crash() {
    let mut figure = run("flp-triangle?len=200ms");
    for property in ["async", "det", "none", "safe"] {
        assert!(figure.adjust("give", property).warning.is_none(), "{property}");
        let replayed = run(&figure.link(false).to_string());
        assert_eq!(replayed.param_value("crashes").as_deref(), Some("0"), "{property}");
    }
}

#[test]
fn an_authors_phrase_or_script_gives_up_a_property_as_a_link_does() {
    let [mut by_phrase, mut by_script] = ["flp-triangle"; 2].map(run);
    by_phrase.apply_action(&figure::Action::Set("give=async".into())).expect("a property");
    by_script.set_param("give", "async").expect("a property");
    for figure in [by_phrase, by_script, run("flp-triangle?give=async")] {
        assert_eq!(
            figure.link(false).to_string(),
            "flp-triangle?v=2&async=off&give=async&crashes=1&same=off"
        );
    }
}

#[test]
fn the_sketch_omits_the_requests_on_the_slow_link() {
    for query in ["turns", "turns&without=adoption", "adopt", "adopt&without=promise"] {
        let sketch = crate::consensus_sketches::sketch(&format!("flp-triangle?paxos={query}"));
        assert!(sketch.messages.iter().all(|it| it.from == 1 || it.to == 1), "{query}");
    }
}

#[test]
fn two_chosen_values_violate_agreement_even_if_a_proposer_crashes_before_it_decides() {
    for query in ["adopt&without=promise&ev=xC@0.15", "turns&without=adoption&ev=xC@0.16"] {
        let mut figure = run(&format!("flp-triangle?paxos={query}"));
        let report = figure.report();
        assert_eq!(status(&report, "agreement"), VerdictStatus::Violated, "{query}");
        assert_eq!(report.headline.title, "Two values are chosen", "{query}");
        figure.set_panes("stage,summary").expect("two panes");
        assert!(main_texts(&mut figure).iter().any(|it| it == "both chosen"), "{query}");
    }
}

#[test]
fn agreement_is_violated_from_the_second_choice_on() {
    let mut figure = run("flp-triangle?paxos=adopt&without=promise");
    for (ms, expected) in [(139, VerdictStatus::Holds), (141, VerdictStatus::Violated)] {
        figure.seek(Time::ms(ms));
        assert_eq!(status(&figure.report(), "agreement"), expected, "{ms} ms");
    }
    figure.seek(figure.end());
    assert_eq!(figure.report().headline.title, "Processes disagree");
}

/// B accepts 1 after it has sent its promise, so its majority does have an accepted value.
#[test]
fn a_proposal_is_explained_by_the_promises_and_not_by_later_votes() {
    let cues = run("flp-triangle?paxos=adopt&without=promise").narration().cues;
    let expected = "No promise reported an accepted value, so C asks";
    assert!(cues.iter().any(|it| it.text.starts_with(expected)), "{cues:?}");
}
