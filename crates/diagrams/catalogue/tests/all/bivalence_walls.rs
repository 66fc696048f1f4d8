//! The walls of `bivalence`, and the painting that all its puzzles share.

use crate::helpers::{amount, finish, run, status};
use figure::{Figure, Frame, Tone, VerdictStatus};
use scene::{Item, Scene, Target};
use scene_checks::{Legibility, Validate};

const NODES: [&str; 3] = ["A", "B", "C"];

fn wall(proof: &str, paint: &str) -> Figure {
    run(&format!("bivalence?proof={proof}&paint={paint}"))
}

fn counts(figure: &Figure) -> [usize; 3] {
    ["runs", "bricks", "free"].map(|id| amount(figure, id) as usize)
}

fn disagreeing(figure: &Figure) -> usize {
    amount(figure, "disagreeing") as usize
}

fn draw(figure: &mut Figure, (width, height): (f32, f32), print: bool) -> Scene {
    let mut scene = Scene { print, ..Scene::default() };
    figure.draw(Frame { width, height, view: 0, zoom: 1.0 }, &mut scene);
    scene
}

fn texts(figure: &mut Figure, print: bool) -> Vec<String> {
    let text = |item| if let Item::Text { text, .. } = item { Some(text) } else { None };
    draw(figure, (700.0, 340.0), print).items.into_iter().filter_map(text).collect()
}

/// Clicks a target, which must act at once, and returns the new value of the key `paint`.
fn click(figure: &mut Figure, target: &str) -> String {
    let menu = figure.menu(&Target::parse(target));
    assert!(menu.len() == 1 && menu[0].direct, "{target}: {menu:?}");
    figure.apply_action(&menu[0].action).expect(target);
    finish(figure);
    figure.param_value("paint").unwrap_or_default()
}

/// Returns the description of each node's brick in each run, or `None` for a hole.
fn bricks(figure: &Figure) -> Vec<Vec<Option<String>>> {
    let brick = |cell: &String| (cell != "crashed").then(|| cell.clone());
    figure.text_alternative().rows.iter().map(|row| row[1..4].iter().map(brick).collect()).collect()
}

/// Asserts that two runs share a node's brick exactly if the node cannot tell them apart.
fn assert_bricks_match(wall: &Figure, runs: &[Figure]) {
    let bricks = bricks(wall);
    assert_eq!(bricks.len(), runs.len());
    for (node, name) in NODES.into_iter().enumerate() {
        let alive = || bricks.iter().zip(runs).enumerate().filter(|(_, it)| it.0[node].is_some());
        for (first, (first_bricks, first_run)) in alive() {
            for (second, (second_bricks, second_run)) in alive() {
                let observation = first_run.observe(second_run, name, None).expect(name);
                let is_shared = first_bricks[node] == second_bricks[node];
                assert_eq!(
                    observation.difference.is_none(),
                    is_shared,
                    "{name}: {first}, {second}"
                );
            }
        }
    }
}

#[test]
fn the_four_paintings_of_one_exchange_leave_2_2_4_and_2_runs_in_disagreement() {
    let figures = ["00", "01", "10", "11"].map(|paint| wall("exchange", paint));
    assert_eq!(counts(&figures[0]), [8, 10, 2]);
    assert_eq!(figures.each_ref().map(disagreeing), [2, 2, 4, 2]);
    assert_eq!(figures[2].report().headline.title, "4 runs disagree");
    let caption = figures[0].report().caption;
    let expected = "In run 5, A decides 0, but B decides 1. In all, 2 runs disagree.";
    assert_eq!(caption.as_deref(), Some(expected));
}

