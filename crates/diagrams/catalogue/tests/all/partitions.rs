//! The sliders of the `partitions` diagram.

use crate::agreeing_texts::{after_change, picture};
use crate::first_screen::{SIZES, draw};
use crate::helpers::{amount, finish, open, opening, run};
use crate::lessons;
use crate::slider_helpers::{adjusted, apply_cure, means, sampled_run};
use figure::{Action, CueKind, FactKind, Tone};
use machine::Time;
use scene::{Color, Item, Style};

const HEALTHY: &str = "partitions?kind=healthy&det=fixed&hb=250ms&len=10s";

#[test]
fn the_timeout_trades_false_suspicions_against_detection_time() {
    let [short, long] =
        ["300ms", "2s"].map(|timeout| means(&format!("{HEALTHY}&base=20%&to={timeout}")));
    assert!(short[0] > long[0] && short[1] < long[1], "{short:?} {long:?}");
}

#[test]
fn a_sampled_run_has_the_values_of_its_figure() {
    let (values, shown) = sampled_run(&format!("{HEALTHY}&base=20%"));
    assert!((values[0] + amount(&shown, "accuracy") - 100.0).abs() < 0.01);
    assert!((values[1] - amount(&shown, "detects")).abs() < 0.01);
}

#[test]
fn each_cause_of_false_suspicions_has_a_cure() {
    for (query, cause) in
        [("to=100ms", "only 100 ms"), ("base=50%", "loses 50 %"), ("p50=500ms", "can take 2 s")]
    {
        let mut figure = adjusted(HEALTHY, query);
        apply_cure(&mut figure, cause);
        assert_eq!(figure.report().headline.title, "No false suspicions", "{query}");
    }
}

#[test]
fn a_long_timeout_misses_the_partition_and_the_crash() {
    let opening = &lessons::of("partitions").first_example().link;
    let mut figure = adjusted(opening, "to=30s");
    apply_cure(&mut figure, "no node has noticed");
    assert_eq!(figure.report().headline.title, "A live node is suspected");
    assert_eq!(adjusted(opening, "to=30s&crash=5s").report().headline.tone, Tone::Measured);
}

#[test]
fn only_the_timeout_charts_the_detection_time() {
    for (detector, note) in
        [("fixed", "at the last heartbeat"), ("jk", "adapts"), ("phi", "ignores")]
    {
        let mut figure = open(&format!("partitions?det={detector}"));
        let measure = &figure.curves().expect("a measure").plan().measure;
        assert!(["p50", "base", "crashes"].iter().all(|slider| measure.plot(slider).is_stacked));
        let plot = measure.plot("to");
        assert!(!plot.is_stacked && plot.note.contains(note), "{plot:?}");
    }
}

#[test]
fn the_result_names_a_pair_that_is_not_drawn() {
    let opening = crate::helpers::former_start_link("partitions");
    let report = run(&format!("{opening}&ev=xB@1")).report();
    assert!(report.headline.title.starts_with("Node A wrongly suspects "), "{:?}", report.headline);
    let caption = report.caption.expect("a caption");
    assert!(caption.contains("B has really crashed"), "{caption}");
}

#[test]
fn the_caption_relates_a_result_about_other_pairs_to_the_timeline() {
    for (key, value, title, remark) in [
        ("kind", "flapping", "24 false suspicions in all", "B 3 times; other pairs add 21."),
        ("crashes", "60", "A live node is suspected", "still suspects it after its restart"),
    ] {
        let mut figure = crate::helpers::former_start("partitions");
        figure.adjust(key, value);
        finish(&mut figure);
        let report = figure.report();
        assert_eq!(report.headline.title, title);
        let caption = report.caption.expect("a caption");
        assert!(caption.contains(remark), "{caption}");
    }
}

#[test]
fn a_crash_of_the_monitoring_node_is_labelled_and_noticed() {
    let opening = &lessons::of("partitions").first_example().link;
    for (query, has_crashed) in [("crashes=0", false), ("crashes=24", true)] {
        let mut figure = adjusted(opening, query);
        let is_unaware = figure.narration().cues.iter().any(|cue| cue.kind.id() == "one-way-trust");
        assert_eq!(is_unaware, !has_crashed, "{query}");
        let scene = draw(&mut figure, 0, (880.0, 480.0));
        assert_eq!(format!("{scene:?}").contains("A itself is down"), has_crashed, "{query}");
    }
}

