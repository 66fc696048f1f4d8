//! The main run's companion: the control run, in which the mechanism is toggled.

use super::bisection::Bisection;
use super::config::{Store, cluster_config, shown_config};
use super::evidence::Attempts;
use super::params::Params;
use super::target::GuardianTarget;
use figure::run::Run as _;
use machine::Time;
use scene::Hit;
use sim::Input;
use std::cell::{RefCell, RefMut};
use store_kit::cluster::{ClusterReport, ControlRun};

/// Marks hit regions as belonging to the control run, which has tooltips but no menus.
pub fn retarget(hits: &mut [Hit]) {
    for hit in hits {
        hit.target = GuardianTarget::InControlRun(std::mem::take(&mut hit.target)).into();
    }
}

/// The control run, with the evidence of both runs.
pub struct Pair {
    /// The control run.
    pub control: ControlRun<Store>,
    /// The search for the step that the mechanism would have prevented in the run that lacks it.
    pub bisection: Bisection,
    main_params: Params,
    /// The parameters and interventions of the run without the mechanism.
    unguarded: (Params, Vec<Input>),
    /// The attempts of the runs without and with the mechanism.
    attempts: [Attempts; 2],
    is_drawn: bool,
}

impl Pair {
    /// Returns the pair of a main run from `cache`, where it replaces an outdated one.
    pub fn cached<'a>(
        cache: &'a RefCell<Option<Self>>,
        params: &Params,
        inputs: &[Input],
    ) -> RefMut<'a, Self> {
        RefMut::map(cache.borrow_mut(), |cached| {
            cached.take_if(|old| old.main_params != *params || !old.control.is_for(inputs));
            cached.get_or_insert_with(|| Self::new(params, inputs))
        })
    }

    fn new(params: &Params, inputs: &[Input]) -> Self {
        let events = sim::Limits::default().events;
        let main = cluster_config(params).run(inputs.to_vec(), events);
        let mut toggled = Params { on: !params.on, ..params.clone() };
        let control = ControlRun::new(main.setup(), shown_config(&toggled), events);
        toggled.faults = control.faults.clone();
        let unguarded = if params.on {
            (toggled, control.run.inputs().to_vec())
        } else {
            (params.clone(), inputs.to_vec())
        };
        Self {
            control,
            bisection: Bisection::default(),
            main_params: params.clone(),
            unguarded,
            is_drawn: false,
            attempts: Default::default(),
        }
    }

    /// Advances the control run, and then the bisection. Returns true while work remains.
    pub fn work(&mut self, events: u32) -> bool {
        let (params, inputs) = &self.unguarded;
        self.control.work(events) || self.bisection.work(params, inputs)
    }

    /// Computes the control run up to the playhead. The first picture also computes the later events,
    /// because the outcome of an attempt decides whether the picture follows it.
    pub fn catch_up(&mut self, now: Time) {
        let is_first = !std::mem::replace(&mut self.is_drawn, true);
        self.control.catch_up(if is_first { self.main_params.length } else { now });
    }

    /// Reads the attempts of both runs, as far as they are computed.
    pub fn read_attempts(&mut self, main: &ClusterReport<'_>) {
        let toggled = Params { on: !self.main_params.on, ..self.main_params.clone() };
        for (params, report) in
            [(&self.main_params, main), (&toggled, &self.control.report(Time::MAX))]
        {
            self.attempts[usize::from(params.on)].update(params, report);
        }
    }

    /// Returns the attempts of the run in which the mechanism is `on`, as last read.
    pub fn attempts(&self, on: bool) -> &Attempts {
        &self.attempts[usize::from(on)]
    }
}
