//! The designs of the search in the `frontier` diagram, and their measurement in work items.

use crate::helpers::status;
use crate::lessons;
use crate::slider_helpers::means;
use catalogue::ENTRIES;
use figure::Entry;
use figure::{Action, Figure, Report, VerdictStatus};
use params::Link;
use scene::Scene;

fn entry() -> &'static Entry {
    ENTRIES.iter().find(|entry| entry.id == "frontier").expect("the diagram")
}

fn search_example() -> &'static lessons::Example {
    lessons::of("frontier").example("outage").expect("the example")
}

fn opened(link: &str) -> Figure {
    entry().open(&Link::parse_stored(link).0)
}

fn finish(figure: &mut Figure) -> Report {
    while figure.work(100_000) || figure.work_auxiliary(100_000) {}
    figure.seek(figure.end());
    figure.report()
}

fn set(figure: &mut Figure, query: &str) -> Report {
    figure.apply_action(&Action::Set(query.to_owned())).expect("valid settings");
    finish(figure)
}

fn completed_tasks(report: &Report) -> Vec<&str> {
    report.tasks.iter().filter(|(_, done)| *done).map(|(task, _)| *task).collect()
}

fn metric(report: &Report, id: &str) -> f64 {
    let metric = report.metrics.iter().find(|metric| metric.id == id).expect(id);
    metric.amount.expect(id).get()
}

/// Returns the report as soon as the link's own design is measured.
fn own_design(link: &str) -> Report {
    let mut figure = opened(link);
    while metric(&figure.report(), "tried") < 1.0 {
        figure.work_auxiliary(100_000);
    }
    figure.report()
}

fn drawn(figure: &mut Figure) -> Scene {
    crate::helpers::main_with_views(figure, &["products", "map", "lanes"])
}

#[test]
fn a_read_of_an_unfinished_write_is_not_stale() {
    let report = own_design("frontier?store=follower&lead=dub&runs=1");
    assert!(metric(&report, "own-stale") < 0.001, "{:#?}", report.metrics);
    let report = own_design("frontier?store=one&runs=1");
    assert!(metric(&report, "own-stale") > 1.0, "reads that miss a write still count");
}

#[test]
fn more_loss_and_more_crashes_do_not_lower_the_failure_rate() {
    let start = &search_example().link;
    for (slider, values) in
        [("crash", ["0", "1", "3", "6"]), ("loss", ["0%", "0.1%", "0.4%", "1%"])]
    {
        let links = values.map(|value| format!("{start}&{slider}={value}"));
        let shown = links.each_ref().map(|link| metric(&own_design(link), "own-lost"));
        assert!(shown.is_sorted(), "{slider}: {shown:?}");
        // A larger sample is needed for the rare crashes to strike.
        let sampled = links.each_ref().map(|link| means(link)[1]);
        assert!(sampled.is_sorted() && sampled[0] + 1.0 < sampled[3], "{slider}: {sampled:?}");
    }
}

#[test]
fn a_fault_that_never_strikes_changes_no_value_of_a_design() {
    let values = |query: &str| {
        let report = own_design(&format!("frontier?{query}"));
        ["own-read", "own-write", "own-lost", "own-load"].map(|id| metric(&report, id).to_bits())
    };
    assert_eq!(values("crash=0.001&loss=0.0001%"), values("crash=0"));
}

#[test]
fn an_axis_without_requests_has_no_value() {
    for (reads, expected) in [("0%", [false, true, false]), ("100%", [true, false, true])] {
        let report = own_design(&format!("frontier?net=continent&runs=1&reads={reads}"));
        let has_value = [0, 1, 2].map(|index| report.metrics[index].amount.is_some());
        assert_eq!(has_value, expected, "{reads}");
    }
}

#[test]
fn the_network_sliders_apply_to_the_measured_designs() {
    let design = |query: &str| own_design(&format!("frontier?net=continents&runs=1&{query}"));
    let write = |query| metric(&design(query), "own-write");
    assert!((write("scale=200") / write("") - 2.0).abs() < 0.25);
    let worldwide = |query| metric(&own_design(&format!("frontier?runs=1&{query}")), "own-write");
    assert!((worldwide("scale=200") / worldwide("") - 2.0).abs() < 0.1);
    assert_lower_bound(&design("loss=20%"), "1");
}

