//! The `modes` diagram: late reactions, false alarms, circuit breakers, retry budgets and curves.

use crate::agreeing_texts::{after_change, picture};
use crate::first_screen::{SIZES, draw};
use crate::helpers::{achieved, amount, labels, run, violated};
use crate::lessons;
use crate::slider_helpers::{adjusted, apply_cure, means, sampled_run};
use machine::Time;
use sampling::seeds;
use scene::{Item, Point, Rect, Scene};

fn opening() -> &'static str {
    &lessons::of("modes").first_example().link
}

/// Returns the link of the example in which a partition cuts off two of five replicas.
pub fn five_replicas() -> &'static str {
    &lessons::of("modes").example("unaware").expect("an example").link
}

#[test]
fn the_floor_is_active_only_when_all_sides_lack_a_majority_and_have_noticed() {
    for (part, ms, expected) in [
        ("middle", 900, "Floor, if no side"),
        ("middle", 1_100, "Floor, once all replicas notice"),
        ("middle", 2_000, "At the floor"),
        ("middle", 3_500, "Floor, if no side"),
    ] {
        let mut figure = run(&format!("modes?part={part}&panes=summary"));
        figure.seek(Time::ms(ms));
        let hits = draw(&mut figure, 0, SIZES[0]).hits;
        let bar = hits.iter().find(|hit| hit.target.as_str() == "state:floor").expect("the floor");
        assert!(bar.label.starts_with(expected), "{part} at {ms} ms: {}", bar.label);
        let is_reported = figure.report().headline.title == "No side has a majority";
        assert_eq!(is_reported, expected == "At the floor", "{part} at {ms} ms");
    }
    for (panes, has_floor) in [("&panes=stage,summary", true), ("", false)] {
        let hits = draw(&mut run(&format!("modes?part=minority{panes}")), 0, SIZES[0]).hits;
        assert_eq!(hits.iter().any(|hit| hit.target.as_str() == "state:floor"), has_floor);
    }
}

#[test]
fn every_mode_is_named_at_every_size_and_the_unused_form_is_marked() {
    for (policy, unused) in [("cp", "AP"), ("ap", "CP")] {
        let mut figure = run(&format!("modes?mode={policy}"));
        for size in SIZES {
            let view = figure.entry().view_index(Some("promises")).expect("a view");
            let scene = draw(&mut figure, view, size);
            for name in ["Normal", "Degraded: CP", "Degraded: AP", "Recovery", "Floor"] {
                let is_name =
                    |item: &Item| matches!(item, Item::Text { text, .. } if text.starts_with(name));
                assert!(scene.items.iter().any(is_name), "{name} at {size:?}");
            }
            let label = format!("Not in use: Degraded: {unused}");
            assert!(scene.hits.iter().any(|hit| hit.label.starts_with(&label)), "{label}");
        }
    }
}

#[test]
fn the_timeout_trades_late_reactions_against_false_alarms() {
    let [short, long] =
        ["20ms", "800ms"].map(|timeout| means(&format!("modes?loss=30%&wait={timeout}")));
    assert!(short[0] > long[0] && short[1] < long[1], "{short:?} {long:?}");
    assert!(means(opening())[0] < 0.001, "a healthy network raises no false alarm");
}

#[test]
fn a_sampled_run_has_the_values_of_its_figure() {
    let (times, shown) = sampled_run("modes?loss=40%&crash=30");
    assert!((times[0] + times[1] - 1e3 * amount(&shown, "wrong")).abs() < 0.01);
    let (goodput, shown) = sampled_run("modes?system=server&queue=100");
    assert!((goodput[0] - amount(&shown, "goodput")).abs() < 0.01 && goodput[0] > 200.0);
}

