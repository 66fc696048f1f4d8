//! The run as the figure drives it: a state graph that is searched once, a schedule that the user
//! can change, and a playhead.

use super::game;
use super::order::{Item, Settings};
use super::params::{Params, Player};
use super::play::{self, Run, ScheduleInput, TURNS_MAX, UserChoice};
use super::probability::UndecidedCurves;
use super::reachable::Reachable;
use super::state_graph::StateGraph;
use super::wall::Wall;
use figure::fingerprint::{Fingerprint, ObservedEvent};
use figure::run::{Notation, Run as RunTrait};
use figure::sentences;
use i18n::tr;
use machine::{StableHasher, Time};
use params::Warning;
use protocols::consensus::Note;
use std::hash::{Hash, Hasher};

/// The number of states searched before the first frame, enough for any game without coins.
const INITIAL_STATES: u32 = 12_000;

/// The approximate cost, in simulator events, of one random run for the probability curves.
const EVENTS_PER_MEASURED_RUN: u32 = 500;

/// A run with its state graph and its playhead. One second of playback is one delivery.
pub struct Schedule {
    /// The protocol's state graph.
    pub state_graph: StateGraph,
    /// The wall that the link shows. It has its own runs, so the graph is then never searched.
    pub wall: Option<Wall>,
    params: Params,
    order: Vec<(Item, String)>,
    choices: Vec<ScheduleInput>,
    /// `None` until the search of the graph is complete.
    played: Option<PlayedRun>,
    playhead: Time,
}

/// The run and its derived data, which exist once the search is complete.
pub struct PlayedRun {
    /// The run.
    pub run: Run,
    /// The states that are reachable from the run's initial state.
    pub reachable: Reachable,
    /// The probability that a run is still undecided. It is computed after the first frame is
    /// drawn.
    pub curves: Option<UndecidedCurves>,
}

impl Schedule {
    /// Starts the search of the game's graph, and plays the choices once the graph is complete.
    pub fn open(settings: &Settings, choices: Vec<ScheduleInput>) -> Self {
        let params = &settings.values;
        let mut schedule = Self {
            state_graph: StateGraph::new(game::open(params)),
            wall: settings.texts.wall().map(Wall::new),
            params: params.clone(),
            order: settings.texts.order.clone(),
            choices,
            played: None,
            playhead: Time::ZERO,
        };
        schedule.work(INITIAL_STATES);
        schedule
    }

    /// Applies new parameters and choices. Keeps the graph unless the game or the seed changes.
    pub fn change(&mut self, settings: &Settings, choices: Vec<ScheduleInput>) {
        let params = &settings.values;
        let game = |params: &Params| (params.protocol, params.toss, params.crashed, params.clocks);
        let has_wall = self.wall.is_some() || settings.texts.wall().is_some();
        if has_wall || game(params) != game(&self.params) || params.seed != self.params.seed {
            *self = Self::open(settings, choices);
            return;
        }
        let same_stabilization = params.stabilization_step() == self.params.stabilization_step();
        (self.params, self.choices) = (params.clone(), choices);
        self.order.clone_from(&settings.texts.order);
        if let Some(played) = &mut self.played {
            played.curves = played.curves.take().filter(|_| same_stabilization);
            self.play();
        }
    }

    /// Returns the run and its derived data, once the graph is complete.
    pub fn played(&self) -> Option<&PlayedRun> {
        self.played.as_ref()
    }

    /// Borrows the graph, the run and the parameters together, for measurements.
    pub fn parts(&mut self) -> Option<(&mut StateGraph, &mut PlayedRun, &Params)> {
        Some((&mut self.state_graph, self.played.as_mut()?, &self.params))
    }

    /// Computes the probability curves, a few runs at a time. Returns true if more work remains.
    pub fn measure(&mut self, events: u32) -> bool {
        let Some((state_graph, played, params)) = self.parts() else { return false };
        if played.curves.is_none() {
            played.curves = UndecidedCurves::of(state_graph, &played.reachable, params);
        }
        played.curves.as_mut().is_some_and(|curves| {
            curves.measure(state_graph, params, events.div_ceil(EVENTS_PER_MEASURED_RUN) as usize)
        })
    }

