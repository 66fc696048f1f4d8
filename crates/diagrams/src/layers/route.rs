//! Determines which nodes of the map apply under the assumptions, and builds the route from a limit
//! to its implementations.

use super::focus::Settings;
use super::params::in_words;
use chapter::layers::{Edge, MapNode, map_node};
use figure::LogLine;
use figure::run::Run;
use machine::Time;
use params::Warning;
use sim::{Input, NodeNames};

/// Returns the assumptions of a node, each with true if it is made. Among alternative sets of
/// assumptions, it picks the one with the fewest missing.
pub fn assumptions(params: &Settings, place: &MapNode) -> Vec<(&'static str, bool)> {
    let made = |(what, is): &(_, bool)| params.set.assumes(*what) == *is;
    let nearest =
        place.needs.iter().min_by_key(|needs| needs.iter().filter(|it| !made(it)).count());
    let mut all: Vec<_> = nearest
        .copied()
        .unwrap_or_default()
        .iter()
        .map(|it| (in_words(it.0, it.1), made(it)))
        .collect();
    // No switch stands for the problem itself: a reader selects a weaker one.
    if place.id == "flp" && is_weaker(params) {
        all.insert(0, ("exact consensus", false));
    }
    all
}

/// Whether the selected place asks for less than consensus.
pub fn is_weaker(params: &Settings) -> bool {
    params
        .told
        .place()
        .is_some_and(|it| matches!(it.id, "weaker" | "close" | "broadcast" | "register"))
}

/// What is missing of what a place needs; empty if it applies.
pub fn missing(params: &Settings, place: &MapNode) -> Vec<&'static str> {
    assumptions(params, place).into_iter().filter(|it| !it.1).map(|it| it.0).collect()
}

/// Whether a place applies, or is possible, under what is assumed.
pub fn applies(params: &Settings, place: &MapNode) -> bool {
    missing(params, place).is_empty()
}

/// The time by which the narration of a node begins before the node's own step.
pub const LEAD: Time = Time::ms(800);

/// A route through the map, with a playhead that advances one node per step.
pub struct Route {
    /// The nodes in order: the truth, the designs that cope with it, and their implementations.
    pub places: Vec<&'static MapNode>,
    now: Time,
}

impl Route {
    /// Builds the route from the chosen limit through all nodes that apply. If a node is selected,
    /// the route consists of that node alone.
    pub fn new(params: &Settings) -> Self {
        if let Some(selected) = params.told.place() {
            return Self { places: vec![selected], now: Time::ZERO };
        }
        let mut places: Vec<&'static MapNode> =
            map_node(params.set.from.id()).into_iter().collect();
        let mut at = 0;
        while let Some(from) = places.get(at).copied() {
            let next = from.edges().map(Edge::to);
            let new = next
                .filter(|next| applies(params, next) && places.iter().all(|one| one.id != next.id));
            let new: Vec<_> = new.collect();
            places.extend(new);
            at += 1;
        }
        Self { places, now: Time::ZERO }
    }

    /// Returns the index of the node that is narrated at `now`.
    pub fn step_at(&self, now: Time) -> usize {
        (((now + LEAD).as_us() / Time::s(1).as_us()) as usize).min(self.places.len() - 1)
    }

    /// The places that were reached between two moments.
    pub fn tell(&self, (from, to): (Time, Time)) -> Vec<LogLine> {
        let all = (0..).map(Time::s).zip(&self.places);
        let new = all.filter(|(at, _)| *at > from && *at <= to);
        let words =
            |place: &MapNode| format!("{}: {}", place.name, place.words.trim_end_matches('.'));
        new.map(|(at, place)| LogLine::new(at, words(place))).collect()
    }

    fn end(&self) -> Time {
        Time::s(self.places.len() as u64 - 1)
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
        self.places.len() as u64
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
        let words = self.places.iter().flat_map(|place| place.id.bytes().map(u32::from));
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
