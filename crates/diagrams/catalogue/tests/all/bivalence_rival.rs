//! The two puzzles of the FLP proof with every painting, and the oldest message in the main
//! picture.

use crate::first_screen::draw;
use crate::helpers::{amount, run, status};
use figure::{Figure, VerdictStatus};
use machine::Time;
use scene::{Item, Scene, Target};
use scene_checks::{Legibility, Validate};

/// The size of the picture on the diagram's own page.
const PAGE: (f32, f32) = (1100.0, 560.0);
const STARTS: [&str; 4] = ["000", "100", "110", "111"];
/// The deliveries before the column's first row, and those between its rows.
const BEFORE_COLUMN: &str = "CA,AB,BC,CA,AB";
const COLUMN: [&str; 4] = ["BC", "CB", "BC", "CB"];

fn staged(keys: &str) -> Figure {
    let figure = run(&format!("bivalence?player=hand&{keys}"));
    assert!(figure.warnings().is_empty(), "{keys}: {:?}", figure.warnings());
    figure
}

fn picture(figure: &mut Figure, view: &str, size: (f32, f32)) -> Scene {
    let view = figure.entry().view_ids().position(|id| id == view).expect("a view");
    draw(figure, view, size)
}

fn texts(scene: &Scene) -> Vec<&str> {
    let items = scene.items.iter();
    items
        .filter_map(|it| if let Item::Text { text, .. } = it { Some(&**text) } else { None })
        .collect()
}

/// Returns every painting of some cells, including the unfinished ones.
fn paintings(cells: usize, paints: &str) -> Vec<String> {
    (0..cells).fold(vec![String::new()], |all, _| {
        all.iter().flat_map(|it| paints.chars().map(move |paint| format!("{it}{paint}"))).collect()
    })
}

fn all_puzzles() -> Vec<(&'static str, String)> {
    let starts = paintings(2, "01b-").into_iter().map(|it| ("starts", it));
    starts.chain(paintings(3, "01-").into_iter().map(|it| ("column", it))).collect()
}

/// Returns the positions at which a painting with its fixed ends has opposite neighbours.
fn jumps(painting: &str) -> Vec<usize> {
    let chain = format!("0{painting}1");
    (0..chain.len() - 1).filter(|at| ["01", "10"].contains(&&chain[*at..at + 2])).collect()
}

/// Returns for each node whether the puzzle's table calls its two inboxes the same.
fn signs(figure: &Figure) -> Vec<bool> {
    figure.text_alternative().rows.iter().map(|row| row[3].contains("same")).collect()
}

#[test]
fn exactly_the_jumps_are_refuted_and_only_a_bivalent_start_escapes() {
    let mut escapes = Vec::new();
    for (proof, painting) in all_puzzles() {
        let mut figure = staged(&format!("proof={proof}&paint={painting}"));
        let (jumps, report) = (jumps(&painting), figure.report());
        assert_eq!(amount(&figure, "jumps").to_string(), jumps.len().to_string(), "{painting}");
        let scene = picture(&mut figure, "why", (640.0, 340.0));
        let drawn = scene.hits.iter().filter(|hit| hit.label.starts_with("The inputs"));
        assert_eq!(drawn.map(|hit| hit.label.contains("same")).collect::<Vec<_>>(), signs(&figure));
        let Some(&first) = jumps.first() else {
            assert_eq!(status(&report, "claims"), VerdictStatus::Unknown, "{painting}");
            let admits = report.headline.title.contains("bivalent start");
            assert_eq!(admits, !painting.contains('-'), "{painting}");
            escapes.extend(admits.then_some(painting));
            continue;
        };
        assert_eq!(status(&report, "claims"), VerdictStatus::Violated, "{painting}");
        let (reason, witness) = match proof {
            "starts" => (format!("differ only in {}", ["A", "B", "C"][first]), Some(first)),
            _ if COLUMN[first].ends_with('C') => ("Only C knows".to_owned(), Some(2)),
            _ => ("C gets m and B gets k".to_owned(), None),
        };
        assert!(report.headline.sentence.contains(&reason), "{painting}: {:?}", report.headline);
        assert_eq!(signs(&figure), [0, 1, 2].map(|node| Some(node) != witness), "{painting}");
    }
    assert_eq!(escapes, ["0b", "b1", "bb"]);
}

