//! Checks the chapter's statements about each kind of fault against simulated runs.

use catalogue::partitions::ENTRY;
use figure::metric::Amount;
use figure::{Figure, Report, VerdictStatus};
use params::Link;
use sampling::seeds;

fn run(query: &str) -> Figure {
    let (link, warnings) = Link::parse_stored(&format!("partitions?{query}"));
    assert_eq!(warnings, []);
    let mut figure = ENTRY.open(&link);
    assert_eq!(figure.warnings(), []);
    while figure.work(50_000) || figure.work_auxiliary(50_000) {}
    figure.seek(figure.end());
    figure
}

fn report(query: &str) -> Report {
    run(query).report()
}

fn number(report: &Report, id: &str) -> Option<f64> {
    let metric = report.metrics.iter().find(|metric| metric.id == id).expect("a metric");
    metric.amount.map(Amount::get)
}

fn status(report: &Report, id: &str) -> VerdictStatus {
    report.verdicts.iter().find(|verdict| verdict.id == id).expect("a verdict").status
}

fn task(report: &Report, id: &str) -> bool {
    report.tasks.iter().find(|(task, _)| *task == id).expect("a task").1
}

#[test]
fn a_healthy_cluster_has_no_false_suspicion_and_detects_a_crash() {
    for method in ["fixed", "add", "phi", "phi-exp", "swim"] {
        for seed in seeds(5).map(|seed| seed + 1) {
            // Use latencies without a long tail, as phi's normal fit assumes.
            let baseline = format!("loss=0%&p99=8ms&crash=8s&det={method}&seed={seed}");
            let report = report(&baseline);
            assert_eq!(number(&report, "mistakes"), Some(0.0), "{method}, seed {seed}");
            assert_eq!(status(&report, "complete"), VerdictStatus::Holds, "{method}, seed {seed}");
            let found = number(&report, "detect").expect("found");
            assert!((20.0..2_500.0).contains(&found), "{method}: {found} ms");
        }
    }
}

#[test]
fn on_a_ring_every_process_learns_of_a_crash_and_of_two() {
    for events in ["xC@5", "xC@5,xB@6", "xB@5,xD@5"] {
        for seed in seeds(5).map(|seed| seed + 1) {
            let query = format!("loss=0%&hbto=ring&det=add&seed={seed}&ev={events}");
            let report = report(&query);
            assert_eq!(status(&report, "complete"), VerdictStatus::Holds, "{query}");
            assert_eq!(status(&report, "accurate"), VerdictStatus::Holds, "{query}");
        }
    }
}

const DETECTORS: [&str; 6] = ["fixed", "jk", "add", "phi", "phi-exp", "swim"];

/// A detector's behaviour in the rest of a run: its mistakes after `from`, its false suspicions at
/// that time and at the end, and whether it found every crash.
struct Rest {
    mistakes: f64,
    accurate: bool,
    complete: bool,
}

fn rest(figure: &mut Figure, detector: &str, from: machine::Time) -> Rest {
    figure.set_param("det", detector).expect("a detector");
    figure.seek(from);
    let then = figure.report();
    figure.seek(figure.end());
    let end = figure.report();
    let holds = |report: &Report, id| status(report, id) == VerdictStatus::Holds;
    let mistakes = |report| number(report, "mistakes").expect("counted");
    Rest {
        mistakes: mistakes(&end) - mistakes(&then),
        accurate: holds(&then, "accurate") && holds(&end, "accurate"),
        complete: holds(&then, "complete") && holds(&end, "complete"),
    }
}

