//! Combines the diagram's two systems, the replicas and the busy server, into one [`Diagram`].
//!
//! Nearly every method passes its call to the system that the parameter `system` selects. The
//! argument `at` is a [`RunAt`]: the parameters, a run, and a time in that run.

use super::diagram::OperatingModes;
use super::overload::change::{self, Change};
use super::overload::finding::ServerOutcome;
use super::overload::queries::ServerAt;
use super::overload::run::LoadRun;
use super::overload::{draw, report};
use super::params::{Params, System};
use super::periods::{self, ModePeriod};
use super::{ENTRY, measure};
use figure::curves::Sample;
use figure::diagram::{Diagram, Preserved, RunAt, RunPlan, Sampling};
use figure::run::Run;
use figure::{Account, Entry, Fingerprint, Frame, Objects};
use i18n::tr;
use machine::Time;
use params::Warning;
use scene::{Playback, Scene};
use sim::{Input, NodeNames};
use store_kit::cluster::{ClusterAdapter, ClusterMonitor};

type Replicas = ClusterAdapter<OperatingModes>;

/// The diagram. The busy server needs no state besides its run.
pub struct Systems {
    replicas: Replicas,
}

/// A run of the chosen system.
pub enum SystemRun {
    /// A run of the replicas.
    Replicas(Box<<Replicas as Diagram>::Run>),
    /// A run of the busy server.
    Server(Box<LoadRun>),
}

/// Evaluates an expression with the run of either system.
macro_rules! either {
    ($value:expr, $run:ident => $result:expr) => {
        match $value {
            SystemRun::Replicas($run) => $result,
            SystemRun::Server($run) => $result,
        }
    };
}

impl Run for SystemRun {
    type Notation = NodeNames;

    fn work(&mut self, events: u32) -> bool {
        either!(self, run => Run::work(&mut **run, events))
    }

    fn now(&self) -> Time {
        either!(self, run => Run::now(&**run))
    }

    fn known_end(&self) -> Option<Time> {
        either!(self, run => Run::known_end(&**run))
    }

    fn computed_until(&self) -> Time {
        either!(self, run => Run::computed_until(&**run))
    }

    fn faults(&self) -> Option<&[(Time, figure::run::FaultEvent)]> {
        either!(self, run => Run::faults(&**run))
    }

    fn event_count(&self) -> u64 {
        either!(self, run => Run::event_count(&**run))
    }

    fn hit_limit(&self) -> bool {
        either!(self, run => Run::hit_limit(&**run))
    }

    fn overflow(&self) -> figure::run::Overflow {
        either!(self, run => Run::overflow(&**run))
    }

    fn seek(&mut self, to: Time) {
        either!(self, run => Run::seek(&mut **run, to));
    }

    fn step(&mut self, forward: bool) {
        either!(self, run => Run::step(&mut **run, forward));
    }

    fn hash(&self) -> u64 {
        either!(self, run => Run::hash(&**run))
    }

    fn inputs(&self) -> &[Input] {
        either!(self, run => Run::inputs(&**run))
    }

    fn intervene(&mut self, input: Input) -> Result<(), String> {
        either!(self, run => Run::intervene(&mut **run, input))
    }

    fn remove_input(&mut self, index: usize) {
        either!(self, run => Run::remove_input(&mut **run, index));
    }

    fn warnings(&self, names: &NodeNames) -> Vec<Warning> {
        either!(self, run => Run::warnings(&**run, names))
    }

    fn ineffective_inputs(&self) -> &[Input] {
        either!(self, run => Run::ineffective_inputs(&**run))
    }
}

