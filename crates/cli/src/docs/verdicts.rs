//! Finds the verdict ids of a diagram.
//!
//! A diagram does not declare all its verdicts, because they depend on its settings. This module
//! therefore starts many short runs and collects the ids that they report.

use content::lessons;
use figure::Entry;
use params::{Kind, Link, Spec};
use protocols::store::raft::invariants::{ALL, ELECTION_SAFETY};

/// The length of each run, in events. A verdict is reported before its result is known.
const EVENTS: u32 = 200;

/// Returns the ids in the order of their first appearance, starting with the default run.
pub fn ids(entry: &Entry) -> Vec<&'static str> {
    let examples = lessons::of(entry.id).examples.iter().map(|example| example.query().to_owned());
    let variants = entry.specs.iter().flat_map(variants);
    let queries = [String::new()].into_iter().chain(examples).chain(variants);
    let mut ids = Vec::new();
    for id in queries.flat_map(|query| reported_ids(entry, &query)) {
        if !ids.contains(&id) {
            ids.push(id);
        }
    }
    ids
}

/// Returns the ids of Raft's log invariants, as Markdown. They can replace the verdict id
/// `log-safety`, but a short run reports none of them.
pub fn log_invariants() -> String {
    let others = ALL.iter().filter(|invariant| invariant.id != ELECTION_SAFETY.id);
    others.map(|invariant| format!("`{}`", invariant.id)).collect::<Vec<_>>().join(", ")
}

/// Returns a query for each value of a choice or a switch, with the setting that enables it.
fn variants(spec: &Spec) -> Vec<String> {
    let values = match spec.kind {
        Kind::Choice(options) => options.iter().map(|option| option.id).collect(),
        Kind::Switch => vec!["on", "off"],
        _ => Vec::new(),
    };
    // `when` names another parameter, and the values (`a|b`) at which this one has an effect.
    let condition = spec.when.map_or_else(String::new, |(id, enabling)| {
        format!("&{id}={}", enabling.split('|').next().unwrap_or(enabling))
    });
    values.iter().map(|value| format!("{}={value}{condition}", spec.id)).collect()
}

fn reported_ids(entry: &Entry, query: &str) -> Vec<&'static str> {
    let link = Link::parse(&format!("{}?{query}", entry.id)).0.literal();
    let mut figure = entry.open_with_limit(EVENTS.into(), &link);
    figure.work(EVENTS);
    figure.seek(figure.computed_until());
    figure.report().verdicts.iter().map(|verdict| verdict.id).collect()
}