#[test]
fn the_name_of_a_column_has_its_result_and_every_decision() {
    for (proof, paint, column, start) in [
        (
            "exchange",
            "10",
            "column:3",
            "The nodes of run 3 disagree. A decides 1. Validity makes B decide 0. Validity makes C decide 0. In run 3,",
        ),
        ("exchange", "00", "column:3", "The nodes of run 3 agree. A decides 0. Validity makes B"),
        ("exchange", "", "column:3", "Run 3 has no result yet. The brick of A is unpainted."),
        (
            "one-round",
            "00000",
            "column:1",
            "The nodes of run 1 agree. Validity makes B decide 0. Validity makes C decide 0. In run 1,",
        ),
    ] {
        let scene = draw(&mut wall(proof, paint), (700.0, 340.0), false);
        let hit = scene.hits.iter().find(|it| it.focusable && it.target.as_str() == column);
        let name = &hit.expect(column).label;
        assert!(name.starts_with(start), "{name}");
    }
}

#[test]
fn the_bricks_of_one_exchange_match_the_diagrams_own_runs() {
    let runs = [
        ("000", "BA,AB,BC"),
        ("000", "BA,CB,BC"),
        ("100", "CA,CB,BC"),
        ("100", "CA,CB,AC"),
        ("110", "CA,AB,AC"),
        ("110", "BA,AB,AC"),
        ("111", "BA,AB,BC"),
        ("111", "BA,CB,BC"),
    ];
    let open = |(inputs, order)| {
        run(&format!("bivalence?protocol=wait-one&player=hand&inputs={inputs}&order={order}"))
    };
    assert_bricks_match(&wall("exchange", "00"), &runs.map(open));
    let introduction = wall("bricks", "");
    assert_bricks_match(&introduction, &[open(runs[4]), open(runs[5])]);
    assert_eq!(introduction.report().headline.sentence, "Only A can tell the two runs apart.");
}

/// Returns the seven runs in the simulator. It needs a fourth node, which nobody ever hears.
fn simulated_crashes(rounds: u8) -> [Figure; 7] {
    // The chain sets the proposals. The messages 2, 3, 6, 7, 10 and 11 are AB, AC, BA, BC, CA and CB.
    let runs = [
        (21, "d2@0.2,d3@0.2,xA@0.5"),
        (16, "d3@0.2,xA@0.5"),
        (16, ""),
        (16, "d7@0.2,xB@0.5"),
        (11, "d7@0.2,xB@0.5"),
        (11, "d11@0.2,xC@0.5"),
        (6, "d10@0.2,d11@0.2,xC@0.5"),
    ];
    runs.map(|(chain, faults)| {
        let ev = format!("d14@0.1,d15@0.1,d16@0.1,xD@0.1,{faults}");
        let ev = ev.trim_end_matches(',');
        run(&format!("layers?show=flood&rounds={rounds}&early=off&chain={chain}&ev={ev}"))
    })
}

#[test]
fn the_bricks_of_one_round_match_the_simulator() {
    let (figure, runs) = (wall("one-round", "00000"), simulated_crashes(1));
    assert_bricks_match(&figure, &runs);
    let disagrees = |run: &Figure| status(&run.report(), "agreement") == VerdictStatus::Violated;
    let painted = figure.text_alternative().rows.into_iter().map(|row| row[4] == "disagree");
    assert_eq!(painted.collect::<Vec<_>>(), runs.each_ref().map(disagrees));
    assert!(!simulated_crashes(2).iter().any(disagrees));
}

#[test]
fn all_32_paintings_of_one_round_fail() {
    let paintings: Vec<String> = (0..32).map(|number| format!("{number:05b}")).collect();
    for paint in &paintings {
        let figure = wall("one-round", paint);
        assert!(disagreeing(&figure) > 0, "{paint}");
        assert_eq!(status(&figure.report(), "agreement"), VerdictStatus::Violated, "{paint}");
    }
    let mut figure = wall("one-round", &paintings.join(","));
    assert_eq!(counts(&figure), [7, 9, 5]);
    assert_eq!(bricks(&figure).concat().iter().filter(|it| it.is_none()).count(), 6);
    assert!(figure.report().headline.sentence.contains("all 32 paintings"));
    assert!(click(&mut figure, "preset").ends_with(",11111,00000"));
    assert!(figure.fits_in_link() && figure.warnings().is_empty());
    assert_eq!(disagreeing(&figure), 1);
}

