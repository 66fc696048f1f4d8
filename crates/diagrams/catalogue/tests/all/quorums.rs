//! The verdicts and metrics of the `quorums` diagram for known links.

use crate::agreeing_texts::with_change;
use crate::helpers::{metric_text, opening, run, status};
use crate::lessons;
use catalogue::ENTRIES;
use figure::Entry;
use figure::{Action, Figure, Frame, VerdictStatus};
use params::Link;
use scene::{Item, Point, Scene, Target};

fn entry() -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == "quorums").expect("the diagram")
}

/// Opens a link at the end of its run, after its auxiliary runs.
fn measured(query: &str) -> Figure {
    let mut figure = entry().open(&Link::parse_stored(&format!("quorums?{query}")).0);
    finish(&mut figure);
    figure
}

fn finish(figure: &mut Figure) {
    while figure.work(10_000) || figure.work_auxiliary(10_000) {}
    figure.seek(figure.end());
}

fn example_query(id: &str) -> &'static str {
    lessons::of(entry().id).examples.iter().find(|example| example.id == id).expect(id).query()
}

#[test]
fn a_read_goes_back_in_time_only_without_write_back() {
    let without = measured(example_query("inversion")).report();
    assert_eq!(status(&without, "meet"), VerdictStatus::Holds);
    assert_eq!(status(&without, "linearizable"), VerdictStatus::Violated);
    assert_eq!(metric_text(&without, "inversions"), "1");
    let with = measured(example_query("write-back")).report();
    assert_eq!(status(&with, "linearizable"), VerdictStatus::Holds);
    assert_eq!(metric_text(&with, "inversions"), "0");
}

#[test]
fn each_task_can_be_completed() {
    for (task, query) in [
        ("miss", example_query("miss")),
        ("strict", "system=own&reads-of=A&single=on&wb=never&jitter=100%&shape=exp"),
        ("light", "r=2&w=4"),
        ("forged", example_query("forged")),
    ] {
        let report = measured(query).report();
        let done: Vec<_> = report.tasks.iter().filter(|(_, done)| *done).collect();
        assert!(done.iter().any(|(id, _)| *id == task), "{task} by {query}: {done:?}");
    }
    assert!(
        measured("").report().tasks.iter().all(|(_, done)| !done),
        "no task is completed at first"
    );
}

#[test]
fn intersecting_quorums_allow_read_inversions_unless_reads_write_back() {
    let systems = [
        "",
        "n=3&r=2&w=2",
        "n=5&r=4&w=2",
        "n=7&r=4&w=4",
        "n=9&r=5&w=5",
        "system=grid&n=9",
        "system=groups&n=9",
    ];
    for system in systems {
        let mut figure = measured(system);
        assert_eq!(status(&figure.report(), "linearizable"), VerdictStatus::Holds, "{system}");
        let menu = figure.menu(&Target::default());
        let found = menu.iter().find(|item| item.label.contains("back in time"));
        let found = found.unwrap_or_else(|| panic!("{system}: {menu:?}"));
        figure.apply_action(&found.action).expect("the inversion opens");
        while figure.work(10_000) {}
        assert_eq!(status(&figure.report(), "linearizable"), VerdictStatus::Holds, "{system}");
        // Playback pauses at the read that goes back in time.
        figure.seek(figure.narration().consequence(figure.now()));
        assert_eq!(metric_text(&figure.report(), "inversions"), "1", "{system}");
        finish(&mut figure);
        assert_eq!(status(&figure.report(), "linearizable"), VerdictStatus::Violated, "{system}");
        assert_eq!(metric_text(&figure.report(), "inversions"), "1", "{system}");
        figure.set_param("wb", "needed").expect("a value");
        finish(&mut figure);
        assert_eq!(status(&figure.report(), "linearizable"), VerdictStatus::Holds, "{system}");
        assert_eq!(metric_text(&figure.report(), "inversions"), "0", "{system}");
    }
    let menu = measured("r=5&w=5").menu(&Target::default());
    assert!(
        menu.iter().all(|item| !item.label.contains("back in time")),
        "a read of all replicas misses no write"
    );
}

