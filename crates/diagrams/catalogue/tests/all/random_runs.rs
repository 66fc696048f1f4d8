//! Seeded random runs that no example describes: other settings, crashes, pauses and partitions.

use crate::helpers::{intervene, visible_controls};
use crate::lessons;
use figure::{Clock, Entry, Figure};
use machine::Time;
use params::{Kind, Link};
use sim::Rng;
use std::collections::BTreeSet;

/// The limit on a run's events, which keeps unlucky settings cheap.
const EVENTS: u64 = 30_000;

/// Computes the run of a link up to the limit, and moves the playhead to its end.
pub fn bounded_run(entry: &Entry, link: &str) -> Figure {
    let mut figure = entry.open_with_limit(EVENTS, &Link::parse_stored(link).0);
    complete(&mut figure);
    figure
}

fn complete(figure: &mut Figure) {
    while figure.work(10_000) {}
    figure.seek(figure.end());
}

/// Returns the links of a diagram's default run and of its examples.
pub fn example_links(entry: &Entry) -> Vec<String> {
    let examples = lessons::of(entry.id).examples.iter().map(|example| example.link.clone());
    examples.chain([entry.id.to_owned()]).collect()
}

/// Returns the link of an example with another seed, up to two other settings and up to three faults.
pub fn random_link(entry: &Entry, seed: u64) -> String {
    let mut random = Rng::new(seed);
    let mut below = |end: u64| random.bits() % end.max(1);
    let examples = example_links(entry);
    let start = Link::parse_stored(&examples[seed as usize % examples.len()]).0;
    let start = Link { fingerprint: None, ..start };
    let mut figure = entry.open_with_limit(EVENTS, &start);
    // Not every diagram has a seed.
    drop(figure.set_param("seed", &below(1_000).to_string()));
    for _ in 0..below(3) {
        let controls = visible_controls(&figure);
        let Some(spec) = controls.get(below(controls.len() as u64) as usize) else { break };
        let largest = match spec.kind {
            Kind::Choice(_) | Kind::Switch => spec.max,
            _ => spec.max.min(3 * spec.default + 10 * spec.step),
        };
        let value = spec.min + below((largest - spec.min) / spec.step + 1) * spec.step;
        // A value may be adjusted, with a warning.
        drop(figure.set_param(spec.id, &spec.text(value)));
    }
    complete(&mut figure);
    let nodes = nodes(&figure);
    let unit = if matches!(entry.clock, Clock::Steps(_)) { Time::s(1) } else { Time::ms(1) };
    for _ in 0..if nodes.is_empty() { 0 } else { below(4) } {
        let [a, b] = [(); 2].map(|()| &nodes[below(nodes.len() as u64) as usize]);
        let faults = [
            (format!("x{a}"), format!("r{a}")),
            (format!("z{a}"), format!("a{a}")),
            (format!("o{a}{b}"), "h".to_owned()),
            (format!("p{a}"), "h".to_owned()),
            (format!("p{a}{b}"), "h".to_owned()),
        ];
        let (fault, repair) = &faults[below(faults.len() as u64) as usize];
        let units = figure.end().as_us() / unit.as_us();
        let begin = below(units);
        // A repair after the end of the run does not happen.
        for (code, at) in [(fault, begin), (repair, begin + 1 + below(units))] {
            if at < units {
                figure.seek(unit * at);
                // Not every diagram allows every fault.
                drop(figure.apply_action(&intervene(code)));
                complete(&mut figure);
            }
        }
    }
    figure.link(false).to_string()
}

/// Returns the ids of the processes in the trace, except the clients.
fn nodes(figure: &Figure) -> Vec<String> {
    let mut nodes = BTreeSet::new();
    figure.trace(&mut |event| nodes.extend(event.process.clone()));
    nodes.into_iter().filter(|id| !id.starts_with('c')).collect()
}
