//! The part of the map that the main picture shows: one limit, its design patterns, and their
//! implementations.

use super::focus::Settings;
use super::route::applies;
use super::summary::title;
use chapter::layers::{Edge, Layer, MapNode, PLACES};
use figure::{Headline, Tone};

/// The longest title that fits the result's box, in characters.
const TITLE_MAX: usize = 28;

/// One limit and the nodes below it.
pub struct Path {
    /// The limit.
    pub limit: &'static MapNode,
    /// The edges from the limit to its design patterns.
    pub patterns: Vec<&'static Edge>,
    /// The implementations of those patterns, or of the selected pattern if there is one.
    pub implementations: Vec<&'static MapNode>,
}

/// Returns true if an edge leads from `from` to `to`.
pub fn is_linked(from: &MapNode, to: &MapNode) -> bool {
    from.edges().any(|edge| edge.to().id == to.id)
}

/// Returns true if `node` is `limit` or lies below it.
fn reaches(limit: &MapNode, node: &MapNode) -> bool {
    limit.id == node.id || limit.edges().any(|edge| reaches(edge.to(), node))
}

impl Path {
    /// Returns the path of the chosen limit. If the selected node is not on that path, it returns
    /// the first path through the selected node instead.
    pub fn new(params: &Settings) -> Self {
        let selected = params.told.place();
        let chosen = PLACES.iter().filter(|node| node.id == params.set.from.id());
        let limit = chosen
            .chain(PLACES)
            .find(|limit| selected.is_none_or(|node| reaches(limit, node)))
            .unwrap_or(&PLACES[0]);
        let patterns: Vec<_> = limit.edges().collect();
        let only = selected.filter(|node| node.layer == Layer::Design);
        let mut implementations: Vec<&MapNode> = Vec::new();
        for pattern in patterns.iter().map(|edge| edge.to()) {
            for node in pattern.edges().map(Edge::to) {
                let is_new = implementations.iter().all(|other| other.id != node.id);
                if is_new && only.is_none_or(|only| only.id == pattern.id) {
                    implementations.push(node);
                }
            }
        }
        Self { limit, patterns, implementations }
    }

    /// Returns the `count` implementations that matter most, in their order on the path: the
    /// selected one, then those that work. The patterns take turns, so that each is represented.
    pub fn leading(&self, params: &Settings, count: usize) -> Vec<&'static MapNode> {
        let selected = params.told.place().map(|node| node.id);
        let rank = |node: &MapNode| {
            let position = |edge: &&Edge| {
                let working = edge.to().edges().map(Edge::to);
                let mut peers = working.filter(|it| applies(params, it) == applies(params, node));
                peers.position(|peer| peer.id == node.id)
            };
            let turn = self.patterns.iter().filter_map(position).min();
            (Some(node.id) != selected, !applies(params, node), turn)
        };
        let mut order: Vec<usize> = (0..self.implementations.len()).collect();
        machine::sort_by_key(&mut order, |index| rank(self.implementations[*index]));
        order.truncate(count);
        machine::sort(&mut order);
        order.into_iter().map(|index| self.implementations[index]).collect()
    }

    /// Reports whether the limit applies, and how many of its implementations work.
    pub fn headline(&self, params: &Settings) -> Headline {
        let verb = if applies(params, self.limit) { "applies" } else { "does not apply" };
        let mut heading = format!("{} {verb}", title(self.limit));
        if heading.len() > TITLE_MAX {
            heading = format!("This limit {verb}");
        }
        let working = self.implementations.iter().filter(|node| applies(params, node)).count();
        let limits = PLACES.iter().filter(|node| node.layer == Layer::Truth);
        let sentence = format!(
            "Under these assumptions, {working} of its {} implementations can be used, and {} of \
             all {} limits apply.",
            self.implementations.len(),
            limits.clone().filter(|node| applies(params, node)).count(),
            limits.count(),
        );
        let verdict = ["flp", "cap"].into_iter().find(|id| *id == self.limit.id);
        Headline { verdict, ..Headline::new(Tone::Measured, heading, sentence) }
    }
}
