//! Today's defaults and ranges, and those that `v=1` keeps.

use crate::helpers::{assert_none, entry, selected};
use figure::{FIRST_VERSION, Figure, Fingerprint, Former};
use params::{Kind, Link, Spec, Version};

/// A run in which C misses updates that depend on each other.
const MISSED_UPDATES: &str = "guardian?guard=causes&on=on&n=3&keys=2&pace=manual&values=ordered&\
                              len=10s&ev=pC@0.1,ic1-1@0.2,ic1-3@0.4,ic1-1@0.6,h@1,ic3-0@9";

/// For each changed default: its key, a link whose run depends on it, and one whose run does not.
const CHANGED_DEFAULTS: [(&str, &str, &str); 11] = [
    ("copies", "cap?len=1s", "cap?len=1s&mode=cp"),
    ("same", "flp-triangle?async=off", "flp-triangle?async=off&time=always"),
    ("adaptive", "guardian?guard=masking", "guardian?guard=write-back"),
    ("joint", MISSED_UPDATES, "guardian?guard=vote"),
    ("catch-up", "modes?mode=cp", "modes?system=server"),
    ("local", "modes?mode=ap&catch-up=on", "modes?mode=cp&catch-up=on"),
    ("fixed-crashes", "pacelc?crash=60", "pacelc?len=2s"),
    ("fork", "pacelc?short=on", "pacelc?store=timeline&len=2s"),
    ("mysql-model", "pacelc?db=mysql", "pacelc?db=etcd"),
    ("adaptive", "quorums?liars=1", "quorums?system=masking"),
    ("filled", "quorums?stored=on&thrifty=on", "quorums?stored=on"),
];

fn open(text: &str) -> Figure {
    let link = Link::parse(text).0;
    entry(&link.diagram).open(&link)
}

fn fingerprint(text: &str) -> Fingerprint {
    let mut figure = open(text);
    while figure.work(10_000) {}
    assert_eq!(figure.warnings(), [], "{text}");
    figure.fingerprint().expect("a complete run")
}

fn value(figure: &Figure, id: &str) -> String {
    figure.param_value(id).expect(id)
}

fn spec(diagram: &str, id: &str) -> &'static Spec {
    entry(diagram).specs.iter().find(|spec| spec.id == id).expect(id)
}

#[test]
fn every_former_default_decides_a_run_of_the_first_version() {
    for (diagram, id, former) in FIRST_VERSION {
        let Former::Default(old) = former else { continue };
        let is_row = |it: &(&str, &str, &str)| it.0 == id && Link::parse(it.1).0.diagram == diagram;
        let (_, link, _) = CHANGED_DEFAULTS.into_iter().find(is_row).expect(id);
        let first = fingerprint(&format!("{link}&v=1"));
        assert_eq!(first, fingerprint(&format!("{link}&v=1&{id}={old}")), "{link}");
        let new = value(&open(&format!("{link}&v=2")), id);
        assert_ne!(first, fingerprint(&format!("{link}&v=1&{id}={new}")), "{link}");
        let written = open(&format!("{link}&v=1")).link(false);
        assert_eq!(written.version, Version::Second);
        assert_eq!(first, fingerprint(&written.to_string()), "{written}");
        assert!(id == "copies" || spec(diagram, id).unlisted, "{diagram} shows {id}");
    }
}

#[test]
fn a_new_default_leaves_unrelated_runs_alone() {
    let more = ["flp-triangle?voters=on&give=async", "flp-triangle?paxos=duel"]
        .into_iter()
        .chain(["flp-triangle?async=off&gst=500ms", "flp-triangle?async=off&states=on"]);
    for link in CHANGED_DEFAULTS.map(|it| it.2).into_iter().chain(more) {
        let [first, second] = [1, 2].map(|version| fingerprint(&format!("{link}&v={version}")));
        assert_eq!(first, second, "{link}");
    }
}

#[test]
fn the_adversary_stays_until_a_reader_changes_the_timing() {
    let mut figure = open("flp-triangle?v=2&async=off");
    assert_eq!(value(&figure, "same"), "on");
    figure.adjust("time", "always");
    assert_eq!(value(&figure, "same"), "off");
    figure.adjust("seed", "8");
    figure.adjust("time", "partial");
    assert_eq!(value(&figure, "same"), "off", "the reader now sees Paxos");
    for (link, same) in [("voters=off", "on"), ("give=safe", "off"), ("paxos=duel", "off")] {
        assert_eq!(value(&open(&format!("flp-triangle?{link}")), "same"), same, "{link}");
    }
}

#[test]
fn steady_traffic_keeps_the_regions_of_the_short_run() {
    let mut figure = open("pacelc?v=2&short=on");
    figure.adjust("rate", "3");
    assert_eq!([value(&figure, "short"), value(&figure, "fork")], ["off", "on"]);
}

