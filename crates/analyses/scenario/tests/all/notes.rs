//! An author's notes, from the statement `note` through the link to the picture.

use crate::labels::{labels, picture, resting_picture};
use crate::sliders::{moved, opened};
use crate::{compiled, error, link, replay};
use figure::notes::{self, LinkedNote, NOTE_LENGTH_MAX, NOTES_MAX};
use figure::{Action, Figure};
use machine::Time;
use params::Link;
use scene::{Color, Item, Point, Rect, Scene};
use scene_checks::{Legibility, Validate};

const STALE: &str = "cap?nodes=2&r=1&w=1&stored=on&detail=brief; hold messages from A to B; \
    Alice writes 2 at A; Bob reads at B; expect Bob reads 1; release";

/// Scenarios in which a line that came between two others could change the run.
const TEXTS: [&str; 5] = [
    STALE,
    "cap?mode=cp&n=3&stored=on&detail=brief; A times out; Alice writes 2 at A; wait 0ms; \
     Bob reads at A; partition A; Alice writes 3; wait 100ms",
    "flp-triangle?protocol=paxos&n=3; A proposes X; until B receives an accept from A; A crashes; \
     C proposes Y",
    "layers?show=commit&participants=2; A starts the transaction; B votes no; until A decides; \
     A crashes; wait 1s",
    "evidence?check=holder&n=2&detail=brief; Alice writes 1 at A; A pauses; until B acquires the lock",
];

fn parsed(link: &Link) -> Vec<LinkedNote> {
    let mut warnings = Vec::new();
    let notes = notes::parse(&link.notes, &mut warnings);
    assert_eq!(warnings, []);
    notes
}

/// Returns the scenario with a note after each line.
fn annotated(text: &str) -> String {
    let subjects = if text.contains("Alice") { ["A", "Alice", "B"] } else { ["A", "C", "B"] };
    let lines = text.split("; ").zip(subjects.iter().cycle());
    let lines = lines.map(|(line, name)| format!("{line}; note at {name}: This is worth a remark"));
    lines.collect::<Vec<_>>().join("; ")
}

fn boxes(scene: &Scene) -> Vec<Rect> {
    let boxes = scene.items.iter().filter_map(|item| match item {
        Item::Rect { rect, style, .. } if style.fill == Some(Color::Yellow) => Some(*rect),
        _ => None,
    });
    boxes.collect()
}

fn shown(figure: &Figure) -> Vec<(String, Time, String)> {
    let sketch = &figure.sheet().expect("a sketch").runs[0].1;
    let notes = sketch.notes.iter();
    notes.map(|it| (sketch.actors[it.actor].name.clone(), it.at, it.text.clone())).collect()
}

#[test]
fn a_note_changes_no_run() {
    for text in TEXTS {
        let (plain, noted) = (link(text), link(&annotated(text)));
        assert_eq!(parsed(&noted).len(), text.split("; ").count(), "{text}");
        let [first, second] = [&plain, &noted].map(|it| replay(&it.to_string()).fingerprint());
        assert_eq!(first, second, "{text}");
        assert_eq!(Link { notes: String::new(), ..noted }, plain);
    }
}

#[test]
fn a_note_stays_text() {
    for text in [
        "A reads x = 1, and c1 is Client 1.",
        "# 1 # <b>&amp;50% + %41 ?ref=x #story=1",
        "|a||b| \\ B@1:c|",
        "\"open 'quote «x» time: 1:0",
        "a\u{200b}b\u{ad}c\u{2062}A \u{200f}שלום 👩\u{200d}💻",
        "副本，还没有收到。",
    ] {
        let scenario = format!("cap?n=3&names=A:Oslo; Al writes 1 at A; - Note at Oslo: {text}");
        let compiled = compiled(&scenario);
        assert_eq!(compiled.warnings, []);
        let figure = replay(&replay(&compiled.link).permalink(true).to_string());
        let at = Time::us(compiled.lines[0].end_us);
        assert_eq!(shown(&figure), [("Oslo".to_owned(), at, text.to_owned())]);
        assert!(
            figure::alt_text(&figure, figure.entry().sequence_view().expect("a sequence"), true)
                .contains("Oslo")
        );
        assert_eq!(shown(&opened(&scenario)), shown(&figure));
    }
}

