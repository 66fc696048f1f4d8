//! The main picture of the CAP diagram, and its comparison of the two stores.

use crate::helpers::{finish, open};
use crate::lessons;
use figure::{Action, Figure, Frame};
use machine::Time;
use scene::{Color, Item, Point, Rect, Scene, Style};
use scene_checks::{Legibility, Validate};

fn open_at(link: &str, at: Time) -> Figure {
    let mut figure = open(link);
    finish(&mut figure);
    figure.seek(at);
    figure
}

/// Opens the stale read with five replicas.
fn opening() -> Figure {
    let example = lessons::of("cap").example("minority-read").expect("the example");
    open_at(&example.link, example.at)
}

fn draw(figure: &mut Figure, view: &str, (width, height): (f32, f32)) -> Scene {
    let view = figure.entry().view_index(Some(view)).expect("the view");
    let mut scene = Scene::default();
    figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
    scene
}

fn shows(scene: &Scene, fragment: &str) -> bool {
    scene
        .items
        .iter()
        .any(|item| matches!(item, Item::Text { text, .. } if text.contains(fragment)))
}

#[test]
fn the_opening_is_labelled_at_every_size() {
    for size in [(902.0, 460.0), (698.0, 340.0), (368.0, 330.0)] {
        let scene = draw(&mut opening(), "cluster", size);
        for fragment in ["Majority", "Minority", "partition", "x = 2", "stale read"] {
            assert!(shows(&scene, fragment), "{fragment} at {size:?}");
        }
    }
}

#[test]
fn the_violation_stays_in_view() {
    let scene = draw(&mut open_at("cap", Time::s(4)), "cluster", (902.0, 460.0));
    let bars = scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("o:"));
    assert!(bars.filter(|hit| hit.symbol == "witness").count() >= 2);
    assert!(shows(&scene, "ms later"));
}

#[test]
fn the_opening_survives_faults_with_any_seed() {
    for seed in 1..=8 {
        for (id, value) in [("lat", "500ms"), ("loss", "15%"), ("crash", "30")] {
            let mut cap = opening();
            for (id, value) in [("seed", seed.to_string().as_str()), (id, value)] {
                assert_eq!(cap.adjust(id, value).warning, None);
                while cap.work(10_000) {}
            }
            assert_eq!(cap.report().headline.title, "Not linearizable", "{}", cap.link(true));
        }
    }
}

#[test]
fn a_loop_in_the_main_picture_isolates_a_replica() {
    let mut cap = open_at("cap", Time::ms(500));
    let scene = draw(&mut cap, "cluster", (902.0, 460.0));
    let rect = scene.hits.iter().find(|hit| hit.target.as_str() == "n:E").expect("E").rect;
    let (left, top, right, bottom) = (rect.x, rect.y, rect.right(), rect.bottom());
    let trail = [(left, top), (right, top), (right, bottom), (left, bottom)];
    let action = cap.gesture_action(&trail.map(|(x, y)| Point::new(x, y)));
    assert_eq!(action, Some(Action::Intervene("pE".to_owned())));
}

#[test]
fn extreme_settings_are_legible() {
    for query in ["n=101&clients=20", "n=9&clients=8&part=middle", "part=oneway", "part=bridge"] {
        let mut cap = open_at(&format!("cap?{query}&at=200ms&len=1s"), Time::ms(600));
        for size in [(902.0, 460.0), (368.0, 330.0), (280.0, 175.0)] {
            for view in ["cluster", "logs"] {
                let scene = draw(&mut cap, view, size);
                assert_eq!(scene.validate(), Ok(()), "{query}, {view} at {size:?}");
                assert_eq!(scene.illegible_texts(13.0), [""; 0], "{query}, {view} at {size:?}");
            }
        }
    }
}

const PAGE: (f32, f32) = (902.0, 460.0);

fn consistent_example(at: Time) -> Figure {
    let examples = &lessons::of("cap").examples;
    open_at(
        &examples.iter().find(|example| example.id == "proof-cp").expect("the example").link,
        at,
    )
}