#[test]
fn copies_follow_the_number_of_replicas() {
    for (query, copies) in [
        ("v=2", "5"),
        ("v=2&n=7&r=7&w=7", "7"),
        ("v=2&n=7&copies=4", "4"),
        ("v=2&n=7&sloppy=on", "3"),
        ("v=2&n=7&sloppy=off", "7"),
        ("v=2&n=7&sloppy=on&copies=7", "7"),
        ("v=2&n=2&sloppy=on", "2"),
        ("v=2&nodes=2", "2"),
        ("v=1&n=7", "3"),
        ("v=1&nodes=2", "2"),
        ("n=5", "5"),
        ("n=5&copies=3", "3"),
        ("n=5&sloppy=on", "3"),
        ("example=none&n=7", "7"),
    ] {
        let figure = open(&format!("cap?{query}"));
        assert_eq!((&*value(&figure, "copies"), figure.warnings()), (copies, &[][..]), "{query}");
        let link = figure.link(false);
        let servers = value(&figure, if query.contains("nodes") { "nodes" } else { "n" });
        assert_eq!(params::value_in(&link.pairs, "copies").is_some(), copies != servers, "{link}");
        for written in [link, figure.short_link(false)] {
            assert_eq!(value(&open(&written.to_string()), "copies"), copies, "{written}");
        }
    }
}

#[test]
fn a_control_moves_copies_with_the_replicas_unless_they_differ() {
    for (query, n, copies) in [("n=3", "7", "7"), ("n=7", "4", "4"), ("n=5&copies=3", "7", "3")] {
        let mut figure = open(&format!("cap?v=2&{query}"));
        assert_eq!(figure.adjust("n", n).warning, None);
        assert_eq!(value(&figure, "copies"), copies, "{query}");
    }
}

#[test]
fn n_takes_the_values_of_nodes_except_in_the_first_version() {
    for (diagram, count) in [("cap", 1), ("cap", 2), ("partitions", 2)] {
        let run = |query: &str| fingerprint(&format!("{diagram}?{query}={count}"));
        assert_eq!(run("v=2&n"), run("v=2&nodes"), "{diagram} {count}");
        assert_eq!(run("v=1&nodes"), run("v=2&nodes"), "{diagram} {count}");
        let first = open(&format!("{diagram}?v=1&n={count}"));
        assert_eq!((&*value(&first, "n"), first.warnings().len()), ("3", 1));
        assert_eq!(value(&open(&format!("{diagram}?n={count}")), "n"), count.to_string());
    }
    assert_eq!(value(&open("partitions?v=2&n=1"), "n"), "2");
}

#[test]
fn only_the_first_version_allows_an_interval_below_its_minimum() {
    let intervals = FIRST_VERSION.into_iter().filter(|row| row.2 == Former::Minimum(0));
    let intervals: Vec<_> = intervals.map(|(diagram, id, _)| (diagram, id)).collect();
    for entry in selected() {
        for spec in entry.specs {
            let is_listed = intervals.contains(&(entry.id, spec.id));
            assert_eq!(spec.interval_min > 0, is_listed, "{} {}", entry.id, spec.id);
        }
    }
    for (diagram, id) in intervals {
        let minimum = spec(diagram, id).text(spec(diagram, id).interval_min);
        for version in ["", "v=2&"] {
            let figure = open(&format!("{diagram}?{version}{id}=1us"));
            assert_eq!(value(&figure, id), minimum);
            assert!(figure.warnings().iter().any(|it| it.key == id), "{diagram} {id}");
            assert_eq!(value(&open(&format!("{diagram}?{version}{id}=0")), id), "0ms");
        }
        let first = open(&format!("{diagram}?v=1&{id}=1us"));
        assert_eq!((&*value(&first, id), first.warnings()), ("1us", &[][..]));
        let shared = first.short_link(false);
        assert_eq!(shared.version, Version::First);
        assert_eq!(open(&shared.to_string()).link(false), first.link(false));
    }
}

#[test]
fn a_short_interval_is_shared_as_the_first_version_after_other_changes() {
    for (id, text) in [("copies", "5"), ("n", "4"), ("n", "2")] {
        let mut figure = open("cap?v=1&sync=2ms&len=1s");
        figure.adjust(id, text);
        while figure.work(10_000) {}
        let link = figure.short_link(false);
        assert_eq!(link.version, Version::First);
        assert_eq!(Some(fingerprint(&link.to_string())), figure.fingerprint(), "{link}");
    }
}

/// Returns a query for each set of settings under which a parameter applies.
fn conditions(spec: &Spec) -> Vec<String> {
    let each = |(id, values): &(&str, &str)| {
        Vec::from_iter(values.split('|').map(|value| format!("{id}={value}")))
    };
    let queries: Vec<_> = spec.when.iter().chain(spec.or_when).flat_map(each).collect();
    if queries.is_empty() { vec![String::new()] } else { queries }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn no_duration_makes_a_run_long_by_being_short() {
    const EVENTS_MAX: u64 = 500_000;
    let (mut problems, mut count) = (Vec::new(), 0);
    for entry in selected() {
        // The write buffer's delay is an interval only if the holder resends.
        let resend = if entry.id == "evidence" { "&resend=on" } else { "" };
        for spec in entry.specs.iter().filter(|spec| spec.kind == Kind::Duration) {
            for condition in conditions(spec) {
                let shortest = spec.text(spec.clamp(1));
                let link = format!("{}?v=2&{condition}&{}={shortest}{resend}", entry.id, spec.id);
                let mut figure = open(&link);
                while figure.work(10_000) && figure.event_count() <= EVENTS_MAX {}
                count += 1;
                if figure.event_count() > EVENTS_MAX {
                    problems.push(link);
                }
            }
        }
    }
    assert_none(&problems);
    assert!(count > 100 || selected().len() < catalogue::ENTRIES.len(), "only {count} runs");
}
