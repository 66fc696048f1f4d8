//! The files in `content/incidents/` are complete, and each step agrees with its run.

use crate::tours::has_picture;
use catalogue::ENTRIES;
use content::incidents::{self, Incident};
use content::story::Story;
use params::Link;

/// The parameters that schedule faults, set the load or choose random events.
const FAULT_KEYS: [&str; 12] = [
    "seed", "part", "at", "for", "crash", "down", "pause", "loss", "dup", "drift", "outage", "load",
];

/// Returns a link without the settings that a fix may change.
fn faults(link: &str) -> (String, String, Vec<(String, String)>) {
    let Link { diagram, ev, mut pairs, .. } = Link::parse(link).0;
    pairs.retain(|(key, _)| FAULT_KEYS.contains(&key.as_str()));
    pairs.sort();
    (diagram, ev, pairs)
}

#[test]
fn there_are_at_least_eight_incidents() {
    assert!(incidents::all().len() >= 8, "{} incidents", incidents::all().len());
}

#[test]
fn every_incident_separates_the_report_from_the_model() {
    for Incident { id, account, .. } in incidents::all() {
        for list in [&account.reported, &account.modelled, &account.omitted] {
            assert!(!list.is_empty(), "{id} has an empty list");
        }
        assert!(!account.sources.is_empty(), "{id} has no source");
        for source in &account.sources {
            assert!(source.url.starts_with("https://"), "{id}: {}", source.url);
        }
        assert!(ENTRIES.iter().any(|entry| entry.id == account.result), "{id}: unknown result");
    }
}

#[test]
fn the_fix_replays_the_faults_of_the_failure() {
    for Incident { id, failure, fix, .. } in incidents::all() {
        let broken = &failure.steps[0].link;
        for step in &failure.steps {
            assert_eq!(&step.link, broken, "{id}: the failure is one run");
        }
        for step in &fix.steps {
            assert_ne!(&step.link, broken, "{id}: the fix changes nothing");
            assert_eq!(faults(&step.link), faults(broken), "{id}");
        }
        assert_eq!(failure.names, fix.names, "{id}");
    }
}

#[test]
fn both_runs_end_with_an_expectation() {
    for incident in incidents::all() {
        for Story { id, steps, .. } in incident.stories() {
            let last = steps.last().expect("a step");
            assert!(!last.expect.is_empty(), "{}, {id}", incident.id);
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_step_meets_its_expectations() {
    let mut problems = Vec::new();
    for incident in incidents::all() {
        for story in incident.stories() {
            let played = story.play(ENTRIES, |step| {
                assert!(has_picture(step.figure, step.step.view.as_deref()), "{}", incident.id);
                let verdicts = step.figure.report().verdicts;
                for id in &incident.account.verdicts {
                    assert!(
                        verdicts.iter().any(|verdict| verdict.id == id),
                        "{}: {id}",
                        incident.id
                    );
                }
            });
            let unmet = played.unwrap_or_else(|problem| vec![problem]);
            problems.extend(unmet.iter().map(|problem| format!("{}.toml:{problem}", incident.id)));
        }
    }
    assert_eq!(problems, [""; 0]);
}
