//! The control run: the same as the main run, but with the mechanism toggled.

use super::bisection::Bisection;
use super::diagram::{Store, at_stake, design};
use super::params::Params;
use super::target::GuardianTarget;
use crate::kit::cluster::{ClusterMonitor, Run};
use figure::run::Run as _;
use machine::Time;
use scene::{Rect, Scene, Target};
use sim::Input;

/// The control run, with its views and checks.
pub struct ControlRun {
    of: (Params, Vec<Input>),
    run: Run<Store>,
    watch: ClusterMonitor,
    /// The search for the step that the mechanism would have prevented in the run that lacks it.
    pub blame: Bisection,
}

impl ControlRun {
    /// Of a run with these parameters and interventions.
    pub fn new(params: &Params, inputs: &[Input]) -> Self {
        let other = Params { on: !params.on, ..params.clone() };
        let design = design(&other);
        let (run, watch) = (
            design.run(inputs.to_vec(), sim::Limits::default().events),
            ClusterMonitor::new(design.servers),
        );
        Self { of: (params.clone(), inputs.to_vec()), run, watch, blame: Bisection::default() }
    }

    /// Whether it is the other run of this one.
    pub fn is_of(&self, params: &Params, inputs: &[Input]) -> bool {
        self.of.0 == *params && self.of.1 == inputs
    }

    /// Computes and judges on; true while there is more to do.
    pub fn work(&mut self, events: u32) -> bool {
        let running = self.run.work(events);
        self.watch.check_run(&self.run, !running)
            || running
            || self.blame.work(&self.of.0, &self.of.1)
    }

    /// Goes to the moment that the run shown is at.
    pub fn seek(&mut self, now: Time) {
        self.run.seek(now.min(self.run.computed_until()));
        self.watch.sync_to_playhead(&self.run);
    }

    /// What came of its promise by now.
    pub fn verdict(&self, now: Time) -> figure::Verdict {
        at_stake(self.of.0.guard, &self.watch.report(&self.run, now))
    }

    /// Draws one of the views of its cluster.
    pub fn draw(&mut self, view: (usize, Rect, f32), scene: &mut Scene) {
        let before = scene.hits.len();
        self.watch.draw_view(&self.run, view, scene);
        for hit in &mut scene.hits[before..] {
            hit.target = GuardianTarget::Twin(std::mem::take(&mut hit.target)).into();
        }
    }

    /// What a target in its picture is.
    pub fn describe(&self, target: &Target) -> Option<String> {
        let GuardianTarget::Twin(inner) = target.decode()? else { return None };
        self.watch.describe(&self.run, &inner)
    }
}
