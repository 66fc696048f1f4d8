//! The `Diagram` implementation, which delegates to the map, the workbench or a scripted run.
//!
//! The *map* is a graph in three layers: limits such as FLP, design patterns, and implementations.
//! A node *applies* if the user makes the assumptions that it needs. The *workbench* simulates one
//! protocol. The parameter `show` selects one of the two, or a scripted run.

use super::run::Run;
use super::{ENTRY, ViewId};
use diagram_kit::agreement::DECIDED;
use diagram_kit::parts::text as common;
use figure::diagram::{Diagram, Preserved, RunAt, RunPlan, TimeJump};
use figure::fingerprint::Fingerprint;
use figure::knowledge::{Incomparable, Knowledge};
use figure::sketch::{Detail, Sketch};
use figure::work_items::WorkItems;
use figure::{
    Account, Claim, Cue, Entry, Frame, LogLine, MenuItem, Metric, Objects, TextAlternative,
    Verdict, VerdictStatus,
};
use i18n::tr;
use layers_map::map::Layer;
use layers_map::{
    AGREEMENT_POSSIBLE, MapOutcome, MapView, NO_CAP, NO_FLP, Navigation, Route, Settings,
    describe_node, map_metrics, map_table, map_verdicts, route_cues, search_results, target_node,
};
use layers_scripted::isolation::{self, LEVEL_CLAIMS};
use layers_scripted::{Picture, ScriptedRun, merkle};
use layers_shared::params::{CommitStart, Subject};
use layers_shared::target::LayersTarget;
use layers_shared::{STEP, run_menu};
use layers_workbench::{
    AttackTrials, CLOSENESS, CONVERGENCE, COVERED, TOTALITY, Workbench, WorkbenchOutcome,
    has_byzantine, manual, node_count, normalize,
};
use machine::Time;
use params::Warning;
use scene::{Color, Playback, Rect, Scene, Style, Target};
use sim::{Input, Intervention, NodeNames};

/// The id of each verdict, with the statement that is true when the verdict holds.
pub const CLAIMS: &[Claim] = &[
    AGREEMENT_POSSIBLE,
    NO_FLP,
    NO_CAP,
    DECIDED,
    CONVERGENCE,
    CLOSENESS,
    TOTALITY,
    COVERED,
    ("agreement", tr!(const "agreement")),
    LEVEL_CLAIMS[0],
    LEVEL_CLAIMS[1],
    LEVEL_CLAIMS[2],
    LEVEL_CLAIMS[3],
    merkle::INCLUSION,
];

/// The diagram's state apart from the run: the user's navigation and the attack trials.
pub struct Layers {
    navigation: Navigation,
    /// The settings before the last change, and after it.
    settings: [Settings; 2],
    /// Background simulations of attacks, if the workbench shows ABBA or an attacked longest chain.
    attacks: Option<AttackTrials>,
    /// The sequence of a scripted run.
    picture: Picture,
}

