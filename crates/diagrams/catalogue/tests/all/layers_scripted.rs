//! Isolation levels and Merkle proofs in the diagram `layers`.

use crate::helpers::{amount, finish, intervene, run, violated};
use figure::{Figure, Frame, Tone};
use machine::Time;
use scene::{Item, Scene};
use std::collections::BTreeSet;

const LEVELS: [&str; 4] = ["read-committed", "read-atomic", "snapshot", "serializable"];
const VERDICTS: [&str; 4] =
    ["read-committed", "read-atomic", "snapshot-isolation", "serializability"];
const ANOMALIES: [&str; 3] = ["fractured-read", "lost-update", "write-skew"];

fn txn(level: &str, anomaly: &str, rest: &str) -> Figure {
    run(&format!("layers?show=txn&isolation={level}&anomaly={anomaly}&{rest}"))
}

fn merkle(query: &str) -> Figure {
    run(&format!("layers?show=merkle&{query}"))
}

fn title(figure: &Figure) -> String {
    figure.report().headline.title
}

fn picture(figure: &mut Figure) -> String {
    let mut scene = Scene::default();
    figure.draw(Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 }, &mut scene);
    let texts = scene.items.into_iter().filter_map(|item| match item {
        Item::Text { text, .. } => Some(text.replace('\u{a0}', " ")),
        _ => None,
    });
    texts.collect::<Vec<_>>().join(" ")
}

#[test]
fn each_anomaly_occurs_up_to_one_level_and_the_next_level_prevents_it() {
    for (last, anomaly) in ANOMALIES.into_iter().enumerate() {
        for (rank, level) in LEVELS.into_iter().enumerate() {
            let (mut figure, occurs) = (txn(level, anomaly, ""), rank <= last);
            let expected = if occurs { &VERDICTS[last + 1..] } else { &[] };
            assert_eq!(violated(&figure), expected, "{level}, {anomaly}");
            let name = anomaly.replace('-', " ");
            assert_eq!(title(&figure).to_lowercase() == name, occurs, "{level}, {anomaly}");
            assert_eq!(picture(&mut figure).contains(&name), occurs, "{level}, {anomaly}");
            assert_eq!(amount(&figure, "aborts") as u8, u8::from(!occurs && last > 0));
            let mut figure = txn(LEVELS[(rank + 1) % 4], anomaly, "");
            figure.adjust("isolation", level);
            finish(&mut figure);
            let cure = figure.report().explanation.and_then(|it| it.cure).map(|it| it.settings);
            assert_eq!(cure, occurs.then(|| vec![("isolation", LEVELS[last + 1].to_owned())]));
        }
    }
}

#[test]
fn read_atomic_needs_a_second_round_only_in_a_race() {
    let rounds = |rest| amount(&txn("read-atomic", "fractured-read", rest), "read-rounds") as u8;
    // The loss of its first message keeps the writer from publishing until the reader is done.
    assert_eq!(["", "ev=xA@1,rA@2"].map(rounds), [2, 1]);
}

#[test]
fn the_first_transaction_to_reach_the_resolver_commits() {
    // The crash makes Client 1 repeat its read, so that Client 2 overtakes it.
    for (rest, winner, loser) in [("", "x=1", "y=1"), ("ev=xB@3,rB@4", "y=1", "x=1")] {
        let texts = picture(&mut txn("serializable", "write-skew", rest));
        assert!(
            texts.contains(&format!("commits {winner}")) && texts.contains("aborts"),
            "{texts}"
        );
        assert!(!texts.contains(&format!("commits {loser}")), "{texts}");
    }
}