#[test]
fn every_size_has_the_timeout_curve_and_all_nodes() {
    let mut figure = crate::helpers::former_start("partitions");
    for size in SIZES {
        let scene = draw(&mut figure, 0, size);
        for target in ["d:0", "c:AB", "c:BA", "n:A", "n:B", "n:C", "n:D", "n:E"] {
            assert!(
                scene.hits.iter().any(|hit| hit.target.as_str() == target),
                "{target} {size:?}"
            );
        }
    }
}

#[test]
fn a_timeout_that_a_partition_has_started_does_not_count_as_detection() {
    let link = "partitions?kind=asymmetric&det=fixed&hb=250ms&p50=200ms&p99=220ms&len=10s";
    for timeout in [750.0, 8_900.0] {
        let detection = means(&format!("{link}&to={timeout}ms"))[1];
        assert!((timeout - 50.0..timeout + 250.0).contains(&detection), "{timeout}: {detection}");
    }
}

#[test]
fn the_slow_messages_follow_the_latency_by_any_route() {
    let mut figure = opening("partitions");
    for latency in ["7ms", "123us", "500ms", "200ms"] {
        figure.set_param("p50", latency).expect("a valid latency");
    }
    assert_eq!(figure.link(false), opening("partitions").link(false));
    // Pasted samples give both values, and one of them may equal the old value.
    figure.apply_action(&Action::Set("p50=10ms&p99=220ms".to_owned())).expect("valid values");
    assert_eq!(figure.param_value("p99").as_deref(), Some("220ms"));
}

#[test]
fn a_restart_is_no_heartbeat_and_does_not_lengthen_the_timeout() {
    let mut figure = run(&format!("{HEALTHY}&to=750ms&ev=oBA@0,xA@2,rA@3"));
    let is_heartbeat =
        |it: &Item| matches!(it, Item::Circle { style, .. } if *style == Style::fill(Color::Green));
    assert!(draw(&mut run(HEALTHY), 0, SIZES[0]).items.iter().any(is_heartbeat));
    assert!(!draw(&mut figure, 0, SIZES[0]).items.iter().any(is_heartbeat));
    for cue in figure.narration().cues.iter().filter(|it| it.text.starts_with("After")) {
        assert!(cue.text.starts_with("After 750 ms"), "{}", cue.text);
    }
}

#[test]
fn past_mistakes_are_blamed_on_the_flapping_link() {
    let cause = &run("partitions?way=both&flap=on").reason().expect("a reason").basis.causes[0];
    assert_eq!(
        (cause.kind, cause.field("reason")),
        (FactKind::HeartbeatsLost, Some("failed-link"))
    );
}

#[test]
fn a_candidate_that_deposes_the_leader_is_told_apart_from_the_winner() {
    let cues = run("partitions?raft=on&len=5s").narration().cues;
    let text = &cues.iter().rfind(|it| it.kind == CueKind::LeaderElected).expect("a leader").text;
    assert!(text.contains("deposed C, but A did not win. Node E won"), "{text}");
}

#[test]
fn the_timers_of_the_opening_suit_its_latency() {
    let opening = &lessons::of("partitions").first_example().link;
    for detector in ["fixed", "add", "phi", "phi-exp", "swim"] {
        let figure = adjusted(opening, &format!("kind=healthy&det={detector}"));
        assert_eq!(figure.report().headline.tone, Tone::Holds, "{detector}");
    }
}

#[test]
fn a_correct_suspicion_becomes_wrong_when_its_node_restarts_unheard() {
    let scene = draw(&mut run(&format!("{HEALTHY}&ev=xB@1,oBA@2,rB@7")), 0, (902.0, 460.0));
    let items = format!("{:?}", scene.items);
    assert!(items.contains("crashed (correct)") && items.contains("crashed (wrong)"));
}

#[test]
fn crashes_never_turn_the_opening_into_a_success() {
    let opening = crate::helpers::former_start_link("partitions");
    let result = |query: &str| run(&format!("{opening}&{query}")).report().headline;
    for query in ["crashes=10", "crashes=30", "crashes=50", "ev=xA@1", "ev=xA@8"] {
        assert_ne!(result(query).tone, Tone::Holds, "{query}");
    }
    assert_eq!(result("crashes=30").title, "A crash hides the link fault");
    let restarted = result("crashes=60").sentence;
    assert!(restarted.starts_with("Node A believes that B has crashed"), "{restarted}");
}

