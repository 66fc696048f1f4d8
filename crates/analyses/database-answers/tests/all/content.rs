//! The files in `content/databases/` agree with the models.

use crate::support::{configured, open};
use content::databases::{catalogue, problems};
use database_answers::{Catalogue, Configuration, Question, Verdict};
use params::Kind;
use scenario::{Action, Statement};
use std::collections::BTreeSet;

/// A product with more configurations, such as Riak, is answered in full only with all seeds.
const UNSAMPLED_MAX: u64 = 64;

#[test]
fn the_files_describe_every_product_of_the_diagram() {
    assert_eq!(problems(), [""; 0]);
    let spec = catalogue::pacelc::ENTRY.specs.iter().find(|it| it.id == "db").unwrap();
    let Kind::Choice(options) = spec.kind else { panic!("db is a choice") };
    let ids: Vec<_> = catalogue().products.iter().map(|it| it.id.as_str()).collect();
    assert_eq!(ids, options[1..].iter().map(|it| it.id).collect::<Vec<_>>());
    for (family, scenarios) in &catalogue().families {
        let names: BTreeSet<_> = scenarios.iter().map(|it| &it.id).collect();
        assert_eq!(names.len(), scenarios.len(), "{family} repeats an id");
    }
}

#[test]
fn the_diagram_has_the_same_defaults_and_refusals() {
    for product in &catalogue().products {
        let link = configured(&product.id).link();
        for setting in &product.settings {
            let default = &setting.values[0];
            let explicit = open(&format!(
                "{link}&{}={}",
                setting.key,
                default.link.as_ref().unwrap_or(&default.name)
            ));
            assert!(explicit.warnings().is_empty(), "{link}: {}", setting.name);
            assert_eq!(explicit.link(false), open(&link).link(false));
        }
        for settings in product.combinations() {
            let link = product.link(&settings);
            let warning = open(&link).warnings().first().map(|it| it.message.clone());
            match (product.refusal(&settings), warning) {
                (None, None) => {}
                (Some(refusal), Some(warning)) if warning.contains(&refusal.text) => {}
                different => panic!("{link}: {different:?}"),
            }
        }
    }
}

#[test]
fn every_scenario_is_used_and_has_only_the_assumed_faults() {
    let mut used = BTreeSet::new();
    for product in &catalogue().products {
        for configuration in configured(&product.id).alternatives() {
            assert_ne!(configuration.overview().reads, "", "{}", configuration.link());
            let family = configuration.deployment.family;
            for scenario in
                configuration.scenarios().filter(|it| used.insert((family, it.id.clone())))
            {
                let text = configuration.text(scenario);
                assert!(scenario.skew || !text.contains("skew="), "{text}");
                for line in scenario::parse(&text, catalogue::ENTRIES).unwrap().statements {
                    let is_assumed = match line.statement {
                        Statement::Act(Action::ClockRate { .. }) => scenario.skew,
                        Statement::Act(
                            Action::TimeOut(_) | Action::Restart { is_empty: true, .. },
                        ) => false,
                        other => matches!(
                            other,
                            Statement::Act(_) | Statement::Wait(_) | Statement::Until(_)
                        ),
                    };
                    assert!(is_assumed, "{}: {}", scenario.id, line.text);
                }
            }
        }
    }
    assert_eq!(used.len(), catalogue().families.values().flatten().count(), "{used:?}");
}

#[test]
fn the_data_gives_the_same_answers_after_its_transfer_as_json() {
    let copy: Catalogue =
        serde_json::from_str(&serde_json::to_string(catalogue()).unwrap()).unwrap();
    assert_eq!(
        database_answers::answer(&copy, "mongodb", &[]).unwrap(),
        configured("mongodb").report().unwrap()
    );
}

/// Returns the disagreements between a configuration's runs and its vendor's statements.
fn disagreements(configuration: &Configuration<'static>) -> Vec<String> {
    let answers = match configuration.report() {
        Ok(report) => report.answers,
        Err(error) => return vec![error.message],
    };
    let mut found = Vec::new();
    for answer in answers.iter().filter(|it| Question::ANOMALIES.contains(&it.id)) {
        let mut report = |problem: &str| {
            found.push(format!("{} {}: {problem}", configuration.link(), answer.id.id()));
        };
        if answer.answer == Verdict::Yes {
            if configuration.promise(answer.id).is_some() {
                report(&format!("{} breaks the promise", answer.runs[0].id));
            }
            continue;
        }
        if answer.answer == Verdict::No && !answer.notes.is_empty() {
            report("a note accompanies a No; make it a caveat, which has a label");
        }
        if configuration.applicable(&configuration.product.documented, answer.id).next().is_some() {
            report("no run shows the documented anomaly");
        }
        // The run of one answer must not contradict another answer.
        for scenario in configuration.scenarios() {
            if configuration.run(scenario, answer.id).is_ok_and(|it| it.outcome == "anomaly") {
                report(&format!(
                    "{} shows the anomaly, but does not list the question",
                    scenario.id
                ));
            }
        }
    }
    found
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_setting_has_answers_and_every_documented_anomaly_is_a_yes() {
    let mut failures = Vec::new();
    for product in &catalogue().products {
        let all: Vec<_> = configured(&product.id).alternatives().collect();
        let count = all.len() as u64;
        let indices =
            if count > UNSAMPLED_MAX { sampling::seeds(count) } else { (0..count).step_by(1) };
        failures.extend(indices.flat_map(|index| disagreements(&all[index as usize])));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
