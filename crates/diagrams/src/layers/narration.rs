//! Narrates the route through the map and the runs of the workbench, and answers "Why?" for both.
//!
//! The *route* visits a limit, its design patterns and their implementations, one node per second.
//! The *workbench* simulates one protocol. A *cue* is one timed sentence.

use super::focus::Settings;
use super::map::{Assumption, EDGES, Layer, MapNode, NODES};
use super::overview::{Overview, SWITCHES};
use super::params::{Subject, assumption_label};
use super::path::Path;
use super::route::{Route, applies, assumptions, missing};
use super::summary::{summary, title};
use super::target::LayersTarget;
use super::workbench::Workbench;
use figure::{Cue, Explanation, Reason, RunTarget, VerdictStatus};
use machine::{NodeSet, Time};
use scene::Target;

/// The number of nodes of a route that are always narrated.
const ESSENTIAL: usize = 6;

/// Returns a cue for each node of a route.
pub fn route_cues(params: &Settings, route: &Route) -> Vec<Cue> {
    let cues = route.nodes.iter().enumerate().map(|(step, node)| {
        let before = &route.nodes[..step];
        let text = match route.parent(step) {
            _ if node.layer == Layer::Limit && !applies(params, node) => cause(params, node),
            _ if node.layer == Layer::Limit => format!("{} {}", cause(params, node), summary(node)),
            Some(pattern) if node.layer == Layer::Implementation => {
                format!("{} uses “{}”. {}.", title(node), pattern.name, summary(node))
            }
            _ if before.len() > 1 => format!("Another way: {}. {}.", node.name, summary(node)),
            _ if node.layer == Layer::Pattern => {
                format!("One way to cope: {}. {}.", node.name, summary(node))
            }
            _ => format!("{}. {}.", title(node), summary(node)),
        };
        let is_first_of_layer = before.iter().all(|other| other.layer != node.layer);
        let name = if is_first_of_layer {
            ["limit", "patterns", "protocols"][node.layer as usize]
        } else {
            ""
        };
        let cue = Cue::new(Time::s(step as u64), text).named(name).until(Time::s(step as u64 + 1));
        if step < ESSENTIAL { cue } else { cue.optional() }
    });
    cues.collect()
}

/// States in one sentence why a limit applies or does not apply.
fn cause(params: &Settings, limit: &MapNode) -> String {
    let assumed: Vec<&str> =
        assumptions(params, limit).iter().map(|requirement| requirement.label).collect();
    match missing(params, limit).first() {
        Some(assumption) => {
            format!("This limit does not apply, because you do not assume {assumption}.")
        }
        None if assumed.is_empty() => "This limit always applies.".to_owned(),
        None => format!("You assume {}.", assumed.join(", ")),
    }
}

/// Explains why the chosen limit applies or does not, and what follows for its protocols.
pub fn map_reason(params: &Settings) -> Reason {
    let path = Path::new(params);
    let mut targets: Vec<Target> = vec![LayersTarget::Node(path.limit.id).into()];
    let needs = assumptions(params, path.limit);
    targets.extend(
        needs.iter().map(|requirement| Target::from(LayersTarget::Assumption(requirement.label))),
    );
    let consequence = match path.implementations.iter().find(|node| !applies(params, node)) {
        Some(node) => {
            targets.push(LayersTarget::Node(node.id).into());
            let unmet = missing(params, node).join(" and ");
            format!("{} cannot be used, because it needs {unmet}.", title(node))
        }
        None if applies(params, path.limit) => summary(path.limit).to_owned(),
        None => "Its protocols can still be used.".to_owned(),
    };
    let premise = match cause(params, path.limit) {
        text if needs.is_empty() || !applies(params, path.limit) => text,
        text => format!("{}, so this limit applies.", text.trim_end_matches('.')),
    };
    Reason::new(format!("{premise} {consequence}"), targets)
}

/// Lists the names of up to three nodes, and counts any others.
fn names(nodes: &[&MapNode]) -> String {
    let name = |node: &&MapNode| match node.layer {
        Layer::Implementation => node.name.to_owned(),
        _ => format!("“{}”", node.name),
    };
    let mut names: Vec<_> = nodes.iter().take(3).map(name).collect();
    let last =
        if nodes.len() > 3 { Some(format!("{} more", nodes.len() - 3)) } else { names.pop() };
    let last = last.unwrap_or_default();
    if names.is_empty() { last } else { format!("{} and {last}", names.join(", ")) }
}

