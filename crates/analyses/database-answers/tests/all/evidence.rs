//! An answer's evidence is counted from the record, and only from the same settings.

use crate::real_comparison::model;
use crate::support::{configured, select};
use content::databases::catalogue;
use database_answers::EvidenceKind::{Model, Seen, Tested};
use database_answers::Question::{CutOff, Latency, LostWrite, OwnWrite, StaleRead, UndoneRead};
use database_answers::{Catalogue, EvidenceKind, Placement, Question, Record, Verdict};
use std::collections::BTreeSet;

const MAJORITY: &str =
    "settings causalConsistency=false readConcern=local readPreference=primary w=majority";

/// Returns the built-in data with another record, in whose rows a space separates the fields.
fn recorded(rows: &[&str]) -> Catalogue {
    let text = rows.join("\n").replace(' ', "\t").replace("\twrites=", " writes=");
    Catalogue { real: Record::parse(&text).unwrap(), ..catalogue().clone() }
}

fn evidence(data: &Catalogue, arguments: &str, question: Question) -> (EvidenceKind, String) {
    let evidence = select(data, arguments).unwrap().answer(question).unwrap().evidence;
    (evidence.kind, evidence.label)
}

#[test]
fn trials_count_for_their_own_version_settings_and_question() {
    let data = recorded(&[
        "product mongodb MongoDB 8.3.7 driver",
        MAJORITY,
        "trials 30",
        "outcome read-at-isolated-leader undone-read anomaly",
        "product mongodb MongoDB 8.0.23 driver",
        MAJORITY,
        "trials 10 stale-read=1 undone-read=2",
    ]);
    for (question, kind, label) in [
        (LostWrite, Tested, "Not seen in 40 fault trials on real MongoDB 8.3, 8.0"),
        (StaleRead, Seen, "Seen on real MongoDB 8.0, but not in 30 fault trials on 8.3"),
        (UndoneRead, Seen, "Seen on real MongoDB 8.3, 8.0"),
        (Latency, Model, "Model only"),
    ] {
        assert_eq!(evidence(&data, "mongodb", question), (kind, label.to_owned()));
    }
    for other in ["mongodb w=1", "mongodb w=2", "mongodb readPreference=primaryPreferred", "etcd"] {
        assert_eq!(evidence(&data, other, UndoneRead), (Model, "Model only".to_owned()), "{other}");
    }
}

#[test]
fn a_scripted_run_without_the_anomaly_is_no_fault_trial() {
    let data = recorded(&[
        "product etcd etcd 3.4.16 client",
        "settings consistency=linearizable",
        "outcome crashed-leader lost-write no-anomaly",
        "trials 0",
    ]);
    let label = "Not seen in scripted runs on real etcd 3.4; no random trials";
    assert_eq!(evidence(&data, "etcd", LostWrite), (Model, label.to_owned()));
}

#[test]
fn the_evidence_below_a_yes_does_not_deny_it() {
    for (row, kind, runs) in [
        ("trials 30", Tested, "30 fault trials"),
        ("outcome read-at-isolated-leader stale-read no-anomaly", Model, "scripted runs"),
    ] {
        let data = recorded(&["product mongodb MongoDB 8.3.7 driver", MAJORITY, row]);
        let label = format!("Shown by the model; {runs} on real MongoDB 8.3 did not hit this case");
        assert_eq!(evidence(&data, "mongodb", StaleRead), (kind, label));
    }
}

#[test]
fn trials_that_lack_the_fault_in_question_are_no_test() {
    let postgres = "Not tested on real PostgreSQL 18.6:";
    let alone = "the trials never stop only the database process";
    let undone = format!("{postgres} the trials never cancel a commit; {alone}");
    let lost = format!("{postgres} {alone}");
    let power = "Not tested on real Redis 8.8: the trials never simulate a power failure";
    for (arguments, question, label) in [
        ("postgres synchronous_mode=on", UndoneRead, undone.as_str()),
        ("postgres synchronous_mode=on synchronous_mode_strict=true", UndoneRead, undone.as_str()),
        ("postgres synchronous_standby_names=one", UndoneRead, undone.as_str()),
        ("postgres synchronous_standby_names=one", LostWrite, lost.as_str()),
        ("redis WAIT=2 appendonly=yes", LostWrite, power),
        ("redis WAIT=2 appendonly=yes", StaleRead, power),
        ("redis WAIT=2 appendonly=yes", OwnWrite, power),
    ] {
        let found = configured(arguments).answer(question).unwrap().evidence;
        assert_eq!((found.kind, found.label.as_str(), found.trials), (Model, label, 0));
    }
}

#[test]
fn a_possible_anomaly_of_a_recorded_product_names_its_fault_or_its_version() {
    let Catalogue { products, real, .. } = catalogue();
    for product in products.iter().filter(|it| real.versions.contains_key(&it.id)) {
        for statement in &product.possible {
            assert!(
                !statement.needs.is_empty() || statement.version.is_some(),
                "{}",
                statement.text
            );
        }
    }
}

#[test]
fn versions_differ_only_if_they_underwent_the_same_test() {
    let seen = "Seen on real MongoDB 8.3 in a scripted run";
    let untested = format!("{seen}; not tested on 8.0, where that script did not run");
    for (older, label) in
        [("", untested.as_str()), ("outcome paused-leader stale-read no-anomaly", seen)]
    {
        let data = recorded(&[
            "product mongodb MongoDB 8.3.7 driver",
            MAJORITY,
            "trials 18",
            "outcome paused-leader stale-read anomaly",
            "product mongodb MongoDB 8.0.23 driver",
            MAJORITY,
            "trials 18",
            older,
        ]);
        assert_eq!(evidence(&data, "mongodb", StaleRead), (Seen, label.to_owned()));
    }
}