#[test]
fn a_request_that_times_out_counts_as_slow() {
    // Singapore's users need about 295 ms for a write, and Virginia's about 70 ms.
    assert_lower_bound(&own_design("frontier?runs=1&timeout=200ms"), "200");
}

/// Checks that the slowest write has no value, but a lower bound that starts with `digits`.
fn assert_lower_bound(report: &Report, digits: &str) {
    let write = report.metrics.iter().find(|metric| metric.id == "own-write").expect("a metric");
    assert!(write.amount.is_none() && write.note.starts_with(&format!("≥ {digits}")), "{write:?}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn jitter_does_not_put_a_design_on_the_frontier() {
    let link = "frontier?store=follower&in=iad.sea.dub.sin.tyo&lead=iad&users=iad.dub.sin";
    let mut figure = opened(link);
    assert_eq!(status(&finish(&mut figure), "frontier"), VerdictStatus::Violated);
    let rows = figure.text_alternative().rows;
    let unbeaten = rows.iter().filter(|row| row[0].starts_with("on the frontier"));
    let designs: Vec<&str> = unbeaten.map(|row| row[1].as_str()).collect();
    assert!(!designs.is_empty());
    assert!(
        designs.iter().all(|design| design.starts_with("nearest replica only")),
        "{designs:#?}"
    );
}

#[test]
fn epaxos_takes_one_round_trip_unless_requests_conflict() {
    // A single client has no conflicts. Singapore's nearest other replica is 165 ms away.
    let write = |query: &str| metric(&own_design(&format!("frontier?{query}")), "own-write");
    let alone = write("store=epaxos&users=sin&jitter=0%&runs=1");
    assert!((165.0..167.0).contains(&alone), "{alone}");
    let through_leader = write("store=lease&users=sin&jitter=0%&runs=1");
    assert!((294.0..296.0).contains(&through_leader), "{through_leader}");
    let contended = write("store=epaxos&keys=1&jitter=0%&runs=1");
    assert!(contended > 330.0, "{contended}");
}

#[test]
fn epaxos_competes_as_a_linearizable_design() {
    // On these axes, majorities of three are on the frontier of the linearizable designs.
    let mut figure = opened("frontier?store=epaxos&net=continent&runs=1&x=stored&y=asked");
    let report = finish(&mut figure);
    for verdict in ["frontier", "linearizable", "available", "no-lost-write"] {
        assert_eq!(status(&report, verdict), VerdictStatus::Holds, "{verdict}");
    }
    set(&mut figure, "store=lease");
    let scene = drawn(&mut figure);
    assert!(
        scene.hits.iter().any(|hit| hit.label.contains("EPaxos; ")),
        "EPaxos is always measured"
    );
}

#[test]
fn changing_the_regions_keeps_the_interventions() {
    let mut figure = opened("frontier?runs=1&ev=xA@4");
    figure.set_param("net", "continents").expect("a valid value");
    assert_eq!(figure.link(false).ev, "xA@4");
}

#[test]
fn configured_values_and_maxima_are_labelled_as_such() {
    let figure = opened("frontier?net=continent&runs=1");
    let metrics = figure.report().metrics;
    let configured = metrics.iter().filter(|metric| metric.note == "configured");
    let ids: Vec<&str> = configured.map(|metric| metric.id).collect();
    assert_eq!(ids, ["own-stored", "own-asked", "own-honest"]);
    let header = figure.text_alternative().header;
    assert_eq!(header.iter().filter(|title| title.ends_with("configured)")).count(), 3);
    assert_eq!([metrics[0].label, metrics[1].label], ["slowest read", "slowest write"]);
}

/// The rows and columns of a 3 × 3 grid are linearizable quorums with R + W = 6 < 9.
#[test]
fn the_quorum_bound_is_stated_for_threshold_quorums_because_a_grid_escapes_it() {
    let link = "quorums?system=own&n=9&reads-of=A*B*C;D*E*F;G*H*I&writes-of=A*D*G;B*E*H;C*F*I";
    let quorums = ENTRIES.iter().find(|entry| entry.id == "quorums").expect("the diagram");
    let mut grid = quorums.open(&Link::parse_stored(link).0);
    while grid.work(100_000) {}
    grid.seek(grid.end());
    let report = grid.report();
    for verdict in ["meet", "linearizable", "available"] {
        assert_eq!(status(&report, verdict), VerdictStatus::Holds, "{verdict}");
    }
    assert!((metric(&report, "survives") - 2.0).abs() < 0.001);
    assert!((metric(&report, "load") - 100.0 / 3.0).abs() < 0.1, "quorums of three in nine");

    let mut figure = opened("frontier?net=continents&runs=1&x=stored&y=asked");
    finish(&mut figure);
    let scene = drawn(&mut figure);
    let bound = scene.hits.iter().find(|hit| hit.label.starts_with("No linearizable store"));
    assert!(bound.expect("a red region").label.contains("with threshold quorums"));
}

#[test]
fn designs_of_earlier_settings_are_never_reported() {
    let mut figure = opened("frontier?runs=1");
    for _ in 0..60 {
        figure.work_auxiliary(100_000);
    }
    assert!(metric(&figure.report(), "tried") > 10.0);
    figure.set_param("net", "continents").expect("a valid value");
    // No background work happens between the change and the next frame.
    drawn(&mut figure);
    let fresh = opened(&figure.link(false).to_string());
    assert_eq!(figure.text_alternative(), fresh.text_alternative());
    assert_eq!(status(&figure.report(), "frontier"), VerdictStatus::Unknown);
}

#[test]
fn late_results_count_only_if_their_design_and_conditions_are_unchanged() {
    // The user's design is not an enumerated one, so another choice of store reuses its number.
    let link = "frontier?net=continents&runs=1&store=log";
    let mut worker = opened(link);
    let items = worker.work_items().expect("work items");
    let pending = items.next_pending(usize::MAX);
    let results = items.run(&pending);
    let accepted = |id: &str, value: &str| {
        let mut page = opened(link);
        page.set_param(id, value).expect("a valid value");
        page.work_items().expect("work items").add_results(&results);
        page.report()
    };
    let changes = [("net", "continent"), ("seed", "8"), ("jitter", "20%"), ("users", "dub")];
    for (id, value) in changes {
        assert!(metric(&accepted(id, value), "tried") < 1.0, "{id}");
    }
    assert_eq!(metric(&accepted("x", "load"), "tried") as usize, pending.len());
    let report = accepted("store", "one");
    assert_eq!(metric(&report, "tried") as usize, pending.len() - 1);
    assert_eq!(report.metrics[0].amount, None, "the new design is not measured yet");
}

/// Workers run only some of the work items, in another order, and the results are still the same.
#[test]
fn results_do_not_depend_on_which_worker_runs_an_item() {
    let link = "frontier?net=continents&runs=2&store=log";
    let mut alone = opened(link);
    let report = finish(&mut alone);

    let (mut page, mut workers) = (opened(link), [opened(link), opened(link)]);
    while page.work(100_000) {}
    for turn in 0.. {
        let pending = page.work_items().expect("work items").next_pending(7);
        if pending.is_empty() {
            break;
        }
        let results = workers[turn % 2].work_items().expect("work items").run(&pending);
        // Some results are lost, and the page also runs work items itself.
        if turn % 3 > 0 {
            page.work_items().expect("work items").add_results(&results);
        }
        page.work_auxiliary(100_000);
    }
    assert!(!page.work_auxiliary(1), "no work is left");
    assert_eq!(finish(&mut page), report);
    assert_eq!(page.text_alternative(), alone.text_alternative());
}

/// A worker knows only the link, so it can help only if the link holds the pasted regions.
#[test]
fn workers_can_help_with_pasted_regions() {
    let mut figure = opened("frontier");
    assert!(figure.work_items().is_some());
    let regions: Vec<String> =
        (0..9).map(|index| format!("R{index}{}", ",10".repeat(index))).collect();
    let keys = format!("net=own&rtt={}", regions.join(","));
    figure.apply_action(&Action::Set(keys)).expect("a matrix");
    assert!(figure.work_items().is_some());
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn each_task_can_be_completed() {
    const NEAR: &str = "frontier?net=continents&runs=1&in=iad.dub.lon&users=iad.dub.lon";
    let mut figure = opened(crate::helpers::former_start_link("frontier"));
    let report = finish(&mut figure);
    assert_eq!(completed_tasks(&report), [""; 0], "no task is completed at first");
    assert_eq!(status(&report, "frontier"), VerdictStatus::Violated);

    let report = finish(&mut opened(&format!("{NEAR}&lead=dub")));
    assert_eq!(completed_tasks(&report), ["near"], "{:#?}", report.verdicts);

    let report = set(&mut figure, "store=one");
    assert!(completed_tasks(&report).ends_with(&["move", "pass"]), "{:#?}", report.metrics);
    assert_eq!(status(&report, "linearizable"), VerdictStatus::Violated);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn no_design_is_ranked_by_requests_that_happened_to_finish() {
    for (query, title) in [
        ("runs=1&loss=1%", "Too noisy to rank"),
        ("runs=1&loss=50%", "Too slow to rank"),
        ("runs=1&crash=30", "Too noisy to rank"),
    ] {
        let report = finish(&mut opened(&format!("frontier?{query}")));
        assert_eq!(report.headline.title, title, "{query}");
        assert_eq!(status(&report, "frontier"), VerdictStatus::Unknown, "{query}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_better_design_is_never_faster_than_its_round_trip() {
    // No region is within a round trip of 120 ms of all three users.
    for (scale, factor) in [(25, 0.25), (100, 1.0), (400, 4.0)] {
        let report = finish(&mut opened(&format!("frontier?runs=1&scale={scale}")));
        let sentence = report.headline.sentence;
        let better = sentence.rsplit(' ').find_map(|word| word.parse::<f64>().ok());
        assert!(better.is_some_and(|latency| latency > 120.0 * factor), "{sentence}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_timeout_has_an_explanation_and_a_cure() {
    let mut figure = crate::slider_helpers::adjusted("frontier?runs=1", "scale=400");
    assert_lower_bound(&figure.report(), "1");
    crate::slider_helpers::apply_cure(&mut figure, "Clients wait only 1");
    assert!(metric(&figure.report(), "own-write") > 1_100.0);
}

#[test]
fn the_impossible_region_names_its_condition_beside_designs_that_escape_it() {
    let mut figure = opened("frontier?store=sloppy&runs=1");
    let texts = crate::first_screen::main_texts(&mut figure);
    assert!(texts.iter().any(|text| text == "Impossible without stale reads"), "{texts:?}");
}

/// Returns the main picture on a wide page.
fn main_picture(figure: &mut Figure) -> Scene {
    crate::first_screen::draw(figure, 0, (902.0, 460.0))
}

fn region(scene: &Scene, symbol: &str) -> Option<scene::Rect> {
    scene.hits.iter().find(|hit| hit.symbol == symbol).map(|hit| hit.rect)
}

#[test]
fn a_new_design_keeps_the_axes_and_leaves_a_mark() {
    let mut figure = opened("frontier?net=continents&runs=1&in=iad.dub.lon&users=iad.dub.lon");
    finish(&mut figure);
    let before = main_picture(&mut figure);
    assert_eq!(region(&before, "previous"), None);
    let better = before.hits.iter().find(|hit| hit.symbol == "better").expect("a better design");
    let choice = figure.menu(&better.target).remove(0).action;
    figure.apply_action(&choice).expect("valid settings");
    finish(&mut figure);
    let after = main_picture(&mut figure);
    assert_eq!(region(&after, "proved"), region(&before, "proved"));
    assert_eq!(region(&after, "yours"), Some(better.rect));
    assert_eq!(region(&after, "previous"), region(&before, "yours"));
}

#[test]
fn earlier_conditions_leave_neither_dots_nor_axes_behind() {
    let mut figure = opened("frontier?net=continents&runs=1");
    finish(&mut figure);
    let dots = |scene: Scene| -> Vec<_> {
        let dot = |item| match item {
            scene::Item::Circle { center, radius, .. } if radius < 3.0 => Some(center),
            _ => None,
        };
        scene.items.into_iter().filter_map(dot).collect()
    };
    let before = dots(main_picture(&mut figure));
    assert!(before.len() > 10, "{}", before.len());
    for scale in ["150", "100"] {
        figure.set_param("scale", scale).expect("a factor");
        assert_eq!(dots(main_picture(&mut figure)), [], "{scale}");
    }
    finish(&mut figure);
    assert_eq!(dots(main_picture(&mut figure)), before);
}

#[test]
fn designs_that_share_the_timeout_are_counted() {
    let mut figure = opened("frontier?net=continents&runs=1&loss=50%");
    finish(&mut figure);
    let texts = crate::first_screen::main_texts(&mut figure).join(" ");
    assert!(texts.contains("others at this point") && texts.contains("Timeout"), "{texts}");
}

#[test]
fn the_tooltips_name_the_real_systems_with_their_sources() {
    let mut figure = opened("frontier?net=continents&runs=1");
    finish(&mut figure);
    let texts: String = main_picture(&mut figure).hits.into_iter().map(|hit| hit.label).collect();
    for system in
        ["Spanner (Corbett", "CockroachDB (Taft", "Flexible Paxos (Howard", "FoundationDB (Zhou"]
    {
        assert!(texts.contains(system), "{system}: {texts}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_label_of_a_model_has_its_number_of_replicas() {
    let mut figure =
        crate::helpers::measured("frontier?store=flexible&net=continents&runs=1&x=stored&y=asked");
    figure.set_panes("chart").expect("a pane");
    assert!(crate::first_screen::main_texts(&mut figure).contains(&"W = 2, R = 4".to_owned()));
    let texts = crate::agreeing_texts::picture(&mut figure, "products").replace('\n', " ");
    for label in ["Spanner model 5 replicas", "CockroachDB model 3 replicas", "W = 2, R = 4"] {
        assert!(texts.contains(label), "{texts}");
    }
}

/// Counts the corners of the frontier that are visibly apart on both axes.
fn corner_count(link: &str) -> usize {
    const STEP_MIN: f32 = 10.0;
    let mut figure = opened(link);
    finish(&mut figure);
    let hits = crate::first_screen::draw(&mut figure, 0, (902.0, 460.0)).hits;
    let marks = hits.iter().filter(|hit| hit.symbol == "unbeaten");
    let mut corners: Vec<_> = marks.map(|hit| hit.rect.center()).collect();
    corners.sort_by(|a, b| a.x.total_cmp(&b.x));
    corners.dedup_by(|next, last| next.x - last.x < STEP_MIN || next.y - last.y < STEP_MIN);
    corners.len()
}

#[test]
fn the_outage_example_has_a_frontier_with_at_least_three_corners() {
    let link = search_example().link.clone();
    assert!(corner_count(&link) >= 3);
    assert!(corner_count(&format!("{link}&seed=100")) >= 3, "the corners depend on the seed");
    assert!(corner_count(&link.replace("y=lost", "y=write")) < 3);
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_ends_of_the_fault_sliders_keep_a_frontier() {
    let opening = &search_example().link;
    for spec in entry().short_sliders {
        let mut figure = opened(&format!("{opening}&{}={}", spec.id, spec.text(spec.max)));
        assert_eq!(status(&finish(&mut figure), "frontier"), VerdictStatus::Unknown);
        assert!(region(&main_picture(&mut figure), "unbeaten").is_some(), "{}", spec.id);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_label_is_nearest_to_its_own_mark() {
    let mut figure = opened(&search_example().link);
    finish(&mut figure);
    for size in [(640.0, 400.0), (720.0, 400.0), (820.0, 420.0), (902.0, 460.0), (1200.0, 600.0)] {
        let scene = crate::first_screen::draw(&mut figure, 0, size);
        let marks =
            || scene.hits.iter().filter(|it| ["yours", "named", "better"].contains(&it.symbol));
        for (wordings @ [label, _], mark) in
            [(["Your design"; 2], "Your design"), (["A better design", "Better"], "Better")]
        {
            let index = scene.items.iter().position(
                |item| matches!(item, scene::Item::Text { text, .. } if wordings.contains(&text.as_str())),
            );
            // A label's backdrop precedes its first line.
            let scene::Item::Rect { rect, .. } = scene.items[index.expect(label) - 1] else {
                panic!("{label} has no backdrop");
            };
            let distance = |hit: &&scene::Hit| rect.distance(hit.rect.center()).to_bits();
            let nearest = &marks().rev().min_by_key(distance).expect("a mark").label;
            assert!(nearest.contains(mark), "{label} at {size:?}: {nearest}");
        }
    }
}
