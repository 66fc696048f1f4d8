//! Narrates the route through the map.
//!
//! The *route* visits a limit, its design patterns and their implementations, one node per second.
//! A *cue* is one timed sentence.

use super::finding::Finding;
use super::focus::Settings;
use super::map::{EDGES, Layer, MapNode};
use super::route::Route;
use super::summary::{summary, title};
use figure::{Cue, CueKind};
use i18n::tr;
use machine::Time;

/// The number of nodes of a route that are always narrated.
const ESSENTIAL: usize = 6;

/// Returns a cue for each node of a route.
pub fn route_cues(params: &Settings, route: &Route) -> Vec<Cue> {
    let cues = route.nodes.iter().enumerate().map(|(step, node)| {
        let before = &route.nodes[..step];
        let (at, name, title, summary) =
            (Time::s(step as u64), node.label(), title(node), summary(node));
        let cue = match (node.layer, route.parent(step)) {
            (Layer::Limit, _) => {
                let finding = Finding::of(params, node);
                let kind = match finding {
                    Finding::Applies(_) => CueKind::LimitApplies,
                    Finding::Lifted(_) => CueKind::LimitLifted,
                };
                Cue::new(kind, at, finding.statement(node)).stating(finding.fact(node))
            }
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