/// Explains which nodes a change of the assumptions has switched on and off. It names those of the
/// main picture, unless none of them has changed. Returns `None` if the assumptions are the same.
pub fn change_explanation(before: &Settings, after: &Settings) -> Option<Explanation> {
    let is_changed = |it: &Assumption| before.values.assumes(*it) != after.values.assumes(*it);
    let switches = SWITCHES.iter().map(|switch| switch.assumption);
    let bound = |params: &Settings| (params.values.majority, params.values.faulty);
    let premise = match switches
        .chain([Assumption::Signatures, Assumption::Clocks])
        .find(is_changed)
    {
        Some(it) => format!("You now assume {}.", assumption_label(it, after.values.assumes(it))),
        None if bound(before) != bound(after) => "You have changed the bound on faults.".to_owned(),
        None => return None,
    };
    let has_switched = |node: &&MapNode| applies(before, node) != applies(after, node);
    let shown = Overview::new(after, Path::new(after).limit, usize::MAX).columns.concat();
    let mut switched: Vec<_> = shown.into_iter().filter(has_switched).collect();
    let mut sentences = vec![premise];
    if switched.is_empty() {
        switched = NODES.iter().filter(has_switched).collect();
        let note =
            if switched.is_empty() { "Nothing changes." } else { "Only the full map changes." };
        sentences.push(note.to_owned());
    }
    for (is_limit, is_on) in [(true, true), (true, false), (false, false), (false, true)] {
        let mut nodes = switched.clone();
        nodes.retain(|it| (it.layer == Layer::Limit, applies(after, it)) == (is_limit, is_on));
        // Protocols are better known than their patterns.
        if nodes.iter().any(|node| node.layer == Layer::Implementation) {
            nodes.retain(|node| node.layer == Layer::Implementation);
        }
        let names = names(&nodes);
        sentences.push(match (is_limit, is_on, nodes.len()) {
            (_, _, 0) => continue,
            (true, true, 1) => format!("The limit {names} now applies."),
            (true, true, _) => format!("The limits {names} now apply."),
            (true, false, 1) => format!("The limit {names} no longer applies."),
            (true, false, _) => format!("The limits {names} no longer apply."),
            (false, true, _) => format!("You can now use {names}."),
            (false, false, _) => format!("You can no longer rely on {names}."),
        });
    }
    Some(Explanation { cause: sentences.join(" "), cure: None })
}

/// Explains the effect of the assumptions on the chosen limit and on its protocols.
pub fn map_explanation(params: &Settings) -> Explanation {
    let path = Path::new(params);
    let limit = title(path.limit);
    let unusable = path.implementations.iter().find(|node| !applies(params, node));
    let cause = match (missing(params, path.limit).first(), unusable) {
        (Some(assumption), _) => {
            format!("The limit “{limit}” does not apply, because you do not assume {assumption}.")
        }
        (None, Some(node)) => format!(
            "{protocol} is ruled out: it needs {unmet}. “More settings” has further assumptions.",
            protocol = title(node),
            unmet = missing(params, node).join(" and "),
        ),
        (None, None) => format!("The limit “{limit}” applies, and all its protocols can be used."),
    };
    Explanation { cause, cure: None }
}

impl Route {
    /// Returns the earlier node of the route that leads to the node at `step`.
    fn parent(&self, step: usize) -> Option<&'static MapNode> {
        let leads = |from: &&MapNode| {
            EDGES
                .iter()
                .any(|edge| (edge.from().id, edge.to().id) == (from.id, self.nodes[step].id))
        };
        self.nodes[..step].iter().copied().find(leads)
    }
}

impl Workbench<'_> {
    /// Returns the cues of the run up to `self.now`.
    pub fn narrate(self) -> Vec<Cue> {
        if self.params.show == Subject::Commit {
            return self.commit_cues();
        }
        let (narrator, count) = (self.narrator(), self.params.processes);
        let byzantine = narrator.record().byzantine;
        let faulty = match (byzantine.iter().next(), byzantine.len()) {
            (None, _) => String::new(),
            (Some(node), 1) => format!(" {node} is Byzantine: it may break the rules."),
            (_, many) => format!(" {many} are Byzantine: they may break the rules."),
        };
        let opening = Cue::new(Time::ZERO, format!("{count} processes take part.{faulty}"));
        let mut cues = vec![opening];
        for mut cue in narrator.message_cues(self.now) {
            // The opening sentence is read while the first messages start on their way.
            if cue.at == Time::ZERO {
                cue.at = cue.until / 3;
            }
            cues.push(cue);
        }
        cues.append(&mut narrator.event_cues(self.now));
        cues
    }

    /// Explains the result by the verdict that decides it, and by the faults of the run.
    pub fn reason(self) -> Option<Reason> {
        let (verdicts, record) = (self.verdicts(), self.narrator().record());
        let violated = verdicts.iter().find(|verdict| verdict.status == VerdictStatus::Violated);
        let first_sentence =
            violated.or(verdicts.first())?.explanation.split_inclusive(". ").next()?.trim_end();
        let all = NodeSet::first(record.proposals.len());
        let faults = match (record.byzantine.len(), record.down_at(self.now).len()) {
            (0, 0) => "No process is faulty.".to_owned(),
            (0, down) => format!("Crashes have stopped {down} of the {} processes.", all.len()),
            (byzantine, _) => {
                format!("Byzantine nodes make up {byzantine} of the {} processes.", all.len())
            }
        };
        let highlighted = if record.byzantine.is_empty() { all } else { record.byzantine };
        let targets = highlighted.iter().map(|node| RunTarget::Process(&node.to_string()).into());
        Some(Reason::new(format!("{first_sentence} {faults}"), targets.collect()))
    }
}
