//! The protocols as scheduling games, in which each move delivers one pending message.
//!
//! The model checker stores a configuration as `encoded` words, and numbers the *actions* that are
//! possible in it. A game translates those actions into [`Delivery`] values.
//!
//! Node ids name the processes first, then the dealer of the common coin, and then one
//! *pseudo-sender* for each process, so that a suspicion can be treated as a delivery.

use super::detector_game::DetectorGame;
use super::execution::Execution;
use super::fault_model::FaultModel;
use super::params::{self, CoinRule, Params};
use super::protocol::{Msg, Protocol, ProtocolView};
use super::snapshot::Endpoints;
use checked_models::ben_or;
use i18n::tr;
use machine::NodeId;
use model_checker::{Action, Actor, Model, Process, Successors, System, View};
use protocols::consensus::ben_or::{BenOr, Coin};
use protocols::consensus::naive::{NaiveConsensus, Rule};

/// The number of processes that try to agree.
pub const PROCESSES: u8 = 3;

/// Returns all processes.
pub fn nodes() -> impl Iterator<Item = NodeId> {
    (0..PROCESSES).map(NodeId)
}

/// Returns the pseudo-sender of the event in which the receiver's detector suspects `suspect`.
#[must_use]
pub fn detector(suspect: NodeId) -> NodeId {
    NodeId(PROCESSES + 1 + suspect.0)
}

/// Returns the suspected process if `from` is a pseudo-sender. Inverse of [`detector`].
#[must_use]
pub fn suspected(from: NodeId) -> Option<NodeId> {
    from.0.checked_sub(PROCESSES + 1).map(NodeId)
}

/// A model of a protocol whose actions a scheduler can choose one at a time.
pub trait Game: Model {
    /// Returns the delivery that `action` performs in the `encoded` state.
    fn delivery(&mut self, encoded: &[u32], action: u32) -> Delivery;

    /// Returns the number of rounds that all processes have completed in a configuration, not
    /// counting rounds that the graph has already subtracted.
    fn completed_rounds(&mut self, encoded: &[u32]) -> u32;
    /// Returns the number of rounds by which a process may lead the slowest one, or `None` if the
    /// game includes all schedules.
    fn max_round_lead(&self) -> Option<u32>;
    /// Returns the process that failure detectors eventually stop suspecting, if there are any.
    fn trusted(&self) -> Option<NodeId> {
        None
    }
    /// Starts the state machines. The bits of `inputs` are the input values of the processes.
    fn start(&self, inputs: u32) -> Execution;
}

/// One move of a game: a message delivery, a suspicion, or a clock that becomes reliable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Delivery {
    /// The receiver.
    pub to: NodeId,
    /// The sender. For a suspicion, the pseudo-sender that [`detector`] returns.
    pub from: NodeId,
    /// The outcome of the coin toss, if the delivery causes one.
    pub outcome: u32,
    /// The content of the move.
    pub payload: Payload,
}

/// The content of a move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Payload {
    /// A message, with rounds numbered as in the graph.
    Message(Msg),
    /// A suspicion.
    Suspicion {
        /// True if the suspected process has crashed.
        is_correct: bool,
    },
    /// A clock becomes reliable.
    Clock,
}

impl Delivery {
    /// Returns the receiver and the sender.
    pub fn pair(&self) -> Endpoints {
        (self.to, self.from)
    }

    /// Returns the move in which the clock of `node` becomes reliable. It delivers no message, and
    /// is recognized by having the same sender and receiver.
    #[must_use]
    pub fn clock(node: NodeId) -> Self {
        Self { to: node, from: node, outcome: 0, payload: Payload::Clock }
    }

    /// Returns true if this move makes a clock reliable.
    #[must_use]
    pub fn is_clock(&self) -> bool {
        self.to == self.from
    }
}

/// Returns the displayed name of a node, such as `p1`. The node after the processes is the coin
/// dealer.
#[must_use]
pub fn name(node: NodeId) -> String {
    match node {
        NodeId(PROCESSES) => tr!("sender" => "coin").to_owned(),
        NodeId(process) => format!("p{}", process + 1),
    }
}

/// Returns the process with an id such as `p2`, or with its letter in a sketch, such as `B`.
#[must_use]
pub fn process(id: &str) -> Option<NodeId> {
    nodes().find(|node| id == name(*node) || id == node.to_string())
}

