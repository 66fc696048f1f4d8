//! Checks the map of `layers` against simulations, for every combination of its assumptions.

mod benches;
mod faults;

use catalogue::layers::map::{Layer, NODES};
use faults::Model;
use figure::Figure;
use figure::VerdictStatus::{self, Holds, Violated};
use params::Link;
use std::collections::{BTreeMap, BTreeSet};

const SWITCHES: [&str; 8] = ["async", "crash", "lie", "sign", "det", "loss", "clock", "most"];

/// The values of `faulty`, each with the k of its bound n > k f.
const BOUNDS: [(&str, usize); 5] =
    [("usual", 2), ("third", 3), ("quarter", 4), ("fifth", 5), ("tenth", 10)];

const SEEDS: u64 = 6;

/// Opens a link and moves to the end of its run.
fn open(link: &str) -> Figure {
    let link = Link::parse_stored(link).0;
    let entry = catalogue::ENTRIES.iter().find(|entry| entry.id == link.diagram);
    let mut figure = entry.expect("a diagram").open(&link);
    while figure.work(100_000) {}
    figure.seek(figure.end());
    figure
}

fn status(figure: &Figure, id: &str) -> VerdictStatus {
    figure.report().verdicts.iter().find(|it| it.id == id).expect(id).status
}

/// Returns the link of every combination of assumptions, with the faults that it allows.
fn combinations() -> Vec<(String, Model)> {
    let mut all = Vec::new();
    for (bits, (faulty, k)) in
        (0..1 << SWITCHES.len()).flat_map(|it| BOUNDS.map(|bound| (it, bound)))
    {
        let on: [bool; 8] = std::array::from_fn(|index| bits >> index & 1 == 1);
        let [asynchrony, crashes, byzantine, _, _, losses, clocks, bounded] = on;
        let pairs = SWITCHES.iter().zip(on);
        let pairs: Vec<_> =
            pairs.map(|(key, on)| format!("{key}={}", if on { "on" } else { "off" })).collect();
        let k = if bounded { k.max(if byzantine { 3 } else { 2 }) } else { 1 };
        let model = Model { asynchrony, losses, drift: !clocks, crashes, byzantine, k };
        all.push((format!("layers?{}&faulty={faulty}", pairs.join("&")), model));
    }
    all
}

/// Returns the ids of the nodes that the map shows as applying.
fn applicable_nodes(map: &Figure) -> Vec<&'static str> {
    let rows = NODES.iter().zip(map.text_alternative().rows);
    rows.filter(|(_, row)| row[2] == "yes").map(|(node, _)| node.id).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_protocol_works_under_all_assumptions_for_which_the_map_offers_it() {
    // Of the combinations that differ only in the bound on faults, the loosest bound is the worst.
    let mut worst = BTreeMap::new();
    for (link, model) in combinations() {
        for id in applicable_nodes(&open(&link)) {
            let loosest =
                worst.entry((id, Model { k: 0, ..model })).or_insert((model, link.clone()));
            if model.k < loosest.0.k {
                *loosest = (model, link.clone());
            }
        }
    }
    let (mut tried, mut failures) = (BTreeSet::new(), Vec::new());
    for protocol in NODES.iter().filter(|node| node.layer == Layer::Implementation) {
        let offers: Vec<_> = worst.iter().filter(|((id, _), _)| *id == protocol.id).collect();
        assert!(!offers.is_empty(), "no combination offers {}", protocol.id);
        for (_, (model, map)) in offers {
            let runs = (0..SEEDS).map(|seed| benches::Trial::new(protocol.id, *model, seed));
            let mut untried = runs.filter(|trial| tried.insert((protocol.id, trial.key())));
            if let Some(why) = untried.find_map(|trial| trial.run().err()) {
                failures.push(format!("{map} offers {}, but {why}", protocol.id));
            }
        }
    }
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}

/// Random schedules do not find the runs that these theorems construct, so their conditions are
/// checked directly.
#[test]
fn the_map_never_promises_agreement_against_a_theorem() {
    for (link, model) in combinations() {
        let map = open(&link);
        let faults = model.crashes || model.byzantine;
        let flp = model.asynchrony && faults && link.contains("det=on");
        let split_brain = (model.asynchrony || model.losses) && faults && model.k < 2;
        if flp || split_brain {
            assert_eq!(status(&map, "possible"), Violated, "{link}");
        }
        assert_eq!(applicable_nodes(&map).contains(&"generals"), model.losses, "{link}");
    }
}

#[test]
fn the_map_finds_agreement_where_a_protocol_reaches_it() {
    for (query, protocol) in [
        ("async=off", "Raft"),
        ("async=off&crash=off&most=off", "Raft"),
        ("async=off&most=off&loss=off", "FloodSet"),
        ("async=off&lie=on", "PBFT"),
        ("det=off&loss=off", "Ben-Or"),
        ("det=off&loss=off&lie=on", "common coin"),
    ] {
        let verdict = open(&format!("layers?{query}")).report().verdicts.remove(0);
        assert!(verdict.status == Holds && verdict.explanation.contains(protocol), "{verdict:?}");
    }
}

#[test]
fn the_run_of_the_two_generals_disagrees_without_a_crash() {
    let link = catalogue::layers::map::map_node("generals").expect("a node").run;
    let mut run = open(link);
    assert_eq!(status(&run, "agreement"), Violated);
    assert!(run.text_alternative().rows.iter().all(|row| row[3] != "crashed"));
    run.set_param("drop", "0%").expect("a share");
    assert_eq!(status(&open(&run.link(false).to_string()), "agreement"), Holds);
}

#[test]
fn lost_messages_keep_the_limits_of_partial_synchrony() {
    for (query, limit) in [("lie=on&sign=on", "liars"), ("crash=on", "silence")] {
        let applies = |loss| {
            applicable_nodes(&open(&format!("layers?async=off&{query}&loss={loss}")))
                .contains(&limit)
        };
        assert!(applies("on") && !applies("off"), "{limit}");
    }
}

#[test]
fn every_visible_assumption_changes_the_main_picture() {
    for (width, height) in [(902.0, 460.0), (698.0, 340.0), (368.0, 330.0)] {
        let drawn = |query: &str| {
            let (mut map, mut scene) =
                (open(&format!("layers?from=cap&{query}")), scene::Scene::default());
            map.draw(figure::Frame { width, height, view: 0, zoom: 1.0 }, &mut scene);
            scene.items
        };
        for query in [
            "async=on",
            "async=off&crash=off",
            "async=off&det=off",
            "async=off&lie=on",
            "async=off&loss=off",
        ] {
            assert!(drawn(query) != drawn("async=off"), "{query} at {width}");
        }
    }
}

#[test]
fn a_route_without_a_run_is_narrated_one_layer_after_another() {
    let cues = open("layers?from=light").narration().cues;
    let names: Vec<&str> = cues.iter().map(|cue| &*cue.name).collect();
    assert_eq!(names, ["limit", "patterns", "protocols"]);
}
