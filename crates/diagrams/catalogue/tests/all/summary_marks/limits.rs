//! The marks of `flp-triangle`, `bivalence` and `frontier`.

use super::check_marks;
use crate::agreeing_texts::after_change;
use crate::first_screen::draw;
use crate::helpers::{amount, finish, opening, run, status, texts, violated};
use figure::image::{PrintOptions, print_scene};
use figure::{Figure, VerdictStatus};
use machine::Time;
use scene::{Color, Item, Rect, Scene, Style};
use std::collections::BTreeSet;

const DESKTOP: (f32, f32) = (700.0, 400.0);
const PHONE: (f32, f32) = (360.0, 300.0);

fn outlines(scene: &Scene) -> Vec<Rect> {
    let outline = |item: &Item| match item {
        Item::Rect { rect, style, .. } if *style == Style::stroke(Color::Ink, 2.5) => Some(*rect),
        _ => None,
    };
    scene.items.iter().filter_map(outline).collect()
}

fn all_text(scene: &Scene) -> String {
    texts(scene).join(" ")
}

fn is_measured(figure: &Figure, id: &str) -> bool {
    figure.report().metrics.iter().any(|it| it.id == id && it.amount.is_some())
}

fn has(figure: &Figure, id: &str, value: &str) -> bool {
    figure.param_value(id).is_some_and(|it| it == value)
}

/// Returns the names of the rules that are broken.
fn broken(rules: &[(bool, &str)], text: &str) -> Vec<String> {
    rules.iter().filter(|it| !it.0).map(|it| format!("{}: {text}", it.1)).collect()
}