#[test]
fn a_client_may_be_called_note() {
    let link = link("cap?n=3; note writes 2 at A; note reads at B; note at note: mine");
    assert_eq!((&*link.names, &*parsed(&link)[0].id), ("c1:note,1:2", "c1"));
    let misspelled = error("cap?n=3; note wirtes 2 at A").suggestion;
    assert_eq!(misspelled.as_deref(), Some("note writes 2 at A"));
}

#[test]
fn a_near_miss_gets_its_correction() {
    for (typed, meant) in [
        ("note over A: it's \"late", Some("note at A: it's \"late")),
        ("Note right of B: x: 1", Some("note at B: x: 1")),
        ("note Alice: late", Some("note at Alice: late")),
        ("ntoe at A: late", Some("note at A: late")),
        ("note at the leader is cut off", Some("note at the leader: is cut off")),
        ("note over A, B: late", None),
        ("note: late", None),
        ("note at A:", None),
    ] {
        let error = error(&format!("cap?n=3; {typed}"));
        assert!(error.message.contains("A note has"), "{error}");
        assert_eq!((error.line, error.suggestion.as_deref()), (2, meant), "{typed}");
    }
}

#[test]
fn an_invalid_note_is_an_error_in_its_line() {
    let note = |length: usize| format!("note at A: {}", "é".repeat(length));
    compiled(&format!("cap?n=3; {}", vec![note(NOTE_LENGTH_MAX); NOTES_MAX].join("; ")));
    for (lines, line, problem) in [
        (note(NOTE_LENGTH_MAX + 1), 2, "at most 80 characters"),
        (vec![note(1); NOTES_MAX + 1].join("; "), NOTES_MAX + 2, "at most 12 notes"),
        ("note at A: a\u{7}b".to_owned(), 2, "control"),
        ("note at A: \u{200b}".to_owned(), 2, "visible"),
        ("note at Z: x".to_owned(), 2, "not a server"),
        ("note at A: x; start the picture; A crashes".to_owned(), 2, "hidden"),
    ] {
        let error = error(&format!("cap?n=3; {lines}"));
        assert!(error.line == line && error.message.contains(problem), "{error}");
    }
    assert!(error("cap?notes=A@1:x; A crashes").message.contains("key notes"));
}

#[test]
fn an_invalid_note_in_a_link_gives_a_warning_and_spares_the_others() {
    let (long, many) = (format!("A@1:{}", "x".repeat(81)), ["A@1:x"; 13].join("|"));
    for bad in ["text", "A:text", "A@soon:x", "A@1:", "Z@1:x", "A@1:a%0Ab", &long, &many] {
        let (link, _) =
            Link::parse(&format!("cap?v=2&n=3&pace=manual&len=2s&notes=B@0.5:good|{bad}"));
        let entry = catalogue::ENTRIES.iter().find(|it| it.id == "cap").unwrap();
        let mut figure = entry.open(&link);
        while figure.work(4_096) {}
        assert_eq!(Vec::from_iter(figure.warnings().iter().map(|it| &*it.key)), ["notes"], "{bad}");
        assert_eq!(shown(&figure)[0], ("B".to_owned(), Time::ms(500), "good".to_owned()));
    }
}

#[test]
fn a_note_appears_at_its_time_in_the_picture_and_in_words() {
    let mut figure = replay(&compiled(&STALE.replace("; Bob", "; note at B: still 1; Bob")).link);
    let at = shown(&figure)[0].1;
    for view in [
        figure.entry().sequence_view().expect("a sequence"),
        figure.entry().sketch_view().expect("a sketch"),
    ] {
        for (now, is_shown) in [(at - Time::us(1), false), (at, true)] {
            figure.seek(now);
            let texts = labels(&picture(&mut figure, view, 700.0));
            let rows = figure.text_alternative().rows.concat().concat();
            let words = [figure::alt_text(&figure, view, true), rows, format!("{texts:?}")];
            assert_eq!(words.map(|it| it.contains("still 1")), [is_shown; 3]);
        }
    }
}

