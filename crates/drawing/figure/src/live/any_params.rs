//! A diagram's parameters behind a trait object, so that [`Figure`](super::Figure) is
//! compiled once for all diagrams.
//!
//! The methods forward to the methods of the same name in [`Parameters`] and [`Diagram`]. `ev` is a
//! list of interventions in link syntax.

use super::instance::{Instance, TypedInstance};
use crate::curves::Measure;
use crate::curves::sampling::{EVENTS_MAX, set_seed};
use crate::diagram::{Diagram, Preserved, RunPlan};
use crate::link_inputs::valid_inputs;
use crate::run::Notation;
use params::{Parameters, Warning};
use std::any::Any;

/// The parameter values of any diagram.
pub type Params = Box<dyn AnyParams>;

/// The operations on the parameter values of any diagram.
pub trait AnyParams: Any {
    fn boxed(&self) -> Params;
    fn equals(&self, other: &dyn AnyParams) -> bool;
    fn get(&self, index: usize) -> u64;
    fn set(&mut self, index: usize, value: u64);
    fn set_unclamped(&mut self, index: usize, value: u64);
    fn text(&self, id: &str) -> Option<String>;
    fn set_text(&mut self, id: &str, text: &str) -> Result<(), Warning>;
    fn current_specs(&self) -> Vec<params::Spec>;
    fn to_pairs(&self) -> Vec<(String, String)>;
    /// Returns the same diagram's parameters for the pairs of a link.
    fn read_pairs(&self, pairs: &[(String, String)]) -> (Params, Vec<Warning>);
    fn normalize(&mut self) -> Vec<Warning>;
    fn propagate_change(&mut self, before: &dyn AnyParams);
    /// Applies [`Spec::fixed_by`](params::Spec::fixed_by) to the values that a change with these
    /// pairs has derived.
    fn fix_derived(&mut self, before: &dyn AnyParams, pairs: &[(String, String)]);
    fn follow_control(&mut self, before: &dyn AnyParams);
    fn follow_script(&self, opened: &dyn AnyParams, ev: &str) -> String;
    fn preserved_since(&self, before: &dyn AnyParams) -> Preserved;
    fn is_scripted(&self) -> bool;
    fn depends_on_inputs(&self) -> bool;
    fn conditions(&self) -> &'static [&'static str];
    fn measure(&self) -> Option<Measure>;
    fn view_trace(&self, view: usize) -> Option<Vec<crate::TraceEvent>>;
    fn node_names(&self) -> Option<sim::NodeNames>;
    /// Returns the scenario that is sampled for these settings and interventions.
    /// With a seed and the settings of a shown run, it is the sample's run that replaces that run.
    fn sampled(&self, ev: &str, choice: Option<(u32, &dyn AnyParams)>) -> (Params, String);
    /// Starts a run of at most `events` events, and adds a warning for each invalid intervention.
    fn start(&self, ev: &str, events: u64, warnings: &mut Vec<Warning>) -> Box<dyn Instance>;
    /// Computes and checks a whole run. Returns `None` if the run hits a limit.
    fn complete(&self, ev: &str) -> Option<Box<dyn Instance>>;
}

impl Clone for Params {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

impl PartialEq for dyn AnyParams {
    fn eq(&self, other: &Self) -> bool {
        self.equals(other)
    }
}

/// The parameter values of the diagram `D`.
pub struct TypedParams<D: Diagram>(pub D::Params);

impl<D: Diagram> TypedParams<D> {
    /// Returns the values in `params`, which must belong to the diagram `D`.
    pub fn of(params: &dyn AnyParams) -> &D::Params {
        &(params as &dyn Any).downcast_ref::<Self>().expect("a figure has one diagram").0
    }
}

impl<D: Diagram> AnyParams for TypedParams<D> {
    fn boxed(&self) -> Params {
        Box::new(Self(self.0.clone()))
    }

    fn equals(&self, other: &dyn AnyParams) -> bool {
        self.0 == *Self::of(other)
    }

    fn get(&self, index: usize) -> u64 {
        self.0.get(index)
    }

    fn set(&mut self, index: usize, value: u64) {
        self.0.set(index, value);
    }

    fn set_unclamped(&mut self, index: usize, value: u64) {
        self.0.set_unclamped(index, value);
    }

