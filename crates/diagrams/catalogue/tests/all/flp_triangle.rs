//! The verdicts and metrics of the FLP triangle for known links.

mod edges;
mod tallies;

use crate::agreeing_texts::{explanation, with_change};
use crate::first_screen::{SIZES, draw, draw_tabs, pane_ids};
use crate::helpers::{intervene, metric_text, status};
use crate::lessons;
use crate::slider_helpers::{adjusted, apply_cure, means};
use catalogue::ENTRIES;
use figure::Entry;
use figure::{Figure, Frame, Report, VerdictStatus};
use machine::Time;
use params::Link;
use sampling::seeds;
use scene::{Scene, Target};
use scene_checks::{Legibility, Validate};

/// The link keys of the five properties that no protocol can have together.
const PROPERTIES: [&str; 5] = ["async", "crash", "det", "safe", "live"];

fn entry() -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == "flp-triangle").expect("the diagram")
}

/// Opens a link, computes its run and moves the playhead to the end.
fn run(link: &str) -> Figure {
    let mut figure = entry().open(&Link::parse_stored(link).0);
    while figure.work(10_000) {}
    figure.seek(figure.end());
    figure
}

/// Returns the statuses of agreement, validity and termination.
fn consensus_statuses(report: &Report) -> [VerdictStatus; 3] {
    ["agreement", "validity", "termination"].map(|id| status(report, id))
}