/// The view that the parameters select, with its data.
enum CurrentView<'a> {
    /// The map, with the current position on the route.
    Map(MapView<'a>),
    /// The workbench, with a protocol run.
    Workbench(Workbench<'a>),
    /// Two transactions, or a Merkle proof.
    Scripted(&'a dyn ScriptedRun),
}

fn current_view(RunAt { params, run, now }: RunAt<'_, Layers>) -> CurrentView<'_> {
    match run {
        Run::Route(route) => CurrentView::Map(MapView { params, route, now }),
        Run::Scripted(run) => CurrentView::Scripted(run.as_ref()),
        Run::Live(run) => CurrentView::Workbench(Workbench { params: &params.values, run, now }),
    }
}

impl Diagram for Layers {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Settings;
    type Run = Run;

    fn notation(params: &Settings) -> NodeNames {
        let nodes = match params.values.show {
            Subject::Map => 0,
            Subject::Txn => return isolation::names(&params.values),
            Subject::Merkle => return merkle::NAMES,
            _ => node_count(&params.values) as u8,
        };
        NodeNames { servers: nodes, nodes }
    }

    fn build_run(plan: RunPlan<'_, Self>) -> Run {
        Run::new(plan.params, plan.inputs, plan.events)
    }

    fn fingerprint(_: &Settings, run: &Run) -> Fingerprint {
        match run {
            // No protocol runs on the map.
            Run::Route(_) => Fingerprint::default(),
            Run::Scripted(run) => run.fingerprint(),
            Run::Live(run) => run.record().record.fingerprint(run.message_fingerprint()),
        }
    }

    fn new(params: &Settings) -> Self {
        let settings = [params.clone(), params.clone()];
        let mut diagram = Self {
            navigation: Navigation::default(),
            settings,
            attacks: None,
            picture: Picture::default(),
        };
        diagram.on_new_run(params);
        diagram
    }

    fn on_new_run(&mut self, params: &Settings) {
        self.navigation.observe(params);
        self.picture = Picture::default();
        self.attacks = AttackTrials::new(&params.values);
    }

    fn sync_to_playhead(&mut self, params: &Settings, _: &mut Run) {
        let [earlier, latest] = &mut self.settings;
        if latest != params {
            *earlier = std::mem::replace(latest, params.clone());
        }
    }

    fn normalize(params: &mut Settings) -> Vec<Warning> {
        params.texts.normalize(params.values.from);
        normalize(&mut params.values)
    }

    fn propagate_change(_: &Settings, after: &mut Settings) {
        if after.values.show != Subject::Commit {
            after.values.start = CommitStart::Automatic;
        }
    }

    fn check_intervention(params: &Settings, input: &Input) -> Result<(), String> {
        match input.intervention {
            _ if params.values.is_manual() => manual::check(&input.intervention),
            Intervention::Command { .. } | Intervention::Restart { wiped: true, .. } => {
                Err(tr!("Processes in this diagram accept no commands and never lose their disks.")
                    .to_owned())
            }
            _ => Ok(()),
        }
    }

    fn preserved_on_change(before: &Settings, after: &Settings) -> Preserved {
        let selected = |params: &Settings| params.texts.node().map(|node| node.id);
        // The weak isolation levels have fewer servers, which gives the clients other numbers.
        let has_other_roles =
            after.values.show == Subject::Txn && Self::notation(before) != Self::notation(after);
        if before.values.show != after.values.show
            || before.values.start != after.values.start
            || has_other_roles
            || selected(before) != selected(after)
        {
            Preserved::Nothing
        } else if before.values == after.values {
            Preserved::Run
        } else {
            Preserved::Inputs
        }
    }

    fn work_auxiliary(&mut self, _: &Settings, _: &mut Run, _: u32) -> bool {
        self.attacks.as_mut().is_some_and(AttackTrials::work)
    }

    fn work_items(&mut self, _: &Settings) -> Option<&mut dyn WorkItems> {
        Some(self.attacks.as_mut()?)
    }

    /// Lists the layer whose index is `code`. Any other code shows the selected node.
    fn change_view(&mut self, _: &mut Run, code: &str) -> Result<(), String> {
        self.navigation.tab =
            code.parse().ok().filter(|layer| *layer <= Layer::Implementation as usize);
        Ok(())
    }

    fn intervention_label(params: &Settings, input: &Input) -> String {
        match &input.intervention {
            intervention if params.values.is_manual() => {
                manual::label(Self::notation(params), intervention)
            }
            Intervention::Delay { id, by } => {
                tr!(
                    "delay message {id} by {count} step"
                        | "delay message {id} by {count} steps" % by.as_us() / STEP.as_us(),
                    id = id.0
                )
            }
            intervention => common::intervention(Self::notation(params), intervention),
        }
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, play: Playback<'_>, scene: &mut Scene) {
        let bounds = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(bounds, 0.0, Style::fill(Color::Surface));
        match (current_view(at), ViewId::of(frame)) {
            (CurrentView::Map(map), ViewId::Overview) => {
                map.draw_main(&self.settings[0], play, scene);
            }
            (CurrentView::Map(map), _) => map.draw_full_map(self.navigation.tab, scene),
            (_, ViewId::FullMap) => {
                let (params, route) = (at.params, &Route::new(at.params));
                MapView { params, route, now: Time::ZERO }
                    .draw_full_map(self.navigation.tab, scene);
            }
            (CurrentView::Scripted(run), _) => {
                self.picture.draw(run, &at.params.values, at.now, scene);
            }
            (CurrentView::Workbench(workbench), _) => workbench.draw(bounds, scene),
        }
    }

    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn figure::Outcome + 'a> {
        match current_view(at) {
            CurrentView::Map(map) => Box::new(MapOutcome::new(map.params, map.route)),
            CurrentView::Scripted(run) => run.outcome(at.now),
            CurrentView::Workbench(workbench) => Box::new(WorkbenchOutcome::new(
                workbench,
                self.attacks.as_ref().and_then(AttackTrials::mean),
            )),
        }
    }

    fn account<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Account + 'a> {
        Box::new(Query { diagram: self, at })
    }

    fn objects<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Objects + 'a> {
        Box::new(Query { diagram: self, at })
    }
}

