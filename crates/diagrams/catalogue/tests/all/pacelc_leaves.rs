//! Each leaf of `pacelc` performs the same write and the same read with its own store. The chosen
//! leaves are stages, and the others are small cards.

use crate::agreeing_texts::{after_change, picture};
use crate::first_screen::{SIZES, draw, main_texts, networks};
use crate::helpers::{former_start, opening, run};
use crate::pacelc_results::steady_after;
use figure::{Action, Figure, Frame};
use machine::Time;
use scene::{Item, Playback, Rect, Scene, Target};

/// Returns the clients' outcomes, from the left leaf to the right.
fn outcomes(figure: &mut Figure) -> String {
    let mut texts = main_texts(figure);
    texts.retain(|text| {
        ["wrote", "got", "refused", "no answer"].iter().any(|it| text.starts_with(it))
    });
    texts.join(", ").replace('\u{a0}', " ")
}

/// Makes a figure show all four leaves as stages.
fn as_stages(mut figure: Figure) -> Figure {
    figure.set_panes("pa,pc,el,ec").expect("the leaves");
    figure
}

/// Returns the areas of the leaves `pa`, `pc`, `el` and `ec`.
fn places(figure: &mut Figure, size: (f32, f32)) -> [Rect; 4] {
    let hits = draw(figure, 0, size).hits;
    let place = |id| hits.iter().find(|hit| hit.target.as_str() == id).expect(id).rect;
    ["leaf:pa", "leaf:pc", "leaf:el", "leaf:ec"].map(place)
}

/// Opens the start of release 0.8.0, in which the two branches are parts of one run.
pub fn in_sequence(keys: &str) -> Figure {
    let example = crate::lessons::of("pacelc").example("four").expect("a released example");
    let mut figure = run(&format!("{}{keys}", example.link));
    figure.seek(example.at);
    figure
}

#[test]
fn the_branches_play_in_turn_and_rest_on_their_reads() {
    let healthy = "got 1: stale, wrote 2, got 2";
    for (mut figure, partitioned) in [
        (in_sequence(""), "got 2: stale, wrote 3, refused"),
        (in_sequence("&scale=25"), "got 2: stale, wrote 3, refused"),
        (in_sequence("&scale=400"), "got 2: stale, wrote 3, no answer"),
    ] {
        assert_eq!(outcomes(&mut figure), format!("{partitioned}, {healthy}"));
        figure.seek(Time::ms(3_900));
        assert_eq!(outcomes(&mut figure), healthy);
    }
    assert_eq!(
        outcomes(&mut as_stages(former_start("pacelc"))),
        "wrote 15, got 11: stale, wrote 15, refused, wrote 2, got 1: stale, wrote 2, got 2"
    );
}

#[test]
fn at_the_start_every_leaf_stores_1_and_writes_2() {
    for (id, value) in [("scale", "100"), ("scale", "25"), ("scale", "400"), ("p", "available")] {
        let mut figure = as_stages(after_change("pacelc", id, value));
        let expected = ["got 1: stale", "refused", "got 1: stale", "got 2"];
        let expected = expected.map(|read| format!("wrote 2, {read}")).join(", ");
        assert_eq!(outcomes(&mut figure), expected, "{id}={value}");
        figure.seek(Time::ms(1_990));
        assert_eq!(values(&mut figure), ["111"; 4], "{id}={value}");
    }
}

#[test]
fn at_the_start_only_one_stage_moves_at_a_time() {
    for (id, value) in [("scale", "100"), ("scale", "400"), ("p", "available"), ("e", "fast")] {
        let mut figure = after_change("pacelc", id, value);
        let (narration, mut movers) = (figure.narration(), Vec::new());
        let mut earlier = vec!["111".to_owned(); 2];
        for ms in (1..narration.duration_ms()).step_by(100) {
            figure.seek(narration.time_after(ms));
            let present = values(&mut figure);
            movers.extend((0..2).filter(|stage| present[*stage] != earlier[*stage]));
            earlier = present;
        }
        movers.dedup();
        assert_eq!(movers, [1, 0], "{id}={value}");
    }
}

#[test]
fn a_click_on_a_card_makes_it_the_stage_in_its_own_place() {
    for size in SIZES {
        let mut figure = opening("pacelc");
        let before = places(&mut figure, size);
        for id in ["leaf:pa", "leaf:el"] {
            let item = figure.menu(&Target::parse(id)).remove(0);
            figure.apply_action(&item.action).expect("a choice");
            while figure.work(10_000) {}
        }
        assert_eq!(figure.report().headline.title, "Your store is PA/EL");
        let (after, area) = (places(&mut figure, size), |it: Rect| it.w * it.h);
        for index in [0, 2] {
            let (card, stage) = (before[index], after[index]);
            assert!(stage.covers(card) && area(stage) > 3.0 * area(card), "{size:?}");
            assert!(before[index + 1].inset(-0.1, -0.1).covers(after[index + 1]), "{size:?}");
        }
    }
}

