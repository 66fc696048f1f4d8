//! The marks of `partitions`, `hol`, `evidence`, `modes` and `guardian`.

use super::check_marks;
use crate::first_screen::draw;
use crate::helpers::{entry, finish, selected, violated};
use crate::view_checks::texts;
use figure::{Figure, TraceKind};
use params::Link;
use scene::{Color, Item, Rect, Scene, Style};
use std::collections::BTreeSet;

const SIZE: (f32, f32) = (700.0, 400.0);

/// The marks that the runs have had or lacked.
#[derive(Default)]
struct Cases(BTreeSet<(&'static str, bool)>);

impl Cases {
    /// Returns a problem if a mark disagrees with its condition.
    fn check(&mut self, mark: &'static str, is_drawn: bool, holds: bool) -> Option<String> {
        self.0.insert((mark, is_drawn));
        (is_drawn != holds).then(|| format!("{mark:?} is drawn: {is_drawn}, but holds: {holds}"))
    }

    /// Fails unless each of these marks was drawn in some runs, and absent from others.
    fn assert_both(&self, id: &str, marks: &[&'static str]) {
        for mark in marks.iter().filter(|_| selected().iter().any(|it| it.id == id)) {
            let has_both = [true, false].iter().all(|it| self.0.contains(&(*mark, *it)));
            assert!(has_both, "{id}: the seeds reach only one case of {mark:?}");
        }
    }
}

fn area(scene: &Scene, target: &str) -> Option<Rect> {
    scene.hits.iter().find(|hit| hit.target.as_str() == target).map(|hit| hit.rect)
}

fn text_in(scene: &Scene, area: Rect) -> String {
    let inside = texts(scene).filter(|(.., rect)| area.contains(rect.center()));
    inside.map(|(_, text, _)| text).collect::<Vec<_>>().join(" ")
}

fn all_text(scene: &Scene) -> String {
    text_in(scene, Rect::new(0.0, 0.0, scene.width, scene.height))
}

/// Returns the place that is outlined as the reader's choice.
fn outline(scene: &Scene) -> Option<Rect> {
    scene.items.iter().find_map(|item| match item {
        Item::Rect { rect, style, .. } if *style == Style::stroke(Color::Ink, 2.5) => Some(*rect),
        _ => None,
    })
}

/// Returns a duration parameter in microseconds.
fn micros(figure: &Figure, id: &str) -> u64 {
    let text = figure.param_value(id).expect(id);
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).expect("a unit"));
    let unit = [("us", 1.0), ("ms", 1e3), ("s", 1e6)].into_iter().find(|it| it.0 == unit);
    (number.parse::<f64>().expect("a number") * unit.expect("a known unit").1).round() as u64
}

/// A suspicion of the other of two nodes, in microseconds.
struct Suspicion {
    by: usize,
    end: Option<u64>,
    is_wrong: bool,
    /// True if it ended because its node trusted the other again, and not by a crash.
    is_withdrawn: bool,
}

/// Returns the suspicions that the trace of two nodes has during a period.
fn suspicions(figure: &Figure, (from, to): (u64, u64)) -> Vec<Suspicion> {
    let (mut found, mut is_down) = (Vec::<Suspicion>::new(), [false; 2]);
    figure.trace(&mut |event| {
        let (at, by) = (event.at.as_us(), usize::from(event.process.as_deref() == Some("B")));
        match event.kind {
            _ if at > to => {}
            TraceKind::Suspected => found.push(Suspicion {
                by,
                end: None,
                is_wrong: !is_down[1 - by],
                is_withdrawn: false,
            }),
            TraceKind::Trusted | TraceKind::Crash => {
                is_down[by] = event.kind == TraceKind::Crash;
                if let Some(open) = found.iter_mut().find(|it| it.by == by && it.end.is_none()) {
                    (open.end, open.is_withdrawn) = (Some(at), !is_down[by]);
                }
            }
            TraceKind::Restart => is_down[by] = false,
            _ => {}
        }
    });
    found.retain(|it| it.end.is_none_or(|end| end > from));
    found
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_sign_and_the_sentence_of_the_chosen_fault_follow_the_traced_suspicions() {
    let mut cases = Cases::default();
    check_marks("partitions", |figure, scene| {
        let [start, delay, interval, length] =
            ["at", "p50", "hb", "len"].map(|id| micros(figure, id));
        let from = start + delay;
        let to = from + (length - from) / interval * interval;
        let found = suspicions(figure, (from, to));
        let sides = |must_be_wrong: bool| {
            let counted = found.iter().filter(|it| it.is_wrong || !must_be_wrong);
            counted.map(|it| it.by).collect::<BTreeSet<_>>().len()
        };
        let has_ended =
            found.iter().any(|it| it.is_withdrawn && it.end.is_some_and(|end| end + interval < to));
        let (sign, text) = (text_in(scene, outline(scene).expect("a choice")), all_text(scene));
        let marks = [
            ("heartbeats", &sign, sides(false) == 0),
            ("come and go", &sign, has_ended),
            ("one side only", &sign, !has_ended && sides(false) == 1),
            ("both sides", &sign, !has_ended && sides(false) == 2),
            ("neither node suspected", &text, sides(false) == 0),
            ("really crashed", &text, sides(false) > 0 && sides(true) == 0),
            ("was up", &text, sides(true) == 1),
            ("Each node wrongly suspected", &text, sides(true) == 2),
        ];
        let check = |(mark, text, holds): (&'static str, &String, bool)| {
            cases.check(mark, text.contains(mark), holds)
        };
        marks.into_iter().filter_map(check).collect()
    });
    cases.assert_both("partitions", &["heartbeats", "come and go", "was up"]);
}

/// Draws the summary of `partitions` with further keys.
fn spectrum(keys: &str) -> Scene {
    let mut figure =
        entry("partitions").open(&Link::parse(&format!("partitions?panes=summary&{keys}")).0);
    finish(&mut figure);
    draw(&mut figure, 0, SIZE)
}

#[test]
fn each_kind_of_fault_shows_the_run_that_choosing_it_gives() {
    let marks = |kind: &str| {
        let mut items = spectrum(&format!("base=20%&crashes=20&kind={kind}")).items;
        items.retain(|it| !matches!(it, Item::Text { .. } | Item::Rect { .. }));
        items
    };
    let healthy = marks("healthy");
    for kind in ["degraded", "flapping", "asymmetric", "full"] {
        assert!(marks(kind) == healthy, "{kind}");
    }
}

#[test]
fn each_kind_of_fault_has_its_usual_sign_until_a_slider_changes_its_run() {
    for (keys, kind, sign) in [
        ("", "healthy", "steady heartbeats"),
        ("", "degraded", "late or missing heartbeats"),
        ("", "flapping", "timeouts that come and go"),
        ("", "asymmetric", "timeouts on one side only"),
        ("", "full", "timeouts on both sides"),
        ("for=2s", "full", "timeouts on both sides"),
        ("base=5%", "healthy", "heartbeats"),
        ("base=100%", "healthy", "timeouts on both sides"),
        ("to=14s", "asymmetric", "late or missing heartbeats"),
        ("to=23ms&base=20%", "asymmetric", "timeouts that come and go"),
    ] {
        let scene = spectrum(keys);
        let text = text_in(&scene, area(&scene, &format!("k:{kind}")).expect(kind));
        assert!(text.contains(sign), "{keys}, {kind}: {text}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_transport_has_a_stalled_stream_only_while_its_receiver_lacks_or_holds_data() {
    let mut cases = Cases::default();
    let mut problems_at_playhead = |figure: &Figure, scene: &Scene| -> Vec<String> {
        let (text, rows) = (all_text(scene), figure.text_alternative().rows);
        let (tcp, quic) = text.split_once("QUIC").expect("two transports");
        let (tcp_rows, quic_rows) = rows.split_at(rows.len() / 2);
        // Thin rows share their statuses, and some then have none.
        let has_all_rows = tcp.matches("Stream").count() == tcp_rows.len();
        let check = |(mark, text, rows): (&'static str, &str, &[Vec<String>])| {
            let is_drawn = text.contains("needs") || text.contains("behind");
            let is_stalled = rows.iter().any(|row| row[3] != "0" || row[4] != "0");
            cases.check(mark, is_drawn, is_stalled && (has_all_rows || is_drawn))
        };
        [("TCP", tcp, tcp_rows), ("QUIC", quic, quic_rows)].into_iter().filter_map(check).collect()
    };
    check_marks("hol", |figure, scene| {
        let problems = problems_at_playhead(figure, scene);
        // The figure rests at a stall, which is usually over at the end.
        figure.seek(figure.end());
        let last = draw(figure, 0, SIZE);
        [problems, problems_at_playhead(figure, &last)].concat()
    });
    cases.assert_both("hol", &["TCP", "QUIC"]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_lease_is_marked_as_used_too_late_only_after_a_late_action() {
    let mut cases = Cases::default();
    check_marks("evidence", |figure, scene| {
        let (rows, is_violated) =
            (figure.text_alternative().rows, violated(figure).contains(&"in-time"));
        let mut problems = Vec::new();
        for (index, row) in rows.iter().enumerate() {
            let Some(card) = area(scene, &format!("lease:{index}")) else { continue };
            let is_drawn = text_in(scene, card).ends_with(" late");
            problems.extend(cases.check("late", is_drawn, is_violated && row[7] != "0"));
        }
        problems
    });
    cases.assert_both("evidence", &["late"]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_mode_names_a_replica_only_while_the_trace_has_it_in_that_mode() {
    let mut cases = Cases::default();
    check_marks("modes", |figure, scene| {
        let (now, mut state) = (figure.now(), None);
        let entries = [
            ("B works as usual", "state:target"),
            ("B takes itself for a minority", "state:minority"),
            ("B recovers", "state:recovery"),
        ];
        figure.trace(&mut |event| match event.kind {
            _ if event.at > now || event.process.as_deref() != Some("B") => {}
            TraceKind::Crash => state = Some(""),
            TraceKind::Restart => state = None,
            _ => {
                state =
                    entries.iter().find(|it| event.text.contains(it.0)).map(|it| it.1).or(state);
            }
        });
        let policy = if figure.param_value("mode").as_deref() == Some("cp") { "CP" } else { "AP" };
        assert!(text_in(scene, outline(scene).expect("a choice")).contains(policy));
        let check = |(_, target): (&str, &'static str)| {
            let text = text_in(scene, area(scene, target).expect(target));
            let is_drawn = text.split([' ', ',']).any(|it| it == "B");
            cases.check(target, is_drawn, state.unwrap_or("state:target") == target)
        };
        entries.into_iter().filter_map(check).collect()
    });
    cases.assert_both("modes", &["state:target", "state:minority"]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_invariant_and_the_action_are_marked_as_the_verdicts_and_the_evidence_allow() {
    let mut cases = Cases::default();
    check_marks("guardian", |figure, scene| {
        let has = |word: &str| texts(scene).any(|(_, text, _)| text == word);
        let is_off = figure.param_value("on").as_deref() == Some("off");
        let is_violated = figure.report().headline.title == "Invariant violated";
        let has_violation = violated(figure).iter().any(|id| *id != "available");
        let is_incomplete = has("Incomplete certificate");
        let lacks_piece = scene.hits.iter().any(|hit| hit.symbol == "missing");
        let action = text_in(scene, area(scene, "action").expect("the action"));
        let problems = [
            cases.check("violated", has("violated"), is_violated && has_violation),
            cases.check("holds", has("holds"), has("holds") && !is_violated),
            cases.check("off", has("switched off"), is_off),
            cases.check(
                "anyway",
                has("Acts anyway"),
                has("Acts anyway") && is_off && is_incomplete,
            ),
            cases.check("withheld", has("Not authorized"), !is_off && is_incomplete),
            (action.starts_with("Authorized") && lacks_piece)
                .then(|| "authorized without evidence".to_owned()),
        ];
        problems.into_iter().flatten().collect()
    });
    cases.assert_both("guardian", &["violated", "holds", "off", "anyway"]);
}