/// The diagram together with its run up to one time, which answers a figure's questions.
struct Query<'a> {
    diagram: &'a Layers,
    at: RunAt<'a, Layers>,
}

impl Account for Query<'_> {
    fn verdicts(&self) -> Vec<Verdict> {
        let at = self.at;
        match current_view(at) {
            CurrentView::Map(_) => map_verdicts(at.params),
            CurrentView::Scripted(run) => run.account(at.now).verdicts(),
            CurrentView::Workbench(workbench) => workbench.verdicts(),
        }
    }

    fn metrics(&self) -> Vec<Metric> {
        let at = self.at;
        match current_view(at) {
            CurrentView::Map(_) => map_metrics(at.params, &self.diagram.navigation),
            CurrentView::Scripted(run) => run.account(at.now).metrics(),
            CurrentView::Workbench(workbench) => {
                let mut metrics = workbench.metrics();
                metrics.extend(self.diagram.attacks.as_ref().map(AttackTrials::metric));
                metrics
            }
        }
    }

    /// Returns the id of each task in the lesson, with true if the user has completed it.
    fn tasks(&self) -> Vec<(&'static str, bool)> {
        let at = self.at;
        let verdicts = self.verdicts();
        let has_verdict = |id: &str, status| {
            verdicts.iter().any(|verdict| verdict.id == id && verdict.status == status)
        };
        let agree = has_verdict("agreement", VerdictStatus::Holds)
            && has_verdict(DECIDED.0, VerdictStatus::Holds);
        let mut tasks = self.diagram.navigation.tasks(at.params);
        tasks.push((
            "among",
            agree && has_byzantine(&at.params.values) && at.params.values.byzantine > 0,
        ));
        tasks.push(("split", has_verdict("agreement", VerdictStatus::Violated)));
        tasks
    }

    fn text_alternative(&self) -> TextAlternative {
        let at = self.at;
        match current_view(at) {
            CurrentView::Map(map) => map_table(at.params, map.route, at.now),
            CurrentView::Scripted(run) => run.account(at.now).text_alternative(),
            CurrentView::Workbench(workbench) => workbench.text_alternative(),
        }
    }

    fn sketch(&self, detail: Detail) -> Option<Sketch> {
        /// The properties that no single event violates.
        const LIVENESS: [&str; 3] = ["termination", "totality", "convergence"];
        let mut sketch = match current_view(self.at) {
            CurrentView::Map(_) => None,
            CurrentView::Scripted(run) => Picture::sketch(run, &self.at.params.values, self.at.now),
            CurrentView::Workbench(workbench) => Some(workbench.sketch(detail)),
        }?;
        for verdict in self.verdicts().iter().filter(|it| !LIVENESS.contains(&it.id)) {
            sketch.mark_verdict(verdict);
        }
        Some(sketch)
    }

    fn knowledge(&self, node: &str) -> Result<Knowledge, Incomparable> {
        match current_view(self.at) {
            CurrentView::Map(_) | CurrentView::Scripted(_) => Err(Incomparable::NoRecord),
            CurrentView::Workbench(workbench) => workbench.narrator().knowledge(node, self.at.now),
        }
    }

    fn narrate(&self) -> Vec<Cue> {
        let at = self.at;
        match current_view(at) {
            CurrentView::Map(map) => route_cues(at.params, map.route),
            CurrentView::Scripted(run) => run.account(at.now).narrate(),
            CurrentView::Workbench(workbench) => workbench.narrate(),
        }
    }

    fn log_lines(&self, between: (Time, Time)) -> Vec<LogLine> {
        match current_view(self.at) {
            CurrentView::Map(map) => map.route.log_lines(between),
            CurrentView::Scripted(run) => run.account(self.at.now).log_lines(between),
            CurrentView::Workbench(workbench) => workbench.narrator().log_lines(between),
        }
    }

    fn detail_log_lines(&self, between: (Time, Time)) -> Vec<LogLine> {
        match current_view(self.at) {
            CurrentView::Map(_) | CurrentView::Scripted(_) => Vec::new(),
            CurrentView::Workbench(workbench) => workbench.narrator().detail_log_lines(between),
        }
    }

    fn stepper(&self) -> Option<Box<dyn figure::stepper::Stepper>> {
        figure::linking::SCENARIOS.require();
        match current_view(self.at) {
            CurrentView::Map(_) | CurrentView::Scripted(_) => None,
            CurrentView::Workbench(workbench) => manual::stepper(workbench),
        }
    }

    fn trace(&self, each: &mut dyn FnMut(&figure::TraceEvent)) {
        figure::linking::SCENARIOS.require();
        let at = self.at;
        if let CurrentView::Workbench(workbench) = current_view(at) {
            workbench.narrator().trace(each);
        }
        if let CurrentView::Scripted(run) = current_view(at) {
            run.account(at.now).trace(each);
        }
    }
}