/// Returns a query that switches off each of the `PROPERTIES` whose bit in `kept` is clear.
fn query(kept: u32) -> String {
    let dropped = PROPERTIES.iter().enumerate().filter(|(bit, _)| kept >> bit & 1 == 0);
    dropped.map(|(_, id)| format!("&{id}=off")).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn all_thirty_two_sets_of_properties_have_the_expected_verdicts() {
    use VerdictStatus::{Holds, Unknown, Violated};
    for (kept, n, seed) in (0..32)
        .flat_map(|kept| (3..=7).flat_map(move |n| seeds(6).map(move |seed| (kept, n, seed))))
    {
        let link = format!("flp-triangle?n={n}&seed={seed}&len=4s{}", query(kept));
        // The lowest bit is the first of the `PROPERTIES`.
        let endless = [0b11111, 0b01111, 0b00111].contains(&kept);
        let expected = match kept {
            // Without a decision, nothing tests agreement or validity.
            _ if endless => [Unknown, Unknown, Violated],
            0b10111 => [Violated, Holds, Holds],
            _ => [Holds; 3],
        };
        let report = run(&link).report();
        assert_eq!(consensus_statuses(&report), expected, "{link}: {:?}", report.verdicts);
        let crashes = u32::from(kept & 2 != 0 && !endless);
        assert_eq!(metric_text(&report, "crashes"), crashes.to_string(), "{link}");
    }
}

#[test]
fn the_caption_names_the_protocol_and_the_reason_for_choosing_it() {
    let caption = |query: &str| run(&format!("flp-triangle{query}")).text_alternative().caption;
    let cases = [
        ("", "Impossible: no protocol has all five properties"),
        ("?det=off", "Possible with a coin: Ben-Or"),
        ("?async=off", "Possible with timeouts: Paxos"),
        ("?async=off&time=always", "Possible in rounds: FloodSet"),
        ("?crash=off", "Possible without crashes: wait for all"),
        ("?live=off", "Possible without liveness: Ben-Or without a coin"),
        ("?safe=off", "Possible without agreement: wait for one"),
        ("?safe=off&lose=validity", "Possible without validity: always decide 0"),
        ("?async=off&det=off&live=off", "Possible with a coin: Ben-Or"),
    ];
    for (query, title) in cases {
        assert!(caption(query).starts_with(title), "{query}: {}", caption(query));
    }
    assert!(caption("?async=off&det=off").contains("A coin alone is enough"));
    assert!(!caption("?det=off").contains("Several properties"));
}

#[test]
fn the_variants_without_validity_and_with_full_synchrony_have_the_expected_verdicts() {
    use VerdictStatus::{Holds, Violated};
    for (n, seed) in (3..=7).flat_map(|n| (0..6).map(move |seed| (n, seed))) {
        let zero = format!("flp-triangle?safe=off&lose=validity&n={n}&seed={seed}");
        assert_eq!(consensus_statuses(&run(&zero).report()), [Holds, Violated, Holds], "{zero}");
        let rounds = format!("flp-triangle?async=off&time=always&n={n}&seed={seed}");
        let report = run(&rounds).report();
        assert_eq!(consensus_statuses(&report), [Holds; 3], "{rounds}");
        assert_eq!(metric_text(&report, "rounds"), "2", "f + 1");
        assert_eq!(metric_text(&report, "decided"), "50.0", "two rounds of 25 ms");
    }
}

#[test]
fn the_adversary_only_delays_messages_by_half_a_latency() {
    let report = run("flp-triangle?n=5&len=3s").report();
    let delivered: u32 = metric_text(&report, "delivered").parse().expect("a number");
    // There are 150 phases of 20 messages. The messages of the last phase are still in flight.
    assert!(delivered > 2_900, "{delivered}");
    assert_eq!(metric_text(&report, "undecided"), delivered.to_string());
    assert_eq!(metric_text(&report, "slowest"), "30.0");
    let why = &report.verdicts[2].explanation;
    assert!(why.starts_with("Round 2 begins as round 1 began"), "{why}");
}

#[test]
fn a_crash_of_any_process_ends_the_adversarys_run() {
    for (n, process) in [(3, "A"), (3, "B"), (3, "C"), (5, "A"), (5, "E"), (7, "D")] {
        let mut figure = run(&format!("flp-triangle?n={n}"));
        figure.seek(Time::ms(203));
        assert!(
            figure.apply_action(&intervene("zA")).is_err(),
            "only crashes and restarts are allowed"
        );
        assert_eq!(
            figure.menu(&Target::parse(&format!("n:{process}")))[0].label,
            format!("Crash {process}")
        );
        figure.apply_action(&intervene(&format!("x{process}"))).expect("the assumption allows it");
        assert_eq!(
            figure.menu(&Target::parse("n:B")).len(),
            usize::from(process == "B"),
            "one crash and no more"
        );
        while figure.work(10_000) {}
        figure.seek(figure.end());
        let report = figure.report();
        assert_eq!(consensus_statuses(&report), [VerdictStatus::Holds; 3], "{n} {process}");
        assert!(report.tasks.contains(&("end", true)));
    }
    let mut crash_free = run("flp-triangle?crash=off");
    assert!(
        crash_free.apply_action(&intervene("xA")).is_err(),
        "no process can crash without the crash assumption"
    );
    assert_eq!(crash_free.menu(&Target::parse("n:A")), []);
}

#[test]
fn each_task_can_be_done_and_none_is_done_at_the_start() {
    let done = |report: &Report, task: &str| report.tasks.contains(&(task_id(task), true));
    let mut figure = run("flp-triangle?t=0");
    figure.seek(Time::ZERO);
    assert!(figure.report().tasks.iter().all(|(_, done)| !done));
    figure.seek(figure.end());
    assert!(!done(&figure.report(), "fifty"), "one second holds only 26 rounds");
    assert!(done(&run("flp-triangle?lat=8ms").report(), "fifty"));
    for (dropped, task) in
        PROPERTIES.into_iter().zip(["way-time", "way-all", "way-coin", "disagree", "way-wait"])
    {
        assert!(!done(&figure.report(), task));
        apply_first_action(&mut figure, "");
        apply_first_action(&mut figure, &format!("a:{dropped}"));
        while figure.work(10_000) {}
        figure.seek(figure.end());
        let report = figure.report();
        let completed = report.tasks[2..].iter().filter(|(_, done)| *done);
        assert!(completed.eq(&[(task_id(task), true)]), "{dropped}: {:?}", report.tasks);
    }
}

#[test]
fn a_run_ends_soon_after_the_last_decision_and_shows_it() {
    for (query, end) in [("async=off&time=always", 90_002), ("safe=off", 60_000), ("", 1_000_000)] {
        let mut figure = run(&format!("flp-triangle?{query}"));
        assert_eq!(figure.end(), Time::us(end), "{query}");
        let decided = scene_of(&mut figure).hits.iter().any(|hit| hit.symbol == "decided");
        assert_eq!(decided, !query.is_empty(), "{query}: the end shows the decisions");
        assert!(figure.warnings().is_empty());
    }
    let mut figure = run("flp-triangle?t=0.8");
    figure.set_param("async", "off").expect("a valid value");
    while figure.work(10_000) {}
    assert!(
        figure.now() == figure.end() && figure.warnings().is_empty(),
        "{:?}",
        figure.warnings()
    );
}

#[test]
fn a_message_describes_its_payload_and_highlights_its_effects() {
    let mut figure = run("flp-triangle");
    figure.seek(Time::ms(41));
    let describe = |target: &str| figure.describe(&Target::parse(target)).expect(target);
    assert!(
        describe("m:1").starts_with("A to B, #1: report of round 1: it holds 1."),
        "{}",
        describe("m:1")
    );
    assert!(describe("m:1").contains("The adversary delayed it by 10.0 ms"));
    assert!(describe("n:A").contains("round 2, it reported 1"), "{}", describe("n:A"));
    assert!(describe("a:async").starts_with("Assumed: "), "{}", describe("a:async"));
    assert!(describe("s:3").contains("Possible with timeouts: Paxos"));
    let plain = scene_of(&mut figure).items.len();
    figure.set_highlights(vec![Target::parse("m:1")]);
    assert!(scene_of(&mut figure).items.len() > plain);
    figure.seek(Time::ms(20));
    figure.step(true);
    let log = figure.take_log_lines();
    assert!(log.iter().any(|line| line.minor && line.text.contains("receives from")), "{log:?}");
}

/// Draws both views.
fn scene_of(figure: &mut Figure) -> Scene {
    crate::helpers::main_with_views(figure, &["run"])
}

/// Applies the first action in a target's menu, if there is one.
fn apply_first_action(figure: &mut Figure, target: &str) {
    if let Some(item) = figure.menu(&Target::parse(target)).first() {
        figure.apply_action(&item.action).expect(&item.label);
    }
}

/// Returns the task's id from the lesson, with the static lifetime that a report uses.
fn task_id(task: &str) -> &'static str {
    &lessons::of(entry().id).tasks.iter().find(|candidate| candidate.id == task).expect("a task").id
}

