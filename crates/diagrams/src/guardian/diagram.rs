//! Drives the auxiliary runs of a store with or without a mechanism, and reports the results.
//!
//! A *guard* is a mechanism that protects an invariant, such as majority quorums. `params.on`
//! enables it in the main run. There are two kinds of auxiliary work: the *control run* repeats the
//! main run with the guard toggled, and the *search* tries many seeds under injected faults to find
//! a small counterexample.

use super::cards::MECHANISM;
use super::cause::{self, ViolationCause};
use super::chain;
use super::comparison;
use super::config::{Store, cluster_config};
use super::control_run::ControlRun;
use super::draw::Picture;
use super::evidence::Attempts;
use super::measure;
use super::narration::{self, NarratedRun};
use super::params::{Guard, Params};
use super::seed_search::{self, SeedSearch};
use super::target::GuardianTarget;
use super::violation;
use super::{ENTRY, ViewId};
use crate::kit::cluster::explanation::explain_failures;
use crate::kit::cluster::param_groups::{Pace, Partition};
use crate::kit::cluster::{
    CONVERGED, ClusterAt, ClusterConfig, ClusterDiagram, ClusterReport, DrawContext, Run,
    raft_admin,
};
use crate::kit::replica_row::ReplicaRow;
use crate::kit::target::FigureTarget;
use figure::curves::{Measure, Sample};
use figure::diagram::TimeJump;
use figure::run::Run as _;
use figure::{
    Action, ActionId, ColoredValue, Cue, Entry, Frame, Headline, MenuItem, Metric, Reason,
    ValueRole, Verdict, VerdictStatus,
};
use i18n::tr;
use machine::{Ratio, Time};
use params::{Parameters, Warning};
use protocols::store::any::OneOfFive::First;
use protocols::store::raft::invariants::{ELECTION_SAFETY, LEADER_COMPLETENESS};
use scene::{Point, Scene, Style, Target, Token, number};
use sim::{Input, Intervention, NodeNames};

/// The number of seeds in the longer search that the menu offers.
const MANY_SEEDS: u64 = 2_000;

/// The guardians diagram.
#[derive(Default)]
pub struct Guardian {
    /// The interventions in the main run.
    inputs: Vec<Input>,
    now: Time,
    control_run: Option<ControlRun>,
    search: Option<SeedSearch>,
    /// The layout of the replicas, if the main picture was drawn last.
    row: Option<ReplicaRow>,
}

