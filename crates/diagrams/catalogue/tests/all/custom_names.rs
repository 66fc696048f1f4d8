//! An author's names appear in every text for the reader, and change nothing else.

use crate::first_screen::named_tabs;
use crate::helpers::{assert_none, measured, run, selected};
use crate::lessons;
use figure::{Figure, Frame};
use machine::Time;
use params::Link;
use scene::{Item, Scene};
use scene_checks::Legibility;

const NAMES: &str = "A:Oslo,B:Paris,C:Singapore,D:Lima,E:Kyiv,p1:Oslo,c1:Alice,c2:Bob,x:balance";

fn with_names(link: &str) -> String {
    format!("{link}{}names={NAMES}", if link.contains('?') { '&' } else { '?' })
}

#[test]
fn names_appear_in_the_picture_the_log_and_the_result_but_not_in_the_run() {
    let example = lessons::of("cap").first_example();
    let (mut plain, mut named) = (run(&example.link), run(&with_names(&example.link)));
    assert_eq!((plain.hash(), plain.fingerprint()), (named.hash(), named.fingerprint()));
    assert_eq!(named.link(false).names, NAMES);
    named.seek(Time::ZERO);
    named.seek(example.at);
    assert!(named.take_log_lines().iter().any(|line| line.text == "Bob reads 1"));
    assert!(named.report().headline.sentence.starts_with("Bob read balance = 1"));
    let mut scene = Scene::default();
    named.draw(Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 }, &mut scene);
    let drawn = format!("{:?}", scene.items);
    for text in ["\"Oslo\"", "\"Singapore\"", "\"Alice\"", "\"write balance = 2\""] {
        assert!(drawn.contains(text), "{text}");
    }
    assert!(scene.hits.iter().any(|hit| hit.target.as_str() == "n:A"));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn named_main_pictures_stay_legible() {
    let mut problems = Vec::new();
    for entry in selected() {
        let example = lessons::of(entry.id).first_example();
        let mut figure = measured(&with_names(&example.link));
        figure.seek(example.at);
        let sizes = [DESKTOP, (660.0, 360.0), PHONE];
        for (name, scene) in sizes.into_iter().flat_map(|size| named_tabs(&mut figure, 0, size)) {
            let found = scene.illegible_texts(11.0).into_iter();
            problems.extend(found.map(|problem| format!("{}, {name}: {problem}", entry.id)));
        }
    }
    assert_none(&problems);
}

const RAFT: &str = "cap?mode=cp&n=3&clients=2&pace=manual&part=none&len=3s&jitter=0%\
                    &ev=ic2-0@0.3,ic1-1@0.5,ic2-0@0.8";

const PHONE: (f32, f32) = (368.0, 330.0);
const DESKTOP: (f32, f32) = (902.0, 460.0);

fn picture(figure: &mut Figure, view: usize, (width, height): (f32, f32)) -> Scene {
    let mut scene = Scene::default();
    figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
    scene
}

fn texts_in(scene: &Scene) -> Vec<String> {
    let text = |item: &Item| match item {
        Item::Text { text, .. } => Some(text.clone()),
        _ => None,
    };
    scene.items.iter().filter_map(text).collect()
}

/// Returns every text that a reader can find up to a moment.
fn all_texts(figure: &mut Figure, at: Time) -> Vec<String> {
    figure.seek(Time::ZERO);
    figure.seek(at);
    let mut texts: Vec<_> = figure.take_log_lines().into_iter().map(|line| line.text).collect();
    texts.extend(figure.narration().cues.into_iter().flat_map(|cue| [cue.text, cue.name]));
    texts.extend(figure.reason().map(|reason| reason.text));
    texts.extend(figure.text_alternative().rows.concat());
    let report = figure.report();
    texts.extend([report.headline.title, report.headline.sentence]);
    texts.extend(
        report.verdicts.into_iter().flat_map(|verdict| [verdict.label, verdict.explanation]),
    );
    for view in 0..figure.entry().views.len() {
        let scene = picture(figure, view, DESKTOP);
        texts.extend(texts_in(&scene));
        texts.extend(scene.hits.iter().filter_map(|hit| figure.describe(&hit.target)));
        texts.extend(scene.hits.into_iter().map(|hit| hit.label));
    }
    texts
}

