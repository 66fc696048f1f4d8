//! Lemma 3 of Fischer, Lynch and Paterson, as a search.

use super::Valencies;
use crate::{ActionStatus, Model, Schedule, Search, Step};

/// A schedule after which an event has happened and both decisions are still possible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BivalentExtension {
    /// The schedule. Its last step is the event, unless `late` is true.
    pub schedule: Schedule,
    /// True if the event's message is too late, because its receiver has read another message
    /// instead. The message then arrives after the schedule's last step and has no effect.
    pub late: bool,
}

/// A state that the breadth-first search has reached while it postpones the event.
#[derive(Clone, Copy)]
struct Visit {
    state: u32,
    /// The index of the event among the actions of `state`.
    event: u32,
    /// The index of the preceding visit and the step from there. The first visit has none.
    parent: Option<(usize, Step)>,
}

impl Valencies {
    /// Returns a shortest schedule from a bivalent `state` that ends with `event` and leads to a
    /// bivalent state. The event, in the paper's term, is a delivery, given by its index among the
    /// actions of `state`. Lemma 3 states that such a schedule exists.
    ///
    /// If the event alone preserves bivalence, it is the whole schedule. Otherwise other messages
    /// must be delivered first. A schedule in which the event's message is still read is preferred
    /// to one in which it is too late.
    pub fn bivalent_extension<M: Model>(
        &self,
        search: &mut Search<M>,
        state: u32,
        event: u32,
    ) -> Option<BivalentExtension> {
        let mut reached = vec![Visit { state, event, parent: None }];
        let mut late_schedule = None;
        let mut head = 0;
        while head < reached.len() {
            let Visit { state: from, event, .. } = reached[head];
            let step = search.graph().action(from, event)?;
            if self.is_bivalent(step.to) {
                return Some(BivalentExtension {
                    schedule: reconstruct_path(state, &reached, head, step.into()),
                    late: false,
                });
            }
            let words = search.state(from);
            let others: Vec<_> = search.graph().actions(from).collect();
            for edge in others.into_iter().filter(|edge| edge.action != event) {
                match search.model_mut().action_status(&words, edge.action, event) {
                    ActionStatus::Pending(event) => {
                        if !reached
                            .iter()
                            .any(|visit| visit.state == edge.to && visit.event == event)
                        {
                            let parent = Some((head, edge.into()));
                            reached.push(Visit { state: edge.to, event, parent });
                        }
                    }
                    ActionStatus::Void if late_schedule.is_none() && self.is_bivalent(edge.to) => {
                        late_schedule = Some(reconstruct_path(state, &reached, head, edge.into()));
                    }
                    ActionStatus::Void | ActionStatus::Unknown => {}
                }
            }
            head += 1;
        }
        late_schedule.map(|schedule| BivalentExtension { schedule, late: true })
    }
}

fn reconstruct_path(start: u32, reached: &[Visit], mut index: usize, last: Step) -> Schedule {
    let mut steps = vec![last];
    while let Some((parent, step)) = reached[index].parent {
        steps.push(step);
        index = parent;
    }
    steps.reverse();
    Schedule { start, steps, cycle: None }
}