#[test]
fn byzantine_replicas_cannot_forge_signed_values() {
    let read = "pace=manual&jitter=0%&len=1s&ev=ic1-1@0.05,kBC@0.25,ic2-0@0.3";
    let forged = |query: &str| {
        let report = measured(&format!("system=masking&{query}&{read}")).report();
        status(&report, "nothing-forged") == VerdictStatus::Violated
    };
    assert!(forged("liars=2") && !forged("liars=1"), "masking quorums outvote one Byzantine node");
    assert!(!forged("liars=2&signed=on"));
    assert_eq!(
        measured("v=2&system=masking&signed=on&n=4").link(false).query(),
        "v=2&system=masking&n=4&signed=on"
    );
}

#[test]
fn quorums_can_be_typed_and_drawn() {
    let mut figure = measured("v=2");
    let parse = catalogue::quorums::TypedQuorums::parse;
    let typed = parse("A*B + C*D\nA*C + B*D").expect("quorums");
    assert_eq!([&typed.reads, &typed.writes], ["A * B + C * D", "A * C + B * D"]);
    assert_eq!(parse("Writes: A*C + B*D\nreads: A*B + C*D").as_ref(), Ok(&typed));
    let keys = typed.keys.map(|(key, value)| format!("{key}={}", value.replace('+', "%2B")));
    figure.apply_action(&Action::Set(keys.join("&"))).expect("valid keys");
    let link = figure.link(false).query();
    assert_eq!(link, "v=2&system=own&reads-of=A*B;C*D&writes-of=A*C;B*D");
    assert_eq!(status(&figure.report(), "meet"), VerdictStatus::Holds);
    for invalid in ["A*B + ", "", "writes: A", "A\nB\nC"] {
        assert!(parse(invalid).is_err(), "{invalid}");
    }

    // A loop around the whole picture adds a quorum of all replicas.
    let mut scene = Scene::default();
    let frame = Frame { width: 600.0, height: 500.0, view: 0, zoom: 1.0 };
    figure.draw(frame, &mut scene);
    let corners = [(0.0, 0.0), (600.0, 0.0), (600.0, 500.0), (0.0, 500.0)];
    let trail = corners.map(|(x, y)| Point::new(x, y));
    let drawn = figure.gesture_action(&trail);
    assert_eq!(drawn, Some(Action::Set("reads-of=A*B;C*D;A*B*C*D*E".to_owned())));
    figure.set_param("loop", "writes").expect("a value");
    figure.draw(frame, &mut scene);
    assert_eq!(
        figure.gesture_action(&trail),
        Some(Action::Set("writes-of=A*C;B*D;A*B*C*D*E".to_owned()))
    );
    figure.set_param("loop", "reads").expect("a value");
    figure.apply_action(&drawn.expect("a quorum")).expect("a valid quorum");
    assert_eq!(figure.param_value("reads-of").as_deref(), Some("A*B;C*D;A*B*C*D*E"));
}

#[test]
fn incompatible_sizes_are_adjusted_with_a_warning() {
    for (query, key, value) in [
        ("system=grid&n=7", "n", "6"),
        ("system=groups&n=5", "n", "3"),
        ("system=masking&f=2", "n", "9"),
        ("n=3&r=5", "r", "3"),
        ("system=own&n=3&reads-of=A*F", "n", "6"),
    ] {
        let figure = measured(query);
        assert_eq!(figure.param_value(key).as_deref(), Some(value), "{query}");
        assert!(figure.warnings().iter().any(|warning| warning.key == key), "{query}");
    }
}