#[test]
fn a_click_on_an_edge_gives_up_the_opposite_corner() {
    let mut figure = run("flp-triangle");
    let hits = draw(&mut figure, 0, SIZES[0]).hits;
    let edge = hits.iter().find(|hit| hit.label == "Give up asynchrony").expect("an edge");
    apply_first_action(&mut figure, edge.target.as_str());
    assert_eq!(figure.link(false).to_string(), "flp-triangle?v=2&async=off&who=none&give=async");
    assert_eq!(figure.menu(&Target::parse("s:7"))[0].label, "Keep all three corners");
    assert_eq!(figure.menu(&Target::default())[0].label, "Restore all properties");
    apply_first_action(&mut figure, "s:0");
    assert_eq!(
        figure.link(false).to_string(),
        "flp-triangle?v=2&async=off&safe=off&live=off&who=none&give=async"
    );
    assert!(
        figure.menu(&Target::parse("s:x")).is_empty()
            && figure.menu(&Target::parse("a:luck")).is_empty()
    );
}

#[test]
fn the_choice_of_a_property_mirrors_the_switches() {
    let assert_param = |figure: &Figure, id: &str, value: &str| {
        assert_eq!(figure.param_value(id).as_deref(), Some(value), "{id}");
    };
    let mut figure = run("flp-triangle?safe=off&live=off");
    for id in PROPERTIES {
        figure.set_param("give", id).expect("a property");
        for other in PROPERTIES {
            assert_param(&figure, other, if other == id { "off" } else { "on" });
        }
        assert_param(&run(&format!("flp-triangle?{id}=off")), "give", id);
        assert_param(&run(&format!("flp-triangle?give={id}")), id, "off");
    }
    figure.set_param("live", "on").expect("a switch");
    assert_param(&figure, "give", "none");
}

#[test]
fn faults_outside_the_model_are_named_and_prove_no_endless_run() {
    for (query, note) in [("loss=40%", "Message loss"), ("down=2", "Too many crashes")] {
        let report = run(&format!("flp-triangle?{query}")).report();
        assert_eq!(status(&report, "termination"), VerdictStatus::Unknown, "{query}");
        assert_eq!(report.headline.title, "Stalled", "{query}");
        assert!(report.headline.sentence.contains(note), "{:?}", report.headline);
    }
    let report = run("flp-triangle?down=1").report();
    assert_eq!(consensus_statuses(&report), [VerdictStatus::Holds; 3]);
    assert_eq!(metric_text(&report, "crashes"), "1");
}

#[test]
fn unsupported_interventions_in_a_link_cause_warnings() {
    let figure = run("flp-triangle?n=3&ev=xB@0.1,d5@0.2,xG@0.3&t=5");
    let warnings: Vec<String> =
        figure.warnings().iter().map(|warning| warning.message.clone()).collect();
    assert!(warnings.iter().any(|warning| warning.contains("xG")), "{warnings:?}");
    assert!(
        warnings.iter().any(|warning| warning.contains("crashed and restarted here")),
        "{warnings:?}"
    );
    assert_eq!(figure.interventions().len(), 1);
}

