//! The *barriers* of a panel: the zigzag lines between lanes whose nodes cannot reach each other.

use super::labels::{Label, Line, Placer, Subject};
use super::panel::Builder;
use figure::sketch::Message;
use i18n::tr;
use machine::Time;
use scene::{Point, TEXT, Token};

/// The largest number of cut links that are named one by one.
const NAMED_MAX: usize = 3;

/// One zigzag line.
pub struct Barrier {
    pub line: Line,
    /// The times of its first and its last event in the row.
    times: [Time; 2],
    text: String,
}

impl Builder<'_> {
    pub fn barriers(&self) -> Vec<Barrier> {
        let mut barriers: Vec<Barrier> = Vec::new();
        for (index, (from, cuts)) in self.sketch.cuts.iter().enumerate() {
            let to = self.sketch.cuts.get(index + 1).map_or(Time::MAX, |(at, _)| *at);
            if *from == to || !self.axis.shows(*from, to) {
                continue;
            }
            let (left, right) =
                (self.axis.x(*from).unwrap_or(0.0), self.axis.x(to).unwrap_or(self.length));
            let times = self.times(*from, to);
            for (y, text) in self.borders(cuts) {
                let line = (Point::new(left, y), Point::new(right, y));
                match barriers.iter_mut().find(|it| it.line.1 == line.0 && it.text == text) {
                    Some(earlier) => (earlier.line.1, earlier.times[1]) = (line.1, times[1]),
                    None => barriers.push(Barrier { line, times, text }),
                }
            }
        }
        barriers
    }

    /// Returns the position of the first barrier on a lost message's way, if a cut link loses it.
    pub fn stopping_barrier(&self, message: &Message, barriers: &[Barrier]) -> Option<f32> {
        let node = |actor: usize| self.sketch.actors[actor].home.unwrap_or(actor);
        let link = (node(message.from), node(message.to));
        let times = self.times(message.sent, message.ended);
        let at = times.into_iter().find(|at| self.sketch.cuts_at(*at).contains(&link))?;
        let (from, to) = (self.y(message.from), self.y(message.to));
        let present = barriers.iter().filter(|it| (it.times[0]..=it.times[1]).contains(&at));
        let between = present.map(|it| it.line.0.y).filter(|y| (y - from) * (to - y) > 0.0);
        between.min_by_key(|y| (y - from).abs() as u32)
    }

    /// Labels the barriers. Those with the same words share one label.
    pub fn label_barriers(barriers: &[Barrier], placer: &mut Placer<'_>) {
        for (index, barrier) in barriers.iter().enumerate() {
            if barriers[..index].iter().all(|it| it.text != barrier.text) {
                let equal = barriers.iter().filter(|it| it.text == barrier.text);
                let lines: Vec<Line> = equal.map(|it| it.line).collect();
                let label = Label::new(&barrier.text, TEXT.bold().token(Token::Red), barrier.times);
                placer.place(label, &Subject::Lines(&lines));
            }
        }
    }

    /// Returns the position and the words of each barrier for a set of cut links.
    fn borders(&self, cuts: &[(usize, usize)]) -> Vec<(f32, String)> {
        let nodes = || 0..self.sketch.node_count();
        let name = |node: usize| &*self.sketch.actors[node].name;
        let before = |node: usize| self.y(node) - self.grid.pitch / 2.0;
        // A side of a partition is known by its first node.
        let side = |node: usize| nodes().find(|it| !cuts.contains(&(node, *it))).unwrap_or(node);
        let is_partition =
            nodes().all(|a| nodes().all(|b| cuts.contains(&(a, b)) == (side(a) != side(b))));
        if is_partition {
            let borders = || nodes().skip(1).filter(|node| side(*node) != side(node - 1));
            let text = if borders().all(|node| side(node) == node) {
                tr!("partition").to_owned()
            } else {
                let members = |first| nodes().filter(move |it| side(*it) == first).map(name);
                let sides = nodes().filter(|it| side(*it) == *it);
                let sides: Vec<_> = sides.map(|it| Vec::from_iter(members(it)).join(" ")).collect();
                tr!("partition {sides}", sides = sides.join(" | "))
            };
            return borders().map(|node| (before(node), text.clone())).collect();
        }
        let links = || cuts.iter().filter(|(a, b)| a < b || !cuts.contains(&(*b, *a)));
        let border = |&(a, b): &(usize, usize)| {
            let (from, to) = (name(a), name(b));
            let text = match links().count() {
                count if count > NAMED_MAX => tr!("{count} link cut" | "{count} links cut" % count),
                _ if cuts.contains(&(b, a)) => tr!("cut between {from} and {to}"),
                _ => tr!("cut from {from} to {to}"),
            };
            // The barrier is as near to the sender as its working links allow.
            let works = |node: &usize| !cuts.contains(&(a, *node));
            let next =
                if a < b { (a..b).rfind(works).map(|it| it + 1) } else { (b..=a).find(works) };
            (before(next.unwrap_or(b)), text)
        };
        links().map(border).collect()
    }
}
