//! Combines the four voters and the games of three processes into one [`Diagram`].
//!
//! Nearly every method passes its call to the part that the parameter `protocol` selects.

use super::ENTRY;
use super::diagram::Bivalence;
use super::order::Settings;
use super::play::ScheduleInput;
use super::schedule::{Schedule, ScheduleNotation};
use super::voters::{FourVoters, Move, MoveNotation, VotingRun};
use figure::diagram::{Diagram, Preserved, RunAt, RunPlan};
use figure::run::{Notation, Run};
use figure::{Account, Entry, Fingerprint, Frame, Mark, Objects, Outcome};
use i18n::tr;
use machine::Time;
use params::Warning;
use scene::{Playback, Scene};

/// A value of the games of three processes, or its counterpart for the four voters.
#[derive(Clone, Copy)]
pub enum Either<G, V> {
    /// The value of a game.
    Game(G),
    /// The value of the voters.
    Voters(V),
}

/// Evaluates an expression with either value.
macro_rules! either {
    ($value:expr, $it:pat => $result:expr) => {
        match $value {
            Either::Game($it) => $result,
            Either::Voters($it) => $result,
        }
    };
}

type Input = Either<ScheduleInput, Move>;

impl Notation for Either<ScheduleNotation, MoveNotation> {
    type Input = Input;

    fn read_all(&self, ev: &str) -> (Vec<Input>, Vec<String>) {
        either!(self, notation => {
            let (inputs, errors) = notation.read_all(ev);
            (inputs.into_iter().map(Input::from).collect(), errors)
        })
    }

    fn write_all(&self, inputs: &[Input]) -> String {
        let (choices, moves) = split(inputs);
        match self {
            Self::Game(notation) => notation.write_all(&choices),
            Self::Voters(notation) => notation.write_all(&moves),
        }
    }

    fn read(&self, code: &str, now: Time) -> Result<Input, String> {
        either!(self, notation => notation.read(code, now).map(Input::from))
    }

    fn write(&self, input: &Input) -> String {
        match input {
            Either::Game(choice) => ScheduleNotation.write(choice),
            Either::Voters(input) => MoveNotation.write(input),
        }
    }

    fn time_of(&self, input: &Input) -> Time {
        match input {
            Either::Game(choice) => ScheduleNotation.time_of(choice),
            Either::Voters(input) => MoveNotation.time_of(input),
        }
    }
}

impl From<ScheduleInput> for Input {
    fn from(choice: ScheduleInput) -> Self {
        Self::Game(choice)
    }
}

impl From<Move> for Input {
    fn from(input: Move) -> Self {
        Self::Voters(input)
    }
}

fn split(inputs: &[Input]) -> (Vec<ScheduleInput>, Vec<Move>) {
    let (mut choices, mut moves) = (Vec::new(), Vec::new());
    for input in inputs {
        match *input {
            Either::Game(choice) => choices.push(choice),
            Either::Voters(input) => moves.push(input),
        }
    }
    (choices, moves)
}

/// A run of the chosen protocol, with a copy of its inputs in the common type.
pub struct ProtocolRun {
    run: Either<Box<Schedule>, Box<VotingRun>>,
    inputs: Vec<Input>,
}

impl ProtocolRun {
    fn copy_inputs(&mut self) {
        self.inputs =
            either!(&self.run, run => run.inputs().iter().copied().map(Input::from).collect());
    }
}

impl Run for ProtocolRun {
    type Notation = Either<ScheduleNotation, MoveNotation>;

    fn warns_of_late_inputs(&self) -> bool {
        either!(&self.run, run => run.warns_of_late_inputs())
    }

    fn work(&mut self, events: u32) -> bool {
        either!(&mut self.run, run => run.work(events))
    }

    fn now(&self) -> Time {
        either!(&self.run, run => run.now())
    }

    fn known_end(&self) -> Option<Time> {
        either!(&self.run, run => run.known_end())
    }

    fn computed_until(&self) -> Time {
        either!(&self.run, run => run.computed_until())
    }

    fn event_count(&self) -> u64 {
        either!(&self.run, run => run.event_count())
    }

    fn seek(&mut self, to: Time) {
        either!(&mut self.run, run => run.seek(to));
    }

    fn step(&mut self, forward: bool) {
        either!(&mut self.run, run => run.step(forward));
    }

    fn hash(&self) -> u64 {
        either!(&self.run, run => run.hash())
    }

    fn inputs(&self) -> &[Input] {
        &self.inputs
    }

    fn intervene(&mut self, input: Input) -> Result<(), String> {
        let result = match (&mut self.run, input) {
            (Either::Game(run), Either::Game(choice)) => run.intervene(choice),
            (Either::Voters(run), Either::Voters(input)) => run.intervene(input),
            _ => Err(tr!("That would change nothing in this run.").to_owned()),
        };
        self.copy_inputs();
        result
    }

    fn remove_input(&mut self, index: usize) {
        either!(&mut self.run, run => run.remove_input(index));
        self.copy_inputs();
    }

