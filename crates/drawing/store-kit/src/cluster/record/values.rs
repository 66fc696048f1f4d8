//! The value and the role of each replica over time, for a picture of another time than the playhead's.

use super::{Record, RecordWriter};
use crate::cluster::store::{self, ObservableStore, Role, World};
use machine::{NodeId, Time};
use protocols::store::client::Value;

/// The number of events between two samples while no messages are logged.
const SAMPLE_EVENTS: u64 = 32;
/// The number of events at the start of a run that are all sampled, which covers a short run.
const EXACT_EVENTS: u64 = 2_000;

/// The state that a running replica shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ShownState {
    /// The value of the first register, if the replica holds that register.
    pub value: Option<Value>,
    /// The replica's role.
    pub role: Role,
}

impl Record {
    /// Returns the state that a replica has last shown up to `now`.
    pub fn shown_state(&self, node: NodeId, now: Time) -> ShownState {
        let past = &self.shown_states[..self.shown_states.partition_point(|it| it.0 <= now)];
        past.iter().rfind(|it| it.1 == node).map_or_default(|it| it.2)
    }
}

impl<S: ObservableStore> RecordWriter<S> {
    /// Notes a step of `node`. Its state is sampled at once if messages are logged, and otherwise
    /// only now and then, because a server's view is costly.
    pub(super) fn note_step(&mut self, world: &World<S>, node: NodeId) {
        let Some(unsampled) = &mut self.unsampled else { return };
        unsampled.insert(node);
        let events = world.events();
        if self.logs_messages || events < EXACT_EVENTS || events.is_multiple_of(SAMPLE_EVENTS) {
            self.sample_states(world);
        }
    }

    /// Makes the record include the [shown states](Record::shown_states) of the replicas.
    #[must_use]
    pub fn with_shown_states(mut self) -> Self {
        self.unsampled.get_or_insert_default();
        self
    }

    /// Records the states of the replicas that have taken a step since the last sample.
    pub fn sample_states(&mut self, world: &World<S>) {
        for node in self.unsampled.as_mut().map_or_default(std::mem::take).iter() {
            let Some(view) = store::server(world, node).map(S::server_view) else { continue };
            let state = ShownState { value: view.has_value.then_some(view.value), role: view.role };
            if state != self.record.shown_state(node, world.now()) {
                self.record.shown_states.push((world.now(), node, state));
            }
        }
    }
}