#[test]
fn false_alarms_are_reported_with_an_explanation_and_a_cure() {
    for (link, query, cause) in
        [("modes", "lat=500ms", "takes about 500 ms"), (opening(), "loss=50%", "loses 50 %")]
    {
        let mut figure = adjusted(link, query);
        assert!(figure.report().headline.sentence.contains("false alarm"), "{query}");
        apply_cure(&mut figure, cause);
        assert!(!figure.report().headline.sentence.contains("false alarm"), "{query}");
    }
}

#[test]
fn a_partition_that_is_shorter_than_the_timeout_goes_unnoticed() {
    let mut figure = adjusted(opening(), "wait=5s");
    assert_eq!(figure.report().headline.title, "Partition went unnoticed");
    apply_cure(&mut figure, "longer than the partition lasts");
    assert_eq!(figure.report().headline.title, "Partition detected late");
}

#[test]
fn later_dips_do_not_postpone_the_recovery() {
    let recovery = amount(&run("modes?system=server&load=320&queue=100"), "recovery");
    assert!((1.5..2.5).contains(&recovery), "{recovery}");
}

#[test]
fn a_partition_is_detected_within_the_timeout_and_a_heal_within_a_heartbeat_plus_delay() {
    for seed in seeds(120).map(|seed| seed as usize) {
        let (part, wait) = (["minority", "leader", "middle"][seed % 3], 100 + 5 * seed);
        let link = format!("modes?part={part}&wait={wait}ms&seed={seed}");
        let mut figure = run(&link);
        let longest = amount(&figure, "longest");
        assert!(longest <= amount(&figure, "bound"), "{link}");
        assert!(longest >= wait as f64 * 0.000_5, "{link}: detection cannot be instant");
        // A minority answers nothing, and no term has two leaders.
        assert!(violated(&figure).iter().all(|id| *id == "available"), "{link}");
        let wrong = amount(&figure, "wrong");
        figure.seek(Time::ms(2_500 + wait as u64 / 4 + 26));
        assert!(amount(&figure, "wrong") >= wrong, "{link}: wrong long after healing");
    }
}

#[test]
fn replicas_reach_the_floor_only_if_no_side_has_a_majority() {
    for (part, replicas) in [("middle", 5), ("minority", 0)] {
        let bars = labels(&mut run(&format!("modes?part={part}")), "modes", "floor");
        assert_eq!(bars.iter().filter(|bar| bar.contains("was in")).count(), replicas, "{part}");
    }
}

#[test]
fn a_link_that_flaps_faster_than_the_timeout_is_never_noticed() {
    let flaps: Vec<_> = (10..38)
        .step_by(2)
        .map(|tenths| format!("pDE@{0}.{1},h@{0}.{2}", tenths / 10, tenths % 10, tenths % 10 + 1))
        .collect();
    let figure = run(&format!("modes?wait=300ms&hold=0&part=none&ev={}", flaps.join(",")));
    assert!(amount(&figure, "fallen") <= 0.0);
    assert!((amount(&figure, "wrong") - 2.8).abs() < 1e-6, "two replicas, in every partition");
}

#[test]
fn each_task_is_completed_by_following_its_hint() {
    let flapping = "part=none&ev=pDE@1,h@1.3,pDE@1.6,h@1.9,pDE@2.2,h@2.5";
    for (task, before, change) in [
        ("both", "seed=7", "wait=1s"),
        ("time", "part=none", "lat=200ms"),
        ("recover", "seed=7", "mode=ap"),
    ] {
        assert!(!achieved(&run(&format!("modes?{before}")), task), "{task}");
        assert!(achieved(&run(&format!("modes?{before}&{change}")), task), "{task}");
    }
    for (hold, calm) in [("0", false), ("600ms", true)] {
        assert_eq!(achieved(&run(&format!("modes?hold={hold}&{flapping}")), "calm"), calm);
    }
}

