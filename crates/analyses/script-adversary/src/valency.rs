//! Finds the decisions that are possible at each moment of a stalled run of consensus.

use crate::lookahead::look_ahead;
use crate::nodes::node_name;
use crate::protocol::Protocol;
use crate::recording::{Recording, Valency};
use crate::step::Step;
use crate::world::{Pending, World};
use i18n::tr;

/// A step that passes over the oldest event, after which the look-ahead finds only one decision.
#[derive(Clone, Copy)]
pub struct Delay {
    pub step: usize,
    /// The event that is held back.
    pub event: Pending,
    /// The decision that the look-ahead finds after that event.
    pub value: u8,
}

/// Returns, for 0 and for 1, true if the look-ahead finds a run to that decision.
fn found_decisions(protocol: &mut Protocol, world: &World) -> [bool; 2] {
    look_ahead(protocol, world).0.map(|run| run.is_some())
}

/// Gives each moment its valency, and explains the steps that pass over the oldest event.
pub fn annotate(protocol: &mut Protocol, recording: &mut Recording) -> Vec<Delay> {
    // A decision that is possible later is possible earlier too.
    let mut possible = [false; 2];
    for (world, moment) in recording.worlds.iter().zip(&mut recording.moments).rev() {
        let has_inputs = world.proposer().is_none();
        if has_inputs && possible != [true; 2] {
            let found = found_decisions(protocol, world);
            possible = [0, 1].map(|value| possible[value] || found[value]);
        }
        moment.valency = match possible {
            [true, true] => Some(Valency::Both),
            [true, false] if has_inputs => Some(Valency::Zero),
            [false, true] if has_inputs => Some(Valency::One),
            _ => None,
        };
    }
    let steps = 1..=recording.end();
    let delays: Vec<Delay> = steps.filter_map(|step| delay(protocol, recording, step)).collect();
    for delay in &delays {
        let sentence = &mut recording.moments[delay.step].sentence;
        *sentence = format!("{sentence} {}", delay.reason(protocol));
    }
    delays
}

/// Tests whether a step keeps both decisions possible, while the oldest event would not.
fn delay(protocol: &mut Protocol, recording: &Recording, number: usize) -> Option<Delay> {
    let mut world = recording.worlds[number - 1].clone();
    let oldest = *world.pending.first()?;
    let delivery = Step::Deliver(oldest.origin);
    let is_delayed = matches!(recording.step(number), Step::Deliver(_))
        && recording.worlds[number].find(oldest.origin).is_some()
        && recording.moments[number].valency == Some(Valency::Both);
    (is_delayed && world.allows(delivery)).then(|| world.apply(protocol, delivery))?;
    let value = match found_decisions(protocol, &world) {
        [true, false] => 0,
        [false, true] => 1,
        _ => return None,
    };
    Some(Delay { step: number, event: oldest, value })
}

impl Delay {
    /// Explains why the adversary holds the event back.
    pub fn reason(&self, protocol: &Protocol) -> String {
        let Self { step, event: Pending { event, .. }, value } = *self;
        let (to, label) = (node_name(event.to), protocol.value(event.content).label());
        match event.from.map(node_name) {
            Some(from) => tr!(
                "In step {step}, the adversary holds back “{label}” from {from} to {to}: had it \
                 arrived then, the look-ahead would find only the decision {value}."
            ),
            None => {
                tr!("In step {step}, the adversary holds back the timer “{label}” of {to}: had it \
                 expired then, the look-ahead would find only the decision {value}.")
            }
        }
    }
}
