//! The `Diagram` implementation of the undecided run, and its view state.
//!
//! The run exists only once the search of the state graph is complete. Until then,
//! [`Schedule::played`] is `None`, and most methods return nothing. One second of playback is one
//! delivery, also called a *step*.

use super::ENTRY;
use super::draw::{ExplanationTab, LEVELS, Picture, TreeRegion};
use super::finding::{RunOutcome, Searching};
use super::motion::Motion;
use super::order::{Settings, Staging};
use super::painting::{Paint, Rules};
use super::params::{CoinRule, Params, Player, Protocol};
use super::play::{self, ScheduleInput, UserChoice};
use super::probability::UndecidedCurves;
use super::puzzle::Puzzle;
use super::report::ReportInput;
use super::rival::{self, Chain, Orders};
use super::schedule::{Schedule, ScheduleNotation, step_of};
use super::snapshot::{Endpoints, Snapshot};
use super::target::BivalenceTarget;
use super::tasks::TaskChecker;
use super::wall::{PaintedWall, Wall, WallKind};
use super::{target, text};
use figure::diagram::{Diagram, Preserved, RunAt, RunPlan, TimeJump};
use figure::fingerprint::Fingerprint;
use figure::knowledge::{Incomparable, Knowledge};
use figure::run::Run as _;
use figure::sketch::{Detail, Sketch};
use figure::{
    Account, Action, Cue, Entry, Frame, LogLine, Mark, Metric, Objects, TextAlternative, Verdict,
};
use i18n::tr;
use machine::Time;
use params::Warning;
use scene::{Color, Glide, Playback, Point, Scene, Style, Target};

/// The approximate cost, in simulator events, of one random run for the probability curves.
const EVENTS_PER_MEASURED_RUN: u32 = 500;

/// The range of [`ViewState::levels`].
const LEVELS_MIN: u32 = 3;
const LEVELS_MAX: u32 = 40;

/// The diagram's state apart from the run: the current snapshot and the view settings.
pub struct Bivalence {
    snapshot: Snapshot,
    view: ViewState,
    /// The position of the tree, if the last picture had it.
    tree: Option<TreeRegion>,
    /// The step that playback or scrubbing has reached in motion, so that no glide repeats it.
    reached_step: Option<u32>,
}

/// View settings that the user can change without changing the run.
#[derive(Clone, Copy)]
struct ViewState {
    /// The number of recent configurations that the tree shows.
    levels: u32,
    /// True if the tree also shows the deliveries that were not chosen.
    siblings: bool,
    /// The selected explanation tab. With `None`, the diagram picks one.
    tab: Option<ExplanationTab>,
    /// The delivery that the user asked to have explained, with the step at which it is pending.
    picked: Option<(u32, Endpoints)>,
}

/// Returns the puzzle that the link shows, if it shows one.
fn puzzle<'a>(at: RunAt<'a, Bivalence>) -> Option<Box<dyn Puzzle + 'a>> {
    let paintings = &at.params.texts.paint;
    match at.params.texts.proof? {
        ExplanationTab::Starts => Some(rival::puzzle(Chain::Starts, paintings)),
        ExplanationTab::Column => Some(rival::puzzle(Chain::Column, paintings)),
        ExplanationTab::Orders => Some(Box::new(Orders::new()?)),
        ExplanationTab::Wall(_) => {
            Some(Box::new(PaintedWall::new(at.run.wall.as_ref()?, paintings)))
        }
        _ => None,
    }
}

/// Removes the paintings that the link's puzzle does not allow.
fn fit_paintings(settings: &mut Settings) -> Option<Warning> {
    if let Some(kind) = settings.texts.wall() {
        // The paintings of the first round wait for the reader's return from the second.
        let wall = Wall::new(if kind == WallKind::TwoRounds { WallKind::OneRound } else { kind });
        let runs = if kind == WallKind::Bricks { 0 } else { wall.runs.len() };
        return settings.texts.paint.fit(wall.rules(), runs);
    }
    let (rules, runs) = match settings.texts.proof {
        Some(ExplanationTab::Starts) => (Chain::Starts.rules(), 0),
        Some(ExplanationTab::Column) => (Chain::Column.rules(), 0),
        _ => (Rules { cells: 0, paints: Paint::ALL }, 0),
    };
    settings.texts.paint.fit(rules, runs)
}

