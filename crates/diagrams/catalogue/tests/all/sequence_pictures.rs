//! The layout of the view `sequence`.

use crate::first_screen::draw;
use crate::helpers::{assert_none, finish, open, run};
use crate::random_runs::example_links;
use figure::{Figure, second_link};
use machine::Time;
use scene::{Color, Dash, Item, Point, Rect, Scene, Shape};
use scene_checks::{Legibility, Validate};

const STORE: &str = "cap?n=3&stored=on&pace=manual&part=none&jitter=0&r=1&w=1&sync=0&repair=off";

fn store(script: &str) -> Figure {
    run(&format!("{STORE}&sloppy=off&len=9s&ev={script}"))
}

fn pair(first: &str, second: &str) -> Figure {
    let link = format!("{STORE}&len=5s&ev={first}");
    let mut figure = open(&link);
    figure.pair_with(open(&second_link(&link, &format!("&ev={second}"))), "C", "");
    finish(&mut figure);
    figure
}

/// Returns the picture after some twelfths of a loop.
fn frame(figure: &mut Figure, width: f32, twelfths: u32) -> Scene {
    let view = figure.entry().sequence_view().expect("a sequence");
    let cycle = figure.cycle(view);
    figure.seek(cycle.time_after(cycle.duration_ms() * twelfths / 12));
    let height = figure.needed_height(view, width).unwrap();
    draw(figure, view, (width, height))
}

fn texts(scene: &Scene) -> Vec<(&str, Point)> {
    let texts = scene.items.iter().filter_map(|item| match item {
        Item::Text { text, at, .. } => Some((&**text, *at)),
        _ => None,
    });
    texts.collect()
}

fn hit(scene: &Scene, target: &str) -> Option<Rect> {
    scene.hits.iter().find(|hit| hit.target.as_str() == target).map(|hit| hit.rect)
}

fn problems(scene: &Scene) -> Vec<String> {
    let invalid = Vec::from_iter(scene.validate().err());
    [scene.illegible_texts(13.0), scene.covered_texts(), invalid].concat()
}

#[test]
fn a_short_run_has_all_its_labels_at_every_width() {
    let links = [
        "partitions?nodes=2&by=2&det=fixed&hb=300ms&to=750ms&len=4s&ev=xA@0.6",
        "flp-triangle?same=on",
        "bivalence?inputs=110&order=C:silent,rest",
        "layers?show=commit&down=1&when=2",
    ];
    let stores = [
        store("pB@0.9,ic1-1@1,ic2-0@1.2,h@1.5,xC@1.6,ic1-1@2,rC@2.5,ic3-0@3"),
        pair("pC@0.9,ic3-0@1.1", "pC@0.9,ic1-1@1,ic3-0@1.1"),
    ];
    for mut figure in links.map(run).into_iter().chain(stores) {
        for width in [320.0, 480.0, 700.0] {
            for twelfths in 0..=12 {
                let (scene, link) = (frame(&mut figure, width, twelfths), figure.link(false));
                assert_eq!(problems(&scene), [""; 0], "{link} at {width} px");
                assert_eq!(scene.unfitted, [], "{link} at {width} px");
            }
        }
    }
}

