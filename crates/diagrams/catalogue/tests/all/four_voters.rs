//! The four voters on the pages `bivalence` and `flp-triangle`.

use crate::agreeing_texts::after_change;
use crate::first_screen::{PAGE_SIZES, draw, pane_ids};
use crate::helpers::{amount, finish, intervene, labels, open, opening, run, violated};
use crate::helpers::{texts, word_count};
use crate::lessons;
use figure::Figure;
use machine::Time;

const DESKTOP: (f32, f32) = PAGE_SIZES[0];

fn title(figure: &Figure) -> String {
    figure.report().headline.title
}

fn voters(query: &str) -> Figure {
    run(&format!("bivalence?protocol=voters&{query}"))
}

fn warned_keys(link: &str) -> Vec<String> {
    run(link).warnings().iter().map(|it| it.key.clone()).collect()
}

#[test]
fn the_starts_and_the_guides_have_few_words() {
    for id in ["bivalence", "flp-triangle"] {
        assert!(word_count(&draw(&mut opening(id), 0, DESKTOP)) <= 35, "{id}");
        let steps = lessons::of(id).first_example().steps();
        let mut first = run(&steps[0].link);
        first.seek(steps[0].at);
        assert!(word_count(&draw(&mut first, 0, DESKTOP)) <= 10, "{id}");
    }
}

#[test]
fn the_adversary_keeps_the_tie_although_every_vote_arrives() {
    let figure = voters("rounds=12");
    assert_eq!((amount(&figure, "ties"), amount(&figure, "late")), (12.0, 48.0));
    assert_eq!((title(&figure).as_str(), violated(&figure)), ("Still undecided", vec![]));
}

#[test]
fn three_against_one_decides_the_majority_whoever_picks_the_late_votes() {
    for (votes, value) in [("0000", 0), ("0001", 0), ("0111", 1), ("1111", 1)] {
        for late in ["adversary", "chance", "hand"] {
            let figure = voters(&format!("votes={votes}&late={late}"));
            assert_eq!(title(&figure), format!("Decided {value}"), "{votes} {late}");
        }
    }
}

#[test]
fn a_timeout_breaks_the_tie_in_one_round_and_decides_in_the_next() {
    let mut figure = voters("timeout=on");
    assert_eq!((title(&figure).as_str(), amount(&figure, "round")), ("Decided 0", 2.0));
    figure.seek(Time::ms(1_300));
    assert_eq!(title(&figure), "Only 0 can win");
}

#[test]
fn the_readers_choices_are_kept_in_the_link_and_replay_the_same_run() {
    for (code, result) in [("lCD@0", "Decided 0"), ("lBA@1", "Decided 1"), ("xA@1", "Decided 1")] {
        let mut figure = voters("rounds=5");
        figure.apply_action(&intervene(code)).expect(code);
        finish(&mut figure);
        assert_eq!(title(&figure), result, "{code}");
        assert_eq!(
            run(&figure.link(false).to_string()).fingerprint(),
            figure.fingerprint(),
            "{code}"
        );
    }
}

#[test]
fn a_setting_that_the_voters_cannot_follow_is_reported() {
    for (link, key) in [
        ("bivalence?protocol=voters&ev=lAA@0", "ev"),
        ("bivalence?protocol=voters&ev=lAE@0", "ev"),
        ("bivalence?protocol=voters&ev=xA@0,xB@1", "ev"),
        ("bivalence?protocol=voters&proof=bricks", "proof"),
        ("bivalence?protocol=voters&order=AB", "order"),
        ("flp-triangle?voters=on&n=6", "n"),
        ("flp-triangle?voters=on&paxos=duel", "voters"),
    ] {
        assert_eq!(warned_keys(link), [key], "{link}");
    }
}

#[test]
fn the_tree_has_both_other_valencies_beside_every_tie() {
    let mut figure = voters("rounds=3&panes=summary");
    let states = labels(&mut figure, "path", "majority");
    let count = |name: &str| states.iter().filter(|it| it.starts_with(name)).count();
    assert_eq!((count("0-valent"), count("1-valent")), (3, 3), "{states:?}");
}

