//! The part of the diagram with the games of three processes, and its view state.
//!
//! The run exists only once the search of the state graph is complete. Until then,
//! [`Schedule::played`] is `None`, and most methods return nothing. One second of playback is one
//! delivery, also called a *step*.

use super::draw::{ExplanationTab, LEVELS, Picture, TreeRegion};
use super::finding::{RunOutcome, Searching};
use super::motion::Motion;
use super::order::Settings;
use super::painting::{Paint, Rules};
use super::params::{CoinRule, Protocol};
use super::play::{self, UserChoice};
use super::puzzle::Puzzle;
use super::report::ReportInput;
use super::rival::{Chain, Claims, Orders};
use super::schedule::{Schedule, step_of};
use super::snapshot::{Endpoints, Snapshot};
use super::target::BivalenceTarget;
use super::text;
use super::wall::{PaintedWall, Wall, WallKind};
use figure::diagram::TimeJump;
use figure::knowledge::{Incomparable, Knowledge};
use figure::run::Run as _;
use figure::sketch::{Detail, Sketch};
use figure::{
    Account, Action, Cue, Frame, LogLine, Mark, Metric, Objects, TextAlternative, Verdict,
};
use i18n::tr;
use machine::Time;
use params::Warning;
use scene::{Color, Glide, Playback, Point, Scene, Style, Target};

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

/// A game up to one time.
#[derive(Clone, Copy)]
pub struct GameAt<'a> {
    /// The settings.
    pub params: &'a Settings,
    /// The run.
    pub run: &'a Schedule,
    /// The time.
    pub now: Time,
}

/// Returns the puzzle that the link shows, if it shows one.
fn puzzle(at: GameAt<'_>) -> Option<Box<dyn Puzzle + '_>> {
    let paintings = &at.params.texts.paint;
    match at.params.texts.proof? {
        ExplanationTab::Starts => Some(Box::new(Claims::new(Chain::Starts, paintings))),
        ExplanationTab::Column => Some(Box::new(Claims::new(Chain::Column, paintings))),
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

/// Fits the paintings to the puzzle. Disables clocks if the coin is revealed early, because that
/// graph is too large to search.
pub fn normalize(settings: &mut Settings) -> Vec<Warning> {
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

    /// Creates the view before any run.
    pub fn new() -> Self {
        let view = ViewState { levels: LEVELS, siblings: true, tab: None, picked: None };
        Self { snapshot: Snapshot::default(), view, tree: None, reached_step: None }
    }

    /// Takes the snapshot at the playhead.
    pub fn sync_to_playhead(&mut self, settings: &Settings, run: &mut Schedule) {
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

    /// Applies a view command: `at:3`, `why:12`, `lens:diamond`, `levels:more` or `siblings`.
    pub fn change_view(&mut self, run: &mut Schedule, code: &str) -> Result<(), String> {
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

    /// Forgets the view state that belongs to the run before the user's choice.
    pub fn on_intervention(&mut self) {
        self.view.picked = None;
        self.reached_step = None;
    }

    /// Draws the puzzle, the placeholder or the run.
    pub fn draw(&mut self, at: GameAt<'_>, frame: Frame, play: Playback<'_>, into: &mut Scene) {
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
}

/// The diagram together with its run up to one time, which answers a figure's questions.
pub struct Query<'a> {
    /// The snapshot and the view settings.
    pub diagram: &'a Bivalence,
    /// The run.
    pub at: GameAt<'a>,
}

impl<'a> Query<'a> {
    /// Returns the data of the run, once the search is complete.
    pub fn report(&self) -> Option<ReportInput<'a>> {
        let GameAt { params, run, now } = self.at;
        let played = run.played()?;
        Some(ReportInput {
            state_graph: &run.state_graph,
            params: &params.values,
            run: &played.run,
            curves: played.curves.as_ref(),
            snapshot: &self.diagram.snapshot,
            now: step_of(now),
        })
    }

    /// Returns the report of the run, unless a puzzle replaces that run.
    fn shown_report(&self) -> Option<ReportInput<'a>> {
        self.report().filter(|_| puzzle(self.at).is_none())
    }

    /// Returns the result of the puzzle, or else that of the run.
    pub fn outcome(&self) -> Box<dyn figure::Outcome + 'a> {
        match (puzzle(self.at), self.report()) {
            (Some(puzzle), _) => Box::new(puzzle),
            (None, Some(report)) => Box::new(RunOutcome::new(report)),
            (None, None) => Box::new(Searching),
        }
    }
}

impl Account for Query<'_> {
    fn verdicts(&self) -> Vec<Verdict> {
        if let Some(puzzle) = puzzle(self.at) {
            return puzzle.verdicts();
        }
        self.report().map_or_else(Vec::new, |report| report.verdicts())
    }

    fn metrics(&self) -> Vec<Metric> {
        if let Some(puzzle) = puzzle(self.at) {
            return puzzle.metrics();
        }
        self.report().map_or_else(Vec::new, |report| report.metrics())
    }

    fn tasks(&self) -> Vec<(&'static str, bool)> {
        let Some(report) = self.report() else { return Vec::new() };
        let has_user_choices = !self.at.run.inputs().is_empty();
        report.tasks().map(|(id, done)| (id, has_user_choices && done)).to_vec()
    }

    fn text_alternative(&self) -> TextAlternative {
        if let Some(puzzle) = puzzle(self.at) {
            return puzzle.text_alternative();
        }
        self.report().map_or_default(|report| report.text_alternative())
    }

    fn narrate(&self) -> Vec<Cue> {
        let skips_laps = self.at.params.texts.proof.is_none();
        self.shown_report().map_or_else(Vec::new, |it| it.narration(skips_laps))
    }

    fn sketch(&self, _detail: Detail) -> Option<Sketch> {
        Some(self.report()?.sketch())
    }

    fn knowledge(&self, node: &str) -> Result<Knowledge, Incomparable> {
        let report = self.report().ok_or(Incomparable::NoRecord)?;
        super::knowledge::knowledge(report.params, report.run, node, report.now)
    }

    fn marks(&self) -> Vec<Mark> {
        self.report().map_or_else(Vec::new, |report| report.marks())
    }

    fn log_lines(&self, (from, to): (Time, Time)) -> Vec<LogLine> {
        let Some(ReportInput { state_graph, run, .. }) = self.report() else { return Vec::new() };
        let turn = |step| {
            let line = text::turn(state_graph, run, step);
            LogLine::new(Time::s(u64::from(step) + 1), line)
        };
        (step_of(from)..step_of(to)).map(turn).collect()
    }

    fn trace(&self, each: &mut dyn FnMut(&figure::TraceEvent)) {
        figure::linking::EXPORTS.require();
        if let Some(report) = self.shown_report() {
            super::trace::trace(report.state_graph, report.run, each);
        }
    }
}

impl Objects for Query<'_> {
    fn describe(&self, target: &Target) -> Option<String> {
        self.report()?.describe(target)
    }

    fn related_targets(&self, target: &Target) -> Vec<Target> {
        self.report().map_or_else(Vec::new, |report| report.related(target))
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
