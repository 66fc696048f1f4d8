//! A diagram's state and its run behind a trait object, so that [`Figure`](super::Figure)
//! is compiled once for all diagrams.
//!
//! The methods forward to the methods of the same name in [`Run`] and [`Diagram`]. A query without
//! the argument `now` refers to the playhead.

use super::any_params::{AnyParams, TypedParams};
use crate::diagram::{Diagram, RunAt, RunPlan};
use crate::link_inputs::valid_inputs;
use crate::run::{FaultEvent, InputOf, Notation, Overflow, Run};
use crate::{Account, Fingerprint, Frame, InterventionRecord, Objects, Outcome};
use crate::{Mark, Milestone, WorkItems};
use i18n::tr;
use machine::Time;
use params::Warning;
use scene::{Playback, Scene};
use sim::INPUTS_MAX;
use std::any::Any;

/// The state and the run of any diagram.
pub trait Instance: Any {
    fn work(&mut self, events: u32) -> bool;
    fn now(&self) -> Time;
    fn known_end(&self) -> Option<Time>;
    fn computed_until(&self) -> Time;
    fn event_count(&self) -> u64;
    fn faults(&self) -> Option<&[(Time, FaultEvent)]>;
    fn hit_limit(&self) -> bool;
    fn overflow(&self) -> Overflow;
    fn warns_of_late_inputs(&self) -> bool;
    fn seek(&mut self, to: Time);
    fn step(&mut self, forward: bool);
    fn hash(&self) -> u64;
    fn remove_input(&mut self, index: usize);
    fn warnings(&self) -> Vec<Warning>;
    fn input_count(&self) -> usize;
    fn inputs(&self) -> Vec<InterventionRecord>;
    fn ineffective_inputs(&self) -> Vec<InterventionRecord>;
    /// Returns the interventions in link syntax.
    fn ev(&self) -> String;
    /// Returns the interventions that have had an effect, in link syntax.
    fn effective_ev(&self) -> String;
    /// Adds the intervention with this code at the playhead.
    fn intervene(&mut self, code: &str) -> Result<(), String>;
    fn set_params(&mut self, params: &dyn AnyParams);
    /// Builds the run again, with the valid interventions of `ev` or else with its own.
    fn rebuild(&mut self, ev: Option<&str>, events: u64);
    /// Takes the checked run of `other`, which has the same diagram and settings.
    fn take_run(&mut self, other: &mut dyn Instance);
    fn fingerprint(&self) -> Fingerprint;
    fn sync_to_playhead(&mut self);
    fn check_run(&mut self, complete: bool) -> bool;
    fn work_auxiliary(&mut self, events: u32) -> bool;
    fn work_items(&mut self) -> Option<&mut dyn WorkItems>;
    fn change_view(&mut self, code: &str) -> Result<(), String>;
    fn on_intervention(&mut self);
    fn draw(&mut self, frame: Frame, play: Playback<'_>, into: &mut Scene);
    fn milestones(&self, now: Time) -> Vec<Milestone>;
    fn intervention_marks(&self, now: Time) -> Vec<Mark>;

    fn outcome(&self, now: Time) -> Box<dyn Outcome + '_>;
    fn account(&self, now: Time) -> Box<dyn Account + '_>;
    fn objects(&self) -> Box<dyn Objects + '_>;
}

/// The state and the run of the diagram `D`.
pub struct TypedInstance<D: Diagram> {
    pub params: D::Params,
    pub run: D::Run,
    pub diagram: D,
}

impl<D: Diagram> TypedInstance<D> {
    fn at(&self, now: Time) -> RunAt<'_, D> {
        RunAt { params: &self.params, run: &self.run, now }
    }

    fn records(&self, inputs: &[InputOf<D::Run>]) -> Vec<InterventionRecord> {
        let notation = D::notation(&self.params);
        let record = |input: &InputOf<D::Run>| InterventionRecord {
            at: notation.time_of(input),
            code: notation.write(input),
            label: D::intervention_label(&self.params, input),
        };
        inputs.iter().map(record).collect()
    }
}

impl<D: Diagram> Instance for TypedInstance<D> {
    fn work(&mut self, events: u32) -> bool {
        self.run.work(events)
    }

    fn now(&self) -> Time {
        self.run.now()
    }

    fn known_end(&self) -> Option<Time> {
        self.run.known_end()
    }

    fn computed_until(&self) -> Time {
        self.run.computed_until()
    }

    fn event_count(&self) -> u64 {
        self.run.event_count()
    }

    fn faults(&self) -> Option<&[(Time, FaultEvent)]> {
        self.run.faults()
    }

    fn hit_limit(&self) -> bool {
        self.run.hit_limit()
    }

