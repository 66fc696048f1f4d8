//! The screen stays consistent when a click, a second control or "Why?" follows a first change.

use crate::agreeing_texts::{after_change, picture, with_change};
use crate::helpers::{finish, open};
use figure::{Figure, Frame};
use scene::{Scene, Target};

fn click(figure: &mut Figure, target: &Target) {
    let action = figure.menu(target).remove(0).action;
    assert_eq!(figure.apply_action(&action), Ok(()));
    while figure.work(10_000) {}
}

fn caption_and_reason(figure: &Figure) -> [String; 2] {
    [figure.report().caption.expect("a caption"), figure.reason().expect("a reason").text]
}

#[test]
fn a_dropped_packet_plays_to_its_stall() {
    for mode in ["window", "ideal"] {
        let mut figure = after_change("hol", "mode", mode);
        click(&mut figure, &Target::default());
        figure.seek(figure.narration().consequence(figure.now()));
        let sentence = figure.report().headline.sentence;
        assert!(sentence.contains("4 of 4 streams over TCP, and 1 over"), "{mode}: {sentence}");
    }
}

#[test]
fn the_limit_control_follows_the_selection() {
    let mut figure = after_change("layers", "async", "on");
    for (node, limit) in [("flp", "flp"), ("raft", "flp"), ("dynamo", "cap"), ("raft", "cap")] {
        click(&mut figure, &Target::parse(&format!("place:{node}")));
        assert_eq!(figure.param_value("from").as_deref(), Some(limit), "{node}");
        assert_eq!(figure.report().headline.verdict, Some(limit), "{node}");
    }
}

#[test]
fn the_caption_and_the_reason_give_the_same_wait_after_a_crash() {
    for (kind, wait) in [("ring", " 16\u{a0}s"), ("all", " 7.7\u{a0}s")] {
        let texts = caption_and_reason(&after_change("evidence-cost", "kind", kind));
        assert!(texts.iter().all(|text| text.contains(wait)), "{texts:?}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn no_button_covers_the_better_design_and_the_models_follow_it() {
    let (mut figure, mut scene) = (open("frontier?t=3"), Scene::default());
    figure::image::run_to_end(&mut figure);
    let mut target = Target::default();
    for (width, height) in [(358.0, 330.0), (902.0, 460.0), (1_100.0, 600.0)] {
        figure.draw(Frame { width, height, view: 0, zoom: 1.0 }, &mut scene);
        let mark = |symbol| scene.hits.iter().find(|hit| hit.symbol == symbol).expect("a mark");
        let centre = mark("better").rect.center();
        target = mark("better").target.clone();
        let mut ties =
            scene.hits.iter().filter(|it| it.symbol == "unbeaten" && it.target != target);
        assert!(!ties.any(|it| it.focusable && it.rect.distance(centre) < 7.0), "{width}");
    }
    let texts = picture(&mut figure, "products");
    assert!(!texts.contains("Flexible Paxos model, 5 replicas\nleader in"), "{texts}");
    click(&mut figure, &target);
    figure::image::run_to_end(&mut figure);
    let texts = picture(&mut figure, "products");
    assert!(texts.contains("Your design, 3 replicas\nread 160 ms, write 188 ms"), "{texts}");
    assert!(texts.contains("Flexible Paxos model, 5 replicas\nleader in Frankfurt"), "{texts}");
}

#[test]
fn the_result_says_that_the_plot_lacks_the_false_suspicions() {
    let mut figure = with_change(crate::helpers::former_start("partitions"), "kind", "healthy");
    figure.adjust("base", "25%");
    finish(&mut figure);
    let headline = figure.report().headline;
    assert_eq!(headline.title, "False suspicions elsewhere");
    assert!(headline.sentence.starts_with("The plot shows only A's view of B."));
}

#[test]
fn the_settling_delivery_is_drawn_and_highlighted() {
    let mut figure = with_change(crate::helpers::former_start("bivalence"), "player", "chance");
    let (reason, mut scene) = (figure.reason().expect("a reason"), Scene::default());
    assert!(reason.text.starts_with("Delivery 9 settled"), "{}", reason.text);
    assert_eq!(reason.targets, ["at:8", "at:9"].map(Target::parse));
    figure.draw(Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 }, &mut scene);
    assert!(reason.targets.iter().all(|it| scene.hits.iter().any(|hit| hit.target == *it)));
}

#[test]
fn the_reason_for_a_way_around_flp_adds_to_the_caption() {
    for property in ["async", "det", "safe"] {
        let [caption, reason] = caption_and_reason(&after_change("flp-triangle", property, "off"));
        assert!(caption != reason && !caption.contains("leader"), "{caption}");
    }
}