#[test]
fn without_jitter_latencies_match_the_closed_forms() {
    let quorums =
        ["", "r=2&w=4", "wb=always", "wb=never", "single=on", "system=grid&n=6", "system=masking"];
    for net in ["even", "continent", "continents", "planet"] {
        for quorums in quorums {
            let query = format!("net={net}&jitter=0%&rate=1&clients=5&len=60s&{quorums}");
            let mut figure = entry().open(&Link::parse_stored(&format!("quorums?{query}")).0);
            while figure.work(10_000) {}
            figure.seek(figure.end());
            let report = figure.report();
            let ms = |id| metric_text(&report, id).parse::<f64>().expect("a number");
            for (actual, closed_form) in [("read", "read-form"), ("write", "write-form")] {
                let (actual, closed_form) = (ms(actual), ms(closed_form));
                assert!(
                    (actual / closed_form - 1.0).abs() <= 0.02,
                    "{query}: {actual}, not {closed_form}"
                );
            }
        }
    }
}

#[test]
fn the_metrics_match_the_published_values() {
    let grid = measured("system=grid&n=9").report();
    let metrics = ["load", "shared", "survives"].map(|id| metric_text(&grid, id));
    assert_eq!(metrics, ["55.6", "2", "2"]);
    let stale = measured("n=3&r=1&w=1").report();
    assert_eq!(metric_text(&stale, "frozen"), "66.7");
    let missed: f64 = metric_text(&stale, "missed").parse().expect("a number");
    assert!((missed - 56.3).abs() < 2.0, "{missed}");
}

#[test]
fn a_correct_read_reports_luck_and_random_crashes() {
    let cues = |query| measured(&format!("{}&{query}", example_query("overlap"))).narration().cues;
    assert!(cues("w=1&thrifty=off").iter().any(|cue| cue.kind.id() == "lucky-read"));
    assert!(cues("crash=1").iter().any(|cue| cue.text.contains("none has happened yet")));
}

#[test]
fn a_read_without_an_earlier_write_shows_its_own_quorum() {
    let mut figure = measured("pace=manual&len=1s&ev=ic1-0@0.8");
    let mut scene = Scene::default();
    figure.draw(Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 }, &mut scene);
    let quorum = scene.hits.iter().find(|hit| hit.symbol == "read-quorum").expect("a quorum");
    assert!(quorum.label.starts_with("Read quorum"), "{}", quorum.label);
}

fn main_picture(figure: &mut Figure) -> Scene {
    let mut scene = Scene::default();
    figure.draw(Frame { width: 902.0, height: 460.0, view: 0, zoom: 1.0 }, &mut scene);
    scene
}

/// Returns the names of the replicas that the region with this symbol encloses.
fn enclosed(scene: &Scene, symbol: &str) -> String {
    let is_inside = |rect| scene.hits.iter().any(|it| it.symbol == symbol && it.rect.covers(rect));
    let replicas = scene.hits.iter().filter(|it| it.symbol == "replica" && is_inside(it.rect));
    replicas.map(|it| it.target.as_str().trim_start_matches("n:")).collect()
}

fn has_text(scene: &Scene, wanted: &str) -> bool {
    scene
        .items
        .iter()
        .any(|it| matches!(it, Item::Text { text, .. } if text.replace('\u{a0}', " ") == wanted))
}

/// Plays the opening, and returns the successive values of one feature of its picture.
fn played<T: PartialEq>(feature: impl Fn(&Scene) -> T) -> Vec<T> {
    let mut figure = opening("quorums");
    let (narration, mut values) = (figure.narration(), Vec::new());
    for ms in (1..narration.duration_ms()).step_by(40) {
        figure.seek(narration.time_after(ms));
        values.push(feature(&main_picture(&mut figure)));
    }
    values.dedup();
    values
}

#[test]
fn the_quorums_of_the_opening_grow_by_one_replica_with_each_reply() {
    let quorums =
        played(|it| [enclosed(it, "write-quorum"), enclosed(it, "read-quorum")].join("/"));
    assert_eq!(quorums, ["/", "E/", "DE/", "CDE/", "CDE/A", "CDE/AB", "CDE/ABC"]);
}

