//! The rules by which the models must agree with a record of real servers. They apply to the
//! committed record, and to each new one that `cargo xtask test --real` makes.

use database_answers::{
    Answer, Configuration, DOUBLE_FAILOVER, Question, RealOutcome, Record, Scenario, Settings,
    Trials, UntriedFault, Verdict,
};
use std::collections::BTreeMap;

/// The largest intended difference between a real minimum and the model's latency.
const TOLERANCE_MS: i64 = 25;
/// The outcome of a history that has the anomaly in question.
pub const ANOMALY: &str = "anomaly";

/// A product, a setting, its value, and an anomaly under that value.
type Known = (&'static str, &'static str, &'static str, Question);

/// The anomalies that the random trials must find.
const SOUGHT: [Known; 5] = [
    ("etcd", "consistency", "serializable", Question::StaleRead),
    ("mongodb", "w", "1", Question::LostWrite),
    ("mysql", "group_replication_consistency", "BEFORE", Question::StaleRead),
    ("postgres", "synchronous_mode", "off", Question::LostWrite),
    ("redis", "WAIT", "0", Question::LostWrite),
];

/// The anomalies that the real servers must show in a scenario, as the model does if it has that
/// scenario.
const REQUIRED: [Known; 6] = [
    ("etcd", "consistency", "serializable", Question::StaleRead),
    ("mongodb", "w", "1", Question::LostWrite),
    ("mongodb", "readConcern", "local", Question::UndoneRead),
    ("mongodb", "readPreference", "secondary", Question::StaleRead),
    ("mysql", "group_replication_consistency", "BEFORE", Question::StaleRead),
    ("postgres", "synchronous_mode_strict", "true", Question::LostWrite),
];

/// Returns the model of a product with these settings.
pub fn model(product: &str, settings: &Settings) -> Configuration<'static> {
    let settings: Vec<_> = settings.clone().into_iter().collect();
    Configuration::new(content::databases::catalogue(), product, &settings).expect("valid settings")
}

/// Returns the record's row for each scenario of a model. Its hash covers the scenario's own link
/// keys and its statements, with the product's waits.
pub fn script_rows(model: &Configuration<'_>) -> Vec<String> {
    let row = |scenario: &Scenario| {
        let text = model.text(scenario).replacen(&model.link(), "", 1);
        let hash = machine::stable_hash(text.as_bytes());
        format!("script\t{}\t{:08x}", scenario.id, hash >> 32)
    };
    model.scenarios().map(row).collect()
}

/// Returns the model's answer to one question.
pub fn answer(model: &Configuration<'_>, question: Question) -> Answer {
    model.answer(question).expect("an answer to each question")
}

/// Returns the real latency minus the model's in each region, in milliseconds.
pub fn excess_ms(answer: &Answer, is_write: bool, minima_ms: [u32; 3]) -> [i64; 3] {
    std::array::from_fn(|region| {
        let model = &answer.latencies[region];
        i64::from(minima_ms[region])
            - i64::from(if is_write { model.write_ms } else { model.read_ms })
    })
}

/// Returns true if the real latencies meet their target in every region.
pub fn is_close(excess_ms: [i64; 3]) -> bool {
    excess_ms.iter().all(|it| it.abs() <= TOLERANCE_MS)
}

/// Returns true if a limit of an answer names this version, as `8.0` names `8.0.23`.
pub fn version_caveat(model: &Configuration<'_>, question: Question, version: &str) -> bool {
    let caveats = model.applicable(&model.product.caveats, question);
    let mut named = caveats.filter_map(|it| it.version.as_ref());
    named.any(|it| format!("{version}.").starts_with(&format!("{it}.")))
}

/// Returns true if a limit of an answer names the fault of the scenario [`DOUBLE_FAILOVER`].
pub fn excludes_double_failover(model: &Configuration<'_>, question: Question) -> bool {
    let mut caveats = model.applicable(&model.product.caveats, question);
    caveats.any(|it| it.needs.contains(&UntriedFault::DoubleFailover))
}