#[test]
fn processes_and_the_axis_keep_their_positions_through_a_partition() {
    for size in [PAGE, (368.0, 330.0)] {
        let mut cap = opening();
        let [before, during, after] = [700, 1_400, 2_900].map(|ms| {
            cap.seek(Time::ms(ms));
            let scene = draw(&mut cap, "cluster", size);
            let processes = scene
                .hits
                .iter()
                .filter(|hit| hit.focusable && hit.target.as_str().starts_with("n:"));
            (processes.map(|hit| hit.rect).collect::<Vec<_>>(), scene.time_axis)
        });
        assert_eq!(before.0.len(), 7);
        assert_eq!((&before, &during), (&during, &after));
    }
}

#[test]
fn replication_is_labelled_and_lost_messages_end_at_the_partition() {
    let scene = draw(&mut consistent_example(Time::ms(1_010)), "cluster", PAGE);
    for fragment in ["leader", "1 of 3 copies"] {
        assert!(shows(&scene, fragment), "{fragment}");
    }
    assert!(!shows(&scene, "ok"), "the replies to heartbeats have no label");
    for mut cap in [opening(), consistent_example(Time::ms(1_420))] {
        let scene = draw(&mut cap, "cluster", PAGE);
        let boundary = hits(&scene, "cut").into_iter().find(|rect| rect.h > 200.0).expect("a line");
        let lost = hits(&scene, "lost");
        assert_eq!(lost.len(), 2, "the copies for D and E");
        assert!(lost.iter().all(|it| it.overlaps(boundary) && it.right() < boundary.center().x));
        assert_eq!((hits(&scene, "newest").len(), hits(&scene, "behind").len()), (3, 2));
    }
}

fn hits(scene: &Scene, symbol: &str) -> Vec<Rect> {
    scene.hits.iter().filter(|hit| hit.symbol == symbol).map(|hit| hit.rect).collect()
}

#[test]
fn protocol_state_appears_only_when_it_matters() {
    let scene = draw(&mut consistent_example(Time::ms(1_420)), "cluster", PAGE);
    assert!(shows(&scene, "read refused") && shows(&scene, "leader"));
    assert!(!shows(&scene, "term") && !shows(&scene, "vote"));
    assert_eq!([hits(&scene, "log"), hits(&scene, "timer")], [[], []]);

    let mut cap = open_at("cap?mode=cp&pace=manual&part=none&lat=40ms&ev=xB@1", Time::ZERO);
    let scenes = (1_050..1_500).step_by(25).map(|ms| {
        cap.seek(Time::ms(ms));
        draw(&mut cap, "cluster", PAGE)
    });
    let scenes: Vec<Scene> = scenes.collect();
    for fragment in ["timer", "candidate, term 2", "1 of 3 votes"] {
        assert!(scenes.iter().any(|scene| shows(scene, fragment)), "{fragment}");
    }
}

#[test]
fn a_client_is_marked_with_its_lost_writes() {
    let mut cap = open_at("cap?merge=lww&clients=2&copies=5&homes=ends", Time::ms(3_500));
    let lost = crate::helpers::metric_text(&cap.report(), "lost");
    assert!(shows(&draw(&mut cap, "cluster", PAGE), &format!("{lost} acknowledged writes lost")));
    cap.seek(Time::ms(900));
    assert_eq!(hits(&draw(&mut cap, "cluster", PAGE), "lost-writes"), []);
}

