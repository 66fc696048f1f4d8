//! Narrates the route through the map, and answers "Why?" for it.
//!
//! The *route* visits a limit, its design patterns and their implementations, one node per second.
//! A *cue* is one timed sentence.

use super::focus::Settings;
use super::map::{Assumption, EDGES, Layer, MapNode, NODES};
use super::overview::{Overview, SWITCHES};
use super::params::assumption_key;
use super::path::Path;
use super::route::{Requirement, Route, applies, assumptions, listed, missing, stall_sentence};
use super::summary::{summary, title};
use super::target::LayersTarget;
use crate::kit::parts::text::series;
use figure::{Cause, Cue, CueKind, Explanation, Fact, FactKind, Reason, sentences};
use i18n::{tr, translate};
use machine::Time;
use scene::Target;

/// The number of nodes of a route that are always narrated.
const ESSENTIAL: usize = 6;

/// Returns a cue for each node of a route.
pub fn route_cues(params: &Settings, route: &Route) -> Vec<Cue> {
    let cues = route.nodes.iter().enumerate().map(|(step, node)| {
        let before = &route.nodes[..step];
        let (at, name, title, summary) =
            (Time::s(step as u64), node.label(), title(node), summary(node));
        let cue = match (node.layer, route.parent(step)) {
            (Layer::Limit, _) => limit_cue(params, node, at),
            (Layer::Pattern, _) if step > 1 => {
                Cue::new(CueKind::Pattern, at, tr!("Another way: {name}. {summary}."))
            }
            (Layer::Pattern, _) => {
                Cue::new(CueKind::Pattern, at, tr!("One way to cope: {name}. {summary}."))
            }
            (Layer::Implementation, Some(pattern)) => {
                let pattern = pattern.label();
                Cue::new(CueKind::Protocol, at, tr!("{title} uses “{pattern}”. {summary}."))
            }
            (Layer::Implementation, None) => {
                Cue::new(CueKind::Protocol, at, tr!("{title}. {summary}."))
            }
        };
        let is_first_of_layer = before.iter().all(|other| other.layer != node.layer);
        let name = if is_first_of_layer {
            [tr!("limit"), tr!("patterns"), tr!("protocols")][node.layer as usize]
        } else {
            ""
        };
        let cue = cue.named(name).until(at + Time::s(1));
        if step < ESSENTIAL { cue } else { cue.optional() }
    });
    cues.collect()
}

fn limit_cue(params: &Settings, limit: &MapNode, at: Time) -> Cue {
    let needs = assumptions(params, limit);
    let premise = match needs.iter().find(|need| !need.is_met) {
        Some(need) => {
            return Cue::new(CueKind::LimitLifted, at, lifted(need)).stating(lack(limit, need));
        }
        None if needs.is_empty() => tr!("This limit always applies.").to_owned(),
        None => tr!("You assume {assumptions}.", assumptions = listed(&needs)),
    };
    Cue::new(CueKind::LimitApplies, at, sentences(&premise, summary(limit)))
        .stating(fulfilment(limit))
}

/// States that a limit does not apply without an assumption.
fn lifted(need: &Requirement) -> String {
    let assumption = translate(need.key);
    tr!("This limit does not apply, because you do not assume {assumption}.")
}

/// Returns the fact that the user makes all assumptions of a limit.
fn fulfilment(limit: &MapNode) -> Fact {
    Fact::new(FactKind::AssumptionsMet).with("item", limit.id)
}

/// Returns the fact that a node lacks an assumption, with the setting that it needs.
fn lack(node: &MapNode, need: &Requirement) -> Fact {
    let fact = Fact::new(FactKind::AssumptionMissing).with("item", node.id);
    let (key, is_on) = match need.condition {
        None => return fact.with("key", "at").with("needs", "consensus"),
        Some((Assumption::FaultyBelow(parts), _)) => {
            return fact.with("key", "faulty").with("needs", parts);
        }
        Some((Assumption::Signatures, is_on)) => ("sign", is_on),
        Some((assumption, is_on)) => {
            let switch = SWITCHES.iter().find(|switch| switch.assumption == assumption);
            (switch.map_or("clock", |switch| switch.key), is_on)
        }
    };
    fact.with("key", key).with("needs", if is_on { "on" } else { "off" })
}

