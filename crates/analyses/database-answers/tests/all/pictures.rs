//! The pictures of the products' scenarios, of the examples and of random scenarios explain each
//! value, and show nothing that their author has not written.

use crate::support::configured;
use figure::sketch::{Detail, Ending, Look, Status};
use params::Link;
use proptest::prelude::*;
use std::collections::BTreeSet;

/// Checks that each new value of a node comes with an arrow or a label, and that the picture has
/// only the clients and the requests of the text.
fn assert_explained(text: &str) {
    let compiled = scenario::compile(text, catalogue::ENTRIES).expect(text);
    let link = Link::parse(&scenario::with_text(&compiled.link, text).expect("a short text")).0;
    let entry = catalogue::ENTRIES.iter().find(|it| it.id == link.diagram).expect("a diagram");
    for detail in Detail::ALL {
        let mut figure = entry.open(&Link { detail: Some(detail), ..link.clone() });
        while figure.work(4_096) {}
        let (sketch, context) =
            (&figure.sheet().expect("a sketch").runs[0].1, format!("{detail:?}\n{text}"));
        for (node, actor) in sketch.actors[..sketch.node_count()].iter().enumerate() {
            for [(_, old), (at, new)] in actor.looks.array_windows() {
                let values = |look: &Look| {
                    let values = look.other_values.iter().chain([&look.value]);
                    BTreeSet::from_iter(values.map(|it| it.text.clone()))
                };
                let mut arrivals =
                    sketch.messages.iter().filter(|it| it.ending == Ending::Delivered);
                let has_arrow = arrivals.any(|it| it.to == node && it.ended == *at);
                let has_label = old.status != new.status
                    || new.status == Status::Crashed
                    || (old.state != new.state && !new.state.is_empty())
                    || (old.remark != new.remark && new.remark.is_some());
                let is_explained = values(old) == values(new) || has_arrow || has_label;
                assert!(is_explained, "node {node} at {at}: {old:?} to {new:?}, {context}");
            }
        }
        let has_stored_value = figure.param_value("stored").is_some_and(|it| it == "on");
        for stored in sketch.requests.iter().take(usize::from(has_stored_value)) {
            let is_written = figure.interventions().iter().any(|it| it.at == stored.begun);
            let is_over = stored.result.as_ref().is_some_and(|it| it.at <= sketch.start);
            assert!(is_written || is_over, "the stored value's write is visible, {context}");
        }
        for client in sketch.actors.iter().filter(|it| it.home.is_some()) {
            assert!(text.contains(&client.name), "{} is unwritten, {context}", client.name);
        }
    }
}

#[test]
fn the_pictures_of_the_examples_explain_every_value() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../content/scenarios");
    let files = Vec::from_iter(std::fs::read_dir(folder).expect("the examples"));
    assert!(files.len() >= 9);
    for file in files {
        let text = std::fs::read_to_string(file.expect("a file").path()).expect("a text");
        assert_explained(&text);
    }
}

#[test]
fn the_pictures_of_the_products_explain_every_value() {
    let products = "cassandra cockroachdb cosmos dynamodb etcd kafka mongodb mysql postgres redis riak spanner";
    for product in products.split(' ') {
        let configuration = configured(product);
        assert!(configuration.scenarios().count() > 2, "{product}");
        configuration.scenarios().for_each(|it| assert_explained(&configuration.text(it)));
    }
}

const STORES: &[&str] = &[
    "cap?n=3&r=1&w=1",
    "cap?n=3&r=2&w=2&stored=on&sync=200ms",
    "cap?n=5&sloppy=on&merge=lww",
    "cap?mode=cp&n=3&elections=auto",
    "quorums?n=3&stored=on",
    "evidence?check=storage&n=3",
    "pacelc?store=timeline&n=3",
    "pacelc?db=cassandra&stored=on",
    "pacelc?db=cosmos&stored=on",
    "pacelc?db=etcd&stored=on",
    "pacelc?db=kafka&stored=on",
    "pacelc?db=mongodb&stored=on",
    "pacelc?db=mysql&stored=on",
    "pacelc?db=postgres&stored=on",
    "pacelc?db=redis&stored=on",
    "pacelc?db=riak&stored=on",
];

/// Returns a statement. Its position makes its client and its value unique.
fn statement(position: usize, (kind, node, other): (u8, usize, usize)) -> String {
    let [node, other] = [node, (node + other) % 3].map(|it| ["A", "B", "C"][it]);
    let client = ["Alice", "Bob", "Carol", "Dave", "Erin", "Frank"][position];
    match kind {
        0..3 => format!("{client} writes {} at {node}", position + 2),
        3..5 => format!("{client} reads at {node}"),
        5 => format!("hold messages from {node} to {other}"),
        6 => format!("partition {node}; wait 1s"),
        7 => format!("{node} crashes; wait 1s; {node} restarts"),
        _ => format!("{node} pauses; wait 1s; {node} resumes"),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(12))]
    #[test]
    fn random_pictures_explain_every_value(
        statements in prop::collection::vec((0..9_u8, 0..3_usize, 1..3_usize), 2..6),
    ) {
        let lines = statements.into_iter().enumerate().map(|(index, it)| statement(index, it));
        let body = Vec::from_iter(lines).join("; ");
        for store in STORES {
            let text = format!("{store}; {body}; Frank reads at B; wait 1s").replace("; ", "\n");
            // Some statements are impossible, such as a second hold of the same link.
            if scenario::compile(&text, catalogue::ENTRIES).is_ok() {
                assert_explained(&text);
            }
        }
    }
}

#[test]
fn every_store_of_the_random_pictures_explains_a_hold_and_a_partition() {
    for store in STORES {
        let text = format!(
            "{store}; hold messages from A to B; Alice writes 2 at A; Bob reads at B; wait 1s"
        );
        assert_explained(&text.replace("; ", "\n"));
        let text = format!(
            "{store}; Alice writes 2 at A; partition A; Bob writes 3 at B; wait 2s; heal; \
             Carol reads at A; wait 1s"
        );
        assert_explained(&text.replace("; ", "\n"));
    }
}
