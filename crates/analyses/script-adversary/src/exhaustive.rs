//! Searches every run within small bounds, with the model checker.

mod bounds;
mod habits;
mod reduction;
mod script_model;

pub use bounds::Bounds;

use crate::ending::{Ending, Horizon};
use crate::execution::Execution;
use crate::fair_order::FairOrder;
use crate::protocol::Protocol;
use crate::step::Step;
use crate::world::World;
use bounds::UNBOUNDED;
use machine::Progress;
use model_checker::{Limits, Outcome, Search};
use reduction::DeadMessages;
use script_model::{ScriptModel, Spent};
use std::cell::RefCell;
use std::rc::Rc;

/// One search of the model checker.
pub struct Exhaustive {
    search: Search<ScriptModel>,
    /// The states of earlier attempts, whose reduction has turned out to be invalid.
    earlier_states: u32,
    is_verified: bool,
}

impl Exhaustive {
    pub fn new(protocol: Rc<RefCell<Protocol>>, start: World, bounds: Bounds) -> Self {
        Self::of(ScriptModel::new(protocol, start, bounds, DeadMessages::default()), 0)
    }

    fn of(model: ScriptModel, earlier_states: u32) -> Self {
        let search = Search::new(model, Limits::default()).tree_only();
        Self { search, earlier_states, is_verified: false }
    }

    pub fn states(&self) -> u32 {
        self.earlier_states + self.search.graph().expanded()
    }

    /// Returns the bounds if they were searched completely. A bound that has excluded no step is
    /// lifted.
    pub fn covered(&self) -> Option<Bounds> {
        let ScriptModel { bounds, excluded, has_abandoned, .. } = *self.search.model();
        let lift = |bound, excluded| if excluded { bound } else { UNBOUNDED };
        let lifted = Bounds {
            timeouts: lift(bounds.timeouts, excluded.timeouts),
            faults: lift(bounds.faults, excluded.faults),
            ..self.bounds()
        };
        let is_ordered = bounds.extent > bounds::Extent::Inputs;
        (self.is_verified && !has_abandoned).then_some(if is_ordered { lifted } else { bounds })
    }

    /// Returns the bounds, without a restriction that has not applied to the script so far.
    pub fn bounds(&self) -> Bounds {
        let ScriptModel { bounds, excluded, .. } = *self.search.model();
        Bounds { has_local_steps: excluded.local_steps, ..bounds }
    }

    /// Returns advice on the habits of the script that have enlarged this search.
    pub fn advice(&self) -> Vec<String> {
        let model = self.search.model();
        habits::advice(&model.protocol.borrow(), &model.dead_messages)
    }

    /// Expands one more state. Returns the runs that fail, and false if the search has ended.
    pub fn work(&mut self, horizon: Horizon) -> (Vec<Ending>, bool) {
        if self.search.graph().is_complete() {
            return (Vec::new(), self.verify());
        }
        if horizon == Horizon::Short {
            self.search.model_mut().horizon = horizon;
        }
        let is_working = self.search.work(1) == Progress::Working;
        let failures = std::mem::take(&mut self.search.model_mut().failures);
        let endings = failures.iter().filter_map(|failure| {
            let state = self.search.number(&failure.encoding)?;
            let path = self.search.graph().path_to(state);
            let actions = path.steps.iter().map(|step| step.action).chain(failure.action);
            self.replay(actions, failure.order, horizon)
        });
        (endings.collect(), is_working || self.search.graph().is_complete())
    }

    /// Tests one assumption of the reduction, and repeats the search if any has failed. Returns
    /// false once all assumptions hold.
    fn verify(&mut self) -> bool {
        let model = self.search.model_mut();
        if model.dead_messages.verify_next(&mut model.protocol.borrow_mut()) {
            return true;
        }
        let Some(dead_messages) = model.dead_messages.for_repetition() else {
            self.is_verified = true;
            return false;
        };
        let (protocol, start) = (Rc::clone(&model.protocol), model.start.clone());
        let model = ScriptModel::new(protocol, start, model.bounds, dead_messages);
        *self = Self::of(model, self.states());
        true
    }

