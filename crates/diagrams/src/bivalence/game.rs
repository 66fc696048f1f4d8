//! The protocols as scheduling games, in which each move delivers one pending message.

use super::detector_game::DetectorGame;
use super::execution::Execution;
use super::fault_model::{FaultModel, FaultModelView};
use super::params::{self, CoinRule, CrashedProcess, Params};
use super::protocol::{Protocol, ProtocolView};
use explore::{Action, Actor, Model, Process, Successors, System, View};
use machine::NodeId;
use models::ben_or;
use protocols::consensus::ben_or::{BenOr, Coin};
use protocols::consensus::naive::{NaiveConsensus, Rule};

/// The number of processes that try to agree.
pub const PROCESSES: u8 = 3;

/// In place of a sender: the receiver's own failure detector, which makes it suspect `whom`.
#[must_use]
pub fn detector(whom: NodeId) -> NodeId {
    NodeId(PROCESSES + 1 + whom.0)
}

/// Whom the receiver of an event suspects, by what stands in place of its sender.
#[must_use]
pub fn suspected(from: NodeId) -> Option<NodeId> {
    from.0.checked_sub(PROCESSES + 1).map(NodeId)
}

/// A model of a protocol whose actions a scheduler can choose one at a time.
pub trait Game: Model {
    /// Returns the delivery that `action` performs in the state encoded by `words`.
    fn delivery(&mut self, words: &[u32], action: u32) -> Delivery;

    /// Returns the number of rounds that all processes have completed in a configuration, not
    /// counting rounds that the graph has already subtracted.
    fn completed_rounds(&mut self, words: &[u32]) -> u32;
    /// Returns the number of rounds by which a process may lead the slowest one, or `None` if the
    /// game includes all schedules.
    fn max_round_lead(&self) -> Option<u32>;
    /// Returns the name of the mechanism that eventually becomes reliable, for use in sentences:
    /// the clocks or the failure detectors.
    fn oracle_name(&self) -> String {
        "clocks".to_owned()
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
    /// The message as text, with rounds numbered as in the graph. For a suspicion, the text states
    /// whether the suspected process has crashed.
    pub says: String,
}

impl Delivery {
    /// None at all: from now on a process can trust its clock.
    #[must_use]
    pub fn clock(node: NodeId) -> Self {
        Self { to: node, from: node, outcome: 0, says: String::new() }
    }

