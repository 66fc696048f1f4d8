//! Determines which nodes of the map apply under the assumptions, and builds the route from a limit
//! to its implementations.
//!
//! The map links limits, such as FLP, to design patterns, and patterns to implementations. A
//! [`Route`] implements [`Run`] with one step for each of its nodes. These steps are the clock on
//! which the main picture plays its [`Demonstration`].

use super::demonstration::Demonstration;
use super::focus::Settings;
use super::latency_choice::worded;
use super::map::{Assumption, Edge, Layer, MapNode, Relation, map_node};
use diagram_kit::parts::text::series;
use figure::LogLine;
use figure::run::Run;
use i18n::{tr, translate};
use layers_shared::params::assumption_key;
use machine::Time;
use params::Warning;
use sim::{Input, NodeNames};
use std::cell::OnceCell;

/// An assumption that a node needs.
#[derive(Clone, Copy)]
pub struct Requirement {
    /// The message key that names the assumption.
    pub key: &'static str,
    /// The assumption and its required value, unless no parameter represents it.
    pub condition: Option<(Assumption, bool)>,
    /// True if the user makes the assumption.
    pub is_met: bool,
    /// True for bounded delays that the node needs only eventually, and only to make progress.
    pub is_eventual: bool,
}

/// Returns the assumptions that a node needs. Among alternative sets of assumptions, it picks the
/// one with the fewest missing.
pub fn assumptions(params: &Settings, node: &MapNode) -> Vec<Requirement> {
    let evaluate = |&(assumption, expected): &(_, bool)| Requirement {
        key: assumption_key(assumption, expected),
        condition: Some((assumption, expected)),
        is_met: params.values.assumes(assumption) == expected,
        is_eventual: node.is_partially_synchronous() && assumption == Assumption::Asynchrony,
    };
    let nearest = node
        .needs
        .iter()
        .min_by_key(|needs| needs.iter().filter(|need| !evaluate(need).is_met).count());
    let mut requirements: Vec<_> =
        nearest.copied().unwrap_or_default().iter().map(evaluate).collect();
    // No parameter represents the problem itself. The user weakens it by selecting a weaker
    // problem.
    if node.id == "flp" && selects_weaker_problem(params) {
        let key = tr!(const "exact consensus");
        requirements
            .insert(0, Requirement { key, condition: None, is_met: false, is_eventual: false });
    }
    requirements
}

/// Returns true if the selected node solves a weaker problem than consensus.
pub fn selects_weaker_problem(params: &Settings) -> bool {
    params
        .texts
        .node()
        .is_some_and(|node| matches!(node.id, "weaker" | "close" | "broadcast" | "register"))
}

/// Returns the assumptions that a node needs and the user does not make.
pub fn missing(params: &Settings, node: &MapNode) -> Vec<Requirement> {
    let mut requirements = assumptions(params, node);
    requirements.retain(|requirement| !requirement.is_met);
    requirements
}

/// Returns true if a node that lacks these assumptions is still safe, and can only stall.
pub fn only_stalls(unmet: &[Requirement]) -> bool {
    matches!(unmet, [need] if need.is_eventual)
}

/// Returns the sentence for a node that [only stalls](only_stalls), or `None` for any other node.
pub fn stall_sentence(name: &str, unmet: &[Requirement]) -> Option<String> {
    only_stalls(unmet).then(|| {
        tr!("With {name}, safety still holds, but progress needs eventually bounded delays.")
    })
}

/// Lists the names of assumptions in prose.
pub fn listed(requirements: &[Requirement]) -> String {
    let name = |need: &Requirement| {
        if need.is_eventual { tr!("eventually bounded delays") } else { translate(need.key) }
    };
    series(requirements.iter().map(|need| name(need).to_owned()).collect())
}

/// Returns true if the user makes all assumptions that a node needs.
pub fn applies(params: &Settings, node: &MapNode) -> bool {
    missing(params, node).is_empty()
}

impl Edge {
    /// Returns true if the edge's design is usable and has a reason. A pattern that escapes a limit
    /// is the reason why that limit does not apply, so it needs no other.
    pub(super) fn is_live(&self, params: &Settings) -> bool {
        applies(params, self.to())
            && (self.relation == Relation::Escapes || applies(params, self.from()))
    }
}

/// A route through the map, with a playhead that advances one node per step.
pub struct Route {
    /// The nodes in order: the limit, its design patterns, and their implementations.
    pub nodes: Vec<&'static MapNode>,
    now: Time,
    demonstration: OnceCell<Demonstration>,
}

impl Route {
    /// Builds the route from the chosen limit through all nodes that apply. If a node is selected,
    /// the route consists of that node alone.
    pub fn new(params: &Settings) -> Self {
        if let Some(selected) = params.texts.node() {
            return Self {
                nodes: vec![worded(params, selected)],
                now: Time::ZERO,
                demonstration: OnceCell::new(),
            };
        }
        let mut nodes: Vec<&'static MapNode> =
            map_node(params.values.from.id()).into_iter().collect();
        // A breadth-first search, in which `nodes` is also the queue.
        let mut index = 0;
        while let Some(from) = nodes.get(index).copied() {
            let next = from.edges().map(Edge::to);
            let unvisited = next.filter(|next| {
                applies(params, next) && nodes.iter().all(|other| other.id != next.id)
            });
            let unvisited: Vec<_> = unvisited.collect();
            nodes.extend(unvisited);
            index += 1;
        }
        Self { nodes, now: Time::ZERO, demonstration: OnceCell::new() }
    }

    /// Returns a log line for each node reached after `from`, up to and including `to`.
    pub fn log_lines(&self, (from, to): (Time, Time)) -> Vec<LogLine> {
        let steps = (0..).map(Time::s).zip(&self.nodes);
        let reached = steps.filter(|(at, _)| *at > from && *at <= to);
        reached.map(|(at, node)| LogLine::new(at, node.labelled_statement())).collect()
    }

    /// Returns the demonstration of the main picture. The first call simulates its runs.
    pub(crate) fn demonstration(&self, params: &Settings) -> &Demonstration {
        self.demonstration.get_or_init(|| Demonstration::new(params, self.end()))
    }

    /// A selected protocol takes one step, in which its demonstration plays. Any other single node
    /// has none.
    pub(crate) fn end(&self) -> Time {
        Time::s(self.nodes.len() as u64 - u64::from(self.nodes[0].layer != Layer::Implementation))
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
        let step_start = Time::us(self.now.as_us() / second.as_us() * second.as_us());
        self.seek(if forward { step_start + second } else { step_start.saturating_sub(second) });
    }

    fn hash(&self) -> u64 {
        let words = self.nodes.iter().flat_map(|node| node.id.bytes().map(u32::from));
        machine::hash_words(&words.collect::<Vec<_>>())
    }

    fn inputs(&self) -> &[Input] {
        &[]
    }

    fn intervene(&mut self, _: Input) -> Result<(), String> {
        Err(tr!("The map runs no protocol. Change an assumption, or open an example.").to_owned())
    }

    fn remove_input(&mut self, _: usize) {}

    fn warnings(&self, _: &NodeNames) -> Vec<Warning> {
        Vec::new()
    }
}