/// Explains why the chosen limit applies or does not, and what follows for its protocols.
pub fn map_reason(params: &Settings) -> Reason {
    let Path { limit, implementations } = Path::new(params);
    let mut targets: Vec<Target> = vec![LayersTarget::Node(limit.id).into()];
    let needs = assumptions(params, limit);
    targets.extend(needs.iter().map(|need| Target::from(LayersTarget::Assumption(need.key))));
    let lacking = needs.iter().find(|need| !need.is_met);
    let (kind, premise, fact) = match lacking {
        Some(need) => ("limit-lifted", lifted(need), lack(limit, need)),
        None if needs.is_empty() => {
            ("limit-applies", tr!("This limit always applies.").to_owned(), fulfilment(limit))
        }
        None => {
            let assumptions = listed(&needs);
            (
                "limit-applies",
                tr!("You assume {assumptions}, so this limit applies."),
                fulfilment(limit),
            )
        }
    };
    let Some(node) = implementations.iter().find(|node| !applies(params, node)) else {
        let consequence =
            lacking.map_or(summary(limit), |_| tr!("Its protocols can still be used."));
        return Reason::new(kind, sentences(&premise, consequence), targets).stating(fact);
    };
    targets.push(LayersTarget::Node(node.id).into());
    let unmet = missing(params, node);
    let (protocol, needs) = (title(node), listed(&unmet));
    let sentence = stall_sentence(protocol, &unmet)
        .unwrap_or_else(|| tr!("{protocol} cannot be used, because it needs {needs}."));
    let mut cause = Cause::new(lack(node, &unmet[0]), sentence);
    cause.basis.causes.extend(unmet[1..].iter().map(|need| lack(node, need)));
    Reason::new(kind, premise, targets).stating(fact).because(Some(cause))
}

/// Lists the names of up to three nodes, and counts any others.
fn names(nodes: &[&MapNode]) -> String {
    let name = |node: &&MapNode| match node.layer {
        Layer::Implementation => node.label().to_owned(),
        _ => tr!("“{name}”", name = node.label()),
    };
    let mut names: Vec<_> = nodes.iter().take(3).map(name).collect();
    names.extend((nodes.len() > 3).then(|| tr!("{count} more", count = nodes.len() - 3)));
    series(names)
}

/// Explains which nodes a change of the assumptions has switched on and off. It names those of the
/// main picture, unless none of them has changed. Returns `None` if the assumptions are the same.
pub fn change_explanation(before: &Settings, after: &Settings) -> Option<Explanation> {
    let is_changed = |it: &Assumption| before.values.assumes(*it) != after.values.assumes(*it);
    let switches = SWITCHES.iter().map(|switch| switch.assumption);
    let bound = |params: &Settings| (params.values.majority, params.values.faulty);
    let premise =
        match switches.chain([Assumption::Signatures, Assumption::Clocks]).find(is_changed) {
            Some(it) => {
                let assumption = translate(assumption_key(it, after.values.assumes(it)));
                tr!("You now assume {assumption}.")
            }
            None if bound(before) != bound(after) => {
                tr!("You have changed the bound on faults.").to_owned()
            }
            None => return None,
        };
    let has_switched = |node: &&MapNode| applies(before, node) != applies(after, node);
    let shown = Overview::new(after, Path::new(after).limit, usize::MAX).columns.concat();
    let mut switched: Vec<_> = shown.into_iter().filter(has_switched).collect();
    let mut changes = vec![premise];
    if switched.is_empty() {
        switched = NODES.iter().filter(has_switched).collect();
        let note = if switched.is_empty() {
            tr!("Nothing changes.")
        } else {
            tr!("Only the full map changes.")
        };
        changes.push(note.to_owned());
    }
    for (is_limit, is_on) in [(true, true), (true, false), (false, false), (false, true)] {
        let mut nodes = switched.clone();
        nodes.retain(|it| (it.layer == Layer::Limit, applies(after, it)) == (is_limit, is_on));
        // Protocols are better known than their patterns.
        if nodes.iter().any(|node| node.layer == Layer::Implementation) {
            nodes.retain(|node| node.layer == Layer::Implementation);
        }
        let names = names(&nodes);
        changes.push(match (is_limit, is_on, nodes.len()) {
            (_, _, 0) => continue,
            (true, true, count) => {
                tr!("The limit {names} now applies." | "The limits {names} now apply." % count)
            }
            (true, false, count) => tr!("The limit {names} no longer applies."
                | "The limits {names} no longer apply." % count),
            (false, true, _) => tr!("You can now use {names}."),
            (false, false, _) => tr!("You can no longer rely on {names}."),
        });
    }
    let cause = changes.iter().fold(String::new(), |text, next| sentences(&text, next));
    Some(Explanation { cause, cure: None })
}

/// Explains the effect of the assumptions on the chosen limit and on its protocols.
pub fn map_explanation(params: &Settings) -> Explanation {
    let path = Path::new(params);
    let limit = title(path.limit);
    let unusable = path.implementations.iter().find(|node| !applies(params, node));
    let cause = match (missing(params, path.limit).first(), unusable) {
        (Some(need), _) => {
            let assumption = translate(need.key);
            tr!("The limit “{limit}” does not apply, because you do not assume {assumption}.")
        }
        (None, Some(node)) => {
            let (protocol, unmet) = (title(node), missing(params, node));
            stall_sentence(protocol, &unmet).unwrap_or_else(|| {
                tr!(
                    "{protocol} is ruled out: it needs {unmet}. “More settings” has further \
                     assumptions.",
                    unmet = listed(&unmet),
                )
            })
        }
        (None, None) => tr!("The limit “{limit}” applies, and all its protocols can be used."),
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
