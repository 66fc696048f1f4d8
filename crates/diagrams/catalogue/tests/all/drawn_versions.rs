//! The pictures of a value's past: version vectors in `cap`, ages in `guarantees`, and retries in
//! `guardian`.

use crate::helpers::{finish, intervene, run};
use figure::{Figure, Frame};
use scene::{Item, Scene};
use scene_checks::{Legibility, Validate};

/// Returns the texts of a legible view at the end of the run.
fn texts(figure: &mut Figure, view: &str, width: f32) -> String {
    let view = figure.entry().view_index(Some(view)).expect("a view");
    let height = figure.needed_height(view, width).unwrap_or(340.0);
    let mut scene = Scene::default();
    figure.seek(figure.end());
    figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
    assert_eq!((scene.validate(), scene.illegible_texts(13.0)), (Ok(()), Vec::new()));
    let text = |item| if let Item::Text { text, .. } = item { Some(text) } else { None };
    Vec::from_iter(scene.items.into_iter().filter_map(text)).join(" ").replace('\u{a0}', " ")
}

#[test]
fn an_update_carries_the_counters_of_the_writes_before_it() {
    let link = "cap?nodes=2&w=1&homes=A.B&pace=manual&part=none&values=ordered&sync=0&jitter=0";
    let drawn = |keys: &str| texts(&mut run(&format!("{link}&{keys}")), "sequence", 900.0);
    for (second_write, vector) in [("1.1", "[1, 1]"), ("1.005", "[0, 1]")] {
        let script = format!("ev=ic1-1@1,ic2-1@{second_write}");
        let text = drawn(&format!("vectors=on&{script}"));
        assert!(text.contains(&format!("write 2, {vector}")), "{text}");
        for keys in ["vectors=off", "vectors=on&merge=lww", "vectors=on&mode=cp"] {
            assert!(!drawn(&format!("{keys}&{script}")).contains('['), "{keys}");
        }
    }
}

#[test]
fn the_ages_in_two_caches_add_up_and_follow_an_intervention() {
    let mut figure = run("guarantees?cache=800ms&behind=1s&pace=manual&values=ordered&jitter=0\
                          &ev=ic1-1@0.4,ic1-0@0.6,ic2-1@0.7,ic1-0@1.5,ic1-0@2.25");
    let text = texts(&mut figure, "ages", 640.0);
    assert_eq!(text.matches("x = 1 for 800 ms").count(), 2, "{text}");
    assert!(text.contains("x = 1 for 1 s"), "{text}");
    assert!(texts(&mut figure, "ages", 340.0).contains("stale by 1."));
    // A crash empties the caches.
    figure.seek(machine::Time::s(2));
    figure.apply_action(&intervene("xA")).expect("a valid intervention");
    finish(&mut figure);
    assert_eq!(texts(&mut figure, "ages", 640.0).matches("x = 1 for 800 ms").count(), 1);
}

#[test]
fn a_sketch_without_replication_labels_a_retry_with_the_key_of_its_first_attempt() {
    let link = "guardian?guard=dedup&replication=off&n=3&homes=C.C&pace=manual&values=ordered\
                &jitter=0&ev=ic1-1@0.6,kCc1@0.62,mCc1@0.8,ic2-1@0.81";
    for (on, keys) in [("off", 0), ("on", 2)] {
        let text = texts(&mut run(&format!("{link}&on={on}")), "sequence", 900.0);
        assert_eq!(
            ["retry", "key #1", "term", "B"].map(|it| text.matches(it).count()),
            [1, keys, 0, 0],
            "{text}"
        );
    }
}
