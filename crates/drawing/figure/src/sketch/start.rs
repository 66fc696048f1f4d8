//! Starts a sketch at the time in the link key `since`.

use super::Sketch;
use machine::Time;
use scene::Target;

impl Sketch {
    /// Reduces everything up to `since` to the starting state. A message or a request that is still
    /// open at that time stays, because its end is a part of the picture.
    pub fn start_at(&mut self, since: Time) {
        let start = self.start.max(since).min(self.end);
        self.start = start;
        self.outcome.take_if(|at| *at <= start);
        self.messages.retain(|it| it.ended > start);
        self.requests.retain(|it| it.result.as_ref().is_none_or(|result| result.at > start));
        keep_from(&mut self.cuts, start);
        self.cuts.retain(|(at, links)| *at > start || !links.is_empty());
        for (index, actor) in self.actors.iter_mut().enumerate() {
            keep_from(&mut actor.looks, start);
            let implied = self.implied_states.iter().rfind(|it| it.0 <= start && it.1 == index);
            if let (Some((.., state)), Some((_, look))) = (implied, actor.looks.first_mut()) {
                (look.state, look.remark) = (state.clone(), None);
            }
            // A client's remark reports its last request, which may no longer be in the picture.
            let is_waiting = self.requests.iter().any(|it| it.client == index && it.begun <= start);
            if let Some((_, look)) = actor.looks.first_mut()
                && actor.home.is_some()
                && !is_waiting
            {
                look.remark = None;
            }
        }
    }

    /// Returns true if an actor has a request, a message or a note from the start on.
    #[must_use]
    pub fn is_active(&self, actor: &Target) -> bool {
        let is_own = |index: usize| self.actors[index].target == *actor;
        let mut messages = self.messages.iter().filter(|it| it.ended > self.start);
        let mut requests = self.requests.iter().filter(|it| is_own(it.client));
        requests.any(|it| it.result.as_ref().is_none_or(|result| result.at > self.start))
            || messages.any(|it| is_own(it.from) || is_own(it.to))
            || self.notes.iter().any(|it| is_own(it.actor))
    }

    /// Removes the clients that are not [active](Self::is_active).
    pub fn remove_idle_clients(&mut self) {
        for index in (self.node_count()..self.actors.len()).rev() {
            if self.is_active(&self.actors[index].target) {
                continue;
            }
            self.actors.remove(index);
            self.notes.iter_mut().for_each(|it| it.actor -= usize::from(it.actor > index));
            self.requests.retain(|it| it.client != index);
            self.messages.retain(|it| it.from != index && it.to != index);
            let ends = self.messages.iter_mut().flat_map(|it| [&mut it.from, &mut it.to]);
            let cuts = self.cuts.iter_mut().flat_map(|(_, links)| {
                links.retain(|(from, to)| *from != index && *to != index);
                links.iter_mut().flat_map(|(from, to)| [from, to])
            });
            for actor in ends.chain(cuts).chain(self.requests.iter_mut().map(|it| &mut it.client)) {
                *actor -= usize::from(*actor > index);
            }
        }
    }
}

/// Makes the state at `start` the first of some states, each of which has the time at which it begins.
fn keep_from<T>(states: &mut Vec<(Time, T)>, start: Time) {
    if let Some(current) = states.partition_point(|(at, _)| *at <= start).checked_sub(1) {
        states.drain(..current);
        states[0].0 = Time::ZERO;
    }
}