/// The key `order` builds its runs through the state graph, which the puzzles do not use.
#[test]
fn the_inboxes_are_those_of_runs_with_the_same_order() {
    let mut cases = Vec::new();
    for (index, painting) in ["11", "01", "00"].into_iter().enumerate() {
        let silent = ["A", "B", "C"][index];
        let keys = |side| format!("inputs={}&order={silent}:silent,rest", STARTS[index + side]);
        cases.push((format!("proof=starts&paint={painting}"), [keys(0), keys(1)]));
    }
    for (painting, orders) in [
        ("111", ["start,AC,BC:late,C:silent,rest", "start,BC,AC:late,C:silent,rest"]),
        ("011", ["BC,start,AC:late,CB", "BC,start,CB,AC:late"]),
    ] {
        let keys = orders.map(|order| format!("order={BEFORE_COLUMN},{order}"));
        cases.push((format!("proof=column&paint={painting}"), keys));
    }
    for (puzzle, keys) in cases {
        let [first, second] = keys.map(|keys| staged(&keys));
        let rows = staged(&puzzle).text_alternative().rows;
        for (node, row) in ["A", "B", "C"].into_iter().zip(&rows) {
            let seen = first.observe(&second, node, None).expect("comparable runs");
            assert_eq!(seen.difference.is_none(), row[3].contains("same"), "{puzzle}: {node}");
            for (record, inbox) in seen.records.iter().zip(&row[1..]) {
                let listed = record.inputs.iter().filter(|it| it.is_listed);
                assert_eq!(inbox.split("; ").count(), listed.clone().count() + 1, "{inbox}");
                for (input, text) in listed.zip(inbox.split("; ").skip(1)) {
                    assert_eq!(input.text.replace(|it: char| !it.is_ascii(), ""), text, "{puzzle}");
                }
            }
        }
        assert_eq!(rows.len(), 3);
    }
}

#[test]
fn the_picture_of_two_orders_has_the_inboxes_of_the_first_jump_and_nothing_to_paint() {
    let mut figure = staged("proof=orders");
    let jump = staged("proof=column&paint=111");
    assert_eq!(figure.text_alternative().rows, jump.text_alternative().rows);
    assert_eq!(signs(&figure), [true, true, false]);
    let scene = picture(&mut figure, "why", (640.0, 340.0));
    let shown = texts(&scene);
    let letters: String = shown.iter().copied().filter(|it| ["m", "k"].contains(it)).collect();
    assert_eq!(letters, "mkkm");
    for (text, count) in [("silent", 2), ("decides 0", 4)] {
        assert_eq!(shown.iter().filter(|it| **it == text).count(), count, "{shown:?}");
    }
    assert!(scene.hits.iter().all(|hit| !hit.focusable));
}

#[test]
fn both_ends_of_the_column_are_true_of_the_voting_protocol() {
    let top = staged(&format!("order={BEFORE_COLUMN},AC"));
    assert!(top.text_alternative().caption.contains("only 0 possible"));
    let bottom = staged(&format!("order={BEFORE_COLUMN},{}", COLUMN.join(",")));
    assert_eq!(bottom.report().headline.title, "Decided 1");
    let scene = picture(&mut staged("proof=column&paint=---"), "why", (640.0, 340.0));
    assert!(texts(&scene).contains(&"B decides 1"));
}