    fn overflow(&self) -> Overflow {
        self.run.overflow()
    }

    fn warns_of_late_inputs(&self) -> bool {
        self.run.warns_of_late_inputs()
    }

    fn seek(&mut self, to: Time) {
        self.run.seek(to);
    }

    fn step(&mut self, forward: bool) {
        self.run.step(forward);
    }

    fn hash(&self) -> u64 {
        self.run.hash()
    }

    fn remove_input(&mut self, index: usize) {
        self.run.remove_input(index);
    }

    fn warnings(&self) -> Vec<Warning> {
        self.run.warnings(&D::notation(&self.params))
    }

    fn input_count(&self) -> usize {
        self.run.inputs().len()
    }

    fn inputs(&self) -> Vec<InterventionRecord> {
        self.records(self.run.inputs())
    }

    fn ineffective_inputs(&self) -> Vec<InterventionRecord> {
        self.records(self.run.ineffective_inputs())
    }

    fn ev(&self) -> String {
        D::notation(&self.params).write_all(self.run.inputs())
    }

    fn effective_ev(&self) -> String {
        let (notation, mut inputs) = (D::notation(&self.params), self.run.inputs().to_vec());
        let id = |input: &InputOf<D::Run>| (notation.time_of(input), notation.write(input));
        inputs.retain(|input| self.run.ineffective_inputs().iter().all(|it| id(it) != id(input)));
        notation.write_all(&inputs)
    }

    fn intervene(&mut self, code: &str) -> Result<(), String> {
        let input = D::notation(&self.params)
            .read(code, self.run.now())
            .map_err(|error| tr!("error as a sentence" => "{error}."))?;
        D::check_intervention(&self.params, &input)?;
        if self.run.inputs().len() >= INPUTS_MAX {
            return Err(tr!("A run holds at most {limit} interventions.", limit = INPUTS_MAX));
        }
        self.run.intervene(input)
    }

    fn set_params(&mut self, params: &dyn AnyParams) {
        self.params = TypedParams::<D>::of(params).clone();
    }

    fn rebuild(&mut self, ev: Option<&str>, events: u64) {
        let params = &self.params;
        let inputs = match ev {
            Some(ev) => valid_inputs::<D>(params, ev, &mut Vec::new()),
            None => self.run.inputs().to_vec(),
        };
        D::rebuild_run(RunPlan { params, inputs, events }, &mut self.run);
        self.diagram.on_new_run(params);
    }

    fn take_run(&mut self, other: &mut dyn Instance) {
        let other: &mut Self =
            (other as &mut dyn Any).downcast_mut().expect("a figure has one diagram");
        std::mem::swap(&mut self.run, &mut other.run);
        self.diagram.on_new_run(&self.params);
        self.diagram.take_results(&mut other.diagram);
        self.sync_to_playhead();
    }

    fn fingerprint(&self) -> Fingerprint {
        D::fingerprint(&self.params, &self.run)
    }

    fn sync_to_playhead(&mut self) {
        self.diagram.sync_to_playhead(&self.params, &mut self.run);
    }

    fn check_run(&mut self, complete: bool) -> bool {
        self.diagram.check_run(
            RunAt { params: &self.params, run: &self.run, now: self.run.now() },
            complete,
        )
    }

    fn work_auxiliary(&mut self, events: u32) -> bool {
        self.diagram.work_auxiliary(&self.params, &mut self.run, events)
    }

    fn work_items(&mut self) -> Option<&mut dyn WorkItems> {
        self.diagram.work_items(&self.params)
    }

    fn change_view(&mut self, code: &str) -> Result<(), String> {
        self.diagram.change_view(&mut self.run, code)
    }

    fn on_intervention(&mut self) {
        self.diagram.on_intervention();
    }

    fn draw(&mut self, frame: Frame, play: Playback<'_>, into: &mut Scene) {
        let at = RunAt { params: &self.params, run: &self.run, now: self.run.now() };
        self.diagram.draw(at, frame, play, into);
    }

    fn milestones(&self, now: Time) -> Vec<Milestone> {
        D::milestones(self.at(now))
    }

    fn intervention_marks(&self, now: Time) -> Vec<Mark> {
        self.diagram.intervention_marks(self.at(now))
    }

    fn outcome(&self, now: Time) -> Box<dyn Outcome + '_> {
        self.diagram.outcome(self.at(now))
    }

    fn account(&self, now: Time) -> Box<dyn Account + '_> {
        self.diagram.account(self.at(now))
    }

    fn objects(&self) -> Box<dyn Objects + '_> {
        self.diagram.objects(self.at(self.run.now()))
    }
}
