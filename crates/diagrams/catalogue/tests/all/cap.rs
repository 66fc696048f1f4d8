//! The verdicts and metrics of the CAP diagram for known links.

use crate::helpers::{intervene, metric_text, status};
use crate::lessons;
use catalogue::ENTRIES;
use figure::Entry;
use figure::{Action, Figure, Frame, MarkKind, Report, VerdictStatus};
use machine::Time;
use params::Link;
use proptest::prelude::*;
use sampling::scaled;
use scene::{Point, Rect, Scene, Target};
use scene_checks::Validate;

fn entry() -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == "cap").expect("the diagram")
}

/// Opens a link, and computes and checks its whole run.
fn computed(link: &str) -> Figure {
    let mut figure = entry().open(&Link::parse_stored(link).0);
    finish(&mut figure);
    figure
}

fn finish(figure: &mut Figure) {
    while figure.work(10_000) {}
}

fn report_at(figure: &mut Figure, seconds: f64) -> Report {
    figure.seek(Time::us((seconds * 1e6) as u64));
    figure.report()
}

fn is_completed(report: &Report, task: &str) -> bool {
    report.tasks.iter().find(|(id, _)| *id == task).expect(task).1
}

#[test]
fn an_available_store_answers_on_both_sides_and_violates_linearizability() {
    let mut cap = computed("cap");
    let before = report_at(&mut cap, 0.99);
    assert_eq!(status(&before, "linearizable"), VerdictStatus::Holds);
    let during = report_at(&mut cap, 2.4);
    assert_eq!(status(&during, "linearizable"), VerdictStatus::Violated);
    assert_eq!(status(&during, "available"), VerdictStatus::Holds);
    assert_eq!(metric_text(&during, "availability-smaller"), "100");
    let violated_at = during.verdicts[0].since.expect("the time of the violation");
    assert!(violated_at > Time::s(1) && violated_at < Time::ms(2_400));
    assert!(
        during.verdicts[0].explanation.contains("began after"),
        "{}",
        during.verdicts[0].explanation
    );
    assert!(
        during.marks.iter().any(|mark| mark.kind == MarkKind::Verdict && mark.at == violated_at)
    );
    let healed = report_at(&mut cap, 4.0);
    assert_eq!(status(&healed, "converged"), VerdictStatus::Holds);
    let converged =
        healed.verdicts.iter().find(|verdict| verdict.id == "converged").expect("the verdict");
    let took = converged.since.expect("the time of convergence") - Time::ms(2_500);
    assert_eq!(
        metric_text(&healed, "converge"),
        (took.as_us() + 500).div_euclid(1_000).to_string()
    );
}

#[test]
fn a_consistent_store_refuses_on_the_smaller_side() {
    let mut cap = computed("cap?mode=cp");
    let during = report_at(&mut cap, 2.4);
    assert_eq!(status(&during, "linearizable"), VerdictStatus::Holds);
    assert_eq!(status(&during, "available"), VerdictStatus::Violated);
    assert_eq!(metric_text(&during, "availability-larger"), "100");
    assert_eq!(metric_text(&during, "availability-smaller"), "0");
    assert_eq!(metric_text(&during, "stale"), "0");
    assert_eq!(status(&during, "election-safety"), VerdictStatus::Holds);
}

#[test]
fn without_a_majority_no_side_makes_progress() {
    let mut cap = computed("cap?mode=cp&part=middle&at=1s&for=2s");
    let during = report_at(&mut cap, 2.9);
    assert_eq!(metric_text(&during, "availability-smaller"), "0");
    assert_eq!(status(&during, "linearizable"), VerdictStatus::Holds);
}

#[test]
fn each_task_can_be_completed() {
    let example = lessons::of(entry().id)
        .examples
        .iter()
        .find(|example| example.id == "inversion")
        .expect("the example");
    let inversion = format!("cap?{}", example.query());
    let links = [
        ("stale", "cap?part=none&ev=pDE@0.5"),
        ("refuse", "cap?mode=cp&part=none&ev=pDE@0.7"),
        ("survive", "cap?mode=cp&part=none&ev=xB@1"),
        ("strict", &inversion),
    ];
    for (task, link) in links {
        let report = report_at(&mut computed(link), 10.0);
        assert!(is_completed(&report, task), "{task} by {link}");
    }
    for link in ["cap?part=none", "cap?mode=cp&part=none"] {
        let healthy = report_at(&mut computed(link), 4.0);
        assert!(healthy.tasks.iter().all(|(_, done)| !done), "every task needs a fault: {link}");
    }
}

