//! Combines the four voters and the games of three processes into one [`Diagram`].
//!
//! Nearly every method passes its call to the part that the parameter `protocol` selects.

use super::ENTRY;
use super::diagram::{self, Bivalence, GameAt};
use super::order::{Settings, Staging};
use super::params::{Params, Player};
use super::play::ScheduleInput;
use super::schedule::{Schedule, ScheduleNotation};
use super::voters::{self, Move, MoveNotation, Proof, VotingRun};
use figure::diagram::{Diagram, Preserved, RunAt, RunPlan};
use figure::run::{Notation, Run};
use figure::{Account, Entry, Fingerprint, Frame, Mark, MarkKind, Objects, Outcome};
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
        true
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
    /// The step of the four voters' proof that replaces their run's picture and result.
    proof: Option<Proof>,
}

impl Protocols {
    /// Returns the part that answers the questions about a run.
    fn query<'a>(&'a self, at: RunAt<'a, Self>) -> Either<diagram::Query<'a>, voters::Query<'a>> {
        let RunAt { params, run, now } = at;
        let (proof, followed) = (self.proof.as_ref(), params.values.followed.voter());
        match &run.run {
            Either::Game(run) => Either::Game(diagram::Query {
                diagram: &self.game,
                at: GameAt { params, run, now },
            }),
            Either::Voters(run) => Either::Voters(voters::Query { run, now, followed, proof }),
        }
    }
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

    fn build_run(RunPlan { params, inputs, .. }: RunPlan<'_, Self>) -> ProtocolRun {
        let (choices, moves) = split(&inputs);
        let run = match params.values.has_voters() {
            true => Either::Voters(Box::new(voters::build_run(params, moves))),
            false => Either::Game(Box::new(Schedule::open(params, choices))),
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
        schedule.change(plan.params, split(&plan.inputs).0);
        run.copy_inputs();
    }

    fn new(settings: &Settings) -> Self {
        Self { game: Bivalence::new(), proof: Proof::of(settings) }
    }

    fn fingerprint(_: &Settings, run: &ProtocolRun) -> Fingerprint {
        either!(&run.run, run => run.fingerprint())
    }

    fn normalize(settings: &mut Settings) -> Vec<Warning> {
        let mut warnings = Vec::new();
        if settings.values.has_voters() {
            warnings = voters::normalize(settings);
        }
        warnings.extend(diagram::normalize(settings));
        warnings
    }

    /// Leaves a wall when the reader moves a control, because no control affects a wall.
    fn follow_control(before: &Settings, after: &mut Settings) {
        if after.texts.wall().is_some() && after.values != before.values {
            after.texts = Staging::default();
        }
    }

    /// Discards the reader's choices when the game changes, because they may be impossible in it.
    fn preserved_on_change(before: &Settings, after: &Settings) -> Preserved {
        let election = |it: &Params| (it.protocol, it.votes, it.chooser, it.seed);
        let game = |params: &Params| {
            let Params { protocol, toss, crashed, clocks, .. } = *params;
            // A seed that decides nothing must not discard the reader's deliveries.
            let is_random = params.player != Player::User || params.has_coin_or_oracle();
            let seed = is_random.then_some(params.seed);
            (protocol, toss, crashed, clocks, seed, params.inputs, params.player)
        };
        let is_same = if before.values.has_voters() {
            election(&before.values) == election(&after.values)
        } else {
            game(&before.values) == game(&after.values) && before.texts.order == after.texts.order
        };
        if is_same { Preserved::Inputs } else { Preserved::Nothing }
    }

    fn on_new_run(&mut self, settings: &Settings) {
        self.proof = Proof::of(settings);
    }

    fn sync_to_playhead(&mut self, settings: &Settings, run: &mut ProtocolRun) {
        if let Either::Game(run) = &mut run.run {
            self.game.sync_to_playhead(settings, run);
        }
    }

    fn work_auxiliary(&mut self, _: &Settings, run: &mut ProtocolRun, events: u32) -> bool {
        let Either::Game(run) = &mut run.run else { return false };
        run.measure(events)
    }

    fn change_view(&mut self, run: &mut ProtocolRun, code: &str) -> Result<(), String> {
        match &mut run.run {
            Either::Game(run) => self.game.change_view(run, code),
            Either::Voters(_) => Err(tr!("There is no {code}.")),
        }
    }

    fn on_intervention(&mut self) {
        self.game.on_intervention();
    }

    fn intervention_label(_: &Settings, input: &Input) -> String {
        match input {
            Either::Game(input) => super::text::choice(input.choice),
            Either::Voters(input) => input.label(),
        }
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, play: Playback<'_>, into: &mut Scene) {
        if let Either::Game(run) = &at.run.run {
            self.game.draw(GameAt { params: at.params, run, now: at.now }, frame, play, into);
        } else if let Either::Voters(query) = self.query(at) {
            query.draw(frame, play, into);
        }
    }

    /// Marks the reader's choices, but not the deliveries that were delegated to a scheduler.
    fn intervention_marks(&self, at: RunAt<'_, Self>) -> Vec<Mark> {
        let mark = |it: &Move| Mark {
            at: MoveNotation.time_of(it),
            kind: MarkKind::Act,
            label: it.label(),
        };
        match self.query(at) {
            Either::Game(query) => query.report().map_or_default(|report| report.user_marks()),
            Either::Voters(query) => query.run.inputs().iter().map(mark).collect(),
        }
    }

    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        either!(self.query(at), query => query.outcome())
    }

    fn account<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Account + 'a> {
        either!(self.query(at), query => Box::new(query))
    }

    fn objects<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Objects + 'a> {
        either!(self.query(at), query => Box::new(query))
    }
}