#[test]
fn every_painting_is_legible_on_a_phone_and_has_one_tab_stop_for_each_free_cell() {
    for (proof, painting) in all_puzzles() {
        let mut figure = staged(&format!("proof={proof}&paint={painting}"));
        for width in [328.0, 360.0, 520.0, 700.0] {
            let scene = picture(&mut figure, "why", (width, 340.0));
            assert_eq!(scene.validate(), Ok(()));
            assert_eq!(scene.illegible_texts(12.0), [""; 0], "{painting} at {width} px");
            assert_eq!(scene.unfitted, [], "{painting} at {width} px");
            assert_eq!(scene.hits.iter().filter(|hit| hit.focusable).count(), painting.len());
        }
    }
}

#[test]
fn clicks_cycle_through_the_paints_that_a_puzzle_allows() {
    for (keys, expected) in [
        ("proof=starts&paint=00", ["01", "0b", "00"]),
        ("proof=column&paint=0-0", ["000", "010", "000"]),
    ] {
        let mut figure = staged(keys);
        for painting in expected {
            let action = figure.menu(&Target::parse("paint:1")).remove(0).action;
            assert!(figure.apply_action(&action).is_ok());
            let replayed = run(&figure.link(false).to_string());
            assert_eq!(amount(&replayed, "jumps").to_string(), jumps(painting).len().to_string());
        }
        assert!(figure.menu(&Target::parse("fixed:0")).is_empty());
    }
    assert_eq!(run("bivalence?proof=column&paint=0b1").warnings().len(), 1);
}

#[test]
fn the_oldest_message_waits_and_then_arrives() {
    let mut figure = run("bivalence?len=12");
    let mut line = |ms| {
        figure.seek(Time::ms(ms));
        let scene = picture(&mut figure, "path", PAGE);
        let line = texts(&scene).into_iter().find_map(|it| it.strip_prefix("Oldest message: "));
        line.expect("the oldest message").to_owned()
    };
    assert_eq!(line(5_000), "p1 to p3 has waited 4 deliveries");
    let lines: Vec<_> = (0..12).map(|step| line(step * 1_000 + 800)).collect();
    // The first deliveries are p3 to p1, p1 to p2, and p2 to p3, which overtakes p1 to p3.
    let first =
        ["p1 to p2 has waited 0 deliveries", "p1 to p2 has arrived", "p1 to p3 arrives late"];
    assert_eq!(lines[..3], first);
    for (step, pair) in (2..).zip(lines.windows(2)) {
        let (message, progress) = pair[1].split_at("p1 to p2".len());
        assert!(!pair[0].contains("waited") || pair[0].starts_with(message), "{lines:?}");
        let delivery = figure.describe(&Target::parse(&format!("turn:{step}"))).expect("a turn");
        let is_delivered = delivery.contains(&message.replace("to", "→"));
        assert_eq!(progress == " has arrived", is_delivered, "{step}: {lines:?}");
    }
    assert!(lines.windows(4).all(|it| it.iter().any(|line| line.contains("arrive"))), "{lines:?}");
    for keys in ["order=BA,CB", "coin=common", "inputs=111"] {
        let scene = picture(&mut run(&format!("bivalence?{keys}")), "path", PAGE);
        assert!(!texts(&scene).concat().contains("Oldest"), "{keys}");
    }
    for size in [(750.0, 330.0), (700.0, 360.0), (640.0, 410.0), (360.0, 330.0)] {
        let small = picture(&mut figure, "path", size);
        assert!(texts(&small).concat().contains("Oldest message: p"), "{size:?}");
    }
}

#[test]
fn the_chain_has_every_state_and_is_endless_only_once_the_adversary_repeats_a_state() {
    for size in [(700.0, 300.0), (340.0, 300.0)] {
        for (keys, step, diamonds, is_endless) in
            [("", 28, 29, true), ("", 3, 4, false), ("&inputs=111", 3, 0, false)]
        {
            let mut figure = run(&format!("bivalence?proof=chain&len=28{keys}"));
            figure.seek(Time::s(step));
            let scene = picture(&mut figure, "why", size);
            let shown = texts(&scene);
            assert_eq!(shown.iter().filter(|it| **it == "0|1").count(), diamonds, "{shown:?}");
            assert_eq!(shown.concat().contains("forever"), is_endless, "{shown:?}");
        }
    }
}
