//! The run as the figure drives it: a state graph that is searched once, a schedule that the user
//! can change, and a playhead.

use super::game;
use super::layers::GraphLayers;
use super::params::{Params, Player};
use super::play::{self, Run, ScheduleInput, UserChoice};
use super::probability::UndecidedCurves;
use super::state_graph::StateGraph;
use figure::fingerprint::{Fingerprint, ObservedEvent};
use figure::run::{Notation, Run as RunTrait};
use machine::{StableHasher, Time};
use params::Warning;
use protocols::consensus::Note;
use std::hash::{Hash, Hasher};

/// States searched before the first picture: all of a game without coins.
const AT_ONCE: u32 = 12_000;

/// A run with its state graph and its playhead. One second of playback is one delivery.
pub struct Schedule {
    /// The protocol's state graph.
    pub map: StateGraph,
    params: Params,
    acts: Vec<ScheduleInput>,
    known: Option<PlayedRun>,
    at: Time,
}

/// The run and its derived data, which exist once the search is complete.
pub struct PlayedRun {
    /// The run.
    pub run: Run,
    /// The layout of the state graph.
    pub layers: GraphLayers,
    /// The probability that a run is still undecided. It is computed after the first frame is
    /// drawn.
    pub odds: Option<UndecidedCurves>,
}

impl Schedule {
    /// A game's graph, and the run that these choices make in it.
    pub fn open(params: &Params, acts: Vec<ScheduleInput>) -> Self {
        let mut schedule = Self {
            map: StateGraph::new(game::open(params)),
            params: params.clone(),
            acts,
            known: None,
            at: Time::ZERO,
        };
        schedule.explore(AT_ONCE);
        schedule
    }

    /// The same game under other parameters; another game is another schedule.
    pub fn change(&mut self, params: &Params, acts: Vec<ScheduleInput>) {
        let game = |params: &Params| (params.protocol, params.toss, params.crashed, params.clocks);
        if game(params) != game(&self.params) || params.seed != self.params.seed {
            *self = Self::open(params, acts);
            return;
        }
        let settles_as_before = params.settles() == self.params.settles();
        (self.params, self.acts) = (params.clone(), acts);
        if let Some(known) = &mut self.known {
            known.odds = known.odds.take().filter(|_| settles_as_before);
            self.play();
        }
    }

    /// The run and its picture's ground, once the graph is complete.
    pub fn known(&self) -> Option<&PlayedRun> {
        self.known.as_ref()
    }

    /// The graph, what is known, and the parameters, to measure on.
    pub fn parts(&mut self) -> Option<(&mut StateGraph, &mut PlayedRun, &Params)> {
        Some((&mut self.map, self.known.as_mut()?, &self.params))
    }

    /// How many choices the reader made.
    pub fn acts(&self) -> usize {
        self.acts.len()
    }

    /// The playhead, in deliveries.
    pub fn step_now(&self) -> u32 {
        step_of(self.at)
    }

    /// Whether the reader is to choose the next delivery.
    pub fn is_hands(&self) -> bool {
        let hand = |known: &PlayedRun| {
            known.run.turn == Player::Hand && self.step_now() == known.run.len()
        };
        self.known.as_ref().is_some_and(hand)
    }