#[test]
fn every_level_keeps_its_promise_and_finishes_despite_faults() {
    let mut titles = BTreeSet::new();
    for (rank, level) in LEVELS.into_iter().enumerate() {
        for (anomaly, seed) in
            ANOMALIES.into_iter().flat_map(|it| (0..40).map(move |seed| (it, seed)))
        {
            let (node, at) = (["A", "B", "C", "D"][seed % if rank < 2 { 2 } else { 4 }], seed / 4);
            let faults =
                format!("drop=15%&gst={}&ev=x{node}@{at},r{node}@{at}.9,pB@12,h@14", seed % 3 * 20);
            let figure = txn(level, anomaly, &format!("len=400&seed={seed}&{faults}"));
            let link = figure.link(true);
            assert!(violated(&figure).iter().all(|it| !VERDICTS[..=rank].contains(it)), "{link}");
            assert_eq!((amount(&figure, "commits") + amount(&figure, "aborts")) as u8, 2, "{link}");
            titles.insert(title(&figure));
        }
    }
    assert_eq!(titles.len(), 8, "every finding occurs: {titles:?}");
}

#[test]
fn a_crash_of_the_resolver_blocks_the_commits_and_redraws_the_picture() {
    let mut figure = txn("snapshot", "write-skew", "len=15");
    assert!(picture(&mut figure).contains("write skew"));
    figure.seek(Time::s(3));
    assert_eq!(figure.apply_action(&intervene("xD")), Ok(()));
    finish(&mut figure);
    assert!(!picture(&mut figure).contains("commits"));
    let report = figure.report();
    assert_ne!(report.headline.tone, Tone::Holds);
    assert!(report.verdicts.iter().all(|it| it.waiting));
}

#[test]
fn the_outside_view_has_one_store_with_all_values() {
    for (level, has_skew) in [("snapshot", true), ("serializable", false)] {
        let picture = picture(&mut txn(level, "write-skew", "outside=on"));
        assert!(picture.contains("Store") && !picture.contains("resolver"), "{picture}");
        assert_eq!(picture.contains("y=1"), has_skew, "{picture}");
    }
}

#[test]
fn proofs_have_the_lengths_of_rfc_6962_and_grow_logarithmically() {
    for (leaves, leaf, hashes) in [
        (7, 0, 3),
        (7, 3, 3),
        (7, 4, 3),
        (7, 6, 2),
        (2, 1, 1),
        (1_000, 0, 10),
        (65_536, 65_535, 16),
    ] {
        let figure = merkle(&format!("leaves={leaves}&leaf={leaf}"));
        assert_eq!(amount(&figure, "hashes") as u8, hashes, "leaf {leaf} of {leaves}");
    }
    assert_eq!(merkle("leaves=7&leaf=7").param_value("leaf").as_deref(), Some("6"));
}

#[test]
fn an_altered_leaf_is_rejected_only_with_a_trusted_root() {
    for (leaves, leaf) in (2..=9).flat_map(|leaves| (0..leaves).map(move |leaf| (leaves, leaf))) {
        let faults = format!("seed={leaf}&drop=20%&len=200&ev=xB@{leaves}.2,rB@{leaves}.7");
        let figures = ["", "tamper=on", "tamper=on&root=off"]
            .map(|it| merkle(&format!("leaves={leaves}&leaf={leaf}&{faults}&{it}")));
        assert_eq!(
            figures.each_ref().map(title),
            ["Leaf accepted", "Altered leaf rejected", "Altered leaf accepted"]
        );
        assert_eq!(figures.each_ref().map(|it| violated(it).len()), [0, 0, 1]);
    }
}

#[test]
fn the_log_gives_the_reason_why_a_message_has_not_arrived() {
    let log = |ev: &str| {
        let mut figure = run(&format!("layers?v=1&show=merkle&ev={ev}"));
        let lines = figure.take_log_lines();
        lines.into_iter().map(|line| line.text).collect::<Vec<_>>().join(" ")
    };
    let (crash, cut) = (log("xA@0.5"), log("pA@0.5"));
    assert!(crash.contains("A message arrives while A is down, and is not received"), "{crash}");
    assert!(cut.contains("A cut link blocks a message to A"), "{cut}");
}