#[test]
fn the_logs_show_an_entry_until_a_new_leader_truncates_it() {
    // The isolated leader B appends a write that it can never commit.
    let link = "cap?mode=cp&pace=manual&values=ordered&clients=5&part=none&lat=40ms&tries=1&len=4s\
                &ev=ic1-1@0.6,pB@0.85,ic2-1@0.86,h@2";
    let red_entries = |scene: &Scene| {
        let is_red = |style: &Style| {
            *style == Style::stroke(Color::Red, 1.25).dashed().filled(Color::Surface)
        };
        let boxes = scene
            .items
            .iter()
            .filter(|item| matches!(item, Item::Rect { style, .. } if is_red(style)));
        // The legend has a box too, but only while an entry is red.
        let entries = boxes.count().saturating_sub(1);
        assert_eq!(shows(scene, "conflicts"), entries > 0);
        entries
    };
    let cluster = draw(&mut open_at(link, Time::ms(1_900)), "cluster", (902.0, 700.0));
    assert!(!hits(&cluster, "log").is_empty(), "logs that diverge are in the main picture too");
    let during = draw(&mut open_at(link, Time::ms(1_900)), "logs", PAGE);
    assert!(
        shows(&during, "x = 2") && shows(&during, "cut off") && !shows(&during, "truncated at")
    );
    let mut cap = open_at(link, Time::ZERO);
    let marked = (900..2_400).step_by(20).any(|ms| {
        cap.seek(Time::ms(ms));
        red_entries(&draw(&mut cap, "logs", PAGE)) == 1
    });
    assert!(marked);
    let after = draw(&mut open_at(link, Time::s(4)), "logs", PAGE);
    assert!(!shows(&after, "x = 2") && shows(&after, "truncated at"));
    assert_eq!(red_entries(&after), 0);
    let is_filled = |it: &Item| matches!(it, Item::Rect { style, rect, .. } if style.fill == Some(Color::Blue) && rect.w > 30.0 && rect.w <= rect.h);
    assert!(!during.items.iter().chain(&after.items).any(is_filled));
}

#[test]
fn without_logs_each_replica_shows_the_write_that_it_stores() {
    let scene = draw(&mut opening(), "logs", PAGE);
    let count = |label: &str| scene.hits.iter().filter(|hit| hit.label == label).count();
    assert_eq!((count("x = 1: stored"), count("x = 2: stored")), (2, 3));
}

const OUTAGE: &str = "cap?mode=cp&part=middle&at=1s&for=3s&rate=2&et=300ms&hb=100ms";

#[test]
fn a_narrow_client_keeps_its_name() {
    let scene = draw(&mut open_at(OUTAGE, Time::s(3)), "cluster", (350.0, 310.0));
    assert!(!shows(&scene, "c1") && !shows(&scene, "c2"));
}

#[test]
fn a_lost_message_passes_the_clients() {
    let (mut cap, mut count) = (open_at(OUTAGE, Time::ZERO), 0);
    for ms in (1_000..4_000).step_by(20) {
        cap.seek(Time::ms(ms));
        let scene = draw(&mut cap, "cluster", (720.0, 370.0));
        for cross in hits(&scene, "lost") {
            let is_behind = |client: &Rect| client.inset(-20.0, 0.0).contains(cross.center());
            assert!(!hits(&scene, "client").iter().any(is_behind), "at {ms} ms");
            count += 1;
        }
    }
    assert!(count > 0);
}

#[test]
fn rival_candidates_share_one_note() {
    let mut cap = open_at("cap?mode=cp&lat=250ms&pace=manual", Time::ZERO);
    let notes = (500..2_500).step_by(50).map(|ms| {
        cap.seek(Time::ms(ms));
        let items = draw(&mut cap, "cluster", PAGE).items;
        items
            .iter()
            .filter(|it| matches!(it, Item::Text { text, .. } if text.contains("votes")))
            .count()
    });
    assert_eq!(notes.max(), Some(1));
}

#[test]
fn only_a_read_after_the_write_has_no_instant() {
    let link = "cap?nodes=2&stored=on&clients=2&pace=manual&part=none&jitter=0&r=1&sync=0\
                &sloppy=off&lat=100ms&ev=ic1-1@1,ic2-0@1.05";
    for (w, is_stale) in [(1, true), (2, false)] {
        let scene = draw(&mut open_at(&format!("{link}&w={w}"), Time::ZERO), "instants", PAGE);
        assert!(shows(&scene, "read x = 1") && !shows(&scene, "write x = 1"));
        assert_eq!(shows(&scene, "No instant"), is_stale);
    }
    for seed in 1..=8 {
        let link = format!("cap?mode=cp&loss=20%&rate=40&len=2s&seed={seed}");
        let scene = draw(&mut open_at(&link, Time::ZERO), "instants", (368.0, 330.0));
        assert!(!shows(&scene, "No instant"), "Raft is linearizable: {link}");
        assert_eq!(scene.illegible_texts(13.0), [""; 0], "{link}");
    }
}