#[test]
fn every_view_is_drawn_at_every_moment_and_width() {
    for example in &lessons::of(entry().id).examples {
        let mut figure = run(&format!("flp-triangle?{}", example.query()));
        for lessons::Step { at, .. } in &example.steps() {
            figure.seek(*at);
            for (width, height, view) in
                [(320.0, 400.0, 0), (320.0, 400.0, 1), (915.0, 472.0, 0), (915.0, 472.0, 1)]
            {
                let mut scene = Scene::default();
                figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
                assert_eq!(scene.validate(), Ok(()), "{} at {at}", example.id);
            }
        }
    }
}

#[test]
fn the_main_picture_shows_the_held_vote_at_its_barrier() {
    let mut figure = run("?len=200ms");
    let mut main_picture = |ms, (width, height)| {
        let mut scene = Scene::default();
        figure.seek(Time::ms(ms));
        figure.draw(Frame { width, height, view: 0, zoom: 1.0 }, &mut scene);
        scene
    };
    for size in SIZES {
        // The vote from A to B travels, waits at the barrier, and arrives after the round's phase.
        let [sent, stopped, waiting, released] = [2, 11, 19, 28].map(|ms| {
            let hits = main_picture(ms, size).hits;
            hits.iter().find(|hit| hit.target.as_str() == "m:1").expect("the vote").rect.center().y
        });
        assert!(sent < stopped && (stopped - waiting).abs() < 0.01 && waiting < released);
    }
}

#[test]
fn the_triangle_is_alone_for_the_voters_and_beside_every_other_stage_that_leaves_room() {
    for (query, panes) in [
        ("", "stage,summary"),
        ("voters=on", "summary"),
        ("voters=on&async=off&states=on", "summary"),
        ("states=on", "stage,summary"),
        ("async=off&states=on", "stage"),
        ("paxos=adopt", "stage"),
        ("paxos=duel", "stage"),
        ("paxos=turns", "stage"),
        ("protocol=paxos", "stage"),
        ("paxos=duel&panes=summary", "summary"),
    ] {
        let scene = draw(&mut run(&format!("flp-triangle?{query}")), 0, SIZES[0]);
        assert_eq!(pane_ids(&scene), panes, "{query}");
    }
}

#[test]
fn the_repeating_round_is_drawn_once_with_its_four_messages() {
    let mut figure = run("flp-triangle");
    for (ms, size) in [50, 617].into_iter().flat_map(|ms| SIZES.map(|it| (ms, it))) {
        figure.seek(Time::ms(ms));
        let hits = draw(&mut figure, 1, size).hits;
        let count = |symbol| hits.iter().filter(|hit| hit.symbol == symbol).count();
        assert_eq!(["late", "message", "value"].map(count), [2, 2, 6], "{ms} ms, {size:?}");
    }
}

#[test]
fn the_triangle_is_legible_for_every_protocol_and_number_of_processes() {
    let variants = ["none", "async&time=always", "safe&lose=validity", "none&loss=20%"];
    for (give, n) in
        PROPERTIES.iter().chain(&variants).flat_map(|give| (3..=7).map(move |n| (give, n)))
    {
        let mut figure = run(&format!("flp-triangle?n={n}&len=200ms&give={give}"));
        for (ms, size) in [3, 15, 33, 58, 200].into_iter().flat_map(|ms| SIZES.map(|it| (ms, it))) {
            figure.seek(Time::ms(ms));
            for scene in draw_tabs(&mut figure, 0, size) {
                let problems = (scene.illegible_texts(13.0), scene.unfitted);
                assert_eq!(problems, (vec![], vec![]), "{give}, {n} processes, {ms} ms, {size:?}");
            }
        }
    }
}

#[test]
fn the_narration_stops_describing_the_adversary_once_a_process_crashes() {
    let texts = |link| {
        let cues = run(link).narration().cues.into_iter();
        cues.map(|cue| cue.text).collect::<Vec<_>>().join(" ")
    };
    assert!(texts("flp-triangle").ends_with("can repeat this forever."));
    let crashed = texts("flp-triangle?ev=xC@0.025");
    assert!(crashed.contains("C crashes") && !crashed.contains("forever"), "{crashed}");
    assert!(crashed.contains("Every running process has now finished"), "{crashed}");
}