#[test]
fn disk_loss_breaks_raft_and_the_verdict_names_the_cause() {
    // D and E are partitioned while the other three acknowledge writes and then lose their disks.
    let ev = "pDE@1,xA@1.6,xB@1.6,xC@1.6,wA@1.65,wB@1.65,wC@1.65,h@1.7";
    let report = |seed: u32, ev: &str| {
        let link = format!("cap?mode=cp&part=none&len=5s&rate=20&seed={seed}&ev={ev}");
        report_at(&mut computed(&link), 5.0)
    };
    let (mut lost, mut explanations) = (0, Vec::new());
    for seed in 0..20 {
        let report = report(seed, ev);
        lost += u32::from(status(&report, "no-lost-write") == VerdictStatus::Violated);
        let violation = report.verdicts.iter().find(|verdict| {
            verdict.status == VerdictStatus::Violated && verdict.id == "leader-completeness"
        });
        explanations.extend(violation.map(|verdict| verdict.explanation.clone()));
    }
    assert!(lost >= 10, "acknowledged writes are lost in most runs: {lost}");
    assert!(explanations.iter().any(|why| why.contains("lost its disk")), "{explanations:?}");
    for seed in 0..20 {
        let intact = report(seed, &ev.replace('w', "r"));
        for id in ["no-lost-write", "log-safety", "election-safety"] {
            assert_eq!(status(&intact, id), VerdictStatus::Holds, "with their disks, seed {seed}");
        }
    }
}

#[test]
fn each_proof_example_violates_either_linearizability_or_availability() {
    let verdicts = ["proof-ap", "proof-cp"].map(|id| {
        let example =
            lessons::of(entry().id).examples.iter().find(|example| example.id == id).expect(id);
        let mut cap = computed(&format!("cap?{}", example.query()));
        let end = cap.end();
        assert!(example.steps().iter().all(|step| step.at <= end));
        let report = report_at(&mut cap, 60.0);
        (status(&report, "linearizable"), status(&report, "available"))
    });
    assert_eq!(verdicts[0], (VerdictStatus::Violated, VerdictStatus::Holds));
    // The only read fails, so nothing tests linearizability.
    assert_eq!(verdicts[1], (VerdictStatus::Unknown, VerdictStatus::Violated));
}

#[test]
fn interventions_are_stored_in_the_link_and_replay_identically() {
    let mut cap = computed("cap?v=2&mode=cp&part=none&seed=3");
    cap.seek(Time::ms(1_000));
    cap.apply_action(&intervene("pDE")).expect("a partition");
    finish(&mut cap);
    cap.seek(Time::ms(2_000));
    cap.apply_action(&intervene("h")).expect("a heal");
    cap.apply_action(&intervene("xA")).expect("a crash");
    finish(&mut cap);
    let link = cap.link(true).to_string();
    assert_eq!(link, "cap?v=2&mode=cp&part=none&seed=3&ev=pDE@1,h@2,xA@2&t=2");
    let mut reopened = computed(&link);
    assert_eq!((reopened.hash(), reopened.now()), (cap.hash(), cap.now()));
    cap.remove_intervention(0);
    finish(&mut cap);
    assert_eq!(cap.now(), Time::s(2), "the playhead stays where it was");
    assert_eq!(cap.hash(), computed("cap?v=2&mode=cp&part=none&seed=3&ev=h@2,xA@2").hash());
}

/// The link of a run with many interventions must still fit on one line of a chat.
#[test]
fn a_link_with_eleven_interventions_is_short() {
    let mut cap = computed("cap?v=2");
    let codes = ["ic1-1", "xA", "ic2-0", "rA", "kBC", "mBC", "h", "pAB", "oAB", "zC", "aC"];
    for (index, code) in codes.into_iter().enumerate() {
        // During playback, interventions happen at arbitrary whole milliseconds.
        cap.seek(Time::ms(1_013 + 217 * index as u64));
        cap.apply_action(&intervene(code)).expect(code);
        finish(&mut cap);
    }
    let link = cap.link(false).to_string();
    assert_eq!(link.matches('@').count(), 11);
    assert!(link.len() <= 120, "{} characters: {link}", link.len());
}