#[test]
fn the_slots_fill_before_each_client_has_its_answer() {
    let mut sample = Scene::default();
    diagram_kit::cast::slots(&mut sample, Point::new(0.0, 0.0), 1, &[]);
    let Item::Circle { style: empty, .. } = sample.items[0] else { panic!("an empty slot") };
    let states = played(|scene| {
        let slots = scene
            .items
            .iter()
            .filter(|it| matches!(it, Item::Circle { style, .. } if *style == empty));
        (slots.count(), ["wrote 2", "got 2"].iter().filter(|it| has_text(scene, it)).count())
    });
    assert_eq!(
        states,
        [(3, 0), (2, 0), (1, 0), (0, 0), (0, 1), (3, 1), (2, 1), (1, 1), (0, 1), (0, 2)]
    );
}

#[test]
fn a_write_without_enough_confirmations_has_a_partial_quorum_and_no_overlap() {
    let mut figure = run(&format!("quorums?{}", example_query("inversion")));
    figure.seek(machine::Time::ms(450));
    let scene = main_picture(&mut figure);
    assert_eq!([enclosed(&scene, "write-quorum"), enclosed(&scene, "read-quorum")], ["A", "AB"]);
    assert!(!has_text(&scene, "in both") && has_text(&scene, "Blocked on 2 links"));
}

#[test]
fn the_faults_that_delayed_a_request_stay_marked_at_the_result() {
    for (key, value, marks) in [
        ("lat", "90ms", (false, false)),
        ("loss", "25%", (true, false)),
        ("crash", "44", (true, true)),
    ] {
        let mut figure = partly_stored_start();
        figure.adjust(key, value);
        while figure.work(10_000) {}
        let scene = main_picture(&mut figure);
        let has_loss = scene.hits.iter().any(|it| it.symbol == "lost");
        assert_eq!((has_loss, has_text(&scene, "was down")), marks, "{key}");
    }
}

#[test]
fn all_replicas_show_their_named_values_in_one_form() {
    let mut figure = measured(&format!("{}&names=x:P,1:9,2:1.200 Euro", example_query("miss")));
    let scene = main_picture(&mut figure);
    let is_in_replica =
        |at| scene.hits.iter().any(|hit| hit.symbol == "replica" && hit.rect.contains(at));
    let texts = scene.items.iter().filter_map(|item| match item {
        Item::Text { at, text, .. } if is_in_replica(*at) => Some(&**text),
        _ => None,
    });
    assert_eq!(texts.collect::<Vec<_>>(), ["1.200 Euro", "1.200 Euro", "9", "9", "9"]);
}

#[test]
fn the_read_of_the_opening_misses_the_write_exactly_if_the_quorums_need_not_overlap() {
    let sizes = (3..=9).flat_map(|n| (1..=n).flat_map(move |r| (1..=n).map(move |w| (n, r, w))));
    for (n, r, w) in sizes {
        let mut figure = opening("quorums");
        for (id, size) in [("n", n), ("r", r), ("w", w)] {
            figure.adjust(id, &size.to_string());
        }
        while figure.work(10_000) {}
        let (link, scene) = (figure.link(true), main_picture(&mut figure));
        let title = if r + w <= n { "A read missed a write" } else { "Reads see completed writes" };
        assert_eq!(figure.report().headline.title, title, "{link}");
        let hits = |symbol| scene.hits.iter().filter(move |hit| hit.symbol == symbol);
        assert_eq!(hits("replica").count(), n, "{link}");
        for (index, replica) in hits("replica").enumerate() {
            let [is_read, is_written] = ["read-quorum", "write-quorum"]
                .map(|quorum| hits(quorum).any(|it| it.rect.contains(replica.rect.center())));
            let has_write = scene.items.iter().any(|item| {
                matches!(item, Item::Text { at, text, .. }
                    if replica.rect.contains(*at) && text.ends_with('2'))
            });
            assert_eq!(has_write, index >= n - w, "{link}");
            assert!((is_read || index >= r) && (is_written || !has_write), "{link}");
        }
    }
}