/// Returns the name of an event: `p2 → p1` or `p2 suspects p1`.
#[must_use]
pub fn event(to: NodeId, from: NodeId) -> String {
    match suspected(from) {
        Some(suspect) => {
            tr!("{process} suspects {suspect}", process = name(to), suspect = name(suspect))
        }
        None => format!("{} \u{2192} {}", name(from), name(to)),
    }
}

/// Creates the game that the parameters select.
pub fn open(params: &Params) -> Box<dyn Game> {
    let dead = params.crashed_process();
    let inputs = checked_models::input_vectors(PROCESSES).into_iter();
    let rule = match params.protocol {
        params::Protocol::ChandraToueg => return Box::new(DetectorGame::new(dead)),
        params::Protocol::BenOr => {
            let (coin, tolerated_crashes) = (coin(params.toss), 1);
            let starts: Vec<BenOr> =
                inputs.map(|inputs| BenOr::new(inputs, tolerated_crashes, coin)).collect();
            let nodes = starts[0].nodes();
            // Reliable clocks reveal a crash, so a process can wait for all correct processes.
            let quorum = PROCESSES - u8::from(dead.is_some());
            let starts = starts.into_iter().map(|start| {
                let synchronous =
                    params.clocks.then(|| Protocol::BenOr(BenOr { quorum, ..start.clone() }));
                FaultModel { inner: Protocol::BenOr(start), synchronous, dead }
            });
            let view = ben_or::system(PROCESSES, tolerated_crashes, coin).view().clone();
            let game = MachineGame::new(starts.collect(), nodes, ProtocolView::BenOr(view));
            // After a crash, the two remaining processes wait for each other and need no bound.
            let needs_bound = has_infinite_graph(params.toss) && dead.is_none();
            let max_lead = needs_bound.then_some(ROUND_LEAD_MAX);
            return Box::new(MachineGame { system: game.system.until_decided(), max_lead, ..game });
        }
        params::Protocol::WaitAll => Rule::WaitAll,
        params::Protocol::WaitOne => Rule::WaitOne,
        params::Protocol::AlwaysZero => Rule::AlwaysZero,
        params::Protocol::Voters => unreachable!("the four voters have no state graph"),
    };
    let starts = inputs.map(|inputs| {
        let inner = Protocol::Naive(NaiveConsensus { rule, inputs });
        FaultModel { inner, synchronous: None, dead }
    });
    Box::new(MachineGame::new(starts.collect(), usize::from(PROCESSES), ProtocolView::Naive))
}

fn coin(toss: CoinRule) -> Coin {
    match toss {
        CoinRule::Zero => Coin::Zero,
        CoinRule::Parity => Coin::Parity,
        CoinRule::Own => Coin::Own,
        CoinRule::Pid => Coin::Pid,
        CoinRule::Local => Coin::Local,
        CoinRule::Common => Coin::Common,
        CoinRule::Early => Coin::CommonEarly,
    }
}

/// Returns true if this coin's graph is infinite without a bound on rounds.
fn has_infinite_graph(toss: CoinRule) -> bool {
    matches!(toss, CoinRule::Local | CoinRule::Own | CoinRule::Pid)
}

/// The maximum number of rounds by which a process may lead the slowest one.
///
/// With independent coins, two processes can be unlucky forever while the third falls arbitrarily
/// far behind. The bound does not change which values a configuration can decide (see the tests of
/// `state_graph`).
///
/// The model checker's graphs for these coins are finite and include all schedules, but they cannot
/// serve as games. They collapse repeated rounds ([`View::place`]), which preserves valencies but
/// not the number of deliveries. No finite graph of all schedules can match the machines delivery
/// for delivery, because a process can lag by any number of deliveries.
const ROUND_LEAD_MAX: u32 = 1;

/// A game derived from a protocol's state machine by the model checker's `System`.
struct MachineGame {
    system: System<FaultModel<Protocol>, ProtocolView>,
    /// The number of rounds by which a process may lead the slowest one, if there is a bound.
    max_lead: Option<u32>,
    /// One machine for each input vector.
    starts: Vec<FaultModel<Protocol>>,
    nodes: usize,
}

impl MachineGame {
    fn new(starts: Vec<FaultModel<Protocol>>, nodes: usize, view: ProtocolView) -> Self {
        Self { system: System::new(starts.clone(), nodes, view), max_lead: None, starts, nodes }
    }

    /// Returns the number of unreliable clocks. Their actions come last among a state's actions.
    /// Each such clock is a pending timer, and the processes have no other timers.
    fn unreliable_clocks(&self, encoded: &[u32]) -> usize {
        let timers = |process: &Process<FaultModel<Protocol>>| match process {
            Process::Up(_, timers) => timers.len(),
            Process::Down(_) => 0,
        };
        self.system.processes(encoded).into_iter().map(timers).sum()
    }