/// Messages are late or lost until a stabilization time, and timely afterwards (Dwork, Lynch and
/// Stockmeyer 1988). All detectors are then complete. They are also accurate if their timeouts
/// cover the remaining latency. A test below shows that additive back-off needs no such margin.
#[test]
#[ignore = "slow: cargo xtask test"]
fn after_the_fault_every_detector_is_complete_and_accurate() {
    for seed in seeds(24).map(|seed| seed + 1) {
        let fault = "on=all&way=both&loss=40%&slow=200ms&jit=300ms&at=0&for=8s&p99=8ms";
        let mut figure = run(&format!("{fault}&crash=10s&len=26s&to=500ms&seed={seed}"));
        for detector in DETECTORS {
            let rest = rest(&mut figure, detector, machine::Time::s(18));
            assert!(rest.complete, "{detector}, seed {seed}");
            let right = rest.accurate && rest.mistakes == 0.0;
            // Four deviations do not cover long-tailed latencies.
            assert!(right || detector == "jk", "{detector}, seed {seed}: {}", rest.mistakes);
        }
        figure.set_param("det", "add").expect("a detector");
        assert!(number(&figure.report(), "mistakes") > Some(5.0), "it had been wrong");
    }
}

/// A perfect detector (class P) never suspects a process before it crashes. If the delay has a
/// known bound, a timeout above that bound is enough.
#[test]
fn with_a_known_bound_a_fixed_timeout_is_perfect() {
    for seed in seeds(24).map(|seed| seed + 1) {
        // The latency stays far below the 250 ms by which the timeout exceeds the heartbeat
        // interval.
        let report = report(&format!("loss=0%&p99=8ms&det=fixed&crash=8s&len=12s&seed={seed}"));
        assert_eq!(number(&report, "mistakes"), Some(0.0), "seed {seed}");
        assert_eq!(status(&report, "complete"), VerdictStatus::Holds, "seed {seed}");
    }
}

/// Only additive back-off is eventually accurate for all latencies. Each other detector makes
/// mistakes forever in some network that delivers messages late.
#[test]
#[ignore = "slow: cargo xtask test"]
fn only_additive_back_off_is_eventually_accurate_in_every_network() {
    let somewhere = [
        // A timeout below the gap between two heartbeats.
        ("fixed", "to=90ms"),
        // A long tail beyond four mean deviations.
        ("jk", "p50=5ms&p99=60ms"),
        // A threshold so low that one gap in three exceeds it, even as the fit adapts.
        ("phi", "phi=0.5&p50=20ms&p99=100ms"),
        ("phi-exp", "phi=0.5&p50=20ms&p99=100ms"),
        // No reply arrives within a period, and a suspect has no time to refute.
        ("swim", "sp=20ms&so=0ms&p50=30ms&p99=40ms"),
    ];
    for (detector, network) in somewhere {
        for seed in seeds(6).map(|seed| seed + 1) {
            let query = format!("loss=0%&len=60s&seed={seed}&{network}");
            let mut figure = run(&query);
            for from in [20, 40] {
                let rest = rest(&mut figure, detector, machine::Time::s(from));
                assert!(rest.mistakes > 20.0, "{detector}, {query}: {}", rest.mistakes);
            }
            let rest = rest(&mut figure, "add", machine::Time::s(40));
            assert!(rest.accurate && rest.mistakes == 0.0, "{query}: {}", rest.mistakes);
        }
    }
}

/// Two nodes without a working link suspect each other forever, so no heartbeat detector is
/// eventually perfect. However, no node suspects C, D or E, which is enough for an eventually
/// strong detector.
#[test]
fn with_one_pair_partitioned_heartbeats_are_at_most_eventually_strong() {
    for seed in seeds(6).map(|seed| seed + 1) {
        let mut figure = run(&format!("on=pair&way=both&at=0&for=60s&p99=8ms&seed={seed}"));
        for detector in ["fixed", "add", "phi", "phi-exp"] {
            figure.set_param("det", detector).expect("a detector");
            figure.seek(figure.end());
            let rows = figure.text_alternative().rows;
            let suspected = rows.iter().take(5 * 4).filter(|row| row[5].starts_with("suspected"));
            let pairs: Vec<_> = suspected.map(|row| [row[0].as_str(), row[1].as_str()]).collect();
            assert_eq!(pairs, [["A", "B"], ["B", "A"]], "{detector}, seed {seed}");
        }
        // SWIM stays accurate, because it also probes indirectly.
        assert!(rest(&mut figure, "swim", machine::Time::s(2)).accurate, "seed {seed}");
    }
}

