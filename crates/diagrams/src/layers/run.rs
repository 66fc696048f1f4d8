//! The diagram's run, which is either a route through the map or a protocol simulation.

use super::focus::Settings;
use super::params::Show;
use super::protocol::Protocol;
use super::setup;
use super::way::Way;
use crate::kit::agreement::Ran;
use figure::run;
use machine::Time;
use params::Issue;
use sim::{Input, Names};

/// The sequence that the playhead moves through.
pub enum Run {
    /// A route through the map from a truth to its implementations, one node per step.
    Way(Way),
    /// A simulated protocol on the workbench.
    Live(Box<Ran<Protocol>>),
}

impl Run {
    /// What the parameters ask for.
    pub fn new(params: &Settings, inputs: Vec<Input>, events: u64) -> Self {
        match params.set.show {
            Show::Map => Self::Way(Way::new(params)),
            _ => Self::Live(Box::new(setup::open(&params.set, inputs, events))),
        }
    }

    fn run(&self) -> &dyn run::Run<Notation = Names> {
        match self {
            Self::Way(way) => way,
            Self::Live(run) => run.as_ref(),
        }
    }

    fn run_mut(&mut self) -> &mut dyn run::Run<Notation = Names> {
        match self {
            Self::Way(way) => way,
            Self::Live(run) => run.as_mut(),
        }
    }
}

impl run::Run for Run {
    type Notation = Names;

    fn work(&mut self, events: u32) -> bool {
        self.run_mut().work(events)
    }

    fn now(&self) -> Time {
        self.run().now()
    }

    fn known_end(&self) -> Option<Time> {
        self.run().known_end()
    }

    fn computed(&self) -> Time {
        self.run().computed()
    }

    fn events(&self) -> u64 {
        self.run().events()
    }

    fn stopped(&self) -> bool {
        self.run().stopped()
    }

    fn seek(&mut self, to: Time) {
        self.run_mut().seek(to);
    }

    fn step(&mut self, forward: bool) {
        self.run_mut().step(forward);
    }

    fn hash(&self) -> u64 {
        self.run().hash()
    }

    fn inputs(&self) -> &[Input] {
        self.run().inputs()
    }

    fn intervene(&mut self, input: Input) -> Result<(), String> {
        self.run_mut().intervene(input)
    }

    fn forget(&mut self, index: usize) {
        self.run_mut().forget(index);
    }

    fn issues(&self, names: &Names) -> Vec<Issue> {
        self.run().issues(names)
    }

    fn missed(&self) -> &[Input] {
        self.run().missed()
    }
}