    /// Returns a run that never decides, if the states so far contain one. Its cycle starves no
    /// link, and the replay confirms that it starves no single message either.
    pub fn endless_run(&mut self) -> Option<Ending> {
        let Outcome::Violated { witness } = self.search.findings().pop()?.outcome else {
            return None;
        };
        let actions = witness.steps.iter().map(|step| step.action);
        let ending = self.replay(actions, FairOrder::PLAIN, Horizon::Short);
        ending.filter(|ending| matches!(ending, Ending::Violated(_)))
    }

    /// Turns the model's actions into steps, and finishes the run.
    fn replay(
        &mut self,
        actions: impl Iterator<Item = u32>,
        order: FairOrder,
        horizon: Horizon,
    ) -> Option<Ending> {
        let model = self.search.model_mut();
        let shared = Rc::clone(&model.protocol);
        let protocol = &mut *shared.borrow_mut();
        let (mut run, mut spent) = (Execution::new(model.start.clone()), Spent::default());
        for action in actions {
            let before = run.world.clone();
            let step;
            (step, spent) = *model.steps(&before, spent).get(action as usize)?;
            run.apply(protocol, step);
            for origin in model.dead_after(protocol, step, [&before, &run.world]) {
                let others = run.world.pending.len() - 1;
                run.apply(protocol, Step::Deliver(origin));
                // The replies to a dead message are ignored.
                while let Some(reply) = run.world.pending.get(others) {
                    run.apply(protocol, Step::Deliver(reply.origin));
                }
            }
        }
        Some(run.finish(protocol, order, horizon))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::Meter;
    use crate::world::Violation;

    /// Searches a script within the bounds for safety alone, and within those for all goals.
    /// Returns the number of states of each search, or `None` if it has reached an error.
    fn states(on_message: &str) -> [Option<u32>; 2] {
        let script = format!(
            r#"fn on_read(request) {{ send((me() + 1) % 3, "early"); send(2, "arm"); }}
               fn on_write(request, value) {{ reply(request); }}
               fn on_message(from, m) {{ {on_message} }}"#
        );
        let model = content::challenges::built_in("register").expect("a challenge").model();
        [true, false].map(|is_safety_only| {
            let mut protocol = Protocol::compile(&script, model, Meter::default()).expect("a script");
            let start = World::new(&mut protocol);
            let bounds = Bounds { is_safety_only, faults: 0, ..Bounds::of(&start, 1)[1] };
            let mut search = Exhaustive::new(Rc::new(RefCell::new(protocol)), start, bounds);
            loop {
                let (endings, is_working) = search.work(Horizon::Short);
                let is_error = |ending: &Ending| {
                    matches!(ending, Ending::Violated(run) if matches!(run.violation, Violation::Error(_)))
                };
                if endings.iter().any(is_error) {
                    return None;
                }
                if !is_working {
                    assert!(search.covered().is_some());
                    return Some(search.states());
                }
            }
        })
    }

    #[test]
    fn a_message_that_is_ignored_only_at_first_is_still_delayed() {
        let receiver =
            r#"if m == "arm" { this.armed = true; } else if this.armed == true { throw 1; }"#;
        assert_eq!(states(receiver), [None; 2]);
    }

    #[test]
    fn a_reply_that_is_ignored_only_at_first_is_still_delayed() {
        let sender = r#"switch m {
            "early" => send(from, "late"),
            "arm" => this.armed = true,
            _ => if this.armed == true { throw 1; }
        }"#;
        assert_eq!(states(sender), [None; 2]);
    }

    #[test]
    fn dead_messages_add_no_states() {
        let [ignored, answered, stored] = [
            "",
            r#"if m != "late" { send(from, "late"); send(from, "late"); }"#,
            "this[m] = true;",
        ]
        .map(states);
        assert_eq!(ignored, answered);
        assert!(ignored[0].is_some() && ignored[0] < stored[0] && ignored[1] < stored[1]);
    }
}