fn assert_reached(id: &str, cases: &BTreeSet<bool>) {
    assert!(cases.len() == 2 || !sampling::includes_diagram(id), "{id} reaches only {cases:?}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_outlined_card_of_the_triangle_has_the_outcome_of_the_run() {
    let mut cases = BTreeSet::new();
    check_marks("flp-triangle", |figure, scene| {
        let [card] = outlines(scene)[..] else { return vec!["not one outline".to_owned()] };
        let inside = crate::view_checks::texts(scene).filter(|it| card.contains(it.2.center()));
        let own = inside.map(|it| it.1).collect::<Vec<_>>().join(" ");
        let (text, failures) = (all_text(scene), violated(figure));
        let is_safe = failures.iter().all(|it| *it == "termination");
        let decides = own.contains("all decide") || own.contains("the rest decide");
        let has_loss = !has(figure, "loss", "0%");
        cases.insert(decides);
        let rules = [
            (decides == (is_safe && is_measured(figure, "decided")), "decision"),
            (own.contains("they disagree") == failures.contains(&"agreement"), "disagreement"),
            (!own.contains("still tied") || failures.contains(&"termination"), "tie"),
            (!own.contains("all three: possible") || !has_loss, "guarantee"),
            (text.contains("loss") == has_loss, "loss"),
            (text.matches("crash").count() > 1 || has(figure, "crashes", "0"), "crashes"),
        ];
        broken(&rules, &text)
    });
    assert_reached("flp-triangle", &cases);
}

#[test]
fn the_printed_triangle_is_the_same_whichever_edge_is_chosen() {
    let [live, safe] = ["live", "safe"].map(|give| {
        let mut figure = after_change("flp-triangle", "give", give);
        print_scene(&mut figure, &PrintOptions { size: DESKTOP, ..Default::default() })
    });
    assert_eq!(outlines(&live), []);
    assert_eq!(texts(&live), texts(&safe));
    assert!(all_text(&live).contains("decide at once"), "{}", all_text(&live));
}

#[test]
fn an_authors_text_for_one_outcome_does_not_appear_with_another() {
    for (faults, is_shown) in [("crashes=0", true), ("crashes=1", false), ("loss=50%", false)] {
        let link = format!("flp-triangle?voters=on&len=206ms&{faults}&names=never-decides:Stuck");
        let text = all_text(&draw(&mut run(&link), 0, DESKTOP));
        assert_eq!(text.contains("Stuck"), is_shown, "{faults}: {text}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_tree_states_a_decision_only_if_a_voter_has_decided() {
    let mut cases = BTreeSet::new();
    check_marks("bivalence", |figure, scene| {
        if !has(figure, "protocol", "voters") {
            return Vec::new();
        }
        let (text, report) = (all_text(scene), figure.report());
        let decided = report.verdicts.iter().find(|it| it.id == "decided").expect("a verdict");
        let is_decided = decided.status == VerdictStatus::Holds;
        let states = |value| text.contains(&format!("{value} is decided"));
        let is_endless = !is_decided && has(figure, "late", "adversary");
        cases.insert(is_decided);
        let rules = [
            (states(0) == (is_decided && decided.label.contains('0')), "decision for 0"),
            (states(1) == (is_decided && decided.label.contains('1')), "decision for 1"),
            (!text.contains("forever") || is_endless, "forever"),
            (text.contains("each digit is a vote"), "digits"),
        ];
        broken(&rules, &text)
    });
    assert_reached("bivalence", &cases);
}

#[test]
fn the_tree_counts_the_rounds_that_have_left_it() {
    for rounds in [4, 12] {
        let mut figure = run(&format!("bivalence?protocol=voters&rounds={rounds}&panes=summary"));
        let text = all_text(&draw(&mut figure, 0, PHONE));
        assert!(
            text.contains(&format!("{} of {rounds} rounds", amount(&figure, "ties"))),
            "{text}"
        );
    }
}

#[test]
fn votes_travel_in_the_tree_when_it_is_alone() {
    let mut figure = run("bivalence?protocol=voters&panes=summary");
    let [resting, travelling] = [0, 500].map(|ms| {
        figure.seek(Time::ms(ms));
        let items = draw(&mut figure, 0, PHONE).items;
        items.iter().filter(|it| matches!(it, Item::Circle { .. })).count()
    });
    assert_eq!(travelling - resting, 8, "each voter counts two votes of others");
}

#[test]
fn the_round_beside_the_tree_names_its_rows() {
    let drawn = texts(&draw(&mut opening("bivalence"), 0, crate::first_screen::PAGE_SIZES[0]));
    assert!(["hears", "adopts"].iter().all(|name| drawn.iter().any(|it| it == name)), "{drawn:?}");
}

#[test]
fn a_reader_who_takes_over_rests_in_the_first_round_where_the_tie_can_be_kept() {
    let mut figure = after_change("bivalence", "late", "hand");
    assert_eq!(figure.report().headline.title, "Only 0 can win");
    for code in ["lAC@0", "lBD@0"] {
        figure.apply_action(&crate::helpers::intervene(code)).expect(code);
    }
    finish(&mut figure);
    assert!(amount(&figure, "ties") >= 1.0);
}

/// Returns true if the summary of `frontier` gives the reader's design a position.
fn is_placed(scene: &Scene) -> bool {
    scene.hits.iter().any(|hit| hit.target.as_str() == "yours")
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_design_has_a_position_only_if_both_its_times_are_measured() {
    let mut cases = BTreeSet::new();
    check_marks("frontier", |figure, scene| {
        let text = all_text(scene);
        let has_times = is_measured(figure, "own-read") && is_measured(figure, "own-write");
        let has_crashes = !has(figure, "crash", "0");
        cases.insert(is_placed(scene));
        let rules = [
            (is_placed(scene) == has_times, "position"),
            (!text.contains("no answer") || !has_times, "failure"),
            (text.to_lowercase().contains("loss") != has(figure, "loss", "0%"), "loss"),
            (text.to_lowercase().contains("crashes") == has_crashes, "crashes"),
            (!text.contains("Spanner"), "product"),
        ];
        broken(&rules, &text)
    });
    assert_reached("frontier", &cases);
}

#[test]
fn a_request_without_an_answer_takes_the_design_off_the_chart() {
    let mut figure = run("frontier?store=quorums&ev=xB@1.01");
    assert_eq!(status(&figure.report(), "available"), VerdictStatus::Violated);
    let scene = draw(&mut figure, 0, DESKTOP);
    assert!(!is_placed(&scene) && all_text(&scene).contains("A request got no answer"));
}

#[test]
fn an_author_names_all_five_points_of_the_frontier_even_on_a_phone() {
    let ids = ["read-one", "read-two", "read-three", "read-four", "read-all"];
    let names = ids.map(|id| format!("{id}:Store that may {}", &id[5..]));
    let mut figure = run(&format!("frontier?store=quorums&names={}", names.join(",")));
    for size in [DESKTOP, PHONE] {
        let scene = draw(&mut figure, 0, size);
        assert_eq!(all_text(&scene).matches("Store that may").count(), ids.len(), "{size:?}");
        assert_eq!(scene.unfitted, []);
    }
}