/// If gaps between heartbeats keep exceeding the timeout, a fixed timeout makes mistakes forever,
/// whereas additive back-off eventually stops making them.
#[test]
fn a_timeout_that_grows_is_eventually_right_and_one_that_does_not_is_not() {
    // Heartbeats are lost throughout the run, so gaps of several intervals recur.
    let late = |method: &str| {
        let early = run(&format!("loss=0%&base=20%&to=150ms&len=60s&det={method}"));
        let mut early = early;
        early.seek(machine::Time::s(30));
        let half = number(&early.report(), "mistakes").expect("counted");
        early.seek(early.end());
        (half, number(&early.report(), "mistakes").expect("counted") - half)
    };
    let (_, fixed) = late("fixed");
    let (first, additive) = late("add");
    assert!(fixed > 500.0, "the fixed timeout goes on: {fixed}");
    assert!(additive < first / 5.0, "the growing one stops: {first}, then {additive}");
}

#[test]
fn swim_indirect_probes_tolerate_one_broken_link() {
    let pair = "on=pair&way=both&loss=100%&for=10s";
    assert_eq!(number(&report(&format!("{pair}&det=swim")), "mistakes"), Some(0.0));
    assert!(number(&report(&format!("{pair}&det=fixed")), "mistakes") > Some(1.0));
}

#[test]
fn hysteresis_turns_many_mistakes_of_a_flapping_link_into_few() {
    let flapping = "way=both&flap=on&per=1s&det=fixed&len=14s";
    let without = number(&report(flapping), "mistakes").expect("counted");
    let with = number(&report(&format!("{flapping}&hold=2s")), "mistakes").expect("counted");
    assert!(with * 3.0 < without, "{without} without, {with} with");
}

#[test]
fn a_node_that_receives_nothing_disrupts_raft_without_pre_vote() {
    let churn = number(&report("raft=on"), "elections").expect("counted");
    let baseline = number(&report("raft=on&prevote=on"), "elections").expect("counted");
    assert!(churn > 5.0 && baseline <= 3.0, "{churn} without pre-vote, {baseline} with");
}

#[test]
fn the_tasks_can_be_done_and_are_not_done_by_themselves() {
    let plain = report("");
    assert!(plain.tasks.iter().all(|(_, done)| !done), "{:?}", plain.tasks);
    assert!(task(&report("loss=0%&to=100ms&det=fixed"), "wrong"));
    assert!(task(&report("loss=0%&hbto=ring&ev=oAC@5"), "unseen"));
    assert!(!task(&report("loss=0%&ev=oAC@5"), "unseen"), "to all, C notices");
    let mut figure = run("loss=0%&hbto=ring&ev=oAC@3");
    for ms in (5_100..16_000).step_by(700) {
        // The result must not depend on brief mistakes of the adaptive timeout.
        figure.seek(machine::Time::ms(ms));
        assert!(task(&figure.report(), "unseen"), "at {ms} ms");
    }
    assert!(!task(&report("raft=on&way=both&flap=on"), "calm"));
    assert!(task(&report("raft=on&way=both&flap=on&per=500ms&et=2s"), "calm"));
}

#[test]
fn p99_below_the_median_causes_a_warning() {
    let (link, _) = Link::parse_stored("partitions?p50=50ms&p99=20ms");
    let figure = ENTRY.open(&link);
    assert_eq!(figure.warnings().len(), 1);
    assert!(figure.warnings()[0].message.contains("p99 is taken to be p50"));
}