#[test]
fn circuit_breakers_stay_open_as_long_as_their_libraries_specify() {
    for (id, open_seconds) in [("hystrix", 5), ("resilience4j", 60)] {
        let example = lessons::of(catalogue::modes::ENTRY.id)
            .examples
            .iter()
            .find(|example| example.id == id)
            .expect(id);
        let mut log = run(&format!("modes?{}", example.query())).take_log_lines();
        log.retain(|line| line.text.starts_with("service 1 in front of C"));
        let [opens, half_opens, closes] = &log[..] else { panic!("{id}: {log:?}") };
        assert_eq!(half_opens.at - opens.at, Time::s(open_seconds));
        assert!(
            closes.text.ends_with("resumes its calls")
                && closes.at
                    < example.opening_and_steps().iter().map(|step| step.at).min().expect("a step"),
            "{log:?}"
        );
    }
}

#[test]
fn budget_and_admission_bound_the_load_and_keep_histories_linearizable() {
    let storm = |settings: &str| run(&format!("modes?part=none&timeout=30ms&tries=5&{settings}"));
    for (budget, shares) in [(100, 1.0..4.0), (10, 0.05..0.1)] {
        let figure = storm(&format!("budget={budget}%"));
        let requests = ["reads", "writes", "refused", "astray"].map(|id| amount(&figure, id));
        let share = amount(&figure, "retried") / requests.iter().sum::<f64>();
        assert!(shares.contains(&share), "{budget} %: {share}");
    }
    assert!(amount(&storm("n=3&clients=6&admit=2"), "shed") <= 0.0);
    for seed in 0..20 {
        let figure = storm(&format!("n=3&clients=6&admit=1&budget=50%&dup=20%&len=2s&seed={seed}"));
        assert!(amount(&figure, "shed") > 0.0);
        assert!(!violated(&figure).contains(&"linearizable"), "seed {seed}");
    }
}

#[test]
fn a_replica_is_named_in_the_box_of_its_new_mode_at_the_instant_of_the_change() {
    let mut figure = run(&format!("{}&panes=stage,summary", five_replicas()));
    let cues = figure.narration().cues;
    figure.seek(cues.iter().find(|cue| cue.kind.id() == "degraded").expect("a change").at);
    let scene = draw(&mut figure, 0, SIZES[0]);
    assert!(scene.hits.iter().any(|hit| hit.label.starts_with("Replica D, degraded mode")));
    let degraded = area(&scene, "state:minority");
    assert!(scene.items.iter().any(|item| {
        matches!(item, Item::Text { text, at, .. } if text == "D, E" && degraded.distance(*at) < 15.0)
    }));
    let alt = figure::alt_text(&figure, 0, false);
    assert!(alt.contains("D and E are in degraded mode."), "{alt}");
}

fn area(scene: &Scene, target: &str) -> Rect {
    scene.hits.iter().find(|hit| hit.target.as_str() == target).expect(target).rect
}

#[test]
fn replicas_keep_their_places_and_heartbeats_stop_at_the_partition_while_it_lasts() {
    let mut figure = run(five_replicas());
    let [before, during, after] = [950, 1_700, 1_900].map(|ms| {
        figure.seek(Time::ms(ms));
        draw(&mut figure, 0, SIZES[0])
    });
    let places = |scene| ["n:A", "n:B", "n:C", "n:D", "n:E"].map(|id| area(scene, id));
    assert_eq!([places(&before), places(&after)], [places(&during); 2]);
    let crosses = |scene: &Scene| -> Vec<Point> {
        let lost = scene.hits.iter().filter(|hit| hit.label == "message blocked: its link was cut");
        lost.map(|hit| hit.rect.center()).collect()
    };
    assert!(crosses(&before).is_empty() && crosses(&after).is_empty());
    assert!(crosses(&during).len() >= 4);
    assert!(crosses(&during).iter().all(|at| area(&during, "cut").distance(*at) < 10.0));
}