impl Objects for Query<'_> {
    fn describe(&self, target: &Target) -> Option<String> {
        let at = self.at;
        match (target_node(target), current_view(at)) {
            (Some(node), _) => Some(describe_node(at.params, node)),
            (None, CurrentView::Map(_) | CurrentView::Scripted(_)) => None,
            (None, CurrentView::Workbench(workbench)) => workbench.narrator().describe(target),
        }
    }

    fn related_targets(&self, target: &Target) -> Vec<Target> {
        match current_view(self.at) {
            CurrentView::Map(_) | CurrentView::Scripted(_) => target_node(target)
                .map_or_else(Vec::new, |node| {
                    node.edges().map(|edge| LayersTarget::Node(edge.to().id).into()).collect()
                }),
            CurrentView::Workbench(workbench) => workbench.narrator().related_targets(target),
        }
    }

    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        match current_view(self.at) {
            CurrentView::Map(_) | CurrentView::Scripted(_) => Vec::new(),
            CurrentView::Workbench(workbench) => workbench.narrator().time_jumps(target),
        }
    }

    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        let at = self.at;
        let mut items = if target.is_empty() { search_results(at.params) } else { Vec::new() };
        items.extend(self.diagram.navigation.menu(at.params, target).unwrap_or_default());
        items.extend(match at.run {
            Run::Route(_) => Vec::new(),
            Run::Scripted(run) => run.menu(target),
            Run::Live(run) if at.params.values.is_manual() => {
                manual::menu(run, &at.params.values, target)
            }
            Run::Live(run) => {
                run_menu(run.playhead(), run.setup(), Layers::notation(at.params), target)
            }
        });
        items
    }
}
