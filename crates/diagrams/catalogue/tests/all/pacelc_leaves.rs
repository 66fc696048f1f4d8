//! Each leaf of `pacelc` performs the same write and the same read with its own store.

use crate::agreeing_texts::after_change;
use crate::first_screen::{SIZES, draw, main_texts};
use crate::helpers::{opening, run};
use figure::{Action, Figure, Frame};
use machine::Time;
use scene::{Item, Scene};

/// Returns the clients' outcomes, from the left leaf to the right.
fn outcomes(figure: &mut Figure) -> String {
    let mut texts = main_texts(figure);
    texts.retain(|text| ["wrote", "got", "refused"].iter().any(|it| text.starts_with(it)));
    texts.join(", ").replace('\u{a0}', " ")
}

#[test]
fn the_leaves_play_in_pairs_and_rest_on_their_reads() {
    let (mut figure, healthy) = (opening("pacelc"), "wrote 2, got 2, wrote 2, got 1: stale");
    let partitioned = "wrote 15, refused, wrote 15, got 11: stale";
    assert_eq!(outcomes(&mut figure), format!("{partitioned}, {healthy}"));
    figure.seek(Time::s(3));
    assert_eq!(outcomes(&mut figure), healthy);
}

#[test]
fn a_leaf_that_is_not_chosen_performs_a_script_like_the_run_that_chooses_it() {
    let link = "pacelc?pace=manual&values=ordered&jitter=0%&ev=ic1-1@2,ic1-1@3,ic5-0@3.03";
    for choice in ["consistent", "fast"] {
        let found = outcomes(&mut run(&format!("{link}&e={choice}")));
        assert_eq!(found, "wrote 2, got 2, wrote 2, got 1: stale", "{choice}");
    }
}

#[test]
fn a_readers_request_reaches_both_leaves_of_its_branch() {
    let mut figure = opening("pacelc");
    figure.seek(Time::s(3));
    let before = outcomes(&mut figure);
    figure.apply_action(&Action::Intervene("ic1-1".to_owned())).expect("a write");
    while figure.work(10_000) {}
    figure.seek(Time::ms(3_900));
    let after = outcomes(&mut figure);
    let writes: Vec<_> = after.split(", ").filter(|it| it.starts_with("wrote")).collect();
    assert!(writes.len() == 2 && writes[0] == writes[1] && !before.contains(writes[0]), "{after}");
}

#[test]
fn playback_shows_the_latency_bars_only_after_the_read_has_returned() {
    let mut figure = opening("pacelc");
    let result = figure.narration().cues.iter().find(|cue| cue.is_outcome).expect("a read").at;
    let shown = [result - Time::us(1), result].map(|at| {
        let mut scene = Scene { is_playing: true, ..Scene::default() };
        figure.seek(at);
        figure.draw(Frame { width: 902.0, height: 460.0, view: Some(0), zoom: 1.0 }, &mut scene);
        scene
            .items
            .iter()
            .any(|it| matches!(it, Item::Text { text, .. } if text.contains("typical")))
    });
    assert_eq!(shown, [false, true]);
}

#[test]
fn random_losses_stay_marked_in_the_leaves_without_a_partition() {
    let has_loss = |figure: &mut Figure| {
        let hits = draw(figure, 0, SIZES[0]).hits;
        hits.iter().any(|hit| hit.symbol == "lost" && hit.rect.x > SIZES[0].0 / 2.0)
    };
    assert!(!has_loss(&mut opening("pacelc")));
    assert!(has_loss(&mut after_change("pacelc", "loss", "25%")));
}

#[test]
fn only_the_tree_narrates_the_stores_that_are_not_chosen() {
    let figure = opening("pacelc");
    let compares = |view| {
        figure.narration_of(Some(view)).cues.iter().any(|it| it.text.contains("The other gave"))
    };
    assert_eq!([0, 2].map(compares), [true, false]);
}

#[test]
fn beside_a_product_a_leaf_names_its_generic_store() {
    let texts = main_texts(&mut run("pacelc?db=etcd"));
    let count = |start| texts.iter().filter(|it| it.starts_with(start)).count();
    assert_eq!(["etcd model", "Generic: ", "Try "].map(count), [2, 2, 0]);
}