    fn text(&self, id: &str) -> Option<String> {
        self.0.text(id)
    }

    fn set_text(&mut self, id: &str, text: &str) -> Result<(), Warning> {
        self.0.set_text(id, text)
    }

    fn current_specs(&self) -> Vec<params::Spec> {
        let mut specs = self.0.current_specs();
        // A control shows the interval of a `v=1` link even below today's minimum.
        for (index, spec) in specs.iter_mut().enumerate() {
            spec.interval_min = spec.interval_min.min(self.0.get(index));
        }
        specs
    }

    fn to_pairs(&self) -> Vec<(String, String)> {
        self.0.to_pairs()
    }

    fn read_pairs(&self, pairs: &[(String, String)]) -> (Params, Vec<Warning>) {
        let (params, warnings) = D::Params::from_pairs(pairs);
        (Box::new(Self(params)), warnings)
    }

    fn normalize(&mut self) -> Vec<Warning> {
        D::normalize(&mut self.0)
    }

    fn propagate_change(&mut self, before: &dyn AnyParams) {
        D::propagate_change(Self::of(before), &mut self.0);
    }

    fn fix_derived(&mut self, before: &dyn AnyParams, pairs: &[(String, String)]) {
        for (index, spec) in D::Params::SPECS.iter().enumerate() {
            if let Some(default) = params::fixed_default(D::Params::SPECS, spec, pairs)
                && params::value_in(pairs, spec.id).is_none()
                && self.get(index) != before.get(index)
            {
                self.set(index, default);
            }
        }
    }

    fn follow_control(&mut self, before: &dyn AnyParams) {
        D::follow_control(Self::of(before), &mut self.0);
    }

    fn follow_script(&self, opened: &dyn AnyParams, ev: &str) -> String {
        D::follow_script(Self::of(opened), &self.0, ev)
    }

    fn preserved_since(&self, before: &dyn AnyParams) -> Preserved {
        D::preserved_on_change(Self::of(before), &self.0)
    }

    fn is_scripted(&self) -> bool {
        D::is_scripted(&self.0)
    }

    fn depends_on_inputs(&self) -> bool {
        D::depends_on_inputs(&self.0)
    }

    fn conditions(&self) -> &'static [&'static str] {
        D::CONDITIONS
    }

    fn view_trace(&self, view: usize) -> Option<Vec<crate::TraceEvent>> {
        D::view_trace(&self.0, view)
    }

    fn measure(&self) -> Option<Measure> {
        Some((D::SAMPLING?.measure)(&self.0))
    }

    fn node_names(&self) -> Option<sim::NodeNames> {
        D::notation(&self.0).node_names()
    }

    fn sampled(&self, ev: &str, choice: Option<(u32, &dyn AnyParams)>) -> (Params, String) {
        let mut inputs = valid_inputs::<D>(&self.0, ev, &mut Vec::new());
        let mut params = self.0.clone();
        if let Some(sampling) = D::SAMPLING {
            (sampling.make_steady)(&mut params, &mut inputs);
        }
        D::normalize(&mut params);
        if let Some((seed, shown)) = choice {
            set_seed(&mut params, seed.into());
            if let Some(sampling) = D::SAMPLING {
                (sampling.prepare)(Self::of(shown), &mut params, &mut inputs);
            }
        }
        let ev = D::notation(&params).write_all(&inputs);
        (Box::new(Self(params)), ev)
    }

    fn start(&self, ev: &str, events: u64, warnings: &mut Vec<Warning>) -> Box<dyn Instance> {
        let params = &self.0;
        let run = D::build_run(RunPlan {
            params,
            inputs: valid_inputs::<D>(params, ev, warnings),
            events,
        });
        Box::new(TypedInstance { params: params.clone(), run, diagram: D::new(params) })
    }

    fn complete(&self, ev: &str) -> Option<Box<dyn Instance>> {
        // The run has a figure's usual limit, so that the figure can take it over.
        let mut run = self.start(ev, sim::Limits::default().events, &mut Vec::new());
        while run.work(super::SLICE) && run.event_count() <= EVENTS_MAX {}
        if run.hit_limit() || run.event_count() > EVENTS_MAX {
            return None;
        }
        while run.check_run(true) {}
        Some(run)
    }
}