#[test]
fn the_tree_spells_the_name() {
    let scene = draw(&mut opening("pacelc"), 0, SIZES[0]);
    let letter = |pair: &[Item]| match pair {
        [Item::Rect { rect, .. }, Item::Text { text, .. }] if rect.w < 30.0 => Some(text.clone()),
        _ => None,
    };
    let letters: Vec<_> = scene.items.windows(2).filter_map(letter).collect();
    assert_eq!(letters.concat().replace(char::is_numeric, ""), "PEACLC");
}

#[test]
fn a_card_shows_the_value_that_its_stale_read_has_missed() {
    let causes = |mut figure: Figure| {
        let mut texts = main_texts(&mut figure);
        texts.retain(|it| it.starts_with("2 is") || it.starts_with("2 was"));
        texts
    };
    assert_eq!(causes(opening("pacelc")), ["2 is blocked", "2 is on its way"]);
    // At this loss, neither read gets an answer.
    assert_eq!(causes(after_change("pacelc", "loss", "25%")), [""; 0]);
}

/// Returns the values of each leaf's replicas.
fn values(figure: &mut Figure) -> Vec<String> {
    let networks = networks(figure, 0, SIZES[0]).into_iter();
    let digits = |node: scene::DrawnNode| node.value.replace(|c: char| !c.is_ascii_digit(), "");
    networks.map(|it| it.nodes.into_iter().map(digits).collect()).collect()
}

#[test]
fn only_the_chosen_leaf_of_the_partition_shows_the_main_run_of_the_start() {
    let main_runs = |mut figure: Figure| -> Vec<bool> {
        networks(&mut figure, 0, SIZES[0]).iter().map(|it| it.is_main_run).collect()
    };
    assert_eq!(main_runs(opening("pacelc")), [true, false]);
    assert_eq!(main_runs(after_change("pacelc", "part", "none")), [true, true]);
    assert_eq!(main_runs(in_sequence("")), [true, true]);
}

#[test]
fn the_healthy_branch_of_the_start_agrees_with_the_run_without_a_partition() {
    for keys in ["scale=170", "p=available", "e=fast", "store=lease"] {
        let link = format!("{}&{keys}", opening("pacelc").link(false));
        let [forked, healthy] = [link.clone(), format!("{link}&part=none")].map(|link| {
            let mut figure = run(&format!("{link}&panes=el,ec"));
            figure.seek(Time::ms(7_900));
            main_texts(&mut figure)
        });
        assert!(forked.iter().any(|it| it.ends_with("ms")), "{keys}: {forked:?}");
        assert_eq!(forked, healthy, "{keys}");
    }
}

#[test]
fn the_result_of_the_start_names_the_class() {
    for (id, value, plain, class) in [
        ("scale", "200", "Never stale", "PC/EC"),
        ("p", "available", "Stale in a partition", "PA/EC"),
        ("e", "fast", "Fast, but stale", "PC/EL"),
        ("loss", "50%", "Requests failed", "PC/EC"),
    ] {
        let headline = after_change("pacelc", id, value).report().headline;
        assert_eq!(headline.lines(), (plain, Some(&*format!("Your store is {class}"))));
    }
    assert_eq!(in_sequence("").report().headline.title, "Not available");
}

#[test]
fn the_consistent_leaf_says_why_the_choice_for_partitions_changes_its_time() {
    let text = |mut figure: Figure| picture(&mut figure, "tree").replace('\n', " ");
    let (pc, pa) = (text(opening("pacelc")), text(after_change("pacelc", "p", "available")));
    assert!(pc.contains("asks leader") && !pc.contains("no leader"), "{pc}");
    assert!(pa.contains("This store has no leader") && pa.contains("70 ms"), "{pa}");
}

#[test]
fn the_summary_alone_has_the_outcomes_and_names_the_class_only_beside_a_control() {
    let mut figure = after_change("pacelc", "scale", "200");
    figure.set_panes("summary").expect("a pane");
    assert_eq!(outcomes(&mut figure), "got 1: stale, refused, got 1: stale, got 2");
    let texts = picture(&mut figure, "tree");
    assert!(texts.contains("192 ms") && texts.contains("Cassandra"), "{texts}");
    assert!(!texts.contains("PC/EC"), "{texts}");
    figure.set_controls(&["p", "e"]);
    assert!(picture(&mut figure, "tree").contains("PC/EC"));
}

