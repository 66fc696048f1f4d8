//! The evidence in lazy replication: an update's causes, a tombstone, and the time that has passed.

use super::{Act, Attempts, Collector, Event, Piece, Remark, Wait, Worth};
use crate::config::{StoreMsg, StoreState};
use crate::params::{Guard, Params};
use i18n::tr;
use machine::NodeId;
use protocols::store::client::Op;
use protocols::store::lazy::{Entry, Stamp, State};
use sim::Clock;
use store_kit::cluster::NEVER_WRITTEN;
use store_kit::cluster::text::assignment;

/// Collects the wait of each write, given the replicas' clocks.
pub struct Waits(pub Vec<Clock>);

impl Collector for Waits {
    fn observe(&mut self, attempts: &mut Attempts, node: NodeId, event: Event<'_>) {
        let now = attempts.now;
        match event {
            Event::Request(id, op @ Op::Write(..)) if attempts.stamp(id, now).is_none() => {
                attempts.serve(node, (id, op), 0).lack = Some(Remark::NoTimestamp);
            }
            Event::Stepped(StoreState::Lazy(state)) => {
                for attempt in attempts.recent().filter(|it| it.actor == node && it.wait.is_none())
                {
                    let is_own =
                        |it: &&Entry| attempt.act == Act::Answer(Op::Write(it.key, it.value));
                    let Some(entry) = state.entries().iter().find(is_own) else { continue };
                    let (stamp, clock) = (entry.stamp.time, self.0[node.index()].read(now));
                    let needed = (stamp + clock.uncertainty).saturating_sub(clock.time);
                    attempt.wait = Some(Wait { stamp, from: now, needed });
                    // No replica could give a later write a lower timestamp.
                    attempt.is_harmless = self.0.iter().all(|it| it.read(now).latest() >= stamp);
                }
            }
            _ => {}
        }
    }
}

/// Collects the evidence for each update that a replica receives.
pub struct Updates {
    guard: Guard,
    /// The state of each replica after its latest step.
    states: Vec<State>,
    /// The updates that a replica has received, but has not stored yet.
    pending: Vec<(NodeId, Entry)>,
    /// The values that a replica has deleted without a tombstone.
    forgotten: Vec<(NodeId, Stamp)>,
}

impl Collector for Updates {
    fn observe(&mut self, attempts: &mut Attempts, node: NodeId, event: Event<'_>) {
        match event {
            Event::Received(_, StoreMsg::Lazy(message)) => {
                for update in message.entries.iter().filter(|it| it.value != NEVER_WRITTEN) {
                    if self.guard == Guard::Tombstones {
                        self.compare_stamps(attempts, node, update);
                    } else {
                        self.await_causes(attempts, node, update);
                    }
                }
            }
            Event::Stepped(StoreState::Lazy(state)) => {
                self.pending
                    .retain(|(at, it)| *at != node || find_causes(attempts, node, it, state));
                let before = std::mem::replace(&mut self.states[node.index()], state.clone());
                let gone = before.entries().iter().filter(|it| state.entry(it.key).is_none());
                self.forgotten.extend(gone.map(|entry| (node, entry.stamp)));
            }
            _ => {}
        }
    }
}

/// Adds the causes that a replica has to the evidence for an update. Returns true if the update is
/// still waiting.
fn find_causes(attempts: &mut Attempts, node: NodeId, update: &Entry, state: &State) -> bool {
    let (now, act) = (attempts.now, Act::Store(update.key, update.value));
    let Some(attempt) = attempts.open(node).find(|it| it.act == act) else { return false };
    let held = |key, stamp| state.entry(key).filter(|entry| entry.stamp >= stamp);
    for cause in update.after.iter().filter_map(|&(key, stamp)| held(key, stamp)) {
        attempt.add(Piece::new(now, cause.key, assignment(cause.key, cause.value)));
    }
    attempt.end = held(update.key, update.stamp).map(|entry| (now, entry.stamp == update.stamp));
    attempt.end.is_none()
}

impl Updates {
    pub fn new(params: &Params) -> Self {
        let states = vec![State::default(); params.replicas as usize];
        Self { guard: params.guard, states, pending: Vec::new(), forgotten: Vec::new() }
    }

    fn await_causes(&mut self, attempts: &mut Attempts, node: NodeId, update: &Entry) {
        let held = self.states[node.index()].entry(update.key);
        let is_pending = self.pending.iter().any(|(at, it)| (*at, it) == (node, update));
        if !is_pending && held.is_none_or(|held| held.stamp < update.stamp) {
            let act = Act::Store(update.key, update.value);
            let lack =
                update.after.first().map_or(Remark::NoCauses, |it| Remark::MissingCause(it.0));
            attempts.begin(node, act, update.after.len()).lack = Some(lack);
            self.pending.push((node, update.clone()));
        }
    }

    fn compare_stamps(&self, attempts: &mut Attempts, node: NodeId, update: &Entry) {
        let (held, now) = (self.states[node.index()].entry(update.key), attempts.now);
        if held.is_some_and(|held| held.stamp == update.stamp) {
            return;
        }
        let is_newer = held.is_none_or(|held| held.stamp < update.stamp);
        let attempt = attempts.begin(node, Act::Store(update.key, update.value), 1);
        attempt.end = Some((now, is_newer));
        let label = match held {
            Some(held) if held.value == NEVER_WRITTEN => tr!("tombstone").to_owned(),
            Some(held) => assignment(held.key, held.value),
            None if self.forgotten.contains(&(node, update.stamp)) => {
                attempt.lack = Some(Remark::ForgottenDeletion);
                return;
            }
            None => tr!("no value").to_owned(),
        };
        let remark = if is_newer { Remark::Newer } else { Remark::Older };
        attempt
            .add(Piece::new(now, 0, label).noted(Worth::Valid, remark(update.key, update.value)));
    }
}