/// Returns the verdict that shows whether the mechanism was needed. A store that does not promise
/// linearizability has one invariant for this. Any other store is judged by linearizability, unless
/// it has violated only an invariant.
pub fn invariant_verdict(guard: Guard, report: &ClusterReport<'_>) -> Verdict {
    let relevant = report.invariants().find(|verdict| match guard.invariant_id() {
        Some(id) => verdict.id == id,
        None => verdict.status == VerdictStatus::Violated && !report.violates_linearizability(),
    });
    let verdict = relevant.unwrap_or_else(|| report.linearizability());
    // Linearizability is `waiting` until the clients test it. Elections alone test three of the
    // mechanisms, so these use one of Raft's invariants until then.
    let invariant = match guard {
        Guard::Vote if verdict.waiting => ELECTION_SAFETY.id,
        Guard::OwnTerm | Guard::Membership if verdict.waiting => LEADER_COMPLETENESS.id,
        // The rejection of an old token tests fencing, even if no read has returned a value.
        Guard::Fencing if verdict.waiting && !report.evidence().refused.is_empty() => {
            let explanation =
                tr!("The storage has rejected a request with an old token.").to_owned();
            return Verdict { waiting: false, explanation, ..verdict };
        }
        _ => return verdict,
    };
    report.invariants().find(|candidate| candidate.id == invariant).unwrap_or(verdict)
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

    /// Returns the recorded cause of the violation in the run in which the mechanism is `on`.
    fn cause(
        &self,
        params: &Params,
        inputs: &[Input],
        (on, report): (bool, &ClusterReport<'_>),
    ) -> Option<ViolationCause> {
        let verdict = invariant_verdict(params.guard, report);
        let since = verdict.since.filter(|_| verdict.status == VerdictStatus::Violated)?;
        let own = Params { on, ..params.clone() };
        let attempts = match self.control_run.as_ref().filter(|run| run.is_for(params, inputs)) {
            Some(control_run) => &control_run.attempts()[usize::from(on)],
            None => &Attempts::of(&own, inputs, since),
        };
        cause::find(&own, &verdict, report, attempts)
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

    fn config(params: &Params) -> ClusterConfig<'_, Store> {
        cluster_config(params)
    }

    fn normalize(params: &mut Params) -> Vec<Warning> {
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
        vec![Warning { key: "n".to_owned(), message }]
    }

    fn measure(_params: &Params) -> Measure {
        measure::measure()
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

    fn explanation(
        &self,
        params: &Params,
        run: &Run<Store>,
        report: &ClusterReport<'_>,
    ) -> Option<figure::Explanation> {
        explain_failures(params, run, report)
            .map(|failures| violation::explain(params.guard, report, failures))
            .or_else(|| report.explain_outranked_forgery())
    }

    /// The auxiliary runs detect changed parameters themselves.
    fn on_new_run(&mut self) {}

    fn sync_to_playhead(&mut self, run: &Run<Store>) {
        self.now = run.playhead().now();
        self.inputs = run.inputs().to_vec();
        if let Some(control_run) = &mut self.control_run {
            control_run.seek(self.now);
        }
    }

    fn work_auxiliary(&mut self, params: &Params, events: u32) -> bool {
        let is_current = |control_run: &ControlRun| control_run.is_for(params, &self.inputs);
        if !self.control_run.as_ref().is_some_and(is_current) {
            self.control_run = Some(ControlRun::new(params, &self.inputs));
        }
        if let Some(control_run) = &mut self.control_run {
            let working = control_run.work(events);
            // The control run is drawn while it is computed, so it always needs a snapshot.
            control_run.seek(self.now);
            if working {
                return true;
            }
        }
        if self.search(params).is_none() {
            self.search = Some(SeedSearch::new(params.guard));
        }
        self.search.as_mut().is_some_and(|search| search.work(params.seeds))
    }

    fn draw(&mut self, context: DrawContext<'_, Self>, frame: Frame, scene: &mut Scene) {
        // Discards an outdated control run.
        self.control_run.take_if(|control_run| !control_run.is_for(context.params, &self.inputs));
        let control_run =
            self.control_run.get_or_insert_with(|| ControlRun::new(context.params, &self.inputs));
        control_run.catch_up(self.now);
        if ViewId::of(frame) == Some(ViewId::Comparison) {
            scene.rect(scene.bounds(), 0.0, Style::fill(Token::Surface));
            self.row = comparison::draw(&context, control_run, scene);
        } else {
            self.row = None;
            Picture { context, control_run, now: self.now }.draw(frame, scene);
        }
    }

    fn headline(
        &self,
        params: &Params,
        report: &ClusterReport<'_>,
        verdicts: &[Verdict],
        _metrics: &[Metric],
    ) -> Headline {
        let verdict = invariant_verdict(params.guard, report);
        let (mechanism, on) = (params.guard.label(), params.on);
        let at = number::seconds(verdict.since.unwrap_or(report.now).as_us(), 2);
        let [violated, holds, untested] =
            [tr!("Invariant violated"), tr!("Invariant holds so far"), tr!("Not tested yet")];
        let (title, sentence) = match verdict.status {
            VerdictStatus::Violated if verdict.id == "linearizable" => {
                (violated, report.headline().sentence)
            }
            VerdictStatus::Violated if on => {
                (violated, tr!("With {mechanism}, the run violated the invariant at {at} s."))
            }
            VerdictStatus::Violated => {
                (violated, tr!("Without {mechanism}, the run violated the invariant at {at} s."))
            }
            VerdictStatus::Holds if !verdict.waiting && on => {
                (holds, tr!("With {mechanism}, no violation has occurred in {at} s."))
            }
            VerdictStatus::Holds if !verdict.waiting => {
                (holds, tr!("Without {mechanism}, no violation has occurred in {at} s."))
            }
            _ if on => (untested, tr!("With {mechanism}, the run has no result after {at} s.")),
            _ => (untested, tr!("Without {mechanism}, the run has no result after {at} s.")),
        };
        let headline = Headline::of(&verdict, title, sentence);
        // Raft's log invariants are listed as one verdict while all of them hold.
        let headline = match verdicts.iter().find(|listed| listed.id == verdict.id) {
            None => headline.explained_by("log-safety"),
            // No listed verdict covers the rejection of an old token.
            Some(listed) if listed.waiting && !verdict.waiting => {
                Headline { verdict: None, ..headline }
            }
            Some(_) => headline,
        };
        report.unless_forgery_untested(headline)
    }

    /// A loop around some, but not all, of the replicas partitions them from the rest.
    fn drag_action(&self, params: &Params, trail: &[Point]) -> Option<Action> {
        let row = self.row?;
        let inside = row.inside(trail);
        let code = || cluster_config(params).names().write(&Intervention::Partition(vec![inside]));
        (1..row.count).contains(&inside.len()).then(|| Action::Intervene(code()))
    }

    fn describe(
        &self,
        _params: &Params,
        _run: &Run<Self::Store>,
        target: &Target,
    ) -> Option<String> {
        self.control_run.as_ref()?.describe(target)
    }

    fn server_commands(run: &Run<Store>, target: &Target) -> Option<Vec<MenuItem>> {
        raft_admin::menu(run, target, |state| match state {
            First(state) => Some(state),
            _ => None,
        })
    }

    fn intervention_label(names: NodeNames, intervention: &Intervention) -> String {
        raft_admin::label(names, intervention)
    }

    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        let step = self.control_run.as_ref().and_then(|control_run| control_run.bisection.step());
        step.filter(|_| target.decode() == Some(GuardianTarget::PreventedStep))
            .map_or_else(Vec::new, |(at, _)| vec![(*at, tr!("Go to this step"))])
    }

    fn narrate(&self, at: ClusterAt<'_, Self>) -> Vec<Cue> {
        let (params, run, report) = (at.params, at.run, &at.report);
        let inputs = run.inputs();
        let control_run = self.control_run.as_ref().filter(|run| run.is_for(params, inputs));
        let other = control_run.map(|control_run| control_run.report(report.now));
        let narrated = |on, run, report| {
            let cause = self.cause(params, inputs, (on, report));
            NarratedRun::new([on, on == params.on], run, report, cause)
        };
        let control = other.as_ref().map(|(run, report)| narrated(!params.on, *run, report));
        narration::narrate(params.guard, &narrated(params.on, run, report), control.as_ref())
    }

    fn reason(
        &self,
        params: &Params,
        report: &ClusterReport<'_>,
        headline: &Headline,
    ) -> Option<Reason> {
        let cause = self.cause(params, &self.inputs, (params.on, report));
        narration::reason(params, report, headline, cause.map(|it| it.cause))
    }

    fn verdicts(&self, at: ClusterAt<'_, Self>) -> Vec<Verdict> {
        let (params, report) = (at.params, &at.report);
        // A store with its own invariant does not promise linearizability.
        if params.guard.invariant_id().is_some() {
            let availability = (params.guard != Guard::Pbft).then(|| report.availability());
            return report.invariants().chain(availability).collect();
        }
        let mut verdicts = report.verdicts();
        verdicts.retain(|verdict| verdict.id != CONVERGED.0);
        verdicts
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
        let control = self.control_run.as_ref().map(|run| run.report(report.now).1);
        let [own, _] = comparison::newest_values(&[Some(*report), control]);
        values.retain(|value| own.is_some() || value.role != ValueRole::Newest);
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