#[test]
fn every_menu_action_can_be_applied() {
    for link in ["cap?ev=xB@0.5,zC@0.5&t=1.2", "cap?mode=cp&keys=2&ev=kAB@0.5&t=0.8"] {
        let mut cap = computed(link);
        let scene = crate::helpers::main_with_views(&mut cap, &["instants", "lanes"]);
        let mut targets: Vec<Target> = scene.hits.iter().map(|hit| hit.target.clone()).collect();
        targets.push(Target::default());
        for target in targets {
            let menu = cap.menu(&target);
            let can_be_changed = ["n:", "l:"].iter().any(|kind| target.as_str().starts_with(kind));
            assert!(!menu.is_empty() || !can_be_changed, "{target} offers nothing");
            for item in menu {
                assert!(!item.label.is_empty());
                computed(link).apply_action(&item.action).expect(&item.label);
            }
        }
    }
}

#[test]
fn a_loop_around_two_replicas_partitions_them() {
    let mut scene = Scene::default();
    let mut cap = computed("cap");
    cap.draw(Frame { width: 915.0, height: 472.0, view: 0, zoom: 1.0 }, &mut scene);
    let center_of = |name: &str| {
        let hit =
            scene.hits.iter().find(|hit| hit.target.as_str() == format!("n:{name}")).expect(name);
        hit.rect.center()
    };
    let (d, e) = (center_of("D"), center_of("E"));
    let both = Rect::around(d, 40.0, 40.0).union(Rect::around(e, 40.0, 40.0));
    let (left, top, right, bottom) = (both.x, both.y, both.right(), both.bottom());
    let trail =
        [(left, top), (right, top), (right, bottom), (left, bottom)].map(|(x, y)| Point::new(x, y));
    assert_eq!(cap.gesture_action(&trail), Some(intervene("pDE")));
    assert_eq!(cap.gesture_action(&trail[..1]), None);
}

#[test]
fn consistent_runs_are_linearizable_and_lose_no_acknowledged_write() {
    for seed in 0..60 {
        let part = ["minority", "middle", "leader", "oneway", "bridge", "none"][seed % 6];
        let link = format!(
            "cap?mode=cp&part={part}&loss=3%&dup=2%&jitter=100%&crash=20&keys=2&len=6s&seed={seed}"
        );
        let report = report_at(&mut computed(&link), 6.0);
        for id in ["linearizable", "election-safety", "log-safety", "no-lost-write"] {
            assert_eq!(status(&report, id), VerdictStatus::Holds, "{id}, {link}");
        }
    }
}

#[test]
fn small_quorums_are_not_linearizable_even_without_a_partition() {
    let violated = (0..20).filter(|seed| {
        let link = format!("cap?r=1&w=1&part=none&rate=30&seed={seed}");
        status(&report_at(&mut computed(&link), 4.0), "linearizable") == VerdictStatus::Violated
    });
    assert!(violated.count() > 10);
}

#[test]
fn lowering_a_number_lowers_the_values_that_it_limits_without_a_warning() {
    let mut cap = computed("cap?n=5&copies=5&r=4&w=5&spare=4");
    assert_eq!(cap.set_param("n", "3"), Ok(()));
    assert_eq!(cap.link(false), computed("cap?n=3&copies=3&r=3&w=3&spare=2").link(false));
    assert_eq!(cap.set_param("copies", "2"), Ok(()));
    assert_eq!(cap.link(false), computed("cap?n=3&copies=2&r=2&w=2&spare=2").link(false));
    let warning = cap.set_param("copies", "5").expect_err("more copies than replicas");
    assert_eq!(warning.message, "Replication N is at most the number of replicas: 3 is shown.");
}

#[test]
fn ineffective_link_values_cause_warnings() {
    let warnings = |link: &str| {
        let cap = computed(link);
        cap.warnings().iter().map(|warning| warning.message.clone()).collect::<Vec<_>>()
    };
    assert_eq!(warnings("cap?ev=pDE@0.5,xA@0.6,rA@0.7&t=1"), Vec::<String>::new());
    assert_eq!(warnings("cap?t=99"), ["99 s is after the end of the run: 4 s is shown."]);
    assert_eq!(warnings("cap?ev=xA@99"), ["xA@99 is after the end of the run at 4 s."]);
    assert_eq!(
        warnings("cap?ev=rA@1,d9999999@2"),
        ["rA@1 did nothing then.", "d9999999@2 did nothing then."]
    );
}

