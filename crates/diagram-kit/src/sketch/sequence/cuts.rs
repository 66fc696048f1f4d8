//! Decides how a sequence shows each cut link.
//!
//! A *wall* lies between two lanes if no message can cross there, in either direction. Every other
//! cut link is *loose*: a note on one of its lanes names it, and only its own messages are marked.

use figure::sketch::{Cuts, Sheet, Sketch};
use i18n::tr;
use machine::Time;

/// A cut link, as its sender and its receiver.
type Link = (usize, usize);

/// The number of a sheet's first sets of cuts that may determine the order of its lanes.
const ORDERS_MAX: usize = 8;

/// The nodes in the order of their lanes.
pub struct Order(pub Vec<usize>);

impl Order {
    /// Returns the order with the fewest loose links, which has the groups of a partition together.
    pub fn new(sheet: &Sheet) -> Self {
        let nodes = 0..sheet.runs.iter().map(|(_, it)| it.node_count()).min().unwrap_or(0);
        let sets = || sheet.runs.iter().flat_map(|(_, it)| &it.cuts).map(|(_, cuts)| cuts);
        let cost = |order: &Self| sets().map(|cuts| order.loose(cuts).len()).sum::<usize>();
        let mut best = Self(nodes.clone().collect());
        for cuts in sets().take(ORDERS_MAX) {
            // A group is known by its first node.
            let group = |node: usize| nodes.clone().find(|it| !cuts.contains(&(node, *it)));
            let mut grouped = Self(Vec::new());
            for first in nodes.clone() {
                grouped.0.extend(nodes.clone().filter(|it| group(*it).unwrap_or(*it) == first));
            }
            if cost(&grouped) < cost(&best) {
                best = grouped;
            }
        }
        best
    }

    /// Adds the nodes that only one run of a pair has.
    pub fn with_nodes_of(mut self, sketch: &Sketch) -> Self {
        self.0.extend(self.0.len()..sketch.node_count());
        self
    }

    /// Returns the position of a node among the nodes.
    pub fn position(&self, node: usize) -> usize {
        self.0.iter().position(|it| *it == node).unwrap_or(0)
    }

    /// Returns true if there is a wall before the node at a position.
    pub fn has_wall(&self, cuts: &[Link], position: usize) -> bool {
        let (before, after) = self.0.split_at(position);
        let is_cut = |a: usize, b: usize| cuts.contains(&(a, b)) && cuts.contains(&(b, a));
        !before.is_empty() && before.iter().all(|a| after.iter().all(|b| is_cut(*a, *b)))
    }

    /// Returns true if a wall lies between two nodes.
    pub fn separates(&self, cuts: &[Link], (a, b): Link) -> bool {
        let (a, b) = (self.position(a), self.position(b));
        (a.min(b)..a.max(b)).any(|it| self.has_wall(cuts, it + 1))
    }

    /// Returns the loose links.
    pub fn loose(&self, cuts: &[Link]) -> Cuts {
        cuts.iter().copied().filter(|link| !self.separates(cuts, *link)).collect()
    }

    /// Returns the notes for a change from one set of cuts to another: each with its node, and with
    /// true if it reports a cut, and not a repair.
    pub fn notes(&self, sketch: &Sketch, old: &[Link], new: &[Link]) -> Vec<(usize, String, bool)> {
        let (mut healed, mut added) = (self.loose(old), self.loose(new));
        added.retain(|link| !healed.contains(link));
        healed.retain(|link| !new.contains(link));
        if new.is_empty() && healed.len() > 2 {
            return vec![(healed[0].0, tr!("all links healed").to_owned(), false)];
        }
        let mut notes = Vec::new();
        for (links, is_cut) in [(added, true), (healed, false)] {
            for (node, is_two_way) in self.0.iter().flat_map(|it| [(*it, true), (*it, false)]) {
                let is_named = |&&(a, b): &&Link| {
                    a == node && links.contains(&(b, a)) == is_two_way && (a < b || !is_two_way)
                };
                let names = links.iter().filter(is_named).map(|(_, b)| &*sketch.actors[*b].name);
                let (from, to) = (&sketch.actors[node].name, Vec::from_iter(names).join(", "));
                let text = match (is_cut, is_two_way) {
                    _ if to.is_empty() => continue,
                    (true, true) => tr!("cut between {from} and {to}"),
                    (true, false) => tr!("cut from {from} to {to}"),
                    (false, true) => tr!("healed between {from} and {to}"),
                    (false, false) => tr!("healed from {from} to {to}"),
                };
                notes.push((node, text, is_cut));
            }
        }
        notes
    }
}

/// Returns each time after its start at which a sketch's cuts change, with the old and the new cuts.
pub fn changes(sketch: &Sketch) -> impl Iterator<Item = (Time, &[Link], &[Link])> {
    let mut times: Vec<Time> = sketch.cuts.iter().map(|(at, _)| *at).collect();
    times.dedup();
    let later = times.into_iter().filter(|at| *at > sketch.start);
    later.map(|at| (at, sketch.cuts_at(at - Time::us(1)), sketch.cuts_at(at)))
}
