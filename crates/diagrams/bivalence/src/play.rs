//! Builds a run, one delivery at a time, from the choices of the user, the adversary or a random
//! scheduler. Also reads and writes the user's choices in links.
//!
//! Each delivery follows an edge of the state graph, and is repeated on the real state machines (an
//! [`Execution`]). The graph stays finite by subtracting completed rounds on some edges. A turn's
//! `shift` is the total that has been subtracted so far.

mod ordered;

use self::ordered::Annotations;
use super::execution::{Execution, PendingMessage};
use super::game::{Delivery, PROCESSES, event};
use super::order::Item;
use super::params::{Params, Player};
use super::snapshot::Endpoints;
use super::state_graph::{Move, StateGraph};
use i18n::tr;
use machine::{NodeId, stable_hash};
use model_checker::valency::Valency;
use model_checker::{Schedule, Step};
use std::collections::VecDeque;

/// The maximum number of deliveries in a run.
pub const TURNS_MAX: u32 = 5_000;

/// Salts that separate the two random draws of a step. Each draw hashes the seed and the step.
const SCHEDULER_SALT: u8 = 0;
const COIN_SALT: u8 = 1;

/// A choice of the user, with the step at which it applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScheduleInput {
    /// The number of deliveries before the choice.
    pub at: u32,
    /// The choice.
    pub choice: UserChoice,
}

/// An action that the user can take at a step of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UserChoice {
    /// Delivers a message, given as receiver and sender. The user also chooses the next delivery.
    ///
    /// In a link, `12` delivers to p1 from p2. Sender 4 is the coin dealer, and senders 5 to 7 mean
    /// a suspicion of p1 to p3: `25` makes p2 suspect p1.
    Deliver(NodeId, NodeId),
    /// Hands the run to a scheduler: `a` (adversary), `c` (random) or `h` (the user) in a link.
    Play(Player),
    /// Follows the shortest schedule that decides this value: `d0` or `d1` in a link.
    Decide(u8),
}

/// One step of a run.
#[derive(Clone)]
pub struct Turn {
    /// The delivery.
    pub delivery: Delivery,
    /// The scheduler that chose the delivery.
    pub by: Chooser,
    /// The state after the delivery.
    pub to: u32,
    /// True if the clocks or failure detectors become reliable at this step.
    pub stabilized: bool,
    /// The difference between the machines' round numbers and the graph's, after this step.
    pub shift: u32,
    /// A threat that the adversary avoided with this delivery, which kept the run bivalent.
    pub avoided: Option<Threat>,
    /// The message, if the graph has no edge for its delivery. Only an order makes such deliveries.
    pub outside_graph: Option<PendingMessage>,
}

impl Turn {
    /// Returns true if the message arrives too late to have an effect.
    pub fn is_ignored(&self) -> bool {
        self.outside_graph.as_ref().is_some_and(|message| !message.is_ready)
    }

    /// Performs the turn on the real state machines. `shift` is that of the turn before.
    pub fn execute(&self, execution: &mut Execution, shift: u32, step: u32) {
        match &self.outside_graph {
            Some(message) => execution.deliver_exactly(message, self.delivery.outcome, step),
            None => execution.deliver(&self.delivery, shift, step),
        }
        for node in (0..PROCESSES).filter(|_| self.stabilized) {
            execution.deliver(&Delivery::clock(NodeId(node)), 0, step);
        }
    }
}

/// A possible delivery or suspicion that would settle the outcome.
#[derive(Clone, Copy)]
pub struct Threat {
    /// The receiver and the sender.
    pub pair: Endpoints,
    /// The only value that could be decided afterwards.
    pub value: u8,
}

/// The scheduler that chose a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chooser {
    /// The user.
    User,
    /// The adversary.
    Adversary,
    /// The random scheduler.
    Random,
    /// The shortest schedule to a decision, which the user asked for.
    Shortcut,
    /// The author's order.
    Order,
}

/// A run: a path through the state graph, with the execution at each step.
pub struct Run {
    /// The input values of the processes, one bit each.
    pub inputs: u32,
    /// The initial state.
    pub start: u32,
    /// The deliveries, in order.
    pub turns: Vec<Turn>,
    /// The execution before the first delivery and after each delivery.
    pub executions: Vec<Execution>,
    /// The sentence that explains why one of the user's choices was impossible.
    pub rejection: Option<String>,
    /// The scheduler that is in control at the end of the run.
    pub player: Player,
    /// The letters, silences and starting step of the author's order.
    pub annotations: Annotations,
}

