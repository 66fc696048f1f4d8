//! The verdicts and metrics of the `guardian` diagram for known links.

mod picture;

pub use self::picture::ghost;

use crate::agreeing_texts::picture;
use crate::first_screen::draw;
use crate::helpers::{
    achieved, amount, finish, labels, measured, opening, run, subject_example, violated,
};
use crate::lessons;
use catalogue::guardian::ENTRY;
use figure::Figure;
use machine::Time;
use params::Kind;
use sampling::scaled;
use scene::{Item, Target};

/// The id of the page's start.
const START: &str = "missing-evidence";

fn mechanisms() -> impl Iterator<Item = &'static str> {
    let Kind::Choice(mechanisms) = ENTRY.specs[0].kind else { panic!("the mechanism comes first") };
    mechanisms.iter().map(|mechanism| mechanism.id)
}

/// Ignores availability and durability, because a refused request is not a wrong answer.
fn violates_safety(figure: &Figure) -> bool {
    violated(figure).iter().any(|id| !["available", "no-lost-write"].contains(id))
}

fn example_link(id: &str) -> String {
    format!(
        "guardian?{}",
        lessons::of(ENTRY.id).examples.iter().find(|example| example.id == id).expect(id).query()
    )
}

fn open_smallest(figure: &mut Figure) {
    let offered = figure.menu(&Target::default());
    let found = offered.iter().find(|item| item.label == "Open the smallest counterexample");
    let found = found.unwrap_or_else(|| panic!("nothing found: {}", figure.link(false)));
    figure.apply_action(&found.action).expect("the counterexample opens");
    finish(figure);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_smallest_counterexample_violates_safety_from_any_starting_link() {
    for example in &lessons::of(ENTRY.id).examples {
        let mut figure = measured(&example_link(&example.id));
        open_smallest(&mut figure);
        assert!(violates_safety(&figure), "{}", example.id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_mechanism_is_needed_and_holds_in_thousands_of_seeds() {
    for mechanism in mechanisms() {
        let runs: u32 = scaled(2_000);
        let figure = measured(&format!("guardian?guard={mechanism}&seeds={runs}"));
        assert!(amount(&figure, "without") > 0.0, "{mechanism}");
        assert!(amount(&figure, "with") <= 0.0, "{mechanism}");
        assert_eq!(figure.report().metrics[1].note, format!("of {runs} runs"));
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_smallest_violation_replays_by_link_and_needs_each_intervention() {
    for mechanism in mechanisms() {
        let mut figure = measured(&format!("guardian?guard={mechanism}"));
        open_smallest(&mut figure);
        let link = figure.link(false).to_string();
        let stopped = labels(&mut figure, "twin", "stopped");
        assert_eq!(stopped.len(), 1, "{link}");
        assert!(!achieved(&figure, "shorter"), "{link}");
        assert!(violates_safety(&run(&link)), "{link}");
        assert!(!violates_safety(&run(&format!("{link}&on=on"))), "{link}");
        for index in 0..figure.interventions().len() {
            let mut reduced = run(&link);
            reduced.remove_intervention(index);
            while reduced.work(10_000) {}
            assert!(!violates_safety(&reduced), "{link} without number {index}");
        }
    }
}

#[test]
fn the_step_that_is_named_is_the_cause_and_not_the_symptom() {
    for (id, step) in [
        ("vote", "0.970 s: C crashes"),
        ("read-index", "1.762 s: B handles \"r x\" from c2"),
        ("own-term", "B handles \"log matches up to entry 2\" from A"),
        ("commit-wait", "0.102 s: A handles \"w x=1\" from c1"),
    ] {
        let stopped = labels(&mut measured(&example_link(id)), "twin", "stopped");
        assert!(stopped[0].contains(step), "{id}: {stopped:?}");
    }
    for link in ["guardian?guard=vote", "guardian?guard=pbft&n=4&f=2"] {
        assert_eq!(labels(&mut measured(link), "twin", "stopped"), [""; 0], "{link}");
    }
}

#[test]
fn a_smaller_manual_counterexample_completes_the_task_and_minimality_is_reported() {
    let manual_link = |seed| {
        format!(
            "guardian?guard=causes&n=3&keys=2&pace=manual&jitter=100%&len=1s&seed={seed}&ev=ic1-1@0.1,ic2-3@0.11"
        )
    };
    let link = (0..100).map(manual_link).find(|link| violates_safety(&run(link))).expect("a seed");
    let figure = measured(&link);
    assert!(achieved(&figure, "shorter"), "{link}");
    assert_eq!(figure.report().metrics[3].note, "");
    assert_eq!(
        measured("guardian?guard=masking").report().metrics[3].note,
        "no smaller one exists"
    );
}

#[test]
fn pbft_changes_view_with_f_byzantine_nodes_and_violates_agreement_with_more() {
    let link = example_link("pbft") + "&on=on";
    let mut figure = run(&link);
    let log = figure.take_log_lines();
    for expected in ["B changes to view 1", "B decides", "C decides", "D decides"] {
        assert!(log.iter().any(|line| line.text.starts_with(expected)), "{expected}: {log:?}");
    }
    assert!(!violates_safety(&figure));
    assert_eq!(violated(&run(&(link + "&f=2"))), ["agreement"]);
}

#[test]
fn the_card_names_the_invariant_that_the_run_has_violated() {
    let mut figure = run(&example_link("majority"));
    assert!(picture(&mut figure, "comparison").contains("No read misses"));
    let mut figure = measured("guardian?guard=majority");
    open_smallest(&mut figure);
    let report = figure.report();
    let election = report.verdicts.iter().find(|verdict| verdict.id == "election-safety");
    figure.seek(election.and_then(|verdict| verdict.since).expect("two leaders in a term"));
    let texts = picture(&mut figure, "comparison");
    assert!(texts.contains("One leader per") && !texts.contains("No read misses"), "{texts}");
    // This counterexample needs no fault, and its election tests both runs.
    assert!(!texts.contains("partition"), "{texts}");
    figure.set_param("on", "on").expect("a switch");
    finish(&mut figure);
    assert_eq!(figure.report().headline.title, "Invariant holds so far");
}

#[test]
fn only_the_main_run_has_marks_on_the_playback_bar() {
    for (on, is_marked) in [("off", false), ("on", true)] {
        let figure = measured(&format!("{}&on={on}", example_link("majority")));
        let cues = figure.narration().cues;
        assert_eq!(cues.iter().any(|cue| cue.name == "write refused"), is_marked, "{cues:?}");
    }
}

#[test]
fn a_rejected_token_tests_fencing() {
    let mut figure = run(&(example_link("fencing") + "&on=on"));
    assert_eq!(figure.report().headline.tone, figure::Tone::Holds);
    assert!(picture(&mut figure, "comparison").contains("refused"));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_slider_that_violates_another_invariant_names_a_cause() {
    let moves = crate::controls::moves(&opening("guardian"));
    for change in moves.iter().filter(|(id, _)| ["lat", "loss", "crash"].contains(id)) {
        let mut figure = opening("guardian");
        crate::controls::apply(&mut figure, change);
        let (report, reason) = (figure.report(), figure.reason());
        let is_new = report.headline.tone == figure::Tone::Violated
            && report.headline.verdict != Some("linearizable");
        let has_cause =
            report.explanation.is_some() || reason.is_some_and(|it| !it.basis.causes.is_empty());
        assert!(!is_new || has_cause, "{change:?}: {:?}", report.caption);
    }
}

/// Returns the evidence and the action that the chain shows.
fn attempt(figure: &mut Figure) -> String {
    let hits = draw(figure, 0, (902.0, 460.0)).hits;
    let label = |target: &str| {
        let hit = hits.iter().find(|hit| hit.target.as_str() == target).expect(target);
        hit.label.split_once(": ").expect("a title").1.replace(['\u{2063}', '\u{2064}'], "")
    };
    ["evidence", "action"].map(label).join(" | ")
}

/// Returns the attempt of a link without the mechanism, and then with it.
fn attempts_at(link: &str, ms: u64) -> String {
    let shown = ["off", "on"].map(|on| {
        let mut figure = run(&format!("{link}&on={on}"));
        figure.seek(Time::ms(ms));
        attempt(&mut figure)
    });
    shown.join(" | ")
}

#[test]
fn too_little_evidence_blocks_the_action_only_with_the_mechanism() {
    for (id, unfounded, guarded) in [
        ("majority", "2 of 3 required servers | taken anyway", "blocked"),
        ("vote", "C forgot, and votes twice | taken anyway. B wins term 2", "already voted for A"),
        ("flush", "only in memory | taken anyway. B confirms x = 1", "2 copies | authorized"),
        ("own-term", "only the old entry | taken anyway. B commits entry 2", "commits nothing"),
        ("five-servers", "only the old entry | taken anyway. A commits entry", "commits nothing"),
        ("read-index", "1 of 2 required servers | taken anyway. B returns x = 1", "waiting"),
        ("dedup", "reveals the retry | taken anyway. B applies x = 1", "a retry | blocked"),
        ("dedup-atomic", "erased its record | taken anyway", "a retry | blocked"),
        ("fencing", "token 2 is newer | taken anyway. A returns x = 1", "is newer | blocked"),
        ("write-back", "B has an older value | taken anyway", "2 copies | authorized"),
        ("masking", "Only E reports 999999 | taken anyway", "authorized. B returns x = 1"),
        ("pbft", "2 of 3 votes | taken anyway", "3 votes | authorized"),
        ("causes", "x is missing | taken anyway. C stores y = 2", "x is missing | waiting"),
        ("commit-wait", "182 may be in the future | taken anyway", "182 has passed | authorized"),
        ("tombstones", "No record of the deletion | taken anyway", "is older | blocked"),
        (
            "up-to-date",
            "A voted despite its newer log | taken anyway",
            "A refuses its vote | blocked",
        ),
        ("membership", "taken anyway. C starts to remove A", "blocked. C cannot"),
    ] {
        let example = lessons::of(ENTRY.id).examples.iter().find(|it| it.id == id).expect(id);
        let shown = attempts_at(&example.link, example.at.as_us() / 1_000);
        let (_, with) = shown.split_once(unfounded).unwrap_or_else(|| panic!("{id}: {shown}"));
        assert!(with.contains(guarded), "{id}: {shown}");
    }
}

/// A script in which two of five servers confirm a write.
const SPLIT: &str = "guardian?v=1&homes=A.E&et=auto&pace=manual&values=ordered&jitter=0%&\
                     timeout=200ms&tries=5&ev=tA@0.02,ic1-1@0.45,pAB@0.65,tE@0.66,ic1-1@0.8";

#[test]
fn a_write_that_no_server_has_stored_has_no_copies() {
    let shown = attempts_at(&format!("{SPLIT},ic2-0@1.9&loss=28%&lat=4.1ms"), 2_300);
    assert!(shown.ends_with("A knows no leader | blocked. x = 2 not confirmed"), "{shown}");
}

#[test]
fn a_write_whose_answer_is_on_its_way_is_not_blocked() {
    let shown = attempts_at("guardian?v=1&guard=fencing", 1_650);
    assert!(shown.starts_with("Nobody checks the token |"), "{shown}");
    assert!(!shown.contains("blocked"), "{shown}");
}

#[test]
fn an_elections_votes_are_no_evidence_for_a_refused_write() {
    let link = "guardian?v=1&et=auto&lat=44ms&loss=29%&jitter=0%&clients=2&pace=manual&\
                timeout=200ms&tries=5&values=ordered&homes=A.E&ev=tA@0.02,ic1-1@0.966";
    let shown = attempts_at(link, 1_175);
    assert!(shown.ends_with("2 of 3 required servers | blocked. E is not elected"), "{shown}");
}

#[test]
fn a_write_whose_leader_crashes_has_an_unknown_outcome() {
    let shown = attempts_at(&format!("{SPLIT},xA@0.83"), 1_900);
    let expected = "1 of 3 required servers | outcome unknown. x = 2 not confirmed";
    assert_eq!(shown, [expected; 2].join(" | "));
}

#[test]
fn diverged_replicas_have_not_caught_up_and_the_reason_names_the_election() {
    let figure = run(
        "guardian?v=1&guard=up-to-date&n=3&et=auto&pace=manual&values=ordered&jitter=0%&len=2s&\
         ev=pC@0.55,ic1-1@0.6,xB@0.8,h@0.8,ic3-0@1.6",
    );
    let cues = figure.narration().cues;
    assert!(cues.iter().any(|it| it.text.contains("heals")), "{cues:?}");
    assert!(cues.iter().all(|it| !it.text.contains("caught up")), "{cues:?}");
    let reason = figure.reason().expect("a reason").text;
    let election = "C was elected with an older log than A, because the voting rule is off.";
    assert!(reason.ends_with(election), "{reason}");
}

#[test]
fn with_the_mechanism_the_write_has_an_unknown_outcome() {
    let invited = &lessons::of(ENTRY.id).invitation.as_ref().expect("an invitation").does;
    let cues = run(&format!("{}&{invited}", example_link(START))).narration().cues;
    let texts: Vec<_> = cues.iter().map(|it| it.text.replace('\u{a0}', " ")).collect();
    for expected in [
        "A stores x = 2, but needs a majority before it may confirm.",
        "Client 1 gets no answer. The outcome of its write is unknown.",
    ] {
        assert!(texts.iter().any(|it| it == expected), "{texts:?}");
    }
}

#[test]
fn the_summary_sets_the_runs_evidence_beside_a_complete_certificate() {
    for (on, action) in [("off", "Acts anyway"), ("on", "Not authorized")] {
        let mut figure = opening("guardian");
        figure.adjust("on", on);
        figure.set_panes("summary").expect("a summary");
        let scene = draw(&mut figure, 0, (700.0, 400.0));
        let slots = scene.hits.iter().map(|it| it.symbol).filter(|it| !it.is_empty());
        assert_eq!(slots.collect::<Vec<_>>(), ["evidence", "missing"]);
        let has = |word: &str| {
            scene.items.iter().any(|it| matches!(it, Item::Text { text, .. } if text == word))
        };
        assert!(has(action) && has("Authorized"), "{on}");
    }
}

#[test]
fn a_restarted_server_shows_its_vote_only_if_it_was_on_disk() {
    for (on, vote) in [("off", "no vote"), ("on", "voted for A")] {
        let mut figure = run(&format!("{}&on={on}", example_link("vote")));
        figure.seek(Time::ms(1120));
        let hits = draw(&mut figure, 0, (902.0, 460.0)).hits;
        let hit = hits.iter().find(|it| it.target.as_str() == "n:C").expect("the voter");
        assert!(hit.label.contains(vote), "{}", hit.label);
    }
}

#[test]
fn evidence_arrives_during_the_run() {
    for (ms, expected) in
        [(630, "1 of 3 required servers | waiting"), (700, "3 of 3 required servers | auth")]
    {
        let shown = attempts_at(&example_link("majority"), ms);
        assert!(shown.contains(expected), "{ms} ms: {shown}");
    }
}

#[test]
fn a_run_with_the_mechanism_never_acts_on_too_little_evidence() {
    for mechanism in mechanisms() {
        let mut figure =
            run(&format!("guardian?on=on&guard={mechanism}&keys=2&loss=5%&crash=30&len=2s"));
        for ms in (0..2_000).step_by(50) {
            figure.seek(Time::ms(ms));
            let shown = attempt(&mut figure);
            let action = shown.rsplit(" | ").next().expect("an action");
            assert!(!action.contains("anyway"), "{mechanism} at {ms} ms: {shown}");
        }
    }
}

#[test]
fn the_caption_follows_the_switch_in_every_example() {
    for example in &lessons::of(ENTRY.id).examples {
        for (before, on, start) in [("off", "on", "With "), ("on", "off", "Without ")] {
            let mut figure = run(&format!("{}&on={before}", example.link));
            crate::controls::apply(&mut figure, &("on", on.to_owned()));
            let caption = figure.report().caption.expect("a caption");
            let fits = caption.chars().count() <= crate::controls::CAUSE_MAX;
            assert!(caption.starts_with(start) && fits, "{}: {caption}", example.id);
        }
    }
}

#[test]
fn a_replica_catches_up_on_updates_that_depend_on_each_other() {
    for (joint, value) in [("on", Some(3)), ("off", None)] {
        let figure = run(&format!(
            "guardian?guard=causes&on=on&joint={joint}&n=3&keys=2&pace=manual&values=ordered&\
             len=10s&ev=pC@0.1,ic1-1@0.2,ic1-3@0.4,ic1-1@0.6,h@1,ic3-0@9"
        ));
        assert_eq!(figure.history().last().expect("a read").value, value);
    }
}

#[test]
fn each_link_of_the_chain_labels_its_object() {
    let mut figure = opening("guardian");
    let texts = crate::first_screen::main_texts(&mut figure);
    for label in ["Threat", "Invariant", "Mechanism", "Evidence", "Action"] {
        assert_eq!(texts.iter().filter(|it| *it == label).count(), 1, "{label}: {texts:?}");
    }
    // Authors highlight the five links of the chain.
    let hits = draw(&mut figure, 0, (902.0, 460.0)).hits;
    for target in (0..5).map(|link| format!("chain:{link}")) {
        assert!(hits.iter().any(|hit| hit.target.as_str() == target), "{target}");
    }
}

#[test]
fn the_guarded_read_returns_the_right_value_when_the_example_opens() {
    for (id, wrong, right) in [("masking", "forged", "x = 1"), ("commit-wait", "stale", "x = 2")] {
        let mut figure = subject_example(&ENTRY, "guard", id);
        let shown = picture(&mut figure, "comparison");
        assert!(shown.lines().any(|it| it.ends_with(wrong)), "{shown}");
        assert_eq!(ghost(&mut figure), Some(format!("If switched on: Client 2 gets {right}")));
    }
}

#[test]
fn no_view_calls_a_forged_read_stale() {
    let mut figure = measured(&example_link("masking"));
    for view in ["comparison", "cluster", "lanes", "twin"] {
        let shown = picture(&mut figure, view);
        assert!(!shown.contains("stale"), "{view}: {shown}");
    }
}

#[test]
fn a_queued_write_is_narrated_in_each_run_at_its_own_time() {
    for (on, at) in [("off", Time::ms(140)), ("on", Time::us(184_001))] {
        let cues = run(&format!("{}&on={on}", example_link("commit-wait"))).narration().cues;
        let write = cues.iter().find(|it| it.text.replace('\u{a0}', " ").contains("writes x = 2."));
        assert_eq!(write.map(|it| it.at), Some(at));
    }
}

#[test]
fn fencing_promises_nothing_about_a_lease_that_has_only_expired() {
    let link = "guardian?guard=fencing&on=on&n=3&pace=manual&jitter=0%&len=3500ms&\
                ev=xB@0.1,xC@0.1,zA@0.8,ic1-1@2.5,aA@2.8,ic1-0@3.2";
    let mut figure = measured(link);
    assert_eq!(figure.report().headline.tone, figure::Tone::Holds);
    assert!(picture(&mut figure, "comparison").contains("A superseded lease"));
}
