//! Drives the auxiliary runs of a store with or without a mechanism, and reports the results.
//!
//! A *guard* is a mechanism that protects an invariant, such as majority quorums. `params.on`
//! enables it in the main run. There are two kinds of auxiliary work: the *control run* repeats the
//! main run with the guard toggled, and the *search* tries many seeds under injected faults to find
//! a small counterexample.

use super::cards::MECHANISM;
use super::cause;
use super::chain;
use super::config::{Store, StoreState, cluster_config, shown_config};
use super::draw::Picture;
use super::episode::Script;
use super::finding::{MainFinding, invariant_verdict};
use super::measure;
use super::narration::NarratedRun;
use super::overview;
use super::pair::Pair;
use super::params::{Guard, Params};
use super::seed_search::{self, SeedSearch};
use super::target::GuardianTarget;
use super::{ENTRY, ViewId, violation};
use diagram_kit::target::FigureTarget;
use figure::curves::{Measure, Sample};
use figure::diagram::TimeJump;
use figure::knowledge::{Incomparable, Knowledge};
use figure::run::Run as _;
use figure::sketch::{Detail, Sketch};
use figure::{
    Action, ActionId, ColoredValue, Cue, Entry, Frame, MenuItem, Metric, Outcome, TextAlternative,
    ValueRole, Verdict, VerdictStatus, sentences,
};
use i18n::{tr, translate};
use machine::Ratio;
use params::{Parameters, Warning};
use protocols::store::client::Value;
use scene::{Color, Point, Scene, Style, Target};
use sim::{Input, Intervention, NodeNames};
use std::cell::RefCell;
use store_kit::cluster::param_groups::{Pace, Partition};
use store_kit::cluster::{
    CONVERGED, ClusterAt, ClusterConfig, ClusterDiagram, ClusterReport, DrawContext, Run,
    StoredValues, homes, newest_value, raft_admin, stored_values,
};
use store_kit::cutting::cut_off;

/// The number of seeds in the longer search that the menu offers.
const MANY_SEEDS: u64 = 2_000;

/// The guardians diagram.
#[derive(Default)]
pub struct Guardian {
    /// The interventions in the main run.
    inputs: Vec<Input>,
    pair: RefCell<Option<Pair>>,
    search: Option<SeedSearch>,
    /// The centres of the replicas, if the main picture was drawn last.
    centers: Vec<Point>,
    /// The value that precedes the episode of the main picture, if that was drawn last.
    initial: Option<Value>,
}

/// Returns the verdicts that the diagram lists.
pub fn verdicts(guard: Guard, report: &ClusterReport<'_>) -> Vec<Verdict> {
    // A store with its own invariant does not promise linearizability.
    if guard.invariant_id().is_some() {
        let availability = (guard != Guard::Pbft).then(|| report.availability());
        return report.invariants().chain(availability).collect();
    }
    let mut verdicts = report.verdicts();
    verdicts.retain(|verdict| verdict.id != CONVERGED.0);
    verdicts
}

impl Guardian {
    /// Returns the search, unless it is for another guard or has tried more seeds than requested.
    fn search(&self, params: &Params) -> Option<&SeedSearch> {
        self.search
            .as_ref()
            .filter(|search| search.stress.guard == params.guard && search.tried <= params.seeds)
    }

    /// Returns the size of the smallest counterexample that the search found.
    fn smallest_size(&self, params: &Params) -> Option<seed_search::RunSize> {
        Some(seed_search::size(&self.search(params)?.smallest(params.seeds)?.inputs))
    }

    /// Returns true if the reader makes all faults and requests manually, and uses fewer than the
    /// search's smallest counterexample.
    fn beats_search(&self, params: &Params) -> bool {
        let Params { faults, network, clients, .. } = params;
        clients.pace == Pace::Manual
            && (faults.partition, faults.crashes) == (Partition::None, 0)
            && network.loss == Ratio::ZERO
            && network.duplication == Ratio::ZERO
            && self
                .smallest_size(params)
                .is_some_and(|smallest| seed_search::size(&self.inputs) < smallest)
    }

    /// Returns the menu item that opens the smallest counterexample.
    fn open_smallest(&self, params: &Params) -> Option<MenuItem> {
        let search = self.search(params)?;
        let counterexample = search.smallest(params.seeds)?;
        let found =
            Params { seed: counterexample.seed, seeds: params.seeds, ..search.stress.clone() };
        let interventions = cluster_config(&found).names().write_inputs(&counterexample.inputs);
        let query = found.diff_query(params) + "&ev=" + &interventions;
        let item = MenuItem::in_menu(Action::Set(query), tr!("Open the smallest counterexample"));
        Some(item.with_id(ActionId::OpenCounterexample))
    }
}

impl ClusterDiagram for Guardian {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Params;
    type Store = Store;
    const TAKES_SCENARIOS: bool = true;
    const STORED_VALUES: StoredValues<Self::Store> = stored_values;

    fn sketch(at: ClusterAt<'_, Self>, detail: Detail) -> Option<Sketch> {
        let mut sketch = at.sketch(detail);
        if at.params.guard == Guard::Session && !at.params.shows_replication {
            super::retries::focus(&mut sketch, at.params.on);
        }
        Some(sketch)
    }