impl Bivalence {
    /// Returns the moment to draw. After a click or a single step, it glides to the playhead.
    fn motion(&mut self, now: Time, end: Time, glide: Glide) -> Motion {
        let step = step_of(now);
        let is_between_steps = now > Time::s(step.into());
        if is_between_steps {
            self.reached_step = Some(step + 1);
        } else if self.reached_step != Some(step) {
            self.reached_step = None;
        }
        // A glide slows down quadratically, but a message should travel at a constant speed.
        let lag = Time::ms((glide.steps.abs().sqrt().min(1.0) * 1000.0) as u64);
        Motion::at(end.min(match self.reached_step {
            Some(_) => now,
            None if glide.steps < 0.0 => now + lag,
            None => now.saturating_sub(lag),
        }))
    }

    fn report_input<'a>(&'a self, at: RunAt<'a, Self>) -> Option<ReportInput<'a>> {
        let played = at.run.played()?;
        Some(ReportInput {
            state_graph: &at.run.state_graph,
            params: &at.params.values,
            run: &played.run,
            curves: played.curves.as_ref(),
            snapshot: &self.snapshot,
            now: step_of(at.now),
        })
    }

    fn target_context<'a>(&'a self, at: RunAt<'a, Self>) -> Option<target::TargetContext<'a>> {
        let run = &at.run.played()?.run;
        Some(target::TargetContext {
            state_graph: &at.run.state_graph,
            run,
            snapshot: &self.snapshot,
        })
    }
}

impl Diagram for Bivalence {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Settings;
    type Run = Schedule;

    fn notation(_params: &Settings) -> ScheduleNotation {
        ScheduleNotation
    }

    fn build_run(plan: RunPlan<'_, Self>) -> Schedule {
        Schedule::open(plan.params, plan.inputs)
    }

    fn rebuild_run(plan: RunPlan<'_, Self>, run: &mut Schedule) {
        run.change(plan.params, plan.inputs);
    }

    fn fingerprint(_params: &Settings, run: &Schedule) -> Fingerprint {
        run.fingerprint()
    }

    fn new(_params: &Settings) -> Self {
        let view = ViewState { levels: LEVELS, siblings: true, tab: None, picked: None };
        Self { snapshot: Snapshot::default(), view, tree: None, reached_step: None }
    }

    /// Disables clocks if the coin is revealed early, because that graph is too large to search.
    fn normalize(settings: &mut Settings) -> Vec<Warning> {
        let mut warnings: Vec<_> = fit_paintings(settings).into_iter().collect();
        let params = &mut settings.values;
        let is_too_large =
            params.protocol == Protocol::BenOr && params.toss == CoinRule::Early && params.clocks;
        if !is_too_large {
            return warnings;
        }
        params.clocks = false;
        let message =
            tr!("Timeouts are switched off, because with a coin that is revealed early they \
                       produce too many states to search.");
        warnings.push(Warning::adjustment("clocks", message));
        warnings
    }

    /// Leaves a wall when the reader moves a control, because no control affects a wall.
    fn follow_control(before: &Settings, after: &mut Settings) {
        if after.texts.wall().is_some() && after.values != before.values {
            after.texts = Staging::default();
        }
    }

    /// Discards the user's choices when the game changes, because they may be impossible in it.
    fn preserved_on_change(before: &Settings, after: &Settings) -> Preserved {
        let game = |params: &Params| {
            let Params { protocol, toss, crashed, clocks, .. } = *params;
            // A seed that decides nothing must not discard the reader's deliveries.
            let is_random = params.player != Player::User || params.has_coin_or_oracle();
            let seed = is_random.then_some(params.seed);
            (protocol, toss, crashed, clocks, seed, params.inputs, params.player)
        };
        if game(&before.values) == game(&after.values) && before.texts.order == after.texts.order {
            Preserved::Inputs
        } else {
            Preserved::Nothing
        }
    }