#[test]
fn a_repeated_partition_or_heal_is_rejected() {
    let mut cap = computed("cap?part=none&t=1");
    cap.apply_action(&intervene("pDE")).expect("a partition");
    assert!(cap.apply_action(&intervene("pDE")).is_err());
    assert_eq!(cap.link(false).ev, "pDE@1");
    assert!(
        !cap.menu(&Target::default()).iter().any(|item| item.action == intervene("pDE")),
        "the partition is not offered again"
    );
    cap.apply_action(&intervene("h")).expect("healing");
    assert!(cap.apply_action(&intervene("h")).is_err());
}

#[test]
fn network_links_are_hit_along_their_length_and_focusable_from_a_selected_replica() {
    let mut scene = Scene::default();
    let mut cap = computed("cap?part=none&pace=manual&sync=0&t=1");
    let frame = Frame { width: 915.0, height: 472.0, view: 0, zoom: 1.0 };
    cap.draw(frame, &mut scene);
    let links: Vec<_> = scene.hits.iter().filter(|hit| hit.symbol == "link").collect();
    assert_eq!(links.len(), 10);
    for link in &links {
        let (from, to) = link.line.expect("a line");
        for share in [0.3, 0.45, 0.7] {
            let point = from.lerp(to, share);
            assert_eq!(
                scene.hit_test(point, scene::REACH_MOUSE).map(|hit| &hit.target),
                Some(&link.target)
            );
        }
        assert!(!link.focusable);
    }
    cap.apply_action(&Action::ChangeView("pick:A".to_owned())).expect("picking");
    cap.draw(frame, &mut scene);
    let focusable_links = scene.hits.iter().filter(|hit| hit.line.is_some() && hit.focusable);
    assert_eq!(focusable_links.count(), 4, "the links from A to the other four replicas");
}

/// A single replica that keeps siblings loses no write, although a read can return two values.
#[test]
fn one_replica_without_faults_is_linearizable() {
    for seed in 0..12 {
        let link = format!("cap?copies=1&r=1&w=1&part=none&len=10s&seed={seed}");
        let report = report_at(&mut computed(&link), 10.0);
        assert_eq!(status(&report, "linearizable"), VerdictStatus::Holds, "{link}");
        assert_eq!(metric_text(&report, "stale"), "0", "{link}");
    }
}

#[test]
fn last_writer_wins_loses_concurrent_writes_and_siblings_do_not() {
    let report =
        |merge| report_at(&mut computed(&format!("cap?merge={merge}&rate=40&reads=20%")), 4.0);
    assert_eq!(status(&report("lww"), "no-lost-write"), VerdictStatus::Violated);
    assert_eq!(status(&report("siblings"), "no-lost-write"), VerdictStatus::Holds);
}

/// During a partition, c1 writes three times on one side. c2 writes five times on the other side,
/// with later timestamps. All three acknowledged writes of c1 count as lost, not only the last.
#[test]
fn all_acknowledged_writes_that_are_discarded_are_counted() {
    let writes = |client: &str, times: &[&str]| {
        times.iter().map(|time| format!("i{client}-1@{time}")).collect::<Vec<_>>().join(",")
    };
    let (c1_writes, c2_writes) = (["0.6", "0.8", "1"], ["0.61", "0.81", "1.01", "1.2", "1.4"]);
    let link = |merge: &str| {
        let (c1_writes, c2_writes) = (writes("c1", &c1_writes), writes("c2", &c2_writes));
        format!(
            "cap?mode=ap&merge={merge}&pace=manual&clients=2&part=none&sync=0&lat=20ms&len=3s&\
             ev=ic1-1@0.05,pCD@0.4,{c1_writes},{c2_writes},h@1.6"
        )
    };
    let mut cap = computed(&link("lww"));
    assert_eq!(
        metric_text(&report_at(&mut cap, 1.5), "lost"),
        "0",
        "each side still has its own writes"
    );
    let healed = report_at(&mut cap, 3.0);
    assert_eq!(
        (metric_text(&healed, "writes"), metric_text(&healed, "lost")),
        ("9".into(), "3".into())
    );
    let durability =
        healed.verdicts.iter().find(|verdict| verdict.id == "no-lost-write").expect("the verdict");
    assert_eq!(durability.label, "3 acknowledged writes discarded");
    assert_eq!(metric_text(&report_at(&mut computed(&link("siblings")), 3.0), "lost"), "0");
}