#[test]
fn the_tree_has_no_branch_that_waiting_voters_cannot_take() {
    let states = labels(&mut voters("timeout=on&panes=summary"), "path", "majority");
    assert!(!states.is_empty() && states.iter().all(|it| it.ends_with("0 0 0 0")), "{states:?}");
}

#[test]
fn the_result_confirms_that_the_reader_has_restored_the_tie() {
    assert_eq!(title(&voters("late=hand&rounds=1&ev=lAC@0,lAD@0")), "You kept the tie");
}

#[test]
fn a_step_of_the_proof_has_nothing_to_play() {
    assert_eq!(voters("proof=orders").end(), Time::ZERO);
}

#[test]
fn each_edge_of_the_triangle_edits_the_rule_and_the_other_choices_name_their_protocol() {
    for (give, result, heading) in [
        ("live", "No process ever decides", "Rule: decide on three equal votes"),
        ("safe", "Processes disagree", "New rule: decide at once"),
        ("async", "Consensus in this run", "New rule: wait up to 40 ms for all four"),
        ("det", "Consensus in this run", "Another protocol: Ben-Or's protocol"),
        ("crash", "Consensus in this run", "Another protocol: \"wait for all\""),
    ] {
        let mut figure = after_change("flp-triangle", "give", give);
        assert_eq!((title(&figure).as_str(), amount(&figure, "crashes")), (result, 0.0), "{give}");
        figure.set_panes("stage").expect("a pane");
        let drawn = texts(&draw(&mut figure, 0, DESKTOP));
        assert!(drawn.iter().any(|it| it == heading), "{drawn:?}");
    }
}

#[test]
fn a_phone_opens_on_the_tree_and_a_desktop_on_both_pictures() {
    let mut figure = opening("bivalence");
    figure.offer_other_panes(true);
    let panes = PAGE_SIZES.map(|size| pane_ids(&draw(&mut figure, 0, size)));
    assert_eq!(panes, ["stage,summary", "summary"]);
}

#[test]
fn the_two_pages_open_with_different_captions() {
    let [tree, triangle] = ["bivalence", "flp-triangle"].map(lessons::of);
    assert_ne!(tree.first_example().caption, triangle.first_example().caption);
}

#[test]
fn a_step_of_the_proof_marks_its_claims_as_suppositions() {
    for step in ["starts", "orders"] {
        let drawn = texts(&draw(&mut voters(&format!("proof={step}")), 0, DESKTOP));
        let mut claims = drawn.iter().filter(|it| it.contains("forces"));
        assert!(claims.all(|it| it.starts_with("supposedly") || it.ends_with('?')), "{drawn:?}");
        assert!(drawn.iter().any(|it| it == "decide 0: contradiction"), "{drawn:?}");
    }
}

#[test]
fn the_voters_and_paxos_replace_each_other() {
    let mut figure = open("flp-triangle?voters=on");
    let state =
        |figure: &Figure| ["voters", "paxos", "n"].map(|it| figure.param_value(it).expect(it));
    assert_eq!(state(&figure), ["on", "off", "4"]);
    figure.adjust("paxos", "duel");
    assert_eq!(state(&figure), ["off", "duel", "3"]);
    figure.adjust("voters", "on");
    assert_eq!(state(&figure), ["on", "off", "4"]);
}

#[test]
fn a_round_shows_a_decision_only_once_the_run_has_it() {
    for seed in sampling::seeds(40) {
        let link =
            format!("flp-triangle?voters=on&len=206ms&loss=10%&crashes={}&seed={seed}", seed % 2);
        let mut figure = run(&format!("{link}&panes=stage,summary"));
        for at in (0..206).step_by(3).map(Time::ms) {
            figure.seek(at);
            let has_decided = figure.report().verdicts[0].status == figure::VerdictStatus::Holds;
            let drawn = labels(&mut figure, "triangle", "voter-decided");
            assert!(has_decided || drawn.is_empty(), "{link} at {at}: {drawn:?}");
        }
    }
}
