//! Each leaf of `pacelc` performs the same write and the same read with its own store.

use crate::agreeing_texts::{after_change, picture};
use crate::first_screen::{SIZES, draw, main_texts};
use crate::helpers::{opening, released_opening, run};
use crate::pacelc_results::steady_after;
use figure::{Action, Figure, Frame};
use machine::Time;
use scene::{Item, Scene};

/// Returns the clients' outcomes, from the left leaf to the right.
fn outcomes(figure: &mut Figure) -> String {
    let mut texts = main_texts(figure);
    texts.retain(|text| {
        ["wrote", "got", "refused", "no answer"].iter().any(|it| text.starts_with(it))
    });
    texts.join(", ").replace('\u{a0}', " ")
}

#[test]
fn the_leaves_play_in_pairs_and_rest_on_their_reads() {
    let healthy = "wrote 2, got 2, wrote 2, got 1: stale";
    for (mut figure, partitioned) in [
        (opening("pacelc"), "wrote 3, refused, wrote 3, got 2: stale"),
        (after_change("pacelc", "scale", "25"), "wrote 3, refused, wrote 3, got 2: stale"),
        (after_change("pacelc", "scale", "400"), "wrote 3, no answer, wrote 3, got 2: stale"),
        (released_opening("pacelc"), "wrote 15, refused, wrote 15, got 11: stale"),
    ] {
        assert_eq!(outcomes(&mut figure), format!("{partitioned}, {healthy}"));
        figure.seek(Time::ms(3_900));
        assert_eq!(outcomes(&mut figure), healthy);
    }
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
    let mut figure = released_opening("pacelc");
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

#[test]
fn the_start_has_one_latency_for_the_result_and_its_leaf() {
    let mut figure = opening("pacelc");
    figure.seek(Time::s(3));
    assert_eq!(figure.report().headline.title.replace('\u{a0}', " "), "Reads take 160 ms");
    let texts = picture(&mut figure, "tree");
    assert_eq!(
        texts.lines().filter(|it| it.ends_with(" ms")).collect::<Vec<_>>(),
        ["160 ms", "1 ms"]
    );
    assert!(texts.contains("Try Cassandra") && !texts.contains("MongoDB"), "{texts}");
}

#[test]
fn a_replica_is_pale_only_if_that_explains_an_outcome() {
    let has_note = |figure: &mut Figure| picture(figure, "tree").contains("Pale: not applied yet");
    let mut figure = opening("pacelc");
    figure.seek(figure.episode_start() + Time::ms(20));
    assert!(!has_note(&mut figure));
    assert!(has_note(&mut after_change("pacelc", "crash", "42")));
}

#[test]
fn the_fast_leaf_rests_while_its_replica_has_the_old_value() {
    for choice in ["consistent", "available"] {
        let texts = picture(&mut after_change("pacelc", "p", choice), "tree");
        assert!(texts.contains("got 1: stale"), "{texts}");
        assert_eq!(texts.lines().filter(|it| *it == "1").count(), 2, "{texts}");
    }
    for size in SIZES {
        let scene = draw(&mut opening("pacelc"), 0, size);
        let is_note = |it: &&Item| matches!(it, Item::Text { text, .. } if text == "paused");
        assert_eq!(scene.items.iter().filter(is_note).count(), 1, "{size:?}");
    }
}

#[test]
fn the_caption_claims_neither_a_crashed_majority_nor_a_typical_read() {
    let caption = after_change("pacelc", "crash", "42").report().caption.expect("a caption");
    assert_eq!(
        caption.replace('\u{a0}', " "),
        "Crashes leave no side with a majority, and requests fail. Otherwise, the read waits \
         160 ms for other replicas."
    );
}

#[test]
fn marks_count_the_readers_reads_once_there_are_several() {
    let link = opening("pacelc").link(false).to_string();
    let rows = ["", "&ev=ic4-0@3", "&ev=ic5-0@3"].map(|more| {
        let hits = draw(&mut run(&format!("{link}{more}")), 0, SIZES[0]).hits;
        hits.iter().filter(|hit| hit.symbol == "tree-request").count()
    });
    assert_eq!(rows, [0, 0, 2]);
}

#[test]
fn the_text_alternative_has_the_requests_of_the_leaves() {
    let rows = opening("pacelc").text_alternative().rows;
    let reads = rows.iter().filter(|row| row[1].starts_with("Read"));
    let reads: Vec<_> =
        reads.map(|row| format!("{}, {}", row[0], row[2]).replace('\u{a0}', " ")).collect();
    let expected = [
        "No partition: consistent, got 2",
        "No partition: low latency, got 1: stale",
        "Partition: consistent, refused",
        "Partition: available, got 2: stale",
    ];
    assert_eq!(reads, expected);
}

#[test]
fn a_product_or_a_changed_workload_has_steady_traffic() {
    for (id, value) in [("db", "etcd"), ("rate", "5")] {
        assert_eq!(
            after_change("pacelc", id, value).fingerprint(),
            steady_after(id, value).fingerprint()
        );
    }
}

#[test]
fn a_replica_crashes_and_restarts_in_the_leaves_only_with_its_caption() {
    let mut figure = steady_after("crash", "42");
    let cues = figure.narration().cues;
    let mut crashed = |at| {
        figure.seek(at);
        let hits = draw(&mut figure, 0, SIZES[0]).hits.into_iter();
        hits.filter(|hit| hit.symbol == "crashed").map(|hit| hit.target).collect::<Vec<_>>()
    };
    for pair in cues.windows(2) {
        let [start, end, next] =
            [pair[0].at, pair[1].at - Time::us(1), pair[1].at].map(&mut crashed);
        let is_fault = ["crashes", "restarts"].iter().any(|it| pair[1].text.contains(it));
        assert!(
            start == end && (is_fault || end == next),
            "{}: {start:?} {end:?} {next:?}",
            pair[1].text
        );
    }
}

#[test]
fn the_map_follows_the_reader_of_the_leaves() {
    let map = picture(&mut opening("pacelc"), "map");
    assert!(map.contains("Read from Seattle"), "{map}");
}

#[test]
fn a_leaf_offers_only_products_that_behave_like_it() {
    let bounded = picture(&mut after_change("pacelc", "e", "fast"), "tree");
    assert!(bounded.contains("Bounded staleness (PC)") && bounded.contains("refused"), "{bounded}");
    assert_eq!(bounded.matches("Try DynamoDB").count(), 1, "{bounded}");
    for (id, value) in [("e", "fast"), ("p", "available")] {
        let mut figure = after_change("pacelc", id, value);
        assert!(!picture(&mut figure, "tree").contains("Riak"));
        let hits = draw(&mut figure, 0, SIZES[0]).hits;
        assert!(hits.iter().any(|hit| hit.target.as_str() == "db:riak"), "a released highlight");
    }
}

#[test]
fn no_text_numbers_the_clients_of_the_leaves() {
    for loss in ["8%", "17%", "43%", "50%"] {
        let figure = after_change("pacelc", "loss", loss);
        let why = figure.reason().expect("a reason").text;
        let cues = figure.narration().cues.into_iter().map(|cue| cue.text);
        for text in cues.chain([why]).chain(figure.report().caption) {
            assert!(!text.contains("Client"), "{loss}: {text}");
        }
    }
}