/// A [`RunAt`] in the form that the chosen system takes.
enum SystemAt<'a> {
    Replicas(RunAt<'a, Replicas>),
    Server(&'a LoadRun),
}

fn by_system(RunAt { params, run, now }: RunAt<'_, Systems>) -> SystemAt<'_> {
    match run {
        SystemRun::Replicas(run) => SystemAt::Replicas(RunAt { params, run: &**run, now }),
        SystemRun::Server(run) => SystemAt::Server(run),
    }
}

/// Converts `at` for the replicas, or returns `None` if the busy server is the chosen system.
fn as_replicas(at: RunAt<'_, Systems>) -> Option<RunAt<'_, Replicas>> {
    match by_system(at) {
        SystemAt::Replicas(at) => Some(at),
        SystemAt::Server(_) => None,
    }
}

/// Returns the replicas' periods up to `at.now`. A fresh monitor suffices, because the periods need
/// no check of the clients' history.
fn mode_periods(at: RunAt<'_, Replicas>) -> Vec<ModePeriod> {
    periods::of_replicas(&ClusterMonitor::new(at.params.replicas).report(at.run, at.now))
}

impl Diagram for Systems {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Run = SystemRun;
    const SAMPLING: Option<Sampling<Self>> =
        Some(Sampling { measure: measure::measure, make_steady, sample, prepare: |_, _, _| () });
    const CONDITIONS: &'static [&'static str] = Replicas::CONDITIONS;

    fn is_scripted(params: &Params) -> bool {
        params.system != System::Server && Replicas::is_scripted(params)
    }

    fn milestones(at: RunAt<'_, Self>) -> Vec<figure::Milestone> {
        as_replicas(at).map_or_else(Vec::new, Replicas::milestones)
    }

    fn depends_on_inputs(params: &Params) -> bool {
        params.system == System::Replicas && Replicas::depends_on_inputs(params)
    }

    fn notation(params: &Params) -> NodeNames {
        match params.system {
            System::Replicas => Replicas::notation(params),
            System::Server => change::NAMES,
        }
    }

    fn build_run(RunPlan { params, inputs, events }: RunPlan<'_, Self>) -> SystemRun {
        match params.system {
            System::Replicas => {
                let run = Replicas::build_run(RunPlan { params, inputs, events });
                SystemRun::Replicas(Box::new(run))
            }
            System::Server => {
                SystemRun::Server(Box::new(LoadRun::new(&params.load, params.seed, inputs, events)))
            }
        }
    }

    fn new(params: &Params) -> Self {
        Self { replicas: Replicas::new(params) }
    }

    fn fingerprint(params: &Params, run: &SystemRun) -> Fingerprint {
        match run {
            SystemRun::Replicas(run) => Replicas::fingerprint(params, run),
            SystemRun::Server(run) => run.fingerprint(),
        }
    }

    fn check_intervention(params: &Params, input: &Input) -> Result<(), String> {
        match params.system {
            System::Replicas => Replicas::check_intervention(params, input),
            System::Server => Change::of(&input.intervention).map(drop),
        }
    }

    fn preserved_on_change(before: &Params, after: &Params) -> Preserved {
        if before.system == after.system { Preserved::Inputs } else { Preserved::Nothing }
    }

    fn on_new_run(&mut self, params: &Params) {
        self.replicas.on_new_run(params);
    }

    fn sync_to_playhead(&mut self, params: &Params, run: &mut SystemRun) {
        if let SystemRun::Replicas(run) = run {
            self.replicas.sync_to_playhead(params, run);
        }
    }

    fn check_run(&mut self, at: RunAt<'_, Self>, complete: bool) -> bool {
        as_replicas(at).is_some_and(|at| self.replicas.check_run(at, complete))
    }

    fn change_view(&mut self, run: &mut SystemRun, code: &str) -> Result<(), String> {
        match run {
            SystemRun::Replicas(run) => self.replicas.change_view(run, code),
            SystemRun::Server(_) => Err(tr!("There is no {code}.")),
        }
    }

    fn on_intervention(&mut self) {
        self.replicas.on_intervention();
    }

    fn intervention_label(params: &Params, input: &Input) -> String {
        match (params.system, Change::of(&input.intervention)) {
            (System::Server, Ok(change)) => change.label(),
            _ => Replicas::intervention_label(params, input),
        }
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, play: Playback<'_>, scene: &mut Scene) {
        match by_system(at) {
            SystemAt::Replicas(at) => self.replicas.draw(at, frame, play, scene),
            SystemAt::Server(run) => {
                let is_main_view = frame.view == figure::MAIN_VIEW;
                draw::draw(run, at.now, is_main_view, play.beat, scene);
            }
        }
    }

    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn figure::Outcome + 'a> {
        match by_system(at) {
            SystemAt::Replicas(at) => self.replicas.outcome(at),
            SystemAt::Server(run) => Box::new(ServerOutcome::of(run, at.now)),
        }
    }

    fn account<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Account + 'a> {
        match by_system(at) {
            SystemAt::Replicas(at) => self.replicas.account(at),
            SystemAt::Server(run) => Box::new(ServerAt { run, now: at.now }),
        }
    }

    fn objects<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Objects + 'a> {
        match by_system(at) {
            SystemAt::Replicas(at) => self.replicas.objects(at),
            SystemAt::Server(run) => Box::new(ServerAt { run, now: at.now }),
        }
    }
}

/// Heartbeats are steady traffic already. Interventions on single messages are removed, because
/// a message's id differs from run to run.
fn make_steady(_params: &mut Params, inputs: &mut Vec<Input>) {
    diagram_kit::message_interventions::remove(inputs);
}

fn sample(plan: RunPlan<'_, Systems>) -> Sample {
    let params = plan.params;
    let mut run = Systems::build_run(plan);
    while run.work(u32::MAX) {}
    let now = run.computed_until();
    match by_system(RunAt { params, run: &run, now }) {
        _ if run.hit_limit() => Sample::new(),
        SystemAt::Replicas(at) => measure::wrong_times(&mode_periods(at)),
        SystemAt::Server(run) => vec![Some(report::goodput(run, now))],
    }
}
