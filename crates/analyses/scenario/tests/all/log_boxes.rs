//! Raft's log as a row of boxes.

use crate::{compiled, replay};
use figure::sketch::{Log, Sketch};
use figure::{Figure, Frame};
use params::Link;
use scene::{Item, Scene};
use scene_checks::Legibility;

const WRITE: &str = "cap?mode=cp&n=3; A times out; Alice writes tea at A; wait 200ms";
const LONG: &str = "cap?mode=cp&n=3; A times out; Alice writes 1 at A; Alice writes 2 at A; \
    Alice writes 3 at A; Alice writes 4 at A; wait 200ms";
const FIGURE_8: &str = include_str!("../../../../../content/scenarios/figure-8.txt");

fn figure(text: &str, detail: &str) -> Figure {
    let link = Link::parse(&compiled(text).link).0;
    replay(&format!("{}?{}", link.diagram, link.query_with(&format!("detail={detail}"))))
}

fn sketch(figure: &Figure) -> &Sketch {
    &figure.sheet().expect("a sketch").runs[0].1
}

/// Returns the successive logs of a node. A committed entry is in brackets: `[1/1] no-op/3`.
fn logs(figure: &Figure, node: usize) -> Vec<String> {
    let text = |log: &Log| {
        let entries = log.entries.iter().map(|it| {
            let entry = format!("{}/{}", it.value.text, it.term);
            if it.is_committed { format!("[{entry}]") } else { entry }
        });
        Vec::from_iter(log.has_earlier.then(|| "…".to_owned()).into_iter().chain(entries)).join(" ")
    };
    let looks = &sketch(figure).actors[node].looks;
    let mut logs = Vec::from_iter(looks.iter().map(|(_, look)| text(&look.log)));
    logs.dedup();
    logs
}

#[test]
fn one_write_is_one_box_that_fills_with_its_commit() {
    let figure = figure(WRITE, "logs");
    assert!((0..3).all(|node| logs(&figure, node) == ["", "tea/1", "[tea/1]"]));
    let sketch = sketch(&figure);
    assert_eq!(sketch.actors[1].description(sketch.end), "B: tea, log tea (term 1, committed)");
    assert_eq!(logs(&self::figure(WRITE, "brief"), 0), [""]);
}

#[test]
fn a_long_log_shows_its_end() {
    assert_eq!(logs(&figure(LONG, "logs"), 2).last().unwrap(), "… [2/1] [3/1] [4/1]");
}

#[test]
fn a_no_op_has_a_box_where_it_wins_an_election_or_commits_a_write() {
    let eight = figure(FIGURE_8, "logs");
    assert_eq!(logs(&eight, 0), ["", "1/1", "1/1 no-op/3", "[1/1] no-op/3"]);
    assert_eq!(logs(&eight, 2)[..3], ["", "1/1", "no-op/2"]);
    // B has only the no-op of term 1, which is its reason to refuse C.
    let refusal = "cap?mode=cp&n=3; partition A B | C; A times out; wait 200ms; A crashes; heal; \
        C times out; C times out";
    assert_eq!(logs(&figure(refusal, "logs"), 1)[..2], ["", "no-op/1"]);
    let successor = "cap?mode=cp&n=3; A times out; Alice writes 1 at A; \
        until B receives an update from A; A crashes; B times out; wait 200ms";
    assert_eq!(logs(&figure(successor, "logs"), 1).last().unwrap(), "[1/1] [no-op/2]");
}

#[test]
fn a_run_has_the_same_logs_at_every_level_of_detail() {
    for text in [LONG, FIGURE_8] {
        let [full, with_logs, all] = ["full", "logs", "all"].map(|detail| figure(text, detail));
        for node in 0..3 {
            let expected = logs(&with_logs, node);
            assert!(expected.len() > 2);
            assert_eq!([logs(&full, node), logs(&all, node)], [expected.clone(), expected]);
        }
    }
}

#[test]
fn both_views_draw_legible_boxes_that_linked_words_find() {
    for (text, value, term) in [(WRITE, "tea", "term 1"), (LONG, "4", "t1")] {
        let mut figure = figure(text, "logs");
        figure.seek(sketch(&figure).end);
        for (id, width) in
            [("sketch", 360.0), ("sketch", 700.0), ("sequence", 360.0), ("sequence", 700.0)]
        {
            let (view, mut scene) =
                (figure.entry().view_index(Some(id)).expect(id), Scene::default());
            figure.draw(Frame { width, height: 1_700.0, view, zoom: 1.0 }, &mut scene);
            let terms = scene
                .items
                .iter()
                .filter(|it| matches!(it, Item::Text { text, .. } if text == term));
            assert!(terms.count() >= 3, "{id} at {width}");
            assert!(scene.hits.iter().any(|it| it.target.as_str() == format!("value:{value}")));
            assert_eq!(scene.illegible_texts(13.0), [""; 0], "{id} at {width}");
        }
    }
}

#[test]
fn a_sketch_grows_for_the_boxes_only_on_request() {
    let [brief, mut full, with_logs] = ["brief", "full", "logs"].map(|it| figure(WRITE, it));
    let view = full.entry().sketch_view().expect("a sketch");
    let heights = [&brief, &full, &with_logs].map(|it| it.needed_height(view, 700.0));
    let [brief_height, full_height, height_with_logs] = heights.map(|it| it.expect("a height"));
    assert!((full_height - brief_height).abs() < 0.1);
    assert!(height_with_logs > full_height);
    full.seek(sketch(&full).end);
    let texts = crate::labels::labels(&crate::labels::picture(&mut full, view, 700.0));
    assert_eq!(texts.iter().filter(|it| it.0.contains("log t1")).count(), 3);
}