    /// Returns the playhead, in deliveries.
    pub fn step_now(&self) -> u32 {
        step_of(self.playhead)
    }

    /// Returns true if the user chooses the next delivery.
    pub fn is_users_turn(&self) -> bool {
        let awaits_user = |played: &PlayedRun| {
            played.run.player == Player::User && self.step_now() == played.run.len()
        };
        self.played.as_ref().is_some_and(awaits_user)
    }

    /// Returns the fingerprint of the deliveries, suspicions and decisions. Delivery N happens at
    /// second N.
    pub fn fingerprint(&self) -> Fingerprint {
        let mut fingerprint = self.wall.as_ref().map_or_default(Wall::fingerprint);
        let Some(PlayedRun { run, .. }) = &self.played else { return fingerprint };
        let steps = (1..).map(Time::s).zip(run.turns.iter().zip(&run.executions[1..]));
        for (at, (turn, after)) in steps.filter(|(_, (turn, _))| !turn.delivery.is_clock()) {
            let (from, to) = (turn.delivery.from, turn.delivery.to);
            let event = match game::suspected(from) {
                Some(of) => ObservedEvent::Suspicion { by: to, of, suspected: true },
                None => ObservedEvent::Delivered { from, to, sent: Time::ZERO },
            };
            fingerprint.add(at, event);
            for &(node, note) in after.notes() {
                if let Note::Decided(value) = note {
                    fingerprint.add(at, ObservedEvent::Decided { node, value });
                }
            }
        }
        fingerprint
    }

    /// Rebuilds the run, and clamps the playhead to its end.
    fn play(&mut self) {
        let run = play::play(&mut self.state_graph, &self.params, &self.order, &self.choices);
        self.playhead = self.playhead.min(Time::s(run.len().into()));
        // The layout and the curves depend on the processes' inputs, but not on the choices.
        let (reachable, curves) = match self.played.take() {
            Some(played) if played.run.inputs == run.inputs => (played.reachable, played.curves),
            _ => (Reachable::of(&self.state_graph, run.start), None),
        };
        self.played = Some(PlayedRun { run, reachable, curves });
    }

    /// Returns the reason why one of the choices was impossible, if any was.
    fn rejection(&self) -> Option<&String> {
        self.played.as_ref()?.run.rejection.as_ref()
    }
}

/// Returns the reason why a wall ignores every choice of a delivery.
fn fixed_runs() -> &'static str {
    tr!("The runs of a wall are fixed, so their deliveries cannot be chosen.")
}

/// Converts a playback time to a number of deliveries.
pub fn step_of(at: Time) -> u32 {
    (at.as_us() / Time::s(1).as_us()) as u32
}

impl RunTrait for Schedule {
    type Notation = ScheduleNotation;

    /// Searches up to `states` more states. Returns true if more remain.
    fn work(&mut self, states: u32) -> bool {
        if self.played.is_some() || self.wall.is_some() {
            return false;
        }
        if self.state_graph.work(states) {
            return true;
        }
        self.play();
        false
    }

    fn now(&self) -> Time {
        self.playhead
    }

    fn known_end(&self) -> Option<Time> {
        let end = self.played.as_ref().map(|played| Time::s(played.run.len().into()));
        end.or(self.wall.as_ref().map(|_| Time::ZERO))
    }

    fn computed_until(&self) -> Time {
        self.known_end().unwrap_or_default()
    }

    fn event_count(&self) -> u64 {
        match &self.played {
            Some(played) => played.run.len().into(),
            None => self.state_graph.search().graph().states().into(),
        }
    }

    fn seek(&mut self, to: Time) {
        self.playhead = to.min(self.computed_until());
    }

    fn step(&mut self, forward: bool) {
        let step = u64::from(self.step_now());
        self.seek(Time::s(if forward { step + 1 } else { step.saturating_sub(1) }));
    }

    fn hash(&self) -> u64 {
        let mut hasher = StableHasher::default();
        self.params.seed.hash(&mut hasher);
        for execution in self.played.iter().flat_map(|played| &played.run.executions) {
            execution.hash().hash(&mut hasher);
        }
        hasher.finish()
    }