    fn sync_to_playhead(&mut self, settings: &Settings, run: &mut Schedule) {
        let step = run.step_now();
        self.view.picked = self.view.picked.filter(|(picked_step, _)| *picked_step == step);
        let picked = self.view.picked.map(|(_, endpoints)| endpoints);
        if let Some((state_graph, played, _)) = run.parts() {
            self.snapshot = state_graph.snapshot(&played.run, step, (self.view.levels, picked));
            match settings.texts.proof {
                Some(ExplanationTab::Futures) => {
                    self.snapshot.futures = Some(state_graph.futures(played.run.state(step), &[]));
                }
                Some(ExplanationTab::Moments) => {
                    self.snapshot.moments = state_graph.moments(&played.run);
                }
                _ => {}
            }
        }
    }

    /// Computes the probability curves, a few runs at a time. Returns true if more work remains.
    fn work_auxiliary(&mut self, _params: &Settings, run: &mut Schedule, events: u32) -> bool {
        let Some((state_graph, played, params)) = run.parts() else { return false };
        if played.curves.is_none() {
            played.curves = UndecidedCurves::of(state_graph, &played.reachable, params);
        }
        played.curves.as_mut().is_some_and(|curves| {
            curves.measure(state_graph, params, events.div_ceil(EVENTS_PER_MEASURED_RUN) as usize)
        })
    }

    /// Applies a view command: `at:3`, `why:12`, `lens:diamond`, `levels:more` or `siblings`.
    fn change_view(&mut self, run: &mut Schedule, code: &str) -> Result<(), String> {
        let (command, argument) = code.split_once(':').unwrap_or((code, ""));
        let view = &mut self.view;
        match (command, argument) {
            ("at", step) => run.seek(Time::s(step.parse().unwrap_or(0))),
            ("why", delivery) => {
                if let Some(UserChoice::Deliver(to, from)) = play::read(delivery) {
                    view.picked = Some((run.step_now(), (to, from)));
                    view.tab = Some(ExplanationTab::Delay);
                }
            }
            ("lens", name) => view.tab = Some(ExplanationTab::from_id(name)),
            ("levels", "more") => view.levels = (view.levels * 2).min(LEVELS_MAX),
            ("levels", "less") => view.levels = (view.levels / 2).max(LEVELS_MIN),
            ("siblings", _) => view.siblings = !view.siblings,
            _ => return Err(tr!("There is no {code}.")),
        }
        Ok(())
    }

    fn on_intervention(&mut self) {
        self.view.picked = None;
        self.reached_step = None;
    }

    fn intervention_label(_params: &Settings, input: &ScheduleInput) -> String {
        text::choice(input.choice)
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, play: Playback<'_>, into: &mut Scene) {
        if let Some(puzzle) = puzzle(at) {
            into.rect(into.bounds(), 0.0, Style::fill(Color::Surface));
            return puzzle.draw(into.bounds(), play.glide, into);
        }
        let Some(played) = at.run.played() else {
            super::draw::placeholder(frame, at.run.state_graph.search().graph().states(), into);
            return;
        };
        // Where the theorem does not apply, the interesting question is how soon a run decides.
        let default_tab = if at.params.values.has_coin_or_oracle() {
            ExplanationTab::Probability
        } else {
            ExplanationTab::Delay
        };
        let picture = Picture {
            motion: self.motion(at.now, Time::s(played.run.len().into()), play.glide),
            snapshot: &self.snapshot,
            curves: played.curves.as_ref(),
            params: &at.params.values,
            run: &played.run,
            state_graph: &at.run.state_graph,
            reachable: &played.reachable,
            tab: at.params.texts.proof.or(self.view.tab).unwrap_or(default_tab),
            is_tab_fixed: at.params.texts.proof.is_some(),
            siblings: self.view.siblings,
            is_users_turn: at.run.is_users_turn(),
            play,
        };
        self.tree = picture.draw(frame, into);
    }

    /// Marks the deliveries that the user chose, but not those delegated to a scheduler.
    fn intervention_marks(&self, at: RunAt<'_, Self>) -> Vec<Mark> {
        self.report_input(at).map_or_else(Vec::new, |report| report.user_marks())
    }

    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn figure::Outcome + 'a> {
        if let Some(puzzle) = puzzle(at) {
            return Box::new(puzzle);
        }
        match self.report_input(at) {
            Some(report) => Box::new(RunOutcome::new(report)),
            None => Box::new(Searching),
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
    diagram: &'a Bivalence,
    at: RunAt<'a, Bivalence>,
}

impl Account for Query<'_> {
    fn verdicts(&self) -> Vec<Verdict> {
        if let Some(puzzle) = puzzle(self.at) {
            return puzzle.verdicts();
        }
        self.diagram.report_input(self.at).map_or_else(Vec::new, |report| report.verdicts())
    }

