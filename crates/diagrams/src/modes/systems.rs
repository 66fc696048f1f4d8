//! Combines the diagram's two systems, the replicas and the busy server, into one [`Diagram`].

use super::diagram::OperatingModes;
use super::overload::change::{self, Change};
use super::overload::run::LoadRun;
use super::overload::{draw, narration, report};
use super::params::{Params, Policy, System};
use super::periods::{self, ModePeriod};
use super::{ENTRY, measure};
use crate::kit::cluster::{ClusterAdapter, ClusterMonitor};
use figure::curves::{Measure, Sample};
use figure::diagram::{Diagram, Preserved, RunAt, RunPlan, TimeJump};
use figure::run::Run;
use figure::{
    Action, Cue, Entry, Explanation, Fingerprint, Frame, Headline, LogLine, Mark, MenuItem, Metric,
    Reason, TextAlternative, Verdict,
};
use machine::Time;
use params::Warning;
use scene::{Point, Scene, Target};
use sim::{Input, Intervention, NodeNames};

type Replicas = ClusterAdapter<OperatingModes>;

/// The diagram. The busy server needs no state besides its run.
pub struct Systems(Replicas);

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

    fn event_count(&self) -> u64 {
        either!(self, run => Run::event_count(&**run))
    }

    fn hit_limit(&self) -> bool {
        either!(self, run => Run::hit_limit(&**run))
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

/// A query about the chosen system.
enum Query<'a> {
    Replicas(RunAt<'a, Replicas>),
    Server(&'a LoadRun),
}

fn query(RunAt { params, run, now }: RunAt<'_, Systems>) -> Query<'_> {
    match run {
        SystemRun::Replicas(run) => Query::Replicas(RunAt { params, run: &**run, now }),
        SystemRun::Server(run) => Query::Server(run),
    }
}

/// Returns the query if the replicas are the chosen system.
fn replicas(at: RunAt<'_, Systems>) -> Option<RunAt<'_, Replicas>> {
    match query(at) {
        Query::Replicas(at) => Some(at),
        Query::Server(_) => None,
    }
}

/// Returns the replicas' periods up to `at.now`. They need no check of the clients' history.
fn mode_periods(at: RunAt<'_, Replicas>) -> Vec<ModePeriod> {
    periods::of_replicas(&ClusterMonitor::new(at.params.replicas).report(at.run, at.now))
}

impl Diagram for Systems {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Run = SystemRun;
    const MEASURE: Option<fn(&Params) -> Measure> = Some(measure::measure);

    /// Heartbeats are steady traffic already. Interventions on single messages are removed, because
    /// a message's id differs from run to run.
    fn make_steady(_params: &mut Params, inputs: &mut Vec<Input>) {
        inputs.retain(|input| {
            !matches!(
                input.intervention,
                Intervention::Drop(_) | Intervention::Delay { .. } | Intervention::Deliver(_)
            )
        });
    }

    fn sample(plan: RunPlan<'_, Self>) -> Sample {
        let params = plan.params;
        let mut run = Self::build_run(plan);
        while run.work(u32::MAX) {}
        let now = run.computed_until();
        match query(RunAt { params, run: &run, now }) {
            _ if run.hit_limit() => Sample::new(),
            Query::Replicas(at) => measure::wrong_times(&mode_periods(at)),
            Query::Server(run) => vec![Some(report::goodput(run, now))],
        }
    }

    fn explanation(&self, at: RunAt<'_, Self>) -> Option<Explanation> {
        let at = replicas(at)?;
        // Only an AP store breaks its promise by failing requests.
        let failures = (at.params.policy == Policy::Ap).then(|| self.0.explanation(at)).flatten();
        failures.or_else(|| measure::explanation(at.params, &mode_periods(at)))
    }

    fn narrate(&self, at: RunAt<'_, Self>) -> Vec<Cue> {
        match query(at) {
            Query::Replicas(at) => self.0.narrate(at),
            Query::Server(run) => narration::narrate(run, at.now),
        }
    }

    fn reason(&self, at: RunAt<'_, Self>, headline: &Headline) -> Option<Reason> {
        match query(at) {
            Query::Replicas(at) => self.0.reason(at, headline),
            Query::Server(run) => Some(narration::reason(run, at.now)),
        }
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
        Self(Replicas::new(params))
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
        self.0.on_new_run(params);
    }

    fn sync_to_playhead(&mut self, params: &Params, run: &mut SystemRun) {
        if let SystemRun::Replicas(run) = run {
            self.0.sync_to_playhead(params, run);
        }
    }

    fn check_run(&mut self, at: RunAt<'_, Self>, complete: bool) -> bool {
        replicas(at).is_some_and(|at| self.0.check_run(at, complete))
    }

    fn change_view(&mut self, run: &mut SystemRun, code: &str) -> Result<(), String> {
        match run {
            SystemRun::Replicas(run) => self.0.change_view(run, code),
            SystemRun::Server(_) => Err(format!("There is no {code}.")),
        }
    }

    fn on_intervention(&mut self) {
        self.0.on_intervention();
    }

    fn time_jumps(&self, at: RunAt<'_, Self>, target: &Target) -> Vec<TimeJump> {
        replicas(at).map_or_else(Vec::new, |at| self.0.time_jumps(at, target))
    }

    fn intervention_label(params: &Params, input: &Input) -> String {
        match (params.system, Change::of(&input.intervention)) {
            (System::Server, Ok(change)) => change.label(),
            _ => Replicas::intervention_label(params, input),
        }
    }

    fn log_lines(&self, at: RunAt<'_, Self>, between: (Time, Time)) -> Vec<LogLine> {
        match query(at) {
            Query::Replicas(at) => self.0.log_lines(at, between),
            Query::Server(run) => {
                let is_between = |line: &&LogLine| between.0 < line.at && line.at <= between.1;
                run.log().iter().filter(is_between).cloned().collect()
            }
        }
    }

    fn detail_log_lines(&self, at: RunAt<'_, Self>, between: (Time, Time)) -> Vec<LogLine> {
        replicas(at).map_or_else(Vec::new, |at| self.0.detail_log_lines(at, between))
    }

    fn describe(&self, at: RunAt<'_, Self>, target: &Target) -> Option<String> {
        self.0.describe(replicas(at)?, target)
    }

    fn related_targets(&self, at: RunAt<'_, Self>, target: &Target) -> Vec<Target> {
        replicas(at).map_or_else(Vec::new, |at| self.0.related_targets(at, target))
    }

    fn menu(&self, at: RunAt<'_, Self>, target: &Target) -> Vec<MenuItem> {
        match query(at) {
            Query::Replicas(at) => self.0.menu(at, target),
            Query::Server(run) => change::menu(run.params(), run.sample(at.now).conditions, target),
        }
    }

    fn gesture_action(&self, at: RunAt<'_, Self>, trail: &[Point]) -> Option<Action> {
        self.0.gesture_action(replicas(at)?, trail)
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, scene: &mut Scene) {
        match query(at) {
            Query::Replicas(at) => self.0.draw(at, frame, scene),
            Query::Server(run) => draw::draw(run, at.now, frame.view.unwrap_or(0) == 0, scene),
        }
    }

    fn verdicts(&self, at: RunAt<'_, Self>) -> Vec<Verdict> {
        match query(at) {
            Query::Replicas(at) => self.0.verdicts(at),
            Query::Server(run) => vec![report::verdict(run, at.now)],
        }
    }

    fn metrics(&self, at: RunAt<'_, Self>) -> Vec<Metric> {
        match query(at) {
            Query::Replicas(at) => self.0.metrics(at),
            Query::Server(run) => report::metrics(run, at.now),
        }
    }

    fn headline(&self, at: RunAt<'_, Self>, verdicts: &[Verdict], metrics: &[Metric]) -> Headline {
        match query(at) {
            Query::Replicas(at) => self.0.headline(at, verdicts, metrics),
            Query::Server(run) => report::headline(run, at.now),
        }
    }

    fn tasks(&self, at: RunAt<'_, Self>) -> Vec<(&'static str, bool)> {
        // All tasks are about the replicas.
        let unsolved = || ["both", "time", "calm", "recover"].map(|id| (id, false)).to_vec();
        replicas(at).map_or_else(unsolved, |at| self.0.tasks(at))
    }

    fn marks(&self, at: RunAt<'_, Self>) -> Vec<Mark> {
        match query(at) {
            Query::Replicas(at) => self.0.marks(at),
            Query::Server(run) => report::marks(run, at.now),
        }
    }

    fn text_alternative(&self, at: RunAt<'_, Self>) -> TextAlternative {
        match query(at) {
            Query::Replicas(at) => self.0.text_alternative(at),
            Query::Server(run) => report::text_alternative(run, at.now),
        }
    }

    #[cfg(feature = "files")]
    fn trace(&self, at: RunAt<'_, Self>, each: &mut dyn FnMut(&figure::TraceEvent)) {
        match query(at) {
            Query::Replicas(at) => self.0.trace(at, each),
            Query::Server(run) => report::trace(run, each),
        }
    }

    #[cfg(feature = "files")]
    fn history(&self, at: RunAt<'_, Self>) -> Vec<figure::HistoryEvent> {
        replicas(at).map_or_else(Vec::new, |at| self.0.history(at))
    }
}
