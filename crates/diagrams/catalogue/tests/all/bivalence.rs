//! The `bivalence` diagram, in which a reader schedules the messages.

use crate::first_screen::{SIZES, draw};
use crate::helpers::{intervene, metric_text, status};
use crate::lessons;
use figure::Figure;
use figure::{Action, Entry, Report, VerdictStatus};
use machine::Time;
use params::Link;
use scene::{Item, Target};
use scene_checks::Validate;

/// Returns the log lines of the deliveries since the last call, without those of verdict changes.
fn deliveries(figure: &mut Figure) -> Vec<String> {
    let lines = figure.take_log_lines().into_iter().map(|line| line.text);
    lines.filter(|line| !line.starts_with("decided")).collect()
}

fn entry() -> &'static Entry {
    catalogue::ENTRIES.iter().find(|entry| entry.id == "bivalence").expect("the diagram")
}

fn computed(link: &str) -> Figure {
    let mut figure = entry().open(&Link::parse_stored(link).0);
    while figure.work(10_000) || figure.work_auxiliary(10_000) {}
    figure
}

fn final_report(link: &str) -> Report {
    let mut figure = computed(link);
    let end = figure.end();
    figure.seek(end);
    figure.report()
}

fn is_completed(report: &Report, task: &str) -> bool {
    report.tasks.iter().find(|(id, _)| *id == task).expect(task).1
}