#[test]
fn the_evidence_below_a_no_has_the_count_of_the_nearest_weak_setting() {
    let weak = MAJORITY.replace("w=majority", "w=1");
    let data = recorded(&[
        "product mongodb MongoDB 8.3.7 driver",
        &weak.replace("=local", "=majority"),
        "trials 18 lost-write=9",
        &weak,
        "trials 18 lost-write=4",
        MAJORITY,
        "trials 18",
        "product mongodb MongoDB 8.0.23 driver",
        &weak,
        "trials 10",
    ]);
    let label =
        "Not seen in 18 fault trials on real MongoDB 8.3 (with w=1, 4 of 28 trials showed it)";
    assert_eq!(evidence(&data, "mongodb", LostWrite), (Tested, label.to_owned()));
}

#[test]
fn the_write_that_real_patroni_lost_is_possible() {
    let label = "Seen on real PostgreSQL 18.6 when a script crashed the new primary, \
                 but not in 6 trials of other faults";
    for strict in ["false", "true"] {
        let arguments = format!("postgres synchronous_mode=on synchronous_mode_strict={strict}");
        let answer = configured(&arguments).answer(LostWrite).unwrap();
        assert_eq!((answer.answer, answer.evidence.label.as_str()), (Verdict::Possible, label));
    }
}

#[test]
fn no_answer_denies_an_anomaly_that_real_servers_have_shown() {
    let Record { outcomes, trials, .. } = &catalogue().real;
    let subjects = outcomes.iter().map(|it| (&it.product, &it.settings));
    let subjects: BTreeSet<_> =
        subjects.chain(trials.iter().map(|it| (&it.product, &it.settings))).collect();
    let mut seen = 0;
    for (product, settings) in subjects {
        let model = model(product, settings);
        for answer in Question::ANOMALIES.map(|it| model.answer(it).unwrap()) {
            if answer.evidence.kind == Seen {
                // Without a basis, the product's data does not explain the observation.
                let is_explained = answer.answer == Verdict::Possible && answer.basis.is_some();
                assert!(answer.answer == Verdict::Yes || is_explained, "{answer:?}");
                seen += 1;
            }
        }
    }
    assert!(seen > 0);
}

#[test]
fn a_real_anomaly_overrides_a_promise() {
    let subject = ["product etcd etcd 3.4.16 client", "settings consistency=linearizable"];
    for row in ["trials 9 lost-write=1", "outcome crashed-leader lost-write anomaly"] {
        let data = recorded(&[subject[0], subject[1], row]);
        let answer = select(&data, "etcd").unwrap().answer(LostWrite).unwrap();
        assert_eq!((answer.answer, answer.evidence.kind), (Verdict::Possible, Seen), "{row}");
    }
}

#[test]
fn a_cut_off_answer_is_seen_only_if_one_version_agrees_in_every_region() {
    let subject = ["product etcd etcd 3.4.16 client", "settings consistency=linearizable"];
    let leader = "outcome cut-off-leader cut-off reads=no writes=no";
    let follower = "outcome cut-off-follower cut-off reads=no writes=no";
    let different = "outcome cut-off-follower cut-off reads=works writes=no";
    let newer = "product etcd etcd 3.6.0 client";
    for (rows, kind) in [
        (vec![leader, follower], Seen),
        (vec![leader, "trials 40"], Model),
        (vec![leader, different], Model),
        (vec![leader, newer, subject[1], follower], Model),
    ] {
        let data = recorded(&[&subject[..], &rows].concat());
        assert_eq!(evidence(&data, "etcd", CutOff).0, kind, "{rows:?}");
    }
}

#[test]
fn a_real_latency_has_its_own_numbers_and_names_the_emulation() {
    let data = recorded(&[
        "product etcd etcd 3.4.16 client",
        "settings consistency=linearizable",
        "latency read index 76 147 303",
        "latency write majority 80 149 620",
        "outcome healthy latency measured",
    ]);
    let label = "Real etcd 3.4, with emulated delays of three regions: 76 to 620 ms";
    assert_eq!(evidence(&data, "etcd", Latency), (Seen, label.to_owned()));
    let runs = select(&data, "etcd").unwrap().answer(Latency).unwrap().runs;
    assert_eq!(runs.iter().map(|it| it.real_version.is_some()).collect::<Vec<_>>(), [true, false]);
}

#[test]
fn every_latency_names_its_deployment_and_one_region_is_faster() {
    for product in &catalogue().products {
        let answer = select(catalogue(), &product.id).unwrap().answer(Latency).unwrap();
        let placements: Vec<_> = answer.deployments.iter().map(|it| it.placement).collect();
        let expected = match (product.in_one_region, &product.zones) {
            (true, _) => &[Placement::Zones][..],
            (false, None) => &[Placement::Regions],
            (false, Some(_)) => &[Placement::Regions, Placement::Zones],
        };
        assert_eq!(placements, expected, "{}", product.id);
        assert_eq!(answer.deployments[0].latencies, answer.latencies);
        for (deployment, run) in answer.deployments.iter().zip(&answer.runs) {
            assert!(answer.label.contains(&deployment.summary) && run.id == deployment.run);
            let slowest = deployment.latencies.iter().map(|it| it.read_ms.max(it.write_ms)).max();
            let is_local = deployment.placement == Placement::Zones;
            assert!(!is_local || slowest < Some(20), "{}: {deployment:?}", product.id);
        }
    }
}
