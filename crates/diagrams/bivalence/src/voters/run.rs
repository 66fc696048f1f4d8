//! A run of the four voters. The simulator executes it, and delays the votes that the adversary,
//! chance or the reader has chosen.

use super::moves::{Choice, Move, MoveNotation};
use crate::params::{Params, Player};
use diagram_kit::agreement::{
    ConsensusRun, DecisionTerm, Narrator, Record, RecordWriter, RoundTerm,
};
use diagram_kit::voters::{self, Chooser, Rounds};
use figure::Fingerprint;
use figure::run::{Run, SimRun};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use params::Warning;
use protocols::consensus::voters::{Rule, VOTERS, Vote, Voters, Votes};
use scene::{Color, number};
use sim::{Delay, Input, Intervention, Network, Setup, World};

/// The time that a vote takes unless it is late.
pub const LATENCY: Time = Time::s(1);

/// The settings of a run, apart from the reader's moves.
#[derive(Clone)]
pub struct Game {
    /// The rule and the first votes.
    pub voters: Voters,
    /// The one who chooses the late votes where the reader has not.
    pub chooser: Chooser,
    /// The largest number of rounds.
    pub rounds: u32,
    /// The seed of chance.
    pub seed: u64,
}

impl Game {
    /// Returns the game that the parameters select.
    pub fn of(params: &Params) -> Self {
        let rule = if params.waits { Rule::Timeout(LATENCY * 2) } else { Rule::FirstThree };
        let chooser = match params.chooser {
            Player::Adversary => Chooser::Adversary,
            Player::Random => Chooser::Chance,
            Player::User => Chooser::Reader,
        };
        let voters = Voters { rule, inputs: params.votes.values() };
        Self { voters, chooser, rounds: params.rounds as u32, seed: params.seed }
    }

    /// Returns the voter whose vote is late for `receiver`, unless the reader chooses another.
    fn late_sender(&self, votes: Votes, round: u32, receiver: NodeId) -> NodeId {
        let index = match self.chooser {
            Chooser::Adversary => return voters::adversarys_choice(votes, receiver),
            Chooser::Chance => machine::stable_hash(&(self.seed, round, receiver.0)) % 3,
            // The votes arrive in alphabetical order.
            Chooser::Reader => 2,
        };
        voters::all().filter(|it| *it != receiver).nth(index as usize).unwrap_or(receiver)
    }

    /// Returns the interventions at the start of a round, whose votes have just been sent. After a
    /// crash, each voter needs both other votes, so none is late.
    fn interventions(
        &self,
        world: &World<Voters>,
        round: u32,
        moves: &[Move],
    ) -> Vec<Intervention> {
        let sent = || world.in_flight_messages().filter(|it| it.msg.round == round);
        let mut choices = moves.iter().filter(|it| it.after + 1 == round).map(|it| it.choice);
        let crash = |choice| if let Choice::Crash(voter) = choice { Some(voter) } else { None };
        if let Some(voter) = choices.clone().find_map(crash) {
            let unsent = sent().filter(|it| it.from == voter).map(|it| Intervention::Drop(it.id));
            return unsent.chain([Intervention::Crash(voter)]).collect();
        } else if voters::all().any(|it| world.state(it).is_none()) {
            return Vec::new();
        }
        let mut votes = [0; VOTERS];
        sent().for_each(|it| votes[it.from.index()] = it.msg.value);
        let mut late = [NodeId(0); VOTERS];
        voters::all().for_each(|to| late[to.index()] = self.late_sender(votes, round, to));
        while let Some(Choice::Late { from, to }) = choices.next() {
            late[to.index()] = from;
        }
        let by = voters::lateness(LATENCY);
        let held = sent().filter(|it| late[it.to.index()] == it.from);
        held.map(|it| Intervention::Delay { id: it.id, by }).collect()
    }

    /// Returns the simulator's configuration and the end of the run. Each round's interventions
    /// depend on its votes, so the rounds before it are simulated first.
    fn setup(&self, moves: &[Move]) -> (Setup<Voters>, Time) {
        let network = Network::uniform(Delay::Fixed(LATENCY));
        let mut setup = Setup::new(self.voters.clone(), VOTERS, self.seed, network);
        let mut round = 1;
        loop {
            let mut world = World::new(&setup, &mut ());
            let has_begun =
                |world: &World<Voters>| world.in_flight_messages().any(|it| it.msg.round == round);
            while !has_begun(&world) && world.next(&setup, Time::MAX, &mut ()) {}
            let at = world.now();
            world.run(&setup, at, &mut ());
            let is_decided =
                voters::all().filter_map(|it| world.state(it)).all(|it| it.decided.is_some());
            if is_decided || round > self.rounds {
                return (setup, if round > 1 { at + voters::rest(LATENCY) } else { at });
            }
            let interventions = self.interventions(&world, round, moves).into_iter();
            setup.inputs.extend(interventions.map(|intervention| Input { at, intervention }));
            round += 1;
        }
    }
}