#[test]
fn a_retry_replaces_a_crashed_member_of_the_nearest_quorum() {
    let link = "quorums?thrifty=on&clients=2&pace=manual&ev=xC@0,ic2-1@0.1,ic1-0@2";
    assert_eq!(run(link).report().headline.title, "Reads see completed writes");
    assert_eq!(run(&format!("{link}&tries=1")).report().headline.title, "Not available");
}

#[test]
fn the_captions_explain_the_version_query_and_each_retry() {
    for (key, value, sentence) in [
        ("r", "2", "E first looks up the latest version number."),
        ("r", "1", "checks only its own version"),
        ("loss", "25%", "on A, B, C and D."),
        ("loss", "25%", "retries, and A asks"),
        ("loss", "25%", "The answer is lost."),
    ] {
        let cues = with_change(partly_stored_start(), key, value).narration().cues;
        assert!(cues.iter().any(|cue| cue.text.contains(sentence)), "{sentence}: {cues:?}");
    }
}

#[test]
fn each_counted_loss_has_a_cross_beside_the_successful_answer() {
    let scene = main_picture(&mut with_change(partly_stored_start(), "loss", "25%"));
    let centres = |symbol| {
        scene.hits.iter().filter(move |it| it.symbol == symbol).map(|it| it.rect.center().x)
    };
    assert!(has_text(&scene, "Loss on 2 links") && centres("lost").count() == 2);
    let answer = centres("replica").next().expect("replica A");
    assert!(centres("lost").all(|x| (x - answer).abs() > 10.0));
}

#[test]
fn the_start_marks_losses_only_under_message_loss() {
    for (key, value, is_marked) in [("lat", "90ms", false), ("loss", "25%", true)] {
        let scene = main_picture(&mut with_change(opening("quorums"), key, value));
        assert_eq!(scene.hits.iter().any(|it| it.symbol == "lost"), is_marked, "{key}");
    }
}

/// Returns the page's start with an initial write that reaches only one quorum.
fn partly_stored_start() -> Figure {
    with_change(opening("quorums"), "filled", "off")
}

#[test]
fn a_filled_register_starts_with_the_first_value_on_every_replica() {
    let values = |mut figure: Figure| {
        figure.seek(machine::Time::ms(390));
        let network = crate::first_screen::networks(&mut figure, 0, (902.0, 460.0)).remove(0);
        Vec::from_iter(network.nodes.into_iter().map(|it| it.value))
            .join(" ")
            .replace(['\u{2063}', '\u{2064}'], "")
    };
    assert_eq!(values(opening("quorums")), "1 1 1 1 1");
    assert_eq!(values(partly_stored_start()), "1 1 1 empty empty");
}

/// The script of the start: a write, and then a read.
const SCRIPT: &str = "quorums?v=1&wb=never&clients=2&pace=manual&stored=on&filled=on&jitter=15%25\
    &thrifty=on&timeout=2200ms&tries=10&len=5s&seed=143&ev=ic2-1@0.4,ic1-0@1";

#[test]
fn an_unfinished_write_names_the_replies_that_it_lacks_now_and_has_no_quorum() {
    let link = format!("{SCRIPT}&loss=46%25&w=4&lat=30ms");
    // C's confirmation arrives during the last attempt.
    let reason = run(&link).reason().expect("a reason").text;
    assert!(reason.contains("E has too few replies, and is waiting for B and D."), "{reason}");
    assert!(!reason.contains("retry failed"), "{reason}");
    let summary = main_picture(&mut run(&format!("{link}&panes=summary")));
    assert!(has_text(&summary, "Too few replies for a write quorum"));
    assert!(!has_text(&summary, "Write quorum"));
}

#[test]
fn a_message_to_a_crashed_replica_is_no_loss_on_a_link() {
    let mut figure = run(&format!("{SCRIPT}&crash=59&lat=75ms"));
    figure.seek(machine::Time::ms(3_590));
    let scene = main_picture(&mut figure);
    assert!(has_text(&scene, "B was down") && !has_text(&scene, "Loss on 1 link"));
}