impl Run {
    /// Returns the input value of a process.
    pub fn input(&self, node: NodeId) -> u8 {
        (self.inputs >> (PROCESSES - 1 - node.0)) as u8 & 1
    }

    /// Returns the number of rounds that the graph has subtracted after `step` deliveries.
    pub fn shift(&self, step: u32) -> u32 {
        step.checked_sub(1).map_or(0, |last| self.turns[last as usize].shift)
    }

    /// Returns the message that arrives after `step` deliveries, or `None` for a suspicion.
    pub fn message(&self, step: u32) -> Option<PendingMessage> {
        let (turn, execution) = (&self.turns[step as usize], &self.executions[step as usize]);
        turn.outside_graph.clone().or_else(|| {
            execution.messages().into_iter().nth(execution.find(&turn.delivery, self.shift(step))?)
        })
    }

    /// Returns the state after `step` deliveries.
    #[must_use]
    pub fn state(&self, step: u32) -> u32 {
        step.checked_sub(1).map_or(self.start, |last| self.turns[last as usize].to)
    }

    /// Returns the number of deliveries.
    #[must_use]
    pub fn len(&self) -> u32 {
        self.turns.len() as u32
    }

    /// Returns the number of rounds that all processes have completed after `step` deliveries.
    #[must_use]
    pub fn rounds(&self, state_graph: &mut StateGraph, step: u32) -> u32 {
        self.shift(step) + state_graph.completed_rounds(self.state(step))
    }

    /// Returns the number of deliveries for which each process has been idle at `step`.
    #[must_use]
    pub fn waits(&self, step: u32) -> [u32; PROCESSES as usize] {
        let mut waits = [step; PROCESSES as usize];
        for (index, turn) in self.turns.iter().take(step as usize).enumerate() {
            if let Some(wait) = waits.get_mut(turn.delivery.to.index()) {
                *wait = step - index as u32 - 1;
            }
        }
        waits
    }

    /// Returns the step of the first decision.
    #[must_use]
    pub fn decided_at(&self, state_graph: &StateGraph) -> Option<u32> {
        (0..=self.len()).find(|step| state_graph.decided(self.state(*step)) != 0)
    }
}

/// Builds the run that the parameters, the author's order and the user's choices determine.
pub fn play(
    state_graph: &mut StateGraph,
    params: &Params,
    order: &[(Item, String)],
    choices: &[ScheduleInput],
) -> Run {
    let inputs = params.inputs as u32;
    let start = state_graph.start(inputs);
    let mut builder = RunBuilder {
        run: Run {
            inputs,
            start,
            turns: Vec::new(),
            executions: vec![state_graph.game().start(inputs)],
            rejection: None,
            player: params.player,
            annotations: Annotations::default(),
        },
        order,
        state_graph,
        seed: params.seed,
        gst: params.stabilization_step(),
        plan: VecDeque::new(),
        until: params.length as u32,
    };
    let mut choices = choices.iter().peekable();
    loop {
        builder.annotate();
        let step = builder.run.len();
        if let Some(input) = choices.next_if(|input| input.at == step) {
            if let Err(reason) = builder.apply_choice(input.choice, params.length as u32) {
                builder.run.rejection = Some(reason);
                break;
            }
            continue;
        }
        if builder.follow_order() {
            continue;
        }
        // If choices remain for later steps, the scheduler must continue until it reaches them.
        let limit = if choices.peek().is_some() { TURNS_MAX } else { builder.until };
        if step >= limit || !builder.schedule_next() {
            if let Some(input) = choices.peek() {
                let choice = write(input.choice);
                builder.run.rejection = Some(tr!(
                    "{choice}@{at}: the run has only {count} delivery."
                        | "{choice}@{at}: the run has only {count} deliveries." % step,
                    at = input.at
                ));
            }
            break;
        }
    }
    builder.run
}

/// A run under construction.
struct RunBuilder<'a> {
    run: Run,
    state_graph: &'a mut StateGraph,
    /// The remaining items of the author's order. A choice of the user discards them.
    order: &'a [(Item, String)],
    seed: u64,
    /// The number of deliveries after which the clocks or failure detectors are reliable.
    gst: Option<u32>,
    /// The deliveries planned next, each with the scheduler that planned it.
    plan: VecDeque<(Step, Chooser)>,
    /// The run length at which automatic scheduling stops.
    until: u32,
}

