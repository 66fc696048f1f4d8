//! The verdicts and metrics of the FLP triangle for known links.

use crate::sliding::{adjusted, cure, means};
use diagrams::ENTRIES;
use figure::Entry;
use figure::{Action, Figure, Frame, Report, VerdictStatus};
use machine::Time;
use params::Link;
use scene::{Point, Scene, Target};

const FIVE: [&str; 5] = ["async", "crash", "det", "safe", "live"];

fn intervene(code: &str) -> Action {
    Action::Intervene(code.to_owned())
}

fn entry() -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == "flp-triangle").expect("the diagram is there")
}

/// The figure of a link, computed to the end, with its playhead there.
fn opened(link: &str) -> Box<dyn Figure> {
    let mut figure = entry().open(&Link::parse(link).0);
    while figure.work(10_000) {}
    figure.seek(figure.end());
    figure
}

fn standing(report: &Report, id: &str) -> VerdictStatus {
    report.verdicts.iter().find(|verdict| verdict.id == id).expect(id).standing
}

fn reading(report: &Report, id: &str) -> String {
    report.readout.iter().find(|reading| reading.id == id).expect(id).text()
}

/// Agreement, validity and termination.
fn monitors(report: &Report) -> [VerdictStatus; 3] {
    ["agreement", "validity", "termination"].map(|id| standing(report, id))
}