    fn warnings(&self, _: &Self::Notation) -> Vec<Warning> {
        match &self.run {
            Either::Game(run) => run.warnings(&ScheduleNotation),
            Either::Voters(run) => run.warnings(&MoveNotation),
        }
    }
}

/// The diagram.
pub struct Protocols {
    game: Bivalence,
    voters: FourVoters,
}

/// Evaluates an expression with the part of a diagram and the [`RunAt`] of the chosen protocol.
macro_rules! with_part {
    ($parts:expr, $at:ident, $part:ident => $result:expr) => {{
        let (Protocols { game, voters }, RunAt { params, run, now }) = ($parts, $at);
        match &run.run {
            Either::Game(run) => {
                let ($part, $at) = (game, RunAt { params, run: &**run, now });
                $result
            }
            Either::Voters(run) => {
                let ($part, $at) = (voters, RunAt { params, run: &**run, now });
                $result
            }
        }
    }};
}

impl Diagram for Protocols {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Settings;
    type Run = ProtocolRun;

    fn notation(settings: &Settings) -> Either<ScheduleNotation, MoveNotation> {
        match settings.values.has_voters() {
            true => Either::Voters(MoveNotation),
            false => Either::Game(ScheduleNotation),
        }
    }

    fn build_run(RunPlan { params, inputs, events }: RunPlan<'_, Self>) -> ProtocolRun {
        let (choices, moves) = split(&inputs);
        let run = match params.values.has_voters() {
            true => Either::Voters(Box::new(FourVoters::build_run(RunPlan {
                params,
                inputs: moves,
                events,
            }))),
            false => Either::Game(Box::new(Bivalence::build_run(RunPlan {
                params,
                inputs: choices,
                events,
            }))),
        };
        let mut run = ProtocolRun { run, inputs };
        run.copy_inputs();
        run
    }

    fn rebuild_run(plan: RunPlan<'_, Self>, run: &mut ProtocolRun) {
        let (Either::Game(schedule), false) = (&mut run.run, plan.params.values.has_voters())
        else {
            *run = Self::build_run(plan);
            return;
        };
        let RunPlan { params, inputs, events } = plan;
        Bivalence::rebuild_run(RunPlan { params, inputs: split(&inputs).0, events }, schedule);
        run.copy_inputs();
    }

    fn new(settings: &Settings) -> Self {
        Self { game: Bivalence::new(settings), voters: FourVoters::new(settings) }
    }

    fn fingerprint(settings: &Settings, run: &ProtocolRun) -> Fingerprint {
        match &run.run {
            Either::Game(run) => Bivalence::fingerprint(settings, run),
            Either::Voters(run) => FourVoters::fingerprint(settings, run),
        }
    }

    fn normalize(settings: &mut Settings) -> Vec<Warning> {
        let mut warnings = Vec::new();
        if settings.values.has_voters() {
            warnings = FourVoters::normalize(settings);
        }
        warnings.extend(Bivalence::normalize(settings));
        warnings
    }

    fn follow_control(before: &Settings, after: &mut Settings) {
        Bivalence::follow_control(before, after);
    }

    fn preserved_on_change(before: &Settings, after: &Settings) -> Preserved {
        match (before.values.has_voters(), after.values.has_voters()) {
            (true, true) => FourVoters::preserved_on_change(before, after),
            (false, false) => Bivalence::preserved_on_change(before, after),
            _ => Preserved::Nothing,
        }
    }

    fn on_new_run(&mut self, settings: &Settings) {
        self.voters.on_new_run(settings);
    }

    fn sync_to_playhead(&mut self, settings: &Settings, run: &mut ProtocolRun) {
        if let Either::Game(run) = &mut run.run {
            self.game.sync_to_playhead(settings, run);
        }
    }

    fn work_auxiliary(&mut self, settings: &Settings, run: &mut ProtocolRun, events: u32) -> bool {
        let Either::Game(run) = &mut run.run else { return false };
        self.game.work_auxiliary(settings, run, events)
    }

    fn change_view(&mut self, run: &mut ProtocolRun, code: &str) -> Result<(), String> {
        match &mut run.run {
            Either::Game(run) => self.game.change_view(run, code),
            Either::Voters(run) => self.voters.change_view(run, code),
        }
    }

    fn on_intervention(&mut self) {
        self.game.on_intervention();
    }

    fn intervention_label(settings: &Settings, input: &Input) -> String {
        match input {
            Either::Game(choice) => Bivalence::intervention_label(settings, choice),
            Either::Voters(input) => FourVoters::intervention_label(settings, input),
        }
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, play: Playback<'_>, into: &mut Scene) {
        with_part!(self, at, part => part.draw(at, frame, play, into));
    }

    fn intervention_marks(&self, at: RunAt<'_, Self>) -> Vec<Mark> {
        with_part!(self, at, part => part.intervention_marks(at))
    }

    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        with_part!(self, at, part => part.outcome(at))
    }

    fn account<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Account + 'a> {
        with_part!(self, at, part => part.account(at))
    }

    fn objects<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Objects + 'a> {
        with_part!(self, at, part => part.objects(at))
    }
}