/// Returns the intervention code and the label of each event that is deliverable at the playhead.
fn pending_events(figure: &mut Figure) -> Vec<(String, String)> {
    figure.set_panes("summary").expect("the tree");
    let scene = draw(figure, 0, (915.0, 472.0));
    figure.set_panes("").expect("the default picture");
    assert_eq!(scene.validate(), Ok(()));
    let events = scene.hits.iter().filter(|hit| hit.target.as_str().starts_with("e:"));
    events.map(|hit| (hit.target.as_str()[2..].to_owned(), hit.label.clone())).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_adversary_fairly_prevents_a_decision_for_thousands_of_deliveries() {
    for inputs in ["110", "101", "011"] {
        let report = final_report(&format!("bivalence?inputs={inputs}&len=2000"));
        assert_eq!(metric_text(&report, "undecided"), "2000", "{inputs}");
        assert_eq!(metric_text(&report, "bivalent"), "2000", "{inputs}");
        assert_eq!(status(&report, "fair"), VerdictStatus::Holds, "{inputs}");
        let mut figure = computed(&format!("bivalence?inputs={inputs}&len=2000"));
        for step in (1..2_000).step_by(37) {
            figure.seek(Time::s(step));
            assert_eq!(
                status(&figure.report(), "fair"),
                VerdictStatus::Holds,
                "{inputs} at {step}"
            );
        }
    }
}

#[test]
fn staying_bivalent_for_twelve_deliveries_completes_the_task() {
    let mut figure = computed("bivalence?player=hand");
    assert_eq!(figure.end(), Time::ZERO, "it is the reader's turn");
    for step in 1..=12 {
        assert!(!is_completed(&figure.report(), "twelve"));
        let events = pending_events(&mut figure);
        let bivalent =
            events.iter().find(|(_, label)| label.ends_with("both decisions stay possible"));
        let (code, label) = bivalent.expect("an event that preserves bivalence");
        let item = &figure.menu(&Target::parse(&format!("e:{code}")))[0];
        assert_eq!((&item.action, item.direct), (&intervene(code), true), "{label}");
        figure.apply_action(&intervene(code)).expect(label);
        assert_eq!(figure.now(), Time::s(step));
    }
    assert!(is_completed(&figure.report(), "twelve"));
    assert_eq!(status(&figure.report(), "decided"), VerdictStatus::Unknown);
    let link = figure.link(true).to_string();
    assert_eq!(computed(&link).hash(), figure.hash(), "{link}");
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn a_random_coin_or_a_random_scheduler_leads_to_a_decision() {
    let undecided = |query: &str| {
        let is_undecided = |seed: &u32| {
            let report = final_report(&format!("bivalence?{query}&len=200&seed={seed}"));
            status(&report, "decided") == VerdictStatus::Unknown
        };
        (0..20).filter(is_undecided).count()
    };
    assert_eq!(undecided("coin=common"), 0);
    assert_eq!(undecided("coin=local"), 0);
    assert_eq!(undecided("player=chance"), 0);
    assert_eq!(undecided("coin=parity&inputs=100"), 20);
}

#[test]
fn each_naive_protocol_violates_one_property() {
    let example_report = |id: &str| {
        let example =
            lessons::of(entry().id).examples.iter().find(|example| example.id == id).expect(id);
        final_report(&format!("bivalence?{}", example.query()))
    };
    assert_eq!(status(&example_report("wait-all"), "decided"), VerdictStatus::Violated);
    assert_eq!(status(&example_report("wait-one"), "agreement"), VerdictStatus::Violated);
    assert!(is_completed(&example_report("wait-one"), "beat"));
    assert_eq!(status(&example_report("always-zero"), "validity"), VerdictStatus::Violated);
    assert_eq!(status(&example_report("chance"), "decided"), VerdictStatus::Holds);
}

#[test]
fn the_shortest_path_to_a_decision_completes_the_task_only_if_played_manually() {
    let mut figure = computed("bivalence?player=hand");
    figure.apply_action(&intervene("d1")).expect("1 can be decided");
    let end = figure.end();
    figure.seek(end);
    let report = figure.report();
    assert_eq!(status(&report, "decided"), VerdictStatus::Holds);
    assert!(!is_completed(&report, "shortest"), "the path was played automatically");
    assert!(figure.apply_action(&intervene("d0")).is_err(), "the run has ended");

    let path = deliveries(&mut figure);
    let mut manual = computed("bivalence?player=hand");
    for delivery in &path {
        assert!(!is_completed(&manual.report(), "shortest"));
        let events = pending_events(&mut manual);
        let matches_delivery =
            |label: &str| label.split(": ").next().is_some_and(|name| delivery.contains(name));
        let (code, _) = events.iter().find(|(_, label)| matches_delivery(label)).expect(delivery);
        manual.apply_action(&intervene(code)).expect(delivery);
    }
    assert!(is_completed(&manual.report(), "shortest"), "{path:?}");
}

/// The strategy stays bivalent and prefers the process that has waited longest. It reaches a cycle.
#[test]
fn a_reader_can_find_a_fair_infinite_run() {
    let mut figure = computed("bivalence?player=hand");
    let mut last_step_of = [0; 3];
    let mut step = 0;
    while !is_completed(&figure.report(), "endless") {
        let mut bivalent = pending_events(&mut figure);
        bivalent.retain(|(_, label)| label.ends_with("both decisions stay possible"));
        let receiver = |label: &str| usize::from(label.as_bytes()[1] - b'1');
        bivalent.sort_by_key(|(_, label)| last_step_of[receiver(label)]);
        let (code, label) = &bivalent[0];
        step += 1;
        last_step_of[receiver(label)] = step;
        assert!(step < 100, "{label}");
        figure.apply_action(&intervene(code)).expect(label);
    }
    assert!(step >= 6 && last_step_of.iter().all(|last_step| *last_step > 0), "{last_step_of:?}");
}

#[test]
fn delaying_a_deciding_message_completes_the_task() {
    let mut figure = computed("bivalence?player=hand");
    while !is_completed(&figure.report(), "wait") {
        assert!(figure.now() < Time::s(30));
        let events = pending_events(&mut figure);
        let stays_bivalent = |label: &str| label.ends_with("both decisions stay possible");
        let deciding_receiver =
            events.iter().find(|(_, label)| !stays_bivalent(label)).map(|(_, label)| &label[..2]);
        // Lemma 3: the receiver of a message that would fix the outcome receives another one first.
        let is_preferred = |label: &str| {
            stays_bivalent(label)
                && deciding_receiver.is_none_or(|receiver| label.starts_with(receiver))
        };
        let chosen = events.iter().find(|(_, label)| is_preferred(label));
        let chosen = chosen.or_else(|| events.iter().find(|(_, label)| stays_bivalent(label)));
        let (code, label) = chosen.expect("an event that preserves bivalence");
        figure.apply_action(&intervene(code)).expect(label);
    }
    assert_eq!(status(&figure.report(), "decided"), VerdictStatus::Unknown);
}

#[test]
fn a_run_stops_with_a_warning_at_an_impossible_delivery() {
    let mut figure = computed("bivalence?player=hand&ev=12@0,12@1,21@2");
    assert_eq!(figure.end(), Time::s(1));
    let warnings: Vec<_> =
        figure.warnings().iter().map(|warning| warning.message.clone()).collect();
    assert_eq!(warnings.len(), 1, "{warnings:?}");
    assert!(warnings[0].contains("delivery 1"), "{warnings:?}");
    assert!(computed("bivalence?ev=zz@1,12@x").warnings().len() == 2);
    assert!(!pending_events(&mut figure).is_empty());
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_protocol_draws_in_every_view_at_every_step() {
    let queries = [
        "",
        "?clocks=on",
        "?coin=common",
        "?protocol=wait-all&crashed=p3",
        "?protocol=wait-one",
        "?protocol=chandra-toueg",
    ];
    for link in queries
        .map(|query| format!("bivalence{query}"))
        .iter()
        .chain([&"bivalence?protocol=always-zero".to_owned()])
    {
        let mut figure = computed(link);
        let steps = figure.end().as_us() / 1_000_000;
        for step in 0..=steps {
            figure.seek(Time::s(step));
            for lens in ["waits", "diamond", "inputs", "odds"] {
                figure.apply_action(&Action::ChangeView(format!("lens:{lens}"))).expect(lens);
                for (view, panes, width) in
                    [(0, "", 915.0), (0, "", 390.0), (0, "summary", 390.0), (1, "", 390.0)]
                {
                    figure.set_panes(panes).expect("known panes");
                    let scene = draw(&mut figure, view, (width, 472.0));
                    assert_eq!(
                        scene.validate(),
                        Ok(()),
                        "{link} at {step}, {lens}, {view} {panes}"
                    );
                }
            }
        }
    }
}

#[test]
fn the_main_picture_shows_both_univalent_successors_of_the_current_configuration() {
    let mut figure = computed("bivalence");
    // Earlier configurations keep the exits that one delivery would take, which all lead to 0.
    for (step, earlier_exits) in [(0, 0), (12, 5)] {
        figure.seek(Time::s(step as u64));
        for size in SIZES {
            let hits = draw(&mut figure, 0, size).hits;
            let count = |symbol: &str, suffix: &str| {
                hits.iter()
                    .filter(|hit| hit.symbol == symbol && hit.label.ends_with(suffix))
                    .count()
            };
            let exits = ["only 0 possible", "only 1 possible"].map(|label| count("avoided", label));
            assert_eq!((count("taken", ""), exits), (step, [earlier_exits + 1, 1]), "{size:?}");
        }
    }
    assert_eq!(figure.menu(&Target::default()).len(), 2);
    let menu = figure.menu(&Target::parse("at:12"));
    assert!(menu.iter().any(|item| item.action == intervene("d1")), "{menu:?}");
}

#[test]
fn the_bands_keep_their_size_while_the_run_leaves_the_bivalent_one() {
    let mut figure = computed("bivalence?player=chance");
    let mut bands = Vec::new();
    for step in 0..=15 {
        figure.seek(Time::s(step));
        let mut items = draw(&mut figure, 0, SIZES[2]).items;
        items.retain(|item| matches!(item, Item::Rect { rect, .. } if rect.w > 200.0));
        bands.push(items);
    }
    bands.dedup();
    assert_eq!(bands.iter().map(Vec::len).collect::<Vec<_>>(), [4], "the ground and three bands");
}

#[test]
fn the_caption_names_the_scheduler_that_has_taken_over() {
    let mut figure = computed("bivalence?t=12");
    figure.apply_action(&intervene("c")).expect("a random order");

    figure.seek(figure.end());
    while figure.work(10_000) {}
    assert!(figure.report().caption.expect("a caption").contains("random order"));
}

#[test]
fn the_path_calls_a_loop_endless_only_once_the_adversary_has_closed_it() {
    for (link, is_endless) in [("t=11", false), ("t=12", true), ("coin=common&t=24", false)] {
        let items = draw(&mut computed(&format!("bivalence?{link}")), 0, SIZES[0]).items;
        let is_note =
            |item| matches!(item, Item::Text { text, .. } if text.contains("endless loop"));
        assert_eq!(items.into_iter().any(is_note), is_endless, "{link}");
    }
}

#[test]
fn watching_completes_no_task() {
    for link in ["bivalence", "bivalence?coin=common", "bivalence?protocol=wait-one"] {
        assert!(final_report(link).tasks.iter().all(|(_, done)| !done), "{link}");
    }
}

/// Aguilera and Toueg 2012: with a coin that is known before proposals are bound, the adversary
/// chooses them to fit it.
#[test]
fn a_common_coin_helps_only_if_it_is_revealed_late() {
    let adversary =
        |coin: &str| metric_text(&final_report(&format!("bivalence?coin={coin}")), "adversary");
    assert_eq!(adversary("common"), "25.0", "the adversary's odds halve every two rounds");
    assert_eq!(adversary("early"), "50.0", "the adversary's odds never fall below a half");
    assert_eq!(adversary("zero"), "100.0");
}

/// Compares the probability from the state graph with simulated runs under a random scheduler.
#[test]
#[ignore = "slow: cargo xtask test"]
fn the_share_of_undecided_runs_matches_the_exact_probability() {
    for coin in ["zero", "parity", "own", "pid", "local", "common", "early"] {
        let report = final_report(&format!("bivalence?coin={coin}"));
        let [exact, measured] = ["chance", "measured"]
            .map(|id| metric_text(&report, id).parse::<f64>().expect("a number"));
        // Four standard deviations of 400 runs.
        let share = exact / 100.0;
        let tolerance = 4.0 * 100.0 * (share * (1.0 - share) / 400.0).sqrt() + 0.25;
        assert!((exact - measured).abs() < tolerance, "{coin}: {exact} and {measured}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn with_synchrony_or_an_accurate_detector_all_decide_within_a_bound() {
    for (link, bound) in [("clocks=on", 20), ("protocol=chandra-toueg&inputs=101", 16)] {
        for gst in [3, 12, 40] {
            let link = format!("bivalence?{link}&gst={gst}&accurate={gst}");
            let report = final_report(&link);
            let [exact, measured] = ["settled", "measured"]
                .map(|id| metric_text(&report, id).parse::<u32>().expect("a number"));
            assert!(measured <= exact && exact <= bound, "{link}: {measured} of {exact}");
            let undecided = metric_text(&report, "undecided").parse::<u32>().expect("a number");
            assert!(undecided <= gst + exact, "{link}");
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn timeouts_force_a_decision_within_two_rounds_after_gst() {
    for (inputs, gst) in [("110", 12), ("011", 7), ("101", 40)] {
        let link = format!("bivalence?clocks=on&inputs={inputs}&gst={gst}&len=200");
        let report = final_report(&link);
        assert_eq!(status(&report, "decided"), VerdictStatus::Holds, "{link}");
        let undecided: u32 = metric_text(&report, "undecided").parse().expect("a number");
        // Two rounds have four phases. In each phase, three processes receive two messages each.
        assert!((gst..=gst + 4 * 6).contains(&undecided), "{undecided}, {link}");
        let mut figure = computed(&link);
        figure.seek(Time::s(u64::from(gst) - 1));
        assert_eq!(metric_text(&figure.report(), "bivalent"), (gst - 1).to_string(), "{link}");
    }
    let with_crash = final_report("bivalence?clocks=on&crashed=p3&gst=3&len=100");
    assert_eq!(
        status(&with_crash, "decided"),
        VerdictStatus::Holds,
        "no process waits for the crashed process"
    );
}

/// Sweeps read this metric, and select the scheduler with `player`.
#[test]
#[ignore = "slow: cargo xtask test"]
fn the_round_of_the_first_decision_is_reported() {
    // With equal inputs, every process decides in round 1 under any scheduler (validity).
    for player in ["chance", "adversary"] {
        let report = final_report(&format!("bivalence?inputs=111&player={player}"));
        assert_eq!(metric_text(&report, "round"), "1", "{player}");
    }
    assert_eq!(metric_text(&final_report("bivalence?len=200"), "round"), "\u{2013}");
    // Against a common coin, the adversary always survives round 1, and sometimes several more.
    let rounds = (0..40).map(|seed| {
        let report = final_report(&format!("bivalence?coin=common&len=200&seed={seed}"));
        metric_text(&report, "round").parse::<u32>().expect("a decision round")
    });
    let rounds: Vec<u32> = rounds.collect();
    assert!(
        rounds.iter().all(|round| *round > 1) && rounds.iter().any(|round| *round > 3),
        "{rounds:?}"
    );
    let without_rounds = final_report("bivalence?protocol=wait-one&player=chance");
    assert!(without_rounds.metrics.iter().all(|metric| metric.id != "round"));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_adversary_loses_to_a_failure_detector_that_is_right_about_one_process() {
    for (inputs, accurate) in [("100", 12), ("011", 7), ("101", 40), ("010", 100)] {
        let link =
            format!("bivalence?protocol=chandra-toueg&inputs={inputs}&accurate={accurate}&len=200");
        let report = final_report(&link);
        assert_eq!(status(&report, "decided"), VerdictStatus::Holds, "{link}");
        let undecided: u32 = metric_text(&report, "undecided").parse().expect("a number");
        assert!((accurate..=accurate + 16).contains(&undecided), "{undecided}, {link}");
        let mut figure = computed(&link);
        figure.seek(Time::s(u64::from(accurate) - 1));
        assert_eq!(metric_text(&figure.report(), "bivalent"), (accurate - 1).to_string(), "{link}");
        assert_eq!(status(&figure.report(), "fair"), VerdictStatus::Holds, "{link}");
    }
    // The adversary can delay the decision even if the initial configuration is univalent.
    let univalent = final_report("bivalence?protocol=chandra-toueg&inputs=110&accurate=30&len=100");
    assert_eq!(metric_text(&univalent, "bivalent"), "0");
    assert!(metric_text(&univalent, "undecided").parse::<u32>().expect("a number") >= 30);
    for crashed in ["p1", "p2", "p3"] {
        let link = format!("bivalence?protocol=chandra-toueg&crashed={crashed}&accurate=3&len=60");
        assert_eq!(status(&final_report(&link), "decided"), VerdictStatus::Holds, "{link}");
    }
}

/// A crashed process's input is irrelevant, so the run must start from the survivors' inputs.
#[test]
fn a_crash_leaves_the_run_in_the_configuration_of_its_inputs() {
    for (protocol, crashed) in [("ben-or", "p3"), ("ben-or", "p1"), ("chandra-toueg", "p2")] {
        for inputs in ["000", "011", "101", "110", "111"] {
            let link = format!("bivalence?protocol={protocol}&crashed={crashed}&inputs={inputs}");
            let report = final_report(&format!("{link}&player=chance&len=60"));
            assert_eq!(status(&report, "decided"), VerdictStatus::Holds, "{link}");
            assert_eq!(status(&report, "validity"), VerdictStatus::Holds, "{link}");
            let mut figure = computed(&format!("{link}&player=chance&len=60"));
            let end = figure.end();
            figure.seek(end);
            let mut cells = figure.text_alternative().rows.into_iter().flatten();
            let has_decided = cells.any(|cell| ["decided 0", "decided 1"].contains(&cell.as_str()));
            assert!(has_decided, "{link}: the processes must agree with the state graph");
        }
    }
}

/// Also checks that the example's captions describe its run.
#[test]
fn an_eventually_accurate_detector_beats_the_adversary() {
    let example = lessons::of(entry().id)
        .examples
        .iter()
        .find(|example| example.id == "detector")
        .expect("the example");
    let mut figure = computed(&format!("bivalence?{}", example.query()));
    let (mut previous_step, mut suspicions) = (Time::ZERO, 0);
    for lessons::Step { at, caption: text, .. } in &example.steps() {
        figure.seek(*at);
        let log = deliveries(&mut figure);
        assert_eq!(log.len() as u64, (at.as_us() - previous_step.as_us()) / 1_000_000);
        previous_step = *at;
        let words: Vec<&str> = text.split([' ', ',', ';', '.', ':']).collect();
        let claimed =
            words.windows(3).filter(|words| words[1] == "suspects" && words[0] != "nobody");
        let claimed: Vec<String> = claimed.map(|words| words.join(" ")).collect();
        let logged: Vec<&String> = log.iter().filter(|line| line.contains("suspects")).collect();
        assert_eq!(claimed.len(), logged.len(), "{text}: {log:?}");
        for (claimed, logged) in claimed.iter().zip(logged) {
            assert!(logged.contains(&format!("{claimed}; ")), "{claimed}: {logged}");
            assert!(logged.contains("has not crashed"), "{logged}");
        }
        suspicions += claimed.len();
        let report = figure.report();
        assert_eq!(metric_text(&report, "suspicions"), suspicions.to_string(), "{text}");
        assert_eq!(metric_text(&report, "mistakes"), suspicions.to_string(), "{text}");
        let last = log.last().map_or("0 or 1 possible", String::as_str);
        let is_bivalent = text.contains("both") || !text.contains("decide");
        assert_eq!(last.ends_with("0 or 1 possible"), is_bivalent, "{text}: {last}");
        assert_eq!(text.contains("From here"), last.contains("from here"), "{last}");
        assert_eq!(text.contains("p1 decides"), last.contains("p1 decides 0"), "{last}");
    }
    assert_eq!(
        (suspicions, previous_step),
        (6, figure.report().marks.last().expect("the decision").at)
    );
}

/// The code of a manual suspicion identifies the suspect: `25` makes p2 suspect p1. The suspicion
/// is correct if the suspect has crashed.
#[test]
fn a_suspicion_names_the_suspected_process() {
    let mut figure = computed("bivalence?protocol=chandra-toueg&player=hand&crashed=p1");
    let codes: Vec<(String, String)> = pending_events(&mut figure);
    assert!(
        codes.iter().any(|(code, label)| code == "25" && label.starts_with("p2 suspects p1: "))
    );
    assert_eq!(figure.menu(&Target::parse("e:25"))[0].label, "Let p2 suspect p1");
    assert!(figure.apply_action(&intervene("26")).is_err(), "p2 does not wait for itself");
    figure.apply_action(&intervene("25")).expect("p2 can suspect p1");
    assert_eq!(figure.interventions()[0].label, "let p2 suspect p1");
    let report = figure.report();
    assert_eq!([metric_text(&report, "suspicions"), metric_text(&report, "mistakes")], ["1", "0"]);
    assert!(report.marks.iter().any(|mark| mark.label == "p2 suspects p1"));
    let rows =
        computed("bivalence?protocol=chandra-toueg&player=hand&crashed=p1").text_alternative().rows;
    assert!(rows.iter().any(|row| row[0] == "p2 suspects p1" && row[1] == "p1 has crashed"));
}

#[test]
fn inputs_that_fix_the_outcome_are_named_and_bivalent_inputs_are_offered() {
    let mut figure = crate::slider_helpers::adjusted("bivalence?len=30", "coin=parity");
    assert!(figure.report().headline.sentence.ends_with("1 1 0 allowed no other value."));
    crate::slider_helpers::apply_cure(&mut figure, "one bivalent start");
    assert_eq!(figure.report().headline.title, "Still bivalent");
}

#[test]
fn a_protocol_that_escapes_the_theorem_is_explained() {
    for (protocol, phrase) in [("wait-one", "can disagree"), ("always-zero", "not consensus")] {
        let mut figure = computed("bivalence?protocol=wait-all");
        figure.adjust("protocol", protocol);
        while figure.work(10_000) {}
        let cause = figure.report().explanation.expect(protocol).cause;
        assert!(cause.contains(phrase), "{cause}");
    }
}