#[test]
fn crashes_never_turn_the_start_into_a_success() {
    let start = &lessons::of("partitions").first_example().link;
    for query in ["crashes=10", "crashes=30", "crashes=50", "crashes=60", "ev=xA@1", "ev=xA@6"] {
        let headline = run(&format!("{start}&{query}")).report().headline;
        assert_ne!(headline.tone, Tone::Holds, "{query}: {headline:?}");
    }
}

#[test]
fn the_start_draws_exactly_two_nodes_and_both_directions_at_every_size() {
    let mut figure = opening("partitions");
    for size in SIZES {
        let hits = draw(&mut figure, 0, size).hits;
        let drawn = ["c:AB", "c:BA", "n:A", "n:B", "n:C"]
            .map(|target| hits.iter().any(|hit| hit.target.as_str() == target));
        assert_eq!(drawn, [true, true, true, true, false], "{size:?}");
    }
}

#[test]
fn a_suspicion_that_a_crash_has_ended_is_not_the_result() {
    // A suspects B, and forgets that when it crashes itself.
    let link = "partitions?kind=asymmetric&det=fixed&hb=250ms&p50=200ms&p99=220ms&to=750ms&sp=500ms\
                &so=1s&ev=xB@2,xA@4,rB@5,rA@5.1&len=5.2s";
    let sentence = run(link).report().headline.sentence;
    assert!(sentence.contains("suspect") && !sentence.contains("Node A"), "{sentence}");
}

#[test]
fn the_timer_runs_out_after_the_lost_heartbeats_which_stay_marked() {
    let mut figure = opening("partitions");
    let cues = figure.narration().cues;
    let fault = cues.iter().find(|cue| cue.kind == CueKind::FaultBegins).expect("a fault");
    let [first, _, third] = &fault.key_messages[..] else { panic!("{fault:?}") };
    // The timeline has a cross for each loss before the suspicion, and the link has one more.
    // A heartbeat that has just been lost adds its own.
    for (at, crosses, timer) in [
        (first.sent, 1, "time left"),
        (third.ended, 5, "time left"),
        (figure.end(), 4, "timed out"),
    ] {
        figure.seek(at);
        let is_cross = |item: &&Item| matches!(item, Item::Mark { shape: scene::Shape::Cross, style, .. } if style.stroke == Some(Color::Red));
        assert_eq!(
            draw(&mut figure, 0, SIZES[0]).items.iter().filter(is_cross).count(),
            crosses,
            "{at} s"
        );
        assert!(picture(&mut figure, "faults").contains(timer), "{at} s");
    }
}

#[test]
fn random_loss_keeps_the_story_on_the_drawn_pair() {
    let story = [CueKind::Introduction, CueKind::FaultBegins, CueKind::FalseSuspicion];
    for (loss, title) in [("2%", "No false suspicions"), ("25%", "False suspicions elsewhere")] {
        let mut figure = crate::agreeing_texts::with_change(
            crate::helpers::former_start("partitions"),
            "base",
            loss,
        );
        let kinds: Vec<_> = figure.narration().cues.iter().map(|cue| cue.kind).collect();
        assert!(kinds.starts_with(&story), "{loss}: {kinds:?}");
        figure.seek(Time::ms(950));
        assert_eq!(figure.report().headline.title, title);
    }
}

#[test]
fn the_caption_follows_a_flapping_link_when_it_recovers() {
    let narration = after_change("partitions", "kind", "flapping").narration();
    let [before, after] = [4_999, 5_000].map(|ms| narration.cue_at(Time::ms(ms)).expect("a cue"));
    assert_eq!(before.kind, CueKind::FalseSuspicion);
    assert_eq!(after.text, "The link between A and B works again.");
    assert_eq!(after.key_messages.len(), 1);
}

#[test]
fn the_failure_of_a_single_link_names_only_that_link() {
    let narration = run(&format!("{HEALTHY}&ev=oBA@1")).narration();
    assert!(narration.cue_at(Time::s(1)).expect("a cue").text.contains("from B to A"));
}