    /// Returns true if no process leads the slowest by more than `max_lead` rounds.
    fn within_bound(&self, encoded: &[u32], max_lead: u32) -> bool {
        let processes = self.system.processes(encoded);
        let states = processes.into_iter().filter_map(|process| process.state());
        let rounds: Vec<u32> = states.filter_map(|state| self.system.view().round(state)).collect();
        let (least, most) = (rounds.iter().min(), rounds.iter().max());
        least.zip(most).is_none_or(|(least, most)| most - least <= max_lead)
    }

    /// Returns the indices of the system's actions that respect the bound on rounds, and leaves all
    /// of the system's successors in `out`.
    fn allowed(&mut self, encoded: &[u32], out: &mut Successors) -> Vec<u32> {
        out.clear();
        self.system.expand(encoded, out);
        let mut allowed: Vec<u32> = Vec::new();
        let mut first = 0;
        while first < out.len() {
            // `first..end` is one delivery, with an action for each outcome of its coin toss. The
            // scheduler cannot choose the outcome, so the game allows all of them or none.
            let mut end = first + 1;
            while end < out.len() && out.actor(end).is_outcome() {
                end += 1;
            }
            let is_within_bound = |action| {
                self.max_lead.is_none_or(|max_lead| self.within_bound(out.state(action), max_lead))
            };
            if (first..end).all(is_within_bound) {
                allowed.extend(first as u32..end as u32);
            }
            first = end;
        }
        allowed
    }
}

impl Model for MachineGame {
    fn initial(&mut self, out: &mut Successors) {
        self.system.initial(out);
    }

    fn expand(&mut self, state: &[u32], out: &mut Successors) {
        let unreliable_clocks = self.unreliable_clocks(state);
        if self.max_lead.is_none() && unreliable_clocks == 0 {
            return self.system.expand(state, out);
        }
        let mut successors = Successors::default();
        for action in self.allowed(state, &mut successors) {
            let action = action as usize;
            // A clock that becomes reliable does not count as a step of its process.
            let is_clock = action + unreliable_clocks >= successors.len();
            out.push(
                successors.state(action),
                if is_clock { Actor::ENVIRONMENT } else { successors.actor(action) },
            );
        }
    }

    fn inspect(&mut self, state: &[u32]) -> model_checker::StateInfo {
        self.system.inspect(state)
    }

    fn processes(&self) -> u8 {
        Model::processes(&self.system)
    }

    fn describe(&mut self, state: &[u32], action: u32) -> String {
        self.system.describe(state, action)
    }

    fn action_status(
        &mut self,
        state: &[u32],
        taken: u32,
        event: u32,
    ) -> model_checker::ActionStatus {
        // The bound removes actions, so the game's action numbers are not the system's.
        if self.max_lead.is_some() {
            return model_checker::ActionStatus::Unknown;
        }
        self.system.action_status(state, taken, event)
    }
}

impl Game for MachineGame {
    fn delivery(&mut self, encoded: &[u32], action: u32) -> Delivery {
        // Translate the game's action number into the system's.
        let action = match self.max_lead {
            None => action,
            Some(_) => self.allowed(encoded, &mut Successors::default())[action as usize],
        };
        match self.system.action(encoded, action) {
            Action::Deliver { from, to, msg, outcome } => {
                Delivery { to, from, outcome, payload: Payload::Message(msg) }
            }
            Action::Timeout { node, .. } => Delivery::clock(node),
            // No message is lost, and a crash happens only before the run starts.
            _ => unreachable!("deliveries and clocks are all that happens"),
        }
    }

    fn completed_rounds(&mut self, encoded: &[u32]) -> u32 {
        // Skip the coin dealer, which comes after the processes and may lag behind them.
        let processes = self.system.processes(encoded).into_iter().take(PROCESSES.into());
        let states = processes.filter_map(|process| process.state());
        states
            .filter_map(|state| self.system.view().round(state))
            .min()
            .map_or(0, |slowest_round| slowest_round - 1)
    }

    fn max_round_lead(&self) -> Option<u32> {
        self.max_lead
    }

    fn start(&self, inputs: u32) -> Execution {
        let machine = self.starts[inputs as usize].clone();
        Execution::start(machine, self.system.view().clone(), self.nodes)
    }
}
