//! A static image shows the event that its title cites.

use crate::helpers::{assert_none, run, selected, texts};
use figure::image::{PrintOptions, print_scene, run_to_end};
use figure::{Figure, Tone};
use machine::Time;

/// Settings that give steady traffic another result, for the diagrams that have them.
const CHANGES: [&str; 6] =
    ["part=minority", "loss=10%", "crash=20", "mode=cp", "r=1&w=1", "pause=2s"];

/// Opens a link at the moment of its static image.
fn exported(link: &str) -> Figure {
    let mut figure = run(link);
    figure.seek(figure.representative_time());
    figure
}

/// Returns the texts of a link's static image, including its title.
fn image_texts(link: &str) -> Vec<String> {
    let mut figure = crate::helpers::open(link);
    run_to_end(&mut figure);
    figure.seek(figure.representative_time());
    texts(&print_scene(&mut figure, &PrintOptions::for_view(0, link)))
}

fn assert_shows(link: &str, expected: &[&str]) -> Vec<String> {
    let shown = image_texts(link);
    for text in expected {
        assert!(shown.iter().any(|it| it == text), "{link} lacks {text:?}: {shown:?}");
    }
    shown
}

/// Returns the numbers that follow a prefix, such as the 8 in `got 8: stale`.
fn numbers_after(shown: &[String], prefix: &str) -> Vec<u32> {
    let number = |text: &String| text.strip_prefix(prefix)?.split(':').next()?.parse().ok();
    shown.iter().filter_map(number).collect()
}

#[test]
fn no_image_precedes_the_point_of_its_run() {
    for (link, title, us) in [
        ("evidence?v=1&pause=2s", "Read on an expired lease", 3_412_718),
        ("modes?v=1&mode=ap", "Partition detected late", 2_490_000),
        ("flp-triangle?v=1&give=async", "Consensus in this run", 436_350),
    ] {
        let figure = exported(link);
        assert_eq!((&*figure.report().headline.title, figure.now()), (title, Time::us(us)));
    }
}

#[test]
fn a_missed_write_is_drawn_before_it_reaches_the_replica_that_was_read() {
    let expected = ["A read missed a write", "wrote 11", "got 8: stale"];
    let shown = assert_shows("quorums?v=1&r=1&w=1", &expected);
    assert_eq!(shown.iter().filter(|it| *it == "8").count(), 4, "{shown:?}");
}

#[test]
fn overlapping_quorums_are_drawn_with_one_value() {
    let shown = assert_shows("quorums?v=1", &["Reads see completed writes", "in both"]);
    assert_eq!(numbers_after(&shown, "got "), [90; 3], "{shown:?}");
    assert_eq!(numbers_after(&shown, ""), [90; 5], "{shown:?}");
    // The label names its write only if the replicas hold another value.
    assert!(shown.iter().any(|it| it == "Write quorum: W = 3"), "{shown:?}");
    assert!(!shown.iter().any(|it| it.starts_with("writing")), "{shown:?}");
}

#[test]
fn a_fresh_read_shows_no_value_that_later_writes_have_replaced() {
    let shown = assert_shows("latency?v=1", &["Your reads take 295 ms", "answered"]);
    assert!(!shown.iter().any(|it| it.starts_with("x = ")), "{shown:?}");
}

#[test]
fn a_stale_read_returns_a_smaller_number_than_the_write_above_it() {
    let shown = assert_shows("pacelc?v=1&p=available&e=fast", &["Reads were stale"]);
    let stale = shown.iter().filter(|it| it.ends_with(": stale")).cloned().collect::<Vec<_>>();
    let (read, written) = (numbers_after(&stale, "got ")[0], numbers_after(&shown, "wrote ")[0]);
    assert!(read < written, "{shown:?}");
}

#[test]
fn a_failure_of_steady_traffic_is_drawn_with_its_partition() {
    for link in ["cap?v=1&mode=cp", "quorums?v=1&part=minority"] {
        let shown = assert_shows(link, &["partition"]);
        let titles = ["A request was refused", "A request timed out"];
        assert!(shown.iter().any(|it| titles.contains(&it.as_str())), "{shown:?}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_image_rests_on_the_finding_of_its_whole_run() {
    let mut problems = Vec::new();
    for entry in selected() {
        let has_key =
            |pair: &str| entry.specs.iter().any(|it| pair.split('=').next() == Some(it.id));
        let changes = CHANGES.into_iter().filter(|it| it.split('&').all(has_key));
        let changed = changes.map(|change| format!("{}?v=2&{change}", entry.id));
        for link in changed.chain([1, 2].map(|version| format!("{}?v={version}", entry.id))) {
            let mut figure = run(&link);
            let last = figure.report().headline;
            figure.seek(figure.representative_time());
            let (report, at) = (figure.report(), figure.now());
            if report.caption.is_none() && at != figure.end() {
                problems.push(format!("{link}: {at} s is not the moment of {:?}", report.headline));
            }
            let is_early = report.headline.tone == Tone::Waiting && last.tone != Tone::Waiting;
            if is_early || (last.tone == Tone::Violated && report.headline.tone != last.tone) {
                problems.push(format!("{link}: {:?} at {at} s, but {last:?}", report.headline));
            }
        }
    }
    assert_none(&problems);
}