#[test]
fn the_ring_runs_out_when_its_replica_degrades() {
    for (replicas, side) in [(5, "DE"), (4, "CD"), (7, "EFG")] {
        let mut figure = run(&format!("modes?n={replicas}&part=none&pace=manual&ev=p{side}@1"));
        let cues = figure.narration().cues;
        let degraded = cues.iter().find(|cue| cue.kind.id() == "degraded").expect("a change").at;
        let mut rings = |at| -> Vec<String> {
            figure.seek(at);
            let hits = draw(&mut figure, 0, SIZES[0]).hits.into_iter();
            hits.filter(|hit| hit.symbol == "timeout")
                .map(|hit| hit.label.replace('\u{a0}', " "))
                .collect()
        };
        let labels = rings(degraded - Time::ms(70));
        assert!(labels.iter().any(|it| it == "times out in 70 ms"), "{replicas}: {labels:?}");
        assert_eq!(rings(degraded), [""; 0], "{replicas}");
    }
}

#[test]
fn a_restarted_replica_stays_marked() {
    let mut figure = run("modes?part=none&pace=manual&ev=xB@1,rB@1.5");
    assert!(picture(&mut figure, "states").contains("was down"));
}

#[test]
fn the_followed_request_waits_for_the_whole_queue_of_the_busy_server() {
    let cues = run("modes?system=server&duration=30s").narration().cues;
    let request = cues.iter().find_map(|cue| cue.key_messages.first()).expect("a request");
    // The server needs 2 s for 600 requests.
    assert!((Time::ms(1_800)..=Time::ms(2_300)).contains(&(request.ended - request.sent)));
}

#[test]
fn the_strip_stays_with_the_partitioned_replica_when_a_crash_cuts_off_others() {
    let mut figure = run("modes?part=none&pace=manual&ev=pDE@1,xC@1.05");
    figure.seek(Time::s(2));
    let hits = draw(&mut figure, 0, SIZES[0]).hits;
    assert!(hits.iter().any(|hit| hit.label.starts_with("D was in degraded")));
}

#[test]
fn a_response_reports_the_effect_of_random_faults() {
    for (query, remark) in [("loss=1%", "no false alarm"), ("crash=1", "none has happened yet")] {
        let cues = run(&format!("{}&{query}", opening())).narration().cues;
        assert!(cues.iter().any(|cue| cue.text.contains(remark)), "{query}: {cues:?}");
    }
}

#[test]
fn a_replica_that_refuses_in_normal_mode_is_marked_as_cut_off() {
    let shown = picture(&mut after_change("modes", "wait", "5s"), "states");
    for text in ["Normal", "unaware for 809 ms", "refused"] {
        assert!(shown.contains(text), "{text}: {shown}");
    }
}

