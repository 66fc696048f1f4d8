//! The circles and the arrows of a sequence cannot be misread.

use crate::labels::{labels, resting_picture};
use crate::{met, replay};
use figure::Figure;
use figure::sketch::Sketch;
use scene::{Item, Point, Scene};

/// Ann's retry reaches the log after Ben's write.
const RETRY: &str = "tries=2&timeout=300ms&detail=brief; A times out; start the picture; \
    lose the next ack from A to Ann; Ann writes red at A; Ben writes green at A; until Ann is done";
const CATCH_UP: &str = "A times out; C crashes; Ann writes 1 at A; Ann writes 2 at A; \
    start the picture; C restarts; Ann writes 3 at A; wait 200ms";

fn sketch(figure: &Figure) -> &Sketch {
    &figure.sheet().expect("a sketch").runs[0].1
}

fn sequence(figure: &mut Figure, width: f32) -> Scene {
    let view = figure.entry().view_index(Some("sequence")).expect("a view");
    resting_picture(figure, view, width)
}

/// Returns the successive values in the circle of a node.
fn circles(figure: &Figure, node: usize) -> Vec<&str> {
    let looks = sketch(figure).actors[node].looks.iter();
    let mut texts = Vec::from_iter(looks.map(|(_, look)| &*look.value.text));
    texts.dedup();
    texts
}

#[test]
fn a_duplicate_entry_changes_a_circle_only_if_the_server_applies_it() {
    let mut figure = replay(&met(&format!("cap?mode=cp&n=3&{RETRY}")).link);
    for node in 0..3 {
        assert_eq!(circles(&figure, node), ["–", "red", "green"]);
    }
    for width in [360.0, 700.0] {
        let texts = labels(&sequence(&mut figure, width));
        assert_eq!(texts.iter().filter(|it| it.0 == "ignores duplicate red").count(), 3);
    }
    let without_sessions = replay(&met(&format!("guardian?guard=dedup&n=3&{RETRY}")).link);
    assert_eq!(circles(&without_sessions, 0), ["–", "red", "green", "red"]);
}

#[test]
fn a_server_still_stores_a_duplicate_entry_for_an_expectation() {
    let retry = RETRY.replace("until Ann is done", "until A receives an update from Ann");
    met(&format!("cap?mode=cp&n=3&{retry}; expect A stores red"));
}

#[test]
fn every_value_has_its_key_if_there_are_several() {
    let text = "cap?n=3&r=1&w=1&detail=brief; hold messages from A to C; \
        Ann writes \"12 Main St\" to address at A; Ann writes \"555 0100\" to phone at A; \
        Ben reads phone at C; release";
    let mut figure = replay(&met(text).link);
    for width in [360.0, 700.0] {
        let texts = labels(&sequence(&mut figure, width));
        let count = |value| texts.iter().filter(|it| it.0.replace("= ", "=") == value).count();
        assert_eq!([count("address=12 Main St"), count("phone=555 0100")], [3, 3], "{texts:?}");
    }
}

#[test]
fn simultaneous_messages_on_one_link_have_separate_arrows() {
    let mut figure = replay(&met(&format!("cap?mode=cp&n=3&detail=all; {CATCH_UP}")).link);
    let messages = &sketch(&figure).messages;
    let course = |index: usize| (messages[index].from, messages[index].to, messages[index].sent);
    assert!((1..messages.len()).any(|it| (0..it).any(|other| course(other) == course(it))));
    for width in [360.0, 700.0] {
        let scene = sequence(&mut figure, width);
        let slanted = scene.items.iter().filter_map(|item| match *item {
            Item::Line { from, to, .. } if from.x < to.x || from.y < to.y => Some([from, to]),
            _ => None,
        });
        let lines = Vec::from_iter(slanted);
        let texts = labels(&scene);
        assert_eq!(texts.iter().filter(|it| it.0 == "write 3, term 1").count(), 2, "{texts:?}");
        let is_near = |a: Point, b: Point| a.distance(b) < 4.0;
        for (index, [from, to]) in lines.iter().enumerate() {
            let is_same = |other: &[Point; 2]| is_near(other[0], *from) && is_near(other[1], *to);
            let is_arrow = (from.x - to.x).abs().min((from.y - to.y).abs()) > 10.0;
            assert!(!(is_arrow && lines[..index].iter().any(is_same)), "{from:?} at {width}");
        }
    }
}

#[test]
fn a_leader_sends_entries_only_after_a_visible_message() {
    for detail in ["logs", "full", "all"] {
        let figure = replay(&met(&format!("cap?mode=cp&n=3&detail={detail}; {CATCH_UP}")).link);
        let Sketch { messages, start, .. } = sketch(&figure);
        let visible = messages.iter().filter(|it| it.sent >= *start);
        let appends = visible.filter(|it| it.from == 0 && it.contents.starts_with("write"));
        assert!(appends.clone().filter(|it| it.to == 2).count() >= 2, "{detail}");
        for append in appends {
            let has_cause = messages.iter().any(|it| (it.to, it.ended) == (0, append.sent));
            assert!(has_cause, "{detail}: {append:?}");
        }
    }
}