/// Availability is about requests that a replica received. (Gilbert & Lynch 2002)
#[test]
fn requests_that_the_network_loses_do_not_count_against_availability() {
    let one_replica = "mode=ap&copies=1&r=1&w=1&clients=1&part=none&len=20s";
    let report = report_at(&mut computed(&format!("cap?{one_replica}&loss=40%")), 20.0);
    let lost: u32 = metric_text(&report, "astray").parse().expect("a count");
    assert!(lost > 5, "{lost} requests were lost");
    assert_eq!(metric_text(&report, "refused"), "0");
    assert_eq!(status(&report, "available"), VerdictStatus::Holds);
    let why = &report
        .verdicts
        .iter()
        .find(|verdict| verdict.id == "available")
        .expect("the verdict")
        .explanation;
    assert!(why.contains(&format!("{lost} more were lost on the way")), "{why}");
    // A replica that has the request and cannot reach the others owes an answer.
    let isolated = report_at(
        &mut computed("cap?mode=ap&part=none&clients=1&sloppy=off&len=4s&ev=pA@0.5"),
        4.0,
    );
    assert_eq!(status(&isolated, "available"), VerdictStatus::Violated);
    assert_eq!(metric_text(&isolated, "astray"), "0");
}

#[test]
fn an_invalid_value_is_rejected_or_clamped_with_a_warning() {
    let mut cap = computed("cap?n=7");
    let hash = cap.hash();
    assert!(cap.set_param("lat", "soon").is_err());
    assert!(cap.set_param("nothing", "1").is_err());
    assert_eq!((cap.param_value("lat").as_deref(), cap.hash()), (Some("20ms"), hash));
    let warning = cap.set_param("r", "9").expect_err("R is at most N");
    assert_eq!(cap.param_value("r").as_deref(), Some("3"), "{}", warning.message);
}

/// In an asynchronous system, a paused process is merely slow. Only a crashed process has failed.
#[test]
fn a_paused_replica_violates_availability_but_a_crashed_replica_does_not() {
    let availability = |ev: &str| {
        let link = format!("cap?mode=ap&part=none&clients=5&len=4s&ev={ev}@0.5");
        let mut cap = computed(&link);
        status(&report_at(&mut cap, 4.0), "available")
    };
    assert_eq!(
        [availability("zA"), availability("xA")],
        [VerdictStatus::Violated, VerdictStatus::Holds]
    );
}

/// The event log of a long interval is limited, because nobody would read all of it.
#[test]
fn a_long_run_logs_only_its_last_events() {
    let mut cap = computed("cap?mode=ap&part=none&lat=2ms&rate=1000&clients=20&len=2s");
    let end = cap.end();
    cap.seek(end);
    let lines = cap.take_log_lines();
    assert!((1_000..=2_100).contains(&lines.len()), "{}", lines.len());
    // Only the rarer, major events are logged further back.
    assert!(lines.iter().filter(|line| line.minor).all(|line| line.at > Time::s(1)));
}

#[test]
fn a_far_moment_of_a_large_run_does_not_hang_the_page() {
    let link = "cap?mode=cp&n=101&clients=20&rate=10000&len=3600s&t=3600";
    let mut cap = entry().open(&Link::parse_stored(link).0);
    assert!(cap.now() < Time::s(3_600), "the moment is not computed at once");
    assert!(cap.work(100));
}