    /// The fingerprint of the deliveries, suspicions and decisions. Delivery N happens at second N.
    pub fn fingerprint(&self) -> Fingerprint {
        let mut fingerprint = Fingerprint::default();
        let Some(PlayedRun { run, .. }) = &self.known else { return fingerprint };
        let steps = (1..).map(Time::s).zip(run.turns.iter().zip(&run.lives[1..]));
        for (at, (turn, after)) in steps.filter(|(_, (turn, _))| !turn.what.is_clock()) {
            let (from, to) = (turn.what.from, turn.what.to);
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

    /// Searches so many states more; true while there are others.
    fn explore(&mut self, states: u32) -> bool {
        if self.known.is_some() {
            return false;
        }
        if self.map.work(states) {
            return true;
        }
        self.play();
        false
    }

    /// Plays the run anew; the playhead stays where it is, if that is still there.
    fn play(&mut self) {
        let run = play::play(&mut self.map, &self.params, &self.acts);
        self.at = self.at.min(Time::s(run.len().into()));
        let (layers, odds) = match self.known.take() {
            Some(known) if known.run.inputs == run.inputs => (known.layers, known.odds),
            _ => (GraphLayers::of(&self.map, run.start), None),
        };
        self.known = Some(PlayedRun { run, layers, odds });
    }

    fn refused(&self) -> Option<&String> {
        self.known.as_ref()?.run.refused.as_ref()
    }
}

/// A moment in deliveries.
pub fn step_of(at: Time) -> u32 {
    (at.as_us() / Time::s(1).as_us()) as u32
}

impl RunTrait for Schedule {
    type Notation = ScheduleNotation;
    fn warns_of_late_inputs(&self) -> bool {
        true
    }

    fn work(&mut self, states: u32) -> bool {
        self.explore(states)
    }

    fn now(&self) -> Time {
        self.at
    }

    fn known_end(&self) -> Option<Time> {
        self.known.as_ref().map(|known| Time::s(known.run.len().into()))
    }

    fn computed_until(&self) -> Time {
        self.known_end().unwrap_or_default()
    }

    fn event_count(&self) -> u64 {
        match &self.known {
            Some(known) => known.run.len().into(),
            None => self.map.search().graph().states().into(),
        }
    }

    fn seek(&mut self, to: Time) {
        self.at = to.min(self.computed_until());
    }

    fn step(&mut self, forward: bool) {
        let step = u64::from(self.step_now());
        self.seek(Time::s(if forward { step + 1 } else { step.saturating_sub(1) }));
    }

    fn hash(&self) -> u64 {
        let mut hasher = StableHasher::default();
        self.params.seed.hash(&mut hasher);
        for live in self.known.iter().flat_map(|known| &known.run.lives) {
            live.hash().hash(&mut hasher);
        }
        hasher.finish()
    }

    fn inputs(&self) -> &[ScheduleInput] {
        &self.acts
    }

    /// Makes a choice before a delivery: what was to come is played anew.
    fn intervene(&mut self, ScheduleInput { at, what }: ScheduleInput) -> Result<(), String> {
        if self.known.is_none() {
            return Err("The graph is still being searched.".to_owned());
        }
        let delivers = matches!(what, UserChoice::Deliver(..));
        let (before, moment) = (self.acts.clone(), self.at);
        self.acts.retain(|act| {
            act.at < at || (delivers && act.at == at && matches!(act.what, UserChoice::Play(_)))
        });
        self.acts.push(ScheduleInput { at, what });
        self.at = Time::s(at.into());
        self.play();
        if let Some(why) = self.refused().cloned() {
            (self.acts, self.at) = (before, moment);
            self.play();
            return Err(format!("{why}."));
        }
        if delivers {
            self.seek(Time::s(u64::from(at) + 1));
        }
        Ok(())
    }

    /// What came after it was chosen in a run that is gone.
    fn remove_input(&mut self, index: usize) {
        self.acts.truncate(index);
        if self.known.is_some() {
            self.play();
        }
    }

    fn warnings(&self, _notation: &ScheduleNotation) -> Vec<Warning> {
        let refused = self.refused().map(|why| {
            let message = format!("{why}. The run is shown up to that point.");
            Warning { key: "ev".to_owned(), message }
        });
        refused.into_iter().collect()
    }
}

/// The notation for the user's choices in a link. `12@3` delivers to p1 from p2 after three
/// deliveries.
pub struct ScheduleNotation;

impl Notation for ScheduleNotation {
    type Input = ScheduleInput;

    fn read_all(&self, ev: &str) -> (Vec<ScheduleInput>, Vec<String>) {
        let (acts, bad) = play::read_all(ev);
        let told = |item: String| {
            format!("\"{item}\" is not a valid choice with a delivery number, such as 12@3")
        };
        (acts, bad.into_iter().map(told).collect())
    }

    fn write_all(&self, acts: &[ScheduleInput]) -> String {
        play::write_all(acts)
    }

    fn read(&self, code: &str, now: Time) -> Result<ScheduleInput, String> {
        let (what, at) = code.split_once('@').unwrap_or((code, ""));
        let now = step_of(now);
        let at = at.parse().unwrap_or(now).min(now);
        let what = play::read(what).ok_or_else(|| format!("\"{code}\" cannot be done now"))?;
        Ok(ScheduleInput { at, what })
    }

    fn write(&self, act: &ScheduleInput) -> String {
        play::write(act.what)
    }

    fn time_of(&self, act: &ScheduleInput) -> Time {
        Time::s(act.at.into())
    }
}