impl RunBuilder<'_> {
    fn state(&self) -> u32 {
        self.run.state(self.run.len())
    }

    /// Applies a choice of the user. A scheduler that takes over makes up to `length` deliveries.
    fn apply_choice(&mut self, choice: UserChoice, length: u32) -> Result<(), String> {
        self.plan.clear();
        self.order = &[];
        let (code, step) = (write(choice), self.run.len());
        match choice {
            UserChoice::Deliver(to, from) => {
                let Some(found) = self.state_graph.find(self.state(), (to, from)) else {
                    let event = event(to, from);
                    return Err(tr!("{code} at delivery {step}: {event} cannot happen there."));
                };
                self.deliver(&found, Chooser::User);
                self.run.player = Player::User;
            }
            UserChoice::Play(player) => {
                self.run.player = player;
                self.until = self.run.len() + length;
            }
            UserChoice::Decide(value) => {
                let (state, graph) = (self.state(), self.state_graph.search().graph());
                let valencies = self.state_graph.valencies();
                let path =
                    valencies.and_then(|valencies| valencies.to_decision(graph, state, value));
                let has_only_deliveries = |path: &Schedule| {
                    path.steps.iter().all(|step| step.by.acting_process().is_some())
                };
                let Some(path) = path.filter(has_only_deliveries) else {
                    return Err(tr!(
                        "{code} at delivery {step}: {value} cannot be decided any more."
                    ));
                };
                self.run.player = Player::User;
                self.plan = path.steps.into_iter().map(|step| (step, Chooser::Shortcut)).collect();
                self.until = self.run.len() + self.plan.len() as u32;
            }
        }
        Ok(())
    }

    /// Lets the current scheduler deliver one message. Returns false if no delivery is possible, or
    /// if it is the user's turn.
    fn schedule_next(&mut self) -> bool {
        let state = self.state();
        if self.plan.is_empty() && self.run.player == Player::Adversary {
            self.plan_adversary(state);
        }
        if let Some((step, by)) = self.plan.pop_front() {
            let delivery = self.state_graph.delivery(state, step);
            let edge = self.state_graph.search().graph().action(state, step.action);
            let target = edge.map_or((step.to, 0), |edge| (edge.to, edge.by.rounds()));
            self.push_turn(delivery, target, by, None);
            return true;
        }
        let by = match self.run.player {
            Player::User => return false,
            Player::Adversary => Chooser::Adversary,
            Player::Random => Chooser::Random,
        };
        let moves = self.state_graph.moves(state);
        let Some(pick) = self.pick(&moves, by) else { return false };
        self.deliver(&moves[pick], by);
        true
    }

    /// Plans the adversary's next deliveries: the shortest bivalent schedule in which the
    /// longest-idle process takes a step (Fischer, Lynch and Paterson 1985, theorem 1). No such
    /// plan exists against a random coin.
    fn plan_adversary(&mut self, state: u32) {
        if self.state_graph.tosses_coins() || self.state_graph.valency(state) != Valency::Bivalent {
            return;
        }
        let waits = self.run.waits(self.run.len());
        let mut order: Vec<u8> = (0..PROCESSES).collect();
        // Longest wait first.
        machine::sort_by_key(&mut order, |process| u32::MAX - waits[usize::from(*process)]);
        let path =
            order.into_iter().find_map(|process| self.state_graph.bivalent_move(state, process));
        let steps = path.into_iter().flat_map(|path| path.steps);
        self.plan = steps.map(|step| (step, Chooser::Adversary)).collect();
    }

    /// Picks a move for the random scheduler, or for an adversary that has no plan.
    /// The adversary takes the best mean score over the coin's outcomes. In a tie, it prefers the
    /// receiver that has waited longest.
    fn pick(&self, moves: &[Move], by: Chooser) -> Option<usize> {
        if by == Chooser::Random {
            let random = stable_hash(&(self.seed, self.run.len(), SCHEDULER_SALT));
            return (!moves.is_empty()).then(|| (random % moves.len() as u64) as usize);
        }
        let waits = self.run.waits(self.run.len());
        let mut best: Option<(usize, f64, u32)> = None;
        for (index, candidate) in moves.iter().enumerate() {
            let sum: f64 =
                candidate.edges.iter().map(|edge| self.state_graph.adversary_score(edge.to)).sum();
            let score = sum / candidate.edges.len() as f64;
            let wait = waits.get(candidate.delivery.to.index()).copied().unwrap_or(0);
            let better = best.is_none_or(|(_, best_score, best_wait)| {
                score > best_score || (score >= best_score && wait > best_wait)
            });
            if better {
                best = Some((index, score, wait));
            }
        }
        best.map(|(index, ..)| index)
    }

    /// Performs a move, and tosses its coin if it has one.
    fn deliver(&mut self, candidate: &Move, by: Chooser) {
        let random = stable_hash(&(self.seed, self.run.len(), COIN_SALT));
        let outcome = (random % candidate.edges.len() as u64) as u32;
        let edge = candidate.edge(outcome);
        let delivery = Delivery { outcome, ..candidate.delivery.clone() };
        self.push_turn(delivery, (edge.to, edge.by.rounds()), by, None);
    }

    fn push_turn(
        &mut self,
        delivery: Delivery,
        (to, subtracted_rounds): (u32, u32),
        by: Chooser,
        outside_graph: Option<PendingMessage>,
    ) {
        let earlier_shift = self.run.shift(self.run.len());
        let mut execution = self.run.executions[self.run.turns.len()].clone();
        let step = self.run.len() + 1;
        let stabilized = self.gst == Some(step);
        let to = if stabilized { self.state_graph.stabilized(to) } else { to };
        if stabilized {
            // Stabilization changes the state, so the planned path no longer starts here.
            self.plan.clear();
        }
        let keeps_open =
            by == Chooser::Adversary && self.state_graph.valency(to) == Valency::Bivalent;
        let avoided = if keeps_open { self.threat() } else { None };
        let shift = earlier_shift + subtracted_rounds;
        let turn = Turn { delivery, by, to, stabilized, shift, avoided, outside_graph };
        turn.execute(&mut execution, earlier_shift, step);
        self.run.executions.push(execution);
        self.run.turns.push(turn);
    }

    /// Returns the first threat in the current state that involves no coin toss.
    fn threat(&mut self) -> Option<Threat> {
        let (state, graph) = (self.state(), &*self.state_graph);
        let (edge, value) = graph
            .deliveries(state)
            .find_map(|edge| Some((edge, only_value(graph.valency(edge.to))?)))?;
        let moves = self.state_graph.moves(state);
        let found = moves.iter().find(|candidate| candidate.edges == [edge])?;
        Some(Threat { pair: found.delivery.pair(), value })
    }
}

