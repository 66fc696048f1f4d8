//! The metrics and actions of the `latency` diagram for known links.

use crate::agreeing_texts::{caption, picture};
use crate::helpers::opening;
use catalogue::ENTRIES;
use figure::Entry;
use figure::{Figure, Metric, Report, Verdict, VerdictStatus};
use machine::Time;
use params::Link;
use scene::Target;

fn entry() -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == "latency").expect("the diagram")
}

/// Returns the report at the end of a link's run, after its auxiliary runs.
fn report(query: &str) -> Report {
    let mut figure = entry().open(&Link::parse_stored(&format!("latency?{query}")).0);
    finish(&mut figure);
    figure.report()
}

fn finish(figure: &mut Figure) {
    while figure.work(10_000) || figure.work_auxiliary(10_000) {}
    figure.seek(figure.end());
}

fn completed_tasks(query: &str) -> Vec<&'static str> {
    report(query).tasks.into_iter().filter_map(|(task, done)| done.then_some(task)).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_task_needs_its_own_settings() {
    assert_eq!(completed_tasks(""), [""; 0], "no task is completed at first");
    assert_eq!(completed_tasks("level=lease&from=iad"), ["near"]);
    assert_eq!(completed_tasks("level=ryw&move=on"), ["moving"]);
    assert_eq!(completed_tasks("in=dub.sin.tyo&lead=sin&from=sin"), ["halve"]);
    assert_eq!(completed_tasks("lead=sin"), ["beat"], "no replica was moved");
    assert_eq!(completed_tasks("in=dub.lon.iad&from=dub"), [""; 0], "another client");
    // Neither another leader nor a quorum protocol beats the message delays.
    for query in [
        "lead=dub",
        "level=abd",
        "level=epaxos",
        "level=log&ev=xA@2",
        "level=lease&ev=xA@2",
        "level=index&in=sin.tyo.syd",
    ] {
        assert!(!completed_tasks(query).contains(&"beat"), "{query}");
    }
}

/// Selecting a row runs that row's store. Transactions have only auxiliary runs.
#[test]
fn a_store_row_can_be_selected_but_a_transaction_row_cannot() {
    let mut figure = entry().open(&Link::parse_stored("latency?level=abd").0);
    let first_action = |figure: &Figure, target: &str| {
        figure.menu(&Target::parse(target)).into_iter().map(|item| item.action).next()
    };
    assert_eq!(first_action(&figure, "way:txn-write"), None, "a transaction is not a store");
    let leader = first_action(&figure, "way:leader").expect("a store with a leader");
    figure.apply_action(&leader).expect("a choice");
    let values = ["level", "ack"].map(|id| figure.param_value(id).expect("a parameter"));
    assert_eq!(values, ["index", "leader"]);
    let register = first_action(&figure, "way:abd").expect("the register");
    figure.apply_action(&register).expect("a choice");
    assert_eq!(figure.param_value("level").as_deref(), Some("abd"));
}

/// Only transactions use the bound on clock error.
#[test]
fn clock_uncertainty_does_not_change_the_main_run() {
    let mut figure = entry().open(&Link::parse_stored("latency").0);
    finish(&mut figure);
    let (before, hash) = (figure.text_alternative().rows, figure.hash());
    figure.set_param("eps", "200ms").expect("a duration");
    assert!(!figure.work(1), "the run is the same");
    finish(&mut figure);
    let after = figure.text_alternative().rows;
    assert_eq!(figure.hash(), hash);
    let changed = before.iter().zip(&after).filter(|(before, after)| before != after);
    let changed: Vec<&str> = changed.map(|(before, _)| before[0].as_str()).collect();
    // Reads change too, because they wait for conflicting writes.
    let rows = ["read, strictly serializable read", "write, strictly serializable write"];
    assert_eq!(changed, rows);
    figure.set_param("lead", "sin").expect("a region");
    finish(&mut figure);
    assert_ne!(figure.hash(), hash, "another leader, another run");
}