/// Returns true if the product's data allows for an anomaly on one version of the servers. No limit
/// of a "No" excuses an anomaly, because the real clients stay within those limits.
pub fn admits(model: &Configuration<'_>, question: Question, version: &str) -> bool {
    let mut possible = model.applicable(&model.product.possible, question);
    version_caveat(model, question, version)
        || possible.any(|it| it.version.is_none())
        || answer(model, question).answer == Verdict::Yes
}

/// Describes each outcome and each random trial that contradicts an answer.
///
/// Real timing can miss an anomaly of the model, or produce it in another scenario. An anomaly in
/// a scenario therefore requires only the answer "Yes", or a limit that names the version. A random
/// trial has faults that the models omit, so "Possible" is enough there. The service in a cut-off
/// region must be the same. The double failover needs a limit that names it.
pub fn contradictions(record: &Record) -> Vec<String> {
    let (mut problems, mut models) = (Vec::new(), BTreeMap::new());
    for real in &record.outcomes {
        let RealOutcome { product, version, settings, scenario, question, outcome } = real;
        let model = models.entry((product, settings)).or_insert_with(|| model(product, settings));
        if scenario == DOUBLE_FAILOVER {
            if !excludes_double_failover(model, *question) {
                problems.push(format!("no limit of the answer names the fault of {real:?}"));
            }
        } else if !model.scenarios().any(|it| it.id == *scenario && it.questions.contains(question))
        {
            problems.push(format!("the scenario no longer exists: {real:?}"));
        } else if outcome == ANOMALY || *question == Question::CutOff {
            let answer = answer(model, *question);
            let agrees = match question {
                Question::CutOff => shows(&answer, real),
                _ => answer.answer == Verdict::Yes || version_caveat(model, *question, version),
            };
            if !agrees {
                problems.push(format!("the model answers {:?}, despite {real:?}", answer.label));
            }
        }
    }
    for trials @ Trials { product, version, settings, seen, .. } in &record.trials {
        let model = models.entry((product, settings)).or_insert_with(|| model(product, settings));
        for &question in seen.keys().filter(|it| !admits(model, **it, version)) {
            let (label, id) = (answer(model, question).label, question.id());
            problems.push(format!("the model answers {label:?} to {id}, despite {trials:?}"));
        }
    }
    problems
}

fn shows(answer: &Answer, real: &RealOutcome) -> bool {
    answer.runs.iter().any(|run| run.id == real.scenario && run.outcome == real.outcome)
}

/// Describes each known anomaly of a product that the record lacks. A test that misses them is too
/// weak to support a "No".
pub fn missing_anomalies(record: &Record, product: &str) -> Vec<String> {
    let is_reproduced = |&(id, name, value, question): &Known| {
        record.outcomes.iter().any(|it| {
            (it.product.as_str(), it.question, it.outcome.as_str()) == (id, question, ANOMALY)
                && it.settings[name] == value
                && (it.scenario == DOUBLE_FAILOVER
                    || shows(&answer(&model(id, &it.settings), question), it))
        })
    };
    let is_found = |&(id, name, value, question): &Known| {
        let mut trials = record.trials.iter();
        trials.any(|it| {
            it.product == id && it.settings[name] == value && it.seen.contains_key(&question)
        })
    };
    let missing = |list: &[Known], is_present: &dyn Fn(&Known) -> bool, text: &str| {
        let absent = list.iter().filter(|it| it.0 == product && !is_present(it));
        absent.map(|it| format!("{text}: {it:?}")).collect::<Vec<_>>()
    };
    let scenarios = missing(&REQUIRED, &is_reproduced, "a required anomaly was not reproduced");
    [scenarios, missing(&SOUGHT, &is_found, "no random trial found a known anomaly")].concat()
}