#[test]
fn the_slider_counts_every_crash_of_the_run() {
    for (give, total) in
        PROPERTIES.into_iter().flat_map(|give| (0..3).map(move |total| (give, total)))
    {
        for first in [format!("give={give}"), format!("crashes={total}")] {
            let mut figure = adjusted("flp-triangle", &first);
            figure.set_param("give", give).expect("a property");
            figure.set_param("crashes", &total.to_string()).expect("a count");
            let replayed = run(&figure.link(false).to_string());
            assert_eq!(metric_text(&replayed.report(), "crashes"), total.to_string(), "{give}");
        }
    }
    assert_eq!(run("flp-triangle?async=off").param_value("crashes").as_deref(), Some("1"));
}

#[test]
fn one_crash_blocks_the_protocol_that_tolerates_none() {
    let mut figure = adjusted("flp-triangle?give=crash", "crashes=1");
    assert_eq!(figure.report().headline.title, "Stalled");
    apply_cure(&mut figure, "blocks all the others");
    assert_eq!(consensus_statuses(&figure.report()), [VerdictStatus::Holds; 3]);
    let late_crash = run("flp-triangle?give=crash&down=1").report();
    assert_eq!(late_crash.headline.title, "Consensus only by luck");
}

#[test]
fn the_curves_show_which_property_is_given_up() {
    for (give, shares) in [("none", [100.0, 0.0]), ("safe", [0.0, 100.0]), ("det", [0.0, 0.0])] {
        assert_eq!(means(&format!("flp-triangle?give={give}&lat=200ms"))[..2], shares, "{give}");
    }
}

#[test]
fn a_run_that_is_too_short_has_an_explanation_and_a_cure() {
    let mut figure = adjusted("flp-triangle?give=async&len=800ms", "lat=200ms");
    assert_eq!(figure.report().headline.tone, figure::Tone::Measured);
    apply_cure(&mut figure, "ends before the outcome");
    assert_eq!(consensus_statuses(&figure.report()), [VerdictStatus::Holds; 3]);
}

#[test]
fn decisions_that_message_loss_allows_are_explained() {
    let figure = with_change(crate::helpers::former_start("flp-triangle"), "loss", "50%");
    assert!(explanation(&figure).contains("some processes decided"));
}

#[test]
fn the_narration_names_a_process_that_really_falls_back() {
    for (n, minority) in [(3, &["C"][..]), (5, &["D", "E"])] {
        let cues = run(&format!("flp-triangle?n={n}&len=200ms")).narration().cues;
        let cue = cues.iter().find(|cue| cue.kind.id() == "round-repeats").expect("a cue");
        assert!(minority.contains(&cue.basis.causes[0].field("node").expect("a node")), "{cue:?}");
    }
}

#[test]
fn a_fault_that_did_not_happen_or_is_tolerated_explains_nothing() {
    let lossless = run("flp-triangle?safe=off&lose=validity&loss=40%");
    assert!(!lossless.report().headline.sentence.contains("loss"), "this protocol sends nothing");
    let tolerated = run("flp-triangle?async=off&n=5&crashes=2&len=200ms&gst=2s&lat=200ms");
    assert_eq!(status(&tolerated.report(), "termination"), VerdictStatus::Unknown);
    let cause = explanation(&tolerated);
    assert!(cause.contains("ends before the outcome"), "three of five processes are a majority");
}

#[test]
fn a_fault_that_removes_the_violation_gives_a_neutral_result() {
    for query in ["crashes=1", "give=live&crashes=1", "give=crash&down=1"] {
        let result = run(&format!("flp-triangle?{query}")).report().headline;
        assert!(result.title.starts_with("Consensus"), "{query}: {result:?}");
        assert_eq!(result.tone, figure::Tone::Measured, "{query}");
    }
    assert_eq!(run("flp-triangle?give=det&crashes=1").report().headline.tone, figure::Tone::Holds);
}

/// Returns the shapes of the stage at the end of a run.
fn shapes(query: &str) -> Vec<String> {
    let scene = draw(&mut run(&format!("flp-triangle?{query}&panes=stage")), 0, (902.0, 460.0));
    let shapes = scene.items.iter().filter(|item| !matches!(item, scene::Item::Text { .. }));
    shapes.map(|item| format!("{item:?}")).collect()
}

#[test]
fn the_latency_changes_a_shape_even_after_all_have_decided() {
    assert_ne!(shapes("give=det&lat=5ms"), shapes("give=det&lat=20ms"));
}

#[test]
fn decisions_have_the_colours_of_their_values() {
    let has = |query, colour| shapes(query).iter().any(|shape| shape.contains(colour));
    assert!(has("give=safe&same=on", "Green") && has("give=safe&same=on", "Orange"));
    assert!(!has("give=det&same=on", "Green") && has("give=det&same=on", "Orange"));
}