/// A complete run with its playhead.
pub struct VotingRun {
    /// The settings.
    pub game: Game,
    moves: Vec<Move>,
    simulation: ConsensusRun<Voters>,
    rounds: Rounds,
}

impl VotingRun {
    /// Computes a run.
    pub fn new(game: Game, moves: Vec<Move>) -> Self {
        let (setup, end) = game.setup(&moves);
        let writer = RecordWriter::new(game.voters.inputs.map(Some).into(), NodeSet::default());
        let mut simulation = SimRun::new(setup, end, end, writer.logging(|_| true));
        while Run::work(&mut simulation, u32::MAX) {}
        let rounds = Rounds::of::<Voters>(&simulation.record().record, game.voters.rule, LATENCY);
        Self { game, moves, simulation, rounds }
    }

    /// Returns the rounds.
    pub fn rounds(&self) -> &Rounds {
        &self.rounds
    }

    /// Returns the record of the decisions and the crashes.
    pub fn record(&self) -> &Record<Vote> {
        &self.simulation.record().record
    }

    /// Returns the narrator of the simulation.
    pub fn narrator(&self) -> Narrator<'_, Voters> {
        Narrator {
            run: &self.simulation,
            round_term: RoundTerm::Round,
            decision_term: DecisionTerm::Decides,
            shows_values: true,
            format_time: |time| number::duration(time.as_us()),
        }
    }

    /// Returns the fingerprint of the messages and the decisions.
    pub fn fingerprint(&self) -> Fingerprint {
        self.record().fingerprint(self.simulation.message_fingerprint())
    }

    /// Returns the colour of the late votes and of the steps that they cause. Red marks a choice.
    pub fn color(&self) -> Color {
        if self.game.chooser == Chooser::Chance { Color::Muted } else { Color::Red }
    }

    /// Returns true if the adversary's rounds repeat forever, because nothing else interferes.
    pub fn is_endless(&self) -> bool {
        let is_undisturbed = self.game.chooser == Chooser::Adversary && self.moves.is_empty();
        is_undisturbed && self.record().recurrence.is_some()
    }

    /// Returns true if a move has no effect, because its round never comes or has no late vote.
    fn is_idle(&self, it: &Move) -> bool {
        let round = self.rounds.all.get(it.after as usize);
        let Some(round) = round.filter(|round| round.shown_from <= self.computed_until()) else {
            return true;
        };
        matches!(it.choice, Choice::Late { .. }) && self.rounds.ballots(round).contains(&None)
    }
}

impl Run for VotingRun {
    type Notation = MoveNotation;

    fn work(&mut self, _events: u32) -> bool {
        false
    }

    fn now(&self) -> Time {
        Run::now(&self.simulation)
    }

    fn known_end(&self) -> Option<Time> {
        self.simulation.known_end()
    }

    fn computed_until(&self) -> Time {
        self.simulation.computed_until()
    }

    fn event_count(&self) -> u64 {
        self.simulation.event_count()
    }

    fn seek(&mut self, to: Time) {
        Run::seek(&mut self.simulation, to);
    }

    /// Moves to the complete picture of the next or the previous round.
    fn step(&mut self, forward: bool) {
        let (now, end) = (self.now(), self.computed_until());
        let rests =
            self.rounds.all.iter().filter_map(|it| Some(it.finished_at()? + voters::rest(LATENCY)));
        self.seek(match forward {
            true => rests.filter(|at| *at > now).min().unwrap_or(end),
            false => rests.filter(|at| *at < now).max().unwrap_or_default(),
        });
    }

    fn hash(&self) -> u64 {
        Run::hash(&self.simulation)
    }

    fn inputs(&self) -> &[Move] {
        &self.moves
    }

    /// Adds a move in place of those of later rounds, and returns to the start of its round.
    fn intervene(&mut self, input: Move) -> Result<(), String> {
        let mut moves = self.moves.clone();
        moves.retain(|it| it.after <= input.after && !it.excludes(&input));
        moves.push(input);
        let mut run = Self::new(self.game.clone(), moves);
        if run.is_idle(&input) {
            return Err(tr!("That would change nothing in this run.").to_owned());
        }
        run.moves = run.moves.iter().copied().filter(|it| !run.is_idle(it)).collect();
        run.seek(run.rounds.all[input.after as usize].shown_from);
        *self = run;
        Ok(())
    }

    fn remove_input(&mut self, index: usize) {
        self.moves.remove(index);
        *self = Self::new(self.game.clone(), std::mem::take(&mut self.moves));
    }

    fn warnings(&self, _: &MoveNotation) -> Vec<Warning> {
        let warning = |it: &Move| {
            let message = tr!("{code} did nothing then.", code = it.code());
            Warning::remark("ev", message)
        };
        self.moves.iter().filter(|it| self.is_idle(it)).map(warning).collect()
    }
}