    fn extend_text_alternative(at: ClusterAt<'_, Self>, table: &mut TextAlternative) {
        let [[_, threat], [_, invariant]] = violation::subject(at.params.guard, &[Some(at.report)]);
        for (label, key) in [(tr!("Threat"), threat), (tr!("Invariant"), invariant)] {
            table.caption =
                sentences(&table.caption, &tr!("{label}: {value}", value = translate(key)));
        }
    }

    fn knowledge(at: ClusterAt<'_, Self>, node: &str) -> Result<Knowledge, Incomparable> {
        at.knowledge(node)
    }

    fn teaches_latency(params: &Params) -> bool {
        params.guard == Guard::CommitWait
    }

    fn config(params: &Params) -> ClusterConfig<'_, Store> {
        shown_config(params)
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
        let mut warnings = fit_masking(params);
        warnings.extend(homes::normalize(&mut params.homes, &mut params.clients, params.replicas));
        warnings
    }

    fn measure(params: &Params) -> Measure {
        measure::measure(params.guard)
    }

    fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
        measure::make_steady(params, inputs);
    }

    fn sample(params: &Params, _inputs: Vec<Input>, _events: u64) -> Sample {
        measure::sample(params)
    }

    fn prepare_sampled_run(shown: &Params, params: &mut Params, inputs: &mut Vec<Input>) {
        measure::prepare_sampled_run(shown, params, inputs);
    }

    /// The auxiliary runs detect changed parameters themselves.
    fn on_new_run(&mut self) {}

    fn sync_to_playhead(&mut self, run: &Run<Store>) {
        self.inputs = run.inputs().to_vec();
    }

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        if Pair::cached(&self.pair, params, &self.inputs).work(events) {
            return true;
        }
        if self.search(params).is_none() {
            self.search = Some(SeedSearch::new(params.guard));
        }
        self.search.as_mut().is_some_and(|search| search.work(params.seeds))
    }

    fn draw(&mut self, context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        let pair = &mut *Pair::cached(&self.pair, context.params, context.run.inputs());
        let now = context.run.now();
        pair.catch_up(now);
        if ViewId::of(frame) == ViewId::Comparison {
            scene.rect(scene.bounds(), 0.0, Style::fill(Color::Surface));
            let report = context.monitor.report(context.run, now);
            let script = Script::of(context.params, context.run.inputs(), &report);
            self.initial = script.episode.initial.map(|(_, value)| value);
            self.centers = overview::draw(&context, pair, scene);
        } else {
            (self.centers, self.initial) = (Vec::new(), None);
            Picture { context, pair, now }.draw(frame, scene);
        }
    }

    fn outcome<'a>(&'a self, at: ClusterAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        Box::new(MainFinding::new(at, &self.pair))
    }

    /// A loop around some of the replicas, or a line between them, partitions the network.
    fn drag_action(&self, params: &Params, trail: &[Point]) -> Option<Action> {
        let partition = Intervention::Partition(vec![cut_off(&self.centers, trail)?]);
        Some(Action::Intervene(cluster_config(params).names().write(&partition)))
    }

    fn describe(
        &self,
        _params: &Params,
        _run: &Run<Self::Store>,
        target: &Target,
    ) -> Option<String> {
        let GuardianTarget::InControlRun(inner) = target.decode()? else { return None };
        let pair = self.pair.borrow();
        let control = &pair.as_ref()?.control;
        control.monitor.describe(&control.run, &inner)
    }

    fn server_commands(run: &Run<Store>, target: &Target) -> Option<Vec<MenuItem>> {
        raft_admin::menu(run, target, |state| match state {
            StoreState::Raft(state) => Some(state),
            _ => None,
        })
    }

    fn intervention_label(names: NodeNames, intervention: &Intervention) -> String {
        raft_admin::label(names, intervention)
    }

    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        let pair = self.pair.borrow();
        let step = pair.as_ref().and_then(|pair| pair.bisection.step());
        step.filter(|_| target.decode() == Some(GuardianTarget::PreventedStep))
            .map_or_else(Vec::new, |(at, _)| vec![(*at, tr!("Go to this step"))])
    }

    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        let ClusterAt { params, run, report } = at;
        let mut pair = Pair::cached(&self.pair, params, run.inputs());
        let script = Script::of(params, run.inputs(), &report);
        // Steady traffic has too many attempts to narrate one.
        let is_scripted = params.is_scripted();
        if is_scripted && params.on {
            pair.control.catch_up(report.now);
        }
        pair.read_attempts(&report);
        let decisive = is_scripted.then(|| {
            let without = if params.on { pair.control.report(report.now) } else { report };
            overview::shown_attempts(params, Some(without), &pair, script.episode, report.now)
        });
        let decisive = decisive.and_then(|shown| shown[usize::from(params.on)]);
        let cause = cause::find(params, &report, &pair);
        NarratedRun::new(params, run, &report, cause, script, decisive).cues()
    }

    fn other_outcomes(&self, at: ClusterAt<'_, Self>) -> Vec<protocols::store::client::Outcome> {
        let now = at.report.now;
        let mut pair = Pair::cached(&self.pair, at.params, at.run.inputs());
        pair.control.catch_up(now);
        let report = pair.control.report(now);
        report.operations().iter().filter_map(|it| it.ended_by(now)).collect()
    }

    const BLOCKS_WRITES: bool = true;

    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        verdicts(at.params.guard, &at.report)
    }

    fn metrics(&self, at: ClusterAt<'_, Self>) -> Vec<Metric> {
        let (params, report) = (at.params, &at.report);
        let (without, with, tried) = self.search(params).map_or((0, 0, 0), |search| {
            (search.violations_without, search.violations_with, search.tried)
        });
        let share = |id, label, violations| {
            Metric::percent(id, label, (violations, tried))
                .decimals(1)
                .note(tr!("of {count} run" | "of {count} runs" % tried))
                .auxiliary()
        };
        let size = self.smallest_size(params);
        let count = |id, label, count: Option<usize>| {
            Metric::new(id, label, count.map(|count| count as f64)).auxiliary()
        };
        let is_minimal = size == Some(chain::of(params.guard).min_size);
        let mut metrics = vec![
            share(
                "without",
                tr!("violations that the search found without the mechanism"),
                without,
            ),
            share("with", tr!("violations that the search found with the mechanism"), with),
            count(
                "faults",
                tr!("faults in the smallest counterexample"),
                size.map(|size| size.faults),
            ),
            count(
                "requests",
                tr!("requests in the smallest counterexample"),
                size.map(|size| size.requests),
            )
            .note(if is_minimal { tr!("no smaller one exists") } else { "" }),
        ];
        if params.guard != Guard::Pbft {
            metrics.extend(report.metrics());
        }
        metrics
    }

    /// Returns the id of each task in the lesson, with true if the user has completed it.
    fn tasks(&self, at: ClusterAt<'_, Self>) -> Vec<(&'static str, bool)> {
        let (params, report) = (at.params, &at.report);
        let is_violated = |id: &str| {
            report
                .invariants()
                .any(|verdict| verdict.id == id && verdict.status == VerdictStatus::Violated)
        };
        let not_linearizable = report.violates_linearizability();
        let violated_at = invariant_verdict(params.guard, report).since;
        vec![
            ("leaders", is_violated("election-safety")),
            ("lost", report.durability().status == VerdictStatus::Violated),
            ("stale", params.guard == Guard::ReadIndex && not_linearizable),
            ("forged", params.guard == Guard::Masking && not_linearizable),
            ("shorter", violated_at.is_some() && !params.on && self.beats_search(params)),
        ]
    }

    fn recolor_values(&self, report: &ClusterReport<'_>, values: &mut Vec<ColoredValue>) {
        let is_initial = newest_value(report.operations(), report.now) == self.initial;
        values.retain(|value| !is_initial || value.role != ValueRole::Newest);
    }

    fn menu(&self, params: &Params, target: &Target) -> Vec<MenuItem> {
        let (id, query, label) = if params.on {
            (ActionId::SwitchOff, "on=off", tr!("Switch the mechanism off"))
        } else {
            (ActionId::SwitchOn, "on=on", tr!("Switch the mechanism on"))
        };
        let toggle = Action::Set(query.to_owned());
        match target.decode() {
            Some(GuardianTarget::Switch) => vec![MenuItem::direct(toggle, label)],
            Some(GuardianTarget::Chain(MECHANISM)) => {
                let mut items = vec![MenuItem::in_menu(toggle, label).with_id(id)];
                if params.seeds < MANY_SEEDS {
                    let more = Action::Set(format!("seeds={MANY_SEEDS}"));
                    let label = tr!("Search {count} seed" | "Search {count} seeds" % MANY_SEEDS);
                    items.push(MenuItem::in_menu(more, label).with_id(ActionId::SearchSeeds));
                }
                items
            }
            // "More actions" has the same menu as the mechanism's card.
            _ if target.decode() == Some(FigureTarget::MoreActions) => {
                self.menu(params, &GuardianTarget::Chain(MECHANISM).into())
            }
            _ if target.is_empty() => self.open_smallest(params).into_iter().collect(),
            _ => Vec::new(),
        }
    }
}

/// Adds replicas if there are too few for masking quorums, and then returns a warning.
fn fit_masking(params: &mut Params) -> Vec<Warning> {
    // Masking f = 1 Byzantine replica takes 4f + 1 replicas.
    const REPLICAS_MIN: u64 = 5;
    if params.guard != Guard::Masking || params.replicas >= REPLICAS_MIN {
        return Vec::new();
    }
    let message = tr!(
        "{count} replica is too few to mask a Byzantine replica, so {shown} are shown."
            | "{count} replicas are too few to mask a Byzantine replica, so {shown} are shown."
                % params.replicas,
        shown = REPLICAS_MIN,
    );
    params.replicas = REPLICAS_MIN;
    vec![Warning::adjustment("n", message)]
}