/// The link corpus does not cover auxiliary runs. These values are from release 0.1.0.
#[test]
#[ignore = "slow: cargo xtask test"]
fn simultaneous_transactions_start_in_their_published_order() {
    let report = report("level=primary&jitter=8.7%&eps=6.266ms&rate=3.416&seed=61515");
    let text = |id| report.metrics.iter().find(|metric| metric.id == id).expect(id).text();
    assert_eq!([text("txn-read"), text("txn-write")], ["300.0", "365.8"]);
}

/// Opens a link at the end of its main run, without the auxiliary runs.
fn run(link: &str) -> Figure {
    let link = Link::parse_stored(link).0;
    let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram).expect("a diagram");
    let mut figure = entry.open(&link);
    while figure.work(10_000) {}
    figure.seek(figure.end());
    assert_eq!(figure.warnings(), [], "{link}");
    figure
}

fn metric<'a>(report: &'a Report, id: &str) -> &'a Metric {
    report.metrics.iter().find(|metric| metric.id == id).expect(id)
}

fn verdict<'a>(report: &'a Report, id: &str) -> &'a Verdict {
    report.verdicts.iter().find(|verdict| verdict.id == id).expect(id)
}

/// Returns the number of commands that EPaxos committed on the fast path and on the slow path.
fn paths(figure: &mut Figure) -> [usize; 2] {
    let lines = figure.take_log_lines();
    ["fast path", "slow path"]
        .map(|path| lines.iter().filter(|line| line.text.contains(path)).count())
}

#[test]
fn epaxos_takes_one_round_trip_to_a_fast_quorum_without_conflicts() {
    // The client is in Singapore. Its fast quorum is 2 of 3, 3 of 5 and 5 of 7 replicas.
    for (regions, client) in
        [("iad.dub.sin", 3), ("iad.dub.tyo.syd.sin", 5), ("iad.dub.tyo.syd.fra.sea.sin", 7)]
    {
        let requests = format!("ic{client}-1@1,ic{client}-0@2");
        let mut figure =
            run(&format!("latency?level=epaxos&in={regions}&pace=manual&len=3s&ev={requests}"));
        let report = figure.report();
        let times = ["read", "write", "read-form", "write-form"];
        let times = times.map(|id| metric(&report, id).text());
        assert!(times.iter().all(|time| *time == times[0]), "{regions}: {times:?}");
        assert_eq!(paths(&mut figure), [2, 0], "{regions}");
    }
    let write = |level: &str| {
        let link = format!("latency?level={level}&pace=manual&len=3s&ev=ic3-1@1");
        metric(&run(&link).report(), "write").text()
    };
    assert_eq!([write("epaxos"), write("index")], ["166.5", "295.0"]);
}

#[test]
fn only_conflicting_commands_take_the_slow_path_of_epaxos() {
    // Virginia's command reaches Dublin before the command from Singapore does.
    for (requests, id, latency, expected) in [
        ("ic1-1@1,ic3-1@1", "write", "332.0", [1, 1]),
        ("ic1-1@1,ic3-0@1", "read", "332.0", [1, 1]),
        ("ic1-0@1,ic3-0@1", "read", "166.5", [2, 0]),
    ] {
        let mut figure = run(&format!("latency?level=epaxos&pace=manual&len=3s&ev={requests}"));
        assert_eq!(metric(&figure.report(), id).text(), latency, "{requests}");
        assert_eq!(paths(&mut figure), expected, "{requests}");
    }
}

#[test]
fn epaxos_is_linearizable_and_keeps_its_writes_under_faults() {
    for seed in 0..4 {
        for faults in [
            "jitter=50%",
            "part=minority&jitter=20%",
            "part=bridge&in=iad.dub.tyo.syd.sin&move=on",
            "in=iad.dub.lon.fra&keys=2&ev=xA@3,rA@6,zB@7,aB@9",
            "net=continents&ev=xA@2,xB@2.1,rA@8",
        ] {
            let link = format!("latency?level=epaxos&seed={seed}&{faults}");
            let report = run(&link).report();
            for id in ["linearizable", "no-lost-write"] {
                assert_eq!(verdict(&report, id).status, VerdictStatus::Holds, "{link}: {id}");
            }
            for id in ["reads", "writes"] {
                let answered: u32 = metric(&report, id).text().parse().expect("a count");
                assert!(answered >= 10, "{link}: {answered} {id}");
            }
        }
    }
}