#[test]
fn the_summary_says_why_the_choice_for_partitions_changes_the_consistent_read() {
    for (choice, time) in [("consistent", "96 ms via leader"), ("available", "70 ms via quorum")] {
        let mut figure = after_change("pacelc", "p", choice);
        figure.set_panes("summary").expect("a pane");
        let texts = crate::helpers::texts(&draw(&mut figure, 0, SIZES[0])).join(" ");
        assert!(texts.contains(time), "{texts}");
    }
}

#[test]
fn a_phone_shows_the_whole_tree_with_its_values() {
    let (mut figure, (width, height)) = (opening("pacelc"), SIZES[2]);
    assert_eq!(figure.pane_tabs(Frame { width, height, view: 0, zoom: 1.0 }), []);
    let count = |wanted: &str, scene: &Scene| {
        let is_wanted = |it: &&Item| matches!(it, Item::Text { text, .. } if text == wanted);
        scene.items.iter().filter(is_wanted).count()
    };
    let scene = draw(&mut figure, 0, SIZES[2]);
    assert_eq!(["1", "wrote 2", "got 1: stale"].map(|it| count(it, &scene)), [1, 2, 2]);
    assert_eq!(
        ["Available or consistent?", "Fast or consistent?"].map(|it| count(it, &scene)),
        [1, 1]
    );
}

#[test]
fn a_resting_leaf_shows_a_readers_crash() {
    let mut figure = opening("pacelc");
    figure.apply_action(&Action::Intervene("xB".to_owned())).expect("a crash");
    while figure.work(10_000) {}
    figure.seek(figure.now() + Time::ms(10));
    let networks = networks(&mut figure, 0, SIZES[0]);
    assert!(networks.iter().all(|it| it.nodes[1].is_crashed), "{networks:?}");
}

#[test]
fn a_leaf_that_is_not_chosen_performs_a_script_like_the_run_that_chooses_it() {
    let link = "pacelc?pace=manual&values=ordered&jitter=0%&ev=ic1-1@2,ic1-1@3,ic5-0@3.03";
    for choice in ["consistent", "fast"] {
        let found = outcomes(&mut as_stages(run(&format!("{link}&e={choice}"))));
        assert_eq!(found, "wrote 2, got 1: stale, wrote 2, got 2", "{choice}");
    }
}

#[test]
fn a_readers_request_reaches_both_leaves_of_its_branch() {
    let mut figure = as_stages(in_sequence(""));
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
    let mut figure = former_start("pacelc");
    let result = figure.narration().cues.iter().find(|cue| cue.is_outcome).expect("a read").at;
    let shown = [result - Time::us(1), result].map(|at| {
        let play = Playback { is_playing: true, ..Playback::PAUSED };
        let mut scene = Scene::default();
        figure.seek(at);
        figure.draw_with(
            Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 },
            play,
            &mut scene,
        );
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
    assert!(!has_loss(&mut in_sequence("")));
    assert!(has_loss(&mut in_sequence("&loss=25%")));
}

#[test]
fn only_the_tree_narrates_the_run_without_a_partition() {
    let figure = opening("pacelc");
    let has_branch = |view| {
        figure.narration_of(view).cues.iter().any(|it| it.text.contains("With no partition"))
    };
    assert_eq!([0, 2].map(has_branch), [true, false]);
}

#[test]
fn beside_a_product_a_card_says_that_its_store_is_generic() {
    let texts = main_texts(&mut run("pacelc?db=etcd"));
    let count = |part| texts.iter().filter(|it| it.contains(part)).count();
    assert_eq!(["etcd model", "(generic)", "Cassandra"].map(count), [2, 2, 0]);
}

#[test]
fn the_start_has_one_latency_for_the_result_and_its_leaf() {
    let mut figure = opening("pacelc");
    let sentence = figure.report().headline.sentence.replace('\u{a0}', " ");
    assert!(sentence.ends_with("the read took 96 ms."), "{sentence}");
    let texts = picture(&mut figure, "tree");
    // The two round trips and the client's own link add up to the read's time.
    assert_eq!(
        texts.lines().filter(|it| it.ends_with(" ms")).collect::<Vec<_>>(),
        ["1 ms", "after 96 ms", "69 ms", "26 ms"]
    );
    assert!(texts.contains("etcd") && !texts.contains("MongoDB"), "{texts}");
}

#[test]
fn a_replica_is_pale_only_if_that_explains_an_outcome() {
    let has_note = |figure: &mut Figure| picture(figure, "tree").contains("Pale: not applied yet");
    let mut figure = opening("pacelc");
    figure.seek(figure.episode_start() + Time::ms(20));
    assert!(!has_note(&mut figure));
    assert!(has_note(&mut in_sequence("&crash=42")));
}

#[test]
fn the_fast_leaf_rests_while_its_replica_has_the_old_value() {
    for choice in ["consistent", "available"] {
        let found = values(&mut as_stages(after_change("pacelc", "p", choice)));
        assert!(found[2].starts_with('2') && found[2].ends_with('1'), "{choice}: {found:?}");
        assert_eq!(found[3], "222");
    }
}

#[test]
fn the_caption_claims_neither_a_crashed_majority_nor_a_typical_read() {
    let caption = in_sequence("&crash=42").report().caption.expect("a caption");
    assert_eq!(
        caption.replace('\u{a0}', " "),
        "Crashes leave no side with a majority, and requests fail. Otherwise, the read waits \
         160 ms for other replicas."
    );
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
        "Partition: available, got 1: stale",
    ];
    assert_eq!(reads, expected);
}

