//! Replays the link corpus. tests/compatibility/README.md explains what to do when this test fails.

use figure::{Figure, image};
use params::Link;
use serde_json::json;
use sha2::{Digest, Sha256};
use std::sync::Mutex;

/// The links of each release, and the SHA-256 hash of that file.
const CORPUS: [(&str, &str); 10] = [
    (
        include_str!("../../compatibility/links-0.1.0.tsv"),
        "7939d014ed4c7fdeacf55a6d4e62434fcb5ebfa23188b4d7870f0c9e8758e705",
    ),
    (
        include_str!("../../compatibility/links-0.2.0.tsv"),
        "e1aa0a6e648cfcdcc37c039665652108e2e7bf341f57061806f819ec152fb754",
    ),
    (
        include_str!("../../compatibility/links-0.3.0.tsv"),
        "4f8e0d6ec8aae4deb0c06b81476607613d30b943b0ad4da819b249ac31b7e1b2",
    ),
    (
        include_str!("../../compatibility/links-0.4.0.tsv"),
        "1379aa0ecf0fafea1520a446bcad8d4e51bf1b7bf96a7dd145130f209183740f",
    ),
    (
        include_str!("../../compatibility/links-0.5.0.tsv"),
        "3ce3b39175a9ff916110ffdd07a0e49d580ae17a13a74f50d7210ab6b8c44f34",
    ),
    (
        include_str!("../../compatibility/links-0.6.0.tsv"),
        "4a92d4278a61b2e7372244e345dd03f746f1782ee62596051326fb3ff2a9f82c",
    ),
    (
        include_str!("../../compatibility/links-0.7.0.tsv"),
        "e006cf7d1fb74551ba4e45be5c0c85c024f787b8815fa574b83581c24ef85f16",
    ),
    (
        include_str!("../../compatibility/links-0.8.0.tsv"),
        "80101ad71133540c053997d99ef22e186d9211ae123e39a13013d1d8cfdc2ff0",
    ),
    (
        include_str!("../../compatibility/links-0.9.0.tsv"),
        "9b851ab78755a2666220f0222250f6e10920b5f9949d3e86bbb7c55071dd82d6",
    ),
    (
        include_str!("../../compatibility/links-0.10.0.tsv"),
        "03d19d897818e123716f2d73ec726b5304f589b3b18e6cc2616cfcc8360f85ea",
    ),
];
const CORRECTIONS: &str = include_str!("../../compatibility/corrections.tsv");

fn corpus() -> impl Iterator<Item = &'static str> {
    CORPUS.iter().flat_map(|(links, _)| links.lines())
}

fn link_of(line: &str) -> &str {
    line.split('\t').next().unwrap_or_default()
}

/// Returns the figure of a link at the end of its run, without its auxiliary runs.
fn main_run(link: &Link) -> Figure {
    let mut figure = lab::open::entry(&link.diagram).expect("a diagram").open(link);
    while figure.work(image::SLICE) {}
    figure.seek(figure.end());
    figure
}

/// Returns the line that a figure gives in place of a recorded line.
fn line_of(figure: &Figure, recorded: &str) -> String {
    let link = link_of(recorded);
    let report = figure.report();
    let verdicts = report.verdicts.iter().map(|verdict| {
        // Releases up to 0.9.0 recorded `holds` for a property that the run has not tested.
        let was_untested = verdict.waiting && has_field(recorded, &format!("{}=holds", verdict.id));
        let status = if was_untested { "holds" } else { verdict.status.as_str() };
        format!("{}={status}", verdict.id)
    });
    let fingerprint = figure.fingerprint().expect("a complete run");
    let line = format!("{link}\t{fingerprint}\t{}", verdicts.collect::<Vec<_>>().join(" "));
    // The fingerprint does not cover a puzzle's painting, so a puzzle's line also has the metrics.
    if recorded.split('\t').count() < 4 {
        return line;
    }
    let metrics = report.metrics.iter().map(|it| format!("{}={}", it.id, json!(it.amount)));
    format!("{line}\t{}", metrics.collect::<Vec<_>>().join(" "))
}

/// Replays a recorded line, and the link that Share then writes. Describes the first difference.
fn difference(recorded: &str) -> Option<String> {
    let stored = Link::parse_stored(link_of(recorded)).0;
    let mut figure = main_run(&stored);
    let shared = figure.permalink(false).to_string();
    let reopened = Link::parse(&shared).0;
    // The auxiliary runs follow from the full link, so they need not be computed twice.
    let identity = |run: &Figure| format!("{} {}", run.link(false), line_of(run, recorded));
    if reopened != stored {
        let (now, again) = (identity(&figure), identity(&main_run(&reopened)));
        if now != again {
            return Some(format!("now:      {now}\nshared:   {shared}\nits run:  {again}"));
        }
    }
    // Only the verdicts of these two diagrams depend on auxiliary runs, which are slow.
    if ["frontier", "pacelc"].contains(&figure.entry().id) {
        image::run_to_end(&mut figure);
    }
    let now = line_of(&figure, recorded);
    (!matches(recorded, &now)).then(|| format!("recorded: {recorded}\nnow:      {now}"))
}

/// A line matches if it has the recorded fingerprint, verdicts and metrics. It may have more of them.
fn matches(recorded: &str, replayed: &str) -> bool {
    recorded.split(['\t', ' ']).all(|field| has_field(replayed, field))
}

fn has_field(line: &str, field: &str) -> bool {
    line.split(['\t', ' ']).any(|it| it == field)
}

fn is_version_2(line: &str) -> bool {
    line.contains("?v=2")
}

fn replay(wanted: impl Fn(&str) -> bool) {
    let lines = corpus().filter(|line| wanted(line));
    let corrected = |line| CORRECTIONS.lines().find(|other| link_of(other) == link_of(line));
    let lines: Vec<&str> = lines.map(|line| corrected(line).unwrap_or(line)).collect();
    assert!(lines.len() >= 20, "the corpus has too few of these links");
    let changed = Mutex::new(Vec::new());
    rayon_core::scope(|scope| {
        let is_selected =
            |line: &&&str| sampling::includes_diagram(&Link::parse(link_of(line)).0.diagram);
        for recorded in lines.iter().filter(is_selected) {
            scope.spawn(|_| {
                let report = difference(recorded);
                changed.lock().expect("no thread panicked").extend(report);
            });
        }
    });
    let changed = changed.into_inner().expect("no thread panicked");
    assert!(
        changed.is_empty(),
        "{} links replay differently:\n{}",
        changed.len(),
        changed.join("\n")
    );
}

#[test]
fn links_replay_as_recorded() {
    replay(|line| !line.starts_with("frontier") && !line.contains("db=") && !is_version_2(line));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn links_of_products_replay_as_recorded() {
    replay(|line| line.contains("db=") && !is_version_2(line));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn links_of_frontier_replay_as_recorded() {
    replay(|line| line.starts_with("frontier") && !is_version_2(line));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn links_of_version_2_replay_as_recorded() {
    replay(is_version_2);
}

#[test]
fn the_corpus_is_not_edited() {
    for (links, hash) in CORPUS {
        let found = hex::encode(Sha256::digest(links));
        assert_eq!(found, hash, "corrections belong in tests/compatibility/corrections.tsv");
    }
}

#[test]
fn every_correction_replaces_a_line_of_the_corpus() {
    for link in CORRECTIONS.lines().map(link_of) {
        assert!(corpus().any(|line| link_of(line) == link), "{link} is not in the corpus");
    }
}
