//! Decides how a sequence shows each cut link.
//!
//! A *wall* lies between two lanes if no message can cross there, in either direction. Every other
//! cut link is *loose*: a note on one of its lanes names it, and only its own messages are marked.

use figure::sketch::{Cuts, Ending, Sheet, Sketch};
use i18n::tr;
use machine::Time;

/// A cut link, as its sender and its receiver.
type Link = (usize, usize);

/// The number of a sheet's first sets of cuts that may determine the order of its lanes.
const ORDERS_MAX: usize = 8;

/// The nodes in the order of their lanes.
pub struct Order {
    pub nodes: Vec<usize>,
    /// The cut links beside which a client's message still arrives, so that they can have no wall.
    bypassed: Cuts,
}

impl Order {
    /// Returns the order with the fewest loose links, which has the groups of a partition together.
    pub fn new(sheet: &Sheet) -> Self {
        let nodes = 0..sheet.runs.iter().map(|(_, it)| it.node_count()).min().unwrap_or(0);
        let sets = || sheet.runs.iter().flat_map(|(_, it)| &it.cuts).map(|(_, cuts)| cuts);
        let cost = |order: &Self| sets().map(|cuts| order.loose(cuts).len()).sum::<usize>();
        let mut bypassed = Vec::new();
        for (_, sketch) in &sheet.runs {
            for it in sketch.messages.iter().filter(|it| it.ending == Ending::Delivered) {
                let link = homes(sketch, (it.from, it.to));
                let is_cut =
                    [it.sent, it.ended].iter().all(|at| sketch.cuts_at(*at).contains(&link));
                if is_cut && link != (it.from, it.to) && !bypassed.contains(&link) {
                    bypassed.push(link);
                }
            }
        }
        let mut best = Self { nodes: nodes.clone().collect(), bypassed };
        for cuts in sets().take(ORDERS_MAX) {
            // A group is known by its first node.
            let group = |node: usize| nodes.clone().find(|it| !cuts.contains(&(node, *it)));
            let mut grouped = Self { nodes: Vec::new(), bypassed: best.bypassed.clone() };
            for first in nodes.clone() {
                grouped.nodes.extend(nodes.clone().filter(|it| group(*it).unwrap_or(*it) == first));
            }
            if cost(&grouped) < cost(&best) {
                best = grouped;
            }
        }
        best
    }

    /// Returns the position of a node among the nodes.
    pub fn position(&self, node: usize) -> usize {
        self.nodes.iter().position(|it| *it == node).unwrap_or(0)
    }

    /// Returns true if there is a wall before the node at a position.
    pub fn has_wall(&self, cuts: &[Link], position: usize) -> bool {
        let (before, after) = self.nodes.split_at(position);
        let is_cut = |a: usize, b: usize| {
            [(a, b), (b, a)].iter().all(|it| cuts.contains(it) && !self.bypassed.contains(it))
        };
        !before.is_empty() && before.iter().all(|a| after.iter().all(|b| is_cut(*a, *b)))
    }

    /// Returns true if a wall lies between two nodes. A client's own link never has one.
    pub fn separates(&self, cuts: &[Link], (a, b): Link) -> bool {
        if a.max(b) >= self.nodes.len() {
            return false;
        }
        let (a, b) = (self.position(a), self.position(b));
        (a.min(b)..a.max(b)).any(|it| self.has_wall(cuts, it + 1))
    }

    /// Returns the loose links.
    pub fn loose(&self, cuts: &[Link]) -> Cuts {
        cuts.iter().copied().filter(|link| !self.separates(cuts, *link)).collect()
    }

    /// Returns the notes for a change from one set of cuts to another: each with its actor, and with
    /// true if it reports a cut, and not a repair.
    pub fn notes(&self, sketch: &Sketch, old: &[Link], new: &[Link]) -> Vec<(usize, String, bool)> {
        let (mut healed, mut added) = (self.loose(old), self.loose(new));
        added.retain(|link| !healed.contains(link));
        healed.retain(|link| !new.contains(link) && !new.contains(&homes(sketch, *link)));
        if new.is_empty() && healed.len() > 2 {
            return vec![(healed[0].0, tr!("all links healed").to_owned(), false)];
        }
        let mut notes = Vec::new();
        for (links, is_cut) in [(added, true), (healed, false)] {
            for (node, is_two_way) in
                (0..sketch.actors.len()).flat_map(|it| [(it, true), (it, false)])
            {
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

/// Returns a link with each client's own node in place of the client.
pub fn homes(sketch: &Sketch, (from, to): Link) -> Link {
    [from, to].map(|actor| sketch.actors[actor].home.unwrap_or(actor)).into()
}

/// Returns each time after its start at which a sketch's cuts change, with the old and the new cuts.
pub fn changes(sketch: &Sketch) -> impl Iterator<Item = (Time, &[Link], &[Link])> {
    let mut times: Vec<Time> = sketch.cuts.iter().map(|(at, _)| *at).collect();
    times.dedup();
    let later = times.into_iter().filter(|at| *at > sketch.start);
    later.map(|at| (at, sketch.cuts_at(at - Time::us(1)), sketch.cuts_at(at)))
}