#[test]
fn a_product_or_a_changed_workload_has_steady_traffic() {
    for db in ["etcd", "dynamodb", "mongodb"] {
        let figure = after_change("pacelc", "db", db);
        assert_eq!(figure.warnings(), []);
        let mut released = steady_after("db", db);
        released.adjust("seed", "10");
        while released.work(10_000) {}
        assert_eq!(figure.fingerprint(), released.fingerprint(), "{db}");
    }
    let link = former_start("pacelc").link(false);
    let steady = run(&format!("{link}&in=dub.fra.iad&rate=5&seed=10"));
    assert_eq!(after_change("pacelc", "rate", "5").fingerprint(), steady.fingerprint());
}

#[test]
fn every_narrated_crash_and_restart_is_drawn_at_its_time() {
    let mut count = 0;
    for mut figure in [steady_after("crash", "42"), after_change("pacelc", "crash", "60")] {
        let mut cues = figure.narration().cues;
        cues.retain(|it| matches!(it.kind, figure::CueKind::Crash | figure::CueKind::Restart));
        for cue in cues {
            figure.seek(cue.at);
            let networks = networks(&mut figure, 0, SIZES[0]);
            let is_drawn = networks.iter().any(|it| it.is_main_run && it.at == cue.at.as_us());
            assert!(is_drawn, "{} at {}", cue.text, cue.at);
            count += 1;
        }
    }
    assert!(count > 0);
}

#[test]
fn the_map_follows_the_reader_of_the_leaves() {
    let map = picture(&mut opening("pacelc"), "map");
    assert!(map.contains("Read from Virginia"), "{map}");
}

#[test]
fn a_leaf_offers_only_products_that_behave_like_it() {
    let bounded = picture(&mut after_change("pacelc", "e", "fast"), "tree");
    assert!(
        bounded.contains("Lagging replicas refuse") && bounded.contains("refused"),
        "{bounded}"
    );
    assert_eq!(bounded.matches("DynamoDB").count(), 1, "{bounded}");
    for (id, value) in [("e", "fast"), ("p", "available")] {
        let mut figure = after_change("pacelc", id, value);
        assert!(!picture(&mut figure, "tree").contains("Riak"));
    }
}

#[test]
fn a_product_appears_only_below_the_letters_of_its_own_class() {
    let classes = [
        ("Cassandra", "PA/EL"),
        ("MongoDB", "PA/EC"),
        ("Kafka", "PA/EC"),
        ("DynamoDB", "PC/EL"),
        ("Cosmos DB", "PC/EL"),
        ("etcd", "PC/EC"),
        ("Spanner", "PC/EC"),
    ];
    let starts = [opening("pacelc").link(false).to_string(), "pacelc?v=1&len=2s".to_owned()];
    for keys in ["", "&p=available", "&e=fast", "&p=available&e=fast"] {
        for start in &starts {
            let (mut letters, mut products) = (String::new(), 0);
            for text in main_texts(&mut run(&format!("{start}{keys}&panes=summary"))) {
                let last = text.rsplit('(').next().unwrap_or_default().trim_end_matches(')');
                if last.split('/').all(|it| ["PA", "PC", "EL", "EC"].contains(&it)) {
                    last.clone_into(&mut letters);
                } else if let Some((_, class)) = classes.iter().find(|it| it.0 == text) {
                    assert!(!letters.is_empty() && class.contains(&letters), "{keys}: {text}");
                    products += 1;
                }
            }
            assert!(products >= 2, "{start}{keys} names {products} products");
        }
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