#[test]
fn the_resting_picture_has_every_note_and_no_note_covers_anything() {
    let long = ["W".repeat(80), "副".repeat(80), "word ".repeat(16)]
        .map(|text| format!("{STALE}; note at Bob: {text}"));
    for text in TEXTS.map(annotated).into_iter().chain(long) {
        let mut figure = replay(&compiled(&text).link);
        for width in [360.0, 700.0] {
            let view = figure.entry().sequence_view().expect("a sequence");
            let scene = resting_picture(&mut figure, view, width);
            let mut problems = [scene.illegible_texts(13.0), scene.covered_texts()].concat();
            problems.extend(scene.validate().err());
            assert_eq!((&problems[..], &scene.unfitted[..]), (&[][..], &[][..]), "{width}: {text}");
            assert_eq!(boxes(&scene).len(), text.matches("note at").count(), "{width}: {text}");
            for (from, to) in scene.hits.iter().filter_map(|hit| hit.line) {
                let mut points = (0..=100_u8).map(|it| from.lerp(to, f32::from(it) / 100.0));
                let is_covered = points.any(|at| boxes(&scene).iter().any(|it| it.contains(at)));
                assert!(!is_covered, "{width}: {text}");
            }
            let view = figure.entry().sketch_view().expect("a sketch");
            let scene = resting_picture(&mut figure, view, width);
            assert!(!boxes(&scene).is_empty(), "{width}: {text}");
            assert!(boxes(&scene).iter().all(|it| scene.bounds().covers(*it)), "{width}: {text}");
        }
    }
}

#[test]
fn on_a_phone_a_note_is_at_its_own_lane_and_covers_no_arrow() {
    let abort = "layers?show=commit&participants=3; C votes no; A starts the transaction";
    for text in [
        format!("{abort}; note at A: one no is enough"),
        format!("{abort}; until A decides; note at A: one no is enough; wait 20ms"),
        "cap?n=3&r=1&w=2&detail=brief; hold messages from A to C; Al writes me.jpg to photo at A; \
         note at B: synchronous; note at C: asynchronous: still behind; release"
            .to_owned(),
    ] {
        let mut figure = replay(&compiled(&text).link);
        let view = figure.entry().sequence_view().expect("a sequence");
        let scene = resting_picture(&mut figure, view, 360.0);
        let sketch = &figure.sheet().expect("a sketch").runs[0].1;
        assert_eq!(boxes(&scene).len(), sketch.notes.len(), "{text}");
        for (note, rect) in sketch.notes.iter().zip(boxes(&scene)) {
            let lane = scene.hits.iter().find(|it| it.target == sketch.actors[note.actor].target);
            let x = lane.unwrap().rect.center().x;
            assert!((rect.x - 10.0..rect.right() + 10.0).contains(&x), "{text}");
            let band = scene.time_bands.iter().find(|it| it.0 == note.at.as_us()).unwrap().1;
            assert!(rect.overlaps(band.inset(0.0, -20.0)), "{text}");
            let reach = rect.union(Rect::around(Point::new(x, rect.center().y), 1.0, 1.0));
            for (from, to) in scene.hits.iter().filter_map(|hit| hit.line) {
                let mut points = (0..=100_u8).map(|it| from.lerp(to, f32::from(it) / 100.0));
                assert!(!points.any(|at| reach.contains(at)), "{text}");
            }
        }
    }
}

#[test]
fn a_note_follows_its_statement_unless_the_outcome_changes() {
    let text = "cap?nodes=2&r=1&w=2&stored=on; Alice writes 2 at A; note at Alice: done; \
        expect event: written node=Alice";
    let mut figure = opened(text);
    let before = shown(&figure);
    assert_eq!(moved(&mut figure, "lat", "100ms"), None);
    let direct = replay(&compiled(&text.replace("w=2", "w=2&lat=100ms")).link);
    assert!(shown(&figure) == shown(&direct) && shown(&figure) != before);
    assert_eq!(figure.link(false).notes, direct.link(false).notes);

    let mut figure = opened(&format!("{STALE}; note at Bob: stale"));
    assert!(moved(&mut figure, "r", "2").is_some());
    assert_eq!(shown(&figure), []);
    moved(&mut figure, "r", "1");
    assert_eq!(shown(&figure).len(), 1);
}

#[test]
fn a_note_is_hidden_in_any_other_run() {
    let link = link(&format!("{STALE}; note at Bob: stale"));
    let mut figure = replay(&link.to_string());
    figure.set_param("r", "2").unwrap();
    assert_eq!(figure.link(false).notes, "");
    figure.set_param("r", "1").unwrap();
    assert_eq!(figure.link(false).notes, link.notes);
    figure.apply_action(&Action::Intervene("xA".to_owned())).unwrap();
    assert_eq!(figure.link(false).notes, "");
    assert!(!link.query_with("ev=xA@1").contains("notes="));
}
