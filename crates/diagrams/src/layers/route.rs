//! Determines which nodes of the map apply under the assumptions, and builds the route from a limit
//! to its implementations.

use super::focus::Settings;
use super::map::{Edge, MapNode, map_node};
use super::params::assumption_label;
use figure::LogLine;
use figure::run::Run;
use machine::Time;
use params::Warning;
use sim::{Input, NodeNames};

/// Returns the assumptions of a node, each with true if it is made. Among alternative sets of
/// assumptions, it picks the one with the fewest missing.
pub fn assumptions(params: &Settings, node: &MapNode) -> Vec<(&'static str, bool)> {
    let is_met =
        |(assumption, expected): &(_, bool)| params.values.assumes(*assumption) == *expected;
    let nearest =
        node.needs.iter().min_by_key(|needs| needs.iter().filter(|it| !is_met(it)).count());
    let mut all: Vec<_> = nearest
        .copied()
        .unwrap_or_default()
        .iter()
        .map(|it| (assumption_label(it.0, it.1), is_met(it)))
        .collect();
    // No parameter represents the problem itself. The user weakens it by selecting a weaker
    // problem.
    if node.id == "flp" && is_weaker(params) {
        all.insert(0, ("exact consensus", false));
    }
    all
}

/// Returns true if the selected node solves a weaker problem than consensus.
pub fn is_weaker(params: &Settings) -> bool {
    params
        .texts
        .node()
        .is_some_and(|it| matches!(it.id, "weaker" | "close" | "broadcast" | "register"))
}

/// Returns the assumptions that a node needs and the user does not make.
pub fn missing(params: &Settings, node: &MapNode) -> Vec<&'static str> {
    assumptions(params, node).into_iter().filter(|it| !it.1).map(|it| it.0).collect()
}

/// Returns true if the user makes all assumptions that a node needs.
pub fn applies(params: &Settings, node: &MapNode) -> bool {
    missing(params, node).is_empty()
}

/// The time by which the narration of a node begins before the node's own step.
pub const LEAD: Time = Time::ms(800);

/// A route through the map, with a playhead that advances one node per step.
pub struct Route {
    /// The nodes in order: the limit, its design patterns, and their implementations.
    pub nodes: Vec<&'static MapNode>,
    now: Time,
}

impl Route {
    /// Builds the route from the chosen limit through all nodes that apply. If a node is selected,
    /// the route consists of that node alone.
    pub fn new(params: &Settings) -> Self {
        if let Some(selected) = params.texts.node() {
            return Self { nodes: vec![selected], now: Time::ZERO };
        }
        let mut nodes: Vec<&'static MapNode> =
            map_node(params.values.from.id()).into_iter().collect();
        let mut index = 0;
        while let Some(from) = nodes.get(index).copied() {
            let next = from.edges().map(Edge::to);
            let new = next.filter(|next| {
                applies(params, next) && nodes.iter().all(|other| other.id != next.id)
            });
            let new: Vec<_> = new.collect();
            nodes.extend(new);
            index += 1;
        }
        Self { nodes, now: Time::ZERO }
    }

    /// Returns the index of the node that is narrated at `now`.
    pub fn step_at(&self, now: Time) -> usize {
        (((now + LEAD).as_us() / Time::s(1).as_us()) as usize).min(self.nodes.len() - 1)
    }

    /// Returns a log line for each node reached after `from`, up to and including `to`.
    pub fn log_lines(&self, (from, to): (Time, Time)) -> Vec<LogLine> {
        let all = (0..).map(Time::s).zip(&self.nodes);
        let new = all.filter(|(at, _)| *at > from && *at <= to);
        let text =
            |node: &MapNode| format!("{}: {}", node.name, node.statement.trim_end_matches('.'));
        new.map(|(at, node)| LogLine::new(at, text(node))).collect()
    }

    fn end(&self) -> Time {
        Time::s(self.nodes.len() as u64 - 1)
    }
}

impl Run for Route {
    type Notation = NodeNames;

    fn work(&mut self, _events: u32) -> bool {
        false
    }

    fn now(&self) -> Time {
        self.now
    }

    fn known_end(&self) -> Option<Time> {
        Some(self.end())
    }

    fn computed_until(&self) -> Time {
        self.end()
    }

    fn event_count(&self) -> u64 {
        self.nodes.len() as u64
    }

    fn seek(&mut self, to: Time) {
        self.now = to.min(self.end());
    }

    fn step(&mut self, forward: bool) {
        let second = Time::s(1);
        let whole = Time::us(self.now.as_us() / second.as_us() * second.as_us());
        self.seek(if forward { whole + second } else { whole.saturating_sub(second) });
    }

    fn hash(&self) -> u64 {
        let words = self.nodes.iter().flat_map(|node| node.id.bytes().map(u32::from));
        machine::hash_words(&words.collect::<Vec<_>>())
    }

    fn inputs(&self) -> &[Input] {
        &[]
    }

    fn intervene(&mut self, _: Input) -> Result<(), String> {
        Err("The map runs no protocol. Change an assumption, or open an example.".to_owned())
    }

    fn remove_input(&mut self, _: usize) {}

    fn warnings(&self, _: &NodeNames) -> Vec<Warning> {
        Vec::new()
    }
}