/// A query that drops those of the five whose bit is not set.
fn query(on: u32) -> String {
    let dropped = FIVE.iter().enumerate().filter(|(bit, _)| on >> bit & 1 == 0);
    dropped.map(|(_, id)| format!("&{id}=off")).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn all_thirty_two_sets_of_assumptions_have_a_run_that_shows_what_is_true_of_them() {
    use VerdictStatus::{Holds, Violated};
    for (on, n, seed) in
        (0..32).flat_map(|on| (3..=7).flat_map(move |n| (0..6).map(move |seed| (on, n, seed))))
    {
        let link = format!("flp-triangle?n={n}&seed={seed}&len=4s{}", query(on));
        // In the order of FIVE from the right.
        let endless = [0b11111, 0b01111, 0b00111].contains(&on);
        let shown = match on {
            _ if endless => [Holds, Holds, Violated],
            0b10111 => [Violated, Holds, Holds],
            _ => [Holds; 3],
        };
        let report = opened(&link).report();
        assert_eq!(monitors(&report), shown, "{link}: {:?}", report.verdicts);
        let crashes = u32::from(on & 2 != 0 && !endless);
        assert_eq!(reading(&report, "crashes"), crashes.to_string(), "{link}");
    }
}

#[test]
fn what_is_said_names_the_protocol_that_is_run_and_the_rule_by_which_it_was_chosen() {
    let caption = |query: &str| opened(&format!("flp-triangle{query}")).text_alternative().caption;
    let said = [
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
    for (query, title) in said {
        assert!(caption(query).starts_with(title), "{query}: {}", caption(query));
    }
    assert!(caption("?async=off&det=off").contains("A coin alone is enough"));
    assert!(!caption("?det=off").contains("Several properties"));
}

#[test]
fn giving_up_validity_and_being_always_on_time_are_shown_as_well() {
    use VerdictStatus::{Holds, Violated};
    for (n, seed) in (3..=7).flat_map(|n| (0..6).map(move |seed| (n, seed))) {
        let zero = format!("flp-triangle?safe=off&lose=validity&n={n}&seed={seed}");
        assert_eq!(monitors(&opened(&zero).report()), [Holds, Violated, Holds], "{zero}");
        let rounds = format!("flp-triangle?async=off&time=always&n={n}&seed={seed}");
        let report = opened(&rounds).report();
        assert_eq!(monitors(&report), [Holds; 3], "{rounds}");
        assert_eq!(reading(&report, "rounds"), "2", "f + 1");
        assert_eq!(reading(&report, "decided"), "50.0", "two rounds of 25 ms");
    }
}

#[test]
fn the_adversary_crashes_nobody_and_loses_nothing_and_delays_by_half_a_latency() {
    let report = opened("flp-triangle?n=5&len=3s").report();
    let delivered: u32 = reading(&report, "delivered").parse().expect("a number");
    // 150 phases of 20 messages; those of the last are on their way.
    assert!(delivered > 2_900, "{delivered}");
    assert_eq!(reading(&report, "undecided"), delivered.to_string());
    assert_eq!(reading(&report, "slowest"), "30.0");
    let why = &report.verdicts[2].why;
    assert!(why.starts_with("Round 2 begins as round 1 began"), "{why}");
}

#[test]
fn whoever_crashes_in_the_middle_ends_the_adversarys_run() {
    for (n, who) in [(3, "A"), (3, "B"), (3, "C"), (5, "A"), (5, "E"), (7, "D")] {
        let mut figure = opened(&format!("flp-triangle?n={n}"));
        figure.seek(Time::ms(203));
        assert!(figure.apply_action(&intervene("zA")).is_err(), "nothing but crashes and restarts");
        assert_eq!(
            figure.menu(&Target::parse(&format!("n:{who}")))[0].label,
            format!("Crash {who}")
        );
        figure.apply_action(&intervene(&format!("x{who}"))).expect("the assumption allows it");
        assert_eq!(
            figure.menu(&Target::parse("n:B")).len(),
            usize::from(who == "B"),
            "one crash and no more"
        );
        while figure.work(10_000) {}
        figure.seek(figure.end());
        let report = figure.report();
        assert_eq!(monitors(&report), [VerdictStatus::Holds; 3], "{n} {who}");
        assert!(report.tasks.contains(&("end", true)));
    }
    let mut nobody = opened("flp-triangle?crash=off");
    assert!(
        nobody.apply_action(&intervene("xA")).is_err(),
        "nobody crashes without that assumption"
    );
    assert_eq!(nobody.menu(&Target::parse("n:A")), []);
}

#[test]
fn each_task_can_be_done_and_none_is_done_at_the_start() {
    let done = |report: &Report, task: &str| report.tasks.contains(&(leak(task), true));
    let mut figure = opened("flp-triangle?t=0");
    figure.seek(Time::ZERO);
    assert!(figure.report().tasks.iter().all(|(_, done)| !done));
    figure.seek(figure.end());
    assert!(!done(&figure.report(), "fifty"), "one second holds only 26 rounds");
    assert!(done(&opened("flp-triangle?lat=8ms").report(), "fifty"));
    for (dropped, task) in
        FIVE.into_iter().zip(["way-time", "way-all", "way-coin", "disagree", "way-wait"])
    {
        assert!(!done(&figure.report(), task));
        take(figure.as_mut(), "");
        take(figure.as_mut(), &format!("a:{dropped}"));
        while figure.work(10_000) {}
        figure.seek(figure.end());
        let report = figure.report();
        let ways = report.tasks[2..].iter().filter(|(_, done)| *done);
        assert!(ways.eq(&[(leak(task), true)]), "{dropped}: {:?}", report.tasks);
    }
}

#[test]
fn a_run_ends_soon_after_the_last_decision_and_shows_it() {
    for (query, end) in [("async=off&time=always", 90_002), ("safe=off", 60_000), ("", 1_000_000)] {
        let mut figure = opened(&format!("flp-triangle?{query}"));
        assert_eq!(figure.end(), Time::us(end), "{query}");
        let decided = scene_of(figure.as_mut()).hits.iter().any(|hit| hit.sign == "decided");
        assert_eq!(decided, !query.is_empty(), "{query}: the end shows the decisions");
        assert!(figure.warnings().is_empty());
    }
    let mut figure = opened("flp-triangle?t=0.8");
    figure.set_param("async", "off").expect("it can be dropped");
    while figure.work(10_000) {}
    assert!(
        figure.now() == figure.end() && figure.warnings().is_empty(),
        "{:?}",
        figure.warnings()
    );
}

#[test]
fn a_message_says_what_it_carries_and_lights_what_it_set_off() {
    let mut figure = opened("flp-triangle");
    figure.seek(Time::ms(41));
    let said = |target: &str| figure.describe(&Target::parse(target)).expect(target);
    assert!(
        said("m:1").starts_with("A to B, #1: report of round 1: it holds 1."),
        "{}",
        said("m:1")
    );
    assert!(said("m:1").contains("The adversary delayed it by 10.0 ms"));
    assert!(said("n:A").contains("round 2, it reported 1"), "{}", said("n:A"));
    assert!(said("a:async").starts_with("Assumed: "), "{}", said("a:async"));
    assert!(said("s:3").contains("Possible with timeouts: Paxos"));
    let plain = scene_of(figure.as_mut()).items.len();
    figure.set_highlights(vec![Target::parse("m:1")]);
    assert!(scene_of(figure.as_mut()).items.len() > plain);
    figure.seek(Time::ms(20));
    figure.step(true);
    let told = figure.take_log_lines();
    assert!(told.iter().any(|line| line.minor && line.words.contains("receives from")), "{told:?}");
}

/// The scene of both views.
fn scene_of(figure: &mut dyn Figure) -> Scene {
    let mut scene = Scene::default();
    figure.draw(Frame { width: 915.0, height: 472.0, view: None, zoom: 1.0 }, &mut scene);
    scene
}

/// Takes the first choice of a target, if it has one.
fn take(figure: &mut dyn Figure, target: &str) {
    if let Some(choice) = figure.menu(&Target::parse(target)).first() {
        figure.apply_action(&choice.action).expect(&choice.label);
    }
}

/// The task's name as the report has it.
fn leak(task: &str) -> &'static str {
    &lessons::of(entry().id).tasks.iter().find(|one| one.id == task).expect("a task").id
}

#[test]
fn the_handle_is_dragged_and_the_corners_follow() {
    let mut figure = opened("flp-triangle");
    let mut scene = Scene::default();
    figure.draw(Frame { width: 390.0, height: 440.0, view: Some(0), zoom: 1.0 }, &mut scene);
    let place = |target: &str| {
        scene.hits.iter().find(|hit| hit.target.as_str() == target).expect(target).rect.center()
    };
    let corners = ["a:safe", "a:live", "a:async"].map(place);
    let middle = Point::new(
        corners.iter().map(|corner| corner.x).sum::<f32>() / 3.0,
        corners.iter().map(|corner| corner.y).sum::<f32>() / 3.0,
    );
    let safety_and_liveness = corners[0].lerp(corners[1], 0.5);
    assert_eq!(
        figure.gesture_action(&[safety_and_liveness, middle]),
        None,
        "the handle is elsewhere"
    );
    assert_eq!(figure.gesture_action(&[middle, Point::new(380.0, 60.0)]), None, "it goes back");
    let held = Point::new(170.0, 200.0);
    figure
        .apply_action(&Action::Look("hold:170,200".to_owned()))
        .expect("the knob follows the hand");
    let mut dragged = Scene::default();
    figure.draw(Frame { width: 390.0, height: 440.0, view: Some(0), zoom: 1.0 }, &mut dragged);
    let knob = dragged.hits.iter().find(|hit| hit.target.as_str() == "knob").expect("the knob");
    assert_eq!(knob.rect.center(), held);
    figure.apply_action(&Action::Look("hold".to_owned())).expect("it is let go");
    let action =
        figure.gesture_action(&[middle, safety_and_liveness.offset(-6.0, 4.0)]).expect("a spot");
    figure.apply_action(&action).expect("it can be put there");
    assert_eq!(figure.link(false).to_string(), "flp-triangle?v=1&async=off&give=async&crashes=1");
    assert_eq!(figure.menu(&Target::parse("s:7"))[0].label, "Keep all three corners");
    assert_eq!(figure.menu(&Target::default())[0].label, "Restore all properties");
    take(figure.as_mut(), "s:0");
    assert_eq!(
        figure.link(false).to_string(),
        "flp-triangle?v=1&async=off&safe=off&live=off&give=async&crashes=1"
    );
    assert!(
        figure.menu(&Target::parse("s:x")).is_empty()
            && figure.menu(&Target::parse("a:luck")).is_empty()
    );
}

#[test]
fn the_choice_of_a_property_mirrors_the_switches() {
    let is = |figure: &dyn Figure, id: &str, value: &str| {
        assert_eq!(figure.param_value(id).as_deref(), Some(value), "{id}");
    };
    let mut figure = opened("flp-triangle?safe=off&live=off");
    for id in FIVE {
        figure.set_param("give", id).expect("a property");
        for other in FIVE {
            is(figure.as_ref(), other, if other == id { "off" } else { "on" });
        }
        is(opened(&format!("flp-triangle?{id}=off")).as_ref(), "give", id);
        is(opened(&format!("flp-triangle?give={id}")).as_ref(), id, "off");
    }
    figure.set_param("live", "on").expect("a switch");
    is(figure.as_ref(), "give", "none");
}

#[test]
fn faults_outside_the_model_are_named_and_prove_no_endless_run() {
    for (query, note) in [("loss=40%", "Message loss"), ("down=2", "Too many crashes")] {
        let report = opened(&format!("flp-triangle?{query}")).report();
        assert_eq!(standing(&report, "termination"), VerdictStatus::Unknown, "{query}");
        assert_eq!(report.headline.title, "Stalled", "{query}");
        assert!(report.headline.sentence.contains(note), "{:?}", report.headline);
    }
    let report = opened("flp-triangle?down=1").report();
    assert_eq!(monitors(&report), [VerdictStatus::Holds; 3]);
    assert_eq!(reading(&report, "crashes"), "1");
}

#[test]
fn a_link_that_asks_for_more_than_a_crash_is_told_so() {
    let figure = opened("flp-triangle?n=3&ev=xB@0.1,d5@0.2,xG@0.3&t=5");
    let issues: Vec<String> = figure.warnings().iter().map(|issue| issue.message.clone()).collect();
    assert!(issues.iter().any(|issue| issue.contains("xG")), "{issues:?}");
    assert!(issues.iter().any(|issue| issue.contains("crashed and restarted here")), "{issues:?}");
    assert_eq!(figure.interventions().len(), 1);
}

#[test]
fn every_view_is_drawn_at_every_moment_and_width() {
    for preset in &lessons::of(entry().id).examples {
        let mut figure = opened(&format!("flp-triangle?{}", preset.query()));
        for lessons::Step { at, .. } in &preset.steps() {
            figure.seek(*at);
            for (width, height, view) in
                [(320.0, 400.0, Some(0)), (320.0, 400.0, Some(1)), (915.0, 472.0, None)]
            {
                let mut scene = Scene::default();
                figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
                assert_eq!(scene.validate(), Ok(()), "{} at {at}", preset.id);
            }
        }
    }
}

#[test]
fn the_main_picture_shows_the_held_vote_and_the_majorities_that_the_processes_heard() {
    let mut figure = opened("?len=200ms");
    let mut main_picture = |ms, (width, height)| {
        let mut scene = Scene::default();
        figure.seek(Time::ms(ms));
        figure.draw(Frame { width, height, view: Some(0), zoom: 1.0 }, &mut scene);
        scene
    };
    for size in crate::first_screen::SIZES {
        // The vote from A to B travels, waits at the barrier, and arrives after the round's phase.
        let [sent, stopped, waiting, released] = [2, 11, 19, 28].map(|ms| {
            let hits = main_picture(ms, size).hits;
            hits.iter().find(|hit| hit.target.as_str() == "m:1").expect("the vote").rect.center().x
        });
        assert!(sent < stopped && (stopped - waiting).abs() < 0.01 && waiting < released);
    }
    let drawn: Vec<bool> = (main_picture(25, (902.0, 460.0)).items.iter())
        .filter_map(|item| match item {
            scene::Item::Text { text, .. } if text.ends_with(": a majority") => Some(true),
            scene::Item::Text { text, .. } if text.ends_with(": no majority") => Some(false),
            _ => None,
        })
        .collect();
    // A process proposes a value only if it has heard a majority. Ids 7 to 12 are the proposals of
    // A, C and B in the first round.
    let proposes = |id: u8| {
        let proposal = figure.describe(&Target::parse(&format!("m:{id}"))).expect("a message");
        proposal.contains("which a majority reported")
    };
    assert_eq!(drawn, [7, 11, 9].map(proposes));
}

#[test]
fn the_narration_stops_describing_the_adversary_once_a_process_crashes() {
    let texts = |link| {
        let cues = opened(link).narration().cues.into_iter();
        cues.map(|cue| cue.text).collect::<Vec<_>>().join(" ")
    };
    assert!(texts("flp-triangle").ends_with("can repeat this forever."));
    let crashed = texts("flp-triangle?ev=xC@0.025");
    assert!(crashed.contains("C crashes") && !crashed.contains("forever"), "{crashed}");
    assert!(crashed.contains("Every running process has now finished"), "{crashed}");
}

#[test]
fn the_slider_counts_every_crash_of_the_run() {
    for (give, total) in FIVE.into_iter().flat_map(|give| (0..3).map(move |it| (give, it))) {
        for first in [format!("give={give}"), format!("crashes={total}")] {
            let mut figure = adjusted("flp-triangle", &first);
            figure.set_param("give", give).expect("a property");
            figure.set_param("crashes", &total.to_string()).expect("a count");
            let replayed = opened(&figure.link(false).to_string());
            assert_eq!(reading(&replayed.report(), "crashes"), total.to_string(), "{give}");
        }
    }
    assert_eq!(opened("flp-triangle?async=off").param_value("crashes").as_deref(), Some("1"));
}

#[test]
fn one_crash_blocks_the_protocol_that_tolerates_none() {
    let mut figure = adjusted("flp-triangle?give=crash", "crashes=1");
    assert_eq!(figure.report().headline.title, "Stalled");
    cure(figure.as_mut(), "blocks all the others");
    assert_eq!(monitors(&figure.report()), [VerdictStatus::Holds; 3]);
    let late_crash = opened("flp-triangle?give=crash&down=1").report();
    assert_eq!(late_crash.headline.title, "Consensus only by luck");
}

#[test]
fn the_curves_show_which_property_is_given_up() {
    for (give, shares) in [("none", [100.0, 0.0]), ("safe", [0.0, 100.0]), ("det", [0.0, 0.0])] {
        assert_eq!(
            means(&format!("flp-triangle?give={give}&lat=200ms")),
            shares.to_vec(),
            "{give}"
        );
    }
}

#[test]
fn a_run_that_is_too_short_says_so() {
    let mut figure = adjusted("flp-triangle?give=async&len=800ms", "lat=200ms");
    assert_eq!(figure.report().headline.tone, figure::Tone::Measured);
    cure(figure.as_mut(), "ends before the outcome");
    assert_eq!(monitors(&figure.report()), [VerdictStatus::Holds; 3]);
}