#[test]
fn an_oversized_run_stops_and_reports_the_time() {
    let (link, _) = Link::parse_stored("partitions?n=9&len=600s&hb=10ms");
    let limit = 50_000;
    let mut figure = ENTRY.open_with_limit(limit, &link);
    assert_eq!(figure.warnings(), [], "nothing is known of its length before it ran");
    while figure.work(10_000) {}
    let stops = figure.computed_until();
    assert_eq!((figure.event_count(), figure.end()), (limit, machine::Time::s(600)));
    assert!(stops > machine::Time::s(1) && stops < machine::Time::s(9), "{stops}");
    let expected = format!("This run is too large: it stops at {stops} s, after 50000 events.");
    let messages: Vec<_> = figure.warnings().iter().map(|warning| &warning.message).collect();
    assert_eq!(messages, [&expected]);
    figure.seek(figure.end());
    assert_eq!(figure.now(), stops, "the computed part is reachable");
    assert!(number(&figure.report(), "beats") > Some(1_000.0));
    // The limit also applies after a parameter changes, and a small enough run has no warning.
    figure.set_param("n", "8").expect("a size");
    while figure.work(10_000) {}
    assert_eq!((figure.event_count(), figure.warnings().len()), (limit, 1));
    figure.set_param("len", "1s").expect("a length");
    while figure.work(10_000) {}
    assert_eq!((figure.computed_until(), figure.warnings()), (machine::Time::s(1), [].as_slice()));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_step_changes_the_picture_and_can_be_reversed() {
    let mut figure = run("raft=on");
    figure.seek(machine::Time::ms(5_000));
    let mut steps = vec![(figure.now(), picture(&mut figure))];
    for _ in 0..200 {
        figure.step(true);
        steps.push((figure.now(), picture(&mut figure)));
    }
    assert!(steps.windows(2).all(|pair| pair[0].1 != pair[1].1), "every step shows something");
    let span = steps[200].0 - steps[0].0;
    assert!(span > machine::Time::ms(200), "ticks are skipped: {span}");
    for (now, picture_then) in steps.iter().rev().skip(1).take(199) {
        figure.step(false);
        assert_eq!((figure.now(), &picture(&mut figure)), (*now, picture_then));
    }
    figure.seek(machine::Time::ZERO);
    figure.step(false);
    assert_eq!(figure.now(), machine::Time::ZERO);
}

fn picture(figure: &mut Figure) -> Vec<scene::Item> {
    crate::helpers::main_with_views(figure, &["detectors", "cluster", "matrix"]).items
}

#[test]
fn percentiles_out_of_range_are_clamped_with_a_warning() {
    let mut figure = run("loss=0%");
    let set = figure::Action::Set("p50=20us&p99=30s".to_owned());
    let warning = figure.apply_action(&set).expect_err("the median is out of range");
    assert_eq!(warning.key, "p50");
    assert!(warning.message.contains("it was set to 100 \u{b5}s"), "{}", warning.message);
    assert_eq!(figure.param_value("p50").as_deref(), Some("100us"));
    assert_eq!(figure.param_value("p99").as_deref(), Some("30s"));
    let warning = figure.set_param("p99", "50us").expect_err("below the least");
    assert!(warning.message.contains("100"), "{}", warning.message);
    figure.set_param("p50", "20ms").expect_err("p99 is below it");
}

/// The expected values come from the chapter and from Bayes' theorem, with odds of 0.999 p^k to
/// 0.001.
#[test]
fn the_text_alternative_lists_beliefs_and_suspicion_levels() {
    let belief = run("on=all&way=both&loss=10%&show=belief").text_alternative();
    assert_eq!(belief.rows[0], ["0", "99.9 %", "100 %"]);
    assert_eq!(belief.rows[2], ["2", "90.9 %", "6.25 %"]);
    assert_eq!(belief.rows[3][1], "50 %");
    let mut levels = run("loss=100%&way=in");
    levels.seek(machine::Time::s(7));
    let rows = levels.text_alternative().rows;
    assert_eq!(rows.len(), 5 * 4 + 5, "every pair, and one pair per other detector");
    let of =
        |row: &[String]| row[4].split(' ').next().and_then(|number| number.parse::<u32>().ok());
    assert!(
        of(&rows[0]) > Some(100) && rows[0][5] == "suspected, up but partitioned",
        "{:?}",
        rows[0]
    );
    assert!(of(&rows[4]) < Some(100) && rows[4][5] == "trusted, up", "{:?}", rows[4]);
}

#[test]
fn detection_time_is_that_of_the_selected_monitor() {
    let of = |by: u32| report(&format!("loss=0%&crash=8s&p99=8ms&det=phi&by={by}"));
    let single: Vec<f64> = (1..=4).map(|by| number(&of(by), "detect").expect("found")).collect();
    let mean = number(&of(1), "detects").expect("found");
    assert!((single.iter().sum::<f64>() / 4.0 - mean).abs() < 1.0, "{single:?}, {mean}");
    assert!(
        single.iter().any(|value| (value - mean).abs() > 1.0),
        "{single:?} are not of one watcher"
    );
    // If the selected monitoring node has crashed, the next node is used.
    assert_eq!(number(&of(5), "detect"), Some(single[0]));
    assert_eq!(number(&report("loss=0%"), "detect"), None);
}

#[test]
fn a_kind_of_fault_sets_the_individual_settings_and_yields_to_them() {
    let value = |figure: &Figure, id| figure.param_value(id).expect("a parameter");
    let mut figure = run("len=1s&kind=flapping");
    assert_eq!([value(&figure, "flap"), value(&figure, "way")], ["on", "both"]);
    figure.set_param("kind", "degraded").expect("a kind");
    assert_eq!([value(&figure, "flap"), value(&figure, "loss")], ["off", "10%"]);
    figure.set_param("loss", "20%").expect("a share");
    assert_eq!([value(&figure, "kind"), value(&figure, "loss")], ["custom", "20%"]);
    let figure = run("len=1s&kind=full&loss=20%");
    assert_eq!([value(&figure, "kind"), value(&figure, "loss")], ["custom", "20%"]);
}

#[test]
fn a_leader_that_wins_again_is_not_called_a_new_leader() {
    let mut outcomes = [false; 2];
    for seed in 0..8 {
        let mut figure = run(&format!("raft=on&n=3&len=6s&seed={seed}"));
        let mut winners = Vec::new();
        figure.trace(&mut |event| {
            if event.details.iter().any(|fact| fact.kind.id() == "leader") {
                winners.push((event.at, event.process.clone()));
            }
        });
        let [(_, first), (at, second), ..] = &winners[..] else { continue };
        figure.seek(*at);
        let is_same = first == second;
        let expected =
            if is_same { "Raft has re-elected its leader" } else { "Raft has changed its leader" };
        assert_eq!(figure.report().headline.title, expected, "seed {seed}");
        outcomes[usize::from(is_same)] = true;
    }
    assert_eq!(outcomes, [true; 2]);
}

#[test]
fn a_leader_without_a_successor_is_not_reported_as_kept() {
    // C is elected in each of these runs.
    for (events, expected, words) in [
        ("xA@2", VerdictStatus::Holds, "C became leader"),
        ("xA@2,xC@2", VerdictStatus::Violated, "C crashed at 2 s"),
        ("xA@2,xB@2,xC@2,rC@3", VerdictStatus::Violated, "C crashed at 2 s"),
        ("xA@2,oCB@2", VerdictStatus::Violated, "C stepped down"),
    ] {
        let report = report(&format!("raft=on&kind=healthy&n=3&len=5s&ev={events}"));
        assert_eq!(status(&report, "leader"), expected, "{events}");
        assert!(report.headline.sentence.contains(words), "{}", report.headline.sentence);
        assert_eq!(report.headline.title.contains("keeps"), expected == VerdictStatus::Holds);
    }
}

#[test]
fn the_cluster_gives_each_fault_its_own_symbol() {
    let counts = |query: &str| {
        let mut figure = run(&format!("v=1&{query}"));
        figure.seek(machine::Time::s(7));
        ["good", "poor", "dead", "one-way", "cut"]
            .map(|symbol| crate::helpers::labels(&mut figure, "cluster", symbol).len())
    };
    assert_eq!(counts("kind=healthy"), [10, 0, 0, 0, 0]);
    assert_eq!(counts("kind=degraded"), [6, 4, 0, 0, 0]);
    assert_eq!(counts("on=pair&way=both"), [9, 0, 1, 0, 0]);
    assert_eq!(counts("on=pair&way=out"), [9, 0, 0, 1, 0]);
    assert_eq!(counts("kind=full"), [6, 0, 0, 0, 1]);
}