    /// Whether it is that.
    #[must_use]
    pub fn is_clock(&self) -> bool {
        self.to == self.from
    }
}

/// What a process is called: `p1`; whoever comes after the processes deals the coin.
#[must_use]
pub fn name(node: NodeId) -> String {
    match node {
        NodeId(PROCESSES) => "coin".to_owned(),
        NodeId(process) => format!("p{}", process + 1),
    }
}

/// `p2 → p1`, or `p2 suspects p1`.
#[must_use]
pub fn event(to: NodeId, from: NodeId) -> String {
    match suspected(from) {
        Some(whom) => format!("{} suspects {}", name(to), name(whom)),
        None => format!("{} \u{2192} {}", name(from), name(to)),
    }
}

/// The game that was chosen.
pub fn open(params: &Params) -> Box<dyn Game> {
    let dead = match params.crashed {
        CrashedProcess::Nobody => None,
        CrashedProcess::P1 => Some(NodeId(0)),
        CrashedProcess::P2 => Some(NodeId(1)),
        CrashedProcess::P3 => Some(NodeId(2)),
    };
    let inputs = models::input_vectors(PROCESSES).into_iter();
    let rule = match params.protocol {
        params::Protocol::ChandraToueg => return Box::new(DetectorGame::new(dead)),
        params::Protocol::BenOr => {
            let coin = coin(params.toss);
            let starts: Vec<BenOr> = inputs.map(|inputs| BenOr::new(inputs, 1, coin)).collect();
            // Who has crashed is known to have, once clocks can be trusted.
            let wait = PROCESSES - u8::from(dead.is_some());
            let patient = |start: &BenOr| Protocol::BenOr(BenOr { wait, ..start.clone() });
            let patient = params.clocks.then(|| starts.iter().map(patient).collect());
            let (nodes, view) =
                (starts[0].nodes(), ben_or::system(PROCESSES, 1, coin).view().clone());
            let starts = starts.into_iter().map(Protocol::BenOr).collect();
            // Of two alone nobody gets far ahead.
            let apart = unbounded(params.toss) && dead.is_none();
            return Box::new(
                MachineGame::new(starts, nodes, ProtocolView::BenOr(view), dead)
                    .with_clocks(patient)
                    .until_decided()
                    .bounded(apart.then_some(AHEAD)),
            );
        }
        params::Protocol::WaitAll => Rule::WaitAll,
        params::Protocol::WaitOne => Rule::WaitOne,
        params::Protocol::AlwaysZero => Rule::AlwaysZero,
    };
    let starts = inputs.map(|inputs| Protocol::Naive(NaiveConsensus { rule, inputs })).collect();
    Box::new(MachineGame::new(starts, usize::from(PROCESSES), ProtocolView::Naive, dead))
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

/// Whether the graph of a coin has no end, unless it is made to have one.
fn unbounded(toss: CoinRule) -> bool {
    matches!(toss, CoinRule::Local | CoinRule::Own | CoinRule::Pid)
}

/// Where coins are tossed apart, two processes can be unlucky for ever while the third falls behind
/// without bound. Then the schedules are searched in which nobody gets more rounds ahead than this;
/// what their configurations can still decide, they can in all schedules (a test in `map`).
///
/// The explorer's graphs of these coins have all schedules and are finite, but they are no boards to
/// play on: they cut rounds that say the same again ([`View::place`]), which leaves what can be
/// decided as it is, but not how many deliveries there are to get there. A finite graph in which
/// every delivery is one of the machines' cannot be, since by any number of them one may be behind.
const AHEAD: u32 = 1;

/// A game derived from a protocol's state machine by the model checker's `System`.
struct MachineGame {
    system: System<FaultModel<Protocol>, FaultModelView<ProtocolView>>,
    /// The number of rounds by which a process may lead the slowest one, if there is a bound.
    ahead: Option<u32>,
    starts: Vec<FaultModel<Protocol>>,
    nodes: usize,
    view: FaultModelView<ProtocolView>,
}

impl MachineGame {
    fn new(starts: Vec<Protocol>, nodes: usize, view: ProtocolView, dead: Option<NodeId>) -> Self {
        let start = |inner| FaultModel { inner, patient: None, dead };
        let starts: Vec<_> = starts.into_iter().map(start).collect();
        let view = FaultModelView(view);
        let system = System::new(starts.clone(), nodes, view.clone());
        Self { system, ahead: None, starts, nodes, view }
    }

    /// Everybody has a clock, and once it can be trusted runs the patient machine.
    fn with_clocks(mut self, patient: Option<Vec<Protocol>>) -> Self {
        if let Some(patient) = patient {
            for (start, patient) in self.starts.iter_mut().zip(patient) {
                start.patient = Some(patient);
            }
            self.system = System::new(self.starts.clone(), self.nodes, self.view.clone());
        }
        self
    }

    fn bounded(mut self, ahead: Option<u32>) -> Self {
        self.ahead = ahead;
        self
    }

    fn until_decided(mut self) -> Self {
        self.system = self.system.until_decided();
        self
    }
}

impl MachineGame {
    /// How many clocks cannot be trusted yet: that they can is the last that can happen.
    fn clocks(&self, words: &[u32]) -> usize {
        let timers = |process: &Process<FaultModel<Protocol>>| match process {
            Process::Up(_, timers) => timers.len(),
            Process::Down(_) => 0,
        };
        self.system.processes(words).into_iter().map(timers).sum()
    }

    /// Whether nobody is too many rounds ahead in a configuration.
    fn is_close(&self, words: &[u32], ahead: u32) -> bool {
        let processes = self.system.processes(words);
        let states = processes.into_iter().filter_map(|process| process.state());
        let rounds: Vec<u32> = states.filter_map(|state| self.view.round(state)).collect();
        let (least, most) = (rounds.iter().min(), rounds.iter().max());
        least.zip(most).is_none_or(|(least, most)| most - least <= ahead)
    }

    /// The actions of the system that the game allows, by their numbers there.
    fn allowed(&mut self, words: &[u32], out: &mut Successors) -> Vec<u32> {
        out.clear();
        self.system.expand(words, out);
        let mut allowed: Vec<u32> = Vec::new();
        let mut first = 0;
        while first < out.len() {
            let mut end = first + 1;
            while end < out.len() && out.actor(end).is_outcome() {
                end += 1;
            }
            let close = |at| self.ahead.is_none_or(|ahead| self.is_close(out.state(at), ahead));
            if (first..end).all(close) {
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
        let clocks = self.clocks(state);
        if self.ahead.is_none() && clocks == 0 {
            return self.system.expand(state, out);
        }
        let mut all = Successors::default();
        for action in self.allowed(state, &mut all) {
            let action = action as usize;
            let is_clock = action + clocks >= all.len();
            out.push(
                all.state(action),
                if is_clock { Actor::ENVIRONMENT } else { all.actor(action) },
            );
        }
    }

    fn inspect(&mut self, state: &[u32]) -> explore::StateInfo {
        self.system.inspect(state)
    }

    fn processes(&self) -> u8 {
        Model::processes(&self.system)
    }

    fn describe(&mut self, state: &[u32], action: u32) -> String {
        self.system.describe(state, action)
    }

    fn action_status(&mut self, state: &[u32], taken: u32, event: u32) -> explore::ActionStatus {
        if self.ahead.is_some() {
            return explore::ActionStatus::Unknown;
        }
        self.system.action_status(state, taken, event)
    }
}

impl Game for MachineGame {
    fn delivery(&mut self, words: &[u32], action: u32) -> Delivery {
        let action = match self.ahead {
            None => action,
            Some(_) => self.allowed(words, &mut Successors::default())[action as usize],
        };
        match self.system.action(words, action) {
            Action::Deliver { from, to, msg, outcome } => {
                Delivery { to, from, outcome, says: self.view.describe_message(&msg) }
            }
            Action::Timeout { node, .. } => Delivery::clock(node),
            // Nothing is lost in a run, and who crashes has crashed before.
            _ => unreachable!("deliveries and clocks are all that happens"),
        }
    }

    fn completed_rounds(&mut self, words: &[u32]) -> u32 {
        // Whoever deals the coin comes after the processes, and may lag behind them.
        let processes = self.system.processes(words).into_iter().take(PROCESSES.into());
        let states = processes.filter_map(|process| process.state());
        states.filter_map(|state| self.view.round(state)).min().map_or(0, |first| first - 1)
    }

    fn max_round_lead(&self) -> Option<u32> {
        self.ahead
    }

    fn start(&self, inputs: u32) -> Execution {
        let machine = self.starts[inputs as usize].clone();
        Execution::start(machine, self.view.clone(), self.nodes)
    }
}
