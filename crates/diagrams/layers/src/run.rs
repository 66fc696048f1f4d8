//! The diagram's run, which is either a route through the map or a protocol simulation.

use figure::run;
use layers_map::{Route, Settings};
use layers_scripted::{ScriptedRun, isolation, merkle};
use layers_shared::params::Subject;
use layers_workbench::WorkbenchRun;
use machine::Time;
use params::Warning;
use sim::{Input, NodeNames};

/// The sequence that the playhead moves through.
pub enum Run {
    /// A route through the map from a limit to its implementations, one node per step.
    Route(Route),
    /// A simulated protocol on the workbench.
    Live(Box<WorkbenchRun>),
    /// Two transactions, or a Merkle proof.
    Scripted(Box<dyn ScriptedRun>),
}

impl Run {
    /// Builds the run that the parameters select.
    pub fn new(params: &Settings, inputs: Vec<Input>, events: u64) -> Self {
        match params.values.show {
            Subject::Map => Self::Route(Route::new(params)),
            Subject::Txn => Self::Scripted(isolation::build_run(&params.values, inputs, events)),
            Subject::Merkle => Self::Scripted(merkle::build_run(&params.values, inputs, events)),
            _ => Self::Live(Box::new(layers_workbench::build_run(&params.values, inputs, events))),
        }
    }

    fn run(&self) -> &dyn run::Run<Notation = NodeNames> {
        match self {
            Self::Route(route) => route,
            Self::Live(run) => run.as_ref(),
            Self::Scripted(run) => run.as_ref(),
        }
    }

    fn run_mut(&mut self) -> &mut dyn run::Run<Notation = NodeNames> {
        match self {
            Self::Route(route) => route,
            Self::Live(run) => run.as_mut(),
            Self::Scripted(run) => run.as_mut(),
        }
    }
}

impl run::Run for Run {
    type Notation = NodeNames;

    fn work(&mut self, events: u32) -> bool {
        self.run_mut().work(events)
    }

    fn now(&self) -> Time {
        self.run().now()
    }

    fn known_end(&self) -> Option<Time> {
        self.run().known_end()
    }

    fn computed_until(&self) -> Time {
        self.run().computed_until()
    }

    fn event_count(&self) -> u64 {
        self.run().event_count()
    }

    fn hit_limit(&self) -> bool {
        self.run().hit_limit()
    }

    fn overflow(&self) -> run::Overflow {
        self.run().overflow()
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

    fn remove_input(&mut self, index: usize) {
        self.run_mut().remove_input(index);
    }

    fn warnings(&self, names: &NodeNames) -> Vec<Warning> {
        self.run().warnings(names)
    }

    fn ineffective_inputs(&self) -> &[Input] {
        self.run().ineffective_inputs()
    }
}