#[test]
fn no_label_of_an_example_scenario_overlaps_another_or_is_missing() {
    for example in content::scenarios::all() {
        let mut figure =
            run(&scenario::compile(example.text, catalogue::ENTRIES).expect(example.id).link);
        for width in [320.0, 360.0, 700.0] {
            for twelfths in 0..=12 {
                let (scene, id) = (frame(&mut figure, width, twelfths), example.id);
                assert_eq!(problems(&scene), [""; 0], "{id} at {width} px");
                assert_eq!(scene.unfitted, [], "{id} at {width} px");
                assert!(!texts(&scene)[0].0.starts_with("Part of"), "{id} at {width} px");
            }
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_long_run_shows_the_part_around_the_playhead() {
    for link in ["cap?len=3s", "cap?mode=cp&n=7&len=3s", "quorums?len=3s"] {
        let mut figure = run(link);
        let view = figure.entry().sequence_view().unwrap();
        for size in [(320.0, 400.0), (860.0, 450.0)] {
            let starts = [1, 2, 3].map(|seconds| {
                figure.seek(Time::s(seconds));
                let scene = draw(&mut figure, view, size);
                assert_none(&problems(&scene));
                assert!(texts(&scene)[0].0.starts_with("Part of the run"), "{link}");
                assert!(scene.time_bands[0].0 <= figure.now().as_us(), "{link}");
                scene.time_bands[0].0
            });
            assert!(starts[0] < starts[2], "{link}: {starts:?}");
        }
    }
}

#[test]
fn idle_time_and_idle_clients_take_no_room() {
    let [soon, late] =
        ["1.5", "8"].map(|at| frame(&mut store(&format!("ic1-1@1,ic2-0@{at}")), 700.0, 12));
    assert_eq!(texts(&soon), texts(&late));
    assert_eq!(["n:c1", "n:c2", "n:c3"].map(|it| hit(&soon, it).is_some()), [true, true, false]);
}

#[test]
fn time_runs_to_the_right_and_on_a_phone_downwards() {
    let mut figure = store("ic1-1@1,ic1-0@1.5");
    let mut step = |width| {
        let scene = frame(&mut figure, width, 12);
        let [write, read] = ["o:1", "o:2"].map(|it| hit(&scene, it).unwrap().center());
        (read.x - write.x > 20.0, read.y - write.y > 20.0)
    };
    assert_eq!([step(700.0), step(360.0)], [(true, false), (false, true)]);
}

#[test]
fn playback_adds_to_the_picture_and_moves_nothing() {
    let mut figure = store("oAC@0.9,ic1-1@1,ic2-0@1.2,ic3-0@1.4");
    let frames: Vec<Scene> = (0..=12).map(|it| frame(&mut figure, 700.0, it)).collect();
    let complete = texts(&frames[12]);
    assert!(frames.is_sorted_by_key(|scene| texts(scene).len()));
    assert!(texts(&frames[6]).iter().all(|(text, _)| !text.contains("stale")));
    assert!(complete.iter().any(|(text, _)| text.contains("stale")));
    for (text, at) in frames.iter().flat_map(texts) {
        assert!(complete.iter().any(|(_, other)| *other == at), "{text}");
    }
}

#[test]
fn a_held_message_is_dashed_and_a_lost_one_ends_in_a_cross() {
    let marks = |script| {
        let items = frame(&mut store(script), 700.0, 12).items;
        let is_dashed =
            |it: &Item| matches!(it, Item::Line { style, .. } if style.dash == Dash::Dashed);
        let is_cross = |it: &Item| matches!(it, Item::Mark { shape: Shape::Cross, .. });
        (items.iter().any(is_dashed), items.iter().any(is_cross))
    };
    assert_eq!(marks("ic1-1@1"), (false, false));
    assert_eq!(marks("qAC@0.9,ic1-1@1,uAC@1.1"), (true, false));
    assert_eq!(marks("oAC@0.9,ic1-1@1"), (false, true));
}

#[test]
fn a_client_is_on_its_own_side_of_a_partition() {
    let scene = frame(&mut store("pB@0.9,ic2-0@1"), 700.0, 12);
    let lanes = ["n:A", "n:C", "n:B", "n:c2"].map(|it| hit(&scene, it).unwrap().y);
    assert!(lanes.is_sorted(), "{lanes:?}");
}

#[test]
fn an_observer_has_its_events_at_the_same_places_in_both_runs() {
    let mut figure = pair("pC@0.9,ic3-0@1", "pC@0.9,ic1-1@1,ic3-0@2");
    let scene = frame(&mut figure, 700.0, 12);
    let bands = scene.items.iter().filter_map(|item| match item {
        Item::Line { from, style, .. } if style.stroke == Some(Color::Yellow) => Some(from.y),
        _ => None,
    });
    let arrivals = |y: f32| -> Vec<f32> {
        let ends = scene.items.iter().filter_map(|item| match item {
            Item::Line { from, to, .. } if (to.y - y).abs() < 1.0 && from.y > y + 9.0 => Some(to.x),
            _ => None,
        });
        ends.collect()
    };
    let arrivals: Vec<_> = bands.map(arrivals).collect();
    assert_eq!((arrivals.len(), arrivals[0].len()), (2, 1));
    assert_eq!(arrivals[0], arrivals[1]);
}

#[test]
fn bars_with_durations_are_to_scale_unless_the_run_is_mostly_idle() {
    // The write takes 220 ms, and the read 20 ms.
    let ratio = |read_at: &str| {
        let mut figure = run(&format!(
            "cap?nodes=2&stored=on&clients=2&pace=manual&part=none&jitter=0&sync=0&sloppy=off\
             &lat=100ms&r=1&w=2&ev=ic1-1@1,ic2-0@{read_at}"
        ));
        let scene = frame(&mut figure, 700.0, 12);
        assert_none(&problems(&scene));
        let [write, read] = ["o:1", "o:2"].map(|it| hit(&scene, it).unwrap().w);
        write / read
    };
    // The rounded ends add a little to each bar.
    assert!((7.0..11.0).contains(&ratio("1.25")));
    assert!(ratio("3") < 3.0);
}

#[test]
fn a_disagreement_does_not_repeat_the_earlier_decision() {
    let scene = frame(&mut run("flp-triangle?paxos=turns&without=adoption&t=0.17"), 700.0, 12);
    let lane = hit(&scene, "n:A").unwrap().center().y;
    let own = texts(&scene).into_iter().filter(|(_, at)| (at.y - lane).abs() < 36.0);
    assert_eq!(own.filter(|(text, _)| *text == "decides 1").count(), 1);
}

/// Returns the positions of the walls in a level sequence.
fn walls(scene: &Scene) -> Vec<f32> {
    let cuts = scene.hits.iter().filter(|hit| hit.target.as_str() == "cut" && hit.rect.w > 30.0);
    cuts.map(|hit| hit.rect.center().y).collect()
}

#[test]
fn no_message_arrives_through_a_wall() {
    for (faults, count) in [
        ("kAC@0.9", 0),
        ("oAB@0.9", 0),
        ("oAC@0.8,oBC@0.9", 0),
        ("kAC@0.8,kBC@0.9", 1),
        ("pB@0.9", 1),
        ("pC@0.8,kAB@0.9", 2),
    ] {
        let scene = frame(&mut store(&format!("{faults},ic1-1@1,ic2-1@1.2")), 700.0, 12);
        assert_eq!(walls(&scene).len(), count, "{faults}");
        let arrows = scene.hits.iter().filter_map(|hit| hit.line);
        for (from, to) in arrows {
            let crosses = |y: &f32| (from.y - y) * (to.y - y) < -1.0;
            assert!(!walls(&scene).iter().any(crosses), "{faults}");
        }
    }
}

#[test]
fn a_cut_without_a_wall_is_named_until_it_heals() {
    for (script, notes) in [
        ("kAC@0.9,ic1-1@1,h@1.2", ["cut between A and C", "healed between A and C"]),
        ("kc1B@0.9,ic1-1@1,h@1.2", ["cut between B and Client 1", "healed between B and Client 1"]),
        ("oCA@0.9,ic1-1@1,h@1.2", ["cut from C to A", "healed from C to A"]),
        ("oAB@0.9,oAC@0.9,ic1-1@1,h@1.2", ["cut from A to B, C", "healed from A to B, C"]),
    ] {
        let scene = frame(&mut store(script), 700.0, 12);
        let words = texts(&scene).iter().map(|it| it.0).collect::<Vec<_>>().join(" ");
        assert!(notes.iter().all(|note| words.contains(note)), "{words}");
    }
}

#[test]
fn cuts_that_a_client_bypasses_are_no_wall() {
    let count = |fault: &str| {
        let text = format!("cap?n=3&r=1&w=1\nAlice writes 1 at A\n{fault}\nAlice reads at C");
        let link = scenario::compile(&text, catalogue::ENTRIES).expect(fault).link;
        walls(&frame(&mut run(&link), 700.0, 12)).len()
    };
    assert_eq!(["cut C and A B", "partition A B | C"].map(count), [0, 1]);
}

#[test]
fn a_cut_in_a_sketch_touches_no_other_link() {
    let mut figure = run("cap?n=4&pace=manual&part=none&ev=kAC@0.1");
    figure.seek(Time::ms(200));
    let view = figure.entry().sketch_view().unwrap();
    let scene = draw(&mut figure, view, (700.0, 400.0));
    let link = |id| scene.hits.iter().find(|it| it.target.as_str() == id).unwrap().line.unwrap();
    let cut = hit(&scene, "cut").unwrap().center();
    let [own, other] = ["l:AC", "l:BD"].map(link).map(|(from, to)| cut.distance_to_line(from, to));
    assert!(own < 1.0 && other > 12.0, "{own}, {other}");
}

/// Returns the faults of a default sequence that ends too early.
fn early_ending(link: &str) -> Vec<String> {
    let mut figure = open(link);
    let view = figure.entry().sequence_view().expect("a sequence");
    figure::image::run_for_view(&mut figure, view);
    let Ok(sheet) = figure.sheet() else { return Vec::new() };
    let (end, sketch) = (sheet.sequence_end(), &sheet.runs[0].1);
    let changes = |actor: usize| sketch.actors[actor].looks.iter().map(|(at, _)| *at);
    let in_flight = sketch.messages.iter().filter(|it| it.sent < end && end < it.ended);
    // A run that repeats forever has no moment without such a message.
    let is_endless = sketch.outcome.is_some() && link.starts_with("flp-triangle");
    let cut_off = in_flight.filter(|it| {
        !is_endless && it.ended < sketch.end && changes(it.to).any(|at| at == it.ended)
    });
    let mut faults: Vec<_> = cut_off.map(|it| format!("{link}: ends at {end}: {it:?}")).collect();
    // A finding at the very end is a statistic of the whole run, and not an event.
    let finding = sheet.finding_time.filter(|at| !is_endless && *at < figure.end()).unwrap_or(end);
    let mut later = (0..sketch.actors.len()).flat_map(changes).filter(|at| *at > end);
    if later.any(|at| at <= finding && at < sketch.end) {
        faults.push(format!("{link}: ends at {end}, before its finding at {finding}"));
    }
    faults.truncate(2);
    faults
}

#[test]
fn a_commit_sequence_includes_the_decisions() {
    let link = "layers?show=commit&down=1&when=3";
    assert_none(&early_ending(link));
    let scene = frame(&mut run(link), 700.0, 12);
    assert!(texts(&scene).iter().filter(|(text, _)| *text == "commit").count() >= 4);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn no_example_ends_before_its_outcome() {
    let mut links = Vec::new();
    for entry in catalogue::ENTRIES.iter().filter(|entry| entry.sequence_view().is_some()) {
        links.extend(example_links(entry));
    }
    for example in content::scenarios::all() {
        links.push(scenario::compile(example.text, catalogue::ENTRIES).expect(example.id).link);
    }
    assert_none(&links.iter().flat_map(|link| early_ending(link)).collect::<Vec<_>>());
}

#[test]
fn a_highlight_may_use_an_authors_name() {
    let mut figure = store("ic2-0@1&names=c2:Bob");
    let [plain, by_id, by_name] = ["", "focus:n:c2", "focus:n:Bob"].map(|target| {
        figure.set_highlights(vec![scene::Target::parse(target)]);
        frame(&mut figure, 700.0, 12).items
    });
    assert!(by_name == by_id && by_name != plain);
}