    fn metrics(&self) -> Vec<Metric> {
        if let Some(puzzle) = puzzle(self.at) {
            return puzzle.metrics();
        }
        self.diagram.report_input(self.at).map_or_else(Vec::new, |report| report.metrics())
    }

    fn tasks(&self) -> Vec<(&'static str, bool)> {
        let at = self.at;
        let Some(played) = at.run.played() else { return Vec::new() };
        let now = step_of(at.now);
        let tasks = TaskChecker {
            state_graph: &at.run.state_graph,
            params: &at.params.values,
            run: &played.run,
            now,
        };
        let has_user_choices = at.run.choice_count() > 0;
        tasks.all().map(|(id, done)| (id, has_user_choices && done)).to_vec()
    }

    fn text_alternative(&self) -> TextAlternative {
        if let Some(puzzle) = puzzle(self.at) {
            return puzzle.text_alternative();
        }
        let alternative = |played: &super::schedule::PlayedRun| {
            super::text_alternative::text_alternative(
                (&played.run, &self.at.params.values),
                &self.diagram.snapshot,
                played.curves.as_ref(),
            )
        };
        self.at.run.played().map_or_else(TextAlternative::default, alternative)
    }

    fn narrate(&self) -> Vec<Cue> {
        let skips_laps = self.at.params.texts.proof.is_none();
        self.diagram.report_input(self.at).map_or_else(Vec::new, |it| it.narration(skips_laps))
    }

    fn sketch(&self, _detail: Detail) -> Option<Sketch> {
        Some(self.diagram.report_input(self.at)?.sketch())
    }

    fn knowledge(&self, node: &str) -> Result<Knowledge, Incomparable> {
        let report = self.diagram.report_input(self.at).ok_or(Incomparable::NoRecord)?;
        super::knowledge::knowledge(report.params, report.run, node, report.now)
    }

    fn marks(&self) -> Vec<Mark> {
        self.diagram.report_input(self.at).map_or_else(Vec::new, |report| report.marks())
    }

    fn log_lines(&self, (from, to): (Time, Time)) -> Vec<LogLine> {
        let at = self.at;
        let Some(played) = at.run.played() else { return Vec::new() };
        let turn = |step| {
            let line = text::turn(&at.run.state_graph, &played.run, step);
            LogLine::new(Time::s(u64::from(step) + 1), line)
        };
        (step_of(from)..step_of(to)).map(turn).collect()
    }

    fn trace(&self, each: &mut dyn FnMut(&figure::TraceEvent)) {
        figure::linking::EXPORTS.require();
        let at = self.at;
        if let Some(played) = at.run.played() {
            super::trace::trace(&at.run.state_graph, &played.run, each);
        }
    }
}

impl Objects for Query<'_> {
    fn describe(&self, target: &Target) -> Option<String> {
        self.diagram.target_context(self.at)?.describe(target)
    }

    fn related_targets(&self, target: &Target) -> Vec<Target> {
        self.diagram
            .target_context(self.at)
            .map_or_else(Vec::new, |context| context.related(target))
    }

    fn time_jumps(&self, target: &Target) -> Vec<TimeJump> {
        let Some(BivalenceTarget::Turn(turn)) = target.decode() else { return Vec::new() };
        vec![(Time::s(turn.into()), tr!("Go to this delivery"))]
    }

    fn menu(&self, target: &Target) -> Vec<figure::MenuItem> {
        if let Some(puzzle) = puzzle(self.at) {
            return puzzle.click(target).into_iter().collect();
        }
        if self.at.run.played().is_none() {
            return Vec::new();
        }
        super::menu::choices(
            &self.diagram.snapshot,
            (self.diagram.view.levels, self.diagram.view.siblings),
            target,
        )
    }

    fn gesture_action(&self, trail: &[Point]) -> Option<Action> {
        self.diagram.tree?.dragged(step_of(self.at.now), trail).map(Action::ChangeView)
    }
}