#[test]
fn epaxos_loses_a_write_only_with_the_last_disk_that_holds_it() {
    let durability = |wipes: &str| {
        let link = format!("latency?level=epaxos&pace=manual&len=3s&ev=ic3-1@1,{wipes},ic1-0@2.5");
        verdict(&run(&link).report(), "no-lost-write").status
    };
    assert_eq!(durability("xA@2,xB@2,xC@2,wA@2.1,wB@2.1"), VerdictStatus::Holds);
    assert_eq!(durability("xA@2,xB@2,xC@2,wA@2.1,wB@2.1,wC@2.1"), VerdictStatus::Violated);
}

#[test]
fn newer_metrics_follow_those_of_earlier_releases() {
    let report = run("latency?pace=manual&len=2s").report();
    let ids: Vec<&str> = report.metrics.iter().map(|metric| metric.id).collect();
    assert!(
        ids.ends_with(&["txn-write", "epaxos", "epaxos-write", "sequential", "local-write"]),
        "{ids:?}"
    );
}

/// Changes the placement in several ways, and checks that the interventions remain.
fn assert_placement_keeps_interventions(diagram: &str) {
    let events = "ic1-1@1,ic2-0@1.1,xB@1.5";
    for (id, value) in
        [("net", "continents"), ("in", "iad.dub.sin.tyo"), ("lead", "dub"), ("from", "dub")]
    {
        let mut figure = run(&format!("{diagram}?net=planet&ev={events}"));
        let before = figure.link(false).to_string();
        figure.set_param(id, value).expect("a valid value");
        let link = figure.link(false);
        assert_ne!(link.to_string(), before, "{diagram}: {id} has changed");
        assert_eq!(link.ev, events, "{diagram}: {id}={value}");
        assert_eq!(figure.hash(), run(&link.to_string()).hash(), "{link}");
    }
}

#[test]
fn a_new_placement_keeps_the_interventions() {
    assert_placement_keeps_interventions("latency");
    let mut figure = run("latency?pace=manual&len=3s&ev=ic1-1@1,ic3-0@1.1");
    let warning = figure.set_param("in", "iad.dub").expect_err("one request is dropped");
    assert_eq!(warning.key, "ev");
    assert_eq!(figure.link(false).ev, "ic1-1@1", "the third client no longer exists");
}

#[test]
fn a_new_placement_keeps_the_interventions_in_the_other_diagrams_with_regions() {
    assert_placement_keeps_interventions("pacelc");
    assert_placement_keeps_interventions("frontier");
}

#[test]
fn weak_levels_attribute_slow_and_failed_writes_to_raft() {
    for (level, is_weak) in
        [("eventual", true), ("monotonic", true), ("ryw", true), ("causal", true), ("log", false)]
    {
        let link = format!("latency?level={level}&part=minority&pace=manual&len=6s");
        let report = run(&format!("{link}&ev=ic3-1@2,ic3-1@3.2")).report();
        let (write, available) = (metric(&report, "write"), verdict(&report, "available"));
        assert_eq!(write.text(), "295.0", "{level}");
        assert_eq!(available.status, VerdictStatus::Violated, "{level}");
        assert_eq!(
            [write.note.contains("Raft"), available.explanation.contains("Raft")],
            [is_weak; 2]
        );
    }
}