#[test]
fn a_second_round_separates_the_runs_but_proves_nothing() {
    let mut figure = wall("one-round", "01101");
    click(&mut figure, "rounds");
    assert_eq!(counts(&figure), [7, 15, 0]);
    assert_eq!((amount(&figure, "shared") as usize, disagreeing(&figure)), (0, 0));
    let report = figure.report();
    assert_eq!(status(&report, "agreement"), VerdictStatus::Unknown);
    assert_eq!(report.headline.tone, Tone::Measured);
    assert_eq!(click(&mut figure, "rounds"), "01101");
    assert_eq!(counts(&figure), [7, 9, 5]);
}

#[test]
fn clicks_cycle_a_cell_and_keep_the_finished_paintings() {
    let mut figure = wall("exchange", "");
    assert_eq!(figure.report().headline.tone, Tone::Waiting);
    assert!(texts(&mut figure, false).contains(&"Click".to_owned()));
    let clicks = ["paint:0", "paint:1", "paint:1", "paint:1", "paint:0", "column:5", "tried:1"];
    let expected = ["--,0-", "--,00", "00,01", "01,00", "01,00,10", "01,00,10,run5", "00,10,01"];
    for (target, paint) in clicks.into_iter().zip(expected) {
        assert_eq!(click(&mut figure, target), paint);
        assert!(!texts(&mut figure, false).contains(&"Click".to_owned()), "{paint}");
    }
    let scene = draw(&mut figure, (700.0, 340.0), false);
    assert_eq!(scene.hits.iter().filter(|it| it.target.as_str().starts_with("tried")).count(), 3);
    for target in ["fixed:0", "paint:2", "column:0", "column:9", "preset", "rounds"] {
        assert_eq!(figure.menu(&Target::parse(target)), [], "{target}");
    }
    let mut figure = run("bivalence?proof=starts&paint=11");
    assert_eq!(click(&mut figure, "paint:0"), "11,b1");
}

#[test]
fn a_played_run_ends_with_the_painted_decisions() {
    let count = |paint: &str, label: &str| {
        texts(&mut wall("exchange", paint), false).iter().filter(|text| *text == label).count()
    };
    for (paint, ones) in [("00", 1), ("10", 2), ("11", 3)] {
        let played = count(&format!("{paint},run5"), "decide 1");
        assert_eq!(played - count(paint, "decide 1"), ones, "{paint}");
    }
}

#[test]
fn a_phone_shows_the_numbers_of_the_runs_and_the_own_proposal_in_each_brick() {
    for (proof, paint, labels) in [
        ("exchange", "00,01", ["run 8", "I have 1, C has 0", "both have 1"]),
        ("one-round", "10000,00000", ["run 7", "A=1 C=0", "FloodMin is painted"]),
        ("one-round", "00000,10000", ["run 1", "1, 0, 0", "Paint FloodMin"]),
    ] {
        let text = |item| if let Item::Text { text, .. } = item { Some(text) } else { None };
        let scene = draw(&mut wall(proof, paint), (370.0, 500.0), false);
        let texts: Vec<String> = scene.items.into_iter().filter_map(text).collect();
        for label in labels {
            assert!(texts.iter().any(|text| text == label), "{label}: {texts:?}");
        }
    }
}

