//! The chain of one-round runs, the sketches of the lower bounds, and the bank with two branches.

use crate::consensus_sketches::sketch;
use crate::helpers::{run, violated};
use figure::Frame;
use scene::{Item, Scene};
use scene_checks::Legibility;

#[test]
fn neighbours_in_the_chain_look_the_same_to_a_survivor() {
    let open = |number| run(&format!("layers?show=flood&rounds=1&early=off&chain={number}"));
    for number in 2..=21 {
        let (before, mut figure) = (open(number - 1), open(number));
        let mut scene = Scene::default();
        figure.draw(Frame { width: 900.0, height: 400.0, view: 0, zoom: 1.0 }, &mut scene);
        let mut sentences = scene.items.iter().filter_map(|item| match item {
            Item::Text { text, .. } => text.split(". ").find(|it| it.contains("the same inbox")),
            _ => None,
        });
        let observer = &sentences.next().expect("an observer")[..1];
        let observation = figure.observe(&before, observer, None).expect("comparable runs");
        assert!(observation.difference.is_none(), "{observer} in run {number}");
        assert_eq!(violated(&figure).contains(&"agreement"), number == 5, "run {number}");
        figure.draw(Frame { width: 340.0, height: 330.0, view: 0, zoom: 1.0 }, &mut scene);
        assert_eq!(scene.illegible_texts(13.0), [""; 0], "run {number}");
    }
}

#[test]
fn two_branches_overdraw_only_without_coordination() {
    for (rule, expected) in [("merge", true), ("escrow", false), ("central", false)] {
        let link = |seed| format!("layers?show=bank&two=on&pay={rule}&seed={seed}");
        let overdraws = |seed| violated(&run(&link(seed))).contains(&"covered");
        assert_eq!((1..=8).any(overdraws), expected, "{rule}");
    }
}

#[test]
fn a_sketch_can_follow_only_the_zero() {
    let messages = sketch("layers?show=flood&rounds=2&early=off&zero=on").messages;
    let path: Vec<_> = messages.iter().map(|it| (it.from, it.to, &*it.contents)).collect();
    assert_eq!(path, [(3, 2, "0 in round 1"), (2, 0, "0 in round 2"), (2, 1, "0 in round 2")]);
}

#[test]
fn a_sketch_names_a_double_vote_and_both_quorums() {
    let text = crate::agreeing_texts::picture(&mut run("layers?show=vote&byz=b"), "sketch");
    for words in ["0 to A, 1 to C", "quorum: A and B", "quorum: B and C"] {
        assert!(text.contains(words), "{words}: {text}");
    }
}

#[test]
fn flood_min_reports_its_time_in_rounds() {
    for (rounds, expected) in [(1, "within 1 round."), (2, "after 2 rounds and")] {
        let link = format!("layers?show=flood&rounds={rounds}&early=off&zero=on");
        let sentence = run(&link).report().headline.sentence;
        assert!(sentence.contains(expected), "{sentence}");
    }
}