#[test]
fn a_request_that_has_just_begun_stays_inside_a_narrow_picture() {
    let link = "cap?mode=ap&n=92&clients=15&part=minority&at=200ms&for=300ms&shape=fixed\
                &loss=14%&len=1s&seed=43&t=0.6";
    let mut scene = Scene::default();
    computed(link).draw(Frame { width: 280.0, height: 992.5, view: 0, zoom: 1.0 }, &mut scene);
    assert_eq!(scene.validate(), Ok(()));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(scaled(150)))]

    /// Any link opens, draws and reports, and the figure's own link reproduces the run.
    #[test]
    #[ignore = "slow: cargo xtask test"]
    fn any_link_opens(
        n in 0u32..130, clients in 0u32..30, mode in 0usize..2, part in 0usize..6,
        shape in 0usize..4, loss in 0u32..110, ev in "[xrwzapokmhdleic@.,0-9A-E]{0,40}", seed in 0u32..99,
        view in 0usize..4, width in 280f32..3840.0, height in 175f32..2160.0,
    ) {
        let mode = ["cp", "ap"][mode];
        let part = ["none", "minority", "middle", "leader", "oneway", "bridge"][part];
        let shape = ["fixed", "uniform", "exp", "lognormal"][shape];
        let link = format!("cap?mode={mode}&n={n}&clients={clients}&part={part}&at=200ms&for=300ms&shape={shape}&loss={loss}%&len=1s&seed={seed}&ev={ev}&t=0.6");
        let mut cap = computed(&link);
        let mut scene = Scene::default();
        cap.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
        prop_assert_eq!(scene.validate(), Ok(()));
        cap.step(true);
        cap.step(false);
        prop_assert!(!cap.report().verdicts.is_empty() && !cap.text_alternative().rows.is_empty());
        cap.take_log_lines();
        let hash = cap.hash();
        prop_assert_eq!(computed(&cap.link(false).to_string()).hash(), hash);
    }
}

#[test]
fn an_operation_highlights_its_messages_and_they_describe_their_payload() {
    let mut cap =
        computed("cap?mode=ap&pace=manual&clients=1&part=none&sync=0&ev=ic1-1@0.05&t=0.051");
    let scene = |cap: &mut Figure| crate::helpers::main_with_views(cap, &["lanes"]);
    let plain_items = scene(&mut cap).items.len();
    cap.set_highlights(vec![Target::parse("o:0")]);
    let highlighted = scene(&mut cap);
    let request = highlighted.hits.iter().find(|hit| hit.symbol == "write").expect("the request");
    assert!(
        highlighted.items.len() >= plain_items + 6,
        "the bar, and the message in cluster and lanes"
    );
    let description = cap.describe(&request.target).expect("a message");
    assert!(
        description.starts_with("c1 to A, #") && description.contains(": w x=1. Sent 0.050 s"),
        "{description}"
    );
    let description = cap.describe(&Target::parse("o:0")).expect("an operation");
    assert_eq!(description, "c1 writes x=1: waiting since 0.050 s.");
}

#[test]
fn a_step_logs_the_delivered_message() {
    let mut cap =
        computed("cap?mode=ap&pace=manual&clients=1&part=none&sync=0&ev=ic1-1@0.05&t=0.051");
    cap.take_log_lines();
    cap.step(true);
    let lines: Vec<String> = cap.take_log_lines().into_iter().map(|line| line.text).collect();
    assert_eq!(lines, ["A receives w x=1 from Client 1"]);
}

#[test]
fn simultaneous_deliveries_take_one_step_each() {
    let mut cap = computed(
        "cap?mode=ap&pace=manual&clients=2&part=none&sync=0&shape=fixed&ev=ic1-1@0.05,ic2-2@0.05&t=0.051",
    );
    cap.take_log_lines();
    let mut steps = Vec::new();
    for _ in 0..2 {
        cap.step(true);
        steps.push((
            cap.now(),
            cap.take_log_lines().into_iter().map(|line| line.text).collect::<Vec<_>>(),
        ));
    }
    let [(first_time, first_log), (second_time, second_log)] = steps.try_into().expect("two steps");
    assert_eq!(first_time, second_time, "the messages arrive simultaneously");
    assert_eq!([first_log.len(), second_log.len()], [1, 1]);
    assert!(
        first_log[0].contains(" from Client ") && first_log != second_log,
        "{first_log:?} {second_log:?}"
    );
}

#[test]
fn the_logged_value_of_a_sibling_read_matches_the_history() {
    let mut cap = computed("cap");
    cap.seek(cap.end());
    let sibling_reads =
        cap.take_log_lines().into_iter().filter(|line| line.text.contains("conflicting values;"));
    let history = cap.history();
    let mut count = 0;
    for line in sibling_reads {
        let value = line.text.split(" by ").nth(1).and_then(|rest| rest.split(',').next());
        let value = value.and_then(|value| value.parse().ok());
        let mut events = history.iter().filter(|event| event.at == line.at);
        assert!(value.is_some() && events.any(|event| event.value == value), "{line:?}");
        count += 1;
    }
    assert!(count > 0, "no read of siblings in the default run");
}