#[test]
fn the_older_value_fades_when_the_first_replica_stores_the_new_one() {
    let link = crate::helpers::former_start_link("cap");
    let solid = |ms| hits(&draw(&mut open_at(link, Time::ms(ms)), "cluster", PAGE), "newest").len();
    // The second write leaves its client at 950 ms, and reaches A at 954 ms.
    assert_eq!([940, 952, 956].map(solid), [5, 5, 1]);
}

#[test]
fn the_page_starts_with_a_stored_value_and_suspects_only_the_other_side() {
    let mut cap = opening();
    assert_eq!(cap.narration().episode_start(), Time::ms(850));
    let lines = cap.take_log_lines();
    let suspicions: Vec<_> =
        lines.iter().filter_map(|it| it.text.split_once(" suspects ")).collect();
    assert!(!suspicions.is_empty());
    for (node, peer) in suspicions {
        assert_ne!(node.starts_with(['D', 'E']), peer.starts_with(['D', 'E']), "{node}, {peer}");
    }
}

#[test]
fn the_log_and_the_interventions_tell_the_story_with_the_names_in_the_picture() {
    let mut cap = opening();
    let notable = cap.take_log_lines().into_iter().filter(|line| !line.minor);
    let story: Vec<_> = notable.map(|line| line.text).collect();
    assert!(story.iter().all(|line| !line.contains("suspects")), "{story:?}");
    for line in ["Client 1's write is acknowledged", "Client 2 reads 1"] {
        assert!(story.iter().any(|it| it == line), "{line}: {story:?}");
    }
    let labels: Vec<_> = cap.interventions().into_iter().map(|it| it.label).collect();
    assert_eq!(labels[1..3], ["make Client 1 write x", "make Client 2 read x"]);
}

#[test]
fn a_crash_that_stopped_a_copy_stays_marked_after_the_restart() {
    let marks = |faults: &str| {
        let link =
            format!("cap?copies=5&w=1&pace=manual&part=none&lat=40ms&len=3s&ev={faults},ic1-1@1");
        let [early, late] =
            [1_050, 2_900].map(|ms| draw(&mut open_at(&link, Time::ms(ms)), "cluster", PAGE));
        // The cross goes once B has received the value.
        assert_eq!(hits(&late, "lost"), []);
        (shows(&late, "was down"), hits(&early, "lost").len())
    };
    assert_eq!([marks("xB@0.9,rB@1.1"), marks("xB@0.5,rB@0.6")], [(true, 1), (false, 0)]);
}

#[test]
fn a_lost_request_is_narrated_with_its_retry() {
    let mut cap = opening();
    cap.adjust("seed", "1561");
    cap.adjust("loss", "25%");
    finish(&mut cap);
    let cues = cap.narration().cues;
    assert!(cues.iter().any(|cue| cue.text == "The request is lost. Client 1 waits, and retries."));
}

#[test]
fn a_commit_shows_its_full_quorum_and_a_pre_vote_is_no_rival_of_the_leader() {
    let link = format!(
        "{}&mode=cp",
        lessons::of("cap").example("minority-read").expect("the example").link
    );
    let mut cap = open_at(&link, Time::ms(2_201));
    assert!(!shows(&draw(&mut cap, "cluster", PAGE), "candidate"));
    let cues = cap.narration().cues;
    cap.seek(cues.iter().find(|cue| cue.kind == figure::CueKind::Commit).expect("a commit").at);
    assert!(shows(&draw(&mut cap, "cluster", PAGE), "3 of 3 copies"));
}