#[test]
fn on_a_phone_the_head_of_each_run_differs_from_the_next() {
    for (proof, paint) in [("exchange", "00"), ("one-round", "00000")] {
        let scene = draw(&mut wall(proof, paint), (340.0, 400.0), false);
        let is_head =
            |hit: &&scene::Hit| hit.focusable && hit.target.as_str().starts_with("column");
        // The digits of the proposals and the tips of the arrows, relative to the head.
        let contents = |hit: &scene::Hit| -> Vec<String> {
            let body = hit.rect.split_top(20.0).1;
            let content = |item: &Item| match item {
                Item::Text { at, text, .. } if body.contains(*at) => Some(text.clone()),
                Item::Mark { at, .. } if body.contains(*at) => {
                    Some(format!("{:.0} {:.0}", at.x - body.x, at.y))
                }
                _ => None,
            };
            scene.items.iter().filter_map(content).collect()
        };
        let heads: Vec<_> = scene.hits.iter().filter(is_head).map(contents).collect();
        assert!(heads.len() >= 7 && heads.windows(2).all(|it| it[0] != it[1]), "{heads:?}");
    }
}

#[test]
fn an_invalid_painting_is_ignored_with_a_warning() {
    for (query, kept, words) in [
        ("proof=exchange&paint=01,2x,10", "01", "from item 2 on"),
        ("proof=exchange&paint=01,011", "01", "the length 2"),
        ("proof=exchange&paint=0b", "", "one of these: 0, 1, -."),
        ("proof=exchange&paint=01,run9", "01", "no run 9"),
        ("proof=exchange&paint=run0", "", "item 1"),
        ("proof=round&paint=01", "", "nothing to paint"),
        ("proof=exchange&paint=01&ev=12@0", "01", "The runs of a wall are fixed"),
    ] {
        let figure = run(&format!("bivalence?{query}"));
        let warnings = figure.warnings();
        assert!(warnings.len() == 1 && warnings[0].message.contains(words), "{warnings:?}");
        assert_eq!(figure.param_value("paint").unwrap_or_default(), kept, "{query}");
    }
}

#[test]
fn a_control_leaves_the_wall() {
    let mut figure = wall("exchange", "01");
    assert_eq!(figure.adjust("protocol", "wait-all").warning, None);
    assert_eq!(
        figure.link(false).to_string(),
        run("bivalence?protocol=wait-all").link(false).to_string()
    );
}

#[test]
fn print_has_no_words_of_the_interface() {
    for (proof, paint) in [("exchange", "00"), ("one-round", "00000"), ("two-rounds", "")] {
        let text = texts(&mut wall(proof, paint), true).join(" ");
        assert!(text.contains("decide 0") && text.contains("decide 1"), "{text}");
        for word in ["Click", "Your", "Paint", "Add", "Return"] {
            assert!(!text.contains(word), "{word}: {text}");
        }
        assert_eq!(text.contains("4 runs disagree"), proof == "exchange", "{text}");
    }
}

#[test]
fn every_wall_is_legible_and_has_large_targets() {
    let mut problems = Vec::new();
    for (proof, paint) in [
        ("bricks", ""),
        ("exchange", ""),
        ("exchange", "00"),
        ("exchange", "00,01,11,10"),
        ("exchange", "0-,run5"),
        ("one-round", "00000"),
        ("one-round", "00000,00001,00011,01010,10101"),
        ("one-round", "00000,run6"),
        ("two-rounds", ""),
        ("two-rounds", "run2"),
    ] {
        for size in [
            (326.0, 330.0),
            (310.0, 500.0),
            (340.0, 500.0),
            (560.0, 330.0),
            (700.0, 330.0),
            (900.0, 460.0),
        ] {
            let scene = draw(&mut wall(proof, paint), size, false);
            let mut found = scene.illegible_texts(13.0);
            found.extend(scene.validate().err());
            found.extend(scene.unfitted.iter().map(|it| format!("{it:?}")));
            let small =
                scene.hits.iter().filter(|it| it.focusable && it.rect.w.min(it.rect.h) < 30.0);
            found.extend(small.map(|hit| format!("{} is small", hit.target)));
            problems.extend(found.iter().map(|it| format!("{proof} {paint} {size:?}: {it}")));
        }
    }
    crate::helpers::assert_none(&problems);
}
