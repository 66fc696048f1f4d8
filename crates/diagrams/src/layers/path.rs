//! The part of the map that the main picture shows: one limit, its design patterns, and their
//! implementations.

use super::focus::Settings;
use super::map::{Edge, MapNode, NODES};
use super::route::applies;
use super::summary::title;
use figure::{Headline, Tone};

/// The longest title that fits the result's box, in characters.
const TITLE_MAX: usize = 28;

/// One limit and the nodes below it.
pub struct Path {
    /// The limit.
    pub limit: &'static MapNode,
    /// The edges from the limit to its design patterns.
    pub patterns: Vec<&'static Edge>,
    /// The implementations of those patterns.
    pub implementations: Vec<&'static MapNode>,
}

/// Returns true if `node` is `limit` or lies below it.
fn reaches(limit: &MapNode, node: &MapNode) -> bool {
    limit.id == node.id || limit.edges().any(|edge| reaches(edge.to(), node))
}

impl Path {
    /// Returns the path of the chosen limit. If the selected node is not on that path, it returns
    /// the first path through the selected node instead.
    pub fn new(params: &Settings) -> Self {
        let selected = params.texts.node();
        let chosen = NODES.iter().filter(|node| node.id == params.values.from.id());
        let limit = chosen
            .chain(NODES)
            .find(|limit| selected.is_none_or(|node| reaches(limit, node)))
            .unwrap_or(&NODES[0]);
        let patterns: Vec<_> = limit.edges().collect();
        let mut implementations: Vec<&MapNode> = Vec::new();
        for pattern in patterns.iter().map(|edge| edge.to()) {
            for node in pattern.edges().map(Edge::to) {
                if implementations.iter().all(|other| other.id != node.id) {
                    implementations.push(node);
                }
            }
        }
        Self { limit, patterns, implementations }
    }

    /// Returns the implementations to draw under each pattern: one each, and then more until there
    /// are `capacity` in all. The selected node comes first, then those that work.
    pub fn columns(&self, params: &Settings, capacity: usize) -> Vec<Vec<&'static MapNode>> {
        let selected = params.texts.node().map(|node| node.id);
        let count = self.patterns.len();
        let selected_pattern = self.patterns.iter().position(|edge| Some(edge.to().id) == selected);
        let mut columns: Vec<Vec<&MapNode>> = vec![Vec::new(); count];
        let mut taken = Vec::new();
        for turn in 0..count * capacity {
            // The patterns take turns. After the first round, a selected pattern gets every turn.
            let index = selected_pattern.filter(|_| turn >= count).unwrap_or(turn % count);
            let nodes = self.patterns[index].to().edges().map(Edge::to);
            let best = nodes
                .filter(|node| !taken.contains(&node.id))
                .min_by_key(|node| (Some(node.id) != selected, !applies(params, node)));
            if let Some(node) = best.filter(|_| taken.len() < capacity.max(count)) {
                taken.push(node.id);
                columns[index].push(node);
            }
        }
        columns
    }

    /// Returns the wordings of a note on the other limits that follow from the assumptions, from
    /// the longest to the shortest. Limits that need no assumption are left out.
    pub fn other_limits(&self, params: &Settings) -> Vec<String> {
        let is_other = |node: &&MapNode| node.layer == self.limit.layer && node.id != self.limit.id;
        let follows = |node: &&MapNode| !node.needs[0].is_empty() && applies(params, node);
        let names: Vec<_> =
            NODES.iter().filter(is_other).filter(follows).map(|node| node.name).collect();
        let list = names.join(", ");
        match names.len() {
            0 => vec!["Your assumptions add no other limit".into(), "No limit added".into()],
            1 => vec![format!("Your assumptions add this limit: {list}"), "1 limit added".into()],
            count => vec![
                format!("Your assumptions add these limits: {list}"),
                format!("Limits added: {list}"),
                format!("Your assumptions add {count} other limits"),
                format!("{count} limits added"),
            ],
        }
    }

    /// Reports whether the limit applies, and how many of its implementations work.
    pub fn headline(&self, params: &Settings) -> Headline {
        let verb = if applies(params, self.limit) { "applies" } else { "does not apply" };
        let mut heading = format!("{} {verb}", title(self.limit));
        if heading.len() > TITLE_MAX {
            heading = format!("This limit {verb}");
        }
        let working = self.implementations.iter().filter(|node| applies(params, node)).count();
        let total = self.implementations.len();
        let share = match working {
            0 => "None of the".to_owned(),
            3.. if working == total => "All".to_owned(),
            _ => format!("{working} of the"),
        };
        let work = if working > 1 { "work" } else { "works" };
        let sentence = if working == 0 && !applies(params, self.limit) {
            "Your assumptions lack one of its conditions, so you need none of its design patterns."
                .to_owned()
        } else {
            format!("{share} {total} example protocols {work} under your assumptions.")
        };
        let verdict = ["flp", "cap"].into_iter().find(|id| *id == self.limit.id);
        Headline { verdict, ..Headline::new(Tone::Measured, heading, sentence) }
    }
}
