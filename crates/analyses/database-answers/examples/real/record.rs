//! Writes one product's rows of the record, whose format `crates/base/database-format/src/record.rs` describes.

use crate::cluster::{Installation, SAMPLES};
use crate::comparison::script_rows;
use crate::experiment::{ATTEMPTS, Observations, Results};
use crate::subjects::{PLANS, Plan};
use anyhow::Result;
use database_answers::Question;
use std::collections::BTreeSet;
use std::process::Command;
use std::{env, thread};

/// The start of the rows about one version of a product.
const SECTION: &str = "\nproduct\t";

/// Returns the rows of one product.
pub fn rows(plan: &Plan, installations: &[Installation], results: &Results) -> String {
    let subjects: Vec<_> = plan.groups.iter().flat_map(|it| plan.subjects(it)).collect();
    let (id, name, client) = (plan.product, &subjects[0].model.product.name, &results.client);
    let mut rows = Vec::new();
    for Installation { version, is_modelled, .. } in installations {
        rows.push(format!("{SECTION}{id}\t{name}\t{version}\t{client}"));
        if *is_modelled {
            let scripts = subjects.iter().flat_map(|it| script_rows(&it.model));
            rows.extend(scripts.collect::<BTreeSet<_>>());
        }
        for subject in &subjects {
            if let Some(own) = results.observations.get(&(version.clone(), subject.name.clone())) {
                let settings = subject.model.settings.iter();
                let pairs: Vec<_> =
                    settings.map(|(name, value)| format!("{name}={value}")).collect();
                rows.push(format!("\nsettings\t{}", pairs.join("\t")));
                rows.extend(observation_rows(own));
            }
        }
    }
    rows.join("\n") + "\n"
}

fn observation_rows(Observations { outcomes, trials, latencies }: &Observations) -> Vec<String> {
    let mut rows = Vec::new();
    if !trials.is_empty() {
        let counts = Question::ANOMALIES.into_iter().filter_map(|question| {
            let count = trials.iter().filter(|it| it.contains(&question)).count();
            (count > 0).then(|| format!("\t{}={count}", question.id()))
        });
        rows.push(format!("trials\t{}{}", trials.len(), counts.collect::<String>()));
    }
    for ((scenario, question), outcome) in outcomes {
        rows.push(format!("outcome\t{scenario}\t{}\t{outcome}", question.id()));
    }
    rows.extend_from_slice(latencies);
    rows
}

/// Returns a record with a new header and new rows for one product. The other rows stay.
pub fn replace(record: &str, product: &str, rows: &str) -> Result<String> {
    let mut text = header()?;
    for plan in &PLANS {
        if plan.product == product {
            text += rows;
            continue;
        }
        let is_own = |section: &&str| section.split('\t').next() == Some(plan.product);
        text.extend(record.split(SECTION).filter(is_own).flat_map(|it| [SECTION, it]));
    }
    Ok(text)
}

fn header() -> Result<String> {
    let date = String::from_utf8(Command::new("date").args(["-u", "+%F"]).output()?.stdout)?;
    let (cores, architecture) = (thread::available_parallelism()?, env::consts::ARCH);
    Ok(format!(
        "# Written by `UPDATE=1 cargo xtask test --real`. See crates/base/database-format/src/record.rs.\n\
         date\t{date}\
         method\tThree members with default timers ran on one Linux machine ({architecture}, \
         {cores} cores). A TCP proxy or a router between network namespaces emulated partitions \
         and the delays between Virginia (the leader), Dublin and Singapore. A scenario had up to \
         {ATTEMPTS} attempts. A latency is the minimum of at least {SAMPLES} requests.\n"
    ))
}