    fn inputs(&self) -> &[ScheduleInput] {
        &self.choices
    }

    /// Applies a choice after `at` deliveries, and rebuilds the rest of the run. An impossible
    /// choice is rolled back.
    fn intervene(&mut self, ScheduleInput { at, choice }: ScheduleInput) -> Result<(), String> {
        if self.wall.is_some() {
            return Err(fixed_runs().to_owned());
        }
        if self.played.is_none() {
            return Err(tr!("The graph is still being searched.").to_owned());
        }
        let delivers = matches!(choice, UserChoice::Deliver(..));
        let (old_choices, old_playhead) = (self.choices.clone(), self.playhead);
        // The choice replaces all choices from its step on, except that a delivery keeps a change
        // of scheduler at the same step.
        self.choices.retain(|input| {
            let is_handover_here = input.at == at && matches!(input.choice, UserChoice::Play(_));
            input.at < at || (delivers && is_handover_here)
        });
        self.choices.push(ScheduleInput { at, choice });
        self.playhead = Time::s(at.into());
        self.play();
        if let Some(reason) = self.rejection().cloned() {
            (self.choices, self.playhead) = (old_choices, old_playhead);
            self.play();
            return Err(reason);
        }
        if delivers {
            self.seek(Time::s(u64::from(at) + 1));
        }
        Ok(())
    }

    /// Removes a choice and all later ones, which were made in a run that no longer exists.
    fn remove_input(&mut self, index: usize) {
        self.choices.truncate(index);
        if self.played.is_some() {
            self.play();
        }
    }

    fn warnings(&self, _notation: &ScheduleNotation) -> Vec<Warning> {
        if self.wall.is_some() {
            let given = [("order", self.order.len()), ("ev", self.choices.len())];
            let keys = given.into_iter().filter(|(_, count)| *count > 0);
            let warning = |key: &str| Warning::adjustment(key, fixed_runs());
            return keys.map(|(key, _)| warning(key)).collect();
        }
        let order = self.played.as_ref().and_then(|it| it.run.annotations.rejection.as_ref());
        let warnings = [("order", order), ("ev", self.rejection())].map(|(key, reason)| {
            let message = sentences(reason?, tr!("The run is shown up to that point."));
            Some(Warning::adjustment(key, message))
        });
        warnings.into_iter().flatten().collect()
    }
}

/// The notation for the user's choices in a link. `12@3` delivers to p1 from p2 after three
/// deliveries.
pub struct ScheduleNotation;

impl Notation for ScheduleNotation {
    type Input = ScheduleInput;

    fn read_all(&self, ev: &str) -> (Vec<ScheduleInput>, Vec<String>) {
        let (mut choices, mut errors) = (Vec::new(), Vec::new());
        for item in ev.split(',').map(str::trim).filter(|item| !item.is_empty()) {
            let read = item.split_once('@').and_then(|(code, at)| {
                let at = at.parse::<u32>().ok().filter(|at| *at < TURNS_MAX)?;
                Some(ScheduleInput { at, choice: play::read(code)? })
            });
            match read {
                Some(input) if choices.len() < TURNS_MAX as usize => choices.push(input),
                _ => errors.push(tr!(
                    "\"{item}\" is not a valid choice with a delivery number, such as 12@3"
                )),
            }
        }
        machine::sort_by_key(&mut choices, |input| input.at);
        (choices, errors)
    }

    fn write_all(&self, choices: &[ScheduleInput]) -> String {
        play::write_all(choices)
    }

    /// Parses a choice. Its step defaults to the playhead, and cannot be later.
    fn read(&self, code: &str, now: Time) -> Result<ScheduleInput, String> {
        let (choice, at) = code.split_once('@').unwrap_or((code, ""));
        let now = step_of(now);
        let at = at.parse().unwrap_or(now).min(now);
        let choice = play::read(choice).ok_or_else(|| tr!("\"{code}\" cannot be done now"))?;
        Ok(ScheduleInput { at, choice })
    }

    fn write(&self, input: &ScheduleInput) -> String {
        play::write(input.choice)
    }

    fn time_of(&self, input: &ScheduleInput) -> Time {
        Time::s(input.at.into())
    }
}