#[test]
fn the_timeline_shows_a_future_partition_but_no_future_mode() {
    let mut figure = run(opening());
    figure.seek(Time::ms(900));
    let hits = draw(&mut figure, 0, SIZES[0]).hits;
    assert!(hits.iter().any(|hit| hit.label == "a partition cuts off B"));
    assert_eq!(hits.iter().filter(|hit| hit.label.starts_with("B was in")).count(), 1);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_promise_that_a_slider_breaks_has_a_cause() {
    let mut problems = Vec::new();
    let mut figure = after_change("modes", "mode", "ap");
    for spec in figure.entry().specs.iter().filter(|it| ["lat", "loss", "crash"].contains(&it.id)) {
        let start = figure.param_value(spec.id).expect("a value");
        let values = figure::curves::grid::values(spec).into_iter().map(|it| spec.text(it));
        for value in values.chain([start]) {
            figure.adjust(spec.id, &value);
            while figure.work(10_000) {}
            let report = figure.report();
            let has_cause = report.explanation.is_some()
                || figure.reason().is_some_and(|it| !it.basis.causes.is_empty());
            if report.headline.tone == figure::Tone::Violated && !has_cause {
                problems.push(figure.link(true).to_string());
            }
        }
    }
    crate::helpers::assert_none(&problems);
}

#[test]
fn a_stale_read_from_fallback_replicas_does_not_blame_the_write() {
    let stale_reads = |link: &str| -> Vec<String> {
        let cues = run(link).narration().cues.into_iter();
        cues.filter(|cue| cue.kind.id() == "stale-read").map(|cue| cue.text).collect()
    };
    let link = format!("{}&mode=ap&local=off", five_replicas());
    let expected = "Client 3 finds no value in x, which is a stale read. The read stopped at the \
                    partition, and the fallback replicas D and E answered.";
    assert_eq!(stale_reads(&link), [expected; 2]);
    assert_eq!(picture(&mut run(&link), "states").matches("fallback").count(), 2);
    // C owns x, so the partition does stop a copy of the write.
    let texts = stale_reads("modes?mode=ap&part=none&pace=manual&ev=pCD@1,ic1-1@1.2,ic3-0@1.6");
    assert!(texts[0].ends_with("could not cross the partition."), "{texts:?}");
}

#[test]
fn a_recovery_shows_the_copies_of_the_missed_write_without_a_forecast() {
    let cues = run(five_replicas()).narration().cues;
    let cue = cues.iter().find(|cue| cue.kind.id() == "recovery").expect("a recovery");
    assert_eq!(cue.text, "D and E hear a majority, and start recovery.");
    assert_eq!(cue.key_messages.len(), 2);
}

#[test]
fn a_pale_value_is_explained() {
    let mut figure = run(five_replicas());
    for (ms, count) in [(1_240, 1), (1_260, 3), (1_540, 0)] {
        figure.seek(Time::ms(ms));
        assert_eq!(picture(&mut figure, "states").matches("awaits commit").count(), count, "{ms}");
    }
}

#[test]
fn only_a_delay_below_the_timeout_shows_the_start_of_the_timer() {
    let released = crate::helpers::former_start_link("modes");
    for (link, delay, is_shown) in [(five_replicas(), 200, false), (released, 186, true)] {
        let mut figure = run(&format!("{link}&panes=timeline"));
        figure.seek(Time::ms(1_540));
        let texts = picture(&mut figure, "states");
        assert!(texts.contains(&format!("D took {delay} ms to notice")), "{texts}");
        assert_eq!(texts.contains("timeout began"), is_shown, "{texts}");
        assert_eq!(texts.contains("the 200 ms timeout began 14 ms earlier"), is_shown, "{texts}");
    }
}

#[test]
fn a_late_detection_names_false_alarms_only_if_its_timeline_shows_one() {
    // The first heartbeats arrive after the timeout, so every replica starts with a false alarm.
    let slow = "modes?hold=100ms&lat=370ms&jitter=0%&part=none&pace=manual";
    for (settings, title) in [
        ("len=10s&ev=pDE@8.4", "Partition detected late"),
        ("len=3s&ev=pDE@2", "Late, and with false alarms"),
    ] {
        let figure = run(&format!("{slow}&{settings}"));
        assert_eq!(figure.report().headline.title, title);
    }
}

#[test]
fn the_timeline_names_each_side_and_calls_none_connected_during_a_partition() {
    let mut figure = run(five_replicas());
    figure.seek(Time::ms(1_540));
    let shown = picture(&mut figure, "modes");
    assert!(!shown.contains("Network"), "{shown}");
    assert!(shown.contains("A, B and C can reach a majority"), "{shown}");
    // D and E were connected before the partition.
    assert_eq!(shown.matches("connected").count(), 1, "{shown}");
    assert!(picture(&mut run("modes?part=none"), "modes").contains("Network"));
}

#[test]
fn no_promise_has_the_outline_of_an_occupied_mode() {
    let mut figure = crate::helpers::opening("modes");
    let view = figure.entry().view_index(Some("promises")).expect("a view");
    let outline = scene::Style::stroke(scene::Color::Ink, 2.0);
    for item in draw(&mut figure, view, SIZES[0]).items {
        assert!(!matches!(item, Item::Rect { style, .. } if style == outline), "{item:?}");
    }
}