/// Encodes a choice for a link.
#[must_use]
pub fn write(choice: UserChoice) -> String {
    let digit = |node: NodeId| char::from(b'1' + node.0);
    match choice {
        UserChoice::Deliver(to, from) => [digit(to), digit(from)].iter().collect(),
        UserChoice::Play(Player::Adversary) => "a".to_owned(),
        UserChoice::Play(Player::Random) => "c".to_owned(),
        UserChoice::Play(Player::User) => "h".to_owned(),
        UserChoice::Decide(value) => format!("d{value}"),
    }
}

/// Parses a choice.
#[must_use]
pub fn read(code: &str) -> Option<UserChoice> {
    let node = |byte: &u8| (b'1'..=b'7').contains(byte).then(|| NodeId(byte - b'1'));
    match code.as_bytes() {
        b"a" => Some(UserChoice::Play(Player::Adversary)),
        b"c" => Some(UserChoice::Play(Player::Random)),
        b"h" => Some(UserChoice::Play(Player::User)),
        b"d0" => Some(UserChoice::Decide(0)),
        b"d1" => Some(UserChoice::Decide(1)),
        [to, from] if to != from => Some(UserChoice::Deliver(node(to)?, node(from)?)),
        _ => None,
    }
}

/// Encodes choices as a link's `ev` value.
#[must_use]
pub fn write_all(choices: &[ScheduleInput]) -> String {
    let encode = |input: &ScheduleInput| format!("{}@{}", write(input.choice), input.at);
    choices.iter().map(encode).collect::<Vec<_>>().join(",")
}

/// Returns the value that can be decided, if there is exactly one.
#[must_use]
pub fn only_value(valency: Valency) -> Option<u8> {
    match valency {
        Valency::Zero => Some(0),
        Valency::One => Some(1),
        _ => None,
    }
}