#[test]
fn the_promise_of_a_level_waits_for_the_first_read() {
    let mut figure = run("latency?level=causal&pace=manual&len=3s&ev=ic1-1@1,ic3-0@2");
    assert!(!verdict(&figure.report(), "promise").waiting);
    figure.seek(figure.end() / 2);
    assert!(verdict(&figure.report(), "promise").waiting, "only the write has returned");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn commit_wait_adds_latency_only_if_it_outlasts_replication() {
    let write = |eps| metric(&report(&format!("eps={eps}&len=2s")), "txn-write").text();
    assert_eq!([write("0"), write("4ms")], ["364.0", "364.0"]);
    assert!(write("200ms").parse::<f64>().expect("a number") > 600.0);
}

#[test]
fn the_latency_slider_scales_the_run_and_its_closed_form_but_not_light() {
    let report = run("latency?scale=200&len=6s").report();
    let texts = ["read", "read-form", "light"].map(|id| metric(&report, id).text());
    assert_eq!(texts, ["590.0", "590.0", "152.2"]);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn work_items_give_the_same_results_and_late_results_are_ignored() {
    let mut live = run("latency?jitter=10%");
    finish(&mut live);
    let mut worker = run("latency?jitter=10%&level=causal&loss=20%&crash=30");
    let items = worker.work_items().expect("work items");
    let pending = items.next_pending(usize::MAX);
    let results = items.run(&pending);
    let table = |link: &str| {
        let mut figure = run(link);
        figure.work_items().expect("work items").add_results(&results);
        figure.text_alternative().rows
    };
    assert_eq!(table("latency?jitter=10%"), live.text_alternative().rows);
    assert_eq!(table("latency?jitter=10%").len(), 21);
    assert!(table("latency?jitter=10%&scale=200").is_empty());
}

#[test]
fn a_level_has_no_latency_if_most_of_its_reads_fail() {
    let short = crate::helpers::run("latency?loss=50%").report();
    assert_eq!(short.headline.title, "Too few data");
    let report = crate::helpers::run("latency?loss=50%&len=60s").report();
    assert!(report.headline.sentence.contains("no median latency"), "{:?}", report.headline);
    assert!(report.metrics.iter().any(|metric| metric.id == "read" && metric.amount.is_none()));
}

#[test]
fn the_result_mentions_that_eventual_reads_see_uncommitted_writes() {
    for (level, is_mentioned) in [("eventual", true), ("causal", false)] {
        let report = crate::helpers::run(&format!("latency?level={level}")).report();
        assert_eq!(report.headline.sentence.contains("uncommitted"), is_mentioned, "{level}");
    }
}

#[test]
fn the_sampled_read_takes_its_round_trips_at_every_latency() {
    for scale in [25, 100, 200] {
        let link = format!("latency?scale={scale}");
        let report = crate::helpers::run(&link).report();
        let mut metrics = report.metrics.iter().filter(|metric| metric.id == "read-form");
        let expected = metrics.find_map(|metric| metric.amount).expect("a closed form").get();
        let sampled = crate::slider_helpers::means(&link)[0];
        assert!((0.9..1.2).contains(&(sampled / expected)), "{scale}: {sampled} and {expected}");
    }
}

#[test]
fn the_labels_of_a_race_agree_with_each_other() {
    let count = |query: &str, fragment: &str| {
        let script = "pace=manual&values=ordered&len=3s&ev=ic1-1@0.6,ic1-1@1,ic3-0@1.1";
        let mut figure =
            crate::helpers::run(&format!("latency?{query}&panes=stage,levels&{script}"));
        let texts = crate::first_screen::main_texts(&mut figure);
        texts.iter().filter(|text| text.contains(fragment)).count()
    };
    assert_eq!(count("level=index", "had x = 1 when read"), 1, "Singapore has caught up");
    assert_eq!(count("level=index", "= 1 + 225 + 69"), 1, "the read takes 295 ms");
    assert_eq!(count("level=index", "~"), 0, "every row has measured the script's read");
    let mut unread =
        crate::helpers::run("latency?level=index&pace=manual&len=3s&panes=levels&ev=ic1-1@0.6");
    let texts = crate::first_screen::main_texts(&mut unread);
    assert_eq!(texts.iter().filter(|text| text.contains("~ marks a prediction")).count(), 1);
    assert_eq!(count("level=epaxos", "2 × 166"), 1, "the read takes 332 ms");
    assert_eq!(count("level=bounded&refuse=on", "refused"), 2, "the stopwatch and the client");
}

#[test]
fn the_target_sorts_the_levels_without_changing_the_run() {
    let mut figure = run("latency?len=3s&panes=levels");
    finish(&mut figure);
    let (hash, report) = (figure.hash(), figure.report());
    assert_eq!(run("latency?len=3s&sla=200ms").hash(), hash);
    for (target, fast_levels) in [("0", 0), ("100ms", 2), ("200ms", 3), ("295ms", 5)] {
        figure.set_param("sla", target).expect("a duration");
        assert!(!figure.work(1) && !figure.work_auxiliary(1), "{target}: nothing runs again");
        assert_eq!((figure.hash(), &figure.report().metrics), (hash, &report.metrics));
        let hits = crate::first_screen::draw(&mut figure, 0, (902.0, 460.0)).hits;
        let meeting = hits.iter().filter(|hit| hit.label.contains("meets the target"));
        assert_eq!(meeting.count(), fast_levels, "{target}");
        assert_eq!(hits.iter().any(|hit| hit.target.as_str() == "floor"), target == "0");
    }
}

/// Opens the page's start with the bars of the levels below the map, and with a latency target.
pub fn start_with_levels() -> Figure {
    let link = Link::parse("latency?sla=200ms&panes=stage,levels").0;
    let mut figure = entry().open(&link);
    while figure.work(10_000) {}
    figure.seek(Time::ms(1_500));
    figure
}

#[test]
fn the_page_opens_on_two_reads_without_the_other_levels() {
    let texts = picture(&mut opening("latency"), "curve");
    assert!(texts.contains("Local read") && texts.contains("Your linearizable read"), "{texts}");
    assert!(!texts.contains("Causal") && !texts.contains("Target"), "{texts}");
}

#[test]
fn dragging_the_target_changes_it() {
    let mut figure = start_with_levels();
    let hits = crate::first_screen::draw(&mut figure, 0, (902.0, 460.0)).hits;
    let grip = hits.iter().find(|hit| hit.symbol == "sla").expect("the target").rect.center();
    let dragged = |dx| figure.gesture_action(&[grip, grip.offset(dx, 0.0)]);
    let set = |query: &str| Some(figure::Action::Set(query.to_owned()));
    assert_eq!([dragged(0.0), dragged(-900.0)], [set("sla=200ms"), set("sla=1ms")]);
    assert_ne!(dragged(40.0), dragged(0.0));
}

#[test]
fn the_sequential_level_reads_locally_and_waits_to_write() {
    let report = run("latency?level=sequential").report();
    assert_eq!(["read", "write"].map(|id| metric(&report, id).text()), ["1.0", "295.0"]);
    let statuses = ["promise", "linearizable"].map(|id| verdict(&report, id).status);
    assert_eq!(statuses, [VerdictStatus::Holds, VerdictStatus::Violated]);
}

#[test]
fn a_script_without_a_read_reports_its_last_write() {
    let title = |ev| report(&format!("pace=manual&len=4s&ev={ev}")).headline.title;
    assert_eq!(title("ic3-1@1"), "Your write takes 295 ms");
    assert_eq!(title("ic3-1@1,pC@1.4,ic3-1@1.5"), "Your write fails");
    assert_eq!(title("ic1-1@1"), "Too few data", "the write is another client's");
}

#[test]
fn only_a_session_guarantee_has_a_session_read() {
    for (level, name) in [
        ("eventual", "local"),
        ("monotonic", "session"),
        ("ryw", "session"),
        ("prefix", "prefix"),
        ("causal", "causal"),
        ("sequential", "sequential"),
        ("snapshot", "snapshot"),
        ("bounded", "bounded"),
        ("primary", "leader"),
        ("lease", "linearizable"),
        ("index", "linearizable"),
        ("log", "linearizable"),
        ("abd", "linearizable"),
        ("epaxos", "linearizable"),
    ] {
        let figure = run(&format!("latency?level={level}&pace=manual&len=3s&ev=ic3-0@1.1"));
        let narration = figure.narration();
        let start = &narration.cue_at(Time::ms(1_100)).expect("a cue").text;
        assert_eq!(*start, format!("You start a {name} read."), "{level}");
    }
}

#[test]
fn a_read_that_finds_no_value_says_so() {
    let figure = run("latency?level=lease&pace=manual&len=3s&ev=ic3-0@1.1");
    assert!(caption(&figure).ends_with("and finds no value."), "{}", caption(&figure));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_wait_of_one_read_is_not_called_a_median() {
    let mut figure = start_with_levels();
    finish(&mut figure);
    let one = picture(&mut figure, "curve");
    assert!(one.contains("Wait of one read") && !one.contains("Median"), "{one}");
    let many = picture(&mut figure, "costs");
    assert!(many.contains("Median of many") && many.contains("varies from read to read"), "{many}");
}