#[test]
fn a_value_is_named_but_the_same_number_elsewhere_is_not() {
    let (mut plain, mut named) =
        (run(RAFT), run(&format!("{RAFT}&names=x:balance,0:$100,1:Plan A,A:Oslo")));
    assert_eq!((plain.hash(), plain.fingerprint()), (named.hash(), named.fingerprint()));
    let texts = all_texts(&mut named, Time::s(1));
    for text in ["Client 2 reads $100", "Client 2 reads Plan A", "B leads term 1", "Client 1"] {
        assert!(texts.iter().any(|shown| shown == text), "{text}: {texts:?}");
    }
    assert!(
        texts.iter().any(|shown| shown.starts_with("Client 1 writes balance = Plan A")),
        "{texts:?}"
    );
    let traces = [plain, named].map(|figure| {
        let mut lines = Vec::new();
        figure.trace(&mut |event| lines.push(event.text.clone()));
        lines
    });
    assert!(traces[0] == traces[1] && traces[1].iter().any(|line| line.contains("asks w x=1 (")));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_written_value_in_the_examples_can_be_named_and_no_mark_is_left() {
    let names = (0..10).map(|value| format!("{value}:${value}")).collect::<Vec<_>>().join(",");
    let has_bare_value = |text: &str| {
        [
            "x = ",
            "x=",
            "y = ",
            "y=",
            "write of ",
            "writes back ",
            "Client 1 reads ",
            "Client 2 reads ",
        ]
        .iter()
        .any(|start| {
            let mut values =
                text.split(start).skip(1).filter_map(|rest| rest.split([' ', ',', '.']).next());
            values.any(|value| value == "empty" || value.parse().is_ok_and(|value: u32| value < 10))
        })
    };
    let mut problems = Vec::new();
    for entry in selected().into_iter().filter(|entry| entry.history) {
        for example in &lessons::of(entry.id).examples {
            for names in ["", &names] {
                let link = Link { names: names.to_owned(), ..Link::parse_stored(&example.link).0 };
                let texts = all_texts(&mut run(&link.to_string()), example.at);
                let is_wrong = |text: &&String| {
                    text.contains(['\u{2062}', '\u{2063}', '\u{2064}'])
                        || (!names.is_empty() && has_bare_value(text))
                };
                problems
                    .extend(texts.iter().find(is_wrong).map(|shown| format!("{link}: {shown:?}")));
            }
        }
    }
    assert_none(&problems);
}

#[test]
fn shortened_names_stay_distinct() {
    for (names, size, expected) in [
        ("A:europe-west1,B:europe-west4,C:europe-north1", DESKTOP, ["west1", "west4", "north1"]),
        ("A:eu-west-1,B:eu-west-2,C:us-east-1", PHONE, ["west-1", "west-2", "us"]),
        ("A:WarehouseNumber1,B:WarehouseNumber2,C:Wien", PHONE, ["Wa1", "Wa2", "Wien"]),
        ("A:广州数据中心,B:北京东部机房,C:北京西部机房", PHONE, ["广州…", "北…东", "北…西"]),
    ] {
        let mut figure = run(&format!("{RAFT}&names={names}"));
        let texts = texts_in(&picture(&mut figure, 0, size));
        let mut whole = names.split([':', ',']).skip(1).step_by(2);
        assert!(whole.all(|name| texts.iter().any(|shown| shown == name)), "{texts:?}");
        // A box is too narrow for them.
        let mut scene = Scene::default();
        scene.clear(300.0, 20.0);
        let (width, font) = if size == DESKTOP { (62.0, 15.0) } else { (36.0, 13.0) };
        for (id, x) in [("A", 0.0), ("B", 100.0), ("C", 200.0)] {
            let style = scene::TextStyle::new(font).bold().middle();
            scene.fit_text(scene::Rect::new(x + 10.0, 0.0, width, 20.0), &[id], style);
        }
        figure::names::Names::parse(names, &mut Vec::new()).apply_to_scene(&mut scene);
        assert_eq!(texts_in(&scene), expected);
    }
}

#[test]
fn a_narrow_picture_omits_a_key_and_marks_a_shortened_value() {
    let mut figure = run(&format!("{RAFT}&names=x:balance,1:$150"));
    let texts = texts_in(&picture(&mut figure, 0, PHONE));
    assert!(texts.iter().any(|text| text == "$150"), "{texts:?}");
    assert!(texts.iter().all(|text| !text.contains('=') || text.contains("balance")), "{texts:?}");
    figure.seek(Time::ms(900));
    let texts = texts_in(&picture(&mut figure, 0, DESKTOP));
    assert!(texts.iter().all(|text| !text.contains('…')), "{texts:?}");
    let mut figure = run(&format!("{RAFT}&names=1:$150000000000000"));
    let texts = texts_in(&picture(&mut figure, 0, PHONE));
    let amounts: Vec<_> = texts.iter().filter(|text| text.contains('$')).collect();
    let is_whole_or_marked =
        |text: &&String| text.ends_with('…') || text.contains("$150000000000000");
    assert!(!amounts.is_empty() && amounts.iter().all(is_whole_or_marked), "{texts:?}");
}

#[test]
fn a_token_without_room_for_the_name_of_its_value_is_plain() {
    let script = "pace=manual&values=ordered&jitter=0%&len=3s&ev=ic1-1@0.6,ic1-1@1,ic2-0@1.2";
    for start in ["modes?part=none&", "guardian?", "quorums?", "pacelc?", "cap?part=none&n=3&"] {
        let mut figure = measured(&format!("{start}{script}&names=1:$90,2:$120"));
        for ms in (1_000..1_400).step_by(15) {
            figure.seek(Time::ms(ms));
            for size in [PHONE, (640.0, 410.0)] {
                let scene = picture(&mut figure, 0, size);
                let tokens = scene.items.array_windows().filter_map(|pair| match pair {
                    [Item::Rect { rect, radius, .. }, Item::Text { at, text, .. }] => {
                        (2.0 * radius >= rect.h && rect.contains(*at)).then_some(&**text)
                    }
                    _ => None,
                });
                let wrong = Vec::from_iter(tokens.filter(|it| ["1", "2", "…"].contains(it)));
                assert_eq!(wrong, [""; 0], "{start} at {ms} ms, {size:?}");
            }
        }
    }
}
