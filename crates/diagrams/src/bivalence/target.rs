//! What can be pointed at, in full, and what belongs to it.
//!
//! Targets are a delivery that can happen (`e:12`: to p1 from p2) or could have (`past:12@3`), a
//! configuration of the path (`at:3`), a delivery of the run (`turn:3`), a process (`p:0`), a message
//! (`m:2`), a mark (`v:both`), and a reason (`lens:waits`).

use super::game::{event, name};
use super::live::Letter;
use super::map::Map;
use super::play::{self, Choice, Run};
use super::snapshot::{Pair, Snapshot};
use super::words;
use crate::kit::parts::words::capital;
use machine::NodeId;

/// What targets are looked up in.
pub struct Known<'a> {
    /// The game's graph.
    pub map: &'a Map,
    /// The run.
    pub run: &'a Run,
    /// The moment.
    pub snapshot: &'a Snapshot,
}

impl Known<'_> {
    /// A target in full.
    pub fn describe(&self, target: &str) -> Option<String> {
        let (kind, which) = target.split_once(':')?;
        match kind {
            "e" => self.pending(pair(which)?),
            "at" => self.configuration(which.parse().ok()?),
            "turn" => self.turn(which.parse().ok()?),
            "p" => self.process(which.parse().ok()?),
            "m" => self.letter(which.parse().ok()?),
            "v" => Some(words::meaning(which).to_owned()),
            "lens" => Some(words::reason(which).to_owned()),
            _ => None,
        }
    }

    /// The targets that belong to another: a process's messages, a message's delivery and its process.
    pub fn related(&self, target: &str) -> Vec<String> {
        let Some((kind, which)) = target.split_once(':') else { return Vec::new() };
        let letters = || self.snapshot.letters.iter().map(|letter| (letter.id, letter));
        let to = |who: NodeId| letters().filter(move |(_, letter)| letter.to == who);
        match kind {
            "p" => which.parse().map_or_else(
                |_| Vec::new(),
                |who| to(NodeId(who)).map(|(at, _): (u32, _)| format!("m:{at}")).collect(),
            ),
            "e" => pair(which).map_or_else(Vec::new, |(receiver, sender)| {
                let own = to(receiver).filter(|(_, letter)| letter.from == sender && letter.now);
                let own = own.map(|(at, _): (u32, _)| format!("m:{at}"));
                own.chain([format!("p:{}", receiver.0)]).collect()
            }),
            "m" => {
                let letter = which.parse().ok().and_then(|id| self.flying(id));
                letter.filter(|letter| letter.now).map_or_else(Vec::new, |letter| {
                    vec![format!("e:{}", play::write(Choice::Deliver(letter.to, letter.from)))]
                })
            }
            _ => Vec::new(),
        }
    }

    fn pending(&self, (to, from): Pair) -> Option<String> {
        let branches = &self.snapshot.levels.last()?.branches;
        let branch = branches.iter().find(|branch| branch.pair() == (to, from))?;
        let says = match branch.what.says.as_str() {
            "" => String::new(),
            says => format!(" {} says: {}.", name(from), words::spoken(says)),
        };
        Some(format!("{}.{says} If it arrives now, {}.", event(to, from), words::effect(branch)))
    }

    fn configuration(&self, step: u32) -> Option<String> {
        let state = (step <= self.run.len()).then(|| self.run.state(step))?;
        let stand = words::stand(self.map.stand(state));
        Some(format!("After {}: {stand}.", words::deliveries(step)))
    }

    /// The delivery that led to a configuration, counted from 1.
    fn turn(&self, step: u32) -> Option<String> {
        let before = step.checked_sub(1).filter(|before| *before < self.run.len())?;
        Some(capital(&words::turn(self.map, self.run, before)))
    }

    fn process(&self, index: usize) -> Option<String> {
        let (face, own) = (self.snapshot.faces.get(index)?, name(NodeId(index as u8)));
        if face.dead {
            return Some(format!("{own} crashed before its first step."));
        }
        let does = face.decided.map_or_else(
            || format!("is in {}, {}", face.phase, face.value),
            |value| format!("has decided {value}"),
        );
        let wait = words::deliveries(self.snapshot.waits[index]);
        Some(format!("{own} {does}. It last received something {wait} ago."))
    }

    fn flying(&self, id: u32) -> Option<&Letter> {
        self.snapshot.letters.iter().find(|letter| letter.id == id)
    }

    fn letter(&self, id: u32) -> Option<String> {
        let letter = self.flying(id)?;
        let (from, to) = (name(letter.from), name(letter.to));
        let age = words::deliveries(self.snapshot.step - letter.since);
        let now = if letter.now {
            "It can arrive now.".to_owned()
        } else {
            format!("{to} reads it once it gets there in the protocol.")
        };
        let says = words::spoken(&letter.says);
        Some(format!("{from} tells {to}: {says}. On its way for {age}. {now}"))
    }
}

fn pair(code: &str) -> Option<Pair> {
    match play::read(code)? {
        Choice::Deliver(to, from) => Some((to, from)),
        _ => None,
    }
}
